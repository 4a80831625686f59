; made from b6567f128c82d40c8268c43405318a5ace6f9446760b216c7a7aa5dbb54863d8
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.14; python tests/generate_kernels.py writes it again
define noundef i64 @forget(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = inttoptr i64 %2 to ptr
  %5 = load i64, ptr %4, align 8
  %6 = shl nsw i64 %5, 3
  %7 = add nsw i64 %6, %1
  %8 = add i64 %2, 40
  %9 = inttoptr i64 %8 to ptr
  %10 = load i64, ptr %9, align 8
  %11 = icmp slt i64 %5, 1
  br i1 %11, label %12, label %386
12:
  %13 = icmp slt i64 %10, 1
  br i1 %13, label %14, label %396
14:
  %15 = add i64 %2, 8
  %16 = inttoptr i64 %15 to ptr
  %17 = load i64, ptr %16, align 8
  %18 = icmp slt i64 %17, 1
  br i1 %18, label %102, label %19
19:
  %20 = add i64 %2, 16
  %21 = inttoptr i64 %20 to ptr
  %22 = add i64 %2, 24
  %23 = inttoptr i64 %22 to ptr
  %24 = shl nsw i64 %10, 3
  br label %403
25:
  %26 = phi i64 [ -2960836687051489901, %403 ], [ %90, %71 ]
  %27 = add i64 %409, 24
  %28 = inttoptr i64 %27 to ptr
  %29 = load i64, ptr %28, align 8
  %30 = add nsw i64 %29, -1
  %31 = add i64 %409, 32
  %32 = inttoptr i64 %31 to ptr
  %33 = load i64, ptr %32, align 8
  %34 = shl i64 %411, 4
  %35 = or disjoint i64 %34, 8
  br label %36
36:
  %37 = phi i64 [ %26, %25 ], [ %70, %66 ]
  %38 = and i64 %37, %30
  %39 = mul nsw i64 %38, %35
  %40 = add nsw i64 %39, %33
  br i1 %418, label %423, label %41
41:
  %42 = add i64 %40, 8
  br label %92
43:
  %44 = shl i64 %94, 3
  %45 = add i64 %42, %44
  %46 = inttoptr i64 %45 to ptr
  %47 = load i64, ptr %46, align 8
  %48 = add i64 %44, %414
  %49 = inttoptr i64 %48 to ptr
  %50 = load i64, ptr %49, align 8
  %51 = shl i64 %50, 3
  %52 = add i64 %51, %0
  %53 = inttoptr i64 %52 to ptr
  %54 = load i64, ptr %53, align 8
  %55 = add i64 %44, %417
  %56 = inttoptr i64 %55 to ptr
  %57 = load i64, ptr %56, align 8
  %58 = and i64 %57, %54
  %59 = icmp eq i64 %47, %58
  %60 = icmp eq i64 %411, %95
  br i1 %60, label %65, label %63
61:
  %62 = icmp eq i64 %411, %95
  br i1 %62, label %66, label %63
63:
  %64 = phi i1 [ %59, %43 ], [ false, %61 ]
  br label %92
65:
  br i1 %59, label %419, label %66
66:
  %67 = inttoptr i64 %40 to ptr
  %68 = load i64, ptr %67, align 8
  %69 = icmp eq i64 %68, 0
  %70 = add nsw i64 %38, 1
  br i1 %69, label %429, label %36
71:
  %72 = phi i64 [ %90, %71 ], [ -2960836687051489901, %403 ]
  %73 = phi i64 [ %74, %71 ], [ 0, %403 ]
  %74 = add nuw nsw i64 %73, 1
  %75 = shl i64 %73, 3
  %76 = add i64 %75, %414
  %77 = inttoptr i64 %76 to ptr
  %78 = load i64, ptr %77, align 8
  %79 = shl i64 %78, 3
  %80 = add i64 %79, %0
  %81 = inttoptr i64 %80 to ptr
  %82 = load i64, ptr %81, align 8
  %83 = add i64 %75, %417
  %84 = inttoptr i64 %83 to ptr
  %85 = load i64, ptr %84, align 8
  %86 = and i64 %85, %82
  %87 = xor i64 %86, %72
  %88 = mul i64 %87, -2960836687051489901
  %89 = lshr i64 %88, 32
  %90 = xor i64 %89, %88
  %91 = icmp eq i64 %411, %74
  br i1 %91, label %25, label %71
92:
  %93 = phi i1 [ true, %41 ], [ %64, %63 ]
  %94 = phi i64 [ 0, %41 ], [ %95, %63 ]
  %95 = add nuw nsw i64 %94, 1
  br i1 %93, label %43, label %61
96:
  %97 = phi i64 [ %425, %423 ], [ %421, %437 ]
  %98 = load i64, ptr %23, align 8
  %99 = add nsw i64 %97, -1
  %100 = mul nsw i64 %24, %99
  %101 = add nsw i64 %100, %98
  br i1 %13, label %383, label %456
102:
  %103 = phi i1 [ true, %14 ], [ %384, %383 ]
  %104 = icmp ne i64 %10, 0
  %105 = icmp sgt i64 %5, 0
  %106 = and i1 %105, %104
  br i1 %106, label %107, label %110
107:
  %108 = add i64 %2, 32
  %109 = inttoptr i64 %108 to ptr
  br label %468
110:
  br i1 %103, label %111, label %499
111:
  %112 = add i64 %2, 48
  %113 = inttoptr i64 %112 to ptr
  %114 = load i64, ptr %113, align 8
  %115 = freeze i64 %114
  %116 = icmp slt i64 %115, 1
  br i1 %116, label %499, label %117
117:
  %118 = add nsw i64 %7, %6
  %119 = add i64 %2, 56
  %120 = inttoptr i64 %119 to ptr
  br label %486
121:
  %122 = add i64 %491, 48
  %123 = inttoptr i64 %122 to ptr
  %124 = load i64, ptr %123, align 8
  %125 = sub nsw i64 64, %124
  %126 = lshr i64 -1, %125
  br label %127
127:
  %128 = phi i64 [ %126, %121 ], [ -1, %486 ]
  %129 = inttoptr i64 %491 to ptr
  %130 = load i64, ptr %129, align 8
  %131 = add i64 %491, 8
  %132 = inttoptr i64 %131 to ptr
  %133 = load i64, ptr %132, align 8
  %134 = shl i64 %130, 3
  %135 = add i64 %134, %1
  %136 = inttoptr i64 %135 to ptr
  %137 = load i64, ptr %136, align 8
  %138 = ashr i64 %137, %133
  %139 = add i64 %491, 16
  %140 = inttoptr i64 %139 to ptr
  %141 = load i64, ptr %140, align 8
  %142 = shl nsw i64 -1, %141
  %143 = xor i64 %142, -1
  %144 = and i64 %138, %143
  %145 = icmp eq i64 %144, 0
  br i1 %145, label %230, label %146
146:
  %147 = add i64 %491, 32
  %148 = inttoptr i64 %147 to ptr
  %149 = add i64 %491, 48
  %150 = inttoptr i64 %149 to ptr
  %151 = add i64 %491, 24
  %152 = inttoptr i64 %151 to ptr
  %153 = add i64 %491, 64
  %154 = inttoptr i64 %153 to ptr
  %155 = add i64 %491, 72
  %156 = inttoptr i64 %155 to ptr
  %157 = icmp slt i64 %494, 1
  br label %287
158:
  %159 = load i64, ptr %152, align 8
  %160 = load i64, ptr %493, align 8
  %161 = mul nsw i64 %160, %289
  %162 = add nsw i64 %161, %159
  br label %180
163:
  %164 = sdiv i64 %289, %291
  %165 = srem i64 %289, %291
  %166 = icmp ne i64 %165, 0
  %167 = icmp slt i64 %291, 0
  %168 = and i1 %167, %166
  %169 = sext i1 %168 to i64
  %170 = add i64 %164, %169
  %171 = select i1 %168, i64 %291, i64 0
  %172 = add i64 %171, %165
  %173 = load i64, ptr %150, align 8
  %174 = mul nsw i64 %172, %173
  %175 = load i64, ptr %148, align 8
  %176 = add nsw i64 %174, %175
  %177 = load i64, ptr %152, align 8
  %178 = add nsw i64 %170, %177
  %179 = load i64, ptr %493, align 8
  br label %180
180:
  %181 = phi i64 [ %159, %158 ], [ %177, %163 ]
  %182 = phi i64 [ %160, %158 ], [ %179, %163 ]
  %183 = phi i64 [ 0, %158 ], [ %176, %163 ]
  %184 = phi i64 [ %162, %158 ], [ %178, %163 ]
  %185 = shl nsw i64 %184, 3
  %186 = add nsw i64 %185, %1
  %187 = icmp slt i64 %182, 1
  br i1 %187, label %293, label %327
188:
  %189 = add nsw i64 %306, -1
  %190 = lshr i64 %189, 3
  %191 = and i64 %190, 2305843009213693944
  %192 = add i64 %118, %191
  %193 = inttoptr i64 %192 to ptr
  %194 = load i64, ptr %193, align 8
  %195 = and i64 %189, 63
  %196 = shl nuw i64 1, %195
  %197 = and i64 %194, %196
  %198 = icmp eq i64 %197, 0
  br i1 %198, label %284, label %199
199:
  br i1 %292, label %200, label %202
200:
  %201 = mul nsw i64 %182, %288
  br label %221
202:
  %203 = load i64, ptr %148, align 8
  %204 = icmp ne i64 %288, -9223372036854775808
  %205 = icmp ne i64 %291, -1
  %206 = or i1 %204, %205
  br i1 %206, label %207, label %221
207:
  %208 = srem i64 %288, %291
  %209 = xor i64 %208, %291
  %210 = icmp slt i64 %209, 0
  %211 = icmp ne i64 %208, 0
  %212 = and i1 %211, %210
  %213 = select i1 %212, i64 %291, i64 0
  %214 = add i64 %213, %208
  %215 = load i64, ptr %150, align 8
  %216 = mul nsw i64 %214, %215
  %217 = add nsw i64 %216, %203
  %218 = sdiv i64 %288, %291
  %219 = sext i1 %212 to i64
  %220 = add i64 %218, %219
  br label %221
221:
  %222 = phi i64 [ 0, %200 ], [ %217, %207 ], [ %203, %202 ]
  %223 = phi i64 [ %201, %200 ], [ %220, %207 ], [ 0, %202 ]
  %224 = add nsw i64 %223, %181
  br i1 %157, label %228, label %225
225:
  %226 = shl i64 %128, %222
  %227 = xor i64 %226, -1
  br label %349
228:
  %229 = add nsw i64 %288, 1
  br label %284
230:
  %231 = phi i64 [ 0, %127 ], [ %285, %284 ]
  %232 = sub i64 %144, %231
  %233 = icmp slt i64 %232, 1
  br i1 %233, label %279, label %234
234:
  %235 = add i64 %491, 32
  %236 = inttoptr i64 %235 to ptr
  %237 = add i64 %491, 48
  %238 = inttoptr i64 %237 to ptr
  %239 = add i64 %491, 24
  %240 = inttoptr i64 %239 to ptr
  %241 = icmp slt i64 %494, 1
  br label %368
242:
  %243 = icmp eq i64 %370, %144
  br i1 %243, label %279, label %368
244:
  %245 = load i64, ptr %240, align 8
  %246 = load i64, ptr %493, align 8
  %247 = mul nsw i64 %246, %369
  %248 = add nsw i64 %247, %245
  br label %273
249:
  %250 = load i64, ptr %236, align 8
  %251 = icmp ne i64 %369, -9223372036854775808
  %252 = icmp ne i64 %371, -1
  %253 = or i1 %251, %252
  br i1 %253, label %254, label %268
254:
  %255 = srem i64 %369, %371
  %256 = xor i64 %255, %371
  %257 = icmp slt i64 %256, 0
  %258 = icmp ne i64 %255, 0
  %259 = and i1 %258, %257
  %260 = select i1 %259, i64 %371, i64 0
  %261 = add i64 %260, %255
  %262 = load i64, ptr %238, align 8
  %263 = mul nsw i64 %261, %262
  %264 = add nsw i64 %263, %250
  %265 = sdiv i64 %369, %371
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
  %277 = shl i64 %128, %274
  %278 = xor i64 %277, -1
  br label %373
279:
  %280 = load i64, ptr %136, align 8
  %281 = shl i64 %232, %133
  %282 = sub i64 %280, %281
  store i64 %282, ptr %136, align 8
  %283 = icmp eq i64 %488, %115
  br i1 %283, label %499, label %486
284:
  %285 = phi i64 [ %229, %228 ], [ %288, %347 ], [ %288, %188 ]
  %286 = icmp eq i64 %290, %144
  br i1 %286, label %230, label %287
287:
  %288 = phi i64 [ 0, %146 ], [ %285, %284 ]
  %289 = phi i64 [ 0, %146 ], [ %290, %284 ]
  %290 = add nuw nsw i64 %289, 1
  %291 = load i64, ptr %496, align 8
  %292 = icmp eq i64 %291, 0
  br i1 %292, label %158, label %163
293:
  %294 = phi i64 [ -2960836687051489901, %180 ], [ %341, %327 ]
  %295 = load i64, ptr %154, align 8
  %296 = add nsw i64 %295, -1
  %297 = load i64, ptr %156, align 8
  %298 = shl i64 %182, 3
  %299 = add i64 %298, 8
  br label %300
300:
  %301 = phi i64 [ %294, %293 ], [ %326, %323 ]
  %302 = and i64 %301, %296
  %303 = mul nsw i64 %302, %299
  %304 = add nsw i64 %303, %297
  %305 = inttoptr i64 %304 to ptr
  %306 = load i64, ptr %305, align 8
  br i1 %187, label %347, label %307
307:
  %308 = add i64 %304, 8
  br label %343
309:
  %310 = shl i64 %345, 3
  %311 = add i64 %308, %310
  %312 = inttoptr i64 %311 to ptr
  %313 = load i64, ptr %312, align 8
  %314 = add i64 %186, %310
  %315 = inttoptr i64 %314 to ptr
  %316 = load i64, ptr %315, align 8
  %317 = lshr i64 %316, %183
  %318 = and i64 %317, %128
  %319 = icmp eq i64 %313, %318
  br label %320
320:
  %321 = phi i1 [ %319, %309 ], [ false, %343 ]
  %322 = icmp eq i64 %182, %346
  br i1 %322, label %323, label %343
323:
  %324 = icmp slt i64 %306, 1
  %325 = select i1 %321, i1 true, i1 %324
  %326 = add nsw i64 %302, 1
  br i1 %325, label %347, label %300
327:
  %328 = phi i64 [ %341, %327 ], [ -2960836687051489901, %180 ]
  %329 = phi i64 [ %330, %327 ], [ 0, %180 ]
  %330 = add nuw nsw i64 %329, 1
  %331 = add i64 %329, %184
  %332 = shl i64 %331, 3
  %333 = add i64 %332, %1
  %334 = inttoptr i64 %333 to ptr
  %335 = load i64, ptr %334, align 8
  %336 = lshr i64 %335, %183
  %337 = and i64 %336, %128
  %338 = xor i64 %337, %328
  %339 = mul i64 %338, -2960836687051489901
  %340 = lshr i64 %339, 32
  %341 = xor i64 %340, %339
  %342 = icmp eq i64 %182, %330
  br i1 %342, label %293, label %327
343:
  %344 = phi i1 [ true, %307 ], [ %321, %320 ]
  %345 = phi i64 [ 0, %307 ], [ %346, %320 ]
  %346 = add nuw nsw i64 %345, 1
  br i1 %344, label %309, label %320
347:
  %348 = icmp sgt i64 %306, 0
  br i1 %348, label %188, label %284
349:
  %350 = phi i64 [ 0, %225 ], [ %351, %349 ]
  %351 = add nuw nsw i64 %350, 1
  %352 = add nsw i64 %350, %184
  %353 = shl i64 %352, 3
  %354 = add i64 %353, %1
  %355 = inttoptr i64 %354 to ptr
  %356 = load i64, ptr %355, align 8
  %357 = lshr i64 %356, %183
  %358 = and i64 %357, %128
  %359 = add nsw i64 %224, %350
  %360 = shl i64 %359, 3
  %361 = add i64 %360, %1
  %362 = inttoptr i64 %361 to ptr
  %363 = load i64, ptr %362, align 8
  %364 = and i64 %363, %227
  %365 = shl i64 %358, %222
  %366 = or i64 %365, %364
  store i64 %366, ptr %362, align 8
  %367 = icmp eq i64 %494, %351
  br i1 %367, label %228, label %349
368:
  %369 = phi i64 [ %231, %234 ], [ %370, %242 ]
  %370 = add i64 %369, 1
  %371 = load i64, ptr %496, align 8
  %372 = icmp eq i64 %371, 0
  br i1 %372, label %244, label %249
373:
  %374 = phi i64 [ 0, %276 ], [ %375, %373 ]
  %375 = add nuw nsw i64 %374, 1
  %376 = add nsw i64 %374, %275
  %377 = shl i64 %376, 3
  %378 = add i64 %377, %1
  %379 = inttoptr i64 %378 to ptr
  %380 = load i64, ptr %379, align 8
  %381 = and i64 %380, %278
  store i64 %381, ptr %379, align 8
  %382 = icmp eq i64 %494, %375
  br i1 %382, label %242, label %373
383:
  %384 = phi i1 [ false, %429 ], [ %404, %96 ], [ false, %430 ], [ %404, %456 ]
  %385 = icmp eq i64 %406, %17
  br i1 %385, label %102, label %403
386:
  %387 = phi i64 [ %388, %386 ], [ 0, %3 ]
  %388 = add nuw nsw i64 %387, 1
  %389 = shl i64 %387, 3
  %390 = add i64 %389, %0
  %391 = inttoptr i64 %390 to ptr
  %392 = load i64, ptr %391, align 8
  %393 = add i64 %389, %1
  %394 = inttoptr i64 %393 to ptr
  store i64 %392, ptr %394, align 8
  %395 = icmp eq i64 %5, %388
  br i1 %395, label %12, label %386
396:
  %397 = phi i64 [ %398, %396 ], [ 0, %12 ]
  %398 = add nuw nsw i64 %397, 1
  %399 = shl i64 %397, 3
  %400 = add i64 %399, %7
  %401 = inttoptr i64 %400 to ptr
  store i64 0, ptr %401, align 8
  %402 = icmp eq i64 %10, %398
  br i1 %402, label %14, label %396
403:
  %404 = phi i1 [ true, %19 ], [ %384, %383 ]
  %405 = phi i64 [ 0, %19 ], [ %406, %383 ]
  %406 = add nuw nsw i64 %405, 1
  %407 = mul nuw nsw i64 %405, 40
  %408 = load i64, ptr %21, align 8
  %409 = add nsw i64 %408, %407
  %410 = inttoptr i64 %409 to ptr
  %411 = load i64, ptr %410, align 8
  %412 = add i64 %409, 8
  %413 = inttoptr i64 %412 to ptr
  %414 = load i64, ptr %413, align 8
  %415 = add i64 %409, 16
  %416 = inttoptr i64 %415 to ptr
  %417 = load i64, ptr %416, align 8
  %418 = icmp slt i64 %411, 1
  br i1 %418, label %25, label %71
419:
  %420 = inttoptr i64 %40 to ptr
  %421 = load i64, ptr %420, align 8
  %422 = icmp eq i64 %421, 0
  br i1 %422, label %429, label %427
423:
  %424 = inttoptr i64 %40 to ptr
  %425 = load i64, ptr %424, align 8
  %426 = icmp eq i64 %425, 0
  br i1 %426, label %429, label %96
427:
  %428 = add nuw nsw i64 %411, 1
  br label %437
429:
  br i1 %13, label %383, label %430
430:
  %431 = phi i64 [ %432, %430 ], [ 0, %429 ]
  %432 = add nuw nsw i64 %431, 1
  %433 = shl i64 %431, 3
  %434 = add i64 %433, %7
  %435 = inttoptr i64 %434 to ptr
  store i64 -1, ptr %435, align 8
  %436 = icmp eq i64 %10, %432
  br i1 %436, label %383, label %430
437:
  %438 = phi i64 [ 0, %427 ], [ %439, %437 ]
  %439 = add nuw nsw i64 %438, 1
  %440 = load i64, ptr %413, align 8
  %441 = shl i64 %438, 3
  %442 = add i64 %440, %441
  %443 = inttoptr i64 %442 to ptr
  %444 = load i64, ptr %443, align 8
  %445 = shl i64 %444, 3
  %446 = add i64 %445, %1
  %447 = inttoptr i64 %446 to ptr
  %448 = load i64, ptr %447, align 8
  %449 = add nuw nsw i64 %428, %438
  %450 = shl i64 %449, 3
  %451 = add i64 %450, %40
  %452 = inttoptr i64 %451 to ptr
  %453 = load i64, ptr %452, align 8
  %454 = xor i64 %453, %448
  store i64 %454, ptr %447, align 8
  %455 = icmp eq i64 %411, %439
  br i1 %455, label %96, label %437
456:
  %457 = phi i64 [ %458, %456 ], [ 0, %96 ]
  %458 = add nuw nsw i64 %457, 1
  %459 = shl i64 %457, 3
  %460 = add i64 %459, %7
  %461 = inttoptr i64 %460 to ptr
  %462 = load i64, ptr %461, align 8
  %463 = add i64 %101, %459
  %464 = inttoptr i64 %463 to ptr
  %465 = load i64, ptr %464, align 8
  %466 = or i64 %465, %462
  store i64 %466, ptr %461, align 8
  %467 = icmp eq i64 %10, %458
  br i1 %467, label %383, label %456
468:
  %469 = phi i64 [ 0, %107 ], [ %470, %468 ]
  %470 = add nuw nsw i64 %469, 1
  %471 = shl i64 %469, 3
  %472 = add i64 %471, %1
  %473 = inttoptr i64 %472 to ptr
  %474 = load i64, ptr %473, align 8
  %475 = add i64 %471, %7
  %476 = inttoptr i64 %475 to ptr
  %477 = load i64, ptr %476, align 8
  %478 = load i64, ptr %109, align 8
  %479 = add i64 %478, %471
  %480 = inttoptr i64 %479 to ptr
  %481 = load i64, ptr %480, align 8
  %482 = xor i64 %481, -1
  %483 = or i64 %477, %482
  %484 = and i64 %483, %474
  store i64 %484, ptr %473, align 8
  %485 = icmp eq i64 %470, %5
  br i1 %485, label %110, label %468
486:
  %487 = phi i64 [ 0, %117 ], [ %488, %279 ]
  %488 = add nuw nsw i64 %487, 1
  %489 = mul nuw nsw i64 %487, 80
  %490 = load i64, ptr %120, align 8
  %491 = add nsw i64 %490, %489
  %492 = add i64 %491, 56
  %493 = inttoptr i64 %492 to ptr
  %494 = load i64, ptr %493, align 8
  %495 = add i64 %491, 40
  %496 = inttoptr i64 %495 to ptr
  %497 = load i64, ptr %496, align 8
  %498 = icmp eq i64 %497, 0
  br i1 %498, label %127, label %121
499:
  ret i64 0
}
define i64 @first_stuck(ptr readonly %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5, i64 %6) nounwind {
  %8 = load i64, ptr %0, align 8
  %9 = getelementptr i8, ptr %0, i64 224
  %10 = load i64, ptr %9, align 8
  %11 = shl nsw i64 %8, 3
  %12 = getelementptr i8, ptr %0, i64 232
  %13 = load i64, ptr %12, align 8
  %14 = mul nsw i64 %13, %11
  %15 = add nsw i64 %14, %10
  %16 = sub i64 %3, %2
  %17 = icmp slt i64 %16, 1
  br i1 %17, label %168, label %18
18:
  %19 = getelementptr i8, ptr %0, i64 392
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
  %75 = phi i64 [ %104, %74 ], [ 0, %73 ]
  %76 = phi i64 [ %105, %74 ], [ 0, %73 ]
  %77 = shl nsw i64 %76, 3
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
  %104 = or i64 %75, %103
  %105 = add nuw nsw i64 %76, 12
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
