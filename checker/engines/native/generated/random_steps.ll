; made from 067bde8069c995f7345c0f3dde9021963995e1e79d509a2ba433f1605d9d214e
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
declare i64 @llvm.cttz.i64(i64, i1 immarg)
define i64 @wander(ptr %0, i64 %1, i64 %2) nounwind {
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
  br i1 %17, label %18, label %660
18:
  %19 = getelementptr i8, ptr %0, i64 176
  %20 = getelementptr i8, ptr %0, i64 168
  %21 = getelementptr i8, ptr %0, i64 88
  %22 = getelementptr i8, ptr %0, i64 72
  %23 = shl nsw i64 %4, 3
  %24 = getelementptr i8, ptr %0, i64 64
  %25 = icmp sgt i64 %4, 3
  %26 = and i64 %4, 2
  %27 = icmp eq i64 %26, 0
  %28 = and i64 %4, 1
  %29 = icmp eq i64 %28, 0
  %30 = getelementptr i8, ptr %0, i64 184
  %31 = getelementptr i8, ptr %0, i64 200
  %32 = getelementptr i8, ptr %0, i64 240
  %33 = getelementptr i8, ptr %0, i64 40
  %34 = getelementptr i8, ptr %0, i64 192
  %35 = getelementptr i8, ptr %0, i64 24
  %36 = getelementptr i8, ptr %0, i64 120
  %37 = getelementptr i8, ptr %0, i64 16
  %38 = getelementptr i8, ptr %0, i64 48
  %39 = getelementptr i8, ptr %0, i64 232
  %40 = getelementptr i8, ptr %0, i64 80
  %41 = getelementptr i8, ptr %0, i64 32
  %42 = getelementptr i8, ptr %0, i64 8
  %43 = getelementptr i8, ptr %0, i64 136
  %44 = add i64 %10, 8
  %45 = inttoptr i64 %44 to ptr
  %46 = add i64 %10, 16
  %47 = inttoptr i64 %46 to ptr
  %48 = getelementptr i8, ptr %0, i64 96
  %49 = getelementptr i8, ptr %0, i64 208
  %50 = getelementptr i8, ptr %0, i64 216
  %51 = getelementptr i8, ptr %0, i64 224
  %52 = inttoptr i64 %10 to ptr
  %53 = add i64 %10, 24
  %54 = inttoptr i64 %53 to ptr
  %55 = getelementptr i8, ptr %0, i64 56
  %56 = load i64, ptr %19, align 8
  br label %62
57:
  %58 = phi i64 [ 248, %225 ], [ 248, %220 ], [ 248, %201 ], [ 144, %210 ]
  %59 = phi i64 [ %226, %225 ], [ %221, %220 ], [ %202, %201 ], [ %214, %210 ]
  %60 = phi i64 [ 5, %225 ], [ 4, %220 ], [ 3, %201 ], [ 2, %210 ]
  %61 = getelementptr i8, ptr %0, i64 %58
  store i64 %59, ptr %61, align 8
  br label %660
62:
  %63 = phi i64 [ %56, %18 ], [ %566, %565 ]
  %64 = icmp slt i64 %63, 0
  br i1 %64, label %65, label %87
65:
  %66 = load i64, ptr %20, align 8
  %67 = icmp eq i64 %66, %2
  br i1 %67, label %660, label %68
68:
  %69 = load i64, ptr %21, align 8
  %70 = mul i64 %66, -7046029254386353131
  %71 = add i64 %70, -7046029254386353131
  %72 = add i64 %71, %69
  %73 = lshr i64 %72, 32
  %74 = xor i64 %73, %72
  %75 = mul i64 %74, -2960836687051489901
  %76 = lshr i64 %75, 32
  %77 = xor i64 %76, %75
  %78 = mul i64 %77, -2960836687051489901
  %79 = lshr i64 %78, 32
  %80 = xor i64 %79, %78
  %81 = load i64, ptr %22, align 8
  %82 = mul i64 %79, %81
  %83 = lshr i64 %82, 32
  %84 = load i64, ptr %24, align 8
  %85 = mul nsw i64 %83, %23
  %86 = add nsw i64 %85, %84
  br i1 %25, label %574, label %585
87:
  %88 = phi i64 [ 0, %604 ], [ %63, %62 ]
  %89 = load i64, ptr %31, align 8
  %90 = icmp eq i64 %89, 0
  br i1 %90, label %124, label %91
91:
  %92 = mul nsw i64 %88, %23
  %93 = add nsw i64 %92, %89
  br i1 %25, label %94, label %105
94:
  %95 = phi i64 [ %102, %94 ], [ 0, %91 ]
  %96 = shl nsw i64 %95, 3
  %97 = add nsw i64 %96, %6
  %98 = add nsw i64 %96, %93
  %99 = inttoptr i64 %98 to ptr
  %100 = inttoptr i64 %97 to ptr
  %101 = load <4 x i64>, ptr %100, align 8
  store <4 x i64> %101, ptr %99, align 8
  %102 = add nuw nsw i64 %95, 4
  %103 = add nuw nsw i64 %95, 8
  %104 = icmp sgt i64 %103, %4
  br i1 %104, label %105, label %94
105:
  %106 = phi i64 [ 0, %91 ], [ %102, %94 ]
  br i1 %27, label %115, label %107
107:
  %108 = shl nsw i64 %106, 3
  %109 = add nsw i64 %108, %6
  %110 = add nsw i64 %108, %93
  %111 = inttoptr i64 %110 to ptr
  %112 = inttoptr i64 %109 to ptr
  %113 = load <2 x i64>, ptr %112, align 8
  store <2 x i64> %113, ptr %111, align 8
  %114 = add nsw i64 %106, 2
  br label %115
115:
  %116 = phi i64 [ %114, %107 ], [ %106, %105 ]
  br i1 %29, label %124, label %117
117:
  %118 = shl i64 %116, 3
  %119 = add i64 %118, %6
  %120 = inttoptr i64 %119 to ptr
  %121 = load i64, ptr %120, align 8
  %122 = add i64 %118, %93
  %123 = inttoptr i64 %122 to ptr
  store i64 %121, ptr %123, align 8
  br label %124
124:
  %125 = load i64, ptr %19, align 8
  %126 = icmp eq i64 %125, 0
  br i1 %126, label %147, label %127
127:
  %128 = load i64, ptr %32, align 8
  %129 = icmp slt i64 %125, %128
  %130 = load i64, ptr %33, align 8
  br i1 %129, label %131, label %134
131:
  %132 = load i64, ptr %34, align 8
  %133 = or i64 %132, %130
  br label %134
134:
  %135 = phi i64 [ %133, %131 ], [ %130, %127 ]
  %136 = load i64, ptr %35, align 8
  %137 = load i64, ptr %36, align 8
  %138 = inttoptr i64 %136 to ptr
  %139 = tail call i64 %138(i64 %6, i64 %137)
  %140 = and i64 %139, %135
  %141 = icmp eq i64 %140, 0
  br i1 %141, label %154, label %142
142:
  %143 = load i64, ptr %37, align 8
  %144 = load i64, ptr %36, align 8
  %145 = inttoptr i64 %143 to ptr
  %146 = tail call i64 %145(i64 %6, i64 %144, i64 %140)
  br label %154
147:
  %148 = load i64, ptr %38, align 8
  store i64 %148, ptr %34, align 8
  %149 = load i64, ptr %37, align 8
  %150 = load i64, ptr %33, align 8
  %151 = or i64 %150, %148
  %152 = inttoptr i64 %149 to ptr
  %153 = tail call i64 %152(i64 %6, i64 0, i64 %151)
  br label %154
154:
  %155 = phi i64 [ %153, %147 ], [ %146, %142 ], [ 0, %134 ]
  %156 = load i64, ptr %38, align 8
  %157 = and i64 %156, %155
  %158 = icmp eq i64 %157, 0
  br i1 %158, label %197, label %159
159:
  %160 = load i64, ptr %34, align 8
  %161 = xor i64 %157, -1
  %162 = and i64 %160, %161
  store i64 %162, ptr %34, align 8
  br label %163
163:
  %164 = phi i64 [ %157, %159 ], [ %167, %176 ]
  %165 = tail call i64 @llvm.cttz.i64(i64 %164, i1 true)
  %166 = add nsw i64 %164, -1
  %167 = and i64 %166, %164
  %168 = load i64, ptr %39, align 8
  %169 = shl nuw nsw i64 %165, 3
  %170 = add i64 %169, %168
  %171 = inttoptr i64 %170 to ptr
  %172 = load i64, ptr %171, align 8
  %173 = load i64, ptr %19, align 8
  %174 = icmp sgt i64 %172, %173
  br i1 %174, label %175, label %176
175:
  store i64 %173, ptr %171, align 8
  br label %176
176:
  %177 = icmp eq i64 %167, 0
  br i1 %177, label %178, label %163
178:
  %179 = load i64, ptr %38, align 8
  %180 = icmp eq i64 %179, 0
  br i1 %180, label %195, label %181
181:
  %182 = load i64, ptr %39, align 8
  br label %183
183:
  %184 = phi i64 [ %188, %183 ], [ %179, %181 ]
  %185 = phi i64 [ %193, %183 ], [ 0, %181 ]
  %186 = tail call i64 @llvm.cttz.i64(i64 %184, i1 true)
  %187 = add nsw i64 %184, -1
  %188 = and i64 %187, %184
  %189 = shl nuw nsw i64 %186, 3
  %190 = add i64 %189, %182
  %191 = inttoptr i64 %190 to ptr
  %192 = load i64, ptr %191, align 8
  %193 = tail call i64 @llvm.smax.i64(i64 %192, i64 %185)
  %194 = icmp eq i64 %188, 0
  br i1 %194, label %195, label %183
195:
  %196 = phi i64 [ 0, %178 ], [ %193, %183 ]
  store i64 %196, ptr %32, align 8
  br label %197
197:
  %198 = load i64, ptr %33, align 8
  %199 = and i64 %198, %155
  %200 = icmp eq i64 %199, 0
  br i1 %200, label %203, label %201
201:
  %202 = tail call i64 @llvm.cttz.i64(i64 %199, i1 true)
  br label %57
203:
  %204 = load i64, ptr %19, align 8
  %205 = load i64, ptr %40, align 8
  %206 = icmp eq i64 %204, %205
  br i1 %206, label %567, label %207
207:
  %208 = load i64, ptr %41, align 8
  %209 = icmp slt i64 %208, 1
  br i1 %209, label %612, label %605
210:
  %211 = load i64, ptr %42, align 8
  %212 = load i64, ptr %43, align 8
  %213 = inttoptr i64 %211 to ptr
  %214 = tail call i64 %213(i64 %6, i64 %8, i64 %212, i64 %12, i64 %10)
  %215 = load i64, ptr %43, align 8
  %216 = icmp sgt i64 %214, %215
  br i1 %216, label %57, label %217
217:
  %218 = load i64, ptr %45, align 8
  %219 = icmp eq i64 %218, 0
  br i1 %219, label %222, label %220
220:
  %221 = add nsw i64 %218, -1
  br label %57
222:
  %223 = load i64, ptr %47, align 8
  %224 = icmp eq i64 %223, 0
  br i1 %224, label %227, label %225
225:
  %226 = tail call i64 @llvm.cttz.i64(i64 %223, i1 true)
  br label %57
227:
  %228 = icmp eq i64 %214, 0
  br i1 %228, label %229, label %238
229:
  %230 = load i64, ptr %52, align 8
  %231 = icmp eq i64 %230, 0
  br i1 %231, label %232, label %567
232:
  %233 = load i64, ptr %54, align 8
  %234 = icmp eq i64 %233, 0
  br i1 %234, label %235, label %567
235:
  %236 = load i64, ptr %55, align 8
  %237 = icmp eq i64 %236, 0
  br i1 %237, label %567, label %660
238:
  %239 = load i64, ptr %0, align 8
  %240 = shl nsw i64 %239, 3
  %241 = icmp sgt i64 %214, 0
  %242 = tail call i64 @llvm.smax.i64(i64 %214, i64 1)
  %243 = add nsw i64 %242, -1
  br label %431
244:
  %245 = load i64, ptr %5, align 8
  %246 = load i64, ptr %7, align 8
  %247 = mul nsw i64 %504, %240
  %248 = add nsw i64 %246, %247
  %249 = load i64, ptr %0, align 8
  %250 = icmp sgt i64 %249, 3
  br i1 %250, label %251, label %282
251:
  %252 = shl nsw i64 %249, 3
  %253 = add i64 %245, -32
  %254 = add i64 %253, %252
  %255 = add i64 %248, -32
  %256 = add i64 %255, %252
  %257 = inttoptr i64 %254 to ptr
  %258 = load <4 x i64>, ptr %257, align 8
  %259 = inttoptr i64 %256 to ptr
  %260 = load <4 x i64>, ptr %259, align 8
  %261 = icmp ne <4 x i64> %258, %260
  %262 = bitcast <4 x i1> %261 to i4
  %263 = zext i4 %262 to i64
  %264 = icmp eq i64 %249, 4
  br i1 %264, label %506, label %265
265:
  %266 = phi i64 [ %279, %265 ], [ 0, %251 ]
  %267 = phi i64 [ %278, %265 ], [ %263, %251 ]
  %268 = shl nsw i64 %266, 3
  %269 = add nsw i64 %268, %245
  %270 = add nsw i64 %268, %248
  %271 = inttoptr i64 %269 to ptr
  %272 = load <4 x i64>, ptr %271, align 8
  %273 = inttoptr i64 %270 to ptr
  %274 = load <4 x i64>, ptr %273, align 8
  %275 = icmp ne <4 x i64> %272, %274
  %276 = bitcast <4 x i1> %275 to i4
  %277 = zext i4 %276 to i64
  %278 = or i64 %267, %277
  %279 = add nuw nsw i64 %266, 4
  %280 = add nuw nsw i64 %266, 8
  %281 = icmp slt i64 %280, %249
  br i1 %281, label %265, label %506
282:
  %283 = and i64 %249, 2
  %284 = icmp eq i64 %283, 0
  br i1 %284, label %293, label %285
285:
  %286 = inttoptr i64 %245 to ptr
  %287 = load <2 x i64>, ptr %286, align 8
  %288 = inttoptr i64 %248 to ptr
  %289 = load <2 x i64>, ptr %288, align 8
  %290 = icmp ne <2 x i64> %287, %289
  %291 = bitcast <2 x i1> %290 to i2
  %292 = zext i2 %291 to i64
  br label %293
293:
  %294 = phi i64 [ 16, %285 ], [ 0, %282 ]
  %295 = phi i64 [ %292, %285 ], [ 0, %282 ]
  %296 = and i64 %249, 1
  %297 = icmp eq i64 %296, 0
  br i1 %297, label %506, label %298
298:
  %299 = add i64 %294, %245
  %300 = inttoptr i64 %299 to ptr
  %301 = load i64, ptr %300, align 8
  %302 = add i64 %294, %248
  %303 = inttoptr i64 %302 to ptr
  %304 = load i64, ptr %303, align 8
  %305 = icmp ne i64 %301, %304
  %306 = zext i1 %305 to i64
  %307 = or i64 %295, %306
  br label %506
308:
  br i1 %436, label %309, label %428
309:
  br i1 %241, label %310, label %424
310:
  br i1 %250, label %311, label %342
311:
  %312 = shl nsw i64 %249, 3
  %313 = add i64 %245, -32
  %314 = add i64 %313, %312
  %315 = add i64 %246, -32
  %316 = add i64 %315, %312
  %317 = inttoptr i64 %314 to ptr
  %318 = load <4 x i64>, ptr %317, align 8
  %319 = inttoptr i64 %316 to ptr
  %320 = load <4 x i64>, ptr %319, align 8
  %321 = icmp ne <4 x i64> %318, %320
  %322 = bitcast <4 x i1> %321 to i4
  %323 = zext i4 %322 to i64
  %324 = icmp eq i64 %249, 4
  br i1 %324, label %509, label %325
325:
  %326 = phi i64 [ %339, %325 ], [ 0, %311 ]
  %327 = phi i64 [ %338, %325 ], [ %323, %311 ]
  %328 = shl nsw i64 %326, 3
  %329 = add nsw i64 %328, %245
  %330 = add nsw i64 %328, %246
  %331 = inttoptr i64 %329 to ptr
  %332 = load <4 x i64>, ptr %331, align 8
  %333 = inttoptr i64 %330 to ptr
  %334 = load <4 x i64>, ptr %333, align 8
  %335 = icmp ne <4 x i64> %332, %334
  %336 = bitcast <4 x i1> %335 to i4
  %337 = zext i4 %336 to i64
  %338 = or i64 %327, %337
  %339 = add nuw nsw i64 %326, 4
  %340 = add nuw nsw i64 %326, 8
  %341 = icmp slt i64 %340, %249
  br i1 %341, label %325, label %509
342:
  %343 = and i64 %249, 2
  %344 = icmp eq i64 %343, 0
  br i1 %344, label %353, label %345
345:
  %346 = inttoptr i64 %245 to ptr
  %347 = load <2 x i64>, ptr %346, align 8
  %348 = inttoptr i64 %246 to ptr
  %349 = load <2 x i64>, ptr %348, align 8
  %350 = icmp ne <2 x i64> %347, %349
  %351 = bitcast <2 x i1> %350 to i2
  %352 = zext i2 %351 to i64
  br label %353
353:
  %354 = phi i64 [ 16, %345 ], [ 0, %342 ]
  %355 = phi i64 [ %352, %345 ], [ 0, %342 ]
  %356 = and i64 %249, 1
  %357 = icmp eq i64 %356, 0
  br i1 %357, label %509, label %358
358:
  %359 = add i64 %354, %245
  %360 = inttoptr i64 %359 to ptr
  %361 = load i64, ptr %360, align 8
  %362 = add i64 %354, %246
  %363 = inttoptr i64 %362 to ptr
  %364 = load i64, ptr %363, align 8
  %365 = icmp ne i64 %361, %364
  %366 = zext i1 %365 to i64
  %367 = or i64 %355, %366
  br label %509
368:
  %369 = phi i64 [ %370, %524 ], [ 0, %512 ]
  %370 = add nuw nsw i64 %369, 1
  %371 = icmp eq i64 %369, %243
  br i1 %371, label %421, label %372
372:
  %373 = mul nsw i64 %370, %240
  %374 = add nsw i64 %373, %246
  br i1 %250, label %375, label %400
375:
  %376 = add i64 %521, %374
  %377 = load <4 x i64>, ptr %522, align 8
  %378 = inttoptr i64 %376 to ptr
  %379 = load <4 x i64>, ptr %378, align 8
  %380 = icmp ne <4 x i64> %377, %379
  %381 = bitcast <4 x i1> %380 to i4
  %382 = zext i4 %381 to i64
  br i1 %523, label %524, label %383
383:
  %384 = phi i64 [ %396, %383 ], [ %382, %375 ]
  %385 = phi i64 [ %397, %383 ], [ 0, %375 ]
  %386 = shl nsw i64 %385, 3
  %387 = add nsw i64 %386, %245
  %388 = add nsw i64 %386, %374
  %389 = inttoptr i64 %387 to ptr
  %390 = load <4 x i64>, ptr %389, align 8
  %391 = inttoptr i64 %388 to ptr
  %392 = load <4 x i64>, ptr %391, align 8
  %393 = icmp ne <4 x i64> %390, %392
  %394 = bitcast <4 x i1> %393 to i4
  %395 = zext i4 %394 to i64
  %396 = or i64 %384, %395
  %397 = add nuw nsw i64 %385, 4
  %398 = add nuw nsw i64 %385, 8
  %399 = icmp slt i64 %398, %249
  br i1 %399, label %383, label %524
400:
  br i1 %514, label %408, label %401
401:
  %402 = load <2 x i64>, ptr %515, align 8
  %403 = inttoptr i64 %374 to ptr
  %404 = load <2 x i64>, ptr %403, align 8
  %405 = icmp ne <2 x i64> %402, %404
  %406 = bitcast <2 x i1> %405 to i2
  %407 = zext i2 %406 to i64
  br label %408
408:
  %409 = phi i64 [ %407, %401 ], [ 0, %400 ]
  %410 = phi i64 [ 16, %401 ], [ 0, %400 ]
  br i1 %517, label %524, label %411
411:
  %412 = add i64 %410, %245
  %413 = inttoptr i64 %412 to ptr
  %414 = load i64, ptr %413, align 8
  %415 = add i64 %410, %374
  %416 = inttoptr i64 %415 to ptr
  %417 = load i64, ptr %416, align 8
  %418 = icmp ne i64 %414, %417
  %419 = zext i1 %418 to i64
  %420 = or i64 %409, %419
  br label %524
421:
  %422 = phi i64 [ %242, %368 ], [ %370, %524 ]
  %423 = icmp ne i64 %422, %214
  br label %424
424:
  %425 = phi i1 [ true, %509 ], [ true, %309 ], [ %423, %421 ]
  %426 = icmp sgt i64 %433, 1
  %427 = select i1 %425, i1 %426, i1 false
  br i1 %427, label %430, label %567
428:
  %429 = icmp sgt i64 %433, 1
  br i1 %429, label %430, label %567
430:
  br label %431
431:
  %432 = phi i64 [ 0, %238 ], [ %435, %430 ]
  %433 = phi i64 [ 64, %238 ], [ %434, %430 ]
  %434 = add nsw i64 %433, -1
  %435 = add i64 %432, 1
  %436 = icmp eq i64 %432, 0
  %437 = load i64, ptr %30, align 8
  %438 = add i64 %437, -7046029254386353131
  %439 = lshr i64 %438, 32
  %440 = xor i64 %439, %438
  %441 = mul i64 %440, -2960836687051489901
  %442 = lshr i64 %441, 32
  %443 = xor i64 %442, %441
  %444 = mul i64 %443, -2960836687051489901
  %445 = lshr i64 %444, 32
  %446 = xor i64 %445, %444
  store i64 %446, ptr %30, align 8
  %447 = load i64, ptr %11, align 8
  %448 = load i64, ptr %48, align 8
  %449 = load i64, ptr %41, align 8
  %450 = icmp slt i64 %449, 1
  br i1 %450, label %567, label %476
451:
  %452 = add i64 %480, %448
  %453 = inttoptr i64 %452 to ptr
  %454 = load i64, ptr %453, align 8
  %455 = add nsw i64 %454, %477
  br label %456
456:
  %457 = phi i64 [ %455, %451 ], [ %477, %476 ]
  %458 = icmp eq i64 %449, %479
  br i1 %458, label %459, label %476
459:
  %460 = icmp eq i64 %457, 0
  br i1 %460, label %567, label %461
461:
  %462 = mul i64 %457, %445
  %463 = lshr i64 %462, 32
  br label %485
464:
  %465 = add i64 %490, %448
  %466 = inttoptr i64 %465 to ptr
  %467 = load i64, ptr %466, align 8
  %468 = sub nsw i64 %486, %467
  %469 = icmp slt i64 %468, 0
  br i1 %469, label %495, label %470
470:
  %471 = add nsw i64 %493, %487
  br label %472
472:
  %473 = phi i64 [ %471, %470 ], [ %487, %485 ]
  %474 = phi i64 [ %468, %470 ], [ %486, %485 ]
  %475 = icmp eq i64 %449, %489
  br i1 %475, label %567, label %485
476:
  %477 = phi i64 [ %457, %456 ], [ 0, %431 ]
  %478 = phi i64 [ %479, %456 ], [ 0, %431 ]
  %479 = add nuw nsw i64 %478, 1
  %480 = shl i64 %478, 3
  %481 = add i64 %480, %447
  %482 = inttoptr i64 %481 to ptr
  %483 = load i64, ptr %482, align 8
  %484 = icmp eq i64 %483, 0
  br i1 %484, label %456, label %451
485:
  %486 = phi i64 [ %474, %472 ], [ %463, %461 ]
  %487 = phi i64 [ %473, %472 ], [ 0, %461 ]
  %488 = phi i64 [ %489, %472 ], [ 0, %461 ]
  %489 = add nuw nsw i64 %488, 1
  %490 = shl i64 %488, 3
  %491 = add i64 %490, %447
  %492 = inttoptr i64 %491 to ptr
  %493 = load i64, ptr %492, align 8
  %494 = icmp eq i64 %493, 0
  br i1 %494, label %472, label %464
495:
  %496 = load i64, ptr %49, align 8
  %497 = add i64 %496, %490
  %498 = inttoptr i64 %497 to ptr
  %499 = load i64, ptr %498, align 8
  %500 = add nsw i64 %499, 1
  store i64 %500, ptr %498, align 8
  %501 = and i64 %446, 4294967295
  %502 = mul i64 %493, %501
  %503 = lshr i64 %502, 32
  %504 = add nsw i64 %503, %487
  %505 = icmp slt i64 %504, 0
  br i1 %505, label %567, label %244
506:
  %507 = phi i64 [ %263, %251 ], [ %295, %293 ], [ %307, %298 ], [ %278, %265 ]
  %508 = icmp eq i64 %507, 0
  br i1 %508, label %308, label %527
509:
  %510 = phi i64 [ %323, %311 ], [ %355, %353 ], [ %367, %358 ], [ %338, %325 ]
  %511 = icmp eq i64 %510, 0
  br i1 %511, label %512, label %424
512:
  %513 = and i64 %249, 2
  %514 = icmp eq i64 %513, 0
  %515 = inttoptr i64 %245 to ptr
  %516 = and i64 %249, 1
  %517 = icmp eq i64 %516, 0
  %518 = shl nsw i64 %249, 3
  %519 = add i64 %245, -32
  %520 = add i64 %519, %518
  %521 = add i64 %518, -32
  %522 = inttoptr i64 %520 to ptr
  %523 = icmp eq i64 %249, 4
  br label %368
524:
  %525 = phi i64 [ %382, %375 ], [ %409, %408 ], [ %420, %411 ], [ %396, %383 ]
  %526 = icmp eq i64 %525, 0
  br i1 %526, label %368, label %421
527:
  %528 = load i64, ptr %36, align 8
  br i1 %25, label %529, label %540
529:
  %530 = phi i64 [ %537, %529 ], [ 0, %527 ]
  %531 = shl nsw i64 %530, 3
  %532 = add nsw i64 %531, %6
  %533 = add nsw i64 %531, %528
  %534 = inttoptr i64 %533 to ptr
  %535 = inttoptr i64 %532 to ptr
  %536 = load <4 x i64>, ptr %535, align 8
  store <4 x i64> %536, ptr %534, align 8
  %537 = add nuw nsw i64 %530, 4
  %538 = add nuw nsw i64 %530, 8
  %539 = icmp sgt i64 %538, %4
  br i1 %539, label %540, label %529
540:
  %541 = phi i64 [ 0, %527 ], [ %537, %529 ]
  br i1 %27, label %550, label %542
542:
  %543 = shl nsw i64 %541, 3
  %544 = add nsw i64 %543, %6
  %545 = add nsw i64 %543, %528
  %546 = inttoptr i64 %545 to ptr
  %547 = inttoptr i64 %544 to ptr
  %548 = load <2 x i64>, ptr %547, align 8
  store <2 x i64> %548, ptr %546, align 8
  %549 = add nsw i64 %541, 2
  br label %550
550:
  %551 = phi i64 [ %549, %542 ], [ %541, %540 ]
  br i1 %29, label %620, label %552
552:
  %553 = shl i64 %551, 3
  %554 = add i64 %553, %6
  %555 = inttoptr i64 %554 to ptr
  %556 = load i64, ptr %555, align 8
  %557 = add i64 %553, %528
  %558 = inttoptr i64 %557 to ptr
  store i64 %556, ptr %558, align 8
  br label %620
559:
  store i64 %655, ptr %51, align 8
  br label %560
560:
  %561 = load i64, ptr %13, align 8
  %562 = inttoptr i64 %561 to ptr
  %563 = load i64, ptr %562, align 8
  %564 = icmp eq i64 %563, 0
  br i1 %564, label %565, label %660
565:
  %566 = phi i64 [ %655, %560 ], [ -1, %567 ]
  br label %62
567:
  %568 = load i64, ptr %20, align 8
  store i64 -1, ptr %19, align 8
  %569 = add nsw i64 %568, 1
  store i64 %569, ptr %20, align 8
  %570 = load i64, ptr %13, align 8
  %571 = inttoptr i64 %570 to ptr
  %572 = load i64, ptr %571, align 8
  %573 = icmp eq i64 %572, 0
  br i1 %573, label %565, label %660
574:
  %575 = phi i64 [ %582, %574 ], [ 0, %68 ]
  %576 = shl nsw i64 %575, 3
  %577 = add nsw i64 %576, %86
  %578 = add nsw i64 %576, %6
  %579 = inttoptr i64 %578 to ptr
  %580 = inttoptr i64 %577 to ptr
  %581 = load <4 x i64>, ptr %580, align 8
  store <4 x i64> %581, ptr %579, align 8
  %582 = add nuw nsw i64 %575, 4
  %583 = add nuw nsw i64 %575, 8
  %584 = icmp sgt i64 %583, %4
  br i1 %584, label %585, label %574
585:
  %586 = phi i64 [ 0, %68 ], [ %582, %574 ]
  br i1 %27, label %595, label %587
587:
  %588 = shl nsw i64 %586, 3
  %589 = add nsw i64 %588, %86
  %590 = add nsw i64 %588, %6
  %591 = inttoptr i64 %590 to ptr
  %592 = inttoptr i64 %589 to ptr
  %593 = load <2 x i64>, ptr %592, align 8
  store <2 x i64> %593, ptr %591, align 8
  %594 = add nsw i64 %586, 2
  br label %595
595:
  %596 = phi i64 [ %594, %587 ], [ %586, %585 ]
  br i1 %29, label %604, label %597
597:
  %598 = shl i64 %596, 3
  %599 = add i64 %598, %86
  %600 = inttoptr i64 %599 to ptr
  %601 = load i64, ptr %600, align 8
  %602 = add i64 %598, %6
  %603 = inttoptr i64 %602 to ptr
  store i64 %601, ptr %603, align 8
  br label %604
604:
  store i64 %80, ptr %30, align 8
  store i64 0, ptr %19, align 8
  br label %87
605:
  %606 = phi i64 [ %607, %605 ], [ 0, %207 ]
  %607 = add nuw nsw i64 %606, 1
  %608 = shl i64 %606, 3
  %609 = add i64 %608, %12
  %610 = inttoptr i64 %609 to ptr
  store i64 0, ptr %610, align 8
  %611 = icmp eq i64 %208, %607
  br i1 %611, label %612, label %605
612:
  br label %613
613:
  %614 = phi i64 [ %615, %613 ], [ 0, %612 ]
  %615 = add nuw nsw i64 %614, 1
  %616 = shl i64 %614, 3
  %617 = add i64 %616, %10
  %618 = inttoptr i64 %617 to ptr
  store i64 0, ptr %618, align 8
  %619 = icmp eq i64 %615, 4
  br i1 %619, label %210, label %613
620:
  %621 = mul nsw i64 %504, %23
  %622 = add nsw i64 %621, %8
  br i1 %25, label %623, label %634
623:
  %624 = phi i64 [ %631, %623 ], [ 0, %620 ]
  %625 = shl nsw i64 %624, 3
  %626 = add nsw i64 %625, %622
  %627 = add nsw i64 %625, %6
  %628 = inttoptr i64 %627 to ptr
  %629 = inttoptr i64 %626 to ptr
  %630 = load <4 x i64>, ptr %629, align 8
  store <4 x i64> %630, ptr %628, align 8
  %631 = add nuw nsw i64 %624, 4
  %632 = add nuw nsw i64 %624, 8
  %633 = icmp sgt i64 %632, %4
  br i1 %633, label %634, label %623
634:
  %635 = phi i64 [ 0, %620 ], [ %631, %623 ]
  br i1 %27, label %644, label %636
636:
  %637 = shl nsw i64 %635, 3
  %638 = add nsw i64 %637, %622
  %639 = add nsw i64 %637, %6
  %640 = inttoptr i64 %639 to ptr
  %641 = inttoptr i64 %638 to ptr
  %642 = load <2 x i64>, ptr %641, align 8
  store <2 x i64> %642, ptr %640, align 8
  %643 = add nsw i64 %635, 2
  br label %644
644:
  %645 = phi i64 [ %643, %636 ], [ %635, %634 ]
  br i1 %29, label %653, label %646
646:
  %647 = shl i64 %645, 3
  %648 = add i64 %647, %622
  %649 = inttoptr i64 %648 to ptr
  %650 = load i64, ptr %649, align 8
  %651 = add i64 %647, %6
  %652 = inttoptr i64 %651 to ptr
  store i64 %650, ptr %652, align 8
  br label %653
653:
  %654 = load i64, ptr %19, align 8
  %655 = add nsw i64 %654, 1
  store i64 %655, ptr %19, align 8
  %656 = load i64, ptr %50, align 8
  %657 = add nsw i64 %656, 1
  store i64 %657, ptr %50, align 8
  %658 = load i64, ptr %51, align 8
  %659 = icmp slt i64 %654, %658
  br i1 %659, label %560, label %559
660:
  %661 = phi i64 [ %60, %57 ], [ 1, %3 ], [ 1, %567 ], [ 6, %235 ], [ 1, %560 ], [ 0, %65 ]
  ret i64 %661
}
declare i64 @llvm.smax.i64(i64, i64)
