; made from 65603c213fc8fb489de686c3480fecad46856b20d892e0e8482a0273896d7f7a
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
  %80 = phi i64 [ 3, %96 ], [ 0, %81 ], [ 0, %75 ], [ %1916, %4352 ]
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
  br i1 %2174, label %2182, label %2818
2182:
  %2183 = shl nsw i64 %2170, 3
  %2184 = load i64, ptr %18, align 8
  %2185 = load i64, ptr %39, align 8
  %2186 = icmp slt i64 %2185, 1
  br i1 %2186, label %2761, label %2764
2187:
  %2188 = phi i64 [ %2184, %2771 ], [ %2759, %2758 ]
  %2189 = phi i64 [ %2769, %2771 ], [ %2191, %2758 ]
  %2190 = phi i64 [ 0, %2771 ], [ %2192, %2758 ]
  %2191 = add nsw i64 %2189, -1
  %2192 = add i64 %2190, 60
  %2193 = load i64, ptr %39, align 8
  %2194 = tail call i64 @llvm.smin.i64(i64 %2193, i64 %2192)
  %2195 = sub i64 %2194, %2190
  %2196 = icmp slt i64 %2195, 1
  br i1 %2196, label %2758, label %2792
2197:
  br i1 %2778, label %2198, label %2231
2198:
  %2199 = phi i64 [ %2228, %2198 ], [ 0, %2197 ]
  %2200 = phi i64 [ %2229, %2198 ], [ 0, %2197 ]
  %2201 = shl nsw i64 %2200, 3
  %2202 = add nsw i64 %2201, %2802
  %2203 = add nsw i64 %2201, %2817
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
  %2230 = icmp slt i64 %2229, %2777
  br i1 %2230, label %2198, label %2231
2231:
  %2232 = phi i64 [ 0, %2197 ], [ %2228, %2198 ]
  %2233 = add nsw i64 %2802, %2779
  %2234 = add nsw i64 %2817, %2779
  %2235 = inttoptr i64 %2233 to ptr
  %2236 = load <4 x i64>, ptr %2235, align 8
  %2237 = add i64 %2233, %2783
  %2238 = inttoptr i64 %2237 to ptr
  %2239 = load <4 x i64>, ptr %2238, align 8
  %2240 = add i64 %2233, %2784
  %2241 = inttoptr i64 %2240 to ptr
  %2242 = load <4 x i64>, ptr %2241, align 8
  %2243 = inttoptr i64 %2234 to ptr
  %2244 = load <4 x i64>, ptr %2243, align 8
  %2245 = add i64 %2234, %2783
  %2246 = inttoptr i64 %2245 to ptr
  %2247 = load <4 x i64>, ptr %2246, align 8
  %2248 = add i64 %2234, %2784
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
  br i1 %2774, label %2269, label %2261
2261:
  %2262 = inttoptr i64 %2802 to ptr
  %2263 = load <2 x i64>, ptr %2262, align 8
  %2264 = inttoptr i64 %2817 to ptr
  %2265 = load <2 x i64>, ptr %2264, align 8
  %2266 = icmp ne <2 x i64> %2263, %2265
  %2267 = bitcast <2 x i1> %2266 to i2
  %2268 = zext i2 %2267 to i64
  br label %2269
2269:
  %2270 = phi i64 [ %2268, %2261 ], [ 0, %2260 ]
  %2271 = phi i64 [ 16, %2261 ], [ 0, %2260 ]
  br i1 %2776, label %2282, label %2272
2272:
  %2273 = add i64 %2271, %2802
  %2274 = inttoptr i64 %2273 to ptr
  %2275 = load i64, ptr %2274, align 8
  %2276 = add i64 %2271, %2817
  %2277 = inttoptr i64 %2276 to ptr
  %2278 = load i64, ptr %2277, align 8
  %2279 = icmp ne i64 %2275, %2278
  %2280 = zext i1 %2279 to i64
  %2281 = or i64 %2270, %2280
  br label %2282
2282:
  %2283 = phi i64 [ %2259, %2231 ], [ %2281, %2272 ], [ %2270, %2269 ]
  %2284 = icmp ne i64 %2283, 0
  %2285 = or i1 %2815, %2284
  %2286 = zext i1 %2285 to i64
  %2287 = or i64 %2814, %2286
  %2288 = sub nsw i64 %2795, %2190
  %2289 = shl nuw i64 %2287, %2288
  %2290 = or i64 %2289, %2793
  %2291 = icmp samesign ugt i64 %2794, 1
  br i1 %2291, label %2792, label %2292
2292:
  %2293 = icmp eq i64 %2290, 0
  br i1 %2293, label %2758, label %2294
2294:
  %2295 = phi i64 [ %2756, %2755 ], [ %2188, %2292 ]
  %2296 = phi i64 [ %2300, %2755 ], [ %2290, %2292 ]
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
  %2329 = mul nsw i64 %2322, %2785
  %2330 = add nsw i64 %2329, %2179
  %2331 = load i64, ptr %49, align 8
  %2332 = add i64 %2331, %2324
  %2333 = inttoptr i64 %2332 to ptr
  %2334 = load i64, ptr %2333, align 8
  %2335 = add nsw i64 %2330, %2786
  %2336 = inttoptr i64 %2335 to ptr
  tail call void @llvm.prefetch.p0(ptr %2336, i32 0, i32 3, i32 1)
  %2337 = load i64, ptr %45, align 8
  %2338 = sub nsw i64 %2334, %2337
  %2339 = shl i64 %2338, 29
  %2340 = and i64 %2339, -4294967296
  %2341 = load i32, ptr %2321, align 4
  %2342 = zext i32 %2341 to i64
  %2343 = or disjoint i64 %2340, %2342
  %2344 = inttoptr i64 %2330 to ptr
  store i64 %2343, ptr %2344, align 8
  %2345 = mul nsw i64 %2298, %2183
  %2346 = add nsw i64 %2345, %2176
  %2347 = add nsw i64 %2330, 8
  br i1 %2171, label %2348, label %2359
2348:
  %2349 = phi i64 [ %2356, %2348 ], [ 0, %2320 ]
  %2350 = shl nsw i64 %2349, 3
  %2351 = add nsw i64 %2350, %2346
  %2352 = add nsw i64 %2350, %2347
  %2353 = inttoptr i64 %2351 to ptr
  %2354 = load <4 x i64>, ptr %2353, align 8
  %2355 = inttoptr i64 %2352 to ptr
  store <4 x i64> %2354, ptr %2355, align 8
  %2356 = add nuw nsw i64 %2349, 4
  %2357 = add nuw nsw i64 %2349, 8
  %2358 = icmp sgt i64 %2357, %2170
  br i1 %2358, label %2359, label %2348
2359:
  %2360 = phi i64 [ 0, %2320 ], [ %2356, %2348 ]
  br i1 %2788, label %2369, label %2361
2361:
  %2362 = shl nsw i64 %2360, 3
  %2363 = add nsw i64 %2362, %2346
  %2364 = add nsw i64 %2362, %2347
  %2365 = inttoptr i64 %2363 to ptr
  %2366 = load <2 x i64>, ptr %2365, align 8
  %2367 = inttoptr i64 %2364 to ptr
  store <2 x i64> %2366, ptr %2367, align 8
  %2368 = add nsw i64 %2360, 2
  br label %2369
2369:
  %2370 = phi i64 [ %2368, %2361 ], [ %2360, %2359 ]
  br i1 %2790, label %2378, label %2371
2371:
  %2372 = shl i64 %2370, 3
  %2373 = add i64 %2372, %2346
  %2374 = inttoptr i64 %2373 to ptr
  %2375 = load i64, ptr %2374, align 8
  %2376 = add i64 %2372, %2347
  %2377 = inttoptr i64 %2376 to ptr
  store i64 %2375, ptr %2377, align 8
  br label %2378
2378:
  %2379 = add nsw i64 %2322, 4026531841
  %2380 = or i64 %2328, %2379
  %2381 = inttoptr i64 %2334 to ptr
  %2382 = load atomic i64, ptr %2381 acquire, align 8
  %2383 = icmp eq i64 %2382, 0
  br i1 %2383, label %2384, label %2387
2384:
  %2385 = cmpxchg ptr %2381, i64 0, i64 %2380 acq_rel acquire, align 8
  %2386 = extractvalue { i64, i1 } %2385, 1
  br i1 %2386, label %2743, label %2387
2387:
  %2388 = add i64 %2330, 4
  %2389 = inttoptr i64 %2388 to ptr
  %2390 = inttoptr i64 %2347 to ptr
  br label %2391
2391:
  %2392 = phi i64 [ %2334, %2387 ], [ %2717, %2716 ]
  %2393 = inttoptr i64 %2392 to ptr
  %2394 = load atomic i64, ptr %2393 acquire, align 8
  %2395 = load i64, ptr %45, align 8
  %2396 = sub nsw i64 %2392, %2395
  %2397 = lshr i64 %2396, 3
  %2398 = trunc i64 %2397 to i32
  store i32 %2398, ptr %2389, align 4
  %2399 = icmp eq i64 %2394, 0
  br i1 %2399, label %2400, label %2419
2400:
  %2401 = phi i64 [ %2392, %2391 ], [ %2735, %2727 ]
  %2402 = phi ptr [ %2393, %2391 ], [ %2736, %2727 ]
  %2403 = cmpxchg ptr %2402, i64 0, i64 %2380 acq_rel acquire, align 8
  %2404 = extractvalue { i64, i1 } %2403, 1
  br i1 %2404, label %2405, label %2716
2405:
  %2406 = load i64, ptr %45, align 8
  %2407 = load i64, ptr %46, align 8
  %2408 = sub nsw i64 64, %2407
  %2409 = lshr i64 %2380, %2408
  %2410 = shl i64 %2409, 6
  %2411 = add i64 %2406, %2410
  %2412 = sub i64 %2401, %2411
  %2413 = shl i64 64, %2407
  %2414 = add nsw i64 %2413, -1
  %2415 = and i64 %2412, %2414
  %2416 = ashr i64 %2415, 6
  %2417 = load i64, ptr %60, align 8
  %2418 = tail call i64 @llvm.smax.i64(i64 %2416, i64 %2417)
  store i64 %2418, ptr %60, align 8
  br label %2743
2419:
  %2420 = phi i64 [ %2737, %2727 ], [ %2394, %2391 ]
  %2421 = phi ptr [ %2736, %2727 ], [ %2393, %2391 ]
  %2422 = phi i64 [ %2735, %2727 ], [ %2392, %2391 ]
  %2423 = and i64 %2420, 4294967295
  %2424 = xor i64 %2420, %2380
  %2425 = icmp ult i64 %2424, 4294967296
  br i1 %2425, label %2426, label %2727
2426:
  %2427 = load i64, ptr %53, align 8
  %2428 = load i64, ptr %1, align 8
  %2429 = shl i64 %2428, 3
  %2430 = add i64 %2429, 8
  %2431 = add nsw i64 %2423, -4026531841
  %2432 = mul nsw i64 %2430, %2431
  %2433 = add nsw i64 %2432, %2427
  %2434 = icmp samesign ult i64 %2423, 4026531841
  br i1 %2434, label %2435, label %2605
2435:
  %2436 = add nsw i64 %2423, -1
  %2437 = load i64, ptr %50, align 8
  %2438 = icmp sgt i64 %2423, %2437
  br i1 %2438, label %2439, label %2544
2439:
  %2440 = load i64, ptr %29, align 8
  %2441 = mul nsw i64 %2429, %2436
  %2442 = add nsw i64 %2440, %2441
  %2443 = load i64, ptr %40, align 8
  %2444 = icmp sgt i64 %2443, 3
  br i1 %2444, label %2445, label %2516
2445:
  %2446 = tail call i64 @llvm.usub.sat.i64(i64 %2443, i64 12)
  %2447 = icmp samesign ult i64 %2443, 13
  br i1 %2447, label %2481, label %2448
2448:
  %2449 = phi i64 [ %2478, %2448 ], [ 0, %2445 ]
  %2450 = phi i64 [ %2479, %2448 ], [ 0, %2445 ]
  %2451 = shl nsw i64 %2450, 3
  %2452 = add nsw i64 %2451, %2442
  %2453 = add nsw i64 %2451, %2347
  %2454 = inttoptr i64 %2452 to ptr
  %2455 = load <4 x i64>, ptr %2454, align 8
  %2456 = add i64 %2452, 32
  %2457 = inttoptr i64 %2456 to ptr
  %2458 = load <4 x i64>, ptr %2457, align 8
  %2459 = add i64 %2452, 64
  %2460 = inttoptr i64 %2459 to ptr
  %2461 = load <4 x i64>, ptr %2460, align 8
  %2462 = inttoptr i64 %2453 to ptr
  %2463 = load <4 x i64>, ptr %2462, align 8
  %2464 = add i64 %2453, 32
  %2465 = inttoptr i64 %2464 to ptr
  %2466 = load <4 x i64>, ptr %2465, align 8
  %2467 = add i64 %2453, 64
  %2468 = inttoptr i64 %2467 to ptr
  %2469 = load <4 x i64>, ptr %2468, align 8
  %2470 = icmp ne <4 x i64> %2455, %2463
  %2471 = icmp ne <4 x i64> %2458, %2466
  %2472 = or <4 x i1> %2470, %2471
  %2473 = icmp ne <4 x i64> %2461, %2469
  %2474 = or <4 x i1> %2472, %2473
  %2475 = bitcast <4 x i1> %2474 to i4
  %2476 = icmp ne i4 %2475, 0
  %2477 = zext i1 %2476 to i64
  %2478 = or i64 %2449, %2477
  %2479 = add nuw nsw i64 %2450, 12
  %2480 = icmp slt i64 %2479, %2446
  br i1 %2480, label %2448, label %2481
2481:
  %2482 = phi i64 [ 0, %2445 ], [ %2478, %2448 ]
  %2483 = shl nsw i64 %2446, 3
  %2484 = add nsw i64 %2483, %2442
  %2485 = add nsw i64 %2483, %2347
  %2486 = sub nsw i64 %2443, %2446
  %2487 = add nsw i64 %2486, -4
  %2488 = inttoptr i64 %2484 to ptr
  %2489 = load <4 x i64>, ptr %2488, align 8
  %2490 = shl i64 %2487, 2
  %2491 = and i64 %2490, -8
  %2492 = add i64 %2491, %2484
  %2493 = inttoptr i64 %2492 to ptr
  %2494 = load <4 x i64>, ptr %2493, align 8
  %2495 = shl i64 %2487, 3
  %2496 = add i64 %2495, %2484
  %2497 = inttoptr i64 %2496 to ptr
  %2498 = load <4 x i64>, ptr %2497, align 8
  %2499 = inttoptr i64 %2485 to ptr
  %2500 = load <4 x i64>, ptr %2499, align 8
  %2501 = add i64 %2491, %2485
  %2502 = inttoptr i64 %2501 to ptr
  %2503 = load <4 x i64>, ptr %2502, align 8
  %2504 = add i64 %2495, %2485
  %2505 = inttoptr i64 %2504 to ptr
  %2506 = load <4 x i64>, ptr %2505, align 8
  %2507 = icmp ne <4 x i64> %2489, %2500
  %2508 = icmp ne <4 x i64> %2494, %2503
  %2509 = or <4 x i1> %2507, %2508
  %2510 = icmp ne <4 x i64> %2498, %2506
  %2511 = or <4 x i1> %2509, %2510
  %2512 = bitcast <4 x i1> %2511 to i4
  %2513 = icmp ne i4 %2512, 0
  %2514 = zext i1 %2513 to i64
  %2515 = or i64 %2482, %2514
  br label %2541
2516:
  %2517 = and i64 %2443, 2
  %2518 = icmp eq i64 %2517, 0
  br i1 %2518, label %2526, label %2519
2519:
  %2520 = inttoptr i64 %2442 to ptr
  %2521 = load <2 x i64>, ptr %2520, align 8
  %2522 = load <2 x i64>, ptr %2390, align 8
  %2523 = icmp ne <2 x i64> %2521, %2522
  %2524 = bitcast <2 x i1> %2523 to i2
  %2525 = zext i2 %2524 to i64
  br label %2526
2526:
  %2527 = phi i64 [ %2525, %2519 ], [ 0, %2516 ]
  %2528 = phi i64 [ 16, %2519 ], [ 0, %2516 ]
  %2529 = and i64 %2443, 1
  %2530 = icmp eq i64 %2529, 0
  br i1 %2530, label %2541, label %2531
2531:
  %2532 = add i64 %2528, %2442
  %2533 = inttoptr i64 %2532 to ptr
  %2534 = load i64, ptr %2533, align 8
  %2535 = add i64 %2528, %2347
  %2536 = inttoptr i64 %2535 to ptr
  %2537 = load i64, ptr %2536, align 8
  %2538 = icmp ne i64 %2534, %2537
  %2539 = zext i1 %2538 to i64
  %2540 = or i64 %2527, %2539
  br label %2541
2541:
  %2542 = phi i64 [ %2515, %2481 ], [ %2540, %2531 ], [ %2527, %2526 ]
  %2543 = icmp eq i64 %2542, 0
  br i1 %2543, label %2755, label %2727
2544:
  %2545 = load i64, ptr %55, align 8
  %2546 = add nsw i64 %2545, 1
  store i64 %2546, ptr %55, align 8
  %2547 = load i64, ptr %54, align 8
  %2548 = load i64, ptr %40, align 8
  %2549 = inttoptr i64 %2547 to ptr
  %2550 = load i64, ptr %2549, align 8
  %2551 = ashr i64 %2436, %2550
  %2552 = shl nsw i64 %2551, 3
  %2553 = add i64 %2547, 16
  %2554 = add i64 %2553, %2552
  %2555 = inttoptr i64 %2554 to ptr
  %2556 = load i64, ptr %2555, align 8
  %2557 = add i64 %2556, 8
  %2558 = inttoptr i64 %2557 to ptr
  %2559 = load i64, ptr %2558, align 8
  %2560 = add nsw i64 %2559, %2556
  %2561 = shl nsw i64 -1, %2550
  %2562 = xor i64 %2561, -1
  %2563 = and i64 %2436, %2562
  %2564 = inttoptr i64 %2556 to ptr
  %2565 = load i64, ptr %2564, align 8
  %2566 = mul nsw i64 %2565, %2563
  %2567 = add nsw i64 %2560, %2566
  %2568 = icmp slt i64 %2548, 1
  br i1 %2568, label %2755, label %2569
2569:
  %2570 = add i64 %2556, 16
  br label %2571
2571:
  %2572 = phi i64 [ 0, %2569 ], [ %2601, %2571 ]
  %2573 = phi i64 [ 0, %2569 ], [ %2574, %2571 ]
  %2574 = add nuw nsw i64 %2573, 1
  %2575 = shl i64 %2573, 3
  %2576 = add i64 %2570, %2575
  %2577 = inttoptr i64 %2576 to ptr
  %2578 = load i64, ptr %2577, align 8
  %2579 = and i64 %2578, 15
  %2580 = lshr i64 %2578, 4
  %2581 = lshr i64 %2578, 7
  %2582 = and i64 %2581, 33554431
  %2583 = add nsw i64 %2567, %2582
  %2584 = inttoptr i64 %2583 to ptr
  %2585 = load i64, ptr %2584, align 1
  %2586 = and i64 %2580, 7
  %2587 = ashr i64 %2585, %2586
  %2588 = shl nsw i64 -1, %2579
  %2589 = xor i64 %2588, -1
  %2590 = and i64 %2587, %2589
  %2591 = ashr i64 %2578, 32
  %2592 = add nsw i64 %2590, %2591
  %2593 = shl nsw i64 %2592, 3
  %2594 = add i64 %2593, %2556
  %2595 = inttoptr i64 %2594 to ptr
  %2596 = load i64, ptr %2595, align 8
  %2597 = add i64 %2575, %2347
  %2598 = inttoptr i64 %2597 to ptr
  %2599 = load i64, ptr %2598, align 8
  %2600 = xor i64 %2599, %2596
  %2601 = or i64 %2600, %2572
  %2602 = icmp eq i64 %2574, %2548
  br i1 %2602, label %2603, label %2571
2603:
  %2604 = icmp eq i64 %2601, 0
  br i1 %2604, label %2755, label %2727
2605:
  %2606 = add nsw i64 %2433, 8
  %2607 = load i64, ptr %40, align 8
  %2608 = icmp sgt i64 %2607, 3
  br i1 %2608, label %2609, label %2680
2609:
  %2610 = tail call i64 @llvm.usub.sat.i64(i64 %2607, i64 12)
  %2611 = icmp samesign ult i64 %2607, 13
  br i1 %2611, label %2645, label %2612
2612:
  %2613 = phi i64 [ %2642, %2612 ], [ 0, %2609 ]
  %2614 = phi i64 [ %2643, %2612 ], [ 0, %2609 ]
  %2615 = shl nsw i64 %2614, 3
  %2616 = add nsw i64 %2615, %2606
  %2617 = add nsw i64 %2615, %2347
  %2618 = inttoptr i64 %2616 to ptr
  %2619 = load <4 x i64>, ptr %2618, align 8
  %2620 = add i64 %2616, 32
  %2621 = inttoptr i64 %2620 to ptr
  %2622 = load <4 x i64>, ptr %2621, align 8
  %2623 = add i64 %2616, 64
  %2624 = inttoptr i64 %2623 to ptr
  %2625 = load <4 x i64>, ptr %2624, align 8
  %2626 = inttoptr i64 %2617 to ptr
  %2627 = load <4 x i64>, ptr %2626, align 8
  %2628 = add i64 %2617, 32
  %2629 = inttoptr i64 %2628 to ptr
  %2630 = load <4 x i64>, ptr %2629, align 8
  %2631 = add i64 %2617, 64
  %2632 = inttoptr i64 %2631 to ptr
  %2633 = load <4 x i64>, ptr %2632, align 8
  %2634 = icmp ne <4 x i64> %2619, %2627
  %2635 = icmp ne <4 x i64> %2622, %2630
  %2636 = or <4 x i1> %2634, %2635
  %2637 = icmp ne <4 x i64> %2625, %2633
  %2638 = or <4 x i1> %2636, %2637
  %2639 = bitcast <4 x i1> %2638 to i4
  %2640 = icmp ne i4 %2639, 0
  %2641 = zext i1 %2640 to i64
  %2642 = or i64 %2613, %2641
  %2643 = add nuw nsw i64 %2614, 12
  %2644 = icmp slt i64 %2643, %2610
  br i1 %2644, label %2612, label %2645
2645:
  %2646 = phi i64 [ 0, %2609 ], [ %2642, %2612 ]
  %2647 = shl nsw i64 %2610, 3
  %2648 = add nsw i64 %2647, %2606
  %2649 = add nsw i64 %2647, %2347
  %2650 = sub nsw i64 %2607, %2610
  %2651 = add nsw i64 %2650, -4
  %2652 = inttoptr i64 %2648 to ptr
  %2653 = load <4 x i64>, ptr %2652, align 8
  %2654 = shl i64 %2651, 2
  %2655 = and i64 %2654, -8
  %2656 = add i64 %2655, %2648
  %2657 = inttoptr i64 %2656 to ptr
  %2658 = load <4 x i64>, ptr %2657, align 8
  %2659 = shl i64 %2651, 3
  %2660 = add i64 %2659, %2648
  %2661 = inttoptr i64 %2660 to ptr
  %2662 = load <4 x i64>, ptr %2661, align 8
  %2663 = inttoptr i64 %2649 to ptr
  %2664 = load <4 x i64>, ptr %2663, align 8
  %2665 = add i64 %2655, %2649
  %2666 = inttoptr i64 %2665 to ptr
  %2667 = load <4 x i64>, ptr %2666, align 8
  %2668 = add i64 %2659, %2649
  %2669 = inttoptr i64 %2668 to ptr
  %2670 = load <4 x i64>, ptr %2669, align 8
  %2671 = icmp ne <4 x i64> %2653, %2664
  %2672 = icmp ne <4 x i64> %2658, %2667
  %2673 = or <4 x i1> %2671, %2672
  %2674 = icmp ne <4 x i64> %2662, %2670
  %2675 = or <4 x i1> %2673, %2674
  %2676 = bitcast <4 x i1> %2675 to i4
  %2677 = icmp ne i4 %2676, 0
  %2678 = zext i1 %2677 to i64
  %2679 = or i64 %2646, %2678
  br label %2705
2680:
  %2681 = and i64 %2607, 2
  %2682 = icmp eq i64 %2681, 0
  br i1 %2682, label %2690, label %2683
2683:
  %2684 = inttoptr i64 %2606 to ptr
  %2685 = load <2 x i64>, ptr %2684, align 8
  %2686 = load <2 x i64>, ptr %2390, align 8
  %2687 = icmp ne <2 x i64> %2685, %2686
  %2688 = bitcast <2 x i1> %2687 to i2
  %2689 = zext i2 %2688 to i64
  br label %2690
2690:
  %2691 = phi i64 [ %2689, %2683 ], [ 0, %2680 ]
  %2692 = phi i64 [ 16, %2683 ], [ 0, %2680 ]
  %2693 = and i64 %2607, 1
  %2694 = icmp eq i64 %2693, 0
  br i1 %2694, label %2705, label %2695
2695:
  %2696 = add i64 %2692, %2606
  %2697 = inttoptr i64 %2696 to ptr
  %2698 = load i64, ptr %2697, align 8
  %2699 = add i64 %2692, %2347
  %2700 = inttoptr i64 %2699 to ptr
  %2701 = load i64, ptr %2700, align 8
  %2702 = icmp ne i64 %2698, %2701
  %2703 = zext i1 %2702 to i64
  %2704 = or i64 %2691, %2703
  br label %2705
2705:
  %2706 = phi i64 [ %2679, %2645 ], [ %2704, %2695 ], [ %2691, %2690 ]
  %2707 = icmp eq i64 %2706, 0
  br i1 %2707, label %2708, label %2727
2708:
  %2709 = inttoptr i64 %2433 to ptr
  %2710 = load i32, ptr %2709, align 4
  %2711 = load i32, ptr %2344, align 4
  %2712 = icmp ugt i32 %2710, %2711
  br i1 %2712, label %2713, label %2755
2713:
  %2714 = cmpxchg ptr %2421, i64 %2420, i64 %2380 acq_rel acquire, align 8
  %2715 = extractvalue { i64, i1 } %2714, 1
  br i1 %2715, label %2718, label %2716
2716:
  %2717 = phi i64 [ %2422, %2713 ], [ %2401, %2400 ]
  br label %2391
2718:
  store i32 -1, ptr %2709, align 4
  %2719 = load i64, ptr %59, align 8
  %2720 = load i64, ptr %57, align 8
  %2721 = lshr i64 %2431, %2720
  %2722 = shl nuw nsw i64 %2721, 6
  %2723 = add i64 %2719, 16
  %2724 = add i64 %2723, %2722
  %2725 = inttoptr i64 %2724 to ptr
  %2726 = atomicrmw add ptr %2725, i64 1 acq_rel, align 8
  br label %2743
2727:
  %2728 = load i64, ptr %45, align 8
  %2729 = add nsw i64 %2422, 8
  %2730 = sub i64 %2729, %2728
  %2731 = load i64, ptr %46, align 8
  %2732 = shl i64 64, %2731
  %2733 = add nsw i64 %2732, -1
  %2734 = and i64 %2733, %2730
  %2735 = add nsw i64 %2734, %2728
  %2736 = inttoptr i64 %2735 to ptr
  %2737 = load atomic i64, ptr %2736 acquire, align 8
  %2738 = load i64, ptr %45, align 8
  %2739 = sub nsw i64 %2735, %2738
  %2740 = lshr i64 %2739, 3
  %2741 = trunc i64 %2740 to i32
  store i32 %2741, ptr %2389, align 4
  %2742 = icmp eq i64 %2737, 0
  br i1 %2742, label %2400, label %2419
2743:
  %2744 = add nsw i64 %2322, 1
  %2745 = and i64 %2744, %2791
  %2746 = icmp eq i64 %2745, 0
  br i1 %2746, label %2747, label %2755
2747:
  %2748 = load i64, ptr %59, align 8
  %2749 = load i64, ptr %57, align 8
  %2750 = ashr i64 %2322, %2749
  %2751 = shl nsw i64 %2750, 6
  %2752 = add i64 %2748, 8
  %2753 = add i64 %2752, %2751
  %2754 = inttoptr i64 %2753 to ptr
  store i64 %2181, ptr %2754, align 8
  br label %2755
2755:
  %2756 = phi i64 [ -1, %2747 ], [ %2744, %2743 ], [ %2322, %2603 ], [ %2322, %2541 ], [ %2322, %2544 ], [ %2322, %2708 ]
  %2757 = icmp eq i64 %2300, 0
  br i1 %2757, label %2758, label %2294
2758:
  %2759 = phi i64 [ %2188, %2292 ], [ %2188, %2187 ], [ %2756, %2755 ]
  %2760 = icmp sgt i64 %2189, 1
  br i1 %2760, label %2187, label %2761
2761:
  %2762 = phi i64 [ %2184, %2764 ], [ %2184, %2182 ], [ %2759, %2758 ]
  %2763 = icmp sgt i64 %2762, -1
  br i1 %2763, label %4341, label %4352
2764:
  %2765 = urem i64 %2185, 60
  %2766 = icmp ne i64 %2765, 0
  %2767 = udiv i64 %2185, 60
  %2768 = zext i1 %2766 to i64
  %2769 = add nuw nsw i64 %2767, %2768
  %2770 = icmp eq i64 %2769, 0
  br i1 %2770, label %2761, label %2771
2771:
  %2772 = icmp sgt i64 %2172, 3
  %2773 = and i64 %2172, 2
  %2774 = icmp eq i64 %2773, 0
  %2775 = and i64 %2172, 1
  %2776 = icmp eq i64 %2775, 0
  %2777 = tail call i64 @llvm.usub.sat.i64(i64 %2172, i64 12)
  %2778 = icmp sgt i64 %2777, 0
  %2779 = shl nsw i64 %2777, 3
  %2780 = sub nsw i64 %2172, %2777
  %2781 = add nsw i64 %2780, -4
  %2782 = shl i64 %2781, 2
  %2783 = and i64 %2782, -8
  %2784 = shl i64 %2781, 3
  %2785 = add nsw i64 %2183, 8
  %2786 = shl nsw i64 %2785, 4
  %2787 = and i64 %2170, 2
  %2788 = icmp eq i64 %2787, 0
  %2789 = and i64 %2170, 1
  %2790 = icmp eq i64 %2789, 0
  %2791 = add nsw i64 %2181, -1
  br label %2187
2792:
  %2793 = phi i64 [ %2290, %2282 ], [ 0, %2187 ]
  %2794 = phi i64 [ %2796, %2282 ], [ %2195, %2187 ]
  %2795 = phi i64 [ %2797, %2282 ], [ %2190, %2187 ]
  %2796 = add nsw i64 %2794, -1
  %2797 = add i64 %2795, 1
  %2798 = shl i64 %2795, 3
  %2799 = add i64 %2798, %2178
  %2800 = inttoptr i64 %2799 to ptr
  %2801 = load i64, ptr %2800, align 8
  %2802 = and i64 %2801, -2
  %2803 = shl i64 %2795, 2
  %2804 = add i64 %2803, %2177
  %2805 = inttoptr i64 %2804 to ptr
  %2806 = load i32, ptr %2805, align 4
  %2807 = shl i64 %2801, 3
  %2808 = and i64 %2807, 8
  %2809 = sub nsw i64 %2802, %2808
  %2810 = inttoptr i64 %2809 to ptr
  %2811 = load i32, ptr %2810, align 4
  %2812 = icmp ult i32 %2806, %2811
  %2813 = and i64 %2801, 1
  %2814 = select i1 %2812, i64 %2813, i64 0
  %2815 = icmp eq i64 %2802, %2175
  %2816 = mul nsw i64 %2795, %2183
  %2817 = add nsw i64 %2816, %2176
  br i1 %2772, label %2197, label %2260
2818:
  %2819 = load i64, ptr %18, align 8
  %2820 = load i64, ptr %39, align 8
  %2821 = icmp slt i64 %2820, 1
  switch i64 %2170, label %3824 [
    i64 1, label %2822
    i64 2, label %3321
  ]
2822:
  br i1 %2821, label %3272, label %3275
2823:
  %2824 = phi i64 [ %2819, %3282 ], [ %3270, %3269 ]
  %2825 = phi i64 [ %3280, %3282 ], [ %2827, %3269 ]
  %2826 = phi i64 [ 0, %3282 ], [ %2828, %3269 ]
  %2827 = add nsw i64 %2825, -1
  %2828 = add i64 %2826, 60
  %2829 = load i64, ptr %39, align 8
  %2830 = tail call i64 @llvm.smin.i64(i64 %2829, i64 %2828)
  %2831 = sub i64 %2830, %2826
  %2832 = icmp slt i64 %2831, 1
  br i1 %2832, label %3269, label %3284
2833:
  %2834 = icmp eq i64 %3319, 0
  br i1 %2834, label %3269, label %2835
2835:
  %2836 = phi i64 [ %3267, %3266 ], [ %2824, %2833 ]
  %2837 = phi i64 [ %2841, %3266 ], [ %3319, %2833 ]
  %2838 = tail call i64 @llvm.cttz.i64(i64 %2837, i1 true)
  %2839 = add nsw i64 %2838, %2826
  %2840 = add nsw i64 %2837, -1
  %2841 = and i64 %2840, %2837
  %2842 = icmp slt i64 %2836, 0
  br i1 %2842, label %2847, label %2843
2843:
  %2844 = shl i64 %2839, 2
  %2845 = add i64 %2844, %2177
  %2846 = inttoptr i64 %2845 to ptr
  br label %2861
2847:
  %2848 = atomicrmw add ptr %9, i64 1 acq_rel, align 8
  %2849 = shl i64 %2848, %2180
  %2850 = load i64, ptr %59, align 8
  %2851 = load i64, ptr %57, align 8
  %2852 = ashr i64 %2849, %2851
  %2853 = shl nsw i64 %2852, 6
  %2854 = add nsw i64 %2853, %2850
  %2855 = shl i64 %2839, 2
  %2856 = add i64 %2855, %2177
  %2857 = inttoptr i64 %2856 to ptr
  %2858 = load i32, ptr %2857, align 4
  %2859 = zext i32 %2858 to i64
  %2860 = inttoptr i64 %2854 to ptr
  store i64 %2859, ptr %2860, align 8
  br label %2861
2861:
  %2862 = phi ptr [ %2846, %2843 ], [ %2857, %2847 ]
  %2863 = phi i64 [ %2836, %2843 ], [ %2849, %2847 ]
  %2864 = load i64, ptr %42, align 8
  %2865 = shl i64 %2839, 3
  %2866 = add i64 %2864, %2865
  %2867 = inttoptr i64 %2866 to ptr
  %2868 = load i64, ptr %2867, align 8
  %2869 = and i64 %2868, -4294967296
  %2870 = shl nsw i64 %2863, 4
  %2871 = add nsw i64 %2870, %2179
  %2872 = load i64, ptr %49, align 8
  %2873 = add i64 %2872, %2865
  %2874 = inttoptr i64 %2873 to ptr
  %2875 = load i64, ptr %2874, align 8
  %2876 = add nsw i64 %2871, 256
  %2877 = inttoptr i64 %2876 to ptr
  tail call void @llvm.prefetch.p0(ptr %2877, i32 0, i32 3, i32 1)
  %2878 = load i64, ptr %45, align 8
  %2879 = sub nsw i64 %2875, %2878
  %2880 = shl i64 %2879, 29
  %2881 = and i64 %2880, -4294967296
  %2882 = load i32, ptr %2862, align 4
  %2883 = zext i32 %2882 to i64
  %2884 = or disjoint i64 %2881, %2883
  %2885 = inttoptr i64 %2871 to ptr
  store i64 %2884, ptr %2885, align 8
  %2886 = add nsw i64 %2865, %2176
  %2887 = add nsw i64 %2871, 8
  %2888 = inttoptr i64 %2886 to ptr
  %2889 = load i64, ptr %2888, align 8
  %2890 = inttoptr i64 %2887 to ptr
  store i64 %2889, ptr %2890, align 8
  %2891 = add nsw i64 %2863, 4026531841
  %2892 = or i64 %2869, %2891
  %2893 = inttoptr i64 %2875 to ptr
  %2894 = load atomic i64, ptr %2893 acquire, align 8
  %2895 = icmp eq i64 %2894, 0
  br i1 %2895, label %2896, label %2899
2896:
  %2897 = cmpxchg ptr %2893, i64 0, i64 %2892 acq_rel acquire, align 8
  %2898 = extractvalue { i64, i1 } %2897, 1
  br i1 %2898, label %3254, label %2899
2899:
  %2900 = add i64 %2871, 4
  %2901 = inttoptr i64 %2900 to ptr
  br label %2902
2902:
  %2903 = phi i64 [ %2875, %2899 ], [ %3228, %3227 ]
  %2904 = inttoptr i64 %2903 to ptr
  %2905 = load atomic i64, ptr %2904 acquire, align 8
  %2906 = load i64, ptr %45, align 8
  %2907 = sub nsw i64 %2903, %2906
  %2908 = lshr i64 %2907, 3
  %2909 = trunc i64 %2908 to i32
  store i32 %2909, ptr %2901, align 4
  %2910 = icmp eq i64 %2905, 0
  br i1 %2910, label %2911, label %2930
2911:
  %2912 = phi i64 [ %2903, %2902 ], [ %3246, %3238 ]
  %2913 = phi ptr [ %2904, %2902 ], [ %3247, %3238 ]
  %2914 = cmpxchg ptr %2913, i64 0, i64 %2892 acq_rel acquire, align 8
  %2915 = extractvalue { i64, i1 } %2914, 1
  br i1 %2915, label %2916, label %3227
2916:
  %2917 = load i64, ptr %45, align 8
  %2918 = load i64, ptr %46, align 8
  %2919 = sub nsw i64 64, %2918
  %2920 = lshr i64 %2892, %2919
  %2921 = shl i64 %2920, 6
  %2922 = add i64 %2917, %2921
  %2923 = sub i64 %2912, %2922
  %2924 = shl i64 64, %2918
  %2925 = add nsw i64 %2924, -1
  %2926 = and i64 %2923, %2925
  %2927 = ashr i64 %2926, 6
  %2928 = load i64, ptr %60, align 8
  %2929 = tail call i64 @llvm.smax.i64(i64 %2927, i64 %2928)
  store i64 %2929, ptr %60, align 8
  br label %3254
2930:
  %2931 = phi i64 [ %3248, %3238 ], [ %2905, %2902 ]
  %2932 = phi ptr [ %3247, %3238 ], [ %2904, %2902 ]
  %2933 = phi i64 [ %3246, %3238 ], [ %2903, %2902 ]
  %2934 = and i64 %2931, 4294967295
  %2935 = xor i64 %2931, %2892
  %2936 = icmp ult i64 %2935, 4294967296
  br i1 %2936, label %2937, label %3238
2937:
  %2938 = load i64, ptr %53, align 8
  %2939 = load i64, ptr %1, align 8
  %2940 = shl i64 %2939, 3
  %2941 = add i64 %2940, 8
  %2942 = add nsw i64 %2934, -4026531841
  %2943 = mul nsw i64 %2941, %2942
  %2944 = add nsw i64 %2943, %2938
  %2945 = icmp samesign ult i64 %2934, 4026531841
  br i1 %2945, label %2946, label %3116
2946:
  %2947 = add nsw i64 %2934, -1
  %2948 = load i64, ptr %50, align 8
  %2949 = icmp sgt i64 %2934, %2948
  br i1 %2949, label %2950, label %3055
2950:
  %2951 = load i64, ptr %29, align 8
  %2952 = mul nsw i64 %2940, %2947
  %2953 = add nsw i64 %2951, %2952
  %2954 = load i64, ptr %40, align 8
  %2955 = icmp sgt i64 %2954, 3
  br i1 %2955, label %2956, label %3027
2956:
  %2957 = tail call i64 @llvm.usub.sat.i64(i64 %2954, i64 12)
  %2958 = icmp samesign ult i64 %2954, 13
  br i1 %2958, label %2992, label %2959
2959:
  %2960 = phi i64 [ %2989, %2959 ], [ 0, %2956 ]
  %2961 = phi i64 [ %2990, %2959 ], [ 0, %2956 ]
  %2962 = shl nsw i64 %2961, 3
  %2963 = add nsw i64 %2962, %2953
  %2964 = add nsw i64 %2962, %2887
  %2965 = inttoptr i64 %2963 to ptr
  %2966 = load <4 x i64>, ptr %2965, align 8
  %2967 = add i64 %2963, 32
  %2968 = inttoptr i64 %2967 to ptr
  %2969 = load <4 x i64>, ptr %2968, align 8
  %2970 = add i64 %2963, 64
  %2971 = inttoptr i64 %2970 to ptr
  %2972 = load <4 x i64>, ptr %2971, align 8
  %2973 = inttoptr i64 %2964 to ptr
  %2974 = load <4 x i64>, ptr %2973, align 8
  %2975 = add i64 %2964, 32
  %2976 = inttoptr i64 %2975 to ptr
  %2977 = load <4 x i64>, ptr %2976, align 8
  %2978 = add i64 %2964, 64
  %2979 = inttoptr i64 %2978 to ptr
  %2980 = load <4 x i64>, ptr %2979, align 8
  %2981 = icmp ne <4 x i64> %2966, %2974
  %2982 = icmp ne <4 x i64> %2969, %2977
  %2983 = or <4 x i1> %2981, %2982
  %2984 = icmp ne <4 x i64> %2972, %2980
  %2985 = or <4 x i1> %2983, %2984
  %2986 = bitcast <4 x i1> %2985 to i4
  %2987 = icmp ne i4 %2986, 0
  %2988 = zext i1 %2987 to i64
  %2989 = or i64 %2960, %2988
  %2990 = add nuw nsw i64 %2961, 12
  %2991 = icmp slt i64 %2990, %2957
  br i1 %2991, label %2959, label %2992
2992:
  %2993 = phi i64 [ 0, %2956 ], [ %2989, %2959 ]
  %2994 = shl nsw i64 %2957, 3
  %2995 = add nsw i64 %2994, %2953
  %2996 = add nsw i64 %2994, %2887
  %2997 = sub nsw i64 %2954, %2957
  %2998 = add nsw i64 %2997, -4
  %2999 = inttoptr i64 %2995 to ptr
  %3000 = load <4 x i64>, ptr %2999, align 8
  %3001 = shl i64 %2998, 2
  %3002 = and i64 %3001, -8
  %3003 = add i64 %3002, %2995
  %3004 = inttoptr i64 %3003 to ptr
  %3005 = load <4 x i64>, ptr %3004, align 8
  %3006 = shl i64 %2998, 3
  %3007 = add i64 %3006, %2995
  %3008 = inttoptr i64 %3007 to ptr
  %3009 = load <4 x i64>, ptr %3008, align 8
  %3010 = inttoptr i64 %2996 to ptr
  %3011 = load <4 x i64>, ptr %3010, align 8
  %3012 = add i64 %3002, %2996
  %3013 = inttoptr i64 %3012 to ptr
  %3014 = load <4 x i64>, ptr %3013, align 8
  %3015 = add i64 %3006, %2996
  %3016 = inttoptr i64 %3015 to ptr
  %3017 = load <4 x i64>, ptr %3016, align 8
  %3018 = icmp ne <4 x i64> %3000, %3011
  %3019 = icmp ne <4 x i64> %3005, %3014
  %3020 = or <4 x i1> %3018, %3019
  %3021 = icmp ne <4 x i64> %3009, %3017
  %3022 = or <4 x i1> %3020, %3021
  %3023 = bitcast <4 x i1> %3022 to i4
  %3024 = icmp ne i4 %3023, 0
  %3025 = zext i1 %3024 to i64
  %3026 = or i64 %2993, %3025
  br label %3052
3027:
  %3028 = and i64 %2954, 2
  %3029 = icmp eq i64 %3028, 0
  br i1 %3029, label %3037, label %3030
3030:
  %3031 = inttoptr i64 %2953 to ptr
  %3032 = load <2 x i64>, ptr %3031, align 8
  %3033 = load <2 x i64>, ptr %2890, align 8
  %3034 = icmp ne <2 x i64> %3032, %3033
  %3035 = bitcast <2 x i1> %3034 to i2
  %3036 = zext i2 %3035 to i64
  br label %3037
3037:
  %3038 = phi i64 [ %3036, %3030 ], [ 0, %3027 ]
  %3039 = phi i64 [ 16, %3030 ], [ 0, %3027 ]
  %3040 = and i64 %2954, 1
  %3041 = icmp eq i64 %3040, 0
  br i1 %3041, label %3052, label %3042
3042:
  %3043 = add i64 %3039, %2953
  %3044 = inttoptr i64 %3043 to ptr
  %3045 = load i64, ptr %3044, align 8
  %3046 = add i64 %3039, %2887
  %3047 = inttoptr i64 %3046 to ptr
  %3048 = load i64, ptr %3047, align 8
  %3049 = icmp ne i64 %3045, %3048
  %3050 = zext i1 %3049 to i64
  %3051 = or i64 %3038, %3050
  br label %3052
3052:
  %3053 = phi i64 [ %3026, %2992 ], [ %3051, %3042 ], [ %3038, %3037 ]
  %3054 = icmp eq i64 %3053, 0
  br i1 %3054, label %3266, label %3238
3055:
  %3056 = load i64, ptr %55, align 8
  %3057 = add nsw i64 %3056, 1
  store i64 %3057, ptr %55, align 8
  %3058 = load i64, ptr %54, align 8
  %3059 = load i64, ptr %40, align 8
  %3060 = inttoptr i64 %3058 to ptr
  %3061 = load i64, ptr %3060, align 8
  %3062 = ashr i64 %2947, %3061
  %3063 = shl nsw i64 %3062, 3
  %3064 = add i64 %3058, 16
  %3065 = add i64 %3064, %3063
  %3066 = inttoptr i64 %3065 to ptr
  %3067 = load i64, ptr %3066, align 8
  %3068 = add i64 %3067, 8
  %3069 = inttoptr i64 %3068 to ptr
  %3070 = load i64, ptr %3069, align 8
  %3071 = add nsw i64 %3070, %3067
  %3072 = shl nsw i64 -1, %3061
  %3073 = xor i64 %3072, -1
  %3074 = and i64 %2947, %3073
  %3075 = inttoptr i64 %3067 to ptr
  %3076 = load i64, ptr %3075, align 8
  %3077 = mul nsw i64 %3076, %3074
  %3078 = add nsw i64 %3071, %3077
  %3079 = icmp slt i64 %3059, 1
  br i1 %3079, label %3266, label %3080
3080:
  %3081 = add i64 %3067, 16
  br label %3082
3082:
  %3083 = phi i64 [ 0, %3080 ], [ %3112, %3082 ]
  %3084 = phi i64 [ 0, %3080 ], [ %3085, %3082 ]
  %3085 = add nuw nsw i64 %3084, 1
  %3086 = shl i64 %3084, 3
  %3087 = add i64 %3081, %3086
  %3088 = inttoptr i64 %3087 to ptr
  %3089 = load i64, ptr %3088, align 8
  %3090 = and i64 %3089, 15
  %3091 = lshr i64 %3089, 4
  %3092 = lshr i64 %3089, 7
  %3093 = and i64 %3092, 33554431
  %3094 = add nsw i64 %3078, %3093
  %3095 = inttoptr i64 %3094 to ptr
  %3096 = load i64, ptr %3095, align 1
  %3097 = and i64 %3091, 7
  %3098 = ashr i64 %3096, %3097
  %3099 = shl nsw i64 -1, %3090
  %3100 = xor i64 %3099, -1
  %3101 = and i64 %3098, %3100
  %3102 = ashr i64 %3089, 32
  %3103 = add nsw i64 %3101, %3102
  %3104 = shl nsw i64 %3103, 3
  %3105 = add i64 %3104, %3067
  %3106 = inttoptr i64 %3105 to ptr
  %3107 = load i64, ptr %3106, align 8
  %3108 = add i64 %3086, %2887
  %3109 = inttoptr i64 %3108 to ptr
  %3110 = load i64, ptr %3109, align 8
  %3111 = xor i64 %3110, %3107
  %3112 = or i64 %3111, %3083
  %3113 = icmp eq i64 %3085, %3059
  br i1 %3113, label %3114, label %3082
3114:
  %3115 = icmp eq i64 %3112, 0
  br i1 %3115, label %3266, label %3238
3116:
  %3117 = add nsw i64 %2944, 8
  %3118 = load i64, ptr %40, align 8
  %3119 = icmp sgt i64 %3118, 3
  br i1 %3119, label %3120, label %3191
3120:
  %3121 = tail call i64 @llvm.usub.sat.i64(i64 %3118, i64 12)
  %3122 = icmp samesign ult i64 %3118, 13
  br i1 %3122, label %3156, label %3123
3123:
  %3124 = phi i64 [ %3153, %3123 ], [ 0, %3120 ]
  %3125 = phi i64 [ %3154, %3123 ], [ 0, %3120 ]
  %3126 = shl nsw i64 %3125, 3
  %3127 = add nsw i64 %3126, %3117
  %3128 = add nsw i64 %3126, %2887
  %3129 = inttoptr i64 %3127 to ptr
  %3130 = load <4 x i64>, ptr %3129, align 8
  %3131 = add i64 %3127, 32
  %3132 = inttoptr i64 %3131 to ptr
  %3133 = load <4 x i64>, ptr %3132, align 8
  %3134 = add i64 %3127, 64
  %3135 = inttoptr i64 %3134 to ptr
  %3136 = load <4 x i64>, ptr %3135, align 8
  %3137 = inttoptr i64 %3128 to ptr
  %3138 = load <4 x i64>, ptr %3137, align 8
  %3139 = add i64 %3128, 32
  %3140 = inttoptr i64 %3139 to ptr
  %3141 = load <4 x i64>, ptr %3140, align 8
  %3142 = add i64 %3128, 64
  %3143 = inttoptr i64 %3142 to ptr
  %3144 = load <4 x i64>, ptr %3143, align 8
  %3145 = icmp ne <4 x i64> %3130, %3138
  %3146 = icmp ne <4 x i64> %3133, %3141
  %3147 = or <4 x i1> %3145, %3146
  %3148 = icmp ne <4 x i64> %3136, %3144
  %3149 = or <4 x i1> %3147, %3148
  %3150 = bitcast <4 x i1> %3149 to i4
  %3151 = icmp ne i4 %3150, 0
  %3152 = zext i1 %3151 to i64
  %3153 = or i64 %3124, %3152
  %3154 = add nuw nsw i64 %3125, 12
  %3155 = icmp slt i64 %3154, %3121
  br i1 %3155, label %3123, label %3156
3156:
  %3157 = phi i64 [ 0, %3120 ], [ %3153, %3123 ]
  %3158 = shl nsw i64 %3121, 3
  %3159 = add nsw i64 %3158, %3117
  %3160 = add nsw i64 %3158, %2887
  %3161 = sub nsw i64 %3118, %3121
  %3162 = add nsw i64 %3161, -4
  %3163 = inttoptr i64 %3159 to ptr
  %3164 = load <4 x i64>, ptr %3163, align 8
  %3165 = shl i64 %3162, 2
  %3166 = and i64 %3165, -8
  %3167 = add i64 %3166, %3159
  %3168 = inttoptr i64 %3167 to ptr
  %3169 = load <4 x i64>, ptr %3168, align 8
  %3170 = shl i64 %3162, 3
  %3171 = add i64 %3170, %3159
  %3172 = inttoptr i64 %3171 to ptr
  %3173 = load <4 x i64>, ptr %3172, align 8
  %3174 = inttoptr i64 %3160 to ptr
  %3175 = load <4 x i64>, ptr %3174, align 8
  %3176 = add i64 %3166, %3160
  %3177 = inttoptr i64 %3176 to ptr
  %3178 = load <4 x i64>, ptr %3177, align 8
  %3179 = add i64 %3170, %3160
  %3180 = inttoptr i64 %3179 to ptr
  %3181 = load <4 x i64>, ptr %3180, align 8
  %3182 = icmp ne <4 x i64> %3164, %3175
  %3183 = icmp ne <4 x i64> %3169, %3178
  %3184 = or <4 x i1> %3182, %3183
  %3185 = icmp ne <4 x i64> %3173, %3181
  %3186 = or <4 x i1> %3184, %3185
  %3187 = bitcast <4 x i1> %3186 to i4
  %3188 = icmp ne i4 %3187, 0
  %3189 = zext i1 %3188 to i64
  %3190 = or i64 %3157, %3189
  br label %3216
3191:
  %3192 = and i64 %3118, 2
  %3193 = icmp eq i64 %3192, 0
  br i1 %3193, label %3201, label %3194
3194:
  %3195 = inttoptr i64 %3117 to ptr
  %3196 = load <2 x i64>, ptr %3195, align 8
  %3197 = load <2 x i64>, ptr %2890, align 8
  %3198 = icmp ne <2 x i64> %3196, %3197
  %3199 = bitcast <2 x i1> %3198 to i2
  %3200 = zext i2 %3199 to i64
  br label %3201
3201:
  %3202 = phi i64 [ %3200, %3194 ], [ 0, %3191 ]
  %3203 = phi i64 [ 16, %3194 ], [ 0, %3191 ]
  %3204 = and i64 %3118, 1
  %3205 = icmp eq i64 %3204, 0
  br i1 %3205, label %3216, label %3206
3206:
  %3207 = add i64 %3203, %3117
  %3208 = inttoptr i64 %3207 to ptr
  %3209 = load i64, ptr %3208, align 8
  %3210 = add i64 %3203, %2887
  %3211 = inttoptr i64 %3210 to ptr
  %3212 = load i64, ptr %3211, align 8
  %3213 = icmp ne i64 %3209, %3212
  %3214 = zext i1 %3213 to i64
  %3215 = or i64 %3202, %3214
  br label %3216
3216:
  %3217 = phi i64 [ %3190, %3156 ], [ %3215, %3206 ], [ %3202, %3201 ]
  %3218 = icmp eq i64 %3217, 0
  br i1 %3218, label %3219, label %3238
3219:
  %3220 = inttoptr i64 %2944 to ptr
  %3221 = load i32, ptr %3220, align 4
  %3222 = load i32, ptr %2885, align 4
  %3223 = icmp ugt i32 %3221, %3222
  br i1 %3223, label %3224, label %3266
3224:
  %3225 = cmpxchg ptr %2932, i64 %2931, i64 %2892 acq_rel acquire, align 8
  %3226 = extractvalue { i64, i1 } %3225, 1
  br i1 %3226, label %3229, label %3227
3227:
  %3228 = phi i64 [ %2933, %3224 ], [ %2912, %2911 ]
  br label %2902
3229:
  store i32 -1, ptr %3220, align 4
  %3230 = load i64, ptr %59, align 8
  %3231 = load i64, ptr %57, align 8
  %3232 = lshr i64 %2942, %3231
  %3233 = shl nuw nsw i64 %3232, 6
  %3234 = add i64 %3230, 16
  %3235 = add i64 %3234, %3233
  %3236 = inttoptr i64 %3235 to ptr
  %3237 = atomicrmw add ptr %3236, i64 1 acq_rel, align 8
  br label %3254
3238:
  %3239 = load i64, ptr %45, align 8
  %3240 = add nsw i64 %2933, 8
  %3241 = sub i64 %3240, %3239
  %3242 = load i64, ptr %46, align 8
  %3243 = shl i64 64, %3242
  %3244 = add nsw i64 %3243, -1
  %3245 = and i64 %3244, %3241
  %3246 = add nsw i64 %3245, %3239
  %3247 = inttoptr i64 %3246 to ptr
  %3248 = load atomic i64, ptr %3247 acquire, align 8
  %3249 = load i64, ptr %45, align 8
  %3250 = sub nsw i64 %3246, %3249
  %3251 = lshr i64 %3250, 3
  %3252 = trunc i64 %3251 to i32
  store i32 %3252, ptr %2901, align 4
  %3253 = icmp eq i64 %3248, 0
  br i1 %3253, label %2911, label %2930
3254:
  %3255 = add nsw i64 %2863, 1
  %3256 = and i64 %3255, %3283
  %3257 = icmp eq i64 %3256, 0
  br i1 %3257, label %3258, label %3266
3258:
  %3259 = load i64, ptr %59, align 8
  %3260 = load i64, ptr %57, align 8
  %3261 = ashr i64 %2863, %3260
  %3262 = shl nsw i64 %3261, 6
  %3263 = add i64 %3259, 8
  %3264 = add i64 %3263, %3262
  %3265 = inttoptr i64 %3264 to ptr
  store i64 %2181, ptr %3265, align 8
  br label %3266
3266:
  %3267 = phi i64 [ -1, %3258 ], [ %3255, %3254 ], [ %2863, %3114 ], [ %2863, %3052 ], [ %2863, %3055 ], [ %2863, %3219 ]
  %3268 = icmp eq i64 %2841, 0
  br i1 %3268, label %3269, label %2835
3269:
  %3270 = phi i64 [ %2824, %2833 ], [ %2824, %2823 ], [ %3267, %3266 ]
  %3271 = icmp sgt i64 %2825, 1
  br i1 %3271, label %2823, label %3272
3272:
  %3273 = phi i64 [ %2819, %3275 ], [ %2819, %2822 ], [ %3270, %3269 ]
  %3274 = icmp sgt i64 %3273, -1
  br i1 %3274, label %4341, label %4352
3275:
  %3276 = urem i64 %2820, 60
  %3277 = icmp ne i64 %3276, 0
  %3278 = udiv i64 %2820, 60
  %3279 = zext i1 %3277 to i64
  %3280 = add nuw nsw i64 %3278, %3279
  %3281 = icmp eq i64 %3280, 0
  br i1 %3281, label %3272, label %3282
3282:
  %3283 = add nsw i64 %2181, -1
  br label %2823
3284:
  %3285 = phi i64 [ %3319, %3284 ], [ 0, %2823 ]
  %3286 = phi i64 [ %3288, %3284 ], [ %2831, %2823 ]
  %3287 = phi i64 [ %3289, %3284 ], [ %2826, %2823 ]
  %3288 = add nsw i64 %3286, -1
  %3289 = add i64 %3287, 1
  %3290 = shl i64 %3287, 3
  %3291 = add i64 %3290, %2178
  %3292 = inttoptr i64 %3291 to ptr
  %3293 = load i64, ptr %3292, align 8
  %3294 = and i64 %3293, -2
  %3295 = shl i64 %3287, 2
  %3296 = add i64 %3295, %2177
  %3297 = inttoptr i64 %3296 to ptr
  %3298 = load i32, ptr %3297, align 4
  %3299 = shl i64 %3293, 3
  %3300 = and i64 %3299, 8
  %3301 = sub nsw i64 %3294, %3300
  %3302 = inttoptr i64 %3301 to ptr
  %3303 = load i32, ptr %3302, align 4
  %3304 = icmp ult i32 %3298, %3303
  %3305 = and i64 %3293, 1
  %3306 = select i1 %3304, i64 %3305, i64 0
  %3307 = icmp eq i64 %3294, %2175
  %3308 = add nsw i64 %3290, %2176
  %3309 = inttoptr i64 %3294 to ptr
  %3310 = load i64, ptr %3309, align 8
  %3311 = inttoptr i64 %3308 to ptr
  %3312 = load i64, ptr %3311, align 8
  %3313 = icmp ne i64 %3310, %3312
  %3314 = or i1 %3307, %3313
  %3315 = zext i1 %3314 to i64
  %3316 = or i64 %3306, %3315
  %3317 = sub nsw i64 %3287, %2826
  %3318 = shl nuw i64 %3316, %3317
  %3319 = or i64 %3318, %3285
  %3320 = icmp samesign ugt i64 %3286, 1
  br i1 %3320, label %3284, label %2833
3321:
  br i1 %2821, label %3772, label %3775
3322:
  %3323 = phi i64 [ %2819, %3782 ], [ %3770, %3769 ]
  %3324 = phi i64 [ %3780, %3782 ], [ %3326, %3769 ]
  %3325 = phi i64 [ 0, %3782 ], [ %3327, %3769 ]
  %3326 = add nsw i64 %3324, -1
  %3327 = add i64 %3325, 60
  %3328 = load i64, ptr %39, align 8
  %3329 = tail call i64 @llvm.smin.i64(i64 %3328, i64 %3327)
  %3330 = sub i64 %3329, %3325
  %3331 = icmp slt i64 %3330, 1
  br i1 %3331, label %3769, label %3784
3332:
  %3333 = icmp eq i64 %3822, 0
  br i1 %3333, label %3769, label %3334
3334:
  %3335 = phi i64 [ %3767, %3766 ], [ %3323, %3332 ]
  %3336 = phi i64 [ %3340, %3766 ], [ %3822, %3332 ]
  %3337 = tail call i64 @llvm.cttz.i64(i64 %3336, i1 true)
  %3338 = add nsw i64 %3337, %3325
  %3339 = add nsw i64 %3336, -1
  %3340 = and i64 %3339, %3336
  %3341 = icmp slt i64 %3335, 0
  br i1 %3341, label %3346, label %3342
3342:
  %3343 = shl i64 %3338, 2
  %3344 = add i64 %3343, %2177
  %3345 = inttoptr i64 %3344 to ptr
  br label %3360
3346:
  %3347 = atomicrmw add ptr %9, i64 1 acq_rel, align 8
  %3348 = shl i64 %3347, %2180
  %3349 = load i64, ptr %59, align 8
  %3350 = load i64, ptr %57, align 8
  %3351 = ashr i64 %3348, %3350
  %3352 = shl nsw i64 %3351, 6
  %3353 = add nsw i64 %3352, %3349
  %3354 = shl i64 %3338, 2
  %3355 = add i64 %3354, %2177
  %3356 = inttoptr i64 %3355 to ptr
  %3357 = load i32, ptr %3356, align 4
  %3358 = zext i32 %3357 to i64
  %3359 = inttoptr i64 %3353 to ptr
  store i64 %3358, ptr %3359, align 8
  br label %3360
3360:
  %3361 = phi ptr [ %3345, %3342 ], [ %3356, %3346 ]
  %3362 = phi i64 [ %3335, %3342 ], [ %3348, %3346 ]
  %3363 = load i64, ptr %42, align 8
  %3364 = shl i64 %3338, 3
  %3365 = add i64 %3363, %3364
  %3366 = inttoptr i64 %3365 to ptr
  %3367 = load i64, ptr %3366, align 8
  %3368 = and i64 %3367, -4294967296
  %3369 = mul nsw i64 %3362, 24
  %3370 = add nsw i64 %3369, %2179
  %3371 = load i64, ptr %49, align 8
  %3372 = add i64 %3371, %3364
  %3373 = inttoptr i64 %3372 to ptr
  %3374 = load i64, ptr %3373, align 8
  %3375 = add nsw i64 %3370, 384
  %3376 = inttoptr i64 %3375 to ptr
  tail call void @llvm.prefetch.p0(ptr %3376, i32 0, i32 3, i32 1)
  %3377 = load i64, ptr %45, align 8
  %3378 = sub nsw i64 %3374, %3377
  %3379 = shl i64 %3378, 29
  %3380 = and i64 %3379, -4294967296
  %3381 = load i32, ptr %3361, align 4
  %3382 = zext i32 %3381 to i64
  %3383 = or disjoint i64 %3380, %3382
  %3384 = inttoptr i64 %3370 to ptr
  store i64 %3383, ptr %3384, align 8
  %3385 = shl nsw i64 %3338, 4
  %3386 = add nsw i64 %3385, %2176
  %3387 = add nsw i64 %3370, 8
  %3388 = inttoptr i64 %3386 to ptr
  %3389 = load <2 x i64>, ptr %3388, align 8
  %3390 = inttoptr i64 %3387 to ptr
  store <2 x i64> %3389, ptr %3390, align 8
  %3391 = add nsw i64 %3362, 4026531841
  %3392 = or i64 %3368, %3391
  %3393 = inttoptr i64 %3374 to ptr
  %3394 = load atomic i64, ptr %3393 acquire, align 8
  %3395 = icmp eq i64 %3394, 0
  br i1 %3395, label %3396, label %3399
3396:
  %3397 = cmpxchg ptr %3393, i64 0, i64 %3392 acq_rel acquire, align 8
  %3398 = extractvalue { i64, i1 } %3397, 1
  br i1 %3398, label %3754, label %3399
3399:
  %3400 = add i64 %3370, 4
  %3401 = inttoptr i64 %3400 to ptr
  br label %3402
3402:
  %3403 = phi i64 [ %3374, %3399 ], [ %3728, %3727 ]
  %3404 = inttoptr i64 %3403 to ptr
  %3405 = load atomic i64, ptr %3404 acquire, align 8
  %3406 = load i64, ptr %45, align 8
  %3407 = sub nsw i64 %3403, %3406
  %3408 = lshr i64 %3407, 3
  %3409 = trunc i64 %3408 to i32
  store i32 %3409, ptr %3401, align 4
  %3410 = icmp eq i64 %3405, 0
  br i1 %3410, label %3411, label %3430
3411:
  %3412 = phi i64 [ %3403, %3402 ], [ %3746, %3738 ]
  %3413 = phi ptr [ %3404, %3402 ], [ %3747, %3738 ]
  %3414 = cmpxchg ptr %3413, i64 0, i64 %3392 acq_rel acquire, align 8
  %3415 = extractvalue { i64, i1 } %3414, 1
  br i1 %3415, label %3416, label %3727
3416:
  %3417 = load i64, ptr %45, align 8
  %3418 = load i64, ptr %46, align 8
  %3419 = sub nsw i64 64, %3418
  %3420 = lshr i64 %3392, %3419
  %3421 = shl i64 %3420, 6
  %3422 = add i64 %3417, %3421
  %3423 = sub i64 %3412, %3422
  %3424 = shl i64 64, %3418
  %3425 = add nsw i64 %3424, -1
  %3426 = and i64 %3423, %3425
  %3427 = ashr i64 %3426, 6
  %3428 = load i64, ptr %60, align 8
  %3429 = tail call i64 @llvm.smax.i64(i64 %3427, i64 %3428)
  store i64 %3429, ptr %60, align 8
  br label %3754
3430:
  %3431 = phi i64 [ %3748, %3738 ], [ %3405, %3402 ]
  %3432 = phi ptr [ %3747, %3738 ], [ %3404, %3402 ]
  %3433 = phi i64 [ %3746, %3738 ], [ %3403, %3402 ]
  %3434 = and i64 %3431, 4294967295
  %3435 = xor i64 %3431, %3392
  %3436 = icmp ult i64 %3435, 4294967296
  br i1 %3436, label %3437, label %3738
3437:
  %3438 = load i64, ptr %53, align 8
  %3439 = load i64, ptr %1, align 8
  %3440 = shl i64 %3439, 3
  %3441 = add i64 %3440, 8
  %3442 = add nsw i64 %3434, -4026531841
  %3443 = mul nsw i64 %3441, %3442
  %3444 = add nsw i64 %3443, %3438
  %3445 = icmp samesign ult i64 %3434, 4026531841
  br i1 %3445, label %3446, label %3616
3446:
  %3447 = add nsw i64 %3434, -1
  %3448 = load i64, ptr %50, align 8
  %3449 = icmp sgt i64 %3434, %3448
  br i1 %3449, label %3450, label %3555
3450:
  %3451 = load i64, ptr %29, align 8
  %3452 = mul nsw i64 %3440, %3447
  %3453 = add nsw i64 %3451, %3452
  %3454 = load i64, ptr %40, align 8
  %3455 = icmp sgt i64 %3454, 3
  br i1 %3455, label %3456, label %3527
3456:
  %3457 = tail call i64 @llvm.usub.sat.i64(i64 %3454, i64 12)
  %3458 = icmp samesign ult i64 %3454, 13
  br i1 %3458, label %3492, label %3459
3459:
  %3460 = phi i64 [ %3489, %3459 ], [ 0, %3456 ]
  %3461 = phi i64 [ %3490, %3459 ], [ 0, %3456 ]
  %3462 = shl nsw i64 %3461, 3
  %3463 = add nsw i64 %3462, %3453
  %3464 = add nsw i64 %3462, %3387
  %3465 = inttoptr i64 %3463 to ptr
  %3466 = load <4 x i64>, ptr %3465, align 8
  %3467 = add i64 %3463, 32
  %3468 = inttoptr i64 %3467 to ptr
  %3469 = load <4 x i64>, ptr %3468, align 8
  %3470 = add i64 %3463, 64
  %3471 = inttoptr i64 %3470 to ptr
  %3472 = load <4 x i64>, ptr %3471, align 8
  %3473 = inttoptr i64 %3464 to ptr
  %3474 = load <4 x i64>, ptr %3473, align 8
  %3475 = add i64 %3464, 32
  %3476 = inttoptr i64 %3475 to ptr
  %3477 = load <4 x i64>, ptr %3476, align 8
  %3478 = add i64 %3464, 64
  %3479 = inttoptr i64 %3478 to ptr
  %3480 = load <4 x i64>, ptr %3479, align 8
  %3481 = icmp ne <4 x i64> %3466, %3474
  %3482 = icmp ne <4 x i64> %3469, %3477
  %3483 = or <4 x i1> %3481, %3482
  %3484 = icmp ne <4 x i64> %3472, %3480
  %3485 = or <4 x i1> %3483, %3484
  %3486 = bitcast <4 x i1> %3485 to i4
  %3487 = icmp ne i4 %3486, 0
  %3488 = zext i1 %3487 to i64
  %3489 = or i64 %3460, %3488
  %3490 = add nuw nsw i64 %3461, 12
  %3491 = icmp slt i64 %3490, %3457
  br i1 %3491, label %3459, label %3492
3492:
  %3493 = phi i64 [ 0, %3456 ], [ %3489, %3459 ]
  %3494 = shl nsw i64 %3457, 3
  %3495 = add nsw i64 %3494, %3453
  %3496 = add nsw i64 %3494, %3387
  %3497 = sub nsw i64 %3454, %3457
  %3498 = add nsw i64 %3497, -4
  %3499 = inttoptr i64 %3495 to ptr
  %3500 = load <4 x i64>, ptr %3499, align 8
  %3501 = shl i64 %3498, 2
  %3502 = and i64 %3501, -8
  %3503 = add i64 %3502, %3495
  %3504 = inttoptr i64 %3503 to ptr
  %3505 = load <4 x i64>, ptr %3504, align 8
  %3506 = shl i64 %3498, 3
  %3507 = add i64 %3506, %3495
  %3508 = inttoptr i64 %3507 to ptr
  %3509 = load <4 x i64>, ptr %3508, align 8
  %3510 = inttoptr i64 %3496 to ptr
  %3511 = load <4 x i64>, ptr %3510, align 8
  %3512 = add i64 %3502, %3496
  %3513 = inttoptr i64 %3512 to ptr
  %3514 = load <4 x i64>, ptr %3513, align 8
  %3515 = add i64 %3506, %3496
  %3516 = inttoptr i64 %3515 to ptr
  %3517 = load <4 x i64>, ptr %3516, align 8
  %3518 = icmp ne <4 x i64> %3500, %3511
  %3519 = icmp ne <4 x i64> %3505, %3514
  %3520 = or <4 x i1> %3518, %3519
  %3521 = icmp ne <4 x i64> %3509, %3517
  %3522 = or <4 x i1> %3520, %3521
  %3523 = bitcast <4 x i1> %3522 to i4
  %3524 = icmp ne i4 %3523, 0
  %3525 = zext i1 %3524 to i64
  %3526 = or i64 %3493, %3525
  br label %3552
3527:
  %3528 = and i64 %3454, 2
  %3529 = icmp eq i64 %3528, 0
  br i1 %3529, label %3537, label %3530
3530:
  %3531 = inttoptr i64 %3453 to ptr
  %3532 = load <2 x i64>, ptr %3531, align 8
  %3533 = load <2 x i64>, ptr %3390, align 8
  %3534 = icmp ne <2 x i64> %3532, %3533
  %3535 = bitcast <2 x i1> %3534 to i2
  %3536 = zext i2 %3535 to i64
  br label %3537
3537:
  %3538 = phi i64 [ %3536, %3530 ], [ 0, %3527 ]
  %3539 = phi i64 [ 16, %3530 ], [ 0, %3527 ]
  %3540 = and i64 %3454, 1
  %3541 = icmp eq i64 %3540, 0
  br i1 %3541, label %3552, label %3542
3542:
  %3543 = add i64 %3539, %3453
  %3544 = inttoptr i64 %3543 to ptr
  %3545 = load i64, ptr %3544, align 8
  %3546 = add i64 %3539, %3387
  %3547 = inttoptr i64 %3546 to ptr
  %3548 = load i64, ptr %3547, align 8
  %3549 = icmp ne i64 %3545, %3548
  %3550 = zext i1 %3549 to i64
  %3551 = or i64 %3538, %3550
  br label %3552
3552:
  %3553 = phi i64 [ %3526, %3492 ], [ %3551, %3542 ], [ %3538, %3537 ]
  %3554 = icmp eq i64 %3553, 0
  br i1 %3554, label %3766, label %3738
3555:
  %3556 = load i64, ptr %55, align 8
  %3557 = add nsw i64 %3556, 1
  store i64 %3557, ptr %55, align 8
  %3558 = load i64, ptr %54, align 8
  %3559 = load i64, ptr %40, align 8
  %3560 = inttoptr i64 %3558 to ptr
  %3561 = load i64, ptr %3560, align 8
  %3562 = ashr i64 %3447, %3561
  %3563 = shl nsw i64 %3562, 3
  %3564 = add i64 %3558, 16
  %3565 = add i64 %3564, %3563
  %3566 = inttoptr i64 %3565 to ptr
  %3567 = load i64, ptr %3566, align 8
  %3568 = add i64 %3567, 8
  %3569 = inttoptr i64 %3568 to ptr
  %3570 = load i64, ptr %3569, align 8
  %3571 = add nsw i64 %3570, %3567
  %3572 = shl nsw i64 -1, %3561
  %3573 = xor i64 %3572, -1
  %3574 = and i64 %3447, %3573
  %3575 = inttoptr i64 %3567 to ptr
  %3576 = load i64, ptr %3575, align 8
  %3577 = mul nsw i64 %3576, %3574
  %3578 = add nsw i64 %3571, %3577
  %3579 = icmp slt i64 %3559, 1
  br i1 %3579, label %3766, label %3580
3580:
  %3581 = add i64 %3567, 16
  br label %3582
3582:
  %3583 = phi i64 [ 0, %3580 ], [ %3612, %3582 ]
  %3584 = phi i64 [ 0, %3580 ], [ %3585, %3582 ]
  %3585 = add nuw nsw i64 %3584, 1
  %3586 = shl i64 %3584, 3
  %3587 = add i64 %3581, %3586
  %3588 = inttoptr i64 %3587 to ptr
  %3589 = load i64, ptr %3588, align 8
  %3590 = and i64 %3589, 15
  %3591 = lshr i64 %3589, 4
  %3592 = lshr i64 %3589, 7
  %3593 = and i64 %3592, 33554431
  %3594 = add nsw i64 %3578, %3593
  %3595 = inttoptr i64 %3594 to ptr
  %3596 = load i64, ptr %3595, align 1
  %3597 = and i64 %3591, 7
  %3598 = ashr i64 %3596, %3597
  %3599 = shl nsw i64 -1, %3590
  %3600 = xor i64 %3599, -1
  %3601 = and i64 %3598, %3600
  %3602 = ashr i64 %3589, 32
  %3603 = add nsw i64 %3601, %3602
  %3604 = shl nsw i64 %3603, 3
  %3605 = add i64 %3604, %3567
  %3606 = inttoptr i64 %3605 to ptr
  %3607 = load i64, ptr %3606, align 8
  %3608 = add i64 %3586, %3387
  %3609 = inttoptr i64 %3608 to ptr
  %3610 = load i64, ptr %3609, align 8
  %3611 = xor i64 %3610, %3607
  %3612 = or i64 %3611, %3583
  %3613 = icmp eq i64 %3585, %3559
  br i1 %3613, label %3614, label %3582
3614:
  %3615 = icmp eq i64 %3612, 0
  br i1 %3615, label %3766, label %3738
3616:
  %3617 = add nsw i64 %3444, 8
  %3618 = load i64, ptr %40, align 8
  %3619 = icmp sgt i64 %3618, 3
  br i1 %3619, label %3620, label %3691
3620:
  %3621 = tail call i64 @llvm.usub.sat.i64(i64 %3618, i64 12)
  %3622 = icmp samesign ult i64 %3618, 13
  br i1 %3622, label %3656, label %3623
3623:
  %3624 = phi i64 [ %3654, %3623 ], [ 0, %3620 ]
  %3625 = phi i64 [ %3653, %3623 ], [ 0, %3620 ]
  %3626 = shl nsw i64 %3624, 3
  %3627 = add nsw i64 %3626, %3617
  %3628 = add nsw i64 %3626, %3387
  %3629 = inttoptr i64 %3627 to ptr
  %3630 = load <4 x i64>, ptr %3629, align 8
  %3631 = add i64 %3627, 32
  %3632 = inttoptr i64 %3631 to ptr
  %3633 = load <4 x i64>, ptr %3632, align 8
  %3634 = add i64 %3627, 64
  %3635 = inttoptr i64 %3634 to ptr
  %3636 = load <4 x i64>, ptr %3635, align 8
  %3637 = inttoptr i64 %3628 to ptr
  %3638 = load <4 x i64>, ptr %3637, align 8
  %3639 = add i64 %3628, 32
  %3640 = inttoptr i64 %3639 to ptr
  %3641 = load <4 x i64>, ptr %3640, align 8
  %3642 = add i64 %3628, 64
  %3643 = inttoptr i64 %3642 to ptr
  %3644 = load <4 x i64>, ptr %3643, align 8
  %3645 = icmp ne <4 x i64> %3630, %3638
  %3646 = icmp ne <4 x i64> %3633, %3641
  %3647 = or <4 x i1> %3645, %3646
  %3648 = icmp ne <4 x i64> %3636, %3644
  %3649 = or <4 x i1> %3647, %3648
  %3650 = bitcast <4 x i1> %3649 to i4
  %3651 = icmp ne i4 %3650, 0
  %3652 = zext i1 %3651 to i64
  %3653 = or i64 %3625, %3652
  %3654 = add nuw nsw i64 %3624, 12
  %3655 = icmp slt i64 %3654, %3621
  br i1 %3655, label %3623, label %3656
3656:
  %3657 = phi i64 [ 0, %3620 ], [ %3653, %3623 ]
  %3658 = shl nsw i64 %3621, 3
  %3659 = add nsw i64 %3658, %3617
  %3660 = add nsw i64 %3658, %3387
  %3661 = sub nsw i64 %3618, %3621
  %3662 = add nsw i64 %3661, -4
  %3663 = inttoptr i64 %3659 to ptr
  %3664 = load <4 x i64>, ptr %3663, align 8
  %3665 = shl i64 %3662, 2
  %3666 = and i64 %3665, -8
  %3667 = add i64 %3666, %3659
  %3668 = inttoptr i64 %3667 to ptr
  %3669 = load <4 x i64>, ptr %3668, align 8
  %3670 = shl i64 %3662, 3
  %3671 = add i64 %3670, %3659
  %3672 = inttoptr i64 %3671 to ptr
  %3673 = load <4 x i64>, ptr %3672, align 8
  %3674 = inttoptr i64 %3660 to ptr
  %3675 = load <4 x i64>, ptr %3674, align 8
  %3676 = add i64 %3666, %3660
  %3677 = inttoptr i64 %3676 to ptr
  %3678 = load <4 x i64>, ptr %3677, align 8
  %3679 = add i64 %3670, %3660
  %3680 = inttoptr i64 %3679 to ptr
  %3681 = load <4 x i64>, ptr %3680, align 8
  %3682 = icmp ne <4 x i64> %3664, %3675
  %3683 = icmp ne <4 x i64> %3669, %3678
  %3684 = or <4 x i1> %3682, %3683
  %3685 = icmp ne <4 x i64> %3673, %3681
  %3686 = or <4 x i1> %3684, %3685
  %3687 = bitcast <4 x i1> %3686 to i4
  %3688 = icmp ne i4 %3687, 0
  %3689 = zext i1 %3688 to i64
  %3690 = or i64 %3657, %3689
  br label %3716
3691:
  %3692 = and i64 %3618, 2
  %3693 = icmp eq i64 %3692, 0
  br i1 %3693, label %3701, label %3694
3694:
  %3695 = inttoptr i64 %3617 to ptr
  %3696 = load <2 x i64>, ptr %3695, align 8
  %3697 = load <2 x i64>, ptr %3390, align 8
  %3698 = icmp ne <2 x i64> %3696, %3697
  %3699 = bitcast <2 x i1> %3698 to i2
  %3700 = zext i2 %3699 to i64
  br label %3701
3701:
  %3702 = phi i64 [ 16, %3694 ], [ 0, %3691 ]
  %3703 = phi i64 [ %3700, %3694 ], [ 0, %3691 ]
  %3704 = and i64 %3618, 1
  %3705 = icmp eq i64 %3704, 0
  br i1 %3705, label %3716, label %3706
3706:
  %3707 = add i64 %3702, %3617
  %3708 = inttoptr i64 %3707 to ptr
  %3709 = load i64, ptr %3708, align 8
  %3710 = add i64 %3702, %3387
  %3711 = inttoptr i64 %3710 to ptr
  %3712 = load i64, ptr %3711, align 8
  %3713 = icmp ne i64 %3709, %3712
  %3714 = zext i1 %3713 to i64
  %3715 = or i64 %3703, %3714
  br label %3716
3716:
  %3717 = phi i64 [ %3690, %3656 ], [ %3715, %3706 ], [ %3703, %3701 ]
  %3718 = icmp eq i64 %3717, 0
  br i1 %3718, label %3719, label %3738
3719:
  %3720 = inttoptr i64 %3444 to ptr
  %3721 = load i32, ptr %3720, align 4
  %3722 = load i32, ptr %3384, align 4
  %3723 = icmp ugt i32 %3721, %3722
  br i1 %3723, label %3724, label %3766
3724:
  %3725 = cmpxchg ptr %3432, i64 %3431, i64 %3392 acq_rel acquire, align 8
  %3726 = extractvalue { i64, i1 } %3725, 1
  br i1 %3726, label %3729, label %3727
3727:
  %3728 = phi i64 [ %3433, %3724 ], [ %3412, %3411 ]
  br label %3402
3729:
  store i32 -1, ptr %3720, align 4
  %3730 = load i64, ptr %59, align 8
  %3731 = load i64, ptr %57, align 8
  %3732 = lshr i64 %3442, %3731
  %3733 = shl nuw nsw i64 %3732, 6
  %3734 = add i64 %3730, 16
  %3735 = add i64 %3734, %3733
  %3736 = inttoptr i64 %3735 to ptr
  %3737 = atomicrmw add ptr %3736, i64 1 acq_rel, align 8
  br label %3754
3738:
  %3739 = load i64, ptr %45, align 8
  %3740 = add nsw i64 %3433, 8
  %3741 = sub i64 %3740, %3739
  %3742 = load i64, ptr %46, align 8
  %3743 = shl i64 64, %3742
  %3744 = add nsw i64 %3743, -1
  %3745 = and i64 %3744, %3741
  %3746 = add nsw i64 %3745, %3739
  %3747 = inttoptr i64 %3746 to ptr
  %3748 = load atomic i64, ptr %3747 acquire, align 8
  %3749 = load i64, ptr %45, align 8
  %3750 = sub nsw i64 %3746, %3749
  %3751 = lshr i64 %3750, 3
  %3752 = trunc i64 %3751 to i32
  store i32 %3752, ptr %3401, align 4
  %3753 = icmp eq i64 %3748, 0
  br i1 %3753, label %3411, label %3430
3754:
  %3755 = add nsw i64 %3362, 1
  %3756 = and i64 %3755, %3783
  %3757 = icmp eq i64 %3756, 0
  br i1 %3757, label %3758, label %3766
3758:
  %3759 = load i64, ptr %59, align 8
  %3760 = load i64, ptr %57, align 8
  %3761 = ashr i64 %3362, %3760
  %3762 = shl nsw i64 %3761, 6
  %3763 = add i64 %3759, 8
  %3764 = add i64 %3763, %3762
  %3765 = inttoptr i64 %3764 to ptr
  store i64 %2181, ptr %3765, align 8
  br label %3766
3766:
  %3767 = phi i64 [ -1, %3758 ], [ %3755, %3754 ], [ %3362, %3614 ], [ %3362, %3552 ], [ %3362, %3555 ], [ %3362, %3719 ]
  %3768 = icmp eq i64 %3340, 0
  br i1 %3768, label %3769, label %3334
3769:
  %3770 = phi i64 [ %3323, %3332 ], [ %3323, %3322 ], [ %3767, %3766 ]
  %3771 = icmp sgt i64 %3324, 1
  br i1 %3771, label %3322, label %3772
3772:
  %3773 = phi i64 [ %2819, %3775 ], [ %2819, %3321 ], [ %3770, %3769 ]
  %3774 = icmp sgt i64 %3773, -1
  br i1 %3774, label %4341, label %4352
3775:
  %3776 = urem i64 %2820, 60
  %3777 = icmp ne i64 %3776, 0
  %3778 = udiv i64 %2820, 60
  %3779 = zext i1 %3777 to i64
  %3780 = add nuw nsw i64 %3778, %3779
  %3781 = icmp eq i64 %3780, 0
  br i1 %3781, label %3772, label %3782
3782:
  %3783 = add nsw i64 %2181, -1
  br label %3322
3784:
  %3785 = phi i64 [ %3822, %3784 ], [ 0, %3322 ]
  %3786 = phi i64 [ %3788, %3784 ], [ %3330, %3322 ]
  %3787 = phi i64 [ %3789, %3784 ], [ %3325, %3322 ]
  %3788 = add nsw i64 %3786, -1
  %3789 = add i64 %3787, 1
  %3790 = shl i64 %3787, 3
  %3791 = add i64 %3790, %2178
  %3792 = inttoptr i64 %3791 to ptr
  %3793 = load i64, ptr %3792, align 8
  %3794 = and i64 %3793, -2
  %3795 = shl i64 %3787, 2
  %3796 = add i64 %3795, %2177
  %3797 = inttoptr i64 %3796 to ptr
  %3798 = load i32, ptr %3797, align 4
  %3799 = shl i64 %3793, 3
  %3800 = and i64 %3799, 8
  %3801 = sub nsw i64 %3794, %3800
  %3802 = inttoptr i64 %3801 to ptr
  %3803 = load i32, ptr %3802, align 4
  %3804 = icmp ult i32 %3798, %3803
  %3805 = and i64 %3793, 1
  %3806 = select i1 %3804, i64 %3805, i64 0
  %3807 = icmp eq i64 %3794, %2175
  %3808 = shl nsw i64 %3787, 4
  %3809 = add nsw i64 %3808, %2176
  %3810 = inttoptr i64 %3794 to ptr
  %3811 = load <2 x i64>, ptr %3810, align 8
  %3812 = inttoptr i64 %3809 to ptr
  %3813 = load <2 x i64>, ptr %3812, align 8
  %3814 = icmp ne <2 x i64> %3811, %3813
  %3815 = bitcast <2 x i1> %3814 to i2
  %3816 = icmp ne i2 %3815, 0
  %3817 = or i1 %3807, %3816
  %3818 = zext i1 %3817 to i64
  %3819 = or i64 %3806, %3818
  %3820 = sub nsw i64 %3787, %3325
  %3821 = shl nuw i64 %3819, %3820
  %3822 = or i64 %3821, %3785
  %3823 = icmp samesign ugt i64 %3786, 1
  br i1 %3823, label %3784, label %3332
3824:
  br i1 %2821, label %4280, label %4283
3825:
  %3826 = phi i64 [ %2819, %4290 ], [ %4278, %4277 ]
  %3827 = phi i64 [ %4288, %4290 ], [ %3829, %4277 ]
  %3828 = phi i64 [ 0, %4290 ], [ %3830, %4277 ]
  %3829 = add nsw i64 %3827, -1
  %3830 = add i64 %3828, 60
  %3831 = load i64, ptr %39, align 8
  %3832 = tail call i64 @llvm.smin.i64(i64 %3831, i64 %3830)
  %3833 = sub i64 %3832, %3828
  %3834 = icmp slt i64 %3833, 1
  br i1 %3834, label %4277, label %4292
3835:
  %3836 = icmp eq i64 %4339, 0
  br i1 %3836, label %4277, label %3837
3837:
  %3838 = phi i64 [ %3843, %4274 ], [ %4339, %3835 ]
  %3839 = phi i64 [ %4275, %4274 ], [ %3826, %3835 ]
  %3840 = tail call i64 @llvm.cttz.i64(i64 %3838, i1 true)
  %3841 = add nsw i64 %3840, %3828
  %3842 = add nsw i64 %3838, -1
  %3843 = and i64 %3842, %3838
  %3844 = icmp slt i64 %3839, 0
  br i1 %3844, label %3849, label %3845
3845:
  %3846 = shl i64 %3841, 2
  %3847 = add i64 %3846, %2177
  %3848 = inttoptr i64 %3847 to ptr
  br label %3863
3849:
  %3850 = atomicrmw add ptr %9, i64 1 acq_rel, align 8
  %3851 = shl i64 %3850, %2180
  %3852 = load i64, ptr %59, align 8
  %3853 = load i64, ptr %57, align 8
  %3854 = ashr i64 %3851, %3853
  %3855 = shl nsw i64 %3854, 6
  %3856 = add nsw i64 %3855, %3852
  %3857 = shl i64 %3841, 2
  %3858 = add i64 %3857, %2177
  %3859 = inttoptr i64 %3858 to ptr
  %3860 = load i32, ptr %3859, align 4
  %3861 = zext i32 %3860 to i64
  %3862 = inttoptr i64 %3856 to ptr
  store i64 %3861, ptr %3862, align 8
  br label %3863
3863:
  %3864 = phi ptr [ %3848, %3845 ], [ %3859, %3849 ]
  %3865 = phi i64 [ %3839, %3845 ], [ %3851, %3849 ]
  %3866 = load i64, ptr %42, align 8
  %3867 = shl i64 %3841, 3
  %3868 = add i64 %3866, %3867
  %3869 = inttoptr i64 %3868 to ptr
  %3870 = load i64, ptr %3869, align 8
  %3871 = and i64 %3870, -4294967296
  %3872 = shl nsw i64 %3865, 5
  %3873 = add nsw i64 %3872, %2179
  %3874 = load i64, ptr %49, align 8
  %3875 = add i64 %3874, %3867
  %3876 = inttoptr i64 %3875 to ptr
  %3877 = load i64, ptr %3876, align 8
  %3878 = add nsw i64 %3873, 512
  %3879 = inttoptr i64 %3878 to ptr
  tail call void @llvm.prefetch.p0(ptr %3879, i32 0, i32 3, i32 1)
  %3880 = load i64, ptr %45, align 8
  %3881 = sub nsw i64 %3877, %3880
  %3882 = shl i64 %3881, 29
  %3883 = and i64 %3882, -4294967296
  %3884 = load i32, ptr %3864, align 4
  %3885 = zext i32 %3884 to i64
  %3886 = or disjoint i64 %3883, %3885
  %3887 = inttoptr i64 %3873 to ptr
  store i64 %3886, ptr %3887, align 8
  %3888 = mul nsw i64 %3841, 24
  %3889 = add nsw i64 %3888, %2176
  %3890 = add nsw i64 %3873, 8
  %3891 = inttoptr i64 %3889 to ptr
  %3892 = load <2 x i64>, ptr %3891, align 8
  %3893 = inttoptr i64 %3890 to ptr
  store <2 x i64> %3892, ptr %3893, align 8
  %3894 = add i64 %3889, 16
  %3895 = inttoptr i64 %3894 to ptr
  %3896 = load i64, ptr %3895, align 8
  %3897 = add i64 %3873, 24
  %3898 = inttoptr i64 %3897 to ptr
  store i64 %3896, ptr %3898, align 8
  %3899 = add nsw i64 %3865, 4026531841
  %3900 = or i64 %3871, %3899
  %3901 = inttoptr i64 %3877 to ptr
  %3902 = load atomic i64, ptr %3901 acquire, align 8
  %3903 = icmp eq i64 %3902, 0
  br i1 %3903, label %3904, label %3907
3904:
  %3905 = cmpxchg ptr %3901, i64 0, i64 %3900 acq_rel acquire, align 8
  %3906 = extractvalue { i64, i1 } %3905, 1
  br i1 %3906, label %4262, label %3907
3907:
  %3908 = add i64 %3873, 4
  %3909 = inttoptr i64 %3908 to ptr
  br label %3910
3910:
  %3911 = phi i64 [ %3877, %3907 ], [ %4236, %4235 ]
  %3912 = inttoptr i64 %3911 to ptr
  %3913 = load atomic i64, ptr %3912 acquire, align 8
  %3914 = load i64, ptr %45, align 8
  %3915 = sub nsw i64 %3911, %3914
  %3916 = lshr i64 %3915, 3
  %3917 = trunc i64 %3916 to i32
  store i32 %3917, ptr %3909, align 4
  %3918 = icmp eq i64 %3913, 0
  br i1 %3918, label %3919, label %3938
3919:
  %3920 = phi i64 [ %3911, %3910 ], [ %4254, %4246 ]
  %3921 = phi ptr [ %3912, %3910 ], [ %4255, %4246 ]
  %3922 = cmpxchg ptr %3921, i64 0, i64 %3900 acq_rel acquire, align 8
  %3923 = extractvalue { i64, i1 } %3922, 1
  br i1 %3923, label %3924, label %4235
3924:
  %3925 = load i64, ptr %45, align 8
  %3926 = load i64, ptr %46, align 8
  %3927 = sub nsw i64 64, %3926
  %3928 = lshr i64 %3900, %3927
  %3929 = shl i64 %3928, 6
  %3930 = add i64 %3925, %3929
  %3931 = sub i64 %3920, %3930
  %3932 = shl i64 64, %3926
  %3933 = add nsw i64 %3932, -1
  %3934 = and i64 %3931, %3933
  %3935 = ashr i64 %3934, 6
  %3936 = load i64, ptr %60, align 8
  %3937 = tail call i64 @llvm.smax.i64(i64 %3935, i64 %3936)
  store i64 %3937, ptr %60, align 8
  br label %4262
3938:
  %3939 = phi i64 [ %4256, %4246 ], [ %3913, %3910 ]
  %3940 = phi ptr [ %4255, %4246 ], [ %3912, %3910 ]
  %3941 = phi i64 [ %4254, %4246 ], [ %3911, %3910 ]
  %3942 = and i64 %3939, 4294967295
  %3943 = xor i64 %3939, %3900
  %3944 = icmp ult i64 %3943, 4294967296
  br i1 %3944, label %3945, label %4246
3945:
  %3946 = load i64, ptr %53, align 8
  %3947 = load i64, ptr %1, align 8
  %3948 = shl i64 %3947, 3
  %3949 = add i64 %3948, 8
  %3950 = add nsw i64 %3942, -4026531841
  %3951 = mul nsw i64 %3949, %3950
  %3952 = add nsw i64 %3951, %3946
  %3953 = icmp samesign ult i64 %3942, 4026531841
  br i1 %3953, label %3954, label %4124
3954:
  %3955 = add nsw i64 %3942, -1
  %3956 = load i64, ptr %50, align 8
  %3957 = icmp sgt i64 %3942, %3956
  br i1 %3957, label %3958, label %4063
3958:
  %3959 = load i64, ptr %29, align 8
  %3960 = mul nsw i64 %3948, %3955
  %3961 = add nsw i64 %3959, %3960
  %3962 = load i64, ptr %40, align 8
  %3963 = icmp sgt i64 %3962, 3
  br i1 %3963, label %3964, label %4035
3964:
  %3965 = tail call i64 @llvm.usub.sat.i64(i64 %3962, i64 12)
  %3966 = icmp samesign ult i64 %3962, 13
  br i1 %3966, label %4000, label %3967
3967:
  %3968 = phi i64 [ %3998, %3967 ], [ 0, %3964 ]
  %3969 = phi i64 [ %3997, %3967 ], [ 0, %3964 ]
  %3970 = shl nsw i64 %3968, 3
  %3971 = add nsw i64 %3970, %3961
  %3972 = add nsw i64 %3970, %3890
  %3973 = inttoptr i64 %3971 to ptr
  %3974 = load <4 x i64>, ptr %3973, align 8
  %3975 = add i64 %3971, 32
  %3976 = inttoptr i64 %3975 to ptr
  %3977 = load <4 x i64>, ptr %3976, align 8
  %3978 = add i64 %3971, 64
  %3979 = inttoptr i64 %3978 to ptr
  %3980 = load <4 x i64>, ptr %3979, align 8
  %3981 = inttoptr i64 %3972 to ptr
  %3982 = load <4 x i64>, ptr %3981, align 8
  %3983 = add i64 %3972, 32
  %3984 = inttoptr i64 %3983 to ptr
  %3985 = load <4 x i64>, ptr %3984, align 8
  %3986 = add i64 %3972, 64
  %3987 = inttoptr i64 %3986 to ptr
  %3988 = load <4 x i64>, ptr %3987, align 8
  %3989 = icmp ne <4 x i64> %3974, %3982
  %3990 = icmp ne <4 x i64> %3977, %3985
  %3991 = or <4 x i1> %3989, %3990
  %3992 = icmp ne <4 x i64> %3980, %3988
  %3993 = or <4 x i1> %3991, %3992
  %3994 = bitcast <4 x i1> %3993 to i4
  %3995 = icmp ne i4 %3994, 0
  %3996 = zext i1 %3995 to i64
  %3997 = or i64 %3969, %3996
  %3998 = add nuw nsw i64 %3968, 12
  %3999 = icmp slt i64 %3998, %3965
  br i1 %3999, label %3967, label %4000
4000:
  %4001 = phi i64 [ 0, %3964 ], [ %3997, %3967 ]
  %4002 = shl nsw i64 %3965, 3
  %4003 = add nsw i64 %4002, %3961
  %4004 = add nsw i64 %4002, %3890
  %4005 = sub nsw i64 %3962, %3965
  %4006 = add nsw i64 %4005, -4
  %4007 = inttoptr i64 %4003 to ptr
  %4008 = load <4 x i64>, ptr %4007, align 8
  %4009 = shl i64 %4006, 2
  %4010 = and i64 %4009, -8
  %4011 = add i64 %4010, %4003
  %4012 = inttoptr i64 %4011 to ptr
  %4013 = load <4 x i64>, ptr %4012, align 8
  %4014 = shl i64 %4006, 3
  %4015 = add i64 %4014, %4003
  %4016 = inttoptr i64 %4015 to ptr
  %4017 = load <4 x i64>, ptr %4016, align 8
  %4018 = inttoptr i64 %4004 to ptr
  %4019 = load <4 x i64>, ptr %4018, align 8
  %4020 = add i64 %4010, %4004
  %4021 = inttoptr i64 %4020 to ptr
  %4022 = load <4 x i64>, ptr %4021, align 8
  %4023 = add i64 %4014, %4004
  %4024 = inttoptr i64 %4023 to ptr
  %4025 = load <4 x i64>, ptr %4024, align 8
  %4026 = icmp ne <4 x i64> %4008, %4019
  %4027 = icmp ne <4 x i64> %4013, %4022
  %4028 = or <4 x i1> %4026, %4027
  %4029 = icmp ne <4 x i64> %4017, %4025
  %4030 = or <4 x i1> %4028, %4029
  %4031 = bitcast <4 x i1> %4030 to i4
  %4032 = icmp ne i4 %4031, 0
  %4033 = zext i1 %4032 to i64
  %4034 = or i64 %4001, %4033
  br label %4060
4035:
  %4036 = and i64 %3962, 2
  %4037 = icmp eq i64 %4036, 0
  br i1 %4037, label %4045, label %4038
4038:
  %4039 = inttoptr i64 %3961 to ptr
  %4040 = load <2 x i64>, ptr %4039, align 8
  %4041 = load <2 x i64>, ptr %3893, align 8
  %4042 = icmp ne <2 x i64> %4040, %4041
  %4043 = bitcast <2 x i1> %4042 to i2
  %4044 = zext i2 %4043 to i64
  br label %4045
4045:
  %4046 = phi i64 [ 16, %4038 ], [ 0, %4035 ]
  %4047 = phi i64 [ %4044, %4038 ], [ 0, %4035 ]
  %4048 = and i64 %3962, 1
  %4049 = icmp eq i64 %4048, 0
  br i1 %4049, label %4060, label %4050
4050:
  %4051 = add i64 %4046, %3961
  %4052 = inttoptr i64 %4051 to ptr
  %4053 = load i64, ptr %4052, align 8
  %4054 = add i64 %4046, %3890
  %4055 = inttoptr i64 %4054 to ptr
  %4056 = load i64, ptr %4055, align 8
  %4057 = icmp ne i64 %4053, %4056
  %4058 = zext i1 %4057 to i64
  %4059 = or i64 %4047, %4058
  br label %4060
4060:
  %4061 = phi i64 [ %4034, %4000 ], [ %4059, %4050 ], [ %4047, %4045 ]
  %4062 = icmp eq i64 %4061, 0
  br i1 %4062, label %4274, label %4246
4063:
  %4064 = load i64, ptr %55, align 8
  %4065 = add nsw i64 %4064, 1
  store i64 %4065, ptr %55, align 8
  %4066 = load i64, ptr %54, align 8
  %4067 = load i64, ptr %40, align 8
  %4068 = inttoptr i64 %4066 to ptr
  %4069 = load i64, ptr %4068, align 8
  %4070 = ashr i64 %3955, %4069
  %4071 = shl nsw i64 %4070, 3
  %4072 = add i64 %4066, 16
  %4073 = add i64 %4072, %4071
  %4074 = inttoptr i64 %4073 to ptr
  %4075 = load i64, ptr %4074, align 8
  %4076 = add i64 %4075, 8
  %4077 = inttoptr i64 %4076 to ptr
  %4078 = load i64, ptr %4077, align 8
  %4079 = add nsw i64 %4078, %4075
  %4080 = shl nsw i64 -1, %4069
  %4081 = xor i64 %4080, -1
  %4082 = and i64 %3955, %4081
  %4083 = inttoptr i64 %4075 to ptr
  %4084 = load i64, ptr %4083, align 8
  %4085 = mul nsw i64 %4084, %4082
  %4086 = add nsw i64 %4079, %4085
  %4087 = icmp slt i64 %4067, 1
  br i1 %4087, label %4274, label %4088
4088:
  %4089 = add i64 %4075, 16
  br label %4090
4090:
  %4091 = phi i64 [ 0, %4088 ], [ %4120, %4090 ]
  %4092 = phi i64 [ 0, %4088 ], [ %4093, %4090 ]
  %4093 = add nuw nsw i64 %4092, 1
  %4094 = shl i64 %4092, 3
  %4095 = add i64 %4089, %4094
  %4096 = inttoptr i64 %4095 to ptr
  %4097 = load i64, ptr %4096, align 8
  %4098 = and i64 %4097, 15
  %4099 = lshr i64 %4097, 4
  %4100 = lshr i64 %4097, 7
  %4101 = and i64 %4100, 33554431
  %4102 = add nsw i64 %4086, %4101
  %4103 = inttoptr i64 %4102 to ptr
  %4104 = load i64, ptr %4103, align 1
  %4105 = and i64 %4099, 7
  %4106 = ashr i64 %4104, %4105
  %4107 = shl nsw i64 -1, %4098
  %4108 = xor i64 %4107, -1
  %4109 = and i64 %4106, %4108
  %4110 = ashr i64 %4097, 32
  %4111 = add nsw i64 %4109, %4110
  %4112 = shl nsw i64 %4111, 3
  %4113 = add i64 %4112, %4075
  %4114 = inttoptr i64 %4113 to ptr
  %4115 = load i64, ptr %4114, align 8
  %4116 = add i64 %4094, %3890
  %4117 = inttoptr i64 %4116 to ptr
  %4118 = load i64, ptr %4117, align 8
  %4119 = xor i64 %4118, %4115
  %4120 = or i64 %4119, %4091
  %4121 = icmp eq i64 %4093, %4067
  br i1 %4121, label %4122, label %4090
4122:
  %4123 = icmp eq i64 %4120, 0
  br i1 %4123, label %4274, label %4246
4124:
  %4125 = add nsw i64 %3952, 8
  %4126 = load i64, ptr %40, align 8
  %4127 = icmp sgt i64 %4126, 3
  br i1 %4127, label %4128, label %4199
4128:
  %4129 = tail call i64 @llvm.usub.sat.i64(i64 %4126, i64 12)
  %4130 = icmp samesign ult i64 %4126, 13
  br i1 %4130, label %4164, label %4131
4131:
  %4132 = phi i64 [ %4162, %4131 ], [ 0, %4128 ]
  %4133 = phi i64 [ %4161, %4131 ], [ 0, %4128 ]
  %4134 = shl nsw i64 %4132, 3
  %4135 = add nsw i64 %4134, %4125
  %4136 = add nsw i64 %4134, %3890
  %4137 = inttoptr i64 %4135 to ptr
  %4138 = load <4 x i64>, ptr %4137, align 8
  %4139 = add i64 %4135, 32
  %4140 = inttoptr i64 %4139 to ptr
  %4141 = load <4 x i64>, ptr %4140, align 8
  %4142 = add i64 %4135, 64
  %4143 = inttoptr i64 %4142 to ptr
  %4144 = load <4 x i64>, ptr %4143, align 8
  %4145 = inttoptr i64 %4136 to ptr
  %4146 = load <4 x i64>, ptr %4145, align 8
  %4147 = add i64 %4136, 32
  %4148 = inttoptr i64 %4147 to ptr
  %4149 = load <4 x i64>, ptr %4148, align 8
  %4150 = add i64 %4136, 64
  %4151 = inttoptr i64 %4150 to ptr
  %4152 = load <4 x i64>, ptr %4151, align 8
  %4153 = icmp ne <4 x i64> %4138, %4146
  %4154 = icmp ne <4 x i64> %4141, %4149
  %4155 = or <4 x i1> %4153, %4154
  %4156 = icmp ne <4 x i64> %4144, %4152
  %4157 = or <4 x i1> %4155, %4156
  %4158 = bitcast <4 x i1> %4157 to i4
  %4159 = icmp ne i4 %4158, 0
  %4160 = zext i1 %4159 to i64
  %4161 = or i64 %4133, %4160
  %4162 = add nuw nsw i64 %4132, 12
  %4163 = icmp slt i64 %4162, %4129
  br i1 %4163, label %4131, label %4164
4164:
  %4165 = phi i64 [ 0, %4128 ], [ %4161, %4131 ]
  %4166 = shl nsw i64 %4129, 3
  %4167 = add nsw i64 %4166, %4125
  %4168 = add nsw i64 %4166, %3890
  %4169 = sub nsw i64 %4126, %4129
  %4170 = add nsw i64 %4169, -4
  %4171 = inttoptr i64 %4167 to ptr
  %4172 = load <4 x i64>, ptr %4171, align 8
  %4173 = shl i64 %4170, 2
  %4174 = and i64 %4173, -8
  %4175 = add i64 %4174, %4167
  %4176 = inttoptr i64 %4175 to ptr
  %4177 = load <4 x i64>, ptr %4176, align 8
  %4178 = shl i64 %4170, 3
  %4179 = add i64 %4178, %4167
  %4180 = inttoptr i64 %4179 to ptr
  %4181 = load <4 x i64>, ptr %4180, align 8
  %4182 = inttoptr i64 %4168 to ptr
  %4183 = load <4 x i64>, ptr %4182, align 8
  %4184 = add i64 %4174, %4168
  %4185 = inttoptr i64 %4184 to ptr
  %4186 = load <4 x i64>, ptr %4185, align 8
  %4187 = add i64 %4178, %4168
  %4188 = inttoptr i64 %4187 to ptr
  %4189 = load <4 x i64>, ptr %4188, align 8
  %4190 = icmp ne <4 x i64> %4172, %4183
  %4191 = icmp ne <4 x i64> %4177, %4186
  %4192 = or <4 x i1> %4190, %4191
  %4193 = icmp ne <4 x i64> %4181, %4189
  %4194 = or <4 x i1> %4192, %4193
  %4195 = bitcast <4 x i1> %4194 to i4
  %4196 = icmp ne i4 %4195, 0
  %4197 = zext i1 %4196 to i64
  %4198 = or i64 %4165, %4197
  br label %4224
4199:
  %4200 = and i64 %4126, 2
  %4201 = icmp eq i64 %4200, 0
  br i1 %4201, label %4209, label %4202
4202:
  %4203 = inttoptr i64 %4125 to ptr
  %4204 = load <2 x i64>, ptr %4203, align 8
  %4205 = load <2 x i64>, ptr %3893, align 8
  %4206 = icmp ne <2 x i64> %4204, %4205
  %4207 = bitcast <2 x i1> %4206 to i2
  %4208 = zext i2 %4207 to i64
  br label %4209
4209:
  %4210 = phi i64 [ 16, %4202 ], [ 0, %4199 ]
  %4211 = phi i64 [ %4208, %4202 ], [ 0, %4199 ]
  %4212 = and i64 %4126, 1
  %4213 = icmp eq i64 %4212, 0
  br i1 %4213, label %4224, label %4214
4214:
  %4215 = add i64 %4210, %4125
  %4216 = inttoptr i64 %4215 to ptr
  %4217 = load i64, ptr %4216, align 8
  %4218 = add i64 %4210, %3890
  %4219 = inttoptr i64 %4218 to ptr
  %4220 = load i64, ptr %4219, align 8
  %4221 = icmp ne i64 %4217, %4220
  %4222 = zext i1 %4221 to i64
  %4223 = or i64 %4211, %4222
  br label %4224
4224:
  %4225 = phi i64 [ %4198, %4164 ], [ %4223, %4214 ], [ %4211, %4209 ]
  %4226 = icmp eq i64 %4225, 0
  br i1 %4226, label %4227, label %4246
4227:
  %4228 = inttoptr i64 %3952 to ptr
  %4229 = load i32, ptr %4228, align 4
  %4230 = load i32, ptr %3887, align 4
  %4231 = icmp ugt i32 %4229, %4230
  br i1 %4231, label %4232, label %4274
4232:
  %4233 = cmpxchg ptr %3940, i64 %3939, i64 %3900 acq_rel acquire, align 8
  %4234 = extractvalue { i64, i1 } %4233, 1
  br i1 %4234, label %4237, label %4235
4235:
  %4236 = phi i64 [ %3941, %4232 ], [ %3920, %3919 ]
  br label %3910
4237:
  store i32 -1, ptr %4228, align 4
  %4238 = load i64, ptr %59, align 8
  %4239 = load i64, ptr %57, align 8
  %4240 = lshr i64 %3950, %4239
  %4241 = shl nuw nsw i64 %4240, 6
  %4242 = add i64 %4238, 16
  %4243 = add i64 %4242, %4241
  %4244 = inttoptr i64 %4243 to ptr
  %4245 = atomicrmw add ptr %4244, i64 1 acq_rel, align 8
  br label %4262
4246:
  %4247 = load i64, ptr %45, align 8
  %4248 = add nsw i64 %3941, 8
  %4249 = sub i64 %4248, %4247
  %4250 = load i64, ptr %46, align 8
  %4251 = shl i64 64, %4250
  %4252 = add nsw i64 %4251, -1
  %4253 = and i64 %4252, %4249
  %4254 = add nsw i64 %4253, %4247
  %4255 = inttoptr i64 %4254 to ptr
  %4256 = load atomic i64, ptr %4255 acquire, align 8
  %4257 = load i64, ptr %45, align 8
  %4258 = sub nsw i64 %4254, %4257
  %4259 = lshr i64 %4258, 3
  %4260 = trunc i64 %4259 to i32
  store i32 %4260, ptr %3909, align 4
  %4261 = icmp eq i64 %4256, 0
  br i1 %4261, label %3919, label %3938
4262:
  %4263 = add nsw i64 %3865, 1
  %4264 = and i64 %4263, %4291
  %4265 = icmp eq i64 %4264, 0
  br i1 %4265, label %4266, label %4274
4266:
  %4267 = load i64, ptr %59, align 8
  %4268 = load i64, ptr %57, align 8
  %4269 = ashr i64 %3865, %4268
  %4270 = shl nsw i64 %4269, 6
  %4271 = add i64 %4267, 8
  %4272 = add i64 %4271, %4270
  %4273 = inttoptr i64 %4272 to ptr
  store i64 %2181, ptr %4273, align 8
  br label %4274
4274:
  %4275 = phi i64 [ -1, %4266 ], [ %4263, %4262 ], [ %3865, %4122 ], [ %3865, %4060 ], [ %3865, %4063 ], [ %3865, %4227 ]
  %4276 = icmp eq i64 %3843, 0
  br i1 %4276, label %4277, label %3837
4277:
  %4278 = phi i64 [ %3826, %3835 ], [ %3826, %3825 ], [ %4275, %4274 ]
  %4279 = icmp sgt i64 %3827, 1
  br i1 %4279, label %3825, label %4280
4280:
  %4281 = phi i64 [ %2819, %4283 ], [ %2819, %3824 ], [ %4278, %4277 ]
  %4282 = icmp sgt i64 %4281, -1
  br i1 %4282, label %4341, label %4352
4283:
  %4284 = urem i64 %2820, 60
  %4285 = icmp ne i64 %4284, 0
  %4286 = udiv i64 %2820, 60
  %4287 = zext i1 %4285 to i64
  %4288 = add nuw nsw i64 %4286, %4287
  %4289 = icmp eq i64 %4288, 0
  br i1 %4289, label %4280, label %4290
4290:
  %4291 = add nsw i64 %2181, -1
  br label %3825
4292:
  %4293 = phi i64 [ %4339, %4292 ], [ 0, %3825 ]
  %4294 = phi i64 [ %4296, %4292 ], [ %3833, %3825 ]
  %4295 = phi i64 [ %4297, %4292 ], [ %3828, %3825 ]
  %4296 = add nsw i64 %4294, -1
  %4297 = add i64 %4295, 1
  %4298 = shl i64 %4295, 3
  %4299 = add i64 %4298, %2178
  %4300 = inttoptr i64 %4299 to ptr
  %4301 = load i64, ptr %4300, align 8
  %4302 = and i64 %4301, -2
  %4303 = shl i64 %4295, 2
  %4304 = add i64 %4303, %2177
  %4305 = inttoptr i64 %4304 to ptr
  %4306 = load i32, ptr %4305, align 4
  %4307 = shl i64 %4301, 3
  %4308 = and i64 %4307, 8
  %4309 = sub nsw i64 %4302, %4308
  %4310 = inttoptr i64 %4309 to ptr
  %4311 = load i32, ptr %4310, align 4
  %4312 = icmp ult i32 %4306, %4311
  %4313 = and i64 %4301, 1
  %4314 = select i1 %4312, i64 %4313, i64 0
  %4315 = icmp eq i64 %4302, %2175
  %4316 = mul nsw i64 %4295, 24
  %4317 = add nsw i64 %4316, %2176
  %4318 = inttoptr i64 %4302 to ptr
  %4319 = load <2 x i64>, ptr %4318, align 8
  %4320 = inttoptr i64 %4317 to ptr
  %4321 = load <2 x i64>, ptr %4320, align 8
  %4322 = icmp ne <2 x i64> %4319, %4321
  %4323 = bitcast <2 x i1> %4322 to i2
  %4324 = add i64 %4302, 16
  %4325 = inttoptr i64 %4324 to ptr
  %4326 = load i64, ptr %4325, align 8
  %4327 = add i64 %4317, 16
  %4328 = inttoptr i64 %4327 to ptr
  %4329 = load i64, ptr %4328, align 8
  %4330 = icmp ne i64 %4326, %4329
  %4331 = zext i1 %4330 to i2
  %4332 = or i2 %4331, %4323
  %4333 = icmp ne i2 %4332, 0
  %4334 = or i1 %4315, %4333
  %4335 = zext i1 %4334 to i64
  %4336 = or i64 %4314, %4335
  %4337 = sub nsw i64 %4295, %3828
  %4338 = shl nuw i64 %4336, %4337
  %4339 = or i64 %4338, %4293
  %4340 = icmp samesign ugt i64 %4294, 1
  br i1 %4340, label %4292, label %3835
4341:
  %4342 = phi i64 [ %3773, %3772 ], [ %3273, %3272 ], [ %2762, %2761 ], [ %4281, %4280 ]
  %4343 = load i64, ptr %59, align 8
  %4344 = load i64, ptr %57, align 8
  %4345 = lshr i64 %4342, %4344
  %4346 = shl nsw i64 %4345, 6
  %4347 = add nsw i64 %2181, -1
  %4348 = and i64 %4342, %4347
  %4349 = add i64 %4343, 8
  %4350 = add i64 %4349, %4346
  %4351 = inttoptr i64 %4350 to ptr
  store i64 %4348, ptr %4351, align 8
  br label %4352
4352:
  %4353 = phi i64 [ %3773, %3772 ], [ %2762, %2761 ], [ %3273, %3272 ], [ %4281, %4280 ], [ %4342, %4341 ]
  store i64 %4353, ptr %18, align 8
  %4354 = icmp eq i64 %1916, 0
  br i1 %4354, label %71, label %79
}
declare i64 @llvm.cttz.i64(i64, i1 immarg)
declare void @llvm.prefetch.p0(ptr readonly, i32 immarg, i32 immarg, i32 immarg)
declare i64 @llvm.ctpop.i64(i64)
define i64 @expand_chunks(ptr %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  call fastcc void @0(ptr %4, ptr %0, i64 %2)
  %5 = load i64, ptr %4, align 8
  ret i64 %5
}
define noundef i64 @commit_chunks(ptr %0, i64 %1, i64 %2) nounwind {
  %4 = inttoptr i64 %2 to ptr
  br label %42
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
  br i1 %15, label %16, label %556
16:
  %17 = add i64 %8, 8
  %18 = add i64 %2, 48
  %19 = inttoptr i64 %18 to ptr
  %20 = add i64 %2, 32
  %21 = inttoptr i64 %20 to ptr
  %22 = getelementptr i8, ptr %0, i64 96
  %23 = getelementptr i8, ptr %0, i64 64
  %24 = getelementptr i8, ptr %0, i64 88
  %25 = getelementptr i8, ptr %0, i64 128
  %26 = add i64 %2, 24
  %27 = inttoptr i64 %26 to ptr
  %28 = getelementptr i8, ptr %0, i64 432
  %29 = add i64 %2, 40
  %30 = inttoptr i64 %29 to ptr
  %31 = getelementptr i8, ptr %0, i64 424
  %32 = getelementptr i8, ptr %0, i64 104
  %33 = getelementptr i8, ptr %0, i64 56
  %34 = getelementptr i8, ptr %0, i64 384
  %35 = getelementptr i8, ptr %0, i64 408
  %36 = getelementptr i8, ptr %0, i64 416
  %37 = getelementptr i8, ptr %0, i64 24
  %38 = getelementptr i8, ptr %0, i64 400
  %39 = getelementptr i8, ptr %0, i64 16
  %40 = getelementptr i8, ptr %0, i64 336
  %41 = getelementptr i8, ptr %0, i64 344
  br label %56
42:
  %43 = phi i64 [ 7, %3 ], [ %44, %42 ]
  %44 = add nuw nsw i64 %43, 1
  %45 = load i64, ptr %4, align 8
  %46 = shl i64 %43, 3
  %47 = add i64 %45, %46
  %48 = inttoptr i64 %47 to ptr
  %49 = load i64, ptr %48, align 8
  %50 = getelementptr i64, ptr %0, i64 %43
  store i64 %49, ptr %50, align 8
  %51 = icmp eq i64 %44, 17
  br i1 %51, label %5, label %42
52:
  %53 = atomicrmw add ptr %10, i64 1 acq_rel, align 8
  %54 = load i64, ptr %12, align 8
  %55 = icmp slt i64 %53, %54
  br i1 %55, label %56, label %556
56:
  %57 = phi i64 [ %13, %16 ], [ %53, %52 ]
  %58 = shl i64 %57, 3
  %59 = add i64 %58, %8
  %60 = inttoptr i64 %59 to ptr
  %61 = load i64, ptr %60, align 8
  %62 = add i64 %17, %58
  %63 = inttoptr i64 %62 to ptr
  %64 = load i64, ptr %63, align 8
  %65 = sub i64 %64, %61
  %66 = icmp slt i64 %65, 1
  br i1 %66, label %52, label %67
67:
  %68 = phi i64 [ %70, %554 ], [ %65, %56 ]
  %69 = phi i64 [ %71, %554 ], [ %61, %56 ]
  %70 = add nsw i64 %68, -1
  %71 = add i64 %69, 1
  %72 = shl i64 %69, 3
  %73 = load i64, ptr %19, align 8
  %74 = add i64 %73, %72
  %75 = inttoptr i64 %74 to ptr
  %76 = load i64, ptr %75, align 8
  %77 = load i64, ptr %21, align 8
  %78 = shl i64 %76, %77
  %79 = load i64, ptr %0, align 8
  %80 = load i64, ptr %22, align 8
  %81 = load i64, ptr %23, align 8
  %82 = load i64, ptr %24, align 8
  %83 = load i64, ptr %25, align 8
  %84 = load i64, ptr %27, align 8
  %85 = shl i64 %79, 3
  %86 = add i64 %85, 8
  %87 = load i64, ptr %28, align 8
  %88 = load i64, ptr %30, align 8
  %89 = ashr exact i64 %78, %77
  %90 = shl nsw i64 %89, 6
  %91 = add nsw i64 %88, %90
  %92 = add i64 %91, 8
  %93 = inttoptr i64 %92 to ptr
  %94 = load i64, ptr %93, align 8
  %95 = icmp slt i64 %94, 1
  br i1 %95, label %101, label %383
96:
  %97 = icmp eq i64 %398, 0
  br i1 %97, label %101, label %98
98:
  %99 = tail call i64 @llvm.umin.i64(i64 %398, i64 16)
  %100 = add i64 %84, 4
  br label %400
101:
  %102 = add i64 %91, 24
  %103 = inttoptr i64 %102 to ptr
  %104 = load i64, ptr %103, align 8
  br label %361
105:
  %106 = add i64 %91, 24
  %107 = inttoptr i64 %106 to ptr
  %108 = load i64, ptr %107, align 8
  %109 = icmp sgt i64 %79, 3
  %110 = and i64 %79, 2
  %111 = icmp eq i64 %110, 0
  %112 = and i64 %79, 1
  %113 = icmp eq i64 %112, 0
  br label %418
114:
  %115 = shl i64 %421, 3
  %116 = add i64 %115, %87
  %117 = inttoptr i64 %116 to ptr
  %118 = load i64, ptr %117, align 8
  %119 = mul nsw i64 %118, %86
  %120 = add i64 %119, %100
  %121 = inttoptr i64 %120 to ptr
  %122 = load i32, ptr %121, align 4
  %123 = zext i32 %122 to i64
  %124 = shl nuw nsw i64 %123, 3
  %125 = add nsw i64 %124, %80
  %126 = inttoptr i64 %125 to ptr
  tail call void @llvm.prefetch.p0(ptr %126, i32 0, i32 3, i32 1)
  br label %127
127:
  %128 = add nsw i64 %419, %108
  %129 = shl i64 %419, 3
  %130 = add i64 %129, %87
  %131 = inttoptr i64 %130 to ptr
  %132 = load i64, ptr %131, align 8
  %133 = mul nsw i64 %132, %86
  %134 = add nsw i64 %133, %84
  %135 = add i64 %134, 4
  %136 = inttoptr i64 %135 to ptr
  %137 = load i32, ptr %136, align 4
  %138 = zext i32 %137 to i64
  %139 = shl nuw nsw i64 %138, 3
  %140 = add nsw i64 %139, %80
  %141 = inttoptr i64 %140 to ptr
  %142 = load i32, ptr %141, align 4
  %143 = zext i32 %142 to i64
  %144 = add nsw i64 %132, 4026531841
  %145 = icmp eq i64 %144, %143
  br i1 %145, label %321, label %146
146:
  %147 = load i64, ptr %22, align 8
  %148 = add nsw i64 %134, 8
  %149 = load i64, ptr %31, align 8
  %150 = icmp sgt i64 %149, 4
  br i1 %150, label %151, label %241
151:
  %152 = tail call i64 @llvm.usub.sat.i64(i64 %149, i64 12)
  %153 = icmp samesign ult i64 %149, 13
  br i1 %153, label %196, label %154
154:
  %155 = phi i64 [ %194, %154 ], [ 0, %151 ]
  %156 = phi i64 [ %193, %154 ], [ -7046029254386353131, %151 ]
  %157 = shl nsw i64 %155, 3
  %158 = add nsw i64 %157, %148
  %159 = inttoptr i64 %158 to ptr
  %160 = load <8 x i32>, ptr %159, align 8
  %161 = add i64 %158, 32
  %162 = inttoptr i64 %161 to ptr
  %163 = load <8 x i32>, ptr %162, align 8
  %164 = add i64 %158, 64
  %165 = inttoptr i64 %164 to ptr
  %166 = load <8 x i32>, ptr %165, align 8
  %167 = add <8 x i32> %160, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %168 = bitcast <8 x i32> %167 to <4 x i64>
  %169 = bitcast <8 x i32> %167 to <4 x i64>
  %170 = and <4 x i64> %169, splat (i64 4294967295)
  %171 = lshr <4 x i64> %168, splat (i64 32)
  %172 = mul nuw <4 x i64> %170, %171
  %173 = add <8 x i32> %163, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %174 = bitcast <8 x i32> %173 to <4 x i64>
  %175 = bitcast <8 x i32> %173 to <4 x i64>
  %176 = and <4 x i64> %175, splat (i64 4294967295)
  %177 = lshr <4 x i64> %174, splat (i64 32)
  %178 = mul nuw <4 x i64> %176, %177
  %179 = add <8 x i32> %166, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %180 = bitcast <8 x i32> %179 to <4 x i64>
  %181 = bitcast <8 x i32> %179 to <4 x i64>
  %182 = and <4 x i64> %181, splat (i64 4294967295)
  %183 = lshr <4 x i64> %180, splat (i64 32)
  %184 = mul nuw <4 x i64> %182, %183
  %185 = add <4 x i64> %178, %172
  %186 = add <4 x i64> %185, %184
  %187 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %186)
  %188 = xor i64 %187, %156
  %189 = zext i64 %188 to i128
  %190 = mul nuw i128 %189, 15485907386658061715
  %191 = lshr i128 %190, 64
  %192 = xor i128 %191, %190
  %193 = trunc i128 %192 to i64
  %194 = add nuw nsw i64 %155, 12
  %195 = icmp slt i64 %194, %152
  br i1 %195, label %154, label %196
196:
  %197 = phi i64 [ -7046029254386353131, %151 ], [ %193, %154 ]
  %198 = shl nsw i64 %152, 3
  %199 = add nsw i64 %198, %148
  %200 = sub nsw i64 %149, %152
  %201 = inttoptr i64 %199 to ptr
  %202 = load <8 x i32>, ptr %201, align 8
  %203 = shl i64 %200, 2
  %204 = and i64 %203, -8
  %205 = add i64 %199, -16
  %206 = add i64 %205, %204
  %207 = inttoptr i64 %206 to ptr
  %208 = load <8 x i32>, ptr %207, align 8
  %209 = shl i64 %149, 3
  %210 = add i64 %134, -24
  %211 = add i64 %210, %209
  %212 = inttoptr i64 %211 to ptr
  %213 = load <8 x i32>, ptr %212, align 8
  %214 = add <8 x i32> %202, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %215 = bitcast <8 x i32> %214 to <4 x i64>
  %216 = bitcast <8 x i32> %214 to <4 x i64>
  %217 = and <4 x i64> %216, splat (i64 4294967295)
  %218 = lshr <4 x i64> %215, splat (i64 32)
  %219 = mul nuw <4 x i64> %217, %218
  %220 = add <8 x i32> %208, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %221 = bitcast <8 x i32> %220 to <4 x i64>
  %222 = bitcast <8 x i32> %220 to <4 x i64>
  %223 = and <4 x i64> %222, splat (i64 4294967295)
  %224 = lshr <4 x i64> %221, splat (i64 32)
  %225 = mul nuw <4 x i64> %223, %224
  %226 = add <8 x i32> %213, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %227 = bitcast <8 x i32> %226 to <4 x i64>
  %228 = bitcast <8 x i32> %226 to <4 x i64>
  %229 = and <4 x i64> %228, splat (i64 4294967295)
  %230 = lshr <4 x i64> %227, splat (i64 32)
  %231 = mul nuw <4 x i64> %229, %230
  %232 = add <4 x i64> %225, %219
  %233 = add <4 x i64> %232, %231
  %234 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %233)
  %235 = xor i64 %234, %197
  %236 = zext i64 %235 to i128
  %237 = mul nuw i128 %236, 15485907386658061715
  %238 = lshr i128 %237, 64
  %239 = xor i128 %238, %237
  %240 = trunc i128 %239 to i64
  br label %306
241:
  %242 = add nsw i64 %149, -1
  %243 = icmp slt i64 %149, 2
  br i1 %243, label %244, label %264
244:
  %245 = phi i64 [ -7046029254386353131, %264 ], [ -7046029254386353131, %241 ], [ %294, %274 ]
  %246 = and i64 %149, 1
  %247 = icmp eq i64 %246, 0
  br i1 %247, label %254, label %248
248:
  %249 = shl i64 %242, 3
  %250 = add i64 %249, %148
  %251 = inttoptr i64 %250 to ptr
  %252 = load i64, ptr %251, align 8
  %253 = xor i64 %252, %245
  br label %254
254:
  %255 = phi i64 [ %253, %248 ], [ %245, %244 ]
  %256 = lshr i64 %255, 32
  %257 = xor i64 %256, %255
  %258 = mul i64 %257, -2960836687051489901
  %259 = lshr i64 %258, 32
  %260 = xor i64 %259, %258
  %261 = mul i64 %260, -2960836687051489901
  %262 = lshr i64 %261, 32
  %263 = xor i64 %262, %261
  br label %306
264:
  %265 = and i64 %242, -9223372036854775807
  %266 = icmp eq i64 %265, 1
  %267 = icmp ne i64 %149, 2
  %268 = zext i1 %267 to i64
  %269 = zext i1 %266 to i64
  %270 = add nuw nsw i64 %269, %268
  %271 = icmp eq i64 %270, 0
  br i1 %271, label %244, label %272
272:
  %273 = add i64 %134, 16
  br label %274
274:
  %275 = phi i64 [ -7046029254386353131, %272 ], [ %294, %274 ]
  %276 = phi i64 [ %270, %272 ], [ %278, %274 ]
  %277 = phi i64 [ 0, %272 ], [ %279, %274 ]
  %278 = add nsw i64 %276, -1
  %279 = add nuw nsw i64 %277, 2
  %280 = shl i64 %277, 3
  %281 = add i64 %280, %148
  %282 = inttoptr i64 %281 to ptr
  %283 = load i64, ptr %282, align 8
  %284 = xor i64 %283, -2960836687051489901
  %285 = add i64 %273, %280
  %286 = inttoptr i64 %285 to ptr
  %287 = load i64, ptr %286, align 8
  %288 = xor i64 %287, %275
  %289 = zext i64 %284 to i128
  %290 = zext i64 %288 to i128
  %291 = mul nuw i128 %290, %289
  %292 = lshr i128 %291, 64
  %293 = xor i128 %292, %291
  %294 = trunc i128 %293 to i64
  %295 = icmp samesign ugt i64 %276, 1
  br i1 %295, label %274, label %244
296:
  %297 = phi i64 [ %301, %296 ], [ %313, %318 ]
  %298 = sub i64 %297, %147
  %299 = add i64 %298, 8
  %300 = and i64 %299, %320
  %301 = add nsw i64 %300, %147
  %302 = inttoptr i64 %301 to ptr
  %303 = load i32, ptr %302, align 4
  %304 = zext i32 %303 to i64
  %305 = icmp eq i64 %144, %304
  br i1 %305, label %321, label %296
306:
  %307 = phi i64 [ %240, %196 ], [ %263, %254 ]
  %308 = or i64 %307, 4294967296
  %309 = load i64, ptr %32, align 8
  %310 = sub nsw i64 64, %309
  %311 = lshr i64 %308, %310
  %312 = shl nsw i64 %311, 6
  %313 = add nsw i64 %312, %147
  %314 = inttoptr i64 %313 to ptr
  %315 = load i32, ptr %314, align 4
  %316 = zext i32 %315 to i64
  %317 = icmp eq i64 %144, %316
  br i1 %317, label %321, label %318
318:
  %319 = shl i64 64, %309
  %320 = add nsw i64 %319, -1
  br label %296
321:
  %322 = phi i64 [ %140, %127 ], [ %313, %306 ], [ %301, %296 ]
  %323 = icmp slt i64 %128, %83
  br i1 %323, label %324, label %378
324:
  %325 = trunc i64 %128 to i32
  %326 = add i32 %325, 1
  %327 = inttoptr i64 %322 to ptr
  store i32 %326, ptr %327, align 4
  %328 = add nsw i64 %134, 8
  %329 = mul nsw i64 %128, %85
  %330 = add nsw i64 %329, %81
  br i1 %109, label %331, label %342
331:
  %332 = phi i64 [ %339, %331 ], [ 0, %324 ]
  %333 = shl nsw i64 %332, 3
  %334 = add nsw i64 %333, %328
  %335 = add nsw i64 %333, %330
  %336 = inttoptr i64 %334 to ptr
  %337 = load <4 x i64>, ptr %336, align 8
  %338 = inttoptr i64 %335 to ptr
  store <4 x i64> %337, ptr %338, align 8
  %339 = add nuw nsw i64 %332, 4
  %340 = add nuw nsw i64 %332, 8
  %341 = icmp sgt i64 %340, %79
  br i1 %341, label %342, label %331
342:
  %343 = phi i64 [ 0, %324 ], [ %339, %331 ]
  br i1 %111, label %352, label %344
344:
  %345 = shl nsw i64 %343, 3
  %346 = add nsw i64 %345, %328
  %347 = add nsw i64 %345, %330
  %348 = inttoptr i64 %346 to ptr
  %349 = load <2 x i64>, ptr %348, align 8
  %350 = inttoptr i64 %347 to ptr
  store <2 x i64> %349, ptr %350, align 8
  %351 = add nsw i64 %343, 2
  br label %352
352:
  %353 = phi i64 [ %351, %344 ], [ %343, %342 ]
  br i1 %113, label %423, label %354
354:
  %355 = shl i64 %353, 3
  %356 = add i64 %355, %328
  %357 = inttoptr i64 %356 to ptr
  %358 = load i64, ptr %357, align 8
  %359 = add i64 %355, %330
  %360 = inttoptr i64 %359 to ptr
  store i64 %358, ptr %360, align 8
  br label %423
361:
  %362 = phi i64 [ %104, %101 ], [ %108, %378 ]
  %363 = phi i64 [ 0, %101 ], [ %398, %378 ]
  %364 = load i64, ptr %33, align 8
  %365 = icmp eq i64 %364, 0
  br i1 %365, label %554, label %366
366:
  %367 = load i64, ptr %34, align 8
  %368 = inttoptr i64 %367 to ptr
  %369 = load i64, ptr %368, align 8
  %370 = icmp eq i64 %369, 0
  br i1 %370, label %371, label %554
371:
  %372 = add nsw i64 %363, %362
  %373 = tail call i64 @llvm.smin.i64(i64 %83, i64 %372)
  %374 = load i64, ptr %0, align 8
  %375 = shl nsw i64 %374, 3
  %376 = sub i64 %373, %362
  %377 = icmp slt i64 %376, 1
  br i1 %377, label %554, label %547
378:
  %379 = phi i64 [ %427, %423 ], [ %322, %321 ]
  %380 = phi i32 [ %425, %423 ], [ 1, %321 ]
  %381 = inttoptr i64 %379 to ptr
  store i32 %380, ptr %381, align 4
  %382 = icmp eq i64 %420, %398
  br i1 %382, label %361, label %418
383:
  %384 = phi i64 [ %398, %383 ], [ 0, %67 ]
  %385 = phi i64 [ %387, %383 ], [ %94, %67 ]
  %386 = phi i64 [ %388, %383 ], [ %78, %67 ]
  %387 = add nsw i64 %385, -1
  %388 = add i64 %386, 1
  %389 = shl i64 %384, 3
  %390 = add i64 %389, %87
  %391 = inttoptr i64 %390 to ptr
  store i64 %386, ptr %391, align 8
  %392 = mul nsw i64 %386, %86
  %393 = add nsw i64 %392, %84
  %394 = inttoptr i64 %393 to ptr
  %395 = load i32, ptr %394, align 4
  %396 = icmp ne i32 %395, -1
  %397 = zext i1 %396 to i64
  %398 = add nuw nsw i64 %384, %397
  %399 = icmp samesign ugt i64 %385, 1
  br i1 %399, label %383, label %96
400:
  %401 = phi i64 [ %99, %98 ], [ %403, %400 ]
  %402 = phi i64 [ 0, %98 ], [ %404, %400 ]
  %403 = add nsw i64 %401, -1
  %404 = add nuw nsw i64 %402, 1
  %405 = shl i64 %402, 3
  %406 = add i64 %405, %87
  %407 = inttoptr i64 %406 to ptr
  %408 = load i64, ptr %407, align 8
  %409 = mul nsw i64 %408, %86
  %410 = add i64 %409, %100
  %411 = inttoptr i64 %410 to ptr
  %412 = load i32, ptr %411, align 4
  %413 = zext i32 %412 to i64
  %414 = shl nuw nsw i64 %413, 3
  %415 = add nsw i64 %414, %80
  %416 = inttoptr i64 %415 to ptr
  tail call void @llvm.prefetch.p0(ptr %416, i32 0, i32 3, i32 1)
  %417 = icmp samesign ugt i64 %401, 1
  br i1 %417, label %400, label %105
418:
  %419 = phi i64 [ 0, %105 ], [ %420, %378 ]
  %420 = add nuw nsw i64 %419, 1
  %421 = add nuw nsw i64 %419, 16
  %422 = icmp samesign ult i64 %421, %398
  br i1 %422, label %114, label %127
423:
  %424 = inttoptr i64 %134 to ptr
  %425 = load i32, ptr %424, align 4
  %426 = shl i64 %128, 2
  %427 = add i64 %426, %82
  br label %378
428:
  %429 = phi i64 [ %432, %545 ], [ %362, %547 ]
  %430 = phi i64 [ %431, %545 ], [ %552, %547 ]
  %431 = add nsw i64 %430, -1
  %432 = add i64 %429, 60
  %433 = icmp slt i64 %432, %373
  %434 = sub nsw i64 %373, %429
  %435 = select i1 %433, i64 60, i64 %434
  %436 = load i64, ptr %35, align 8
  %437 = icmp eq i64 %436, 0
  br i1 %437, label %446, label %438
438:
  %439 = load i64, ptr %23, align 8
  %440 = mul nsw i64 %429, %375
  %441 = add nsw i64 %439, %440
  %442 = load i64, ptr %33, align 8
  %443 = load i64, ptr %36, align 8
  %444 = inttoptr i64 %436 to ptr
  %445 = tail call i64 %444(i64 %441, i64 %435, i64 %442, i64 %443)
  br label %449
446:
  %447 = shl nsw i64 -1, %435
  %448 = xor i64 %447, -1
  br label %449
449:
  %450 = phi i64 [ %445, %438 ], [ %448, %446 ]
  %451 = icmp eq i64 %450, 0
  br i1 %451, label %545, label %452
452:
  %453 = phi i64 [ %457, %543 ], [ %450, %449 ]
  %454 = tail call i64 @llvm.cttz.i64(i64 %453, i1 true)
  %455 = add nsw i64 %454, %429
  %456 = add nsw i64 %453, -1
  %457 = and i64 %456, %453
  %458 = load i64, ptr %23, align 8
  %459 = mul nsw i64 %455, %375
  %460 = add nsw i64 %459, %458
  %461 = load i64, ptr %24, align 8
  %462 = shl i64 %455, 2
  %463 = add i64 %462, %461
  %464 = inttoptr i64 %463 to ptr
  %465 = load i32, ptr %464, align 4
  %466 = load i64, ptr %37, align 8
  %467 = icmp eq i64 %466, 0
  %468 = icmp eq i32 %465, -1
  %469 = select i1 %467, i1 true, i1 %468
  br i1 %469, label %470, label %472
470:
  %471 = load i64, ptr %33, align 8
  br label %488
472:
  %473 = zext i32 %465 to i64
  %474 = shl nuw nsw i64 %473, 3
  %475 = load i64, ptr %0, align 8
  %476 = mul nsw i64 %474, %475
  %477 = add nsw i64 %476, %458
  %478 = load i64, ptr %33, align 8
  %479 = icmp eq i64 %477, 0
  br i1 %479, label %488, label %480
480:
  %481 = load i64, ptr %38, align 8
  %482 = load i64, ptr %39, align 8
  %483 = icmp eq i64 %481, %482
  br i1 %483, label %484, label %488
484:
  %485 = inttoptr i64 %466 to ptr
  %486 = tail call i64 %485(i64 %460, i64 %477)
  %487 = and i64 %486, %478
  br label %488
488:
  %489 = phi i64 [ %477, %484 ], [ %477, %480 ], [ 0, %472 ], [ 0, %470 ]
  %490 = phi i64 [ %487, %484 ], [ %478, %480 ], [ %478, %472 ], [ %471, %470 ]
  %491 = icmp eq i64 %490, 0
  br i1 %491, label %543, label %492
492:
  %493 = load i64, ptr %38, align 8
  %494 = load i64, ptr %36, align 8
  %495 = inttoptr i64 %493 to ptr
  %496 = tail call i64 %495(i64 %460, i64 %489, i64 %490, i64 %494)
  %497 = icmp eq i64 %496, 0
  br i1 %497, label %543, label %498
498:
  %499 = add nsw i64 %455, 1
  br label %500
500:
  %501 = phi i64 [ %540, %539 ], [ %496, %498 ]
  %502 = phi i64 [ %541, %539 ], [ 0, %498 ]
  %503 = and i64 %501, 1
  %504 = icmp eq i64 %503, 0
  br i1 %504, label %539, label %505
505:
  %506 = load i64, ptr %40, align 8
  %507 = shl i64 %502, 3
  %508 = add i64 %506, %507
  %509 = inttoptr i64 %508 to ptr
  %510 = load i64, ptr %509, align 8
  %511 = icmp slt i64 %510, 1
  br i1 %511, label %537, label %512
512:
  %513 = add nsw i64 %510, -1
  %514 = load i64, ptr %23, align 8
  %515 = load i64, ptr %0, align 8
  %516 = shl nsw i64 %515, 3
  %517 = mul nsw i64 %516, %455
  %518 = add nsw i64 %517, %514
  %519 = mul nsw i64 %516, %513
  %520 = add nsw i64 %519, %514
  %521 = tail call i64 @llvm.smax.i64(i64 %515, i64 0)
  br label %522
522:
  %523 = phi i64 [ 0, %512 ], [ %528, %527 ]
  %524 = icmp eq i64 %523, %521
  br i1 %524, label %538, label %527
525:
  %526 = icmp ult i64 %532, %535
  br i1 %526, label %537, label %538
527:
  %528 = add nuw i64 %523, 1
  %529 = shl i64 %523, 3
  %530 = add i64 %518, %529
  %531 = inttoptr i64 %530 to ptr
  %532 = load i64, ptr %531, align 8
  %533 = add i64 %520, %529
  %534 = inttoptr i64 %533 to ptr
  %535 = load i64, ptr %534, align 8
  %536 = icmp eq i64 %532, %535
  br i1 %536, label %522, label %525
537:
  store i64 %499, ptr %509, align 8
  br label %538
538:
  store i64 1, ptr %41, align 8
  br label %539
539:
  %540 = ashr i64 %501, 1
  %541 = add nuw nsw i64 %502, 1
  %542 = icmp eq i64 %540, 0
  br i1 %542, label %543, label %500
543:
  %544 = icmp eq i64 %457, 0
  br i1 %544, label %545, label %452
545:
  %546 = icmp sgt i64 %430, 1
  br i1 %546, label %428, label %554
547:
  %548 = urem i64 %376, 60
  %549 = icmp ne i64 %548, 0
  %550 = udiv i64 %376, 60
  %551 = zext i1 %549 to i64
  %552 = add nuw nsw i64 %550, %551
  %553 = icmp eq i64 %552, 0
  br i1 %553, label %554, label %428
554:
  %555 = icmp sgt i64 %68, 1
  br i1 %555, label %67, label %52
556:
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
declare i64 @llvm.usub.sat.i64(i64, i64)
declare i64 @llvm.umin.i64(i64, i64)
declare i64 @llvm.vector.reduce.add.v4i64(<4 x i64>)
