; made from 334def2094e1bca3c5fb053ce3e7d570afd8a9ae6c330f7ba7c3f3aeb56d303e
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
define internal fastcc void @0(ptr noalias nonnull writeonly %0, ptr %1, i64 %2) nounwind {
  %4 = inttoptr i64 %2 to ptr
  br label %60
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
  %51 = add i64 %2, 24
  %52 = inttoptr i64 %51 to ptr
  %53 = getelementptr i8, ptr %1, i64 80
  %54 = getelementptr i8, ptr %1, i64 152
  %55 = add i64 %2, 32
  %56 = inttoptr i64 %55 to ptr
  %57 = add i64 %2, 40
  %58 = inttoptr i64 %57 to ptr
  %59 = getelementptr i8, ptr %1, i64 144
  br label %70
60:
  %61 = phi i64 [ 7, %3 ], [ %62, %60 ]
  %62 = add nuw nsw i64 %61, 1
  %63 = load i64, ptr %4, align 8
  %64 = shl i64 %61, 3
  %65 = add i64 %63, %64
  %66 = inttoptr i64 %65 to ptr
  %67 = load i64, ptr %66, align 8
  %68 = getelementptr i64, ptr %1, i64 %61
  store i64 %67, ptr %68, align 8
  %69 = icmp eq i64 %62, 17
  br i1 %69, label %5, label %60
70:
  %71 = load i64, ptr %6, align 8
  %72 = load i64, ptr %7, align 8
  %73 = icmp eq i64 %71, %72
  br i1 %73, label %74, label %95
74:
  %75 = load atomic i64, ptr %9 acquire, align 8
  %76 = load i64, ptr %11, align 8
  %77 = icmp sgt i64 %75, %76
  br i1 %77, label %78, label %80
78:
  %79 = phi i64 [ 3, %95 ], [ 0, %80 ], [ 0, %74 ], [ %1915, %4288 ]
  store i64 %79, ptr %0, align 8
  ret void
80:
  %81 = atomicrmw add ptr %13, i64 1 acq_rel, align 8
  %82 = load i64, ptr %15, align 8
  %83 = icmp slt i64 %81, %82
  br i1 %83, label %84, label %78
84:
  %85 = load i64, ptr %17, align 8
  %86 = shl i64 %81, 3
  %87 = add i64 %85, %86
  %88 = inttoptr i64 %87 to ptr
  %89 = load i64, ptr %88, align 8
  store i64 %89, ptr %6, align 8
  %90 = load i64, ptr %17, align 8
  %91 = add i64 %86, 8
  %92 = add i64 %91, %90
  %93 = inttoptr i64 %92 to ptr
  %94 = load i64, ptr %93, align 8
  store i64 %94, ptr %7, align 8
  store i64 -1, ptr %18, align 8
  br label %95
95:
  %96 = load atomic i64, ptr %9 acquire, align 8
  %97 = load i64, ptr %20, align 8
  %98 = icmp sgt i64 %96, %97
  br i1 %98, label %78, label %99
99:
  %100 = load i64, ptr %1, align 8
  %101 = shl nsw i64 %100, 3
  %102 = load i64, ptr %21, align 8
  %103 = load i64, ptr %22, align 8
  %104 = load i64, ptr %23, align 8
  %105 = load i64, ptr %24, align 8
  %106 = load i64, ptr %25, align 8
  %107 = load i64, ptr %26, align 8
  %108 = load i64, ptr %27, align 8
  %109 = load i64, ptr %28, align 8
  %110 = load i64, ptr %6, align 8
  %111 = load i64, ptr %7, align 8
  %112 = icmp slt i64 %110, %111
  %113 = icmp sgt i64 %107, 0
  %114 = select i1 %112, i1 %113, i1 false
  br i1 %114, label %115, label %379
115:
  %116 = inttoptr i64 %103 to ptr
  %117 = add i64 %103, 8
  %118 = inttoptr i64 %117 to ptr
  %119 = add i64 %103, 16
  %120 = inttoptr i64 %119 to ptr
  %121 = add i64 %103, 24
  %122 = inttoptr i64 %121 to ptr
  %123 = inttoptr i64 %104 to ptr
  %124 = inttoptr i64 %105 to ptr
  br label %125
125:
  %126 = phi i64 [ %1902, %1900 ], [ %110, %115 ]
  %127 = phi i64 [ %1901, %1900 ], [ 0, %115 ]
  %128 = phi i64 [ %145, %1900 ], [ 0, %115 ]
  %129 = phi i64 [ %147, %1900 ], [ 0, %115 ]
  %130 = load i64, ptr %29, align 8
  %131 = mul nsw i64 %126, %101
  %132 = add nsw i64 %130, %131
  %133 = mul nsw i64 %127, %101
  %134 = add nsw i64 %133, %108
  %135 = load i64, ptr %116, align 8
  store i64 0, ptr %118, align 8
  store i64 0, ptr %120, align 8
  store i64 0, ptr %122, align 8
  %136 = tail call i64 %123(i64 %132, i64 %134, i64 %102, i64 %106, i64 %103, i64 %105)
  %137 = icmp sgt i64 %136, %102
  br i1 %137, label %138, label %139
138:
  store i64 %136, ptr %38, align 8
  br label %379
139:
  %140 = load i64, ptr %116, align 8
  %141 = load i64, ptr %124, align 8
  %142 = add nsw i64 %141, %136
  %143 = sub i64 %128, %135
  %144 = add i64 %143, %140
  %145 = add i64 %144, %142
  %146 = add nsw i64 %129, 1
  %147 = add i64 %146, %142
  %148 = icmp eq i64 %142, 0
  br i1 %148, label %154, label %149
149:
  %150 = load i64, ptr %118, align 8
  %151 = load i64, ptr %120, align 8
  %152 = or i64 %151, %150
  %153 = icmp eq i64 %152, 0
  br i1 %153, label %291, label %154
154:
  %155 = load i64, ptr %22, align 8
  %156 = add i64 %155, 8
  %157 = inttoptr i64 %156 to ptr
  %158 = load i64, ptr %157, align 8
  %159 = add i64 %155, 16
  %160 = inttoptr i64 %159 to ptr
  %161 = load i64, ptr %160, align 8
  %162 = icmp eq i64 %161, 0
  br i1 %162, label %289, label %163
163:
  %164 = add nsw i64 %126, 1
  br label %165
165:
  %166 = phi i64 [ %206, %204 ], [ 64, %163 ]
  %167 = phi i64 [ %205, %204 ], [ %161, %163 ]
  %168 = and i64 %167, 1
  %169 = icmp eq i64 %168, 0
  br i1 %169, label %204, label %170
170:
  %171 = load i64, ptr %30, align 8
  %172 = shl i64 %166, 3
  %173 = add i64 %171, %172
  %174 = inttoptr i64 %173 to ptr
  %175 = load i64, ptr %174, align 8
  %176 = icmp slt i64 %175, 1
  br i1 %176, label %202, label %177
177:
  %178 = add nsw i64 %175, -1
  %179 = load i64, ptr %29, align 8
  %180 = load i64, ptr %1, align 8
  %181 = shl nsw i64 %180, 3
  %182 = mul nsw i64 %181, %126
  %183 = add nsw i64 %182, %179
  %184 = mul nsw i64 %181, %178
  %185 = add nsw i64 %184, %179
  %186 = tail call i64 @llvm.smax.i64(i64 %180, i64 0)
  br label %187
187:
  %188 = phi i64 [ 0, %177 ], [ %193, %192 ]
  %189 = icmp eq i64 %188, %186
  br i1 %189, label %203, label %192
190:
  %191 = icmp ult i64 %197, %200
  br i1 %191, label %202, label %203
192:
  %193 = add nuw i64 %188, 1
  %194 = shl i64 %188, 3
  %195 = add i64 %183, %194
  %196 = inttoptr i64 %195 to ptr
  %197 = load i64, ptr %196, align 8
  %198 = add i64 %185, %194
  %199 = inttoptr i64 %198 to ptr
  %200 = load i64, ptr %199, align 8
  %201 = icmp eq i64 %197, %200
  br i1 %201, label %187, label %190
202:
  store i64 %164, ptr %174, align 8
  br label %203
203:
  store i64 1, ptr %31, align 8
  br label %204
204:
  %205 = ashr i64 %167, 1
  %206 = add nuw nsw i64 %166, 1
  %207 = icmp eq i64 %205, 0
  br i1 %207, label %289, label %165
208:
  %209 = icmp slt i64 %158, 1048577
  %210 = shl i64 %158, 3
  %211 = add i64 %210, 1024
  %212 = select i1 %209, i64 %211, i64 8389632
  %213 = load i64, ptr %30, align 8
  %214 = add i64 %213, %212
  %215 = inttoptr i64 %214 to ptr
  %216 = load i64, ptr %215, align 8
  %217 = icmp slt i64 %216, 1
  br i1 %217, label %285, label %218
218:
  %219 = add nsw i64 %216, -1
  %220 = load i64, ptr %29, align 8
  %221 = load i64, ptr %1, align 8
  %222 = shl nsw i64 %221, 3
  %223 = mul nsw i64 %222, %126
  %224 = add nsw i64 %223, %220
  %225 = mul nsw i64 %222, %219
  %226 = add nsw i64 %225, %220
  %227 = tail call i64 @llvm.smax.i64(i64 %221, i64 0)
  br label %228
228:
  %229 = phi i64 [ 0, %218 ], [ %234, %233 ]
  %230 = icmp eq i64 %229, %227
  br i1 %230, label %288, label %233
231:
  %232 = icmp ult i64 %238, %241
  br i1 %232, label %285, label %288
233:
  %234 = add nuw i64 %229, 1
  %235 = shl i64 %229, 3
  %236 = add i64 %224, %235
  %237 = inttoptr i64 %236 to ptr
  %238 = load i64, ptr %237, align 8
  %239 = add i64 %226, %235
  %240 = inttoptr i64 %239 to ptr
  %241 = load i64, ptr %240, align 8
  %242 = icmp eq i64 %238, %241
  br i1 %242, label %228, label %231
243:
  %244 = icmp eq i64 %140, %135
  %245 = select i1 %148, i1 %244, i1 false
  br i1 %245, label %246, label %291
246:
  %247 = add i64 %155, 24
  %248 = inttoptr i64 %247 to ptr
  %249 = load i64, ptr %248, align 8
  %250 = icmp eq i64 %249, 0
  br i1 %250, label %251, label %291
251:
  %252 = load i64, ptr %32, align 8
  %253 = icmp eq i64 %252, 0
  br i1 %253, label %291, label %254
254:
  %255 = load i64, ptr %30, align 8
  %256 = add i64 %255, 1024
  %257 = inttoptr i64 %256 to ptr
  %258 = load i64, ptr %257, align 8
  %259 = icmp slt i64 %258, 1
  br i1 %259, label %285, label %260
260:
  %261 = add nsw i64 %258, -1
  %262 = load i64, ptr %29, align 8
  %263 = load i64, ptr %1, align 8
  %264 = shl nsw i64 %263, 3
  %265 = mul nsw i64 %264, %126
  %266 = add nsw i64 %265, %262
  %267 = mul nsw i64 %264, %261
  %268 = add nsw i64 %267, %262
  %269 = tail call i64 @llvm.smax.i64(i64 %263, i64 0)
  br label %270
270:
  %271 = phi i64 [ 0, %260 ], [ %276, %275 ]
  %272 = icmp eq i64 %271, %269
  br i1 %272, label %288, label %275
273:
  %274 = icmp ult i64 %280, %283
  br i1 %274, label %285, label %288
275:
  %276 = add nuw i64 %271, 1
  %277 = shl i64 %271, 3
  %278 = add i64 %266, %277
  %279 = inttoptr i64 %278 to ptr
  %280 = load i64, ptr %279, align 8
  %281 = add i64 %268, %277
  %282 = inttoptr i64 %281 to ptr
  %283 = load i64, ptr %282, align 8
  %284 = icmp eq i64 %280, %283
  br i1 %284, label %270, label %273
285:
  %286 = phi ptr [ %215, %208 ], [ %215, %231 ], [ %257, %273 ], [ %257, %254 ]
  %287 = add nsw i64 %126, 1
  store i64 %287, ptr %286, align 8
  br label %288
288:
  store i64 1, ptr %31, align 8
  br label %291
289:
  %290 = icmp eq i64 %158, 0
  br i1 %290, label %243, label %208
291:
  %292 = load i64, ptr %33, align 8
  %293 = icmp eq i64 %292, 0
  br i1 %293, label %352, label %294
294:
  %295 = load i64, ptr %34, align 8
  %296 = load i64, ptr %35, align 8
  %297 = load i64, ptr %1, align 8
  %298 = and i64 %297, 1
  %299 = icmp eq i64 %298, 0
  br i1 %299, label %306, label %300
300:
  %301 = shl i64 %297, 3
  %302 = add i64 %132, -8
  %303 = add i64 %302, %301
  %304 = inttoptr i64 %303 to ptr
  %305 = load i64, ptr %304, align 8
  br label %306
306:
  %307 = phi i64 [ %305, %300 ], [ -7046029254386353131, %294 ]
  %308 = icmp slt i64 %297, 2
  br i1 %308, label %309, label %318
309:
  %310 = phi i64 [ %307, %318 ], [ %307, %306 ], [ %350, %328 ]
  %311 = mul i64 %310, -2960836687051489901
  %312 = lshr i64 %311, 49
  %313 = and i64 %312, %296
  %314 = shl i64 %297, 3
  %315 = mul i64 %314, %313
  %316 = add nsw i64 %315, %295
  %317 = icmp sgt i64 %297, 3
  br i1 %317, label %1658, label %1669
318:
  %319 = add nsw i64 %297, -1
  %320 = and i64 %319, -9223372036854775807
  %321 = icmp eq i64 %320, 1
  %322 = lshr i64 %319, 1
  %323 = zext i1 %321 to i64
  %324 = add nuw nsw i64 %322, %323
  %325 = icmp eq i64 %324, 0
  br i1 %325, label %309, label %326
326:
  %327 = add i64 %132, 8
  br label %328
328:
  %329 = phi i64 [ %307, %326 ], [ %350, %328 ]
  %330 = phi i64 [ %324, %326 ], [ %332, %328 ]
  %331 = phi i64 [ 0, %326 ], [ %333, %328 ]
  %332 = add nsw i64 %330, -1
  %333 = add nuw i64 %331, 2
  %334 = shl i64 %331, 3
  %335 = add i64 %334, %132
  %336 = inttoptr i64 %335 to ptr
  %337 = load i64, ptr %336, align 8
  %338 = xor i64 %337, -2960836687051489901
  %339 = add i64 %327, %334
  %340 = inttoptr i64 %339 to ptr
  %341 = load i64, ptr %340, align 8
  %342 = add i64 %331, -7046029254386353131
  %343 = xor i64 %341, %342
  %344 = zext i64 %338 to i128
  %345 = zext i64 %343 to i128
  %346 = mul nuw i128 %345, %344
  %347 = lshr i128 %346, 64
  %348 = xor i128 %347, %346
  %349 = trunc i128 %348 to i64
  %350 = xor i64 %329, %349
  %351 = icmp samesign ugt i64 %330, 1
  br i1 %351, label %328, label %309
352:
  %353 = phi i64 [ %136, %291 ], [ 0, %1690 ], [ %1774, %1773 ], [ %1771, %1770 ]
  %354 = trunc i64 %126 to i32
  %355 = insertelement <24 x i32> poison, i32 %354, i64 0
  %356 = shufflevector <24 x i32> %355, <24 x i32> poison, <24 x i32> zeroinitializer
  %357 = shl i64 %127, 2
  %358 = add i64 %357, %109
  %359 = inttoptr i64 %358 to ptr
  store <24 x i32> %356, ptr %359, align 4
  %360 = add i64 %353, -24
  %361 = icmp slt i64 %360, 1
  br i1 %361, label %1900, label %362
362:
  %363 = urem i64 %360, 24
  %364 = icmp ne i64 %363, 0
  %365 = udiv i64 %360, 24
  %366 = zext i1 %364 to i64
  %367 = add nuw nsw i64 %365, %366
  %368 = icmp eq i64 %367, 0
  br i1 %368, label %1900, label %369
369:
  %370 = phi i64 [ %372, %369 ], [ %367, %362 ]
  %371 = phi i64 [ %373, %369 ], [ 24, %362 ]
  %372 = add nsw i64 %370, -1
  %373 = add i64 %371, 24
  %374 = add nsw i64 %371, %127
  %375 = shl i64 %374, 2
  %376 = add i64 %375, %109
  %377 = inttoptr i64 %376 to ptr
  store <24 x i32> %356, ptr %377, align 4
  %378 = icmp samesign ugt i64 %370, 1
  br i1 %378, label %369, label %1900
379:
  %380 = phi i64 [ %126, %138 ], [ %110, %99 ], [ %1902, %1900 ]
  %381 = phi i64 [ 4, %138 ], [ 0, %99 ], [ 0, %1900 ]
  %382 = phi i64 [ %127, %138 ], [ 0, %99 ], [ %1901, %1900 ]
  %383 = phi i64 [ %128, %138 ], [ 0, %99 ], [ %145, %1900 ]
  %384 = phi i64 [ %129, %138 ], [ 0, %99 ], [ %147, %1900 ]
  %385 = load i64, ptr %36, align 8
  %386 = inttoptr i64 %385 to ptr
  %387 = load i64, ptr %386, align 8
  %388 = icmp eq i64 %387, 0
  br i1 %388, label %390, label %389
389:
  store i64 0, ptr %39, align 8
  br label %1913
390:
  %391 = load i64, ptr %40, align 8
  %392 = load i64, ptr %1, align 8
  %393 = icmp slt i64 %391, %392
  %394 = icmp sgt i64 %392, 4
  %395 = or i1 %393, %394
  br i1 %395, label %396, label %628
396:
  %397 = load i64, ptr %42, align 8
  %398 = load i64, ptr %45, align 8
  %399 = load i64, ptr %46, align 8
  %400 = icmp sgt i64 %391, 4
  %401 = add i64 %391, -5
  %402 = icmp ult i64 %401, 8
  %403 = icmp slt i64 %382, 1
  br i1 %402, label %404, label %410
404:
  br i1 %403, label %1652, label %405
405:
  %406 = add nsw i64 %391, -4
  %407 = shl nuw nsw i64 %406, 2
  %408 = and i64 %407, 9223372036854775800
  %409 = shl nuw nsw i64 %406, 3
  br label %559
410:
  br i1 %403, label %1652, label %411
411:
  %412 = add nsw i64 %391, -1
  %413 = icmp slt i64 %391, 2
  %414 = and i64 %412, -9223372036854775807
  %415 = icmp eq i64 %414, 1
  %416 = icmp ugt i64 %412, 1
  %417 = zext i1 %416 to i64
  %418 = zext i1 %415 to i64
  %419 = add nuw nsw i64 %418, %417
  %420 = and i64 %391, 1
  %421 = icmp eq i64 %420, 0
  %422 = shl i64 %412, 3
  %423 = tail call i64 @llvm.usub.sat.i64(i64 %391, i64 12)
  %424 = icmp sgt i64 %423, 0
  %425 = shl nsw i64 %423, 3
  %426 = sub nsw i64 %391, %423
  %427 = shl i64 %426, 2
  %428 = and i64 %427, -8
  %429 = add i64 %428, -16
  %430 = shl i64 %391, 3
  %431 = add i64 %430, -32
  %432 = icmp eq i64 %419, 0
  %433 = select i1 %413, i1 true, i1 %432
  br label %604
434:
  br i1 %424, label %435, label %477
435:
  %436 = phi i64 [ %475, %435 ], [ 0, %434 ]
  %437 = phi i64 [ %474, %435 ], [ -7046029254386353131, %434 ]
  %438 = shl nsw i64 %436, 3
  %439 = add nsw i64 %438, %609
  %440 = inttoptr i64 %439 to ptr
  %441 = load <8 x i32>, ptr %440, align 8
  %442 = add i64 %439, 32
  %443 = inttoptr i64 %442 to ptr
  %444 = load <8 x i32>, ptr %443, align 8
  %445 = add i64 %439, 64
  %446 = inttoptr i64 %445 to ptr
  %447 = load <8 x i32>, ptr %446, align 8
  %448 = add <8 x i32> %441, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %449 = bitcast <8 x i32> %448 to <4 x i64>
  %450 = bitcast <8 x i32> %448 to <4 x i64>
  %451 = and <4 x i64> %450, splat (i64 4294967295)
  %452 = lshr <4 x i64> %449, splat (i64 32)
  %453 = mul nuw <4 x i64> %451, %452
  %454 = add <8 x i32> %444, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %455 = bitcast <8 x i32> %454 to <4 x i64>
  %456 = bitcast <8 x i32> %454 to <4 x i64>
  %457 = and <4 x i64> %456, splat (i64 4294967295)
  %458 = lshr <4 x i64> %455, splat (i64 32)
  %459 = mul nuw <4 x i64> %457, %458
  %460 = add <8 x i32> %447, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %461 = bitcast <8 x i32> %460 to <4 x i64>
  %462 = bitcast <8 x i32> %460 to <4 x i64>
  %463 = and <4 x i64> %462, splat (i64 4294967295)
  %464 = lshr <4 x i64> %461, splat (i64 32)
  %465 = mul nuw <4 x i64> %463, %464
  %466 = add <4 x i64> %459, %453
  %467 = add <4 x i64> %466, %465
  %468 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %467)
  %469 = xor i64 %468, %437
  %470 = zext i64 %469 to i128
  %471 = mul nuw i128 %470, 15485907386658061715
  %472 = lshr i128 %471, 64
  %473 = xor i128 %472, %471
  %474 = trunc i128 %473 to i64
  %475 = add nuw nsw i64 %436, 12
  %476 = icmp slt i64 %475, %423
  br i1 %476, label %435, label %477
477:
  %478 = phi i64 [ -7046029254386353131, %434 ], [ %474, %435 ]
  %479 = add nsw i64 %609, %425
  %480 = inttoptr i64 %479 to ptr
  %481 = load <8 x i32>, ptr %480, align 8
  %482 = add i64 %429, %479
  %483 = inttoptr i64 %482 to ptr
  %484 = load <8 x i32>, ptr %483, align 8
  %485 = add i64 %431, %609
  %486 = inttoptr i64 %485 to ptr
  %487 = load <8 x i32>, ptr %486, align 8
  %488 = add <8 x i32> %481, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %489 = bitcast <8 x i32> %488 to <4 x i64>
  %490 = bitcast <8 x i32> %488 to <4 x i64>
  %491 = and <4 x i64> %490, splat (i64 4294967295)
  %492 = lshr <4 x i64> %489, splat (i64 32)
  %493 = mul nuw <4 x i64> %491, %492
  %494 = add <8 x i32> %484, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %495 = bitcast <8 x i32> %494 to <4 x i64>
  %496 = bitcast <8 x i32> %494 to <4 x i64>
  %497 = and <4 x i64> %496, splat (i64 4294967295)
  %498 = lshr <4 x i64> %495, splat (i64 32)
  %499 = mul nuw <4 x i64> %497, %498
  %500 = add <8 x i32> %487, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %501 = bitcast <8 x i32> %500 to <4 x i64>
  %502 = bitcast <8 x i32> %500 to <4 x i64>
  %503 = and <4 x i64> %502, splat (i64 4294967295)
  %504 = lshr <4 x i64> %501, splat (i64 32)
  %505 = mul nuw <4 x i64> %503, %504
  %506 = add <4 x i64> %499, %493
  %507 = add <4 x i64> %506, %505
  %508 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %507)
  %509 = xor i64 %508, %478
  %510 = zext i64 %509 to i128
  %511 = mul nuw i128 %510, 15485907386658061715
  %512 = lshr i128 %511, 64
  %513 = xor i128 %512, %511
  %514 = trunc i128 %513 to i64
  br label %610
515:
  br i1 %433, label %516, label %533
516:
  %517 = phi i64 [ -7046029254386353131, %515 ], [ %555, %535 ]
  br i1 %421, label %523, label %518
518:
  %519 = add i64 %609, %422
  %520 = inttoptr i64 %519 to ptr
  %521 = load i64, ptr %520, align 8
  %522 = xor i64 %521, %517
  br label %523
523:
  %524 = phi i64 [ %522, %518 ], [ %517, %516 ]
  %525 = lshr i64 %524, 32
  %526 = xor i64 %525, %524
  %527 = mul i64 %526, -2960836687051489901
  %528 = lshr i64 %527, 32
  %529 = xor i64 %528, %527
  %530 = mul i64 %529, -2960836687051489901
  %531 = lshr i64 %530, 32
  %532 = xor i64 %531, %530
  br label %610
533:
  %534 = add i64 %609, 8
  br label %535
535:
  %536 = phi i64 [ -7046029254386353131, %533 ], [ %555, %535 ]
  %537 = phi i64 [ 0, %533 ], [ %540, %535 ]
  %538 = phi i64 [ %419, %533 ], [ %539, %535 ]
  %539 = add nsw i64 %538, -1
  %540 = add nuw nsw i64 %537, 2
  %541 = shl i64 %537, 3
  %542 = add i64 %541, %609
  %543 = inttoptr i64 %542 to ptr
  %544 = load i64, ptr %543, align 8
  %545 = xor i64 %544, -2960836687051489901
  %546 = add i64 %534, %541
  %547 = inttoptr i64 %546 to ptr
  %548 = load i64, ptr %547, align 8
  %549 = xor i64 %548, %536
  %550 = zext i64 %545 to i128
  %551 = zext i64 %549 to i128
  %552 = mul nuw i128 %551, %550
  %553 = lshr i128 %552, 64
  %554 = xor i128 %553, %552
  %555 = trunc i128 %554 to i64
  %556 = icmp sgt i64 %538, 1
  br i1 %556, label %535, label %516
557:
  %558 = sub nsw i64 64, %399
  br label %616
559:
  %560 = phi i64 [ 0, %405 ], [ %561, %559 ]
  %561 = add nuw nsw i64 %560, 1
  %562 = shl i64 %560, 3
  %563 = mul nsw i64 %562, %392
  %564 = add nsw i64 %563, %108
  %565 = inttoptr i64 %564 to ptr
  %566 = load <8 x i32>, ptr %565, align 8
  %567 = add i64 %564, %408
  %568 = inttoptr i64 %567 to ptr
  %569 = load <8 x i32>, ptr %568, align 8
  %570 = add i64 %564, %409
  %571 = inttoptr i64 %570 to ptr
  %572 = load <8 x i32>, ptr %571, align 8
  %573 = add <8 x i32> %566, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %574 = bitcast <8 x i32> %573 to <4 x i64>
  %575 = bitcast <8 x i32> %573 to <4 x i64>
  %576 = and <4 x i64> %575, splat (i64 4294967295)
  %577 = lshr <4 x i64> %574, splat (i64 32)
  %578 = mul nuw <4 x i64> %576, %577
  %579 = add <8 x i32> %569, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %580 = bitcast <8 x i32> %579 to <4 x i64>
  %581 = bitcast <8 x i32> %579 to <4 x i64>
  %582 = and <4 x i64> %581, splat (i64 4294967295)
  %583 = lshr <4 x i64> %580, splat (i64 32)
  %584 = mul nuw <4 x i64> %582, %583
  %585 = add <8 x i32> %572, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %586 = bitcast <8 x i32> %585 to <4 x i64>
  %587 = bitcast <8 x i32> %585 to <4 x i64>
  %588 = and <4 x i64> %587, splat (i64 4294967295)
  %589 = lshr <4 x i64> %586, splat (i64 32)
  %590 = mul nuw <4 x i64> %588, %589
  %591 = add <4 x i64> %584, %578
  %592 = add <4 x i64> %591, %590
  %593 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %592)
  %594 = xor i64 %593, -7046029254386353131
  %595 = zext i64 %594 to i128
  %596 = mul nuw i128 %595, 15485907386658061715
  %597 = lshr i128 %596, 64
  %598 = xor i128 %597, %596
  %599 = trunc i128 %598 to i64
  %600 = or i64 %599, 4294967296
  %601 = add i64 %562, %397
  %602 = inttoptr i64 %601 to ptr
  store i64 %600, ptr %602, align 8
  %603 = icmp eq i64 %561, %382
  br i1 %603, label %557, label %559
604:
  %605 = phi i64 [ 0, %411 ], [ %606, %610 ]
  %606 = add nuw nsw i64 %605, 1
  %607 = shl i64 %605, 3
  %608 = mul nsw i64 %607, %392
  %609 = add nsw i64 %608, %108
  br i1 %400, label %434, label %515
610:
  %611 = phi i64 [ %514, %477 ], [ %532, %523 ]
  %612 = or i64 %611, 4294967296
  %613 = add i64 %607, %397
  %614 = inttoptr i64 %613 to ptr
  store i64 %612, ptr %614, align 8
  %615 = icmp eq i64 %606, %382
  br i1 %615, label %557, label %604
616:
  %617 = phi i64 [ 0, %557 ], [ %618, %616 ]
  %618 = add nuw nsw i64 %617, 1
  %619 = shl i64 %617, 3
  %620 = add i64 %619, %397
  %621 = inttoptr i64 %620 to ptr
  %622 = load i64, ptr %621, align 8
  %623 = lshr i64 %622, %558
  %624 = shl nsw i64 %623, 6
  %625 = add nsw i64 %624, %398
  %626 = inttoptr i64 %625 to ptr
  tail call void @llvm.prefetch.p0(ptr %626, i32 0, i32 3, i32 1)
  %627 = icmp eq i64 %618, %382
  br i1 %627, label %1652, label %616
628:
  %629 = load i64, ptr %41, align 8
  %630 = icmp eq i64 %104, %629
  br i1 %630, label %635, label %631
631:
  %632 = load i64, ptr %33, align 8
  %633 = icmp eq i64 %632, 0
  %634 = select i1 %633, i64 %380, i64 %110
  br label %635
635:
  %636 = phi i64 [ %110, %628 ], [ %634, %631 ]
  %637 = load i64, ptr %42, align 8
  %638 = load i64, ptr %43, align 8
  %639 = load i64, ptr %44, align 8
  %640 = load i64, ptr %35, align 8
  switch i64 %392, label %1316 [
    i64 1, label %641
    i64 2, label %764
    i64 3, label %927
    i64 4, label %1116
  ]
641:
  %642 = load i64, ptr %29, align 8
  %643 = load i64, ptr %45, align 8
  %644 = load i64, ptr %46, align 8
  %645 = sub i64 %380, %636
  %646 = icmp slt i64 %645, 1
  br i1 %646, label %647, label %694
647:
  %648 = icmp sgt i64 %382, 0
  br i1 %648, label %710, label %1652
649:
  %650 = icmp eq i64 %762, 0
  br i1 %650, label %691, label %651
651:
  %652 = phi i64 [ %689, %651 ], [ %735, %649 ]
  %653 = phi i64 [ %657, %651 ], [ %762, %649 ]
  %654 = tail call i64 @llvm.cttz.i64(i64 %653, i1 true)
  %655 = add nsw i64 %654, %737
  %656 = add nsw i64 %653, -1
  %657 = and i64 %656, %653
  %658 = shl nsw i64 %655, 3
  %659 = add nsw i64 %658, %108
  %660 = inttoptr i64 %659 to ptr
  %661 = load i64, ptr %660, align 8
  %662 = xor i64 %661, -7046029254386353131
  %663 = lshr i64 %662, 32
  %664 = xor i64 %663, %662
  %665 = mul i64 %664, -2960836687051489901
  %666 = lshr i64 %665, 32
  %667 = xor i64 %666, %665
  %668 = mul i64 %667, -2960836687051489901
  %669 = lshr i64 %668, 32
  %670 = xor i64 %669, %668
  %671 = or i64 %670, 4294967296
  %672 = shl i64 %652, 3
  %673 = add i64 %672, %637
  %674 = inttoptr i64 %673 to ptr
  store i64 %671, ptr %674, align 8
  %675 = lshr i64 %671, %733
  %676 = shl nsw i64 %675, 6
  %677 = add nsw i64 %676, %643
  %678 = inttoptr i64 %677 to ptr
  tail call void @llvm.prefetch.p0(ptr %678, i32 0, i32 3, i32 1)
  %679 = add nsw i64 %672, %108
  %680 = load i64, ptr %660, align 8
  %681 = inttoptr i64 %679 to ptr
  store i64 %680, ptr %681, align 8
  %682 = shl i64 %655, 2
  %683 = add i64 %682, %109
  %684 = inttoptr i64 %683 to ptr
  %685 = load i32, ptr %684, align 4
  %686 = shl i64 %652, 2
  %687 = add i64 %686, %109
  %688 = inttoptr i64 %687 to ptr
  store i32 %685, ptr %688, align 4
  %689 = add nsw i64 %652, 1
  %690 = icmp eq i64 %657, 0
  br i1 %690, label %691, label %651
691:
  %692 = phi i64 [ %735, %649 ], [ %735, %734 ], [ %689, %651 ]
  %693 = icmp samesign ugt i64 %736, 1
  br i1 %693, label %734, label %1652
694:
  %695 = phi i64 [ %697, %694 ], [ %645, %641 ]
  %696 = phi i64 [ %698, %694 ], [ %636, %641 ]
  %697 = add nsw i64 %695, -1
  %698 = add i64 %696, 1
  %699 = shl nsw i64 %696, 3
  %700 = add nsw i64 %699, %642
  %701 = inttoptr i64 %700 to ptr
  %702 = load i64, ptr %701, align 8
  %703 = mul i64 %702, -2960836687051489901
  %704 = lshr i64 %703, 49
  %705 = and i64 %704, %640
  %706 = shl nuw nsw i64 %705, 3
  %707 = add nsw i64 %706, %639
  %708 = inttoptr i64 %707 to ptr
  store i64 %702, ptr %708, align 8
  %709 = icmp samesign ugt i64 %695, 1
  br i1 %709, label %694, label %647
710:
  %711 = phi i64 [ %712, %710 ], [ 0, %647 ]
  %712 = add nuw nsw i64 %711, 1
  %713 = shl i64 %711, 3
  %714 = add nsw i64 %713, %108
  %715 = inttoptr i64 %714 to ptr
  %716 = load i64, ptr %715, align 8
  %717 = mul i64 %716, -2960836687051489901
  %718 = lshr i64 %717, 49
  %719 = and i64 %718, %640
  %720 = shl nuw nsw i64 %719, 3
  %721 = add nsw i64 %720, %639
  %722 = add i64 %713, %638
  %723 = inttoptr i64 %722 to ptr
  store i64 %721, ptr %723, align 8
  %724 = icmp eq i64 %382, %712
  br i1 %724, label %725, label %710
725:
  %726 = urem i64 %382, 60
  %727 = icmp ne i64 %726, 0
  %728 = udiv i64 %382, 60
  %729 = zext i1 %727 to i64
  %730 = add nuw nsw i64 %728, %729
  %731 = icmp eq i64 %730, 0
  br i1 %731, label %1652, label %732
732:
  %733 = sub nsw i64 64, %644
  br label %734
734:
  %735 = phi i64 [ 0, %732 ], [ %692, %691 ]
  %736 = phi i64 [ %730, %732 ], [ %738, %691 ]
  %737 = phi i64 [ 0, %732 ], [ %739, %691 ]
  %738 = add nsw i64 %736, -1
  %739 = add i64 %737, 60
  %740 = tail call i64 @llvm.smin.i64(i64 %739, i64 %382)
  %741 = sub i64 %740, %737
  %742 = icmp slt i64 %741, 1
  br i1 %742, label %691, label %743
743:
  %744 = phi i64 [ %762, %743 ], [ 0, %734 ]
  %745 = phi i64 [ %747, %743 ], [ %741, %734 ]
  %746 = phi i64 [ %748, %743 ], [ %737, %734 ]
  %747 = add nsw i64 %745, -1
  %748 = add i64 %746, 1
  %749 = shl i64 %746, 3
  %750 = add i64 %749, %638
  %751 = inttoptr i64 %750 to ptr
  %752 = load i64, ptr %751, align 8
  %753 = add nsw i64 %749, %108
  %754 = inttoptr i64 %753 to ptr
  %755 = load i64, ptr %754, align 8
  %756 = inttoptr i64 %752 to ptr
  %757 = load i64, ptr %756, align 8
  %758 = icmp ne i64 %755, %757
  %759 = zext i1 %758 to i64
  store i64 %755, ptr %756, align 8
  %760 = sub nsw i64 %746, %737
  %761 = shl nuw i64 %759, %760
  %762 = or i64 %761, %744
  %763 = icmp samesign ugt i64 %745, 1
  br i1 %763, label %743, label %649
764:
  %765 = load i64, ptr %29, align 8
  %766 = load i64, ptr %45, align 8
  %767 = load i64, ptr %46, align 8
  %768 = sub i64 %380, %636
  %769 = icmp slt i64 %768, 1
  br i1 %769, label %770, label %828
770:
  %771 = icmp sgt i64 %382, 0
  br i1 %771, label %857, label %1652
772:
  %773 = icmp eq i64 %925, 0
  br i1 %773, label %825, label %774
774:
  %775 = phi i64 [ %823, %774 ], [ %895, %772 ]
  %776 = phi i64 [ %795, %774 ], [ %925, %772 ]
  %777 = tail call i64 @llvm.cttz.i64(i64 %776, i1 true)
  %778 = add nsw i64 %777, %897
  %779 = shl nsw i64 %778, 4
  %780 = add nsw i64 %779, %108
  %781 = add i64 %780, 8
  %782 = inttoptr i64 %780 to ptr
  %783 = load i64, ptr %782, align 8
  %784 = xor i64 %783, -2960836687051489901
  %785 = inttoptr i64 %781 to ptr
  %786 = load i64, ptr %785, align 8
  %787 = xor i64 %786, -7046029254386353131
  %788 = zext i64 %784 to i128
  %789 = zext i64 %787 to i128
  %790 = mul nuw i128 %789, %788
  %791 = lshr i128 %790, 64
  %792 = xor i128 %791, %790
  %793 = trunc i128 %792 to i64
  %794 = add nsw i64 %776, -1
  %795 = and i64 %794, %776
  %796 = lshr i64 %793, 32
  %797 = xor i64 %796, %793
  %798 = mul i64 %797, -2960836687051489901
  %799 = lshr i64 %798, 32
  %800 = xor i64 %799, %798
  %801 = mul i64 %800, -2960836687051489901
  %802 = lshr i64 %801, 32
  %803 = xor i64 %802, %801
  %804 = or i64 %803, 4294967296
  %805 = shl i64 %775, 3
  %806 = add i64 %805, %637
  %807 = inttoptr i64 %806 to ptr
  store i64 %804, ptr %807, align 8
  %808 = lshr i64 %804, %893
  %809 = shl nsw i64 %808, 6
  %810 = add nsw i64 %809, %766
  %811 = inttoptr i64 %810 to ptr
  tail call void @llvm.prefetch.p0(ptr %811, i32 0, i32 3, i32 1)
  %812 = shl nsw i64 %775, 4
  %813 = add nsw i64 %812, %108
  %814 = load <2 x i64>, ptr %782, align 8
  %815 = inttoptr i64 %813 to ptr
  store <2 x i64> %814, ptr %815, align 8
  %816 = shl i64 %778, 2
  %817 = add i64 %816, %109
  %818 = inttoptr i64 %817 to ptr
  %819 = load i32, ptr %818, align 4
  %820 = shl i64 %775, 2
  %821 = add i64 %820, %109
  %822 = inttoptr i64 %821 to ptr
  store i32 %819, ptr %822, align 4
  %823 = add nsw i64 %775, 1
  %824 = icmp eq i64 %795, 0
  br i1 %824, label %825, label %774
825:
  %826 = phi i64 [ %895, %772 ], [ %895, %894 ], [ %823, %774 ]
  %827 = icmp samesign ugt i64 %896, 1
  br i1 %827, label %894, label %1652
828:
  %829 = phi i64 [ %847, %828 ], [ %768, %764 ]
  %830 = phi i64 [ %848, %828 ], [ %636, %764 ]
  %831 = shl nsw i64 %830, 4
  %832 = add nsw i64 %831, %765
  %833 = add i64 %832, 8
  %834 = inttoptr i64 %832 to ptr
  %835 = load i64, ptr %834, align 8
  %836 = xor i64 %835, -2960836687051489901
  %837 = inttoptr i64 %833 to ptr
  %838 = load i64, ptr %837, align 8
  %839 = xor i64 %838, -7046029254386353131
  %840 = zext i64 %836 to i128
  %841 = zext i64 %839 to i128
  %842 = mul nuw i128 %841, %840
  %843 = lshr i128 %842, 64
  %844 = xor i128 %843, %842
  %845 = trunc i128 %844 to i64
  %846 = xor i64 %845, -7046029254386353131
  %847 = add nsw i64 %829, -1
  %848 = add i64 %830, 1
  %849 = mul i64 %846, -2960836687051489901
  %850 = lshr i64 %849, 49
  %851 = and i64 %850, %640
  %852 = shl nuw nsw i64 %851, 4
  %853 = add nsw i64 %852, %639
  %854 = load <2 x i64>, ptr %834, align 8
  %855 = inttoptr i64 %853 to ptr
  store <2 x i64> %854, ptr %855, align 8
  %856 = icmp samesign ugt i64 %829, 1
  br i1 %856, label %828, label %770
857:
  %858 = phi i64 [ %875, %857 ], [ 0, %770 ]
  %859 = shl nsw i64 %858, 4
  %860 = add nsw i64 %859, %108
  %861 = add i64 %860, 8
  %862 = inttoptr i64 %860 to ptr
  %863 = load i64, ptr %862, align 8
  %864 = xor i64 %863, -2960836687051489901
  %865 = inttoptr i64 %861 to ptr
  %866 = load i64, ptr %865, align 8
  %867 = xor i64 %866, -7046029254386353131
  %868 = zext i64 %864 to i128
  %869 = zext i64 %867 to i128
  %870 = mul nuw i128 %869, %868
  %871 = lshr i128 %870, 64
  %872 = xor i128 %871, %870
  %873 = trunc i128 %872 to i64
  %874 = xor i64 %873, -7046029254386353131
  %875 = add nuw nsw i64 %858, 1
  %876 = mul i64 %874, -2960836687051489901
  %877 = lshr i64 %876, 49
  %878 = and i64 %877, %640
  %879 = shl nuw nsw i64 %878, 4
  %880 = add nsw i64 %879, %639
  %881 = shl i64 %858, 3
  %882 = add i64 %881, %638
  %883 = inttoptr i64 %882 to ptr
  store i64 %880, ptr %883, align 8
  %884 = icmp eq i64 %382, %875
  br i1 %884, label %885, label %857
885:
  %886 = urem i64 %382, 60
  %887 = icmp ne i64 %886, 0
  %888 = udiv i64 %382, 60
  %889 = zext i1 %887 to i64
  %890 = add nuw nsw i64 %888, %889
  %891 = icmp eq i64 %890, 0
  br i1 %891, label %1652, label %892
892:
  %893 = sub nsw i64 64, %767
  br label %894
894:
  %895 = phi i64 [ 0, %892 ], [ %826, %825 ]
  %896 = phi i64 [ %890, %892 ], [ %898, %825 ]
  %897 = phi i64 [ 0, %892 ], [ %899, %825 ]
  %898 = add nsw i64 %896, -1
  %899 = add i64 %897, 60
  %900 = tail call i64 @llvm.smin.i64(i64 %899, i64 %382)
  %901 = sub i64 %900, %897
  %902 = icmp slt i64 %901, 1
  br i1 %902, label %825, label %903
903:
  %904 = phi i64 [ %925, %903 ], [ 0, %894 ]
  %905 = phi i64 [ %907, %903 ], [ %901, %894 ]
  %906 = phi i64 [ %908, %903 ], [ %897, %894 ]
  %907 = add nsw i64 %905, -1
  %908 = add i64 %906, 1
  %909 = shl i64 %906, 3
  %910 = add i64 %909, %638
  %911 = inttoptr i64 %910 to ptr
  %912 = load i64, ptr %911, align 8
  %913 = shl nsw i64 %906, 4
  %914 = add nsw i64 %913, %108
  %915 = inttoptr i64 %914 to ptr
  %916 = load <2 x i64>, ptr %915, align 8
  %917 = inttoptr i64 %912 to ptr
  %918 = load <2 x i64>, ptr %917, align 8
  %919 = icmp ne <2 x i64> %916, %918
  %920 = bitcast <2 x i1> %919 to i2
  %921 = icmp ne i2 %920, 0
  %922 = zext i1 %921 to i64
  store <2 x i64> %916, ptr %917, align 8
  %923 = sub nsw i64 %906, %897
  %924 = shl nuw i64 %922, %923
  %925 = or i64 %924, %904
  %926 = icmp samesign ugt i64 %905, 1
  br i1 %926, label %903, label %772
927:
  %928 = load i64, ptr %29, align 8
  %929 = load i64, ptr %45, align 8
  %930 = load i64, ptr %46, align 8
  %931 = sub i64 %380, %636
  %932 = icmp slt i64 %931, 1
  br i1 %932, label %933, label %998
933:
  %934 = icmp sgt i64 %382, 0
  br i1 %934, label %1033, label %1652
935:
  %936 = icmp eq i64 %1114, 0
  br i1 %936, label %995, label %937
937:
  %938 = phi i64 [ %993, %937 ], [ %1074, %935 ]
  %939 = phi i64 [ %958, %937 ], [ %1114, %935 ]
  %940 = tail call i64 @llvm.cttz.i64(i64 %939, i1 true)
  %941 = add nsw i64 %940, %1076
  %942 = mul nsw i64 %941, 24
  %943 = add nsw i64 %942, %108
  %944 = add i64 %943, 8
  %945 = inttoptr i64 %943 to ptr
  %946 = load i64, ptr %945, align 8
  %947 = xor i64 %946, -2960836687051489901
  %948 = inttoptr i64 %944 to ptr
  %949 = load i64, ptr %948, align 8
  %950 = xor i64 %949, -7046029254386353131
  %951 = zext i64 %947 to i128
  %952 = zext i64 %950 to i128
  %953 = mul nuw i128 %952, %951
  %954 = lshr i128 %953, 64
  %955 = xor i128 %954, %953
  %956 = trunc i128 %955 to i64
  %957 = add nsw i64 %939, -1
  %958 = and i64 %957, %939
  %959 = add i64 %943, 16
  %960 = inttoptr i64 %959 to ptr
  %961 = load i64, ptr %960, align 8
  %962 = xor i64 %961, %956
  %963 = lshr i64 %962, 32
  %964 = xor i64 %963, %962
  %965 = mul i64 %964, -2960836687051489901
  %966 = lshr i64 %965, 32
  %967 = xor i64 %966, %965
  %968 = mul i64 %967, -2960836687051489901
  %969 = lshr i64 %968, 32
  %970 = xor i64 %969, %968
  %971 = or i64 %970, 4294967296
  %972 = shl i64 %938, 3
  %973 = add i64 %972, %637
  %974 = inttoptr i64 %973 to ptr
  store i64 %971, ptr %974, align 8
  %975 = lshr i64 %971, %1072
  %976 = shl nsw i64 %975, 6
  %977 = add nsw i64 %976, %929
  %978 = inttoptr i64 %977 to ptr
  tail call void @llvm.prefetch.p0(ptr %978, i32 0, i32 3, i32 1)
  %979 = mul nsw i64 %938, 24
  %980 = add nsw i64 %979, %108
  %981 = load <2 x i64>, ptr %945, align 8
  %982 = inttoptr i64 %980 to ptr
  store <2 x i64> %981, ptr %982, align 8
  %983 = load i64, ptr %960, align 8
  %984 = add i64 %980, 16
  %985 = inttoptr i64 %984 to ptr
  store i64 %983, ptr %985, align 8
  %986 = shl i64 %941, 2
  %987 = add i64 %986, %109
  %988 = inttoptr i64 %987 to ptr
  %989 = load i32, ptr %988, align 4
  %990 = shl i64 %938, 2
  %991 = add i64 %990, %109
  %992 = inttoptr i64 %991 to ptr
  store i32 %989, ptr %992, align 4
  %993 = add nsw i64 %938, 1
  %994 = icmp eq i64 %958, 0
  br i1 %994, label %995, label %937
995:
  %996 = phi i64 [ %1074, %935 ], [ %1074, %1073 ], [ %993, %937 ]
  %997 = icmp samesign ugt i64 %1075, 1
  br i1 %997, label %1073, label %1652
998:
  %999 = phi i64 [ %1020, %998 ], [ %931, %927 ]
  %1000 = phi i64 [ %1021, %998 ], [ %636, %927 ]
  %1001 = mul nsw i64 %1000, 24
  %1002 = add nsw i64 %1001, %928
  %1003 = add i64 %1002, 16
  %1004 = inttoptr i64 %1003 to ptr
  %1005 = load i64, ptr %1004, align 8
  %1006 = add i64 %1002, 8
  %1007 = inttoptr i64 %1002 to ptr
  %1008 = load i64, ptr %1007, align 8
  %1009 = xor i64 %1008, -2960836687051489901
  %1010 = inttoptr i64 %1006 to ptr
  %1011 = load i64, ptr %1010, align 8
  %1012 = xor i64 %1011, -7046029254386353131
  %1013 = zext i64 %1009 to i128
  %1014 = zext i64 %1012 to i128
  %1015 = mul nuw i128 %1014, %1013
  %1016 = lshr i128 %1015, 64
  %1017 = xor i128 %1016, %1015
  %1018 = trunc i128 %1017 to i64
  %1019 = xor i64 %1005, %1018
  %1020 = add nsw i64 %999, -1
  %1021 = add i64 %1000, 1
  %1022 = mul i64 %1019, -2960836687051489901
  %1023 = lshr i64 %1022, 49
  %1024 = and i64 %1023, %640
  %1025 = mul nuw nsw i64 %1024, 24
  %1026 = add nsw i64 %1025, %639
  %1027 = load <2 x i64>, ptr %1007, align 8
  %1028 = inttoptr i64 %1026 to ptr
  store <2 x i64> %1027, ptr %1028, align 8
  %1029 = load i64, ptr %1004, align 8
  %1030 = add i64 %1026, 16
  %1031 = inttoptr i64 %1030 to ptr
  store i64 %1029, ptr %1031, align 8
  %1032 = icmp samesign ugt i64 %999, 1
  br i1 %1032, label %998, label %933
1033:
  %1034 = phi i64 [ %1054, %1033 ], [ 0, %933 ]
  %1035 = mul nuw nsw i64 %1034, 24
  %1036 = add nsw i64 %1035, %108
  %1037 = add i64 %1036, 16
  %1038 = inttoptr i64 %1037 to ptr
  %1039 = load i64, ptr %1038, align 8
  %1040 = add i64 %1036, 8
  %1041 = inttoptr i64 %1036 to ptr
  %1042 = load i64, ptr %1041, align 8
  %1043 = xor i64 %1042, -2960836687051489901
  %1044 = inttoptr i64 %1040 to ptr
  %1045 = load i64, ptr %1044, align 8
  %1046 = xor i64 %1045, -7046029254386353131
  %1047 = zext i64 %1043 to i128
  %1048 = zext i64 %1046 to i128
  %1049 = mul nuw i128 %1048, %1047
  %1050 = lshr i128 %1049, 64
  %1051 = xor i128 %1050, %1049
  %1052 = trunc i128 %1051 to i64
  %1053 = xor i64 %1039, %1052
  %1054 = add nuw nsw i64 %1034, 1
  %1055 = mul i64 %1053, -2960836687051489901
  %1056 = lshr i64 %1055, 49
  %1057 = and i64 %1056, %640
  %1058 = mul nuw nsw i64 %1057, 24
  %1059 = add nsw i64 %1058, %639
  %1060 = shl i64 %1034, 3
  %1061 = add i64 %1060, %638
  %1062 = inttoptr i64 %1061 to ptr
  store i64 %1059, ptr %1062, align 8
  %1063 = icmp eq i64 %382, %1054
  br i1 %1063, label %1064, label %1033
1064:
  %1065 = urem i64 %382, 60
  %1066 = icmp ne i64 %1065, 0
  %1067 = udiv i64 %382, 60
  %1068 = zext i1 %1066 to i64
  %1069 = add nuw nsw i64 %1067, %1068
  %1070 = icmp eq i64 %1069, 0
  br i1 %1070, label %1652, label %1071
1071:
  %1072 = sub nsw i64 64, %930
  br label %1073
1073:
  %1074 = phi i64 [ 0, %1071 ], [ %996, %995 ]
  %1075 = phi i64 [ %1069, %1071 ], [ %1077, %995 ]
  %1076 = phi i64 [ 0, %1071 ], [ %1078, %995 ]
  %1077 = add nsw i64 %1075, -1
  %1078 = add i64 %1076, 60
  %1079 = tail call i64 @llvm.smin.i64(i64 %1078, i64 %382)
  %1080 = sub i64 %1079, %1076
  %1081 = icmp slt i64 %1080, 1
  br i1 %1081, label %995, label %1082
1082:
  %1083 = phi i64 [ %1114, %1082 ], [ 0, %1073 ]
  %1084 = phi i64 [ %1086, %1082 ], [ %1080, %1073 ]
  %1085 = phi i64 [ %1087, %1082 ], [ %1076, %1073 ]
  %1086 = add nsw i64 %1084, -1
  %1087 = add i64 %1085, 1
  %1088 = shl i64 %1085, 3
  %1089 = add i64 %1088, %638
  %1090 = inttoptr i64 %1089 to ptr
  %1091 = load i64, ptr %1090, align 8
  %1092 = mul nsw i64 %1085, 24
  %1093 = add nsw i64 %1092, %108
  %1094 = inttoptr i64 %1093 to ptr
  %1095 = load <2 x i64>, ptr %1094, align 8
  %1096 = inttoptr i64 %1091 to ptr
  %1097 = load <2 x i64>, ptr %1096, align 8
  %1098 = icmp ne <2 x i64> %1095, %1097
  %1099 = bitcast <2 x i1> %1098 to i2
  %1100 = add i64 %1093, 16
  %1101 = inttoptr i64 %1100 to ptr
  %1102 = load i64, ptr %1101, align 8
  %1103 = add i64 %1091, 16
  %1104 = inttoptr i64 %1103 to ptr
  %1105 = load i64, ptr %1104, align 8
  %1106 = icmp ne i64 %1102, %1105
  %1107 = zext i1 %1106 to i2
  %1108 = or i2 %1107, %1099
  %1109 = icmp ne i2 %1108, 0
  %1110 = zext i1 %1109 to i64
  store <2 x i64> %1095, ptr %1096, align 8
  %1111 = load i64, ptr %1101, align 8
  store i64 %1111, ptr %1104, align 8
  %1112 = sub nsw i64 %1085, %1076
  %1113 = shl nuw i64 %1110, %1112
  %1114 = or i64 %1113, %1083
  %1115 = icmp samesign ugt i64 %1084, 1
  br i1 %1115, label %1082, label %935
1116:
  %1117 = load i64, ptr %29, align 8
  %1118 = load i64, ptr %45, align 8
  %1119 = load i64, ptr %46, align 8
  %1120 = sub i64 %380, %636
  %1121 = icmp slt i64 %1120, 1
  br i1 %1121, label %1158, label %1270
1122:
  %1123 = add nsw i64 %1271, -1
  %1124 = add i64 %1272, 1
  %1125 = mul i64 %1156, -2960836687051489901
  %1126 = lshr i64 %1125, 49
  %1127 = and i64 %1126, %640
  %1128 = shl nuw nsw i64 %1127, 5
  %1129 = add nsw i64 %1128, %639
  %1130 = inttoptr i64 %1274 to ptr
  %1131 = load <4 x i64>, ptr %1130, align 8
  %1132 = inttoptr i64 %1129 to ptr
  store <4 x i64> %1131, ptr %1132, align 8
  %1133 = icmp sgt i64 %1271, 1
  br i1 %1133, label %1270, label %1158
1134:
  %1135 = phi i64 [ -7046029254386353131, %1270 ], [ %1156, %1134 ]
  %1136 = phi i64 [ 2, %1270 ], [ %1138, %1134 ]
  %1137 = phi i64 [ 0, %1270 ], [ %1139, %1134 ]
  %1138 = add nsw i64 %1136, -1
  %1139 = add nuw nsw i64 %1137, 2
  %1140 = shl i64 %1137, 3
  %1141 = add i64 %1140, %1274
  %1142 = inttoptr i64 %1141 to ptr
  %1143 = load i64, ptr %1142, align 8
  %1144 = xor i64 %1143, -2960836687051489901
  %1145 = add i64 %1275, %1140
  %1146 = inttoptr i64 %1145 to ptr
  %1147 = load i64, ptr %1146, align 8
  %1148 = add nuw nsw i64 %1137, -7046029254386353131
  %1149 = xor i64 %1147, %1148
  %1150 = zext i64 %1144 to i128
  %1151 = zext i64 %1149 to i128
  %1152 = mul nuw i128 %1151, %1150
  %1153 = lshr i128 %1152, 64
  %1154 = xor i128 %1153, %1152
  %1155 = trunc i128 %1154 to i64
  %1156 = xor i64 %1135, %1155
  %1157 = icmp samesign ugt i64 %1136, 1
  br i1 %1157, label %1134, label %1122
1158:
  %1159 = icmp sgt i64 %382, 0
  br i1 %1159, label %1276, label %1652
1160:
  %1161 = add nuw nsw i64 %1277, 1
  %1162 = mul i64 %1193, -2960836687051489901
  %1163 = lshr i64 %1162, 49
  %1164 = and i64 %1163, %640
  %1165 = shl nuw nsw i64 %1164, 5
  %1166 = add nsw i64 %1165, %639
  %1167 = shl i64 %1277, 3
  %1168 = add i64 %1167, %638
  %1169 = inttoptr i64 %1168 to ptr
  store i64 %1166, ptr %1169, align 8
  %1170 = icmp eq i64 %382, %1161
  br i1 %1170, label %1195, label %1276
1171:
  %1172 = phi i64 [ -7046029254386353131, %1276 ], [ %1193, %1171 ]
  %1173 = phi i64 [ 2, %1276 ], [ %1175, %1171 ]
  %1174 = phi i64 [ 0, %1276 ], [ %1176, %1171 ]
  %1175 = add nsw i64 %1173, -1
  %1176 = add nuw nsw i64 %1174, 2
  %1177 = shl i64 %1174, 3
  %1178 = add i64 %1177, %1279
  %1179 = inttoptr i64 %1178 to ptr
  %1180 = load i64, ptr %1179, align 8
  %1181 = xor i64 %1180, -2960836687051489901
  %1182 = add i64 %1280, %1177
  %1183 = inttoptr i64 %1182 to ptr
  %1184 = load i64, ptr %1183, align 8
  %1185 = add nuw nsw i64 %1174, -7046029254386353131
  %1186 = xor i64 %1184, %1185
  %1187 = zext i64 %1181 to i128
  %1188 = zext i64 %1186 to i128
  %1189 = mul nuw i128 %1188, %1187
  %1190 = lshr i128 %1189, 64
  %1191 = xor i128 %1190, %1189
  %1192 = trunc i128 %1191 to i64
  %1193 = xor i64 %1172, %1192
  %1194 = icmp samesign ugt i64 %1173, 1
  br i1 %1194, label %1171, label %1160
1195:
  %1196 = urem i64 %382, 60
  %1197 = icmp ne i64 %1196, 0
  %1198 = udiv i64 %382, 60
  %1199 = zext i1 %1197 to i64
  %1200 = add nuw nsw i64 %1198, %1199
  %1201 = icmp eq i64 %1200, 0
  br i1 %1201, label %1652, label %1281
1202:
  %1203 = icmp eq i64 %1314, 0
  br i1 %1203, label %1267, label %1204
1204:
  %1205 = phi i64 [ %1243, %1212 ], [ %1284, %1202 ]
  %1206 = phi i64 [ %1214, %1212 ], [ %1314, %1202 ]
  %1207 = tail call i64 @llvm.cttz.i64(i64 %1206, i1 true)
  %1208 = add nsw i64 %1207, %1286
  %1209 = shl nsw i64 %1208, 5
  %1210 = add nsw i64 %1209, %108
  %1211 = add i64 %1210, 8
  br label %1245
1212:
  %1213 = add nsw i64 %1206, -1
  %1214 = and i64 %1213, %1206
  %1215 = lshr i64 %1265, 32
  %1216 = xor i64 %1215, %1265
  %1217 = mul i64 %1216, -2960836687051489901
  %1218 = lshr i64 %1217, 32
  %1219 = xor i64 %1218, %1217
  %1220 = mul i64 %1219, -2960836687051489901
  %1221 = lshr i64 %1220, 32
  %1222 = xor i64 %1221, %1220
  %1223 = or i64 %1222, 4294967296
  %1224 = shl i64 %1205, 3
  %1225 = add i64 %1224, %637
  %1226 = inttoptr i64 %1225 to ptr
  store i64 %1223, ptr %1226, align 8
  %1227 = lshr i64 %1223, %1282
  %1228 = shl nsw i64 %1227, 6
  %1229 = add nsw i64 %1228, %1118
  %1230 = inttoptr i64 %1229 to ptr
  tail call void @llvm.prefetch.p0(ptr %1230, i32 0, i32 3, i32 1)
  %1231 = shl nsw i64 %1205, 5
  %1232 = add nsw i64 %1231, %108
  %1233 = inttoptr i64 %1210 to ptr
  %1234 = load <4 x i64>, ptr %1233, align 8
  %1235 = inttoptr i64 %1232 to ptr
  store <4 x i64> %1234, ptr %1235, align 8
  %1236 = shl i64 %1208, 2
  %1237 = add i64 %1236, %109
  %1238 = inttoptr i64 %1237 to ptr
  %1239 = load i32, ptr %1238, align 4
  %1240 = shl i64 %1205, 2
  %1241 = add i64 %1240, %109
  %1242 = inttoptr i64 %1241 to ptr
  store i32 %1239, ptr %1242, align 4
  %1243 = add nsw i64 %1205, 1
  %1244 = icmp eq i64 %1214, 0
  br i1 %1244, label %1267, label %1204
1245:
  %1246 = phi i64 [ -7046029254386353131, %1204 ], [ %1265, %1245 ]
  %1247 = phi i64 [ 2, %1204 ], [ %1249, %1245 ]
  %1248 = phi i64 [ 0, %1204 ], [ %1250, %1245 ]
  %1249 = add nsw i64 %1247, -1
  %1250 = add nuw nsw i64 %1248, 2
  %1251 = shl i64 %1248, 3
  %1252 = add i64 %1251, %1210
  %1253 = inttoptr i64 %1252 to ptr
  %1254 = load i64, ptr %1253, align 8
  %1255 = xor i64 %1254, -2960836687051489901
  %1256 = add i64 %1211, %1251
  %1257 = inttoptr i64 %1256 to ptr
  %1258 = load i64, ptr %1257, align 8
  %1259 = xor i64 %1258, %1246
  %1260 = zext i64 %1255 to i128
  %1261 = zext i64 %1259 to i128
  %1262 = mul nuw i128 %1261, %1260
  %1263 = lshr i128 %1262, 64
  %1264 = xor i128 %1263, %1262
  %1265 = trunc i128 %1264 to i64
  %1266 = icmp samesign ugt i64 %1247, 1
  br i1 %1266, label %1245, label %1212
1267:
  %1268 = phi i64 [ %1284, %1202 ], [ %1284, %1283 ], [ %1243, %1212 ]
  %1269 = icmp sgt i64 %1285, 1
  br i1 %1269, label %1283, label %1652
1270:
  %1271 = phi i64 [ %1123, %1122 ], [ %1120, %1116 ]
  %1272 = phi i64 [ %1124, %1122 ], [ %636, %1116 ]
  %1273 = shl nsw i64 %1272, 5
  %1274 = add nsw i64 %1273, %1117
  %1275 = add i64 %1274, 8
  br label %1134
1276:
  %1277 = phi i64 [ %1161, %1160 ], [ 0, %1158 ]
  %1278 = shl nsw i64 %1277, 5
  %1279 = add nsw i64 %1278, %108
  %1280 = add i64 %1279, 8
  br label %1171
1281:
  %1282 = sub nsw i64 64, %1119
  br label %1283
1283:
  %1284 = phi i64 [ 0, %1281 ], [ %1268, %1267 ]
  %1285 = phi i64 [ %1200, %1281 ], [ %1287, %1267 ]
  %1286 = phi i64 [ 0, %1281 ], [ %1288, %1267 ]
  %1287 = add nsw i64 %1285, -1
  %1288 = add i64 %1286, 60
  %1289 = tail call i64 @llvm.smin.i64(i64 %1288, i64 %382)
  %1290 = sub i64 %1289, %1286
  %1291 = icmp slt i64 %1290, 1
  br i1 %1291, label %1267, label %1292
1292:
  %1293 = phi i64 [ %1314, %1292 ], [ 0, %1283 ]
  %1294 = phi i64 [ %1296, %1292 ], [ %1290, %1283 ]
  %1295 = phi i64 [ %1297, %1292 ], [ %1286, %1283 ]
  %1296 = add nsw i64 %1294, -1
  %1297 = add i64 %1295, 1
  %1298 = shl i64 %1295, 3
  %1299 = add i64 %1298, %638
  %1300 = inttoptr i64 %1299 to ptr
  %1301 = load i64, ptr %1300, align 8
  %1302 = shl nsw i64 %1295, 5
  %1303 = add nsw i64 %1302, %108
  %1304 = inttoptr i64 %1303 to ptr
  %1305 = load <4 x i64>, ptr %1304, align 8
  %1306 = inttoptr i64 %1301 to ptr
  %1307 = load <4 x i64>, ptr %1306, align 8
  %1308 = icmp ne <4 x i64> %1305, %1307
  %1309 = bitcast <4 x i1> %1308 to i4
  %1310 = icmp ne i4 %1309, 0
  %1311 = zext i1 %1310 to i64
  store <4 x i64> %1305, ptr %1306, align 8
  %1312 = sub nsw i64 %1295, %1286
  %1313 = shl nuw i64 %1311, %1312
  %1314 = or i64 %1313, %1293
  %1315 = icmp samesign ugt i64 %1294, 1
  br i1 %1315, label %1292, label %1202
1316:
  %1317 = shl i64 %392, 3
  %1318 = load i64, ptr %29, align 8
  %1319 = load i64, ptr %45, align 8
  %1320 = load i64, ptr %46, align 8
  %1321 = sub i64 %380, %636
  %1322 = icmp slt i64 %1321, 1
  br i1 %1322, label %1340, label %1323
1323:
  %1324 = and i64 %392, 1
  %1325 = icmp eq i64 %1324, 0
  %1326 = add nsw i64 %1317, -8
  %1327 = and i64 %392, 2
  %1328 = icmp eq i64 %1327, 0
  br label %1548
1329:
  %1330 = add i64 %1326, %1554
  %1331 = inttoptr i64 %1330 to ptr
  %1332 = load i64, ptr %1331, align 8
  %1333 = mul i64 %1332, -2960836687051489901
  %1334 = lshr i64 %1333, 49
  br label %1335
1335:
  %1336 = phi i64 [ %1334, %1329 ], [ 9861, %1548 ]
  %1337 = and i64 %1336, %640
  %1338 = mul i64 %1337, %1317
  %1339 = add nsw i64 %1338, %639
  br i1 %1328, label %1559, label %1555
1340:
  %1341 = icmp sgt i64 %382, 0
  br i1 %1341, label %1342, label %1652
1342:
  %1343 = and i64 %392, 1
  %1344 = icmp eq i64 %1343, 0
  %1345 = add nsw i64 %1317, -8
  %1346 = icmp slt i64 %392, 2
  %1347 = add nsw i64 %392, -1
  %1348 = and i64 %1347, -9223372036854775807
  %1349 = icmp eq i64 %1348, 1
  %1350 = lshr i64 %1347, 1
  %1351 = zext i1 %1349 to i64
  %1352 = add nuw nsw i64 %1350, %1351
  %1353 = icmp eq i64 %1352, 0
  %1354 = select i1 %1346, i1 true, i1 %1353
  br label %1569
1355:
  %1356 = add i64 %1573, %1345
  %1357 = inttoptr i64 %1356 to ptr
  %1358 = load i64, ptr %1357, align 8
  br label %1359
1359:
  %1360 = phi i64 [ %1358, %1355 ], [ -7046029254386353131, %1569 ]
  br i1 %1354, label %1361, label %1372
1361:
  %1362 = phi i64 [ %1360, %1359 ], [ %1396, %1374 ]
  %1363 = mul i64 %1362, -2960836687051489901
  %1364 = lshr i64 %1363, 49
  %1365 = and i64 %1364, %640
  %1366 = mul i64 %1365, %1317
  %1367 = add nsw i64 %1366, %639
  %1368 = shl i64 %1570, 3
  %1369 = add i64 %1368, %638
  %1370 = inttoptr i64 %1369 to ptr
  store i64 %1367, ptr %1370, align 8
  %1371 = icmp eq i64 %1571, %382
  br i1 %1371, label %1398, label %1569
1372:
  %1373 = add i64 %1573, 8
  br label %1374
1374:
  %1375 = phi i64 [ %1360, %1372 ], [ %1396, %1374 ]
  %1376 = phi i64 [ %1352, %1372 ], [ %1378, %1374 ]
  %1377 = phi i64 [ 0, %1372 ], [ %1379, %1374 ]
  %1378 = add nsw i64 %1376, -1
  %1379 = add nuw i64 %1377, 2
  %1380 = shl i64 %1377, 3
  %1381 = add i64 %1380, %1573
  %1382 = inttoptr i64 %1381 to ptr
  %1383 = load i64, ptr %1382, align 8
  %1384 = xor i64 %1383, -2960836687051489901
  %1385 = add i64 %1373, %1380
  %1386 = inttoptr i64 %1385 to ptr
  %1387 = load i64, ptr %1386, align 8
  %1388 = add i64 %1377, -7046029254386353131
  %1389 = xor i64 %1387, %1388
  %1390 = zext i64 %1384 to i128
  %1391 = zext i64 %1389 to i128
  %1392 = mul nuw i128 %1391, %1390
  %1393 = lshr i128 %1392, 64
  %1394 = xor i128 %1393, %1392
  %1395 = trunc i128 %1394 to i64
  %1396 = xor i64 %1375, %1395
  %1397 = icmp sgt i64 %1376, 1
  br i1 %1397, label %1374, label %1361
1398:
  %1399 = urem i64 %382, 60
  %1400 = icmp ne i64 %1399, 0
  %1401 = udiv i64 %382, 60
  %1402 = zext i1 %1400 to i64
  %1403 = add nuw nsw i64 %1401, %1402
  %1404 = icmp eq i64 %1403, 0
  br i1 %1404, label %1652, label %1574
1405:
  %1406 = phi i64 [ 0, %1574 ], [ %1546, %1545 ]
  %1407 = phi i64 [ %1403, %1574 ], [ %1409, %1545 ]
  %1408 = phi i64 [ 0, %1574 ], [ %1410, %1545 ]
  %1409 = add nsw i64 %1407, -1
  %1410 = add i64 %1408, 60
  %1411 = tail call i64 @llvm.smin.i64(i64 %1410, i64 %382)
  %1412 = sub i64 %1411, %1408
  %1413 = icmp slt i64 %1412, 1
  br i1 %1413, label %1545, label %1587
1414:
  br i1 %1579, label %1470, label %1415
1415:
  %1416 = phi i64 [ %1446, %1415 ], [ 0, %1414 ]
  %1417 = phi i64 [ %1445, %1415 ], [ 0, %1414 ]
  %1418 = shl nsw i64 %1416, 3
  %1419 = add nsw i64 %1418, %1598
  %1420 = add nsw i64 %1418, %1596
  %1421 = inttoptr i64 %1419 to ptr
  %1422 = load <4 x i64>, ptr %1421, align 8
  %1423 = add i64 %1419, 32
  %1424 = inttoptr i64 %1423 to ptr
  %1425 = load <4 x i64>, ptr %1424, align 8
  %1426 = add i64 %1419, 64
  %1427 = inttoptr i64 %1426 to ptr
  %1428 = load <4 x i64>, ptr %1427, align 8
  %1429 = inttoptr i64 %1420 to ptr
  %1430 = load <4 x i64>, ptr %1429, align 8
  %1431 = add i64 %1420, 32
  %1432 = inttoptr i64 %1431 to ptr
  %1433 = load <4 x i64>, ptr %1432, align 8
  %1434 = add i64 %1420, 64
  %1435 = inttoptr i64 %1434 to ptr
  %1436 = load <4 x i64>, ptr %1435, align 8
  %1437 = icmp ne <4 x i64> %1422, %1430
  %1438 = icmp ne <4 x i64> %1425, %1433
  %1439 = or <4 x i1> %1437, %1438
  %1440 = icmp ne <4 x i64> %1428, %1436
  %1441 = or <4 x i1> %1439, %1440
  %1442 = bitcast <4 x i1> %1441 to i4
  %1443 = icmp ne i4 %1442, 0
  %1444 = zext i1 %1443 to i64
  %1445 = or i64 %1417, %1444
  %1446 = add nuw nsw i64 %1416, 12
  %1447 = icmp slt i64 %1446, %1578
  br i1 %1447, label %1415, label %1470
1448:
  br i1 %1577, label %1457, label %1449
1449:
  %1450 = inttoptr i64 %1598 to ptr
  %1451 = load <2 x i64>, ptr %1450, align 8
  %1452 = inttoptr i64 %1596 to ptr
  %1453 = load <2 x i64>, ptr %1452, align 8
  %1454 = icmp ne <2 x i64> %1451, %1453
  %1455 = bitcast <2 x i1> %1454 to i2
  %1456 = zext i2 %1455 to i64
  br label %1457
1457:
  %1458 = phi i64 [ 16, %1449 ], [ 0, %1448 ]
  %1459 = phi i64 [ %1456, %1449 ], [ 0, %1448 ]
  br i1 %1344, label %1502, label %1460
1460:
  %1461 = add i64 %1458, %1598
  %1462 = inttoptr i64 %1461 to ptr
  %1463 = load i64, ptr %1462, align 8
  %1464 = add i64 %1458, %1596
  %1465 = inttoptr i64 %1464 to ptr
  %1466 = load i64, ptr %1465, align 8
  %1467 = icmp ne i64 %1463, %1466
  %1468 = zext i1 %1467 to i64
  %1469 = or i64 %1459, %1468
  br label %1502
1470:
  %1471 = phi i64 [ 0, %1414 ], [ %1445, %1415 ]
  %1472 = add nsw i64 %1598, %1580
  %1473 = add nsw i64 %1596, %1580
  %1474 = inttoptr i64 %1472 to ptr
  %1475 = load <4 x i64>, ptr %1474, align 8
  %1476 = add i64 %1472, %1584
  %1477 = inttoptr i64 %1476 to ptr
  %1478 = load <4 x i64>, ptr %1477, align 8
  %1479 = add i64 %1472, %1585
  %1480 = inttoptr i64 %1479 to ptr
  %1481 = load <4 x i64>, ptr %1480, align 8
  %1482 = inttoptr i64 %1473 to ptr
  %1483 = load <4 x i64>, ptr %1482, align 8
  %1484 = add i64 %1473, %1584
  %1485 = inttoptr i64 %1484 to ptr
  %1486 = load <4 x i64>, ptr %1485, align 8
  %1487 = add i64 %1473, %1585
  %1488 = inttoptr i64 %1487 to ptr
  %1489 = load <4 x i64>, ptr %1488, align 8
  %1490 = inttoptr i64 %1598 to ptr
  %1491 = load <4 x i64>, ptr %1490, align 8
  %1492 = inttoptr i64 %1596 to ptr
  store <4 x i64> %1491, ptr %1492, align 8
  %1493 = icmp ne <4 x i64> %1475, %1483
  %1494 = icmp ne <4 x i64> %1478, %1486
  %1495 = or <4 x i1> %1493, %1494
  %1496 = icmp ne <4 x i64> %1481, %1489
  %1497 = or <4 x i1> %1495, %1496
  %1498 = bitcast <4 x i1> %1497 to i4
  %1499 = icmp ne i4 %1498, 0
  %1500 = zext i1 %1499 to i64
  %1501 = or i64 %1471, %1500
  br label %1502
1502:
  %1503 = phi i64 [ %1469, %1460 ], [ %1459, %1457 ], [ %1501, %1470 ]
  %1504 = phi i64 [ 0, %1460 ], [ 0, %1457 ], [ 4, %1470 ]
  %1505 = icmp ne i64 %1503, 0
  %1506 = zext i1 %1505 to i64
  br i1 %1577, label %1515, label %1507
1507:
  %1508 = shl nuw nsw i64 %1504, 3
  %1509 = add nsw i64 %1508, %1598
  %1510 = add nsw i64 %1508, %1596
  %1511 = inttoptr i64 %1509 to ptr
  %1512 = load <2 x i64>, ptr %1511, align 8
  %1513 = inttoptr i64 %1510 to ptr
  store <2 x i64> %1512, ptr %1513, align 8
  %1514 = or disjoint i64 %1504, 2
  br label %1515
1515:
  %1516 = phi i64 [ %1514, %1507 ], [ %1504, %1502 ]
  br i1 %1344, label %1524, label %1517
1517:
  %1518 = shl nuw nsw i64 %1516, 3
  %1519 = add i64 %1518, %1598
  %1520 = inttoptr i64 %1519 to ptr
  %1521 = load i64, ptr %1520, align 8
  %1522 = add i64 %1518, %1596
  %1523 = inttoptr i64 %1522 to ptr
  store i64 %1521, ptr %1523, align 8
  br label %1524
1524:
  %1525 = sub nsw i64 %1590, %1408
  %1526 = shl nuw i64 %1506, %1525
  %1527 = or i64 %1526, %1588
  %1528 = icmp samesign ugt i64 %1589, 1
  br i1 %1528, label %1587, label %1529
1529:
  %1530 = icmp eq i64 %1527, 0
  br i1 %1530, label %1545, label %1531
1531:
  %1532 = phi i64 [ %1537, %1642 ], [ %1527, %1529 ]
  %1533 = phi i64 [ %1650, %1642 ], [ %1406, %1529 ]
  %1534 = tail call i64 @llvm.cttz.i64(i64 %1532, i1 true)
  %1535 = add nsw i64 %1534, %1408
  %1536 = add nsw i64 %1532, -1
  %1537 = and i64 %1536, %1532
  %1538 = mul nsw i64 %1535, %1317
  %1539 = add nsw i64 %1538, %108
  br i1 %1344, label %1599, label %1540
1540:
  %1541 = add i64 %1539, %1345
  %1542 = inttoptr i64 %1541 to ptr
  %1543 = load i64, ptr %1542, align 8
  %1544 = xor i64 %1543, -7046029254386353131
  br label %1599
1545:
  %1546 = phi i64 [ %1406, %1529 ], [ %1406, %1405 ], [ %1650, %1642 ]
  %1547 = icmp sgt i64 %1407, 1
  br i1 %1547, label %1405, label %1652
1548:
  %1549 = phi i64 [ %1321, %1323 ], [ %1551, %1567 ]
  %1550 = phi i64 [ %636, %1323 ], [ %1552, %1567 ]
  %1551 = add nsw i64 %1549, -1
  %1552 = add i64 %1550, 1
  %1553 = mul nsw i64 %1550, %1317
  %1554 = add nsw i64 %1553, %1318
  br i1 %1325, label %1335, label %1329
1555:
  %1556 = inttoptr i64 %1554 to ptr
  %1557 = load <2 x i64>, ptr %1556, align 8
  %1558 = inttoptr i64 %1339 to ptr
  store <2 x i64> %1557, ptr %1558, align 8
  br label %1559
1559:
  %1560 = phi i64 [ 16, %1555 ], [ 0, %1335 ]
  br i1 %1325, label %1567, label %1561
1561:
  %1562 = add i64 %1560, %1554
  %1563 = inttoptr i64 %1562 to ptr
  %1564 = load i64, ptr %1563, align 8
  %1565 = add i64 %1560, %1339
  %1566 = inttoptr i64 %1565 to ptr
  store i64 %1564, ptr %1566, align 8
  br label %1567
1567:
  %1568 = icmp samesign ugt i64 %1549, 1
  br i1 %1568, label %1548, label %1340
1569:
  %1570 = phi i64 [ 0, %1342 ], [ %1571, %1361 ]
  %1571 = add nuw nsw i64 %1570, 1
  %1572 = mul nsw i64 %1570, %1317
  %1573 = add nsw i64 %1572, %108
  br i1 %1344, label %1359, label %1355
1574:
  %1575 = icmp sgt i64 %392, 3
  %1576 = and i64 %392, 2
  %1577 = icmp eq i64 %1576, 0
  %1578 = tail call i64 @llvm.usub.sat.i64(i64 %392, i64 12)
  %1579 = icmp ult i64 %392, 13
  %1580 = shl nsw i64 %1578, 3
  %1581 = sub nsw i64 %392, %1578
  %1582 = add nsw i64 %1581, -4
  %1583 = shl i64 %1582, 2
  %1584 = and i64 %1583, -8
  %1585 = shl i64 %1582, 3
  %1586 = sub nsw i64 64, %1320
  br label %1405
1587:
  %1588 = phi i64 [ %1527, %1524 ], [ 0, %1405 ]
  %1589 = phi i64 [ %1591, %1524 ], [ %1412, %1405 ]
  %1590 = phi i64 [ %1592, %1524 ], [ %1408, %1405 ]
  %1591 = add nsw i64 %1589, -1
  %1592 = add i64 %1590, 1
  %1593 = shl i64 %1590, 3
  %1594 = add i64 %1593, %638
  %1595 = inttoptr i64 %1594 to ptr
  %1596 = load i64, ptr %1595, align 8
  %1597 = mul nsw i64 %1590, %1317
  %1598 = add nsw i64 %1597, %108
  br i1 %1575, label %1414, label %1448
1599:
  %1600 = phi i64 [ %1544, %1540 ], [ -7046029254386353131, %1531 ]
  %1601 = lshr i64 %1600, 32
  %1602 = xor i64 %1601, %1600
  %1603 = mul i64 %1602, -2960836687051489901
  %1604 = lshr i64 %1603, 32
  %1605 = xor i64 %1604, %1603
  %1606 = mul i64 %1605, -2960836687051489901
  %1607 = lshr i64 %1606, 32
  %1608 = xor i64 %1607, %1606
  %1609 = or i64 %1608, 4294967296
  %1610 = shl i64 %1533, 3
  %1611 = add i64 %1610, %637
  %1612 = inttoptr i64 %1611 to ptr
  store i64 %1609, ptr %1612, align 8
  %1613 = lshr i64 %1609, %1586
  %1614 = shl nsw i64 %1613, 6
  %1615 = add nsw i64 %1614, %1319
  %1616 = inttoptr i64 %1615 to ptr
  tail call void @llvm.prefetch.p0(ptr %1616, i32 0, i32 3, i32 1)
  %1617 = mul nsw i64 %1533, %1317
  %1618 = add nsw i64 %1617, %108
  br i1 %1575, label %1619, label %1623
1619:
  %1620 = inttoptr i64 %1539 to ptr
  %1621 = load <4 x i64>, ptr %1620, align 8
  %1622 = inttoptr i64 %1618 to ptr
  store <4 x i64> %1621, ptr %1622, align 8
  br label %1623
1623:
  %1624 = phi i64 [ 0, %1599 ], [ 4, %1619 ]
  br i1 %1577, label %1633, label %1625
1625:
  %1626 = shl nuw nsw i64 %1624, 3
  %1627 = add nsw i64 %1626, %1539
  %1628 = add nsw i64 %1626, %1618
  %1629 = inttoptr i64 %1627 to ptr
  %1630 = load <2 x i64>, ptr %1629, align 8
  %1631 = inttoptr i64 %1628 to ptr
  store <2 x i64> %1630, ptr %1631, align 8
  %1632 = or disjoint i64 %1624, 2
  br label %1633
1633:
  %1634 = phi i64 [ %1632, %1625 ], [ %1624, %1623 ]
  br i1 %1344, label %1642, label %1635
1635:
  %1636 = shl nuw nsw i64 %1634, 3
  %1637 = add i64 %1636, %1539
  %1638 = inttoptr i64 %1637 to ptr
  %1639 = load i64, ptr %1638, align 8
  %1640 = add i64 %1636, %1618
  %1641 = inttoptr i64 %1640 to ptr
  store i64 %1639, ptr %1641, align 8
  br label %1642
1642:
  %1643 = shl i64 %1535, 2
  %1644 = add i64 %1643, %109
  %1645 = inttoptr i64 %1644 to ptr
  %1646 = load i32, ptr %1645, align 4
  %1647 = shl i64 %1533, 2
  %1648 = add i64 %1647, %109
  %1649 = inttoptr i64 %1648 to ptr
  store i32 %1646, ptr %1649, align 4
  %1650 = add nsw i64 %1533, 1
  %1651 = icmp eq i64 %1537, 0
  br i1 %1651, label %1545, label %1531
1652:
  %1653 = phi i64 [ 0, %1340 ], [ %996, %995 ], [ %382, %404 ], [ %826, %825 ], [ %382, %616 ], [ 0, %725 ], [ 0, %647 ], [ 0, %885 ], [ 0, %770 ], [ 0, %1064 ], [ 0, %933 ], [ 0, %1195 ], [ 0, %1158 ], [ %382, %410 ], [ 0, %1398 ], [ %1546, %1545 ], [ %692, %691 ], [ %1268, %1267 ]
  store i64 %1653, ptr %39, align 8
  store i64 %380, ptr %6, align 8
  %1654 = load i64, ptr %47, align 8
  %1655 = sub nsw i64 %1654, %384
  store i64 %1655, ptr %47, align 8
  %1656 = load i64, ptr %48, align 8
  %1657 = add nsw i64 %1656, %383
  store i64 %1657, ptr %48, align 8
  br label %1913
1658:
  %1659 = phi i64 [ %1666, %1658 ], [ 0, %309 ]
  %1660 = shl nsw i64 %1659, 3
  %1661 = add nsw i64 %1660, %132
  %1662 = add nsw i64 %1660, %316
  %1663 = inttoptr i64 %1661 to ptr
  %1664 = load <4 x i64>, ptr %1663, align 8
  %1665 = inttoptr i64 %1662 to ptr
  store <4 x i64> %1664, ptr %1665, align 8
  %1666 = add nuw nsw i64 %1659, 4
  %1667 = add nuw nsw i64 %1659, 8
  %1668 = icmp sgt i64 %1667, %297
  br i1 %1668, label %1669, label %1658
1669:
  %1670 = phi i64 [ 0, %309 ], [ %1666, %1658 ]
  %1671 = and i64 %297, 2
  %1672 = icmp eq i64 %1671, 0
  br i1 %1672, label %1681, label %1673
1673:
  %1674 = shl nsw i64 %1670, 3
  %1675 = add nsw i64 %1674, %132
  %1676 = add nsw i64 %1674, %316
  %1677 = inttoptr i64 %1675 to ptr
  %1678 = load <2 x i64>, ptr %1677, align 8
  %1679 = inttoptr i64 %1676 to ptr
  store <2 x i64> %1678, ptr %1679, align 8
  %1680 = add nsw i64 %1670, 2
  br label %1681
1681:
  %1682 = phi i64 [ %1680, %1673 ], [ %1670, %1669 ]
  br i1 %299, label %1690, label %1683
1683:
  %1684 = shl i64 %1682, 3
  %1685 = add i64 %1684, %132
  %1686 = inttoptr i64 %1685 to ptr
  %1687 = load i64, ptr %1686, align 8
  %1688 = add i64 %1684, %316
  %1689 = inttoptr i64 %1688 to ptr
  store i64 %1687, ptr %1689, align 8
  br label %1690
1690:
  %1691 = load i64, ptr %1, align 8
  %1692 = load i64, ptr %35, align 8
  %1693 = icmp slt i64 %136, 1
  br i1 %1693, label %352, label %1694
1694:
  %1695 = shl i64 %1691, 3
  %1696 = and i64 %1691, 1
  %1697 = icmp eq i64 %1696, 0
  %1698 = add nsw i64 %1695, -8
  %1699 = icmp slt i64 %1691, 2
  %1700 = add nsw i64 %1691, -1
  %1701 = and i64 %1700, -9223372036854775807
  %1702 = icmp eq i64 %1701, 1
  %1703 = lshr i64 %1700, 1
  %1704 = zext i1 %1702 to i64
  %1705 = add nuw nsw i64 %1703, %1704
  %1706 = icmp sgt i64 %1691, 3
  %1707 = and i64 %1691, 2
  %1708 = icmp eq i64 %1707, 0
  %1709 = tail call i64 @llvm.usub.sat.i64(i64 %1691, i64 12)
  %1710 = icmp sgt i64 %1709, 0
  %1711 = shl nsw i64 %1709, 3
  %1712 = sub nsw i64 %1691, %1709
  %1713 = add nsw i64 %1712, -4
  %1714 = shl i64 %1713, 2
  %1715 = and i64 %1714, -8
  %1716 = shl i64 %1713, 3
  %1717 = icmp eq i64 %1705, 0
  %1718 = select i1 %1699, i1 true, i1 %1717
  br label %1773
1719:
  %1720 = mul i64 %1775, %1695
  %1721 = add nsw i64 %1720, %134
  %1722 = load i64, ptr %34, align 8
  br i1 %1697, label %1727, label %1723
1723:
  %1724 = add i64 %1698, %1721
  %1725 = inttoptr i64 %1724 to ptr
  %1726 = load i64, ptr %1725, align 8
  br label %1727
1727:
  %1728 = phi i64 [ %1726, %1723 ], [ -7046029254386353131, %1719 ]
  br i1 %1718, label %1729, label %1736
1729:
  %1730 = phi i64 [ %1728, %1727 ], [ %1760, %1738 ]
  %1731 = mul i64 %1730, -2960836687051489901
  %1732 = lshr i64 %1731, 49
  %1733 = and i64 %1732, %1692
  %1734 = mul i64 %1733, %1695
  %1735 = add nsw i64 %1734, %1722
  br i1 %1706, label %1781, label %1815
1736:
  %1737 = add i64 %1721, 8
  br label %1738
1738:
  %1739 = phi i64 [ %1728, %1736 ], [ %1760, %1738 ]
  %1740 = phi i64 [ %1705, %1736 ], [ %1742, %1738 ]
  %1741 = phi i64 [ 0, %1736 ], [ %1743, %1738 ]
  %1742 = add nsw i64 %1740, -1
  %1743 = add nuw i64 %1741, 2
  %1744 = shl i64 %1741, 3
  %1745 = add i64 %1744, %1721
  %1746 = inttoptr i64 %1745 to ptr
  %1747 = load i64, ptr %1746, align 8
  %1748 = xor i64 %1747, -2960836687051489901
  %1749 = add i64 %1737, %1744
  %1750 = inttoptr i64 %1749 to ptr
  %1751 = load i64, ptr %1750, align 8
  %1752 = add i64 %1741, -7046029254386353131
  %1753 = xor i64 %1751, %1752
  %1754 = zext i64 %1748 to i128
  %1755 = zext i64 %1753 to i128
  %1756 = mul nuw i128 %1755, %1754
  %1757 = lshr i128 %1756, 64
  %1758 = xor i128 %1757, %1756
  %1759 = trunc i128 %1758 to i64
  %1760 = xor i64 %1739, %1759
  %1761 = icmp sgt i64 %1740, 1
  br i1 %1761, label %1738, label %1729
1762:
  %1763 = load i64, ptr %33, align 8
  %1764 = mul i64 %1774, %1695
  %1765 = add nsw i64 %1764, %134
  %1766 = load i64, ptr %37, align 8
  %1767 = inttoptr i64 %1763 to ptr
  %1768 = tail call i64 %1767(i64 %1721, i64 %1765, i64 %1766)
  %1769 = add nsw i64 %1774, 1
  br label %1770
1770:
  %1771 = phi i64 [ %1769, %1762 ], [ %1774, %1899 ]
  %1772 = icmp eq i64 %1776, %136
  br i1 %1772, label %352, label %1773
1773:
  %1774 = phi i64 [ 0, %1694 ], [ %1771, %1770 ]
  %1775 = phi i64 [ 0, %1694 ], [ %1776, %1770 ]
  %1776 = add nuw nsw i64 %1775, 1
  %1777 = load i64, ptr %36, align 8
  %1778 = inttoptr i64 %1777 to ptr
  %1779 = load i64, ptr %1778, align 8
  %1780 = icmp eq i64 %1779, 0
  br i1 %1780, label %1719, label %352
1781:
  br i1 %1710, label %1782, label %1837
1782:
  %1783 = phi i64 [ %1813, %1782 ], [ 0, %1781 ]
  %1784 = phi i64 [ %1812, %1782 ], [ 0, %1781 ]
  %1785 = shl nsw i64 %1783, 3
  %1786 = add nsw i64 %1785, %1721
  %1787 = add nsw i64 %1785, %1735
  %1788 = inttoptr i64 %1786 to ptr
  %1789 = load <4 x i64>, ptr %1788, align 8
  %1790 = add i64 %1786, 32
  %1791 = inttoptr i64 %1790 to ptr
  %1792 = load <4 x i64>, ptr %1791, align 8
  %1793 = add i64 %1786, 64
  %1794 = inttoptr i64 %1793 to ptr
  %1795 = load <4 x i64>, ptr %1794, align 8
  %1796 = inttoptr i64 %1787 to ptr
  %1797 = load <4 x i64>, ptr %1796, align 8
  %1798 = add i64 %1787, 32
  %1799 = inttoptr i64 %1798 to ptr
  %1800 = load <4 x i64>, ptr %1799, align 8
  %1801 = add i64 %1787, 64
  %1802 = inttoptr i64 %1801 to ptr
  %1803 = load <4 x i64>, ptr %1802, align 8
  %1804 = icmp ne <4 x i64> %1789, %1797
  %1805 = icmp ne <4 x i64> %1792, %1800
  %1806 = or <4 x i1> %1804, %1805
  %1807 = icmp ne <4 x i64> %1795, %1803
  %1808 = or <4 x i1> %1806, %1807
  %1809 = bitcast <4 x i1> %1808 to i4
  %1810 = icmp ne i4 %1809, 0
  %1811 = zext i1 %1810 to i64
  %1812 = or i64 %1784, %1811
  %1813 = add nuw nsw i64 %1783, 12
  %1814 = icmp slt i64 %1813, %1709
  br i1 %1814, label %1782, label %1837
1815:
  br i1 %1708, label %1824, label %1816
1816:
  %1817 = inttoptr i64 %1721 to ptr
  %1818 = load <2 x i64>, ptr %1817, align 8
  %1819 = inttoptr i64 %1735 to ptr
  %1820 = load <2 x i64>, ptr %1819, align 8
  %1821 = icmp ne <2 x i64> %1818, %1820
  %1822 = bitcast <2 x i1> %1821 to i2
  %1823 = zext i2 %1822 to i64
  br label %1824
1824:
  %1825 = phi i64 [ 16, %1816 ], [ 0, %1815 ]
  %1826 = phi i64 [ %1823, %1816 ], [ 0, %1815 ]
  br i1 %1697, label %1878, label %1827
1827:
  %1828 = add i64 %1825, %1721
  %1829 = inttoptr i64 %1828 to ptr
  %1830 = load i64, ptr %1829, align 8
  %1831 = add i64 %1825, %1735
  %1832 = inttoptr i64 %1831 to ptr
  %1833 = load i64, ptr %1832, align 8
  %1834 = icmp ne i64 %1830, %1833
  %1835 = zext i1 %1834 to i64
  %1836 = or i64 %1826, %1835
  br label %1878
1837:
  %1838 = phi i64 [ 0, %1781 ], [ %1812, %1782 ]
  %1839 = add nsw i64 %1721, %1711
  %1840 = add nsw i64 %1735, %1711
  %1841 = inttoptr i64 %1839 to ptr
  %1842 = load <4 x i64>, ptr %1841, align 8
  %1843 = add i64 %1839, %1715
  %1844 = inttoptr i64 %1843 to ptr
  %1845 = load <4 x i64>, ptr %1844, align 8
  %1846 = add i64 %1839, %1716
  %1847 = inttoptr i64 %1846 to ptr
  %1848 = load <4 x i64>, ptr %1847, align 8
  %1849 = inttoptr i64 %1840 to ptr
  %1850 = load <4 x i64>, ptr %1849, align 8
  %1851 = add i64 %1840, %1715
  %1852 = inttoptr i64 %1851 to ptr
  %1853 = load <4 x i64>, ptr %1852, align 8
  %1854 = add i64 %1840, %1716
  %1855 = inttoptr i64 %1854 to ptr
  %1856 = load <4 x i64>, ptr %1855, align 8
  br label %1857
1857:
  %1858 = phi i64 [ 0, %1837 ], [ %1865, %1857 ]
  %1859 = shl nsw i64 %1858, 3
  %1860 = add nsw i64 %1859, %1721
  %1861 = add nsw i64 %1859, %1735
  %1862 = inttoptr i64 %1860 to ptr
  %1863 = load <4 x i64>, ptr %1862, align 8
  %1864 = inttoptr i64 %1861 to ptr
  store <4 x i64> %1863, ptr %1864, align 8
  %1865 = add nuw nsw i64 %1858, 4
  %1866 = add nuw nsw i64 %1858, 8
  %1867 = icmp sgt i64 %1866, %1691
  br i1 %1867, label %1868, label %1857
1868:
  %1869 = icmp ne <4 x i64> %1842, %1850
  %1870 = icmp ne <4 x i64> %1845, %1853
  %1871 = or <4 x i1> %1869, %1870
  %1872 = icmp ne <4 x i64> %1848, %1856
  %1873 = or <4 x i1> %1871, %1872
  %1874 = bitcast <4 x i1> %1873 to i4
  %1875 = icmp ne i4 %1874, 0
  %1876 = zext i1 %1875 to i64
  %1877 = or i64 %1838, %1876
  br label %1878
1878:
  %1879 = phi i64 [ %1836, %1827 ], [ %1826, %1824 ], [ %1877, %1868 ]
  %1880 = phi i64 [ 0, %1827 ], [ 0, %1824 ], [ %1865, %1868 ]
  %1881 = icmp eq i64 %1879, 0
  br i1 %1708, label %1890, label %1882
1882:
  %1883 = shl nsw i64 %1880, 3
  %1884 = add nsw i64 %1883, %1721
  %1885 = add nsw i64 %1883, %1735
  %1886 = inttoptr i64 %1884 to ptr
  %1887 = load <2 x i64>, ptr %1886, align 8
  %1888 = inttoptr i64 %1885 to ptr
  store <2 x i64> %1887, ptr %1888, align 8
  %1889 = add nsw i64 %1880, 2
  br label %1890
1890:
  %1891 = phi i64 [ %1889, %1882 ], [ %1880, %1878 ]
  br i1 %1697, label %1899, label %1892
1892:
  %1893 = shl i64 %1891, 3
  %1894 = add i64 %1893, %1721
  %1895 = inttoptr i64 %1894 to ptr
  %1896 = load i64, ptr %1895, align 8
  %1897 = add i64 %1893, %1735
  %1898 = inttoptr i64 %1897 to ptr
  store i64 %1896, ptr %1898, align 8
  br label %1899
1899:
  br i1 %1881, label %1770, label %1762
1900:
  %1901 = add nsw i64 %353, %127
  %1902 = add nsw i64 %126, 1
  %1903 = load i64, ptr %36, align 8
  %1904 = inttoptr i64 %1903 to ptr
  %1905 = load i64, ptr %1904, align 8
  %1906 = icmp eq i64 %1905, 0
  %1907 = icmp slt i64 %1902, %111
  %1908 = select i1 %1906, i1 %1907, i1 false
  %1909 = icmp slt i64 %1901, %107
  %1910 = select i1 %1908, i1 %1909, i1 false
  %1911 = icmp slt i64 %147, 4096
  %1912 = select i1 %1910, i1 %1911, i1 false
  br i1 %1912, label %125, label %379
1913:
  %1914 = phi i64 [ %1653, %1652 ], [ 0, %389 ]
  %1915 = phi i64 [ %381, %1652 ], [ 1, %389 ]
  %1916 = load i64, ptr %29, align 8
  %1917 = load i64, ptr %45, align 8
  %1918 = load i64, ptr %42, align 8
  %1919 = load i64, ptr %43, align 8
  %1920 = load i64, ptr %49, align 8
  %1921 = load i64, ptr %50, align 8
  %1922 = load i64, ptr %1, align 8
  %1923 = shl nsw i64 %1922, 3
  %1924 = load i64, ptr %52, align 8
  %1925 = add nsw i64 %1924, 9
  %1926 = icmp slt i64 %1914, 1
  br i1 %1926, label %1991, label %1927
1927:
  %1928 = load i64, ptr %46, align 8
  %1929 = sub nsw i64 64, %1928
  %1930 = add nsw i64 %1923, 8
  %1931 = shl nsw i64 %1922, 2
  %1932 = add i64 %1923, -8
  br label %1933
1933:
  %1934 = phi i64 [ 0, %1927 ], [ %1935, %1933 ]
  %1935 = add nuw nsw i64 %1934, 1
  %1936 = shl i64 %1934, 3
  %1937 = add i64 %1936, %1918
  %1938 = inttoptr i64 %1937 to ptr
  %1939 = load i64, ptr %1938, align 8
  %1940 = lshr i64 %1939, %1929
  %1941 = shl nsw i64 %1940, 6
  %1942 = add nsw i64 %1941, %1917
  %1943 = inttoptr i64 %1942 to ptr
  %1944 = load <16 x i32>, ptr %1943, align 64
  %1945 = shufflevector <16 x i32> %1944, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %1946 = lshr i64 %1939, 32
  %1947 = trunc nuw i64 %1946 to i32
  %1948 = insertelement <8 x i32> poison, i32 %1947, i64 0
  %1949 = shufflevector <8 x i32> %1948, <8 x i32> poison, <8 x i32> zeroinitializer
  %1950 = icmp eq <8 x i32> %1945, %1949
  %1951 = icmp eq <8 x i32> %1945, zeroinitializer
  %1952 = or <8 x i1> %1951, %1950
  %1953 = bitcast <8 x i1> %1952 to i8
  %1954 = zext i8 %1953 to i64
  %1955 = or disjoint i64 %1954, 256
  %1956 = tail call i64 @llvm.cttz.i64(i64 %1955, i1 true)
  %1957 = shl nuw nsw i64 %1956, 3
  %1958 = add nsw i64 %1957, %1942
  %1959 = inttoptr i64 %1958 to ptr
  tail call void @llvm.prefetch.p0(ptr %1959, i32 0, i32 3, i32 1)
  %1960 = tail call i64 @llvm.umin.i64(i64 %1956, i64 7)
  %1961 = shl nuw nsw i64 %1960, 3
  %1962 = add nsw i64 %1961, %1942
  %1963 = inttoptr i64 %1962 to ptr
  %1964 = load atomic i64, ptr %1963 acquire, align 8
  %1965 = and i64 %1964, 4294967295
  %1966 = add nsw i64 %1965, -1
  %1967 = icmp slt i64 %1921, %1965
  %1968 = select i1 %1967, i64 %1966, i64 0
  %1969 = mul nsw i64 %1968, %1923
  %1970 = add nsw i64 %1969, %1916
  %1971 = add nsw i64 %1965, -4026531841
  %1972 = mul nsw i64 %1971, %1930
  %1973 = add nsw i64 %1925, %1972
  %1974 = icmp samesign ult i64 %1965, 4026531841
  %1975 = select i1 %1974, i64 %1970, i64 %1973
  %1976 = add i64 %1936, %1920
  %1977 = inttoptr i64 %1976 to ptr
  store i64 %1962, ptr %1977, align 8
  %1978 = add i64 %1936, %1919
  %1979 = inttoptr i64 %1978 to ptr
  store i64 %1975, ptr %1979, align 8
  %1980 = shl i64 %1975, 3
  %1981 = and i64 %1980, 8
  %1982 = sub nsw i64 %1975, %1981
  %1983 = inttoptr i64 %1982 to ptr
  tail call void @llvm.prefetch.p0(ptr %1983, i32 0, i32 3, i32 1)
  %1984 = add nsw i64 %1975, %1931
  %1985 = inttoptr i64 %1984 to ptr
  tail call void @llvm.prefetch.p0(ptr %1985, i32 0, i32 3, i32 1)
  %1986 = add i64 %1932, %1975
  %1987 = inttoptr i64 %1986 to ptr
  tail call void @llvm.prefetch.p0(ptr %1987, i32 0, i32 3, i32 1)
  %1988 = icmp eq i64 %1935, %1914
  br i1 %1988, label %1989, label %1933
1989:
  %1990 = load i64, ptr %50, align 8
  br label %1991
1991:
  %1992 = phi i64 [ %1990, %1989 ], [ %1921, %1913 ]
  %1993 = icmp eq i64 %1992, 0
  br i1 %1993, label %2162, label %1994
1994:
  %1995 = load i64, ptr %27, align 8
  %1996 = load i64, ptr %39, align 8
  %1997 = load i64, ptr %49, align 8
  %1998 = load i64, ptr %43, align 8
  %1999 = load i64, ptr %53, align 8
  %2000 = icmp slt i64 %1996, 1
  br i1 %2000, label %2162, label %2121
2001:
  %2002 = icmp eq i64 %2160, 0
  br i1 %2002, label %2119, label %2003
2003:
  %2004 = load i64, ptr %2129, align 8
  %2005 = shl nsw i64 -1, %2004
  %2006 = xor i64 %2005, -1
  br label %2007
2007:
  %2008 = phi i64 [ %2035, %2007 ], [ %2160, %2003 ]
  %2009 = tail call i64 @llvm.cttz.i64(i64 %2008, i1 true)
  %2010 = add nsw i64 %2009, %2133
  %2011 = shl i64 %2010, 3
  %2012 = add i64 %2011, %1997
  %2013 = inttoptr i64 %2012 to ptr
  %2014 = load i64, ptr %2013, align 8
  %2015 = inttoptr i64 %2014 to ptr
  %2016 = load i32, ptr %2015, align 4
  %2017 = zext i32 %2016 to i64
  %2018 = add nsw i64 %2017, -1
  %2019 = ashr i64 %2018, %2004
  %2020 = shl nsw i64 %2019, 3
  %2021 = add i64 %2020, %2130
  %2022 = inttoptr i64 %2021 to ptr
  %2023 = load i64, ptr %2022, align 8
  %2024 = add i64 %2023, 8
  %2025 = inttoptr i64 %2024 to ptr
  %2026 = load i64, ptr %2025, align 8
  %2027 = add nsw i64 %2026, %2023
  %2028 = and i64 %2018, %2006
  %2029 = inttoptr i64 %2023 to ptr
  %2030 = load i64, ptr %2029, align 8
  %2031 = mul nsw i64 %2030, %2028
  %2032 = add nsw i64 %2027, %2031
  %2033 = inttoptr i64 %2032 to ptr
  tail call void @llvm.prefetch.p0(ptr %2033, i32 0, i32 3, i32 1)
  %2034 = add nsw i64 %2008, -1
  %2035 = and i64 %2034, %2008
  %2036 = icmp eq i64 %2035, 0
  br i1 %2036, label %2037, label %2007
2037:
  %2038 = load i64, ptr %54, align 8
  %2039 = tail call i64 @llvm.ctpop.i64(i64 %2160)
  %2040 = add nsw i64 %2038, %2039
  store i64 %2040, ptr %54, align 8
  br label %2041
2041:
  %2042 = phi i64 [ %2160, %2037 ], [ %2046, %2117 ]
  %2043 = tail call i64 @llvm.cttz.i64(i64 %2042, i1 true)
  %2044 = add nsw i64 %2043, %2133
  %2045 = add nsw i64 %2042, -1
  %2046 = and i64 %2045, %2042
  %2047 = load i64, ptr %1, align 8
  %2048 = shl nsw i64 %2047, 3
  %2049 = mul nsw i64 %2048, %2044
  %2050 = add nsw i64 %2049, %1995
  %2051 = shl i64 %2044, 3
  %2052 = add i64 %2051, %1997
  %2053 = inttoptr i64 %2052 to ptr
  %2054 = load i64, ptr %2053, align 8
  %2055 = inttoptr i64 %2054 to ptr
  %2056 = load i32, ptr %2055, align 4
  %2057 = zext i32 %2056 to i64
  %2058 = add nsw i64 %2057, -1
  %2059 = load i64, ptr %40, align 8
  %2060 = load i64, ptr %2129, align 8
  %2061 = ashr i64 %2058, %2060
  %2062 = shl nsw i64 %2061, 3
  %2063 = add i64 %2062, %2130
  %2064 = inttoptr i64 %2063 to ptr
  %2065 = load i64, ptr %2064, align 8
  %2066 = add i64 %2065, 8
  %2067 = inttoptr i64 %2066 to ptr
  %2068 = load i64, ptr %2067, align 8
  %2069 = add nsw i64 %2068, %2065
  %2070 = shl nsw i64 -1, %2060
  %2071 = xor i64 %2070, -1
  %2072 = and i64 %2058, %2071
  %2073 = inttoptr i64 %2065 to ptr
  %2074 = load i64, ptr %2073, align 8
  %2075 = mul nsw i64 %2074, %2072
  %2076 = add nsw i64 %2069, %2075
  %2077 = icmp slt i64 %2059, 1
  br i1 %2077, label %2114, label %2078
2078:
  %2079 = add i64 %2065, 16
  br label %2080
2080:
  %2081 = phi i64 [ 0, %2078 ], [ %2110, %2080 ]
  %2082 = phi i64 [ 0, %2078 ], [ %2083, %2080 ]
  %2083 = add nuw nsw i64 %2082, 1
  %2084 = shl i64 %2082, 3
  %2085 = add i64 %2079, %2084
  %2086 = inttoptr i64 %2085 to ptr
  %2087 = load i64, ptr %2086, align 8
  %2088 = and i64 %2087, 15
  %2089 = lshr i64 %2087, 4
  %2090 = lshr i64 %2087, 7
  %2091 = and i64 %2090, 33554431
  %2092 = add nsw i64 %2076, %2091
  %2093 = inttoptr i64 %2092 to ptr
  %2094 = load i64, ptr %2093, align 1
  %2095 = and i64 %2089, 7
  %2096 = ashr i64 %2094, %2095
  %2097 = shl nsw i64 -1, %2088
  %2098 = xor i64 %2097, -1
  %2099 = and i64 %2096, %2098
  %2100 = ashr i64 %2087, 32
  %2101 = add nsw i64 %2099, %2100
  %2102 = shl nsw i64 %2101, 3
  %2103 = add i64 %2102, %2065
  %2104 = inttoptr i64 %2103 to ptr
  %2105 = load i64, ptr %2104, align 8
  %2106 = add i64 %2084, %2050
  %2107 = inttoptr i64 %2106 to ptr
  %2108 = load i64, ptr %2107, align 8
  %2109 = xor i64 %2108, %2105
  %2110 = or i64 %2109, %2081
  %2111 = icmp eq i64 %2083, %2059
  br i1 %2111, label %2112, label %2080
2112:
  %2113 = icmp eq i64 %2110, 0
  br i1 %2113, label %2114, label %2117
2114:
  %2115 = add i64 %2051, %1998
  %2116 = inttoptr i64 %2115 to ptr
  store i64 %2050, ptr %2116, align 8
  br label %2117
2117:
  %2118 = icmp eq i64 %2046, 0
  br i1 %2118, label %2119, label %2041
2119:
  %2120 = icmp sgt i64 %2132, 1
  br i1 %2120, label %2131, label %2162
2121:
  %2122 = urem i64 %1996, 60
  %2123 = icmp ne i64 %2122, 0
  %2124 = udiv i64 %1996, 60
  %2125 = zext i1 %2123 to i64
  %2126 = add nuw nsw i64 %2124, %2125
  %2127 = icmp eq i64 %2126, 0
  br i1 %2127, label %2162, label %2128
2128:
  %2129 = inttoptr i64 %1999 to ptr
  %2130 = add i64 %1999, 16
  br label %2131
2131:
  %2132 = phi i64 [ %2126, %2128 ], [ %2134, %2119 ]
  %2133 = phi i64 [ 0, %2128 ], [ %2135, %2119 ]
  %2134 = add nsw i64 %2132, -1
  %2135 = add i64 %2133, 60
  %2136 = tail call i64 @llvm.smin.i64(i64 %1996, i64 %2135)
  %2137 = sub i64 %2136, %2133
  %2138 = icmp slt i64 %2137, 1
  br i1 %2138, label %2119, label %2139
2139:
  %2140 = load i64, ptr %50, align 8
  br label %2141
2141:
  %2142 = phi i64 [ 0, %2139 ], [ %2160, %2141 ]
  %2143 = phi i64 [ %2137, %2139 ], [ %2145, %2141 ]
  %2144 = phi i64 [ %2133, %2139 ], [ %2146, %2141 ]
  %2145 = add nsw i64 %2143, -1
  %2146 = add i64 %2144, 1
  %2147 = shl i64 %2144, 3
  %2148 = add i64 %2147, %1997
  %2149 = inttoptr i64 %2148 to ptr
  %2150 = load i64, ptr %2149, align 8
  %2151 = inttoptr i64 %2150 to ptr
  %2152 = load i32, ptr %2151, align 4
  %2153 = zext i32 %2152 to i64
  %2154 = icmp ne i32 %2152, 0
  %2155 = icmp sge i64 %2140, %2153
  %2156 = and i1 %2154, %2155
  %2157 = zext i1 %2156 to i64
  %2158 = sub nsw i64 %2144, %2133
  %2159 = shl nuw i64 %2157, %2158
  %2160 = or i64 %2159, %2142
  %2161 = icmp samesign ugt i64 %2143, 1
  br i1 %2161, label %2141, label %2001
2162:
  %2163 = load i64, ptr %1, align 8
  %2164 = icmp sgt i64 %2163, 3
  %2165 = load i64, ptr %40, align 8
  %2166 = icmp slt i64 %2165, %2163
  %2167 = select i1 %2164, i1 true, i1 %2166
  %2168 = load i64, ptr %29, align 8
  %2169 = load i64, ptr %27, align 8
  %2170 = load i64, ptr %28, align 8
  %2171 = load i64, ptr %43, align 8
  %2172 = load i64, ptr %52, align 8
  %2173 = load i64, ptr %56, align 8
  %2174 = shl nuw i64 1, %2173
  br i1 %2167, label %2175, label %2796
2175:
  %2176 = shl nsw i64 %2163, 3
  %2177 = load i64, ptr %18, align 8
  %2178 = load i64, ptr %39, align 8
  %2179 = icmp slt i64 %2178, 1
  br i1 %2179, label %2740, label %2743
2180:
  %2181 = phi i64 [ %2177, %2750 ], [ %2738, %2737 ]
  %2182 = phi i64 [ %2748, %2750 ], [ %2184, %2737 ]
  %2183 = phi i64 [ 0, %2750 ], [ %2185, %2737 ]
  %2184 = add nsw i64 %2182, -1
  %2185 = add i64 %2183, 60
  %2186 = load i64, ptr %39, align 8
  %2187 = tail call i64 @llvm.smin.i64(i64 %2186, i64 %2185)
  %2188 = sub i64 %2187, %2183
  %2189 = icmp slt i64 %2188, 1
  br i1 %2189, label %2737, label %2770
2190:
  br i1 %2757, label %2191, label %2224
2191:
  %2192 = phi i64 [ %2221, %2191 ], [ 0, %2190 ]
  %2193 = phi i64 [ %2222, %2191 ], [ 0, %2190 ]
  %2194 = shl nsw i64 %2193, 3
  %2195 = add nsw i64 %2194, %2780
  %2196 = add nsw i64 %2194, %2795
  %2197 = inttoptr i64 %2195 to ptr
  %2198 = load <4 x i64>, ptr %2197, align 8
  %2199 = add i64 %2195, 32
  %2200 = inttoptr i64 %2199 to ptr
  %2201 = load <4 x i64>, ptr %2200, align 8
  %2202 = add i64 %2195, 64
  %2203 = inttoptr i64 %2202 to ptr
  %2204 = load <4 x i64>, ptr %2203, align 8
  %2205 = inttoptr i64 %2196 to ptr
  %2206 = load <4 x i64>, ptr %2205, align 8
  %2207 = add i64 %2196, 32
  %2208 = inttoptr i64 %2207 to ptr
  %2209 = load <4 x i64>, ptr %2208, align 8
  %2210 = add i64 %2196, 64
  %2211 = inttoptr i64 %2210 to ptr
  %2212 = load <4 x i64>, ptr %2211, align 8
  %2213 = icmp ne <4 x i64> %2198, %2206
  %2214 = icmp ne <4 x i64> %2201, %2209
  %2215 = or <4 x i1> %2213, %2214
  %2216 = icmp ne <4 x i64> %2204, %2212
  %2217 = or <4 x i1> %2215, %2216
  %2218 = bitcast <4 x i1> %2217 to i4
  %2219 = icmp ne i4 %2218, 0
  %2220 = zext i1 %2219 to i64
  %2221 = or i64 %2192, %2220
  %2222 = add nuw nsw i64 %2193, 12
  %2223 = icmp slt i64 %2222, %2756
  br i1 %2223, label %2191, label %2224
2224:
  %2225 = phi i64 [ 0, %2190 ], [ %2221, %2191 ]
  %2226 = add nsw i64 %2780, %2758
  %2227 = add nsw i64 %2795, %2758
  %2228 = inttoptr i64 %2226 to ptr
  %2229 = load <4 x i64>, ptr %2228, align 8
  %2230 = add i64 %2226, %2762
  %2231 = inttoptr i64 %2230 to ptr
  %2232 = load <4 x i64>, ptr %2231, align 8
  %2233 = add i64 %2226, %2763
  %2234 = inttoptr i64 %2233 to ptr
  %2235 = load <4 x i64>, ptr %2234, align 8
  %2236 = inttoptr i64 %2227 to ptr
  %2237 = load <4 x i64>, ptr %2236, align 8
  %2238 = add i64 %2227, %2762
  %2239 = inttoptr i64 %2238 to ptr
  %2240 = load <4 x i64>, ptr %2239, align 8
  %2241 = add i64 %2227, %2763
  %2242 = inttoptr i64 %2241 to ptr
  %2243 = load <4 x i64>, ptr %2242, align 8
  %2244 = icmp ne <4 x i64> %2229, %2237
  %2245 = icmp ne <4 x i64> %2232, %2240
  %2246 = or <4 x i1> %2244, %2245
  %2247 = icmp ne <4 x i64> %2235, %2243
  %2248 = or <4 x i1> %2246, %2247
  %2249 = bitcast <4 x i1> %2248 to i4
  %2250 = icmp ne i4 %2249, 0
  %2251 = zext i1 %2250 to i64
  %2252 = or i64 %2225, %2251
  br label %2275
2253:
  br i1 %2753, label %2262, label %2254
2254:
  %2255 = inttoptr i64 %2780 to ptr
  %2256 = load <2 x i64>, ptr %2255, align 8
  %2257 = inttoptr i64 %2795 to ptr
  %2258 = load <2 x i64>, ptr %2257, align 8
  %2259 = icmp ne <2 x i64> %2256, %2258
  %2260 = bitcast <2 x i1> %2259 to i2
  %2261 = zext i2 %2260 to i64
  br label %2262
2262:
  %2263 = phi i64 [ %2261, %2254 ], [ 0, %2253 ]
  %2264 = phi i64 [ 16, %2254 ], [ 0, %2253 ]
  br i1 %2755, label %2275, label %2265
2265:
  %2266 = add i64 %2264, %2780
  %2267 = inttoptr i64 %2266 to ptr
  %2268 = load i64, ptr %2267, align 8
  %2269 = add i64 %2264, %2795
  %2270 = inttoptr i64 %2269 to ptr
  %2271 = load i64, ptr %2270, align 8
  %2272 = icmp ne i64 %2268, %2271
  %2273 = zext i1 %2272 to i64
  %2274 = or i64 %2263, %2273
  br label %2275
2275:
  %2276 = phi i64 [ %2252, %2224 ], [ %2274, %2265 ], [ %2263, %2262 ]
  %2277 = icmp ne i64 %2276, 0
  %2278 = or i1 %2793, %2277
  %2279 = zext i1 %2278 to i64
  %2280 = or i64 %2792, %2279
  %2281 = sub nsw i64 %2773, %2183
  %2282 = shl nuw i64 %2280, %2281
  %2283 = or i64 %2282, %2771
  %2284 = icmp samesign ugt i64 %2772, 1
  br i1 %2284, label %2770, label %2285
2285:
  %2286 = icmp eq i64 %2283, 0
  br i1 %2286, label %2737, label %2287
2287:
  %2288 = phi i64 [ %2735, %2734 ], [ %2181, %2285 ]
  %2289 = phi i64 [ %2293, %2734 ], [ %2283, %2285 ]
  %2290 = tail call i64 @llvm.cttz.i64(i64 %2289, i1 true)
  %2291 = add nsw i64 %2290, %2183
  %2292 = add nsw i64 %2289, -1
  %2293 = and i64 %2292, %2289
  %2294 = icmp slt i64 %2288, 0
  br i1 %2294, label %2299, label %2295
2295:
  %2296 = shl i64 %2291, 2
  %2297 = add i64 %2296, %2170
  %2298 = inttoptr i64 %2297 to ptr
  br label %2313
2299:
  %2300 = atomicrmw add ptr %9, i64 1 acq_rel, align 8
  %2301 = shl i64 %2300, %2173
  %2302 = load i64, ptr %58, align 8
  %2303 = load i64, ptr %56, align 8
  %2304 = ashr i64 %2301, %2303
  %2305 = shl nsw i64 %2304, 6
  %2306 = add nsw i64 %2305, %2302
  %2307 = shl i64 %2291, 2
  %2308 = add i64 %2307, %2170
  %2309 = inttoptr i64 %2308 to ptr
  %2310 = load i32, ptr %2309, align 4
  %2311 = zext i32 %2310 to i64
  %2312 = inttoptr i64 %2306 to ptr
  store i64 %2311, ptr %2312, align 8
  br label %2313
2313:
  %2314 = phi ptr [ %2298, %2295 ], [ %2309, %2299 ]
  %2315 = phi i64 [ %2288, %2295 ], [ %2301, %2299 ]
  %2316 = load i64, ptr %42, align 8
  %2317 = shl i64 %2291, 3
  %2318 = add i64 %2316, %2317
  %2319 = inttoptr i64 %2318 to ptr
  %2320 = load i64, ptr %2319, align 8
  %2321 = and i64 %2320, -4294967296
  %2322 = mul nsw i64 %2315, %2764
  %2323 = add nsw i64 %2322, %2172
  %2324 = load i32, ptr %2314, align 4
  %2325 = zext i32 %2324 to i64
  %2326 = or disjoint i64 %2321, %2325
  %2327 = inttoptr i64 %2323 to ptr
  store i64 %2326, ptr %2327, align 8
  %2328 = mul nsw i64 %2291, %2176
  %2329 = add nsw i64 %2328, %2169
  %2330 = add nsw i64 %2323, 8
  br i1 %2164, label %2331, label %2342
2331:
  %2332 = phi i64 [ %2339, %2331 ], [ 0, %2313 ]
  %2333 = shl nsw i64 %2332, 3
  %2334 = add nsw i64 %2333, %2329
  %2335 = add nsw i64 %2333, %2330
  %2336 = inttoptr i64 %2334 to ptr
  %2337 = load <4 x i64>, ptr %2336, align 8
  %2338 = inttoptr i64 %2335 to ptr
  store <4 x i64> %2337, ptr %2338, align 8
  %2339 = add nuw nsw i64 %2332, 4
  %2340 = add nuw nsw i64 %2332, 8
  %2341 = icmp sgt i64 %2340, %2163
  br i1 %2341, label %2342, label %2331
2342:
  %2343 = phi i64 [ 0, %2313 ], [ %2339, %2331 ]
  br i1 %2766, label %2352, label %2344
2344:
  %2345 = shl nsw i64 %2343, 3
  %2346 = add nsw i64 %2345, %2329
  %2347 = add nsw i64 %2345, %2330
  %2348 = inttoptr i64 %2346 to ptr
  %2349 = load <2 x i64>, ptr %2348, align 8
  %2350 = inttoptr i64 %2347 to ptr
  store <2 x i64> %2349, ptr %2350, align 8
  %2351 = add nsw i64 %2343, 2
  br label %2352
2352:
  %2353 = phi i64 [ %2351, %2344 ], [ %2343, %2342 ]
  br i1 %2768, label %2361, label %2354
2354:
  %2355 = shl i64 %2353, 3
  %2356 = add i64 %2355, %2329
  %2357 = inttoptr i64 %2356 to ptr
  %2358 = load i64, ptr %2357, align 8
  %2359 = add i64 %2355, %2330
  %2360 = inttoptr i64 %2359 to ptr
  store i64 %2358, ptr %2360, align 8
  br label %2361
2361:
  %2362 = load i64, ptr %49, align 8
  %2363 = add i64 %2362, %2317
  %2364 = inttoptr i64 %2363 to ptr
  %2365 = load i64, ptr %2364, align 8
  %2366 = add nsw i64 %2315, 4026531841
  %2367 = or i64 %2321, %2366
  %2368 = inttoptr i64 %2365 to ptr
  %2369 = load atomic i64, ptr %2368 acquire, align 8
  %2370 = icmp eq i64 %2369, 0
  br i1 %2370, label %2371, label %2374
2371:
  %2372 = cmpxchg ptr %2368, i64 0, i64 %2367 acq_rel acquire, align 8
  %2373 = extractvalue { i64, i1 } %2372, 1
  br i1 %2373, label %2722, label %2374
2374:
  %2375 = inttoptr i64 %2330 to ptr
  br label %2376
2376:
  %2377 = phi i64 [ %2365, %2374 ], [ %2698, %2697 ]
  %2378 = inttoptr i64 %2377 to ptr
  %2379 = load atomic i64, ptr %2378 acquire, align 8
  %2380 = icmp eq i64 %2379, 0
  br i1 %2380, label %2381, label %2400
2381:
  %2382 = phi i64 [ %2377, %2376 ], [ %2718, %2710 ]
  %2383 = phi ptr [ %2378, %2376 ], [ %2719, %2710 ]
  %2384 = cmpxchg ptr %2383, i64 0, i64 %2367 acq_rel acquire, align 8
  %2385 = extractvalue { i64, i1 } %2384, 1
  br i1 %2385, label %2386, label %2697
2386:
  %2387 = load i64, ptr %45, align 8
  %2388 = load i64, ptr %46, align 8
  %2389 = sub nsw i64 64, %2388
  %2390 = lshr i64 %2367, %2389
  %2391 = shl i64 %2390, 6
  %2392 = add i64 %2387, %2391
  %2393 = sub i64 %2382, %2392
  %2394 = shl i64 64, %2388
  %2395 = add nsw i64 %2394, -1
  %2396 = and i64 %2393, %2395
  %2397 = ashr i64 %2396, 6
  %2398 = load i64, ptr %59, align 8
  %2399 = tail call i64 @llvm.smax.i64(i64 %2397, i64 %2398)
  store i64 %2399, ptr %59, align 8
  br label %2722
2400:
  %2401 = phi i64 [ %2720, %2710 ], [ %2379, %2376 ]
  %2402 = phi ptr [ %2719, %2710 ], [ %2378, %2376 ]
  %2403 = phi i64 [ %2718, %2710 ], [ %2377, %2376 ]
  %2404 = and i64 %2401, 4294967295
  %2405 = xor i64 %2401, %2367
  %2406 = icmp ult i64 %2405, 4294967296
  br i1 %2406, label %2407, label %2710
2407:
  %2408 = load i64, ptr %52, align 8
  %2409 = load i64, ptr %1, align 8
  %2410 = shl i64 %2409, 3
  %2411 = add i64 %2410, 8
  %2412 = add nsw i64 %2404, -4026531841
  %2413 = mul nsw i64 %2411, %2412
  %2414 = add nsw i64 %2413, %2408
  %2415 = icmp samesign ult i64 %2404, 4026531841
  br i1 %2415, label %2416, label %2586
2416:
  %2417 = add nsw i64 %2404, -1
  %2418 = load i64, ptr %50, align 8
  %2419 = icmp sgt i64 %2404, %2418
  br i1 %2419, label %2420, label %2525
2420:
  %2421 = load i64, ptr %29, align 8
  %2422 = mul nsw i64 %2410, %2417
  %2423 = add nsw i64 %2421, %2422
  %2424 = load i64, ptr %40, align 8
  %2425 = icmp sgt i64 %2424, 3
  br i1 %2425, label %2426, label %2497
2426:
  %2427 = tail call i64 @llvm.usub.sat.i64(i64 %2424, i64 12)
  %2428 = icmp samesign ult i64 %2424, 13
  br i1 %2428, label %2462, label %2429
2429:
  %2430 = phi i64 [ %2459, %2429 ], [ 0, %2426 ]
  %2431 = phi i64 [ %2460, %2429 ], [ 0, %2426 ]
  %2432 = shl nsw i64 %2431, 3
  %2433 = add nsw i64 %2432, %2423
  %2434 = add nsw i64 %2432, %2330
  %2435 = inttoptr i64 %2433 to ptr
  %2436 = load <4 x i64>, ptr %2435, align 8
  %2437 = add i64 %2433, 32
  %2438 = inttoptr i64 %2437 to ptr
  %2439 = load <4 x i64>, ptr %2438, align 8
  %2440 = add i64 %2433, 64
  %2441 = inttoptr i64 %2440 to ptr
  %2442 = load <4 x i64>, ptr %2441, align 8
  %2443 = inttoptr i64 %2434 to ptr
  %2444 = load <4 x i64>, ptr %2443, align 8
  %2445 = add i64 %2434, 32
  %2446 = inttoptr i64 %2445 to ptr
  %2447 = load <4 x i64>, ptr %2446, align 8
  %2448 = add i64 %2434, 64
  %2449 = inttoptr i64 %2448 to ptr
  %2450 = load <4 x i64>, ptr %2449, align 8
  %2451 = icmp ne <4 x i64> %2436, %2444
  %2452 = icmp ne <4 x i64> %2439, %2447
  %2453 = or <4 x i1> %2451, %2452
  %2454 = icmp ne <4 x i64> %2442, %2450
  %2455 = or <4 x i1> %2453, %2454
  %2456 = bitcast <4 x i1> %2455 to i4
  %2457 = icmp ne i4 %2456, 0
  %2458 = zext i1 %2457 to i64
  %2459 = or i64 %2430, %2458
  %2460 = add nuw nsw i64 %2431, 12
  %2461 = icmp slt i64 %2460, %2427
  br i1 %2461, label %2429, label %2462
2462:
  %2463 = phi i64 [ 0, %2426 ], [ %2459, %2429 ]
  %2464 = shl nsw i64 %2427, 3
  %2465 = add nsw i64 %2464, %2423
  %2466 = add nsw i64 %2464, %2330
  %2467 = sub nsw i64 %2424, %2427
  %2468 = add nsw i64 %2467, -4
  %2469 = inttoptr i64 %2465 to ptr
  %2470 = load <4 x i64>, ptr %2469, align 8
  %2471 = shl i64 %2468, 2
  %2472 = and i64 %2471, -8
  %2473 = add i64 %2472, %2465
  %2474 = inttoptr i64 %2473 to ptr
  %2475 = load <4 x i64>, ptr %2474, align 8
  %2476 = shl i64 %2468, 3
  %2477 = add i64 %2476, %2465
  %2478 = inttoptr i64 %2477 to ptr
  %2479 = load <4 x i64>, ptr %2478, align 8
  %2480 = inttoptr i64 %2466 to ptr
  %2481 = load <4 x i64>, ptr %2480, align 8
  %2482 = add i64 %2472, %2466
  %2483 = inttoptr i64 %2482 to ptr
  %2484 = load <4 x i64>, ptr %2483, align 8
  %2485 = add i64 %2476, %2466
  %2486 = inttoptr i64 %2485 to ptr
  %2487 = load <4 x i64>, ptr %2486, align 8
  %2488 = icmp ne <4 x i64> %2470, %2481
  %2489 = icmp ne <4 x i64> %2475, %2484
  %2490 = or <4 x i1> %2488, %2489
  %2491 = icmp ne <4 x i64> %2479, %2487
  %2492 = or <4 x i1> %2490, %2491
  %2493 = bitcast <4 x i1> %2492 to i4
  %2494 = icmp ne i4 %2493, 0
  %2495 = zext i1 %2494 to i64
  %2496 = or i64 %2463, %2495
  br label %2522
2497:
  %2498 = and i64 %2424, 2
  %2499 = icmp eq i64 %2498, 0
  br i1 %2499, label %2507, label %2500
2500:
  %2501 = inttoptr i64 %2423 to ptr
  %2502 = load <2 x i64>, ptr %2501, align 8
  %2503 = load <2 x i64>, ptr %2375, align 8
  %2504 = icmp ne <2 x i64> %2502, %2503
  %2505 = bitcast <2 x i1> %2504 to i2
  %2506 = zext i2 %2505 to i64
  br label %2507
2507:
  %2508 = phi i64 [ %2506, %2500 ], [ 0, %2497 ]
  %2509 = phi i64 [ 16, %2500 ], [ 0, %2497 ]
  %2510 = and i64 %2424, 1
  %2511 = icmp eq i64 %2510, 0
  br i1 %2511, label %2522, label %2512
2512:
  %2513 = add i64 %2509, %2423
  %2514 = inttoptr i64 %2513 to ptr
  %2515 = load i64, ptr %2514, align 8
  %2516 = add i64 %2509, %2330
  %2517 = inttoptr i64 %2516 to ptr
  %2518 = load i64, ptr %2517, align 8
  %2519 = icmp ne i64 %2515, %2518
  %2520 = zext i1 %2519 to i64
  %2521 = or i64 %2508, %2520
  br label %2522
2522:
  %2523 = phi i64 [ %2496, %2462 ], [ %2521, %2512 ], [ %2508, %2507 ]
  %2524 = icmp eq i64 %2523, 0
  br i1 %2524, label %2734, label %2710
2525:
  %2526 = load i64, ptr %54, align 8
  %2527 = add nsw i64 %2526, 1
  store i64 %2527, ptr %54, align 8
  %2528 = load i64, ptr %53, align 8
  %2529 = load i64, ptr %40, align 8
  %2530 = inttoptr i64 %2528 to ptr
  %2531 = load i64, ptr %2530, align 8
  %2532 = ashr i64 %2417, %2531
  %2533 = shl nsw i64 %2532, 3
  %2534 = add i64 %2528, 16
  %2535 = add i64 %2534, %2533
  %2536 = inttoptr i64 %2535 to ptr
  %2537 = load i64, ptr %2536, align 8
  %2538 = add i64 %2537, 8
  %2539 = inttoptr i64 %2538 to ptr
  %2540 = load i64, ptr %2539, align 8
  %2541 = add nsw i64 %2540, %2537
  %2542 = shl nsw i64 -1, %2531
  %2543 = xor i64 %2542, -1
  %2544 = and i64 %2417, %2543
  %2545 = inttoptr i64 %2537 to ptr
  %2546 = load i64, ptr %2545, align 8
  %2547 = mul nsw i64 %2546, %2544
  %2548 = add nsw i64 %2541, %2547
  %2549 = icmp slt i64 %2529, 1
  br i1 %2549, label %2734, label %2550
2550:
  %2551 = add i64 %2537, 16
  br label %2552
2552:
  %2553 = phi i64 [ 0, %2550 ], [ %2582, %2552 ]
  %2554 = phi i64 [ 0, %2550 ], [ %2555, %2552 ]
  %2555 = add nuw nsw i64 %2554, 1
  %2556 = shl i64 %2554, 3
  %2557 = add i64 %2551, %2556
  %2558 = inttoptr i64 %2557 to ptr
  %2559 = load i64, ptr %2558, align 8
  %2560 = and i64 %2559, 15
  %2561 = lshr i64 %2559, 4
  %2562 = lshr i64 %2559, 7
  %2563 = and i64 %2562, 33554431
  %2564 = add nsw i64 %2548, %2563
  %2565 = inttoptr i64 %2564 to ptr
  %2566 = load i64, ptr %2565, align 1
  %2567 = and i64 %2561, 7
  %2568 = ashr i64 %2566, %2567
  %2569 = shl nsw i64 -1, %2560
  %2570 = xor i64 %2569, -1
  %2571 = and i64 %2568, %2570
  %2572 = ashr i64 %2559, 32
  %2573 = add nsw i64 %2571, %2572
  %2574 = shl nsw i64 %2573, 3
  %2575 = add i64 %2574, %2537
  %2576 = inttoptr i64 %2575 to ptr
  %2577 = load i64, ptr %2576, align 8
  %2578 = add i64 %2556, %2330
  %2579 = inttoptr i64 %2578 to ptr
  %2580 = load i64, ptr %2579, align 8
  %2581 = xor i64 %2580, %2577
  %2582 = or i64 %2581, %2553
  %2583 = icmp eq i64 %2555, %2529
  br i1 %2583, label %2584, label %2552
2584:
  %2585 = icmp eq i64 %2582, 0
  br i1 %2585, label %2734, label %2710
2586:
  %2587 = add nsw i64 %2414, 8
  %2588 = load i64, ptr %40, align 8
  %2589 = icmp sgt i64 %2588, 3
  br i1 %2589, label %2590, label %2661
2590:
  %2591 = tail call i64 @llvm.usub.sat.i64(i64 %2588, i64 12)
  %2592 = icmp samesign ult i64 %2588, 13
  br i1 %2592, label %2626, label %2593
2593:
  %2594 = phi i64 [ %2623, %2593 ], [ 0, %2590 ]
  %2595 = phi i64 [ %2624, %2593 ], [ 0, %2590 ]
  %2596 = shl nsw i64 %2595, 3
  %2597 = add nsw i64 %2596, %2587
  %2598 = add nsw i64 %2596, %2330
  %2599 = inttoptr i64 %2597 to ptr
  %2600 = load <4 x i64>, ptr %2599, align 8
  %2601 = add i64 %2597, 32
  %2602 = inttoptr i64 %2601 to ptr
  %2603 = load <4 x i64>, ptr %2602, align 8
  %2604 = add i64 %2597, 64
  %2605 = inttoptr i64 %2604 to ptr
  %2606 = load <4 x i64>, ptr %2605, align 8
  %2607 = inttoptr i64 %2598 to ptr
  %2608 = load <4 x i64>, ptr %2607, align 8
  %2609 = add i64 %2598, 32
  %2610 = inttoptr i64 %2609 to ptr
  %2611 = load <4 x i64>, ptr %2610, align 8
  %2612 = add i64 %2598, 64
  %2613 = inttoptr i64 %2612 to ptr
  %2614 = load <4 x i64>, ptr %2613, align 8
  %2615 = icmp ne <4 x i64> %2600, %2608
  %2616 = icmp ne <4 x i64> %2603, %2611
  %2617 = or <4 x i1> %2615, %2616
  %2618 = icmp ne <4 x i64> %2606, %2614
  %2619 = or <4 x i1> %2617, %2618
  %2620 = bitcast <4 x i1> %2619 to i4
  %2621 = icmp ne i4 %2620, 0
  %2622 = zext i1 %2621 to i64
  %2623 = or i64 %2594, %2622
  %2624 = add nuw nsw i64 %2595, 12
  %2625 = icmp slt i64 %2624, %2591
  br i1 %2625, label %2593, label %2626
2626:
  %2627 = phi i64 [ 0, %2590 ], [ %2623, %2593 ]
  %2628 = shl nsw i64 %2591, 3
  %2629 = add nsw i64 %2628, %2587
  %2630 = add nsw i64 %2628, %2330
  %2631 = sub nsw i64 %2588, %2591
  %2632 = add nsw i64 %2631, -4
  %2633 = inttoptr i64 %2629 to ptr
  %2634 = load <4 x i64>, ptr %2633, align 8
  %2635 = shl i64 %2632, 2
  %2636 = and i64 %2635, -8
  %2637 = add i64 %2636, %2629
  %2638 = inttoptr i64 %2637 to ptr
  %2639 = load <4 x i64>, ptr %2638, align 8
  %2640 = shl i64 %2632, 3
  %2641 = add i64 %2640, %2629
  %2642 = inttoptr i64 %2641 to ptr
  %2643 = load <4 x i64>, ptr %2642, align 8
  %2644 = inttoptr i64 %2630 to ptr
  %2645 = load <4 x i64>, ptr %2644, align 8
  %2646 = add i64 %2636, %2630
  %2647 = inttoptr i64 %2646 to ptr
  %2648 = load <4 x i64>, ptr %2647, align 8
  %2649 = add i64 %2640, %2630
  %2650 = inttoptr i64 %2649 to ptr
  %2651 = load <4 x i64>, ptr %2650, align 8
  %2652 = icmp ne <4 x i64> %2634, %2645
  %2653 = icmp ne <4 x i64> %2639, %2648
  %2654 = or <4 x i1> %2652, %2653
  %2655 = icmp ne <4 x i64> %2643, %2651
  %2656 = or <4 x i1> %2654, %2655
  %2657 = bitcast <4 x i1> %2656 to i4
  %2658 = icmp ne i4 %2657, 0
  %2659 = zext i1 %2658 to i64
  %2660 = or i64 %2627, %2659
  br label %2686
2661:
  %2662 = and i64 %2588, 2
  %2663 = icmp eq i64 %2662, 0
  br i1 %2663, label %2671, label %2664
2664:
  %2665 = inttoptr i64 %2587 to ptr
  %2666 = load <2 x i64>, ptr %2665, align 8
  %2667 = load <2 x i64>, ptr %2375, align 8
  %2668 = icmp ne <2 x i64> %2666, %2667
  %2669 = bitcast <2 x i1> %2668 to i2
  %2670 = zext i2 %2669 to i64
  br label %2671
2671:
  %2672 = phi i64 [ %2670, %2664 ], [ 0, %2661 ]
  %2673 = phi i64 [ 16, %2664 ], [ 0, %2661 ]
  %2674 = and i64 %2588, 1
  %2675 = icmp eq i64 %2674, 0
  br i1 %2675, label %2686, label %2676
2676:
  %2677 = add i64 %2673, %2587
  %2678 = inttoptr i64 %2677 to ptr
  %2679 = load i64, ptr %2678, align 8
  %2680 = add i64 %2673, %2330
  %2681 = inttoptr i64 %2680 to ptr
  %2682 = load i64, ptr %2681, align 8
  %2683 = icmp ne i64 %2679, %2682
  %2684 = zext i1 %2683 to i64
  %2685 = or i64 %2672, %2684
  br label %2686
2686:
  %2687 = phi i64 [ %2660, %2626 ], [ %2685, %2676 ], [ %2672, %2671 ]
  %2688 = icmp eq i64 %2687, 0
  br i1 %2688, label %2689, label %2710
2689:
  %2690 = inttoptr i64 %2414 to ptr
  %2691 = load i32, ptr %2690, align 4
  %2692 = load i32, ptr %2327, align 4
  %2693 = icmp ugt i32 %2691, %2692
  br i1 %2693, label %2694, label %2734
2694:
  %2695 = cmpxchg ptr %2402, i64 %2401, i64 %2367 acq_rel acquire, align 8
  %2696 = extractvalue { i64, i1 } %2695, 1
  br i1 %2696, label %2699, label %2697
2697:
  %2698 = phi i64 [ %2403, %2694 ], [ %2382, %2381 ]
  br label %2376
2699:
  %2700 = add i64 %2414, 4
  %2701 = inttoptr i64 %2700 to ptr
  store i32 0, ptr %2701, align 4
  %2702 = load i64, ptr %58, align 8
  %2703 = load i64, ptr %56, align 8
  %2704 = lshr i64 %2412, %2703
  %2705 = shl nuw nsw i64 %2704, 6
  %2706 = add i64 %2702, 16
  %2707 = add i64 %2706, %2705
  %2708 = inttoptr i64 %2707 to ptr
  %2709 = atomicrmw add ptr %2708, i64 1 acq_rel, align 8
  br label %2722
2710:
  %2711 = load i64, ptr %45, align 8
  %2712 = add nsw i64 %2403, 8
  %2713 = sub i64 %2712, %2711
  %2714 = load i64, ptr %46, align 8
  %2715 = shl i64 64, %2714
  %2716 = add nsw i64 %2715, -1
  %2717 = and i64 %2716, %2713
  %2718 = add nsw i64 %2717, %2711
  %2719 = inttoptr i64 %2718 to ptr
  %2720 = load atomic i64, ptr %2719 acquire, align 8
  %2721 = icmp eq i64 %2720, 0
  br i1 %2721, label %2381, label %2400
2722:
  %2723 = add nsw i64 %2315, 1
  %2724 = and i64 %2723, %2769
  %2725 = icmp eq i64 %2724, 0
  br i1 %2725, label %2726, label %2734
2726:
  %2727 = load i64, ptr %58, align 8
  %2728 = load i64, ptr %56, align 8
  %2729 = ashr i64 %2315, %2728
  %2730 = shl nsw i64 %2729, 6
  %2731 = add i64 %2727, 8
  %2732 = add i64 %2731, %2730
  %2733 = inttoptr i64 %2732 to ptr
  store i64 %2174, ptr %2733, align 8
  br label %2734
2734:
  %2735 = phi i64 [ -1, %2726 ], [ %2723, %2722 ], [ %2315, %2584 ], [ %2315, %2522 ], [ %2315, %2525 ], [ %2315, %2689 ]
  %2736 = icmp eq i64 %2293, 0
  br i1 %2736, label %2737, label %2287
2737:
  %2738 = phi i64 [ %2181, %2285 ], [ %2181, %2180 ], [ %2735, %2734 ]
  %2739 = icmp sgt i64 %2182, 1
  br i1 %2739, label %2180, label %2740
2740:
  %2741 = phi i64 [ %2177, %2743 ], [ %2177, %2175 ], [ %2738, %2737 ]
  %2742 = icmp sgt i64 %2741, -1
  br i1 %2742, label %4277, label %4288
2743:
  %2744 = urem i64 %2178, 60
  %2745 = icmp ne i64 %2744, 0
  %2746 = udiv i64 %2178, 60
  %2747 = zext i1 %2745 to i64
  %2748 = add nuw nsw i64 %2746, %2747
  %2749 = icmp eq i64 %2748, 0
  br i1 %2749, label %2740, label %2750
2750:
  %2751 = icmp sgt i64 %2165, 3
  %2752 = and i64 %2165, 2
  %2753 = icmp eq i64 %2752, 0
  %2754 = and i64 %2165, 1
  %2755 = icmp eq i64 %2754, 0
  %2756 = tail call i64 @llvm.usub.sat.i64(i64 %2165, i64 12)
  %2757 = icmp sgt i64 %2756, 0
  %2758 = shl nsw i64 %2756, 3
  %2759 = sub nsw i64 %2165, %2756
  %2760 = add nsw i64 %2759, -4
  %2761 = shl i64 %2760, 2
  %2762 = and i64 %2761, -8
  %2763 = shl i64 %2760, 3
  %2764 = add nsw i64 %2176, 8
  %2765 = and i64 %2163, 2
  %2766 = icmp eq i64 %2765, 0
  %2767 = and i64 %2163, 1
  %2768 = icmp eq i64 %2767, 0
  %2769 = add nsw i64 %2174, -1
  br label %2180
2770:
  %2771 = phi i64 [ %2283, %2275 ], [ 0, %2180 ]
  %2772 = phi i64 [ %2774, %2275 ], [ %2188, %2180 ]
  %2773 = phi i64 [ %2775, %2275 ], [ %2183, %2180 ]
  %2774 = add nsw i64 %2772, -1
  %2775 = add i64 %2773, 1
  %2776 = shl i64 %2773, 3
  %2777 = add i64 %2776, %2171
  %2778 = inttoptr i64 %2777 to ptr
  %2779 = load i64, ptr %2778, align 8
  %2780 = and i64 %2779, -2
  %2781 = shl i64 %2773, 2
  %2782 = add i64 %2781, %2170
  %2783 = inttoptr i64 %2782 to ptr
  %2784 = load i32, ptr %2783, align 4
  %2785 = shl i64 %2779, 3
  %2786 = and i64 %2785, 8
  %2787 = sub nsw i64 %2780, %2786
  %2788 = inttoptr i64 %2787 to ptr
  %2789 = load i32, ptr %2788, align 4
  %2790 = icmp ult i32 %2784, %2789
  %2791 = and i64 %2779, 1
  %2792 = select i1 %2790, i64 %2791, i64 0
  %2793 = icmp eq i64 %2780, %2168
  %2794 = mul nsw i64 %2773, %2176
  %2795 = add nsw i64 %2794, %2169
  br i1 %2751, label %2190, label %2253
2796:
  %2797 = load i64, ptr %18, align 8
  %2798 = load i64, ptr %39, align 8
  %2799 = icmp slt i64 %2798, 1
  switch i64 %2163, label %3774 [
    i64 1, label %2800
    i64 2, label %3285
  ]
2800:
  br i1 %2799, label %3236, label %3239
2801:
  %2802 = phi i64 [ %2797, %3246 ], [ %3234, %3233 ]
  %2803 = phi i64 [ %3244, %3246 ], [ %2805, %3233 ]
  %2804 = phi i64 [ 0, %3246 ], [ %2806, %3233 ]
  %2805 = add nsw i64 %2803, -1
  %2806 = add i64 %2804, 60
  %2807 = load i64, ptr %39, align 8
  %2808 = tail call i64 @llvm.smin.i64(i64 %2807, i64 %2806)
  %2809 = sub i64 %2808, %2804
  %2810 = icmp slt i64 %2809, 1
  br i1 %2810, label %3233, label %3248
2811:
  %2812 = icmp eq i64 %3283, 0
  br i1 %2812, label %3233, label %2813
2813:
  %2814 = phi i64 [ %3231, %3230 ], [ %2802, %2811 ]
  %2815 = phi i64 [ %2819, %3230 ], [ %3283, %2811 ]
  %2816 = tail call i64 @llvm.cttz.i64(i64 %2815, i1 true)
  %2817 = add nsw i64 %2816, %2804
  %2818 = add nsw i64 %2815, -1
  %2819 = and i64 %2818, %2815
  %2820 = icmp slt i64 %2814, 0
  br i1 %2820, label %2825, label %2821
2821:
  %2822 = shl i64 %2817, 2
  %2823 = add i64 %2822, %2170
  %2824 = inttoptr i64 %2823 to ptr
  br label %2839
2825:
  %2826 = atomicrmw add ptr %9, i64 1 acq_rel, align 8
  %2827 = shl i64 %2826, %2173
  %2828 = load i64, ptr %58, align 8
  %2829 = load i64, ptr %56, align 8
  %2830 = ashr i64 %2827, %2829
  %2831 = shl nsw i64 %2830, 6
  %2832 = add nsw i64 %2831, %2828
  %2833 = shl i64 %2817, 2
  %2834 = add i64 %2833, %2170
  %2835 = inttoptr i64 %2834 to ptr
  %2836 = load i32, ptr %2835, align 4
  %2837 = zext i32 %2836 to i64
  %2838 = inttoptr i64 %2832 to ptr
  store i64 %2837, ptr %2838, align 8
  br label %2839
2839:
  %2840 = phi ptr [ %2824, %2821 ], [ %2835, %2825 ]
  %2841 = phi i64 [ %2814, %2821 ], [ %2827, %2825 ]
  %2842 = load i64, ptr %42, align 8
  %2843 = shl i64 %2817, 3
  %2844 = add i64 %2842, %2843
  %2845 = inttoptr i64 %2844 to ptr
  %2846 = load i64, ptr %2845, align 8
  %2847 = and i64 %2846, -4294967296
  %2848 = shl nsw i64 %2841, 4
  %2849 = add nsw i64 %2848, %2172
  %2850 = load i32, ptr %2840, align 4
  %2851 = zext i32 %2850 to i64
  %2852 = or disjoint i64 %2847, %2851
  %2853 = inttoptr i64 %2849 to ptr
  store i64 %2852, ptr %2853, align 8
  %2854 = add nsw i64 %2843, %2169
  %2855 = add nsw i64 %2849, 8
  %2856 = inttoptr i64 %2854 to ptr
  %2857 = load i64, ptr %2856, align 8
  %2858 = inttoptr i64 %2855 to ptr
  store i64 %2857, ptr %2858, align 8
  %2859 = load i64, ptr %49, align 8
  %2860 = add i64 %2859, %2843
  %2861 = inttoptr i64 %2860 to ptr
  %2862 = load i64, ptr %2861, align 8
  %2863 = add nsw i64 %2841, 4026531841
  %2864 = or i64 %2847, %2863
  %2865 = inttoptr i64 %2862 to ptr
  %2866 = load atomic i64, ptr %2865 acquire, align 8
  %2867 = icmp eq i64 %2866, 0
  br i1 %2867, label %2868, label %2871
2868:
  %2869 = cmpxchg ptr %2865, i64 0, i64 %2864 acq_rel acquire, align 8
  %2870 = extractvalue { i64, i1 } %2869, 1
  br i1 %2870, label %3218, label %2871
2871:
  br label %2872
2872:
  %2873 = phi i64 [ %2862, %2871 ], [ %3194, %3193 ]
  %2874 = inttoptr i64 %2873 to ptr
  %2875 = load atomic i64, ptr %2874 acquire, align 8
  %2876 = icmp eq i64 %2875, 0
  br i1 %2876, label %2877, label %2896
2877:
  %2878 = phi i64 [ %2873, %2872 ], [ %3214, %3206 ]
  %2879 = phi ptr [ %2874, %2872 ], [ %3215, %3206 ]
  %2880 = cmpxchg ptr %2879, i64 0, i64 %2864 acq_rel acquire, align 8
  %2881 = extractvalue { i64, i1 } %2880, 1
  br i1 %2881, label %2882, label %3193
2882:
  %2883 = load i64, ptr %45, align 8
  %2884 = load i64, ptr %46, align 8
  %2885 = sub nsw i64 64, %2884
  %2886 = lshr i64 %2864, %2885
  %2887 = shl i64 %2886, 6
  %2888 = add i64 %2883, %2887
  %2889 = sub i64 %2878, %2888
  %2890 = shl i64 64, %2884
  %2891 = add nsw i64 %2890, -1
  %2892 = and i64 %2889, %2891
  %2893 = ashr i64 %2892, 6
  %2894 = load i64, ptr %59, align 8
  %2895 = tail call i64 @llvm.smax.i64(i64 %2893, i64 %2894)
  store i64 %2895, ptr %59, align 8
  br label %3218
2896:
  %2897 = phi i64 [ %3216, %3206 ], [ %2875, %2872 ]
  %2898 = phi ptr [ %3215, %3206 ], [ %2874, %2872 ]
  %2899 = phi i64 [ %3214, %3206 ], [ %2873, %2872 ]
  %2900 = and i64 %2897, 4294967295
  %2901 = xor i64 %2897, %2864
  %2902 = icmp ult i64 %2901, 4294967296
  br i1 %2902, label %2903, label %3206
2903:
  %2904 = load i64, ptr %52, align 8
  %2905 = load i64, ptr %1, align 8
  %2906 = shl i64 %2905, 3
  %2907 = add i64 %2906, 8
  %2908 = add nsw i64 %2900, -4026531841
  %2909 = mul nsw i64 %2907, %2908
  %2910 = add nsw i64 %2909, %2904
  %2911 = icmp samesign ult i64 %2900, 4026531841
  br i1 %2911, label %2912, label %3082
2912:
  %2913 = add nsw i64 %2900, -1
  %2914 = load i64, ptr %50, align 8
  %2915 = icmp sgt i64 %2900, %2914
  br i1 %2915, label %2916, label %3021
2916:
  %2917 = load i64, ptr %29, align 8
  %2918 = mul nsw i64 %2906, %2913
  %2919 = add nsw i64 %2917, %2918
  %2920 = load i64, ptr %40, align 8
  %2921 = icmp sgt i64 %2920, 3
  br i1 %2921, label %2922, label %2993
2922:
  %2923 = tail call i64 @llvm.usub.sat.i64(i64 %2920, i64 12)
  %2924 = icmp samesign ult i64 %2920, 13
  br i1 %2924, label %2958, label %2925
2925:
  %2926 = phi i64 [ %2955, %2925 ], [ 0, %2922 ]
  %2927 = phi i64 [ %2956, %2925 ], [ 0, %2922 ]
  %2928 = shl nsw i64 %2927, 3
  %2929 = add nsw i64 %2928, %2919
  %2930 = add nsw i64 %2928, %2855
  %2931 = inttoptr i64 %2929 to ptr
  %2932 = load <4 x i64>, ptr %2931, align 8
  %2933 = add i64 %2929, 32
  %2934 = inttoptr i64 %2933 to ptr
  %2935 = load <4 x i64>, ptr %2934, align 8
  %2936 = add i64 %2929, 64
  %2937 = inttoptr i64 %2936 to ptr
  %2938 = load <4 x i64>, ptr %2937, align 8
  %2939 = inttoptr i64 %2930 to ptr
  %2940 = load <4 x i64>, ptr %2939, align 8
  %2941 = add i64 %2930, 32
  %2942 = inttoptr i64 %2941 to ptr
  %2943 = load <4 x i64>, ptr %2942, align 8
  %2944 = add i64 %2930, 64
  %2945 = inttoptr i64 %2944 to ptr
  %2946 = load <4 x i64>, ptr %2945, align 8
  %2947 = icmp ne <4 x i64> %2932, %2940
  %2948 = icmp ne <4 x i64> %2935, %2943
  %2949 = or <4 x i1> %2947, %2948
  %2950 = icmp ne <4 x i64> %2938, %2946
  %2951 = or <4 x i1> %2949, %2950
  %2952 = bitcast <4 x i1> %2951 to i4
  %2953 = icmp ne i4 %2952, 0
  %2954 = zext i1 %2953 to i64
  %2955 = or i64 %2926, %2954
  %2956 = add nuw nsw i64 %2927, 12
  %2957 = icmp slt i64 %2956, %2923
  br i1 %2957, label %2925, label %2958
2958:
  %2959 = phi i64 [ 0, %2922 ], [ %2955, %2925 ]
  %2960 = shl nsw i64 %2923, 3
  %2961 = add nsw i64 %2960, %2919
  %2962 = add nsw i64 %2960, %2855
  %2963 = sub nsw i64 %2920, %2923
  %2964 = add nsw i64 %2963, -4
  %2965 = inttoptr i64 %2961 to ptr
  %2966 = load <4 x i64>, ptr %2965, align 8
  %2967 = shl i64 %2964, 2
  %2968 = and i64 %2967, -8
  %2969 = add i64 %2968, %2961
  %2970 = inttoptr i64 %2969 to ptr
  %2971 = load <4 x i64>, ptr %2970, align 8
  %2972 = shl i64 %2964, 3
  %2973 = add i64 %2972, %2961
  %2974 = inttoptr i64 %2973 to ptr
  %2975 = load <4 x i64>, ptr %2974, align 8
  %2976 = inttoptr i64 %2962 to ptr
  %2977 = load <4 x i64>, ptr %2976, align 8
  %2978 = add i64 %2968, %2962
  %2979 = inttoptr i64 %2978 to ptr
  %2980 = load <4 x i64>, ptr %2979, align 8
  %2981 = add i64 %2972, %2962
  %2982 = inttoptr i64 %2981 to ptr
  %2983 = load <4 x i64>, ptr %2982, align 8
  %2984 = icmp ne <4 x i64> %2966, %2977
  %2985 = icmp ne <4 x i64> %2971, %2980
  %2986 = or <4 x i1> %2984, %2985
  %2987 = icmp ne <4 x i64> %2975, %2983
  %2988 = or <4 x i1> %2986, %2987
  %2989 = bitcast <4 x i1> %2988 to i4
  %2990 = icmp ne i4 %2989, 0
  %2991 = zext i1 %2990 to i64
  %2992 = or i64 %2959, %2991
  br label %3018
2993:
  %2994 = and i64 %2920, 2
  %2995 = icmp eq i64 %2994, 0
  br i1 %2995, label %3003, label %2996
2996:
  %2997 = inttoptr i64 %2919 to ptr
  %2998 = load <2 x i64>, ptr %2997, align 8
  %2999 = load <2 x i64>, ptr %2858, align 8
  %3000 = icmp ne <2 x i64> %2998, %2999
  %3001 = bitcast <2 x i1> %3000 to i2
  %3002 = zext i2 %3001 to i64
  br label %3003
3003:
  %3004 = phi i64 [ %3002, %2996 ], [ 0, %2993 ]
  %3005 = phi i64 [ 16, %2996 ], [ 0, %2993 ]
  %3006 = and i64 %2920, 1
  %3007 = icmp eq i64 %3006, 0
  br i1 %3007, label %3018, label %3008
3008:
  %3009 = add i64 %3005, %2919
  %3010 = inttoptr i64 %3009 to ptr
  %3011 = load i64, ptr %3010, align 8
  %3012 = add i64 %3005, %2855
  %3013 = inttoptr i64 %3012 to ptr
  %3014 = load i64, ptr %3013, align 8
  %3015 = icmp ne i64 %3011, %3014
  %3016 = zext i1 %3015 to i64
  %3017 = or i64 %3004, %3016
  br label %3018
3018:
  %3019 = phi i64 [ %2992, %2958 ], [ %3017, %3008 ], [ %3004, %3003 ]
  %3020 = icmp eq i64 %3019, 0
  br i1 %3020, label %3230, label %3206
3021:
  %3022 = load i64, ptr %54, align 8
  %3023 = add nsw i64 %3022, 1
  store i64 %3023, ptr %54, align 8
  %3024 = load i64, ptr %53, align 8
  %3025 = load i64, ptr %40, align 8
  %3026 = inttoptr i64 %3024 to ptr
  %3027 = load i64, ptr %3026, align 8
  %3028 = ashr i64 %2913, %3027
  %3029 = shl nsw i64 %3028, 3
  %3030 = add i64 %3024, 16
  %3031 = add i64 %3030, %3029
  %3032 = inttoptr i64 %3031 to ptr
  %3033 = load i64, ptr %3032, align 8
  %3034 = add i64 %3033, 8
  %3035 = inttoptr i64 %3034 to ptr
  %3036 = load i64, ptr %3035, align 8
  %3037 = add nsw i64 %3036, %3033
  %3038 = shl nsw i64 -1, %3027
  %3039 = xor i64 %3038, -1
  %3040 = and i64 %2913, %3039
  %3041 = inttoptr i64 %3033 to ptr
  %3042 = load i64, ptr %3041, align 8
  %3043 = mul nsw i64 %3042, %3040
  %3044 = add nsw i64 %3037, %3043
  %3045 = icmp slt i64 %3025, 1
  br i1 %3045, label %3230, label %3046
3046:
  %3047 = add i64 %3033, 16
  br label %3048
3048:
  %3049 = phi i64 [ 0, %3046 ], [ %3078, %3048 ]
  %3050 = phi i64 [ 0, %3046 ], [ %3051, %3048 ]
  %3051 = add nuw nsw i64 %3050, 1
  %3052 = shl i64 %3050, 3
  %3053 = add i64 %3047, %3052
  %3054 = inttoptr i64 %3053 to ptr
  %3055 = load i64, ptr %3054, align 8
  %3056 = and i64 %3055, 15
  %3057 = lshr i64 %3055, 4
  %3058 = lshr i64 %3055, 7
  %3059 = and i64 %3058, 33554431
  %3060 = add nsw i64 %3044, %3059
  %3061 = inttoptr i64 %3060 to ptr
  %3062 = load i64, ptr %3061, align 1
  %3063 = and i64 %3057, 7
  %3064 = ashr i64 %3062, %3063
  %3065 = shl nsw i64 -1, %3056
  %3066 = xor i64 %3065, -1
  %3067 = and i64 %3064, %3066
  %3068 = ashr i64 %3055, 32
  %3069 = add nsw i64 %3067, %3068
  %3070 = shl nsw i64 %3069, 3
  %3071 = add i64 %3070, %3033
  %3072 = inttoptr i64 %3071 to ptr
  %3073 = load i64, ptr %3072, align 8
  %3074 = add i64 %3052, %2855
  %3075 = inttoptr i64 %3074 to ptr
  %3076 = load i64, ptr %3075, align 8
  %3077 = xor i64 %3076, %3073
  %3078 = or i64 %3077, %3049
  %3079 = icmp eq i64 %3051, %3025
  br i1 %3079, label %3080, label %3048
3080:
  %3081 = icmp eq i64 %3078, 0
  br i1 %3081, label %3230, label %3206
3082:
  %3083 = add nsw i64 %2910, 8
  %3084 = load i64, ptr %40, align 8
  %3085 = icmp sgt i64 %3084, 3
  br i1 %3085, label %3086, label %3157
3086:
  %3087 = tail call i64 @llvm.usub.sat.i64(i64 %3084, i64 12)
  %3088 = icmp samesign ult i64 %3084, 13
  br i1 %3088, label %3122, label %3089
3089:
  %3090 = phi i64 [ %3119, %3089 ], [ 0, %3086 ]
  %3091 = phi i64 [ %3120, %3089 ], [ 0, %3086 ]
  %3092 = shl nsw i64 %3091, 3
  %3093 = add nsw i64 %3092, %3083
  %3094 = add nsw i64 %3092, %2855
  %3095 = inttoptr i64 %3093 to ptr
  %3096 = load <4 x i64>, ptr %3095, align 8
  %3097 = add i64 %3093, 32
  %3098 = inttoptr i64 %3097 to ptr
  %3099 = load <4 x i64>, ptr %3098, align 8
  %3100 = add i64 %3093, 64
  %3101 = inttoptr i64 %3100 to ptr
  %3102 = load <4 x i64>, ptr %3101, align 8
  %3103 = inttoptr i64 %3094 to ptr
  %3104 = load <4 x i64>, ptr %3103, align 8
  %3105 = add i64 %3094, 32
  %3106 = inttoptr i64 %3105 to ptr
  %3107 = load <4 x i64>, ptr %3106, align 8
  %3108 = add i64 %3094, 64
  %3109 = inttoptr i64 %3108 to ptr
  %3110 = load <4 x i64>, ptr %3109, align 8
  %3111 = icmp ne <4 x i64> %3096, %3104
  %3112 = icmp ne <4 x i64> %3099, %3107
  %3113 = or <4 x i1> %3111, %3112
  %3114 = icmp ne <4 x i64> %3102, %3110
  %3115 = or <4 x i1> %3113, %3114
  %3116 = bitcast <4 x i1> %3115 to i4
  %3117 = icmp ne i4 %3116, 0
  %3118 = zext i1 %3117 to i64
  %3119 = or i64 %3090, %3118
  %3120 = add nuw nsw i64 %3091, 12
  %3121 = icmp slt i64 %3120, %3087
  br i1 %3121, label %3089, label %3122
3122:
  %3123 = phi i64 [ 0, %3086 ], [ %3119, %3089 ]
  %3124 = shl nsw i64 %3087, 3
  %3125 = add nsw i64 %3124, %3083
  %3126 = add nsw i64 %3124, %2855
  %3127 = sub nsw i64 %3084, %3087
  %3128 = add nsw i64 %3127, -4
  %3129 = inttoptr i64 %3125 to ptr
  %3130 = load <4 x i64>, ptr %3129, align 8
  %3131 = shl i64 %3128, 2
  %3132 = and i64 %3131, -8
  %3133 = add i64 %3132, %3125
  %3134 = inttoptr i64 %3133 to ptr
  %3135 = load <4 x i64>, ptr %3134, align 8
  %3136 = shl i64 %3128, 3
  %3137 = add i64 %3136, %3125
  %3138 = inttoptr i64 %3137 to ptr
  %3139 = load <4 x i64>, ptr %3138, align 8
  %3140 = inttoptr i64 %3126 to ptr
  %3141 = load <4 x i64>, ptr %3140, align 8
  %3142 = add i64 %3132, %3126
  %3143 = inttoptr i64 %3142 to ptr
  %3144 = load <4 x i64>, ptr %3143, align 8
  %3145 = add i64 %3136, %3126
  %3146 = inttoptr i64 %3145 to ptr
  %3147 = load <4 x i64>, ptr %3146, align 8
  %3148 = icmp ne <4 x i64> %3130, %3141
  %3149 = icmp ne <4 x i64> %3135, %3144
  %3150 = or <4 x i1> %3148, %3149
  %3151 = icmp ne <4 x i64> %3139, %3147
  %3152 = or <4 x i1> %3150, %3151
  %3153 = bitcast <4 x i1> %3152 to i4
  %3154 = icmp ne i4 %3153, 0
  %3155 = zext i1 %3154 to i64
  %3156 = or i64 %3123, %3155
  br label %3182
3157:
  %3158 = and i64 %3084, 2
  %3159 = icmp eq i64 %3158, 0
  br i1 %3159, label %3167, label %3160
3160:
  %3161 = inttoptr i64 %3083 to ptr
  %3162 = load <2 x i64>, ptr %3161, align 8
  %3163 = load <2 x i64>, ptr %2858, align 8
  %3164 = icmp ne <2 x i64> %3162, %3163
  %3165 = bitcast <2 x i1> %3164 to i2
  %3166 = zext i2 %3165 to i64
  br label %3167
3167:
  %3168 = phi i64 [ %3166, %3160 ], [ 0, %3157 ]
  %3169 = phi i64 [ 16, %3160 ], [ 0, %3157 ]
  %3170 = and i64 %3084, 1
  %3171 = icmp eq i64 %3170, 0
  br i1 %3171, label %3182, label %3172
3172:
  %3173 = add i64 %3169, %3083
  %3174 = inttoptr i64 %3173 to ptr
  %3175 = load i64, ptr %3174, align 8
  %3176 = add i64 %3169, %2855
  %3177 = inttoptr i64 %3176 to ptr
  %3178 = load i64, ptr %3177, align 8
  %3179 = icmp ne i64 %3175, %3178
  %3180 = zext i1 %3179 to i64
  %3181 = or i64 %3168, %3180
  br label %3182
3182:
  %3183 = phi i64 [ %3156, %3122 ], [ %3181, %3172 ], [ %3168, %3167 ]
  %3184 = icmp eq i64 %3183, 0
  br i1 %3184, label %3185, label %3206
3185:
  %3186 = inttoptr i64 %2910 to ptr
  %3187 = load i32, ptr %3186, align 4
  %3188 = load i32, ptr %2853, align 4
  %3189 = icmp ugt i32 %3187, %3188
  br i1 %3189, label %3190, label %3230
3190:
  %3191 = cmpxchg ptr %2898, i64 %2897, i64 %2864 acq_rel acquire, align 8
  %3192 = extractvalue { i64, i1 } %3191, 1
  br i1 %3192, label %3195, label %3193
3193:
  %3194 = phi i64 [ %2899, %3190 ], [ %2878, %2877 ]
  br label %2872
3195:
  %3196 = add i64 %2910, 4
  %3197 = inttoptr i64 %3196 to ptr
  store i32 0, ptr %3197, align 4
  %3198 = load i64, ptr %58, align 8
  %3199 = load i64, ptr %56, align 8
  %3200 = lshr i64 %2908, %3199
  %3201 = shl nuw nsw i64 %3200, 6
  %3202 = add i64 %3198, 16
  %3203 = add i64 %3202, %3201
  %3204 = inttoptr i64 %3203 to ptr
  %3205 = atomicrmw add ptr %3204, i64 1 acq_rel, align 8
  br label %3218
3206:
  %3207 = load i64, ptr %45, align 8
  %3208 = add nsw i64 %2899, 8
  %3209 = sub i64 %3208, %3207
  %3210 = load i64, ptr %46, align 8
  %3211 = shl i64 64, %3210
  %3212 = add nsw i64 %3211, -1
  %3213 = and i64 %3212, %3209
  %3214 = add nsw i64 %3213, %3207
  %3215 = inttoptr i64 %3214 to ptr
  %3216 = load atomic i64, ptr %3215 acquire, align 8
  %3217 = icmp eq i64 %3216, 0
  br i1 %3217, label %2877, label %2896
3218:
  %3219 = add nsw i64 %2841, 1
  %3220 = and i64 %3219, %3247
  %3221 = icmp eq i64 %3220, 0
  br i1 %3221, label %3222, label %3230
3222:
  %3223 = load i64, ptr %58, align 8
  %3224 = load i64, ptr %56, align 8
  %3225 = ashr i64 %2841, %3224
  %3226 = shl nsw i64 %3225, 6
  %3227 = add i64 %3223, 8
  %3228 = add i64 %3227, %3226
  %3229 = inttoptr i64 %3228 to ptr
  store i64 %2174, ptr %3229, align 8
  br label %3230
3230:
  %3231 = phi i64 [ -1, %3222 ], [ %3219, %3218 ], [ %2841, %3080 ], [ %2841, %3018 ], [ %2841, %3021 ], [ %2841, %3185 ]
  %3232 = icmp eq i64 %2819, 0
  br i1 %3232, label %3233, label %2813
3233:
  %3234 = phi i64 [ %2802, %2811 ], [ %2802, %2801 ], [ %3231, %3230 ]
  %3235 = icmp sgt i64 %2803, 1
  br i1 %3235, label %2801, label %3236
3236:
  %3237 = phi i64 [ %2797, %3239 ], [ %2797, %2800 ], [ %3234, %3233 ]
  %3238 = icmp sgt i64 %3237, -1
  br i1 %3238, label %4277, label %4288
3239:
  %3240 = urem i64 %2798, 60
  %3241 = icmp ne i64 %3240, 0
  %3242 = udiv i64 %2798, 60
  %3243 = zext i1 %3241 to i64
  %3244 = add nuw nsw i64 %3242, %3243
  %3245 = icmp eq i64 %3244, 0
  br i1 %3245, label %3236, label %3246
3246:
  %3247 = add nsw i64 %2174, -1
  br label %2801
3248:
  %3249 = phi i64 [ %3283, %3248 ], [ 0, %2801 ]
  %3250 = phi i64 [ %3252, %3248 ], [ %2809, %2801 ]
  %3251 = phi i64 [ %3253, %3248 ], [ %2804, %2801 ]
  %3252 = add nsw i64 %3250, -1
  %3253 = add i64 %3251, 1
  %3254 = shl i64 %3251, 3
  %3255 = add i64 %3254, %2171
  %3256 = inttoptr i64 %3255 to ptr
  %3257 = load i64, ptr %3256, align 8
  %3258 = and i64 %3257, -2
  %3259 = shl i64 %3251, 2
  %3260 = add i64 %3259, %2170
  %3261 = inttoptr i64 %3260 to ptr
  %3262 = load i32, ptr %3261, align 4
  %3263 = shl i64 %3257, 3
  %3264 = and i64 %3263, 8
  %3265 = sub nsw i64 %3258, %3264
  %3266 = inttoptr i64 %3265 to ptr
  %3267 = load i32, ptr %3266, align 4
  %3268 = icmp ult i32 %3262, %3267
  %3269 = and i64 %3257, 1
  %3270 = select i1 %3268, i64 %3269, i64 0
  %3271 = icmp eq i64 %3258, %2168
  %3272 = add nsw i64 %3254, %2169
  %3273 = inttoptr i64 %3258 to ptr
  %3274 = load i64, ptr %3273, align 8
  %3275 = inttoptr i64 %3272 to ptr
  %3276 = load i64, ptr %3275, align 8
  %3277 = icmp ne i64 %3274, %3276
  %3278 = or i1 %3271, %3277
  %3279 = zext i1 %3278 to i64
  %3280 = or i64 %3270, %3279
  %3281 = sub nsw i64 %3251, %2804
  %3282 = shl nuw i64 %3280, %3281
  %3283 = or i64 %3282, %3249
  %3284 = icmp samesign ugt i64 %3250, 1
  br i1 %3284, label %3248, label %2811
3285:
  br i1 %2799, label %3722, label %3725
3286:
  %3287 = phi i64 [ %2797, %3732 ], [ %3720, %3719 ]
  %3288 = phi i64 [ %3730, %3732 ], [ %3290, %3719 ]
  %3289 = phi i64 [ 0, %3732 ], [ %3291, %3719 ]
  %3290 = add nsw i64 %3288, -1
  %3291 = add i64 %3289, 60
  %3292 = load i64, ptr %39, align 8
  %3293 = tail call i64 @llvm.smin.i64(i64 %3292, i64 %3291)
  %3294 = sub i64 %3293, %3289
  %3295 = icmp slt i64 %3294, 1
  br i1 %3295, label %3719, label %3734
3296:
  %3297 = icmp eq i64 %3772, 0
  br i1 %3297, label %3719, label %3298
3298:
  %3299 = phi i64 [ %3717, %3716 ], [ %3287, %3296 ]
  %3300 = phi i64 [ %3304, %3716 ], [ %3772, %3296 ]
  %3301 = tail call i64 @llvm.cttz.i64(i64 %3300, i1 true)
  %3302 = add nsw i64 %3301, %3289
  %3303 = add nsw i64 %3300, -1
  %3304 = and i64 %3303, %3300
  %3305 = icmp slt i64 %3299, 0
  br i1 %3305, label %3310, label %3306
3306:
  %3307 = shl i64 %3302, 2
  %3308 = add i64 %3307, %2170
  %3309 = inttoptr i64 %3308 to ptr
  br label %3324
3310:
  %3311 = atomicrmw add ptr %9, i64 1 acq_rel, align 8
  %3312 = shl i64 %3311, %2173
  %3313 = load i64, ptr %58, align 8
  %3314 = load i64, ptr %56, align 8
  %3315 = ashr i64 %3312, %3314
  %3316 = shl nsw i64 %3315, 6
  %3317 = add nsw i64 %3316, %3313
  %3318 = shl i64 %3302, 2
  %3319 = add i64 %3318, %2170
  %3320 = inttoptr i64 %3319 to ptr
  %3321 = load i32, ptr %3320, align 4
  %3322 = zext i32 %3321 to i64
  %3323 = inttoptr i64 %3317 to ptr
  store i64 %3322, ptr %3323, align 8
  br label %3324
3324:
  %3325 = phi ptr [ %3309, %3306 ], [ %3320, %3310 ]
  %3326 = phi i64 [ %3299, %3306 ], [ %3312, %3310 ]
  %3327 = load i64, ptr %42, align 8
  %3328 = shl i64 %3302, 3
  %3329 = add i64 %3327, %3328
  %3330 = inttoptr i64 %3329 to ptr
  %3331 = load i64, ptr %3330, align 8
  %3332 = and i64 %3331, -4294967296
  %3333 = mul nsw i64 %3326, 24
  %3334 = add nsw i64 %3333, %2172
  %3335 = load i32, ptr %3325, align 4
  %3336 = zext i32 %3335 to i64
  %3337 = or disjoint i64 %3332, %3336
  %3338 = inttoptr i64 %3334 to ptr
  store i64 %3337, ptr %3338, align 8
  %3339 = shl nsw i64 %3302, 4
  %3340 = add nsw i64 %3339, %2169
  %3341 = add nsw i64 %3334, 8
  %3342 = inttoptr i64 %3340 to ptr
  %3343 = load <2 x i64>, ptr %3342, align 8
  %3344 = inttoptr i64 %3341 to ptr
  store <2 x i64> %3343, ptr %3344, align 8
  %3345 = load i64, ptr %49, align 8
  %3346 = add i64 %3345, %3328
  %3347 = inttoptr i64 %3346 to ptr
  %3348 = load i64, ptr %3347, align 8
  %3349 = add nsw i64 %3326, 4026531841
  %3350 = or i64 %3332, %3349
  %3351 = inttoptr i64 %3348 to ptr
  %3352 = load atomic i64, ptr %3351 acquire, align 8
  %3353 = icmp eq i64 %3352, 0
  br i1 %3353, label %3354, label %3357
3354:
  %3355 = cmpxchg ptr %3351, i64 0, i64 %3350 acq_rel acquire, align 8
  %3356 = extractvalue { i64, i1 } %3355, 1
  br i1 %3356, label %3704, label %3357
3357:
  br label %3358
3358:
  %3359 = phi i64 [ %3348, %3357 ], [ %3680, %3679 ]
  %3360 = inttoptr i64 %3359 to ptr
  %3361 = load atomic i64, ptr %3360 acquire, align 8
  %3362 = icmp eq i64 %3361, 0
  br i1 %3362, label %3363, label %3382
3363:
  %3364 = phi i64 [ %3359, %3358 ], [ %3700, %3692 ]
  %3365 = phi ptr [ %3360, %3358 ], [ %3701, %3692 ]
  %3366 = cmpxchg ptr %3365, i64 0, i64 %3350 acq_rel acquire, align 8
  %3367 = extractvalue { i64, i1 } %3366, 1
  br i1 %3367, label %3368, label %3679
3368:
  %3369 = load i64, ptr %45, align 8
  %3370 = load i64, ptr %46, align 8
  %3371 = sub nsw i64 64, %3370
  %3372 = lshr i64 %3350, %3371
  %3373 = shl i64 %3372, 6
  %3374 = add i64 %3369, %3373
  %3375 = sub i64 %3364, %3374
  %3376 = shl i64 64, %3370
  %3377 = add nsw i64 %3376, -1
  %3378 = and i64 %3375, %3377
  %3379 = ashr i64 %3378, 6
  %3380 = load i64, ptr %59, align 8
  %3381 = tail call i64 @llvm.smax.i64(i64 %3379, i64 %3380)
  store i64 %3381, ptr %59, align 8
  br label %3704
3382:
  %3383 = phi i64 [ %3702, %3692 ], [ %3361, %3358 ]
  %3384 = phi ptr [ %3701, %3692 ], [ %3360, %3358 ]
  %3385 = phi i64 [ %3700, %3692 ], [ %3359, %3358 ]
  %3386 = and i64 %3383, 4294967295
  %3387 = xor i64 %3383, %3350
  %3388 = icmp ult i64 %3387, 4294967296
  br i1 %3388, label %3389, label %3692
3389:
  %3390 = load i64, ptr %52, align 8
  %3391 = load i64, ptr %1, align 8
  %3392 = shl i64 %3391, 3
  %3393 = add i64 %3392, 8
  %3394 = add nsw i64 %3386, -4026531841
  %3395 = mul nsw i64 %3393, %3394
  %3396 = add nsw i64 %3395, %3390
  %3397 = icmp samesign ult i64 %3386, 4026531841
  br i1 %3397, label %3398, label %3568
3398:
  %3399 = add nsw i64 %3386, -1
  %3400 = load i64, ptr %50, align 8
  %3401 = icmp sgt i64 %3386, %3400
  br i1 %3401, label %3402, label %3507
3402:
  %3403 = load i64, ptr %29, align 8
  %3404 = mul nsw i64 %3392, %3399
  %3405 = add nsw i64 %3403, %3404
  %3406 = load i64, ptr %40, align 8
  %3407 = icmp sgt i64 %3406, 3
  br i1 %3407, label %3408, label %3479
3408:
  %3409 = tail call i64 @llvm.usub.sat.i64(i64 %3406, i64 12)
  %3410 = icmp samesign ult i64 %3406, 13
  br i1 %3410, label %3444, label %3411
3411:
  %3412 = phi i64 [ %3442, %3411 ], [ 0, %3408 ]
  %3413 = phi i64 [ %3441, %3411 ], [ 0, %3408 ]
  %3414 = shl nsw i64 %3412, 3
  %3415 = add nsw i64 %3414, %3405
  %3416 = add nsw i64 %3414, %3341
  %3417 = inttoptr i64 %3415 to ptr
  %3418 = load <4 x i64>, ptr %3417, align 8
  %3419 = add i64 %3415, 32
  %3420 = inttoptr i64 %3419 to ptr
  %3421 = load <4 x i64>, ptr %3420, align 8
  %3422 = add i64 %3415, 64
  %3423 = inttoptr i64 %3422 to ptr
  %3424 = load <4 x i64>, ptr %3423, align 8
  %3425 = inttoptr i64 %3416 to ptr
  %3426 = load <4 x i64>, ptr %3425, align 8
  %3427 = add i64 %3416, 32
  %3428 = inttoptr i64 %3427 to ptr
  %3429 = load <4 x i64>, ptr %3428, align 8
  %3430 = add i64 %3416, 64
  %3431 = inttoptr i64 %3430 to ptr
  %3432 = load <4 x i64>, ptr %3431, align 8
  %3433 = icmp ne <4 x i64> %3418, %3426
  %3434 = icmp ne <4 x i64> %3421, %3429
  %3435 = or <4 x i1> %3433, %3434
  %3436 = icmp ne <4 x i64> %3424, %3432
  %3437 = or <4 x i1> %3435, %3436
  %3438 = bitcast <4 x i1> %3437 to i4
  %3439 = icmp ne i4 %3438, 0
  %3440 = zext i1 %3439 to i64
  %3441 = or i64 %3413, %3440
  %3442 = add nuw nsw i64 %3412, 12
  %3443 = icmp slt i64 %3442, %3409
  br i1 %3443, label %3411, label %3444
3444:
  %3445 = phi i64 [ 0, %3408 ], [ %3441, %3411 ]
  %3446 = shl nsw i64 %3409, 3
  %3447 = add nsw i64 %3446, %3405
  %3448 = add nsw i64 %3446, %3341
  %3449 = sub nsw i64 %3406, %3409
  %3450 = add nsw i64 %3449, -4
  %3451 = inttoptr i64 %3447 to ptr
  %3452 = load <4 x i64>, ptr %3451, align 8
  %3453 = shl i64 %3450, 2
  %3454 = and i64 %3453, -8
  %3455 = add i64 %3454, %3447
  %3456 = inttoptr i64 %3455 to ptr
  %3457 = load <4 x i64>, ptr %3456, align 8
  %3458 = shl i64 %3450, 3
  %3459 = add i64 %3458, %3447
  %3460 = inttoptr i64 %3459 to ptr
  %3461 = load <4 x i64>, ptr %3460, align 8
  %3462 = inttoptr i64 %3448 to ptr
  %3463 = load <4 x i64>, ptr %3462, align 8
  %3464 = add i64 %3454, %3448
  %3465 = inttoptr i64 %3464 to ptr
  %3466 = load <4 x i64>, ptr %3465, align 8
  %3467 = add i64 %3458, %3448
  %3468 = inttoptr i64 %3467 to ptr
  %3469 = load <4 x i64>, ptr %3468, align 8
  %3470 = icmp ne <4 x i64> %3452, %3463
  %3471 = icmp ne <4 x i64> %3457, %3466
  %3472 = or <4 x i1> %3470, %3471
  %3473 = icmp ne <4 x i64> %3461, %3469
  %3474 = or <4 x i1> %3472, %3473
  %3475 = bitcast <4 x i1> %3474 to i4
  %3476 = icmp ne i4 %3475, 0
  %3477 = zext i1 %3476 to i64
  %3478 = or i64 %3445, %3477
  br label %3504
3479:
  %3480 = and i64 %3406, 2
  %3481 = icmp eq i64 %3480, 0
  br i1 %3481, label %3489, label %3482
3482:
  %3483 = inttoptr i64 %3405 to ptr
  %3484 = load <2 x i64>, ptr %3483, align 8
  %3485 = load <2 x i64>, ptr %3344, align 8
  %3486 = icmp ne <2 x i64> %3484, %3485
  %3487 = bitcast <2 x i1> %3486 to i2
  %3488 = zext i2 %3487 to i64
  br label %3489
3489:
  %3490 = phi i64 [ 16, %3482 ], [ 0, %3479 ]
  %3491 = phi i64 [ %3488, %3482 ], [ 0, %3479 ]
  %3492 = and i64 %3406, 1
  %3493 = icmp eq i64 %3492, 0
  br i1 %3493, label %3504, label %3494
3494:
  %3495 = add i64 %3490, %3405
  %3496 = inttoptr i64 %3495 to ptr
  %3497 = load i64, ptr %3496, align 8
  %3498 = add i64 %3490, %3341
  %3499 = inttoptr i64 %3498 to ptr
  %3500 = load i64, ptr %3499, align 8
  %3501 = icmp ne i64 %3497, %3500
  %3502 = zext i1 %3501 to i64
  %3503 = or i64 %3491, %3502
  br label %3504
3504:
  %3505 = phi i64 [ %3478, %3444 ], [ %3503, %3494 ], [ %3491, %3489 ]
  %3506 = icmp eq i64 %3505, 0
  br i1 %3506, label %3716, label %3692
3507:
  %3508 = load i64, ptr %54, align 8
  %3509 = add nsw i64 %3508, 1
  store i64 %3509, ptr %54, align 8
  %3510 = load i64, ptr %53, align 8
  %3511 = load i64, ptr %40, align 8
  %3512 = inttoptr i64 %3510 to ptr
  %3513 = load i64, ptr %3512, align 8
  %3514 = ashr i64 %3399, %3513
  %3515 = shl nsw i64 %3514, 3
  %3516 = add i64 %3510, 16
  %3517 = add i64 %3516, %3515
  %3518 = inttoptr i64 %3517 to ptr
  %3519 = load i64, ptr %3518, align 8
  %3520 = add i64 %3519, 8
  %3521 = inttoptr i64 %3520 to ptr
  %3522 = load i64, ptr %3521, align 8
  %3523 = add nsw i64 %3522, %3519
  %3524 = shl nsw i64 -1, %3513
  %3525 = xor i64 %3524, -1
  %3526 = and i64 %3399, %3525
  %3527 = inttoptr i64 %3519 to ptr
  %3528 = load i64, ptr %3527, align 8
  %3529 = mul nsw i64 %3528, %3526
  %3530 = add nsw i64 %3523, %3529
  %3531 = icmp slt i64 %3511, 1
  br i1 %3531, label %3716, label %3532
3532:
  %3533 = add i64 %3519, 16
  br label %3534
3534:
  %3535 = phi i64 [ 0, %3532 ], [ %3564, %3534 ]
  %3536 = phi i64 [ 0, %3532 ], [ %3537, %3534 ]
  %3537 = add nuw nsw i64 %3536, 1
  %3538 = shl i64 %3536, 3
  %3539 = add i64 %3533, %3538
  %3540 = inttoptr i64 %3539 to ptr
  %3541 = load i64, ptr %3540, align 8
  %3542 = and i64 %3541, 15
  %3543 = lshr i64 %3541, 4
  %3544 = lshr i64 %3541, 7
  %3545 = and i64 %3544, 33554431
  %3546 = add nsw i64 %3530, %3545
  %3547 = inttoptr i64 %3546 to ptr
  %3548 = load i64, ptr %3547, align 1
  %3549 = and i64 %3543, 7
  %3550 = ashr i64 %3548, %3549
  %3551 = shl nsw i64 -1, %3542
  %3552 = xor i64 %3551, -1
  %3553 = and i64 %3550, %3552
  %3554 = ashr i64 %3541, 32
  %3555 = add nsw i64 %3553, %3554
  %3556 = shl nsw i64 %3555, 3
  %3557 = add i64 %3556, %3519
  %3558 = inttoptr i64 %3557 to ptr
  %3559 = load i64, ptr %3558, align 8
  %3560 = add i64 %3538, %3341
  %3561 = inttoptr i64 %3560 to ptr
  %3562 = load i64, ptr %3561, align 8
  %3563 = xor i64 %3562, %3559
  %3564 = or i64 %3563, %3535
  %3565 = icmp eq i64 %3537, %3511
  br i1 %3565, label %3566, label %3534
3566:
  %3567 = icmp eq i64 %3564, 0
  br i1 %3567, label %3716, label %3692
3568:
  %3569 = add nsw i64 %3396, 8
  %3570 = load i64, ptr %40, align 8
  %3571 = icmp sgt i64 %3570, 3
  br i1 %3571, label %3572, label %3643
3572:
  %3573 = tail call i64 @llvm.usub.sat.i64(i64 %3570, i64 12)
  %3574 = icmp samesign ult i64 %3570, 13
  br i1 %3574, label %3608, label %3575
3575:
  %3576 = phi i64 [ %3606, %3575 ], [ 0, %3572 ]
  %3577 = phi i64 [ %3605, %3575 ], [ 0, %3572 ]
  %3578 = shl nsw i64 %3576, 3
  %3579 = add nsw i64 %3578, %3569
  %3580 = add nsw i64 %3578, %3341
  %3581 = inttoptr i64 %3579 to ptr
  %3582 = load <4 x i64>, ptr %3581, align 8
  %3583 = add i64 %3579, 32
  %3584 = inttoptr i64 %3583 to ptr
  %3585 = load <4 x i64>, ptr %3584, align 8
  %3586 = add i64 %3579, 64
  %3587 = inttoptr i64 %3586 to ptr
  %3588 = load <4 x i64>, ptr %3587, align 8
  %3589 = inttoptr i64 %3580 to ptr
  %3590 = load <4 x i64>, ptr %3589, align 8
  %3591 = add i64 %3580, 32
  %3592 = inttoptr i64 %3591 to ptr
  %3593 = load <4 x i64>, ptr %3592, align 8
  %3594 = add i64 %3580, 64
  %3595 = inttoptr i64 %3594 to ptr
  %3596 = load <4 x i64>, ptr %3595, align 8
  %3597 = icmp ne <4 x i64> %3582, %3590
  %3598 = icmp ne <4 x i64> %3585, %3593
  %3599 = or <4 x i1> %3597, %3598
  %3600 = icmp ne <4 x i64> %3588, %3596
  %3601 = or <4 x i1> %3599, %3600
  %3602 = bitcast <4 x i1> %3601 to i4
  %3603 = icmp ne i4 %3602, 0
  %3604 = zext i1 %3603 to i64
  %3605 = or i64 %3577, %3604
  %3606 = add nuw nsw i64 %3576, 12
  %3607 = icmp slt i64 %3606, %3573
  br i1 %3607, label %3575, label %3608
3608:
  %3609 = phi i64 [ 0, %3572 ], [ %3605, %3575 ]
  %3610 = shl nsw i64 %3573, 3
  %3611 = add nsw i64 %3610, %3569
  %3612 = add nsw i64 %3610, %3341
  %3613 = sub nsw i64 %3570, %3573
  %3614 = add nsw i64 %3613, -4
  %3615 = inttoptr i64 %3611 to ptr
  %3616 = load <4 x i64>, ptr %3615, align 8
  %3617 = shl i64 %3614, 2
  %3618 = and i64 %3617, -8
  %3619 = add i64 %3618, %3611
  %3620 = inttoptr i64 %3619 to ptr
  %3621 = load <4 x i64>, ptr %3620, align 8
  %3622 = shl i64 %3614, 3
  %3623 = add i64 %3622, %3611
  %3624 = inttoptr i64 %3623 to ptr
  %3625 = load <4 x i64>, ptr %3624, align 8
  %3626 = inttoptr i64 %3612 to ptr
  %3627 = load <4 x i64>, ptr %3626, align 8
  %3628 = add i64 %3618, %3612
  %3629 = inttoptr i64 %3628 to ptr
  %3630 = load <4 x i64>, ptr %3629, align 8
  %3631 = add i64 %3622, %3612
  %3632 = inttoptr i64 %3631 to ptr
  %3633 = load <4 x i64>, ptr %3632, align 8
  %3634 = icmp ne <4 x i64> %3616, %3627
  %3635 = icmp ne <4 x i64> %3621, %3630
  %3636 = or <4 x i1> %3634, %3635
  %3637 = icmp ne <4 x i64> %3625, %3633
  %3638 = or <4 x i1> %3636, %3637
  %3639 = bitcast <4 x i1> %3638 to i4
  %3640 = icmp ne i4 %3639, 0
  %3641 = zext i1 %3640 to i64
  %3642 = or i64 %3609, %3641
  br label %3668
3643:
  %3644 = and i64 %3570, 2
  %3645 = icmp eq i64 %3644, 0
  br i1 %3645, label %3653, label %3646
3646:
  %3647 = inttoptr i64 %3569 to ptr
  %3648 = load <2 x i64>, ptr %3647, align 8
  %3649 = load <2 x i64>, ptr %3344, align 8
  %3650 = icmp ne <2 x i64> %3648, %3649
  %3651 = bitcast <2 x i1> %3650 to i2
  %3652 = zext i2 %3651 to i64
  br label %3653
3653:
  %3654 = phi i64 [ 16, %3646 ], [ 0, %3643 ]
  %3655 = phi i64 [ %3652, %3646 ], [ 0, %3643 ]
  %3656 = and i64 %3570, 1
  %3657 = icmp eq i64 %3656, 0
  br i1 %3657, label %3668, label %3658
3658:
  %3659 = add i64 %3654, %3569
  %3660 = inttoptr i64 %3659 to ptr
  %3661 = load i64, ptr %3660, align 8
  %3662 = add i64 %3654, %3341
  %3663 = inttoptr i64 %3662 to ptr
  %3664 = load i64, ptr %3663, align 8
  %3665 = icmp ne i64 %3661, %3664
  %3666 = zext i1 %3665 to i64
  %3667 = or i64 %3655, %3666
  br label %3668
3668:
  %3669 = phi i64 [ %3642, %3608 ], [ %3667, %3658 ], [ %3655, %3653 ]
  %3670 = icmp eq i64 %3669, 0
  br i1 %3670, label %3671, label %3692
3671:
  %3672 = inttoptr i64 %3396 to ptr
  %3673 = load i32, ptr %3672, align 4
  %3674 = load i32, ptr %3338, align 4
  %3675 = icmp ugt i32 %3673, %3674
  br i1 %3675, label %3676, label %3716
3676:
  %3677 = cmpxchg ptr %3384, i64 %3383, i64 %3350 acq_rel acquire, align 8
  %3678 = extractvalue { i64, i1 } %3677, 1
  br i1 %3678, label %3681, label %3679
3679:
  %3680 = phi i64 [ %3385, %3676 ], [ %3364, %3363 ]
  br label %3358
3681:
  %3682 = add i64 %3396, 4
  %3683 = inttoptr i64 %3682 to ptr
  store i32 0, ptr %3683, align 4
  %3684 = load i64, ptr %58, align 8
  %3685 = load i64, ptr %56, align 8
  %3686 = lshr i64 %3394, %3685
  %3687 = shl nuw nsw i64 %3686, 6
  %3688 = add i64 %3684, 16
  %3689 = add i64 %3688, %3687
  %3690 = inttoptr i64 %3689 to ptr
  %3691 = atomicrmw add ptr %3690, i64 1 acq_rel, align 8
  br label %3704
3692:
  %3693 = load i64, ptr %45, align 8
  %3694 = add nsw i64 %3385, 8
  %3695 = sub i64 %3694, %3693
  %3696 = load i64, ptr %46, align 8
  %3697 = shl i64 64, %3696
  %3698 = add nsw i64 %3697, -1
  %3699 = and i64 %3698, %3695
  %3700 = add nsw i64 %3699, %3693
  %3701 = inttoptr i64 %3700 to ptr
  %3702 = load atomic i64, ptr %3701 acquire, align 8
  %3703 = icmp eq i64 %3702, 0
  br i1 %3703, label %3363, label %3382
3704:
  %3705 = add nsw i64 %3326, 1
  %3706 = and i64 %3705, %3733
  %3707 = icmp eq i64 %3706, 0
  br i1 %3707, label %3708, label %3716
3708:
  %3709 = load i64, ptr %58, align 8
  %3710 = load i64, ptr %56, align 8
  %3711 = ashr i64 %3326, %3710
  %3712 = shl nsw i64 %3711, 6
  %3713 = add i64 %3709, 8
  %3714 = add i64 %3713, %3712
  %3715 = inttoptr i64 %3714 to ptr
  store i64 %2174, ptr %3715, align 8
  br label %3716
3716:
  %3717 = phi i64 [ -1, %3708 ], [ %3705, %3704 ], [ %3326, %3566 ], [ %3326, %3504 ], [ %3326, %3507 ], [ %3326, %3671 ]
  %3718 = icmp eq i64 %3304, 0
  br i1 %3718, label %3719, label %3298
3719:
  %3720 = phi i64 [ %3287, %3296 ], [ %3287, %3286 ], [ %3717, %3716 ]
  %3721 = icmp sgt i64 %3288, 1
  br i1 %3721, label %3286, label %3722
3722:
  %3723 = phi i64 [ %2797, %3725 ], [ %2797, %3285 ], [ %3720, %3719 ]
  %3724 = icmp sgt i64 %3723, -1
  br i1 %3724, label %4277, label %4288
3725:
  %3726 = urem i64 %2798, 60
  %3727 = icmp ne i64 %3726, 0
  %3728 = udiv i64 %2798, 60
  %3729 = zext i1 %3727 to i64
  %3730 = add nuw nsw i64 %3728, %3729
  %3731 = icmp eq i64 %3730, 0
  br i1 %3731, label %3722, label %3732
3732:
  %3733 = add nsw i64 %2174, -1
  br label %3286
3734:
  %3735 = phi i64 [ %3772, %3734 ], [ 0, %3286 ]
  %3736 = phi i64 [ %3738, %3734 ], [ %3294, %3286 ]
  %3737 = phi i64 [ %3739, %3734 ], [ %3289, %3286 ]
  %3738 = add nsw i64 %3736, -1
  %3739 = add i64 %3737, 1
  %3740 = shl i64 %3737, 3
  %3741 = add i64 %3740, %2171
  %3742 = inttoptr i64 %3741 to ptr
  %3743 = load i64, ptr %3742, align 8
  %3744 = and i64 %3743, -2
  %3745 = shl i64 %3737, 2
  %3746 = add i64 %3745, %2170
  %3747 = inttoptr i64 %3746 to ptr
  %3748 = load i32, ptr %3747, align 4
  %3749 = shl i64 %3743, 3
  %3750 = and i64 %3749, 8
  %3751 = sub nsw i64 %3744, %3750
  %3752 = inttoptr i64 %3751 to ptr
  %3753 = load i32, ptr %3752, align 4
  %3754 = icmp ult i32 %3748, %3753
  %3755 = and i64 %3743, 1
  %3756 = select i1 %3754, i64 %3755, i64 0
  %3757 = icmp eq i64 %3744, %2168
  %3758 = shl nsw i64 %3737, 4
  %3759 = add nsw i64 %3758, %2169
  %3760 = inttoptr i64 %3744 to ptr
  %3761 = load <2 x i64>, ptr %3760, align 8
  %3762 = inttoptr i64 %3759 to ptr
  %3763 = load <2 x i64>, ptr %3762, align 8
  %3764 = icmp ne <2 x i64> %3761, %3763
  %3765 = bitcast <2 x i1> %3764 to i2
  %3766 = icmp ne i2 %3765, 0
  %3767 = or i1 %3757, %3766
  %3768 = zext i1 %3767 to i64
  %3769 = or i64 %3756, %3768
  %3770 = sub nsw i64 %3737, %3289
  %3771 = shl nuw i64 %3769, %3770
  %3772 = or i64 %3771, %3735
  %3773 = icmp samesign ugt i64 %3736, 1
  br i1 %3773, label %3734, label %3296
3774:
  br i1 %2799, label %4216, label %4219
3775:
  %3776 = phi i64 [ %2797, %4226 ], [ %4214, %4213 ]
  %3777 = phi i64 [ %4224, %4226 ], [ %3779, %4213 ]
  %3778 = phi i64 [ 0, %4226 ], [ %3780, %4213 ]
  %3779 = add nsw i64 %3777, -1
  %3780 = add i64 %3778, 60
  %3781 = load i64, ptr %39, align 8
  %3782 = tail call i64 @llvm.smin.i64(i64 %3781, i64 %3780)
  %3783 = sub i64 %3782, %3778
  %3784 = icmp slt i64 %3783, 1
  br i1 %3784, label %4213, label %4228
3785:
  %3786 = icmp eq i64 %4275, 0
  br i1 %3786, label %4213, label %3787
3787:
  %3788 = phi i64 [ %3793, %4210 ], [ %4275, %3785 ]
  %3789 = phi i64 [ %4211, %4210 ], [ %3776, %3785 ]
  %3790 = tail call i64 @llvm.cttz.i64(i64 %3788, i1 true)
  %3791 = add nsw i64 %3790, %3778
  %3792 = add nsw i64 %3788, -1
  %3793 = and i64 %3792, %3788
  %3794 = icmp slt i64 %3789, 0
  br i1 %3794, label %3799, label %3795
3795:
  %3796 = shl i64 %3791, 2
  %3797 = add i64 %3796, %2170
  %3798 = inttoptr i64 %3797 to ptr
  br label %3813
3799:
  %3800 = atomicrmw add ptr %9, i64 1 acq_rel, align 8
  %3801 = shl i64 %3800, %2173
  %3802 = load i64, ptr %58, align 8
  %3803 = load i64, ptr %56, align 8
  %3804 = ashr i64 %3801, %3803
  %3805 = shl nsw i64 %3804, 6
  %3806 = add nsw i64 %3805, %3802
  %3807 = shl i64 %3791, 2
  %3808 = add i64 %3807, %2170
  %3809 = inttoptr i64 %3808 to ptr
  %3810 = load i32, ptr %3809, align 4
  %3811 = zext i32 %3810 to i64
  %3812 = inttoptr i64 %3806 to ptr
  store i64 %3811, ptr %3812, align 8
  br label %3813
3813:
  %3814 = phi ptr [ %3798, %3795 ], [ %3809, %3799 ]
  %3815 = phi i64 [ %3789, %3795 ], [ %3801, %3799 ]
  %3816 = load i64, ptr %42, align 8
  %3817 = shl i64 %3791, 3
  %3818 = add i64 %3816, %3817
  %3819 = inttoptr i64 %3818 to ptr
  %3820 = load i64, ptr %3819, align 8
  %3821 = and i64 %3820, -4294967296
  %3822 = shl nsw i64 %3815, 5
  %3823 = add nsw i64 %3822, %2172
  %3824 = load i32, ptr %3814, align 4
  %3825 = zext i32 %3824 to i64
  %3826 = or disjoint i64 %3821, %3825
  %3827 = inttoptr i64 %3823 to ptr
  store i64 %3826, ptr %3827, align 8
  %3828 = mul nsw i64 %3791, 24
  %3829 = add nsw i64 %3828, %2169
  %3830 = add nsw i64 %3823, 8
  %3831 = inttoptr i64 %3829 to ptr
  %3832 = load <2 x i64>, ptr %3831, align 8
  %3833 = inttoptr i64 %3830 to ptr
  store <2 x i64> %3832, ptr %3833, align 8
  %3834 = add i64 %3829, 16
  %3835 = inttoptr i64 %3834 to ptr
  %3836 = load i64, ptr %3835, align 8
  %3837 = add i64 %3823, 24
  %3838 = inttoptr i64 %3837 to ptr
  store i64 %3836, ptr %3838, align 8
  %3839 = load i64, ptr %49, align 8
  %3840 = add i64 %3839, %3817
  %3841 = inttoptr i64 %3840 to ptr
  %3842 = load i64, ptr %3841, align 8
  %3843 = add nsw i64 %3815, 4026531841
  %3844 = or i64 %3821, %3843
  %3845 = inttoptr i64 %3842 to ptr
  %3846 = load atomic i64, ptr %3845 acquire, align 8
  %3847 = icmp eq i64 %3846, 0
  br i1 %3847, label %3848, label %3851
3848:
  %3849 = cmpxchg ptr %3845, i64 0, i64 %3844 acq_rel acquire, align 8
  %3850 = extractvalue { i64, i1 } %3849, 1
  br i1 %3850, label %4198, label %3851
3851:
  br label %3852
3852:
  %3853 = phi i64 [ %3842, %3851 ], [ %4174, %4173 ]
  %3854 = inttoptr i64 %3853 to ptr
  %3855 = load atomic i64, ptr %3854 acquire, align 8
  %3856 = icmp eq i64 %3855, 0
  br i1 %3856, label %3857, label %3876
3857:
  %3858 = phi i64 [ %3853, %3852 ], [ %4194, %4186 ]
  %3859 = phi ptr [ %3854, %3852 ], [ %4195, %4186 ]
  %3860 = cmpxchg ptr %3859, i64 0, i64 %3844 acq_rel acquire, align 8
  %3861 = extractvalue { i64, i1 } %3860, 1
  br i1 %3861, label %3862, label %4173
3862:
  %3863 = load i64, ptr %45, align 8
  %3864 = load i64, ptr %46, align 8
  %3865 = sub nsw i64 64, %3864
  %3866 = lshr i64 %3844, %3865
  %3867 = shl i64 %3866, 6
  %3868 = add i64 %3863, %3867
  %3869 = sub i64 %3858, %3868
  %3870 = shl i64 64, %3864
  %3871 = add nsw i64 %3870, -1
  %3872 = and i64 %3869, %3871
  %3873 = ashr i64 %3872, 6
  %3874 = load i64, ptr %59, align 8
  %3875 = tail call i64 @llvm.smax.i64(i64 %3873, i64 %3874)
  store i64 %3875, ptr %59, align 8
  br label %4198
3876:
  %3877 = phi i64 [ %4196, %4186 ], [ %3855, %3852 ]
  %3878 = phi ptr [ %4195, %4186 ], [ %3854, %3852 ]
  %3879 = phi i64 [ %4194, %4186 ], [ %3853, %3852 ]
  %3880 = and i64 %3877, 4294967295
  %3881 = xor i64 %3877, %3844
  %3882 = icmp ult i64 %3881, 4294967296
  br i1 %3882, label %3883, label %4186
3883:
  %3884 = load i64, ptr %52, align 8
  %3885 = load i64, ptr %1, align 8
  %3886 = shl i64 %3885, 3
  %3887 = add i64 %3886, 8
  %3888 = add nsw i64 %3880, -4026531841
  %3889 = mul nsw i64 %3887, %3888
  %3890 = add nsw i64 %3889, %3884
  %3891 = icmp samesign ult i64 %3880, 4026531841
  br i1 %3891, label %3892, label %4062
3892:
  %3893 = add nsw i64 %3880, -1
  %3894 = load i64, ptr %50, align 8
  %3895 = icmp sgt i64 %3880, %3894
  br i1 %3895, label %3896, label %4001
3896:
  %3897 = load i64, ptr %29, align 8
  %3898 = mul nsw i64 %3886, %3893
  %3899 = add nsw i64 %3897, %3898
  %3900 = load i64, ptr %40, align 8
  %3901 = icmp sgt i64 %3900, 3
  br i1 %3901, label %3902, label %3973
3902:
  %3903 = tail call i64 @llvm.usub.sat.i64(i64 %3900, i64 12)
  %3904 = icmp samesign ult i64 %3900, 13
  br i1 %3904, label %3938, label %3905
3905:
  %3906 = phi i64 [ %3936, %3905 ], [ 0, %3902 ]
  %3907 = phi i64 [ %3935, %3905 ], [ 0, %3902 ]
  %3908 = shl nsw i64 %3906, 3
  %3909 = add nsw i64 %3908, %3899
  %3910 = add nsw i64 %3908, %3830
  %3911 = inttoptr i64 %3909 to ptr
  %3912 = load <4 x i64>, ptr %3911, align 8
  %3913 = add i64 %3909, 32
  %3914 = inttoptr i64 %3913 to ptr
  %3915 = load <4 x i64>, ptr %3914, align 8
  %3916 = add i64 %3909, 64
  %3917 = inttoptr i64 %3916 to ptr
  %3918 = load <4 x i64>, ptr %3917, align 8
  %3919 = inttoptr i64 %3910 to ptr
  %3920 = load <4 x i64>, ptr %3919, align 8
  %3921 = add i64 %3910, 32
  %3922 = inttoptr i64 %3921 to ptr
  %3923 = load <4 x i64>, ptr %3922, align 8
  %3924 = add i64 %3910, 64
  %3925 = inttoptr i64 %3924 to ptr
  %3926 = load <4 x i64>, ptr %3925, align 8
  %3927 = icmp ne <4 x i64> %3912, %3920
  %3928 = icmp ne <4 x i64> %3915, %3923
  %3929 = or <4 x i1> %3927, %3928
  %3930 = icmp ne <4 x i64> %3918, %3926
  %3931 = or <4 x i1> %3929, %3930
  %3932 = bitcast <4 x i1> %3931 to i4
  %3933 = icmp ne i4 %3932, 0
  %3934 = zext i1 %3933 to i64
  %3935 = or i64 %3907, %3934
  %3936 = add nuw nsw i64 %3906, 12
  %3937 = icmp slt i64 %3936, %3903
  br i1 %3937, label %3905, label %3938
3938:
  %3939 = phi i64 [ 0, %3902 ], [ %3935, %3905 ]
  %3940 = shl nsw i64 %3903, 3
  %3941 = add nsw i64 %3940, %3899
  %3942 = add nsw i64 %3940, %3830
  %3943 = sub nsw i64 %3900, %3903
  %3944 = add nsw i64 %3943, -4
  %3945 = inttoptr i64 %3941 to ptr
  %3946 = load <4 x i64>, ptr %3945, align 8
  %3947 = shl i64 %3944, 2
  %3948 = and i64 %3947, -8
  %3949 = add i64 %3948, %3941
  %3950 = inttoptr i64 %3949 to ptr
  %3951 = load <4 x i64>, ptr %3950, align 8
  %3952 = shl i64 %3944, 3
  %3953 = add i64 %3952, %3941
  %3954 = inttoptr i64 %3953 to ptr
  %3955 = load <4 x i64>, ptr %3954, align 8
  %3956 = inttoptr i64 %3942 to ptr
  %3957 = load <4 x i64>, ptr %3956, align 8
  %3958 = add i64 %3948, %3942
  %3959 = inttoptr i64 %3958 to ptr
  %3960 = load <4 x i64>, ptr %3959, align 8
  %3961 = add i64 %3952, %3942
  %3962 = inttoptr i64 %3961 to ptr
  %3963 = load <4 x i64>, ptr %3962, align 8
  %3964 = icmp ne <4 x i64> %3946, %3957
  %3965 = icmp ne <4 x i64> %3951, %3960
  %3966 = or <4 x i1> %3964, %3965
  %3967 = icmp ne <4 x i64> %3955, %3963
  %3968 = or <4 x i1> %3966, %3967
  %3969 = bitcast <4 x i1> %3968 to i4
  %3970 = icmp ne i4 %3969, 0
  %3971 = zext i1 %3970 to i64
  %3972 = or i64 %3939, %3971
  br label %3998
3973:
  %3974 = and i64 %3900, 2
  %3975 = icmp eq i64 %3974, 0
  br i1 %3975, label %3983, label %3976
3976:
  %3977 = inttoptr i64 %3899 to ptr
  %3978 = load <2 x i64>, ptr %3977, align 8
  %3979 = load <2 x i64>, ptr %3833, align 8
  %3980 = icmp ne <2 x i64> %3978, %3979
  %3981 = bitcast <2 x i1> %3980 to i2
  %3982 = zext i2 %3981 to i64
  br label %3983
3983:
  %3984 = phi i64 [ 16, %3976 ], [ 0, %3973 ]
  %3985 = phi i64 [ %3982, %3976 ], [ 0, %3973 ]
  %3986 = and i64 %3900, 1
  %3987 = icmp eq i64 %3986, 0
  br i1 %3987, label %3998, label %3988
3988:
  %3989 = add i64 %3984, %3899
  %3990 = inttoptr i64 %3989 to ptr
  %3991 = load i64, ptr %3990, align 8
  %3992 = add i64 %3984, %3830
  %3993 = inttoptr i64 %3992 to ptr
  %3994 = load i64, ptr %3993, align 8
  %3995 = icmp ne i64 %3991, %3994
  %3996 = zext i1 %3995 to i64
  %3997 = or i64 %3985, %3996
  br label %3998
3998:
  %3999 = phi i64 [ %3972, %3938 ], [ %3997, %3988 ], [ %3985, %3983 ]
  %4000 = icmp eq i64 %3999, 0
  br i1 %4000, label %4210, label %4186
4001:
  %4002 = load i64, ptr %54, align 8
  %4003 = add nsw i64 %4002, 1
  store i64 %4003, ptr %54, align 8
  %4004 = load i64, ptr %53, align 8
  %4005 = load i64, ptr %40, align 8
  %4006 = inttoptr i64 %4004 to ptr
  %4007 = load i64, ptr %4006, align 8
  %4008 = ashr i64 %3893, %4007
  %4009 = shl nsw i64 %4008, 3
  %4010 = add i64 %4004, 16
  %4011 = add i64 %4010, %4009
  %4012 = inttoptr i64 %4011 to ptr
  %4013 = load i64, ptr %4012, align 8
  %4014 = add i64 %4013, 8
  %4015 = inttoptr i64 %4014 to ptr
  %4016 = load i64, ptr %4015, align 8
  %4017 = add nsw i64 %4016, %4013
  %4018 = shl nsw i64 -1, %4007
  %4019 = xor i64 %4018, -1
  %4020 = and i64 %3893, %4019
  %4021 = inttoptr i64 %4013 to ptr
  %4022 = load i64, ptr %4021, align 8
  %4023 = mul nsw i64 %4022, %4020
  %4024 = add nsw i64 %4017, %4023
  %4025 = icmp slt i64 %4005, 1
  br i1 %4025, label %4210, label %4026
4026:
  %4027 = add i64 %4013, 16
  br label %4028
4028:
  %4029 = phi i64 [ 0, %4026 ], [ %4058, %4028 ]
  %4030 = phi i64 [ 0, %4026 ], [ %4031, %4028 ]
  %4031 = add nuw nsw i64 %4030, 1
  %4032 = shl i64 %4030, 3
  %4033 = add i64 %4027, %4032
  %4034 = inttoptr i64 %4033 to ptr
  %4035 = load i64, ptr %4034, align 8
  %4036 = and i64 %4035, 15
  %4037 = lshr i64 %4035, 4
  %4038 = lshr i64 %4035, 7
  %4039 = and i64 %4038, 33554431
  %4040 = add nsw i64 %4024, %4039
  %4041 = inttoptr i64 %4040 to ptr
  %4042 = load i64, ptr %4041, align 1
  %4043 = and i64 %4037, 7
  %4044 = ashr i64 %4042, %4043
  %4045 = shl nsw i64 -1, %4036
  %4046 = xor i64 %4045, -1
  %4047 = and i64 %4044, %4046
  %4048 = ashr i64 %4035, 32
  %4049 = add nsw i64 %4047, %4048
  %4050 = shl nsw i64 %4049, 3
  %4051 = add i64 %4050, %4013
  %4052 = inttoptr i64 %4051 to ptr
  %4053 = load i64, ptr %4052, align 8
  %4054 = add i64 %4032, %3830
  %4055 = inttoptr i64 %4054 to ptr
  %4056 = load i64, ptr %4055, align 8
  %4057 = xor i64 %4056, %4053
  %4058 = or i64 %4057, %4029
  %4059 = icmp eq i64 %4031, %4005
  br i1 %4059, label %4060, label %4028
4060:
  %4061 = icmp eq i64 %4058, 0
  br i1 %4061, label %4210, label %4186
4062:
  %4063 = add nsw i64 %3890, 8
  %4064 = load i64, ptr %40, align 8
  %4065 = icmp sgt i64 %4064, 3
  br i1 %4065, label %4066, label %4137
4066:
  %4067 = tail call i64 @llvm.usub.sat.i64(i64 %4064, i64 12)
  %4068 = icmp samesign ult i64 %4064, 13
  br i1 %4068, label %4102, label %4069
4069:
  %4070 = phi i64 [ %4100, %4069 ], [ 0, %4066 ]
  %4071 = phi i64 [ %4099, %4069 ], [ 0, %4066 ]
  %4072 = shl nsw i64 %4070, 3
  %4073 = add nsw i64 %4072, %4063
  %4074 = add nsw i64 %4072, %3830
  %4075 = inttoptr i64 %4073 to ptr
  %4076 = load <4 x i64>, ptr %4075, align 8
  %4077 = add i64 %4073, 32
  %4078 = inttoptr i64 %4077 to ptr
  %4079 = load <4 x i64>, ptr %4078, align 8
  %4080 = add i64 %4073, 64
  %4081 = inttoptr i64 %4080 to ptr
  %4082 = load <4 x i64>, ptr %4081, align 8
  %4083 = inttoptr i64 %4074 to ptr
  %4084 = load <4 x i64>, ptr %4083, align 8
  %4085 = add i64 %4074, 32
  %4086 = inttoptr i64 %4085 to ptr
  %4087 = load <4 x i64>, ptr %4086, align 8
  %4088 = add i64 %4074, 64
  %4089 = inttoptr i64 %4088 to ptr
  %4090 = load <4 x i64>, ptr %4089, align 8
  %4091 = icmp ne <4 x i64> %4076, %4084
  %4092 = icmp ne <4 x i64> %4079, %4087
  %4093 = or <4 x i1> %4091, %4092
  %4094 = icmp ne <4 x i64> %4082, %4090
  %4095 = or <4 x i1> %4093, %4094
  %4096 = bitcast <4 x i1> %4095 to i4
  %4097 = icmp ne i4 %4096, 0
  %4098 = zext i1 %4097 to i64
  %4099 = or i64 %4071, %4098
  %4100 = add nuw nsw i64 %4070, 12
  %4101 = icmp slt i64 %4100, %4067
  br i1 %4101, label %4069, label %4102
4102:
  %4103 = phi i64 [ 0, %4066 ], [ %4099, %4069 ]
  %4104 = shl nsw i64 %4067, 3
  %4105 = add nsw i64 %4104, %4063
  %4106 = add nsw i64 %4104, %3830
  %4107 = sub nsw i64 %4064, %4067
  %4108 = add nsw i64 %4107, -4
  %4109 = inttoptr i64 %4105 to ptr
  %4110 = load <4 x i64>, ptr %4109, align 8
  %4111 = shl i64 %4108, 2
  %4112 = and i64 %4111, -8
  %4113 = add i64 %4112, %4105
  %4114 = inttoptr i64 %4113 to ptr
  %4115 = load <4 x i64>, ptr %4114, align 8
  %4116 = shl i64 %4108, 3
  %4117 = add i64 %4116, %4105
  %4118 = inttoptr i64 %4117 to ptr
  %4119 = load <4 x i64>, ptr %4118, align 8
  %4120 = inttoptr i64 %4106 to ptr
  %4121 = load <4 x i64>, ptr %4120, align 8
  %4122 = add i64 %4112, %4106
  %4123 = inttoptr i64 %4122 to ptr
  %4124 = load <4 x i64>, ptr %4123, align 8
  %4125 = add i64 %4116, %4106
  %4126 = inttoptr i64 %4125 to ptr
  %4127 = load <4 x i64>, ptr %4126, align 8
  %4128 = icmp ne <4 x i64> %4110, %4121
  %4129 = icmp ne <4 x i64> %4115, %4124
  %4130 = or <4 x i1> %4128, %4129
  %4131 = icmp ne <4 x i64> %4119, %4127
  %4132 = or <4 x i1> %4130, %4131
  %4133 = bitcast <4 x i1> %4132 to i4
  %4134 = icmp ne i4 %4133, 0
  %4135 = zext i1 %4134 to i64
  %4136 = or i64 %4103, %4135
  br label %4162
4137:
  %4138 = and i64 %4064, 2
  %4139 = icmp eq i64 %4138, 0
  br i1 %4139, label %4147, label %4140
4140:
  %4141 = inttoptr i64 %4063 to ptr
  %4142 = load <2 x i64>, ptr %4141, align 8
  %4143 = load <2 x i64>, ptr %3833, align 8
  %4144 = icmp ne <2 x i64> %4142, %4143
  %4145 = bitcast <2 x i1> %4144 to i2
  %4146 = zext i2 %4145 to i64
  br label %4147
4147:
  %4148 = phi i64 [ 16, %4140 ], [ 0, %4137 ]
  %4149 = phi i64 [ %4146, %4140 ], [ 0, %4137 ]
  %4150 = and i64 %4064, 1
  %4151 = icmp eq i64 %4150, 0
  br i1 %4151, label %4162, label %4152
4152:
  %4153 = add i64 %4148, %4063
  %4154 = inttoptr i64 %4153 to ptr
  %4155 = load i64, ptr %4154, align 8
  %4156 = add i64 %4148, %3830
  %4157 = inttoptr i64 %4156 to ptr
  %4158 = load i64, ptr %4157, align 8
  %4159 = icmp ne i64 %4155, %4158
  %4160 = zext i1 %4159 to i64
  %4161 = or i64 %4149, %4160
  br label %4162
4162:
  %4163 = phi i64 [ %4136, %4102 ], [ %4161, %4152 ], [ %4149, %4147 ]
  %4164 = icmp eq i64 %4163, 0
  br i1 %4164, label %4165, label %4186
4165:
  %4166 = inttoptr i64 %3890 to ptr
  %4167 = load i32, ptr %4166, align 4
  %4168 = load i32, ptr %3827, align 4
  %4169 = icmp ugt i32 %4167, %4168
  br i1 %4169, label %4170, label %4210
4170:
  %4171 = cmpxchg ptr %3878, i64 %3877, i64 %3844 acq_rel acquire, align 8
  %4172 = extractvalue { i64, i1 } %4171, 1
  br i1 %4172, label %4175, label %4173
4173:
  %4174 = phi i64 [ %3879, %4170 ], [ %3858, %3857 ]
  br label %3852
4175:
  %4176 = add i64 %3890, 4
  %4177 = inttoptr i64 %4176 to ptr
  store i32 0, ptr %4177, align 4
  %4178 = load i64, ptr %58, align 8
  %4179 = load i64, ptr %56, align 8
  %4180 = lshr i64 %3888, %4179
  %4181 = shl nuw nsw i64 %4180, 6
  %4182 = add i64 %4178, 16
  %4183 = add i64 %4182, %4181
  %4184 = inttoptr i64 %4183 to ptr
  %4185 = atomicrmw add ptr %4184, i64 1 acq_rel, align 8
  br label %4198
4186:
  %4187 = load i64, ptr %45, align 8
  %4188 = add nsw i64 %3879, 8
  %4189 = sub i64 %4188, %4187
  %4190 = load i64, ptr %46, align 8
  %4191 = shl i64 64, %4190
  %4192 = add nsw i64 %4191, -1
  %4193 = and i64 %4192, %4189
  %4194 = add nsw i64 %4193, %4187
  %4195 = inttoptr i64 %4194 to ptr
  %4196 = load atomic i64, ptr %4195 acquire, align 8
  %4197 = icmp eq i64 %4196, 0
  br i1 %4197, label %3857, label %3876
4198:
  %4199 = add nsw i64 %3815, 1
  %4200 = and i64 %4199, %4227
  %4201 = icmp eq i64 %4200, 0
  br i1 %4201, label %4202, label %4210
4202:
  %4203 = load i64, ptr %58, align 8
  %4204 = load i64, ptr %56, align 8
  %4205 = ashr i64 %3815, %4204
  %4206 = shl nsw i64 %4205, 6
  %4207 = add i64 %4203, 8
  %4208 = add i64 %4207, %4206
  %4209 = inttoptr i64 %4208 to ptr
  store i64 %2174, ptr %4209, align 8
  br label %4210
4210:
  %4211 = phi i64 [ -1, %4202 ], [ %4199, %4198 ], [ %3815, %4060 ], [ %3815, %3998 ], [ %3815, %4001 ], [ %3815, %4165 ]
  %4212 = icmp eq i64 %3793, 0
  br i1 %4212, label %4213, label %3787
4213:
  %4214 = phi i64 [ %3776, %3785 ], [ %3776, %3775 ], [ %4211, %4210 ]
  %4215 = icmp sgt i64 %3777, 1
  br i1 %4215, label %3775, label %4216
4216:
  %4217 = phi i64 [ %2797, %4219 ], [ %2797, %3774 ], [ %4214, %4213 ]
  %4218 = icmp sgt i64 %4217, -1
  br i1 %4218, label %4277, label %4288
4219:
  %4220 = urem i64 %2798, 60
  %4221 = icmp ne i64 %4220, 0
  %4222 = udiv i64 %2798, 60
  %4223 = zext i1 %4221 to i64
  %4224 = add nuw nsw i64 %4222, %4223
  %4225 = icmp eq i64 %4224, 0
  br i1 %4225, label %4216, label %4226
4226:
  %4227 = add nsw i64 %2174, -1
  br label %3775
4228:
  %4229 = phi i64 [ %4275, %4228 ], [ 0, %3775 ]
  %4230 = phi i64 [ %4232, %4228 ], [ %3783, %3775 ]
  %4231 = phi i64 [ %4233, %4228 ], [ %3778, %3775 ]
  %4232 = add nsw i64 %4230, -1
  %4233 = add i64 %4231, 1
  %4234 = shl i64 %4231, 3
  %4235 = add i64 %4234, %2171
  %4236 = inttoptr i64 %4235 to ptr
  %4237 = load i64, ptr %4236, align 8
  %4238 = and i64 %4237, -2
  %4239 = shl i64 %4231, 2
  %4240 = add i64 %4239, %2170
  %4241 = inttoptr i64 %4240 to ptr
  %4242 = load i32, ptr %4241, align 4
  %4243 = shl i64 %4237, 3
  %4244 = and i64 %4243, 8
  %4245 = sub nsw i64 %4238, %4244
  %4246 = inttoptr i64 %4245 to ptr
  %4247 = load i32, ptr %4246, align 4
  %4248 = icmp ult i32 %4242, %4247
  %4249 = and i64 %4237, 1
  %4250 = select i1 %4248, i64 %4249, i64 0
  %4251 = icmp eq i64 %4238, %2168
  %4252 = mul nsw i64 %4231, 24
  %4253 = add nsw i64 %4252, %2169
  %4254 = inttoptr i64 %4238 to ptr
  %4255 = load <2 x i64>, ptr %4254, align 8
  %4256 = inttoptr i64 %4253 to ptr
  %4257 = load <2 x i64>, ptr %4256, align 8
  %4258 = icmp ne <2 x i64> %4255, %4257
  %4259 = bitcast <2 x i1> %4258 to i2
  %4260 = add i64 %4238, 16
  %4261 = inttoptr i64 %4260 to ptr
  %4262 = load i64, ptr %4261, align 8
  %4263 = add i64 %4253, 16
  %4264 = inttoptr i64 %4263 to ptr
  %4265 = load i64, ptr %4264, align 8
  %4266 = icmp ne i64 %4262, %4265
  %4267 = zext i1 %4266 to i2
  %4268 = or i2 %4267, %4259
  %4269 = icmp ne i2 %4268, 0
  %4270 = or i1 %4251, %4269
  %4271 = zext i1 %4270 to i64
  %4272 = or i64 %4250, %4271
  %4273 = sub nsw i64 %4231, %3778
  %4274 = shl nuw i64 %4272, %4273
  %4275 = or i64 %4274, %4229
  %4276 = icmp samesign ugt i64 %4230, 1
  br i1 %4276, label %4228, label %3785
4277:
  %4278 = phi i64 [ %3723, %3722 ], [ %3237, %3236 ], [ %2741, %2740 ], [ %4217, %4216 ]
  %4279 = load i64, ptr %58, align 8
  %4280 = load i64, ptr %56, align 8
  %4281 = lshr i64 %4278, %4280
  %4282 = shl nsw i64 %4281, 6
  %4283 = add nsw i64 %2174, -1
  %4284 = and i64 %4278, %4283
  %4285 = add i64 %4279, 8
  %4286 = add i64 %4285, %4282
  %4287 = inttoptr i64 %4286 to ptr
  store i64 %4284, ptr %4287, align 8
  br label %4288
4288:
  %4289 = phi i64 [ %3723, %3722 ], [ %2741, %2740 ], [ %3237, %3236 ], [ %4217, %4216 ], [ %4278, %4277 ]
  store i64 %4289, ptr %18, align 8
  %4290 = icmp eq i64 %1915, 0
  br i1 %4290, label %70, label %78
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
declare i64 @llvm.umin.i64(i64, i64)
declare i64 @llvm.vector.reduce.add.v4i64(<4 x i64>)
