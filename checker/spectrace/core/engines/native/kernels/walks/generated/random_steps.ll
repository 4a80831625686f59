; made from 80803daf0072fb1be06ec9ce23be8624513284c17bebf2bdca74d36e92e88d76
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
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
  br i1 %17, label %18, label %499
18:
  %19 = getelementptr i8, ptr %0, i64 192
  %20 = getelementptr i8, ptr %0, i64 184
  %21 = getelementptr i8, ptr %0, i64 88
  %22 = getelementptr i8, ptr %0, i64 72
  %23 = shl nsw i64 %4, 3
  %24 = getelementptr i8, ptr %0, i64 64
  %25 = icmp sgt i64 %4, 3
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
  %44 = getelementptr i8, ptr %0, i64 8
  %45 = getelementptr i8, ptr %0, i64 144
  %46 = add i64 %10, 8
  %47 = inttoptr i64 %46 to ptr
  %48 = add i64 %10, 16
  %49 = inttoptr i64 %48 to ptr
  %50 = add i64 %10, 24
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
  %62 = phi i64 [ 280, %246 ], [ 280, %241 ], [ 280, %225 ], [ 152, %231 ]
  %63 = phi i64 [ %247, %246 ], [ %242, %241 ], [ %226, %225 ], [ %235, %231 ]
  %64 = phi i64 [ 5, %246 ], [ 4, %241 ], [ 3, %225 ], [ 2, %231 ]
  %65 = getelementptr i8, ptr %0, i64 %62
  store i64 %63, ptr %65, align 8
  br label %499
66:
  %67 = phi i64 [ %60, %18 ], [ %404, %403 ]
  %68 = icmp slt i64 %67, 0
  br i1 %68, label %69, label %111
69:
  %70 = load i64, ptr %20, align 8
  %71 = icmp eq i64 %70, %2
  br i1 %71, label %499, label %72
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
  br i1 %25, label %412, label %423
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
  %112 = phi i64 [ 0, %91 ], [ 0, %442 ], [ %67, %66 ]
  %113 = load i64, ptr %34, align 8
  %114 = icmp eq i64 %113, 0
  br i1 %114, label %148, label %115
115:
  %116 = mul nsw i64 %112, %23
  %117 = add nsw i64 %116, %113
  br i1 %25, label %118, label %129
118:
  %119 = phi i64 [ %126, %118 ], [ 0, %115 ]
  %120 = shl nsw i64 %119, 3
  %121 = add nsw i64 %120, %6
  %122 = add nsw i64 %120, %117
  %123 = inttoptr i64 %121 to ptr
  %124 = load <4 x i64>, ptr %123, align 8
  %125 = inttoptr i64 %122 to ptr
  store <4 x i64> %124, ptr %125, align 8
  %126 = add nuw nsw i64 %119, 4
  %127 = add nuw nsw i64 %119, 8
  %128 = icmp sgt i64 %127, %4
  br i1 %128, label %129, label %118
129:
  %130 = phi i64 [ 0, %115 ], [ %126, %118 ]
  br i1 %27, label %139, label %131
131:
  %132 = shl nsw i64 %130, 3
  %133 = add nsw i64 %132, %6
  %134 = add nsw i64 %132, %117
  %135 = inttoptr i64 %133 to ptr
  %136 = load <2 x i64>, ptr %135, align 8
  %137 = inttoptr i64 %134 to ptr
  store <2 x i64> %136, ptr %137, align 8
  %138 = add nsw i64 %130, 2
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
  %188 = phi i64 [ %181, %183 ], [ %191, %200 ]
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
  br i1 %198, label %199, label %200
199:
  store i64 %197, ptr %195, align 8
  br label %200
200:
  %201 = icmp eq i64 %191, 0
  br i1 %201, label %202, label %187
202:
  %203 = load i64, ptr %41, align 8
  %204 = icmp eq i64 %203, 0
  br i1 %204, label %219, label %205
205:
  %206 = load i64, ptr %42, align 8
  br label %207
207:
  %208 = phi i64 [ %217, %207 ], [ 0, %205 ]
  %209 = phi i64 [ %212, %207 ], [ %203, %205 ]
  %210 = tail call i64 @llvm.cttz.i64(i64 %209, i1 true)
  %211 = add nsw i64 %209, -1
  %212 = and i64 %211, %209
  %213 = shl nuw nsw i64 %210, 3
  %214 = add i64 %213, %206
  %215 = inttoptr i64 %214 to ptr
  %216 = load i64, ptr %215, align 8
  %217 = tail call i64 @llvm.smax.i64(i64 %216, i64 %208)
  %218 = icmp eq i64 %212, 0
  br i1 %218, label %219, label %207
219:
  %220 = phi i64 [ 0, %202 ], [ %217, %207 ]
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
  br i1 %230, label %405, label %231
231:
  store i64 0, ptr %43, align 8
  %232 = load i64, ptr %44, align 8
  %233 = load i64, ptr %45, align 8
  %234 = inttoptr i64 %232 to ptr
  %235 = tail call i64 %234(i64 %6, i64 %8, i64 %233, i64 %12, i64 %10)
  %236 = load i64, ptr %45, align 8
  %237 = icmp sgt i64 %235, %236
  br i1 %237, label %61, label %238
238:
  %239 = load i64, ptr %47, align 8
  %240 = icmp eq i64 %239, 0
  br i1 %240, label %243, label %241
241:
  %242 = add nsw i64 %239, -1
  br label %61
243:
  %244 = load i64, ptr %49, align 8
  %245 = icmp eq i64 %244, 0
  br i1 %245, label %248, label %246
246:
  %247 = tail call i64 @llvm.cttz.i64(i64 %244, i1 true)
  br label %61
248:
  %249 = icmp eq i64 %235, 0
  br i1 %249, label %250, label %259
250:
  %251 = load i64, ptr %43, align 8
  %252 = icmp eq i64 %251, 0
  br i1 %252, label %253, label %259
253:
  %254 = load i64, ptr %51, align 8
  %255 = icmp eq i64 %254, 0
  br i1 %255, label %256, label %259
256:
  %257 = load i64, ptr %52, align 8
  %258 = icmp eq i64 %257, 0
  br i1 %258, label %259, label %499
259:
  %260 = load i64, ptr %53, align 8
  %261 = load i64, ptr %11, align 8
  %262 = load i64, ptr %31, align 8
  %263 = load i64, ptr %19, align 8
  %264 = load i64, ptr %33, align 8
  %265 = icmp slt i64 %263, %264
  br i1 %265, label %268, label %266
266:
  %267 = load i64, ptr %54, align 8
  br label %268
268:
  %269 = phi i64 [ %267, %266 ], [ %262, %259 ]
  %270 = load i64, ptr %55, align 8
  %271 = load i64, ptr %56, align 8
  %272 = icmp slt i64 %260, 1
  br i1 %272, label %405, label %330
273:
  %274 = lshr i64 %353, 32
  %275 = icmp eq i64 %274, 0
  br i1 %275, label %405, label %276
276:
  %277 = load i64, ptr %30, align 8
  %278 = add i64 %277, -7046029254386353131
  %279 = lshr i64 %278, 32
  %280 = xor i64 %279, %278
  %281 = mul i64 %280, -2960836687051489901
  %282 = lshr i64 %281, 32
  %283 = xor i64 %282, %281
  %284 = mul i64 %283, -2960836687051489901
  %285 = lshr i64 %284, 32
  %286 = xor i64 %285, %284
  store i64 %286, ptr %30, align 8
  %287 = mul nuw i64 %285, %274
  %288 = or i64 %287, 4294967295
  br label %355
289:
  %290 = shl i64 %365, 3
  %291 = load i64, ptr %57, align 8
  %292 = add i64 %291, %290
  %293 = inttoptr i64 %292 to ptr
  %294 = load i64, ptr %293, align 8
  %295 = add nsw i64 %294, 1
  store i64 %295, ptr %293, align 8
  %296 = icmp eq i64 %262, 0
  br i1 %296, label %445, label %297
297:
  %298 = add i64 %290, %262
  %299 = inttoptr i64 %298 to ptr
  %300 = load i64, ptr %299, align 8
  %301 = load i64, ptr %54, align 8
  %302 = add i64 %301, %290
  %303 = inttoptr i64 %302 to ptr
  %304 = load i64, ptr %303, align 8
  %305 = icmp eq i64 %300, %304
  br i1 %305, label %445, label %306
306:
  %307 = load i64, ptr %30, align 8
  %308 = add i64 %307, -7046029254386353131
  %309 = lshr i64 %308, 32
  %310 = xor i64 %309, %308
  %311 = mul i64 %310, -2960836687051489901
  %312 = lshr i64 %311, 32
  %313 = xor i64 %312, %311
  %314 = mul i64 %313, -2960836687051489901
  %315 = lshr i64 %314, 32
  %316 = xor i64 %315, %314
  store i64 %316, ptr %30, align 8
  %317 = load i64, ptr %32, align 8
  %318 = load i64, ptr %19, align 8
  %319 = sub nsw i64 %317, %318
  %320 = tail call i64 @llvm.smin.i64(i64 %319, i64 2147483648)
  %321 = mul i64 %315, %320
  %322 = lshr i64 %321, 32
  %323 = lshr i64 %316, 30
  %324 = and i64 %323, 3
  %325 = tail call i64 @llvm.umin.i64(i64 %324, i64 2)
  %326 = mul nuw nsw i64 %325, %322
  %327 = mul nuw nsw i64 %326, %325
  %328 = lshr i64 %327, 2
  %329 = add nsw i64 %328, %318
  store i64 %329, ptr %33, align 8
  br label %445
330:
  %331 = phi i64 [ %353, %330 ], [ 0, %268 ]
  %332 = phi i64 [ %333, %330 ], [ 0, %268 ]
  %333 = add nuw nsw i64 %332, 1
  %334 = shl i64 %332, 3
  %335 = add i64 %334, %270
  %336 = inttoptr i64 %335 to ptr
  store i64 %331, ptr %336, align 8
  %337 = add i64 %334, %271
  %338 = inttoptr i64 %337 to ptr
  %339 = load i64, ptr %338, align 8
  %340 = add i64 %334, %261
  %341 = inttoptr i64 %340 to ptr
  %342 = load i64, ptr %341, align 8
  %343 = or i64 %342, %339
  store i64 %343, ptr %338, align 8
  %344 = load i64, ptr %341, align 8
  %345 = and i64 %344, 4294967295
  %346 = add i64 %334, %269
  %347 = inttoptr i64 %346 to ptr
  %348 = load i64, ptr %347, align 8
  %349 = sub nsw i64 0, %345
  %350 = shl i64 %348, 32
  %351 = and i64 %350, %349
  %352 = add i64 %345, %331
  %353 = add i64 %352, %351
  %354 = icmp eq i64 %260, %333
  br i1 %354, label %273, label %330
355:
  %356 = phi i64 [ %365, %355 ], [ -1, %276 ]
  %357 = phi i64 [ %358, %355 ], [ 0, %276 ]
  %358 = add nuw nsw i64 %357, 1
  %359 = shl i64 %357, 3
  %360 = add i64 %359, %270
  %361 = inttoptr i64 %360 to ptr
  %362 = load i64, ptr %361, align 8
  %363 = icmp ule i64 %362, %288
  %364 = zext i1 %363 to i64
  %365 = add nsw i64 %356, %364
  %366 = icmp eq i64 %260, %358
  br i1 %366, label %289, label %355
367:
  %368 = phi i64 [ %375, %367 ], [ 0, %445 ]
  %369 = shl nsw i64 %368, 3
  %370 = add nsw i64 %369, %6
  %371 = add nsw i64 %369, %458
  %372 = inttoptr i64 %370 to ptr
  %373 = load <4 x i64>, ptr %372, align 8
  %374 = inttoptr i64 %371 to ptr
  store <4 x i64> %373, ptr %374, align 8
  %375 = add nuw nsw i64 %368, 4
  %376 = add nuw nsw i64 %368, 8
  %377 = icmp sgt i64 %376, %4
  br i1 %377, label %378, label %367
378:
  %379 = phi i64 [ 0, %445 ], [ %375, %367 ]
  br i1 %27, label %388, label %380
380:
  %381 = shl nsw i64 %379, 3
  %382 = add nsw i64 %381, %6
  %383 = add nsw i64 %381, %458
  %384 = inttoptr i64 %382 to ptr
  %385 = load <2 x i64>, ptr %384, align 8
  %386 = inttoptr i64 %383 to ptr
  store <2 x i64> %385, ptr %386, align 8
  %387 = add nsw i64 %379, 2
  br label %388
388:
  %389 = phi i64 [ %387, %380 ], [ %379, %378 ]
  br i1 %29, label %459, label %390
390:
  %391 = shl i64 %389, 3
  %392 = add i64 %391, %6
  %393 = inttoptr i64 %392 to ptr
  %394 = load i64, ptr %393, align 8
  %395 = add i64 %391, %458
  %396 = inttoptr i64 %395 to ptr
  store i64 %394, ptr %396, align 8
  br label %459
397:
  store i64 %494, ptr %59, align 8
  br label %398
398:
  %399 = load i64, ptr %13, align 8
  %400 = inttoptr i64 %399 to ptr
  %401 = load i64, ptr %400, align 8
  %402 = icmp eq i64 %401, 0
  br i1 %402, label %403, label %499
403:
  %404 = phi i64 [ %494, %398 ], [ -1, %405 ]
  br label %66
405:
  store i64 -1, ptr %19, align 8
  %406 = load i64, ptr %20, align 8
  %407 = add nsw i64 %406, 1
  store i64 %407, ptr %20, align 8
  %408 = load i64, ptr %13, align 8
  %409 = inttoptr i64 %408 to ptr
  %410 = load i64, ptr %409, align 8
  %411 = icmp eq i64 %410, 0
  br i1 %411, label %403, label %499
412:
  %413 = phi i64 [ %420, %412 ], [ 0, %72 ]
  %414 = shl nsw i64 %413, 3
  %415 = add nsw i64 %414, %90
  %416 = add nsw i64 %414, %6
  %417 = inttoptr i64 %415 to ptr
  %418 = load <4 x i64>, ptr %417, align 8
  %419 = inttoptr i64 %416 to ptr
  store <4 x i64> %418, ptr %419, align 8
  %420 = add nuw nsw i64 %413, 4
  %421 = add nuw nsw i64 %413, 8
  %422 = icmp sgt i64 %421, %4
  br i1 %422, label %423, label %412
423:
  %424 = phi i64 [ 0, %72 ], [ %420, %412 ]
  br i1 %27, label %433, label %425
425:
  %426 = shl nsw i64 %424, 3
  %427 = add nsw i64 %426, %90
  %428 = add nsw i64 %426, %6
  %429 = inttoptr i64 %427 to ptr
  %430 = load <2 x i64>, ptr %429, align 8
  %431 = inttoptr i64 %428 to ptr
  store <2 x i64> %430, ptr %431, align 8
  %432 = add nsw i64 %424, 2
  br label %433
433:
  %434 = phi i64 [ %432, %425 ], [ %424, %423 ]
  br i1 %29, label %442, label %435
435:
  %436 = shl i64 %434, 3
  %437 = add i64 %436, %90
  %438 = inttoptr i64 %437 to ptr
  %439 = load i64, ptr %438, align 8
  %440 = add i64 %436, %6
  %441 = inttoptr i64 %440 to ptr
  store i64 %439, ptr %441, align 8
  br label %442
442:
  store i64 %84, ptr %30, align 8
  store i64 0, ptr %19, align 8
  %443 = load i64, ptr %31, align 8
  %444 = icmp eq i64 %443, 0
  br i1 %444, label %111, label %91
445:
  %446 = add i64 %290, %270
  %447 = inttoptr i64 %446 to ptr
  %448 = load i64, ptr %447, align 8
  %449 = and i64 %448, 4294967295
  %450 = and i64 %286, 4294967295
  %451 = add i64 %290, %261
  %452 = inttoptr i64 %451 to ptr
  %453 = load i64, ptr %452, align 8
  %454 = and i64 %453, 4294967295
  %455 = mul nuw i64 %454, %450
  %456 = lshr i64 %455, 32
  %457 = add nuw nsw i64 %456, %449
  %458 = load i64, ptr %39, align 8
  br i1 %25, label %367, label %378
459:
  %460 = mul nsw i64 %457, %23
  %461 = add nsw i64 %460, %8
  br i1 %25, label %462, label %473
462:
  %463 = phi i64 [ %470, %462 ], [ 0, %459 ]
  %464 = shl nsw i64 %463, 3
  %465 = add nsw i64 %464, %461
  %466 = add nsw i64 %464, %6
  %467 = inttoptr i64 %465 to ptr
  %468 = load <4 x i64>, ptr %467, align 8
  %469 = inttoptr i64 %466 to ptr
  store <4 x i64> %468, ptr %469, align 8
  %470 = add nuw nsw i64 %463, 4
  %471 = add nuw nsw i64 %463, 8
  %472 = icmp sgt i64 %471, %4
  br i1 %472, label %473, label %462
473:
  %474 = phi i64 [ 0, %459 ], [ %470, %462 ]
  br i1 %27, label %483, label %475
475:
  %476 = shl nsw i64 %474, 3
  %477 = add nsw i64 %476, %461
  %478 = add nsw i64 %476, %6
  %479 = inttoptr i64 %477 to ptr
  %480 = load <2 x i64>, ptr %479, align 8
  %481 = inttoptr i64 %478 to ptr
  store <2 x i64> %480, ptr %481, align 8
  %482 = add nsw i64 %474, 2
  br label %483
483:
  %484 = phi i64 [ %482, %475 ], [ %474, %473 ]
  br i1 %29, label %492, label %485
485:
  %486 = shl i64 %484, 3
  %487 = add i64 %486, %461
  %488 = inttoptr i64 %487 to ptr
  %489 = load i64, ptr %488, align 8
  %490 = add i64 %486, %6
  %491 = inttoptr i64 %490 to ptr
  store i64 %489, ptr %491, align 8
  br label %492
492:
  %493 = load i64, ptr %19, align 8
  %494 = add nsw i64 %493, 1
  store i64 %494, ptr %19, align 8
  %495 = load i64, ptr %58, align 8
  %496 = add nsw i64 %495, 1
  store i64 %496, ptr %58, align 8
  %497 = load i64, ptr %59, align 8
  %498 = icmp slt i64 %493, %497
  br i1 %498, label %398, label %397
499:
  %500 = phi i64 [ %64, %61 ], [ 1, %3 ], [ 1, %405 ], [ 6, %256 ], [ 1, %398 ], [ 0, %69 ]
  ret i64 %500
}
declare i64 @llvm.smin.i64(i64, i64)
declare i64 @llvm.umin.i64(i64, i64)
declare i64 @llvm.smax.i64(i64, i64)
