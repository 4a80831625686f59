; made from 9584763be20c5e02316664f4c5f74f9f2da9a7c3018b249858febfaf17f71c85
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
  br i1 %17, label %18, label %633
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
  br label %633
62:
  %63 = phi i64 [ %56, %18 ], [ %539, %538 ]
  %64 = icmp slt i64 %63, 0
  br i1 %64, label %65, label %87
65:
  %66 = load i64, ptr %20, align 8
  %67 = icmp eq i64 %66, %2
  br i1 %67, label %633, label %68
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
  br i1 %25, label %547, label %558
87:
  %88 = phi i64 [ 0, %577 ], [ %63, %62 ]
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
  br i1 %206, label %540, label %207
207:
  %208 = load i64, ptr %41, align 8
  %209 = icmp slt i64 %208, 1
  br i1 %209, label %585, label %578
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
  br i1 %231, label %232, label %540
232:
  %233 = load i64, ptr %54, align 8
  %234 = icmp eq i64 %233, 0
  br i1 %234, label %235, label %540
235:
  %236 = load i64, ptr %55, align 8
  %237 = icmp eq i64 %236, 0
  br i1 %237, label %540, label %633
238:
  %239 = load i64, ptr %0, align 8
  %240 = shl nsw i64 %239, 3
  %241 = icmp sgt i64 %214, 0
  %242 = tail call i64 @llvm.smax.i64(i64 %214, i64 1)
  %243 = add nsw i64 %242, -1
  br label %416
244:
  %245 = load i64, ptr %5, align 8
  %246 = load i64, ptr %7, align 8
  %247 = mul nsw i64 %489, %240
  %248 = add nsw i64 %246, %247
  %249 = load i64, ptr %0, align 8
  %250 = icmp sgt i64 %249, 3
  br i1 %250, label %251, label %268
251:
  %252 = phi i64 [ %265, %251 ], [ 0, %244 ]
  %253 = phi i64 [ %264, %251 ], [ 0, %244 ]
  %254 = shl nsw i64 %252, 3
  %255 = add nsw i64 %254, %245
  %256 = add nsw i64 %254, %248
  %257 = inttoptr i64 %255 to ptr
  %258 = load <4 x i64>, ptr %257, align 8
  %259 = inttoptr i64 %256 to ptr
  %260 = load <4 x i64>, ptr %259, align 8
  %261 = icmp ne <4 x i64> %258, %260
  %262 = bitcast <4 x i1> %261 to i4
  %263 = zext i4 %262 to i64
  %264 = or i64 %253, %263
  %265 = add nuw nsw i64 %252, 4
  %266 = add nuw nsw i64 %252, 8
  %267 = icmp sgt i64 %266, %249
  br i1 %267, label %268, label %251
268:
  %269 = phi i64 [ 0, %244 ], [ %265, %251 ]
  %270 = phi i64 [ 0, %244 ], [ %264, %251 ]
  %271 = and i64 %249, 2
  %272 = icmp eq i64 %271, 0
  br i1 %272, label %286, label %273
273:
  %274 = shl nsw i64 %269, 3
  %275 = add nsw i64 %274, %245
  %276 = add nsw i64 %274, %248
  %277 = inttoptr i64 %275 to ptr
  %278 = load <2 x i64>, ptr %277, align 8
  %279 = inttoptr i64 %276 to ptr
  %280 = load <2 x i64>, ptr %279, align 8
  %281 = icmp ne <2 x i64> %278, %280
  %282 = bitcast <2 x i1> %281 to i2
  %283 = zext i2 %282 to i64
  %284 = or i64 %270, %283
  %285 = add nsw i64 %269, 2
  br label %286
286:
  %287 = phi i64 [ %285, %273 ], [ %269, %268 ]
  %288 = phi i64 [ %284, %273 ], [ %270, %268 ]
  %289 = and i64 %249, 1
  %290 = icmp eq i64 %289, 0
  br i1 %290, label %491, label %291
291:
  %292 = shl i64 %287, 3
  %293 = add i64 %292, %245
  %294 = inttoptr i64 %293 to ptr
  %295 = load i64, ptr %294, align 8
  %296 = add i64 %292, %248
  %297 = inttoptr i64 %296 to ptr
  %298 = load i64, ptr %297, align 8
  %299 = icmp ne i64 %295, %298
  %300 = zext i1 %299 to i64
  %301 = or i64 %288, %300
  br label %491
302:
  br i1 %421, label %303, label %413
303:
  br i1 %241, label %304, label %409
304:
  br i1 %250, label %305, label %322
305:
  %306 = phi i64 [ %319, %305 ], [ 0, %304 ]
  %307 = phi i64 [ %318, %305 ], [ 0, %304 ]
  %308 = shl nsw i64 %306, 3
  %309 = add nsw i64 %308, %245
  %310 = add nsw i64 %308, %246
  %311 = inttoptr i64 %309 to ptr
  %312 = load <4 x i64>, ptr %311, align 8
  %313 = inttoptr i64 %310 to ptr
  %314 = load <4 x i64>, ptr %313, align 8
  %315 = icmp ne <4 x i64> %312, %314
  %316 = bitcast <4 x i1> %315 to i4
  %317 = zext i4 %316 to i64
  %318 = or i64 %307, %317
  %319 = add nuw nsw i64 %306, 4
  %320 = add nuw nsw i64 %306, 8
  %321 = icmp sgt i64 %320, %249
  br i1 %321, label %322, label %305
322:
  %323 = phi i64 [ 0, %304 ], [ %319, %305 ]
  %324 = phi i64 [ 0, %304 ], [ %318, %305 ]
  br i1 %272, label %338, label %325
325:
  %326 = shl nsw i64 %323, 3
  %327 = add nsw i64 %326, %245
  %328 = add nsw i64 %326, %246
  %329 = inttoptr i64 %327 to ptr
  %330 = load <2 x i64>, ptr %329, align 8
  %331 = inttoptr i64 %328 to ptr
  %332 = load <2 x i64>, ptr %331, align 8
  %333 = icmp ne <2 x i64> %330, %332
  %334 = bitcast <2 x i1> %333 to i2
  %335 = zext i2 %334 to i64
  %336 = or i64 %324, %335
  %337 = add nsw i64 %323, 2
  br label %338
338:
  %339 = phi i64 [ %337, %325 ], [ %323, %322 ]
  %340 = phi i64 [ %336, %325 ], [ %324, %322 ]
  br i1 %290, label %494, label %341
341:
  %342 = shl i64 %339, 3
  %343 = add i64 %342, %245
  %344 = inttoptr i64 %343 to ptr
  %345 = load i64, ptr %344, align 8
  %346 = add i64 %342, %246
  %347 = inttoptr i64 %346 to ptr
  %348 = load i64, ptr %347, align 8
  %349 = icmp ne i64 %345, %348
  %350 = zext i1 %349 to i64
  %351 = or i64 %340, %350
  br label %494
352:
  %353 = phi i64 [ %354, %497 ], [ 0, %494 ]
  %354 = add nuw nsw i64 %353, 1
  %355 = icmp eq i64 %353, %243
  br i1 %355, label %406, label %356
356:
  %357 = mul nsw i64 %354, %240
  %358 = add nsw i64 %357, %246
  br i1 %250, label %359, label %376
359:
  %360 = phi i64 [ %372, %359 ], [ 0, %356 ]
  %361 = phi i64 [ %373, %359 ], [ 0, %356 ]
  %362 = shl nsw i64 %361, 3
  %363 = add nsw i64 %362, %245
  %364 = add nsw i64 %362, %358
  %365 = inttoptr i64 %363 to ptr
  %366 = load <4 x i64>, ptr %365, align 8
  %367 = inttoptr i64 %364 to ptr
  %368 = load <4 x i64>, ptr %367, align 8
  %369 = icmp ne <4 x i64> %366, %368
  %370 = bitcast <4 x i1> %369 to i4
  %371 = zext i4 %370 to i64
  %372 = or i64 %360, %371
  %373 = add nuw nsw i64 %361, 4
  %374 = add nuw nsw i64 %361, 8
  %375 = icmp sgt i64 %374, %249
  br i1 %375, label %376, label %359
376:
  %377 = phi i64 [ 0, %356 ], [ %372, %359 ]
  %378 = phi i64 [ 0, %356 ], [ %373, %359 ]
  br i1 %272, label %392, label %379
379:
  %380 = shl nsw i64 %378, 3
  %381 = add nsw i64 %380, %245
  %382 = add nsw i64 %380, %358
  %383 = inttoptr i64 %381 to ptr
  %384 = load <2 x i64>, ptr %383, align 8
  %385 = inttoptr i64 %382 to ptr
  %386 = load <2 x i64>, ptr %385, align 8
  %387 = icmp ne <2 x i64> %384, %386
  %388 = bitcast <2 x i1> %387 to i2
  %389 = zext i2 %388 to i64
  %390 = or i64 %377, %389
  %391 = add nsw i64 %378, 2
  br label %392
392:
  %393 = phi i64 [ %390, %379 ], [ %377, %376 ]
  %394 = phi i64 [ %391, %379 ], [ %378, %376 ]
  br i1 %290, label %497, label %395
395:
  %396 = shl i64 %394, 3
  %397 = add i64 %396, %245
  %398 = inttoptr i64 %397 to ptr
  %399 = load i64, ptr %398, align 8
  %400 = add i64 %396, %358
  %401 = inttoptr i64 %400 to ptr
  %402 = load i64, ptr %401, align 8
  %403 = icmp ne i64 %399, %402
  %404 = zext i1 %403 to i64
  %405 = or i64 %393, %404
  br label %497
406:
  %407 = phi i64 [ %242, %352 ], [ %354, %497 ]
  %408 = icmp ne i64 %407, %214
  br label %409
409:
  %410 = phi i1 [ true, %494 ], [ true, %303 ], [ %408, %406 ]
  %411 = icmp sgt i64 %418, 1
  %412 = select i1 %410, i1 %411, i1 false
  br i1 %412, label %415, label %540
413:
  %414 = icmp sgt i64 %418, 1
  br i1 %414, label %415, label %540
415:
  br label %416
416:
  %417 = phi i64 [ 0, %238 ], [ %420, %415 ]
  %418 = phi i64 [ 64, %238 ], [ %419, %415 ]
  %419 = add nsw i64 %418, -1
  %420 = add i64 %417, 1
  %421 = icmp eq i64 %417, 0
  %422 = load i64, ptr %30, align 8
  %423 = add i64 %422, -7046029254386353131
  %424 = lshr i64 %423, 32
  %425 = xor i64 %424, %423
  %426 = mul i64 %425, -2960836687051489901
  %427 = lshr i64 %426, 32
  %428 = xor i64 %427, %426
  %429 = mul i64 %428, -2960836687051489901
  %430 = lshr i64 %429, 32
  %431 = xor i64 %430, %429
  store i64 %431, ptr %30, align 8
  %432 = load i64, ptr %11, align 8
  %433 = load i64, ptr %48, align 8
  %434 = load i64, ptr %41, align 8
  %435 = icmp slt i64 %434, 1
  br i1 %435, label %540, label %461
436:
  %437 = add i64 %465, %433
  %438 = inttoptr i64 %437 to ptr
  %439 = load i64, ptr %438, align 8
  %440 = add nsw i64 %439, %462
  br label %441
441:
  %442 = phi i64 [ %440, %436 ], [ %462, %461 ]
  %443 = icmp eq i64 %434, %464
  br i1 %443, label %444, label %461
444:
  %445 = icmp eq i64 %442, 0
  br i1 %445, label %540, label %446
446:
  %447 = mul i64 %442, %430
  %448 = lshr i64 %447, 32
  br label %470
449:
  %450 = add i64 %475, %433
  %451 = inttoptr i64 %450 to ptr
  %452 = load i64, ptr %451, align 8
  %453 = sub nsw i64 %471, %452
  %454 = icmp slt i64 %453, 0
  br i1 %454, label %480, label %455
455:
  %456 = add nsw i64 %478, %472
  br label %457
457:
  %458 = phi i64 [ %456, %455 ], [ %472, %470 ]
  %459 = phi i64 [ %453, %455 ], [ %471, %470 ]
  %460 = icmp eq i64 %434, %474
  br i1 %460, label %540, label %470
461:
  %462 = phi i64 [ %442, %441 ], [ 0, %416 ]
  %463 = phi i64 [ %464, %441 ], [ 0, %416 ]
  %464 = add nuw nsw i64 %463, 1
  %465 = shl i64 %463, 3
  %466 = add i64 %465, %432
  %467 = inttoptr i64 %466 to ptr
  %468 = load i64, ptr %467, align 8
  %469 = icmp eq i64 %468, 0
  br i1 %469, label %441, label %436
470:
  %471 = phi i64 [ %459, %457 ], [ %448, %446 ]
  %472 = phi i64 [ %458, %457 ], [ 0, %446 ]
  %473 = phi i64 [ %474, %457 ], [ 0, %446 ]
  %474 = add nuw nsw i64 %473, 1
  %475 = shl i64 %473, 3
  %476 = add i64 %475, %432
  %477 = inttoptr i64 %476 to ptr
  %478 = load i64, ptr %477, align 8
  %479 = icmp eq i64 %478, 0
  br i1 %479, label %457, label %449
480:
  %481 = load i64, ptr %49, align 8
  %482 = add i64 %481, %475
  %483 = inttoptr i64 %482 to ptr
  %484 = load i64, ptr %483, align 8
  %485 = add nsw i64 %484, 1
  store i64 %485, ptr %483, align 8
  %486 = and i64 %431, 4294967295
  %487 = mul i64 %478, %486
  %488 = lshr i64 %487, 32
  %489 = add nsw i64 %488, %472
  %490 = icmp slt i64 %489, 0
  br i1 %490, label %540, label %244
491:
  %492 = phi i64 [ %301, %291 ], [ %288, %286 ]
  %493 = icmp eq i64 %492, 0
  br i1 %493, label %302, label %500
494:
  %495 = phi i64 [ %351, %341 ], [ %340, %338 ]
  %496 = icmp eq i64 %495, 0
  br i1 %496, label %352, label %409
497:
  %498 = phi i64 [ %405, %395 ], [ %393, %392 ]
  %499 = icmp eq i64 %498, 0
  br i1 %499, label %352, label %406
500:
  %501 = load i64, ptr %36, align 8
  br i1 %25, label %502, label %513
502:
  %503 = phi i64 [ %510, %502 ], [ 0, %500 ]
  %504 = shl nsw i64 %503, 3
  %505 = add nsw i64 %504, %6
  %506 = add nsw i64 %504, %501
  %507 = inttoptr i64 %506 to ptr
  %508 = inttoptr i64 %505 to ptr
  %509 = load <4 x i64>, ptr %508, align 8
  store <4 x i64> %509, ptr %507, align 8
  %510 = add nuw nsw i64 %503, 4
  %511 = add nuw nsw i64 %503, 8
  %512 = icmp sgt i64 %511, %4
  br i1 %512, label %513, label %502
513:
  %514 = phi i64 [ 0, %500 ], [ %510, %502 ]
  br i1 %27, label %523, label %515
515:
  %516 = shl nsw i64 %514, 3
  %517 = add nsw i64 %516, %6
  %518 = add nsw i64 %516, %501
  %519 = inttoptr i64 %518 to ptr
  %520 = inttoptr i64 %517 to ptr
  %521 = load <2 x i64>, ptr %520, align 8
  store <2 x i64> %521, ptr %519, align 8
  %522 = add nsw i64 %514, 2
  br label %523
523:
  %524 = phi i64 [ %522, %515 ], [ %514, %513 ]
  br i1 %29, label %593, label %525
525:
  %526 = shl i64 %524, 3
  %527 = add i64 %526, %6
  %528 = inttoptr i64 %527 to ptr
  %529 = load i64, ptr %528, align 8
  %530 = add i64 %526, %501
  %531 = inttoptr i64 %530 to ptr
  store i64 %529, ptr %531, align 8
  br label %593
532:
  store i64 %628, ptr %51, align 8
  br label %533
533:
  %534 = load i64, ptr %13, align 8
  %535 = inttoptr i64 %534 to ptr
  %536 = load i64, ptr %535, align 8
  %537 = icmp eq i64 %536, 0
  br i1 %537, label %538, label %633
538:
  %539 = phi i64 [ %628, %533 ], [ -1, %540 ]
  br label %62
540:
  %541 = load i64, ptr %20, align 8
  store i64 -1, ptr %19, align 8
  %542 = add nsw i64 %541, 1
  store i64 %542, ptr %20, align 8
  %543 = load i64, ptr %13, align 8
  %544 = inttoptr i64 %543 to ptr
  %545 = load i64, ptr %544, align 8
  %546 = icmp eq i64 %545, 0
  br i1 %546, label %538, label %633
547:
  %548 = phi i64 [ %555, %547 ], [ 0, %68 ]
  %549 = shl nsw i64 %548, 3
  %550 = add nsw i64 %549, %86
  %551 = add nsw i64 %549, %6
  %552 = inttoptr i64 %551 to ptr
  %553 = inttoptr i64 %550 to ptr
  %554 = load <4 x i64>, ptr %553, align 8
  store <4 x i64> %554, ptr %552, align 8
  %555 = add nuw nsw i64 %548, 4
  %556 = add nuw nsw i64 %548, 8
  %557 = icmp sgt i64 %556, %4
  br i1 %557, label %558, label %547
558:
  %559 = phi i64 [ 0, %68 ], [ %555, %547 ]
  br i1 %27, label %568, label %560
560:
  %561 = shl nsw i64 %559, 3
  %562 = add nsw i64 %561, %86
  %563 = add nsw i64 %561, %6
  %564 = inttoptr i64 %563 to ptr
  %565 = inttoptr i64 %562 to ptr
  %566 = load <2 x i64>, ptr %565, align 8
  store <2 x i64> %566, ptr %564, align 8
  %567 = add nsw i64 %559, 2
  br label %568
568:
  %569 = phi i64 [ %567, %560 ], [ %559, %558 ]
  br i1 %29, label %577, label %570
570:
  %571 = shl i64 %569, 3
  %572 = add i64 %571, %86
  %573 = inttoptr i64 %572 to ptr
  %574 = load i64, ptr %573, align 8
  %575 = add i64 %571, %6
  %576 = inttoptr i64 %575 to ptr
  store i64 %574, ptr %576, align 8
  br label %577
577:
  store i64 %80, ptr %30, align 8
  store i64 0, ptr %19, align 8
  br label %87
578:
  %579 = phi i64 [ %580, %578 ], [ 0, %207 ]
  %580 = add nuw nsw i64 %579, 1
  %581 = shl i64 %579, 3
  %582 = add i64 %581, %12
  %583 = inttoptr i64 %582 to ptr
  store i64 0, ptr %583, align 8
  %584 = icmp eq i64 %208, %580
  br i1 %584, label %585, label %578
585:
  br label %586
586:
  %587 = phi i64 [ %588, %586 ], [ 0, %585 ]
  %588 = add nuw nsw i64 %587, 1
  %589 = shl i64 %587, 3
  %590 = add i64 %589, %10
  %591 = inttoptr i64 %590 to ptr
  store i64 0, ptr %591, align 8
  %592 = icmp eq i64 %588, 4
  br i1 %592, label %210, label %586
593:
  %594 = mul nsw i64 %489, %23
  %595 = add nsw i64 %594, %8
  br i1 %25, label %596, label %607
596:
  %597 = phi i64 [ %604, %596 ], [ 0, %593 ]
  %598 = shl nsw i64 %597, 3
  %599 = add nsw i64 %598, %595
  %600 = add nsw i64 %598, %6
  %601 = inttoptr i64 %600 to ptr
  %602 = inttoptr i64 %599 to ptr
  %603 = load <4 x i64>, ptr %602, align 8
  store <4 x i64> %603, ptr %601, align 8
  %604 = add nuw nsw i64 %597, 4
  %605 = add nuw nsw i64 %597, 8
  %606 = icmp sgt i64 %605, %4
  br i1 %606, label %607, label %596
607:
  %608 = phi i64 [ 0, %593 ], [ %604, %596 ]
  br i1 %27, label %617, label %609
609:
  %610 = shl nsw i64 %608, 3
  %611 = add nsw i64 %610, %595
  %612 = add nsw i64 %610, %6
  %613 = inttoptr i64 %612 to ptr
  %614 = inttoptr i64 %611 to ptr
  %615 = load <2 x i64>, ptr %614, align 8
  store <2 x i64> %615, ptr %613, align 8
  %616 = add nsw i64 %608, 2
  br label %617
617:
  %618 = phi i64 [ %616, %609 ], [ %608, %607 ]
  br i1 %29, label %626, label %619
619:
  %620 = shl i64 %618, 3
  %621 = add i64 %620, %595
  %622 = inttoptr i64 %621 to ptr
  %623 = load i64, ptr %622, align 8
  %624 = add i64 %620, %6
  %625 = inttoptr i64 %624 to ptr
  store i64 %623, ptr %625, align 8
  br label %626
626:
  %627 = load i64, ptr %19, align 8
  %628 = add nsw i64 %627, 1
  store i64 %628, ptr %19, align 8
  %629 = load i64, ptr %50, align 8
  %630 = add nsw i64 %629, 1
  store i64 %630, ptr %50, align 8
  %631 = load i64, ptr %51, align 8
  %632 = icmp slt i64 %627, %631
  br i1 %632, label %533, label %532
633:
  %634 = phi i64 [ %60, %57 ], [ 1, %3 ], [ 1, %540 ], [ 6, %235 ], [ 1, %533 ], [ 0, %65 ]
  ret i64 %634
}
declare i64 @llvm.smax.i64(i64, i64)
