; made from accd31f005dc59ccd036dc5f7dcef6c7f95a25b450142e2d9a2d88fb2dc7aae8
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.14; python tests/generate_kernels.py writes it again
@0 = private constant [7 x i64] [i64 5, i64 0, i64 1, i64 0, i64 4, i64 0, i64 3], align 8
@1 = private constant [7 x i64] [i64 -5, i64 0, i64 -1, i64 0, i64 -4, i64 0, i64 -3], align 8
define internal fastcc void @2(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5) nounwind {
  %7 = alloca i64, align 8
  %8 = alloca i64, align 8
  %9 = alloca i64, align 8
  %10 = alloca i64, align 8
  %11 = add i64 %1, 32
  %12 = inttoptr i64 %11 to ptr
  %13 = load i64, ptr %12, align 8
  %14 = add i64 %13, 320
  %15 = inttoptr i64 %14 to ptr
  %16 = load i64, ptr %15, align 8
  %17 = add i64 %1, 48
  %18 = inttoptr i64 %17 to ptr
  %19 = load i64, ptr %18, align 8
  %20 = add nsw i64 %19, 4
  %21 = icmp slt i64 %4, 1
  %22 = add nsw i64 %16, 2
  br i1 %21, label %39, label %23
23:
  %24 = add i64 %13, 368
  %25 = inttoptr i64 %24 to ptr
  %26 = add i64 %13, 344
  %27 = inttoptr i64 %26 to ptr
  %28 = shl i64 %16, 2
  %29 = add i64 %28, %2
  br label %451
30:
  %31 = add nsw i64 %454, %16
  %32 = mul nsw i64 %452, %3
  %33 = add i64 %29, %32
  %34 = inttoptr i64 %33 to ptr
  %35 = load i32, ptr %34, align 4
  %36 = shl i64 %31, 2
  %37 = add i64 %36, %20
  %38 = inttoptr i64 %37 to ptr
  store i32 %35, ptr %38, align 4
  br label %449
39:
  %40 = shl i64 %4, 2
  %41 = mul i64 %40, %22
  %42 = add nsw i64 %20, %41
  store i64 %42, ptr %18, align 8
  %43 = add i64 %13, 384
  %44 = inttoptr i64 %43 to ptr
  %45 = load i64, ptr %44, align 8
  %46 = add i64 %13, 392
  %47 = inttoptr i64 %46 to ptr
  %48 = load i64, ptr %47, align 8
  %49 = icmp slt i64 %48, 1
  br i1 %49, label %258, label %50
50:
  %51 = icmp ne i64 %5, 0
  %52 = add nsw i64 %1, 44802560
  %53 = add i64 %1, 40
  %54 = inttoptr i64 %53 to ptr
  %55 = icmp eq i64 %5, 0
  br label %56
56:
  %57 = phi i64 [ 0, %50 ], [ %58, %447 ]
  %58 = add nuw nsw i64 %57, 1
  %59 = load i64, ptr %12, align 8
  %60 = add i64 %59, 320
  %61 = inttoptr i64 %60 to ptr
  %62 = load i64, ptr %61, align 8
  %63 = shl i64 %62, 2
  %64 = add i64 %63, 8
  br i1 %21, label %447, label %65
65:
  %66 = shl i64 %57, 3
  %67 = add i64 %66, %45
  %68 = inttoptr i64 %67 to ptr
  %69 = load i64, ptr %68, align 8
  %70 = shl i64 %69, 2
  %71 = and i64 %70, 17179869180
  %72 = add i64 %71, %2
  %73 = icmp ult i64 %69, 4294967296
  %74 = and i64 %69, 8589934592
  %75 = icmp eq i64 %74, 0
  %76 = add i64 %71, %20
  br label %213
77:
  %78 = load i64, ptr %12, align 8
  %79 = shl nuw nsw i64 %226, 1
  %80 = add nsw i64 %78, %79
  %81 = inttoptr i64 %80 to ptr
  %82 = load i32, ptr %81, align 4
  %83 = and i32 %82, -2
  %84 = icmp eq i32 %83, 2
  br i1 %84, label %210, label %85
85:
  br i1 %75, label %118, label %86
86:
  %87 = and i64 %221, 7
  %88 = icmp eq i64 %87, 4
  %89 = select i1 %51, i1 %88, i1 false
  br i1 %89, label %90, label %210
90:
  %91 = load i64, ptr %12, align 8
  %92 = shl nuw nsw i64 %221, 1
  %93 = or disjoint i64 %92, 4
  %94 = add i64 %93, %91
  %95 = inttoptr i64 %94 to ptr
  %96 = load i32, ptr %95, align 4
  %97 = zext i32 %96 to i64
  %98 = or i64 %226, 1
  %99 = xor i64 %97, -7046029254386353131
  %100 = xor i64 %98, -2960836687051489901
  %101 = zext i64 %99 to i128
  %102 = zext i64 %100 to i128
  %103 = mul nuw i128 %101, %102
  %104 = lshr i128 %103, 64
  %105 = xor i128 %104, %103
  %106 = trunc i128 %105 to i64
  %107 = add i64 %91, 472
  %108 = inttoptr i64 %107 to ptr
  %109 = load i64, ptr %108, align 8
  %110 = add nsw i64 %109, -16
  %111 = and i64 %110, %106
  %112 = add nsw i64 %111, %52
  %113 = inttoptr i64 %112 to ptr
  %114 = load i64, ptr %113, align 8
  %115 = shl nuw i64 %98, 32
  %116 = or disjoint i64 %115, %97
  %117 = icmp eq i64 %114, %116
  br i1 %117, label %227, label %231
118:
  %119 = load i64, ptr %12, align 8
  %120 = add i64 %119, 312
  %121 = inttoptr i64 %120 to ptr
  %122 = load i64, ptr %121, align 8
  %123 = icmp eq i64 %122, 0
  %124 = and i64 %221, 3
  %125 = icmp eq i64 %124, 0
  %126 = select i1 %123, i1 %125, i1 false
  br i1 %126, label %127, label %166
127:
  br i1 %55, label %128, label %139
128:
  %129 = add i64 %119, 456
  %130 = inttoptr i64 %129 to ptr
  %131 = load i64, ptr %130, align 8
  %132 = icmp eq i64 %131, 0
  br i1 %132, label %139, label %133
133:
  %134 = shl nuw nsw i64 %221, 1
  %135 = add nsw i64 %119, %134
  %136 = inttoptr i64 %135 to ptr
  %137 = load i32, ptr %136, align 4
  %138 = icmp ult i32 %137, 10
  br i1 %138, label %166, label %210
139:
  %140 = and i64 %221, 4
  %141 = icmp eq i64 %140, 0
  br i1 %141, label %149, label %142
142:
  %143 = shl nuw nsw i64 %221, 1
  %144 = or disjoint i64 %143, 4
  %145 = add i64 %144, %119
  %146 = inttoptr i64 %145 to ptr
  %147 = load i32, ptr %146, align 4
  %148 = zext i32 %147 to i64
  br label %149
149:
  %150 = phi i64 [ %148, %142 ], [ %221, %139 ]
  %151 = shl nuw nsw i64 %150, 1
  %152 = add nsw i64 %151, %119
  %153 = inttoptr i64 %152 to ptr
  %154 = load i32, ptr %153, align 4
  %155 = lshr i32 %154, 1
  %156 = icmp eq i32 %155, 0
  br i1 %156, label %166, label %157
157:
  %158 = zext nneg i32 %155 to i64
  %159 = shl nuw nsw i64 %158, 2
  %160 = add i64 %152, 4
  %161 = add i64 %160, %159
  %162 = inttoptr i64 %161 to ptr
  %163 = load i32, ptr %162, align 4
  %164 = and i32 %163, 3
  %165 = icmp eq i32 %164, 0
  br i1 %165, label %210, label %166
166:
  %167 = or i64 %226, 1
  %168 = xor i64 %221, -7046029254386353131
  %169 = xor i64 %167, -2960836687051489901
  %170 = zext i64 %168 to i128
  %171 = zext i64 %169 to i128
  %172 = mul nuw i128 %171, %170
  %173 = lshr i128 %172, 64
  %174 = xor i128 %173, %172
  %175 = trunc i128 %174 to i64
  %176 = add i64 %119, 472
  %177 = inttoptr i64 %176 to ptr
  %178 = load i64, ptr %177, align 8
  %179 = add nsw i64 %178, -16
  %180 = and i64 %179, %175
  %181 = add nsw i64 %180, %52
  %182 = inttoptr i64 %181 to ptr
  %183 = load i64, ptr %182, align 8
  %184 = shl nuw i64 %167, 32
  %185 = or disjoint i64 %184, %221
  %186 = icmp eq i64 %183, %185
  br i1 %186, label %187, label %191
187:
  %188 = add i64 %181, 8
  %189 = inttoptr i64 %188 to ptr
  %190 = load i64, ptr %189, align 8
  br label %246
191:
  store i64 0, ptr %10, align 8
  call fastcc void @3(ptr %10, i64 %1, i64 %221, i64 %226, i64 %5)
  %192 = load i64, ptr %10, align 8
  %193 = load i64, ptr %54, align 8
  %194 = icmp eq i64 %193, 0
  br i1 %194, label %195, label %246
195:
  %196 = load i64, ptr %12, align 8
  %197 = add i64 %196, 472
  %198 = inttoptr i64 %197 to ptr
  %199 = load i64, ptr %198, align 8
  %200 = add nsw i64 %199, -16
  %201 = and i64 %200, %175
  %202 = add nsw i64 %201, %52
  %203 = inttoptr i64 %202 to ptr
  store i64 %185, ptr %203, align 8
  %204 = add i64 %202, 8
  %205 = inttoptr i64 %204 to ptr
  store i64 %192, ptr %205, align 8
  br label %246
206:
  %207 = phi i64 [ %247, %246 ], [ %230, %227 ], [ %232, %235 ], [ %232, %231 ]
  %208 = lshr i64 %207, 32
  %209 = trunc nuw i64 %208 to i32
  store i32 %209, ptr %224, align 4
  br label %210
210:
  %211 = phi i1 [ %214, %86 ], [ true, %133 ], [ %214, %77 ], [ true, %157 ], [ %214, %206 ]
  %212 = icmp eq i64 %4, %216
  br i1 %212, label %462, label %213
213:
  %214 = phi i1 [ false, %65 ], [ %211, %210 ]
  %215 = phi i64 [ 0, %65 ], [ %216, %210 ]
  %216 = add nuw nsw i64 %215, 1
  %217 = mul nsw i64 %215, %3
  %218 = add i64 %72, %217
  %219 = inttoptr i64 %218 to ptr
  %220 = load i32, ptr %219, align 4
  %221 = zext i32 %220 to i64
  %222 = mul nsw i64 %215, %64
  %223 = add i64 %222, %19
  %224 = inttoptr i64 %223 to ptr
  %225 = load i32, ptr %224, align 4
  %226 = zext i32 %225 to i64
  br i1 %73, label %85, label %77
227:
  %228 = add i64 %112, 8
  %229 = inttoptr i64 %228 to ptr
  %230 = load i64, ptr %229, align 8
  br label %206
231:
  store i64 0, ptr %9, align 8
  call fastcc void @3(ptr %9, i64 %1, i64 %97, i64 %226, i64 %5)
  %232 = load i64, ptr %9, align 8
  %233 = load i64, ptr %54, align 8
  %234 = icmp eq i64 %233, 0
  br i1 %234, label %235, label %206
235:
  %236 = load i64, ptr %12, align 8
  %237 = add i64 %236, 472
  %238 = inttoptr i64 %237 to ptr
  %239 = load i64, ptr %238, align 8
  %240 = add nsw i64 %239, -16
  %241 = and i64 %240, %106
  %242 = add nsw i64 %241, %52
  %243 = inttoptr i64 %242 to ptr
  store i64 %116, ptr %243, align 8
  %244 = add i64 %242, 8
  %245 = inttoptr i64 %244 to ptr
  store i64 %232, ptr %245, align 8
  br label %206
246:
  %247 = phi i64 [ %190, %187 ], [ %192, %195 ], [ %192, %191 ]
  %248 = trunc i64 %247 to i32
  %249 = add i64 %76, %222
  %250 = inttoptr i64 %249 to ptr
  store i32 %248, ptr %250, align 4
  br label %206
251:
  %252 = load i64, ptr %18, align 8
  %253 = trunc i64 %57 to i32
  %254 = inttoptr i64 %252 to ptr
  store i32 %253, ptr %254, align 4
  %255 = add nsw i64 %252, 4
  store i64 %255, ptr %18, align 8
  br label %447
256:
  %257 = load i64, ptr %18, align 8
  br label %258
258:
  %259 = phi i64 [ %42, %39 ], [ %257, %256 ]
  %260 = sub i64 %259, %42
  %261 = add nuw i64 %260, 3
  %262 = lshr i64 %261, 2
  %263 = icmp slt i64 %260, 1
  %264 = icmp eq i64 %262, 0
  %265 = select i1 %263, i1 true, i1 %264
  br i1 %265, label %446, label %266
266:
  %267 = icmp ne i64 %5, 0
  %268 = add nsw i64 %1, 44802560
  %269 = add i64 %1, 40
  %270 = inttoptr i64 %269 to ptr
  %271 = icmp eq i64 %5, 0
  br label %463
272:
  %273 = icmp sgt i64 %464, 1
  br i1 %273, label %463, label %446
274:
  %275 = load i64, ptr %12, align 8
  %276 = shl nuw nsw i64 %421, 1
  %277 = add nsw i64 %275, %276
  %278 = inttoptr i64 %277 to ptr
  %279 = load i32, ptr %278, align 4
  %280 = and i32 %279, -2
  %281 = icmp eq i32 %280, 2
  br i1 %281, label %407, label %282
282:
  br i1 %487, label %315, label %283
283:
  %284 = and i64 %416, 7
  %285 = icmp eq i64 %284, 4
  %286 = select i1 %267, i1 %285, i1 false
  br i1 %286, label %287, label %407
287:
  %288 = load i64, ptr %12, align 8
  %289 = shl nuw nsw i64 %416, 1
  %290 = or disjoint i64 %289, 4
  %291 = add i64 %290, %288
  %292 = inttoptr i64 %291 to ptr
  %293 = load i32, ptr %292, align 4
  %294 = zext i32 %293 to i64
  %295 = or i64 %421, 1
  %296 = xor i64 %294, -7046029254386353131
  %297 = xor i64 %295, -2960836687051489901
  %298 = zext i64 %296 to i128
  %299 = zext i64 %297 to i128
  %300 = mul nuw i128 %298, %299
  %301 = lshr i128 %300, 64
  %302 = xor i128 %301, %300
  %303 = trunc i128 %302 to i64
  %304 = add i64 %288, 472
  %305 = inttoptr i64 %304 to ptr
  %306 = load i64, ptr %305, align 8
  %307 = add nsw i64 %306, -16
  %308 = and i64 %307, %303
  %309 = add nsw i64 %308, %268
  %310 = inttoptr i64 %309 to ptr
  %311 = load i64, ptr %310, align 8
  %312 = shl nuw i64 %295, 32
  %313 = or disjoint i64 %312, %294
  %314 = icmp eq i64 %311, %313
  br i1 %314, label %422, label %426
315:
  %316 = load i64, ptr %12, align 8
  %317 = add i64 %316, 312
  %318 = inttoptr i64 %317 to ptr
  %319 = load i64, ptr %318, align 8
  %320 = icmp eq i64 %319, 0
  %321 = and i64 %416, 3
  %322 = icmp eq i64 %321, 0
  %323 = select i1 %320, i1 %322, i1 false
  br i1 %323, label %324, label %407
324:
  br i1 %271, label %325, label %336
325:
  %326 = add i64 %316, 456
  %327 = inttoptr i64 %326 to ptr
  %328 = load i64, ptr %327, align 8
  %329 = icmp eq i64 %328, 0
  br i1 %329, label %336, label %330
330:
  %331 = shl nuw nsw i64 %416, 1
  %332 = add nsw i64 %316, %331
  %333 = inttoptr i64 %332 to ptr
  %334 = load i32, ptr %333, align 4
  %335 = icmp ult i32 %334, 10
  br i1 %335, label %407, label %363
336:
  %337 = and i64 %416, 4
  %338 = icmp eq i64 %337, 0
  br i1 %338, label %346, label %339
339:
  %340 = shl nuw nsw i64 %416, 1
  %341 = or disjoint i64 %340, 4
  %342 = add i64 %341, %316
  %343 = inttoptr i64 %342 to ptr
  %344 = load i32, ptr %343, align 4
  %345 = zext i32 %344 to i64
  br label %346
346:
  %347 = phi i64 [ %345, %339 ], [ %416, %336 ]
  %348 = shl nuw nsw i64 %347, 1
  %349 = add nsw i64 %348, %316
  %350 = inttoptr i64 %349 to ptr
  %351 = load i32, ptr %350, align 4
  %352 = lshr i32 %351, 1
  %353 = icmp eq i32 %352, 0
  br i1 %353, label %407, label %354
354:
  %355 = zext nneg i32 %352 to i64
  %356 = shl nuw nsw i64 %355, 2
  %357 = add i64 %349, 4
  %358 = add i64 %357, %356
  %359 = inttoptr i64 %358 to ptr
  %360 = load i32, ptr %359, align 4
  %361 = and i32 %360, 3
  %362 = icmp eq i32 %361, 0
  br i1 %362, label %363, label %407
363:
  %364 = or i64 %421, 1
  %365 = xor i64 %416, -7046029254386353131
  %366 = xor i64 %364, -2960836687051489901
  %367 = zext i64 %365 to i128
  %368 = zext i64 %366 to i128
  %369 = mul nuw i128 %368, %367
  %370 = lshr i128 %369, 64
  %371 = xor i128 %370, %369
  %372 = trunc i128 %371 to i64
  %373 = add i64 %316, 472
  %374 = inttoptr i64 %373 to ptr
  %375 = load i64, ptr %374, align 8
  %376 = add nsw i64 %375, -16
  %377 = and i64 %376, %372
  %378 = add nsw i64 %377, %268
  %379 = inttoptr i64 %378 to ptr
  %380 = load i64, ptr %379, align 8
  %381 = shl nuw i64 %364, 32
  %382 = or disjoint i64 %381, %416
  %383 = icmp eq i64 %380, %382
  br i1 %383, label %384, label %388
384:
  %385 = add i64 %378, 8
  %386 = inttoptr i64 %385 to ptr
  %387 = load i64, ptr %386, align 8
  br label %441
388:
  store i64 0, ptr %8, align 8
  call fastcc void @3(ptr %8, i64 %1, i64 %416, i64 %421, i64 %5)
  %389 = load i64, ptr %8, align 8
  %390 = load i64, ptr %270, align 8
  %391 = icmp eq i64 %390, 0
  br i1 %391, label %392, label %441
392:
  %393 = load i64, ptr %12, align 8
  %394 = add i64 %393, 472
  %395 = inttoptr i64 %394 to ptr
  %396 = load i64, ptr %395, align 8
  %397 = add nsw i64 %396, -16
  %398 = and i64 %397, %372
  %399 = add nsw i64 %398, %268
  %400 = inttoptr i64 %399 to ptr
  store i64 %382, ptr %400, align 8
  %401 = add i64 %399, 8
  %402 = inttoptr i64 %401 to ptr
  store i64 %389, ptr %402, align 8
  br label %441
403:
  %404 = phi i64 [ %442, %441 ], [ %425, %422 ], [ %427, %430 ], [ %427, %426 ]
  %405 = lshr i64 %404, 32
  %406 = trunc nuw i64 %405 to i32
  store i32 %406, ptr %419, align 4
  br label %407
407:
  %408 = icmp eq i64 %4, %411
  br i1 %408, label %272, label %409
409:
  %410 = phi i64 [ 0, %474 ], [ %411, %407 ]
  %411 = add nuw nsw i64 %410, 1
  %412 = mul nsw i64 %410, %3
  %413 = add i64 %484, %412
  %414 = inttoptr i64 %413 to ptr
  %415 = load i32, ptr %414, align 4
  %416 = zext i32 %415 to i64
  %417 = mul nsw i64 %410, %473
  %418 = add i64 %417, %19
  %419 = inttoptr i64 %418 to ptr
  %420 = load i32, ptr %419, align 4
  %421 = zext i32 %420 to i64
  br i1 %485, label %282, label %274
422:
  %423 = add i64 %309, 8
  %424 = inttoptr i64 %423 to ptr
  %425 = load i64, ptr %424, align 8
  br label %403
426:
  store i64 0, ptr %7, align 8
  call fastcc void @3(ptr %7, i64 %1, i64 %294, i64 %421, i64 %5)
  %427 = load i64, ptr %7, align 8
  %428 = load i64, ptr %270, align 8
  %429 = icmp eq i64 %428, 0
  br i1 %429, label %430, label %403
430:
  %431 = load i64, ptr %12, align 8
  %432 = add i64 %431, 472
  %433 = inttoptr i64 %432 to ptr
  %434 = load i64, ptr %433, align 8
  %435 = add nsw i64 %434, -16
  %436 = and i64 %435, %303
  %437 = add nsw i64 %436, %268
  %438 = inttoptr i64 %437 to ptr
  store i64 %313, ptr %438, align 8
  %439 = add i64 %437, 8
  %440 = inttoptr i64 %439 to ptr
  store i64 %427, ptr %440, align 8
  br label %403
441:
  %442 = phi i64 [ %387, %384 ], [ %389, %392 ], [ %389, %388 ]
  %443 = trunc i64 %442 to i32
  %444 = add i64 %488, %417
  %445 = inttoptr i64 %444 to ptr
  store i32 %443, ptr %445, align 4
  br label %403
446:
  store i64 %20, ptr %0, align 8
  ret void
447:
  %448 = icmp eq i64 %58, %48
  br i1 %448, label %256, label %56
449:
  %450 = icmp eq i64 %4, %453
  br i1 %450, label %39, label %451
451:
  %452 = phi i64 [ 0, %23 ], [ %453, %449 ]
  %453 = add nuw nsw i64 %452, 1
  %454 = mul nsw i64 %452, %22
  %455 = load i64, ptr %25, align 8
  %456 = trunc i64 %455 to i32
  %457 = shl i64 %454, 2
  %458 = add i64 %457, %19
  %459 = inttoptr i64 %458 to ptr
  store i32 %456, ptr %459, align 4
  %460 = load i64, ptr %27, align 8
  %461 = icmp eq i64 %460, 0
  br i1 %461, label %449, label %30
462:
  br i1 %211, label %251, label %447
463:
  %464 = phi i64 [ %262, %266 ], [ %466, %272 ]
  %465 = phi i64 [ %42, %266 ], [ %467, %272 ]
  %466 = add nsw i64 %464, -1
  %467 = add i64 %465, 4
  %468 = load i64, ptr %12, align 8
  %469 = add i64 %468, 320
  %470 = inttoptr i64 %469 to ptr
  %471 = load i64, ptr %470, align 8
  %472 = shl i64 %471, 2
  %473 = add i64 %472, 8
  br i1 %21, label %272, label %474
474:
  %475 = inttoptr i64 %465 to ptr
  %476 = load i32, ptr %475, align 4
  %477 = zext i32 %476 to i64
  %478 = shl nuw nsw i64 %477, 3
  %479 = add i64 %478, %45
  %480 = inttoptr i64 %479 to ptr
  %481 = load i64, ptr %480, align 8
  %482 = shl i64 %481, 2
  %483 = and i64 %482, 17179869180
  %484 = add i64 %483, %2
  %485 = icmp ult i64 %481, 4294967296
  %486 = and i64 %481, 8589934592
  %487 = icmp eq i64 %486, 0
  %488 = add i64 %483, %20
  br label %409
}
define internal fastcc void @3(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = alloca i64, align 8
  %7 = alloca i64, align 8
  %8 = alloca i64, align 8
  %9 = alloca i64, align 8
  %10 = alloca i64, align 8
  %11 = alloca i64, align 8
  %12 = alloca i64, align 8
  store i64 0, ptr %12, align 8
  %13 = alloca i64, align 8
  %14 = alloca i64, align 8
  store i64 0, ptr %14, align 8
  %15 = alloca i64, align 8
  %16 = add i64 %1, 32
  %17 = inttoptr i64 %16 to ptr
  %18 = load i64, ptr %17, align 8
  %19 = add i64 %18, 376
  %20 = inttoptr i64 %19 to ptr
  %21 = load i64, ptr %20, align 8
  %22 = shl nsw i64 %21, 1
  %23 = add i64 %18, 4
  %24 = add i64 %23, %22
  %25 = inttoptr i64 %24 to ptr
  %26 = load i32, ptr %25, align 4
  %27 = zext i32 %26 to i64
  %28 = shl nuw nsw i64 %27, 1
  %29 = add nsw i64 %28, %18
  %30 = inttoptr i64 %29 to ptr
  %31 = load i32, ptr %30, align 4
  %32 = shl nuw nsw i64 %3, 1
  %33 = add nsw i64 %18, %32
  %34 = inttoptr i64 %33 to ptr
  %35 = load i32, ptr %34, align 4
  %36 = icmp ult i32 %35, 14
  %37 = icmp ugt i32 %31, 65
  %38 = select i1 %36, i1 true, i1 %37
  br i1 %38, label %39, label %41
39:
  call fastcc void @4(ptr %12, i64 %1, i64 %2, i64 %3, i64 %4)
  %40 = load i64, ptr %12, align 8
  br label %384
41:
  store i64 0, ptr %13, align 8
  call fastcc void @5(ptr %13, i64 %1, i64 %2)
  %42 = load i64, ptr %13, align 8
  %43 = icmp eq i64 %42, 0
  br i1 %43, label %386, label %44
44:
  %45 = or i64 %3, 2
  %46 = xor i64 %42, -7046029254386353131
  %47 = xor i64 %45, -2960836687051489901
  %48 = zext i64 %46 to i128
  %49 = zext i64 %47 to i128
  %50 = mul nuw i128 %48, %49
  %51 = lshr i128 %50, 64
  %52 = xor i128 %51, %50
  %53 = trunc i128 %52 to i64
  %54 = load i64, ptr %17, align 8
  %55 = add i64 %54, 472
  %56 = inttoptr i64 %55 to ptr
  %57 = load i64, ptr %56, align 8
  %58 = add nsw i64 %1, 44802560
  %59 = add nsw i64 %57, -16
  %60 = and i64 %59, %53
  %61 = add nsw i64 %60, %58
  %62 = inttoptr i64 %61 to ptr
  %63 = load i64, ptr %62, align 8
  %64 = shl nuw i64 %45, 32
  %65 = or i64 %42, %64
  %66 = icmp eq i64 %63, %65
  br i1 %66, label %67, label %79
67:
  %68 = add i64 %61, 8
  %69 = inttoptr i64 %68 to ptr
  %70 = load i64, ptr %69, align 8
  %71 = add i64 %1, 40
  %72 = inttoptr i64 %71 to ptr
  br label %190
73:
  store i64 0, ptr %11, align 8
  call fastcc void @8(ptr %11, i64 %1, i64 %122)
  %74 = add i64 %1, 40
  %75 = inttoptr i64 %74 to ptr
  %76 = load i64, ptr %75, align 8
  %77 = icmp eq i64 %76, 0
  br i1 %77, label %178, label %78
78:
  br label %206
79:
  %80 = add i64 %54, 376
  %81 = inttoptr i64 %80 to ptr
  %82 = load i64, ptr %81, align 8
  %83 = shl nsw i64 %82, 1
  %84 = add i64 %54, 4
  %85 = add i64 %84, %83
  %86 = inttoptr i64 %85 to ptr
  %87 = load i32, ptr %86, align 4
  %88 = zext i32 %87 to i64
  %89 = add i64 %1, 48
  %90 = inttoptr i64 %89 to ptr
  %91 = load i64, ptr %90, align 8
  %92 = shl nuw nsw i64 %88, 1
  %93 = add nsw i64 %92, %54
  %94 = inttoptr i64 %93 to ptr
  %95 = load i32, ptr %94, align 4
  %96 = lshr i32 %95, 1
  %97 = icmp eq i32 %96, 0
  br i1 %97, label %120, label %98
98:
  %99 = zext nneg i32 %96 to i64
  %100 = add nuw nsw i64 %92, 8
  br label %104
101:
  %102 = phi i64 [ %105, %104 ], [ %119, %111 ]
  %103 = icmp eq i64 %107, %99
  br i1 %103, label %120, label %104
104:
  %105 = phi i64 [ %91, %98 ], [ %102, %101 ]
  %106 = phi i64 [ 0, %98 ], [ %107, %101 ]
  %107 = add nuw nsw i64 %106, 1
  %108 = shl nuw i64 1, %106
  %109 = and i64 %108, %42
  %110 = icmp eq i64 %109, 0
  br i1 %110, label %101, label %111
111:
  %112 = load i64, ptr %17, align 8
  %113 = shl i64 %106, 2
  %114 = add nuw nsw i64 %100, %113
  %115 = add i64 %114, %112
  %116 = inttoptr i64 %115 to ptr
  %117 = load i32, ptr %116, align 4
  %118 = inttoptr i64 %105 to ptr
  store i32 %117, ptr %118, align 4
  %119 = add nsw i64 %105, 4
  store i64 %119, ptr %90, align 8
  br label %101
120:
  store i64 0, ptr %10, align 8
  call fastcc void @6(ptr %10, i64 %1, i64 %91, i64 0)
  %121 = load i64, ptr %10, align 8
  %122 = load i64, ptr %90, align 8
  %123 = load i64, ptr %17, align 8
  %124 = add nsw i64 %123, %32
  %125 = inttoptr i64 %124 to ptr
  %126 = load i32, ptr %125, align 4
  %127 = lshr i32 %126, 1
  %128 = icmp eq i32 %127, 0
  br i1 %128, label %73, label %129
129:
  %130 = zext nneg i32 %127 to i64
  %131 = add nuw nsw i64 %32, 8
  br label %132
132:
  %133 = phi i64 [ %122, %129 ], [ %176, %171 ]
  %134 = phi i64 [ 0, %129 ], [ %135, %171 ]
  %135 = add nuw nsw i64 %134, 1
  %136 = shl i64 %134, 2
  %137 = load i64, ptr %17, align 8
  %138 = add nuw nsw i64 %131, %136
  %139 = add i64 %138, %137
  %140 = inttoptr i64 %139 to ptr
  %141 = load i32, ptr %140, align 4
  %142 = zext i32 %141 to i64
  %143 = shl nuw nsw i64 %142, 1
  %144 = add nsw i64 %143, %137
  %145 = inttoptr i64 %144 to ptr
  %146 = load i32, ptr %145, align 4
  %147 = lshr i32 %146, 1
  %148 = icmp eq i32 %147, 0
  br i1 %148, label %171, label %149
149:
  %150 = zext nneg i32 %147 to i64
  %151 = add nuw nsw i64 %143, 8
  br label %155
152:
  %153 = phi i64 [ %156, %155 ], [ %170, %162 ]
  %154 = icmp eq i64 %158, %150
  br i1 %154, label %171, label %155
155:
  %156 = phi i64 [ %133, %149 ], [ %153, %152 ]
  %157 = phi i64 [ 0, %149 ], [ %158, %152 ]
  %158 = add nuw nsw i64 %157, 1
  %159 = shl nuw i64 1, %157
  %160 = and i64 %159, %42
  %161 = icmp eq i64 %160, 0
  br i1 %161, label %152, label %162
162:
  %163 = load i64, ptr %17, align 8
  %164 = shl i64 %157, 2
  %165 = add nuw nsw i64 %151, %164
  %166 = add i64 %165, %163
  %167 = inttoptr i64 %166 to ptr
  %168 = load i32, ptr %167, align 4
  %169 = inttoptr i64 %156 to ptr
  store i32 %168, ptr %169, align 4
  %170 = add nsw i64 %156, 4
  store i64 %170, ptr %90, align 8
  br label %152
171:
  store i64 0, ptr %9, align 8
  call fastcc void @6(ptr %9, i64 %1, i64 %133, i64 %121)
  %172 = load i64, ptr %9, align 8
  %173 = load i64, ptr %90, align 8
  %174 = trunc i64 %172 to i32
  %175 = inttoptr i64 %173 to ptr
  store i32 %174, ptr %175, align 4
  %176 = add nsw i64 %173, 4
  store i64 %176, ptr %90, align 8
  %177 = icmp eq i64 %135, %130
  br i1 %177, label %73, label %132
178:
  %179 = load i64, ptr %11, align 8
  %180 = load i64, ptr %17, align 8
  %181 = add i64 %180, 472
  %182 = inttoptr i64 %181 to ptr
  %183 = load i64, ptr %182, align 8
  %184 = add nsw i64 %183, -16
  %185 = and i64 %184, %53
  %186 = add nsw i64 %185, %58
  %187 = inttoptr i64 %186 to ptr
  store i64 %65, ptr %187, align 8
  %188 = add i64 %186, 8
  %189 = inttoptr i64 %188 to ptr
  store i64 %179, ptr %189, align 8
  br label %190
190:
  %191 = phi ptr [ %75, %178 ], [ %72, %67 ]
  %192 = phi i64 [ %179, %178 ], [ %70, %67 ]
  %193 = load i64, ptr %191, align 8
  %194 = icmp eq i64 %193, 0
  br i1 %194, label %195, label %206
195:
  %196 = load i64, ptr %17, align 8
  %197 = shl nsw i64 %192, 1
  %198 = add nsw i64 %196, %197
  %199 = inttoptr i64 %198 to ptr
  %200 = load i32, ptr %199, align 4
  %201 = add nsw i64 %196, %32
  %202 = inttoptr i64 %201 to ptr
  %203 = load i32, ptr %202, align 4
  %204 = xor i32 %203, %200
  %205 = icmp ult i32 %204, 2
  br i1 %205, label %206, label %208
206:
  store i64 0, ptr %14, align 8
  call fastcc void @4(ptr %14, i64 %1, i64 %2, i64 %3, i64 %4)
  %207 = load i64, ptr %14, align 8
  br label %384
208:
  store i64 0, ptr %15, align 8
  call fastcc void @4(ptr %15, i64 %1, i64 %2, i64 %192, i64 %4)
  %209 = load i64, ptr %15, align 8
  %210 = and i64 %209, 4294967295
  %211 = lshr i64 %209, 32
  %212 = or i64 %3, 3
  %213 = xor i64 %211, -7046029254386353131
  %214 = xor i64 %212, -2960836687051489901
  %215 = zext i64 %213 to i128
  %216 = zext i64 %214 to i128
  %217 = mul nuw i128 %215, %216
  %218 = lshr i128 %217, 64
  %219 = xor i128 %218, %217
  %220 = trunc i128 %219 to i64
  %221 = load i64, ptr %17, align 8
  %222 = add i64 %221, 472
  %223 = inttoptr i64 %222 to ptr
  %224 = load i64, ptr %223, align 8
  %225 = add nsw i64 %224, -16
  %226 = and i64 %225, %220
  %227 = add nsw i64 %226, %58
  %228 = inttoptr i64 %227 to ptr
  %229 = load i64, ptr %228, align 8
  %230 = shl nuw i64 %212, 32
  %231 = or disjoint i64 %211, %230
  %232 = icmp eq i64 %229, %231
  br i1 %232, label %233, label %247
233:
  %234 = add i64 %227, 8
  %235 = inttoptr i64 %234 to ptr
  %236 = load i64, ptr %235, align 8
  br label %380
237:
  %238 = load i64, ptr %258, align 8
  %239 = inttoptr i64 %238 to ptr
  store i32 %315, ptr %239, align 4
  %240 = add nsw i64 %238, 4
  store i64 %240, ptr %258, align 8
  br label %245
241:
  store i64 0, ptr %8, align 8
  call fastcc void @6(ptr %8, i64 %1, i64 %290, i64 0)
  %242 = load i64, ptr %8, align 8
  %243 = load i64, ptr %191, align 8
  %244 = icmp eq i64 %243, 0
  br i1 %244, label %369, label %380
245:
  %246 = icmp eq i64 %309, %304
  br i1 %246, label %241, label %307
247:
  %248 = add i64 %221, 376
  %249 = inttoptr i64 %248 to ptr
  %250 = load i64, ptr %249, align 8
  %251 = shl nsw i64 %250, 1
  %252 = add i64 %221, 4
  %253 = add i64 %252, %251
  %254 = inttoptr i64 %253 to ptr
  %255 = load i32, ptr %254, align 4
  %256 = zext i32 %255 to i64
  %257 = add i64 %1, 48
  %258 = inttoptr i64 %257 to ptr
  %259 = load i64, ptr %258, align 8
  %260 = shl nuw nsw i64 %256, 1
  %261 = add nsw i64 %260, %221
  %262 = inttoptr i64 %261 to ptr
  %263 = load i32, ptr %262, align 4
  %264 = lshr i32 %263, 1
  %265 = icmp eq i32 %264, 0
  br i1 %265, label %288, label %266
266:
  %267 = zext nneg i32 %264 to i64
  %268 = add nuw nsw i64 %260, 8
  br label %272
269:
  %270 = phi i64 [ %273, %272 ], [ %287, %279 ]
  %271 = icmp eq i64 %275, %267
  br i1 %271, label %288, label %272
272:
  %273 = phi i64 [ %259, %266 ], [ %270, %269 ]
  %274 = phi i64 [ 0, %266 ], [ %275, %269 ]
  %275 = add nuw nsw i64 %274, 1
  %276 = shl nuw i64 1, %274
  %277 = and i64 %276, %42
  %278 = icmp eq i64 %277, 0
  br i1 %278, label %269, label %279
279:
  %280 = load i64, ptr %17, align 8
  %281 = shl i64 %274, 2
  %282 = add nuw nsw i64 %268, %281
  %283 = add i64 %282, %280
  %284 = inttoptr i64 %283 to ptr
  %285 = load i32, ptr %284, align 4
  %286 = inttoptr i64 %273 to ptr
  store i32 %285, ptr %286, align 4
  %287 = add nsw i64 %273, 4
  store i64 %287, ptr %258, align 8
  br label %269
288:
  store i64 0, ptr %7, align 8
  call fastcc void @6(ptr %7, i64 %1, i64 %259, i64 0)
  %289 = load i64, ptr %7, align 8
  %290 = load i64, ptr %258, align 8
  %291 = load i64, ptr %17, align 8
  %292 = shl nuw nsw i64 %211, 1
  %293 = add nsw i64 %291, %292
  %294 = inttoptr i64 %293 to ptr
  %295 = load i32, ptr %294, align 4
  %296 = lshr i32 %295, 1
  %297 = zext nneg i32 %296 to i64
  %298 = add nsw i64 %291, %32
  %299 = inttoptr i64 %298 to ptr
  %300 = load i32, ptr %299, align 4
  %301 = lshr i32 %300, 1
  %302 = icmp eq i32 %301, 0
  br i1 %302, label %241, label %303
303:
  %304 = zext nneg i32 %301 to i64
  %305 = add nuw nsw i64 %32, 8
  %306 = add nuw nsw i64 %292, 8
  br label %307
307:
  %308 = phi i64 [ 0, %303 ], [ %309, %245 ]
  %309 = add nuw nsw i64 %308, 1
  %310 = shl i64 %308, 2
  %311 = load i64, ptr %17, align 8
  %312 = add nuw nsw i64 %305, %310
  %313 = add i64 %312, %311
  %314 = inttoptr i64 %313 to ptr
  %315 = load i32, ptr %314, align 4
  %316 = zext i32 %315 to i64
  %317 = load i64, ptr %258, align 8
  %318 = shl nuw nsw i64 %316, 1
  %319 = add nsw i64 %318, %311
  %320 = inttoptr i64 %319 to ptr
  %321 = load i32, ptr %320, align 4
  %322 = lshr i32 %321, 1
  %323 = icmp eq i32 %322, 0
  br i1 %323, label %346, label %324
324:
  %325 = zext nneg i32 %322 to i64
  %326 = add nuw nsw i64 %318, 8
  br label %330
327:
  %328 = phi i64 [ %331, %330 ], [ %345, %337 ]
  %329 = icmp eq i64 %333, %325
  br i1 %329, label %346, label %330
330:
  %331 = phi i64 [ %317, %324 ], [ %328, %327 ]
  %332 = phi i64 [ 0, %324 ], [ %333, %327 ]
  %333 = add nuw nsw i64 %332, 1
  %334 = shl nuw i64 1, %332
  %335 = and i64 %334, %42
  %336 = icmp eq i64 %335, 0
  br i1 %336, label %327, label %337
337:
  %338 = load i64, ptr %17, align 8
  %339 = shl i64 %332, 2
  %340 = add nuw nsw i64 %326, %339
  %341 = add i64 %340, %338
  %342 = inttoptr i64 %341 to ptr
  %343 = load i32, ptr %342, align 4
  %344 = inttoptr i64 %331 to ptr
  store i32 %343, ptr %344, align 4
  %345 = add nsw i64 %331, 4
  store i64 %345, ptr %258, align 8
  br label %327
346:
  store i64 0, ptr %6, align 8
  call fastcc void @6(ptr %6, i64 %1, i64 %317, i64 %289)
  %347 = load i64, ptr %6, align 8
  %348 = add i64 %306, %311
  %349 = trunc i64 %347 to i32
  %350 = insertelement <8 x i32> poison, i32 %349, i64 0
  %351 = shufflevector <8 x i32> %350, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %352
352:
  %353 = phi i64 [ 0, %346 ], [ %367, %366 ]
  %354 = shl nsw i64 %353, 2
  %355 = add nsw i64 %348, %354
  %356 = inttoptr i64 %355 to ptr
  %357 = load <8 x i32>, ptr %356, align 4
  %358 = icmp eq <8 x i32> %357, %351
  %359 = bitcast <8 x i1> %358 to i8
  %360 = icmp eq i8 %359, 0
  br i1 %360, label %366, label %361
361:
  %362 = tail call i8 @llvm.cttz.i8(i8 %359, i1 true)
  %363 = zext nneg i8 %362 to i64
  %364 = or disjoint i64 %353, %363
  %365 = icmp samesign ult i64 %364, %297
  br i1 %365, label %237, label %245
366:
  %367 = add nuw nsw i64 %353, 8
  %368 = icmp samesign ult i64 %367, %297
  br i1 %368, label %352, label %245
369:
  %370 = load i64, ptr %17, align 8
  %371 = add i64 %370, 472
  %372 = inttoptr i64 %371 to ptr
  %373 = load i64, ptr %372, align 8
  %374 = add nsw i64 %373, -16
  %375 = and i64 %374, %220
  %376 = add nsw i64 %375, %58
  %377 = inttoptr i64 %376 to ptr
  store i64 %231, ptr %377, align 8
  %378 = add i64 %376, 8
  %379 = inttoptr i64 %378 to ptr
  store i64 %242, ptr %379, align 8
  br label %380
380:
  %381 = phi i64 [ %236, %233 ], [ %242, %241 ], [ %242, %369 ]
  %382 = shl i64 %381, 32
  %383 = or disjoint i64 %382, %210
  br label %384
384:
  %385 = phi i64 [ %383, %380 ], [ %207, %206 ], [ %388, %386 ], [ %40, %39 ]
  store i64 %385, ptr %0, align 8
  ret void
386:
  %387 = shl nuw i64 %3, 32
  %388 = or disjoint i64 %387, %2
  br label %384
}
define internal fastcc void @4(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = alloca i64, align 8
  %7 = alloca i64, align 8
  %8 = alloca i64, align 8
  %9 = alloca i64, align 8
  %10 = alloca i64, align 8
  %11 = alloca i64, align 8
  %12 = alloca i64, align 8
  %13 = alloca i64, align 8
  %14 = alloca i64, align 8
  %15 = alloca i64, align 8
  %16 = alloca i64, align 8
  %17 = alloca i64, align 8
  %18 = alloca i64, align 8
  %19 = alloca i64, align 8
  %20 = alloca i64, align 8
  %21 = alloca i64, align 8
  %22 = alloca i64, align 8
  store i64 0, ptr %22, align 8
  %23 = add i64 %1, 32
  %24 = inttoptr i64 %23 to ptr
  %25 = shl nsw i64 %3, 1
  %26 = load i64, ptr %24, align 8
  %27 = add nsw i64 %26, %25
  %28 = inttoptr i64 %27 to ptr
  %29 = load i32, ptr %28, align 4
  %30 = and i32 %29, -2
  %31 = icmp eq i32 %30, 2
  br i1 %31, label %2135, label %32
32:
  %33 = add i64 %26, 456
  %34 = inttoptr i64 %33 to ptr
  %35 = load i64, ptr %34, align 8
  %36 = icmp eq i64 %4, 0
  %37 = icmp eq i64 %35, 1
  %38 = select i1 %36, i1 %37, i1 false
  %39 = and i64 %2, 7
  %40 = icmp ne i64 %39, 4
  br i1 %40, label %1136, label %41
41:
  %42 = shl nuw nsw i64 %2, 1
  %43 = add nsw i64 %26, %42
  %44 = inttoptr i64 %43 to ptr
  %45 = load i32, ptr %44, align 4
  %46 = lshr i32 %45, 1
  %47 = icmp eq i32 %46, 0
  br i1 %47, label %1667, label %48
48:
  %49 = zext nneg i32 %46 to i64
  %50 = add i64 %43, 4
  %51 = inttoptr i64 %50 to ptr
  %52 = load i32, ptr %51, align 4
  %53 = zext i32 %52 to i64
  %54 = shl nuw nsw i64 %53, 1
  %55 = shl nuw nsw i64 %49, 2
  %56 = add i64 %26, 4
  %57 = add i64 %56, %55
  %58 = add i64 %57, %54
  %59 = inttoptr i64 %58 to ptr
  %60 = load i32, ptr %59, align 4
  %61 = and i32 %60, 3
  %62 = icmp eq i32 %61, 0
  %63 = select i1 %62, i1 true, i1 %38
  br i1 %63, label %1667, label %64
64:
  store i64 0, ptr %18, align 8
  %65 = or disjoint i64 %42, 4
  %66 = add i64 %26, %65
  %67 = inttoptr i64 %66 to ptr
  %68 = load i32, ptr %67, align 4
  %69 = zext i32 %68 to i64
  %70 = xor i64 %69, -7046029254386353131
  %71 = xor i64 %3, -2960836687051489901
  %72 = zext i64 %70 to i128
  %73 = zext i64 %71 to i128
  %74 = mul nuw i128 %72, %73
  %75 = lshr i128 %74, 64
  %76 = xor i128 %75, %74
  %77 = trunc i128 %76 to i64
  %78 = add i64 %26, 472
  %79 = inttoptr i64 %78 to ptr
  %80 = load i64, ptr %79, align 8
  %81 = add nsw i64 %1, 44802560
  %82 = add nsw i64 %80, -16
  %83 = and i64 %82, %77
  %84 = add nsw i64 %83, %81
  %85 = inttoptr i64 %84 to ptr
  %86 = load i64, ptr %85, align 8
  %87 = shl i64 %3, 32
  %88 = or disjoint i64 %87, %69
  %89 = icmp eq i64 %86, %88
  br i1 %89, label %583, label %589
90:
  %91 = phi i64 [ 0, %93 ], [ %540, %532 ]
  %92 = icmp eq i64 %1100, %1080
  br i1 %92, label %542, label %1097
93:
  %94 = icmp slt i64 %1098, 1
  br i1 %94, label %90, label %95
95:
  %96 = add i64 %1082, %1101
  %97 = inttoptr i64 %96 to ptr
  br label %1103
98:
  %99 = add i64 %1116, 4
  %100 = inttoptr i64 %99 to ptr
  %101 = load i32, ptr %100, align 4
  %102 = zext i32 %101 to i64
  %103 = shl nuw nsw i64 %102, 1
  %104 = shl i64 %147, 2
  %105 = add i64 %1114, 8
  %106 = add i64 %105, %104
  %107 = add i64 %106, %103
  %108 = inttoptr i64 %107 to ptr
  %109 = load i32, ptr %108, align 4
  br label %110
110:
  %111 = phi i32 [ %109, %98 ], [ %1113, %146 ]
  %112 = zext i32 %111 to i64
  %113 = add i64 %1114, %65
  %114 = inttoptr i64 %113 to ptr
  %115 = load i32, ptr %114, align 4
  %116 = zext i32 %115 to i64
  store i64 0, ptr %15, align 8
  call fastcc void @11(ptr %15, i64 %1, i64 %116, i64 %112)
  %117 = load i64, ptr %15, align 8
  %118 = tail call i64 @llvm.smax.i64(i64 %117, i64 0)
  %119 = load i64, ptr %24, align 8
  %120 = shl i64 %118, 2
  %121 = add i64 %1083, %119
  %122 = add i64 %121, %120
  %123 = inttoptr i64 %122 to ptr
  %124 = load i32, ptr %123, align 4
  %125 = zext i32 %124 to i64
  %126 = add i64 %119, 376
  %127 = inttoptr i64 %126 to ptr
  %128 = load i64, ptr %127, align 8
  %129 = icmp eq i64 %128, %1112
  br i1 %129, label %1124, label %149
130:
  %131 = phi i64 [ 0, %1103 ], [ %144, %143 ]
  %132 = shl nsw i64 %131, 2
  %133 = add nsw i64 %1117, %132
  %134 = inttoptr i64 %133 to ptr
  %135 = load <8 x i32>, ptr %134, align 4
  %136 = icmp eq <8 x i32> %135, %1123
  %137 = bitcast <8 x i1> %136 to i8
  %138 = icmp eq i8 %137, 0
  br i1 %138, label %143, label %139
139:
  %140 = tail call i8 @llvm.cttz.i8(i8 %137, i1 true)
  %141 = zext nneg i8 %140 to i64
  %142 = or disjoint i64 %131, %141
  br label %146
143:
  %144 = add nuw nsw i64 %131, 8
  %145 = icmp samesign ult i64 %144, %1121
  br i1 %145, label %130, label %146
146:
  %147 = phi i64 [ %142, %139 ], [ %144, %143 ]
  %148 = icmp slt i64 %147, %1121
  br i1 %148, label %98, label %110
149:
  %150 = and i64 %125, 3
  %151 = icmp eq i64 %150, 0
  br i1 %151, label %180, label %152
152:
  %153 = and i32 %124, 1
  %154 = icmp ne i32 %153, 0
  %155 = and i64 %125, 254
  %156 = icmp samesign ult i64 %155, 6
  %157 = select i1 %154, i1 true, i1 %156
  br i1 %157, label %1124, label %158
158:
  %159 = add nsw i64 %119, %1115
  %160 = add i64 %159, 4
  %161 = inttoptr i64 %160 to ptr
  %162 = load i32, ptr %161, align 4
  %163 = zext i32 %162 to i64
  %164 = shl nuw nsw i64 %163, 1
  %165 = add nsw i64 %164, %119
  %166 = add nsw i64 %165, 8
  %167 = inttoptr i64 %165 to ptr
  %168 = load i32, ptr %167, align 4
  %169 = lshr i32 %168, 1
  %170 = zext nneg i32 %169 to i64
  %171 = insertelement <8 x i32> poison, i32 %124, i64 0
  %172 = shufflevector <8 x i32> %171, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %204
173:
  %174 = add nsw i64 %159, 8
  %175 = shl i64 %221, 2
  %176 = add i64 %174, %175
  %177 = inttoptr i64 %176 to ptr
  %178 = load i32, ptr %177, align 4
  %179 = zext i32 %178 to i64
  br label %223
180:
  %181 = xor i64 %125, -7046029254386353131
  %182 = xor i64 %1112, -2960836687051489901
  %183 = zext i64 %181 to i128
  %184 = zext i64 %182 to i128
  %185 = mul nuw i128 %183, %184
  %186 = lshr i128 %185, 64
  %187 = xor i128 %186, %185
  %188 = trunc i128 %187 to i64
  %189 = add i64 %119, 464
  %190 = inttoptr i64 %189 to ptr
  %191 = load i64, ptr %190, align 8
  %192 = add nsw i64 %191, -16
  %193 = and i64 %192, %188
  %194 = add nsw i64 %1084, %193
  %195 = inttoptr i64 %194 to ptr
  %196 = load i64, ptr %195, align 8
  %197 = shl nuw i64 %1112, 32
  %198 = or disjoint i64 %197, %125
  %199 = icmp eq i64 %196, %198
  br i1 %199, label %200, label %226
200:
  %201 = add i64 %194, 8
  %202 = inttoptr i64 %201 to ptr
  %203 = load i64, ptr %202, align 8
  br label %223
204:
  %205 = phi i64 [ 0, %158 ], [ %218, %217 ]
  %206 = shl nsw i64 %205, 2
  %207 = add nsw i64 %166, %206
  %208 = inttoptr i64 %207 to ptr
  %209 = load <8 x i32>, ptr %208, align 4
  %210 = icmp eq <8 x i32> %209, %172
  %211 = bitcast <8 x i1> %210 to i8
  %212 = icmp eq i8 %211, 0
  br i1 %212, label %217, label %213
213:
  %214 = tail call i8 @llvm.cttz.i8(i8 %211, i1 true)
  %215 = zext nneg i8 %214 to i64
  %216 = or disjoint i64 %205, %215
  br label %220
217:
  %218 = add nuw nsw i64 %205, 8
  %219 = icmp samesign ult i64 %218, %170
  br i1 %219, label %204, label %220
220:
  %221 = phi i64 [ %216, %213 ], [ %218, %217 ]
  %222 = icmp slt i64 %221, %170
  br i1 %222, label %173, label %223
223:
  %224 = phi i64 [ %203, %200 ], [ %125, %220 ], [ %179, %173 ]
  %225 = icmp eq i64 %224, 0
  br i1 %225, label %226, label %1124
226:
  store i64 0, ptr %14, align 8
  call fastcc void @10(ptr %14, i64 %1, i64 %125, i64 %1112)
  %227 = load i64, ptr %14, align 8
  br label %1124
228:
  br i1 %36, label %529, label %229
229:
  %230 = load i64, ptr %1048, align 8
  %231 = icmp eq i64 %1125, %1105
  br i1 %231, label %232, label %233
232:
  store i64 %230, ptr %1048, align 8
  br label %532
233:
  %234 = phi i64 [ %426, %454 ], [ %230, %229 ]
  %235 = phi i64 [ %459, %454 ], [ %1125, %229 ]
  %236 = phi i64 [ %462, %454 ], [ %1105, %229 ]
  %237 = and i64 %236, 1
  %238 = and i64 %237, %235
  %239 = icmp eq i64 %238, 0
  br i1 %239, label %246, label %240
240:
  %241 = shl i64 %235, 32
  %242 = ashr i64 %241, 33
  %243 = shl i64 %236, 32
  %244 = ashr i64 %243, 33
  %245 = sub nsw i64 %242, %244
  br label %526
246:
  %247 = and i64 %235, 1
  %248 = icmp ne i64 %247, 0
  %249 = and i64 %235, 255
  %250 = icmp eq i64 %249, 10
  %251 = or i1 %248, %250
  %252 = and i64 %235, 2
  %253 = icmp eq i64 %252, 0
  %254 = and i64 %235, 4
  %255 = select i1 %253, i64 %254, i64 %249
  %256 = select i1 %251, i64 1, i64 %255
  %257 = icmp ne i64 %237, 0
  %258 = and i64 %236, 255
  %259 = icmp eq i64 %258, 10
  %260 = or i1 %257, %259
  %261 = and i64 %236, 2
  %262 = icmp eq i64 %261, 0
  %263 = and i64 %236, 4
  %264 = select i1 %262, i64 %263, i64 %258
  %265 = select i1 %260, i64 1, i64 %264
  %266 = icmp ne i64 %256, %265
  %267 = icmp eq i64 %256, 1
  %268 = or i1 %267, %266
  br i1 %268, label %269, label %320
269:
  %270 = icmp eq i64 %256, %265
  %271 = icmp eq i64 %256, 14
  %272 = or i1 %271, %270
  %273 = icmp eq i64 %265, 14
  %274 = or i1 %273, %272
  br i1 %274, label %277, label %275
275:
  %276 = or i64 %234, 1
  store i64 %276, ptr %1048, align 8
  br label %277
277:
  %278 = phi i64 [ %234, %269 ], [ %276, %275 ]
  br i1 %267, label %284, label %279
279:
  %280 = icmp samesign ult i64 %256, 7
  br i1 %280, label %281, label %284
281:
  %282 = getelementptr inbounds nuw i64, ptr @0, i64 %256
  %283 = load i64, ptr %282, align 8
  br label %284
284:
  %285 = phi i64 [ %283, %281 ], [ 2, %277 ], [ 0, %279 ]
  %286 = icmp eq i64 %265, 1
  br i1 %286, label %469, label %464
287:
  br i1 %267, label %293, label %288
288:
  %289 = icmp samesign ult i64 %256, 7
  br i1 %289, label %290, label %293
290:
  %291 = getelementptr inbounds nuw i64, ptr @0, i64 %256
  %292 = load i64, ptr %291, align 8
  br label %293
293:
  %294 = phi i64 [ %292, %290 ], [ 2, %287 ], [ 0, %288 ]
  br i1 %286, label %477, label %472
295:
  br i1 %267, label %317, label %320
296:
  %297 = shl i64 %235, 32
  %298 = ashr i64 %297, 33
  br label %318
299:
  %300 = ashr i64 %235, 32
  %301 = icmp eq i64 %300, 0
  br i1 %301, label %302, label %318
302:
  %303 = load i64, ptr %24, align 8
  %304 = add i64 %303, 200
  %305 = inttoptr i64 %304 to ptr
  %306 = load i64, ptr %305, align 8
  %307 = lshr i64 %235, 8
  %308 = xor i64 %307, -1
  %309 = shl nsw i64 %308, 3
  %310 = add i64 %306, %309
  %311 = inttoptr i64 %310 to ptr
  %312 = load i64, ptr %311, align 8
  %313 = add nsw i64 %312, 40
  %314 = inttoptr i64 %313 to ptr
  %315 = load i32, ptr %314, align 4
  %316 = sext i32 %315 to i64
  br label %318
317:
  br i1 %248, label %296, label %299
318:
  %319 = phi i64 [ %298, %296 ], [ %316, %302 ], [ %300, %299 ]
  br i1 %257, label %480, label %483
320:
  %321 = phi i64 [ %278, %295 ], [ %234, %246 ]
  br i1 %253, label %324, label %322
322:
  %323 = sub nsw i64 %235, %236
  br label %526
324:
  %325 = icmp eq i64 %256, 4
  %326 = load i64, ptr %24, align 8
  %327 = shl nsw i64 %235, 1
  br i1 %325, label %330, label %328
328:
  %329 = shl nsw i64 %236, 1
  br label %423
330:
  %331 = add i64 %326, 4
  %332 = add i64 %331, %327
  %333 = inttoptr i64 %332 to ptr
  %334 = load i32, ptr %333, align 4
  %335 = shl nsw i64 %236, 1
  %336 = add i64 %331, %335
  %337 = inttoptr i64 %336 to ptr
  %338 = load i32, ptr %337, align 4
  %339 = icmp eq i32 %334, %338
  br i1 %339, label %423, label %340
340:
  %341 = add nsw i64 %326, %327
  %342 = add i64 %341, 4
  %343 = inttoptr i64 %342 to ptr
  %344 = load i32, ptr %343, align 4
  %345 = zext i32 %344 to i64
  %346 = shl nuw nsw i64 %345, 1
  %347 = add nsw i64 %346, %326
  %348 = add i64 %347, 4
  %349 = inttoptr i64 %348 to ptr
  %350 = load i32, ptr %349, align 4
  %351 = add nsw i64 %326, %335
  %352 = add i64 %351, 4
  %353 = inttoptr i64 %352 to ptr
  %354 = load i32, ptr %353, align 4
  %355 = zext i32 %354 to i64
  %356 = shl nuw nsw i64 %355, 1
  %357 = add nsw i64 %356, %326
  %358 = add i64 %357, 4
  %359 = inttoptr i64 %358 to ptr
  %360 = load i32, ptr %359, align 4
  %361 = icmp eq i32 %360, 6
  %362 = icmp eq i32 %350, 6
  %363 = and i1 %362, %361
  br i1 %363, label %423, label %364
364:
  %365 = inttoptr i64 %357 to ptr
  %366 = load i32, ptr %365, align 4
  %367 = icmp ult i32 %366, 2
  br i1 %367, label %392, label %368
368:
  %369 = and i64 %235, 5
  %370 = icmp eq i64 %369, 4
  br i1 %370, label %371, label %385
371:
  %372 = inttoptr i64 %341 to ptr
  %373 = load i32, ptr %372, align 4
  %374 = and i32 %373, 1
  %375 = icmp eq i32 %374, 0
  br i1 %375, label %385, label %376
376:
  %377 = xor i32 %373, %366
  %378 = icmp ult i32 %377, 2
  br i1 %378, label %379, label %392
379:
  %380 = add nsw i64 %357, 8
  %381 = inttoptr i64 %380 to ptr
  %382 = load i32, ptr %381, align 4
  %383 = and i32 %382, 1
  %384 = icmp eq i32 %383, 0
  br i1 %384, label %420, label %392
385:
  %386 = add nsw i64 %347, 8
  %387 = inttoptr i64 %386 to ptr
  %388 = load i32, ptr %387, align 4
  %389 = and i32 %388, 255
  %390 = icmp ne i32 %389, 6
  %391 = or i1 %361, %390
  br i1 %391, label %392, label %420
392:
  %393 = inttoptr i64 %347 to ptr
  %394 = load i32, ptr %393, align 4
  %395 = icmp ult i32 %394, 2
  br i1 %395, label %423, label %396
396:
  %397 = and i64 %236, 7
  %398 = icmp eq i64 %397, 4
  br i1 %398, label %399, label %413
399:
  %400 = inttoptr i64 %351 to ptr
  %401 = load i32, ptr %400, align 4
  %402 = and i32 %401, 1
  %403 = icmp eq i32 %402, 0
  br i1 %403, label %413, label %404
404:
  %405 = xor i32 %401, %394
  %406 = icmp ult i32 %405, 2
  br i1 %406, label %407, label %423
407:
  %408 = add nsw i64 %347, 8
  %409 = inttoptr i64 %408 to ptr
  %410 = load i32, ptr %409, align 4
  %411 = and i32 %410, 1
  %412 = icmp eq i32 %411, 0
  br i1 %412, label %420, label %423
413:
  %414 = add nsw i64 %357, 8
  %415 = inttoptr i64 %414 to ptr
  %416 = load i32, ptr %415, align 4
  %417 = and i32 %416, 255
  %418 = icmp eq i32 %417, 6
  br i1 %418, label %419, label %423
419:
  br i1 %362, label %423, label %420
420:
  %421 = or i64 %321, 1
  store i64 %421, ptr %1048, align 8
  %422 = load i64, ptr %24, align 8
  br label %423
423:
  %424 = phi i64 [ %329, %328 ], [ %335, %413 ], [ %335, %392 ], [ %335, %404 ], [ %335, %340 ], [ %335, %419 ], [ %335, %420 ], [ %335, %330 ], [ %335, %407 ]
  %425 = phi i64 [ %326, %328 ], [ %326, %413 ], [ %326, %392 ], [ %326, %404 ], [ %326, %340 ], [ %326, %419 ], [ %422, %420 ], [ %326, %330 ], [ %326, %407 ]
  %426 = phi i64 [ %321, %328 ], [ %321, %413 ], [ %321, %392 ], [ %321, %404 ], [ %321, %340 ], [ %321, %419 ], [ %421, %420 ], [ %321, %330 ], [ %321, %407 ]
  %427 = phi i1 [ false, %328 ], [ true, %413 ], [ true, %392 ], [ true, %404 ], [ true, %340 ], [ true, %419 ], [ true, %420 ], [ false, %330 ], [ true, %407 ]
  %428 = add nsw i64 %425, %327
  %429 = inttoptr i64 %428 to ptr
  %430 = load i32, ptr %429, align 4
  %431 = lshr i32 %430, 1
  %432 = zext nneg i32 %431 to i64
  %433 = add nsw i64 %425, %424
  %434 = inttoptr i64 %433 to ptr
  %435 = load i32, ptr %434, align 4
  %436 = lshr i32 %435, 1
  %437 = icmp eq i32 %431, %436
  br i1 %437, label %441, label %438
438:
  %439 = zext nneg i32 %436 to i64
  %440 = sub nsw i64 %432, %439
  br label %526
441:
  br i1 %427, label %442, label %445
442:
  %443 = add i64 %428, 4
  %444 = add i64 %433, 4
  br label %454
445:
  %446 = add nsw i64 %428, 8
  %447 = add nsw i64 %433, 8
  br label %504
448:
  %449 = sub nsw i64 %235, %236
  br label %526
450:
  %451 = shl i64 %524, 2
  %452 = add i64 %451, %446
  %453 = add i64 %451, %447
  br label %454
454:
  %455 = phi i64 [ %444, %442 ], [ %453, %450 ]
  %456 = phi i64 [ %443, %442 ], [ %452, %450 ]
  %457 = inttoptr i64 %456 to ptr
  %458 = load i32, ptr %457, align 4
  %459 = zext i32 %458 to i64
  %460 = inttoptr i64 %455 to ptr
  %461 = load i32, ptr %460, align 4
  %462 = zext i32 %461 to i64
  %463 = icmp eq i32 %458, %461
  br i1 %463, label %232, label %233
464:
  %465 = icmp samesign ult i64 %265, 7
  br i1 %465, label %466, label %469
466:
  %467 = getelementptr inbounds nuw i64, ptr @0, i64 %265
  %468 = load i64, ptr %467, align 8
  br label %469
469:
  %470 = phi i64 [ %468, %466 ], [ 2, %284 ], [ 0, %464 ]
  %471 = icmp eq i64 %285, %470
  br i1 %471, label %295, label %287
472:
  %473 = icmp samesign ult i64 %265, 7
  br i1 %473, label %474, label %477
474:
  %475 = getelementptr inbounds nuw i64, ptr @1, i64 %265
  %476 = load i64, ptr %475, align 8
  br label %477
477:
  %478 = phi i64 [ %476, %474 ], [ -2, %293 ], [ 0, %472 ]
  %479 = add nsw i64 %478, %294
  br label %526
480:
  %481 = shl i64 %236, 32
  %482 = ashr i64 %481, 33
  br label %501
483:
  %484 = ashr i64 %236, 32
  %485 = icmp eq i64 %484, 0
  br i1 %485, label %486, label %501
486:
  %487 = load i64, ptr %24, align 8
  %488 = add i64 %487, 200
  %489 = inttoptr i64 %488 to ptr
  %490 = load i64, ptr %489, align 8
  %491 = lshr i64 %236, 8
  %492 = xor i64 %491, -1
  %493 = shl nsw i64 %492, 3
  %494 = add i64 %490, %493
  %495 = inttoptr i64 %494 to ptr
  %496 = load i64, ptr %495, align 8
  %497 = add nsw i64 %496, 40
  %498 = inttoptr i64 %497 to ptr
  %499 = load i32, ptr %498, align 4
  %500 = sext i32 %499 to i64
  br label %501
501:
  %502 = phi i64 [ %482, %480 ], [ %500, %486 ], [ %484, %483 ]
  %503 = sub nsw i64 %319, %502
  br label %526
504:
  %505 = phi i64 [ 0, %445 ], [ %521, %520 ]
  %506 = shl nsw i64 %505, 2
  %507 = add nsw i64 %506, %446
  %508 = add nsw i64 %506, %447
  %509 = inttoptr i64 %507 to ptr
  %510 = load <8 x i32>, ptr %509, align 4
  %511 = inttoptr i64 %508 to ptr
  %512 = load <8 x i32>, ptr %511, align 4
  %513 = icmp ne <8 x i32> %510, %512
  %514 = bitcast <8 x i1> %513 to i8
  %515 = icmp eq i8 %514, 0
  br i1 %515, label %520, label %516
516:
  %517 = tail call i8 @llvm.cttz.i8(i8 %514, i1 true)
  %518 = zext nneg i8 %517 to i64
  %519 = or disjoint i64 %505, %518
  br label %523
520:
  %521 = add nuw nsw i64 %505, 8
  %522 = icmp samesign ult i64 %521, %432
  br i1 %522, label %504, label %523
523:
  %524 = phi i64 [ %519, %516 ], [ %521, %520 ]
  %525 = icmp slt i64 %524, %432
  br i1 %525, label %450, label %448
526:
  %527 = phi i64 [ %245, %240 ], [ %479, %477 ], [ %503, %501 ], [ %323, %322 ], [ %440, %438 ], [ %449, %448 ]
  store i64 %230, ptr %1048, align 8
  %528 = icmp sgt i64 %527, -1
  br i1 %528, label %532, label %531
529:
  %530 = icmp slt i64 %1125, %1105
  br i1 %530, label %531, label %532
531:
  br label %532
532:
  %533 = phi i64 [ %1125, %531 ], [ %1105, %529 ], [ %1105, %526 ], [ %1105, %232 ]
  %534 = phi i64 [ 0, %531 ], [ %1104, %529 ], [ %1104, %526 ], [ %1104, %232 ]
  %535 = shl i64 %534, 2
  %536 = add i64 %535, %1058
  %537 = inttoptr i64 %536 to ptr
  store i32 %1111, ptr %537, align 4
  %538 = icmp eq i64 %1125, %533
  %539 = zext i1 %538 to i64
  %540 = add nsw i64 %534, %539
  %541 = icmp eq i64 %1107, %1098
  br i1 %541, label %90, label %1103
542:
  %543 = phi i64 [ 1, %1097 ], [ %91, %90 ]
  %544 = load i64, ptr %24, align 8
  br label %545
545:
  %546 = phi i64 [ %1073, %1070 ], [ %544, %542 ]
  %547 = phi i64 [ %1065, %1070 ], [ %543, %542 ]
  %548 = inttoptr i64 %1058 to ptr
  %549 = load i32, ptr %548, align 4
  %550 = zext i32 %549 to i64
  %551 = add i64 %546, 376
  %552 = inttoptr i64 %551 to ptr
  %553 = load i64, ptr %552, align 8
  %554 = icmp eq i64 %553, %550
  br i1 %554, label %1127, label %555
555:
  %556 = xor i64 %2, -7046029254386353131
  %557 = xor i64 %550, -2960836687051489901
  %558 = zext i64 %556 to i128
  %559 = zext i64 %557 to i128
  %560 = mul nuw i128 %559, %558
  %561 = lshr i128 %560, 64
  %562 = xor i128 %561, %560
  %563 = trunc i128 %562 to i64
  %564 = add i64 %546, 464
  %565 = inttoptr i64 %564 to ptr
  %566 = load i64, ptr %565, align 8
  %567 = add nsw i64 %1, 36413952
  %568 = add nsw i64 %566, -16
  %569 = and i64 %568, %563
  %570 = add nsw i64 %567, %569
  %571 = inttoptr i64 %570 to ptr
  %572 = load i64, ptr %571, align 8
  %573 = shl nuw i64 %550, 32
  %574 = or disjoint i64 %573, %2
  %575 = icmp eq i64 %572, %574
  br i1 %575, label %576, label %581
576:
  %577 = add i64 %570, 8
  %578 = inttoptr i64 %577 to ptr
  %579 = load i64, ptr %578, align 8
  %580 = icmp eq i64 %579, 0
  br i1 %580, label %581, label %1127
581:
  store i64 0, ptr %13, align 8
  call fastcc void @10(ptr %13, i64 %1, i64 %2, i64 %550)
  %582 = load i64, ptr %13, align 8
  br label %1127
583:
  %584 = add i64 %84, 8
  %585 = inttoptr i64 %584 to ptr
  %586 = load i64, ptr %585, align 8
  %587 = add i64 %1, 40
  %588 = inttoptr i64 %587 to ptr
  br label %1047
589:
  store i64 0, ptr %17, align 8
  %590 = add i64 %1, 48
  %591 = inttoptr i64 %590 to ptr
  %592 = load i64, ptr %591, align 8
  %593 = lshr i32 %29, 1
  %594 = icmp eq i32 %593, 0
  br i1 %594, label %930, label %595
595:
  %596 = zext nneg i32 %593 to i64
  %597 = add i64 %25, 8
  %598 = and i64 %69, 3
  %599 = icmp eq i64 %598, 0
  %600 = and i32 %68, 1
  %601 = icmp ne i32 %600, 0
  %602 = and i64 %69, 254
  %603 = icmp samesign ult i64 %602, 6
  %604 = select i1 %601, i1 true, i1 %603
  %605 = insertelement <8 x i32> poison, i32 %68, i64 0
  %606 = shufflevector <8 x i32> %605, <8 x i32> poison, <8 x i32> zeroinitializer
  %607 = add nsw i64 %1, 36413952
  %608 = add i64 %1, 40
  %609 = inttoptr i64 %608 to ptr
  br label %942
610:
  br i1 %36, label %911, label %611
611:
  %612 = load i64, ptr %609, align 8
  %613 = icmp eq i64 %1027, %943
  br i1 %613, label %614, label %615
614:
  store i64 %612, ptr %609, align 8
  br label %914
615:
  %616 = phi i64 [ %808, %836 ], [ %612, %611 ]
  %617 = phi i64 [ %841, %836 ], [ %943, %611 ]
  %618 = phi i64 [ %844, %836 ], [ %1027, %611 ]
  %619 = and i64 %618, 1
  %620 = and i64 %619, %617
  %621 = icmp eq i64 %620, 0
  br i1 %621, label %628, label %622
622:
  %623 = shl i64 %618, 32
  %624 = ashr i64 %623, 33
  %625 = shl i64 %617, 32
  %626 = ashr i64 %625, 33
  %627 = sub nsw i64 %624, %626
  br label %908
628:
  %629 = icmp ne i64 %619, 0
  %630 = and i64 %618, 255
  %631 = icmp eq i64 %630, 10
  %632 = or i1 %629, %631
  %633 = and i64 %618, 2
  %634 = icmp eq i64 %633, 0
  %635 = and i64 %618, 4
  %636 = select i1 %634, i64 %635, i64 %630
  %637 = select i1 %632, i64 1, i64 %636
  %638 = and i64 %617, 1
  %639 = icmp ne i64 %638, 0
  %640 = and i64 %617, 255
  %641 = icmp eq i64 %640, 10
  %642 = or i1 %639, %641
  %643 = and i64 %617, 2
  %644 = icmp eq i64 %643, 0
  %645 = and i64 %617, 4
  %646 = select i1 %644, i64 %645, i64 %640
  %647 = select i1 %642, i64 1, i64 %646
  %648 = icmp ne i64 %637, %647
  %649 = icmp eq i64 %637, 1
  %650 = or i1 %649, %648
  br i1 %650, label %651, label %702
651:
  %652 = icmp eq i64 %637, %647
  %653 = icmp eq i64 %637, 14
  %654 = or i1 %653, %652
  %655 = icmp eq i64 %647, 14
  %656 = or i1 %655, %654
  br i1 %656, label %659, label %657
657:
  %658 = or i64 %616, 1
  store i64 %658, ptr %609, align 8
  br label %659
659:
  %660 = phi i64 [ %616, %651 ], [ %658, %657 ]
  br i1 %649, label %666, label %661
661:
  %662 = icmp samesign ult i64 %637, 7
  br i1 %662, label %663, label %666
663:
  %664 = getelementptr inbounds nuw i64, ptr @0, i64 %637
  %665 = load i64, ptr %664, align 8
  br label %666
666:
  %667 = phi i64 [ %665, %663 ], [ 2, %659 ], [ 0, %661 ]
  %668 = icmp eq i64 %647, 1
  br i1 %668, label %851, label %846
669:
  br i1 %649, label %675, label %670
670:
  %671 = icmp samesign ult i64 %637, 7
  br i1 %671, label %672, label %675
672:
  %673 = getelementptr inbounds nuw i64, ptr @0, i64 %637
  %674 = load i64, ptr %673, align 8
  br label %675
675:
  %676 = phi i64 [ %674, %672 ], [ 2, %669 ], [ 0, %670 ]
  br i1 %668, label %859, label %854
677:
  br i1 %649, label %699, label %702
678:
  %679 = shl i64 %618, 32
  %680 = ashr i64 %679, 33
  br label %700
681:
  %682 = ashr i64 %618, 32
  %683 = icmp eq i64 %682, 0
  br i1 %683, label %684, label %700
684:
  %685 = load i64, ptr %24, align 8
  %686 = add i64 %685, 200
  %687 = inttoptr i64 %686 to ptr
  %688 = load i64, ptr %687, align 8
  %689 = lshr i64 %618, 8
  %690 = xor i64 %689, -1
  %691 = shl nsw i64 %690, 3
  %692 = add i64 %688, %691
  %693 = inttoptr i64 %692 to ptr
  %694 = load i64, ptr %693, align 8
  %695 = add nsw i64 %694, 40
  %696 = inttoptr i64 %695 to ptr
  %697 = load i32, ptr %696, align 4
  %698 = sext i32 %697 to i64
  br label %700
699:
  br i1 %629, label %678, label %681
700:
  %701 = phi i64 [ %680, %678 ], [ %698, %684 ], [ %682, %681 ]
  br i1 %639, label %862, label %865
702:
  %703 = phi i64 [ %660, %677 ], [ %616, %628 ]
  br i1 %634, label %706, label %704
704:
  %705 = sub nsw i64 %618, %617
  br label %908
706:
  %707 = icmp eq i64 %637, 4
  %708 = load i64, ptr %24, align 8
  %709 = shl nsw i64 %618, 1
  br i1 %707, label %712, label %710
710:
  %711 = shl nsw i64 %617, 1
  br label %805
712:
  %713 = add i64 %708, 4
  %714 = add i64 %713, %709
  %715 = inttoptr i64 %714 to ptr
  %716 = load i32, ptr %715, align 4
  %717 = shl nsw i64 %617, 1
  %718 = add i64 %713, %717
  %719 = inttoptr i64 %718 to ptr
  %720 = load i32, ptr %719, align 4
  %721 = icmp eq i32 %716, %720
  br i1 %721, label %805, label %722
722:
  %723 = add nsw i64 %708, %709
  %724 = add i64 %723, 4
  %725 = inttoptr i64 %724 to ptr
  %726 = load i32, ptr %725, align 4
  %727 = zext i32 %726 to i64
  %728 = shl nuw nsw i64 %727, 1
  %729 = add nsw i64 %728, %708
  %730 = add i64 %729, 4
  %731 = inttoptr i64 %730 to ptr
  %732 = load i32, ptr %731, align 4
  %733 = add nsw i64 %708, %717
  %734 = add i64 %733, 4
  %735 = inttoptr i64 %734 to ptr
  %736 = load i32, ptr %735, align 4
  %737 = zext i32 %736 to i64
  %738 = shl nuw nsw i64 %737, 1
  %739 = add nsw i64 %738, %708
  %740 = add i64 %739, 4
  %741 = inttoptr i64 %740 to ptr
  %742 = load i32, ptr %741, align 4
  %743 = icmp eq i32 %742, 6
  %744 = icmp eq i32 %732, 6
  %745 = and i1 %744, %743
  br i1 %745, label %805, label %746
746:
  %747 = inttoptr i64 %739 to ptr
  %748 = load i32, ptr %747, align 4
  %749 = icmp ult i32 %748, 2
  br i1 %749, label %774, label %750
750:
  %751 = and i64 %618, 5
  %752 = icmp eq i64 %751, 4
  br i1 %752, label %753, label %767
753:
  %754 = inttoptr i64 %723 to ptr
  %755 = load i32, ptr %754, align 4
  %756 = and i32 %755, 1
  %757 = icmp eq i32 %756, 0
  br i1 %757, label %767, label %758
758:
  %759 = xor i32 %755, %748
  %760 = icmp ult i32 %759, 2
  br i1 %760, label %761, label %774
761:
  %762 = add nsw i64 %739, 8
  %763 = inttoptr i64 %762 to ptr
  %764 = load i32, ptr %763, align 4
  %765 = and i32 %764, 1
  %766 = icmp eq i32 %765, 0
  br i1 %766, label %802, label %774
767:
  %768 = add nsw i64 %729, 8
  %769 = inttoptr i64 %768 to ptr
  %770 = load i32, ptr %769, align 4
  %771 = and i32 %770, 255
  %772 = icmp ne i32 %771, 6
  %773 = or i1 %743, %772
  br i1 %773, label %774, label %802
774:
  %775 = inttoptr i64 %729 to ptr
  %776 = load i32, ptr %775, align 4
  %777 = icmp ult i32 %776, 2
  br i1 %777, label %805, label %778
778:
  %779 = and i64 %617, 7
  %780 = icmp eq i64 %779, 4
  br i1 %780, label %781, label %795
781:
  %782 = inttoptr i64 %733 to ptr
  %783 = load i32, ptr %782, align 4
  %784 = and i32 %783, 1
  %785 = icmp eq i32 %784, 0
  br i1 %785, label %795, label %786
786:
  %787 = xor i32 %783, %776
  %788 = icmp ult i32 %787, 2
  br i1 %788, label %789, label %805
789:
  %790 = add nsw i64 %729, 8
  %791 = inttoptr i64 %790 to ptr
  %792 = load i32, ptr %791, align 4
  %793 = and i32 %792, 1
  %794 = icmp eq i32 %793, 0
  br i1 %794, label %802, label %805
795:
  %796 = add nsw i64 %739, 8
  %797 = inttoptr i64 %796 to ptr
  %798 = load i32, ptr %797, align 4
  %799 = and i32 %798, 255
  %800 = icmp eq i32 %799, 6
  br i1 %800, label %801, label %805
801:
  br i1 %744, label %805, label %802
802:
  %803 = or i64 %703, 1
  store i64 %803, ptr %609, align 8
  %804 = load i64, ptr %24, align 8
  br label %805
805:
  %806 = phi i64 [ %711, %710 ], [ %717, %795 ], [ %717, %774 ], [ %717, %786 ], [ %717, %722 ], [ %717, %801 ], [ %717, %802 ], [ %717, %712 ], [ %717, %789 ]
  %807 = phi i64 [ %708, %710 ], [ %708, %795 ], [ %708, %774 ], [ %708, %786 ], [ %708, %722 ], [ %708, %801 ], [ %804, %802 ], [ %708, %712 ], [ %708, %789 ]
  %808 = phi i64 [ %703, %710 ], [ %703, %795 ], [ %703, %774 ], [ %703, %786 ], [ %703, %722 ], [ %703, %801 ], [ %803, %802 ], [ %703, %712 ], [ %703, %789 ]
  %809 = phi i1 [ false, %710 ], [ true, %795 ], [ true, %774 ], [ true, %786 ], [ true, %722 ], [ true, %801 ], [ true, %802 ], [ false, %712 ], [ true, %789 ]
  %810 = add nsw i64 %807, %709
  %811 = inttoptr i64 %810 to ptr
  %812 = load i32, ptr %811, align 4
  %813 = lshr i32 %812, 1
  %814 = zext nneg i32 %813 to i64
  %815 = add nsw i64 %807, %806
  %816 = inttoptr i64 %815 to ptr
  %817 = load i32, ptr %816, align 4
  %818 = lshr i32 %817, 1
  %819 = icmp eq i32 %813, %818
  br i1 %819, label %823, label %820
820:
  %821 = zext nneg i32 %818 to i64
  %822 = sub nsw i64 %814, %821
  br label %908
823:
  br i1 %809, label %824, label %827
824:
  %825 = add i64 %810, 4
  %826 = add i64 %815, 4
  br label %836
827:
  %828 = add nsw i64 %810, 8
  %829 = add nsw i64 %815, 8
  br label %886
830:
  %831 = sub nsw i64 %618, %617
  br label %908
832:
  %833 = shl i64 %906, 2
  %834 = add i64 %833, %828
  %835 = add i64 %833, %829
  br label %836
836:
  %837 = phi i64 [ %825, %824 ], [ %834, %832 ]
  %838 = phi i64 [ %826, %824 ], [ %835, %832 ]
  %839 = inttoptr i64 %838 to ptr
  %840 = load i32, ptr %839, align 4
  %841 = zext i32 %840 to i64
  %842 = inttoptr i64 %837 to ptr
  %843 = load i32, ptr %842, align 4
  %844 = zext i32 %843 to i64
  %845 = icmp eq i32 %843, %840
  br i1 %845, label %614, label %615
846:
  %847 = icmp samesign ult i64 %647, 7
  br i1 %847, label %848, label %851
848:
  %849 = getelementptr inbounds nuw i64, ptr @0, i64 %647
  %850 = load i64, ptr %849, align 8
  br label %851
851:
  %852 = phi i64 [ %850, %848 ], [ 2, %666 ], [ 0, %846 ]
  %853 = icmp eq i64 %667, %852
  br i1 %853, label %677, label %669
854:
  %855 = icmp samesign ult i64 %647, 7
  br i1 %855, label %856, label %859
856:
  %857 = getelementptr inbounds nuw i64, ptr @1, i64 %647
  %858 = load i64, ptr %857, align 8
  br label %859
859:
  %860 = phi i64 [ %858, %856 ], [ -2, %675 ], [ 0, %854 ]
  %861 = add nsw i64 %860, %676
  br label %908
862:
  %863 = shl i64 %617, 32
  %864 = ashr i64 %863, 33
  br label %883
865:
  %866 = ashr i64 %617, 32
  %867 = icmp eq i64 %866, 0
  br i1 %867, label %868, label %883
868:
  %869 = load i64, ptr %24, align 8
  %870 = add i64 %869, 200
  %871 = inttoptr i64 %870 to ptr
  %872 = load i64, ptr %871, align 8
  %873 = lshr i64 %617, 8
  %874 = xor i64 %873, -1
  %875 = shl nsw i64 %874, 3
  %876 = add i64 %872, %875
  %877 = inttoptr i64 %876 to ptr
  %878 = load i64, ptr %877, align 8
  %879 = add nsw i64 %878, 40
  %880 = inttoptr i64 %879 to ptr
  %881 = load i32, ptr %880, align 4
  %882 = sext i32 %881 to i64
  br label %883
883:
  %884 = phi i64 [ %864, %862 ], [ %882, %868 ], [ %866, %865 ]
  %885 = sub nsw i64 %701, %884
  br label %908
886:
  %887 = phi i64 [ 0, %827 ], [ %903, %902 ]
  %888 = shl nsw i64 %887, 2
  %889 = add nsw i64 %888, %828
  %890 = add nsw i64 %888, %829
  %891 = inttoptr i64 %889 to ptr
  %892 = load <8 x i32>, ptr %891, align 4
  %893 = inttoptr i64 %890 to ptr
  %894 = load <8 x i32>, ptr %893, align 4
  %895 = icmp ne <8 x i32> %892, %894
  %896 = bitcast <8 x i1> %895 to i8
  %897 = icmp eq i8 %896, 0
  br i1 %897, label %902, label %898
898:
  %899 = tail call i8 @llvm.cttz.i8(i8 %896, i1 true)
  %900 = zext nneg i8 %899 to i64
  %901 = or disjoint i64 %887, %900
  br label %905
902:
  %903 = add nuw nsw i64 %887, 8
  %904 = icmp samesign ult i64 %903, %814
  br i1 %904, label %886, label %905
905:
  %906 = phi i64 [ %901, %898 ], [ %903, %902 ]
  %907 = icmp slt i64 %906, %814
  br i1 %907, label %832, label %830
908:
  %909 = phi i64 [ %627, %622 ], [ %861, %859 ], [ %885, %883 ], [ %705, %704 ], [ %822, %820 ], [ %831, %830 ]
  store i64 %612, ptr %609, align 8
  %910 = icmp sgt i64 %909, -1
  br i1 %910, label %914, label %913
911:
  %912 = icmp slt i64 %1027, %943
  br i1 %912, label %913, label %914
913:
  store i64 %592, ptr %591, align 8
  br label %914
914:
  %915 = phi i64 [ %1027, %913 ], [ %943, %911 ], [ %943, %908 ], [ %943, %614 ]
  %916 = icmp eq i64 %1027, %915
  br i1 %916, label %917, label %940
917:
  %918 = load i64, ptr %591, align 8
  %919 = inttoptr i64 %918 to ptr
  store i32 %951, ptr %919, align 4
  %920 = add nsw i64 %918, 4
  store i64 %920, ptr %591, align 8
  br label %940
921:
  %922 = load i64, ptr %591, align 8
  %923 = load i64, ptr %24, align 8
  %924 = add nsw i64 %923, %25
  %925 = inttoptr i64 %924 to ptr
  %926 = load i32, ptr %925, align 4
  %927 = lshr i32 %926, 1
  %928 = zext nneg i32 %927 to i64
  %929 = shl nuw nsw i64 %928, 2
  br label %930
930:
  %931 = phi i64 [ %929, %921 ], [ 0, %589 ]
  %932 = phi i64 [ %922, %921 ], [ %592, %589 ]
  %933 = phi i64 [ %915, %921 ], [ 0, %589 ]
  %934 = sub nsw i64 %932, %592
  %935 = icmp eq i64 %934, %931
  br i1 %935, label %936, label %937
936:
  store i64 %592, ptr %591, align 8
  br label %1029
937:
  store i64 0, ptr %17, align 8
  call fastcc void @6(ptr %17, i64 %1, i64 %592, i64 0)
  %938 = load i64, ptr %17, align 8
  %939 = shl i64 %938, 32
  br label %1029
940:
  %941 = icmp eq i64 %945, %596
  br i1 %941, label %921, label %942
942:
  %943 = phi i64 [ 0, %595 ], [ %915, %940 ]
  %944 = phi i64 [ 0, %595 ], [ %945, %940 ]
  %945 = add nuw nsw i64 %944, 1
  %946 = load i64, ptr %24, align 8
  %947 = shl i64 %944, 2
  %948 = add i64 %597, %947
  %949 = add i64 %948, %946
  %950 = inttoptr i64 %949 to ptr
  %951 = load i32, ptr %950, align 4
  %952 = zext i32 %951 to i64
  store i64 0, ptr %16, align 8
  %953 = add i64 %946, 376
  %954 = inttoptr i64 %953 to ptr
  %955 = load i64, ptr %954, align 8
  %956 = icmp eq i64 %955, %952
  br i1 %956, label %1026, label %957
957:
  br i1 %599, label %980, label %958
958:
  br i1 %604, label %1026, label %959
959:
  %960 = shl nuw nsw i64 %952, 1
  %961 = add nsw i64 %960, %946
  %962 = add i64 %961, 4
  %963 = inttoptr i64 %962 to ptr
  %964 = load i32, ptr %963, align 4
  %965 = zext i32 %964 to i64
  %966 = shl nuw nsw i64 %965, 1
  %967 = add nsw i64 %966, %946
  %968 = add nsw i64 %967, 8
  %969 = inttoptr i64 %967 to ptr
  %970 = load i32, ptr %969, align 4
  %971 = lshr i32 %970, 1
  %972 = zext nneg i32 %971 to i64
  br label %1002
973:
  %974 = add nsw i64 %961, 8
  %975 = shl i64 %1019, 2
  %976 = add i64 %974, %975
  %977 = inttoptr i64 %976 to ptr
  %978 = load i32, ptr %977, align 4
  %979 = zext i32 %978 to i64
  br label %1021
980:
  %981 = xor i64 %952, -2960836687051489901
  %982 = zext i64 %981 to i128
  %983 = mul nuw i128 %982, %72
  %984 = lshr i128 %983, 64
  %985 = xor i128 %984, %983
  %986 = trunc i128 %985 to i64
  %987 = add i64 %946, 464
  %988 = inttoptr i64 %987 to ptr
  %989 = load i64, ptr %988, align 8
  %990 = add nsw i64 %989, -16
  %991 = and i64 %990, %986
  %992 = add nsw i64 %607, %991
  %993 = inttoptr i64 %992 to ptr
  %994 = load i64, ptr %993, align 8
  %995 = shl nuw i64 %952, 32
  %996 = or disjoint i64 %995, %69
  %997 = icmp eq i64 %994, %996
  br i1 %997, label %998, label %1024
998:
  %999 = add i64 %992, 8
  %1000 = inttoptr i64 %999 to ptr
  %1001 = load i64, ptr %1000, align 8
  br label %1021
1002:
  %1003 = phi i64 [ 0, %959 ], [ %1016, %1015 ]
  %1004 = shl nsw i64 %1003, 2
  %1005 = add nsw i64 %968, %1004
  %1006 = inttoptr i64 %1005 to ptr
  %1007 = load <8 x i32>, ptr %1006, align 4
  %1008 = icmp eq <8 x i32> %1007, %606
  %1009 = bitcast <8 x i1> %1008 to i8
  %1010 = icmp eq i8 %1009, 0
  br i1 %1010, label %1015, label %1011
1011:
  %1012 = tail call i8 @llvm.cttz.i8(i8 %1009, i1 true)
  %1013 = zext nneg i8 %1012 to i64
  %1014 = or disjoint i64 %1003, %1013
  br label %1018
1015:
  %1016 = add nuw nsw i64 %1003, 8
  %1017 = icmp samesign ult i64 %1016, %972
  br i1 %1017, label %1002, label %1018
1018:
  %1019 = phi i64 [ %1014, %1011 ], [ %1016, %1015 ]
  %1020 = icmp slt i64 %1019, %972
  br i1 %1020, label %973, label %1021
1021:
  %1022 = phi i64 [ %1001, %998 ], [ %69, %1018 ], [ %979, %973 ]
  %1023 = icmp eq i64 %1022, 0
  br i1 %1023, label %1024, label %1026
1024:
  call fastcc void @10(ptr %16, i64 %1, i64 %69, i64 %952)
  %1025 = load i64, ptr %16, align 8
  br label %1026
1026:
  %1027 = phi i64 [ %69, %942 ], [ %1022, %1021 ], [ %1025, %1024 ], [ %69, %958 ]
  %1028 = icmp eq i64 %944, 0
  br i1 %1028, label %913, label %610
1029:
  %1030 = phi i64 [ %939, %937 ], [ %87, %936 ]
  %1031 = add i64 %1, 40
  %1032 = inttoptr i64 %1031 to ptr
  %1033 = load i64, ptr %1032, align 8
  %1034 = icmp eq i64 %1033, 0
  br i1 %1034, label %1035, label %1134
1035:
  %1036 = or i64 %1030, %933
  %1037 = load i64, ptr %24, align 8
  %1038 = add i64 %1037, 472
  %1039 = inttoptr i64 %1038 to ptr
  %1040 = load i64, ptr %1039, align 8
  %1041 = add nsw i64 %1040, -16
  %1042 = and i64 %1041, %77
  %1043 = add nsw i64 %1042, %81
  %1044 = inttoptr i64 %1043 to ptr
  store i64 %88, ptr %1044, align 8
  %1045 = add i64 %1043, 8
  %1046 = inttoptr i64 %1045 to ptr
  store i64 %1036, ptr %1046, align 8
  br label %1047
1047:
  %1048 = phi ptr [ %1032, %1035 ], [ %588, %583 ]
  %1049 = phi i64 [ %1036, %1035 ], [ %586, %583 ]
  %1050 = load i64, ptr %1048, align 8
  %1051 = icmp eq i64 %1050, 0
  br i1 %1051, label %1052, label %1134
1052:
  %1053 = load i64, ptr %24, align 8
  %1054 = shl i64 %1049, 1
  %1055 = and i64 %1054, 8589934590
  %1056 = add i64 %1, 48
  %1057 = inttoptr i64 %1056 to ptr
  %1058 = load i64, ptr %1057, align 8
  %1059 = lshr i64 %1049, 31
  %1060 = and i64 %1059, 8589934590
  %1061 = add nsw i64 %1053, %1060
  %1062 = inttoptr i64 %1061 to ptr
  %1063 = load i32, ptr %1062, align 4
  %1064 = lshr i32 %1063, 1
  %1065 = zext nneg i32 %1064 to i64
  %1066 = add nsw i64 %1061, 8
  %1067 = add nuw nsw i64 %1065, 7
  %1068 = lshr i64 %1067, 3
  %1069 = icmp eq i64 %1068, 0
  br i1 %1069, label %1070, label %1085
1070:
  %1071 = shl nuw nsw i64 %1065, 2
  %1072 = add nsw i64 %1071, %1058
  store i64 %1072, ptr %1057, align 8
  %1073 = load i64, ptr %24, align 8
  %1074 = add nsw i64 %1073, %42
  %1075 = inttoptr i64 %1074 to ptr
  %1076 = load i32, ptr %1075, align 4
  %1077 = lshr i32 %1076, 1
  %1078 = icmp eq i32 %1077, 0
  br i1 %1078, label %545, label %1079
1079:
  %1080 = zext nneg i32 %1077 to i64
  %1081 = add nuw nsw i64 %1055, 8
  %1082 = add i64 %1081, %1053
  %1083 = add nuw nsw i64 %42, 8
  %1084 = add nsw i64 %1, 36413952
  br label %1097
1085:
  %1086 = phi i64 [ %1088, %1085 ], [ %1068, %1052 ]
  %1087 = phi i64 [ %1089, %1085 ], [ 0, %1052 ]
  %1088 = add nsw i64 %1086, -1
  %1089 = add nuw nsw i64 %1087, 8
  %1090 = shl nsw i64 %1087, 2
  %1091 = add nsw i64 %1066, %1090
  %1092 = add nsw i64 %1090, %1058
  %1093 = inttoptr i64 %1091 to ptr
  %1094 = load <8 x i32>, ptr %1093, align 4
  %1095 = inttoptr i64 %1092 to ptr
  store <8 x i32> %1094, ptr %1095, align 4
  %1096 = icmp samesign ugt i64 %1086, 1
  br i1 %1096, label %1085, label %1070
1097:
  %1098 = phi i64 [ %1065, %1079 ], [ %91, %90 ]
  %1099 = phi i64 [ 0, %1079 ], [ %1100, %90 ]
  %1100 = add nuw nsw i64 %1099, 1
  %1101 = shl i64 %1099, 2
  %1102 = icmp eq i64 %1098, 1
  br i1 %1102, label %542, label %93
1103:
  %1104 = phi i64 [ 0, %95 ], [ %540, %532 ]
  %1105 = phi i64 [ 0, %95 ], [ %533, %532 ]
  %1106 = phi i64 [ 0, %95 ], [ %1107, %532 ]
  %1107 = add nuw nsw i64 %1106, 1
  %1108 = shl i64 %1106, 2
  %1109 = add i64 %1108, %1058
  %1110 = inttoptr i64 %1109 to ptr
  %1111 = load i32, ptr %1110, align 4
  %1112 = zext i32 %1111 to i64
  %1113 = load i32, ptr %97, align 4
  %1114 = load i64, ptr %24, align 8
  %1115 = shl nuw nsw i64 %1112, 1
  %1116 = add nsw i64 %1114, %1115
  %1117 = add nsw i64 %1116, 8
  %1118 = inttoptr i64 %1116 to ptr
  %1119 = load i32, ptr %1118, align 4
  %1120 = lshr i32 %1119, 1
  %1121 = zext nneg i32 %1120 to i64
  %1122 = insertelement <8 x i32> poison, i32 %1113, i64 0
  %1123 = shufflevector <8 x i32> %1122, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %130
1124:
  %1125 = phi i64 [ %125, %110 ], [ %224, %223 ], [ %227, %226 ], [ %125, %152 ]
  %1126 = icmp eq i64 %1106, 0
  br i1 %1126, label %531, label %228
1127:
  %1128 = phi i64 [ %2, %545 ], [ %579, %576 ], [ %582, %581 ]
  %1129 = shl nsw i64 %547, 2
  %1130 = add nsw i64 %1129, %1058
  store i64 %1130, ptr %1057, align 8
  store i64 0, ptr %18, align 8
  call fastcc void @6(ptr %18, i64 %1, i64 %1058, i64 0)
  %1131 = load i64, ptr %18, align 8
  %1132 = shl i64 %1131, 32
  %1133 = or i64 %1132, %1128
  br label %1134
1134:
  %1135 = phi i64 [ %1133, %1127 ], [ 0, %1047 ], [ 0, %1029 ]
  br label %2133
1136:
  %1137 = icmp eq i64 %39, 0
  %1138 = or i64 %4, %39
  %1139 = or i64 %1138, %35
  %1140 = icmp eq i64 %1139, 0
  br i1 %1140, label %1141, label %1667
1141:
  %1142 = shl nuw nsw i64 %2, 1
  %1143 = add nsw i64 %26, %1142
  %1144 = add nsw i64 %1143, 8
  %1145 = inttoptr i64 %1143 to ptr
  %1146 = load i32, ptr %1145, align 4
  %1147 = lshr i32 %1146, 1
  %1148 = zext nneg i32 %1147 to i64
  %1149 = add i64 %1, 48
  %1150 = inttoptr i64 %1149 to ptr
  %1151 = load i64, ptr %1150, align 8
  %1152 = lshr i32 %29, 1
  %1153 = icmp eq i32 %1152, 0
  br i1 %1153, label %1248, label %1154
1154:
  %1155 = zext nneg i32 %1152 to i64
  %1156 = add i64 %25, 8
  %1157 = icmp eq i32 %1147, 0
  %1158 = add nsw i64 %1, 36413952
  br label %1415
1159:
  %1160 = and i64 %1439, 3
  %1161 = icmp eq i64 %1160, 0
  br i1 %1161, label %1190, label %1162
1162:
  %1163 = and i32 %1438, 1
  %1164 = icmp ne i32 %1163, 0
  %1165 = and i64 %1439, 254
  %1166 = icmp samesign ult i64 %1165, 6
  %1167 = select i1 %1164, i1 true, i1 %1166
  br i1 %1167, label %1445, label %1168
1168:
  %1169 = add nsw i64 %1440, %1427
  %1170 = add i64 %1169, 4
  %1171 = inttoptr i64 %1170 to ptr
  %1172 = load i32, ptr %1171, align 4
  %1173 = zext i32 %1172 to i64
  %1174 = shl nuw nsw i64 %1173, 1
  %1175 = add nsw i64 %1174, %1440
  %1176 = add nsw i64 %1175, 8
  %1177 = inttoptr i64 %1175 to ptr
  %1178 = load i32, ptr %1177, align 4
  %1179 = lshr i32 %1178, 1
  %1180 = zext nneg i32 %1179 to i64
  %1181 = insertelement <8 x i32> poison, i32 %1438, i64 0
  %1182 = shufflevector <8 x i32> %1181, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %1211
1183:
  %1184 = add nsw i64 %1169, 8
  %1185 = shl i64 %1228, 2
  %1186 = add i64 %1184, %1185
  %1187 = inttoptr i64 %1186 to ptr
  %1188 = load i32, ptr %1187, align 4
  %1189 = zext i32 %1188 to i64
  br label %1230
1190:
  %1191 = xor i64 %1439, -7046029254386353131
  %1192 = zext i64 %1191 to i128
  %1193 = mul nuw i128 %1192, %1429
  %1194 = lshr i128 %1193, 64
  %1195 = xor i128 %1194, %1193
  %1196 = trunc i128 %1195 to i64
  %1197 = add i64 %1440, 464
  %1198 = inttoptr i64 %1197 to ptr
  %1199 = load i64, ptr %1198, align 8
  %1200 = add nsw i64 %1199, -16
  %1201 = and i64 %1200, %1196
  %1202 = add nsw i64 %1158, %1201
  %1203 = inttoptr i64 %1202 to ptr
  %1204 = load i64, ptr %1203, align 8
  %1205 = or disjoint i64 %1430, %1439
  %1206 = icmp eq i64 %1204, %1205
  br i1 %1206, label %1207, label %1233
1207:
  %1208 = add i64 %1202, 8
  %1209 = inttoptr i64 %1208 to ptr
  %1210 = load i64, ptr %1209, align 8
  br label %1230
1211:
  %1212 = phi i64 [ 0, %1168 ], [ %1225, %1224 ]
  %1213 = shl nsw i64 %1212, 2
  %1214 = add nsw i64 %1176, %1213
  %1215 = inttoptr i64 %1214 to ptr
  %1216 = load <8 x i32>, ptr %1215, align 4
  %1217 = icmp eq <8 x i32> %1216, %1182
  %1218 = bitcast <8 x i1> %1217 to i8
  %1219 = icmp eq i8 %1218, 0
  br i1 %1219, label %1224, label %1220
1220:
  %1221 = tail call i8 @llvm.cttz.i8(i8 %1218, i1 true)
  %1222 = zext nneg i8 %1221 to i64
  %1223 = or disjoint i64 %1212, %1222
  br label %1227
1224:
  %1225 = add nuw nsw i64 %1212, 8
  %1226 = icmp samesign ult i64 %1225, %1180
  br i1 %1226, label %1211, label %1227
1227:
  %1228 = phi i64 [ %1223, %1220 ], [ %1225, %1224 ]
  %1229 = icmp slt i64 %1228, %1180
  br i1 %1229, label %1183, label %1230
1230:
  %1231 = phi i64 [ %1210, %1207 ], [ %1439, %1227 ], [ %1189, %1183 ]
  %1232 = icmp eq i64 %1231, 0
  br i1 %1232, label %1233, label %1445
1233:
  store i64 0, ptr %10, align 8
  call fastcc void @10(ptr %10, i64 %1, i64 %1439, i64 %1425)
  %1234 = load i64, ptr %10, align 8
  br label %1445
1235:
  %1236 = phi i64 [ 0, %1415 ], [ %1455, %1445 ]
  %1237 = icmp eq i64 %1417, 0
  %1238 = icmp slt i64 %1236, %1416
  %1239 = select i1 %1237, i1 true, i1 %1238
  br i1 %1239, label %1240, label %1241
1240:
  store i64 %1151, ptr %1150, align 8
  br label %1241
1241:
  %1242 = phi i64 [ %1236, %1240 ], [ %1416, %1235 ]
  %1243 = icmp eq i64 %1236, %1242
  br i1 %1243, label %1244, label %1413
1244:
  %1245 = load i64, ptr %1150, align 8
  %1246 = inttoptr i64 %1245 to ptr
  store i32 %1424, ptr %1246, align 4
  %1247 = add nsw i64 %1245, 4
  store i64 %1247, ptr %1150, align 8
  br label %1413
1248:
  store i64 0, ptr %11, align 8
  call fastcc void @6(ptr %11, i64 %1, i64 %1151, i64 0)
  %1249 = load i64, ptr %11, align 8
  %1250 = add i64 %1, 40
  %1251 = inttoptr i64 %1250 to ptr
  %1252 = load i64, ptr %1251, align 8
  %1253 = icmp eq i64 %1252, 0
  br i1 %1253, label %1254, label %1665
1254:
  %1255 = shl nsw i64 %1249, 1
  %1256 = load i64, ptr %24, align 8
  %1257 = add i64 %1255, 8
  %1258 = add i64 %1256, %1257
  %1259 = inttoptr i64 %1258 to ptr
  %1260 = load i32, ptr %1259, align 4
  %1261 = zext i32 %1260 to i64
  %1262 = add i64 %1256, 376
  %1263 = inttoptr i64 %1262 to ptr
  %1264 = load i64, ptr %1263, align 8
  %1265 = icmp eq i64 %1264, %1261
  br i1 %1265, label %1540, label %1457
1266:
  %1267 = icmp eq i64 %1556, %1550
  br i1 %1267, label %1662, label %1555
1268:
  %1269 = icmp eq i64 %1563, %1148
  br i1 %1269, label %1266, label %1561
1270:
  %1271 = load i64, ptr %1150, align 8
  %1272 = load i64, ptr %24, align 8
  %1273 = add nsw i64 %1272, %1255
  %1274 = inttoptr i64 %1273 to ptr
  %1275 = load i32, ptr %1274, align 4
  %1276 = lshr i32 %1275, 1
  %1277 = icmp eq i32 %1276, 0
  br i1 %1277, label %1309, label %1278
1278:
  %1279 = zext nneg i32 %1276 to i64
  %1280 = and i64 %2, 3
  %1281 = icmp eq i64 %1280, 0
  %1282 = and i64 %2, 1
  %1283 = icmp ne i64 %1282, 0
  %1284 = and i64 %2, 254
  %1285 = icmp samesign ult i64 %1284, 6
  %1286 = select i1 %1283, i1 true, i1 %1285
  %1287 = trunc nuw i64 %2 to i32
  %1288 = insertelement <8 x i32> poison, i32 %1287, i64 0
  %1289 = shufflevector <8 x i32> %1288, <8 x i32> poison, <8 x i32> zeroinitializer
  %1290 = xor i64 %2, -7046029254386353131
  %1291 = zext i64 %1290 to i128
  br label %1320
1292:
  store i64 %1271, ptr %1150, align 8
  br label %1293
1293:
  %1294 = phi i64 [ %1405, %1292 ], [ %1321, %1404 ]
  %1295 = icmp eq i64 %1405, %1294
  br i1 %1295, label %1296, label %1318
1296:
  %1297 = load i64, ptr %1150, align 8
  %1298 = inttoptr i64 %1297 to ptr
  store i32 %1329, ptr %1298, align 4
  %1299 = add nsw i64 %1297, 4
  store i64 %1299, ptr %1150, align 8
  br label %1318
1300:
  %1301 = load i64, ptr %1150, align 8
  %1302 = load i64, ptr %24, align 8
  %1303 = add nsw i64 %1302, %1255
  %1304 = inttoptr i64 %1303 to ptr
  %1305 = load i32, ptr %1304, align 4
  %1306 = lshr i32 %1305, 1
  %1307 = zext nneg i32 %1306 to i64
  %1308 = shl nuw nsw i64 %1307, 2
  br label %1309
1309:
  %1310 = phi i64 [ %1308, %1300 ], [ 0, %1270 ]
  %1311 = phi i64 [ %1301, %1300 ], [ %1271, %1270 ]
  %1312 = phi i64 [ %1294, %1300 ], [ 0, %1270 ]
  %1313 = sub nsw i64 %1311, %1271
  %1314 = icmp eq i64 %1313, %1310
  br i1 %1314, label %1315, label %1316
1315:
  store i64 %1271, ptr %1150, align 8
  br label %1409
1316:
  store i64 0, ptr %7, align 8
  call fastcc void @6(ptr %7, i64 %1, i64 %1271, i64 0)
  %1317 = load i64, ptr %7, align 8
  br label %1409
1318:
  %1319 = icmp eq i64 %1323, %1279
  br i1 %1319, label %1300, label %1320
1320:
  %1321 = phi i64 [ 0, %1278 ], [ %1294, %1318 ]
  %1322 = phi i64 [ 0, %1278 ], [ %1323, %1318 ]
  %1323 = add nuw nsw i64 %1322, 1
  %1324 = load i64, ptr %24, align 8
  %1325 = shl i64 %1322, 2
  %1326 = add i64 %1325, %1257
  %1327 = add i64 %1326, %1324
  %1328 = inttoptr i64 %1327 to ptr
  %1329 = load i32, ptr %1328, align 4
  %1330 = zext i32 %1329 to i64
  %1331 = add i64 %1324, 376
  %1332 = inttoptr i64 %1331 to ptr
  %1333 = load i64, ptr %1332, align 8
  %1334 = icmp eq i64 %1333, %1330
  br i1 %1334, label %1404, label %1335
1335:
  br i1 %1281, label %1358, label %1336
1336:
  br i1 %1286, label %1404, label %1337
1337:
  %1338 = shl nuw nsw i64 %1330, 1
  %1339 = add nsw i64 %1338, %1324
  %1340 = add i64 %1339, 4
  %1341 = inttoptr i64 %1340 to ptr
  %1342 = load i32, ptr %1341, align 4
  %1343 = zext i32 %1342 to i64
  %1344 = shl nuw nsw i64 %1343, 1
  %1345 = add nsw i64 %1344, %1324
  %1346 = add nsw i64 %1345, 8
  %1347 = inttoptr i64 %1345 to ptr
  %1348 = load i32, ptr %1347, align 4
  %1349 = lshr i32 %1348, 1
  %1350 = zext nneg i32 %1349 to i64
  br label %1380
1351:
  %1352 = add nsw i64 %1339, 8
  %1353 = shl i64 %1397, 2
  %1354 = add i64 %1352, %1353
  %1355 = inttoptr i64 %1354 to ptr
  %1356 = load i32, ptr %1355, align 4
  %1357 = zext i32 %1356 to i64
  br label %1399
1358:
  %1359 = xor i64 %1330, -2960836687051489901
  %1360 = zext i64 %1359 to i128
  %1361 = mul nuw i128 %1360, %1291
  %1362 = lshr i128 %1361, 64
  %1363 = xor i128 %1362, %1361
  %1364 = trunc i128 %1363 to i64
  %1365 = add i64 %1324, 464
  %1366 = inttoptr i64 %1365 to ptr
  %1367 = load i64, ptr %1366, align 8
  %1368 = add nsw i64 %1367, -16
  %1369 = and i64 %1368, %1364
  %1370 = add nsw i64 %1369, %1554
  %1371 = inttoptr i64 %1370 to ptr
  %1372 = load i64, ptr %1371, align 8
  %1373 = shl nuw i64 %1330, 32
  %1374 = or disjoint i64 %1373, %2
  %1375 = icmp eq i64 %1372, %1374
  br i1 %1375, label %1376, label %1402
1376:
  %1377 = add i64 %1370, 8
  %1378 = inttoptr i64 %1377 to ptr
  %1379 = load i64, ptr %1378, align 8
  br label %1399
1380:
  %1381 = phi i64 [ 0, %1337 ], [ %1394, %1393 ]
  %1382 = shl nsw i64 %1381, 2
  %1383 = add nsw i64 %1346, %1382
  %1384 = inttoptr i64 %1383 to ptr
  %1385 = load <8 x i32>, ptr %1384, align 4
  %1386 = icmp eq <8 x i32> %1385, %1289
  %1387 = bitcast <8 x i1> %1386 to i8
  %1388 = icmp eq i8 %1387, 0
  br i1 %1388, label %1393, label %1389
1389:
  %1390 = tail call i8 @llvm.cttz.i8(i8 %1387, i1 true)
  %1391 = zext nneg i8 %1390 to i64
  %1392 = or disjoint i64 %1381, %1391
  br label %1396
1393:
  %1394 = add nuw nsw i64 %1381, 8
  %1395 = icmp samesign ult i64 %1394, %1350
  br i1 %1395, label %1380, label %1396
1396:
  %1397 = phi i64 [ %1392, %1389 ], [ %1394, %1393 ]
  %1398 = icmp slt i64 %1397, %1350
  br i1 %1398, label %1351, label %1399
1399:
  %1400 = phi i64 [ %1379, %1376 ], [ %2, %1396 ], [ %1357, %1351 ]
  %1401 = icmp eq i64 %1400, 0
  br i1 %1401, label %1402, label %1404
1402:
  store i64 0, ptr %6, align 8
  call fastcc void @10(ptr %6, i64 %1, i64 %2, i64 %1330)
  %1403 = load i64, ptr %6, align 8
  br label %1404
1404:
  %1405 = phi i64 [ %2, %1320 ], [ %1400, %1399 ], [ %1403, %1402 ], [ %2, %1336 ]
  %1406 = icmp eq i64 %1322, 0
  %1407 = icmp slt i64 %1405, %1321
  %1408 = select i1 %1406, i1 true, i1 %1407
  br i1 %1408, label %1292, label %1293
1409:
  %1410 = phi i64 [ %1317, %1316 ], [ %1249, %1315 ]
  %1411 = shl i64 %1410, 32
  %1412 = or i64 %1411, %1312
  br label %1665
1413:
  %1414 = icmp eq i64 %1418, %1155
  br i1 %1414, label %1248, label %1415
1415:
  %1416 = phi i64 [ 0, %1154 ], [ %1242, %1413 ]
  %1417 = phi i64 [ 0, %1154 ], [ %1418, %1413 ]
  %1418 = add nuw nsw i64 %1417, 1
  %1419 = load i64, ptr %24, align 8
  %1420 = shl i64 %1417, 2
  %1421 = add i64 %1156, %1420
  %1422 = add i64 %1421, %1419
  %1423 = inttoptr i64 %1422 to ptr
  %1424 = load i32, ptr %1423, align 4
  %1425 = zext i32 %1424 to i64
  br i1 %1157, label %1235, label %1426
1426:
  %1427 = shl nuw nsw i64 %1425, 1
  %1428 = xor i64 %1425, -2960836687051489901
  %1429 = zext i64 %1428 to i128
  %1430 = shl nuw i64 %1425, 32
  br label %1431
1431:
  %1432 = phi i64 [ 0, %1426 ], [ %1455, %1445 ]
  %1433 = phi i64 [ 0, %1426 ], [ %1434, %1445 ]
  %1434 = add nuw nsw i64 %1433, 1
  %1435 = shl i64 %1433, 2
  %1436 = add i64 %1435, %1144
  %1437 = inttoptr i64 %1436 to ptr
  %1438 = load i32, ptr %1437, align 4
  %1439 = zext i32 %1438 to i64
  %1440 = load i64, ptr %24, align 8
  %1441 = add i64 %1440, 376
  %1442 = inttoptr i64 %1441 to ptr
  %1443 = load i64, ptr %1442, align 8
  %1444 = icmp eq i64 %1443, %1425
  br i1 %1444, label %1445, label %1159
1445:
  %1446 = phi i64 [ %1439, %1431 ], [ %1231, %1230 ], [ %1234, %1233 ], [ %1439, %1162 ]
  %1447 = lshr i64 %1446, 32
  %1448 = xor i64 %1447, %1446
  %1449 = mul i64 %1448, -2960836687051489901
  %1450 = lshr i64 %1449, 32
  %1451 = xor i64 %1450, %1449
  %1452 = mul i64 %1451, -2960836687051489901
  %1453 = lshr i64 %1452, 32
  %1454 = xor i64 %1453, %1452
  %1455 = add nsw i64 %1454, %1432
  %1456 = icmp eq i64 %1434, %1148
  br i1 %1456, label %1235, label %1431
1457:
  %1458 = and i64 %2, 3
  %1459 = icmp eq i64 %1458, 0
  br i1 %1459, label %1490, label %1460
1460:
  %1461 = and i64 %2, 1
  %1462 = icmp ne i64 %1461, 0
  %1463 = and i64 %2, 254
  %1464 = icmp samesign ult i64 %1463, 6
  %1465 = select i1 %1462, i1 true, i1 %1464
  br i1 %1465, label %1540, label %1466
1466:
  %1467 = shl nuw nsw i64 %1261, 1
  %1468 = add nsw i64 %1467, %1256
  %1469 = add i64 %1468, 4
  %1470 = inttoptr i64 %1469 to ptr
  %1471 = load i32, ptr %1470, align 4
  %1472 = zext i32 %1471 to i64
  %1473 = shl nuw nsw i64 %1472, 1
  %1474 = add nsw i64 %1473, %1256
  %1475 = add nsw i64 %1474, 8
  %1476 = inttoptr i64 %1474 to ptr
  %1477 = load i32, ptr %1476, align 4
  %1478 = lshr i32 %1477, 1
  %1479 = zext nneg i32 %1478 to i64
  %1480 = trunc nuw i64 %2 to i32
  %1481 = insertelement <8 x i32> poison, i32 %1480, i64 0
  %1482 = shufflevector <8 x i32> %1481, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %1515
1483:
  %1484 = add nsw i64 %1468, 8
  %1485 = shl i64 %1532, 2
  %1486 = add i64 %1484, %1485
  %1487 = inttoptr i64 %1486 to ptr
  %1488 = load i32, ptr %1487, align 4
  %1489 = zext i32 %1488 to i64
  br label %1534
1490:
  %1491 = xor i64 %2, -7046029254386353131
  %1492 = xor i64 %1261, -2960836687051489901
  %1493 = zext i64 %1491 to i128
  %1494 = zext i64 %1492 to i128
  %1495 = mul nuw i128 %1494, %1493
  %1496 = lshr i128 %1495, 64
  %1497 = xor i128 %1496, %1495
  %1498 = trunc i128 %1497 to i64
  %1499 = add i64 %1256, 464
  %1500 = inttoptr i64 %1499 to ptr
  %1501 = load i64, ptr %1500, align 8
  %1502 = add nsw i64 %1, 36413952
  %1503 = add nsw i64 %1501, -16
  %1504 = and i64 %1503, %1498
  %1505 = add nsw i64 %1502, %1504
  %1506 = inttoptr i64 %1505 to ptr
  %1507 = load i64, ptr %1506, align 8
  %1508 = shl nuw i64 %1261, 32
  %1509 = or disjoint i64 %1508, %2
  %1510 = icmp eq i64 %1507, %1509
  br i1 %1510, label %1511, label %1537
1511:
  %1512 = add i64 %1505, 8
  %1513 = inttoptr i64 %1512 to ptr
  %1514 = load i64, ptr %1513, align 8
  br label %1534
1515:
  %1516 = phi i64 [ 0, %1466 ], [ %1529, %1528 ]
  %1517 = shl nsw i64 %1516, 2
  %1518 = add nsw i64 %1475, %1517
  %1519 = inttoptr i64 %1518 to ptr
  %1520 = load <8 x i32>, ptr %1519, align 4
  %1521 = icmp eq <8 x i32> %1520, %1482
  %1522 = bitcast <8 x i1> %1521 to i8
  %1523 = icmp eq i8 %1522, 0
  br i1 %1523, label %1528, label %1524
1524:
  %1525 = tail call i8 @llvm.cttz.i8(i8 %1522, i1 true)
  %1526 = zext nneg i8 %1525 to i64
  %1527 = or disjoint i64 %1516, %1526
  br label %1531
1528:
  %1529 = add nuw nsw i64 %1516, 8
  %1530 = icmp samesign ult i64 %1529, %1479
  br i1 %1530, label %1515, label %1531
1531:
  %1532 = phi i64 [ %1527, %1524 ], [ %1529, %1528 ]
  %1533 = icmp slt i64 %1532, %1479
  br i1 %1533, label %1483, label %1534
1534:
  %1535 = phi i64 [ %1514, %1511 ], [ %2, %1531 ], [ %1489, %1483 ]
  %1536 = icmp eq i64 %1535, 0
  br i1 %1536, label %1537, label %1540
1537:
  store i64 0, ptr %9, align 8
  call fastcc void @10(ptr %9, i64 %1, i64 %2, i64 %1261)
  %1538 = load i64, ptr %9, align 8
  %1539 = load i64, ptr %24, align 8
  br label %1540
1540:
  %1541 = phi i64 [ %1256, %1254 ], [ %1256, %1534 ], [ %1539, %1537 ], [ %1256, %1460 ]
  %1542 = phi i64 [ %2, %1254 ], [ %1535, %1534 ], [ %1538, %1537 ], [ %2, %1460 ]
  %1543 = add nsw i64 %1541, %1255
  %1544 = inttoptr i64 %1543 to ptr
  %1545 = load i32, ptr %1544, align 4
  %1546 = lshr i32 %1545, 1
  %1547 = zext nneg i32 %1546 to i64
  %1548 = add nsw i64 %1547, -1
  %1549 = icmp ult i32 %1545, 4
  %1550 = select i1 %1549, i64 0, i64 %1548
  %1551 = icmp sgt i64 %1550, 0
  br i1 %1551, label %1552, label %1662
1552:
  %1553 = icmp eq i32 %1147, 0
  %1554 = add nsw i64 %1, 36413952
  br label %1555
1555:
  %1556 = phi i64 [ 1, %1552 ], [ %1557, %1266 ]
  %1557 = add nuw nsw i64 %1556, 1
  br i1 %1553, label %1266, label %1558
1558:
  %1559 = shl i64 %1556, 2
  %1560 = add i64 %1559, %1257
  br label %1561
1561:
  %1562 = phi i64 [ 0, %1558 ], [ %1563, %1268 ]
  %1563 = add nuw nsw i64 %1562, 1
  %1564 = shl i64 %1562, 2
  %1565 = add i64 %1564, %1144
  %1566 = inttoptr i64 %1565 to ptr
  %1567 = load i32, ptr %1566, align 4
  %1568 = zext i32 %1567 to i64
  %1569 = load i64, ptr %24, align 8
  %1570 = add i64 %1560, %1569
  %1571 = inttoptr i64 %1570 to ptr
  %1572 = load i32, ptr %1571, align 4
  %1573 = zext i32 %1572 to i64
  %1574 = add i64 %1569, 376
  %1575 = inttoptr i64 %1574 to ptr
  %1576 = load i64, ptr %1575, align 8
  %1577 = icmp eq i64 %1576, %1573
  br i1 %1577, label %1658, label %1578
1578:
  %1579 = and i64 %1568, 3
  %1580 = icmp eq i64 %1579, 0
  br i1 %1580, label %1610, label %1581
1581:
  %1582 = and i32 %1567, 1
  %1583 = icmp ne i32 %1582, 0
  %1584 = and i64 %1568, 254
  %1585 = icmp samesign ult i64 %1584, 6
  %1586 = select i1 %1583, i1 true, i1 %1585
  br i1 %1586, label %1658, label %1587
1587:
  %1588 = shl nuw nsw i64 %1573, 1
  %1589 = add nsw i64 %1588, %1569
  %1590 = add i64 %1589, 4
  %1591 = inttoptr i64 %1590 to ptr
  %1592 = load i32, ptr %1591, align 4
  %1593 = zext i32 %1592 to i64
  %1594 = shl nuw nsw i64 %1593, 1
  %1595 = add nsw i64 %1594, %1569
  %1596 = add nsw i64 %1595, 8
  %1597 = inttoptr i64 %1595 to ptr
  %1598 = load i32, ptr %1597, align 4
  %1599 = lshr i32 %1598, 1
  %1600 = zext nneg i32 %1599 to i64
  %1601 = insertelement <8 x i32> poison, i32 %1567, i64 0
  %1602 = shufflevector <8 x i32> %1601, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %1634
1603:
  %1604 = add nsw i64 %1589, 8
  %1605 = shl i64 %1651, 2
  %1606 = add i64 %1604, %1605
  %1607 = inttoptr i64 %1606 to ptr
  %1608 = load i32, ptr %1607, align 4
  %1609 = zext i32 %1608 to i64
  br label %1653
1610:
  %1611 = xor i64 %1568, -7046029254386353131
  %1612 = xor i64 %1573, -2960836687051489901
  %1613 = zext i64 %1611 to i128
  %1614 = zext i64 %1612 to i128
  %1615 = mul nuw i128 %1614, %1613
  %1616 = lshr i128 %1615, 64
  %1617 = xor i128 %1616, %1615
  %1618 = trunc i128 %1617 to i64
  %1619 = add i64 %1569, 464
  %1620 = inttoptr i64 %1619 to ptr
  %1621 = load i64, ptr %1620, align 8
  %1622 = add nsw i64 %1621, -16
  %1623 = and i64 %1622, %1618
  %1624 = add nsw i64 %1623, %1554
  %1625 = inttoptr i64 %1624 to ptr
  %1626 = load i64, ptr %1625, align 8
  %1627 = shl nuw i64 %1573, 32
  %1628 = or disjoint i64 %1627, %1568
  %1629 = icmp eq i64 %1626, %1628
  br i1 %1629, label %1630, label %1656
1630:
  %1631 = add i64 %1624, 8
  %1632 = inttoptr i64 %1631 to ptr
  %1633 = load i64, ptr %1632, align 8
  br label %1653
1634:
  %1635 = phi i64 [ 0, %1587 ], [ %1648, %1647 ]
  %1636 = shl nsw i64 %1635, 2
  %1637 = add nsw i64 %1596, %1636
  %1638 = inttoptr i64 %1637 to ptr
  %1639 = load <8 x i32>, ptr %1638, align 4
  %1640 = icmp eq <8 x i32> %1639, %1602
  %1641 = bitcast <8 x i1> %1640 to i8
  %1642 = icmp eq i8 %1641, 0
  br i1 %1642, label %1647, label %1643
1643:
  %1644 = tail call i8 @llvm.cttz.i8(i8 %1641, i1 true)
  %1645 = zext nneg i8 %1644 to i64
  %1646 = or disjoint i64 %1635, %1645
  br label %1650
1647:
  %1648 = add nuw nsw i64 %1635, 8
  %1649 = icmp samesign ult i64 %1648, %1600
  br i1 %1649, label %1634, label %1650
1650:
  %1651 = phi i64 [ %1646, %1643 ], [ %1648, %1647 ]
  %1652 = icmp slt i64 %1651, %1600
  br i1 %1652, label %1603, label %1653
1653:
  %1654 = phi i64 [ %1633, %1630 ], [ %1568, %1650 ], [ %1609, %1603 ]
  %1655 = icmp eq i64 %1654, 0
  br i1 %1655, label %1656, label %1658
1656:
  store i64 0, ptr %8, align 8
  call fastcc void @10(ptr %8, i64 %1, i64 %1568, i64 %1573)
  %1657 = load i64, ptr %8, align 8
  br label %1658
1658:
  %1659 = phi i64 [ %1568, %1561 ], [ %1654, %1653 ], [ %1657, %1656 ], [ %1568, %1581 ]
  store i64 0, ptr %12, align 8
  call fastcc void @11(ptr %12, i64 %1, i64 %1542, i64 %1659)
  %1660 = load i64, ptr %12, align 8
  %1661 = icmp slt i64 %1660, 0
  br i1 %1661, label %1270, label %1268
1662:
  %1663 = shl i64 %1249, 32
  %1664 = or i64 %1542, %1663
  br label %1665
1665:
  %1666 = phi i64 [ %1664, %1662 ], [ %1412, %1409 ], [ 0, %1248 ]
  br label %2133
1667:
  %1668 = phi i1 [ false, %41 ], [ %1137, %1136 ], [ false, %48 ]
  %1669 = and i64 %2, 3
  %1670 = icmp eq i64 %1669, 0
  br i1 %1670, label %1671, label %1689
1671:
  %1672 = shl nuw nsw i64 %2, 1
  %1673 = add nsw i64 %26, %1672
  %1674 = inttoptr i64 %1673 to ptr
  %1675 = load i32, ptr %1674, align 4
  %1676 = icmp ult i32 %1675, 10
  br i1 %1676, label %1689, label %1677
1677:
  %1678 = and i32 %1675, 1
  %1679 = icmp eq i32 %1678, 0
  %1680 = or i1 %40, %1679
  br i1 %1680, label %1681, label %1689
1681:
  br i1 %1668, label %1682, label %2230
1682:
  %1683 = phi i64 [ %2234, %2230 ], [ %2, %1681 ]
  call fastcc void @9(ptr %22, i64 %1, i64 %1683, i64 %3, i64 %4)
  %1684 = load i64, ptr %22, align 8
  %1685 = load i64, ptr %24, align 8
  %1686 = shl nsw i64 %1684, 1
  %1687 = add nsw i64 %1685, %1686
  %1688 = inttoptr i64 %1687 to ptr
  br label %1689
1689:
  %1690 = phi ptr [ %28, %1677 ], [ %28, %1667 ], [ %1688, %1682 ], [ %28, %1671 ]
  %1691 = phi i64 [ %25, %1677 ], [ %25, %1667 ], [ %1686, %1682 ], [ %25, %1671 ]
  %1692 = phi i64 [ %3, %1677 ], [ %3, %1667 ], [ %1684, %1682 ], [ %3, %1671 ]
  store i64 0, ptr %20, align 8
  %1693 = add i64 %1, 48
  %1694 = inttoptr i64 %1693 to ptr
  %1695 = load i64, ptr %1694, align 8
  %1696 = load i32, ptr %1690, align 4
  %1697 = lshr i32 %1696, 1
  %1698 = icmp eq i32 %1697, 0
  br i1 %1698, label %2031, label %1699
1699:
  %1700 = zext nneg i32 %1697 to i64
  %1701 = add i64 %1691, 8
  %1702 = and i64 %2, 1
  %1703 = icmp ne i64 %1702, 0
  %1704 = and i64 %2, 254
  %1705 = icmp samesign ult i64 %1704, 6
  %1706 = select i1 %1703, i1 true, i1 %1705
  %1707 = trunc nuw i64 %2 to i32
  %1708 = insertelement <8 x i32> poison, i32 %1707, i64 0
  %1709 = shufflevector <8 x i32> %1708, <8 x i32> poison, <8 x i32> zeroinitializer
  %1710 = xor i64 %2, -7046029254386353131
  %1711 = zext i64 %1710 to i128
  %1712 = add nsw i64 %1, 36413952
  %1713 = add i64 %1, 40
  %1714 = inttoptr i64 %1713 to ptr
  br label %2046
1715:
  br i1 %36, label %2016, label %1716
1716:
  %1717 = load i64, ptr %1714, align 8
  %1718 = icmp eq i64 %2131, %2047
  br i1 %1718, label %1719, label %1720
1719:
  store i64 %1717, ptr %1714, align 8
  br label %2019
1720:
  %1721 = phi i64 [ %1913, %1941 ], [ %1717, %1716 ]
  %1722 = phi i64 [ %1946, %1941 ], [ %2131, %1716 ]
  %1723 = phi i64 [ %1949, %1941 ], [ %2047, %1716 ]
  %1724 = and i64 %1723, 1
  %1725 = and i64 %1724, %1722
  %1726 = icmp eq i64 %1725, 0
  br i1 %1726, label %1733, label %1727
1727:
  %1728 = shl i64 %1722, 32
  %1729 = ashr i64 %1728, 33
  %1730 = shl i64 %1723, 32
  %1731 = ashr i64 %1730, 33
  %1732 = sub nsw i64 %1729, %1731
  br label %2013
1733:
  %1734 = and i64 %1722, 1
  %1735 = icmp ne i64 %1734, 0
  %1736 = and i64 %1722, 255
  %1737 = icmp eq i64 %1736, 10
  %1738 = or i1 %1735, %1737
  %1739 = and i64 %1722, 2
  %1740 = icmp eq i64 %1739, 0
  %1741 = and i64 %1722, 4
  %1742 = select i1 %1740, i64 %1741, i64 %1736
  %1743 = select i1 %1738, i64 1, i64 %1742
  %1744 = icmp ne i64 %1724, 0
  %1745 = and i64 %1723, 255
  %1746 = icmp eq i64 %1745, 10
  %1747 = or i1 %1744, %1746
  %1748 = and i64 %1723, 2
  %1749 = icmp eq i64 %1748, 0
  %1750 = and i64 %1723, 4
  %1751 = select i1 %1749, i64 %1750, i64 %1745
  %1752 = select i1 %1747, i64 1, i64 %1751
  %1753 = icmp ne i64 %1743, %1752
  %1754 = icmp eq i64 %1743, 1
  %1755 = or i1 %1753, %1754
  br i1 %1755, label %1756, label %1807
1756:
  %1757 = icmp eq i64 %1743, %1752
  %1758 = icmp eq i64 %1743, 14
  %1759 = or i1 %1757, %1758
  %1760 = icmp eq i64 %1752, 14
  %1761 = or i1 %1760, %1759
  br i1 %1761, label %1764, label %1762
1762:
  %1763 = or i64 %1721, 1
  store i64 %1763, ptr %1714, align 8
  br label %1764
1764:
  %1765 = phi i64 [ %1721, %1756 ], [ %1763, %1762 ]
  br i1 %1754, label %1771, label %1766
1766:
  %1767 = icmp samesign ult i64 %1743, 7
  br i1 %1767, label %1768, label %1771
1768:
  %1769 = getelementptr inbounds nuw i64, ptr @0, i64 %1743
  %1770 = load i64, ptr %1769, align 8
  br label %1771
1771:
  %1772 = phi i64 [ %1770, %1768 ], [ 2, %1764 ], [ 0, %1766 ]
  %1773 = icmp eq i64 %1752, 1
  br i1 %1773, label %1956, label %1951
1774:
  br i1 %1754, label %1780, label %1775
1775:
  %1776 = icmp samesign ult i64 %1743, 7
  br i1 %1776, label %1777, label %1780
1777:
  %1778 = getelementptr inbounds nuw i64, ptr @0, i64 %1743
  %1779 = load i64, ptr %1778, align 8
  br label %1780
1780:
  %1781 = phi i64 [ %1779, %1777 ], [ 2, %1774 ], [ 0, %1775 ]
  br i1 %1773, label %1964, label %1959
1782:
  br i1 %1754, label %1804, label %1807
1783:
  %1784 = shl i64 %1722, 32
  %1785 = ashr i64 %1784, 33
  br label %1805
1786:
  %1787 = ashr i64 %1722, 32
  %1788 = icmp eq i64 %1787, 0
  br i1 %1788, label %1789, label %1805
1789:
  %1790 = load i64, ptr %24, align 8
  %1791 = add i64 %1790, 200
  %1792 = inttoptr i64 %1791 to ptr
  %1793 = load i64, ptr %1792, align 8
  %1794 = lshr i64 %1722, 8
  %1795 = xor i64 %1794, -1
  %1796 = shl nsw i64 %1795, 3
  %1797 = add i64 %1793, %1796
  %1798 = inttoptr i64 %1797 to ptr
  %1799 = load i64, ptr %1798, align 8
  %1800 = add nsw i64 %1799, 40
  %1801 = inttoptr i64 %1800 to ptr
  %1802 = load i32, ptr %1801, align 4
  %1803 = sext i32 %1802 to i64
  br label %1805
1804:
  br i1 %1735, label %1783, label %1786
1805:
  %1806 = phi i64 [ %1785, %1783 ], [ %1803, %1789 ], [ %1787, %1786 ]
  br i1 %1744, label %1967, label %1970
1807:
  %1808 = phi i64 [ %1765, %1782 ], [ %1721, %1733 ]
  br i1 %1740, label %1811, label %1809
1809:
  %1810 = sub nsw i64 %1722, %1723
  br label %2013
1811:
  %1812 = icmp eq i64 %1743, 4
  %1813 = load i64, ptr %24, align 8
  %1814 = shl nsw i64 %1722, 1
  br i1 %1812, label %1817, label %1815
1815:
  %1816 = shl nsw i64 %1723, 1
  br label %1910
1817:
  %1818 = add i64 %1813, 4
  %1819 = add i64 %1818, %1814
  %1820 = inttoptr i64 %1819 to ptr
  %1821 = load i32, ptr %1820, align 4
  %1822 = shl nsw i64 %1723, 1
  %1823 = add i64 %1818, %1822
  %1824 = inttoptr i64 %1823 to ptr
  %1825 = load i32, ptr %1824, align 4
  %1826 = icmp eq i32 %1821, %1825
  br i1 %1826, label %1910, label %1827
1827:
  %1828 = add nsw i64 %1813, %1814
  %1829 = add i64 %1828, 4
  %1830 = inttoptr i64 %1829 to ptr
  %1831 = load i32, ptr %1830, align 4
  %1832 = zext i32 %1831 to i64
  %1833 = shl nuw nsw i64 %1832, 1
  %1834 = add nsw i64 %1833, %1813
  %1835 = add i64 %1834, 4
  %1836 = inttoptr i64 %1835 to ptr
  %1837 = load i32, ptr %1836, align 4
  %1838 = add nsw i64 %1813, %1822
  %1839 = add i64 %1838, 4
  %1840 = inttoptr i64 %1839 to ptr
  %1841 = load i32, ptr %1840, align 4
  %1842 = zext i32 %1841 to i64
  %1843 = shl nuw nsw i64 %1842, 1
  %1844 = add nsw i64 %1843, %1813
  %1845 = add i64 %1844, 4
  %1846 = inttoptr i64 %1845 to ptr
  %1847 = load i32, ptr %1846, align 4
  %1848 = icmp eq i32 %1847, 6
  %1849 = icmp eq i32 %1837, 6
  %1850 = and i1 %1849, %1848
  br i1 %1850, label %1910, label %1851
1851:
  %1852 = inttoptr i64 %1844 to ptr
  %1853 = load i32, ptr %1852, align 4
  %1854 = icmp ult i32 %1853, 2
  br i1 %1854, label %1879, label %1855
1855:
  %1856 = and i64 %1722, 5
  %1857 = icmp eq i64 %1856, 4
  br i1 %1857, label %1858, label %1872
1858:
  %1859 = inttoptr i64 %1828 to ptr
  %1860 = load i32, ptr %1859, align 4
  %1861 = and i32 %1860, 1
  %1862 = icmp eq i32 %1861, 0
  br i1 %1862, label %1872, label %1863
1863:
  %1864 = xor i32 %1860, %1853
  %1865 = icmp ult i32 %1864, 2
  br i1 %1865, label %1866, label %1879
1866:
  %1867 = add nsw i64 %1844, 8
  %1868 = inttoptr i64 %1867 to ptr
  %1869 = load i32, ptr %1868, align 4
  %1870 = and i32 %1869, 1
  %1871 = icmp eq i32 %1870, 0
  br i1 %1871, label %1907, label %1879
1872:
  %1873 = add nsw i64 %1834, 8
  %1874 = inttoptr i64 %1873 to ptr
  %1875 = load i32, ptr %1874, align 4
  %1876 = and i32 %1875, 255
  %1877 = icmp ne i32 %1876, 6
  %1878 = or i1 %1877, %1848
  br i1 %1878, label %1879, label %1907
1879:
  %1880 = inttoptr i64 %1834 to ptr
  %1881 = load i32, ptr %1880, align 4
  %1882 = icmp ult i32 %1881, 2
  br i1 %1882, label %1910, label %1883
1883:
  %1884 = and i64 %1723, 7
  %1885 = icmp eq i64 %1884, 4
  br i1 %1885, label %1886, label %1900
1886:
  %1887 = inttoptr i64 %1838 to ptr
  %1888 = load i32, ptr %1887, align 4
  %1889 = and i32 %1888, 1
  %1890 = icmp eq i32 %1889, 0
  br i1 %1890, label %1900, label %1891
1891:
  %1892 = xor i32 %1888, %1881
  %1893 = icmp ult i32 %1892, 2
  br i1 %1893, label %1894, label %1910
1894:
  %1895 = add nsw i64 %1834, 8
  %1896 = inttoptr i64 %1895 to ptr
  %1897 = load i32, ptr %1896, align 4
  %1898 = and i32 %1897, 1
  %1899 = icmp eq i32 %1898, 0
  br i1 %1899, label %1907, label %1910
1900:
  %1901 = add nsw i64 %1844, 8
  %1902 = inttoptr i64 %1901 to ptr
  %1903 = load i32, ptr %1902, align 4
  %1904 = and i32 %1903, 255
  %1905 = icmp eq i32 %1904, 6
  br i1 %1905, label %1906, label %1910
1906:
  br i1 %1849, label %1910, label %1907
1907:
  %1908 = or i64 %1808, 1
  store i64 %1908, ptr %1714, align 8
  %1909 = load i64, ptr %24, align 8
  br label %1910
1910:
  %1911 = phi i64 [ %1816, %1815 ], [ %1822, %1900 ], [ %1822, %1879 ], [ %1822, %1891 ], [ %1822, %1827 ], [ %1822, %1906 ], [ %1822, %1907 ], [ %1822, %1817 ], [ %1822, %1894 ]
  %1912 = phi i64 [ %1813, %1815 ], [ %1813, %1900 ], [ %1813, %1879 ], [ %1813, %1891 ], [ %1813, %1827 ], [ %1813, %1906 ], [ %1909, %1907 ], [ %1813, %1817 ], [ %1813, %1894 ]
  %1913 = phi i64 [ %1808, %1815 ], [ %1808, %1900 ], [ %1808, %1879 ], [ %1808, %1891 ], [ %1808, %1827 ], [ %1808, %1906 ], [ %1908, %1907 ], [ %1808, %1817 ], [ %1808, %1894 ]
  %1914 = phi i1 [ false, %1815 ], [ true, %1900 ], [ true, %1879 ], [ true, %1891 ], [ true, %1827 ], [ true, %1906 ], [ true, %1907 ], [ false, %1817 ], [ true, %1894 ]
  %1915 = add nsw i64 %1912, %1814
  %1916 = inttoptr i64 %1915 to ptr
  %1917 = load i32, ptr %1916, align 4
  %1918 = lshr i32 %1917, 1
  %1919 = zext nneg i32 %1918 to i64
  %1920 = add nsw i64 %1912, %1911
  %1921 = inttoptr i64 %1920 to ptr
  %1922 = load i32, ptr %1921, align 4
  %1923 = lshr i32 %1922, 1
  %1924 = icmp eq i32 %1918, %1923
  br i1 %1924, label %1928, label %1925
1925:
  %1926 = zext nneg i32 %1923 to i64
  %1927 = sub nsw i64 %1919, %1926
  br label %2013
1928:
  br i1 %1914, label %1929, label %1932
1929:
  %1930 = add i64 %1915, 4
  %1931 = add i64 %1920, 4
  br label %1941
1932:
  %1933 = add nsw i64 %1915, 8
  %1934 = add nsw i64 %1920, 8
  br label %1991
1935:
  %1936 = sub nsw i64 %1722, %1723
  br label %2013
1937:
  %1938 = shl i64 %2011, 2
  %1939 = add i64 %1938, %1933
  %1940 = add i64 %1938, %1934
  br label %1941
1941:
  %1942 = phi i64 [ %1931, %1929 ], [ %1940, %1937 ]
  %1943 = phi i64 [ %1930, %1929 ], [ %1939, %1937 ]
  %1944 = inttoptr i64 %1943 to ptr
  %1945 = load i32, ptr %1944, align 4
  %1946 = zext i32 %1945 to i64
  %1947 = inttoptr i64 %1942 to ptr
  %1948 = load i32, ptr %1947, align 4
  %1949 = zext i32 %1948 to i64
  %1950 = icmp eq i32 %1945, %1948
  br i1 %1950, label %1719, label %1720
1951:
  %1952 = icmp samesign ult i64 %1752, 7
  br i1 %1952, label %1953, label %1956
1953:
  %1954 = getelementptr inbounds nuw i64, ptr @0, i64 %1752
  %1955 = load i64, ptr %1954, align 8
  br label %1956
1956:
  %1957 = phi i64 [ %1955, %1953 ], [ 2, %1771 ], [ 0, %1951 ]
  %1958 = icmp eq i64 %1772, %1957
  br i1 %1958, label %1782, label %1774
1959:
  %1960 = icmp samesign ult i64 %1752, 7
  br i1 %1960, label %1961, label %1964
1961:
  %1962 = getelementptr inbounds nuw i64, ptr @1, i64 %1752
  %1963 = load i64, ptr %1962, align 8
  br label %1964
1964:
  %1965 = phi i64 [ %1963, %1961 ], [ -2, %1780 ], [ 0, %1959 ]
  %1966 = add nsw i64 %1965, %1781
  br label %2013
1967:
  %1968 = shl i64 %1723, 32
  %1969 = ashr i64 %1968, 33
  br label %1988
1970:
  %1971 = ashr i64 %1723, 32
  %1972 = icmp eq i64 %1971, 0
  br i1 %1972, label %1973, label %1988
1973:
  %1974 = load i64, ptr %24, align 8
  %1975 = add i64 %1974, 200
  %1976 = inttoptr i64 %1975 to ptr
  %1977 = load i64, ptr %1976, align 8
  %1978 = lshr i64 %1723, 8
  %1979 = xor i64 %1978, -1
  %1980 = shl nsw i64 %1979, 3
  %1981 = add i64 %1977, %1980
  %1982 = inttoptr i64 %1981 to ptr
  %1983 = load i64, ptr %1982, align 8
  %1984 = add nsw i64 %1983, 40
  %1985 = inttoptr i64 %1984 to ptr
  %1986 = load i32, ptr %1985, align 4
  %1987 = sext i32 %1986 to i64
  br label %1988
1988:
  %1989 = phi i64 [ %1969, %1967 ], [ %1987, %1973 ], [ %1971, %1970 ]
  %1990 = sub nsw i64 %1806, %1989
  br label %2013
1991:
  %1992 = phi i64 [ 0, %1932 ], [ %2008, %2007 ]
  %1993 = shl nsw i64 %1992, 2
  %1994 = add nsw i64 %1993, %1933
  %1995 = add nsw i64 %1993, %1934
  %1996 = inttoptr i64 %1994 to ptr
  %1997 = load <8 x i32>, ptr %1996, align 4
  %1998 = inttoptr i64 %1995 to ptr
  %1999 = load <8 x i32>, ptr %1998, align 4
  %2000 = icmp ne <8 x i32> %1997, %1999
  %2001 = bitcast <8 x i1> %2000 to i8
  %2002 = icmp eq i8 %2001, 0
  br i1 %2002, label %2007, label %2003
2003:
  %2004 = tail call i8 @llvm.cttz.i8(i8 %2001, i1 true)
  %2005 = zext nneg i8 %2004 to i64
  %2006 = or disjoint i64 %1992, %2005
  br label %2010
2007:
  %2008 = add nuw nsw i64 %1992, 8
  %2009 = icmp samesign ult i64 %2008, %1919
  br i1 %2009, label %1991, label %2010
2010:
  %2011 = phi i64 [ %2006, %2003 ], [ %2008, %2007 ]
  %2012 = icmp slt i64 %2011, %1919
  br i1 %2012, label %1937, label %1935
2013:
  %2014 = phi i64 [ %1732, %1727 ], [ %1966, %1964 ], [ %1990, %1988 ], [ %1810, %1809 ], [ %1927, %1925 ], [ %1936, %1935 ]
  store i64 %1717, ptr %1714, align 8
  %2015 = icmp sgt i64 %2014, -1
  br i1 %2015, label %2019, label %2018
2016:
  %2017 = icmp slt i64 %2131, %2047
  br i1 %2017, label %2018, label %2019
2018:
  store i64 %1695, ptr %1694, align 8
  br label %2019
2019:
  %2020 = phi i64 [ %2131, %2018 ], [ %2047, %2016 ], [ %2047, %2013 ], [ %2047, %1719 ]
  %2021 = icmp eq i64 %2131, %2020
  br i1 %2021, label %2022, label %2044
2022:
  %2023 = load i64, ptr %1694, align 8
  %2024 = inttoptr i64 %2023 to ptr
  store i32 %2055, ptr %2024, align 4
  %2025 = add nsw i64 %2023, 4
  store i64 %2025, ptr %1694, align 8
  br label %2044
2026:
  %2027 = load i64, ptr %1694, align 8
  %2028 = load i64, ptr %24, align 8
  %2029 = add nsw i64 %2028, %1691
  %2030 = inttoptr i64 %2029 to ptr
  br label %2031
2031:
  %2032 = phi ptr [ %2030, %2026 ], [ %1690, %1689 ]
  %2033 = phi i64 [ %2027, %2026 ], [ %1695, %1689 ]
  %2034 = phi i64 [ %2020, %2026 ], [ 0, %1689 ]
  %2035 = sub nsw i64 %2033, %1695
  %2036 = load i32, ptr %2032, align 4
  %2037 = lshr i32 %2036, 1
  %2038 = zext nneg i32 %2037 to i64
  %2039 = shl nuw nsw i64 %2038, 2
  %2040 = icmp eq i64 %2035, %2039
  br i1 %2040, label %2041, label %2042
2041:
  store i64 %1695, ptr %1694, align 8
  br label %2235
2042:
  store i64 0, ptr %20, align 8
  call fastcc void @6(ptr %20, i64 %1, i64 %1695, i64 0)
  %2043 = load i64, ptr %20, align 8
  br label %2235
2044:
  %2045 = icmp eq i64 %2049, %1700
  br i1 %2045, label %2026, label %2046
2046:
  %2047 = phi i64 [ 0, %1699 ], [ %2020, %2044 ]
  %2048 = phi i64 [ 0, %1699 ], [ %2049, %2044 ]
  %2049 = add nuw nsw i64 %2048, 1
  %2050 = load i64, ptr %24, align 8
  %2051 = shl i64 %2048, 2
  %2052 = add i64 %1701, %2051
  %2053 = add i64 %2052, %2050
  %2054 = inttoptr i64 %2053 to ptr
  %2055 = load i32, ptr %2054, align 4
  %2056 = zext i32 %2055 to i64
  store i64 0, ptr %19, align 8
  %2057 = add i64 %2050, 376
  %2058 = inttoptr i64 %2057 to ptr
  %2059 = load i64, ptr %2058, align 8
  %2060 = icmp eq i64 %2059, %2056
  br i1 %2060, label %2130, label %2105
2061:
  br i1 %1706, label %2130, label %2062
2062:
  %2063 = shl nuw nsw i64 %2056, 1
  %2064 = add nsw i64 %2063, %2050
  %2065 = add i64 %2064, 4
  %2066 = inttoptr i64 %2065 to ptr
  %2067 = load i32, ptr %2066, align 4
  %2068 = zext i32 %2067 to i64
  %2069 = shl nuw nsw i64 %2068, 1
  %2070 = add nsw i64 %2069, %2050
  %2071 = add nsw i64 %2070, 8
  %2072 = inttoptr i64 %2070 to ptr
  %2073 = load i32, ptr %2072, align 4
  %2074 = lshr i32 %2073, 1
  %2075 = zext nneg i32 %2074 to i64
  br label %2106
2076:
  %2077 = add nsw i64 %2064, 8
  %2078 = shl i64 %2123, 2
  %2079 = add i64 %2077, %2078
  %2080 = inttoptr i64 %2079 to ptr
  %2081 = load i32, ptr %2080, align 4
  %2082 = zext i32 %2081 to i64
  br label %2125
2083:
  %2084 = xor i64 %2056, -2960836687051489901
  %2085 = zext i64 %2084 to i128
  %2086 = mul nuw i128 %2085, %1711
  %2087 = lshr i128 %2086, 64
  %2088 = xor i128 %2087, %2086
  %2089 = trunc i128 %2088 to i64
  %2090 = add i64 %2050, 464
  %2091 = inttoptr i64 %2090 to ptr
  %2092 = load i64, ptr %2091, align 8
  %2093 = add nsw i64 %2092, -16
  %2094 = and i64 %2093, %2089
  %2095 = add nsw i64 %1712, %2094
  %2096 = inttoptr i64 %2095 to ptr
  %2097 = load i64, ptr %2096, align 8
  %2098 = shl nuw i64 %2056, 32
  %2099 = or disjoint i64 %2098, %2
  %2100 = icmp eq i64 %2097, %2099
  br i1 %2100, label %2101, label %2128
2101:
  %2102 = add i64 %2095, 8
  %2103 = inttoptr i64 %2102 to ptr
  %2104 = load i64, ptr %2103, align 8
  br label %2125
2105:
  br i1 %1670, label %2083, label %2061
2106:
  %2107 = phi i64 [ 0, %2062 ], [ %2120, %2119 ]
  %2108 = shl nsw i64 %2107, 2
  %2109 = add nsw i64 %2071, %2108
  %2110 = inttoptr i64 %2109 to ptr
  %2111 = load <8 x i32>, ptr %2110, align 4
  %2112 = icmp eq <8 x i32> %2111, %1709
  %2113 = bitcast <8 x i1> %2112 to i8
  %2114 = icmp eq i8 %2113, 0
  br i1 %2114, label %2119, label %2115
2115:
  %2116 = tail call i8 @llvm.cttz.i8(i8 %2113, i1 true)
  %2117 = zext nneg i8 %2116 to i64
  %2118 = or disjoint i64 %2107, %2117
  br label %2122
2119:
  %2120 = add nuw nsw i64 %2107, 8
  %2121 = icmp samesign ult i64 %2120, %2075
  br i1 %2121, label %2106, label %2122
2122:
  %2123 = phi i64 [ %2118, %2115 ], [ %2120, %2119 ]
  %2124 = icmp slt i64 %2123, %2075
  br i1 %2124, label %2076, label %2125
2125:
  %2126 = phi i64 [ %2104, %2101 ], [ %2, %2122 ], [ %2082, %2076 ]
  %2127 = icmp eq i64 %2126, 0
  br i1 %2127, label %2128, label %2130
2128:
  call fastcc void @10(ptr %19, i64 %1, i64 %2, i64 %2056)
  %2129 = load i64, ptr %19, align 8
  br label %2130
2130:
  %2131 = phi i64 [ %2, %2046 ], [ %2126, %2125 ], [ %2129, %2128 ], [ %2, %2061 ]
  %2132 = icmp eq i64 %2048, 0
  br i1 %2132, label %2018, label %1715
2133:
  %2134 = phi i64 [ %2238, %2235 ], [ %1666, %1665 ], [ %1135, %1134 ], [ %2229, %2226 ]
  store i64 %2134, ptr %0, align 8
  ret void
2135:
  %2136 = add nsw i64 %27, 8
  %2137 = inttoptr i64 %2136 to ptr
  %2138 = load i32, ptr %2137, align 4
  %2139 = zext i32 %2138 to i64
  %2140 = add i64 %26, 376
  %2141 = inttoptr i64 %2140 to ptr
  %2142 = load i64, ptr %2141, align 8
  %2143 = icmp eq i64 %2142, %2139
  br i1 %2143, label %2226, label %2144
2144:
  %2145 = and i64 %2, 3
  %2146 = icmp eq i64 %2145, 0
  br i1 %2146, label %2177, label %2147
2147:
  %2148 = and i64 %2, 1
  %2149 = icmp ne i64 %2148, 0
  %2150 = and i64 %2, 254
  %2151 = icmp samesign ult i64 %2150, 6
  %2152 = select i1 %2149, i1 true, i1 %2151
  br i1 %2152, label %2226, label %2153
2153:
  %2154 = shl nuw nsw i64 %2139, 1
  %2155 = add nsw i64 %2154, %26
  %2156 = add i64 %2155, 4
  %2157 = inttoptr i64 %2156 to ptr
  %2158 = load i32, ptr %2157, align 4
  %2159 = zext i32 %2158 to i64
  %2160 = shl nuw nsw i64 %2159, 1
  %2161 = add nsw i64 %2160, %26
  %2162 = add nsw i64 %2161, 8
  %2163 = inttoptr i64 %2161 to ptr
  %2164 = load i32, ptr %2163, align 4
  %2165 = lshr i32 %2164, 1
  %2166 = zext nneg i32 %2165 to i64
  %2167 = trunc nuw i64 %2 to i32
  %2168 = insertelement <8 x i32> poison, i32 %2167, i64 0
  %2169 = shufflevector <8 x i32> %2168, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %2202
2170:
  %2171 = add nsw i64 %2155, 8
  %2172 = shl i64 %2219, 2
  %2173 = add i64 %2171, %2172
  %2174 = inttoptr i64 %2173 to ptr
  %2175 = load i32, ptr %2174, align 4
  %2176 = zext i32 %2175 to i64
  br label %2221
2177:
  %2178 = xor i64 %2, -7046029254386353131
  %2179 = xor i64 %2139, -2960836687051489901
  %2180 = zext i64 %2178 to i128
  %2181 = zext i64 %2179 to i128
  %2182 = mul nuw i128 %2181, %2180
  %2183 = lshr i128 %2182, 64
  %2184 = xor i128 %2183, %2182
  %2185 = trunc i128 %2184 to i64
  %2186 = add i64 %26, 464
  %2187 = inttoptr i64 %2186 to ptr
  %2188 = load i64, ptr %2187, align 8
  %2189 = add nsw i64 %1, 36413952
  %2190 = add nsw i64 %2188, -16
  %2191 = and i64 %2190, %2185
  %2192 = add nsw i64 %2189, %2191
  %2193 = inttoptr i64 %2192 to ptr
  %2194 = load i64, ptr %2193, align 8
  %2195 = shl nuw i64 %2139, 32
  %2196 = or disjoint i64 %2195, %2
  %2197 = icmp eq i64 %2194, %2196
  br i1 %2197, label %2198, label %2224
2198:
  %2199 = add i64 %2192, 8
  %2200 = inttoptr i64 %2199 to ptr
  %2201 = load i64, ptr %2200, align 8
  br label %2221
2202:
  %2203 = phi i64 [ 0, %2153 ], [ %2216, %2215 ]
  %2204 = shl nsw i64 %2203, 2
  %2205 = add nsw i64 %2162, %2204
  %2206 = inttoptr i64 %2205 to ptr
  %2207 = load <8 x i32>, ptr %2206, align 4
  %2208 = icmp eq <8 x i32> %2207, %2169
  %2209 = bitcast <8 x i1> %2208 to i8
  %2210 = icmp eq i8 %2209, 0
  br i1 %2210, label %2215, label %2211
2211:
  %2212 = tail call i8 @llvm.cttz.i8(i8 %2209, i1 true)
  %2213 = zext nneg i8 %2212 to i64
  %2214 = or disjoint i64 %2203, %2213
  br label %2218
2215:
  %2216 = add nuw nsw i64 %2203, 8
  %2217 = icmp samesign ult i64 %2216, %2166
  br i1 %2217, label %2202, label %2218
2218:
  %2219 = phi i64 [ %2214, %2211 ], [ %2216, %2215 ]
  %2220 = icmp slt i64 %2219, %2166
  br i1 %2220, label %2170, label %2221
2221:
  %2222 = phi i64 [ %2201, %2198 ], [ %2, %2218 ], [ %2176, %2170 ]
  %2223 = icmp eq i64 %2222, 0
  br i1 %2223, label %2224, label %2226
2224:
  store i64 0, ptr %21, align 8
  call fastcc void @10(ptr %21, i64 %1, i64 %2, i64 %2139)
  %2225 = load i64, ptr %21, align 8
  br label %2226
2226:
  %2227 = phi i64 [ %2, %2135 ], [ %2222, %2221 ], [ %2225, %2224 ], [ %2, %2147 ]
  %2228 = shl i64 %3, 32
  %2229 = or i64 %2227, %2228
  br label %2133
2230:
  %2231 = add i64 %1673, 4
  %2232 = inttoptr i64 %2231 to ptr
  %2233 = load i32, ptr %2232, align 4
  %2234 = zext i32 %2233 to i64
  br label %1682
2235:
  %2236 = phi i64 [ %2043, %2042 ], [ %1692, %2041 ]
  %2237 = shl i64 %2236, 32
  %2238 = or i64 %2237, %2034
  br label %2133
}
define internal fastcc void @5(ptr noalias nonnull writeonly %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  %5 = alloca i64, align 8
  %6 = and i64 %2, 3
  %7 = icmp eq i64 %6, 0
  br i1 %7, label %33, label %8
8:
  %9 = add i64 %1, 32
  %10 = inttoptr i64 %9 to ptr
  %11 = load i64, ptr %10, align 8
  %12 = add i64 %11, 376
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = shl nsw i64 %14, 1
  %16 = add i64 %11, 4
  %17 = add i64 %16, %15
  %18 = inttoptr i64 %17 to ptr
  %19 = load i32, ptr %18, align 4
  %20 = zext i32 %19 to i64
  %21 = shl nuw nsw i64 %20, 1
  %22 = add nsw i64 %21, %11
  %23 = add nsw i64 %22, 8
  %24 = inttoptr i64 %22 to ptr
  %25 = load i32, ptr %24, align 4
  %26 = lshr i32 %25, 1
  %27 = zext nneg i32 %26 to i64
  %28 = trunc nuw i64 %2 to i32
  %29 = insertelement <8 x i32> poison, i32 %28, i64 0
  %30 = shufflevector <8 x i32> %29, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %76
31:
  %32 = phi i64 [ %73, %72 ], [ %56, %53 ], [ %96, %92 ]
  store i64 %32, ptr %0, align 8
  ret void
33:
  %34 = xor i64 %2, -7046029254386353131
  %35 = zext i64 %34 to i128
  %36 = mul nuw i128 %35, 15485907386658061715
  %37 = lshr i128 %36, 64
  %38 = xor i128 %37, %36
  %39 = trunc i128 %38 to i64
  %40 = add i64 %1, 32
  %41 = inttoptr i64 %40 to ptr
  %42 = load i64, ptr %41, align 8
  %43 = add i64 %42, 464
  %44 = inttoptr i64 %43 to ptr
  %45 = load i64, ptr %44, align 8
  %46 = add nsw i64 %1, 36413952
  %47 = add nsw i64 %45, -16
  %48 = and i64 %47, %39
  %49 = add nsw i64 %46, %48
  %50 = inttoptr i64 %49 to ptr
  %51 = load i64, ptr %50, align 8
  %52 = icmp eq i64 %51, %2
  br i1 %52, label %53, label %57
53:
  %54 = add i64 %49, 8
  %55 = inttoptr i64 %54 to ptr
  %56 = load i64, ptr %55, align 8
  br label %31
57:
  %58 = and i64 %2, 4
  %59 = icmp eq i64 %58, 0
  %60 = shl nuw nsw i64 %2, 1
  br i1 %59, label %61, label %97
61:
  %62 = phi i64 [ %104, %97 ], [ %42, %57 ]
  %63 = phi i64 [ %103, %97 ], [ 0, %57 ]
  %64 = add nsw i64 %62, %60
  %65 = inttoptr i64 %64 to ptr
  %66 = load i32, ptr %65, align 4
  %67 = lshr i32 %66, 1
  %68 = icmp eq i32 %67, 0
  br i1 %68, label %72, label %69
69:
  %70 = zext nneg i32 %67 to i64
  %71 = add nuw nsw i64 %60, 8
  br label %105
72:
  %73 = phi i64 [ %63, %61 ], [ %117, %105 ]
  store i64 %2, ptr %50, align 8
  %74 = add i64 %49, 8
  %75 = inttoptr i64 %74 to ptr
  store i64 %73, ptr %75, align 8
  br label %31
76:
  %77 = phi i64 [ 0, %8 ], [ %90, %89 ]
  %78 = shl nsw i64 %77, 2
  %79 = add nsw i64 %23, %78
  %80 = inttoptr i64 %79 to ptr
  %81 = load <8 x i32>, ptr %80, align 4
  %82 = icmp eq <8 x i32> %81, %30
  %83 = bitcast <8 x i1> %82 to i8
  %84 = icmp eq i8 %83, 0
  br i1 %84, label %89, label %85
85:
  %86 = tail call i8 @llvm.cttz.i8(i8 %83, i1 true)
  %87 = zext nneg i8 %86 to i64
  %88 = or disjoint i64 %77, %87
  br label %92
89:
  %90 = add nuw nsw i64 %77, 8
  %91 = icmp samesign ult i64 %90, %27
  br i1 %91, label %76, label %92
92:
  %93 = phi i64 [ %88, %85 ], [ %90, %89 ]
  %94 = icmp slt i64 %93, %27
  %95 = shl nuw i64 1, %93
  %96 = select i1 %94, i64 %95, i64 0
  br label %31
97:
  %98 = or disjoint i64 %60, 4
  %99 = add i64 %98, %42
  %100 = inttoptr i64 %99 to ptr
  %101 = load i32, ptr %100, align 4
  %102 = zext i32 %101 to i64
  store i64 0, ptr %4, align 8
  call fastcc void @5(ptr %4, i64 %1, i64 %102)
  %103 = load i64, ptr %4, align 8
  %104 = load i64, ptr %41, align 8
  br label %61
105:
  %106 = phi i64 [ %63, %69 ], [ %117, %105 ]
  %107 = phi i64 [ 0, %69 ], [ %108, %105 ]
  %108 = add nuw nsw i64 %107, 1
  %109 = shl i64 %107, 2
  %110 = load i64, ptr %41, align 8
  %111 = add nuw nsw i64 %71, %109
  %112 = add i64 %111, %110
  %113 = inttoptr i64 %112 to ptr
  %114 = load i32, ptr %113, align 4
  %115 = zext i32 %114 to i64
  store i64 0, ptr %5, align 8
  call fastcc void @5(ptr %5, i64 %1, i64 %115)
  %116 = load i64, ptr %5, align 8
  %117 = or i64 %116, %106
  %118 = icmp eq i64 %108, %70
  br i1 %118, label %72, label %105
}
define internal fastcc void @6(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = alloca i64, align 8
  %7 = add i64 %1, 32
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = add i64 %1, 48
  %11 = inttoptr i64 %10 to ptr
  %12 = load i64, ptr %11, align 8
  %13 = sub nsw i64 %12, %2
  %14 = ashr i64 %13, 2
  store i64 %2, ptr %11, align 8
  %15 = shl i64 %14, 32
  %16 = or i64 %15, %3
  %17 = xor i64 %16, -7046029254386353131
  %18 = icmp slt i64 %14, 4
  br i1 %18, label %288, label %19
19:
  %20 = add i64 %2, 8
  br label %292
21:
  store i64 0, ptr %5, align 8
  store i64 0, ptr %6, align 8
  %22 = add i64 %1, 40
  %23 = inttoptr i64 %22 to ptr
  %24 = load i64, ptr %23, align 8
  %25 = icmp eq i64 %24, 0
  br i1 %25, label %26, label %284
26:
  %27 = load i64, ptr %8, align 8
  %28 = and i64 %13, -4
  %29 = add nsw i64 %28, 7
  %30 = and i64 %29, -8
  %31 = add nsw i64 %30, 8
  %32 = add i64 %27, 416
  %33 = inttoptr i64 %32 to ptr
  %34 = load i64, ptr %33, align 8
  %35 = icmp eq i64 %34, 0
  br i1 %35, label %194, label %36
36:
  %37 = add i64 %27, 96
  %38 = inttoptr i64 %37 to ptr
  %39 = load i64, ptr %38, align 8
  %40 = shl nuw nsw i64 %340, 7
  %41 = or disjoint i64 %40, 8
  %42 = add i64 %41, %39
  %43 = add i64 %27, 104
  %44 = inttoptr i64 %43 to ptr
  %45 = load i64, ptr %44, align 8
  %46 = inttoptr i64 %45 to ptr
  %47 = tail call i64 %46(i64 %42)
  %48 = add i64 %27, 120
  %49 = inttoptr i64 %48 to ptr
  %50 = load i64, ptr %49, align 8
  %51 = add i64 %50, %341
  %52 = inttoptr i64 %51 to ptr
  %53 = load atomic i64, ptr %52 acquire, align 8
  %54 = add i64 %27, 80
  %55 = inttoptr i64 %54 to ptr
  %56 = load i64, ptr %55, align 8
  %57 = add nsw i64 %53, -8
  %58 = shl i64 %348, %57
  %59 = add nsw i64 %58, %56
  %60 = shl nsw i64 -1, %57
  %61 = xor i64 %60, -1
  %62 = and i64 %336, %61
  %63 = shl nuw nsw i64 %62, 3
  %64 = add i64 %63, %59
  %65 = inttoptr i64 %64 to ptr
  %66 = load atomic i64, ptr %65 acquire, align 8
  %67 = icmp eq i64 %66, 0
  br i1 %67, label %68, label %227
68:
  %69 = load i64, ptr %8, align 8
  %70 = icmp slt i64 %14, 1
  br i1 %70, label %71, label %168
71:
  %72 = phi i64 [ %3, %68 ], [ %180, %168 ]
  %73 = add i64 %1, 360
  %74 = inttoptr i64 %73 to ptr
  %75 = load i64, ptr %74, align 8
  %76 = icmp eq i64 %3, 0
  %77 = select i1 %76, i64 0, i64 8
  %78 = and i64 %75, 8
  %79 = xor i64 %78, %77
  %80 = add nsw i64 %79, %75
  %81 = add nsw i64 %80, %31
  %82 = add i64 %1, 368
  %83 = inttoptr i64 %82 to ptr
  %84 = load i64, ptr %83, align 8
  %85 = icmp sgt i64 %81, %84
  br i1 %85, label %94, label %86
86:
  %87 = add i64 %1, 376
  %88 = inttoptr i64 %87 to ptr
  %89 = load i64, ptr %88, align 8
  %90 = add i64 %69, 128
  %91 = inttoptr i64 %90 to ptr
  %92 = load i64, ptr %91, align 8
  %93 = icmp eq i64 %89, %92
  br label %94
94:
  %95 = phi i1 [ %93, %86 ], [ false, %71 ]
  %96 = icmp sgt i64 %30, 1023
  br i1 %96, label %101, label %97
97:
  %98 = shl nsw i64 %72, 1
  %99 = icmp sgt i64 %98, %80
  %100 = select i1 %95, i1 %99, i1 false
  br i1 %100, label %101, label %130
101:
  %102 = add nsw i64 %30, 16
  %103 = add i64 %69, 512
  %104 = inttoptr i64 %103 to ptr
  %105 = load atomic i64, ptr %104 acquire, align 8
  %106 = add nsw i64 %105, %102
  %107 = add i64 %69, 88
  %108 = inttoptr i64 %107 to ptr
  %109 = load atomic i64, ptr %108 acquire, align 8
  %110 = shl i64 8, %109
  %111 = add nsw i64 %106, %110
  %112 = add i64 %69, 136
  %113 = inttoptr i64 %112 to ptr
  %114 = load i64, ptr %113, align 8
  %115 = icmp sgt i64 %111, %114
  br i1 %115, label %187, label %116
116:
  %117 = atomicrmw add ptr %104, i64 %102 acq_rel, align 8
  %118 = add nsw i64 %117, %102
  %119 = load atomic i64, ptr %108 acquire, align 8
  %120 = shl i64 8, %119
  %121 = add nsw i64 %118, %120
  %122 = load i64, ptr %113, align 8
  %123 = icmp sgt i64 %121, %122
  %124 = icmp eq i64 %117, 0
  %125 = or i1 %124, %123
  br i1 %125, label %187, label %126
126:
  %127 = and i64 %117, 8
  %128 = xor i64 %127, %77
  %129 = add nsw i64 %128, %117
  br label %182
130:
  br i1 %95, label %165, label %131
131:
  %132 = add i64 %69, 512
  %133 = inttoptr i64 %132 to ptr
  %134 = load atomic i64, ptr %133 acquire, align 8
  %135 = add nsw i64 %134, 4096
  %136 = add i64 %69, 88
  %137 = inttoptr i64 %136 to ptr
  %138 = load atomic i64, ptr %137 acquire, align 8
  %139 = shl i64 8, %138
  %140 = add nsw i64 %135, %139
  %141 = add i64 %69, 136
  %142 = inttoptr i64 %141 to ptr
  %143 = load i64, ptr %142, align 8
  %144 = icmp sgt i64 %140, %143
  br i1 %144, label %187, label %145
145:
  %146 = atomicrmw add ptr %133, i64 4096 acq_rel, align 8
  %147 = add nsw i64 %146, 4096
  %148 = load atomic i64, ptr %137 acquire, align 8
  %149 = shl i64 8, %148
  %150 = add nsw i64 %149, %147
  %151 = load i64, ptr %142, align 8
  %152 = icmp sgt i64 %150, %151
  %153 = icmp eq i64 %146, 0
  %154 = or i1 %153, %152
  br i1 %154, label %187, label %155
155:
  %156 = and i64 %146, 8
  %157 = xor i64 %156, %77
  %158 = add nsw i64 %157, %146
  store i64 %147, ptr %83, align 8
  %159 = add i64 %69, 128
  %160 = inttoptr i64 %159 to ptr
  %161 = load i64, ptr %160, align 8
  %162 = add i64 %1, 376
  %163 = inttoptr i64 %162 to ptr
  store i64 %161, ptr %163, align 8
  %164 = add nsw i64 %158, %31
  br label %165
165:
  %166 = phi i64 [ %164, %155 ], [ %81, %130 ]
  %167 = phi i64 [ %158, %155 ], [ %80, %130 ]
  store i64 %166, ptr %74, align 8
  br label %182
168:
  %169 = phi i64 [ %180, %168 ], [ %3, %68 ]
  %170 = phi i64 [ %171, %168 ], [ 0, %68 ]
  %171 = add nuw nsw i64 %170, 1
  %172 = shl i64 %170, 2
  %173 = add i64 %172, %2
  %174 = inttoptr i64 %173 to ptr
  %175 = load i32, ptr %174, align 4
  %176 = zext i32 %175 to i64
  %177 = and i64 %176, 3
  %178 = icmp eq i64 %177, 0
  %179 = select i1 %178, i64 %176, i64 0
  %180 = tail call i64 @llvm.smax.i64(i64 %179, i64 %169)
  %181 = icmp eq i64 %14, %171
  br i1 %181, label %71, label %168
182:
  %183 = phi i64 [ %129, %126 ], [ %167, %165 ]
  %184 = icmp eq i64 %183, 0
  br i1 %184, label %187, label %185
185:
  store i64 0, ptr %5, align 8
  call fastcc void @7(ptr %5, i64 %27, i64 %183, i64 %2, i64 %14, i64 %3, i64 %336)
  %186 = load i64, ptr %5, align 8
  br label %187
187:
  %188 = phi i64 [ %186, %185 ], [ 0, %182 ], [ 0, %116 ], [ %233, %282 ], [ 0, %131 ], [ 0, %145 ], [ 0, %101 ]
  %189 = add i64 %27, 112
  %190 = inttoptr i64 %189 to ptr
  %191 = load i64, ptr %190, align 8
  %192 = inttoptr i64 %191 to ptr
  %193 = tail call i64 %192(i64 %42)
  br label %215
194:
  %195 = add i64 %27, 512
  %196 = inttoptr i64 %195 to ptr
  %197 = load i64, ptr %196, align 8
  %198 = icmp eq i64 %3, 0
  %199 = select i1 %198, i64 0, i64 8
  %200 = and i64 %197, 8
  %201 = xor i64 %200, %199
  %202 = add nsw i64 %201, %197
  %203 = add nsw i64 %202, %31
  %204 = add i64 %27, 88
  %205 = inttoptr i64 %204 to ptr
  %206 = load atomic i64, ptr %205 acquire, align 8
  %207 = shl i64 8, %206
  %208 = add nsw i64 %203, %207
  %209 = add i64 %27, 136
  %210 = inttoptr i64 %209 to ptr
  %211 = load i64, ptr %210, align 8
  %212 = icmp sgt i64 %208, %211
  br i1 %212, label %218, label %213
213:
  store i64 0, ptr %6, align 8
  call fastcc void @7(ptr %6, i64 %27, i64 %202, i64 %2, i64 %14, i64 %3, i64 %336)
  %214 = load i64, ptr %6, align 8
  store atomic i64 %203, ptr %196 release, align 8
  br label %215
215:
  %216 = phi i64 [ %188, %187 ], [ %214, %213 ]
  %217 = icmp eq i64 %216, 0
  br i1 %217, label %218, label %284
218:
  %219 = add i64 %27, 144
  %220 = inttoptr i64 %219 to ptr
  store i64 1, ptr %220, align 8
  %221 = add i64 %27, 64
  %222 = inttoptr i64 %221 to ptr
  store i64 1, ptr %222, align 8
  %223 = add i64 %27, 72
  %224 = inttoptr i64 %223 to ptr
  %225 = load i64, ptr %224, align 8
  %226 = inttoptr i64 %225 to ptr
  store i64 1, ptr %226, align 8
  store i64 2, ptr %23, align 8
  br label %284
227:
  %228 = phi i64 [ %247, %241 ], [ %66, %36 ]
  %229 = phi i64 [ %243, %241 ], [ %62, %36 ]
  %230 = lshr i64 %228, 32
  %231 = icmp eq i64 %230, %336
  br i1 %231, label %232, label %241
232:
  %233 = and i64 %228, 4294967295
  %234 = shl nuw nsw i64 %233, 1
  %235 = add nsw i64 %234, %27
  %236 = inttoptr i64 %235 to ptr
  %237 = load i32, ptr %236, align 4
  %238 = lshr i32 %237, 1
  %239 = zext nneg i32 %238 to i64
  %240 = icmp eq i64 %14, %239
  br i1 %240, label %249, label %241
241:
  %242 = add nuw nsw i64 %229, 1
  %243 = and i64 %242, %61
  %244 = shl i64 %243, 3
  %245 = add i64 %244, %59
  %246 = inttoptr i64 %245 to ptr
  %247 = load atomic i64, ptr %246 acquire, align 8
  %248 = icmp eq i64 %247, 0
  br i1 %248, label %68, label %227
249:
  %250 = and i64 %228, 7
  %251 = icmp eq i64 %250, 4
  br i1 %251, label %252, label %257
252:
  %253 = add i64 %235, 4
  %254 = inttoptr i64 %253 to ptr
  %255 = load i32, ptr %254, align 4
  %256 = zext i32 %255 to i64
  br label %257
257:
  %258 = phi i64 [ %256, %252 ], [ 0, %249 ]
  %259 = icmp eq i64 %258, %3
  br i1 %259, label %260, label %241
260:
  %261 = add nsw i64 %235, 8
  br label %262
262:
  %263 = phi i64 [ 0, %260 ], [ %280, %279 ]
  %264 = shl nsw i64 %263, 2
  %265 = add nsw i64 %261, %264
  %266 = add nsw i64 %264, %2
  %267 = inttoptr i64 %265 to ptr
  %268 = load <8 x i32>, ptr %267, align 4
  %269 = inttoptr i64 %266 to ptr
  %270 = load <8 x i32>, ptr %269, align 4
  %271 = icmp ne <8 x i32> %268, %270
  %272 = bitcast <8 x i1> %271 to i8
  %273 = icmp eq i8 %272, 0
  br i1 %273, label %279, label %274
274:
  %275 = tail call i8 @llvm.cttz.i8(i8 %272, i1 true)
  %276 = zext nneg i8 %275 to i64
  %277 = or disjoint i64 %263, %276
  %278 = icmp slt i64 %277, %14
  br i1 %278, label %241, label %282
279:
  %280 = add nuw nsw i64 %263, 8
  %281 = icmp slt i64 %280, %14
  br i1 %281, label %262, label %282
282:
  %283 = icmp eq i64 %233, 0
  br i1 %283, label %68, label %187
284:
  %285 = phi i64 [ 0, %21 ], [ 0, %218 ], [ %216, %215 ]
  br label %286
286:
  %287 = phi i64 [ %366, %415 ], [ %285, %284 ]
  store i64 %287, ptr %0, align 8
  ret void
288:
  %289 = phi i64 [ %17, %4 ], [ %310, %292 ]
  %290 = phi i64 [ 0, %4 ], [ %293, %292 ]
  %291 = icmp slt i64 %290, %14
  br i1 %291, label %313, label %329
292:
  %293 = phi i64 [ 4, %19 ], [ %311, %292 ]
  %294 = phi i64 [ 0, %19 ], [ %293, %292 ]
  %295 = phi i64 [ %17, %19 ], [ %310, %292 ]
  %296 = shl i64 %294, 2
  %297 = add i64 %296, %2
  %298 = inttoptr i64 %297 to ptr
  %299 = load i64, ptr %298, align 4
  %300 = xor i64 %299, -6884282663029611473
  %301 = add i64 %20, %296
  %302 = inttoptr i64 %301 to ptr
  %303 = load i64, ptr %302, align 4
  %304 = xor i64 %303, %295
  %305 = zext i64 %300 to i128
  %306 = zext i64 %304 to i128
  %307 = mul nuw i128 %306, %305
  %308 = lshr i128 %307, 64
  %309 = xor i128 %308, %307
  %310 = trunc i128 %309 to i64
  %311 = add nuw nsw i64 %293, 4
  %312 = icmp sgt i64 %311, %14
  br i1 %312, label %288, label %292
313:
  %314 = phi i64 [ %327, %313 ], [ %290, %288 ]
  %315 = phi i64 [ %326, %313 ], [ %289, %288 ]
  %316 = shl i64 %314, 2
  %317 = add i64 %316, %2
  %318 = inttoptr i64 %317 to ptr
  %319 = load i32, ptr %318, align 4
  %320 = zext i32 %319 to i64
  %321 = xor i64 %315, %320
  %322 = zext i64 %321 to i128
  %323 = mul nuw i128 %322, 15485907386658061715
  %324 = lshr i128 %323, 64
  %325 = xor i128 %324, %323
  %326 = trunc i128 %325 to i64
  %327 = add nuw nsw i64 %314, 1
  %328 = icmp eq i64 %327, %14
  br i1 %328, label %329, label %313
329:
  %330 = phi i64 [ %289, %288 ], [ %326, %313 ]
  %331 = zext i64 %330 to i128
  %332 = mul nuw i128 %331, 15485907386658061715
  %333 = lshr i128 %332, 64
  %334 = xor i128 %333, %332
  %335 = trunc i128 %334 to i64
  %336 = and i64 %335, 4294967295
  %337 = add i64 %9, 120
  %338 = inttoptr i64 %337 to ptr
  %339 = load i64, ptr %338, align 8
  %340 = lshr i64 %336, 24
  %341 = shl nuw nsw i64 %340, 3
  %342 = add i64 %339, %341
  %343 = inttoptr i64 %342 to ptr
  %344 = load atomic i64, ptr %343 acquire, align 8
  %345 = add i64 %9, 80
  %346 = inttoptr i64 %345 to ptr
  %347 = load i64, ptr %346, align 8
  %348 = or disjoint i64 %341, 2048
  %349 = add nsw i64 %344, -8
  %350 = shl i64 %348, %349
  %351 = add nsw i64 %350, %347
  %352 = shl nsw i64 -1, %349
  %353 = xor i64 %352, -1
  %354 = and i64 %336, %353
  %355 = shl nuw nsw i64 %354, 3
  %356 = add i64 %351, %355
  %357 = inttoptr i64 %356 to ptr
  %358 = load atomic i64, ptr %357 acquire, align 8
  %359 = icmp eq i64 %358, 0
  br i1 %359, label %21, label %360
360:
  %361 = phi i64 [ %380, %374 ], [ %358, %329 ]
  %362 = phi i64 [ %376, %374 ], [ %354, %329 ]
  %363 = lshr i64 %361, 32
  %364 = icmp eq i64 %363, %336
  br i1 %364, label %365, label %374
365:
  %366 = and i64 %361, 4294967295
  %367 = shl nuw nsw i64 %366, 1
  %368 = add nsw i64 %367, %9
  %369 = inttoptr i64 %368 to ptr
  %370 = load i32, ptr %369, align 4
  %371 = lshr i32 %370, 1
  %372 = zext nneg i32 %371 to i64
  %373 = icmp eq i64 %14, %372
  br i1 %373, label %382, label %374
374:
  %375 = add nuw nsw i64 %362, 1
  %376 = and i64 %375, %353
  %377 = shl i64 %376, 3
  %378 = add i64 %351, %377
  %379 = inttoptr i64 %378 to ptr
  %380 = load atomic i64, ptr %379 acquire, align 8
  %381 = icmp eq i64 %380, 0
  br i1 %381, label %21, label %360
382:
  %383 = and i64 %361, 7
  %384 = icmp eq i64 %383, 4
  br i1 %384, label %385, label %390
385:
  %386 = add i64 %368, 4
  %387 = inttoptr i64 %386 to ptr
  %388 = load i32, ptr %387, align 4
  %389 = zext i32 %388 to i64
  br label %390
390:
  %391 = phi i64 [ %389, %385 ], [ 0, %382 ]
  %392 = icmp eq i64 %391, %3
  br i1 %392, label %393, label %374
393:
  %394 = add nsw i64 %368, 8
  br label %395
395:
  %396 = phi i64 [ 0, %393 ], [ %413, %412 ]
  %397 = shl nsw i64 %396, 2
  %398 = add nsw i64 %394, %397
  %399 = add nsw i64 %397, %2
  %400 = inttoptr i64 %398 to ptr
  %401 = load <8 x i32>, ptr %400, align 4
  %402 = inttoptr i64 %399 to ptr
  %403 = load <8 x i32>, ptr %402, align 4
  %404 = icmp ne <8 x i32> %401, %403
  %405 = bitcast <8 x i1> %404 to i8
  %406 = icmp eq i8 %405, 0
  br i1 %406, label %412, label %407
407:
  %408 = tail call i8 @llvm.cttz.i8(i8 %405, i1 true)
  %409 = zext nneg i8 %408 to i64
  %410 = or disjoint i64 %396, %409
  %411 = icmp slt i64 %410, %14
  br i1 %411, label %374, label %415
412:
  %413 = add nuw nsw i64 %396, 8
  %414 = icmp slt i64 %413, %14
  br i1 %414, label %395, label %415
415:
  %416 = icmp eq i64 %366, 0
  br i1 %416, label %21, label %286
}
define internal fastcc void @7(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5, i64 %6) nounwind {
  %8 = add nsw i64 %2, %1
  %9 = icmp eq i64 %5, 0
  br i1 %9, label %10, label %108
10:
  %11 = icmp slt i64 %4, 1
  br i1 %11, label %12, label %39
12:
  %13 = icmp eq i64 %4, 0
  br i1 %13, label %14, label %18
14:
  %15 = inttoptr i64 %8 to ptr
  store i32 1, ptr %15, align 4
  %16 = add i64 %8, 4
  %17 = inttoptr i64 %16 to ptr
  store i32 14, ptr %17, align 4
  br label %78
18:
  %19 = phi i64 [ 14, %12 ], [ %63, %39 ]
  %20 = inttoptr i64 %3 to ptr
  %21 = load i32, ptr %20, align 4
  %22 = icmp eq i32 %21, 3
  br i1 %22, label %23, label %34
23:
  %24 = shl nsw i64 %4, 2
  %25 = add i64 %3, -4
  %26 = add i64 %25, %24
  %27 = inttoptr i64 %26 to ptr
  %28 = load i32, ptr %27, align 4
  %29 = zext i32 %28 to i64
  %30 = shl nsw i64 %4, 1
  %31 = and i64 %30, 4294967294
  %32 = or disjoint i64 %31, 1
  %33 = icmp eq i64 %32, %29
  br label %34
34:
  %35 = phi i1 [ %33, %23 ], [ false, %18 ]
  %36 = icmp eq i64 %19, 1
  %37 = select i1 %35, i1 %36, i1 false
  %38 = zext i1 %37 to i64
  br label %65
39:
  %40 = phi i64 [ %63, %39 ], [ 14, %10 ]
  %41 = phi i64 [ %42, %39 ], [ 0, %10 ]
  %42 = add nuw nsw i64 %41, 1
  %43 = shl i64 %41, 2
  %44 = add i64 %43, %3
  %45 = inttoptr i64 %44 to ptr
  %46 = load i32, ptr %45, align 4
  %47 = zext i32 %46 to i64
  %48 = and i32 %46, 1
  %49 = icmp ne i32 %48, 0
  %50 = and i64 %47, 255
  %51 = icmp eq i64 %50, 10
  %52 = or i1 %49, %51
  %53 = and i32 %46, 2
  %54 = icmp eq i32 %53, 0
  %55 = and i64 %47, 4
  %56 = select i1 %54, i64 %55, i64 %50
  %57 = select i1 %52, i64 1, i64 %56
  %58 = icmp eq i64 %57, %40
  %59 = icmp eq i64 %57, 14
  %60 = or i1 %58, %59
  %61 = icmp eq i64 %40, 14
  %62 = select i1 %61, i64 %57, i64 255
  %63 = select i1 %60, i64 %40, i64 %62
  %64 = icmp eq i64 %4, %42
  br i1 %64, label %18, label %39
65:
  %66 = phi i64 [ %114, %108 ], [ %38, %34 ]
  %67 = phi i64 [ %5, %108 ], [ %19, %34 ]
  %68 = shl nsw i64 %4, 1
  %69 = or i64 %66, %68
  %70 = trunc i64 %69 to i32
  %71 = inttoptr i64 %8 to ptr
  store i32 %70, ptr %71, align 4
  %72 = trunc i64 %67 to i32
  %73 = add i64 %8, 4
  %74 = inttoptr i64 %73 to ptr
  store i32 %72, ptr %74, align 4
  %75 = icmp slt i64 %4, 1
  br i1 %75, label %78, label %76
76:
  %77 = add nsw i64 %8, 8
  br label %115
78:
  %79 = add nsw i64 %8, 256
  %80 = inttoptr i64 %79 to ptr
  tail call void @llvm.prefetch.p0(ptr %80, i32 0, i32 3, i32 1)
  %81 = ashr i64 %2, 1
  %82 = lshr i64 %6, 24
  %83 = add i64 %1, 120
  %84 = inttoptr i64 %83 to ptr
  %85 = load i64, ptr %84, align 8
  %86 = shl nuw nsw i64 %82, 3
  %87 = add i64 %85, %86
  %88 = inttoptr i64 %87 to ptr
  %89 = load i64, ptr %88, align 8
  %90 = add i64 %1, 96
  %91 = inttoptr i64 %90 to ptr
  %92 = load i64, ptr %91, align 8
  %93 = shl nuw nsw i64 %82, 7
  %94 = add nsw i64 %92, %93
  %95 = inttoptr i64 %94 to ptr
  %96 = load i64, ptr %95, align 8
  %97 = add nsw i64 %96, 1
  %98 = shl nsw i64 %97, 1
  %99 = add nsw i64 %89, -8
  %100 = shl nuw i64 1, %99
  %101 = icmp sgt i64 %98, %100
  br i1 %101, label %125, label %102
102:
  %103 = add i64 %1, 80
  %104 = inttoptr i64 %103 to ptr
  %105 = or disjoint i64 %86, 2048
  br label %214
106:
  %107 = phi i64 [ %81, %239 ], [ 0, %240 ], [ 0, %244 ]
  store i64 %107, ptr %0, align 8
  ret void
108:
  %109 = shl nsw i64 %5, 1
  %110 = add nsw i64 %109, %1
  %111 = inttoptr i64 %110 to ptr
  %112 = load i32, ptr %111, align 4
  %113 = and i32 %112, 1
  %114 = zext nneg i32 %113 to i64
  br label %65
115:
  %116 = phi i64 [ 0, %76 ], [ %117, %115 ]
  %117 = add nuw nsw i64 %116, 1
  %118 = shl i64 %116, 2
  %119 = add i64 %118, %3
  %120 = inttoptr i64 %119 to ptr
  %121 = load i32, ptr %120, align 4
  %122 = add i64 %77, %118
  %123 = inttoptr i64 %122 to ptr
  store i32 %121, ptr %123, align 4
  %124 = icmp eq i64 %117, %4
  br i1 %124, label %78, label %115
125:
  %126 = shl i64 16, %89
  %127 = add i64 %1, 136
  %128 = inttoptr i64 %127 to ptr
  %129 = load i64, ptr %128, align 8
  %130 = icmp sgt i64 %126, %129
  br i1 %130, label %240, label %131
131:
  %132 = add i64 %1, 80
  %133 = inttoptr i64 %132 to ptr
  %134 = load i64, ptr %133, align 8
  %135 = or disjoint i64 %86, 2048
  %136 = shl i64 %135, %99
  %137 = add nsw i64 %134, %136
  %138 = icmp eq i64 %99, 63
  %139 = select i1 %138, i64 0, i64 %100
  %140 = icmp sgt i64 %139, 0
  br i1 %140, label %141, label %154
141:
  %142 = add nsw i64 %89, -7
  %143 = shl i64 %135, %142
  %144 = shl nsw i64 -1, %142
  %145 = xor i64 %144, -1
  br label %179
146:
  %147 = load i64, ptr %133, align 8
  %148 = add nsw i64 %147, %143
  %149 = lshr i64 %185, 32
  br label %187
150:
  %151 = load i64, ptr %84, align 8
  %152 = add i64 %151, %86
  %153 = inttoptr i64 %152 to ptr
  br label %154
154:
  %155 = phi ptr [ %153, %150 ], [ %88, %131 ]
  %156 = atomicrmw add ptr %155, i64 1 acq_rel, align 8
  %157 = add nsw i64 %89, 1
  br label %197
158:
  %159 = add i64 %1, 88
  %160 = inttoptr i64 %159 to ptr
  store atomic i64 %212, ptr %160 release, align 8
  %161 = icmp sgt i64 %207, %89
  %162 = icmp sgt i64 %89, 12
  %163 = and i1 %162, %161
  br i1 %163, label %164, label %214
164:
  %165 = load i64, ptr %133, align 8
  %166 = shl i64 2048, %99
  %167 = add nsw i64 %165, %166
  %168 = add i64 %1, 152
  %169 = inttoptr i64 %168 to ptr
  %170 = load i64, ptr %169, align 8
  %171 = shl i64 8, %89
  %172 = add i64 %1, 160
  %173 = inttoptr i64 %172 to ptr
  %174 = load i64, ptr %173, align 8
  %175 = inttoptr i64 %170 to ptr
  %176 = tail call i64 %175(i64 %167, i64 %171, i64 %174)
  br label %214
177:
  %178 = icmp eq i64 %181, %139
  br i1 %178, label %150, label %179
179:
  %180 = phi i64 [ 0, %141 ], [ %181, %177 ]
  %181 = add nuw nsw i64 %180, 1
  %182 = shl i64 %180, 3
  %183 = add i64 %137, %182
  %184 = inttoptr i64 %183 to ptr
  %185 = load i64, ptr %184, align 8
  %186 = icmp eq i64 %185, 0
  br i1 %186, label %177, label %146
187:
  %188 = phi i64 [ %149, %146 ], [ %195, %187 ]
  %189 = and i64 %188, %145
  %190 = shl i64 %189, 3
  %191 = add i64 %148, %190
  %192 = inttoptr i64 %191 to ptr
  %193 = load i64, ptr %192, align 8
  %194 = icmp eq i64 %193, 0
  %195 = add nuw nsw i64 %189, 1
  br i1 %194, label %196, label %187
196:
  store atomic i64 %185, ptr %192 release, align 8
  br label %177
197:
  %198 = phi i64 [ %157, %154 ], [ %212, %197 ]
  %199 = phi i64 [ %157, %154 ], [ %207, %197 ]
  %200 = phi i64 [ 0, %154 ], [ %201, %197 ]
  %201 = add nuw nsw i64 %200, 1
  %202 = shl i64 %200, 3
  %203 = load i64, ptr %84, align 8
  %204 = add i64 %203, %202
  %205 = inttoptr i64 %204 to ptr
  %206 = load atomic i64, ptr %205 acquire, align 8
  %207 = tail call i64 @llvm.smin.i64(i64 %206, i64 %199)
  %208 = load i64, ptr %84, align 8
  %209 = add i64 %208, %202
  %210 = inttoptr i64 %209 to ptr
  %211 = load atomic i64, ptr %210 acquire, align 8
  %212 = tail call i64 @llvm.smax.i64(i64 %211, i64 %198)
  %213 = icmp eq i64 %201, 256
  br i1 %213, label %158, label %197
214:
  %215 = phi i64 [ %105, %102 ], [ %135, %158 ], [ %135, %164 ]
  %216 = phi ptr [ %104, %102 ], [ %133, %158 ], [ %133, %164 ]
  %217 = phi i64 [ %89, %102 ], [ %157, %158 ], [ %157, %164 ]
  %218 = load i64, ptr %91, align 8
  %219 = add nsw i64 %218, %93
  %220 = inttoptr i64 %219 to ptr
  store i64 %97, ptr %220, align 8
  %221 = load i64, ptr %216, align 8
  %222 = add nsw i64 %217, -8
  %223 = shl i64 %215, %222
  %224 = add nsw i64 %221, %223
  %225 = shl nuw i64 %6, 32
  %226 = or i64 %225, %81
  %227 = shl nsw i64 -1, %222
  %228 = xor i64 %227, -1
  %229 = lshr i64 %226, 32
  br label %230
230:
  %231 = phi i64 [ %229, %214 ], [ %238, %230 ]
  %232 = and i64 %231, %228
  %233 = shl i64 %232, 3
  %234 = add i64 %224, %233
  %235 = inttoptr i64 %234 to ptr
  %236 = load i64, ptr %235, align 8
  %237 = icmp eq i64 %236, 0
  %238 = add nuw nsw i64 %232, 1
  br i1 %237, label %239, label %230
239:
  store atomic i64 %226, ptr %235 release, align 8
  br label %106
240:
  %241 = icmp sgt i64 %4, -2
  br i1 %241, label %242, label %106
242:
  %243 = add nsw i64 %4, 2
  br label %244
244:
  %245 = phi i64 [ %247, %244 ], [ %243, %242 ]
  %246 = phi i64 [ %248, %244 ], [ 0, %242 ]
  %247 = add nsw i64 %245, -1
  %248 = add nuw nsw i64 %246, 1
  %249 = shl i64 %246, 2
  %250 = add i64 %249, %8
  %251 = inttoptr i64 %250 to ptr
  store i32 0, ptr %251, align 4
  %252 = icmp samesign ugt i64 %245, 1
  br i1 %252, label %244, label %106
}
declare void @llvm.prefetch.p0(ptr readonly, i32 immarg, i32 immarg, i32 immarg)
define internal fastcc void @8(ptr noalias nonnull writeonly %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  %5 = add i64 %1, 48
  %6 = inttoptr i64 %5 to ptr
  %7 = load i64, ptr %6, align 8
  %8 = sub nsw i64 %7, %2
  %9 = ashr i64 %8, 2
  %10 = add i64 %1, 40
  %11 = inttoptr i64 %10 to ptr
  %12 = load i64, ptr %11, align 8
  %13 = icmp sgt i64 %9, 0
  br i1 %13, label %15, label %14
14:
  br label %1385
15:
  %16 = add i64 %1, 32
  %17 = inttoptr i64 %16 to ptr
  %18 = add nsw i64 %1, 35652096
  br label %19
19:
  %20 = phi i64 [ 0, %15 ], [ %21, %662 ]
  %21 = add nuw nsw i64 %20, 1
  %22 = shl i64 %20, 2
  %23 = add i64 %22, %2
  %24 = inttoptr i64 %23 to ptr
  %25 = load i32, ptr %24, align 4
  %26 = zext i32 %25 to i64
  %27 = urem i64 %20, 12
  %28 = sub nuw nsw i64 %20, %27
  %29 = icmp eq i64 %27, 0
  br i1 %29, label %662, label %30
30:
  %31 = phi i64 [ %32, %656 ], [ %20, %19 ]
  %32 = add nsw i64 %31, -1
  %33 = shl i64 %32, 2
  %34 = add i64 %33, %2
  %35 = inttoptr i64 %34 to ptr
  %36 = load i32, ptr %35, align 4
  %37 = zext i32 %36 to i64
  %38 = or i64 %37, %26
  %39 = and i64 %38, 3
  %40 = icmp eq i64 %39, 0
  br i1 %40, label %328, label %41
41:
  %42 = icmp eq i32 %25, %36
  br i1 %42, label %662, label %43
43:
  %44 = phi i64 [ %264, %259 ], [ %37, %41 ]
  %45 = phi i64 [ %267, %259 ], [ %26, %41 ]
  %46 = and i64 %45, 1
  %47 = and i64 %46, %44
  %48 = icmp eq i64 %47, 0
  br i1 %48, label %55, label %49
49:
  %50 = shl nuw i64 %45, 32
  %51 = ashr i64 %50, 33
  %52 = shl nuw i64 %44, 32
  %53 = ashr i64 %52, 33
  %54 = sub nsw i64 %51, %53
  br label %653
55:
  %56 = icmp ne i64 %46, 0
  %57 = and i64 %45, 255
  %58 = icmp eq i64 %57, 10
  %59 = or i1 %56, %58
  %60 = and i64 %45, 2
  %61 = icmp eq i64 %60, 0
  %62 = and i64 %45, 4
  %63 = select i1 %61, i64 %62, i64 %57
  %64 = select i1 %59, i64 1, i64 %63
  %65 = and i64 %44, 1
  %66 = icmp ne i64 %65, 0
  %67 = and i64 %44, 255
  %68 = icmp eq i64 %67, 10
  %69 = or i1 %66, %68
  %70 = and i64 %44, 2
  %71 = icmp eq i64 %70, 0
  %72 = and i64 %44, 4
  %73 = select i1 %71, i64 %72, i64 %67
  %74 = select i1 %69, i64 1, i64 %73
  %75 = icmp ne i64 %64, %74
  %76 = icmp eq i64 %64, 1
  %77 = or i1 %76, %75
  br i1 %77, label %78, label %126
78:
  %79 = icmp eq i64 %64, %74
  %80 = icmp eq i64 %64, 14
  %81 = or i1 %80, %79
  %82 = icmp eq i64 %74, 14
  %83 = or i1 %82, %81
  br i1 %83, label %87, label %84
84:
  %85 = load i64, ptr %11, align 8
  %86 = or i64 %85, 1
  store i64 %86, ptr %11, align 8
  br label %87
87:
  br i1 %76, label %93, label %88
88:
  %89 = icmp samesign ult i64 %64, 7
  br i1 %89, label %90, label %93
90:
  %91 = getelementptr inbounds nuw i64, ptr @0, i64 %64
  %92 = load i64, ptr %91, align 8
  br label %93
93:
  %94 = phi i64 [ %92, %90 ], [ 2, %87 ], [ 0, %88 ]
  %95 = icmp eq i64 %74, 1
  br i1 %95, label %274, label %269
96:
  br i1 %76, label %102, label %97
97:
  %98 = icmp samesign ult i64 %64, 7
  br i1 %98, label %99, label %102
99:
  %100 = getelementptr inbounds nuw i64, ptr @0, i64 %64
  %101 = load i64, ptr %100, align 8
  br label %102
102:
  %103 = phi i64 [ %101, %99 ], [ 2, %96 ], [ 0, %97 ]
  br i1 %95, label %282, label %277
104:
  br i1 %76, label %123, label %126
105:
  %106 = shl nuw i64 %45, 32
  %107 = ashr i64 %106, 33
  br label %124
108:
  %109 = load i64, ptr %17, align 8
  %110 = add i64 %109, 200
  %111 = inttoptr i64 %110 to ptr
  %112 = load i64, ptr %111, align 8
  %113 = lshr i64 %45, 8
  %114 = xor i64 %113, -1
  %115 = shl nsw i64 %114, 3
  %116 = add i64 %112, %115
  %117 = inttoptr i64 %116 to ptr
  %118 = load i64, ptr %117, align 8
  %119 = add nsw i64 %118, 40
  %120 = inttoptr i64 %119 to ptr
  %121 = load i32, ptr %120, align 4
  %122 = sext i32 %121 to i64
  br label %124
123:
  br i1 %56, label %105, label %108
124:
  %125 = phi i64 [ %107, %105 ], [ %122, %108 ]
  br i1 %66, label %285, label %288
126:
  br i1 %61, label %129, label %127
127:
  %128 = sub nsw i64 %45, %44
  br label %653
129:
  %130 = icmp eq i64 %64, 4
  %131 = load i64, ptr %17, align 8
  %132 = shl nuw nsw i64 %45, 1
  br i1 %130, label %135, label %133
133:
  %134 = shl nuw nsw i64 %44, 1
  br label %229
135:
  %136 = add i64 %131, 4
  %137 = add i64 %136, %132
  %138 = inttoptr i64 %137 to ptr
  %139 = load i32, ptr %138, align 4
  %140 = shl nuw nsw i64 %44, 1
  %141 = add i64 %136, %140
  %142 = inttoptr i64 %141 to ptr
  %143 = load i32, ptr %142, align 4
  %144 = icmp eq i32 %139, %143
  br i1 %144, label %229, label %145
145:
  %146 = add nsw i64 %131, %132
  %147 = add i64 %146, 4
  %148 = inttoptr i64 %147 to ptr
  %149 = load i32, ptr %148, align 4
  %150 = zext i32 %149 to i64
  %151 = shl nuw nsw i64 %150, 1
  %152 = add nsw i64 %151, %131
  %153 = add i64 %152, 4
  %154 = inttoptr i64 %153 to ptr
  %155 = load i32, ptr %154, align 4
  %156 = add nsw i64 %131, %140
  %157 = add i64 %156, 4
  %158 = inttoptr i64 %157 to ptr
  %159 = load i32, ptr %158, align 4
  %160 = zext i32 %159 to i64
  %161 = shl nuw nsw i64 %160, 1
  %162 = add nsw i64 %161, %131
  %163 = add i64 %162, 4
  %164 = inttoptr i64 %163 to ptr
  %165 = load i32, ptr %164, align 4
  %166 = icmp eq i32 %165, 6
  %167 = icmp eq i32 %155, 6
  %168 = and i1 %167, %166
  br i1 %168, label %229, label %169
169:
  %170 = inttoptr i64 %162 to ptr
  %171 = load i32, ptr %170, align 4
  %172 = icmp ult i32 %171, 2
  br i1 %172, label %197, label %173
173:
  %174 = and i64 %45, 5
  %175 = icmp eq i64 %174, 4
  br i1 %175, label %176, label %190
176:
  %177 = inttoptr i64 %146 to ptr
  %178 = load i32, ptr %177, align 4
  %179 = and i32 %178, 1
  %180 = icmp eq i32 %179, 0
  br i1 %180, label %190, label %181
181:
  %182 = xor i32 %178, %171
  %183 = icmp ult i32 %182, 2
  br i1 %183, label %184, label %197
184:
  %185 = add nsw i64 %162, 8
  %186 = inttoptr i64 %185 to ptr
  %187 = load i32, ptr %186, align 4
  %188 = and i32 %187, 1
  %189 = icmp eq i32 %188, 0
  br i1 %189, label %225, label %197
190:
  %191 = add nsw i64 %152, 8
  %192 = inttoptr i64 %191 to ptr
  %193 = load i32, ptr %192, align 4
  %194 = and i32 %193, 255
  %195 = icmp ne i32 %194, 6
  %196 = or i1 %166, %195
  br i1 %196, label %197, label %225
197:
  %198 = inttoptr i64 %152 to ptr
  %199 = load i32, ptr %198, align 4
  %200 = icmp ult i32 %199, 2
  br i1 %200, label %229, label %201
201:
  %202 = and i64 %44, 7
  %203 = icmp eq i64 %202, 4
  br i1 %203, label %204, label %218
204:
  %205 = inttoptr i64 %156 to ptr
  %206 = load i32, ptr %205, align 4
  %207 = and i32 %206, 1
  %208 = icmp eq i32 %207, 0
  br i1 %208, label %218, label %209
209:
  %210 = xor i32 %206, %199
  %211 = icmp ult i32 %210, 2
  br i1 %211, label %212, label %229
212:
  %213 = add nsw i64 %152, 8
  %214 = inttoptr i64 %213 to ptr
  %215 = load i32, ptr %214, align 4
  %216 = and i32 %215, 1
  %217 = icmp eq i32 %216, 0
  br i1 %217, label %225, label %229
218:
  %219 = add nsw i64 %162, 8
  %220 = inttoptr i64 %219 to ptr
  %221 = load i32, ptr %220, align 4
  %222 = and i32 %221, 255
  %223 = icmp ne i32 %222, 6
  %224 = or i1 %167, %223
  br i1 %224, label %229, label %225
225:
  %226 = load i64, ptr %11, align 8
  %227 = or i64 %226, 1
  store i64 %227, ptr %11, align 8
  %228 = load i64, ptr %17, align 8
  br label %229
229:
  %230 = phi i64 [ %134, %133 ], [ %140, %218 ], [ %140, %197 ], [ %140, %209 ], [ %140, %145 ], [ %140, %212 ], [ %140, %225 ], [ %140, %135 ]
  %231 = phi i64 [ %131, %133 ], [ %131, %218 ], [ %131, %197 ], [ %131, %209 ], [ %131, %145 ], [ %131, %212 ], [ %228, %225 ], [ %131, %135 ]
  %232 = phi i1 [ false, %133 ], [ true, %218 ], [ true, %197 ], [ true, %209 ], [ true, %145 ], [ true, %212 ], [ true, %225 ], [ false, %135 ]
  %233 = add nsw i64 %231, %132
  %234 = inttoptr i64 %233 to ptr
  %235 = load i32, ptr %234, align 4
  %236 = lshr i32 %235, 1
  %237 = zext nneg i32 %236 to i64
  %238 = add nsw i64 %231, %230
  %239 = inttoptr i64 %238 to ptr
  %240 = load i32, ptr %239, align 4
  %241 = lshr i32 %240, 1
  %242 = icmp eq i32 %236, %241
  br i1 %242, label %246, label %243
243:
  %244 = zext nneg i32 %241 to i64
  %245 = sub nsw i64 %237, %244
  br label %653
246:
  br i1 %232, label %247, label %250
247:
  %248 = add i64 %233, 4
  %249 = add i64 %238, 4
  br label %259
250:
  %251 = add nsw i64 %233, 8
  %252 = add nsw i64 %238, 8
  br label %306
253:
  %254 = sub nsw i64 %45, %44
  br label %653
255:
  %256 = shl i64 %326, 2
  %257 = add i64 %256, %251
  %258 = add i64 %256, %252
  br label %259
259:
  %260 = phi i64 [ %248, %247 ], [ %257, %255 ]
  %261 = phi i64 [ %249, %247 ], [ %258, %255 ]
  %262 = inttoptr i64 %261 to ptr
  %263 = load i32, ptr %262, align 4
  %264 = zext i32 %263 to i64
  %265 = inttoptr i64 %260 to ptr
  %266 = load i32, ptr %265, align 4
  %267 = zext i32 %266 to i64
  %268 = icmp eq i32 %266, %263
  br i1 %268, label %662, label %43
269:
  %270 = icmp samesign ult i64 %74, 7
  br i1 %270, label %271, label %274
271:
  %272 = getelementptr inbounds nuw i64, ptr @0, i64 %74
  %273 = load i64, ptr %272, align 8
  br label %274
274:
  %275 = phi i64 [ %273, %271 ], [ 2, %93 ], [ 0, %269 ]
  %276 = icmp eq i64 %94, %275
  br i1 %276, label %104, label %96
277:
  %278 = icmp samesign ult i64 %74, 7
  br i1 %278, label %279, label %282
279:
  %280 = getelementptr inbounds nuw i64, ptr @1, i64 %74
  %281 = load i64, ptr %280, align 8
  br label %282
282:
  %283 = phi i64 [ %281, %279 ], [ -2, %102 ], [ 0, %277 ]
  %284 = add nsw i64 %283, %103
  br label %653
285:
  %286 = shl nuw i64 %44, 32
  %287 = ashr i64 %286, 33
  br label %303
288:
  %289 = load i64, ptr %17, align 8
  %290 = add i64 %289, 200
  %291 = inttoptr i64 %290 to ptr
  %292 = load i64, ptr %291, align 8
  %293 = lshr i64 %44, 8
  %294 = xor i64 %293, -1
  %295 = shl nsw i64 %294, 3
  %296 = add i64 %292, %295
  %297 = inttoptr i64 %296 to ptr
  %298 = load i64, ptr %297, align 8
  %299 = add nsw i64 %298, 40
  %300 = inttoptr i64 %299 to ptr
  %301 = load i32, ptr %300, align 4
  %302 = sext i32 %301 to i64
  br label %303
303:
  %304 = phi i64 [ %287, %285 ], [ %302, %288 ]
  %305 = sub nsw i64 %125, %304
  br label %653
306:
  %307 = phi i64 [ 0, %250 ], [ %323, %322 ]
  %308 = shl nsw i64 %307, 2
  %309 = add nsw i64 %308, %251
  %310 = add nsw i64 %308, %252
  %311 = inttoptr i64 %309 to ptr
  %312 = load <8 x i32>, ptr %311, align 4
  %313 = inttoptr i64 %310 to ptr
  %314 = load <8 x i32>, ptr %313, align 4
  %315 = icmp ne <8 x i32> %312, %314
  %316 = bitcast <8 x i1> %315 to i8
  %317 = icmp eq i8 %316, 0
  br i1 %317, label %322, label %318
318:
  %319 = tail call i8 @llvm.cttz.i8(i8 %316, i1 true)
  %320 = zext nneg i8 %319 to i64
  %321 = or disjoint i64 %307, %320
  br label %325
322:
  %323 = add nuw nsw i64 %307, 8
  %324 = icmp samesign ult i64 %323, %237
  br i1 %324, label %306, label %325
325:
  %326 = phi i64 [ %321, %318 ], [ %323, %322 ]
  %327 = icmp slt i64 %326, %237
  br i1 %327, label %255, label %253
328:
  %329 = shl nuw i64 %37, 32
  %330 = or disjoint i64 %329, %26
  %331 = xor i64 %330, -7046029254386353131
  %332 = zext i64 %331 to i128
  %333 = mul nuw i128 %332, 15485907386658061761
  %334 = lshr i128 %333, 64
  %335 = xor i128 %334, %333
  %336 = trunc i128 %335 to i64
  %337 = and i64 %336, 262128
  %338 = add nsw i64 %337, %18
  %339 = add i64 %338, 8
  %340 = inttoptr i64 %339 to ptr
  %341 = load i64, ptr %340, align 8
  %342 = inttoptr i64 %338 to ptr
  %343 = load i64, ptr %342, align 8
  %344 = and i64 %341, 4294967295
  %345 = icmp ne i64 %343, %330
  %346 = icmp ne i64 %344, 82
  %347 = or i1 %345, %346
  %348 = lshr i64 %341, 32
  %349 = icmp eq i64 %348, 0
  %350 = or i1 %349, %347
  br i1 %350, label %351, label %650
351:
  %352 = icmp eq i32 %25, %36
  br i1 %352, label %643, label %353
353:
  %354 = phi i64 [ %574, %569 ], [ %26, %351 ]
  %355 = phi i64 [ %577, %569 ], [ %37, %351 ]
  %356 = and i64 %355, 1
  %357 = and i64 %356, %354
  %358 = icmp eq i64 %357, 0
  br i1 %358, label %365, label %359
359:
  %360 = shl nuw i64 %354, 32
  %361 = ashr i64 %360, 33
  %362 = shl nuw i64 %355, 32
  %363 = ashr i64 %362, 33
  %364 = sub nsw i64 %361, %363
  br label %638
365:
  %366 = and i64 %354, 1
  %367 = icmp ne i64 %366, 0
  %368 = and i64 %354, 255
  %369 = icmp eq i64 %368, 10
  %370 = or i1 %367, %369
  %371 = and i64 %354, 2
  %372 = icmp eq i64 %371, 0
  %373 = and i64 %354, 4
  %374 = select i1 %372, i64 %373, i64 %368
  %375 = select i1 %370, i64 1, i64 %374
  %376 = icmp ne i64 %356, 0
  %377 = and i64 %355, 255
  %378 = icmp eq i64 %377, 10
  %379 = or i1 %376, %378
  %380 = and i64 %355, 2
  %381 = icmp eq i64 %380, 0
  %382 = and i64 %355, 4
  %383 = select i1 %381, i64 %382, i64 %377
  %384 = select i1 %379, i64 1, i64 %383
  %385 = icmp ne i64 %375, %384
  %386 = icmp eq i64 %375, 1
  %387 = or i1 %386, %385
  br i1 %387, label %388, label %436
388:
  %389 = icmp eq i64 %375, %384
  %390 = icmp eq i64 %375, 14
  %391 = or i1 %390, %389
  %392 = icmp eq i64 %384, 14
  %393 = or i1 %392, %391
  br i1 %393, label %397, label %394
394:
  %395 = load i64, ptr %11, align 8
  %396 = or i64 %395, 1
  store i64 %396, ptr %11, align 8
  br label %397
397:
  br i1 %386, label %403, label %398
398:
  %399 = icmp samesign ult i64 %375, 7
  br i1 %399, label %400, label %403
400:
  %401 = getelementptr inbounds nuw i64, ptr @0, i64 %375
  %402 = load i64, ptr %401, align 8
  br label %403
403:
  %404 = phi i64 [ %402, %400 ], [ 2, %397 ], [ 0, %398 ]
  %405 = icmp eq i64 %384, 1
  br i1 %405, label %584, label %579
406:
  br i1 %386, label %412, label %407
407:
  %408 = icmp samesign ult i64 %375, 7
  br i1 %408, label %409, label %412
409:
  %410 = getelementptr inbounds nuw i64, ptr @0, i64 %375
  %411 = load i64, ptr %410, align 8
  br label %412
412:
  %413 = phi i64 [ %411, %409 ], [ 2, %406 ], [ 0, %407 ]
  br i1 %405, label %592, label %587
414:
  br i1 %386, label %433, label %436
415:
  %416 = shl nuw i64 %354, 32
  %417 = ashr i64 %416, 33
  br label %434
418:
  %419 = load i64, ptr %17, align 8
  %420 = add i64 %419, 200
  %421 = inttoptr i64 %420 to ptr
  %422 = load i64, ptr %421, align 8
  %423 = lshr i64 %354, 8
  %424 = xor i64 %423, -1
  %425 = shl nsw i64 %424, 3
  %426 = add i64 %422, %425
  %427 = inttoptr i64 %426 to ptr
  %428 = load i64, ptr %427, align 8
  %429 = add nsw i64 %428, 40
  %430 = inttoptr i64 %429 to ptr
  %431 = load i32, ptr %430, align 4
  %432 = sext i32 %431 to i64
  br label %434
433:
  br i1 %367, label %415, label %418
434:
  %435 = phi i64 [ %417, %415 ], [ %432, %418 ]
  br i1 %376, label %595, label %598
436:
  br i1 %372, label %439, label %437
437:
  %438 = sub nsw i64 %354, %355
  br label %638
439:
  %440 = icmp eq i64 %375, 4
  %441 = load i64, ptr %17, align 8
  %442 = shl nuw nsw i64 %354, 1
  br i1 %440, label %445, label %443
443:
  %444 = shl nuw nsw i64 %355, 1
  br label %539
445:
  %446 = add i64 %441, 4
  %447 = add i64 %446, %442
  %448 = inttoptr i64 %447 to ptr
  %449 = load i32, ptr %448, align 4
  %450 = shl nuw nsw i64 %355, 1
  %451 = add i64 %446, %450
  %452 = inttoptr i64 %451 to ptr
  %453 = load i32, ptr %452, align 4
  %454 = icmp eq i32 %449, %453
  br i1 %454, label %539, label %455
455:
  %456 = add nsw i64 %441, %442
  %457 = add i64 %456, 4
  %458 = inttoptr i64 %457 to ptr
  %459 = load i32, ptr %458, align 4
  %460 = zext i32 %459 to i64
  %461 = shl nuw nsw i64 %460, 1
  %462 = add nsw i64 %461, %441
  %463 = add i64 %462, 4
  %464 = inttoptr i64 %463 to ptr
  %465 = load i32, ptr %464, align 4
  %466 = add nsw i64 %441, %450
  %467 = add i64 %466, 4
  %468 = inttoptr i64 %467 to ptr
  %469 = load i32, ptr %468, align 4
  %470 = zext i32 %469 to i64
  %471 = shl nuw nsw i64 %470, 1
  %472 = add nsw i64 %471, %441
  %473 = add i64 %472, 4
  %474 = inttoptr i64 %473 to ptr
  %475 = load i32, ptr %474, align 4
  %476 = icmp eq i32 %475, 6
  %477 = icmp eq i32 %465, 6
  %478 = and i1 %477, %476
  br i1 %478, label %539, label %479
479:
  %480 = inttoptr i64 %472 to ptr
  %481 = load i32, ptr %480, align 4
  %482 = icmp ult i32 %481, 2
  br i1 %482, label %507, label %483
483:
  %484 = and i64 %354, 5
  %485 = icmp eq i64 %484, 4
  br i1 %485, label %486, label %500
486:
  %487 = inttoptr i64 %456 to ptr
  %488 = load i32, ptr %487, align 4
  %489 = and i32 %488, 1
  %490 = icmp eq i32 %489, 0
  br i1 %490, label %500, label %491
491:
  %492 = xor i32 %488, %481
  %493 = icmp ult i32 %492, 2
  br i1 %493, label %494, label %507
494:
  %495 = add nsw i64 %472, 8
  %496 = inttoptr i64 %495 to ptr
  %497 = load i32, ptr %496, align 4
  %498 = and i32 %497, 1
  %499 = icmp eq i32 %498, 0
  br i1 %499, label %535, label %507
500:
  %501 = add nsw i64 %462, 8
  %502 = inttoptr i64 %501 to ptr
  %503 = load i32, ptr %502, align 4
  %504 = and i32 %503, 255
  %505 = icmp ne i32 %504, 6
  %506 = or i1 %476, %505
  br i1 %506, label %507, label %535
507:
  %508 = inttoptr i64 %462 to ptr
  %509 = load i32, ptr %508, align 4
  %510 = icmp ult i32 %509, 2
  br i1 %510, label %539, label %511
511:
  %512 = and i64 %355, 7
  %513 = icmp eq i64 %512, 4
  br i1 %513, label %514, label %528
514:
  %515 = inttoptr i64 %466 to ptr
  %516 = load i32, ptr %515, align 4
  %517 = and i32 %516, 1
  %518 = icmp eq i32 %517, 0
  br i1 %518, label %528, label %519
519:
  %520 = xor i32 %516, %509
  %521 = icmp ult i32 %520, 2
  br i1 %521, label %522, label %539
522:
  %523 = add nsw i64 %462, 8
  %524 = inttoptr i64 %523 to ptr
  %525 = load i32, ptr %524, align 4
  %526 = and i32 %525, 1
  %527 = icmp eq i32 %526, 0
  br i1 %527, label %535, label %539
528:
  %529 = add nsw i64 %472, 8
  %530 = inttoptr i64 %529 to ptr
  %531 = load i32, ptr %530, align 4
  %532 = and i32 %531, 255
  %533 = icmp ne i32 %532, 6
  %534 = or i1 %477, %533
  br i1 %534, label %539, label %535
535:
  %536 = load i64, ptr %11, align 8
  %537 = or i64 %536, 1
  store i64 %537, ptr %11, align 8
  %538 = load i64, ptr %17, align 8
  br label %539
539:
  %540 = phi i64 [ %444, %443 ], [ %450, %528 ], [ %450, %507 ], [ %450, %519 ], [ %450, %455 ], [ %450, %522 ], [ %450, %535 ], [ %450, %445 ]
  %541 = phi i64 [ %441, %443 ], [ %441, %528 ], [ %441, %507 ], [ %441, %519 ], [ %441, %455 ], [ %441, %522 ], [ %538, %535 ], [ %441, %445 ]
  %542 = phi i1 [ false, %443 ], [ true, %528 ], [ true, %507 ], [ true, %519 ], [ true, %455 ], [ true, %522 ], [ true, %535 ], [ false, %445 ]
  %543 = add nsw i64 %541, %442
  %544 = inttoptr i64 %543 to ptr
  %545 = load i32, ptr %544, align 4
  %546 = lshr i32 %545, 1
  %547 = zext nneg i32 %546 to i64
  %548 = add nsw i64 %541, %540
  %549 = inttoptr i64 %548 to ptr
  %550 = load i32, ptr %549, align 4
  %551 = lshr i32 %550, 1
  %552 = icmp eq i32 %546, %551
  br i1 %552, label %556, label %553
553:
  %554 = zext nneg i32 %551 to i64
  %555 = sub nsw i64 %547, %554
  br label %638
556:
  br i1 %542, label %557, label %560
557:
  %558 = add i64 %543, 4
  %559 = add i64 %548, 4
  br label %569
560:
  %561 = add nsw i64 %543, 8
  %562 = add nsw i64 %548, 8
  br label %616
563:
  %564 = sub nsw i64 %354, %355
  br label %638
565:
  %566 = shl i64 %636, 2
  %567 = add i64 %566, %561
  %568 = add i64 %566, %562
  br label %569
569:
  %570 = phi i64 [ %559, %557 ], [ %568, %565 ]
  %571 = phi i64 [ %558, %557 ], [ %567, %565 ]
  %572 = inttoptr i64 %571 to ptr
  %573 = load i32, ptr %572, align 4
  %574 = zext i32 %573 to i64
  %575 = inttoptr i64 %570 to ptr
  %576 = load i32, ptr %575, align 4
  %577 = zext i32 %576 to i64
  %578 = icmp eq i32 %573, %576
  br i1 %578, label %643, label %353
579:
  %580 = icmp samesign ult i64 %384, 7
  br i1 %580, label %581, label %584
581:
  %582 = getelementptr inbounds nuw i64, ptr @0, i64 %384
  %583 = load i64, ptr %582, align 8
  br label %584
584:
  %585 = phi i64 [ %583, %581 ], [ 2, %403 ], [ 0, %579 ]
  %586 = icmp eq i64 %404, %585
  br i1 %586, label %414, label %406
587:
  %588 = icmp samesign ult i64 %384, 7
  br i1 %588, label %589, label %592
589:
  %590 = getelementptr inbounds nuw i64, ptr @1, i64 %384
  %591 = load i64, ptr %590, align 8
  br label %592
592:
  %593 = phi i64 [ %591, %589 ], [ -2, %412 ], [ 0, %587 ]
  %594 = add nsw i64 %593, %413
  br label %638
595:
  %596 = shl nuw i64 %355, 32
  %597 = ashr i64 %596, 33
  br label %613
598:
  %599 = load i64, ptr %17, align 8
  %600 = add i64 %599, 200
  %601 = inttoptr i64 %600 to ptr
  %602 = load i64, ptr %601, align 8
  %603 = lshr i64 %355, 8
  %604 = xor i64 %603, -1
  %605 = shl nsw i64 %604, 3
  %606 = add i64 %602, %605
  %607 = inttoptr i64 %606 to ptr
  %608 = load i64, ptr %607, align 8
  %609 = add nsw i64 %608, 40
  %610 = inttoptr i64 %609 to ptr
  %611 = load i32, ptr %610, align 4
  %612 = sext i32 %611 to i64
  br label %613
613:
  %614 = phi i64 [ %597, %595 ], [ %612, %598 ]
  %615 = sub nsw i64 %435, %614
  br label %638
616:
  %617 = phi i64 [ 0, %560 ], [ %633, %632 ]
  %618 = shl nsw i64 %617, 2
  %619 = add nsw i64 %618, %561
  %620 = add nsw i64 %618, %562
  %621 = inttoptr i64 %619 to ptr
  %622 = load <8 x i32>, ptr %621, align 4
  %623 = inttoptr i64 %620 to ptr
  %624 = load <8 x i32>, ptr %623, align 4
  %625 = icmp ne <8 x i32> %622, %624
  %626 = bitcast <8 x i1> %625 to i8
  %627 = icmp eq i8 %626, 0
  br i1 %627, label %632, label %628
628:
  %629 = tail call i8 @llvm.cttz.i8(i8 %626, i1 true)
  %630 = zext nneg i8 %629 to i64
  %631 = or disjoint i64 %617, %630
  br label %635
632:
  %633 = add nuw nsw i64 %617, 8
  %634 = icmp samesign ult i64 %633, %547
  br i1 %634, label %616, label %635
635:
  %636 = phi i64 [ %631, %628 ], [ %633, %632 ]
  %637 = icmp slt i64 %636, %547
  br i1 %637, label %565, label %563
638:
  %639 = phi i64 [ %364, %359 ], [ %594, %592 ], [ %615, %613 ], [ %438, %437 ], [ %555, %553 ], [ %564, %563 ]
  %640 = freeze i64 %639
  %641 = icmp slt i64 %640, 0
  %642 = select i1 %641, i64 258, i64 2
  br label %643
643:
  %644 = phi i64 [ %642, %638 ], [ 2, %351 ], [ 2, %569 ]
  %645 = load i64, ptr %11, align 8
  %646 = icmp eq i64 %645, 0
  br i1 %646, label %647, label %650
647:
  store i64 %330, ptr %342, align 8
  %648 = shl nuw nsw i64 %644, 32
  %649 = or disjoint i64 %648, 82
  store i64 %649, ptr %340, align 8
  br label %650
650:
  %651 = phi i64 [ %348, %328 ], [ %644, %647 ], [ %644, %643 ]
  %652 = icmp eq i64 %651, 258
  br i1 %652, label %656, label %662
653:
  %654 = phi i64 [ %54, %49 ], [ %284, %282 ], [ %305, %303 ], [ %128, %127 ], [ %245, %243 ], [ %254, %253 ]
  %655 = icmp sgt i64 %654, -1
  br i1 %655, label %662, label %656
656:
  %657 = load i32, ptr %35, align 4
  %658 = shl i64 %31, 2
  %659 = add i64 %658, %2
  %660 = inttoptr i64 %659 to ptr
  store i32 %657, ptr %660, align 4
  %661 = icmp sgt i64 %32, %28
  br i1 %661, label %30, label %662
662:
  %663 = phi i64 [ %20, %19 ], [ %31, %259 ], [ %31, %653 ], [ %32, %656 ], [ %31, %41 ], [ %31, %650 ]
  %664 = shl i64 %663, 2
  %665 = add i64 %664, %2
  %666 = inttoptr i64 %665 to ptr
  store i32 %25, ptr %666, align 4
  %667 = icmp eq i64 %21, %9
  br i1 %667, label %681, label %19
668:
  %669 = icmp slt i64 %674, %9
  br i1 %669, label %670, label %1357
670:
  %671 = phi i64 [ %685, %683 ], [ %672, %668 ]
  %672 = phi i64 [ %2, %683 ], [ %671, %668 ]
  %673 = phi i64 [ 12, %683 ], [ %674, %668 ]
  %674 = shl nsw i64 %673, 1
  %675 = srem i64 %9, %674
  %676 = icmp ne i64 %675, 0
  %677 = sdiv i64 %9, %674
  %678 = zext i1 %676 to i64
  %679 = add nsw i64 %677, %678
  %680 = icmp sgt i64 %679, 0
  br i1 %680, label %686, label %668
681:
  %682 = icmp sgt i64 %9, 12
  br i1 %682, label %683, label %1357
683:
  %684 = and i64 %8, -4
  %685 = add nsw i64 %684, %2
  br label %670
686:
  %687 = phi i64 [ %690, %1355 ], [ 0, %670 ]
  %688 = phi i64 [ %689, %1355 ], [ %679, %670 ]
  %689 = add nsw i64 %688, -1
  %690 = add i64 %687, %674
  %691 = add nsw i64 %687, %673
  %692 = tail call i64 @llvm.smin.i64(i64 %9, i64 %691)
  %693 = shl nsw i64 %692, 2
  %694 = add nsw i64 %693, %672
  %695 = tail call i64 @llvm.smin.i64(i64 %9, i64 %690)
  %696 = shl nsw i64 %695, 2
  %697 = add nsw i64 %696, %672
  %698 = shl nsw i64 %687, 2
  %699 = icmp slt i64 %698, %693
  %700 = icmp slt i64 %693, %696
  %701 = select i1 %699, i1 true, i1 %700
  br i1 %701, label %702, label %1355
702:
  %703 = add nsw i64 %698, %672
  %704 = add nsw i64 %698, %671
  br label %705
705:
  %706 = phi i1 [ %699, %702 ], [ %1352, %1348 ]
  %707 = phi i64 [ %704, %702 ], [ %1351, %1348 ]
  %708 = phi i64 [ %694, %702 ], [ %1349, %1348 ]
  %709 = phi i64 [ %703, %702 ], [ %1350, %1348 ]
  %710 = icmp eq i64 %708, %697
  br i1 %710, label %711, label %713
711:
  %712 = inttoptr i64 %709 to ptr
  br label %1339
713:
  %714 = inttoptr i64 %708 to ptr
  br i1 %706, label %715, label %1344
715:
  %716 = load i32, ptr %714, align 4
  %717 = zext i32 %716 to i64
  %718 = inttoptr i64 %709 to ptr
  %719 = load i32, ptr %718, align 4
  %720 = zext i32 %719 to i64
  %721 = or i64 %720, %717
  %722 = and i64 %721, 3
  %723 = icmp eq i64 %722, 0
  br i1 %723, label %1011, label %724
724:
  %725 = icmp eq i32 %716, %719
  br i1 %725, label %1339, label %726
726:
  %727 = phi i64 [ %947, %942 ], [ %720, %724 ]
  %728 = phi i64 [ %950, %942 ], [ %717, %724 ]
  %729 = and i64 %728, 1
  %730 = and i64 %729, %727
  %731 = icmp eq i64 %730, 0
  br i1 %731, label %738, label %732
732:
  %733 = shl nuw i64 %728, 32
  %734 = ashr i64 %733, 33
  %735 = shl nuw i64 %727, 32
  %736 = ashr i64 %735, 33
  %737 = sub nsw i64 %734, %736
  br label %1336
738:
  %739 = icmp ne i64 %729, 0
  %740 = and i64 %728, 255
  %741 = icmp eq i64 %740, 10
  %742 = or i1 %739, %741
  %743 = and i64 %728, 2
  %744 = icmp eq i64 %743, 0
  %745 = and i64 %728, 4
  %746 = select i1 %744, i64 %745, i64 %740
  %747 = select i1 %742, i64 1, i64 %746
  %748 = and i64 %727, 1
  %749 = icmp ne i64 %748, 0
  %750 = and i64 %727, 255
  %751 = icmp eq i64 %750, 10
  %752 = or i1 %749, %751
  %753 = and i64 %727, 2
  %754 = icmp eq i64 %753, 0
  %755 = and i64 %727, 4
  %756 = select i1 %754, i64 %755, i64 %750
  %757 = select i1 %752, i64 1, i64 %756
  %758 = icmp ne i64 %747, %757
  %759 = icmp eq i64 %747, 1
  %760 = or i1 %759, %758
  br i1 %760, label %761, label %809
761:
  %762 = icmp eq i64 %747, %757
  %763 = icmp eq i64 %747, 14
  %764 = or i1 %763, %762
  %765 = icmp eq i64 %757, 14
  %766 = or i1 %765, %764
  br i1 %766, label %770, label %767
767:
  %768 = load i64, ptr %11, align 8
  %769 = or i64 %768, 1
  store i64 %769, ptr %11, align 8
  br label %770
770:
  br i1 %759, label %776, label %771
771:
  %772 = icmp samesign ult i64 %747, 7
  br i1 %772, label %773, label %776
773:
  %774 = getelementptr inbounds nuw i64, ptr @0, i64 %747
  %775 = load i64, ptr %774, align 8
  br label %776
776:
  %777 = phi i64 [ %775, %773 ], [ 2, %770 ], [ 0, %771 ]
  %778 = icmp eq i64 %757, 1
  br i1 %778, label %957, label %952
779:
  br i1 %759, label %785, label %780
780:
  %781 = icmp samesign ult i64 %747, 7
  br i1 %781, label %782, label %785
782:
  %783 = getelementptr inbounds nuw i64, ptr @0, i64 %747
  %784 = load i64, ptr %783, align 8
  br label %785
785:
  %786 = phi i64 [ %784, %782 ], [ 2, %779 ], [ 0, %780 ]
  br i1 %778, label %965, label %960
787:
  br i1 %759, label %806, label %809
788:
  %789 = shl nuw i64 %728, 32
  %790 = ashr i64 %789, 33
  br label %807
791:
  %792 = load i64, ptr %17, align 8
  %793 = add i64 %792, 200
  %794 = inttoptr i64 %793 to ptr
  %795 = load i64, ptr %794, align 8
  %796 = lshr i64 %728, 8
  %797 = xor i64 %796, -1
  %798 = shl nsw i64 %797, 3
  %799 = add i64 %795, %798
  %800 = inttoptr i64 %799 to ptr
  %801 = load i64, ptr %800, align 8
  %802 = add nsw i64 %801, 40
  %803 = inttoptr i64 %802 to ptr
  %804 = load i32, ptr %803, align 4
  %805 = sext i32 %804 to i64
  br label %807
806:
  br i1 %739, label %788, label %791
807:
  %808 = phi i64 [ %790, %788 ], [ %805, %791 ]
  br i1 %749, label %968, label %971
809:
  br i1 %744, label %812, label %810
810:
  %811 = sub nsw i64 %728, %727
  br label %1336
812:
  %813 = icmp eq i64 %747, 4
  %814 = load i64, ptr %17, align 8
  %815 = shl nuw nsw i64 %728, 1
  br i1 %813, label %818, label %816
816:
  %817 = shl nuw nsw i64 %727, 1
  br label %912
818:
  %819 = add i64 %814, 4
  %820 = add i64 %819, %815
  %821 = inttoptr i64 %820 to ptr
  %822 = load i32, ptr %821, align 4
  %823 = shl nuw nsw i64 %727, 1
  %824 = add i64 %819, %823
  %825 = inttoptr i64 %824 to ptr
  %826 = load i32, ptr %825, align 4
  %827 = icmp eq i32 %822, %826
  br i1 %827, label %912, label %828
828:
  %829 = add nsw i64 %814, %815
  %830 = add i64 %829, 4
  %831 = inttoptr i64 %830 to ptr
  %832 = load i32, ptr %831, align 4
  %833 = zext i32 %832 to i64
  %834 = shl nuw nsw i64 %833, 1
  %835 = add nsw i64 %834, %814
  %836 = add i64 %835, 4
  %837 = inttoptr i64 %836 to ptr
  %838 = load i32, ptr %837, align 4
  %839 = add nsw i64 %814, %823
  %840 = add i64 %839, 4
  %841 = inttoptr i64 %840 to ptr
  %842 = load i32, ptr %841, align 4
  %843 = zext i32 %842 to i64
  %844 = shl nuw nsw i64 %843, 1
  %845 = add nsw i64 %844, %814
  %846 = add i64 %845, 4
  %847 = inttoptr i64 %846 to ptr
  %848 = load i32, ptr %847, align 4
  %849 = icmp eq i32 %848, 6
  %850 = icmp eq i32 %838, 6
  %851 = and i1 %850, %849
  br i1 %851, label %912, label %852
852:
  %853 = inttoptr i64 %845 to ptr
  %854 = load i32, ptr %853, align 4
  %855 = icmp ult i32 %854, 2
  br i1 %855, label %880, label %856
856:
  %857 = and i64 %728, 5
  %858 = icmp eq i64 %857, 4
  br i1 %858, label %859, label %873
859:
  %860 = inttoptr i64 %829 to ptr
  %861 = load i32, ptr %860, align 4
  %862 = and i32 %861, 1
  %863 = icmp eq i32 %862, 0
  br i1 %863, label %873, label %864
864:
  %865 = xor i32 %861, %854
  %866 = icmp ult i32 %865, 2
  br i1 %866, label %867, label %880
867:
  %868 = add nsw i64 %845, 8
  %869 = inttoptr i64 %868 to ptr
  %870 = load i32, ptr %869, align 4
  %871 = and i32 %870, 1
  %872 = icmp eq i32 %871, 0
  br i1 %872, label %908, label %880
873:
  %874 = add nsw i64 %835, 8
  %875 = inttoptr i64 %874 to ptr
  %876 = load i32, ptr %875, align 4
  %877 = and i32 %876, 255
  %878 = icmp ne i32 %877, 6
  %879 = or i1 %849, %878
  br i1 %879, label %880, label %908
880:
  %881 = inttoptr i64 %835 to ptr
  %882 = load i32, ptr %881, align 4
  %883 = icmp ult i32 %882, 2
  br i1 %883, label %912, label %884
884:
  %885 = and i64 %727, 7
  %886 = icmp eq i64 %885, 4
  br i1 %886, label %887, label %901
887:
  %888 = inttoptr i64 %839 to ptr
  %889 = load i32, ptr %888, align 4
  %890 = and i32 %889, 1
  %891 = icmp eq i32 %890, 0
  br i1 %891, label %901, label %892
892:
  %893 = xor i32 %889, %882
  %894 = icmp ult i32 %893, 2
  br i1 %894, label %895, label %912
895:
  %896 = add nsw i64 %835, 8
  %897 = inttoptr i64 %896 to ptr
  %898 = load i32, ptr %897, align 4
  %899 = and i32 %898, 1
  %900 = icmp eq i32 %899, 0
  br i1 %900, label %908, label %912
901:
  %902 = add nsw i64 %845, 8
  %903 = inttoptr i64 %902 to ptr
  %904 = load i32, ptr %903, align 4
  %905 = and i32 %904, 255
  %906 = icmp ne i32 %905, 6
  %907 = or i1 %850, %906
  br i1 %907, label %912, label %908
908:
  %909 = load i64, ptr %11, align 8
  %910 = or i64 %909, 1
  store i64 %910, ptr %11, align 8
  %911 = load i64, ptr %17, align 8
  br label %912
912:
  %913 = phi i64 [ %817, %816 ], [ %823, %901 ], [ %823, %880 ], [ %823, %892 ], [ %823, %828 ], [ %823, %895 ], [ %823, %908 ], [ %823, %818 ]
  %914 = phi i64 [ %814, %816 ], [ %814, %901 ], [ %814, %880 ], [ %814, %892 ], [ %814, %828 ], [ %814, %895 ], [ %911, %908 ], [ %814, %818 ]
  %915 = phi i1 [ false, %816 ], [ true, %901 ], [ true, %880 ], [ true, %892 ], [ true, %828 ], [ true, %895 ], [ true, %908 ], [ false, %818 ]
  %916 = add nsw i64 %914, %815
  %917 = inttoptr i64 %916 to ptr
  %918 = load i32, ptr %917, align 4
  %919 = lshr i32 %918, 1
  %920 = zext nneg i32 %919 to i64
  %921 = add nsw i64 %914, %913
  %922 = inttoptr i64 %921 to ptr
  %923 = load i32, ptr %922, align 4
  %924 = lshr i32 %923, 1
  %925 = icmp eq i32 %919, %924
  br i1 %925, label %929, label %926
926:
  %927 = zext nneg i32 %924 to i64
  %928 = sub nsw i64 %920, %927
  br label %1336
929:
  br i1 %915, label %930, label %933
930:
  %931 = add i64 %916, 4
  %932 = add i64 %921, 4
  br label %942
933:
  %934 = add nsw i64 %916, 8
  %935 = add nsw i64 %921, 8
  br label %989
936:
  %937 = sub nsw i64 %728, %727
  br label %1336
938:
  %939 = shl i64 %1009, 2
  %940 = add i64 %939, %934
  %941 = add i64 %939, %935
  br label %942
942:
  %943 = phi i64 [ %931, %930 ], [ %940, %938 ]
  %944 = phi i64 [ %932, %930 ], [ %941, %938 ]
  %945 = inttoptr i64 %944 to ptr
  %946 = load i32, ptr %945, align 4
  %947 = zext i32 %946 to i64
  %948 = inttoptr i64 %943 to ptr
  %949 = load i32, ptr %948, align 4
  %950 = zext i32 %949 to i64
  %951 = icmp eq i32 %949, %946
  br i1 %951, label %1339, label %726
952:
  %953 = icmp samesign ult i64 %757, 7
  br i1 %953, label %954, label %957
954:
  %955 = getelementptr inbounds nuw i64, ptr @0, i64 %757
  %956 = load i64, ptr %955, align 8
  br label %957
957:
  %958 = phi i64 [ %956, %954 ], [ 2, %776 ], [ 0, %952 ]
  %959 = icmp eq i64 %777, %958
  br i1 %959, label %787, label %779
960:
  %961 = icmp samesign ult i64 %757, 7
  br i1 %961, label %962, label %965
962:
  %963 = getelementptr inbounds nuw i64, ptr @1, i64 %757
  %964 = load i64, ptr %963, align 8
  br label %965
965:
  %966 = phi i64 [ %964, %962 ], [ -2, %785 ], [ 0, %960 ]
  %967 = add nsw i64 %966, %786
  br label %1336
968:
  %969 = shl nuw i64 %727, 32
  %970 = ashr i64 %969, 33
  br label %986
971:
  %972 = load i64, ptr %17, align 8
  %973 = add i64 %972, 200
  %974 = inttoptr i64 %973 to ptr
  %975 = load i64, ptr %974, align 8
  %976 = lshr i64 %727, 8
  %977 = xor i64 %976, -1
  %978 = shl nsw i64 %977, 3
  %979 = add i64 %975, %978
  %980 = inttoptr i64 %979 to ptr
  %981 = load i64, ptr %980, align 8
  %982 = add nsw i64 %981, 40
  %983 = inttoptr i64 %982 to ptr
  %984 = load i32, ptr %983, align 4
  %985 = sext i32 %984 to i64
  br label %986
986:
  %987 = phi i64 [ %970, %968 ], [ %985, %971 ]
  %988 = sub nsw i64 %808, %987
  br label %1336
989:
  %990 = phi i64 [ 0, %933 ], [ %1006, %1005 ]
  %991 = shl nsw i64 %990, 2
  %992 = add nsw i64 %991, %934
  %993 = add nsw i64 %991, %935
  %994 = inttoptr i64 %992 to ptr
  %995 = load <8 x i32>, ptr %994, align 4
  %996 = inttoptr i64 %993 to ptr
  %997 = load <8 x i32>, ptr %996, align 4
  %998 = icmp ne <8 x i32> %995, %997
  %999 = bitcast <8 x i1> %998 to i8
  %1000 = icmp eq i8 %999, 0
  br i1 %1000, label %1005, label %1001
1001:
  %1002 = tail call i8 @llvm.cttz.i8(i8 %999, i1 true)
  %1003 = zext nneg i8 %1002 to i64
  %1004 = or disjoint i64 %990, %1003
  br label %1008
1005:
  %1006 = add nuw nsw i64 %990, 8
  %1007 = icmp samesign ult i64 %1006, %920
  br i1 %1007, label %989, label %1008
1008:
  %1009 = phi i64 [ %1004, %1001 ], [ %1006, %1005 ]
  %1010 = icmp slt i64 %1009, %920
  br i1 %1010, label %938, label %936
1011:
  %1012 = shl nuw i64 %720, 32
  %1013 = or disjoint i64 %1012, %717
  %1014 = xor i64 %1013, -7046029254386353131
  %1015 = zext i64 %1014 to i128
  %1016 = mul nuw i128 %1015, 15485907386658061761
  %1017 = lshr i128 %1016, 64
  %1018 = xor i128 %1017, %1016
  %1019 = trunc i128 %1018 to i64
  %1020 = and i64 %1019, 262128
  %1021 = add nsw i64 %1020, %18
  %1022 = add i64 %1021, 8
  %1023 = inttoptr i64 %1022 to ptr
  %1024 = load i64, ptr %1023, align 8
  %1025 = inttoptr i64 %1021 to ptr
  %1026 = load i64, ptr %1025, align 8
  %1027 = and i64 %1024, 4294967295
  %1028 = icmp ne i64 %1026, %1013
  %1029 = icmp ne i64 %1027, 82
  %1030 = or i1 %1028, %1029
  %1031 = lshr i64 %1024, 32
  %1032 = icmp eq i64 %1031, 0
  %1033 = or i1 %1032, %1030
  br i1 %1033, label %1034, label %1333
1034:
  %1035 = icmp eq i32 %716, %719
  br i1 %1035, label %1326, label %1036
1036:
  %1037 = phi i64 [ %1257, %1252 ], [ %717, %1034 ]
  %1038 = phi i64 [ %1260, %1252 ], [ %720, %1034 ]
  %1039 = and i64 %1038, 1
  %1040 = and i64 %1039, %1037
  %1041 = icmp eq i64 %1040, 0
  br i1 %1041, label %1048, label %1042
1042:
  %1043 = shl nuw i64 %1037, 32
  %1044 = ashr i64 %1043, 33
  %1045 = shl nuw i64 %1038, 32
  %1046 = ashr i64 %1045, 33
  %1047 = sub nsw i64 %1044, %1046
  br label %1321
1048:
  %1049 = and i64 %1037, 1
  %1050 = icmp ne i64 %1049, 0
  %1051 = and i64 %1037, 255
  %1052 = icmp eq i64 %1051, 10
  %1053 = or i1 %1050, %1052
  %1054 = and i64 %1037, 2
  %1055 = icmp eq i64 %1054, 0
  %1056 = and i64 %1037, 4
  %1057 = select i1 %1055, i64 %1056, i64 %1051
  %1058 = select i1 %1053, i64 1, i64 %1057
  %1059 = icmp ne i64 %1039, 0
  %1060 = and i64 %1038, 255
  %1061 = icmp eq i64 %1060, 10
  %1062 = or i1 %1059, %1061
  %1063 = and i64 %1038, 2
  %1064 = icmp eq i64 %1063, 0
  %1065 = and i64 %1038, 4
  %1066 = select i1 %1064, i64 %1065, i64 %1060
  %1067 = select i1 %1062, i64 1, i64 %1066
  %1068 = icmp ne i64 %1058, %1067
  %1069 = icmp eq i64 %1058, 1
  %1070 = or i1 %1069, %1068
  br i1 %1070, label %1071, label %1119
1071:
  %1072 = icmp eq i64 %1058, %1067
  %1073 = icmp eq i64 %1058, 14
  %1074 = or i1 %1073, %1072
  %1075 = icmp eq i64 %1067, 14
  %1076 = or i1 %1075, %1074
  br i1 %1076, label %1080, label %1077
1077:
  %1078 = load i64, ptr %11, align 8
  %1079 = or i64 %1078, 1
  store i64 %1079, ptr %11, align 8
  br label %1080
1080:
  br i1 %1069, label %1086, label %1081
1081:
  %1082 = icmp samesign ult i64 %1058, 7
  br i1 %1082, label %1083, label %1086
1083:
  %1084 = getelementptr inbounds nuw i64, ptr @0, i64 %1058
  %1085 = load i64, ptr %1084, align 8
  br label %1086
1086:
  %1087 = phi i64 [ %1085, %1083 ], [ 2, %1080 ], [ 0, %1081 ]
  %1088 = icmp eq i64 %1067, 1
  br i1 %1088, label %1267, label %1262
1089:
  br i1 %1069, label %1095, label %1090
1090:
  %1091 = icmp samesign ult i64 %1058, 7
  br i1 %1091, label %1092, label %1095
1092:
  %1093 = getelementptr inbounds nuw i64, ptr @0, i64 %1058
  %1094 = load i64, ptr %1093, align 8
  br label %1095
1095:
  %1096 = phi i64 [ %1094, %1092 ], [ 2, %1089 ], [ 0, %1090 ]
  br i1 %1088, label %1275, label %1270
1097:
  br i1 %1069, label %1116, label %1119
1098:
  %1099 = shl nuw i64 %1037, 32
  %1100 = ashr i64 %1099, 33
  br label %1117
1101:
  %1102 = load i64, ptr %17, align 8
  %1103 = add i64 %1102, 200
  %1104 = inttoptr i64 %1103 to ptr
  %1105 = load i64, ptr %1104, align 8
  %1106 = lshr i64 %1037, 8
  %1107 = xor i64 %1106, -1
  %1108 = shl nsw i64 %1107, 3
  %1109 = add i64 %1105, %1108
  %1110 = inttoptr i64 %1109 to ptr
  %1111 = load i64, ptr %1110, align 8
  %1112 = add nsw i64 %1111, 40
  %1113 = inttoptr i64 %1112 to ptr
  %1114 = load i32, ptr %1113, align 4
  %1115 = sext i32 %1114 to i64
  br label %1117
1116:
  br i1 %1050, label %1098, label %1101
1117:
  %1118 = phi i64 [ %1100, %1098 ], [ %1115, %1101 ]
  br i1 %1059, label %1278, label %1281
1119:
  br i1 %1055, label %1122, label %1120
1120:
  %1121 = sub nsw i64 %1037, %1038
  br label %1321
1122:
  %1123 = icmp eq i64 %1058, 4
  %1124 = load i64, ptr %17, align 8
  %1125 = shl nuw nsw i64 %1037, 1
  br i1 %1123, label %1128, label %1126
1126:
  %1127 = shl nuw nsw i64 %1038, 1
  br label %1222
1128:
  %1129 = add i64 %1124, 4
  %1130 = add i64 %1129, %1125
  %1131 = inttoptr i64 %1130 to ptr
  %1132 = load i32, ptr %1131, align 4
  %1133 = shl nuw nsw i64 %1038, 1
  %1134 = add i64 %1129, %1133
  %1135 = inttoptr i64 %1134 to ptr
  %1136 = load i32, ptr %1135, align 4
  %1137 = icmp eq i32 %1132, %1136
  br i1 %1137, label %1222, label %1138
1138:
  %1139 = add nsw i64 %1124, %1125
  %1140 = add i64 %1139, 4
  %1141 = inttoptr i64 %1140 to ptr
  %1142 = load i32, ptr %1141, align 4
  %1143 = zext i32 %1142 to i64
  %1144 = shl nuw nsw i64 %1143, 1
  %1145 = add nsw i64 %1144, %1124
  %1146 = add i64 %1145, 4
  %1147 = inttoptr i64 %1146 to ptr
  %1148 = load i32, ptr %1147, align 4
  %1149 = add nsw i64 %1124, %1133
  %1150 = add i64 %1149, 4
  %1151 = inttoptr i64 %1150 to ptr
  %1152 = load i32, ptr %1151, align 4
  %1153 = zext i32 %1152 to i64
  %1154 = shl nuw nsw i64 %1153, 1
  %1155 = add nsw i64 %1154, %1124
  %1156 = add i64 %1155, 4
  %1157 = inttoptr i64 %1156 to ptr
  %1158 = load i32, ptr %1157, align 4
  %1159 = icmp eq i32 %1158, 6
  %1160 = icmp eq i32 %1148, 6
  %1161 = and i1 %1160, %1159
  br i1 %1161, label %1222, label %1162
1162:
  %1163 = inttoptr i64 %1155 to ptr
  %1164 = load i32, ptr %1163, align 4
  %1165 = icmp ult i32 %1164, 2
  br i1 %1165, label %1190, label %1166
1166:
  %1167 = and i64 %1037, 5
  %1168 = icmp eq i64 %1167, 4
  br i1 %1168, label %1169, label %1183
1169:
  %1170 = inttoptr i64 %1139 to ptr
  %1171 = load i32, ptr %1170, align 4
  %1172 = and i32 %1171, 1
  %1173 = icmp eq i32 %1172, 0
  br i1 %1173, label %1183, label %1174
1174:
  %1175 = xor i32 %1171, %1164
  %1176 = icmp ult i32 %1175, 2
  br i1 %1176, label %1177, label %1190
1177:
  %1178 = add nsw i64 %1155, 8
  %1179 = inttoptr i64 %1178 to ptr
  %1180 = load i32, ptr %1179, align 4
  %1181 = and i32 %1180, 1
  %1182 = icmp eq i32 %1181, 0
  br i1 %1182, label %1218, label %1190
1183:
  %1184 = add nsw i64 %1145, 8
  %1185 = inttoptr i64 %1184 to ptr
  %1186 = load i32, ptr %1185, align 4
  %1187 = and i32 %1186, 255
  %1188 = icmp ne i32 %1187, 6
  %1189 = or i1 %1159, %1188
  br i1 %1189, label %1190, label %1218
1190:
  %1191 = inttoptr i64 %1145 to ptr
  %1192 = load i32, ptr %1191, align 4
  %1193 = icmp ult i32 %1192, 2
  br i1 %1193, label %1222, label %1194
1194:
  %1195 = and i64 %1038, 7
  %1196 = icmp eq i64 %1195, 4
  br i1 %1196, label %1197, label %1211
1197:
  %1198 = inttoptr i64 %1149 to ptr
  %1199 = load i32, ptr %1198, align 4
  %1200 = and i32 %1199, 1
  %1201 = icmp eq i32 %1200, 0
  br i1 %1201, label %1211, label %1202
1202:
  %1203 = xor i32 %1199, %1192
  %1204 = icmp ult i32 %1203, 2
  br i1 %1204, label %1205, label %1222
1205:
  %1206 = add nsw i64 %1145, 8
  %1207 = inttoptr i64 %1206 to ptr
  %1208 = load i32, ptr %1207, align 4
  %1209 = and i32 %1208, 1
  %1210 = icmp eq i32 %1209, 0
  br i1 %1210, label %1218, label %1222
1211:
  %1212 = add nsw i64 %1155, 8
  %1213 = inttoptr i64 %1212 to ptr
  %1214 = load i32, ptr %1213, align 4
  %1215 = and i32 %1214, 255
  %1216 = icmp ne i32 %1215, 6
  %1217 = or i1 %1160, %1216
  br i1 %1217, label %1222, label %1218
1218:
  %1219 = load i64, ptr %11, align 8
  %1220 = or i64 %1219, 1
  store i64 %1220, ptr %11, align 8
  %1221 = load i64, ptr %17, align 8
  br label %1222
1222:
  %1223 = phi i64 [ %1127, %1126 ], [ %1133, %1211 ], [ %1133, %1190 ], [ %1133, %1202 ], [ %1133, %1138 ], [ %1133, %1205 ], [ %1133, %1218 ], [ %1133, %1128 ]
  %1224 = phi i64 [ %1124, %1126 ], [ %1124, %1211 ], [ %1124, %1190 ], [ %1124, %1202 ], [ %1124, %1138 ], [ %1124, %1205 ], [ %1221, %1218 ], [ %1124, %1128 ]
  %1225 = phi i1 [ false, %1126 ], [ true, %1211 ], [ true, %1190 ], [ true, %1202 ], [ true, %1138 ], [ true, %1205 ], [ true, %1218 ], [ false, %1128 ]
  %1226 = add nsw i64 %1224, %1125
  %1227 = inttoptr i64 %1226 to ptr
  %1228 = load i32, ptr %1227, align 4
  %1229 = lshr i32 %1228, 1
  %1230 = zext nneg i32 %1229 to i64
  %1231 = add nsw i64 %1224, %1223
  %1232 = inttoptr i64 %1231 to ptr
  %1233 = load i32, ptr %1232, align 4
  %1234 = lshr i32 %1233, 1
  %1235 = icmp eq i32 %1229, %1234
  br i1 %1235, label %1239, label %1236
1236:
  %1237 = zext nneg i32 %1234 to i64
  %1238 = sub nsw i64 %1230, %1237
  br label %1321
1239:
  br i1 %1225, label %1240, label %1243
1240:
  %1241 = add i64 %1226, 4
  %1242 = add i64 %1231, 4
  br label %1252
1243:
  %1244 = add nsw i64 %1226, 8
  %1245 = add nsw i64 %1231, 8
  br label %1299
1246:
  %1247 = sub nsw i64 %1037, %1038
  br label %1321
1248:
  %1249 = shl i64 %1319, 2
  %1250 = add i64 %1249, %1244
  %1251 = add i64 %1249, %1245
  br label %1252
1252:
  %1253 = phi i64 [ %1242, %1240 ], [ %1251, %1248 ]
  %1254 = phi i64 [ %1241, %1240 ], [ %1250, %1248 ]
  %1255 = inttoptr i64 %1254 to ptr
  %1256 = load i32, ptr %1255, align 4
  %1257 = zext i32 %1256 to i64
  %1258 = inttoptr i64 %1253 to ptr
  %1259 = load i32, ptr %1258, align 4
  %1260 = zext i32 %1259 to i64
  %1261 = icmp eq i32 %1256, %1259
  br i1 %1261, label %1326, label %1036
1262:
  %1263 = icmp samesign ult i64 %1067, 7
  br i1 %1263, label %1264, label %1267
1264:
  %1265 = getelementptr inbounds nuw i64, ptr @0, i64 %1067
  %1266 = load i64, ptr %1265, align 8
  br label %1267
1267:
  %1268 = phi i64 [ %1266, %1264 ], [ 2, %1086 ], [ 0, %1262 ]
  %1269 = icmp eq i64 %1087, %1268
  br i1 %1269, label %1097, label %1089
1270:
  %1271 = icmp samesign ult i64 %1067, 7
  br i1 %1271, label %1272, label %1275
1272:
  %1273 = getelementptr inbounds nuw i64, ptr @1, i64 %1067
  %1274 = load i64, ptr %1273, align 8
  br label %1275
1275:
  %1276 = phi i64 [ %1274, %1272 ], [ -2, %1095 ], [ 0, %1270 ]
  %1277 = add nsw i64 %1276, %1096
  br label %1321
1278:
  %1279 = shl nuw i64 %1038, 32
  %1280 = ashr i64 %1279, 33
  br label %1296
1281:
  %1282 = load i64, ptr %17, align 8
  %1283 = add i64 %1282, 200
  %1284 = inttoptr i64 %1283 to ptr
  %1285 = load i64, ptr %1284, align 8
  %1286 = lshr i64 %1038, 8
  %1287 = xor i64 %1286, -1
  %1288 = shl nsw i64 %1287, 3
  %1289 = add i64 %1285, %1288
  %1290 = inttoptr i64 %1289 to ptr
  %1291 = load i64, ptr %1290, align 8
  %1292 = add nsw i64 %1291, 40
  %1293 = inttoptr i64 %1292 to ptr
  %1294 = load i32, ptr %1293, align 4
  %1295 = sext i32 %1294 to i64
  br label %1296
1296:
  %1297 = phi i64 [ %1280, %1278 ], [ %1295, %1281 ]
  %1298 = sub nsw i64 %1118, %1297
  br label %1321
1299:
  %1300 = phi i64 [ 0, %1243 ], [ %1316, %1315 ]
  %1301 = shl nsw i64 %1300, 2
  %1302 = add nsw i64 %1301, %1244
  %1303 = add nsw i64 %1301, %1245
  %1304 = inttoptr i64 %1302 to ptr
  %1305 = load <8 x i32>, ptr %1304, align 4
  %1306 = inttoptr i64 %1303 to ptr
  %1307 = load <8 x i32>, ptr %1306, align 4
  %1308 = icmp ne <8 x i32> %1305, %1307
  %1309 = bitcast <8 x i1> %1308 to i8
  %1310 = icmp eq i8 %1309, 0
  br i1 %1310, label %1315, label %1311
1311:
  %1312 = tail call i8 @llvm.cttz.i8(i8 %1309, i1 true)
  %1313 = zext nneg i8 %1312 to i64
  %1314 = or disjoint i64 %1300, %1313
  br label %1318
1315:
  %1316 = add nuw nsw i64 %1300, 8
  %1317 = icmp samesign ult i64 %1316, %1230
  br i1 %1317, label %1299, label %1318
1318:
  %1319 = phi i64 [ %1314, %1311 ], [ %1316, %1315 ]
  %1320 = icmp slt i64 %1319, %1230
  br i1 %1320, label %1248, label %1246
1321:
  %1322 = phi i64 [ %1047, %1042 ], [ %1277, %1275 ], [ %1298, %1296 ], [ %1121, %1120 ], [ %1238, %1236 ], [ %1247, %1246 ]
  %1323 = freeze i64 %1322
  %1324 = icmp slt i64 %1323, 0
  %1325 = select i1 %1324, i64 258, i64 2
  br label %1326
1326:
  %1327 = phi i64 [ %1325, %1321 ], [ 2, %1034 ], [ 2, %1252 ]
  %1328 = load i64, ptr %11, align 8
  %1329 = icmp eq i64 %1328, 0
  br i1 %1329, label %1330, label %1333
1330:
  store i64 %1013, ptr %1025, align 8
  %1331 = shl nuw nsw i64 %1327, 32
  %1332 = or disjoint i64 %1331, 82
  store i64 %1332, ptr %1023, align 8
  br label %1333
1333:
  %1334 = phi i64 [ %1031, %1011 ], [ %1327, %1330 ], [ %1327, %1326 ]
  %1335 = icmp eq i64 %1334, 258
  br i1 %1335, label %1344, label %1339
1336:
  %1337 = phi i64 [ %737, %732 ], [ %967, %965 ], [ %988, %986 ], [ %811, %810 ], [ %928, %926 ], [ %937, %936 ]
  %1338 = icmp sgt i64 %1337, -1
  br i1 %1338, label %1339, label %1344
1339:
  %1340 = phi ptr [ %712, %711 ], [ %718, %1336 ], [ %718, %724 ], [ %718, %1333 ], [ %718, %942 ]
  %1341 = load i32, ptr %1340, align 4
  %1342 = inttoptr i64 %707 to ptr
  store i32 %1341, ptr %1342, align 4
  %1343 = add nsw i64 %709, 4
  br label %1348
1344:
  %1345 = load i32, ptr %714, align 4
  %1346 = inttoptr i64 %707 to ptr
  store i32 %1345, ptr %1346, align 4
  %1347 = add nsw i64 %708, 4
  br label %1348
1348:
  %1349 = phi i64 [ %708, %1339 ], [ %1347, %1344 ]
  %1350 = phi i64 [ %1343, %1339 ], [ %709, %1344 ]
  %1351 = add nsw i64 %707, 4
  %1352 = icmp slt i64 %1350, %694
  %1353 = icmp slt i64 %1349, %697
  %1354 = select i1 %1352, i1 true, i1 %1353
  br i1 %1354, label %705, label %1355
1355:
  %1356 = icmp sgt i64 %688, 1
  br i1 %1356, label %686, label %668
1357:
  %1358 = phi i64 [ %2, %681 ], [ %671, %668 ]
  store i64 %12, ptr %11, align 8
  %1359 = add i64 %2, -4
  br label %1374
1360:
  %1361 = shl i64 %1375, 2
  %1362 = add i64 %1359, %1361
  %1363 = inttoptr i64 %1362 to ptr
  %1364 = load i32, ptr %1363, align 4
  %1365 = icmp eq i32 %1364, %1381
  br i1 %1365, label %1371, label %1366
1366:
  %1367 = phi i64 [ %1361, %1360 ], [ 0, %1374 ]
  %1368 = add i64 %1367, %2
  %1369 = inttoptr i64 %1368 to ptr
  store i32 %1381, ptr %1369, align 4
  %1370 = add nsw i64 %1375, 1
  br label %1371
1371:
  %1372 = phi i64 [ %1370, %1366 ], [ %1375, %1360 ]
  %1373 = icmp eq i64 %1377, %9
  br i1 %1373, label %1383, label %1374
1374:
  %1375 = phi i64 [ 0, %1357 ], [ %1372, %1371 ]
  %1376 = phi i64 [ 0, %1357 ], [ %1377, %1371 ]
  %1377 = add nuw nsw i64 %1376, 1
  %1378 = shl i64 %1376, 2
  %1379 = add i64 %1378, %1358
  %1380 = inttoptr i64 %1379 to ptr
  %1381 = load i32, ptr %1380, align 4
  %1382 = icmp eq i64 %1375, 0
  br i1 %1382, label %1366, label %1360
1383:
  %1384 = shl nsw i64 %1372, 2
  br label %1385
1385:
  %1386 = phi i64 [ 0, %14 ], [ %1384, %1383 ]
  %1387 = add nsw i64 %1386, %2
  store i64 %1387, ptr %6, align 8
  store i64 0, ptr %4, align 8
  call fastcc void @6(ptr %4, i64 %1, i64 %2, i64 0)
  %1388 = load i64, ptr %4, align 8
  store i64 %1388, ptr %0, align 8
  ret void
}
define internal fastcc void @9(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = alloca i64, align 8
  %7 = alloca i64, align 8
  %8 = alloca i64, align 8
  %9 = add i64 %1, 48
  %10 = inttoptr i64 %9 to ptr
  %11 = load i64, ptr %10, align 8
  %12 = add i64 %1, 32
  %13 = inttoptr i64 %12 to ptr
  %14 = shl nuw nsw i64 %2, 1
  %15 = load i64, ptr %13, align 8
  %16 = add nsw i64 %15, %14
  %17 = inttoptr i64 %16 to ptr
  %18 = load i32, ptr %17, align 4
  %19 = lshr i32 %18, 1
  %20 = icmp eq i32 %19, 0
  br i1 %20, label %336, label %21
21:
  %22 = zext nneg i32 %19 to i64
  %23 = add nuw nsw i64 %14, 8
  %24 = xor i64 %3, -2960836687051489901
  %25 = zext i64 %24 to i128
  %26 = add nsw i64 %1, 44802560
  %27 = shl i64 %3, 32
  %28 = shl nsw i64 %3, 1
  %29 = add i64 %28, 8
  %30 = add nsw i64 %1, 36413952
  %31 = icmp eq i64 %4, 0
  %32 = add i64 %1, 40
  %33 = inttoptr i64 %32 to ptr
  br label %341
34:
  br i1 %31, label %329, label %35
35:
  %36 = load i64, ptr %33, align 8
  %37 = icmp eq i64 %827, %342
  br i1 %37, label %38, label %39
38:
  store i64 %36, ptr %33, align 8
  br label %332
39:
  %40 = phi i64 [ %229, %257 ], [ %36, %35 ]
  %41 = phi i64 [ %262, %257 ], [ %827, %35 ]
  %42 = phi i64 [ %265, %257 ], [ %342, %35 ]
  %43 = and i64 %42, 1
  %44 = and i64 %43, %41
  %45 = icmp eq i64 %44, 0
  br i1 %45, label %52, label %46
46:
  %47 = shl nuw i64 %41, 32
  %48 = ashr i64 %47, 33
  %49 = shl nuw i64 %42, 32
  %50 = ashr i64 %49, 33
  %51 = sub nsw i64 %48, %50
  br label %326
52:
  %53 = and i64 %41, 1
  %54 = icmp ne i64 %53, 0
  %55 = and i64 %41, 255
  %56 = icmp eq i64 %55, 10
  %57 = or i1 %54, %56
  %58 = and i64 %41, 2
  %59 = icmp eq i64 %58, 0
  %60 = and i64 %41, 4
  %61 = select i1 %59, i64 %60, i64 %55
  %62 = select i1 %57, i64 1, i64 %61
  %63 = icmp ne i64 %43, 0
  %64 = and i64 %42, 255
  %65 = icmp eq i64 %64, 10
  %66 = or i1 %63, %65
  %67 = and i64 %42, 2
  %68 = icmp eq i64 %67, 0
  %69 = and i64 %42, 4
  %70 = select i1 %68, i64 %69, i64 %64
  %71 = select i1 %66, i64 1, i64 %70
  %72 = icmp ne i64 %62, %71
  %73 = icmp eq i64 %62, 1
  %74 = or i1 %72, %73
  br i1 %74, label %75, label %123
75:
  %76 = icmp eq i64 %62, %71
  %77 = icmp eq i64 %62, 14
  %78 = or i1 %76, %77
  %79 = icmp eq i64 %71, 14
  %80 = or i1 %79, %78
  br i1 %80, label %83, label %81
81:
  %82 = or i64 %40, 1
  store i64 %82, ptr %33, align 8
  br label %83
83:
  %84 = phi i64 [ %40, %75 ], [ %82, %81 ]
  br i1 %73, label %90, label %85
85:
  %86 = icmp samesign ult i64 %62, 7
  br i1 %86, label %87, label %90
87:
  %88 = getelementptr inbounds nuw i64, ptr @0, i64 %62
  %89 = load i64, ptr %88, align 8
  br label %90
90:
  %91 = phi i64 [ %89, %87 ], [ 2, %83 ], [ 0, %85 ]
  %92 = icmp eq i64 %71, 1
  br i1 %92, label %272, label %267
93:
  br i1 %73, label %99, label %94
94:
  %95 = icmp samesign ult i64 %62, 7
  br i1 %95, label %96, label %99
96:
  %97 = getelementptr inbounds nuw i64, ptr @0, i64 %62
  %98 = load i64, ptr %97, align 8
  br label %99
99:
  %100 = phi i64 [ %98, %96 ], [ 2, %93 ], [ 0, %94 ]
  br i1 %92, label %280, label %275
101:
  br i1 %73, label %120, label %123
102:
  %103 = shl nuw i64 %41, 32
  %104 = ashr i64 %103, 33
  br label %121
105:
  %106 = load i64, ptr %13, align 8
  %107 = add i64 %106, 200
  %108 = inttoptr i64 %107 to ptr
  %109 = load i64, ptr %108, align 8
  %110 = lshr i64 %41, 8
  %111 = xor i64 %110, -1
  %112 = shl nsw i64 %111, 3
  %113 = add i64 %109, %112
  %114 = inttoptr i64 %113 to ptr
  %115 = load i64, ptr %114, align 8
  %116 = add nsw i64 %115, 40
  %117 = inttoptr i64 %116 to ptr
  %118 = load i32, ptr %117, align 4
  %119 = sext i32 %118 to i64
  br label %121
120:
  br i1 %54, label %102, label %105
121:
  %122 = phi i64 [ %104, %102 ], [ %119, %105 ]
  br i1 %63, label %283, label %286
123:
  %124 = phi i64 [ %84, %101 ], [ %40, %52 ]
  br i1 %59, label %127, label %125
125:
  %126 = sub nsw i64 %41, %42
  br label %326
127:
  %128 = icmp eq i64 %62, 4
  %129 = load i64, ptr %13, align 8
  %130 = shl nuw nsw i64 %41, 1
  br i1 %128, label %133, label %131
131:
  %132 = shl nuw nsw i64 %42, 1
  br label %226
133:
  %134 = add i64 %129, 4
  %135 = add i64 %134, %130
  %136 = inttoptr i64 %135 to ptr
  %137 = load i32, ptr %136, align 4
  %138 = shl nuw nsw i64 %42, 1
  %139 = add i64 %134, %138
  %140 = inttoptr i64 %139 to ptr
  %141 = load i32, ptr %140, align 4
  %142 = icmp eq i32 %137, %141
  br i1 %142, label %226, label %143
143:
  %144 = add nsw i64 %129, %130
  %145 = add i64 %144, 4
  %146 = inttoptr i64 %145 to ptr
  %147 = load i32, ptr %146, align 4
  %148 = zext i32 %147 to i64
  %149 = shl nuw nsw i64 %148, 1
  %150 = add nsw i64 %149, %129
  %151 = add i64 %150, 4
  %152 = inttoptr i64 %151 to ptr
  %153 = load i32, ptr %152, align 4
  %154 = add nsw i64 %129, %138
  %155 = add i64 %154, 4
  %156 = inttoptr i64 %155 to ptr
  %157 = load i32, ptr %156, align 4
  %158 = zext i32 %157 to i64
  %159 = shl nuw nsw i64 %158, 1
  %160 = add nsw i64 %159, %129
  %161 = add i64 %160, 4
  %162 = inttoptr i64 %161 to ptr
  %163 = load i32, ptr %162, align 4
  %164 = icmp eq i32 %163, 6
  %165 = icmp eq i32 %153, 6
  %166 = and i1 %165, %164
  br i1 %166, label %226, label %167
167:
  %168 = inttoptr i64 %160 to ptr
  %169 = load i32, ptr %168, align 4
  %170 = icmp ult i32 %169, 2
  br i1 %170, label %195, label %171
171:
  %172 = and i64 %41, 5
  %173 = icmp eq i64 %172, 4
  br i1 %173, label %174, label %188
174:
  %175 = inttoptr i64 %144 to ptr
  %176 = load i32, ptr %175, align 4
  %177 = and i32 %176, 1
  %178 = icmp eq i32 %177, 0
  br i1 %178, label %188, label %179
179:
  %180 = xor i32 %176, %169
  %181 = icmp ult i32 %180, 2
  br i1 %181, label %182, label %195
182:
  %183 = add nsw i64 %160, 8
  %184 = inttoptr i64 %183 to ptr
  %185 = load i32, ptr %184, align 4
  %186 = and i32 %185, 1
  %187 = icmp eq i32 %186, 0
  br i1 %187, label %223, label %195
188:
  %189 = add nsw i64 %150, 8
  %190 = inttoptr i64 %189 to ptr
  %191 = load i32, ptr %190, align 4
  %192 = and i32 %191, 255
  %193 = icmp ne i32 %192, 6
  %194 = or i1 %193, %164
  br i1 %194, label %195, label %223
195:
  %196 = inttoptr i64 %150 to ptr
  %197 = load i32, ptr %196, align 4
  %198 = icmp ult i32 %197, 2
  br i1 %198, label %226, label %199
199:
  %200 = and i64 %42, 7
  %201 = icmp eq i64 %200, 4
  br i1 %201, label %202, label %216
202:
  %203 = inttoptr i64 %154 to ptr
  %204 = load i32, ptr %203, align 4
  %205 = and i32 %204, 1
  %206 = icmp eq i32 %205, 0
  br i1 %206, label %216, label %207
207:
  %208 = xor i32 %204, %197
  %209 = icmp ult i32 %208, 2
  br i1 %209, label %210, label %226
210:
  %211 = add nsw i64 %150, 8
  %212 = inttoptr i64 %211 to ptr
  %213 = load i32, ptr %212, align 4
  %214 = and i32 %213, 1
  %215 = icmp eq i32 %214, 0
  br i1 %215, label %223, label %226
216:
  %217 = add nsw i64 %160, 8
  %218 = inttoptr i64 %217 to ptr
  %219 = load i32, ptr %218, align 4
  %220 = and i32 %219, 255
  %221 = icmp eq i32 %220, 6
  br i1 %221, label %222, label %226
222:
  br i1 %165, label %226, label %223
223:
  %224 = or i64 %124, 1
  store i64 %224, ptr %33, align 8
  %225 = load i64, ptr %13, align 8
  br label %226
226:
  %227 = phi i64 [ %132, %131 ], [ %138, %216 ], [ %138, %195 ], [ %138, %207 ], [ %138, %143 ], [ %138, %222 ], [ %138, %223 ], [ %138, %133 ], [ %138, %210 ]
  %228 = phi i64 [ %129, %131 ], [ %129, %216 ], [ %129, %195 ], [ %129, %207 ], [ %129, %143 ], [ %129, %222 ], [ %225, %223 ], [ %129, %133 ], [ %129, %210 ]
  %229 = phi i64 [ %124, %131 ], [ %124, %216 ], [ %124, %195 ], [ %124, %207 ], [ %124, %143 ], [ %124, %222 ], [ %224, %223 ], [ %124, %133 ], [ %124, %210 ]
  %230 = phi i1 [ false, %131 ], [ true, %216 ], [ true, %195 ], [ true, %207 ], [ true, %143 ], [ true, %222 ], [ true, %223 ], [ false, %133 ], [ true, %210 ]
  %231 = add nsw i64 %228, %130
  %232 = inttoptr i64 %231 to ptr
  %233 = load i32, ptr %232, align 4
  %234 = lshr i32 %233, 1
  %235 = zext nneg i32 %234 to i64
  %236 = add nsw i64 %228, %227
  %237 = inttoptr i64 %236 to ptr
  %238 = load i32, ptr %237, align 4
  %239 = lshr i32 %238, 1
  %240 = icmp eq i32 %234, %239
  br i1 %240, label %244, label %241
241:
  %242 = zext nneg i32 %239 to i64
  %243 = sub nsw i64 %235, %242
  br label %326
244:
  br i1 %230, label %245, label %248
245:
  %246 = add i64 %231, 4
  %247 = add i64 %236, 4
  br label %257
248:
  %249 = add nsw i64 %231, 8
  %250 = add nsw i64 %236, 8
  br label %304
251:
  %252 = sub nsw i64 %41, %42
  br label %326
253:
  %254 = shl i64 %324, 2
  %255 = add i64 %254, %249
  %256 = add i64 %254, %250
  br label %257
257:
  %258 = phi i64 [ %247, %245 ], [ %256, %253 ]
  %259 = phi i64 [ %246, %245 ], [ %255, %253 ]
  %260 = inttoptr i64 %259 to ptr
  %261 = load i32, ptr %260, align 4
  %262 = zext i32 %261 to i64
  %263 = inttoptr i64 %258 to ptr
  %264 = load i32, ptr %263, align 4
  %265 = zext i32 %264 to i64
  %266 = icmp eq i32 %261, %264
  br i1 %266, label %38, label %39
267:
  %268 = icmp samesign ult i64 %71, 7
  br i1 %268, label %269, label %272
269:
  %270 = getelementptr inbounds nuw i64, ptr @0, i64 %71
  %271 = load i64, ptr %270, align 8
  br label %272
272:
  %273 = phi i64 [ %271, %269 ], [ 2, %90 ], [ 0, %267 ]
  %274 = icmp eq i64 %91, %273
  br i1 %274, label %101, label %93
275:
  %276 = icmp samesign ult i64 %71, 7
  br i1 %276, label %277, label %280
277:
  %278 = getelementptr inbounds nuw i64, ptr @1, i64 %71
  %279 = load i64, ptr %278, align 8
  br label %280
280:
  %281 = phi i64 [ %279, %277 ], [ -2, %99 ], [ 0, %275 ]
  %282 = add nsw i64 %281, %100
  br label %326
283:
  %284 = shl nuw i64 %42, 32
  %285 = ashr i64 %284, 33
  br label %301
286:
  %287 = load i64, ptr %13, align 8
  %288 = add i64 %287, 200
  %289 = inttoptr i64 %288 to ptr
  %290 = load i64, ptr %289, align 8
  %291 = lshr i64 %42, 8
  %292 = xor i64 %291, -1
  %293 = shl nsw i64 %292, 3
  %294 = add i64 %290, %293
  %295 = inttoptr i64 %294 to ptr
  %296 = load i64, ptr %295, align 8
  %297 = add nsw i64 %296, 40
  %298 = inttoptr i64 %297 to ptr
  %299 = load i32, ptr %298, align 4
  %300 = sext i32 %299 to i64
  br label %301
301:
  %302 = phi i64 [ %285, %283 ], [ %300, %286 ]
  %303 = sub nsw i64 %122, %302
  br label %326
304:
  %305 = phi i64 [ 0, %248 ], [ %321, %320 ]
  %306 = shl nsw i64 %305, 2
  %307 = add nsw i64 %306, %249
  %308 = add nsw i64 %306, %250
  %309 = inttoptr i64 %307 to ptr
  %310 = load <8 x i32>, ptr %309, align 4
  %311 = inttoptr i64 %308 to ptr
  %312 = load <8 x i32>, ptr %311, align 4
  %313 = icmp ne <8 x i32> %310, %312
  %314 = bitcast <8 x i1> %313 to i8
  %315 = icmp eq i8 %314, 0
  br i1 %315, label %320, label %316
316:
  %317 = tail call i8 @llvm.cttz.i8(i8 %314, i1 true)
  %318 = zext nneg i8 %317 to i64
  %319 = or disjoint i64 %305, %318
  br label %323
320:
  %321 = add nuw nsw i64 %305, 8
  %322 = icmp samesign ult i64 %321, %235
  br i1 %322, label %304, label %323
323:
  %324 = phi i64 [ %319, %316 ], [ %321, %320 ]
  %325 = icmp slt i64 %324, %235
  br i1 %325, label %253, label %251
326:
  %327 = phi i64 [ %51, %46 ], [ %282, %280 ], [ %303, %301 ], [ %126, %125 ], [ %243, %241 ], [ %252, %251 ]
  store i64 %36, ptr %33, align 8
  %328 = icmp sgt i64 %327, -1
  br i1 %328, label %332, label %331
329:
  %330 = icmp samesign ult i64 %827, %342
  br i1 %330, label %331, label %332
331:
  store i64 %11, ptr %10, align 8
  br label %829
332:
  %333 = icmp eq i64 %827, %342
  br i1 %333, label %334, label %338
334:
  %335 = load i64, ptr %10, align 8
  br label %829
336:
  store i64 0, ptr %8, align 8
  call fastcc void @8(ptr %8, i64 %1, i64 %11)
  %337 = load i64, ptr %8, align 8
  store i64 %337, ptr %0, align 8
  ret void
338:
  %339 = phi i64 [ %342, %332 ], [ %831, %844 ]
  %340 = icmp eq i64 %344, %22
  br i1 %340, label %336, label %341
341:
  %342 = phi i64 [ 0, %21 ], [ %339, %338 ]
  %343 = phi i64 [ 0, %21 ], [ %344, %338 ]
  %344 = add nuw nsw i64 %343, 1
  %345 = load i64, ptr %13, align 8
  %346 = shl i64 %343, 2
  %347 = add nuw nsw i64 %23, %346
  %348 = add i64 %347, %345
  %349 = inttoptr i64 %348 to ptr
  %350 = load i32, ptr %349, align 4
  %351 = zext i32 %350 to i64
  %352 = xor i64 %351, -7046029254386353131
  %353 = zext i64 %352 to i128
  %354 = mul nuw i128 %353, %25
  %355 = lshr i128 %354, 64
  %356 = xor i128 %355, %354
  %357 = trunc i128 %356 to i64
  %358 = add i64 %345, 472
  %359 = inttoptr i64 %358 to ptr
  %360 = load i64, ptr %359, align 8
  %361 = add nsw i64 %360, -16
  %362 = and i64 %361, %357
  %363 = add nsw i64 %362, %26
  %364 = inttoptr i64 %363 to ptr
  %365 = load i64, ptr %364, align 8
  %366 = or disjoint i64 %27, %351
  %367 = icmp eq i64 %365, %366
  br i1 %367, label %368, label %372
368:
  %369 = add i64 %363, 8
  %370 = inttoptr i64 %369 to ptr
  %371 = load i64, ptr %370, align 8
  br label %825
372:
  %373 = load i64, ptr %10, align 8
  %374 = add nsw i64 %345, %28
  %375 = inttoptr i64 %374 to ptr
  %376 = load i32, ptr %375, align 4
  %377 = lshr i32 %376, 1
  %378 = icmp eq i32 %377, 0
  br i1 %378, label %706, label %379
379:
  %380 = zext nneg i32 %377 to i64
  %381 = and i64 %351, 3
  %382 = icmp eq i64 %381, 0
  %383 = and i32 %350, 1
  %384 = icmp ne i32 %383, 0
  %385 = and i64 %351, 254
  %386 = icmp samesign ult i64 %385, 6
  %387 = select i1 %384, i1 true, i1 %386
  %388 = insertelement <8 x i32> poison, i32 %350, i64 0
  %389 = shufflevector <8 x i32> %388, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %722
390:
  br i1 %31, label %691, label %391
391:
  %392 = load i64, ptr %33, align 8
  %393 = icmp eq i64 %807, %723
  br i1 %393, label %394, label %395
394:
  store i64 %392, ptr %33, align 8
  br label %694
395:
  %396 = phi i64 [ %588, %616 ], [ %392, %391 ]
  %397 = phi i64 [ %621, %616 ], [ %723, %391 ]
  %398 = phi i64 [ %624, %616 ], [ %807, %391 ]
  %399 = and i64 %398, 1
  %400 = and i64 %399, %397
  %401 = icmp eq i64 %400, 0
  br i1 %401, label %408, label %402
402:
  %403 = shl i64 %398, 32
  %404 = ashr i64 %403, 33
  %405 = shl i64 %397, 32
  %406 = ashr i64 %405, 33
  %407 = sub nsw i64 %404, %406
  br label %688
408:
  %409 = icmp ne i64 %399, 0
  %410 = and i64 %398, 255
  %411 = icmp eq i64 %410, 10
  %412 = or i1 %409, %411
  %413 = and i64 %398, 2
  %414 = icmp eq i64 %413, 0
  %415 = and i64 %398, 4
  %416 = select i1 %414, i64 %415, i64 %410
  %417 = select i1 %412, i64 1, i64 %416
  %418 = and i64 %397, 1
  %419 = icmp ne i64 %418, 0
  %420 = and i64 %397, 255
  %421 = icmp eq i64 %420, 10
  %422 = or i1 %419, %421
  %423 = and i64 %397, 2
  %424 = icmp eq i64 %423, 0
  %425 = and i64 %397, 4
  %426 = select i1 %424, i64 %425, i64 %420
  %427 = select i1 %422, i64 1, i64 %426
  %428 = icmp ne i64 %417, %427
  %429 = icmp eq i64 %417, 1
  %430 = or i1 %429, %428
  br i1 %430, label %431, label %482
431:
  %432 = icmp eq i64 %417, %427
  %433 = icmp eq i64 %417, 14
  %434 = or i1 %433, %432
  %435 = icmp eq i64 %427, 14
  %436 = or i1 %435, %434
  br i1 %436, label %439, label %437
437:
  %438 = or i64 %396, 1
  store i64 %438, ptr %33, align 8
  br label %439
439:
  %440 = phi i64 [ %396, %431 ], [ %438, %437 ]
  br i1 %429, label %446, label %441
441:
  %442 = icmp samesign ult i64 %417, 7
  br i1 %442, label %443, label %446
443:
  %444 = getelementptr inbounds nuw i64, ptr @0, i64 %417
  %445 = load i64, ptr %444, align 8
  br label %446
446:
  %447 = phi i64 [ %445, %443 ], [ 2, %439 ], [ 0, %441 ]
  %448 = icmp eq i64 %427, 1
  br i1 %448, label %631, label %626
449:
  br i1 %429, label %455, label %450
450:
  %451 = icmp samesign ult i64 %417, 7
  br i1 %451, label %452, label %455
452:
  %453 = getelementptr inbounds nuw i64, ptr @0, i64 %417
  %454 = load i64, ptr %453, align 8
  br label %455
455:
  %456 = phi i64 [ %454, %452 ], [ 2, %449 ], [ 0, %450 ]
  br i1 %448, label %639, label %634
457:
  br i1 %429, label %479, label %482
458:
  %459 = shl i64 %398, 32
  %460 = ashr i64 %459, 33
  br label %480
461:
  %462 = ashr i64 %398, 32
  %463 = icmp eq i64 %462, 0
  br i1 %463, label %464, label %480
464:
  %465 = load i64, ptr %13, align 8
  %466 = add i64 %465, 200
  %467 = inttoptr i64 %466 to ptr
  %468 = load i64, ptr %467, align 8
  %469 = lshr i64 %398, 8
  %470 = xor i64 %469, -1
  %471 = shl nsw i64 %470, 3
  %472 = add i64 %468, %471
  %473 = inttoptr i64 %472 to ptr
  %474 = load i64, ptr %473, align 8
  %475 = add nsw i64 %474, 40
  %476 = inttoptr i64 %475 to ptr
  %477 = load i32, ptr %476, align 4
  %478 = sext i32 %477 to i64
  br label %480
479:
  br i1 %409, label %458, label %461
480:
  %481 = phi i64 [ %460, %458 ], [ %478, %464 ], [ %462, %461 ]
  br i1 %419, label %642, label %645
482:
  %483 = phi i64 [ %440, %457 ], [ %396, %408 ]
  br i1 %414, label %486, label %484
484:
  %485 = sub nsw i64 %398, %397
  br label %688
486:
  %487 = icmp eq i64 %417, 4
  %488 = load i64, ptr %13, align 8
  %489 = shl nsw i64 %398, 1
  br i1 %487, label %492, label %490
490:
  %491 = shl nsw i64 %397, 1
  br label %585
492:
  %493 = add i64 %488, 4
  %494 = add i64 %493, %489
  %495 = inttoptr i64 %494 to ptr
  %496 = load i32, ptr %495, align 4
  %497 = shl nsw i64 %397, 1
  %498 = add i64 %493, %497
  %499 = inttoptr i64 %498 to ptr
  %500 = load i32, ptr %499, align 4
  %501 = icmp eq i32 %496, %500
  br i1 %501, label %585, label %502
502:
  %503 = add nsw i64 %488, %489
  %504 = add i64 %503, 4
  %505 = inttoptr i64 %504 to ptr
  %506 = load i32, ptr %505, align 4
  %507 = zext i32 %506 to i64
  %508 = shl nuw nsw i64 %507, 1
  %509 = add nsw i64 %508, %488
  %510 = add i64 %509, 4
  %511 = inttoptr i64 %510 to ptr
  %512 = load i32, ptr %511, align 4
  %513 = add nsw i64 %488, %497
  %514 = add i64 %513, 4
  %515 = inttoptr i64 %514 to ptr
  %516 = load i32, ptr %515, align 4
  %517 = zext i32 %516 to i64
  %518 = shl nuw nsw i64 %517, 1
  %519 = add nsw i64 %518, %488
  %520 = add i64 %519, 4
  %521 = inttoptr i64 %520 to ptr
  %522 = load i32, ptr %521, align 4
  %523 = icmp eq i32 %522, 6
  %524 = icmp eq i32 %512, 6
  %525 = and i1 %524, %523
  br i1 %525, label %585, label %526
526:
  %527 = inttoptr i64 %519 to ptr
  %528 = load i32, ptr %527, align 4
  %529 = icmp ult i32 %528, 2
  br i1 %529, label %554, label %530
530:
  %531 = and i64 %398, 5
  %532 = icmp eq i64 %531, 4
  br i1 %532, label %533, label %547
533:
  %534 = inttoptr i64 %503 to ptr
  %535 = load i32, ptr %534, align 4
  %536 = and i32 %535, 1
  %537 = icmp eq i32 %536, 0
  br i1 %537, label %547, label %538
538:
  %539 = xor i32 %535, %528
  %540 = icmp ult i32 %539, 2
  br i1 %540, label %541, label %554
541:
  %542 = add nsw i64 %519, 8
  %543 = inttoptr i64 %542 to ptr
  %544 = load i32, ptr %543, align 4
  %545 = and i32 %544, 1
  %546 = icmp eq i32 %545, 0
  br i1 %546, label %582, label %554
547:
  %548 = add nsw i64 %509, 8
  %549 = inttoptr i64 %548 to ptr
  %550 = load i32, ptr %549, align 4
  %551 = and i32 %550, 255
  %552 = icmp ne i32 %551, 6
  %553 = or i1 %552, %523
  br i1 %553, label %554, label %582
554:
  %555 = inttoptr i64 %509 to ptr
  %556 = load i32, ptr %555, align 4
  %557 = icmp ult i32 %556, 2
  br i1 %557, label %585, label %558
558:
  %559 = and i64 %397, 7
  %560 = icmp eq i64 %559, 4
  br i1 %560, label %561, label %575
561:
  %562 = inttoptr i64 %513 to ptr
  %563 = load i32, ptr %562, align 4
  %564 = and i32 %563, 1
  %565 = icmp eq i32 %564, 0
  br i1 %565, label %575, label %566
566:
  %567 = xor i32 %563, %556
  %568 = icmp ult i32 %567, 2
  br i1 %568, label %569, label %585
569:
  %570 = add nsw i64 %509, 8
  %571 = inttoptr i64 %570 to ptr
  %572 = load i32, ptr %571, align 4
  %573 = and i32 %572, 1
  %574 = icmp eq i32 %573, 0
  br i1 %574, label %582, label %585
575:
  %576 = add nsw i64 %519, 8
  %577 = inttoptr i64 %576 to ptr
  %578 = load i32, ptr %577, align 4
  %579 = and i32 %578, 255
  %580 = icmp eq i32 %579, 6
  br i1 %580, label %581, label %585
581:
  br i1 %524, label %585, label %582
582:
  %583 = or i64 %483, 1
  store i64 %583, ptr %33, align 8
  %584 = load i64, ptr %13, align 8
  br label %585
585:
  %586 = phi i64 [ %491, %490 ], [ %497, %575 ], [ %497, %554 ], [ %497, %566 ], [ %497, %502 ], [ %497, %581 ], [ %497, %582 ], [ %497, %492 ], [ %497, %569 ]
  %587 = phi i64 [ %488, %490 ], [ %488, %575 ], [ %488, %554 ], [ %488, %566 ], [ %488, %502 ], [ %488, %581 ], [ %584, %582 ], [ %488, %492 ], [ %488, %569 ]
  %588 = phi i64 [ %483, %490 ], [ %483, %575 ], [ %483, %554 ], [ %483, %566 ], [ %483, %502 ], [ %483, %581 ], [ %583, %582 ], [ %483, %492 ], [ %483, %569 ]
  %589 = phi i1 [ false, %490 ], [ true, %575 ], [ true, %554 ], [ true, %566 ], [ true, %502 ], [ true, %581 ], [ true, %582 ], [ false, %492 ], [ true, %569 ]
  %590 = add nsw i64 %587, %489
  %591 = inttoptr i64 %590 to ptr
  %592 = load i32, ptr %591, align 4
  %593 = lshr i32 %592, 1
  %594 = zext nneg i32 %593 to i64
  %595 = add nsw i64 %587, %586
  %596 = inttoptr i64 %595 to ptr
  %597 = load i32, ptr %596, align 4
  %598 = lshr i32 %597, 1
  %599 = icmp eq i32 %593, %598
  br i1 %599, label %603, label %600
600:
  %601 = zext nneg i32 %598 to i64
  %602 = sub nsw i64 %594, %601
  br label %688
603:
  br i1 %589, label %604, label %607
604:
  %605 = add i64 %590, 4
  %606 = add i64 %595, 4
  br label %616
607:
  %608 = add nsw i64 %590, 8
  %609 = add nsw i64 %595, 8
  br label %666
610:
  %611 = sub nsw i64 %398, %397
  br label %688
612:
  %613 = shl i64 %686, 2
  %614 = add i64 %613, %608
  %615 = add i64 %613, %609
  br label %616
616:
  %617 = phi i64 [ %605, %604 ], [ %614, %612 ]
  %618 = phi i64 [ %606, %604 ], [ %615, %612 ]
  %619 = inttoptr i64 %618 to ptr
  %620 = load i32, ptr %619, align 4
  %621 = zext i32 %620 to i64
  %622 = inttoptr i64 %617 to ptr
  %623 = load i32, ptr %622, align 4
  %624 = zext i32 %623 to i64
  %625 = icmp eq i32 %623, %620
  br i1 %625, label %394, label %395
626:
  %627 = icmp samesign ult i64 %427, 7
  br i1 %627, label %628, label %631
628:
  %629 = getelementptr inbounds nuw i64, ptr @0, i64 %427
  %630 = load i64, ptr %629, align 8
  br label %631
631:
  %632 = phi i64 [ %630, %628 ], [ 2, %446 ], [ 0, %626 ]
  %633 = icmp eq i64 %447, %632
  br i1 %633, label %457, label %449
634:
  %635 = icmp samesign ult i64 %427, 7
  br i1 %635, label %636, label %639
636:
  %637 = getelementptr inbounds nuw i64, ptr @1, i64 %427
  %638 = load i64, ptr %637, align 8
  br label %639
639:
  %640 = phi i64 [ %638, %636 ], [ -2, %455 ], [ 0, %634 ]
  %641 = add nsw i64 %640, %456
  br label %688
642:
  %643 = shl i64 %397, 32
  %644 = ashr i64 %643, 33
  br label %663
645:
  %646 = ashr i64 %397, 32
  %647 = icmp eq i64 %646, 0
  br i1 %647, label %648, label %663
648:
  %649 = load i64, ptr %13, align 8
  %650 = add i64 %649, 200
  %651 = inttoptr i64 %650 to ptr
  %652 = load i64, ptr %651, align 8
  %653 = lshr i64 %397, 8
  %654 = xor i64 %653, -1
  %655 = shl nsw i64 %654, 3
  %656 = add i64 %652, %655
  %657 = inttoptr i64 %656 to ptr
  %658 = load i64, ptr %657, align 8
  %659 = add nsw i64 %658, 40
  %660 = inttoptr i64 %659 to ptr
  %661 = load i32, ptr %660, align 4
  %662 = sext i32 %661 to i64
  br label %663
663:
  %664 = phi i64 [ %644, %642 ], [ %662, %648 ], [ %646, %645 ]
  %665 = sub nsw i64 %481, %664
  br label %688
666:
  %667 = phi i64 [ 0, %607 ], [ %683, %682 ]
  %668 = shl nsw i64 %667, 2
  %669 = add nsw i64 %668, %608
  %670 = add nsw i64 %668, %609
  %671 = inttoptr i64 %669 to ptr
  %672 = load <8 x i32>, ptr %671, align 4
  %673 = inttoptr i64 %670 to ptr
  %674 = load <8 x i32>, ptr %673, align 4
  %675 = icmp ne <8 x i32> %672, %674
  %676 = bitcast <8 x i1> %675 to i8
  %677 = icmp eq i8 %676, 0
  br i1 %677, label %682, label %678
678:
  %679 = tail call i8 @llvm.cttz.i8(i8 %676, i1 true)
  %680 = zext nneg i8 %679 to i64
  %681 = or disjoint i64 %667, %680
  br label %685
682:
  %683 = add nuw nsw i64 %667, 8
  %684 = icmp samesign ult i64 %683, %594
  br i1 %684, label %666, label %685
685:
  %686 = phi i64 [ %681, %678 ], [ %683, %682 ]
  %687 = icmp slt i64 %686, %594
  br i1 %687, label %612, label %610
688:
  %689 = phi i64 [ %407, %402 ], [ %641, %639 ], [ %665, %663 ], [ %485, %484 ], [ %602, %600 ], [ %611, %610 ]
  store i64 %392, ptr %33, align 8
  %690 = icmp sgt i64 %689, -1
  br i1 %690, label %694, label %693
691:
  %692 = icmp slt i64 %807, %723
  br i1 %692, label %693, label %694
693:
  store i64 %373, ptr %10, align 8
  br label %694
694:
  %695 = phi i64 [ %807, %693 ], [ %723, %691 ], [ %723, %688 ], [ %723, %394 ]
  %696 = icmp eq i64 %807, %695
  br i1 %696, label %697, label %720
697:
  %698 = load i64, ptr %10, align 8
  %699 = inttoptr i64 %698 to ptr
  store i32 %731, ptr %699, align 4
  %700 = add nsw i64 %698, 4
  store i64 %700, ptr %10, align 8
  br label %720
701:
  %702 = load i64, ptr %10, align 8
  %703 = load i64, ptr %13, align 8
  %704 = add nsw i64 %703, %28
  %705 = inttoptr i64 %704 to ptr
  br label %706
706:
  %707 = phi ptr [ %705, %701 ], [ %375, %372 ]
  %708 = phi i64 [ %702, %701 ], [ %373, %372 ]
  %709 = phi i64 [ %695, %701 ], [ 0, %372 ]
  %710 = sub nsw i64 %708, %373
  %711 = load i32, ptr %707, align 4
  %712 = lshr i32 %711, 1
  %713 = zext nneg i32 %712 to i64
  %714 = shl nuw nsw i64 %713, 2
  %715 = icmp eq i64 %710, %714
  br i1 %715, label %716, label %717
716:
  store i64 %373, ptr %10, align 8
  br label %809
717:
  store i64 0, ptr %7, align 8
  call fastcc void @6(ptr %7, i64 %1, i64 %373, i64 0)
  %718 = load i64, ptr %7, align 8
  %719 = shl i64 %718, 32
  br label %809
720:
  %721 = icmp eq i64 %725, %380
  br i1 %721, label %701, label %722
722:
  %723 = phi i64 [ 0, %379 ], [ %695, %720 ]
  %724 = phi i64 [ 0, %379 ], [ %725, %720 ]
  %725 = add nuw nsw i64 %724, 1
  %726 = load i64, ptr %13, align 8
  %727 = shl i64 %724, 2
  %728 = add i64 %29, %727
  %729 = add i64 %728, %726
  %730 = inttoptr i64 %729 to ptr
  %731 = load i32, ptr %730, align 4
  %732 = zext i32 %731 to i64
  %733 = add i64 %726, 376
  %734 = inttoptr i64 %733 to ptr
  %735 = load i64, ptr %734, align 8
  %736 = icmp eq i64 %735, %732
  br i1 %736, label %806, label %737
737:
  br i1 %382, label %760, label %738
738:
  br i1 %387, label %806, label %739
739:
  %740 = shl nuw nsw i64 %732, 1
  %741 = add nsw i64 %740, %726
  %742 = add i64 %741, 4
  %743 = inttoptr i64 %742 to ptr
  %744 = load i32, ptr %743, align 4
  %745 = zext i32 %744 to i64
  %746 = shl nuw nsw i64 %745, 1
  %747 = add nsw i64 %746, %726
  %748 = add nsw i64 %747, 8
  %749 = inttoptr i64 %747 to ptr
  %750 = load i32, ptr %749, align 4
  %751 = lshr i32 %750, 1
  %752 = zext nneg i32 %751 to i64
  br label %782
753:
  %754 = add nsw i64 %741, 8
  %755 = shl i64 %799, 2
  %756 = add i64 %754, %755
  %757 = inttoptr i64 %756 to ptr
  %758 = load i32, ptr %757, align 4
  %759 = zext i32 %758 to i64
  br label %801
760:
  %761 = xor i64 %732, -2960836687051489901
  %762 = zext i64 %761 to i128
  %763 = mul nuw i128 %762, %353
  %764 = lshr i128 %763, 64
  %765 = xor i128 %764, %763
  %766 = trunc i128 %765 to i64
  %767 = add i64 %726, 464
  %768 = inttoptr i64 %767 to ptr
  %769 = load i64, ptr %768, align 8
  %770 = add nsw i64 %769, -16
  %771 = and i64 %770, %766
  %772 = add nsw i64 %30, %771
  %773 = inttoptr i64 %772 to ptr
  %774 = load i64, ptr %773, align 8
  %775 = shl nuw i64 %732, 32
  %776 = or disjoint i64 %775, %351
  %777 = icmp eq i64 %774, %776
  br i1 %777, label %778, label %804
778:
  %779 = add i64 %772, 8
  %780 = inttoptr i64 %779 to ptr
  %781 = load i64, ptr %780, align 8
  br label %801
782:
  %783 = phi i64 [ 0, %739 ], [ %796, %795 ]
  %784 = shl nsw i64 %783, 2
  %785 = add nsw i64 %748, %784
  %786 = inttoptr i64 %785 to ptr
  %787 = load <8 x i32>, ptr %786, align 4
  %788 = icmp eq <8 x i32> %787, %389
  %789 = bitcast <8 x i1> %788 to i8
  %790 = icmp eq i8 %789, 0
  br i1 %790, label %795, label %791
791:
  %792 = tail call i8 @llvm.cttz.i8(i8 %789, i1 true)
  %793 = zext nneg i8 %792 to i64
  %794 = or disjoint i64 %783, %793
  br label %798
795:
  %796 = add nuw nsw i64 %783, 8
  %797 = icmp samesign ult i64 %796, %752
  br i1 %797, label %782, label %798
798:
  %799 = phi i64 [ %794, %791 ], [ %796, %795 ]
  %800 = icmp slt i64 %799, %752
  br i1 %800, label %753, label %801
801:
  %802 = phi i64 [ %781, %778 ], [ %351, %798 ], [ %759, %753 ]
  %803 = icmp eq i64 %802, 0
  br i1 %803, label %804, label %806
804:
  store i64 0, ptr %6, align 8
  call fastcc void @10(ptr %6, i64 %1, i64 %351, i64 %732)
  %805 = load i64, ptr %6, align 8
  br label %806
806:
  %807 = phi i64 [ %351, %722 ], [ %802, %801 ], [ %805, %804 ], [ %351, %738 ]
  %808 = icmp eq i64 %724, 0
  br i1 %808, label %693, label %390
809:
  %810 = phi i64 [ %719, %717 ], [ %27, %716 ]
  %811 = or i64 %810, %709
  %812 = load i64, ptr %33, align 8
  %813 = icmp eq i64 %812, 0
  br i1 %813, label %814, label %825
814:
  %815 = load i64, ptr %13, align 8
  %816 = add i64 %815, 472
  %817 = inttoptr i64 %816 to ptr
  %818 = load i64, ptr %817, align 8
  %819 = add nsw i64 %818, -16
  %820 = and i64 %819, %357
  %821 = add nsw i64 %820, %26
  %822 = inttoptr i64 %821 to ptr
  store i64 %366, ptr %822, align 8
  %823 = add i64 %821, 8
  %824 = inttoptr i64 %823 to ptr
  store i64 %811, ptr %824, align 8
  br label %825
825:
  %826 = phi i64 [ %371, %368 ], [ %811, %814 ], [ %811, %809 ]
  %827 = and i64 %826, 4294967295
  %828 = icmp eq i64 %343, 0
  br i1 %828, label %331, label %34
829:
  %830 = phi i64 [ %11, %331 ], [ %335, %334 ]
  %831 = phi i64 [ %827, %331 ], [ %342, %334 ]
  %832 = load i64, ptr %13, align 8
  %833 = lshr i64 %826, 31
  %834 = and i64 %833, 8589934590
  %835 = add nsw i64 %832, %834
  %836 = add nsw i64 %835, 8
  %837 = inttoptr i64 %835 to ptr
  %838 = load i32, ptr %837, align 4
  %839 = lshr i32 %838, 1
  %840 = zext nneg i32 %839 to i64
  %841 = add nuw nsw i64 %840, 7
  %842 = lshr i64 %841, 3
  %843 = icmp eq i64 %842, 0
  br i1 %843, label %844, label %847
844:
  %845 = shl nuw nsw i64 %840, 2
  %846 = add nsw i64 %845, %830
  store i64 %846, ptr %10, align 8
  br label %338
847:
  %848 = phi i64 [ %850, %847 ], [ %842, %829 ]
  %849 = phi i64 [ %851, %847 ], [ 0, %829 ]
  %850 = add nsw i64 %848, -1
  %851 = add nuw nsw i64 %849, 8
  %852 = shl nsw i64 %849, 2
  %853 = add nsw i64 %836, %852
  %854 = add nsw i64 %852, %830
  %855 = inttoptr i64 %853 to ptr
  %856 = load <8 x i32>, ptr %855, align 4
  %857 = inttoptr i64 %854 to ptr
  store <8 x i32> %856, ptr %857, align 4
  %858 = icmp samesign ugt i64 %848, 1
  br i1 %858, label %847, label %844
}
define internal fastcc void @10(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = alloca i64, align 8
  %7 = alloca i64, align 8
  %8 = alloca i64, align 8
  %9 = alloca i64, align 8
  %10 = alloca i64, align 8
  %11 = alloca i64, align 8
  %12 = add i64 %1, 40
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = icmp eq i64 %14, 0
  br i1 %15, label %18, label %16
16:
  %17 = phi i64 [ %275, %478 ], [ 0, %4 ], [ 0, %274 ]
  store i64 %17, ptr %0, align 8
  ret void
18:
  %19 = add i64 %1, 48
  %20 = inttoptr i64 %19 to ptr
  %21 = load i64, ptr %20, align 8
  %22 = add i64 %1, 32
  %23 = inttoptr i64 %22 to ptr
  %24 = load i64, ptr %23, align 8
  %25 = shl nuw nsw i64 %2, 1
  %26 = add nsw i64 %24, %25
  %27 = add nsw i64 %26, 8
  %28 = inttoptr i64 %26 to ptr
  %29 = load i32, ptr %28, align 4
  %30 = lshr i32 %29, 1
  %31 = zext nneg i32 %30 to i64
  %32 = and i64 %2, 7
  %33 = icmp eq i64 %32, 0
  br i1 %33, label %34, label %145
34:
  %35 = icmp eq i32 %30, 0
  br i1 %35, label %122, label %36
36:
  %37 = shl nuw nsw i64 %3, 1
  %38 = xor i64 %3, -2960836687051489901
  %39 = zext i64 %38 to i128
  %40 = add nsw i64 %1, 36413952
  %41 = shl nuw i64 %3, 32
  br label %278
42:
  %43 = and i32 %285, 1
  %44 = icmp ne i32 %43, 0
  %45 = and i64 %286, 254
  %46 = icmp samesign ult i64 %45, 6
  %47 = select i1 %44, i1 true, i1 %46
  br i1 %47, label %115, label %48
48:
  %49 = load i64, ptr %23, align 8
  %50 = add nsw i64 %49, %37
  %51 = add i64 %50, 4
  %52 = inttoptr i64 %51 to ptr
  %53 = load i32, ptr %52, align 4
  %54 = zext i32 %53 to i64
  %55 = shl nuw nsw i64 %54, 1
  %56 = add nsw i64 %55, %49
  %57 = add nsw i64 %56, 8
  %58 = inttoptr i64 %56 to ptr
  %59 = load i32, ptr %58, align 4
  %60 = lshr i32 %59, 1
  %61 = zext nneg i32 %60 to i64
  %62 = insertelement <8 x i32> poison, i32 %285, i64 0
  %63 = shufflevector <8 x i32> %62, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %93
64:
  %65 = add nsw i64 %50, 8
  %66 = shl i64 %110, 2
  %67 = add i64 %65, %66
  %68 = inttoptr i64 %67 to ptr
  %69 = load i32, ptr %68, align 4
  %70 = zext i32 %69 to i64
  br label %289
71:
  %72 = xor i64 %286, -7046029254386353131
  %73 = zext i64 %72 to i128
  %74 = mul nuw i128 %73, %39
  %75 = lshr i128 %74, 64
  %76 = xor i128 %75, %74
  %77 = trunc i128 %76 to i64
  %78 = load i64, ptr %23, align 8
  %79 = add i64 %78, 464
  %80 = inttoptr i64 %79 to ptr
  %81 = load i64, ptr %80, align 8
  %82 = add nsw i64 %81, -16
  %83 = and i64 %82, %77
  %84 = add nsw i64 %40, %83
  %85 = inttoptr i64 %84 to ptr
  %86 = load i64, ptr %85, align 8
  %87 = or disjoint i64 %41, %286
  %88 = icmp eq i64 %86, %87
  br i1 %88, label %89, label %112
89:
  %90 = add i64 %84, 8
  %91 = inttoptr i64 %90 to ptr
  %92 = load i64, ptr %91, align 8
  br label %289
93:
  %94 = phi i64 [ 0, %48 ], [ %107, %106 ]
  %95 = shl nsw i64 %94, 2
  %96 = add nsw i64 %57, %95
  %97 = inttoptr i64 %96 to ptr
  %98 = load <8 x i32>, ptr %97, align 4
  %99 = icmp eq <8 x i32> %98, %63
  %100 = bitcast <8 x i1> %99 to i8
  %101 = icmp eq i8 %100, 0
  br i1 %101, label %106, label %102
102:
  %103 = tail call i8 @llvm.cttz.i8(i8 %100, i1 true)
  %104 = zext nneg i8 %103 to i64
  %105 = or disjoint i64 %94, %104
  br label %109
106:
  %107 = add nuw nsw i64 %94, 8
  %108 = icmp samesign ult i64 %107, %61
  br i1 %108, label %93, label %109
109:
  %110 = phi i64 [ %105, %102 ], [ %107, %106 ]
  %111 = icmp slt i64 %110, %61
  br i1 %111, label %64, label %289
112:
  store i64 0, ptr %5, align 8
  call fastcc void @10(ptr %5, i64 %1, i64 %286, i64 %3)
  %113 = load i64, ptr %5, align 8
  %114 = load i64, ptr %20, align 8
  br label %115
115:
  %116 = phi i64 [ %279, %289 ], [ %114, %112 ], [ %279, %42 ]
  %117 = phi i64 [ %290, %289 ], [ %113, %112 ], [ %286, %42 ]
  %118 = trunc i64 %117 to i32
  %119 = inttoptr i64 %116 to ptr
  store i32 %118, ptr %119, align 4
  %120 = add nsw i64 %116, 4
  store i64 %120, ptr %20, align 8
  %121 = icmp eq i64 %281, %31
  br i1 %121, label %122, label %278
122:
  br label %123
123:
  %124 = phi i64 [ %141, %140 ], [ 0, %122 ]
  %125 = shl nsw i64 %124, 2
  %126 = add nsw i64 %125, %21
  %127 = add nsw i64 %125, %27
  %128 = inttoptr i64 %126 to ptr
  %129 = load <8 x i32>, ptr %128, align 4
  %130 = inttoptr i64 %127 to ptr
  %131 = load <8 x i32>, ptr %130, align 4
  %132 = icmp ne <8 x i32> %129, %131
  %133 = bitcast <8 x i1> %132 to i8
  %134 = icmp eq i8 %133, 0
  br i1 %134, label %140, label %135
135:
  %136 = tail call i8 @llvm.cttz.i8(i8 %133, i1 true)
  %137 = zext nneg i8 %136 to i64
  %138 = or disjoint i64 %124, %137
  %139 = icmp samesign ult i64 %138, %31
  br i1 %139, label %143, label %274
140:
  %141 = add nuw nsw i64 %124, 8
  %142 = icmp samesign ult i64 %141, %31
  br i1 %142, label %123, label %274
143:
  store i64 0, ptr %6, align 8
  call fastcc void @8(ptr %6, i64 %1, i64 %21)
  %144 = load i64, ptr %6, align 8
  br label %274
145:
  %146 = add i64 %26, 4
  %147 = inttoptr i64 %146 to ptr
  %148 = load i32, ptr %147, align 4
  %149 = zext i32 %148 to i64
  %150 = and i64 %149, 3
  %151 = icmp eq i64 %150, 0
  br i1 %151, label %321, label %292
152:
  store i64 0, ptr %7, align 8
  call fastcc void @10(ptr %7, i64 %1, i64 %149, i64 %3)
  %153 = load i64, ptr %7, align 8
  br label %368
154:
  store i64 0, ptr %8, align 8
  call fastcc void @10(ptr %8, i64 %1, i64 %392, i64 %3)
  %155 = load i64, ptr %8, align 8
  %156 = load i64, ptr %23, align 8
  br label %466
157:
  store i64 0, ptr %9, align 8
  call fastcc void @11(ptr %9, i64 %1, i64 %369, i64 %468)
  %158 = load i64, ptr %9, align 8
  %159 = tail call i64 @llvm.smax.i64(i64 %158, i64 0)
  br label %160
160:
  %161 = phi i64 [ %159, %157 ], [ %384, %466 ]
  %162 = add i64 %387, %27
  %163 = inttoptr i64 %162 to ptr
  %164 = load i32, ptr %163, align 4
  %165 = zext i32 %164 to i64
  %166 = and i64 %165, 3
  %167 = icmp eq i64 %166, 0
  br i1 %167, label %197, label %168
168:
  %169 = and i32 %164, 1
  %170 = icmp ne i32 %169, 0
  %171 = and i64 %165, 254
  %172 = icmp samesign ult i64 %171, 6
  %173 = select i1 %170, i1 true, i1 %172
  br i1 %173, label %240, label %174
174:
  %175 = load i64, ptr %23, align 8
  %176 = add nsw i64 %175, %376
  %177 = add i64 %176, 4
  %178 = inttoptr i64 %177 to ptr
  %179 = load i32, ptr %178, align 4
  %180 = zext i32 %179 to i64
  %181 = shl nuw nsw i64 %180, 1
  %182 = add nsw i64 %181, %175
  %183 = add nsw i64 %182, 8
  %184 = inttoptr i64 %182 to ptr
  %185 = load i32, ptr %184, align 4
  %186 = lshr i32 %185, 1
  %187 = zext nneg i32 %186 to i64
  %188 = insertelement <8 x i32> poison, i32 %164, i64 0
  %189 = shufflevector <8 x i32> %188, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %219
190:
  %191 = add nsw i64 %176, 8
  %192 = shl i64 %236, 2
  %193 = add i64 %191, %192
  %194 = inttoptr i64 %193 to ptr
  %195 = load i32, ptr %194, align 4
  %196 = zext i32 %195 to i64
  br label %475
197:
  %198 = xor i64 %165, -7046029254386353131
  %199 = zext i64 %198 to i128
  %200 = mul nuw i128 %199, %378
  %201 = lshr i128 %200, 64
  %202 = xor i128 %201, %200
  %203 = trunc i128 %202 to i64
  %204 = load i64, ptr %23, align 8
  %205 = add i64 %204, 464
  %206 = inttoptr i64 %205 to ptr
  %207 = load i64, ptr %206, align 8
  %208 = add nsw i64 %207, -16
  %209 = and i64 %208, %203
  %210 = add nsw i64 %379, %209
  %211 = inttoptr i64 %210 to ptr
  %212 = load i64, ptr %211, align 8
  %213 = or disjoint i64 %380, %165
  %214 = icmp eq i64 %212, %213
  br i1 %214, label %215, label %238
215:
  %216 = add i64 %210, 8
  %217 = inttoptr i64 %216 to ptr
  %218 = load i64, ptr %217, align 8
  br label %475
219:
  %220 = phi i64 [ 0, %174 ], [ %233, %232 ]
  %221 = shl nsw i64 %220, 2
  %222 = add nsw i64 %183, %221
  %223 = inttoptr i64 %222 to ptr
  %224 = load <8 x i32>, ptr %223, align 4
  %225 = icmp eq <8 x i32> %224, %189
  %226 = bitcast <8 x i1> %225 to i8
  %227 = icmp eq i8 %226, 0
  br i1 %227, label %232, label %228
228:
  %229 = tail call i8 @llvm.cttz.i8(i8 %226, i1 true)
  %230 = zext nneg i8 %229 to i64
  %231 = or disjoint i64 %220, %230
  br label %235
232:
  %233 = add nuw nsw i64 %220, 8
  %234 = icmp samesign ult i64 %233, %187
  br i1 %234, label %219, label %235
235:
  %236 = phi i64 [ %231, %228 ], [ %233, %232 ]
  %237 = icmp slt i64 %236, %187
  br i1 %237, label %190, label %475
238:
  store i64 0, ptr %10, align 8
  call fastcc void @10(ptr %10, i64 %1, i64 %165, i64 %3)
  %239 = load i64, ptr %10, align 8
  br label %240
240:
  %241 = phi i64 [ %476, %475 ], [ %239, %238 ], [ %165, %168 ]
  %242 = trunc i64 %241 to i32
  %243 = shl i64 %161, 2
  %244 = add i64 %243, %21
  %245 = inttoptr i64 %244 to ptr
  store i32 %242, ptr %245, align 4
  %246 = icmp eq i64 %385, %31
  br i1 %246, label %247, label %383
247:
  %248 = icmp eq i64 %369, %149
  br i1 %248, label %249, label %269
249:
  %250 = phi i64 [ %267, %266 ], [ 0, %247 ]
  %251 = shl nsw i64 %250, 2
  %252 = add nsw i64 %251, %21
  %253 = add nsw i64 %251, %27
  %254 = inttoptr i64 %252 to ptr
  %255 = load <8 x i32>, ptr %254, align 4
  %256 = inttoptr i64 %253 to ptr
  %257 = load <8 x i32>, ptr %256, align 4
  %258 = icmp ne <8 x i32> %255, %257
  %259 = bitcast <8 x i1> %258 to i8
  %260 = icmp eq i8 %259, 0
  br i1 %260, label %266, label %261
261:
  %262 = tail call i8 @llvm.cttz.i8(i8 %259, i1 true)
  %263 = zext nneg i8 %262 to i64
  %264 = or disjoint i64 %250, %263
  %265 = icmp samesign ult i64 %264, %31
  br i1 %265, label %269, label %274
266:
  %267 = add nuw nsw i64 %250, 8
  %268 = icmp samesign ult i64 %267, %31
  br i1 %268, label %249, label %274
269:
  %270 = load i64, ptr %13, align 8
  %271 = icmp eq i64 %270, 0
  br i1 %271, label %272, label %274
272:
  store i64 0, ptr %11, align 8
  call fastcc void @6(ptr %11, i64 %1, i64 %21, i64 %369)
  %273 = load i64, ptr %11, align 8
  br label %274
274:
  %275 = phi i64 [ %2, %135 ], [ %144, %143 ], [ %273, %272 ], [ %2, %269 ], [ %2, %261 ], [ %2, %140 ], [ %2, %266 ]
  store i64 %21, ptr %20, align 8
  %276 = load i64, ptr %13, align 8
  %277 = icmp eq i64 %276, 0
  br i1 %277, label %478, label %16
278:
  %279 = phi i64 [ %21, %36 ], [ %120, %115 ]
  %280 = phi i64 [ 0, %36 ], [ %281, %115 ]
  %281 = add nuw nsw i64 %280, 1
  %282 = shl i64 %280, 2
  %283 = add i64 %282, %27
  %284 = inttoptr i64 %283 to ptr
  %285 = load i32, ptr %284, align 4
  %286 = zext i32 %285 to i64
  %287 = and i64 %286, 3
  %288 = icmp eq i64 %287, 0
  br i1 %288, label %71, label %42
289:
  %290 = phi i64 [ %92, %89 ], [ %286, %109 ], [ %70, %64 ]
  %291 = icmp eq i64 %290, 0
  br i1 %291, label %112, label %115
292:
  %293 = and i32 %148, 1
  %294 = icmp ne i32 %293, 0
  %295 = and i64 %149, 254
  %296 = icmp samesign ult i64 %295, 6
  %297 = select i1 %294, i1 true, i1 %296
  br i1 %297, label %368, label %298
298:
  %299 = shl nuw nsw i64 %3, 1
  %300 = add nsw i64 %24, %299
  %301 = add i64 %300, 4
  %302 = inttoptr i64 %301 to ptr
  %303 = load i32, ptr %302, align 4
  %304 = zext i32 %303 to i64
  %305 = shl nuw nsw i64 %304, 1
  %306 = add nsw i64 %305, %24
  %307 = add nsw i64 %306, 8
  %308 = inttoptr i64 %306 to ptr
  %309 = load i32, ptr %308, align 4
  %310 = lshr i32 %309, 1
  %311 = zext nneg i32 %310 to i64
  %312 = insertelement <8 x i32> poison, i32 %148, i64 0
  %313 = shufflevector <8 x i32> %312, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %346
314:
  %315 = add nsw i64 %300, 8
  %316 = shl i64 %363, 2
  %317 = add i64 %315, %316
  %318 = inttoptr i64 %317 to ptr
  %319 = load i32, ptr %318, align 4
  %320 = zext i32 %319 to i64
  br label %365
321:
  %322 = xor i64 %149, -7046029254386353131
  %323 = xor i64 %3, -2960836687051489901
  %324 = zext i64 %322 to i128
  %325 = zext i64 %323 to i128
  %326 = mul nuw i128 %324, %325
  %327 = lshr i128 %326, 64
  %328 = xor i128 %327, %326
  %329 = trunc i128 %328 to i64
  %330 = add i64 %24, 464
  %331 = inttoptr i64 %330 to ptr
  %332 = load i64, ptr %331, align 8
  %333 = add nsw i64 %1, 36413952
  %334 = add nsw i64 %332, -16
  %335 = and i64 %334, %329
  %336 = add nsw i64 %333, %335
  %337 = inttoptr i64 %336 to ptr
  %338 = load i64, ptr %337, align 8
  %339 = shl nuw i64 %3, 32
  %340 = or disjoint i64 %339, %149
  %341 = icmp eq i64 %338, %340
  br i1 %341, label %342, label %152
342:
  %343 = add i64 %336, 8
  %344 = inttoptr i64 %343 to ptr
  %345 = load i64, ptr %344, align 8
  br label %365
346:
  %347 = phi i64 [ 0, %298 ], [ %360, %359 ]
  %348 = shl nsw i64 %347, 2
  %349 = add nsw i64 %307, %348
  %350 = inttoptr i64 %349 to ptr
  %351 = load <8 x i32>, ptr %350, align 4
  %352 = icmp eq <8 x i32> %351, %313
  %353 = bitcast <8 x i1> %352 to i8
  %354 = icmp eq i8 %353, 0
  br i1 %354, label %359, label %355
355:
  %356 = tail call i8 @llvm.cttz.i8(i8 %353, i1 true)
  %357 = zext nneg i8 %356 to i64
  %358 = or disjoint i64 %347, %357
  br label %362
359:
  %360 = add nuw nsw i64 %347, 8
  %361 = icmp samesign ult i64 %360, %311
  br i1 %361, label %346, label %362
362:
  %363 = phi i64 [ %358, %355 ], [ %360, %359 ]
  %364 = icmp slt i64 %363, %311
  br i1 %364, label %314, label %365
365:
  %366 = phi i64 [ %345, %342 ], [ %149, %362 ], [ %320, %314 ]
  %367 = icmp eq i64 %366, 0
  br i1 %367, label %152, label %368
368:
  %369 = phi i64 [ %366, %365 ], [ %153, %152 ], [ %149, %292 ]
  %370 = shl nuw nsw i64 %31, 2
  %371 = add nsw i64 %370, %21
  store i64 %371, ptr %20, align 8
  %372 = icmp eq i32 %30, 0
  br i1 %372, label %247, label %373
373:
  %374 = shl nuw nsw i64 %149, 1
  %375 = add nuw nsw i64 %374, 8
  %376 = shl nuw nsw i64 %3, 1
  %377 = xor i64 %3, -2960836687051489901
  %378 = zext i64 %377 to i128
  %379 = add nsw i64 %1, 36413952
  %380 = shl nuw i64 %3, 32
  %381 = shl nsw i64 %369, 1
  %382 = add i64 %381, 8
  br label %383
383:
  %384 = phi i64 [ 0, %373 ], [ %385, %240 ]
  %385 = add nuw nsw i64 %384, 1
  %386 = load i64, ptr %23, align 8
  %387 = shl i64 %384, 2
  %388 = add nuw nsw i64 %387, %375
  %389 = add i64 %388, %386
  %390 = inttoptr i64 %389 to ptr
  %391 = load i32, ptr %390, align 4
  %392 = zext i32 %391 to i64
  %393 = and i64 %392, 3
  %394 = icmp eq i64 %393, 0
  br i1 %394, label %423, label %395
395:
  %396 = and i32 %391, 1
  %397 = icmp ne i32 %396, 0
  %398 = and i64 %392, 254
  %399 = icmp samesign ult i64 %398, 6
  %400 = select i1 %397, i1 true, i1 %399
  br i1 %400, label %466, label %401
401:
  %402 = add nsw i64 %386, %376
  %403 = add i64 %402, 4
  %404 = inttoptr i64 %403 to ptr
  %405 = load i32, ptr %404, align 4
  %406 = zext i32 %405 to i64
  %407 = shl nuw nsw i64 %406, 1
  %408 = add nsw i64 %407, %386
  %409 = add nsw i64 %408, 8
  %410 = inttoptr i64 %408 to ptr
  %411 = load i32, ptr %410, align 4
  %412 = lshr i32 %411, 1
  %413 = zext nneg i32 %412 to i64
  %414 = insertelement <8 x i32> poison, i32 %391, i64 0
  %415 = shufflevector <8 x i32> %414, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %444
416:
  %417 = add nsw i64 %402, 8
  %418 = shl i64 %461, 2
  %419 = add i64 %417, %418
  %420 = inttoptr i64 %419 to ptr
  %421 = load i32, ptr %420, align 4
  %422 = zext i32 %421 to i64
  br label %463
423:
  %424 = xor i64 %392, -7046029254386353131
  %425 = zext i64 %424 to i128
  %426 = mul nuw i128 %425, %378
  %427 = lshr i128 %426, 64
  %428 = xor i128 %427, %426
  %429 = trunc i128 %428 to i64
  %430 = add i64 %386, 464
  %431 = inttoptr i64 %430 to ptr
  %432 = load i64, ptr %431, align 8
  %433 = add nsw i64 %432, -16
  %434 = and i64 %433, %429
  %435 = add nsw i64 %379, %434
  %436 = inttoptr i64 %435 to ptr
  %437 = load i64, ptr %436, align 8
  %438 = or disjoint i64 %380, %392
  %439 = icmp eq i64 %437, %438
  br i1 %439, label %440, label %154
440:
  %441 = add i64 %435, 8
  %442 = inttoptr i64 %441 to ptr
  %443 = load i64, ptr %442, align 8
  br label %463
444:
  %445 = phi i64 [ 0, %401 ], [ %458, %457 ]
  %446 = shl nsw i64 %445, 2
  %447 = add nsw i64 %409, %446
  %448 = inttoptr i64 %447 to ptr
  %449 = load <8 x i32>, ptr %448, align 4
  %450 = icmp eq <8 x i32> %449, %415
  %451 = bitcast <8 x i1> %450 to i8
  %452 = icmp eq i8 %451, 0
  br i1 %452, label %457, label %453
453:
  %454 = tail call i8 @llvm.cttz.i8(i8 %451, i1 true)
  %455 = zext nneg i8 %454 to i64
  %456 = or disjoint i64 %445, %455
  br label %460
457:
  %458 = add nuw nsw i64 %445, 8
  %459 = icmp samesign ult i64 %458, %413
  br i1 %459, label %444, label %460
460:
  %461 = phi i64 [ %456, %453 ], [ %458, %457 ]
  %462 = icmp slt i64 %461, %413
  br i1 %462, label %416, label %463
463:
  %464 = phi i64 [ %443, %440 ], [ %392, %460 ], [ %422, %416 ]
  %465 = icmp eq i64 %464, 0
  br i1 %465, label %154, label %466
466:
  %467 = phi i64 [ %386, %463 ], [ %156, %154 ], [ %386, %395 ]
  %468 = phi i64 [ %464, %463 ], [ %155, %154 ], [ %392, %395 ]
  %469 = add i64 %382, %387
  %470 = add i64 %469, %467
  %471 = inttoptr i64 %470 to ptr
  %472 = load i32, ptr %471, align 4
  %473 = zext i32 %472 to i64
  %474 = icmp eq i64 %468, %473
  br i1 %474, label %160, label %157
475:
  %476 = phi i64 [ %218, %215 ], [ %165, %235 ], [ %196, %190 ]
  %477 = icmp eq i64 %476, 0
  br i1 %477, label %238, label %240
478:
  %479 = add nsw i64 %1, 36413952
  %480 = load i64, ptr %23, align 8
  %481 = add i64 %480, 464
  %482 = inttoptr i64 %481 to ptr
  %483 = load i64, ptr %482, align 8
  %484 = add nsw i64 %483, -16
  %485 = xor i64 %2, -7046029254386353131
  %486 = zext i64 %485 to i128
  %487 = xor i64 %3, -2960836687051489901
  %488 = zext i64 %487 to i128
  %489 = mul nuw i128 %488, %486
  %490 = lshr i128 %489, 64
  %491 = xor i128 %490, %489
  %492 = trunc i128 %491 to i64
  %493 = and i64 %484, %492
  %494 = add nsw i64 %479, %493
  %495 = shl nuw i64 %3, 32
  %496 = or disjoint i64 %495, %2
  %497 = inttoptr i64 %494 to ptr
  store i64 %496, ptr %497, align 8
  %498 = add i64 %494, 8
  %499 = inttoptr i64 %498 to ptr
  store i64 %275, ptr %499, align 8
  br label %16
}
define internal fastcc void @11(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = add i64 %1, 32
  %6 = inttoptr i64 %5 to ptr
  %7 = load i64, ptr %6, align 8
  %8 = shl nsw i64 %2, 1
  %9 = add nsw i64 %7, %8
  %10 = add nsw i64 %9, 8
  %11 = inttoptr i64 %9 to ptr
  %12 = load i32, ptr %11, align 4
  %13 = lshr i32 %12, 1
  %14 = zext nneg i32 %13 to i64
  %15 = icmp ult i32 %12, 258
  br i1 %15, label %16, label %38
16:
  %17 = trunc i64 %3 to i32
  %18 = insertelement <8 x i32> poison, i32 %17, i64 0
  %19 = shufflevector <8 x i32> %18, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %20
20:
  %21 = phi i64 [ %34, %33 ], [ 0, %16 ]
  %22 = shl nsw i64 %21, 2
  %23 = add nsw i64 %22, %10
  %24 = inttoptr i64 %23 to ptr
  %25 = load <8 x i32>, ptr %24, align 4
  %26 = icmp eq <8 x i32> %25, %19
  %27 = bitcast <8 x i1> %26 to i8
  %28 = icmp eq i8 %27, 0
  br i1 %28, label %33, label %29
29:
  %30 = tail call i8 @llvm.cttz.i8(i8 %27, i1 true)
  %31 = zext nneg i8 %30 to i64
  %32 = or disjoint i64 %21, %31
  br label %693
33:
  %34 = add nuw nsw i64 %21, 8
  %35 = icmp samesign ult i64 %34, %14
  br i1 %35, label %20, label %693
36:
  %37 = phi i64 [ -1, %692 ], [ %696, %693 ], [ %681, %685 ]
  store i64 %37, ptr %0, align 8
  ret void
38:
  %39 = add i64 %1, 40
  %40 = inttoptr i64 %39 to ptr
  %41 = load i64, ptr %40, align 8
  %42 = shl i64 %3, 32
  %43 = add nsw i64 %1, 35652096
  br label %44
44:
  %45 = phi i64 [ %14, %38 ], [ %680, %677 ]
  %46 = phi i64 [ 0, %38 ], [ %681, %677 ]
  %47 = add nsw i64 %46, %45
  %48 = ashr i64 %47, 1
  %49 = shl i64 %48, 2
  %50 = add i64 %49, %10
  %51 = inttoptr i64 %50 to ptr
  %52 = load i32, ptr %51, align 4
  %53 = zext i32 %52 to i64
  %54 = or i64 %3, %53
  %55 = and i64 %54, 3
  %56 = icmp eq i64 %55, 0
  br i1 %56, label %350, label %57
57:
  %58 = icmp eq i64 %3, %53
  br i1 %58, label %347, label %59
59:
  %60 = phi i64 [ %280, %275 ], [ %3, %57 ]
  %61 = phi i64 [ %283, %275 ], [ %53, %57 ]
  %62 = and i64 %61, 1
  %63 = and i64 %62, %60
  %64 = icmp eq i64 %63, 0
  br i1 %64, label %71, label %65
65:
  %66 = shl nuw i64 %61, 32
  %67 = ashr i64 %66, 33
  %68 = shl i64 %60, 32
  %69 = ashr i64 %68, 33
  %70 = sub nsw i64 %67, %69
  br label %347
71:
  %72 = icmp ne i64 %62, 0
  %73 = and i64 %61, 255
  %74 = icmp eq i64 %73, 10
  %75 = or i1 %72, %74
  %76 = and i64 %61, 2
  %77 = icmp eq i64 %76, 0
  %78 = and i64 %61, 4
  %79 = select i1 %77, i64 %78, i64 %73
  %80 = select i1 %75, i64 1, i64 %79
  %81 = and i64 %60, 1
  %82 = icmp ne i64 %81, 0
  %83 = and i64 %60, 255
  %84 = icmp eq i64 %83, 10
  %85 = or i1 %82, %84
  %86 = and i64 %60, 2
  %87 = icmp eq i64 %86, 0
  %88 = and i64 %60, 4
  %89 = select i1 %87, i64 %88, i64 %83
  %90 = select i1 %85, i64 1, i64 %89
  %91 = icmp ne i64 %80, %90
  %92 = icmp eq i64 %80, 1
  %93 = or i1 %92, %91
  br i1 %93, label %94, label %142
94:
  %95 = icmp eq i64 %80, %90
  %96 = icmp eq i64 %80, 14
  %97 = or i1 %96, %95
  %98 = icmp eq i64 %90, 14
  %99 = or i1 %98, %97
  br i1 %99, label %103, label %100
100:
  %101 = load i64, ptr %40, align 8
  %102 = or i64 %101, 1
  store i64 %102, ptr %40, align 8
  br label %103
103:
  br i1 %92, label %109, label %104
104:
  %105 = icmp samesign ult i64 %80, 7
  br i1 %105, label %106, label %109
106:
  %107 = getelementptr inbounds nuw i64, ptr @0, i64 %80
  %108 = load i64, ptr %107, align 8
  br label %109
109:
  %110 = phi i64 [ %108, %106 ], [ 2, %103 ], [ 0, %104 ]
  %111 = icmp eq i64 %90, 1
  br i1 %111, label %290, label %285
112:
  br i1 %92, label %118, label %113
113:
  %114 = icmp samesign ult i64 %80, 7
  br i1 %114, label %115, label %118
115:
  %116 = getelementptr inbounds nuw i64, ptr @0, i64 %80
  %117 = load i64, ptr %116, align 8
  br label %118
118:
  %119 = phi i64 [ %117, %115 ], [ 2, %112 ], [ 0, %113 ]
  br i1 %111, label %298, label %293
120:
  br i1 %92, label %139, label %142
121:
  %122 = shl nuw i64 %61, 32
  %123 = ashr i64 %122, 33
  br label %140
124:
  %125 = load i64, ptr %6, align 8
  %126 = add i64 %125, 200
  %127 = inttoptr i64 %126 to ptr
  %128 = load i64, ptr %127, align 8
  %129 = lshr i64 %61, 8
  %130 = xor i64 %129, -1
  %131 = shl nsw i64 %130, 3
  %132 = add i64 %128, %131
  %133 = inttoptr i64 %132 to ptr
  %134 = load i64, ptr %133, align 8
  %135 = add nsw i64 %134, 40
  %136 = inttoptr i64 %135 to ptr
  %137 = load i32, ptr %136, align 4
  %138 = sext i32 %137 to i64
  br label %140
139:
  br i1 %72, label %121, label %124
140:
  %141 = phi i64 [ %123, %121 ], [ %138, %124 ]
  br i1 %82, label %301, label %304
142:
  br i1 %77, label %145, label %143
143:
  %144 = sub nsw i64 %61, %60
  br label %347
145:
  %146 = icmp eq i64 %80, 4
  %147 = load i64, ptr %6, align 8
  %148 = shl nuw nsw i64 %61, 1
  br i1 %146, label %151, label %149
149:
  %150 = shl nsw i64 %60, 1
  br label %245
151:
  %152 = add i64 %147, 4
  %153 = add i64 %152, %148
  %154 = inttoptr i64 %153 to ptr
  %155 = load i32, ptr %154, align 4
  %156 = shl nsw i64 %60, 1
  %157 = add i64 %152, %156
  %158 = inttoptr i64 %157 to ptr
  %159 = load i32, ptr %158, align 4
  %160 = icmp eq i32 %155, %159
  br i1 %160, label %245, label %161
161:
  %162 = add nsw i64 %147, %148
  %163 = add i64 %162, 4
  %164 = inttoptr i64 %163 to ptr
  %165 = load i32, ptr %164, align 4
  %166 = zext i32 %165 to i64
  %167 = shl nuw nsw i64 %166, 1
  %168 = add nsw i64 %167, %147
  %169 = add i64 %168, 4
  %170 = inttoptr i64 %169 to ptr
  %171 = load i32, ptr %170, align 4
  %172 = add nsw i64 %147, %156
  %173 = add i64 %172, 4
  %174 = inttoptr i64 %173 to ptr
  %175 = load i32, ptr %174, align 4
  %176 = zext i32 %175 to i64
  %177 = shl nuw nsw i64 %176, 1
  %178 = add nsw i64 %177, %147
  %179 = add i64 %178, 4
  %180 = inttoptr i64 %179 to ptr
  %181 = load i32, ptr %180, align 4
  %182 = icmp eq i32 %181, 6
  %183 = icmp eq i32 %171, 6
  %184 = and i1 %183, %182
  br i1 %184, label %245, label %185
185:
  %186 = inttoptr i64 %178 to ptr
  %187 = load i32, ptr %186, align 4
  %188 = icmp ult i32 %187, 2
  br i1 %188, label %213, label %189
189:
  %190 = and i64 %61, 5
  %191 = icmp eq i64 %190, 4
  br i1 %191, label %192, label %206
192:
  %193 = inttoptr i64 %162 to ptr
  %194 = load i32, ptr %193, align 4
  %195 = and i32 %194, 1
  %196 = icmp eq i32 %195, 0
  br i1 %196, label %206, label %197
197:
  %198 = xor i32 %194, %187
  %199 = icmp ult i32 %198, 2
  br i1 %199, label %200, label %213
200:
  %201 = add nsw i64 %178, 8
  %202 = inttoptr i64 %201 to ptr
  %203 = load i32, ptr %202, align 4
  %204 = and i32 %203, 1
  %205 = icmp eq i32 %204, 0
  br i1 %205, label %241, label %213
206:
  %207 = add nsw i64 %168, 8
  %208 = inttoptr i64 %207 to ptr
  %209 = load i32, ptr %208, align 4
  %210 = and i32 %209, 255
  %211 = icmp ne i32 %210, 6
  %212 = or i1 %182, %211
  br i1 %212, label %213, label %241
213:
  %214 = inttoptr i64 %168 to ptr
  %215 = load i32, ptr %214, align 4
  %216 = icmp ult i32 %215, 2
  br i1 %216, label %245, label %217
217:
  %218 = and i64 %60, 7
  %219 = icmp eq i64 %218, 4
  br i1 %219, label %220, label %234
220:
  %221 = inttoptr i64 %172 to ptr
  %222 = load i32, ptr %221, align 4
  %223 = and i32 %222, 1
  %224 = icmp eq i32 %223, 0
  br i1 %224, label %234, label %225
225:
  %226 = xor i32 %222, %215
  %227 = icmp ult i32 %226, 2
  br i1 %227, label %228, label %245
228:
  %229 = add nsw i64 %168, 8
  %230 = inttoptr i64 %229 to ptr
  %231 = load i32, ptr %230, align 4
  %232 = and i32 %231, 1
  %233 = icmp eq i32 %232, 0
  br i1 %233, label %241, label %245
234:
  %235 = add nsw i64 %178, 8
  %236 = inttoptr i64 %235 to ptr
  %237 = load i32, ptr %236, align 4
  %238 = and i32 %237, 255
  %239 = icmp ne i32 %238, 6
  %240 = or i1 %183, %239
  br i1 %240, label %245, label %241
241:
  %242 = load i64, ptr %40, align 8
  %243 = or i64 %242, 1
  store i64 %243, ptr %40, align 8
  %244 = load i64, ptr %6, align 8
  br label %245
245:
  %246 = phi i64 [ %150, %149 ], [ %156, %234 ], [ %156, %213 ], [ %156, %225 ], [ %156, %161 ], [ %156, %228 ], [ %156, %241 ], [ %156, %151 ]
  %247 = phi i64 [ %147, %149 ], [ %147, %234 ], [ %147, %213 ], [ %147, %225 ], [ %147, %161 ], [ %147, %228 ], [ %244, %241 ], [ %147, %151 ]
  %248 = phi i1 [ false, %149 ], [ true, %234 ], [ true, %213 ], [ true, %225 ], [ true, %161 ], [ true, %228 ], [ true, %241 ], [ false, %151 ]
  %249 = add nsw i64 %247, %148
  %250 = inttoptr i64 %249 to ptr
  %251 = load i32, ptr %250, align 4
  %252 = lshr i32 %251, 1
  %253 = zext nneg i32 %252 to i64
  %254 = add nsw i64 %247, %246
  %255 = inttoptr i64 %254 to ptr
  %256 = load i32, ptr %255, align 4
  %257 = lshr i32 %256, 1
  %258 = icmp eq i32 %252, %257
  br i1 %258, label %262, label %259
259:
  %260 = zext nneg i32 %257 to i64
  %261 = sub nsw i64 %253, %260
  br label %347
262:
  br i1 %248, label %263, label %266
263:
  %264 = add i64 %249, 4
  %265 = add i64 %254, 4
  br label %275
266:
  %267 = add nsw i64 %249, 8
  %268 = add nsw i64 %254, 8
  br label %325
269:
  %270 = sub nsw i64 %61, %60
  br label %347
271:
  %272 = shl i64 %345, 2
  %273 = add i64 %272, %267
  %274 = add i64 %272, %268
  br label %275
275:
  %276 = phi i64 [ %264, %263 ], [ %273, %271 ]
  %277 = phi i64 [ %265, %263 ], [ %274, %271 ]
  %278 = inttoptr i64 %277 to ptr
  %279 = load i32, ptr %278, align 4
  %280 = zext i32 %279 to i64
  %281 = inttoptr i64 %276 to ptr
  %282 = load i32, ptr %281, align 4
  %283 = zext i32 %282 to i64
  %284 = icmp eq i32 %282, %279
  br i1 %284, label %347, label %59
285:
  %286 = icmp samesign ult i64 %90, 7
  br i1 %286, label %287, label %290
287:
  %288 = getelementptr inbounds nuw i64, ptr @0, i64 %90
  %289 = load i64, ptr %288, align 8
  br label %290
290:
  %291 = phi i64 [ %289, %287 ], [ 2, %109 ], [ 0, %285 ]
  %292 = icmp eq i64 %110, %291
  br i1 %292, label %120, label %112
293:
  %294 = icmp samesign ult i64 %90, 7
  br i1 %294, label %295, label %298
295:
  %296 = getelementptr inbounds nuw i64, ptr @1, i64 %90
  %297 = load i64, ptr %296, align 8
  br label %298
298:
  %299 = phi i64 [ %297, %295 ], [ -2, %118 ], [ 0, %293 ]
  %300 = add nsw i64 %299, %119
  br label %347
301:
  %302 = shl i64 %60, 32
  %303 = ashr i64 %302, 33
  br label %322
304:
  %305 = ashr i64 %60, 32
  %306 = icmp eq i64 %305, 0
  br i1 %306, label %307, label %322
307:
  %308 = load i64, ptr %6, align 8
  %309 = add i64 %308, 200
  %310 = inttoptr i64 %309 to ptr
  %311 = load i64, ptr %310, align 8
  %312 = lshr i64 %60, 8
  %313 = xor i64 %312, -1
  %314 = shl nsw i64 %313, 3
  %315 = add i64 %311, %314
  %316 = inttoptr i64 %315 to ptr
  %317 = load i64, ptr %316, align 8
  %318 = add nsw i64 %317, 40
  %319 = inttoptr i64 %318 to ptr
  %320 = load i32, ptr %319, align 4
  %321 = sext i32 %320 to i64
  br label %322
322:
  %323 = phi i64 [ %303, %301 ], [ %321, %307 ], [ %305, %304 ]
  %324 = sub nsw i64 %141, %323
  br label %347
325:
  %326 = phi i64 [ 0, %266 ], [ %342, %341 ]
  %327 = shl nsw i64 %326, 2
  %328 = add nsw i64 %327, %267
  %329 = add nsw i64 %327, %268
  %330 = inttoptr i64 %328 to ptr
  %331 = load <8 x i32>, ptr %330, align 4
  %332 = inttoptr i64 %329 to ptr
  %333 = load <8 x i32>, ptr %332, align 4
  %334 = icmp ne <8 x i32> %331, %333
  %335 = bitcast <8 x i1> %334 to i8
  %336 = icmp eq i8 %335, 0
  br i1 %336, label %341, label %337
337:
  %338 = tail call i8 @llvm.cttz.i8(i8 %335, i1 true)
  %339 = zext nneg i8 %338 to i64
  %340 = or disjoint i64 %326, %339
  br label %344
341:
  %342 = add nuw nsw i64 %326, 8
  %343 = icmp samesign ult i64 %342, %253
  br i1 %343, label %325, label %344
344:
  %345 = phi i64 [ %340, %337 ], [ %342, %341 ]
  %346 = icmp slt i64 %345, %253
  br i1 %346, label %271, label %269
347:
  %348 = phi i64 [ %70, %65 ], [ %300, %298 ], [ %324, %322 ], [ %144, %143 ], [ %261, %259 ], [ %270, %269 ], [ 0, %57 ], [ 0, %275 ]
  %349 = icmp sgt i64 %348, -1
  br label %677
350:
  %351 = or disjoint i64 %42, %53
  %352 = xor i64 %351, -7046029254386353131
  %353 = zext i64 %352 to i128
  %354 = mul nuw i128 %353, 15485907386658061761
  %355 = lshr i128 %354, 64
  %356 = xor i128 %355, %354
  %357 = trunc i128 %356 to i64
  %358 = and i64 %357, 262128
  %359 = add nsw i64 %43, %358
  %360 = add i64 %359, 8
  %361 = inttoptr i64 %360 to ptr
  %362 = load i64, ptr %361, align 8
  %363 = inttoptr i64 %359 to ptr
  %364 = load i64, ptr %363, align 8
  %365 = and i64 %362, 4294967295
  %366 = icmp ne i64 %364, %351
  %367 = icmp ne i64 %365, 82
  %368 = or i1 %366, %367
  %369 = lshr i64 %362, 32
  %370 = icmp eq i64 %369, 0
  %371 = or i1 %370, %368
  br i1 %371, label %372, label %674
372:
  %373 = icmp eq i64 %3, %53
  br i1 %373, label %667, label %374
374:
  %375 = phi i64 [ %595, %590 ], [ %53, %372 ]
  %376 = phi i64 [ %598, %590 ], [ %3, %372 ]
  %377 = and i64 %376, 1
  %378 = and i64 %377, %375
  %379 = icmp eq i64 %378, 0
  br i1 %379, label %386, label %380
380:
  %381 = shl nuw i64 %375, 32
  %382 = ashr i64 %381, 33
  %383 = shl i64 %376, 32
  %384 = ashr i64 %383, 33
  %385 = sub nsw i64 %382, %384
  br label %662
386:
  %387 = and i64 %375, 1
  %388 = icmp ne i64 %387, 0
  %389 = and i64 %375, 255
  %390 = icmp eq i64 %389, 10
  %391 = or i1 %388, %390
  %392 = and i64 %375, 2
  %393 = icmp eq i64 %392, 0
  %394 = and i64 %375, 4
  %395 = select i1 %393, i64 %394, i64 %389
  %396 = select i1 %391, i64 1, i64 %395
  %397 = icmp ne i64 %377, 0
  %398 = and i64 %376, 255
  %399 = icmp eq i64 %398, 10
  %400 = or i1 %397, %399
  %401 = and i64 %376, 2
  %402 = icmp eq i64 %401, 0
  %403 = and i64 %376, 4
  %404 = select i1 %402, i64 %403, i64 %398
  %405 = select i1 %400, i64 1, i64 %404
  %406 = icmp ne i64 %396, %405
  %407 = icmp eq i64 %396, 1
  %408 = or i1 %407, %406
  br i1 %408, label %409, label %457
409:
  %410 = icmp eq i64 %396, %405
  %411 = icmp eq i64 %396, 14
  %412 = or i1 %411, %410
  %413 = icmp eq i64 %405, 14
  %414 = or i1 %413, %412
  br i1 %414, label %418, label %415
415:
  %416 = load i64, ptr %40, align 8
  %417 = or i64 %416, 1
  store i64 %417, ptr %40, align 8
  br label %418
418:
  br i1 %407, label %424, label %419
419:
  %420 = icmp samesign ult i64 %396, 7
  br i1 %420, label %421, label %424
421:
  %422 = getelementptr inbounds nuw i64, ptr @0, i64 %396
  %423 = load i64, ptr %422, align 8
  br label %424
424:
  %425 = phi i64 [ %423, %421 ], [ 2, %418 ], [ 0, %419 ]
  %426 = icmp eq i64 %405, 1
  br i1 %426, label %605, label %600
427:
  br i1 %407, label %433, label %428
428:
  %429 = icmp samesign ult i64 %396, 7
  br i1 %429, label %430, label %433
430:
  %431 = getelementptr inbounds nuw i64, ptr @0, i64 %396
  %432 = load i64, ptr %431, align 8
  br label %433
433:
  %434 = phi i64 [ %432, %430 ], [ 2, %427 ], [ 0, %428 ]
  br i1 %426, label %613, label %608
435:
  br i1 %407, label %454, label %457
436:
  %437 = shl nuw i64 %375, 32
  %438 = ashr i64 %437, 33
  br label %455
439:
  %440 = load i64, ptr %6, align 8
  %441 = add i64 %440, 200
  %442 = inttoptr i64 %441 to ptr
  %443 = load i64, ptr %442, align 8
  %444 = lshr i64 %375, 8
  %445 = xor i64 %444, -1
  %446 = shl nsw i64 %445, 3
  %447 = add i64 %443, %446
  %448 = inttoptr i64 %447 to ptr
  %449 = load i64, ptr %448, align 8
  %450 = add nsw i64 %449, 40
  %451 = inttoptr i64 %450 to ptr
  %452 = load i32, ptr %451, align 4
  %453 = sext i32 %452 to i64
  br label %455
454:
  br i1 %388, label %436, label %439
455:
  %456 = phi i64 [ %438, %436 ], [ %453, %439 ]
  br i1 %397, label %616, label %619
457:
  br i1 %393, label %460, label %458
458:
  %459 = sub nsw i64 %375, %376
  br label %662
460:
  %461 = icmp eq i64 %396, 4
  %462 = load i64, ptr %6, align 8
  %463 = shl nuw nsw i64 %375, 1
  br i1 %461, label %466, label %464
464:
  %465 = shl nsw i64 %376, 1
  br label %560
466:
  %467 = add i64 %462, 4
  %468 = add i64 %467, %463
  %469 = inttoptr i64 %468 to ptr
  %470 = load i32, ptr %469, align 4
  %471 = shl nsw i64 %376, 1
  %472 = add i64 %467, %471
  %473 = inttoptr i64 %472 to ptr
  %474 = load i32, ptr %473, align 4
  %475 = icmp eq i32 %470, %474
  br i1 %475, label %560, label %476
476:
  %477 = add nsw i64 %462, %463
  %478 = add i64 %477, 4
  %479 = inttoptr i64 %478 to ptr
  %480 = load i32, ptr %479, align 4
  %481 = zext i32 %480 to i64
  %482 = shl nuw nsw i64 %481, 1
  %483 = add nsw i64 %482, %462
  %484 = add i64 %483, 4
  %485 = inttoptr i64 %484 to ptr
  %486 = load i32, ptr %485, align 4
  %487 = add nsw i64 %462, %471
  %488 = add i64 %487, 4
  %489 = inttoptr i64 %488 to ptr
  %490 = load i32, ptr %489, align 4
  %491 = zext i32 %490 to i64
  %492 = shl nuw nsw i64 %491, 1
  %493 = add nsw i64 %492, %462
  %494 = add i64 %493, 4
  %495 = inttoptr i64 %494 to ptr
  %496 = load i32, ptr %495, align 4
  %497 = icmp eq i32 %496, 6
  %498 = icmp eq i32 %486, 6
  %499 = and i1 %498, %497
  br i1 %499, label %560, label %500
500:
  %501 = inttoptr i64 %493 to ptr
  %502 = load i32, ptr %501, align 4
  %503 = icmp ult i32 %502, 2
  br i1 %503, label %528, label %504
504:
  %505 = and i64 %375, 5
  %506 = icmp eq i64 %505, 4
  br i1 %506, label %507, label %521
507:
  %508 = inttoptr i64 %477 to ptr
  %509 = load i32, ptr %508, align 4
  %510 = and i32 %509, 1
  %511 = icmp eq i32 %510, 0
  br i1 %511, label %521, label %512
512:
  %513 = xor i32 %509, %502
  %514 = icmp ult i32 %513, 2
  br i1 %514, label %515, label %528
515:
  %516 = add nsw i64 %493, 8
  %517 = inttoptr i64 %516 to ptr
  %518 = load i32, ptr %517, align 4
  %519 = and i32 %518, 1
  %520 = icmp eq i32 %519, 0
  br i1 %520, label %556, label %528
521:
  %522 = add nsw i64 %483, 8
  %523 = inttoptr i64 %522 to ptr
  %524 = load i32, ptr %523, align 4
  %525 = and i32 %524, 255
  %526 = icmp ne i32 %525, 6
  %527 = or i1 %497, %526
  br i1 %527, label %528, label %556
528:
  %529 = inttoptr i64 %483 to ptr
  %530 = load i32, ptr %529, align 4
  %531 = icmp ult i32 %530, 2
  br i1 %531, label %560, label %532
532:
  %533 = and i64 %376, 7
  %534 = icmp eq i64 %533, 4
  br i1 %534, label %535, label %549
535:
  %536 = inttoptr i64 %487 to ptr
  %537 = load i32, ptr %536, align 4
  %538 = and i32 %537, 1
  %539 = icmp eq i32 %538, 0
  br i1 %539, label %549, label %540
540:
  %541 = xor i32 %537, %530
  %542 = icmp ult i32 %541, 2
  br i1 %542, label %543, label %560
543:
  %544 = add nsw i64 %483, 8
  %545 = inttoptr i64 %544 to ptr
  %546 = load i32, ptr %545, align 4
  %547 = and i32 %546, 1
  %548 = icmp eq i32 %547, 0
  br i1 %548, label %556, label %560
549:
  %550 = add nsw i64 %493, 8
  %551 = inttoptr i64 %550 to ptr
  %552 = load i32, ptr %551, align 4
  %553 = and i32 %552, 255
  %554 = icmp ne i32 %553, 6
  %555 = or i1 %498, %554
  br i1 %555, label %560, label %556
556:
  %557 = load i64, ptr %40, align 8
  %558 = or i64 %557, 1
  store i64 %558, ptr %40, align 8
  %559 = load i64, ptr %6, align 8
  br label %560
560:
  %561 = phi i64 [ %465, %464 ], [ %471, %549 ], [ %471, %528 ], [ %471, %540 ], [ %471, %476 ], [ %471, %543 ], [ %471, %556 ], [ %471, %466 ]
  %562 = phi i64 [ %462, %464 ], [ %462, %549 ], [ %462, %528 ], [ %462, %540 ], [ %462, %476 ], [ %462, %543 ], [ %559, %556 ], [ %462, %466 ]
  %563 = phi i1 [ false, %464 ], [ true, %549 ], [ true, %528 ], [ true, %540 ], [ true, %476 ], [ true, %543 ], [ true, %556 ], [ false, %466 ]
  %564 = add nsw i64 %562, %463
  %565 = inttoptr i64 %564 to ptr
  %566 = load i32, ptr %565, align 4
  %567 = lshr i32 %566, 1
  %568 = zext nneg i32 %567 to i64
  %569 = add nsw i64 %562, %561
  %570 = inttoptr i64 %569 to ptr
  %571 = load i32, ptr %570, align 4
  %572 = lshr i32 %571, 1
  %573 = icmp eq i32 %567, %572
  br i1 %573, label %577, label %574
574:
  %575 = zext nneg i32 %572 to i64
  %576 = sub nsw i64 %568, %575
  br label %662
577:
  br i1 %563, label %578, label %581
578:
  %579 = add i64 %564, 4
  %580 = add i64 %569, 4
  br label %590
581:
  %582 = add nsw i64 %564, 8
  %583 = add nsw i64 %569, 8
  br label %640
584:
  %585 = sub nsw i64 %375, %376
  br label %662
586:
  %587 = shl i64 %660, 2
  %588 = add i64 %587, %582
  %589 = add i64 %587, %583
  br label %590
590:
  %591 = phi i64 [ %580, %578 ], [ %589, %586 ]
  %592 = phi i64 [ %579, %578 ], [ %588, %586 ]
  %593 = inttoptr i64 %592 to ptr
  %594 = load i32, ptr %593, align 4
  %595 = zext i32 %594 to i64
  %596 = inttoptr i64 %591 to ptr
  %597 = load i32, ptr %596, align 4
  %598 = zext i32 %597 to i64
  %599 = icmp eq i32 %594, %597
  br i1 %599, label %667, label %374
600:
  %601 = icmp samesign ult i64 %405, 7
  br i1 %601, label %602, label %605
602:
  %603 = getelementptr inbounds nuw i64, ptr @0, i64 %405
  %604 = load i64, ptr %603, align 8
  br label %605
605:
  %606 = phi i64 [ %604, %602 ], [ 2, %424 ], [ 0, %600 ]
  %607 = icmp eq i64 %425, %606
  br i1 %607, label %435, label %427
608:
  %609 = icmp samesign ult i64 %405, 7
  br i1 %609, label %610, label %613
610:
  %611 = getelementptr inbounds nuw i64, ptr @1, i64 %405
  %612 = load i64, ptr %611, align 8
  br label %613
613:
  %614 = phi i64 [ %612, %610 ], [ -2, %433 ], [ 0, %608 ]
  %615 = add nsw i64 %614, %434
  br label %662
616:
  %617 = shl i64 %376, 32
  %618 = ashr i64 %617, 33
  br label %637
619:
  %620 = ashr i64 %376, 32
  %621 = icmp eq i64 %620, 0
  br i1 %621, label %622, label %637
622:
  %623 = load i64, ptr %6, align 8
  %624 = add i64 %623, 200
  %625 = inttoptr i64 %624 to ptr
  %626 = load i64, ptr %625, align 8
  %627 = lshr i64 %376, 8
  %628 = xor i64 %627, -1
  %629 = shl nsw i64 %628, 3
  %630 = add i64 %626, %629
  %631 = inttoptr i64 %630 to ptr
  %632 = load i64, ptr %631, align 8
  %633 = add nsw i64 %632, 40
  %634 = inttoptr i64 %633 to ptr
  %635 = load i32, ptr %634, align 4
  %636 = sext i32 %635 to i64
  br label %637
637:
  %638 = phi i64 [ %618, %616 ], [ %636, %622 ], [ %620, %619 ]
  %639 = sub nsw i64 %456, %638
  br label %662
640:
  %641 = phi i64 [ 0, %581 ], [ %657, %656 ]
  %642 = shl nsw i64 %641, 2
  %643 = add nsw i64 %642, %582
  %644 = add nsw i64 %642, %583
  %645 = inttoptr i64 %643 to ptr
  %646 = load <8 x i32>, ptr %645, align 4
  %647 = inttoptr i64 %644 to ptr
  %648 = load <8 x i32>, ptr %647, align 4
  %649 = icmp ne <8 x i32> %646, %648
  %650 = bitcast <8 x i1> %649 to i8
  %651 = icmp eq i8 %650, 0
  br i1 %651, label %656, label %652
652:
  %653 = tail call i8 @llvm.cttz.i8(i8 %650, i1 true)
  %654 = zext nneg i8 %653 to i64
  %655 = or disjoint i64 %641, %654
  br label %659
656:
  %657 = add nuw nsw i64 %641, 8
  %658 = icmp samesign ult i64 %657, %568
  br i1 %658, label %640, label %659
659:
  %660 = phi i64 [ %655, %652 ], [ %657, %656 ]
  %661 = icmp slt i64 %660, %568
  br i1 %661, label %586, label %584
662:
  %663 = phi i64 [ %385, %380 ], [ %615, %613 ], [ %639, %637 ], [ %459, %458 ], [ %576, %574 ], [ %585, %584 ]
  %664 = freeze i64 %663
  %665 = icmp slt i64 %664, 0
  %666 = select i1 %665, i64 258, i64 2
  br label %667
667:
  %668 = phi i64 [ %666, %662 ], [ 2, %372 ], [ 2, %590 ]
  %669 = load i64, ptr %40, align 8
  %670 = icmp eq i64 %669, 0
  br i1 %670, label %671, label %674
671:
  store i64 %351, ptr %363, align 8
  %672 = shl nuw nsw i64 %668, 32
  %673 = or disjoint i64 %672, 82
  store i64 %673, ptr %361, align 8
  br label %674
674:
  %675 = phi i64 [ %369, %350 ], [ %668, %671 ], [ %668, %667 ]
  %676 = icmp ne i64 %675, 258
  br label %677
677:
  %678 = phi i1 [ %676, %674 ], [ %349, %347 ]
  %679 = add nsw i64 %48, 1
  %680 = select i1 %678, i64 %48, i64 %45
  %681 = select i1 %678, i64 %46, i64 %679
  %682 = icmp slt i64 %681, %680
  br i1 %682, label %44, label %683
683:
  store i64 %41, ptr %40, align 8
  %684 = icmp slt i64 %681, %14
  br i1 %684, label %685, label %692
685:
  %686 = shl i64 %681, 2
  %687 = add i64 %686, %10
  %688 = inttoptr i64 %687 to ptr
  %689 = load i32, ptr %688, align 4
  %690 = zext i32 %689 to i64
  %691 = icmp eq i64 %3, %690
  br i1 %691, label %36, label %692
692:
  br label %36
693:
  %694 = phi i64 [ %32, %29 ], [ %34, %33 ]
  %695 = icmp slt i64 %694, %14
  %696 = select i1 %695, i64 %694, i64 -1
  br label %36
}
define i64 @canonical(i64 %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = alloca i64, align 8
  store i64 0, ptr %6, align 8
  call fastcc void @2(ptr %6, i64 %0, i64 %1, i64 %2, i64 %3, i64 %4)
  %7 = load i64, ptr %6, align 8
  ret i64 %7
}
declare ptr @llvm.frameaddress.p0(i32 immarg)
define i64 @find_ties(i64 %0, ptr readonly %1, i64 %2, ptr writeonly %3, i64 %4) nounwind {
  %6 = add i64 %0, 32
  %7 = inttoptr i64 %6 to ptr
  %8 = load i64, ptr %7, align 8
  %9 = add i64 %8, 360
  %10 = inttoptr i64 %9 to ptr
  %11 = load i64, ptr %10, align 8
  %12 = add i64 %0, 40
  %13 = inttoptr i64 %12 to ptr
  %14 = icmp slt i64 %2, 1
  br i1 %14, label %48, label %15
15:
  %16 = add i64 %0, 112
  %17 = inttoptr i64 %16 to ptr
  %18 = add i64 %0, 48
  %19 = inttoptr i64 %18 to ptr
  %20 = tail call ptr @llvm.frameaddress.p0(i32 0)
  %21 = ptrtoint ptr %20 to i64
  %22 = add i64 %0, 128
  %23 = inttoptr i64 %22 to ptr
  %24 = add i64 %8, 352
  %25 = inttoptr i64 %24 to ptr
  br label %26
26:
  %27 = phi i64 [ 0, %15 ], [ %42, %41 ]
  store i64 0, ptr %13, align 8
  %28 = load i64, ptr %17, align 8
  store i64 %28, ptr %19, align 8
  %29 = load i64, ptr %7, align 8
  %30 = add i64 %29, 168
  %31 = inttoptr i64 %30 to ptr
  %32 = load i64, ptr %31, align 8
  %33 = sub nsw i64 %21, %32
  store i64 %33, ptr %23, align 8
  %34 = load i64, ptr %25, align 8
  %35 = getelementptr i64, ptr %1, i64 %27
  %36 = load i64, ptr %35, align 8
  %37 = inttoptr i64 %34 to ptr
  %38 = tail call i64 %37(i64 %0, i64 %36, i64 0, i64 1, i64 %11)
  %39 = load i64, ptr %13, align 8
  %40 = icmp eq i64 %39, 0
  br i1 %40, label %41, label %48
41:
  %42 = add nuw nsw i64 %27, 1
  %43 = add i64 %38, -4
  %44 = inttoptr i64 %43 to ptr
  %45 = load i32, ptr %44, align 4
  %46 = getelementptr i32, ptr %3, i64 %27
  store i32 %45, ptr %46, align 4
  %47 = icmp eq i64 %42, %2
  br i1 %47, label %48, label %26
48:
  %49 = phi i64 [ %2, %5 ], [ %27, %26 ], [ %2, %41 ]
  ret i64 %49
}
define i64 @timed_canonical(i64 %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = alloca i64, align 8
  %7 = add i64 %0, 32
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = add i64 %9, 176
  %11 = inttoptr i64 %10 to ptr
  %12 = load i64, ptr %11, align 8
  %13 = add i64 %9, 184
  %14 = inttoptr i64 %13 to ptr
  %15 = load i64, ptr %14, align 8
  %16 = add i64 %0, 160
  %17 = inttoptr i64 %12 to ptr
  %18 = tail call i64 %17(i64 %15, i64 %16)
  %19 = inttoptr i64 %16 to ptr
  %20 = load i64, ptr %19, align 8
  %21 = add i64 %0, 168
  %22 = inttoptr i64 %21 to ptr
  %23 = load i64, ptr %22, align 8
  store i64 0, ptr %6, align 8
  call fastcc void @2(ptr %6, i64 %0, i64 %1, i64 %2, i64 %3, i64 %4)
  %24 = load i64, ptr %6, align 8
  %25 = load i64, ptr %8, align 8
  %26 = add i64 %25, 176
  %27 = inttoptr i64 %26 to ptr
  %28 = load i64, ptr %27, align 8
  %29 = add i64 %25, 184
  %30 = inttoptr i64 %29 to ptr
  %31 = load i64, ptr %30, align 8
  %32 = inttoptr i64 %28 to ptr
  %33 = tail call i64 %32(i64 %31, i64 %16)
  %34 = load i64, ptr %19, align 8
  %35 = load i64, ptr %22, align 8
  %36 = sub i64 %34, %20
  %37 = mul i64 %36, 1000000000
  %38 = sub i64 %35, %23
  %39 = add i64 %38, %37
  %40 = add i64 %25, 480
  %41 = inttoptr i64 %40 to ptr
  %42 = atomicrmw add ptr %41, i64 %39 acq_rel, align 8
  ret i64 %24
}
declare i8 @llvm.cttz.i8(i8, i1 immarg)
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.smin.i64(i64, i64)
