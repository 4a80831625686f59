; made from bd444f4f68b75bc628bcb4c17190e638b66b27919173a082635f56edb03c52ff
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.14; python tests/generate_kernels.py writes it again
declare i64 @llvm.cttz.i64(i64, i1 immarg)
define i64 @run_walks(ptr %0, i64 %1, i64 %2) nounwind {
  %4 = load i64, ptr %0, align 8
  %5 = getelementptr i8, ptr %0, i64 120
  %6 = load i64, ptr %5, align 8
  %7 = getelementptr i8, ptr %0, i64 136
  %8 = load i64, ptr %7, align 8
  %9 = getelementptr i8, ptr %0, i64 168
  %10 = load i64, ptr %9, align 8
  %11 = getelementptr i8, ptr %0, i64 160
  %12 = load i64, ptr %11, align 8
  %13 = getelementptr i8, ptr %0, i64 112
  %14 = load i64, ptr %13, align 8
  %15 = inttoptr i64 %14 to ptr
  %16 = load i64, ptr %15, align 8
  %17 = icmp eq i64 %16, 0
  br i1 %17, label %18, label %498
18:
  %19 = getelementptr i8, ptr %0, i64 192
  %20 = getelementptr i8, ptr %0, i64 184
  %21 = getelementptr i8, ptr %0, i64 88
  %22 = getelementptr i8, ptr %0, i64 72
  %23 = shl nsw i64 %4, 3
  %24 = getelementptr i8, ptr %0, i64 64
  %25 = icmp slt i64 %4, 4
  %26 = and i64 %4, 2
  %27 = icmp eq i64 %26, 0
  %28 = and i64 %4, 1
  %29 = icmp eq i64 %28, 0
  %30 = getelementptr i8, ptr %0, i64 200
  %31 = getelementptr i8, ptr %0, i64 104
  %32 = getelementptr i8, ptr %0, i64 80
  %33 = getelementptr i8, ptr %0, i64 208
  %34 = getelementptr i8, ptr %0, i64 224
  %35 = getelementptr i8, ptr %0, i64 272
  %36 = getelementptr i8, ptr %0, i64 40
  %37 = getelementptr i8, ptr %0, i64 216
  %38 = getelementptr i8, ptr %0, i64 24
  %39 = getelementptr i8, ptr %0, i64 128
  %40 = getelementptr i8, ptr %0, i64 16
  %41 = getelementptr i8, ptr %0, i64 48
  %42 = getelementptr i8, ptr %0, i64 264
  %43 = inttoptr i64 %10 to ptr
  %44 = add i64 %10, 24
  %45 = inttoptr i64 %44 to ptr
  %46 = getelementptr i8, ptr %0, i64 8
  %47 = getelementptr i8, ptr %0, i64 144
  %48 = add i64 %10, 8
  %49 = inttoptr i64 %48 to ptr
  %50 = add i64 %10, 16
  %51 = inttoptr i64 %50 to ptr
  %52 = getelementptr i8, ptr %0, i64 56
  %53 = getelementptr i8, ptr %0, i64 32
  %54 = getelementptr i8, ptr %0, i64 96
  %55 = getelementptr i8, ptr %0, i64 176
  %56 = getelementptr i8, ptr %0, i64 240
  %57 = getelementptr i8, ptr %0, i64 232
  %58 = getelementptr i8, ptr %0, i64 248
  %59 = getelementptr i8, ptr %0, i64 256
  %60 = load i64, ptr %19, align 8
  br label %66
61:
  %62 = phi i64 [ 280, %250 ], [ 280, %245 ], [ 280, %225 ], [ 152, %234 ]
  %63 = phi i64 [ %251, %250 ], [ %246, %245 ], [ %226, %225 ], [ %239, %234 ]
  %64 = phi i64 [ 5, %250 ], [ 4, %245 ], [ 3, %225 ], [ 2, %234 ]
  %65 = getelementptr i8, ptr %0, i64 %62
  store i64 %63, ptr %65, align 8
  br label %498
66:
  %67 = phi i64 [ %60, %18 ], [ %406, %405 ]
  %68 = icmp slt i64 %67, 0
  br i1 %68, label %69, label %111
69:
  %70 = load i64, ptr %20, align 8
  %71 = icmp eq i64 %70, %2
  br i1 %71, label %498, label %72
72:
  %73 = load i64, ptr %21, align 8
  %74 = mul i64 %70, -7046029254386353131
  %75 = add i64 %74, -7046029254386353131
  %76 = add i64 %75, %73
  %77 = lshr i64 %76, 32
  %78 = xor i64 %77, %76
  %79 = mul i64 %78, -2960836687051489901
  %80 = lshr i64 %79, 32
  %81 = xor i64 %80, %79
  %82 = mul i64 %81, -2960836687051489901
  %83 = lshr i64 %82, 32
  %84 = xor i64 %83, %82
  %85 = load i64, ptr %22, align 8
  %86 = mul i64 %83, %85
  %87 = lshr i64 %86, 32
  %88 = load i64, ptr %24, align 8
  %89 = mul nsw i64 %87, %23
  %90 = add nsw i64 %89, %88
  br i1 %25, label %422, label %411
91:
  %92 = add i64 %84, -7046029254386353131
  %93 = lshr i64 %92, 32
  %94 = xor i64 %93, %92
  %95 = mul i64 %94, -2960836687051489901
  %96 = lshr i64 %95, 32
  %97 = xor i64 %96, %95
  %98 = mul i64 %97, -2960836687051489901
  %99 = lshr i64 %98, 32
  %100 = xor i64 %99, %98
  store i64 %100, ptr %30, align 8
  %101 = load i64, ptr %32, align 8
  %102 = tail call i64 @llvm.smin.i64(i64 %101, i64 2147483648)
  %103 = mul i64 %102, %99
  %104 = lshr i64 %103, 32
  %105 = lshr i64 %100, 30
  %106 = and i64 %105, 3
  %107 = tail call i64 @llvm.umin.i64(i64 %106, i64 2)
  %108 = mul nuw nsw i64 %107, %107
  %109 = mul nuw nsw i64 %108, %104
  %110 = lshr i64 %109, 2
  store i64 %110, ptr %33, align 8
  br label %111
111:
  %112 = phi i64 [ 0, %91 ], [ 0, %441 ], [ %67, %66 ]
  %113 = load i64, ptr %34, align 8
  %114 = icmp eq i64 %113, 0
  br i1 %114, label %148, label %115
115:
  %116 = mul nsw i64 %112, %23
  %117 = add nsw i64 %116, %113
  br i1 %25, label %129, label %118
118:
  %119 = phi i64 [ %127, %118 ], [ 4, %115 ]
  %120 = phi i64 [ %119, %118 ], [ 0, %115 ]
  %121 = shl nsw i64 %120, 3
  %122 = add nsw i64 %121, %6
  %123 = add nsw i64 %121, %117
  %124 = inttoptr i64 %122 to ptr
  %125 = load <4 x i64>, ptr %124, align 8
  %126 = inttoptr i64 %123 to ptr
  store <4 x i64> %125, ptr %126, align 8
  %127 = add nuw nsw i64 %119, 4
  %128 = icmp sgt i64 %127, %4
  br i1 %128, label %129, label %118
129:
  %130 = phi i64 [ 0, %115 ], [ %119, %118 ]
  br i1 %27, label %139, label %131
131:
  %132 = shl nsw i64 %130, 3
  %133 = add nsw i64 %132, %6
  %134 = add nsw i64 %132, %117
  %135 = inttoptr i64 %133 to ptr
  %136 = load <2 x i64>, ptr %135, align 8
  %137 = inttoptr i64 %134 to ptr
  store <2 x i64> %136, ptr %137, align 8
  %138 = or disjoint i64 %130, 2
  br label %139
139:
  %140 = phi i64 [ %138, %131 ], [ %130, %129 ]
  br i1 %29, label %148, label %141
141:
  %142 = shl i64 %140, 3
  %143 = add i64 %142, %6
  %144 = inttoptr i64 %143 to ptr
  %145 = load i64, ptr %144, align 8
  %146 = add i64 %142, %117
  %147 = inttoptr i64 %146 to ptr
  store i64 %145, ptr %147, align 8
  br label %148
148:
  %149 = load i64, ptr %19, align 8
  %150 = icmp eq i64 %149, 0
  br i1 %150, label %171, label %151
151:
  %152 = load i64, ptr %35, align 8
  %153 = icmp slt i64 %149, %152
  %154 = load i64, ptr %36, align 8
  br i1 %153, label %155, label %158
155:
  %156 = load i64, ptr %37, align 8
  %157 = or i64 %156, %154
  br label %158
158:
  %159 = phi i64 [ %157, %155 ], [ %154, %151 ]
  %160 = load i64, ptr %38, align 8
  %161 = load i64, ptr %39, align 8
  %162 = inttoptr i64 %160 to ptr
  %163 = tail call i64 %162(i64 %6, i64 %161)
  %164 = and i64 %163, %159
  %165 = icmp eq i64 %164, 0
  br i1 %165, label %178, label %166
166:
  %167 = load i64, ptr %40, align 8
  %168 = load i64, ptr %39, align 8
  %169 = inttoptr i64 %167 to ptr
  %170 = tail call i64 %169(i64 %6, i64 %168, i64 %164)
  br label %178
171:
  %172 = load i64, ptr %41, align 8
  store i64 %172, ptr %37, align 8
  %173 = load i64, ptr %40, align 8
  %174 = load i64, ptr %36, align 8
  %175 = or i64 %174, %172
  %176 = inttoptr i64 %173 to ptr
  %177 = tail call i64 %176(i64 %6, i64 0, i64 %175)
  br label %178
178:
  %179 = phi i64 [ %177, %171 ], [ %170, %166 ], [ 0, %158 ]
  %180 = load i64, ptr %41, align 8
  %181 = and i64 %180, %179
  %182 = icmp eq i64 %181, 0
  br i1 %182, label %221, label %183
183:
  %184 = load i64, ptr %37, align 8
  %185 = xor i64 %181, -1
  %186 = and i64 %184, %185
  store i64 %186, ptr %37, align 8
  br label %187
187:
  %188 = phi i64 [ %181, %183 ], [ %191, %217 ]
  %189 = tail call i64 @llvm.cttz.i64(i64 %188, i1 true)
  %190 = add nsw i64 %188, -1
  %191 = and i64 %190, %188
  %192 = load i64, ptr %42, align 8
  %193 = shl nuw nsw i64 %189, 3
  %194 = add i64 %193, %192
  %195 = inttoptr i64 %194 to ptr
  %196 = load i64, ptr %195, align 8
  %197 = load i64, ptr %19, align 8
  %198 = icmp sgt i64 %196, %197
  br i1 %198, label %199, label %217
199:
  store i64 %197, ptr %195, align 8
  br label %217
200:
  %201 = load i64, ptr %41, align 8
  %202 = icmp eq i64 %201, 0
  br i1 %202, label %219, label %203
203:
  %204 = load i64, ptr %42, align 8
  br label %205
205:
  %206 = phi i64 [ %201, %203 ], [ %210, %205 ]
  %207 = phi i64 [ 0, %203 ], [ %215, %205 ]
  %208 = tail call i64 @llvm.cttz.i64(i64 %206, i1 true)
  %209 = add nsw i64 %206, -1
  %210 = and i64 %209, %206
  %211 = shl nuw nsw i64 %208, 3
  %212 = add i64 %211, %204
  %213 = inttoptr i64 %212 to ptr
  %214 = load i64, ptr %213, align 8
  %215 = tail call i64 @llvm.smax.i64(i64 %214, i64 %207)
  %216 = icmp eq i64 %210, 0
  br i1 %216, label %219, label %205
217:
  %218 = icmp eq i64 %191, 0
  br i1 %218, label %200, label %187
219:
  %220 = phi i64 [ 0, %200 ], [ %215, %205 ]
  store i64 %220, ptr %35, align 8
  br label %221
221:
  %222 = load i64, ptr %36, align 8
  %223 = and i64 %222, %179
  %224 = icmp eq i64 %223, 0
  br i1 %224, label %227, label %225
225:
  %226 = tail call i64 @llvm.cttz.i64(i64 %223, i1 true)
  br label %61
227:
  %228 = load i64, ptr %19, align 8
  %229 = load i64, ptr %32, align 8
  %230 = icmp eq i64 %228, %229
  br i1 %230, label %231, label %234
231:
  store i64 -1, ptr %19, align 8
  %232 = load i64, ptr %20, align 8
  %233 = add nsw i64 %232, 1
  store i64 %233, ptr %20, align 8
  br label %405
234:
  store i64 0, ptr %43, align 8
  %235 = load i64, ptr %30, align 8
  store i64 %235, ptr %45, align 8
  %236 = load i64, ptr %46, align 8
  %237 = load i64, ptr %47, align 8
  %238 = inttoptr i64 %236 to ptr
  %239 = tail call i64 %238(i64 %6, i64 %8, i64 %237, i64 %12, i64 %10)
  %240 = load i64, ptr %47, align 8
  %241 = icmp sgt i64 %239, %240
  br i1 %241, label %61, label %242
242:
  %243 = load i64, ptr %49, align 8
  %244 = icmp eq i64 %243, 0
  br i1 %244, label %247, label %245
245:
  %246 = add nsw i64 %243, -1
  br label %61
247:
  %248 = load i64, ptr %51, align 8
  %249 = icmp eq i64 %248, 0
  br i1 %249, label %252, label %250
250:
  %251 = tail call i64 @llvm.cttz.i64(i64 %248, i1 true)
  br label %61
252:
  %253 = load i64, ptr %45, align 8
  %254 = load i64, ptr %52, align 8
  %255 = icmp eq i64 %254, 0
  br i1 %255, label %263, label %256
256:
  %257 = icmp eq i64 %253, 2
  br i1 %257, label %498, label %258
258:
  %259 = load i64, ptr %43, align 8
  %260 = add nsw i64 %259, %239
  %261 = sub i64 0, %253
  %262 = icmp eq i64 %260, %261
  br i1 %262, label %498, label %263
263:
  %264 = load i64, ptr %53, align 8
  %265 = load i64, ptr %11, align 8
  %266 = load i64, ptr %31, align 8
  %267 = load i64, ptr %19, align 8
  %268 = load i64, ptr %33, align 8
  %269 = icmp slt i64 %267, %268
  br i1 %269, label %272, label %270
270:
  %271 = load i64, ptr %54, align 8
  br label %272
272:
  %273 = phi i64 [ %271, %270 ], [ %266, %263 ]
  %274 = load i64, ptr %55, align 8
  %275 = load i64, ptr %56, align 8
  %276 = icmp slt i64 %264, 1
  br i1 %276, label %371, label %334
277:
  %278 = lshr i64 %357, 32
  %279 = icmp eq i64 %278, 0
  br i1 %279, label %371, label %280
280:
  %281 = load i64, ptr %30, align 8
  %282 = add i64 %281, -7046029254386353131
  %283 = lshr i64 %282, 32
  %284 = xor i64 %283, %282
  %285 = mul i64 %284, -2960836687051489901
  %286 = lshr i64 %285, 32
  %287 = xor i64 %286, %285
  %288 = mul i64 %287, -2960836687051489901
  %289 = lshr i64 %288, 32
  %290 = xor i64 %289, %288
  store i64 %290, ptr %30, align 8
  %291 = mul nuw i64 %289, %278
  %292 = or i64 %291, 4294967295
  br label %359
293:
  %294 = shl i64 %369, 3
  %295 = load i64, ptr %57, align 8
  %296 = add i64 %295, %294
  %297 = inttoptr i64 %296 to ptr
  %298 = load i64, ptr %297, align 8
  %299 = add nsw i64 %298, 1
  store i64 %299, ptr %297, align 8
  %300 = icmp eq i64 %266, 0
  br i1 %300, label %444, label %301
301:
  %302 = add i64 %294, %266
  %303 = inttoptr i64 %302 to ptr
  %304 = load i64, ptr %303, align 8
  %305 = load i64, ptr %54, align 8
  %306 = add i64 %305, %294
  %307 = inttoptr i64 %306 to ptr
  %308 = load i64, ptr %307, align 8
  %309 = icmp eq i64 %304, %308
  br i1 %309, label %444, label %310
310:
  %311 = load i64, ptr %30, align 8
  %312 = add i64 %311, -7046029254386353131
  %313 = lshr i64 %312, 32
  %314 = xor i64 %313, %312
  %315 = mul i64 %314, -2960836687051489901
  %316 = lshr i64 %315, 32
  %317 = xor i64 %316, %315
  %318 = mul i64 %317, -2960836687051489901
  %319 = lshr i64 %318, 32
  %320 = xor i64 %319, %318
  store i64 %320, ptr %30, align 8
  %321 = load i64, ptr %32, align 8
  %322 = load i64, ptr %19, align 8
  %323 = sub nsw i64 %321, %322
  %324 = tail call i64 @llvm.smin.i64(i64 %323, i64 2147483648)
  %325 = mul i64 %319, %324
  %326 = lshr i64 %325, 32
  %327 = lshr i64 %320, 30
  %328 = and i64 %327, 3
  %329 = tail call i64 @llvm.umin.i64(i64 %328, i64 2)
  %330 = mul nuw nsw i64 %329, %326
  %331 = mul nuw nsw i64 %330, %329
  %332 = lshr i64 %331, 2
  %333 = add nsw i64 %332, %322
  store i64 %333, ptr %33, align 8
  br label %444
334:
  %335 = phi i64 [ %357, %334 ], [ 0, %272 ]
  %336 = phi i64 [ %337, %334 ], [ 0, %272 ]
  %337 = add nuw nsw i64 %336, 1
  %338 = shl i64 %336, 3
  %339 = add i64 %338, %274
  %340 = inttoptr i64 %339 to ptr
  store i64 %335, ptr %340, align 8
  %341 = add i64 %338, %275
  %342 = inttoptr i64 %341 to ptr
  %343 = load i64, ptr %342, align 8
  %344 = add i64 %338, %265
  %345 = inttoptr i64 %344 to ptr
  %346 = load i64, ptr %345, align 8
  %347 = or i64 %346, %343
  store i64 %347, ptr %342, align 8
  %348 = load i64, ptr %345, align 8
  %349 = and i64 %348, 4294967295
  %350 = add i64 %338, %273
  %351 = inttoptr i64 %350 to ptr
  %352 = load i64, ptr %351, align 8
  %353 = sub nsw i64 0, %349
  %354 = shl i64 %352, 32
  %355 = and i64 %354, %353
  %356 = add i64 %349, %335
  %357 = add i64 %356, %355
  %358 = icmp eq i64 %264, %337
  br i1 %358, label %277, label %334
359:
  %360 = phi i64 [ %369, %359 ], [ -1, %280 ]
  %361 = phi i64 [ %362, %359 ], [ 0, %280 ]
  %362 = add nuw nsw i64 %361, 1
  %363 = shl i64 %361, 3
  %364 = add i64 %363, %274
  %365 = inttoptr i64 %364 to ptr
  %366 = load i64, ptr %365, align 8
  %367 = icmp ule i64 %366, %292
  %368 = zext i1 %367 to i64
  %369 = add nsw i64 %360, %368
  %370 = icmp eq i64 %264, %362
  br i1 %370, label %293, label %359
371:
  store i64 -1, ptr %19, align 8
  %372 = load i64, ptr %20, align 8
  %373 = add nsw i64 %372, 1
  store i64 %373, ptr %20, align 8
  br label %405
374:
  %375 = phi i64 [ %383, %374 ], [ 4, %444 ]
  %376 = phi i64 [ %375, %374 ], [ 0, %444 ]
  %377 = shl nsw i64 %376, 3
  %378 = add nsw i64 %377, %6
  %379 = add nsw i64 %377, %457
  %380 = inttoptr i64 %378 to ptr
  %381 = load <4 x i64>, ptr %380, align 8
  %382 = inttoptr i64 %379 to ptr
  store <4 x i64> %381, ptr %382, align 8
  %383 = add nuw nsw i64 %375, 4
  %384 = icmp sgt i64 %383, %4
  br i1 %384, label %385, label %374
385:
  %386 = phi i64 [ 0, %444 ], [ %375, %374 ]
  br i1 %27, label %395, label %387
387:
  %388 = shl nsw i64 %386, 3
  %389 = add nsw i64 %388, %6
  %390 = add nsw i64 %388, %457
  %391 = inttoptr i64 %389 to ptr
  %392 = load <2 x i64>, ptr %391, align 8
  %393 = inttoptr i64 %390 to ptr
  store <2 x i64> %392, ptr %393, align 8
  %394 = or disjoint i64 %386, 2
  br label %395
395:
  %396 = phi i64 [ %394, %387 ], [ %386, %385 ]
  br i1 %29, label %458, label %397
397:
  %398 = shl i64 %396, 3
  %399 = add i64 %398, %6
  %400 = inttoptr i64 %399 to ptr
  %401 = load i64, ptr %400, align 8
  %402 = add i64 %398, %457
  %403 = inttoptr i64 %402 to ptr
  store i64 %401, ptr %403, align 8
  br label %458
404:
  store i64 %493, ptr %59, align 8
  br label %405
405:
  %406 = phi i64 [ %493, %491 ], [ %493, %404 ], [ -1, %371 ], [ -1, %231 ]
  %407 = load i64, ptr %13, align 8
  %408 = inttoptr i64 %407 to ptr
  %409 = load i64, ptr %408, align 8
  %410 = icmp eq i64 %409, 0
  br i1 %410, label %66, label %498
411:
  %412 = phi i64 [ %420, %411 ], [ 4, %72 ]
  %413 = phi i64 [ %412, %411 ], [ 0, %72 ]
  %414 = shl nsw i64 %413, 3
  %415 = add nsw i64 %414, %90
  %416 = add nsw i64 %414, %6
  %417 = inttoptr i64 %415 to ptr
  %418 = load <4 x i64>, ptr %417, align 8
  %419 = inttoptr i64 %416 to ptr
  store <4 x i64> %418, ptr %419, align 8
  %420 = add nuw nsw i64 %412, 4
  %421 = icmp sgt i64 %420, %4
  br i1 %421, label %422, label %411
422:
  %423 = phi i64 [ 0, %72 ], [ %412, %411 ]
  br i1 %27, label %432, label %424
424:
  %425 = shl nsw i64 %423, 3
  %426 = add nsw i64 %425, %90
  %427 = add nsw i64 %425, %6
  %428 = inttoptr i64 %426 to ptr
  %429 = load <2 x i64>, ptr %428, align 8
  %430 = inttoptr i64 %427 to ptr
  store <2 x i64> %429, ptr %430, align 8
  %431 = or disjoint i64 %423, 2
  br label %432
432:
  %433 = phi i64 [ %431, %424 ], [ %423, %422 ]
  br i1 %29, label %441, label %434
434:
  %435 = shl i64 %433, 3
  %436 = add i64 %435, %90
  %437 = inttoptr i64 %436 to ptr
  %438 = load i64, ptr %437, align 8
  %439 = add i64 %435, %6
  %440 = inttoptr i64 %439 to ptr
  store i64 %438, ptr %440, align 8
  br label %441
441:
  store i64 %84, ptr %30, align 8
  store i64 0, ptr %19, align 8
  %442 = load i64, ptr %31, align 8
  %443 = icmp eq i64 %442, 0
  br i1 %443, label %111, label %91
444:
  %445 = add i64 %294, %274
  %446 = inttoptr i64 %445 to ptr
  %447 = load i64, ptr %446, align 8
  %448 = and i64 %447, 4294967295
  %449 = and i64 %290, 4294967295
  %450 = add i64 %294, %265
  %451 = inttoptr i64 %450 to ptr
  %452 = load i64, ptr %451, align 8
  %453 = and i64 %452, 4294967295
  %454 = mul nuw i64 %453, %449
  %455 = lshr i64 %454, 32
  %456 = add nuw nsw i64 %455, %448
  %457 = load i64, ptr %39, align 8
  br i1 %25, label %385, label %374
458:
  %459 = mul nsw i64 %456, %23
  %460 = add nsw i64 %459, %8
  br i1 %25, label %472, label %461
461:
  %462 = phi i64 [ %470, %461 ], [ 4, %458 ]
  %463 = phi i64 [ %462, %461 ], [ 0, %458 ]
  %464 = shl nsw i64 %463, 3
  %465 = add nsw i64 %464, %460
  %466 = add nsw i64 %464, %6
  %467 = inttoptr i64 %465 to ptr
  %468 = load <4 x i64>, ptr %467, align 8
  %469 = inttoptr i64 %466 to ptr
  store <4 x i64> %468, ptr %469, align 8
  %470 = add nuw nsw i64 %462, 4
  %471 = icmp sgt i64 %470, %4
  br i1 %471, label %472, label %461
472:
  %473 = phi i64 [ 0, %458 ], [ %462, %461 ]
  br i1 %27, label %482, label %474
474:
  %475 = shl nsw i64 %473, 3
  %476 = add nsw i64 %475, %460
  %477 = add nsw i64 %475, %6
  %478 = inttoptr i64 %476 to ptr
  %479 = load <2 x i64>, ptr %478, align 8
  %480 = inttoptr i64 %477 to ptr
  store <2 x i64> %479, ptr %480, align 8
  %481 = or disjoint i64 %473, 2
  br label %482
482:
  %483 = phi i64 [ %481, %474 ], [ %473, %472 ]
  br i1 %29, label %491, label %484
484:
  %485 = shl i64 %483, 3
  %486 = add i64 %485, %460
  %487 = inttoptr i64 %486 to ptr
  %488 = load i64, ptr %487, align 8
  %489 = add i64 %485, %6
  %490 = inttoptr i64 %489 to ptr
  store i64 %488, ptr %490, align 8
  br label %491
491:
  %492 = load i64, ptr %19, align 8
  %493 = add nsw i64 %492, 1
  store i64 %493, ptr %19, align 8
  %494 = load i64, ptr %58, align 8
  %495 = add nsw i64 %494, 1
  store i64 %495, ptr %58, align 8
  %496 = load i64, ptr %59, align 8
  %497 = icmp slt i64 %492, %496
  br i1 %497, label %405, label %404
498:
  %499 = phi i64 [ %64, %61 ], [ 1, %3 ], [ 6, %256 ], [ 6, %258 ], [ 1, %405 ], [ 0, %69 ]
  ret i64 %499
}
declare i64 @llvm.smin.i64(i64, i64)
declare i64 @llvm.umin.i64(i64, i64)
declare i64 @llvm.smax.i64(i64, i64)
