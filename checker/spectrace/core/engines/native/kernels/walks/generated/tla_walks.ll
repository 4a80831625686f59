; made from 658a46e7febb5020a301f8dbf64b11647faec793dcc731eba15b6194174be95f
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.14; python tests/generate_kernels.py writes it again
define noundef i64 @offer(i64 %0) nounwind {
  %2 = add i64 %0, 40
  %3 = inttoptr i64 %2 to ptr
  %4 = load i64, ptr %3, align 8
  %5 = icmp eq i64 %4, 0
  br i1 %5, label %6, label %524
6:
  %7 = add i64 %0, 512
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = add i64 %9, 16
  %11 = inttoptr i64 %10 to ptr
  %12 = load i64, ptr %11, align 8
  %13 = add i64 %0, 192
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
  br label %524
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
  %59 = add i64 %58, 192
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
  %76 = load i64, ptr %71, align 8
  %77 = add i64 %76, 8
  %78 = inttoptr i64 %77 to ptr
  %79 = load i64, ptr %78, align 8
  %80 = add i64 %12, 168
  %81 = inttoptr i64 %80 to ptr
  %82 = load i64, ptr %81, align 8
  %83 = shl i64 %79, 3
  %84 = add i64 %82, %83
  %85 = inttoptr i64 %84 to ptr
  %86 = load i64, ptr %85, align 8
  %87 = inttoptr i64 %86 to ptr
  %88 = load i64, ptr %87, align 8
  %89 = add nsw i64 %88, 2
  store i64 %89, ptr %87, align 8
  %90 = add i64 %58, 184
  %91 = inttoptr i64 %90 to ptr
  %92 = load i64, ptr %91, align 8
  %93 = add i64 %58, 56
  %94 = inttoptr i64 %93 to ptr
  store i64 %64, ptr %94, align 8
  %95 = add i64 %58, 64
  %96 = inttoptr i64 %95 to ptr
  store i64 %92, ptr %96, align 8
  %97 = load i64, ptr %19, align 8
  %98 = add i64 %97, 32
  %99 = inttoptr i64 %98 to ptr
  %100 = load i64, ptr %99, align 8
  %101 = add i64 %100, 272
  %102 = inttoptr i64 %101 to ptr
  %103 = load atomic i64, ptr %102 acquire, align 8
  %104 = icmp eq i64 %103, 0
  br i1 %104, label %132, label %116
105:
  store i64 %61, ptr %94, align 8
  store i64 %64, ptr %96, align 8
  br label %106
106:
  br i1 %133, label %165, label %107
107:
  %108 = load i64, ptr %19, align 8
  %109 = add i64 %108, 32
  %110 = inttoptr i64 %109 to ptr
  %111 = load i64, ptr %110, align 8
  %112 = add i64 %111, %57
  %113 = inttoptr i64 %112 to ptr
  %114 = load atomic i64, ptr %113 acquire, align 8
  %115 = icmp eq i64 %114, 0
  br i1 %115, label %171, label %149
116:
  %117 = add i64 %58, 88
  %118 = inttoptr i64 %117 to ptr
  %119 = load i64, ptr %118, align 8
  %120 = inttoptr i64 %119 to ptr
  %121 = tail call i64 %120(i64 %58, i64 %103)
  %122 = and i64 %121, -257
  %123 = icmp eq i64 %122, 2
  br i1 %123, label %130, label %124
124:
  %125 = add i64 %58, 40
  %126 = inttoptr i64 %125 to ptr
  %127 = load i64, ptr %126, align 8
  %128 = icmp eq i64 %127, 8
  br i1 %128, label %130, label %129
129:
  store i64 2, ptr %126, align 8
  br label %130
130:
  %131 = icmp ne i64 %121, 258
  br label %132
132:
  %133 = phi i1 [ %131, %130 ], [ false, %56 ]
  %134 = load i64, ptr %66, align 8
  %135 = inttoptr i64 %134 to ptr
  store i64 %69, ptr %135, align 8
  %136 = load i64, ptr %71, align 8
  %137 = add i64 %136, 8
  %138 = inttoptr i64 %137 to ptr
  %139 = load i64, ptr %138, align 8
  %140 = load i64, ptr %81, align 8
  %141 = shl i64 %139, 3
  %142 = add i64 %140, %141
  %143 = inttoptr i64 %142 to ptr
  %144 = load i64, ptr %143, align 8
  %145 = inttoptr i64 %144 to ptr
  %146 = load i64, ptr %145, align 8
  %147 = add nsw i64 %146, -2
  store i64 %147, ptr %145, align 8
  %148 = icmp eq i64 %61, 0
  br i1 %148, label %106, label %105
149:
  %150 = add i64 %58, 88
  %151 = inttoptr i64 %150 to ptr
  %152 = load i64, ptr %151, align 8
  %153 = inttoptr i64 %152 to ptr
  %154 = tail call i64 %153(i64 %58, i64 %114)
  %155 = and i64 %154, -257
  %156 = icmp eq i64 %155, 2
  br i1 %156, label %163, label %157
157:
  %158 = add i64 %58, 40
  %159 = inttoptr i64 %158 to ptr
  %160 = load i64, ptr %159, align 8
  %161 = icmp eq i64 %160, 8
  br i1 %161, label %163, label %162
162:
  store i64 2, ptr %159, align 8
  br label %163
163:
  %164 = icmp eq i64 %154, 258
  br i1 %164, label %171, label %165
165:
  %166 = add i64 %12, 272
  %167 = inttoptr i64 %166 to ptr
  store i64 5, ptr %167, align 8
  %168 = load i64, ptr %19, align 8
  %169 = add i64 %168, 40
  %170 = inttoptr i64 %169 to ptr
  store i64 4, ptr %170, align 8
  br label %524
171:
  %172 = load i64, ptr %19, align 8
  %173 = add i64 %172, 192
  %174 = inttoptr i64 %173 to ptr
  %175 = load i64, ptr %174, align 8
  %176 = add i64 %172, 176
  %177 = inttoptr i64 %176 to ptr
  %178 = load i64, ptr %177, align 8
  %179 = load i64, ptr %66, align 8
  %180 = inttoptr i64 %179 to ptr
  %181 = load i64, ptr %180, align 8
  %182 = load i64, ptr %71, align 8
  %183 = add i64 %182, 16
  %184 = inttoptr i64 %183 to ptr
  %185 = load i64, ptr %184, align 8
  store i64 %185, ptr %180, align 8
  %186 = load i64, ptr %71, align 8
  %187 = add i64 %186, 8
  %188 = inttoptr i64 %187 to ptr
  %189 = load i64, ptr %188, align 8
  %190 = load i64, ptr %81, align 8
  %191 = shl i64 %189, 3
  %192 = add i64 %190, %191
  %193 = inttoptr i64 %192 to ptr
  %194 = load i64, ptr %193, align 8
  %195 = inttoptr i64 %194 to ptr
  %196 = load i64, ptr %195, align 8
  %197 = add nsw i64 %196, 2
  store i64 %197, ptr %195, align 8
  %198 = add i64 %172, 184
  %199 = inttoptr i64 %198 to ptr
  %200 = load i64, ptr %199, align 8
  %201 = add i64 %172, 56
  %202 = inttoptr i64 %201 to ptr
  store i64 %178, ptr %202, align 8
  %203 = add i64 %172, 64
  %204 = inttoptr i64 %203 to ptr
  store i64 %200, ptr %204, align 8
  %205 = load i64, ptr %19, align 8
  %206 = add i64 %205, 32
  %207 = inttoptr i64 %206 to ptr
  %208 = load i64, ptr %207, align 8
  %209 = add i64 %208, 296
  %210 = inttoptr i64 %209 to ptr
  %211 = load atomic i64, ptr %210 acquire, align 8
  %212 = icmp eq i64 %211, 0
  br i1 %212, label %241, label %225
213:
  store i64 %175, ptr %202, align 8
  store i64 %178, ptr %204, align 8
  br label %214
214:
  %215 = or i1 %42, %242
  br i1 %215, label %274, label %216
216:
  %217 = load i64, ptr %19, align 8
  %218 = add i64 %217, 32
  %219 = inttoptr i64 %218 to ptr
  %220 = load i64, ptr %219, align 8
  %221 = add i64 %220, 304
  %222 = inttoptr i64 %221 to ptr
  %223 = load atomic i64, ptr %222 acquire, align 8
  %224 = icmp eq i64 %223, 0
  br i1 %224, label %285, label %258
225:
  %226 = add i64 %172, 88
  %227 = inttoptr i64 %226 to ptr
  %228 = load i64, ptr %227, align 8
  %229 = inttoptr i64 %228 to ptr
  %230 = tail call i64 %229(i64 %172, i64 %211)
  %231 = and i64 %230, -257
  %232 = icmp eq i64 %231, 2
  br i1 %232, label %239, label %233
233:
  %234 = add i64 %172, 40
  %235 = inttoptr i64 %234 to ptr
  %236 = load i64, ptr %235, align 8
  %237 = icmp eq i64 %236, 8
  br i1 %237, label %239, label %238
238:
  store i64 2, ptr %235, align 8
  br label %239
239:
  %240 = icmp ne i64 %230, 258
  br label %241
241:
  %242 = phi i1 [ %240, %239 ], [ false, %171 ]
  %243 = load i64, ptr %66, align 8
  %244 = inttoptr i64 %243 to ptr
  store i64 %181, ptr %244, align 8
  %245 = load i64, ptr %71, align 8
  %246 = add i64 %245, 8
  %247 = inttoptr i64 %246 to ptr
  %248 = load i64, ptr %247, align 8
  %249 = load i64, ptr %81, align 8
  %250 = shl i64 %248, 3
  %251 = add i64 %249, %250
  %252 = inttoptr i64 %251 to ptr
  %253 = load i64, ptr %252, align 8
  %254 = inttoptr i64 %253 to ptr
  %255 = load i64, ptr %254, align 8
  %256 = add nsw i64 %255, -2
  store i64 %256, ptr %254, align 8
  %257 = icmp eq i64 %175, 0
  br i1 %257, label %214, label %213
258:
  %259 = add i64 %172, 88
  %260 = inttoptr i64 %259 to ptr
  %261 = load i64, ptr %260, align 8
  %262 = inttoptr i64 %261 to ptr
  %263 = tail call i64 %262(i64 %172, i64 %223)
  %264 = and i64 %263, -257
  %265 = icmp eq i64 %264, 2
  br i1 %265, label %272, label %266
266:
  %267 = add i64 %172, 40
  %268 = inttoptr i64 %267 to ptr
  %269 = load i64, ptr %268, align 8
  %270 = icmp eq i64 %269, 8
  br i1 %270, label %272, label %271
271:
  store i64 2, ptr %268, align 8
  br label %272
272:
  %273 = icmp eq i64 %263, 258
  br i1 %273, label %285, label %275
274:
  br i1 %242, label %275, label %284
275:
  %276 = load i64, ptr %3, align 8
  %277 = icmp eq i64 %276, 0
  br i1 %277, label %524, label %278
278:
  %279 = add i64 %12, 272
  %280 = inttoptr i64 %279 to ptr
  store i64 5, ptr %280, align 8
  %281 = load i64, ptr %19, align 8
  %282 = add i64 %281, 40
  %283 = inttoptr i64 %282 to ptr
  store i64 4, ptr %283, align 8
  br label %524
284:
  br i1 %42, label %389, label %285
285:
  %286 = add i64 %12, 96
  %287 = inttoptr i64 %286 to ptr
  %288 = load i64, ptr %287, align 8
  %289 = icmp eq i64 %288, 0
  br i1 %289, label %389, label %290
290:
  %291 = icmp sgt i64 %26, 3
  br i1 %291, label %292, label %363
292:
  %293 = tail call i64 @llvm.usub.sat.i64(i64 %26, i64 12)
  %294 = icmp samesign ult i64 %26, 13
  br i1 %294, label %328, label %295
295:
  %296 = phi i64 [ %325, %295 ], [ 0, %292 ]
  %297 = phi i64 [ %326, %295 ], [ 0, %292 ]
  %298 = shl nsw i64 %297, 3
  %299 = add nsw i64 %298, %15
  %300 = add nsw i64 %298, %18
  %301 = inttoptr i64 %299 to ptr
  %302 = load <4 x i64>, ptr %301, align 8
  %303 = add i64 %299, 32
  %304 = inttoptr i64 %303 to ptr
  %305 = load <4 x i64>, ptr %304, align 8
  %306 = add i64 %299, 64
  %307 = inttoptr i64 %306 to ptr
  %308 = load <4 x i64>, ptr %307, align 8
  %309 = inttoptr i64 %300 to ptr
  %310 = load <4 x i64>, ptr %309, align 8
  %311 = add i64 %300, 32
  %312 = inttoptr i64 %311 to ptr
  %313 = load <4 x i64>, ptr %312, align 8
  %314 = add i64 %300, 64
  %315 = inttoptr i64 %314 to ptr
  %316 = load <4 x i64>, ptr %315, align 8
  %317 = icmp ne <4 x i64> %302, %310
  %318 = icmp ne <4 x i64> %305, %313
  %319 = or <4 x i1> %317, %318
  %320 = icmp ne <4 x i64> %308, %316
  %321 = or <4 x i1> %319, %320
  %322 = bitcast <4 x i1> %321 to i4
  %323 = icmp ne i4 %322, 0
  %324 = zext i1 %323 to i64
  %325 = or i64 %296, %324
  %326 = add nuw nsw i64 %297, 12
  %327 = icmp slt i64 %326, %293
  br i1 %327, label %295, label %328
328:
  %329 = phi i64 [ 0, %292 ], [ %325, %295 ]
  %330 = shl nsw i64 %293, 3
  %331 = add nsw i64 %330, %15
  %332 = add nsw i64 %330, %18
  %333 = sub nsw i64 %26, %293
  %334 = add nsw i64 %333, -4
  %335 = inttoptr i64 %331 to ptr
  %336 = load <4 x i64>, ptr %335, align 8
  %337 = shl i64 %334, 2
  %338 = and i64 %337, -8
  %339 = add i64 %338, %331
  %340 = inttoptr i64 %339 to ptr
  %341 = load <4 x i64>, ptr %340, align 8
  %342 = shl i64 %334, 3
  %343 = add i64 %342, %331
  %344 = inttoptr i64 %343 to ptr
  %345 = load <4 x i64>, ptr %344, align 8
  %346 = inttoptr i64 %332 to ptr
  %347 = load <4 x i64>, ptr %346, align 8
  %348 = add i64 %338, %332
  %349 = inttoptr i64 %348 to ptr
  %350 = load <4 x i64>, ptr %349, align 8
  %351 = add i64 %342, %332
  %352 = inttoptr i64 %351 to ptr
  %353 = load <4 x i64>, ptr %352, align 8
  %354 = icmp ne <4 x i64> %336, %347
  %355 = icmp ne <4 x i64> %341, %350
  %356 = or <4 x i1> %354, %355
  %357 = icmp ne <4 x i64> %345, %353
  %358 = or <4 x i1> %356, %357
  %359 = bitcast <4 x i1> %358 to i4
  %360 = icmp ne i4 %359, 0
  %361 = zext i1 %360 to i64
  %362 = or i64 %329, %361
  br label %518
363:
  %364 = and i64 %26, 2
  %365 = icmp eq i64 %364, 0
  br i1 %365, label %374, label %366
366:
  %367 = inttoptr i64 %15 to ptr
  %368 = load <2 x i64>, ptr %367, align 8
  %369 = inttoptr i64 %18 to ptr
  %370 = load <2 x i64>, ptr %369, align 8
  %371 = icmp ne <2 x i64> %368, %370
  %372 = bitcast <2 x i1> %371 to i2
  %373 = zext i2 %372 to i64
  br label %374
374:
  %375 = phi i64 [ 16, %366 ], [ 0, %363 ]
  %376 = phi i64 [ %373, %366 ], [ 0, %363 ]
  %377 = and i64 %26, 1
  %378 = icmp eq i64 %377, 0
  br i1 %378, label %518, label %379
379:
  %380 = add i64 %375, %15
  %381 = inttoptr i64 %380 to ptr
  %382 = load i64, ptr %381, align 8
  %383 = add i64 %375, %18
  %384 = inttoptr i64 %383 to ptr
  %385 = load i64, ptr %384, align 8
  %386 = icmp ne i64 %382, %385
  %387 = zext i1 %386 to i64
  %388 = or i64 %376, %387
  br label %518
389:
  %390 = add i64 %12, 264
  %391 = inttoptr i64 %390 to ptr
  %392 = load i64, ptr %391, align 8
  %393 = add i64 %12, 240
  %394 = inttoptr i64 %393 to ptr
  %395 = load i64, ptr %394, align 8
  %396 = icmp eq i64 %395, 0
  br i1 %396, label %439, label %397
397:
  %398 = add i64 %12, 48
  %399 = inttoptr i64 %398 to ptr
  %400 = load i64, ptr %399, align 8
  %401 = shl nsw i64 %26, 3
  %402 = mul nsw i64 %401, %392
  %403 = add nsw i64 %400, %402
  %404 = icmp slt i64 %26, 4
  br i1 %404, label %416, label %405
405:
  %406 = phi i64 [ %414, %405 ], [ 4, %397 ]
  %407 = phi i64 [ %406, %405 ], [ 0, %397 ]
  %408 = shl nsw i64 %407, 3
  %409 = add nsw i64 %408, %18
  %410 = add nsw i64 %408, %403
  %411 = inttoptr i64 %409 to ptr
  %412 = load <4 x i64>, ptr %411, align 8
  %413 = inttoptr i64 %410 to ptr
  store <4 x i64> %412, ptr %413, align 8
  %414 = add nuw nsw i64 %406, 4
  %415 = icmp sgt i64 %414, %26
  br i1 %415, label %416, label %405
416:
  %417 = phi i64 [ 0, %397 ], [ %406, %405 ]
  %418 = and i64 %26, 2
  %419 = icmp eq i64 %418, 0
  br i1 %419, label %428, label %420
420:
  %421 = shl nsw i64 %417, 3
  %422 = add nsw i64 %421, %18
  %423 = add nsw i64 %421, %403
  %424 = inttoptr i64 %422 to ptr
  %425 = load <2 x i64>, ptr %424, align 8
  %426 = inttoptr i64 %423 to ptr
  store <2 x i64> %425, ptr %426, align 8
  %427 = or disjoint i64 %417, 2
  br label %428
428:
  %429 = phi i64 [ %427, %420 ], [ %417, %416 ]
  %430 = and i64 %26, 1
  %431 = icmp eq i64 %430, 0
  br i1 %431, label %521, label %432
432:
  %433 = shl i64 %429, 3
  %434 = add i64 %433, %18
  %435 = inttoptr i64 %434 to ptr
  %436 = load i64, ptr %435, align 8
  %437 = add i64 %433, %403
  %438 = inttoptr i64 %437 to ptr
  store i64 %436, ptr %438, align 8
  br label %521
439:
  %440 = add i64 %0, 72
  %441 = inttoptr i64 %440 to ptr
  %442 = load i64, ptr %441, align 8
  %443 = tail call i64 @llvm.smax.i64(i64 %442, i64 1)
  %444 = tail call i64 @llvm.umin.i64(i64 %443, i64 1073741823)
  %445 = add nsw i64 %444, %392
  store i64 %445, ptr %391, align 8
  %446 = icmp eq i64 %392, 0
  br i1 %446, label %467, label %447
447:
  %448 = add i64 %12, 192
  %449 = inttoptr i64 %448 to ptr
  %450 = load i64, ptr %449, align 8
  %451 = add nsw i64 %450, -7046029254386353131
  store i64 %451, ptr %449, align 8
  %452 = lshr i64 %451, 32
  %453 = xor i64 %452, %451
  %454 = mul i64 %453, -2960836687051489901
  %455 = lshr i64 %454, 32
  %456 = xor i64 %455, %454
  %457 = mul i64 %456, -2960836687051489901
  %458 = lshr i64 %457, 43
  %459 = lshr i64 %457, 11
  %460 = xor i64 %458, %459
  %461 = uitofp nneg i64 %460 to double
  %462 = fmul double %461, 0x3CA0000000000000
  %463 = sitofp i64 %445 to double
  %464 = fmul double %462, %463
  %465 = fptosi double %464 to i64
  %466 = icmp sgt i64 %444, %465
  br i1 %466, label %467, label %506
467:
  %468 = add i64 %12, 248
  %469 = inttoptr i64 %468 to ptr
  %470 = load i64, ptr %469, align 8
  %471 = icmp slt i64 %26, 4
  br i1 %471, label %483, label %472
472:
  %473 = phi i64 [ %481, %472 ], [ 4, %467 ]
  %474 = phi i64 [ %473, %472 ], [ 0, %467 ]
  %475 = shl nsw i64 %474, 3
  %476 = add nsw i64 %475, %18
  %477 = add nsw i64 %475, %470
  %478 = inttoptr i64 %476 to ptr
  %479 = load <4 x i64>, ptr %478, align 8
  %480 = inttoptr i64 %477 to ptr
  store <4 x i64> %479, ptr %480, align 8
  %481 = add nuw nsw i64 %473, 4
  %482 = icmp sgt i64 %481, %26
  br i1 %482, label %483, label %472
483:
  %484 = phi i64 [ 0, %467 ], [ %473, %472 ]
  %485 = and i64 %26, 2
  %486 = icmp eq i64 %485, 0
  br i1 %486, label %495, label %487
487:
  %488 = shl nsw i64 %484, 3
  %489 = add nsw i64 %488, %18
  %490 = add nsw i64 %488, %470
  %491 = inttoptr i64 %489 to ptr
  %492 = load <2 x i64>, ptr %491, align 8
  %493 = inttoptr i64 %490 to ptr
  store <2 x i64> %492, ptr %493, align 8
  %494 = or disjoint i64 %484, 2
  br label %495
495:
  %496 = phi i64 [ %494, %487 ], [ %484, %483 ]
  %497 = and i64 %26, 1
  %498 = icmp eq i64 %497, 0
  br i1 %498, label %506, label %499
499:
  %500 = shl i64 %496, 3
  %501 = add i64 %500, %18
  %502 = inttoptr i64 %501 to ptr
  %503 = load i64, ptr %502, align 8
  %504 = add i64 %500, %470
  %505 = inttoptr i64 %504 to ptr
  store i64 %503, ptr %505, align 8
  br label %506
506:
  %507 = add i64 %12, 88
  %508 = inttoptr i64 %507 to ptr
  %509 = load i64, ptr %508, align 8
  %510 = icmp ne i64 %509, 0
  %511 = or i1 %42, %510
  br i1 %511, label %512, label %524
512:
  %513 = add i64 %12, 272
  %514 = inttoptr i64 %513 to ptr
  store i64 1, ptr %514, align 8
  %515 = load i64, ptr %19, align 8
  %516 = add i64 %515, 40
  %517 = inttoptr i64 %516 to ptr
  store i64 4, ptr %517, align 8
  br label %524
518:
  %519 = phi i64 [ %362, %328 ], [ %388, %379 ], [ %376, %374 ]
  %520 = icmp eq i64 %519, 0
  br i1 %520, label %524, label %389
521:
  %522 = load i64, ptr %391, align 8
  %523 = add nsw i64 %522, 1
  store i64 %523, ptr %391, align 8
  br label %524
524:
  ret i64 0
}
define internal fastcc void @attempt_0(ptr noalias nonnull writeonly %0, i64 %1, i64 %2) nounwind {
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
  %43 = add i64 %1, 192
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
  %168 = phi i64 [ %189, %194 ], [ 3, %149 ], [ 3, %158 ], [ 0, %191 ]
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
  %8 = add i64 %0, 184
  %9 = inttoptr i64 %8 to ptr
  %10 = load i64, ptr %9, align 8
  %11 = icmp eq i64 %10, 0
  %12 = add i64 %4, 56
  %13 = inttoptr i64 %12 to ptr
  %14 = add i64 %4, 64
  %15 = inttoptr i64 %14 to ptr
  br i1 %11, label %22, label %16
16:
  %17 = add i64 %0, 200
  %18 = inttoptr i64 %17 to ptr
  %19 = load i64, ptr %18, align 8
  %20 = add i64 %4, 192
  %21 = inttoptr i64 %20 to ptr
  store i64 %19, ptr %21, align 8
  br label %28
22:
  %23 = add i64 %4, 192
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
  call fastcc void @attempt_0(ptr %2, i64 %0, i64 0)
  %56 = load i64, ptr %2, align 8
  ret i64 %56
}
define i64 @advance(i64 %0) nounwind {
  %2 = alloca i64, align 8
  %3 = alloca i64, align 8
  %4 = alloca i64, align 8
  %5 = add i64 %0, 176
  %6 = inttoptr i64 %5 to ptr
  %7 = add i64 %0, 128
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %6, align 8
  %10 = load atomic i64, ptr %8 acquire, align 8
  %11 = icmp slt i64 %9, %10
  br i1 %11, label %12, label %554
12:
  %13 = add i64 %0, 184
  %14 = inttoptr i64 %13 to ptr
  %15 = inttoptr i64 %0 to ptr
  %16 = add i64 %0, 200
  %17 = inttoptr i64 %16 to ptr
  %18 = add i64 %0, 224
  %19 = inttoptr i64 %18 to ptr
  %20 = add i64 %0, 72
  %21 = inttoptr i64 %20 to ptr
  %22 = add i64 %0, 32
  %23 = inttoptr i64 %22 to ptr
  %24 = add i64 %0, 208
  %25 = inttoptr i64 %24 to ptr
  %26 = add i64 %0, 304
  %27 = inttoptr i64 %26 to ptr
  %28 = add i64 %0, 40
  %29 = inttoptr i64 %28 to ptr
  %30 = add i64 %0, 192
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
  %44 = add i64 %0, 168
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
  %72 = load i64, ptr %17, align 8
  %73 = add i64 %66, 192
  %74 = inttoptr i64 %73 to ptr
  store i64 %72, ptr %74, align 8
  br label %81
75:
  %76 = add i64 %66, 192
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
  store i64 0, ptr %19, align 8
  %111 = load i64, ptr %21, align 8
  %112 = icmp sgt i64 %65, %111
  br i1 %112, label %503, label %113
113:
  br i1 %70, label %353, label %114
114:
  %115 = load i64, ptr %23, align 8
  %116 = load i64, ptr %25, align 8
  %117 = load i64, ptr %27, align 8
  %118 = icmp slt i64 %115, 1
  br i1 %118, label %237, label %329
119:
  %120 = icmp eq i64 %340, 0
  br i1 %120, label %237, label %121
121:
  %122 = inttoptr i64 %116 to ptr
  br label %125
123:
  %124 = icmp eq i64 %160, 0
  br i1 %124, label %237, label %125
125:
  %126 = phi i64 [ %340, %121 ], [ %160, %123 ]
  %127 = load i64, ptr %31, align 8
  %128 = add nsw i64 %127, -7046029254386353131
  store i64 %128, ptr %31, align 8
  %129 = lshr i64 %128, 32
  %130 = xor i64 %129, %128
  %131 = mul i64 %130, -2960836687051489901
  %132 = lshr i64 %131, 32
  %133 = xor i64 %132, %131
  %134 = mul i64 %133, -2960836687051489901
  %135 = lshr i64 %134, 43
  %136 = lshr i64 %134, 11
  %137 = xor i64 %135, %136
  %138 = uitofp nneg i64 %137 to double
  %139 = fmul double %138, 0x3CA0000000000000
  %140 = sitofp i64 %126 to double
  %141 = fmul double %139, %140
  %142 = fptosi double %141 to i64
  %143 = load i64, ptr %122, align 8
  %144 = icmp sgt i64 %143, %142
  br i1 %144, label %156, label %145
145:
  %146 = phi i64 [ %154, %145 ], [ %143, %125 ]
  %147 = phi i64 [ %150, %145 ], [ 0, %125 ]
  %148 = phi i64 [ %149, %145 ], [ %142, %125 ]
  %149 = sub nsw i64 %148, %146
  %150 = add nuw nsw i64 %147, 1
  %151 = shl i64 %150, 3
  %152 = add i64 %151, %116
  %153 = inttoptr i64 %152 to ptr
  %154 = load i64, ptr %153, align 8
  %155 = icmp slt i64 %149, %154
  br i1 %155, label %156, label %145
156:
  %157 = phi i64 [ 0, %125 ], [ %151, %145 ]
  %158 = phi ptr [ %122, %125 ], [ %153, %145 ]
  %159 = phi i64 [ %143, %125 ], [ %154, %145 ]
  %160 = sub nsw i64 %126, %159
  store i64 0, ptr %158, align 8
  store i64 0, ptr %4, align 8
  %161 = load i64, ptr %33, align 8
  %162 = add i64 %161, %157
  %163 = inttoptr i64 %162 to ptr
  %164 = load i64, ptr %163, align 8
  %165 = add i64 %162, 8
  %166 = inttoptr i64 %165 to ptr
  %167 = load i64, ptr %166, align 8
  %168 = sub i64 %167, %164
  %169 = load i64, ptr %31, align 8
  %170 = add nsw i64 %169, -7046029254386353131
  store i64 %170, ptr %31, align 8
  %171 = lshr i64 %170, 32
  %172 = xor i64 %171, %170
  %173 = mul i64 %172, -2960836687051489901
  %174 = lshr i64 %173, 32
  %175 = xor i64 %174, %173
  %176 = mul i64 %175, -2960836687051489901
  %177 = lshr i64 %176, 43
  %178 = lshr i64 %176, 11
  %179 = xor i64 %177, %178
  %180 = uitofp nneg i64 %179 to double
  %181 = fmul double %180, 0x3CA0000000000000
  %182 = sitofp i64 %168 to double
  %183 = fmul double %181, %182
  %184 = fptosi double %183 to i64
  %185 = tail call i64 @llvm.smax.i64(i64 %168, i64 0)
  %186 = add nsw i64 %168, -1
  %187 = sitofp i64 %186 to double
  %188 = trunc i64 %168 to i32
  br label %189
189:
  %190 = phi i64 [ 0, %156 ], [ %233, %222 ]
  %191 = phi i64 [ %184, %156 ], [ %228, %222 ]
  %192 = phi i64 [ 0, %156 ], [ %223, %222 ]
  %193 = icmp eq i64 %190, %185
  br i1 %193, label %123, label %232
194:
  %195 = phi i64 [ %236, %235 ], [ %196, %213 ]
  %196 = add nsw i64 %195, -7046029254386353131
  %197 = lshr i64 %196, 32
  %198 = xor i64 %197, %196
  %199 = mul i64 %198, -2960836687051489901
  %200 = lshr i64 %199, 32
  %201 = xor i64 %200, %199
  %202 = mul i64 %201, -2960836687051489901
  %203 = lshr i64 %202, 43
  %204 = lshr i64 %202, 11
  %205 = xor i64 %203, %204
  %206 = uitofp nneg i64 %205 to double
  %207 = fmul double %206, 0x3CA0000000000000
  %208 = fmul double %207, %187
  %209 = fptosi double %208 to i64
  %210 = add nsw i64 %209, 1
  %211 = trunc i64 %210 to i32
  %212 = icmp eq i32 %211, 0
  br i1 %212, label %213, label %216
213:
  %214 = phi i32 [ %188, %194 ], [ %218, %216 ]
  %215 = icmp eq i32 %214, 1
  br i1 %215, label %221, label %194
216:
  %217 = phi i32 [ %218, %216 ], [ %188, %194 ]
  %218 = phi i32 [ %219, %216 ], [ %211, %194 ]
  %219 = urem i32 %217, %218
  %220 = icmp eq i32 %219, 0
  br i1 %220, label %213, label %216
221:
  store i64 %196, ptr %31, align 8
  br label %222
222:
  %223 = phi i64 [ %192, %232 ], [ %210, %221 ]
  %224 = add nsw i64 %223, %191
  %225 = icmp slt i64 %224, %168
  %226 = select i1 %225, i64 0, i64 %168
  %227 = sub nsw i64 %223, %226
  %228 = add nsw i64 %227, %191
  %229 = add nsw i64 %228, %164
  store i64 0, ptr %4, align 8
  call fastcc void @attempt_0(ptr %4, i64 %0, i64 %229)
  %230 = load i64, ptr %4, align 8
  %231 = icmp eq i64 %230, 1
  br i1 %231, label %189, label %501
232:
  %233 = add nuw i64 %190, 1
  %234 = icmp eq i64 %190, 1
  br i1 %234, label %235, label %222
235:
  %236 = load i64, ptr %31, align 8
  br label %194
237:
  %238 = load i64, ptr %27, align 8
  %239 = icmp sgt i64 %238, %117
  br i1 %239, label %503, label %240
240:
  %241 = load i64, ptr %35, align 8
  %242 = icmp eq i64 %241, 0
  br i1 %242, label %503, label %243
243:
  br i1 %118, label %324, label %342
244:
  store i64 0, ptr %3, align 8
  %245 = load i64, ptr %33, align 8
  %246 = add i64 %245, %345
  %247 = inttoptr i64 %246 to ptr
  %248 = load i64, ptr %247, align 8
  %249 = add i64 %345, 8
  %250 = add i64 %249, %245
  %251 = inttoptr i64 %250 to ptr
  %252 = load i64, ptr %251, align 8
  %253 = sub i64 %252, %248
  %254 = load i64, ptr %31, align 8
  %255 = add nsw i64 %254, -7046029254386353131
  store i64 %255, ptr %31, align 8
  %256 = lshr i64 %255, 32
  %257 = xor i64 %256, %255
  %258 = mul i64 %257, -2960836687051489901
  %259 = lshr i64 %258, 32
  %260 = xor i64 %259, %258
  %261 = mul i64 %260, -2960836687051489901
  %262 = lshr i64 %261, 43
  %263 = lshr i64 %261, 11
  %264 = xor i64 %262, %263
  %265 = uitofp nneg i64 %264 to double
  %266 = fmul double %265, 0x3CA0000000000000
  %267 = sitofp i64 %253 to double
  %268 = fmul double %266, %267
  %269 = fptosi double %268 to i64
  %270 = tail call i64 @llvm.smax.i64(i64 %253, i64 0)
  %271 = add nsw i64 %253, -1
  %272 = sitofp i64 %271 to double
  %273 = trunc i64 %253 to i32
  br label %274
274:
  %275 = phi i64 [ 0, %244 ], [ %318, %307 ]
  %276 = phi i64 [ 0, %244 ], [ %308, %307 ]
  %277 = phi i64 [ %269, %244 ], [ %313, %307 ]
  %278 = icmp eq i64 %275, %270
  br i1 %278, label %327, label %317
279:
  %280 = phi i64 [ %321, %320 ], [ %281, %298 ]
  %281 = add nsw i64 %280, -7046029254386353131
  %282 = lshr i64 %281, 32
  %283 = xor i64 %282, %281
  %284 = mul i64 %283, -2960836687051489901
  %285 = lshr i64 %284, 32
  %286 = xor i64 %285, %284
  %287 = mul i64 %286, -2960836687051489901
  %288 = lshr i64 %287, 43
  %289 = lshr i64 %287, 11
  %290 = xor i64 %288, %289
  %291 = uitofp nneg i64 %290 to double
  %292 = fmul double %291, 0x3CA0000000000000
  %293 = fmul double %292, %272
  %294 = fptosi double %293 to i64
  %295 = add nsw i64 %294, 1
  %296 = trunc i64 %295 to i32
  %297 = icmp eq i32 %296, 0
  br i1 %297, label %298, label %301
298:
  %299 = phi i32 [ %273, %279 ], [ %302, %301 ]
  %300 = icmp eq i32 %299, 1
  br i1 %300, label %306, label %279
301:
  %302 = phi i32 [ %304, %301 ], [ %296, %279 ]
  %303 = phi i32 [ %302, %301 ], [ %273, %279 ]
  %304 = urem i32 %303, %302
  %305 = icmp eq i32 %304, 0
  br i1 %305, label %298, label %301
306:
  store i64 %281, ptr %31, align 8
  br label %307
307:
  %308 = phi i64 [ %276, %317 ], [ %295, %306 ]
  %309 = add nsw i64 %308, %277
  %310 = icmp slt i64 %309, %253
  %311 = select i1 %310, i64 0, i64 %253
  %312 = sub nsw i64 %308, %311
  %313 = add nsw i64 %312, %277
  %314 = add nsw i64 %313, %248
  store i64 0, ptr %3, align 8
  call fastcc void @attempt_0(ptr %3, i64 %0, i64 %314)
  %315 = load i64, ptr %3, align 8
  %316 = icmp eq i64 %315, 1
  br i1 %316, label %274, label %351
317:
  %318 = add nuw i64 %275, 1
  %319 = icmp eq i64 %275, 1
  br i1 %319, label %320, label %307
320:
  %321 = load i64, ptr %31, align 8
  br label %279
322:
  %323 = load i64, ptr %27, align 8
  br label %324
324:
  %325 = phi i64 [ %238, %243 ], [ %323, %322 ]
  %326 = icmp sgt i64 %325, %117
  br i1 %326, label %503, label %554
327:
  %328 = icmp eq i64 %115, %344
  br i1 %328, label %322, label %342
329:
  %330 = phi i64 [ %340, %329 ], [ 0, %114 ]
  %331 = phi i64 [ %332, %329 ], [ 0, %114 ]
  %332 = add nuw nsw i64 %331, 1
  %333 = shl i64 %331, 3
  %334 = load i64, ptr %29, align 8
  %335 = add i64 %334, %333
  %336 = inttoptr i64 %335 to ptr
  %337 = load i64, ptr %336, align 8
  %338 = add i64 %333, %116
  %339 = inttoptr i64 %338 to ptr
  store i64 %337, ptr %339, align 8
  %340 = add nsw i64 %337, %330
  %341 = icmp eq i64 %115, %332
  br i1 %341, label %119, label %329
342:
  %343 = phi i64 [ %344, %327 ], [ 0, %243 ]
  %344 = add nuw nsw i64 %343, 1
  %345 = shl i64 %343, 3
  %346 = load i64, ptr %29, align 8
  %347 = add i64 %346, %345
  %348 = inttoptr i64 %347 to ptr
  %349 = load i64, ptr %348, align 8
  %350 = icmp eq i64 %349, 0
  br i1 %350, label %244, label %327
351:
  %352 = icmp sgt i64 %315, 1
  br i1 %352, label %501, label %327
353:
  store i64 0, ptr %2, align 8
  %354 = load i64, ptr %6, align 8
  %355 = load i64, ptr %37, align 8
  %356 = add i64 %355, -7046029254386353131
  %357 = lshr i64 %356, 32
  %358 = xor i64 %357, %356
  %359 = mul i64 %358, -2960836687051489901
  %360 = lshr i64 %359, 32
  %361 = xor i64 %360, %359
  %362 = mul i64 %361, -2960836687051489901
  %363 = lshr i64 %362, 32
  %364 = xor i64 %363, %362
  %365 = add i64 %364, %354
  %366 = lshr i64 %365, 32
  %367 = xor i64 %366, %365
  %368 = mul i64 %367, -2960836687051489901
  %369 = lshr i64 %368, 32
  %370 = xor i64 %369, %368
  %371 = mul i64 %370, -2960836687051489901
  %372 = lshr i64 %371, 32
  %373 = xor i64 %372, %371
  %374 = load i64, ptr %15, align 8
  %375 = add i64 %374, 512
  %376 = inttoptr i64 %375 to ptr
  %377 = load i64, ptr %376, align 8
  store i64 %373, ptr %31, align 8
  %378 = xor i64 %373, -1
  %379 = lshr i64 %378, 32
  %380 = xor i64 %379, %378
  %381 = mul i64 %380, -2960836687051489901
  %382 = lshr i64 %381, 32
  %383 = xor i64 %382, %381
  %384 = mul i64 %383, -2960836687051489901
  %385 = lshr i64 %384, 32
  %386 = xor i64 %385, %384
  %387 = inttoptr i64 %377 to ptr
  store i64 %386, ptr %387, align 8
  %388 = load i64, ptr %39, align 8
  %389 = tail call i64 @llvm.smin.i64(i64 %354, i64 1073741822)
  %390 = shl i64 %389, 1
  %391 = add i64 %390, 3
  %392 = and i64 %391, 4294967295
  %393 = inttoptr i64 %388 to ptr
  store i64 %392, ptr %393, align 8
  %394 = load i64, ptr %41, align 8
  %395 = icmp eq i64 %394, 0
  br i1 %395, label %444, label %440
396:
  %397 = phi i64 [ %402, %396 ], [ %450, %444 ]
  %398 = phi i64 [ %400, %396 ], [ %448, %444 ]
  %399 = inttoptr i64 %397 to ptr
  store i64 1, ptr %399, align 8
  %400 = add nsw i64 %398, 8
  %401 = inttoptr i64 %400 to ptr
  %402 = load i64, ptr %401, align 8
  %403 = icmp eq i64 %402, 0
  br i1 %403, label %404, label %396
404:
  %405 = load i64, ptr %47, align 8
  %406 = icmp eq i64 %405, 0
  br i1 %406, label %407, label %409
407:
  store i64 0, ptr %2, align 8
  call fastcc void @attempt_0(ptr %2, i64 %0, i64 0)
  %408 = load i64, ptr %2, align 8
  br label %501
409:
  %410 = load i64, ptr %15, align 8
  %411 = add i64 %410, 32
  %412 = inttoptr i64 %411 to ptr
  %413 = load i64, ptr %412, align 8
  %414 = add i64 %413, 328
  %415 = inttoptr i64 %414 to ptr
  %416 = load atomic i64, ptr %415 acquire, align 8
  %417 = load i64, ptr %47, align 8
  %418 = load i64, ptr %31, align 8
  %419 = add nsw i64 %418, -7046029254386353131
  store i64 %419, ptr %31, align 8
  %420 = lshr i64 %419, 32
  %421 = xor i64 %420, %419
  %422 = mul i64 %421, -2960836687051489901
  %423 = lshr i64 %422, 32
  %424 = xor i64 %423, %422
  %425 = mul i64 %424, -2960836687051489901
  %426 = lshr i64 %425, 43
  %427 = lshr i64 %425, 11
  %428 = xor i64 %426, %427
  %429 = uitofp nneg i64 %428 to double
  %430 = fmul double %429, 0x3CA0000000000000
  %431 = sitofp i64 %417 to double
  %432 = fmul double %430, %431
  %433 = fptosi double %432 to i64
  %434 = load i64, ptr %49, align 8
  %435 = shl nsw i64 %416, 3
  %436 = mul nsw i64 %435, %433
  %437 = add nsw i64 %436, %434
  %438 = load i64, ptr %51, align 8
  %439 = icmp slt i64 %416, 4
  br i1 %439, label %476, label %465
440:
  %441 = icmp ne i64 %354, -9223372036854775808
  %442 = icmp ne i64 %394, -1
  %443 = or i1 %441, %442
  br i1 %443, label %452, label %444
444:
  %445 = phi i64 [ 3, %353 ], [ 3, %440 ], [ %464, %452 ]
  %446 = load i64, ptr %43, align 8
  %447 = inttoptr i64 %446 to ptr
  store i64 %445, ptr %447, align 8
  %448 = load i64, ptr %45, align 8
  %449 = inttoptr i64 %448 to ptr
  %450 = load i64, ptr %449, align 8
  %451 = icmp eq i64 %450, 0
  br i1 %451, label %404, label %396
452:
  %453 = sdiv i64 %354, %394
  %454 = srem i64 %354, %394
  %455 = xor i64 %454, %394
  %456 = icmp sgt i64 %455, -1
  %457 = icmp eq i64 %454, 0
  %458 = or i1 %457, %456
  %459 = zext i1 %458 to i64
  %460 = add nsw i64 %453, %459
  %461 = tail call i64 @llvm.smin.i64(i64 %460, i64 1073741823)
  %462 = shl i64 %461, 1
  %463 = and i64 %462, 4294967294
  %464 = or disjoint i64 %463, 1
  br label %444
465:
  %466 = phi i64 [ %474, %465 ], [ 4, %409 ]
  %467 = phi i64 [ %466, %465 ], [ 0, %409 ]
  %468 = shl nsw i64 %467, 3
  %469 = add nsw i64 %468, %437
  %470 = add nsw i64 %468, %438
  %471 = inttoptr i64 %469 to ptr
  %472 = load <4 x i64>, ptr %471, align 8
  %473 = inttoptr i64 %470 to ptr
  store <4 x i64> %472, ptr %473, align 8
  %474 = add nuw nsw i64 %466, 4
  %475 = icmp sgt i64 %474, %416
  br i1 %475, label %476, label %465
476:
  %477 = phi i64 [ 0, %409 ], [ %466, %465 ]
  %478 = and i64 %416, 2
  %479 = icmp eq i64 %478, 0
  br i1 %479, label %488, label %480
480:
  %481 = shl nsw i64 %477, 3
  %482 = add nsw i64 %481, %437
  %483 = add nsw i64 %481, %438
  %484 = inttoptr i64 %482 to ptr
  %485 = load <2 x i64>, ptr %484, align 8
  %486 = inttoptr i64 %483 to ptr
  store <2 x i64> %485, ptr %486, align 8
  %487 = or disjoint i64 %477, 2
  br label %488
488:
  %489 = phi i64 [ %487, %480 ], [ %477, %476 ]
  %490 = and i64 %416, 1
  %491 = icmp eq i64 %490, 0
  br i1 %491, label %499, label %492
492:
  %493 = shl i64 %489, 3
  %494 = add i64 %493, %437
  %495 = inttoptr i64 %494 to ptr
  %496 = load i64, ptr %495, align 8
  %497 = add i64 %493, %438
  %498 = inttoptr i64 %497 to ptr
  store i64 %496, ptr %498, align 8
  br label %499
499:
  %500 = load i64, ptr %53, align 8
  store i64 %500, ptr %55, align 8
  br label %507
501:
  %502 = phi i64 [ %230, %222 ], [ %408, %407 ], [ %315, %351 ]
  switch i64 %502, label %554 [
    i64 1, label %503
    i64 0, label %507
  ]
503:
  %504 = load i64, ptr %41, align 8
  %505 = load i64, ptr %6, align 8
  %506 = add nsw i64 %505, %504
  store i64 %506, ptr %6, align 8
  store i64 0, ptr %14, align 8
  br label %550
507:
  %508 = load i64, ptr %51, align 8
  %509 = load i64, ptr %17, align 8
  store i64 %509, ptr %51, align 8
  store i64 %508, ptr %17, align 8
  %510 = add nsw i64 %65, 1
  store i64 %510, ptr %14, align 8
  %511 = load i64, ptr %55, align 8
  %512 = load i64, ptr %57, align 8
  %513 = add i64 %511, 16
  %514 = inttoptr i64 %513 to ptr
  %515 = load i64, ptr %514, align 8
  %516 = inttoptr i64 %512 to ptr
  store i64 %515, ptr %516, align 8
  %517 = load i64, ptr %55, align 8
  %518 = add i64 %517, 8
  %519 = inttoptr i64 %518 to ptr
  %520 = load i64, ptr %519, align 8
  %521 = load i64, ptr %45, align 8
  %522 = shl i64 %520, 3
  %523 = add i64 %521, %522
  %524 = inttoptr i64 %523 to ptr
  %525 = load i64, ptr %524, align 8
  %526 = inttoptr i64 %525 to ptr
  %527 = load i64, ptr %526, align 8
  %528 = add nsw i64 %527, 2
  store i64 %528, ptr %526, align 8
  %529 = load i64, ptr %59, align 8
  %530 = load i64, ptr %55, align 8
  %531 = add i64 %530, 8
  %532 = inttoptr i64 %531 to ptr
  %533 = load i64, ptr %532, align 8
  %534 = shl i64 %533, 3
  %535 = add i64 %534, %529
  %536 = inttoptr i64 %535 to ptr
  %537 = load i64, ptr %536, align 8
  %538 = add nsw i64 %537, 1
  store i64 %538, ptr %536, align 8
  %539 = load i64, ptr %61, align 8
  %540 = tail call i64 @llvm.smax.i64(i64 %539, i64 %65)
  store i64 %540, ptr %61, align 8
  %541 = load i64, ptr %15, align 8
  %542 = add i64 %541, 32
  %543 = inttoptr i64 %542 to ptr
  %544 = load i64, ptr %543, align 8
  %545 = add i64 %544, 512
  %546 = inttoptr i64 %545 to ptr
  %547 = load atomic i64, ptr %546 acquire, align 8
  %548 = load i64, ptr %63, align 8
  %549 = icmp sgt i64 %547, %548
  br i1 %549, label %554, label %550
550:
  %551 = load i64, ptr %6, align 8
  %552 = load atomic i64, ptr %8 acquire, align 8
  %553 = icmp slt i64 %551, %552
  br i1 %553, label %64, label %554
554:
  %555 = phi i64 [ 1, %1 ], [ 1, %550 ], [ %502, %501 ], [ 5, %324 ], [ 2, %507 ]
  ret i64 %555
}
declare i64 @llvm.smin.i64(i64, i64)
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.usub.sat.i64(i64, i64)
declare i64 @llvm.umin.i64(i64, i64)
