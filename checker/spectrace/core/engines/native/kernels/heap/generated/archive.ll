; made from a2c0f1bed88448754d6732042fff7c16623d4d3c17ccaa46aee5ed492ee4da36
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
define internal fastcc void @0(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5) nounwind {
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
  br i1 %26, label %3077, label %27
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
  br label %3088
50:
  store i32 %3094, ptr %32, align 4
  store i64 %33, ptr %31, align 8
  %51 = load i64, ptr %25, align 8
  %52 = icmp eq i64 %51, 0
  br i1 %52, label %53, label %3105
53:
  %54 = phi i64 [ %3102, %3074 ], [ %33, %50 ]
  %55 = add nsw i64 %54, -4
  %56 = inttoptr i64 %55 to ptr
  %57 = load i64, ptr %36, align 8
  %58 = load i32, ptr %56, align 4
  %59 = zext i32 %58 to i64
  %60 = add nsw i64 %57, %59
  %61 = load i64, ptr %29, align 8
  %62 = sub i64 %60, %61
  %63 = inttoptr i64 %62 to ptr
  %64 = load i32, ptr %63, align 4
  %65 = icmp eq i32 %64, 0
  br i1 %65, label %67, label %66
66:
  store i64 %55, ptr %31, align 8
  br label %3101
67:
  br i1 %37, label %68, label %2029
68:
  %69 = load i64, ptr %41, align 8
  %70 = shl nuw nsw i64 %59, 1
  %71 = add nsw i64 %69, %70
  %72 = add nsw i64 %71, 8
  %73 = inttoptr i64 %71 to ptr
  %74 = load i32, ptr %73, align 4
  %75 = lshr i32 %74, 1
  %76 = zext nneg i32 %75 to i64
  %77 = add nuw nsw i64 %76, 7
  %78 = lshr i64 %77, 3
  %79 = icmp eq i64 %78, 0
  br i1 %79, label %1132, label %1137
80:
  %81 = phi i32 [ %1154, %1149 ], [ 2, %1132 ]
  %82 = inttoptr i64 %1134 to ptr
  store i32 %81, ptr %82, align 4
  %83 = add nsw i64 %1134, 4
  store i64 %83, ptr %31, align 8
  %84 = load i64, ptr %29, align 8
  %85 = load i64, ptr %49, align 8
  %86 = sub i64 %85, %84
  %87 = sub i64 %83, %54
  %88 = add nuw i64 %87, 3
  %89 = lshr i64 %88, 2
  %90 = icmp slt i64 %87, 1
  %91 = icmp eq i64 %89, 0
  %92 = select i1 %90, i1 true, i1 %91
  br i1 %92, label %1155, label %108
93:
  %94 = add nsw i64 %86, %116
  %95 = inttoptr i64 %94 to ptr
  %96 = load i32, ptr %95, align 4
  %97 = icmp eq i32 %96, 0
  br i1 %97, label %99, label %98
98:
  store i32 %96, ptr %114, align 4
  br label %105
99:
  %100 = inttoptr i64 %109 to ptr
  store i32 %115, ptr %100, align 4
  %101 = add nsw i64 %109, 4
  br label %105
102:
  %103 = icmp sgt i64 %106, %54
  br i1 %103, label %104, label %121
104:
  store i64 %106, ptr %31, align 8
  br label %121
105:
  %106 = phi i64 [ %109, %98 ], [ %101, %99 ], [ %109, %108 ]
  %107 = icmp samesign ugt i64 %110, 1
  br i1 %107, label %108, label %102
108:
  %109 = phi i64 [ %106, %105 ], [ %54, %80 ]
  %110 = phi i64 [ %112, %105 ], [ %89, %80 ]
  %111 = phi i64 [ %113, %105 ], [ %54, %80 ]
  %112 = add nsw i64 %110, -1
  %113 = add i64 %111, 4
  %114 = inttoptr i64 %111 to ptr
  %115 = load i32, ptr %114, align 4
  %116 = zext i32 %115 to i64
  %117 = and i64 %116, 3
  %118 = icmp ne i64 %117, 0
  %119 = icmp sgt i64 %84, %116
  %120 = select i1 %118, i1 true, i1 %119
  br i1 %120, label %105, label %93
121:
  %122 = icmp eq i64 %106, %54
  br i1 %122, label %123, label %3101
123:
  %124 = load i64, ptr %31, align 8
  %125 = sub nsw i64 %124, %54
  br label %1155
126:
  %127 = phi i64 [ %218, %1107 ], [ %1157, %1155 ]
  %128 = phi i32 [ %1108, %1107 ], [ 0, %1155 ]
  %129 = load i64, ptr %7, align 8
  %130 = add i64 %129, 40
  %131 = inttoptr i64 %130 to ptr
  %132 = load i64, ptr %131, align 8
  %133 = icmp eq i64 %132, 0
  br i1 %133, label %136, label %134
134:
  %135 = add i32 %128, 1
  br label %1159
136:
  %137 = add i64 %129, 32
  %138 = inttoptr i64 %137 to ptr
  br label %139
139:
  %140 = phi i64 [ %218, %228 ], [ 0, %136 ]
  %141 = phi i64 [ %226, %228 ], [ 0, %136 ]
  %142 = phi i64 [ %213, %228 ], [ 0, %136 ]
  %143 = shl nsw i64 %141, 2
  %144 = add nsw i64 %143, %54
  %145 = icmp ne i64 %142, 0
  br i1 %145, label %231, label %146
146:
  %147 = phi i64 [ %238, %231 ], [ 0, %139 ]
  %148 = and i64 %147, 3
  %149 = icmp eq i64 %148, 0
  %150 = load i64, ptr %29, align 8
  %151 = icmp sge i64 %147, %150
  %152 = and i1 %149, %151
  %153 = sub nsw i64 %127, %141
  br i1 %152, label %154, label %185
154:
  %155 = load i64, ptr %138, align 8
  %156 = shl nuw nsw i64 %147, 1
  %157 = add nsw i64 %155, %156
  %158 = inttoptr i64 %157 to ptr
  %159 = load i32, ptr %158, align 4
  %160 = lshr i32 %159, 1
  %161 = zext nneg i32 %160 to i64
  %162 = icmp slt i64 %153, %161
  br i1 %162, label %185, label %163
163:
  %164 = add nsw i64 %157, 8
  br label %165
165:
  %166 = phi i64 [ 0, %163 ], [ %183, %182 ]
  %167 = shl nsw i64 %166, 2
  %168 = add nsw i64 %164, %167
  %169 = add nsw i64 %167, %144
  %170 = inttoptr i64 %168 to ptr
  %171 = load <8 x i32>, ptr %170, align 4
  %172 = inttoptr i64 %169 to ptr
  %173 = load <8 x i32>, ptr %172, align 4
  %174 = icmp ne <8 x i32> %171, %173
  %175 = bitcast <8 x i1> %174 to i8
  %176 = icmp eq i8 %175, 0
  br i1 %176, label %182, label %177
177:
  %178 = tail call i8 @llvm.cttz.i8(i8 %175, i1 true)
  %179 = zext nneg i8 %178 to i64
  %180 = or disjoint i64 %166, %179
  %181 = icmp samesign ult i64 %180, %161
  br i1 %181, label %185, label %212
182:
  %183 = add nuw nsw i64 %166, 8
  %184 = icmp samesign ult i64 %183, %161
  br i1 %184, label %165, label %212
185:
  %186 = tail call i64 @llvm.smin.i64(i64 %153, i64 12)
  %187 = tail call i64 @llvm.smin.i64(i64 %153, i64 96)
  %188 = icmp sgt i64 %153, 12
  br i1 %188, label %189, label %239
189:
  %190 = shl nuw nsw i64 %186, 2
  %191 = add i64 %144, -4
  %192 = add i64 %191, %190
  %193 = inttoptr i64 %192 to ptr
  %194 = load i32, ptr %193, align 4
  %195 = mul i32 %194, -1640531535
  %196 = icmp ult i32 %195, 268435456
  br i1 %196, label %239, label %197
197:
  %198 = add nuw nsw i64 %186, 1
  %199 = tail call i64 @llvm.smax.i64(i64 %187, i64 %198)
  br label %200
200:
  %201 = phi i64 [ %202, %204 ], [ %186, %197 ]
  %202 = add nuw nsw i64 %201, 1
  %203 = icmp slt i64 %202, %187
  br i1 %203, label %204, label %239
204:
  %205 = add nuw i64 %201, %141
  %206 = shl i64 %205, 2
  %207 = add i64 %206, %54
  %208 = inttoptr i64 %207 to ptr
  %209 = load i32, ptr %208, align 4
  %210 = mul i32 %209, -1640531535
  %211 = icmp ult i32 %210, 268435456
  br i1 %211, label %239, label %200
212:
  %213 = phi i64 [ %147, %177 ], [ %1096, %1100 ], [ %1096, %1095 ], [ %147, %182 ]
  %214 = trunc i64 %213 to i32
  %215 = shl i64 %140, 2
  %216 = add i64 %215, %54
  %217 = inttoptr i64 %216 to ptr
  store i32 %214, ptr %217, align 4
  %218 = add nuw nsw i64 %140, 1
  %219 = load i64, ptr %138, align 8
  %220 = shl nsw i64 %213, 1
  %221 = add nsw i64 %219, %220
  %222 = inttoptr i64 %221 to ptr
  %223 = load i32, ptr %222, align 4
  %224 = lshr i32 %223, 1
  %225 = zext nneg i32 %224 to i64
  %226 = add nuw nsw i64 %141, %225
  %227 = icmp samesign ult i64 %226, %127
  br i1 %227, label %228, label %1107
228:
  %229 = load i64, ptr %131, align 8
  %230 = icmp eq i64 %229, 0
  br i1 %230, label %139, label %1107
231:
  %232 = load i64, ptr %138, align 8
  %233 = shl nsw i64 %142, 1
  %234 = add i64 %233, 4
  %235 = add i64 %234, %232
  %236 = inttoptr i64 %235 to ptr
  %237 = load i32, ptr %236, align 4
  %238 = zext i32 %237 to i64
  br label %146
239:
  %240 = phi i64 [ %186, %189 ], [ %186, %185 ], [ %199, %200 ], [ %202, %204 ]
  %241 = load i64, ptr %7, align 8
  %242 = shl i64 %240, 32
  %243 = xor i64 %242, -7046029254386353131
  %244 = icmp sgt i64 %240, 3
  br i1 %244, label %245, label %270
245:
  %246 = add i64 %144, 8
  br label %247
247:
  %248 = phi i64 [ %266, %247 ], [ %243, %245 ]
  %249 = phi i64 [ %267, %247 ], [ 0, %245 ]
  %250 = add nuw i64 %249, %141
  %251 = shl i64 %250, 2
  %252 = add i64 %251, %54
  %253 = inttoptr i64 %252 to ptr
  %254 = load i64, ptr %253, align 4
  %255 = xor i64 %254, -6884282663029611473
  %256 = shl i64 %249, 2
  %257 = add i64 %246, %256
  %258 = inttoptr i64 %257 to ptr
  %259 = load i64, ptr %258, align 4
  %260 = xor i64 %259, %248
  %261 = zext i64 %255 to i128
  %262 = zext i64 %260 to i128
  %263 = mul nuw i128 %262, %261
  %264 = lshr i128 %263, 64
  %265 = xor i128 %264, %263
  %266 = trunc i128 %265 to i64
  %267 = add nuw nsw i64 %249, 4
  %268 = add nuw nsw i64 %249, 8
  %269 = icmp sgt i64 %268, %240
  br i1 %269, label %270, label %247
270:
  %271 = phi i64 [ %243, %239 ], [ %266, %247 ]
  %272 = phi i64 [ 0, %239 ], [ %267, %247 ]
  %273 = icmp slt i64 %272, %240
  br i1 %273, label %274, label %291
274:
  %275 = phi i64 [ %288, %274 ], [ %271, %270 ]
  %276 = phi i64 [ %289, %274 ], [ %272, %270 ]
  %277 = add i64 %276, %141
  %278 = shl i64 %277, 2
  %279 = add i64 %278, %54
  %280 = inttoptr i64 %279 to ptr
  %281 = load i32, ptr %280, align 4
  %282 = zext i32 %281 to i64
  %283 = xor i64 %275, %282
  %284 = zext i64 %283 to i128
  %285 = mul nuw i128 %284, 15485907386658061715
  %286 = lshr i128 %285, 64
  %287 = xor i128 %286, %285
  %288 = trunc i128 %287 to i64
  %289 = add nuw nsw i64 %276, 1
  %290 = icmp eq i64 %289, %240
  br i1 %290, label %291, label %274
291:
  %292 = phi i64 [ %271, %270 ], [ %288, %274 ]
  %293 = zext i64 %292 to i128
  %294 = mul nuw i128 %293, 15485907386658061715
  %295 = lshr i128 %294, 64
  %296 = xor i128 %295, %294
  %297 = trunc i128 %296 to i64
  %298 = and i64 %297, 4294967295
  %299 = add i64 %241, 32
  %300 = inttoptr i64 %299 to ptr
  %301 = load i64, ptr %300, align 8
  %302 = add i64 %301, 120
  %303 = inttoptr i64 %302 to ptr
  %304 = load i64, ptr %303, align 8
  %305 = lshr i64 %298, 24
  %306 = shl nuw nsw i64 %305, 3
  %307 = add i64 %306, %304
  %308 = inttoptr i64 %307 to ptr
  %309 = load atomic i64, ptr %308 acquire, align 8
  %310 = add i64 %301, 80
  %311 = inttoptr i64 %310 to ptr
  %312 = load i64, ptr %311, align 8
  %313 = or disjoint i64 %306, 2048
  %314 = add nsw i64 %309, -8
  %315 = shl i64 %313, %314
  %316 = add nsw i64 %315, %312
  %317 = shl nsw i64 -1, %314
  %318 = xor i64 %317, -1
  %319 = and i64 %298, %318
  %320 = shl nuw nsw i64 %319, 3
  %321 = add i64 %316, %320
  %322 = inttoptr i64 %321 to ptr
  %323 = load atomic i64, ptr %322 acquire, align 8
  %324 = icmp eq i64 %323, 0
  br i1 %324, label %325, label %1041
325:
  %326 = add i64 %241, 40
  %327 = inttoptr i64 %326 to ptr
  %328 = load i64, ptr %327, align 8
  %329 = icmp eq i64 %328, 0
  br i1 %329, label %330, label %1095
330:
  %331 = load i64, ptr %300, align 8
  %332 = shl i64 %240, 2
  %333 = add nsw i64 %332, 7
  %334 = and i64 %333, -8
  %335 = add nsw i64 %334, 8
  %336 = add i64 %331, 416
  %337 = inttoptr i64 %336 to ptr
  %338 = load i64, ptr %337, align 8
  %339 = icmp eq i64 %338, 0
  br i1 %339, label %721, label %340
340:
  %341 = add i64 %331, 96
  %342 = inttoptr i64 %341 to ptr
  %343 = load i64, ptr %342, align 8
  %344 = shl nuw nsw i64 %305, 7
  %345 = or disjoint i64 %344, 8
  %346 = add i64 %343, %345
  %347 = add i64 %331, 104
  %348 = inttoptr i64 %347 to ptr
  %349 = load i64, ptr %348, align 8
  %350 = inttoptr i64 %349 to ptr
  %351 = tail call i64 %350(i64 %346)
  %352 = add i64 %331, 120
  %353 = inttoptr i64 %352 to ptr
  %354 = load i64, ptr %353, align 8
  %355 = add i64 %354, %306
  %356 = inttoptr i64 %355 to ptr
  %357 = load atomic i64, ptr %356 acquire, align 8
  %358 = add i64 %331, 80
  %359 = inttoptr i64 %358 to ptr
  %360 = load i64, ptr %359, align 8
  %361 = add nsw i64 %357, -8
  %362 = shl i64 %313, %361
  %363 = add nsw i64 %362, %360
  %364 = shl nsw i64 -1, %361
  %365 = xor i64 %364, -1
  %366 = and i64 %298, %365
  %367 = shl nuw nsw i64 %366, 3
  %368 = add i64 %367, %363
  %369 = inttoptr i64 %368 to ptr
  %370 = load atomic i64, ptr %369 acquire, align 8
  %371 = icmp eq i64 %370, 0
  br i1 %371, label %372, label %985
372:
  %373 = load i64, ptr %300, align 8
  %374 = icmp slt i64 %240, 1
  br i1 %374, label %377, label %468
375:
  %376 = shl nuw nsw i64 %481, 1
  br label %377
377:
  %378 = phi i64 [ 0, %372 ], [ %376, %375 ]
  %379 = add i64 %241, 360
  %380 = inttoptr i64 %379 to ptr
  %381 = load i64, ptr %380, align 8
  %382 = and i64 %381, 8
  %383 = add nsw i64 %382, %381
  %384 = add nsw i64 %383, %335
  %385 = add i64 %241, 368
  %386 = inttoptr i64 %385 to ptr
  %387 = load i64, ptr %386, align 8
  %388 = icmp sgt i64 %384, %387
  br i1 %388, label %401, label %389
389:
  %390 = add i64 %241, 376
  %391 = inttoptr i64 %390 to ptr
  %392 = load i64, ptr %391, align 8
  %393 = add i64 %373, 128
  %394 = inttoptr i64 %393 to ptr
  %395 = load i64, ptr %394, align 8
  %396 = icmp eq i64 %392, %395
  %397 = icmp sgt i64 %334, 1023
  %398 = icmp sgt i64 %378, %383
  %399 = select i1 %396, i1 %398, i1 false
  %400 = select i1 %397, i1 true, i1 %399
  br i1 %400, label %403, label %431
401:
  %402 = icmp sgt i64 %334, 1023
  br i1 %402, label %403, label %432
403:
  %404 = add nsw i64 %334, 16
  %405 = add i64 %373, 512
  %406 = inttoptr i64 %405 to ptr
  %407 = load atomic i64, ptr %406 acquire, align 8
  %408 = add nsw i64 %407, %404
  %409 = add i64 %373, 88
  %410 = inttoptr i64 %409 to ptr
  %411 = load atomic i64, ptr %410 acquire, align 8
  %412 = shl i64 8, %411
  %413 = add nsw i64 %408, %412
  %414 = add i64 %373, 136
  %415 = inttoptr i64 %414 to ptr
  %416 = load i64, ptr %415, align 8
  %417 = icmp sgt i64 %413, %416
  br i1 %417, label %427, label %418
418:
  %419 = atomicrmw add ptr %406, i64 %404 acq_rel, align 8
  %420 = add nsw i64 %419, %404
  %421 = load atomic i64, ptr %410 acquire, align 8
  %422 = shl i64 8, %421
  %423 = add nsw i64 %420, %422
  %424 = load i64, ptr %415, align 8
  %425 = icmp sgt i64 %423, %424
  %426 = select i1 %425, i64 0, i64 %419
  br label %427
427:
  %428 = phi i64 [ %426, %418 ], [ 0, %403 ]
  %429 = and i64 %428, 8
  %430 = add nsw i64 %429, %428
  br label %483
431:
  br i1 %396, label %465, label %432
432:
  %433 = add i64 %373, 512
  %434 = inttoptr i64 %433 to ptr
  %435 = load atomic i64, ptr %434 acquire, align 8
  %436 = add nsw i64 %435, 4096
  %437 = add i64 %373, 88
  %438 = inttoptr i64 %437 to ptr
  %439 = load atomic i64, ptr %438 acquire, align 8
  %440 = shl i64 8, %439
  %441 = add nsw i64 %436, %440
  %442 = add i64 %373, 136
  %443 = inttoptr i64 %442 to ptr
  %444 = load i64, ptr %443, align 8
  %445 = icmp sgt i64 %441, %444
  br i1 %445, label %714, label %446
446:
  %447 = atomicrmw add ptr %434, i64 4096 acq_rel, align 8
  %448 = add nsw i64 %447, 4096
  %449 = load atomic i64, ptr %438 acquire, align 8
  %450 = shl i64 8, %449
  %451 = add nsw i64 %450, %448
  %452 = load i64, ptr %443, align 8
  %453 = icmp sgt i64 %451, %452
  %454 = icmp eq i64 %447, 0
  %455 = or i1 %454, %453
  br i1 %455, label %714, label %456
456:
  %457 = and i64 %447, 8
  %458 = add nsw i64 %457, %447
  store i64 %448, ptr %386, align 8
  %459 = add i64 %373, 128
  %460 = inttoptr i64 %459 to ptr
  %461 = load i64, ptr %460, align 8
  %462 = add i64 %241, 376
  %463 = inttoptr i64 %462 to ptr
  store i64 %461, ptr %463, align 8
  %464 = add nsw i64 %458, %335
  br label %465
465:
  %466 = phi i64 [ %464, %456 ], [ %384, %431 ]
  %467 = phi i64 [ %458, %456 ], [ %383, %431 ]
  store i64 %466, ptr %380, align 8
  br label %483
468:
  %469 = phi i64 [ %481, %468 ], [ 0, %372 ]
  %470 = phi i64 [ %471, %468 ], [ 0, %372 ]
  %471 = add nuw nsw i64 %470, 1
  %472 = add nuw i64 %470, %141
  %473 = shl i64 %472, 2
  %474 = add i64 %473, %54
  %475 = inttoptr i64 %474 to ptr
  %476 = load i32, ptr %475, align 4
  %477 = zext i32 %476 to i64
  %478 = and i64 %477, 3
  %479 = icmp eq i64 %478, 0
  %480 = tail call i64 @llvm.smax.i64(i64 %477, i64 %469)
  %481 = select i1 %479, i64 %480, i64 %469
  %482 = icmp eq i64 %240, %471
  br i1 %482, label %375, label %468
483:
  %484 = phi i64 [ %430, %427 ], [ %467, %465 ]
  %485 = icmp eq i64 %484, 0
  br i1 %485, label %714, label %486
486:
  %487 = add nsw i64 %484, %331
  br i1 %374, label %488, label %511
488:
  %489 = icmp eq i64 %240, 0
  br i1 %489, label %490, label %494
490:
  %491 = inttoptr i64 %487 to ptr
  store i32 1, ptr %491, align 4
  %492 = add i64 %487, 4
  %493 = inttoptr i64 %492 to ptr
  store i32 14, ptr %493, align 4
  br label %538
494:
  %495 = phi i64 [ 14, %488 ], [ %536, %511 ]
  %496 = inttoptr i64 %144 to ptr
  %497 = load i32, ptr %496, align 4
  %498 = icmp eq i32 %497, 3
  br i1 %498, label %501, label %499
499:
  %500 = shl i64 %240, 1
  br label %559
501:
  %502 = add i64 %144, -4
  %503 = add i64 %502, %332
  %504 = inttoptr i64 %503 to ptr
  %505 = load i32, ptr %504, align 4
  %506 = zext i32 %505 to i64
  %507 = shl i64 %240, 1
  %508 = and i64 %507, 4294967294
  %509 = or disjoint i64 %508, 1
  %510 = icmp eq i64 %509, %506
  br label %559
511:
  %512 = phi i64 [ %536, %511 ], [ 14, %486 ]
  %513 = phi i64 [ %514, %511 ], [ 0, %486 ]
  %514 = add nuw nsw i64 %513, 1
  %515 = add nuw i64 %513, %141
  %516 = shl i64 %515, 2
  %517 = add i64 %516, %54
  %518 = inttoptr i64 %517 to ptr
  %519 = load i32, ptr %518, align 4
  %520 = zext i32 %519 to i64
  %521 = and i32 %519, 1
  %522 = icmp ne i32 %521, 0
  %523 = and i64 %520, 255
  %524 = icmp eq i64 %523, 10
  %525 = or i1 %522, %524
  %526 = and i32 %519, 2
  %527 = icmp eq i32 %526, 0
  %528 = select i1 %527, i64 4, i64 255
  %529 = and i64 %528, %520
  %530 = select i1 %525, i64 1, i64 %529
  %531 = icmp eq i64 %530, %512
  %532 = icmp eq i64 %530, 14
  %533 = or i1 %531, %532
  %534 = icmp eq i64 %512, 14
  %535 = select i1 %534, i64 %530, i64 255
  %536 = select i1 %533, i64 %512, i64 %535
  %537 = icmp eq i64 %240, %514
  br i1 %537, label %494, label %511
538:
  %539 = add nsw i64 %487, 256
  %540 = inttoptr i64 %539 to ptr
  tail call void @llvm.prefetch.p0(ptr %540, i32 0, i32 3, i32 1)
  %541 = ashr i64 %484, 1
  %542 = load i64, ptr %353, align 8
  %543 = add i64 %542, %306
  %544 = inttoptr i64 %543 to ptr
  %545 = load i64, ptr %544, align 8
  %546 = load i64, ptr %342, align 8
  %547 = add nsw i64 %546, %344
  %548 = inttoptr i64 %547 to ptr
  %549 = load i64, ptr %548, align 8
  %550 = add nsw i64 %549, 1
  %551 = shl nsw i64 %550, 1
  %552 = add nsw i64 %545, -8
  %553 = shl nuw i64 1, %552
  %554 = icmp sgt i64 %551, %553
  br i1 %554, label %583, label %676
555:
  %556 = icmp sgt i64 %240, -2
  br i1 %556, label %557, label %714
557:
  %558 = add i64 %240, 1
  br label %707
559:
  %560 = phi i64 [ %500, %499 ], [ %507, %501 ]
  %561 = phi i1 [ false, %499 ], [ %510, %501 ]
  %562 = icmp eq i64 %495, 1
  %563 = select i1 %561, i1 %562, i1 false
  %564 = zext i1 %563 to i64
  %565 = or disjoint i64 %560, %564
  %566 = trunc i64 %565 to i32
  %567 = inttoptr i64 %487 to ptr
  store i32 %566, ptr %567, align 4
  %568 = trunc nuw nsw i64 %495 to i32
  %569 = add i64 %487, 4
  %570 = inttoptr i64 %569 to ptr
  store i32 %568, ptr %570, align 4
  br i1 %374, label %538, label %571
571:
  %572 = add nsw i64 %487, 8
  br label %573
573:
  %574 = phi i64 [ 0, %571 ], [ %575, %573 ]
  %575 = add nuw nsw i64 %574, 1
  %576 = shl i64 %574, 2
  %577 = add i64 %576, %144
  %578 = inttoptr i64 %577 to ptr
  %579 = load i32, ptr %578, align 4
  %580 = add i64 %572, %576
  %581 = inttoptr i64 %580 to ptr
  store i32 %579, ptr %581, align 4
  %582 = icmp eq i64 %240, %575
  br i1 %582, label %538, label %573
583:
  %584 = shl i64 16, %545
  %585 = add i64 %331, 136
  %586 = inttoptr i64 %585 to ptr
  %587 = load i64, ptr %586, align 8
  %588 = icmp sgt i64 %584, %587
  br i1 %588, label %555, label %589
589:
  %590 = load i64, ptr %359, align 8
  %591 = shl i64 %313, %552
  %592 = add nsw i64 %590, %591
  %593 = icmp eq i64 %552, 63
  %594 = select i1 %593, i64 0, i64 %553
  %595 = icmp sgt i64 %594, 0
  br i1 %595, label %596, label %617
596:
  %597 = add nsw i64 %545, -7
  %598 = shl i64 %313, %597
  %599 = shl nsw i64 -1, %597
  %600 = xor i64 %599, -1
  br label %640
601:
  %602 = load i64, ptr %359, align 8
  %603 = add nsw i64 %602, %598
  %604 = lshr i64 %646, 32
  %605 = and i64 %604, %600
  %606 = shl nuw nsw i64 %605, 3
  %607 = add i64 %603, %606
  %608 = inttoptr i64 %607 to ptr
  %609 = load i64, ptr %608, align 8
  %610 = icmp eq i64 %609, 0
  br i1 %610, label %657, label %648
611:
  %612 = icmp eq i64 %642, %594
  br i1 %612, label %613, label %640
613:
  %614 = load i64, ptr %353, align 8
  %615 = add i64 %614, %306
  %616 = inttoptr i64 %615 to ptr
  br label %617
617:
  %618 = phi ptr [ %616, %613 ], [ %544, %589 ]
  %619 = atomicrmw add ptr %618, i64 1 acq_rel, align 8
  %620 = add nsw i64 %545, 1
  br label %659
621:
  %622 = add i64 %331, 88
  %623 = inttoptr i64 %622 to ptr
  store atomic i64 %674, ptr %623 release, align 8
  %624 = icmp sgt i64 %669, %545
  %625 = icmp sgt i64 %545, 12
  %626 = and i1 %625, %624
  br i1 %626, label %627, label %676
627:
  %628 = load i64, ptr %359, align 8
  %629 = shl i64 2048, %552
  %630 = add nsw i64 %628, %629
  %631 = add i64 %331, 152
  %632 = inttoptr i64 %631 to ptr
  %633 = load i64, ptr %632, align 8
  %634 = shl i64 8, %545
  %635 = add i64 %331, 160
  %636 = inttoptr i64 %635 to ptr
  %637 = load i64, ptr %636, align 8
  %638 = inttoptr i64 %633 to ptr
  %639 = tail call i64 %638(i64 %630, i64 %634, i64 %637)
  br label %676
640:
  %641 = phi i64 [ 0, %596 ], [ %642, %611 ]
  %642 = add nuw nsw i64 %641, 1
  %643 = shl i64 %641, 3
  %644 = add i64 %592, %643
  %645 = inttoptr i64 %644 to ptr
  %646 = load i64, ptr %645, align 8
  %647 = icmp eq i64 %646, 0
  br i1 %647, label %611, label %601
648:
  %649 = phi i64 [ %651, %648 ], [ %605, %601 ]
  %650 = add nuw nsw i64 %649, 1
  %651 = and i64 %650, %600
  %652 = shl i64 %651, 3
  %653 = add i64 %652, %603
  %654 = inttoptr i64 %653 to ptr
  %655 = load i64, ptr %654, align 8
  %656 = icmp eq i64 %655, 0
  br i1 %656, label %657, label %648
657:
  %658 = phi ptr [ %608, %601 ], [ %654, %648 ]
  store atomic i64 %646, ptr %658 release, align 8
  br label %611
659:
  %660 = phi i64 [ %620, %617 ], [ %674, %659 ]
  %661 = phi i64 [ %620, %617 ], [ %669, %659 ]
  %662 = phi i64 [ 0, %617 ], [ %663, %659 ]
  %663 = add nuw nsw i64 %662, 1
  %664 = shl i64 %662, 3
  %665 = load i64, ptr %353, align 8
  %666 = add i64 %665, %664
  %667 = inttoptr i64 %666 to ptr
  %668 = load atomic i64, ptr %667 acquire, align 8
  %669 = tail call i64 @llvm.smin.i64(i64 %668, i64 %661)
  %670 = load i64, ptr %353, align 8
  %671 = add i64 %670, %664
  %672 = inttoptr i64 %671 to ptr
  %673 = load atomic i64, ptr %672 acquire, align 8
  %674 = tail call i64 @llvm.smax.i64(i64 %673, i64 %660)
  %675 = icmp eq i64 %663, 256
  br i1 %675, label %621, label %659
676:
  %677 = phi i64 [ %545, %538 ], [ %620, %627 ], [ %620, %621 ]
  %678 = load i64, ptr %342, align 8
  %679 = add nsw i64 %678, %344
  %680 = inttoptr i64 %679 to ptr
  store i64 %550, ptr %680, align 8
  %681 = load i64, ptr %359, align 8
  %682 = add nsw i64 %677, -8
  %683 = shl i64 %313, %682
  %684 = add nsw i64 %681, %683
  %685 = shl nuw i64 %298, 32
  %686 = or i64 %541, %685
  %687 = shl nsw i64 -1, %682
  %688 = xor i64 %687, -1
  %689 = lshr i64 %686, 32
  %690 = and i64 %689, %688
  %691 = shl nuw nsw i64 %690, 3
  %692 = add i64 %684, %691
  %693 = inttoptr i64 %692 to ptr
  %694 = load i64, ptr %693, align 8
  %695 = icmp eq i64 %694, 0
  br i1 %695, label %705, label %696
696:
  %697 = phi i64 [ %699, %696 ], [ %690, %676 ]
  %698 = add nuw nsw i64 %697, 1
  %699 = and i64 %698, %688
  %700 = shl i64 %699, 3
  %701 = add i64 %700, %684
  %702 = inttoptr i64 %701 to ptr
  %703 = load i64, ptr %702, align 8
  %704 = icmp eq i64 %703, 0
  br i1 %704, label %705, label %696
705:
  %706 = phi ptr [ %693, %676 ], [ %702, %696 ]
  store atomic i64 %686, ptr %706 release, align 8
  br label %714
707:
  %708 = phi i64 [ %709, %707 ], [ 0, %557 ]
  %709 = add nuw i64 %708, 1
  %710 = shl i64 %708, 2
  %711 = add i64 %710, %487
  %712 = inttoptr i64 %711 to ptr
  store i32 0, ptr %712, align 4
  %713 = icmp eq i64 %708, %558
  br i1 %713, label %714, label %707
714:
  %715 = phi i64 [ 0, %483 ], [ %541, %705 ], [ 0, %432 ], [ %991, %1037 ], [ 0, %446 ], [ 0, %555 ], [ 0, %707 ]
  %716 = add i64 %331, 112
  %717 = inttoptr i64 %716 to ptr
  %718 = load i64, ptr %717, align 8
  %719 = inttoptr i64 %718 to ptr
  %720 = tail call i64 %719(i64 %346)
  br label %973
721:
  %722 = add i64 %331, 512
  %723 = inttoptr i64 %722 to ptr
  %724 = load i64, ptr %723, align 8
  %725 = and i64 %724, 8
  %726 = add nsw i64 %725, %724
  %727 = add nsw i64 %726, %335
  %728 = add i64 %331, 88
  %729 = inttoptr i64 %728 to ptr
  %730 = load atomic i64, ptr %729 acquire, align 8
  %731 = shl i64 8, %730
  %732 = add nsw i64 %727, %731
  %733 = add i64 %331, 136
  %734 = inttoptr i64 %733 to ptr
  %735 = load i64, ptr %734, align 8
  %736 = icmp sgt i64 %732, %735
  br i1 %736, label %976, label %737
737:
  %738 = add nsw i64 %726, %331
  %739 = icmp slt i64 %240, 1
  br i1 %739, label %740, label %763
740:
  %741 = icmp eq i64 %240, 0
  br i1 %741, label %742, label %746
742:
  %743 = inttoptr i64 %738 to ptr
  store i32 1, ptr %743, align 4
  %744 = add i64 %738, 4
  %745 = inttoptr i64 %744 to ptr
  store i32 14, ptr %745, align 4
  br label %790
746:
  %747 = phi i64 [ 14, %740 ], [ %788, %763 ]
  %748 = inttoptr i64 %144 to ptr
  %749 = load i32, ptr %748, align 4
  %750 = icmp eq i32 %749, 3
  br i1 %750, label %753, label %751
751:
  %752 = shl i64 %240, 1
  br label %819
753:
  %754 = add i64 %144, -4
  %755 = add i64 %754, %332
  %756 = inttoptr i64 %755 to ptr
  %757 = load i32, ptr %756, align 4
  %758 = zext i32 %757 to i64
  %759 = shl i64 %240, 1
  %760 = and i64 %759, 4294967294
  %761 = or disjoint i64 %760, 1
  %762 = icmp eq i64 %761, %758
  br label %819
763:
  %764 = phi i64 [ %788, %763 ], [ 14, %737 ]
  %765 = phi i64 [ %766, %763 ], [ 0, %737 ]
  %766 = add nuw nsw i64 %765, 1
  %767 = add nuw i64 %765, %141
  %768 = shl i64 %767, 2
  %769 = add i64 %768, %54
  %770 = inttoptr i64 %769 to ptr
  %771 = load i32, ptr %770, align 4
  %772 = zext i32 %771 to i64
  %773 = and i32 %771, 1
  %774 = icmp ne i32 %773, 0
  %775 = and i64 %772, 255
  %776 = icmp eq i64 %775, 10
  %777 = or i1 %774, %776
  %778 = and i32 %771, 2
  %779 = icmp eq i32 %778, 0
  %780 = select i1 %779, i64 4, i64 255
  %781 = and i64 %780, %772
  %782 = select i1 %777, i64 1, i64 %781
  %783 = icmp eq i64 %782, %764
  %784 = icmp eq i64 %782, 14
  %785 = or i1 %783, %784
  %786 = icmp eq i64 %764, 14
  %787 = select i1 %786, i64 %782, i64 255
  %788 = select i1 %785, i64 %764, i64 %787
  %789 = icmp eq i64 %240, %766
  br i1 %789, label %746, label %763
790:
  %791 = add nsw i64 %738, 256
  %792 = inttoptr i64 %791 to ptr
  tail call void @llvm.prefetch.p0(ptr %792, i32 0, i32 3, i32 1)
  %793 = ashr i64 %726, 1
  %794 = add i64 %331, 120
  %795 = inttoptr i64 %794 to ptr
  %796 = load i64, ptr %795, align 8
  %797 = add i64 %796, %306
  %798 = inttoptr i64 %797 to ptr
  %799 = load i64, ptr %798, align 8
  %800 = add i64 %331, 96
  %801 = inttoptr i64 %800 to ptr
  %802 = load i64, ptr %801, align 8
  %803 = shl nuw nsw i64 %305, 7
  %804 = add nsw i64 %802, %803
  %805 = inttoptr i64 %804 to ptr
  %806 = load i64, ptr %805, align 8
  %807 = add nsw i64 %806, 1
  %808 = shl nsw i64 %807, 1
  %809 = add nsw i64 %799, -8
  %810 = shl nuw i64 1, %809
  %811 = icmp sgt i64 %808, %810
  br i1 %811, label %843, label %812
812:
  %813 = add i64 %331, 80
  %814 = inttoptr i64 %813 to ptr
  br label %934
815:
  %816 = icmp sgt i64 %240, -2
  br i1 %816, label %817, label %1039
817:
  %818 = add i64 %240, 1
  br label %966
819:
  %820 = phi i64 [ %752, %751 ], [ %759, %753 ]
  %821 = phi i1 [ false, %751 ], [ %762, %753 ]
  %822 = icmp eq i64 %747, 1
  %823 = select i1 %821, i1 %822, i1 false
  %824 = zext i1 %823 to i64
  %825 = or disjoint i64 %820, %824
  %826 = trunc i64 %825 to i32
  %827 = inttoptr i64 %738 to ptr
  store i32 %826, ptr %827, align 4
  %828 = trunc nuw nsw i64 %747 to i32
  %829 = add i64 %738, 4
  %830 = inttoptr i64 %829 to ptr
  store i32 %828, ptr %830, align 4
  br i1 %739, label %790, label %831
831:
  %832 = add nsw i64 %738, 8
  br label %833
833:
  %834 = phi i64 [ 0, %831 ], [ %835, %833 ]
  %835 = add nuw nsw i64 %834, 1
  %836 = shl i64 %834, 2
  %837 = add i64 %836, %144
  %838 = inttoptr i64 %837 to ptr
  %839 = load i32, ptr %838, align 4
  %840 = add i64 %832, %836
  %841 = inttoptr i64 %840 to ptr
  store i32 %839, ptr %841, align 4
  %842 = icmp eq i64 %240, %835
  br i1 %842, label %790, label %833
843:
  %844 = shl i64 16, %799
  %845 = load i64, ptr %734, align 8
  %846 = icmp sgt i64 %844, %845
  br i1 %846, label %815, label %847
847:
  %848 = add i64 %331, 80
  %849 = inttoptr i64 %848 to ptr
  %850 = load i64, ptr %849, align 8
  %851 = shl i64 %313, %809
  %852 = add nsw i64 %850, %851
  %853 = icmp eq i64 %809, 63
  %854 = select i1 %853, i64 0, i64 %810
  %855 = icmp sgt i64 %854, 0
  br i1 %855, label %856, label %877
856:
  %857 = add nsw i64 %799, -7
  %858 = shl i64 %313, %857
  %859 = shl nsw i64 -1, %857
  %860 = xor i64 %859, -1
  br label %898
861:
  %862 = load i64, ptr %849, align 8
  %863 = add nsw i64 %862, %858
  %864 = lshr i64 %904, 32
  %865 = and i64 %864, %860
  %866 = shl nuw nsw i64 %865, 3
  %867 = add i64 %863, %866
  %868 = inttoptr i64 %867 to ptr
  %869 = load i64, ptr %868, align 8
  %870 = icmp eq i64 %869, 0
  br i1 %870, label %915, label %906
871:
  %872 = icmp eq i64 %900, %854
  br i1 %872, label %873, label %898
873:
  %874 = load i64, ptr %795, align 8
  %875 = add i64 %874, %306
  %876 = inttoptr i64 %875 to ptr
  br label %877
877:
  %878 = phi ptr [ %876, %873 ], [ %798, %847 ]
  %879 = atomicrmw add ptr %878, i64 1 acq_rel, align 8
  %880 = add nsw i64 %799, 1
  br label %917
881:
  store atomic i64 %932, ptr %729 release, align 8
  %882 = icmp sgt i64 %927, %799
  %883 = icmp sgt i64 %799, 12
  %884 = and i1 %883, %882
  br i1 %884, label %885, label %934
885:
  %886 = load i64, ptr %849, align 8
  %887 = shl i64 2048, %809
  %888 = add nsw i64 %886, %887
  %889 = add i64 %331, 152
  %890 = inttoptr i64 %889 to ptr
  %891 = load i64, ptr %890, align 8
  %892 = shl i64 8, %799
  %893 = add i64 %331, 160
  %894 = inttoptr i64 %893 to ptr
  %895 = load i64, ptr %894, align 8
  %896 = inttoptr i64 %891 to ptr
  %897 = tail call i64 %896(i64 %888, i64 %892, i64 %895)
  br label %934
898:
  %899 = phi i64 [ 0, %856 ], [ %900, %871 ]
  %900 = add nuw nsw i64 %899, 1
  %901 = shl i64 %899, 3
  %902 = add i64 %852, %901
  %903 = inttoptr i64 %902 to ptr
  %904 = load i64, ptr %903, align 8
  %905 = icmp eq i64 %904, 0
  br i1 %905, label %871, label %861
906:
  %907 = phi i64 [ %909, %906 ], [ %865, %861 ]
  %908 = add nuw nsw i64 %907, 1
  %909 = and i64 %908, %860
  %910 = shl i64 %909, 3
  %911 = add i64 %910, %863
  %912 = inttoptr i64 %911 to ptr
  %913 = load i64, ptr %912, align 8
  %914 = icmp eq i64 %913, 0
  br i1 %914, label %915, label %906
915:
  %916 = phi ptr [ %868, %861 ], [ %912, %906 ]
  store atomic i64 %904, ptr %916 release, align 8
  br label %871
917:
  %918 = phi i64 [ %880, %877 ], [ %927, %917 ]
  %919 = phi i64 [ %880, %877 ], [ %932, %917 ]
  %920 = phi i64 [ 0, %877 ], [ %921, %917 ]
  %921 = add nuw nsw i64 %920, 1
  %922 = shl i64 %920, 3
  %923 = load i64, ptr %795, align 8
  %924 = add i64 %923, %922
  %925 = inttoptr i64 %924 to ptr
  %926 = load atomic i64, ptr %925 acquire, align 8
  %927 = tail call i64 @llvm.smin.i64(i64 %926, i64 %918)
  %928 = load i64, ptr %795, align 8
  %929 = add i64 %928, %922
  %930 = inttoptr i64 %929 to ptr
  %931 = load atomic i64, ptr %930 acquire, align 8
  %932 = tail call i64 @llvm.smax.i64(i64 %931, i64 %919)
  %933 = icmp eq i64 %921, 256
  br i1 %933, label %881, label %917
934:
  %935 = phi ptr [ %814, %812 ], [ %849, %881 ], [ %849, %885 ]
  %936 = phi i64 [ %799, %812 ], [ %880, %881 ], [ %880, %885 ]
  %937 = load i64, ptr %801, align 8
  %938 = add nsw i64 %937, %803
  %939 = inttoptr i64 %938 to ptr
  store i64 %807, ptr %939, align 8
  %940 = load i64, ptr %935, align 8
  %941 = add nsw i64 %936, -8
  %942 = shl i64 %313, %941
  %943 = add nsw i64 %940, %942
  %944 = shl nuw i64 %298, 32
  %945 = or i64 %793, %944
  %946 = shl nsw i64 -1, %941
  %947 = xor i64 %946, -1
  %948 = lshr i64 %945, 32
  %949 = and i64 %948, %947
  %950 = shl nuw nsw i64 %949, 3
  %951 = add i64 %943, %950
  %952 = inttoptr i64 %951 to ptr
  %953 = load i64, ptr %952, align 8
  %954 = icmp eq i64 %953, 0
  br i1 %954, label %964, label %955
955:
  %956 = phi i64 [ %958, %955 ], [ %949, %934 ]
  %957 = add nuw nsw i64 %956, 1
  %958 = and i64 %957, %947
  %959 = shl i64 %958, 3
  %960 = add i64 %959, %943
  %961 = inttoptr i64 %960 to ptr
  %962 = load i64, ptr %961, align 8
  %963 = icmp eq i64 %962, 0
  br i1 %963, label %964, label %955
964:
  %965 = phi ptr [ %952, %934 ], [ %961, %955 ]
  store atomic i64 %945, ptr %965 release, align 8
  br label %1039
966:
  %967 = phi i64 [ %968, %966 ], [ 0, %817 ]
  %968 = add nuw i64 %967, 1
  %969 = shl i64 %967, 2
  %970 = add i64 %969, %738
  %971 = inttoptr i64 %970 to ptr
  store i32 0, ptr %971, align 4
  %972 = icmp eq i64 %967, %818
  br i1 %972, label %1039, label %966
973:
  %974 = phi i64 [ %715, %714 ], [ %1040, %1039 ]
  %975 = icmp eq i64 %974, 0
  br i1 %975, label %976, label %1095
976:
  %977 = add i64 %331, 144
  %978 = inttoptr i64 %977 to ptr
  store i64 1, ptr %978, align 8
  %979 = add i64 %331, 64
  %980 = inttoptr i64 %979 to ptr
  store i64 1, ptr %980, align 8
  %981 = add i64 %331, 72
  %982 = inttoptr i64 %981 to ptr
  %983 = load i64, ptr %982, align 8
  %984 = inttoptr i64 %983 to ptr
  store i64 1, ptr %984, align 8
  store i64 2, ptr %327, align 8
  br label %1095
985:
  %986 = phi i64 [ %1005, %999 ], [ %370, %340 ]
  %987 = phi i64 [ %1001, %999 ], [ %366, %340 ]
  %988 = lshr i64 %986, 32
  %989 = icmp eq i64 %988, %298
  br i1 %989, label %990, label %999
990:
  %991 = and i64 %986, 4294967295
  %992 = shl nuw nsw i64 %991, 1
  %993 = add nsw i64 %992, %331
  %994 = inttoptr i64 %993 to ptr
  %995 = load i32, ptr %994, align 4
  %996 = lshr i32 %995, 1
  %997 = zext nneg i32 %996 to i64
  %998 = icmp eq i64 %240, %997
  br i1 %998, label %1007, label %999
999:
  %1000 = add nuw nsw i64 %987, 1
  %1001 = and i64 %1000, %365
  %1002 = shl i64 %1001, 3
  %1003 = add i64 %1002, %363
  %1004 = inttoptr i64 %1003 to ptr
  %1005 = load atomic i64, ptr %1004 acquire, align 8
  %1006 = icmp eq i64 %1005, 0
  br i1 %1006, label %372, label %985
1007:
  %1008 = and i64 %986, 7
  %1009 = icmp eq i64 %1008, 4
  br i1 %1009, label %1010, label %1015
1010:
  %1011 = add i64 %993, 4
  %1012 = inttoptr i64 %1011 to ptr
  %1013 = load i32, ptr %1012, align 4
  %1014 = icmp eq i32 %1013, 0
  br i1 %1014, label %1015, label %999
1015:
  %1016 = add nsw i64 %993, 8
  br label %1017
1017:
  %1018 = phi i64 [ 0, %1015 ], [ %1035, %1034 ]
  %1019 = shl nsw i64 %1018, 2
  %1020 = add nsw i64 %1016, %1019
  %1021 = add nsw i64 %1019, %144
  %1022 = inttoptr i64 %1020 to ptr
  %1023 = load <8 x i32>, ptr %1022, align 4
  %1024 = inttoptr i64 %1021 to ptr
  %1025 = load <8 x i32>, ptr %1024, align 4
  %1026 = icmp ne <8 x i32> %1023, %1025
  %1027 = bitcast <8 x i1> %1026 to i8
  %1028 = icmp eq i8 %1027, 0
  br i1 %1028, label %1034, label %1029
1029:
  %1030 = tail call i8 @llvm.cttz.i8(i8 %1027, i1 true)
  %1031 = zext nneg i8 %1030 to i64
  %1032 = or disjoint i64 %1018, %1031
  %1033 = icmp slt i64 %1032, %240
  br i1 %1033, label %999, label %1037
1034:
  %1035 = add nuw nsw i64 %1018, 8
  %1036 = icmp slt i64 %1035, %240
  br i1 %1036, label %1017, label %1037
1037:
  %1038 = icmp eq i64 %991, 0
  br i1 %1038, label %372, label %714
1039:
  %1040 = phi i64 [ %793, %964 ], [ 0, %815 ], [ 0, %966 ]
  store atomic i64 %727, ptr %723 release, align 8
  br label %973
1041:
  %1042 = phi i64 [ %1061, %1055 ], [ %323, %291 ]
  %1043 = phi i64 [ %1057, %1055 ], [ %319, %291 ]
  %1044 = lshr i64 %1042, 32
  %1045 = icmp eq i64 %1044, %298
  br i1 %1045, label %1046, label %1055
1046:
  %1047 = and i64 %1042, 4294967295
  %1048 = shl nuw nsw i64 %1047, 1
  %1049 = add nsw i64 %1048, %301
  %1050 = inttoptr i64 %1049 to ptr
  %1051 = load i32, ptr %1050, align 4
  %1052 = lshr i32 %1051, 1
  %1053 = zext nneg i32 %1052 to i64
  %1054 = icmp eq i64 %240, %1053
  br i1 %1054, label %1063, label %1055
1055:
  %1056 = add nuw nsw i64 %1043, 1
  %1057 = and i64 %1056, %318
  %1058 = shl i64 %1057, 3
  %1059 = add i64 %1058, %316
  %1060 = inttoptr i64 %1059 to ptr
  %1061 = load atomic i64, ptr %1060 acquire, align 8
  %1062 = icmp eq i64 %1061, 0
  br i1 %1062, label %325, label %1041
1063:
  %1064 = and i64 %1042, 7
  %1065 = icmp eq i64 %1064, 4
  br i1 %1065, label %1066, label %1071
1066:
  %1067 = add i64 %1049, 4
  %1068 = inttoptr i64 %1067 to ptr
  %1069 = load i32, ptr %1068, align 4
  %1070 = icmp eq i32 %1069, 0
  br i1 %1070, label %1071, label %1055
1071:
  %1072 = add nsw i64 %1049, 8
  br label %1073
1073:
  %1074 = phi i64 [ 0, %1071 ], [ %1091, %1090 ]
  %1075 = shl nsw i64 %1074, 2
  %1076 = add nsw i64 %1072, %1075
  %1077 = add nsw i64 %1075, %144
  %1078 = inttoptr i64 %1076 to ptr
  %1079 = load <8 x i32>, ptr %1078, align 4
  %1080 = inttoptr i64 %1077 to ptr
  %1081 = load <8 x i32>, ptr %1080, align 4
  %1082 = icmp ne <8 x i32> %1079, %1081
  %1083 = bitcast <8 x i1> %1082 to i8
  %1084 = icmp eq i8 %1083, 0
  br i1 %1084, label %1090, label %1085
1085:
  %1086 = tail call i8 @llvm.cttz.i8(i8 %1083, i1 true)
  %1087 = zext nneg i8 %1086 to i64
  %1088 = or disjoint i64 %1074, %1087
  %1089 = icmp slt i64 %1088, %240
  br i1 %1089, label %1055, label %1093
1090:
  %1091 = add nuw nsw i64 %1074, 8
  %1092 = icmp slt i64 %1091, %240
  br i1 %1092, label %1073, label %1093
1093:
  %1094 = icmp eq i64 %1047, 0
  br i1 %1094, label %325, label %1095
1095:
  %1096 = phi i64 [ %1047, %1093 ], [ 0, %325 ], [ 0, %976 ], [ %974, %973 ]
  %1097 = add nsw i64 %240, %141
  %1098 = icmp slt i64 %1097, %127
  %1099 = select i1 %145, i1 %1098, i1 false
  br i1 %1099, label %1100, label %212
1100:
  %1101 = load i64, ptr %138, align 8
  %1102 = shl nsw i64 %142, 1
  %1103 = trunc i64 %1096 to i32
  %1104 = add i64 %1102, 4
  %1105 = add i64 %1104, %1101
  %1106 = inttoptr i64 %1105 to ptr
  store i32 %1103, ptr %1106, align 4
  br label %212
1107:
  %1108 = add i32 %128, 1
  %1109 = icmp samesign ugt i64 %140, 11
  br i1 %1109, label %126, label %1159
1110:
  %1111 = load i64, ptr %41, align 8
  %1112 = add i64 %1111, 144
  %1113 = inttoptr i64 %1112 to ptr
  store i64 1, ptr %1113, align 8
  %1114 = add i64 %1111, 64
  %1115 = inttoptr i64 %1114 to ptr
  store i64 1, ptr %1115, align 8
  %1116 = add i64 %1111, 72
  %1117 = inttoptr i64 %1116 to ptr
  %1118 = load i64, ptr %1117, align 8
  %1119 = inttoptr i64 %1118 to ptr
  store i64 1, ptr %1119, align 8
  store i64 2, ptr %25, align 8
  br label %3101
1120:
  %1121 = load i64, ptr %49, align 8
  %1122 = add nsw i64 %1121, %59
  %1123 = load i64, ptr %29, align 8
  %1124 = sub i64 %1122, %1123
  %1125 = trunc i64 %2023 to i32
  %1126 = inttoptr i64 %1124 to ptr
  store i32 %1125, ptr %1126, align 4
  %1127 = load i64, ptr %39, align 8
  %1128 = add nsw i64 %1127, %2023
  %1129 = load i64, ptr %29, align 8
  %1130 = sub i64 %1128, %1129
  %1131 = inttoptr i64 %1130 to ptr
  store i32 %58, ptr %1131, align 4
  br label %3101
1132:
  %1133 = shl nuw nsw i64 %76, 2
  %1134 = add nsw i64 %1133, %54
  store i64 %1134, ptr %31, align 8
  %1135 = and i64 %59, 7
  %1136 = icmp eq i64 %1135, 4
  br i1 %1136, label %1149, label %80
1137:
  %1138 = phi i64 [ %1140, %1137 ], [ %78, %68 ]
  %1139 = phi i64 [ %1141, %1137 ], [ 0, %68 ]
  %1140 = add nsw i64 %1138, -1
  %1141 = add nuw nsw i64 %1139, 8
  %1142 = shl nsw i64 %1139, 2
  %1143 = add nsw i64 %72, %1142
  %1144 = add nsw i64 %1142, %54
  %1145 = inttoptr i64 %1143 to ptr
  %1146 = load <8 x i32>, ptr %1145, align 4
  %1147 = inttoptr i64 %1144 to ptr
  store <8 x i32> %1146, ptr %1147, align 4
  %1148 = icmp samesign ugt i64 %1138, 1
  br i1 %1148, label %1137, label %1132
1149:
  %1150 = load i64, ptr %41, align 8
  %1151 = or disjoint i64 %70, 4
  %1152 = add i64 %1151, %1150
  %1153 = inttoptr i64 %1152 to ptr
  %1154 = load i32, ptr %1153, align 4
  br label %80
1155:
  %1156 = phi i64 [ %125, %123 ], [ %87, %80 ]
  %1157 = ashr i64 %1156, 2
  %1158 = icmp sgt i64 %1157, 12
  br i1 %1158, label %126, label %1159
1159:
  %1160 = phi i64 [ %1157, %1155 ], [ 0, %134 ], [ %218, %1107 ]
  %1161 = phi i32 [ 0, %1155 ], [ %135, %134 ], [ %1108, %1107 ]
  %1162 = shl i32 %1161, 1
  %1163 = or disjoint i32 %1162, 1
  %1164 = shl nsw i64 %1160, 2
  %1165 = add i64 %1164, %54
  %1166 = inttoptr i64 %1165 to ptr
  store i32 %1163, ptr %1166, align 4
  store i64 %54, ptr %31, align 8
  %1167 = add nsw i64 %1160, 1
  %1168 = load i64, ptr %7, align 8
  %1169 = shl i64 %1167, 32
  %1170 = xor i64 %1169, -7046029254386353131
  %1171 = icmp sgt i64 %1160, 2
  br i1 %1171, label %1172, label %1195
1172:
  %1173 = add i64 %54, 8
  br label %1174
1174:
  %1175 = phi i64 [ %1191, %1174 ], [ %1170, %1172 ]
  %1176 = phi i64 [ %1192, %1174 ], [ 0, %1172 ]
  %1177 = shl i64 %1176, 2
  %1178 = add i64 %1177, %54
  %1179 = inttoptr i64 %1178 to ptr
  %1180 = load i64, ptr %1179, align 4
  %1181 = xor i64 %1180, -6884282663029611473
  %1182 = add i64 %1173, %1177
  %1183 = inttoptr i64 %1182 to ptr
  %1184 = load i64, ptr %1183, align 4
  %1185 = xor i64 %1184, %1175
  %1186 = zext i64 %1181 to i128
  %1187 = zext i64 %1185 to i128
  %1188 = mul nuw i128 %1187, %1186
  %1189 = lshr i128 %1188, 64
  %1190 = xor i128 %1189, %1188
  %1191 = trunc i128 %1190 to i64
  %1192 = add nuw nsw i64 %1176, 4
  %1193 = add nuw nsw i64 %1176, 7
  %1194 = icmp sgt i64 %1193, %1160
  br i1 %1194, label %1195, label %1174
1195:
  %1196 = phi i64 [ %1170, %1159 ], [ %1191, %1174 ]
  %1197 = phi i64 [ 0, %1159 ], [ %1192, %1174 ]
  %1198 = icmp sgt i64 %1197, %1160
  br i1 %1198, label %1215, label %1199
1199:
  %1200 = phi i64 [ %1212, %1199 ], [ %1196, %1195 ]
  %1201 = phi i64 [ %1213, %1199 ], [ %1197, %1195 ]
  %1202 = shl i64 %1201, 2
  %1203 = add i64 %1202, %54
  %1204 = inttoptr i64 %1203 to ptr
  %1205 = load i32, ptr %1204, align 4
  %1206 = zext i32 %1205 to i64
  %1207 = xor i64 %1200, %1206
  %1208 = zext i64 %1207 to i128
  %1209 = mul nuw i128 %1208, 15485907386658061715
  %1210 = lshr i128 %1209, 64
  %1211 = xor i128 %1210, %1209
  %1212 = trunc i128 %1211 to i64
  %1213 = add nuw i64 %1201, 1
  %1214 = icmp eq i64 %1201, %1160
  br i1 %1214, label %1215, label %1199
1215:
  %1216 = phi i64 [ %1196, %1195 ], [ %1212, %1199 ]
  %1217 = zext i64 %1216 to i128
  %1218 = mul nuw i128 %1217, 15485907386658061715
  %1219 = lshr i128 %1218, 64
  %1220 = xor i128 %1219, %1218
  %1221 = trunc i128 %1220 to i64
  %1222 = and i64 %1221, 4294967295
  %1223 = add i64 %1168, 32
  %1224 = inttoptr i64 %1223 to ptr
  %1225 = load i64, ptr %1224, align 8
  %1226 = add i64 %1225, 120
  %1227 = inttoptr i64 %1226 to ptr
  %1228 = load i64, ptr %1227, align 8
  %1229 = lshr i64 %1222, 24
  %1230 = shl nuw nsw i64 %1229, 3
  %1231 = add i64 %1230, %1228
  %1232 = inttoptr i64 %1231 to ptr
  %1233 = load atomic i64, ptr %1232 acquire, align 8
  %1234 = add i64 %1225, 80
  %1235 = inttoptr i64 %1234 to ptr
  %1236 = load i64, ptr %1235, align 8
  %1237 = or disjoint i64 %1230, 2048
  %1238 = add nsw i64 %1233, -8
  %1239 = shl i64 %1237, %1238
  %1240 = add nsw i64 %1239, %1236
  %1241 = shl nsw i64 -1, %1238
  %1242 = xor i64 %1241, -1
  %1243 = and i64 %1222, %1242
  %1244 = shl nuw nsw i64 %1243, 3
  %1245 = add i64 %1240, %1244
  %1246 = inttoptr i64 %1245 to ptr
  %1247 = load atomic i64, ptr %1246 acquire, align 8
  %1248 = icmp eq i64 %1247, 0
  br i1 %1248, label %1249, label %1968
1249:
  %1250 = add i64 %1168, 40
  %1251 = inttoptr i64 %1250 to ptr
  %1252 = load i64, ptr %1251, align 8
  %1253 = icmp eq i64 %1252, 0
  br i1 %1253, label %1254, label %2022
1254:
  %1255 = load i64, ptr %1224, align 8
  %1256 = shl nsw i64 %1167, 2
  %1257 = add nsw i64 %1256, 7
  %1258 = and i64 %1257, -8
  %1259 = add nsw i64 %1258, 8
  %1260 = add i64 %1255, 416
  %1261 = inttoptr i64 %1260 to ptr
  %1262 = load i64, ptr %1261, align 8
  %1263 = icmp eq i64 %1262, 0
  br i1 %1263, label %1647, label %1264
1264:
  %1265 = add i64 %1255, 96
  %1266 = inttoptr i64 %1265 to ptr
  %1267 = load i64, ptr %1266, align 8
  %1268 = shl nuw nsw i64 %1229, 7
  %1269 = or disjoint i64 %1268, 8
  %1270 = add i64 %1267, %1269
  %1271 = add i64 %1255, 104
  %1272 = inttoptr i64 %1271 to ptr
  %1273 = load i64, ptr %1272, align 8
  %1274 = inttoptr i64 %1273 to ptr
  %1275 = tail call i64 %1274(i64 %1270)
  %1276 = add i64 %1255, 120
  %1277 = inttoptr i64 %1276 to ptr
  %1278 = load i64, ptr %1277, align 8
  %1279 = add i64 %1278, %1230
  %1280 = inttoptr i64 %1279 to ptr
  %1281 = load atomic i64, ptr %1280 acquire, align 8
  %1282 = add i64 %1255, 80
  %1283 = inttoptr i64 %1282 to ptr
  %1284 = load i64, ptr %1283, align 8
  %1285 = add nsw i64 %1281, -8
  %1286 = shl i64 %1237, %1285
  %1287 = add nsw i64 %1286, %1284
  %1288 = shl nsw i64 -1, %1285
  %1289 = xor i64 %1288, -1
  %1290 = and i64 %1222, %1289
  %1291 = shl nuw nsw i64 %1290, 3
  %1292 = add i64 %1291, %1287
  %1293 = inttoptr i64 %1292 to ptr
  %1294 = load atomic i64, ptr %1293 acquire, align 8
  %1295 = icmp eq i64 %1294, 0
  br i1 %1295, label %1296, label %1912
1296:
  %1297 = load i64, ptr %1224, align 8
  %1298 = tail call i64 @llvm.smax.i64(i64 %1167, i64 0)
  %1299 = icmp slt i64 %1160, 0
  br i1 %1299, label %1302, label %1393
1300:
  %1301 = shl nuw nsw i64 %1407, 1
  br label %1302
1302:
  %1303 = phi i64 [ 0, %1296 ], [ %1301, %1300 ]
  %1304 = add i64 %1168, 360
  %1305 = inttoptr i64 %1304 to ptr
  %1306 = load i64, ptr %1305, align 8
  %1307 = and i64 %1306, 8
  %1308 = add nsw i64 %1307, %1306
  %1309 = add nsw i64 %1308, %1259
  %1310 = add i64 %1168, 368
  %1311 = inttoptr i64 %1310 to ptr
  %1312 = load i64, ptr %1311, align 8
  %1313 = icmp sgt i64 %1309, %1312
  br i1 %1313, label %1326, label %1314
1314:
  %1315 = add i64 %1168, 376
  %1316 = inttoptr i64 %1315 to ptr
  %1317 = load i64, ptr %1316, align 8
  %1318 = add i64 %1297, 128
  %1319 = inttoptr i64 %1318 to ptr
  %1320 = load i64, ptr %1319, align 8
  %1321 = icmp eq i64 %1317, %1320
  %1322 = icmp sgt i64 %1258, 1023
  %1323 = icmp sgt i64 %1303, %1308
  %1324 = select i1 %1321, i1 %1323, i1 false
  %1325 = select i1 %1322, i1 true, i1 %1324
  br i1 %1325, label %1328, label %1356
1326:
  %1327 = icmp sgt i64 %1258, 1023
  br i1 %1327, label %1328, label %1357
1328:
  %1329 = add nsw i64 %1258, 16
  %1330 = add i64 %1297, 512
  %1331 = inttoptr i64 %1330 to ptr
  %1332 = load atomic i64, ptr %1331 acquire, align 8
  %1333 = add nsw i64 %1332, %1329
  %1334 = add i64 %1297, 88
  %1335 = inttoptr i64 %1334 to ptr
  %1336 = load atomic i64, ptr %1335 acquire, align 8
  %1337 = shl i64 8, %1336
  %1338 = add nsw i64 %1333, %1337
  %1339 = add i64 %1297, 136
  %1340 = inttoptr i64 %1339 to ptr
  %1341 = load i64, ptr %1340, align 8
  %1342 = icmp sgt i64 %1338, %1341
  br i1 %1342, label %1352, label %1343
1343:
  %1344 = atomicrmw add ptr %1331, i64 %1329 acq_rel, align 8
  %1345 = add nsw i64 %1344, %1329
  %1346 = load atomic i64, ptr %1335 acquire, align 8
  %1347 = shl i64 8, %1346
  %1348 = add nsw i64 %1345, %1347
  %1349 = load i64, ptr %1340, align 8
  %1350 = icmp sgt i64 %1348, %1349
  %1351 = select i1 %1350, i64 0, i64 %1344
  br label %1352
1352:
  %1353 = phi i64 [ %1351, %1343 ], [ 0, %1328 ]
  %1354 = and i64 %1353, 8
  %1355 = add nsw i64 %1354, %1353
  br label %1409
1356:
  br i1 %1321, label %1390, label %1357
1357:
  %1358 = add i64 %1297, 512
  %1359 = inttoptr i64 %1358 to ptr
  %1360 = load atomic i64, ptr %1359 acquire, align 8
  %1361 = add nsw i64 %1360, 4096
  %1362 = add i64 %1297, 88
  %1363 = inttoptr i64 %1362 to ptr
  %1364 = load atomic i64, ptr %1363 acquire, align 8
  %1365 = shl i64 8, %1364
  %1366 = add nsw i64 %1361, %1365
  %1367 = add i64 %1297, 136
  %1368 = inttoptr i64 %1367 to ptr
  %1369 = load i64, ptr %1368, align 8
  %1370 = icmp sgt i64 %1366, %1369
  br i1 %1370, label %1640, label %1371
1371:
  %1372 = atomicrmw add ptr %1359, i64 4096 acq_rel, align 8
  %1373 = add nsw i64 %1372, 4096
  %1374 = load atomic i64, ptr %1363 acquire, align 8
  %1375 = shl i64 8, %1374
  %1376 = add nsw i64 %1375, %1373
  %1377 = load i64, ptr %1368, align 8
  %1378 = icmp sgt i64 %1376, %1377
  %1379 = icmp eq i64 %1372, 0
  %1380 = or i1 %1379, %1378
  br i1 %1380, label %1640, label %1381
1381:
  %1382 = and i64 %1372, 8
  %1383 = add nsw i64 %1382, %1372
  store i64 %1373, ptr %1311, align 8
  %1384 = add i64 %1297, 128
  %1385 = inttoptr i64 %1384 to ptr
  %1386 = load i64, ptr %1385, align 8
  %1387 = add i64 %1168, 376
  %1388 = inttoptr i64 %1387 to ptr
  store i64 %1386, ptr %1388, align 8
  %1389 = add nsw i64 %1383, %1259
  br label %1390
1390:
  %1391 = phi i64 [ %1389, %1381 ], [ %1309, %1356 ]
  %1392 = phi i64 [ %1383, %1381 ], [ %1308, %1356 ]
  store i64 %1391, ptr %1305, align 8
  br label %1409
1393:
  %1394 = phi i64 [ %1407, %1393 ], [ 0, %1296 ]
  %1395 = phi i64 [ %1397, %1393 ], [ %1298, %1296 ]
  %1396 = phi i64 [ %1398, %1393 ], [ 0, %1296 ]
  %1397 = add nsw i64 %1395, -1
  %1398 = add nuw nsw i64 %1396, 1
  %1399 = shl i64 %1396, 2
  %1400 = add i64 %1399, %54
  %1401 = inttoptr i64 %1400 to ptr
  %1402 = load i32, ptr %1401, align 4
  %1403 = zext i32 %1402 to i64
  %1404 = and i64 %1403, 3
  %1405 = icmp eq i64 %1404, 0
  %1406 = tail call i64 @llvm.smax.i64(i64 %1403, i64 %1394)
  %1407 = select i1 %1405, i64 %1406, i64 %1394
  %1408 = icmp samesign ugt i64 %1395, 1
  br i1 %1408, label %1393, label %1300
1409:
  %1410 = phi i64 [ %1355, %1352 ], [ %1392, %1390 ]
  %1411 = icmp eq i64 %1410, 0
  br i1 %1411, label %1640, label %1412
1412:
  %1413 = add nsw i64 %1410, %1255
  br i1 %1299, label %1414, label %1434
1414:
  %1415 = icmp eq i64 %1167, 0
  br i1 %1415, label %1416, label %1420
1416:
  %1417 = inttoptr i64 %1413 to ptr
  store i32 1, ptr %1417, align 4
  %1418 = add i64 %1413, 4
  %1419 = inttoptr i64 %1418 to ptr
  store i32 14, ptr %1419, align 4
  br label %1462
1420:
  %1421 = phi i64 [ 14, %1414 ], [ %1460, %1434 ]
  %1422 = inttoptr i64 %54 to ptr
  %1423 = load i32, ptr %1422, align 4
  %1424 = icmp eq i32 %1423, 3
  br i1 %1424, label %1427, label %1425
1425:
  %1426 = shl i64 %1167, 1
  br label %1483
1427:
  %1428 = load i32, ptr %1166, align 4
  %1429 = zext i32 %1428 to i64
  %1430 = shl i64 %1167, 1
  %1431 = and i64 %1430, 4294967294
  %1432 = or disjoint i64 %1431, 1
  %1433 = icmp eq i64 %1432, %1429
  br label %1483
1434:
  %1435 = phi i64 [ %1460, %1434 ], [ 14, %1412 ]
  %1436 = phi i64 [ %1438, %1434 ], [ %1298, %1412 ]
  %1437 = phi i64 [ %1439, %1434 ], [ 0, %1412 ]
  %1438 = add nsw i64 %1436, -1
  %1439 = add nuw nsw i64 %1437, 1
  %1440 = shl i64 %1437, 2
  %1441 = add i64 %1440, %54
  %1442 = inttoptr i64 %1441 to ptr
  %1443 = load i32, ptr %1442, align 4
  %1444 = zext i32 %1443 to i64
  %1445 = and i32 %1443, 1
  %1446 = icmp ne i32 %1445, 0
  %1447 = and i64 %1444, 255
  %1448 = icmp eq i64 %1447, 10
  %1449 = or i1 %1446, %1448
  %1450 = and i32 %1443, 2
  %1451 = icmp eq i32 %1450, 0
  %1452 = select i1 %1451, i64 4, i64 255
  %1453 = and i64 %1452, %1444
  %1454 = select i1 %1449, i64 1, i64 %1453
  %1455 = icmp eq i64 %1454, %1435
  %1456 = icmp eq i64 %1454, 14
  %1457 = or i1 %1455, %1456
  %1458 = icmp eq i64 %1435, 14
  %1459 = select i1 %1458, i64 %1454, i64 255
  %1460 = select i1 %1457, i64 %1435, i64 %1459
  %1461 = icmp samesign ugt i64 %1436, 1
  br i1 %1461, label %1434, label %1420
1462:
  %1463 = add nsw i64 %1413, 256
  %1464 = inttoptr i64 %1463 to ptr
  tail call void @llvm.prefetch.p0(ptr %1464, i32 0, i32 3, i32 1)
  %1465 = ashr i64 %1410, 1
  %1466 = load i64, ptr %1277, align 8
  %1467 = add i64 %1466, %1230
  %1468 = inttoptr i64 %1467 to ptr
  %1469 = load i64, ptr %1468, align 8
  %1470 = load i64, ptr %1266, align 8
  %1471 = add nsw i64 %1470, %1268
  %1472 = inttoptr i64 %1471 to ptr
  %1473 = load i64, ptr %1472, align 8
  %1474 = add nsw i64 %1473, 1
  %1475 = shl nsw i64 %1474, 1
  %1476 = add nsw i64 %1469, -8
  %1477 = shl nuw i64 1, %1476
  %1478 = icmp sgt i64 %1475, %1477
  br i1 %1478, label %1509, label %1602
1479:
  %1480 = icmp sgt i64 %1160, -3
  br i1 %1480, label %1481, label %1640
1481:
  %1482 = add nsw i64 %1160, 2
  br label %1633
1483:
  %1484 = phi i64 [ %1426, %1425 ], [ %1430, %1427 ]
  %1485 = phi i1 [ false, %1425 ], [ %1433, %1427 ]
  %1486 = icmp eq i64 %1421, 1
  %1487 = select i1 %1485, i1 %1486, i1 false
  %1488 = zext i1 %1487 to i64
  %1489 = or disjoint i64 %1484, %1488
  %1490 = trunc i64 %1489 to i32
  %1491 = inttoptr i64 %1413 to ptr
  store i32 %1490, ptr %1491, align 4
  %1492 = trunc nuw nsw i64 %1421 to i32
  %1493 = add i64 %1413, 4
  %1494 = inttoptr i64 %1493 to ptr
  store i32 %1492, ptr %1494, align 4
  br i1 %1299, label %1462, label %1495
1495:
  %1496 = add nsw i64 %1413, 8
  br label %1497
1497:
  %1498 = phi i64 [ %1298, %1495 ], [ %1500, %1497 ]
  %1499 = phi i64 [ 0, %1495 ], [ %1501, %1497 ]
  %1500 = add nsw i64 %1498, -1
  %1501 = add nuw nsw i64 %1499, 1
  %1502 = shl i64 %1499, 2
  %1503 = add i64 %1502, %54
  %1504 = inttoptr i64 %1503 to ptr
  %1505 = load i32, ptr %1504, align 4
  %1506 = add i64 %1496, %1502
  %1507 = inttoptr i64 %1506 to ptr
  store i32 %1505, ptr %1507, align 4
  %1508 = icmp samesign ugt i64 %1498, 1
  br i1 %1508, label %1497, label %1462
1509:
  %1510 = shl i64 16, %1469
  %1511 = add i64 %1255, 136
  %1512 = inttoptr i64 %1511 to ptr
  %1513 = load i64, ptr %1512, align 8
  %1514 = icmp sgt i64 %1510, %1513
  br i1 %1514, label %1479, label %1515
1515:
  %1516 = load i64, ptr %1283, align 8
  %1517 = shl i64 %1237, %1476
  %1518 = add nsw i64 %1516, %1517
  %1519 = icmp eq i64 %1476, 63
  %1520 = select i1 %1519, i64 0, i64 %1477
  %1521 = icmp sgt i64 %1520, 0
  br i1 %1521, label %1522, label %1543
1522:
  %1523 = add nsw i64 %1469, -7
  %1524 = shl i64 %1237, %1523
  %1525 = shl nsw i64 -1, %1523
  %1526 = xor i64 %1525, -1
  br label %1566
1527:
  %1528 = load i64, ptr %1283, align 8
  %1529 = add nsw i64 %1528, %1524
  %1530 = lshr i64 %1572, 32
  %1531 = and i64 %1530, %1526
  %1532 = shl nuw nsw i64 %1531, 3
  %1533 = add i64 %1529, %1532
  %1534 = inttoptr i64 %1533 to ptr
  %1535 = load i64, ptr %1534, align 8
  %1536 = icmp eq i64 %1535, 0
  br i1 %1536, label %1583, label %1574
1537:
  %1538 = icmp eq i64 %1568, %1520
  br i1 %1538, label %1539, label %1566
1539:
  %1540 = load i64, ptr %1277, align 8
  %1541 = add i64 %1540, %1230
  %1542 = inttoptr i64 %1541 to ptr
  br label %1543
1543:
  %1544 = phi ptr [ %1542, %1539 ], [ %1468, %1515 ]
  %1545 = atomicrmw add ptr %1544, i64 1 acq_rel, align 8
  %1546 = add nsw i64 %1469, 1
  br label %1585
1547:
  %1548 = add i64 %1255, 88
  %1549 = inttoptr i64 %1548 to ptr
  store atomic i64 %1600, ptr %1549 release, align 8
  %1550 = icmp sgt i64 %1595, %1469
  %1551 = icmp sgt i64 %1469, 12
  %1552 = and i1 %1551, %1550
  br i1 %1552, label %1553, label %1602
1553:
  %1554 = load i64, ptr %1283, align 8
  %1555 = shl i64 2048, %1476
  %1556 = add nsw i64 %1554, %1555
  %1557 = add i64 %1255, 152
  %1558 = inttoptr i64 %1557 to ptr
  %1559 = load i64, ptr %1558, align 8
  %1560 = shl i64 8, %1469
  %1561 = add i64 %1255, 160
  %1562 = inttoptr i64 %1561 to ptr
  %1563 = load i64, ptr %1562, align 8
  %1564 = inttoptr i64 %1559 to ptr
  %1565 = tail call i64 %1564(i64 %1556, i64 %1560, i64 %1563)
  br label %1602
1566:
  %1567 = phi i64 [ 0, %1522 ], [ %1568, %1537 ]
  %1568 = add nuw nsw i64 %1567, 1
  %1569 = shl i64 %1567, 3
  %1570 = add i64 %1518, %1569
  %1571 = inttoptr i64 %1570 to ptr
  %1572 = load i64, ptr %1571, align 8
  %1573 = icmp eq i64 %1572, 0
  br i1 %1573, label %1537, label %1527
1574:
  %1575 = phi i64 [ %1577, %1574 ], [ %1531, %1527 ]
  %1576 = add nuw nsw i64 %1575, 1
  %1577 = and i64 %1576, %1526
  %1578 = shl i64 %1577, 3
  %1579 = add i64 %1578, %1529
  %1580 = inttoptr i64 %1579 to ptr
  %1581 = load i64, ptr %1580, align 8
  %1582 = icmp eq i64 %1581, 0
  br i1 %1582, label %1583, label %1574
1583:
  %1584 = phi ptr [ %1534, %1527 ], [ %1580, %1574 ]
  store atomic i64 %1572, ptr %1584 release, align 8
  br label %1537
1585:
  %1586 = phi i64 [ %1546, %1543 ], [ %1600, %1585 ]
  %1587 = phi i64 [ %1546, %1543 ], [ %1595, %1585 ]
  %1588 = phi i64 [ 0, %1543 ], [ %1589, %1585 ]
  %1589 = add nuw nsw i64 %1588, 1
  %1590 = shl i64 %1588, 3
  %1591 = load i64, ptr %1277, align 8
  %1592 = add i64 %1591, %1590
  %1593 = inttoptr i64 %1592 to ptr
  %1594 = load atomic i64, ptr %1593 acquire, align 8
  %1595 = tail call i64 @llvm.smin.i64(i64 %1594, i64 %1587)
  %1596 = load i64, ptr %1277, align 8
  %1597 = add i64 %1596, %1590
  %1598 = inttoptr i64 %1597 to ptr
  %1599 = load atomic i64, ptr %1598 acquire, align 8
  %1600 = tail call i64 @llvm.smax.i64(i64 %1599, i64 %1586)
  %1601 = icmp eq i64 %1589, 256
  br i1 %1601, label %1547, label %1585
1602:
  %1603 = phi i64 [ %1469, %1462 ], [ %1546, %1553 ], [ %1546, %1547 ]
  %1604 = load i64, ptr %1266, align 8
  %1605 = add nsw i64 %1604, %1268
  %1606 = inttoptr i64 %1605 to ptr
  store i64 %1474, ptr %1606, align 8
  %1607 = load i64, ptr %1283, align 8
  %1608 = add nsw i64 %1603, -8
  %1609 = shl i64 %1237, %1608
  %1610 = add nsw i64 %1607, %1609
  %1611 = shl nuw i64 %1222, 32
  %1612 = or i64 %1465, %1611
  %1613 = shl nsw i64 -1, %1608
  %1614 = xor i64 %1613, -1
  %1615 = lshr i64 %1612, 32
  %1616 = and i64 %1615, %1614
  %1617 = shl nuw nsw i64 %1616, 3
  %1618 = add i64 %1610, %1617
  %1619 = inttoptr i64 %1618 to ptr
  %1620 = load i64, ptr %1619, align 8
  %1621 = icmp eq i64 %1620, 0
  br i1 %1621, label %1631, label %1622
1622:
  %1623 = phi i64 [ %1625, %1622 ], [ %1616, %1602 ]
  %1624 = add nuw nsw i64 %1623, 1
  %1625 = and i64 %1624, %1614
  %1626 = shl i64 %1625, 3
  %1627 = add i64 %1626, %1610
  %1628 = inttoptr i64 %1627 to ptr
  %1629 = load i64, ptr %1628, align 8
  %1630 = icmp eq i64 %1629, 0
  br i1 %1630, label %1631, label %1622
1631:
  %1632 = phi ptr [ %1619, %1602 ], [ %1628, %1622 ]
  store atomic i64 %1612, ptr %1632 release, align 8
  br label %1640
1633:
  %1634 = phi i64 [ %1635, %1633 ], [ 0, %1481 ]
  %1635 = add nuw i64 %1634, 1
  %1636 = shl i64 %1634, 2
  %1637 = add i64 %1636, %1413
  %1638 = inttoptr i64 %1637 to ptr
  store i32 0, ptr %1638, align 4
  %1639 = icmp eq i64 %1634, %1482
  br i1 %1639, label %1640, label %1633
1640:
  %1641 = phi i64 [ 0, %1409 ], [ %1465, %1631 ], [ 0, %1357 ], [ %1918, %1964 ], [ 0, %1371 ], [ 0, %1479 ], [ 0, %1633 ]
  %1642 = add i64 %1255, 112
  %1643 = inttoptr i64 %1642 to ptr
  %1644 = load i64, ptr %1643, align 8
  %1645 = inttoptr i64 %1644 to ptr
  %1646 = tail call i64 %1645(i64 %1270)
  br label %1900
1647:
  %1648 = add i64 %1255, 512
  %1649 = inttoptr i64 %1648 to ptr
  %1650 = load i64, ptr %1649, align 8
  %1651 = and i64 %1650, 8
  %1652 = add nsw i64 %1651, %1650
  %1653 = add nsw i64 %1652, %1259
  %1654 = add i64 %1255, 88
  %1655 = inttoptr i64 %1654 to ptr
  %1656 = load atomic i64, ptr %1655 acquire, align 8
  %1657 = shl i64 8, %1656
  %1658 = add nsw i64 %1653, %1657
  %1659 = add i64 %1255, 136
  %1660 = inttoptr i64 %1659 to ptr
  %1661 = load i64, ptr %1660, align 8
  %1662 = icmp sgt i64 %1658, %1661
  br i1 %1662, label %1903, label %1663
1663:
  %1664 = add nsw i64 %1652, %1255
  %1665 = tail call i64 @llvm.smax.i64(i64 %1167, i64 0)
  %1666 = icmp slt i64 %1160, 0
  br i1 %1666, label %1667, label %1687
1667:
  %1668 = icmp eq i64 %1167, 0
  br i1 %1668, label %1669, label %1673
1669:
  %1670 = inttoptr i64 %1664 to ptr
  store i32 1, ptr %1670, align 4
  %1671 = add i64 %1664, 4
  %1672 = inttoptr i64 %1671 to ptr
  store i32 14, ptr %1672, align 4
  br label %1715
1673:
  %1674 = phi i64 [ 14, %1667 ], [ %1713, %1687 ]
  %1675 = inttoptr i64 %54 to ptr
  %1676 = load i32, ptr %1675, align 4
  %1677 = icmp eq i32 %1676, 3
  br i1 %1677, label %1680, label %1678
1678:
  %1679 = shl i64 %1167, 1
  br label %1744
1680:
  %1681 = load i32, ptr %1166, align 4
  %1682 = zext i32 %1681 to i64
  %1683 = shl i64 %1167, 1
  %1684 = and i64 %1683, 4294967294
  %1685 = or disjoint i64 %1684, 1
  %1686 = icmp eq i64 %1685, %1682
  br label %1744
1687:
  %1688 = phi i64 [ %1713, %1687 ], [ 14, %1663 ]
  %1689 = phi i64 [ %1691, %1687 ], [ %1665, %1663 ]
  %1690 = phi i64 [ %1692, %1687 ], [ 0, %1663 ]
  %1691 = add nsw i64 %1689, -1
  %1692 = add nuw nsw i64 %1690, 1
  %1693 = shl i64 %1690, 2
  %1694 = add i64 %1693, %54
  %1695 = inttoptr i64 %1694 to ptr
  %1696 = load i32, ptr %1695, align 4
  %1697 = zext i32 %1696 to i64
  %1698 = and i32 %1696, 1
  %1699 = icmp ne i32 %1698, 0
  %1700 = and i64 %1697, 255
  %1701 = icmp eq i64 %1700, 10
  %1702 = or i1 %1699, %1701
  %1703 = and i32 %1696, 2
  %1704 = icmp eq i32 %1703, 0
  %1705 = select i1 %1704, i64 4, i64 255
  %1706 = and i64 %1705, %1697
  %1707 = select i1 %1702, i64 1, i64 %1706
  %1708 = icmp eq i64 %1707, %1688
  %1709 = icmp eq i64 %1707, 14
  %1710 = or i1 %1708, %1709
  %1711 = icmp eq i64 %1688, 14
  %1712 = select i1 %1711, i64 %1707, i64 255
  %1713 = select i1 %1710, i64 %1688, i64 %1712
  %1714 = icmp samesign ugt i64 %1689, 1
  br i1 %1714, label %1687, label %1673
1715:
  %1716 = add nsw i64 %1664, 256
  %1717 = inttoptr i64 %1716 to ptr
  tail call void @llvm.prefetch.p0(ptr %1717, i32 0, i32 3, i32 1)
  %1718 = ashr i64 %1652, 1
  %1719 = add i64 %1255, 120
  %1720 = inttoptr i64 %1719 to ptr
  %1721 = load i64, ptr %1720, align 8
  %1722 = add i64 %1721, %1230
  %1723 = inttoptr i64 %1722 to ptr
  %1724 = load i64, ptr %1723, align 8
  %1725 = add i64 %1255, 96
  %1726 = inttoptr i64 %1725 to ptr
  %1727 = load i64, ptr %1726, align 8
  %1728 = shl nuw nsw i64 %1229, 7
  %1729 = add nsw i64 %1727, %1728
  %1730 = inttoptr i64 %1729 to ptr
  %1731 = load i64, ptr %1730, align 8
  %1732 = add nsw i64 %1731, 1
  %1733 = shl nsw i64 %1732, 1
  %1734 = add nsw i64 %1724, -8
  %1735 = shl nuw i64 1, %1734
  %1736 = icmp sgt i64 %1733, %1735
  br i1 %1736, label %1770, label %1737
1737:
  %1738 = add i64 %1255, 80
  %1739 = inttoptr i64 %1738 to ptr
  br label %1861
1740:
  %1741 = icmp sgt i64 %1160, -3
  br i1 %1741, label %1742, label %1966
1742:
  %1743 = add nsw i64 %1160, 2
  br label %1893
1744:
  %1745 = phi i64 [ %1679, %1678 ], [ %1683, %1680 ]
  %1746 = phi i1 [ false, %1678 ], [ %1686, %1680 ]
  %1747 = icmp eq i64 %1674, 1
  %1748 = select i1 %1746, i1 %1747, i1 false
  %1749 = zext i1 %1748 to i64
  %1750 = or disjoint i64 %1745, %1749
  %1751 = trunc i64 %1750 to i32
  %1752 = inttoptr i64 %1664 to ptr
  store i32 %1751, ptr %1752, align 4
  %1753 = trunc nuw nsw i64 %1674 to i32
  %1754 = add i64 %1664, 4
  %1755 = inttoptr i64 %1754 to ptr
  store i32 %1753, ptr %1755, align 4
  br i1 %1666, label %1715, label %1756
1756:
  %1757 = add nsw i64 %1664, 8
  br label %1758
1758:
  %1759 = phi i64 [ %1665, %1756 ], [ %1761, %1758 ]
  %1760 = phi i64 [ 0, %1756 ], [ %1762, %1758 ]
  %1761 = add nsw i64 %1759, -1
  %1762 = add nuw nsw i64 %1760, 1
  %1763 = shl i64 %1760, 2
  %1764 = add i64 %1763, %54
  %1765 = inttoptr i64 %1764 to ptr
  %1766 = load i32, ptr %1765, align 4
  %1767 = add i64 %1757, %1763
  %1768 = inttoptr i64 %1767 to ptr
  store i32 %1766, ptr %1768, align 4
  %1769 = icmp samesign ugt i64 %1759, 1
  br i1 %1769, label %1758, label %1715
1770:
  %1771 = shl i64 16, %1724
  %1772 = load i64, ptr %1660, align 8
  %1773 = icmp sgt i64 %1771, %1772
  br i1 %1773, label %1740, label %1774
1774:
  %1775 = add i64 %1255, 80
  %1776 = inttoptr i64 %1775 to ptr
  %1777 = load i64, ptr %1776, align 8
  %1778 = shl i64 %1237, %1734
  %1779 = add nsw i64 %1777, %1778
  %1780 = icmp eq i64 %1734, 63
  %1781 = select i1 %1780, i64 0, i64 %1735
  %1782 = icmp sgt i64 %1781, 0
  br i1 %1782, label %1783, label %1804
1783:
  %1784 = add nsw i64 %1724, -7
  %1785 = shl i64 %1237, %1784
  %1786 = shl nsw i64 -1, %1784
  %1787 = xor i64 %1786, -1
  br label %1825
1788:
  %1789 = load i64, ptr %1776, align 8
  %1790 = add nsw i64 %1789, %1785
  %1791 = lshr i64 %1831, 32
  %1792 = and i64 %1791, %1787
  %1793 = shl nuw nsw i64 %1792, 3
  %1794 = add i64 %1790, %1793
  %1795 = inttoptr i64 %1794 to ptr
  %1796 = load i64, ptr %1795, align 8
  %1797 = icmp eq i64 %1796, 0
  br i1 %1797, label %1842, label %1833
1798:
  %1799 = icmp eq i64 %1827, %1781
  br i1 %1799, label %1800, label %1825
1800:
  %1801 = load i64, ptr %1720, align 8
  %1802 = add i64 %1801, %1230
  %1803 = inttoptr i64 %1802 to ptr
  br label %1804
1804:
  %1805 = phi ptr [ %1803, %1800 ], [ %1723, %1774 ]
  %1806 = atomicrmw add ptr %1805, i64 1 acq_rel, align 8
  %1807 = add nsw i64 %1724, 1
  br label %1844
1808:
  store atomic i64 %1859, ptr %1655 release, align 8
  %1809 = icmp sgt i64 %1854, %1724
  %1810 = icmp sgt i64 %1724, 12
  %1811 = and i1 %1810, %1809
  br i1 %1811, label %1812, label %1861
1812:
  %1813 = load i64, ptr %1776, align 8
  %1814 = shl i64 2048, %1734
  %1815 = add nsw i64 %1813, %1814
  %1816 = add i64 %1255, 152
  %1817 = inttoptr i64 %1816 to ptr
  %1818 = load i64, ptr %1817, align 8
  %1819 = shl i64 8, %1724
  %1820 = add i64 %1255, 160
  %1821 = inttoptr i64 %1820 to ptr
  %1822 = load i64, ptr %1821, align 8
  %1823 = inttoptr i64 %1818 to ptr
  %1824 = tail call i64 %1823(i64 %1815, i64 %1819, i64 %1822)
  br label %1861
1825:
  %1826 = phi i64 [ 0, %1783 ], [ %1827, %1798 ]
  %1827 = add nuw nsw i64 %1826, 1
  %1828 = shl i64 %1826, 3
  %1829 = add i64 %1779, %1828
  %1830 = inttoptr i64 %1829 to ptr
  %1831 = load i64, ptr %1830, align 8
  %1832 = icmp eq i64 %1831, 0
  br i1 %1832, label %1798, label %1788
1833:
  %1834 = phi i64 [ %1836, %1833 ], [ %1792, %1788 ]
  %1835 = add nuw nsw i64 %1834, 1
  %1836 = and i64 %1835, %1787
  %1837 = shl i64 %1836, 3
  %1838 = add i64 %1837, %1790
  %1839 = inttoptr i64 %1838 to ptr
  %1840 = load i64, ptr %1839, align 8
  %1841 = icmp eq i64 %1840, 0
  br i1 %1841, label %1842, label %1833
1842:
  %1843 = phi ptr [ %1795, %1788 ], [ %1839, %1833 ]
  store atomic i64 %1831, ptr %1843 release, align 8
  br label %1798
1844:
  %1845 = phi i64 [ %1807, %1804 ], [ %1854, %1844 ]
  %1846 = phi i64 [ %1807, %1804 ], [ %1859, %1844 ]
  %1847 = phi i64 [ 0, %1804 ], [ %1848, %1844 ]
  %1848 = add nuw nsw i64 %1847, 1
  %1849 = shl i64 %1847, 3
  %1850 = load i64, ptr %1720, align 8
  %1851 = add i64 %1850, %1849
  %1852 = inttoptr i64 %1851 to ptr
  %1853 = load atomic i64, ptr %1852 acquire, align 8
  %1854 = tail call i64 @llvm.smin.i64(i64 %1853, i64 %1845)
  %1855 = load i64, ptr %1720, align 8
  %1856 = add i64 %1855, %1849
  %1857 = inttoptr i64 %1856 to ptr
  %1858 = load atomic i64, ptr %1857 acquire, align 8
  %1859 = tail call i64 @llvm.smax.i64(i64 %1858, i64 %1846)
  %1860 = icmp eq i64 %1848, 256
  br i1 %1860, label %1808, label %1844
1861:
  %1862 = phi ptr [ %1739, %1737 ], [ %1776, %1808 ], [ %1776, %1812 ]
  %1863 = phi i64 [ %1724, %1737 ], [ %1807, %1808 ], [ %1807, %1812 ]
  %1864 = load i64, ptr %1726, align 8
  %1865 = add nsw i64 %1864, %1728
  %1866 = inttoptr i64 %1865 to ptr
  store i64 %1732, ptr %1866, align 8
  %1867 = load i64, ptr %1862, align 8
  %1868 = add nsw i64 %1863, -8
  %1869 = shl i64 %1237, %1868
  %1870 = add nsw i64 %1867, %1869
  %1871 = shl nuw i64 %1222, 32
  %1872 = or i64 %1718, %1871
  %1873 = shl nsw i64 -1, %1868
  %1874 = xor i64 %1873, -1
  %1875 = lshr i64 %1872, 32
  %1876 = and i64 %1875, %1874
  %1877 = shl nuw nsw i64 %1876, 3
  %1878 = add i64 %1870, %1877
  %1879 = inttoptr i64 %1878 to ptr
  %1880 = load i64, ptr %1879, align 8
  %1881 = icmp eq i64 %1880, 0
  br i1 %1881, label %1891, label %1882
1882:
  %1883 = phi i64 [ %1885, %1882 ], [ %1876, %1861 ]
  %1884 = add nuw nsw i64 %1883, 1
  %1885 = and i64 %1884, %1874
  %1886 = shl i64 %1885, 3
  %1887 = add i64 %1886, %1870
  %1888 = inttoptr i64 %1887 to ptr
  %1889 = load i64, ptr %1888, align 8
  %1890 = icmp eq i64 %1889, 0
  br i1 %1890, label %1891, label %1882
1891:
  %1892 = phi ptr [ %1879, %1861 ], [ %1888, %1882 ]
  store atomic i64 %1872, ptr %1892 release, align 8
  br label %1966
1893:
  %1894 = phi i64 [ %1895, %1893 ], [ 0, %1742 ]
  %1895 = add nuw i64 %1894, 1
  %1896 = shl i64 %1894, 2
  %1897 = add i64 %1896, %1664
  %1898 = inttoptr i64 %1897 to ptr
  store i32 0, ptr %1898, align 4
  %1899 = icmp eq i64 %1894, %1743
  br i1 %1899, label %1966, label %1893
1900:
  %1901 = phi i64 [ %1641, %1640 ], [ %1967, %1966 ]
  %1902 = icmp eq i64 %1901, 0
  br i1 %1902, label %1903, label %2022
1903:
  %1904 = add i64 %1255, 144
  %1905 = inttoptr i64 %1904 to ptr
  store i64 1, ptr %1905, align 8
  %1906 = add i64 %1255, 64
  %1907 = inttoptr i64 %1906 to ptr
  store i64 1, ptr %1907, align 8
  %1908 = add i64 %1255, 72
  %1909 = inttoptr i64 %1908 to ptr
  %1910 = load i64, ptr %1909, align 8
  %1911 = inttoptr i64 %1910 to ptr
  store i64 1, ptr %1911, align 8
  store i64 2, ptr %1251, align 8
  br label %2022
1912:
  %1913 = phi i64 [ %1932, %1926 ], [ %1294, %1264 ]
  %1914 = phi i64 [ %1928, %1926 ], [ %1290, %1264 ]
  %1915 = lshr i64 %1913, 32
  %1916 = icmp eq i64 %1915, %1222
  br i1 %1916, label %1917, label %1926
1917:
  %1918 = and i64 %1913, 4294967295
  %1919 = shl nuw nsw i64 %1918, 1
  %1920 = add nsw i64 %1919, %1255
  %1921 = inttoptr i64 %1920 to ptr
  %1922 = load i32, ptr %1921, align 4
  %1923 = lshr i32 %1922, 1
  %1924 = zext nneg i32 %1923 to i64
  %1925 = icmp eq i64 %1167, %1924
  br i1 %1925, label %1934, label %1926
1926:
  %1927 = add nuw nsw i64 %1914, 1
  %1928 = and i64 %1927, %1289
  %1929 = shl i64 %1928, 3
  %1930 = add i64 %1929, %1287
  %1931 = inttoptr i64 %1930 to ptr
  %1932 = load atomic i64, ptr %1931 acquire, align 8
  %1933 = icmp eq i64 %1932, 0
  br i1 %1933, label %1296, label %1912
1934:
  %1935 = and i64 %1913, 7
  %1936 = icmp eq i64 %1935, 4
  br i1 %1936, label %1937, label %1942
1937:
  %1938 = add i64 %1920, 4
  %1939 = inttoptr i64 %1938 to ptr
  %1940 = load i32, ptr %1939, align 4
  %1941 = icmp eq i32 %1940, 0
  br i1 %1941, label %1942, label %1926
1942:
  %1943 = add nsw i64 %1920, 8
  br label %1944
1944:
  %1945 = phi i64 [ 0, %1942 ], [ %1962, %1961 ]
  %1946 = shl nuw nsw i64 %1945, 2
  %1947 = add nsw i64 %1943, %1946
  %1948 = add nsw i64 %1946, %54
  %1949 = inttoptr i64 %1947 to ptr
  %1950 = load <8 x i32>, ptr %1949, align 4
  %1951 = inttoptr i64 %1948 to ptr
  %1952 = load <8 x i32>, ptr %1951, align 4
  %1953 = icmp ne <8 x i32> %1950, %1952
  %1954 = bitcast <8 x i1> %1953 to i8
  %1955 = icmp eq i8 %1954, 0
  br i1 %1955, label %1961, label %1956
1956:
  %1957 = tail call i8 @llvm.cttz.i8(i8 %1954, i1 true)
  %1958 = zext nneg i8 %1957 to i64
  %1959 = or disjoint i64 %1945, %1958
  %1960 = icmp sgt i64 %1959, %1160
  br i1 %1960, label %1964, label %1926
1961:
  %1962 = add nuw nsw i64 %1945, 8
  %1963 = icmp sgt i64 %1962, %1160
  br i1 %1963, label %1964, label %1944
1964:
  %1965 = icmp eq i64 %1918, 0
  br i1 %1965, label %1296, label %1640
1966:
  %1967 = phi i64 [ %1718, %1891 ], [ 0, %1740 ], [ 0, %1893 ]
  store atomic i64 %1653, ptr %1649 release, align 8
  br label %1900
1968:
  %1969 = phi i64 [ %1988, %1982 ], [ %1247, %1215 ]
  %1970 = phi i64 [ %1984, %1982 ], [ %1243, %1215 ]
  %1971 = lshr i64 %1969, 32
  %1972 = icmp eq i64 %1971, %1222
  br i1 %1972, label %1973, label %1982
1973:
  %1974 = and i64 %1969, 4294967295
  %1975 = shl nuw nsw i64 %1974, 1
  %1976 = add nsw i64 %1975, %1225
  %1977 = inttoptr i64 %1976 to ptr
  %1978 = load i32, ptr %1977, align 4
  %1979 = lshr i32 %1978, 1
  %1980 = zext nneg i32 %1979 to i64
  %1981 = icmp eq i64 %1167, %1980
  br i1 %1981, label %1990, label %1982
1982:
  %1983 = add nuw nsw i64 %1970, 1
  %1984 = and i64 %1983, %1242
  %1985 = shl i64 %1984, 3
  %1986 = add i64 %1985, %1240
  %1987 = inttoptr i64 %1986 to ptr
  %1988 = load atomic i64, ptr %1987 acquire, align 8
  %1989 = icmp eq i64 %1988, 0
  br i1 %1989, label %1249, label %1968
1990:
  %1991 = and i64 %1969, 7
  %1992 = icmp eq i64 %1991, 4
  br i1 %1992, label %1993, label %1998
1993:
  %1994 = add i64 %1976, 4
  %1995 = inttoptr i64 %1994 to ptr
  %1996 = load i32, ptr %1995, align 4
  %1997 = icmp eq i32 %1996, 0
  br i1 %1997, label %1998, label %1982
1998:
  %1999 = add nsw i64 %1976, 8
  br label %2000
2000:
  %2001 = phi i64 [ 0, %1998 ], [ %2018, %2017 ]
  %2002 = shl nuw nsw i64 %2001, 2
  %2003 = add nsw i64 %1999, %2002
  %2004 = add nsw i64 %2002, %54
  %2005 = inttoptr i64 %2003 to ptr
  %2006 = load <8 x i32>, ptr %2005, align 4
  %2007 = inttoptr i64 %2004 to ptr
  %2008 = load <8 x i32>, ptr %2007, align 4
  %2009 = icmp ne <8 x i32> %2006, %2008
  %2010 = bitcast <8 x i1> %2009 to i8
  %2011 = icmp eq i8 %2010, 0
  br i1 %2011, label %2017, label %2012
2012:
  %2013 = tail call i8 @llvm.cttz.i8(i8 %2010, i1 true)
  %2014 = zext nneg i8 %2013 to i64
  %2015 = or disjoint i64 %2001, %2014
  %2016 = icmp sgt i64 %2015, %1160
  br i1 %2016, label %2020, label %1982
2017:
  %2018 = add nuw nsw i64 %2001, 8
  %2019 = icmp sgt i64 %2018, %1160
  br i1 %2019, label %2020, label %2000
2020:
  %2021 = icmp eq i64 %1974, 0
  br i1 %2021, label %1249, label %2022
2022:
  %2023 = phi i64 [ %1974, %2020 ], [ 0, %1249 ], [ 0, %1903 ], [ %1901, %1900 ]
  %2024 = load i64, ptr %7, align 8
  %2025 = add i64 %2024, 40
  %2026 = inttoptr i64 %2025 to ptr
  %2027 = load i64, ptr %2026, align 8
  %2028 = icmp eq i64 %2027, 0
  br i1 %2028, label %1120, label %1110
2029:
  %2030 = load i64, ptr %7, align 8
  %2031 = add i64 %2030, 32
  %2032 = inttoptr i64 %2031 to ptr
  %2033 = shl nuw nsw i64 %59, 1
  %2034 = load i64, ptr %2032, align 8
  %2035 = add nsw i64 %2034, %2033
  %2036 = inttoptr i64 %2035 to ptr
  %2037 = load i32, ptr %2036, align 4
  %2038 = lshr i32 %2037, 1
  %2039 = zext nneg i32 %2038 to i64
  %2040 = add nsw i64 %2039, -1
  %2041 = add nsw i64 %2035, 8
  %2042 = icmp ult i32 %2037, 4
  br i1 %2042, label %2975, label %2988
2043:
  %2044 = phi i64 [ %2977, %2975 ], [ %3072, %3070 ]
  %2045 = load i64, ptr %29, align 8
  %2046 = load i64, ptr %39, align 8
  %2047 = sub i64 %2046, %2045
  %2048 = sub i64 %2044, %54
  %2049 = add nuw i64 %2048, 3
  %2050 = lshr i64 %2049, 2
  %2051 = icmp slt i64 %2048, 1
  %2052 = icmp eq i64 %2050, 0
  %2053 = select i1 %2051, i1 true, i1 %2052
  br i1 %2053, label %2086, label %2069
2054:
  %2055 = add nsw i64 %2047, %2077
  %2056 = inttoptr i64 %2055 to ptr
  %2057 = load i32, ptr %2056, align 4
  %2058 = icmp eq i32 %2057, 0
  br i1 %2058, label %2060, label %2059
2059:
  store i32 %2057, ptr %2075, align 4
  br label %2066
2060:
  %2061 = inttoptr i64 %2070 to ptr
  store i32 %2076, ptr %2061, align 4
  %2062 = add nsw i64 %2070, 4
  br label %2066
2063:
  %2064 = icmp sgt i64 %2067, %54
  br i1 %2064, label %2065, label %2082
2065:
  store i64 %2067, ptr %31, align 8
  br label %2082
2066:
  %2067 = phi i64 [ %2070, %2059 ], [ %2062, %2060 ], [ %2070, %2069 ]
  %2068 = icmp samesign ugt i64 %2071, 1
  br i1 %2068, label %2069, label %2063
2069:
  %2070 = phi i64 [ %2067, %2066 ], [ %54, %2043 ]
  %2071 = phi i64 [ %2073, %2066 ], [ %2050, %2043 ]
  %2072 = phi i64 [ %2074, %2066 ], [ %54, %2043 ]
  %2073 = add nsw i64 %2071, -1
  %2074 = add i64 %2072, 4
  %2075 = inttoptr i64 %2072 to ptr
  %2076 = load i32, ptr %2075, align 4
  %2077 = zext i32 %2076 to i64
  %2078 = and i64 %2077, 3
  %2079 = icmp ne i64 %2078, 0
  %2080 = icmp sgt i64 %2045, %2077
  %2081 = select i1 %2079, i1 true, i1 %2080
  br i1 %2081, label %2066, label %2054
2082:
  %2083 = icmp eq i64 %2067, %54
  br i1 %2083, label %2084, label %3101
2084:
  %2085 = load i64, ptr %31, align 8
  br label %2086
2086:
  %2087 = phi i64 [ %2085, %2084 ], [ %2044, %2043 ]
  %2088 = add nsw i64 %2087, -4
  store i64 %2088, ptr %31, align 8
  %2089 = inttoptr i64 %2088 to ptr
  %2090 = load i32, ptr %2089, align 4
  %2091 = icmp eq i32 %2090, 2
  %2092 = select i1 %2091, i32 0, i32 %2090
  %2093 = zext i32 %2092 to i64
  %2094 = load i64, ptr %41, align 8
  %2095 = sub nsw i64 %2088, %54
  %2096 = ashr i64 %2095, 2
  store i64 %54, ptr %31, align 8
  %2097 = shl i64 %2096, 32
  %2098 = or disjoint i64 %2097, %2093
  %2099 = xor i64 %2098, -7046029254386353131
  %2100 = icmp sgt i64 %2096, 3
  br i1 %2100, label %2101, label %2854
2101:
  %2102 = add i64 %54, 8
  %2103 = add nsw i64 %2096, -8
  br label %2834
2104:
  %2105 = load i64, ptr %25, align 8
  %2106 = icmp eq i64 %2105, 0
  br i1 %2106, label %2107, label %3101
2107:
  %2108 = load i64, ptr %41, align 8
  %2109 = and i64 %2095, -4
  %2110 = add nsw i64 %2109, 7
  %2111 = and i64 %2110, -8
  %2112 = add nsw i64 %2111, 8
  %2113 = add i64 %2108, 416
  %2114 = inttoptr i64 %2113 to ptr
  %2115 = load i64, ptr %2114, align 8
  %2116 = icmp eq i64 %2115, 0
  br i1 %2116, label %2500, label %2117
2117:
  %2118 = add i64 %2108, 96
  %2119 = inttoptr i64 %2118 to ptr
  %2120 = load i64, ptr %2119, align 8
  %2121 = shl nuw nsw i64 %2885, 7
  %2122 = or disjoint i64 %2121, 8
  %2123 = add i64 %2120, %2122
  %2124 = add i64 %2108, 104
  %2125 = inttoptr i64 %2124 to ptr
  %2126 = load i64, ptr %2125, align 8
  %2127 = inttoptr i64 %2126 to ptr
  %2128 = tail call i64 %2127(i64 %2123)
  %2129 = add i64 %2108, 120
  %2130 = inttoptr i64 %2129 to ptr
  %2131 = load i64, ptr %2130, align 8
  %2132 = add i64 %2131, %2886
  %2133 = inttoptr i64 %2132 to ptr
  %2134 = load atomic i64, ptr %2133 acquire, align 8
  %2135 = add i64 %2108, 80
  %2136 = inttoptr i64 %2135 to ptr
  %2137 = load i64, ptr %2136, align 8
  %2138 = add nsw i64 %2134, -8
  %2139 = shl i64 %2893, %2138
  %2140 = add nsw i64 %2139, %2137
  %2141 = shl nsw i64 -1, %2138
  %2142 = xor i64 %2141, -1
  %2143 = and i64 %2881, %2142
  %2144 = shl nuw nsw i64 %2143, 3
  %2145 = add i64 %2144, %2140
  %2146 = inttoptr i64 %2145 to ptr
  %2147 = load atomic i64, ptr %2146 acquire, align 8
  %2148 = icmp eq i64 %2147, 0
  br i1 %2148, label %2149, label %2775
2149:
  %2150 = load i64, ptr %41, align 8
  %2151 = icmp slt i64 %2096, 1
  br i1 %2151, label %2152, label %2241
2152:
  %2153 = phi i64 [ %2093, %2149 ], [ %2253, %2241 ]
  %2154 = load i64, ptr %43, align 8
  %2155 = icmp eq i32 %2092, 0
  %2156 = select i1 %2155, i64 0, i64 8
  %2157 = and i64 %2154, 8
  %2158 = xor i64 %2157, %2156
  %2159 = add nsw i64 %2158, %2154
  %2160 = add nsw i64 %2159, %2112
  %2161 = load i64, ptr %45, align 8
  %2162 = icmp sgt i64 %2160, %2161
  br i1 %2162, label %2169, label %2163
2163:
  %2164 = load i64, ptr %47, align 8
  %2165 = add i64 %2150, 128
  %2166 = inttoptr i64 %2165 to ptr
  %2167 = load i64, ptr %2166, align 8
  %2168 = icmp eq i64 %2164, %2167
  br label %2169
2169:
  %2170 = phi i1 [ %2168, %2163 ], [ false, %2152 ]
  %2171 = icmp sgt i64 %2111, 1023
  br i1 %2171, label %2176, label %2172
2172:
  %2173 = shl nuw nsw i64 %2153, 1
  %2174 = icmp sgt i64 %2173, %2159
  %2175 = select i1 %2170, i1 %2174, i1 false
  br i1 %2175, label %2176, label %2205
2176:
  %2177 = add nsw i64 %2111, 16
  %2178 = add i64 %2150, 512
  %2179 = inttoptr i64 %2178 to ptr
  %2180 = load atomic i64, ptr %2179 acquire, align 8
  %2181 = add nsw i64 %2180, %2177
  %2182 = add i64 %2150, 88
  %2183 = inttoptr i64 %2182 to ptr
  %2184 = load atomic i64, ptr %2183 acquire, align 8
  %2185 = shl i64 8, %2184
  %2186 = add nsw i64 %2181, %2185
  %2187 = add i64 %2150, 136
  %2188 = inttoptr i64 %2187 to ptr
  %2189 = load i64, ptr %2188, align 8
  %2190 = icmp sgt i64 %2186, %2189
  br i1 %2190, label %2493, label %2191
2191:
  %2192 = atomicrmw add ptr %2179, i64 %2177 acq_rel, align 8
  %2193 = freeze i64 %2192
  %2194 = add nsw i64 %2193, %2177
  %2195 = load atomic i64, ptr %2183 acquire, align 8
  %2196 = shl i64 8, %2195
  %2197 = add nsw i64 %2194, %2196
  %2198 = load i64, ptr %2188, align 8
  %2199 = icmp sgt i64 %2197, %2198
  br i1 %2199, label %2493, label %2200
2200:
  %2201 = icmp eq i64 %2193, 0
  %2202 = and i64 %2193, 8
  %2203 = xor i64 %2202, %2156
  %2204 = add nsw i64 %2203, %2193
  br i1 %2201, label %2493, label %2255
2205:
  br i1 %2170, label %2238, label %2206
2206:
  %2207 = add i64 %2150, 512
  %2208 = inttoptr i64 %2207 to ptr
  %2209 = load atomic i64, ptr %2208 acquire, align 8
  %2210 = add nsw i64 %2209, 4096
  %2211 = add i64 %2150, 88
  %2212 = inttoptr i64 %2211 to ptr
  %2213 = load atomic i64, ptr %2212 acquire, align 8
  %2214 = shl i64 8, %2213
  %2215 = add nsw i64 %2210, %2214
  %2216 = add i64 %2150, 136
  %2217 = inttoptr i64 %2216 to ptr
  %2218 = load i64, ptr %2217, align 8
  %2219 = icmp sgt i64 %2215, %2218
  br i1 %2219, label %2493, label %2220
2220:
  %2221 = atomicrmw add ptr %2208, i64 4096 acq_rel, align 8
  %2222 = add nsw i64 %2221, 4096
  %2223 = load atomic i64, ptr %2212 acquire, align 8
  %2224 = shl i64 8, %2223
  %2225 = add nsw i64 %2224, %2222
  %2226 = load i64, ptr %2217, align 8
  %2227 = icmp sgt i64 %2225, %2226
  %2228 = icmp eq i64 %2221, 0
  %2229 = or i1 %2228, %2227
  br i1 %2229, label %2493, label %2230
2230:
  %2231 = and i64 %2221, 8
  %2232 = xor i64 %2231, %2156
  %2233 = add nsw i64 %2232, %2221
  store i64 %2222, ptr %45, align 8
  %2234 = add i64 %2150, 128
  %2235 = inttoptr i64 %2234 to ptr
  %2236 = load i64, ptr %2235, align 8
  store i64 %2236, ptr %47, align 8
  %2237 = add nsw i64 %2233, %2112
  br label %2238
2238:
  %2239 = phi i64 [ %2237, %2230 ], [ %2160, %2205 ]
  %2240 = phi i64 [ %2233, %2230 ], [ %2159, %2205 ]
  store i64 %2239, ptr %43, align 8
  br label %2255
2241:
  %2242 = phi i64 [ %2253, %2241 ], [ %2093, %2149 ]
  %2243 = phi i64 [ %2244, %2241 ], [ 0, %2149 ]
  %2244 = add nuw nsw i64 %2243, 1
  %2245 = shl i64 %2243, 2
  %2246 = add i64 %2245, %54
  %2247 = inttoptr i64 %2246 to ptr
  %2248 = load i32, ptr %2247, align 4
  %2249 = zext i32 %2248 to i64
  %2250 = and i64 %2249, 3
  %2251 = icmp eq i64 %2250, 0
  %2252 = tail call i64 @llvm.smax.i64(i64 %2249, i64 %2242)
  %2253 = select i1 %2251, i64 %2252, i64 %2242
  %2254 = icmp eq i64 %2096, %2244
  br i1 %2254, label %2152, label %2241
2255:
  %2256 = phi i64 [ %2204, %2200 ], [ %2240, %2238 ]
  %2257 = icmp eq i64 %2256, 0
  br i1 %2257, label %2493, label %2258
2258:
  %2259 = add nsw i64 %2256, %2108
  br i1 %2155, label %2267, label %2260
2260:
  %2261 = shl nuw nsw i64 %2093, 1
  %2262 = add nsw i64 %2108, %2261
  %2263 = inttoptr i64 %2262 to ptr
  %2264 = load i32, ptr %2263, align 4
  %2265 = and i32 %2264, 1
  %2266 = zext nneg i32 %2265 to i64
  br label %2320
2267:
  br i1 %2151, label %2268, label %2294
2268:
  %2269 = icmp eq i64 %2096, 0
  br i1 %2269, label %2270, label %2274
2270:
  %2271 = inttoptr i64 %2259 to ptr
  store i32 1, ptr %2271, align 4
  %2272 = add i64 %2259, 4
  %2273 = inttoptr i64 %2272 to ptr
  store i32 14, ptr %2273, align 4
  br label %2331
2274:
  %2275 = phi i64 [ 14, %2268 ], [ %2318, %2294 ]
  %2276 = inttoptr i64 %54 to ptr
  %2277 = load i32, ptr %2276, align 4
  %2278 = icmp eq i32 %2277, 3
  br i1 %2278, label %2279, label %2288
2279:
  %2280 = add i64 %2109, %55
  %2281 = inttoptr i64 %2280 to ptr
  %2282 = load i32, ptr %2281, align 4
  %2283 = zext i32 %2282 to i64
  %2284 = shl nsw i64 %2096, 1
  %2285 = and i64 %2284, 4294967294
  %2286 = or disjoint i64 %2285, 1
  %2287 = icmp eq i64 %2286, %2283
  br label %2288
2288:
  %2289 = phi i1 [ %2287, %2279 ], [ false, %2274 ]
  %2290 = icmp eq i64 %2275, 1
  %2291 = select i1 %2289, i1 %2290, i1 false
  %2292 = zext i1 %2291 to i64
  %2293 = trunc nuw nsw i64 %2275 to i32
  br label %2320
2294:
  %2295 = phi i64 [ %2318, %2294 ], [ 14, %2267 ]
  %2296 = phi i64 [ %2297, %2294 ], [ 0, %2267 ]
  %2297 = add nuw nsw i64 %2296, 1
  %2298 = shl i64 %2296, 2
  %2299 = add i64 %2298, %54
  %2300 = inttoptr i64 %2299 to ptr
  %2301 = load i32, ptr %2300, align 4
  %2302 = zext i32 %2301 to i64
  %2303 = and i32 %2301, 1
  %2304 = icmp ne i32 %2303, 0
  %2305 = and i64 %2302, 255
  %2306 = icmp eq i64 %2305, 10
  %2307 = or i1 %2304, %2306
  %2308 = and i32 %2301, 2
  %2309 = icmp eq i32 %2308, 0
  %2310 = select i1 %2309, i64 4, i64 255
  %2311 = and i64 %2310, %2302
  %2312 = select i1 %2307, i64 1, i64 %2311
  %2313 = icmp eq i64 %2312, %2295
  %2314 = icmp eq i64 %2312, 14
  %2315 = or i1 %2313, %2314
  %2316 = icmp eq i64 %2295, 14
  %2317 = select i1 %2316, i64 %2312, i64 255
  %2318 = select i1 %2315, i64 %2295, i64 %2317
  %2319 = icmp eq i64 %2096, %2297
  br i1 %2319, label %2274, label %2294
2320:
  %2321 = phi i64 [ %2266, %2260 ], [ %2292, %2288 ]
  %2322 = phi i32 [ %2090, %2260 ], [ %2293, %2288 ]
  %2323 = shl nsw i64 %2096, 1
  %2324 = or i64 %2321, %2323
  %2325 = trunc i64 %2324 to i32
  %2326 = inttoptr i64 %2259 to ptr
  store i32 %2325, ptr %2326, align 4
  %2327 = add i64 %2259, 4
  %2328 = inttoptr i64 %2327 to ptr
  store i32 %2322, ptr %2328, align 4
  br i1 %2151, label %2331, label %2329
2329:
  %2330 = add nsw i64 %2259, 8
  br label %2352
2331:
  %2332 = add nsw i64 %2259, 256
  %2333 = inttoptr i64 %2332 to ptr
  tail call void @llvm.prefetch.p0(ptr %2333, i32 0, i32 3, i32 1)
  %2334 = ashr i64 %2256, 1
  %2335 = load i64, ptr %2130, align 8
  %2336 = add i64 %2335, %2886
  %2337 = inttoptr i64 %2336 to ptr
  %2338 = load i64, ptr %2337, align 8
  %2339 = load i64, ptr %2119, align 8
  %2340 = add nsw i64 %2339, %2121
  %2341 = inttoptr i64 %2340 to ptr
  %2342 = load i64, ptr %2341, align 8
  %2343 = add nsw i64 %2342, 1
  %2344 = shl nsw i64 %2343, 1
  %2345 = add nsw i64 %2338, -8
  %2346 = shl nuw i64 1, %2345
  %2347 = icmp sgt i64 %2344, %2346
  br i1 %2347, label %2362, label %2455
2348:
  %2349 = icmp sgt i64 %2096, -2
  br i1 %2349, label %2350, label %2493
2350:
  %2351 = add nsw i64 %2096, 1
  br label %2486
2352:
  %2353 = phi i64 [ 0, %2329 ], [ %2354, %2352 ]
  %2354 = add nuw nsw i64 %2353, 1
  %2355 = shl i64 %2353, 2
  %2356 = add i64 %2355, %54
  %2357 = inttoptr i64 %2356 to ptr
  %2358 = load i32, ptr %2357, align 4
  %2359 = add i64 %2330, %2355
  %2360 = inttoptr i64 %2359 to ptr
  store i32 %2358, ptr %2360, align 4
  %2361 = icmp eq i64 %2354, %2096
  br i1 %2361, label %2331, label %2352
2362:
  %2363 = shl i64 16, %2338
  %2364 = add i64 %2108, 136
  %2365 = inttoptr i64 %2364 to ptr
  %2366 = load i64, ptr %2365, align 8
  %2367 = icmp sgt i64 %2363, %2366
  br i1 %2367, label %2348, label %2368
2368:
  %2369 = load i64, ptr %2136, align 8
  %2370 = shl i64 %2893, %2345
  %2371 = add nsw i64 %2369, %2370
  %2372 = icmp eq i64 %2345, 63
  %2373 = select i1 %2372, i64 0, i64 %2346
  %2374 = icmp sgt i64 %2373, 0
  br i1 %2374, label %2375, label %2396
2375:
  %2376 = add nsw i64 %2338, -7
  %2377 = shl i64 %2893, %2376
  %2378 = shl nsw i64 -1, %2376
  %2379 = xor i64 %2378, -1
  br label %2419
2380:
  %2381 = load i64, ptr %2136, align 8
  %2382 = add nsw i64 %2381, %2377
  %2383 = lshr i64 %2425, 32
  %2384 = and i64 %2383, %2379
  %2385 = shl nuw nsw i64 %2384, 3
  %2386 = add i64 %2382, %2385
  %2387 = inttoptr i64 %2386 to ptr
  %2388 = load i64, ptr %2387, align 8
  %2389 = icmp eq i64 %2388, 0
  br i1 %2389, label %2436, label %2427
2390:
  %2391 = icmp eq i64 %2421, %2373
  br i1 %2391, label %2392, label %2419
2392:
  %2393 = load i64, ptr %2130, align 8
  %2394 = add i64 %2393, %2886
  %2395 = inttoptr i64 %2394 to ptr
  br label %2396
2396:
  %2397 = phi ptr [ %2395, %2392 ], [ %2337, %2368 ]
  %2398 = atomicrmw add ptr %2397, i64 1 acq_rel, align 8
  %2399 = add nsw i64 %2338, 1
  br label %2438
2400:
  %2401 = add i64 %2108, 88
  %2402 = inttoptr i64 %2401 to ptr
  store atomic i64 %2453, ptr %2402 release, align 8
  %2403 = icmp sgt i64 %2448, %2338
  %2404 = icmp sgt i64 %2338, 12
  %2405 = and i1 %2404, %2403
  br i1 %2405, label %2406, label %2455
2406:
  %2407 = load i64, ptr %2136, align 8
  %2408 = shl i64 2048, %2345
  %2409 = add nsw i64 %2407, %2408
  %2410 = add i64 %2108, 152
  %2411 = inttoptr i64 %2410 to ptr
  %2412 = load i64, ptr %2411, align 8
  %2413 = shl i64 8, %2338
  %2414 = add i64 %2108, 160
  %2415 = inttoptr i64 %2414 to ptr
  %2416 = load i64, ptr %2415, align 8
  %2417 = inttoptr i64 %2412 to ptr
  %2418 = tail call i64 %2417(i64 %2409, i64 %2413, i64 %2416)
  br label %2455
2419:
  %2420 = phi i64 [ 0, %2375 ], [ %2421, %2390 ]
  %2421 = add nuw nsw i64 %2420, 1
  %2422 = shl i64 %2420, 3
  %2423 = add i64 %2371, %2422
  %2424 = inttoptr i64 %2423 to ptr
  %2425 = load i64, ptr %2424, align 8
  %2426 = icmp eq i64 %2425, 0
  br i1 %2426, label %2390, label %2380
2427:
  %2428 = phi i64 [ %2430, %2427 ], [ %2384, %2380 ]
  %2429 = add nuw nsw i64 %2428, 1
  %2430 = and i64 %2429, %2379
  %2431 = shl i64 %2430, 3
  %2432 = add i64 %2431, %2382
  %2433 = inttoptr i64 %2432 to ptr
  %2434 = load i64, ptr %2433, align 8
  %2435 = icmp eq i64 %2434, 0
  br i1 %2435, label %2436, label %2427
2436:
  %2437 = phi ptr [ %2387, %2380 ], [ %2433, %2427 ]
  store atomic i64 %2425, ptr %2437 release, align 8
  br label %2390
2438:
  %2439 = phi i64 [ %2399, %2396 ], [ %2453, %2438 ]
  %2440 = phi i64 [ %2399, %2396 ], [ %2448, %2438 ]
  %2441 = phi i64 [ 0, %2396 ], [ %2442, %2438 ]
  %2442 = add nuw nsw i64 %2441, 1
  %2443 = shl i64 %2441, 3
  %2444 = load i64, ptr %2130, align 8
  %2445 = add i64 %2444, %2443
  %2446 = inttoptr i64 %2445 to ptr
  %2447 = load atomic i64, ptr %2446 acquire, align 8
  %2448 = tail call i64 @llvm.smin.i64(i64 %2447, i64 %2440)
  %2449 = load i64, ptr %2130, align 8
  %2450 = add i64 %2449, %2443
  %2451 = inttoptr i64 %2450 to ptr
  %2452 = load atomic i64, ptr %2451 acquire, align 8
  %2453 = tail call i64 @llvm.smax.i64(i64 %2452, i64 %2439)
  %2454 = icmp eq i64 %2442, 256
  br i1 %2454, label %2400, label %2438
2455:
  %2456 = phi i64 [ %2338, %2331 ], [ %2399, %2406 ], [ %2399, %2400 ]
  %2457 = load i64, ptr %2119, align 8
  %2458 = add nsw i64 %2457, %2121
  %2459 = inttoptr i64 %2458 to ptr
  store i64 %2343, ptr %2459, align 8
  %2460 = load i64, ptr %2136, align 8
  %2461 = add nsw i64 %2456, -8
  %2462 = shl i64 %2893, %2461
  %2463 = add nsw i64 %2460, %2462
  %2464 = shl nuw i64 %2881, 32
  %2465 = or i64 %2334, %2464
  %2466 = shl nsw i64 -1, %2461
  %2467 = xor i64 %2466, -1
  %2468 = lshr i64 %2465, 32
  %2469 = and i64 %2468, %2467
  %2470 = shl nuw nsw i64 %2469, 3
  %2471 = add i64 %2463, %2470
  %2472 = inttoptr i64 %2471 to ptr
  %2473 = load i64, ptr %2472, align 8
  %2474 = icmp eq i64 %2473, 0
  br i1 %2474, label %2484, label %2475
2475:
  %2476 = phi i64 [ %2478, %2475 ], [ %2469, %2455 ]
  %2477 = add nuw nsw i64 %2476, 1
  %2478 = and i64 %2477, %2467
  %2479 = shl i64 %2478, 3
  %2480 = add i64 %2479, %2463
  %2481 = inttoptr i64 %2480 to ptr
  %2482 = load i64, ptr %2481, align 8
  %2483 = icmp eq i64 %2482, 0
  br i1 %2483, label %2484, label %2475
2484:
  %2485 = phi ptr [ %2472, %2455 ], [ %2481, %2475 ]
  store atomic i64 %2465, ptr %2485 release, align 8
  br label %2493
2486:
  %2487 = phi i64 [ %2488, %2486 ], [ 0, %2350 ]
  %2488 = add nuw nsw i64 %2487, 1
  %2489 = shl i64 %2487, 2
  %2490 = add i64 %2489, %2259
  %2491 = inttoptr i64 %2490 to ptr
  store i32 0, ptr %2491, align 4
  %2492 = icmp eq i64 %2487, %2351
  br i1 %2492, label %2493, label %2486
2493:
  %2494 = phi i64 [ 0, %2255 ], [ %2334, %2484 ], [ 0, %2206 ], [ 0, %2191 ], [ %2781, %2830 ], [ 0, %2220 ], [ 0, %2200 ], [ 0, %2176 ], [ 0, %2348 ], [ 0, %2486 ]
  %2495 = add i64 %2108, 112
  %2496 = inttoptr i64 %2495 to ptr
  %2497 = load i64, ptr %2496, align 8
  %2498 = inttoptr i64 %2497 to ptr
  %2499 = tail call i64 %2498(i64 %2123)
  br label %2763
2500:
  %2501 = add i64 %2108, 512
  %2502 = inttoptr i64 %2501 to ptr
  %2503 = load i64, ptr %2502, align 8
  %2504 = icmp eq i32 %2092, 0
  %2505 = select i1 %2504, i64 0, i64 8
  %2506 = and i64 %2503, 8
  %2507 = xor i64 %2506, %2505
  %2508 = add nsw i64 %2507, %2503
  %2509 = add nsw i64 %2508, %2112
  %2510 = add i64 %2108, 88
  %2511 = inttoptr i64 %2510 to ptr
  %2512 = load atomic i64, ptr %2511 acquire, align 8
  %2513 = shl i64 8, %2512
  %2514 = add nsw i64 %2509, %2513
  %2515 = add i64 %2108, 136
  %2516 = inttoptr i64 %2515 to ptr
  %2517 = load i64, ptr %2516, align 8
  %2518 = icmp sgt i64 %2514, %2517
  br i1 %2518, label %2766, label %2519
2519:
  %2520 = add nsw i64 %2508, %2108
  br i1 %2504, label %2528, label %2521
2521:
  %2522 = shl nuw nsw i64 %2093, 1
  %2523 = add nsw i64 %2108, %2522
  %2524 = inttoptr i64 %2523 to ptr
  %2525 = load i32, ptr %2524, align 4
  %2526 = and i32 %2525, 1
  %2527 = zext nneg i32 %2526 to i64
  br label %2582
2528:
  %2529 = icmp slt i64 %2096, 1
  br i1 %2529, label %2530, label %2556
2530:
  %2531 = icmp eq i64 %2096, 0
  br i1 %2531, label %2532, label %2536
2532:
  %2533 = inttoptr i64 %2520 to ptr
  store i32 1, ptr %2533, align 4
  %2534 = add i64 %2520, 4
  %2535 = inttoptr i64 %2534 to ptr
  store i32 14, ptr %2535, align 4
  br label %2594
2536:
  %2537 = phi i64 [ 14, %2530 ], [ %2580, %2556 ]
  %2538 = inttoptr i64 %54 to ptr
  %2539 = load i32, ptr %2538, align 4
  %2540 = icmp eq i32 %2539, 3
  br i1 %2540, label %2541, label %2550
2541:
  %2542 = add i64 %2109, %55
  %2543 = inttoptr i64 %2542 to ptr
  %2544 = load i32, ptr %2543, align 4
  %2545 = zext i32 %2544 to i64
  %2546 = shl nsw i64 %2096, 1
  %2547 = and i64 %2546, 4294967294
  %2548 = or disjoint i64 %2547, 1
  %2549 = icmp eq i64 %2548, %2545
  br label %2550
2550:
  %2551 = phi i1 [ %2549, %2541 ], [ false, %2536 ]
  %2552 = icmp eq i64 %2537, 1
  %2553 = select i1 %2551, i1 %2552, i1 false
  %2554 = zext i1 %2553 to i64
  %2555 = trunc nuw nsw i64 %2537 to i32
  br label %2582
2556:
  %2557 = phi i64 [ %2580, %2556 ], [ 14, %2528 ]
  %2558 = phi i64 [ %2559, %2556 ], [ 0, %2528 ]
  %2559 = add nuw nsw i64 %2558, 1
  %2560 = shl i64 %2558, 2
  %2561 = add i64 %2560, %54
  %2562 = inttoptr i64 %2561 to ptr
  %2563 = load i32, ptr %2562, align 4
  %2564 = zext i32 %2563 to i64
  %2565 = and i32 %2563, 1
  %2566 = icmp ne i32 %2565, 0
  %2567 = and i64 %2564, 255
  %2568 = icmp eq i64 %2567, 10
  %2569 = or i1 %2566, %2568
  %2570 = and i32 %2563, 2
  %2571 = icmp eq i32 %2570, 0
  %2572 = select i1 %2571, i64 4, i64 255
  %2573 = and i64 %2572, %2564
  %2574 = select i1 %2569, i64 1, i64 %2573
  %2575 = icmp eq i64 %2574, %2557
  %2576 = icmp eq i64 %2574, 14
  %2577 = or i1 %2575, %2576
  %2578 = icmp eq i64 %2557, 14
  %2579 = select i1 %2578, i64 %2574, i64 255
  %2580 = select i1 %2577, i64 %2557, i64 %2579
  %2581 = icmp eq i64 %2096, %2559
  br i1 %2581, label %2536, label %2556
2582:
  %2583 = phi i32 [ %2090, %2521 ], [ %2555, %2550 ]
  %2584 = phi i64 [ %2527, %2521 ], [ %2554, %2550 ]
  %2585 = shl nsw i64 %2096, 1
  %2586 = or i64 %2584, %2585
  %2587 = trunc i64 %2586 to i32
  %2588 = inttoptr i64 %2520 to ptr
  store i32 %2587, ptr %2588, align 4
  %2589 = add i64 %2520, 4
  %2590 = inttoptr i64 %2589 to ptr
  store i32 %2583, ptr %2590, align 4
  %2591 = icmp slt i64 %2096, 1
  br i1 %2591, label %2594, label %2592
2592:
  %2593 = add nsw i64 %2520, 8
  br label %2623
2594:
  %2595 = add nsw i64 %2520, 256
  %2596 = inttoptr i64 %2595 to ptr
  tail call void @llvm.prefetch.p0(ptr %2596, i32 0, i32 3, i32 1)
  %2597 = ashr i64 %2508, 1
  %2598 = add i64 %2108, 120
  %2599 = inttoptr i64 %2598 to ptr
  %2600 = load i64, ptr %2599, align 8
  %2601 = add i64 %2600, %2886
  %2602 = inttoptr i64 %2601 to ptr
  %2603 = load i64, ptr %2602, align 8
  %2604 = add i64 %2108, 96
  %2605 = inttoptr i64 %2604 to ptr
  %2606 = load i64, ptr %2605, align 8
  %2607 = shl nuw nsw i64 %2885, 7
  %2608 = add nsw i64 %2606, %2607
  %2609 = inttoptr i64 %2608 to ptr
  %2610 = load i64, ptr %2609, align 8
  %2611 = add nsw i64 %2610, 1
  %2612 = shl nsw i64 %2611, 1
  %2613 = add nsw i64 %2603, -8
  %2614 = shl nuw i64 1, %2613
  %2615 = icmp sgt i64 %2612, %2614
  br i1 %2615, label %2633, label %2616
2616:
  %2617 = add i64 %2108, 80
  %2618 = inttoptr i64 %2617 to ptr
  br label %2724
2619:
  %2620 = icmp sgt i64 %2096, -2
  br i1 %2620, label %2621, label %2832
2621:
  %2622 = add nsw i64 %2096, 1
  br label %2756
2623:
  %2624 = phi i64 [ 0, %2592 ], [ %2625, %2623 ]
  %2625 = add nuw nsw i64 %2624, 1
  %2626 = shl i64 %2624, 2
  %2627 = add i64 %2626, %54
  %2628 = inttoptr i64 %2627 to ptr
  %2629 = load i32, ptr %2628, align 4
  %2630 = add i64 %2593, %2626
  %2631 = inttoptr i64 %2630 to ptr
  store i32 %2629, ptr %2631, align 4
  %2632 = icmp eq i64 %2625, %2096
  br i1 %2632, label %2594, label %2623
2633:
  %2634 = shl i64 16, %2603
  %2635 = load i64, ptr %2516, align 8
  %2636 = icmp sgt i64 %2634, %2635
  br i1 %2636, label %2619, label %2637
2637:
  %2638 = add i64 %2108, 80
  %2639 = inttoptr i64 %2638 to ptr
  %2640 = load i64, ptr %2639, align 8
  %2641 = shl i64 %2893, %2613
  %2642 = add nsw i64 %2640, %2641
  %2643 = icmp eq i64 %2613, 63
  %2644 = select i1 %2643, i64 0, i64 %2614
  %2645 = icmp sgt i64 %2644, 0
  br i1 %2645, label %2646, label %2667
2646:
  %2647 = add nsw i64 %2603, -7
  %2648 = shl i64 %2893, %2647
  %2649 = shl nsw i64 -1, %2647
  %2650 = xor i64 %2649, -1
  br label %2688
2651:
  %2652 = load i64, ptr %2639, align 8
  %2653 = add nsw i64 %2652, %2648
  %2654 = lshr i64 %2694, 32
  %2655 = and i64 %2654, %2650
  %2656 = shl nuw nsw i64 %2655, 3
  %2657 = add i64 %2653, %2656
  %2658 = inttoptr i64 %2657 to ptr
  %2659 = load i64, ptr %2658, align 8
  %2660 = icmp eq i64 %2659, 0
  br i1 %2660, label %2705, label %2696
2661:
  %2662 = icmp eq i64 %2690, %2644
  br i1 %2662, label %2663, label %2688
2663:
  %2664 = load i64, ptr %2599, align 8
  %2665 = add i64 %2664, %2886
  %2666 = inttoptr i64 %2665 to ptr
  br label %2667
2667:
  %2668 = phi ptr [ %2666, %2663 ], [ %2602, %2637 ]
  %2669 = atomicrmw add ptr %2668, i64 1 acq_rel, align 8
  %2670 = add nsw i64 %2603, 1
  br label %2707
2671:
  store atomic i64 %2722, ptr %2511 release, align 8
  %2672 = icmp sgt i64 %2717, %2603
  %2673 = icmp sgt i64 %2603, 12
  %2674 = and i1 %2673, %2672
  br i1 %2674, label %2675, label %2724
2675:
  %2676 = load i64, ptr %2639, align 8
  %2677 = shl i64 2048, %2613
  %2678 = add nsw i64 %2676, %2677
  %2679 = add i64 %2108, 152
  %2680 = inttoptr i64 %2679 to ptr
  %2681 = load i64, ptr %2680, align 8
  %2682 = shl i64 8, %2603
  %2683 = add i64 %2108, 160
  %2684 = inttoptr i64 %2683 to ptr
  %2685 = load i64, ptr %2684, align 8
  %2686 = inttoptr i64 %2681 to ptr
  %2687 = tail call i64 %2686(i64 %2678, i64 %2682, i64 %2685)
  br label %2724
2688:
  %2689 = phi i64 [ 0, %2646 ], [ %2690, %2661 ]
  %2690 = add nuw nsw i64 %2689, 1
  %2691 = shl i64 %2689, 3
  %2692 = add i64 %2642, %2691
  %2693 = inttoptr i64 %2692 to ptr
  %2694 = load i64, ptr %2693, align 8
  %2695 = icmp eq i64 %2694, 0
  br i1 %2695, label %2661, label %2651
2696:
  %2697 = phi i64 [ %2699, %2696 ], [ %2655, %2651 ]
  %2698 = add nuw nsw i64 %2697, 1
  %2699 = and i64 %2698, %2650
  %2700 = shl i64 %2699, 3
  %2701 = add i64 %2700, %2653
  %2702 = inttoptr i64 %2701 to ptr
  %2703 = load i64, ptr %2702, align 8
  %2704 = icmp eq i64 %2703, 0
  br i1 %2704, label %2705, label %2696
2705:
  %2706 = phi ptr [ %2658, %2651 ], [ %2702, %2696 ]
  store atomic i64 %2694, ptr %2706 release, align 8
  br label %2661
2707:
  %2708 = phi i64 [ %2670, %2667 ], [ %2717, %2707 ]
  %2709 = phi i64 [ %2670, %2667 ], [ %2722, %2707 ]
  %2710 = phi i64 [ 0, %2667 ], [ %2711, %2707 ]
  %2711 = add nuw nsw i64 %2710, 1
  %2712 = shl i64 %2710, 3
  %2713 = load i64, ptr %2599, align 8
  %2714 = add i64 %2713, %2712
  %2715 = inttoptr i64 %2714 to ptr
  %2716 = load atomic i64, ptr %2715 acquire, align 8
  %2717 = tail call i64 @llvm.smin.i64(i64 %2716, i64 %2708)
  %2718 = load i64, ptr %2599, align 8
  %2719 = add i64 %2718, %2712
  %2720 = inttoptr i64 %2719 to ptr
  %2721 = load atomic i64, ptr %2720 acquire, align 8
  %2722 = tail call i64 @llvm.smax.i64(i64 %2721, i64 %2709)
  %2723 = icmp eq i64 %2711, 256
  br i1 %2723, label %2671, label %2707
2724:
  %2725 = phi ptr [ %2618, %2616 ], [ %2639, %2671 ], [ %2639, %2675 ]
  %2726 = phi i64 [ %2603, %2616 ], [ %2670, %2671 ], [ %2670, %2675 ]
  %2727 = load i64, ptr %2605, align 8
  %2728 = add nsw i64 %2727, %2607
  %2729 = inttoptr i64 %2728 to ptr
  store i64 %2611, ptr %2729, align 8
  %2730 = load i64, ptr %2725, align 8
  %2731 = add nsw i64 %2726, -8
  %2732 = shl i64 %2893, %2731
  %2733 = add nsw i64 %2730, %2732
  %2734 = shl nuw i64 %2881, 32
  %2735 = or i64 %2597, %2734
  %2736 = shl nsw i64 -1, %2731
  %2737 = xor i64 %2736, -1
  %2738 = lshr i64 %2735, 32
  %2739 = and i64 %2738, %2737
  %2740 = shl nuw nsw i64 %2739, 3
  %2741 = add i64 %2733, %2740
  %2742 = inttoptr i64 %2741 to ptr
  %2743 = load i64, ptr %2742, align 8
  %2744 = icmp eq i64 %2743, 0
  br i1 %2744, label %2754, label %2745
2745:
  %2746 = phi i64 [ %2748, %2745 ], [ %2739, %2724 ]
  %2747 = add nuw nsw i64 %2746, 1
  %2748 = and i64 %2747, %2737
  %2749 = shl i64 %2748, 3
  %2750 = add i64 %2749, %2733
  %2751 = inttoptr i64 %2750 to ptr
  %2752 = load i64, ptr %2751, align 8
  %2753 = icmp eq i64 %2752, 0
  br i1 %2753, label %2754, label %2745
2754:
  %2755 = phi ptr [ %2742, %2724 ], [ %2751, %2745 ]
  store atomic i64 %2735, ptr %2755 release, align 8
  br label %2832
2756:
  %2757 = phi i64 [ %2758, %2756 ], [ 0, %2621 ]
  %2758 = add nuw nsw i64 %2757, 1
  %2759 = shl i64 %2757, 2
  %2760 = add i64 %2759, %2520
  %2761 = inttoptr i64 %2760 to ptr
  store i32 0, ptr %2761, align 4
  %2762 = icmp eq i64 %2757, %2622
  br i1 %2762, label %2832, label %2756
2763:
  %2764 = phi i64 [ %2494, %2493 ], [ %2833, %2832 ]
  %2765 = icmp eq i64 %2764, 0
  br i1 %2765, label %2766, label %2962
2766:
  %2767 = add i64 %2108, 144
  %2768 = inttoptr i64 %2767 to ptr
  store i64 1, ptr %2768, align 8
  %2769 = add i64 %2108, 64
  %2770 = inttoptr i64 %2769 to ptr
  store i64 1, ptr %2770, align 8
  %2771 = add i64 %2108, 72
  %2772 = inttoptr i64 %2771 to ptr
  %2773 = load i64, ptr %2772, align 8
  %2774 = inttoptr i64 %2773 to ptr
  store i64 1, ptr %2774, align 8
  store i64 2, ptr %25, align 8
  br label %3101
2775:
  %2776 = phi i64 [ %2795, %2789 ], [ %2147, %2117 ]
  %2777 = phi i64 [ %2791, %2789 ], [ %2143, %2117 ]
  %2778 = lshr i64 %2776, 32
  %2779 = icmp eq i64 %2778, %2881
  br i1 %2779, label %2780, label %2789
2780:
  %2781 = and i64 %2776, 4294967295
  %2782 = shl nuw nsw i64 %2781, 1
  %2783 = add nsw i64 %2782, %2108
  %2784 = inttoptr i64 %2783 to ptr
  %2785 = load i32, ptr %2784, align 4
  %2786 = lshr i32 %2785, 1
  %2787 = zext nneg i32 %2786 to i64
  %2788 = icmp eq i64 %2096, %2787
  br i1 %2788, label %2797, label %2789
2789:
  %2790 = add nuw nsw i64 %2777, 1
  %2791 = and i64 %2790, %2142
  %2792 = shl i64 %2791, 3
  %2793 = add i64 %2792, %2140
  %2794 = inttoptr i64 %2793 to ptr
  %2795 = load atomic i64, ptr %2794 acquire, align 8
  %2796 = icmp eq i64 %2795, 0
  br i1 %2796, label %2149, label %2775
2797:
  %2798 = and i64 %2776, 7
  %2799 = icmp eq i64 %2798, 4
  br i1 %2799, label %2800, label %2805
2800:
  %2801 = add i64 %2783, 4
  %2802 = inttoptr i64 %2801 to ptr
  %2803 = load i32, ptr %2802, align 4
  %2804 = zext i32 %2803 to i64
  br label %2805
2805:
  %2806 = phi i64 [ %2804, %2800 ], [ 0, %2797 ]
  %2807 = icmp eq i64 %2806, %2093
  br i1 %2807, label %2808, label %2789
2808:
  %2809 = add nsw i64 %2783, 8
  br label %2810
2810:
  %2811 = phi i64 [ 0, %2808 ], [ %2828, %2827 ]
  %2812 = shl nsw i64 %2811, 2
  %2813 = add nsw i64 %2809, %2812
  %2814 = add nsw i64 %2812, %54
  %2815 = inttoptr i64 %2813 to ptr
  %2816 = load <8 x i32>, ptr %2815, align 4
  %2817 = inttoptr i64 %2814 to ptr
  %2818 = load <8 x i32>, ptr %2817, align 4
  %2819 = icmp ne <8 x i32> %2816, %2818
  %2820 = bitcast <8 x i1> %2819 to i8
  %2821 = icmp eq i8 %2820, 0
  br i1 %2821, label %2827, label %2822
2822:
  %2823 = tail call i8 @llvm.cttz.i8(i8 %2820, i1 true)
  %2824 = zext nneg i8 %2823 to i64
  %2825 = or disjoint i64 %2811, %2824
  %2826 = icmp slt i64 %2825, %2096
  br i1 %2826, label %2789, label %2830
2827:
  %2828 = add nuw nsw i64 %2811, 8
  %2829 = icmp slt i64 %2828, %2096
  br i1 %2829, label %2810, label %2830
2830:
  %2831 = icmp eq i64 %2781, 0
  br i1 %2831, label %2149, label %2493
2832:
  %2833 = phi i64 [ %2597, %2754 ], [ 0, %2619 ], [ 0, %2756 ]
  store atomic i64 %2509, ptr %2502 release, align 8
  br label %2763
2834:
  %2835 = phi i64 [ %2851, %2834 ], [ %2099, %2101 ]
  %2836 = phi i64 [ %2852, %2834 ], [ 0, %2101 ]
  %2837 = shl i64 %2836, 2
  %2838 = add i64 %2837, %54
  %2839 = inttoptr i64 %2838 to ptr
  %2840 = load i64, ptr %2839, align 4
  %2841 = xor i64 %2840, -6884282663029611473
  %2842 = add i64 %2102, %2837
  %2843 = inttoptr i64 %2842 to ptr
  %2844 = load i64, ptr %2843, align 4
  %2845 = xor i64 %2844, %2835
  %2846 = zext i64 %2841 to i128
  %2847 = zext i64 %2845 to i128
  %2848 = mul nuw i128 %2847, %2846
  %2849 = lshr i128 %2848, 64
  %2850 = xor i128 %2849, %2848
  %2851 = trunc i128 %2850 to i64
  %2852 = add nuw nsw i64 %2836, 4
  %2853 = icmp sgt i64 %2836, %2103
  br i1 %2853, label %2854, label %2834
2854:
  %2855 = phi i64 [ %2099, %2086 ], [ %2851, %2834 ]
  %2856 = phi i64 [ 0, %2086 ], [ %2852, %2834 ]
  %2857 = icmp slt i64 %2856, %2096
  br i1 %2857, label %2858, label %2874
2858:
  %2859 = phi i64 [ %2871, %2858 ], [ %2855, %2854 ]
  %2860 = phi i64 [ %2872, %2858 ], [ %2856, %2854 ]
  %2861 = shl i64 %2860, 2
  %2862 = add i64 %2861, %54
  %2863 = inttoptr i64 %2862 to ptr
  %2864 = load i32, ptr %2863, align 4
  %2865 = zext i32 %2864 to i64
  %2866 = xor i64 %2859, %2865
  %2867 = zext i64 %2866 to i128
  %2868 = mul nuw i128 %2867, 15485907386658061715
  %2869 = lshr i128 %2868, 64
  %2870 = xor i128 %2869, %2868
  %2871 = trunc i128 %2870 to i64
  %2872 = add nuw nsw i64 %2860, 1
  %2873 = icmp eq i64 %2872, %2096
  br i1 %2873, label %2874, label %2858
2874:
  %2875 = phi i64 [ %2855, %2854 ], [ %2871, %2858 ]
  %2876 = zext i64 %2875 to i128
  %2877 = mul nuw i128 %2876, 15485907386658061715
  %2878 = lshr i128 %2877, 64
  %2879 = xor i128 %2878, %2877
  %2880 = trunc i128 %2879 to i64
  %2881 = and i64 %2880, 4294967295
  %2882 = add i64 %2094, 120
  %2883 = inttoptr i64 %2882 to ptr
  %2884 = load i64, ptr %2883, align 8
  %2885 = lshr i64 %2881, 24
  %2886 = shl nuw nsw i64 %2885, 3
  %2887 = add i64 %2886, %2884
  %2888 = inttoptr i64 %2887 to ptr
  %2889 = load atomic i64, ptr %2888 acquire, align 8
  %2890 = add i64 %2094, 80
  %2891 = inttoptr i64 %2890 to ptr
  %2892 = load i64, ptr %2891, align 8
  %2893 = or disjoint i64 %2886, 2048
  %2894 = add nsw i64 %2889, -8
  %2895 = shl i64 %2893, %2894
  %2896 = add nsw i64 %2895, %2892
  %2897 = shl nsw i64 -1, %2894
  %2898 = xor i64 %2897, -1
  %2899 = and i64 %2881, %2898
  %2900 = shl nuw nsw i64 %2899, 3
  %2901 = add i64 %2896, %2900
  %2902 = inttoptr i64 %2901 to ptr
  %2903 = load atomic i64, ptr %2902 acquire, align 8
  %2904 = icmp eq i64 %2903, 0
  br i1 %2904, label %2104, label %2905
2905:
  %2906 = phi i64 [ %2925, %2919 ], [ %2903, %2874 ]
  %2907 = phi i64 [ %2921, %2919 ], [ %2899, %2874 ]
  %2908 = lshr i64 %2906, 32
  %2909 = icmp eq i64 %2908, %2881
  br i1 %2909, label %2910, label %2919
2910:
  %2911 = and i64 %2906, 4294967295
  %2912 = shl nuw nsw i64 %2911, 1
  %2913 = add nsw i64 %2912, %2094
  %2914 = inttoptr i64 %2913 to ptr
  %2915 = load i32, ptr %2914, align 4
  %2916 = lshr i32 %2915, 1
  %2917 = zext nneg i32 %2916 to i64
  %2918 = icmp eq i64 %2096, %2917
  br i1 %2918, label %2927, label %2919
2919:
  %2920 = add nuw nsw i64 %2907, 1
  %2921 = and i64 %2920, %2898
  %2922 = shl i64 %2921, 3
  %2923 = add i64 %2922, %2896
  %2924 = inttoptr i64 %2923 to ptr
  %2925 = load atomic i64, ptr %2924 acquire, align 8
  %2926 = icmp eq i64 %2925, 0
  br i1 %2926, label %2104, label %2905
2927:
  %2928 = and i64 %2906, 7
  %2929 = icmp eq i64 %2928, 4
  br i1 %2929, label %2930, label %2935
2930:
  %2931 = add i64 %2913, 4
  %2932 = inttoptr i64 %2931 to ptr
  %2933 = load i32, ptr %2932, align 4
  %2934 = zext i32 %2933 to i64
  br label %2935
2935:
  %2936 = phi i64 [ %2934, %2930 ], [ 0, %2927 ]
  %2937 = icmp eq i64 %2936, %2093
  br i1 %2937, label %2938, label %2919
2938:
  %2939 = add nsw i64 %2913, 8
  br label %2940
2940:
  %2941 = phi i64 [ 0, %2938 ], [ %2958, %2957 ]
  %2942 = shl nsw i64 %2941, 2
  %2943 = add nsw i64 %2939, %2942
  %2944 = add nsw i64 %2942, %54
  %2945 = inttoptr i64 %2943 to ptr
  %2946 = load <8 x i32>, ptr %2945, align 4
  %2947 = inttoptr i64 %2944 to ptr
  %2948 = load <8 x i32>, ptr %2947, align 4
  %2949 = icmp ne <8 x i32> %2946, %2948
  %2950 = bitcast <8 x i1> %2949 to i8
  %2951 = icmp eq i8 %2950, 0
  br i1 %2951, label %2957, label %2952
2952:
  %2953 = tail call i8 @llvm.cttz.i8(i8 %2950, i1 true)
  %2954 = zext nneg i8 %2953 to i64
  %2955 = or disjoint i64 %2941, %2954
  %2956 = icmp slt i64 %2955, %2096
  br i1 %2956, label %2919, label %2960
2957:
  %2958 = add nuw nsw i64 %2941, 8
  %2959 = icmp slt i64 %2958, %2096
  br i1 %2959, label %2940, label %2960
2960:
  %2961 = icmp eq i64 %2911, 0
  br i1 %2961, label %2104, label %2962
2962:
  %2963 = phi i64 [ %2911, %2960 ], [ %2764, %2763 ]
  %2964 = load i64, ptr %49, align 8
  %2965 = add nsw i64 %2964, %2963
  %2966 = load i64, ptr %29, align 8
  %2967 = sub i64 %2965, %2966
  %2968 = inttoptr i64 %2967 to ptr
  store i32 %58, ptr %2968, align 4
  %2969 = load i64, ptr %39, align 8
  %2970 = add nsw i64 %2969, %59
  %2971 = load i64, ptr %29, align 8
  %2972 = sub i64 %2970, %2971
  %2973 = trunc i64 %2963 to i32
  %2974 = inttoptr i64 %2972 to ptr
  store i32 %2973, ptr %2974, align 4
  br label %3101
2975:
  %2976 = shl nsw i64 %2040, 2
  %2977 = add nsw i64 %2976, %54
  store i64 %2977, ptr %31, align 8
  %2978 = load i64, ptr %2032, align 8
  %2979 = add nuw nsw i64 %2033, 8
  %2980 = add nsw i64 %2979, %2976
  %2981 = add i64 %2980, %2978
  %2982 = inttoptr i64 %2981 to ptr
  %2983 = load i32, ptr %2982, align 4
  %2984 = ashr i32 %2983, 1
  %2985 = icmp slt i32 %2984, 1
  br i1 %2985, label %2043, label %2986
2986:
  %2987 = zext nneg i32 %2984 to i64
  br label %3009
2988:
  %2989 = and i64 %2040, -9223372036854775801
  %2990 = icmp sgt i64 %2989, 0
  %2991 = trunc nsw i64 %2040 to i32
  %2992 = sdiv i32 %2991, 8
  %2993 = zext nneg i32 %2992 to i64
  %2994 = zext i1 %2990 to i64
  %2995 = add nuw nsw i64 %2993, %2994
  %2996 = icmp eq i64 %2995, 0
  br i1 %2996, label %2975, label %2997
2997:
  %2998 = phi i64 [ %3001, %2997 ], [ 0, %2988 ]
  %2999 = phi i64 [ %3000, %2997 ], [ %2995, %2988 ]
  %3000 = add nsw i64 %2999, -1
  %3001 = add nuw nsw i64 %2998, 8
  %3002 = shl nsw i64 %2998, 2
  %3003 = add nsw i64 %2041, %3002
  %3004 = add nsw i64 %3002, %54
  %3005 = inttoptr i64 %3003 to ptr
  %3006 = load <8 x i32>, ptr %3005, align 4
  %3007 = inttoptr i64 %3004 to ptr
  store <8 x i32> %3006, ptr %3007, align 4
  %3008 = icmp samesign ugt i64 %2999, 1
  br i1 %3008, label %2997, label %2975
3009:
  %3010 = phi i64 [ %3072, %3070 ], [ %2977, %2986 ]
  %3011 = phi i64 [ %3012, %3070 ], [ %2987, %2986 ]
  %3012 = add nsw i64 %3011, -1
  %3013 = sub i64 %3010, %54
  %3014 = add nuw i64 %3013, 3
  %3015 = lshr i64 %3014, 2
  %3016 = icmp slt i64 %3013, 1
  %3017 = icmp eq i64 %3015, 0
  %3018 = select i1 %3016, i1 true, i1 %3017
  br i1 %3018, label %3019, label %3024
3019:
  %3020 = phi i64 [ %3010, %3009 ], [ %3046, %3044 ]
  %3021 = sub nsw i64 %3020, %3010
  %3022 = ashr i64 %3021, 2
  %3023 = icmp slt i64 %3022, 1
  br i1 %3023, label %3070, label %3060
3024:
  %3025 = phi i64 [ %3046, %3044 ], [ %3010, %3009 ]
  %3026 = phi i64 [ %3028, %3044 ], [ %3015, %3009 ]
  %3027 = phi i64 [ %3029, %3044 ], [ %54, %3009 ]
  %3028 = add nsw i64 %3026, -1
  %3029 = add i64 %3027, 4
  %3030 = inttoptr i64 %3027 to ptr
  %3031 = load i32, ptr %3030, align 4
  %3032 = zext i32 %3031 to i64
  %3033 = load i64, ptr %2032, align 8
  %3034 = shl nuw nsw i64 %3032, 1
  %3035 = add nsw i64 %3034, %3033
  %3036 = add nsw i64 %3035, 8
  %3037 = inttoptr i64 %3035 to ptr
  %3038 = load i32, ptr %3037, align 4
  %3039 = lshr i32 %3038, 1
  %3040 = zext nneg i32 %3039 to i64
  %3041 = add nuw nsw i64 %3040, 7
  %3042 = lshr i64 %3041, 3
  %3043 = icmp eq i64 %3042, 0
  br i1 %3043, label %3044, label %3048
3044:
  %3045 = shl nuw nsw i64 %3040, 2
  %3046 = add nsw i64 %3045, %3025
  store i64 %3046, ptr %31, align 8
  %3047 = icmp samesign ugt i64 %3026, 1
  br i1 %3047, label %3024, label %3019
3048:
  %3049 = phi i64 [ %3051, %3048 ], [ %3042, %3024 ]
  %3050 = phi i64 [ %3052, %3048 ], [ 0, %3024 ]
  %3051 = add nsw i64 %3049, -1
  %3052 = add nuw nsw i64 %3050, 8
  %3053 = shl nsw i64 %3050, 2
  %3054 = add nsw i64 %3036, %3053
  %3055 = add nsw i64 %3053, %3025
  %3056 = inttoptr i64 %3054 to ptr
  %3057 = load <8 x i32>, ptr %3056, align 4
  %3058 = inttoptr i64 %3055 to ptr
  store <8 x i32> %3057, ptr %3058, align 4
  %3059 = icmp samesign ugt i64 %3049, 1
  br i1 %3059, label %3048, label %3044
3060:
  %3061 = phi i64 [ %3062, %3060 ], [ 0, %3019 ]
  %3062 = add nuw nsw i64 %3061, 1
  %3063 = shl i64 %3061, 2
  %3064 = add i64 %3063, %3010
  %3065 = inttoptr i64 %3064 to ptr
  %3066 = load i32, ptr %3065, align 4
  %3067 = add i64 %3063, %54
  %3068 = inttoptr i64 %3067 to ptr
  store i32 %3066, ptr %3068, align 4
  %3069 = icmp eq i64 %3022, %3062
  br i1 %3069, label %3070, label %3060
3070:
  %3071 = and i64 %3021, -4
  %3072 = add nsw i64 %3071, %54
  store i64 %3072, ptr %31, align 8
  %3073 = icmp sgt i64 %3011, 1
  br i1 %3073, label %3009, label %2043
3074:
  %3075 = load i64, ptr %25, align 8
  %3076 = icmp eq i64 %3075, 0
  br i1 %3076, label %53, label %3105
3077:
  %3078 = add i64 %11, 112
  %3079 = inttoptr i64 %3078 to ptr
  %3080 = load i64, ptr %3079, align 8
  %3081 = inttoptr i64 %3080 to ptr
  %3082 = tail call i64 %3081(i64 %15)
  %3083 = load i64, ptr %25, align 8
  %3084 = icmp eq i64 %3083, 0
  %3085 = zext i1 %3084 to i8
  store i8 %3085, ptr %0, align 1
  ret void
3086:
  %3087 = icmp eq i64 %3090, %5
  br i1 %3087, label %3077, label %3088
3088:
  %3089 = phi i64 [ 0, %27 ], [ %3090, %3086 ]
  %3090 = add nuw nsw i64 %3089, 1
  %3091 = shl i64 %3089, 2
  %3092 = add i64 %3091, %4
  %3093 = inttoptr i64 %3092 to ptr
  %3094 = load i32, ptr %3093, align 4
  %3095 = zext i32 %3094 to i64
  %3096 = and i64 %3095, 3
  %3097 = icmp eq i64 %3096, 0
  %3098 = load i64, ptr %29, align 8
  %3099 = icmp sle i64 %3098, %3095
  %3100 = and i1 %3099, %3097
  br i1 %3100, label %50, label %3086
3101:
  %3102 = load i64, ptr %31, align 8
  %3103 = sub nsw i64 %3102, %23
  %3104 = icmp ult i64 %3103, 4
  br i1 %3104, label %3105, label %3074
3105:
  %3106 = load i64, ptr %36, align 8
  %3107 = add nsw i64 %3106, %3095
  %3108 = load i64, ptr %29, align 8
  %3109 = sub i64 %3107, %3108
  %3110 = inttoptr i64 %3109 to ptr
  %3111 = load i32, ptr %3110, align 4
  store i32 %3111, ptr %3093, align 4
  br label %3086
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
  call fastcc void @0(ptr %8, i64 %0, i64 %1, i64 %2, i64 %29, i64 %11)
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
  %20 = icmp sgt i64 %19, 3
  br i1 %20, label %21, label %33
21:
  %22 = add nsw i64 %19, -8
  br label %23
23:
  %24 = phi i64 [ %31, %23 ], [ 0, %21 ]
  %25 = shl nsw i64 %24, 3
  %26 = add nsw i64 %25, %0
  %27 = add nsw i64 %25, %18
  %28 = inttoptr i64 %26 to ptr
  %29 = load <4 x i64>, ptr %28, align 8
  %30 = inttoptr i64 %27 to ptr
  store <4 x i64> %29, ptr %30, align 8
  %31 = add nuw nsw i64 %24, 4
  %32 = icmp sgt i64 %24, %22
  br i1 %32, label %33, label %23
33:
  %34 = phi i64 [ 0, %6 ], [ %31, %23 ]
  %35 = and i64 %17, 4
  %36 = icmp eq i64 %35, 0
  br i1 %36, label %45, label %37
37:
  %38 = shl nsw i64 %34, 3
  %39 = add nsw i64 %38, %0
  %40 = add nsw i64 %38, %18
  %41 = inttoptr i64 %39 to ptr
  %42 = load <2 x i64>, ptr %41, align 8
  %43 = inttoptr i64 %40 to ptr
  store <2 x i64> %42, ptr %43, align 8
  %44 = add nuw nsw i64 %34, 2
  br label %45
45:
  %46 = phi i64 [ %44, %37 ], [ %34, %33 ]
  %47 = and i64 %17, 2
  %48 = icmp eq i64 %47, 0
  br i1 %48, label %56, label %49
49:
  %50 = shl i64 %46, 3
  %51 = add i64 %50, %0
  %52 = inttoptr i64 %51 to ptr
  %53 = load i64, ptr %52, align 8
  %54 = add i64 %50, %18
  %55 = inttoptr i64 %54 to ptr
  store i64 %53, ptr %55, align 8
  br label %56
56:
  store i8 0, ptr %7, align 1
  call fastcc void @0(ptr %7, i64 %11, i64 %14, i64 3, i64 %18, i64 %17)
  %57 = load i8, ptr %7, align 1
  %58 = icmp eq i8 %57, 0
  %59 = icmp eq i64 %18, 0
  %60 = select i1 %58, i1 true, i1 %59
  br i1 %60, label %71, label %61
61:
  %62 = add i64 %14, 40
  %63 = inttoptr i64 %62 to ptr
  %64 = load i64, ptr %63, align 8
  %65 = inttoptr i64 %64 to ptr
  %66 = tail call i64 %65(i64 %18, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5)
  %67 = icmp sgt i64 %66, %2
  br i1 %67, label %71, label %68
68:
  %69 = load i64, ptr %16, align 8
  %70 = mul nsw i64 %69, %66
  call fastcc void @0(ptr %8, i64 %11, i64 %14, i64 2, i64 %1, i64 %70)
  br label %71
71:
  %72 = phi i64 [ 0, %56 ], [ %66, %68 ], [ %66, %61 ]
  ret i64 %72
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
  %17 = icmp sgt i64 %16, 3
  br i1 %17, label %18, label %30
18:
  %19 = add nsw i64 %16, -8
  br label %20
20:
  %21 = phi i64 [ %28, %20 ], [ 0, %18 ]
  %22 = shl nsw i64 %21, 3
  %23 = add nsw i64 %22, %0
  %24 = add nsw i64 %22, %15
  %25 = inttoptr i64 %23 to ptr
  %26 = load <4 x i64>, ptr %25, align 8
  %27 = inttoptr i64 %24 to ptr
  store <4 x i64> %26, ptr %27, align 8
  %28 = add nuw nsw i64 %21, 4
  %29 = icmp sgt i64 %21, %19
  br i1 %29, label %30, label %20
30:
  %31 = phi i64 [ 0, %4 ], [ %28, %20 ]
  %32 = and i64 %14, 4
  %33 = icmp eq i64 %32, 0
  br i1 %33, label %42, label %34
34:
  %35 = shl nsw i64 %31, 3
  %36 = add nsw i64 %35, %0
  %37 = add nsw i64 %35, %15
  %38 = inttoptr i64 %36 to ptr
  %39 = load <2 x i64>, ptr %38, align 8
  %40 = inttoptr i64 %37 to ptr
  store <2 x i64> %39, ptr %40, align 8
  %41 = add nuw nsw i64 %31, 2
  br label %42
42:
  %43 = phi i64 [ %41, %34 ], [ %31, %30 ]
  %44 = and i64 %14, 2
  %45 = icmp eq i64 %44, 0
  br i1 %45, label %53, label %46
46:
  %47 = shl i64 %43, 3
  %48 = add i64 %47, %0
  %49 = inttoptr i64 %48 to ptr
  %50 = load i64, ptr %49, align 8
  %51 = add i64 %47, %15
  %52 = inttoptr i64 %51 to ptr
  store i64 %50, ptr %52, align 8
  br label %53
53:
  store i8 0, ptr %5, align 1
  call fastcc void @0(ptr %5, i64 %8, i64 %11, i64 3, i64 %15, i64 %14)
  %54 = load i8, ptr %5, align 1
  %55 = icmp eq i8 %54, 0
  %56 = icmp eq i64 %15, 0
  %57 = select i1 %55, i1 true, i1 %56
  br i1 %57, label %65, label %58
58:
  %59 = load i64, ptr %10, align 8
  %60 = add i64 %59, 48
  %61 = inttoptr i64 %60 to ptr
  %62 = load i64, ptr %61, align 8
  %63 = inttoptr i64 %62 to ptr
  %64 = tail call i64 %63(i64 %15, i64 %1, i64 %2, i64 %3)
  br label %65
65:
  %66 = phi i64 [ %64, %58 ], [ 0, %53 ]
  ret i64 %66
}
declare i8 @llvm.cttz.i8(i8, i1 immarg)
declare i64 @llvm.smin.i64(i64, i64)
declare i64 @llvm.smax.i64(i64, i64)
