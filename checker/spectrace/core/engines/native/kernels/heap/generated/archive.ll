; made from aa3f108ba2c3aeb3bfcf544e3c0fb89dd653c8c858538a99d8916c6d9fb30856
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.14; python tests/generate_kernels.py writes it again
define internal fastcc void @convert_ids_0(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5) nounwind {
  %7 = inttoptr i64 %2 to ptr
  %8 = load i64, ptr %7, align 8
  %9 = add i64 %8, 32
  %10 = inttoptr i64 %9 to ptr
  %11 = load i64, ptr %10, align 8
  %12 = add i64 %11, 96
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = add nsw i64 %14, 8
  %16 = add i64 %11, 104
  %17 = inttoptr i64 %16 to ptr
  %18 = load i64, ptr %17, align 8
  %19 = inttoptr i64 %18 to ptr
  %20 = tail call i64 %19(i64 %15)
  %21 = add i64 %1, 112
  %22 = inttoptr i64 %21 to ptr
  %23 = load i64, ptr %22, align 8
  %24 = add i64 %1, 40
  %25 = inttoptr i64 %24 to ptr
  store i64 0, ptr %25, align 8
  %26 = icmp slt i64 %5, 1
  br i1 %26, label %2980, label %27
27:
  %28 = add i64 %2, 8
  %29 = inttoptr i64 %28 to ptr
  %30 = add i64 %1, 48
  %31 = inttoptr i64 %30 to ptr
  %32 = inttoptr i64 %23 to ptr
  %33 = add nsw i64 %23, 4
  %34 = shl i64 %3, 3
  %35 = add i64 %34, %2
  %36 = inttoptr i64 %35 to ptr
  %37 = icmp eq i64 %3, 2
  %38 = add i64 %2, 24
  %39 = inttoptr i64 %38 to ptr
  %40 = add i64 %1, 32
  %41 = inttoptr i64 %40 to ptr
  %42 = add i64 %1, 360
  %43 = inttoptr i64 %42 to ptr
  %44 = add i64 %1, 368
  %45 = inttoptr i64 %44 to ptr
  %46 = add i64 %1, 376
  %47 = inttoptr i64 %46 to ptr
  %48 = add i64 %2, 16
  %49 = inttoptr i64 %48 to ptr
  br label %2995
50:
  store i32 %3001, ptr %32, align 4
  store i64 %33, ptr %31, align 8
  br label %51
51:
  %52 = phi i64 [ %2992, %2991 ], [ %33, %50 ]
  %53 = load i64, ptr %25, align 8
  %54 = icmp eq i64 %53, 0
  br i1 %54, label %55, label %3008
55:
  %56 = add nsw i64 %52, -4
  %57 = inttoptr i64 %56 to ptr
  %58 = load i64, ptr %36, align 8
  %59 = load i32, ptr %57, align 4
  %60 = zext i32 %59 to i64
  %61 = add nsw i64 %58, %60
  %62 = load i64, ptr %29, align 8
  %63 = sub i64 %61, %62
  %64 = inttoptr i64 %63 to ptr
  %65 = load i32, ptr %64, align 4
  %66 = icmp eq i32 %65, 0
  br i1 %66, label %68, label %67
67:
  store i64 %56, ptr %31, align 8
  br label %2991
68:
  br i1 %37, label %69, label %1963
69:
  %70 = load i64, ptr %41, align 8
  %71 = shl nuw nsw i64 %60, 1
  %72 = add nsw i64 %70, %71
  %73 = add nsw i64 %72, 8
  %74 = inttoptr i64 %72 to ptr
  %75 = load i32, ptr %74, align 4
  %76 = lshr i32 %75, 1
  %77 = zext nneg i32 %76 to i64
  %78 = add nuw nsw i64 %77, 7
  %79 = lshr i64 %78, 3
  %80 = icmp eq i64 %79, 0
  br i1 %80, label %1093, label %1098
81:
  %82 = phi i32 [ %1115, %1110 ], [ 2, %1093 ]
  %83 = inttoptr i64 %1095 to ptr
  store i32 %82, ptr %83, align 4
  %84 = add nsw i64 %1095, 4
  store i64 %84, ptr %31, align 8
  %85 = load i64, ptr %29, align 8
  %86 = load i64, ptr %49, align 8
  %87 = sub i64 %86, %85
  %88 = sub i64 %84, %52
  %89 = add nuw i64 %88, 3
  %90 = lshr i64 %89, 2
  %91 = icmp slt i64 %88, 1
  %92 = icmp eq i64 %90, 0
  %93 = select i1 %91, i1 true, i1 %92
  br i1 %93, label %1116, label %109
94:
  %95 = add nsw i64 %87, %117
  %96 = inttoptr i64 %95 to ptr
  %97 = load i32, ptr %96, align 4
  %98 = icmp eq i32 %97, 0
  br i1 %98, label %100, label %99
99:
  store i32 %97, ptr %115, align 4
  br label %106
100:
  %101 = inttoptr i64 %110 to ptr
  store i32 %116, ptr %101, align 4
  %102 = add nsw i64 %110, 4
  br label %106
103:
  %104 = icmp sgt i64 %107, %52
  br i1 %104, label %105, label %122
105:
  store i64 %107, ptr %31, align 8
  br label %122
106:
  %107 = phi i64 [ %110, %99 ], [ %102, %100 ], [ %110, %109 ]
  %108 = icmp samesign ugt i64 %111, 1
  br i1 %108, label %109, label %103
109:
  %110 = phi i64 [ %107, %106 ], [ %52, %81 ]
  %111 = phi i64 [ %113, %106 ], [ %90, %81 ]
  %112 = phi i64 [ %114, %106 ], [ %52, %81 ]
  %113 = add nsw i64 %111, -1
  %114 = add i64 %112, 4
  %115 = inttoptr i64 %112 to ptr
  %116 = load i32, ptr %115, align 4
  %117 = zext i32 %116 to i64
  %118 = and i64 %117, 3
  %119 = icmp ne i64 %118, 0
  %120 = icmp sgt i64 %85, %117
  %121 = select i1 %119, i1 true, i1 %120
  br i1 %121, label %106, label %94
122:
  %123 = icmp eq i64 %107, %52
  br i1 %123, label %124, label %2991
124:
  %125 = load i64, ptr %31, align 8
  %126 = sub nsw i64 %125, %52
  br label %1116
127:
  %128 = phi i32 [ %1069, %1067 ], [ 0, %1116 ]
  %129 = phi i64 [ %1068, %1067 ], [ %1118, %1116 ]
  %130 = load i64, ptr %7, align 8
  %131 = add i64 %130, 40
  %132 = inttoptr i64 %131 to ptr
  %133 = add i64 %130, 32
  %134 = inttoptr i64 %133 to ptr
  br label %135
135:
  %136 = phi i64 [ 0, %127 ], [ %204, %203 ]
  %137 = phi i64 [ 0, %127 ], [ %217, %203 ]
  %138 = phi i64 [ 0, %127 ], [ %216, %203 ]
  %139 = load i64, ptr %132, align 8
  %140 = icmp eq i64 %139, 0
  br i1 %140, label %141, label %1067
141:
  %142 = shl nsw i64 %137, 2
  %143 = add nsw i64 %142, %52
  %144 = icmp ne i64 %136, 0
  br i1 %144, label %219, label %145
145:
  %146 = phi i64 [ %226, %219 ], [ 0, %141 ]
  %147 = and i64 %146, 3
  %148 = icmp eq i64 %147, 0
  %149 = load i64, ptr %29, align 8
  %150 = icmp sge i64 %146, %149
  %151 = and i1 %148, %150
  %152 = sub nsw i64 %129, %137
  br i1 %151, label %153, label %184
153:
  %154 = load i64, ptr %134, align 8
  %155 = shl nuw nsw i64 %146, 1
  %156 = add nsw i64 %154, %155
  %157 = inttoptr i64 %156 to ptr
  %158 = load i32, ptr %157, align 4
  %159 = lshr i32 %158, 1
  %160 = zext nneg i32 %159 to i64
  %161 = icmp slt i64 %152, %160
  br i1 %161, label %184, label %162
162:
  %163 = add nsw i64 %156, 8
  br label %164
164:
  %165 = phi i64 [ 0, %162 ], [ %182, %181 ]
  %166 = shl nsw i64 %165, 2
  %167 = add nsw i64 %163, %166
  %168 = add nsw i64 %166, %143
  %169 = inttoptr i64 %167 to ptr
  %170 = load <8 x i32>, ptr %169, align 4
  %171 = inttoptr i64 %168 to ptr
  %172 = load <8 x i32>, ptr %171, align 4
  %173 = icmp ne <8 x i32> %170, %172
  %174 = bitcast <8 x i1> %173 to i8
  %175 = icmp eq i8 %174, 0
  br i1 %175, label %181, label %176
176:
  %177 = tail call i8 @llvm.cttz.i8(i8 %174, i1 true)
  %178 = zext nneg i8 %177 to i64
  %179 = or disjoint i64 %165, %178
  %180 = icmp samesign ult i64 %179, %160
  br i1 %180, label %184, label %203
181:
  %182 = add nuw nsw i64 %165, 8
  %183 = icmp samesign ult i64 %182, %160
  br i1 %183, label %164, label %203
184:
  %185 = tail call i64 @llvm.smin.i64(i64 %152, i64 12)
  %186 = tail call i64 @llvm.smin.i64(i64 %152, i64 96)
  %187 = icmp sgt i64 %152, 12
  br i1 %187, label %188, label %227
188:
  %189 = add i64 %143, -4
  %190 = add nuw nsw i64 %185, 1
  %191 = tail call i64 @llvm.smax.i64(i64 %186, i64 %190)
  br label %192
192:
  %193 = phi i64 [ %185, %188 ], [ %201, %200 ]
  %194 = shl i64 %193, 2
  %195 = add i64 %189, %194
  %196 = inttoptr i64 %195 to ptr
  %197 = load i32, ptr %196, align 4
  %198 = mul i32 %197, -1640531535
  %199 = icmp ult i32 %198, 268435456
  br i1 %199, label %227, label %200
200:
  %201 = add nuw nsw i64 %193, 1
  %202 = icmp slt i64 %201, %186
  br i1 %202, label %192, label %227
203:
  %204 = phi i64 [ %146, %176 ], [ %1056, %1060 ], [ %1056, %1055 ], [ %146, %181 ]
  %205 = trunc i64 %204 to i32
  %206 = shl i64 %138, 2
  %207 = add i64 %206, %52
  %208 = inttoptr i64 %207 to ptr
  store i32 %205, ptr %208, align 4
  %209 = load i64, ptr %134, align 8
  %210 = shl nsw i64 %204, 1
  %211 = add nsw i64 %209, %210
  %212 = inttoptr i64 %211 to ptr
  %213 = load i32, ptr %212, align 4
  %214 = lshr i32 %213, 1
  %215 = zext nneg i32 %214 to i64
  %216 = add nuw nsw i64 %138, 1
  %217 = add nuw nsw i64 %137, %215
  %218 = icmp samesign ult i64 %217, %129
  br i1 %218, label %135, label %1067
219:
  %220 = load i64, ptr %134, align 8
  %221 = shl nsw i64 %136, 1
  %222 = add i64 %221, 4
  %223 = add i64 %222, %220
  %224 = inttoptr i64 %223 to ptr
  %225 = load i32, ptr %224, align 4
  %226 = zext i32 %225 to i64
  br label %145
227:
  %228 = phi i64 [ %185, %184 ], [ %191, %200 ], [ %193, %192 ]
  %229 = load i64, ptr %7, align 8
  %230 = shl i64 %228, 32
  %231 = xor i64 %230, -7046029254386353131
  %232 = icmp slt i64 %228, 4
  br i1 %232, label %235, label %233
233:
  %234 = add i64 %143, 8
  br label %239
235:
  %236 = phi i64 [ %231, %227 ], [ %259, %239 ]
  %237 = phi i64 [ 0, %227 ], [ %240, %239 ]
  %238 = icmp slt i64 %237, %228
  br i1 %238, label %262, label %279
239:
  %240 = phi i64 [ 4, %233 ], [ %260, %239 ]
  %241 = phi i64 [ 0, %233 ], [ %240, %239 ]
  %242 = phi i64 [ %231, %233 ], [ %259, %239 ]
  %243 = add nuw i64 %241, %137
  %244 = shl i64 %243, 2
  %245 = add i64 %244, %52
  %246 = inttoptr i64 %245 to ptr
  %247 = load i64, ptr %246, align 4
  %248 = xor i64 %247, -6884282663029611473
  %249 = shl i64 %241, 2
  %250 = add i64 %234, %249
  %251 = inttoptr i64 %250 to ptr
  %252 = load i64, ptr %251, align 4
  %253 = xor i64 %252, %242
  %254 = zext i64 %248 to i128
  %255 = zext i64 %253 to i128
  %256 = mul nuw i128 %255, %254
  %257 = lshr i128 %256, 64
  %258 = xor i128 %257, %256
  %259 = trunc i128 %258 to i64
  %260 = add nuw nsw i64 %240, 4
  %261 = icmp sgt i64 %260, %228
  br i1 %261, label %235, label %239
262:
  %263 = phi i64 [ %277, %262 ], [ %237, %235 ]
  %264 = phi i64 [ %276, %262 ], [ %236, %235 ]
  %265 = add nuw i64 %263, %137
  %266 = shl i64 %265, 2
  %267 = add i64 %266, %52
  %268 = inttoptr i64 %267 to ptr
  %269 = load i32, ptr %268, align 4
  %270 = zext i32 %269 to i64
  %271 = xor i64 %264, %270
  %272 = zext i64 %271 to i128
  %273 = mul nuw i128 %272, 15485907386658061715
  %274 = lshr i128 %273, 64
  %275 = xor i128 %274, %273
  %276 = trunc i128 %275 to i64
  %277 = add nuw nsw i64 %263, 1
  %278 = icmp eq i64 %277, %228
  br i1 %278, label %279, label %262
279:
  %280 = phi i64 [ %236, %235 ], [ %276, %262 ]
  %281 = zext i64 %280 to i128
  %282 = mul nuw i128 %281, 15485907386658061715
  %283 = lshr i128 %282, 64
  %284 = xor i128 %283, %282
  %285 = trunc i128 %284 to i64
  %286 = and i64 %285, 4294967295
  %287 = add i64 %229, 32
  %288 = inttoptr i64 %287 to ptr
  %289 = load i64, ptr %288, align 8
  %290 = add i64 %289, 120
  %291 = inttoptr i64 %290 to ptr
  %292 = load i64, ptr %291, align 8
  %293 = lshr i64 %286, 24
  %294 = shl nuw nsw i64 %293, 3
  %295 = add i64 %294, %292
  %296 = inttoptr i64 %295 to ptr
  %297 = load atomic i64, ptr %296 acquire, align 8
  %298 = add i64 %289, 80
  %299 = inttoptr i64 %298 to ptr
  %300 = load i64, ptr %299, align 8
  %301 = or disjoint i64 %294, 2048
  %302 = add nsw i64 %297, -8
  %303 = shl i64 %301, %302
  %304 = add nsw i64 %303, %300
  %305 = shl nsw i64 -1, %302
  %306 = xor i64 %305, -1
  %307 = and i64 %286, %306
  %308 = shl nuw nsw i64 %307, 3
  %309 = add i64 %304, %308
  %310 = inttoptr i64 %309 to ptr
  %311 = load atomic i64, ptr %310 acquire, align 8
  %312 = icmp eq i64 %311, 0
  br i1 %312, label %313, label %1001
313:
  %314 = add i64 %229, 40
  %315 = inttoptr i64 %314 to ptr
  %316 = load i64, ptr %315, align 8
  %317 = icmp eq i64 %316, 0
  br i1 %317, label %318, label %1055
318:
  %319 = load i64, ptr %288, align 8
  %320 = shl i64 %228, 2
  %321 = add nsw i64 %320, 7
  %322 = and i64 %321, -8
  %323 = add nsw i64 %322, 8
  %324 = add i64 %319, 416
  %325 = inttoptr i64 %324 to ptr
  %326 = load i64, ptr %325, align 8
  %327 = icmp eq i64 %326, 0
  br i1 %327, label %695, label %328
328:
  %329 = add i64 %319, 96
  %330 = inttoptr i64 %329 to ptr
  %331 = load i64, ptr %330, align 8
  %332 = shl nuw nsw i64 %293, 7
  %333 = or disjoint i64 %332, 8
  %334 = add i64 %331, %333
  %335 = add i64 %319, 104
  %336 = inttoptr i64 %335 to ptr
  %337 = load i64, ptr %336, align 8
  %338 = inttoptr i64 %337 to ptr
  %339 = tail call i64 %338(i64 %334)
  %340 = add i64 %319, 120
  %341 = inttoptr i64 %340 to ptr
  %342 = load i64, ptr %341, align 8
  %343 = add i64 %342, %294
  %344 = inttoptr i64 %343 to ptr
  %345 = load atomic i64, ptr %344 acquire, align 8
  %346 = add i64 %319, 80
  %347 = inttoptr i64 %346 to ptr
  %348 = load i64, ptr %347, align 8
  %349 = add nsw i64 %345, -8
  %350 = shl i64 %301, %349
  %351 = add nsw i64 %350, %348
  %352 = shl nsw i64 -1, %349
  %353 = xor i64 %352, -1
  %354 = and i64 %286, %353
  %355 = shl nuw nsw i64 %354, 3
  %356 = add i64 %355, %351
  %357 = inttoptr i64 %356 to ptr
  %358 = load atomic i64, ptr %357 acquire, align 8
  %359 = icmp eq i64 %358, 0
  br i1 %359, label %360, label %945
360:
  %361 = load i64, ptr %288, align 8
  %362 = icmp slt i64 %228, 1
  br i1 %362, label %365, label %456
363:
  %364 = shl nuw nsw i64 %469, 1
  br label %365
365:
  %366 = phi i64 [ 0, %360 ], [ %364, %363 ]
  %367 = add i64 %229, 360
  %368 = inttoptr i64 %367 to ptr
  %369 = load i64, ptr %368, align 8
  %370 = and i64 %369, 8
  %371 = add nsw i64 %370, %369
  %372 = add nsw i64 %371, %323
  %373 = add i64 %229, 368
  %374 = inttoptr i64 %373 to ptr
  %375 = load i64, ptr %374, align 8
  %376 = icmp sgt i64 %372, %375
  br i1 %376, label %389, label %377
377:
  %378 = add i64 %229, 376
  %379 = inttoptr i64 %378 to ptr
  %380 = load i64, ptr %379, align 8
  %381 = add i64 %361, 128
  %382 = inttoptr i64 %381 to ptr
  %383 = load i64, ptr %382, align 8
  %384 = icmp eq i64 %380, %383
  %385 = icmp sgt i64 %322, 1023
  %386 = icmp sgt i64 %366, %371
  %387 = select i1 %384, i1 %386, i1 false
  %388 = select i1 %385, i1 true, i1 %387
  br i1 %388, label %391, label %419
389:
  %390 = icmp sgt i64 %322, 1023
  br i1 %390, label %391, label %420
391:
  %392 = add nsw i64 %322, 16
  %393 = add i64 %361, 512
  %394 = inttoptr i64 %393 to ptr
  %395 = load atomic i64, ptr %394 acquire, align 8
  %396 = add nsw i64 %395, %392
  %397 = add i64 %361, 88
  %398 = inttoptr i64 %397 to ptr
  %399 = load atomic i64, ptr %398 acquire, align 8
  %400 = shl i64 8, %399
  %401 = add nsw i64 %396, %400
  %402 = add i64 %361, 136
  %403 = inttoptr i64 %402 to ptr
  %404 = load i64, ptr %403, align 8
  %405 = icmp sgt i64 %401, %404
  br i1 %405, label %688, label %406
406:
  %407 = atomicrmw add ptr %394, i64 %392 acq_rel, align 8
  %408 = add nsw i64 %407, %392
  %409 = load atomic i64, ptr %398 acquire, align 8
  %410 = shl i64 8, %409
  %411 = add nsw i64 %408, %410
  %412 = load i64, ptr %403, align 8
  %413 = icmp sgt i64 %411, %412
  %414 = icmp eq i64 %407, 0
  %415 = or i1 %414, %413
  br i1 %415, label %688, label %416
416:
  %417 = and i64 %407, 8
  %418 = add nsw i64 %417, %407
  br label %471
419:
  br i1 %384, label %453, label %420
420:
  %421 = add i64 %361, 512
  %422 = inttoptr i64 %421 to ptr
  %423 = load atomic i64, ptr %422 acquire, align 8
  %424 = add nsw i64 %423, 4096
  %425 = add i64 %361, 88
  %426 = inttoptr i64 %425 to ptr
  %427 = load atomic i64, ptr %426 acquire, align 8
  %428 = shl i64 8, %427
  %429 = add nsw i64 %424, %428
  %430 = add i64 %361, 136
  %431 = inttoptr i64 %430 to ptr
  %432 = load i64, ptr %431, align 8
  %433 = icmp sgt i64 %429, %432
  br i1 %433, label %688, label %434
434:
  %435 = atomicrmw add ptr %422, i64 4096 acq_rel, align 8
  %436 = add nsw i64 %435, 4096
  %437 = load atomic i64, ptr %426 acquire, align 8
  %438 = shl i64 8, %437
  %439 = add nsw i64 %438, %436
  %440 = load i64, ptr %431, align 8
  %441 = icmp sgt i64 %439, %440
  %442 = icmp eq i64 %435, 0
  %443 = or i1 %442, %441
  br i1 %443, label %688, label %444
444:
  %445 = and i64 %435, 8
  %446 = add nsw i64 %445, %435
  store i64 %436, ptr %374, align 8
  %447 = add i64 %361, 128
  %448 = inttoptr i64 %447 to ptr
  %449 = load i64, ptr %448, align 8
  %450 = add i64 %229, 376
  %451 = inttoptr i64 %450 to ptr
  store i64 %449, ptr %451, align 8
  %452 = add nsw i64 %446, %323
  br label %453
453:
  %454 = phi i64 [ %452, %444 ], [ %372, %419 ]
  %455 = phi i64 [ %446, %444 ], [ %371, %419 ]
  store i64 %454, ptr %368, align 8
  br label %471
456:
  %457 = phi i64 [ %469, %456 ], [ 0, %360 ]
  %458 = phi i64 [ %459, %456 ], [ 0, %360 ]
  %459 = add nuw nsw i64 %458, 1
  %460 = add nuw i64 %458, %137
  %461 = shl i64 %460, 2
  %462 = add i64 %461, %52
  %463 = inttoptr i64 %462 to ptr
  %464 = load i32, ptr %463, align 4
  %465 = zext i32 %464 to i64
  %466 = and i64 %465, 3
  %467 = icmp eq i64 %466, 0
  %468 = tail call i64 @llvm.smax.i64(i64 %465, i64 %457)
  %469 = select i1 %467, i64 %468, i64 %457
  %470 = icmp eq i64 %228, %459
  br i1 %470, label %363, label %456
471:
  %472 = phi i64 [ %418, %416 ], [ %455, %453 ]
  %473 = icmp eq i64 %472, 0
  br i1 %473, label %688, label %474
474:
  %475 = add nsw i64 %472, %319
  br i1 %362, label %476, label %499
476:
  %477 = icmp eq i64 %228, 0
  br i1 %477, label %478, label %482
478:
  %479 = inttoptr i64 %475 to ptr
  store i32 1, ptr %479, align 4
  %480 = add i64 %475, 4
  %481 = inttoptr i64 %480 to ptr
  store i32 14, ptr %481, align 4
  br label %526
482:
  %483 = phi i64 [ 14, %476 ], [ %524, %499 ]
  %484 = inttoptr i64 %143 to ptr
  %485 = load i32, ptr %484, align 4
  %486 = icmp eq i32 %485, 3
  br i1 %486, label %489, label %487
487:
  %488 = shl i64 %228, 1
  br label %547
489:
  %490 = add i64 %143, -4
  %491 = add i64 %490, %320
  %492 = inttoptr i64 %491 to ptr
  %493 = load i32, ptr %492, align 4
  %494 = zext i32 %493 to i64
  %495 = shl i64 %228, 1
  %496 = and i64 %495, 4294967294
  %497 = or disjoint i64 %496, 1
  %498 = icmp eq i64 %497, %494
  br label %547
499:
  %500 = phi i64 [ %524, %499 ], [ 14, %474 ]
  %501 = phi i64 [ %502, %499 ], [ 0, %474 ]
  %502 = add nuw nsw i64 %501, 1
  %503 = add nuw i64 %501, %137
  %504 = shl i64 %503, 2
  %505 = add i64 %504, %52
  %506 = inttoptr i64 %505 to ptr
  %507 = load i32, ptr %506, align 4
  %508 = zext i32 %507 to i64
  %509 = and i32 %507, 1
  %510 = icmp ne i32 %509, 0
  %511 = and i64 %508, 255
  %512 = icmp eq i64 %511, 10
  %513 = or i1 %510, %512
  %514 = and i32 %507, 2
  %515 = icmp eq i32 %514, 0
  %516 = and i64 %508, 4
  %517 = select i1 %515, i64 %516, i64 %511
  %518 = select i1 %513, i64 1, i64 %517
  %519 = icmp eq i64 %518, %500
  %520 = icmp eq i64 %518, 14
  %521 = or i1 %519, %520
  %522 = icmp eq i64 %500, 14
  %523 = select i1 %522, i64 %518, i64 255
  %524 = select i1 %521, i64 %500, i64 %523
  %525 = icmp eq i64 %228, %502
  br i1 %525, label %482, label %499
526:
  %527 = add nsw i64 %475, 256
  %528 = inttoptr i64 %527 to ptr
  tail call void @llvm.prefetch.p0(ptr %528, i32 0, i32 3, i32 1)
  %529 = ashr i64 %472, 1
  %530 = load i64, ptr %341, align 8
  %531 = add i64 %530, %294
  %532 = inttoptr i64 %531 to ptr
  %533 = load i64, ptr %532, align 8
  %534 = load i64, ptr %330, align 8
  %535 = add nsw i64 %534, %332
  %536 = inttoptr i64 %535 to ptr
  %537 = load i64, ptr %536, align 8
  %538 = add nsw i64 %537, 1
  %539 = shl nsw i64 %538, 1
  %540 = add nsw i64 %533, -8
  %541 = shl nuw i64 1, %540
  %542 = icmp sgt i64 %539, %541
  br i1 %542, label %571, label %657
543:
  %544 = icmp sgt i64 %228, -2
  br i1 %544, label %545, label %688
545:
  %546 = add i64 %228, 1
  br label %681
547:
  %548 = phi i64 [ %488, %487 ], [ %495, %489 ]
  %549 = phi i1 [ false, %487 ], [ %498, %489 ]
  %550 = icmp eq i64 %483, 1
  %551 = select i1 %549, i1 %550, i1 false
  %552 = zext i1 %551 to i64
  %553 = or disjoint i64 %548, %552
  %554 = trunc i64 %553 to i32
  %555 = inttoptr i64 %475 to ptr
  store i32 %554, ptr %555, align 4
  %556 = trunc nuw nsw i64 %483 to i32
  %557 = add i64 %475, 4
  %558 = inttoptr i64 %557 to ptr
  store i32 %556, ptr %558, align 4
  br i1 %362, label %526, label %559
559:
  %560 = add nsw i64 %475, 8
  br label %561
561:
  %562 = phi i64 [ 0, %559 ], [ %563, %561 ]
  %563 = add nuw nsw i64 %562, 1
  %564 = shl i64 %562, 2
  %565 = add i64 %564, %143
  %566 = inttoptr i64 %565 to ptr
  %567 = load i32, ptr %566, align 4
  %568 = add i64 %560, %564
  %569 = inttoptr i64 %568 to ptr
  store i32 %567, ptr %569, align 4
  %570 = icmp eq i64 %228, %563
  br i1 %570, label %526, label %561
571:
  %572 = shl i64 16, %533
  %573 = add i64 %319, 136
  %574 = inttoptr i64 %573 to ptr
  %575 = load i64, ptr %574, align 8
  %576 = icmp sgt i64 %572, %575
  br i1 %576, label %543, label %577
577:
  %578 = load i64, ptr %347, align 8
  %579 = shl i64 %301, %540
  %580 = add nsw i64 %578, %579
  %581 = icmp eq i64 %540, 63
  %582 = select i1 %581, i64 0, i64 %541
  %583 = icmp sgt i64 %582, 0
  br i1 %583, label %584, label %597
584:
  %585 = add nsw i64 %533, -7
  %586 = shl i64 %301, %585
  %587 = shl nsw i64 -1, %585
  %588 = xor i64 %587, -1
  br label %622
589:
  %590 = load i64, ptr %347, align 8
  %591 = add nsw i64 %590, %586
  %592 = lshr i64 %628, 32
  br label %630
593:
  %594 = load i64, ptr %341, align 8
  %595 = add i64 %594, %294
  %596 = inttoptr i64 %595 to ptr
  br label %597
597:
  %598 = phi ptr [ %596, %593 ], [ %532, %577 ]
  %599 = atomicrmw add ptr %598, i64 1 acq_rel, align 8
  %600 = add nsw i64 %533, 1
  br label %640
601:
  %602 = add i64 %319, 88
  %603 = inttoptr i64 %602 to ptr
  store atomic i64 %655, ptr %603 release, align 8
  %604 = icmp sgt i64 %650, %533
  %605 = icmp sgt i64 %533, 12
  %606 = and i1 %605, %604
  br i1 %606, label %607, label %657
607:
  %608 = load i64, ptr %347, align 8
  %609 = shl i64 2048, %540
  %610 = add nsw i64 %608, %609
  %611 = add i64 %319, 152
  %612 = inttoptr i64 %611 to ptr
  %613 = load i64, ptr %612, align 8
  %614 = shl i64 8, %533
  %615 = add i64 %319, 160
  %616 = inttoptr i64 %615 to ptr
  %617 = load i64, ptr %616, align 8
  %618 = inttoptr i64 %613 to ptr
  %619 = tail call i64 %618(i64 %610, i64 %614, i64 %617)
  br label %657
620:
  %621 = icmp eq i64 %624, %582
  br i1 %621, label %593, label %622
622:
  %623 = phi i64 [ 0, %584 ], [ %624, %620 ]
  %624 = add nuw nsw i64 %623, 1
  %625 = shl i64 %623, 3
  %626 = add i64 %580, %625
  %627 = inttoptr i64 %626 to ptr
  %628 = load i64, ptr %627, align 8
  %629 = icmp eq i64 %628, 0
  br i1 %629, label %620, label %589
630:
  %631 = phi i64 [ %592, %589 ], [ %638, %630 ]
  %632 = and i64 %631, %588
  %633 = shl i64 %632, 3
  %634 = add i64 %591, %633
  %635 = inttoptr i64 %634 to ptr
  %636 = load i64, ptr %635, align 8
  %637 = icmp eq i64 %636, 0
  %638 = add nuw nsw i64 %632, 1
  br i1 %637, label %639, label %630
639:
  store atomic i64 %628, ptr %635 release, align 8
  br label %620
640:
  %641 = phi i64 [ %600, %597 ], [ %655, %640 ]
  %642 = phi i64 [ %600, %597 ], [ %650, %640 ]
  %643 = phi i64 [ 0, %597 ], [ %644, %640 ]
  %644 = add nuw nsw i64 %643, 1
  %645 = shl i64 %643, 3
  %646 = load i64, ptr %341, align 8
  %647 = add i64 %646, %645
  %648 = inttoptr i64 %647 to ptr
  %649 = load atomic i64, ptr %648 acquire, align 8
  %650 = tail call i64 @llvm.smin.i64(i64 %649, i64 %642)
  %651 = load i64, ptr %341, align 8
  %652 = add i64 %651, %645
  %653 = inttoptr i64 %652 to ptr
  %654 = load atomic i64, ptr %653 acquire, align 8
  %655 = tail call i64 @llvm.smax.i64(i64 %654, i64 %641)
  %656 = icmp eq i64 %644, 256
  br i1 %656, label %601, label %640
657:
  %658 = phi i64 [ %533, %526 ], [ %600, %607 ], [ %600, %601 ]
  %659 = load i64, ptr %330, align 8
  %660 = add nsw i64 %659, %332
  %661 = inttoptr i64 %660 to ptr
  store i64 %538, ptr %661, align 8
  %662 = load i64, ptr %347, align 8
  %663 = add nsw i64 %658, -8
  %664 = shl i64 %301, %663
  %665 = add nsw i64 %662, %664
  %666 = shl nuw i64 %286, 32
  %667 = or i64 %529, %666
  %668 = shl nsw i64 -1, %663
  %669 = xor i64 %668, -1
  %670 = lshr i64 %667, 32
  br label %671
671:
  %672 = phi i64 [ %670, %657 ], [ %679, %671 ]
  %673 = and i64 %672, %669
  %674 = shl i64 %673, 3
  %675 = add i64 %665, %674
  %676 = inttoptr i64 %675 to ptr
  %677 = load i64, ptr %676, align 8
  %678 = icmp eq i64 %677, 0
  %679 = add nuw nsw i64 %673, 1
  br i1 %678, label %680, label %671
680:
  store atomic i64 %667, ptr %676 release, align 8
  br label %688
681:
  %682 = phi i64 [ %683, %681 ], [ 0, %545 ]
  %683 = add nuw i64 %682, 1
  %684 = shl i64 %682, 2
  %685 = add i64 %684, %475
  %686 = inttoptr i64 %685 to ptr
  store i32 0, ptr %686, align 4
  %687 = icmp eq i64 %682, %546
  br i1 %687, label %688, label %681
688:
  %689 = phi i64 [ 0, %471 ], [ %529, %680 ], [ 0, %391 ], [ 0, %406 ], [ %951, %997 ], [ 0, %420 ], [ 0, %434 ], [ 0, %543 ], [ 0, %681 ]
  %690 = add i64 %319, 112
  %691 = inttoptr i64 %690 to ptr
  %692 = load i64, ptr %691, align 8
  %693 = inttoptr i64 %692 to ptr
  %694 = tail call i64 %693(i64 %334)
  br label %933
695:
  %696 = add i64 %319, 512
  %697 = inttoptr i64 %696 to ptr
  %698 = load i64, ptr %697, align 8
  %699 = and i64 %698, 8
  %700 = add nsw i64 %699, %698
  %701 = add nsw i64 %700, %323
  %702 = add i64 %319, 88
  %703 = inttoptr i64 %702 to ptr
  %704 = load atomic i64, ptr %703 acquire, align 8
  %705 = shl i64 8, %704
  %706 = add nsw i64 %701, %705
  %707 = add i64 %319, 136
  %708 = inttoptr i64 %707 to ptr
  %709 = load i64, ptr %708, align 8
  %710 = icmp sgt i64 %706, %709
  br i1 %710, label %936, label %711
711:
  %712 = add nsw i64 %700, %319
  %713 = icmp slt i64 %228, 1
  br i1 %713, label %714, label %737
714:
  %715 = icmp eq i64 %228, 0
  br i1 %715, label %716, label %720
716:
  %717 = inttoptr i64 %712 to ptr
  store i32 1, ptr %717, align 4
  %718 = add i64 %712, 4
  %719 = inttoptr i64 %718 to ptr
  store i32 14, ptr %719, align 4
  br label %764
720:
  %721 = phi i64 [ 14, %714 ], [ %762, %737 ]
  %722 = inttoptr i64 %143 to ptr
  %723 = load i32, ptr %722, align 4
  %724 = icmp eq i32 %723, 3
  br i1 %724, label %727, label %725
725:
  %726 = shl i64 %228, 1
  br label %793
727:
  %728 = add i64 %143, -4
  %729 = add i64 %728, %320
  %730 = inttoptr i64 %729 to ptr
  %731 = load i32, ptr %730, align 4
  %732 = zext i32 %731 to i64
  %733 = shl i64 %228, 1
  %734 = and i64 %733, 4294967294
  %735 = or disjoint i64 %734, 1
  %736 = icmp eq i64 %735, %732
  br label %793
737:
  %738 = phi i64 [ %762, %737 ], [ 14, %711 ]
  %739 = phi i64 [ %740, %737 ], [ 0, %711 ]
  %740 = add nuw nsw i64 %739, 1
  %741 = add nuw i64 %739, %137
  %742 = shl i64 %741, 2
  %743 = add i64 %742, %52
  %744 = inttoptr i64 %743 to ptr
  %745 = load i32, ptr %744, align 4
  %746 = zext i32 %745 to i64
  %747 = and i32 %745, 1
  %748 = icmp ne i32 %747, 0
  %749 = and i64 %746, 255
  %750 = icmp eq i64 %749, 10
  %751 = or i1 %748, %750
  %752 = and i32 %745, 2
  %753 = icmp eq i32 %752, 0
  %754 = and i64 %746, 4
  %755 = select i1 %753, i64 %754, i64 %749
  %756 = select i1 %751, i64 1, i64 %755
  %757 = icmp eq i64 %756, %738
  %758 = icmp eq i64 %756, 14
  %759 = or i1 %757, %758
  %760 = icmp eq i64 %738, 14
  %761 = select i1 %760, i64 %756, i64 255
  %762 = select i1 %759, i64 %738, i64 %761
  %763 = icmp eq i64 %228, %740
  br i1 %763, label %720, label %737
764:
  %765 = add nsw i64 %712, 256
  %766 = inttoptr i64 %765 to ptr
  tail call void @llvm.prefetch.p0(ptr %766, i32 0, i32 3, i32 1)
  %767 = ashr i64 %700, 1
  %768 = add i64 %319, 120
  %769 = inttoptr i64 %768 to ptr
  %770 = load i64, ptr %769, align 8
  %771 = add i64 %770, %294
  %772 = inttoptr i64 %771 to ptr
  %773 = load i64, ptr %772, align 8
  %774 = add i64 %319, 96
  %775 = inttoptr i64 %774 to ptr
  %776 = load i64, ptr %775, align 8
  %777 = shl nuw nsw i64 %293, 7
  %778 = add nsw i64 %776, %777
  %779 = inttoptr i64 %778 to ptr
  %780 = load i64, ptr %779, align 8
  %781 = add nsw i64 %780, 1
  %782 = shl nsw i64 %781, 1
  %783 = add nsw i64 %773, -8
  %784 = shl nuw i64 1, %783
  %785 = icmp sgt i64 %782, %784
  br i1 %785, label %817, label %786
786:
  %787 = add i64 %319, 80
  %788 = inttoptr i64 %787 to ptr
  br label %901
789:
  %790 = icmp sgt i64 %228, -2
  br i1 %790, label %791, label %999
791:
  %792 = add i64 %228, 1
  br label %926
793:
  %794 = phi i64 [ %726, %725 ], [ %733, %727 ]
  %795 = phi i1 [ false, %725 ], [ %736, %727 ]
  %796 = icmp eq i64 %721, 1
  %797 = select i1 %795, i1 %796, i1 false
  %798 = zext i1 %797 to i64
  %799 = or disjoint i64 %794, %798
  %800 = trunc i64 %799 to i32
  %801 = inttoptr i64 %712 to ptr
  store i32 %800, ptr %801, align 4
  %802 = trunc nuw nsw i64 %721 to i32
  %803 = add i64 %712, 4
  %804 = inttoptr i64 %803 to ptr
  store i32 %802, ptr %804, align 4
  br i1 %713, label %764, label %805
805:
  %806 = add nsw i64 %712, 8
  br label %807
807:
  %808 = phi i64 [ 0, %805 ], [ %809, %807 ]
  %809 = add nuw nsw i64 %808, 1
  %810 = shl i64 %808, 2
  %811 = add i64 %810, %143
  %812 = inttoptr i64 %811 to ptr
  %813 = load i32, ptr %812, align 4
  %814 = add i64 %806, %810
  %815 = inttoptr i64 %814 to ptr
  store i32 %813, ptr %815, align 4
  %816 = icmp eq i64 %228, %809
  br i1 %816, label %764, label %807
817:
  %818 = shl i64 16, %773
  %819 = load i64, ptr %708, align 8
  %820 = icmp sgt i64 %818, %819
  br i1 %820, label %789, label %821
821:
  %822 = add i64 %319, 80
  %823 = inttoptr i64 %822 to ptr
  %824 = load i64, ptr %823, align 8
  %825 = shl i64 %301, %783
  %826 = add nsw i64 %824, %825
  %827 = icmp eq i64 %783, 63
  %828 = select i1 %827, i64 0, i64 %784
  %829 = icmp sgt i64 %828, 0
  br i1 %829, label %830, label %843
830:
  %831 = add nsw i64 %773, -7
  %832 = shl i64 %301, %831
  %833 = shl nsw i64 -1, %831
  %834 = xor i64 %833, -1
  br label %866
835:
  %836 = load i64, ptr %823, align 8
  %837 = add nsw i64 %836, %832
  %838 = lshr i64 %872, 32
  br label %874
839:
  %840 = load i64, ptr %769, align 8
  %841 = add i64 %840, %294
  %842 = inttoptr i64 %841 to ptr
  br label %843
843:
  %844 = phi ptr [ %842, %839 ], [ %772, %821 ]
  %845 = atomicrmw add ptr %844, i64 1 acq_rel, align 8
  %846 = add nsw i64 %773, 1
  br label %884
847:
  store atomic i64 %899, ptr %703 release, align 8
  %848 = icmp sgt i64 %894, %773
  %849 = icmp sgt i64 %773, 12
  %850 = and i1 %849, %848
  br i1 %850, label %851, label %901
851:
  %852 = load i64, ptr %823, align 8
  %853 = shl i64 2048, %783
  %854 = add nsw i64 %852, %853
  %855 = add i64 %319, 152
  %856 = inttoptr i64 %855 to ptr
  %857 = load i64, ptr %856, align 8
  %858 = shl i64 8, %773
  %859 = add i64 %319, 160
  %860 = inttoptr i64 %859 to ptr
  %861 = load i64, ptr %860, align 8
  %862 = inttoptr i64 %857 to ptr
  %863 = tail call i64 %862(i64 %854, i64 %858, i64 %861)
  br label %901
864:
  %865 = icmp eq i64 %868, %828
  br i1 %865, label %839, label %866
866:
  %867 = phi i64 [ 0, %830 ], [ %868, %864 ]
  %868 = add nuw nsw i64 %867, 1
  %869 = shl i64 %867, 3
  %870 = add i64 %826, %869
  %871 = inttoptr i64 %870 to ptr
  %872 = load i64, ptr %871, align 8
  %873 = icmp eq i64 %872, 0
  br i1 %873, label %864, label %835
874:
  %875 = phi i64 [ %838, %835 ], [ %882, %874 ]
  %876 = and i64 %875, %834
  %877 = shl i64 %876, 3
  %878 = add i64 %837, %877
  %879 = inttoptr i64 %878 to ptr
  %880 = load i64, ptr %879, align 8
  %881 = icmp eq i64 %880, 0
  %882 = add nuw nsw i64 %876, 1
  br i1 %881, label %883, label %874
883:
  store atomic i64 %872, ptr %879 release, align 8
  br label %864
884:
  %885 = phi i64 [ %846, %843 ], [ %894, %884 ]
  %886 = phi i64 [ %846, %843 ], [ %899, %884 ]
  %887 = phi i64 [ 0, %843 ], [ %888, %884 ]
  %888 = add nuw nsw i64 %887, 1
  %889 = shl i64 %887, 3
  %890 = load i64, ptr %769, align 8
  %891 = add i64 %890, %889
  %892 = inttoptr i64 %891 to ptr
  %893 = load atomic i64, ptr %892 acquire, align 8
  %894 = tail call i64 @llvm.smin.i64(i64 %893, i64 %885)
  %895 = load i64, ptr %769, align 8
  %896 = add i64 %895, %889
  %897 = inttoptr i64 %896 to ptr
  %898 = load atomic i64, ptr %897 acquire, align 8
  %899 = tail call i64 @llvm.smax.i64(i64 %898, i64 %886)
  %900 = icmp eq i64 %888, 256
  br i1 %900, label %847, label %884
901:
  %902 = phi ptr [ %788, %786 ], [ %823, %847 ], [ %823, %851 ]
  %903 = phi i64 [ %773, %786 ], [ %846, %847 ], [ %846, %851 ]
  %904 = load i64, ptr %775, align 8
  %905 = add nsw i64 %904, %777
  %906 = inttoptr i64 %905 to ptr
  store i64 %781, ptr %906, align 8
  %907 = load i64, ptr %902, align 8
  %908 = add nsw i64 %903, -8
  %909 = shl i64 %301, %908
  %910 = add nsw i64 %907, %909
  %911 = shl nuw i64 %286, 32
  %912 = or i64 %767, %911
  %913 = shl nsw i64 -1, %908
  %914 = xor i64 %913, -1
  %915 = lshr i64 %912, 32
  br label %916
916:
  %917 = phi i64 [ %915, %901 ], [ %924, %916 ]
  %918 = and i64 %917, %914
  %919 = shl i64 %918, 3
  %920 = add i64 %910, %919
  %921 = inttoptr i64 %920 to ptr
  %922 = load i64, ptr %921, align 8
  %923 = icmp eq i64 %922, 0
  %924 = add nuw nsw i64 %918, 1
  br i1 %923, label %925, label %916
925:
  store atomic i64 %912, ptr %921 release, align 8
  br label %999
926:
  %927 = phi i64 [ %928, %926 ], [ 0, %791 ]
  %928 = add nuw i64 %927, 1
  %929 = shl i64 %927, 2
  %930 = add i64 %929, %712
  %931 = inttoptr i64 %930 to ptr
  store i32 0, ptr %931, align 4
  %932 = icmp eq i64 %927, %792
  br i1 %932, label %999, label %926
933:
  %934 = phi i64 [ %689, %688 ], [ %1000, %999 ]
  %935 = icmp eq i64 %934, 0
  br i1 %935, label %936, label %1055
936:
  %937 = add i64 %319, 144
  %938 = inttoptr i64 %937 to ptr
  store i64 1, ptr %938, align 8
  %939 = add i64 %319, 64
  %940 = inttoptr i64 %939 to ptr
  store i64 1, ptr %940, align 8
  %941 = add i64 %319, 72
  %942 = inttoptr i64 %941 to ptr
  %943 = load i64, ptr %942, align 8
  %944 = inttoptr i64 %943 to ptr
  store i64 1, ptr %944, align 8
  store i64 2, ptr %315, align 8
  br label %1055
945:
  %946 = phi i64 [ %965, %959 ], [ %358, %328 ]
  %947 = phi i64 [ %961, %959 ], [ %354, %328 ]
  %948 = lshr i64 %946, 32
  %949 = icmp eq i64 %948, %286
  br i1 %949, label %950, label %959
950:
  %951 = and i64 %946, 4294967295
  %952 = shl nuw nsw i64 %951, 1
  %953 = add nsw i64 %952, %319
  %954 = inttoptr i64 %953 to ptr
  %955 = load i32, ptr %954, align 4
  %956 = lshr i32 %955, 1
  %957 = zext nneg i32 %956 to i64
  %958 = icmp eq i64 %228, %957
  br i1 %958, label %967, label %959
959:
  %960 = add nuw nsw i64 %947, 1
  %961 = and i64 %960, %353
  %962 = shl i64 %961, 3
  %963 = add i64 %962, %351
  %964 = inttoptr i64 %963 to ptr
  %965 = load atomic i64, ptr %964 acquire, align 8
  %966 = icmp eq i64 %965, 0
  br i1 %966, label %360, label %945
967:
  %968 = and i64 %946, 7
  %969 = icmp eq i64 %968, 4
  br i1 %969, label %970, label %975
970:
  %971 = add i64 %953, 4
  %972 = inttoptr i64 %971 to ptr
  %973 = load i32, ptr %972, align 4
  %974 = icmp eq i32 %973, 0
  br i1 %974, label %975, label %959
975:
  %976 = add nsw i64 %953, 8
  br label %977
977:
  %978 = phi i64 [ 0, %975 ], [ %995, %994 ]
  %979 = shl nsw i64 %978, 2
  %980 = add nsw i64 %976, %979
  %981 = add nsw i64 %979, %143
  %982 = inttoptr i64 %980 to ptr
  %983 = load <8 x i32>, ptr %982, align 4
  %984 = inttoptr i64 %981 to ptr
  %985 = load <8 x i32>, ptr %984, align 4
  %986 = icmp ne <8 x i32> %983, %985
  %987 = bitcast <8 x i1> %986 to i8
  %988 = icmp eq i8 %987, 0
  br i1 %988, label %994, label %989
989:
  %990 = tail call i8 @llvm.cttz.i8(i8 %987, i1 true)
  %991 = zext nneg i8 %990 to i64
  %992 = or disjoint i64 %978, %991
  %993 = icmp slt i64 %992, %228
  br i1 %993, label %959, label %997
994:
  %995 = add nuw nsw i64 %978, 8
  %996 = icmp slt i64 %995, %228
  br i1 %996, label %977, label %997
997:
  %998 = icmp eq i64 %951, 0
  br i1 %998, label %360, label %688
999:
  %1000 = phi i64 [ %767, %925 ], [ 0, %789 ], [ 0, %926 ]
  store atomic i64 %701, ptr %697 release, align 8
  br label %933
1001:
  %1002 = phi i64 [ %1021, %1015 ], [ %311, %279 ]
  %1003 = phi i64 [ %1017, %1015 ], [ %307, %279 ]
  %1004 = lshr i64 %1002, 32
  %1005 = icmp eq i64 %1004, %286
  br i1 %1005, label %1006, label %1015
1006:
  %1007 = and i64 %1002, 4294967295
  %1008 = shl nuw nsw i64 %1007, 1
  %1009 = add nsw i64 %1008, %289
  %1010 = inttoptr i64 %1009 to ptr
  %1011 = load i32, ptr %1010, align 4
  %1012 = lshr i32 %1011, 1
  %1013 = zext nneg i32 %1012 to i64
  %1014 = icmp eq i64 %228, %1013
  br i1 %1014, label %1023, label %1015
1015:
  %1016 = add nuw nsw i64 %1003, 1
  %1017 = and i64 %1016, %306
  %1018 = shl i64 %1017, 3
  %1019 = add i64 %1018, %304
  %1020 = inttoptr i64 %1019 to ptr
  %1021 = load atomic i64, ptr %1020 acquire, align 8
  %1022 = icmp eq i64 %1021, 0
  br i1 %1022, label %313, label %1001
1023:
  %1024 = and i64 %1002, 7
  %1025 = icmp eq i64 %1024, 4
  br i1 %1025, label %1026, label %1031
1026:
  %1027 = add i64 %1009, 4
  %1028 = inttoptr i64 %1027 to ptr
  %1029 = load i32, ptr %1028, align 4
  %1030 = icmp eq i32 %1029, 0
  br i1 %1030, label %1031, label %1015
1031:
  %1032 = add nsw i64 %1009, 8
  br label %1033
1033:
  %1034 = phi i64 [ 0, %1031 ], [ %1051, %1050 ]
  %1035 = shl nsw i64 %1034, 2
  %1036 = add nsw i64 %1032, %1035
  %1037 = add nsw i64 %1035, %143
  %1038 = inttoptr i64 %1036 to ptr
  %1039 = load <8 x i32>, ptr %1038, align 4
  %1040 = inttoptr i64 %1037 to ptr
  %1041 = load <8 x i32>, ptr %1040, align 4
  %1042 = icmp ne <8 x i32> %1039, %1041
  %1043 = bitcast <8 x i1> %1042 to i8
  %1044 = icmp eq i8 %1043, 0
  br i1 %1044, label %1050, label %1045
1045:
  %1046 = tail call i8 @llvm.cttz.i8(i8 %1043, i1 true)
  %1047 = zext nneg i8 %1046 to i64
  %1048 = or disjoint i64 %1034, %1047
  %1049 = icmp slt i64 %1048, %228
  br i1 %1049, label %1015, label %1053
1050:
  %1051 = add nuw nsw i64 %1034, 8
  %1052 = icmp slt i64 %1051, %228
  br i1 %1052, label %1033, label %1053
1053:
  %1054 = icmp eq i64 %1007, 0
  br i1 %1054, label %313, label %1055
1055:
  %1056 = phi i64 [ %1007, %1053 ], [ 0, %313 ], [ 0, %936 ], [ %934, %933 ]
  %1057 = add nsw i64 %228, %137
  %1058 = icmp slt i64 %1057, %129
  %1059 = select i1 %144, i1 %1058, i1 false
  br i1 %1059, label %1060, label %203
1060:
  %1061 = load i64, ptr %134, align 8
  %1062 = shl nsw i64 %136, 1
  %1063 = trunc i64 %1056 to i32
  %1064 = add i64 %1062, 4
  %1065 = add i64 %1064, %1061
  %1066 = inttoptr i64 %1065 to ptr
  store i32 %1063, ptr %1066, align 4
  br label %203
1067:
  %1068 = phi i64 [ %138, %135 ], [ %216, %203 ]
  %1069 = add i32 %128, 1
  %1070 = icmp sgt i64 %1068, 12
  br i1 %1070, label %127, label %1120
1071:
  %1072 = load i64, ptr %41, align 8
  %1073 = add i64 %1072, 144
  %1074 = inttoptr i64 %1073 to ptr
  store i64 1, ptr %1074, align 8
  %1075 = add i64 %1072, 64
  %1076 = inttoptr i64 %1075 to ptr
  store i64 1, ptr %1076, align 8
  %1077 = add i64 %1072, 72
  %1078 = inttoptr i64 %1077 to ptr
  %1079 = load i64, ptr %1078, align 8
  %1080 = inttoptr i64 %1079 to ptr
  store i64 1, ptr %1080, align 8
  store i64 2, ptr %25, align 8
  br label %2991
1081:
  %1082 = load i64, ptr %49, align 8
  %1083 = add nsw i64 %1082, %60
  %1084 = load i64, ptr %29, align 8
  %1085 = sub i64 %1083, %1084
  %1086 = trunc i64 %1957 to i32
  %1087 = inttoptr i64 %1085 to ptr
  store i32 %1086, ptr %1087, align 4
  %1088 = load i64, ptr %39, align 8
  %1089 = add nsw i64 %1088, %1957
  %1090 = load i64, ptr %29, align 8
  %1091 = sub i64 %1089, %1090
  %1092 = inttoptr i64 %1091 to ptr
  store i32 %59, ptr %1092, align 4
  br label %2991
1093:
  %1094 = shl nuw nsw i64 %77, 2
  %1095 = add nsw i64 %1094, %52
  store i64 %1095, ptr %31, align 8
  %1096 = and i64 %60, 7
  %1097 = icmp eq i64 %1096, 4
  br i1 %1097, label %1110, label %81
1098:
  %1099 = phi i64 [ %1101, %1098 ], [ %79, %69 ]
  %1100 = phi i64 [ %1102, %1098 ], [ 0, %69 ]
  %1101 = add nsw i64 %1099, -1
  %1102 = add nuw nsw i64 %1100, 8
  %1103 = shl nsw i64 %1100, 2
  %1104 = add nsw i64 %73, %1103
  %1105 = add nsw i64 %1103, %52
  %1106 = inttoptr i64 %1104 to ptr
  %1107 = load <8 x i32>, ptr %1106, align 4
  %1108 = inttoptr i64 %1105 to ptr
  store <8 x i32> %1107, ptr %1108, align 4
  %1109 = icmp samesign ugt i64 %1099, 1
  br i1 %1109, label %1098, label %1093
1110:
  %1111 = load i64, ptr %41, align 8
  %1112 = or disjoint i64 %71, 4
  %1113 = add i64 %1112, %1111
  %1114 = inttoptr i64 %1113 to ptr
  %1115 = load i32, ptr %1114, align 4
  br label %81
1116:
  %1117 = phi i64 [ %126, %124 ], [ %88, %81 ]
  %1118 = ashr i64 %1117, 2
  %1119 = icmp sgt i64 %1118, 12
  br i1 %1119, label %127, label %1123
1120:
  %1121 = shl i32 %1069, 1
  %1122 = or disjoint i32 %1121, 1
  br label %1123
1123:
  %1124 = phi i64 [ %1068, %1120 ], [ %1118, %1116 ]
  %1125 = phi i32 [ %1122, %1120 ], [ 1, %1116 ]
  %1126 = shl i64 %1124, 2
  %1127 = add i64 %1126, %52
  %1128 = inttoptr i64 %1127 to ptr
  store i32 %1125, ptr %1128, align 4
  store i64 %52, ptr %31, align 8
  %1129 = add nsw i64 %1124, 1
  %1130 = load i64, ptr %7, align 8
  %1131 = shl i64 %1129, 32
  %1132 = xor i64 %1131, -7046029254386353131
  %1133 = icmp slt i64 %1124, 3
  br i1 %1133, label %1136, label %1134
1134:
  %1135 = add i64 %52, 8
  br label %1140
1136:
  %1137 = phi i64 [ %1132, %1123 ], [ %1158, %1140 ]
  %1138 = phi i64 [ 0, %1123 ], [ %1141, %1140 ]
  %1139 = icmp sgt i64 %1138, %1124
  br i1 %1139, label %1177, label %1161
1140:
  %1141 = phi i64 [ 4, %1134 ], [ %1159, %1140 ]
  %1142 = phi i64 [ 0, %1134 ], [ %1141, %1140 ]
  %1143 = phi i64 [ %1132, %1134 ], [ %1158, %1140 ]
  %1144 = shl i64 %1142, 2
  %1145 = add i64 %1144, %52
  %1146 = inttoptr i64 %1145 to ptr
  %1147 = load i64, ptr %1146, align 4
  %1148 = xor i64 %1147, -6884282663029611473
  %1149 = add i64 %1135, %1144
  %1150 = inttoptr i64 %1149 to ptr
  %1151 = load i64, ptr %1150, align 4
  %1152 = xor i64 %1151, %1143
  %1153 = zext i64 %1148 to i128
  %1154 = zext i64 %1152 to i128
  %1155 = mul nuw i128 %1154, %1153
  %1156 = lshr i128 %1155, 64
  %1157 = xor i128 %1156, %1155
  %1158 = trunc i128 %1157 to i64
  %1159 = add nuw nsw i64 %1141, 4
  %1160 = icmp sgt i64 %1159, %1129
  br i1 %1160, label %1136, label %1140
1161:
  %1162 = phi i64 [ %1175, %1161 ], [ %1138, %1136 ]
  %1163 = phi i64 [ %1174, %1161 ], [ %1137, %1136 ]
  %1164 = shl i64 %1162, 2
  %1165 = add i64 %1164, %52
  %1166 = inttoptr i64 %1165 to ptr
  %1167 = load i32, ptr %1166, align 4
  %1168 = zext i32 %1167 to i64
  %1169 = xor i64 %1163, %1168
  %1170 = zext i64 %1169 to i128
  %1171 = mul nuw i128 %1170, 15485907386658061715
  %1172 = lshr i128 %1171, 64
  %1173 = xor i128 %1172, %1171
  %1174 = trunc i128 %1173 to i64
  %1175 = add nuw i64 %1162, 1
  %1176 = icmp eq i64 %1162, %1124
  br i1 %1176, label %1177, label %1161
1177:
  %1178 = phi i64 [ %1137, %1136 ], [ %1174, %1161 ]
  %1179 = zext i64 %1178 to i128
  %1180 = mul nuw i128 %1179, 15485907386658061715
  %1181 = lshr i128 %1180, 64
  %1182 = xor i128 %1181, %1180
  %1183 = trunc i128 %1182 to i64
  %1184 = and i64 %1183, 4294967295
  %1185 = add i64 %1130, 32
  %1186 = inttoptr i64 %1185 to ptr
  %1187 = load i64, ptr %1186, align 8
  %1188 = add i64 %1187, 120
  %1189 = inttoptr i64 %1188 to ptr
  %1190 = load i64, ptr %1189, align 8
  %1191 = lshr i64 %1184, 24
  %1192 = shl nuw nsw i64 %1191, 3
  %1193 = add i64 %1192, %1190
  %1194 = inttoptr i64 %1193 to ptr
  %1195 = load atomic i64, ptr %1194 acquire, align 8
  %1196 = add i64 %1187, 80
  %1197 = inttoptr i64 %1196 to ptr
  %1198 = load i64, ptr %1197, align 8
  %1199 = or disjoint i64 %1192, 2048
  %1200 = add nsw i64 %1195, -8
  %1201 = shl i64 %1199, %1200
  %1202 = add nsw i64 %1201, %1198
  %1203 = shl nsw i64 -1, %1200
  %1204 = xor i64 %1203, -1
  %1205 = and i64 %1184, %1204
  %1206 = shl nuw nsw i64 %1205, 3
  %1207 = add i64 %1202, %1206
  %1208 = inttoptr i64 %1207 to ptr
  %1209 = load atomic i64, ptr %1208 acquire, align 8
  %1210 = icmp eq i64 %1209, 0
  br i1 %1210, label %1211, label %1902
1211:
  %1212 = add i64 %1130, 40
  %1213 = inttoptr i64 %1212 to ptr
  %1214 = load i64, ptr %1213, align 8
  %1215 = icmp eq i64 %1214, 0
  br i1 %1215, label %1216, label %1956
1216:
  %1217 = load i64, ptr %1186, align 8
  %1218 = shl nsw i64 %1129, 2
  %1219 = add nsw i64 %1218, 7
  %1220 = and i64 %1219, -8
  %1221 = add nsw i64 %1220, 8
  %1222 = add i64 %1217, 416
  %1223 = inttoptr i64 %1222 to ptr
  %1224 = load i64, ptr %1223, align 8
  %1225 = icmp eq i64 %1224, 0
  br i1 %1225, label %1595, label %1226
1226:
  %1227 = add i64 %1217, 96
  %1228 = inttoptr i64 %1227 to ptr
  %1229 = load i64, ptr %1228, align 8
  %1230 = shl nuw nsw i64 %1191, 7
  %1231 = or disjoint i64 %1230, 8
  %1232 = add i64 %1229, %1231
  %1233 = add i64 %1217, 104
  %1234 = inttoptr i64 %1233 to ptr
  %1235 = load i64, ptr %1234, align 8
  %1236 = inttoptr i64 %1235 to ptr
  %1237 = tail call i64 %1236(i64 %1232)
  %1238 = add i64 %1217, 120
  %1239 = inttoptr i64 %1238 to ptr
  %1240 = load i64, ptr %1239, align 8
  %1241 = add i64 %1240, %1192
  %1242 = inttoptr i64 %1241 to ptr
  %1243 = load atomic i64, ptr %1242 acquire, align 8
  %1244 = add i64 %1217, 80
  %1245 = inttoptr i64 %1244 to ptr
  %1246 = load i64, ptr %1245, align 8
  %1247 = add nsw i64 %1243, -8
  %1248 = shl i64 %1199, %1247
  %1249 = add nsw i64 %1248, %1246
  %1250 = shl nsw i64 -1, %1247
  %1251 = xor i64 %1250, -1
  %1252 = and i64 %1184, %1251
  %1253 = shl nuw nsw i64 %1252, 3
  %1254 = add i64 %1253, %1249
  %1255 = inttoptr i64 %1254 to ptr
  %1256 = load atomic i64, ptr %1255 acquire, align 8
  %1257 = icmp eq i64 %1256, 0
  br i1 %1257, label %1258, label %1846
1258:
  %1259 = load i64, ptr %1186, align 8
  %1260 = tail call i64 @llvm.smax.i64(i64 %1129, i64 0)
  %1261 = icmp slt i64 %1124, 0
  br i1 %1261, label %1264, label %1355
1262:
  %1263 = shl nuw nsw i64 %1369, 1
  br label %1264
1264:
  %1265 = phi i64 [ 0, %1258 ], [ %1263, %1262 ]
  %1266 = add i64 %1130, 360
  %1267 = inttoptr i64 %1266 to ptr
  %1268 = load i64, ptr %1267, align 8
  %1269 = and i64 %1268, 8
  %1270 = add nsw i64 %1269, %1268
  %1271 = add nsw i64 %1270, %1221
  %1272 = add i64 %1130, 368
  %1273 = inttoptr i64 %1272 to ptr
  %1274 = load i64, ptr %1273, align 8
  %1275 = icmp sgt i64 %1271, %1274
  br i1 %1275, label %1288, label %1276
1276:
  %1277 = add i64 %1130, 376
  %1278 = inttoptr i64 %1277 to ptr
  %1279 = load i64, ptr %1278, align 8
  %1280 = add i64 %1259, 128
  %1281 = inttoptr i64 %1280 to ptr
  %1282 = load i64, ptr %1281, align 8
  %1283 = icmp eq i64 %1279, %1282
  %1284 = icmp sgt i64 %1220, 1023
  %1285 = icmp sgt i64 %1265, %1270
  %1286 = select i1 %1283, i1 %1285, i1 false
  %1287 = select i1 %1284, i1 true, i1 %1286
  br i1 %1287, label %1290, label %1318
1288:
  %1289 = icmp sgt i64 %1220, 1023
  br i1 %1289, label %1290, label %1319
1290:
  %1291 = add nsw i64 %1220, 16
  %1292 = add i64 %1259, 512
  %1293 = inttoptr i64 %1292 to ptr
  %1294 = load atomic i64, ptr %1293 acquire, align 8
  %1295 = add nsw i64 %1294, %1291
  %1296 = add i64 %1259, 88
  %1297 = inttoptr i64 %1296 to ptr
  %1298 = load atomic i64, ptr %1297 acquire, align 8
  %1299 = shl i64 8, %1298
  %1300 = add nsw i64 %1295, %1299
  %1301 = add i64 %1259, 136
  %1302 = inttoptr i64 %1301 to ptr
  %1303 = load i64, ptr %1302, align 8
  %1304 = icmp sgt i64 %1300, %1303
  br i1 %1304, label %1588, label %1305
1305:
  %1306 = atomicrmw add ptr %1293, i64 %1291 acq_rel, align 8
  %1307 = add nsw i64 %1306, %1291
  %1308 = load atomic i64, ptr %1297 acquire, align 8
  %1309 = shl i64 8, %1308
  %1310 = add nsw i64 %1307, %1309
  %1311 = load i64, ptr %1302, align 8
  %1312 = icmp sgt i64 %1310, %1311
  %1313 = icmp eq i64 %1306, 0
  %1314 = or i1 %1313, %1312
  br i1 %1314, label %1588, label %1315
1315:
  %1316 = and i64 %1306, 8
  %1317 = add nsw i64 %1316, %1306
  br label %1371
1318:
  br i1 %1283, label %1352, label %1319
1319:
  %1320 = add i64 %1259, 512
  %1321 = inttoptr i64 %1320 to ptr
  %1322 = load atomic i64, ptr %1321 acquire, align 8
  %1323 = add nsw i64 %1322, 4096
  %1324 = add i64 %1259, 88
  %1325 = inttoptr i64 %1324 to ptr
  %1326 = load atomic i64, ptr %1325 acquire, align 8
  %1327 = shl i64 8, %1326
  %1328 = add nsw i64 %1323, %1327
  %1329 = add i64 %1259, 136
  %1330 = inttoptr i64 %1329 to ptr
  %1331 = load i64, ptr %1330, align 8
  %1332 = icmp sgt i64 %1328, %1331
  br i1 %1332, label %1588, label %1333
1333:
  %1334 = atomicrmw add ptr %1321, i64 4096 acq_rel, align 8
  %1335 = add nsw i64 %1334, 4096
  %1336 = load atomic i64, ptr %1325 acquire, align 8
  %1337 = shl i64 8, %1336
  %1338 = add nsw i64 %1337, %1335
  %1339 = load i64, ptr %1330, align 8
  %1340 = icmp sgt i64 %1338, %1339
  %1341 = icmp eq i64 %1334, 0
  %1342 = or i1 %1341, %1340
  br i1 %1342, label %1588, label %1343
1343:
  %1344 = and i64 %1334, 8
  %1345 = add nsw i64 %1344, %1334
  store i64 %1335, ptr %1273, align 8
  %1346 = add i64 %1259, 128
  %1347 = inttoptr i64 %1346 to ptr
  %1348 = load i64, ptr %1347, align 8
  %1349 = add i64 %1130, 376
  %1350 = inttoptr i64 %1349 to ptr
  store i64 %1348, ptr %1350, align 8
  %1351 = add nsw i64 %1345, %1221
  br label %1352
1352:
  %1353 = phi i64 [ %1351, %1343 ], [ %1271, %1318 ]
  %1354 = phi i64 [ %1345, %1343 ], [ %1270, %1318 ]
  store i64 %1353, ptr %1267, align 8
  br label %1371
1355:
  %1356 = phi i64 [ %1369, %1355 ], [ 0, %1258 ]
  %1357 = phi i64 [ %1359, %1355 ], [ %1260, %1258 ]
  %1358 = phi i64 [ %1360, %1355 ], [ 0, %1258 ]
  %1359 = add nsw i64 %1357, -1
  %1360 = add nuw nsw i64 %1358, 1
  %1361 = shl i64 %1358, 2
  %1362 = add i64 %1361, %52
  %1363 = inttoptr i64 %1362 to ptr
  %1364 = load i32, ptr %1363, align 4
  %1365 = zext i32 %1364 to i64
  %1366 = and i64 %1365, 3
  %1367 = icmp eq i64 %1366, 0
  %1368 = tail call i64 @llvm.smax.i64(i64 %1365, i64 %1356)
  %1369 = select i1 %1367, i64 %1368, i64 %1356
  %1370 = icmp samesign ugt i64 %1357, 1
  br i1 %1370, label %1355, label %1262
1371:
  %1372 = phi i64 [ %1317, %1315 ], [ %1354, %1352 ]
  %1373 = icmp eq i64 %1372, 0
  br i1 %1373, label %1588, label %1374
1374:
  %1375 = add nsw i64 %1372, %1217
  br i1 %1261, label %1376, label %1396
1376:
  %1377 = icmp eq i64 %1129, 0
  br i1 %1377, label %1378, label %1382
1378:
  %1379 = inttoptr i64 %1375 to ptr
  store i32 1, ptr %1379, align 4
  %1380 = add i64 %1375, 4
  %1381 = inttoptr i64 %1380 to ptr
  store i32 14, ptr %1381, align 4
  br label %1424
1382:
  %1383 = phi i64 [ 14, %1376 ], [ %1422, %1396 ]
  %1384 = inttoptr i64 %52 to ptr
  %1385 = load i32, ptr %1384, align 4
  %1386 = icmp eq i32 %1385, 3
  br i1 %1386, label %1389, label %1387
1387:
  %1388 = shl i64 %1129, 1
  br label %1445
1389:
  %1390 = load i32, ptr %1128, align 4
  %1391 = zext i32 %1390 to i64
  %1392 = shl i64 %1129, 1
  %1393 = and i64 %1392, 4294967294
  %1394 = or disjoint i64 %1393, 1
  %1395 = icmp eq i64 %1394, %1391
  br label %1445
1396:
  %1397 = phi i64 [ %1422, %1396 ], [ 14, %1374 ]
  %1398 = phi i64 [ %1400, %1396 ], [ %1260, %1374 ]
  %1399 = phi i64 [ %1401, %1396 ], [ 0, %1374 ]
  %1400 = add nsw i64 %1398, -1
  %1401 = add nuw nsw i64 %1399, 1
  %1402 = shl i64 %1399, 2
  %1403 = add i64 %1402, %52
  %1404 = inttoptr i64 %1403 to ptr
  %1405 = load i32, ptr %1404, align 4
  %1406 = zext i32 %1405 to i64
  %1407 = and i32 %1405, 1
  %1408 = icmp ne i32 %1407, 0
  %1409 = and i64 %1406, 255
  %1410 = icmp eq i64 %1409, 10
  %1411 = or i1 %1408, %1410
  %1412 = and i32 %1405, 2
  %1413 = icmp eq i32 %1412, 0
  %1414 = and i64 %1406, 4
  %1415 = select i1 %1413, i64 %1414, i64 %1409
  %1416 = select i1 %1411, i64 1, i64 %1415
  %1417 = icmp eq i64 %1416, %1397
  %1418 = icmp eq i64 %1416, 14
  %1419 = or i1 %1417, %1418
  %1420 = icmp eq i64 %1397, 14
  %1421 = select i1 %1420, i64 %1416, i64 255
  %1422 = select i1 %1419, i64 %1397, i64 %1421
  %1423 = icmp samesign ugt i64 %1398, 1
  br i1 %1423, label %1396, label %1382
1424:
  %1425 = add nsw i64 %1375, 256
  %1426 = inttoptr i64 %1425 to ptr
  tail call void @llvm.prefetch.p0(ptr %1426, i32 0, i32 3, i32 1)
  %1427 = ashr i64 %1372, 1
  %1428 = load i64, ptr %1239, align 8
  %1429 = add i64 %1428, %1192
  %1430 = inttoptr i64 %1429 to ptr
  %1431 = load i64, ptr %1430, align 8
  %1432 = load i64, ptr %1228, align 8
  %1433 = add nsw i64 %1432, %1230
  %1434 = inttoptr i64 %1433 to ptr
  %1435 = load i64, ptr %1434, align 8
  %1436 = add nsw i64 %1435, 1
  %1437 = shl nsw i64 %1436, 1
  %1438 = add nsw i64 %1431, -8
  %1439 = shl nuw i64 1, %1438
  %1440 = icmp sgt i64 %1437, %1439
  br i1 %1440, label %1471, label %1557
1441:
  %1442 = icmp sgt i64 %1124, -3
  br i1 %1442, label %1443, label %1588
1443:
  %1444 = add nsw i64 %1124, 2
  br label %1581
1445:
  %1446 = phi i64 [ %1388, %1387 ], [ %1392, %1389 ]
  %1447 = phi i1 [ false, %1387 ], [ %1395, %1389 ]
  %1448 = icmp eq i64 %1383, 1
  %1449 = select i1 %1447, i1 %1448, i1 false
  %1450 = zext i1 %1449 to i64
  %1451 = or disjoint i64 %1446, %1450
  %1452 = trunc i64 %1451 to i32
  %1453 = inttoptr i64 %1375 to ptr
  store i32 %1452, ptr %1453, align 4
  %1454 = trunc nuw nsw i64 %1383 to i32
  %1455 = add i64 %1375, 4
  %1456 = inttoptr i64 %1455 to ptr
  store i32 %1454, ptr %1456, align 4
  br i1 %1261, label %1424, label %1457
1457:
  %1458 = add nsw i64 %1375, 8
  br label %1459
1459:
  %1460 = phi i64 [ %1260, %1457 ], [ %1462, %1459 ]
  %1461 = phi i64 [ 0, %1457 ], [ %1463, %1459 ]
  %1462 = add nsw i64 %1460, -1
  %1463 = add nuw nsw i64 %1461, 1
  %1464 = shl i64 %1461, 2
  %1465 = add i64 %1464, %52
  %1466 = inttoptr i64 %1465 to ptr
  %1467 = load i32, ptr %1466, align 4
  %1468 = add i64 %1458, %1464
  %1469 = inttoptr i64 %1468 to ptr
  store i32 %1467, ptr %1469, align 4
  %1470 = icmp samesign ugt i64 %1460, 1
  br i1 %1470, label %1459, label %1424
1471:
  %1472 = shl i64 16, %1431
  %1473 = add i64 %1217, 136
  %1474 = inttoptr i64 %1473 to ptr
  %1475 = load i64, ptr %1474, align 8
  %1476 = icmp sgt i64 %1472, %1475
  br i1 %1476, label %1441, label %1477
1477:
  %1478 = load i64, ptr %1245, align 8
  %1479 = shl i64 %1199, %1438
  %1480 = add nsw i64 %1478, %1479
  %1481 = icmp eq i64 %1438, 63
  %1482 = select i1 %1481, i64 0, i64 %1439
  %1483 = icmp sgt i64 %1482, 0
  br i1 %1483, label %1484, label %1497
1484:
  %1485 = add nsw i64 %1431, -7
  %1486 = shl i64 %1199, %1485
  %1487 = shl nsw i64 -1, %1485
  %1488 = xor i64 %1487, -1
  br label %1522
1489:
  %1490 = load i64, ptr %1245, align 8
  %1491 = add nsw i64 %1490, %1486
  %1492 = lshr i64 %1528, 32
  br label %1530
1493:
  %1494 = load i64, ptr %1239, align 8
  %1495 = add i64 %1494, %1192
  %1496 = inttoptr i64 %1495 to ptr
  br label %1497
1497:
  %1498 = phi ptr [ %1496, %1493 ], [ %1430, %1477 ]
  %1499 = atomicrmw add ptr %1498, i64 1 acq_rel, align 8
  %1500 = add nsw i64 %1431, 1
  br label %1540
1501:
  %1502 = add i64 %1217, 88
  %1503 = inttoptr i64 %1502 to ptr
  store atomic i64 %1555, ptr %1503 release, align 8
  %1504 = icmp sgt i64 %1550, %1431
  %1505 = icmp sgt i64 %1431, 12
  %1506 = and i1 %1505, %1504
  br i1 %1506, label %1507, label %1557
1507:
  %1508 = load i64, ptr %1245, align 8
  %1509 = shl i64 2048, %1438
  %1510 = add nsw i64 %1508, %1509
  %1511 = add i64 %1217, 152
  %1512 = inttoptr i64 %1511 to ptr
  %1513 = load i64, ptr %1512, align 8
  %1514 = shl i64 8, %1431
  %1515 = add i64 %1217, 160
  %1516 = inttoptr i64 %1515 to ptr
  %1517 = load i64, ptr %1516, align 8
  %1518 = inttoptr i64 %1513 to ptr
  %1519 = tail call i64 %1518(i64 %1510, i64 %1514, i64 %1517)
  br label %1557
1520:
  %1521 = icmp eq i64 %1524, %1482
  br i1 %1521, label %1493, label %1522
1522:
  %1523 = phi i64 [ 0, %1484 ], [ %1524, %1520 ]
  %1524 = add nuw nsw i64 %1523, 1
  %1525 = shl i64 %1523, 3
  %1526 = add i64 %1480, %1525
  %1527 = inttoptr i64 %1526 to ptr
  %1528 = load i64, ptr %1527, align 8
  %1529 = icmp eq i64 %1528, 0
  br i1 %1529, label %1520, label %1489
1530:
  %1531 = phi i64 [ %1492, %1489 ], [ %1538, %1530 ]
  %1532 = and i64 %1531, %1488
  %1533 = shl i64 %1532, 3
  %1534 = add i64 %1491, %1533
  %1535 = inttoptr i64 %1534 to ptr
  %1536 = load i64, ptr %1535, align 8
  %1537 = icmp eq i64 %1536, 0
  %1538 = add nuw nsw i64 %1532, 1
  br i1 %1537, label %1539, label %1530
1539:
  store atomic i64 %1528, ptr %1535 release, align 8
  br label %1520
1540:
  %1541 = phi i64 [ %1500, %1497 ], [ %1555, %1540 ]
  %1542 = phi i64 [ %1500, %1497 ], [ %1550, %1540 ]
  %1543 = phi i64 [ 0, %1497 ], [ %1544, %1540 ]
  %1544 = add nuw nsw i64 %1543, 1
  %1545 = shl i64 %1543, 3
  %1546 = load i64, ptr %1239, align 8
  %1547 = add i64 %1546, %1545
  %1548 = inttoptr i64 %1547 to ptr
  %1549 = load atomic i64, ptr %1548 acquire, align 8
  %1550 = tail call i64 @llvm.smin.i64(i64 %1549, i64 %1542)
  %1551 = load i64, ptr %1239, align 8
  %1552 = add i64 %1551, %1545
  %1553 = inttoptr i64 %1552 to ptr
  %1554 = load atomic i64, ptr %1553 acquire, align 8
  %1555 = tail call i64 @llvm.smax.i64(i64 %1554, i64 %1541)
  %1556 = icmp eq i64 %1544, 256
  br i1 %1556, label %1501, label %1540
1557:
  %1558 = phi i64 [ %1431, %1424 ], [ %1500, %1507 ], [ %1500, %1501 ]
  %1559 = load i64, ptr %1228, align 8
  %1560 = add nsw i64 %1559, %1230
  %1561 = inttoptr i64 %1560 to ptr
  store i64 %1436, ptr %1561, align 8
  %1562 = load i64, ptr %1245, align 8
  %1563 = add nsw i64 %1558, -8
  %1564 = shl i64 %1199, %1563
  %1565 = add nsw i64 %1562, %1564
  %1566 = shl nuw i64 %1184, 32
  %1567 = or i64 %1427, %1566
  %1568 = shl nsw i64 -1, %1563
  %1569 = xor i64 %1568, -1
  %1570 = lshr i64 %1567, 32
  br label %1571
1571:
  %1572 = phi i64 [ %1570, %1557 ], [ %1579, %1571 ]
  %1573 = and i64 %1572, %1569
  %1574 = shl i64 %1573, 3
  %1575 = add i64 %1565, %1574
  %1576 = inttoptr i64 %1575 to ptr
  %1577 = load i64, ptr %1576, align 8
  %1578 = icmp eq i64 %1577, 0
  %1579 = add nuw nsw i64 %1573, 1
  br i1 %1578, label %1580, label %1571
1580:
  store atomic i64 %1567, ptr %1576 release, align 8
  br label %1588
1581:
  %1582 = phi i64 [ %1583, %1581 ], [ 0, %1443 ]
  %1583 = add nuw i64 %1582, 1
  %1584 = shl i64 %1582, 2
  %1585 = add i64 %1584, %1375
  %1586 = inttoptr i64 %1585 to ptr
  store i32 0, ptr %1586, align 4
  %1587 = icmp eq i64 %1582, %1444
  br i1 %1587, label %1588, label %1581
1588:
  %1589 = phi i64 [ 0, %1371 ], [ %1427, %1580 ], [ 0, %1290 ], [ 0, %1305 ], [ %1852, %1898 ], [ 0, %1319 ], [ 0, %1333 ], [ 0, %1441 ], [ 0, %1581 ]
  %1590 = add i64 %1217, 112
  %1591 = inttoptr i64 %1590 to ptr
  %1592 = load i64, ptr %1591, align 8
  %1593 = inttoptr i64 %1592 to ptr
  %1594 = tail call i64 %1593(i64 %1232)
  br label %1834
1595:
  %1596 = add i64 %1217, 512
  %1597 = inttoptr i64 %1596 to ptr
  %1598 = load i64, ptr %1597, align 8
  %1599 = and i64 %1598, 8
  %1600 = add nsw i64 %1599, %1598
  %1601 = add nsw i64 %1600, %1221
  %1602 = add i64 %1217, 88
  %1603 = inttoptr i64 %1602 to ptr
  %1604 = load atomic i64, ptr %1603 acquire, align 8
  %1605 = shl i64 8, %1604
  %1606 = add nsw i64 %1601, %1605
  %1607 = add i64 %1217, 136
  %1608 = inttoptr i64 %1607 to ptr
  %1609 = load i64, ptr %1608, align 8
  %1610 = icmp sgt i64 %1606, %1609
  br i1 %1610, label %1837, label %1611
1611:
  %1612 = add nsw i64 %1600, %1217
  %1613 = tail call i64 @llvm.smax.i64(i64 %1129, i64 0)
  %1614 = icmp slt i64 %1124, 0
  br i1 %1614, label %1615, label %1635
1615:
  %1616 = icmp eq i64 %1129, 0
  br i1 %1616, label %1617, label %1621
1617:
  %1618 = inttoptr i64 %1612 to ptr
  store i32 1, ptr %1618, align 4
  %1619 = add i64 %1612, 4
  %1620 = inttoptr i64 %1619 to ptr
  store i32 14, ptr %1620, align 4
  br label %1663
1621:
  %1622 = phi i64 [ 14, %1615 ], [ %1661, %1635 ]
  %1623 = inttoptr i64 %52 to ptr
  %1624 = load i32, ptr %1623, align 4
  %1625 = icmp eq i32 %1624, 3
  br i1 %1625, label %1628, label %1626
1626:
  %1627 = shl i64 %1129, 1
  br label %1692
1628:
  %1629 = load i32, ptr %1128, align 4
  %1630 = zext i32 %1629 to i64
  %1631 = shl i64 %1129, 1
  %1632 = and i64 %1631, 4294967294
  %1633 = or disjoint i64 %1632, 1
  %1634 = icmp eq i64 %1633, %1630
  br label %1692
1635:
  %1636 = phi i64 [ %1661, %1635 ], [ 14, %1611 ]
  %1637 = phi i64 [ %1639, %1635 ], [ %1613, %1611 ]
  %1638 = phi i64 [ %1640, %1635 ], [ 0, %1611 ]
  %1639 = add nsw i64 %1637, -1
  %1640 = add nuw nsw i64 %1638, 1
  %1641 = shl i64 %1638, 2
  %1642 = add i64 %1641, %52
  %1643 = inttoptr i64 %1642 to ptr
  %1644 = load i32, ptr %1643, align 4
  %1645 = zext i32 %1644 to i64
  %1646 = and i32 %1644, 1
  %1647 = icmp ne i32 %1646, 0
  %1648 = and i64 %1645, 255
  %1649 = icmp eq i64 %1648, 10
  %1650 = or i1 %1647, %1649
  %1651 = and i32 %1644, 2
  %1652 = icmp eq i32 %1651, 0
  %1653 = and i64 %1645, 4
  %1654 = select i1 %1652, i64 %1653, i64 %1648
  %1655 = select i1 %1650, i64 1, i64 %1654
  %1656 = icmp eq i64 %1655, %1636
  %1657 = icmp eq i64 %1655, 14
  %1658 = or i1 %1656, %1657
  %1659 = icmp eq i64 %1636, 14
  %1660 = select i1 %1659, i64 %1655, i64 255
  %1661 = select i1 %1658, i64 %1636, i64 %1660
  %1662 = icmp samesign ugt i64 %1637, 1
  br i1 %1662, label %1635, label %1621
1663:
  %1664 = add nsw i64 %1612, 256
  %1665 = inttoptr i64 %1664 to ptr
  tail call void @llvm.prefetch.p0(ptr %1665, i32 0, i32 3, i32 1)
  %1666 = ashr i64 %1600, 1
  %1667 = add i64 %1217, 120
  %1668 = inttoptr i64 %1667 to ptr
  %1669 = load i64, ptr %1668, align 8
  %1670 = add i64 %1669, %1192
  %1671 = inttoptr i64 %1670 to ptr
  %1672 = load i64, ptr %1671, align 8
  %1673 = add i64 %1217, 96
  %1674 = inttoptr i64 %1673 to ptr
  %1675 = load i64, ptr %1674, align 8
  %1676 = shl nuw nsw i64 %1191, 7
  %1677 = add nsw i64 %1675, %1676
  %1678 = inttoptr i64 %1677 to ptr
  %1679 = load i64, ptr %1678, align 8
  %1680 = add nsw i64 %1679, 1
  %1681 = shl nsw i64 %1680, 1
  %1682 = add nsw i64 %1672, -8
  %1683 = shl nuw i64 1, %1682
  %1684 = icmp sgt i64 %1681, %1683
  br i1 %1684, label %1718, label %1685
1685:
  %1686 = add i64 %1217, 80
  %1687 = inttoptr i64 %1686 to ptr
  br label %1802
1688:
  %1689 = icmp sgt i64 %1124, -3
  br i1 %1689, label %1690, label %1900
1690:
  %1691 = add nsw i64 %1124, 2
  br label %1827
1692:
  %1693 = phi i64 [ %1627, %1626 ], [ %1631, %1628 ]
  %1694 = phi i1 [ false, %1626 ], [ %1634, %1628 ]
  %1695 = icmp eq i64 %1622, 1
  %1696 = select i1 %1694, i1 %1695, i1 false
  %1697 = zext i1 %1696 to i64
  %1698 = or disjoint i64 %1693, %1697
  %1699 = trunc i64 %1698 to i32
  %1700 = inttoptr i64 %1612 to ptr
  store i32 %1699, ptr %1700, align 4
  %1701 = trunc nuw nsw i64 %1622 to i32
  %1702 = add i64 %1612, 4
  %1703 = inttoptr i64 %1702 to ptr
  store i32 %1701, ptr %1703, align 4
  br i1 %1614, label %1663, label %1704
1704:
  %1705 = add nsw i64 %1612, 8
  br label %1706
1706:
  %1707 = phi i64 [ %1613, %1704 ], [ %1709, %1706 ]
  %1708 = phi i64 [ 0, %1704 ], [ %1710, %1706 ]
  %1709 = add nsw i64 %1707, -1
  %1710 = add nuw nsw i64 %1708, 1
  %1711 = shl i64 %1708, 2
  %1712 = add i64 %1711, %52
  %1713 = inttoptr i64 %1712 to ptr
  %1714 = load i32, ptr %1713, align 4
  %1715 = add i64 %1705, %1711
  %1716 = inttoptr i64 %1715 to ptr
  store i32 %1714, ptr %1716, align 4
  %1717 = icmp samesign ugt i64 %1707, 1
  br i1 %1717, label %1706, label %1663
1718:
  %1719 = shl i64 16, %1672
  %1720 = load i64, ptr %1608, align 8
  %1721 = icmp sgt i64 %1719, %1720
  br i1 %1721, label %1688, label %1722
1722:
  %1723 = add i64 %1217, 80
  %1724 = inttoptr i64 %1723 to ptr
  %1725 = load i64, ptr %1724, align 8
  %1726 = shl i64 %1199, %1682
  %1727 = add nsw i64 %1725, %1726
  %1728 = icmp eq i64 %1682, 63
  %1729 = select i1 %1728, i64 0, i64 %1683
  %1730 = icmp sgt i64 %1729, 0
  br i1 %1730, label %1731, label %1744
1731:
  %1732 = add nsw i64 %1672, -7
  %1733 = shl i64 %1199, %1732
  %1734 = shl nsw i64 -1, %1732
  %1735 = xor i64 %1734, -1
  br label %1767
1736:
  %1737 = load i64, ptr %1724, align 8
  %1738 = add nsw i64 %1737, %1733
  %1739 = lshr i64 %1773, 32
  br label %1775
1740:
  %1741 = load i64, ptr %1668, align 8
  %1742 = add i64 %1741, %1192
  %1743 = inttoptr i64 %1742 to ptr
  br label %1744
1744:
  %1745 = phi ptr [ %1743, %1740 ], [ %1671, %1722 ]
  %1746 = atomicrmw add ptr %1745, i64 1 acq_rel, align 8
  %1747 = add nsw i64 %1672, 1
  br label %1785
1748:
  store atomic i64 %1800, ptr %1603 release, align 8
  %1749 = icmp sgt i64 %1795, %1672
  %1750 = icmp sgt i64 %1672, 12
  %1751 = and i1 %1750, %1749
  br i1 %1751, label %1752, label %1802
1752:
  %1753 = load i64, ptr %1724, align 8
  %1754 = shl i64 2048, %1682
  %1755 = add nsw i64 %1753, %1754
  %1756 = add i64 %1217, 152
  %1757 = inttoptr i64 %1756 to ptr
  %1758 = load i64, ptr %1757, align 8
  %1759 = shl i64 8, %1672
  %1760 = add i64 %1217, 160
  %1761 = inttoptr i64 %1760 to ptr
  %1762 = load i64, ptr %1761, align 8
  %1763 = inttoptr i64 %1758 to ptr
  %1764 = tail call i64 %1763(i64 %1755, i64 %1759, i64 %1762)
  br label %1802
1765:
  %1766 = icmp eq i64 %1769, %1729
  br i1 %1766, label %1740, label %1767
1767:
  %1768 = phi i64 [ 0, %1731 ], [ %1769, %1765 ]
  %1769 = add nuw nsw i64 %1768, 1
  %1770 = shl i64 %1768, 3
  %1771 = add i64 %1727, %1770
  %1772 = inttoptr i64 %1771 to ptr
  %1773 = load i64, ptr %1772, align 8
  %1774 = icmp eq i64 %1773, 0
  br i1 %1774, label %1765, label %1736
1775:
  %1776 = phi i64 [ %1739, %1736 ], [ %1783, %1775 ]
  %1777 = and i64 %1776, %1735
  %1778 = shl i64 %1777, 3
  %1779 = add i64 %1738, %1778
  %1780 = inttoptr i64 %1779 to ptr
  %1781 = load i64, ptr %1780, align 8
  %1782 = icmp eq i64 %1781, 0
  %1783 = add nuw nsw i64 %1777, 1
  br i1 %1782, label %1784, label %1775
1784:
  store atomic i64 %1773, ptr %1780 release, align 8
  br label %1765
1785:
  %1786 = phi i64 [ %1747, %1744 ], [ %1795, %1785 ]
  %1787 = phi i64 [ %1747, %1744 ], [ %1800, %1785 ]
  %1788 = phi i64 [ 0, %1744 ], [ %1789, %1785 ]
  %1789 = add nuw nsw i64 %1788, 1
  %1790 = shl i64 %1788, 3
  %1791 = load i64, ptr %1668, align 8
  %1792 = add i64 %1791, %1790
  %1793 = inttoptr i64 %1792 to ptr
  %1794 = load atomic i64, ptr %1793 acquire, align 8
  %1795 = tail call i64 @llvm.smin.i64(i64 %1794, i64 %1786)
  %1796 = load i64, ptr %1668, align 8
  %1797 = add i64 %1796, %1790
  %1798 = inttoptr i64 %1797 to ptr
  %1799 = load atomic i64, ptr %1798 acquire, align 8
  %1800 = tail call i64 @llvm.smax.i64(i64 %1799, i64 %1787)
  %1801 = icmp eq i64 %1789, 256
  br i1 %1801, label %1748, label %1785
1802:
  %1803 = phi ptr [ %1687, %1685 ], [ %1724, %1748 ], [ %1724, %1752 ]
  %1804 = phi i64 [ %1672, %1685 ], [ %1747, %1748 ], [ %1747, %1752 ]
  %1805 = load i64, ptr %1674, align 8
  %1806 = add nsw i64 %1805, %1676
  %1807 = inttoptr i64 %1806 to ptr
  store i64 %1680, ptr %1807, align 8
  %1808 = load i64, ptr %1803, align 8
  %1809 = add nsw i64 %1804, -8
  %1810 = shl i64 %1199, %1809
  %1811 = add nsw i64 %1808, %1810
  %1812 = shl nuw i64 %1184, 32
  %1813 = or i64 %1666, %1812
  %1814 = shl nsw i64 -1, %1809
  %1815 = xor i64 %1814, -1
  %1816 = lshr i64 %1813, 32
  br label %1817
1817:
  %1818 = phi i64 [ %1816, %1802 ], [ %1825, %1817 ]
  %1819 = and i64 %1818, %1815
  %1820 = shl i64 %1819, 3
  %1821 = add i64 %1811, %1820
  %1822 = inttoptr i64 %1821 to ptr
  %1823 = load i64, ptr %1822, align 8
  %1824 = icmp eq i64 %1823, 0
  %1825 = add nuw nsw i64 %1819, 1
  br i1 %1824, label %1826, label %1817
1826:
  store atomic i64 %1813, ptr %1822 release, align 8
  br label %1900
1827:
  %1828 = phi i64 [ %1829, %1827 ], [ 0, %1690 ]
  %1829 = add nuw i64 %1828, 1
  %1830 = shl i64 %1828, 2
  %1831 = add i64 %1830, %1612
  %1832 = inttoptr i64 %1831 to ptr
  store i32 0, ptr %1832, align 4
  %1833 = icmp eq i64 %1828, %1691
  br i1 %1833, label %1900, label %1827
1834:
  %1835 = phi i64 [ %1589, %1588 ], [ %1901, %1900 ]
  %1836 = icmp eq i64 %1835, 0
  br i1 %1836, label %1837, label %1956
1837:
  %1838 = add i64 %1217, 144
  %1839 = inttoptr i64 %1838 to ptr
  store i64 1, ptr %1839, align 8
  %1840 = add i64 %1217, 64
  %1841 = inttoptr i64 %1840 to ptr
  store i64 1, ptr %1841, align 8
  %1842 = add i64 %1217, 72
  %1843 = inttoptr i64 %1842 to ptr
  %1844 = load i64, ptr %1843, align 8
  %1845 = inttoptr i64 %1844 to ptr
  store i64 1, ptr %1845, align 8
  store i64 2, ptr %1213, align 8
  br label %1956
1846:
  %1847 = phi i64 [ %1866, %1860 ], [ %1256, %1226 ]
  %1848 = phi i64 [ %1862, %1860 ], [ %1252, %1226 ]
  %1849 = lshr i64 %1847, 32
  %1850 = icmp eq i64 %1849, %1184
  br i1 %1850, label %1851, label %1860
1851:
  %1852 = and i64 %1847, 4294967295
  %1853 = shl nuw nsw i64 %1852, 1
  %1854 = add nsw i64 %1853, %1217
  %1855 = inttoptr i64 %1854 to ptr
  %1856 = load i32, ptr %1855, align 4
  %1857 = lshr i32 %1856, 1
  %1858 = zext nneg i32 %1857 to i64
  %1859 = icmp eq i64 %1129, %1858
  br i1 %1859, label %1868, label %1860
1860:
  %1861 = add nuw nsw i64 %1848, 1
  %1862 = and i64 %1861, %1251
  %1863 = shl i64 %1862, 3
  %1864 = add i64 %1863, %1249
  %1865 = inttoptr i64 %1864 to ptr
  %1866 = load atomic i64, ptr %1865 acquire, align 8
  %1867 = icmp eq i64 %1866, 0
  br i1 %1867, label %1258, label %1846
1868:
  %1869 = and i64 %1847, 7
  %1870 = icmp eq i64 %1869, 4
  br i1 %1870, label %1871, label %1876
1871:
  %1872 = add i64 %1854, 4
  %1873 = inttoptr i64 %1872 to ptr
  %1874 = load i32, ptr %1873, align 4
  %1875 = icmp eq i32 %1874, 0
  br i1 %1875, label %1876, label %1860
1876:
  %1877 = add nsw i64 %1854, 8
  br label %1878
1878:
  %1879 = phi i64 [ 0, %1876 ], [ %1896, %1895 ]
  %1880 = shl nuw nsw i64 %1879, 2
  %1881 = add nsw i64 %1877, %1880
  %1882 = add nsw i64 %1880, %52
  %1883 = inttoptr i64 %1881 to ptr
  %1884 = load <8 x i32>, ptr %1883, align 4
  %1885 = inttoptr i64 %1882 to ptr
  %1886 = load <8 x i32>, ptr %1885, align 4
  %1887 = icmp ne <8 x i32> %1884, %1886
  %1888 = bitcast <8 x i1> %1887 to i8
  %1889 = icmp eq i8 %1888, 0
  br i1 %1889, label %1895, label %1890
1890:
  %1891 = tail call i8 @llvm.cttz.i8(i8 %1888, i1 true)
  %1892 = zext nneg i8 %1891 to i64
  %1893 = or disjoint i64 %1879, %1892
  %1894 = icmp sgt i64 %1893, %1124
  br i1 %1894, label %1898, label %1860
1895:
  %1896 = add nuw nsw i64 %1879, 8
  %1897 = icmp sgt i64 %1896, %1124
  br i1 %1897, label %1898, label %1878
1898:
  %1899 = icmp eq i64 %1852, 0
  br i1 %1899, label %1258, label %1588
1900:
  %1901 = phi i64 [ %1666, %1826 ], [ 0, %1688 ], [ 0, %1827 ]
  store atomic i64 %1601, ptr %1597 release, align 8
  br label %1834
1902:
  %1903 = phi i64 [ %1922, %1916 ], [ %1209, %1177 ]
  %1904 = phi i64 [ %1918, %1916 ], [ %1205, %1177 ]
  %1905 = lshr i64 %1903, 32
  %1906 = icmp eq i64 %1905, %1184
  br i1 %1906, label %1907, label %1916
1907:
  %1908 = and i64 %1903, 4294967295
  %1909 = shl nuw nsw i64 %1908, 1
  %1910 = add nsw i64 %1909, %1187
  %1911 = inttoptr i64 %1910 to ptr
  %1912 = load i32, ptr %1911, align 4
  %1913 = lshr i32 %1912, 1
  %1914 = zext nneg i32 %1913 to i64
  %1915 = icmp eq i64 %1129, %1914
  br i1 %1915, label %1924, label %1916
1916:
  %1917 = add nuw nsw i64 %1904, 1
  %1918 = and i64 %1917, %1204
  %1919 = shl i64 %1918, 3
  %1920 = add i64 %1919, %1202
  %1921 = inttoptr i64 %1920 to ptr
  %1922 = load atomic i64, ptr %1921 acquire, align 8
  %1923 = icmp eq i64 %1922, 0
  br i1 %1923, label %1211, label %1902
1924:
  %1925 = and i64 %1903, 7
  %1926 = icmp eq i64 %1925, 4
  br i1 %1926, label %1927, label %1932
1927:
  %1928 = add i64 %1910, 4
  %1929 = inttoptr i64 %1928 to ptr
  %1930 = load i32, ptr %1929, align 4
  %1931 = icmp eq i32 %1930, 0
  br i1 %1931, label %1932, label %1916
1932:
  %1933 = add nsw i64 %1910, 8
  br label %1934
1934:
  %1935 = phi i64 [ 0, %1932 ], [ %1952, %1951 ]
  %1936 = shl nuw nsw i64 %1935, 2
  %1937 = add nsw i64 %1933, %1936
  %1938 = add nsw i64 %1936, %52
  %1939 = inttoptr i64 %1937 to ptr
  %1940 = load <8 x i32>, ptr %1939, align 4
  %1941 = inttoptr i64 %1938 to ptr
  %1942 = load <8 x i32>, ptr %1941, align 4
  %1943 = icmp ne <8 x i32> %1940, %1942
  %1944 = bitcast <8 x i1> %1943 to i8
  %1945 = icmp eq i8 %1944, 0
  br i1 %1945, label %1951, label %1946
1946:
  %1947 = tail call i8 @llvm.cttz.i8(i8 %1944, i1 true)
  %1948 = zext nneg i8 %1947 to i64
  %1949 = or disjoint i64 %1935, %1948
  %1950 = icmp sgt i64 %1949, %1124
  br i1 %1950, label %1954, label %1916
1951:
  %1952 = add nuw nsw i64 %1935, 8
  %1953 = icmp sgt i64 %1952, %1124
  br i1 %1953, label %1954, label %1934
1954:
  %1955 = icmp eq i64 %1908, 0
  br i1 %1955, label %1211, label %1956
1956:
  %1957 = phi i64 [ %1908, %1954 ], [ 0, %1211 ], [ 0, %1837 ], [ %1835, %1834 ]
  %1958 = load i64, ptr %7, align 8
  %1959 = add i64 %1958, 40
  %1960 = inttoptr i64 %1959 to ptr
  %1961 = load i64, ptr %1960, align 8
  %1962 = icmp eq i64 %1961, 0
  br i1 %1962, label %1081, label %1071
1963:
  %1964 = load i64, ptr %7, align 8
  %1965 = add i64 %1964, 32
  %1966 = inttoptr i64 %1965 to ptr
  %1967 = shl nuw nsw i64 %60, 1
  %1968 = load i64, ptr %1966, align 8
  %1969 = add nsw i64 %1968, %1967
  %1970 = inttoptr i64 %1969 to ptr
  %1971 = load i32, ptr %1970, align 4
  %1972 = lshr i32 %1971, 1
  %1973 = zext nneg i32 %1972 to i64
  %1974 = add nsw i64 %1973, -1
  %1975 = add nsw i64 %1969, 8
  %1976 = icmp ult i32 %1971, 4
  br i1 %1976, label %2881, label %2894
1977:
  %1978 = phi i64 [ %2883, %2881 ], [ %2978, %2976 ]
  %1979 = load i64, ptr %29, align 8
  %1980 = load i64, ptr %39, align 8
  %1981 = sub i64 %1980, %1979
  %1982 = sub i64 %1978, %52
  %1983 = add nuw i64 %1982, 3
  %1984 = lshr i64 %1983, 2
  %1985 = icmp slt i64 %1982, 1
  %1986 = icmp eq i64 %1984, 0
  %1987 = select i1 %1985, i1 true, i1 %1986
  br i1 %1987, label %2020, label %2003
1988:
  %1989 = add nsw i64 %1981, %2011
  %1990 = inttoptr i64 %1989 to ptr
  %1991 = load i32, ptr %1990, align 4
  %1992 = icmp eq i32 %1991, 0
  br i1 %1992, label %1994, label %1993
1993:
  store i32 %1991, ptr %2009, align 4
  br label %2000
1994:
  %1995 = inttoptr i64 %2004 to ptr
  store i32 %2010, ptr %1995, align 4
  %1996 = add nsw i64 %2004, 4
  br label %2000
1997:
  %1998 = icmp sgt i64 %2001, %52
  br i1 %1998, label %1999, label %2016
1999:
  store i64 %2001, ptr %31, align 8
  br label %2016
2000:
  %2001 = phi i64 [ %2004, %1993 ], [ %1996, %1994 ], [ %2004, %2003 ]
  %2002 = icmp samesign ugt i64 %2005, 1
  br i1 %2002, label %2003, label %1997
2003:
  %2004 = phi i64 [ %2001, %2000 ], [ %52, %1977 ]
  %2005 = phi i64 [ %2007, %2000 ], [ %1984, %1977 ]
  %2006 = phi i64 [ %2008, %2000 ], [ %52, %1977 ]
  %2007 = add nsw i64 %2005, -1
  %2008 = add i64 %2006, 4
  %2009 = inttoptr i64 %2006 to ptr
  %2010 = load i32, ptr %2009, align 4
  %2011 = zext i32 %2010 to i64
  %2012 = and i64 %2011, 3
  %2013 = icmp ne i64 %2012, 0
  %2014 = icmp sgt i64 %1979, %2011
  %2015 = select i1 %2013, i1 true, i1 %2014
  br i1 %2015, label %2000, label %1988
2016:
  %2017 = icmp eq i64 %2001, %52
  br i1 %2017, label %2018, label %2991
2018:
  %2019 = load i64, ptr %31, align 8
  br label %2020
2020:
  %2021 = phi i64 [ %2019, %2018 ], [ %1978, %1977 ]
  %2022 = add nsw i64 %2021, -4
  store i64 %2022, ptr %31, align 8
  %2023 = inttoptr i64 %2022 to ptr
  %2024 = load i32, ptr %2023, align 4
  %2025 = icmp eq i32 %2024, 2
  %2026 = select i1 %2025, i32 0, i32 %2024
  %2027 = zext i32 %2026 to i64
  %2028 = load i64, ptr %41, align 8
  %2029 = sub nsw i64 %2022, %52
  %2030 = ashr i64 %2029, 2
  store i64 %52, ptr %31, align 8
  %2031 = shl i64 %2030, 32
  %2032 = or disjoint i64 %2031, %2027
  %2033 = xor i64 %2032, -7046029254386353131
  %2034 = icmp slt i64 %2030, 4
  br i1 %2034, label %2739, label %2035
2035:
  %2036 = add i64 %52, 8
  br label %2743
2037:
  %2038 = load i64, ptr %25, align 8
  %2039 = icmp eq i64 %2038, 0
  br i1 %2039, label %2040, label %2991
2040:
  %2041 = load i64, ptr %41, align 8
  %2042 = and i64 %2029, -4
  %2043 = add nsw i64 %2042, 7
  %2044 = and i64 %2043, -8
  %2045 = add nsw i64 %2044, 8
  %2046 = add i64 %2041, 416
  %2047 = inttoptr i64 %2046 to ptr
  %2048 = load i64, ptr %2047, align 8
  %2049 = icmp eq i64 %2048, 0
  br i1 %2049, label %2419, label %2050
2050:
  %2051 = add i64 %2041, 96
  %2052 = inttoptr i64 %2051 to ptr
  %2053 = load i64, ptr %2052, align 8
  %2054 = shl nuw nsw i64 %2791, 7
  %2055 = or disjoint i64 %2054, 8
  %2056 = add i64 %2053, %2055
  %2057 = add i64 %2041, 104
  %2058 = inttoptr i64 %2057 to ptr
  %2059 = load i64, ptr %2058, align 8
  %2060 = inttoptr i64 %2059 to ptr
  %2061 = tail call i64 %2060(i64 %2056)
  %2062 = add i64 %2041, 120
  %2063 = inttoptr i64 %2062 to ptr
  %2064 = load i64, ptr %2063, align 8
  %2065 = add i64 %2064, %2792
  %2066 = inttoptr i64 %2065 to ptr
  %2067 = load atomic i64, ptr %2066 acquire, align 8
  %2068 = add i64 %2041, 80
  %2069 = inttoptr i64 %2068 to ptr
  %2070 = load i64, ptr %2069, align 8
  %2071 = add nsw i64 %2067, -8
  %2072 = shl i64 %2799, %2071
  %2073 = add nsw i64 %2072, %2070
  %2074 = shl nsw i64 -1, %2071
  %2075 = xor i64 %2074, -1
  %2076 = and i64 %2787, %2075
  %2077 = shl nuw nsw i64 %2076, 3
  %2078 = add i64 %2077, %2073
  %2079 = inttoptr i64 %2078 to ptr
  %2080 = load atomic i64, ptr %2079 acquire, align 8
  %2081 = icmp eq i64 %2080, 0
  br i1 %2081, label %2082, label %2680
2082:
  %2083 = load i64, ptr %41, align 8
  %2084 = icmp slt i64 %2030, 1
  br i1 %2084, label %2085, label %2174
2085:
  %2086 = phi i64 [ %2027, %2082 ], [ %2186, %2174 ]
  %2087 = load i64, ptr %43, align 8
  %2088 = icmp eq i32 %2026, 0
  %2089 = select i1 %2088, i64 0, i64 8
  %2090 = and i64 %2087, 8
  %2091 = xor i64 %2090, %2089
  %2092 = add nsw i64 %2091, %2087
  %2093 = add nsw i64 %2092, %2045
  %2094 = load i64, ptr %45, align 8
  %2095 = icmp sgt i64 %2093, %2094
  br i1 %2095, label %2102, label %2096
2096:
  %2097 = load i64, ptr %47, align 8
  %2098 = add i64 %2083, 128
  %2099 = inttoptr i64 %2098 to ptr
  %2100 = load i64, ptr %2099, align 8
  %2101 = icmp eq i64 %2097, %2100
  br label %2102
2102:
  %2103 = phi i1 [ %2101, %2096 ], [ false, %2085 ]
  %2104 = icmp sgt i64 %2044, 1023
  br i1 %2104, label %2109, label %2105
2105:
  %2106 = shl nuw nsw i64 %2086, 1
  %2107 = icmp sgt i64 %2106, %2092
  %2108 = select i1 %2103, i1 %2107, i1 false
  br i1 %2108, label %2109, label %2138
2109:
  %2110 = add nsw i64 %2044, 16
  %2111 = add i64 %2083, 512
  %2112 = inttoptr i64 %2111 to ptr
  %2113 = load atomic i64, ptr %2112 acquire, align 8
  %2114 = add nsw i64 %2113, %2110
  %2115 = add i64 %2083, 88
  %2116 = inttoptr i64 %2115 to ptr
  %2117 = load atomic i64, ptr %2116 acquire, align 8
  %2118 = shl i64 8, %2117
  %2119 = add nsw i64 %2114, %2118
  %2120 = add i64 %2083, 136
  %2121 = inttoptr i64 %2120 to ptr
  %2122 = load i64, ptr %2121, align 8
  %2123 = icmp sgt i64 %2119, %2122
  br i1 %2123, label %2412, label %2124
2124:
  %2125 = atomicrmw add ptr %2112, i64 %2110 acq_rel, align 8
  %2126 = add nsw i64 %2125, %2110
  %2127 = load atomic i64, ptr %2116 acquire, align 8
  %2128 = shl i64 8, %2127
  %2129 = add nsw i64 %2126, %2128
  %2130 = load i64, ptr %2121, align 8
  %2131 = icmp sgt i64 %2129, %2130
  %2132 = icmp eq i64 %2125, 0
  %2133 = or i1 %2132, %2131
  br i1 %2133, label %2412, label %2134
2134:
  %2135 = and i64 %2125, 8
  %2136 = xor i64 %2135, %2089
  %2137 = add nsw i64 %2136, %2125
  br label %2188
2138:
  br i1 %2103, label %2171, label %2139
2139:
  %2140 = add i64 %2083, 512
  %2141 = inttoptr i64 %2140 to ptr
  %2142 = load atomic i64, ptr %2141 acquire, align 8
  %2143 = add nsw i64 %2142, 4096
  %2144 = add i64 %2083, 88
  %2145 = inttoptr i64 %2144 to ptr
  %2146 = load atomic i64, ptr %2145 acquire, align 8
  %2147 = shl i64 8, %2146
  %2148 = add nsw i64 %2143, %2147
  %2149 = add i64 %2083, 136
  %2150 = inttoptr i64 %2149 to ptr
  %2151 = load i64, ptr %2150, align 8
  %2152 = icmp sgt i64 %2148, %2151
  br i1 %2152, label %2412, label %2153
2153:
  %2154 = atomicrmw add ptr %2141, i64 4096 acq_rel, align 8
  %2155 = add nsw i64 %2154, 4096
  %2156 = load atomic i64, ptr %2145 acquire, align 8
  %2157 = shl i64 8, %2156
  %2158 = add nsw i64 %2157, %2155
  %2159 = load i64, ptr %2150, align 8
  %2160 = icmp sgt i64 %2158, %2159
  %2161 = icmp eq i64 %2154, 0
  %2162 = or i1 %2161, %2160
  br i1 %2162, label %2412, label %2163
2163:
  %2164 = and i64 %2154, 8
  %2165 = xor i64 %2164, %2089
  %2166 = add nsw i64 %2165, %2154
  store i64 %2155, ptr %45, align 8
  %2167 = add i64 %2083, 128
  %2168 = inttoptr i64 %2167 to ptr
  %2169 = load i64, ptr %2168, align 8
  store i64 %2169, ptr %47, align 8
  %2170 = add nsw i64 %2166, %2045
  br label %2171
2171:
  %2172 = phi i64 [ %2170, %2163 ], [ %2093, %2138 ]
  %2173 = phi i64 [ %2166, %2163 ], [ %2092, %2138 ]
  store i64 %2172, ptr %43, align 8
  br label %2188
2174:
  %2175 = phi i64 [ %2186, %2174 ], [ %2027, %2082 ]
  %2176 = phi i64 [ %2177, %2174 ], [ 0, %2082 ]
  %2177 = add nuw nsw i64 %2176, 1
  %2178 = shl i64 %2176, 2
  %2179 = add i64 %2178, %52
  %2180 = inttoptr i64 %2179 to ptr
  %2181 = load i32, ptr %2180, align 4
  %2182 = zext i32 %2181 to i64
  %2183 = and i64 %2182, 3
  %2184 = icmp eq i64 %2183, 0
  %2185 = tail call i64 @llvm.smax.i64(i64 %2182, i64 %2175)
  %2186 = select i1 %2184, i64 %2185, i64 %2175
  %2187 = icmp eq i64 %2030, %2177
  br i1 %2187, label %2085, label %2174
2188:
  %2189 = phi i64 [ %2137, %2134 ], [ %2173, %2171 ]
  %2190 = icmp eq i64 %2189, 0
  br i1 %2190, label %2412, label %2191
2191:
  %2192 = add nsw i64 %2189, %2041
  br i1 %2088, label %2200, label %2193
2193:
  %2194 = shl nuw nsw i64 %2027, 1
  %2195 = add nsw i64 %2041, %2194
  %2196 = inttoptr i64 %2195 to ptr
  %2197 = load i32, ptr %2196, align 4
  %2198 = and i32 %2197, 1
  %2199 = zext nneg i32 %2198 to i64
  br label %2253
2200:
  br i1 %2084, label %2201, label %2227
2201:
  %2202 = icmp eq i64 %2030, 0
  br i1 %2202, label %2203, label %2207
2203:
  %2204 = inttoptr i64 %2192 to ptr
  store i32 1, ptr %2204, align 4
  %2205 = add i64 %2192, 4
  %2206 = inttoptr i64 %2205 to ptr
  store i32 14, ptr %2206, align 4
  br label %2264
2207:
  %2208 = phi i64 [ 14, %2201 ], [ %2251, %2227 ]
  %2209 = inttoptr i64 %52 to ptr
  %2210 = load i32, ptr %2209, align 4
  %2211 = icmp eq i32 %2210, 3
  br i1 %2211, label %2212, label %2221
2212:
  %2213 = add i64 %2042, %56
  %2214 = inttoptr i64 %2213 to ptr
  %2215 = load i32, ptr %2214, align 4
  %2216 = zext i32 %2215 to i64
  %2217 = shl nsw i64 %2030, 1
  %2218 = and i64 %2217, 4294967294
  %2219 = or disjoint i64 %2218, 1
  %2220 = icmp eq i64 %2219, %2216
  br label %2221
2221:
  %2222 = phi i1 [ %2220, %2212 ], [ false, %2207 ]
  %2223 = icmp eq i64 %2208, 1
  %2224 = select i1 %2222, i1 %2223, i1 false
  %2225 = zext i1 %2224 to i64
  %2226 = trunc nuw nsw i64 %2208 to i32
  br label %2253
2227:
  %2228 = phi i64 [ %2251, %2227 ], [ 14, %2200 ]
  %2229 = phi i64 [ %2230, %2227 ], [ 0, %2200 ]
  %2230 = add nuw nsw i64 %2229, 1
  %2231 = shl i64 %2229, 2
  %2232 = add i64 %2231, %52
  %2233 = inttoptr i64 %2232 to ptr
  %2234 = load i32, ptr %2233, align 4
  %2235 = zext i32 %2234 to i64
  %2236 = and i32 %2234, 1
  %2237 = icmp ne i32 %2236, 0
  %2238 = and i64 %2235, 255
  %2239 = icmp eq i64 %2238, 10
  %2240 = or i1 %2237, %2239
  %2241 = and i32 %2234, 2
  %2242 = icmp eq i32 %2241, 0
  %2243 = and i64 %2235, 4
  %2244 = select i1 %2242, i64 %2243, i64 %2238
  %2245 = select i1 %2240, i64 1, i64 %2244
  %2246 = icmp eq i64 %2245, %2228
  %2247 = icmp eq i64 %2245, 14
  %2248 = or i1 %2246, %2247
  %2249 = icmp eq i64 %2228, 14
  %2250 = select i1 %2249, i64 %2245, i64 255
  %2251 = select i1 %2248, i64 %2228, i64 %2250
  %2252 = icmp eq i64 %2030, %2230
  br i1 %2252, label %2207, label %2227
2253:
  %2254 = phi i64 [ %2199, %2193 ], [ %2225, %2221 ]
  %2255 = phi i32 [ %2024, %2193 ], [ %2226, %2221 ]
  %2256 = shl nsw i64 %2030, 1
  %2257 = or i64 %2254, %2256
  %2258 = trunc i64 %2257 to i32
  %2259 = inttoptr i64 %2192 to ptr
  store i32 %2258, ptr %2259, align 4
  %2260 = add i64 %2192, 4
  %2261 = inttoptr i64 %2260 to ptr
  store i32 %2255, ptr %2261, align 4
  br i1 %2084, label %2264, label %2262
2262:
  %2263 = add nsw i64 %2192, 8
  br label %2285
2264:
  %2265 = add nsw i64 %2192, 256
  %2266 = inttoptr i64 %2265 to ptr
  tail call void @llvm.prefetch.p0(ptr %2266, i32 0, i32 3, i32 1)
  %2267 = ashr i64 %2189, 1
  %2268 = load i64, ptr %2063, align 8
  %2269 = add i64 %2268, %2792
  %2270 = inttoptr i64 %2269 to ptr
  %2271 = load i64, ptr %2270, align 8
  %2272 = load i64, ptr %2052, align 8
  %2273 = add nsw i64 %2272, %2054
  %2274 = inttoptr i64 %2273 to ptr
  %2275 = load i64, ptr %2274, align 8
  %2276 = add nsw i64 %2275, 1
  %2277 = shl nsw i64 %2276, 1
  %2278 = add nsw i64 %2271, -8
  %2279 = shl nuw i64 1, %2278
  %2280 = icmp sgt i64 %2277, %2279
  br i1 %2280, label %2295, label %2381
2281:
  %2282 = icmp sgt i64 %2030, -2
  br i1 %2282, label %2283, label %2412
2283:
  %2284 = add nsw i64 %2030, 1
  br label %2405
2285:
  %2286 = phi i64 [ 0, %2262 ], [ %2287, %2285 ]
  %2287 = add nuw nsw i64 %2286, 1
  %2288 = shl i64 %2286, 2
  %2289 = add i64 %2288, %52
  %2290 = inttoptr i64 %2289 to ptr
  %2291 = load i32, ptr %2290, align 4
  %2292 = add i64 %2263, %2288
  %2293 = inttoptr i64 %2292 to ptr
  store i32 %2291, ptr %2293, align 4
  %2294 = icmp eq i64 %2287, %2030
  br i1 %2294, label %2264, label %2285
2295:
  %2296 = shl i64 16, %2271
  %2297 = add i64 %2041, 136
  %2298 = inttoptr i64 %2297 to ptr
  %2299 = load i64, ptr %2298, align 8
  %2300 = icmp sgt i64 %2296, %2299
  br i1 %2300, label %2281, label %2301
2301:
  %2302 = load i64, ptr %2069, align 8
  %2303 = shl i64 %2799, %2278
  %2304 = add nsw i64 %2302, %2303
  %2305 = icmp eq i64 %2278, 63
  %2306 = select i1 %2305, i64 0, i64 %2279
  %2307 = icmp sgt i64 %2306, 0
  br i1 %2307, label %2308, label %2321
2308:
  %2309 = add nsw i64 %2271, -7
  %2310 = shl i64 %2799, %2309
  %2311 = shl nsw i64 -1, %2309
  %2312 = xor i64 %2311, -1
  br label %2346
2313:
  %2314 = load i64, ptr %2069, align 8
  %2315 = add nsw i64 %2314, %2310
  %2316 = lshr i64 %2352, 32
  br label %2354
2317:
  %2318 = load i64, ptr %2063, align 8
  %2319 = add i64 %2318, %2792
  %2320 = inttoptr i64 %2319 to ptr
  br label %2321
2321:
  %2322 = phi ptr [ %2320, %2317 ], [ %2270, %2301 ]
  %2323 = atomicrmw add ptr %2322, i64 1 acq_rel, align 8
  %2324 = add nsw i64 %2271, 1
  br label %2364
2325:
  %2326 = add i64 %2041, 88
  %2327 = inttoptr i64 %2326 to ptr
  store atomic i64 %2379, ptr %2327 release, align 8
  %2328 = icmp sgt i64 %2374, %2271
  %2329 = icmp sgt i64 %2271, 12
  %2330 = and i1 %2329, %2328
  br i1 %2330, label %2331, label %2381
2331:
  %2332 = load i64, ptr %2069, align 8
  %2333 = shl i64 2048, %2278
  %2334 = add nsw i64 %2332, %2333
  %2335 = add i64 %2041, 152
  %2336 = inttoptr i64 %2335 to ptr
  %2337 = load i64, ptr %2336, align 8
  %2338 = shl i64 8, %2271
  %2339 = add i64 %2041, 160
  %2340 = inttoptr i64 %2339 to ptr
  %2341 = load i64, ptr %2340, align 8
  %2342 = inttoptr i64 %2337 to ptr
  %2343 = tail call i64 %2342(i64 %2334, i64 %2338, i64 %2341)
  br label %2381
2344:
  %2345 = icmp eq i64 %2348, %2306
  br i1 %2345, label %2317, label %2346
2346:
  %2347 = phi i64 [ 0, %2308 ], [ %2348, %2344 ]
  %2348 = add nuw nsw i64 %2347, 1
  %2349 = shl i64 %2347, 3
  %2350 = add i64 %2304, %2349
  %2351 = inttoptr i64 %2350 to ptr
  %2352 = load i64, ptr %2351, align 8
  %2353 = icmp eq i64 %2352, 0
  br i1 %2353, label %2344, label %2313
2354:
  %2355 = phi i64 [ %2316, %2313 ], [ %2362, %2354 ]
  %2356 = and i64 %2355, %2312
  %2357 = shl i64 %2356, 3
  %2358 = add i64 %2315, %2357
  %2359 = inttoptr i64 %2358 to ptr
  %2360 = load i64, ptr %2359, align 8
  %2361 = icmp eq i64 %2360, 0
  %2362 = add nuw nsw i64 %2356, 1
  br i1 %2361, label %2363, label %2354
2363:
  store atomic i64 %2352, ptr %2359 release, align 8
  br label %2344
2364:
  %2365 = phi i64 [ %2324, %2321 ], [ %2379, %2364 ]
  %2366 = phi i64 [ %2324, %2321 ], [ %2374, %2364 ]
  %2367 = phi i64 [ 0, %2321 ], [ %2368, %2364 ]
  %2368 = add nuw nsw i64 %2367, 1
  %2369 = shl i64 %2367, 3
  %2370 = load i64, ptr %2063, align 8
  %2371 = add i64 %2370, %2369
  %2372 = inttoptr i64 %2371 to ptr
  %2373 = load atomic i64, ptr %2372 acquire, align 8
  %2374 = tail call i64 @llvm.smin.i64(i64 %2373, i64 %2366)
  %2375 = load i64, ptr %2063, align 8
  %2376 = add i64 %2375, %2369
  %2377 = inttoptr i64 %2376 to ptr
  %2378 = load atomic i64, ptr %2377 acquire, align 8
  %2379 = tail call i64 @llvm.smax.i64(i64 %2378, i64 %2365)
  %2380 = icmp eq i64 %2368, 256
  br i1 %2380, label %2325, label %2364
2381:
  %2382 = phi i64 [ %2271, %2264 ], [ %2324, %2331 ], [ %2324, %2325 ]
  %2383 = load i64, ptr %2052, align 8
  %2384 = add nsw i64 %2383, %2054
  %2385 = inttoptr i64 %2384 to ptr
  store i64 %2276, ptr %2385, align 8
  %2386 = load i64, ptr %2069, align 8
  %2387 = add nsw i64 %2382, -8
  %2388 = shl i64 %2799, %2387
  %2389 = add nsw i64 %2386, %2388
  %2390 = shl nuw i64 %2787, 32
  %2391 = or i64 %2267, %2390
  %2392 = shl nsw i64 -1, %2387
  %2393 = xor i64 %2392, -1
  %2394 = lshr i64 %2391, 32
  br label %2395
2395:
  %2396 = phi i64 [ %2394, %2381 ], [ %2403, %2395 ]
  %2397 = and i64 %2396, %2393
  %2398 = shl i64 %2397, 3
  %2399 = add i64 %2389, %2398
  %2400 = inttoptr i64 %2399 to ptr
  %2401 = load i64, ptr %2400, align 8
  %2402 = icmp eq i64 %2401, 0
  %2403 = add nuw nsw i64 %2397, 1
  br i1 %2402, label %2404, label %2395
2404:
  store atomic i64 %2391, ptr %2400 release, align 8
  br label %2412
2405:
  %2406 = phi i64 [ %2407, %2405 ], [ 0, %2283 ]
  %2407 = add nuw nsw i64 %2406, 1
  %2408 = shl i64 %2406, 2
  %2409 = add i64 %2408, %2192
  %2410 = inttoptr i64 %2409 to ptr
  store i32 0, ptr %2410, align 4
  %2411 = icmp eq i64 %2406, %2284
  br i1 %2411, label %2412, label %2405
2412:
  %2413 = phi i64 [ 0, %2188 ], [ %2267, %2404 ], [ 0, %2109 ], [ 0, %2124 ], [ %2686, %2735 ], [ 0, %2139 ], [ 0, %2153 ], [ 0, %2281 ], [ 0, %2405 ]
  %2414 = add i64 %2041, 112
  %2415 = inttoptr i64 %2414 to ptr
  %2416 = load i64, ptr %2415, align 8
  %2417 = inttoptr i64 %2416 to ptr
  %2418 = tail call i64 %2417(i64 %2056)
  br label %2668
2419:
  %2420 = add i64 %2041, 512
  %2421 = inttoptr i64 %2420 to ptr
  %2422 = load i64, ptr %2421, align 8
  %2423 = icmp eq i32 %2026, 0
  %2424 = select i1 %2423, i64 0, i64 8
  %2425 = and i64 %2422, 8
  %2426 = xor i64 %2425, %2424
  %2427 = add nsw i64 %2426, %2422
  %2428 = add nsw i64 %2427, %2045
  %2429 = add i64 %2041, 88
  %2430 = inttoptr i64 %2429 to ptr
  %2431 = load atomic i64, ptr %2430 acquire, align 8
  %2432 = shl i64 8, %2431
  %2433 = add nsw i64 %2428, %2432
  %2434 = add i64 %2041, 136
  %2435 = inttoptr i64 %2434 to ptr
  %2436 = load i64, ptr %2435, align 8
  %2437 = icmp sgt i64 %2433, %2436
  br i1 %2437, label %2671, label %2438
2438:
  %2439 = add nsw i64 %2427, %2041
  br i1 %2423, label %2447, label %2440
2440:
  %2441 = shl nuw nsw i64 %2027, 1
  %2442 = add nsw i64 %2041, %2441
  %2443 = inttoptr i64 %2442 to ptr
  %2444 = load i32, ptr %2443, align 4
  %2445 = and i32 %2444, 1
  %2446 = zext nneg i32 %2445 to i64
  br label %2501
2447:
  %2448 = icmp slt i64 %2030, 1
  br i1 %2448, label %2449, label %2475
2449:
  %2450 = icmp eq i64 %2030, 0
  br i1 %2450, label %2451, label %2455
2451:
  %2452 = inttoptr i64 %2439 to ptr
  store i32 1, ptr %2452, align 4
  %2453 = add i64 %2439, 4
  %2454 = inttoptr i64 %2453 to ptr
  store i32 14, ptr %2454, align 4
  br label %2513
2455:
  %2456 = phi i64 [ 14, %2449 ], [ %2499, %2475 ]
  %2457 = inttoptr i64 %52 to ptr
  %2458 = load i32, ptr %2457, align 4
  %2459 = icmp eq i32 %2458, 3
  br i1 %2459, label %2460, label %2469
2460:
  %2461 = add i64 %2042, %56
  %2462 = inttoptr i64 %2461 to ptr
  %2463 = load i32, ptr %2462, align 4
  %2464 = zext i32 %2463 to i64
  %2465 = shl nsw i64 %2030, 1
  %2466 = and i64 %2465, 4294967294
  %2467 = or disjoint i64 %2466, 1
  %2468 = icmp eq i64 %2467, %2464
  br label %2469
2469:
  %2470 = phi i1 [ %2468, %2460 ], [ false, %2455 ]
  %2471 = icmp eq i64 %2456, 1
  %2472 = select i1 %2470, i1 %2471, i1 false
  %2473 = zext i1 %2472 to i64
  %2474 = trunc nuw nsw i64 %2456 to i32
  br label %2501
2475:
  %2476 = phi i64 [ %2499, %2475 ], [ 14, %2447 ]
  %2477 = phi i64 [ %2478, %2475 ], [ 0, %2447 ]
  %2478 = add nuw nsw i64 %2477, 1
  %2479 = shl i64 %2477, 2
  %2480 = add i64 %2479, %52
  %2481 = inttoptr i64 %2480 to ptr
  %2482 = load i32, ptr %2481, align 4
  %2483 = zext i32 %2482 to i64
  %2484 = and i32 %2482, 1
  %2485 = icmp ne i32 %2484, 0
  %2486 = and i64 %2483, 255
  %2487 = icmp eq i64 %2486, 10
  %2488 = or i1 %2485, %2487
  %2489 = and i32 %2482, 2
  %2490 = icmp eq i32 %2489, 0
  %2491 = and i64 %2483, 4
  %2492 = select i1 %2490, i64 %2491, i64 %2486
  %2493 = select i1 %2488, i64 1, i64 %2492
  %2494 = icmp eq i64 %2493, %2476
  %2495 = icmp eq i64 %2493, 14
  %2496 = or i1 %2494, %2495
  %2497 = icmp eq i64 %2476, 14
  %2498 = select i1 %2497, i64 %2493, i64 255
  %2499 = select i1 %2496, i64 %2476, i64 %2498
  %2500 = icmp eq i64 %2030, %2478
  br i1 %2500, label %2455, label %2475
2501:
  %2502 = phi i32 [ %2024, %2440 ], [ %2474, %2469 ]
  %2503 = phi i64 [ %2446, %2440 ], [ %2473, %2469 ]
  %2504 = shl nsw i64 %2030, 1
  %2505 = or i64 %2503, %2504
  %2506 = trunc i64 %2505 to i32
  %2507 = inttoptr i64 %2439 to ptr
  store i32 %2506, ptr %2507, align 4
  %2508 = add i64 %2439, 4
  %2509 = inttoptr i64 %2508 to ptr
  store i32 %2502, ptr %2509, align 4
  %2510 = icmp slt i64 %2030, 1
  br i1 %2510, label %2513, label %2511
2511:
  %2512 = add nsw i64 %2439, 8
  br label %2542
2513:
  %2514 = add nsw i64 %2439, 256
  %2515 = inttoptr i64 %2514 to ptr
  tail call void @llvm.prefetch.p0(ptr %2515, i32 0, i32 3, i32 1)
  %2516 = ashr i64 %2427, 1
  %2517 = add i64 %2041, 120
  %2518 = inttoptr i64 %2517 to ptr
  %2519 = load i64, ptr %2518, align 8
  %2520 = add i64 %2519, %2792
  %2521 = inttoptr i64 %2520 to ptr
  %2522 = load i64, ptr %2521, align 8
  %2523 = add i64 %2041, 96
  %2524 = inttoptr i64 %2523 to ptr
  %2525 = load i64, ptr %2524, align 8
  %2526 = shl nuw nsw i64 %2791, 7
  %2527 = add nsw i64 %2525, %2526
  %2528 = inttoptr i64 %2527 to ptr
  %2529 = load i64, ptr %2528, align 8
  %2530 = add nsw i64 %2529, 1
  %2531 = shl nsw i64 %2530, 1
  %2532 = add nsw i64 %2522, -8
  %2533 = shl nuw i64 1, %2532
  %2534 = icmp sgt i64 %2531, %2533
  br i1 %2534, label %2552, label %2535
2535:
  %2536 = add i64 %2041, 80
  %2537 = inttoptr i64 %2536 to ptr
  br label %2636
2538:
  %2539 = icmp sgt i64 %2030, -2
  br i1 %2539, label %2540, label %2737
2540:
  %2541 = add nsw i64 %2030, 1
  br label %2661
2542:
  %2543 = phi i64 [ 0, %2511 ], [ %2544, %2542 ]
  %2544 = add nuw nsw i64 %2543, 1
  %2545 = shl i64 %2543, 2
  %2546 = add i64 %2545, %52
  %2547 = inttoptr i64 %2546 to ptr
  %2548 = load i32, ptr %2547, align 4
  %2549 = add i64 %2512, %2545
  %2550 = inttoptr i64 %2549 to ptr
  store i32 %2548, ptr %2550, align 4
  %2551 = icmp eq i64 %2544, %2030
  br i1 %2551, label %2513, label %2542
2552:
  %2553 = shl i64 16, %2522
  %2554 = load i64, ptr %2435, align 8
  %2555 = icmp sgt i64 %2553, %2554
  br i1 %2555, label %2538, label %2556
2556:
  %2557 = add i64 %2041, 80
  %2558 = inttoptr i64 %2557 to ptr
  %2559 = load i64, ptr %2558, align 8
  %2560 = shl i64 %2799, %2532
  %2561 = add nsw i64 %2559, %2560
  %2562 = icmp eq i64 %2532, 63
  %2563 = select i1 %2562, i64 0, i64 %2533
  %2564 = icmp sgt i64 %2563, 0
  br i1 %2564, label %2565, label %2578
2565:
  %2566 = add nsw i64 %2522, -7
  %2567 = shl i64 %2799, %2566
  %2568 = shl nsw i64 -1, %2566
  %2569 = xor i64 %2568, -1
  br label %2601
2570:
  %2571 = load i64, ptr %2558, align 8
  %2572 = add nsw i64 %2571, %2567
  %2573 = lshr i64 %2607, 32
  br label %2609
2574:
  %2575 = load i64, ptr %2518, align 8
  %2576 = add i64 %2575, %2792
  %2577 = inttoptr i64 %2576 to ptr
  br label %2578
2578:
  %2579 = phi ptr [ %2577, %2574 ], [ %2521, %2556 ]
  %2580 = atomicrmw add ptr %2579, i64 1 acq_rel, align 8
  %2581 = add nsw i64 %2522, 1
  br label %2619
2582:
  store atomic i64 %2634, ptr %2430 release, align 8
  %2583 = icmp sgt i64 %2629, %2522
  %2584 = icmp sgt i64 %2522, 12
  %2585 = and i1 %2584, %2583
  br i1 %2585, label %2586, label %2636
2586:
  %2587 = load i64, ptr %2558, align 8
  %2588 = shl i64 2048, %2532
  %2589 = add nsw i64 %2587, %2588
  %2590 = add i64 %2041, 152
  %2591 = inttoptr i64 %2590 to ptr
  %2592 = load i64, ptr %2591, align 8
  %2593 = shl i64 8, %2522
  %2594 = add i64 %2041, 160
  %2595 = inttoptr i64 %2594 to ptr
  %2596 = load i64, ptr %2595, align 8
  %2597 = inttoptr i64 %2592 to ptr
  %2598 = tail call i64 %2597(i64 %2589, i64 %2593, i64 %2596)
  br label %2636
2599:
  %2600 = icmp eq i64 %2603, %2563
  br i1 %2600, label %2574, label %2601
2601:
  %2602 = phi i64 [ 0, %2565 ], [ %2603, %2599 ]
  %2603 = add nuw nsw i64 %2602, 1
  %2604 = shl i64 %2602, 3
  %2605 = add i64 %2561, %2604
  %2606 = inttoptr i64 %2605 to ptr
  %2607 = load i64, ptr %2606, align 8
  %2608 = icmp eq i64 %2607, 0
  br i1 %2608, label %2599, label %2570
2609:
  %2610 = phi i64 [ %2573, %2570 ], [ %2617, %2609 ]
  %2611 = and i64 %2610, %2569
  %2612 = shl i64 %2611, 3
  %2613 = add i64 %2572, %2612
  %2614 = inttoptr i64 %2613 to ptr
  %2615 = load i64, ptr %2614, align 8
  %2616 = icmp eq i64 %2615, 0
  %2617 = add nuw nsw i64 %2611, 1
  br i1 %2616, label %2618, label %2609
2618:
  store atomic i64 %2607, ptr %2614 release, align 8
  br label %2599
2619:
  %2620 = phi i64 [ %2581, %2578 ], [ %2629, %2619 ]
  %2621 = phi i64 [ %2581, %2578 ], [ %2634, %2619 ]
  %2622 = phi i64 [ 0, %2578 ], [ %2623, %2619 ]
  %2623 = add nuw nsw i64 %2622, 1
  %2624 = shl i64 %2622, 3
  %2625 = load i64, ptr %2518, align 8
  %2626 = add i64 %2625, %2624
  %2627 = inttoptr i64 %2626 to ptr
  %2628 = load atomic i64, ptr %2627 acquire, align 8
  %2629 = tail call i64 @llvm.smin.i64(i64 %2628, i64 %2620)
  %2630 = load i64, ptr %2518, align 8
  %2631 = add i64 %2630, %2624
  %2632 = inttoptr i64 %2631 to ptr
  %2633 = load atomic i64, ptr %2632 acquire, align 8
  %2634 = tail call i64 @llvm.smax.i64(i64 %2633, i64 %2621)
  %2635 = icmp eq i64 %2623, 256
  br i1 %2635, label %2582, label %2619
2636:
  %2637 = phi ptr [ %2537, %2535 ], [ %2558, %2582 ], [ %2558, %2586 ]
  %2638 = phi i64 [ %2522, %2535 ], [ %2581, %2582 ], [ %2581, %2586 ]
  %2639 = load i64, ptr %2524, align 8
  %2640 = add nsw i64 %2639, %2526
  %2641 = inttoptr i64 %2640 to ptr
  store i64 %2530, ptr %2641, align 8
  %2642 = load i64, ptr %2637, align 8
  %2643 = add nsw i64 %2638, -8
  %2644 = shl i64 %2799, %2643
  %2645 = add nsw i64 %2642, %2644
  %2646 = shl nuw i64 %2787, 32
  %2647 = or i64 %2516, %2646
  %2648 = shl nsw i64 -1, %2643
  %2649 = xor i64 %2648, -1
  %2650 = lshr i64 %2647, 32
  br label %2651
2651:
  %2652 = phi i64 [ %2650, %2636 ], [ %2659, %2651 ]
  %2653 = and i64 %2652, %2649
  %2654 = shl i64 %2653, 3
  %2655 = add i64 %2645, %2654
  %2656 = inttoptr i64 %2655 to ptr
  %2657 = load i64, ptr %2656, align 8
  %2658 = icmp eq i64 %2657, 0
  %2659 = add nuw nsw i64 %2653, 1
  br i1 %2658, label %2660, label %2651
2660:
  store atomic i64 %2647, ptr %2656 release, align 8
  br label %2737
2661:
  %2662 = phi i64 [ %2663, %2661 ], [ 0, %2540 ]
  %2663 = add nuw nsw i64 %2662, 1
  %2664 = shl i64 %2662, 2
  %2665 = add i64 %2664, %2439
  %2666 = inttoptr i64 %2665 to ptr
  store i32 0, ptr %2666, align 4
  %2667 = icmp eq i64 %2662, %2541
  br i1 %2667, label %2737, label %2661
2668:
  %2669 = phi i64 [ %2413, %2412 ], [ %2738, %2737 ]
  %2670 = icmp eq i64 %2669, 0
  br i1 %2670, label %2671, label %2868
2671:
  %2672 = add i64 %2041, 144
  %2673 = inttoptr i64 %2672 to ptr
  store i64 1, ptr %2673, align 8
  %2674 = add i64 %2041, 64
  %2675 = inttoptr i64 %2674 to ptr
  store i64 1, ptr %2675, align 8
  %2676 = add i64 %2041, 72
  %2677 = inttoptr i64 %2676 to ptr
  %2678 = load i64, ptr %2677, align 8
  %2679 = inttoptr i64 %2678 to ptr
  store i64 1, ptr %2679, align 8
  store i64 2, ptr %25, align 8
  br label %2991
2680:
  %2681 = phi i64 [ %2700, %2694 ], [ %2080, %2050 ]
  %2682 = phi i64 [ %2696, %2694 ], [ %2076, %2050 ]
  %2683 = lshr i64 %2681, 32
  %2684 = icmp eq i64 %2683, %2787
  br i1 %2684, label %2685, label %2694
2685:
  %2686 = and i64 %2681, 4294967295
  %2687 = shl nuw nsw i64 %2686, 1
  %2688 = add nsw i64 %2687, %2041
  %2689 = inttoptr i64 %2688 to ptr
  %2690 = load i32, ptr %2689, align 4
  %2691 = lshr i32 %2690, 1
  %2692 = zext nneg i32 %2691 to i64
  %2693 = icmp eq i64 %2030, %2692
  br i1 %2693, label %2702, label %2694
2694:
  %2695 = add nuw nsw i64 %2682, 1
  %2696 = and i64 %2695, %2075
  %2697 = shl i64 %2696, 3
  %2698 = add i64 %2697, %2073
  %2699 = inttoptr i64 %2698 to ptr
  %2700 = load atomic i64, ptr %2699 acquire, align 8
  %2701 = icmp eq i64 %2700, 0
  br i1 %2701, label %2082, label %2680
2702:
  %2703 = and i64 %2681, 7
  %2704 = icmp eq i64 %2703, 4
  br i1 %2704, label %2705, label %2710
2705:
  %2706 = add i64 %2688, 4
  %2707 = inttoptr i64 %2706 to ptr
  %2708 = load i32, ptr %2707, align 4
  %2709 = zext i32 %2708 to i64
  br label %2710
2710:
  %2711 = phi i64 [ %2709, %2705 ], [ 0, %2702 ]
  %2712 = icmp eq i64 %2711, %2027
  br i1 %2712, label %2713, label %2694
2713:
  %2714 = add nsw i64 %2688, 8
  br label %2715
2715:
  %2716 = phi i64 [ 0, %2713 ], [ %2733, %2732 ]
  %2717 = shl nsw i64 %2716, 2
  %2718 = add nsw i64 %2714, %2717
  %2719 = add nsw i64 %2717, %52
  %2720 = inttoptr i64 %2718 to ptr
  %2721 = load <8 x i32>, ptr %2720, align 4
  %2722 = inttoptr i64 %2719 to ptr
  %2723 = load <8 x i32>, ptr %2722, align 4
  %2724 = icmp ne <8 x i32> %2721, %2723
  %2725 = bitcast <8 x i1> %2724 to i8
  %2726 = icmp eq i8 %2725, 0
  br i1 %2726, label %2732, label %2727
2727:
  %2728 = tail call i8 @llvm.cttz.i8(i8 %2725, i1 true)
  %2729 = zext nneg i8 %2728 to i64
  %2730 = or disjoint i64 %2716, %2729
  %2731 = icmp slt i64 %2730, %2030
  br i1 %2731, label %2694, label %2735
2732:
  %2733 = add nuw nsw i64 %2716, 8
  %2734 = icmp slt i64 %2733, %2030
  br i1 %2734, label %2715, label %2735
2735:
  %2736 = icmp eq i64 %2686, 0
  br i1 %2736, label %2082, label %2412
2737:
  %2738 = phi i64 [ %2516, %2660 ], [ 0, %2538 ], [ 0, %2661 ]
  store atomic i64 %2428, ptr %2421 release, align 8
  br label %2668
2739:
  %2740 = phi i64 [ %2033, %2020 ], [ %2761, %2743 ]
  %2741 = phi i64 [ 0, %2020 ], [ %2744, %2743 ]
  %2742 = icmp slt i64 %2741, %2030
  br i1 %2742, label %2764, label %2780
2743:
  %2744 = phi i64 [ 4, %2035 ], [ %2762, %2743 ]
  %2745 = phi i64 [ 0, %2035 ], [ %2744, %2743 ]
  %2746 = phi i64 [ %2033, %2035 ], [ %2761, %2743 ]
  %2747 = shl i64 %2745, 2
  %2748 = add i64 %2747, %52
  %2749 = inttoptr i64 %2748 to ptr
  %2750 = load i64, ptr %2749, align 4
  %2751 = xor i64 %2750, -6884282663029611473
  %2752 = add i64 %2036, %2747
  %2753 = inttoptr i64 %2752 to ptr
  %2754 = load i64, ptr %2753, align 4
  %2755 = xor i64 %2754, %2746
  %2756 = zext i64 %2751 to i128
  %2757 = zext i64 %2755 to i128
  %2758 = mul nuw i128 %2757, %2756
  %2759 = lshr i128 %2758, 64
  %2760 = xor i128 %2759, %2758
  %2761 = trunc i128 %2760 to i64
  %2762 = add nuw nsw i64 %2744, 4
  %2763 = icmp sgt i64 %2762, %2030
  br i1 %2763, label %2739, label %2743
2764:
  %2765 = phi i64 [ %2778, %2764 ], [ %2741, %2739 ]
  %2766 = phi i64 [ %2777, %2764 ], [ %2740, %2739 ]
  %2767 = shl i64 %2765, 2
  %2768 = add i64 %2767, %52
  %2769 = inttoptr i64 %2768 to ptr
  %2770 = load i32, ptr %2769, align 4
  %2771 = zext i32 %2770 to i64
  %2772 = xor i64 %2766, %2771
  %2773 = zext i64 %2772 to i128
  %2774 = mul nuw i128 %2773, 15485907386658061715
  %2775 = lshr i128 %2774, 64
  %2776 = xor i128 %2775, %2774
  %2777 = trunc i128 %2776 to i64
  %2778 = add nuw nsw i64 %2765, 1
  %2779 = icmp eq i64 %2778, %2030
  br i1 %2779, label %2780, label %2764
2780:
  %2781 = phi i64 [ %2740, %2739 ], [ %2777, %2764 ]
  %2782 = zext i64 %2781 to i128
  %2783 = mul nuw i128 %2782, 15485907386658061715
  %2784 = lshr i128 %2783, 64
  %2785 = xor i128 %2784, %2783
  %2786 = trunc i128 %2785 to i64
  %2787 = and i64 %2786, 4294967295
  %2788 = add i64 %2028, 120
  %2789 = inttoptr i64 %2788 to ptr
  %2790 = load i64, ptr %2789, align 8
  %2791 = lshr i64 %2787, 24
  %2792 = shl nuw nsw i64 %2791, 3
  %2793 = add i64 %2792, %2790
  %2794 = inttoptr i64 %2793 to ptr
  %2795 = load atomic i64, ptr %2794 acquire, align 8
  %2796 = add i64 %2028, 80
  %2797 = inttoptr i64 %2796 to ptr
  %2798 = load i64, ptr %2797, align 8
  %2799 = or disjoint i64 %2792, 2048
  %2800 = add nsw i64 %2795, -8
  %2801 = shl i64 %2799, %2800
  %2802 = add nsw i64 %2801, %2798
  %2803 = shl nsw i64 -1, %2800
  %2804 = xor i64 %2803, -1
  %2805 = and i64 %2787, %2804
  %2806 = shl nuw nsw i64 %2805, 3
  %2807 = add i64 %2802, %2806
  %2808 = inttoptr i64 %2807 to ptr
  %2809 = load atomic i64, ptr %2808 acquire, align 8
  %2810 = icmp eq i64 %2809, 0
  br i1 %2810, label %2037, label %2811
2811:
  %2812 = phi i64 [ %2831, %2825 ], [ %2809, %2780 ]
  %2813 = phi i64 [ %2827, %2825 ], [ %2805, %2780 ]
  %2814 = lshr i64 %2812, 32
  %2815 = icmp eq i64 %2814, %2787
  br i1 %2815, label %2816, label %2825
2816:
  %2817 = and i64 %2812, 4294967295
  %2818 = shl nuw nsw i64 %2817, 1
  %2819 = add nsw i64 %2818, %2028
  %2820 = inttoptr i64 %2819 to ptr
  %2821 = load i32, ptr %2820, align 4
  %2822 = lshr i32 %2821, 1
  %2823 = zext nneg i32 %2822 to i64
  %2824 = icmp eq i64 %2030, %2823
  br i1 %2824, label %2833, label %2825
2825:
  %2826 = add nuw nsw i64 %2813, 1
  %2827 = and i64 %2826, %2804
  %2828 = shl i64 %2827, 3
  %2829 = add i64 %2828, %2802
  %2830 = inttoptr i64 %2829 to ptr
  %2831 = load atomic i64, ptr %2830 acquire, align 8
  %2832 = icmp eq i64 %2831, 0
  br i1 %2832, label %2037, label %2811
2833:
  %2834 = and i64 %2812, 7
  %2835 = icmp eq i64 %2834, 4
  br i1 %2835, label %2836, label %2841
2836:
  %2837 = add i64 %2819, 4
  %2838 = inttoptr i64 %2837 to ptr
  %2839 = load i32, ptr %2838, align 4
  %2840 = zext i32 %2839 to i64
  br label %2841
2841:
  %2842 = phi i64 [ %2840, %2836 ], [ 0, %2833 ]
  %2843 = icmp eq i64 %2842, %2027
  br i1 %2843, label %2844, label %2825
2844:
  %2845 = add nsw i64 %2819, 8
  br label %2846
2846:
  %2847 = phi i64 [ 0, %2844 ], [ %2864, %2863 ]
  %2848 = shl nsw i64 %2847, 2
  %2849 = add nsw i64 %2845, %2848
  %2850 = add nsw i64 %2848, %52
  %2851 = inttoptr i64 %2849 to ptr
  %2852 = load <8 x i32>, ptr %2851, align 4
  %2853 = inttoptr i64 %2850 to ptr
  %2854 = load <8 x i32>, ptr %2853, align 4
  %2855 = icmp ne <8 x i32> %2852, %2854
  %2856 = bitcast <8 x i1> %2855 to i8
  %2857 = icmp eq i8 %2856, 0
  br i1 %2857, label %2863, label %2858
2858:
  %2859 = tail call i8 @llvm.cttz.i8(i8 %2856, i1 true)
  %2860 = zext nneg i8 %2859 to i64
  %2861 = or disjoint i64 %2847, %2860
  %2862 = icmp slt i64 %2861, %2030
  br i1 %2862, label %2825, label %2866
2863:
  %2864 = add nuw nsw i64 %2847, 8
  %2865 = icmp slt i64 %2864, %2030
  br i1 %2865, label %2846, label %2866
2866:
  %2867 = icmp eq i64 %2817, 0
  br i1 %2867, label %2037, label %2868
2868:
  %2869 = phi i64 [ %2817, %2866 ], [ %2669, %2668 ]
  %2870 = load i64, ptr %49, align 8
  %2871 = add nsw i64 %2870, %2869
  %2872 = load i64, ptr %29, align 8
  %2873 = sub i64 %2871, %2872
  %2874 = inttoptr i64 %2873 to ptr
  store i32 %59, ptr %2874, align 4
  %2875 = load i64, ptr %39, align 8
  %2876 = add nsw i64 %2875, %60
  %2877 = load i64, ptr %29, align 8
  %2878 = sub i64 %2876, %2877
  %2879 = trunc i64 %2869 to i32
  %2880 = inttoptr i64 %2878 to ptr
  store i32 %2879, ptr %2880, align 4
  br label %2991
2881:
  %2882 = shl nsw i64 %1974, 2
  %2883 = add nsw i64 %2882, %52
  store i64 %2883, ptr %31, align 8
  %2884 = load i64, ptr %1966, align 8
  %2885 = add nuw nsw i64 %1967, 8
  %2886 = add nsw i64 %2885, %2882
  %2887 = add i64 %2886, %2884
  %2888 = inttoptr i64 %2887 to ptr
  %2889 = load i32, ptr %2888, align 4
  %2890 = ashr i32 %2889, 1
  %2891 = icmp slt i32 %2890, 1
  br i1 %2891, label %1977, label %2892
2892:
  %2893 = zext nneg i32 %2890 to i64
  br label %2915
2894:
  %2895 = and i64 %1974, -9223372036854775801
  %2896 = icmp sgt i64 %2895, 0
  %2897 = trunc nsw i64 %1974 to i32
  %2898 = sdiv i32 %2897, 8
  %2899 = zext nneg i32 %2898 to i64
  %2900 = zext i1 %2896 to i64
  %2901 = add nuw nsw i64 %2899, %2900
  %2902 = icmp eq i64 %2901, 0
  br i1 %2902, label %2881, label %2903
2903:
  %2904 = phi i64 [ %2907, %2903 ], [ 0, %2894 ]
  %2905 = phi i64 [ %2906, %2903 ], [ %2901, %2894 ]
  %2906 = add nsw i64 %2905, -1
  %2907 = add nuw nsw i64 %2904, 8
  %2908 = shl nsw i64 %2904, 2
  %2909 = add nsw i64 %1975, %2908
  %2910 = add nsw i64 %2908, %52
  %2911 = inttoptr i64 %2909 to ptr
  %2912 = load <8 x i32>, ptr %2911, align 4
  %2913 = inttoptr i64 %2910 to ptr
  store <8 x i32> %2912, ptr %2913, align 4
  %2914 = icmp samesign ugt i64 %2905, 1
  br i1 %2914, label %2903, label %2881
2915:
  %2916 = phi i64 [ %2978, %2976 ], [ %2883, %2892 ]
  %2917 = phi i64 [ %2918, %2976 ], [ %2893, %2892 ]
  %2918 = add nsw i64 %2917, -1
  %2919 = sub i64 %2916, %52
  %2920 = add nuw i64 %2919, 3
  %2921 = lshr i64 %2920, 2
  %2922 = icmp slt i64 %2919, 1
  %2923 = icmp eq i64 %2921, 0
  %2924 = select i1 %2922, i1 true, i1 %2923
  br i1 %2924, label %2925, label %2930
2925:
  %2926 = phi i64 [ %2916, %2915 ], [ %2952, %2950 ]
  %2927 = sub nsw i64 %2926, %2916
  %2928 = ashr i64 %2927, 2
  %2929 = icmp slt i64 %2928, 1
  br i1 %2929, label %2976, label %2966
2930:
  %2931 = phi i64 [ %2952, %2950 ], [ %2916, %2915 ]
  %2932 = phi i64 [ %2934, %2950 ], [ %2921, %2915 ]
  %2933 = phi i64 [ %2935, %2950 ], [ %52, %2915 ]
  %2934 = add nsw i64 %2932, -1
  %2935 = add i64 %2933, 4
  %2936 = inttoptr i64 %2933 to ptr
  %2937 = load i32, ptr %2936, align 4
  %2938 = zext i32 %2937 to i64
  %2939 = load i64, ptr %1966, align 8
  %2940 = shl nuw nsw i64 %2938, 1
  %2941 = add nsw i64 %2940, %2939
  %2942 = add nsw i64 %2941, 8
  %2943 = inttoptr i64 %2941 to ptr
  %2944 = load i32, ptr %2943, align 4
  %2945 = lshr i32 %2944, 1
  %2946 = zext nneg i32 %2945 to i64
  %2947 = add nuw nsw i64 %2946, 7
  %2948 = lshr i64 %2947, 3
  %2949 = icmp eq i64 %2948, 0
  br i1 %2949, label %2950, label %2954
2950:
  %2951 = shl nuw nsw i64 %2946, 2
  %2952 = add nsw i64 %2951, %2931
  store i64 %2952, ptr %31, align 8
  %2953 = icmp samesign ugt i64 %2932, 1
  br i1 %2953, label %2930, label %2925
2954:
  %2955 = phi i64 [ %2957, %2954 ], [ %2948, %2930 ]
  %2956 = phi i64 [ %2958, %2954 ], [ 0, %2930 ]
  %2957 = add nsw i64 %2955, -1
  %2958 = add nuw nsw i64 %2956, 8
  %2959 = shl nsw i64 %2956, 2
  %2960 = add nsw i64 %2942, %2959
  %2961 = add nsw i64 %2959, %2931
  %2962 = inttoptr i64 %2960 to ptr
  %2963 = load <8 x i32>, ptr %2962, align 4
  %2964 = inttoptr i64 %2961 to ptr
  store <8 x i32> %2963, ptr %2964, align 4
  %2965 = icmp samesign ugt i64 %2955, 1
  br i1 %2965, label %2954, label %2950
2966:
  %2967 = phi i64 [ %2968, %2966 ], [ 0, %2925 ]
  %2968 = add nuw nsw i64 %2967, 1
  %2969 = shl i64 %2967, 2
  %2970 = add i64 %2969, %2916
  %2971 = inttoptr i64 %2970 to ptr
  %2972 = load i32, ptr %2971, align 4
  %2973 = add i64 %2969, %52
  %2974 = inttoptr i64 %2973 to ptr
  store i32 %2972, ptr %2974, align 4
  %2975 = icmp eq i64 %2928, %2968
  br i1 %2975, label %2976, label %2966
2976:
  %2977 = and i64 %2927, -4
  %2978 = add nsw i64 %2977, %52
  store i64 %2978, ptr %31, align 8
  %2979 = icmp sgt i64 %2917, 1
  br i1 %2979, label %2915, label %1977
2980:
  %2981 = add i64 %11, 112
  %2982 = inttoptr i64 %2981 to ptr
  %2983 = load i64, ptr %2982, align 8
  %2984 = inttoptr i64 %2983 to ptr
  %2985 = tail call i64 %2984(i64 %15)
  %2986 = load i64, ptr %25, align 8
  %2987 = icmp eq i64 %2986, 0
  %2988 = zext i1 %2987 to i8
  store i8 %2988, ptr %0, align 1
  ret void
2989:
  %2990 = icmp eq i64 %2997, %5
  br i1 %2990, label %2980, label %2995
2991:
  %2992 = load i64, ptr %31, align 8
  %2993 = sub nsw i64 %2992, %23
  %2994 = icmp ult i64 %2993, 4
  br i1 %2994, label %3008, label %51
2995:
  %2996 = phi i64 [ 0, %27 ], [ %2997, %2989 ]
  %2997 = add nuw nsw i64 %2996, 1
  %2998 = shl i64 %2996, 2
  %2999 = add i64 %2998, %4
  %3000 = inttoptr i64 %2999 to ptr
  %3001 = load i32, ptr %3000, align 4
  %3002 = zext i32 %3001 to i64
  %3003 = and i64 %3002, 3
  %3004 = icmp eq i64 %3003, 0
  %3005 = load i64, ptr %29, align 8
  %3006 = icmp sle i64 %3005, %3002
  %3007 = and i1 %3006, %3004
  br i1 %3007, label %50, label %2989
3008:
  %3009 = load i64, ptr %36, align 8
  %3010 = add nsw i64 %3009, %3002
  %3011 = load i64, ptr %29, align 8
  %3012 = sub i64 %3010, %3011
  %3013 = inttoptr i64 %3012 to ptr
  %3014 = load i32, ptr %3013, align 4
  store i32 %3014, ptr %3000, align 4
  br label %2989
}
declare void @llvm.prefetch.p0(ptr readonly, i32 immarg, i32 immarg, i32 immarg)
define i64 @convert_rows(i64 %0, i64 %1, i64 %2, ptr %3, i64 %4, i64 %5, i64 %6) nounwind {
  %8 = alloca i8, align 1
  %9 = add i64 %1, 32
  %10 = inttoptr i64 %9 to ptr
  %11 = load i64, ptr %10, align 8
  %12 = ptrtoint ptr %3 to i64
  %13 = tail call i64 @llvm.smax.i64(i64 %4, i64 0)
  %14 = shl i64 %11, 2
  %15 = add i64 %0, 32
  %16 = inttoptr i64 %15 to ptr
  br label %17
17:
  %18 = phi i64 [ 0, %7 ], [ %21, %20 ]
  %19 = icmp eq i64 %18, %13
  br i1 %19, label %32, label %27
20:
  %21 = add nuw i64 %18, 1
  %22 = load i64, ptr %16, align 8
  %23 = add i64 %22, 512
  %24 = inttoptr i64 %23 to ptr
  %25 = load i64, ptr %24, align 8
  %26 = icmp sgt i64 %25, %6
  br i1 %26, label %32, label %17
27:
  %28 = mul i64 %14, %18
  %29 = add nsw i64 %28, %12
  store i8 0, ptr %8, align 1
  call fastcc void @convert_ids_0(ptr %8, i64 %0, i64 %1, i64 %2, i64 %29, i64 %11)
  %30 = load i8, ptr %8, align 1
  %31 = icmp eq i8 %30, 0
  br i1 %31, label %32, label %20
32:
  %33 = phi i64 [ %21, %20 ], [ 0, %27 ], [ %4, %17 ]
  ret i64 %33
}
define i64 @successors(i64 %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5) nounwind {
  %7 = alloca i8, align 1
  %8 = alloca i8, align 1
  %9 = add i64 %5, 8
  %10 = inttoptr i64 %9 to ptr
  %11 = load i64, ptr %10, align 8
  %12 = add i64 %5, 16
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = add i64 %14, 32
  %16 = inttoptr i64 %15 to ptr
  %17 = load i64, ptr %16, align 8
  %18 = add nsw i64 %5, 64
  %19 = ashr i64 %17, 1
  %20 = icmp slt i64 %19, 4
  br i1 %20, label %32, label %21
21:
  %22 = phi i64 [ %30, %21 ], [ 4, %6 ]
  %23 = phi i64 [ %22, %21 ], [ 0, %6 ]
  %24 = shl nsw i64 %23, 3
  %25 = add nsw i64 %24, %0
  %26 = add nsw i64 %24, %18
  %27 = inttoptr i64 %25 to ptr
  %28 = load <4 x i64>, ptr %27, align 8
  %29 = inttoptr i64 %26 to ptr
  store <4 x i64> %28, ptr %29, align 8
  %30 = add nuw nsw i64 %22, 4
  %31 = icmp sgt i64 %30, %19
  br i1 %31, label %32, label %21
32:
  %33 = phi i64 [ 0, %6 ], [ %22, %21 ]
  %34 = and i64 %17, 4
  %35 = icmp eq i64 %34, 0
  br i1 %35, label %44, label %36
36:
  %37 = shl nsw i64 %33, 3
  %38 = add nsw i64 %37, %0
  %39 = add nsw i64 %37, %18
  %40 = inttoptr i64 %38 to ptr
  %41 = load <2 x i64>, ptr %40, align 8
  %42 = inttoptr i64 %39 to ptr
  store <2 x i64> %41, ptr %42, align 8
  %43 = or disjoint i64 %33, 2
  br label %44
44:
  %45 = phi i64 [ %43, %36 ], [ %33, %32 ]
  %46 = and i64 %17, 2
  %47 = icmp eq i64 %46, 0
  br i1 %47, label %55, label %48
48:
  %49 = shl i64 %45, 3
  %50 = add i64 %49, %0
  %51 = inttoptr i64 %50 to ptr
  %52 = load i64, ptr %51, align 8
  %53 = add i64 %49, %18
  %54 = inttoptr i64 %53 to ptr
  store i64 %52, ptr %54, align 8
  br label %55
55:
  store i8 0, ptr %7, align 1
  call fastcc void @convert_ids_0(ptr %7, i64 %11, i64 %14, i64 3, i64 %18, i64 %17)
  %56 = load i8, ptr %7, align 1
  %57 = icmp eq i8 %56, 0
  %58 = icmp eq i64 %18, 0
  %59 = select i1 %57, i1 true, i1 %58
  br i1 %59, label %70, label %60
60:
  %61 = add i64 %14, 40
  %62 = inttoptr i64 %61 to ptr
  %63 = load i64, ptr %62, align 8
  %64 = inttoptr i64 %63 to ptr
  %65 = tail call i64 %64(i64 %18, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5)
  %66 = icmp sgt i64 %65, %2
  br i1 %66, label %70, label %67
67:
  %68 = load i64, ptr %16, align 8
  %69 = mul nsw i64 %68, %65
  call fastcc void @convert_ids_0(ptr %8, i64 %11, i64 %14, i64 2, i64 %1, i64 %69)
  br label %70
70:
  %71 = phi i64 [ 0, %55 ], [ %65, %67 ], [ %65, %60 ]
  ret i64 %71
}
define i64 @screen(i64 %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i8, align 1
  %6 = add i64 %3, 8
  %7 = inttoptr i64 %6 to ptr
  %8 = load i64, ptr %7, align 8
  %9 = add i64 %3, 16
  %10 = inttoptr i64 %9 to ptr
  %11 = load i64, ptr %10, align 8
  %12 = add i64 %11, 32
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = add nsw i64 %3, 64
  %16 = ashr i64 %14, 1
  %17 = icmp slt i64 %16, 4
  br i1 %17, label %29, label %18
18:
  %19 = phi i64 [ %27, %18 ], [ 4, %4 ]
  %20 = phi i64 [ %19, %18 ], [ 0, %4 ]
  %21 = shl nsw i64 %20, 3
  %22 = add nsw i64 %21, %0
  %23 = add nsw i64 %21, %15
  %24 = inttoptr i64 %22 to ptr
  %25 = load <4 x i64>, ptr %24, align 8
  %26 = inttoptr i64 %23 to ptr
  store <4 x i64> %25, ptr %26, align 8
  %27 = add nuw nsw i64 %19, 4
  %28 = icmp sgt i64 %27, %16
  br i1 %28, label %29, label %18
29:
  %30 = phi i64 [ 0, %4 ], [ %19, %18 ]
  %31 = and i64 %14, 4
  %32 = icmp eq i64 %31, 0
  br i1 %32, label %41, label %33
33:
  %34 = shl nsw i64 %30, 3
  %35 = add nsw i64 %34, %0
  %36 = add nsw i64 %34, %15
  %37 = inttoptr i64 %35 to ptr
  %38 = load <2 x i64>, ptr %37, align 8
  %39 = inttoptr i64 %36 to ptr
  store <2 x i64> %38, ptr %39, align 8
  %40 = or disjoint i64 %30, 2
  br label %41
41:
  %42 = phi i64 [ %40, %33 ], [ %30, %29 ]
  %43 = and i64 %14, 2
  %44 = icmp eq i64 %43, 0
  br i1 %44, label %52, label %45
45:
  %46 = shl i64 %42, 3
  %47 = add i64 %46, %0
  %48 = inttoptr i64 %47 to ptr
  %49 = load i64, ptr %48, align 8
  %50 = add i64 %46, %15
  %51 = inttoptr i64 %50 to ptr
  store i64 %49, ptr %51, align 8
  br label %52
52:
  store i8 0, ptr %5, align 1
  call fastcc void @convert_ids_0(ptr %5, i64 %8, i64 %11, i64 3, i64 %15, i64 %14)
  %53 = load i8, ptr %5, align 1
  %54 = icmp eq i8 %53, 0
  %55 = icmp eq i64 %15, 0
  %56 = select i1 %54, i1 true, i1 %55
  br i1 %56, label %64, label %57
57:
  %58 = load i64, ptr %10, align 8
  %59 = add i64 %58, 48
  %60 = inttoptr i64 %59 to ptr
  %61 = load i64, ptr %60, align 8
  %62 = inttoptr i64 %61 to ptr
  %63 = tail call i64 %62(i64 %15, i64 %1, i64 %2, i64 %3)
  br label %64
64:
  %65 = phi i64 [ %63, %57 ], [ 0, %52 ]
  ret i64 %65
}
declare i8 @llvm.cttz.i8(i8, i1 immarg)
declare i64 @llvm.smin.i64(i64, i64)
declare i64 @llvm.smax.i64(i64, i64)
