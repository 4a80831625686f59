; made from b826aa2ed918056328b765dcc519f49c461ffea9b2ffe43303b7dbb20c156005
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
define internal fastcc void @0(ptr noalias nonnull writeonly %0, ptr %1, i64 %2) nounwind {
  %4 = inttoptr i64 %2 to ptr
  br label %63
5:
  %6 = getelementptr i8, ptr %1, i64 168
  %7 = getelementptr i8, ptr %1, i64 176
  %8 = add i64 %2, 384
  %9 = inttoptr i64 %8 to ptr
  %10 = add i64 %2, 56
  %11 = inttoptr i64 %10 to ptr
  %12 = add i64 %2, 256
  %13 = inttoptr i64 %12 to ptr
  %14 = add i64 %2, 16
  %15 = inttoptr i64 %14 to ptr
  %16 = add i64 %2, 8
  %17 = inttoptr i64 %16 to ptr
  %18 = getelementptr i8, ptr %1, i64 320
  %19 = add i64 %2, 64
  %20 = inttoptr i64 %19 to ptr
  %21 = getelementptr i8, ptr %1, i64 232
  %22 = getelementptr i8, ptr %1, i64 336
  %23 = getelementptr i8, ptr %1, i64 400
  %24 = getelementptr i8, ptr %1, i64 424
  %25 = getelementptr i8, ptr %1, i64 328
  %26 = getelementptr i8, ptr %1, i64 248
  %27 = getelementptr i8, ptr %1, i64 288
  %28 = getelementptr i8, ptr %1, i64 296
  %29 = getelementptr i8, ptr %1, i64 64
  %30 = getelementptr i8, ptr %1, i64 344
  %31 = getelementptr i8, ptr %1, i64 352
  %32 = getelementptr i8, ptr %1, i64 48
  %33 = getelementptr i8, ptr %1, i64 384
  %34 = getelementptr i8, ptr %1, i64 32
  %35 = getelementptr i8, ptr %1, i64 272
  %36 = getelementptr i8, ptr %1, i64 280
  %37 = getelementptr i8, ptr %1, i64 392
  %38 = getelementptr i8, ptr %1, i64 40
  %39 = getelementptr i8, ptr %1, i64 240
  %40 = getelementptr i8, ptr %1, i64 304
  %41 = getelementptr i8, ptr %1, i64 432
  %42 = getelementptr i8, ptr %1, i64 112
  %43 = getelementptr i8, ptr %1, i64 8
  %44 = getelementptr i8, ptr %1, i64 256
  %45 = getelementptr i8, ptr %1, i64 440
  %46 = getelementptr i8, ptr %1, i64 264
  %47 = getelementptr i8, ptr %1, i64 96
  %48 = getelementptr i8, ptr %1, i64 104
  %49 = getelementptr i8, ptr %1, i64 368
  %50 = getelementptr i8, ptr %1, i64 360
  %51 = getelementptr i8, ptr %1, i64 448
  %52 = getelementptr i8, ptr %1, i64 72
  %53 = getelementptr i8, ptr %1, i64 120
  %54 = add i64 %2, 24
  %55 = inttoptr i64 %54 to ptr
  %56 = getelementptr i8, ptr %1, i64 80
  %57 = getelementptr i8, ptr %1, i64 160
  %58 = add i64 %2, 32
  %59 = inttoptr i64 %58 to ptr
  %60 = add i64 %2, 40
  %61 = inttoptr i64 %60 to ptr
  %62 = getelementptr i8, ptr %1, i64 152
  br label %73
63:
  %64 = phi i64 [ 7, %3 ], [ %65, %63 ]
  %65 = add nuw nsw i64 %64, 1
  %66 = load i64, ptr %4, align 8
  %67 = shl i64 %64, 3
  %68 = add i64 %66, %67
  %69 = inttoptr i64 %68 to ptr
  %70 = load i64, ptr %69, align 8
  %71 = getelementptr i64, ptr %1, i64 %64
  store i64 %70, ptr %71, align 8
  %72 = icmp eq i64 %65, 18
  br i1 %72, label %5, label %63
73:
  %74 = load i64, ptr %6, align 8
  %75 = load i64, ptr %7, align 8
  %76 = icmp eq i64 %74, %75
  br i1 %76, label %77, label %98
77:
  %78 = load atomic i64, ptr %9 acquire, align 8
  %79 = load i64, ptr %11, align 8
  %80 = icmp sgt i64 %78, %79
  br i1 %80, label %81, label %83
81:
  %82 = phi i64 [ 3, %98 ], [ 0, %83 ], [ 0, %77 ], [ %1937, %4619 ]
  store i64 %82, ptr %0, align 8
  ret void
83:
  %84 = atomicrmw add ptr %13, i64 1 acq_rel, align 8
  %85 = load i64, ptr %15, align 8
  %86 = icmp slt i64 %84, %85
  br i1 %86, label %87, label %81
87:
  %88 = load i64, ptr %17, align 8
  %89 = shl i64 %84, 3
  %90 = add i64 %88, %89
  %91 = inttoptr i64 %90 to ptr
  %92 = load i64, ptr %91, align 8
  store i64 %92, ptr %6, align 8
  %93 = load i64, ptr %17, align 8
  %94 = add i64 %89, 8
  %95 = add i64 %94, %93
  %96 = inttoptr i64 %95 to ptr
  %97 = load i64, ptr %96, align 8
  store i64 %97, ptr %7, align 8
  store i64 -1, ptr %18, align 8
  br label %98
98:
  %99 = load atomic i64, ptr %9 acquire, align 8
  %100 = load i64, ptr %20, align 8
  %101 = icmp sgt i64 %99, %100
  br i1 %101, label %81, label %102
102:
  %103 = load i64, ptr %6, align 8
  %104 = load i64, ptr %1, align 8
  %105 = shl nsw i64 %104, 3
  %106 = load i64, ptr %21, align 8
  %107 = load i64, ptr %22, align 8
  %108 = load i64, ptr %23, align 8
  %109 = load i64, ptr %24, align 8
  %110 = load i64, ptr %25, align 8
  %111 = load i64, ptr %26, align 8
  %112 = load i64, ptr %27, align 8
  %113 = load i64, ptr %28, align 8
  %114 = load i64, ptr %7, align 8
  %115 = icmp slt i64 %103, %114
  %116 = icmp sgt i64 %111, 0
  %117 = select i1 %115, i1 %116, i1 false
  br i1 %117, label %118, label %398
118:
  %119 = inttoptr i64 %107 to ptr
  %120 = add i64 %107, 8
  %121 = inttoptr i64 %120 to ptr
  %122 = add i64 %107, 16
  %123 = inttoptr i64 %122 to ptr
  %124 = add i64 %107, 24
  %125 = inttoptr i64 %124 to ptr
  %126 = inttoptr i64 %108 to ptr
  %127 = inttoptr i64 %109 to ptr
  br label %128
128:
  %129 = phi i64 [ %1924, %1922 ], [ %103, %118 ]
  %130 = phi i64 [ %1923, %1922 ], [ 0, %118 ]
  %131 = phi i64 [ %148, %1922 ], [ 0, %118 ]
  %132 = phi i64 [ %150, %1922 ], [ 0, %118 ]
  %133 = load i64, ptr %29, align 8
  %134 = mul nsw i64 %129, %105
  %135 = add nsw i64 %133, %134
  %136 = mul nsw i64 %130, %105
  %137 = add nsw i64 %136, %112
  %138 = load i64, ptr %119, align 8
  store i64 0, ptr %121, align 8
  store i64 0, ptr %123, align 8
  store i64 0, ptr %125, align 8
  %139 = tail call i64 %126(i64 %135, i64 %137, i64 %106, i64 %110, i64 %107, i64 %109)
  %140 = icmp sgt i64 %139, %106
  br i1 %140, label %141, label %142
141:
  store i64 %139, ptr %39, align 8
  br label %398
142:
  %143 = load i64, ptr %119, align 8
  %144 = sub nsw i64 %143, %138
  %145 = load i64, ptr %127, align 8
  %146 = add nsw i64 %145, %139
  %147 = add nsw i64 %146, %144
  %148 = add nsw i64 %147, %131
  %149 = add nsw i64 %132, 1
  %150 = add i64 %149, %146
  %151 = icmp eq i64 %146, 0
  br i1 %151, label %160, label %152
152:
  %153 = load i64, ptr %121, align 8
  %154 = load i64, ptr %123, align 8
  %155 = or i64 %154, %153
  %156 = icmp eq i64 %155, 0
  br i1 %156, label %157, label %160
157:
  %158 = load i64, ptr %125, align 8
  %159 = icmp sgt i64 %158, 1
  br i1 %159, label %160, label %310
160:
  %161 = load i64, ptr %22, align 8
  %162 = add i64 %161, 8
  %163 = inttoptr i64 %162 to ptr
  %164 = load i64, ptr %163, align 8
  %165 = add i64 %161, 24
  %166 = inttoptr i64 %165 to ptr
  %167 = load i64, ptr %166, align 8
  %168 = add i64 %161, 16
  %169 = inttoptr i64 %168 to ptr
  %170 = load i64, ptr %169, align 8
  %171 = icmp eq i64 %170, 0
  br i1 %171, label %308, label %172
172:
  %173 = add nsw i64 %129, 1
  br label %174
174:
  %175 = phi i64 [ %215, %213 ], [ 64, %172 ]
  %176 = phi i64 [ %214, %213 ], [ %170, %172 ]
  %177 = and i64 %176, 1
  %178 = icmp eq i64 %177, 0
  br i1 %178, label %213, label %179
179:
  %180 = load i64, ptr %30, align 8
  %181 = shl i64 %175, 3
  %182 = add i64 %180, %181
  %183 = inttoptr i64 %182 to ptr
  %184 = load i64, ptr %183, align 8
  %185 = icmp slt i64 %184, 1
  br i1 %185, label %211, label %186
186:
  %187 = add nsw i64 %184, -1
  %188 = load i64, ptr %29, align 8
  %189 = load i64, ptr %1, align 8
  %190 = shl nsw i64 %189, 3
  %191 = mul nsw i64 %190, %129
  %192 = add nsw i64 %191, %188
  %193 = mul nsw i64 %190, %187
  %194 = add nsw i64 %193, %188
  %195 = tail call i64 @llvm.smax.i64(i64 %189, i64 0)
  br label %196
196:
  %197 = phi i64 [ 0, %186 ], [ %202, %201 ]
  %198 = icmp eq i64 %197, %195
  br i1 %198, label %212, label %201
199:
  %200 = icmp ult i64 %206, %209
  br i1 %200, label %211, label %212
201:
  %202 = add nuw i64 %197, 1
  %203 = shl i64 %197, 3
  %204 = add i64 %192, %203
  %205 = inttoptr i64 %204 to ptr
  %206 = load i64, ptr %205, align 8
  %207 = add i64 %194, %203
  %208 = inttoptr i64 %207 to ptr
  %209 = load i64, ptr %208, align 8
  %210 = icmp eq i64 %206, %209
  br i1 %210, label %196, label %199
211:
  store i64 %173, ptr %183, align 8
  br label %212
212:
  store i64 1, ptr %31, align 8
  br label %213
213:
  %214 = ashr i64 %176, 1
  %215 = add nuw nsw i64 %175, 1
  %216 = icmp eq i64 %214, 0
  br i1 %216, label %308, label %174
217:
  %218 = icmp slt i64 %164, 1048577
  %219 = shl i64 %164, 3
  %220 = add i64 %219, 1024
  %221 = select i1 %218, i64 %220, i64 8389632
  %222 = load i64, ptr %30, align 8
  %223 = add i64 %222, %221
  %224 = inttoptr i64 %223 to ptr
  %225 = load i64, ptr %224, align 8
  %226 = icmp slt i64 %225, 1
  br i1 %226, label %252, label %227
227:
  %228 = add nsw i64 %225, -1
  %229 = load i64, ptr %29, align 8
  %230 = load i64, ptr %1, align 8
  %231 = shl nsw i64 %230, 3
  %232 = mul nsw i64 %231, %129
  %233 = add nsw i64 %232, %229
  %234 = mul nsw i64 %231, %228
  %235 = add nsw i64 %234, %229
  %236 = tail call i64 @llvm.smax.i64(i64 %230, i64 0)
  br label %237
237:
  %238 = phi i64 [ 0, %227 ], [ %243, %242 ]
  %239 = icmp eq i64 %238, %236
  br i1 %239, label %254, label %242
240:
  %241 = icmp ult i64 %247, %250
  br i1 %241, label %252, label %254
242:
  %243 = add nuw i64 %238, 1
  %244 = shl i64 %238, 3
  %245 = add i64 %233, %244
  %246 = inttoptr i64 %245 to ptr
  %247 = load i64, ptr %246, align 8
  %248 = add i64 %235, %244
  %249 = inttoptr i64 %248 to ptr
  %250 = load i64, ptr %249, align 8
  %251 = icmp eq i64 %247, %250
  br i1 %251, label %237, label %240
252:
  %253 = add nsw i64 %129, 1
  store i64 %253, ptr %224, align 8
  br label %254
254:
  store i64 1, ptr %31, align 8
  br label %310
255:
  %256 = icmp eq i64 %167, 3
  br i1 %256, label %257, label %266
257:
  %258 = load i64, ptr %33, align 8
  %259 = load i64, ptr %25, align 8
  %260 = shl i64 %258, 3
  %261 = add i64 %260, -8
  %262 = add i64 %261, %259
  %263 = inttoptr i64 %262 to ptr
  %264 = load i64, ptr %263, align 8
  %265 = add nsw i64 %264, 1
  store i64 %265, ptr %263, align 8
  br label %310
266:
  %267 = load i64, ptr %32, align 8
  %268 = icmp eq i64 %267, 0
  br i1 %268, label %310, label %269
269:
  %270 = icmp eq i64 %167, 2
  %271 = sub i64 0, %167
  %272 = icmp eq i64 %147, %271
  %273 = select i1 %270, i1 true, i1 %272
  br i1 %273, label %274, label %310
274:
  %275 = load i64, ptr %30, align 8
  %276 = add i64 %275, 1024
  %277 = inttoptr i64 %276 to ptr
  %278 = load i64, ptr %277, align 8
  %279 = icmp slt i64 %278, 1
  br i1 %279, label %305, label %280
280:
  %281 = add nsw i64 %278, -1
  %282 = load i64, ptr %29, align 8
  %283 = load i64, ptr %1, align 8
  %284 = shl nsw i64 %283, 3
  %285 = mul nsw i64 %284, %129
  %286 = add nsw i64 %285, %282
  %287 = mul nsw i64 %284, %281
  %288 = add nsw i64 %287, %282
  %289 = tail call i64 @llvm.smax.i64(i64 %283, i64 0)
  br label %290
290:
  %291 = phi i64 [ 0, %280 ], [ %296, %295 ]
  %292 = icmp eq i64 %291, %289
  br i1 %292, label %307, label %295
293:
  %294 = icmp ult i64 %300, %303
  br i1 %294, label %305, label %307
295:
  %296 = add nuw i64 %291, 1
  %297 = shl i64 %291, 3
  %298 = add i64 %286, %297
  %299 = inttoptr i64 %298 to ptr
  %300 = load i64, ptr %299, align 8
  %301 = add i64 %288, %297
  %302 = inttoptr i64 %301 to ptr
  %303 = load i64, ptr %302, align 8
  %304 = icmp eq i64 %300, %303
  br i1 %304, label %290, label %293
305:
  %306 = add nsw i64 %129, 1
  store i64 %306, ptr %277, align 8
  br label %307
307:
  store i64 1, ptr %31, align 8
  br label %310
308:
  %309 = icmp eq i64 %164, 0
  br i1 %309, label %255, label %217
310:
  %311 = load i64, ptr %34, align 8
  %312 = icmp eq i64 %311, 0
  br i1 %312, label %371, label %313
313:
  %314 = load i64, ptr %35, align 8
  %315 = load i64, ptr %36, align 8
  %316 = load i64, ptr %1, align 8
  %317 = and i64 %316, 1
  %318 = icmp eq i64 %317, 0
  br i1 %318, label %325, label %319
319:
  %320 = shl i64 %316, 3
  %321 = add i64 %135, -8
  %322 = add i64 %321, %320
  %323 = inttoptr i64 %322 to ptr
  %324 = load i64, ptr %323, align 8
  br label %325
325:
  %326 = phi i64 [ %324, %319 ], [ -7046029254386353131, %313 ]
  %327 = icmp slt i64 %316, 2
  br i1 %327, label %328, label %337
328:
  %329 = phi i64 [ %326, %337 ], [ %326, %325 ], [ %369, %347 ]
  %330 = mul i64 %329, -2960836687051489901
  %331 = lshr i64 %330, 49
  %332 = and i64 %331, %315
  %333 = shl i64 %316, 3
  %334 = mul i64 %333, %332
  %335 = add nsw i64 %334, %314
  %336 = icmp sgt i64 %316, 3
  br i1 %336, label %1680, label %1691
337:
  %338 = add nsw i64 %316, -1
  %339 = and i64 %338, -9223372036854775807
  %340 = icmp eq i64 %339, 1
  %341 = lshr i64 %338, 1
  %342 = zext i1 %340 to i64
  %343 = add nuw nsw i64 %341, %342
  %344 = icmp eq i64 %343, 0
  br i1 %344, label %328, label %345
345:
  %346 = add i64 %135, 8
  br label %347
347:
  %348 = phi i64 [ %326, %345 ], [ %369, %347 ]
  %349 = phi i64 [ %343, %345 ], [ %351, %347 ]
  %350 = phi i64 [ 0, %345 ], [ %352, %347 ]
  %351 = add nsw i64 %349, -1
  %352 = add nuw i64 %350, 2
  %353 = shl i64 %350, 3
  %354 = add i64 %353, %135
  %355 = inttoptr i64 %354 to ptr
  %356 = load i64, ptr %355, align 8
  %357 = xor i64 %356, -2960836687051489901
  %358 = add i64 %346, %353
  %359 = inttoptr i64 %358 to ptr
  %360 = load i64, ptr %359, align 8
  %361 = add i64 %350, -7046029254386353131
  %362 = xor i64 %360, %361
  %363 = zext i64 %357 to i128
  %364 = zext i64 %362 to i128
  %365 = mul nuw i128 %364, %363
  %366 = lshr i128 %365, 64
  %367 = xor i128 %366, %365
  %368 = trunc i128 %367 to i64
  %369 = xor i64 %348, %368
  %370 = icmp samesign ugt i64 %349, 1
  br i1 %370, label %347, label %328
371:
  %372 = phi i64 [ %139, %310 ], [ 0, %1712 ], [ %1796, %1795 ], [ %1793, %1792 ]
  %373 = trunc i64 %129 to i32
  %374 = insertelement <24 x i32> poison, i32 %373, i64 0
  %375 = shufflevector <24 x i32> %374, <24 x i32> poison, <24 x i32> zeroinitializer
  %376 = shl i64 %130, 2
  %377 = add i64 %376, %113
  %378 = inttoptr i64 %377 to ptr
  store <24 x i32> %375, ptr %378, align 4
  %379 = add i64 %372, -24
  %380 = icmp slt i64 %379, 1
  br i1 %380, label %1922, label %381
381:
  %382 = urem i64 %379, 24
  %383 = icmp ne i64 %382, 0
  %384 = udiv i64 %379, 24
  %385 = zext i1 %383 to i64
  %386 = add nuw nsw i64 %384, %385
  %387 = icmp eq i64 %386, 0
  br i1 %387, label %1922, label %388
388:
  %389 = phi i64 [ %391, %388 ], [ %386, %381 ]
  %390 = phi i64 [ %392, %388 ], [ 24, %381 ]
  %391 = add nsw i64 %389, -1
  %392 = add i64 %390, 24
  %393 = add nsw i64 %390, %130
  %394 = shl i64 %393, 2
  %395 = add i64 %394, %113
  %396 = inttoptr i64 %395 to ptr
  store <24 x i32> %375, ptr %396, align 4
  %397 = icmp samesign ugt i64 %389, 1
  br i1 %397, label %388, label %1922
398:
  %399 = phi i64 [ %129, %141 ], [ %103, %102 ], [ %1924, %1922 ]
  %400 = phi i64 [ 4, %141 ], [ 0, %102 ], [ 0, %1922 ]
  %401 = phi i64 [ %130, %141 ], [ 0, %102 ], [ %1923, %1922 ]
  %402 = phi i64 [ %131, %141 ], [ 0, %102 ], [ %148, %1922 ]
  %403 = phi i64 [ %132, %141 ], [ 0, %102 ], [ %150, %1922 ]
  %404 = load i64, ptr %37, align 8
  %405 = inttoptr i64 %404 to ptr
  %406 = load i64, ptr %405, align 8
  %407 = icmp eq i64 %406, 0
  br i1 %407, label %409, label %408
408:
  store i64 0, ptr %40, align 8
  br label %1935
409:
  %410 = load i64, ptr %1, align 8
  %411 = load i64, ptr %41, align 8
  %412 = icmp slt i64 %411, %410
  %413 = icmp sgt i64 %410, 4
  %414 = or i1 %413, %412
  br i1 %414, label %418, label %415
415:
  %416 = load i64, ptr %42, align 8
  %417 = icmp eq i64 %416, 0
  br i1 %417, label %650, label %418
418:
  %419 = load i64, ptr %44, align 8
  %420 = load i64, ptr %47, align 8
  %421 = load i64, ptr %48, align 8
  %422 = icmp sgt i64 %411, 4
  %423 = add i64 %411, -5
  %424 = icmp ult i64 %423, 8
  %425 = icmp slt i64 %401, 1
  br i1 %424, label %426, label %432
426:
  br i1 %425, label %1674, label %427
427:
  %428 = add nsw i64 %411, -4
  %429 = shl nuw nsw i64 %428, 2
  %430 = and i64 %429, 9223372036854775800
  %431 = shl nuw nsw i64 %428, 3
  br label %581
432:
  br i1 %425, label %1674, label %433
433:
  %434 = add nsw i64 %411, -1
  %435 = icmp slt i64 %411, 2
  %436 = and i64 %434, -9223372036854775807
  %437 = icmp eq i64 %436, 1
  %438 = icmp ugt i64 %434, 1
  %439 = zext i1 %438 to i64
  %440 = zext i1 %437 to i64
  %441 = add nuw nsw i64 %440, %439
  %442 = and i64 %411, 1
  %443 = icmp eq i64 %442, 0
  %444 = shl i64 %434, 3
  %445 = tail call i64 @llvm.usub.sat.i64(i64 %411, i64 12)
  %446 = icmp sgt i64 %445, 0
  %447 = shl nsw i64 %445, 3
  %448 = sub nsw i64 %411, %445
  %449 = shl i64 %448, 2
  %450 = and i64 %449, -8
  %451 = add i64 %450, -16
  %452 = shl i64 %411, 3
  %453 = add i64 %452, -32
  %454 = icmp eq i64 %441, 0
  %455 = select i1 %435, i1 true, i1 %454
  br label %626
456:
  br i1 %446, label %457, label %499
457:
  %458 = phi i64 [ %497, %457 ], [ 0, %456 ]
  %459 = phi i64 [ %496, %457 ], [ -7046029254386353131, %456 ]
  %460 = shl nsw i64 %458, 3
  %461 = add nsw i64 %460, %631
  %462 = inttoptr i64 %461 to ptr
  %463 = load <8 x i32>, ptr %462, align 8
  %464 = add i64 %461, 32
  %465 = inttoptr i64 %464 to ptr
  %466 = load <8 x i32>, ptr %465, align 8
  %467 = add i64 %461, 64
  %468 = inttoptr i64 %467 to ptr
  %469 = load <8 x i32>, ptr %468, align 8
  %470 = add <8 x i32> %463, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %471 = bitcast <8 x i32> %470 to <4 x i64>
  %472 = bitcast <8 x i32> %470 to <4 x i64>
  %473 = and <4 x i64> %472, splat (i64 4294967295)
  %474 = lshr <4 x i64> %471, splat (i64 32)
  %475 = mul nuw <4 x i64> %473, %474
  %476 = add <8 x i32> %466, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %477 = bitcast <8 x i32> %476 to <4 x i64>
  %478 = bitcast <8 x i32> %476 to <4 x i64>
  %479 = and <4 x i64> %478, splat (i64 4294967295)
  %480 = lshr <4 x i64> %477, splat (i64 32)
  %481 = mul nuw <4 x i64> %479, %480
  %482 = add <8 x i32> %469, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %483 = bitcast <8 x i32> %482 to <4 x i64>
  %484 = bitcast <8 x i32> %482 to <4 x i64>
  %485 = and <4 x i64> %484, splat (i64 4294967295)
  %486 = lshr <4 x i64> %483, splat (i64 32)
  %487 = mul nuw <4 x i64> %485, %486
  %488 = add <4 x i64> %481, %475
  %489 = add <4 x i64> %488, %487
  %490 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %489)
  %491 = xor i64 %490, %459
  %492 = zext i64 %491 to i128
  %493 = mul nuw i128 %492, 15485907386658061715
  %494 = lshr i128 %493, 64
  %495 = xor i128 %494, %493
  %496 = trunc i128 %495 to i64
  %497 = add nuw nsw i64 %458, 12
  %498 = icmp slt i64 %497, %445
  br i1 %498, label %457, label %499
499:
  %500 = phi i64 [ -7046029254386353131, %456 ], [ %496, %457 ]
  %501 = add nsw i64 %631, %447
  %502 = inttoptr i64 %501 to ptr
  %503 = load <8 x i32>, ptr %502, align 8
  %504 = add i64 %451, %501
  %505 = inttoptr i64 %504 to ptr
  %506 = load <8 x i32>, ptr %505, align 8
  %507 = add i64 %453, %631
  %508 = inttoptr i64 %507 to ptr
  %509 = load <8 x i32>, ptr %508, align 8
  %510 = add <8 x i32> %503, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %511 = bitcast <8 x i32> %510 to <4 x i64>
  %512 = bitcast <8 x i32> %510 to <4 x i64>
  %513 = and <4 x i64> %512, splat (i64 4294967295)
  %514 = lshr <4 x i64> %511, splat (i64 32)
  %515 = mul nuw <4 x i64> %513, %514
  %516 = add <8 x i32> %506, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %517 = bitcast <8 x i32> %516 to <4 x i64>
  %518 = bitcast <8 x i32> %516 to <4 x i64>
  %519 = and <4 x i64> %518, splat (i64 4294967295)
  %520 = lshr <4 x i64> %517, splat (i64 32)
  %521 = mul nuw <4 x i64> %519, %520
  %522 = add <8 x i32> %509, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %523 = bitcast <8 x i32> %522 to <4 x i64>
  %524 = bitcast <8 x i32> %522 to <4 x i64>
  %525 = and <4 x i64> %524, splat (i64 4294967295)
  %526 = lshr <4 x i64> %523, splat (i64 32)
  %527 = mul nuw <4 x i64> %525, %526
  %528 = add <4 x i64> %521, %515
  %529 = add <4 x i64> %528, %527
  %530 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %529)
  %531 = xor i64 %530, %500
  %532 = zext i64 %531 to i128
  %533 = mul nuw i128 %532, 15485907386658061715
  %534 = lshr i128 %533, 64
  %535 = xor i128 %534, %533
  %536 = trunc i128 %535 to i64
  br label %632
537:
  br i1 %455, label %538, label %555
538:
  %539 = phi i64 [ -7046029254386353131, %537 ], [ %577, %557 ]
  br i1 %443, label %545, label %540
540:
  %541 = add i64 %631, %444
  %542 = inttoptr i64 %541 to ptr
  %543 = load i64, ptr %542, align 8
  %544 = xor i64 %543, %539
  br label %545
545:
  %546 = phi i64 [ %544, %540 ], [ %539, %538 ]
  %547 = lshr i64 %546, 32
  %548 = xor i64 %547, %546
  %549 = mul i64 %548, -2960836687051489901
  %550 = lshr i64 %549, 32
  %551 = xor i64 %550, %549
  %552 = mul i64 %551, -2960836687051489901
  %553 = lshr i64 %552, 32
  %554 = xor i64 %553, %552
  br label %632
555:
  %556 = add i64 %631, 8
  br label %557
557:
  %558 = phi i64 [ -7046029254386353131, %555 ], [ %577, %557 ]
  %559 = phi i64 [ 0, %555 ], [ %562, %557 ]
  %560 = phi i64 [ %441, %555 ], [ %561, %557 ]
  %561 = add nsw i64 %560, -1
  %562 = add nuw nsw i64 %559, 2
  %563 = shl i64 %559, 3
  %564 = add i64 %563, %631
  %565 = inttoptr i64 %564 to ptr
  %566 = load i64, ptr %565, align 8
  %567 = xor i64 %566, -2960836687051489901
  %568 = add i64 %556, %563
  %569 = inttoptr i64 %568 to ptr
  %570 = load i64, ptr %569, align 8
  %571 = xor i64 %570, %558
  %572 = zext i64 %567 to i128
  %573 = zext i64 %571 to i128
  %574 = mul nuw i128 %573, %572
  %575 = lshr i128 %574, 64
  %576 = xor i128 %575, %574
  %577 = trunc i128 %576 to i64
  %578 = icmp sgt i64 %560, 1
  br i1 %578, label %557, label %538
579:
  %580 = sub nsw i64 64, %421
  br label %638
581:
  %582 = phi i64 [ 0, %427 ], [ %583, %581 ]
  %583 = add nuw nsw i64 %582, 1
  %584 = shl i64 %582, 3
  %585 = mul nsw i64 %584, %410
  %586 = add nsw i64 %585, %112
  %587 = inttoptr i64 %586 to ptr
  %588 = load <8 x i32>, ptr %587, align 8
  %589 = add i64 %586, %430
  %590 = inttoptr i64 %589 to ptr
  %591 = load <8 x i32>, ptr %590, align 8
  %592 = add i64 %586, %431
  %593 = inttoptr i64 %592 to ptr
  %594 = load <8 x i32>, ptr %593, align 8
  %595 = add <8 x i32> %588, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %596 = bitcast <8 x i32> %595 to <4 x i64>
  %597 = bitcast <8 x i32> %595 to <4 x i64>
  %598 = and <4 x i64> %597, splat (i64 4294967295)
  %599 = lshr <4 x i64> %596, splat (i64 32)
  %600 = mul nuw <4 x i64> %598, %599
  %601 = add <8 x i32> %591, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %602 = bitcast <8 x i32> %601 to <4 x i64>
  %603 = bitcast <8 x i32> %601 to <4 x i64>
  %604 = and <4 x i64> %603, splat (i64 4294967295)
  %605 = lshr <4 x i64> %602, splat (i64 32)
  %606 = mul nuw <4 x i64> %604, %605
  %607 = add <8 x i32> %594, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %608 = bitcast <8 x i32> %607 to <4 x i64>
  %609 = bitcast <8 x i32> %607 to <4 x i64>
  %610 = and <4 x i64> %609, splat (i64 4294967295)
  %611 = lshr <4 x i64> %608, splat (i64 32)
  %612 = mul nuw <4 x i64> %610, %611
  %613 = add <4 x i64> %606, %600
  %614 = add <4 x i64> %613, %612
  %615 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %614)
  %616 = xor i64 %615, -7046029254386353131
  %617 = zext i64 %616 to i128
  %618 = mul nuw i128 %617, 15485907386658061715
  %619 = lshr i128 %618, 64
  %620 = xor i128 %619, %618
  %621 = trunc i128 %620 to i64
  %622 = or i64 %621, 4294967296
  %623 = add i64 %584, %419
  %624 = inttoptr i64 %623 to ptr
  store i64 %622, ptr %624, align 8
  %625 = icmp eq i64 %583, %401
  br i1 %625, label %579, label %581
626:
  %627 = phi i64 [ 0, %433 ], [ %628, %632 ]
  %628 = add nuw nsw i64 %627, 1
  %629 = shl i64 %627, 3
  %630 = mul nsw i64 %629, %410
  %631 = add nsw i64 %630, %112
  br i1 %422, label %456, label %537
632:
  %633 = phi i64 [ %536, %499 ], [ %554, %545 ]
  %634 = or i64 %633, 4294967296
  %635 = add i64 %629, %419
  %636 = inttoptr i64 %635 to ptr
  store i64 %634, ptr %636, align 8
  %637 = icmp eq i64 %628, %401
  br i1 %637, label %579, label %626
638:
  %639 = phi i64 [ 0, %579 ], [ %640, %638 ]
  %640 = add nuw nsw i64 %639, 1
  %641 = shl i64 %639, 3
  %642 = add i64 %641, %419
  %643 = inttoptr i64 %642 to ptr
  %644 = load i64, ptr %643, align 8
  %645 = lshr i64 %644, %580
  %646 = shl nsw i64 %645, 6
  %647 = add nsw i64 %646, %420
  %648 = inttoptr i64 %647 to ptr
  tail call void @llvm.prefetch.p0(ptr %648, i32 0, i32 3, i32 1)
  %649 = icmp eq i64 %640, %401
  br i1 %649, label %1674, label %638
650:
  %651 = load i64, ptr %43, align 8
  %652 = icmp eq i64 %108, %651
  br i1 %652, label %657, label %653
653:
  %654 = load i64, ptr %34, align 8
  %655 = icmp eq i64 %654, 0
  %656 = select i1 %655, i64 %399, i64 %103
  br label %657
657:
  %658 = phi i64 [ %103, %650 ], [ %656, %653 ]
  %659 = load i64, ptr %44, align 8
  %660 = load i64, ptr %45, align 8
  %661 = load i64, ptr %46, align 8
  %662 = load i64, ptr %36, align 8
  switch i64 %410, label %1338 [
    i64 1, label %663
    i64 2, label %786
    i64 3, label %949
    i64 4, label %1138
  ]
663:
  %664 = load i64, ptr %29, align 8
  %665 = load i64, ptr %47, align 8
  %666 = load i64, ptr %48, align 8
  %667 = sub i64 %399, %658
  %668 = icmp slt i64 %667, 1
  br i1 %668, label %669, label %716
669:
  %670 = icmp sgt i64 %401, 0
  br i1 %670, label %732, label %1674
671:
  %672 = icmp eq i64 %784, 0
  br i1 %672, label %713, label %673
673:
  %674 = phi i64 [ %711, %673 ], [ %757, %671 ]
  %675 = phi i64 [ %679, %673 ], [ %784, %671 ]
  %676 = tail call i64 @llvm.cttz.i64(i64 %675, i1 true)
  %677 = add nsw i64 %676, %759
  %678 = add nsw i64 %675, -1
  %679 = and i64 %678, %675
  %680 = shl nsw i64 %677, 3
  %681 = add nsw i64 %680, %112
  %682 = inttoptr i64 %681 to ptr
  %683 = load i64, ptr %682, align 8
  %684 = xor i64 %683, -7046029254386353131
  %685 = lshr i64 %684, 32
  %686 = xor i64 %685, %684
  %687 = mul i64 %686, -2960836687051489901
  %688 = lshr i64 %687, 32
  %689 = xor i64 %688, %687
  %690 = mul i64 %689, -2960836687051489901
  %691 = lshr i64 %690, 32
  %692 = xor i64 %691, %690
  %693 = or i64 %692, 4294967296
  %694 = shl i64 %674, 3
  %695 = add i64 %694, %659
  %696 = inttoptr i64 %695 to ptr
  store i64 %693, ptr %696, align 8
  %697 = lshr i64 %693, %755
  %698 = shl nsw i64 %697, 6
  %699 = add nsw i64 %698, %665
  %700 = inttoptr i64 %699 to ptr
  tail call void @llvm.prefetch.p0(ptr %700, i32 0, i32 3, i32 1)
  %701 = add nsw i64 %694, %112
  %702 = load i64, ptr %682, align 8
  %703 = inttoptr i64 %701 to ptr
  store i64 %702, ptr %703, align 8
  %704 = shl i64 %677, 2
  %705 = add i64 %704, %113
  %706 = inttoptr i64 %705 to ptr
  %707 = load i32, ptr %706, align 4
  %708 = shl i64 %674, 2
  %709 = add i64 %708, %113
  %710 = inttoptr i64 %709 to ptr
  store i32 %707, ptr %710, align 4
  %711 = add nsw i64 %674, 1
  %712 = icmp eq i64 %679, 0
  br i1 %712, label %713, label %673
713:
  %714 = phi i64 [ %757, %671 ], [ %757, %756 ], [ %711, %673 ]
  %715 = icmp samesign ugt i64 %758, 1
  br i1 %715, label %756, label %1674
716:
  %717 = phi i64 [ %719, %716 ], [ %667, %663 ]
  %718 = phi i64 [ %720, %716 ], [ %658, %663 ]
  %719 = add nsw i64 %717, -1
  %720 = add i64 %718, 1
  %721 = shl nsw i64 %718, 3
  %722 = add nsw i64 %721, %664
  %723 = inttoptr i64 %722 to ptr
  %724 = load i64, ptr %723, align 8
  %725 = mul i64 %724, -2960836687051489901
  %726 = lshr i64 %725, 49
  %727 = and i64 %726, %662
  %728 = shl nuw nsw i64 %727, 3
  %729 = add nsw i64 %728, %661
  %730 = inttoptr i64 %729 to ptr
  store i64 %724, ptr %730, align 8
  %731 = icmp samesign ugt i64 %717, 1
  br i1 %731, label %716, label %669
732:
  %733 = phi i64 [ %734, %732 ], [ 0, %669 ]
  %734 = add nuw nsw i64 %733, 1
  %735 = shl i64 %733, 3
  %736 = add nsw i64 %735, %112
  %737 = inttoptr i64 %736 to ptr
  %738 = load i64, ptr %737, align 8
  %739 = mul i64 %738, -2960836687051489901
  %740 = lshr i64 %739, 49
  %741 = and i64 %740, %662
  %742 = shl nuw nsw i64 %741, 3
  %743 = add nsw i64 %742, %661
  %744 = add i64 %735, %660
  %745 = inttoptr i64 %744 to ptr
  store i64 %743, ptr %745, align 8
  %746 = icmp eq i64 %401, %734
  br i1 %746, label %747, label %732
747:
  %748 = urem i64 %401, 60
  %749 = icmp ne i64 %748, 0
  %750 = udiv i64 %401, 60
  %751 = zext i1 %749 to i64
  %752 = add nuw nsw i64 %750, %751
  %753 = icmp eq i64 %752, 0
  br i1 %753, label %1674, label %754
754:
  %755 = sub nsw i64 64, %666
  br label %756
756:
  %757 = phi i64 [ 0, %754 ], [ %714, %713 ]
  %758 = phi i64 [ %752, %754 ], [ %760, %713 ]
  %759 = phi i64 [ 0, %754 ], [ %761, %713 ]
  %760 = add nsw i64 %758, -1
  %761 = add i64 %759, 60
  %762 = tail call i64 @llvm.smin.i64(i64 %761, i64 %401)
  %763 = sub i64 %762, %759
  %764 = icmp slt i64 %763, 1
  br i1 %764, label %713, label %765
765:
  %766 = phi i64 [ %784, %765 ], [ 0, %756 ]
  %767 = phi i64 [ %769, %765 ], [ %763, %756 ]
  %768 = phi i64 [ %770, %765 ], [ %759, %756 ]
  %769 = add nsw i64 %767, -1
  %770 = add i64 %768, 1
  %771 = shl i64 %768, 3
  %772 = add i64 %771, %660
  %773 = inttoptr i64 %772 to ptr
  %774 = load i64, ptr %773, align 8
  %775 = add nsw i64 %771, %112
  %776 = inttoptr i64 %775 to ptr
  %777 = load i64, ptr %776, align 8
  %778 = inttoptr i64 %774 to ptr
  %779 = load i64, ptr %778, align 8
  %780 = icmp ne i64 %777, %779
  %781 = zext i1 %780 to i64
  store i64 %777, ptr %778, align 8
  %782 = sub nsw i64 %768, %759
  %783 = shl nuw i64 %781, %782
  %784 = or i64 %783, %766
  %785 = icmp samesign ugt i64 %767, 1
  br i1 %785, label %765, label %671
786:
  %787 = load i64, ptr %29, align 8
  %788 = load i64, ptr %47, align 8
  %789 = load i64, ptr %48, align 8
  %790 = sub i64 %399, %658
  %791 = icmp slt i64 %790, 1
  br i1 %791, label %792, label %850
792:
  %793 = icmp sgt i64 %401, 0
  br i1 %793, label %879, label %1674
794:
  %795 = icmp eq i64 %947, 0
  br i1 %795, label %847, label %796
796:
  %797 = phi i64 [ %845, %796 ], [ %917, %794 ]
  %798 = phi i64 [ %817, %796 ], [ %947, %794 ]
  %799 = tail call i64 @llvm.cttz.i64(i64 %798, i1 true)
  %800 = add nsw i64 %799, %919
  %801 = shl nsw i64 %800, 4
  %802 = add nsw i64 %801, %112
  %803 = add i64 %802, 8
  %804 = inttoptr i64 %802 to ptr
  %805 = load i64, ptr %804, align 8
  %806 = xor i64 %805, -2960836687051489901
  %807 = inttoptr i64 %803 to ptr
  %808 = load i64, ptr %807, align 8
  %809 = xor i64 %808, -7046029254386353131
  %810 = zext i64 %806 to i128
  %811 = zext i64 %809 to i128
  %812 = mul nuw i128 %811, %810
  %813 = lshr i128 %812, 64
  %814 = xor i128 %813, %812
  %815 = trunc i128 %814 to i64
  %816 = add nsw i64 %798, -1
  %817 = and i64 %816, %798
  %818 = lshr i64 %815, 32
  %819 = xor i64 %818, %815
  %820 = mul i64 %819, -2960836687051489901
  %821 = lshr i64 %820, 32
  %822 = xor i64 %821, %820
  %823 = mul i64 %822, -2960836687051489901
  %824 = lshr i64 %823, 32
  %825 = xor i64 %824, %823
  %826 = or i64 %825, 4294967296
  %827 = shl i64 %797, 3
  %828 = add i64 %827, %659
  %829 = inttoptr i64 %828 to ptr
  store i64 %826, ptr %829, align 8
  %830 = lshr i64 %826, %915
  %831 = shl nsw i64 %830, 6
  %832 = add nsw i64 %831, %788
  %833 = inttoptr i64 %832 to ptr
  tail call void @llvm.prefetch.p0(ptr %833, i32 0, i32 3, i32 1)
  %834 = shl nsw i64 %797, 4
  %835 = add nsw i64 %834, %112
  %836 = load <2 x i64>, ptr %804, align 8
  %837 = inttoptr i64 %835 to ptr
  store <2 x i64> %836, ptr %837, align 8
  %838 = shl i64 %800, 2
  %839 = add i64 %838, %113
  %840 = inttoptr i64 %839 to ptr
  %841 = load i32, ptr %840, align 4
  %842 = shl i64 %797, 2
  %843 = add i64 %842, %113
  %844 = inttoptr i64 %843 to ptr
  store i32 %841, ptr %844, align 4
  %845 = add nsw i64 %797, 1
  %846 = icmp eq i64 %817, 0
  br i1 %846, label %847, label %796
847:
  %848 = phi i64 [ %917, %794 ], [ %917, %916 ], [ %845, %796 ]
  %849 = icmp samesign ugt i64 %918, 1
  br i1 %849, label %916, label %1674
850:
  %851 = phi i64 [ %869, %850 ], [ %790, %786 ]
  %852 = phi i64 [ %870, %850 ], [ %658, %786 ]
  %853 = shl nsw i64 %852, 4
  %854 = add nsw i64 %853, %787
  %855 = add i64 %854, 8
  %856 = inttoptr i64 %854 to ptr
  %857 = load i64, ptr %856, align 8
  %858 = xor i64 %857, -2960836687051489901
  %859 = inttoptr i64 %855 to ptr
  %860 = load i64, ptr %859, align 8
  %861 = xor i64 %860, -7046029254386353131
  %862 = zext i64 %858 to i128
  %863 = zext i64 %861 to i128
  %864 = mul nuw i128 %863, %862
  %865 = lshr i128 %864, 64
  %866 = xor i128 %865, %864
  %867 = trunc i128 %866 to i64
  %868 = xor i64 %867, -7046029254386353131
  %869 = add nsw i64 %851, -1
  %870 = add i64 %852, 1
  %871 = mul i64 %868, -2960836687051489901
  %872 = lshr i64 %871, 49
  %873 = and i64 %872, %662
  %874 = shl nuw nsw i64 %873, 4
  %875 = add nsw i64 %874, %661
  %876 = load <2 x i64>, ptr %856, align 8
  %877 = inttoptr i64 %875 to ptr
  store <2 x i64> %876, ptr %877, align 8
  %878 = icmp samesign ugt i64 %851, 1
  br i1 %878, label %850, label %792
879:
  %880 = phi i64 [ %897, %879 ], [ 0, %792 ]
  %881 = shl nsw i64 %880, 4
  %882 = add nsw i64 %881, %112
  %883 = add i64 %882, 8
  %884 = inttoptr i64 %882 to ptr
  %885 = load i64, ptr %884, align 8
  %886 = xor i64 %885, -2960836687051489901
  %887 = inttoptr i64 %883 to ptr
  %888 = load i64, ptr %887, align 8
  %889 = xor i64 %888, -7046029254386353131
  %890 = zext i64 %886 to i128
  %891 = zext i64 %889 to i128
  %892 = mul nuw i128 %891, %890
  %893 = lshr i128 %892, 64
  %894 = xor i128 %893, %892
  %895 = trunc i128 %894 to i64
  %896 = xor i64 %895, -7046029254386353131
  %897 = add nuw nsw i64 %880, 1
  %898 = mul i64 %896, -2960836687051489901
  %899 = lshr i64 %898, 49
  %900 = and i64 %899, %662
  %901 = shl nuw nsw i64 %900, 4
  %902 = add nsw i64 %901, %661
  %903 = shl i64 %880, 3
  %904 = add i64 %903, %660
  %905 = inttoptr i64 %904 to ptr
  store i64 %902, ptr %905, align 8
  %906 = icmp eq i64 %401, %897
  br i1 %906, label %907, label %879
907:
  %908 = urem i64 %401, 60
  %909 = icmp ne i64 %908, 0
  %910 = udiv i64 %401, 60
  %911 = zext i1 %909 to i64
  %912 = add nuw nsw i64 %910, %911
  %913 = icmp eq i64 %912, 0
  br i1 %913, label %1674, label %914
914:
  %915 = sub nsw i64 64, %789
  br label %916
916:
  %917 = phi i64 [ 0, %914 ], [ %848, %847 ]
  %918 = phi i64 [ %912, %914 ], [ %920, %847 ]
  %919 = phi i64 [ 0, %914 ], [ %921, %847 ]
  %920 = add nsw i64 %918, -1
  %921 = add i64 %919, 60
  %922 = tail call i64 @llvm.smin.i64(i64 %921, i64 %401)
  %923 = sub i64 %922, %919
  %924 = icmp slt i64 %923, 1
  br i1 %924, label %847, label %925
925:
  %926 = phi i64 [ %947, %925 ], [ 0, %916 ]
  %927 = phi i64 [ %929, %925 ], [ %923, %916 ]
  %928 = phi i64 [ %930, %925 ], [ %919, %916 ]
  %929 = add nsw i64 %927, -1
  %930 = add i64 %928, 1
  %931 = shl i64 %928, 3
  %932 = add i64 %931, %660
  %933 = inttoptr i64 %932 to ptr
  %934 = load i64, ptr %933, align 8
  %935 = shl nsw i64 %928, 4
  %936 = add nsw i64 %935, %112
  %937 = inttoptr i64 %936 to ptr
  %938 = load <2 x i64>, ptr %937, align 8
  %939 = inttoptr i64 %934 to ptr
  %940 = load <2 x i64>, ptr %939, align 8
  %941 = icmp ne <2 x i64> %938, %940
  %942 = bitcast <2 x i1> %941 to i2
  %943 = icmp ne i2 %942, 0
  %944 = zext i1 %943 to i64
  store <2 x i64> %938, ptr %939, align 8
  %945 = sub nsw i64 %928, %919
  %946 = shl nuw i64 %944, %945
  %947 = or i64 %946, %926
  %948 = icmp samesign ugt i64 %927, 1
  br i1 %948, label %925, label %794
949:
  %950 = load i64, ptr %29, align 8
  %951 = load i64, ptr %47, align 8
  %952 = load i64, ptr %48, align 8
  %953 = sub i64 %399, %658
  %954 = icmp slt i64 %953, 1
  br i1 %954, label %955, label %1020
955:
  %956 = icmp sgt i64 %401, 0
  br i1 %956, label %1055, label %1674
957:
  %958 = icmp eq i64 %1136, 0
  br i1 %958, label %1017, label %959
959:
  %960 = phi i64 [ %1015, %959 ], [ %1096, %957 ]
  %961 = phi i64 [ %980, %959 ], [ %1136, %957 ]
  %962 = tail call i64 @llvm.cttz.i64(i64 %961, i1 true)
  %963 = add nsw i64 %962, %1098
  %964 = mul nsw i64 %963, 24
  %965 = add nsw i64 %964, %112
  %966 = add i64 %965, 8
  %967 = inttoptr i64 %965 to ptr
  %968 = load i64, ptr %967, align 8
  %969 = xor i64 %968, -2960836687051489901
  %970 = inttoptr i64 %966 to ptr
  %971 = load i64, ptr %970, align 8
  %972 = xor i64 %971, -7046029254386353131
  %973 = zext i64 %969 to i128
  %974 = zext i64 %972 to i128
  %975 = mul nuw i128 %974, %973
  %976 = lshr i128 %975, 64
  %977 = xor i128 %976, %975
  %978 = trunc i128 %977 to i64
  %979 = add nsw i64 %961, -1
  %980 = and i64 %979, %961
  %981 = add i64 %965, 16
  %982 = inttoptr i64 %981 to ptr
  %983 = load i64, ptr %982, align 8
  %984 = xor i64 %983, %978
  %985 = lshr i64 %984, 32
  %986 = xor i64 %985, %984
  %987 = mul i64 %986, -2960836687051489901
  %988 = lshr i64 %987, 32
  %989 = xor i64 %988, %987
  %990 = mul i64 %989, -2960836687051489901
  %991 = lshr i64 %990, 32
  %992 = xor i64 %991, %990
  %993 = or i64 %992, 4294967296
  %994 = shl i64 %960, 3
  %995 = add i64 %994, %659
  %996 = inttoptr i64 %995 to ptr
  store i64 %993, ptr %996, align 8
  %997 = lshr i64 %993, %1094
  %998 = shl nsw i64 %997, 6
  %999 = add nsw i64 %998, %951
  %1000 = inttoptr i64 %999 to ptr
  tail call void @llvm.prefetch.p0(ptr %1000, i32 0, i32 3, i32 1)
  %1001 = mul nsw i64 %960, 24
  %1002 = add nsw i64 %1001, %112
  %1003 = load <2 x i64>, ptr %967, align 8
  %1004 = inttoptr i64 %1002 to ptr
  store <2 x i64> %1003, ptr %1004, align 8
  %1005 = load i64, ptr %982, align 8
  %1006 = add i64 %1002, 16
  %1007 = inttoptr i64 %1006 to ptr
  store i64 %1005, ptr %1007, align 8
  %1008 = shl i64 %963, 2
  %1009 = add i64 %1008, %113
  %1010 = inttoptr i64 %1009 to ptr
  %1011 = load i32, ptr %1010, align 4
  %1012 = shl i64 %960, 2
  %1013 = add i64 %1012, %113
  %1014 = inttoptr i64 %1013 to ptr
  store i32 %1011, ptr %1014, align 4
  %1015 = add nsw i64 %960, 1
  %1016 = icmp eq i64 %980, 0
  br i1 %1016, label %1017, label %959
1017:
  %1018 = phi i64 [ %1096, %957 ], [ %1096, %1095 ], [ %1015, %959 ]
  %1019 = icmp samesign ugt i64 %1097, 1
  br i1 %1019, label %1095, label %1674
1020:
  %1021 = phi i64 [ %1042, %1020 ], [ %953, %949 ]
  %1022 = phi i64 [ %1043, %1020 ], [ %658, %949 ]
  %1023 = mul nsw i64 %1022, 24
  %1024 = add nsw i64 %1023, %950
  %1025 = add i64 %1024, 16
  %1026 = inttoptr i64 %1025 to ptr
  %1027 = load i64, ptr %1026, align 8
  %1028 = add i64 %1024, 8
  %1029 = inttoptr i64 %1024 to ptr
  %1030 = load i64, ptr %1029, align 8
  %1031 = xor i64 %1030, -2960836687051489901
  %1032 = inttoptr i64 %1028 to ptr
  %1033 = load i64, ptr %1032, align 8
  %1034 = xor i64 %1033, -7046029254386353131
  %1035 = zext i64 %1031 to i128
  %1036 = zext i64 %1034 to i128
  %1037 = mul nuw i128 %1036, %1035
  %1038 = lshr i128 %1037, 64
  %1039 = xor i128 %1038, %1037
  %1040 = trunc i128 %1039 to i64
  %1041 = xor i64 %1027, %1040
  %1042 = add nsw i64 %1021, -1
  %1043 = add i64 %1022, 1
  %1044 = mul i64 %1041, -2960836687051489901
  %1045 = lshr i64 %1044, 49
  %1046 = and i64 %1045, %662
  %1047 = mul nuw nsw i64 %1046, 24
  %1048 = add nsw i64 %1047, %661
  %1049 = load <2 x i64>, ptr %1029, align 8
  %1050 = inttoptr i64 %1048 to ptr
  store <2 x i64> %1049, ptr %1050, align 8
  %1051 = load i64, ptr %1026, align 8
  %1052 = add i64 %1048, 16
  %1053 = inttoptr i64 %1052 to ptr
  store i64 %1051, ptr %1053, align 8
  %1054 = icmp samesign ugt i64 %1021, 1
  br i1 %1054, label %1020, label %955
1055:
  %1056 = phi i64 [ %1076, %1055 ], [ 0, %955 ]
  %1057 = mul nuw nsw i64 %1056, 24
  %1058 = add nsw i64 %1057, %112
  %1059 = add i64 %1058, 16
  %1060 = inttoptr i64 %1059 to ptr
  %1061 = load i64, ptr %1060, align 8
  %1062 = add i64 %1058, 8
  %1063 = inttoptr i64 %1058 to ptr
  %1064 = load i64, ptr %1063, align 8
  %1065 = xor i64 %1064, -2960836687051489901
  %1066 = inttoptr i64 %1062 to ptr
  %1067 = load i64, ptr %1066, align 8
  %1068 = xor i64 %1067, -7046029254386353131
  %1069 = zext i64 %1065 to i128
  %1070 = zext i64 %1068 to i128
  %1071 = mul nuw i128 %1070, %1069
  %1072 = lshr i128 %1071, 64
  %1073 = xor i128 %1072, %1071
  %1074 = trunc i128 %1073 to i64
  %1075 = xor i64 %1061, %1074
  %1076 = add nuw nsw i64 %1056, 1
  %1077 = mul i64 %1075, -2960836687051489901
  %1078 = lshr i64 %1077, 49
  %1079 = and i64 %1078, %662
  %1080 = mul nuw nsw i64 %1079, 24
  %1081 = add nsw i64 %1080, %661
  %1082 = shl i64 %1056, 3
  %1083 = add i64 %1082, %660
  %1084 = inttoptr i64 %1083 to ptr
  store i64 %1081, ptr %1084, align 8
  %1085 = icmp eq i64 %401, %1076
  br i1 %1085, label %1086, label %1055
1086:
  %1087 = urem i64 %401, 60
  %1088 = icmp ne i64 %1087, 0
  %1089 = udiv i64 %401, 60
  %1090 = zext i1 %1088 to i64
  %1091 = add nuw nsw i64 %1089, %1090
  %1092 = icmp eq i64 %1091, 0
  br i1 %1092, label %1674, label %1093
1093:
  %1094 = sub nsw i64 64, %952
  br label %1095
1095:
  %1096 = phi i64 [ 0, %1093 ], [ %1018, %1017 ]
  %1097 = phi i64 [ %1091, %1093 ], [ %1099, %1017 ]
  %1098 = phi i64 [ 0, %1093 ], [ %1100, %1017 ]
  %1099 = add nsw i64 %1097, -1
  %1100 = add i64 %1098, 60
  %1101 = tail call i64 @llvm.smin.i64(i64 %1100, i64 %401)
  %1102 = sub i64 %1101, %1098
  %1103 = icmp slt i64 %1102, 1
  br i1 %1103, label %1017, label %1104
1104:
  %1105 = phi i64 [ %1136, %1104 ], [ 0, %1095 ]
  %1106 = phi i64 [ %1108, %1104 ], [ %1102, %1095 ]
  %1107 = phi i64 [ %1109, %1104 ], [ %1098, %1095 ]
  %1108 = add nsw i64 %1106, -1
  %1109 = add i64 %1107, 1
  %1110 = shl i64 %1107, 3
  %1111 = add i64 %1110, %660
  %1112 = inttoptr i64 %1111 to ptr
  %1113 = load i64, ptr %1112, align 8
  %1114 = mul nsw i64 %1107, 24
  %1115 = add nsw i64 %1114, %112
  %1116 = inttoptr i64 %1115 to ptr
  %1117 = load <2 x i64>, ptr %1116, align 8
  %1118 = inttoptr i64 %1113 to ptr
  %1119 = load <2 x i64>, ptr %1118, align 8
  %1120 = icmp ne <2 x i64> %1117, %1119
  %1121 = bitcast <2 x i1> %1120 to i2
  %1122 = add i64 %1115, 16
  %1123 = inttoptr i64 %1122 to ptr
  %1124 = load i64, ptr %1123, align 8
  %1125 = add i64 %1113, 16
  %1126 = inttoptr i64 %1125 to ptr
  %1127 = load i64, ptr %1126, align 8
  %1128 = icmp ne i64 %1124, %1127
  %1129 = zext i1 %1128 to i2
  %1130 = or i2 %1129, %1121
  %1131 = icmp ne i2 %1130, 0
  %1132 = zext i1 %1131 to i64
  store <2 x i64> %1117, ptr %1118, align 8
  %1133 = load i64, ptr %1123, align 8
  store i64 %1133, ptr %1126, align 8
  %1134 = sub nsw i64 %1107, %1098
  %1135 = shl nuw i64 %1132, %1134
  %1136 = or i64 %1135, %1105
  %1137 = icmp samesign ugt i64 %1106, 1
  br i1 %1137, label %1104, label %957
1138:
  %1139 = load i64, ptr %29, align 8
  %1140 = load i64, ptr %47, align 8
  %1141 = load i64, ptr %48, align 8
  %1142 = sub i64 %399, %658
  %1143 = icmp slt i64 %1142, 1
  br i1 %1143, label %1180, label %1292
1144:
  %1145 = add nsw i64 %1293, -1
  %1146 = add i64 %1294, 1
  %1147 = mul i64 %1178, -2960836687051489901
  %1148 = lshr i64 %1147, 49
  %1149 = and i64 %1148, %662
  %1150 = shl nuw nsw i64 %1149, 5
  %1151 = add nsw i64 %1150, %661
  %1152 = inttoptr i64 %1296 to ptr
  %1153 = load <4 x i64>, ptr %1152, align 8
  %1154 = inttoptr i64 %1151 to ptr
  store <4 x i64> %1153, ptr %1154, align 8
  %1155 = icmp sgt i64 %1293, 1
  br i1 %1155, label %1292, label %1180
1156:
  %1157 = phi i64 [ -7046029254386353131, %1292 ], [ %1178, %1156 ]
  %1158 = phi i64 [ 2, %1292 ], [ %1160, %1156 ]
  %1159 = phi i64 [ 0, %1292 ], [ %1161, %1156 ]
  %1160 = add nsw i64 %1158, -1
  %1161 = add nuw nsw i64 %1159, 2
  %1162 = shl i64 %1159, 3
  %1163 = add i64 %1162, %1296
  %1164 = inttoptr i64 %1163 to ptr
  %1165 = load i64, ptr %1164, align 8
  %1166 = xor i64 %1165, -2960836687051489901
  %1167 = add i64 %1297, %1162
  %1168 = inttoptr i64 %1167 to ptr
  %1169 = load i64, ptr %1168, align 8
  %1170 = add nuw nsw i64 %1159, -7046029254386353131
  %1171 = xor i64 %1169, %1170
  %1172 = zext i64 %1166 to i128
  %1173 = zext i64 %1171 to i128
  %1174 = mul nuw i128 %1173, %1172
  %1175 = lshr i128 %1174, 64
  %1176 = xor i128 %1175, %1174
  %1177 = trunc i128 %1176 to i64
  %1178 = xor i64 %1157, %1177
  %1179 = icmp samesign ugt i64 %1158, 1
  br i1 %1179, label %1156, label %1144
1180:
  %1181 = icmp sgt i64 %401, 0
  br i1 %1181, label %1298, label %1674
1182:
  %1183 = add nuw nsw i64 %1299, 1
  %1184 = mul i64 %1215, -2960836687051489901
  %1185 = lshr i64 %1184, 49
  %1186 = and i64 %1185, %662
  %1187 = shl nuw nsw i64 %1186, 5
  %1188 = add nsw i64 %1187, %661
  %1189 = shl i64 %1299, 3
  %1190 = add i64 %1189, %660
  %1191 = inttoptr i64 %1190 to ptr
  store i64 %1188, ptr %1191, align 8
  %1192 = icmp eq i64 %401, %1183
  br i1 %1192, label %1217, label %1298
1193:
  %1194 = phi i64 [ -7046029254386353131, %1298 ], [ %1215, %1193 ]
  %1195 = phi i64 [ 2, %1298 ], [ %1197, %1193 ]
  %1196 = phi i64 [ 0, %1298 ], [ %1198, %1193 ]
  %1197 = add nsw i64 %1195, -1
  %1198 = add nuw nsw i64 %1196, 2
  %1199 = shl i64 %1196, 3
  %1200 = add i64 %1199, %1301
  %1201 = inttoptr i64 %1200 to ptr
  %1202 = load i64, ptr %1201, align 8
  %1203 = xor i64 %1202, -2960836687051489901
  %1204 = add i64 %1302, %1199
  %1205 = inttoptr i64 %1204 to ptr
  %1206 = load i64, ptr %1205, align 8
  %1207 = add nuw nsw i64 %1196, -7046029254386353131
  %1208 = xor i64 %1206, %1207
  %1209 = zext i64 %1203 to i128
  %1210 = zext i64 %1208 to i128
  %1211 = mul nuw i128 %1210, %1209
  %1212 = lshr i128 %1211, 64
  %1213 = xor i128 %1212, %1211
  %1214 = trunc i128 %1213 to i64
  %1215 = xor i64 %1194, %1214
  %1216 = icmp samesign ugt i64 %1195, 1
  br i1 %1216, label %1193, label %1182
1217:
  %1218 = urem i64 %401, 60
  %1219 = icmp ne i64 %1218, 0
  %1220 = udiv i64 %401, 60
  %1221 = zext i1 %1219 to i64
  %1222 = add nuw nsw i64 %1220, %1221
  %1223 = icmp eq i64 %1222, 0
  br i1 %1223, label %1674, label %1303
1224:
  %1225 = icmp eq i64 %1336, 0
  br i1 %1225, label %1289, label %1226
1226:
  %1227 = phi i64 [ %1265, %1234 ], [ %1306, %1224 ]
  %1228 = phi i64 [ %1236, %1234 ], [ %1336, %1224 ]
  %1229 = tail call i64 @llvm.cttz.i64(i64 %1228, i1 true)
  %1230 = add nsw i64 %1229, %1308
  %1231 = shl nsw i64 %1230, 5
  %1232 = add nsw i64 %1231, %112
  %1233 = add i64 %1232, 8
  br label %1267
1234:
  %1235 = add nsw i64 %1228, -1
  %1236 = and i64 %1235, %1228
  %1237 = lshr i64 %1287, 32
  %1238 = xor i64 %1237, %1287
  %1239 = mul i64 %1238, -2960836687051489901
  %1240 = lshr i64 %1239, 32
  %1241 = xor i64 %1240, %1239
  %1242 = mul i64 %1241, -2960836687051489901
  %1243 = lshr i64 %1242, 32
  %1244 = xor i64 %1243, %1242
  %1245 = or i64 %1244, 4294967296
  %1246 = shl i64 %1227, 3
  %1247 = add i64 %1246, %659
  %1248 = inttoptr i64 %1247 to ptr
  store i64 %1245, ptr %1248, align 8
  %1249 = lshr i64 %1245, %1304
  %1250 = shl nsw i64 %1249, 6
  %1251 = add nsw i64 %1250, %1140
  %1252 = inttoptr i64 %1251 to ptr
  tail call void @llvm.prefetch.p0(ptr %1252, i32 0, i32 3, i32 1)
  %1253 = shl nsw i64 %1227, 5
  %1254 = add nsw i64 %1253, %112
  %1255 = inttoptr i64 %1232 to ptr
  %1256 = load <4 x i64>, ptr %1255, align 8
  %1257 = inttoptr i64 %1254 to ptr
  store <4 x i64> %1256, ptr %1257, align 8
  %1258 = shl i64 %1230, 2
  %1259 = add i64 %1258, %113
  %1260 = inttoptr i64 %1259 to ptr
  %1261 = load i32, ptr %1260, align 4
  %1262 = shl i64 %1227, 2
  %1263 = add i64 %1262, %113
  %1264 = inttoptr i64 %1263 to ptr
  store i32 %1261, ptr %1264, align 4
  %1265 = add nsw i64 %1227, 1
  %1266 = icmp eq i64 %1236, 0
  br i1 %1266, label %1289, label %1226
1267:
  %1268 = phi i64 [ -7046029254386353131, %1226 ], [ %1287, %1267 ]
  %1269 = phi i64 [ 2, %1226 ], [ %1271, %1267 ]
  %1270 = phi i64 [ 0, %1226 ], [ %1272, %1267 ]
  %1271 = add nsw i64 %1269, -1
  %1272 = add nuw nsw i64 %1270, 2
  %1273 = shl i64 %1270, 3
  %1274 = add i64 %1273, %1232
  %1275 = inttoptr i64 %1274 to ptr
  %1276 = load i64, ptr %1275, align 8
  %1277 = xor i64 %1276, -2960836687051489901
  %1278 = add i64 %1233, %1273
  %1279 = inttoptr i64 %1278 to ptr
  %1280 = load i64, ptr %1279, align 8
  %1281 = xor i64 %1280, %1268
  %1282 = zext i64 %1277 to i128
  %1283 = zext i64 %1281 to i128
  %1284 = mul nuw i128 %1283, %1282
  %1285 = lshr i128 %1284, 64
  %1286 = xor i128 %1285, %1284
  %1287 = trunc i128 %1286 to i64
  %1288 = icmp samesign ugt i64 %1269, 1
  br i1 %1288, label %1267, label %1234
1289:
  %1290 = phi i64 [ %1306, %1224 ], [ %1306, %1305 ], [ %1265, %1234 ]
  %1291 = icmp sgt i64 %1307, 1
  br i1 %1291, label %1305, label %1674
1292:
  %1293 = phi i64 [ %1145, %1144 ], [ %1142, %1138 ]
  %1294 = phi i64 [ %1146, %1144 ], [ %658, %1138 ]
  %1295 = shl nsw i64 %1294, 5
  %1296 = add nsw i64 %1295, %1139
  %1297 = add i64 %1296, 8
  br label %1156
1298:
  %1299 = phi i64 [ %1183, %1182 ], [ 0, %1180 ]
  %1300 = shl nsw i64 %1299, 5
  %1301 = add nsw i64 %1300, %112
  %1302 = add i64 %1301, 8
  br label %1193
1303:
  %1304 = sub nsw i64 64, %1141
  br label %1305
1305:
  %1306 = phi i64 [ 0, %1303 ], [ %1290, %1289 ]
  %1307 = phi i64 [ %1222, %1303 ], [ %1309, %1289 ]
  %1308 = phi i64 [ 0, %1303 ], [ %1310, %1289 ]
  %1309 = add nsw i64 %1307, -1
  %1310 = add i64 %1308, 60
  %1311 = tail call i64 @llvm.smin.i64(i64 %1310, i64 %401)
  %1312 = sub i64 %1311, %1308
  %1313 = icmp slt i64 %1312, 1
  br i1 %1313, label %1289, label %1314
1314:
  %1315 = phi i64 [ %1336, %1314 ], [ 0, %1305 ]
  %1316 = phi i64 [ %1318, %1314 ], [ %1312, %1305 ]
  %1317 = phi i64 [ %1319, %1314 ], [ %1308, %1305 ]
  %1318 = add nsw i64 %1316, -1
  %1319 = add i64 %1317, 1
  %1320 = shl i64 %1317, 3
  %1321 = add i64 %1320, %660
  %1322 = inttoptr i64 %1321 to ptr
  %1323 = load i64, ptr %1322, align 8
  %1324 = shl nsw i64 %1317, 5
  %1325 = add nsw i64 %1324, %112
  %1326 = inttoptr i64 %1325 to ptr
  %1327 = load <4 x i64>, ptr %1326, align 8
  %1328 = inttoptr i64 %1323 to ptr
  %1329 = load <4 x i64>, ptr %1328, align 8
  %1330 = icmp ne <4 x i64> %1327, %1329
  %1331 = bitcast <4 x i1> %1330 to i4
  %1332 = icmp ne i4 %1331, 0
  %1333 = zext i1 %1332 to i64
  store <4 x i64> %1327, ptr %1328, align 8
  %1334 = sub nsw i64 %1317, %1308
  %1335 = shl nuw i64 %1333, %1334
  %1336 = or i64 %1335, %1315
  %1337 = icmp samesign ugt i64 %1316, 1
  br i1 %1337, label %1314, label %1224
1338:
  %1339 = shl i64 %410, 3
  %1340 = load i64, ptr %29, align 8
  %1341 = load i64, ptr %47, align 8
  %1342 = load i64, ptr %48, align 8
  %1343 = sub i64 %399, %658
  %1344 = icmp slt i64 %1343, 1
  br i1 %1344, label %1362, label %1345
1345:
  %1346 = and i64 %410, 1
  %1347 = icmp eq i64 %1346, 0
  %1348 = add nsw i64 %1339, -8
  %1349 = and i64 %410, 2
  %1350 = icmp eq i64 %1349, 0
  br label %1570
1351:
  %1352 = add i64 %1348, %1576
  %1353 = inttoptr i64 %1352 to ptr
  %1354 = load i64, ptr %1353, align 8
  %1355 = mul i64 %1354, -2960836687051489901
  %1356 = lshr i64 %1355, 49
  br label %1357
1357:
  %1358 = phi i64 [ %1356, %1351 ], [ 9861, %1570 ]
  %1359 = and i64 %1358, %662
  %1360 = mul i64 %1359, %1339
  %1361 = add nsw i64 %1360, %661
  br i1 %1350, label %1581, label %1577
1362:
  %1363 = icmp sgt i64 %401, 0
  br i1 %1363, label %1364, label %1674
1364:
  %1365 = and i64 %410, 1
  %1366 = icmp eq i64 %1365, 0
  %1367 = add nsw i64 %1339, -8
  %1368 = icmp slt i64 %410, 2
  %1369 = add nsw i64 %410, -1
  %1370 = and i64 %1369, -9223372036854775807
  %1371 = icmp eq i64 %1370, 1
  %1372 = lshr i64 %1369, 1
  %1373 = zext i1 %1371 to i64
  %1374 = add nuw nsw i64 %1372, %1373
  %1375 = icmp eq i64 %1374, 0
  %1376 = select i1 %1368, i1 true, i1 %1375
  br label %1591
1377:
  %1378 = add i64 %1595, %1367
  %1379 = inttoptr i64 %1378 to ptr
  %1380 = load i64, ptr %1379, align 8
  br label %1381
1381:
  %1382 = phi i64 [ %1380, %1377 ], [ -7046029254386353131, %1591 ]
  br i1 %1376, label %1383, label %1394
1383:
  %1384 = phi i64 [ %1382, %1381 ], [ %1418, %1396 ]
  %1385 = mul i64 %1384, -2960836687051489901
  %1386 = lshr i64 %1385, 49
  %1387 = and i64 %1386, %662
  %1388 = mul i64 %1387, %1339
  %1389 = add nsw i64 %1388, %661
  %1390 = shl i64 %1592, 3
  %1391 = add i64 %1390, %660
  %1392 = inttoptr i64 %1391 to ptr
  store i64 %1389, ptr %1392, align 8
  %1393 = icmp eq i64 %1593, %401
  br i1 %1393, label %1420, label %1591
1394:
  %1395 = add i64 %1595, 8
  br label %1396
1396:
  %1397 = phi i64 [ %1382, %1394 ], [ %1418, %1396 ]
  %1398 = phi i64 [ %1374, %1394 ], [ %1400, %1396 ]
  %1399 = phi i64 [ 0, %1394 ], [ %1401, %1396 ]
  %1400 = add nsw i64 %1398, -1
  %1401 = add nuw i64 %1399, 2
  %1402 = shl i64 %1399, 3
  %1403 = add i64 %1402, %1595
  %1404 = inttoptr i64 %1403 to ptr
  %1405 = load i64, ptr %1404, align 8
  %1406 = xor i64 %1405, -2960836687051489901
  %1407 = add i64 %1395, %1402
  %1408 = inttoptr i64 %1407 to ptr
  %1409 = load i64, ptr %1408, align 8
  %1410 = add i64 %1399, -7046029254386353131
  %1411 = xor i64 %1409, %1410
  %1412 = zext i64 %1406 to i128
  %1413 = zext i64 %1411 to i128
  %1414 = mul nuw i128 %1413, %1412
  %1415 = lshr i128 %1414, 64
  %1416 = xor i128 %1415, %1414
  %1417 = trunc i128 %1416 to i64
  %1418 = xor i64 %1397, %1417
  %1419 = icmp sgt i64 %1398, 1
  br i1 %1419, label %1396, label %1383
1420:
  %1421 = urem i64 %401, 60
  %1422 = icmp ne i64 %1421, 0
  %1423 = udiv i64 %401, 60
  %1424 = zext i1 %1422 to i64
  %1425 = add nuw nsw i64 %1423, %1424
  %1426 = icmp eq i64 %1425, 0
  br i1 %1426, label %1674, label %1596
1427:
  %1428 = phi i64 [ 0, %1596 ], [ %1568, %1567 ]
  %1429 = phi i64 [ %1425, %1596 ], [ %1431, %1567 ]
  %1430 = phi i64 [ 0, %1596 ], [ %1432, %1567 ]
  %1431 = add nsw i64 %1429, -1
  %1432 = add i64 %1430, 60
  %1433 = tail call i64 @llvm.smin.i64(i64 %1432, i64 %401)
  %1434 = sub i64 %1433, %1430
  %1435 = icmp slt i64 %1434, 1
  br i1 %1435, label %1567, label %1609
1436:
  br i1 %1601, label %1492, label %1437
1437:
  %1438 = phi i64 [ %1468, %1437 ], [ 0, %1436 ]
  %1439 = phi i64 [ %1467, %1437 ], [ 0, %1436 ]
  %1440 = shl nsw i64 %1438, 3
  %1441 = add nsw i64 %1440, %1620
  %1442 = add nsw i64 %1440, %1618
  %1443 = inttoptr i64 %1441 to ptr
  %1444 = load <4 x i64>, ptr %1443, align 8
  %1445 = add i64 %1441, 32
  %1446 = inttoptr i64 %1445 to ptr
  %1447 = load <4 x i64>, ptr %1446, align 8
  %1448 = add i64 %1441, 64
  %1449 = inttoptr i64 %1448 to ptr
  %1450 = load <4 x i64>, ptr %1449, align 8
  %1451 = inttoptr i64 %1442 to ptr
  %1452 = load <4 x i64>, ptr %1451, align 8
  %1453 = add i64 %1442, 32
  %1454 = inttoptr i64 %1453 to ptr
  %1455 = load <4 x i64>, ptr %1454, align 8
  %1456 = add i64 %1442, 64
  %1457 = inttoptr i64 %1456 to ptr
  %1458 = load <4 x i64>, ptr %1457, align 8
  %1459 = icmp ne <4 x i64> %1444, %1452
  %1460 = icmp ne <4 x i64> %1447, %1455
  %1461 = or <4 x i1> %1459, %1460
  %1462 = icmp ne <4 x i64> %1450, %1458
  %1463 = or <4 x i1> %1461, %1462
  %1464 = bitcast <4 x i1> %1463 to i4
  %1465 = icmp ne i4 %1464, 0
  %1466 = zext i1 %1465 to i64
  %1467 = or i64 %1439, %1466
  %1468 = add nuw nsw i64 %1438, 12
  %1469 = icmp slt i64 %1468, %1600
  br i1 %1469, label %1437, label %1492
1470:
  br i1 %1599, label %1479, label %1471
1471:
  %1472 = inttoptr i64 %1620 to ptr
  %1473 = load <2 x i64>, ptr %1472, align 8
  %1474 = inttoptr i64 %1618 to ptr
  %1475 = load <2 x i64>, ptr %1474, align 8
  %1476 = icmp ne <2 x i64> %1473, %1475
  %1477 = bitcast <2 x i1> %1476 to i2
  %1478 = zext i2 %1477 to i64
  br label %1479
1479:
  %1480 = phi i64 [ 16, %1471 ], [ 0, %1470 ]
  %1481 = phi i64 [ %1478, %1471 ], [ 0, %1470 ]
  br i1 %1366, label %1524, label %1482
1482:
  %1483 = add i64 %1480, %1620
  %1484 = inttoptr i64 %1483 to ptr
  %1485 = load i64, ptr %1484, align 8
  %1486 = add i64 %1480, %1618
  %1487 = inttoptr i64 %1486 to ptr
  %1488 = load i64, ptr %1487, align 8
  %1489 = icmp ne i64 %1485, %1488
  %1490 = zext i1 %1489 to i64
  %1491 = or i64 %1481, %1490
  br label %1524
1492:
  %1493 = phi i64 [ 0, %1436 ], [ %1467, %1437 ]
  %1494 = add nsw i64 %1620, %1602
  %1495 = add nsw i64 %1618, %1602
  %1496 = inttoptr i64 %1494 to ptr
  %1497 = load <4 x i64>, ptr %1496, align 8
  %1498 = add i64 %1494, %1606
  %1499 = inttoptr i64 %1498 to ptr
  %1500 = load <4 x i64>, ptr %1499, align 8
  %1501 = add i64 %1494, %1607
  %1502 = inttoptr i64 %1501 to ptr
  %1503 = load <4 x i64>, ptr %1502, align 8
  %1504 = inttoptr i64 %1495 to ptr
  %1505 = load <4 x i64>, ptr %1504, align 8
  %1506 = add i64 %1495, %1606
  %1507 = inttoptr i64 %1506 to ptr
  %1508 = load <4 x i64>, ptr %1507, align 8
  %1509 = add i64 %1495, %1607
  %1510 = inttoptr i64 %1509 to ptr
  %1511 = load <4 x i64>, ptr %1510, align 8
  %1512 = inttoptr i64 %1620 to ptr
  %1513 = load <4 x i64>, ptr %1512, align 8
  %1514 = inttoptr i64 %1618 to ptr
  store <4 x i64> %1513, ptr %1514, align 8
  %1515 = icmp ne <4 x i64> %1497, %1505
  %1516 = icmp ne <4 x i64> %1500, %1508
  %1517 = or <4 x i1> %1515, %1516
  %1518 = icmp ne <4 x i64> %1503, %1511
  %1519 = or <4 x i1> %1517, %1518
  %1520 = bitcast <4 x i1> %1519 to i4
  %1521 = icmp ne i4 %1520, 0
  %1522 = zext i1 %1521 to i64
  %1523 = or i64 %1493, %1522
  br label %1524
1524:
  %1525 = phi i64 [ %1491, %1482 ], [ %1481, %1479 ], [ %1523, %1492 ]
  %1526 = phi i64 [ 0, %1482 ], [ 0, %1479 ], [ 4, %1492 ]
  %1527 = icmp ne i64 %1525, 0
  %1528 = zext i1 %1527 to i64
  br i1 %1599, label %1537, label %1529
1529:
  %1530 = shl nuw nsw i64 %1526, 3
  %1531 = add nsw i64 %1530, %1620
  %1532 = add nsw i64 %1530, %1618
  %1533 = inttoptr i64 %1531 to ptr
  %1534 = load <2 x i64>, ptr %1533, align 8
  %1535 = inttoptr i64 %1532 to ptr
  store <2 x i64> %1534, ptr %1535, align 8
  %1536 = or disjoint i64 %1526, 2
  br label %1537
1537:
  %1538 = phi i64 [ %1536, %1529 ], [ %1526, %1524 ]
  br i1 %1366, label %1546, label %1539
1539:
  %1540 = shl nuw nsw i64 %1538, 3
  %1541 = add i64 %1540, %1620
  %1542 = inttoptr i64 %1541 to ptr
  %1543 = load i64, ptr %1542, align 8
  %1544 = add i64 %1540, %1618
  %1545 = inttoptr i64 %1544 to ptr
  store i64 %1543, ptr %1545, align 8
  br label %1546
1546:
  %1547 = sub nsw i64 %1612, %1430
  %1548 = shl nuw i64 %1528, %1547
  %1549 = or i64 %1548, %1610
  %1550 = icmp samesign ugt i64 %1611, 1
  br i1 %1550, label %1609, label %1551
1551:
  %1552 = icmp eq i64 %1549, 0
  br i1 %1552, label %1567, label %1553
1553:
  %1554 = phi i64 [ %1559, %1664 ], [ %1549, %1551 ]
  %1555 = phi i64 [ %1672, %1664 ], [ %1428, %1551 ]
  %1556 = tail call i64 @llvm.cttz.i64(i64 %1554, i1 true)
  %1557 = add nsw i64 %1556, %1430
  %1558 = add nsw i64 %1554, -1
  %1559 = and i64 %1558, %1554
  %1560 = mul nsw i64 %1557, %1339
  %1561 = add nsw i64 %1560, %112
  br i1 %1366, label %1621, label %1562
1562:
  %1563 = add i64 %1561, %1367
  %1564 = inttoptr i64 %1563 to ptr
  %1565 = load i64, ptr %1564, align 8
  %1566 = xor i64 %1565, -7046029254386353131
  br label %1621
1567:
  %1568 = phi i64 [ %1428, %1551 ], [ %1428, %1427 ], [ %1672, %1664 ]
  %1569 = icmp sgt i64 %1429, 1
  br i1 %1569, label %1427, label %1674
1570:
  %1571 = phi i64 [ %1343, %1345 ], [ %1573, %1589 ]
  %1572 = phi i64 [ %658, %1345 ], [ %1574, %1589 ]
  %1573 = add nsw i64 %1571, -1
  %1574 = add i64 %1572, 1
  %1575 = mul nsw i64 %1572, %1339
  %1576 = add nsw i64 %1575, %1340
  br i1 %1347, label %1357, label %1351
1577:
  %1578 = inttoptr i64 %1576 to ptr
  %1579 = load <2 x i64>, ptr %1578, align 8
  %1580 = inttoptr i64 %1361 to ptr
  store <2 x i64> %1579, ptr %1580, align 8
  br label %1581
1581:
  %1582 = phi i64 [ 16, %1577 ], [ 0, %1357 ]
  br i1 %1347, label %1589, label %1583
1583:
  %1584 = add i64 %1582, %1576
  %1585 = inttoptr i64 %1584 to ptr
  %1586 = load i64, ptr %1585, align 8
  %1587 = add i64 %1582, %1361
  %1588 = inttoptr i64 %1587 to ptr
  store i64 %1586, ptr %1588, align 8
  br label %1589
1589:
  %1590 = icmp samesign ugt i64 %1571, 1
  br i1 %1590, label %1570, label %1362
1591:
  %1592 = phi i64 [ 0, %1364 ], [ %1593, %1383 ]
  %1593 = add nuw nsw i64 %1592, 1
  %1594 = mul nsw i64 %1592, %1339
  %1595 = add nsw i64 %1594, %112
  br i1 %1366, label %1381, label %1377
1596:
  %1597 = icmp sgt i64 %410, 3
  %1598 = and i64 %410, 2
  %1599 = icmp eq i64 %1598, 0
  %1600 = tail call i64 @llvm.usub.sat.i64(i64 %410, i64 12)
  %1601 = icmp ult i64 %410, 13
  %1602 = shl nsw i64 %1600, 3
  %1603 = sub nsw i64 %410, %1600
  %1604 = add nsw i64 %1603, -4
  %1605 = shl i64 %1604, 2
  %1606 = and i64 %1605, -8
  %1607 = shl i64 %1604, 3
  %1608 = sub nsw i64 64, %1342
  br label %1427
1609:
  %1610 = phi i64 [ %1549, %1546 ], [ 0, %1427 ]
  %1611 = phi i64 [ %1613, %1546 ], [ %1434, %1427 ]
  %1612 = phi i64 [ %1614, %1546 ], [ %1430, %1427 ]
  %1613 = add nsw i64 %1611, -1
  %1614 = add i64 %1612, 1
  %1615 = shl i64 %1612, 3
  %1616 = add i64 %1615, %660
  %1617 = inttoptr i64 %1616 to ptr
  %1618 = load i64, ptr %1617, align 8
  %1619 = mul nsw i64 %1612, %1339
  %1620 = add nsw i64 %1619, %112
  br i1 %1597, label %1436, label %1470
1621:
  %1622 = phi i64 [ %1566, %1562 ], [ -7046029254386353131, %1553 ]
  %1623 = lshr i64 %1622, 32
  %1624 = xor i64 %1623, %1622
  %1625 = mul i64 %1624, -2960836687051489901
  %1626 = lshr i64 %1625, 32
  %1627 = xor i64 %1626, %1625
  %1628 = mul i64 %1627, -2960836687051489901
  %1629 = lshr i64 %1628, 32
  %1630 = xor i64 %1629, %1628
  %1631 = or i64 %1630, 4294967296
  %1632 = shl i64 %1555, 3
  %1633 = add i64 %1632, %659
  %1634 = inttoptr i64 %1633 to ptr
  store i64 %1631, ptr %1634, align 8
  %1635 = lshr i64 %1631, %1608
  %1636 = shl nsw i64 %1635, 6
  %1637 = add nsw i64 %1636, %1341
  %1638 = inttoptr i64 %1637 to ptr
  tail call void @llvm.prefetch.p0(ptr %1638, i32 0, i32 3, i32 1)
  %1639 = mul nsw i64 %1555, %1339
  %1640 = add nsw i64 %1639, %112
  br i1 %1597, label %1641, label %1645
1641:
  %1642 = inttoptr i64 %1561 to ptr
  %1643 = load <4 x i64>, ptr %1642, align 8
  %1644 = inttoptr i64 %1640 to ptr
  store <4 x i64> %1643, ptr %1644, align 8
  br label %1645
1645:
  %1646 = phi i64 [ 0, %1621 ], [ 4, %1641 ]
  br i1 %1599, label %1655, label %1647
1647:
  %1648 = shl nuw nsw i64 %1646, 3
  %1649 = add nsw i64 %1648, %1561
  %1650 = add nsw i64 %1648, %1640
  %1651 = inttoptr i64 %1649 to ptr
  %1652 = load <2 x i64>, ptr %1651, align 8
  %1653 = inttoptr i64 %1650 to ptr
  store <2 x i64> %1652, ptr %1653, align 8
  %1654 = or disjoint i64 %1646, 2
  br label %1655
1655:
  %1656 = phi i64 [ %1654, %1647 ], [ %1646, %1645 ]
  br i1 %1366, label %1664, label %1657
1657:
  %1658 = shl nuw nsw i64 %1656, 3
  %1659 = add i64 %1658, %1561
  %1660 = inttoptr i64 %1659 to ptr
  %1661 = load i64, ptr %1660, align 8
  %1662 = add i64 %1658, %1640
  %1663 = inttoptr i64 %1662 to ptr
  store i64 %1661, ptr %1663, align 8
  br label %1664
1664:
  %1665 = shl i64 %1557, 2
  %1666 = add i64 %1665, %113
  %1667 = inttoptr i64 %1666 to ptr
  %1668 = load i32, ptr %1667, align 4
  %1669 = shl i64 %1555, 2
  %1670 = add i64 %1669, %113
  %1671 = inttoptr i64 %1670 to ptr
  store i32 %1668, ptr %1671, align 4
  %1672 = add nsw i64 %1555, 1
  %1673 = icmp eq i64 %1559, 0
  br i1 %1673, label %1567, label %1553
1674:
  %1675 = phi i64 [ 0, %1362 ], [ %1018, %1017 ], [ %401, %426 ], [ %848, %847 ], [ %401, %638 ], [ 0, %747 ], [ 0, %669 ], [ 0, %907 ], [ 0, %792 ], [ 0, %1086 ], [ 0, %955 ], [ 0, %1217 ], [ 0, %1180 ], [ %401, %432 ], [ 0, %1420 ], [ %1568, %1567 ], [ %714, %713 ], [ %1290, %1289 ]
  store i64 %1675, ptr %40, align 8
  store i64 %399, ptr %6, align 8
  %1676 = load i64, ptr %49, align 8
  %1677 = sub nsw i64 %1676, %403
  store i64 %1677, ptr %49, align 8
  %1678 = load i64, ptr %50, align 8
  %1679 = add nsw i64 %1678, %402
  store i64 %1679, ptr %50, align 8
  br label %1935
1680:
  %1681 = phi i64 [ %1688, %1680 ], [ 0, %328 ]
  %1682 = shl nsw i64 %1681, 3
  %1683 = add nsw i64 %1682, %135
  %1684 = add nsw i64 %1682, %335
  %1685 = inttoptr i64 %1683 to ptr
  %1686 = load <4 x i64>, ptr %1685, align 8
  %1687 = inttoptr i64 %1684 to ptr
  store <4 x i64> %1686, ptr %1687, align 8
  %1688 = add nuw nsw i64 %1681, 4
  %1689 = add nuw nsw i64 %1681, 8
  %1690 = icmp sgt i64 %1689, %316
  br i1 %1690, label %1691, label %1680
1691:
  %1692 = phi i64 [ 0, %328 ], [ %1688, %1680 ]
  %1693 = and i64 %316, 2
  %1694 = icmp eq i64 %1693, 0
  br i1 %1694, label %1703, label %1695
1695:
  %1696 = shl nsw i64 %1692, 3
  %1697 = add nsw i64 %1696, %135
  %1698 = add nsw i64 %1696, %335
  %1699 = inttoptr i64 %1697 to ptr
  %1700 = load <2 x i64>, ptr %1699, align 8
  %1701 = inttoptr i64 %1698 to ptr
  store <2 x i64> %1700, ptr %1701, align 8
  %1702 = add nsw i64 %1692, 2
  br label %1703
1703:
  %1704 = phi i64 [ %1702, %1695 ], [ %1692, %1691 ]
  br i1 %318, label %1712, label %1705
1705:
  %1706 = shl i64 %1704, 3
  %1707 = add i64 %1706, %135
  %1708 = inttoptr i64 %1707 to ptr
  %1709 = load i64, ptr %1708, align 8
  %1710 = add i64 %1706, %335
  %1711 = inttoptr i64 %1710 to ptr
  store i64 %1709, ptr %1711, align 8
  br label %1712
1712:
  %1713 = load i64, ptr %1, align 8
  %1714 = load i64, ptr %36, align 8
  %1715 = icmp slt i64 %139, 1
  br i1 %1715, label %371, label %1716
1716:
  %1717 = shl i64 %1713, 3
  %1718 = and i64 %1713, 1
  %1719 = icmp eq i64 %1718, 0
  %1720 = add nsw i64 %1717, -8
  %1721 = icmp slt i64 %1713, 2
  %1722 = add nsw i64 %1713, -1
  %1723 = and i64 %1722, -9223372036854775807
  %1724 = icmp eq i64 %1723, 1
  %1725 = lshr i64 %1722, 1
  %1726 = zext i1 %1724 to i64
  %1727 = add nuw nsw i64 %1725, %1726
  %1728 = icmp sgt i64 %1713, 3
  %1729 = and i64 %1713, 2
  %1730 = icmp eq i64 %1729, 0
  %1731 = tail call i64 @llvm.usub.sat.i64(i64 %1713, i64 12)
  %1732 = icmp sgt i64 %1731, 0
  %1733 = shl nsw i64 %1731, 3
  %1734 = sub nsw i64 %1713, %1731
  %1735 = add nsw i64 %1734, -4
  %1736 = shl i64 %1735, 2
  %1737 = and i64 %1736, -8
  %1738 = shl i64 %1735, 3
  %1739 = icmp eq i64 %1727, 0
  %1740 = select i1 %1721, i1 true, i1 %1739
  br label %1795
1741:
  %1742 = mul i64 %1797, %1717
  %1743 = add nsw i64 %1742, %137
  %1744 = load i64, ptr %35, align 8
  br i1 %1719, label %1749, label %1745
1745:
  %1746 = add i64 %1720, %1743
  %1747 = inttoptr i64 %1746 to ptr
  %1748 = load i64, ptr %1747, align 8
  br label %1749
1749:
  %1750 = phi i64 [ %1748, %1745 ], [ -7046029254386353131, %1741 ]
  br i1 %1740, label %1751, label %1758
1751:
  %1752 = phi i64 [ %1750, %1749 ], [ %1782, %1760 ]
  %1753 = mul i64 %1752, -2960836687051489901
  %1754 = lshr i64 %1753, 49
  %1755 = and i64 %1754, %1714
  %1756 = mul i64 %1755, %1717
  %1757 = add nsw i64 %1756, %1744
  br i1 %1728, label %1803, label %1837
1758:
  %1759 = add i64 %1743, 8
  br label %1760
1760:
  %1761 = phi i64 [ %1750, %1758 ], [ %1782, %1760 ]
  %1762 = phi i64 [ %1727, %1758 ], [ %1764, %1760 ]
  %1763 = phi i64 [ 0, %1758 ], [ %1765, %1760 ]
  %1764 = add nsw i64 %1762, -1
  %1765 = add nuw i64 %1763, 2
  %1766 = shl i64 %1763, 3
  %1767 = add i64 %1766, %1743
  %1768 = inttoptr i64 %1767 to ptr
  %1769 = load i64, ptr %1768, align 8
  %1770 = xor i64 %1769, -2960836687051489901
  %1771 = add i64 %1759, %1766
  %1772 = inttoptr i64 %1771 to ptr
  %1773 = load i64, ptr %1772, align 8
  %1774 = add i64 %1763, -7046029254386353131
  %1775 = xor i64 %1773, %1774
  %1776 = zext i64 %1770 to i128
  %1777 = zext i64 %1775 to i128
  %1778 = mul nuw i128 %1777, %1776
  %1779 = lshr i128 %1778, 64
  %1780 = xor i128 %1779, %1778
  %1781 = trunc i128 %1780 to i64
  %1782 = xor i64 %1761, %1781
  %1783 = icmp sgt i64 %1762, 1
  br i1 %1783, label %1760, label %1751
1784:
  %1785 = load i64, ptr %34, align 8
  %1786 = mul i64 %1796, %1717
  %1787 = add nsw i64 %1786, %137
  %1788 = load i64, ptr %38, align 8
  %1789 = inttoptr i64 %1785 to ptr
  %1790 = tail call i64 %1789(i64 %1743, i64 %1787, i64 %1788)
  %1791 = add nsw i64 %1796, 1
  br label %1792
1792:
  %1793 = phi i64 [ %1791, %1784 ], [ %1796, %1921 ]
  %1794 = icmp eq i64 %1798, %139
  br i1 %1794, label %371, label %1795
1795:
  %1796 = phi i64 [ 0, %1716 ], [ %1793, %1792 ]
  %1797 = phi i64 [ 0, %1716 ], [ %1798, %1792 ]
  %1798 = add nuw nsw i64 %1797, 1
  %1799 = load i64, ptr %37, align 8
  %1800 = inttoptr i64 %1799 to ptr
  %1801 = load i64, ptr %1800, align 8
  %1802 = icmp eq i64 %1801, 0
  br i1 %1802, label %1741, label %371
1803:
  br i1 %1732, label %1804, label %1859
1804:
  %1805 = phi i64 [ %1835, %1804 ], [ 0, %1803 ]
  %1806 = phi i64 [ %1834, %1804 ], [ 0, %1803 ]
  %1807 = shl nsw i64 %1805, 3
  %1808 = add nsw i64 %1807, %1743
  %1809 = add nsw i64 %1807, %1757
  %1810 = inttoptr i64 %1808 to ptr
  %1811 = load <4 x i64>, ptr %1810, align 8
  %1812 = add i64 %1808, 32
  %1813 = inttoptr i64 %1812 to ptr
  %1814 = load <4 x i64>, ptr %1813, align 8
  %1815 = add i64 %1808, 64
  %1816 = inttoptr i64 %1815 to ptr
  %1817 = load <4 x i64>, ptr %1816, align 8
  %1818 = inttoptr i64 %1809 to ptr
  %1819 = load <4 x i64>, ptr %1818, align 8
  %1820 = add i64 %1809, 32
  %1821 = inttoptr i64 %1820 to ptr
  %1822 = load <4 x i64>, ptr %1821, align 8
  %1823 = add i64 %1809, 64
  %1824 = inttoptr i64 %1823 to ptr
  %1825 = load <4 x i64>, ptr %1824, align 8
  %1826 = icmp ne <4 x i64> %1811, %1819
  %1827 = icmp ne <4 x i64> %1814, %1822
  %1828 = or <4 x i1> %1826, %1827
  %1829 = icmp ne <4 x i64> %1817, %1825
  %1830 = or <4 x i1> %1828, %1829
  %1831 = bitcast <4 x i1> %1830 to i4
  %1832 = icmp ne i4 %1831, 0
  %1833 = zext i1 %1832 to i64
  %1834 = or i64 %1806, %1833
  %1835 = add nuw nsw i64 %1805, 12
  %1836 = icmp slt i64 %1835, %1731
  br i1 %1836, label %1804, label %1859
1837:
  br i1 %1730, label %1846, label %1838
1838:
  %1839 = inttoptr i64 %1743 to ptr
  %1840 = load <2 x i64>, ptr %1839, align 8
  %1841 = inttoptr i64 %1757 to ptr
  %1842 = load <2 x i64>, ptr %1841, align 8
  %1843 = icmp ne <2 x i64> %1840, %1842
  %1844 = bitcast <2 x i1> %1843 to i2
  %1845 = zext i2 %1844 to i64
  br label %1846
1846:
  %1847 = phi i64 [ 16, %1838 ], [ 0, %1837 ]
  %1848 = phi i64 [ %1845, %1838 ], [ 0, %1837 ]
  br i1 %1719, label %1900, label %1849
1849:
  %1850 = add i64 %1847, %1743
  %1851 = inttoptr i64 %1850 to ptr
  %1852 = load i64, ptr %1851, align 8
  %1853 = add i64 %1847, %1757
  %1854 = inttoptr i64 %1853 to ptr
  %1855 = load i64, ptr %1854, align 8
  %1856 = icmp ne i64 %1852, %1855
  %1857 = zext i1 %1856 to i64
  %1858 = or i64 %1848, %1857
  br label %1900
1859:
  %1860 = phi i64 [ 0, %1803 ], [ %1834, %1804 ]
  %1861 = add nsw i64 %1743, %1733
  %1862 = add nsw i64 %1757, %1733
  %1863 = inttoptr i64 %1861 to ptr
  %1864 = load <4 x i64>, ptr %1863, align 8
  %1865 = add i64 %1861, %1737
  %1866 = inttoptr i64 %1865 to ptr
  %1867 = load <4 x i64>, ptr %1866, align 8
  %1868 = add i64 %1861, %1738
  %1869 = inttoptr i64 %1868 to ptr
  %1870 = load <4 x i64>, ptr %1869, align 8
  %1871 = inttoptr i64 %1862 to ptr
  %1872 = load <4 x i64>, ptr %1871, align 8
  %1873 = add i64 %1862, %1737
  %1874 = inttoptr i64 %1873 to ptr
  %1875 = load <4 x i64>, ptr %1874, align 8
  %1876 = add i64 %1862, %1738
  %1877 = inttoptr i64 %1876 to ptr
  %1878 = load <4 x i64>, ptr %1877, align 8
  br label %1879
1879:
  %1880 = phi i64 [ 0, %1859 ], [ %1887, %1879 ]
  %1881 = shl nsw i64 %1880, 3
  %1882 = add nsw i64 %1881, %1743
  %1883 = add nsw i64 %1881, %1757
  %1884 = inttoptr i64 %1882 to ptr
  %1885 = load <4 x i64>, ptr %1884, align 8
  %1886 = inttoptr i64 %1883 to ptr
  store <4 x i64> %1885, ptr %1886, align 8
  %1887 = add nuw nsw i64 %1880, 4
  %1888 = add nuw nsw i64 %1880, 8
  %1889 = icmp sgt i64 %1888, %1713
  br i1 %1889, label %1890, label %1879
1890:
  %1891 = icmp ne <4 x i64> %1864, %1872
  %1892 = icmp ne <4 x i64> %1867, %1875
  %1893 = or <4 x i1> %1891, %1892
  %1894 = icmp ne <4 x i64> %1870, %1878
  %1895 = or <4 x i1> %1893, %1894
  %1896 = bitcast <4 x i1> %1895 to i4
  %1897 = icmp ne i4 %1896, 0
  %1898 = zext i1 %1897 to i64
  %1899 = or i64 %1860, %1898
  br label %1900
1900:
  %1901 = phi i64 [ %1858, %1849 ], [ %1848, %1846 ], [ %1899, %1890 ]
  %1902 = phi i64 [ 0, %1849 ], [ 0, %1846 ], [ %1887, %1890 ]
  %1903 = icmp eq i64 %1901, 0
  br i1 %1730, label %1912, label %1904
1904:
  %1905 = shl nsw i64 %1902, 3
  %1906 = add nsw i64 %1905, %1743
  %1907 = add nsw i64 %1905, %1757
  %1908 = inttoptr i64 %1906 to ptr
  %1909 = load <2 x i64>, ptr %1908, align 8
  %1910 = inttoptr i64 %1907 to ptr
  store <2 x i64> %1909, ptr %1910, align 8
  %1911 = add nsw i64 %1902, 2
  br label %1912
1912:
  %1913 = phi i64 [ %1911, %1904 ], [ %1902, %1900 ]
  br i1 %1719, label %1921, label %1914
1914:
  %1915 = shl i64 %1913, 3
  %1916 = add i64 %1915, %1743
  %1917 = inttoptr i64 %1916 to ptr
  %1918 = load i64, ptr %1917, align 8
  %1919 = add i64 %1915, %1757
  %1920 = inttoptr i64 %1919 to ptr
  store i64 %1918, ptr %1920, align 8
  br label %1921
1921:
  br i1 %1903, label %1792, label %1784
1922:
  %1923 = add nsw i64 %372, %130
  %1924 = add nsw i64 %129, 1
  %1925 = load i64, ptr %37, align 8
  %1926 = inttoptr i64 %1925 to ptr
  %1927 = load i64, ptr %1926, align 8
  %1928 = icmp eq i64 %1927, 0
  %1929 = icmp slt i64 %1924, %114
  %1930 = select i1 %1928, i1 %1929, i1 false
  %1931 = icmp slt i64 %1923, %111
  %1932 = select i1 %1930, i1 %1931, i1 false
  %1933 = icmp slt i64 %150, 4096
  %1934 = select i1 %1932, i1 %1933, i1 false
  br i1 %1934, label %128, label %398
1935:
  %1936 = phi i64 [ %1675, %1674 ], [ 0, %408 ]
  %1937 = phi i64 [ %400, %1674 ], [ 1, %408 ]
  %1938 = load i64, ptr %29, align 8
  %1939 = load i64, ptr %47, align 8
  %1940 = load i64, ptr %44, align 8
  %1941 = load i64, ptr %45, align 8
  %1942 = load i64, ptr %51, align 8
  %1943 = load i64, ptr %52, align 8
  %1944 = load i64, ptr %53, align 8
  %1945 = load i64, ptr %1, align 8
  %1946 = shl nsw i64 %1945, 3
  %1947 = load i64, ptr %55, align 8
  %1948 = add nsw i64 %1947, 9
  %1949 = icmp slt i64 %1936, 1
  br i1 %1949, label %2019, label %1950
1950:
  %1951 = load i64, ptr %48, align 8
  %1952 = sub nsw i64 64, %1951
  %1953 = add nsw i64 %1946, 8
  %1954 = shl nsw i64 %1945, 2
  %1955 = add i64 %1946, -8
  br label %1956
1956:
  %1957 = phi i64 [ 0, %1950 ], [ %1958, %1956 ]
  %1958 = add nuw nsw i64 %1957, 1
  %1959 = shl i64 %1957, 3
  %1960 = add i64 %1959, %1940
  %1961 = inttoptr i64 %1960 to ptr
  %1962 = load i64, ptr %1961, align 8
  %1963 = lshr i64 %1962, %1952
  %1964 = shl nsw i64 %1963, 6
  %1965 = add nsw i64 %1964, %1939
  %1966 = inttoptr i64 %1965 to ptr
  %1967 = load <16 x i32>, ptr %1966, align 64
  %1968 = shufflevector <16 x i32> %1967, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %1969 = lshr i64 %1962, 32
  %1970 = trunc nuw i64 %1969 to i32
  %1971 = insertelement <8 x i32> poison, i32 %1970, i64 0
  %1972 = shufflevector <8 x i32> %1971, <8 x i32> poison, <8 x i32> zeroinitializer
  %1973 = icmp eq <8 x i32> %1968, %1972
  %1974 = icmp eq <8 x i32> %1968, zeroinitializer
  %1975 = or <8 x i1> %1974, %1973
  %1976 = bitcast <8 x i1> %1975 to i8
  %1977 = zext i8 %1976 to i64
  %1978 = or disjoint i64 %1977, 256
  %1979 = tail call i64 @llvm.cttz.i64(i64 %1978, i1 true)
  %1980 = shl nuw nsw i64 %1979, 3
  %1981 = add nsw i64 %1980, %1965
  %1982 = inttoptr i64 %1981 to ptr
  tail call void @llvm.prefetch.p0(ptr %1982, i32 0, i32 3, i32 1)
  %1983 = lshr i64 %1979, 3
  %1984 = sub nsw i64 %1979, %1983
  %1985 = shl nsw i64 %1984, 3
  %1986 = add nsw i64 %1985, %1965
  %1987 = inttoptr i64 %1986 to ptr
  %1988 = load atomic i64, ptr %1987 acquire, align 8
  %1989 = and i64 %1988, 4294967295
  %1990 = sub nsw i64 %1944, %1989
  %1991 = ashr i64 %1990, 32
  %1992 = add nsw i64 %1989, -4026531841
  %1993 = mul nsw i64 %1992, %1953
  %1994 = add nsw i64 %1948, %1993
  %1995 = add nsw i64 %1989, -1
  %1996 = sub nsw i64 %1943, %1989
  %1997 = ashr i64 %1996, 32
  %1998 = and i64 %1997, %1995
  %1999 = mul nsw i64 %1998, %1946
  %2000 = add nsw i64 %1999, %1938
  %2001 = xor i64 %2000, %1994
  %2002 = and i64 %2001, %1991
  %2003 = xor i64 %2002, %2000
  %2004 = add i64 %1959, %1942
  %2005 = inttoptr i64 %2004 to ptr
  store i64 %1986, ptr %2005, align 8
  %2006 = add i64 %1959, %1941
  %2007 = inttoptr i64 %2006 to ptr
  store i64 %2003, ptr %2007, align 8
  %2008 = shl i64 %2003, 3
  %2009 = and i64 %2008, 8
  %2010 = sub nsw i64 %2003, %2009
  %2011 = inttoptr i64 %2010 to ptr
  tail call void @llvm.prefetch.p0(ptr %2011, i32 0, i32 3, i32 1)
  %2012 = add nsw i64 %2003, %1954
  %2013 = inttoptr i64 %2012 to ptr
  tail call void @llvm.prefetch.p0(ptr %2013, i32 0, i32 3, i32 1)
  %2014 = add i64 %1955, %2003
  %2015 = inttoptr i64 %2014 to ptr
  tail call void @llvm.prefetch.p0(ptr %2015, i32 0, i32 3, i32 1)
  %2016 = icmp eq i64 %1958, %1936
  br i1 %2016, label %2017, label %1956
2017:
  %2018 = load i64, ptr %52, align 8
  br label %2019
2019:
  %2020 = phi i64 [ %2018, %2017 ], [ %1943, %1935 ]
  %2021 = icmp eq i64 %2020, 0
  br i1 %2021, label %2190, label %2022
2022:
  %2023 = load i64, ptr %27, align 8
  %2024 = load i64, ptr %40, align 8
  %2025 = load i64, ptr %51, align 8
  %2026 = load i64, ptr %45, align 8
  %2027 = load i64, ptr %56, align 8
  %2028 = icmp slt i64 %2024, 1
  br i1 %2028, label %2190, label %2149
2029:
  %2030 = icmp eq i64 %2188, 0
  br i1 %2030, label %2147, label %2031
2031:
  %2032 = load i64, ptr %2157, align 8
  %2033 = shl nsw i64 -1, %2032
  %2034 = xor i64 %2033, -1
  br label %2035
2035:
  %2036 = phi i64 [ %2063, %2035 ], [ %2188, %2031 ]
  %2037 = tail call i64 @llvm.cttz.i64(i64 %2036, i1 true)
  %2038 = add nsw i64 %2037, %2161
  %2039 = shl i64 %2038, 3
  %2040 = add i64 %2039, %2025
  %2041 = inttoptr i64 %2040 to ptr
  %2042 = load i64, ptr %2041, align 8
  %2043 = inttoptr i64 %2042 to ptr
  %2044 = load i32, ptr %2043, align 4
  %2045 = zext i32 %2044 to i64
  %2046 = add nsw i64 %2045, -1
  %2047 = ashr i64 %2046, %2032
  %2048 = shl nsw i64 %2047, 3
  %2049 = add i64 %2048, %2158
  %2050 = inttoptr i64 %2049 to ptr
  %2051 = load i64, ptr %2050, align 8
  %2052 = add i64 %2051, 8
  %2053 = inttoptr i64 %2052 to ptr
  %2054 = load i64, ptr %2053, align 8
  %2055 = add nsw i64 %2054, %2051
  %2056 = and i64 %2046, %2034
  %2057 = inttoptr i64 %2051 to ptr
  %2058 = load i64, ptr %2057, align 8
  %2059 = mul nsw i64 %2058, %2056
  %2060 = add nsw i64 %2055, %2059
  %2061 = inttoptr i64 %2060 to ptr
  tail call void @llvm.prefetch.p0(ptr %2061, i32 0, i32 3, i32 1)
  %2062 = add nsw i64 %2036, -1
  %2063 = and i64 %2062, %2036
  %2064 = icmp eq i64 %2063, 0
  br i1 %2064, label %2065, label %2035
2065:
  %2066 = load i64, ptr %57, align 8
  %2067 = tail call i64 @llvm.ctpop.i64(i64 %2188)
  %2068 = add nsw i64 %2066, %2067
  store i64 %2068, ptr %57, align 8
  br label %2069
2069:
  %2070 = phi i64 [ %2188, %2065 ], [ %2074, %2145 ]
  %2071 = tail call i64 @llvm.cttz.i64(i64 %2070, i1 true)
  %2072 = add nsw i64 %2071, %2161
  %2073 = add nsw i64 %2070, -1
  %2074 = and i64 %2073, %2070
  %2075 = load i64, ptr %1, align 8
  %2076 = shl nsw i64 %2075, 3
  %2077 = mul nsw i64 %2076, %2072
  %2078 = add nsw i64 %2077, %2023
  %2079 = shl i64 %2072, 3
  %2080 = add i64 %2079, %2025
  %2081 = inttoptr i64 %2080 to ptr
  %2082 = load i64, ptr %2081, align 8
  %2083 = inttoptr i64 %2082 to ptr
  %2084 = load i32, ptr %2083, align 4
  %2085 = zext i32 %2084 to i64
  %2086 = add nsw i64 %2085, -1
  %2087 = load i64, ptr %41, align 8
  %2088 = load i64, ptr %2157, align 8
  %2089 = ashr i64 %2086, %2088
  %2090 = shl nsw i64 %2089, 3
  %2091 = add i64 %2090, %2158
  %2092 = inttoptr i64 %2091 to ptr
  %2093 = load i64, ptr %2092, align 8
  %2094 = add i64 %2093, 8
  %2095 = inttoptr i64 %2094 to ptr
  %2096 = load i64, ptr %2095, align 8
  %2097 = add nsw i64 %2096, %2093
  %2098 = shl nsw i64 -1, %2088
  %2099 = xor i64 %2098, -1
  %2100 = and i64 %2086, %2099
  %2101 = inttoptr i64 %2093 to ptr
  %2102 = load i64, ptr %2101, align 8
  %2103 = mul nsw i64 %2102, %2100
  %2104 = add nsw i64 %2097, %2103
  %2105 = icmp slt i64 %2087, 1
  br i1 %2105, label %2142, label %2106
2106:
  %2107 = add i64 %2093, 16
  br label %2108
2108:
  %2109 = phi i64 [ 0, %2106 ], [ %2138, %2108 ]
  %2110 = phi i64 [ 0, %2106 ], [ %2111, %2108 ]
  %2111 = add nuw nsw i64 %2110, 1
  %2112 = shl i64 %2110, 3
  %2113 = add i64 %2107, %2112
  %2114 = inttoptr i64 %2113 to ptr
  %2115 = load i64, ptr %2114, align 8
  %2116 = and i64 %2115, 15
  %2117 = lshr i64 %2115, 4
  %2118 = lshr i64 %2115, 7
  %2119 = and i64 %2118, 33554431
  %2120 = add nsw i64 %2104, %2119
  %2121 = inttoptr i64 %2120 to ptr
  %2122 = load i64, ptr %2121, align 1
  %2123 = and i64 %2117, 7
  %2124 = ashr i64 %2122, %2123
  %2125 = shl nsw i64 -1, %2116
  %2126 = xor i64 %2125, -1
  %2127 = and i64 %2124, %2126
  %2128 = ashr i64 %2115, 32
  %2129 = add nsw i64 %2127, %2128
  %2130 = shl nsw i64 %2129, 3
  %2131 = add i64 %2130, %2093
  %2132 = inttoptr i64 %2131 to ptr
  %2133 = load i64, ptr %2132, align 8
  %2134 = add i64 %2112, %2078
  %2135 = inttoptr i64 %2134 to ptr
  %2136 = load i64, ptr %2135, align 8
  %2137 = xor i64 %2136, %2133
  %2138 = or i64 %2137, %2109
  %2139 = icmp eq i64 %2111, %2087
  br i1 %2139, label %2140, label %2108
2140:
  %2141 = icmp eq i64 %2138, 0
  br i1 %2141, label %2142, label %2145
2142:
  %2143 = add i64 %2079, %2026
  %2144 = inttoptr i64 %2143 to ptr
  store i64 %2078, ptr %2144, align 8
  br label %2145
2145:
  %2146 = icmp eq i64 %2074, 0
  br i1 %2146, label %2147, label %2069
2147:
  %2148 = icmp sgt i64 %2160, 1
  br i1 %2148, label %2159, label %2190
2149:
  %2150 = urem i64 %2024, 60
  %2151 = icmp ne i64 %2150, 0
  %2152 = udiv i64 %2024, 60
  %2153 = zext i1 %2151 to i64
  %2154 = add nuw nsw i64 %2152, %2153
  %2155 = icmp eq i64 %2154, 0
  br i1 %2155, label %2190, label %2156
2156:
  %2157 = inttoptr i64 %2027 to ptr
  %2158 = add i64 %2027, 16
  br label %2159
2159:
  %2160 = phi i64 [ %2154, %2156 ], [ %2162, %2147 ]
  %2161 = phi i64 [ 0, %2156 ], [ %2163, %2147 ]
  %2162 = add nsw i64 %2160, -1
  %2163 = add i64 %2161, 60
  %2164 = tail call i64 @llvm.smin.i64(i64 %2024, i64 %2163)
  %2165 = sub i64 %2164, %2161
  %2166 = icmp slt i64 %2165, 1
  br i1 %2166, label %2147, label %2167
2167:
  %2168 = load i64, ptr %52, align 8
  br label %2169
2169:
  %2170 = phi i64 [ 0, %2167 ], [ %2188, %2169 ]
  %2171 = phi i64 [ %2165, %2167 ], [ %2173, %2169 ]
  %2172 = phi i64 [ %2161, %2167 ], [ %2174, %2169 ]
  %2173 = add nsw i64 %2171, -1
  %2174 = add i64 %2172, 1
  %2175 = shl i64 %2172, 3
  %2176 = add i64 %2175, %2025
  %2177 = inttoptr i64 %2176 to ptr
  %2178 = load i64, ptr %2177, align 8
  %2179 = inttoptr i64 %2178 to ptr
  %2180 = load i32, ptr %2179, align 4
  %2181 = zext i32 %2180 to i64
  %2182 = icmp ne i32 %2180, 0
  %2183 = icmp sge i64 %2168, %2181
  %2184 = and i1 %2182, %2183
  %2185 = zext i1 %2184 to i64
  %2186 = sub nsw i64 %2172, %2161
  %2187 = shl nuw i64 %2185, %2186
  %2188 = or i64 %2187, %2170
  %2189 = icmp samesign ugt i64 %2171, 1
  br i1 %2189, label %2169, label %2029
2190:
  %2191 = load i64, ptr %1, align 8
  %2192 = icmp sgt i64 %2191, 3
  %2193 = load i64, ptr %41, align 8
  %2194 = icmp slt i64 %2193, %2191
  %2195 = select i1 %2192, i1 true, i1 %2194
  %2196 = load i64, ptr %29, align 8
  %2197 = load i64, ptr %27, align 8
  %2198 = load i64, ptr %28, align 8
  %2199 = load i64, ptr %45, align 8
  %2200 = load i64, ptr %55, align 8
  %2201 = load i64, ptr %59, align 8
  %2202 = shl nuw i64 1, %2201
  br i1 %2195, label %2203, label %2839
2203:
  %2204 = shl nsw i64 %2191, 3
  %2205 = load i64, ptr %18, align 8
  %2206 = load i64, ptr %40, align 8
  %2207 = icmp slt i64 %2206, 1
  br i1 %2207, label %2782, label %2785
2208:
  %2209 = phi i64 [ %2205, %2792 ], [ %2780, %2779 ]
  %2210 = phi i64 [ %2790, %2792 ], [ %2212, %2779 ]
  %2211 = phi i64 [ 0, %2792 ], [ %2213, %2779 ]
  %2212 = add nsw i64 %2210, -1
  %2213 = add i64 %2211, 60
  %2214 = load i64, ptr %40, align 8
  %2215 = tail call i64 @llvm.smin.i64(i64 %2214, i64 %2213)
  %2216 = sub i64 %2215, %2211
  %2217 = icmp slt i64 %2216, 1
  br i1 %2217, label %2779, label %2813
2218:
  br i1 %2799, label %2219, label %2252
2219:
  %2220 = phi i64 [ %2249, %2219 ], [ 0, %2218 ]
  %2221 = phi i64 [ %2250, %2219 ], [ 0, %2218 ]
  %2222 = shl nsw i64 %2221, 3
  %2223 = add nsw i64 %2222, %2823
  %2224 = add nsw i64 %2222, %2838
  %2225 = inttoptr i64 %2223 to ptr
  %2226 = load <4 x i64>, ptr %2225, align 8
  %2227 = add i64 %2223, 32
  %2228 = inttoptr i64 %2227 to ptr
  %2229 = load <4 x i64>, ptr %2228, align 8
  %2230 = add i64 %2223, 64
  %2231 = inttoptr i64 %2230 to ptr
  %2232 = load <4 x i64>, ptr %2231, align 8
  %2233 = inttoptr i64 %2224 to ptr
  %2234 = load <4 x i64>, ptr %2233, align 8
  %2235 = add i64 %2224, 32
  %2236 = inttoptr i64 %2235 to ptr
  %2237 = load <4 x i64>, ptr %2236, align 8
  %2238 = add i64 %2224, 64
  %2239 = inttoptr i64 %2238 to ptr
  %2240 = load <4 x i64>, ptr %2239, align 8
  %2241 = icmp ne <4 x i64> %2226, %2234
  %2242 = icmp ne <4 x i64> %2229, %2237
  %2243 = or <4 x i1> %2241, %2242
  %2244 = icmp ne <4 x i64> %2232, %2240
  %2245 = or <4 x i1> %2243, %2244
  %2246 = bitcast <4 x i1> %2245 to i4
  %2247 = icmp ne i4 %2246, 0
  %2248 = zext i1 %2247 to i64
  %2249 = or i64 %2220, %2248
  %2250 = add nuw nsw i64 %2221, 12
  %2251 = icmp slt i64 %2250, %2798
  br i1 %2251, label %2219, label %2252
2252:
  %2253 = phi i64 [ 0, %2218 ], [ %2249, %2219 ]
  %2254 = add nsw i64 %2823, %2800
  %2255 = add nsw i64 %2838, %2800
  %2256 = inttoptr i64 %2254 to ptr
  %2257 = load <4 x i64>, ptr %2256, align 8
  %2258 = add i64 %2254, %2804
  %2259 = inttoptr i64 %2258 to ptr
  %2260 = load <4 x i64>, ptr %2259, align 8
  %2261 = add i64 %2254, %2805
  %2262 = inttoptr i64 %2261 to ptr
  %2263 = load <4 x i64>, ptr %2262, align 8
  %2264 = inttoptr i64 %2255 to ptr
  %2265 = load <4 x i64>, ptr %2264, align 8
  %2266 = add i64 %2255, %2804
  %2267 = inttoptr i64 %2266 to ptr
  %2268 = load <4 x i64>, ptr %2267, align 8
  %2269 = add i64 %2255, %2805
  %2270 = inttoptr i64 %2269 to ptr
  %2271 = load <4 x i64>, ptr %2270, align 8
  %2272 = icmp ne <4 x i64> %2257, %2265
  %2273 = icmp ne <4 x i64> %2260, %2268
  %2274 = or <4 x i1> %2272, %2273
  %2275 = icmp ne <4 x i64> %2263, %2271
  %2276 = or <4 x i1> %2274, %2275
  %2277 = bitcast <4 x i1> %2276 to i4
  %2278 = icmp ne i4 %2277, 0
  %2279 = zext i1 %2278 to i64
  %2280 = or i64 %2253, %2279
  br label %2303
2281:
  br i1 %2795, label %2290, label %2282
2282:
  %2283 = inttoptr i64 %2823 to ptr
  %2284 = load <2 x i64>, ptr %2283, align 8
  %2285 = inttoptr i64 %2838 to ptr
  %2286 = load <2 x i64>, ptr %2285, align 8
  %2287 = icmp ne <2 x i64> %2284, %2286
  %2288 = bitcast <2 x i1> %2287 to i2
  %2289 = zext i2 %2288 to i64
  br label %2290
2290:
  %2291 = phi i64 [ %2289, %2282 ], [ 0, %2281 ]
  %2292 = phi i64 [ 16, %2282 ], [ 0, %2281 ]
  br i1 %2797, label %2303, label %2293
2293:
  %2294 = add i64 %2292, %2823
  %2295 = inttoptr i64 %2294 to ptr
  %2296 = load i64, ptr %2295, align 8
  %2297 = add i64 %2292, %2838
  %2298 = inttoptr i64 %2297 to ptr
  %2299 = load i64, ptr %2298, align 8
  %2300 = icmp ne i64 %2296, %2299
  %2301 = zext i1 %2300 to i64
  %2302 = or i64 %2291, %2301
  br label %2303
2303:
  %2304 = phi i64 [ %2280, %2252 ], [ %2302, %2293 ], [ %2291, %2290 ]
  %2305 = icmp ne i64 %2304, 0
  %2306 = or i1 %2836, %2305
  %2307 = zext i1 %2306 to i64
  %2308 = or i64 %2835, %2307
  %2309 = sub nsw i64 %2816, %2211
  %2310 = shl nuw i64 %2308, %2309
  %2311 = or i64 %2310, %2814
  %2312 = icmp samesign ugt i64 %2815, 1
  br i1 %2312, label %2813, label %2313
2313:
  %2314 = icmp eq i64 %2311, 0
  br i1 %2314, label %2779, label %2315
2315:
  %2316 = phi i64 [ %2777, %2776 ], [ %2209, %2313 ]
  %2317 = phi i64 [ %2321, %2776 ], [ %2311, %2313 ]
  %2318 = tail call i64 @llvm.cttz.i64(i64 %2317, i1 true)
  %2319 = add nsw i64 %2318, %2211
  %2320 = add nsw i64 %2317, -1
  %2321 = and i64 %2320, %2317
  %2322 = icmp slt i64 %2316, 0
  br i1 %2322, label %2327, label %2323
2323:
  %2324 = shl i64 %2319, 2
  %2325 = add i64 %2324, %2198
  %2326 = inttoptr i64 %2325 to ptr
  br label %2341
2327:
  %2328 = atomicrmw add ptr %9, i64 1 acq_rel, align 8
  %2329 = shl i64 %2328, %2201
  %2330 = load i64, ptr %61, align 8
  %2331 = load i64, ptr %59, align 8
  %2332 = ashr i64 %2329, %2331
  %2333 = shl nsw i64 %2332, 6
  %2334 = add nsw i64 %2333, %2330
  %2335 = shl i64 %2319, 2
  %2336 = add i64 %2335, %2198
  %2337 = inttoptr i64 %2336 to ptr
  %2338 = load i32, ptr %2337, align 4
  %2339 = zext i32 %2338 to i64
  %2340 = inttoptr i64 %2334 to ptr
  store i64 %2339, ptr %2340, align 8
  br label %2341
2341:
  %2342 = phi ptr [ %2326, %2323 ], [ %2337, %2327 ]
  %2343 = phi i64 [ %2316, %2323 ], [ %2329, %2327 ]
  %2344 = load i64, ptr %44, align 8
  %2345 = shl i64 %2319, 3
  %2346 = add i64 %2344, %2345
  %2347 = inttoptr i64 %2346 to ptr
  %2348 = load i64, ptr %2347, align 8
  %2349 = and i64 %2348, -4294967296
  %2350 = mul nsw i64 %2343, %2806
  %2351 = add nsw i64 %2350, %2200
  %2352 = load i64, ptr %51, align 8
  %2353 = add i64 %2352, %2345
  %2354 = inttoptr i64 %2353 to ptr
  %2355 = load i64, ptr %2354, align 8
  %2356 = add nsw i64 %2351, %2807
  %2357 = inttoptr i64 %2356 to ptr
  tail call void @llvm.prefetch.p0(ptr %2357, i32 0, i32 3, i32 1)
  %2358 = load i64, ptr %47, align 8
  %2359 = sub nsw i64 %2355, %2358
  %2360 = shl i64 %2359, 29
  %2361 = and i64 %2360, -4294967296
  %2362 = load i32, ptr %2342, align 4
  %2363 = zext i32 %2362 to i64
  %2364 = or disjoint i64 %2361, %2363
  %2365 = inttoptr i64 %2351 to ptr
  store i64 %2364, ptr %2365, align 8
  %2366 = mul nsw i64 %2319, %2204
  %2367 = add nsw i64 %2366, %2197
  %2368 = add nsw i64 %2351, 8
  br i1 %2192, label %2369, label %2380
2369:
  %2370 = phi i64 [ %2377, %2369 ], [ 0, %2341 ]
  %2371 = shl nsw i64 %2370, 3
  %2372 = add nsw i64 %2371, %2367
  %2373 = add nsw i64 %2371, %2368
  %2374 = inttoptr i64 %2372 to ptr
  %2375 = load <4 x i64>, ptr %2374, align 8
  %2376 = inttoptr i64 %2373 to ptr
  store <4 x i64> %2375, ptr %2376, align 8
  %2377 = add nuw nsw i64 %2370, 4
  %2378 = add nuw nsw i64 %2370, 8
  %2379 = icmp sgt i64 %2378, %2191
  br i1 %2379, label %2380, label %2369
2380:
  %2381 = phi i64 [ 0, %2341 ], [ %2377, %2369 ]
  br i1 %2809, label %2390, label %2382
2382:
  %2383 = shl nsw i64 %2381, 3
  %2384 = add nsw i64 %2383, %2367
  %2385 = add nsw i64 %2383, %2368
  %2386 = inttoptr i64 %2384 to ptr
  %2387 = load <2 x i64>, ptr %2386, align 8
  %2388 = inttoptr i64 %2385 to ptr
  store <2 x i64> %2387, ptr %2388, align 8
  %2389 = add nsw i64 %2381, 2
  br label %2390
2390:
  %2391 = phi i64 [ %2389, %2382 ], [ %2381, %2380 ]
  br i1 %2811, label %2399, label %2392
2392:
  %2393 = shl i64 %2391, 3
  %2394 = add i64 %2393, %2367
  %2395 = inttoptr i64 %2394 to ptr
  %2396 = load i64, ptr %2395, align 8
  %2397 = add i64 %2393, %2368
  %2398 = inttoptr i64 %2397 to ptr
  store i64 %2396, ptr %2398, align 8
  br label %2399
2399:
  %2400 = add nsw i64 %2343, 4026531841
  %2401 = or i64 %2349, %2400
  %2402 = inttoptr i64 %2355 to ptr
  %2403 = load atomic i64, ptr %2402 acquire, align 8
  %2404 = icmp eq i64 %2403, 0
  br i1 %2404, label %2405, label %2408
2405:
  %2406 = cmpxchg ptr %2402, i64 0, i64 %2401 acq_rel acquire, align 8
  %2407 = extractvalue { i64, i1 } %2406, 1
  br i1 %2407, label %2764, label %2408
2408:
  %2409 = add i64 %2351, 4
  %2410 = inttoptr i64 %2409 to ptr
  %2411 = inttoptr i64 %2368 to ptr
  br label %2412
2412:
  %2413 = phi i64 [ %2355, %2408 ], [ %2738, %2737 ]
  %2414 = inttoptr i64 %2413 to ptr
  %2415 = load atomic i64, ptr %2414 acquire, align 8
  %2416 = load i64, ptr %47, align 8
  %2417 = sub nsw i64 %2413, %2416
  %2418 = lshr i64 %2417, 3
  %2419 = trunc i64 %2418 to i32
  store i32 %2419, ptr %2410, align 4
  %2420 = icmp eq i64 %2415, 0
  br i1 %2420, label %2421, label %2440
2421:
  %2422 = phi i64 [ %2413, %2412 ], [ %2756, %2748 ]
  %2423 = phi ptr [ %2414, %2412 ], [ %2757, %2748 ]
  %2424 = cmpxchg ptr %2423, i64 0, i64 %2401 acq_rel acquire, align 8
  %2425 = extractvalue { i64, i1 } %2424, 1
  br i1 %2425, label %2426, label %2737
2426:
  %2427 = load i64, ptr %47, align 8
  %2428 = load i64, ptr %48, align 8
  %2429 = sub nsw i64 64, %2428
  %2430 = lshr i64 %2401, %2429
  %2431 = shl i64 %2430, 6
  %2432 = add i64 %2427, %2431
  %2433 = sub i64 %2422, %2432
  %2434 = shl i64 64, %2428
  %2435 = add nsw i64 %2434, -1
  %2436 = and i64 %2433, %2435
  %2437 = ashr i64 %2436, 6
  %2438 = load i64, ptr %62, align 8
  %2439 = tail call i64 @llvm.smax.i64(i64 %2437, i64 %2438)
  store i64 %2439, ptr %62, align 8
  br label %2764
2440:
  %2441 = phi i64 [ %2758, %2748 ], [ %2415, %2412 ]
  %2442 = phi ptr [ %2757, %2748 ], [ %2414, %2412 ]
  %2443 = phi i64 [ %2756, %2748 ], [ %2413, %2412 ]
  %2444 = and i64 %2441, 4294967295
  %2445 = xor i64 %2441, %2401
  %2446 = icmp ult i64 %2445, 4294967296
  br i1 %2446, label %2447, label %2748
2447:
  %2448 = load i64, ptr %55, align 8
  %2449 = load i64, ptr %1, align 8
  %2450 = shl i64 %2449, 3
  %2451 = add i64 %2450, 8
  %2452 = add nsw i64 %2444, -4026531841
  %2453 = mul nsw i64 %2451, %2452
  %2454 = add nsw i64 %2453, %2448
  %2455 = icmp samesign ult i64 %2444, 4026531841
  br i1 %2455, label %2456, label %2626
2456:
  %2457 = add nsw i64 %2444, -1
  %2458 = load i64, ptr %52, align 8
  %2459 = icmp sgt i64 %2444, %2458
  br i1 %2459, label %2460, label %2565
2460:
  %2461 = load i64, ptr %29, align 8
  %2462 = mul nsw i64 %2450, %2457
  %2463 = add nsw i64 %2461, %2462
  %2464 = load i64, ptr %41, align 8
  %2465 = icmp sgt i64 %2464, 3
  br i1 %2465, label %2466, label %2537
2466:
  %2467 = tail call i64 @llvm.usub.sat.i64(i64 %2464, i64 12)
  %2468 = icmp samesign ult i64 %2464, 13
  br i1 %2468, label %2502, label %2469
2469:
  %2470 = phi i64 [ %2499, %2469 ], [ 0, %2466 ]
  %2471 = phi i64 [ %2500, %2469 ], [ 0, %2466 ]
  %2472 = shl nsw i64 %2471, 3
  %2473 = add nsw i64 %2472, %2463
  %2474 = add nsw i64 %2472, %2368
  %2475 = inttoptr i64 %2473 to ptr
  %2476 = load <4 x i64>, ptr %2475, align 8
  %2477 = add i64 %2473, 32
  %2478 = inttoptr i64 %2477 to ptr
  %2479 = load <4 x i64>, ptr %2478, align 8
  %2480 = add i64 %2473, 64
  %2481 = inttoptr i64 %2480 to ptr
  %2482 = load <4 x i64>, ptr %2481, align 8
  %2483 = inttoptr i64 %2474 to ptr
  %2484 = load <4 x i64>, ptr %2483, align 8
  %2485 = add i64 %2474, 32
  %2486 = inttoptr i64 %2485 to ptr
  %2487 = load <4 x i64>, ptr %2486, align 8
  %2488 = add i64 %2474, 64
  %2489 = inttoptr i64 %2488 to ptr
  %2490 = load <4 x i64>, ptr %2489, align 8
  %2491 = icmp ne <4 x i64> %2476, %2484
  %2492 = icmp ne <4 x i64> %2479, %2487
  %2493 = or <4 x i1> %2491, %2492
  %2494 = icmp ne <4 x i64> %2482, %2490
  %2495 = or <4 x i1> %2493, %2494
  %2496 = bitcast <4 x i1> %2495 to i4
  %2497 = icmp ne i4 %2496, 0
  %2498 = zext i1 %2497 to i64
  %2499 = or i64 %2470, %2498
  %2500 = add nuw nsw i64 %2471, 12
  %2501 = icmp slt i64 %2500, %2467
  br i1 %2501, label %2469, label %2502
2502:
  %2503 = phi i64 [ 0, %2466 ], [ %2499, %2469 ]
  %2504 = shl nsw i64 %2467, 3
  %2505 = add nsw i64 %2504, %2463
  %2506 = add nsw i64 %2504, %2368
  %2507 = sub nsw i64 %2464, %2467
  %2508 = add nsw i64 %2507, -4
  %2509 = inttoptr i64 %2505 to ptr
  %2510 = load <4 x i64>, ptr %2509, align 8
  %2511 = shl i64 %2508, 2
  %2512 = and i64 %2511, -8
  %2513 = add i64 %2512, %2505
  %2514 = inttoptr i64 %2513 to ptr
  %2515 = load <4 x i64>, ptr %2514, align 8
  %2516 = shl i64 %2508, 3
  %2517 = add i64 %2516, %2505
  %2518 = inttoptr i64 %2517 to ptr
  %2519 = load <4 x i64>, ptr %2518, align 8
  %2520 = inttoptr i64 %2506 to ptr
  %2521 = load <4 x i64>, ptr %2520, align 8
  %2522 = add i64 %2512, %2506
  %2523 = inttoptr i64 %2522 to ptr
  %2524 = load <4 x i64>, ptr %2523, align 8
  %2525 = add i64 %2516, %2506
  %2526 = inttoptr i64 %2525 to ptr
  %2527 = load <4 x i64>, ptr %2526, align 8
  %2528 = icmp ne <4 x i64> %2510, %2521
  %2529 = icmp ne <4 x i64> %2515, %2524
  %2530 = or <4 x i1> %2528, %2529
  %2531 = icmp ne <4 x i64> %2519, %2527
  %2532 = or <4 x i1> %2530, %2531
  %2533 = bitcast <4 x i1> %2532 to i4
  %2534 = icmp ne i4 %2533, 0
  %2535 = zext i1 %2534 to i64
  %2536 = or i64 %2503, %2535
  br label %2562
2537:
  %2538 = and i64 %2464, 2
  %2539 = icmp eq i64 %2538, 0
  br i1 %2539, label %2547, label %2540
2540:
  %2541 = inttoptr i64 %2463 to ptr
  %2542 = load <2 x i64>, ptr %2541, align 8
  %2543 = load <2 x i64>, ptr %2411, align 8
  %2544 = icmp ne <2 x i64> %2542, %2543
  %2545 = bitcast <2 x i1> %2544 to i2
  %2546 = zext i2 %2545 to i64
  br label %2547
2547:
  %2548 = phi i64 [ %2546, %2540 ], [ 0, %2537 ]
  %2549 = phi i64 [ 16, %2540 ], [ 0, %2537 ]
  %2550 = and i64 %2464, 1
  %2551 = icmp eq i64 %2550, 0
  br i1 %2551, label %2562, label %2552
2552:
  %2553 = add i64 %2549, %2463
  %2554 = inttoptr i64 %2553 to ptr
  %2555 = load i64, ptr %2554, align 8
  %2556 = add i64 %2549, %2368
  %2557 = inttoptr i64 %2556 to ptr
  %2558 = load i64, ptr %2557, align 8
  %2559 = icmp ne i64 %2555, %2558
  %2560 = zext i1 %2559 to i64
  %2561 = or i64 %2548, %2560
  br label %2562
2562:
  %2563 = phi i64 [ %2536, %2502 ], [ %2561, %2552 ], [ %2548, %2547 ]
  %2564 = icmp eq i64 %2563, 0
  br i1 %2564, label %2776, label %2748
2565:
  %2566 = load i64, ptr %57, align 8
  %2567 = add nsw i64 %2566, 1
  store i64 %2567, ptr %57, align 8
  %2568 = load i64, ptr %56, align 8
  %2569 = load i64, ptr %41, align 8
  %2570 = inttoptr i64 %2568 to ptr
  %2571 = load i64, ptr %2570, align 8
  %2572 = ashr i64 %2457, %2571
  %2573 = shl nsw i64 %2572, 3
  %2574 = add i64 %2568, 16
  %2575 = add i64 %2574, %2573
  %2576 = inttoptr i64 %2575 to ptr
  %2577 = load i64, ptr %2576, align 8
  %2578 = add i64 %2577, 8
  %2579 = inttoptr i64 %2578 to ptr
  %2580 = load i64, ptr %2579, align 8
  %2581 = add nsw i64 %2580, %2577
  %2582 = shl nsw i64 -1, %2571
  %2583 = xor i64 %2582, -1
  %2584 = and i64 %2457, %2583
  %2585 = inttoptr i64 %2577 to ptr
  %2586 = load i64, ptr %2585, align 8
  %2587 = mul nsw i64 %2586, %2584
  %2588 = add nsw i64 %2581, %2587
  %2589 = icmp slt i64 %2569, 1
  br i1 %2589, label %2776, label %2590
2590:
  %2591 = add i64 %2577, 16
  br label %2592
2592:
  %2593 = phi i64 [ 0, %2590 ], [ %2622, %2592 ]
  %2594 = phi i64 [ 0, %2590 ], [ %2595, %2592 ]
  %2595 = add nuw nsw i64 %2594, 1
  %2596 = shl i64 %2594, 3
  %2597 = add i64 %2591, %2596
  %2598 = inttoptr i64 %2597 to ptr
  %2599 = load i64, ptr %2598, align 8
  %2600 = and i64 %2599, 15
  %2601 = lshr i64 %2599, 4
  %2602 = lshr i64 %2599, 7
  %2603 = and i64 %2602, 33554431
  %2604 = add nsw i64 %2588, %2603
  %2605 = inttoptr i64 %2604 to ptr
  %2606 = load i64, ptr %2605, align 1
  %2607 = and i64 %2601, 7
  %2608 = ashr i64 %2606, %2607
  %2609 = shl nsw i64 -1, %2600
  %2610 = xor i64 %2609, -1
  %2611 = and i64 %2608, %2610
  %2612 = ashr i64 %2599, 32
  %2613 = add nsw i64 %2611, %2612
  %2614 = shl nsw i64 %2613, 3
  %2615 = add i64 %2614, %2577
  %2616 = inttoptr i64 %2615 to ptr
  %2617 = load i64, ptr %2616, align 8
  %2618 = add i64 %2596, %2368
  %2619 = inttoptr i64 %2618 to ptr
  %2620 = load i64, ptr %2619, align 8
  %2621 = xor i64 %2620, %2617
  %2622 = or i64 %2621, %2593
  %2623 = icmp eq i64 %2595, %2569
  br i1 %2623, label %2624, label %2592
2624:
  %2625 = icmp eq i64 %2622, 0
  br i1 %2625, label %2776, label %2748
2626:
  %2627 = add nsw i64 %2454, 8
  %2628 = load i64, ptr %41, align 8
  %2629 = icmp sgt i64 %2628, 3
  br i1 %2629, label %2630, label %2701
2630:
  %2631 = tail call i64 @llvm.usub.sat.i64(i64 %2628, i64 12)
  %2632 = icmp samesign ult i64 %2628, 13
  br i1 %2632, label %2666, label %2633
2633:
  %2634 = phi i64 [ %2663, %2633 ], [ 0, %2630 ]
  %2635 = phi i64 [ %2664, %2633 ], [ 0, %2630 ]
  %2636 = shl nsw i64 %2635, 3
  %2637 = add nsw i64 %2636, %2627
  %2638 = add nsw i64 %2636, %2368
  %2639 = inttoptr i64 %2637 to ptr
  %2640 = load <4 x i64>, ptr %2639, align 8
  %2641 = add i64 %2637, 32
  %2642 = inttoptr i64 %2641 to ptr
  %2643 = load <4 x i64>, ptr %2642, align 8
  %2644 = add i64 %2637, 64
  %2645 = inttoptr i64 %2644 to ptr
  %2646 = load <4 x i64>, ptr %2645, align 8
  %2647 = inttoptr i64 %2638 to ptr
  %2648 = load <4 x i64>, ptr %2647, align 8
  %2649 = add i64 %2638, 32
  %2650 = inttoptr i64 %2649 to ptr
  %2651 = load <4 x i64>, ptr %2650, align 8
  %2652 = add i64 %2638, 64
  %2653 = inttoptr i64 %2652 to ptr
  %2654 = load <4 x i64>, ptr %2653, align 8
  %2655 = icmp ne <4 x i64> %2640, %2648
  %2656 = icmp ne <4 x i64> %2643, %2651
  %2657 = or <4 x i1> %2655, %2656
  %2658 = icmp ne <4 x i64> %2646, %2654
  %2659 = or <4 x i1> %2657, %2658
  %2660 = bitcast <4 x i1> %2659 to i4
  %2661 = icmp ne i4 %2660, 0
  %2662 = zext i1 %2661 to i64
  %2663 = or i64 %2634, %2662
  %2664 = add nuw nsw i64 %2635, 12
  %2665 = icmp slt i64 %2664, %2631
  br i1 %2665, label %2633, label %2666
2666:
  %2667 = phi i64 [ 0, %2630 ], [ %2663, %2633 ]
  %2668 = shl nsw i64 %2631, 3
  %2669 = add nsw i64 %2668, %2627
  %2670 = add nsw i64 %2668, %2368
  %2671 = sub nsw i64 %2628, %2631
  %2672 = add nsw i64 %2671, -4
  %2673 = inttoptr i64 %2669 to ptr
  %2674 = load <4 x i64>, ptr %2673, align 8
  %2675 = shl i64 %2672, 2
  %2676 = and i64 %2675, -8
  %2677 = add i64 %2676, %2669
  %2678 = inttoptr i64 %2677 to ptr
  %2679 = load <4 x i64>, ptr %2678, align 8
  %2680 = shl i64 %2672, 3
  %2681 = add i64 %2680, %2669
  %2682 = inttoptr i64 %2681 to ptr
  %2683 = load <4 x i64>, ptr %2682, align 8
  %2684 = inttoptr i64 %2670 to ptr
  %2685 = load <4 x i64>, ptr %2684, align 8
  %2686 = add i64 %2676, %2670
  %2687 = inttoptr i64 %2686 to ptr
  %2688 = load <4 x i64>, ptr %2687, align 8
  %2689 = add i64 %2680, %2670
  %2690 = inttoptr i64 %2689 to ptr
  %2691 = load <4 x i64>, ptr %2690, align 8
  %2692 = icmp ne <4 x i64> %2674, %2685
  %2693 = icmp ne <4 x i64> %2679, %2688
  %2694 = or <4 x i1> %2692, %2693
  %2695 = icmp ne <4 x i64> %2683, %2691
  %2696 = or <4 x i1> %2694, %2695
  %2697 = bitcast <4 x i1> %2696 to i4
  %2698 = icmp ne i4 %2697, 0
  %2699 = zext i1 %2698 to i64
  %2700 = or i64 %2667, %2699
  br label %2726
2701:
  %2702 = and i64 %2628, 2
  %2703 = icmp eq i64 %2702, 0
  br i1 %2703, label %2711, label %2704
2704:
  %2705 = inttoptr i64 %2627 to ptr
  %2706 = load <2 x i64>, ptr %2705, align 8
  %2707 = load <2 x i64>, ptr %2411, align 8
  %2708 = icmp ne <2 x i64> %2706, %2707
  %2709 = bitcast <2 x i1> %2708 to i2
  %2710 = zext i2 %2709 to i64
  br label %2711
2711:
  %2712 = phi i64 [ %2710, %2704 ], [ 0, %2701 ]
  %2713 = phi i64 [ 16, %2704 ], [ 0, %2701 ]
  %2714 = and i64 %2628, 1
  %2715 = icmp eq i64 %2714, 0
  br i1 %2715, label %2726, label %2716
2716:
  %2717 = add i64 %2713, %2627
  %2718 = inttoptr i64 %2717 to ptr
  %2719 = load i64, ptr %2718, align 8
  %2720 = add i64 %2713, %2368
  %2721 = inttoptr i64 %2720 to ptr
  %2722 = load i64, ptr %2721, align 8
  %2723 = icmp ne i64 %2719, %2722
  %2724 = zext i1 %2723 to i64
  %2725 = or i64 %2712, %2724
  br label %2726
2726:
  %2727 = phi i64 [ %2700, %2666 ], [ %2725, %2716 ], [ %2712, %2711 ]
  %2728 = icmp eq i64 %2727, 0
  br i1 %2728, label %2729, label %2748
2729:
  %2730 = inttoptr i64 %2454 to ptr
  %2731 = load i32, ptr %2730, align 4
  %2732 = load i32, ptr %2365, align 4
  %2733 = icmp ugt i32 %2731, %2732
  br i1 %2733, label %2734, label %2776
2734:
  %2735 = cmpxchg ptr %2442, i64 %2441, i64 %2401 acq_rel acquire, align 8
  %2736 = extractvalue { i64, i1 } %2735, 1
  br i1 %2736, label %2739, label %2737
2737:
  %2738 = phi i64 [ %2443, %2734 ], [ %2422, %2421 ]
  br label %2412
2739:
  store i32 -1, ptr %2730, align 4
  %2740 = load i64, ptr %61, align 8
  %2741 = load i64, ptr %59, align 8
  %2742 = lshr i64 %2452, %2741
  %2743 = shl nuw nsw i64 %2742, 6
  %2744 = add i64 %2740, 16
  %2745 = add i64 %2744, %2743
  %2746 = inttoptr i64 %2745 to ptr
  %2747 = atomicrmw add ptr %2746, i64 1 acq_rel, align 8
  br label %2764
2748:
  %2749 = load i64, ptr %47, align 8
  %2750 = add nsw i64 %2443, 8
  %2751 = sub i64 %2750, %2749
  %2752 = load i64, ptr %48, align 8
  %2753 = shl i64 64, %2752
  %2754 = add nsw i64 %2753, -1
  %2755 = and i64 %2754, %2751
  %2756 = add nsw i64 %2755, %2749
  %2757 = inttoptr i64 %2756 to ptr
  %2758 = load atomic i64, ptr %2757 acquire, align 8
  %2759 = load i64, ptr %47, align 8
  %2760 = sub nsw i64 %2756, %2759
  %2761 = lshr i64 %2760, 3
  %2762 = trunc i64 %2761 to i32
  store i32 %2762, ptr %2410, align 4
  %2763 = icmp eq i64 %2758, 0
  br i1 %2763, label %2421, label %2440
2764:
  %2765 = add nsw i64 %2343, 1
  %2766 = and i64 %2765, %2812
  %2767 = icmp eq i64 %2766, 0
  br i1 %2767, label %2768, label %2776
2768:
  %2769 = load i64, ptr %61, align 8
  %2770 = load i64, ptr %59, align 8
  %2771 = ashr i64 %2343, %2770
  %2772 = shl nsw i64 %2771, 6
  %2773 = add i64 %2769, 8
  %2774 = add i64 %2773, %2772
  %2775 = inttoptr i64 %2774 to ptr
  store i64 %2202, ptr %2775, align 8
  br label %2776
2776:
  %2777 = phi i64 [ -1, %2768 ], [ %2765, %2764 ], [ %2343, %2624 ], [ %2343, %2562 ], [ %2343, %2565 ], [ %2343, %2729 ]
  %2778 = icmp eq i64 %2321, 0
  br i1 %2778, label %2779, label %2315
2779:
  %2780 = phi i64 [ %2209, %2313 ], [ %2209, %2208 ], [ %2777, %2776 ]
  %2781 = icmp sgt i64 %2210, 1
  br i1 %2781, label %2208, label %2782
2782:
  %2783 = phi i64 [ %2205, %2785 ], [ %2205, %2203 ], [ %2780, %2779 ]
  %2784 = icmp sgt i64 %2783, -1
  br i1 %2784, label %4362, label %4373
2785:
  %2786 = urem i64 %2206, 60
  %2787 = icmp ne i64 %2786, 0
  %2788 = udiv i64 %2206, 60
  %2789 = zext i1 %2787 to i64
  %2790 = add nuw nsw i64 %2788, %2789
  %2791 = icmp eq i64 %2790, 0
  br i1 %2791, label %2782, label %2792
2792:
  %2793 = icmp sgt i64 %2193, 3
  %2794 = and i64 %2193, 2
  %2795 = icmp eq i64 %2794, 0
  %2796 = and i64 %2193, 1
  %2797 = icmp eq i64 %2796, 0
  %2798 = tail call i64 @llvm.usub.sat.i64(i64 %2193, i64 12)
  %2799 = icmp sgt i64 %2798, 0
  %2800 = shl nsw i64 %2798, 3
  %2801 = sub nsw i64 %2193, %2798
  %2802 = add nsw i64 %2801, -4
  %2803 = shl i64 %2802, 2
  %2804 = and i64 %2803, -8
  %2805 = shl i64 %2802, 3
  %2806 = add nsw i64 %2204, 8
  %2807 = shl nsw i64 %2806, 4
  %2808 = and i64 %2191, 2
  %2809 = icmp eq i64 %2808, 0
  %2810 = and i64 %2191, 1
  %2811 = icmp eq i64 %2810, 0
  %2812 = add nsw i64 %2202, -1
  br label %2208
2813:
  %2814 = phi i64 [ %2311, %2303 ], [ 0, %2208 ]
  %2815 = phi i64 [ %2817, %2303 ], [ %2216, %2208 ]
  %2816 = phi i64 [ %2818, %2303 ], [ %2211, %2208 ]
  %2817 = add nsw i64 %2815, -1
  %2818 = add i64 %2816, 1
  %2819 = shl i64 %2816, 3
  %2820 = add i64 %2819, %2199
  %2821 = inttoptr i64 %2820 to ptr
  %2822 = load i64, ptr %2821, align 8
  %2823 = and i64 %2822, -2
  %2824 = shl i64 %2816, 2
  %2825 = add i64 %2824, %2198
  %2826 = inttoptr i64 %2825 to ptr
  %2827 = load i32, ptr %2826, align 4
  %2828 = shl i64 %2822, 3
  %2829 = and i64 %2828, 8
  %2830 = sub nsw i64 %2823, %2829
  %2831 = inttoptr i64 %2830 to ptr
  %2832 = load i32, ptr %2831, align 4
  %2833 = icmp ult i32 %2827, %2832
  %2834 = and i64 %2822, 1
  %2835 = select i1 %2833, i64 %2834, i64 0
  %2836 = icmp eq i64 %2823, %2196
  %2837 = mul nsw i64 %2816, %2204
  %2838 = add nsw i64 %2837, %2197
  br i1 %2793, label %2218, label %2281
2839:
  %2840 = load i64, ptr %18, align 8
  %2841 = load i64, ptr %40, align 8
  %2842 = icmp slt i64 %2841, 1
  switch i64 %2191, label %3845 [
    i64 1, label %2843
    i64 2, label %3342
  ]
2843:
  br i1 %2842, label %3293, label %3296
2844:
  %2845 = phi i64 [ %2840, %3303 ], [ %3291, %3290 ]
  %2846 = phi i64 [ %3301, %3303 ], [ %2848, %3290 ]
  %2847 = phi i64 [ 0, %3303 ], [ %2849, %3290 ]
  %2848 = add nsw i64 %2846, -1
  %2849 = add i64 %2847, 60
  %2850 = load i64, ptr %40, align 8
  %2851 = tail call i64 @llvm.smin.i64(i64 %2850, i64 %2849)
  %2852 = sub i64 %2851, %2847
  %2853 = icmp slt i64 %2852, 1
  br i1 %2853, label %3290, label %3305
2854:
  %2855 = icmp eq i64 %3340, 0
  br i1 %2855, label %3290, label %2856
2856:
  %2857 = phi i64 [ %3288, %3287 ], [ %2845, %2854 ]
  %2858 = phi i64 [ %2862, %3287 ], [ %3340, %2854 ]
  %2859 = tail call i64 @llvm.cttz.i64(i64 %2858, i1 true)
  %2860 = add nsw i64 %2859, %2847
  %2861 = add nsw i64 %2858, -1
  %2862 = and i64 %2861, %2858
  %2863 = icmp slt i64 %2857, 0
  br i1 %2863, label %2868, label %2864
2864:
  %2865 = shl i64 %2860, 2
  %2866 = add i64 %2865, %2198
  %2867 = inttoptr i64 %2866 to ptr
  br label %2882
2868:
  %2869 = atomicrmw add ptr %9, i64 1 acq_rel, align 8
  %2870 = shl i64 %2869, %2201
  %2871 = load i64, ptr %61, align 8
  %2872 = load i64, ptr %59, align 8
  %2873 = ashr i64 %2870, %2872
  %2874 = shl nsw i64 %2873, 6
  %2875 = add nsw i64 %2874, %2871
  %2876 = shl i64 %2860, 2
  %2877 = add i64 %2876, %2198
  %2878 = inttoptr i64 %2877 to ptr
  %2879 = load i32, ptr %2878, align 4
  %2880 = zext i32 %2879 to i64
  %2881 = inttoptr i64 %2875 to ptr
  store i64 %2880, ptr %2881, align 8
  br label %2882
2882:
  %2883 = phi ptr [ %2867, %2864 ], [ %2878, %2868 ]
  %2884 = phi i64 [ %2857, %2864 ], [ %2870, %2868 ]
  %2885 = load i64, ptr %44, align 8
  %2886 = shl i64 %2860, 3
  %2887 = add i64 %2885, %2886
  %2888 = inttoptr i64 %2887 to ptr
  %2889 = load i64, ptr %2888, align 8
  %2890 = and i64 %2889, -4294967296
  %2891 = shl nsw i64 %2884, 4
  %2892 = add nsw i64 %2891, %2200
  %2893 = load i64, ptr %51, align 8
  %2894 = add i64 %2893, %2886
  %2895 = inttoptr i64 %2894 to ptr
  %2896 = load i64, ptr %2895, align 8
  %2897 = add nsw i64 %2892, 256
  %2898 = inttoptr i64 %2897 to ptr
  tail call void @llvm.prefetch.p0(ptr %2898, i32 0, i32 3, i32 1)
  %2899 = load i64, ptr %47, align 8
  %2900 = sub nsw i64 %2896, %2899
  %2901 = shl i64 %2900, 29
  %2902 = and i64 %2901, -4294967296
  %2903 = load i32, ptr %2883, align 4
  %2904 = zext i32 %2903 to i64
  %2905 = or disjoint i64 %2902, %2904
  %2906 = inttoptr i64 %2892 to ptr
  store i64 %2905, ptr %2906, align 8
  %2907 = add nsw i64 %2886, %2197
  %2908 = add nsw i64 %2892, 8
  %2909 = inttoptr i64 %2907 to ptr
  %2910 = load i64, ptr %2909, align 8
  %2911 = inttoptr i64 %2908 to ptr
  store i64 %2910, ptr %2911, align 8
  %2912 = add nsw i64 %2884, 4026531841
  %2913 = or i64 %2890, %2912
  %2914 = inttoptr i64 %2896 to ptr
  %2915 = load atomic i64, ptr %2914 acquire, align 8
  %2916 = icmp eq i64 %2915, 0
  br i1 %2916, label %2917, label %2920
2917:
  %2918 = cmpxchg ptr %2914, i64 0, i64 %2913 acq_rel acquire, align 8
  %2919 = extractvalue { i64, i1 } %2918, 1
  br i1 %2919, label %3275, label %2920
2920:
  %2921 = add i64 %2892, 4
  %2922 = inttoptr i64 %2921 to ptr
  br label %2923
2923:
  %2924 = phi i64 [ %2896, %2920 ], [ %3249, %3248 ]
  %2925 = inttoptr i64 %2924 to ptr
  %2926 = load atomic i64, ptr %2925 acquire, align 8
  %2927 = load i64, ptr %47, align 8
  %2928 = sub nsw i64 %2924, %2927
  %2929 = lshr i64 %2928, 3
  %2930 = trunc i64 %2929 to i32
  store i32 %2930, ptr %2922, align 4
  %2931 = icmp eq i64 %2926, 0
  br i1 %2931, label %2932, label %2951
2932:
  %2933 = phi i64 [ %2924, %2923 ], [ %3267, %3259 ]
  %2934 = phi ptr [ %2925, %2923 ], [ %3268, %3259 ]
  %2935 = cmpxchg ptr %2934, i64 0, i64 %2913 acq_rel acquire, align 8
  %2936 = extractvalue { i64, i1 } %2935, 1
  br i1 %2936, label %2937, label %3248
2937:
  %2938 = load i64, ptr %47, align 8
  %2939 = load i64, ptr %48, align 8
  %2940 = sub nsw i64 64, %2939
  %2941 = lshr i64 %2913, %2940
  %2942 = shl i64 %2941, 6
  %2943 = add i64 %2938, %2942
  %2944 = sub i64 %2933, %2943
  %2945 = shl i64 64, %2939
  %2946 = add nsw i64 %2945, -1
  %2947 = and i64 %2944, %2946
  %2948 = ashr i64 %2947, 6
  %2949 = load i64, ptr %62, align 8
  %2950 = tail call i64 @llvm.smax.i64(i64 %2948, i64 %2949)
  store i64 %2950, ptr %62, align 8
  br label %3275
2951:
  %2952 = phi i64 [ %3269, %3259 ], [ %2926, %2923 ]
  %2953 = phi ptr [ %3268, %3259 ], [ %2925, %2923 ]
  %2954 = phi i64 [ %3267, %3259 ], [ %2924, %2923 ]
  %2955 = and i64 %2952, 4294967295
  %2956 = xor i64 %2952, %2913
  %2957 = icmp ult i64 %2956, 4294967296
  br i1 %2957, label %2958, label %3259
2958:
  %2959 = load i64, ptr %55, align 8
  %2960 = load i64, ptr %1, align 8
  %2961 = shl i64 %2960, 3
  %2962 = add i64 %2961, 8
  %2963 = add nsw i64 %2955, -4026531841
  %2964 = mul nsw i64 %2962, %2963
  %2965 = add nsw i64 %2964, %2959
  %2966 = icmp samesign ult i64 %2955, 4026531841
  br i1 %2966, label %2967, label %3137
2967:
  %2968 = add nsw i64 %2955, -1
  %2969 = load i64, ptr %52, align 8
  %2970 = icmp sgt i64 %2955, %2969
  br i1 %2970, label %2971, label %3076
2971:
  %2972 = load i64, ptr %29, align 8
  %2973 = mul nsw i64 %2961, %2968
  %2974 = add nsw i64 %2972, %2973
  %2975 = load i64, ptr %41, align 8
  %2976 = icmp sgt i64 %2975, 3
  br i1 %2976, label %2977, label %3048
2977:
  %2978 = tail call i64 @llvm.usub.sat.i64(i64 %2975, i64 12)
  %2979 = icmp samesign ult i64 %2975, 13
  br i1 %2979, label %3013, label %2980
2980:
  %2981 = phi i64 [ %3010, %2980 ], [ 0, %2977 ]
  %2982 = phi i64 [ %3011, %2980 ], [ 0, %2977 ]
  %2983 = shl nsw i64 %2982, 3
  %2984 = add nsw i64 %2983, %2974
  %2985 = add nsw i64 %2983, %2908
  %2986 = inttoptr i64 %2984 to ptr
  %2987 = load <4 x i64>, ptr %2986, align 8
  %2988 = add i64 %2984, 32
  %2989 = inttoptr i64 %2988 to ptr
  %2990 = load <4 x i64>, ptr %2989, align 8
  %2991 = add i64 %2984, 64
  %2992 = inttoptr i64 %2991 to ptr
  %2993 = load <4 x i64>, ptr %2992, align 8
  %2994 = inttoptr i64 %2985 to ptr
  %2995 = load <4 x i64>, ptr %2994, align 8
  %2996 = add i64 %2985, 32
  %2997 = inttoptr i64 %2996 to ptr
  %2998 = load <4 x i64>, ptr %2997, align 8
  %2999 = add i64 %2985, 64
  %3000 = inttoptr i64 %2999 to ptr
  %3001 = load <4 x i64>, ptr %3000, align 8
  %3002 = icmp ne <4 x i64> %2987, %2995
  %3003 = icmp ne <4 x i64> %2990, %2998
  %3004 = or <4 x i1> %3002, %3003
  %3005 = icmp ne <4 x i64> %2993, %3001
  %3006 = or <4 x i1> %3004, %3005
  %3007 = bitcast <4 x i1> %3006 to i4
  %3008 = icmp ne i4 %3007, 0
  %3009 = zext i1 %3008 to i64
  %3010 = or i64 %2981, %3009
  %3011 = add nuw nsw i64 %2982, 12
  %3012 = icmp slt i64 %3011, %2978
  br i1 %3012, label %2980, label %3013
3013:
  %3014 = phi i64 [ 0, %2977 ], [ %3010, %2980 ]
  %3015 = shl nsw i64 %2978, 3
  %3016 = add nsw i64 %3015, %2974
  %3017 = add nsw i64 %3015, %2908
  %3018 = sub nsw i64 %2975, %2978
  %3019 = add nsw i64 %3018, -4
  %3020 = inttoptr i64 %3016 to ptr
  %3021 = load <4 x i64>, ptr %3020, align 8
  %3022 = shl i64 %3019, 2
  %3023 = and i64 %3022, -8
  %3024 = add i64 %3023, %3016
  %3025 = inttoptr i64 %3024 to ptr
  %3026 = load <4 x i64>, ptr %3025, align 8
  %3027 = shl i64 %3019, 3
  %3028 = add i64 %3027, %3016
  %3029 = inttoptr i64 %3028 to ptr
  %3030 = load <4 x i64>, ptr %3029, align 8
  %3031 = inttoptr i64 %3017 to ptr
  %3032 = load <4 x i64>, ptr %3031, align 8
  %3033 = add i64 %3023, %3017
  %3034 = inttoptr i64 %3033 to ptr
  %3035 = load <4 x i64>, ptr %3034, align 8
  %3036 = add i64 %3027, %3017
  %3037 = inttoptr i64 %3036 to ptr
  %3038 = load <4 x i64>, ptr %3037, align 8
  %3039 = icmp ne <4 x i64> %3021, %3032
  %3040 = icmp ne <4 x i64> %3026, %3035
  %3041 = or <4 x i1> %3039, %3040
  %3042 = icmp ne <4 x i64> %3030, %3038
  %3043 = or <4 x i1> %3041, %3042
  %3044 = bitcast <4 x i1> %3043 to i4
  %3045 = icmp ne i4 %3044, 0
  %3046 = zext i1 %3045 to i64
  %3047 = or i64 %3014, %3046
  br label %3073
3048:
  %3049 = and i64 %2975, 2
  %3050 = icmp eq i64 %3049, 0
  br i1 %3050, label %3058, label %3051
3051:
  %3052 = inttoptr i64 %2974 to ptr
  %3053 = load <2 x i64>, ptr %3052, align 8
  %3054 = load <2 x i64>, ptr %2911, align 8
  %3055 = icmp ne <2 x i64> %3053, %3054
  %3056 = bitcast <2 x i1> %3055 to i2
  %3057 = zext i2 %3056 to i64
  br label %3058
3058:
  %3059 = phi i64 [ %3057, %3051 ], [ 0, %3048 ]
  %3060 = phi i64 [ 16, %3051 ], [ 0, %3048 ]
  %3061 = and i64 %2975, 1
  %3062 = icmp eq i64 %3061, 0
  br i1 %3062, label %3073, label %3063
3063:
  %3064 = add i64 %3060, %2974
  %3065 = inttoptr i64 %3064 to ptr
  %3066 = load i64, ptr %3065, align 8
  %3067 = add i64 %3060, %2908
  %3068 = inttoptr i64 %3067 to ptr
  %3069 = load i64, ptr %3068, align 8
  %3070 = icmp ne i64 %3066, %3069
  %3071 = zext i1 %3070 to i64
  %3072 = or i64 %3059, %3071
  br label %3073
3073:
  %3074 = phi i64 [ %3047, %3013 ], [ %3072, %3063 ], [ %3059, %3058 ]
  %3075 = icmp eq i64 %3074, 0
  br i1 %3075, label %3287, label %3259
3076:
  %3077 = load i64, ptr %57, align 8
  %3078 = add nsw i64 %3077, 1
  store i64 %3078, ptr %57, align 8
  %3079 = load i64, ptr %56, align 8
  %3080 = load i64, ptr %41, align 8
  %3081 = inttoptr i64 %3079 to ptr
  %3082 = load i64, ptr %3081, align 8
  %3083 = ashr i64 %2968, %3082
  %3084 = shl nsw i64 %3083, 3
  %3085 = add i64 %3079, 16
  %3086 = add i64 %3085, %3084
  %3087 = inttoptr i64 %3086 to ptr
  %3088 = load i64, ptr %3087, align 8
  %3089 = add i64 %3088, 8
  %3090 = inttoptr i64 %3089 to ptr
  %3091 = load i64, ptr %3090, align 8
  %3092 = add nsw i64 %3091, %3088
  %3093 = shl nsw i64 -1, %3082
  %3094 = xor i64 %3093, -1
  %3095 = and i64 %2968, %3094
  %3096 = inttoptr i64 %3088 to ptr
  %3097 = load i64, ptr %3096, align 8
  %3098 = mul nsw i64 %3097, %3095
  %3099 = add nsw i64 %3092, %3098
  %3100 = icmp slt i64 %3080, 1
  br i1 %3100, label %3287, label %3101
3101:
  %3102 = add i64 %3088, 16
  br label %3103
3103:
  %3104 = phi i64 [ 0, %3101 ], [ %3133, %3103 ]
  %3105 = phi i64 [ 0, %3101 ], [ %3106, %3103 ]
  %3106 = add nuw nsw i64 %3105, 1
  %3107 = shl i64 %3105, 3
  %3108 = add i64 %3102, %3107
  %3109 = inttoptr i64 %3108 to ptr
  %3110 = load i64, ptr %3109, align 8
  %3111 = and i64 %3110, 15
  %3112 = lshr i64 %3110, 4
  %3113 = lshr i64 %3110, 7
  %3114 = and i64 %3113, 33554431
  %3115 = add nsw i64 %3099, %3114
  %3116 = inttoptr i64 %3115 to ptr
  %3117 = load i64, ptr %3116, align 1
  %3118 = and i64 %3112, 7
  %3119 = ashr i64 %3117, %3118
  %3120 = shl nsw i64 -1, %3111
  %3121 = xor i64 %3120, -1
  %3122 = and i64 %3119, %3121
  %3123 = ashr i64 %3110, 32
  %3124 = add nsw i64 %3122, %3123
  %3125 = shl nsw i64 %3124, 3
  %3126 = add i64 %3125, %3088
  %3127 = inttoptr i64 %3126 to ptr
  %3128 = load i64, ptr %3127, align 8
  %3129 = add i64 %3107, %2908
  %3130 = inttoptr i64 %3129 to ptr
  %3131 = load i64, ptr %3130, align 8
  %3132 = xor i64 %3131, %3128
  %3133 = or i64 %3132, %3104
  %3134 = icmp eq i64 %3106, %3080
  br i1 %3134, label %3135, label %3103
3135:
  %3136 = icmp eq i64 %3133, 0
  br i1 %3136, label %3287, label %3259
3137:
  %3138 = add nsw i64 %2965, 8
  %3139 = load i64, ptr %41, align 8
  %3140 = icmp sgt i64 %3139, 3
  br i1 %3140, label %3141, label %3212
3141:
  %3142 = tail call i64 @llvm.usub.sat.i64(i64 %3139, i64 12)
  %3143 = icmp samesign ult i64 %3139, 13
  br i1 %3143, label %3177, label %3144
3144:
  %3145 = phi i64 [ %3174, %3144 ], [ 0, %3141 ]
  %3146 = phi i64 [ %3175, %3144 ], [ 0, %3141 ]
  %3147 = shl nsw i64 %3146, 3
  %3148 = add nsw i64 %3147, %3138
  %3149 = add nsw i64 %3147, %2908
  %3150 = inttoptr i64 %3148 to ptr
  %3151 = load <4 x i64>, ptr %3150, align 8
  %3152 = add i64 %3148, 32
  %3153 = inttoptr i64 %3152 to ptr
  %3154 = load <4 x i64>, ptr %3153, align 8
  %3155 = add i64 %3148, 64
  %3156 = inttoptr i64 %3155 to ptr
  %3157 = load <4 x i64>, ptr %3156, align 8
  %3158 = inttoptr i64 %3149 to ptr
  %3159 = load <4 x i64>, ptr %3158, align 8
  %3160 = add i64 %3149, 32
  %3161 = inttoptr i64 %3160 to ptr
  %3162 = load <4 x i64>, ptr %3161, align 8
  %3163 = add i64 %3149, 64
  %3164 = inttoptr i64 %3163 to ptr
  %3165 = load <4 x i64>, ptr %3164, align 8
  %3166 = icmp ne <4 x i64> %3151, %3159
  %3167 = icmp ne <4 x i64> %3154, %3162
  %3168 = or <4 x i1> %3166, %3167
  %3169 = icmp ne <4 x i64> %3157, %3165
  %3170 = or <4 x i1> %3168, %3169
  %3171 = bitcast <4 x i1> %3170 to i4
  %3172 = icmp ne i4 %3171, 0
  %3173 = zext i1 %3172 to i64
  %3174 = or i64 %3145, %3173
  %3175 = add nuw nsw i64 %3146, 12
  %3176 = icmp slt i64 %3175, %3142
  br i1 %3176, label %3144, label %3177
3177:
  %3178 = phi i64 [ 0, %3141 ], [ %3174, %3144 ]
  %3179 = shl nsw i64 %3142, 3
  %3180 = add nsw i64 %3179, %3138
  %3181 = add nsw i64 %3179, %2908
  %3182 = sub nsw i64 %3139, %3142
  %3183 = add nsw i64 %3182, -4
  %3184 = inttoptr i64 %3180 to ptr
  %3185 = load <4 x i64>, ptr %3184, align 8
  %3186 = shl i64 %3183, 2
  %3187 = and i64 %3186, -8
  %3188 = add i64 %3187, %3180
  %3189 = inttoptr i64 %3188 to ptr
  %3190 = load <4 x i64>, ptr %3189, align 8
  %3191 = shl i64 %3183, 3
  %3192 = add i64 %3191, %3180
  %3193 = inttoptr i64 %3192 to ptr
  %3194 = load <4 x i64>, ptr %3193, align 8
  %3195 = inttoptr i64 %3181 to ptr
  %3196 = load <4 x i64>, ptr %3195, align 8
  %3197 = add i64 %3187, %3181
  %3198 = inttoptr i64 %3197 to ptr
  %3199 = load <4 x i64>, ptr %3198, align 8
  %3200 = add i64 %3191, %3181
  %3201 = inttoptr i64 %3200 to ptr
  %3202 = load <4 x i64>, ptr %3201, align 8
  %3203 = icmp ne <4 x i64> %3185, %3196
  %3204 = icmp ne <4 x i64> %3190, %3199
  %3205 = or <4 x i1> %3203, %3204
  %3206 = icmp ne <4 x i64> %3194, %3202
  %3207 = or <4 x i1> %3205, %3206
  %3208 = bitcast <4 x i1> %3207 to i4
  %3209 = icmp ne i4 %3208, 0
  %3210 = zext i1 %3209 to i64
  %3211 = or i64 %3178, %3210
  br label %3237
3212:
  %3213 = and i64 %3139, 2
  %3214 = icmp eq i64 %3213, 0
  br i1 %3214, label %3222, label %3215
3215:
  %3216 = inttoptr i64 %3138 to ptr
  %3217 = load <2 x i64>, ptr %3216, align 8
  %3218 = load <2 x i64>, ptr %2911, align 8
  %3219 = icmp ne <2 x i64> %3217, %3218
  %3220 = bitcast <2 x i1> %3219 to i2
  %3221 = zext i2 %3220 to i64
  br label %3222
3222:
  %3223 = phi i64 [ %3221, %3215 ], [ 0, %3212 ]
  %3224 = phi i64 [ 16, %3215 ], [ 0, %3212 ]
  %3225 = and i64 %3139, 1
  %3226 = icmp eq i64 %3225, 0
  br i1 %3226, label %3237, label %3227
3227:
  %3228 = add i64 %3224, %3138
  %3229 = inttoptr i64 %3228 to ptr
  %3230 = load i64, ptr %3229, align 8
  %3231 = add i64 %3224, %2908
  %3232 = inttoptr i64 %3231 to ptr
  %3233 = load i64, ptr %3232, align 8
  %3234 = icmp ne i64 %3230, %3233
  %3235 = zext i1 %3234 to i64
  %3236 = or i64 %3223, %3235
  br label %3237
3237:
  %3238 = phi i64 [ %3211, %3177 ], [ %3236, %3227 ], [ %3223, %3222 ]
  %3239 = icmp eq i64 %3238, 0
  br i1 %3239, label %3240, label %3259
3240:
  %3241 = inttoptr i64 %2965 to ptr
  %3242 = load i32, ptr %3241, align 4
  %3243 = load i32, ptr %2906, align 4
  %3244 = icmp ugt i32 %3242, %3243
  br i1 %3244, label %3245, label %3287
3245:
  %3246 = cmpxchg ptr %2953, i64 %2952, i64 %2913 acq_rel acquire, align 8
  %3247 = extractvalue { i64, i1 } %3246, 1
  br i1 %3247, label %3250, label %3248
3248:
  %3249 = phi i64 [ %2954, %3245 ], [ %2933, %2932 ]
  br label %2923
3250:
  store i32 -1, ptr %3241, align 4
  %3251 = load i64, ptr %61, align 8
  %3252 = load i64, ptr %59, align 8
  %3253 = lshr i64 %2963, %3252
  %3254 = shl nuw nsw i64 %3253, 6
  %3255 = add i64 %3251, 16
  %3256 = add i64 %3255, %3254
  %3257 = inttoptr i64 %3256 to ptr
  %3258 = atomicrmw add ptr %3257, i64 1 acq_rel, align 8
  br label %3275
3259:
  %3260 = load i64, ptr %47, align 8
  %3261 = add nsw i64 %2954, 8
  %3262 = sub i64 %3261, %3260
  %3263 = load i64, ptr %48, align 8
  %3264 = shl i64 64, %3263
  %3265 = add nsw i64 %3264, -1
  %3266 = and i64 %3265, %3262
  %3267 = add nsw i64 %3266, %3260
  %3268 = inttoptr i64 %3267 to ptr
  %3269 = load atomic i64, ptr %3268 acquire, align 8
  %3270 = load i64, ptr %47, align 8
  %3271 = sub nsw i64 %3267, %3270
  %3272 = lshr i64 %3271, 3
  %3273 = trunc i64 %3272 to i32
  store i32 %3273, ptr %2922, align 4
  %3274 = icmp eq i64 %3269, 0
  br i1 %3274, label %2932, label %2951
3275:
  %3276 = add nsw i64 %2884, 1
  %3277 = and i64 %3276, %3304
  %3278 = icmp eq i64 %3277, 0
  br i1 %3278, label %3279, label %3287
3279:
  %3280 = load i64, ptr %61, align 8
  %3281 = load i64, ptr %59, align 8
  %3282 = ashr i64 %2884, %3281
  %3283 = shl nsw i64 %3282, 6
  %3284 = add i64 %3280, 8
  %3285 = add i64 %3284, %3283
  %3286 = inttoptr i64 %3285 to ptr
  store i64 %2202, ptr %3286, align 8
  br label %3287
3287:
  %3288 = phi i64 [ -1, %3279 ], [ %3276, %3275 ], [ %2884, %3135 ], [ %2884, %3073 ], [ %2884, %3076 ], [ %2884, %3240 ]
  %3289 = icmp eq i64 %2862, 0
  br i1 %3289, label %3290, label %2856
3290:
  %3291 = phi i64 [ %2845, %2854 ], [ %2845, %2844 ], [ %3288, %3287 ]
  %3292 = icmp sgt i64 %2846, 1
  br i1 %3292, label %2844, label %3293
3293:
  %3294 = phi i64 [ %2840, %3296 ], [ %2840, %2843 ], [ %3291, %3290 ]
  %3295 = icmp sgt i64 %3294, -1
  br i1 %3295, label %4362, label %4373
3296:
  %3297 = urem i64 %2841, 60
  %3298 = icmp ne i64 %3297, 0
  %3299 = udiv i64 %2841, 60
  %3300 = zext i1 %3298 to i64
  %3301 = add nuw nsw i64 %3299, %3300
  %3302 = icmp eq i64 %3301, 0
  br i1 %3302, label %3293, label %3303
3303:
  %3304 = add nsw i64 %2202, -1
  br label %2844
3305:
  %3306 = phi i64 [ %3340, %3305 ], [ 0, %2844 ]
  %3307 = phi i64 [ %3309, %3305 ], [ %2852, %2844 ]
  %3308 = phi i64 [ %3310, %3305 ], [ %2847, %2844 ]
  %3309 = add nsw i64 %3307, -1
  %3310 = add i64 %3308, 1
  %3311 = shl i64 %3308, 3
  %3312 = add i64 %3311, %2199
  %3313 = inttoptr i64 %3312 to ptr
  %3314 = load i64, ptr %3313, align 8
  %3315 = and i64 %3314, -2
  %3316 = shl i64 %3308, 2
  %3317 = add i64 %3316, %2198
  %3318 = inttoptr i64 %3317 to ptr
  %3319 = load i32, ptr %3318, align 4
  %3320 = shl i64 %3314, 3
  %3321 = and i64 %3320, 8
  %3322 = sub nsw i64 %3315, %3321
  %3323 = inttoptr i64 %3322 to ptr
  %3324 = load i32, ptr %3323, align 4
  %3325 = icmp ult i32 %3319, %3324
  %3326 = and i64 %3314, 1
  %3327 = select i1 %3325, i64 %3326, i64 0
  %3328 = icmp eq i64 %3315, %2196
  %3329 = add nsw i64 %3311, %2197
  %3330 = inttoptr i64 %3315 to ptr
  %3331 = load i64, ptr %3330, align 8
  %3332 = inttoptr i64 %3329 to ptr
  %3333 = load i64, ptr %3332, align 8
  %3334 = icmp ne i64 %3331, %3333
  %3335 = or i1 %3328, %3334
  %3336 = zext i1 %3335 to i64
  %3337 = or i64 %3327, %3336
  %3338 = sub nsw i64 %3308, %2847
  %3339 = shl nuw i64 %3337, %3338
  %3340 = or i64 %3339, %3306
  %3341 = icmp samesign ugt i64 %3307, 1
  br i1 %3341, label %3305, label %2854
3342:
  br i1 %2842, label %3793, label %3796
3343:
  %3344 = phi i64 [ %2840, %3803 ], [ %3791, %3790 ]
  %3345 = phi i64 [ %3801, %3803 ], [ %3347, %3790 ]
  %3346 = phi i64 [ 0, %3803 ], [ %3348, %3790 ]
  %3347 = add nsw i64 %3345, -1
  %3348 = add i64 %3346, 60
  %3349 = load i64, ptr %40, align 8
  %3350 = tail call i64 @llvm.smin.i64(i64 %3349, i64 %3348)
  %3351 = sub i64 %3350, %3346
  %3352 = icmp slt i64 %3351, 1
  br i1 %3352, label %3790, label %3805
3353:
  %3354 = icmp eq i64 %3843, 0
  br i1 %3354, label %3790, label %3355
3355:
  %3356 = phi i64 [ %3788, %3787 ], [ %3344, %3353 ]
  %3357 = phi i64 [ %3361, %3787 ], [ %3843, %3353 ]
  %3358 = tail call i64 @llvm.cttz.i64(i64 %3357, i1 true)
  %3359 = add nsw i64 %3358, %3346
  %3360 = add nsw i64 %3357, -1
  %3361 = and i64 %3360, %3357
  %3362 = icmp slt i64 %3356, 0
  br i1 %3362, label %3367, label %3363
3363:
  %3364 = shl i64 %3359, 2
  %3365 = add i64 %3364, %2198
  %3366 = inttoptr i64 %3365 to ptr
  br label %3381
3367:
  %3368 = atomicrmw add ptr %9, i64 1 acq_rel, align 8
  %3369 = shl i64 %3368, %2201
  %3370 = load i64, ptr %61, align 8
  %3371 = load i64, ptr %59, align 8
  %3372 = ashr i64 %3369, %3371
  %3373 = shl nsw i64 %3372, 6
  %3374 = add nsw i64 %3373, %3370
  %3375 = shl i64 %3359, 2
  %3376 = add i64 %3375, %2198
  %3377 = inttoptr i64 %3376 to ptr
  %3378 = load i32, ptr %3377, align 4
  %3379 = zext i32 %3378 to i64
  %3380 = inttoptr i64 %3374 to ptr
  store i64 %3379, ptr %3380, align 8
  br label %3381
3381:
  %3382 = phi ptr [ %3366, %3363 ], [ %3377, %3367 ]
  %3383 = phi i64 [ %3356, %3363 ], [ %3369, %3367 ]
  %3384 = load i64, ptr %44, align 8
  %3385 = shl i64 %3359, 3
  %3386 = add i64 %3384, %3385
  %3387 = inttoptr i64 %3386 to ptr
  %3388 = load i64, ptr %3387, align 8
  %3389 = and i64 %3388, -4294967296
  %3390 = mul nsw i64 %3383, 24
  %3391 = add nsw i64 %3390, %2200
  %3392 = load i64, ptr %51, align 8
  %3393 = add i64 %3392, %3385
  %3394 = inttoptr i64 %3393 to ptr
  %3395 = load i64, ptr %3394, align 8
  %3396 = add nsw i64 %3391, 384
  %3397 = inttoptr i64 %3396 to ptr
  tail call void @llvm.prefetch.p0(ptr %3397, i32 0, i32 3, i32 1)
  %3398 = load i64, ptr %47, align 8
  %3399 = sub nsw i64 %3395, %3398
  %3400 = shl i64 %3399, 29
  %3401 = and i64 %3400, -4294967296
  %3402 = load i32, ptr %3382, align 4
  %3403 = zext i32 %3402 to i64
  %3404 = or disjoint i64 %3401, %3403
  %3405 = inttoptr i64 %3391 to ptr
  store i64 %3404, ptr %3405, align 8
  %3406 = shl nsw i64 %3359, 4
  %3407 = add nsw i64 %3406, %2197
  %3408 = add nsw i64 %3391, 8
  %3409 = inttoptr i64 %3407 to ptr
  %3410 = load <2 x i64>, ptr %3409, align 8
  %3411 = inttoptr i64 %3408 to ptr
  store <2 x i64> %3410, ptr %3411, align 8
  %3412 = add nsw i64 %3383, 4026531841
  %3413 = or i64 %3389, %3412
  %3414 = inttoptr i64 %3395 to ptr
  %3415 = load atomic i64, ptr %3414 acquire, align 8
  %3416 = icmp eq i64 %3415, 0
  br i1 %3416, label %3417, label %3420
3417:
  %3418 = cmpxchg ptr %3414, i64 0, i64 %3413 acq_rel acquire, align 8
  %3419 = extractvalue { i64, i1 } %3418, 1
  br i1 %3419, label %3775, label %3420
3420:
  %3421 = add i64 %3391, 4
  %3422 = inttoptr i64 %3421 to ptr
  br label %3423
3423:
  %3424 = phi i64 [ %3395, %3420 ], [ %3749, %3748 ]
  %3425 = inttoptr i64 %3424 to ptr
  %3426 = load atomic i64, ptr %3425 acquire, align 8
  %3427 = load i64, ptr %47, align 8
  %3428 = sub nsw i64 %3424, %3427
  %3429 = lshr i64 %3428, 3
  %3430 = trunc i64 %3429 to i32
  store i32 %3430, ptr %3422, align 4
  %3431 = icmp eq i64 %3426, 0
  br i1 %3431, label %3432, label %3451
3432:
  %3433 = phi i64 [ %3424, %3423 ], [ %3767, %3759 ]
  %3434 = phi ptr [ %3425, %3423 ], [ %3768, %3759 ]
  %3435 = cmpxchg ptr %3434, i64 0, i64 %3413 acq_rel acquire, align 8
  %3436 = extractvalue { i64, i1 } %3435, 1
  br i1 %3436, label %3437, label %3748
3437:
  %3438 = load i64, ptr %47, align 8
  %3439 = load i64, ptr %48, align 8
  %3440 = sub nsw i64 64, %3439
  %3441 = lshr i64 %3413, %3440
  %3442 = shl i64 %3441, 6
  %3443 = add i64 %3438, %3442
  %3444 = sub i64 %3433, %3443
  %3445 = shl i64 64, %3439
  %3446 = add nsw i64 %3445, -1
  %3447 = and i64 %3444, %3446
  %3448 = ashr i64 %3447, 6
  %3449 = load i64, ptr %62, align 8
  %3450 = tail call i64 @llvm.smax.i64(i64 %3448, i64 %3449)
  store i64 %3450, ptr %62, align 8
  br label %3775
3451:
  %3452 = phi i64 [ %3769, %3759 ], [ %3426, %3423 ]
  %3453 = phi ptr [ %3768, %3759 ], [ %3425, %3423 ]
  %3454 = phi i64 [ %3767, %3759 ], [ %3424, %3423 ]
  %3455 = and i64 %3452, 4294967295
  %3456 = xor i64 %3452, %3413
  %3457 = icmp ult i64 %3456, 4294967296
  br i1 %3457, label %3458, label %3759
3458:
  %3459 = load i64, ptr %55, align 8
  %3460 = load i64, ptr %1, align 8
  %3461 = shl i64 %3460, 3
  %3462 = add i64 %3461, 8
  %3463 = add nsw i64 %3455, -4026531841
  %3464 = mul nsw i64 %3462, %3463
  %3465 = add nsw i64 %3464, %3459
  %3466 = icmp samesign ult i64 %3455, 4026531841
  br i1 %3466, label %3467, label %3637
3467:
  %3468 = add nsw i64 %3455, -1
  %3469 = load i64, ptr %52, align 8
  %3470 = icmp sgt i64 %3455, %3469
  br i1 %3470, label %3471, label %3576
3471:
  %3472 = load i64, ptr %29, align 8
  %3473 = mul nsw i64 %3461, %3468
  %3474 = add nsw i64 %3472, %3473
  %3475 = load i64, ptr %41, align 8
  %3476 = icmp sgt i64 %3475, 3
  br i1 %3476, label %3477, label %3548
3477:
  %3478 = tail call i64 @llvm.usub.sat.i64(i64 %3475, i64 12)
  %3479 = icmp samesign ult i64 %3475, 13
  br i1 %3479, label %3513, label %3480
3480:
  %3481 = phi i64 [ %3510, %3480 ], [ 0, %3477 ]
  %3482 = phi i64 [ %3511, %3480 ], [ 0, %3477 ]
  %3483 = shl nsw i64 %3482, 3
  %3484 = add nsw i64 %3483, %3474
  %3485 = add nsw i64 %3483, %3408
  %3486 = inttoptr i64 %3484 to ptr
  %3487 = load <4 x i64>, ptr %3486, align 8
  %3488 = add i64 %3484, 32
  %3489 = inttoptr i64 %3488 to ptr
  %3490 = load <4 x i64>, ptr %3489, align 8
  %3491 = add i64 %3484, 64
  %3492 = inttoptr i64 %3491 to ptr
  %3493 = load <4 x i64>, ptr %3492, align 8
  %3494 = inttoptr i64 %3485 to ptr
  %3495 = load <4 x i64>, ptr %3494, align 8
  %3496 = add i64 %3485, 32
  %3497 = inttoptr i64 %3496 to ptr
  %3498 = load <4 x i64>, ptr %3497, align 8
  %3499 = add i64 %3485, 64
  %3500 = inttoptr i64 %3499 to ptr
  %3501 = load <4 x i64>, ptr %3500, align 8
  %3502 = icmp ne <4 x i64> %3487, %3495
  %3503 = icmp ne <4 x i64> %3490, %3498
  %3504 = or <4 x i1> %3502, %3503
  %3505 = icmp ne <4 x i64> %3493, %3501
  %3506 = or <4 x i1> %3504, %3505
  %3507 = bitcast <4 x i1> %3506 to i4
  %3508 = icmp ne i4 %3507, 0
  %3509 = zext i1 %3508 to i64
  %3510 = or i64 %3481, %3509
  %3511 = add nuw nsw i64 %3482, 12
  %3512 = icmp slt i64 %3511, %3478
  br i1 %3512, label %3480, label %3513
3513:
  %3514 = phi i64 [ 0, %3477 ], [ %3510, %3480 ]
  %3515 = shl nsw i64 %3478, 3
  %3516 = add nsw i64 %3515, %3474
  %3517 = add nsw i64 %3515, %3408
  %3518 = sub nsw i64 %3475, %3478
  %3519 = add nsw i64 %3518, -4
  %3520 = inttoptr i64 %3516 to ptr
  %3521 = load <4 x i64>, ptr %3520, align 8
  %3522 = shl i64 %3519, 2
  %3523 = and i64 %3522, -8
  %3524 = add i64 %3523, %3516
  %3525 = inttoptr i64 %3524 to ptr
  %3526 = load <4 x i64>, ptr %3525, align 8
  %3527 = shl i64 %3519, 3
  %3528 = add i64 %3527, %3516
  %3529 = inttoptr i64 %3528 to ptr
  %3530 = load <4 x i64>, ptr %3529, align 8
  %3531 = inttoptr i64 %3517 to ptr
  %3532 = load <4 x i64>, ptr %3531, align 8
  %3533 = add i64 %3523, %3517
  %3534 = inttoptr i64 %3533 to ptr
  %3535 = load <4 x i64>, ptr %3534, align 8
  %3536 = add i64 %3527, %3517
  %3537 = inttoptr i64 %3536 to ptr
  %3538 = load <4 x i64>, ptr %3537, align 8
  %3539 = icmp ne <4 x i64> %3521, %3532
  %3540 = icmp ne <4 x i64> %3526, %3535
  %3541 = or <4 x i1> %3539, %3540
  %3542 = icmp ne <4 x i64> %3530, %3538
  %3543 = or <4 x i1> %3541, %3542
  %3544 = bitcast <4 x i1> %3543 to i4
  %3545 = icmp ne i4 %3544, 0
  %3546 = zext i1 %3545 to i64
  %3547 = or i64 %3514, %3546
  br label %3573
3548:
  %3549 = and i64 %3475, 2
  %3550 = icmp eq i64 %3549, 0
  br i1 %3550, label %3558, label %3551
3551:
  %3552 = inttoptr i64 %3474 to ptr
  %3553 = load <2 x i64>, ptr %3552, align 8
  %3554 = load <2 x i64>, ptr %3411, align 8
  %3555 = icmp ne <2 x i64> %3553, %3554
  %3556 = bitcast <2 x i1> %3555 to i2
  %3557 = zext i2 %3556 to i64
  br label %3558
3558:
  %3559 = phi i64 [ %3557, %3551 ], [ 0, %3548 ]
  %3560 = phi i64 [ 16, %3551 ], [ 0, %3548 ]
  %3561 = and i64 %3475, 1
  %3562 = icmp eq i64 %3561, 0
  br i1 %3562, label %3573, label %3563
3563:
  %3564 = add i64 %3560, %3474
  %3565 = inttoptr i64 %3564 to ptr
  %3566 = load i64, ptr %3565, align 8
  %3567 = add i64 %3560, %3408
  %3568 = inttoptr i64 %3567 to ptr
  %3569 = load i64, ptr %3568, align 8
  %3570 = icmp ne i64 %3566, %3569
  %3571 = zext i1 %3570 to i64
  %3572 = or i64 %3559, %3571
  br label %3573
3573:
  %3574 = phi i64 [ %3547, %3513 ], [ %3572, %3563 ], [ %3559, %3558 ]
  %3575 = icmp eq i64 %3574, 0
  br i1 %3575, label %3787, label %3759
3576:
  %3577 = load i64, ptr %57, align 8
  %3578 = add nsw i64 %3577, 1
  store i64 %3578, ptr %57, align 8
  %3579 = load i64, ptr %56, align 8
  %3580 = load i64, ptr %41, align 8
  %3581 = inttoptr i64 %3579 to ptr
  %3582 = load i64, ptr %3581, align 8
  %3583 = ashr i64 %3468, %3582
  %3584 = shl nsw i64 %3583, 3
  %3585 = add i64 %3579, 16
  %3586 = add i64 %3585, %3584
  %3587 = inttoptr i64 %3586 to ptr
  %3588 = load i64, ptr %3587, align 8
  %3589 = add i64 %3588, 8
  %3590 = inttoptr i64 %3589 to ptr
  %3591 = load i64, ptr %3590, align 8
  %3592 = add nsw i64 %3591, %3588
  %3593 = shl nsw i64 -1, %3582
  %3594 = xor i64 %3593, -1
  %3595 = and i64 %3468, %3594
  %3596 = inttoptr i64 %3588 to ptr
  %3597 = load i64, ptr %3596, align 8
  %3598 = mul nsw i64 %3597, %3595
  %3599 = add nsw i64 %3592, %3598
  %3600 = icmp slt i64 %3580, 1
  br i1 %3600, label %3787, label %3601
3601:
  %3602 = add i64 %3588, 16
  br label %3603
3603:
  %3604 = phi i64 [ 0, %3601 ], [ %3633, %3603 ]
  %3605 = phi i64 [ 0, %3601 ], [ %3606, %3603 ]
  %3606 = add nuw nsw i64 %3605, 1
  %3607 = shl i64 %3605, 3
  %3608 = add i64 %3602, %3607
  %3609 = inttoptr i64 %3608 to ptr
  %3610 = load i64, ptr %3609, align 8
  %3611 = and i64 %3610, 15
  %3612 = lshr i64 %3610, 4
  %3613 = lshr i64 %3610, 7
  %3614 = and i64 %3613, 33554431
  %3615 = add nsw i64 %3599, %3614
  %3616 = inttoptr i64 %3615 to ptr
  %3617 = load i64, ptr %3616, align 1
  %3618 = and i64 %3612, 7
  %3619 = ashr i64 %3617, %3618
  %3620 = shl nsw i64 -1, %3611
  %3621 = xor i64 %3620, -1
  %3622 = and i64 %3619, %3621
  %3623 = ashr i64 %3610, 32
  %3624 = add nsw i64 %3622, %3623
  %3625 = shl nsw i64 %3624, 3
  %3626 = add i64 %3625, %3588
  %3627 = inttoptr i64 %3626 to ptr
  %3628 = load i64, ptr %3627, align 8
  %3629 = add i64 %3607, %3408
  %3630 = inttoptr i64 %3629 to ptr
  %3631 = load i64, ptr %3630, align 8
  %3632 = xor i64 %3631, %3628
  %3633 = or i64 %3632, %3604
  %3634 = icmp eq i64 %3606, %3580
  br i1 %3634, label %3635, label %3603
3635:
  %3636 = icmp eq i64 %3633, 0
  br i1 %3636, label %3787, label %3759
3637:
  %3638 = add nsw i64 %3465, 8
  %3639 = load i64, ptr %41, align 8
  %3640 = icmp sgt i64 %3639, 3
  br i1 %3640, label %3641, label %3712
3641:
  %3642 = tail call i64 @llvm.usub.sat.i64(i64 %3639, i64 12)
  %3643 = icmp samesign ult i64 %3639, 13
  br i1 %3643, label %3677, label %3644
3644:
  %3645 = phi i64 [ %3675, %3644 ], [ 0, %3641 ]
  %3646 = phi i64 [ %3674, %3644 ], [ 0, %3641 ]
  %3647 = shl nsw i64 %3645, 3
  %3648 = add nsw i64 %3647, %3638
  %3649 = add nsw i64 %3647, %3408
  %3650 = inttoptr i64 %3648 to ptr
  %3651 = load <4 x i64>, ptr %3650, align 8
  %3652 = add i64 %3648, 32
  %3653 = inttoptr i64 %3652 to ptr
  %3654 = load <4 x i64>, ptr %3653, align 8
  %3655 = add i64 %3648, 64
  %3656 = inttoptr i64 %3655 to ptr
  %3657 = load <4 x i64>, ptr %3656, align 8
  %3658 = inttoptr i64 %3649 to ptr
  %3659 = load <4 x i64>, ptr %3658, align 8
  %3660 = add i64 %3649, 32
  %3661 = inttoptr i64 %3660 to ptr
  %3662 = load <4 x i64>, ptr %3661, align 8
  %3663 = add i64 %3649, 64
  %3664 = inttoptr i64 %3663 to ptr
  %3665 = load <4 x i64>, ptr %3664, align 8
  %3666 = icmp ne <4 x i64> %3651, %3659
  %3667 = icmp ne <4 x i64> %3654, %3662
  %3668 = or <4 x i1> %3666, %3667
  %3669 = icmp ne <4 x i64> %3657, %3665
  %3670 = or <4 x i1> %3668, %3669
  %3671 = bitcast <4 x i1> %3670 to i4
  %3672 = icmp ne i4 %3671, 0
  %3673 = zext i1 %3672 to i64
  %3674 = or i64 %3646, %3673
  %3675 = add nuw nsw i64 %3645, 12
  %3676 = icmp slt i64 %3675, %3642
  br i1 %3676, label %3644, label %3677
3677:
  %3678 = phi i64 [ 0, %3641 ], [ %3674, %3644 ]
  %3679 = shl nsw i64 %3642, 3
  %3680 = add nsw i64 %3679, %3638
  %3681 = add nsw i64 %3679, %3408
  %3682 = sub nsw i64 %3639, %3642
  %3683 = add nsw i64 %3682, -4
  %3684 = inttoptr i64 %3680 to ptr
  %3685 = load <4 x i64>, ptr %3684, align 8
  %3686 = shl i64 %3683, 2
  %3687 = and i64 %3686, -8
  %3688 = add i64 %3687, %3680
  %3689 = inttoptr i64 %3688 to ptr
  %3690 = load <4 x i64>, ptr %3689, align 8
  %3691 = shl i64 %3683, 3
  %3692 = add i64 %3691, %3680
  %3693 = inttoptr i64 %3692 to ptr
  %3694 = load <4 x i64>, ptr %3693, align 8
  %3695 = inttoptr i64 %3681 to ptr
  %3696 = load <4 x i64>, ptr %3695, align 8
  %3697 = add i64 %3687, %3681
  %3698 = inttoptr i64 %3697 to ptr
  %3699 = load <4 x i64>, ptr %3698, align 8
  %3700 = add i64 %3691, %3681
  %3701 = inttoptr i64 %3700 to ptr
  %3702 = load <4 x i64>, ptr %3701, align 8
  %3703 = icmp ne <4 x i64> %3685, %3696
  %3704 = icmp ne <4 x i64> %3690, %3699
  %3705 = or <4 x i1> %3703, %3704
  %3706 = icmp ne <4 x i64> %3694, %3702
  %3707 = or <4 x i1> %3705, %3706
  %3708 = bitcast <4 x i1> %3707 to i4
  %3709 = icmp ne i4 %3708, 0
  %3710 = zext i1 %3709 to i64
  %3711 = or i64 %3678, %3710
  br label %3737
3712:
  %3713 = and i64 %3639, 2
  %3714 = icmp eq i64 %3713, 0
  br i1 %3714, label %3722, label %3715
3715:
  %3716 = inttoptr i64 %3638 to ptr
  %3717 = load <2 x i64>, ptr %3716, align 8
  %3718 = load <2 x i64>, ptr %3411, align 8
  %3719 = icmp ne <2 x i64> %3717, %3718
  %3720 = bitcast <2 x i1> %3719 to i2
  %3721 = zext i2 %3720 to i64
  br label %3722
3722:
  %3723 = phi i64 [ 16, %3715 ], [ 0, %3712 ]
  %3724 = phi i64 [ %3721, %3715 ], [ 0, %3712 ]
  %3725 = and i64 %3639, 1
  %3726 = icmp eq i64 %3725, 0
  br i1 %3726, label %3737, label %3727
3727:
  %3728 = add i64 %3723, %3638
  %3729 = inttoptr i64 %3728 to ptr
  %3730 = load i64, ptr %3729, align 8
  %3731 = add i64 %3723, %3408
  %3732 = inttoptr i64 %3731 to ptr
  %3733 = load i64, ptr %3732, align 8
  %3734 = icmp ne i64 %3730, %3733
  %3735 = zext i1 %3734 to i64
  %3736 = or i64 %3724, %3735
  br label %3737
3737:
  %3738 = phi i64 [ %3711, %3677 ], [ %3736, %3727 ], [ %3724, %3722 ]
  %3739 = icmp eq i64 %3738, 0
  br i1 %3739, label %3740, label %3759
3740:
  %3741 = inttoptr i64 %3465 to ptr
  %3742 = load i32, ptr %3741, align 4
  %3743 = load i32, ptr %3405, align 4
  %3744 = icmp ugt i32 %3742, %3743
  br i1 %3744, label %3745, label %3787
3745:
  %3746 = cmpxchg ptr %3453, i64 %3452, i64 %3413 acq_rel acquire, align 8
  %3747 = extractvalue { i64, i1 } %3746, 1
  br i1 %3747, label %3750, label %3748
3748:
  %3749 = phi i64 [ %3454, %3745 ], [ %3433, %3432 ]
  br label %3423
3750:
  store i32 -1, ptr %3741, align 4
  %3751 = load i64, ptr %61, align 8
  %3752 = load i64, ptr %59, align 8
  %3753 = lshr i64 %3463, %3752
  %3754 = shl nuw nsw i64 %3753, 6
  %3755 = add i64 %3751, 16
  %3756 = add i64 %3755, %3754
  %3757 = inttoptr i64 %3756 to ptr
  %3758 = atomicrmw add ptr %3757, i64 1 acq_rel, align 8
  br label %3775
3759:
  %3760 = load i64, ptr %47, align 8
  %3761 = add nsw i64 %3454, 8
  %3762 = sub i64 %3761, %3760
  %3763 = load i64, ptr %48, align 8
  %3764 = shl i64 64, %3763
  %3765 = add nsw i64 %3764, -1
  %3766 = and i64 %3765, %3762
  %3767 = add nsw i64 %3766, %3760
  %3768 = inttoptr i64 %3767 to ptr
  %3769 = load atomic i64, ptr %3768 acquire, align 8
  %3770 = load i64, ptr %47, align 8
  %3771 = sub nsw i64 %3767, %3770
  %3772 = lshr i64 %3771, 3
  %3773 = trunc i64 %3772 to i32
  store i32 %3773, ptr %3422, align 4
  %3774 = icmp eq i64 %3769, 0
  br i1 %3774, label %3432, label %3451
3775:
  %3776 = add nsw i64 %3383, 1
  %3777 = and i64 %3776, %3804
  %3778 = icmp eq i64 %3777, 0
  br i1 %3778, label %3779, label %3787
3779:
  %3780 = load i64, ptr %61, align 8
  %3781 = load i64, ptr %59, align 8
  %3782 = ashr i64 %3383, %3781
  %3783 = shl nsw i64 %3782, 6
  %3784 = add i64 %3780, 8
  %3785 = add i64 %3784, %3783
  %3786 = inttoptr i64 %3785 to ptr
  store i64 %2202, ptr %3786, align 8
  br label %3787
3787:
  %3788 = phi i64 [ -1, %3779 ], [ %3776, %3775 ], [ %3383, %3635 ], [ %3383, %3573 ], [ %3383, %3576 ], [ %3383, %3740 ]
  %3789 = icmp eq i64 %3361, 0
  br i1 %3789, label %3790, label %3355
3790:
  %3791 = phi i64 [ %3344, %3353 ], [ %3344, %3343 ], [ %3788, %3787 ]
  %3792 = icmp sgt i64 %3345, 1
  br i1 %3792, label %3343, label %3793
3793:
  %3794 = phi i64 [ %2840, %3796 ], [ %2840, %3342 ], [ %3791, %3790 ]
  %3795 = icmp sgt i64 %3794, -1
  br i1 %3795, label %4362, label %4373
3796:
  %3797 = urem i64 %2841, 60
  %3798 = icmp ne i64 %3797, 0
  %3799 = udiv i64 %2841, 60
  %3800 = zext i1 %3798 to i64
  %3801 = add nuw nsw i64 %3799, %3800
  %3802 = icmp eq i64 %3801, 0
  br i1 %3802, label %3793, label %3803
3803:
  %3804 = add nsw i64 %2202, -1
  br label %3343
3805:
  %3806 = phi i64 [ %3843, %3805 ], [ 0, %3343 ]
  %3807 = phi i64 [ %3809, %3805 ], [ %3351, %3343 ]
  %3808 = phi i64 [ %3810, %3805 ], [ %3346, %3343 ]
  %3809 = add nsw i64 %3807, -1
  %3810 = add i64 %3808, 1
  %3811 = shl i64 %3808, 3
  %3812 = add i64 %3811, %2199
  %3813 = inttoptr i64 %3812 to ptr
  %3814 = load i64, ptr %3813, align 8
  %3815 = and i64 %3814, -2
  %3816 = shl i64 %3808, 2
  %3817 = add i64 %3816, %2198
  %3818 = inttoptr i64 %3817 to ptr
  %3819 = load i32, ptr %3818, align 4
  %3820 = shl i64 %3814, 3
  %3821 = and i64 %3820, 8
  %3822 = sub nsw i64 %3815, %3821
  %3823 = inttoptr i64 %3822 to ptr
  %3824 = load i32, ptr %3823, align 4
  %3825 = icmp ult i32 %3819, %3824
  %3826 = and i64 %3814, 1
  %3827 = select i1 %3825, i64 %3826, i64 0
  %3828 = icmp eq i64 %3815, %2196
  %3829 = shl nsw i64 %3808, 4
  %3830 = add nsw i64 %3829, %2197
  %3831 = inttoptr i64 %3815 to ptr
  %3832 = load <2 x i64>, ptr %3831, align 8
  %3833 = inttoptr i64 %3830 to ptr
  %3834 = load <2 x i64>, ptr %3833, align 8
  %3835 = icmp ne <2 x i64> %3832, %3834
  %3836 = bitcast <2 x i1> %3835 to i2
  %3837 = icmp ne i2 %3836, 0
  %3838 = or i1 %3828, %3837
  %3839 = zext i1 %3838 to i64
  %3840 = or i64 %3827, %3839
  %3841 = sub nsw i64 %3808, %3346
  %3842 = shl nuw i64 %3840, %3841
  %3843 = or i64 %3842, %3806
  %3844 = icmp samesign ugt i64 %3807, 1
  br i1 %3844, label %3805, label %3353
3845:
  br i1 %2842, label %4301, label %4304
3846:
  %3847 = phi i64 [ %2840, %4311 ], [ %4299, %4298 ]
  %3848 = phi i64 [ %4309, %4311 ], [ %3850, %4298 ]
  %3849 = phi i64 [ 0, %4311 ], [ %3851, %4298 ]
  %3850 = add nsw i64 %3848, -1
  %3851 = add i64 %3849, 60
  %3852 = load i64, ptr %40, align 8
  %3853 = tail call i64 @llvm.smin.i64(i64 %3852, i64 %3851)
  %3854 = sub i64 %3853, %3849
  %3855 = icmp slt i64 %3854, 1
  br i1 %3855, label %4298, label %4313
3856:
  %3857 = icmp eq i64 %4360, 0
  br i1 %3857, label %4298, label %3858
3858:
  %3859 = phi i64 [ %3864, %4295 ], [ %4360, %3856 ]
  %3860 = phi i64 [ %4296, %4295 ], [ %3847, %3856 ]
  %3861 = tail call i64 @llvm.cttz.i64(i64 %3859, i1 true)
  %3862 = add nsw i64 %3861, %3849
  %3863 = add nsw i64 %3859, -1
  %3864 = and i64 %3863, %3859
  %3865 = icmp slt i64 %3860, 0
  br i1 %3865, label %3870, label %3866
3866:
  %3867 = shl i64 %3862, 2
  %3868 = add i64 %3867, %2198
  %3869 = inttoptr i64 %3868 to ptr
  br label %3884
3870:
  %3871 = atomicrmw add ptr %9, i64 1 acq_rel, align 8
  %3872 = shl i64 %3871, %2201
  %3873 = load i64, ptr %61, align 8
  %3874 = load i64, ptr %59, align 8
  %3875 = ashr i64 %3872, %3874
  %3876 = shl nsw i64 %3875, 6
  %3877 = add nsw i64 %3876, %3873
  %3878 = shl i64 %3862, 2
  %3879 = add i64 %3878, %2198
  %3880 = inttoptr i64 %3879 to ptr
  %3881 = load i32, ptr %3880, align 4
  %3882 = zext i32 %3881 to i64
  %3883 = inttoptr i64 %3877 to ptr
  store i64 %3882, ptr %3883, align 8
  br label %3884
3884:
  %3885 = phi ptr [ %3869, %3866 ], [ %3880, %3870 ]
  %3886 = phi i64 [ %3860, %3866 ], [ %3872, %3870 ]
  %3887 = load i64, ptr %44, align 8
  %3888 = shl i64 %3862, 3
  %3889 = add i64 %3887, %3888
  %3890 = inttoptr i64 %3889 to ptr
  %3891 = load i64, ptr %3890, align 8
  %3892 = and i64 %3891, -4294967296
  %3893 = shl nsw i64 %3886, 5
  %3894 = add nsw i64 %3893, %2200
  %3895 = load i64, ptr %51, align 8
  %3896 = add i64 %3895, %3888
  %3897 = inttoptr i64 %3896 to ptr
  %3898 = load i64, ptr %3897, align 8
  %3899 = add nsw i64 %3894, 512
  %3900 = inttoptr i64 %3899 to ptr
  tail call void @llvm.prefetch.p0(ptr %3900, i32 0, i32 3, i32 1)
  %3901 = load i64, ptr %47, align 8
  %3902 = sub nsw i64 %3898, %3901
  %3903 = shl i64 %3902, 29
  %3904 = and i64 %3903, -4294967296
  %3905 = load i32, ptr %3885, align 4
  %3906 = zext i32 %3905 to i64
  %3907 = or disjoint i64 %3904, %3906
  %3908 = inttoptr i64 %3894 to ptr
  store i64 %3907, ptr %3908, align 8
  %3909 = mul nsw i64 %3862, 24
  %3910 = add nsw i64 %3909, %2197
  %3911 = add nsw i64 %3894, 8
  %3912 = inttoptr i64 %3910 to ptr
  %3913 = load <2 x i64>, ptr %3912, align 8
  %3914 = inttoptr i64 %3911 to ptr
  store <2 x i64> %3913, ptr %3914, align 8
  %3915 = add i64 %3910, 16
  %3916 = inttoptr i64 %3915 to ptr
  %3917 = load i64, ptr %3916, align 8
  %3918 = add i64 %3894, 24
  %3919 = inttoptr i64 %3918 to ptr
  store i64 %3917, ptr %3919, align 8
  %3920 = add nsw i64 %3886, 4026531841
  %3921 = or i64 %3892, %3920
  %3922 = inttoptr i64 %3898 to ptr
  %3923 = load atomic i64, ptr %3922 acquire, align 8
  %3924 = icmp eq i64 %3923, 0
  br i1 %3924, label %3925, label %3928
3925:
  %3926 = cmpxchg ptr %3922, i64 0, i64 %3921 acq_rel acquire, align 8
  %3927 = extractvalue { i64, i1 } %3926, 1
  br i1 %3927, label %4283, label %3928
3928:
  %3929 = add i64 %3894, 4
  %3930 = inttoptr i64 %3929 to ptr
  br label %3931
3931:
  %3932 = phi i64 [ %3898, %3928 ], [ %4257, %4256 ]
  %3933 = inttoptr i64 %3932 to ptr
  %3934 = load atomic i64, ptr %3933 acquire, align 8
  %3935 = load i64, ptr %47, align 8
  %3936 = sub nsw i64 %3932, %3935
  %3937 = lshr i64 %3936, 3
  %3938 = trunc i64 %3937 to i32
  store i32 %3938, ptr %3930, align 4
  %3939 = icmp eq i64 %3934, 0
  br i1 %3939, label %3940, label %3959
3940:
  %3941 = phi i64 [ %3932, %3931 ], [ %4275, %4267 ]
  %3942 = phi ptr [ %3933, %3931 ], [ %4276, %4267 ]
  %3943 = cmpxchg ptr %3942, i64 0, i64 %3921 acq_rel acquire, align 8
  %3944 = extractvalue { i64, i1 } %3943, 1
  br i1 %3944, label %3945, label %4256
3945:
  %3946 = load i64, ptr %47, align 8
  %3947 = load i64, ptr %48, align 8
  %3948 = sub nsw i64 64, %3947
  %3949 = lshr i64 %3921, %3948
  %3950 = shl i64 %3949, 6
  %3951 = add i64 %3946, %3950
  %3952 = sub i64 %3941, %3951
  %3953 = shl i64 64, %3947
  %3954 = add nsw i64 %3953, -1
  %3955 = and i64 %3952, %3954
  %3956 = ashr i64 %3955, 6
  %3957 = load i64, ptr %62, align 8
  %3958 = tail call i64 @llvm.smax.i64(i64 %3956, i64 %3957)
  store i64 %3958, ptr %62, align 8
  br label %4283
3959:
  %3960 = phi i64 [ %4277, %4267 ], [ %3934, %3931 ]
  %3961 = phi ptr [ %4276, %4267 ], [ %3933, %3931 ]
  %3962 = phi i64 [ %4275, %4267 ], [ %3932, %3931 ]
  %3963 = and i64 %3960, 4294967295
  %3964 = xor i64 %3960, %3921
  %3965 = icmp ult i64 %3964, 4294967296
  br i1 %3965, label %3966, label %4267
3966:
  %3967 = load i64, ptr %55, align 8
  %3968 = load i64, ptr %1, align 8
  %3969 = shl i64 %3968, 3
  %3970 = add i64 %3969, 8
  %3971 = add nsw i64 %3963, -4026531841
  %3972 = mul nsw i64 %3970, %3971
  %3973 = add nsw i64 %3972, %3967
  %3974 = icmp samesign ult i64 %3963, 4026531841
  br i1 %3974, label %3975, label %4145
3975:
  %3976 = add nsw i64 %3963, -1
  %3977 = load i64, ptr %52, align 8
  %3978 = icmp sgt i64 %3963, %3977
  br i1 %3978, label %3979, label %4084
3979:
  %3980 = load i64, ptr %29, align 8
  %3981 = mul nsw i64 %3969, %3976
  %3982 = add nsw i64 %3980, %3981
  %3983 = load i64, ptr %41, align 8
  %3984 = icmp sgt i64 %3983, 3
  br i1 %3984, label %3985, label %4056
3985:
  %3986 = tail call i64 @llvm.usub.sat.i64(i64 %3983, i64 12)
  %3987 = icmp samesign ult i64 %3983, 13
  br i1 %3987, label %4021, label %3988
3988:
  %3989 = phi i64 [ %4019, %3988 ], [ 0, %3985 ]
  %3990 = phi i64 [ %4018, %3988 ], [ 0, %3985 ]
  %3991 = shl nsw i64 %3989, 3
  %3992 = add nsw i64 %3991, %3982
  %3993 = add nsw i64 %3991, %3911
  %3994 = inttoptr i64 %3992 to ptr
  %3995 = load <4 x i64>, ptr %3994, align 8
  %3996 = add i64 %3992, 32
  %3997 = inttoptr i64 %3996 to ptr
  %3998 = load <4 x i64>, ptr %3997, align 8
  %3999 = add i64 %3992, 64
  %4000 = inttoptr i64 %3999 to ptr
  %4001 = load <4 x i64>, ptr %4000, align 8
  %4002 = inttoptr i64 %3993 to ptr
  %4003 = load <4 x i64>, ptr %4002, align 8
  %4004 = add i64 %3993, 32
  %4005 = inttoptr i64 %4004 to ptr
  %4006 = load <4 x i64>, ptr %4005, align 8
  %4007 = add i64 %3993, 64
  %4008 = inttoptr i64 %4007 to ptr
  %4009 = load <4 x i64>, ptr %4008, align 8
  %4010 = icmp ne <4 x i64> %3995, %4003
  %4011 = icmp ne <4 x i64> %3998, %4006
  %4012 = or <4 x i1> %4010, %4011
  %4013 = icmp ne <4 x i64> %4001, %4009
  %4014 = or <4 x i1> %4012, %4013
  %4015 = bitcast <4 x i1> %4014 to i4
  %4016 = icmp ne i4 %4015, 0
  %4017 = zext i1 %4016 to i64
  %4018 = or i64 %3990, %4017
  %4019 = add nuw nsw i64 %3989, 12
  %4020 = icmp slt i64 %4019, %3986
  br i1 %4020, label %3988, label %4021
4021:
  %4022 = phi i64 [ 0, %3985 ], [ %4018, %3988 ]
  %4023 = shl nsw i64 %3986, 3
  %4024 = add nsw i64 %4023, %3982
  %4025 = add nsw i64 %4023, %3911
  %4026 = sub nsw i64 %3983, %3986
  %4027 = add nsw i64 %4026, -4
  %4028 = inttoptr i64 %4024 to ptr
  %4029 = load <4 x i64>, ptr %4028, align 8
  %4030 = shl i64 %4027, 2
  %4031 = and i64 %4030, -8
  %4032 = add i64 %4031, %4024
  %4033 = inttoptr i64 %4032 to ptr
  %4034 = load <4 x i64>, ptr %4033, align 8
  %4035 = shl i64 %4027, 3
  %4036 = add i64 %4035, %4024
  %4037 = inttoptr i64 %4036 to ptr
  %4038 = load <4 x i64>, ptr %4037, align 8
  %4039 = inttoptr i64 %4025 to ptr
  %4040 = load <4 x i64>, ptr %4039, align 8
  %4041 = add i64 %4031, %4025
  %4042 = inttoptr i64 %4041 to ptr
  %4043 = load <4 x i64>, ptr %4042, align 8
  %4044 = add i64 %4035, %4025
  %4045 = inttoptr i64 %4044 to ptr
  %4046 = load <4 x i64>, ptr %4045, align 8
  %4047 = icmp ne <4 x i64> %4029, %4040
  %4048 = icmp ne <4 x i64> %4034, %4043
  %4049 = or <4 x i1> %4047, %4048
  %4050 = icmp ne <4 x i64> %4038, %4046
  %4051 = or <4 x i1> %4049, %4050
  %4052 = bitcast <4 x i1> %4051 to i4
  %4053 = icmp ne i4 %4052, 0
  %4054 = zext i1 %4053 to i64
  %4055 = or i64 %4022, %4054
  br label %4081
4056:
  %4057 = and i64 %3983, 2
  %4058 = icmp eq i64 %4057, 0
  br i1 %4058, label %4066, label %4059
4059:
  %4060 = inttoptr i64 %3982 to ptr
  %4061 = load <2 x i64>, ptr %4060, align 8
  %4062 = load <2 x i64>, ptr %3914, align 8
  %4063 = icmp ne <2 x i64> %4061, %4062
  %4064 = bitcast <2 x i1> %4063 to i2
  %4065 = zext i2 %4064 to i64
  br label %4066
4066:
  %4067 = phi i64 [ 16, %4059 ], [ 0, %4056 ]
  %4068 = phi i64 [ %4065, %4059 ], [ 0, %4056 ]
  %4069 = and i64 %3983, 1
  %4070 = icmp eq i64 %4069, 0
  br i1 %4070, label %4081, label %4071
4071:
  %4072 = add i64 %4067, %3982
  %4073 = inttoptr i64 %4072 to ptr
  %4074 = load i64, ptr %4073, align 8
  %4075 = add i64 %4067, %3911
  %4076 = inttoptr i64 %4075 to ptr
  %4077 = load i64, ptr %4076, align 8
  %4078 = icmp ne i64 %4074, %4077
  %4079 = zext i1 %4078 to i64
  %4080 = or i64 %4068, %4079
  br label %4081
4081:
  %4082 = phi i64 [ %4055, %4021 ], [ %4080, %4071 ], [ %4068, %4066 ]
  %4083 = icmp eq i64 %4082, 0
  br i1 %4083, label %4295, label %4267
4084:
  %4085 = load i64, ptr %57, align 8
  %4086 = add nsw i64 %4085, 1
  store i64 %4086, ptr %57, align 8
  %4087 = load i64, ptr %56, align 8
  %4088 = load i64, ptr %41, align 8
  %4089 = inttoptr i64 %4087 to ptr
  %4090 = load i64, ptr %4089, align 8
  %4091 = ashr i64 %3976, %4090
  %4092 = shl nsw i64 %4091, 3
  %4093 = add i64 %4087, 16
  %4094 = add i64 %4093, %4092
  %4095 = inttoptr i64 %4094 to ptr
  %4096 = load i64, ptr %4095, align 8
  %4097 = add i64 %4096, 8
  %4098 = inttoptr i64 %4097 to ptr
  %4099 = load i64, ptr %4098, align 8
  %4100 = add nsw i64 %4099, %4096
  %4101 = shl nsw i64 -1, %4090
  %4102 = xor i64 %4101, -1
  %4103 = and i64 %3976, %4102
  %4104 = inttoptr i64 %4096 to ptr
  %4105 = load i64, ptr %4104, align 8
  %4106 = mul nsw i64 %4105, %4103
  %4107 = add nsw i64 %4100, %4106
  %4108 = icmp slt i64 %4088, 1
  br i1 %4108, label %4295, label %4109
4109:
  %4110 = add i64 %4096, 16
  br label %4111
4111:
  %4112 = phi i64 [ 0, %4109 ], [ %4141, %4111 ]
  %4113 = phi i64 [ 0, %4109 ], [ %4114, %4111 ]
  %4114 = add nuw nsw i64 %4113, 1
  %4115 = shl i64 %4113, 3
  %4116 = add i64 %4110, %4115
  %4117 = inttoptr i64 %4116 to ptr
  %4118 = load i64, ptr %4117, align 8
  %4119 = and i64 %4118, 15
  %4120 = lshr i64 %4118, 4
  %4121 = lshr i64 %4118, 7
  %4122 = and i64 %4121, 33554431
  %4123 = add nsw i64 %4107, %4122
  %4124 = inttoptr i64 %4123 to ptr
  %4125 = load i64, ptr %4124, align 1
  %4126 = and i64 %4120, 7
  %4127 = ashr i64 %4125, %4126
  %4128 = shl nsw i64 -1, %4119
  %4129 = xor i64 %4128, -1
  %4130 = and i64 %4127, %4129
  %4131 = ashr i64 %4118, 32
  %4132 = add nsw i64 %4130, %4131
  %4133 = shl nsw i64 %4132, 3
  %4134 = add i64 %4133, %4096
  %4135 = inttoptr i64 %4134 to ptr
  %4136 = load i64, ptr %4135, align 8
  %4137 = add i64 %4115, %3911
  %4138 = inttoptr i64 %4137 to ptr
  %4139 = load i64, ptr %4138, align 8
  %4140 = xor i64 %4139, %4136
  %4141 = or i64 %4140, %4112
  %4142 = icmp eq i64 %4114, %4088
  br i1 %4142, label %4143, label %4111
4143:
  %4144 = icmp eq i64 %4141, 0
  br i1 %4144, label %4295, label %4267
4145:
  %4146 = add nsw i64 %3973, 8
  %4147 = load i64, ptr %41, align 8
  %4148 = icmp sgt i64 %4147, 3
  br i1 %4148, label %4149, label %4220
4149:
  %4150 = tail call i64 @llvm.usub.sat.i64(i64 %4147, i64 12)
  %4151 = icmp samesign ult i64 %4147, 13
  br i1 %4151, label %4185, label %4152
4152:
  %4153 = phi i64 [ %4183, %4152 ], [ 0, %4149 ]
  %4154 = phi i64 [ %4182, %4152 ], [ 0, %4149 ]
  %4155 = shl nsw i64 %4153, 3
  %4156 = add nsw i64 %4155, %4146
  %4157 = add nsw i64 %4155, %3911
  %4158 = inttoptr i64 %4156 to ptr
  %4159 = load <4 x i64>, ptr %4158, align 8
  %4160 = add i64 %4156, 32
  %4161 = inttoptr i64 %4160 to ptr
  %4162 = load <4 x i64>, ptr %4161, align 8
  %4163 = add i64 %4156, 64
  %4164 = inttoptr i64 %4163 to ptr
  %4165 = load <4 x i64>, ptr %4164, align 8
  %4166 = inttoptr i64 %4157 to ptr
  %4167 = load <4 x i64>, ptr %4166, align 8
  %4168 = add i64 %4157, 32
  %4169 = inttoptr i64 %4168 to ptr
  %4170 = load <4 x i64>, ptr %4169, align 8
  %4171 = add i64 %4157, 64
  %4172 = inttoptr i64 %4171 to ptr
  %4173 = load <4 x i64>, ptr %4172, align 8
  %4174 = icmp ne <4 x i64> %4159, %4167
  %4175 = icmp ne <4 x i64> %4162, %4170
  %4176 = or <4 x i1> %4174, %4175
  %4177 = icmp ne <4 x i64> %4165, %4173
  %4178 = or <4 x i1> %4176, %4177
  %4179 = bitcast <4 x i1> %4178 to i4
  %4180 = icmp ne i4 %4179, 0
  %4181 = zext i1 %4180 to i64
  %4182 = or i64 %4154, %4181
  %4183 = add nuw nsw i64 %4153, 12
  %4184 = icmp slt i64 %4183, %4150
  br i1 %4184, label %4152, label %4185
4185:
  %4186 = phi i64 [ 0, %4149 ], [ %4182, %4152 ]
  %4187 = shl nsw i64 %4150, 3
  %4188 = add nsw i64 %4187, %4146
  %4189 = add nsw i64 %4187, %3911
  %4190 = sub nsw i64 %4147, %4150
  %4191 = add nsw i64 %4190, -4
  %4192 = inttoptr i64 %4188 to ptr
  %4193 = load <4 x i64>, ptr %4192, align 8
  %4194 = shl i64 %4191, 2
  %4195 = and i64 %4194, -8
  %4196 = add i64 %4195, %4188
  %4197 = inttoptr i64 %4196 to ptr
  %4198 = load <4 x i64>, ptr %4197, align 8
  %4199 = shl i64 %4191, 3
  %4200 = add i64 %4199, %4188
  %4201 = inttoptr i64 %4200 to ptr
  %4202 = load <4 x i64>, ptr %4201, align 8
  %4203 = inttoptr i64 %4189 to ptr
  %4204 = load <4 x i64>, ptr %4203, align 8
  %4205 = add i64 %4195, %4189
  %4206 = inttoptr i64 %4205 to ptr
  %4207 = load <4 x i64>, ptr %4206, align 8
  %4208 = add i64 %4199, %4189
  %4209 = inttoptr i64 %4208 to ptr
  %4210 = load <4 x i64>, ptr %4209, align 8
  %4211 = icmp ne <4 x i64> %4193, %4204
  %4212 = icmp ne <4 x i64> %4198, %4207
  %4213 = or <4 x i1> %4211, %4212
  %4214 = icmp ne <4 x i64> %4202, %4210
  %4215 = or <4 x i1> %4213, %4214
  %4216 = bitcast <4 x i1> %4215 to i4
  %4217 = icmp ne i4 %4216, 0
  %4218 = zext i1 %4217 to i64
  %4219 = or i64 %4186, %4218
  br label %4245
4220:
  %4221 = and i64 %4147, 2
  %4222 = icmp eq i64 %4221, 0
  br i1 %4222, label %4230, label %4223
4223:
  %4224 = inttoptr i64 %4146 to ptr
  %4225 = load <2 x i64>, ptr %4224, align 8
  %4226 = load <2 x i64>, ptr %3914, align 8
  %4227 = icmp ne <2 x i64> %4225, %4226
  %4228 = bitcast <2 x i1> %4227 to i2
  %4229 = zext i2 %4228 to i64
  br label %4230
4230:
  %4231 = phi i64 [ 16, %4223 ], [ 0, %4220 ]
  %4232 = phi i64 [ %4229, %4223 ], [ 0, %4220 ]
  %4233 = and i64 %4147, 1
  %4234 = icmp eq i64 %4233, 0
  br i1 %4234, label %4245, label %4235
4235:
  %4236 = add i64 %4231, %4146
  %4237 = inttoptr i64 %4236 to ptr
  %4238 = load i64, ptr %4237, align 8
  %4239 = add i64 %4231, %3911
  %4240 = inttoptr i64 %4239 to ptr
  %4241 = load i64, ptr %4240, align 8
  %4242 = icmp ne i64 %4238, %4241
  %4243 = zext i1 %4242 to i64
  %4244 = or i64 %4232, %4243
  br label %4245
4245:
  %4246 = phi i64 [ %4219, %4185 ], [ %4244, %4235 ], [ %4232, %4230 ]
  %4247 = icmp eq i64 %4246, 0
  br i1 %4247, label %4248, label %4267
4248:
  %4249 = inttoptr i64 %3973 to ptr
  %4250 = load i32, ptr %4249, align 4
  %4251 = load i32, ptr %3908, align 4
  %4252 = icmp ugt i32 %4250, %4251
  br i1 %4252, label %4253, label %4295
4253:
  %4254 = cmpxchg ptr %3961, i64 %3960, i64 %3921 acq_rel acquire, align 8
  %4255 = extractvalue { i64, i1 } %4254, 1
  br i1 %4255, label %4258, label %4256
4256:
  %4257 = phi i64 [ %3962, %4253 ], [ %3941, %3940 ]
  br label %3931
4258:
  store i32 -1, ptr %4249, align 4
  %4259 = load i64, ptr %61, align 8
  %4260 = load i64, ptr %59, align 8
  %4261 = lshr i64 %3971, %4260
  %4262 = shl nuw nsw i64 %4261, 6
  %4263 = add i64 %4259, 16
  %4264 = add i64 %4263, %4262
  %4265 = inttoptr i64 %4264 to ptr
  %4266 = atomicrmw add ptr %4265, i64 1 acq_rel, align 8
  br label %4283
4267:
  %4268 = load i64, ptr %47, align 8
  %4269 = add nsw i64 %3962, 8
  %4270 = sub i64 %4269, %4268
  %4271 = load i64, ptr %48, align 8
  %4272 = shl i64 64, %4271
  %4273 = add nsw i64 %4272, -1
  %4274 = and i64 %4273, %4270
  %4275 = add nsw i64 %4274, %4268
  %4276 = inttoptr i64 %4275 to ptr
  %4277 = load atomic i64, ptr %4276 acquire, align 8
  %4278 = load i64, ptr %47, align 8
  %4279 = sub nsw i64 %4275, %4278
  %4280 = lshr i64 %4279, 3
  %4281 = trunc i64 %4280 to i32
  store i32 %4281, ptr %3930, align 4
  %4282 = icmp eq i64 %4277, 0
  br i1 %4282, label %3940, label %3959
4283:
  %4284 = add nsw i64 %3886, 1
  %4285 = and i64 %4284, %4312
  %4286 = icmp eq i64 %4285, 0
  br i1 %4286, label %4287, label %4295
4287:
  %4288 = load i64, ptr %61, align 8
  %4289 = load i64, ptr %59, align 8
  %4290 = ashr i64 %3886, %4289
  %4291 = shl nsw i64 %4290, 6
  %4292 = add i64 %4288, 8
  %4293 = add i64 %4292, %4291
  %4294 = inttoptr i64 %4293 to ptr
  store i64 %2202, ptr %4294, align 8
  br label %4295
4295:
  %4296 = phi i64 [ -1, %4287 ], [ %4284, %4283 ], [ %3886, %4143 ], [ %3886, %4081 ], [ %3886, %4084 ], [ %3886, %4248 ]
  %4297 = icmp eq i64 %3864, 0
  br i1 %4297, label %4298, label %3858
4298:
  %4299 = phi i64 [ %3847, %3856 ], [ %3847, %3846 ], [ %4296, %4295 ]
  %4300 = icmp sgt i64 %3848, 1
  br i1 %4300, label %3846, label %4301
4301:
  %4302 = phi i64 [ %2840, %4304 ], [ %2840, %3845 ], [ %4299, %4298 ]
  %4303 = icmp sgt i64 %4302, -1
  br i1 %4303, label %4362, label %4373
4304:
  %4305 = urem i64 %2841, 60
  %4306 = icmp ne i64 %4305, 0
  %4307 = udiv i64 %2841, 60
  %4308 = zext i1 %4306 to i64
  %4309 = add nuw nsw i64 %4307, %4308
  %4310 = icmp eq i64 %4309, 0
  br i1 %4310, label %4301, label %4311
4311:
  %4312 = add nsw i64 %2202, -1
  br label %3846
4313:
  %4314 = phi i64 [ %4360, %4313 ], [ 0, %3846 ]
  %4315 = phi i64 [ %4317, %4313 ], [ %3854, %3846 ]
  %4316 = phi i64 [ %4318, %4313 ], [ %3849, %3846 ]
  %4317 = add nsw i64 %4315, -1
  %4318 = add i64 %4316, 1
  %4319 = shl i64 %4316, 3
  %4320 = add i64 %4319, %2199
  %4321 = inttoptr i64 %4320 to ptr
  %4322 = load i64, ptr %4321, align 8
  %4323 = and i64 %4322, -2
  %4324 = shl i64 %4316, 2
  %4325 = add i64 %4324, %2198
  %4326 = inttoptr i64 %4325 to ptr
  %4327 = load i32, ptr %4326, align 4
  %4328 = shl i64 %4322, 3
  %4329 = and i64 %4328, 8
  %4330 = sub nsw i64 %4323, %4329
  %4331 = inttoptr i64 %4330 to ptr
  %4332 = load i32, ptr %4331, align 4
  %4333 = icmp ult i32 %4327, %4332
  %4334 = and i64 %4322, 1
  %4335 = select i1 %4333, i64 %4334, i64 0
  %4336 = icmp eq i64 %4323, %2196
  %4337 = mul nsw i64 %4316, 24
  %4338 = add nsw i64 %4337, %2197
  %4339 = inttoptr i64 %4323 to ptr
  %4340 = load <2 x i64>, ptr %4339, align 8
  %4341 = inttoptr i64 %4338 to ptr
  %4342 = load <2 x i64>, ptr %4341, align 8
  %4343 = icmp ne <2 x i64> %4340, %4342
  %4344 = bitcast <2 x i1> %4343 to i2
  %4345 = add i64 %4323, 16
  %4346 = inttoptr i64 %4345 to ptr
  %4347 = load i64, ptr %4346, align 8
  %4348 = add i64 %4338, 16
  %4349 = inttoptr i64 %4348 to ptr
  %4350 = load i64, ptr %4349, align 8
  %4351 = icmp ne i64 %4347, %4350
  %4352 = zext i1 %4351 to i2
  %4353 = or i2 %4352, %4344
  %4354 = icmp ne i2 %4353, 0
  %4355 = or i1 %4336, %4354
  %4356 = zext i1 %4355 to i64
  %4357 = or i64 %4335, %4356
  %4358 = sub nsw i64 %4316, %3849
  %4359 = shl nuw i64 %4357, %4358
  %4360 = or i64 %4359, %4314
  %4361 = icmp samesign ugt i64 %4315, 1
  br i1 %4361, label %4313, label %3856
4362:
  %4363 = phi i64 [ %3794, %3793 ], [ %3294, %3293 ], [ %2783, %2782 ], [ %4302, %4301 ]
  %4364 = load i64, ptr %61, align 8
  %4365 = load i64, ptr %59, align 8
  %4366 = lshr i64 %4363, %4365
  %4367 = shl nsw i64 %4366, 6
  %4368 = add nsw i64 %2202, -1
  %4369 = and i64 %4363, %4368
  %4370 = add i64 %4364, 8
  %4371 = add i64 %4370, %4367
  %4372 = inttoptr i64 %4371 to ptr
  store i64 %4369, ptr %4372, align 8
  br label %4373
4373:
  %4374 = phi i64 [ %3794, %3793 ], [ %2783, %2782 ], [ %3294, %3293 ], [ %4302, %4301 ], [ %4363, %4362 ]
  store i64 %4374, ptr %18, align 8
  %4375 = load i64, ptr %42, align 8
  %4376 = icmp eq i64 %4375, 0
  br i1 %4376, label %4619, label %4377
4377:
  %4378 = load i64, ptr %55, align 8
  %4379 = load i64, ptr %6, align 8
  %4380 = load i64, ptr %40, align 8
  %4381 = inttoptr i64 %4375 to ptr
  %4382 = load i64, ptr %4381, align 8
  %4383 = add i64 %4375, 128
  %4384 = inttoptr i64 %4383 to ptr
  %4385 = atomicrmw add ptr %4384, i64 %4380 acq_rel, align 8
  %4386 = add nsw i64 %4385, %4380
  %4387 = sub nsw i64 %4379, %4382
  %4388 = tail call i64 @llvm.smax.i64(i64 %4387, i64 %4386)
  %4389 = add i64 %4375, 8
  %4390 = inttoptr i64 %4389 to ptr
  %4391 = load i64, ptr %4390, align 8
  %4392 = icmp sgt i64 %4388, %4391
  br i1 %4392, label %4619, label %4393
4393:
  %4394 = sub i64 %4379, %103
  %4395 = icmp slt i64 %4394, 1
  br i1 %4395, label %4595, label %4396
4396:
  %4397 = add i64 %4375, 16
  %4398 = inttoptr i64 %4397 to ptr
  %4399 = add i64 %4378, 8
  %4400 = add i64 %4375, 24
  %4401 = inttoptr i64 %4400 to ptr
  %4402 = add i64 %4375, 32
  %4403 = inttoptr i64 %4402 to ptr
  %4404 = add i64 %4380, -1
  br label %4599
4405:
  %4406 = load i64, ptr %28, align 8
  %4407 = shl i64 %4600, 2
  %4408 = add i64 %4406, %4407
  %4409 = inttoptr i64 %4408 to ptr
  %4410 = load i32, ptr %4409, align 4
  %4411 = zext i32 %4410 to i64
  %4412 = icmp eq i64 %4603, %4411
  br i1 %4412, label %4413, label %4580
4413:
  %4414 = phi i64 [ %4617, %4571 ], [ %4601, %4405 ]
  %4415 = phi i64 [ %4572, %4571 ], [ %4600, %4405 ]
  %4416 = load i64, ptr %27, align 8
  %4417 = load i64, ptr %1, align 8
  %4418 = shl i64 %4415, 3
  %4419 = mul i64 %4417, %4418
  %4420 = add nsw i64 %4419, %4416
  %4421 = load i64, ptr %44, align 8
  %4422 = add i64 %4421, %4418
  %4423 = inttoptr i64 %4422 to ptr
  %4424 = load i64, ptr %4423, align 8
  %4425 = load i64, ptr %51, align 8
  %4426 = add i64 %4425, %4418
  %4427 = inttoptr i64 %4426 to ptr
  %4428 = load i64, ptr %4427, align 8
  %4429 = inttoptr i64 %4428 to ptr
  %4430 = load atomic i64, ptr %4429 acquire, align 8
  %4431 = and i64 %4430, 4294967295
  %4432 = icmp eq i64 %4431, 0
  br i1 %4432, label %4607, label %4433
4433:
  %4434 = inttoptr i64 %4420 to ptr
  br label %4435
4435:
  %4436 = phi i64 [ %4431, %4433 ], [ %4470, %4459 ]
  %4437 = phi i64 [ %4430, %4433 ], [ %4469, %4459 ]
  %4438 = phi i64 [ %4428, %4433 ], [ %4467, %4459 ]
  %4439 = xor i64 %4437, %4424
  %4440 = icmp ult i64 %4439, 4294967296
  br i1 %4440, label %4441, label %4459
4441:
  %4442 = load i64, ptr %1, align 8
  %4443 = shl nsw i64 %4442, 3
  %4444 = icmp samesign ult i64 %4436, 4026531841
  br i1 %4444, label %4445, label %4450
4445:
  %4446 = load i64, ptr %29, align 8
  %4447 = add nsw i64 %4436, -1
  %4448 = mul nsw i64 %4443, %4447
  %4449 = add nsw i64 %4446, %4448
  br label %4455
4450:
  %4451 = add nsw i64 %4436, -4026531841
  %4452 = add nsw i64 %4443, 8
  %4453 = mul nsw i64 %4452, %4451
  %4454 = add i64 %4399, %4453
  br label %4455
4455:
  %4456 = phi i64 [ %4449, %4445 ], [ %4454, %4450 ]
  %4457 = load i64, ptr %41, align 8
  %4458 = icmp sgt i64 %4457, 3
  br i1 %4458, label %4472, label %4543
4459:
  %4460 = load i64, ptr %47, align 8
  %4461 = add nsw i64 %4438, 8
  %4462 = sub i64 %4461, %4460
  %4463 = load i64, ptr %48, align 8
  %4464 = shl i64 64, %4463
  %4465 = add nsw i64 %4464, -1
  %4466 = and i64 %4465, %4462
  %4467 = add nsw i64 %4466, %4460
  %4468 = inttoptr i64 %4467 to ptr
  %4469 = load atomic i64, ptr %4468 acquire, align 8
  %4470 = and i64 %4469, 4294967295
  %4471 = icmp eq i64 %4470, 0
  br i1 %4471, label %4607, label %4435
4472:
  %4473 = tail call i64 @llvm.usub.sat.i64(i64 %4457, i64 12)
  %4474 = icmp samesign ult i64 %4457, 13
  br i1 %4474, label %4508, label %4475
4475:
  %4476 = phi i64 [ %4506, %4475 ], [ 0, %4472 ]
  %4477 = phi i64 [ %4505, %4475 ], [ 0, %4472 ]
  %4478 = shl nsw i64 %4476, 3
  %4479 = add nsw i64 %4478, %4456
  %4480 = add nsw i64 %4478, %4420
  %4481 = inttoptr i64 %4479 to ptr
  %4482 = load <4 x i64>, ptr %4481, align 8
  %4483 = add i64 %4479, 32
  %4484 = inttoptr i64 %4483 to ptr
  %4485 = load <4 x i64>, ptr %4484, align 8
  %4486 = add i64 %4479, 64
  %4487 = inttoptr i64 %4486 to ptr
  %4488 = load <4 x i64>, ptr %4487, align 8
  %4489 = inttoptr i64 %4480 to ptr
  %4490 = load <4 x i64>, ptr %4489, align 8
  %4491 = add i64 %4480, 32
  %4492 = inttoptr i64 %4491 to ptr
  %4493 = load <4 x i64>, ptr %4492, align 8
  %4494 = add i64 %4480, 64
  %4495 = inttoptr i64 %4494 to ptr
  %4496 = load <4 x i64>, ptr %4495, align 8
  %4497 = icmp ne <4 x i64> %4482, %4490
  %4498 = icmp ne <4 x i64> %4485, %4493
  %4499 = or <4 x i1> %4497, %4498
  %4500 = icmp ne <4 x i64> %4488, %4496
  %4501 = or <4 x i1> %4499, %4500
  %4502 = bitcast <4 x i1> %4501 to i4
  %4503 = icmp ne i4 %4502, 0
  %4504 = zext i1 %4503 to i64
  %4505 = or i64 %4477, %4504
  %4506 = add nuw nsw i64 %4476, 12
  %4507 = icmp slt i64 %4506, %4473
  br i1 %4507, label %4475, label %4508
4508:
  %4509 = phi i64 [ 0, %4472 ], [ %4505, %4475 ]
  %4510 = shl nsw i64 %4473, 3
  %4511 = add nsw i64 %4510, %4456
  %4512 = add nsw i64 %4510, %4420
  %4513 = sub nsw i64 %4457, %4473
  %4514 = add nsw i64 %4513, -4
  %4515 = inttoptr i64 %4511 to ptr
  %4516 = load <4 x i64>, ptr %4515, align 8
  %4517 = shl i64 %4514, 2
  %4518 = and i64 %4517, -8
  %4519 = add i64 %4518, %4511
  %4520 = inttoptr i64 %4519 to ptr
  %4521 = load <4 x i64>, ptr %4520, align 8
  %4522 = shl i64 %4514, 3
  %4523 = add i64 %4522, %4511
  %4524 = inttoptr i64 %4523 to ptr
  %4525 = load <4 x i64>, ptr %4524, align 8
  %4526 = inttoptr i64 %4512 to ptr
  %4527 = load <4 x i64>, ptr %4526, align 8
  %4528 = add i64 %4518, %4512
  %4529 = inttoptr i64 %4528 to ptr
  %4530 = load <4 x i64>, ptr %4529, align 8
  %4531 = add i64 %4522, %4512
  %4532 = inttoptr i64 %4531 to ptr
  %4533 = load <4 x i64>, ptr %4532, align 8
  %4534 = icmp ne <4 x i64> %4516, %4527
  %4535 = icmp ne <4 x i64> %4521, %4530
  %4536 = or <4 x i1> %4534, %4535
  %4537 = icmp ne <4 x i64> %4525, %4533
  %4538 = or <4 x i1> %4536, %4537
  %4539 = bitcast <4 x i1> %4538 to i4
  %4540 = icmp ne i4 %4539, 0
  %4541 = zext i1 %4540 to i64
  %4542 = or i64 %4509, %4541
  br label %4568
4543:
  %4544 = and i64 %4457, 2
  %4545 = icmp eq i64 %4544, 0
  br i1 %4545, label %4553, label %4546
4546:
  %4547 = inttoptr i64 %4456 to ptr
  %4548 = load <2 x i64>, ptr %4547, align 8
  %4549 = load <2 x i64>, ptr %4434, align 8
  %4550 = icmp ne <2 x i64> %4548, %4549
  %4551 = bitcast <2 x i1> %4550 to i2
  %4552 = zext i2 %4551 to i64
  br label %4553
4553:
  %4554 = phi i64 [ 16, %4546 ], [ 0, %4543 ]
  %4555 = phi i64 [ %4552, %4546 ], [ 0, %4543 ]
  %4556 = and i64 %4457, 1
  %4557 = icmp eq i64 %4556, 0
  br i1 %4557, label %4568, label %4558
4558:
  %4559 = add i64 %4554, %4456
  %4560 = inttoptr i64 %4559 to ptr
  %4561 = load i64, ptr %4560, align 8
  %4562 = add i64 %4554, %4420
  %4563 = inttoptr i64 %4562 to ptr
  %4564 = load i64, ptr %4563, align 8
  %4565 = icmp ne i64 %4561, %4564
  %4566 = zext i1 %4565 to i64
  %4567 = or i64 %4555, %4566
  br label %4568
4568:
  %4569 = phi i64 [ %4542, %4508 ], [ %4567, %4558 ], [ %4555, %4553 ]
  %4570 = icmp eq i64 %4569, 0
  br i1 %4570, label %4607, label %4459
4571:
  %4572 = add i64 %4415, 1
  %4573 = load i64, ptr %28, align 8
  %4574 = shl i64 %4572, 2
  %4575 = add i64 %4573, %4574
  %4576 = inttoptr i64 %4575 to ptr
  %4577 = load i32, ptr %4576, align 4
  %4578 = zext i32 %4577 to i64
  %4579 = icmp eq i64 %4603, %4578
  br i1 %4579, label %4413, label %4580
4580:
  %4581 = phi i64 [ %4601, %4405 ], [ %4601, %4599 ], [ %4617, %4571 ], [ %4617, %4607 ]
  %4582 = phi i64 [ %4600, %4405 ], [ %4600, %4599 ], [ %4380, %4607 ], [ %4572, %4571 ]
  %4583 = load i64, ptr %4401, align 8
  %4584 = sub nsw i64 %4603, %4382
  %4585 = trunc i64 %4601 to i32
  %4586 = shl i64 %4584, 2
  %4587 = add i64 %4583, %4586
  %4588 = inttoptr i64 %4587 to ptr
  store i32 %4585, ptr %4588, align 4
  %4589 = load i64, ptr %4403, align 8
  %4590 = sub nsw i64 %4581, %4601
  %4591 = trunc i64 %4590 to i32
  %4592 = add i64 %4589, %4586
  %4593 = inttoptr i64 %4592 to ptr
  store i32 %4591, ptr %4593, align 4
  %4594 = icmp sgt i64 %4602, 1
  br i1 %4594, label %4599, label %4595
4595:
  %4596 = add i64 %4375, 136
  %4597 = inttoptr i64 %4596 to ptr
  %4598 = atomicrmw add ptr %4597, i64 %4394 acq_rel, align 8
  br label %4619
4599:
  %4600 = phi i64 [ 0, %4396 ], [ %4582, %4580 ]
  %4601 = phi i64 [ %4385, %4396 ], [ %4581, %4580 ]
  %4602 = phi i64 [ %4394, %4396 ], [ %4604, %4580 ]
  %4603 = phi i64 [ %103, %4396 ], [ %4605, %4580 ]
  %4604 = add nsw i64 %4602, -1
  %4605 = add i64 %4603, 1
  %4606 = icmp slt i64 %4600, %4380
  br i1 %4606, label %4405, label %4580
4607:
  %4608 = phi i64 [ %4430, %4413 ], [ %4469, %4459 ], [ %4437, %4568 ]
  %4609 = phi i64 [ 0, %4413 ], [ 0, %4459 ], [ %4436, %4568 ]
  %4610 = load i64, ptr %4398, align 8
  %4611 = trunc i64 %4608 to i32
  %4612 = shl i64 %4414, 2
  %4613 = add i64 %4610, %4612
  %4614 = inttoptr i64 %4613 to ptr
  store i32 %4611, ptr %4614, align 4
  %4615 = icmp ne i64 %4609, %4605
  %4616 = zext i1 %4615 to i64
  %4617 = add nsw i64 %4414, %4616
  %4618 = icmp eq i64 %4415, %4404
  br i1 %4618, label %4580, label %4571
4619:
  %4620 = icmp eq i64 %1937, 0
  br i1 %4620, label %73, label %81
}
declare i64 @llvm.cttz.i64(i64, i1 immarg)
declare void @llvm.prefetch.p0(ptr readonly, i32 immarg, i32 immarg, i32 immarg)
declare i64 @llvm.ctpop.i64(i64)
define i64 @expand_chunks(ptr %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  call fastcc void @0(ptr %4, ptr %0, i64 %2)
  %5 = load i64, ptr %4, align 8
  ret i64 %5
}
define noundef i64 @commit_chunks(ptr %0, i64 %1, i64 %2) nounwind {
  %4 = inttoptr i64 %2 to ptr
  br label %42
5:
  %6 = add i64 %2, 8
  %7 = inttoptr i64 %6 to ptr
  %8 = load i64, ptr %7, align 8
  %9 = add i64 %2, 256
  %10 = inttoptr i64 %9 to ptr
  %11 = add i64 %2, 16
  %12 = inttoptr i64 %11 to ptr
  %13 = atomicrmw add ptr %10, i64 1 acq_rel, align 8
  %14 = load i64, ptr %12, align 8
  %15 = icmp slt i64 %13, %14
  br i1 %15, label %16, label %556
16:
  %17 = add i64 %8, 8
  %18 = add i64 %2, 48
  %19 = inttoptr i64 %18 to ptr
  %20 = add i64 %2, 32
  %21 = inttoptr i64 %20 to ptr
  %22 = getelementptr i8, ptr %0, i64 96
  %23 = getelementptr i8, ptr %0, i64 64
  %24 = getelementptr i8, ptr %0, i64 88
  %25 = getelementptr i8, ptr %0, i64 136
  %26 = add i64 %2, 24
  %27 = inttoptr i64 %26 to ptr
  %28 = getelementptr i8, ptr %0, i64 440
  %29 = add i64 %2, 40
  %30 = inttoptr i64 %29 to ptr
  %31 = getelementptr i8, ptr %0, i64 432
  %32 = getelementptr i8, ptr %0, i64 104
  %33 = getelementptr i8, ptr %0, i64 56
  %34 = getelementptr i8, ptr %0, i64 392
  %35 = getelementptr i8, ptr %0, i64 416
  %36 = getelementptr i8, ptr %0, i64 424
  %37 = getelementptr i8, ptr %0, i64 24
  %38 = getelementptr i8, ptr %0, i64 408
  %39 = getelementptr i8, ptr %0, i64 16
  %40 = getelementptr i8, ptr %0, i64 344
  %41 = getelementptr i8, ptr %0, i64 352
  br label %56
42:
  %43 = phi i64 [ 7, %3 ], [ %44, %42 ]
  %44 = add nuw nsw i64 %43, 1
  %45 = load i64, ptr %4, align 8
  %46 = shl i64 %43, 3
  %47 = add i64 %45, %46
  %48 = inttoptr i64 %47 to ptr
  %49 = load i64, ptr %48, align 8
  %50 = getelementptr i64, ptr %0, i64 %43
  store i64 %49, ptr %50, align 8
  %51 = icmp eq i64 %44, 18
  br i1 %51, label %5, label %42
52:
  %53 = atomicrmw add ptr %10, i64 1 acq_rel, align 8
  %54 = load i64, ptr %12, align 8
  %55 = icmp slt i64 %53, %54
  br i1 %55, label %56, label %556
56:
  %57 = phi i64 [ %13, %16 ], [ %53, %52 ]
  %58 = shl i64 %57, 3
  %59 = add i64 %58, %8
  %60 = inttoptr i64 %59 to ptr
  %61 = load i64, ptr %60, align 8
  %62 = add i64 %17, %58
  %63 = inttoptr i64 %62 to ptr
  %64 = load i64, ptr %63, align 8
  %65 = sub i64 %64, %61
  %66 = icmp slt i64 %65, 1
  br i1 %66, label %52, label %67
67:
  %68 = phi i64 [ %70, %554 ], [ %65, %56 ]
  %69 = phi i64 [ %71, %554 ], [ %61, %56 ]
  %70 = add nsw i64 %68, -1
  %71 = add i64 %69, 1
  %72 = shl i64 %69, 3
  %73 = load i64, ptr %19, align 8
  %74 = add i64 %73, %72
  %75 = inttoptr i64 %74 to ptr
  %76 = load i64, ptr %75, align 8
  %77 = load i64, ptr %21, align 8
  %78 = shl i64 %76, %77
  %79 = load i64, ptr %0, align 8
  %80 = load i64, ptr %22, align 8
  %81 = load i64, ptr %23, align 8
  %82 = load i64, ptr %24, align 8
  %83 = load i64, ptr %25, align 8
  %84 = load i64, ptr %27, align 8
  %85 = shl i64 %79, 3
  %86 = add i64 %85, 8
  %87 = load i64, ptr %28, align 8
  %88 = load i64, ptr %30, align 8
  %89 = ashr exact i64 %78, %77
  %90 = shl nsw i64 %89, 6
  %91 = add nsw i64 %88, %90
  %92 = add i64 %91, 8
  %93 = inttoptr i64 %92 to ptr
  %94 = load i64, ptr %93, align 8
  %95 = icmp slt i64 %94, 1
  br i1 %95, label %101, label %383
96:
  %97 = icmp eq i64 %398, 0
  br i1 %97, label %101, label %98
98:
  %99 = tail call i64 @llvm.umin.i64(i64 %398, i64 16)
  %100 = add i64 %84, 4
  br label %400
101:
  %102 = add i64 %91, 24
  %103 = inttoptr i64 %102 to ptr
  %104 = load i64, ptr %103, align 8
  br label %361
105:
  %106 = add i64 %91, 24
  %107 = inttoptr i64 %106 to ptr
  %108 = load i64, ptr %107, align 8
  %109 = icmp sgt i64 %79, 3
  %110 = and i64 %79, 2
  %111 = icmp eq i64 %110, 0
  %112 = and i64 %79, 1
  %113 = icmp eq i64 %112, 0
  br label %418
114:
  %115 = shl i64 %421, 3
  %116 = add i64 %115, %87
  %117 = inttoptr i64 %116 to ptr
  %118 = load i64, ptr %117, align 8
  %119 = mul nsw i64 %118, %86
  %120 = add i64 %119, %100
  %121 = inttoptr i64 %120 to ptr
  %122 = load i32, ptr %121, align 4
  %123 = zext i32 %122 to i64
  %124 = shl nuw nsw i64 %123, 3
  %125 = add nsw i64 %124, %80
  %126 = inttoptr i64 %125 to ptr
  tail call void @llvm.prefetch.p0(ptr %126, i32 0, i32 3, i32 1)
  br label %127
127:
  %128 = add nsw i64 %419, %108
  %129 = shl i64 %419, 3
  %130 = add i64 %129, %87
  %131 = inttoptr i64 %130 to ptr
  %132 = load i64, ptr %131, align 8
  %133 = mul nsw i64 %132, %86
  %134 = add nsw i64 %133, %84
  %135 = add i64 %134, 4
  %136 = inttoptr i64 %135 to ptr
  %137 = load i32, ptr %136, align 4
  %138 = zext i32 %137 to i64
  %139 = shl nuw nsw i64 %138, 3
  %140 = add nsw i64 %139, %80
  %141 = inttoptr i64 %140 to ptr
  %142 = load i32, ptr %141, align 4
  %143 = zext i32 %142 to i64
  %144 = add nsw i64 %132, 4026531841
  %145 = icmp eq i64 %144, %143
  br i1 %145, label %321, label %146
146:
  %147 = load i64, ptr %22, align 8
  %148 = add nsw i64 %134, 8
  %149 = load i64, ptr %31, align 8
  %150 = icmp sgt i64 %149, 4
  br i1 %150, label %151, label %241
151:
  %152 = tail call i64 @llvm.usub.sat.i64(i64 %149, i64 12)
  %153 = icmp samesign ult i64 %149, 13
  br i1 %153, label %196, label %154
154:
  %155 = phi i64 [ %194, %154 ], [ 0, %151 ]
  %156 = phi i64 [ %193, %154 ], [ -7046029254386353131, %151 ]
  %157 = shl nsw i64 %155, 3
  %158 = add nsw i64 %157, %148
  %159 = inttoptr i64 %158 to ptr
  %160 = load <8 x i32>, ptr %159, align 8
  %161 = add i64 %158, 32
  %162 = inttoptr i64 %161 to ptr
  %163 = load <8 x i32>, ptr %162, align 8
  %164 = add i64 %158, 64
  %165 = inttoptr i64 %164 to ptr
  %166 = load <8 x i32>, ptr %165, align 8
  %167 = add <8 x i32> %160, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %168 = bitcast <8 x i32> %167 to <4 x i64>
  %169 = bitcast <8 x i32> %167 to <4 x i64>
  %170 = and <4 x i64> %169, splat (i64 4294967295)
  %171 = lshr <4 x i64> %168, splat (i64 32)
  %172 = mul nuw <4 x i64> %170, %171
  %173 = add <8 x i32> %163, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %174 = bitcast <8 x i32> %173 to <4 x i64>
  %175 = bitcast <8 x i32> %173 to <4 x i64>
  %176 = and <4 x i64> %175, splat (i64 4294967295)
  %177 = lshr <4 x i64> %174, splat (i64 32)
  %178 = mul nuw <4 x i64> %176, %177
  %179 = add <8 x i32> %166, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %180 = bitcast <8 x i32> %179 to <4 x i64>
  %181 = bitcast <8 x i32> %179 to <4 x i64>
  %182 = and <4 x i64> %181, splat (i64 4294967295)
  %183 = lshr <4 x i64> %180, splat (i64 32)
  %184 = mul nuw <4 x i64> %182, %183
  %185 = add <4 x i64> %178, %172
  %186 = add <4 x i64> %185, %184
  %187 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %186)
  %188 = xor i64 %187, %156
  %189 = zext i64 %188 to i128
  %190 = mul nuw i128 %189, 15485907386658061715
  %191 = lshr i128 %190, 64
  %192 = xor i128 %191, %190
  %193 = trunc i128 %192 to i64
  %194 = add nuw nsw i64 %155, 12
  %195 = icmp slt i64 %194, %152
  br i1 %195, label %154, label %196
196:
  %197 = phi i64 [ -7046029254386353131, %151 ], [ %193, %154 ]
  %198 = shl nsw i64 %152, 3
  %199 = add nsw i64 %198, %148
  %200 = sub nsw i64 %149, %152
  %201 = inttoptr i64 %199 to ptr
  %202 = load <8 x i32>, ptr %201, align 8
  %203 = shl i64 %200, 2
  %204 = and i64 %203, -8
  %205 = add i64 %199, -16
  %206 = add i64 %205, %204
  %207 = inttoptr i64 %206 to ptr
  %208 = load <8 x i32>, ptr %207, align 8
  %209 = shl i64 %149, 3
  %210 = add i64 %134, -24
  %211 = add i64 %210, %209
  %212 = inttoptr i64 %211 to ptr
  %213 = load <8 x i32>, ptr %212, align 8
  %214 = add <8 x i32> %202, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %215 = bitcast <8 x i32> %214 to <4 x i64>
  %216 = bitcast <8 x i32> %214 to <4 x i64>
  %217 = and <4 x i64> %216, splat (i64 4294967295)
  %218 = lshr <4 x i64> %215, splat (i64 32)
  %219 = mul nuw <4 x i64> %217, %218
  %220 = add <8 x i32> %208, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %221 = bitcast <8 x i32> %220 to <4 x i64>
  %222 = bitcast <8 x i32> %220 to <4 x i64>
  %223 = and <4 x i64> %222, splat (i64 4294967295)
  %224 = lshr <4 x i64> %221, splat (i64 32)
  %225 = mul nuw <4 x i64> %223, %224
  %226 = add <8 x i32> %213, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %227 = bitcast <8 x i32> %226 to <4 x i64>
  %228 = bitcast <8 x i32> %226 to <4 x i64>
  %229 = and <4 x i64> %228, splat (i64 4294967295)
  %230 = lshr <4 x i64> %227, splat (i64 32)
  %231 = mul nuw <4 x i64> %229, %230
  %232 = add <4 x i64> %225, %219
  %233 = add <4 x i64> %232, %231
  %234 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %233)
  %235 = xor i64 %234, %197
  %236 = zext i64 %235 to i128
  %237 = mul nuw i128 %236, 15485907386658061715
  %238 = lshr i128 %237, 64
  %239 = xor i128 %238, %237
  %240 = trunc i128 %239 to i64
  br label %306
241:
  %242 = add nsw i64 %149, -1
  %243 = icmp slt i64 %149, 2
  br i1 %243, label %244, label %264
244:
  %245 = phi i64 [ -7046029254386353131, %264 ], [ -7046029254386353131, %241 ], [ %294, %274 ]
  %246 = and i64 %149, 1
  %247 = icmp eq i64 %246, 0
  br i1 %247, label %254, label %248
248:
  %249 = shl i64 %242, 3
  %250 = add i64 %249, %148
  %251 = inttoptr i64 %250 to ptr
  %252 = load i64, ptr %251, align 8
  %253 = xor i64 %252, %245
  br label %254
254:
  %255 = phi i64 [ %253, %248 ], [ %245, %244 ]
  %256 = lshr i64 %255, 32
  %257 = xor i64 %256, %255
  %258 = mul i64 %257, -2960836687051489901
  %259 = lshr i64 %258, 32
  %260 = xor i64 %259, %258
  %261 = mul i64 %260, -2960836687051489901
  %262 = lshr i64 %261, 32
  %263 = xor i64 %262, %261
  br label %306
264:
  %265 = and i64 %242, -9223372036854775807
  %266 = icmp eq i64 %265, 1
  %267 = icmp ne i64 %149, 2
  %268 = zext i1 %267 to i64
  %269 = zext i1 %266 to i64
  %270 = add nuw nsw i64 %269, %268
  %271 = icmp eq i64 %270, 0
  br i1 %271, label %244, label %272
272:
  %273 = add i64 %134, 16
  br label %274
274:
  %275 = phi i64 [ -7046029254386353131, %272 ], [ %294, %274 ]
  %276 = phi i64 [ %270, %272 ], [ %278, %274 ]
  %277 = phi i64 [ 0, %272 ], [ %279, %274 ]
  %278 = add nsw i64 %276, -1
  %279 = add nuw nsw i64 %277, 2
  %280 = shl i64 %277, 3
  %281 = add i64 %280, %148
  %282 = inttoptr i64 %281 to ptr
  %283 = load i64, ptr %282, align 8
  %284 = xor i64 %283, -2960836687051489901
  %285 = add i64 %273, %280
  %286 = inttoptr i64 %285 to ptr
  %287 = load i64, ptr %286, align 8
  %288 = xor i64 %287, %275
  %289 = zext i64 %284 to i128
  %290 = zext i64 %288 to i128
  %291 = mul nuw i128 %290, %289
  %292 = lshr i128 %291, 64
  %293 = xor i128 %292, %291
  %294 = trunc i128 %293 to i64
  %295 = icmp samesign ugt i64 %276, 1
  br i1 %295, label %274, label %244
296:
  %297 = phi i64 [ %301, %296 ], [ %313, %318 ]
  %298 = sub i64 %297, %147
  %299 = add i64 %298, 8
  %300 = and i64 %299, %320
  %301 = add nsw i64 %300, %147
  %302 = inttoptr i64 %301 to ptr
  %303 = load i32, ptr %302, align 4
  %304 = zext i32 %303 to i64
  %305 = icmp eq i64 %144, %304
  br i1 %305, label %321, label %296
306:
  %307 = phi i64 [ %240, %196 ], [ %263, %254 ]
  %308 = or i64 %307, 4294967296
  %309 = load i64, ptr %32, align 8
  %310 = sub nsw i64 64, %309
  %311 = lshr i64 %308, %310
  %312 = shl nsw i64 %311, 6
  %313 = add nsw i64 %312, %147
  %314 = inttoptr i64 %313 to ptr
  %315 = load i32, ptr %314, align 4
  %316 = zext i32 %315 to i64
  %317 = icmp eq i64 %144, %316
  br i1 %317, label %321, label %318
318:
  %319 = shl i64 64, %309
  %320 = add nsw i64 %319, -1
  br label %296
321:
  %322 = phi i64 [ %140, %127 ], [ %313, %306 ], [ %301, %296 ]
  %323 = icmp slt i64 %128, %83
  br i1 %323, label %324, label %378
324:
  %325 = trunc i64 %128 to i32
  %326 = add i32 %325, 1
  %327 = inttoptr i64 %322 to ptr
  store i32 %326, ptr %327, align 4
  %328 = add nsw i64 %134, 8
  %329 = mul nsw i64 %128, %85
  %330 = add nsw i64 %329, %81
  br i1 %109, label %331, label %342
331:
  %332 = phi i64 [ %339, %331 ], [ 0, %324 ]
  %333 = shl nsw i64 %332, 3
  %334 = add nsw i64 %333, %328
  %335 = add nsw i64 %333, %330
  %336 = inttoptr i64 %334 to ptr
  %337 = load <4 x i64>, ptr %336, align 8
  %338 = inttoptr i64 %335 to ptr
  store <4 x i64> %337, ptr %338, align 8
  %339 = add nuw nsw i64 %332, 4
  %340 = add nuw nsw i64 %332, 8
  %341 = icmp sgt i64 %340, %79
  br i1 %341, label %342, label %331
342:
  %343 = phi i64 [ 0, %324 ], [ %339, %331 ]
  br i1 %111, label %352, label %344
344:
  %345 = shl nsw i64 %343, 3
  %346 = add nsw i64 %345, %328
  %347 = add nsw i64 %345, %330
  %348 = inttoptr i64 %346 to ptr
  %349 = load <2 x i64>, ptr %348, align 8
  %350 = inttoptr i64 %347 to ptr
  store <2 x i64> %349, ptr %350, align 8
  %351 = add nsw i64 %343, 2
  br label %352
352:
  %353 = phi i64 [ %351, %344 ], [ %343, %342 ]
  br i1 %113, label %423, label %354
354:
  %355 = shl i64 %353, 3
  %356 = add i64 %355, %328
  %357 = inttoptr i64 %356 to ptr
  %358 = load i64, ptr %357, align 8
  %359 = add i64 %355, %330
  %360 = inttoptr i64 %359 to ptr
  store i64 %358, ptr %360, align 8
  br label %423
361:
  %362 = phi i64 [ %104, %101 ], [ %108, %378 ]
  %363 = phi i64 [ 0, %101 ], [ %398, %378 ]
  %364 = load i64, ptr %33, align 8
  %365 = icmp eq i64 %364, 0
  br i1 %365, label %554, label %366
366:
  %367 = load i64, ptr %34, align 8
  %368 = inttoptr i64 %367 to ptr
  %369 = load i64, ptr %368, align 8
  %370 = icmp eq i64 %369, 0
  br i1 %370, label %371, label %554
371:
  %372 = add nsw i64 %363, %362
  %373 = tail call i64 @llvm.smin.i64(i64 %83, i64 %372)
  %374 = load i64, ptr %0, align 8
  %375 = shl nsw i64 %374, 3
  %376 = sub i64 %373, %362
  %377 = icmp slt i64 %376, 1
  br i1 %377, label %554, label %547
378:
  %379 = phi i64 [ %427, %423 ], [ %322, %321 ]
  %380 = phi i32 [ %425, %423 ], [ 1, %321 ]
  %381 = inttoptr i64 %379 to ptr
  store i32 %380, ptr %381, align 4
  %382 = icmp eq i64 %420, %398
  br i1 %382, label %361, label %418
383:
  %384 = phi i64 [ %398, %383 ], [ 0, %67 ]
  %385 = phi i64 [ %387, %383 ], [ %94, %67 ]
  %386 = phi i64 [ %388, %383 ], [ %78, %67 ]
  %387 = add nsw i64 %385, -1
  %388 = add i64 %386, 1
  %389 = shl i64 %384, 3
  %390 = add i64 %389, %87
  %391 = inttoptr i64 %390 to ptr
  store i64 %386, ptr %391, align 8
  %392 = mul nsw i64 %386, %86
  %393 = add nsw i64 %392, %84
  %394 = inttoptr i64 %393 to ptr
  %395 = load i32, ptr %394, align 4
  %396 = icmp ne i32 %395, -1
  %397 = zext i1 %396 to i64
  %398 = add nuw nsw i64 %384, %397
  %399 = icmp samesign ugt i64 %385, 1
  br i1 %399, label %383, label %96
400:
  %401 = phi i64 [ %99, %98 ], [ %403, %400 ]
  %402 = phi i64 [ 0, %98 ], [ %404, %400 ]
  %403 = add nsw i64 %401, -1
  %404 = add nuw nsw i64 %402, 1
  %405 = shl i64 %402, 3
  %406 = add i64 %405, %87
  %407 = inttoptr i64 %406 to ptr
  %408 = load i64, ptr %407, align 8
  %409 = mul nsw i64 %408, %86
  %410 = add i64 %409, %100
  %411 = inttoptr i64 %410 to ptr
  %412 = load i32, ptr %411, align 4
  %413 = zext i32 %412 to i64
  %414 = shl nuw nsw i64 %413, 3
  %415 = add nsw i64 %414, %80
  %416 = inttoptr i64 %415 to ptr
  tail call void @llvm.prefetch.p0(ptr %416, i32 0, i32 3, i32 1)
  %417 = icmp samesign ugt i64 %401, 1
  br i1 %417, label %400, label %105
418:
  %419 = phi i64 [ 0, %105 ], [ %420, %378 ]
  %420 = add nuw nsw i64 %419, 1
  %421 = add nuw nsw i64 %419, 16
  %422 = icmp samesign ult i64 %421, %398
  br i1 %422, label %114, label %127
423:
  %424 = inttoptr i64 %134 to ptr
  %425 = load i32, ptr %424, align 4
  %426 = shl i64 %128, 2
  %427 = add i64 %426, %82
  br label %378
428:
  %429 = phi i64 [ %432, %545 ], [ %362, %547 ]
  %430 = phi i64 [ %431, %545 ], [ %552, %547 ]
  %431 = add nsw i64 %430, -1
  %432 = add i64 %429, 60
  %433 = icmp slt i64 %432, %373
  %434 = sub nsw i64 %373, %429
  %435 = select i1 %433, i64 60, i64 %434
  %436 = load i64, ptr %35, align 8
  %437 = icmp eq i64 %436, 0
  br i1 %437, label %446, label %438
438:
  %439 = load i64, ptr %23, align 8
  %440 = mul nsw i64 %429, %375
  %441 = add nsw i64 %439, %440
  %442 = load i64, ptr %33, align 8
  %443 = load i64, ptr %36, align 8
  %444 = inttoptr i64 %436 to ptr
  %445 = tail call i64 %444(i64 %441, i64 %435, i64 %442, i64 %443)
  br label %449
446:
  %447 = shl nsw i64 -1, %435
  %448 = xor i64 %447, -1
  br label %449
449:
  %450 = phi i64 [ %445, %438 ], [ %448, %446 ]
  %451 = icmp eq i64 %450, 0
  br i1 %451, label %545, label %452
452:
  %453 = phi i64 [ %457, %543 ], [ %450, %449 ]
  %454 = tail call i64 @llvm.cttz.i64(i64 %453, i1 true)
  %455 = add nsw i64 %454, %429
  %456 = add nsw i64 %453, -1
  %457 = and i64 %456, %453
  %458 = load i64, ptr %23, align 8
  %459 = mul nsw i64 %455, %375
  %460 = add nsw i64 %459, %458
  %461 = load i64, ptr %24, align 8
  %462 = shl i64 %455, 2
  %463 = add i64 %462, %461
  %464 = inttoptr i64 %463 to ptr
  %465 = load i32, ptr %464, align 4
  %466 = load i64, ptr %37, align 8
  %467 = icmp eq i64 %466, 0
  %468 = icmp eq i32 %465, -1
  %469 = select i1 %467, i1 true, i1 %468
  br i1 %469, label %470, label %472
470:
  %471 = load i64, ptr %33, align 8
  br label %488
472:
  %473 = zext i32 %465 to i64
  %474 = shl nuw nsw i64 %473, 3
  %475 = load i64, ptr %0, align 8
  %476 = mul nsw i64 %474, %475
  %477 = add nsw i64 %476, %458
  %478 = load i64, ptr %33, align 8
  %479 = icmp eq i64 %477, 0
  br i1 %479, label %488, label %480
480:
  %481 = load i64, ptr %38, align 8
  %482 = load i64, ptr %39, align 8
  %483 = icmp eq i64 %481, %482
  br i1 %483, label %484, label %488
484:
  %485 = inttoptr i64 %466 to ptr
  %486 = tail call i64 %485(i64 %460, i64 %477)
  %487 = and i64 %486, %478
  br label %488
488:
  %489 = phi i64 [ %477, %484 ], [ %477, %480 ], [ 0, %472 ], [ 0, %470 ]
  %490 = phi i64 [ %487, %484 ], [ %478, %480 ], [ %478, %472 ], [ %471, %470 ]
  %491 = icmp eq i64 %490, 0
  br i1 %491, label %543, label %492
492:
  %493 = load i64, ptr %38, align 8
  %494 = load i64, ptr %36, align 8
  %495 = inttoptr i64 %493 to ptr
  %496 = tail call i64 %495(i64 %460, i64 %489, i64 %490, i64 %494)
  %497 = icmp eq i64 %496, 0
  br i1 %497, label %543, label %498
498:
  %499 = add nsw i64 %455, 1
  br label %500
500:
  %501 = phi i64 [ %540, %539 ], [ %496, %498 ]
  %502 = phi i64 [ %541, %539 ], [ 0, %498 ]
  %503 = and i64 %501, 1
  %504 = icmp eq i64 %503, 0
  br i1 %504, label %539, label %505
505:
  %506 = load i64, ptr %40, align 8
  %507 = shl i64 %502, 3
  %508 = add i64 %506, %507
  %509 = inttoptr i64 %508 to ptr
  %510 = load i64, ptr %509, align 8
  %511 = icmp slt i64 %510, 1
  br i1 %511, label %537, label %512
512:
  %513 = add nsw i64 %510, -1
  %514 = load i64, ptr %23, align 8
  %515 = load i64, ptr %0, align 8
  %516 = shl nsw i64 %515, 3
  %517 = mul nsw i64 %516, %455
  %518 = add nsw i64 %517, %514
  %519 = mul nsw i64 %516, %513
  %520 = add nsw i64 %519, %514
  %521 = tail call i64 @llvm.smax.i64(i64 %515, i64 0)
  br label %522
522:
  %523 = phi i64 [ 0, %512 ], [ %528, %527 ]
  %524 = icmp eq i64 %523, %521
  br i1 %524, label %538, label %527
525:
  %526 = icmp ult i64 %532, %535
  br i1 %526, label %537, label %538
527:
  %528 = add nuw i64 %523, 1
  %529 = shl i64 %523, 3
  %530 = add i64 %518, %529
  %531 = inttoptr i64 %530 to ptr
  %532 = load i64, ptr %531, align 8
  %533 = add i64 %520, %529
  %534 = inttoptr i64 %533 to ptr
  %535 = load i64, ptr %534, align 8
  %536 = icmp eq i64 %532, %535
  br i1 %536, label %522, label %525
537:
  store i64 %499, ptr %509, align 8
  br label %538
538:
  store i64 1, ptr %41, align 8
  br label %539
539:
  %540 = ashr i64 %501, 1
  %541 = add nuw nsw i64 %502, 1
  %542 = icmp eq i64 %540, 0
  br i1 %542, label %543, label %500
543:
  %544 = icmp eq i64 %457, 0
  br i1 %544, label %545, label %452
545:
  %546 = icmp sgt i64 %430, 1
  br i1 %546, label %428, label %554
547:
  %548 = urem i64 %376, 60
  %549 = icmp ne i64 %548, 0
  %550 = udiv i64 %376, 60
  %551 = zext i1 %549 to i64
  %552 = add nuw nsw i64 %550, %551
  %553 = icmp eq i64 %552, 0
  br i1 %553, label %554, label %428
554:
  %555 = icmp sgt i64 %68, 1
  br i1 %555, label %67, label %52
556:
  ret i64 0
}
define noundef i64 @append(ptr %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5, i64 %6) nounwind {
  %8 = inttoptr i64 %2 to ptr
  br label %19
9:
  %10 = load i64, ptr %0, align 8
  %11 = getelementptr i8, ptr %0, i64 248
  %12 = load i64, ptr %11, align 8
  %13 = sub i64 %6, %5
  %14 = icmp sgt i64 %13, 0
  %15 = icmp eq i64 %12, 0
  %16 = icmp sgt i64 %12, 0
  %17 = xor i1 %14, %16
  %18 = select i1 %15, i1 true, i1 %17
  br i1 %18, label %412, label %88
19:
  %20 = phi i64 [ 7, %7 ], [ %21, %19 ]
  %21 = add nuw nsw i64 %20, 1
  %22 = load i64, ptr %8, align 8
  %23 = shl i64 %20, 3
  %24 = add i64 %22, %23
  %25 = inttoptr i64 %24 to ptr
  %26 = load i64, ptr %25, align 8
  %27 = getelementptr i64, ptr %0, i64 %20
  store i64 %26, ptr %27, align 8
  %28 = icmp eq i64 %21, 18
  br i1 %28, label %9, label %19
29:
  %30 = icmp sgt i64 %32, 1
  br i1 %30, label %31, label %412
31:
  %32 = phi i64 [ %95, %97 ], [ %34, %29 ]
  %33 = phi i64 [ %5, %97 ], [ %35, %29 ]
  %34 = add nsw i64 %32, -1
  %35 = add i64 %33, %12
  %36 = load i64, ptr %11, align 8
  %37 = sub nsw i64 %6, %33
  %38 = tail call i64 @llvm.smin.i64(i64 %37, i64 %36)
  %39 = load i64, ptr %98, align 8
  %40 = add nsw i64 %39, %33
  %41 = mul nsw i64 %33, %99
  %42 = add nsw i64 %41, %3
  %43 = load i64, ptr %100, align 8
  %44 = load i64, ptr %101, align 8
  %45 = load i64, ptr %102, align 8
  %46 = load i64, ptr %103, align 8
  %47 = icmp sgt i64 %43, 4
  %48 = add i64 %43, -5
  %49 = icmp ult i64 %48, 8
  %50 = icmp slt i64 %38, 1
  br i1 %49, label %107, label %113
51:
  %52 = cmpxchg ptr %409, i64 0, i64 %402 acq_rel acquire, align 8
  %53 = extractvalue { i64, i1 } %52, 1
  br i1 %53, label %72, label %54
54:
  br label %55
55:
  %56 = phi i64 [ %408, %54 ], [ %64, %71 ]
  %57 = load i64, ptr %102, align 8
  %58 = add nsw i64 %56, 8
  %59 = sub i64 %58, %57
  %60 = load i64, ptr %103, align 8
  %61 = shl i64 64, %60
  %62 = add nsw i64 %61, -1
  %63 = and i64 %62, %59
  %64 = add nsw i64 %63, %57
  %65 = inttoptr i64 %64 to ptr
  %66 = load atomic i64, ptr %65 acquire, align 8
  %67 = icmp eq i64 %66, 0
  br i1 %67, label %68, label %71
68:
  %69 = cmpxchg ptr %65, i64 0, i64 %402 acq_rel acquire, align 8
  %70 = extractvalue { i64, i1 } %69, 1
  br i1 %70, label %72, label %71
71:
  br label %55
72:
  %73 = phi i64 [ %408, %51 ], [ %64, %68 ]
  %74 = load i64, ptr %102, align 8
  %75 = load i64, ptr %103, align 8
  %76 = sub nsw i64 64, %75
  %77 = lshr i64 %402, %76
  %78 = shl i64 %77, 6
  %79 = add i64 %74, %78
  %80 = sub i64 %73, %79
  %81 = shl i64 64, %75
  %82 = add nsw i64 %81, -1
  %83 = and i64 %80, %82
  %84 = ashr i64 %83, 6
  %85 = load i64, ptr %106, align 8
  %86 = tail call i64 @llvm.smax.i64(i64 %84, i64 %85)
  store i64 %86, ptr %106, align 8
  %87 = icmp sgt i64 %381, 1
  br i1 %87, label %380, label %29
88:
  %89 = srem i64 %13, %12
  %90 = sub nsw i64 0, %89
  %91 = select i1 %14, i64 %89, i64 %90
  %92 = icmp sgt i64 %91, 0
  %93 = sdiv i64 %13, %12
  %94 = zext i1 %92 to i64
  %95 = add i64 %93, %94
  %96 = icmp sgt i64 %95, 0
  br i1 %96, label %97, label %412
97:
  %98 = getelementptr i8, ptr %0, i64 120
  %99 = shl nsw i64 %10, 3
  %100 = getelementptr i8, ptr %0, i64 432
  %101 = getelementptr i8, ptr %0, i64 256
  %102 = getelementptr i8, ptr %0, i64 96
  %103 = getelementptr i8, ptr %0, i64 104
  %104 = getelementptr i8, ptr %0, i64 64
  %105 = getelementptr i8, ptr %0, i64 88
  %106 = getelementptr i8, ptr %0, i64 152
  br label %31
107:
  br i1 %50, label %337, label %108
108:
  %109 = add nsw i64 %43, -4
  %110 = shl nuw nsw i64 %109, 2
  %111 = and i64 %110, 9223372036854775800
  %112 = shl nuw nsw i64 %109, 3
  br label %262
113:
  br i1 %50, label %337, label %114
114:
  %115 = add nsw i64 %43, -1
  %116 = icmp slt i64 %43, 2
  %117 = and i64 %115, -9223372036854775807
  %118 = icmp eq i64 %117, 1
  %119 = icmp ugt i64 %115, 1
  %120 = zext i1 %119 to i64
  %121 = zext i1 %118 to i64
  %122 = add nuw nsw i64 %121, %120
  %123 = and i64 %43, 1
  %124 = icmp eq i64 %123, 0
  %125 = shl i64 %115, 3
  %126 = tail call i64 @llvm.usub.sat.i64(i64 %43, i64 12)
  %127 = icmp sgt i64 %126, 0
  %128 = shl nsw i64 %126, 3
  %129 = sub nsw i64 %43, %126
  %130 = shl i64 %129, 2
  %131 = and i64 %130, -8
  %132 = add i64 %131, -16
  %133 = shl i64 %43, 3
  %134 = add i64 %133, -32
  %135 = icmp eq i64 %122, 0
  %136 = select i1 %116, i1 true, i1 %135
  br label %309
137:
  br i1 %127, label %138, label %180
138:
  %139 = phi i64 [ %178, %138 ], [ 0, %137 ]
  %140 = phi i64 [ %177, %138 ], [ -7046029254386353131, %137 ]
  %141 = shl nsw i64 %139, 3
  %142 = add nsw i64 %141, %316
  %143 = inttoptr i64 %142 to ptr
  %144 = load <8 x i32>, ptr %143, align 8
  %145 = add i64 %142, 32
  %146 = inttoptr i64 %145 to ptr
  %147 = load <8 x i32>, ptr %146, align 8
  %148 = add i64 %142, 64
  %149 = inttoptr i64 %148 to ptr
  %150 = load <8 x i32>, ptr %149, align 8
  %151 = add <8 x i32> %144, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %152 = bitcast <8 x i32> %151 to <4 x i64>
  %153 = bitcast <8 x i32> %151 to <4 x i64>
  %154 = and <4 x i64> %153, splat (i64 4294967295)
  %155 = lshr <4 x i64> %152, splat (i64 32)
  %156 = mul nuw <4 x i64> %154, %155
  %157 = add <8 x i32> %147, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %158 = bitcast <8 x i32> %157 to <4 x i64>
  %159 = bitcast <8 x i32> %157 to <4 x i64>
  %160 = and <4 x i64> %159, splat (i64 4294967295)
  %161 = lshr <4 x i64> %158, splat (i64 32)
  %162 = mul nuw <4 x i64> %160, %161
  %163 = add <8 x i32> %150, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %164 = bitcast <8 x i32> %163 to <4 x i64>
  %165 = bitcast <8 x i32> %163 to <4 x i64>
  %166 = and <4 x i64> %165, splat (i64 4294967295)
  %167 = lshr <4 x i64> %164, splat (i64 32)
  %168 = mul nuw <4 x i64> %166, %167
  %169 = add <4 x i64> %162, %156
  %170 = add <4 x i64> %169, %168
  %171 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %170)
  %172 = xor i64 %171, %140
  %173 = zext i64 %172 to i128
  %174 = mul nuw i128 %173, 15485907386658061715
  %175 = lshr i128 %174, 64
  %176 = xor i128 %175, %174
  %177 = trunc i128 %176 to i64
  %178 = add nuw nsw i64 %139, 12
  %179 = icmp slt i64 %178, %126
  br i1 %179, label %138, label %180
180:
  %181 = phi i64 [ -7046029254386353131, %137 ], [ %177, %138 ]
  %182 = add nsw i64 %316, %128
  %183 = inttoptr i64 %182 to ptr
  %184 = load <8 x i32>, ptr %183, align 8
  %185 = add i64 %132, %182
  %186 = inttoptr i64 %185 to ptr
  %187 = load <8 x i32>, ptr %186, align 8
  %188 = add i64 %134, %316
  %189 = inttoptr i64 %188 to ptr
  %190 = load <8 x i32>, ptr %189, align 8
  %191 = add <8 x i32> %184, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %192 = bitcast <8 x i32> %191 to <4 x i64>
  %193 = bitcast <8 x i32> %191 to <4 x i64>
  %194 = and <4 x i64> %193, splat (i64 4294967295)
  %195 = lshr <4 x i64> %192, splat (i64 32)
  %196 = mul nuw <4 x i64> %194, %195
  %197 = add <8 x i32> %187, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %198 = bitcast <8 x i32> %197 to <4 x i64>
  %199 = bitcast <8 x i32> %197 to <4 x i64>
  %200 = and <4 x i64> %199, splat (i64 4294967295)
  %201 = lshr <4 x i64> %198, splat (i64 32)
  %202 = mul nuw <4 x i64> %200, %201
  %203 = add <8 x i32> %190, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %204 = bitcast <8 x i32> %203 to <4 x i64>
  %205 = bitcast <8 x i32> %203 to <4 x i64>
  %206 = and <4 x i64> %205, splat (i64 4294967295)
  %207 = lshr <4 x i64> %204, splat (i64 32)
  %208 = mul nuw <4 x i64> %206, %207
  %209 = add <4 x i64> %202, %196
  %210 = add <4 x i64> %209, %208
  %211 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %210)
  %212 = xor i64 %211, %181
  %213 = zext i64 %212 to i128
  %214 = mul nuw i128 %213, 15485907386658061715
  %215 = lshr i128 %214, 64
  %216 = xor i128 %215, %214
  %217 = trunc i128 %216 to i64
  br label %317
218:
  br i1 %136, label %219, label %236
219:
  %220 = phi i64 [ -7046029254386353131, %218 ], [ %258, %238 ]
  br i1 %124, label %226, label %221
221:
  %222 = add i64 %316, %125
  %223 = inttoptr i64 %222 to ptr
  %224 = load i64, ptr %223, align 8
  %225 = xor i64 %224, %220
  br label %226
226:
  %227 = phi i64 [ %225, %221 ], [ %220, %219 ]
  %228 = lshr i64 %227, 32
  %229 = xor i64 %228, %227
  %230 = mul i64 %229, -2960836687051489901
  %231 = lshr i64 %230, 32
  %232 = xor i64 %231, %230
  %233 = mul i64 %232, -2960836687051489901
  %234 = lshr i64 %233, 32
  %235 = xor i64 %234, %233
  br label %317
236:
  %237 = add i64 %316, 8
  br label %238
238:
  %239 = phi i64 [ -7046029254386353131, %236 ], [ %258, %238 ]
  %240 = phi i64 [ 0, %236 ], [ %243, %238 ]
  %241 = phi i64 [ %122, %236 ], [ %242, %238 ]
  %242 = add nsw i64 %241, -1
  %243 = add nuw nsw i64 %240, 2
  %244 = shl i64 %240, 3
  %245 = add i64 %244, %316
  %246 = inttoptr i64 %245 to ptr
  %247 = load i64, ptr %246, align 8
  %248 = xor i64 %247, -2960836687051489901
  %249 = add i64 %237, %244
  %250 = inttoptr i64 %249 to ptr
  %251 = load i64, ptr %250, align 8
  %252 = xor i64 %251, %239
  %253 = zext i64 %248 to i128
  %254 = zext i64 %252 to i128
  %255 = mul nuw i128 %254, %253
  %256 = lshr i128 %255, 64
  %257 = xor i128 %256, %255
  %258 = trunc i128 %257 to i64
  %259 = icmp sgt i64 %241, 1
  br i1 %259, label %238, label %219
260:
  %261 = sub nsw i64 64, %46
  br label %323
262:
  %263 = phi i64 [ %38, %108 ], [ %265, %262 ]
  %264 = phi i64 [ 0, %108 ], [ %266, %262 ]
  %265 = add nsw i64 %263, -1
  %266 = add nuw nsw i64 %264, 1
  %267 = shl i64 %264, 3
  %268 = mul nsw i64 %267, %10
  %269 = add nsw i64 %268, %42
  %270 = inttoptr i64 %269 to ptr
  %271 = load <8 x i32>, ptr %270, align 8
  %272 = add i64 %269, %111
  %273 = inttoptr i64 %272 to ptr
  %274 = load <8 x i32>, ptr %273, align 8
  %275 = add i64 %269, %112
  %276 = inttoptr i64 %275 to ptr
  %277 = load <8 x i32>, ptr %276, align 8
  %278 = add <8 x i32> %271, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %279 = bitcast <8 x i32> %278 to <4 x i64>
  %280 = bitcast <8 x i32> %278 to <4 x i64>
  %281 = and <4 x i64> %280, splat (i64 4294967295)
  %282 = lshr <4 x i64> %279, splat (i64 32)
  %283 = mul nuw <4 x i64> %281, %282
  %284 = add <8 x i32> %274, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %285 = bitcast <8 x i32> %284 to <4 x i64>
  %286 = bitcast <8 x i32> %284 to <4 x i64>
  %287 = and <4 x i64> %286, splat (i64 4294967295)
  %288 = lshr <4 x i64> %285, splat (i64 32)
  %289 = mul nuw <4 x i64> %287, %288
  %290 = add <8 x i32> %277, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %291 = bitcast <8 x i32> %290 to <4 x i64>
  %292 = bitcast <8 x i32> %290 to <4 x i64>
  %293 = and <4 x i64> %292, splat (i64 4294967295)
  %294 = lshr <4 x i64> %291, splat (i64 32)
  %295 = mul nuw <4 x i64> %293, %294
  %296 = add <4 x i64> %289, %283
  %297 = add <4 x i64> %296, %295
  %298 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %297)
  %299 = xor i64 %298, -7046029254386353131
  %300 = zext i64 %299 to i128
  %301 = mul nuw i128 %300, 15485907386658061715
  %302 = lshr i128 %301, 64
  %303 = xor i128 %302, %301
  %304 = trunc i128 %303 to i64
  %305 = or i64 %304, 4294967296
  %306 = add i64 %267, %44
  %307 = inttoptr i64 %306 to ptr
  store i64 %305, ptr %307, align 8
  %308 = icmp samesign ugt i64 %263, 1
  br i1 %308, label %262, label %260
309:
  %310 = phi i64 [ %38, %114 ], [ %312, %317 ]
  %311 = phi i64 [ 0, %114 ], [ %313, %317 ]
  %312 = add nsw i64 %310, -1
  %313 = add nuw nsw i64 %311, 1
  %314 = shl i64 %311, 3
  %315 = mul nsw i64 %314, %10
  %316 = add nsw i64 %315, %42
  br i1 %47, label %137, label %218
317:
  %318 = phi i64 [ %217, %180 ], [ %235, %226 ]
  %319 = or i64 %318, 4294967296
  %320 = add i64 %314, %44
  %321 = inttoptr i64 %320 to ptr
  store i64 %319, ptr %321, align 8
  %322 = icmp samesign ugt i64 %310, 1
  br i1 %322, label %309, label %260
323:
  %324 = phi i64 [ %38, %260 ], [ %326, %323 ]
  %325 = phi i64 [ 0, %260 ], [ %327, %323 ]
  %326 = add nsw i64 %324, -1
  %327 = add nuw nsw i64 %325, 1
  %328 = shl i64 %325, 3
  %329 = add i64 %328, %44
  %330 = inttoptr i64 %329 to ptr
  %331 = load i64, ptr %330, align 8
  %332 = lshr i64 %331, %261
  %333 = shl nsw i64 %332, 6
  %334 = add nsw i64 %333, %45
  %335 = inttoptr i64 %334 to ptr
  tail call void @llvm.prefetch.p0(ptr %335, i32 0, i32 3, i32 1)
  %336 = icmp samesign ugt i64 %324, 1
  br i1 %336, label %323, label %337
337:
  %338 = phi i1 [ true, %107 ], [ true, %113 ], [ false, %323 ]
  %339 = phi i64 [ 0, %107 ], [ 0, %113 ], [ %38, %323 ]
  %340 = load i64, ptr %104, align 8
  %341 = mul nsw i64 %40, %99
  %342 = add nsw i64 %340, %341
  %343 = mul nsw i64 %38, %10
  %344 = icmp sgt i64 %343, 3
  br i1 %344, label %345, label %356
345:
  %346 = phi i64 [ %353, %345 ], [ 0, %337 ]
  %347 = shl nsw i64 %346, 3
  %348 = add nsw i64 %347, %42
  %349 = add nsw i64 %347, %342
  %350 = inttoptr i64 %348 to ptr
  %351 = load <4 x i64>, ptr %350, align 8
  %352 = inttoptr i64 %349 to ptr
  store <4 x i64> %351, ptr %352, align 8
  %353 = add nuw nsw i64 %346, 4
  %354 = add nuw nsw i64 %346, 8
  %355 = icmp sgt i64 %354, %343
  br i1 %355, label %356, label %345
356:
  %357 = phi i64 [ 0, %337 ], [ %353, %345 ]
  %358 = and i64 %343, 2
  %359 = icmp eq i64 %358, 0
  br i1 %359, label %368, label %360
360:
  %361 = shl nsw i64 %357, 3
  %362 = add nsw i64 %361, %42
  %363 = add nsw i64 %361, %342
  %364 = inttoptr i64 %362 to ptr
  %365 = load <2 x i64>, ptr %364, align 8
  %366 = inttoptr i64 %363 to ptr
  store <2 x i64> %365, ptr %366, align 8
  %367 = add nsw i64 %357, 2
  br label %368
368:
  %369 = phi i64 [ %367, %360 ], [ %357, %356 ]
  %370 = and i64 %343, 1
  %371 = icmp eq i64 %370, 0
  br i1 %371, label %379, label %372
372:
  %373 = shl i64 %369, 3
  %374 = add i64 %373, %42
  %375 = inttoptr i64 %374 to ptr
  %376 = load i64, ptr %375, align 8
  %377 = add i64 %373, %342
  %378 = inttoptr i64 %377 to ptr
  store i64 %376, ptr %378, align 8
  br label %379
379:
  br i1 %338, label %29, label %380
380:
  %381 = phi i64 [ %383, %72 ], [ %339, %379 ]
  %382 = phi i64 [ %384, %72 ], [ 0, %379 ]
  %383 = add nsw i64 %381, -1
  %384 = add nuw nsw i64 %382, 1
  %385 = load i64, ptr %105, align 8
  %386 = add nsw i64 %382, %40
  %387 = add nsw i64 %382, %33
  %388 = shl i64 %387, 2
  %389 = add i64 %388, %4
  %390 = inttoptr i64 %389 to ptr
  %391 = load i32, ptr %390, align 4
  %392 = shl i64 %386, 2
  %393 = add i64 %392, %385
  %394 = inttoptr i64 %393 to ptr
  store i32 %391, ptr %394, align 4
  %395 = load i64, ptr %101, align 8
  %396 = shl i64 %382, 3
  %397 = add i64 %395, %396
  %398 = inttoptr i64 %397 to ptr
  %399 = load i64, ptr %398, align 8
  %400 = and i64 %399, -4294967296
  %401 = add nsw i64 %386, 1
  %402 = or i64 %400, %401
  %403 = load i64, ptr %103, align 8
  %404 = sub nsw i64 64, %403
  %405 = lshr i64 %399, %404
  %406 = shl nsw i64 %405, 6
  %407 = load i64, ptr %102, align 8
  %408 = add nsw i64 %406, %407
  %409 = inttoptr i64 %408 to ptr
  %410 = load atomic i64, ptr %409 acquire, align 8
  %411 = icmp eq i64 %410, 0
  br i1 %411, label %51, label %54
412:
  ret i64 0
}
define noundef i64 @collect_counters(ptr %0, i64 %1, ptr %2, i64 %3) nounwind {
  %5 = getelementptr i8, ptr %0, i64 360
  %6 = load i64, ptr %5, align 8
  %7 = getelementptr i8, ptr %2, i64 360
  %8 = load i64, ptr %7, align 8
  %9 = add nsw i64 %8, %6
  store i64 %9, ptr %5, align 8
  store i64 0, ptr %7, align 8
  %10 = getelementptr i8, ptr %0, i64 160
  %11 = load i64, ptr %10, align 8
  %12 = getelementptr i8, ptr %2, i64 160
  %13 = load i64, ptr %12, align 8
  %14 = add nsw i64 %13, %11
  store i64 %14, ptr %10, align 8
  store i64 0, ptr %12, align 8
  %15 = getelementptr i8, ptr %0, i64 152
  %16 = load i64, ptr %15, align 8
  %17 = getelementptr i8, ptr %2, i64 152
  %18 = load i64, ptr %17, align 8
  %19 = tail call i64 @llvm.smax.i64(i64 %18, i64 %16)
  store i64 %19, ptr %15, align 8
  store i64 0, ptr %17, align 8
  %20 = getelementptr i8, ptr %2, i64 336
  %21 = load i64, ptr %20, align 8
  %22 = getelementptr i8, ptr %0, i64 336
  %23 = load i64, ptr %22, align 8
  %24 = inttoptr i64 %23 to ptr
  %25 = load i64, ptr %24, align 8
  %26 = inttoptr i64 %21 to ptr
  %27 = load i64, ptr %26, align 8
  %28 = add nsw i64 %27, %25
  store i64 %28, ptr %24, align 8
  store i64 0, ptr %26, align 8
  %29 = getelementptr i8, ptr %2, i64 384
  %30 = load i64, ptr %29, align 8
  %31 = icmp slt i64 %30, 1
  br i1 %31, label %49, label %32
32:
  %33 = getelementptr i8, ptr %2, i64 328
  %34 = getelementptr i8, ptr %0, i64 328
  br label %35
35:
  %36 = phi i64 [ 0, %32 ], [ %37, %35 ]
  %37 = add nuw nsw i64 %36, 1
  %38 = shl i64 %36, 3
  %39 = load i64, ptr %33, align 8
  %40 = load i64, ptr %34, align 8
  %41 = add i64 %40, %38
  %42 = inttoptr i64 %41 to ptr
  %43 = load i64, ptr %42, align 8
  %44 = add i64 %39, %38
  %45 = inttoptr i64 %44 to ptr
  %46 = load i64, ptr %45, align 8
  %47 = add nsw i64 %46, %43
  store i64 %47, ptr %42, align 8
  store i64 0, ptr %45, align 8
  %48 = icmp eq i64 %37, %30
  br i1 %48, label %49, label %35
49:
  ret i64 0
}
declare i64 @llvm.smin.i64(i64, i64)
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.usub.sat.i64(i64, i64)
declare i64 @llvm.umin.i64(i64, i64)
declare i64 @llvm.vector.reduce.add.v4i64(<4 x i64>)
