; made from 5dfc31ba238c51f86b9c12f540d2079d935576c44973b035519555d97f1e29cc
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
define noundef i64 @forget(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = inttoptr i64 %2 to ptr
  %5 = load i64, ptr %4, align 8
  %6 = shl nsw i64 %5, 3
  %7 = add nsw i64 %6, %1
  %8 = add i64 %2, 40
  %9 = inttoptr i64 %8 to ptr
  %10 = load i64, ptr %9, align 8
  %11 = icmp slt i64 %5, 1
  br i1 %11, label %12, label %383
12:
  %13 = icmp slt i64 %10, 1
  br i1 %13, label %14, label %393
14:
  %15 = add i64 %2, 8
  %16 = inttoptr i64 %15 to ptr
  %17 = load i64, ptr %16, align 8
  %18 = icmp slt i64 %17, 1
  br i1 %18, label %25, label %19
19:
  %20 = add i64 %2, 16
  %21 = inttoptr i64 %20 to ptr
  %22 = add i64 %2, 24
  %23 = inttoptr i64 %22 to ptr
  %24 = shl nsw i64 %10, 3
  br label %400
25:
  %26 = phi i1 [ true, %14 ], [ %381, %380 ]
  br i1 %11, label %107, label %27
27:
  %28 = add i64 %2, 32
  %29 = inttoptr i64 %28 to ptr
  br label %465
30:
  %31 = phi i64 [ -2960836687051489901, %400 ], [ %95, %76 ]
  %32 = add i64 %406, 24
  %33 = inttoptr i64 %32 to ptr
  %34 = load i64, ptr %33, align 8
  %35 = add nsw i64 %34, -1
  %36 = add i64 %406, 32
  %37 = inttoptr i64 %36 to ptr
  %38 = load i64, ptr %37, align 8
  %39 = shl i64 %408, 4
  %40 = or disjoint i64 %39, 8
  br label %41
41:
  %42 = phi i64 [ %31, %30 ], [ %75, %71 ]
  %43 = and i64 %42, %35
  %44 = mul nsw i64 %43, %40
  %45 = add nsw i64 %44, %38
  br i1 %415, label %420, label %46
46:
  %47 = add i64 %45, 8
  br label %97
48:
  %49 = shl i64 %99, 3
  %50 = add i64 %47, %49
  %51 = inttoptr i64 %50 to ptr
  %52 = load i64, ptr %51, align 8
  %53 = add i64 %49, %411
  %54 = inttoptr i64 %53 to ptr
  %55 = load i64, ptr %54, align 8
  %56 = shl i64 %55, 3
  %57 = add i64 %56, %0
  %58 = inttoptr i64 %57 to ptr
  %59 = load i64, ptr %58, align 8
  %60 = add i64 %49, %414
  %61 = inttoptr i64 %60 to ptr
  %62 = load i64, ptr %61, align 8
  %63 = and i64 %62, %59
  %64 = icmp eq i64 %52, %63
  %65 = icmp eq i64 %408, %100
  br i1 %65, label %70, label %68
66:
  %67 = icmp eq i64 %408, %100
  br i1 %67, label %71, label %68
68:
  %69 = phi i1 [ %64, %48 ], [ false, %66 ]
  br label %97
70:
  br i1 %64, label %416, label %71
71:
  %72 = inttoptr i64 %45 to ptr
  %73 = load i64, ptr %72, align 8
  %74 = icmp eq i64 %73, 0
  %75 = add nsw i64 %43, 1
  br i1 %74, label %426, label %41
76:
  %77 = phi i64 [ %95, %76 ], [ -2960836687051489901, %400 ]
  %78 = phi i64 [ %79, %76 ], [ 0, %400 ]
  %79 = add nuw nsw i64 %78, 1
  %80 = shl i64 %78, 3
  %81 = add i64 %80, %411
  %82 = inttoptr i64 %81 to ptr
  %83 = load i64, ptr %82, align 8
  %84 = shl i64 %83, 3
  %85 = add i64 %84, %0
  %86 = inttoptr i64 %85 to ptr
  %87 = load i64, ptr %86, align 8
  %88 = add i64 %80, %414
  %89 = inttoptr i64 %88 to ptr
  %90 = load i64, ptr %89, align 8
  %91 = and i64 %90, %87
  %92 = xor i64 %91, %77
  %93 = mul i64 %92, -2960836687051489901
  %94 = lshr i64 %93, 32
  %95 = xor i64 %94, %93
  %96 = icmp eq i64 %408, %79
  br i1 %96, label %30, label %76
97:
  %98 = phi i1 [ true, %46 ], [ %69, %68 ]
  %99 = phi i64 [ 0, %46 ], [ %100, %68 ]
  %100 = add nuw nsw i64 %99, 1
  br i1 %98, label %48, label %66
101:
  %102 = phi i64 [ %422, %420 ], [ %418, %434 ]
  %103 = load i64, ptr %23, align 8
  %104 = add nsw i64 %102, -1
  %105 = mul nsw i64 %24, %104
  %106 = add nsw i64 %105, %103
  br i1 %13, label %380, label %453
107:
  br i1 %26, label %108, label %496
108:
  %109 = add i64 %2, 48
  %110 = inttoptr i64 %109 to ptr
  %111 = load i64, ptr %110, align 8
  %112 = freeze i64 %111
  %113 = icmp slt i64 %112, 1
  br i1 %113, label %496, label %114
114:
  %115 = add nsw i64 %7, %6
  %116 = add i64 %2, 56
  %117 = inttoptr i64 %116 to ptr
  br label %483
118:
  %119 = add i64 %488, 48
  %120 = inttoptr i64 %119 to ptr
  %121 = load i64, ptr %120, align 8
  %122 = sub nsw i64 64, %121
  %123 = lshr i64 -1, %122
  br label %124
124:
  %125 = phi i64 [ %123, %118 ], [ -1, %483 ]
  %126 = inttoptr i64 %488 to ptr
  %127 = load i64, ptr %126, align 8
  %128 = add i64 %488, 8
  %129 = inttoptr i64 %128 to ptr
  %130 = load i64, ptr %129, align 8
  %131 = shl i64 %127, 3
  %132 = add i64 %131, %1
  %133 = inttoptr i64 %132 to ptr
  %134 = load i64, ptr %133, align 8
  %135 = ashr i64 %134, %130
  %136 = add i64 %488, 16
  %137 = inttoptr i64 %136 to ptr
  %138 = load i64, ptr %137, align 8
  %139 = shl nsw i64 -1, %138
  %140 = xor i64 %139, -1
  %141 = and i64 %135, %140
  %142 = icmp eq i64 %141, 0
  br i1 %142, label %230, label %143
143:
  %144 = add i64 %488, 32
  %145 = inttoptr i64 %144 to ptr
  %146 = add i64 %488, 48
  %147 = inttoptr i64 %146 to ptr
  %148 = add i64 %488, 24
  %149 = inttoptr i64 %148 to ptr
  %150 = add i64 %488, 64
  %151 = inttoptr i64 %150 to ptr
  %152 = add i64 %488, 72
  %153 = inttoptr i64 %152 to ptr
  %154 = icmp slt i64 %491, 1
  br label %284
155:
  %156 = load i64, ptr %149, align 8
  %157 = load i64, ptr %490, align 8
  %158 = mul nsw i64 %157, %286
  %159 = add nsw i64 %158, %156
  br label %177
160:
  %161 = sdiv i64 %286, %288
  %162 = srem i64 %286, %288
  %163 = icmp ne i64 %162, 0
  %164 = icmp slt i64 %288, 0
  %165 = and i1 %164, %163
  %166 = sext i1 %165 to i64
  %167 = add i64 %161, %166
  %168 = select i1 %165, i64 %288, i64 0
  %169 = add i64 %168, %162
  %170 = load i64, ptr %147, align 8
  %171 = mul nsw i64 %169, %170
  %172 = load i64, ptr %145, align 8
  %173 = add nsw i64 %171, %172
  %174 = load i64, ptr %149, align 8
  %175 = add nsw i64 %167, %174
  %176 = load i64, ptr %490, align 8
  br label %177
177:
  %178 = phi i64 [ %156, %155 ], [ %174, %160 ]
  %179 = phi i64 [ %157, %155 ], [ %176, %160 ]
  %180 = phi i64 [ 0, %155 ], [ %173, %160 ]
  %181 = phi i64 [ %159, %155 ], [ %175, %160 ]
  %182 = shl nsw i64 %181, 3
  %183 = add nsw i64 %182, %1
  %184 = icmp slt i64 %179, 1
  br i1 %184, label %290, label %324
185:
  %186 = add nsw i64 %303, -1
  %187 = lshr i64 %186, 3
  %188 = and i64 %187, 2305843009213693944
  %189 = add i64 %115, %188
  %190 = inttoptr i64 %189 to ptr
  %191 = load i64, ptr %190, align 8
  %192 = and i64 %186, 63
  %193 = shl nuw i64 1, %192
  %194 = and i64 %191, %193
  %195 = icmp eq i64 %194, 0
  br i1 %195, label %227, label %196
196:
  br i1 %289, label %197, label %199
197:
  %198 = mul nsw i64 %179, %285
  br label %218
199:
  %200 = load i64, ptr %145, align 8
  %201 = icmp ne i64 %285, -9223372036854775808
  %202 = icmp ne i64 %288, -1
  %203 = or i1 %201, %202
  br i1 %203, label %204, label %218
204:
  %205 = srem i64 %285, %288
  %206 = xor i64 %205, %288
  %207 = icmp slt i64 %206, 0
  %208 = icmp ne i64 %205, 0
  %209 = and i1 %208, %207
  %210 = select i1 %209, i64 %288, i64 0
  %211 = add i64 %210, %205
  %212 = load i64, ptr %147, align 8
  %213 = mul nsw i64 %211, %212
  %214 = add nsw i64 %213, %200
  %215 = sdiv i64 %285, %288
  %216 = sext i1 %209 to i64
  %217 = add i64 %215, %216
  br label %218
218:
  %219 = phi i64 [ 0, %197 ], [ %214, %204 ], [ %200, %199 ]
  %220 = phi i64 [ %198, %197 ], [ %217, %204 ], [ 0, %199 ]
  %221 = add nsw i64 %220, %178
  br i1 %154, label %225, label %222
222:
  %223 = shl i64 %125, %219
  %224 = xor i64 %223, -1
  br label %346
225:
  %226 = add nsw i64 %285, 1
  br label %227
227:
  %228 = phi i64 [ %226, %225 ], [ %285, %185 ], [ %285, %344 ]
  %229 = icmp eq i64 %287, %141
  br i1 %229, label %230, label %284
230:
  %231 = phi i64 [ 0, %124 ], [ %228, %227 ]
  %232 = sub i64 %141, %231
  %233 = icmp slt i64 %232, 1
  br i1 %233, label %279, label %234
234:
  %235 = add i64 %488, 32
  %236 = inttoptr i64 %235 to ptr
  %237 = add i64 %488, 48
  %238 = inttoptr i64 %237 to ptr
  %239 = add i64 %488, 24
  %240 = inttoptr i64 %239 to ptr
  %241 = icmp slt i64 %491, 1
  br label %365
242:
  %243 = icmp eq i64 %367, %141
  br i1 %243, label %279, label %365
244:
  %245 = load i64, ptr %240, align 8
  %246 = load i64, ptr %490, align 8
  %247 = mul nsw i64 %246, %366
  %248 = add nsw i64 %247, %245
  br label %273
249:
  %250 = load i64, ptr %236, align 8
  %251 = icmp ne i64 %366, -9223372036854775808
  %252 = icmp ne i64 %368, -1
  %253 = or i1 %251, %252
  br i1 %253, label %254, label %268
254:
  %255 = srem i64 %366, %368
  %256 = xor i64 %255, %368
  %257 = icmp slt i64 %256, 0
  %258 = icmp ne i64 %255, 0
  %259 = and i1 %258, %257
  %260 = select i1 %259, i64 %368, i64 0
  %261 = add i64 %260, %255
  %262 = load i64, ptr %238, align 8
  %263 = mul nsw i64 %261, %262
  %264 = add nsw i64 %263, %250
  %265 = sdiv i64 %366, %368
  %266 = sext i1 %259 to i64
  %267 = add i64 %265, %266
  br label %268
268:
  %269 = phi i64 [ %264, %254 ], [ %250, %249 ]
  %270 = phi i64 [ %267, %254 ], [ 0, %249 ]
  %271 = load i64, ptr %240, align 8
  %272 = add nsw i64 %271, %270
  br label %273
273:
  %274 = phi i64 [ 0, %244 ], [ %269, %268 ]
  %275 = phi i64 [ %248, %244 ], [ %272, %268 ]
  br i1 %241, label %242, label %276
276:
  %277 = shl i64 %125, %274
  %278 = xor i64 %277, -1
  br label %370
279:
  %280 = load i64, ptr %133, align 8
  %281 = shl i64 %232, %130
  %282 = sub i64 %280, %281
  store i64 %282, ptr %133, align 8
  %283 = icmp eq i64 %485, %112
  br i1 %283, label %496, label %483
284:
  %285 = phi i64 [ 0, %143 ], [ %228, %227 ]
  %286 = phi i64 [ 0, %143 ], [ %287, %227 ]
  %287 = add nuw nsw i64 %286, 1
  %288 = load i64, ptr %493, align 8
  %289 = icmp eq i64 %288, 0
  br i1 %289, label %155, label %160
290:
  %291 = phi i64 [ -2960836687051489901, %177 ], [ %338, %324 ]
  %292 = load i64, ptr %151, align 8
  %293 = add nsw i64 %292, -1
  %294 = load i64, ptr %153, align 8
  %295 = shl i64 %179, 3
  %296 = add i64 %295, 8
  br label %297
297:
  %298 = phi i64 [ %291, %290 ], [ %323, %320 ]
  %299 = and i64 %298, %293
  %300 = mul nsw i64 %299, %296
  %301 = add nsw i64 %300, %294
  %302 = inttoptr i64 %301 to ptr
  %303 = load i64, ptr %302, align 8
  br i1 %184, label %344, label %304
304:
  %305 = add i64 %301, 8
  br label %340
306:
  %307 = shl i64 %342, 3
  %308 = add i64 %305, %307
  %309 = inttoptr i64 %308 to ptr
  %310 = load i64, ptr %309, align 8
  %311 = add i64 %183, %307
  %312 = inttoptr i64 %311 to ptr
  %313 = load i64, ptr %312, align 8
  %314 = lshr i64 %313, %180
  %315 = and i64 %314, %125
  %316 = icmp eq i64 %310, %315
  br label %317
317:
  %318 = phi i1 [ %316, %306 ], [ false, %340 ]
  %319 = icmp eq i64 %179, %343
  br i1 %319, label %320, label %340
320:
  %321 = icmp slt i64 %303, 1
  %322 = select i1 %318, i1 true, i1 %321
  %323 = add nsw i64 %299, 1
  br i1 %322, label %344, label %297
324:
  %325 = phi i64 [ %338, %324 ], [ -2960836687051489901, %177 ]
  %326 = phi i64 [ %327, %324 ], [ 0, %177 ]
  %327 = add nuw nsw i64 %326, 1
  %328 = add i64 %326, %181
  %329 = shl i64 %328, 3
  %330 = add i64 %329, %1
  %331 = inttoptr i64 %330 to ptr
  %332 = load i64, ptr %331, align 8
  %333 = lshr i64 %332, %180
  %334 = and i64 %333, %125
  %335 = xor i64 %334, %325
  %336 = mul i64 %335, -2960836687051489901
  %337 = lshr i64 %336, 32
  %338 = xor i64 %337, %336
  %339 = icmp eq i64 %179, %327
  br i1 %339, label %290, label %324
340:
  %341 = phi i1 [ true, %304 ], [ %318, %317 ]
  %342 = phi i64 [ 0, %304 ], [ %343, %317 ]
  %343 = add nuw nsw i64 %342, 1
  br i1 %341, label %306, label %317
344:
  %345 = icmp sgt i64 %303, 0
  br i1 %345, label %185, label %227
346:
  %347 = phi i64 [ 0, %222 ], [ %348, %346 ]
  %348 = add nuw nsw i64 %347, 1
  %349 = add nsw i64 %347, %181
  %350 = shl i64 %349, 3
  %351 = add i64 %350, %1
  %352 = inttoptr i64 %351 to ptr
  %353 = load i64, ptr %352, align 8
  %354 = lshr i64 %353, %180
  %355 = and i64 %354, %125
  %356 = add nsw i64 %221, %347
  %357 = shl i64 %356, 3
  %358 = add i64 %357, %1
  %359 = inttoptr i64 %358 to ptr
  %360 = load i64, ptr %359, align 8
  %361 = and i64 %360, %224
  %362 = shl i64 %355, %219
  %363 = or i64 %362, %361
  store i64 %363, ptr %359, align 8
  %364 = icmp eq i64 %491, %348
  br i1 %364, label %225, label %346
365:
  %366 = phi i64 [ %231, %234 ], [ %367, %242 ]
  %367 = add i64 %366, 1
  %368 = load i64, ptr %493, align 8
  %369 = icmp eq i64 %368, 0
  br i1 %369, label %244, label %249
370:
  %371 = phi i64 [ 0, %276 ], [ %372, %370 ]
  %372 = add nuw nsw i64 %371, 1
  %373 = add nsw i64 %371, %275
  %374 = shl i64 %373, 3
  %375 = add i64 %374, %1
  %376 = inttoptr i64 %375 to ptr
  %377 = load i64, ptr %376, align 8
  %378 = and i64 %377, %278
  store i64 %378, ptr %376, align 8
  %379 = icmp eq i64 %491, %372
  br i1 %379, label %242, label %370
380:
  %381 = phi i1 [ false, %426 ], [ %401, %101 ], [ false, %427 ], [ %401, %453 ]
  %382 = icmp eq i64 %403, %17
  br i1 %382, label %25, label %400
383:
  %384 = phi i64 [ %385, %383 ], [ 0, %3 ]
  %385 = add nuw nsw i64 %384, 1
  %386 = shl i64 %384, 3
  %387 = add i64 %386, %0
  %388 = inttoptr i64 %387 to ptr
  %389 = load i64, ptr %388, align 8
  %390 = add i64 %386, %1
  %391 = inttoptr i64 %390 to ptr
  store i64 %389, ptr %391, align 8
  %392 = icmp eq i64 %5, %385
  br i1 %392, label %12, label %383
393:
  %394 = phi i64 [ %395, %393 ], [ 0, %12 ]
  %395 = add nuw nsw i64 %394, 1
  %396 = shl i64 %394, 3
  %397 = add i64 %396, %7
  %398 = inttoptr i64 %397 to ptr
  store i64 0, ptr %398, align 8
  %399 = icmp eq i64 %10, %395
  br i1 %399, label %14, label %393
400:
  %401 = phi i1 [ true, %19 ], [ %381, %380 ]
  %402 = phi i64 [ 0, %19 ], [ %403, %380 ]
  %403 = add nuw nsw i64 %402, 1
  %404 = mul nuw nsw i64 %402, 40
  %405 = load i64, ptr %21, align 8
  %406 = add nsw i64 %405, %404
  %407 = inttoptr i64 %406 to ptr
  %408 = load i64, ptr %407, align 8
  %409 = add i64 %406, 8
  %410 = inttoptr i64 %409 to ptr
  %411 = load i64, ptr %410, align 8
  %412 = add i64 %406, 16
  %413 = inttoptr i64 %412 to ptr
  %414 = load i64, ptr %413, align 8
  %415 = icmp slt i64 %408, 1
  br i1 %415, label %30, label %76
416:
  %417 = inttoptr i64 %45 to ptr
  %418 = load i64, ptr %417, align 8
  %419 = icmp eq i64 %418, 0
  br i1 %419, label %426, label %424
420:
  %421 = inttoptr i64 %45 to ptr
  %422 = load i64, ptr %421, align 8
  %423 = icmp eq i64 %422, 0
  br i1 %423, label %426, label %101
424:
  %425 = add nuw nsw i64 %408, 1
  br label %434
426:
  br i1 %13, label %380, label %427
427:
  %428 = phi i64 [ %429, %427 ], [ 0, %426 ]
  %429 = add nuw nsw i64 %428, 1
  %430 = shl i64 %428, 3
  %431 = add i64 %430, %7
  %432 = inttoptr i64 %431 to ptr
  store i64 -1, ptr %432, align 8
  %433 = icmp eq i64 %10, %429
  br i1 %433, label %380, label %427
434:
  %435 = phi i64 [ 0, %424 ], [ %436, %434 ]
  %436 = add nuw nsw i64 %435, 1
  %437 = load i64, ptr %410, align 8
  %438 = shl i64 %435, 3
  %439 = add i64 %437, %438
  %440 = inttoptr i64 %439 to ptr
  %441 = load i64, ptr %440, align 8
  %442 = shl i64 %441, 3
  %443 = add i64 %442, %1
  %444 = inttoptr i64 %443 to ptr
  %445 = load i64, ptr %444, align 8
  %446 = add nuw nsw i64 %425, %435
  %447 = shl i64 %446, 3
  %448 = add i64 %447, %45
  %449 = inttoptr i64 %448 to ptr
  %450 = load i64, ptr %449, align 8
  %451 = xor i64 %450, %445
  store i64 %451, ptr %444, align 8
  %452 = icmp eq i64 %408, %436
  br i1 %452, label %101, label %434
453:
  %454 = phi i64 [ %455, %453 ], [ 0, %101 ]
  %455 = add nuw nsw i64 %454, 1
  %456 = shl i64 %454, 3
  %457 = add i64 %456, %7
  %458 = inttoptr i64 %457 to ptr
  %459 = load i64, ptr %458, align 8
  %460 = add i64 %106, %456
  %461 = inttoptr i64 %460 to ptr
  %462 = load i64, ptr %461, align 8
  %463 = or i64 %462, %459
  store i64 %463, ptr %458, align 8
  %464 = icmp eq i64 %10, %455
  br i1 %464, label %380, label %453
465:
  %466 = phi i64 [ 0, %27 ], [ %467, %465 ]
  %467 = add nuw nsw i64 %466, 1
  %468 = shl i64 %466, 3
  %469 = add i64 %468, %1
  %470 = inttoptr i64 %469 to ptr
  %471 = load i64, ptr %470, align 8
  %472 = add i64 %468, %7
  %473 = inttoptr i64 %472 to ptr
  %474 = load i64, ptr %473, align 8
  %475 = load i64, ptr %29, align 8
  %476 = add i64 %475, %468
  %477 = inttoptr i64 %476 to ptr
  %478 = load i64, ptr %477, align 8
  %479 = xor i64 %478, -1
  %480 = or i64 %474, %479
  %481 = and i64 %480, %471
  store i64 %481, ptr %470, align 8
  %482 = icmp eq i64 %5, %467
  br i1 %482, label %107, label %465
483:
  %484 = phi i64 [ 0, %114 ], [ %485, %279 ]
  %485 = add nuw nsw i64 %484, 1
  %486 = mul nuw nsw i64 %484, 80
  %487 = load i64, ptr %117, align 8
  %488 = add nsw i64 %487, %486
  %489 = add i64 %488, 56
  %490 = inttoptr i64 %489 to ptr
  %491 = load i64, ptr %490, align 8
  %492 = add i64 %488, 40
  %493 = inttoptr i64 %492 to ptr
  %494 = load i64, ptr %493, align 8
  %495 = icmp eq i64 %494, 0
  br i1 %495, label %124, label %118
496:
  ret i64 0
}
define i64 @first_stuck(ptr readonly %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5, i64 %6) nounwind {
  %8 = load i64, ptr %0, align 8
  %9 = getelementptr i8, ptr %0, i64 216
  %10 = load i64, ptr %9, align 8
  %11 = shl nsw i64 %8, 3
  %12 = getelementptr i8, ptr %0, i64 224
  %13 = load i64, ptr %12, align 8
  %14 = mul nsw i64 %13, %11
  %15 = add nsw i64 %14, %10
  %16 = sub i64 %3, %2
  %17 = icmp slt i64 %16, 1
  br i1 %17, label %168, label %18
18:
  %19 = getelementptr i8, ptr %0, i64 384
  %20 = getelementptr i8, ptr %0, i64 64
  %21 = inttoptr i64 %6 to ptr
  %22 = getelementptr i8, ptr %0, i64 8
  %23 = getelementptr i8, ptr %0, i64 32
  %24 = getelementptr i8, ptr %0, i64 40
  %25 = icmp sgt i64 %8, 3
  %26 = and i64 %8, 2
  %27 = icmp eq i64 %26, 0
  %28 = inttoptr i64 %15 to ptr
  %29 = and i64 %8, 1
  %30 = icmp eq i64 %29, 0
  %31 = tail call i64 @llvm.usub.sat.i64(i64 %8, i64 12)
  %32 = icmp sgt i64 %31, 0
  %33 = shl nsw i64 %31, 3
  %34 = add nsw i64 %15, %33
  %35 = sub nsw i64 %8, %31
  %36 = add nsw i64 %35, -4
  %37 = inttoptr i64 %34 to ptr
  %38 = shl i64 %36, 2
  %39 = and i64 %38, -8
  %40 = add i64 %34, %39
  %41 = inttoptr i64 %40 to ptr
  %42 = shl i64 %36, 3
  %43 = add i64 %34, %42
  %44 = inttoptr i64 %43 to ptr
  %45 = inttoptr i64 %4 to ptr
  br label %151
46:
  %47 = load i64, ptr %20, align 8
  %48 = mul nsw i64 %153, %11
  %49 = add nsw i64 %47, %48
  %50 = load i64, ptr %21, align 8
  %51 = load i64, ptr %22, align 8
  %52 = load i64, ptr %12, align 8
  %53 = inttoptr i64 %51 to ptr
  %54 = tail call i64 %53(i64 %49, i64 %10, i64 %52, i64 %5, i64 %6)
  %55 = load i64, ptr %21, align 8
  %56 = icmp ne i64 %55, %50
  %57 = icmp slt i64 %54, 1
  br i1 %57, label %144, label %58
58:
  %59 = inttoptr i64 %49 to ptr
  %60 = add nsw i64 %49, %33
  %61 = inttoptr i64 %60 to ptr
  %62 = add i64 %60, %39
  %63 = inttoptr i64 %62 to ptr
  %64 = add i64 %60, %42
  %65 = inttoptr i64 %64 to ptr
  br label %160
66:
  %67 = load i64, ptr %23, align 8
  %68 = mul nsw i64 %162, %11
  %69 = add nsw i64 %68, %10
  %70 = load i64, ptr %24, align 8
  %71 = inttoptr i64 %67 to ptr
  %72 = tail call i64 %71(i64 %69, i64 %15, i64 %70)
  br i1 %25, label %73, label %124
73:
  br i1 %32, label %74, label %107
74:
  %75 = phi i64 [ %105, %74 ], [ 0, %73 ]
  %76 = phi i64 [ %104, %74 ], [ 0, %73 ]
  %77 = shl nsw i64 %75, 3
  %78 = add nsw i64 %77, %15
  %79 = add nsw i64 %77, %49
  %80 = inttoptr i64 %78 to ptr
  %81 = load <4 x i64>, ptr %80, align 8
  %82 = add i64 %78, 32
  %83 = inttoptr i64 %82 to ptr
  %84 = load <4 x i64>, ptr %83, align 8
  %85 = add i64 %78, 64
  %86 = inttoptr i64 %85 to ptr
  %87 = load <4 x i64>, ptr %86, align 8
  %88 = inttoptr i64 %79 to ptr
  %89 = load <4 x i64>, ptr %88, align 8
  %90 = add i64 %79, 32
  %91 = inttoptr i64 %90 to ptr
  %92 = load <4 x i64>, ptr %91, align 8
  %93 = add i64 %79, 64
  %94 = inttoptr i64 %93 to ptr
  %95 = load <4 x i64>, ptr %94, align 8
  %96 = icmp ne <4 x i64> %81, %89
  %97 = icmp ne <4 x i64> %84, %92
  %98 = or <4 x i1> %96, %97
  %99 = icmp ne <4 x i64> %87, %95
  %100 = or <4 x i1> %98, %99
  %101 = bitcast <4 x i1> %100 to i4
  %102 = icmp ne i4 %101, 0
  %103 = zext i1 %102 to i64
  %104 = or i64 %76, %103
  %105 = add nuw nsw i64 %75, 12
  %106 = icmp slt i64 %105, %31
  br i1 %106, label %74, label %107
107:
  %108 = phi i64 [ 0, %73 ], [ %104, %74 ]
  %109 = load <4 x i64>, ptr %37, align 8
  %110 = load <4 x i64>, ptr %41, align 8
  %111 = load <4 x i64>, ptr %44, align 8
  %112 = load <4 x i64>, ptr %61, align 8
  %113 = load <4 x i64>, ptr %63, align 8
  %114 = load <4 x i64>, ptr %65, align 8
  %115 = icmp ne <4 x i64> %109, %112
  %116 = icmp ne <4 x i64> %110, %113
  %117 = or <4 x i1> %115, %116
  %118 = icmp ne <4 x i64> %111, %114
  %119 = or <4 x i1> %117, %118
  %120 = bitcast <4 x i1> %119 to i4
  %121 = icmp ne i4 %120, 0
  %122 = zext i1 %121 to i64
  %123 = or i64 %108, %122
  br label %164
124:
  br i1 %27, label %131, label %125
125:
  %126 = load <2 x i64>, ptr %28, align 8
  %127 = load <2 x i64>, ptr %59, align 8
  %128 = icmp ne <2 x i64> %126, %127
  %129 = bitcast <2 x i1> %128 to i2
  %130 = zext i2 %129 to i64
  br label %131
131:
  %132 = phi i64 [ 16, %125 ], [ 0, %124 ]
  %133 = phi i64 [ %130, %125 ], [ 0, %124 ]
  br i1 %30, label %164, label %134
134:
  %135 = add i64 %132, %15
  %136 = inttoptr i64 %135 to ptr
  %137 = load i64, ptr %136, align 8
  %138 = add i64 %132, %49
  %139 = inttoptr i64 %138 to ptr
  %140 = load i64, ptr %139, align 8
  %141 = icmp ne i64 %137, %140
  %142 = zext i1 %141 to i64
  %143 = or i64 %133, %142
  br label %164
144:
  %145 = phi i1 [ %56, %46 ], [ %166, %164 ]
  br i1 %145, label %149, label %146
146:
  %147 = tail call i64 %45(i64 %49, i64 0, i64 1)
  %148 = icmp eq i64 %147, 0
  br i1 %148, label %168, label %149
149:
  %150 = icmp sgt i64 %152, 1
  br i1 %150, label %151, label %168
151:
  %152 = phi i64 [ %16, %18 ], [ %154, %149 ]
  %153 = phi i64 [ %2, %18 ], [ %155, %149 ]
  %154 = add nsw i64 %152, -1
  %155 = add i64 %153, 1
  %156 = load i64, ptr %19, align 8
  %157 = inttoptr i64 %156 to ptr
  %158 = load i64, ptr %157, align 8
  %159 = icmp eq i64 %158, 0
  br i1 %159, label %46, label %168
160:
  %161 = phi i1 [ %56, %58 ], [ %166, %164 ]
  %162 = phi i64 [ 0, %58 ], [ %163, %164 ]
  %163 = add nuw nsw i64 %162, 1
  br i1 %161, label %149, label %66
164:
  %165 = phi i64 [ %123, %107 ], [ %143, %134 ], [ %133, %131 ]
  %166 = icmp ne i64 %165, 0
  %167 = icmp eq i64 %163, %54
  br i1 %167, label %144, label %160
168:
  %169 = phi i64 [ -1, %7 ], [ -1, %149 ], [ -2, %151 ], [ %153, %146 ]
  ret i64 %169
}
declare i64 @llvm.usub.sat.i64(i64, i64)
