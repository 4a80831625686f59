; made from 2b8e49304dd4493d68c30cb714825dc7f09cc699fdf58c05df7a1563ed21fff8
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
define noundef i64 @offer(i64 %0) nounwind {
  %2 = add i64 %0, 40
  %3 = inttoptr i64 %2 to ptr
  %4 = load i64, ptr %3, align 8
  %5 = icmp eq i64 %4, 0
  br i1 %5, label %6, label %502
6:
  %7 = add i64 %0, 512
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = add i64 %9, 16
  %11 = inttoptr i64 %10 to ptr
  %12 = load i64, ptr %11, align 8
  %13 = add i64 %0, 200
  %14 = inttoptr i64 %13 to ptr
  %15 = load i64, ptr %14, align 8
  %16 = add i64 %0, 176
  %17 = inttoptr i64 %16 to ptr
  %18 = load i64, ptr %17, align 8
  %19 = inttoptr i64 %12 to ptr
  %20 = load i64, ptr %19, align 8
  %21 = add i64 %20, 32
  %22 = inttoptr i64 %21 to ptr
  %23 = load i64, ptr %22, align 8
  %24 = add i64 %23, 328
  %25 = inttoptr i64 %24 to ptr
  %26 = load atomic i64, ptr %25 acquire, align 8
  %27 = add i64 %12, 256
  %28 = inttoptr i64 %27 to ptr
  %29 = load i64, ptr %28, align 8
  %30 = add nsw i64 %29, 1
  store i64 %30, ptr %28, align 8
  %31 = add i64 %12, 104
  %32 = inttoptr i64 %31 to ptr
  %33 = load i64, ptr %32, align 8
  %34 = icmp slt i64 %29, %33
  br i1 %34, label %41, label %35
35:
  %36 = add i64 %12, 272
  %37 = inttoptr i64 %36 to ptr
  store i64 4, ptr %37, align 8
  %38 = load i64, ptr %19, align 8
  %39 = add i64 %38, 40
  %40 = inttoptr i64 %39 to ptr
  store i64 4, ptr %40, align 8
  br label %502
41:
  %42 = icmp eq i64 %15, 0
  br i1 %42, label %56, label %43
43:
  %44 = add i64 %12, 304
  %45 = inttoptr i64 %44 to ptr
  %46 = load i64, ptr %45, align 8
  %47 = add nsw i64 %46, %30
  %48 = add i64 %12, 152
  %49 = inttoptr i64 %48 to ptr
  %50 = load i64, ptr %49, align 8
  %51 = tail call i64 @llvm.smin.i64(i64 %47, i64 1073741823)
  %52 = shl i64 %51, 1
  %53 = and i64 %52, 4294967294
  %54 = or disjoint i64 %53, 1
  %55 = inttoptr i64 %50 to ptr
  store i64 %54, ptr %55, align 8
  br label %56
56:
  %57 = phi i64 [ 288, %43 ], [ 280, %41 ]
  %58 = load i64, ptr %19, align 8
  %59 = add i64 %58, 200
  %60 = inttoptr i64 %59 to ptr
  %61 = load i64, ptr %60, align 8
  %62 = add i64 %58, 176
  %63 = inttoptr i64 %62 to ptr
  %64 = load i64, ptr %63, align 8
  %65 = add i64 %12, 160
  %66 = inttoptr i64 %65 to ptr
  %67 = load i64, ptr %66, align 8
  %68 = inttoptr i64 %67 to ptr
  %69 = load i64, ptr %68, align 8
  %70 = add i64 %12, 232
  %71 = inttoptr i64 %70 to ptr
  %72 = load i64, ptr %71, align 8
  %73 = add i64 %72, 16
  %74 = inttoptr i64 %73 to ptr
  %75 = load i64, ptr %74, align 8
  store i64 %75, ptr %68, align 8
  %76 = add i64 %12, 200
  %77 = inttoptr i64 %76 to ptr
  %78 = load i64, ptr %77, align 8
  %79 = add i64 %72, 8
  %80 = inttoptr i64 %79 to ptr
  %81 = load i64, ptr %80, align 8
  %82 = shl i64 %81, 3
  %83 = add i64 %82, %78
  %84 = inttoptr i64 %83 to ptr
  %85 = load i64, ptr %84, align 8
  %86 = add nsw i64 %85, 1
  store i64 %86, ptr %84, align 8
  %87 = add i64 %58, 184
  %88 = inttoptr i64 %87 to ptr
  %89 = load i64, ptr %88, align 8
  %90 = add i64 %58, 56
  %91 = inttoptr i64 %90 to ptr
  store i64 %64, ptr %91, align 8
  %92 = add i64 %58, 64
  %93 = inttoptr i64 %92 to ptr
  store i64 %89, ptr %93, align 8
  %94 = load i64, ptr %19, align 8
  %95 = add i64 %94, 32
  %96 = inttoptr i64 %95 to ptr
  %97 = load i64, ptr %96, align 8
  %98 = add i64 %97, 272
  %99 = inttoptr i64 %98 to ptr
  %100 = load atomic i64, ptr %99 acquire, align 8
  %101 = icmp eq i64 %100, 0
  br i1 %101, label %126, label %113
102:
  store i64 %61, ptr %91, align 8
  store i64 %64, ptr %93, align 8
  br label %103
103:
  br i1 %127, label %154, label %104
104:
  %105 = load i64, ptr %19, align 8
  %106 = add i64 %105, 32
  %107 = inttoptr i64 %106 to ptr
  %108 = load i64, ptr %107, align 8
  %109 = add i64 %108, %57
  %110 = inttoptr i64 %109 to ptr
  %111 = load atomic i64, ptr %110 acquire, align 8
  %112 = icmp eq i64 %111, 0
  br i1 %112, label %160, label %141
113:
  %114 = add i64 %58, 88
  %115 = inttoptr i64 %114 to ptr
  %116 = load i64, ptr %115, align 8
  %117 = inttoptr i64 %116 to ptr
  %118 = tail call i64 %117(i64 %58, i64 %100)
  %119 = and i64 %118, -257
  %120 = icmp eq i64 %119, 2
  br i1 %120, label %124, label %121
121:
  %122 = add i64 %58, 40
  %123 = inttoptr i64 %122 to ptr
  store i64 2, ptr %123, align 8
  br label %124
124:
  %125 = icmp ne i64 %118, 258
  br label %126
126:
  %127 = phi i1 [ %125, %124 ], [ false, %56 ]
  %128 = load i64, ptr %66, align 8
  %129 = inttoptr i64 %128 to ptr
  store i64 %69, ptr %129, align 8
  %130 = load i64, ptr %77, align 8
  %131 = load i64, ptr %71, align 8
  %132 = add i64 %131, 8
  %133 = inttoptr i64 %132 to ptr
  %134 = load i64, ptr %133, align 8
  %135 = shl i64 %134, 3
  %136 = add i64 %135, %130
  %137 = inttoptr i64 %136 to ptr
  %138 = load i64, ptr %137, align 8
  %139 = add nsw i64 %138, -1
  store i64 %139, ptr %137, align 8
  %140 = icmp eq i64 %61, 0
  br i1 %140, label %103, label %102
141:
  %142 = add i64 %58, 88
  %143 = inttoptr i64 %142 to ptr
  %144 = load i64, ptr %143, align 8
  %145 = inttoptr i64 %144 to ptr
  %146 = tail call i64 %145(i64 %58, i64 %111)
  %147 = and i64 %146, -257
  %148 = icmp eq i64 %147, 2
  br i1 %148, label %152, label %149
149:
  %150 = add i64 %58, 40
  %151 = inttoptr i64 %150 to ptr
  store i64 2, ptr %151, align 8
  br label %152
152:
  %153 = icmp eq i64 %146, 258
  br i1 %153, label %160, label %154
154:
  %155 = add i64 %12, 272
  %156 = inttoptr i64 %155 to ptr
  store i64 5, ptr %156, align 8
  %157 = load i64, ptr %19, align 8
  %158 = add i64 %157, 40
  %159 = inttoptr i64 %158 to ptr
  store i64 4, ptr %159, align 8
  br label %502
160:
  %161 = load i64, ptr %19, align 8
  %162 = add i64 %161, 200
  %163 = inttoptr i64 %162 to ptr
  %164 = load i64, ptr %163, align 8
  %165 = add i64 %161, 176
  %166 = inttoptr i64 %165 to ptr
  %167 = load i64, ptr %166, align 8
  %168 = load i64, ptr %66, align 8
  %169 = inttoptr i64 %168 to ptr
  %170 = load i64, ptr %169, align 8
  %171 = load i64, ptr %71, align 8
  %172 = add i64 %171, 16
  %173 = inttoptr i64 %172 to ptr
  %174 = load i64, ptr %173, align 8
  store i64 %174, ptr %169, align 8
  %175 = load i64, ptr %77, align 8
  %176 = add i64 %171, 8
  %177 = inttoptr i64 %176 to ptr
  %178 = load i64, ptr %177, align 8
  %179 = shl i64 %178, 3
  %180 = add i64 %179, %175
  %181 = inttoptr i64 %180 to ptr
  %182 = load i64, ptr %181, align 8
  %183 = add nsw i64 %182, 1
  store i64 %183, ptr %181, align 8
  %184 = add i64 %161, 184
  %185 = inttoptr i64 %184 to ptr
  %186 = load i64, ptr %185, align 8
  %187 = add i64 %161, 56
  %188 = inttoptr i64 %187 to ptr
  store i64 %167, ptr %188, align 8
  %189 = add i64 %161, 64
  %190 = inttoptr i64 %189 to ptr
  store i64 %186, ptr %190, align 8
  %191 = load i64, ptr %19, align 8
  %192 = add i64 %191, 32
  %193 = inttoptr i64 %192 to ptr
  %194 = load i64, ptr %193, align 8
  %195 = add i64 %194, 296
  %196 = inttoptr i64 %195 to ptr
  %197 = load atomic i64, ptr %196 acquire, align 8
  %198 = icmp eq i64 %197, 0
  br i1 %198, label %224, label %211
199:
  store i64 %164, ptr %188, align 8
  store i64 %167, ptr %190, align 8
  br label %200
200:
  %201 = or i1 %42, %225
  br i1 %201, label %252, label %202
202:
  %203 = load i64, ptr %19, align 8
  %204 = add i64 %203, 32
  %205 = inttoptr i64 %204 to ptr
  %206 = load i64, ptr %205, align 8
  %207 = add i64 %206, 304
  %208 = inttoptr i64 %207 to ptr
  %209 = load atomic i64, ptr %208 acquire, align 8
  %210 = icmp eq i64 %209, 0
  br i1 %210, label %263, label %239
211:
  %212 = add i64 %161, 88
  %213 = inttoptr i64 %212 to ptr
  %214 = load i64, ptr %213, align 8
  %215 = inttoptr i64 %214 to ptr
  %216 = tail call i64 %215(i64 %161, i64 %197)
  %217 = and i64 %216, -257
  %218 = icmp eq i64 %217, 2
  br i1 %218, label %222, label %219
219:
  %220 = add i64 %161, 40
  %221 = inttoptr i64 %220 to ptr
  store i64 2, ptr %221, align 8
  br label %222
222:
  %223 = icmp ne i64 %216, 258
  br label %224
224:
  %225 = phi i1 [ %223, %222 ], [ false, %160 ]
  %226 = load i64, ptr %66, align 8
  %227 = inttoptr i64 %226 to ptr
  store i64 %170, ptr %227, align 8
  %228 = load i64, ptr %77, align 8
  %229 = load i64, ptr %71, align 8
  %230 = add i64 %229, 8
  %231 = inttoptr i64 %230 to ptr
  %232 = load i64, ptr %231, align 8
  %233 = shl i64 %232, 3
  %234 = add i64 %233, %228
  %235 = inttoptr i64 %234 to ptr
  %236 = load i64, ptr %235, align 8
  %237 = add nsw i64 %236, -1
  store i64 %237, ptr %235, align 8
  %238 = icmp eq i64 %164, 0
  br i1 %238, label %200, label %199
239:
  %240 = add i64 %161, 88
  %241 = inttoptr i64 %240 to ptr
  %242 = load i64, ptr %241, align 8
  %243 = inttoptr i64 %242 to ptr
  %244 = tail call i64 %243(i64 %161, i64 %209)
  %245 = and i64 %244, -257
  %246 = icmp eq i64 %245, 2
  br i1 %246, label %250, label %247
247:
  %248 = add i64 %161, 40
  %249 = inttoptr i64 %248 to ptr
  store i64 2, ptr %249, align 8
  br label %250
250:
  %251 = icmp eq i64 %244, 258
  br i1 %251, label %263, label %253
252:
  br i1 %225, label %253, label %262
253:
  %254 = load i64, ptr %3, align 8
  %255 = icmp eq i64 %254, 0
  br i1 %255, label %502, label %256
256:
  %257 = add i64 %12, 272
  %258 = inttoptr i64 %257 to ptr
  store i64 5, ptr %258, align 8
  %259 = load i64, ptr %19, align 8
  %260 = add i64 %259, 40
  %261 = inttoptr i64 %260 to ptr
  store i64 4, ptr %261, align 8
  br label %502
262:
  br i1 %42, label %367, label %263
263:
  %264 = add i64 %12, 96
  %265 = inttoptr i64 %264 to ptr
  %266 = load i64, ptr %265, align 8
  %267 = icmp eq i64 %266, 0
  br i1 %267, label %367, label %268
268:
  %269 = icmp sgt i64 %26, 3
  br i1 %269, label %270, label %341
270:
  %271 = tail call i64 @llvm.usub.sat.i64(i64 %26, i64 12)
  %272 = icmp samesign ult i64 %26, 13
  br i1 %272, label %306, label %273
273:
  %274 = phi i64 [ %304, %273 ], [ 0, %270 ]
  %275 = phi i64 [ %303, %273 ], [ 0, %270 ]
  %276 = shl nsw i64 %274, 3
  %277 = add nsw i64 %276, %15
  %278 = add nsw i64 %276, %18
  %279 = inttoptr i64 %277 to ptr
  %280 = load <4 x i64>, ptr %279, align 8
  %281 = add i64 %277, 32
  %282 = inttoptr i64 %281 to ptr
  %283 = load <4 x i64>, ptr %282, align 8
  %284 = add i64 %277, 64
  %285 = inttoptr i64 %284 to ptr
  %286 = load <4 x i64>, ptr %285, align 8
  %287 = inttoptr i64 %278 to ptr
  %288 = load <4 x i64>, ptr %287, align 8
  %289 = add i64 %278, 32
  %290 = inttoptr i64 %289 to ptr
  %291 = load <4 x i64>, ptr %290, align 8
  %292 = add i64 %278, 64
  %293 = inttoptr i64 %292 to ptr
  %294 = load <4 x i64>, ptr %293, align 8
  %295 = icmp ne <4 x i64> %280, %288
  %296 = icmp ne <4 x i64> %283, %291
  %297 = or <4 x i1> %295, %296
  %298 = icmp ne <4 x i64> %286, %294
  %299 = or <4 x i1> %297, %298
  %300 = bitcast <4 x i1> %299 to i4
  %301 = icmp ne i4 %300, 0
  %302 = zext i1 %301 to i64
  %303 = or i64 %275, %302
  %304 = add nuw nsw i64 %274, 12
  %305 = icmp slt i64 %304, %271
  br i1 %305, label %273, label %306
306:
  %307 = phi i64 [ 0, %270 ], [ %303, %273 ]
  %308 = shl nsw i64 %271, 3
  %309 = add nsw i64 %308, %15
  %310 = add nsw i64 %308, %18
  %311 = sub nsw i64 %26, %271
  %312 = add nsw i64 %311, -4
  %313 = inttoptr i64 %309 to ptr
  %314 = load <4 x i64>, ptr %313, align 8
  %315 = shl i64 %312, 2
  %316 = and i64 %315, -8
  %317 = add i64 %316, %309
  %318 = inttoptr i64 %317 to ptr
  %319 = load <4 x i64>, ptr %318, align 8
  %320 = shl i64 %312, 3
  %321 = add i64 %320, %309
  %322 = inttoptr i64 %321 to ptr
  %323 = load <4 x i64>, ptr %322, align 8
  %324 = inttoptr i64 %310 to ptr
  %325 = load <4 x i64>, ptr %324, align 8
  %326 = add i64 %316, %310
  %327 = inttoptr i64 %326 to ptr
  %328 = load <4 x i64>, ptr %327, align 8
  %329 = add i64 %320, %310
  %330 = inttoptr i64 %329 to ptr
  %331 = load <4 x i64>, ptr %330, align 8
  %332 = icmp ne <4 x i64> %314, %325
  %333 = icmp ne <4 x i64> %319, %328
  %334 = or <4 x i1> %332, %333
  %335 = icmp ne <4 x i64> %323, %331
  %336 = or <4 x i1> %334, %335
  %337 = bitcast <4 x i1> %336 to i4
  %338 = icmp ne i4 %337, 0
  %339 = zext i1 %338 to i64
  %340 = or i64 %307, %339
  br label %496
341:
  %342 = and i64 %26, 2
  %343 = icmp eq i64 %342, 0
  br i1 %343, label %352, label %344
344:
  %345 = inttoptr i64 %15 to ptr
  %346 = load <2 x i64>, ptr %345, align 8
  %347 = inttoptr i64 %18 to ptr
  %348 = load <2 x i64>, ptr %347, align 8
  %349 = icmp ne <2 x i64> %346, %348
  %350 = bitcast <2 x i1> %349 to i2
  %351 = zext i2 %350 to i64
  br label %352
352:
  %353 = phi i64 [ 16, %344 ], [ 0, %341 ]
  %354 = phi i64 [ %351, %344 ], [ 0, %341 ]
  %355 = and i64 %26, 1
  %356 = icmp eq i64 %355, 0
  br i1 %356, label %496, label %357
357:
  %358 = add i64 %353, %15
  %359 = inttoptr i64 %358 to ptr
  %360 = load i64, ptr %359, align 8
  %361 = add i64 %353, %18
  %362 = inttoptr i64 %361 to ptr
  %363 = load i64, ptr %362, align 8
  %364 = icmp ne i64 %360, %363
  %365 = zext i1 %364 to i64
  %366 = or i64 %354, %365
  br label %496
367:
  %368 = add i64 %12, 264
  %369 = inttoptr i64 %368 to ptr
  %370 = load i64, ptr %369, align 8
  %371 = add i64 %12, 240
  %372 = inttoptr i64 %371 to ptr
  %373 = load i64, ptr %372, align 8
  %374 = icmp eq i64 %373, 0
  br i1 %374, label %417, label %375
375:
  %376 = add i64 %12, 48
  %377 = inttoptr i64 %376 to ptr
  %378 = load i64, ptr %377, align 8
  %379 = shl nsw i64 %26, 3
  %380 = mul nsw i64 %379, %370
  %381 = add nsw i64 %378, %380
  %382 = icmp sgt i64 %26, 3
  br i1 %382, label %383, label %394
383:
  %384 = phi i64 [ %391, %383 ], [ 0, %375 ]
  %385 = shl nsw i64 %384, 3
  %386 = add nsw i64 %385, %18
  %387 = add nsw i64 %385, %381
  %388 = inttoptr i64 %386 to ptr
  %389 = load <4 x i64>, ptr %388, align 8
  %390 = inttoptr i64 %387 to ptr
  store <4 x i64> %389, ptr %390, align 8
  %391 = add nuw nsw i64 %384, 4
  %392 = add nuw nsw i64 %384, 8
  %393 = icmp sgt i64 %392, %26
  br i1 %393, label %394, label %383
394:
  %395 = phi i64 [ 0, %375 ], [ %391, %383 ]
  %396 = and i64 %26, 2
  %397 = icmp eq i64 %396, 0
  br i1 %397, label %406, label %398
398:
  %399 = shl nsw i64 %395, 3
  %400 = add nsw i64 %399, %18
  %401 = add nsw i64 %399, %381
  %402 = inttoptr i64 %400 to ptr
  %403 = load <2 x i64>, ptr %402, align 8
  %404 = inttoptr i64 %401 to ptr
  store <2 x i64> %403, ptr %404, align 8
  %405 = add nsw i64 %395, 2
  br label %406
406:
  %407 = phi i64 [ %405, %398 ], [ %395, %394 ]
  %408 = and i64 %26, 1
  %409 = icmp eq i64 %408, 0
  br i1 %409, label %499, label %410
410:
  %411 = shl i64 %407, 3
  %412 = add i64 %411, %18
  %413 = inttoptr i64 %412 to ptr
  %414 = load i64, ptr %413, align 8
  %415 = add i64 %411, %381
  %416 = inttoptr i64 %415 to ptr
  store i64 %414, ptr %416, align 8
  br label %499
417:
  %418 = add i64 %0, 72
  %419 = inttoptr i64 %418 to ptr
  %420 = load i64, ptr %419, align 8
  %421 = tail call i64 @llvm.smax.i64(i64 %420, i64 1)
  %422 = tail call i64 @llvm.umin.i64(i64 %421, i64 1073741823)
  %423 = add nsw i64 %422, %370
  store i64 %423, ptr %369, align 8
  %424 = icmp eq i64 %370, 0
  br i1 %424, label %445, label %425
425:
  %426 = add i64 %12, 184
  %427 = inttoptr i64 %426 to ptr
  %428 = load i64, ptr %427, align 8
  %429 = add nsw i64 %428, -7046029254386353131
  store i64 %429, ptr %427, align 8
  %430 = lshr i64 %429, 32
  %431 = xor i64 %430, %429
  %432 = mul i64 %431, -2960836687051489901
  %433 = lshr i64 %432, 32
  %434 = xor i64 %433, %432
  %435 = mul i64 %434, -2960836687051489901
  %436 = lshr i64 %435, 43
  %437 = lshr i64 %435, 11
  %438 = xor i64 %436, %437
  %439 = uitofp nneg i64 %438 to double
  %440 = fmul double %439, 0x3CA0000000000000
  %441 = sitofp i64 %423 to double
  %442 = fmul double %440, %441
  %443 = fptosi double %442 to i64
  %444 = icmp sgt i64 %422, %443
  br i1 %444, label %445, label %484
445:
  %446 = add i64 %12, 248
  %447 = inttoptr i64 %446 to ptr
  %448 = load i64, ptr %447, align 8
  %449 = icmp sgt i64 %26, 3
  br i1 %449, label %450, label %461
450:
  %451 = phi i64 [ %458, %450 ], [ 0, %445 ]
  %452 = shl nsw i64 %451, 3
  %453 = add nsw i64 %452, %18
  %454 = add nsw i64 %452, %448
  %455 = inttoptr i64 %453 to ptr
  %456 = load <4 x i64>, ptr %455, align 8
  %457 = inttoptr i64 %454 to ptr
  store <4 x i64> %456, ptr %457, align 8
  %458 = add nuw nsw i64 %451, 4
  %459 = add nuw nsw i64 %451, 8
  %460 = icmp sgt i64 %459, %26
  br i1 %460, label %461, label %450
461:
  %462 = phi i64 [ 0, %445 ], [ %458, %450 ]
  %463 = and i64 %26, 2
  %464 = icmp eq i64 %463, 0
  br i1 %464, label %473, label %465
465:
  %466 = shl nsw i64 %462, 3
  %467 = add nsw i64 %466, %18
  %468 = add nsw i64 %466, %448
  %469 = inttoptr i64 %467 to ptr
  %470 = load <2 x i64>, ptr %469, align 8
  %471 = inttoptr i64 %468 to ptr
  store <2 x i64> %470, ptr %471, align 8
  %472 = add nsw i64 %462, 2
  br label %473
473:
  %474 = phi i64 [ %472, %465 ], [ %462, %461 ]
  %475 = and i64 %26, 1
  %476 = icmp eq i64 %475, 0
  br i1 %476, label %484, label %477
477:
  %478 = shl i64 %474, 3
  %479 = add i64 %478, %18
  %480 = inttoptr i64 %479 to ptr
  %481 = load i64, ptr %480, align 8
  %482 = add i64 %478, %448
  %483 = inttoptr i64 %482 to ptr
  store i64 %481, ptr %483, align 8
  br label %484
484:
  %485 = add i64 %12, 88
  %486 = inttoptr i64 %485 to ptr
  %487 = load i64, ptr %486, align 8
  %488 = icmp ne i64 %487, 0
  %489 = or i1 %42, %488
  br i1 %489, label %490, label %502
490:
  %491 = add i64 %12, 272
  %492 = inttoptr i64 %491 to ptr
  store i64 1, ptr %492, align 8
  %493 = load i64, ptr %19, align 8
  %494 = add i64 %493, 40
  %495 = inttoptr i64 %494 to ptr
  store i64 4, ptr %495, align 8
  br label %502
496:
  %497 = phi i64 [ %340, %306 ], [ %366, %357 ], [ %354, %352 ]
  %498 = icmp eq i64 %497, 0
  br i1 %498, label %502, label %367
499:
  %500 = load i64, ptr %369, align 8
  %501 = add nsw i64 %500, 1
  store i64 %501, ptr %369, align 8
  br label %502
502:
  ret i64 0
}
define internal fastcc void @0(ptr noalias nonnull writeonly %0, i64 %1, i64 %2) nounwind {
  %4 = inttoptr i64 %1 to ptr
  %5 = load i64, ptr %4, align 8
  %6 = add i64 %1, 8
  %7 = inttoptr i64 %6 to ptr
  %8 = load i64, ptr %7, align 8
  %9 = add i64 %1, 16
  %10 = inttoptr i64 %9 to ptr
  %11 = load i64, ptr %10, align 8
  %12 = shl i64 %2, 3
  %13 = mul i64 %12, %11
  %14 = add nsw i64 %13, %8
  %15 = add i64 %1, 232
  %16 = inttoptr i64 %15 to ptr
  store i64 %14, ptr %16, align 8
  %17 = add i64 %1, 216
  %18 = inttoptr i64 %17 to ptr
  %19 = load i64, ptr %18, align 8
  %20 = add i64 %1, 224
  %21 = inttoptr i64 %20 to ptr
  %22 = load i64, ptr %21, align 8
  %23 = shl nsw i64 %22, 4
  %24 = add nsw i64 %23, %19
  %25 = inttoptr i64 %24 to ptr
  store i64 %2, ptr %25, align 8
  %26 = add i64 %5, 512
  %27 = inttoptr i64 %26 to ptr
  %28 = load i64, ptr %27, align 8
  %29 = inttoptr i64 %28 to ptr
  %30 = load i64, ptr %29, align 8
  %31 = add i64 %24, 8
  %32 = inttoptr i64 %31 to ptr
  store i64 %30, ptr %32, align 8
  %33 = load i64, ptr %21, align 8
  %34 = add nsw i64 %33, 1
  store i64 %34, ptr %21, align 8
  %35 = add i64 %14, 24
  %36 = inttoptr i64 %35 to ptr
  %37 = load i64, ptr %36, align 8
  %38 = icmp slt i64 %37, 1
  br i1 %38, label %42, label %39
39:
  %40 = add i64 %14, 32
  %41 = add i64 %14, 40
  br label %195
42:
  %43 = add i64 %1, 184
  %44 = inttoptr i64 %43 to ptr
  %45 = load i64, ptr %44, align 8
  %46 = load i64, ptr %4, align 8
  %47 = add i64 %46, 40
  %48 = inttoptr i64 %47 to ptr
  store i64 0, ptr %48, align 8
  %49 = add i64 %46, 112
  %50 = inttoptr i64 %49 to ptr
  %51 = load i64, ptr %50, align 8
  %52 = add i64 %46, 48
  %53 = inttoptr i64 %52 to ptr
  store i64 %51, ptr %53, align 8
  %54 = tail call ptr @llvm.frameaddress.p0(i32 0)
  %55 = ptrtoint ptr %54 to i64
  %56 = add i64 %46, 32
  %57 = inttoptr i64 %56 to ptr
  %58 = load i64, ptr %57, align 8
  %59 = add i64 %58, 168
  %60 = inttoptr i64 %59 to ptr
  %61 = load i64, ptr %60, align 8
  %62 = sub nsw i64 %55, %61
  %63 = add i64 %46, 128
  %64 = inttoptr i64 %63 to ptr
  store i64 %62, ptr %64, align 8
  %65 = add i64 %46, 72
  %66 = inttoptr i64 %65 to ptr
  store i64 1, ptr %66, align 8
  %67 = add i64 %1, 256
  %68 = inttoptr i64 %67 to ptr
  store i64 0, ptr %68, align 8
  %69 = add i64 %1, 264
  %70 = inttoptr i64 %69 to ptr
  store i64 0, ptr %70, align 8
  %71 = add i64 %1, 272
  %72 = inttoptr i64 %71 to ptr
  store i64 1, ptr %72, align 8
  %73 = add i64 %1, 304
  %74 = inttoptr i64 %73 to ptr
  %75 = load i64, ptr %74, align 8
  %76 = add i64 %1, 152
  %77 = inttoptr i64 %76 to ptr
  %78 = load i64, ptr %77, align 8
  %79 = tail call i64 @llvm.smin.i64(i64 %75, i64 1073741823)
  %80 = shl i64 %79, 1
  %81 = and i64 %80, 4294967294
  %82 = or disjoint i64 %81, 1
  %83 = inttoptr i64 %78 to ptr
  store i64 %82, ptr %83, align 8
  %84 = inttoptr i64 %14 to ptr
  %85 = load i64, ptr %84, align 8
  %86 = add i64 %5, 88
  %87 = inttoptr i64 %86 to ptr
  %88 = load i64, ptr %87, align 8
  %89 = inttoptr i64 %88 to ptr
  %90 = tail call i64 %89(i64 %5, i64 %85)
  %91 = add i64 %5, 40
  %92 = inttoptr i64 %91 to ptr
  %93 = load i64, ptr %92, align 8
  %94 = icmp ne i64 %93, 0
  %95 = and i64 %93, 4
  %96 = icmp eq i64 %95, 0
  %97 = and i1 %94, %96
  br i1 %97, label %98, label %149
98:
  %99 = load i64, ptr %4, align 8
  %100 = add i64 %99, 32
  %101 = inttoptr i64 %100 to ptr
  %102 = load i64, ptr %101, align 8
  %103 = add i64 %102, 64
  %104 = inttoptr i64 %103 to ptr
  %105 = load atomic i64, ptr %104 acquire, align 8
  %106 = icmp eq i64 %105, 0
  br i1 %106, label %107, label %149
107:
  store i64 %45, ptr %44, align 8
  %108 = load i64, ptr %4, align 8
  %109 = add i64 %108, 40
  %110 = inttoptr i64 %109 to ptr
  store i64 0, ptr %110, align 8
  %111 = add i64 %108, 112
  %112 = inttoptr i64 %111 to ptr
  %113 = load i64, ptr %112, align 8
  %114 = add i64 %108, 48
  %115 = inttoptr i64 %114 to ptr
  store i64 %113, ptr %115, align 8
  %116 = add i64 %108, 32
  %117 = inttoptr i64 %116 to ptr
  %118 = load i64, ptr %117, align 8
  %119 = add i64 %118, 168
  %120 = inttoptr i64 %119 to ptr
  %121 = load i64, ptr %120, align 8
  %122 = sub nsw i64 %55, %121
  %123 = add i64 %108, 128
  %124 = inttoptr i64 %123 to ptr
  store i64 %122, ptr %124, align 8
  %125 = add i64 %108, 72
  %126 = inttoptr i64 %125 to ptr
  store i64 1, ptr %126, align 8
  store i64 0, ptr %68, align 8
  store i64 0, ptr %70, align 8
  store i64 1, ptr %72, align 8
  %127 = load i64, ptr %74, align 8
  %128 = load i64, ptr %77, align 8
  %129 = tail call i64 @llvm.smin.i64(i64 %127, i64 1073741823)
  %130 = shl i64 %129, 1
  %131 = and i64 %130, 4294967294
  %132 = or disjoint i64 %131, 1
  %133 = inttoptr i64 %128 to ptr
  store i64 %132, ptr %133, align 8
  %134 = load i64, ptr %4, align 8
  %135 = add i64 %134, 32
  %136 = inttoptr i64 %135 to ptr
  %137 = load i64, ptr %136, align 8
  %138 = add i64 %137, 248
  %139 = inttoptr i64 %138 to ptr
  %140 = load atomic i64, ptr %139 acquire, align 8
  %141 = inttoptr i64 %140 to ptr
  %142 = tail call i64 %141(i64 %5)
  %143 = load i64, ptr %92, align 8
  %144 = icmp eq i64 %143, 2
  br i1 %144, label %145, label %149
145:
  store i64 5, ptr %72, align 8
  %146 = load i64, ptr %4, align 8
  %147 = add i64 %146, 40
  %148 = inttoptr i64 %147 to ptr
  store i64 4, ptr %148, align 8
  br label %149
149:
  %150 = load i64, ptr %4, align 8
  %151 = add i64 %150, 32
  %152 = inttoptr i64 %151 to ptr
  %153 = load i64, ptr %152, align 8
  %154 = add i64 %153, 64
  %155 = inttoptr i64 %154 to ptr
  %156 = load atomic i64, ptr %155 acquire, align 8
  %157 = icmp eq i64 %156, 0
  br i1 %157, label %158, label %167
158:
  %159 = load i64, ptr %4, align 8
  %160 = add i64 %159, 32
  %161 = inttoptr i64 %160 to ptr
  %162 = load i64, ptr %161, align 8
  %163 = add i64 %162, 144
  %164 = inttoptr i64 %163 to ptr
  %165 = load atomic i64, ptr %164 acquire, align 8
  %166 = icmp eq i64 %165, 0
  br i1 %166, label %169, label %167
167:
  %168 = phi i64 [ 3, %149 ], [ 3, %158 ], [ %189, %194 ], [ 0, %191 ]
  store i64 %168, ptr %0, align 8
  ret void
169:
  %170 = load i64, ptr %68, align 8
  %171 = load i64, ptr %74, align 8
  %172 = add nsw i64 %171, %170
  store i64 %172, ptr %74, align 8
  %173 = load i64, ptr %68, align 8
  %174 = icmp eq i64 %173, 0
  br i1 %174, label %188, label %175
175:
  %176 = load i64, ptr %70, align 8
  %177 = icmp eq i64 %176, 0
  br i1 %177, label %178, label %188
178:
  %179 = add i64 %1, 288
  %180 = inttoptr i64 %179 to ptr
  %181 = load i64, ptr %180, align 8
  %182 = add i64 %14, 8
  %183 = inttoptr i64 %182 to ptr
  %184 = load i64, ptr %183, align 8
  %185 = shl i64 %184, 3
  %186 = add i64 %185, %181
  %187 = inttoptr i64 %186 to ptr
  store i64 1, ptr %187, align 8
  br label %188
188:
  %189 = load i64, ptr %72, align 8
  %190 = icmp eq i64 %189, 1
  br i1 %190, label %191, label %194
191:
  %192 = load i64, ptr %70, align 8
  %193 = icmp eq i64 %192, 0
  br i1 %193, label %194, label %167
194:
  br label %167
195:
  %196 = phi i64 [ 0, %39 ], [ %197, %195 ]
  %197 = add nuw nsw i64 %196, 1
  %198 = shl i64 %196, 4
  %199 = add i64 %40, %198
  %200 = inttoptr i64 %199 to ptr
  %201 = load i64, ptr %200, align 8
  %202 = add i64 %41, %198
  %203 = inttoptr i64 %202 to ptr
  %204 = load i64, ptr %203, align 8
  %205 = shl i64 %201, 3
  %206 = add i64 %205, %5
  %207 = inttoptr i64 %206 to ptr
  store i64 %204, ptr %207, align 8
  %208 = icmp eq i64 %197, %37
  br i1 %208, label %42, label %195
}
declare ptr @llvm.frameaddress.p0(i32 immarg)
define i64 @list_initial(i64 %0) nounwind {
  %2 = alloca i64, align 8
  store i64 0, ptr %2, align 8
  %3 = inttoptr i64 %0 to ptr
  %4 = load i64, ptr %3, align 8
  %5 = add i64 %4, 176
  %6 = inttoptr i64 %5 to ptr
  %7 = load i64, ptr %6, align 8
  %8 = add i64 %0, 176
  %9 = inttoptr i64 %8 to ptr
  %10 = load i64, ptr %9, align 8
  %11 = icmp eq i64 %10, 0
  %12 = add i64 %4, 56
  %13 = inttoptr i64 %12 to ptr
  %14 = add i64 %4, 64
  %15 = inttoptr i64 %14 to ptr
  br i1 %11, label %22, label %16
16:
  %17 = add i64 %0, 192
  %18 = inttoptr i64 %17 to ptr
  %19 = load i64, ptr %18, align 8
  %20 = add i64 %4, 200
  %21 = inttoptr i64 %20 to ptr
  store i64 %19, ptr %21, align 8
  br label %28
22:
  %23 = add i64 %4, 200
  %24 = inttoptr i64 %23 to ptr
  store i64 0, ptr %24, align 8
  %25 = add i64 %4, 184
  %26 = inttoptr i64 %25 to ptr
  %27 = load i64, ptr %26, align 8
  br label %28
28:
  %29 = phi i64 [ %7, %22 ], [ %19, %16 ]
  %30 = phi i64 [ %27, %22 ], [ %7, %16 ]
  store i64 %29, ptr %13, align 8
  store i64 %30, ptr %15, align 8
  %31 = load i64, ptr %3, align 8
  %32 = add i64 %31, 32
  %33 = inttoptr i64 %32 to ptr
  %34 = load i64, ptr %33, align 8
  %35 = add i64 %34, 344
  %36 = inttoptr i64 %35 to ptr
  %37 = load atomic i64, ptr %36 acquire, align 8
  %38 = icmp eq i64 %37, 0
  br i1 %38, label %53, label %39
39:
  %40 = load i64, ptr %3, align 8
  %41 = add i64 %40, 32
  %42 = inttoptr i64 %41 to ptr
  %43 = load i64, ptr %42, align 8
  %44 = add i64 %43, 320
  %45 = inttoptr i64 %44 to ptr
  %46 = load atomic i64, ptr %45 acquire, align 8
  %47 = trunc i64 %10 to i32
  %48 = shl i32 %47, 1
  %49 = add i32 %48, 3
  %50 = shl i64 %46, 2
  %51 = add i64 %50, %7
  %52 = inttoptr i64 %51 to ptr
  store i32 %49, ptr %52, align 4
  br label %53
53:
  %54 = add i64 %0, 224
  %55 = inttoptr i64 %54 to ptr
  store i64 0, ptr %55, align 8
  store i64 0, ptr %2, align 8
  call fastcc void @0(ptr %2, i64 %0, i64 0)
  %56 = load i64, ptr %2, align 8
  ret i64 %56
}
define i64 @advance(i64 %0) nounwind {
  %2 = alloca i64, align 8
  %3 = alloca i64, align 8
  %4 = alloca i64, align 8
  %5 = add i64 %0, 168
  %6 = inttoptr i64 %5 to ptr
  %7 = add i64 %0, 128
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %6, align 8
  %10 = load atomic i64, ptr %8 acquire, align 8
  %11 = icmp slt i64 %9, %10
  br i1 %11, label %12, label %563
12:
  %13 = add i64 %0, 176
  %14 = inttoptr i64 %13 to ptr
  %15 = inttoptr i64 %0 to ptr
  %16 = add i64 %0, 224
  %17 = inttoptr i64 %16 to ptr
  %18 = add i64 %0, 72
  %19 = inttoptr i64 %18 to ptr
  %20 = add i64 %0, 192
  %21 = inttoptr i64 %20 to ptr
  %22 = add i64 %0, 32
  %23 = inttoptr i64 %22 to ptr
  %24 = add i64 %0, 208
  %25 = inttoptr i64 %24 to ptr
  %26 = add i64 %0, 304
  %27 = inttoptr i64 %26 to ptr
  %28 = add i64 %0, 40
  %29 = inttoptr i64 %28 to ptr
  %30 = add i64 %0, 184
  %31 = inttoptr i64 %30 to ptr
  %32 = add i64 %0, 24
  %33 = inttoptr i64 %32 to ptr
  %34 = add i64 %0, 80
  %35 = inttoptr i64 %34 to ptr
  %36 = add i64 %0, 64
  %37 = inttoptr i64 %36 to ptr
  %38 = add i64 %0, 136
  %39 = inttoptr i64 %38 to ptr
  %40 = add i64 %0, 120
  %41 = inttoptr i64 %40 to ptr
  %42 = add i64 %0, 144
  %43 = inttoptr i64 %42 to ptr
  %44 = add i64 %0, 200
  %45 = inttoptr i64 %44 to ptr
  %46 = add i64 %0, 56
  %47 = inttoptr i64 %46 to ptr
  %48 = add i64 %0, 48
  %49 = inttoptr i64 %48 to ptr
  %50 = add i64 %0, 248
  %51 = inttoptr i64 %50 to ptr
  %52 = add i64 %0, 8
  %53 = inttoptr i64 %52 to ptr
  %54 = add i64 %0, 232
  %55 = inttoptr i64 %54 to ptr
  %56 = add i64 %0, 160
  %57 = inttoptr i64 %56 to ptr
  %58 = add i64 %0, 280
  %59 = inttoptr i64 %58 to ptr
  %60 = add i64 %0, 296
  %61 = inttoptr i64 %60 to ptr
  %62 = add i64 %0, 112
  %63 = inttoptr i64 %62 to ptr
  br label %64
64:
  %65 = load i64, ptr %14, align 8
  %66 = load i64, ptr %15, align 8
  %67 = add i64 %66, 176
  %68 = inttoptr i64 %67 to ptr
  %69 = load i64, ptr %68, align 8
  %70 = icmp eq i64 %65, 0
  br i1 %70, label %75, label %71
71:
  %72 = load i64, ptr %21, align 8
  %73 = add i64 %66, 200
  %74 = inttoptr i64 %73 to ptr
  store i64 %72, ptr %74, align 8
  br label %81
75:
  %76 = add i64 %66, 200
  %77 = inttoptr i64 %76 to ptr
  store i64 0, ptr %77, align 8
  %78 = add i64 %66, 184
  %79 = inttoptr i64 %78 to ptr
  %80 = load i64, ptr %79, align 8
  br label %81
81:
  %82 = phi i64 [ %69, %75 ], [ %72, %71 ]
  %83 = phi i64 [ %80, %75 ], [ %69, %71 ]
  %84 = add i64 %66, 56
  %85 = inttoptr i64 %84 to ptr
  store i64 %82, ptr %85, align 8
  %86 = add i64 %66, 64
  %87 = inttoptr i64 %86 to ptr
  store i64 %83, ptr %87, align 8
  %88 = load i64, ptr %15, align 8
  %89 = add i64 %88, 32
  %90 = inttoptr i64 %89 to ptr
  %91 = load i64, ptr %90, align 8
  %92 = add i64 %91, 344
  %93 = inttoptr i64 %92 to ptr
  %94 = load atomic i64, ptr %93 acquire, align 8
  %95 = icmp eq i64 %94, 0
  br i1 %95, label %110, label %96
96:
  %97 = load i64, ptr %15, align 8
  %98 = add i64 %97, 32
  %99 = inttoptr i64 %98 to ptr
  %100 = load i64, ptr %99, align 8
  %101 = add i64 %100, 320
  %102 = inttoptr i64 %101 to ptr
  %103 = load atomic i64, ptr %102 acquire, align 8
  %104 = trunc i64 %65 to i32
  %105 = shl i32 %104, 1
  %106 = add i32 %105, 3
  %107 = shl i64 %103, 2
  %108 = add i64 %107, %69
  %109 = inttoptr i64 %108 to ptr
  store i32 %106, ptr %109, align 4
  br label %110
110:
  store i64 0, ptr %17, align 8
  %111 = load i64, ptr %19, align 8
  %112 = icmp sgt i64 %65, %111
  br i1 %112, label %511, label %113
113:
  br i1 %70, label %357, label %114
114:
  %115 = load i64, ptr %23, align 8
  %116 = load i64, ptr %25, align 8
  %117 = load i64, ptr %27, align 8
  %118 = icmp slt i64 %115, 1
  br i1 %118, label %241, label %333
119:
  %120 = icmp eq i64 %344, 0
  br i1 %120, label %241, label %121
121:
  %122 = inttoptr i64 %116 to ptr
  br label %123
123:
  %124 = phi i64 [ %162, %239 ], [ %344, %121 ]
  %125 = load i64, ptr %31, align 8
  %126 = add nsw i64 %125, -7046029254386353131
  store i64 %126, ptr %31, align 8
  %127 = lshr i64 %126, 32
  %128 = xor i64 %127, %126
  %129 = mul i64 %128, -2960836687051489901
  %130 = lshr i64 %129, 32
  %131 = xor i64 %130, %129
  %132 = mul i64 %131, -2960836687051489901
  %133 = lshr i64 %132, 43
  %134 = lshr i64 %132, 11
  %135 = xor i64 %133, %134
  %136 = uitofp nneg i64 %135 to double
  %137 = fmul double %136, 0x3CA0000000000000
  %138 = sitofp i64 %124 to double
  %139 = fmul double %137, %138
  %140 = fptosi double %139 to i64
  %141 = load i64, ptr %122, align 8
  %142 = icmp sgt i64 %141, %140
  br i1 %142, label %157, label %143
143:
  %144 = phi i64 [ %150, %143 ], [ %140, %123 ]
  %145 = phi i64 [ %151, %143 ], [ 0, %123 ]
  %146 = shl i64 %145, 3
  %147 = add i64 %146, %116
  %148 = inttoptr i64 %147 to ptr
  %149 = load i64, ptr %148, align 8
  %150 = sub nsw i64 %144, %149
  %151 = add nuw nsw i64 %145, 1
  %152 = shl i64 %151, 3
  %153 = add i64 %152, %116
  %154 = inttoptr i64 %153 to ptr
  %155 = load i64, ptr %154, align 8
  %156 = icmp slt i64 %150, %155
  br i1 %156, label %157, label %143
157:
  %158 = phi i64 [ 0, %123 ], [ %152, %143 ]
  %159 = add i64 %158, %116
  %160 = inttoptr i64 %159 to ptr
  %161 = load i64, ptr %160, align 8
  %162 = sub nsw i64 %124, %161
  store i64 0, ptr %160, align 8
  store i64 0, ptr %4, align 8
  %163 = load i64, ptr %33, align 8
  %164 = add i64 %163, %158
  %165 = inttoptr i64 %164 to ptr
  %166 = load i64, ptr %165, align 8
  %167 = add i64 %164, 8
  %168 = inttoptr i64 %167 to ptr
  %169 = load i64, ptr %168, align 8
  %170 = sub i64 %169, %166
  %171 = load i64, ptr %31, align 8
  %172 = add nsw i64 %171, -7046029254386353131
  store i64 %172, ptr %31, align 8
  %173 = lshr i64 %172, 32
  %174 = xor i64 %173, %172
  %175 = mul i64 %174, -2960836687051489901
  %176 = lshr i64 %175, 32
  %177 = xor i64 %176, %175
  %178 = mul i64 %177, -2960836687051489901
  %179 = lshr i64 %178, 43
  %180 = lshr i64 %178, 11
  %181 = xor i64 %179, %180
  %182 = uitofp nneg i64 %181 to double
  %183 = fmul double %182, 0x3CA0000000000000
  %184 = sitofp i64 %170 to double
  %185 = fmul double %183, %184
  %186 = fptosi double %185 to i64
  %187 = tail call i64 @llvm.smax.i64(i64 %170, i64 0)
  %188 = add nsw i64 %170, -1
  %189 = sitofp i64 %188 to double
  %190 = trunc i64 %170 to i32
  br label %191
191:
  %192 = phi i64 [ 0, %157 ], [ %235, %224 ]
  %193 = phi i64 [ %186, %157 ], [ %230, %224 ]
  %194 = phi i64 [ 0, %157 ], [ %225, %224 ]
  %195 = icmp eq i64 %192, %187
  br i1 %195, label %239, label %234
196:
  %197 = phi i64 [ %238, %237 ], [ %198, %220 ]
  %198 = add nsw i64 %197, -7046029254386353131
  %199 = lshr i64 %198, 32
  %200 = xor i64 %199, %198
  %201 = mul i64 %200, -2960836687051489901
  %202 = lshr i64 %201, 32
  %203 = xor i64 %202, %201
  %204 = mul i64 %203, -2960836687051489901
  %205 = lshr i64 %204, 43
  %206 = lshr i64 %204, 11
  %207 = xor i64 %205, %206
  %208 = uitofp nneg i64 %207 to double
  %209 = fmul double %208, 0x3CA0000000000000
  %210 = fmul double %209, %189
  %211 = fptosi double %210 to i64
  %212 = add nsw i64 %211, 1
  %213 = trunc i64 %212 to i32
  %214 = icmp eq i32 %213, 0
  br i1 %214, label %220, label %215
215:
  %216 = phi i32 [ %218, %215 ], [ %213, %196 ]
  %217 = phi i32 [ %216, %215 ], [ %190, %196 ]
  %218 = urem i32 %217, %216
  %219 = icmp eq i32 %218, 0
  br i1 %219, label %220, label %215
220:
  %221 = phi i32 [ %190, %196 ], [ %216, %215 ]
  %222 = icmp eq i32 %221, 1
  br i1 %222, label %223, label %196
223:
  store i64 %198, ptr %31, align 8
  br label %224
224:
  %225 = phi i64 [ %194, %234 ], [ %212, %223 ]
  %226 = add nsw i64 %225, %193
  %227 = icmp slt i64 %226, %170
  %228 = select i1 %227, i64 0, i64 %170
  %229 = sub nsw i64 %225, %228
  %230 = add nsw i64 %229, %193
  %231 = add nsw i64 %230, %166
  store i64 0, ptr %4, align 8
  call fastcc void @0(ptr %4, i64 %0, i64 %231)
  %232 = load i64, ptr %4, align 8
  %233 = icmp eq i64 %232, 1
  br i1 %233, label %191, label %509
234:
  %235 = add nuw i64 %192, 1
  %236 = icmp eq i64 %192, 1
  br i1 %236, label %237, label %224
237:
  %238 = load i64, ptr %31, align 8
  br label %196
239:
  %240 = icmp eq i64 %162, 0
  br i1 %240, label %241, label %123
241:
  %242 = load i64, ptr %27, align 8
  %243 = icmp sgt i64 %242, %117
  br i1 %243, label %511, label %244
244:
  %245 = load i64, ptr %35, align 8
  %246 = icmp eq i64 %245, 0
  br i1 %246, label %511, label %247
247:
  br i1 %118, label %330, label %346
248:
  store i64 0, ptr %3, align 8
  %249 = load i64, ptr %33, align 8
  %250 = add i64 %249, %349
  %251 = inttoptr i64 %250 to ptr
  %252 = load i64, ptr %251, align 8
  %253 = add i64 %349, 8
  %254 = add i64 %253, %249
  %255 = inttoptr i64 %254 to ptr
  %256 = load i64, ptr %255, align 8
  %257 = sub i64 %256, %252
  %258 = load i64, ptr %31, align 8
  %259 = add nsw i64 %258, -7046029254386353131
  store i64 %259, ptr %31, align 8
  %260 = lshr i64 %259, 32
  %261 = xor i64 %260, %259
  %262 = mul i64 %261, -2960836687051489901
  %263 = lshr i64 %262, 32
  %264 = xor i64 %263, %262
  %265 = mul i64 %264, -2960836687051489901
  %266 = lshr i64 %265, 43
  %267 = lshr i64 %265, 11
  %268 = xor i64 %266, %267
  %269 = uitofp nneg i64 %268 to double
  %270 = fmul double %269, 0x3CA0000000000000
  %271 = sitofp i64 %257 to double
  %272 = fmul double %270, %271
  %273 = fptosi double %272 to i64
  %274 = tail call i64 @llvm.smax.i64(i64 %257, i64 0)
  %275 = add nsw i64 %257, -1
  %276 = sitofp i64 %275 to double
  %277 = trunc i64 %257 to i32
  br label %278
278:
  %279 = phi i64 [ 0, %248 ], [ %322, %311 ]
  %280 = phi i64 [ 0, %248 ], [ %312, %311 ]
  %281 = phi i64 [ %273, %248 ], [ %317, %311 ]
  %282 = icmp eq i64 %279, %274
  br i1 %282, label %326, label %321
283:
  %284 = phi i64 [ %325, %324 ], [ %285, %307 ]
  %285 = add nsw i64 %284, -7046029254386353131
  %286 = lshr i64 %285, 32
  %287 = xor i64 %286, %285
  %288 = mul i64 %287, -2960836687051489901
  %289 = lshr i64 %288, 32
  %290 = xor i64 %289, %288
  %291 = mul i64 %290, -2960836687051489901
  %292 = lshr i64 %291, 43
  %293 = lshr i64 %291, 11
  %294 = xor i64 %292, %293
  %295 = uitofp nneg i64 %294 to double
  %296 = fmul double %295, 0x3CA0000000000000
  %297 = fmul double %296, %276
  %298 = fptosi double %297 to i64
  %299 = add nsw i64 %298, 1
  %300 = trunc i64 %299 to i32
  %301 = icmp eq i32 %300, 0
  br i1 %301, label %307, label %302
302:
  %303 = phi i32 [ %304, %302 ], [ %277, %283 ]
  %304 = phi i32 [ %305, %302 ], [ %300, %283 ]
  %305 = urem i32 %303, %304
  %306 = icmp eq i32 %305, 0
  br i1 %306, label %307, label %302
307:
  %308 = phi i32 [ %277, %283 ], [ %304, %302 ]
  %309 = icmp eq i32 %308, 1
  br i1 %309, label %310, label %283
310:
  store i64 %285, ptr %31, align 8
  br label %311
311:
  %312 = phi i64 [ %280, %321 ], [ %299, %310 ]
  %313 = add nsw i64 %312, %281
  %314 = icmp slt i64 %313, %257
  %315 = select i1 %314, i64 0, i64 %257
  %316 = sub nsw i64 %312, %315
  %317 = add nsw i64 %316, %281
  %318 = add nsw i64 %317, %252
  store i64 0, ptr %3, align 8
  call fastcc void @0(ptr %3, i64 %0, i64 %318)
  %319 = load i64, ptr %3, align 8
  %320 = icmp eq i64 %319, 1
  br i1 %320, label %278, label %355
321:
  %322 = add nuw i64 %279, 1
  %323 = icmp eq i64 %279, 1
  br i1 %323, label %324, label %311
324:
  %325 = load i64, ptr %31, align 8
  br label %283
326:
  %327 = icmp eq i64 %115, %348
  br i1 %327, label %328, label %346
328:
  %329 = load i64, ptr %27, align 8
  br label %330
330:
  %331 = phi i64 [ %329, %328 ], [ %242, %247 ]
  %332 = icmp sgt i64 %331, %117
  br i1 %332, label %511, label %563
333:
  %334 = phi i64 [ %344, %333 ], [ 0, %114 ]
  %335 = phi i64 [ %336, %333 ], [ 0, %114 ]
  %336 = add nuw nsw i64 %335, 1
  %337 = shl i64 %335, 3
  %338 = load i64, ptr %29, align 8
  %339 = add i64 %338, %337
  %340 = inttoptr i64 %339 to ptr
  %341 = load i64, ptr %340, align 8
  %342 = add i64 %337, %116
  %343 = inttoptr i64 %342 to ptr
  store i64 %341, ptr %343, align 8
  %344 = add nsw i64 %341, %334
  %345 = icmp eq i64 %115, %336
  br i1 %345, label %119, label %333
346:
  %347 = phi i64 [ %348, %326 ], [ 0, %247 ]
  %348 = add nuw nsw i64 %347, 1
  %349 = shl i64 %347, 3
  %350 = load i64, ptr %29, align 8
  %351 = add i64 %350, %349
  %352 = inttoptr i64 %351 to ptr
  %353 = load i64, ptr %352, align 8
  %354 = icmp eq i64 %353, 0
  br i1 %354, label %248, label %326
355:
  %356 = icmp sgt i64 %319, 1
  br i1 %356, label %509, label %326
357:
  store i64 0, ptr %2, align 8
  %358 = load i64, ptr %6, align 8
  %359 = load i64, ptr %37, align 8
  %360 = add i64 %359, -7046029254386353131
  %361 = lshr i64 %360, 32
  %362 = xor i64 %361, %360
  %363 = mul i64 %362, -2960836687051489901
  %364 = lshr i64 %363, 32
  %365 = xor i64 %364, %363
  %366 = mul i64 %365, -2960836687051489901
  %367 = lshr i64 %366, 32
  %368 = xor i64 %367, %366
  %369 = add i64 %368, %358
  %370 = lshr i64 %369, 32
  %371 = xor i64 %370, %369
  %372 = mul i64 %371, -2960836687051489901
  %373 = lshr i64 %372, 32
  %374 = xor i64 %373, %372
  %375 = mul i64 %374, -2960836687051489901
  %376 = lshr i64 %375, 32
  %377 = xor i64 %376, %375
  %378 = load i64, ptr %15, align 8
  %379 = add i64 %378, 512
  %380 = inttoptr i64 %379 to ptr
  %381 = load i64, ptr %380, align 8
  store i64 %377, ptr %31, align 8
  %382 = xor i64 %377, -1
  %383 = lshr i64 %382, 32
  %384 = xor i64 %383, %382
  %385 = mul i64 %384, -2960836687051489901
  %386 = lshr i64 %385, 32
  %387 = xor i64 %386, %385
  %388 = mul i64 %387, -2960836687051489901
  %389 = lshr i64 %388, 32
  %390 = xor i64 %389, %388
  %391 = inttoptr i64 %381 to ptr
  store i64 %390, ptr %391, align 8
  %392 = load i64, ptr %39, align 8
  %393 = tail call i64 @llvm.smin.i64(i64 %358, i64 1073741822)
  %394 = shl i64 %393, 1
  %395 = add i64 %394, 3
  %396 = and i64 %395, 4294967295
  %397 = inttoptr i64 %392 to ptr
  store i64 %396, ptr %397, align 8
  %398 = load i64, ptr %41, align 8
  %399 = icmp eq i64 %398, 0
  br i1 %399, label %440, label %436
400:
  %401 = load i64, ptr %47, align 8
  %402 = icmp eq i64 %401, 0
  br i1 %402, label %403, label %405
403:
  store i64 0, ptr %2, align 8
  call fastcc void @0(ptr %2, i64 %0, i64 0)
  %404 = load i64, ptr %2, align 8
  br label %509
405:
  %406 = load i64, ptr %15, align 8
  %407 = add i64 %406, 32
  %408 = inttoptr i64 %407 to ptr
  %409 = load i64, ptr %408, align 8
  %410 = add i64 %409, 328
  %411 = inttoptr i64 %410 to ptr
  %412 = load atomic i64, ptr %411 acquire, align 8
  %413 = load i64, ptr %47, align 8
  %414 = load i64, ptr %31, align 8
  %415 = add nsw i64 %414, -7046029254386353131
  store i64 %415, ptr %31, align 8
  %416 = lshr i64 %415, 32
  %417 = xor i64 %416, %415
  %418 = mul i64 %417, -2960836687051489901
  %419 = lshr i64 %418, 32
  %420 = xor i64 %419, %418
  %421 = mul i64 %420, -2960836687051489901
  %422 = lshr i64 %421, 43
  %423 = lshr i64 %421, 11
  %424 = xor i64 %422, %423
  %425 = uitofp nneg i64 %424 to double
  %426 = fmul double %425, 0x3CA0000000000000
  %427 = sitofp i64 %413 to double
  %428 = fmul double %426, %427
  %429 = fptosi double %428 to i64
  %430 = load i64, ptr %49, align 8
  %431 = shl nsw i64 %412, 3
  %432 = mul nsw i64 %431, %429
  %433 = add nsw i64 %432, %430
  %434 = load i64, ptr %51, align 8
  %435 = icmp sgt i64 %412, 3
  br i1 %435, label %473, label %484
436:
  %437 = icmp ne i64 %358, -9223372036854775808
  %438 = icmp ne i64 %398, -1
  %439 = or i1 %437, %438
  br i1 %439, label %452, label %440
440:
  %441 = phi i64 [ 3, %357 ], [ 3, %436 ], [ %464, %452 ]
  %442 = load i64, ptr %43, align 8
  %443 = inttoptr i64 %442 to ptr
  store i64 %441, ptr %443, align 8
  %444 = load i64, ptr %15, align 8
  %445 = add i64 %444, 32
  %446 = inttoptr i64 %445 to ptr
  %447 = load i64, ptr %446, align 8
  %448 = add i64 %447, 400
  %449 = inttoptr i64 %448 to ptr
  %450 = load atomic i64, ptr %449 acquire, align 8
  %451 = icmp slt i64 %450, 1
  br i1 %451, label %400, label %465
452:
  %453 = sdiv i64 %358, %398
  %454 = srem i64 %358, %398
  %455 = xor i64 %454, %398
  %456 = icmp sgt i64 %455, -1
  %457 = icmp eq i64 %454, 0
  %458 = or i1 %457, %456
  %459 = zext i1 %458 to i64
  %460 = add nsw i64 %453, %459
  %461 = tail call i64 @llvm.smin.i64(i64 %460, i64 1073741823)
  %462 = shl i64 %461, 1
  %463 = and i64 %462, 4294967294
  %464 = or disjoint i64 %463, 1
  br label %440
465:
  %466 = phi i64 [ %467, %465 ], [ 0, %440 ]
  %467 = add nuw nsw i64 %466, 1
  %468 = shl i64 %466, 3
  %469 = load i64, ptr %45, align 8
  %470 = add i64 %469, %468
  %471 = inttoptr i64 %470 to ptr
  store i64 0, ptr %471, align 8
  %472 = icmp eq i64 %450, %467
  br i1 %472, label %400, label %465
473:
  %474 = phi i64 [ %481, %473 ], [ 0, %405 ]
  %475 = shl nsw i64 %474, 3
  %476 = add nsw i64 %475, %433
  %477 = add nsw i64 %475, %434
  %478 = inttoptr i64 %476 to ptr
  %479 = load <4 x i64>, ptr %478, align 8
  %480 = inttoptr i64 %477 to ptr
  store <4 x i64> %479, ptr %480, align 8
  %481 = add nuw nsw i64 %474, 4
  %482 = add nuw nsw i64 %474, 8
  %483 = icmp sgt i64 %482, %412
  br i1 %483, label %484, label %473
484:
  %485 = phi i64 [ 0, %405 ], [ %481, %473 ]
  %486 = and i64 %412, 2
  %487 = icmp eq i64 %486, 0
  br i1 %487, label %496, label %488
488:
  %489 = shl nsw i64 %485, 3
  %490 = add nsw i64 %489, %433
  %491 = add nsw i64 %489, %434
  %492 = inttoptr i64 %490 to ptr
  %493 = load <2 x i64>, ptr %492, align 8
  %494 = inttoptr i64 %491 to ptr
  store <2 x i64> %493, ptr %494, align 8
  %495 = add nsw i64 %485, 2
  br label %496
496:
  %497 = phi i64 [ %495, %488 ], [ %485, %484 ]
  %498 = and i64 %412, 1
  %499 = icmp eq i64 %498, 0
  br i1 %499, label %507, label %500
500:
  %501 = shl i64 %497, 3
  %502 = add i64 %501, %433
  %503 = inttoptr i64 %502 to ptr
  %504 = load i64, ptr %503, align 8
  %505 = add i64 %501, %434
  %506 = inttoptr i64 %505 to ptr
  store i64 %504, ptr %506, align 8
  br label %507
507:
  %508 = load i64, ptr %53, align 8
  store i64 %508, ptr %55, align 8
  br label %518
509:
  %510 = phi i64 [ %404, %403 ], [ %232, %224 ], [ %319, %355 ]
  switch i64 %510, label %563 [
    i64 1, label %511
    i64 0, label %518
  ]
511:
  %512 = load i64, ptr %41, align 8
  %513 = load i64, ptr %6, align 8
  %514 = add nsw i64 %513, %512
  store i64 %514, ptr %6, align 8
  store i64 0, ptr %14, align 8
  %515 = load i64, ptr %6, align 8
  %516 = load atomic i64, ptr %8 acquire, align 8
  %517 = icmp slt i64 %515, %516
  br i1 %517, label %562, label %563
518:
  %519 = load i64, ptr %51, align 8
  %520 = load i64, ptr %21, align 8
  store i64 %520, ptr %51, align 8
  store i64 %519, ptr %21, align 8
  %521 = add nsw i64 %65, 1
  store i64 %521, ptr %14, align 8
  %522 = load i64, ptr %55, align 8
  %523 = load i64, ptr %57, align 8
  %524 = add i64 %522, 16
  %525 = inttoptr i64 %524 to ptr
  %526 = load i64, ptr %525, align 8
  %527 = inttoptr i64 %523 to ptr
  store i64 %526, ptr %527, align 8
  %528 = load i64, ptr %45, align 8
  %529 = add i64 %522, 8
  %530 = inttoptr i64 %529 to ptr
  %531 = load i64, ptr %530, align 8
  %532 = shl i64 %531, 3
  %533 = add i64 %532, %528
  %534 = inttoptr i64 %533 to ptr
  %535 = load i64, ptr %534, align 8
  %536 = add nsw i64 %535, 1
  store i64 %536, ptr %534, align 8
  %537 = load i64, ptr %59, align 8
  %538 = load i64, ptr %55, align 8
  %539 = add i64 %538, 8
  %540 = inttoptr i64 %539 to ptr
  %541 = load i64, ptr %540, align 8
  %542 = shl i64 %541, 3
  %543 = add i64 %542, %537
  %544 = inttoptr i64 %543 to ptr
  %545 = load i64, ptr %544, align 8
  %546 = add nsw i64 %545, 1
  store i64 %546, ptr %544, align 8
  %547 = load i64, ptr %61, align 8
  %548 = tail call i64 @llvm.smax.i64(i64 %547, i64 %65)
  store i64 %548, ptr %61, align 8
  %549 = load i64, ptr %15, align 8
  %550 = add i64 %549, 32
  %551 = inttoptr i64 %550 to ptr
  %552 = load i64, ptr %551, align 8
  %553 = add i64 %552, 512
  %554 = inttoptr i64 %553 to ptr
  %555 = load atomic i64, ptr %554 acquire, align 8
  %556 = load i64, ptr %63, align 8
  %557 = icmp sgt i64 %555, %556
  br i1 %557, label %563, label %558
558:
  %559 = load i64, ptr %6, align 8
  %560 = load atomic i64, ptr %8 acquire, align 8
  %561 = icmp slt i64 %559, %560
  br i1 %561, label %562, label %563
562:
  br label %64
563:
  %564 = phi i64 [ 1, %1 ], [ 1, %511 ], [ 5, %330 ], [ 1, %558 ], [ %510, %509 ], [ 2, %518 ]
  ret i64 %564
}
declare i64 @llvm.smin.i64(i64, i64)
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.usub.sat.i64(i64, i64)
declare i64 @llvm.umin.i64(i64, i64)
