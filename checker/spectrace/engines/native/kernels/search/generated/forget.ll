; made from ce80b219fc9fe5d4c066229d7ca1038d102e3e767ad6e6c7f181a3517b60ae25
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
  br i1 %11, label %12, label %310
12:
  %13 = icmp slt i64 %10, 1
  br i1 %13, label %14, label %320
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
  br label %327
25:
  %26 = phi i1 [ true, %14 ], [ %308, %307 ]
  br i1 %11, label %85, label %27
27:
  %28 = add i64 %2, 32
  %29 = inttoptr i64 %28 to ptr
  br label %407
30:
  %31 = phi i64 [ -2960836687051489901, %327 ], [ %362, %343 ]
  %32 = add i64 %333, 24
  %33 = inttoptr i64 %32 to ptr
  %34 = load i64, ptr %33, align 8
  %35 = add nsw i64 %34, -1
  %36 = add i64 %333, 32
  %37 = inttoptr i64 %36 to ptr
  %38 = load i64, ptr %37, align 8
  %39 = shl i64 %335, 4
  %40 = or disjoint i64 %39, 8
  br label %41
41:
  %42 = phi i64 [ %31, %30 ], [ %75, %71 ]
  %43 = and i64 %42, %35
  %44 = mul nsw i64 %43, %40
  %45 = add nsw i64 %44, %38
  %46 = inttoptr i64 %45 to ptr
  %47 = load i64, ptr %46, align 8
  %48 = icmp ne i64 %47, 0
  br i1 %342, label %71, label %49
49:
  %50 = add i64 %45, 8
  br label %364
51:
  %52 = shl i64 %366, 3
  %53 = add i64 %50, %52
  %54 = inttoptr i64 %53 to ptr
  %55 = load i64, ptr %54, align 8
  %56 = add i64 %52, %338
  %57 = inttoptr i64 %56 to ptr
  %58 = load i64, ptr %57, align 8
  %59 = shl i64 %58, 3
  %60 = add i64 %59, %0
  %61 = inttoptr i64 %60 to ptr
  %62 = load i64, ptr %61, align 8
  %63 = add i64 %52, %341
  %64 = inttoptr i64 %63 to ptr
  %65 = load i64, ptr %64, align 8
  %66 = and i64 %65, %62
  %67 = icmp eq i64 %55, %66
  br label %68
68:
  %69 = phi i1 [ %67, %51 ], [ false, %364 ]
  %70 = icmp eq i64 %335, %367
  br i1 %70, label %71, label %364
71:
  %72 = phi i1 [ %48, %41 ], [ %69, %68 ]
  %73 = icmp eq i64 %47, 0
  %74 = select i1 %72, i1 true, i1 %73
  %75 = add nsw i64 %43, 1
  br i1 %74, label %76, label %41
76:
  br i1 %73, label %80, label %77
77:
  br i1 %342, label %81, label %78
78:
  %79 = add nuw nsw i64 %335, 1
  br label %375
80:
  br i1 %13, label %307, label %368
81:
  br i1 %13, label %307, label %82
82:
  %83 = add nsw i64 %47, -1
  %84 = mul nsw i64 %24, %83
  br label %393
85:
  br i1 %26, label %86, label %476
86:
  %87 = add i64 %2, 48
  %88 = inttoptr i64 %87 to ptr
  %89 = load i64, ptr %88, align 8
  %90 = freeze i64 %89
  %91 = icmp slt i64 %90, 1
  br i1 %91, label %476, label %92
92:
  %93 = add nsw i64 %7, %6
  %94 = add i64 %2, 56
  %95 = inttoptr i64 %94 to ptr
  br label %425
96:
  %97 = mul nsw i64 %198, %439
  br label %98
98:
  %99 = phi i64 [ %207, %201 ], [ %97, %96 ]
  %100 = phi i64 [ %213, %201 ], [ 0, %96 ]
  %101 = add nsw i64 %99, %200
  br i1 %467, label %102, label %214
102:
  %103 = phi i64 [ -2960836687051489901, %98 ], [ %228, %214 ]
  %104 = load i64, ptr %469, align 8
  %105 = add nsw i64 %104, -1
  %106 = load i64, ptr %471, align 8
  br label %107
107:
  %108 = phi i64 [ %103, %102 ], [ %148, %146 ]
  %109 = and i64 %108, %105
  %110 = mul nsw i64 %109, %473
  %111 = add nsw i64 %110, %106
  %112 = inttoptr i64 %111 to ptr
  %113 = load i64, ptr %112, align 8
  %114 = icmp sgt i64 %113, 0
  br i1 %467, label %133, label %115
115:
  %116 = add i64 %111, 8
  br label %230
117:
  %118 = shl i64 %232, 3
  %119 = add i64 %116, %118
  %120 = inttoptr i64 %119 to ptr
  %121 = load i64, ptr %120, align 8
  %122 = add nsw i64 %232, %101
  %123 = shl i64 %122, 3
  %124 = add i64 %123, %1
  %125 = inttoptr i64 %124 to ptr
  %126 = load i64, ptr %125, align 8
  %127 = lshr i64 %126, %100
  %128 = and i64 %127, %443
  %129 = icmp eq i64 %121, %128
  br label %130
130:
  %131 = phi i1 [ %129, %117 ], [ false, %230 ]
  %132 = icmp eq i64 %439, %233
  br i1 %132, label %133, label %230
133:
  %134 = phi i1 [ %114, %107 ], [ %131, %130 ]
  br i1 %134, label %135, label %146
135:
  %136 = add nsw i64 %113, -1
  %137 = ashr i64 %136, 3
  %138 = and i64 %137, -8
  %139 = add i64 %93, %138
  %140 = inttoptr i64 %139 to ptr
  %141 = load i64, ptr %140, align 8
  %142 = and i64 %136, 63
  %143 = shl nuw i64 1, %142
  %144 = and i64 %141, %143
  %145 = icmp eq i64 %144, 0
  br i1 %145, label %161, label %149
146:
  %147 = icmp slt i64 %113, 1
  %148 = add nsw i64 %109, 1
  br i1 %147, label %161, label %107
149:
  br i1 %440, label %150, label %234
150:
  %151 = mul nsw i64 %197, %439
  br label %152
152:
  %153 = phi i64 [ %250, %249 ], [ %151, %150 ]
  %154 = phi i64 [ %253, %249 ], [ 0, %150 ]
  %155 = add nsw i64 %153, %200
  br i1 %467, label %159, label %156
156:
  %157 = shl i64 %443, %154
  %158 = xor i64 %157, -1
  br label %254
159:
  %160 = add nsw i64 %197, 1
  br label %161
161:
  %162 = phi i64 [ %160, %159 ], [ %197, %135 ], [ %197, %146 ]
  %163 = icmp eq i64 %199, %459
  br i1 %163, label %164, label %196
164:
  %165 = phi i64 [ 0, %425 ], [ %162, %161 ]
  %166 = sub i64 %459, %165
  %167 = icmp slt i64 %166, 1
  br i1 %167, label %186, label %168
168:
  %169 = add i64 %430, 24
  %170 = inttoptr i64 %169 to ptr
  %171 = icmp ne i64 %433, -1
  %172 = add i64 %430, 32
  %173 = inttoptr i64 %172 to ptr
  %174 = icmp slt i64 %439, 1
  br label %273
175:
  %176 = icmp eq i64 %275, %459
  br i1 %176, label %186, label %273
177:
  %178 = mul nsw i64 %274, %439
  br label %179
179:
  %180 = phi i64 [ %293, %292 ], [ %178, %177 ]
  %181 = phi i64 [ %296, %292 ], [ 0, %177 ]
  %182 = add nsw i64 %180, %276
  br i1 %174, label %175, label %183
183:
  %184 = shl i64 %443, %181
  %185 = xor i64 %184, -1
  br label %297
186:
  %187 = load i64, ptr %451, align 8
  %188 = shl i64 %166, %187
  %189 = load i64, ptr %444, align 8
  %190 = shl i64 %189, 3
  %191 = add i64 %190, %1
  %192 = inttoptr i64 %191 to ptr
  %193 = load i64, ptr %192, align 8
  %194 = sub i64 %193, %188
  store i64 %194, ptr %192, align 8
  %195 = icmp eq i64 %427, %90
  br i1 %195, label %476, label %425
196:
  %197 = phi i64 [ 0, %461 ], [ %162, %161 ]
  %198 = phi i64 [ 0, %461 ], [ %199, %161 ]
  %199 = add nuw nsw i64 %198, 1
  %200 = load i64, ptr %463, align 8
  br i1 %440, label %96, label %201
201:
  %202 = sdiv i64 %198, %433
  %203 = srem i64 %198, %433
  %204 = icmp ne i64 %203, 0
  %205 = and i1 %474, %204
  %206 = sext i1 %205 to i64
  %207 = add i64 %202, %206
  %208 = load i64, ptr %466, align 8
  %209 = icmp eq i64 %203, 0
  %210 = select i1 %209, i64 0, i64 %475
  %211 = add nsw i64 %210, %203
  %212 = mul nsw i64 %211, %436
  %213 = add nsw i64 %212, %208
  br label %98
214:
  %215 = phi i64 [ %228, %214 ], [ -2960836687051489901, %98 ]
  %216 = phi i64 [ %217, %214 ], [ 0, %98 ]
  %217 = add nuw nsw i64 %216, 1
  %218 = add nsw i64 %216, %101
  %219 = shl i64 %218, 3
  %220 = add i64 %219, %1
  %221 = inttoptr i64 %220 to ptr
  %222 = load i64, ptr %221, align 8
  %223 = lshr i64 %222, %100
  %224 = and i64 %223, %443
  %225 = xor i64 %224, %215
  %226 = mul i64 %225, -2960836687051489901
  %227 = lshr i64 %226, 32
  %228 = xor i64 %227, %226
  %229 = icmp eq i64 %439, %217
  br i1 %229, label %102, label %214
230:
  %231 = phi i1 [ %114, %115 ], [ %131, %130 ]
  %232 = phi i64 [ 0, %115 ], [ %233, %130 ]
  %233 = add nuw nsw i64 %232, 1
  br i1 %231, label %117, label %130
234:
  %235 = icmp ne i64 %197, -9223372036854775808
  %236 = or i1 %464, %235
  br i1 %236, label %237, label %249
237:
  %238 = sdiv i64 %197, %433
  %239 = srem i64 %197, %433
  %240 = xor i64 %239, %433
  %241 = icmp slt i64 %240, 0
  %242 = icmp ne i64 %239, 0
  %243 = and i1 %242, %241
  %244 = sext i1 %243 to i64
  %245 = add i64 %238, %244
  %246 = select i1 %243, i64 %433, i64 0
  %247 = add i64 %246, %239
  %248 = mul nsw i64 %247, %436
  br label %249
249:
  %250 = phi i64 [ %245, %237 ], [ 0, %234 ]
  %251 = phi i64 [ %248, %237 ], [ 0, %234 ]
  %252 = load i64, ptr %466, align 8
  %253 = add nsw i64 %252, %251
  br label %152
254:
  %255 = phi i64 [ 0, %156 ], [ %256, %254 ]
  %256 = add nuw nsw i64 %255, 1
  %257 = add nsw i64 %255, %101
  %258 = shl i64 %257, 3
  %259 = add i64 %258, %1
  %260 = inttoptr i64 %259 to ptr
  %261 = load i64, ptr %260, align 8
  %262 = lshr i64 %261, %100
  %263 = and i64 %262, %443
  %264 = add nsw i64 %155, %255
  %265 = shl i64 %264, 3
  %266 = add i64 %265, %1
  %267 = inttoptr i64 %266 to ptr
  %268 = load i64, ptr %267, align 8
  %269 = and i64 %268, %158
  %270 = shl i64 %263, %154
  %271 = or i64 %270, %269
  store i64 %271, ptr %267, align 8
  %272 = icmp eq i64 %439, %256
  br i1 %272, label %159, label %254
273:
  %274 = phi i64 [ %165, %168 ], [ %275, %175 ]
  %275 = add i64 %274, 1
  %276 = load i64, ptr %170, align 8
  br i1 %440, label %177, label %277
277:
  %278 = icmp ne i64 %274, -9223372036854775808
  %279 = or i1 %171, %278
  br i1 %279, label %280, label %292
280:
  %281 = sdiv i64 %274, %433
  %282 = srem i64 %274, %433
  %283 = xor i64 %282, %433
  %284 = icmp slt i64 %283, 0
  %285 = icmp ne i64 %282, 0
  %286 = and i1 %285, %284
  %287 = sext i1 %286 to i64
  %288 = add i64 %281, %287
  %289 = select i1 %286, i64 %433, i64 0
  %290 = add i64 %289, %282
  %291 = mul nsw i64 %290, %436
  br label %292
292:
  %293 = phi i64 [ %288, %280 ], [ 0, %277 ]
  %294 = phi i64 [ %291, %280 ], [ 0, %277 ]
  %295 = load i64, ptr %173, align 8
  %296 = add nsw i64 %295, %294
  br label %179
297:
  %298 = phi i64 [ 0, %183 ], [ %299, %297 ]
  %299 = add nuw nsw i64 %298, 1
  %300 = add nsw i64 %182, %298
  %301 = shl i64 %300, 3
  %302 = add i64 %301, %1
  %303 = inttoptr i64 %302 to ptr
  %304 = load i64, ptr %303, align 8
  %305 = and i64 %304, %185
  store i64 %305, ptr %303, align 8
  %306 = icmp eq i64 %439, %299
  br i1 %306, label %175, label %297
307:
  %308 = phi i1 [ false, %80 ], [ %328, %81 ], [ false, %368 ], [ %328, %393 ]
  %309 = icmp eq i64 %330, %17
  br i1 %309, label %25, label %327
310:
  %311 = phi i64 [ %312, %310 ], [ 0, %3 ]
  %312 = add nuw nsw i64 %311, 1
  %313 = shl i64 %311, 3
  %314 = add i64 %313, %0
  %315 = inttoptr i64 %314 to ptr
  %316 = load i64, ptr %315, align 8
  %317 = add i64 %313, %1
  %318 = inttoptr i64 %317 to ptr
  store i64 %316, ptr %318, align 8
  %319 = icmp eq i64 %5, %312
  br i1 %319, label %12, label %310
320:
  %321 = phi i64 [ %322, %320 ], [ 0, %12 ]
  %322 = add nuw nsw i64 %321, 1
  %323 = shl i64 %321, 3
  %324 = add i64 %323, %7
  %325 = inttoptr i64 %324 to ptr
  store i64 0, ptr %325, align 8
  %326 = icmp eq i64 %10, %322
  br i1 %326, label %14, label %320
327:
  %328 = phi i1 [ true, %19 ], [ %308, %307 ]
  %329 = phi i64 [ 0, %19 ], [ %330, %307 ]
  %330 = add nuw nsw i64 %329, 1
  %331 = mul nuw nsw i64 %329, 40
  %332 = load i64, ptr %21, align 8
  %333 = add nsw i64 %332, %331
  %334 = inttoptr i64 %333 to ptr
  %335 = load i64, ptr %334, align 8
  %336 = add i64 %333, 8
  %337 = inttoptr i64 %336 to ptr
  %338 = load i64, ptr %337, align 8
  %339 = add i64 %333, 16
  %340 = inttoptr i64 %339 to ptr
  %341 = load i64, ptr %340, align 8
  %342 = icmp slt i64 %335, 1
  br i1 %342, label %30, label %343
343:
  %344 = phi i64 [ %362, %343 ], [ -2960836687051489901, %327 ]
  %345 = phi i64 [ %346, %343 ], [ 0, %327 ]
  %346 = add nuw nsw i64 %345, 1
  %347 = shl i64 %345, 3
  %348 = add i64 %347, %338
  %349 = inttoptr i64 %348 to ptr
  %350 = load i64, ptr %349, align 8
  %351 = shl i64 %350, 3
  %352 = add i64 %351, %0
  %353 = inttoptr i64 %352 to ptr
  %354 = load i64, ptr %353, align 8
  %355 = add i64 %347, %341
  %356 = inttoptr i64 %355 to ptr
  %357 = load i64, ptr %356, align 8
  %358 = and i64 %357, %354
  %359 = xor i64 %358, %344
  %360 = mul i64 %359, -2960836687051489901
  %361 = lshr i64 %360, 32
  %362 = xor i64 %361, %360
  %363 = icmp eq i64 %335, %346
  br i1 %363, label %30, label %343
364:
  %365 = phi i1 [ %48, %49 ], [ %69, %68 ]
  %366 = phi i64 [ 0, %49 ], [ %367, %68 ]
  %367 = add nuw nsw i64 %366, 1
  br i1 %365, label %51, label %68
368:
  %369 = phi i64 [ %370, %368 ], [ 0, %80 ]
  %370 = add nuw nsw i64 %369, 1
  %371 = shl i64 %369, 3
  %372 = add i64 %371, %7
  %373 = inttoptr i64 %372 to ptr
  store i64 -1, ptr %373, align 8
  %374 = icmp eq i64 %10, %370
  br i1 %374, label %307, label %368
375:
  %376 = phi i64 [ 0, %78 ], [ %377, %375 ]
  %377 = add nuw nsw i64 %376, 1
  %378 = shl i64 %376, 3
  %379 = add i64 %378, %338
  %380 = inttoptr i64 %379 to ptr
  %381 = load i64, ptr %380, align 8
  %382 = shl i64 %381, 3
  %383 = add i64 %382, %1
  %384 = inttoptr i64 %383 to ptr
  %385 = load i64, ptr %384, align 8
  %386 = add nuw nsw i64 %79, %376
  %387 = shl i64 %386, 3
  %388 = add i64 %387, %45
  %389 = inttoptr i64 %388 to ptr
  %390 = load i64, ptr %389, align 8
  %391 = xor i64 %390, %385
  store i64 %391, ptr %384, align 8
  %392 = icmp eq i64 %335, %377
  br i1 %392, label %81, label %375
393:
  %394 = phi i64 [ 0, %82 ], [ %395, %393 ]
  %395 = add nuw nsw i64 %394, 1
  %396 = shl i64 %394, 3
  %397 = add i64 %396, %7
  %398 = inttoptr i64 %397 to ptr
  %399 = load i64, ptr %398, align 8
  %400 = load i64, ptr %23, align 8
  %401 = add i64 %396, %84
  %402 = add i64 %401, %400
  %403 = inttoptr i64 %402 to ptr
  %404 = load i64, ptr %403, align 8
  %405 = or i64 %404, %399
  store i64 %405, ptr %398, align 8
  %406 = icmp eq i64 %10, %395
  br i1 %406, label %307, label %393
407:
  %408 = phi i64 [ 0, %27 ], [ %409, %407 ]
  %409 = add nuw nsw i64 %408, 1
  %410 = shl i64 %408, 3
  %411 = add i64 %410, %1
  %412 = inttoptr i64 %411 to ptr
  %413 = load i64, ptr %412, align 8
  %414 = add i64 %410, %7
  %415 = inttoptr i64 %414 to ptr
  %416 = load i64, ptr %415, align 8
  %417 = load i64, ptr %29, align 8
  %418 = add i64 %417, %410
  %419 = inttoptr i64 %418 to ptr
  %420 = load i64, ptr %419, align 8
  %421 = xor i64 %420, -1
  %422 = or i64 %416, %421
  %423 = and i64 %422, %413
  store i64 %423, ptr %412, align 8
  %424 = icmp eq i64 %5, %409
  br i1 %424, label %85, label %407
425:
  %426 = phi i64 [ 0, %92 ], [ %427, %186 ]
  %427 = add nuw nsw i64 %426, 1
  %428 = mul nuw nsw i64 %426, 80
  %429 = load i64, ptr %95, align 8
  %430 = add nsw i64 %429, %428
  %431 = add i64 %430, 40
  %432 = inttoptr i64 %431 to ptr
  %433 = load i64, ptr %432, align 8
  %434 = add i64 %430, 48
  %435 = inttoptr i64 %434 to ptr
  %436 = load i64, ptr %435, align 8
  %437 = add i64 %430, 56
  %438 = inttoptr i64 %437 to ptr
  %439 = load i64, ptr %438, align 8
  %440 = icmp eq i64 %433, 0
  %441 = sub nsw i64 64, %436
  %442 = lshr i64 -1, %441
  %443 = select i1 %440, i64 -1, i64 %442
  %444 = inttoptr i64 %430 to ptr
  %445 = load i64, ptr %444, align 8
  %446 = shl i64 %445, 3
  %447 = add i64 %446, %1
  %448 = inttoptr i64 %447 to ptr
  %449 = load i64, ptr %448, align 8
  %450 = add i64 %430, 8
  %451 = inttoptr i64 %450 to ptr
  %452 = load i64, ptr %451, align 8
  %453 = lshr i64 %449, %452
  %454 = add i64 %430, 16
  %455 = inttoptr i64 %454 to ptr
  %456 = load i64, ptr %455, align 8
  %457 = shl nsw i64 -1, %456
  %458 = xor i64 %457, -1
  %459 = and i64 %453, %458
  %460 = icmp eq i64 %459, 0
  br i1 %460, label %164, label %461
461:
  %462 = add i64 %430, 24
  %463 = inttoptr i64 %462 to ptr
  %464 = icmp ne i64 %433, -1
  %465 = add i64 %430, 32
  %466 = inttoptr i64 %465 to ptr
  %467 = icmp slt i64 %439, 1
  %468 = add i64 %430, 64
  %469 = inttoptr i64 %468 to ptr
  %470 = add i64 %430, 72
  %471 = inttoptr i64 %470 to ptr
  %472 = shl i64 %439, 3
  %473 = add i64 %472, 8
  %474 = icmp slt i64 %433, 0
  %475 = tail call i64 @llvm.smin.i64(i64 %433, i64 0)
  br label %196
476:
  ret i64 0
}
define i64 @first_stuck(ptr readonly %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5, i64 %6) nounwind {
  %8 = load i64, ptr %0, align 8
  %9 = getelementptr i8, ptr %0, i64 208
  %10 = load i64, ptr %9, align 8
  %11 = shl nsw i64 %8, 3
  %12 = getelementptr i8, ptr %0, i64 216
  %13 = load i64, ptr %12, align 8
  %14 = mul nsw i64 %13, %11
  %15 = add nsw i64 %14, %10
  %16 = sub i64 %3, %2
  %17 = icmp slt i64 %16, 1
  br i1 %17, label %168, label %18
18:
  %19 = getelementptr i8, ptr %0, i64 360
  %20 = getelementptr i8, ptr %0, i64 80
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
declare i64 @llvm.smin.i64(i64, i64)
declare i64 @llvm.usub.sat.i64(i64, i64)
