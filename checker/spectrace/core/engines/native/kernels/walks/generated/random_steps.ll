; made from 6edf4a4dda2f266af068727fe9159f92820e5449233b44a5eae3eb6fd97bf643
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
declare i64 @llvm.cttz.i64(i64, i1 immarg)
define i64 @run_walks(ptr %0, i64 %1, i64 %2) nounwind {
  %4 = load i64, ptr %0, align 8
  %5 = getelementptr i8, ptr %0, i64 112
  %6 = load i64, ptr %5, align 8
  %7 = getelementptr i8, ptr %0, i64 128
  %8 = load i64, ptr %7, align 8
  %9 = getelementptr i8, ptr %0, i64 160
  %10 = load i64, ptr %9, align 8
  %11 = getelementptr i8, ptr %0, i64 152
  %12 = load i64, ptr %11, align 8
  %13 = getelementptr i8, ptr %0, i64 104
  %14 = load i64, ptr %13, align 8
  %15 = inttoptr i64 %14 to ptr
  %16 = load i64, ptr %15, align 8
  %17 = icmp eq i64 %16, 0
  br i1 %17, label %18, label %433
18:
  %19 = getelementptr i8, ptr %0, i64 184
  %20 = getelementptr i8, ptr %0, i64 176
  %21 = getelementptr i8, ptr %0, i64 88
  %22 = getelementptr i8, ptr %0, i64 72
  %23 = shl nsw i64 %4, 3
  %24 = getelementptr i8, ptr %0, i64 64
  %25 = icmp sgt i64 %4, 3
  %26 = and i64 %4, 2
  %27 = icmp eq i64 %26, 0
  %28 = and i64 %4, 1
  %29 = icmp eq i64 %28, 0
  %30 = getelementptr i8, ptr %0, i64 192
  %31 = getelementptr i8, ptr %0, i64 208
  %32 = getelementptr i8, ptr %0, i64 256
  %33 = getelementptr i8, ptr %0, i64 40
  %34 = getelementptr i8, ptr %0, i64 200
  %35 = getelementptr i8, ptr %0, i64 24
  %36 = getelementptr i8, ptr %0, i64 120
  %37 = getelementptr i8, ptr %0, i64 16
  %38 = getelementptr i8, ptr %0, i64 48
  %39 = getelementptr i8, ptr %0, i64 248
  %40 = getelementptr i8, ptr %0, i64 80
  %41 = inttoptr i64 %10 to ptr
  %42 = getelementptr i8, ptr %0, i64 8
  %43 = getelementptr i8, ptr %0, i64 136
  %44 = add i64 %10, 8
  %45 = inttoptr i64 %44 to ptr
  %46 = add i64 %10, 16
  %47 = inttoptr i64 %46 to ptr
  %48 = add i64 %10, 24
  %49 = inttoptr i64 %48 to ptr
  %50 = getelementptr i8, ptr %0, i64 56
  %51 = getelementptr i8, ptr %0, i64 32
  %52 = getelementptr i8, ptr %0, i64 96
  %53 = getelementptr i8, ptr %0, i64 168
  %54 = getelementptr i8, ptr %0, i64 224
  %55 = getelementptr i8, ptr %0, i64 216
  %56 = getelementptr i8, ptr %0, i64 232
  %57 = getelementptr i8, ptr %0, i64 240
  %58 = load i64, ptr %19, align 8
  br label %64
59:
  %60 = phi i64 [ 264, %224 ], [ 264, %219 ], [ 264, %203 ], [ 144, %209 ]
  %61 = phi i64 [ %225, %224 ], [ %220, %219 ], [ %204, %203 ], [ %213, %209 ]
  %62 = phi i64 [ 5, %224 ], [ 4, %219 ], [ 3, %203 ], [ 2, %209 ]
  %63 = getelementptr i8, ptr %0, i64 %60
  store i64 %61, ptr %63, align 8
  br label %433
64:
  %65 = phi i64 [ %58, %18 ], [ %334, %333 ]
  %66 = icmp slt i64 %65, 0
  br i1 %66, label %67, label %89
67:
  %68 = load i64, ptr %20, align 8
  %69 = icmp eq i64 %68, %2
  br i1 %69, label %433, label %70
70:
  %71 = load i64, ptr %21, align 8
  %72 = mul i64 %68, -7046029254386353131
  %73 = add i64 %72, -7046029254386353131
  %74 = add i64 %73, %71
  %75 = lshr i64 %74, 32
  %76 = xor i64 %75, %74
  %77 = mul i64 %76, -2960836687051489901
  %78 = lshr i64 %77, 32
  %79 = xor i64 %78, %77
  %80 = mul i64 %79, -2960836687051489901
  %81 = lshr i64 %80, 32
  %82 = xor i64 %81, %80
  %83 = load i64, ptr %22, align 8
  %84 = mul i64 %81, %83
  %85 = lshr i64 %84, 32
  %86 = load i64, ptr %24, align 8
  %87 = mul nsw i64 %85, %23
  %88 = add nsw i64 %87, %86
  br i1 %25, label %342, label %353
89:
  %90 = phi i64 [ 0, %372 ], [ %65, %64 ]
  %91 = load i64, ptr %31, align 8
  %92 = icmp eq i64 %91, 0
  br i1 %92, label %126, label %93
93:
  %94 = mul nsw i64 %90, %23
  %95 = add nsw i64 %94, %91
  br i1 %25, label %96, label %107
96:
  %97 = phi i64 [ %104, %96 ], [ 0, %93 ]
  %98 = shl nsw i64 %97, 3
  %99 = add nsw i64 %98, %6
  %100 = add nsw i64 %98, %95
  %101 = inttoptr i64 %99 to ptr
  %102 = load <4 x i64>, ptr %101, align 8
  %103 = inttoptr i64 %100 to ptr
  store <4 x i64> %102, ptr %103, align 8
  %104 = add nuw nsw i64 %97, 4
  %105 = add nuw nsw i64 %97, 8
  %106 = icmp sgt i64 %105, %4
  br i1 %106, label %107, label %96
107:
  %108 = phi i64 [ 0, %93 ], [ %104, %96 ]
  br i1 %27, label %117, label %109
109:
  %110 = shl nsw i64 %108, 3
  %111 = add nsw i64 %110, %6
  %112 = add nsw i64 %110, %95
  %113 = inttoptr i64 %111 to ptr
  %114 = load <2 x i64>, ptr %113, align 8
  %115 = inttoptr i64 %112 to ptr
  store <2 x i64> %114, ptr %115, align 8
  %116 = add nsw i64 %108, 2
  br label %117
117:
  %118 = phi i64 [ %116, %109 ], [ %108, %107 ]
  br i1 %29, label %126, label %119
119:
  %120 = shl i64 %118, 3
  %121 = add i64 %120, %6
  %122 = inttoptr i64 %121 to ptr
  %123 = load i64, ptr %122, align 8
  %124 = add i64 %120, %95
  %125 = inttoptr i64 %124 to ptr
  store i64 %123, ptr %125, align 8
  br label %126
126:
  %127 = load i64, ptr %19, align 8
  %128 = icmp eq i64 %127, 0
  br i1 %128, label %149, label %129
129:
  %130 = load i64, ptr %32, align 8
  %131 = icmp slt i64 %127, %130
  %132 = load i64, ptr %33, align 8
  br i1 %131, label %133, label %136
133:
  %134 = load i64, ptr %34, align 8
  %135 = or i64 %134, %132
  br label %136
136:
  %137 = phi i64 [ %135, %133 ], [ %132, %129 ]
  %138 = load i64, ptr %35, align 8
  %139 = load i64, ptr %36, align 8
  %140 = inttoptr i64 %138 to ptr
  %141 = tail call i64 %140(i64 %6, i64 %139)
  %142 = and i64 %141, %137
  %143 = icmp eq i64 %142, 0
  br i1 %143, label %156, label %144
144:
  %145 = load i64, ptr %37, align 8
  %146 = load i64, ptr %36, align 8
  %147 = inttoptr i64 %145 to ptr
  %148 = tail call i64 %147(i64 %6, i64 %146, i64 %142)
  br label %156
149:
  %150 = load i64, ptr %38, align 8
  store i64 %150, ptr %34, align 8
  %151 = load i64, ptr %37, align 8
  %152 = load i64, ptr %33, align 8
  %153 = or i64 %152, %150
  %154 = inttoptr i64 %151 to ptr
  %155 = tail call i64 %154(i64 %6, i64 0, i64 %153)
  br label %156
156:
  %157 = phi i64 [ %155, %149 ], [ %148, %144 ], [ 0, %136 ]
  %158 = load i64, ptr %38, align 8
  %159 = and i64 %158, %157
  %160 = icmp eq i64 %159, 0
  br i1 %160, label %199, label %161
161:
  %162 = load i64, ptr %34, align 8
  %163 = xor i64 %159, -1
  %164 = and i64 %162, %163
  store i64 %164, ptr %34, align 8
  br label %165
165:
  %166 = phi i64 [ %159, %161 ], [ %169, %178 ]
  %167 = tail call i64 @llvm.cttz.i64(i64 %166, i1 true)
  %168 = add nsw i64 %166, -1
  %169 = and i64 %168, %166
  %170 = load i64, ptr %39, align 8
  %171 = shl nuw nsw i64 %167, 3
  %172 = add i64 %171, %170
  %173 = inttoptr i64 %172 to ptr
  %174 = load i64, ptr %173, align 8
  %175 = load i64, ptr %19, align 8
  %176 = icmp sgt i64 %174, %175
  br i1 %176, label %177, label %178
177:
  store i64 %175, ptr %173, align 8
  br label %178
178:
  %179 = icmp eq i64 %169, 0
  br i1 %179, label %180, label %165
180:
  %181 = load i64, ptr %38, align 8
  %182 = icmp eq i64 %181, 0
  br i1 %182, label %197, label %183
183:
  %184 = load i64, ptr %39, align 8
  br label %185
185:
  %186 = phi i64 [ %195, %185 ], [ 0, %183 ]
  %187 = phi i64 [ %190, %185 ], [ %181, %183 ]
  %188 = tail call i64 @llvm.cttz.i64(i64 %187, i1 true)
  %189 = add nsw i64 %187, -1
  %190 = and i64 %189, %187
  %191 = shl nuw nsw i64 %188, 3
  %192 = add i64 %191, %184
  %193 = inttoptr i64 %192 to ptr
  %194 = load i64, ptr %193, align 8
  %195 = tail call i64 @llvm.smax.i64(i64 %194, i64 %186)
  %196 = icmp eq i64 %190, 0
  br i1 %196, label %197, label %185
197:
  %198 = phi i64 [ 0, %180 ], [ %195, %185 ]
  store i64 %198, ptr %32, align 8
  br label %199
199:
  %200 = load i64, ptr %33, align 8
  %201 = and i64 %200, %157
  %202 = icmp eq i64 %201, 0
  br i1 %202, label %205, label %203
203:
  %204 = tail call i64 @llvm.cttz.i64(i64 %201, i1 true)
  br label %59
205:
  %206 = load i64, ptr %19, align 8
  %207 = load i64, ptr %40, align 8
  %208 = icmp eq i64 %206, %207
  br i1 %208, label %335, label %209
209:
  store i64 0, ptr %41, align 8
  %210 = load i64, ptr %42, align 8
  %211 = load i64, ptr %43, align 8
  %212 = inttoptr i64 %210 to ptr
  %213 = tail call i64 %212(i64 %6, i64 %8, i64 %211, i64 %12, i64 %10)
  %214 = load i64, ptr %43, align 8
  %215 = icmp sgt i64 %213, %214
  br i1 %215, label %59, label %216
216:
  %217 = load i64, ptr %45, align 8
  %218 = icmp eq i64 %217, 0
  br i1 %218, label %221, label %219
219:
  %220 = add nsw i64 %217, -1
  br label %59
221:
  %222 = load i64, ptr %47, align 8
  %223 = icmp eq i64 %222, 0
  br i1 %223, label %226, label %224
224:
  %225 = tail call i64 @llvm.cttz.i64(i64 %222, i1 true)
  br label %59
226:
  %227 = icmp eq i64 %213, 0
  br i1 %227, label %228, label %237
228:
  %229 = load i64, ptr %41, align 8
  %230 = icmp eq i64 %229, 0
  br i1 %230, label %231, label %237
231:
  %232 = load i64, ptr %49, align 8
  %233 = icmp eq i64 %232, 0
  br i1 %233, label %234, label %237
234:
  %235 = load i64, ptr %50, align 8
  %236 = icmp eq i64 %235, 0
  br i1 %236, label %237, label %433
237:
  %238 = load i64, ptr %51, align 8
  %239 = load i64, ptr %11, align 8
  %240 = load i64, ptr %52, align 8
  %241 = load i64, ptr %53, align 8
  %242 = load i64, ptr %54, align 8
  %243 = icmp slt i64 %238, 1
  br i1 %243, label %335, label %260
244:
  %245 = lshr i64 %283, 32
  %246 = icmp eq i64 %245, 0
  br i1 %246, label %335, label %247
247:
  %248 = load i64, ptr %30, align 8
  %249 = add i64 %248, -7046029254386353131
  %250 = lshr i64 %249, 32
  %251 = xor i64 %250, %249
  %252 = mul i64 %251, -2960836687051489901
  %253 = lshr i64 %252, 32
  %254 = xor i64 %253, %252
  %255 = mul i64 %254, -2960836687051489901
  %256 = lshr i64 %255, 32
  %257 = xor i64 %256, %255
  store i64 %257, ptr %30, align 8
  %258 = mul nuw i64 %256, %245
  %259 = or i64 %258, 4294967295
  br label %285
260:
  %261 = phi i64 [ %283, %260 ], [ 0, %237 ]
  %262 = phi i64 [ %263, %260 ], [ 0, %237 ]
  %263 = add nuw nsw i64 %262, 1
  %264 = shl i64 %262, 3
  %265 = add i64 %264, %241
  %266 = inttoptr i64 %265 to ptr
  store i64 %261, ptr %266, align 8
  %267 = add i64 %264, %242
  %268 = inttoptr i64 %267 to ptr
  %269 = load i64, ptr %268, align 8
  %270 = add i64 %264, %239
  %271 = inttoptr i64 %270 to ptr
  %272 = load i64, ptr %271, align 8
  %273 = or i64 %272, %269
  store i64 %273, ptr %268, align 8
  %274 = load i64, ptr %271, align 8
  %275 = and i64 %274, 4294967295
  %276 = add i64 %264, %240
  %277 = inttoptr i64 %276 to ptr
  %278 = load i64, ptr %277, align 8
  %279 = sub nsw i64 0, %275
  %280 = shl i64 %278, 32
  %281 = and i64 %280, %279
  %282 = add i64 %275, %261
  %283 = add i64 %282, %281
  %284 = icmp eq i64 %238, %263
  br i1 %284, label %244, label %260
285:
  %286 = phi i64 [ %295, %285 ], [ -1, %247 ]
  %287 = phi i64 [ %288, %285 ], [ 0, %247 ]
  %288 = add nuw nsw i64 %287, 1
  %289 = shl i64 %287, 3
  %290 = add i64 %289, %241
  %291 = inttoptr i64 %290 to ptr
  %292 = load i64, ptr %291, align 8
  %293 = icmp ule i64 %292, %259
  %294 = zext i1 %293 to i64
  %295 = add nsw i64 %286, %294
  %296 = icmp eq i64 %238, %288
  br i1 %296, label %373, label %285
297:
  %298 = phi i64 [ %305, %297 ], [ 0, %373 ]
  %299 = shl nsw i64 %298, 3
  %300 = add nsw i64 %299, %6
  %301 = add nsw i64 %299, %392
  %302 = inttoptr i64 %300 to ptr
  %303 = load <4 x i64>, ptr %302, align 8
  %304 = inttoptr i64 %301 to ptr
  store <4 x i64> %303, ptr %304, align 8
  %305 = add nuw nsw i64 %298, 4
  %306 = add nuw nsw i64 %298, 8
  %307 = icmp sgt i64 %306, %4
  br i1 %307, label %308, label %297
308:
  %309 = phi i64 [ 0, %373 ], [ %305, %297 ]
  br i1 %27, label %318, label %310
310:
  %311 = shl nsw i64 %309, 3
  %312 = add nsw i64 %311, %6
  %313 = add nsw i64 %311, %392
  %314 = inttoptr i64 %312 to ptr
  %315 = load <2 x i64>, ptr %314, align 8
  %316 = inttoptr i64 %313 to ptr
  store <2 x i64> %315, ptr %316, align 8
  %317 = add nsw i64 %309, 2
  br label %318
318:
  %319 = phi i64 [ %317, %310 ], [ %309, %308 ]
  br i1 %29, label %393, label %320
320:
  %321 = shl i64 %319, 3
  %322 = add i64 %321, %6
  %323 = inttoptr i64 %322 to ptr
  %324 = load i64, ptr %323, align 8
  %325 = add i64 %321, %392
  %326 = inttoptr i64 %325 to ptr
  store i64 %324, ptr %326, align 8
  br label %393
327:
  store i64 %428, ptr %57, align 8
  br label %328
328:
  %329 = load i64, ptr %13, align 8
  %330 = inttoptr i64 %329 to ptr
  %331 = load i64, ptr %330, align 8
  %332 = icmp eq i64 %331, 0
  br i1 %332, label %333, label %433
333:
  %334 = phi i64 [ %428, %328 ], [ -1, %335 ]
  br label %64
335:
  store i64 -1, ptr %19, align 8
  %336 = load i64, ptr %20, align 8
  %337 = add nsw i64 %336, 1
  store i64 %337, ptr %20, align 8
  %338 = load i64, ptr %13, align 8
  %339 = inttoptr i64 %338 to ptr
  %340 = load i64, ptr %339, align 8
  %341 = icmp eq i64 %340, 0
  br i1 %341, label %333, label %433
342:
  %343 = phi i64 [ %350, %342 ], [ 0, %70 ]
  %344 = shl nsw i64 %343, 3
  %345 = add nsw i64 %344, %88
  %346 = add nsw i64 %344, %6
  %347 = inttoptr i64 %345 to ptr
  %348 = load <4 x i64>, ptr %347, align 8
  %349 = inttoptr i64 %346 to ptr
  store <4 x i64> %348, ptr %349, align 8
  %350 = add nuw nsw i64 %343, 4
  %351 = add nuw nsw i64 %343, 8
  %352 = icmp sgt i64 %351, %4
  br i1 %352, label %353, label %342
353:
  %354 = phi i64 [ 0, %70 ], [ %350, %342 ]
  br i1 %27, label %363, label %355
355:
  %356 = shl nsw i64 %354, 3
  %357 = add nsw i64 %356, %88
  %358 = add nsw i64 %356, %6
  %359 = inttoptr i64 %357 to ptr
  %360 = load <2 x i64>, ptr %359, align 8
  %361 = inttoptr i64 %358 to ptr
  store <2 x i64> %360, ptr %361, align 8
  %362 = add nsw i64 %354, 2
  br label %363
363:
  %364 = phi i64 [ %362, %355 ], [ %354, %353 ]
  br i1 %29, label %372, label %365
365:
  %366 = shl i64 %364, 3
  %367 = add i64 %366, %88
  %368 = inttoptr i64 %367 to ptr
  %369 = load i64, ptr %368, align 8
  %370 = add i64 %366, %6
  %371 = inttoptr i64 %370 to ptr
  store i64 %369, ptr %371, align 8
  br label %372
372:
  store i64 %82, ptr %30, align 8
  store i64 0, ptr %19, align 8
  br label %89
373:
  %374 = shl i64 %295, 3
  %375 = load i64, ptr %55, align 8
  %376 = add i64 %375, %374
  %377 = inttoptr i64 %376 to ptr
  %378 = load i64, ptr %377, align 8
  %379 = add nsw i64 %378, 1
  store i64 %379, ptr %377, align 8
  %380 = add i64 %374, %241
  %381 = inttoptr i64 %380 to ptr
  %382 = load i64, ptr %381, align 8
  %383 = and i64 %382, 4294967295
  %384 = and i64 %257, 4294967295
  %385 = add i64 %374, %239
  %386 = inttoptr i64 %385 to ptr
  %387 = load i64, ptr %386, align 8
  %388 = and i64 %387, 4294967295
  %389 = mul nuw i64 %388, %384
  %390 = lshr i64 %389, 32
  %391 = add nuw nsw i64 %390, %383
  %392 = load i64, ptr %36, align 8
  br i1 %25, label %297, label %308
393:
  %394 = mul nsw i64 %391, %23
  %395 = add nsw i64 %394, %8
  br i1 %25, label %396, label %407
396:
  %397 = phi i64 [ %404, %396 ], [ 0, %393 ]
  %398 = shl nsw i64 %397, 3
  %399 = add nsw i64 %398, %395
  %400 = add nsw i64 %398, %6
  %401 = inttoptr i64 %399 to ptr
  %402 = load <4 x i64>, ptr %401, align 8
  %403 = inttoptr i64 %400 to ptr
  store <4 x i64> %402, ptr %403, align 8
  %404 = add nuw nsw i64 %397, 4
  %405 = add nuw nsw i64 %397, 8
  %406 = icmp sgt i64 %405, %4
  br i1 %406, label %407, label %396
407:
  %408 = phi i64 [ 0, %393 ], [ %404, %396 ]
  br i1 %27, label %417, label %409
409:
  %410 = shl nsw i64 %408, 3
  %411 = add nsw i64 %410, %395
  %412 = add nsw i64 %410, %6
  %413 = inttoptr i64 %411 to ptr
  %414 = load <2 x i64>, ptr %413, align 8
  %415 = inttoptr i64 %412 to ptr
  store <2 x i64> %414, ptr %415, align 8
  %416 = add nsw i64 %408, 2
  br label %417
417:
  %418 = phi i64 [ %416, %409 ], [ %408, %407 ]
  br i1 %29, label %426, label %419
419:
  %420 = shl i64 %418, 3
  %421 = add i64 %420, %395
  %422 = inttoptr i64 %421 to ptr
  %423 = load i64, ptr %422, align 8
  %424 = add i64 %420, %6
  %425 = inttoptr i64 %424 to ptr
  store i64 %423, ptr %425, align 8
  br label %426
426:
  %427 = load i64, ptr %19, align 8
  %428 = add nsw i64 %427, 1
  store i64 %428, ptr %19, align 8
  %429 = load i64, ptr %56, align 8
  %430 = add nsw i64 %429, 1
  store i64 %430, ptr %56, align 8
  %431 = load i64, ptr %57, align 8
  %432 = icmp slt i64 %427, %431
  br i1 %432, label %328, label %327
433:
  %434 = phi i64 [ %62, %59 ], [ 1, %3 ], [ 1, %335 ], [ 6, %234 ], [ 1, %328 ], [ 0, %67 ]
  ret i64 %434
}
declare i64 @llvm.smax.i64(i64, i64)
