; made from e183a4994ec6db960a443323216fd85c1db2dd77ae80f204bb59747b2ae86e26
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
define internal fastcc void @0(ptr noalias nonnull writeonly %0, ptr %1, i64 %2) nounwind {
  %4 = inttoptr i64 %2 to ptr
  br label %61
5:
  %6 = getelementptr i8, ptr %1, i64 160
  %7 = getelementptr i8, ptr %1, i64 168
  %8 = add i64 %2, 384
  %9 = inttoptr i64 %8 to ptr
  %10 = add i64 %2, 56
  %11 = inttoptr i64 %10 to ptr
  %12 = add i64 %2, 256
  %13 = inttoptr i64 %12 to ptr
  %14 = add i64 %2, 16
  %15 = inttoptr i64 %14 to ptr
  %16 = add i64 %2, 8
  %17 = inttoptr i64 %16 to ptr
  %18 = getelementptr i8, ptr %1, i64 312
  %19 = add i64 %2, 64
  %20 = inttoptr i64 %19 to ptr
  %21 = getelementptr i8, ptr %1, i64 224
  %22 = getelementptr i8, ptr %1, i64 328
  %23 = getelementptr i8, ptr %1, i64 392
  %24 = getelementptr i8, ptr %1, i64 416
  %25 = getelementptr i8, ptr %1, i64 320
  %26 = getelementptr i8, ptr %1, i64 240
  %27 = getelementptr i8, ptr %1, i64 280
  %28 = getelementptr i8, ptr %1, i64 288
  %29 = getelementptr i8, ptr %1, i64 64
  %30 = getelementptr i8, ptr %1, i64 336
  %31 = getelementptr i8, ptr %1, i64 344
  %32 = getelementptr i8, ptr %1, i64 48
  %33 = getelementptr i8, ptr %1, i64 32
  %34 = getelementptr i8, ptr %1, i64 264
  %35 = getelementptr i8, ptr %1, i64 272
  %36 = getelementptr i8, ptr %1, i64 384
  %37 = getelementptr i8, ptr %1, i64 40
  %38 = getelementptr i8, ptr %1, i64 232
  %39 = getelementptr i8, ptr %1, i64 296
  %40 = getelementptr i8, ptr %1, i64 424
  %41 = getelementptr i8, ptr %1, i64 8
  %42 = getelementptr i8, ptr %1, i64 248
  %43 = getelementptr i8, ptr %1, i64 432
  %44 = getelementptr i8, ptr %1, i64 256
  %45 = getelementptr i8, ptr %1, i64 96
  %46 = getelementptr i8, ptr %1, i64 104
  %47 = getelementptr i8, ptr %1, i64 360
  %48 = getelementptr i8, ptr %1, i64 352
  %49 = getelementptr i8, ptr %1, i64 440
  %50 = getelementptr i8, ptr %1, i64 72
  %51 = getelementptr i8, ptr %1, i64 112
  %52 = add i64 %2, 24
  %53 = inttoptr i64 %52 to ptr
  %54 = getelementptr i8, ptr %1, i64 80
  %55 = getelementptr i8, ptr %1, i64 152
  %56 = add i64 %2, 32
  %57 = inttoptr i64 %56 to ptr
  %58 = add i64 %2, 40
  %59 = inttoptr i64 %58 to ptr
  %60 = getelementptr i8, ptr %1, i64 144
  br label %71
61:
  %62 = phi i64 [ 7, %3 ], [ %63, %61 ]
  %63 = add nuw nsw i64 %62, 1
  %64 = load i64, ptr %4, align 8
  %65 = shl i64 %62, 3
  %66 = add i64 %64, %65
  %67 = inttoptr i64 %66 to ptr
  %68 = load i64, ptr %67, align 8
  %69 = getelementptr i64, ptr %1, i64 %62
  store i64 %68, ptr %69, align 8
  %70 = icmp eq i64 %63, 17
  br i1 %70, label %5, label %61
71:
  %72 = load i64, ptr %6, align 8
  %73 = load i64, ptr %7, align 8
  %74 = icmp eq i64 %72, %73
  br i1 %74, label %75, label %96
75:
  %76 = load atomic i64, ptr %9 acquire, align 8
  %77 = load i64, ptr %11, align 8
  %78 = icmp sgt i64 %76, %77
  br i1 %78, label %79, label %81
79:
  %80 = phi i64 [ 3, %96 ], [ 0, %81 ], [ 0, %75 ], [ %1916, %4295 ]
  store i64 %80, ptr %0, align 8
  ret void
81:
  %82 = atomicrmw add ptr %13, i64 1 acq_rel, align 8
  %83 = load i64, ptr %15, align 8
  %84 = icmp slt i64 %82, %83
  br i1 %84, label %85, label %79
85:
  %86 = load i64, ptr %17, align 8
  %87 = shl i64 %82, 3
  %88 = add i64 %86, %87
  %89 = inttoptr i64 %88 to ptr
  %90 = load i64, ptr %89, align 8
  store i64 %90, ptr %6, align 8
  %91 = load i64, ptr %17, align 8
  %92 = add i64 %87, 8
  %93 = add i64 %92, %91
  %94 = inttoptr i64 %93 to ptr
  %95 = load i64, ptr %94, align 8
  store i64 %95, ptr %7, align 8
  store i64 -1, ptr %18, align 8
  br label %96
96:
  %97 = load atomic i64, ptr %9 acquire, align 8
  %98 = load i64, ptr %20, align 8
  %99 = icmp sgt i64 %97, %98
  br i1 %99, label %79, label %100
100:
  %101 = load i64, ptr %1, align 8
  %102 = shl nsw i64 %101, 3
  %103 = load i64, ptr %21, align 8
  %104 = load i64, ptr %22, align 8
  %105 = load i64, ptr %23, align 8
  %106 = load i64, ptr %24, align 8
  %107 = load i64, ptr %25, align 8
  %108 = load i64, ptr %26, align 8
  %109 = load i64, ptr %27, align 8
  %110 = load i64, ptr %28, align 8
  %111 = load i64, ptr %6, align 8
  %112 = load i64, ptr %7, align 8
  %113 = icmp slt i64 %111, %112
  %114 = icmp sgt i64 %108, 0
  %115 = select i1 %113, i1 %114, i1 false
  br i1 %115, label %116, label %380
116:
  %117 = inttoptr i64 %104 to ptr
  %118 = add i64 %104, 8
  %119 = inttoptr i64 %118 to ptr
  %120 = add i64 %104, 16
  %121 = inttoptr i64 %120 to ptr
  %122 = add i64 %104, 24
  %123 = inttoptr i64 %122 to ptr
  %124 = inttoptr i64 %105 to ptr
  %125 = inttoptr i64 %106 to ptr
  br label %126
126:
  %127 = phi i64 [ %1903, %1901 ], [ %111, %116 ]
  %128 = phi i64 [ %1902, %1901 ], [ 0, %116 ]
  %129 = phi i64 [ %146, %1901 ], [ 0, %116 ]
  %130 = phi i64 [ %148, %1901 ], [ 0, %116 ]
  %131 = load i64, ptr %29, align 8
  %132 = mul nsw i64 %127, %102
  %133 = add nsw i64 %131, %132
  %134 = mul nsw i64 %128, %102
  %135 = add nsw i64 %134, %109
  %136 = load i64, ptr %117, align 8
  store i64 0, ptr %119, align 8
  store i64 0, ptr %121, align 8
  store i64 0, ptr %123, align 8
  %137 = tail call i64 %124(i64 %133, i64 %135, i64 %103, i64 %107, i64 %104, i64 %106)
  %138 = icmp sgt i64 %137, %103
  br i1 %138, label %139, label %140
139:
  store i64 %137, ptr %38, align 8
  br label %380
140:
  %141 = load i64, ptr %117, align 8
  %142 = load i64, ptr %125, align 8
  %143 = add nsw i64 %142, %137
  %144 = sub i64 %129, %136
  %145 = add i64 %144, %141
  %146 = add i64 %145, %143
  %147 = add nsw i64 %130, 1
  %148 = add i64 %147, %143
  %149 = icmp eq i64 %143, 0
  br i1 %149, label %155, label %150
150:
  %151 = load i64, ptr %119, align 8
  %152 = load i64, ptr %121, align 8
  %153 = or i64 %152, %151
  %154 = icmp eq i64 %153, 0
  br i1 %154, label %292, label %155
155:
  %156 = load i64, ptr %22, align 8
  %157 = add i64 %156, 8
  %158 = inttoptr i64 %157 to ptr
  %159 = load i64, ptr %158, align 8
  %160 = add i64 %156, 16
  %161 = inttoptr i64 %160 to ptr
  %162 = load i64, ptr %161, align 8
  %163 = icmp eq i64 %162, 0
  br i1 %163, label %290, label %164
164:
  %165 = add nsw i64 %127, 1
  br label %166
166:
  %167 = phi i64 [ %207, %205 ], [ 64, %164 ]
  %168 = phi i64 [ %206, %205 ], [ %162, %164 ]
  %169 = and i64 %168, 1
  %170 = icmp eq i64 %169, 0
  br i1 %170, label %205, label %171
171:
  %172 = load i64, ptr %30, align 8
  %173 = shl i64 %167, 3
  %174 = add i64 %172, %173
  %175 = inttoptr i64 %174 to ptr
  %176 = load i64, ptr %175, align 8
  %177 = icmp slt i64 %176, 1
  br i1 %177, label %203, label %178
178:
  %179 = add nsw i64 %176, -1
  %180 = load i64, ptr %29, align 8
  %181 = load i64, ptr %1, align 8
  %182 = shl nsw i64 %181, 3
  %183 = mul nsw i64 %182, %127
  %184 = add nsw i64 %183, %180
  %185 = mul nsw i64 %182, %179
  %186 = add nsw i64 %185, %180
  %187 = tail call i64 @llvm.smax.i64(i64 %181, i64 0)
  br label %188
188:
  %189 = phi i64 [ 0, %178 ], [ %194, %193 ]
  %190 = icmp eq i64 %189, %187
  br i1 %190, label %204, label %193
191:
  %192 = icmp ult i64 %198, %201
  br i1 %192, label %203, label %204
193:
  %194 = add nuw i64 %189, 1
  %195 = shl i64 %189, 3
  %196 = add i64 %184, %195
  %197 = inttoptr i64 %196 to ptr
  %198 = load i64, ptr %197, align 8
  %199 = add i64 %186, %195
  %200 = inttoptr i64 %199 to ptr
  %201 = load i64, ptr %200, align 8
  %202 = icmp eq i64 %198, %201
  br i1 %202, label %188, label %191
203:
  store i64 %165, ptr %175, align 8
  br label %204
204:
  store i64 1, ptr %31, align 8
  br label %205
205:
  %206 = ashr i64 %168, 1
  %207 = add nuw nsw i64 %167, 1
  %208 = icmp eq i64 %206, 0
  br i1 %208, label %290, label %166
209:
  %210 = icmp slt i64 %159, 1048577
  %211 = shl i64 %159, 3
  %212 = add i64 %211, 1024
  %213 = select i1 %210, i64 %212, i64 8389632
  %214 = load i64, ptr %30, align 8
  %215 = add i64 %214, %213
  %216 = inttoptr i64 %215 to ptr
  %217 = load i64, ptr %216, align 8
  %218 = icmp slt i64 %217, 1
  br i1 %218, label %286, label %219
219:
  %220 = add nsw i64 %217, -1
  %221 = load i64, ptr %29, align 8
  %222 = load i64, ptr %1, align 8
  %223 = shl nsw i64 %222, 3
  %224 = mul nsw i64 %223, %127
  %225 = add nsw i64 %224, %221
  %226 = mul nsw i64 %223, %220
  %227 = add nsw i64 %226, %221
  %228 = tail call i64 @llvm.smax.i64(i64 %222, i64 0)
  br label %229
229:
  %230 = phi i64 [ 0, %219 ], [ %235, %234 ]
  %231 = icmp eq i64 %230, %228
  br i1 %231, label %289, label %234
232:
  %233 = icmp ult i64 %239, %242
  br i1 %233, label %286, label %289
234:
  %235 = add nuw i64 %230, 1
  %236 = shl i64 %230, 3
  %237 = add i64 %225, %236
  %238 = inttoptr i64 %237 to ptr
  %239 = load i64, ptr %238, align 8
  %240 = add i64 %227, %236
  %241 = inttoptr i64 %240 to ptr
  %242 = load i64, ptr %241, align 8
  %243 = icmp eq i64 %239, %242
  br i1 %243, label %229, label %232
244:
  %245 = icmp eq i64 %141, %136
  %246 = select i1 %149, i1 %245, i1 false
  br i1 %246, label %247, label %292
247:
  %248 = add i64 %156, 24
  %249 = inttoptr i64 %248 to ptr
  %250 = load i64, ptr %249, align 8
  %251 = icmp eq i64 %250, 0
  br i1 %251, label %252, label %292
252:
  %253 = load i64, ptr %32, align 8
  %254 = icmp eq i64 %253, 0
  br i1 %254, label %292, label %255
255:
  %256 = load i64, ptr %30, align 8
  %257 = add i64 %256, 1024
  %258 = inttoptr i64 %257 to ptr
  %259 = load i64, ptr %258, align 8
  %260 = icmp slt i64 %259, 1
  br i1 %260, label %286, label %261
261:
  %262 = add nsw i64 %259, -1
  %263 = load i64, ptr %29, align 8
  %264 = load i64, ptr %1, align 8
  %265 = shl nsw i64 %264, 3
  %266 = mul nsw i64 %265, %127
  %267 = add nsw i64 %266, %263
  %268 = mul nsw i64 %265, %262
  %269 = add nsw i64 %268, %263
  %270 = tail call i64 @llvm.smax.i64(i64 %264, i64 0)
  br label %271
271:
  %272 = phi i64 [ 0, %261 ], [ %277, %276 ]
  %273 = icmp eq i64 %272, %270
  br i1 %273, label %289, label %276
274:
  %275 = icmp ult i64 %281, %284
  br i1 %275, label %286, label %289
276:
  %277 = add nuw i64 %272, 1
  %278 = shl i64 %272, 3
  %279 = add i64 %267, %278
  %280 = inttoptr i64 %279 to ptr
  %281 = load i64, ptr %280, align 8
  %282 = add i64 %269, %278
  %283 = inttoptr i64 %282 to ptr
  %284 = load i64, ptr %283, align 8
  %285 = icmp eq i64 %281, %284
  br i1 %285, label %271, label %274
286:
  %287 = phi ptr [ %216, %209 ], [ %216, %232 ], [ %258, %274 ], [ %258, %255 ]
  %288 = add nsw i64 %127, 1
  store i64 %288, ptr %287, align 8
  br label %289
289:
  store i64 1, ptr %31, align 8
  br label %292
290:
  %291 = icmp eq i64 %159, 0
  br i1 %291, label %244, label %209
292:
  %293 = load i64, ptr %33, align 8
  %294 = icmp eq i64 %293, 0
  br i1 %294, label %353, label %295
295:
  %296 = load i64, ptr %34, align 8
  %297 = load i64, ptr %35, align 8
  %298 = load i64, ptr %1, align 8
  %299 = and i64 %298, 1
  %300 = icmp eq i64 %299, 0
  br i1 %300, label %307, label %301
301:
  %302 = shl i64 %298, 3
  %303 = add i64 %133, -8
  %304 = add i64 %303, %302
  %305 = inttoptr i64 %304 to ptr
  %306 = load i64, ptr %305, align 8
  br label %307
307:
  %308 = phi i64 [ %306, %301 ], [ -7046029254386353131, %295 ]
  %309 = icmp slt i64 %298, 2
  br i1 %309, label %310, label %319
310:
  %311 = phi i64 [ %308, %319 ], [ %308, %307 ], [ %351, %329 ]
  %312 = mul i64 %311, -2960836687051489901
  %313 = lshr i64 %312, 49
  %314 = and i64 %313, %297
  %315 = shl i64 %298, 3
  %316 = mul i64 %315, %314
  %317 = add nsw i64 %316, %296
  %318 = icmp sgt i64 %298, 3
  br i1 %318, label %1659, label %1670
319:
  %320 = add nsw i64 %298, -1
  %321 = and i64 %320, -9223372036854775807
  %322 = icmp eq i64 %321, 1
  %323 = lshr i64 %320, 1
  %324 = zext i1 %322 to i64
  %325 = add nuw nsw i64 %323, %324
  %326 = icmp eq i64 %325, 0
  br i1 %326, label %310, label %327
327:
  %328 = add i64 %133, 8
  br label %329
329:
  %330 = phi i64 [ %308, %327 ], [ %351, %329 ]
  %331 = phi i64 [ %325, %327 ], [ %333, %329 ]
  %332 = phi i64 [ 0, %327 ], [ %334, %329 ]
  %333 = add nsw i64 %331, -1
  %334 = add nuw i64 %332, 2
  %335 = shl i64 %332, 3
  %336 = add i64 %335, %133
  %337 = inttoptr i64 %336 to ptr
  %338 = load i64, ptr %337, align 8
  %339 = xor i64 %338, -2960836687051489901
  %340 = add i64 %328, %335
  %341 = inttoptr i64 %340 to ptr
  %342 = load i64, ptr %341, align 8
  %343 = add i64 %332, -7046029254386353131
  %344 = xor i64 %342, %343
  %345 = zext i64 %339 to i128
  %346 = zext i64 %344 to i128
  %347 = mul nuw i128 %346, %345
  %348 = lshr i128 %347, 64
  %349 = xor i128 %348, %347
  %350 = trunc i128 %349 to i64
  %351 = xor i64 %330, %350
  %352 = icmp samesign ugt i64 %331, 1
  br i1 %352, label %329, label %310
353:
  %354 = phi i64 [ %137, %292 ], [ 0, %1691 ], [ %1775, %1774 ], [ %1772, %1771 ]
  %355 = trunc i64 %127 to i32
  %356 = insertelement <24 x i32> poison, i32 %355, i64 0
  %357 = shufflevector <24 x i32> %356, <24 x i32> poison, <24 x i32> zeroinitializer
  %358 = shl i64 %128, 2
  %359 = add i64 %358, %110
  %360 = inttoptr i64 %359 to ptr
  store <24 x i32> %357, ptr %360, align 4
  %361 = add i64 %354, -24
  %362 = icmp slt i64 %361, 1
  br i1 %362, label %1901, label %363
363:
  %364 = urem i64 %361, 24
  %365 = icmp ne i64 %364, 0
  %366 = udiv i64 %361, 24
  %367 = zext i1 %365 to i64
  %368 = add nuw nsw i64 %366, %367
  %369 = icmp eq i64 %368, 0
  br i1 %369, label %1901, label %370
370:
  %371 = phi i64 [ %373, %370 ], [ %368, %363 ]
  %372 = phi i64 [ %374, %370 ], [ 24, %363 ]
  %373 = add nsw i64 %371, -1
  %374 = add i64 %372, 24
  %375 = add nsw i64 %372, %128
  %376 = shl i64 %375, 2
  %377 = add i64 %376, %110
  %378 = inttoptr i64 %377 to ptr
  store <24 x i32> %357, ptr %378, align 4
  %379 = icmp samesign ugt i64 %371, 1
  br i1 %379, label %370, label %1901
380:
  %381 = phi i64 [ %127, %139 ], [ %111, %100 ], [ %1903, %1901 ]
  %382 = phi i64 [ 4, %139 ], [ 0, %100 ], [ 0, %1901 ]
  %383 = phi i64 [ %128, %139 ], [ 0, %100 ], [ %1902, %1901 ]
  %384 = phi i64 [ %129, %139 ], [ 0, %100 ], [ %146, %1901 ]
  %385 = phi i64 [ %130, %139 ], [ 0, %100 ], [ %148, %1901 ]
  %386 = load i64, ptr %36, align 8
  %387 = inttoptr i64 %386 to ptr
  %388 = load i64, ptr %387, align 8
  %389 = icmp eq i64 %388, 0
  br i1 %389, label %391, label %390
390:
  store i64 0, ptr %39, align 8
  br label %1914
391:
  %392 = load i64, ptr %40, align 8
  %393 = load i64, ptr %1, align 8
  %394 = icmp slt i64 %392, %393
  %395 = icmp sgt i64 %393, 4
  %396 = or i1 %394, %395
  br i1 %396, label %397, label %629
397:
  %398 = load i64, ptr %42, align 8
  %399 = load i64, ptr %45, align 8
  %400 = load i64, ptr %46, align 8
  %401 = icmp sgt i64 %392, 4
  %402 = add i64 %392, -5
  %403 = icmp ult i64 %402, 8
  %404 = icmp slt i64 %383, 1
  br i1 %403, label %405, label %411
405:
  br i1 %404, label %1653, label %406
406:
  %407 = add nsw i64 %392, -4
  %408 = shl nuw nsw i64 %407, 2
  %409 = and i64 %408, 9223372036854775800
  %410 = shl nuw nsw i64 %407, 3
  br label %560
411:
  br i1 %404, label %1653, label %412
412:
  %413 = add nsw i64 %392, -1
  %414 = icmp slt i64 %392, 2
  %415 = and i64 %413, -9223372036854775807
  %416 = icmp eq i64 %415, 1
  %417 = icmp ugt i64 %413, 1
  %418 = zext i1 %417 to i64
  %419 = zext i1 %416 to i64
  %420 = add nuw nsw i64 %419, %418
  %421 = and i64 %392, 1
  %422 = icmp eq i64 %421, 0
  %423 = shl i64 %413, 3
  %424 = tail call i64 @llvm.usub.sat.i64(i64 %392, i64 12)
  %425 = icmp sgt i64 %424, 0
  %426 = shl nsw i64 %424, 3
  %427 = sub nsw i64 %392, %424
  %428 = shl i64 %427, 2
  %429 = and i64 %428, -8
  %430 = add i64 %429, -16
  %431 = shl i64 %392, 3
  %432 = add i64 %431, -32
  %433 = icmp eq i64 %420, 0
  %434 = select i1 %414, i1 true, i1 %433
  br label %605
435:
  br i1 %425, label %436, label %478
436:
  %437 = phi i64 [ %476, %436 ], [ 0, %435 ]
  %438 = phi i64 [ %475, %436 ], [ -7046029254386353131, %435 ]
  %439 = shl nsw i64 %437, 3
  %440 = add nsw i64 %439, %610
  %441 = inttoptr i64 %440 to ptr
  %442 = load <8 x i32>, ptr %441, align 8
  %443 = add i64 %440, 32
  %444 = inttoptr i64 %443 to ptr
  %445 = load <8 x i32>, ptr %444, align 8
  %446 = add i64 %440, 64
  %447 = inttoptr i64 %446 to ptr
  %448 = load <8 x i32>, ptr %447, align 8
  %449 = add <8 x i32> %442, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %450 = bitcast <8 x i32> %449 to <4 x i64>
  %451 = bitcast <8 x i32> %449 to <4 x i64>
  %452 = and <4 x i64> %451, splat (i64 4294967295)
  %453 = lshr <4 x i64> %450, splat (i64 32)
  %454 = mul nuw <4 x i64> %452, %453
  %455 = add <8 x i32> %445, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %456 = bitcast <8 x i32> %455 to <4 x i64>
  %457 = bitcast <8 x i32> %455 to <4 x i64>
  %458 = and <4 x i64> %457, splat (i64 4294967295)
  %459 = lshr <4 x i64> %456, splat (i64 32)
  %460 = mul nuw <4 x i64> %458, %459
  %461 = add <8 x i32> %448, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %462 = bitcast <8 x i32> %461 to <4 x i64>
  %463 = bitcast <8 x i32> %461 to <4 x i64>
  %464 = and <4 x i64> %463, splat (i64 4294967295)
  %465 = lshr <4 x i64> %462, splat (i64 32)
  %466 = mul nuw <4 x i64> %464, %465
  %467 = add <4 x i64> %460, %454
  %468 = add <4 x i64> %467, %466
  %469 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %468)
  %470 = xor i64 %469, %438
  %471 = zext i64 %470 to i128
  %472 = mul nuw i128 %471, 15485907386658061715
  %473 = lshr i128 %472, 64
  %474 = xor i128 %473, %472
  %475 = trunc i128 %474 to i64
  %476 = add nuw nsw i64 %437, 12
  %477 = icmp slt i64 %476, %424
  br i1 %477, label %436, label %478
478:
  %479 = phi i64 [ -7046029254386353131, %435 ], [ %475, %436 ]
  %480 = add nsw i64 %610, %426
  %481 = inttoptr i64 %480 to ptr
  %482 = load <8 x i32>, ptr %481, align 8
  %483 = add i64 %430, %480
  %484 = inttoptr i64 %483 to ptr
  %485 = load <8 x i32>, ptr %484, align 8
  %486 = add i64 %432, %610
  %487 = inttoptr i64 %486 to ptr
  %488 = load <8 x i32>, ptr %487, align 8
  %489 = add <8 x i32> %482, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %490 = bitcast <8 x i32> %489 to <4 x i64>
  %491 = bitcast <8 x i32> %489 to <4 x i64>
  %492 = and <4 x i64> %491, splat (i64 4294967295)
  %493 = lshr <4 x i64> %490, splat (i64 32)
  %494 = mul nuw <4 x i64> %492, %493
  %495 = add <8 x i32> %485, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %496 = bitcast <8 x i32> %495 to <4 x i64>
  %497 = bitcast <8 x i32> %495 to <4 x i64>
  %498 = and <4 x i64> %497, splat (i64 4294967295)
  %499 = lshr <4 x i64> %496, splat (i64 32)
  %500 = mul nuw <4 x i64> %498, %499
  %501 = add <8 x i32> %488, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %502 = bitcast <8 x i32> %501 to <4 x i64>
  %503 = bitcast <8 x i32> %501 to <4 x i64>
  %504 = and <4 x i64> %503, splat (i64 4294967295)
  %505 = lshr <4 x i64> %502, splat (i64 32)
  %506 = mul nuw <4 x i64> %504, %505
  %507 = add <4 x i64> %500, %494
  %508 = add <4 x i64> %507, %506
  %509 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %508)
  %510 = xor i64 %509, %479
  %511 = zext i64 %510 to i128
  %512 = mul nuw i128 %511, 15485907386658061715
  %513 = lshr i128 %512, 64
  %514 = xor i128 %513, %512
  %515 = trunc i128 %514 to i64
  br label %611
516:
  br i1 %434, label %517, label %534
517:
  %518 = phi i64 [ -7046029254386353131, %516 ], [ %556, %536 ]
  br i1 %422, label %524, label %519
519:
  %520 = add i64 %610, %423
  %521 = inttoptr i64 %520 to ptr
  %522 = load i64, ptr %521, align 8
  %523 = xor i64 %522, %518
  br label %524
524:
  %525 = phi i64 [ %523, %519 ], [ %518, %517 ]
  %526 = lshr i64 %525, 32
  %527 = xor i64 %526, %525
  %528 = mul i64 %527, -2960836687051489901
  %529 = lshr i64 %528, 32
  %530 = xor i64 %529, %528
  %531 = mul i64 %530, -2960836687051489901
  %532 = lshr i64 %531, 32
  %533 = xor i64 %532, %531
  br label %611
534:
  %535 = add i64 %610, 8
  br label %536
536:
  %537 = phi i64 [ -7046029254386353131, %534 ], [ %556, %536 ]
  %538 = phi i64 [ 0, %534 ], [ %541, %536 ]
  %539 = phi i64 [ %420, %534 ], [ %540, %536 ]
  %540 = add nsw i64 %539, -1
  %541 = add nuw nsw i64 %538, 2
  %542 = shl i64 %538, 3
  %543 = add i64 %542, %610
  %544 = inttoptr i64 %543 to ptr
  %545 = load i64, ptr %544, align 8
  %546 = xor i64 %545, -2960836687051489901
  %547 = add i64 %535, %542
  %548 = inttoptr i64 %547 to ptr
  %549 = load i64, ptr %548, align 8
  %550 = xor i64 %549, %537
  %551 = zext i64 %546 to i128
  %552 = zext i64 %550 to i128
  %553 = mul nuw i128 %552, %551
  %554 = lshr i128 %553, 64
  %555 = xor i128 %554, %553
  %556 = trunc i128 %555 to i64
  %557 = icmp sgt i64 %539, 1
  br i1 %557, label %536, label %517
558:
  %559 = sub nsw i64 64, %400
  br label %617
560:
  %561 = phi i64 [ 0, %406 ], [ %562, %560 ]
  %562 = add nuw nsw i64 %561, 1
  %563 = shl i64 %561, 3
  %564 = mul nsw i64 %563, %393
  %565 = add nsw i64 %564, %109
  %566 = inttoptr i64 %565 to ptr
  %567 = load <8 x i32>, ptr %566, align 8
  %568 = add i64 %565, %409
  %569 = inttoptr i64 %568 to ptr
  %570 = load <8 x i32>, ptr %569, align 8
  %571 = add i64 %565, %410
  %572 = inttoptr i64 %571 to ptr
  %573 = load <8 x i32>, ptr %572, align 8
  %574 = add <8 x i32> %567, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %575 = bitcast <8 x i32> %574 to <4 x i64>
  %576 = bitcast <8 x i32> %574 to <4 x i64>
  %577 = and <4 x i64> %576, splat (i64 4294967295)
  %578 = lshr <4 x i64> %575, splat (i64 32)
  %579 = mul nuw <4 x i64> %577, %578
  %580 = add <8 x i32> %570, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %581 = bitcast <8 x i32> %580 to <4 x i64>
  %582 = bitcast <8 x i32> %580 to <4 x i64>
  %583 = and <4 x i64> %582, splat (i64 4294967295)
  %584 = lshr <4 x i64> %581, splat (i64 32)
  %585 = mul nuw <4 x i64> %583, %584
  %586 = add <8 x i32> %573, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %587 = bitcast <8 x i32> %586 to <4 x i64>
  %588 = bitcast <8 x i32> %586 to <4 x i64>
  %589 = and <4 x i64> %588, splat (i64 4294967295)
  %590 = lshr <4 x i64> %587, splat (i64 32)
  %591 = mul nuw <4 x i64> %589, %590
  %592 = add <4 x i64> %585, %579
  %593 = add <4 x i64> %592, %591
  %594 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %593)
  %595 = xor i64 %594, -7046029254386353131
  %596 = zext i64 %595 to i128
  %597 = mul nuw i128 %596, 15485907386658061715
  %598 = lshr i128 %597, 64
  %599 = xor i128 %598, %597
  %600 = trunc i128 %599 to i64
  %601 = or i64 %600, 4294967296
  %602 = add i64 %563, %398
  %603 = inttoptr i64 %602 to ptr
  store i64 %601, ptr %603, align 8
  %604 = icmp eq i64 %562, %383
  br i1 %604, label %558, label %560
605:
  %606 = phi i64 [ 0, %412 ], [ %607, %611 ]
  %607 = add nuw nsw i64 %606, 1
  %608 = shl i64 %606, 3
  %609 = mul nsw i64 %608, %393
  %610 = add nsw i64 %609, %109
  br i1 %401, label %435, label %516
611:
  %612 = phi i64 [ %515, %478 ], [ %533, %524 ]
  %613 = or i64 %612, 4294967296
  %614 = add i64 %608, %398
  %615 = inttoptr i64 %614 to ptr
  store i64 %613, ptr %615, align 8
  %616 = icmp eq i64 %607, %383
  br i1 %616, label %558, label %605
617:
  %618 = phi i64 [ 0, %558 ], [ %619, %617 ]
  %619 = add nuw nsw i64 %618, 1
  %620 = shl i64 %618, 3
  %621 = add i64 %620, %398
  %622 = inttoptr i64 %621 to ptr
  %623 = load i64, ptr %622, align 8
  %624 = lshr i64 %623, %559
  %625 = shl nsw i64 %624, 6
  %626 = add nsw i64 %625, %399
  %627 = inttoptr i64 %626 to ptr
  tail call void @llvm.prefetch.p0(ptr %627, i32 0, i32 3, i32 1)
  %628 = icmp eq i64 %619, %383
  br i1 %628, label %1653, label %617
629:
  %630 = load i64, ptr %41, align 8
  %631 = icmp eq i64 %105, %630
  br i1 %631, label %636, label %632
632:
  %633 = load i64, ptr %33, align 8
  %634 = icmp eq i64 %633, 0
  %635 = select i1 %634, i64 %381, i64 %111
  br label %636
636:
  %637 = phi i64 [ %111, %629 ], [ %635, %632 ]
  %638 = load i64, ptr %42, align 8
  %639 = load i64, ptr %43, align 8
  %640 = load i64, ptr %44, align 8
  %641 = load i64, ptr %35, align 8
  switch i64 %393, label %1317 [
    i64 1, label %642
    i64 2, label %765
    i64 3, label %928
    i64 4, label %1117
  ]
642:
  %643 = load i64, ptr %29, align 8
  %644 = load i64, ptr %45, align 8
  %645 = load i64, ptr %46, align 8
  %646 = sub i64 %381, %637
  %647 = icmp slt i64 %646, 1
  br i1 %647, label %648, label %695
648:
  %649 = icmp sgt i64 %383, 0
  br i1 %649, label %711, label %1653
650:
  %651 = icmp eq i64 %763, 0
  br i1 %651, label %692, label %652
652:
  %653 = phi i64 [ %690, %652 ], [ %736, %650 ]
  %654 = phi i64 [ %658, %652 ], [ %763, %650 ]
  %655 = tail call i64 @llvm.cttz.i64(i64 %654, i1 true)
  %656 = add nsw i64 %655, %738
  %657 = add nsw i64 %654, -1
  %658 = and i64 %657, %654
  %659 = shl nsw i64 %656, 3
  %660 = add nsw i64 %659, %109
  %661 = inttoptr i64 %660 to ptr
  %662 = load i64, ptr %661, align 8
  %663 = xor i64 %662, -7046029254386353131
  %664 = lshr i64 %663, 32
  %665 = xor i64 %664, %663
  %666 = mul i64 %665, -2960836687051489901
  %667 = lshr i64 %666, 32
  %668 = xor i64 %667, %666
  %669 = mul i64 %668, -2960836687051489901
  %670 = lshr i64 %669, 32
  %671 = xor i64 %670, %669
  %672 = or i64 %671, 4294967296
  %673 = shl i64 %653, 3
  %674 = add i64 %673, %638
  %675 = inttoptr i64 %674 to ptr
  store i64 %672, ptr %675, align 8
  %676 = lshr i64 %672, %734
  %677 = shl nsw i64 %676, 6
  %678 = add nsw i64 %677, %644
  %679 = inttoptr i64 %678 to ptr
  tail call void @llvm.prefetch.p0(ptr %679, i32 0, i32 3, i32 1)
  %680 = add nsw i64 %673, %109
  %681 = load i64, ptr %661, align 8
  %682 = inttoptr i64 %680 to ptr
  store i64 %681, ptr %682, align 8
  %683 = shl i64 %656, 2
  %684 = add i64 %683, %110
  %685 = inttoptr i64 %684 to ptr
  %686 = load i32, ptr %685, align 4
  %687 = shl i64 %653, 2
  %688 = add i64 %687, %110
  %689 = inttoptr i64 %688 to ptr
  store i32 %686, ptr %689, align 4
  %690 = add nsw i64 %653, 1
  %691 = icmp eq i64 %658, 0
  br i1 %691, label %692, label %652
692:
  %693 = phi i64 [ %736, %650 ], [ %736, %735 ], [ %690, %652 ]
  %694 = icmp samesign ugt i64 %737, 1
  br i1 %694, label %735, label %1653
695:
  %696 = phi i64 [ %698, %695 ], [ %646, %642 ]
  %697 = phi i64 [ %699, %695 ], [ %637, %642 ]
  %698 = add nsw i64 %696, -1
  %699 = add i64 %697, 1
  %700 = shl nsw i64 %697, 3
  %701 = add nsw i64 %700, %643
  %702 = inttoptr i64 %701 to ptr
  %703 = load i64, ptr %702, align 8
  %704 = mul i64 %703, -2960836687051489901
  %705 = lshr i64 %704, 49
  %706 = and i64 %705, %641
  %707 = shl nuw nsw i64 %706, 3
  %708 = add nsw i64 %707, %640
  %709 = inttoptr i64 %708 to ptr
  store i64 %703, ptr %709, align 8
  %710 = icmp samesign ugt i64 %696, 1
  br i1 %710, label %695, label %648
711:
  %712 = phi i64 [ %713, %711 ], [ 0, %648 ]
  %713 = add nuw nsw i64 %712, 1
  %714 = shl i64 %712, 3
  %715 = add nsw i64 %714, %109
  %716 = inttoptr i64 %715 to ptr
  %717 = load i64, ptr %716, align 8
  %718 = mul i64 %717, -2960836687051489901
  %719 = lshr i64 %718, 49
  %720 = and i64 %719, %641
  %721 = shl nuw nsw i64 %720, 3
  %722 = add nsw i64 %721, %640
  %723 = add i64 %714, %639
  %724 = inttoptr i64 %723 to ptr
  store i64 %722, ptr %724, align 8
  %725 = icmp eq i64 %383, %713
  br i1 %725, label %726, label %711
726:
  %727 = urem i64 %383, 60
  %728 = icmp ne i64 %727, 0
  %729 = udiv i64 %383, 60
  %730 = zext i1 %728 to i64
  %731 = add nuw nsw i64 %729, %730
  %732 = icmp eq i64 %731, 0
  br i1 %732, label %1653, label %733
733:
  %734 = sub nsw i64 64, %645
  br label %735
735:
  %736 = phi i64 [ 0, %733 ], [ %693, %692 ]
  %737 = phi i64 [ %731, %733 ], [ %739, %692 ]
  %738 = phi i64 [ 0, %733 ], [ %740, %692 ]
  %739 = add nsw i64 %737, -1
  %740 = add i64 %738, 60
  %741 = tail call i64 @llvm.smin.i64(i64 %740, i64 %383)
  %742 = sub i64 %741, %738
  %743 = icmp slt i64 %742, 1
  br i1 %743, label %692, label %744
744:
  %745 = phi i64 [ %763, %744 ], [ 0, %735 ]
  %746 = phi i64 [ %748, %744 ], [ %742, %735 ]
  %747 = phi i64 [ %749, %744 ], [ %738, %735 ]
  %748 = add nsw i64 %746, -1
  %749 = add i64 %747, 1
  %750 = shl i64 %747, 3
  %751 = add i64 %750, %639
  %752 = inttoptr i64 %751 to ptr
  %753 = load i64, ptr %752, align 8
  %754 = add nsw i64 %750, %109
  %755 = inttoptr i64 %754 to ptr
  %756 = load i64, ptr %755, align 8
  %757 = inttoptr i64 %753 to ptr
  %758 = load i64, ptr %757, align 8
  %759 = icmp ne i64 %756, %758
  %760 = zext i1 %759 to i64
  store i64 %756, ptr %757, align 8
  %761 = sub nsw i64 %747, %738
  %762 = shl nuw i64 %760, %761
  %763 = or i64 %762, %745
  %764 = icmp samesign ugt i64 %746, 1
  br i1 %764, label %744, label %650
765:
  %766 = load i64, ptr %29, align 8
  %767 = load i64, ptr %45, align 8
  %768 = load i64, ptr %46, align 8
  %769 = sub i64 %381, %637
  %770 = icmp slt i64 %769, 1
  br i1 %770, label %771, label %829
771:
  %772 = icmp sgt i64 %383, 0
  br i1 %772, label %858, label %1653
773:
  %774 = icmp eq i64 %926, 0
  br i1 %774, label %826, label %775
775:
  %776 = phi i64 [ %824, %775 ], [ %896, %773 ]
  %777 = phi i64 [ %796, %775 ], [ %926, %773 ]
  %778 = tail call i64 @llvm.cttz.i64(i64 %777, i1 true)
  %779 = add nsw i64 %778, %898
  %780 = shl nsw i64 %779, 4
  %781 = add nsw i64 %780, %109
  %782 = add i64 %781, 8
  %783 = inttoptr i64 %781 to ptr
  %784 = load i64, ptr %783, align 8
  %785 = xor i64 %784, -2960836687051489901
  %786 = inttoptr i64 %782 to ptr
  %787 = load i64, ptr %786, align 8
  %788 = xor i64 %787, -7046029254386353131
  %789 = zext i64 %785 to i128
  %790 = zext i64 %788 to i128
  %791 = mul nuw i128 %790, %789
  %792 = lshr i128 %791, 64
  %793 = xor i128 %792, %791
  %794 = trunc i128 %793 to i64
  %795 = add nsw i64 %777, -1
  %796 = and i64 %795, %777
  %797 = lshr i64 %794, 32
  %798 = xor i64 %797, %794
  %799 = mul i64 %798, -2960836687051489901
  %800 = lshr i64 %799, 32
  %801 = xor i64 %800, %799
  %802 = mul i64 %801, -2960836687051489901
  %803 = lshr i64 %802, 32
  %804 = xor i64 %803, %802
  %805 = or i64 %804, 4294967296
  %806 = shl i64 %776, 3
  %807 = add i64 %806, %638
  %808 = inttoptr i64 %807 to ptr
  store i64 %805, ptr %808, align 8
  %809 = lshr i64 %805, %894
  %810 = shl nsw i64 %809, 6
  %811 = add nsw i64 %810, %767
  %812 = inttoptr i64 %811 to ptr
  tail call void @llvm.prefetch.p0(ptr %812, i32 0, i32 3, i32 1)
  %813 = shl nsw i64 %776, 4
  %814 = add nsw i64 %813, %109
  %815 = load <2 x i64>, ptr %783, align 8
  %816 = inttoptr i64 %814 to ptr
  store <2 x i64> %815, ptr %816, align 8
  %817 = shl i64 %779, 2
  %818 = add i64 %817, %110
  %819 = inttoptr i64 %818 to ptr
  %820 = load i32, ptr %819, align 4
  %821 = shl i64 %776, 2
  %822 = add i64 %821, %110
  %823 = inttoptr i64 %822 to ptr
  store i32 %820, ptr %823, align 4
  %824 = add nsw i64 %776, 1
  %825 = icmp eq i64 %796, 0
  br i1 %825, label %826, label %775
826:
  %827 = phi i64 [ %896, %773 ], [ %896, %895 ], [ %824, %775 ]
  %828 = icmp samesign ugt i64 %897, 1
  br i1 %828, label %895, label %1653
829:
  %830 = phi i64 [ %848, %829 ], [ %769, %765 ]
  %831 = phi i64 [ %849, %829 ], [ %637, %765 ]
  %832 = shl nsw i64 %831, 4
  %833 = add nsw i64 %832, %766
  %834 = add i64 %833, 8
  %835 = inttoptr i64 %833 to ptr
  %836 = load i64, ptr %835, align 8
  %837 = xor i64 %836, -2960836687051489901
  %838 = inttoptr i64 %834 to ptr
  %839 = load i64, ptr %838, align 8
  %840 = xor i64 %839, -7046029254386353131
  %841 = zext i64 %837 to i128
  %842 = zext i64 %840 to i128
  %843 = mul nuw i128 %842, %841
  %844 = lshr i128 %843, 64
  %845 = xor i128 %844, %843
  %846 = trunc i128 %845 to i64
  %847 = xor i64 %846, -7046029254386353131
  %848 = add nsw i64 %830, -1
  %849 = add i64 %831, 1
  %850 = mul i64 %847, -2960836687051489901
  %851 = lshr i64 %850, 49
  %852 = and i64 %851, %641
  %853 = shl nuw nsw i64 %852, 4
  %854 = add nsw i64 %853, %640
  %855 = load <2 x i64>, ptr %835, align 8
  %856 = inttoptr i64 %854 to ptr
  store <2 x i64> %855, ptr %856, align 8
  %857 = icmp samesign ugt i64 %830, 1
  br i1 %857, label %829, label %771
858:
  %859 = phi i64 [ %876, %858 ], [ 0, %771 ]
  %860 = shl nsw i64 %859, 4
  %861 = add nsw i64 %860, %109
  %862 = add i64 %861, 8
  %863 = inttoptr i64 %861 to ptr
  %864 = load i64, ptr %863, align 8
  %865 = xor i64 %864, -2960836687051489901
  %866 = inttoptr i64 %862 to ptr
  %867 = load i64, ptr %866, align 8
  %868 = xor i64 %867, -7046029254386353131
  %869 = zext i64 %865 to i128
  %870 = zext i64 %868 to i128
  %871 = mul nuw i128 %870, %869
  %872 = lshr i128 %871, 64
  %873 = xor i128 %872, %871
  %874 = trunc i128 %873 to i64
  %875 = xor i64 %874, -7046029254386353131
  %876 = add nuw nsw i64 %859, 1
  %877 = mul i64 %875, -2960836687051489901
  %878 = lshr i64 %877, 49
  %879 = and i64 %878, %641
  %880 = shl nuw nsw i64 %879, 4
  %881 = add nsw i64 %880, %640
  %882 = shl i64 %859, 3
  %883 = add i64 %882, %639
  %884 = inttoptr i64 %883 to ptr
  store i64 %881, ptr %884, align 8
  %885 = icmp eq i64 %383, %876
  br i1 %885, label %886, label %858
886:
  %887 = urem i64 %383, 60
  %888 = icmp ne i64 %887, 0
  %889 = udiv i64 %383, 60
  %890 = zext i1 %888 to i64
  %891 = add nuw nsw i64 %889, %890
  %892 = icmp eq i64 %891, 0
  br i1 %892, label %1653, label %893
893:
  %894 = sub nsw i64 64, %768
  br label %895
895:
  %896 = phi i64 [ 0, %893 ], [ %827, %826 ]
  %897 = phi i64 [ %891, %893 ], [ %899, %826 ]
  %898 = phi i64 [ 0, %893 ], [ %900, %826 ]
  %899 = add nsw i64 %897, -1
  %900 = add i64 %898, 60
  %901 = tail call i64 @llvm.smin.i64(i64 %900, i64 %383)
  %902 = sub i64 %901, %898
  %903 = icmp slt i64 %902, 1
  br i1 %903, label %826, label %904
904:
  %905 = phi i64 [ %926, %904 ], [ 0, %895 ]
  %906 = phi i64 [ %908, %904 ], [ %902, %895 ]
  %907 = phi i64 [ %909, %904 ], [ %898, %895 ]
  %908 = add nsw i64 %906, -1
  %909 = add i64 %907, 1
  %910 = shl i64 %907, 3
  %911 = add i64 %910, %639
  %912 = inttoptr i64 %911 to ptr
  %913 = load i64, ptr %912, align 8
  %914 = shl nsw i64 %907, 4
  %915 = add nsw i64 %914, %109
  %916 = inttoptr i64 %915 to ptr
  %917 = load <2 x i64>, ptr %916, align 8
  %918 = inttoptr i64 %913 to ptr
  %919 = load <2 x i64>, ptr %918, align 8
  %920 = icmp ne <2 x i64> %917, %919
  %921 = bitcast <2 x i1> %920 to i2
  %922 = icmp ne i2 %921, 0
  %923 = zext i1 %922 to i64
  store <2 x i64> %917, ptr %918, align 8
  %924 = sub nsw i64 %907, %898
  %925 = shl nuw i64 %923, %924
  %926 = or i64 %925, %905
  %927 = icmp samesign ugt i64 %906, 1
  br i1 %927, label %904, label %773
928:
  %929 = load i64, ptr %29, align 8
  %930 = load i64, ptr %45, align 8
  %931 = load i64, ptr %46, align 8
  %932 = sub i64 %381, %637
  %933 = icmp slt i64 %932, 1
  br i1 %933, label %934, label %999
934:
  %935 = icmp sgt i64 %383, 0
  br i1 %935, label %1034, label %1653
936:
  %937 = icmp eq i64 %1115, 0
  br i1 %937, label %996, label %938
938:
  %939 = phi i64 [ %994, %938 ], [ %1075, %936 ]
  %940 = phi i64 [ %959, %938 ], [ %1115, %936 ]
  %941 = tail call i64 @llvm.cttz.i64(i64 %940, i1 true)
  %942 = add nsw i64 %941, %1077
  %943 = mul nsw i64 %942, 24
  %944 = add nsw i64 %943, %109
  %945 = add i64 %944, 8
  %946 = inttoptr i64 %944 to ptr
  %947 = load i64, ptr %946, align 8
  %948 = xor i64 %947, -2960836687051489901
  %949 = inttoptr i64 %945 to ptr
  %950 = load i64, ptr %949, align 8
  %951 = xor i64 %950, -7046029254386353131
  %952 = zext i64 %948 to i128
  %953 = zext i64 %951 to i128
  %954 = mul nuw i128 %953, %952
  %955 = lshr i128 %954, 64
  %956 = xor i128 %955, %954
  %957 = trunc i128 %956 to i64
  %958 = add nsw i64 %940, -1
  %959 = and i64 %958, %940
  %960 = add i64 %944, 16
  %961 = inttoptr i64 %960 to ptr
  %962 = load i64, ptr %961, align 8
  %963 = xor i64 %962, %957
  %964 = lshr i64 %963, 32
  %965 = xor i64 %964, %963
  %966 = mul i64 %965, -2960836687051489901
  %967 = lshr i64 %966, 32
  %968 = xor i64 %967, %966
  %969 = mul i64 %968, -2960836687051489901
  %970 = lshr i64 %969, 32
  %971 = xor i64 %970, %969
  %972 = or i64 %971, 4294967296
  %973 = shl i64 %939, 3
  %974 = add i64 %973, %638
  %975 = inttoptr i64 %974 to ptr
  store i64 %972, ptr %975, align 8
  %976 = lshr i64 %972, %1073
  %977 = shl nsw i64 %976, 6
  %978 = add nsw i64 %977, %930
  %979 = inttoptr i64 %978 to ptr
  tail call void @llvm.prefetch.p0(ptr %979, i32 0, i32 3, i32 1)
  %980 = mul nsw i64 %939, 24
  %981 = add nsw i64 %980, %109
  %982 = load <2 x i64>, ptr %946, align 8
  %983 = inttoptr i64 %981 to ptr
  store <2 x i64> %982, ptr %983, align 8
  %984 = load i64, ptr %961, align 8
  %985 = add i64 %981, 16
  %986 = inttoptr i64 %985 to ptr
  store i64 %984, ptr %986, align 8
  %987 = shl i64 %942, 2
  %988 = add i64 %987, %110
  %989 = inttoptr i64 %988 to ptr
  %990 = load i32, ptr %989, align 4
  %991 = shl i64 %939, 2
  %992 = add i64 %991, %110
  %993 = inttoptr i64 %992 to ptr
  store i32 %990, ptr %993, align 4
  %994 = add nsw i64 %939, 1
  %995 = icmp eq i64 %959, 0
  br i1 %995, label %996, label %938
996:
  %997 = phi i64 [ %1075, %936 ], [ %1075, %1074 ], [ %994, %938 ]
  %998 = icmp samesign ugt i64 %1076, 1
  br i1 %998, label %1074, label %1653
999:
  %1000 = phi i64 [ %1021, %999 ], [ %932, %928 ]
  %1001 = phi i64 [ %1022, %999 ], [ %637, %928 ]
  %1002 = mul nsw i64 %1001, 24
  %1003 = add nsw i64 %1002, %929
  %1004 = add i64 %1003, 16
  %1005 = inttoptr i64 %1004 to ptr
  %1006 = load i64, ptr %1005, align 8
  %1007 = add i64 %1003, 8
  %1008 = inttoptr i64 %1003 to ptr
  %1009 = load i64, ptr %1008, align 8
  %1010 = xor i64 %1009, -2960836687051489901
  %1011 = inttoptr i64 %1007 to ptr
  %1012 = load i64, ptr %1011, align 8
  %1013 = xor i64 %1012, -7046029254386353131
  %1014 = zext i64 %1010 to i128
  %1015 = zext i64 %1013 to i128
  %1016 = mul nuw i128 %1015, %1014
  %1017 = lshr i128 %1016, 64
  %1018 = xor i128 %1017, %1016
  %1019 = trunc i128 %1018 to i64
  %1020 = xor i64 %1006, %1019
  %1021 = add nsw i64 %1000, -1
  %1022 = add i64 %1001, 1
  %1023 = mul i64 %1020, -2960836687051489901
  %1024 = lshr i64 %1023, 49
  %1025 = and i64 %1024, %641
  %1026 = mul nuw nsw i64 %1025, 24
  %1027 = add nsw i64 %1026, %640
  %1028 = load <2 x i64>, ptr %1008, align 8
  %1029 = inttoptr i64 %1027 to ptr
  store <2 x i64> %1028, ptr %1029, align 8
  %1030 = load i64, ptr %1005, align 8
  %1031 = add i64 %1027, 16
  %1032 = inttoptr i64 %1031 to ptr
  store i64 %1030, ptr %1032, align 8
  %1033 = icmp samesign ugt i64 %1000, 1
  br i1 %1033, label %999, label %934
1034:
  %1035 = phi i64 [ %1055, %1034 ], [ 0, %934 ]
  %1036 = mul nuw nsw i64 %1035, 24
  %1037 = add nsw i64 %1036, %109
  %1038 = add i64 %1037, 16
  %1039 = inttoptr i64 %1038 to ptr
  %1040 = load i64, ptr %1039, align 8
  %1041 = add i64 %1037, 8
  %1042 = inttoptr i64 %1037 to ptr
  %1043 = load i64, ptr %1042, align 8
  %1044 = xor i64 %1043, -2960836687051489901
  %1045 = inttoptr i64 %1041 to ptr
  %1046 = load i64, ptr %1045, align 8
  %1047 = xor i64 %1046, -7046029254386353131
  %1048 = zext i64 %1044 to i128
  %1049 = zext i64 %1047 to i128
  %1050 = mul nuw i128 %1049, %1048
  %1051 = lshr i128 %1050, 64
  %1052 = xor i128 %1051, %1050
  %1053 = trunc i128 %1052 to i64
  %1054 = xor i64 %1040, %1053
  %1055 = add nuw nsw i64 %1035, 1
  %1056 = mul i64 %1054, -2960836687051489901
  %1057 = lshr i64 %1056, 49
  %1058 = and i64 %1057, %641
  %1059 = mul nuw nsw i64 %1058, 24
  %1060 = add nsw i64 %1059, %640
  %1061 = shl i64 %1035, 3
  %1062 = add i64 %1061, %639
  %1063 = inttoptr i64 %1062 to ptr
  store i64 %1060, ptr %1063, align 8
  %1064 = icmp eq i64 %383, %1055
  br i1 %1064, label %1065, label %1034
1065:
  %1066 = urem i64 %383, 60
  %1067 = icmp ne i64 %1066, 0
  %1068 = udiv i64 %383, 60
  %1069 = zext i1 %1067 to i64
  %1070 = add nuw nsw i64 %1068, %1069
  %1071 = icmp eq i64 %1070, 0
  br i1 %1071, label %1653, label %1072
1072:
  %1073 = sub nsw i64 64, %931
  br label %1074
1074:
  %1075 = phi i64 [ 0, %1072 ], [ %997, %996 ]
  %1076 = phi i64 [ %1070, %1072 ], [ %1078, %996 ]
  %1077 = phi i64 [ 0, %1072 ], [ %1079, %996 ]
  %1078 = add nsw i64 %1076, -1
  %1079 = add i64 %1077, 60
  %1080 = tail call i64 @llvm.smin.i64(i64 %1079, i64 %383)
  %1081 = sub i64 %1080, %1077
  %1082 = icmp slt i64 %1081, 1
  br i1 %1082, label %996, label %1083
1083:
  %1084 = phi i64 [ %1115, %1083 ], [ 0, %1074 ]
  %1085 = phi i64 [ %1087, %1083 ], [ %1081, %1074 ]
  %1086 = phi i64 [ %1088, %1083 ], [ %1077, %1074 ]
  %1087 = add nsw i64 %1085, -1
  %1088 = add i64 %1086, 1
  %1089 = shl i64 %1086, 3
  %1090 = add i64 %1089, %639
  %1091 = inttoptr i64 %1090 to ptr
  %1092 = load i64, ptr %1091, align 8
  %1093 = mul nsw i64 %1086, 24
  %1094 = add nsw i64 %1093, %109
  %1095 = inttoptr i64 %1094 to ptr
  %1096 = load <2 x i64>, ptr %1095, align 8
  %1097 = inttoptr i64 %1092 to ptr
  %1098 = load <2 x i64>, ptr %1097, align 8
  %1099 = icmp ne <2 x i64> %1096, %1098
  %1100 = bitcast <2 x i1> %1099 to i2
  %1101 = add i64 %1094, 16
  %1102 = inttoptr i64 %1101 to ptr
  %1103 = load i64, ptr %1102, align 8
  %1104 = add i64 %1092, 16
  %1105 = inttoptr i64 %1104 to ptr
  %1106 = load i64, ptr %1105, align 8
  %1107 = icmp ne i64 %1103, %1106
  %1108 = zext i1 %1107 to i2
  %1109 = or i2 %1108, %1100
  %1110 = icmp ne i2 %1109, 0
  %1111 = zext i1 %1110 to i64
  store <2 x i64> %1096, ptr %1097, align 8
  %1112 = load i64, ptr %1102, align 8
  store i64 %1112, ptr %1105, align 8
  %1113 = sub nsw i64 %1086, %1077
  %1114 = shl nuw i64 %1111, %1113
  %1115 = or i64 %1114, %1084
  %1116 = icmp samesign ugt i64 %1085, 1
  br i1 %1116, label %1083, label %936
1117:
  %1118 = load i64, ptr %29, align 8
  %1119 = load i64, ptr %45, align 8
  %1120 = load i64, ptr %46, align 8
  %1121 = sub i64 %381, %637
  %1122 = icmp slt i64 %1121, 1
  br i1 %1122, label %1159, label %1271
1123:
  %1124 = add nsw i64 %1272, -1
  %1125 = add i64 %1273, 1
  %1126 = mul i64 %1157, -2960836687051489901
  %1127 = lshr i64 %1126, 49
  %1128 = and i64 %1127, %641
  %1129 = shl nuw nsw i64 %1128, 5
  %1130 = add nsw i64 %1129, %640
  %1131 = inttoptr i64 %1275 to ptr
  %1132 = load <4 x i64>, ptr %1131, align 8
  %1133 = inttoptr i64 %1130 to ptr
  store <4 x i64> %1132, ptr %1133, align 8
  %1134 = icmp sgt i64 %1272, 1
  br i1 %1134, label %1271, label %1159
1135:
  %1136 = phi i64 [ -7046029254386353131, %1271 ], [ %1157, %1135 ]
  %1137 = phi i64 [ 2, %1271 ], [ %1139, %1135 ]
  %1138 = phi i64 [ 0, %1271 ], [ %1140, %1135 ]
  %1139 = add nsw i64 %1137, -1
  %1140 = add nuw nsw i64 %1138, 2
  %1141 = shl i64 %1138, 3
  %1142 = add i64 %1141, %1275
  %1143 = inttoptr i64 %1142 to ptr
  %1144 = load i64, ptr %1143, align 8
  %1145 = xor i64 %1144, -2960836687051489901
  %1146 = add i64 %1276, %1141
  %1147 = inttoptr i64 %1146 to ptr
  %1148 = load i64, ptr %1147, align 8
  %1149 = add nuw nsw i64 %1138, -7046029254386353131
  %1150 = xor i64 %1148, %1149
  %1151 = zext i64 %1145 to i128
  %1152 = zext i64 %1150 to i128
  %1153 = mul nuw i128 %1152, %1151
  %1154 = lshr i128 %1153, 64
  %1155 = xor i128 %1154, %1153
  %1156 = trunc i128 %1155 to i64
  %1157 = xor i64 %1136, %1156
  %1158 = icmp samesign ugt i64 %1137, 1
  br i1 %1158, label %1135, label %1123
1159:
  %1160 = icmp sgt i64 %383, 0
  br i1 %1160, label %1277, label %1653
1161:
  %1162 = add nuw nsw i64 %1278, 1
  %1163 = mul i64 %1194, -2960836687051489901
  %1164 = lshr i64 %1163, 49
  %1165 = and i64 %1164, %641
  %1166 = shl nuw nsw i64 %1165, 5
  %1167 = add nsw i64 %1166, %640
  %1168 = shl i64 %1278, 3
  %1169 = add i64 %1168, %639
  %1170 = inttoptr i64 %1169 to ptr
  store i64 %1167, ptr %1170, align 8
  %1171 = icmp eq i64 %383, %1162
  br i1 %1171, label %1196, label %1277
1172:
  %1173 = phi i64 [ -7046029254386353131, %1277 ], [ %1194, %1172 ]
  %1174 = phi i64 [ 2, %1277 ], [ %1176, %1172 ]
  %1175 = phi i64 [ 0, %1277 ], [ %1177, %1172 ]
  %1176 = add nsw i64 %1174, -1
  %1177 = add nuw nsw i64 %1175, 2
  %1178 = shl i64 %1175, 3
  %1179 = add i64 %1178, %1280
  %1180 = inttoptr i64 %1179 to ptr
  %1181 = load i64, ptr %1180, align 8
  %1182 = xor i64 %1181, -2960836687051489901
  %1183 = add i64 %1281, %1178
  %1184 = inttoptr i64 %1183 to ptr
  %1185 = load i64, ptr %1184, align 8
  %1186 = add nuw nsw i64 %1175, -7046029254386353131
  %1187 = xor i64 %1185, %1186
  %1188 = zext i64 %1182 to i128
  %1189 = zext i64 %1187 to i128
  %1190 = mul nuw i128 %1189, %1188
  %1191 = lshr i128 %1190, 64
  %1192 = xor i128 %1191, %1190
  %1193 = trunc i128 %1192 to i64
  %1194 = xor i64 %1173, %1193
  %1195 = icmp samesign ugt i64 %1174, 1
  br i1 %1195, label %1172, label %1161
1196:
  %1197 = urem i64 %383, 60
  %1198 = icmp ne i64 %1197, 0
  %1199 = udiv i64 %383, 60
  %1200 = zext i1 %1198 to i64
  %1201 = add nuw nsw i64 %1199, %1200
  %1202 = icmp eq i64 %1201, 0
  br i1 %1202, label %1653, label %1282
1203:
  %1204 = icmp eq i64 %1315, 0
  br i1 %1204, label %1268, label %1205
1205:
  %1206 = phi i64 [ %1244, %1213 ], [ %1285, %1203 ]
  %1207 = phi i64 [ %1215, %1213 ], [ %1315, %1203 ]
  %1208 = tail call i64 @llvm.cttz.i64(i64 %1207, i1 true)
  %1209 = add nsw i64 %1208, %1287
  %1210 = shl nsw i64 %1209, 5
  %1211 = add nsw i64 %1210, %109
  %1212 = add i64 %1211, 8
  br label %1246
1213:
  %1214 = add nsw i64 %1207, -1
  %1215 = and i64 %1214, %1207
  %1216 = lshr i64 %1266, 32
  %1217 = xor i64 %1216, %1266
  %1218 = mul i64 %1217, -2960836687051489901
  %1219 = lshr i64 %1218, 32
  %1220 = xor i64 %1219, %1218
  %1221 = mul i64 %1220, -2960836687051489901
  %1222 = lshr i64 %1221, 32
  %1223 = xor i64 %1222, %1221
  %1224 = or i64 %1223, 4294967296
  %1225 = shl i64 %1206, 3
  %1226 = add i64 %1225, %638
  %1227 = inttoptr i64 %1226 to ptr
  store i64 %1224, ptr %1227, align 8
  %1228 = lshr i64 %1224, %1283
  %1229 = shl nsw i64 %1228, 6
  %1230 = add nsw i64 %1229, %1119
  %1231 = inttoptr i64 %1230 to ptr
  tail call void @llvm.prefetch.p0(ptr %1231, i32 0, i32 3, i32 1)
  %1232 = shl nsw i64 %1206, 5
  %1233 = add nsw i64 %1232, %109
  %1234 = inttoptr i64 %1211 to ptr
  %1235 = load <4 x i64>, ptr %1234, align 8
  %1236 = inttoptr i64 %1233 to ptr
  store <4 x i64> %1235, ptr %1236, align 8
  %1237 = shl i64 %1209, 2
  %1238 = add i64 %1237, %110
  %1239 = inttoptr i64 %1238 to ptr
  %1240 = load i32, ptr %1239, align 4
  %1241 = shl i64 %1206, 2
  %1242 = add i64 %1241, %110
  %1243 = inttoptr i64 %1242 to ptr
  store i32 %1240, ptr %1243, align 4
  %1244 = add nsw i64 %1206, 1
  %1245 = icmp eq i64 %1215, 0
  br i1 %1245, label %1268, label %1205
1246:
  %1247 = phi i64 [ -7046029254386353131, %1205 ], [ %1266, %1246 ]
  %1248 = phi i64 [ 2, %1205 ], [ %1250, %1246 ]
  %1249 = phi i64 [ 0, %1205 ], [ %1251, %1246 ]
  %1250 = add nsw i64 %1248, -1
  %1251 = add nuw nsw i64 %1249, 2
  %1252 = shl i64 %1249, 3
  %1253 = add i64 %1252, %1211
  %1254 = inttoptr i64 %1253 to ptr
  %1255 = load i64, ptr %1254, align 8
  %1256 = xor i64 %1255, -2960836687051489901
  %1257 = add i64 %1212, %1252
  %1258 = inttoptr i64 %1257 to ptr
  %1259 = load i64, ptr %1258, align 8
  %1260 = xor i64 %1259, %1247
  %1261 = zext i64 %1256 to i128
  %1262 = zext i64 %1260 to i128
  %1263 = mul nuw i128 %1262, %1261
  %1264 = lshr i128 %1263, 64
  %1265 = xor i128 %1264, %1263
  %1266 = trunc i128 %1265 to i64
  %1267 = icmp samesign ugt i64 %1248, 1
  br i1 %1267, label %1246, label %1213
1268:
  %1269 = phi i64 [ %1285, %1203 ], [ %1285, %1284 ], [ %1244, %1213 ]
  %1270 = icmp sgt i64 %1286, 1
  br i1 %1270, label %1284, label %1653
1271:
  %1272 = phi i64 [ %1124, %1123 ], [ %1121, %1117 ]
  %1273 = phi i64 [ %1125, %1123 ], [ %637, %1117 ]
  %1274 = shl nsw i64 %1273, 5
  %1275 = add nsw i64 %1274, %1118
  %1276 = add i64 %1275, 8
  br label %1135
1277:
  %1278 = phi i64 [ %1162, %1161 ], [ 0, %1159 ]
  %1279 = shl nsw i64 %1278, 5
  %1280 = add nsw i64 %1279, %109
  %1281 = add i64 %1280, 8
  br label %1172
1282:
  %1283 = sub nsw i64 64, %1120
  br label %1284
1284:
  %1285 = phi i64 [ 0, %1282 ], [ %1269, %1268 ]
  %1286 = phi i64 [ %1201, %1282 ], [ %1288, %1268 ]
  %1287 = phi i64 [ 0, %1282 ], [ %1289, %1268 ]
  %1288 = add nsw i64 %1286, -1
  %1289 = add i64 %1287, 60
  %1290 = tail call i64 @llvm.smin.i64(i64 %1289, i64 %383)
  %1291 = sub i64 %1290, %1287
  %1292 = icmp slt i64 %1291, 1
  br i1 %1292, label %1268, label %1293
1293:
  %1294 = phi i64 [ %1315, %1293 ], [ 0, %1284 ]
  %1295 = phi i64 [ %1297, %1293 ], [ %1291, %1284 ]
  %1296 = phi i64 [ %1298, %1293 ], [ %1287, %1284 ]
  %1297 = add nsw i64 %1295, -1
  %1298 = add i64 %1296, 1
  %1299 = shl i64 %1296, 3
  %1300 = add i64 %1299, %639
  %1301 = inttoptr i64 %1300 to ptr
  %1302 = load i64, ptr %1301, align 8
  %1303 = shl nsw i64 %1296, 5
  %1304 = add nsw i64 %1303, %109
  %1305 = inttoptr i64 %1304 to ptr
  %1306 = load <4 x i64>, ptr %1305, align 8
  %1307 = inttoptr i64 %1302 to ptr
  %1308 = load <4 x i64>, ptr %1307, align 8
  %1309 = icmp ne <4 x i64> %1306, %1308
  %1310 = bitcast <4 x i1> %1309 to i4
  %1311 = icmp ne i4 %1310, 0
  %1312 = zext i1 %1311 to i64
  store <4 x i64> %1306, ptr %1307, align 8
  %1313 = sub nsw i64 %1296, %1287
  %1314 = shl nuw i64 %1312, %1313
  %1315 = or i64 %1314, %1294
  %1316 = icmp samesign ugt i64 %1295, 1
  br i1 %1316, label %1293, label %1203
1317:
  %1318 = shl i64 %393, 3
  %1319 = load i64, ptr %29, align 8
  %1320 = load i64, ptr %45, align 8
  %1321 = load i64, ptr %46, align 8
  %1322 = sub i64 %381, %637
  %1323 = icmp slt i64 %1322, 1
  br i1 %1323, label %1341, label %1324
1324:
  %1325 = and i64 %393, 1
  %1326 = icmp eq i64 %1325, 0
  %1327 = add nsw i64 %1318, -8
  %1328 = and i64 %393, 2
  %1329 = icmp eq i64 %1328, 0
  br label %1549
1330:
  %1331 = add i64 %1327, %1555
  %1332 = inttoptr i64 %1331 to ptr
  %1333 = load i64, ptr %1332, align 8
  %1334 = mul i64 %1333, -2960836687051489901
  %1335 = lshr i64 %1334, 49
  br label %1336
1336:
  %1337 = phi i64 [ %1335, %1330 ], [ 9861, %1549 ]
  %1338 = and i64 %1337, %641
  %1339 = mul i64 %1338, %1318
  %1340 = add nsw i64 %1339, %640
  br i1 %1329, label %1560, label %1556
1341:
  %1342 = icmp sgt i64 %383, 0
  br i1 %1342, label %1343, label %1653
1343:
  %1344 = and i64 %393, 1
  %1345 = icmp eq i64 %1344, 0
  %1346 = add nsw i64 %1318, -8
  %1347 = icmp slt i64 %393, 2
  %1348 = add nsw i64 %393, -1
  %1349 = and i64 %1348, -9223372036854775807
  %1350 = icmp eq i64 %1349, 1
  %1351 = lshr i64 %1348, 1
  %1352 = zext i1 %1350 to i64
  %1353 = add nuw nsw i64 %1351, %1352
  %1354 = icmp eq i64 %1353, 0
  %1355 = select i1 %1347, i1 true, i1 %1354
  br label %1570
1356:
  %1357 = add i64 %1574, %1346
  %1358 = inttoptr i64 %1357 to ptr
  %1359 = load i64, ptr %1358, align 8
  br label %1360
1360:
  %1361 = phi i64 [ %1359, %1356 ], [ -7046029254386353131, %1570 ]
  br i1 %1355, label %1362, label %1373
1362:
  %1363 = phi i64 [ %1361, %1360 ], [ %1397, %1375 ]
  %1364 = mul i64 %1363, -2960836687051489901
  %1365 = lshr i64 %1364, 49
  %1366 = and i64 %1365, %641
  %1367 = mul i64 %1366, %1318
  %1368 = add nsw i64 %1367, %640
  %1369 = shl i64 %1571, 3
  %1370 = add i64 %1369, %639
  %1371 = inttoptr i64 %1370 to ptr
  store i64 %1368, ptr %1371, align 8
  %1372 = icmp eq i64 %1572, %383
  br i1 %1372, label %1399, label %1570
1373:
  %1374 = add i64 %1574, 8
  br label %1375
1375:
  %1376 = phi i64 [ %1361, %1373 ], [ %1397, %1375 ]
  %1377 = phi i64 [ %1353, %1373 ], [ %1379, %1375 ]
  %1378 = phi i64 [ 0, %1373 ], [ %1380, %1375 ]
  %1379 = add nsw i64 %1377, -1
  %1380 = add nuw i64 %1378, 2
  %1381 = shl i64 %1378, 3
  %1382 = add i64 %1381, %1574
  %1383 = inttoptr i64 %1382 to ptr
  %1384 = load i64, ptr %1383, align 8
  %1385 = xor i64 %1384, -2960836687051489901
  %1386 = add i64 %1374, %1381
  %1387 = inttoptr i64 %1386 to ptr
  %1388 = load i64, ptr %1387, align 8
  %1389 = add i64 %1378, -7046029254386353131
  %1390 = xor i64 %1388, %1389
  %1391 = zext i64 %1385 to i128
  %1392 = zext i64 %1390 to i128
  %1393 = mul nuw i128 %1392, %1391
  %1394 = lshr i128 %1393, 64
  %1395 = xor i128 %1394, %1393
  %1396 = trunc i128 %1395 to i64
  %1397 = xor i64 %1376, %1396
  %1398 = icmp sgt i64 %1377, 1
  br i1 %1398, label %1375, label %1362
1399:
  %1400 = urem i64 %383, 60
  %1401 = icmp ne i64 %1400, 0
  %1402 = udiv i64 %383, 60
  %1403 = zext i1 %1401 to i64
  %1404 = add nuw nsw i64 %1402, %1403
  %1405 = icmp eq i64 %1404, 0
  br i1 %1405, label %1653, label %1575
1406:
  %1407 = phi i64 [ 0, %1575 ], [ %1547, %1546 ]
  %1408 = phi i64 [ %1404, %1575 ], [ %1410, %1546 ]
  %1409 = phi i64 [ 0, %1575 ], [ %1411, %1546 ]
  %1410 = add nsw i64 %1408, -1
  %1411 = add i64 %1409, 60
  %1412 = tail call i64 @llvm.smin.i64(i64 %1411, i64 %383)
  %1413 = sub i64 %1412, %1409
  %1414 = icmp slt i64 %1413, 1
  br i1 %1414, label %1546, label %1588
1415:
  br i1 %1580, label %1471, label %1416
1416:
  %1417 = phi i64 [ %1447, %1416 ], [ 0, %1415 ]
  %1418 = phi i64 [ %1446, %1416 ], [ 0, %1415 ]
  %1419 = shl nsw i64 %1417, 3
  %1420 = add nsw i64 %1419, %1599
  %1421 = add nsw i64 %1419, %1597
  %1422 = inttoptr i64 %1420 to ptr
  %1423 = load <4 x i64>, ptr %1422, align 8
  %1424 = add i64 %1420, 32
  %1425 = inttoptr i64 %1424 to ptr
  %1426 = load <4 x i64>, ptr %1425, align 8
  %1427 = add i64 %1420, 64
  %1428 = inttoptr i64 %1427 to ptr
  %1429 = load <4 x i64>, ptr %1428, align 8
  %1430 = inttoptr i64 %1421 to ptr
  %1431 = load <4 x i64>, ptr %1430, align 8
  %1432 = add i64 %1421, 32
  %1433 = inttoptr i64 %1432 to ptr
  %1434 = load <4 x i64>, ptr %1433, align 8
  %1435 = add i64 %1421, 64
  %1436 = inttoptr i64 %1435 to ptr
  %1437 = load <4 x i64>, ptr %1436, align 8
  %1438 = icmp ne <4 x i64> %1423, %1431
  %1439 = icmp ne <4 x i64> %1426, %1434
  %1440 = or <4 x i1> %1438, %1439
  %1441 = icmp ne <4 x i64> %1429, %1437
  %1442 = or <4 x i1> %1440, %1441
  %1443 = bitcast <4 x i1> %1442 to i4
  %1444 = icmp ne i4 %1443, 0
  %1445 = zext i1 %1444 to i64
  %1446 = or i64 %1418, %1445
  %1447 = add nuw nsw i64 %1417, 12
  %1448 = icmp slt i64 %1447, %1579
  br i1 %1448, label %1416, label %1471
1449:
  br i1 %1578, label %1458, label %1450
1450:
  %1451 = inttoptr i64 %1599 to ptr
  %1452 = load <2 x i64>, ptr %1451, align 8
  %1453 = inttoptr i64 %1597 to ptr
  %1454 = load <2 x i64>, ptr %1453, align 8
  %1455 = icmp ne <2 x i64> %1452, %1454
  %1456 = bitcast <2 x i1> %1455 to i2
  %1457 = zext i2 %1456 to i64
  br label %1458
1458:
  %1459 = phi i64 [ 16, %1450 ], [ 0, %1449 ]
  %1460 = phi i64 [ %1457, %1450 ], [ 0, %1449 ]
  br i1 %1345, label %1503, label %1461
1461:
  %1462 = add i64 %1459, %1599
  %1463 = inttoptr i64 %1462 to ptr
  %1464 = load i64, ptr %1463, align 8
  %1465 = add i64 %1459, %1597
  %1466 = inttoptr i64 %1465 to ptr
  %1467 = load i64, ptr %1466, align 8
  %1468 = icmp ne i64 %1464, %1467
  %1469 = zext i1 %1468 to i64
  %1470 = or i64 %1460, %1469
  br label %1503
1471:
  %1472 = phi i64 [ 0, %1415 ], [ %1446, %1416 ]
  %1473 = add nsw i64 %1599, %1581
  %1474 = add nsw i64 %1597, %1581
  %1475 = inttoptr i64 %1473 to ptr
  %1476 = load <4 x i64>, ptr %1475, align 8
  %1477 = add i64 %1473, %1585
  %1478 = inttoptr i64 %1477 to ptr
  %1479 = load <4 x i64>, ptr %1478, align 8
  %1480 = add i64 %1473, %1586
  %1481 = inttoptr i64 %1480 to ptr
  %1482 = load <4 x i64>, ptr %1481, align 8
  %1483 = inttoptr i64 %1474 to ptr
  %1484 = load <4 x i64>, ptr %1483, align 8
  %1485 = add i64 %1474, %1585
  %1486 = inttoptr i64 %1485 to ptr
  %1487 = load <4 x i64>, ptr %1486, align 8
  %1488 = add i64 %1474, %1586
  %1489 = inttoptr i64 %1488 to ptr
  %1490 = load <4 x i64>, ptr %1489, align 8
  %1491 = inttoptr i64 %1599 to ptr
  %1492 = load <4 x i64>, ptr %1491, align 8
  %1493 = inttoptr i64 %1597 to ptr
  store <4 x i64> %1492, ptr %1493, align 8
  %1494 = icmp ne <4 x i64> %1476, %1484
  %1495 = icmp ne <4 x i64> %1479, %1487
  %1496 = or <4 x i1> %1494, %1495
  %1497 = icmp ne <4 x i64> %1482, %1490
  %1498 = or <4 x i1> %1496, %1497
  %1499 = bitcast <4 x i1> %1498 to i4
  %1500 = icmp ne i4 %1499, 0
  %1501 = zext i1 %1500 to i64
  %1502 = or i64 %1472, %1501
  br label %1503
1503:
  %1504 = phi i64 [ %1470, %1461 ], [ %1460, %1458 ], [ %1502, %1471 ]
  %1505 = phi i64 [ 0, %1461 ], [ 0, %1458 ], [ 4, %1471 ]
  %1506 = icmp ne i64 %1504, 0
  %1507 = zext i1 %1506 to i64
  br i1 %1578, label %1516, label %1508
1508:
  %1509 = shl nuw nsw i64 %1505, 3
  %1510 = add nsw i64 %1509, %1599
  %1511 = add nsw i64 %1509, %1597
  %1512 = inttoptr i64 %1510 to ptr
  %1513 = load <2 x i64>, ptr %1512, align 8
  %1514 = inttoptr i64 %1511 to ptr
  store <2 x i64> %1513, ptr %1514, align 8
  %1515 = or disjoint i64 %1505, 2
  br label %1516
1516:
  %1517 = phi i64 [ %1515, %1508 ], [ %1505, %1503 ]
  br i1 %1345, label %1525, label %1518
1518:
  %1519 = shl nuw nsw i64 %1517, 3
  %1520 = add i64 %1519, %1599
  %1521 = inttoptr i64 %1520 to ptr
  %1522 = load i64, ptr %1521, align 8
  %1523 = add i64 %1519, %1597
  %1524 = inttoptr i64 %1523 to ptr
  store i64 %1522, ptr %1524, align 8
  br label %1525
1525:
  %1526 = sub nsw i64 %1591, %1409
  %1527 = shl nuw i64 %1507, %1526
  %1528 = or i64 %1527, %1589
  %1529 = icmp samesign ugt i64 %1590, 1
  br i1 %1529, label %1588, label %1530
1530:
  %1531 = icmp eq i64 %1528, 0
  br i1 %1531, label %1546, label %1532
1532:
  %1533 = phi i64 [ %1538, %1643 ], [ %1528, %1530 ]
  %1534 = phi i64 [ %1651, %1643 ], [ %1407, %1530 ]
  %1535 = tail call i64 @llvm.cttz.i64(i64 %1533, i1 true)
  %1536 = add nsw i64 %1535, %1409
  %1537 = add nsw i64 %1533, -1
  %1538 = and i64 %1537, %1533
  %1539 = mul nsw i64 %1536, %1318
  %1540 = add nsw i64 %1539, %109
  br i1 %1345, label %1600, label %1541
1541:
  %1542 = add i64 %1540, %1346
  %1543 = inttoptr i64 %1542 to ptr
  %1544 = load i64, ptr %1543, align 8
  %1545 = xor i64 %1544, -7046029254386353131
  br label %1600
1546:
  %1547 = phi i64 [ %1407, %1530 ], [ %1407, %1406 ], [ %1651, %1643 ]
  %1548 = icmp sgt i64 %1408, 1
  br i1 %1548, label %1406, label %1653
1549:
  %1550 = phi i64 [ %1322, %1324 ], [ %1552, %1568 ]
  %1551 = phi i64 [ %637, %1324 ], [ %1553, %1568 ]
  %1552 = add nsw i64 %1550, -1
  %1553 = add i64 %1551, 1
  %1554 = mul nsw i64 %1551, %1318
  %1555 = add nsw i64 %1554, %1319
  br i1 %1326, label %1336, label %1330
1556:
  %1557 = inttoptr i64 %1555 to ptr
  %1558 = load <2 x i64>, ptr %1557, align 8
  %1559 = inttoptr i64 %1340 to ptr
  store <2 x i64> %1558, ptr %1559, align 8
  br label %1560
1560:
  %1561 = phi i64 [ 16, %1556 ], [ 0, %1336 ]
  br i1 %1326, label %1568, label %1562
1562:
  %1563 = add i64 %1561, %1555
  %1564 = inttoptr i64 %1563 to ptr
  %1565 = load i64, ptr %1564, align 8
  %1566 = add i64 %1561, %1340
  %1567 = inttoptr i64 %1566 to ptr
  store i64 %1565, ptr %1567, align 8
  br label %1568
1568:
  %1569 = icmp samesign ugt i64 %1550, 1
  br i1 %1569, label %1549, label %1341
1570:
  %1571 = phi i64 [ 0, %1343 ], [ %1572, %1362 ]
  %1572 = add nuw nsw i64 %1571, 1
  %1573 = mul nsw i64 %1571, %1318
  %1574 = add nsw i64 %1573, %109
  br i1 %1345, label %1360, label %1356
1575:
  %1576 = icmp sgt i64 %393, 3
  %1577 = and i64 %393, 2
  %1578 = icmp eq i64 %1577, 0
  %1579 = tail call i64 @llvm.usub.sat.i64(i64 %393, i64 12)
  %1580 = icmp ult i64 %393, 13
  %1581 = shl nsw i64 %1579, 3
  %1582 = sub nsw i64 %393, %1579
  %1583 = add nsw i64 %1582, -4
  %1584 = shl i64 %1583, 2
  %1585 = and i64 %1584, -8
  %1586 = shl i64 %1583, 3
  %1587 = sub nsw i64 64, %1321
  br label %1406
1588:
  %1589 = phi i64 [ %1528, %1525 ], [ 0, %1406 ]
  %1590 = phi i64 [ %1592, %1525 ], [ %1413, %1406 ]
  %1591 = phi i64 [ %1593, %1525 ], [ %1409, %1406 ]
  %1592 = add nsw i64 %1590, -1
  %1593 = add i64 %1591, 1
  %1594 = shl i64 %1591, 3
  %1595 = add i64 %1594, %639
  %1596 = inttoptr i64 %1595 to ptr
  %1597 = load i64, ptr %1596, align 8
  %1598 = mul nsw i64 %1591, %1318
  %1599 = add nsw i64 %1598, %109
  br i1 %1576, label %1415, label %1449
1600:
  %1601 = phi i64 [ %1545, %1541 ], [ -7046029254386353131, %1532 ]
  %1602 = lshr i64 %1601, 32
  %1603 = xor i64 %1602, %1601
  %1604 = mul i64 %1603, -2960836687051489901
  %1605 = lshr i64 %1604, 32
  %1606 = xor i64 %1605, %1604
  %1607 = mul i64 %1606, -2960836687051489901
  %1608 = lshr i64 %1607, 32
  %1609 = xor i64 %1608, %1607
  %1610 = or i64 %1609, 4294967296
  %1611 = shl i64 %1534, 3
  %1612 = add i64 %1611, %638
  %1613 = inttoptr i64 %1612 to ptr
  store i64 %1610, ptr %1613, align 8
  %1614 = lshr i64 %1610, %1587
  %1615 = shl nsw i64 %1614, 6
  %1616 = add nsw i64 %1615, %1320
  %1617 = inttoptr i64 %1616 to ptr
  tail call void @llvm.prefetch.p0(ptr %1617, i32 0, i32 3, i32 1)
  %1618 = mul nsw i64 %1534, %1318
  %1619 = add nsw i64 %1618, %109
  br i1 %1576, label %1620, label %1624
1620:
  %1621 = inttoptr i64 %1540 to ptr
  %1622 = load <4 x i64>, ptr %1621, align 8
  %1623 = inttoptr i64 %1619 to ptr
  store <4 x i64> %1622, ptr %1623, align 8
  br label %1624
1624:
  %1625 = phi i64 [ 0, %1600 ], [ 4, %1620 ]
  br i1 %1578, label %1634, label %1626
1626:
  %1627 = shl nuw nsw i64 %1625, 3
  %1628 = add nsw i64 %1627, %1540
  %1629 = add nsw i64 %1627, %1619
  %1630 = inttoptr i64 %1628 to ptr
  %1631 = load <2 x i64>, ptr %1630, align 8
  %1632 = inttoptr i64 %1629 to ptr
  store <2 x i64> %1631, ptr %1632, align 8
  %1633 = or disjoint i64 %1625, 2
  br label %1634
1634:
  %1635 = phi i64 [ %1633, %1626 ], [ %1625, %1624 ]
  br i1 %1345, label %1643, label %1636
1636:
  %1637 = shl nuw nsw i64 %1635, 3
  %1638 = add i64 %1637, %1540
  %1639 = inttoptr i64 %1638 to ptr
  %1640 = load i64, ptr %1639, align 8
  %1641 = add i64 %1637, %1619
  %1642 = inttoptr i64 %1641 to ptr
  store i64 %1640, ptr %1642, align 8
  br label %1643
1643:
  %1644 = shl i64 %1536, 2
  %1645 = add i64 %1644, %110
  %1646 = inttoptr i64 %1645 to ptr
  %1647 = load i32, ptr %1646, align 4
  %1648 = shl i64 %1534, 2
  %1649 = add i64 %1648, %110
  %1650 = inttoptr i64 %1649 to ptr
  store i32 %1647, ptr %1650, align 4
  %1651 = add nsw i64 %1534, 1
  %1652 = icmp eq i64 %1538, 0
  br i1 %1652, label %1546, label %1532
1653:
  %1654 = phi i64 [ 0, %1341 ], [ %997, %996 ], [ %383, %405 ], [ %827, %826 ], [ %383, %617 ], [ 0, %726 ], [ 0, %648 ], [ 0, %886 ], [ 0, %771 ], [ 0, %1065 ], [ 0, %934 ], [ 0, %1196 ], [ 0, %1159 ], [ %383, %411 ], [ 0, %1399 ], [ %1547, %1546 ], [ %693, %692 ], [ %1269, %1268 ]
  store i64 %1654, ptr %39, align 8
  store i64 %381, ptr %6, align 8
  %1655 = load i64, ptr %47, align 8
  %1656 = sub nsw i64 %1655, %385
  store i64 %1656, ptr %47, align 8
  %1657 = load i64, ptr %48, align 8
  %1658 = add nsw i64 %1657, %384
  store i64 %1658, ptr %48, align 8
  br label %1914
1659:
  %1660 = phi i64 [ %1667, %1659 ], [ 0, %310 ]
  %1661 = shl nsw i64 %1660, 3
  %1662 = add nsw i64 %1661, %133
  %1663 = add nsw i64 %1661, %317
  %1664 = inttoptr i64 %1662 to ptr
  %1665 = load <4 x i64>, ptr %1664, align 8
  %1666 = inttoptr i64 %1663 to ptr
  store <4 x i64> %1665, ptr %1666, align 8
  %1667 = add nuw nsw i64 %1660, 4
  %1668 = add nuw nsw i64 %1660, 8
  %1669 = icmp sgt i64 %1668, %298
  br i1 %1669, label %1670, label %1659
1670:
  %1671 = phi i64 [ 0, %310 ], [ %1667, %1659 ]
  %1672 = and i64 %298, 2
  %1673 = icmp eq i64 %1672, 0
  br i1 %1673, label %1682, label %1674
1674:
  %1675 = shl nsw i64 %1671, 3
  %1676 = add nsw i64 %1675, %133
  %1677 = add nsw i64 %1675, %317
  %1678 = inttoptr i64 %1676 to ptr
  %1679 = load <2 x i64>, ptr %1678, align 8
  %1680 = inttoptr i64 %1677 to ptr
  store <2 x i64> %1679, ptr %1680, align 8
  %1681 = add nsw i64 %1671, 2
  br label %1682
1682:
  %1683 = phi i64 [ %1681, %1674 ], [ %1671, %1670 ]
  br i1 %300, label %1691, label %1684
1684:
  %1685 = shl i64 %1683, 3
  %1686 = add i64 %1685, %133
  %1687 = inttoptr i64 %1686 to ptr
  %1688 = load i64, ptr %1687, align 8
  %1689 = add i64 %1685, %317
  %1690 = inttoptr i64 %1689 to ptr
  store i64 %1688, ptr %1690, align 8
  br label %1691
1691:
  %1692 = load i64, ptr %1, align 8
  %1693 = load i64, ptr %35, align 8
  %1694 = icmp slt i64 %137, 1
  br i1 %1694, label %353, label %1695
1695:
  %1696 = shl i64 %1692, 3
  %1697 = and i64 %1692, 1
  %1698 = icmp eq i64 %1697, 0
  %1699 = add nsw i64 %1696, -8
  %1700 = icmp slt i64 %1692, 2
  %1701 = add nsw i64 %1692, -1
  %1702 = and i64 %1701, -9223372036854775807
  %1703 = icmp eq i64 %1702, 1
  %1704 = lshr i64 %1701, 1
  %1705 = zext i1 %1703 to i64
  %1706 = add nuw nsw i64 %1704, %1705
  %1707 = icmp sgt i64 %1692, 3
  %1708 = and i64 %1692, 2
  %1709 = icmp eq i64 %1708, 0
  %1710 = tail call i64 @llvm.usub.sat.i64(i64 %1692, i64 12)
  %1711 = icmp sgt i64 %1710, 0
  %1712 = shl nsw i64 %1710, 3
  %1713 = sub nsw i64 %1692, %1710
  %1714 = add nsw i64 %1713, -4
  %1715 = shl i64 %1714, 2
  %1716 = and i64 %1715, -8
  %1717 = shl i64 %1714, 3
  %1718 = icmp eq i64 %1706, 0
  %1719 = select i1 %1700, i1 true, i1 %1718
  br label %1774
1720:
  %1721 = mul i64 %1776, %1696
  %1722 = add nsw i64 %1721, %135
  %1723 = load i64, ptr %34, align 8
  br i1 %1698, label %1728, label %1724
1724:
  %1725 = add i64 %1699, %1722
  %1726 = inttoptr i64 %1725 to ptr
  %1727 = load i64, ptr %1726, align 8
  br label %1728
1728:
  %1729 = phi i64 [ %1727, %1724 ], [ -7046029254386353131, %1720 ]
  br i1 %1719, label %1730, label %1737
1730:
  %1731 = phi i64 [ %1729, %1728 ], [ %1761, %1739 ]
  %1732 = mul i64 %1731, -2960836687051489901
  %1733 = lshr i64 %1732, 49
  %1734 = and i64 %1733, %1693
  %1735 = mul i64 %1734, %1696
  %1736 = add nsw i64 %1735, %1723
  br i1 %1707, label %1782, label %1816
1737:
  %1738 = add i64 %1722, 8
  br label %1739
1739:
  %1740 = phi i64 [ %1729, %1737 ], [ %1761, %1739 ]
  %1741 = phi i64 [ %1706, %1737 ], [ %1743, %1739 ]
  %1742 = phi i64 [ 0, %1737 ], [ %1744, %1739 ]
  %1743 = add nsw i64 %1741, -1
  %1744 = add nuw i64 %1742, 2
  %1745 = shl i64 %1742, 3
  %1746 = add i64 %1745, %1722
  %1747 = inttoptr i64 %1746 to ptr
  %1748 = load i64, ptr %1747, align 8
  %1749 = xor i64 %1748, -2960836687051489901
  %1750 = add i64 %1738, %1745
  %1751 = inttoptr i64 %1750 to ptr
  %1752 = load i64, ptr %1751, align 8
  %1753 = add i64 %1742, -7046029254386353131
  %1754 = xor i64 %1752, %1753
  %1755 = zext i64 %1749 to i128
  %1756 = zext i64 %1754 to i128
  %1757 = mul nuw i128 %1756, %1755
  %1758 = lshr i128 %1757, 64
  %1759 = xor i128 %1758, %1757
  %1760 = trunc i128 %1759 to i64
  %1761 = xor i64 %1740, %1760
  %1762 = icmp sgt i64 %1741, 1
  br i1 %1762, label %1739, label %1730
1763:
  %1764 = load i64, ptr %33, align 8
  %1765 = mul i64 %1775, %1696
  %1766 = add nsw i64 %1765, %135
  %1767 = load i64, ptr %37, align 8
  %1768 = inttoptr i64 %1764 to ptr
  %1769 = tail call i64 %1768(i64 %1722, i64 %1766, i64 %1767)
  %1770 = add nsw i64 %1775, 1
  br label %1771
1771:
  %1772 = phi i64 [ %1770, %1763 ], [ %1775, %1900 ]
  %1773 = icmp eq i64 %1777, %137
  br i1 %1773, label %353, label %1774
1774:
  %1775 = phi i64 [ 0, %1695 ], [ %1772, %1771 ]
  %1776 = phi i64 [ 0, %1695 ], [ %1777, %1771 ]
  %1777 = add nuw nsw i64 %1776, 1
  %1778 = load i64, ptr %36, align 8
  %1779 = inttoptr i64 %1778 to ptr
  %1780 = load i64, ptr %1779, align 8
  %1781 = icmp eq i64 %1780, 0
  br i1 %1781, label %1720, label %353
1782:
  br i1 %1711, label %1783, label %1838
1783:
  %1784 = phi i64 [ %1814, %1783 ], [ 0, %1782 ]
  %1785 = phi i64 [ %1813, %1783 ], [ 0, %1782 ]
  %1786 = shl nsw i64 %1784, 3
  %1787 = add nsw i64 %1786, %1722
  %1788 = add nsw i64 %1786, %1736
  %1789 = inttoptr i64 %1787 to ptr
  %1790 = load <4 x i64>, ptr %1789, align 8
  %1791 = add i64 %1787, 32
  %1792 = inttoptr i64 %1791 to ptr
  %1793 = load <4 x i64>, ptr %1792, align 8
  %1794 = add i64 %1787, 64
  %1795 = inttoptr i64 %1794 to ptr
  %1796 = load <4 x i64>, ptr %1795, align 8
  %1797 = inttoptr i64 %1788 to ptr
  %1798 = load <4 x i64>, ptr %1797, align 8
  %1799 = add i64 %1788, 32
  %1800 = inttoptr i64 %1799 to ptr
  %1801 = load <4 x i64>, ptr %1800, align 8
  %1802 = add i64 %1788, 64
  %1803 = inttoptr i64 %1802 to ptr
  %1804 = load <4 x i64>, ptr %1803, align 8
  %1805 = icmp ne <4 x i64> %1790, %1798
  %1806 = icmp ne <4 x i64> %1793, %1801
  %1807 = or <4 x i1> %1805, %1806
  %1808 = icmp ne <4 x i64> %1796, %1804
  %1809 = or <4 x i1> %1807, %1808
  %1810 = bitcast <4 x i1> %1809 to i4
  %1811 = icmp ne i4 %1810, 0
  %1812 = zext i1 %1811 to i64
  %1813 = or i64 %1785, %1812
  %1814 = add nuw nsw i64 %1784, 12
  %1815 = icmp slt i64 %1814, %1710
  br i1 %1815, label %1783, label %1838
1816:
  br i1 %1709, label %1825, label %1817
1817:
  %1818 = inttoptr i64 %1722 to ptr
  %1819 = load <2 x i64>, ptr %1818, align 8
  %1820 = inttoptr i64 %1736 to ptr
  %1821 = load <2 x i64>, ptr %1820, align 8
  %1822 = icmp ne <2 x i64> %1819, %1821
  %1823 = bitcast <2 x i1> %1822 to i2
  %1824 = zext i2 %1823 to i64
  br label %1825
1825:
  %1826 = phi i64 [ 16, %1817 ], [ 0, %1816 ]
  %1827 = phi i64 [ %1824, %1817 ], [ 0, %1816 ]
  br i1 %1698, label %1879, label %1828
1828:
  %1829 = add i64 %1826, %1722
  %1830 = inttoptr i64 %1829 to ptr
  %1831 = load i64, ptr %1830, align 8
  %1832 = add i64 %1826, %1736
  %1833 = inttoptr i64 %1832 to ptr
  %1834 = load i64, ptr %1833, align 8
  %1835 = icmp ne i64 %1831, %1834
  %1836 = zext i1 %1835 to i64
  %1837 = or i64 %1827, %1836
  br label %1879
1838:
  %1839 = phi i64 [ 0, %1782 ], [ %1813, %1783 ]
  %1840 = add nsw i64 %1722, %1712
  %1841 = add nsw i64 %1736, %1712
  %1842 = inttoptr i64 %1840 to ptr
  %1843 = load <4 x i64>, ptr %1842, align 8
  %1844 = add i64 %1840, %1716
  %1845 = inttoptr i64 %1844 to ptr
  %1846 = load <4 x i64>, ptr %1845, align 8
  %1847 = add i64 %1840, %1717
  %1848 = inttoptr i64 %1847 to ptr
  %1849 = load <4 x i64>, ptr %1848, align 8
  %1850 = inttoptr i64 %1841 to ptr
  %1851 = load <4 x i64>, ptr %1850, align 8
  %1852 = add i64 %1841, %1716
  %1853 = inttoptr i64 %1852 to ptr
  %1854 = load <4 x i64>, ptr %1853, align 8
  %1855 = add i64 %1841, %1717
  %1856 = inttoptr i64 %1855 to ptr
  %1857 = load <4 x i64>, ptr %1856, align 8
  br label %1858
1858:
  %1859 = phi i64 [ 0, %1838 ], [ %1866, %1858 ]
  %1860 = shl nsw i64 %1859, 3
  %1861 = add nsw i64 %1860, %1722
  %1862 = add nsw i64 %1860, %1736
  %1863 = inttoptr i64 %1861 to ptr
  %1864 = load <4 x i64>, ptr %1863, align 8
  %1865 = inttoptr i64 %1862 to ptr
  store <4 x i64> %1864, ptr %1865, align 8
  %1866 = add nuw nsw i64 %1859, 4
  %1867 = add nuw nsw i64 %1859, 8
  %1868 = icmp sgt i64 %1867, %1692
  br i1 %1868, label %1869, label %1858
1869:
  %1870 = icmp ne <4 x i64> %1843, %1851
  %1871 = icmp ne <4 x i64> %1846, %1854
  %1872 = or <4 x i1> %1870, %1871
  %1873 = icmp ne <4 x i64> %1849, %1857
  %1874 = or <4 x i1> %1872, %1873
  %1875 = bitcast <4 x i1> %1874 to i4
  %1876 = icmp ne i4 %1875, 0
  %1877 = zext i1 %1876 to i64
  %1878 = or i64 %1839, %1877
  br label %1879
1879:
  %1880 = phi i64 [ %1837, %1828 ], [ %1827, %1825 ], [ %1878, %1869 ]
  %1881 = phi i64 [ 0, %1828 ], [ 0, %1825 ], [ %1866, %1869 ]
  %1882 = icmp eq i64 %1880, 0
  br i1 %1709, label %1891, label %1883
1883:
  %1884 = shl nsw i64 %1881, 3
  %1885 = add nsw i64 %1884, %1722
  %1886 = add nsw i64 %1884, %1736
  %1887 = inttoptr i64 %1885 to ptr
  %1888 = load <2 x i64>, ptr %1887, align 8
  %1889 = inttoptr i64 %1886 to ptr
  store <2 x i64> %1888, ptr %1889, align 8
  %1890 = add nsw i64 %1881, 2
  br label %1891
1891:
  %1892 = phi i64 [ %1890, %1883 ], [ %1881, %1879 ]
  br i1 %1698, label %1900, label %1893
1893:
  %1894 = shl i64 %1892, 3
  %1895 = add i64 %1894, %1722
  %1896 = inttoptr i64 %1895 to ptr
  %1897 = load i64, ptr %1896, align 8
  %1898 = add i64 %1894, %1736
  %1899 = inttoptr i64 %1898 to ptr
  store i64 %1897, ptr %1899, align 8
  br label %1900
1900:
  br i1 %1882, label %1771, label %1763
1901:
  %1902 = add nsw i64 %354, %128
  %1903 = add nsw i64 %127, 1
  %1904 = load i64, ptr %36, align 8
  %1905 = inttoptr i64 %1904 to ptr
  %1906 = load i64, ptr %1905, align 8
  %1907 = icmp eq i64 %1906, 0
  %1908 = icmp slt i64 %1903, %112
  %1909 = select i1 %1907, i1 %1908, i1 false
  %1910 = icmp slt i64 %1902, %108
  %1911 = select i1 %1909, i1 %1910, i1 false
  %1912 = icmp slt i64 %148, 4096
  %1913 = select i1 %1911, i1 %1912, i1 false
  br i1 %1913, label %126, label %380
1914:
  %1915 = phi i64 [ %1654, %1653 ], [ 0, %390 ]
  %1916 = phi i64 [ %382, %1653 ], [ 1, %390 ]
  %1917 = load i64, ptr %29, align 8
  %1918 = load i64, ptr %45, align 8
  %1919 = load i64, ptr %42, align 8
  %1920 = load i64, ptr %43, align 8
  %1921 = load i64, ptr %49, align 8
  %1922 = load i64, ptr %50, align 8
  %1923 = load i64, ptr %51, align 8
  %1924 = load i64, ptr %1, align 8
  %1925 = shl nsw i64 %1924, 3
  %1926 = load i64, ptr %53, align 8
  %1927 = add nsw i64 %1926, 9
  %1928 = icmp slt i64 %1915, 1
  br i1 %1928, label %1998, label %1929
1929:
  %1930 = load i64, ptr %46, align 8
  %1931 = sub nsw i64 64, %1930
  %1932 = add nsw i64 %1925, 8
  %1933 = shl nsw i64 %1924, 2
  %1934 = add i64 %1925, -8
  br label %1935
1935:
  %1936 = phi i64 [ 0, %1929 ], [ %1937, %1935 ]
  %1937 = add nuw nsw i64 %1936, 1
  %1938 = shl i64 %1936, 3
  %1939 = add i64 %1938, %1919
  %1940 = inttoptr i64 %1939 to ptr
  %1941 = load i64, ptr %1940, align 8
  %1942 = lshr i64 %1941, %1931
  %1943 = shl nsw i64 %1942, 6
  %1944 = add nsw i64 %1943, %1918
  %1945 = inttoptr i64 %1944 to ptr
  %1946 = load <16 x i32>, ptr %1945, align 64
  %1947 = shufflevector <16 x i32> %1946, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %1948 = lshr i64 %1941, 32
  %1949 = trunc nuw i64 %1948 to i32
  %1950 = insertelement <8 x i32> poison, i32 %1949, i64 0
  %1951 = shufflevector <8 x i32> %1950, <8 x i32> poison, <8 x i32> zeroinitializer
  %1952 = icmp eq <8 x i32> %1947, %1951
  %1953 = icmp eq <8 x i32> %1947, zeroinitializer
  %1954 = or <8 x i1> %1953, %1952
  %1955 = bitcast <8 x i1> %1954 to i8
  %1956 = zext i8 %1955 to i64
  %1957 = or disjoint i64 %1956, 256
  %1958 = tail call i64 @llvm.cttz.i64(i64 %1957, i1 true)
  %1959 = shl nuw nsw i64 %1958, 3
  %1960 = add nsw i64 %1959, %1944
  %1961 = inttoptr i64 %1960 to ptr
  tail call void @llvm.prefetch.p0(ptr %1961, i32 0, i32 3, i32 1)
  %1962 = lshr i64 %1958, 3
  %1963 = sub nsw i64 %1958, %1962
  %1964 = shl nsw i64 %1963, 3
  %1965 = add nsw i64 %1964, %1944
  %1966 = inttoptr i64 %1965 to ptr
  %1967 = load atomic i64, ptr %1966 acquire, align 8
  %1968 = and i64 %1967, 4294967295
  %1969 = sub nsw i64 %1923, %1968
  %1970 = ashr i64 %1969, 32
  %1971 = add nsw i64 %1968, -4026531841
  %1972 = mul nsw i64 %1971, %1932
  %1973 = add nsw i64 %1927, %1972
  %1974 = add nsw i64 %1968, -1
  %1975 = sub nsw i64 %1922, %1968
  %1976 = ashr i64 %1975, 32
  %1977 = and i64 %1976, %1974
  %1978 = mul nsw i64 %1977, %1925
  %1979 = add nsw i64 %1978, %1917
  %1980 = xor i64 %1979, %1973
  %1981 = and i64 %1980, %1970
  %1982 = xor i64 %1981, %1979
  %1983 = add i64 %1938, %1921
  %1984 = inttoptr i64 %1983 to ptr
  store i64 %1965, ptr %1984, align 8
  %1985 = add i64 %1938, %1920
  %1986 = inttoptr i64 %1985 to ptr
  store i64 %1982, ptr %1986, align 8
  %1987 = shl i64 %1982, 3
  %1988 = and i64 %1987, 8
  %1989 = sub nsw i64 %1982, %1988
  %1990 = inttoptr i64 %1989 to ptr
  tail call void @llvm.prefetch.p0(ptr %1990, i32 0, i32 3, i32 1)
  %1991 = add nsw i64 %1982, %1933
  %1992 = inttoptr i64 %1991 to ptr
  tail call void @llvm.prefetch.p0(ptr %1992, i32 0, i32 3, i32 1)
  %1993 = add i64 %1934, %1982
  %1994 = inttoptr i64 %1993 to ptr
  tail call void @llvm.prefetch.p0(ptr %1994, i32 0, i32 3, i32 1)
  %1995 = icmp eq i64 %1937, %1915
  br i1 %1995, label %1996, label %1935
1996:
  %1997 = load i64, ptr %50, align 8
  br label %1998
1998:
  %1999 = phi i64 [ %1997, %1996 ], [ %1922, %1914 ]
  %2000 = icmp eq i64 %1999, 0
  br i1 %2000, label %2169, label %2001
2001:
  %2002 = load i64, ptr %27, align 8
  %2003 = load i64, ptr %39, align 8
  %2004 = load i64, ptr %49, align 8
  %2005 = load i64, ptr %43, align 8
  %2006 = load i64, ptr %54, align 8
  %2007 = icmp slt i64 %2003, 1
  br i1 %2007, label %2169, label %2128
2008:
  %2009 = icmp eq i64 %2167, 0
  br i1 %2009, label %2126, label %2010
2010:
  %2011 = load i64, ptr %2136, align 8
  %2012 = shl nsw i64 -1, %2011
  %2013 = xor i64 %2012, -1
  br label %2014
2014:
  %2015 = phi i64 [ %2042, %2014 ], [ %2167, %2010 ]
  %2016 = tail call i64 @llvm.cttz.i64(i64 %2015, i1 true)
  %2017 = add nsw i64 %2016, %2140
  %2018 = shl i64 %2017, 3
  %2019 = add i64 %2018, %2004
  %2020 = inttoptr i64 %2019 to ptr
  %2021 = load i64, ptr %2020, align 8
  %2022 = inttoptr i64 %2021 to ptr
  %2023 = load i32, ptr %2022, align 4
  %2024 = zext i32 %2023 to i64
  %2025 = add nsw i64 %2024, -1
  %2026 = ashr i64 %2025, %2011
  %2027 = shl nsw i64 %2026, 3
  %2028 = add i64 %2027, %2137
  %2029 = inttoptr i64 %2028 to ptr
  %2030 = load i64, ptr %2029, align 8
  %2031 = add i64 %2030, 8
  %2032 = inttoptr i64 %2031 to ptr
  %2033 = load i64, ptr %2032, align 8
  %2034 = add nsw i64 %2033, %2030
  %2035 = and i64 %2025, %2013
  %2036 = inttoptr i64 %2030 to ptr
  %2037 = load i64, ptr %2036, align 8
  %2038 = mul nsw i64 %2037, %2035
  %2039 = add nsw i64 %2034, %2038
  %2040 = inttoptr i64 %2039 to ptr
  tail call void @llvm.prefetch.p0(ptr %2040, i32 0, i32 3, i32 1)
  %2041 = add nsw i64 %2015, -1
  %2042 = and i64 %2041, %2015
  %2043 = icmp eq i64 %2042, 0
  br i1 %2043, label %2044, label %2014
2044:
  %2045 = load i64, ptr %55, align 8
  %2046 = tail call i64 @llvm.ctpop.i64(i64 %2167)
  %2047 = add nsw i64 %2045, %2046
  store i64 %2047, ptr %55, align 8
  br label %2048
2048:
  %2049 = phi i64 [ %2167, %2044 ], [ %2053, %2124 ]
  %2050 = tail call i64 @llvm.cttz.i64(i64 %2049, i1 true)
  %2051 = add nsw i64 %2050, %2140
  %2052 = add nsw i64 %2049, -1
  %2053 = and i64 %2052, %2049
  %2054 = load i64, ptr %1, align 8
  %2055 = shl nsw i64 %2054, 3
  %2056 = mul nsw i64 %2055, %2051
  %2057 = add nsw i64 %2056, %2002
  %2058 = shl i64 %2051, 3
  %2059 = add i64 %2058, %2004
  %2060 = inttoptr i64 %2059 to ptr
  %2061 = load i64, ptr %2060, align 8
  %2062 = inttoptr i64 %2061 to ptr
  %2063 = load i32, ptr %2062, align 4
  %2064 = zext i32 %2063 to i64
  %2065 = add nsw i64 %2064, -1
  %2066 = load i64, ptr %40, align 8
  %2067 = load i64, ptr %2136, align 8
  %2068 = ashr i64 %2065, %2067
  %2069 = shl nsw i64 %2068, 3
  %2070 = add i64 %2069, %2137
  %2071 = inttoptr i64 %2070 to ptr
  %2072 = load i64, ptr %2071, align 8
  %2073 = add i64 %2072, 8
  %2074 = inttoptr i64 %2073 to ptr
  %2075 = load i64, ptr %2074, align 8
  %2076 = add nsw i64 %2075, %2072
  %2077 = shl nsw i64 -1, %2067
  %2078 = xor i64 %2077, -1
  %2079 = and i64 %2065, %2078
  %2080 = inttoptr i64 %2072 to ptr
  %2081 = load i64, ptr %2080, align 8
  %2082 = mul nsw i64 %2081, %2079
  %2083 = add nsw i64 %2076, %2082
  %2084 = icmp slt i64 %2066, 1
  br i1 %2084, label %2121, label %2085
2085:
  %2086 = add i64 %2072, 16
  br label %2087
2087:
  %2088 = phi i64 [ 0, %2085 ], [ %2117, %2087 ]
  %2089 = phi i64 [ 0, %2085 ], [ %2090, %2087 ]
  %2090 = add nuw nsw i64 %2089, 1
  %2091 = shl i64 %2089, 3
  %2092 = add i64 %2086, %2091
  %2093 = inttoptr i64 %2092 to ptr
  %2094 = load i64, ptr %2093, align 8
  %2095 = and i64 %2094, 15
  %2096 = lshr i64 %2094, 4
  %2097 = lshr i64 %2094, 7
  %2098 = and i64 %2097, 33554431
  %2099 = add nsw i64 %2083, %2098
  %2100 = inttoptr i64 %2099 to ptr
  %2101 = load i64, ptr %2100, align 1
  %2102 = and i64 %2096, 7
  %2103 = ashr i64 %2101, %2102
  %2104 = shl nsw i64 -1, %2095
  %2105 = xor i64 %2104, -1
  %2106 = and i64 %2103, %2105
  %2107 = ashr i64 %2094, 32
  %2108 = add nsw i64 %2106, %2107
  %2109 = shl nsw i64 %2108, 3
  %2110 = add i64 %2109, %2072
  %2111 = inttoptr i64 %2110 to ptr
  %2112 = load i64, ptr %2111, align 8
  %2113 = add i64 %2091, %2057
  %2114 = inttoptr i64 %2113 to ptr
  %2115 = load i64, ptr %2114, align 8
  %2116 = xor i64 %2115, %2112
  %2117 = or i64 %2116, %2088
  %2118 = icmp eq i64 %2090, %2066
  br i1 %2118, label %2119, label %2087
2119:
  %2120 = icmp eq i64 %2117, 0
  br i1 %2120, label %2121, label %2124
2121:
  %2122 = add i64 %2058, %2005
  %2123 = inttoptr i64 %2122 to ptr
  store i64 %2057, ptr %2123, align 8
  br label %2124
2124:
  %2125 = icmp eq i64 %2053, 0
  br i1 %2125, label %2126, label %2048
2126:
  %2127 = icmp sgt i64 %2139, 1
  br i1 %2127, label %2138, label %2169
2128:
  %2129 = urem i64 %2003, 60
  %2130 = icmp ne i64 %2129, 0
  %2131 = udiv i64 %2003, 60
  %2132 = zext i1 %2130 to i64
  %2133 = add nuw nsw i64 %2131, %2132
  %2134 = icmp eq i64 %2133, 0
  br i1 %2134, label %2169, label %2135
2135:
  %2136 = inttoptr i64 %2006 to ptr
  %2137 = add i64 %2006, 16
  br label %2138
2138:
  %2139 = phi i64 [ %2133, %2135 ], [ %2141, %2126 ]
  %2140 = phi i64 [ 0, %2135 ], [ %2142, %2126 ]
  %2141 = add nsw i64 %2139, -1
  %2142 = add i64 %2140, 60
  %2143 = tail call i64 @llvm.smin.i64(i64 %2003, i64 %2142)
  %2144 = sub i64 %2143, %2140
  %2145 = icmp slt i64 %2144, 1
  br i1 %2145, label %2126, label %2146
2146:
  %2147 = load i64, ptr %50, align 8
  br label %2148
2148:
  %2149 = phi i64 [ 0, %2146 ], [ %2167, %2148 ]
  %2150 = phi i64 [ %2144, %2146 ], [ %2152, %2148 ]
  %2151 = phi i64 [ %2140, %2146 ], [ %2153, %2148 ]
  %2152 = add nsw i64 %2150, -1
  %2153 = add i64 %2151, 1
  %2154 = shl i64 %2151, 3
  %2155 = add i64 %2154, %2004
  %2156 = inttoptr i64 %2155 to ptr
  %2157 = load i64, ptr %2156, align 8
  %2158 = inttoptr i64 %2157 to ptr
  %2159 = load i32, ptr %2158, align 4
  %2160 = zext i32 %2159 to i64
  %2161 = icmp ne i32 %2159, 0
  %2162 = icmp sge i64 %2147, %2160
  %2163 = and i1 %2161, %2162
  %2164 = zext i1 %2163 to i64
  %2165 = sub nsw i64 %2151, %2140
  %2166 = shl nuw i64 %2164, %2165
  %2167 = or i64 %2166, %2149
  %2168 = icmp samesign ugt i64 %2150, 1
  br i1 %2168, label %2148, label %2008
2169:
  %2170 = load i64, ptr %1, align 8
  %2171 = icmp sgt i64 %2170, 3
  %2172 = load i64, ptr %40, align 8
  %2173 = icmp slt i64 %2172, %2170
  %2174 = select i1 %2171, i1 true, i1 %2173
  %2175 = load i64, ptr %29, align 8
  %2176 = load i64, ptr %27, align 8
  %2177 = load i64, ptr %28, align 8
  %2178 = load i64, ptr %43, align 8
  %2179 = load i64, ptr %53, align 8
  %2180 = load i64, ptr %57, align 8
  %2181 = shl nuw i64 1, %2180
  br i1 %2174, label %2182, label %2803
2182:
  %2183 = shl nsw i64 %2170, 3
  %2184 = load i64, ptr %18, align 8
  %2185 = load i64, ptr %39, align 8
  %2186 = icmp slt i64 %2185, 1
  br i1 %2186, label %2747, label %2750
2187:
  %2188 = phi i64 [ %2184, %2757 ], [ %2745, %2744 ]
  %2189 = phi i64 [ %2755, %2757 ], [ %2191, %2744 ]
  %2190 = phi i64 [ 0, %2757 ], [ %2192, %2744 ]
  %2191 = add nsw i64 %2189, -1
  %2192 = add i64 %2190, 60
  %2193 = load i64, ptr %39, align 8
  %2194 = tail call i64 @llvm.smin.i64(i64 %2193, i64 %2192)
  %2195 = sub i64 %2194, %2190
  %2196 = icmp slt i64 %2195, 1
  br i1 %2196, label %2744, label %2777
2197:
  br i1 %2764, label %2198, label %2231
2198:
  %2199 = phi i64 [ %2228, %2198 ], [ 0, %2197 ]
  %2200 = phi i64 [ %2229, %2198 ], [ 0, %2197 ]
  %2201 = shl nsw i64 %2200, 3
  %2202 = add nsw i64 %2201, %2787
  %2203 = add nsw i64 %2201, %2802
  %2204 = inttoptr i64 %2202 to ptr
  %2205 = load <4 x i64>, ptr %2204, align 8
  %2206 = add i64 %2202, 32
  %2207 = inttoptr i64 %2206 to ptr
  %2208 = load <4 x i64>, ptr %2207, align 8
  %2209 = add i64 %2202, 64
  %2210 = inttoptr i64 %2209 to ptr
  %2211 = load <4 x i64>, ptr %2210, align 8
  %2212 = inttoptr i64 %2203 to ptr
  %2213 = load <4 x i64>, ptr %2212, align 8
  %2214 = add i64 %2203, 32
  %2215 = inttoptr i64 %2214 to ptr
  %2216 = load <4 x i64>, ptr %2215, align 8
  %2217 = add i64 %2203, 64
  %2218 = inttoptr i64 %2217 to ptr
  %2219 = load <4 x i64>, ptr %2218, align 8
  %2220 = icmp ne <4 x i64> %2205, %2213
  %2221 = icmp ne <4 x i64> %2208, %2216
  %2222 = or <4 x i1> %2220, %2221
  %2223 = icmp ne <4 x i64> %2211, %2219
  %2224 = or <4 x i1> %2222, %2223
  %2225 = bitcast <4 x i1> %2224 to i4
  %2226 = icmp ne i4 %2225, 0
  %2227 = zext i1 %2226 to i64
  %2228 = or i64 %2199, %2227
  %2229 = add nuw nsw i64 %2200, 12
  %2230 = icmp slt i64 %2229, %2763
  br i1 %2230, label %2198, label %2231
2231:
  %2232 = phi i64 [ 0, %2197 ], [ %2228, %2198 ]
  %2233 = add nsw i64 %2787, %2765
  %2234 = add nsw i64 %2802, %2765
  %2235 = inttoptr i64 %2233 to ptr
  %2236 = load <4 x i64>, ptr %2235, align 8
  %2237 = add i64 %2233, %2769
  %2238 = inttoptr i64 %2237 to ptr
  %2239 = load <4 x i64>, ptr %2238, align 8
  %2240 = add i64 %2233, %2770
  %2241 = inttoptr i64 %2240 to ptr
  %2242 = load <4 x i64>, ptr %2241, align 8
  %2243 = inttoptr i64 %2234 to ptr
  %2244 = load <4 x i64>, ptr %2243, align 8
  %2245 = add i64 %2234, %2769
  %2246 = inttoptr i64 %2245 to ptr
  %2247 = load <4 x i64>, ptr %2246, align 8
  %2248 = add i64 %2234, %2770
  %2249 = inttoptr i64 %2248 to ptr
  %2250 = load <4 x i64>, ptr %2249, align 8
  %2251 = icmp ne <4 x i64> %2236, %2244
  %2252 = icmp ne <4 x i64> %2239, %2247
  %2253 = or <4 x i1> %2251, %2252
  %2254 = icmp ne <4 x i64> %2242, %2250
  %2255 = or <4 x i1> %2253, %2254
  %2256 = bitcast <4 x i1> %2255 to i4
  %2257 = icmp ne i4 %2256, 0
  %2258 = zext i1 %2257 to i64
  %2259 = or i64 %2232, %2258
  br label %2282
2260:
  br i1 %2760, label %2269, label %2261
2261:
  %2262 = inttoptr i64 %2787 to ptr
  %2263 = load <2 x i64>, ptr %2262, align 8
  %2264 = inttoptr i64 %2802 to ptr
  %2265 = load <2 x i64>, ptr %2264, align 8
  %2266 = icmp ne <2 x i64> %2263, %2265
  %2267 = bitcast <2 x i1> %2266 to i2
  %2268 = zext i2 %2267 to i64
  br label %2269
2269:
  %2270 = phi i64 [ %2268, %2261 ], [ 0, %2260 ]
  %2271 = phi i64 [ 16, %2261 ], [ 0, %2260 ]
  br i1 %2762, label %2282, label %2272
2272:
  %2273 = add i64 %2271, %2787
  %2274 = inttoptr i64 %2273 to ptr
  %2275 = load i64, ptr %2274, align 8
  %2276 = add i64 %2271, %2802
  %2277 = inttoptr i64 %2276 to ptr
  %2278 = load i64, ptr %2277, align 8
  %2279 = icmp ne i64 %2275, %2278
  %2280 = zext i1 %2279 to i64
  %2281 = or i64 %2270, %2280
  br label %2282
2282:
  %2283 = phi i64 [ %2259, %2231 ], [ %2281, %2272 ], [ %2270, %2269 ]
  %2284 = icmp ne i64 %2283, 0
  %2285 = or i1 %2800, %2284
  %2286 = zext i1 %2285 to i64
  %2287 = or i64 %2799, %2286
  %2288 = sub nsw i64 %2780, %2190
  %2289 = shl nuw i64 %2287, %2288
  %2290 = or i64 %2289, %2778
  %2291 = icmp samesign ugt i64 %2779, 1
  br i1 %2291, label %2777, label %2292
2292:
  %2293 = icmp eq i64 %2290, 0
  br i1 %2293, label %2744, label %2294
2294:
  %2295 = phi i64 [ %2742, %2741 ], [ %2188, %2292 ]
  %2296 = phi i64 [ %2300, %2741 ], [ %2290, %2292 ]
  %2297 = tail call i64 @llvm.cttz.i64(i64 %2296, i1 true)
  %2298 = add nsw i64 %2297, %2190
  %2299 = add nsw i64 %2296, -1
  %2300 = and i64 %2299, %2296
  %2301 = icmp slt i64 %2295, 0
  br i1 %2301, label %2306, label %2302
2302:
  %2303 = shl i64 %2298, 2
  %2304 = add i64 %2303, %2177
  %2305 = inttoptr i64 %2304 to ptr
  br label %2320
2306:
  %2307 = atomicrmw add ptr %9, i64 1 acq_rel, align 8
  %2308 = shl i64 %2307, %2180
  %2309 = load i64, ptr %59, align 8
  %2310 = load i64, ptr %57, align 8
  %2311 = ashr i64 %2308, %2310
  %2312 = shl nsw i64 %2311, 6
  %2313 = add nsw i64 %2312, %2309
  %2314 = shl i64 %2298, 2
  %2315 = add i64 %2314, %2177
  %2316 = inttoptr i64 %2315 to ptr
  %2317 = load i32, ptr %2316, align 4
  %2318 = zext i32 %2317 to i64
  %2319 = inttoptr i64 %2313 to ptr
  store i64 %2318, ptr %2319, align 8
  br label %2320
2320:
  %2321 = phi ptr [ %2305, %2302 ], [ %2316, %2306 ]
  %2322 = phi i64 [ %2295, %2302 ], [ %2308, %2306 ]
  %2323 = load i64, ptr %42, align 8
  %2324 = shl i64 %2298, 3
  %2325 = add i64 %2323, %2324
  %2326 = inttoptr i64 %2325 to ptr
  %2327 = load i64, ptr %2326, align 8
  %2328 = and i64 %2327, -4294967296
  %2329 = mul nsw i64 %2322, %2771
  %2330 = add nsw i64 %2329, %2179
  %2331 = load i32, ptr %2321, align 4
  %2332 = zext i32 %2331 to i64
  %2333 = or disjoint i64 %2328, %2332
  %2334 = inttoptr i64 %2330 to ptr
  store i64 %2333, ptr %2334, align 8
  %2335 = mul nsw i64 %2298, %2183
  %2336 = add nsw i64 %2335, %2176
  %2337 = add nsw i64 %2330, 8
  br i1 %2171, label %2338, label %2349
2338:
  %2339 = phi i64 [ %2346, %2338 ], [ 0, %2320 ]
  %2340 = shl nsw i64 %2339, 3
  %2341 = add nsw i64 %2340, %2336
  %2342 = add nsw i64 %2340, %2337
  %2343 = inttoptr i64 %2341 to ptr
  %2344 = load <4 x i64>, ptr %2343, align 8
  %2345 = inttoptr i64 %2342 to ptr
  store <4 x i64> %2344, ptr %2345, align 8
  %2346 = add nuw nsw i64 %2339, 4
  %2347 = add nuw nsw i64 %2339, 8
  %2348 = icmp sgt i64 %2347, %2170
  br i1 %2348, label %2349, label %2338
2349:
  %2350 = phi i64 [ 0, %2320 ], [ %2346, %2338 ]
  br i1 %2773, label %2359, label %2351
2351:
  %2352 = shl nsw i64 %2350, 3
  %2353 = add nsw i64 %2352, %2336
  %2354 = add nsw i64 %2352, %2337
  %2355 = inttoptr i64 %2353 to ptr
  %2356 = load <2 x i64>, ptr %2355, align 8
  %2357 = inttoptr i64 %2354 to ptr
  store <2 x i64> %2356, ptr %2357, align 8
  %2358 = add nsw i64 %2350, 2
  br label %2359
2359:
  %2360 = phi i64 [ %2358, %2351 ], [ %2350, %2349 ]
  br i1 %2775, label %2368, label %2361
2361:
  %2362 = shl i64 %2360, 3
  %2363 = add i64 %2362, %2336
  %2364 = inttoptr i64 %2363 to ptr
  %2365 = load i64, ptr %2364, align 8
  %2366 = add i64 %2362, %2337
  %2367 = inttoptr i64 %2366 to ptr
  store i64 %2365, ptr %2367, align 8
  br label %2368
2368:
  %2369 = load i64, ptr %49, align 8
  %2370 = add i64 %2369, %2324
  %2371 = inttoptr i64 %2370 to ptr
  %2372 = load i64, ptr %2371, align 8
  %2373 = add nsw i64 %2322, 4026531841
  %2374 = or i64 %2328, %2373
  %2375 = inttoptr i64 %2372 to ptr
  %2376 = load atomic i64, ptr %2375 acquire, align 8
  %2377 = icmp eq i64 %2376, 0
  br i1 %2377, label %2378, label %2381
2378:
  %2379 = cmpxchg ptr %2375, i64 0, i64 %2374 acq_rel acquire, align 8
  %2380 = extractvalue { i64, i1 } %2379, 1
  br i1 %2380, label %2729, label %2381
2381:
  %2382 = inttoptr i64 %2337 to ptr
  br label %2383
2383:
  %2384 = phi i64 [ %2372, %2381 ], [ %2705, %2704 ]
  %2385 = inttoptr i64 %2384 to ptr
  %2386 = load atomic i64, ptr %2385 acquire, align 8
  %2387 = icmp eq i64 %2386, 0
  br i1 %2387, label %2388, label %2407
2388:
  %2389 = phi i64 [ %2384, %2383 ], [ %2725, %2717 ]
  %2390 = phi ptr [ %2385, %2383 ], [ %2726, %2717 ]
  %2391 = cmpxchg ptr %2390, i64 0, i64 %2374 acq_rel acquire, align 8
  %2392 = extractvalue { i64, i1 } %2391, 1
  br i1 %2392, label %2393, label %2704
2393:
  %2394 = load i64, ptr %45, align 8
  %2395 = load i64, ptr %46, align 8
  %2396 = sub nsw i64 64, %2395
  %2397 = lshr i64 %2374, %2396
  %2398 = shl i64 %2397, 6
  %2399 = add i64 %2394, %2398
  %2400 = sub i64 %2389, %2399
  %2401 = shl i64 64, %2395
  %2402 = add nsw i64 %2401, -1
  %2403 = and i64 %2400, %2402
  %2404 = ashr i64 %2403, 6
  %2405 = load i64, ptr %60, align 8
  %2406 = tail call i64 @llvm.smax.i64(i64 %2404, i64 %2405)
  store i64 %2406, ptr %60, align 8
  br label %2729
2407:
  %2408 = phi i64 [ %2727, %2717 ], [ %2386, %2383 ]
  %2409 = phi ptr [ %2726, %2717 ], [ %2385, %2383 ]
  %2410 = phi i64 [ %2725, %2717 ], [ %2384, %2383 ]
  %2411 = and i64 %2408, 4294967295
  %2412 = xor i64 %2408, %2374
  %2413 = icmp ult i64 %2412, 4294967296
  br i1 %2413, label %2414, label %2717
2414:
  %2415 = load i64, ptr %53, align 8
  %2416 = load i64, ptr %1, align 8
  %2417 = shl i64 %2416, 3
  %2418 = add i64 %2417, 8
  %2419 = add nsw i64 %2411, -4026531841
  %2420 = mul nsw i64 %2418, %2419
  %2421 = add nsw i64 %2420, %2415
  %2422 = icmp samesign ult i64 %2411, 4026531841
  br i1 %2422, label %2423, label %2593
2423:
  %2424 = add nsw i64 %2411, -1
  %2425 = load i64, ptr %50, align 8
  %2426 = icmp sgt i64 %2411, %2425
  br i1 %2426, label %2427, label %2532
2427:
  %2428 = load i64, ptr %29, align 8
  %2429 = mul nsw i64 %2417, %2424
  %2430 = add nsw i64 %2428, %2429
  %2431 = load i64, ptr %40, align 8
  %2432 = icmp sgt i64 %2431, 3
  br i1 %2432, label %2433, label %2504
2433:
  %2434 = tail call i64 @llvm.usub.sat.i64(i64 %2431, i64 12)
  %2435 = icmp samesign ult i64 %2431, 13
  br i1 %2435, label %2469, label %2436
2436:
  %2437 = phi i64 [ %2466, %2436 ], [ 0, %2433 ]
  %2438 = phi i64 [ %2467, %2436 ], [ 0, %2433 ]
  %2439 = shl nsw i64 %2438, 3
  %2440 = add nsw i64 %2439, %2430
  %2441 = add nsw i64 %2439, %2337
  %2442 = inttoptr i64 %2440 to ptr
  %2443 = load <4 x i64>, ptr %2442, align 8
  %2444 = add i64 %2440, 32
  %2445 = inttoptr i64 %2444 to ptr
  %2446 = load <4 x i64>, ptr %2445, align 8
  %2447 = add i64 %2440, 64
  %2448 = inttoptr i64 %2447 to ptr
  %2449 = load <4 x i64>, ptr %2448, align 8
  %2450 = inttoptr i64 %2441 to ptr
  %2451 = load <4 x i64>, ptr %2450, align 8
  %2452 = add i64 %2441, 32
  %2453 = inttoptr i64 %2452 to ptr
  %2454 = load <4 x i64>, ptr %2453, align 8
  %2455 = add i64 %2441, 64
  %2456 = inttoptr i64 %2455 to ptr
  %2457 = load <4 x i64>, ptr %2456, align 8
  %2458 = icmp ne <4 x i64> %2443, %2451
  %2459 = icmp ne <4 x i64> %2446, %2454
  %2460 = or <4 x i1> %2458, %2459
  %2461 = icmp ne <4 x i64> %2449, %2457
  %2462 = or <4 x i1> %2460, %2461
  %2463 = bitcast <4 x i1> %2462 to i4
  %2464 = icmp ne i4 %2463, 0
  %2465 = zext i1 %2464 to i64
  %2466 = or i64 %2437, %2465
  %2467 = add nuw nsw i64 %2438, 12
  %2468 = icmp slt i64 %2467, %2434
  br i1 %2468, label %2436, label %2469
2469:
  %2470 = phi i64 [ 0, %2433 ], [ %2466, %2436 ]
  %2471 = shl nsw i64 %2434, 3
  %2472 = add nsw i64 %2471, %2430
  %2473 = add nsw i64 %2471, %2337
  %2474 = sub nsw i64 %2431, %2434
  %2475 = add nsw i64 %2474, -4
  %2476 = inttoptr i64 %2472 to ptr
  %2477 = load <4 x i64>, ptr %2476, align 8
  %2478 = shl i64 %2475, 2
  %2479 = and i64 %2478, -8
  %2480 = add i64 %2479, %2472
  %2481 = inttoptr i64 %2480 to ptr
  %2482 = load <4 x i64>, ptr %2481, align 8
  %2483 = shl i64 %2475, 3
  %2484 = add i64 %2483, %2472
  %2485 = inttoptr i64 %2484 to ptr
  %2486 = load <4 x i64>, ptr %2485, align 8
  %2487 = inttoptr i64 %2473 to ptr
  %2488 = load <4 x i64>, ptr %2487, align 8
  %2489 = add i64 %2479, %2473
  %2490 = inttoptr i64 %2489 to ptr
  %2491 = load <4 x i64>, ptr %2490, align 8
  %2492 = add i64 %2483, %2473
  %2493 = inttoptr i64 %2492 to ptr
  %2494 = load <4 x i64>, ptr %2493, align 8
  %2495 = icmp ne <4 x i64> %2477, %2488
  %2496 = icmp ne <4 x i64> %2482, %2491
  %2497 = or <4 x i1> %2495, %2496
  %2498 = icmp ne <4 x i64> %2486, %2494
  %2499 = or <4 x i1> %2497, %2498
  %2500 = bitcast <4 x i1> %2499 to i4
  %2501 = icmp ne i4 %2500, 0
  %2502 = zext i1 %2501 to i64
  %2503 = or i64 %2470, %2502
  br label %2529
2504:
  %2505 = and i64 %2431, 2
  %2506 = icmp eq i64 %2505, 0
  br i1 %2506, label %2514, label %2507
2507:
  %2508 = inttoptr i64 %2430 to ptr
  %2509 = load <2 x i64>, ptr %2508, align 8
  %2510 = load <2 x i64>, ptr %2382, align 8
  %2511 = icmp ne <2 x i64> %2509, %2510
  %2512 = bitcast <2 x i1> %2511 to i2
  %2513 = zext i2 %2512 to i64
  br label %2514
2514:
  %2515 = phi i64 [ %2513, %2507 ], [ 0, %2504 ]
  %2516 = phi i64 [ 16, %2507 ], [ 0, %2504 ]
  %2517 = and i64 %2431, 1
  %2518 = icmp eq i64 %2517, 0
  br i1 %2518, label %2529, label %2519
2519:
  %2520 = add i64 %2516, %2430
  %2521 = inttoptr i64 %2520 to ptr
  %2522 = load i64, ptr %2521, align 8
  %2523 = add i64 %2516, %2337
  %2524 = inttoptr i64 %2523 to ptr
  %2525 = load i64, ptr %2524, align 8
  %2526 = icmp ne i64 %2522, %2525
  %2527 = zext i1 %2526 to i64
  %2528 = or i64 %2515, %2527
  br label %2529
2529:
  %2530 = phi i64 [ %2503, %2469 ], [ %2528, %2519 ], [ %2515, %2514 ]
  %2531 = icmp eq i64 %2530, 0
  br i1 %2531, label %2741, label %2717
2532:
  %2533 = load i64, ptr %55, align 8
  %2534 = add nsw i64 %2533, 1
  store i64 %2534, ptr %55, align 8
  %2535 = load i64, ptr %54, align 8
  %2536 = load i64, ptr %40, align 8
  %2537 = inttoptr i64 %2535 to ptr
  %2538 = load i64, ptr %2537, align 8
  %2539 = ashr i64 %2424, %2538
  %2540 = shl nsw i64 %2539, 3
  %2541 = add i64 %2535, 16
  %2542 = add i64 %2541, %2540
  %2543 = inttoptr i64 %2542 to ptr
  %2544 = load i64, ptr %2543, align 8
  %2545 = add i64 %2544, 8
  %2546 = inttoptr i64 %2545 to ptr
  %2547 = load i64, ptr %2546, align 8
  %2548 = add nsw i64 %2547, %2544
  %2549 = shl nsw i64 -1, %2538
  %2550 = xor i64 %2549, -1
  %2551 = and i64 %2424, %2550
  %2552 = inttoptr i64 %2544 to ptr
  %2553 = load i64, ptr %2552, align 8
  %2554 = mul nsw i64 %2553, %2551
  %2555 = add nsw i64 %2548, %2554
  %2556 = icmp slt i64 %2536, 1
  br i1 %2556, label %2741, label %2557
2557:
  %2558 = add i64 %2544, 16
  br label %2559
2559:
  %2560 = phi i64 [ 0, %2557 ], [ %2589, %2559 ]
  %2561 = phi i64 [ 0, %2557 ], [ %2562, %2559 ]
  %2562 = add nuw nsw i64 %2561, 1
  %2563 = shl i64 %2561, 3
  %2564 = add i64 %2558, %2563
  %2565 = inttoptr i64 %2564 to ptr
  %2566 = load i64, ptr %2565, align 8
  %2567 = and i64 %2566, 15
  %2568 = lshr i64 %2566, 4
  %2569 = lshr i64 %2566, 7
  %2570 = and i64 %2569, 33554431
  %2571 = add nsw i64 %2555, %2570
  %2572 = inttoptr i64 %2571 to ptr
  %2573 = load i64, ptr %2572, align 1
  %2574 = and i64 %2568, 7
  %2575 = ashr i64 %2573, %2574
  %2576 = shl nsw i64 -1, %2567
  %2577 = xor i64 %2576, -1
  %2578 = and i64 %2575, %2577
  %2579 = ashr i64 %2566, 32
  %2580 = add nsw i64 %2578, %2579
  %2581 = shl nsw i64 %2580, 3
  %2582 = add i64 %2581, %2544
  %2583 = inttoptr i64 %2582 to ptr
  %2584 = load i64, ptr %2583, align 8
  %2585 = add i64 %2563, %2337
  %2586 = inttoptr i64 %2585 to ptr
  %2587 = load i64, ptr %2586, align 8
  %2588 = xor i64 %2587, %2584
  %2589 = or i64 %2588, %2560
  %2590 = icmp eq i64 %2562, %2536
  br i1 %2590, label %2591, label %2559
2591:
  %2592 = icmp eq i64 %2589, 0
  br i1 %2592, label %2741, label %2717
2593:
  %2594 = add nsw i64 %2421, 8
  %2595 = load i64, ptr %40, align 8
  %2596 = icmp sgt i64 %2595, 3
  br i1 %2596, label %2597, label %2668
2597:
  %2598 = tail call i64 @llvm.usub.sat.i64(i64 %2595, i64 12)
  %2599 = icmp samesign ult i64 %2595, 13
  br i1 %2599, label %2633, label %2600
2600:
  %2601 = phi i64 [ %2630, %2600 ], [ 0, %2597 ]
  %2602 = phi i64 [ %2631, %2600 ], [ 0, %2597 ]
  %2603 = shl nsw i64 %2602, 3
  %2604 = add nsw i64 %2603, %2594
  %2605 = add nsw i64 %2603, %2337
  %2606 = inttoptr i64 %2604 to ptr
  %2607 = load <4 x i64>, ptr %2606, align 8
  %2608 = add i64 %2604, 32
  %2609 = inttoptr i64 %2608 to ptr
  %2610 = load <4 x i64>, ptr %2609, align 8
  %2611 = add i64 %2604, 64
  %2612 = inttoptr i64 %2611 to ptr
  %2613 = load <4 x i64>, ptr %2612, align 8
  %2614 = inttoptr i64 %2605 to ptr
  %2615 = load <4 x i64>, ptr %2614, align 8
  %2616 = add i64 %2605, 32
  %2617 = inttoptr i64 %2616 to ptr
  %2618 = load <4 x i64>, ptr %2617, align 8
  %2619 = add i64 %2605, 64
  %2620 = inttoptr i64 %2619 to ptr
  %2621 = load <4 x i64>, ptr %2620, align 8
  %2622 = icmp ne <4 x i64> %2607, %2615
  %2623 = icmp ne <4 x i64> %2610, %2618
  %2624 = or <4 x i1> %2622, %2623
  %2625 = icmp ne <4 x i64> %2613, %2621
  %2626 = or <4 x i1> %2624, %2625
  %2627 = bitcast <4 x i1> %2626 to i4
  %2628 = icmp ne i4 %2627, 0
  %2629 = zext i1 %2628 to i64
  %2630 = or i64 %2601, %2629
  %2631 = add nuw nsw i64 %2602, 12
  %2632 = icmp slt i64 %2631, %2598
  br i1 %2632, label %2600, label %2633
2633:
  %2634 = phi i64 [ 0, %2597 ], [ %2630, %2600 ]
  %2635 = shl nsw i64 %2598, 3
  %2636 = add nsw i64 %2635, %2594
  %2637 = add nsw i64 %2635, %2337
  %2638 = sub nsw i64 %2595, %2598
  %2639 = add nsw i64 %2638, -4
  %2640 = inttoptr i64 %2636 to ptr
  %2641 = load <4 x i64>, ptr %2640, align 8
  %2642 = shl i64 %2639, 2
  %2643 = and i64 %2642, -8
  %2644 = add i64 %2643, %2636
  %2645 = inttoptr i64 %2644 to ptr
  %2646 = load <4 x i64>, ptr %2645, align 8
  %2647 = shl i64 %2639, 3
  %2648 = add i64 %2647, %2636
  %2649 = inttoptr i64 %2648 to ptr
  %2650 = load <4 x i64>, ptr %2649, align 8
  %2651 = inttoptr i64 %2637 to ptr
  %2652 = load <4 x i64>, ptr %2651, align 8
  %2653 = add i64 %2643, %2637
  %2654 = inttoptr i64 %2653 to ptr
  %2655 = load <4 x i64>, ptr %2654, align 8
  %2656 = add i64 %2647, %2637
  %2657 = inttoptr i64 %2656 to ptr
  %2658 = load <4 x i64>, ptr %2657, align 8
  %2659 = icmp ne <4 x i64> %2641, %2652
  %2660 = icmp ne <4 x i64> %2646, %2655
  %2661 = or <4 x i1> %2659, %2660
  %2662 = icmp ne <4 x i64> %2650, %2658
  %2663 = or <4 x i1> %2661, %2662
  %2664 = bitcast <4 x i1> %2663 to i4
  %2665 = icmp ne i4 %2664, 0
  %2666 = zext i1 %2665 to i64
  %2667 = or i64 %2634, %2666
  br label %2693
2668:
  %2669 = and i64 %2595, 2
  %2670 = icmp eq i64 %2669, 0
  br i1 %2670, label %2678, label %2671
2671:
  %2672 = inttoptr i64 %2594 to ptr
  %2673 = load <2 x i64>, ptr %2672, align 8
  %2674 = load <2 x i64>, ptr %2382, align 8
  %2675 = icmp ne <2 x i64> %2673, %2674
  %2676 = bitcast <2 x i1> %2675 to i2
  %2677 = zext i2 %2676 to i64
  br label %2678
2678:
  %2679 = phi i64 [ %2677, %2671 ], [ 0, %2668 ]
  %2680 = phi i64 [ 16, %2671 ], [ 0, %2668 ]
  %2681 = and i64 %2595, 1
  %2682 = icmp eq i64 %2681, 0
  br i1 %2682, label %2693, label %2683
2683:
  %2684 = add i64 %2680, %2594
  %2685 = inttoptr i64 %2684 to ptr
  %2686 = load i64, ptr %2685, align 8
  %2687 = add i64 %2680, %2337
  %2688 = inttoptr i64 %2687 to ptr
  %2689 = load i64, ptr %2688, align 8
  %2690 = icmp ne i64 %2686, %2689
  %2691 = zext i1 %2690 to i64
  %2692 = or i64 %2679, %2691
  br label %2693
2693:
  %2694 = phi i64 [ %2667, %2633 ], [ %2692, %2683 ], [ %2679, %2678 ]
  %2695 = icmp eq i64 %2694, 0
  br i1 %2695, label %2696, label %2717
2696:
  %2697 = inttoptr i64 %2421 to ptr
  %2698 = load i32, ptr %2697, align 4
  %2699 = load i32, ptr %2334, align 4
  %2700 = icmp ugt i32 %2698, %2699
  br i1 %2700, label %2701, label %2741
2701:
  %2702 = cmpxchg ptr %2409, i64 %2408, i64 %2374 acq_rel acquire, align 8
  %2703 = extractvalue { i64, i1 } %2702, 1
  br i1 %2703, label %2706, label %2704
2704:
  %2705 = phi i64 [ %2410, %2701 ], [ %2389, %2388 ]
  br label %2383
2706:
  %2707 = add i64 %2421, 4
  %2708 = inttoptr i64 %2707 to ptr
  store i32 0, ptr %2708, align 4
  %2709 = load i64, ptr %59, align 8
  %2710 = load i64, ptr %57, align 8
  %2711 = lshr i64 %2419, %2710
  %2712 = shl nuw nsw i64 %2711, 6
  %2713 = add i64 %2709, 16
  %2714 = add i64 %2713, %2712
  %2715 = inttoptr i64 %2714 to ptr
  %2716 = atomicrmw add ptr %2715, i64 1 acq_rel, align 8
  br label %2729
2717:
  %2718 = load i64, ptr %45, align 8
  %2719 = add nsw i64 %2410, 8
  %2720 = sub i64 %2719, %2718
  %2721 = load i64, ptr %46, align 8
  %2722 = shl i64 64, %2721
  %2723 = add nsw i64 %2722, -1
  %2724 = and i64 %2723, %2720
  %2725 = add nsw i64 %2724, %2718
  %2726 = inttoptr i64 %2725 to ptr
  %2727 = load atomic i64, ptr %2726 acquire, align 8
  %2728 = icmp eq i64 %2727, 0
  br i1 %2728, label %2388, label %2407
2729:
  %2730 = add nsw i64 %2322, 1
  %2731 = and i64 %2730, %2776
  %2732 = icmp eq i64 %2731, 0
  br i1 %2732, label %2733, label %2741
2733:
  %2734 = load i64, ptr %59, align 8
  %2735 = load i64, ptr %57, align 8
  %2736 = ashr i64 %2322, %2735
  %2737 = shl nsw i64 %2736, 6
  %2738 = add i64 %2734, 8
  %2739 = add i64 %2738, %2737
  %2740 = inttoptr i64 %2739 to ptr
  store i64 %2181, ptr %2740, align 8
  br label %2741
2741:
  %2742 = phi i64 [ -1, %2733 ], [ %2730, %2729 ], [ %2322, %2591 ], [ %2322, %2529 ], [ %2322, %2532 ], [ %2322, %2696 ]
  %2743 = icmp eq i64 %2300, 0
  br i1 %2743, label %2744, label %2294
2744:
  %2745 = phi i64 [ %2188, %2292 ], [ %2188, %2187 ], [ %2742, %2741 ]
  %2746 = icmp sgt i64 %2189, 1
  br i1 %2746, label %2187, label %2747
2747:
  %2748 = phi i64 [ %2184, %2750 ], [ %2184, %2182 ], [ %2745, %2744 ]
  %2749 = icmp sgt i64 %2748, -1
  br i1 %2749, label %4284, label %4295
2750:
  %2751 = urem i64 %2185, 60
  %2752 = icmp ne i64 %2751, 0
  %2753 = udiv i64 %2185, 60
  %2754 = zext i1 %2752 to i64
  %2755 = add nuw nsw i64 %2753, %2754
  %2756 = icmp eq i64 %2755, 0
  br i1 %2756, label %2747, label %2757
2757:
  %2758 = icmp sgt i64 %2172, 3
  %2759 = and i64 %2172, 2
  %2760 = icmp eq i64 %2759, 0
  %2761 = and i64 %2172, 1
  %2762 = icmp eq i64 %2761, 0
  %2763 = tail call i64 @llvm.usub.sat.i64(i64 %2172, i64 12)
  %2764 = icmp sgt i64 %2763, 0
  %2765 = shl nsw i64 %2763, 3
  %2766 = sub nsw i64 %2172, %2763
  %2767 = add nsw i64 %2766, -4
  %2768 = shl i64 %2767, 2
  %2769 = and i64 %2768, -8
  %2770 = shl i64 %2767, 3
  %2771 = add nsw i64 %2183, 8
  %2772 = and i64 %2170, 2
  %2773 = icmp eq i64 %2772, 0
  %2774 = and i64 %2170, 1
  %2775 = icmp eq i64 %2774, 0
  %2776 = add nsw i64 %2181, -1
  br label %2187
2777:
  %2778 = phi i64 [ %2290, %2282 ], [ 0, %2187 ]
  %2779 = phi i64 [ %2781, %2282 ], [ %2195, %2187 ]
  %2780 = phi i64 [ %2782, %2282 ], [ %2190, %2187 ]
  %2781 = add nsw i64 %2779, -1
  %2782 = add i64 %2780, 1
  %2783 = shl i64 %2780, 3
  %2784 = add i64 %2783, %2178
  %2785 = inttoptr i64 %2784 to ptr
  %2786 = load i64, ptr %2785, align 8
  %2787 = and i64 %2786, -2
  %2788 = shl i64 %2780, 2
  %2789 = add i64 %2788, %2177
  %2790 = inttoptr i64 %2789 to ptr
  %2791 = load i32, ptr %2790, align 4
  %2792 = shl i64 %2786, 3
  %2793 = and i64 %2792, 8
  %2794 = sub nsw i64 %2787, %2793
  %2795 = inttoptr i64 %2794 to ptr
  %2796 = load i32, ptr %2795, align 4
  %2797 = icmp ult i32 %2791, %2796
  %2798 = and i64 %2786, 1
  %2799 = select i1 %2797, i64 %2798, i64 0
  %2800 = icmp eq i64 %2787, %2175
  %2801 = mul nsw i64 %2780, %2183
  %2802 = add nsw i64 %2801, %2176
  br i1 %2758, label %2197, label %2260
2803:
  %2804 = load i64, ptr %18, align 8
  %2805 = load i64, ptr %39, align 8
  %2806 = icmp slt i64 %2805, 1
  switch i64 %2170, label %3781 [
    i64 1, label %2807
    i64 2, label %3292
  ]
2807:
  br i1 %2806, label %3243, label %3246
2808:
  %2809 = phi i64 [ %2804, %3253 ], [ %3241, %3240 ]
  %2810 = phi i64 [ %3251, %3253 ], [ %2812, %3240 ]
  %2811 = phi i64 [ 0, %3253 ], [ %2813, %3240 ]
  %2812 = add nsw i64 %2810, -1
  %2813 = add i64 %2811, 60
  %2814 = load i64, ptr %39, align 8
  %2815 = tail call i64 @llvm.smin.i64(i64 %2814, i64 %2813)
  %2816 = sub i64 %2815, %2811
  %2817 = icmp slt i64 %2816, 1
  br i1 %2817, label %3240, label %3255
2818:
  %2819 = icmp eq i64 %3290, 0
  br i1 %2819, label %3240, label %2820
2820:
  %2821 = phi i64 [ %3238, %3237 ], [ %2809, %2818 ]
  %2822 = phi i64 [ %2826, %3237 ], [ %3290, %2818 ]
  %2823 = tail call i64 @llvm.cttz.i64(i64 %2822, i1 true)
  %2824 = add nsw i64 %2823, %2811
  %2825 = add nsw i64 %2822, -1
  %2826 = and i64 %2825, %2822
  %2827 = icmp slt i64 %2821, 0
  br i1 %2827, label %2832, label %2828
2828:
  %2829 = shl i64 %2824, 2
  %2830 = add i64 %2829, %2177
  %2831 = inttoptr i64 %2830 to ptr
  br label %2846
2832:
  %2833 = atomicrmw add ptr %9, i64 1 acq_rel, align 8
  %2834 = shl i64 %2833, %2180
  %2835 = load i64, ptr %59, align 8
  %2836 = load i64, ptr %57, align 8
  %2837 = ashr i64 %2834, %2836
  %2838 = shl nsw i64 %2837, 6
  %2839 = add nsw i64 %2838, %2835
  %2840 = shl i64 %2824, 2
  %2841 = add i64 %2840, %2177
  %2842 = inttoptr i64 %2841 to ptr
  %2843 = load i32, ptr %2842, align 4
  %2844 = zext i32 %2843 to i64
  %2845 = inttoptr i64 %2839 to ptr
  store i64 %2844, ptr %2845, align 8
  br label %2846
2846:
  %2847 = phi ptr [ %2831, %2828 ], [ %2842, %2832 ]
  %2848 = phi i64 [ %2821, %2828 ], [ %2834, %2832 ]
  %2849 = load i64, ptr %42, align 8
  %2850 = shl i64 %2824, 3
  %2851 = add i64 %2849, %2850
  %2852 = inttoptr i64 %2851 to ptr
  %2853 = load i64, ptr %2852, align 8
  %2854 = and i64 %2853, -4294967296
  %2855 = shl nsw i64 %2848, 4
  %2856 = add nsw i64 %2855, %2179
  %2857 = load i32, ptr %2847, align 4
  %2858 = zext i32 %2857 to i64
  %2859 = or disjoint i64 %2854, %2858
  %2860 = inttoptr i64 %2856 to ptr
  store i64 %2859, ptr %2860, align 8
  %2861 = add nsw i64 %2850, %2176
  %2862 = add nsw i64 %2856, 8
  %2863 = inttoptr i64 %2861 to ptr
  %2864 = load i64, ptr %2863, align 8
  %2865 = inttoptr i64 %2862 to ptr
  store i64 %2864, ptr %2865, align 8
  %2866 = load i64, ptr %49, align 8
  %2867 = add i64 %2866, %2850
  %2868 = inttoptr i64 %2867 to ptr
  %2869 = load i64, ptr %2868, align 8
  %2870 = add nsw i64 %2848, 4026531841
  %2871 = or i64 %2854, %2870
  %2872 = inttoptr i64 %2869 to ptr
  %2873 = load atomic i64, ptr %2872 acquire, align 8
  %2874 = icmp eq i64 %2873, 0
  br i1 %2874, label %2875, label %2878
2875:
  %2876 = cmpxchg ptr %2872, i64 0, i64 %2871 acq_rel acquire, align 8
  %2877 = extractvalue { i64, i1 } %2876, 1
  br i1 %2877, label %3225, label %2878
2878:
  br label %2879
2879:
  %2880 = phi i64 [ %2869, %2878 ], [ %3201, %3200 ]
  %2881 = inttoptr i64 %2880 to ptr
  %2882 = load atomic i64, ptr %2881 acquire, align 8
  %2883 = icmp eq i64 %2882, 0
  br i1 %2883, label %2884, label %2903
2884:
  %2885 = phi i64 [ %2880, %2879 ], [ %3221, %3213 ]
  %2886 = phi ptr [ %2881, %2879 ], [ %3222, %3213 ]
  %2887 = cmpxchg ptr %2886, i64 0, i64 %2871 acq_rel acquire, align 8
  %2888 = extractvalue { i64, i1 } %2887, 1
  br i1 %2888, label %2889, label %3200
2889:
  %2890 = load i64, ptr %45, align 8
  %2891 = load i64, ptr %46, align 8
  %2892 = sub nsw i64 64, %2891
  %2893 = lshr i64 %2871, %2892
  %2894 = shl i64 %2893, 6
  %2895 = add i64 %2890, %2894
  %2896 = sub i64 %2885, %2895
  %2897 = shl i64 64, %2891
  %2898 = add nsw i64 %2897, -1
  %2899 = and i64 %2896, %2898
  %2900 = ashr i64 %2899, 6
  %2901 = load i64, ptr %60, align 8
  %2902 = tail call i64 @llvm.smax.i64(i64 %2900, i64 %2901)
  store i64 %2902, ptr %60, align 8
  br label %3225
2903:
  %2904 = phi i64 [ %3223, %3213 ], [ %2882, %2879 ]
  %2905 = phi ptr [ %3222, %3213 ], [ %2881, %2879 ]
  %2906 = phi i64 [ %3221, %3213 ], [ %2880, %2879 ]
  %2907 = and i64 %2904, 4294967295
  %2908 = xor i64 %2904, %2871
  %2909 = icmp ult i64 %2908, 4294967296
  br i1 %2909, label %2910, label %3213
2910:
  %2911 = load i64, ptr %53, align 8
  %2912 = load i64, ptr %1, align 8
  %2913 = shl i64 %2912, 3
  %2914 = add i64 %2913, 8
  %2915 = add nsw i64 %2907, -4026531841
  %2916 = mul nsw i64 %2914, %2915
  %2917 = add nsw i64 %2916, %2911
  %2918 = icmp samesign ult i64 %2907, 4026531841
  br i1 %2918, label %2919, label %3089
2919:
  %2920 = add nsw i64 %2907, -1
  %2921 = load i64, ptr %50, align 8
  %2922 = icmp sgt i64 %2907, %2921
  br i1 %2922, label %2923, label %3028
2923:
  %2924 = load i64, ptr %29, align 8
  %2925 = mul nsw i64 %2913, %2920
  %2926 = add nsw i64 %2924, %2925
  %2927 = load i64, ptr %40, align 8
  %2928 = icmp sgt i64 %2927, 3
  br i1 %2928, label %2929, label %3000
2929:
  %2930 = tail call i64 @llvm.usub.sat.i64(i64 %2927, i64 12)
  %2931 = icmp samesign ult i64 %2927, 13
  br i1 %2931, label %2965, label %2932
2932:
  %2933 = phi i64 [ %2962, %2932 ], [ 0, %2929 ]
  %2934 = phi i64 [ %2963, %2932 ], [ 0, %2929 ]
  %2935 = shl nsw i64 %2934, 3
  %2936 = add nsw i64 %2935, %2926
  %2937 = add nsw i64 %2935, %2862
  %2938 = inttoptr i64 %2936 to ptr
  %2939 = load <4 x i64>, ptr %2938, align 8
  %2940 = add i64 %2936, 32
  %2941 = inttoptr i64 %2940 to ptr
  %2942 = load <4 x i64>, ptr %2941, align 8
  %2943 = add i64 %2936, 64
  %2944 = inttoptr i64 %2943 to ptr
  %2945 = load <4 x i64>, ptr %2944, align 8
  %2946 = inttoptr i64 %2937 to ptr
  %2947 = load <4 x i64>, ptr %2946, align 8
  %2948 = add i64 %2937, 32
  %2949 = inttoptr i64 %2948 to ptr
  %2950 = load <4 x i64>, ptr %2949, align 8
  %2951 = add i64 %2937, 64
  %2952 = inttoptr i64 %2951 to ptr
  %2953 = load <4 x i64>, ptr %2952, align 8
  %2954 = icmp ne <4 x i64> %2939, %2947
  %2955 = icmp ne <4 x i64> %2942, %2950
  %2956 = or <4 x i1> %2954, %2955
  %2957 = icmp ne <4 x i64> %2945, %2953
  %2958 = or <4 x i1> %2956, %2957
  %2959 = bitcast <4 x i1> %2958 to i4
  %2960 = icmp ne i4 %2959, 0
  %2961 = zext i1 %2960 to i64
  %2962 = or i64 %2933, %2961
  %2963 = add nuw nsw i64 %2934, 12
  %2964 = icmp slt i64 %2963, %2930
  br i1 %2964, label %2932, label %2965
2965:
  %2966 = phi i64 [ 0, %2929 ], [ %2962, %2932 ]
  %2967 = shl nsw i64 %2930, 3
  %2968 = add nsw i64 %2967, %2926
  %2969 = add nsw i64 %2967, %2862
  %2970 = sub nsw i64 %2927, %2930
  %2971 = add nsw i64 %2970, -4
  %2972 = inttoptr i64 %2968 to ptr
  %2973 = load <4 x i64>, ptr %2972, align 8
  %2974 = shl i64 %2971, 2
  %2975 = and i64 %2974, -8
  %2976 = add i64 %2975, %2968
  %2977 = inttoptr i64 %2976 to ptr
  %2978 = load <4 x i64>, ptr %2977, align 8
  %2979 = shl i64 %2971, 3
  %2980 = add i64 %2979, %2968
  %2981 = inttoptr i64 %2980 to ptr
  %2982 = load <4 x i64>, ptr %2981, align 8
  %2983 = inttoptr i64 %2969 to ptr
  %2984 = load <4 x i64>, ptr %2983, align 8
  %2985 = add i64 %2975, %2969
  %2986 = inttoptr i64 %2985 to ptr
  %2987 = load <4 x i64>, ptr %2986, align 8
  %2988 = add i64 %2979, %2969
  %2989 = inttoptr i64 %2988 to ptr
  %2990 = load <4 x i64>, ptr %2989, align 8
  %2991 = icmp ne <4 x i64> %2973, %2984
  %2992 = icmp ne <4 x i64> %2978, %2987
  %2993 = or <4 x i1> %2991, %2992
  %2994 = icmp ne <4 x i64> %2982, %2990
  %2995 = or <4 x i1> %2993, %2994
  %2996 = bitcast <4 x i1> %2995 to i4
  %2997 = icmp ne i4 %2996, 0
  %2998 = zext i1 %2997 to i64
  %2999 = or i64 %2966, %2998
  br label %3025
3000:
  %3001 = and i64 %2927, 2
  %3002 = icmp eq i64 %3001, 0
  br i1 %3002, label %3010, label %3003
3003:
  %3004 = inttoptr i64 %2926 to ptr
  %3005 = load <2 x i64>, ptr %3004, align 8
  %3006 = load <2 x i64>, ptr %2865, align 8
  %3007 = icmp ne <2 x i64> %3005, %3006
  %3008 = bitcast <2 x i1> %3007 to i2
  %3009 = zext i2 %3008 to i64
  br label %3010
3010:
  %3011 = phi i64 [ %3009, %3003 ], [ 0, %3000 ]
  %3012 = phi i64 [ 16, %3003 ], [ 0, %3000 ]
  %3013 = and i64 %2927, 1
  %3014 = icmp eq i64 %3013, 0
  br i1 %3014, label %3025, label %3015
3015:
  %3016 = add i64 %3012, %2926
  %3017 = inttoptr i64 %3016 to ptr
  %3018 = load i64, ptr %3017, align 8
  %3019 = add i64 %3012, %2862
  %3020 = inttoptr i64 %3019 to ptr
  %3021 = load i64, ptr %3020, align 8
  %3022 = icmp ne i64 %3018, %3021
  %3023 = zext i1 %3022 to i64
  %3024 = or i64 %3011, %3023
  br label %3025
3025:
  %3026 = phi i64 [ %2999, %2965 ], [ %3024, %3015 ], [ %3011, %3010 ]
  %3027 = icmp eq i64 %3026, 0
  br i1 %3027, label %3237, label %3213
3028:
  %3029 = load i64, ptr %55, align 8
  %3030 = add nsw i64 %3029, 1
  store i64 %3030, ptr %55, align 8
  %3031 = load i64, ptr %54, align 8
  %3032 = load i64, ptr %40, align 8
  %3033 = inttoptr i64 %3031 to ptr
  %3034 = load i64, ptr %3033, align 8
  %3035 = ashr i64 %2920, %3034
  %3036 = shl nsw i64 %3035, 3
  %3037 = add i64 %3031, 16
  %3038 = add i64 %3037, %3036
  %3039 = inttoptr i64 %3038 to ptr
  %3040 = load i64, ptr %3039, align 8
  %3041 = add i64 %3040, 8
  %3042 = inttoptr i64 %3041 to ptr
  %3043 = load i64, ptr %3042, align 8
  %3044 = add nsw i64 %3043, %3040
  %3045 = shl nsw i64 -1, %3034
  %3046 = xor i64 %3045, -1
  %3047 = and i64 %2920, %3046
  %3048 = inttoptr i64 %3040 to ptr
  %3049 = load i64, ptr %3048, align 8
  %3050 = mul nsw i64 %3049, %3047
  %3051 = add nsw i64 %3044, %3050
  %3052 = icmp slt i64 %3032, 1
  br i1 %3052, label %3237, label %3053
3053:
  %3054 = add i64 %3040, 16
  br label %3055
3055:
  %3056 = phi i64 [ 0, %3053 ], [ %3085, %3055 ]
  %3057 = phi i64 [ 0, %3053 ], [ %3058, %3055 ]
  %3058 = add nuw nsw i64 %3057, 1
  %3059 = shl i64 %3057, 3
  %3060 = add i64 %3054, %3059
  %3061 = inttoptr i64 %3060 to ptr
  %3062 = load i64, ptr %3061, align 8
  %3063 = and i64 %3062, 15
  %3064 = lshr i64 %3062, 4
  %3065 = lshr i64 %3062, 7
  %3066 = and i64 %3065, 33554431
  %3067 = add nsw i64 %3051, %3066
  %3068 = inttoptr i64 %3067 to ptr
  %3069 = load i64, ptr %3068, align 1
  %3070 = and i64 %3064, 7
  %3071 = ashr i64 %3069, %3070
  %3072 = shl nsw i64 -1, %3063
  %3073 = xor i64 %3072, -1
  %3074 = and i64 %3071, %3073
  %3075 = ashr i64 %3062, 32
  %3076 = add nsw i64 %3074, %3075
  %3077 = shl nsw i64 %3076, 3
  %3078 = add i64 %3077, %3040
  %3079 = inttoptr i64 %3078 to ptr
  %3080 = load i64, ptr %3079, align 8
  %3081 = add i64 %3059, %2862
  %3082 = inttoptr i64 %3081 to ptr
  %3083 = load i64, ptr %3082, align 8
  %3084 = xor i64 %3083, %3080
  %3085 = or i64 %3084, %3056
  %3086 = icmp eq i64 %3058, %3032
  br i1 %3086, label %3087, label %3055
3087:
  %3088 = icmp eq i64 %3085, 0
  br i1 %3088, label %3237, label %3213
3089:
  %3090 = add nsw i64 %2917, 8
  %3091 = load i64, ptr %40, align 8
  %3092 = icmp sgt i64 %3091, 3
  br i1 %3092, label %3093, label %3164
3093:
  %3094 = tail call i64 @llvm.usub.sat.i64(i64 %3091, i64 12)
  %3095 = icmp samesign ult i64 %3091, 13
  br i1 %3095, label %3129, label %3096
3096:
  %3097 = phi i64 [ %3126, %3096 ], [ 0, %3093 ]
  %3098 = phi i64 [ %3127, %3096 ], [ 0, %3093 ]
  %3099 = shl nsw i64 %3098, 3
  %3100 = add nsw i64 %3099, %3090
  %3101 = add nsw i64 %3099, %2862
  %3102 = inttoptr i64 %3100 to ptr
  %3103 = load <4 x i64>, ptr %3102, align 8
  %3104 = add i64 %3100, 32
  %3105 = inttoptr i64 %3104 to ptr
  %3106 = load <4 x i64>, ptr %3105, align 8
  %3107 = add i64 %3100, 64
  %3108 = inttoptr i64 %3107 to ptr
  %3109 = load <4 x i64>, ptr %3108, align 8
  %3110 = inttoptr i64 %3101 to ptr
  %3111 = load <4 x i64>, ptr %3110, align 8
  %3112 = add i64 %3101, 32
  %3113 = inttoptr i64 %3112 to ptr
  %3114 = load <4 x i64>, ptr %3113, align 8
  %3115 = add i64 %3101, 64
  %3116 = inttoptr i64 %3115 to ptr
  %3117 = load <4 x i64>, ptr %3116, align 8
  %3118 = icmp ne <4 x i64> %3103, %3111
  %3119 = icmp ne <4 x i64> %3106, %3114
  %3120 = or <4 x i1> %3118, %3119
  %3121 = icmp ne <4 x i64> %3109, %3117
  %3122 = or <4 x i1> %3120, %3121
  %3123 = bitcast <4 x i1> %3122 to i4
  %3124 = icmp ne i4 %3123, 0
  %3125 = zext i1 %3124 to i64
  %3126 = or i64 %3097, %3125
  %3127 = add nuw nsw i64 %3098, 12
  %3128 = icmp slt i64 %3127, %3094
  br i1 %3128, label %3096, label %3129
3129:
  %3130 = phi i64 [ 0, %3093 ], [ %3126, %3096 ]
  %3131 = shl nsw i64 %3094, 3
  %3132 = add nsw i64 %3131, %3090
  %3133 = add nsw i64 %3131, %2862
  %3134 = sub nsw i64 %3091, %3094
  %3135 = add nsw i64 %3134, -4
  %3136 = inttoptr i64 %3132 to ptr
  %3137 = load <4 x i64>, ptr %3136, align 8
  %3138 = shl i64 %3135, 2
  %3139 = and i64 %3138, -8
  %3140 = add i64 %3139, %3132
  %3141 = inttoptr i64 %3140 to ptr
  %3142 = load <4 x i64>, ptr %3141, align 8
  %3143 = shl i64 %3135, 3
  %3144 = add i64 %3143, %3132
  %3145 = inttoptr i64 %3144 to ptr
  %3146 = load <4 x i64>, ptr %3145, align 8
  %3147 = inttoptr i64 %3133 to ptr
  %3148 = load <4 x i64>, ptr %3147, align 8
  %3149 = add i64 %3139, %3133
  %3150 = inttoptr i64 %3149 to ptr
  %3151 = load <4 x i64>, ptr %3150, align 8
  %3152 = add i64 %3143, %3133
  %3153 = inttoptr i64 %3152 to ptr
  %3154 = load <4 x i64>, ptr %3153, align 8
  %3155 = icmp ne <4 x i64> %3137, %3148
  %3156 = icmp ne <4 x i64> %3142, %3151
  %3157 = or <4 x i1> %3155, %3156
  %3158 = icmp ne <4 x i64> %3146, %3154
  %3159 = or <4 x i1> %3157, %3158
  %3160 = bitcast <4 x i1> %3159 to i4
  %3161 = icmp ne i4 %3160, 0
  %3162 = zext i1 %3161 to i64
  %3163 = or i64 %3130, %3162
  br label %3189
3164:
  %3165 = and i64 %3091, 2
  %3166 = icmp eq i64 %3165, 0
  br i1 %3166, label %3174, label %3167
3167:
  %3168 = inttoptr i64 %3090 to ptr
  %3169 = load <2 x i64>, ptr %3168, align 8
  %3170 = load <2 x i64>, ptr %2865, align 8
  %3171 = icmp ne <2 x i64> %3169, %3170
  %3172 = bitcast <2 x i1> %3171 to i2
  %3173 = zext i2 %3172 to i64
  br label %3174
3174:
  %3175 = phi i64 [ %3173, %3167 ], [ 0, %3164 ]
  %3176 = phi i64 [ 16, %3167 ], [ 0, %3164 ]
  %3177 = and i64 %3091, 1
  %3178 = icmp eq i64 %3177, 0
  br i1 %3178, label %3189, label %3179
3179:
  %3180 = add i64 %3176, %3090
  %3181 = inttoptr i64 %3180 to ptr
  %3182 = load i64, ptr %3181, align 8
  %3183 = add i64 %3176, %2862
  %3184 = inttoptr i64 %3183 to ptr
  %3185 = load i64, ptr %3184, align 8
  %3186 = icmp ne i64 %3182, %3185
  %3187 = zext i1 %3186 to i64
  %3188 = or i64 %3175, %3187
  br label %3189
3189:
  %3190 = phi i64 [ %3163, %3129 ], [ %3188, %3179 ], [ %3175, %3174 ]
  %3191 = icmp eq i64 %3190, 0
  br i1 %3191, label %3192, label %3213
3192:
  %3193 = inttoptr i64 %2917 to ptr
  %3194 = load i32, ptr %3193, align 4
  %3195 = load i32, ptr %2860, align 4
  %3196 = icmp ugt i32 %3194, %3195
  br i1 %3196, label %3197, label %3237
3197:
  %3198 = cmpxchg ptr %2905, i64 %2904, i64 %2871 acq_rel acquire, align 8
  %3199 = extractvalue { i64, i1 } %3198, 1
  br i1 %3199, label %3202, label %3200
3200:
  %3201 = phi i64 [ %2906, %3197 ], [ %2885, %2884 ]
  br label %2879
3202:
  %3203 = add i64 %2917, 4
  %3204 = inttoptr i64 %3203 to ptr
  store i32 0, ptr %3204, align 4
  %3205 = load i64, ptr %59, align 8
  %3206 = load i64, ptr %57, align 8
  %3207 = lshr i64 %2915, %3206
  %3208 = shl nuw nsw i64 %3207, 6
  %3209 = add i64 %3205, 16
  %3210 = add i64 %3209, %3208
  %3211 = inttoptr i64 %3210 to ptr
  %3212 = atomicrmw add ptr %3211, i64 1 acq_rel, align 8
  br label %3225
3213:
  %3214 = load i64, ptr %45, align 8
  %3215 = add nsw i64 %2906, 8
  %3216 = sub i64 %3215, %3214
  %3217 = load i64, ptr %46, align 8
  %3218 = shl i64 64, %3217
  %3219 = add nsw i64 %3218, -1
  %3220 = and i64 %3219, %3216
  %3221 = add nsw i64 %3220, %3214
  %3222 = inttoptr i64 %3221 to ptr
  %3223 = load atomic i64, ptr %3222 acquire, align 8
  %3224 = icmp eq i64 %3223, 0
  br i1 %3224, label %2884, label %2903
3225:
  %3226 = add nsw i64 %2848, 1
  %3227 = and i64 %3226, %3254
  %3228 = icmp eq i64 %3227, 0
  br i1 %3228, label %3229, label %3237
3229:
  %3230 = load i64, ptr %59, align 8
  %3231 = load i64, ptr %57, align 8
  %3232 = ashr i64 %2848, %3231
  %3233 = shl nsw i64 %3232, 6
  %3234 = add i64 %3230, 8
  %3235 = add i64 %3234, %3233
  %3236 = inttoptr i64 %3235 to ptr
  store i64 %2181, ptr %3236, align 8
  br label %3237
3237:
  %3238 = phi i64 [ -1, %3229 ], [ %3226, %3225 ], [ %2848, %3087 ], [ %2848, %3025 ], [ %2848, %3028 ], [ %2848, %3192 ]
  %3239 = icmp eq i64 %2826, 0
  br i1 %3239, label %3240, label %2820
3240:
  %3241 = phi i64 [ %2809, %2818 ], [ %2809, %2808 ], [ %3238, %3237 ]
  %3242 = icmp sgt i64 %2810, 1
  br i1 %3242, label %2808, label %3243
3243:
  %3244 = phi i64 [ %2804, %3246 ], [ %2804, %2807 ], [ %3241, %3240 ]
  %3245 = icmp sgt i64 %3244, -1
  br i1 %3245, label %4284, label %4295
3246:
  %3247 = urem i64 %2805, 60
  %3248 = icmp ne i64 %3247, 0
  %3249 = udiv i64 %2805, 60
  %3250 = zext i1 %3248 to i64
  %3251 = add nuw nsw i64 %3249, %3250
  %3252 = icmp eq i64 %3251, 0
  br i1 %3252, label %3243, label %3253
3253:
  %3254 = add nsw i64 %2181, -1
  br label %2808
3255:
  %3256 = phi i64 [ %3290, %3255 ], [ 0, %2808 ]
  %3257 = phi i64 [ %3259, %3255 ], [ %2816, %2808 ]
  %3258 = phi i64 [ %3260, %3255 ], [ %2811, %2808 ]
  %3259 = add nsw i64 %3257, -1
  %3260 = add i64 %3258, 1
  %3261 = shl i64 %3258, 3
  %3262 = add i64 %3261, %2178
  %3263 = inttoptr i64 %3262 to ptr
  %3264 = load i64, ptr %3263, align 8
  %3265 = and i64 %3264, -2
  %3266 = shl i64 %3258, 2
  %3267 = add i64 %3266, %2177
  %3268 = inttoptr i64 %3267 to ptr
  %3269 = load i32, ptr %3268, align 4
  %3270 = shl i64 %3264, 3
  %3271 = and i64 %3270, 8
  %3272 = sub nsw i64 %3265, %3271
  %3273 = inttoptr i64 %3272 to ptr
  %3274 = load i32, ptr %3273, align 4
  %3275 = icmp ult i32 %3269, %3274
  %3276 = and i64 %3264, 1
  %3277 = select i1 %3275, i64 %3276, i64 0
  %3278 = icmp eq i64 %3265, %2175
  %3279 = add nsw i64 %3261, %2176
  %3280 = inttoptr i64 %3265 to ptr
  %3281 = load i64, ptr %3280, align 8
  %3282 = inttoptr i64 %3279 to ptr
  %3283 = load i64, ptr %3282, align 8
  %3284 = icmp ne i64 %3281, %3283
  %3285 = or i1 %3278, %3284
  %3286 = zext i1 %3285 to i64
  %3287 = or i64 %3277, %3286
  %3288 = sub nsw i64 %3258, %2811
  %3289 = shl nuw i64 %3287, %3288
  %3290 = or i64 %3289, %3256
  %3291 = icmp samesign ugt i64 %3257, 1
  br i1 %3291, label %3255, label %2818
3292:
  br i1 %2806, label %3729, label %3732
3293:
  %3294 = phi i64 [ %2804, %3739 ], [ %3727, %3726 ]
  %3295 = phi i64 [ %3737, %3739 ], [ %3297, %3726 ]
  %3296 = phi i64 [ 0, %3739 ], [ %3298, %3726 ]
  %3297 = add nsw i64 %3295, -1
  %3298 = add i64 %3296, 60
  %3299 = load i64, ptr %39, align 8
  %3300 = tail call i64 @llvm.smin.i64(i64 %3299, i64 %3298)
  %3301 = sub i64 %3300, %3296
  %3302 = icmp slt i64 %3301, 1
  br i1 %3302, label %3726, label %3741
3303:
  %3304 = icmp eq i64 %3779, 0
  br i1 %3304, label %3726, label %3305
3305:
  %3306 = phi i64 [ %3724, %3723 ], [ %3294, %3303 ]
  %3307 = phi i64 [ %3311, %3723 ], [ %3779, %3303 ]
  %3308 = tail call i64 @llvm.cttz.i64(i64 %3307, i1 true)
  %3309 = add nsw i64 %3308, %3296
  %3310 = add nsw i64 %3307, -1
  %3311 = and i64 %3310, %3307
  %3312 = icmp slt i64 %3306, 0
  br i1 %3312, label %3317, label %3313
3313:
  %3314 = shl i64 %3309, 2
  %3315 = add i64 %3314, %2177
  %3316 = inttoptr i64 %3315 to ptr
  br label %3331
3317:
  %3318 = atomicrmw add ptr %9, i64 1 acq_rel, align 8
  %3319 = shl i64 %3318, %2180
  %3320 = load i64, ptr %59, align 8
  %3321 = load i64, ptr %57, align 8
  %3322 = ashr i64 %3319, %3321
  %3323 = shl nsw i64 %3322, 6
  %3324 = add nsw i64 %3323, %3320
  %3325 = shl i64 %3309, 2
  %3326 = add i64 %3325, %2177
  %3327 = inttoptr i64 %3326 to ptr
  %3328 = load i32, ptr %3327, align 4
  %3329 = zext i32 %3328 to i64
  %3330 = inttoptr i64 %3324 to ptr
  store i64 %3329, ptr %3330, align 8
  br label %3331
3331:
  %3332 = phi ptr [ %3316, %3313 ], [ %3327, %3317 ]
  %3333 = phi i64 [ %3306, %3313 ], [ %3319, %3317 ]
  %3334 = load i64, ptr %42, align 8
  %3335 = shl i64 %3309, 3
  %3336 = add i64 %3334, %3335
  %3337 = inttoptr i64 %3336 to ptr
  %3338 = load i64, ptr %3337, align 8
  %3339 = and i64 %3338, -4294967296
  %3340 = mul nsw i64 %3333, 24
  %3341 = add nsw i64 %3340, %2179
  %3342 = load i32, ptr %3332, align 4
  %3343 = zext i32 %3342 to i64
  %3344 = or disjoint i64 %3339, %3343
  %3345 = inttoptr i64 %3341 to ptr
  store i64 %3344, ptr %3345, align 8
  %3346 = shl nsw i64 %3309, 4
  %3347 = add nsw i64 %3346, %2176
  %3348 = add nsw i64 %3341, 8
  %3349 = inttoptr i64 %3347 to ptr
  %3350 = load <2 x i64>, ptr %3349, align 8
  %3351 = inttoptr i64 %3348 to ptr
  store <2 x i64> %3350, ptr %3351, align 8
  %3352 = load i64, ptr %49, align 8
  %3353 = add i64 %3352, %3335
  %3354 = inttoptr i64 %3353 to ptr
  %3355 = load i64, ptr %3354, align 8
  %3356 = add nsw i64 %3333, 4026531841
  %3357 = or i64 %3339, %3356
  %3358 = inttoptr i64 %3355 to ptr
  %3359 = load atomic i64, ptr %3358 acquire, align 8
  %3360 = icmp eq i64 %3359, 0
  br i1 %3360, label %3361, label %3364
3361:
  %3362 = cmpxchg ptr %3358, i64 0, i64 %3357 acq_rel acquire, align 8
  %3363 = extractvalue { i64, i1 } %3362, 1
  br i1 %3363, label %3711, label %3364
3364:
  br label %3365
3365:
  %3366 = phi i64 [ %3355, %3364 ], [ %3687, %3686 ]
  %3367 = inttoptr i64 %3366 to ptr
  %3368 = load atomic i64, ptr %3367 acquire, align 8
  %3369 = icmp eq i64 %3368, 0
  br i1 %3369, label %3370, label %3389
3370:
  %3371 = phi i64 [ %3366, %3365 ], [ %3707, %3699 ]
  %3372 = phi ptr [ %3367, %3365 ], [ %3708, %3699 ]
  %3373 = cmpxchg ptr %3372, i64 0, i64 %3357 acq_rel acquire, align 8
  %3374 = extractvalue { i64, i1 } %3373, 1
  br i1 %3374, label %3375, label %3686
3375:
  %3376 = load i64, ptr %45, align 8
  %3377 = load i64, ptr %46, align 8
  %3378 = sub nsw i64 64, %3377
  %3379 = lshr i64 %3357, %3378
  %3380 = shl i64 %3379, 6
  %3381 = add i64 %3376, %3380
  %3382 = sub i64 %3371, %3381
  %3383 = shl i64 64, %3377
  %3384 = add nsw i64 %3383, -1
  %3385 = and i64 %3382, %3384
  %3386 = ashr i64 %3385, 6
  %3387 = load i64, ptr %60, align 8
  %3388 = tail call i64 @llvm.smax.i64(i64 %3386, i64 %3387)
  store i64 %3388, ptr %60, align 8
  br label %3711
3389:
  %3390 = phi i64 [ %3709, %3699 ], [ %3368, %3365 ]
  %3391 = phi ptr [ %3708, %3699 ], [ %3367, %3365 ]
  %3392 = phi i64 [ %3707, %3699 ], [ %3366, %3365 ]
  %3393 = and i64 %3390, 4294967295
  %3394 = xor i64 %3390, %3357
  %3395 = icmp ult i64 %3394, 4294967296
  br i1 %3395, label %3396, label %3699
3396:
  %3397 = load i64, ptr %53, align 8
  %3398 = load i64, ptr %1, align 8
  %3399 = shl i64 %3398, 3
  %3400 = add i64 %3399, 8
  %3401 = add nsw i64 %3393, -4026531841
  %3402 = mul nsw i64 %3400, %3401
  %3403 = add nsw i64 %3402, %3397
  %3404 = icmp samesign ult i64 %3393, 4026531841
  br i1 %3404, label %3405, label %3575
3405:
  %3406 = add nsw i64 %3393, -1
  %3407 = load i64, ptr %50, align 8
  %3408 = icmp sgt i64 %3393, %3407
  br i1 %3408, label %3409, label %3514
3409:
  %3410 = load i64, ptr %29, align 8
  %3411 = mul nsw i64 %3399, %3406
  %3412 = add nsw i64 %3410, %3411
  %3413 = load i64, ptr %40, align 8
  %3414 = icmp sgt i64 %3413, 3
  br i1 %3414, label %3415, label %3486
3415:
  %3416 = tail call i64 @llvm.usub.sat.i64(i64 %3413, i64 12)
  %3417 = icmp samesign ult i64 %3413, 13
  br i1 %3417, label %3451, label %3418
3418:
  %3419 = phi i64 [ %3449, %3418 ], [ 0, %3415 ]
  %3420 = phi i64 [ %3448, %3418 ], [ 0, %3415 ]
  %3421 = shl nsw i64 %3419, 3
  %3422 = add nsw i64 %3421, %3412
  %3423 = add nsw i64 %3421, %3348
  %3424 = inttoptr i64 %3422 to ptr
  %3425 = load <4 x i64>, ptr %3424, align 8
  %3426 = add i64 %3422, 32
  %3427 = inttoptr i64 %3426 to ptr
  %3428 = load <4 x i64>, ptr %3427, align 8
  %3429 = add i64 %3422, 64
  %3430 = inttoptr i64 %3429 to ptr
  %3431 = load <4 x i64>, ptr %3430, align 8
  %3432 = inttoptr i64 %3423 to ptr
  %3433 = load <4 x i64>, ptr %3432, align 8
  %3434 = add i64 %3423, 32
  %3435 = inttoptr i64 %3434 to ptr
  %3436 = load <4 x i64>, ptr %3435, align 8
  %3437 = add i64 %3423, 64
  %3438 = inttoptr i64 %3437 to ptr
  %3439 = load <4 x i64>, ptr %3438, align 8
  %3440 = icmp ne <4 x i64> %3425, %3433
  %3441 = icmp ne <4 x i64> %3428, %3436
  %3442 = or <4 x i1> %3440, %3441
  %3443 = icmp ne <4 x i64> %3431, %3439
  %3444 = or <4 x i1> %3442, %3443
  %3445 = bitcast <4 x i1> %3444 to i4
  %3446 = icmp ne i4 %3445, 0
  %3447 = zext i1 %3446 to i64
  %3448 = or i64 %3420, %3447
  %3449 = add nuw nsw i64 %3419, 12
  %3450 = icmp slt i64 %3449, %3416
  br i1 %3450, label %3418, label %3451
3451:
  %3452 = phi i64 [ 0, %3415 ], [ %3448, %3418 ]
  %3453 = shl nsw i64 %3416, 3
  %3454 = add nsw i64 %3453, %3412
  %3455 = add nsw i64 %3453, %3348
  %3456 = sub nsw i64 %3413, %3416
  %3457 = add nsw i64 %3456, -4
  %3458 = inttoptr i64 %3454 to ptr
  %3459 = load <4 x i64>, ptr %3458, align 8
  %3460 = shl i64 %3457, 2
  %3461 = and i64 %3460, -8
  %3462 = add i64 %3461, %3454
  %3463 = inttoptr i64 %3462 to ptr
  %3464 = load <4 x i64>, ptr %3463, align 8
  %3465 = shl i64 %3457, 3
  %3466 = add i64 %3465, %3454
  %3467 = inttoptr i64 %3466 to ptr
  %3468 = load <4 x i64>, ptr %3467, align 8
  %3469 = inttoptr i64 %3455 to ptr
  %3470 = load <4 x i64>, ptr %3469, align 8
  %3471 = add i64 %3461, %3455
  %3472 = inttoptr i64 %3471 to ptr
  %3473 = load <4 x i64>, ptr %3472, align 8
  %3474 = add i64 %3465, %3455
  %3475 = inttoptr i64 %3474 to ptr
  %3476 = load <4 x i64>, ptr %3475, align 8
  %3477 = icmp ne <4 x i64> %3459, %3470
  %3478 = icmp ne <4 x i64> %3464, %3473
  %3479 = or <4 x i1> %3477, %3478
  %3480 = icmp ne <4 x i64> %3468, %3476
  %3481 = or <4 x i1> %3479, %3480
  %3482 = bitcast <4 x i1> %3481 to i4
  %3483 = icmp ne i4 %3482, 0
  %3484 = zext i1 %3483 to i64
  %3485 = or i64 %3452, %3484
  br label %3511
3486:
  %3487 = and i64 %3413, 2
  %3488 = icmp eq i64 %3487, 0
  br i1 %3488, label %3496, label %3489
3489:
  %3490 = inttoptr i64 %3412 to ptr
  %3491 = load <2 x i64>, ptr %3490, align 8
  %3492 = load <2 x i64>, ptr %3351, align 8
  %3493 = icmp ne <2 x i64> %3491, %3492
  %3494 = bitcast <2 x i1> %3493 to i2
  %3495 = zext i2 %3494 to i64
  br label %3496
3496:
  %3497 = phi i64 [ 16, %3489 ], [ 0, %3486 ]
  %3498 = phi i64 [ %3495, %3489 ], [ 0, %3486 ]
  %3499 = and i64 %3413, 1
  %3500 = icmp eq i64 %3499, 0
  br i1 %3500, label %3511, label %3501
3501:
  %3502 = add i64 %3497, %3412
  %3503 = inttoptr i64 %3502 to ptr
  %3504 = load i64, ptr %3503, align 8
  %3505 = add i64 %3497, %3348
  %3506 = inttoptr i64 %3505 to ptr
  %3507 = load i64, ptr %3506, align 8
  %3508 = icmp ne i64 %3504, %3507
  %3509 = zext i1 %3508 to i64
  %3510 = or i64 %3498, %3509
  br label %3511
3511:
  %3512 = phi i64 [ %3485, %3451 ], [ %3510, %3501 ], [ %3498, %3496 ]
  %3513 = icmp eq i64 %3512, 0
  br i1 %3513, label %3723, label %3699
3514:
  %3515 = load i64, ptr %55, align 8
  %3516 = add nsw i64 %3515, 1
  store i64 %3516, ptr %55, align 8
  %3517 = load i64, ptr %54, align 8
  %3518 = load i64, ptr %40, align 8
  %3519 = inttoptr i64 %3517 to ptr
  %3520 = load i64, ptr %3519, align 8
  %3521 = ashr i64 %3406, %3520
  %3522 = shl nsw i64 %3521, 3
  %3523 = add i64 %3517, 16
  %3524 = add i64 %3523, %3522
  %3525 = inttoptr i64 %3524 to ptr
  %3526 = load i64, ptr %3525, align 8
  %3527 = add i64 %3526, 8
  %3528 = inttoptr i64 %3527 to ptr
  %3529 = load i64, ptr %3528, align 8
  %3530 = add nsw i64 %3529, %3526
  %3531 = shl nsw i64 -1, %3520
  %3532 = xor i64 %3531, -1
  %3533 = and i64 %3406, %3532
  %3534 = inttoptr i64 %3526 to ptr
  %3535 = load i64, ptr %3534, align 8
  %3536 = mul nsw i64 %3535, %3533
  %3537 = add nsw i64 %3530, %3536
  %3538 = icmp slt i64 %3518, 1
  br i1 %3538, label %3723, label %3539
3539:
  %3540 = add i64 %3526, 16
  br label %3541
3541:
  %3542 = phi i64 [ 0, %3539 ], [ %3571, %3541 ]
  %3543 = phi i64 [ 0, %3539 ], [ %3544, %3541 ]
  %3544 = add nuw nsw i64 %3543, 1
  %3545 = shl i64 %3543, 3
  %3546 = add i64 %3540, %3545
  %3547 = inttoptr i64 %3546 to ptr
  %3548 = load i64, ptr %3547, align 8
  %3549 = and i64 %3548, 15
  %3550 = lshr i64 %3548, 4
  %3551 = lshr i64 %3548, 7
  %3552 = and i64 %3551, 33554431
  %3553 = add nsw i64 %3537, %3552
  %3554 = inttoptr i64 %3553 to ptr
  %3555 = load i64, ptr %3554, align 1
  %3556 = and i64 %3550, 7
  %3557 = ashr i64 %3555, %3556
  %3558 = shl nsw i64 -1, %3549
  %3559 = xor i64 %3558, -1
  %3560 = and i64 %3557, %3559
  %3561 = ashr i64 %3548, 32
  %3562 = add nsw i64 %3560, %3561
  %3563 = shl nsw i64 %3562, 3
  %3564 = add i64 %3563, %3526
  %3565 = inttoptr i64 %3564 to ptr
  %3566 = load i64, ptr %3565, align 8
  %3567 = add i64 %3545, %3348
  %3568 = inttoptr i64 %3567 to ptr
  %3569 = load i64, ptr %3568, align 8
  %3570 = xor i64 %3569, %3566
  %3571 = or i64 %3570, %3542
  %3572 = icmp eq i64 %3544, %3518
  br i1 %3572, label %3573, label %3541
3573:
  %3574 = icmp eq i64 %3571, 0
  br i1 %3574, label %3723, label %3699
3575:
  %3576 = add nsw i64 %3403, 8
  %3577 = load i64, ptr %40, align 8
  %3578 = icmp sgt i64 %3577, 3
  br i1 %3578, label %3579, label %3650
3579:
  %3580 = tail call i64 @llvm.usub.sat.i64(i64 %3577, i64 12)
  %3581 = icmp samesign ult i64 %3577, 13
  br i1 %3581, label %3615, label %3582
3582:
  %3583 = phi i64 [ %3613, %3582 ], [ 0, %3579 ]
  %3584 = phi i64 [ %3612, %3582 ], [ 0, %3579 ]
  %3585 = shl nsw i64 %3583, 3
  %3586 = add nsw i64 %3585, %3576
  %3587 = add nsw i64 %3585, %3348
  %3588 = inttoptr i64 %3586 to ptr
  %3589 = load <4 x i64>, ptr %3588, align 8
  %3590 = add i64 %3586, 32
  %3591 = inttoptr i64 %3590 to ptr
  %3592 = load <4 x i64>, ptr %3591, align 8
  %3593 = add i64 %3586, 64
  %3594 = inttoptr i64 %3593 to ptr
  %3595 = load <4 x i64>, ptr %3594, align 8
  %3596 = inttoptr i64 %3587 to ptr
  %3597 = load <4 x i64>, ptr %3596, align 8
  %3598 = add i64 %3587, 32
  %3599 = inttoptr i64 %3598 to ptr
  %3600 = load <4 x i64>, ptr %3599, align 8
  %3601 = add i64 %3587, 64
  %3602 = inttoptr i64 %3601 to ptr
  %3603 = load <4 x i64>, ptr %3602, align 8
  %3604 = icmp ne <4 x i64> %3589, %3597
  %3605 = icmp ne <4 x i64> %3592, %3600
  %3606 = or <4 x i1> %3604, %3605
  %3607 = icmp ne <4 x i64> %3595, %3603
  %3608 = or <4 x i1> %3606, %3607
  %3609 = bitcast <4 x i1> %3608 to i4
  %3610 = icmp ne i4 %3609, 0
  %3611 = zext i1 %3610 to i64
  %3612 = or i64 %3584, %3611
  %3613 = add nuw nsw i64 %3583, 12
  %3614 = icmp slt i64 %3613, %3580
  br i1 %3614, label %3582, label %3615
3615:
  %3616 = phi i64 [ 0, %3579 ], [ %3612, %3582 ]
  %3617 = shl nsw i64 %3580, 3
  %3618 = add nsw i64 %3617, %3576
  %3619 = add nsw i64 %3617, %3348
  %3620 = sub nsw i64 %3577, %3580
  %3621 = add nsw i64 %3620, -4
  %3622 = inttoptr i64 %3618 to ptr
  %3623 = load <4 x i64>, ptr %3622, align 8
  %3624 = shl i64 %3621, 2
  %3625 = and i64 %3624, -8
  %3626 = add i64 %3625, %3618
  %3627 = inttoptr i64 %3626 to ptr
  %3628 = load <4 x i64>, ptr %3627, align 8
  %3629 = shl i64 %3621, 3
  %3630 = add i64 %3629, %3618
  %3631 = inttoptr i64 %3630 to ptr
  %3632 = load <4 x i64>, ptr %3631, align 8
  %3633 = inttoptr i64 %3619 to ptr
  %3634 = load <4 x i64>, ptr %3633, align 8
  %3635 = add i64 %3625, %3619
  %3636 = inttoptr i64 %3635 to ptr
  %3637 = load <4 x i64>, ptr %3636, align 8
  %3638 = add i64 %3629, %3619
  %3639 = inttoptr i64 %3638 to ptr
  %3640 = load <4 x i64>, ptr %3639, align 8
  %3641 = icmp ne <4 x i64> %3623, %3634
  %3642 = icmp ne <4 x i64> %3628, %3637
  %3643 = or <4 x i1> %3641, %3642
  %3644 = icmp ne <4 x i64> %3632, %3640
  %3645 = or <4 x i1> %3643, %3644
  %3646 = bitcast <4 x i1> %3645 to i4
  %3647 = icmp ne i4 %3646, 0
  %3648 = zext i1 %3647 to i64
  %3649 = or i64 %3616, %3648
  br label %3675
3650:
  %3651 = and i64 %3577, 2
  %3652 = icmp eq i64 %3651, 0
  br i1 %3652, label %3660, label %3653
3653:
  %3654 = inttoptr i64 %3576 to ptr
  %3655 = load <2 x i64>, ptr %3654, align 8
  %3656 = load <2 x i64>, ptr %3351, align 8
  %3657 = icmp ne <2 x i64> %3655, %3656
  %3658 = bitcast <2 x i1> %3657 to i2
  %3659 = zext i2 %3658 to i64
  br label %3660
3660:
  %3661 = phi i64 [ 16, %3653 ], [ 0, %3650 ]
  %3662 = phi i64 [ %3659, %3653 ], [ 0, %3650 ]
  %3663 = and i64 %3577, 1
  %3664 = icmp eq i64 %3663, 0
  br i1 %3664, label %3675, label %3665
3665:
  %3666 = add i64 %3661, %3576
  %3667 = inttoptr i64 %3666 to ptr
  %3668 = load i64, ptr %3667, align 8
  %3669 = add i64 %3661, %3348
  %3670 = inttoptr i64 %3669 to ptr
  %3671 = load i64, ptr %3670, align 8
  %3672 = icmp ne i64 %3668, %3671
  %3673 = zext i1 %3672 to i64
  %3674 = or i64 %3662, %3673
  br label %3675
3675:
  %3676 = phi i64 [ %3649, %3615 ], [ %3674, %3665 ], [ %3662, %3660 ]
  %3677 = icmp eq i64 %3676, 0
  br i1 %3677, label %3678, label %3699
3678:
  %3679 = inttoptr i64 %3403 to ptr
  %3680 = load i32, ptr %3679, align 4
  %3681 = load i32, ptr %3345, align 4
  %3682 = icmp ugt i32 %3680, %3681
  br i1 %3682, label %3683, label %3723
3683:
  %3684 = cmpxchg ptr %3391, i64 %3390, i64 %3357 acq_rel acquire, align 8
  %3685 = extractvalue { i64, i1 } %3684, 1
  br i1 %3685, label %3688, label %3686
3686:
  %3687 = phi i64 [ %3392, %3683 ], [ %3371, %3370 ]
  br label %3365
3688:
  %3689 = add i64 %3403, 4
  %3690 = inttoptr i64 %3689 to ptr
  store i32 0, ptr %3690, align 4
  %3691 = load i64, ptr %59, align 8
  %3692 = load i64, ptr %57, align 8
  %3693 = lshr i64 %3401, %3692
  %3694 = shl nuw nsw i64 %3693, 6
  %3695 = add i64 %3691, 16
  %3696 = add i64 %3695, %3694
  %3697 = inttoptr i64 %3696 to ptr
  %3698 = atomicrmw add ptr %3697, i64 1 acq_rel, align 8
  br label %3711
3699:
  %3700 = load i64, ptr %45, align 8
  %3701 = add nsw i64 %3392, 8
  %3702 = sub i64 %3701, %3700
  %3703 = load i64, ptr %46, align 8
  %3704 = shl i64 64, %3703
  %3705 = add nsw i64 %3704, -1
  %3706 = and i64 %3705, %3702
  %3707 = add nsw i64 %3706, %3700
  %3708 = inttoptr i64 %3707 to ptr
  %3709 = load atomic i64, ptr %3708 acquire, align 8
  %3710 = icmp eq i64 %3709, 0
  br i1 %3710, label %3370, label %3389
3711:
  %3712 = add nsw i64 %3333, 1
  %3713 = and i64 %3712, %3740
  %3714 = icmp eq i64 %3713, 0
  br i1 %3714, label %3715, label %3723
3715:
  %3716 = load i64, ptr %59, align 8
  %3717 = load i64, ptr %57, align 8
  %3718 = ashr i64 %3333, %3717
  %3719 = shl nsw i64 %3718, 6
  %3720 = add i64 %3716, 8
  %3721 = add i64 %3720, %3719
  %3722 = inttoptr i64 %3721 to ptr
  store i64 %2181, ptr %3722, align 8
  br label %3723
3723:
  %3724 = phi i64 [ -1, %3715 ], [ %3712, %3711 ], [ %3333, %3573 ], [ %3333, %3511 ], [ %3333, %3514 ], [ %3333, %3678 ]
  %3725 = icmp eq i64 %3311, 0
  br i1 %3725, label %3726, label %3305
3726:
  %3727 = phi i64 [ %3294, %3303 ], [ %3294, %3293 ], [ %3724, %3723 ]
  %3728 = icmp sgt i64 %3295, 1
  br i1 %3728, label %3293, label %3729
3729:
  %3730 = phi i64 [ %2804, %3732 ], [ %2804, %3292 ], [ %3727, %3726 ]
  %3731 = icmp sgt i64 %3730, -1
  br i1 %3731, label %4284, label %4295
3732:
  %3733 = urem i64 %2805, 60
  %3734 = icmp ne i64 %3733, 0
  %3735 = udiv i64 %2805, 60
  %3736 = zext i1 %3734 to i64
  %3737 = add nuw nsw i64 %3735, %3736
  %3738 = icmp eq i64 %3737, 0
  br i1 %3738, label %3729, label %3739
3739:
  %3740 = add nsw i64 %2181, -1
  br label %3293
3741:
  %3742 = phi i64 [ %3779, %3741 ], [ 0, %3293 ]
  %3743 = phi i64 [ %3745, %3741 ], [ %3301, %3293 ]
  %3744 = phi i64 [ %3746, %3741 ], [ %3296, %3293 ]
  %3745 = add nsw i64 %3743, -1
  %3746 = add i64 %3744, 1
  %3747 = shl i64 %3744, 3
  %3748 = add i64 %3747, %2178
  %3749 = inttoptr i64 %3748 to ptr
  %3750 = load i64, ptr %3749, align 8
  %3751 = and i64 %3750, -2
  %3752 = shl i64 %3744, 2
  %3753 = add i64 %3752, %2177
  %3754 = inttoptr i64 %3753 to ptr
  %3755 = load i32, ptr %3754, align 4
  %3756 = shl i64 %3750, 3
  %3757 = and i64 %3756, 8
  %3758 = sub nsw i64 %3751, %3757
  %3759 = inttoptr i64 %3758 to ptr
  %3760 = load i32, ptr %3759, align 4
  %3761 = icmp ult i32 %3755, %3760
  %3762 = and i64 %3750, 1
  %3763 = select i1 %3761, i64 %3762, i64 0
  %3764 = icmp eq i64 %3751, %2175
  %3765 = shl nsw i64 %3744, 4
  %3766 = add nsw i64 %3765, %2176
  %3767 = inttoptr i64 %3751 to ptr
  %3768 = load <2 x i64>, ptr %3767, align 8
  %3769 = inttoptr i64 %3766 to ptr
  %3770 = load <2 x i64>, ptr %3769, align 8
  %3771 = icmp ne <2 x i64> %3768, %3770
  %3772 = bitcast <2 x i1> %3771 to i2
  %3773 = icmp ne i2 %3772, 0
  %3774 = or i1 %3764, %3773
  %3775 = zext i1 %3774 to i64
  %3776 = or i64 %3763, %3775
  %3777 = sub nsw i64 %3744, %3296
  %3778 = shl nuw i64 %3776, %3777
  %3779 = or i64 %3778, %3742
  %3780 = icmp samesign ugt i64 %3743, 1
  br i1 %3780, label %3741, label %3303
3781:
  br i1 %2806, label %4223, label %4226
3782:
  %3783 = phi i64 [ %2804, %4233 ], [ %4221, %4220 ]
  %3784 = phi i64 [ %4231, %4233 ], [ %3786, %4220 ]
  %3785 = phi i64 [ 0, %4233 ], [ %3787, %4220 ]
  %3786 = add nsw i64 %3784, -1
  %3787 = add i64 %3785, 60
  %3788 = load i64, ptr %39, align 8
  %3789 = tail call i64 @llvm.smin.i64(i64 %3788, i64 %3787)
  %3790 = sub i64 %3789, %3785
  %3791 = icmp slt i64 %3790, 1
  br i1 %3791, label %4220, label %4235
3792:
  %3793 = icmp eq i64 %4282, 0
  br i1 %3793, label %4220, label %3794
3794:
  %3795 = phi i64 [ %3800, %4217 ], [ %4282, %3792 ]
  %3796 = phi i64 [ %4218, %4217 ], [ %3783, %3792 ]
  %3797 = tail call i64 @llvm.cttz.i64(i64 %3795, i1 true)
  %3798 = add nsw i64 %3797, %3785
  %3799 = add nsw i64 %3795, -1
  %3800 = and i64 %3799, %3795
  %3801 = icmp slt i64 %3796, 0
  br i1 %3801, label %3806, label %3802
3802:
  %3803 = shl i64 %3798, 2
  %3804 = add i64 %3803, %2177
  %3805 = inttoptr i64 %3804 to ptr
  br label %3820
3806:
  %3807 = atomicrmw add ptr %9, i64 1 acq_rel, align 8
  %3808 = shl i64 %3807, %2180
  %3809 = load i64, ptr %59, align 8
  %3810 = load i64, ptr %57, align 8
  %3811 = ashr i64 %3808, %3810
  %3812 = shl nsw i64 %3811, 6
  %3813 = add nsw i64 %3812, %3809
  %3814 = shl i64 %3798, 2
  %3815 = add i64 %3814, %2177
  %3816 = inttoptr i64 %3815 to ptr
  %3817 = load i32, ptr %3816, align 4
  %3818 = zext i32 %3817 to i64
  %3819 = inttoptr i64 %3813 to ptr
  store i64 %3818, ptr %3819, align 8
  br label %3820
3820:
  %3821 = phi ptr [ %3805, %3802 ], [ %3816, %3806 ]
  %3822 = phi i64 [ %3796, %3802 ], [ %3808, %3806 ]
  %3823 = load i64, ptr %42, align 8
  %3824 = shl i64 %3798, 3
  %3825 = add i64 %3823, %3824
  %3826 = inttoptr i64 %3825 to ptr
  %3827 = load i64, ptr %3826, align 8
  %3828 = and i64 %3827, -4294967296
  %3829 = shl nsw i64 %3822, 5
  %3830 = add nsw i64 %3829, %2179
  %3831 = load i32, ptr %3821, align 4
  %3832 = zext i32 %3831 to i64
  %3833 = or disjoint i64 %3828, %3832
  %3834 = inttoptr i64 %3830 to ptr
  store i64 %3833, ptr %3834, align 8
  %3835 = mul nsw i64 %3798, 24
  %3836 = add nsw i64 %3835, %2176
  %3837 = add nsw i64 %3830, 8
  %3838 = inttoptr i64 %3836 to ptr
  %3839 = load <2 x i64>, ptr %3838, align 8
  %3840 = inttoptr i64 %3837 to ptr
  store <2 x i64> %3839, ptr %3840, align 8
  %3841 = add i64 %3836, 16
  %3842 = inttoptr i64 %3841 to ptr
  %3843 = load i64, ptr %3842, align 8
  %3844 = add i64 %3830, 24
  %3845 = inttoptr i64 %3844 to ptr
  store i64 %3843, ptr %3845, align 8
  %3846 = load i64, ptr %49, align 8
  %3847 = add i64 %3846, %3824
  %3848 = inttoptr i64 %3847 to ptr
  %3849 = load i64, ptr %3848, align 8
  %3850 = add nsw i64 %3822, 4026531841
  %3851 = or i64 %3828, %3850
  %3852 = inttoptr i64 %3849 to ptr
  %3853 = load atomic i64, ptr %3852 acquire, align 8
  %3854 = icmp eq i64 %3853, 0
  br i1 %3854, label %3855, label %3858
3855:
  %3856 = cmpxchg ptr %3852, i64 0, i64 %3851 acq_rel acquire, align 8
  %3857 = extractvalue { i64, i1 } %3856, 1
  br i1 %3857, label %4205, label %3858
3858:
  br label %3859
3859:
  %3860 = phi i64 [ %3849, %3858 ], [ %4181, %4180 ]
  %3861 = inttoptr i64 %3860 to ptr
  %3862 = load atomic i64, ptr %3861 acquire, align 8
  %3863 = icmp eq i64 %3862, 0
  br i1 %3863, label %3864, label %3883
3864:
  %3865 = phi i64 [ %3860, %3859 ], [ %4201, %4193 ]
  %3866 = phi ptr [ %3861, %3859 ], [ %4202, %4193 ]
  %3867 = cmpxchg ptr %3866, i64 0, i64 %3851 acq_rel acquire, align 8
  %3868 = extractvalue { i64, i1 } %3867, 1
  br i1 %3868, label %3869, label %4180
3869:
  %3870 = load i64, ptr %45, align 8
  %3871 = load i64, ptr %46, align 8
  %3872 = sub nsw i64 64, %3871
  %3873 = lshr i64 %3851, %3872
  %3874 = shl i64 %3873, 6
  %3875 = add i64 %3870, %3874
  %3876 = sub i64 %3865, %3875
  %3877 = shl i64 64, %3871
  %3878 = add nsw i64 %3877, -1
  %3879 = and i64 %3876, %3878
  %3880 = ashr i64 %3879, 6
  %3881 = load i64, ptr %60, align 8
  %3882 = tail call i64 @llvm.smax.i64(i64 %3880, i64 %3881)
  store i64 %3882, ptr %60, align 8
  br label %4205
3883:
  %3884 = phi i64 [ %4203, %4193 ], [ %3862, %3859 ]
  %3885 = phi ptr [ %4202, %4193 ], [ %3861, %3859 ]
  %3886 = phi i64 [ %4201, %4193 ], [ %3860, %3859 ]
  %3887 = and i64 %3884, 4294967295
  %3888 = xor i64 %3884, %3851
  %3889 = icmp ult i64 %3888, 4294967296
  br i1 %3889, label %3890, label %4193
3890:
  %3891 = load i64, ptr %53, align 8
  %3892 = load i64, ptr %1, align 8
  %3893 = shl i64 %3892, 3
  %3894 = add i64 %3893, 8
  %3895 = add nsw i64 %3887, -4026531841
  %3896 = mul nsw i64 %3894, %3895
  %3897 = add nsw i64 %3896, %3891
  %3898 = icmp samesign ult i64 %3887, 4026531841
  br i1 %3898, label %3899, label %4069
3899:
  %3900 = add nsw i64 %3887, -1
  %3901 = load i64, ptr %50, align 8
  %3902 = icmp sgt i64 %3887, %3901
  br i1 %3902, label %3903, label %4008
3903:
  %3904 = load i64, ptr %29, align 8
  %3905 = mul nsw i64 %3893, %3900
  %3906 = add nsw i64 %3904, %3905
  %3907 = load i64, ptr %40, align 8
  %3908 = icmp sgt i64 %3907, 3
  br i1 %3908, label %3909, label %3980
3909:
  %3910 = tail call i64 @llvm.usub.sat.i64(i64 %3907, i64 12)
  %3911 = icmp samesign ult i64 %3907, 13
  br i1 %3911, label %3945, label %3912
3912:
  %3913 = phi i64 [ %3943, %3912 ], [ 0, %3909 ]
  %3914 = phi i64 [ %3942, %3912 ], [ 0, %3909 ]
  %3915 = shl nsw i64 %3913, 3
  %3916 = add nsw i64 %3915, %3906
  %3917 = add nsw i64 %3915, %3837
  %3918 = inttoptr i64 %3916 to ptr
  %3919 = load <4 x i64>, ptr %3918, align 8
  %3920 = add i64 %3916, 32
  %3921 = inttoptr i64 %3920 to ptr
  %3922 = load <4 x i64>, ptr %3921, align 8
  %3923 = add i64 %3916, 64
  %3924 = inttoptr i64 %3923 to ptr
  %3925 = load <4 x i64>, ptr %3924, align 8
  %3926 = inttoptr i64 %3917 to ptr
  %3927 = load <4 x i64>, ptr %3926, align 8
  %3928 = add i64 %3917, 32
  %3929 = inttoptr i64 %3928 to ptr
  %3930 = load <4 x i64>, ptr %3929, align 8
  %3931 = add i64 %3917, 64
  %3932 = inttoptr i64 %3931 to ptr
  %3933 = load <4 x i64>, ptr %3932, align 8
  %3934 = icmp ne <4 x i64> %3919, %3927
  %3935 = icmp ne <4 x i64> %3922, %3930
  %3936 = or <4 x i1> %3934, %3935
  %3937 = icmp ne <4 x i64> %3925, %3933
  %3938 = or <4 x i1> %3936, %3937
  %3939 = bitcast <4 x i1> %3938 to i4
  %3940 = icmp ne i4 %3939, 0
  %3941 = zext i1 %3940 to i64
  %3942 = or i64 %3914, %3941
  %3943 = add nuw nsw i64 %3913, 12
  %3944 = icmp slt i64 %3943, %3910
  br i1 %3944, label %3912, label %3945
3945:
  %3946 = phi i64 [ 0, %3909 ], [ %3942, %3912 ]
  %3947 = shl nsw i64 %3910, 3
  %3948 = add nsw i64 %3947, %3906
  %3949 = add nsw i64 %3947, %3837
  %3950 = sub nsw i64 %3907, %3910
  %3951 = add nsw i64 %3950, -4
  %3952 = inttoptr i64 %3948 to ptr
  %3953 = load <4 x i64>, ptr %3952, align 8
  %3954 = shl i64 %3951, 2
  %3955 = and i64 %3954, -8
  %3956 = add i64 %3955, %3948
  %3957 = inttoptr i64 %3956 to ptr
  %3958 = load <4 x i64>, ptr %3957, align 8
  %3959 = shl i64 %3951, 3
  %3960 = add i64 %3959, %3948
  %3961 = inttoptr i64 %3960 to ptr
  %3962 = load <4 x i64>, ptr %3961, align 8
  %3963 = inttoptr i64 %3949 to ptr
  %3964 = load <4 x i64>, ptr %3963, align 8
  %3965 = add i64 %3955, %3949
  %3966 = inttoptr i64 %3965 to ptr
  %3967 = load <4 x i64>, ptr %3966, align 8
  %3968 = add i64 %3959, %3949
  %3969 = inttoptr i64 %3968 to ptr
  %3970 = load <4 x i64>, ptr %3969, align 8
  %3971 = icmp ne <4 x i64> %3953, %3964
  %3972 = icmp ne <4 x i64> %3958, %3967
  %3973 = or <4 x i1> %3971, %3972
  %3974 = icmp ne <4 x i64> %3962, %3970
  %3975 = or <4 x i1> %3973, %3974
  %3976 = bitcast <4 x i1> %3975 to i4
  %3977 = icmp ne i4 %3976, 0
  %3978 = zext i1 %3977 to i64
  %3979 = or i64 %3946, %3978
  br label %4005
3980:
  %3981 = and i64 %3907, 2
  %3982 = icmp eq i64 %3981, 0
  br i1 %3982, label %3990, label %3983
3983:
  %3984 = inttoptr i64 %3906 to ptr
  %3985 = load <2 x i64>, ptr %3984, align 8
  %3986 = load <2 x i64>, ptr %3840, align 8
  %3987 = icmp ne <2 x i64> %3985, %3986
  %3988 = bitcast <2 x i1> %3987 to i2
  %3989 = zext i2 %3988 to i64
  br label %3990
3990:
  %3991 = phi i64 [ 16, %3983 ], [ 0, %3980 ]
  %3992 = phi i64 [ %3989, %3983 ], [ 0, %3980 ]
  %3993 = and i64 %3907, 1
  %3994 = icmp eq i64 %3993, 0
  br i1 %3994, label %4005, label %3995
3995:
  %3996 = add i64 %3991, %3906
  %3997 = inttoptr i64 %3996 to ptr
  %3998 = load i64, ptr %3997, align 8
  %3999 = add i64 %3991, %3837
  %4000 = inttoptr i64 %3999 to ptr
  %4001 = load i64, ptr %4000, align 8
  %4002 = icmp ne i64 %3998, %4001
  %4003 = zext i1 %4002 to i64
  %4004 = or i64 %3992, %4003
  br label %4005
4005:
  %4006 = phi i64 [ %3979, %3945 ], [ %4004, %3995 ], [ %3992, %3990 ]
  %4007 = icmp eq i64 %4006, 0
  br i1 %4007, label %4217, label %4193
4008:
  %4009 = load i64, ptr %55, align 8
  %4010 = add nsw i64 %4009, 1
  store i64 %4010, ptr %55, align 8
  %4011 = load i64, ptr %54, align 8
  %4012 = load i64, ptr %40, align 8
  %4013 = inttoptr i64 %4011 to ptr
  %4014 = load i64, ptr %4013, align 8
  %4015 = ashr i64 %3900, %4014
  %4016 = shl nsw i64 %4015, 3
  %4017 = add i64 %4011, 16
  %4018 = add i64 %4017, %4016
  %4019 = inttoptr i64 %4018 to ptr
  %4020 = load i64, ptr %4019, align 8
  %4021 = add i64 %4020, 8
  %4022 = inttoptr i64 %4021 to ptr
  %4023 = load i64, ptr %4022, align 8
  %4024 = add nsw i64 %4023, %4020
  %4025 = shl nsw i64 -1, %4014
  %4026 = xor i64 %4025, -1
  %4027 = and i64 %3900, %4026
  %4028 = inttoptr i64 %4020 to ptr
  %4029 = load i64, ptr %4028, align 8
  %4030 = mul nsw i64 %4029, %4027
  %4031 = add nsw i64 %4024, %4030
  %4032 = icmp slt i64 %4012, 1
  br i1 %4032, label %4217, label %4033
4033:
  %4034 = add i64 %4020, 16
  br label %4035
4035:
  %4036 = phi i64 [ 0, %4033 ], [ %4065, %4035 ]
  %4037 = phi i64 [ 0, %4033 ], [ %4038, %4035 ]
  %4038 = add nuw nsw i64 %4037, 1
  %4039 = shl i64 %4037, 3
  %4040 = add i64 %4034, %4039
  %4041 = inttoptr i64 %4040 to ptr
  %4042 = load i64, ptr %4041, align 8
  %4043 = and i64 %4042, 15
  %4044 = lshr i64 %4042, 4
  %4045 = lshr i64 %4042, 7
  %4046 = and i64 %4045, 33554431
  %4047 = add nsw i64 %4031, %4046
  %4048 = inttoptr i64 %4047 to ptr
  %4049 = load i64, ptr %4048, align 1
  %4050 = and i64 %4044, 7
  %4051 = ashr i64 %4049, %4050
  %4052 = shl nsw i64 -1, %4043
  %4053 = xor i64 %4052, -1
  %4054 = and i64 %4051, %4053
  %4055 = ashr i64 %4042, 32
  %4056 = add nsw i64 %4054, %4055
  %4057 = shl nsw i64 %4056, 3
  %4058 = add i64 %4057, %4020
  %4059 = inttoptr i64 %4058 to ptr
  %4060 = load i64, ptr %4059, align 8
  %4061 = add i64 %4039, %3837
  %4062 = inttoptr i64 %4061 to ptr
  %4063 = load i64, ptr %4062, align 8
  %4064 = xor i64 %4063, %4060
  %4065 = or i64 %4064, %4036
  %4066 = icmp eq i64 %4038, %4012
  br i1 %4066, label %4067, label %4035
4067:
  %4068 = icmp eq i64 %4065, 0
  br i1 %4068, label %4217, label %4193
4069:
  %4070 = add nsw i64 %3897, 8
  %4071 = load i64, ptr %40, align 8
  %4072 = icmp sgt i64 %4071, 3
  br i1 %4072, label %4073, label %4144
4073:
  %4074 = tail call i64 @llvm.usub.sat.i64(i64 %4071, i64 12)
  %4075 = icmp samesign ult i64 %4071, 13
  br i1 %4075, label %4109, label %4076
4076:
  %4077 = phi i64 [ %4107, %4076 ], [ 0, %4073 ]
  %4078 = phi i64 [ %4106, %4076 ], [ 0, %4073 ]
  %4079 = shl nsw i64 %4077, 3
  %4080 = add nsw i64 %4079, %4070
  %4081 = add nsw i64 %4079, %3837
  %4082 = inttoptr i64 %4080 to ptr
  %4083 = load <4 x i64>, ptr %4082, align 8
  %4084 = add i64 %4080, 32
  %4085 = inttoptr i64 %4084 to ptr
  %4086 = load <4 x i64>, ptr %4085, align 8
  %4087 = add i64 %4080, 64
  %4088 = inttoptr i64 %4087 to ptr
  %4089 = load <4 x i64>, ptr %4088, align 8
  %4090 = inttoptr i64 %4081 to ptr
  %4091 = load <4 x i64>, ptr %4090, align 8
  %4092 = add i64 %4081, 32
  %4093 = inttoptr i64 %4092 to ptr
  %4094 = load <4 x i64>, ptr %4093, align 8
  %4095 = add i64 %4081, 64
  %4096 = inttoptr i64 %4095 to ptr
  %4097 = load <4 x i64>, ptr %4096, align 8
  %4098 = icmp ne <4 x i64> %4083, %4091
  %4099 = icmp ne <4 x i64> %4086, %4094
  %4100 = or <4 x i1> %4098, %4099
  %4101 = icmp ne <4 x i64> %4089, %4097
  %4102 = or <4 x i1> %4100, %4101
  %4103 = bitcast <4 x i1> %4102 to i4
  %4104 = icmp ne i4 %4103, 0
  %4105 = zext i1 %4104 to i64
  %4106 = or i64 %4078, %4105
  %4107 = add nuw nsw i64 %4077, 12
  %4108 = icmp slt i64 %4107, %4074
  br i1 %4108, label %4076, label %4109
4109:
  %4110 = phi i64 [ 0, %4073 ], [ %4106, %4076 ]
  %4111 = shl nsw i64 %4074, 3
  %4112 = add nsw i64 %4111, %4070
  %4113 = add nsw i64 %4111, %3837
  %4114 = sub nsw i64 %4071, %4074
  %4115 = add nsw i64 %4114, -4
  %4116 = inttoptr i64 %4112 to ptr
  %4117 = load <4 x i64>, ptr %4116, align 8
  %4118 = shl i64 %4115, 2
  %4119 = and i64 %4118, -8
  %4120 = add i64 %4119, %4112
  %4121 = inttoptr i64 %4120 to ptr
  %4122 = load <4 x i64>, ptr %4121, align 8
  %4123 = shl i64 %4115, 3
  %4124 = add i64 %4123, %4112
  %4125 = inttoptr i64 %4124 to ptr
  %4126 = load <4 x i64>, ptr %4125, align 8
  %4127 = inttoptr i64 %4113 to ptr
  %4128 = load <4 x i64>, ptr %4127, align 8
  %4129 = add i64 %4119, %4113
  %4130 = inttoptr i64 %4129 to ptr
  %4131 = load <4 x i64>, ptr %4130, align 8
  %4132 = add i64 %4123, %4113
  %4133 = inttoptr i64 %4132 to ptr
  %4134 = load <4 x i64>, ptr %4133, align 8
  %4135 = icmp ne <4 x i64> %4117, %4128
  %4136 = icmp ne <4 x i64> %4122, %4131
  %4137 = or <4 x i1> %4135, %4136
  %4138 = icmp ne <4 x i64> %4126, %4134
  %4139 = or <4 x i1> %4137, %4138
  %4140 = bitcast <4 x i1> %4139 to i4
  %4141 = icmp ne i4 %4140, 0
  %4142 = zext i1 %4141 to i64
  %4143 = or i64 %4110, %4142
  br label %4169
4144:
  %4145 = and i64 %4071, 2
  %4146 = icmp eq i64 %4145, 0
  br i1 %4146, label %4154, label %4147
4147:
  %4148 = inttoptr i64 %4070 to ptr
  %4149 = load <2 x i64>, ptr %4148, align 8
  %4150 = load <2 x i64>, ptr %3840, align 8
  %4151 = icmp ne <2 x i64> %4149, %4150
  %4152 = bitcast <2 x i1> %4151 to i2
  %4153 = zext i2 %4152 to i64
  br label %4154
4154:
  %4155 = phi i64 [ 16, %4147 ], [ 0, %4144 ]
  %4156 = phi i64 [ %4153, %4147 ], [ 0, %4144 ]
  %4157 = and i64 %4071, 1
  %4158 = icmp eq i64 %4157, 0
  br i1 %4158, label %4169, label %4159
4159:
  %4160 = add i64 %4155, %4070
  %4161 = inttoptr i64 %4160 to ptr
  %4162 = load i64, ptr %4161, align 8
  %4163 = add i64 %4155, %3837
  %4164 = inttoptr i64 %4163 to ptr
  %4165 = load i64, ptr %4164, align 8
  %4166 = icmp ne i64 %4162, %4165
  %4167 = zext i1 %4166 to i64
  %4168 = or i64 %4156, %4167
  br label %4169
4169:
  %4170 = phi i64 [ %4143, %4109 ], [ %4168, %4159 ], [ %4156, %4154 ]
  %4171 = icmp eq i64 %4170, 0
  br i1 %4171, label %4172, label %4193
4172:
  %4173 = inttoptr i64 %3897 to ptr
  %4174 = load i32, ptr %4173, align 4
  %4175 = load i32, ptr %3834, align 4
  %4176 = icmp ugt i32 %4174, %4175
  br i1 %4176, label %4177, label %4217
4177:
  %4178 = cmpxchg ptr %3885, i64 %3884, i64 %3851 acq_rel acquire, align 8
  %4179 = extractvalue { i64, i1 } %4178, 1
  br i1 %4179, label %4182, label %4180
4180:
  %4181 = phi i64 [ %3886, %4177 ], [ %3865, %3864 ]
  br label %3859
4182:
  %4183 = add i64 %3897, 4
  %4184 = inttoptr i64 %4183 to ptr
  store i32 0, ptr %4184, align 4
  %4185 = load i64, ptr %59, align 8
  %4186 = load i64, ptr %57, align 8
  %4187 = lshr i64 %3895, %4186
  %4188 = shl nuw nsw i64 %4187, 6
  %4189 = add i64 %4185, 16
  %4190 = add i64 %4189, %4188
  %4191 = inttoptr i64 %4190 to ptr
  %4192 = atomicrmw add ptr %4191, i64 1 acq_rel, align 8
  br label %4205
4193:
  %4194 = load i64, ptr %45, align 8
  %4195 = add nsw i64 %3886, 8
  %4196 = sub i64 %4195, %4194
  %4197 = load i64, ptr %46, align 8
  %4198 = shl i64 64, %4197
  %4199 = add nsw i64 %4198, -1
  %4200 = and i64 %4199, %4196
  %4201 = add nsw i64 %4200, %4194
  %4202 = inttoptr i64 %4201 to ptr
  %4203 = load atomic i64, ptr %4202 acquire, align 8
  %4204 = icmp eq i64 %4203, 0
  br i1 %4204, label %3864, label %3883
4205:
  %4206 = add nsw i64 %3822, 1
  %4207 = and i64 %4206, %4234
  %4208 = icmp eq i64 %4207, 0
  br i1 %4208, label %4209, label %4217
4209:
  %4210 = load i64, ptr %59, align 8
  %4211 = load i64, ptr %57, align 8
  %4212 = ashr i64 %3822, %4211
  %4213 = shl nsw i64 %4212, 6
  %4214 = add i64 %4210, 8
  %4215 = add i64 %4214, %4213
  %4216 = inttoptr i64 %4215 to ptr
  store i64 %2181, ptr %4216, align 8
  br label %4217
4217:
  %4218 = phi i64 [ -1, %4209 ], [ %4206, %4205 ], [ %3822, %4067 ], [ %3822, %4005 ], [ %3822, %4008 ], [ %3822, %4172 ]
  %4219 = icmp eq i64 %3800, 0
  br i1 %4219, label %4220, label %3794
4220:
  %4221 = phi i64 [ %3783, %3792 ], [ %3783, %3782 ], [ %4218, %4217 ]
  %4222 = icmp sgt i64 %3784, 1
  br i1 %4222, label %3782, label %4223
4223:
  %4224 = phi i64 [ %2804, %4226 ], [ %2804, %3781 ], [ %4221, %4220 ]
  %4225 = icmp sgt i64 %4224, -1
  br i1 %4225, label %4284, label %4295
4226:
  %4227 = urem i64 %2805, 60
  %4228 = icmp ne i64 %4227, 0
  %4229 = udiv i64 %2805, 60
  %4230 = zext i1 %4228 to i64
  %4231 = add nuw nsw i64 %4229, %4230
  %4232 = icmp eq i64 %4231, 0
  br i1 %4232, label %4223, label %4233
4233:
  %4234 = add nsw i64 %2181, -1
  br label %3782
4235:
  %4236 = phi i64 [ %4282, %4235 ], [ 0, %3782 ]
  %4237 = phi i64 [ %4239, %4235 ], [ %3790, %3782 ]
  %4238 = phi i64 [ %4240, %4235 ], [ %3785, %3782 ]
  %4239 = add nsw i64 %4237, -1
  %4240 = add i64 %4238, 1
  %4241 = shl i64 %4238, 3
  %4242 = add i64 %4241, %2178
  %4243 = inttoptr i64 %4242 to ptr
  %4244 = load i64, ptr %4243, align 8
  %4245 = and i64 %4244, -2
  %4246 = shl i64 %4238, 2
  %4247 = add i64 %4246, %2177
  %4248 = inttoptr i64 %4247 to ptr
  %4249 = load i32, ptr %4248, align 4
  %4250 = shl i64 %4244, 3
  %4251 = and i64 %4250, 8
  %4252 = sub nsw i64 %4245, %4251
  %4253 = inttoptr i64 %4252 to ptr
  %4254 = load i32, ptr %4253, align 4
  %4255 = icmp ult i32 %4249, %4254
  %4256 = and i64 %4244, 1
  %4257 = select i1 %4255, i64 %4256, i64 0
  %4258 = icmp eq i64 %4245, %2175
  %4259 = mul nsw i64 %4238, 24
  %4260 = add nsw i64 %4259, %2176
  %4261 = inttoptr i64 %4245 to ptr
  %4262 = load <2 x i64>, ptr %4261, align 8
  %4263 = inttoptr i64 %4260 to ptr
  %4264 = load <2 x i64>, ptr %4263, align 8
  %4265 = icmp ne <2 x i64> %4262, %4264
  %4266 = bitcast <2 x i1> %4265 to i2
  %4267 = add i64 %4245, 16
  %4268 = inttoptr i64 %4267 to ptr
  %4269 = load i64, ptr %4268, align 8
  %4270 = add i64 %4260, 16
  %4271 = inttoptr i64 %4270 to ptr
  %4272 = load i64, ptr %4271, align 8
  %4273 = icmp ne i64 %4269, %4272
  %4274 = zext i1 %4273 to i2
  %4275 = or i2 %4274, %4266
  %4276 = icmp ne i2 %4275, 0
  %4277 = or i1 %4258, %4276
  %4278 = zext i1 %4277 to i64
  %4279 = or i64 %4257, %4278
  %4280 = sub nsw i64 %4238, %3785
  %4281 = shl nuw i64 %4279, %4280
  %4282 = or i64 %4281, %4236
  %4283 = icmp samesign ugt i64 %4237, 1
  br i1 %4283, label %4235, label %3792
4284:
  %4285 = phi i64 [ %3730, %3729 ], [ %3244, %3243 ], [ %2748, %2747 ], [ %4224, %4223 ]
  %4286 = load i64, ptr %59, align 8
  %4287 = load i64, ptr %57, align 8
  %4288 = lshr i64 %4285, %4287
  %4289 = shl nsw i64 %4288, 6
  %4290 = add nsw i64 %2181, -1
  %4291 = and i64 %4285, %4290
  %4292 = add i64 %4286, 8
  %4293 = add i64 %4292, %4289
  %4294 = inttoptr i64 %4293 to ptr
  store i64 %4291, ptr %4294, align 8
  br label %4295
4295:
  %4296 = phi i64 [ %3730, %3729 ], [ %2748, %2747 ], [ %3244, %3243 ], [ %4224, %4223 ], [ %4285, %4284 ]
  store i64 %4296, ptr %18, align 8
  %4297 = icmp eq i64 %1916, 0
  br i1 %4297, label %71, label %79
}
declare i64 @llvm.cttz.i64(i64, i1 immarg)
declare i64 @llvm.ctpop.i64(i64)
declare void @llvm.prefetch.p0(ptr readonly, i32 immarg, i32 immarg, i32 immarg)
define i64 @expand_chunks(ptr %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  call fastcc void @0(ptr %4, ptr %0, i64 %2)
  %5 = load i64, ptr %4, align 8
  ret i64 %5
}
define noundef i64 @commit_chunks(ptr %0, i64 %1, i64 %2) nounwind {
  %4 = inttoptr i64 %2 to ptr
  br label %41
5:
  %6 = add i64 %2, 8
  %7 = inttoptr i64 %6 to ptr
  %8 = load i64, ptr %7, align 8
  %9 = add i64 %2, 256
  %10 = inttoptr i64 %9 to ptr
  %11 = add i64 %2, 16
  %12 = inttoptr i64 %11 to ptr
  %13 = atomicrmw add ptr %10, i64 1 acq_rel, align 8
  %14 = load i64, ptr %12, align 8
  %15 = icmp slt i64 %13, %14
  br i1 %15, label %16, label %377
16:
  %17 = add i64 %8, 8
  %18 = add i64 %2, 48
  %19 = inttoptr i64 %18 to ptr
  %20 = add i64 %2, 32
  %21 = inttoptr i64 %20 to ptr
  %22 = getelementptr i8, ptr %0, i64 96
  %23 = getelementptr i8, ptr %0, i64 104
  %24 = getelementptr i8, ptr %0, i64 64
  %25 = getelementptr i8, ptr %0, i64 88
  %26 = getelementptr i8, ptr %0, i64 128
  %27 = add i64 %2, 24
  %28 = inttoptr i64 %27 to ptr
  %29 = getelementptr i8, ptr %0, i64 432
  %30 = add i64 %2, 40
  %31 = inttoptr i64 %30 to ptr
  %32 = getelementptr i8, ptr %0, i64 56
  %33 = getelementptr i8, ptr %0, i64 384
  %34 = getelementptr i8, ptr %0, i64 408
  %35 = getelementptr i8, ptr %0, i64 416
  %36 = getelementptr i8, ptr %0, i64 24
  %37 = getelementptr i8, ptr %0, i64 400
  %38 = getelementptr i8, ptr %0, i64 16
  %39 = getelementptr i8, ptr %0, i64 336
  %40 = getelementptr i8, ptr %0, i64 344
  br label %55
41:
  %42 = phi i64 [ 7, %3 ], [ %43, %41 ]
  %43 = add nuw nsw i64 %42, 1
  %44 = load i64, ptr %4, align 8
  %45 = shl i64 %42, 3
  %46 = add i64 %44, %45
  %47 = inttoptr i64 %46 to ptr
  %48 = load i64, ptr %47, align 8
  %49 = getelementptr i64, ptr %0, i64 %42
  store i64 %48, ptr %49, align 8
  %50 = icmp eq i64 %43, 17
  br i1 %50, label %5, label %41
51:
  %52 = atomicrmw add ptr %10, i64 1 acq_rel, align 8
  %53 = load i64, ptr %12, align 8
  %54 = icmp slt i64 %52, %53
  br i1 %54, label %55, label %377
55:
  %56 = phi i64 [ %13, %16 ], [ %52, %51 ]
  %57 = shl i64 %56, 3
  %58 = add i64 %57, %8
  %59 = inttoptr i64 %58 to ptr
  %60 = load i64, ptr %59, align 8
  %61 = add i64 %17, %57
  %62 = inttoptr i64 %61 to ptr
  %63 = load i64, ptr %62, align 8
  %64 = sub i64 %63, %60
  %65 = icmp slt i64 %64, 1
  br i1 %65, label %51, label %66
66:
  %67 = phi i64 [ %69, %375 ], [ %64, %55 ]
  %68 = phi i64 [ %70, %375 ], [ %60, %55 ]
  %69 = add nsw i64 %67, -1
  %70 = add i64 %68, 1
  %71 = shl i64 %68, 3
  %72 = load i64, ptr %19, align 8
  %73 = add i64 %72, %71
  %74 = inttoptr i64 %73 to ptr
  %75 = load i64, ptr %74, align 8
  %76 = load i64, ptr %21, align 8
  %77 = shl i64 %75, %76
  %78 = load i64, ptr %0, align 8
  %79 = load i64, ptr %22, align 8
  %80 = load i64, ptr %24, align 8
  %81 = load i64, ptr %25, align 8
  %82 = load i64, ptr %26, align 8
  %83 = load i64, ptr %28, align 8
  %84 = load i64, ptr %29, align 8
  %85 = load i64, ptr %31, align 8
  %86 = ashr exact i64 %77, %76
  %87 = shl nsw i64 %86, 6
  %88 = add nsw i64 %85, %87
  %89 = add i64 %88, 8
  %90 = inttoptr i64 %89 to ptr
  %91 = load i64, ptr %90, align 8
  %92 = icmp slt i64 %91, 1
  br i1 %92, label %93, label %97
93:
  %94 = add i64 %88, 24
  %95 = inttoptr i64 %94 to ptr
  %96 = load i64, ptr %95, align 8
  br label %163
97:
  %98 = load i64, ptr %23, align 8
  %99 = shl i64 %78, 3
  %100 = add i64 %99, 8
  %101 = sub nsw i64 64, %98
  br label %181
102:
  %103 = add i64 %88, 24
  %104 = inttoptr i64 %103 to ptr
  %105 = load i64, ptr %104, align 8
  %106 = add nsw i64 %105, %200
  %107 = icmp eq i64 %200, 0
  br i1 %107, label %163, label %108
108:
  %109 = icmp sgt i64 %78, 3
  %110 = and i64 %78, 2
  %111 = icmp eq i64 %110, 0
  %112 = and i64 %78, 1
  %113 = icmp eq i64 %112, 0
  br label %202
114:
  %115 = phi i64 [ %119, %114 ], [ %233, %239 ]
  %116 = sub i64 %115, %240
  %117 = add i64 %116, 8
  %118 = and i64 %117, %243
  %119 = add nsw i64 %118, %240
  %120 = inttoptr i64 %119 to ptr
  %121 = load i64, ptr %120, align 8
  %122 = icmp eq i64 %121, %237
  br i1 %122, label %123, label %114
123:
  %124 = phi ptr [ %234, %202 ], [ %120, %114 ]
  %125 = icmp slt i64 %204, %82
  br i1 %125, label %126, label %161
126:
  %127 = or i64 %216, %206
  store i64 %127, ptr %124, align 8
  %128 = add nsw i64 %213, 8
  %129 = mul nsw i64 %204, %99
  %130 = add nsw i64 %129, %80
  br i1 %109, label %131, label %142
131:
  %132 = phi i64 [ %139, %131 ], [ 0, %126 ]
  %133 = shl nsw i64 %132, 3
  %134 = add nsw i64 %133, %128
  %135 = add nsw i64 %133, %130
  %136 = inttoptr i64 %134 to ptr
  %137 = load <4 x i64>, ptr %136, align 8
  %138 = inttoptr i64 %135 to ptr
  store <4 x i64> %137, ptr %138, align 8
  %139 = add nuw nsw i64 %132, 4
  %140 = add nuw nsw i64 %132, 8
  %141 = icmp sgt i64 %140, %78
  br i1 %141, label %142, label %131
142:
  %143 = phi i64 [ 0, %126 ], [ %139, %131 ]
  br i1 %111, label %152, label %144
144:
  %145 = shl nsw i64 %143, 3
  %146 = add nsw i64 %145, %128
  %147 = add nsw i64 %145, %130
  %148 = inttoptr i64 %146 to ptr
  %149 = load <2 x i64>, ptr %148, align 8
  %150 = inttoptr i64 %147 to ptr
  store <2 x i64> %149, ptr %150, align 8
  %151 = add nsw i64 %143, 2
  br label %152
152:
  %153 = phi i64 [ %151, %144 ], [ %143, %142 ]
  br i1 %113, label %244, label %154
154:
  %155 = shl i64 %153, 3
  %156 = add i64 %155, %128
  %157 = inttoptr i64 %156 to ptr
  %158 = load i64, ptr %157, align 8
  %159 = add i64 %155, %130
  %160 = inttoptr i64 %159 to ptr
  store i64 %158, ptr %160, align 8
  br label %244
161:
  %162 = or disjoint i64 %216, 1
  store i64 %162, ptr %124, align 8
  br label %179
163:
  %164 = phi i64 [ %96, %93 ], [ %106, %102 ], [ %106, %179 ]
  %165 = phi i64 [ %96, %93 ], [ %105, %102 ], [ %105, %179 ]
  %166 = load i64, ptr %32, align 8
  %167 = icmp eq i64 %166, 0
  br i1 %167, label %375, label %168
168:
  %169 = load i64, ptr %33, align 8
  %170 = inttoptr i64 %169 to ptr
  %171 = load i64, ptr %170, align 8
  %172 = icmp eq i64 %171, 0
  br i1 %172, label %173, label %375
173:
  %174 = tail call i64 @llvm.smin.i64(i64 %82, i64 %164)
  %175 = load i64, ptr %0, align 8
  %176 = shl nsw i64 %175, 3
  %177 = sub i64 %174, %165
  %178 = icmp slt i64 %177, 1
  br i1 %178, label %375, label %368
179:
  %180 = icmp samesign ugt i64 %203, 1
  br i1 %180, label %202, label %163
181:
  %182 = phi i64 [ 0, %97 ], [ %200, %181 ]
  %183 = phi i64 [ %91, %97 ], [ %185, %181 ]
  %184 = phi i64 [ %77, %97 ], [ %186, %181 ]
  %185 = add nsw i64 %183, -1
  %186 = add i64 %184, 1
  %187 = mul i64 %184, %100
  %188 = add i64 %187, %83
  %189 = inttoptr i64 %188 to ptr
  %190 = load i64, ptr %189, align 8
  %191 = lshr i64 %190, %101
  %192 = shl nsw i64 %191, 6
  %193 = add nsw i64 %192, %79
  %194 = inttoptr i64 %193 to ptr
  tail call void @llvm.prefetch.p0(ptr %194, i32 0, i32 3, i32 1)
  %195 = shl i64 %182, 3
  %196 = add i64 %195, %84
  %197 = inttoptr i64 %196 to ptr
  store i64 %184, ptr %197, align 8
  %198 = icmp ugt i64 %190, 4294967295
  %199 = zext i1 %198 to i64
  %200 = add nuw nsw i64 %182, %199
  %201 = icmp samesign ugt i64 %183, 1
  br i1 %201, label %181, label %102
202:
  %203 = phi i64 [ %200, %108 ], [ %205, %179 ]
  %204 = phi i64 [ %105, %108 ], [ %206, %179 ]
  %205 = add nsw i64 %203, -1
  %206 = add i64 %204, 1
  %207 = sub nsw i64 %204, %105
  %208 = shl i64 %207, 3
  %209 = add i64 %208, %84
  %210 = inttoptr i64 %209 to ptr
  %211 = load i64, ptr %210, align 8
  %212 = mul nsw i64 %211, %100
  %213 = add nsw i64 %212, %83
  %214 = inttoptr i64 %213 to ptr
  %215 = load i64, ptr %214, align 8
  %216 = and i64 %215, -4294967296
  %217 = lshr i64 %216, %101
  %218 = shl nsw i64 %217, 6
  %219 = add nsw i64 %218, %79
  %220 = inttoptr i64 %219 to ptr
  %221 = load <16 x i32>, ptr %220, align 64
  %222 = shufflevector <16 x i32> %221, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %223 = lshr i64 %215, 32
  %224 = trunc nuw i64 %223 to i32
  %225 = insertelement <8 x i32> poison, i32 %224, i64 0
  %226 = shufflevector <8 x i32> %225, <8 x i32> poison, <8 x i32> zeroinitializer
  %227 = icmp eq <8 x i32> %222, %226
  %228 = bitcast <8 x i1> %227 to i8
  %229 = or i8 %228, -128
  %230 = tail call i8 @llvm.cttz.i8(i8 %229, i1 true)
  %231 = shl nuw nsw i8 %230, 3
  %232 = zext nneg i8 %231 to i64
  %233 = add nsw i64 %219, %232
  %234 = inttoptr i64 %233 to ptr
  %235 = load i64, ptr %234, align 8
  %236 = add nsw i64 %211, 4026531841
  %237 = or i64 %216, %236
  %238 = icmp eq i64 %235, %237
  br i1 %238, label %123, label %239
239:
  %240 = load i64, ptr %22, align 8
  %241 = load i64, ptr %23, align 8
  %242 = shl i64 64, %241
  %243 = add nsw i64 %242, -1
  br label %114
244:
  %245 = load i32, ptr %214, align 4
  %246 = shl i64 %204, 2
  %247 = add i64 %246, %81
  %248 = inttoptr i64 %247 to ptr
  store i32 %245, ptr %248, align 4
  br label %179
249:
  %250 = phi i64 [ %252, %366 ], [ %373, %368 ]
  %251 = phi i64 [ %253, %366 ], [ %165, %368 ]
  %252 = add nsw i64 %250, -1
  %253 = add i64 %251, 60
  %254 = icmp slt i64 %253, %174
  %255 = sub nsw i64 %174, %251
  %256 = select i1 %254, i64 60, i64 %255
  %257 = load i64, ptr %34, align 8
  %258 = icmp eq i64 %257, 0
  br i1 %258, label %267, label %259
259:
  %260 = load i64, ptr %24, align 8
  %261 = mul nsw i64 %251, %176
  %262 = add nsw i64 %260, %261
  %263 = load i64, ptr %32, align 8
  %264 = load i64, ptr %35, align 8
  %265 = inttoptr i64 %257 to ptr
  %266 = tail call i64 %265(i64 %262, i64 %256, i64 %263, i64 %264)
  br label %270
267:
  %268 = shl nsw i64 -1, %256
  %269 = xor i64 %268, -1
  br label %270
270:
  %271 = phi i64 [ %266, %259 ], [ %269, %267 ]
  %272 = icmp eq i64 %271, 0
  br i1 %272, label %366, label %273
273:
  %274 = phi i64 [ %278, %364 ], [ %271, %270 ]
  %275 = tail call i64 @llvm.cttz.i64(i64 %274, i1 true)
  %276 = add nsw i64 %275, %251
  %277 = add nsw i64 %274, -1
  %278 = and i64 %277, %274
  %279 = load i64, ptr %24, align 8
  %280 = mul nsw i64 %276, %176
  %281 = add nsw i64 %280, %279
  %282 = load i64, ptr %25, align 8
  %283 = shl i64 %276, 2
  %284 = add i64 %283, %282
  %285 = inttoptr i64 %284 to ptr
  %286 = load i32, ptr %285, align 4
  %287 = load i64, ptr %36, align 8
  %288 = icmp eq i64 %287, 0
  %289 = icmp eq i32 %286, -1
  %290 = select i1 %288, i1 true, i1 %289
  br i1 %290, label %291, label %293
291:
  %292 = load i64, ptr %32, align 8
  br label %309
293:
  %294 = zext i32 %286 to i64
  %295 = shl nuw nsw i64 %294, 3
  %296 = load i64, ptr %0, align 8
  %297 = mul nsw i64 %295, %296
  %298 = add nsw i64 %297, %279
  %299 = load i64, ptr %32, align 8
  %300 = icmp eq i64 %298, 0
  br i1 %300, label %309, label %301
301:
  %302 = load i64, ptr %37, align 8
  %303 = load i64, ptr %38, align 8
  %304 = icmp eq i64 %302, %303
  br i1 %304, label %305, label %309
305:
  %306 = inttoptr i64 %287 to ptr
  %307 = tail call i64 %306(i64 %281, i64 %298)
  %308 = and i64 %307, %299
  br label %309
309:
  %310 = phi i64 [ %298, %305 ], [ %298, %301 ], [ 0, %293 ], [ 0, %291 ]
  %311 = phi i64 [ %308, %305 ], [ %299, %301 ], [ %299, %293 ], [ %292, %291 ]
  %312 = icmp eq i64 %311, 0
  br i1 %312, label %364, label %313
313:
  %314 = load i64, ptr %37, align 8
  %315 = load i64, ptr %35, align 8
  %316 = inttoptr i64 %314 to ptr
  %317 = tail call i64 %316(i64 %281, i64 %310, i64 %311, i64 %315)
  %318 = icmp eq i64 %317, 0
  br i1 %318, label %364, label %319
319:
  %320 = add nsw i64 %276, 1
  br label %321
321:
  %322 = phi i64 [ %361, %360 ], [ %317, %319 ]
  %323 = phi i64 [ %362, %360 ], [ 0, %319 ]
  %324 = and i64 %322, 1
  %325 = icmp eq i64 %324, 0
  br i1 %325, label %360, label %326
326:
  %327 = load i64, ptr %39, align 8
  %328 = shl i64 %323, 3
  %329 = add i64 %327, %328
  %330 = inttoptr i64 %329 to ptr
  %331 = load i64, ptr %330, align 8
  %332 = icmp slt i64 %331, 1
  br i1 %332, label %358, label %333
333:
  %334 = add nsw i64 %331, -1
  %335 = load i64, ptr %24, align 8
  %336 = load i64, ptr %0, align 8
  %337 = shl nsw i64 %336, 3
  %338 = mul nsw i64 %337, %276
  %339 = add nsw i64 %338, %335
  %340 = mul nsw i64 %337, %334
  %341 = add nsw i64 %340, %335
  %342 = tail call i64 @llvm.smax.i64(i64 %336, i64 0)
  br label %343
343:
  %344 = phi i64 [ 0, %333 ], [ %349, %348 ]
  %345 = icmp eq i64 %344, %342
  br i1 %345, label %359, label %348
346:
  %347 = icmp ult i64 %353, %356
  br i1 %347, label %358, label %359
348:
  %349 = add nuw i64 %344, 1
  %350 = shl i64 %344, 3
  %351 = add i64 %339, %350
  %352 = inttoptr i64 %351 to ptr
  %353 = load i64, ptr %352, align 8
  %354 = add i64 %341, %350
  %355 = inttoptr i64 %354 to ptr
  %356 = load i64, ptr %355, align 8
  %357 = icmp eq i64 %353, %356
  br i1 %357, label %343, label %346
358:
  store i64 %320, ptr %330, align 8
  br label %359
359:
  store i64 1, ptr %40, align 8
  br label %360
360:
  %361 = ashr i64 %322, 1
  %362 = add nuw nsw i64 %323, 1
  %363 = icmp eq i64 %361, 0
  br i1 %363, label %364, label %321
364:
  %365 = icmp eq i64 %278, 0
  br i1 %365, label %366, label %273
366:
  %367 = icmp sgt i64 %250, 1
  br i1 %367, label %249, label %375
368:
  %369 = urem i64 %177, 60
  %370 = icmp ne i64 %369, 0
  %371 = udiv i64 %177, 60
  %372 = zext i1 %370 to i64
  %373 = add nuw nsw i64 %371, %372
  %374 = icmp eq i64 %373, 0
  br i1 %374, label %375, label %249
375:
  %376 = icmp sgt i64 %67, 1
  br i1 %376, label %66, label %51
377:
  ret i64 0
}
define noundef i64 @append(ptr %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5, i64 %6) nounwind {
  %8 = inttoptr i64 %2 to ptr
  br label %19
9:
  %10 = load i64, ptr %0, align 8
  %11 = getelementptr i8, ptr %0, i64 240
  %12 = load i64, ptr %11, align 8
  %13 = sub i64 %6, %5
  %14 = icmp sgt i64 %13, 0
  %15 = icmp eq i64 %12, 0
  %16 = icmp sgt i64 %12, 0
  %17 = xor i1 %14, %16
  %18 = select i1 %15, i1 true, i1 %17
  br i1 %18, label %412, label %88
19:
  %20 = phi i64 [ 7, %7 ], [ %21, %19 ]
  %21 = add nuw nsw i64 %20, 1
  %22 = load i64, ptr %8, align 8
  %23 = shl i64 %20, 3
  %24 = add i64 %22, %23
  %25 = inttoptr i64 %24 to ptr
  %26 = load i64, ptr %25, align 8
  %27 = getelementptr i64, ptr %0, i64 %20
  store i64 %26, ptr %27, align 8
  %28 = icmp eq i64 %21, 17
  br i1 %28, label %9, label %19
29:
  %30 = icmp sgt i64 %32, 1
  br i1 %30, label %31, label %412
31:
  %32 = phi i64 [ %95, %97 ], [ %34, %29 ]
  %33 = phi i64 [ %5, %97 ], [ %35, %29 ]
  %34 = add nsw i64 %32, -1
  %35 = add i64 %33, %12
  %36 = load i64, ptr %11, align 8
  %37 = sub nsw i64 %6, %33
  %38 = tail call i64 @llvm.smin.i64(i64 %37, i64 %36)
  %39 = load i64, ptr %98, align 8
  %40 = add nsw i64 %39, %33
  %41 = mul nsw i64 %33, %99
  %42 = add nsw i64 %41, %3
  %43 = load i64, ptr %100, align 8
  %44 = load i64, ptr %101, align 8
  %45 = load i64, ptr %102, align 8
  %46 = load i64, ptr %103, align 8
  %47 = icmp sgt i64 %43, 4
  %48 = add i64 %43, -5
  %49 = icmp ult i64 %48, 8
  %50 = icmp slt i64 %38, 1
  br i1 %49, label %107, label %113
51:
  %52 = cmpxchg ptr %409, i64 0, i64 %402 acq_rel acquire, align 8
  %53 = extractvalue { i64, i1 } %52, 1
  br i1 %53, label %72, label %54
54:
  br label %55
55:
  %56 = phi i64 [ %408, %54 ], [ %64, %71 ]
  %57 = load i64, ptr %102, align 8
  %58 = add nsw i64 %56, 8
  %59 = sub i64 %58, %57
  %60 = load i64, ptr %103, align 8
  %61 = shl i64 64, %60
  %62 = add nsw i64 %61, -1
  %63 = and i64 %62, %59
  %64 = add nsw i64 %63, %57
  %65 = inttoptr i64 %64 to ptr
  %66 = load atomic i64, ptr %65 acquire, align 8
  %67 = icmp eq i64 %66, 0
  br i1 %67, label %68, label %71
68:
  %69 = cmpxchg ptr %65, i64 0, i64 %402 acq_rel acquire, align 8
  %70 = extractvalue { i64, i1 } %69, 1
  br i1 %70, label %72, label %71
71:
  br label %55
72:
  %73 = phi i64 [ %408, %51 ], [ %64, %68 ]
  %74 = load i64, ptr %102, align 8
  %75 = load i64, ptr %103, align 8
  %76 = sub nsw i64 64, %75
  %77 = lshr i64 %402, %76
  %78 = shl i64 %77, 6
  %79 = add i64 %74, %78
  %80 = sub i64 %73, %79
  %81 = shl i64 64, %75
  %82 = add nsw i64 %81, -1
  %83 = and i64 %80, %82
  %84 = ashr i64 %83, 6
  %85 = load i64, ptr %106, align 8
  %86 = tail call i64 @llvm.smax.i64(i64 %84, i64 %85)
  store i64 %86, ptr %106, align 8
  %87 = icmp sgt i64 %381, 1
  br i1 %87, label %380, label %29
88:
  %89 = srem i64 %13, %12
  %90 = sub nsw i64 0, %89
  %91 = select i1 %14, i64 %89, i64 %90
  %92 = icmp sgt i64 %91, 0
  %93 = sdiv i64 %13, %12
  %94 = zext i1 %92 to i64
  %95 = add i64 %93, %94
  %96 = icmp sgt i64 %95, 0
  br i1 %96, label %97, label %412
97:
  %98 = getelementptr i8, ptr %0, i64 112
  %99 = shl nsw i64 %10, 3
  %100 = getelementptr i8, ptr %0, i64 424
  %101 = getelementptr i8, ptr %0, i64 248
  %102 = getelementptr i8, ptr %0, i64 96
  %103 = getelementptr i8, ptr %0, i64 104
  %104 = getelementptr i8, ptr %0, i64 64
  %105 = getelementptr i8, ptr %0, i64 88
  %106 = getelementptr i8, ptr %0, i64 144
  br label %31
107:
  br i1 %50, label %337, label %108
108:
  %109 = add nsw i64 %43, -4
  %110 = shl nuw nsw i64 %109, 2
  %111 = and i64 %110, 9223372036854775800
  %112 = shl nuw nsw i64 %109, 3
  br label %262
113:
  br i1 %50, label %337, label %114
114:
  %115 = add nsw i64 %43, -1
  %116 = icmp slt i64 %43, 2
  %117 = and i64 %115, -9223372036854775807
  %118 = icmp eq i64 %117, 1
  %119 = icmp ugt i64 %115, 1
  %120 = zext i1 %119 to i64
  %121 = zext i1 %118 to i64
  %122 = add nuw nsw i64 %121, %120
  %123 = and i64 %43, 1
  %124 = icmp eq i64 %123, 0
  %125 = shl i64 %115, 3
  %126 = tail call i64 @llvm.usub.sat.i64(i64 %43, i64 12)
  %127 = icmp sgt i64 %126, 0
  %128 = shl nsw i64 %126, 3
  %129 = sub nsw i64 %43, %126
  %130 = shl i64 %129, 2
  %131 = and i64 %130, -8
  %132 = add i64 %131, -16
  %133 = shl i64 %43, 3
  %134 = add i64 %133, -32
  %135 = icmp eq i64 %122, 0
  %136 = select i1 %116, i1 true, i1 %135
  br label %309
137:
  br i1 %127, label %138, label %180
138:
  %139 = phi i64 [ %178, %138 ], [ 0, %137 ]
  %140 = phi i64 [ %177, %138 ], [ -7046029254386353131, %137 ]
  %141 = shl nsw i64 %139, 3
  %142 = add nsw i64 %141, %316
  %143 = inttoptr i64 %142 to ptr
  %144 = load <8 x i32>, ptr %143, align 8
  %145 = add i64 %142, 32
  %146 = inttoptr i64 %145 to ptr
  %147 = load <8 x i32>, ptr %146, align 8
  %148 = add i64 %142, 64
  %149 = inttoptr i64 %148 to ptr
  %150 = load <8 x i32>, ptr %149, align 8
  %151 = add <8 x i32> %144, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %152 = bitcast <8 x i32> %151 to <4 x i64>
  %153 = bitcast <8 x i32> %151 to <4 x i64>
  %154 = and <4 x i64> %153, splat (i64 4294967295)
  %155 = lshr <4 x i64> %152, splat (i64 32)
  %156 = mul nuw <4 x i64> %154, %155
  %157 = add <8 x i32> %147, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %158 = bitcast <8 x i32> %157 to <4 x i64>
  %159 = bitcast <8 x i32> %157 to <4 x i64>
  %160 = and <4 x i64> %159, splat (i64 4294967295)
  %161 = lshr <4 x i64> %158, splat (i64 32)
  %162 = mul nuw <4 x i64> %160, %161
  %163 = add <8 x i32> %150, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %164 = bitcast <8 x i32> %163 to <4 x i64>
  %165 = bitcast <8 x i32> %163 to <4 x i64>
  %166 = and <4 x i64> %165, splat (i64 4294967295)
  %167 = lshr <4 x i64> %164, splat (i64 32)
  %168 = mul nuw <4 x i64> %166, %167
  %169 = add <4 x i64> %162, %156
  %170 = add <4 x i64> %169, %168
  %171 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %170)
  %172 = xor i64 %171, %140
  %173 = zext i64 %172 to i128
  %174 = mul nuw i128 %173, 15485907386658061715
  %175 = lshr i128 %174, 64
  %176 = xor i128 %175, %174
  %177 = trunc i128 %176 to i64
  %178 = add nuw nsw i64 %139, 12
  %179 = icmp slt i64 %178, %126
  br i1 %179, label %138, label %180
180:
  %181 = phi i64 [ -7046029254386353131, %137 ], [ %177, %138 ]
  %182 = add nsw i64 %316, %128
  %183 = inttoptr i64 %182 to ptr
  %184 = load <8 x i32>, ptr %183, align 8
  %185 = add i64 %132, %182
  %186 = inttoptr i64 %185 to ptr
  %187 = load <8 x i32>, ptr %186, align 8
  %188 = add i64 %134, %316
  %189 = inttoptr i64 %188 to ptr
  %190 = load <8 x i32>, ptr %189, align 8
  %191 = add <8 x i32> %184, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %192 = bitcast <8 x i32> %191 to <4 x i64>
  %193 = bitcast <8 x i32> %191 to <4 x i64>
  %194 = and <4 x i64> %193, splat (i64 4294967295)
  %195 = lshr <4 x i64> %192, splat (i64 32)
  %196 = mul nuw <4 x i64> %194, %195
  %197 = add <8 x i32> %187, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %198 = bitcast <8 x i32> %197 to <4 x i64>
  %199 = bitcast <8 x i32> %197 to <4 x i64>
  %200 = and <4 x i64> %199, splat (i64 4294967295)
  %201 = lshr <4 x i64> %198, splat (i64 32)
  %202 = mul nuw <4 x i64> %200, %201
  %203 = add <8 x i32> %190, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %204 = bitcast <8 x i32> %203 to <4 x i64>
  %205 = bitcast <8 x i32> %203 to <4 x i64>
  %206 = and <4 x i64> %205, splat (i64 4294967295)
  %207 = lshr <4 x i64> %204, splat (i64 32)
  %208 = mul nuw <4 x i64> %206, %207
  %209 = add <4 x i64> %202, %196
  %210 = add <4 x i64> %209, %208
  %211 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %210)
  %212 = xor i64 %211, %181
  %213 = zext i64 %212 to i128
  %214 = mul nuw i128 %213, 15485907386658061715
  %215 = lshr i128 %214, 64
  %216 = xor i128 %215, %214
  %217 = trunc i128 %216 to i64
  br label %317
218:
  br i1 %136, label %219, label %236
219:
  %220 = phi i64 [ -7046029254386353131, %218 ], [ %258, %238 ]
  br i1 %124, label %226, label %221
221:
  %222 = add i64 %316, %125
  %223 = inttoptr i64 %222 to ptr
  %224 = load i64, ptr %223, align 8
  %225 = xor i64 %224, %220
  br label %226
226:
  %227 = phi i64 [ %225, %221 ], [ %220, %219 ]
  %228 = lshr i64 %227, 32
  %229 = xor i64 %228, %227
  %230 = mul i64 %229, -2960836687051489901
  %231 = lshr i64 %230, 32
  %232 = xor i64 %231, %230
  %233 = mul i64 %232, -2960836687051489901
  %234 = lshr i64 %233, 32
  %235 = xor i64 %234, %233
  br label %317
236:
  %237 = add i64 %316, 8
  br label %238
238:
  %239 = phi i64 [ -7046029254386353131, %236 ], [ %258, %238 ]
  %240 = phi i64 [ 0, %236 ], [ %243, %238 ]
  %241 = phi i64 [ %122, %236 ], [ %242, %238 ]
  %242 = add nsw i64 %241, -1
  %243 = add nuw nsw i64 %240, 2
  %244 = shl i64 %240, 3
  %245 = add i64 %244, %316
  %246 = inttoptr i64 %245 to ptr
  %247 = load i64, ptr %246, align 8
  %248 = xor i64 %247, -2960836687051489901
  %249 = add i64 %237, %244
  %250 = inttoptr i64 %249 to ptr
  %251 = load i64, ptr %250, align 8
  %252 = xor i64 %251, %239
  %253 = zext i64 %248 to i128
  %254 = zext i64 %252 to i128
  %255 = mul nuw i128 %254, %253
  %256 = lshr i128 %255, 64
  %257 = xor i128 %256, %255
  %258 = trunc i128 %257 to i64
  %259 = icmp sgt i64 %241, 1
  br i1 %259, label %238, label %219
260:
  %261 = sub nsw i64 64, %46
  br label %323
262:
  %263 = phi i64 [ %38, %108 ], [ %265, %262 ]
  %264 = phi i64 [ 0, %108 ], [ %266, %262 ]
  %265 = add nsw i64 %263, -1
  %266 = add nuw nsw i64 %264, 1
  %267 = shl i64 %264, 3
  %268 = mul nsw i64 %267, %10
  %269 = add nsw i64 %268, %42
  %270 = inttoptr i64 %269 to ptr
  %271 = load <8 x i32>, ptr %270, align 8
  %272 = add i64 %269, %111
  %273 = inttoptr i64 %272 to ptr
  %274 = load <8 x i32>, ptr %273, align 8
  %275 = add i64 %269, %112
  %276 = inttoptr i64 %275 to ptr
  %277 = load <8 x i32>, ptr %276, align 8
  %278 = add <8 x i32> %271, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %279 = bitcast <8 x i32> %278 to <4 x i64>
  %280 = bitcast <8 x i32> %278 to <4 x i64>
  %281 = and <4 x i64> %280, splat (i64 4294967295)
  %282 = lshr <4 x i64> %279, splat (i64 32)
  %283 = mul nuw <4 x i64> %281, %282
  %284 = add <8 x i32> %274, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %285 = bitcast <8 x i32> %284 to <4 x i64>
  %286 = bitcast <8 x i32> %284 to <4 x i64>
  %287 = and <4 x i64> %286, splat (i64 4294967295)
  %288 = lshr <4 x i64> %285, splat (i64 32)
  %289 = mul nuw <4 x i64> %287, %288
  %290 = add <8 x i32> %277, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %291 = bitcast <8 x i32> %290 to <4 x i64>
  %292 = bitcast <8 x i32> %290 to <4 x i64>
  %293 = and <4 x i64> %292, splat (i64 4294967295)
  %294 = lshr <4 x i64> %291, splat (i64 32)
  %295 = mul nuw <4 x i64> %293, %294
  %296 = add <4 x i64> %289, %283
  %297 = add <4 x i64> %296, %295
  %298 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %297)
  %299 = xor i64 %298, -7046029254386353131
  %300 = zext i64 %299 to i128
  %301 = mul nuw i128 %300, 15485907386658061715
  %302 = lshr i128 %301, 64
  %303 = xor i128 %302, %301
  %304 = trunc i128 %303 to i64
  %305 = or i64 %304, 4294967296
  %306 = add i64 %267, %44
  %307 = inttoptr i64 %306 to ptr
  store i64 %305, ptr %307, align 8
  %308 = icmp samesign ugt i64 %263, 1
  br i1 %308, label %262, label %260
309:
  %310 = phi i64 [ %38, %114 ], [ %312, %317 ]
  %311 = phi i64 [ 0, %114 ], [ %313, %317 ]
  %312 = add nsw i64 %310, -1
  %313 = add nuw nsw i64 %311, 1
  %314 = shl i64 %311, 3
  %315 = mul nsw i64 %314, %10
  %316 = add nsw i64 %315, %42
  br i1 %47, label %137, label %218
317:
  %318 = phi i64 [ %217, %180 ], [ %235, %226 ]
  %319 = or i64 %318, 4294967296
  %320 = add i64 %314, %44
  %321 = inttoptr i64 %320 to ptr
  store i64 %319, ptr %321, align 8
  %322 = icmp samesign ugt i64 %310, 1
  br i1 %322, label %309, label %260
323:
  %324 = phi i64 [ %38, %260 ], [ %326, %323 ]
  %325 = phi i64 [ 0, %260 ], [ %327, %323 ]
  %326 = add nsw i64 %324, -1
  %327 = add nuw nsw i64 %325, 1
  %328 = shl i64 %325, 3
  %329 = add i64 %328, %44
  %330 = inttoptr i64 %329 to ptr
  %331 = load i64, ptr %330, align 8
  %332 = lshr i64 %331, %261
  %333 = shl nsw i64 %332, 6
  %334 = add nsw i64 %333, %45
  %335 = inttoptr i64 %334 to ptr
  tail call void @llvm.prefetch.p0(ptr %335, i32 0, i32 3, i32 1)
  %336 = icmp samesign ugt i64 %324, 1
  br i1 %336, label %323, label %337
337:
  %338 = phi i1 [ true, %107 ], [ true, %113 ], [ false, %323 ]
  %339 = phi i64 [ 0, %107 ], [ 0, %113 ], [ %38, %323 ]
  %340 = load i64, ptr %104, align 8
  %341 = mul nsw i64 %40, %99
  %342 = add nsw i64 %340, %341
  %343 = mul nsw i64 %38, %10
  %344 = icmp sgt i64 %343, 3
  br i1 %344, label %345, label %356
345:
  %346 = phi i64 [ %353, %345 ], [ 0, %337 ]
  %347 = shl nsw i64 %346, 3
  %348 = add nsw i64 %347, %42
  %349 = add nsw i64 %347, %342
  %350 = inttoptr i64 %348 to ptr
  %351 = load <4 x i64>, ptr %350, align 8
  %352 = inttoptr i64 %349 to ptr
  store <4 x i64> %351, ptr %352, align 8
  %353 = add nuw nsw i64 %346, 4
  %354 = add nuw nsw i64 %346, 8
  %355 = icmp sgt i64 %354, %343
  br i1 %355, label %356, label %345
356:
  %357 = phi i64 [ 0, %337 ], [ %353, %345 ]
  %358 = and i64 %343, 2
  %359 = icmp eq i64 %358, 0
  br i1 %359, label %368, label %360
360:
  %361 = shl nsw i64 %357, 3
  %362 = add nsw i64 %361, %42
  %363 = add nsw i64 %361, %342
  %364 = inttoptr i64 %362 to ptr
  %365 = load <2 x i64>, ptr %364, align 8
  %366 = inttoptr i64 %363 to ptr
  store <2 x i64> %365, ptr %366, align 8
  %367 = add nsw i64 %357, 2
  br label %368
368:
  %369 = phi i64 [ %367, %360 ], [ %357, %356 ]
  %370 = and i64 %343, 1
  %371 = icmp eq i64 %370, 0
  br i1 %371, label %379, label %372
372:
  %373 = shl i64 %369, 3
  %374 = add i64 %373, %42
  %375 = inttoptr i64 %374 to ptr
  %376 = load i64, ptr %375, align 8
  %377 = add i64 %373, %342
  %378 = inttoptr i64 %377 to ptr
  store i64 %376, ptr %378, align 8
  br label %379
379:
  br i1 %338, label %29, label %380
380:
  %381 = phi i64 [ %383, %72 ], [ %339, %379 ]
  %382 = phi i64 [ %384, %72 ], [ 0, %379 ]
  %383 = add nsw i64 %381, -1
  %384 = add nuw nsw i64 %382, 1
  %385 = load i64, ptr %105, align 8
  %386 = add nsw i64 %382, %40
  %387 = add nsw i64 %382, %33
  %388 = shl i64 %387, 2
  %389 = add i64 %388, %4
  %390 = inttoptr i64 %389 to ptr
  %391 = load i32, ptr %390, align 4
  %392 = shl i64 %386, 2
  %393 = add i64 %392, %385
  %394 = inttoptr i64 %393 to ptr
  store i32 %391, ptr %394, align 4
  %395 = load i64, ptr %101, align 8
  %396 = shl i64 %382, 3
  %397 = add i64 %395, %396
  %398 = inttoptr i64 %397 to ptr
  %399 = load i64, ptr %398, align 8
  %400 = and i64 %399, -4294967296
  %401 = add nsw i64 %386, 1
  %402 = or i64 %400, %401
  %403 = load i64, ptr %103, align 8
  %404 = sub nsw i64 64, %403
  %405 = lshr i64 %399, %404
  %406 = shl nsw i64 %405, 6
  %407 = load i64, ptr %102, align 8
  %408 = add nsw i64 %406, %407
  %409 = inttoptr i64 %408 to ptr
  %410 = load atomic i64, ptr %409 acquire, align 8
  %411 = icmp eq i64 %410, 0
  br i1 %411, label %51, label %54
412:
  ret i64 0
}
define noundef i64 @collect_counters(ptr %0, i64 %1, ptr %2, i64 %3) nounwind {
  %5 = getelementptr i8, ptr %0, i64 352
  %6 = load i64, ptr %5, align 8
  %7 = getelementptr i8, ptr %2, i64 352
  %8 = load i64, ptr %7, align 8
  %9 = add nsw i64 %8, %6
  store i64 %9, ptr %5, align 8
  store i64 0, ptr %7, align 8
  %10 = getelementptr i8, ptr %0, i64 152
  %11 = load i64, ptr %10, align 8
  %12 = getelementptr i8, ptr %2, i64 152
  %13 = load i64, ptr %12, align 8
  %14 = add nsw i64 %13, %11
  store i64 %14, ptr %10, align 8
  store i64 0, ptr %12, align 8
  %15 = getelementptr i8, ptr %0, i64 144
  %16 = load i64, ptr %15, align 8
  %17 = getelementptr i8, ptr %2, i64 144
  %18 = load i64, ptr %17, align 8
  %19 = tail call i64 @llvm.smax.i64(i64 %18, i64 %16)
  store i64 %19, ptr %15, align 8
  store i64 0, ptr %17, align 8
  %20 = getelementptr i8, ptr %2, i64 328
  %21 = load i64, ptr %20, align 8
  %22 = getelementptr i8, ptr %0, i64 328
  %23 = load i64, ptr %22, align 8
  %24 = inttoptr i64 %23 to ptr
  %25 = load i64, ptr %24, align 8
  %26 = inttoptr i64 %21 to ptr
  %27 = load i64, ptr %26, align 8
  %28 = add nsw i64 %27, %25
  store i64 %28, ptr %24, align 8
  store i64 0, ptr %26, align 8
  %29 = getelementptr i8, ptr %2, i64 376
  %30 = load i64, ptr %29, align 8
  %31 = icmp slt i64 %30, 1
  br i1 %31, label %49, label %32
32:
  %33 = getelementptr i8, ptr %2, i64 320
  %34 = getelementptr i8, ptr %0, i64 320
  br label %35
35:
  %36 = phi i64 [ 0, %32 ], [ %37, %35 ]
  %37 = add nuw nsw i64 %36, 1
  %38 = shl i64 %36, 3
  %39 = load i64, ptr %33, align 8
  %40 = load i64, ptr %34, align 8
  %41 = add i64 %40, %38
  %42 = inttoptr i64 %41 to ptr
  %43 = load i64, ptr %42, align 8
  %44 = add i64 %39, %38
  %45 = inttoptr i64 %44 to ptr
  %46 = load i64, ptr %45, align 8
  %47 = add nsw i64 %46, %43
  store i64 %47, ptr %42, align 8
  store i64 0, ptr %45, align 8
  %48 = icmp eq i64 %37, %30
  br i1 %48, label %49, label %35
49:
  ret i64 0
}
declare i64 @llvm.smin.i64(i64, i64)
declare i64 @llvm.smax.i64(i64, i64)
declare i8 @llvm.cttz.i8(i8, i1 immarg)
declare i64 @llvm.usub.sat.i64(i64, i64)
declare i64 @llvm.vector.reduce.add.v4i64(<4 x i64>)
