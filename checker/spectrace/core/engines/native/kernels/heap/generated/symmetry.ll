; made from d8594203f65e78654294d2b72e47ec2b96bb7a6eaec1f8ec6ee62dd137ceefbd
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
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
  br i1 %21, label %41, label %23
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
  br label %39
39:
  %40 = icmp eq i64 %4, %453
  br i1 %40, label %41, label %451
41:
  %42 = shl i64 %4, 2
  %43 = mul i64 %42, %22
  %44 = add nsw i64 %20, %43
  store i64 %44, ptr %18, align 8
  %45 = add i64 %13, 384
  %46 = inttoptr i64 %45 to ptr
  %47 = load i64, ptr %46, align 8
  %48 = add i64 %13, 392
  %49 = inttoptr i64 %48 to ptr
  %50 = load i64, ptr %49, align 8
  %51 = icmp slt i64 %50, 1
  br i1 %51, label %262, label %52
52:
  %53 = icmp ne i64 %5, 0
  %54 = add nsw i64 %1, 44802560
  %55 = add i64 %1, 40
  %56 = inttoptr i64 %55 to ptr
  %57 = icmp eq i64 %5, 0
  br label %58
58:
  %59 = phi i64 [ 0, %52 ], [ %60, %258 ]
  %60 = add nuw nsw i64 %59, 1
  %61 = load i64, ptr %12, align 8
  %62 = add i64 %61, 320
  %63 = inttoptr i64 %62 to ptr
  %64 = load i64, ptr %63, align 8
  %65 = shl i64 %64, 2
  %66 = add i64 %65, 8
  br i1 %21, label %258, label %67
67:
  %68 = shl i64 %59, 3
  %69 = add i64 %68, %47
  %70 = inttoptr i64 %69 to ptr
  %71 = load i64, ptr %70, align 8
  %72 = shl i64 %71, 2
  %73 = and i64 %72, 17179869180
  %74 = add i64 %73, %2
  %75 = icmp ult i64 %71, 4294967296
  %76 = and i64 %71, 8589934592
  %77 = icmp eq i64 %76, 0
  %78 = add i64 %73, %20
  br label %215
79:
  %80 = load i64, ptr %12, align 8
  %81 = shl nuw nsw i64 %228, 1
  %82 = add nsw i64 %80, %81
  %83 = inttoptr i64 %82 to ptr
  %84 = load i32, ptr %83, align 4
  %85 = and i32 %84, -2
  %86 = icmp eq i32 %85, 2
  br i1 %86, label %212, label %87
87:
  br i1 %77, label %120, label %88
88:
  %89 = and i64 %223, 7
  %90 = icmp eq i64 %89, 4
  %91 = select i1 %53, i1 %90, i1 false
  br i1 %91, label %92, label %212
92:
  %93 = load i64, ptr %12, align 8
  %94 = shl nuw nsw i64 %223, 1
  %95 = or disjoint i64 %94, 4
  %96 = add i64 %95, %93
  %97 = inttoptr i64 %96 to ptr
  %98 = load i32, ptr %97, align 4
  %99 = zext i32 %98 to i64
  %100 = or i64 %228, 1
  %101 = xor i64 %99, -7046029254386353131
  %102 = xor i64 %100, -2960836687051489901
  %103 = zext i64 %101 to i128
  %104 = zext i64 %102 to i128
  %105 = mul nuw i128 %103, %104
  %106 = lshr i128 %105, 64
  %107 = xor i128 %106, %105
  %108 = trunc i128 %107 to i64
  %109 = add i64 %93, 472
  %110 = inttoptr i64 %109 to ptr
  %111 = load i64, ptr %110, align 8
  %112 = add nsw i64 %111, -16
  %113 = and i64 %112, %108
  %114 = add nsw i64 %113, %54
  %115 = inttoptr i64 %114 to ptr
  %116 = load i64, ptr %115, align 8
  %117 = shl nuw i64 %100, 32
  %118 = or disjoint i64 %117, %99
  %119 = icmp eq i64 %116, %118
  br i1 %119, label %229, label %233
120:
  %121 = load i64, ptr %12, align 8
  %122 = add i64 %121, 312
  %123 = inttoptr i64 %122 to ptr
  %124 = load i64, ptr %123, align 8
  %125 = icmp eq i64 %124, 0
  %126 = and i64 %223, 3
  %127 = icmp eq i64 %126, 0
  %128 = select i1 %125, i1 %127, i1 false
  br i1 %128, label %129, label %168
129:
  br i1 %57, label %130, label %141
130:
  %131 = add i64 %121, 456
  %132 = inttoptr i64 %131 to ptr
  %133 = load i64, ptr %132, align 8
  %134 = icmp eq i64 %133, 0
  br i1 %134, label %141, label %135
135:
  %136 = shl nuw nsw i64 %223, 1
  %137 = add nsw i64 %121, %136
  %138 = inttoptr i64 %137 to ptr
  %139 = load i32, ptr %138, align 4
  %140 = icmp ult i32 %139, 10
  br i1 %140, label %168, label %212
141:
  %142 = and i64 %223, 4
  %143 = icmp eq i64 %142, 0
  br i1 %143, label %151, label %144
144:
  %145 = shl nuw nsw i64 %223, 1
  %146 = or disjoint i64 %145, 4
  %147 = add i64 %146, %121
  %148 = inttoptr i64 %147 to ptr
  %149 = load i32, ptr %148, align 4
  %150 = zext i32 %149 to i64
  br label %151
151:
  %152 = phi i64 [ %150, %144 ], [ %223, %141 ]
  %153 = shl nuw nsw i64 %152, 1
  %154 = add nsw i64 %153, %121
  %155 = inttoptr i64 %154 to ptr
  %156 = load i32, ptr %155, align 4
  %157 = lshr i32 %156, 1
  %158 = icmp eq i32 %157, 0
  br i1 %158, label %168, label %159
159:
  %160 = zext nneg i32 %157 to i64
  %161 = shl nuw nsw i64 %160, 2
  %162 = add i64 %154, 4
  %163 = add i64 %162, %161
  %164 = inttoptr i64 %163 to ptr
  %165 = load i32, ptr %164, align 4
  %166 = and i32 %165, 3
  %167 = icmp eq i32 %166, 0
  br i1 %167, label %212, label %168
168:
  %169 = or i64 %228, 1
  %170 = xor i64 %223, -7046029254386353131
  %171 = xor i64 %169, -2960836687051489901
  %172 = zext i64 %170 to i128
  %173 = zext i64 %171 to i128
  %174 = mul nuw i128 %173, %172
  %175 = lshr i128 %174, 64
  %176 = xor i128 %175, %174
  %177 = trunc i128 %176 to i64
  %178 = add i64 %121, 472
  %179 = inttoptr i64 %178 to ptr
  %180 = load i64, ptr %179, align 8
  %181 = add nsw i64 %180, -16
  %182 = and i64 %181, %177
  %183 = add nsw i64 %182, %54
  %184 = inttoptr i64 %183 to ptr
  %185 = load i64, ptr %184, align 8
  %186 = shl nuw i64 %169, 32
  %187 = or disjoint i64 %186, %223
  %188 = icmp eq i64 %185, %187
  br i1 %188, label %189, label %193
189:
  %190 = add i64 %183, 8
  %191 = inttoptr i64 %190 to ptr
  %192 = load i64, ptr %191, align 8
  br label %248
193:
  store i64 0, ptr %10, align 8
  call fastcc void @3(ptr %10, i64 %1, i64 %223, i64 %228, i64 %5)
  %194 = load i64, ptr %10, align 8
  %195 = load i64, ptr %56, align 8
  %196 = icmp eq i64 %195, 0
  br i1 %196, label %197, label %248
197:
  %198 = load i64, ptr %12, align 8
  %199 = add i64 %198, 472
  %200 = inttoptr i64 %199 to ptr
  %201 = load i64, ptr %200, align 8
  %202 = add nsw i64 %201, -16
  %203 = and i64 %202, %177
  %204 = add nsw i64 %203, %54
  %205 = inttoptr i64 %204 to ptr
  store i64 %187, ptr %205, align 8
  %206 = add i64 %204, 8
  %207 = inttoptr i64 %206 to ptr
  store i64 %194, ptr %207, align 8
  br label %248
208:
  %209 = phi i64 [ %249, %248 ], [ %232, %229 ], [ %234, %237 ], [ %234, %233 ]
  %210 = lshr i64 %209, 32
  %211 = trunc nuw i64 %210 to i32
  store i32 %211, ptr %226, align 4
  br label %212
212:
  %213 = phi i1 [ true, %159 ], [ %216, %79 ], [ %216, %88 ], [ true, %135 ], [ %216, %208 ]
  %214 = icmp eq i64 %4, %218
  br i1 %214, label %462, label %215
215:
  %216 = phi i1 [ false, %67 ], [ %213, %212 ]
  %217 = phi i64 [ 0, %67 ], [ %218, %212 ]
  %218 = add nuw nsw i64 %217, 1
  %219 = mul nsw i64 %217, %3
  %220 = add i64 %74, %219
  %221 = inttoptr i64 %220 to ptr
  %222 = load i32, ptr %221, align 4
  %223 = zext i32 %222 to i64
  %224 = mul nsw i64 %217, %66
  %225 = add i64 %224, %19
  %226 = inttoptr i64 %225 to ptr
  %227 = load i32, ptr %226, align 4
  %228 = zext i32 %227 to i64
  br i1 %75, label %87, label %79
229:
  %230 = add i64 %114, 8
  %231 = inttoptr i64 %230 to ptr
  %232 = load i64, ptr %231, align 8
  br label %208
233:
  store i64 0, ptr %9, align 8
  call fastcc void @3(ptr %9, i64 %1, i64 %99, i64 %228, i64 %5)
  %234 = load i64, ptr %9, align 8
  %235 = load i64, ptr %56, align 8
  %236 = icmp eq i64 %235, 0
  br i1 %236, label %237, label %208
237:
  %238 = load i64, ptr %12, align 8
  %239 = add i64 %238, 472
  %240 = inttoptr i64 %239 to ptr
  %241 = load i64, ptr %240, align 8
  %242 = add nsw i64 %241, -16
  %243 = and i64 %242, %108
  %244 = add nsw i64 %243, %54
  %245 = inttoptr i64 %244 to ptr
  store i64 %118, ptr %245, align 8
  %246 = add i64 %244, 8
  %247 = inttoptr i64 %246 to ptr
  store i64 %234, ptr %247, align 8
  br label %208
248:
  %249 = phi i64 [ %192, %189 ], [ %194, %197 ], [ %194, %193 ]
  %250 = trunc i64 %249 to i32
  %251 = add i64 %78, %224
  %252 = inttoptr i64 %251 to ptr
  store i32 %250, ptr %252, align 4
  br label %208
253:
  %254 = load i64, ptr %18, align 8
  %255 = trunc i64 %59 to i32
  %256 = inttoptr i64 %254 to ptr
  store i32 %255, ptr %256, align 4
  %257 = add nsw i64 %254, 4
  store i64 %257, ptr %18, align 8
  br label %258
258:
  %259 = icmp eq i64 %60, %50
  br i1 %259, label %260, label %58
260:
  %261 = load i64, ptr %18, align 8
  br label %262
262:
  %263 = phi i64 [ %44, %41 ], [ %261, %260 ]
  %264 = sub i64 %263, %44
  %265 = add nuw i64 %264, 3
  %266 = lshr i64 %265, 2
  %267 = icmp slt i64 %264, 1
  %268 = icmp eq i64 %266, 0
  %269 = select i1 %267, i1 true, i1 %268
  br i1 %269, label %450, label %270
270:
  %271 = icmp ne i64 %5, 0
  %272 = add nsw i64 %1, 44802560
  %273 = add i64 %1, 40
  %274 = inttoptr i64 %273 to ptr
  %275 = icmp eq i64 %5, 0
  br label %463
276:
  %277 = icmp sgt i64 %464, 1
  br i1 %277, label %463, label %450
278:
  %279 = load i64, ptr %12, align 8
  %280 = shl nuw nsw i64 %425, 1
  %281 = add nsw i64 %279, %280
  %282 = inttoptr i64 %281 to ptr
  %283 = load i32, ptr %282, align 4
  %284 = and i32 %283, -2
  %285 = icmp eq i32 %284, 2
  br i1 %285, label %411, label %286
286:
  br i1 %487, label %319, label %287
287:
  %288 = and i64 %420, 7
  %289 = icmp eq i64 %288, 4
  %290 = select i1 %271, i1 %289, i1 false
  br i1 %290, label %291, label %411
291:
  %292 = load i64, ptr %12, align 8
  %293 = shl nuw nsw i64 %420, 1
  %294 = or disjoint i64 %293, 4
  %295 = add i64 %294, %292
  %296 = inttoptr i64 %295 to ptr
  %297 = load i32, ptr %296, align 4
  %298 = zext i32 %297 to i64
  %299 = or i64 %425, 1
  %300 = xor i64 %298, -7046029254386353131
  %301 = xor i64 %299, -2960836687051489901
  %302 = zext i64 %300 to i128
  %303 = zext i64 %301 to i128
  %304 = mul nuw i128 %302, %303
  %305 = lshr i128 %304, 64
  %306 = xor i128 %305, %304
  %307 = trunc i128 %306 to i64
  %308 = add i64 %292, 472
  %309 = inttoptr i64 %308 to ptr
  %310 = load i64, ptr %309, align 8
  %311 = add nsw i64 %310, -16
  %312 = and i64 %311, %307
  %313 = add nsw i64 %312, %272
  %314 = inttoptr i64 %313 to ptr
  %315 = load i64, ptr %314, align 8
  %316 = shl nuw i64 %299, 32
  %317 = or disjoint i64 %316, %298
  %318 = icmp eq i64 %315, %317
  br i1 %318, label %426, label %430
319:
  %320 = load i64, ptr %12, align 8
  %321 = add i64 %320, 312
  %322 = inttoptr i64 %321 to ptr
  %323 = load i64, ptr %322, align 8
  %324 = icmp eq i64 %323, 0
  %325 = and i64 %420, 3
  %326 = icmp eq i64 %325, 0
  %327 = select i1 %324, i1 %326, i1 false
  br i1 %327, label %328, label %411
328:
  br i1 %275, label %329, label %340
329:
  %330 = add i64 %320, 456
  %331 = inttoptr i64 %330 to ptr
  %332 = load i64, ptr %331, align 8
  %333 = icmp eq i64 %332, 0
  br i1 %333, label %340, label %334
334:
  %335 = shl nuw nsw i64 %420, 1
  %336 = add nsw i64 %320, %335
  %337 = inttoptr i64 %336 to ptr
  %338 = load i32, ptr %337, align 4
  %339 = icmp ult i32 %338, 10
  br i1 %339, label %411, label %367
340:
  %341 = and i64 %420, 4
  %342 = icmp eq i64 %341, 0
  br i1 %342, label %350, label %343
343:
  %344 = shl nuw nsw i64 %420, 1
  %345 = or disjoint i64 %344, 4
  %346 = add i64 %345, %320
  %347 = inttoptr i64 %346 to ptr
  %348 = load i32, ptr %347, align 4
  %349 = zext i32 %348 to i64
  br label %350
350:
  %351 = phi i64 [ %349, %343 ], [ %420, %340 ]
  %352 = shl nuw nsw i64 %351, 1
  %353 = add nsw i64 %352, %320
  %354 = inttoptr i64 %353 to ptr
  %355 = load i32, ptr %354, align 4
  %356 = lshr i32 %355, 1
  %357 = icmp eq i32 %356, 0
  br i1 %357, label %411, label %358
358:
  %359 = zext nneg i32 %356 to i64
  %360 = shl nuw nsw i64 %359, 2
  %361 = add i64 %353, 4
  %362 = add i64 %361, %360
  %363 = inttoptr i64 %362 to ptr
  %364 = load i32, ptr %363, align 4
  %365 = and i32 %364, 3
  %366 = icmp eq i32 %365, 0
  br i1 %366, label %367, label %411
367:
  %368 = or i64 %425, 1
  %369 = xor i64 %420, -7046029254386353131
  %370 = xor i64 %368, -2960836687051489901
  %371 = zext i64 %369 to i128
  %372 = zext i64 %370 to i128
  %373 = mul nuw i128 %372, %371
  %374 = lshr i128 %373, 64
  %375 = xor i128 %374, %373
  %376 = trunc i128 %375 to i64
  %377 = add i64 %320, 472
  %378 = inttoptr i64 %377 to ptr
  %379 = load i64, ptr %378, align 8
  %380 = add nsw i64 %379, -16
  %381 = and i64 %380, %376
  %382 = add nsw i64 %381, %272
  %383 = inttoptr i64 %382 to ptr
  %384 = load i64, ptr %383, align 8
  %385 = shl nuw i64 %368, 32
  %386 = or disjoint i64 %385, %420
  %387 = icmp eq i64 %384, %386
  br i1 %387, label %388, label %392
388:
  %389 = add i64 %382, 8
  %390 = inttoptr i64 %389 to ptr
  %391 = load i64, ptr %390, align 8
  br label %445
392:
  store i64 0, ptr %8, align 8
  call fastcc void @3(ptr %8, i64 %1, i64 %420, i64 %425, i64 %5)
  %393 = load i64, ptr %8, align 8
  %394 = load i64, ptr %274, align 8
  %395 = icmp eq i64 %394, 0
  br i1 %395, label %396, label %445
396:
  %397 = load i64, ptr %12, align 8
  %398 = add i64 %397, 472
  %399 = inttoptr i64 %398 to ptr
  %400 = load i64, ptr %399, align 8
  %401 = add nsw i64 %400, -16
  %402 = and i64 %401, %376
  %403 = add nsw i64 %402, %272
  %404 = inttoptr i64 %403 to ptr
  store i64 %386, ptr %404, align 8
  %405 = add i64 %403, 8
  %406 = inttoptr i64 %405 to ptr
  store i64 %393, ptr %406, align 8
  br label %445
407:
  %408 = phi i64 [ %446, %445 ], [ %429, %426 ], [ %431, %434 ], [ %431, %430 ]
  %409 = lshr i64 %408, 32
  %410 = trunc nuw i64 %409 to i32
  store i32 %410, ptr %423, align 4
  br label %411
411:
  %412 = icmp eq i64 %4, %415
  br i1 %412, label %276, label %413
413:
  %414 = phi i64 [ 0, %474 ], [ %415, %411 ]
  %415 = add nuw nsw i64 %414, 1
  %416 = mul nsw i64 %414, %3
  %417 = add i64 %484, %416
  %418 = inttoptr i64 %417 to ptr
  %419 = load i32, ptr %418, align 4
  %420 = zext i32 %419 to i64
  %421 = mul nsw i64 %414, %473
  %422 = add i64 %421, %19
  %423 = inttoptr i64 %422 to ptr
  %424 = load i32, ptr %423, align 4
  %425 = zext i32 %424 to i64
  br i1 %485, label %286, label %278
426:
  %427 = add i64 %313, 8
  %428 = inttoptr i64 %427 to ptr
  %429 = load i64, ptr %428, align 8
  br label %407
430:
  store i64 0, ptr %7, align 8
  call fastcc void @3(ptr %7, i64 %1, i64 %298, i64 %425, i64 %5)
  %431 = load i64, ptr %7, align 8
  %432 = load i64, ptr %274, align 8
  %433 = icmp eq i64 %432, 0
  br i1 %433, label %434, label %407
434:
  %435 = load i64, ptr %12, align 8
  %436 = add i64 %435, 472
  %437 = inttoptr i64 %436 to ptr
  %438 = load i64, ptr %437, align 8
  %439 = add nsw i64 %438, -16
  %440 = and i64 %439, %307
  %441 = add nsw i64 %440, %272
  %442 = inttoptr i64 %441 to ptr
  store i64 %317, ptr %442, align 8
  %443 = add i64 %441, 8
  %444 = inttoptr i64 %443 to ptr
  store i64 %431, ptr %444, align 8
  br label %407
445:
  %446 = phi i64 [ %391, %388 ], [ %393, %396 ], [ %393, %392 ]
  %447 = trunc i64 %446 to i32
  %448 = add i64 %488, %421
  %449 = inttoptr i64 %448 to ptr
  store i32 %447, ptr %449, align 4
  br label %407
450:
  store i64 %20, ptr %0, align 8
  ret void
451:
  %452 = phi i64 [ 0, %23 ], [ %453, %39 ]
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
  br i1 %461, label %39, label %30
462:
  br i1 %213, label %253, label %258
463:
  %464 = phi i64 [ %266, %270 ], [ %466, %276 ]
  %465 = phi i64 [ %44, %270 ], [ %467, %276 ]
  %466 = add nsw i64 %464, -1
  %467 = add i64 %465, 4
  %468 = load i64, ptr %12, align 8
  %469 = add i64 %468, 320
  %470 = inttoptr i64 %469 to ptr
  %471 = load i64, ptr %470, align 8
  %472 = shl i64 %471, 2
  %473 = add i64 %472, 8
  br i1 %21, label %276, label %474
474:
  %475 = inttoptr i64 %465 to ptr
  %476 = load i32, ptr %475, align 4
  %477 = zext i32 %476 to i64
  %478 = shl nuw nsw i64 %477, 3
  %479 = add i64 %478, %47
  %480 = inttoptr i64 %479 to ptr
  %481 = load i64, ptr %480, align 8
  %482 = shl i64 %481, 2
  %483 = and i64 %482, 17179869180
  %484 = add i64 %483, %2
  %485 = icmp ult i64 %481, 4294967296
  %486 = and i64 %481, 8589934592
  %487 = icmp eq i64 %486, 0
  %488 = add i64 %483, %20
  br label %413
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
  %102 = phi i64 [ %119, %111 ], [ %105, %104 ]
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
  %153 = phi i64 [ %170, %162 ], [ %156, %155 ]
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
  br label %241
241:
  %242 = icmp eq i64 %309, %304
  br i1 %242, label %243, label %307
243:
  store i64 0, ptr %8, align 8
  call fastcc void @6(ptr %8, i64 %1, i64 %290, i64 0)
  %244 = load i64, ptr %8, align 8
  %245 = load i64, ptr %191, align 8
  %246 = icmp eq i64 %245, 0
  br i1 %246, label %369, label %380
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
  %270 = phi i64 [ %287, %279 ], [ %273, %272 ]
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
  br i1 %302, label %243, label %303
303:
  %304 = zext nneg i32 %301 to i64
  %305 = add nuw nsw i64 %32, 8
  %306 = add nuw nsw i64 %292, 8
  br label %307
307:
  %308 = phi i64 [ 0, %303 ], [ %309, %241 ]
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
  %328 = phi i64 [ %345, %337 ], [ %331, %330 ]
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
  br i1 %365, label %237, label %241
366:
  %367 = add nuw nsw i64 %353, 8
  %368 = icmp samesign ult i64 %367, %297
  br i1 %368, label %352, label %241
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
  store i64 %244, ptr %379, align 8
  br label %380
380:
  %381 = phi i64 [ %236, %233 ], [ %244, %243 ], [ %244, %369 ]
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
  br i1 %31, label %2210, label %32
32:
  %33 = add i64 %26, 456
  %34 = inttoptr i64 %33 to ptr
  %35 = load i64, ptr %34, align 8
  %36 = icmp eq i64 %4, 0
  %37 = icmp eq i64 %35, 1
  %38 = select i1 %36, i1 %37, i1 false
  %39 = and i64 %2, 7
  %40 = icmp ne i64 %39, 4
  br i1 %40, label %1186, label %41
41:
  %42 = shl nuw nsw i64 %2, 1
  %43 = add nsw i64 %26, %42
  %44 = inttoptr i64 %43 to ptr
  %45 = load i32, ptr %44, align 4
  %46 = lshr i32 %45, 1
  %47 = icmp eq i32 %46, 0
  br i1 %47, label %1717, label %48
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
  br i1 %63, label %1717, label %64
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
  br i1 %89, label %608, label %614
90:
  %91 = phi i64 [ 0, %93 ], [ %565, %557 ]
  %92 = icmp eq i64 %1150, %1130
  br i1 %92, label %567, label %1147
93:
  %94 = icmp slt i64 %1148, 1
  br i1 %94, label %90, label %95
95:
  %96 = add i64 %1132, %1151
  %97 = inttoptr i64 %96 to ptr
  br label %1153
98:
  %99 = add i64 %1166, 4
  %100 = inttoptr i64 %99 to ptr
  %101 = load i32, ptr %100, align 4
  %102 = zext i32 %101 to i64
  %103 = shl nuw nsw i64 %102, 1
  %104 = shl i64 %147, 2
  %105 = add i64 %1164, 8
  %106 = add i64 %105, %104
  %107 = add i64 %106, %103
  %108 = inttoptr i64 %107 to ptr
  %109 = load i32, ptr %108, align 4
  br label %110
110:
  %111 = phi i32 [ %109, %98 ], [ %1163, %146 ]
  %112 = zext i32 %111 to i64
  %113 = add i64 %1164, %65
  %114 = inttoptr i64 %113 to ptr
  %115 = load i32, ptr %114, align 4
  %116 = zext i32 %115 to i64
  store i64 0, ptr %15, align 8
  call fastcc void @11(ptr %15, i64 %1, i64 %116, i64 %112)
  %117 = load i64, ptr %15, align 8
  %118 = tail call i64 @llvm.smax.i64(i64 %117, i64 0)
  %119 = load i64, ptr %24, align 8
  %120 = shl i64 %118, 2
  %121 = add i64 %1133, %119
  %122 = add i64 %121, %120
  %123 = inttoptr i64 %122 to ptr
  %124 = load i32, ptr %123, align 4
  %125 = zext i32 %124 to i64
  %126 = add i64 %119, 376
  %127 = inttoptr i64 %126 to ptr
  %128 = load i64, ptr %127, align 8
  %129 = icmp eq i64 %128, %1162
  br i1 %129, label %1174, label %149
130:
  %131 = phi i64 [ 0, %1153 ], [ %144, %143 ]
  %132 = shl nsw i64 %131, 2
  %133 = add nsw i64 %1167, %132
  %134 = inttoptr i64 %133 to ptr
  %135 = load <8 x i32>, ptr %134, align 4
  %136 = icmp eq <8 x i32> %135, %1173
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
  %145 = icmp samesign ult i64 %144, %1171
  br i1 %145, label %130, label %146
146:
  %147 = phi i64 [ %142, %139 ], [ %144, %143 ]
  %148 = icmp slt i64 %147, %1171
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
  br i1 %157, label %1174, label %158
158:
  %159 = add nsw i64 %119, %1165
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
  %182 = xor i64 %1162, -2960836687051489901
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
  %194 = add nsw i64 %1134, %193
  %195 = inttoptr i64 %194 to ptr
  %196 = load i64, ptr %195, align 8
  %197 = shl nuw i64 %1162, 32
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
  %224 = phi i64 [ %125, %220 ], [ %203, %200 ], [ %179, %173 ]
  %225 = icmp eq i64 %224, 0
  br i1 %225, label %226, label %1174
226:
  store i64 0, ptr %14, align 8
  call fastcc void @10(ptr %14, i64 %1, i64 %125, i64 %1162)
  %227 = load i64, ptr %14, align 8
  br label %1174
228:
  br i1 %36, label %554, label %229
229:
  %230 = load i64, ptr %1098, align 8
  %231 = icmp eq i64 %1175, %1155
  br i1 %231, label %550, label %232
232:
  %233 = phi i64 [ %445, %483 ], [ %230, %229 ]
  %234 = phi i64 [ %487, %483 ], [ %1155, %229 ]
  %235 = phi i64 [ %486, %483 ], [ %1175, %229 ]
  %236 = and i64 %234, 1
  %237 = and i64 %236, %235
  %238 = icmp eq i64 %237, 0
  br i1 %238, label %245, label %239
239:
  %240 = shl i64 %235, 32
  %241 = ashr i64 %240, 33
  %242 = shl i64 %234, 32
  %243 = ashr i64 %242, 33
  %244 = sub nsw i64 %241, %243
  br label %551
245:
  %246 = and i64 %235, 1
  %247 = icmp ne i64 %246, 0
  %248 = and i64 %235, 255
  %249 = icmp eq i64 %248, 10
  %250 = or i1 %247, %249
  %251 = and i64 %235, 2
  %252 = icmp eq i64 %251, 0
  %253 = select i1 %252, i64 4, i64 255
  %254 = and i64 %253, %235
  %255 = select i1 %250, i64 1, i64 %254
  %256 = icmp ne i64 %236, 0
  %257 = and i64 %234, 255
  %258 = icmp eq i64 %257, 10
  %259 = or i1 %256, %258
  %260 = and i64 %234, 2
  %261 = icmp eq i64 %260, 0
  %262 = select i1 %261, i64 4, i64 255
  %263 = and i64 %262, %234
  %264 = select i1 %259, i64 1, i64 %263
  %265 = icmp ne i64 %255, %264
  %266 = icmp eq i64 %255, 1
  %267 = or i1 %265, %266
  br i1 %267, label %268, label %319
268:
  %269 = icmp eq i64 %255, %264
  %270 = icmp eq i64 %255, 14
  %271 = or i1 %269, %270
  %272 = icmp eq i64 %264, 14
  %273 = or i1 %272, %271
  br i1 %273, label %276, label %274
274:
  %275 = or i64 %233, 1
  store i64 %275, ptr %1098, align 8
  br label %276
276:
  %277 = phi i64 [ %233, %268 ], [ %275, %274 ]
  br i1 %266, label %283, label %278
278:
  %279 = icmp samesign ult i64 %255, 7
  br i1 %279, label %280, label %283
280:
  %281 = getelementptr inbounds nuw i64, ptr @0, i64 %255
  %282 = load i64, ptr %281, align 8
  br label %283
283:
  %284 = phi i64 [ %282, %280 ], [ 2, %276 ], [ 0, %278 ]
  %285 = icmp eq i64 %264, 1
  br i1 %285, label %493, label %488
286:
  br i1 %266, label %292, label %287
287:
  %288 = icmp samesign ult i64 %255, 7
  br i1 %288, label %289, label %292
289:
  %290 = getelementptr inbounds nuw i64, ptr @0, i64 %255
  %291 = load i64, ptr %290, align 8
  br label %292
292:
  %293 = phi i64 [ %291, %289 ], [ 2, %286 ], [ 0, %287 ]
  br i1 %285, label %501, label %496
294:
  br i1 %266, label %316, label %319
295:
  %296 = shl i64 %235, 32
  %297 = ashr i64 %296, 33
  br label %317
298:
  %299 = ashr i64 %235, 32
  %300 = icmp eq i64 %299, 0
  br i1 %300, label %301, label %317
301:
  %302 = load i64, ptr %24, align 8
  %303 = add i64 %302, 200
  %304 = inttoptr i64 %303 to ptr
  %305 = load i64, ptr %304, align 8
  %306 = lshr i64 %235, 8
  %307 = xor i64 %306, -1
  %308 = shl nsw i64 %307, 3
  %309 = add i64 %305, %308
  %310 = inttoptr i64 %309 to ptr
  %311 = load i64, ptr %310, align 8
  %312 = add nsw i64 %311, 40
  %313 = inttoptr i64 %312 to ptr
  %314 = load i32, ptr %313, align 4
  %315 = sext i32 %314 to i64
  br label %317
316:
  br i1 %247, label %295, label %298
317:
  %318 = phi i64 [ %297, %295 ], [ %315, %301 ], [ %299, %298 ]
  br i1 %256, label %504, label %507
319:
  %320 = phi i64 [ %277, %294 ], [ %233, %245 ]
  br i1 %252, label %323, label %321
321:
  %322 = sub nsw i64 %235, %234
  br label %551
323:
  %324 = icmp eq i64 %255, 4
  %325 = load i64, ptr %24, align 8
  %326 = shl nsw i64 %235, 1
  br i1 %324, label %329, label %327
327:
  %328 = shl nsw i64 %234, 1
  br label %442
329:
  %330 = add i64 %325, 4
  %331 = add i64 %330, %326
  %332 = inttoptr i64 %331 to ptr
  %333 = load i32, ptr %332, align 4
  %334 = shl nsw i64 %234, 1
  %335 = add i64 %330, %334
  %336 = inttoptr i64 %335 to ptr
  %337 = load i32, ptr %336, align 4
  %338 = icmp eq i32 %333, %337
  br i1 %338, label %442, label %339
339:
  %340 = add nsw i64 %325, %326
  %341 = add i64 %340, 4
  %342 = inttoptr i64 %341 to ptr
  %343 = load i32, ptr %342, align 4
  %344 = zext i32 %343 to i64
  %345 = shl nuw nsw i64 %344, 1
  %346 = add nsw i64 %345, %325
  %347 = add i64 %346, 4
  %348 = inttoptr i64 %347 to ptr
  %349 = load i32, ptr %348, align 4
  %350 = add nsw i64 %325, %334
  %351 = add i64 %350, 4
  %352 = inttoptr i64 %351 to ptr
  %353 = load i32, ptr %352, align 4
  %354 = zext i32 %353 to i64
  %355 = shl nuw nsw i64 %354, 1
  %356 = add nsw i64 %355, %325
  %357 = add i64 %356, 4
  %358 = inttoptr i64 %357 to ptr
  %359 = load i32, ptr %358, align 4
  %360 = icmp eq i32 %359, 6
  %361 = icmp eq i32 %349, 6
  %362 = and i1 %361, %360
  br i1 %362, label %442, label %363
363:
  %364 = inttoptr i64 %356 to ptr
  %365 = load i32, ptr %364, align 4
  %366 = icmp ult i32 %365, 2
  br i1 %366, label %401, label %367
367:
  %368 = and i64 %235, 5
  %369 = icmp eq i64 %368, 4
  br i1 %369, label %370, label %384
370:
  %371 = inttoptr i64 %340 to ptr
  %372 = load i32, ptr %371, align 4
  %373 = and i32 %372, 1
  %374 = icmp eq i32 %373, 0
  br i1 %374, label %384, label %375
375:
  %376 = xor i32 %372, %365
  %377 = icmp ult i32 %376, 2
  br i1 %377, label %378, label %401
378:
  %379 = add nsw i64 %356, 8
  %380 = inttoptr i64 %379 to ptr
  %381 = load i32, ptr %380, align 4
  %382 = and i32 %381, 1
  %383 = icmp eq i32 %382, 0
  br i1 %383, label %439, label %401
384:
  %385 = add nsw i64 %346, 8
  %386 = inttoptr i64 %385 to ptr
  %387 = load i32, ptr %386, align 4
  %388 = zext i32 %387 to i64
  %389 = and i32 %387, 1
  %390 = icmp ne i32 %389, 0
  %391 = and i64 %388, 255
  %392 = icmp eq i64 %391, 10
  %393 = or i1 %390, %392
  br i1 %393, label %401, label %394
394:
  %395 = and i32 %387, 2
  %396 = icmp eq i32 %395, 0
  %397 = select i1 %396, i64 4, i64 254
  %398 = and i64 %397, %388
  %399 = icmp ne i64 %398, 6
  %400 = or i1 %360, %399
  br i1 %400, label %401, label %439
401:
  %402 = inttoptr i64 %346 to ptr
  %403 = load i32, ptr %402, align 4
  %404 = icmp ult i32 %403, 2
  br i1 %404, label %442, label %405
405:
  %406 = and i64 %234, 7
  %407 = icmp eq i64 %406, 4
  br i1 %407, label %408, label %422
408:
  %409 = inttoptr i64 %350 to ptr
  %410 = load i32, ptr %409, align 4
  %411 = and i32 %410, 1
  %412 = icmp eq i32 %411, 0
  br i1 %412, label %422, label %413
413:
  %414 = xor i32 %410, %403
  %415 = icmp ult i32 %414, 2
  br i1 %415, label %416, label %442
416:
  %417 = add nsw i64 %346, 8
  %418 = inttoptr i64 %417 to ptr
  %419 = load i32, ptr %418, align 4
  %420 = and i32 %419, 1
  %421 = icmp eq i32 %420, 0
  br i1 %421, label %439, label %442
422:
  %423 = add nsw i64 %356, 8
  %424 = inttoptr i64 %423 to ptr
  %425 = load i32, ptr %424, align 4
  %426 = zext i32 %425 to i64
  %427 = and i32 %425, 1
  %428 = icmp ne i32 %427, 0
  %429 = and i64 %426, 255
  %430 = icmp eq i64 %429, 10
  %431 = or i1 %428, %430
  br i1 %431, label %442, label %432
432:
  %433 = and i32 %425, 2
  %434 = icmp eq i32 %433, 0
  %435 = select i1 %434, i64 4, i64 254
  %436 = and i64 %435, %426
  %437 = icmp eq i64 %436, 6
  br i1 %437, label %438, label %442
438:
  br i1 %361, label %442, label %439
439:
  %440 = or i64 %320, 1
  store i64 %440, ptr %1098, align 8
  %441 = load i64, ptr %24, align 8
  br label %442
442:
  %443 = phi i64 [ %328, %327 ], [ %334, %422 ], [ %334, %432 ], [ %334, %401 ], [ %334, %413 ], [ %334, %339 ], [ %334, %438 ], [ %334, %439 ], [ %334, %329 ], [ %334, %416 ]
  %444 = phi i64 [ %325, %327 ], [ %325, %422 ], [ %325, %432 ], [ %325, %401 ], [ %325, %413 ], [ %325, %339 ], [ %325, %438 ], [ %441, %439 ], [ %325, %329 ], [ %325, %416 ]
  %445 = phi i64 [ %320, %327 ], [ %320, %422 ], [ %320, %432 ], [ %320, %401 ], [ %320, %413 ], [ %320, %339 ], [ %320, %438 ], [ %440, %439 ], [ %320, %329 ], [ %320, %416 ]
  %446 = phi i1 [ false, %327 ], [ true, %422 ], [ true, %432 ], [ true, %401 ], [ true, %413 ], [ true, %339 ], [ true, %438 ], [ true, %439 ], [ false, %329 ], [ true, %416 ]
  %447 = add nsw i64 %444, %326
  %448 = inttoptr i64 %447 to ptr
  %449 = load i32, ptr %448, align 4
  %450 = lshr i32 %449, 1
  %451 = zext nneg i32 %450 to i64
  %452 = add nsw i64 %444, %443
  %453 = inttoptr i64 %452 to ptr
  %454 = load i32, ptr %453, align 4
  %455 = lshr i32 %454, 1
  %456 = icmp eq i32 %450, %455
  br i1 %456, label %460, label %457
457:
  %458 = zext nneg i32 %455 to i64
  %459 = sub nsw i64 %451, %458
  br label %551
460:
  br i1 %446, label %461, label %469
461:
  %462 = add i64 %447, 4
  %463 = inttoptr i64 %462 to ptr
  %464 = load i32, ptr %463, align 4
  %465 = add i64 %452, 4
  %466 = inttoptr i64 %465 to ptr
  %467 = load i32, ptr %466, align 4
  %468 = icmp eq i32 %464, %467
  br i1 %468, label %550, label %483
469:
  %470 = add nsw i64 %447, 8
  %471 = add nsw i64 %452, 8
  br label %528
472:
  %473 = sub nsw i64 %235, %234
  br label %551
474:
  %475 = shl i64 %548, 2
  %476 = add i64 %475, %470
  %477 = inttoptr i64 %476 to ptr
  %478 = load i32, ptr %477, align 4
  %479 = add i64 %475, %471
  %480 = inttoptr i64 %479 to ptr
  %481 = load i32, ptr %480, align 4
  %482 = icmp eq i32 %478, %481
  br i1 %482, label %550, label %483
483:
  %484 = phi i32 [ %481, %474 ], [ %467, %461 ]
  %485 = phi i32 [ %478, %474 ], [ %464, %461 ]
  %486 = zext i32 %485 to i64
  %487 = zext i32 %484 to i64
  br label %232
488:
  %489 = icmp samesign ult i64 %264, 7
  br i1 %489, label %490, label %493
490:
  %491 = getelementptr inbounds nuw i64, ptr @0, i64 %264
  %492 = load i64, ptr %491, align 8
  br label %493
493:
  %494 = phi i64 [ %492, %490 ], [ 2, %283 ], [ 0, %488 ]
  %495 = icmp eq i64 %284, %494
  br i1 %495, label %294, label %286
496:
  %497 = icmp samesign ult i64 %264, 7
  br i1 %497, label %498, label %501
498:
  %499 = getelementptr inbounds nuw i64, ptr @1, i64 %264
  %500 = load i64, ptr %499, align 8
  br label %501
501:
  %502 = phi i64 [ %500, %498 ], [ -2, %292 ], [ 0, %496 ]
  %503 = add nsw i64 %502, %293
  br label %551
504:
  %505 = shl i64 %234, 32
  %506 = ashr i64 %505, 33
  br label %525
507:
  %508 = ashr i64 %234, 32
  %509 = icmp eq i64 %508, 0
  br i1 %509, label %510, label %525
510:
  %511 = load i64, ptr %24, align 8
  %512 = add i64 %511, 200
  %513 = inttoptr i64 %512 to ptr
  %514 = load i64, ptr %513, align 8
  %515 = lshr i64 %234, 8
  %516 = xor i64 %515, -1
  %517 = shl nsw i64 %516, 3
  %518 = add i64 %514, %517
  %519 = inttoptr i64 %518 to ptr
  %520 = load i64, ptr %519, align 8
  %521 = add nsw i64 %520, 40
  %522 = inttoptr i64 %521 to ptr
  %523 = load i32, ptr %522, align 4
  %524 = sext i32 %523 to i64
  br label %525
525:
  %526 = phi i64 [ %506, %504 ], [ %524, %510 ], [ %508, %507 ]
  %527 = sub nsw i64 %318, %526
  br label %551
528:
  %529 = phi i64 [ 0, %469 ], [ %545, %544 ]
  %530 = shl nsw i64 %529, 2
  %531 = add nsw i64 %530, %470
  %532 = add nsw i64 %530, %471
  %533 = inttoptr i64 %531 to ptr
  %534 = load <8 x i32>, ptr %533, align 4
  %535 = inttoptr i64 %532 to ptr
  %536 = load <8 x i32>, ptr %535, align 4
  %537 = icmp ne <8 x i32> %534, %536
  %538 = bitcast <8 x i1> %537 to i8
  %539 = icmp eq i8 %538, 0
  br i1 %539, label %544, label %540
540:
  %541 = tail call i8 @llvm.cttz.i8(i8 %538, i1 true)
  %542 = zext nneg i8 %541 to i64
  %543 = or disjoint i64 %529, %542
  br label %547
544:
  %545 = add nuw nsw i64 %529, 8
  %546 = icmp samesign ult i64 %545, %451
  br i1 %546, label %528, label %547
547:
  %548 = phi i64 [ %543, %540 ], [ %545, %544 ]
  %549 = icmp slt i64 %548, %451
  br i1 %549, label %474, label %472
550:
  store i64 %230, ptr %1098, align 8
  br label %557
551:
  %552 = phi i64 [ %244, %239 ], [ %503, %501 ], [ %527, %525 ], [ %322, %321 ], [ %459, %457 ], [ %473, %472 ]
  store i64 %230, ptr %1098, align 8
  %553 = icmp sgt i64 %552, -1
  br i1 %553, label %557, label %556
554:
  %555 = icmp slt i64 %1175, %1155
  br i1 %555, label %556, label %557
556:
  br label %557
557:
  %558 = phi i64 [ %1175, %556 ], [ %1155, %554 ], [ %1155, %551 ], [ %1155, %550 ]
  %559 = phi i64 [ 0, %556 ], [ %1154, %554 ], [ %1154, %551 ], [ %1154, %550 ]
  %560 = shl i64 %559, 2
  %561 = add i64 %560, %1108
  %562 = inttoptr i64 %561 to ptr
  store i32 %1161, ptr %562, align 4
  %563 = icmp eq i64 %1175, %558
  %564 = zext i1 %563 to i64
  %565 = add nsw i64 %559, %564
  %566 = icmp eq i64 %1157, %1148
  br i1 %566, label %90, label %1153
567:
  %568 = phi i64 [ 1, %1147 ], [ %91, %90 ]
  %569 = load i64, ptr %24, align 8
  br label %570
570:
  %571 = phi i64 [ %1123, %1120 ], [ %569, %567 ]
  %572 = phi i64 [ %1115, %1120 ], [ %568, %567 ]
  %573 = inttoptr i64 %1108 to ptr
  %574 = load i32, ptr %573, align 4
  %575 = zext i32 %574 to i64
  %576 = add i64 %571, 376
  %577 = inttoptr i64 %576 to ptr
  %578 = load i64, ptr %577, align 8
  %579 = icmp eq i64 %578, %575
  br i1 %579, label %1177, label %580
580:
  %581 = xor i64 %2, -7046029254386353131
  %582 = xor i64 %575, -2960836687051489901
  %583 = zext i64 %581 to i128
  %584 = zext i64 %582 to i128
  %585 = mul nuw i128 %584, %583
  %586 = lshr i128 %585, 64
  %587 = xor i128 %586, %585
  %588 = trunc i128 %587 to i64
  %589 = add i64 %571, 464
  %590 = inttoptr i64 %589 to ptr
  %591 = load i64, ptr %590, align 8
  %592 = add nsw i64 %1, 36413952
  %593 = add nsw i64 %591, -16
  %594 = and i64 %593, %588
  %595 = add nsw i64 %592, %594
  %596 = inttoptr i64 %595 to ptr
  %597 = load i64, ptr %596, align 8
  %598 = shl nuw i64 %575, 32
  %599 = or disjoint i64 %598, %2
  %600 = icmp eq i64 %597, %599
  br i1 %600, label %601, label %606
601:
  %602 = add i64 %595, 8
  %603 = inttoptr i64 %602 to ptr
  %604 = load i64, ptr %603, align 8
  %605 = icmp eq i64 %604, 0
  br i1 %605, label %606, label %1177
606:
  store i64 0, ptr %13, align 8
  call fastcc void @10(ptr %13, i64 %1, i64 %2, i64 %575)
  %607 = load i64, ptr %13, align 8
  br label %1177
608:
  %609 = add i64 %84, 8
  %610 = inttoptr i64 %609 to ptr
  %611 = load i64, ptr %610, align 8
  %612 = add i64 %1, 40
  %613 = inttoptr i64 %612 to ptr
  br label %1097
614:
  store i64 0, ptr %17, align 8
  %615 = add i64 %1, 48
  %616 = inttoptr i64 %615 to ptr
  %617 = load i64, ptr %616, align 8
  %618 = lshr i32 %29, 1
  %619 = icmp eq i32 %618, 0
  br i1 %619, label %982, label %620
620:
  %621 = zext nneg i32 %618 to i64
  %622 = add i64 %25, 8
  %623 = and i64 %69, 3
  %624 = icmp eq i64 %623, 0
  %625 = and i32 %68, 1
  %626 = icmp ne i32 %625, 0
  %627 = and i64 %69, 254
  %628 = icmp samesign ult i64 %627, 6
  %629 = select i1 %626, i1 true, i1 %628
  %630 = insertelement <8 x i32> poison, i32 %68, i64 0
  %631 = shufflevector <8 x i32> %630, <8 x i32> poison, <8 x i32> zeroinitializer
  %632 = add nsw i64 %1, 36413952
  %633 = add i64 %1, 40
  %634 = inttoptr i64 %633 to ptr
  br label %992
635:
  br i1 %36, label %961, label %636
636:
  %637 = load i64, ptr %634, align 8
  %638 = icmp eq i64 %1077, %993
  br i1 %638, label %957, label %639
639:
  %640 = phi i64 [ %852, %890 ], [ %637, %636 ]
  %641 = phi i64 [ %894, %890 ], [ %1077, %636 ]
  %642 = phi i64 [ %893, %890 ], [ %993, %636 ]
  %643 = and i64 %641, 1
  %644 = and i64 %643, %642
  %645 = icmp eq i64 %644, 0
  br i1 %645, label %652, label %646
646:
  %647 = shl i64 %641, 32
  %648 = ashr i64 %647, 33
  %649 = shl i64 %642, 32
  %650 = ashr i64 %649, 33
  %651 = sub nsw i64 %648, %650
  br label %958
652:
  %653 = icmp ne i64 %643, 0
  %654 = and i64 %641, 255
  %655 = icmp eq i64 %654, 10
  %656 = or i1 %653, %655
  %657 = and i64 %641, 2
  %658 = icmp eq i64 %657, 0
  %659 = select i1 %658, i64 4, i64 255
  %660 = and i64 %659, %641
  %661 = select i1 %656, i64 1, i64 %660
  %662 = and i64 %642, 1
  %663 = icmp ne i64 %662, 0
  %664 = and i64 %642, 255
  %665 = icmp eq i64 %664, 10
  %666 = or i1 %663, %665
  %667 = and i64 %642, 2
  %668 = icmp eq i64 %667, 0
  %669 = select i1 %668, i64 4, i64 255
  %670 = and i64 %669, %642
  %671 = select i1 %666, i64 1, i64 %670
  %672 = icmp ne i64 %661, %671
  %673 = icmp eq i64 %661, 1
  %674 = or i1 %673, %672
  br i1 %674, label %675, label %726
675:
  %676 = icmp eq i64 %661, %671
  %677 = icmp eq i64 %661, 14
  %678 = or i1 %677, %676
  %679 = icmp eq i64 %671, 14
  %680 = or i1 %679, %678
  br i1 %680, label %683, label %681
681:
  %682 = or i64 %640, 1
  store i64 %682, ptr %634, align 8
  br label %683
683:
  %684 = phi i64 [ %640, %675 ], [ %682, %681 ]
  br i1 %673, label %690, label %685
685:
  %686 = icmp samesign ult i64 %661, 7
  br i1 %686, label %687, label %690
687:
  %688 = getelementptr inbounds nuw i64, ptr @0, i64 %661
  %689 = load i64, ptr %688, align 8
  br label %690
690:
  %691 = phi i64 [ %689, %687 ], [ 2, %683 ], [ 0, %685 ]
  %692 = icmp eq i64 %671, 1
  br i1 %692, label %900, label %895
693:
  br i1 %673, label %699, label %694
694:
  %695 = icmp samesign ult i64 %661, 7
  br i1 %695, label %696, label %699
696:
  %697 = getelementptr inbounds nuw i64, ptr @0, i64 %661
  %698 = load i64, ptr %697, align 8
  br label %699
699:
  %700 = phi i64 [ %698, %696 ], [ 2, %693 ], [ 0, %694 ]
  br i1 %692, label %908, label %903
701:
  br i1 %673, label %723, label %726
702:
  %703 = shl i64 %641, 32
  %704 = ashr i64 %703, 33
  br label %724
705:
  %706 = ashr i64 %641, 32
  %707 = icmp eq i64 %706, 0
  br i1 %707, label %708, label %724
708:
  %709 = load i64, ptr %24, align 8
  %710 = add i64 %709, 200
  %711 = inttoptr i64 %710 to ptr
  %712 = load i64, ptr %711, align 8
  %713 = lshr i64 %641, 8
  %714 = xor i64 %713, -1
  %715 = shl nsw i64 %714, 3
  %716 = add i64 %712, %715
  %717 = inttoptr i64 %716 to ptr
  %718 = load i64, ptr %717, align 8
  %719 = add nsw i64 %718, 40
  %720 = inttoptr i64 %719 to ptr
  %721 = load i32, ptr %720, align 4
  %722 = sext i32 %721 to i64
  br label %724
723:
  br i1 %653, label %702, label %705
724:
  %725 = phi i64 [ %704, %702 ], [ %722, %708 ], [ %706, %705 ]
  br i1 %663, label %911, label %914
726:
  %727 = phi i64 [ %684, %701 ], [ %640, %652 ]
  br i1 %658, label %730, label %728
728:
  %729 = sub nsw i64 %641, %642
  br label %958
730:
  %731 = icmp eq i64 %661, 4
  %732 = load i64, ptr %24, align 8
  %733 = shl nsw i64 %641, 1
  br i1 %731, label %736, label %734
734:
  %735 = shl nsw i64 %642, 1
  br label %849
736:
  %737 = add i64 %732, 4
  %738 = add i64 %737, %733
  %739 = inttoptr i64 %738 to ptr
  %740 = load i32, ptr %739, align 4
  %741 = shl nsw i64 %642, 1
  %742 = add i64 %737, %741
  %743 = inttoptr i64 %742 to ptr
  %744 = load i32, ptr %743, align 4
  %745 = icmp eq i32 %740, %744
  br i1 %745, label %849, label %746
746:
  %747 = add nsw i64 %732, %733
  %748 = add i64 %747, 4
  %749 = inttoptr i64 %748 to ptr
  %750 = load i32, ptr %749, align 4
  %751 = zext i32 %750 to i64
  %752 = shl nuw nsw i64 %751, 1
  %753 = add nsw i64 %752, %732
  %754 = add i64 %753, 4
  %755 = inttoptr i64 %754 to ptr
  %756 = load i32, ptr %755, align 4
  %757 = add nsw i64 %732, %741
  %758 = add i64 %757, 4
  %759 = inttoptr i64 %758 to ptr
  %760 = load i32, ptr %759, align 4
  %761 = zext i32 %760 to i64
  %762 = shl nuw nsw i64 %761, 1
  %763 = add nsw i64 %762, %732
  %764 = add i64 %763, 4
  %765 = inttoptr i64 %764 to ptr
  %766 = load i32, ptr %765, align 4
  %767 = icmp eq i32 %766, 6
  %768 = icmp eq i32 %756, 6
  %769 = and i1 %768, %767
  br i1 %769, label %849, label %770
770:
  %771 = inttoptr i64 %763 to ptr
  %772 = load i32, ptr %771, align 4
  %773 = icmp ult i32 %772, 2
  br i1 %773, label %808, label %774
774:
  %775 = and i64 %641, 5
  %776 = icmp eq i64 %775, 4
  br i1 %776, label %777, label %791
777:
  %778 = inttoptr i64 %747 to ptr
  %779 = load i32, ptr %778, align 4
  %780 = and i32 %779, 1
  %781 = icmp eq i32 %780, 0
  br i1 %781, label %791, label %782
782:
  %783 = xor i32 %779, %772
  %784 = icmp ult i32 %783, 2
  br i1 %784, label %785, label %808
785:
  %786 = add nsw i64 %763, 8
  %787 = inttoptr i64 %786 to ptr
  %788 = load i32, ptr %787, align 4
  %789 = and i32 %788, 1
  %790 = icmp eq i32 %789, 0
  br i1 %790, label %846, label %808
791:
  %792 = add nsw i64 %753, 8
  %793 = inttoptr i64 %792 to ptr
  %794 = load i32, ptr %793, align 4
  %795 = zext i32 %794 to i64
  %796 = and i32 %794, 1
  %797 = icmp ne i32 %796, 0
  %798 = and i64 %795, 255
  %799 = icmp eq i64 %798, 10
  %800 = or i1 %797, %799
  br i1 %800, label %808, label %801
801:
  %802 = and i32 %794, 2
  %803 = icmp eq i32 %802, 0
  %804 = select i1 %803, i64 4, i64 254
  %805 = and i64 %804, %795
  %806 = icmp ne i64 %805, 6
  %807 = or i1 %767, %806
  br i1 %807, label %808, label %846
808:
  %809 = inttoptr i64 %753 to ptr
  %810 = load i32, ptr %809, align 4
  %811 = icmp ult i32 %810, 2
  br i1 %811, label %849, label %812
812:
  %813 = and i64 %642, 7
  %814 = icmp eq i64 %813, 4
  br i1 %814, label %815, label %829
815:
  %816 = inttoptr i64 %757 to ptr
  %817 = load i32, ptr %816, align 4
  %818 = and i32 %817, 1
  %819 = icmp eq i32 %818, 0
  br i1 %819, label %829, label %820
820:
  %821 = xor i32 %817, %810
  %822 = icmp ult i32 %821, 2
  br i1 %822, label %823, label %849
823:
  %824 = add nsw i64 %753, 8
  %825 = inttoptr i64 %824 to ptr
  %826 = load i32, ptr %825, align 4
  %827 = and i32 %826, 1
  %828 = icmp eq i32 %827, 0
  br i1 %828, label %846, label %849
829:
  %830 = add nsw i64 %763, 8
  %831 = inttoptr i64 %830 to ptr
  %832 = load i32, ptr %831, align 4
  %833 = zext i32 %832 to i64
  %834 = and i32 %832, 1
  %835 = icmp ne i32 %834, 0
  %836 = and i64 %833, 255
  %837 = icmp eq i64 %836, 10
  %838 = or i1 %835, %837
  br i1 %838, label %849, label %839
839:
  %840 = and i32 %832, 2
  %841 = icmp eq i32 %840, 0
  %842 = select i1 %841, i64 4, i64 254
  %843 = and i64 %842, %833
  %844 = icmp eq i64 %843, 6
  br i1 %844, label %845, label %849
845:
  br i1 %768, label %849, label %846
846:
  %847 = or i64 %727, 1
  store i64 %847, ptr %634, align 8
  %848 = load i64, ptr %24, align 8
  br label %849
849:
  %850 = phi i64 [ %735, %734 ], [ %741, %829 ], [ %741, %839 ], [ %741, %808 ], [ %741, %820 ], [ %741, %746 ], [ %741, %845 ], [ %741, %846 ], [ %741, %736 ], [ %741, %823 ]
  %851 = phi i64 [ %732, %734 ], [ %732, %829 ], [ %732, %839 ], [ %732, %808 ], [ %732, %820 ], [ %732, %746 ], [ %732, %845 ], [ %848, %846 ], [ %732, %736 ], [ %732, %823 ]
  %852 = phi i64 [ %727, %734 ], [ %727, %829 ], [ %727, %839 ], [ %727, %808 ], [ %727, %820 ], [ %727, %746 ], [ %727, %845 ], [ %847, %846 ], [ %727, %736 ], [ %727, %823 ]
  %853 = phi i1 [ false, %734 ], [ true, %829 ], [ true, %839 ], [ true, %808 ], [ true, %820 ], [ true, %746 ], [ true, %845 ], [ true, %846 ], [ false, %736 ], [ true, %823 ]
  %854 = add nsw i64 %851, %733
  %855 = inttoptr i64 %854 to ptr
  %856 = load i32, ptr %855, align 4
  %857 = lshr i32 %856, 1
  %858 = zext nneg i32 %857 to i64
  %859 = add nsw i64 %851, %850
  %860 = inttoptr i64 %859 to ptr
  %861 = load i32, ptr %860, align 4
  %862 = lshr i32 %861, 1
  %863 = icmp eq i32 %857, %862
  br i1 %863, label %867, label %864
864:
  %865 = zext nneg i32 %862 to i64
  %866 = sub nsw i64 %858, %865
  br label %958
867:
  br i1 %853, label %868, label %876
868:
  %869 = add i64 %854, 4
  %870 = inttoptr i64 %869 to ptr
  %871 = load i32, ptr %870, align 4
  %872 = add i64 %859, 4
  %873 = inttoptr i64 %872 to ptr
  %874 = load i32, ptr %873, align 4
  %875 = icmp eq i32 %871, %874
  br i1 %875, label %957, label %890
876:
  %877 = add nsw i64 %854, 8
  %878 = add nsw i64 %859, 8
  br label %935
879:
  %880 = sub nsw i64 %641, %642
  br label %958
881:
  %882 = shl i64 %955, 2
  %883 = add i64 %882, %877
  %884 = inttoptr i64 %883 to ptr
  %885 = load i32, ptr %884, align 4
  %886 = add i64 %882, %878
  %887 = inttoptr i64 %886 to ptr
  %888 = load i32, ptr %887, align 4
  %889 = icmp eq i32 %885, %888
  br i1 %889, label %957, label %890
890:
  %891 = phi i32 [ %885, %881 ], [ %871, %868 ]
  %892 = phi i32 [ %888, %881 ], [ %874, %868 ]
  %893 = zext i32 %892 to i64
  %894 = zext i32 %891 to i64
  br label %639
895:
  %896 = icmp samesign ult i64 %671, 7
  br i1 %896, label %897, label %900
897:
  %898 = getelementptr inbounds nuw i64, ptr @0, i64 %671
  %899 = load i64, ptr %898, align 8
  br label %900
900:
  %901 = phi i64 [ %899, %897 ], [ 2, %690 ], [ 0, %895 ]
  %902 = icmp eq i64 %691, %901
  br i1 %902, label %701, label %693
903:
  %904 = icmp samesign ult i64 %671, 7
  br i1 %904, label %905, label %908
905:
  %906 = getelementptr inbounds nuw i64, ptr @1, i64 %671
  %907 = load i64, ptr %906, align 8
  br label %908
908:
  %909 = phi i64 [ %907, %905 ], [ -2, %699 ], [ 0, %903 ]
  %910 = add nsw i64 %909, %700
  br label %958
911:
  %912 = shl i64 %642, 32
  %913 = ashr i64 %912, 33
  br label %932
914:
  %915 = ashr i64 %642, 32
  %916 = icmp eq i64 %915, 0
  br i1 %916, label %917, label %932
917:
  %918 = load i64, ptr %24, align 8
  %919 = add i64 %918, 200
  %920 = inttoptr i64 %919 to ptr
  %921 = load i64, ptr %920, align 8
  %922 = lshr i64 %642, 8
  %923 = xor i64 %922, -1
  %924 = shl nsw i64 %923, 3
  %925 = add i64 %921, %924
  %926 = inttoptr i64 %925 to ptr
  %927 = load i64, ptr %926, align 8
  %928 = add nsw i64 %927, 40
  %929 = inttoptr i64 %928 to ptr
  %930 = load i32, ptr %929, align 4
  %931 = sext i32 %930 to i64
  br label %932
932:
  %933 = phi i64 [ %913, %911 ], [ %931, %917 ], [ %915, %914 ]
  %934 = sub nsw i64 %725, %933
  br label %958
935:
  %936 = phi i64 [ 0, %876 ], [ %952, %951 ]
  %937 = shl nsw i64 %936, 2
  %938 = add nsw i64 %937, %877
  %939 = add nsw i64 %937, %878
  %940 = inttoptr i64 %938 to ptr
  %941 = load <8 x i32>, ptr %940, align 4
  %942 = inttoptr i64 %939 to ptr
  %943 = load <8 x i32>, ptr %942, align 4
  %944 = icmp ne <8 x i32> %941, %943
  %945 = bitcast <8 x i1> %944 to i8
  %946 = icmp eq i8 %945, 0
  br i1 %946, label %951, label %947
947:
  %948 = tail call i8 @llvm.cttz.i8(i8 %945, i1 true)
  %949 = zext nneg i8 %948 to i64
  %950 = or disjoint i64 %936, %949
  br label %954
951:
  %952 = add nuw nsw i64 %936, 8
  %953 = icmp samesign ult i64 %952, %858
  br i1 %953, label %935, label %954
954:
  %955 = phi i64 [ %950, %947 ], [ %952, %951 ]
  %956 = icmp slt i64 %955, %858
  br i1 %956, label %881, label %879
957:
  store i64 %637, ptr %634, align 8
  br label %964
958:
  %959 = phi i64 [ %651, %646 ], [ %910, %908 ], [ %934, %932 ], [ %729, %728 ], [ %866, %864 ], [ %880, %879 ]
  store i64 %637, ptr %634, align 8
  %960 = icmp sgt i64 %959, -1
  br i1 %960, label %964, label %963
961:
  %962 = icmp slt i64 %1077, %993
  br i1 %962, label %963, label %964
963:
  store i64 %617, ptr %616, align 8
  br label %964
964:
  %965 = phi i64 [ %1077, %963 ], [ %993, %961 ], [ %993, %958 ], [ %993, %957 ]
  %966 = icmp eq i64 %1077, %965
  br i1 %966, label %967, label %971
967:
  %968 = load i64, ptr %616, align 8
  %969 = inttoptr i64 %968 to ptr
  store i32 %1001, ptr %969, align 4
  %970 = add nsw i64 %968, 4
  store i64 %970, ptr %616, align 8
  br label %971
971:
  %972 = icmp eq i64 %995, %621
  br i1 %972, label %973, label %992
973:
  %974 = load i64, ptr %616, align 8
  %975 = load i64, ptr %24, align 8
  %976 = add nsw i64 %975, %25
  %977 = inttoptr i64 %976 to ptr
  %978 = load i32, ptr %977, align 4
  %979 = lshr i32 %978, 1
  %980 = zext nneg i32 %979 to i64
  %981 = shl nuw nsw i64 %980, 2
  br label %982
982:
  %983 = phi i64 [ %981, %973 ], [ 0, %614 ]
  %984 = phi i64 [ %974, %973 ], [ %617, %614 ]
  %985 = phi i64 [ %965, %973 ], [ 0, %614 ]
  %986 = sub nsw i64 %984, %617
  %987 = icmp eq i64 %986, %983
  br i1 %987, label %988, label %989
988:
  store i64 %617, ptr %616, align 8
  br label %1079
989:
  store i64 0, ptr %17, align 8
  call fastcc void @6(ptr %17, i64 %1, i64 %617, i64 0)
  %990 = load i64, ptr %17, align 8
  %991 = shl i64 %990, 32
  br label %1079
992:
  %993 = phi i64 [ 0, %620 ], [ %965, %971 ]
  %994 = phi i64 [ 0, %620 ], [ %995, %971 ]
  %995 = add nuw nsw i64 %994, 1
  %996 = load i64, ptr %24, align 8
  %997 = shl i64 %994, 2
  %998 = add i64 %622, %997
  %999 = add i64 %998, %996
  %1000 = inttoptr i64 %999 to ptr
  %1001 = load i32, ptr %1000, align 4
  %1002 = zext i32 %1001 to i64
  store i64 0, ptr %16, align 8
  %1003 = add i64 %996, 376
  %1004 = inttoptr i64 %1003 to ptr
  %1005 = load i64, ptr %1004, align 8
  %1006 = icmp eq i64 %1005, %1002
  br i1 %1006, label %1076, label %1007
1007:
  br i1 %624, label %1030, label %1008
1008:
  br i1 %629, label %1076, label %1009
1009:
  %1010 = shl nuw nsw i64 %1002, 1
  %1011 = add nsw i64 %1010, %996
  %1012 = add i64 %1011, 4
  %1013 = inttoptr i64 %1012 to ptr
  %1014 = load i32, ptr %1013, align 4
  %1015 = zext i32 %1014 to i64
  %1016 = shl nuw nsw i64 %1015, 1
  %1017 = add nsw i64 %1016, %996
  %1018 = add nsw i64 %1017, 8
  %1019 = inttoptr i64 %1017 to ptr
  %1020 = load i32, ptr %1019, align 4
  %1021 = lshr i32 %1020, 1
  %1022 = zext nneg i32 %1021 to i64
  br label %1052
1023:
  %1024 = add nsw i64 %1011, 8
  %1025 = shl i64 %1069, 2
  %1026 = add i64 %1024, %1025
  %1027 = inttoptr i64 %1026 to ptr
  %1028 = load i32, ptr %1027, align 4
  %1029 = zext i32 %1028 to i64
  br label %1071
1030:
  %1031 = xor i64 %1002, -2960836687051489901
  %1032 = zext i64 %1031 to i128
  %1033 = mul nuw i128 %1032, %72
  %1034 = lshr i128 %1033, 64
  %1035 = xor i128 %1034, %1033
  %1036 = trunc i128 %1035 to i64
  %1037 = add i64 %996, 464
  %1038 = inttoptr i64 %1037 to ptr
  %1039 = load i64, ptr %1038, align 8
  %1040 = add nsw i64 %1039, -16
  %1041 = and i64 %1040, %1036
  %1042 = add nsw i64 %632, %1041
  %1043 = inttoptr i64 %1042 to ptr
  %1044 = load i64, ptr %1043, align 8
  %1045 = shl nuw i64 %1002, 32
  %1046 = or disjoint i64 %1045, %69
  %1047 = icmp eq i64 %1044, %1046
  br i1 %1047, label %1048, label %1074
1048:
  %1049 = add i64 %1042, 8
  %1050 = inttoptr i64 %1049 to ptr
  %1051 = load i64, ptr %1050, align 8
  br label %1071
1052:
  %1053 = phi i64 [ 0, %1009 ], [ %1066, %1065 ]
  %1054 = shl nsw i64 %1053, 2
  %1055 = add nsw i64 %1018, %1054
  %1056 = inttoptr i64 %1055 to ptr
  %1057 = load <8 x i32>, ptr %1056, align 4
  %1058 = icmp eq <8 x i32> %1057, %631
  %1059 = bitcast <8 x i1> %1058 to i8
  %1060 = icmp eq i8 %1059, 0
  br i1 %1060, label %1065, label %1061
1061:
  %1062 = tail call i8 @llvm.cttz.i8(i8 %1059, i1 true)
  %1063 = zext nneg i8 %1062 to i64
  %1064 = or disjoint i64 %1053, %1063
  br label %1068
1065:
  %1066 = add nuw nsw i64 %1053, 8
  %1067 = icmp samesign ult i64 %1066, %1022
  br i1 %1067, label %1052, label %1068
1068:
  %1069 = phi i64 [ %1064, %1061 ], [ %1066, %1065 ]
  %1070 = icmp slt i64 %1069, %1022
  br i1 %1070, label %1023, label %1071
1071:
  %1072 = phi i64 [ %69, %1068 ], [ %1051, %1048 ], [ %1029, %1023 ]
  %1073 = icmp eq i64 %1072, 0
  br i1 %1073, label %1074, label %1076
1074:
  call fastcc void @10(ptr %16, i64 %1, i64 %69, i64 %1002)
  %1075 = load i64, ptr %16, align 8
  br label %1076
1076:
  %1077 = phi i64 [ %69, %992 ], [ %1072, %1071 ], [ %1075, %1074 ], [ %69, %1008 ]
  %1078 = icmp eq i64 %994, 0
  br i1 %1078, label %963, label %635
1079:
  %1080 = phi i64 [ %991, %989 ], [ %87, %988 ]
  %1081 = add i64 %1, 40
  %1082 = inttoptr i64 %1081 to ptr
  %1083 = load i64, ptr %1082, align 8
  %1084 = icmp eq i64 %1083, 0
  br i1 %1084, label %1085, label %1184
1085:
  %1086 = or i64 %1080, %985
  %1087 = load i64, ptr %24, align 8
  %1088 = add i64 %1087, 472
  %1089 = inttoptr i64 %1088 to ptr
  %1090 = load i64, ptr %1089, align 8
  %1091 = add nsw i64 %1090, -16
  %1092 = and i64 %1091, %77
  %1093 = add nsw i64 %1092, %81
  %1094 = inttoptr i64 %1093 to ptr
  store i64 %88, ptr %1094, align 8
  %1095 = add i64 %1093, 8
  %1096 = inttoptr i64 %1095 to ptr
  store i64 %1086, ptr %1096, align 8
  br label %1097
1097:
  %1098 = phi ptr [ %1082, %1085 ], [ %613, %608 ]
  %1099 = phi i64 [ %1086, %1085 ], [ %611, %608 ]
  %1100 = load i64, ptr %1098, align 8
  %1101 = icmp eq i64 %1100, 0
  br i1 %1101, label %1102, label %1184
1102:
  %1103 = load i64, ptr %24, align 8
  %1104 = shl i64 %1099, 1
  %1105 = and i64 %1104, 8589934590
  %1106 = add i64 %1, 48
  %1107 = inttoptr i64 %1106 to ptr
  %1108 = load i64, ptr %1107, align 8
  %1109 = lshr i64 %1099, 31
  %1110 = and i64 %1109, 8589934590
  %1111 = add nsw i64 %1103, %1110
  %1112 = inttoptr i64 %1111 to ptr
  %1113 = load i32, ptr %1112, align 4
  %1114 = lshr i32 %1113, 1
  %1115 = zext nneg i32 %1114 to i64
  %1116 = add nsw i64 %1111, 8
  %1117 = add nuw nsw i64 %1115, 7
  %1118 = lshr i64 %1117, 3
  %1119 = icmp eq i64 %1118, 0
  br i1 %1119, label %1120, label %1135
1120:
  %1121 = shl nuw nsw i64 %1115, 2
  %1122 = add nsw i64 %1121, %1108
  store i64 %1122, ptr %1107, align 8
  %1123 = load i64, ptr %24, align 8
  %1124 = add nsw i64 %1123, %42
  %1125 = inttoptr i64 %1124 to ptr
  %1126 = load i32, ptr %1125, align 4
  %1127 = lshr i32 %1126, 1
  %1128 = icmp eq i32 %1127, 0
  br i1 %1128, label %570, label %1129
1129:
  %1130 = zext nneg i32 %1127 to i64
  %1131 = add nuw nsw i64 %1105, 8
  %1132 = add i64 %1131, %1103
  %1133 = add nuw nsw i64 %42, 8
  %1134 = add nsw i64 %1, 36413952
  br label %1147
1135:
  %1136 = phi i64 [ %1138, %1135 ], [ %1118, %1102 ]
  %1137 = phi i64 [ %1139, %1135 ], [ 0, %1102 ]
  %1138 = add nsw i64 %1136, -1
  %1139 = add nuw nsw i64 %1137, 8
  %1140 = shl nsw i64 %1137, 2
  %1141 = add nsw i64 %1116, %1140
  %1142 = add nsw i64 %1140, %1108
  %1143 = inttoptr i64 %1141 to ptr
  %1144 = load <8 x i32>, ptr %1143, align 4
  %1145 = inttoptr i64 %1142 to ptr
  store <8 x i32> %1144, ptr %1145, align 4
  %1146 = icmp samesign ugt i64 %1136, 1
  br i1 %1146, label %1135, label %1120
1147:
  %1148 = phi i64 [ %1115, %1129 ], [ %91, %90 ]
  %1149 = phi i64 [ 0, %1129 ], [ %1150, %90 ]
  %1150 = add nuw nsw i64 %1149, 1
  %1151 = shl i64 %1149, 2
  %1152 = icmp eq i64 %1148, 1
  br i1 %1152, label %567, label %93
1153:
  %1154 = phi i64 [ 0, %95 ], [ %565, %557 ]
  %1155 = phi i64 [ 0, %95 ], [ %558, %557 ]
  %1156 = phi i64 [ 0, %95 ], [ %1157, %557 ]
  %1157 = add nuw nsw i64 %1156, 1
  %1158 = shl i64 %1156, 2
  %1159 = add i64 %1158, %1108
  %1160 = inttoptr i64 %1159 to ptr
  %1161 = load i32, ptr %1160, align 4
  %1162 = zext i32 %1161 to i64
  %1163 = load i32, ptr %97, align 4
  %1164 = load i64, ptr %24, align 8
  %1165 = shl nuw nsw i64 %1162, 1
  %1166 = add nsw i64 %1164, %1165
  %1167 = add nsw i64 %1166, 8
  %1168 = inttoptr i64 %1166 to ptr
  %1169 = load i32, ptr %1168, align 4
  %1170 = lshr i32 %1169, 1
  %1171 = zext nneg i32 %1170 to i64
  %1172 = insertelement <8 x i32> poison, i32 %1163, i64 0
  %1173 = shufflevector <8 x i32> %1172, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %130
1174:
  %1175 = phi i64 [ %125, %110 ], [ %224, %223 ], [ %227, %226 ], [ %125, %152 ]
  %1176 = icmp eq i64 %1156, 0
  br i1 %1176, label %556, label %228
1177:
  %1178 = phi i64 [ %2, %570 ], [ %604, %601 ], [ %607, %606 ]
  %1179 = shl nsw i64 %572, 2
  %1180 = add nsw i64 %1179, %1108
  store i64 %1180, ptr %1107, align 8
  store i64 0, ptr %18, align 8
  call fastcc void @6(ptr %18, i64 %1, i64 %1108, i64 0)
  %1181 = load i64, ptr %18, align 8
  %1182 = shl i64 %1181, 32
  %1183 = or i64 %1182, %1178
  br label %1184
1184:
  %1185 = phi i64 [ %1183, %1177 ], [ 0, %1097 ], [ 0, %1079 ]
  br label %2208
1186:
  %1187 = icmp eq i64 %39, 0
  %1188 = or i64 %4, %39
  %1189 = or i64 %1188, %35
  %1190 = icmp eq i64 %1189, 0
  br i1 %1190, label %1191, label %1717
1191:
  %1192 = shl nuw nsw i64 %2, 1
  %1193 = add nsw i64 %26, %1192
  %1194 = add nsw i64 %1193, 8
  %1195 = inttoptr i64 %1193 to ptr
  %1196 = load i32, ptr %1195, align 4
  %1197 = lshr i32 %1196, 1
  %1198 = zext nneg i32 %1197 to i64
  %1199 = add i64 %1, 48
  %1200 = inttoptr i64 %1199 to ptr
  %1201 = load i64, ptr %1200, align 8
  %1202 = lshr i32 %29, 1
  %1203 = icmp eq i32 %1202, 0
  br i1 %1203, label %1300, label %1204
1204:
  %1205 = zext nneg i32 %1202 to i64
  %1206 = add i64 %25, 8
  %1207 = icmp eq i32 %1197, 0
  %1208 = add nsw i64 %1, 36413952
  br label %1465
1209:
  %1210 = and i64 %1489, 3
  %1211 = icmp eq i64 %1210, 0
  br i1 %1211, label %1240, label %1212
1212:
  %1213 = and i32 %1488, 1
  %1214 = icmp ne i32 %1213, 0
  %1215 = and i64 %1489, 254
  %1216 = icmp samesign ult i64 %1215, 6
  %1217 = select i1 %1214, i1 true, i1 %1216
  br i1 %1217, label %1495, label %1218
1218:
  %1219 = add nsw i64 %1490, %1477
  %1220 = add i64 %1219, 4
  %1221 = inttoptr i64 %1220 to ptr
  %1222 = load i32, ptr %1221, align 4
  %1223 = zext i32 %1222 to i64
  %1224 = shl nuw nsw i64 %1223, 1
  %1225 = add nsw i64 %1224, %1490
  %1226 = add nsw i64 %1225, 8
  %1227 = inttoptr i64 %1225 to ptr
  %1228 = load i32, ptr %1227, align 4
  %1229 = lshr i32 %1228, 1
  %1230 = zext nneg i32 %1229 to i64
  %1231 = insertelement <8 x i32> poison, i32 %1488, i64 0
  %1232 = shufflevector <8 x i32> %1231, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %1261
1233:
  %1234 = add nsw i64 %1219, 8
  %1235 = shl i64 %1278, 2
  %1236 = add i64 %1234, %1235
  %1237 = inttoptr i64 %1236 to ptr
  %1238 = load i32, ptr %1237, align 4
  %1239 = zext i32 %1238 to i64
  br label %1280
1240:
  %1241 = xor i64 %1489, -7046029254386353131
  %1242 = zext i64 %1241 to i128
  %1243 = mul nuw i128 %1242, %1479
  %1244 = lshr i128 %1243, 64
  %1245 = xor i128 %1244, %1243
  %1246 = trunc i128 %1245 to i64
  %1247 = add i64 %1490, 464
  %1248 = inttoptr i64 %1247 to ptr
  %1249 = load i64, ptr %1248, align 8
  %1250 = add nsw i64 %1249, -16
  %1251 = and i64 %1250, %1246
  %1252 = add nsw i64 %1208, %1251
  %1253 = inttoptr i64 %1252 to ptr
  %1254 = load i64, ptr %1253, align 8
  %1255 = or disjoint i64 %1480, %1489
  %1256 = icmp eq i64 %1254, %1255
  br i1 %1256, label %1257, label %1283
1257:
  %1258 = add i64 %1252, 8
  %1259 = inttoptr i64 %1258 to ptr
  %1260 = load i64, ptr %1259, align 8
  br label %1280
1261:
  %1262 = phi i64 [ 0, %1218 ], [ %1275, %1274 ]
  %1263 = shl nsw i64 %1262, 2
  %1264 = add nsw i64 %1226, %1263
  %1265 = inttoptr i64 %1264 to ptr
  %1266 = load <8 x i32>, ptr %1265, align 4
  %1267 = icmp eq <8 x i32> %1266, %1232
  %1268 = bitcast <8 x i1> %1267 to i8
  %1269 = icmp eq i8 %1268, 0
  br i1 %1269, label %1274, label %1270
1270:
  %1271 = tail call i8 @llvm.cttz.i8(i8 %1268, i1 true)
  %1272 = zext nneg i8 %1271 to i64
  %1273 = or disjoint i64 %1262, %1272
  br label %1277
1274:
  %1275 = add nuw nsw i64 %1262, 8
  %1276 = icmp samesign ult i64 %1275, %1230
  br i1 %1276, label %1261, label %1277
1277:
  %1278 = phi i64 [ %1273, %1270 ], [ %1275, %1274 ]
  %1279 = icmp slt i64 %1278, %1230
  br i1 %1279, label %1233, label %1280
1280:
  %1281 = phi i64 [ %1489, %1277 ], [ %1260, %1257 ], [ %1239, %1233 ]
  %1282 = icmp eq i64 %1281, 0
  br i1 %1282, label %1283, label %1495
1283:
  store i64 0, ptr %10, align 8
  call fastcc void @10(ptr %10, i64 %1, i64 %1489, i64 %1475)
  %1284 = load i64, ptr %10, align 8
  br label %1495
1285:
  %1286 = phi i64 [ 0, %1465 ], [ %1505, %1495 ]
  %1287 = icmp eq i64 %1467, 0
  %1288 = icmp slt i64 %1286, %1466
  %1289 = select i1 %1287, i1 true, i1 %1288
  br i1 %1289, label %1290, label %1291
1290:
  store i64 %1201, ptr %1200, align 8
  br label %1291
1291:
  %1292 = phi i64 [ %1286, %1290 ], [ %1466, %1285 ]
  %1293 = icmp eq i64 %1286, %1292
  br i1 %1293, label %1294, label %1298
1294:
  %1295 = load i64, ptr %1200, align 8
  %1296 = inttoptr i64 %1295 to ptr
  store i32 %1474, ptr %1296, align 4
  %1297 = add nsw i64 %1295, 4
  store i64 %1297, ptr %1200, align 8
  br label %1298
1298:
  %1299 = icmp eq i64 %1468, %1205
  br i1 %1299, label %1300, label %1465
1300:
  store i64 0, ptr %11, align 8
  call fastcc void @6(ptr %11, i64 %1, i64 %1201, i64 0)
  %1301 = load i64, ptr %11, align 8
  %1302 = add i64 %1, 40
  %1303 = inttoptr i64 %1302 to ptr
  %1304 = load i64, ptr %1303, align 8
  %1305 = icmp eq i64 %1304, 0
  br i1 %1305, label %1306, label %1715
1306:
  %1307 = shl nsw i64 %1301, 1
  %1308 = load i64, ptr %24, align 8
  %1309 = add i64 %1307, 8
  %1310 = add i64 %1308, %1309
  %1311 = inttoptr i64 %1310 to ptr
  %1312 = load i32, ptr %1311, align 4
  %1313 = zext i32 %1312 to i64
  %1314 = add i64 %1308, 376
  %1315 = inttoptr i64 %1314 to ptr
  %1316 = load i64, ptr %1315, align 8
  %1317 = icmp eq i64 %1316, %1313
  br i1 %1317, label %1590, label %1507
1318:
  %1319 = icmp eq i64 %1606, %1600
  br i1 %1319, label %1712, label %1605
1320:
  %1321 = icmp eq i64 %1613, %1198
  br i1 %1321, label %1318, label %1611
1322:
  %1323 = load i64, ptr %1200, align 8
  %1324 = load i64, ptr %24, align 8
  %1325 = add nsw i64 %1324, %1307
  %1326 = inttoptr i64 %1325 to ptr
  %1327 = load i32, ptr %1326, align 4
  %1328 = lshr i32 %1327, 1
  %1329 = icmp eq i32 %1328, 0
  br i1 %1329, label %1363, label %1330
1330:
  %1331 = zext nneg i32 %1328 to i64
  %1332 = and i64 %2, 3
  %1333 = icmp eq i64 %1332, 0
  %1334 = and i64 %2, 1
  %1335 = icmp ne i64 %1334, 0
  %1336 = and i64 %2, 254
  %1337 = icmp samesign ult i64 %1336, 6
  %1338 = select i1 %1335, i1 true, i1 %1337
  %1339 = trunc nuw i64 %2 to i32
  %1340 = insertelement <8 x i32> poison, i32 %1339, i64 0
  %1341 = shufflevector <8 x i32> %1340, <8 x i32> poison, <8 x i32> zeroinitializer
  %1342 = xor i64 %2, -7046029254386353131
  %1343 = zext i64 %1342 to i128
  br label %1372
1344:
  store i64 %1323, ptr %1200, align 8
  br label %1345
1345:
  %1346 = phi i64 [ %1457, %1344 ], [ %1373, %1456 ]
  %1347 = icmp eq i64 %1457, %1346
  br i1 %1347, label %1348, label %1352
1348:
  %1349 = load i64, ptr %1200, align 8
  %1350 = inttoptr i64 %1349 to ptr
  store i32 %1381, ptr %1350, align 4
  %1351 = add nsw i64 %1349, 4
  store i64 %1351, ptr %1200, align 8
  br label %1352
1352:
  %1353 = icmp eq i64 %1375, %1331
  br i1 %1353, label %1354, label %1372
1354:
  %1355 = load i64, ptr %1200, align 8
  %1356 = load i64, ptr %24, align 8
  %1357 = add nsw i64 %1356, %1307
  %1358 = inttoptr i64 %1357 to ptr
  %1359 = load i32, ptr %1358, align 4
  %1360 = lshr i32 %1359, 1
  %1361 = zext nneg i32 %1360 to i64
  %1362 = shl nuw nsw i64 %1361, 2
  br label %1363
1363:
  %1364 = phi i64 [ %1362, %1354 ], [ 0, %1322 ]
  %1365 = phi i64 [ %1355, %1354 ], [ %1323, %1322 ]
  %1366 = phi i64 [ %1346, %1354 ], [ 0, %1322 ]
  %1367 = sub nsw i64 %1365, %1323
  %1368 = icmp eq i64 %1367, %1364
  br i1 %1368, label %1369, label %1370
1369:
  store i64 %1323, ptr %1200, align 8
  br label %1461
1370:
  store i64 0, ptr %7, align 8
  call fastcc void @6(ptr %7, i64 %1, i64 %1323, i64 0)
  %1371 = load i64, ptr %7, align 8
  br label %1461
1372:
  %1373 = phi i64 [ 0, %1330 ], [ %1346, %1352 ]
  %1374 = phi i64 [ 0, %1330 ], [ %1375, %1352 ]
  %1375 = add nuw nsw i64 %1374, 1
  %1376 = load i64, ptr %24, align 8
  %1377 = shl i64 %1374, 2
  %1378 = add i64 %1377, %1309
  %1379 = add i64 %1378, %1376
  %1380 = inttoptr i64 %1379 to ptr
  %1381 = load i32, ptr %1380, align 4
  %1382 = zext i32 %1381 to i64
  %1383 = add i64 %1376, 376
  %1384 = inttoptr i64 %1383 to ptr
  %1385 = load i64, ptr %1384, align 8
  %1386 = icmp eq i64 %1385, %1382
  br i1 %1386, label %1456, label %1387
1387:
  br i1 %1333, label %1410, label %1388
1388:
  br i1 %1338, label %1456, label %1389
1389:
  %1390 = shl nuw nsw i64 %1382, 1
  %1391 = add nsw i64 %1390, %1376
  %1392 = add i64 %1391, 4
  %1393 = inttoptr i64 %1392 to ptr
  %1394 = load i32, ptr %1393, align 4
  %1395 = zext i32 %1394 to i64
  %1396 = shl nuw nsw i64 %1395, 1
  %1397 = add nsw i64 %1396, %1376
  %1398 = add nsw i64 %1397, 8
  %1399 = inttoptr i64 %1397 to ptr
  %1400 = load i32, ptr %1399, align 4
  %1401 = lshr i32 %1400, 1
  %1402 = zext nneg i32 %1401 to i64
  br label %1432
1403:
  %1404 = add nsw i64 %1391, 8
  %1405 = shl i64 %1449, 2
  %1406 = add i64 %1404, %1405
  %1407 = inttoptr i64 %1406 to ptr
  %1408 = load i32, ptr %1407, align 4
  %1409 = zext i32 %1408 to i64
  br label %1451
1410:
  %1411 = xor i64 %1382, -2960836687051489901
  %1412 = zext i64 %1411 to i128
  %1413 = mul nuw i128 %1412, %1343
  %1414 = lshr i128 %1413, 64
  %1415 = xor i128 %1414, %1413
  %1416 = trunc i128 %1415 to i64
  %1417 = add i64 %1376, 464
  %1418 = inttoptr i64 %1417 to ptr
  %1419 = load i64, ptr %1418, align 8
  %1420 = add nsw i64 %1419, -16
  %1421 = and i64 %1420, %1416
  %1422 = add nsw i64 %1421, %1604
  %1423 = inttoptr i64 %1422 to ptr
  %1424 = load i64, ptr %1423, align 8
  %1425 = shl nuw i64 %1382, 32
  %1426 = or disjoint i64 %1425, %2
  %1427 = icmp eq i64 %1424, %1426
  br i1 %1427, label %1428, label %1454
1428:
  %1429 = add i64 %1422, 8
  %1430 = inttoptr i64 %1429 to ptr
  %1431 = load i64, ptr %1430, align 8
  br label %1451
1432:
  %1433 = phi i64 [ 0, %1389 ], [ %1446, %1445 ]
  %1434 = shl nsw i64 %1433, 2
  %1435 = add nsw i64 %1398, %1434
  %1436 = inttoptr i64 %1435 to ptr
  %1437 = load <8 x i32>, ptr %1436, align 4
  %1438 = icmp eq <8 x i32> %1437, %1341
  %1439 = bitcast <8 x i1> %1438 to i8
  %1440 = icmp eq i8 %1439, 0
  br i1 %1440, label %1445, label %1441
1441:
  %1442 = tail call i8 @llvm.cttz.i8(i8 %1439, i1 true)
  %1443 = zext nneg i8 %1442 to i64
  %1444 = or disjoint i64 %1433, %1443
  br label %1448
1445:
  %1446 = add nuw nsw i64 %1433, 8
  %1447 = icmp samesign ult i64 %1446, %1402
  br i1 %1447, label %1432, label %1448
1448:
  %1449 = phi i64 [ %1444, %1441 ], [ %1446, %1445 ]
  %1450 = icmp slt i64 %1449, %1402
  br i1 %1450, label %1403, label %1451
1451:
  %1452 = phi i64 [ %2, %1448 ], [ %1431, %1428 ], [ %1409, %1403 ]
  %1453 = icmp eq i64 %1452, 0
  br i1 %1453, label %1454, label %1456
1454:
  store i64 0, ptr %6, align 8
  call fastcc void @10(ptr %6, i64 %1, i64 %2, i64 %1382)
  %1455 = load i64, ptr %6, align 8
  br label %1456
1456:
  %1457 = phi i64 [ %2, %1372 ], [ %1452, %1451 ], [ %1455, %1454 ], [ %2, %1388 ]
  %1458 = icmp eq i64 %1374, 0
  %1459 = icmp slt i64 %1457, %1373
  %1460 = select i1 %1458, i1 true, i1 %1459
  br i1 %1460, label %1344, label %1345
1461:
  %1462 = phi i64 [ %1371, %1370 ], [ %1301, %1369 ]
  %1463 = shl i64 %1462, 32
  %1464 = or i64 %1463, %1366
  br label %1715
1465:
  %1466 = phi i64 [ 0, %1204 ], [ %1292, %1298 ]
  %1467 = phi i64 [ 0, %1204 ], [ %1468, %1298 ]
  %1468 = add nuw nsw i64 %1467, 1
  %1469 = load i64, ptr %24, align 8
  %1470 = shl i64 %1467, 2
  %1471 = add i64 %1206, %1470
  %1472 = add i64 %1471, %1469
  %1473 = inttoptr i64 %1472 to ptr
  %1474 = load i32, ptr %1473, align 4
  %1475 = zext i32 %1474 to i64
  br i1 %1207, label %1285, label %1476
1476:
  %1477 = shl nuw nsw i64 %1475, 1
  %1478 = xor i64 %1475, -2960836687051489901
  %1479 = zext i64 %1478 to i128
  %1480 = shl nuw i64 %1475, 32
  br label %1481
1481:
  %1482 = phi i64 [ 0, %1476 ], [ %1505, %1495 ]
  %1483 = phi i64 [ 0, %1476 ], [ %1484, %1495 ]
  %1484 = add nuw nsw i64 %1483, 1
  %1485 = shl i64 %1483, 2
  %1486 = add i64 %1485, %1194
  %1487 = inttoptr i64 %1486 to ptr
  %1488 = load i32, ptr %1487, align 4
  %1489 = zext i32 %1488 to i64
  %1490 = load i64, ptr %24, align 8
  %1491 = add i64 %1490, 376
  %1492 = inttoptr i64 %1491 to ptr
  %1493 = load i64, ptr %1492, align 8
  %1494 = icmp eq i64 %1493, %1475
  br i1 %1494, label %1495, label %1209
1495:
  %1496 = phi i64 [ %1489, %1481 ], [ %1281, %1280 ], [ %1284, %1283 ], [ %1489, %1212 ]
  %1497 = lshr i64 %1496, 32
  %1498 = xor i64 %1497, %1496
  %1499 = mul i64 %1498, -2960836687051489901
  %1500 = lshr i64 %1499, 32
  %1501 = xor i64 %1500, %1499
  %1502 = mul i64 %1501, -2960836687051489901
  %1503 = lshr i64 %1502, 32
  %1504 = xor i64 %1503, %1502
  %1505 = add nsw i64 %1504, %1482
  %1506 = icmp eq i64 %1484, %1198
  br i1 %1506, label %1285, label %1481
1507:
  %1508 = and i64 %2, 3
  %1509 = icmp eq i64 %1508, 0
  br i1 %1509, label %1540, label %1510
1510:
  %1511 = and i64 %2, 1
  %1512 = icmp ne i64 %1511, 0
  %1513 = and i64 %2, 254
  %1514 = icmp samesign ult i64 %1513, 6
  %1515 = select i1 %1512, i1 true, i1 %1514
  br i1 %1515, label %1590, label %1516
1516:
  %1517 = shl nuw nsw i64 %1313, 1
  %1518 = add nsw i64 %1517, %1308
  %1519 = add i64 %1518, 4
  %1520 = inttoptr i64 %1519 to ptr
  %1521 = load i32, ptr %1520, align 4
  %1522 = zext i32 %1521 to i64
  %1523 = shl nuw nsw i64 %1522, 1
  %1524 = add nsw i64 %1523, %1308
  %1525 = add nsw i64 %1524, 8
  %1526 = inttoptr i64 %1524 to ptr
  %1527 = load i32, ptr %1526, align 4
  %1528 = lshr i32 %1527, 1
  %1529 = zext nneg i32 %1528 to i64
  %1530 = trunc nuw i64 %2 to i32
  %1531 = insertelement <8 x i32> poison, i32 %1530, i64 0
  %1532 = shufflevector <8 x i32> %1531, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %1565
1533:
  %1534 = add nsw i64 %1518, 8
  %1535 = shl i64 %1582, 2
  %1536 = add i64 %1534, %1535
  %1537 = inttoptr i64 %1536 to ptr
  %1538 = load i32, ptr %1537, align 4
  %1539 = zext i32 %1538 to i64
  br label %1584
1540:
  %1541 = xor i64 %2, -7046029254386353131
  %1542 = xor i64 %1313, -2960836687051489901
  %1543 = zext i64 %1541 to i128
  %1544 = zext i64 %1542 to i128
  %1545 = mul nuw i128 %1544, %1543
  %1546 = lshr i128 %1545, 64
  %1547 = xor i128 %1546, %1545
  %1548 = trunc i128 %1547 to i64
  %1549 = add i64 %1308, 464
  %1550 = inttoptr i64 %1549 to ptr
  %1551 = load i64, ptr %1550, align 8
  %1552 = add nsw i64 %1, 36413952
  %1553 = add nsw i64 %1551, -16
  %1554 = and i64 %1553, %1548
  %1555 = add nsw i64 %1552, %1554
  %1556 = inttoptr i64 %1555 to ptr
  %1557 = load i64, ptr %1556, align 8
  %1558 = shl nuw i64 %1313, 32
  %1559 = or disjoint i64 %1558, %2
  %1560 = icmp eq i64 %1557, %1559
  br i1 %1560, label %1561, label %1587
1561:
  %1562 = add i64 %1555, 8
  %1563 = inttoptr i64 %1562 to ptr
  %1564 = load i64, ptr %1563, align 8
  br label %1584
1565:
  %1566 = phi i64 [ 0, %1516 ], [ %1579, %1578 ]
  %1567 = shl nsw i64 %1566, 2
  %1568 = add nsw i64 %1525, %1567
  %1569 = inttoptr i64 %1568 to ptr
  %1570 = load <8 x i32>, ptr %1569, align 4
  %1571 = icmp eq <8 x i32> %1570, %1532
  %1572 = bitcast <8 x i1> %1571 to i8
  %1573 = icmp eq i8 %1572, 0
  br i1 %1573, label %1578, label %1574
1574:
  %1575 = tail call i8 @llvm.cttz.i8(i8 %1572, i1 true)
  %1576 = zext nneg i8 %1575 to i64
  %1577 = or disjoint i64 %1566, %1576
  br label %1581
1578:
  %1579 = add nuw nsw i64 %1566, 8
  %1580 = icmp samesign ult i64 %1579, %1529
  br i1 %1580, label %1565, label %1581
1581:
  %1582 = phi i64 [ %1577, %1574 ], [ %1579, %1578 ]
  %1583 = icmp slt i64 %1582, %1529
  br i1 %1583, label %1533, label %1584
1584:
  %1585 = phi i64 [ %2, %1581 ], [ %1564, %1561 ], [ %1539, %1533 ]
  %1586 = icmp eq i64 %1585, 0
  br i1 %1586, label %1587, label %1590
1587:
  store i64 0, ptr %9, align 8
  call fastcc void @10(ptr %9, i64 %1, i64 %2, i64 %1313)
  %1588 = load i64, ptr %9, align 8
  %1589 = load i64, ptr %24, align 8
  br label %1590
1590:
  %1591 = phi i64 [ %1308, %1306 ], [ %1308, %1584 ], [ %1589, %1587 ], [ %1308, %1510 ]
  %1592 = phi i64 [ %2, %1306 ], [ %1585, %1584 ], [ %1588, %1587 ], [ %2, %1510 ]
  %1593 = add nsw i64 %1591, %1307
  %1594 = inttoptr i64 %1593 to ptr
  %1595 = load i32, ptr %1594, align 4
  %1596 = lshr i32 %1595, 1
  %1597 = zext nneg i32 %1596 to i64
  %1598 = add nsw i64 %1597, -1
  %1599 = icmp ult i32 %1595, 4
  %1600 = select i1 %1599, i64 0, i64 %1598
  %1601 = icmp sgt i64 %1600, 0
  br i1 %1601, label %1602, label %1712
1602:
  %1603 = icmp eq i32 %1197, 0
  %1604 = add nsw i64 %1, 36413952
  br label %1605
1605:
  %1606 = phi i64 [ 1, %1602 ], [ %1607, %1318 ]
  %1607 = add nuw nsw i64 %1606, 1
  br i1 %1603, label %1318, label %1608
1608:
  %1609 = shl i64 %1606, 2
  %1610 = add i64 %1609, %1309
  br label %1611
1611:
  %1612 = phi i64 [ 0, %1608 ], [ %1613, %1320 ]
  %1613 = add nuw nsw i64 %1612, 1
  %1614 = shl i64 %1612, 2
  %1615 = add i64 %1614, %1194
  %1616 = inttoptr i64 %1615 to ptr
  %1617 = load i32, ptr %1616, align 4
  %1618 = zext i32 %1617 to i64
  %1619 = load i64, ptr %24, align 8
  %1620 = add i64 %1610, %1619
  %1621 = inttoptr i64 %1620 to ptr
  %1622 = load i32, ptr %1621, align 4
  %1623 = zext i32 %1622 to i64
  %1624 = add i64 %1619, 376
  %1625 = inttoptr i64 %1624 to ptr
  %1626 = load i64, ptr %1625, align 8
  %1627 = icmp eq i64 %1626, %1623
  br i1 %1627, label %1708, label %1628
1628:
  %1629 = and i64 %1618, 3
  %1630 = icmp eq i64 %1629, 0
  br i1 %1630, label %1660, label %1631
1631:
  %1632 = and i32 %1617, 1
  %1633 = icmp ne i32 %1632, 0
  %1634 = and i64 %1618, 254
  %1635 = icmp samesign ult i64 %1634, 6
  %1636 = select i1 %1633, i1 true, i1 %1635
  br i1 %1636, label %1708, label %1637
1637:
  %1638 = shl nuw nsw i64 %1623, 1
  %1639 = add nsw i64 %1638, %1619
  %1640 = add i64 %1639, 4
  %1641 = inttoptr i64 %1640 to ptr
  %1642 = load i32, ptr %1641, align 4
  %1643 = zext i32 %1642 to i64
  %1644 = shl nuw nsw i64 %1643, 1
  %1645 = add nsw i64 %1644, %1619
  %1646 = add nsw i64 %1645, 8
  %1647 = inttoptr i64 %1645 to ptr
  %1648 = load i32, ptr %1647, align 4
  %1649 = lshr i32 %1648, 1
  %1650 = zext nneg i32 %1649 to i64
  %1651 = insertelement <8 x i32> poison, i32 %1617, i64 0
  %1652 = shufflevector <8 x i32> %1651, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %1684
1653:
  %1654 = add nsw i64 %1639, 8
  %1655 = shl i64 %1701, 2
  %1656 = add i64 %1654, %1655
  %1657 = inttoptr i64 %1656 to ptr
  %1658 = load i32, ptr %1657, align 4
  %1659 = zext i32 %1658 to i64
  br label %1703
1660:
  %1661 = xor i64 %1618, -7046029254386353131
  %1662 = xor i64 %1623, -2960836687051489901
  %1663 = zext i64 %1661 to i128
  %1664 = zext i64 %1662 to i128
  %1665 = mul nuw i128 %1664, %1663
  %1666 = lshr i128 %1665, 64
  %1667 = xor i128 %1666, %1665
  %1668 = trunc i128 %1667 to i64
  %1669 = add i64 %1619, 464
  %1670 = inttoptr i64 %1669 to ptr
  %1671 = load i64, ptr %1670, align 8
  %1672 = add nsw i64 %1671, -16
  %1673 = and i64 %1672, %1668
  %1674 = add nsw i64 %1673, %1604
  %1675 = inttoptr i64 %1674 to ptr
  %1676 = load i64, ptr %1675, align 8
  %1677 = shl nuw i64 %1623, 32
  %1678 = or disjoint i64 %1677, %1618
  %1679 = icmp eq i64 %1676, %1678
  br i1 %1679, label %1680, label %1706
1680:
  %1681 = add i64 %1674, 8
  %1682 = inttoptr i64 %1681 to ptr
  %1683 = load i64, ptr %1682, align 8
  br label %1703
1684:
  %1685 = phi i64 [ 0, %1637 ], [ %1698, %1697 ]
  %1686 = shl nsw i64 %1685, 2
  %1687 = add nsw i64 %1646, %1686
  %1688 = inttoptr i64 %1687 to ptr
  %1689 = load <8 x i32>, ptr %1688, align 4
  %1690 = icmp eq <8 x i32> %1689, %1652
  %1691 = bitcast <8 x i1> %1690 to i8
  %1692 = icmp eq i8 %1691, 0
  br i1 %1692, label %1697, label %1693
1693:
  %1694 = tail call i8 @llvm.cttz.i8(i8 %1691, i1 true)
  %1695 = zext nneg i8 %1694 to i64
  %1696 = or disjoint i64 %1685, %1695
  br label %1700
1697:
  %1698 = add nuw nsw i64 %1685, 8
  %1699 = icmp samesign ult i64 %1698, %1650
  br i1 %1699, label %1684, label %1700
1700:
  %1701 = phi i64 [ %1696, %1693 ], [ %1698, %1697 ]
  %1702 = icmp slt i64 %1701, %1650
  br i1 %1702, label %1653, label %1703
1703:
  %1704 = phi i64 [ %1618, %1700 ], [ %1683, %1680 ], [ %1659, %1653 ]
  %1705 = icmp eq i64 %1704, 0
  br i1 %1705, label %1706, label %1708
1706:
  store i64 0, ptr %8, align 8
  call fastcc void @10(ptr %8, i64 %1, i64 %1618, i64 %1623)
  %1707 = load i64, ptr %8, align 8
  br label %1708
1708:
  %1709 = phi i64 [ %1618, %1611 ], [ %1704, %1703 ], [ %1707, %1706 ], [ %1618, %1631 ]
  store i64 0, ptr %12, align 8
  call fastcc void @11(ptr %12, i64 %1, i64 %1592, i64 %1709)
  %1710 = load i64, ptr %12, align 8
  %1711 = icmp slt i64 %1710, 0
  br i1 %1711, label %1322, label %1320
1712:
  %1713 = shl i64 %1301, 32
  %1714 = or i64 %1592, %1713
  br label %1715
1715:
  %1716 = phi i64 [ %1714, %1712 ], [ %1464, %1461 ], [ 0, %1300 ]
  br label %2208
1717:
  %1718 = phi i1 [ false, %41 ], [ %1187, %1186 ], [ false, %48 ]
  %1719 = and i64 %2, 3
  %1720 = icmp eq i64 %1719, 0
  br i1 %1720, label %1721, label %1739
1721:
  %1722 = shl nuw nsw i64 %2, 1
  %1723 = add nsw i64 %26, %1722
  %1724 = inttoptr i64 %1723 to ptr
  %1725 = load i32, ptr %1724, align 4
  %1726 = icmp ult i32 %1725, 10
  br i1 %1726, label %1739, label %1727
1727:
  %1728 = and i32 %1725, 1
  %1729 = icmp eq i32 %1728, 0
  %1730 = or i1 %40, %1729
  br i1 %1730, label %1731, label %1739
1731:
  br i1 %1718, label %1732, label %2305
1732:
  %1733 = phi i64 [ %2309, %2305 ], [ %2, %1731 ]
  call fastcc void @9(ptr %22, i64 %1, i64 %1733, i64 %3, i64 %4)
  %1734 = load i64, ptr %22, align 8
  %1735 = load i64, ptr %24, align 8
  %1736 = shl nsw i64 %1734, 1
  %1737 = add nsw i64 %1735, %1736
  %1738 = inttoptr i64 %1737 to ptr
  br label %1739
1739:
  %1740 = phi ptr [ %28, %1727 ], [ %28, %1717 ], [ %1738, %1732 ], [ %28, %1721 ]
  %1741 = phi i64 [ %25, %1727 ], [ %25, %1717 ], [ %1736, %1732 ], [ %25, %1721 ]
  %1742 = phi i64 [ %3, %1727 ], [ %3, %1717 ], [ %1734, %1732 ], [ %3, %1721 ]
  store i64 0, ptr %20, align 8
  %1743 = add i64 %1, 48
  %1744 = inttoptr i64 %1743 to ptr
  %1745 = load i64, ptr %1744, align 8
  %1746 = load i32, ptr %1740, align 4
  %1747 = lshr i32 %1746, 1
  %1748 = icmp eq i32 %1747, 0
  br i1 %1748, label %2108, label %1749
1749:
  %1750 = zext nneg i32 %1747 to i64
  %1751 = add i64 %1741, 8
  %1752 = and i64 %2, 1
  %1753 = icmp ne i64 %1752, 0
  %1754 = and i64 %2, 254
  %1755 = icmp samesign ult i64 %1754, 6
  %1756 = select i1 %1753, i1 true, i1 %1755
  %1757 = trunc nuw i64 %2 to i32
  %1758 = insertelement <8 x i32> poison, i32 %1757, i64 0
  %1759 = shufflevector <8 x i32> %1758, <8 x i32> poison, <8 x i32> zeroinitializer
  %1760 = xor i64 %2, -7046029254386353131
  %1761 = zext i64 %1760 to i128
  %1762 = add nsw i64 %1, 36413952
  %1763 = add i64 %1, 40
  %1764 = inttoptr i64 %1763 to ptr
  br label %2121
1765:
  br i1 %36, label %2091, label %1766
1766:
  %1767 = load i64, ptr %1764, align 8
  %1768 = icmp eq i64 %2206, %2122
  br i1 %1768, label %2087, label %1769
1769:
  %1770 = phi i64 [ %1982, %2020 ], [ %1767, %1766 ]
  %1771 = phi i64 [ %2024, %2020 ], [ %2122, %1766 ]
  %1772 = phi i64 [ %2023, %2020 ], [ %2206, %1766 ]
  %1773 = and i64 %1771, 1
  %1774 = and i64 %1773, %1772
  %1775 = icmp eq i64 %1774, 0
  br i1 %1775, label %1782, label %1776
1776:
  %1777 = shl i64 %1772, 32
  %1778 = ashr i64 %1777, 33
  %1779 = shl i64 %1771, 32
  %1780 = ashr i64 %1779, 33
  %1781 = sub nsw i64 %1778, %1780
  br label %2088
1782:
  %1783 = and i64 %1772, 1
  %1784 = icmp ne i64 %1783, 0
  %1785 = and i64 %1772, 255
  %1786 = icmp eq i64 %1785, 10
  %1787 = or i1 %1784, %1786
  %1788 = and i64 %1772, 2
  %1789 = icmp eq i64 %1788, 0
  %1790 = select i1 %1789, i64 4, i64 255
  %1791 = and i64 %1790, %1772
  %1792 = select i1 %1787, i64 1, i64 %1791
  %1793 = icmp ne i64 %1773, 0
  %1794 = and i64 %1771, 255
  %1795 = icmp eq i64 %1794, 10
  %1796 = or i1 %1793, %1795
  %1797 = and i64 %1771, 2
  %1798 = icmp eq i64 %1797, 0
  %1799 = select i1 %1798, i64 4, i64 255
  %1800 = and i64 %1799, %1771
  %1801 = select i1 %1796, i64 1, i64 %1800
  %1802 = icmp ne i64 %1792, %1801
  %1803 = icmp eq i64 %1792, 1
  %1804 = or i1 %1802, %1803
  br i1 %1804, label %1805, label %1856
1805:
  %1806 = icmp eq i64 %1792, %1801
  %1807 = icmp eq i64 %1792, 14
  %1808 = or i1 %1806, %1807
  %1809 = icmp eq i64 %1801, 14
  %1810 = or i1 %1809, %1808
  br i1 %1810, label %1813, label %1811
1811:
  %1812 = or i64 %1770, 1
  store i64 %1812, ptr %1764, align 8
  br label %1813
1813:
  %1814 = phi i64 [ %1770, %1805 ], [ %1812, %1811 ]
  br i1 %1803, label %1820, label %1815
1815:
  %1816 = icmp samesign ult i64 %1792, 7
  br i1 %1816, label %1817, label %1820
1817:
  %1818 = getelementptr inbounds nuw i64, ptr @0, i64 %1792
  %1819 = load i64, ptr %1818, align 8
  br label %1820
1820:
  %1821 = phi i64 [ %1819, %1817 ], [ 2, %1813 ], [ 0, %1815 ]
  %1822 = icmp eq i64 %1801, 1
  br i1 %1822, label %2030, label %2025
1823:
  br i1 %1803, label %1829, label %1824
1824:
  %1825 = icmp samesign ult i64 %1792, 7
  br i1 %1825, label %1826, label %1829
1826:
  %1827 = getelementptr inbounds nuw i64, ptr @0, i64 %1792
  %1828 = load i64, ptr %1827, align 8
  br label %1829
1829:
  %1830 = phi i64 [ %1828, %1826 ], [ 2, %1823 ], [ 0, %1824 ]
  br i1 %1822, label %2038, label %2033
1831:
  br i1 %1803, label %1853, label %1856
1832:
  %1833 = shl i64 %1772, 32
  %1834 = ashr i64 %1833, 33
  br label %1854
1835:
  %1836 = ashr i64 %1772, 32
  %1837 = icmp eq i64 %1836, 0
  br i1 %1837, label %1838, label %1854
1838:
  %1839 = load i64, ptr %24, align 8
  %1840 = add i64 %1839, 200
  %1841 = inttoptr i64 %1840 to ptr
  %1842 = load i64, ptr %1841, align 8
  %1843 = lshr i64 %1772, 8
  %1844 = xor i64 %1843, -1
  %1845 = shl nsw i64 %1844, 3
  %1846 = add i64 %1842, %1845
  %1847 = inttoptr i64 %1846 to ptr
  %1848 = load i64, ptr %1847, align 8
  %1849 = add nsw i64 %1848, 40
  %1850 = inttoptr i64 %1849 to ptr
  %1851 = load i32, ptr %1850, align 4
  %1852 = sext i32 %1851 to i64
  br label %1854
1853:
  br i1 %1784, label %1832, label %1835
1854:
  %1855 = phi i64 [ %1834, %1832 ], [ %1852, %1838 ], [ %1836, %1835 ]
  br i1 %1793, label %2041, label %2044
1856:
  %1857 = phi i64 [ %1814, %1831 ], [ %1770, %1782 ]
  br i1 %1789, label %1860, label %1858
1858:
  %1859 = sub nsw i64 %1772, %1771
  br label %2088
1860:
  %1861 = icmp eq i64 %1792, 4
  %1862 = load i64, ptr %24, align 8
  %1863 = shl nsw i64 %1772, 1
  br i1 %1861, label %1866, label %1864
1864:
  %1865 = shl nsw i64 %1771, 1
  br label %1979
1866:
  %1867 = add i64 %1862, 4
  %1868 = add i64 %1867, %1863
  %1869 = inttoptr i64 %1868 to ptr
  %1870 = load i32, ptr %1869, align 4
  %1871 = shl nsw i64 %1771, 1
  %1872 = add i64 %1867, %1871
  %1873 = inttoptr i64 %1872 to ptr
  %1874 = load i32, ptr %1873, align 4
  %1875 = icmp eq i32 %1870, %1874
  br i1 %1875, label %1979, label %1876
1876:
  %1877 = add nsw i64 %1862, %1863
  %1878 = add i64 %1877, 4
  %1879 = inttoptr i64 %1878 to ptr
  %1880 = load i32, ptr %1879, align 4
  %1881 = zext i32 %1880 to i64
  %1882 = shl nuw nsw i64 %1881, 1
  %1883 = add nsw i64 %1882, %1862
  %1884 = add i64 %1883, 4
  %1885 = inttoptr i64 %1884 to ptr
  %1886 = load i32, ptr %1885, align 4
  %1887 = add nsw i64 %1862, %1871
  %1888 = add i64 %1887, 4
  %1889 = inttoptr i64 %1888 to ptr
  %1890 = load i32, ptr %1889, align 4
  %1891 = zext i32 %1890 to i64
  %1892 = shl nuw nsw i64 %1891, 1
  %1893 = add nsw i64 %1892, %1862
  %1894 = add i64 %1893, 4
  %1895 = inttoptr i64 %1894 to ptr
  %1896 = load i32, ptr %1895, align 4
  %1897 = icmp eq i32 %1896, 6
  %1898 = icmp eq i32 %1886, 6
  %1899 = and i1 %1898, %1897
  br i1 %1899, label %1979, label %1900
1900:
  %1901 = inttoptr i64 %1893 to ptr
  %1902 = load i32, ptr %1901, align 4
  %1903 = icmp ult i32 %1902, 2
  br i1 %1903, label %1938, label %1904
1904:
  %1905 = and i64 %1772, 5
  %1906 = icmp eq i64 %1905, 4
  br i1 %1906, label %1907, label %1921
1907:
  %1908 = inttoptr i64 %1877 to ptr
  %1909 = load i32, ptr %1908, align 4
  %1910 = and i32 %1909, 1
  %1911 = icmp eq i32 %1910, 0
  br i1 %1911, label %1921, label %1912
1912:
  %1913 = xor i32 %1909, %1902
  %1914 = icmp ult i32 %1913, 2
  br i1 %1914, label %1915, label %1938
1915:
  %1916 = add nsw i64 %1893, 8
  %1917 = inttoptr i64 %1916 to ptr
  %1918 = load i32, ptr %1917, align 4
  %1919 = and i32 %1918, 1
  %1920 = icmp eq i32 %1919, 0
  br i1 %1920, label %1976, label %1938
1921:
  %1922 = add nsw i64 %1883, 8
  %1923 = inttoptr i64 %1922 to ptr
  %1924 = load i32, ptr %1923, align 4
  %1925 = zext i32 %1924 to i64
  %1926 = and i32 %1924, 1
  %1927 = icmp ne i32 %1926, 0
  %1928 = and i64 %1925, 255
  %1929 = icmp eq i64 %1928, 10
  %1930 = or i1 %1927, %1929
  br i1 %1930, label %1938, label %1931
1931:
  %1932 = and i32 %1924, 2
  %1933 = icmp eq i32 %1932, 0
  %1934 = select i1 %1933, i64 4, i64 254
  %1935 = and i64 %1934, %1925
  %1936 = icmp ne i64 %1935, 6
  %1937 = or i1 %1936, %1897
  br i1 %1937, label %1938, label %1976
1938:
  %1939 = inttoptr i64 %1883 to ptr
  %1940 = load i32, ptr %1939, align 4
  %1941 = icmp ult i32 %1940, 2
  br i1 %1941, label %1979, label %1942
1942:
  %1943 = and i64 %1771, 7
  %1944 = icmp eq i64 %1943, 4
  br i1 %1944, label %1945, label %1959
1945:
  %1946 = inttoptr i64 %1887 to ptr
  %1947 = load i32, ptr %1946, align 4
  %1948 = and i32 %1947, 1
  %1949 = icmp eq i32 %1948, 0
  br i1 %1949, label %1959, label %1950
1950:
  %1951 = xor i32 %1947, %1940
  %1952 = icmp ult i32 %1951, 2
  br i1 %1952, label %1953, label %1979
1953:
  %1954 = add nsw i64 %1883, 8
  %1955 = inttoptr i64 %1954 to ptr
  %1956 = load i32, ptr %1955, align 4
  %1957 = and i32 %1956, 1
  %1958 = icmp eq i32 %1957, 0
  br i1 %1958, label %1976, label %1979
1959:
  %1960 = add nsw i64 %1893, 8
  %1961 = inttoptr i64 %1960 to ptr
  %1962 = load i32, ptr %1961, align 4
  %1963 = zext i32 %1962 to i64
  %1964 = and i32 %1962, 1
  %1965 = icmp ne i32 %1964, 0
  %1966 = and i64 %1963, 255
  %1967 = icmp eq i64 %1966, 10
  %1968 = or i1 %1965, %1967
  br i1 %1968, label %1979, label %1969
1969:
  %1970 = and i32 %1962, 2
  %1971 = icmp eq i32 %1970, 0
  %1972 = select i1 %1971, i64 4, i64 254
  %1973 = and i64 %1972, %1963
  %1974 = icmp eq i64 %1973, 6
  br i1 %1974, label %1975, label %1979
1975:
  br i1 %1898, label %1979, label %1976
1976:
  %1977 = or i64 %1857, 1
  store i64 %1977, ptr %1764, align 8
  %1978 = load i64, ptr %24, align 8
  br label %1979
1979:
  %1980 = phi i64 [ %1865, %1864 ], [ %1871, %1959 ], [ %1871, %1969 ], [ %1871, %1938 ], [ %1871, %1950 ], [ %1871, %1876 ], [ %1871, %1975 ], [ %1871, %1976 ], [ %1871, %1866 ], [ %1871, %1953 ]
  %1981 = phi i64 [ %1862, %1864 ], [ %1862, %1959 ], [ %1862, %1969 ], [ %1862, %1938 ], [ %1862, %1950 ], [ %1862, %1876 ], [ %1862, %1975 ], [ %1978, %1976 ], [ %1862, %1866 ], [ %1862, %1953 ]
  %1982 = phi i64 [ %1857, %1864 ], [ %1857, %1959 ], [ %1857, %1969 ], [ %1857, %1938 ], [ %1857, %1950 ], [ %1857, %1876 ], [ %1857, %1975 ], [ %1977, %1976 ], [ %1857, %1866 ], [ %1857, %1953 ]
  %1983 = phi i1 [ false, %1864 ], [ true, %1959 ], [ true, %1969 ], [ true, %1938 ], [ true, %1950 ], [ true, %1876 ], [ true, %1975 ], [ true, %1976 ], [ false, %1866 ], [ true, %1953 ]
  %1984 = add nsw i64 %1981, %1863
  %1985 = inttoptr i64 %1984 to ptr
  %1986 = load i32, ptr %1985, align 4
  %1987 = lshr i32 %1986, 1
  %1988 = zext nneg i32 %1987 to i64
  %1989 = add nsw i64 %1981, %1980
  %1990 = inttoptr i64 %1989 to ptr
  %1991 = load i32, ptr %1990, align 4
  %1992 = lshr i32 %1991, 1
  %1993 = icmp eq i32 %1987, %1992
  br i1 %1993, label %1997, label %1994
1994:
  %1995 = zext nneg i32 %1992 to i64
  %1996 = sub nsw i64 %1988, %1995
  br label %2088
1997:
  br i1 %1983, label %1998, label %2006
1998:
  %1999 = add i64 %1984, 4
  %2000 = inttoptr i64 %1999 to ptr
  %2001 = load i32, ptr %2000, align 4
  %2002 = add i64 %1989, 4
  %2003 = inttoptr i64 %2002 to ptr
  %2004 = load i32, ptr %2003, align 4
  %2005 = icmp eq i32 %2001, %2004
  br i1 %2005, label %2087, label %2020
2006:
  %2007 = add nsw i64 %1984, 8
  %2008 = add nsw i64 %1989, 8
  br label %2065
2009:
  %2010 = sub nsw i64 %1772, %1771
  br label %2088
2011:
  %2012 = shl i64 %2085, 2
  %2013 = add i64 %2012, %2007
  %2014 = inttoptr i64 %2013 to ptr
  %2015 = load i32, ptr %2014, align 4
  %2016 = add i64 %2012, %2008
  %2017 = inttoptr i64 %2016 to ptr
  %2018 = load i32, ptr %2017, align 4
  %2019 = icmp eq i32 %2015, %2018
  br i1 %2019, label %2087, label %2020
2020:
  %2021 = phi i32 [ %2018, %2011 ], [ %2004, %1998 ]
  %2022 = phi i32 [ %2015, %2011 ], [ %2001, %1998 ]
  %2023 = zext i32 %2022 to i64
  %2024 = zext i32 %2021 to i64
  br label %1769
2025:
  %2026 = icmp samesign ult i64 %1801, 7
  br i1 %2026, label %2027, label %2030
2027:
  %2028 = getelementptr inbounds nuw i64, ptr @0, i64 %1801
  %2029 = load i64, ptr %2028, align 8
  br label %2030
2030:
  %2031 = phi i64 [ %2029, %2027 ], [ 2, %1820 ], [ 0, %2025 ]
  %2032 = icmp eq i64 %1821, %2031
  br i1 %2032, label %1831, label %1823
2033:
  %2034 = icmp samesign ult i64 %1801, 7
  br i1 %2034, label %2035, label %2038
2035:
  %2036 = getelementptr inbounds nuw i64, ptr @1, i64 %1801
  %2037 = load i64, ptr %2036, align 8
  br label %2038
2038:
  %2039 = phi i64 [ %2037, %2035 ], [ -2, %1829 ], [ 0, %2033 ]
  %2040 = add nsw i64 %2039, %1830
  br label %2088
2041:
  %2042 = shl i64 %1771, 32
  %2043 = ashr i64 %2042, 33
  br label %2062
2044:
  %2045 = ashr i64 %1771, 32
  %2046 = icmp eq i64 %2045, 0
  br i1 %2046, label %2047, label %2062
2047:
  %2048 = load i64, ptr %24, align 8
  %2049 = add i64 %2048, 200
  %2050 = inttoptr i64 %2049 to ptr
  %2051 = load i64, ptr %2050, align 8
  %2052 = lshr i64 %1771, 8
  %2053 = xor i64 %2052, -1
  %2054 = shl nsw i64 %2053, 3
  %2055 = add i64 %2051, %2054
  %2056 = inttoptr i64 %2055 to ptr
  %2057 = load i64, ptr %2056, align 8
  %2058 = add nsw i64 %2057, 40
  %2059 = inttoptr i64 %2058 to ptr
  %2060 = load i32, ptr %2059, align 4
  %2061 = sext i32 %2060 to i64
  br label %2062
2062:
  %2063 = phi i64 [ %2043, %2041 ], [ %2061, %2047 ], [ %2045, %2044 ]
  %2064 = sub nsw i64 %1855, %2063
  br label %2088
2065:
  %2066 = phi i64 [ 0, %2006 ], [ %2082, %2081 ]
  %2067 = shl nsw i64 %2066, 2
  %2068 = add nsw i64 %2067, %2007
  %2069 = add nsw i64 %2067, %2008
  %2070 = inttoptr i64 %2068 to ptr
  %2071 = load <8 x i32>, ptr %2070, align 4
  %2072 = inttoptr i64 %2069 to ptr
  %2073 = load <8 x i32>, ptr %2072, align 4
  %2074 = icmp ne <8 x i32> %2071, %2073
  %2075 = bitcast <8 x i1> %2074 to i8
  %2076 = icmp eq i8 %2075, 0
  br i1 %2076, label %2081, label %2077
2077:
  %2078 = tail call i8 @llvm.cttz.i8(i8 %2075, i1 true)
  %2079 = zext nneg i8 %2078 to i64
  %2080 = or disjoint i64 %2066, %2079
  br label %2084
2081:
  %2082 = add nuw nsw i64 %2066, 8
  %2083 = icmp samesign ult i64 %2082, %1988
  br i1 %2083, label %2065, label %2084
2084:
  %2085 = phi i64 [ %2080, %2077 ], [ %2082, %2081 ]
  %2086 = icmp slt i64 %2085, %1988
  br i1 %2086, label %2011, label %2009
2087:
  store i64 %1767, ptr %1764, align 8
  br label %2094
2088:
  %2089 = phi i64 [ %1781, %1776 ], [ %2040, %2038 ], [ %2064, %2062 ], [ %1859, %1858 ], [ %1996, %1994 ], [ %2010, %2009 ]
  store i64 %1767, ptr %1764, align 8
  %2090 = icmp sgt i64 %2089, -1
  br i1 %2090, label %2094, label %2093
2091:
  %2092 = icmp slt i64 %2206, %2122
  br i1 %2092, label %2093, label %2094
2093:
  store i64 %1745, ptr %1744, align 8
  br label %2094
2094:
  %2095 = phi i64 [ %2206, %2093 ], [ %2122, %2091 ], [ %2122, %2088 ], [ %2122, %2087 ]
  %2096 = icmp eq i64 %2206, %2095
  br i1 %2096, label %2097, label %2101
2097:
  %2098 = load i64, ptr %1744, align 8
  %2099 = inttoptr i64 %2098 to ptr
  store i32 %2130, ptr %2099, align 4
  %2100 = add nsw i64 %2098, 4
  store i64 %2100, ptr %1744, align 8
  br label %2101
2101:
  %2102 = icmp eq i64 %2124, %1750
  br i1 %2102, label %2103, label %2121
2103:
  %2104 = load i64, ptr %1744, align 8
  %2105 = load i64, ptr %24, align 8
  %2106 = add nsw i64 %2105, %1741
  %2107 = inttoptr i64 %2106 to ptr
  br label %2108
2108:
  %2109 = phi ptr [ %2107, %2103 ], [ %1740, %1739 ]
  %2110 = phi i64 [ %2104, %2103 ], [ %1745, %1739 ]
  %2111 = phi i64 [ %2095, %2103 ], [ 0, %1739 ]
  %2112 = sub nsw i64 %2110, %1745
  %2113 = load i32, ptr %2109, align 4
  %2114 = lshr i32 %2113, 1
  %2115 = zext nneg i32 %2114 to i64
  %2116 = shl nuw nsw i64 %2115, 2
  %2117 = icmp eq i64 %2112, %2116
  br i1 %2117, label %2118, label %2119
2118:
  store i64 %1745, ptr %1744, align 8
  br label %2310
2119:
  store i64 0, ptr %20, align 8
  call fastcc void @6(ptr %20, i64 %1, i64 %1745, i64 0)
  %2120 = load i64, ptr %20, align 8
  br label %2310
2121:
  %2122 = phi i64 [ 0, %1749 ], [ %2095, %2101 ]
  %2123 = phi i64 [ 0, %1749 ], [ %2124, %2101 ]
  %2124 = add nuw nsw i64 %2123, 1
  %2125 = load i64, ptr %24, align 8
  %2126 = shl i64 %2123, 2
  %2127 = add i64 %1751, %2126
  %2128 = add i64 %2127, %2125
  %2129 = inttoptr i64 %2128 to ptr
  %2130 = load i32, ptr %2129, align 4
  %2131 = zext i32 %2130 to i64
  store i64 0, ptr %19, align 8
  %2132 = add i64 %2125, 376
  %2133 = inttoptr i64 %2132 to ptr
  %2134 = load i64, ptr %2133, align 8
  %2135 = icmp eq i64 %2134, %2131
  br i1 %2135, label %2205, label %2180
2136:
  br i1 %1756, label %2205, label %2137
2137:
  %2138 = shl nuw nsw i64 %2131, 1
  %2139 = add nsw i64 %2138, %2125
  %2140 = add i64 %2139, 4
  %2141 = inttoptr i64 %2140 to ptr
  %2142 = load i32, ptr %2141, align 4
  %2143 = zext i32 %2142 to i64
  %2144 = shl nuw nsw i64 %2143, 1
  %2145 = add nsw i64 %2144, %2125
  %2146 = add nsw i64 %2145, 8
  %2147 = inttoptr i64 %2145 to ptr
  %2148 = load i32, ptr %2147, align 4
  %2149 = lshr i32 %2148, 1
  %2150 = zext nneg i32 %2149 to i64
  br label %2181
2151:
  %2152 = add nsw i64 %2139, 8
  %2153 = shl i64 %2198, 2
  %2154 = add i64 %2152, %2153
  %2155 = inttoptr i64 %2154 to ptr
  %2156 = load i32, ptr %2155, align 4
  %2157 = zext i32 %2156 to i64
  br label %2200
2158:
  %2159 = xor i64 %2131, -2960836687051489901
  %2160 = zext i64 %2159 to i128
  %2161 = mul nuw i128 %2160, %1761
  %2162 = lshr i128 %2161, 64
  %2163 = xor i128 %2162, %2161
  %2164 = trunc i128 %2163 to i64
  %2165 = add i64 %2125, 464
  %2166 = inttoptr i64 %2165 to ptr
  %2167 = load i64, ptr %2166, align 8
  %2168 = add nsw i64 %2167, -16
  %2169 = and i64 %2168, %2164
  %2170 = add nsw i64 %1762, %2169
  %2171 = inttoptr i64 %2170 to ptr
  %2172 = load i64, ptr %2171, align 8
  %2173 = shl nuw i64 %2131, 32
  %2174 = or disjoint i64 %2173, %2
  %2175 = icmp eq i64 %2172, %2174
  br i1 %2175, label %2176, label %2203
2176:
  %2177 = add i64 %2170, 8
  %2178 = inttoptr i64 %2177 to ptr
  %2179 = load i64, ptr %2178, align 8
  br label %2200
2180:
  br i1 %1720, label %2158, label %2136
2181:
  %2182 = phi i64 [ 0, %2137 ], [ %2195, %2194 ]
  %2183 = shl nsw i64 %2182, 2
  %2184 = add nsw i64 %2146, %2183
  %2185 = inttoptr i64 %2184 to ptr
  %2186 = load <8 x i32>, ptr %2185, align 4
  %2187 = icmp eq <8 x i32> %2186, %1759
  %2188 = bitcast <8 x i1> %2187 to i8
  %2189 = icmp eq i8 %2188, 0
  br i1 %2189, label %2194, label %2190
2190:
  %2191 = tail call i8 @llvm.cttz.i8(i8 %2188, i1 true)
  %2192 = zext nneg i8 %2191 to i64
  %2193 = or disjoint i64 %2182, %2192
  br label %2197
2194:
  %2195 = add nuw nsw i64 %2182, 8
  %2196 = icmp samesign ult i64 %2195, %2150
  br i1 %2196, label %2181, label %2197
2197:
  %2198 = phi i64 [ %2193, %2190 ], [ %2195, %2194 ]
  %2199 = icmp slt i64 %2198, %2150
  br i1 %2199, label %2151, label %2200
2200:
  %2201 = phi i64 [ %2, %2197 ], [ %2179, %2176 ], [ %2157, %2151 ]
  %2202 = icmp eq i64 %2201, 0
  br i1 %2202, label %2203, label %2205
2203:
  call fastcc void @10(ptr %19, i64 %1, i64 %2, i64 %2131)
  %2204 = load i64, ptr %19, align 8
  br label %2205
2205:
  %2206 = phi i64 [ %2, %2121 ], [ %2201, %2200 ], [ %2204, %2203 ], [ %2, %2136 ]
  %2207 = icmp eq i64 %2123, 0
  br i1 %2207, label %2093, label %1765
2208:
  %2209 = phi i64 [ %2313, %2310 ], [ %1716, %1715 ], [ %1185, %1184 ], [ %2304, %2301 ]
  store i64 %2209, ptr %0, align 8
  ret void
2210:
  %2211 = add nsw i64 %27, 8
  %2212 = inttoptr i64 %2211 to ptr
  %2213 = load i32, ptr %2212, align 4
  %2214 = zext i32 %2213 to i64
  %2215 = add i64 %26, 376
  %2216 = inttoptr i64 %2215 to ptr
  %2217 = load i64, ptr %2216, align 8
  %2218 = icmp eq i64 %2217, %2214
  br i1 %2218, label %2301, label %2219
2219:
  %2220 = and i64 %2, 3
  %2221 = icmp eq i64 %2220, 0
  br i1 %2221, label %2252, label %2222
2222:
  %2223 = and i64 %2, 1
  %2224 = icmp ne i64 %2223, 0
  %2225 = and i64 %2, 254
  %2226 = icmp samesign ult i64 %2225, 6
  %2227 = select i1 %2224, i1 true, i1 %2226
  br i1 %2227, label %2301, label %2228
2228:
  %2229 = shl nuw nsw i64 %2214, 1
  %2230 = add nsw i64 %2229, %26
  %2231 = add i64 %2230, 4
  %2232 = inttoptr i64 %2231 to ptr
  %2233 = load i32, ptr %2232, align 4
  %2234 = zext i32 %2233 to i64
  %2235 = shl nuw nsw i64 %2234, 1
  %2236 = add nsw i64 %2235, %26
  %2237 = add nsw i64 %2236, 8
  %2238 = inttoptr i64 %2236 to ptr
  %2239 = load i32, ptr %2238, align 4
  %2240 = lshr i32 %2239, 1
  %2241 = zext nneg i32 %2240 to i64
  %2242 = trunc nuw i64 %2 to i32
  %2243 = insertelement <8 x i32> poison, i32 %2242, i64 0
  %2244 = shufflevector <8 x i32> %2243, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %2277
2245:
  %2246 = add nsw i64 %2230, 8
  %2247 = shl i64 %2294, 2
  %2248 = add i64 %2246, %2247
  %2249 = inttoptr i64 %2248 to ptr
  %2250 = load i32, ptr %2249, align 4
  %2251 = zext i32 %2250 to i64
  br label %2296
2252:
  %2253 = xor i64 %2, -7046029254386353131
  %2254 = xor i64 %2214, -2960836687051489901
  %2255 = zext i64 %2253 to i128
  %2256 = zext i64 %2254 to i128
  %2257 = mul nuw i128 %2256, %2255
  %2258 = lshr i128 %2257, 64
  %2259 = xor i128 %2258, %2257
  %2260 = trunc i128 %2259 to i64
  %2261 = add i64 %26, 464
  %2262 = inttoptr i64 %2261 to ptr
  %2263 = load i64, ptr %2262, align 8
  %2264 = add nsw i64 %1, 36413952
  %2265 = add nsw i64 %2263, -16
  %2266 = and i64 %2265, %2260
  %2267 = add nsw i64 %2264, %2266
  %2268 = inttoptr i64 %2267 to ptr
  %2269 = load i64, ptr %2268, align 8
  %2270 = shl nuw i64 %2214, 32
  %2271 = or disjoint i64 %2270, %2
  %2272 = icmp eq i64 %2269, %2271
  br i1 %2272, label %2273, label %2299
2273:
  %2274 = add i64 %2267, 8
  %2275 = inttoptr i64 %2274 to ptr
  %2276 = load i64, ptr %2275, align 8
  br label %2296
2277:
  %2278 = phi i64 [ 0, %2228 ], [ %2291, %2290 ]
  %2279 = shl nsw i64 %2278, 2
  %2280 = add nsw i64 %2237, %2279
  %2281 = inttoptr i64 %2280 to ptr
  %2282 = load <8 x i32>, ptr %2281, align 4
  %2283 = icmp eq <8 x i32> %2282, %2244
  %2284 = bitcast <8 x i1> %2283 to i8
  %2285 = icmp eq i8 %2284, 0
  br i1 %2285, label %2290, label %2286
2286:
  %2287 = tail call i8 @llvm.cttz.i8(i8 %2284, i1 true)
  %2288 = zext nneg i8 %2287 to i64
  %2289 = or disjoint i64 %2278, %2288
  br label %2293
2290:
  %2291 = add nuw nsw i64 %2278, 8
  %2292 = icmp samesign ult i64 %2291, %2241
  br i1 %2292, label %2277, label %2293
2293:
  %2294 = phi i64 [ %2289, %2286 ], [ %2291, %2290 ]
  %2295 = icmp slt i64 %2294, %2241
  br i1 %2295, label %2245, label %2296
2296:
  %2297 = phi i64 [ %2, %2293 ], [ %2276, %2273 ], [ %2251, %2245 ]
  %2298 = icmp eq i64 %2297, 0
  br i1 %2298, label %2299, label %2301
2299:
  store i64 0, ptr %21, align 8
  call fastcc void @10(ptr %21, i64 %1, i64 %2, i64 %2214)
  %2300 = load i64, ptr %21, align 8
  br label %2301
2301:
  %2302 = phi i64 [ %2, %2210 ], [ %2297, %2296 ], [ %2300, %2299 ], [ %2, %2222 ]
  %2303 = shl i64 %3, 32
  %2304 = or i64 %2302, %2303
  br label %2208
2305:
  %2306 = add i64 %1723, 4
  %2307 = inttoptr i64 %2306 to ptr
  %2308 = load i32, ptr %2307, align 4
  %2309 = zext i32 %2308 to i64
  br label %1732
2310:
  %2311 = phi i64 [ %2120, %2119 ], [ %1742, %2118 ]
  %2312 = shl i64 %2311, 32
  %2313 = or i64 %2312, %2111
  br label %2208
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
  %18 = icmp sgt i64 %14, 3
  br i1 %18, label %19, label %309
19:
  %20 = add i64 %2, 8
  %21 = add nsw i64 %14, -8
  br label %289
22:
  store i64 0, ptr %5, align 8
  store i64 0, ptr %6, align 8
  %23 = add i64 %1, 40
  %24 = inttoptr i64 %23 to ptr
  %25 = load i64, ptr %24, align 8
  %26 = icmp eq i64 %25, 0
  br i1 %26, label %27, label %285
27:
  %28 = load i64, ptr %8, align 8
  %29 = and i64 %13, -4
  %30 = add nsw i64 %29, 7
  %31 = and i64 %30, -8
  %32 = add nsw i64 %31, 8
  %33 = add i64 %28, 416
  %34 = inttoptr i64 %33 to ptr
  %35 = load i64, ptr %34, align 8
  %36 = icmp eq i64 %35, 0
  br i1 %36, label %195, label %37
37:
  %38 = add i64 %28, 96
  %39 = inttoptr i64 %38 to ptr
  %40 = load i64, ptr %39, align 8
  %41 = shl nuw nsw i64 %340, 7
  %42 = or disjoint i64 %41, 8
  %43 = add i64 %42, %40
  %44 = add i64 %28, 104
  %45 = inttoptr i64 %44 to ptr
  %46 = load i64, ptr %45, align 8
  %47 = inttoptr i64 %46 to ptr
  %48 = tail call i64 %47(i64 %43)
  %49 = add i64 %28, 120
  %50 = inttoptr i64 %49 to ptr
  %51 = load i64, ptr %50, align 8
  %52 = add i64 %51, %341
  %53 = inttoptr i64 %52 to ptr
  %54 = load atomic i64, ptr %53 acquire, align 8
  %55 = add i64 %28, 80
  %56 = inttoptr i64 %55 to ptr
  %57 = load i64, ptr %56, align 8
  %58 = add nsw i64 %54, -8
  %59 = shl i64 %348, %58
  %60 = add nsw i64 %59, %57
  %61 = shl nsw i64 -1, %58
  %62 = xor i64 %61, -1
  %63 = and i64 %336, %62
  %64 = shl nuw nsw i64 %63, 3
  %65 = add i64 %64, %60
  %66 = inttoptr i64 %65 to ptr
  %67 = load atomic i64, ptr %66 acquire, align 8
  %68 = icmp eq i64 %67, 0
  br i1 %68, label %69, label %228
69:
  %70 = load i64, ptr %8, align 8
  %71 = icmp slt i64 %14, 1
  br i1 %71, label %72, label %169
72:
  %73 = phi i64 [ %3, %69 ], [ %181, %169 ]
  %74 = add i64 %1, 360
  %75 = inttoptr i64 %74 to ptr
  %76 = load i64, ptr %75, align 8
  %77 = icmp eq i64 %3, 0
  %78 = select i1 %77, i64 0, i64 8
  %79 = and i64 %76, 8
  %80 = xor i64 %79, %78
  %81 = add nsw i64 %80, %76
  %82 = add nsw i64 %81, %32
  %83 = add i64 %1, 368
  %84 = inttoptr i64 %83 to ptr
  %85 = load i64, ptr %84, align 8
  %86 = icmp sgt i64 %82, %85
  br i1 %86, label %95, label %87
87:
  %88 = add i64 %1, 376
  %89 = inttoptr i64 %88 to ptr
  %90 = load i64, ptr %89, align 8
  %91 = add i64 %70, 128
  %92 = inttoptr i64 %91 to ptr
  %93 = load i64, ptr %92, align 8
  %94 = icmp eq i64 %90, %93
  br label %95
95:
  %96 = phi i1 [ %94, %87 ], [ false, %72 ]
  %97 = icmp sgt i64 %31, 1023
  br i1 %97, label %102, label %98
98:
  %99 = shl nsw i64 %73, 1
  %100 = icmp sgt i64 %99, %81
  %101 = select i1 %96, i1 %100, i1 false
  br i1 %101, label %102, label %131
102:
  %103 = add nsw i64 %31, 16
  %104 = add i64 %70, 512
  %105 = inttoptr i64 %104 to ptr
  %106 = load atomic i64, ptr %105 acquire, align 8
  %107 = add nsw i64 %106, %103
  %108 = add i64 %70, 88
  %109 = inttoptr i64 %108 to ptr
  %110 = load atomic i64, ptr %109 acquire, align 8
  %111 = shl i64 8, %110
  %112 = add nsw i64 %107, %111
  %113 = add i64 %70, 136
  %114 = inttoptr i64 %113 to ptr
  %115 = load i64, ptr %114, align 8
  %116 = icmp sgt i64 %112, %115
  br i1 %116, label %188, label %117
117:
  %118 = atomicrmw add ptr %105, i64 %103 acq_rel, align 8
  %119 = freeze i64 %118
  %120 = add nsw i64 %119, %103
  %121 = load atomic i64, ptr %109 acquire, align 8
  %122 = shl i64 8, %121
  %123 = add nsw i64 %120, %122
  %124 = load i64, ptr %114, align 8
  %125 = icmp sgt i64 %123, %124
  br i1 %125, label %188, label %126
126:
  %127 = icmp eq i64 %119, 0
  %128 = and i64 %119, 8
  %129 = xor i64 %128, %78
  %130 = add nsw i64 %129, %119
  br i1 %127, label %188, label %183
131:
  br i1 %96, label %166, label %132
132:
  %133 = add i64 %70, 512
  %134 = inttoptr i64 %133 to ptr
  %135 = load atomic i64, ptr %134 acquire, align 8
  %136 = add nsw i64 %135, 4096
  %137 = add i64 %70, 88
  %138 = inttoptr i64 %137 to ptr
  %139 = load atomic i64, ptr %138 acquire, align 8
  %140 = shl i64 8, %139
  %141 = add nsw i64 %136, %140
  %142 = add i64 %70, 136
  %143 = inttoptr i64 %142 to ptr
  %144 = load i64, ptr %143, align 8
  %145 = icmp sgt i64 %141, %144
  br i1 %145, label %188, label %146
146:
  %147 = atomicrmw add ptr %134, i64 4096 acq_rel, align 8
  %148 = add nsw i64 %147, 4096
  %149 = load atomic i64, ptr %138 acquire, align 8
  %150 = shl i64 8, %149
  %151 = add nsw i64 %150, %148
  %152 = load i64, ptr %143, align 8
  %153 = icmp sgt i64 %151, %152
  %154 = icmp eq i64 %147, 0
  %155 = or i1 %154, %153
  br i1 %155, label %188, label %156
156:
  %157 = and i64 %147, 8
  %158 = xor i64 %157, %78
  %159 = add nsw i64 %158, %147
  store i64 %148, ptr %84, align 8
  %160 = add i64 %70, 128
  %161 = inttoptr i64 %160 to ptr
  %162 = load i64, ptr %161, align 8
  %163 = add i64 %1, 376
  %164 = inttoptr i64 %163 to ptr
  store i64 %162, ptr %164, align 8
  %165 = add nsw i64 %159, %32
  br label %166
166:
  %167 = phi i64 [ %165, %156 ], [ %82, %131 ]
  %168 = phi i64 [ %159, %156 ], [ %81, %131 ]
  store i64 %167, ptr %75, align 8
  br label %183
169:
  %170 = phi i64 [ %181, %169 ], [ %3, %69 ]
  %171 = phi i64 [ %172, %169 ], [ 0, %69 ]
  %172 = add nuw nsw i64 %171, 1
  %173 = shl i64 %171, 2
  %174 = add i64 %173, %2
  %175 = inttoptr i64 %174 to ptr
  %176 = load i32, ptr %175, align 4
  %177 = zext i32 %176 to i64
  %178 = and i64 %177, 3
  %179 = icmp eq i64 %178, 0
  %180 = select i1 %179, i64 %177, i64 0
  %181 = tail call i64 @llvm.smax.i64(i64 %180, i64 %170)
  %182 = icmp eq i64 %14, %172
  br i1 %182, label %72, label %169
183:
  %184 = phi i64 [ %130, %126 ], [ %168, %166 ]
  %185 = icmp eq i64 %184, 0
  br i1 %185, label %188, label %186
186:
  store i64 0, ptr %5, align 8
  call fastcc void @7(ptr %5, i64 %28, i64 %184, i64 %2, i64 %14, i64 %3, i64 %336)
  %187 = load i64, ptr %5, align 8
  br label %188
188:
  %189 = phi i64 [ %187, %186 ], [ 0, %183 ], [ 0, %117 ], [ %234, %283 ], [ 0, %146 ], [ 0, %126 ], [ 0, %102 ], [ 0, %132 ]
  %190 = add i64 %28, 112
  %191 = inttoptr i64 %190 to ptr
  %192 = load i64, ptr %191, align 8
  %193 = inttoptr i64 %192 to ptr
  %194 = tail call i64 %193(i64 %43)
  br label %216
195:
  %196 = add i64 %28, 512
  %197 = inttoptr i64 %196 to ptr
  %198 = load i64, ptr %197, align 8
  %199 = icmp eq i64 %3, 0
  %200 = select i1 %199, i64 0, i64 8
  %201 = and i64 %198, 8
  %202 = xor i64 %201, %200
  %203 = add nsw i64 %202, %198
  %204 = add nsw i64 %203, %32
  %205 = add i64 %28, 88
  %206 = inttoptr i64 %205 to ptr
  %207 = load atomic i64, ptr %206 acquire, align 8
  %208 = shl i64 8, %207
  %209 = add nsw i64 %204, %208
  %210 = add i64 %28, 136
  %211 = inttoptr i64 %210 to ptr
  %212 = load i64, ptr %211, align 8
  %213 = icmp sgt i64 %209, %212
  br i1 %213, label %219, label %214
214:
  store i64 0, ptr %6, align 8
  call fastcc void @7(ptr %6, i64 %28, i64 %203, i64 %2, i64 %14, i64 %3, i64 %336)
  %215 = load i64, ptr %6, align 8
  store atomic i64 %204, ptr %197 release, align 8
  br label %216
216:
  %217 = phi i64 [ %189, %188 ], [ %215, %214 ]
  %218 = icmp eq i64 %217, 0
  br i1 %218, label %219, label %285
219:
  %220 = add i64 %28, 144
  %221 = inttoptr i64 %220 to ptr
  store i64 1, ptr %221, align 8
  %222 = add i64 %28, 64
  %223 = inttoptr i64 %222 to ptr
  store i64 1, ptr %223, align 8
  %224 = add i64 %28, 72
  %225 = inttoptr i64 %224 to ptr
  %226 = load i64, ptr %225, align 8
  %227 = inttoptr i64 %226 to ptr
  store i64 1, ptr %227, align 8
  store i64 2, ptr %24, align 8
  br label %285
228:
  %229 = phi i64 [ %248, %242 ], [ %67, %37 ]
  %230 = phi i64 [ %244, %242 ], [ %63, %37 ]
  %231 = lshr i64 %229, 32
  %232 = icmp eq i64 %231, %336
  br i1 %232, label %233, label %242
233:
  %234 = and i64 %229, 4294967295
  %235 = shl nuw nsw i64 %234, 1
  %236 = add nsw i64 %235, %28
  %237 = inttoptr i64 %236 to ptr
  %238 = load i32, ptr %237, align 4
  %239 = lshr i32 %238, 1
  %240 = zext nneg i32 %239 to i64
  %241 = icmp eq i64 %14, %240
  br i1 %241, label %250, label %242
242:
  %243 = add nuw nsw i64 %230, 1
  %244 = and i64 %243, %62
  %245 = shl i64 %244, 3
  %246 = add i64 %245, %60
  %247 = inttoptr i64 %246 to ptr
  %248 = load atomic i64, ptr %247 acquire, align 8
  %249 = icmp eq i64 %248, 0
  br i1 %249, label %69, label %228
250:
  %251 = and i64 %229, 7
  %252 = icmp eq i64 %251, 4
  br i1 %252, label %253, label %258
253:
  %254 = add i64 %236, 4
  %255 = inttoptr i64 %254 to ptr
  %256 = load i32, ptr %255, align 4
  %257 = zext i32 %256 to i64
  br label %258
258:
  %259 = phi i64 [ %257, %253 ], [ 0, %250 ]
  %260 = icmp eq i64 %259, %3
  br i1 %260, label %261, label %242
261:
  %262 = add nsw i64 %236, 8
  br label %263
263:
  %264 = phi i64 [ 0, %261 ], [ %281, %280 ]
  %265 = shl nsw i64 %264, 2
  %266 = add nsw i64 %262, %265
  %267 = add nsw i64 %265, %2
  %268 = inttoptr i64 %266 to ptr
  %269 = load <8 x i32>, ptr %268, align 4
  %270 = inttoptr i64 %267 to ptr
  %271 = load <8 x i32>, ptr %270, align 4
  %272 = icmp ne <8 x i32> %269, %271
  %273 = bitcast <8 x i1> %272 to i8
  %274 = icmp eq i8 %273, 0
  br i1 %274, label %280, label %275
275:
  %276 = tail call i8 @llvm.cttz.i8(i8 %273, i1 true)
  %277 = zext nneg i8 %276 to i64
  %278 = or disjoint i64 %264, %277
  %279 = icmp slt i64 %278, %14
  br i1 %279, label %242, label %283
280:
  %281 = add nuw nsw i64 %264, 8
  %282 = icmp slt i64 %281, %14
  br i1 %282, label %263, label %283
283:
  %284 = icmp eq i64 %234, 0
  br i1 %284, label %69, label %188
285:
  %286 = phi i64 [ 0, %22 ], [ 0, %219 ], [ %217, %216 ]
  br label %287
287:
  %288 = phi i64 [ %366, %415 ], [ %286, %285 ]
  store i64 %288, ptr %0, align 8
  ret void
289:
  %290 = phi i64 [ %306, %289 ], [ %17, %19 ]
  %291 = phi i64 [ %307, %289 ], [ 0, %19 ]
  %292 = shl i64 %291, 2
  %293 = add i64 %292, %2
  %294 = inttoptr i64 %293 to ptr
  %295 = load i64, ptr %294, align 4
  %296 = xor i64 %295, -6884282663029611473
  %297 = add i64 %20, %292
  %298 = inttoptr i64 %297 to ptr
  %299 = load i64, ptr %298, align 4
  %300 = xor i64 %299, %290
  %301 = zext i64 %296 to i128
  %302 = zext i64 %300 to i128
  %303 = mul nuw i128 %302, %301
  %304 = lshr i128 %303, 64
  %305 = xor i128 %304, %303
  %306 = trunc i128 %305 to i64
  %307 = add nuw nsw i64 %291, 4
  %308 = icmp sgt i64 %291, %21
  br i1 %308, label %309, label %289
309:
  %310 = phi i64 [ %17, %4 ], [ %306, %289 ]
  %311 = phi i64 [ 0, %4 ], [ %307, %289 ]
  %312 = icmp slt i64 %311, %14
  br i1 %312, label %313, label %329
313:
  %314 = phi i64 [ %326, %313 ], [ %310, %309 ]
  %315 = phi i64 [ %327, %313 ], [ %311, %309 ]
  %316 = shl i64 %315, 2
  %317 = add i64 %316, %2
  %318 = inttoptr i64 %317 to ptr
  %319 = load i32, ptr %318, align 4
  %320 = zext i32 %319 to i64
  %321 = xor i64 %314, %320
  %322 = zext i64 %321 to i128
  %323 = mul nuw i128 %322, 15485907386658061715
  %324 = lshr i128 %323, 64
  %325 = xor i128 %324, %323
  %326 = trunc i128 %325 to i64
  %327 = add nuw nsw i64 %315, 1
  %328 = icmp eq i64 %327, %14
  br i1 %328, label %329, label %313
329:
  %330 = phi i64 [ %310, %309 ], [ %326, %313 ]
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
  %342 = add i64 %341, %339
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
  br i1 %359, label %22, label %360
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
  br i1 %381, label %22, label %360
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
  br i1 %416, label %22, label %287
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
  %55 = select i1 %54, i64 4, i64 255
  %56 = and i64 %55, %47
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
  br label %221
106:
  %107 = phi i64 [ %81, %252 ], [ 0, %254 ], [ 0, %258 ]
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
  br i1 %130, label %254, label %131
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
  br i1 %140, label %141, label %162
141:
  %142 = add nsw i64 %89, -7
  %143 = shl i64 %135, %142
  %144 = shl nsw i64 -1, %142
  %145 = xor i64 %144, -1
  br label %185
146:
  %147 = load i64, ptr %133, align 8
  %148 = add nsw i64 %147, %143
  %149 = lshr i64 %191, 32
  %150 = and i64 %149, %145
  %151 = shl nuw nsw i64 %150, 3
  %152 = add i64 %148, %151
  %153 = inttoptr i64 %152 to ptr
  %154 = load i64, ptr %153, align 8
  %155 = icmp eq i64 %154, 0
  br i1 %155, label %202, label %193
156:
  %157 = icmp eq i64 %187, %139
  br i1 %157, label %158, label %185
158:
  %159 = load i64, ptr %84, align 8
  %160 = add i64 %159, %86
  %161 = inttoptr i64 %160 to ptr
  br label %162
162:
  %163 = phi ptr [ %161, %158 ], [ %88, %131 ]
  %164 = atomicrmw add ptr %163, i64 1 acq_rel, align 8
  %165 = add nsw i64 %89, 1
  br label %204
166:
  %167 = add i64 %1, 88
  %168 = inttoptr i64 %167 to ptr
  store atomic i64 %219, ptr %168 release, align 8
  %169 = icmp sgt i64 %214, %89
  %170 = icmp sgt i64 %89, 12
  %171 = and i1 %170, %169
  br i1 %171, label %172, label %221
172:
  %173 = load i64, ptr %133, align 8
  %174 = shl i64 2048, %99
  %175 = add nsw i64 %173, %174
  %176 = add i64 %1, 152
  %177 = inttoptr i64 %176 to ptr
  %178 = load i64, ptr %177, align 8
  %179 = shl i64 8, %89
  %180 = add i64 %1, 160
  %181 = inttoptr i64 %180 to ptr
  %182 = load i64, ptr %181, align 8
  %183 = inttoptr i64 %178 to ptr
  %184 = tail call i64 %183(i64 %175, i64 %179, i64 %182)
  br label %221
185:
  %186 = phi i64 [ 0, %141 ], [ %187, %156 ]
  %187 = add nuw nsw i64 %186, 1
  %188 = shl i64 %186, 3
  %189 = add i64 %137, %188
  %190 = inttoptr i64 %189 to ptr
  %191 = load i64, ptr %190, align 8
  %192 = icmp eq i64 %191, 0
  br i1 %192, label %156, label %146
193:
  %194 = phi i64 [ %196, %193 ], [ %150, %146 ]
  %195 = add nuw nsw i64 %194, 1
  %196 = and i64 %195, %145
  %197 = shl i64 %196, 3
  %198 = add i64 %197, %148
  %199 = inttoptr i64 %198 to ptr
  %200 = load i64, ptr %199, align 8
  %201 = icmp eq i64 %200, 0
  br i1 %201, label %202, label %193
202:
  %203 = phi ptr [ %153, %146 ], [ %199, %193 ]
  store atomic i64 %191, ptr %203 release, align 8
  br label %156
204:
  %205 = phi i64 [ %165, %162 ], [ %219, %204 ]
  %206 = phi i64 [ %165, %162 ], [ %214, %204 ]
  %207 = phi i64 [ 0, %162 ], [ %208, %204 ]
  %208 = add nuw nsw i64 %207, 1
  %209 = shl i64 %207, 3
  %210 = load i64, ptr %84, align 8
  %211 = add i64 %210, %209
  %212 = inttoptr i64 %211 to ptr
  %213 = load atomic i64, ptr %212 acquire, align 8
  %214 = tail call i64 @llvm.smin.i64(i64 %213, i64 %206)
  %215 = load i64, ptr %84, align 8
  %216 = add i64 %215, %209
  %217 = inttoptr i64 %216 to ptr
  %218 = load atomic i64, ptr %217 acquire, align 8
  %219 = tail call i64 @llvm.smax.i64(i64 %218, i64 %205)
  %220 = icmp eq i64 %208, 256
  br i1 %220, label %166, label %204
221:
  %222 = phi i64 [ %105, %102 ], [ %135, %166 ], [ %135, %172 ]
  %223 = phi ptr [ %104, %102 ], [ %133, %166 ], [ %133, %172 ]
  %224 = phi i64 [ %89, %102 ], [ %165, %166 ], [ %165, %172 ]
  %225 = load i64, ptr %91, align 8
  %226 = add nsw i64 %225, %93
  %227 = inttoptr i64 %226 to ptr
  store i64 %97, ptr %227, align 8
  %228 = load i64, ptr %223, align 8
  %229 = add nsw i64 %224, -8
  %230 = shl i64 %222, %229
  %231 = add nsw i64 %228, %230
  %232 = shl nuw i64 %6, 32
  %233 = or i64 %232, %81
  %234 = shl nsw i64 -1, %229
  %235 = xor i64 %234, -1
  %236 = lshr i64 %233, 32
  %237 = and i64 %236, %235
  %238 = shl nuw nsw i64 %237, 3
  %239 = add i64 %231, %238
  %240 = inttoptr i64 %239 to ptr
  %241 = load i64, ptr %240, align 8
  %242 = icmp eq i64 %241, 0
  br i1 %242, label %252, label %243
243:
  %244 = phi i64 [ %246, %243 ], [ %237, %221 ]
  %245 = add nuw nsw i64 %244, 1
  %246 = and i64 %245, %235
  %247 = shl i64 %246, 3
  %248 = add i64 %247, %231
  %249 = inttoptr i64 %248 to ptr
  %250 = load i64, ptr %249, align 8
  %251 = icmp eq i64 %250, 0
  br i1 %251, label %252, label %243
252:
  %253 = phi ptr [ %240, %221 ], [ %249, %243 ]
  store atomic i64 %233, ptr %253 release, align 8
  br label %106
254:
  %255 = icmp sgt i64 %4, -2
  br i1 %255, label %256, label %106
256:
  %257 = add nsw i64 %4, 2
  br label %258
258:
  %259 = phi i64 [ %261, %258 ], [ %257, %256 ]
  %260 = phi i64 [ %262, %258 ], [ 0, %256 ]
  %261 = add nsw i64 %259, -1
  %262 = add nuw nsw i64 %260, 1
  %263 = shl i64 %260, 2
  %264 = add i64 %263, %8
  %265 = inttoptr i64 %264 to ptr
  store i32 0, ptr %265, align 4
  %266 = icmp samesign ugt i64 %259, 1
  br i1 %266, label %258, label %106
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
  %13 = icmp slt i64 %9, 1
  br i1 %13, label %14, label %15
14:
  br label %2169
15:
  %16 = add i64 %2, -4
  %17 = add i64 %1, 32
  %18 = inttoptr i64 %17 to ptr
  %19 = add nsw i64 %1, 35652096
  %20 = add i64 %2, -8
  br label %21
21:
  %22 = phi i64 [ 0, %15 ], [ %23, %1397 ]
  %23 = add nuw nsw i64 %22, 1
  %24 = shl i64 %22, 2
  %25 = add i64 %24, %2
  %26 = inttoptr i64 %25 to ptr
  %27 = load i32, ptr %26, align 4
  %28 = zext i32 %27 to i64
  %29 = urem i64 %22, 12
  %30 = sub nuw nsw i64 %22, %29
  %31 = icmp eq i64 %29, 0
  br i1 %31, label %1397, label %32
32:
  %33 = add i64 %16, %24
  %34 = inttoptr i64 %33 to ptr
  %35 = load i32, ptr %34, align 4
  %36 = zext i32 %35 to i64
  %37 = or i64 %36, %28
  %38 = and i64 %37, 3
  %39 = icmp eq i64 %38, 0
  br i1 %39, label %352, label %40
40:
  %41 = icmp eq i32 %27, %35
  br i1 %41, label %1397, label %42
42:
  %43 = phi i64 [ %292, %288 ], [ %28, %40 ]
  %44 = phi i64 [ %291, %288 ], [ %36, %40 ]
  %45 = and i64 %43, 1
  %46 = and i64 %45, %44
  %47 = icmp eq i64 %46, 0
  br i1 %47, label %54, label %48
48:
  %49 = shl nuw i64 %43, 32
  %50 = ashr i64 %49, 33
  %51 = shl nuw i64 %44, 32
  %52 = ashr i64 %51, 33
  %53 = sub nsw i64 %50, %52
  br label %702
54:
  %55 = icmp ne i64 %45, 0
  %56 = and i64 %43, 255
  %57 = icmp eq i64 %56, 10
  %58 = or i1 %55, %57
  %59 = and i64 %43, 2
  %60 = icmp eq i64 %59, 0
  %61 = select i1 %60, i64 4, i64 255
  %62 = and i64 %61, %43
  %63 = select i1 %58, i64 1, i64 %62
  %64 = and i64 %44, 1
  %65 = icmp ne i64 %64, 0
  %66 = and i64 %44, 255
  %67 = icmp eq i64 %66, 10
  %68 = or i1 %65, %67
  %69 = and i64 %44, 2
  %70 = icmp eq i64 %69, 0
  %71 = select i1 %70, i64 4, i64 255
  %72 = and i64 %71, %44
  %73 = select i1 %68, i64 1, i64 %72
  %74 = icmp ne i64 %63, %73
  %75 = icmp eq i64 %63, 1
  %76 = or i1 %75, %74
  br i1 %76, label %77, label %125
77:
  %78 = icmp eq i64 %63, %73
  %79 = icmp eq i64 %63, 14
  %80 = or i1 %79, %78
  %81 = icmp eq i64 %73, 14
  %82 = or i1 %81, %80
  br i1 %82, label %86, label %83
83:
  %84 = load i64, ptr %11, align 8
  %85 = or i64 %84, 1
  store i64 %85, ptr %11, align 8
  br label %86
86:
  br i1 %75, label %92, label %87
87:
  %88 = icmp samesign ult i64 %63, 7
  br i1 %88, label %89, label %92
89:
  %90 = getelementptr inbounds nuw i64, ptr @0, i64 %63
  %91 = load i64, ptr %90, align 8
  br label %92
92:
  %93 = phi i64 [ %91, %89 ], [ 2, %86 ], [ 0, %87 ]
  %94 = icmp eq i64 %73, 1
  br i1 %94, label %298, label %293
95:
  br i1 %75, label %101, label %96
96:
  %97 = icmp samesign ult i64 %63, 7
  br i1 %97, label %98, label %101
98:
  %99 = getelementptr inbounds nuw i64, ptr @0, i64 %63
  %100 = load i64, ptr %99, align 8
  br label %101
101:
  %102 = phi i64 [ %100, %98 ], [ 2, %95 ], [ 0, %96 ]
  br i1 %94, label %306, label %301
103:
  br i1 %75, label %122, label %125
104:
  %105 = shl nuw i64 %43, 32
  %106 = ashr i64 %105, 33
  br label %123
107:
  %108 = load i64, ptr %18, align 8
  %109 = add i64 %108, 200
  %110 = inttoptr i64 %109 to ptr
  %111 = load i64, ptr %110, align 8
  %112 = lshr i64 %43, 8
  %113 = xor i64 %112, -1
  %114 = shl nsw i64 %113, 3
  %115 = add i64 %111, %114
  %116 = inttoptr i64 %115 to ptr
  %117 = load i64, ptr %116, align 8
  %118 = add nsw i64 %117, 40
  %119 = inttoptr i64 %118 to ptr
  %120 = load i32, ptr %119, align 4
  %121 = sext i32 %120 to i64
  br label %123
122:
  br i1 %55, label %104, label %107
123:
  %124 = phi i64 [ %106, %104 ], [ %121, %107 ]
  br i1 %65, label %309, label %312
125:
  br i1 %60, label %128, label %126
126:
  %127 = sub nsw i64 %43, %44
  br label %702
128:
  %129 = icmp eq i64 %63, 4
  %130 = load i64, ptr %18, align 8
  %131 = shl nuw nsw i64 %43, 1
  br i1 %129, label %134, label %132
132:
  %133 = shl nuw nsw i64 %44, 1
  br label %248
134:
  %135 = add i64 %130, 4
  %136 = add i64 %135, %131
  %137 = inttoptr i64 %136 to ptr
  %138 = load i32, ptr %137, align 4
  %139 = shl nuw nsw i64 %44, 1
  %140 = add i64 %135, %139
  %141 = inttoptr i64 %140 to ptr
  %142 = load i32, ptr %141, align 4
  %143 = icmp eq i32 %138, %142
  br i1 %143, label %248, label %144
144:
  %145 = add nsw i64 %130, %131
  %146 = add i64 %145, 4
  %147 = inttoptr i64 %146 to ptr
  %148 = load i32, ptr %147, align 4
  %149 = zext i32 %148 to i64
  %150 = shl nuw nsw i64 %149, 1
  %151 = add nsw i64 %150, %130
  %152 = add i64 %151, 4
  %153 = inttoptr i64 %152 to ptr
  %154 = load i32, ptr %153, align 4
  %155 = add nsw i64 %130, %139
  %156 = add i64 %155, 4
  %157 = inttoptr i64 %156 to ptr
  %158 = load i32, ptr %157, align 4
  %159 = zext i32 %158 to i64
  %160 = shl nuw nsw i64 %159, 1
  %161 = add nsw i64 %160, %130
  %162 = add i64 %161, 4
  %163 = inttoptr i64 %162 to ptr
  %164 = load i32, ptr %163, align 4
  %165 = icmp eq i32 %164, 6
  %166 = icmp eq i32 %154, 6
  %167 = and i1 %166, %165
  br i1 %167, label %248, label %168
168:
  %169 = inttoptr i64 %161 to ptr
  %170 = load i32, ptr %169, align 4
  %171 = icmp ult i32 %170, 2
  br i1 %171, label %206, label %172
172:
  %173 = and i64 %43, 5
  %174 = icmp eq i64 %173, 4
  br i1 %174, label %175, label %189
175:
  %176 = inttoptr i64 %145 to ptr
  %177 = load i32, ptr %176, align 4
  %178 = and i32 %177, 1
  %179 = icmp eq i32 %178, 0
  br i1 %179, label %189, label %180
180:
  %181 = xor i32 %177, %170
  %182 = icmp ult i32 %181, 2
  br i1 %182, label %183, label %206
183:
  %184 = add nsw i64 %161, 8
  %185 = inttoptr i64 %184 to ptr
  %186 = load i32, ptr %185, align 4
  %187 = and i32 %186, 1
  %188 = icmp eq i32 %187, 0
  br i1 %188, label %244, label %206
189:
  %190 = add nsw i64 %151, 8
  %191 = inttoptr i64 %190 to ptr
  %192 = load i32, ptr %191, align 4
  %193 = zext i32 %192 to i64
  %194 = and i32 %192, 1
  %195 = icmp ne i32 %194, 0
  %196 = and i64 %193, 255
  %197 = icmp eq i64 %196, 10
  %198 = or i1 %195, %197
  br i1 %198, label %206, label %199
199:
  %200 = and i32 %192, 2
  %201 = icmp eq i32 %200, 0
  %202 = select i1 %201, i64 4, i64 254
  %203 = and i64 %202, %193
  %204 = icmp ne i64 %203, 6
  %205 = or i1 %165, %204
  br i1 %205, label %206, label %244
206:
  %207 = inttoptr i64 %151 to ptr
  %208 = load i32, ptr %207, align 4
  %209 = icmp ult i32 %208, 2
  br i1 %209, label %248, label %210
210:
  %211 = and i64 %44, 7
  %212 = icmp eq i64 %211, 4
  br i1 %212, label %213, label %227
213:
  %214 = inttoptr i64 %155 to ptr
  %215 = load i32, ptr %214, align 4
  %216 = and i32 %215, 1
  %217 = icmp eq i32 %216, 0
  br i1 %217, label %227, label %218
218:
  %219 = xor i32 %215, %208
  %220 = icmp ult i32 %219, 2
  br i1 %220, label %221, label %248
221:
  %222 = add nsw i64 %151, 8
  %223 = inttoptr i64 %222 to ptr
  %224 = load i32, ptr %223, align 4
  %225 = and i32 %224, 1
  %226 = icmp eq i32 %225, 0
  br i1 %226, label %244, label %248
227:
  %228 = add nsw i64 %161, 8
  %229 = inttoptr i64 %228 to ptr
  %230 = load i32, ptr %229, align 4
  %231 = zext i32 %230 to i64
  %232 = and i32 %230, 1
  %233 = icmp ne i32 %232, 0
  %234 = and i64 %231, 255
  %235 = icmp eq i64 %234, 10
  %236 = or i1 %233, %235
  br i1 %236, label %248, label %237
237:
  %238 = and i32 %230, 2
  %239 = icmp eq i32 %238, 0
  %240 = select i1 %239, i64 4, i64 254
  %241 = and i64 %240, %231
  %242 = icmp ne i64 %241, 6
  %243 = or i1 %166, %242
  br i1 %243, label %248, label %244
244:
  %245 = load i64, ptr %11, align 8
  %246 = or i64 %245, 1
  store i64 %246, ptr %11, align 8
  %247 = load i64, ptr %18, align 8
  br label %248
248:
  %249 = phi i64 [ %133, %132 ], [ %139, %227 ], [ %139, %237 ], [ %139, %206 ], [ %139, %218 ], [ %139, %144 ], [ %139, %221 ], [ %139, %244 ], [ %139, %134 ]
  %250 = phi i64 [ %130, %132 ], [ %130, %227 ], [ %130, %237 ], [ %130, %206 ], [ %130, %218 ], [ %130, %144 ], [ %130, %221 ], [ %247, %244 ], [ %130, %134 ]
  %251 = phi i1 [ false, %132 ], [ true, %227 ], [ true, %237 ], [ true, %206 ], [ true, %218 ], [ true, %144 ], [ true, %221 ], [ true, %244 ], [ false, %134 ]
  %252 = add nsw i64 %250, %131
  %253 = inttoptr i64 %252 to ptr
  %254 = load i32, ptr %253, align 4
  %255 = lshr i32 %254, 1
  %256 = zext nneg i32 %255 to i64
  %257 = add nsw i64 %250, %249
  %258 = inttoptr i64 %257 to ptr
  %259 = load i32, ptr %258, align 4
  %260 = lshr i32 %259, 1
  %261 = icmp eq i32 %255, %260
  br i1 %261, label %265, label %262
262:
  %263 = zext nneg i32 %260 to i64
  %264 = sub nsw i64 %256, %263
  br label %702
265:
  br i1 %251, label %266, label %274
266:
  %267 = add i64 %252, 4
  %268 = inttoptr i64 %267 to ptr
  %269 = load i32, ptr %268, align 4
  %270 = add i64 %257, 4
  %271 = inttoptr i64 %270 to ptr
  %272 = load i32, ptr %271, align 4
  %273 = icmp eq i32 %269, %272
  br i1 %273, label %1397, label %288
274:
  %275 = add nsw i64 %252, 8
  %276 = add nsw i64 %257, 8
  br label %330
277:
  %278 = sub nsw i64 %43, %44
  br label %702
279:
  %280 = shl i64 %350, 2
  %281 = add i64 %280, %275
  %282 = inttoptr i64 %281 to ptr
  %283 = load i32, ptr %282, align 4
  %284 = add i64 %280, %276
  %285 = inttoptr i64 %284 to ptr
  %286 = load i32, ptr %285, align 4
  %287 = icmp eq i32 %283, %286
  br i1 %287, label %1397, label %288
288:
  %289 = phi i32 [ %283, %279 ], [ %269, %266 ]
  %290 = phi i32 [ %286, %279 ], [ %272, %266 ]
  %291 = zext i32 %290 to i64
  %292 = zext i32 %289 to i64
  br label %42
293:
  %294 = icmp samesign ult i64 %73, 7
  br i1 %294, label %295, label %298
295:
  %296 = getelementptr inbounds nuw i64, ptr @0, i64 %73
  %297 = load i64, ptr %296, align 8
  br label %298
298:
  %299 = phi i64 [ %297, %295 ], [ 2, %92 ], [ 0, %293 ]
  %300 = icmp eq i64 %93, %299
  br i1 %300, label %103, label %95
301:
  %302 = icmp samesign ult i64 %73, 7
  br i1 %302, label %303, label %306
303:
  %304 = getelementptr inbounds nuw i64, ptr @1, i64 %73
  %305 = load i64, ptr %304, align 8
  br label %306
306:
  %307 = phi i64 [ %305, %303 ], [ -2, %101 ], [ 0, %301 ]
  %308 = add nsw i64 %307, %102
  br label %702
309:
  %310 = shl nuw i64 %44, 32
  %311 = ashr i64 %310, 33
  br label %327
312:
  %313 = load i64, ptr %18, align 8
  %314 = add i64 %313, 200
  %315 = inttoptr i64 %314 to ptr
  %316 = load i64, ptr %315, align 8
  %317 = lshr i64 %44, 8
  %318 = xor i64 %317, -1
  %319 = shl nsw i64 %318, 3
  %320 = add i64 %316, %319
  %321 = inttoptr i64 %320 to ptr
  %322 = load i64, ptr %321, align 8
  %323 = add nsw i64 %322, 40
  %324 = inttoptr i64 %323 to ptr
  %325 = load i32, ptr %324, align 4
  %326 = sext i32 %325 to i64
  br label %327
327:
  %328 = phi i64 [ %311, %309 ], [ %326, %312 ]
  %329 = sub nsw i64 %124, %328
  br label %702
330:
  %331 = phi i64 [ 0, %274 ], [ %347, %346 ]
  %332 = shl nsw i64 %331, 2
  %333 = add nsw i64 %332, %275
  %334 = add nsw i64 %332, %276
  %335 = inttoptr i64 %333 to ptr
  %336 = load <8 x i32>, ptr %335, align 4
  %337 = inttoptr i64 %334 to ptr
  %338 = load <8 x i32>, ptr %337, align 4
  %339 = icmp ne <8 x i32> %336, %338
  %340 = bitcast <8 x i1> %339 to i8
  %341 = icmp eq i8 %340, 0
  br i1 %341, label %346, label %342
342:
  %343 = tail call i8 @llvm.cttz.i8(i8 %340, i1 true)
  %344 = zext nneg i8 %343 to i64
  %345 = or disjoint i64 %331, %344
  br label %349
346:
  %347 = add nuw nsw i64 %331, 8
  %348 = icmp samesign ult i64 %347, %256
  br i1 %348, label %330, label %349
349:
  %350 = phi i64 [ %345, %342 ], [ %347, %346 ]
  %351 = icmp slt i64 %350, %256
  br i1 %351, label %279, label %277
352:
  %353 = shl nuw i64 %36, 32
  %354 = or disjoint i64 %353, %28
  %355 = xor i64 %354, -7046029254386353131
  %356 = zext i64 %355 to i128
  %357 = mul nuw i128 %356, 15485907386658061761
  %358 = lshr i128 %357, 64
  %359 = xor i128 %358, %357
  %360 = trunc i128 %359 to i64
  %361 = and i64 %360, 262128
  %362 = add nsw i64 %361, %19
  %363 = add i64 %362, 8
  %364 = inttoptr i64 %363 to ptr
  %365 = load i64, ptr %364, align 8
  %366 = inttoptr i64 %362 to ptr
  %367 = load i64, ptr %366, align 8
  %368 = and i64 %365, 4294967295
  %369 = icmp ne i64 %367, %354
  %370 = icmp ne i64 %368, 82
  %371 = or i1 %369, %370
  %372 = lshr i64 %365, 32
  %373 = icmp eq i64 %372, 0
  %374 = or i1 %373, %371
  br i1 %374, label %375, label %699
375:
  %376 = icmp eq i32 %27, %35
  br i1 %376, label %692, label %377
377:
  %378 = phi i64 [ %627, %623 ], [ %28, %375 ]
  %379 = phi i64 [ %626, %623 ], [ %36, %375 ]
  %380 = and i64 %378, 1
  %381 = and i64 %380, %379
  %382 = icmp eq i64 %381, 0
  br i1 %382, label %389, label %383
383:
  %384 = shl nuw i64 %378, 32
  %385 = ashr i64 %384, 33
  %386 = shl nuw i64 %379, 32
  %387 = ashr i64 %386, 33
  %388 = sub nsw i64 %385, %387
  br label %687
389:
  %390 = icmp ne i64 %380, 0
  %391 = and i64 %378, 255
  %392 = icmp eq i64 %391, 10
  %393 = or i1 %390, %392
  %394 = and i64 %378, 2
  %395 = icmp eq i64 %394, 0
  %396 = select i1 %395, i64 4, i64 255
  %397 = and i64 %396, %378
  %398 = select i1 %393, i64 1, i64 %397
  %399 = and i64 %379, 1
  %400 = icmp ne i64 %399, 0
  %401 = and i64 %379, 255
  %402 = icmp eq i64 %401, 10
  %403 = or i1 %400, %402
  %404 = and i64 %379, 2
  %405 = icmp eq i64 %404, 0
  %406 = select i1 %405, i64 4, i64 255
  %407 = and i64 %406, %379
  %408 = select i1 %403, i64 1, i64 %407
  %409 = icmp ne i64 %398, %408
  %410 = icmp eq i64 %398, 1
  %411 = or i1 %410, %409
  br i1 %411, label %412, label %460
412:
  %413 = icmp eq i64 %398, %408
  %414 = icmp eq i64 %398, 14
  %415 = or i1 %414, %413
  %416 = icmp eq i64 %408, 14
  %417 = or i1 %416, %415
  br i1 %417, label %421, label %418
418:
  %419 = load i64, ptr %11, align 8
  %420 = or i64 %419, 1
  store i64 %420, ptr %11, align 8
  br label %421
421:
  br i1 %410, label %427, label %422
422:
  %423 = icmp samesign ult i64 %398, 7
  br i1 %423, label %424, label %427
424:
  %425 = getelementptr inbounds nuw i64, ptr @0, i64 %398
  %426 = load i64, ptr %425, align 8
  br label %427
427:
  %428 = phi i64 [ %426, %424 ], [ 2, %421 ], [ 0, %422 ]
  %429 = icmp eq i64 %408, 1
  br i1 %429, label %633, label %628
430:
  br i1 %410, label %436, label %431
431:
  %432 = icmp samesign ult i64 %398, 7
  br i1 %432, label %433, label %436
433:
  %434 = getelementptr inbounds nuw i64, ptr @0, i64 %398
  %435 = load i64, ptr %434, align 8
  br label %436
436:
  %437 = phi i64 [ %435, %433 ], [ 2, %430 ], [ 0, %431 ]
  br i1 %429, label %641, label %636
438:
  br i1 %410, label %457, label %460
439:
  %440 = shl nuw i64 %378, 32
  %441 = ashr i64 %440, 33
  br label %458
442:
  %443 = load i64, ptr %18, align 8
  %444 = add i64 %443, 200
  %445 = inttoptr i64 %444 to ptr
  %446 = load i64, ptr %445, align 8
  %447 = lshr i64 %378, 8
  %448 = xor i64 %447, -1
  %449 = shl nsw i64 %448, 3
  %450 = add i64 %446, %449
  %451 = inttoptr i64 %450 to ptr
  %452 = load i64, ptr %451, align 8
  %453 = add nsw i64 %452, 40
  %454 = inttoptr i64 %453 to ptr
  %455 = load i32, ptr %454, align 4
  %456 = sext i32 %455 to i64
  br label %458
457:
  br i1 %390, label %439, label %442
458:
  %459 = phi i64 [ %441, %439 ], [ %456, %442 ]
  br i1 %400, label %644, label %647
460:
  br i1 %395, label %463, label %461
461:
  %462 = sub nsw i64 %378, %379
  br label %687
463:
  %464 = icmp eq i64 %398, 4
  %465 = load i64, ptr %18, align 8
  %466 = shl nuw nsw i64 %378, 1
  br i1 %464, label %469, label %467
467:
  %468 = shl nuw nsw i64 %379, 1
  br label %583
469:
  %470 = add i64 %465, 4
  %471 = add i64 %470, %466
  %472 = inttoptr i64 %471 to ptr
  %473 = load i32, ptr %472, align 4
  %474 = shl nuw nsw i64 %379, 1
  %475 = add i64 %470, %474
  %476 = inttoptr i64 %475 to ptr
  %477 = load i32, ptr %476, align 4
  %478 = icmp eq i32 %473, %477
  br i1 %478, label %583, label %479
479:
  %480 = add nsw i64 %465, %466
  %481 = add i64 %480, 4
  %482 = inttoptr i64 %481 to ptr
  %483 = load i32, ptr %482, align 4
  %484 = zext i32 %483 to i64
  %485 = shl nuw nsw i64 %484, 1
  %486 = add nsw i64 %485, %465
  %487 = add i64 %486, 4
  %488 = inttoptr i64 %487 to ptr
  %489 = load i32, ptr %488, align 4
  %490 = add nsw i64 %465, %474
  %491 = add i64 %490, 4
  %492 = inttoptr i64 %491 to ptr
  %493 = load i32, ptr %492, align 4
  %494 = zext i32 %493 to i64
  %495 = shl nuw nsw i64 %494, 1
  %496 = add nsw i64 %495, %465
  %497 = add i64 %496, 4
  %498 = inttoptr i64 %497 to ptr
  %499 = load i32, ptr %498, align 4
  %500 = icmp eq i32 %499, 6
  %501 = icmp eq i32 %489, 6
  %502 = and i1 %501, %500
  br i1 %502, label %583, label %503
503:
  %504 = inttoptr i64 %496 to ptr
  %505 = load i32, ptr %504, align 4
  %506 = icmp ult i32 %505, 2
  br i1 %506, label %541, label %507
507:
  %508 = and i64 %378, 5
  %509 = icmp eq i64 %508, 4
  br i1 %509, label %510, label %524
510:
  %511 = inttoptr i64 %480 to ptr
  %512 = load i32, ptr %511, align 4
  %513 = and i32 %512, 1
  %514 = icmp eq i32 %513, 0
  br i1 %514, label %524, label %515
515:
  %516 = xor i32 %512, %505
  %517 = icmp ult i32 %516, 2
  br i1 %517, label %518, label %541
518:
  %519 = add nsw i64 %496, 8
  %520 = inttoptr i64 %519 to ptr
  %521 = load i32, ptr %520, align 4
  %522 = and i32 %521, 1
  %523 = icmp eq i32 %522, 0
  br i1 %523, label %579, label %541
524:
  %525 = add nsw i64 %486, 8
  %526 = inttoptr i64 %525 to ptr
  %527 = load i32, ptr %526, align 4
  %528 = zext i32 %527 to i64
  %529 = and i32 %527, 1
  %530 = icmp ne i32 %529, 0
  %531 = and i64 %528, 255
  %532 = icmp eq i64 %531, 10
  %533 = or i1 %530, %532
  br i1 %533, label %541, label %534
534:
  %535 = and i32 %527, 2
  %536 = icmp eq i32 %535, 0
  %537 = select i1 %536, i64 4, i64 254
  %538 = and i64 %537, %528
  %539 = icmp ne i64 %538, 6
  %540 = or i1 %500, %539
  br i1 %540, label %541, label %579
541:
  %542 = inttoptr i64 %486 to ptr
  %543 = load i32, ptr %542, align 4
  %544 = icmp ult i32 %543, 2
  br i1 %544, label %583, label %545
545:
  %546 = and i64 %379, 7
  %547 = icmp eq i64 %546, 4
  br i1 %547, label %548, label %562
548:
  %549 = inttoptr i64 %490 to ptr
  %550 = load i32, ptr %549, align 4
  %551 = and i32 %550, 1
  %552 = icmp eq i32 %551, 0
  br i1 %552, label %562, label %553
553:
  %554 = xor i32 %550, %543
  %555 = icmp ult i32 %554, 2
  br i1 %555, label %556, label %583
556:
  %557 = add nsw i64 %486, 8
  %558 = inttoptr i64 %557 to ptr
  %559 = load i32, ptr %558, align 4
  %560 = and i32 %559, 1
  %561 = icmp eq i32 %560, 0
  br i1 %561, label %579, label %583
562:
  %563 = add nsw i64 %496, 8
  %564 = inttoptr i64 %563 to ptr
  %565 = load i32, ptr %564, align 4
  %566 = zext i32 %565 to i64
  %567 = and i32 %565, 1
  %568 = icmp ne i32 %567, 0
  %569 = and i64 %566, 255
  %570 = icmp eq i64 %569, 10
  %571 = or i1 %568, %570
  br i1 %571, label %583, label %572
572:
  %573 = and i32 %565, 2
  %574 = icmp eq i32 %573, 0
  %575 = select i1 %574, i64 4, i64 254
  %576 = and i64 %575, %566
  %577 = icmp ne i64 %576, 6
  %578 = or i1 %501, %577
  br i1 %578, label %583, label %579
579:
  %580 = load i64, ptr %11, align 8
  %581 = or i64 %580, 1
  store i64 %581, ptr %11, align 8
  %582 = load i64, ptr %18, align 8
  br label %583
583:
  %584 = phi i64 [ %468, %467 ], [ %474, %562 ], [ %474, %572 ], [ %474, %541 ], [ %474, %553 ], [ %474, %479 ], [ %474, %556 ], [ %474, %579 ], [ %474, %469 ]
  %585 = phi i64 [ %465, %467 ], [ %465, %562 ], [ %465, %572 ], [ %465, %541 ], [ %465, %553 ], [ %465, %479 ], [ %465, %556 ], [ %582, %579 ], [ %465, %469 ]
  %586 = phi i1 [ false, %467 ], [ true, %562 ], [ true, %572 ], [ true, %541 ], [ true, %553 ], [ true, %479 ], [ true, %556 ], [ true, %579 ], [ false, %469 ]
  %587 = add nsw i64 %585, %466
  %588 = inttoptr i64 %587 to ptr
  %589 = load i32, ptr %588, align 4
  %590 = lshr i32 %589, 1
  %591 = zext nneg i32 %590 to i64
  %592 = add nsw i64 %585, %584
  %593 = inttoptr i64 %592 to ptr
  %594 = load i32, ptr %593, align 4
  %595 = lshr i32 %594, 1
  %596 = icmp eq i32 %590, %595
  br i1 %596, label %600, label %597
597:
  %598 = zext nneg i32 %595 to i64
  %599 = sub nsw i64 %591, %598
  br label %687
600:
  br i1 %586, label %601, label %609
601:
  %602 = add i64 %587, 4
  %603 = inttoptr i64 %602 to ptr
  %604 = load i32, ptr %603, align 4
  %605 = add i64 %592, 4
  %606 = inttoptr i64 %605 to ptr
  %607 = load i32, ptr %606, align 4
  %608 = icmp eq i32 %604, %607
  br i1 %608, label %692, label %623
609:
  %610 = add nsw i64 %587, 8
  %611 = add nsw i64 %592, 8
  br label %665
612:
  %613 = sub nsw i64 %378, %379
  br label %687
614:
  %615 = shl i64 %685, 2
  %616 = add i64 %615, %610
  %617 = inttoptr i64 %616 to ptr
  %618 = load i32, ptr %617, align 4
  %619 = add i64 %615, %611
  %620 = inttoptr i64 %619 to ptr
  %621 = load i32, ptr %620, align 4
  %622 = icmp eq i32 %618, %621
  br i1 %622, label %692, label %623
623:
  %624 = phi i32 [ %618, %614 ], [ %604, %601 ]
  %625 = phi i32 [ %621, %614 ], [ %607, %601 ]
  %626 = zext i32 %625 to i64
  %627 = zext i32 %624 to i64
  br label %377
628:
  %629 = icmp samesign ult i64 %408, 7
  br i1 %629, label %630, label %633
630:
  %631 = getelementptr inbounds nuw i64, ptr @0, i64 %408
  %632 = load i64, ptr %631, align 8
  br label %633
633:
  %634 = phi i64 [ %632, %630 ], [ 2, %427 ], [ 0, %628 ]
  %635 = icmp eq i64 %428, %634
  br i1 %635, label %438, label %430
636:
  %637 = icmp samesign ult i64 %408, 7
  br i1 %637, label %638, label %641
638:
  %639 = getelementptr inbounds nuw i64, ptr @1, i64 %408
  %640 = load i64, ptr %639, align 8
  br label %641
641:
  %642 = phi i64 [ %640, %638 ], [ -2, %436 ], [ 0, %636 ]
  %643 = add nsw i64 %642, %437
  br label %687
644:
  %645 = shl nuw i64 %379, 32
  %646 = ashr i64 %645, 33
  br label %662
647:
  %648 = load i64, ptr %18, align 8
  %649 = add i64 %648, 200
  %650 = inttoptr i64 %649 to ptr
  %651 = load i64, ptr %650, align 8
  %652 = lshr i64 %379, 8
  %653 = xor i64 %652, -1
  %654 = shl nsw i64 %653, 3
  %655 = add i64 %651, %654
  %656 = inttoptr i64 %655 to ptr
  %657 = load i64, ptr %656, align 8
  %658 = add nsw i64 %657, 40
  %659 = inttoptr i64 %658 to ptr
  %660 = load i32, ptr %659, align 4
  %661 = sext i32 %660 to i64
  br label %662
662:
  %663 = phi i64 [ %646, %644 ], [ %661, %647 ]
  %664 = sub nsw i64 %459, %663
  br label %687
665:
  %666 = phi i64 [ 0, %609 ], [ %682, %681 ]
  %667 = shl nsw i64 %666, 2
  %668 = add nsw i64 %667, %610
  %669 = add nsw i64 %667, %611
  %670 = inttoptr i64 %668 to ptr
  %671 = load <8 x i32>, ptr %670, align 4
  %672 = inttoptr i64 %669 to ptr
  %673 = load <8 x i32>, ptr %672, align 4
  %674 = icmp ne <8 x i32> %671, %673
  %675 = bitcast <8 x i1> %674 to i8
  %676 = icmp eq i8 %675, 0
  br i1 %676, label %681, label %677
677:
  %678 = tail call i8 @llvm.cttz.i8(i8 %675, i1 true)
  %679 = zext nneg i8 %678 to i64
  %680 = or disjoint i64 %666, %679
  br label %684
681:
  %682 = add nuw nsw i64 %666, 8
  %683 = icmp samesign ult i64 %682, %591
  br i1 %683, label %665, label %684
684:
  %685 = phi i64 [ %680, %677 ], [ %682, %681 ]
  %686 = icmp slt i64 %685, %591
  br i1 %686, label %614, label %612
687:
  %688 = phi i64 [ %388, %383 ], [ %643, %641 ], [ %664, %662 ], [ %462, %461 ], [ %599, %597 ], [ %613, %612 ]
  %689 = freeze i64 %688
  %690 = icmp slt i64 %689, 0
  %691 = select i1 %690, i64 258, i64 2
  br label %692
692:
  %693 = phi i64 [ 2, %375 ], [ %691, %687 ], [ 2, %614 ], [ 2, %601 ]
  %694 = load i64, ptr %11, align 8
  %695 = icmp eq i64 %694, 0
  br i1 %695, label %696, label %699
696:
  store i64 %354, ptr %366, align 8
  %697 = shl nuw nsw i64 %693, 32
  %698 = or disjoint i64 %697, 82
  store i64 %698, ptr %364, align 8
  br label %699
699:
  %700 = phi i64 [ %372, %352 ], [ %693, %696 ], [ %693, %692 ]
  %701 = icmp eq i64 %700, 258
  br i1 %701, label %705, label %1397
702:
  %703 = phi i64 [ %53, %48 ], [ %308, %306 ], [ %329, %327 ], [ %127, %126 ], [ %264, %262 ], [ %278, %277 ]
  %704 = icmp sgt i64 %703, -1
  br i1 %704, label %1397, label %705
705:
  %706 = add nsw i64 %22, -1
  %707 = shl i64 %706, 2
  %708 = add i64 %707, %2
  %709 = inttoptr i64 %708 to ptr
  %710 = load i32, ptr %709, align 4
  store i32 %710, ptr %26, align 4
  %711 = icmp sgt i64 %706, %30
  br i1 %711, label %712, label %1397
712:
  %713 = phi i64 [ %1393, %1387 ], [ %24, %705 ]
  %714 = phi i64 [ %1388, %1387 ], [ %706, %705 ]
  %715 = add i64 %20, %713
  %716 = inttoptr i64 %715 to ptr
  %717 = load i32, ptr %716, align 4
  %718 = zext i32 %717 to i64
  %719 = or i64 %718, %28
  %720 = and i64 %719, 3
  %721 = icmp eq i64 %720, 0
  br i1 %721, label %1034, label %722
722:
  %723 = icmp eq i32 %27, %717
  br i1 %723, label %1397, label %724
724:
  %725 = phi i64 [ %974, %970 ], [ %718, %722 ]
  %726 = phi i64 [ %973, %970 ], [ %28, %722 ]
  %727 = and i64 %725, 1
  %728 = and i64 %727, %726
  %729 = icmp eq i64 %728, 0
  br i1 %729, label %736, label %730
730:
  %731 = shl nuw i64 %726, 32
  %732 = ashr i64 %731, 33
  %733 = shl nuw i64 %725, 32
  %734 = ashr i64 %733, 33
  %735 = sub nsw i64 %732, %734
  br label %1384
736:
  %737 = and i64 %726, 1
  %738 = icmp ne i64 %737, 0
  %739 = and i64 %726, 255
  %740 = icmp eq i64 %739, 10
  %741 = or i1 %738, %740
  %742 = and i64 %726, 2
  %743 = icmp eq i64 %742, 0
  %744 = select i1 %743, i64 4, i64 255
  %745 = and i64 %744, %726
  %746 = select i1 %741, i64 1, i64 %745
  %747 = icmp ne i64 %727, 0
  %748 = and i64 %725, 255
  %749 = icmp eq i64 %748, 10
  %750 = or i1 %747, %749
  %751 = and i64 %725, 2
  %752 = icmp eq i64 %751, 0
  %753 = select i1 %752, i64 4, i64 255
  %754 = and i64 %753, %725
  %755 = select i1 %750, i64 1, i64 %754
  %756 = icmp ne i64 %746, %755
  %757 = icmp eq i64 %746, 1
  %758 = or i1 %756, %757
  br i1 %758, label %759, label %807
759:
  %760 = icmp eq i64 %746, %755
  %761 = icmp eq i64 %746, 14
  %762 = or i1 %760, %761
  %763 = icmp eq i64 %755, 14
  %764 = or i1 %763, %762
  br i1 %764, label %768, label %765
765:
  %766 = load i64, ptr %11, align 8
  %767 = or i64 %766, 1
  store i64 %767, ptr %11, align 8
  br label %768
768:
  br i1 %757, label %774, label %769
769:
  %770 = icmp samesign ult i64 %746, 7
  br i1 %770, label %771, label %774
771:
  %772 = getelementptr inbounds nuw i64, ptr @0, i64 %746
  %773 = load i64, ptr %772, align 8
  br label %774
774:
  %775 = phi i64 [ %773, %771 ], [ 2, %768 ], [ 0, %769 ]
  %776 = icmp eq i64 %755, 1
  br i1 %776, label %980, label %975
777:
  br i1 %757, label %783, label %778
778:
  %779 = icmp samesign ult i64 %746, 7
  br i1 %779, label %780, label %783
780:
  %781 = getelementptr inbounds nuw i64, ptr @0, i64 %746
  %782 = load i64, ptr %781, align 8
  br label %783
783:
  %784 = phi i64 [ %782, %780 ], [ 2, %777 ], [ 0, %778 ]
  br i1 %776, label %988, label %983
785:
  br i1 %757, label %804, label %807
786:
  %787 = shl nuw i64 %726, 32
  %788 = ashr i64 %787, 33
  br label %805
789:
  %790 = load i64, ptr %18, align 8
  %791 = add i64 %790, 200
  %792 = inttoptr i64 %791 to ptr
  %793 = load i64, ptr %792, align 8
  %794 = lshr i64 %726, 8
  %795 = xor i64 %794, -1
  %796 = shl nsw i64 %795, 3
  %797 = add i64 %793, %796
  %798 = inttoptr i64 %797 to ptr
  %799 = load i64, ptr %798, align 8
  %800 = add nsw i64 %799, 40
  %801 = inttoptr i64 %800 to ptr
  %802 = load i32, ptr %801, align 4
  %803 = sext i32 %802 to i64
  br label %805
804:
  br i1 %738, label %786, label %789
805:
  %806 = phi i64 [ %788, %786 ], [ %803, %789 ]
  br i1 %747, label %991, label %994
807:
  br i1 %743, label %810, label %808
808:
  %809 = sub nsw i64 %726, %725
  br label %1384
810:
  %811 = icmp eq i64 %746, 4
  %812 = load i64, ptr %18, align 8
  %813 = shl nuw nsw i64 %726, 1
  br i1 %811, label %816, label %814
814:
  %815 = shl nuw nsw i64 %725, 1
  br label %930
816:
  %817 = add i64 %812, 4
  %818 = add i64 %817, %813
  %819 = inttoptr i64 %818 to ptr
  %820 = load i32, ptr %819, align 4
  %821 = shl nuw nsw i64 %725, 1
  %822 = add i64 %817, %821
  %823 = inttoptr i64 %822 to ptr
  %824 = load i32, ptr %823, align 4
  %825 = icmp eq i32 %820, %824
  br i1 %825, label %930, label %826
826:
  %827 = add nsw i64 %812, %813
  %828 = add i64 %827, 4
  %829 = inttoptr i64 %828 to ptr
  %830 = load i32, ptr %829, align 4
  %831 = zext i32 %830 to i64
  %832 = shl nuw nsw i64 %831, 1
  %833 = add nsw i64 %832, %812
  %834 = add i64 %833, 4
  %835 = inttoptr i64 %834 to ptr
  %836 = load i32, ptr %835, align 4
  %837 = add nsw i64 %812, %821
  %838 = add i64 %837, 4
  %839 = inttoptr i64 %838 to ptr
  %840 = load i32, ptr %839, align 4
  %841 = zext i32 %840 to i64
  %842 = shl nuw nsw i64 %841, 1
  %843 = add nsw i64 %842, %812
  %844 = add i64 %843, 4
  %845 = inttoptr i64 %844 to ptr
  %846 = load i32, ptr %845, align 4
  %847 = icmp eq i32 %846, 6
  %848 = icmp eq i32 %836, 6
  %849 = and i1 %848, %847
  br i1 %849, label %930, label %850
850:
  %851 = inttoptr i64 %843 to ptr
  %852 = load i32, ptr %851, align 4
  %853 = icmp ult i32 %852, 2
  br i1 %853, label %888, label %854
854:
  %855 = and i64 %726, 5
  %856 = icmp eq i64 %855, 4
  br i1 %856, label %857, label %871
857:
  %858 = inttoptr i64 %827 to ptr
  %859 = load i32, ptr %858, align 4
  %860 = and i32 %859, 1
  %861 = icmp eq i32 %860, 0
  br i1 %861, label %871, label %862
862:
  %863 = xor i32 %859, %852
  %864 = icmp ult i32 %863, 2
  br i1 %864, label %865, label %888
865:
  %866 = add nsw i64 %843, 8
  %867 = inttoptr i64 %866 to ptr
  %868 = load i32, ptr %867, align 4
  %869 = and i32 %868, 1
  %870 = icmp eq i32 %869, 0
  br i1 %870, label %926, label %888
871:
  %872 = add nsw i64 %833, 8
  %873 = inttoptr i64 %872 to ptr
  %874 = load i32, ptr %873, align 4
  %875 = zext i32 %874 to i64
  %876 = and i32 %874, 1
  %877 = icmp ne i32 %876, 0
  %878 = and i64 %875, 255
  %879 = icmp eq i64 %878, 10
  %880 = or i1 %877, %879
  br i1 %880, label %888, label %881
881:
  %882 = and i32 %874, 2
  %883 = icmp eq i32 %882, 0
  %884 = select i1 %883, i64 4, i64 254
  %885 = and i64 %884, %875
  %886 = icmp ne i64 %885, 6
  %887 = or i1 %847, %886
  br i1 %887, label %888, label %926
888:
  %889 = inttoptr i64 %833 to ptr
  %890 = load i32, ptr %889, align 4
  %891 = icmp ult i32 %890, 2
  br i1 %891, label %930, label %892
892:
  %893 = and i64 %725, 7
  %894 = icmp eq i64 %893, 4
  br i1 %894, label %895, label %909
895:
  %896 = inttoptr i64 %837 to ptr
  %897 = load i32, ptr %896, align 4
  %898 = and i32 %897, 1
  %899 = icmp eq i32 %898, 0
  br i1 %899, label %909, label %900
900:
  %901 = xor i32 %897, %890
  %902 = icmp ult i32 %901, 2
  br i1 %902, label %903, label %930
903:
  %904 = add nsw i64 %833, 8
  %905 = inttoptr i64 %904 to ptr
  %906 = load i32, ptr %905, align 4
  %907 = and i32 %906, 1
  %908 = icmp eq i32 %907, 0
  br i1 %908, label %926, label %930
909:
  %910 = add nsw i64 %843, 8
  %911 = inttoptr i64 %910 to ptr
  %912 = load i32, ptr %911, align 4
  %913 = zext i32 %912 to i64
  %914 = and i32 %912, 1
  %915 = icmp ne i32 %914, 0
  %916 = and i64 %913, 255
  %917 = icmp eq i64 %916, 10
  %918 = or i1 %915, %917
  br i1 %918, label %930, label %919
919:
  %920 = and i32 %912, 2
  %921 = icmp eq i32 %920, 0
  %922 = select i1 %921, i64 4, i64 254
  %923 = and i64 %922, %913
  %924 = icmp ne i64 %923, 6
  %925 = or i1 %848, %924
  br i1 %925, label %930, label %926
926:
  %927 = load i64, ptr %11, align 8
  %928 = or i64 %927, 1
  store i64 %928, ptr %11, align 8
  %929 = load i64, ptr %18, align 8
  br label %930
930:
  %931 = phi i64 [ %815, %814 ], [ %821, %909 ], [ %821, %919 ], [ %821, %888 ], [ %821, %900 ], [ %821, %826 ], [ %821, %903 ], [ %821, %926 ], [ %821, %816 ]
  %932 = phi i64 [ %812, %814 ], [ %812, %909 ], [ %812, %919 ], [ %812, %888 ], [ %812, %900 ], [ %812, %826 ], [ %812, %903 ], [ %929, %926 ], [ %812, %816 ]
  %933 = phi i1 [ false, %814 ], [ true, %909 ], [ true, %919 ], [ true, %888 ], [ true, %900 ], [ true, %826 ], [ true, %903 ], [ true, %926 ], [ false, %816 ]
  %934 = add nsw i64 %932, %813
  %935 = inttoptr i64 %934 to ptr
  %936 = load i32, ptr %935, align 4
  %937 = lshr i32 %936, 1
  %938 = zext nneg i32 %937 to i64
  %939 = add nsw i64 %932, %931
  %940 = inttoptr i64 %939 to ptr
  %941 = load i32, ptr %940, align 4
  %942 = lshr i32 %941, 1
  %943 = icmp eq i32 %937, %942
  br i1 %943, label %947, label %944
944:
  %945 = zext nneg i32 %942 to i64
  %946 = sub nsw i64 %938, %945
  br label %1384
947:
  br i1 %933, label %948, label %956
948:
  %949 = add i64 %934, 4
  %950 = inttoptr i64 %949 to ptr
  %951 = load i32, ptr %950, align 4
  %952 = add i64 %939, 4
  %953 = inttoptr i64 %952 to ptr
  %954 = load i32, ptr %953, align 4
  %955 = icmp eq i32 %951, %954
  br i1 %955, label %1397, label %970
956:
  %957 = add nsw i64 %934, 8
  %958 = add nsw i64 %939, 8
  br label %1012
959:
  %960 = sub nsw i64 %726, %725
  br label %1384
961:
  %962 = shl i64 %1032, 2
  %963 = add i64 %962, %957
  %964 = inttoptr i64 %963 to ptr
  %965 = load i32, ptr %964, align 4
  %966 = add i64 %962, %958
  %967 = inttoptr i64 %966 to ptr
  %968 = load i32, ptr %967, align 4
  %969 = icmp eq i32 %965, %968
  br i1 %969, label %1397, label %970
970:
  %971 = phi i32 [ %968, %961 ], [ %954, %948 ]
  %972 = phi i32 [ %965, %961 ], [ %951, %948 ]
  %973 = zext i32 %972 to i64
  %974 = zext i32 %971 to i64
  br label %724
975:
  %976 = icmp samesign ult i64 %755, 7
  br i1 %976, label %977, label %980
977:
  %978 = getelementptr inbounds nuw i64, ptr @0, i64 %755
  %979 = load i64, ptr %978, align 8
  br label %980
980:
  %981 = phi i64 [ %979, %977 ], [ 2, %774 ], [ 0, %975 ]
  %982 = icmp eq i64 %775, %981
  br i1 %982, label %785, label %777
983:
  %984 = icmp samesign ult i64 %755, 7
  br i1 %984, label %985, label %988
985:
  %986 = getelementptr inbounds nuw i64, ptr @1, i64 %755
  %987 = load i64, ptr %986, align 8
  br label %988
988:
  %989 = phi i64 [ %987, %985 ], [ -2, %783 ], [ 0, %983 ]
  %990 = add nsw i64 %989, %784
  br label %1384
991:
  %992 = shl nuw i64 %725, 32
  %993 = ashr i64 %992, 33
  br label %1009
994:
  %995 = load i64, ptr %18, align 8
  %996 = add i64 %995, 200
  %997 = inttoptr i64 %996 to ptr
  %998 = load i64, ptr %997, align 8
  %999 = lshr i64 %725, 8
  %1000 = xor i64 %999, -1
  %1001 = shl nsw i64 %1000, 3
  %1002 = add i64 %998, %1001
  %1003 = inttoptr i64 %1002 to ptr
  %1004 = load i64, ptr %1003, align 8
  %1005 = add nsw i64 %1004, 40
  %1006 = inttoptr i64 %1005 to ptr
  %1007 = load i32, ptr %1006, align 4
  %1008 = sext i32 %1007 to i64
  br label %1009
1009:
  %1010 = phi i64 [ %993, %991 ], [ %1008, %994 ]
  %1011 = sub nsw i64 %806, %1010
  br label %1384
1012:
  %1013 = phi i64 [ 0, %956 ], [ %1029, %1028 ]
  %1014 = shl nsw i64 %1013, 2
  %1015 = add nsw i64 %1014, %957
  %1016 = add nsw i64 %1014, %958
  %1017 = inttoptr i64 %1015 to ptr
  %1018 = load <8 x i32>, ptr %1017, align 4
  %1019 = inttoptr i64 %1016 to ptr
  %1020 = load <8 x i32>, ptr %1019, align 4
  %1021 = icmp ne <8 x i32> %1018, %1020
  %1022 = bitcast <8 x i1> %1021 to i8
  %1023 = icmp eq i8 %1022, 0
  br i1 %1023, label %1028, label %1024
1024:
  %1025 = tail call i8 @llvm.cttz.i8(i8 %1022, i1 true)
  %1026 = zext nneg i8 %1025 to i64
  %1027 = or disjoint i64 %1013, %1026
  br label %1031
1028:
  %1029 = add nuw nsw i64 %1013, 8
  %1030 = icmp samesign ult i64 %1029, %938
  br i1 %1030, label %1012, label %1031
1031:
  %1032 = phi i64 [ %1027, %1024 ], [ %1029, %1028 ]
  %1033 = icmp slt i64 %1032, %938
  br i1 %1033, label %961, label %959
1034:
  %1035 = shl nuw i64 %718, 32
  %1036 = or disjoint i64 %1035, %28
  %1037 = xor i64 %1036, -7046029254386353131
  %1038 = zext i64 %1037 to i128
  %1039 = mul nuw i128 %1038, 15485907386658061761
  %1040 = lshr i128 %1039, 64
  %1041 = xor i128 %1040, %1039
  %1042 = trunc i128 %1041 to i64
  %1043 = and i64 %1042, 262128
  %1044 = add nsw i64 %1043, %19
  %1045 = add i64 %1044, 8
  %1046 = inttoptr i64 %1045 to ptr
  %1047 = load i64, ptr %1046, align 8
  %1048 = inttoptr i64 %1044 to ptr
  %1049 = load i64, ptr %1048, align 8
  %1050 = and i64 %1047, 4294967295
  %1051 = icmp ne i64 %1049, %1036
  %1052 = icmp ne i64 %1050, 82
  %1053 = or i1 %1051, %1052
  %1054 = lshr i64 %1047, 32
  %1055 = icmp eq i64 %1054, 0
  %1056 = or i1 %1055, %1053
  br i1 %1056, label %1057, label %1381
1057:
  %1058 = icmp eq i32 %27, %717
  br i1 %1058, label %1374, label %1059
1059:
  %1060 = phi i64 [ %1309, %1305 ], [ %718, %1057 ]
  %1061 = phi i64 [ %1308, %1305 ], [ %28, %1057 ]
  %1062 = and i64 %1060, 1
  %1063 = and i64 %1062, %1061
  %1064 = icmp eq i64 %1063, 0
  br i1 %1064, label %1071, label %1065
1065:
  %1066 = shl nuw i64 %1061, 32
  %1067 = ashr i64 %1066, 33
  %1068 = shl nuw i64 %1060, 32
  %1069 = ashr i64 %1068, 33
  %1070 = sub nsw i64 %1067, %1069
  br label %1369
1071:
  %1072 = and i64 %1061, 1
  %1073 = icmp ne i64 %1072, 0
  %1074 = and i64 %1061, 255
  %1075 = icmp eq i64 %1074, 10
  %1076 = or i1 %1073, %1075
  %1077 = and i64 %1061, 2
  %1078 = icmp eq i64 %1077, 0
  %1079 = select i1 %1078, i64 4, i64 255
  %1080 = and i64 %1079, %1061
  %1081 = select i1 %1076, i64 1, i64 %1080
  %1082 = icmp ne i64 %1062, 0
  %1083 = and i64 %1060, 255
  %1084 = icmp eq i64 %1083, 10
  %1085 = or i1 %1082, %1084
  %1086 = and i64 %1060, 2
  %1087 = icmp eq i64 %1086, 0
  %1088 = select i1 %1087, i64 4, i64 255
  %1089 = and i64 %1088, %1060
  %1090 = select i1 %1085, i64 1, i64 %1089
  %1091 = icmp ne i64 %1081, %1090
  %1092 = icmp eq i64 %1081, 1
  %1093 = or i1 %1091, %1092
  br i1 %1093, label %1094, label %1142
1094:
  %1095 = icmp eq i64 %1081, %1090
  %1096 = icmp eq i64 %1081, 14
  %1097 = or i1 %1095, %1096
  %1098 = icmp eq i64 %1090, 14
  %1099 = or i1 %1098, %1097
  br i1 %1099, label %1103, label %1100
1100:
  %1101 = load i64, ptr %11, align 8
  %1102 = or i64 %1101, 1
  store i64 %1102, ptr %11, align 8
  br label %1103
1103:
  br i1 %1092, label %1109, label %1104
1104:
  %1105 = icmp samesign ult i64 %1081, 7
  br i1 %1105, label %1106, label %1109
1106:
  %1107 = getelementptr inbounds nuw i64, ptr @0, i64 %1081
  %1108 = load i64, ptr %1107, align 8
  br label %1109
1109:
  %1110 = phi i64 [ %1108, %1106 ], [ 2, %1103 ], [ 0, %1104 ]
  %1111 = icmp eq i64 %1090, 1
  br i1 %1111, label %1315, label %1310
1112:
  br i1 %1092, label %1118, label %1113
1113:
  %1114 = icmp samesign ult i64 %1081, 7
  br i1 %1114, label %1115, label %1118
1115:
  %1116 = getelementptr inbounds nuw i64, ptr @0, i64 %1081
  %1117 = load i64, ptr %1116, align 8
  br label %1118
1118:
  %1119 = phi i64 [ %1117, %1115 ], [ 2, %1112 ], [ 0, %1113 ]
  br i1 %1111, label %1323, label %1318
1120:
  br i1 %1092, label %1139, label %1142
1121:
  %1122 = shl nuw i64 %1061, 32
  %1123 = ashr i64 %1122, 33
  br label %1140
1124:
  %1125 = load i64, ptr %18, align 8
  %1126 = add i64 %1125, 200
  %1127 = inttoptr i64 %1126 to ptr
  %1128 = load i64, ptr %1127, align 8
  %1129 = lshr i64 %1061, 8
  %1130 = xor i64 %1129, -1
  %1131 = shl nsw i64 %1130, 3
  %1132 = add i64 %1128, %1131
  %1133 = inttoptr i64 %1132 to ptr
  %1134 = load i64, ptr %1133, align 8
  %1135 = add nsw i64 %1134, 40
  %1136 = inttoptr i64 %1135 to ptr
  %1137 = load i32, ptr %1136, align 4
  %1138 = sext i32 %1137 to i64
  br label %1140
1139:
  br i1 %1073, label %1121, label %1124
1140:
  %1141 = phi i64 [ %1123, %1121 ], [ %1138, %1124 ]
  br i1 %1082, label %1326, label %1329
1142:
  br i1 %1078, label %1145, label %1143
1143:
  %1144 = sub nsw i64 %1061, %1060
  br label %1369
1145:
  %1146 = icmp eq i64 %1081, 4
  %1147 = load i64, ptr %18, align 8
  %1148 = shl nuw nsw i64 %1061, 1
  br i1 %1146, label %1151, label %1149
1149:
  %1150 = shl nuw nsw i64 %1060, 1
  br label %1265
1151:
  %1152 = add i64 %1147, 4
  %1153 = add i64 %1152, %1148
  %1154 = inttoptr i64 %1153 to ptr
  %1155 = load i32, ptr %1154, align 4
  %1156 = shl nuw nsw i64 %1060, 1
  %1157 = add i64 %1152, %1156
  %1158 = inttoptr i64 %1157 to ptr
  %1159 = load i32, ptr %1158, align 4
  %1160 = icmp eq i32 %1155, %1159
  br i1 %1160, label %1265, label %1161
1161:
  %1162 = add nsw i64 %1147, %1148
  %1163 = add i64 %1162, 4
  %1164 = inttoptr i64 %1163 to ptr
  %1165 = load i32, ptr %1164, align 4
  %1166 = zext i32 %1165 to i64
  %1167 = shl nuw nsw i64 %1166, 1
  %1168 = add nsw i64 %1167, %1147
  %1169 = add i64 %1168, 4
  %1170 = inttoptr i64 %1169 to ptr
  %1171 = load i32, ptr %1170, align 4
  %1172 = add nsw i64 %1147, %1156
  %1173 = add i64 %1172, 4
  %1174 = inttoptr i64 %1173 to ptr
  %1175 = load i32, ptr %1174, align 4
  %1176 = zext i32 %1175 to i64
  %1177 = shl nuw nsw i64 %1176, 1
  %1178 = add nsw i64 %1177, %1147
  %1179 = add i64 %1178, 4
  %1180 = inttoptr i64 %1179 to ptr
  %1181 = load i32, ptr %1180, align 4
  %1182 = icmp eq i32 %1181, 6
  %1183 = icmp eq i32 %1171, 6
  %1184 = and i1 %1183, %1182
  br i1 %1184, label %1265, label %1185
1185:
  %1186 = inttoptr i64 %1178 to ptr
  %1187 = load i32, ptr %1186, align 4
  %1188 = icmp ult i32 %1187, 2
  br i1 %1188, label %1223, label %1189
1189:
  %1190 = and i64 %1061, 5
  %1191 = icmp eq i64 %1190, 4
  br i1 %1191, label %1192, label %1206
1192:
  %1193 = inttoptr i64 %1162 to ptr
  %1194 = load i32, ptr %1193, align 4
  %1195 = and i32 %1194, 1
  %1196 = icmp eq i32 %1195, 0
  br i1 %1196, label %1206, label %1197
1197:
  %1198 = xor i32 %1194, %1187
  %1199 = icmp ult i32 %1198, 2
  br i1 %1199, label %1200, label %1223
1200:
  %1201 = add nsw i64 %1178, 8
  %1202 = inttoptr i64 %1201 to ptr
  %1203 = load i32, ptr %1202, align 4
  %1204 = and i32 %1203, 1
  %1205 = icmp eq i32 %1204, 0
  br i1 %1205, label %1261, label %1223
1206:
  %1207 = add nsw i64 %1168, 8
  %1208 = inttoptr i64 %1207 to ptr
  %1209 = load i32, ptr %1208, align 4
  %1210 = zext i32 %1209 to i64
  %1211 = and i32 %1209, 1
  %1212 = icmp ne i32 %1211, 0
  %1213 = and i64 %1210, 255
  %1214 = icmp eq i64 %1213, 10
  %1215 = or i1 %1212, %1214
  br i1 %1215, label %1223, label %1216
1216:
  %1217 = and i32 %1209, 2
  %1218 = icmp eq i32 %1217, 0
  %1219 = select i1 %1218, i64 4, i64 254
  %1220 = and i64 %1219, %1210
  %1221 = icmp ne i64 %1220, 6
  %1222 = or i1 %1182, %1221
  br i1 %1222, label %1223, label %1261
1223:
  %1224 = inttoptr i64 %1168 to ptr
  %1225 = load i32, ptr %1224, align 4
  %1226 = icmp ult i32 %1225, 2
  br i1 %1226, label %1265, label %1227
1227:
  %1228 = and i64 %1060, 7
  %1229 = icmp eq i64 %1228, 4
  br i1 %1229, label %1230, label %1244
1230:
  %1231 = inttoptr i64 %1172 to ptr
  %1232 = load i32, ptr %1231, align 4
  %1233 = and i32 %1232, 1
  %1234 = icmp eq i32 %1233, 0
  br i1 %1234, label %1244, label %1235
1235:
  %1236 = xor i32 %1232, %1225
  %1237 = icmp ult i32 %1236, 2
  br i1 %1237, label %1238, label %1265
1238:
  %1239 = add nsw i64 %1168, 8
  %1240 = inttoptr i64 %1239 to ptr
  %1241 = load i32, ptr %1240, align 4
  %1242 = and i32 %1241, 1
  %1243 = icmp eq i32 %1242, 0
  br i1 %1243, label %1261, label %1265
1244:
  %1245 = add nsw i64 %1178, 8
  %1246 = inttoptr i64 %1245 to ptr
  %1247 = load i32, ptr %1246, align 4
  %1248 = zext i32 %1247 to i64
  %1249 = and i32 %1247, 1
  %1250 = icmp ne i32 %1249, 0
  %1251 = and i64 %1248, 255
  %1252 = icmp eq i64 %1251, 10
  %1253 = or i1 %1250, %1252
  br i1 %1253, label %1265, label %1254
1254:
  %1255 = and i32 %1247, 2
  %1256 = icmp eq i32 %1255, 0
  %1257 = select i1 %1256, i64 4, i64 254
  %1258 = and i64 %1257, %1248
  %1259 = icmp ne i64 %1258, 6
  %1260 = or i1 %1183, %1259
  br i1 %1260, label %1265, label %1261
1261:
  %1262 = load i64, ptr %11, align 8
  %1263 = or i64 %1262, 1
  store i64 %1263, ptr %11, align 8
  %1264 = load i64, ptr %18, align 8
  br label %1265
1265:
  %1266 = phi i64 [ %1150, %1149 ], [ %1156, %1244 ], [ %1156, %1254 ], [ %1156, %1223 ], [ %1156, %1235 ], [ %1156, %1161 ], [ %1156, %1238 ], [ %1156, %1261 ], [ %1156, %1151 ]
  %1267 = phi i64 [ %1147, %1149 ], [ %1147, %1244 ], [ %1147, %1254 ], [ %1147, %1223 ], [ %1147, %1235 ], [ %1147, %1161 ], [ %1147, %1238 ], [ %1264, %1261 ], [ %1147, %1151 ]
  %1268 = phi i1 [ false, %1149 ], [ true, %1244 ], [ true, %1254 ], [ true, %1223 ], [ true, %1235 ], [ true, %1161 ], [ true, %1238 ], [ true, %1261 ], [ false, %1151 ]
  %1269 = add nsw i64 %1267, %1148
  %1270 = inttoptr i64 %1269 to ptr
  %1271 = load i32, ptr %1270, align 4
  %1272 = lshr i32 %1271, 1
  %1273 = zext nneg i32 %1272 to i64
  %1274 = add nsw i64 %1267, %1266
  %1275 = inttoptr i64 %1274 to ptr
  %1276 = load i32, ptr %1275, align 4
  %1277 = lshr i32 %1276, 1
  %1278 = icmp eq i32 %1272, %1277
  br i1 %1278, label %1282, label %1279
1279:
  %1280 = zext nneg i32 %1277 to i64
  %1281 = sub nsw i64 %1273, %1280
  br label %1369
1282:
  br i1 %1268, label %1283, label %1291
1283:
  %1284 = add i64 %1269, 4
  %1285 = inttoptr i64 %1284 to ptr
  %1286 = load i32, ptr %1285, align 4
  %1287 = add i64 %1274, 4
  %1288 = inttoptr i64 %1287 to ptr
  %1289 = load i32, ptr %1288, align 4
  %1290 = icmp eq i32 %1286, %1289
  br i1 %1290, label %1374, label %1305
1291:
  %1292 = add nsw i64 %1269, 8
  %1293 = add nsw i64 %1274, 8
  br label %1347
1294:
  %1295 = sub nsw i64 %1061, %1060
  br label %1369
1296:
  %1297 = shl i64 %1367, 2
  %1298 = add i64 %1297, %1292
  %1299 = inttoptr i64 %1298 to ptr
  %1300 = load i32, ptr %1299, align 4
  %1301 = add i64 %1297, %1293
  %1302 = inttoptr i64 %1301 to ptr
  %1303 = load i32, ptr %1302, align 4
  %1304 = icmp eq i32 %1300, %1303
  br i1 %1304, label %1374, label %1305
1305:
  %1306 = phi i32 [ %1303, %1296 ], [ %1289, %1283 ]
  %1307 = phi i32 [ %1300, %1296 ], [ %1286, %1283 ]
  %1308 = zext i32 %1307 to i64
  %1309 = zext i32 %1306 to i64
  br label %1059
1310:
  %1311 = icmp samesign ult i64 %1090, 7
  br i1 %1311, label %1312, label %1315
1312:
  %1313 = getelementptr inbounds nuw i64, ptr @0, i64 %1090
  %1314 = load i64, ptr %1313, align 8
  br label %1315
1315:
  %1316 = phi i64 [ %1314, %1312 ], [ 2, %1109 ], [ 0, %1310 ]
  %1317 = icmp eq i64 %1110, %1316
  br i1 %1317, label %1120, label %1112
1318:
  %1319 = icmp samesign ult i64 %1090, 7
  br i1 %1319, label %1320, label %1323
1320:
  %1321 = getelementptr inbounds nuw i64, ptr @1, i64 %1090
  %1322 = load i64, ptr %1321, align 8
  br label %1323
1323:
  %1324 = phi i64 [ %1322, %1320 ], [ -2, %1118 ], [ 0, %1318 ]
  %1325 = add nsw i64 %1324, %1119
  br label %1369
1326:
  %1327 = shl nuw i64 %1060, 32
  %1328 = ashr i64 %1327, 33
  br label %1344
1329:
  %1330 = load i64, ptr %18, align 8
  %1331 = add i64 %1330, 200
  %1332 = inttoptr i64 %1331 to ptr
  %1333 = load i64, ptr %1332, align 8
  %1334 = lshr i64 %1060, 8
  %1335 = xor i64 %1334, -1
  %1336 = shl nsw i64 %1335, 3
  %1337 = add i64 %1333, %1336
  %1338 = inttoptr i64 %1337 to ptr
  %1339 = load i64, ptr %1338, align 8
  %1340 = add nsw i64 %1339, 40
  %1341 = inttoptr i64 %1340 to ptr
  %1342 = load i32, ptr %1341, align 4
  %1343 = sext i32 %1342 to i64
  br label %1344
1344:
  %1345 = phi i64 [ %1328, %1326 ], [ %1343, %1329 ]
  %1346 = sub nsw i64 %1141, %1345
  br label %1369
1347:
  %1348 = phi i64 [ 0, %1291 ], [ %1364, %1363 ]
  %1349 = shl nsw i64 %1348, 2
  %1350 = add nsw i64 %1349, %1292
  %1351 = add nsw i64 %1349, %1293
  %1352 = inttoptr i64 %1350 to ptr
  %1353 = load <8 x i32>, ptr %1352, align 4
  %1354 = inttoptr i64 %1351 to ptr
  %1355 = load <8 x i32>, ptr %1354, align 4
  %1356 = icmp ne <8 x i32> %1353, %1355
  %1357 = bitcast <8 x i1> %1356 to i8
  %1358 = icmp eq i8 %1357, 0
  br i1 %1358, label %1363, label %1359
1359:
  %1360 = tail call i8 @llvm.cttz.i8(i8 %1357, i1 true)
  %1361 = zext nneg i8 %1360 to i64
  %1362 = or disjoint i64 %1348, %1361
  br label %1366
1363:
  %1364 = add nuw nsw i64 %1348, 8
  %1365 = icmp samesign ult i64 %1364, %1273
  br i1 %1365, label %1347, label %1366
1366:
  %1367 = phi i64 [ %1362, %1359 ], [ %1364, %1363 ]
  %1368 = icmp slt i64 %1367, %1273
  br i1 %1368, label %1296, label %1294
1369:
  %1370 = phi i64 [ %1070, %1065 ], [ %1325, %1323 ], [ %1346, %1344 ], [ %1144, %1143 ], [ %1281, %1279 ], [ %1295, %1294 ]
  %1371 = freeze i64 %1370
  %1372 = icmp slt i64 %1371, 0
  %1373 = select i1 %1372, i64 258, i64 2
  br label %1374
1374:
  %1375 = phi i64 [ 2, %1057 ], [ %1373, %1369 ], [ 2, %1296 ], [ 2, %1283 ]
  %1376 = load i64, ptr %11, align 8
  %1377 = icmp eq i64 %1376, 0
  br i1 %1377, label %1378, label %1381
1378:
  store i64 %1036, ptr %1048, align 8
  %1379 = shl nuw nsw i64 %1375, 32
  %1380 = or disjoint i64 %1379, 82
  store i64 %1380, ptr %1046, align 8
  br label %1381
1381:
  %1382 = phi i64 [ %1054, %1034 ], [ %1375, %1378 ], [ %1375, %1374 ]
  %1383 = icmp eq i64 %1382, 258
  br i1 %1383, label %1387, label %1397
1384:
  %1385 = phi i64 [ %735, %730 ], [ %990, %988 ], [ %1011, %1009 ], [ %809, %808 ], [ %946, %944 ], [ %960, %959 ]
  %1386 = icmp sgt i64 %1385, -1
  br i1 %1386, label %1397, label %1387
1387:
  %1388 = add nsw i64 %714, -1
  %1389 = shl i64 %1388, 2
  %1390 = add i64 %1389, %2
  %1391 = inttoptr i64 %1390 to ptr
  %1392 = load i32, ptr %1391, align 4
  %1393 = shl i64 %714, 2
  %1394 = add i64 %1393, %2
  %1395 = inttoptr i64 %1394 to ptr
  store i32 %1392, ptr %1395, align 4
  %1396 = icmp sgt i64 %1388, %30
  br i1 %1396, label %712, label %1397
1397:
  %1398 = phi i64 [ %22, %40 ], [ %706, %705 ], [ %22, %702 ], [ %22, %21 ], [ %22, %699 ], [ %714, %1384 ], [ %714, %948 ], [ %714, %961 ], [ %1388, %1387 ], [ %714, %722 ], [ %714, %1381 ], [ %22, %279 ], [ %22, %266 ]
  %1399 = shl i64 %1398, 2
  %1400 = add i64 %1399, %2
  %1401 = inttoptr i64 %1400 to ptr
  store i32 %27, ptr %1401, align 4
  %1402 = icmp eq i64 %23, %9
  br i1 %1402, label %1416, label %21
1403:
  %1404 = phi i64 [ %1407, %1414 ], [ 12, %1418 ]
  %1405 = phi i64 [ %1406, %1414 ], [ %2, %1418 ]
  %1406 = phi i64 [ %1405, %1414 ], [ %1420, %1418 ]
  %1407 = shl nsw i64 %1404, 1
  %1408 = srem i64 %9, %1407
  %1409 = icmp sgt i64 %1408, 0
  %1410 = sdiv i64 %9, %1407
  %1411 = zext i1 %1409 to i64
  %1412 = add nsw i64 %1410, %1411
  %1413 = icmp sgt i64 %1412, 0
  br i1 %1413, label %1421, label %1414
1414:
  %1415 = icmp slt i64 %1407, %9
  br i1 %1415, label %1403, label %2142
1416:
  %1417 = icmp sgt i64 %9, 12
  br i1 %1417, label %1418, label %2142
1418:
  %1419 = and i64 %8, -4
  %1420 = add nsw i64 %1419, %2
  br label %1403
1421:
  %1422 = phi i64 [ %1425, %2140 ], [ 0, %1403 ]
  %1423 = phi i64 [ %1424, %2140 ], [ %1412, %1403 ]
  %1424 = add nsw i64 %1423, -1
  %1425 = add i64 %1422, %1407
  %1426 = add nsw i64 %1422, %1404
  %1427 = tail call i64 @llvm.smin.i64(i64 %9, i64 %1426)
  %1428 = shl nsw i64 %1427, 2
  %1429 = add nsw i64 %1428, %1405
  %1430 = tail call i64 @llvm.smin.i64(i64 %9, i64 %1425)
  %1431 = shl nsw i64 %1430, 2
  %1432 = add nsw i64 %1431, %1405
  %1433 = shl nsw i64 %1422, 2
  %1434 = icmp slt i64 %1433, %1428
  %1435 = icmp slt i64 %1428, %1431
  %1436 = select i1 %1434, i1 true, i1 %1435
  br i1 %1436, label %1437, label %2140
1437:
  %1438 = add nsw i64 %1433, %1405
  %1439 = add nsw i64 %1433, %1406
  br label %1440
1440:
  %1441 = phi i64 [ %2135, %2133 ], [ %1438, %1437 ]
  %1442 = phi i64 [ %2134, %2133 ], [ %1429, %1437 ]
  %1443 = phi i64 [ %2136, %2133 ], [ %1439, %1437 ]
  %1444 = icmp eq i64 %1442, %1432
  br i1 %1444, label %1445, label %1447
1445:
  %1446 = inttoptr i64 %1441 to ptr
  br label %2124
1447:
  %1448 = icmp slt i64 %1441, %1429
  %1449 = inttoptr i64 %1442 to ptr
  br i1 %1448, label %1450, label %2129
1450:
  %1451 = load i32, ptr %1449, align 4
  %1452 = zext i32 %1451 to i64
  %1453 = inttoptr i64 %1441 to ptr
  %1454 = load i32, ptr %1453, align 4
  %1455 = zext i32 %1454 to i64
  %1456 = or i64 %1455, %1452
  %1457 = and i64 %1456, 3
  %1458 = icmp eq i64 %1457, 0
  br i1 %1458, label %1771, label %1459
1459:
  %1460 = icmp eq i32 %1451, %1454
  br i1 %1460, label %2124, label %1461
1461:
  %1462 = phi i64 [ %1711, %1707 ], [ %1452, %1459 ]
  %1463 = phi i64 [ %1710, %1707 ], [ %1455, %1459 ]
  %1464 = and i64 %1462, 1
  %1465 = and i64 %1464, %1463
  %1466 = icmp eq i64 %1465, 0
  br i1 %1466, label %1473, label %1467
1467:
  %1468 = shl nuw i64 %1462, 32
  %1469 = ashr i64 %1468, 33
  %1470 = shl nuw i64 %1463, 32
  %1471 = ashr i64 %1470, 33
  %1472 = sub nsw i64 %1469, %1471
  br label %2121
1473:
  %1474 = icmp ne i64 %1464, 0
  %1475 = and i64 %1462, 255
  %1476 = icmp eq i64 %1475, 10
  %1477 = or i1 %1474, %1476
  %1478 = and i64 %1462, 2
  %1479 = icmp eq i64 %1478, 0
  %1480 = select i1 %1479, i64 4, i64 255
  %1481 = and i64 %1480, %1462
  %1482 = select i1 %1477, i64 1, i64 %1481
  %1483 = and i64 %1463, 1
  %1484 = icmp ne i64 %1483, 0
  %1485 = and i64 %1463, 255
  %1486 = icmp eq i64 %1485, 10
  %1487 = or i1 %1484, %1486
  %1488 = and i64 %1463, 2
  %1489 = icmp eq i64 %1488, 0
  %1490 = select i1 %1489, i64 4, i64 255
  %1491 = and i64 %1490, %1463
  %1492 = select i1 %1487, i64 1, i64 %1491
  %1493 = icmp ne i64 %1482, %1492
  %1494 = icmp eq i64 %1482, 1
  %1495 = or i1 %1494, %1493
  br i1 %1495, label %1496, label %1544
1496:
  %1497 = icmp eq i64 %1482, %1492
  %1498 = icmp eq i64 %1482, 14
  %1499 = or i1 %1498, %1497
  %1500 = icmp eq i64 %1492, 14
  %1501 = or i1 %1500, %1499
  br i1 %1501, label %1505, label %1502
1502:
  %1503 = load i64, ptr %11, align 8
  %1504 = or i64 %1503, 1
  store i64 %1504, ptr %11, align 8
  br label %1505
1505:
  br i1 %1494, label %1511, label %1506
1506:
  %1507 = icmp samesign ult i64 %1482, 7
  br i1 %1507, label %1508, label %1511
1508:
  %1509 = getelementptr inbounds nuw i64, ptr @0, i64 %1482
  %1510 = load i64, ptr %1509, align 8
  br label %1511
1511:
  %1512 = phi i64 [ %1510, %1508 ], [ 2, %1505 ], [ 0, %1506 ]
  %1513 = icmp eq i64 %1492, 1
  br i1 %1513, label %1717, label %1712
1514:
  br i1 %1494, label %1520, label %1515
1515:
  %1516 = icmp samesign ult i64 %1482, 7
  br i1 %1516, label %1517, label %1520
1517:
  %1518 = getelementptr inbounds nuw i64, ptr @0, i64 %1482
  %1519 = load i64, ptr %1518, align 8
  br label %1520
1520:
  %1521 = phi i64 [ %1519, %1517 ], [ 2, %1514 ], [ 0, %1515 ]
  br i1 %1513, label %1725, label %1720
1522:
  br i1 %1494, label %1541, label %1544
1523:
  %1524 = shl nuw i64 %1462, 32
  %1525 = ashr i64 %1524, 33
  br label %1542
1526:
  %1527 = load i64, ptr %18, align 8
  %1528 = add i64 %1527, 200
  %1529 = inttoptr i64 %1528 to ptr
  %1530 = load i64, ptr %1529, align 8
  %1531 = lshr i64 %1462, 8
  %1532 = xor i64 %1531, -1
  %1533 = shl nsw i64 %1532, 3
  %1534 = add i64 %1530, %1533
  %1535 = inttoptr i64 %1534 to ptr
  %1536 = load i64, ptr %1535, align 8
  %1537 = add nsw i64 %1536, 40
  %1538 = inttoptr i64 %1537 to ptr
  %1539 = load i32, ptr %1538, align 4
  %1540 = sext i32 %1539 to i64
  br label %1542
1541:
  br i1 %1474, label %1523, label %1526
1542:
  %1543 = phi i64 [ %1525, %1523 ], [ %1540, %1526 ]
  br i1 %1484, label %1728, label %1731
1544:
  br i1 %1479, label %1547, label %1545
1545:
  %1546 = sub nsw i64 %1462, %1463
  br label %2121
1547:
  %1548 = icmp eq i64 %1482, 4
  %1549 = load i64, ptr %18, align 8
  %1550 = shl nuw nsw i64 %1462, 1
  br i1 %1548, label %1553, label %1551
1551:
  %1552 = shl nuw nsw i64 %1463, 1
  br label %1667
1553:
  %1554 = add i64 %1549, 4
  %1555 = add i64 %1554, %1550
  %1556 = inttoptr i64 %1555 to ptr
  %1557 = load i32, ptr %1556, align 4
  %1558 = shl nuw nsw i64 %1463, 1
  %1559 = add i64 %1554, %1558
  %1560 = inttoptr i64 %1559 to ptr
  %1561 = load i32, ptr %1560, align 4
  %1562 = icmp eq i32 %1557, %1561
  br i1 %1562, label %1667, label %1563
1563:
  %1564 = add nsw i64 %1549, %1550
  %1565 = add i64 %1564, 4
  %1566 = inttoptr i64 %1565 to ptr
  %1567 = load i32, ptr %1566, align 4
  %1568 = zext i32 %1567 to i64
  %1569 = shl nuw nsw i64 %1568, 1
  %1570 = add nsw i64 %1569, %1549
  %1571 = add i64 %1570, 4
  %1572 = inttoptr i64 %1571 to ptr
  %1573 = load i32, ptr %1572, align 4
  %1574 = add nsw i64 %1549, %1558
  %1575 = add i64 %1574, 4
  %1576 = inttoptr i64 %1575 to ptr
  %1577 = load i32, ptr %1576, align 4
  %1578 = zext i32 %1577 to i64
  %1579 = shl nuw nsw i64 %1578, 1
  %1580 = add nsw i64 %1579, %1549
  %1581 = add i64 %1580, 4
  %1582 = inttoptr i64 %1581 to ptr
  %1583 = load i32, ptr %1582, align 4
  %1584 = icmp eq i32 %1583, 6
  %1585 = icmp eq i32 %1573, 6
  %1586 = and i1 %1585, %1584
  br i1 %1586, label %1667, label %1587
1587:
  %1588 = inttoptr i64 %1580 to ptr
  %1589 = load i32, ptr %1588, align 4
  %1590 = icmp ult i32 %1589, 2
  br i1 %1590, label %1625, label %1591
1591:
  %1592 = and i64 %1462, 5
  %1593 = icmp eq i64 %1592, 4
  br i1 %1593, label %1594, label %1608
1594:
  %1595 = inttoptr i64 %1564 to ptr
  %1596 = load i32, ptr %1595, align 4
  %1597 = and i32 %1596, 1
  %1598 = icmp eq i32 %1597, 0
  br i1 %1598, label %1608, label %1599
1599:
  %1600 = xor i32 %1596, %1589
  %1601 = icmp ult i32 %1600, 2
  br i1 %1601, label %1602, label %1625
1602:
  %1603 = add nsw i64 %1580, 8
  %1604 = inttoptr i64 %1603 to ptr
  %1605 = load i32, ptr %1604, align 4
  %1606 = and i32 %1605, 1
  %1607 = icmp eq i32 %1606, 0
  br i1 %1607, label %1663, label %1625
1608:
  %1609 = add nsw i64 %1570, 8
  %1610 = inttoptr i64 %1609 to ptr
  %1611 = load i32, ptr %1610, align 4
  %1612 = zext i32 %1611 to i64
  %1613 = and i32 %1611, 1
  %1614 = icmp ne i32 %1613, 0
  %1615 = and i64 %1612, 255
  %1616 = icmp eq i64 %1615, 10
  %1617 = or i1 %1614, %1616
  br i1 %1617, label %1625, label %1618
1618:
  %1619 = and i32 %1611, 2
  %1620 = icmp eq i32 %1619, 0
  %1621 = select i1 %1620, i64 4, i64 254
  %1622 = and i64 %1621, %1612
  %1623 = icmp ne i64 %1622, 6
  %1624 = or i1 %1584, %1623
  br i1 %1624, label %1625, label %1663
1625:
  %1626 = inttoptr i64 %1570 to ptr
  %1627 = load i32, ptr %1626, align 4
  %1628 = icmp ult i32 %1627, 2
  br i1 %1628, label %1667, label %1629
1629:
  %1630 = and i64 %1463, 7
  %1631 = icmp eq i64 %1630, 4
  br i1 %1631, label %1632, label %1646
1632:
  %1633 = inttoptr i64 %1574 to ptr
  %1634 = load i32, ptr %1633, align 4
  %1635 = and i32 %1634, 1
  %1636 = icmp eq i32 %1635, 0
  br i1 %1636, label %1646, label %1637
1637:
  %1638 = xor i32 %1634, %1627
  %1639 = icmp ult i32 %1638, 2
  br i1 %1639, label %1640, label %1667
1640:
  %1641 = add nsw i64 %1570, 8
  %1642 = inttoptr i64 %1641 to ptr
  %1643 = load i32, ptr %1642, align 4
  %1644 = and i32 %1643, 1
  %1645 = icmp eq i32 %1644, 0
  br i1 %1645, label %1663, label %1667
1646:
  %1647 = add nsw i64 %1580, 8
  %1648 = inttoptr i64 %1647 to ptr
  %1649 = load i32, ptr %1648, align 4
  %1650 = zext i32 %1649 to i64
  %1651 = and i32 %1649, 1
  %1652 = icmp ne i32 %1651, 0
  %1653 = and i64 %1650, 255
  %1654 = icmp eq i64 %1653, 10
  %1655 = or i1 %1652, %1654
  br i1 %1655, label %1667, label %1656
1656:
  %1657 = and i32 %1649, 2
  %1658 = icmp eq i32 %1657, 0
  %1659 = select i1 %1658, i64 4, i64 254
  %1660 = and i64 %1659, %1650
  %1661 = icmp ne i64 %1660, 6
  %1662 = or i1 %1585, %1661
  br i1 %1662, label %1667, label %1663
1663:
  %1664 = load i64, ptr %11, align 8
  %1665 = or i64 %1664, 1
  store i64 %1665, ptr %11, align 8
  %1666 = load i64, ptr %18, align 8
  br label %1667
1667:
  %1668 = phi i64 [ %1552, %1551 ], [ %1558, %1646 ], [ %1558, %1656 ], [ %1558, %1625 ], [ %1558, %1637 ], [ %1558, %1563 ], [ %1558, %1640 ], [ %1558, %1663 ], [ %1558, %1553 ]
  %1669 = phi i64 [ %1549, %1551 ], [ %1549, %1646 ], [ %1549, %1656 ], [ %1549, %1625 ], [ %1549, %1637 ], [ %1549, %1563 ], [ %1549, %1640 ], [ %1666, %1663 ], [ %1549, %1553 ]
  %1670 = phi i1 [ false, %1551 ], [ true, %1646 ], [ true, %1656 ], [ true, %1625 ], [ true, %1637 ], [ true, %1563 ], [ true, %1640 ], [ true, %1663 ], [ false, %1553 ]
  %1671 = add nsw i64 %1669, %1550
  %1672 = inttoptr i64 %1671 to ptr
  %1673 = load i32, ptr %1672, align 4
  %1674 = lshr i32 %1673, 1
  %1675 = zext nneg i32 %1674 to i64
  %1676 = add nsw i64 %1669, %1668
  %1677 = inttoptr i64 %1676 to ptr
  %1678 = load i32, ptr %1677, align 4
  %1679 = lshr i32 %1678, 1
  %1680 = icmp eq i32 %1674, %1679
  br i1 %1680, label %1684, label %1681
1681:
  %1682 = zext nneg i32 %1679 to i64
  %1683 = sub nsw i64 %1675, %1682
  br label %2121
1684:
  br i1 %1670, label %1685, label %1693
1685:
  %1686 = add i64 %1671, 4
  %1687 = inttoptr i64 %1686 to ptr
  %1688 = load i32, ptr %1687, align 4
  %1689 = add i64 %1676, 4
  %1690 = inttoptr i64 %1689 to ptr
  %1691 = load i32, ptr %1690, align 4
  %1692 = icmp eq i32 %1688, %1691
  br i1 %1692, label %2124, label %1707
1693:
  %1694 = add nsw i64 %1671, 8
  %1695 = add nsw i64 %1676, 8
  br label %1749
1696:
  %1697 = sub nsw i64 %1462, %1463
  br label %2121
1698:
  %1699 = shl i64 %1769, 2
  %1700 = add i64 %1699, %1694
  %1701 = inttoptr i64 %1700 to ptr
  %1702 = load i32, ptr %1701, align 4
  %1703 = add i64 %1699, %1695
  %1704 = inttoptr i64 %1703 to ptr
  %1705 = load i32, ptr %1704, align 4
  %1706 = icmp eq i32 %1702, %1705
  br i1 %1706, label %2124, label %1707
1707:
  %1708 = phi i32 [ %1702, %1698 ], [ %1688, %1685 ]
  %1709 = phi i32 [ %1705, %1698 ], [ %1691, %1685 ]
  %1710 = zext i32 %1709 to i64
  %1711 = zext i32 %1708 to i64
  br label %1461
1712:
  %1713 = icmp samesign ult i64 %1492, 7
  br i1 %1713, label %1714, label %1717
1714:
  %1715 = getelementptr inbounds nuw i64, ptr @0, i64 %1492
  %1716 = load i64, ptr %1715, align 8
  br label %1717
1717:
  %1718 = phi i64 [ %1716, %1714 ], [ 2, %1511 ], [ 0, %1712 ]
  %1719 = icmp eq i64 %1512, %1718
  br i1 %1719, label %1522, label %1514
1720:
  %1721 = icmp samesign ult i64 %1492, 7
  br i1 %1721, label %1722, label %1725
1722:
  %1723 = getelementptr inbounds nuw i64, ptr @1, i64 %1492
  %1724 = load i64, ptr %1723, align 8
  br label %1725
1725:
  %1726 = phi i64 [ %1724, %1722 ], [ -2, %1520 ], [ 0, %1720 ]
  %1727 = add nsw i64 %1726, %1521
  br label %2121
1728:
  %1729 = shl nuw i64 %1463, 32
  %1730 = ashr i64 %1729, 33
  br label %1746
1731:
  %1732 = load i64, ptr %18, align 8
  %1733 = add i64 %1732, 200
  %1734 = inttoptr i64 %1733 to ptr
  %1735 = load i64, ptr %1734, align 8
  %1736 = lshr i64 %1463, 8
  %1737 = xor i64 %1736, -1
  %1738 = shl nsw i64 %1737, 3
  %1739 = add i64 %1735, %1738
  %1740 = inttoptr i64 %1739 to ptr
  %1741 = load i64, ptr %1740, align 8
  %1742 = add nsw i64 %1741, 40
  %1743 = inttoptr i64 %1742 to ptr
  %1744 = load i32, ptr %1743, align 4
  %1745 = sext i32 %1744 to i64
  br label %1746
1746:
  %1747 = phi i64 [ %1730, %1728 ], [ %1745, %1731 ]
  %1748 = sub nsw i64 %1543, %1747
  br label %2121
1749:
  %1750 = phi i64 [ 0, %1693 ], [ %1766, %1765 ]
  %1751 = shl nsw i64 %1750, 2
  %1752 = add nsw i64 %1751, %1694
  %1753 = add nsw i64 %1751, %1695
  %1754 = inttoptr i64 %1752 to ptr
  %1755 = load <8 x i32>, ptr %1754, align 4
  %1756 = inttoptr i64 %1753 to ptr
  %1757 = load <8 x i32>, ptr %1756, align 4
  %1758 = icmp ne <8 x i32> %1755, %1757
  %1759 = bitcast <8 x i1> %1758 to i8
  %1760 = icmp eq i8 %1759, 0
  br i1 %1760, label %1765, label %1761
1761:
  %1762 = tail call i8 @llvm.cttz.i8(i8 %1759, i1 true)
  %1763 = zext nneg i8 %1762 to i64
  %1764 = or disjoint i64 %1750, %1763
  br label %1768
1765:
  %1766 = add nuw nsw i64 %1750, 8
  %1767 = icmp samesign ult i64 %1766, %1675
  br i1 %1767, label %1749, label %1768
1768:
  %1769 = phi i64 [ %1764, %1761 ], [ %1766, %1765 ]
  %1770 = icmp slt i64 %1769, %1675
  br i1 %1770, label %1698, label %1696
1771:
  %1772 = shl nuw i64 %1455, 32
  %1773 = or disjoint i64 %1772, %1452
  %1774 = xor i64 %1773, -7046029254386353131
  %1775 = zext i64 %1774 to i128
  %1776 = mul nuw i128 %1775, 15485907386658061761
  %1777 = lshr i128 %1776, 64
  %1778 = xor i128 %1777, %1776
  %1779 = trunc i128 %1778 to i64
  %1780 = and i64 %1779, 262128
  %1781 = add nsw i64 %1780, %19
  %1782 = add i64 %1781, 8
  %1783 = inttoptr i64 %1782 to ptr
  %1784 = load i64, ptr %1783, align 8
  %1785 = inttoptr i64 %1781 to ptr
  %1786 = load i64, ptr %1785, align 8
  %1787 = and i64 %1784, 4294967295
  %1788 = icmp ne i64 %1786, %1773
  %1789 = icmp ne i64 %1787, 82
  %1790 = or i1 %1788, %1789
  %1791 = lshr i64 %1784, 32
  %1792 = icmp eq i64 %1791, 0
  %1793 = or i1 %1792, %1790
  br i1 %1793, label %1794, label %2118
1794:
  %1795 = icmp eq i32 %1451, %1454
  br i1 %1795, label %2111, label %1796
1796:
  %1797 = phi i64 [ %2046, %2042 ], [ %1455, %1794 ]
  %1798 = phi i64 [ %2045, %2042 ], [ %1452, %1794 ]
  %1799 = and i64 %1797, 1
  %1800 = and i64 %1799, %1798
  %1801 = icmp eq i64 %1800, 0
  br i1 %1801, label %1808, label %1802
1802:
  %1803 = shl nuw i64 %1798, 32
  %1804 = ashr i64 %1803, 33
  %1805 = shl nuw i64 %1797, 32
  %1806 = ashr i64 %1805, 33
  %1807 = sub nsw i64 %1804, %1806
  br label %2106
1808:
  %1809 = and i64 %1798, 1
  %1810 = icmp ne i64 %1809, 0
  %1811 = and i64 %1798, 255
  %1812 = icmp eq i64 %1811, 10
  %1813 = or i1 %1810, %1812
  %1814 = and i64 %1798, 2
  %1815 = icmp eq i64 %1814, 0
  %1816 = select i1 %1815, i64 4, i64 255
  %1817 = and i64 %1816, %1798
  %1818 = select i1 %1813, i64 1, i64 %1817
  %1819 = icmp ne i64 %1799, 0
  %1820 = and i64 %1797, 255
  %1821 = icmp eq i64 %1820, 10
  %1822 = or i1 %1819, %1821
  %1823 = and i64 %1797, 2
  %1824 = icmp eq i64 %1823, 0
  %1825 = select i1 %1824, i64 4, i64 255
  %1826 = and i64 %1825, %1797
  %1827 = select i1 %1822, i64 1, i64 %1826
  %1828 = icmp ne i64 %1818, %1827
  %1829 = icmp eq i64 %1818, 1
  %1830 = or i1 %1828, %1829
  br i1 %1830, label %1831, label %1879
1831:
  %1832 = icmp eq i64 %1818, %1827
  %1833 = icmp eq i64 %1818, 14
  %1834 = or i1 %1832, %1833
  %1835 = icmp eq i64 %1827, 14
  %1836 = or i1 %1835, %1834
  br i1 %1836, label %1840, label %1837
1837:
  %1838 = load i64, ptr %11, align 8
  %1839 = or i64 %1838, 1
  store i64 %1839, ptr %11, align 8
  br label %1840
1840:
  br i1 %1829, label %1846, label %1841
1841:
  %1842 = icmp samesign ult i64 %1818, 7
  br i1 %1842, label %1843, label %1846
1843:
  %1844 = getelementptr inbounds nuw i64, ptr @0, i64 %1818
  %1845 = load i64, ptr %1844, align 8
  br label %1846
1846:
  %1847 = phi i64 [ %1845, %1843 ], [ 2, %1840 ], [ 0, %1841 ]
  %1848 = icmp eq i64 %1827, 1
  br i1 %1848, label %2052, label %2047
1849:
  br i1 %1829, label %1855, label %1850
1850:
  %1851 = icmp samesign ult i64 %1818, 7
  br i1 %1851, label %1852, label %1855
1852:
  %1853 = getelementptr inbounds nuw i64, ptr @0, i64 %1818
  %1854 = load i64, ptr %1853, align 8
  br label %1855
1855:
  %1856 = phi i64 [ %1854, %1852 ], [ 2, %1849 ], [ 0, %1850 ]
  br i1 %1848, label %2060, label %2055
1857:
  br i1 %1829, label %1876, label %1879
1858:
  %1859 = shl nuw i64 %1798, 32
  %1860 = ashr i64 %1859, 33
  br label %1877
1861:
  %1862 = load i64, ptr %18, align 8
  %1863 = add i64 %1862, 200
  %1864 = inttoptr i64 %1863 to ptr
  %1865 = load i64, ptr %1864, align 8
  %1866 = lshr i64 %1798, 8
  %1867 = xor i64 %1866, -1
  %1868 = shl nsw i64 %1867, 3
  %1869 = add i64 %1865, %1868
  %1870 = inttoptr i64 %1869 to ptr
  %1871 = load i64, ptr %1870, align 8
  %1872 = add nsw i64 %1871, 40
  %1873 = inttoptr i64 %1872 to ptr
  %1874 = load i32, ptr %1873, align 4
  %1875 = sext i32 %1874 to i64
  br label %1877
1876:
  br i1 %1810, label %1858, label %1861
1877:
  %1878 = phi i64 [ %1860, %1858 ], [ %1875, %1861 ]
  br i1 %1819, label %2063, label %2066
1879:
  br i1 %1815, label %1882, label %1880
1880:
  %1881 = sub nsw i64 %1798, %1797
  br label %2106
1882:
  %1883 = icmp eq i64 %1818, 4
  %1884 = load i64, ptr %18, align 8
  %1885 = shl nuw nsw i64 %1798, 1
  br i1 %1883, label %1888, label %1886
1886:
  %1887 = shl nuw nsw i64 %1797, 1
  br label %2002
1888:
  %1889 = add i64 %1884, 4
  %1890 = add i64 %1889, %1885
  %1891 = inttoptr i64 %1890 to ptr
  %1892 = load i32, ptr %1891, align 4
  %1893 = shl nuw nsw i64 %1797, 1
  %1894 = add i64 %1889, %1893
  %1895 = inttoptr i64 %1894 to ptr
  %1896 = load i32, ptr %1895, align 4
  %1897 = icmp eq i32 %1892, %1896
  br i1 %1897, label %2002, label %1898
1898:
  %1899 = add nsw i64 %1884, %1885
  %1900 = add i64 %1899, 4
  %1901 = inttoptr i64 %1900 to ptr
  %1902 = load i32, ptr %1901, align 4
  %1903 = zext i32 %1902 to i64
  %1904 = shl nuw nsw i64 %1903, 1
  %1905 = add nsw i64 %1904, %1884
  %1906 = add i64 %1905, 4
  %1907 = inttoptr i64 %1906 to ptr
  %1908 = load i32, ptr %1907, align 4
  %1909 = add nsw i64 %1884, %1893
  %1910 = add i64 %1909, 4
  %1911 = inttoptr i64 %1910 to ptr
  %1912 = load i32, ptr %1911, align 4
  %1913 = zext i32 %1912 to i64
  %1914 = shl nuw nsw i64 %1913, 1
  %1915 = add nsw i64 %1914, %1884
  %1916 = add i64 %1915, 4
  %1917 = inttoptr i64 %1916 to ptr
  %1918 = load i32, ptr %1917, align 4
  %1919 = icmp eq i32 %1918, 6
  %1920 = icmp eq i32 %1908, 6
  %1921 = and i1 %1920, %1919
  br i1 %1921, label %2002, label %1922
1922:
  %1923 = inttoptr i64 %1915 to ptr
  %1924 = load i32, ptr %1923, align 4
  %1925 = icmp ult i32 %1924, 2
  br i1 %1925, label %1960, label %1926
1926:
  %1927 = and i64 %1798, 5
  %1928 = icmp eq i64 %1927, 4
  br i1 %1928, label %1929, label %1943
1929:
  %1930 = inttoptr i64 %1899 to ptr
  %1931 = load i32, ptr %1930, align 4
  %1932 = and i32 %1931, 1
  %1933 = icmp eq i32 %1932, 0
  br i1 %1933, label %1943, label %1934
1934:
  %1935 = xor i32 %1931, %1924
  %1936 = icmp ult i32 %1935, 2
  br i1 %1936, label %1937, label %1960
1937:
  %1938 = add nsw i64 %1915, 8
  %1939 = inttoptr i64 %1938 to ptr
  %1940 = load i32, ptr %1939, align 4
  %1941 = and i32 %1940, 1
  %1942 = icmp eq i32 %1941, 0
  br i1 %1942, label %1998, label %1960
1943:
  %1944 = add nsw i64 %1905, 8
  %1945 = inttoptr i64 %1944 to ptr
  %1946 = load i32, ptr %1945, align 4
  %1947 = zext i32 %1946 to i64
  %1948 = and i32 %1946, 1
  %1949 = icmp ne i32 %1948, 0
  %1950 = and i64 %1947, 255
  %1951 = icmp eq i64 %1950, 10
  %1952 = or i1 %1949, %1951
  br i1 %1952, label %1960, label %1953
1953:
  %1954 = and i32 %1946, 2
  %1955 = icmp eq i32 %1954, 0
  %1956 = select i1 %1955, i64 4, i64 254
  %1957 = and i64 %1956, %1947
  %1958 = icmp ne i64 %1957, 6
  %1959 = or i1 %1919, %1958
  br i1 %1959, label %1960, label %1998
1960:
  %1961 = inttoptr i64 %1905 to ptr
  %1962 = load i32, ptr %1961, align 4
  %1963 = icmp ult i32 %1962, 2
  br i1 %1963, label %2002, label %1964
1964:
  %1965 = and i64 %1797, 7
  %1966 = icmp eq i64 %1965, 4
  br i1 %1966, label %1967, label %1981
1967:
  %1968 = inttoptr i64 %1909 to ptr
  %1969 = load i32, ptr %1968, align 4
  %1970 = and i32 %1969, 1
  %1971 = icmp eq i32 %1970, 0
  br i1 %1971, label %1981, label %1972
1972:
  %1973 = xor i32 %1969, %1962
  %1974 = icmp ult i32 %1973, 2
  br i1 %1974, label %1975, label %2002
1975:
  %1976 = add nsw i64 %1905, 8
  %1977 = inttoptr i64 %1976 to ptr
  %1978 = load i32, ptr %1977, align 4
  %1979 = and i32 %1978, 1
  %1980 = icmp eq i32 %1979, 0
  br i1 %1980, label %1998, label %2002
1981:
  %1982 = add nsw i64 %1915, 8
  %1983 = inttoptr i64 %1982 to ptr
  %1984 = load i32, ptr %1983, align 4
  %1985 = zext i32 %1984 to i64
  %1986 = and i32 %1984, 1
  %1987 = icmp ne i32 %1986, 0
  %1988 = and i64 %1985, 255
  %1989 = icmp eq i64 %1988, 10
  %1990 = or i1 %1987, %1989
  br i1 %1990, label %2002, label %1991
1991:
  %1992 = and i32 %1984, 2
  %1993 = icmp eq i32 %1992, 0
  %1994 = select i1 %1993, i64 4, i64 254
  %1995 = and i64 %1994, %1985
  %1996 = icmp ne i64 %1995, 6
  %1997 = or i1 %1920, %1996
  br i1 %1997, label %2002, label %1998
1998:
  %1999 = load i64, ptr %11, align 8
  %2000 = or i64 %1999, 1
  store i64 %2000, ptr %11, align 8
  %2001 = load i64, ptr %18, align 8
  br label %2002
2002:
  %2003 = phi i64 [ %1887, %1886 ], [ %1893, %1981 ], [ %1893, %1991 ], [ %1893, %1960 ], [ %1893, %1972 ], [ %1893, %1898 ], [ %1893, %1975 ], [ %1893, %1998 ], [ %1893, %1888 ]
  %2004 = phi i64 [ %1884, %1886 ], [ %1884, %1981 ], [ %1884, %1991 ], [ %1884, %1960 ], [ %1884, %1972 ], [ %1884, %1898 ], [ %1884, %1975 ], [ %2001, %1998 ], [ %1884, %1888 ]
  %2005 = phi i1 [ false, %1886 ], [ true, %1981 ], [ true, %1991 ], [ true, %1960 ], [ true, %1972 ], [ true, %1898 ], [ true, %1975 ], [ true, %1998 ], [ false, %1888 ]
  %2006 = add nsw i64 %2004, %1885
  %2007 = inttoptr i64 %2006 to ptr
  %2008 = load i32, ptr %2007, align 4
  %2009 = lshr i32 %2008, 1
  %2010 = zext nneg i32 %2009 to i64
  %2011 = add nsw i64 %2004, %2003
  %2012 = inttoptr i64 %2011 to ptr
  %2013 = load i32, ptr %2012, align 4
  %2014 = lshr i32 %2013, 1
  %2015 = icmp eq i32 %2009, %2014
  br i1 %2015, label %2019, label %2016
2016:
  %2017 = zext nneg i32 %2014 to i64
  %2018 = sub nsw i64 %2010, %2017
  br label %2106
2019:
  br i1 %2005, label %2020, label %2028
2020:
  %2021 = add i64 %2006, 4
  %2022 = inttoptr i64 %2021 to ptr
  %2023 = load i32, ptr %2022, align 4
  %2024 = add i64 %2011, 4
  %2025 = inttoptr i64 %2024 to ptr
  %2026 = load i32, ptr %2025, align 4
  %2027 = icmp eq i32 %2023, %2026
  br i1 %2027, label %2111, label %2042
2028:
  %2029 = add nsw i64 %2006, 8
  %2030 = add nsw i64 %2011, 8
  br label %2084
2031:
  %2032 = sub nsw i64 %1798, %1797
  br label %2106
2033:
  %2034 = shl i64 %2104, 2
  %2035 = add i64 %2034, %2029
  %2036 = inttoptr i64 %2035 to ptr
  %2037 = load i32, ptr %2036, align 4
  %2038 = add i64 %2034, %2030
  %2039 = inttoptr i64 %2038 to ptr
  %2040 = load i32, ptr %2039, align 4
  %2041 = icmp eq i32 %2037, %2040
  br i1 %2041, label %2111, label %2042
2042:
  %2043 = phi i32 [ %2040, %2033 ], [ %2026, %2020 ]
  %2044 = phi i32 [ %2037, %2033 ], [ %2023, %2020 ]
  %2045 = zext i32 %2044 to i64
  %2046 = zext i32 %2043 to i64
  br label %1796
2047:
  %2048 = icmp samesign ult i64 %1827, 7
  br i1 %2048, label %2049, label %2052
2049:
  %2050 = getelementptr inbounds nuw i64, ptr @0, i64 %1827
  %2051 = load i64, ptr %2050, align 8
  br label %2052
2052:
  %2053 = phi i64 [ %2051, %2049 ], [ 2, %1846 ], [ 0, %2047 ]
  %2054 = icmp eq i64 %1847, %2053
  br i1 %2054, label %1857, label %1849
2055:
  %2056 = icmp samesign ult i64 %1827, 7
  br i1 %2056, label %2057, label %2060
2057:
  %2058 = getelementptr inbounds nuw i64, ptr @1, i64 %1827
  %2059 = load i64, ptr %2058, align 8
  br label %2060
2060:
  %2061 = phi i64 [ %2059, %2057 ], [ -2, %1855 ], [ 0, %2055 ]
  %2062 = add nsw i64 %2061, %1856
  br label %2106
2063:
  %2064 = shl nuw i64 %1797, 32
  %2065 = ashr i64 %2064, 33
  br label %2081
2066:
  %2067 = load i64, ptr %18, align 8
  %2068 = add i64 %2067, 200
  %2069 = inttoptr i64 %2068 to ptr
  %2070 = load i64, ptr %2069, align 8
  %2071 = lshr i64 %1797, 8
  %2072 = xor i64 %2071, -1
  %2073 = shl nsw i64 %2072, 3
  %2074 = add i64 %2070, %2073
  %2075 = inttoptr i64 %2074 to ptr
  %2076 = load i64, ptr %2075, align 8
  %2077 = add nsw i64 %2076, 40
  %2078 = inttoptr i64 %2077 to ptr
  %2079 = load i32, ptr %2078, align 4
  %2080 = sext i32 %2079 to i64
  br label %2081
2081:
  %2082 = phi i64 [ %2065, %2063 ], [ %2080, %2066 ]
  %2083 = sub nsw i64 %1878, %2082
  br label %2106
2084:
  %2085 = phi i64 [ 0, %2028 ], [ %2101, %2100 ]
  %2086 = shl nsw i64 %2085, 2
  %2087 = add nsw i64 %2086, %2029
  %2088 = add nsw i64 %2086, %2030
  %2089 = inttoptr i64 %2087 to ptr
  %2090 = load <8 x i32>, ptr %2089, align 4
  %2091 = inttoptr i64 %2088 to ptr
  %2092 = load <8 x i32>, ptr %2091, align 4
  %2093 = icmp ne <8 x i32> %2090, %2092
  %2094 = bitcast <8 x i1> %2093 to i8
  %2095 = icmp eq i8 %2094, 0
  br i1 %2095, label %2100, label %2096
2096:
  %2097 = tail call i8 @llvm.cttz.i8(i8 %2094, i1 true)
  %2098 = zext nneg i8 %2097 to i64
  %2099 = or disjoint i64 %2085, %2098
  br label %2103
2100:
  %2101 = add nuw nsw i64 %2085, 8
  %2102 = icmp samesign ult i64 %2101, %2010
  br i1 %2102, label %2084, label %2103
2103:
  %2104 = phi i64 [ %2099, %2096 ], [ %2101, %2100 ]
  %2105 = icmp slt i64 %2104, %2010
  br i1 %2105, label %2033, label %2031
2106:
  %2107 = phi i64 [ %1807, %1802 ], [ %2062, %2060 ], [ %2083, %2081 ], [ %1881, %1880 ], [ %2018, %2016 ], [ %2032, %2031 ]
  %2108 = freeze i64 %2107
  %2109 = icmp slt i64 %2108, 0
  %2110 = select i1 %2109, i64 258, i64 2
  br label %2111
2111:
  %2112 = phi i64 [ 2, %1794 ], [ %2110, %2106 ], [ 2, %2033 ], [ 2, %2020 ]
  %2113 = load i64, ptr %11, align 8
  %2114 = icmp eq i64 %2113, 0
  br i1 %2114, label %2115, label %2118
2115:
  store i64 %1773, ptr %1785, align 8
  %2116 = shl nuw nsw i64 %2112, 32
  %2117 = or disjoint i64 %2116, 82
  store i64 %2117, ptr %1783, align 8
  br label %2118
2118:
  %2119 = phi i64 [ %1791, %1771 ], [ %2112, %2115 ], [ %2112, %2111 ]
  %2120 = icmp eq i64 %2119, 258
  br i1 %2120, label %2129, label %2124
2121:
  %2122 = phi i64 [ %1472, %1467 ], [ %1727, %1725 ], [ %1748, %1746 ], [ %1546, %1545 ], [ %1683, %1681 ], [ %1697, %1696 ]
  %2123 = icmp sgt i64 %2122, -1
  br i1 %2123, label %2124, label %2129
2124:
  %2125 = phi ptr [ %1446, %1445 ], [ %1453, %2118 ], [ %1453, %2121 ], [ %1453, %1459 ], [ %1453, %1698 ], [ %1453, %1685 ]
  %2126 = load i32, ptr %2125, align 4
  %2127 = inttoptr i64 %1443 to ptr
  store i32 %2126, ptr %2127, align 4
  %2128 = add nsw i64 %1441, 4
  br label %2133
2129:
  %2130 = load i32, ptr %1449, align 4
  %2131 = inttoptr i64 %1443 to ptr
  store i32 %2130, ptr %2131, align 4
  %2132 = add nsw i64 %1442, 4
  br label %2133
2133:
  %2134 = phi i64 [ %1442, %2124 ], [ %2132, %2129 ]
  %2135 = phi i64 [ %2128, %2124 ], [ %1441, %2129 ]
  %2136 = add nsw i64 %1443, 4
  %2137 = icmp slt i64 %2135, %1429
  %2138 = icmp slt i64 %2134, %1432
  %2139 = select i1 %2137, i1 true, i1 %2138
  br i1 %2139, label %1440, label %2140
2140:
  %2141 = icmp sgt i64 %1423, 1
  br i1 %2141, label %1421, label %1414
2142:
  %2143 = phi i64 [ %2, %1416 ], [ %1406, %1414 ]
  store i64 %12, ptr %11, align 8
  br label %2158
2144:
  %2145 = shl i64 %2159, 2
  %2146 = add i64 %16, %2145
  %2147 = inttoptr i64 %2146 to ptr
  %2148 = load i32, ptr %2147, align 4
  %2149 = icmp eq i32 %2148, %2165
  br i1 %2149, label %2155, label %2150
2150:
  %2151 = phi i64 [ %2145, %2144 ], [ 0, %2158 ]
  %2152 = add i64 %2151, %2
  %2153 = inttoptr i64 %2152 to ptr
  store i32 %2165, ptr %2153, align 4
  %2154 = add nsw i64 %2159, 1
  br label %2155
2155:
  %2156 = phi i64 [ %2154, %2150 ], [ %2159, %2144 ]
  %2157 = icmp eq i64 %2161, %9
  br i1 %2157, label %2167, label %2158
2158:
  %2159 = phi i64 [ 0, %2142 ], [ %2156, %2155 ]
  %2160 = phi i64 [ 0, %2142 ], [ %2161, %2155 ]
  %2161 = add nuw nsw i64 %2160, 1
  %2162 = shl i64 %2160, 2
  %2163 = add i64 %2162, %2143
  %2164 = inttoptr i64 %2163 to ptr
  %2165 = load i32, ptr %2164, align 4
  %2166 = icmp eq i64 %2159, 0
  br i1 %2166, label %2150, label %2144
2167:
  %2168 = shl nsw i64 %2156, 2
  br label %2169
2169:
  %2170 = phi i64 [ 0, %14 ], [ %2168, %2167 ]
  %2171 = add nsw i64 %2170, %2
  store i64 %2171, ptr %6, align 8
  store i64 0, ptr %4, align 8
  call fastcc void @6(ptr %4, i64 %1, i64 %2, i64 0)
  %2172 = load i64, ptr %4, align 8
  store i64 %2172, ptr %0, align 8
  ret void
}
define internal fastcc void @9(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = alloca i64, align 8
  %7 = alloca i64, align 8
  %8 = alloca i64, align 8
  store i64 0, ptr %8, align 8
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
  br i1 %20, label %364, label %21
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
  br label %366
34:
  br i1 %31, label %354, label %35
35:
  %36 = load i64, ptr %33, align 8
  %37 = icmp eq i64 %877, %367
  br i1 %37, label %350, label %38
38:
  %39 = phi i64 [ %248, %286 ], [ %36, %35 ]
  %40 = phi i64 [ %290, %286 ], [ %367, %35 ]
  %41 = phi i64 [ %289, %286 ], [ %877, %35 ]
  %42 = and i64 %40, 1
  %43 = and i64 %42, %41
  %44 = icmp eq i64 %43, 0
  br i1 %44, label %51, label %45
45:
  %46 = shl nuw i64 %41, 32
  %47 = ashr i64 %46, 33
  %48 = shl nuw i64 %40, 32
  %49 = ashr i64 %48, 33
  %50 = sub nsw i64 %47, %49
  br label %351
51:
  %52 = and i64 %41, 1
  %53 = icmp ne i64 %52, 0
  %54 = and i64 %41, 255
  %55 = icmp eq i64 %54, 10
  %56 = or i1 %53, %55
  %57 = and i64 %41, 2
  %58 = icmp eq i64 %57, 0
  %59 = select i1 %58, i64 4, i64 255
  %60 = and i64 %59, %41
  %61 = select i1 %56, i64 1, i64 %60
  %62 = icmp ne i64 %42, 0
  %63 = and i64 %40, 255
  %64 = icmp eq i64 %63, 10
  %65 = or i1 %62, %64
  %66 = and i64 %40, 2
  %67 = icmp eq i64 %66, 0
  %68 = select i1 %67, i64 4, i64 255
  %69 = and i64 %68, %40
  %70 = select i1 %65, i64 1, i64 %69
  %71 = icmp ne i64 %61, %70
  %72 = icmp eq i64 %61, 1
  %73 = or i1 %71, %72
  br i1 %73, label %74, label %122
74:
  %75 = icmp eq i64 %61, %70
  %76 = icmp eq i64 %61, 14
  %77 = or i1 %75, %76
  %78 = icmp eq i64 %70, 14
  %79 = or i1 %78, %77
  br i1 %79, label %82, label %80
80:
  %81 = or i64 %39, 1
  store i64 %81, ptr %33, align 8
  br label %82
82:
  %83 = phi i64 [ %39, %74 ], [ %81, %80 ]
  br i1 %72, label %89, label %84
84:
  %85 = icmp samesign ult i64 %61, 7
  br i1 %85, label %86, label %89
86:
  %87 = getelementptr inbounds nuw i64, ptr @0, i64 %61
  %88 = load i64, ptr %87, align 8
  br label %89
89:
  %90 = phi i64 [ %88, %86 ], [ 2, %82 ], [ 0, %84 ]
  %91 = icmp eq i64 %70, 1
  br i1 %91, label %296, label %291
92:
  br i1 %72, label %98, label %93
93:
  %94 = icmp samesign ult i64 %61, 7
  br i1 %94, label %95, label %98
95:
  %96 = getelementptr inbounds nuw i64, ptr @0, i64 %61
  %97 = load i64, ptr %96, align 8
  br label %98
98:
  %99 = phi i64 [ %97, %95 ], [ 2, %92 ], [ 0, %93 ]
  br i1 %91, label %304, label %299
100:
  br i1 %72, label %119, label %122
101:
  %102 = shl nuw i64 %41, 32
  %103 = ashr i64 %102, 33
  br label %120
104:
  %105 = load i64, ptr %13, align 8
  %106 = add i64 %105, 200
  %107 = inttoptr i64 %106 to ptr
  %108 = load i64, ptr %107, align 8
  %109 = lshr i64 %41, 8
  %110 = xor i64 %109, -1
  %111 = shl nsw i64 %110, 3
  %112 = add i64 %108, %111
  %113 = inttoptr i64 %112 to ptr
  %114 = load i64, ptr %113, align 8
  %115 = add nsw i64 %114, 40
  %116 = inttoptr i64 %115 to ptr
  %117 = load i32, ptr %116, align 4
  %118 = sext i32 %117 to i64
  br label %120
119:
  br i1 %53, label %101, label %104
120:
  %121 = phi i64 [ %103, %101 ], [ %118, %104 ]
  br i1 %62, label %307, label %310
122:
  %123 = phi i64 [ %83, %100 ], [ %39, %51 ]
  br i1 %58, label %126, label %124
124:
  %125 = sub nsw i64 %41, %40
  br label %351
126:
  %127 = icmp eq i64 %61, 4
  %128 = load i64, ptr %13, align 8
  %129 = shl nuw nsw i64 %41, 1
  br i1 %127, label %132, label %130
130:
  %131 = shl nuw nsw i64 %40, 1
  br label %245
132:
  %133 = add i64 %128, 4
  %134 = add i64 %133, %129
  %135 = inttoptr i64 %134 to ptr
  %136 = load i32, ptr %135, align 4
  %137 = shl nuw nsw i64 %40, 1
  %138 = add i64 %133, %137
  %139 = inttoptr i64 %138 to ptr
  %140 = load i32, ptr %139, align 4
  %141 = icmp eq i32 %136, %140
  br i1 %141, label %245, label %142
142:
  %143 = add nsw i64 %128, %129
  %144 = add i64 %143, 4
  %145 = inttoptr i64 %144 to ptr
  %146 = load i32, ptr %145, align 4
  %147 = zext i32 %146 to i64
  %148 = shl nuw nsw i64 %147, 1
  %149 = add nsw i64 %148, %128
  %150 = add i64 %149, 4
  %151 = inttoptr i64 %150 to ptr
  %152 = load i32, ptr %151, align 4
  %153 = add nsw i64 %128, %137
  %154 = add i64 %153, 4
  %155 = inttoptr i64 %154 to ptr
  %156 = load i32, ptr %155, align 4
  %157 = zext i32 %156 to i64
  %158 = shl nuw nsw i64 %157, 1
  %159 = add nsw i64 %158, %128
  %160 = add i64 %159, 4
  %161 = inttoptr i64 %160 to ptr
  %162 = load i32, ptr %161, align 4
  %163 = icmp eq i32 %162, 6
  %164 = icmp eq i32 %152, 6
  %165 = and i1 %164, %163
  br i1 %165, label %245, label %166
166:
  %167 = inttoptr i64 %159 to ptr
  %168 = load i32, ptr %167, align 4
  %169 = icmp ult i32 %168, 2
  br i1 %169, label %204, label %170
170:
  %171 = and i64 %41, 5
  %172 = icmp eq i64 %171, 4
  br i1 %172, label %173, label %187
173:
  %174 = inttoptr i64 %143 to ptr
  %175 = load i32, ptr %174, align 4
  %176 = and i32 %175, 1
  %177 = icmp eq i32 %176, 0
  br i1 %177, label %187, label %178
178:
  %179 = xor i32 %175, %168
  %180 = icmp ult i32 %179, 2
  br i1 %180, label %181, label %204
181:
  %182 = add nsw i64 %159, 8
  %183 = inttoptr i64 %182 to ptr
  %184 = load i32, ptr %183, align 4
  %185 = and i32 %184, 1
  %186 = icmp eq i32 %185, 0
  br i1 %186, label %242, label %204
187:
  %188 = add nsw i64 %149, 8
  %189 = inttoptr i64 %188 to ptr
  %190 = load i32, ptr %189, align 4
  %191 = zext i32 %190 to i64
  %192 = and i32 %190, 1
  %193 = icmp ne i32 %192, 0
  %194 = and i64 %191, 255
  %195 = icmp eq i64 %194, 10
  %196 = or i1 %193, %195
  br i1 %196, label %204, label %197
197:
  %198 = and i32 %190, 2
  %199 = icmp eq i32 %198, 0
  %200 = select i1 %199, i64 4, i64 254
  %201 = and i64 %200, %191
  %202 = icmp ne i64 %201, 6
  %203 = or i1 %202, %163
  br i1 %203, label %204, label %242
204:
  %205 = inttoptr i64 %149 to ptr
  %206 = load i32, ptr %205, align 4
  %207 = icmp ult i32 %206, 2
  br i1 %207, label %245, label %208
208:
  %209 = and i64 %40, 7
  %210 = icmp eq i64 %209, 4
  br i1 %210, label %211, label %225
211:
  %212 = inttoptr i64 %153 to ptr
  %213 = load i32, ptr %212, align 4
  %214 = and i32 %213, 1
  %215 = icmp eq i32 %214, 0
  br i1 %215, label %225, label %216
216:
  %217 = xor i32 %213, %206
  %218 = icmp ult i32 %217, 2
  br i1 %218, label %219, label %245
219:
  %220 = add nsw i64 %149, 8
  %221 = inttoptr i64 %220 to ptr
  %222 = load i32, ptr %221, align 4
  %223 = and i32 %222, 1
  %224 = icmp eq i32 %223, 0
  br i1 %224, label %242, label %245
225:
  %226 = add nsw i64 %159, 8
  %227 = inttoptr i64 %226 to ptr
  %228 = load i32, ptr %227, align 4
  %229 = zext i32 %228 to i64
  %230 = and i32 %228, 1
  %231 = icmp ne i32 %230, 0
  %232 = and i64 %229, 255
  %233 = icmp eq i64 %232, 10
  %234 = or i1 %231, %233
  br i1 %234, label %245, label %235
235:
  %236 = and i32 %228, 2
  %237 = icmp eq i32 %236, 0
  %238 = select i1 %237, i64 4, i64 254
  %239 = and i64 %238, %229
  %240 = icmp eq i64 %239, 6
  br i1 %240, label %241, label %245
241:
  br i1 %164, label %245, label %242
242:
  %243 = or i64 %123, 1
  store i64 %243, ptr %33, align 8
  %244 = load i64, ptr %13, align 8
  br label %245
245:
  %246 = phi i64 [ %131, %130 ], [ %137, %225 ], [ %137, %235 ], [ %137, %204 ], [ %137, %216 ], [ %137, %142 ], [ %137, %241 ], [ %137, %242 ], [ %137, %132 ], [ %137, %219 ]
  %247 = phi i64 [ %128, %130 ], [ %128, %225 ], [ %128, %235 ], [ %128, %204 ], [ %128, %216 ], [ %128, %142 ], [ %128, %241 ], [ %244, %242 ], [ %128, %132 ], [ %128, %219 ]
  %248 = phi i64 [ %123, %130 ], [ %123, %225 ], [ %123, %235 ], [ %123, %204 ], [ %123, %216 ], [ %123, %142 ], [ %123, %241 ], [ %243, %242 ], [ %123, %132 ], [ %123, %219 ]
  %249 = phi i1 [ false, %130 ], [ true, %225 ], [ true, %235 ], [ true, %204 ], [ true, %216 ], [ true, %142 ], [ true, %241 ], [ true, %242 ], [ false, %132 ], [ true, %219 ]
  %250 = add nsw i64 %247, %129
  %251 = inttoptr i64 %250 to ptr
  %252 = load i32, ptr %251, align 4
  %253 = lshr i32 %252, 1
  %254 = zext nneg i32 %253 to i64
  %255 = add nsw i64 %247, %246
  %256 = inttoptr i64 %255 to ptr
  %257 = load i32, ptr %256, align 4
  %258 = lshr i32 %257, 1
  %259 = icmp eq i32 %253, %258
  br i1 %259, label %263, label %260
260:
  %261 = zext nneg i32 %258 to i64
  %262 = sub nsw i64 %254, %261
  br label %351
263:
  br i1 %249, label %264, label %272
264:
  %265 = add i64 %250, 4
  %266 = inttoptr i64 %265 to ptr
  %267 = load i32, ptr %266, align 4
  %268 = add i64 %255, 4
  %269 = inttoptr i64 %268 to ptr
  %270 = load i32, ptr %269, align 4
  %271 = icmp eq i32 %267, %270
  br i1 %271, label %350, label %286
272:
  %273 = add nsw i64 %250, 8
  %274 = add nsw i64 %255, 8
  br label %328
275:
  %276 = sub nsw i64 %41, %40
  br label %351
277:
  %278 = shl i64 %348, 2
  %279 = add i64 %278, %273
  %280 = inttoptr i64 %279 to ptr
  %281 = load i32, ptr %280, align 4
  %282 = add i64 %278, %274
  %283 = inttoptr i64 %282 to ptr
  %284 = load i32, ptr %283, align 4
  %285 = icmp eq i32 %281, %284
  br i1 %285, label %350, label %286
286:
  %287 = phi i32 [ %284, %277 ], [ %270, %264 ]
  %288 = phi i32 [ %281, %277 ], [ %267, %264 ]
  %289 = zext i32 %288 to i64
  %290 = zext i32 %287 to i64
  br label %38
291:
  %292 = icmp samesign ult i64 %70, 7
  br i1 %292, label %293, label %296
293:
  %294 = getelementptr inbounds nuw i64, ptr @0, i64 %70
  %295 = load i64, ptr %294, align 8
  br label %296
296:
  %297 = phi i64 [ %295, %293 ], [ 2, %89 ], [ 0, %291 ]
  %298 = icmp eq i64 %90, %297
  br i1 %298, label %100, label %92
299:
  %300 = icmp samesign ult i64 %70, 7
  br i1 %300, label %301, label %304
301:
  %302 = getelementptr inbounds nuw i64, ptr @1, i64 %70
  %303 = load i64, ptr %302, align 8
  br label %304
304:
  %305 = phi i64 [ %303, %301 ], [ -2, %98 ], [ 0, %299 ]
  %306 = add nsw i64 %305, %99
  br label %351
307:
  %308 = shl nuw i64 %40, 32
  %309 = ashr i64 %308, 33
  br label %325
310:
  %311 = load i64, ptr %13, align 8
  %312 = add i64 %311, 200
  %313 = inttoptr i64 %312 to ptr
  %314 = load i64, ptr %313, align 8
  %315 = lshr i64 %40, 8
  %316 = xor i64 %315, -1
  %317 = shl nsw i64 %316, 3
  %318 = add i64 %314, %317
  %319 = inttoptr i64 %318 to ptr
  %320 = load i64, ptr %319, align 8
  %321 = add nsw i64 %320, 40
  %322 = inttoptr i64 %321 to ptr
  %323 = load i32, ptr %322, align 4
  %324 = sext i32 %323 to i64
  br label %325
325:
  %326 = phi i64 [ %309, %307 ], [ %324, %310 ]
  %327 = sub nsw i64 %121, %326
  br label %351
328:
  %329 = phi i64 [ 0, %272 ], [ %345, %344 ]
  %330 = shl nsw i64 %329, 2
  %331 = add nsw i64 %330, %273
  %332 = add nsw i64 %330, %274
  %333 = inttoptr i64 %331 to ptr
  %334 = load <8 x i32>, ptr %333, align 4
  %335 = inttoptr i64 %332 to ptr
  %336 = load <8 x i32>, ptr %335, align 4
  %337 = icmp ne <8 x i32> %334, %336
  %338 = bitcast <8 x i1> %337 to i8
  %339 = icmp eq i8 %338, 0
  br i1 %339, label %344, label %340
340:
  %341 = tail call i8 @llvm.cttz.i8(i8 %338, i1 true)
  %342 = zext nneg i8 %341 to i64
  %343 = or disjoint i64 %329, %342
  br label %347
344:
  %345 = add nuw nsw i64 %329, 8
  %346 = icmp samesign ult i64 %345, %254
  br i1 %346, label %328, label %347
347:
  %348 = phi i64 [ %343, %340 ], [ %345, %344 ]
  %349 = icmp slt i64 %348, %254
  br i1 %349, label %277, label %275
350:
  store i64 %36, ptr %33, align 8
  br label %357
351:
  %352 = phi i64 [ %50, %45 ], [ %306, %304 ], [ %327, %325 ], [ %125, %124 ], [ %262, %260 ], [ %276, %275 ]
  store i64 %36, ptr %33, align 8
  %353 = icmp sgt i64 %352, -1
  br i1 %353, label %357, label %356
354:
  %355 = icmp samesign ult i64 %877, %367
  br i1 %355, label %356, label %357
356:
  store i64 %11, ptr %10, align 8
  br label %879
357:
  %358 = icmp eq i64 %877, %367
  br i1 %358, label %359, label %361
359:
  %360 = load i64, ptr %10, align 8
  br label %879
361:
  %362 = phi i64 [ %881, %894 ], [ %367, %357 ]
  %363 = icmp eq i64 %369, %22
  br i1 %363, label %364, label %366
364:
  store i64 0, ptr %8, align 8
  call fastcc void @8(ptr %8, i64 %1, i64 %11)
  %365 = load i64, ptr %8, align 8
  store i64 %365, ptr %0, align 8
  ret void
366:
  %367 = phi i64 [ 0, %21 ], [ %362, %361 ]
  %368 = phi i64 [ 0, %21 ], [ %369, %361 ]
  %369 = add nuw nsw i64 %368, 1
  %370 = load i64, ptr %13, align 8
  %371 = shl i64 %368, 2
  %372 = add nuw nsw i64 %23, %371
  %373 = add i64 %372, %370
  %374 = inttoptr i64 %373 to ptr
  %375 = load i32, ptr %374, align 4
  %376 = zext i32 %375 to i64
  %377 = xor i64 %376, -7046029254386353131
  %378 = zext i64 %377 to i128
  %379 = mul nuw i128 %378, %25
  %380 = lshr i128 %379, 64
  %381 = xor i128 %380, %379
  %382 = trunc i128 %381 to i64
  %383 = add i64 %370, 472
  %384 = inttoptr i64 %383 to ptr
  %385 = load i64, ptr %384, align 8
  %386 = add nsw i64 %385, -16
  %387 = and i64 %386, %382
  %388 = add nsw i64 %387, %26
  %389 = inttoptr i64 %388 to ptr
  %390 = load i64, ptr %389, align 8
  %391 = or disjoint i64 %27, %376
  %392 = icmp eq i64 %390, %391
  br i1 %392, label %393, label %397
393:
  %394 = add i64 %388, 8
  %395 = inttoptr i64 %394 to ptr
  %396 = load i64, ptr %395, align 8
  br label %875
397:
  store i64 0, ptr %7, align 8
  %398 = load i64, ptr %10, align 8
  %399 = add nsw i64 %370, %28
  %400 = inttoptr i64 %399 to ptr
  %401 = load i32, ptr %400, align 4
  %402 = lshr i32 %401, 1
  %403 = icmp eq i32 %402, 0
  br i1 %403, label %758, label %404
404:
  %405 = zext nneg i32 %402 to i64
  %406 = and i64 %376, 3
  %407 = icmp eq i64 %406, 0
  %408 = and i32 %375, 1
  %409 = icmp ne i32 %408, 0
  %410 = and i64 %376, 254
  %411 = icmp samesign ult i64 %410, 6
  %412 = select i1 %409, i1 true, i1 %411
  %413 = insertelement <8 x i32> poison, i32 %375, i64 0
  %414 = shufflevector <8 x i32> %413, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %772
415:
  br i1 %31, label %741, label %416
416:
  %417 = load i64, ptr %33, align 8
  %418 = icmp eq i64 %857, %773
  br i1 %418, label %737, label %419
419:
  %420 = phi i64 [ %632, %670 ], [ %417, %416 ]
  %421 = phi i64 [ %674, %670 ], [ %857, %416 ]
  %422 = phi i64 [ %673, %670 ], [ %773, %416 ]
  %423 = and i64 %421, 1
  %424 = and i64 %423, %422
  %425 = icmp eq i64 %424, 0
  br i1 %425, label %432, label %426
426:
  %427 = shl i64 %421, 32
  %428 = ashr i64 %427, 33
  %429 = shl i64 %422, 32
  %430 = ashr i64 %429, 33
  %431 = sub nsw i64 %428, %430
  br label %738
432:
  %433 = icmp ne i64 %423, 0
  %434 = and i64 %421, 255
  %435 = icmp eq i64 %434, 10
  %436 = or i1 %433, %435
  %437 = and i64 %421, 2
  %438 = icmp eq i64 %437, 0
  %439 = select i1 %438, i64 4, i64 255
  %440 = and i64 %439, %421
  %441 = select i1 %436, i64 1, i64 %440
  %442 = and i64 %422, 1
  %443 = icmp ne i64 %442, 0
  %444 = and i64 %422, 255
  %445 = icmp eq i64 %444, 10
  %446 = or i1 %443, %445
  %447 = and i64 %422, 2
  %448 = icmp eq i64 %447, 0
  %449 = select i1 %448, i64 4, i64 255
  %450 = and i64 %449, %422
  %451 = select i1 %446, i64 1, i64 %450
  %452 = icmp ne i64 %441, %451
  %453 = icmp eq i64 %441, 1
  %454 = or i1 %453, %452
  br i1 %454, label %455, label %506
455:
  %456 = icmp eq i64 %441, %451
  %457 = icmp eq i64 %441, 14
  %458 = or i1 %457, %456
  %459 = icmp eq i64 %451, 14
  %460 = or i1 %459, %458
  br i1 %460, label %463, label %461
461:
  %462 = or i64 %420, 1
  store i64 %462, ptr %33, align 8
  br label %463
463:
  %464 = phi i64 [ %420, %455 ], [ %462, %461 ]
  br i1 %453, label %470, label %465
465:
  %466 = icmp samesign ult i64 %441, 7
  br i1 %466, label %467, label %470
467:
  %468 = getelementptr inbounds nuw i64, ptr @0, i64 %441
  %469 = load i64, ptr %468, align 8
  br label %470
470:
  %471 = phi i64 [ %469, %467 ], [ 2, %463 ], [ 0, %465 ]
  %472 = icmp eq i64 %451, 1
  br i1 %472, label %680, label %675
473:
  br i1 %453, label %479, label %474
474:
  %475 = icmp samesign ult i64 %441, 7
  br i1 %475, label %476, label %479
476:
  %477 = getelementptr inbounds nuw i64, ptr @0, i64 %441
  %478 = load i64, ptr %477, align 8
  br label %479
479:
  %480 = phi i64 [ %478, %476 ], [ 2, %473 ], [ 0, %474 ]
  br i1 %472, label %688, label %683
481:
  br i1 %453, label %503, label %506
482:
  %483 = shl i64 %421, 32
  %484 = ashr i64 %483, 33
  br label %504
485:
  %486 = ashr i64 %421, 32
  %487 = icmp eq i64 %486, 0
  br i1 %487, label %488, label %504
488:
  %489 = load i64, ptr %13, align 8
  %490 = add i64 %489, 200
  %491 = inttoptr i64 %490 to ptr
  %492 = load i64, ptr %491, align 8
  %493 = lshr i64 %421, 8
  %494 = xor i64 %493, -1
  %495 = shl nsw i64 %494, 3
  %496 = add i64 %492, %495
  %497 = inttoptr i64 %496 to ptr
  %498 = load i64, ptr %497, align 8
  %499 = add nsw i64 %498, 40
  %500 = inttoptr i64 %499 to ptr
  %501 = load i32, ptr %500, align 4
  %502 = sext i32 %501 to i64
  br label %504
503:
  br i1 %433, label %482, label %485
504:
  %505 = phi i64 [ %484, %482 ], [ %502, %488 ], [ %486, %485 ]
  br i1 %443, label %691, label %694
506:
  %507 = phi i64 [ %464, %481 ], [ %420, %432 ]
  br i1 %438, label %510, label %508
508:
  %509 = sub nsw i64 %421, %422
  br label %738
510:
  %511 = icmp eq i64 %441, 4
  %512 = load i64, ptr %13, align 8
  %513 = shl nsw i64 %421, 1
  br i1 %511, label %516, label %514
514:
  %515 = shl nsw i64 %422, 1
  br label %629
516:
  %517 = add i64 %512, 4
  %518 = add i64 %517, %513
  %519 = inttoptr i64 %518 to ptr
  %520 = load i32, ptr %519, align 4
  %521 = shl nsw i64 %422, 1
  %522 = add i64 %517, %521
  %523 = inttoptr i64 %522 to ptr
  %524 = load i32, ptr %523, align 4
  %525 = icmp eq i32 %520, %524
  br i1 %525, label %629, label %526
526:
  %527 = add nsw i64 %512, %513
  %528 = add i64 %527, 4
  %529 = inttoptr i64 %528 to ptr
  %530 = load i32, ptr %529, align 4
  %531 = zext i32 %530 to i64
  %532 = shl nuw nsw i64 %531, 1
  %533 = add nsw i64 %532, %512
  %534 = add i64 %533, 4
  %535 = inttoptr i64 %534 to ptr
  %536 = load i32, ptr %535, align 4
  %537 = add nsw i64 %512, %521
  %538 = add i64 %537, 4
  %539 = inttoptr i64 %538 to ptr
  %540 = load i32, ptr %539, align 4
  %541 = zext i32 %540 to i64
  %542 = shl nuw nsw i64 %541, 1
  %543 = add nsw i64 %542, %512
  %544 = add i64 %543, 4
  %545 = inttoptr i64 %544 to ptr
  %546 = load i32, ptr %545, align 4
  %547 = icmp eq i32 %546, 6
  %548 = icmp eq i32 %536, 6
  %549 = and i1 %548, %547
  br i1 %549, label %629, label %550
550:
  %551 = inttoptr i64 %543 to ptr
  %552 = load i32, ptr %551, align 4
  %553 = icmp ult i32 %552, 2
  br i1 %553, label %588, label %554
554:
  %555 = and i64 %421, 5
  %556 = icmp eq i64 %555, 4
  br i1 %556, label %557, label %571
557:
  %558 = inttoptr i64 %527 to ptr
  %559 = load i32, ptr %558, align 4
  %560 = and i32 %559, 1
  %561 = icmp eq i32 %560, 0
  br i1 %561, label %571, label %562
562:
  %563 = xor i32 %559, %552
  %564 = icmp ult i32 %563, 2
  br i1 %564, label %565, label %588
565:
  %566 = add nsw i64 %543, 8
  %567 = inttoptr i64 %566 to ptr
  %568 = load i32, ptr %567, align 4
  %569 = and i32 %568, 1
  %570 = icmp eq i32 %569, 0
  br i1 %570, label %626, label %588
571:
  %572 = add nsw i64 %533, 8
  %573 = inttoptr i64 %572 to ptr
  %574 = load i32, ptr %573, align 4
  %575 = zext i32 %574 to i64
  %576 = and i32 %574, 1
  %577 = icmp ne i32 %576, 0
  %578 = and i64 %575, 255
  %579 = icmp eq i64 %578, 10
  %580 = or i1 %577, %579
  br i1 %580, label %588, label %581
581:
  %582 = and i32 %574, 2
  %583 = icmp eq i32 %582, 0
  %584 = select i1 %583, i64 4, i64 254
  %585 = and i64 %584, %575
  %586 = icmp ne i64 %585, 6
  %587 = or i1 %586, %547
  br i1 %587, label %588, label %626
588:
  %589 = inttoptr i64 %533 to ptr
  %590 = load i32, ptr %589, align 4
  %591 = icmp ult i32 %590, 2
  br i1 %591, label %629, label %592
592:
  %593 = and i64 %422, 7
  %594 = icmp eq i64 %593, 4
  br i1 %594, label %595, label %609
595:
  %596 = inttoptr i64 %537 to ptr
  %597 = load i32, ptr %596, align 4
  %598 = and i32 %597, 1
  %599 = icmp eq i32 %598, 0
  br i1 %599, label %609, label %600
600:
  %601 = xor i32 %597, %590
  %602 = icmp ult i32 %601, 2
  br i1 %602, label %603, label %629
603:
  %604 = add nsw i64 %533, 8
  %605 = inttoptr i64 %604 to ptr
  %606 = load i32, ptr %605, align 4
  %607 = and i32 %606, 1
  %608 = icmp eq i32 %607, 0
  br i1 %608, label %626, label %629
609:
  %610 = add nsw i64 %543, 8
  %611 = inttoptr i64 %610 to ptr
  %612 = load i32, ptr %611, align 4
  %613 = zext i32 %612 to i64
  %614 = and i32 %612, 1
  %615 = icmp ne i32 %614, 0
  %616 = and i64 %613, 255
  %617 = icmp eq i64 %616, 10
  %618 = or i1 %615, %617
  br i1 %618, label %629, label %619
619:
  %620 = and i32 %612, 2
  %621 = icmp eq i32 %620, 0
  %622 = select i1 %621, i64 4, i64 254
  %623 = and i64 %622, %613
  %624 = icmp eq i64 %623, 6
  br i1 %624, label %625, label %629
625:
  br i1 %548, label %629, label %626
626:
  %627 = or i64 %507, 1
  store i64 %627, ptr %33, align 8
  %628 = load i64, ptr %13, align 8
  br label %629
629:
  %630 = phi i64 [ %515, %514 ], [ %521, %609 ], [ %521, %619 ], [ %521, %588 ], [ %521, %600 ], [ %521, %526 ], [ %521, %625 ], [ %521, %626 ], [ %521, %516 ], [ %521, %603 ]
  %631 = phi i64 [ %512, %514 ], [ %512, %609 ], [ %512, %619 ], [ %512, %588 ], [ %512, %600 ], [ %512, %526 ], [ %512, %625 ], [ %628, %626 ], [ %512, %516 ], [ %512, %603 ]
  %632 = phi i64 [ %507, %514 ], [ %507, %609 ], [ %507, %619 ], [ %507, %588 ], [ %507, %600 ], [ %507, %526 ], [ %507, %625 ], [ %627, %626 ], [ %507, %516 ], [ %507, %603 ]
  %633 = phi i1 [ false, %514 ], [ true, %609 ], [ true, %619 ], [ true, %588 ], [ true, %600 ], [ true, %526 ], [ true, %625 ], [ true, %626 ], [ false, %516 ], [ true, %603 ]
  %634 = add nsw i64 %631, %513
  %635 = inttoptr i64 %634 to ptr
  %636 = load i32, ptr %635, align 4
  %637 = lshr i32 %636, 1
  %638 = zext nneg i32 %637 to i64
  %639 = add nsw i64 %631, %630
  %640 = inttoptr i64 %639 to ptr
  %641 = load i32, ptr %640, align 4
  %642 = lshr i32 %641, 1
  %643 = icmp eq i32 %637, %642
  br i1 %643, label %647, label %644
644:
  %645 = zext nneg i32 %642 to i64
  %646 = sub nsw i64 %638, %645
  br label %738
647:
  br i1 %633, label %648, label %656
648:
  %649 = add i64 %634, 4
  %650 = inttoptr i64 %649 to ptr
  %651 = load i32, ptr %650, align 4
  %652 = add i64 %639, 4
  %653 = inttoptr i64 %652 to ptr
  %654 = load i32, ptr %653, align 4
  %655 = icmp eq i32 %651, %654
  br i1 %655, label %737, label %670
656:
  %657 = add nsw i64 %634, 8
  %658 = add nsw i64 %639, 8
  br label %715
659:
  %660 = sub nsw i64 %421, %422
  br label %738
661:
  %662 = shl i64 %735, 2
  %663 = add i64 %662, %657
  %664 = inttoptr i64 %663 to ptr
  %665 = load i32, ptr %664, align 4
  %666 = add i64 %662, %658
  %667 = inttoptr i64 %666 to ptr
  %668 = load i32, ptr %667, align 4
  %669 = icmp eq i32 %665, %668
  br i1 %669, label %737, label %670
670:
  %671 = phi i32 [ %665, %661 ], [ %651, %648 ]
  %672 = phi i32 [ %668, %661 ], [ %654, %648 ]
  %673 = zext i32 %672 to i64
  %674 = zext i32 %671 to i64
  br label %419
675:
  %676 = icmp samesign ult i64 %451, 7
  br i1 %676, label %677, label %680
677:
  %678 = getelementptr inbounds nuw i64, ptr @0, i64 %451
  %679 = load i64, ptr %678, align 8
  br label %680
680:
  %681 = phi i64 [ %679, %677 ], [ 2, %470 ], [ 0, %675 ]
  %682 = icmp eq i64 %471, %681
  br i1 %682, label %481, label %473
683:
  %684 = icmp samesign ult i64 %451, 7
  br i1 %684, label %685, label %688
685:
  %686 = getelementptr inbounds nuw i64, ptr @1, i64 %451
  %687 = load i64, ptr %686, align 8
  br label %688
688:
  %689 = phi i64 [ %687, %685 ], [ -2, %479 ], [ 0, %683 ]
  %690 = add nsw i64 %689, %480
  br label %738
691:
  %692 = shl i64 %422, 32
  %693 = ashr i64 %692, 33
  br label %712
694:
  %695 = ashr i64 %422, 32
  %696 = icmp eq i64 %695, 0
  br i1 %696, label %697, label %712
697:
  %698 = load i64, ptr %13, align 8
  %699 = add i64 %698, 200
  %700 = inttoptr i64 %699 to ptr
  %701 = load i64, ptr %700, align 8
  %702 = lshr i64 %422, 8
  %703 = xor i64 %702, -1
  %704 = shl nsw i64 %703, 3
  %705 = add i64 %701, %704
  %706 = inttoptr i64 %705 to ptr
  %707 = load i64, ptr %706, align 8
  %708 = add nsw i64 %707, 40
  %709 = inttoptr i64 %708 to ptr
  %710 = load i32, ptr %709, align 4
  %711 = sext i32 %710 to i64
  br label %712
712:
  %713 = phi i64 [ %693, %691 ], [ %711, %697 ], [ %695, %694 ]
  %714 = sub nsw i64 %505, %713
  br label %738
715:
  %716 = phi i64 [ 0, %656 ], [ %732, %731 ]
  %717 = shl nsw i64 %716, 2
  %718 = add nsw i64 %717, %657
  %719 = add nsw i64 %717, %658
  %720 = inttoptr i64 %718 to ptr
  %721 = load <8 x i32>, ptr %720, align 4
  %722 = inttoptr i64 %719 to ptr
  %723 = load <8 x i32>, ptr %722, align 4
  %724 = icmp ne <8 x i32> %721, %723
  %725 = bitcast <8 x i1> %724 to i8
  %726 = icmp eq i8 %725, 0
  br i1 %726, label %731, label %727
727:
  %728 = tail call i8 @llvm.cttz.i8(i8 %725, i1 true)
  %729 = zext nneg i8 %728 to i64
  %730 = or disjoint i64 %716, %729
  br label %734
731:
  %732 = add nuw nsw i64 %716, 8
  %733 = icmp samesign ult i64 %732, %638
  br i1 %733, label %715, label %734
734:
  %735 = phi i64 [ %730, %727 ], [ %732, %731 ]
  %736 = icmp slt i64 %735, %638
  br i1 %736, label %661, label %659
737:
  store i64 %417, ptr %33, align 8
  br label %744
738:
  %739 = phi i64 [ %431, %426 ], [ %690, %688 ], [ %714, %712 ], [ %509, %508 ], [ %646, %644 ], [ %660, %659 ]
  store i64 %417, ptr %33, align 8
  %740 = icmp sgt i64 %739, -1
  br i1 %740, label %744, label %743
741:
  %742 = icmp slt i64 %857, %773
  br i1 %742, label %743, label %744
743:
  store i64 %398, ptr %10, align 8
  br label %744
744:
  %745 = phi i64 [ %857, %743 ], [ %773, %741 ], [ %773, %738 ], [ %773, %737 ]
  %746 = icmp eq i64 %857, %745
  br i1 %746, label %747, label %751
747:
  %748 = load i64, ptr %10, align 8
  %749 = inttoptr i64 %748 to ptr
  store i32 %781, ptr %749, align 4
  %750 = add nsw i64 %748, 4
  store i64 %750, ptr %10, align 8
  br label %751
751:
  %752 = icmp eq i64 %775, %405
  br i1 %752, label %753, label %772
753:
  %754 = load i64, ptr %10, align 8
  %755 = load i64, ptr %13, align 8
  %756 = add nsw i64 %755, %28
  %757 = inttoptr i64 %756 to ptr
  br label %758
758:
  %759 = phi ptr [ %757, %753 ], [ %400, %397 ]
  %760 = phi i64 [ %754, %753 ], [ %398, %397 ]
  %761 = phi i64 [ %745, %753 ], [ 0, %397 ]
  %762 = sub nsw i64 %760, %398
  %763 = load i32, ptr %759, align 4
  %764 = lshr i32 %763, 1
  %765 = zext nneg i32 %764 to i64
  %766 = shl nuw nsw i64 %765, 2
  %767 = icmp eq i64 %762, %766
  br i1 %767, label %768, label %769
768:
  store i64 %398, ptr %10, align 8
  br label %859
769:
  store i64 0, ptr %7, align 8
  call fastcc void @6(ptr %7, i64 %1, i64 %398, i64 0)
  %770 = load i64, ptr %7, align 8
  %771 = shl i64 %770, 32
  br label %859
772:
  %773 = phi i64 [ 0, %404 ], [ %745, %751 ]
  %774 = phi i64 [ 0, %404 ], [ %775, %751 ]
  %775 = add nuw nsw i64 %774, 1
  %776 = load i64, ptr %13, align 8
  %777 = shl i64 %774, 2
  %778 = add i64 %29, %777
  %779 = add i64 %778, %776
  %780 = inttoptr i64 %779 to ptr
  %781 = load i32, ptr %780, align 4
  %782 = zext i32 %781 to i64
  store i64 0, ptr %6, align 8
  %783 = add i64 %776, 376
  %784 = inttoptr i64 %783 to ptr
  %785 = load i64, ptr %784, align 8
  %786 = icmp eq i64 %785, %782
  br i1 %786, label %856, label %787
787:
  br i1 %407, label %810, label %788
788:
  br i1 %412, label %856, label %789
789:
  %790 = shl nuw nsw i64 %782, 1
  %791 = add nsw i64 %790, %776
  %792 = add i64 %791, 4
  %793 = inttoptr i64 %792 to ptr
  %794 = load i32, ptr %793, align 4
  %795 = zext i32 %794 to i64
  %796 = shl nuw nsw i64 %795, 1
  %797 = add nsw i64 %796, %776
  %798 = add nsw i64 %797, 8
  %799 = inttoptr i64 %797 to ptr
  %800 = load i32, ptr %799, align 4
  %801 = lshr i32 %800, 1
  %802 = zext nneg i32 %801 to i64
  br label %832
803:
  %804 = add nsw i64 %791, 8
  %805 = shl i64 %849, 2
  %806 = add i64 %804, %805
  %807 = inttoptr i64 %806 to ptr
  %808 = load i32, ptr %807, align 4
  %809 = zext i32 %808 to i64
  br label %851
810:
  %811 = xor i64 %782, -2960836687051489901
  %812 = zext i64 %811 to i128
  %813 = mul nuw i128 %812, %378
  %814 = lshr i128 %813, 64
  %815 = xor i128 %814, %813
  %816 = trunc i128 %815 to i64
  %817 = add i64 %776, 464
  %818 = inttoptr i64 %817 to ptr
  %819 = load i64, ptr %818, align 8
  %820 = add nsw i64 %819, -16
  %821 = and i64 %820, %816
  %822 = add nsw i64 %30, %821
  %823 = inttoptr i64 %822 to ptr
  %824 = load i64, ptr %823, align 8
  %825 = shl nuw i64 %782, 32
  %826 = or disjoint i64 %825, %376
  %827 = icmp eq i64 %824, %826
  br i1 %827, label %828, label %854
828:
  %829 = add i64 %822, 8
  %830 = inttoptr i64 %829 to ptr
  %831 = load i64, ptr %830, align 8
  br label %851
832:
  %833 = phi i64 [ 0, %789 ], [ %846, %845 ]
  %834 = shl nsw i64 %833, 2
  %835 = add nsw i64 %798, %834
  %836 = inttoptr i64 %835 to ptr
  %837 = load <8 x i32>, ptr %836, align 4
  %838 = icmp eq <8 x i32> %837, %414
  %839 = bitcast <8 x i1> %838 to i8
  %840 = icmp eq i8 %839, 0
  br i1 %840, label %845, label %841
841:
  %842 = tail call i8 @llvm.cttz.i8(i8 %839, i1 true)
  %843 = zext nneg i8 %842 to i64
  %844 = or disjoint i64 %833, %843
  br label %848
845:
  %846 = add nuw nsw i64 %833, 8
  %847 = icmp samesign ult i64 %846, %802
  br i1 %847, label %832, label %848
848:
  %849 = phi i64 [ %844, %841 ], [ %846, %845 ]
  %850 = icmp slt i64 %849, %802
  br i1 %850, label %803, label %851
851:
  %852 = phi i64 [ %376, %848 ], [ %831, %828 ], [ %809, %803 ]
  %853 = icmp eq i64 %852, 0
  br i1 %853, label %854, label %856
854:
  call fastcc void @10(ptr %6, i64 %1, i64 %376, i64 %782)
  %855 = load i64, ptr %6, align 8
  br label %856
856:
  %857 = phi i64 [ %376, %772 ], [ %852, %851 ], [ %855, %854 ], [ %376, %788 ]
  %858 = icmp eq i64 %774, 0
  br i1 %858, label %743, label %415
859:
  %860 = phi i64 [ %771, %769 ], [ %27, %768 ]
  %861 = or i64 %860, %761
  %862 = load i64, ptr %33, align 8
  %863 = icmp eq i64 %862, 0
  br i1 %863, label %864, label %875
864:
  %865 = load i64, ptr %13, align 8
  %866 = add i64 %865, 472
  %867 = inttoptr i64 %866 to ptr
  %868 = load i64, ptr %867, align 8
  %869 = add nsw i64 %868, -16
  %870 = and i64 %869, %382
  %871 = add nsw i64 %870, %26
  %872 = inttoptr i64 %871 to ptr
  store i64 %391, ptr %872, align 8
  %873 = add i64 %871, 8
  %874 = inttoptr i64 %873 to ptr
  store i64 %861, ptr %874, align 8
  br label %875
875:
  %876 = phi i64 [ %396, %393 ], [ %861, %864 ], [ %861, %859 ]
  %877 = and i64 %876, 4294967295
  %878 = icmp eq i64 %368, 0
  br i1 %878, label %356, label %34
879:
  %880 = phi i64 [ %11, %356 ], [ %360, %359 ]
  %881 = phi i64 [ %877, %356 ], [ %367, %359 ]
  %882 = load i64, ptr %13, align 8
  %883 = lshr i64 %876, 31
  %884 = and i64 %883, 8589934590
  %885 = add nsw i64 %882, %884
  %886 = add nsw i64 %885, 8
  %887 = inttoptr i64 %885 to ptr
  %888 = load i32, ptr %887, align 4
  %889 = lshr i32 %888, 1
  %890 = zext nneg i32 %889 to i64
  %891 = add nuw nsw i64 %890, 7
  %892 = lshr i64 %891, 3
  %893 = icmp eq i64 %892, 0
  br i1 %893, label %894, label %897
894:
  %895 = shl nuw nsw i64 %890, 2
  %896 = add nsw i64 %895, %880
  store i64 %896, ptr %10, align 8
  br label %361
897:
  %898 = phi i64 [ %900, %897 ], [ %892, %879 ]
  %899 = phi i64 [ %901, %897 ], [ 0, %879 ]
  %900 = add nsw i64 %898, -1
  %901 = add nuw nsw i64 %899, 8
  %902 = shl nsw i64 %899, 2
  %903 = add nsw i64 %886, %902
  %904 = add nsw i64 %902, %880
  %905 = inttoptr i64 %903 to ptr
  %906 = load <8 x i32>, ptr %905, align 4
  %907 = inttoptr i64 %904 to ptr
  store <8 x i32> %906, ptr %907, align 4
  %908 = icmp samesign ugt i64 %898, 1
  br i1 %908, label %897, label %894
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
  %290 = phi i64 [ %286, %109 ], [ %92, %89 ], [ %70, %64 ]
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
  %366 = phi i64 [ %149, %362 ], [ %345, %342 ], [ %320, %314 ]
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
  %464 = phi i64 [ %392, %460 ], [ %443, %440 ], [ %422, %416 ]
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
  %476 = phi i64 [ %165, %235 ], [ %218, %215 ], [ %196, %190 ]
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
  br label %743
33:
  %34 = add nuw nsw i64 %21, 8
  %35 = icmp samesign ult i64 %34, %14
  br i1 %35, label %20, label %743
36:
  %37 = phi i64 [ %746, %743 ], [ -1, %742 ], [ %731, %735 ]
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
  %45 = phi i64 [ 0, %38 ], [ %731, %727 ]
  %46 = phi i64 [ %14, %38 ], [ %730, %727 ]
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
  br i1 %56, label %375, label %57
57:
  %58 = icmp eq i64 %3, %53
  br i1 %58, label %372, label %59
59:
  %60 = phi i64 [ %309, %305 ], [ %53, %57 ]
  %61 = phi i64 [ %308, %305 ], [ %3, %57 ]
  %62 = and i64 %60, 1
  %63 = and i64 %62, %61
  %64 = icmp eq i64 %63, 0
  br i1 %64, label %71, label %65
65:
  %66 = shl nuw i64 %60, 32
  %67 = ashr i64 %66, 33
  %68 = shl i64 %61, 32
  %69 = ashr i64 %68, 33
  %70 = sub nsw i64 %67, %69
  br label %372
71:
  %72 = icmp ne i64 %62, 0
  %73 = and i64 %60, 255
  %74 = icmp eq i64 %73, 10
  %75 = or i1 %72, %74
  %76 = and i64 %60, 2
  %77 = icmp eq i64 %76, 0
  %78 = select i1 %77, i64 4, i64 255
  %79 = and i64 %78, %60
  %80 = select i1 %75, i64 1, i64 %79
  %81 = and i64 %61, 1
  %82 = icmp ne i64 %81, 0
  %83 = and i64 %61, 255
  %84 = icmp eq i64 %83, 10
  %85 = or i1 %82, %84
  %86 = and i64 %61, 2
  %87 = icmp eq i64 %86, 0
  %88 = select i1 %87, i64 4, i64 255
  %89 = and i64 %88, %61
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
  br i1 %111, label %315, label %310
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
  br i1 %111, label %323, label %318
120:
  br i1 %92, label %139, label %142
121:
  %122 = shl nuw i64 %60, 32
  %123 = ashr i64 %122, 33
  br label %140
124:
  %125 = load i64, ptr %6, align 8
  %126 = add i64 %125, 200
  %127 = inttoptr i64 %126 to ptr
  %128 = load i64, ptr %127, align 8
  %129 = lshr i64 %60, 8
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
  br i1 %82, label %326, label %329
142:
  br i1 %77, label %145, label %143
143:
  %144 = sub nsw i64 %60, %61
  br label %372
145:
  %146 = icmp eq i64 %80, 4
  %147 = load i64, ptr %6, align 8
  %148 = shl nuw nsw i64 %60, 1
  br i1 %146, label %151, label %149
149:
  %150 = shl nsw i64 %61, 1
  br label %265
151:
  %152 = add i64 %147, 4
  %153 = add i64 %152, %148
  %154 = inttoptr i64 %153 to ptr
  %155 = load i32, ptr %154, align 4
  %156 = shl nsw i64 %61, 1
  %157 = add i64 %152, %156
  %158 = inttoptr i64 %157 to ptr
  %159 = load i32, ptr %158, align 4
  %160 = icmp eq i32 %155, %159
  br i1 %160, label %265, label %161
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
  br i1 %184, label %265, label %185
185:
  %186 = inttoptr i64 %178 to ptr
  %187 = load i32, ptr %186, align 4
  %188 = icmp ult i32 %187, 2
  br i1 %188, label %223, label %189
189:
  %190 = and i64 %60, 5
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
  br i1 %199, label %200, label %223
200:
  %201 = add nsw i64 %178, 8
  %202 = inttoptr i64 %201 to ptr
  %203 = load i32, ptr %202, align 4
  %204 = and i32 %203, 1
  %205 = icmp eq i32 %204, 0
  br i1 %205, label %261, label %223
206:
  %207 = add nsw i64 %168, 8
  %208 = inttoptr i64 %207 to ptr
  %209 = load i32, ptr %208, align 4
  %210 = zext i32 %209 to i64
  %211 = and i32 %209, 1
  %212 = icmp ne i32 %211, 0
  %213 = and i64 %210, 255
  %214 = icmp eq i64 %213, 10
  %215 = or i1 %212, %214
  br i1 %215, label %223, label %216
216:
  %217 = and i32 %209, 2
  %218 = icmp eq i32 %217, 0
  %219 = select i1 %218, i64 4, i64 254
  %220 = and i64 %219, %210
  %221 = icmp ne i64 %220, 6
  %222 = or i1 %182, %221
  br i1 %222, label %223, label %261
223:
  %224 = inttoptr i64 %168 to ptr
  %225 = load i32, ptr %224, align 4
  %226 = icmp ult i32 %225, 2
  br i1 %226, label %265, label %227
227:
  %228 = and i64 %61, 7
  %229 = icmp eq i64 %228, 4
  br i1 %229, label %230, label %244
230:
  %231 = inttoptr i64 %172 to ptr
  %232 = load i32, ptr %231, align 4
  %233 = and i32 %232, 1
  %234 = icmp eq i32 %233, 0
  br i1 %234, label %244, label %235
235:
  %236 = xor i32 %232, %225
  %237 = icmp ult i32 %236, 2
  br i1 %237, label %238, label %265
238:
  %239 = add nsw i64 %168, 8
  %240 = inttoptr i64 %239 to ptr
  %241 = load i32, ptr %240, align 4
  %242 = and i32 %241, 1
  %243 = icmp eq i32 %242, 0
  br i1 %243, label %261, label %265
244:
  %245 = add nsw i64 %178, 8
  %246 = inttoptr i64 %245 to ptr
  %247 = load i32, ptr %246, align 4
  %248 = zext i32 %247 to i64
  %249 = and i32 %247, 1
  %250 = icmp ne i32 %249, 0
  %251 = and i64 %248, 255
  %252 = icmp eq i64 %251, 10
  %253 = or i1 %250, %252
  br i1 %253, label %265, label %254
254:
  %255 = and i32 %247, 2
  %256 = icmp eq i32 %255, 0
  %257 = select i1 %256, i64 4, i64 254
  %258 = and i64 %257, %248
  %259 = icmp ne i64 %258, 6
  %260 = or i1 %183, %259
  br i1 %260, label %265, label %261
261:
  %262 = load i64, ptr %40, align 8
  %263 = or i64 %262, 1
  store i64 %263, ptr %40, align 8
  %264 = load i64, ptr %6, align 8
  br label %265
265:
  %266 = phi i64 [ %150, %149 ], [ %156, %244 ], [ %156, %254 ], [ %156, %223 ], [ %156, %235 ], [ %156, %161 ], [ %156, %238 ], [ %156, %261 ], [ %156, %151 ]
  %267 = phi i64 [ %147, %149 ], [ %147, %244 ], [ %147, %254 ], [ %147, %223 ], [ %147, %235 ], [ %147, %161 ], [ %147, %238 ], [ %264, %261 ], [ %147, %151 ]
  %268 = phi i1 [ false, %149 ], [ true, %244 ], [ true, %254 ], [ true, %223 ], [ true, %235 ], [ true, %161 ], [ true, %238 ], [ true, %261 ], [ false, %151 ]
  %269 = add nsw i64 %267, %148
  %270 = inttoptr i64 %269 to ptr
  %271 = load i32, ptr %270, align 4
  %272 = lshr i32 %271, 1
  %273 = zext nneg i32 %272 to i64
  %274 = add nsw i64 %267, %266
  %275 = inttoptr i64 %274 to ptr
  %276 = load i32, ptr %275, align 4
  %277 = lshr i32 %276, 1
  %278 = icmp eq i32 %272, %277
  br i1 %278, label %282, label %279
279:
  %280 = zext nneg i32 %277 to i64
  %281 = sub nsw i64 %273, %280
  br label %372
282:
  br i1 %268, label %283, label %291
283:
  %284 = add i64 %269, 4
  %285 = inttoptr i64 %284 to ptr
  %286 = load i32, ptr %285, align 4
  %287 = add i64 %274, 4
  %288 = inttoptr i64 %287 to ptr
  %289 = load i32, ptr %288, align 4
  %290 = icmp eq i32 %286, %289
  br i1 %290, label %372, label %305
291:
  %292 = add nsw i64 %269, 8
  %293 = add nsw i64 %274, 8
  br label %350
294:
  %295 = sub nsw i64 %60, %61
  br label %372
296:
  %297 = shl i64 %370, 2
  %298 = add i64 %297, %292
  %299 = inttoptr i64 %298 to ptr
  %300 = load i32, ptr %299, align 4
  %301 = add i64 %297, %293
  %302 = inttoptr i64 %301 to ptr
  %303 = load i32, ptr %302, align 4
  %304 = icmp eq i32 %300, %303
  br i1 %304, label %372, label %305
305:
  %306 = phi i32 [ %300, %296 ], [ %286, %283 ]
  %307 = phi i32 [ %303, %296 ], [ %289, %283 ]
  %308 = zext i32 %307 to i64
  %309 = zext i32 %306 to i64
  br label %59
310:
  %311 = icmp samesign ult i64 %90, 7
  br i1 %311, label %312, label %315
312:
  %313 = getelementptr inbounds nuw i64, ptr @0, i64 %90
  %314 = load i64, ptr %313, align 8
  br label %315
315:
  %316 = phi i64 [ %314, %312 ], [ 2, %109 ], [ 0, %310 ]
  %317 = icmp eq i64 %110, %316
  br i1 %317, label %120, label %112
318:
  %319 = icmp samesign ult i64 %90, 7
  br i1 %319, label %320, label %323
320:
  %321 = getelementptr inbounds nuw i64, ptr @1, i64 %90
  %322 = load i64, ptr %321, align 8
  br label %323
323:
  %324 = phi i64 [ %322, %320 ], [ -2, %118 ], [ 0, %318 ]
  %325 = add nsw i64 %324, %119
  br label %372
326:
  %327 = shl i64 %61, 32
  %328 = ashr i64 %327, 33
  br label %347
329:
  %330 = ashr i64 %61, 32
  %331 = icmp eq i64 %330, 0
  br i1 %331, label %332, label %347
332:
  %333 = load i64, ptr %6, align 8
  %334 = add i64 %333, 200
  %335 = inttoptr i64 %334 to ptr
  %336 = load i64, ptr %335, align 8
  %337 = lshr i64 %61, 8
  %338 = xor i64 %337, -1
  %339 = shl nsw i64 %338, 3
  %340 = add i64 %336, %339
  %341 = inttoptr i64 %340 to ptr
  %342 = load i64, ptr %341, align 8
  %343 = add nsw i64 %342, 40
  %344 = inttoptr i64 %343 to ptr
  %345 = load i32, ptr %344, align 4
  %346 = sext i32 %345 to i64
  br label %347
347:
  %348 = phi i64 [ %328, %326 ], [ %346, %332 ], [ %330, %329 ]
  %349 = sub nsw i64 %141, %348
  br label %372
350:
  %351 = phi i64 [ 0, %291 ], [ %367, %366 ]
  %352 = shl nsw i64 %351, 2
  %353 = add nsw i64 %352, %292
  %354 = add nsw i64 %352, %293
  %355 = inttoptr i64 %353 to ptr
  %356 = load <8 x i32>, ptr %355, align 4
  %357 = inttoptr i64 %354 to ptr
  %358 = load <8 x i32>, ptr %357, align 4
  %359 = icmp ne <8 x i32> %356, %358
  %360 = bitcast <8 x i1> %359 to i8
  %361 = icmp eq i8 %360, 0
  br i1 %361, label %366, label %362
362:
  %363 = tail call i8 @llvm.cttz.i8(i8 %360, i1 true)
  %364 = zext nneg i8 %363 to i64
  %365 = or disjoint i64 %351, %364
  br label %369
366:
  %367 = add nuw nsw i64 %351, 8
  %368 = icmp samesign ult i64 %367, %273
  br i1 %368, label %350, label %369
369:
  %370 = phi i64 [ %365, %362 ], [ %367, %366 ]
  %371 = icmp slt i64 %370, %273
  br i1 %371, label %296, label %294
372:
  %373 = phi i64 [ %70, %65 ], [ %325, %323 ], [ %349, %347 ], [ %144, %143 ], [ %281, %279 ], [ %295, %294 ], [ 0, %57 ], [ 0, %296 ], [ 0, %283 ]
  %374 = icmp sgt i64 %373, -1
  br label %727
375:
  %376 = or disjoint i64 %42, %53
  %377 = xor i64 %376, -7046029254386353131
  %378 = zext i64 %377 to i128
  %379 = mul nuw i128 %378, 15485907386658061761
  %380 = lshr i128 %379, 64
  %381 = xor i128 %380, %379
  %382 = trunc i128 %381 to i64
  %383 = and i64 %382, 262128
  %384 = add nsw i64 %43, %383
  %385 = add i64 %384, 8
  %386 = inttoptr i64 %385 to ptr
  %387 = load i64, ptr %386, align 8
  %388 = inttoptr i64 %384 to ptr
  %389 = load i64, ptr %388, align 8
  %390 = and i64 %387, 4294967295
  %391 = icmp ne i64 %389, %376
  %392 = icmp ne i64 %390, 82
  %393 = or i1 %391, %392
  %394 = lshr i64 %387, 32
  %395 = icmp eq i64 %394, 0
  %396 = or i1 %395, %393
  br i1 %396, label %397, label %724
397:
  %398 = icmp eq i64 %3, %53
  br i1 %398, label %717, label %399
399:
  %400 = phi i64 [ %649, %645 ], [ %3, %397 ]
  %401 = phi i64 [ %648, %645 ], [ %53, %397 ]
  %402 = and i64 %400, 1
  %403 = and i64 %402, %401
  %404 = icmp eq i64 %403, 0
  br i1 %404, label %411, label %405
405:
  %406 = shl nuw i64 %401, 32
  %407 = ashr i64 %406, 33
  %408 = shl i64 %400, 32
  %409 = ashr i64 %408, 33
  %410 = sub nsw i64 %407, %409
  br label %712
411:
  %412 = and i64 %401, 1
  %413 = icmp ne i64 %412, 0
  %414 = and i64 %401, 255
  %415 = icmp eq i64 %414, 10
  %416 = or i1 %413, %415
  %417 = and i64 %401, 2
  %418 = icmp eq i64 %417, 0
  %419 = select i1 %418, i64 4, i64 255
  %420 = and i64 %419, %401
  %421 = select i1 %416, i64 1, i64 %420
  %422 = icmp ne i64 %402, 0
  %423 = and i64 %400, 255
  %424 = icmp eq i64 %423, 10
  %425 = or i1 %422, %424
  %426 = and i64 %400, 2
  %427 = icmp eq i64 %426, 0
  %428 = select i1 %427, i64 4, i64 255
  %429 = and i64 %428, %400
  %430 = select i1 %425, i64 1, i64 %429
  %431 = icmp ne i64 %421, %430
  %432 = icmp eq i64 %421, 1
  %433 = or i1 %431, %432
  br i1 %433, label %434, label %482
434:
  %435 = icmp eq i64 %421, %430
  %436 = icmp eq i64 %421, 14
  %437 = or i1 %435, %436
  %438 = icmp eq i64 %430, 14
  %439 = or i1 %438, %437
  br i1 %439, label %443, label %440
440:
  %441 = load i64, ptr %40, align 8
  %442 = or i64 %441, 1
  store i64 %442, ptr %40, align 8
  br label %443
443:
  br i1 %432, label %449, label %444
444:
  %445 = icmp samesign ult i64 %421, 7
  br i1 %445, label %446, label %449
446:
  %447 = getelementptr inbounds nuw i64, ptr @0, i64 %421
  %448 = load i64, ptr %447, align 8
  br label %449
449:
  %450 = phi i64 [ %448, %446 ], [ 2, %443 ], [ 0, %444 ]
  %451 = icmp eq i64 %430, 1
  br i1 %451, label %655, label %650
452:
  br i1 %432, label %458, label %453
453:
  %454 = icmp samesign ult i64 %421, 7
  br i1 %454, label %455, label %458
455:
  %456 = getelementptr inbounds nuw i64, ptr @0, i64 %421
  %457 = load i64, ptr %456, align 8
  br label %458
458:
  %459 = phi i64 [ %457, %455 ], [ 2, %452 ], [ 0, %453 ]
  br i1 %451, label %663, label %658
460:
  br i1 %432, label %479, label %482
461:
  %462 = shl nuw i64 %401, 32
  %463 = ashr i64 %462, 33
  br label %480
464:
  %465 = load i64, ptr %6, align 8
  %466 = add i64 %465, 200
  %467 = inttoptr i64 %466 to ptr
  %468 = load i64, ptr %467, align 8
  %469 = lshr i64 %401, 8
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
  br i1 %413, label %461, label %464
480:
  %481 = phi i64 [ %463, %461 ], [ %478, %464 ]
  br i1 %422, label %666, label %669
482:
  br i1 %418, label %485, label %483
483:
  %484 = sub nsw i64 %401, %400
  br label %712
485:
  %486 = icmp eq i64 %421, 4
  %487 = load i64, ptr %6, align 8
  %488 = shl nuw nsw i64 %401, 1
  br i1 %486, label %491, label %489
489:
  %490 = shl nsw i64 %400, 1
  br label %605
491:
  %492 = add i64 %487, 4
  %493 = add i64 %492, %488
  %494 = inttoptr i64 %493 to ptr
  %495 = load i32, ptr %494, align 4
  %496 = shl nsw i64 %400, 1
  %497 = add i64 %492, %496
  %498 = inttoptr i64 %497 to ptr
  %499 = load i32, ptr %498, align 4
  %500 = icmp eq i32 %495, %499
  br i1 %500, label %605, label %501
501:
  %502 = add nsw i64 %487, %488
  %503 = add i64 %502, 4
  %504 = inttoptr i64 %503 to ptr
  %505 = load i32, ptr %504, align 4
  %506 = zext i32 %505 to i64
  %507 = shl nuw nsw i64 %506, 1
  %508 = add nsw i64 %507, %487
  %509 = add i64 %508, 4
  %510 = inttoptr i64 %509 to ptr
  %511 = load i32, ptr %510, align 4
  %512 = add nsw i64 %487, %496
  %513 = add i64 %512, 4
  %514 = inttoptr i64 %513 to ptr
  %515 = load i32, ptr %514, align 4
  %516 = zext i32 %515 to i64
  %517 = shl nuw nsw i64 %516, 1
  %518 = add nsw i64 %517, %487
  %519 = add i64 %518, 4
  %520 = inttoptr i64 %519 to ptr
  %521 = load i32, ptr %520, align 4
  %522 = icmp eq i32 %521, 6
  %523 = icmp eq i32 %511, 6
  %524 = and i1 %523, %522
  br i1 %524, label %605, label %525
525:
  %526 = inttoptr i64 %518 to ptr
  %527 = load i32, ptr %526, align 4
  %528 = icmp ult i32 %527, 2
  br i1 %528, label %563, label %529
529:
  %530 = and i64 %401, 5
  %531 = icmp eq i64 %530, 4
  br i1 %531, label %532, label %546
532:
  %533 = inttoptr i64 %502 to ptr
  %534 = load i32, ptr %533, align 4
  %535 = and i32 %534, 1
  %536 = icmp eq i32 %535, 0
  br i1 %536, label %546, label %537
537:
  %538 = xor i32 %534, %527
  %539 = icmp ult i32 %538, 2
  br i1 %539, label %540, label %563
540:
  %541 = add nsw i64 %518, 8
  %542 = inttoptr i64 %541 to ptr
  %543 = load i32, ptr %542, align 4
  %544 = and i32 %543, 1
  %545 = icmp eq i32 %544, 0
  br i1 %545, label %601, label %563
546:
  %547 = add nsw i64 %508, 8
  %548 = inttoptr i64 %547 to ptr
  %549 = load i32, ptr %548, align 4
  %550 = zext i32 %549 to i64
  %551 = and i32 %549, 1
  %552 = icmp ne i32 %551, 0
  %553 = and i64 %550, 255
  %554 = icmp eq i64 %553, 10
  %555 = or i1 %552, %554
  br i1 %555, label %563, label %556
556:
  %557 = and i32 %549, 2
  %558 = icmp eq i32 %557, 0
  %559 = select i1 %558, i64 4, i64 254
  %560 = and i64 %559, %550
  %561 = icmp ne i64 %560, 6
  %562 = or i1 %522, %561
  br i1 %562, label %563, label %601
563:
  %564 = inttoptr i64 %508 to ptr
  %565 = load i32, ptr %564, align 4
  %566 = icmp ult i32 %565, 2
  br i1 %566, label %605, label %567
567:
  %568 = and i64 %400, 7
  %569 = icmp eq i64 %568, 4
  br i1 %569, label %570, label %584
570:
  %571 = inttoptr i64 %512 to ptr
  %572 = load i32, ptr %571, align 4
  %573 = and i32 %572, 1
  %574 = icmp eq i32 %573, 0
  br i1 %574, label %584, label %575
575:
  %576 = xor i32 %572, %565
  %577 = icmp ult i32 %576, 2
  br i1 %577, label %578, label %605
578:
  %579 = add nsw i64 %508, 8
  %580 = inttoptr i64 %579 to ptr
  %581 = load i32, ptr %580, align 4
  %582 = and i32 %581, 1
  %583 = icmp eq i32 %582, 0
  br i1 %583, label %601, label %605
584:
  %585 = add nsw i64 %518, 8
  %586 = inttoptr i64 %585 to ptr
  %587 = load i32, ptr %586, align 4
  %588 = zext i32 %587 to i64
  %589 = and i32 %587, 1
  %590 = icmp ne i32 %589, 0
  %591 = and i64 %588, 255
  %592 = icmp eq i64 %591, 10
  %593 = or i1 %590, %592
  br i1 %593, label %605, label %594
594:
  %595 = and i32 %587, 2
  %596 = icmp eq i32 %595, 0
  %597 = select i1 %596, i64 4, i64 254
  %598 = and i64 %597, %588
  %599 = icmp ne i64 %598, 6
  %600 = or i1 %523, %599
  br i1 %600, label %605, label %601
601:
  %602 = load i64, ptr %40, align 8
  %603 = or i64 %602, 1
  store i64 %603, ptr %40, align 8
  %604 = load i64, ptr %6, align 8
  br label %605
605:
  %606 = phi i64 [ %490, %489 ], [ %496, %584 ], [ %496, %594 ], [ %496, %563 ], [ %496, %575 ], [ %496, %501 ], [ %496, %578 ], [ %496, %601 ], [ %496, %491 ]
  %607 = phi i64 [ %487, %489 ], [ %487, %584 ], [ %487, %594 ], [ %487, %563 ], [ %487, %575 ], [ %487, %501 ], [ %487, %578 ], [ %604, %601 ], [ %487, %491 ]
  %608 = phi i1 [ false, %489 ], [ true, %584 ], [ true, %594 ], [ true, %563 ], [ true, %575 ], [ true, %501 ], [ true, %578 ], [ true, %601 ], [ false, %491 ]
  %609 = add nsw i64 %607, %488
  %610 = inttoptr i64 %609 to ptr
  %611 = load i32, ptr %610, align 4
  %612 = lshr i32 %611, 1
  %613 = zext nneg i32 %612 to i64
  %614 = add nsw i64 %607, %606
  %615 = inttoptr i64 %614 to ptr
  %616 = load i32, ptr %615, align 4
  %617 = lshr i32 %616, 1
  %618 = icmp eq i32 %612, %617
  br i1 %618, label %622, label %619
619:
  %620 = zext nneg i32 %617 to i64
  %621 = sub nsw i64 %613, %620
  br label %712
622:
  br i1 %608, label %623, label %631
623:
  %624 = add i64 %609, 4
  %625 = inttoptr i64 %624 to ptr
  %626 = load i32, ptr %625, align 4
  %627 = add i64 %614, 4
  %628 = inttoptr i64 %627 to ptr
  %629 = load i32, ptr %628, align 4
  %630 = icmp eq i32 %626, %629
  br i1 %630, label %717, label %645
631:
  %632 = add nsw i64 %609, 8
  %633 = add nsw i64 %614, 8
  br label %690
634:
  %635 = sub nsw i64 %401, %400
  br label %712
636:
  %637 = shl i64 %710, 2
  %638 = add i64 %637, %632
  %639 = inttoptr i64 %638 to ptr
  %640 = load i32, ptr %639, align 4
  %641 = add i64 %637, %633
  %642 = inttoptr i64 %641 to ptr
  %643 = load i32, ptr %642, align 4
  %644 = icmp eq i32 %640, %643
  br i1 %644, label %717, label %645
645:
  %646 = phi i32 [ %643, %636 ], [ %629, %623 ]
  %647 = phi i32 [ %640, %636 ], [ %626, %623 ]
  %648 = zext i32 %647 to i64
  %649 = zext i32 %646 to i64
  br label %399
650:
  %651 = icmp samesign ult i64 %430, 7
  br i1 %651, label %652, label %655
652:
  %653 = getelementptr inbounds nuw i64, ptr @0, i64 %430
  %654 = load i64, ptr %653, align 8
  br label %655
655:
  %656 = phi i64 [ %654, %652 ], [ 2, %449 ], [ 0, %650 ]
  %657 = icmp eq i64 %450, %656
  br i1 %657, label %460, label %452
658:
  %659 = icmp samesign ult i64 %430, 7
  br i1 %659, label %660, label %663
660:
  %661 = getelementptr inbounds nuw i64, ptr @1, i64 %430
  %662 = load i64, ptr %661, align 8
  br label %663
663:
  %664 = phi i64 [ %662, %660 ], [ -2, %458 ], [ 0, %658 ]
  %665 = add nsw i64 %664, %459
  br label %712
666:
  %667 = shl i64 %400, 32
  %668 = ashr i64 %667, 33
  br label %687
669:
  %670 = ashr i64 %400, 32
  %671 = icmp eq i64 %670, 0
  br i1 %671, label %672, label %687
672:
  %673 = load i64, ptr %6, align 8
  %674 = add i64 %673, 200
  %675 = inttoptr i64 %674 to ptr
  %676 = load i64, ptr %675, align 8
  %677 = lshr i64 %400, 8
  %678 = xor i64 %677, -1
  %679 = shl nsw i64 %678, 3
  %680 = add i64 %676, %679
  %681 = inttoptr i64 %680 to ptr
  %682 = load i64, ptr %681, align 8
  %683 = add nsw i64 %682, 40
  %684 = inttoptr i64 %683 to ptr
  %685 = load i32, ptr %684, align 4
  %686 = sext i32 %685 to i64
  br label %687
687:
  %688 = phi i64 [ %668, %666 ], [ %686, %672 ], [ %670, %669 ]
  %689 = sub nsw i64 %481, %688
  br label %712
690:
  %691 = phi i64 [ 0, %631 ], [ %707, %706 ]
  %692 = shl nsw i64 %691, 2
  %693 = add nsw i64 %692, %632
  %694 = add nsw i64 %692, %633
  %695 = inttoptr i64 %693 to ptr
  %696 = load <8 x i32>, ptr %695, align 4
  %697 = inttoptr i64 %694 to ptr
  %698 = load <8 x i32>, ptr %697, align 4
  %699 = icmp ne <8 x i32> %696, %698
  %700 = bitcast <8 x i1> %699 to i8
  %701 = icmp eq i8 %700, 0
  br i1 %701, label %706, label %702
702:
  %703 = tail call i8 @llvm.cttz.i8(i8 %700, i1 true)
  %704 = zext nneg i8 %703 to i64
  %705 = or disjoint i64 %691, %704
  br label %709
706:
  %707 = add nuw nsw i64 %691, 8
  %708 = icmp samesign ult i64 %707, %613
  br i1 %708, label %690, label %709
709:
  %710 = phi i64 [ %705, %702 ], [ %707, %706 ]
  %711 = icmp slt i64 %710, %613
  br i1 %711, label %636, label %634
712:
  %713 = phi i64 [ %410, %405 ], [ %665, %663 ], [ %689, %687 ], [ %484, %483 ], [ %621, %619 ], [ %635, %634 ]
  %714 = freeze i64 %713
  %715 = icmp slt i64 %714, 0
  %716 = select i1 %715, i64 258, i64 2
  br label %717
717:
  %718 = phi i64 [ 2, %397 ], [ %716, %712 ], [ 2, %636 ], [ 2, %623 ]
  %719 = load i64, ptr %40, align 8
  %720 = icmp eq i64 %719, 0
  br i1 %720, label %721, label %724
721:
  store i64 %376, ptr %388, align 8
  %722 = shl nuw nsw i64 %718, 32
  %723 = or disjoint i64 %722, 82
  store i64 %723, ptr %386, align 8
  br label %724
724:
  %725 = phi i64 [ %394, %375 ], [ %718, %721 ], [ %718, %717 ]
  %726 = icmp ne i64 %725, 258
  br label %727
727:
  %728 = phi i1 [ %726, %724 ], [ %374, %372 ]
  %729 = add nsw i64 %48, 1
  %730 = select i1 %728, i64 %48, i64 %46
  %731 = select i1 %728, i64 %45, i64 %729
  %732 = icmp slt i64 %731, %730
  br i1 %732, label %44, label %733
733:
  store i64 %41, ptr %40, align 8
  %734 = icmp slt i64 %731, %14
  br i1 %734, label %735, label %742
735:
  %736 = shl i64 %731, 2
  %737 = add i64 %736, %10
  %738 = inttoptr i64 %737 to ptr
  %739 = load i32, ptr %738, align 4
  %740 = zext i32 %739 to i64
  %741 = icmp eq i64 %3, %740
  br i1 %741, label %36, label %742
742:
  br label %36
743:
  %744 = phi i64 [ %32, %29 ], [ %34, %33 ]
  %745 = icmp slt i64 %744, %14
  %746 = select i1 %745, i64 %744, i64 -1
  br label %36
}
define i64 @canonical(i64 %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = alloca i64, align 8
  store i64 0, ptr %6, align 8
  call fastcc void @2(ptr %6, i64 %0, i64 %1, i64 %2, i64 %3, i64 %4)
  %7 = load i64, ptr %6, align 8
  ret i64 %7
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
