; made from 1f475f305a7198d3b4019333ec03d229164cd46b392c2d956735fd583f907293
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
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
  %296 = phi i64 [ %326, %295 ], [ 0, %292 ]
  %297 = phi i64 [ %325, %295 ], [ 0, %292 ]
  %298 = shl nsw i64 %296, 3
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
  %325 = or i64 %297, %324
  %326 = add nuw nsw i64 %296, 12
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
  %404 = icmp sgt i64 %26, 3
  br i1 %404, label %405, label %416
405:
  %406 = phi i64 [ %413, %405 ], [ 0, %397 ]
  %407 = shl nsw i64 %406, 3
  %408 = add nsw i64 %407, %18
  %409 = add nsw i64 %407, %403
  %410 = inttoptr i64 %408 to ptr
  %411 = load <4 x i64>, ptr %410, align 8
  %412 = inttoptr i64 %409 to ptr
  store <4 x i64> %411, ptr %412, align 8
  %413 = add nuw nsw i64 %406, 4
  %414 = add nuw nsw i64 %406, 8
  %415 = icmp sgt i64 %414, %26
  br i1 %415, label %416, label %405
416:
  %417 = phi i64 [ 0, %397 ], [ %413, %405 ]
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
  %427 = add nsw i64 %417, 2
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
  %471 = icmp sgt i64 %26, 3
  br i1 %471, label %472, label %483
472:
  %473 = phi i64 [ %480, %472 ], [ 0, %467 ]
  %474 = shl nsw i64 %473, 3
  %475 = add nsw i64 %474, %18
  %476 = add nsw i64 %474, %470
  %477 = inttoptr i64 %475 to ptr
  %478 = load <4 x i64>, ptr %477, align 8
  %479 = inttoptr i64 %476 to ptr
  store <4 x i64> %478, ptr %479, align 8
  %480 = add nuw nsw i64 %473, 4
  %481 = add nuw nsw i64 %473, 8
  %482 = icmp sgt i64 %481, %26
  br i1 %482, label %483, label %472
483:
  %484 = phi i64 [ 0, %467 ], [ %480, %472 ]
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
  %494 = add nsw i64 %484, 2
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
  call fastcc void @0(ptr %2, i64 %0, i64 0)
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
  br i1 %11, label %12, label %562
12:
  %13 = add i64 %0, 184
  %14 = inttoptr i64 %13 to ptr
  %15 = inttoptr i64 %0 to ptr
  %16 = add i64 %0, 224
  %17 = inttoptr i64 %16 to ptr
  %18 = add i64 %0, 72
  %19 = inttoptr i64 %18 to ptr
  %20 = add i64 %0, 200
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
  %72 = load i64, ptr %21, align 8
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
  store i64 0, ptr %17, align 8
  %111 = load i64, ptr %19, align 8
  %112 = icmp sgt i64 %65, %111
  br i1 %112, label %507, label %113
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
  br i1 %233, label %191, label %505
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
  br i1 %243, label %507, label %244
244:
  %245 = load i64, ptr %35, align 8
  %246 = icmp eq i64 %245, 0
  br i1 %246, label %507, label %247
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
  br i1 %332, label %507, label %562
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
  br i1 %356, label %505, label %326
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
  br i1 %399, label %448, label %444
400:
  %401 = phi i64 [ %406, %400 ], [ %454, %448 ]
  %402 = phi i64 [ %404, %400 ], [ %452, %448 ]
  %403 = inttoptr i64 %401 to ptr
  store i64 1, ptr %403, align 8
  %404 = add nsw i64 %402, 8
  %405 = inttoptr i64 %404 to ptr
  %406 = load i64, ptr %405, align 8
  %407 = icmp eq i64 %406, 0
  br i1 %407, label %408, label %400
408:
  %409 = load i64, ptr %47, align 8
  %410 = icmp eq i64 %409, 0
  br i1 %410, label %411, label %413
411:
  store i64 0, ptr %2, align 8
  call fastcc void @0(ptr %2, i64 %0, i64 0)
  %412 = load i64, ptr %2, align 8
  br label %505
413:
  %414 = load i64, ptr %15, align 8
  %415 = add i64 %414, 32
  %416 = inttoptr i64 %415 to ptr
  %417 = load i64, ptr %416, align 8
  %418 = add i64 %417, 328
  %419 = inttoptr i64 %418 to ptr
  %420 = load atomic i64, ptr %419 acquire, align 8
  %421 = load i64, ptr %47, align 8
  %422 = load i64, ptr %31, align 8
  %423 = add nsw i64 %422, -7046029254386353131
  store i64 %423, ptr %31, align 8
  %424 = lshr i64 %423, 32
  %425 = xor i64 %424, %423
  %426 = mul i64 %425, -2960836687051489901
  %427 = lshr i64 %426, 32
  %428 = xor i64 %427, %426
  %429 = mul i64 %428, -2960836687051489901
  %430 = lshr i64 %429, 43
  %431 = lshr i64 %429, 11
  %432 = xor i64 %430, %431
  %433 = uitofp nneg i64 %432 to double
  %434 = fmul double %433, 0x3CA0000000000000
  %435 = sitofp i64 %421 to double
  %436 = fmul double %434, %435
  %437 = fptosi double %436 to i64
  %438 = load i64, ptr %49, align 8
  %439 = shl nsw i64 %420, 3
  %440 = mul nsw i64 %439, %437
  %441 = add nsw i64 %440, %438
  %442 = load i64, ptr %51, align 8
  %443 = icmp sgt i64 %420, 3
  br i1 %443, label %469, label %480
444:
  %445 = icmp ne i64 %358, -9223372036854775808
  %446 = icmp ne i64 %398, -1
  %447 = or i1 %445, %446
  br i1 %447, label %456, label %448
448:
  %449 = phi i64 [ 3, %357 ], [ 3, %444 ], [ %468, %456 ]
  %450 = load i64, ptr %43, align 8
  %451 = inttoptr i64 %450 to ptr
  store i64 %449, ptr %451, align 8
  %452 = load i64, ptr %45, align 8
  %453 = inttoptr i64 %452 to ptr
  %454 = load i64, ptr %453, align 8
  %455 = icmp eq i64 %454, 0
  br i1 %455, label %408, label %400
456:
  %457 = sdiv i64 %358, %398
  %458 = srem i64 %358, %398
  %459 = xor i64 %458, %398
  %460 = icmp sgt i64 %459, -1
  %461 = icmp eq i64 %458, 0
  %462 = or i1 %461, %460
  %463 = zext i1 %462 to i64
  %464 = add nsw i64 %457, %463
  %465 = tail call i64 @llvm.smin.i64(i64 %464, i64 1073741823)
  %466 = shl i64 %465, 1
  %467 = and i64 %466, 4294967294
  %468 = or disjoint i64 %467, 1
  br label %448
469:
  %470 = phi i64 [ %477, %469 ], [ 0, %413 ]
  %471 = shl nsw i64 %470, 3
  %472 = add nsw i64 %471, %441
  %473 = add nsw i64 %471, %442
  %474 = inttoptr i64 %472 to ptr
  %475 = load <4 x i64>, ptr %474, align 8
  %476 = inttoptr i64 %473 to ptr
  store <4 x i64> %475, ptr %476, align 8
  %477 = add nuw nsw i64 %470, 4
  %478 = add nuw nsw i64 %470, 8
  %479 = icmp sgt i64 %478, %420
  br i1 %479, label %480, label %469
480:
  %481 = phi i64 [ 0, %413 ], [ %477, %469 ]
  %482 = and i64 %420, 2
  %483 = icmp eq i64 %482, 0
  br i1 %483, label %492, label %484
484:
  %485 = shl nsw i64 %481, 3
  %486 = add nsw i64 %485, %441
  %487 = add nsw i64 %485, %442
  %488 = inttoptr i64 %486 to ptr
  %489 = load <2 x i64>, ptr %488, align 8
  %490 = inttoptr i64 %487 to ptr
  store <2 x i64> %489, ptr %490, align 8
  %491 = add nsw i64 %481, 2
  br label %492
492:
  %493 = phi i64 [ %491, %484 ], [ %481, %480 ]
  %494 = and i64 %420, 1
  %495 = icmp eq i64 %494, 0
  br i1 %495, label %503, label %496
496:
  %497 = shl i64 %493, 3
  %498 = add i64 %497, %441
  %499 = inttoptr i64 %498 to ptr
  %500 = load i64, ptr %499, align 8
  %501 = add i64 %497, %442
  %502 = inttoptr i64 %501 to ptr
  store i64 %500, ptr %502, align 8
  br label %503
503:
  %504 = load i64, ptr %53, align 8
  store i64 %504, ptr %55, align 8
  br label %514
505:
  %506 = phi i64 [ %412, %411 ], [ %232, %224 ], [ %319, %355 ]
  switch i64 %506, label %562 [
    i64 1, label %507
    i64 0, label %514
  ]
507:
  %508 = load i64, ptr %41, align 8
  %509 = load i64, ptr %6, align 8
  %510 = add nsw i64 %509, %508
  store i64 %510, ptr %6, align 8
  store i64 0, ptr %14, align 8
  %511 = load i64, ptr %6, align 8
  %512 = load atomic i64, ptr %8 acquire, align 8
  %513 = icmp slt i64 %511, %512
  br i1 %513, label %561, label %562
514:
  %515 = load i64, ptr %51, align 8
  %516 = load i64, ptr %21, align 8
  store i64 %516, ptr %51, align 8
  store i64 %515, ptr %21, align 8
  %517 = add nsw i64 %65, 1
  store i64 %517, ptr %14, align 8
  %518 = load i64, ptr %55, align 8
  %519 = load i64, ptr %57, align 8
  %520 = add i64 %518, 16
  %521 = inttoptr i64 %520 to ptr
  %522 = load i64, ptr %521, align 8
  %523 = inttoptr i64 %519 to ptr
  store i64 %522, ptr %523, align 8
  %524 = load i64, ptr %55, align 8
  %525 = add i64 %524, 8
  %526 = inttoptr i64 %525 to ptr
  %527 = load i64, ptr %526, align 8
  %528 = load i64, ptr %45, align 8
  %529 = shl i64 %527, 3
  %530 = add i64 %528, %529
  %531 = inttoptr i64 %530 to ptr
  %532 = load i64, ptr %531, align 8
  %533 = inttoptr i64 %532 to ptr
  %534 = load i64, ptr %533, align 8
  %535 = add nsw i64 %534, 2
  store i64 %535, ptr %533, align 8
  %536 = load i64, ptr %59, align 8
  %537 = load i64, ptr %55, align 8
  %538 = add i64 %537, 8
  %539 = inttoptr i64 %538 to ptr
  %540 = load i64, ptr %539, align 8
  %541 = shl i64 %540, 3
  %542 = add i64 %541, %536
  %543 = inttoptr i64 %542 to ptr
  %544 = load i64, ptr %543, align 8
  %545 = add nsw i64 %544, 1
  store i64 %545, ptr %543, align 8
  %546 = load i64, ptr %61, align 8
  %547 = tail call i64 @llvm.smax.i64(i64 %546, i64 %65)
  store i64 %547, ptr %61, align 8
  %548 = load i64, ptr %15, align 8
  %549 = add i64 %548, 32
  %550 = inttoptr i64 %549 to ptr
  %551 = load i64, ptr %550, align 8
  %552 = add i64 %551, 512
  %553 = inttoptr i64 %552 to ptr
  %554 = load atomic i64, ptr %553 acquire, align 8
  %555 = load i64, ptr %63, align 8
  %556 = icmp sgt i64 %554, %555
  br i1 %556, label %562, label %557
557:
  %558 = load i64, ptr %6, align 8
  %559 = load atomic i64, ptr %8 acquire, align 8
  %560 = icmp slt i64 %558, %559
  br i1 %560, label %561, label %562
561:
  br label %64
562:
  %563 = phi i64 [ 1, %1 ], [ 1, %507 ], [ 5, %330 ], [ 1, %557 ], [ %506, %505 ], [ 2, %514 ]
  ret i64 %563
}
declare i64 @llvm.smin.i64(i64, i64)
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.usub.sat.i64(i64, i64)
declare i64 @llvm.umin.i64(i64, i64)
