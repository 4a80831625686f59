; made from 6158e32c2ecc6524dbde585e1e817cfe4ca647112ef2c070046b13d29ee13184
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.14; python tests/generate_kernels.py writes it again
define internal fastcc void @expand_chunks_0(ptr noalias nonnull writeonly %0, ptr %1, i64 %2) nounwind {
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
  %82 = phi i64 [ 3, %98 ], [ 0, %83 ], [ 0, %77 ], [ %1934, %4756 ]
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
  %115 = inttoptr i64 %107 to ptr
  %116 = add i64 %107, 8
  %117 = inttoptr i64 %116 to ptr
  %118 = add i64 %107, 16
  %119 = inttoptr i64 %118 to ptr
  %120 = add i64 %107, 24
  %121 = inttoptr i64 %120 to ptr
  %122 = inttoptr i64 %108 to ptr
  %123 = inttoptr i64 %109 to ptr
  br label %124
124:
  %125 = phi i64 [ %103, %102 ], [ %1927, %1925 ]
  %126 = phi i64 [ 0, %102 ], [ %1926, %1925 ]
  %127 = phi i64 [ 0, %102 ], [ %150, %1925 ]
  %128 = phi i64 [ 0, %102 ], [ %152, %1925 ]
  %129 = icmp slt i64 %125, %114
  %130 = icmp slt i64 %126, %111
  %131 = select i1 %129, i1 %130, i1 false
  %132 = icmp slt i64 %128, 4096
  %133 = select i1 %131, i1 %132, i1 false
  br i1 %133, label %134, label %400
134:
  %135 = load i64, ptr %29, align 8
  %136 = mul nsw i64 %125, %105
  %137 = add nsw i64 %135, %136
  %138 = mul nsw i64 %126, %105
  %139 = add nsw i64 %138, %112
  %140 = load i64, ptr %115, align 8
  store i64 0, ptr %117, align 8
  store i64 0, ptr %119, align 8
  store i64 0, ptr %121, align 8
  %141 = tail call i64 %122(i64 %137, i64 %139, i64 %106, i64 %110, i64 %107, i64 %109)
  %142 = icmp sgt i64 %141, %106
  br i1 %142, label %143, label %144
143:
  store i64 %141, ptr %39, align 8
  br label %400
144:
  %145 = load i64, ptr %115, align 8
  %146 = sub nsw i64 %145, %140
  %147 = load i64, ptr %123, align 8
  %148 = add nsw i64 %147, %141
  %149 = add nsw i64 %148, %146
  %150 = add nsw i64 %149, %127
  %151 = add nsw i64 %128, 1
  %152 = add i64 %151, %148
  %153 = icmp eq i64 %148, 0
  br i1 %153, label %162, label %154
154:
  %155 = load i64, ptr %117, align 8
  %156 = load i64, ptr %119, align 8
  %157 = or i64 %156, %155
  %158 = icmp eq i64 %157, 0
  br i1 %158, label %159, label %162
159:
  %160 = load i64, ptr %121, align 8
  %161 = icmp sgt i64 %160, 1
  br i1 %161, label %162, label %312
162:
  %163 = load i64, ptr %22, align 8
  %164 = add i64 %163, 8
  %165 = inttoptr i64 %164 to ptr
  %166 = load i64, ptr %165, align 8
  %167 = add i64 %163, 24
  %168 = inttoptr i64 %167 to ptr
  %169 = load i64, ptr %168, align 8
  %170 = add i64 %163, 16
  %171 = inttoptr i64 %170 to ptr
  %172 = load i64, ptr %171, align 8
  %173 = icmp eq i64 %172, 0
  br i1 %173, label %310, label %174
174:
  %175 = add nsw i64 %125, 1
  br label %176
176:
  %177 = phi i64 [ %172, %174 ], [ %216, %215 ]
  %178 = phi i64 [ 64, %174 ], [ %217, %215 ]
  %179 = and i64 %177, 1
  %180 = icmp eq i64 %179, 0
  br i1 %180, label %215, label %181
181:
  %182 = load i64, ptr %30, align 8
  %183 = shl i64 %178, 3
  %184 = add i64 %182, %183
  %185 = inttoptr i64 %184 to ptr
  %186 = load i64, ptr %185, align 8
  %187 = icmp slt i64 %186, 1
  br i1 %187, label %213, label %188
188:
  %189 = add nsw i64 %186, -1
  %190 = load i64, ptr %29, align 8
  %191 = load i64, ptr %1, align 8
  %192 = shl nsw i64 %191, 3
  %193 = mul nsw i64 %192, %125
  %194 = add nsw i64 %193, %190
  %195 = mul nsw i64 %192, %189
  %196 = add nsw i64 %195, %190
  %197 = tail call i64 @llvm.smax.i64(i64 %191, i64 0)
  br label %198
198:
  %199 = phi i64 [ 0, %188 ], [ %204, %203 ]
  %200 = icmp eq i64 %199, %197
  br i1 %200, label %214, label %203
201:
  %202 = icmp ult i64 %208, %211
  br i1 %202, label %213, label %214
203:
  %204 = add nuw i64 %199, 1
  %205 = shl i64 %199, 3
  %206 = add i64 %194, %205
  %207 = inttoptr i64 %206 to ptr
  %208 = load i64, ptr %207, align 8
  %209 = add i64 %196, %205
  %210 = inttoptr i64 %209 to ptr
  %211 = load i64, ptr %210, align 8
  %212 = icmp eq i64 %208, %211
  br i1 %212, label %198, label %201
213:
  store i64 %175, ptr %185, align 8
  br label %214
214:
  store i64 1, ptr %31, align 8
  br label %215
215:
  %216 = ashr i64 %177, 1
  %217 = add nuw nsw i64 %178, 1
  %218 = icmp eq i64 %216, 0
  br i1 %218, label %310, label %176
219:
  %220 = icmp slt i64 %166, 1048577
  %221 = shl i64 %166, 3
  %222 = add i64 %221, 1024
  %223 = select i1 %220, i64 %222, i64 8389632
  %224 = load i64, ptr %30, align 8
  %225 = add i64 %224, %223
  %226 = inttoptr i64 %225 to ptr
  %227 = load i64, ptr %226, align 8
  %228 = icmp slt i64 %227, 1
  br i1 %228, label %254, label %229
229:
  %230 = add nsw i64 %227, -1
  %231 = load i64, ptr %29, align 8
  %232 = load i64, ptr %1, align 8
  %233 = shl nsw i64 %232, 3
  %234 = mul nsw i64 %233, %125
  %235 = add nsw i64 %234, %231
  %236 = mul nsw i64 %233, %230
  %237 = add nsw i64 %236, %231
  %238 = tail call i64 @llvm.smax.i64(i64 %232, i64 0)
  br label %239
239:
  %240 = phi i64 [ 0, %229 ], [ %245, %244 ]
  %241 = icmp eq i64 %240, %238
  br i1 %241, label %256, label %244
242:
  %243 = icmp ult i64 %249, %252
  br i1 %243, label %254, label %256
244:
  %245 = add nuw i64 %240, 1
  %246 = shl i64 %240, 3
  %247 = add i64 %235, %246
  %248 = inttoptr i64 %247 to ptr
  %249 = load i64, ptr %248, align 8
  %250 = add i64 %237, %246
  %251 = inttoptr i64 %250 to ptr
  %252 = load i64, ptr %251, align 8
  %253 = icmp eq i64 %249, %252
  br i1 %253, label %239, label %242
254:
  %255 = add nsw i64 %125, 1
  store i64 %255, ptr %226, align 8
  br label %256
256:
  store i64 1, ptr %31, align 8
  br label %312
257:
  %258 = icmp eq i64 %169, 3
  br i1 %258, label %259, label %268
259:
  %260 = load i64, ptr %33, align 8
  %261 = load i64, ptr %25, align 8
  %262 = shl i64 %260, 3
  %263 = add i64 %262, -8
  %264 = add i64 %263, %261
  %265 = inttoptr i64 %264 to ptr
  %266 = load i64, ptr %265, align 8
  %267 = add nsw i64 %266, 1
  store i64 %267, ptr %265, align 8
  br label %312
268:
  %269 = load i64, ptr %32, align 8
  %270 = icmp eq i64 %269, 0
  br i1 %270, label %312, label %271
271:
  %272 = icmp eq i64 %169, 2
  %273 = sub i64 0, %169
  %274 = icmp eq i64 %149, %273
  %275 = select i1 %272, i1 true, i1 %274
  br i1 %275, label %276, label %312
276:
  %277 = load i64, ptr %30, align 8
  %278 = add i64 %277, 1024
  %279 = inttoptr i64 %278 to ptr
  %280 = load i64, ptr %279, align 8
  %281 = icmp slt i64 %280, 1
  br i1 %281, label %307, label %282
282:
  %283 = add nsw i64 %280, -1
  %284 = load i64, ptr %29, align 8
  %285 = load i64, ptr %1, align 8
  %286 = shl nsw i64 %285, 3
  %287 = mul nsw i64 %286, %125
  %288 = add nsw i64 %287, %284
  %289 = mul nsw i64 %286, %283
  %290 = add nsw i64 %289, %284
  %291 = tail call i64 @llvm.smax.i64(i64 %285, i64 0)
  br label %292
292:
  %293 = phi i64 [ 0, %282 ], [ %298, %297 ]
  %294 = icmp eq i64 %293, %291
  br i1 %294, label %309, label %297
295:
  %296 = icmp ult i64 %302, %305
  br i1 %296, label %307, label %309
297:
  %298 = add nuw i64 %293, 1
  %299 = shl i64 %293, 3
  %300 = add i64 %288, %299
  %301 = inttoptr i64 %300 to ptr
  %302 = load i64, ptr %301, align 8
  %303 = add i64 %290, %299
  %304 = inttoptr i64 %303 to ptr
  %305 = load i64, ptr %304, align 8
  %306 = icmp eq i64 %302, %305
  br i1 %306, label %292, label %295
307:
  %308 = add nsw i64 %125, 1
  store i64 %308, ptr %279, align 8
  br label %309
309:
  store i64 1, ptr %31, align 8
  br label %312
310:
  %311 = icmp eq i64 %166, 0
  br i1 %311, label %257, label %219
312:
  %313 = load i64, ptr %34, align 8
  %314 = icmp eq i64 %313, 0
  br i1 %314, label %373, label %315
315:
  %316 = load i64, ptr %35, align 8
  %317 = load i64, ptr %36, align 8
  %318 = load i64, ptr %1, align 8
  %319 = and i64 %318, 1
  %320 = icmp eq i64 %319, 0
  br i1 %320, label %327, label %321
321:
  %322 = shl i64 %318, 3
  %323 = add i64 %137, -8
  %324 = add i64 %323, %322
  %325 = inttoptr i64 %324 to ptr
  %326 = load i64, ptr %325, align 8
  br label %327
327:
  %328 = phi i64 [ %326, %321 ], [ -7046029254386353131, %315 ]
  %329 = icmp slt i64 %318, 2
  br i1 %329, label %330, label %339
330:
  %331 = phi i64 [ %328, %339 ], [ %328, %327 ], [ %371, %349 ]
  %332 = mul i64 %331, -2960836687051489901
  %333 = lshr i64 %332, 49
  %334 = and i64 %333, %317
  %335 = shl i64 %318, 3
  %336 = mul i64 %335, %334
  %337 = add nsw i64 %336, %316
  %338 = icmp slt i64 %318, 4
  br i1 %338, label %1694, label %1683
339:
  %340 = add nsw i64 %318, -1
  %341 = and i64 %340, -9223372036854775807
  %342 = icmp eq i64 %341, 1
  %343 = lshr i64 %340, 1
  %344 = zext i1 %342 to i64
  %345 = add nuw nsw i64 %343, %344
  %346 = icmp eq i64 %345, 0
  br i1 %346, label %330, label %347
347:
  %348 = add i64 %137, 8
  br label %349
349:
  %350 = phi i64 [ %328, %347 ], [ %371, %349 ]
  %351 = phi i64 [ %345, %347 ], [ %353, %349 ]
  %352 = phi i64 [ 0, %347 ], [ %354, %349 ]
  %353 = add nsw i64 %351, -1
  %354 = add nuw i64 %352, 2
  %355 = shl i64 %352, 3
  %356 = add i64 %355, %137
  %357 = inttoptr i64 %356 to ptr
  %358 = load i64, ptr %357, align 8
  %359 = xor i64 %358, -2960836687051489901
  %360 = add i64 %348, %355
  %361 = inttoptr i64 %360 to ptr
  %362 = load i64, ptr %361, align 8
  %363 = add i64 %352, -7046029254386353131
  %364 = xor i64 %362, %363
  %365 = zext i64 %359 to i128
  %366 = zext i64 %364 to i128
  %367 = mul nuw i128 %366, %365
  %368 = lshr i128 %367, 64
  %369 = xor i128 %368, %367
  %370 = trunc i128 %369 to i64
  %371 = xor i64 %350, %370
  %372 = icmp samesign ugt i64 %351, 1
  br i1 %372, label %349, label %330
373:
  %374 = phi i64 [ %141, %312 ], [ 0, %1715 ], [ %1796, %1795 ], [ %1799, %1798 ]
  %375 = trunc i64 %125 to i32
  %376 = insertelement <24 x i32> poison, i32 %375, i64 0
  %377 = shufflevector <24 x i32> %376, <24 x i32> poison, <24 x i32> zeroinitializer
  %378 = shl i64 %126, 2
  %379 = add i64 %378, %113
  %380 = inttoptr i64 %379 to ptr
  store <24 x i32> %377, ptr %380, align 4
  %381 = add i64 %374, -24
  %382 = icmp slt i64 %381, 1
  br i1 %382, label %1925, label %383
383:
  %384 = urem i64 %381, 24
  %385 = icmp ne i64 %384, 0
  %386 = udiv i64 %381, 24
  %387 = zext i1 %385 to i64
  %388 = add nuw nsw i64 %386, %387
  %389 = icmp eq i64 %388, 0
  br i1 %389, label %1925, label %390
390:
  %391 = phi i64 [ %393, %390 ], [ %388, %383 ]
  %392 = phi i64 [ %394, %390 ], [ 24, %383 ]
  %393 = add nsw i64 %391, -1
  %394 = add i64 %392, 24
  %395 = add nsw i64 %392, %126
  %396 = shl i64 %395, 2
  %397 = add i64 %396, %113
  %398 = inttoptr i64 %397 to ptr
  store <24 x i32> %377, ptr %398, align 4
  %399 = icmp samesign ugt i64 %391, 1
  br i1 %399, label %390, label %1925
400:
  %401 = phi i64 [ %125, %143 ], [ %125, %124 ], [ %1927, %1925 ]
  %402 = phi i64 [ 4, %143 ], [ 0, %124 ], [ 0, %1925 ]
  %403 = phi i64 [ %126, %143 ], [ %126, %124 ], [ %1926, %1925 ]
  %404 = phi i64 [ %127, %143 ], [ %127, %124 ], [ %150, %1925 ]
  %405 = phi i64 [ %128, %143 ], [ %128, %124 ], [ %152, %1925 ]
  %406 = load i64, ptr %37, align 8
  %407 = inttoptr i64 %406 to ptr
  %408 = load i64, ptr %407, align 8
  %409 = icmp eq i64 %408, 0
  br i1 %409, label %411, label %410
410:
  store i64 0, ptr %40, align 8
  br label %1932
411:
  %412 = load i64, ptr %1, align 8
  %413 = load i64, ptr %41, align 8
  %414 = icmp slt i64 %413, %412
  %415 = icmp sgt i64 %412, 4
  %416 = or i1 %415, %414
  br i1 %416, label %420, label %417
417:
  %418 = load i64, ptr %42, align 8
  %419 = icmp eq i64 %418, 0
  br i1 %419, label %652, label %420
420:
  %421 = load i64, ptr %44, align 8
  %422 = load i64, ptr %47, align 8
  %423 = load i64, ptr %48, align 8
  %424 = icmp sgt i64 %413, 4
  %425 = add i64 %413, -5
  %426 = icmp ult i64 %425, 8
  %427 = icmp slt i64 %403, 1
  br i1 %426, label %428, label %434
428:
  br i1 %427, label %1677, label %429
429:
  %430 = add nsw i64 %413, -4
  %431 = shl nuw nsw i64 %430, 2
  %432 = and i64 %431, 9223372036854775800
  %433 = shl nuw nsw i64 %430, 3
  br label %583
434:
  br i1 %427, label %1677, label %435
435:
  %436 = add nsw i64 %413, -1
  %437 = icmp slt i64 %413, 2
  %438 = and i64 %436, -9223372036854775807
  %439 = icmp eq i64 %438, 1
  %440 = icmp ugt i64 %436, 1
  %441 = zext i1 %440 to i64
  %442 = zext i1 %439 to i64
  %443 = add nuw nsw i64 %442, %441
  %444 = and i64 %413, 1
  %445 = icmp eq i64 %444, 0
  %446 = shl i64 %436, 3
  %447 = tail call i64 @llvm.usub.sat.i64(i64 %413, i64 12)
  %448 = icmp sgt i64 %447, 0
  %449 = shl nsw i64 %447, 3
  %450 = sub nsw i64 %413, %447
  %451 = shl i64 %450, 2
  %452 = and i64 %451, -8
  %453 = add i64 %452, -16
  %454 = shl i64 %413, 3
  %455 = add i64 %454, -32
  %456 = icmp eq i64 %443, 0
  %457 = select i1 %437, i1 true, i1 %456
  br label %628
458:
  br i1 %448, label %459, label %501
459:
  %460 = phi i64 [ %498, %459 ], [ -7046029254386353131, %458 ]
  %461 = phi i64 [ %499, %459 ], [ 0, %458 ]
  %462 = shl nsw i64 %461, 3
  %463 = add nsw i64 %462, %633
  %464 = inttoptr i64 %463 to ptr
  %465 = load <8 x i32>, ptr %464, align 8
  %466 = add i64 %463, 32
  %467 = inttoptr i64 %466 to ptr
  %468 = load <8 x i32>, ptr %467, align 8
  %469 = add i64 %463, 64
  %470 = inttoptr i64 %469 to ptr
  %471 = load <8 x i32>, ptr %470, align 8
  %472 = add <8 x i32> %465, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %473 = bitcast <8 x i32> %472 to <4 x i64>
  %474 = bitcast <8 x i32> %472 to <4 x i64>
  %475 = and <4 x i64> %474, splat (i64 4294967295)
  %476 = lshr <4 x i64> %473, splat (i64 32)
  %477 = mul nuw <4 x i64> %475, %476
  %478 = add <8 x i32> %468, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %479 = bitcast <8 x i32> %478 to <4 x i64>
  %480 = bitcast <8 x i32> %478 to <4 x i64>
  %481 = and <4 x i64> %480, splat (i64 4294967295)
  %482 = lshr <4 x i64> %479, splat (i64 32)
  %483 = mul nuw <4 x i64> %481, %482
  %484 = add <8 x i32> %471, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %485 = bitcast <8 x i32> %484 to <4 x i64>
  %486 = bitcast <8 x i32> %484 to <4 x i64>
  %487 = and <4 x i64> %486, splat (i64 4294967295)
  %488 = lshr <4 x i64> %485, splat (i64 32)
  %489 = mul nuw <4 x i64> %487, %488
  %490 = add <4 x i64> %483, %477
  %491 = add <4 x i64> %490, %489
  %492 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %491)
  %493 = xor i64 %492, %460
  %494 = zext i64 %493 to i128
  %495 = mul nuw i128 %494, 15485907386658061715
  %496 = lshr i128 %495, 64
  %497 = xor i128 %496, %495
  %498 = trunc i128 %497 to i64
  %499 = add nuw nsw i64 %461, 12
  %500 = icmp slt i64 %499, %447
  br i1 %500, label %459, label %501
501:
  %502 = phi i64 [ -7046029254386353131, %458 ], [ %498, %459 ]
  %503 = add nsw i64 %633, %449
  %504 = inttoptr i64 %503 to ptr
  %505 = load <8 x i32>, ptr %504, align 8
  %506 = add i64 %453, %503
  %507 = inttoptr i64 %506 to ptr
  %508 = load <8 x i32>, ptr %507, align 8
  %509 = add i64 %455, %633
  %510 = inttoptr i64 %509 to ptr
  %511 = load <8 x i32>, ptr %510, align 8
  %512 = add <8 x i32> %505, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %513 = bitcast <8 x i32> %512 to <4 x i64>
  %514 = bitcast <8 x i32> %512 to <4 x i64>
  %515 = and <4 x i64> %514, splat (i64 4294967295)
  %516 = lshr <4 x i64> %513, splat (i64 32)
  %517 = mul nuw <4 x i64> %515, %516
  %518 = add <8 x i32> %508, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %519 = bitcast <8 x i32> %518 to <4 x i64>
  %520 = bitcast <8 x i32> %518 to <4 x i64>
  %521 = and <4 x i64> %520, splat (i64 4294967295)
  %522 = lshr <4 x i64> %519, splat (i64 32)
  %523 = mul nuw <4 x i64> %521, %522
  %524 = add <8 x i32> %511, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %525 = bitcast <8 x i32> %524 to <4 x i64>
  %526 = bitcast <8 x i32> %524 to <4 x i64>
  %527 = and <4 x i64> %526, splat (i64 4294967295)
  %528 = lshr <4 x i64> %525, splat (i64 32)
  %529 = mul nuw <4 x i64> %527, %528
  %530 = add <4 x i64> %523, %517
  %531 = add <4 x i64> %530, %529
  %532 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %531)
  %533 = xor i64 %532, %502
  %534 = zext i64 %533 to i128
  %535 = mul nuw i128 %534, 15485907386658061715
  %536 = lshr i128 %535, 64
  %537 = xor i128 %536, %535
  %538 = trunc i128 %537 to i64
  br label %634
539:
  br i1 %457, label %540, label %557
540:
  %541 = phi i64 [ -7046029254386353131, %539 ], [ %579, %559 ]
  br i1 %445, label %547, label %542
542:
  %543 = add i64 %633, %446
  %544 = inttoptr i64 %543 to ptr
  %545 = load i64, ptr %544, align 8
  %546 = xor i64 %545, %541
  br label %547
547:
  %548 = phi i64 [ %546, %542 ], [ %541, %540 ]
  %549 = lshr i64 %548, 32
  %550 = xor i64 %549, %548
  %551 = mul i64 %550, -2960836687051489901
  %552 = lshr i64 %551, 32
  %553 = xor i64 %552, %551
  %554 = mul i64 %553, -2960836687051489901
  %555 = lshr i64 %554, 32
  %556 = xor i64 %555, %554
  br label %634
557:
  %558 = add i64 %633, 8
  br label %559
559:
  %560 = phi i64 [ -7046029254386353131, %557 ], [ %579, %559 ]
  %561 = phi i64 [ 0, %557 ], [ %564, %559 ]
  %562 = phi i64 [ %443, %557 ], [ %563, %559 ]
  %563 = add nsw i64 %562, -1
  %564 = add nuw nsw i64 %561, 2
  %565 = shl i64 %561, 3
  %566 = add i64 %565, %633
  %567 = inttoptr i64 %566 to ptr
  %568 = load i64, ptr %567, align 8
  %569 = xor i64 %568, -2960836687051489901
  %570 = add i64 %558, %565
  %571 = inttoptr i64 %570 to ptr
  %572 = load i64, ptr %571, align 8
  %573 = xor i64 %572, %560
  %574 = zext i64 %569 to i128
  %575 = zext i64 %573 to i128
  %576 = mul nuw i128 %575, %574
  %577 = lshr i128 %576, 64
  %578 = xor i128 %577, %576
  %579 = trunc i128 %578 to i64
  %580 = icmp sgt i64 %562, 1
  br i1 %580, label %559, label %540
581:
  %582 = sub nsw i64 64, %423
  br label %640
583:
  %584 = phi i64 [ 0, %429 ], [ %585, %583 ]
  %585 = add nuw nsw i64 %584, 1
  %586 = shl i64 %584, 3
  %587 = mul nsw i64 %586, %412
  %588 = add nsw i64 %587, %112
  %589 = inttoptr i64 %588 to ptr
  %590 = load <8 x i32>, ptr %589, align 8
  %591 = add i64 %588, %432
  %592 = inttoptr i64 %591 to ptr
  %593 = load <8 x i32>, ptr %592, align 8
  %594 = add i64 %588, %433
  %595 = inttoptr i64 %594 to ptr
  %596 = load <8 x i32>, ptr %595, align 8
  %597 = add <8 x i32> %590, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %598 = bitcast <8 x i32> %597 to <4 x i64>
  %599 = bitcast <8 x i32> %597 to <4 x i64>
  %600 = and <4 x i64> %599, splat (i64 4294967295)
  %601 = lshr <4 x i64> %598, splat (i64 32)
  %602 = mul nuw <4 x i64> %600, %601
  %603 = add <8 x i32> %593, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %604 = bitcast <8 x i32> %603 to <4 x i64>
  %605 = bitcast <8 x i32> %603 to <4 x i64>
  %606 = and <4 x i64> %605, splat (i64 4294967295)
  %607 = lshr <4 x i64> %604, splat (i64 32)
  %608 = mul nuw <4 x i64> %606, %607
  %609 = add <8 x i32> %596, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %610 = bitcast <8 x i32> %609 to <4 x i64>
  %611 = bitcast <8 x i32> %609 to <4 x i64>
  %612 = and <4 x i64> %611, splat (i64 4294967295)
  %613 = lshr <4 x i64> %610, splat (i64 32)
  %614 = mul nuw <4 x i64> %612, %613
  %615 = add <4 x i64> %608, %602
  %616 = add <4 x i64> %615, %614
  %617 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %616)
  %618 = xor i64 %617, -7046029254386353131
  %619 = zext i64 %618 to i128
  %620 = mul nuw i128 %619, 15485907386658061715
  %621 = lshr i128 %620, 64
  %622 = xor i128 %621, %620
  %623 = trunc i128 %622 to i64
  %624 = or i64 %623, 4294967296
  %625 = add i64 %586, %421
  %626 = inttoptr i64 %625 to ptr
  store i64 %624, ptr %626, align 8
  %627 = icmp eq i64 %585, %403
  br i1 %627, label %581, label %583
628:
  %629 = phi i64 [ 0, %435 ], [ %630, %634 ]
  %630 = add nuw nsw i64 %629, 1
  %631 = shl i64 %629, 3
  %632 = mul nsw i64 %631, %412
  %633 = add nsw i64 %632, %112
  br i1 %424, label %458, label %539
634:
  %635 = phi i64 [ %538, %501 ], [ %556, %547 ]
  %636 = or i64 %635, 4294967296
  %637 = add i64 %631, %421
  %638 = inttoptr i64 %637 to ptr
  store i64 %636, ptr %638, align 8
  %639 = icmp eq i64 %630, %403
  br i1 %639, label %581, label %628
640:
  %641 = phi i64 [ 0, %581 ], [ %642, %640 ]
  %642 = add nuw nsw i64 %641, 1
  %643 = shl i64 %641, 3
  %644 = add i64 %643, %421
  %645 = inttoptr i64 %644 to ptr
  %646 = load i64, ptr %645, align 8
  %647 = lshr i64 %646, %582
  %648 = shl nsw i64 %647, 6
  %649 = add nsw i64 %648, %422
  %650 = inttoptr i64 %649 to ptr
  tail call void @llvm.prefetch.p0(ptr %650, i32 0, i32 3, i32 1)
  %651 = icmp eq i64 %642, %403
  br i1 %651, label %1677, label %640
652:
  %653 = load i64, ptr %43, align 8
  %654 = icmp eq i64 %108, %653
  br i1 %654, label %659, label %655
655:
  %656 = load i64, ptr %34, align 8
  %657 = icmp eq i64 %656, 0
  %658 = select i1 %657, i64 %401, i64 %103
  br label %659
659:
  %660 = phi i64 [ %103, %652 ], [ %658, %655 ]
  %661 = load i64, ptr %44, align 8
  %662 = load i64, ptr %45, align 8
  %663 = load i64, ptr %46, align 8
  %664 = load i64, ptr %36, align 8
  switch i64 %412, label %1340 [
    i64 1, label %665
    i64 2, label %788
    i64 3, label %951
    i64 4, label %1140
  ]
665:
  %666 = load i64, ptr %29, align 8
  %667 = load i64, ptr %47, align 8
  %668 = load i64, ptr %48, align 8
  %669 = sub i64 %401, %660
  %670 = icmp slt i64 %669, 1
  br i1 %670, label %671, label %718
671:
  %672 = icmp sgt i64 %403, 0
  br i1 %672, label %734, label %1677
673:
  %674 = phi i64 [ %759, %676 ], [ %759, %758 ], [ %716, %678 ]
  %675 = icmp samesign ugt i64 %760, 1
  br i1 %675, label %758, label %1677
676:
  %677 = icmp eq i64 %786, 0
  br i1 %677, label %673, label %678
678:
  %679 = phi i64 [ %684, %678 ], [ %786, %676 ]
  %680 = phi i64 [ %716, %678 ], [ %759, %676 ]
  %681 = tail call i64 @llvm.cttz.i64(i64 %679, i1 true)
  %682 = add nsw i64 %681, %761
  %683 = add nsw i64 %679, -1
  %684 = and i64 %683, %679
  %685 = shl nsw i64 %682, 3
  %686 = add nsw i64 %685, %112
  %687 = inttoptr i64 %686 to ptr
  %688 = load i64, ptr %687, align 8
  %689 = xor i64 %688, -7046029254386353131
  %690 = lshr i64 %689, 32
  %691 = xor i64 %690, %689
  %692 = mul i64 %691, -2960836687051489901
  %693 = lshr i64 %692, 32
  %694 = xor i64 %693, %692
  %695 = mul i64 %694, -2960836687051489901
  %696 = lshr i64 %695, 32
  %697 = xor i64 %696, %695
  %698 = or i64 %697, 4294967296
  %699 = shl i64 %680, 3
  %700 = add i64 %699, %661
  %701 = inttoptr i64 %700 to ptr
  store i64 %698, ptr %701, align 8
  %702 = lshr i64 %698, %757
  %703 = shl nsw i64 %702, 6
  %704 = add nsw i64 %703, %667
  %705 = inttoptr i64 %704 to ptr
  tail call void @llvm.prefetch.p0(ptr %705, i32 0, i32 3, i32 1)
  %706 = add nsw i64 %699, %112
  %707 = load i64, ptr %687, align 8
  %708 = inttoptr i64 %706 to ptr
  store i64 %707, ptr %708, align 8
  %709 = shl i64 %682, 2
  %710 = add i64 %709, %113
  %711 = inttoptr i64 %710 to ptr
  %712 = load i32, ptr %711, align 4
  %713 = shl i64 %680, 2
  %714 = add i64 %713, %113
  %715 = inttoptr i64 %714 to ptr
  store i32 %712, ptr %715, align 4
  %716 = add nsw i64 %680, 1
  %717 = icmp eq i64 %684, 0
  br i1 %717, label %673, label %678
718:
  %719 = phi i64 [ %721, %718 ], [ %669, %665 ]
  %720 = phi i64 [ %722, %718 ], [ %660, %665 ]
  %721 = add nsw i64 %719, -1
  %722 = add i64 %720, 1
  %723 = shl nsw i64 %720, 3
  %724 = add nsw i64 %723, %666
  %725 = inttoptr i64 %724 to ptr
  %726 = load i64, ptr %725, align 8
  %727 = mul i64 %726, -2960836687051489901
  %728 = lshr i64 %727, 49
  %729 = and i64 %728, %664
  %730 = shl nuw nsw i64 %729, 3
  %731 = add nsw i64 %730, %663
  %732 = inttoptr i64 %731 to ptr
  store i64 %726, ptr %732, align 8
  %733 = icmp samesign ugt i64 %719, 1
  br i1 %733, label %718, label %671
734:
  %735 = phi i64 [ %736, %734 ], [ 0, %671 ]
  %736 = add nuw nsw i64 %735, 1
  %737 = shl i64 %735, 3
  %738 = add nsw i64 %737, %112
  %739 = inttoptr i64 %738 to ptr
  %740 = load i64, ptr %739, align 8
  %741 = mul i64 %740, -2960836687051489901
  %742 = lshr i64 %741, 49
  %743 = and i64 %742, %664
  %744 = shl nuw nsw i64 %743, 3
  %745 = add nsw i64 %744, %663
  %746 = add i64 %737, %662
  %747 = inttoptr i64 %746 to ptr
  store i64 %745, ptr %747, align 8
  %748 = icmp eq i64 %403, %736
  br i1 %748, label %749, label %734
749:
  %750 = urem i64 %403, 60
  %751 = icmp ne i64 %750, 0
  %752 = udiv i64 %403, 60
  %753 = zext i1 %751 to i64
  %754 = add nuw nsw i64 %752, %753
  %755 = icmp eq i64 %754, 0
  br i1 %755, label %1677, label %756
756:
  %757 = sub nsw i64 64, %668
  br label %758
758:
  %759 = phi i64 [ 0, %756 ], [ %674, %673 ]
  %760 = phi i64 [ %754, %756 ], [ %762, %673 ]
  %761 = phi i64 [ 0, %756 ], [ %763, %673 ]
  %762 = add nsw i64 %760, -1
  %763 = add i64 %761, 60
  %764 = tail call i64 @llvm.smin.i64(i64 %763, i64 %403)
  %765 = sub i64 %764, %761
  %766 = icmp slt i64 %765, 1
  br i1 %766, label %673, label %767
767:
  %768 = phi i64 [ %786, %767 ], [ 0, %758 ]
  %769 = phi i64 [ %771, %767 ], [ %765, %758 ]
  %770 = phi i64 [ %772, %767 ], [ %761, %758 ]
  %771 = add nsw i64 %769, -1
  %772 = add i64 %770, 1
  %773 = shl i64 %770, 3
  %774 = add i64 %773, %662
  %775 = inttoptr i64 %774 to ptr
  %776 = load i64, ptr %775, align 8
  %777 = add nsw i64 %773, %112
  %778 = inttoptr i64 %777 to ptr
  %779 = load i64, ptr %778, align 8
  %780 = inttoptr i64 %776 to ptr
  %781 = load i64, ptr %780, align 8
  %782 = icmp ne i64 %779, %781
  %783 = zext i1 %782 to i64
  store i64 %779, ptr %780, align 8
  %784 = sub nsw i64 %770, %761
  %785 = shl nuw i64 %783, %784
  %786 = or i64 %785, %768
  %787 = icmp samesign ugt i64 %769, 1
  br i1 %787, label %767, label %676
788:
  %789 = load i64, ptr %29, align 8
  %790 = load i64, ptr %47, align 8
  %791 = load i64, ptr %48, align 8
  %792 = sub i64 %401, %660
  %793 = icmp slt i64 %792, 1
  br i1 %793, label %794, label %852
794:
  %795 = icmp sgt i64 %403, 0
  br i1 %795, label %881, label %1677
796:
  %797 = phi i64 [ %919, %799 ], [ %919, %918 ], [ %850, %801 ]
  %798 = icmp samesign ugt i64 %920, 1
  br i1 %798, label %918, label %1677
799:
  %800 = icmp eq i64 %949, 0
  br i1 %800, label %796, label %801
801:
  %802 = phi i64 [ %822, %801 ], [ %949, %799 ]
  %803 = phi i64 [ %850, %801 ], [ %919, %799 ]
  %804 = tail call i64 @llvm.cttz.i64(i64 %802, i1 true)
  %805 = add nsw i64 %804, %921
  %806 = shl nsw i64 %805, 4
  %807 = add nsw i64 %806, %112
  %808 = add i64 %807, 8
  %809 = inttoptr i64 %807 to ptr
  %810 = load i64, ptr %809, align 8
  %811 = xor i64 %810, -2960836687051489901
  %812 = inttoptr i64 %808 to ptr
  %813 = load i64, ptr %812, align 8
  %814 = xor i64 %813, -7046029254386353131
  %815 = zext i64 %811 to i128
  %816 = zext i64 %814 to i128
  %817 = mul nuw i128 %816, %815
  %818 = lshr i128 %817, 64
  %819 = xor i128 %818, %817
  %820 = trunc i128 %819 to i64
  %821 = add nsw i64 %802, -1
  %822 = and i64 %821, %802
  %823 = lshr i64 %820, 32
  %824 = xor i64 %823, %820
  %825 = mul i64 %824, -2960836687051489901
  %826 = lshr i64 %825, 32
  %827 = xor i64 %826, %825
  %828 = mul i64 %827, -2960836687051489901
  %829 = lshr i64 %828, 32
  %830 = xor i64 %829, %828
  %831 = or i64 %830, 4294967296
  %832 = shl i64 %803, 3
  %833 = add i64 %832, %661
  %834 = inttoptr i64 %833 to ptr
  store i64 %831, ptr %834, align 8
  %835 = lshr i64 %831, %917
  %836 = shl nsw i64 %835, 6
  %837 = add nsw i64 %836, %790
  %838 = inttoptr i64 %837 to ptr
  tail call void @llvm.prefetch.p0(ptr %838, i32 0, i32 3, i32 1)
  %839 = shl nsw i64 %803, 4
  %840 = add nsw i64 %839, %112
  %841 = load <2 x i64>, ptr %809, align 8
  %842 = inttoptr i64 %840 to ptr
  store <2 x i64> %841, ptr %842, align 8
  %843 = shl i64 %805, 2
  %844 = add i64 %843, %113
  %845 = inttoptr i64 %844 to ptr
  %846 = load i32, ptr %845, align 4
  %847 = shl i64 %803, 2
  %848 = add i64 %847, %113
  %849 = inttoptr i64 %848 to ptr
  store i32 %846, ptr %849, align 4
  %850 = add nsw i64 %803, 1
  %851 = icmp eq i64 %822, 0
  br i1 %851, label %796, label %801
852:
  %853 = phi i64 [ %871, %852 ], [ %792, %788 ]
  %854 = phi i64 [ %872, %852 ], [ %660, %788 ]
  %855 = shl nsw i64 %854, 4
  %856 = add nsw i64 %855, %789
  %857 = add i64 %856, 8
  %858 = inttoptr i64 %856 to ptr
  %859 = load i64, ptr %858, align 8
  %860 = xor i64 %859, -2960836687051489901
  %861 = inttoptr i64 %857 to ptr
  %862 = load i64, ptr %861, align 8
  %863 = xor i64 %862, -7046029254386353131
  %864 = zext i64 %860 to i128
  %865 = zext i64 %863 to i128
  %866 = mul nuw i128 %865, %864
  %867 = lshr i128 %866, 64
  %868 = xor i128 %867, %866
  %869 = trunc i128 %868 to i64
  %870 = xor i64 %869, -7046029254386353131
  %871 = add nsw i64 %853, -1
  %872 = add i64 %854, 1
  %873 = mul i64 %870, -2960836687051489901
  %874 = lshr i64 %873, 49
  %875 = and i64 %874, %664
  %876 = shl nuw nsw i64 %875, 4
  %877 = add nsw i64 %876, %663
  %878 = load <2 x i64>, ptr %858, align 8
  %879 = inttoptr i64 %877 to ptr
  store <2 x i64> %878, ptr %879, align 8
  %880 = icmp samesign ugt i64 %853, 1
  br i1 %880, label %852, label %794
881:
  %882 = phi i64 [ %899, %881 ], [ 0, %794 ]
  %883 = shl nsw i64 %882, 4
  %884 = add nsw i64 %883, %112
  %885 = add i64 %884, 8
  %886 = inttoptr i64 %884 to ptr
  %887 = load i64, ptr %886, align 8
  %888 = xor i64 %887, -2960836687051489901
  %889 = inttoptr i64 %885 to ptr
  %890 = load i64, ptr %889, align 8
  %891 = xor i64 %890, -7046029254386353131
  %892 = zext i64 %888 to i128
  %893 = zext i64 %891 to i128
  %894 = mul nuw i128 %893, %892
  %895 = lshr i128 %894, 64
  %896 = xor i128 %895, %894
  %897 = trunc i128 %896 to i64
  %898 = xor i64 %897, -7046029254386353131
  %899 = add nuw nsw i64 %882, 1
  %900 = mul i64 %898, -2960836687051489901
  %901 = lshr i64 %900, 49
  %902 = and i64 %901, %664
  %903 = shl nuw nsw i64 %902, 4
  %904 = add nsw i64 %903, %663
  %905 = shl i64 %882, 3
  %906 = add i64 %905, %662
  %907 = inttoptr i64 %906 to ptr
  store i64 %904, ptr %907, align 8
  %908 = icmp eq i64 %403, %899
  br i1 %908, label %909, label %881
909:
  %910 = urem i64 %403, 60
  %911 = icmp ne i64 %910, 0
  %912 = udiv i64 %403, 60
  %913 = zext i1 %911 to i64
  %914 = add nuw nsw i64 %912, %913
  %915 = icmp eq i64 %914, 0
  br i1 %915, label %1677, label %916
916:
  %917 = sub nsw i64 64, %791
  br label %918
918:
  %919 = phi i64 [ 0, %916 ], [ %797, %796 ]
  %920 = phi i64 [ %914, %916 ], [ %922, %796 ]
  %921 = phi i64 [ 0, %916 ], [ %923, %796 ]
  %922 = add nsw i64 %920, -1
  %923 = add i64 %921, 60
  %924 = tail call i64 @llvm.smin.i64(i64 %923, i64 %403)
  %925 = sub i64 %924, %921
  %926 = icmp slt i64 %925, 1
  br i1 %926, label %796, label %927
927:
  %928 = phi i64 [ %949, %927 ], [ 0, %918 ]
  %929 = phi i64 [ %931, %927 ], [ %925, %918 ]
  %930 = phi i64 [ %932, %927 ], [ %921, %918 ]
  %931 = add nsw i64 %929, -1
  %932 = add i64 %930, 1
  %933 = shl i64 %930, 3
  %934 = add i64 %933, %662
  %935 = inttoptr i64 %934 to ptr
  %936 = load i64, ptr %935, align 8
  %937 = shl nsw i64 %930, 4
  %938 = add nsw i64 %937, %112
  %939 = inttoptr i64 %938 to ptr
  %940 = load <2 x i64>, ptr %939, align 8
  %941 = inttoptr i64 %936 to ptr
  %942 = load <2 x i64>, ptr %941, align 8
  %943 = icmp ne <2 x i64> %940, %942
  %944 = bitcast <2 x i1> %943 to i2
  %945 = icmp ne i2 %944, 0
  %946 = zext i1 %945 to i64
  store <2 x i64> %940, ptr %941, align 8
  %947 = sub nsw i64 %930, %921
  %948 = shl nuw i64 %946, %947
  %949 = or i64 %948, %928
  %950 = icmp samesign ugt i64 %929, 1
  br i1 %950, label %927, label %799
951:
  %952 = load i64, ptr %29, align 8
  %953 = load i64, ptr %47, align 8
  %954 = load i64, ptr %48, align 8
  %955 = sub i64 %401, %660
  %956 = icmp slt i64 %955, 1
  br i1 %956, label %957, label %1022
957:
  %958 = icmp sgt i64 %403, 0
  br i1 %958, label %1057, label %1677
959:
  %960 = phi i64 [ %1098, %962 ], [ %1098, %1097 ], [ %1020, %964 ]
  %961 = icmp samesign ugt i64 %1099, 1
  br i1 %961, label %1097, label %1677
962:
  %963 = icmp eq i64 %1138, 0
  br i1 %963, label %959, label %964
964:
  %965 = phi i64 [ %985, %964 ], [ %1138, %962 ]
  %966 = phi i64 [ %1020, %964 ], [ %1098, %962 ]
  %967 = tail call i64 @llvm.cttz.i64(i64 %965, i1 true)
  %968 = add nsw i64 %967, %1100
  %969 = mul nsw i64 %968, 24
  %970 = add nsw i64 %969, %112
  %971 = add i64 %970, 8
  %972 = inttoptr i64 %970 to ptr
  %973 = load i64, ptr %972, align 8
  %974 = xor i64 %973, -2960836687051489901
  %975 = inttoptr i64 %971 to ptr
  %976 = load i64, ptr %975, align 8
  %977 = xor i64 %976, -7046029254386353131
  %978 = zext i64 %974 to i128
  %979 = zext i64 %977 to i128
  %980 = mul nuw i128 %979, %978
  %981 = lshr i128 %980, 64
  %982 = xor i128 %981, %980
  %983 = trunc i128 %982 to i64
  %984 = add nsw i64 %965, -1
  %985 = and i64 %984, %965
  %986 = add i64 %970, 16
  %987 = inttoptr i64 %986 to ptr
  %988 = load i64, ptr %987, align 8
  %989 = xor i64 %988, %983
  %990 = lshr i64 %989, 32
  %991 = xor i64 %990, %989
  %992 = mul i64 %991, -2960836687051489901
  %993 = lshr i64 %992, 32
  %994 = xor i64 %993, %992
  %995 = mul i64 %994, -2960836687051489901
  %996 = lshr i64 %995, 32
  %997 = xor i64 %996, %995
  %998 = or i64 %997, 4294967296
  %999 = shl i64 %966, 3
  %1000 = add i64 %999, %661
  %1001 = inttoptr i64 %1000 to ptr
  store i64 %998, ptr %1001, align 8
  %1002 = lshr i64 %998, %1096
  %1003 = shl nsw i64 %1002, 6
  %1004 = add nsw i64 %1003, %953
  %1005 = inttoptr i64 %1004 to ptr
  tail call void @llvm.prefetch.p0(ptr %1005, i32 0, i32 3, i32 1)
  %1006 = mul nsw i64 %966, 24
  %1007 = add nsw i64 %1006, %112
  %1008 = load <2 x i64>, ptr %972, align 8
  %1009 = inttoptr i64 %1007 to ptr
  store <2 x i64> %1008, ptr %1009, align 8
  %1010 = load i64, ptr %987, align 8
  %1011 = add i64 %1007, 16
  %1012 = inttoptr i64 %1011 to ptr
  store i64 %1010, ptr %1012, align 8
  %1013 = shl i64 %968, 2
  %1014 = add i64 %1013, %113
  %1015 = inttoptr i64 %1014 to ptr
  %1016 = load i32, ptr %1015, align 4
  %1017 = shl i64 %966, 2
  %1018 = add i64 %1017, %113
  %1019 = inttoptr i64 %1018 to ptr
  store i32 %1016, ptr %1019, align 4
  %1020 = add nsw i64 %966, 1
  %1021 = icmp eq i64 %985, 0
  br i1 %1021, label %959, label %964
1022:
  %1023 = phi i64 [ %1044, %1022 ], [ %955, %951 ]
  %1024 = phi i64 [ %1045, %1022 ], [ %660, %951 ]
  %1025 = mul nsw i64 %1024, 24
  %1026 = add nsw i64 %1025, %952
  %1027 = add i64 %1026, 16
  %1028 = inttoptr i64 %1027 to ptr
  %1029 = load i64, ptr %1028, align 8
  %1030 = add i64 %1026, 8
  %1031 = inttoptr i64 %1026 to ptr
  %1032 = load i64, ptr %1031, align 8
  %1033 = xor i64 %1032, -2960836687051489901
  %1034 = inttoptr i64 %1030 to ptr
  %1035 = load i64, ptr %1034, align 8
  %1036 = xor i64 %1035, -7046029254386353131
  %1037 = zext i64 %1033 to i128
  %1038 = zext i64 %1036 to i128
  %1039 = mul nuw i128 %1038, %1037
  %1040 = lshr i128 %1039, 64
  %1041 = xor i128 %1040, %1039
  %1042 = trunc i128 %1041 to i64
  %1043 = xor i64 %1029, %1042
  %1044 = add nsw i64 %1023, -1
  %1045 = add i64 %1024, 1
  %1046 = mul i64 %1043, -2960836687051489901
  %1047 = lshr i64 %1046, 49
  %1048 = and i64 %1047, %664
  %1049 = mul nuw nsw i64 %1048, 24
  %1050 = add nsw i64 %1049, %663
  %1051 = load <2 x i64>, ptr %1031, align 8
  %1052 = inttoptr i64 %1050 to ptr
  store <2 x i64> %1051, ptr %1052, align 8
  %1053 = load i64, ptr %1028, align 8
  %1054 = add i64 %1050, 16
  %1055 = inttoptr i64 %1054 to ptr
  store i64 %1053, ptr %1055, align 8
  %1056 = icmp samesign ugt i64 %1023, 1
  br i1 %1056, label %1022, label %957
1057:
  %1058 = phi i64 [ %1078, %1057 ], [ 0, %957 ]
  %1059 = mul nuw nsw i64 %1058, 24
  %1060 = add nsw i64 %1059, %112
  %1061 = add i64 %1060, 16
  %1062 = inttoptr i64 %1061 to ptr
  %1063 = load i64, ptr %1062, align 8
  %1064 = add i64 %1060, 8
  %1065 = inttoptr i64 %1060 to ptr
  %1066 = load i64, ptr %1065, align 8
  %1067 = xor i64 %1066, -2960836687051489901
  %1068 = inttoptr i64 %1064 to ptr
  %1069 = load i64, ptr %1068, align 8
  %1070 = xor i64 %1069, -7046029254386353131
  %1071 = zext i64 %1067 to i128
  %1072 = zext i64 %1070 to i128
  %1073 = mul nuw i128 %1072, %1071
  %1074 = lshr i128 %1073, 64
  %1075 = xor i128 %1074, %1073
  %1076 = trunc i128 %1075 to i64
  %1077 = xor i64 %1063, %1076
  %1078 = add nuw nsw i64 %1058, 1
  %1079 = mul i64 %1077, -2960836687051489901
  %1080 = lshr i64 %1079, 49
  %1081 = and i64 %1080, %664
  %1082 = mul nuw nsw i64 %1081, 24
  %1083 = add nsw i64 %1082, %663
  %1084 = shl i64 %1058, 3
  %1085 = add i64 %1084, %662
  %1086 = inttoptr i64 %1085 to ptr
  store i64 %1083, ptr %1086, align 8
  %1087 = icmp eq i64 %403, %1078
  br i1 %1087, label %1088, label %1057
1088:
  %1089 = urem i64 %403, 60
  %1090 = icmp ne i64 %1089, 0
  %1091 = udiv i64 %403, 60
  %1092 = zext i1 %1090 to i64
  %1093 = add nuw nsw i64 %1091, %1092
  %1094 = icmp eq i64 %1093, 0
  br i1 %1094, label %1677, label %1095
1095:
  %1096 = sub nsw i64 64, %954
  br label %1097
1097:
  %1098 = phi i64 [ 0, %1095 ], [ %960, %959 ]
  %1099 = phi i64 [ %1093, %1095 ], [ %1101, %959 ]
  %1100 = phi i64 [ 0, %1095 ], [ %1102, %959 ]
  %1101 = add nsw i64 %1099, -1
  %1102 = add i64 %1100, 60
  %1103 = tail call i64 @llvm.smin.i64(i64 %1102, i64 %403)
  %1104 = sub i64 %1103, %1100
  %1105 = icmp slt i64 %1104, 1
  br i1 %1105, label %959, label %1106
1106:
  %1107 = phi i64 [ %1138, %1106 ], [ 0, %1097 ]
  %1108 = phi i64 [ %1110, %1106 ], [ %1104, %1097 ]
  %1109 = phi i64 [ %1111, %1106 ], [ %1100, %1097 ]
  %1110 = add nsw i64 %1108, -1
  %1111 = add i64 %1109, 1
  %1112 = shl i64 %1109, 3
  %1113 = add i64 %1112, %662
  %1114 = inttoptr i64 %1113 to ptr
  %1115 = load i64, ptr %1114, align 8
  %1116 = mul nsw i64 %1109, 24
  %1117 = add nsw i64 %1116, %112
  %1118 = inttoptr i64 %1117 to ptr
  %1119 = load <2 x i64>, ptr %1118, align 8
  %1120 = inttoptr i64 %1115 to ptr
  %1121 = load <2 x i64>, ptr %1120, align 8
  %1122 = icmp ne <2 x i64> %1119, %1121
  %1123 = bitcast <2 x i1> %1122 to i2
  %1124 = add i64 %1117, 16
  %1125 = inttoptr i64 %1124 to ptr
  %1126 = load i64, ptr %1125, align 8
  %1127 = add i64 %1115, 16
  %1128 = inttoptr i64 %1127 to ptr
  %1129 = load i64, ptr %1128, align 8
  %1130 = icmp ne i64 %1126, %1129
  %1131 = zext i1 %1130 to i2
  %1132 = or i2 %1131, %1123
  %1133 = icmp ne i2 %1132, 0
  %1134 = zext i1 %1133 to i64
  store <2 x i64> %1119, ptr %1120, align 8
  %1135 = load i64, ptr %1125, align 8
  store i64 %1135, ptr %1128, align 8
  %1136 = sub nsw i64 %1109, %1100
  %1137 = shl nuw i64 %1134, %1136
  %1138 = or i64 %1137, %1107
  %1139 = icmp samesign ugt i64 %1108, 1
  br i1 %1139, label %1106, label %962
1140:
  %1141 = load i64, ptr %29, align 8
  %1142 = load i64, ptr %47, align 8
  %1143 = load i64, ptr %48, align 8
  %1144 = sub i64 %401, %660
  %1145 = icmp slt i64 %1144, 1
  br i1 %1145, label %1182, label %1294
1146:
  %1147 = add nsw i64 %1295, -1
  %1148 = add i64 %1296, 1
  %1149 = mul i64 %1180, -2960836687051489901
  %1150 = lshr i64 %1149, 49
  %1151 = and i64 %1150, %664
  %1152 = shl nuw nsw i64 %1151, 5
  %1153 = add nsw i64 %1152, %663
  %1154 = inttoptr i64 %1298 to ptr
  %1155 = load <4 x i64>, ptr %1154, align 8
  %1156 = inttoptr i64 %1153 to ptr
  store <4 x i64> %1155, ptr %1156, align 8
  %1157 = icmp sgt i64 %1295, 1
  br i1 %1157, label %1294, label %1182
1158:
  %1159 = phi i64 [ -7046029254386353131, %1294 ], [ %1180, %1158 ]
  %1160 = phi i64 [ 2, %1294 ], [ %1162, %1158 ]
  %1161 = phi i64 [ 0, %1294 ], [ %1163, %1158 ]
  %1162 = add nsw i64 %1160, -1
  %1163 = add nuw nsw i64 %1161, 2
  %1164 = shl i64 %1161, 3
  %1165 = add i64 %1164, %1298
  %1166 = inttoptr i64 %1165 to ptr
  %1167 = load i64, ptr %1166, align 8
  %1168 = xor i64 %1167, -2960836687051489901
  %1169 = add i64 %1299, %1164
  %1170 = inttoptr i64 %1169 to ptr
  %1171 = load i64, ptr %1170, align 8
  %1172 = add nuw nsw i64 %1161, -7046029254386353131
  %1173 = xor i64 %1171, %1172
  %1174 = zext i64 %1168 to i128
  %1175 = zext i64 %1173 to i128
  %1176 = mul nuw i128 %1175, %1174
  %1177 = lshr i128 %1176, 64
  %1178 = xor i128 %1177, %1176
  %1179 = trunc i128 %1178 to i64
  %1180 = xor i64 %1159, %1179
  %1181 = icmp samesign ugt i64 %1160, 1
  br i1 %1181, label %1158, label %1146
1182:
  %1183 = icmp sgt i64 %403, 0
  br i1 %1183, label %1300, label %1677
1184:
  %1185 = add nuw nsw i64 %1301, 1
  %1186 = mul i64 %1217, -2960836687051489901
  %1187 = lshr i64 %1186, 49
  %1188 = and i64 %1187, %664
  %1189 = shl nuw nsw i64 %1188, 5
  %1190 = add nsw i64 %1189, %663
  %1191 = shl i64 %1301, 3
  %1192 = add i64 %1191, %662
  %1193 = inttoptr i64 %1192 to ptr
  store i64 %1190, ptr %1193, align 8
  %1194 = icmp eq i64 %403, %1185
  br i1 %1194, label %1219, label %1300
1195:
  %1196 = phi i64 [ -7046029254386353131, %1300 ], [ %1217, %1195 ]
  %1197 = phi i64 [ 2, %1300 ], [ %1199, %1195 ]
  %1198 = phi i64 [ 0, %1300 ], [ %1200, %1195 ]
  %1199 = add nsw i64 %1197, -1
  %1200 = add nuw nsw i64 %1198, 2
  %1201 = shl i64 %1198, 3
  %1202 = add i64 %1201, %1303
  %1203 = inttoptr i64 %1202 to ptr
  %1204 = load i64, ptr %1203, align 8
  %1205 = xor i64 %1204, -2960836687051489901
  %1206 = add i64 %1304, %1201
  %1207 = inttoptr i64 %1206 to ptr
  %1208 = load i64, ptr %1207, align 8
  %1209 = add nuw nsw i64 %1198, -7046029254386353131
  %1210 = xor i64 %1208, %1209
  %1211 = zext i64 %1205 to i128
  %1212 = zext i64 %1210 to i128
  %1213 = mul nuw i128 %1212, %1211
  %1214 = lshr i128 %1213, 64
  %1215 = xor i128 %1214, %1213
  %1216 = trunc i128 %1215 to i64
  %1217 = xor i64 %1196, %1216
  %1218 = icmp samesign ugt i64 %1197, 1
  br i1 %1218, label %1195, label %1184
1219:
  %1220 = urem i64 %403, 60
  %1221 = icmp ne i64 %1220, 0
  %1222 = udiv i64 %403, 60
  %1223 = zext i1 %1221 to i64
  %1224 = add nuw nsw i64 %1222, %1223
  %1225 = icmp eq i64 %1224, 0
  br i1 %1225, label %1677, label %1305
1226:
  %1227 = phi i64 [ %1308, %1229 ], [ %1308, %1307 ], [ %1270, %1239 ]
  %1228 = icmp sgt i64 %1309, 1
  br i1 %1228, label %1307, label %1677
1229:
  %1230 = icmp eq i64 %1338, 0
  br i1 %1230, label %1226, label %1231
1231:
  %1232 = phi i64 [ %1241, %1239 ], [ %1338, %1229 ]
  %1233 = phi i64 [ %1270, %1239 ], [ %1308, %1229 ]
  %1234 = tail call i64 @llvm.cttz.i64(i64 %1232, i1 true)
  %1235 = add nsw i64 %1234, %1310
  %1236 = shl nsw i64 %1235, 5
  %1237 = add nsw i64 %1236, %112
  %1238 = add i64 %1237, 8
  br label %1272
1239:
  %1240 = add nsw i64 %1232, -1
  %1241 = and i64 %1240, %1232
  %1242 = lshr i64 %1292, 32
  %1243 = xor i64 %1242, %1292
  %1244 = mul i64 %1243, -2960836687051489901
  %1245 = lshr i64 %1244, 32
  %1246 = xor i64 %1245, %1244
  %1247 = mul i64 %1246, -2960836687051489901
  %1248 = lshr i64 %1247, 32
  %1249 = xor i64 %1248, %1247
  %1250 = or i64 %1249, 4294967296
  %1251 = shl i64 %1233, 3
  %1252 = add i64 %1251, %661
  %1253 = inttoptr i64 %1252 to ptr
  store i64 %1250, ptr %1253, align 8
  %1254 = lshr i64 %1250, %1306
  %1255 = shl nsw i64 %1254, 6
  %1256 = add nsw i64 %1255, %1142
  %1257 = inttoptr i64 %1256 to ptr
  tail call void @llvm.prefetch.p0(ptr %1257, i32 0, i32 3, i32 1)
  %1258 = shl nsw i64 %1233, 5
  %1259 = add nsw i64 %1258, %112
  %1260 = inttoptr i64 %1237 to ptr
  %1261 = load <4 x i64>, ptr %1260, align 8
  %1262 = inttoptr i64 %1259 to ptr
  store <4 x i64> %1261, ptr %1262, align 8
  %1263 = shl i64 %1235, 2
  %1264 = add i64 %1263, %113
  %1265 = inttoptr i64 %1264 to ptr
  %1266 = load i32, ptr %1265, align 4
  %1267 = shl i64 %1233, 2
  %1268 = add i64 %1267, %113
  %1269 = inttoptr i64 %1268 to ptr
  store i32 %1266, ptr %1269, align 4
  %1270 = add nsw i64 %1233, 1
  %1271 = icmp eq i64 %1241, 0
  br i1 %1271, label %1226, label %1231
1272:
  %1273 = phi i64 [ -7046029254386353131, %1231 ], [ %1292, %1272 ]
  %1274 = phi i64 [ 2, %1231 ], [ %1276, %1272 ]
  %1275 = phi i64 [ 0, %1231 ], [ %1277, %1272 ]
  %1276 = add nsw i64 %1274, -1
  %1277 = add nuw nsw i64 %1275, 2
  %1278 = shl i64 %1275, 3
  %1279 = add i64 %1278, %1237
  %1280 = inttoptr i64 %1279 to ptr
  %1281 = load i64, ptr %1280, align 8
  %1282 = xor i64 %1281, -2960836687051489901
  %1283 = add i64 %1238, %1278
  %1284 = inttoptr i64 %1283 to ptr
  %1285 = load i64, ptr %1284, align 8
  %1286 = xor i64 %1285, %1273
  %1287 = zext i64 %1282 to i128
  %1288 = zext i64 %1286 to i128
  %1289 = mul nuw i128 %1288, %1287
  %1290 = lshr i128 %1289, 64
  %1291 = xor i128 %1290, %1289
  %1292 = trunc i128 %1291 to i64
  %1293 = icmp samesign ugt i64 %1274, 1
  br i1 %1293, label %1272, label %1239
1294:
  %1295 = phi i64 [ %1147, %1146 ], [ %1144, %1140 ]
  %1296 = phi i64 [ %1148, %1146 ], [ %660, %1140 ]
  %1297 = shl nsw i64 %1296, 5
  %1298 = add nsw i64 %1297, %1141
  %1299 = add i64 %1298, 8
  br label %1158
1300:
  %1301 = phi i64 [ %1185, %1184 ], [ 0, %1182 ]
  %1302 = shl nsw i64 %1301, 5
  %1303 = add nsw i64 %1302, %112
  %1304 = add i64 %1303, 8
  br label %1195
1305:
  %1306 = sub nsw i64 64, %1143
  br label %1307
1307:
  %1308 = phi i64 [ 0, %1305 ], [ %1227, %1226 ]
  %1309 = phi i64 [ %1224, %1305 ], [ %1311, %1226 ]
  %1310 = phi i64 [ 0, %1305 ], [ %1312, %1226 ]
  %1311 = add nsw i64 %1309, -1
  %1312 = add i64 %1310, 60
  %1313 = tail call i64 @llvm.smin.i64(i64 %1312, i64 %403)
  %1314 = sub i64 %1313, %1310
  %1315 = icmp slt i64 %1314, 1
  br i1 %1315, label %1226, label %1316
1316:
  %1317 = phi i64 [ %1338, %1316 ], [ 0, %1307 ]
  %1318 = phi i64 [ %1320, %1316 ], [ %1314, %1307 ]
  %1319 = phi i64 [ %1321, %1316 ], [ %1310, %1307 ]
  %1320 = add nsw i64 %1318, -1
  %1321 = add i64 %1319, 1
  %1322 = shl i64 %1319, 3
  %1323 = add i64 %1322, %662
  %1324 = inttoptr i64 %1323 to ptr
  %1325 = load i64, ptr %1324, align 8
  %1326 = shl nsw i64 %1319, 5
  %1327 = add nsw i64 %1326, %112
  %1328 = inttoptr i64 %1327 to ptr
  %1329 = load <4 x i64>, ptr %1328, align 8
  %1330 = inttoptr i64 %1325 to ptr
  %1331 = load <4 x i64>, ptr %1330, align 8
  %1332 = icmp ne <4 x i64> %1329, %1331
  %1333 = bitcast <4 x i1> %1332 to i4
  %1334 = icmp ne i4 %1333, 0
  %1335 = zext i1 %1334 to i64
  store <4 x i64> %1329, ptr %1330, align 8
  %1336 = sub nsw i64 %1319, %1310
  %1337 = shl nuw i64 %1335, %1336
  %1338 = or i64 %1337, %1317
  %1339 = icmp samesign ugt i64 %1318, 1
  br i1 %1339, label %1316, label %1229
1340:
  %1341 = shl i64 %412, 3
  %1342 = load i64, ptr %29, align 8
  %1343 = load i64, ptr %47, align 8
  %1344 = load i64, ptr %48, align 8
  %1345 = sub i64 %401, %660
  %1346 = icmp slt i64 %1345, 1
  br i1 %1346, label %1364, label %1347
1347:
  %1348 = and i64 %412, 1
  %1349 = icmp eq i64 %1348, 0
  %1350 = add nsw i64 %1341, -8
  %1351 = and i64 %412, 2
  %1352 = icmp eq i64 %1351, 0
  br label %1572
1353:
  %1354 = add i64 %1350, %1578
  %1355 = inttoptr i64 %1354 to ptr
  %1356 = load i64, ptr %1355, align 8
  %1357 = mul i64 %1356, -2960836687051489901
  %1358 = lshr i64 %1357, 49
  br label %1359
1359:
  %1360 = phi i64 [ %1358, %1353 ], [ 9861, %1572 ]
  %1361 = and i64 %1360, %664
  %1362 = mul i64 %1361, %1341
  %1363 = add nsw i64 %1362, %663
  br i1 %1352, label %1583, label %1579
1364:
  %1365 = icmp sgt i64 %403, 0
  br i1 %1365, label %1366, label %1677
1366:
  %1367 = and i64 %412, 1
  %1368 = icmp eq i64 %1367, 0
  %1369 = add nsw i64 %1341, -8
  %1370 = icmp slt i64 %412, 2
  %1371 = add nsw i64 %412, -1
  %1372 = and i64 %1371, -9223372036854775807
  %1373 = icmp eq i64 %1372, 1
  %1374 = lshr i64 %1371, 1
  %1375 = zext i1 %1373 to i64
  %1376 = add nuw nsw i64 %1374, %1375
  %1377 = icmp eq i64 %1376, 0
  %1378 = select i1 %1370, i1 true, i1 %1377
  br label %1593
1379:
  %1380 = add i64 %1597, %1369
  %1381 = inttoptr i64 %1380 to ptr
  %1382 = load i64, ptr %1381, align 8
  br label %1383
1383:
  %1384 = phi i64 [ %1382, %1379 ], [ -7046029254386353131, %1593 ]
  br i1 %1378, label %1385, label %1396
1385:
  %1386 = phi i64 [ %1384, %1383 ], [ %1420, %1398 ]
  %1387 = mul i64 %1386, -2960836687051489901
  %1388 = lshr i64 %1387, 49
  %1389 = and i64 %1388, %664
  %1390 = mul i64 %1389, %1341
  %1391 = add nsw i64 %1390, %663
  %1392 = shl i64 %1594, 3
  %1393 = add i64 %1392, %662
  %1394 = inttoptr i64 %1393 to ptr
  store i64 %1391, ptr %1394, align 8
  %1395 = icmp eq i64 %1595, %403
  br i1 %1395, label %1422, label %1593
1396:
  %1397 = add i64 %1597, 8
  br label %1398
1398:
  %1399 = phi i64 [ %1384, %1396 ], [ %1420, %1398 ]
  %1400 = phi i64 [ %1376, %1396 ], [ %1402, %1398 ]
  %1401 = phi i64 [ 0, %1396 ], [ %1403, %1398 ]
  %1402 = add nsw i64 %1400, -1
  %1403 = add nuw i64 %1401, 2
  %1404 = shl i64 %1401, 3
  %1405 = add i64 %1404, %1597
  %1406 = inttoptr i64 %1405 to ptr
  %1407 = load i64, ptr %1406, align 8
  %1408 = xor i64 %1407, -2960836687051489901
  %1409 = add i64 %1397, %1404
  %1410 = inttoptr i64 %1409 to ptr
  %1411 = load i64, ptr %1410, align 8
  %1412 = add i64 %1401, -7046029254386353131
  %1413 = xor i64 %1411, %1412
  %1414 = zext i64 %1408 to i128
  %1415 = zext i64 %1413 to i128
  %1416 = mul nuw i128 %1415, %1414
  %1417 = lshr i128 %1416, 64
  %1418 = xor i128 %1417, %1416
  %1419 = trunc i128 %1418 to i64
  %1420 = xor i64 %1399, %1419
  %1421 = icmp sgt i64 %1400, 1
  br i1 %1421, label %1398, label %1385
1422:
  %1423 = urem i64 %403, 60
  %1424 = icmp ne i64 %1423, 0
  %1425 = udiv i64 %403, 60
  %1426 = zext i1 %1424 to i64
  %1427 = add nuw nsw i64 %1425, %1426
  %1428 = icmp eq i64 %1427, 0
  br i1 %1428, label %1677, label %1598
1429:
  %1430 = phi i64 [ %1433, %1441 ], [ %1433, %1432 ], [ %1675, %1667 ]
  %1431 = icmp sgt i64 %1434, 1
  br i1 %1431, label %1432, label %1677
1432:
  %1433 = phi i64 [ 0, %1598 ], [ %1430, %1429 ]
  %1434 = phi i64 [ %1427, %1598 ], [ %1436, %1429 ]
  %1435 = phi i64 [ 0, %1598 ], [ %1437, %1429 ]
  %1436 = add nsw i64 %1434, -1
  %1437 = add i64 %1435, 60
  %1438 = tail call i64 @llvm.smin.i64(i64 %1437, i64 %403)
  %1439 = sub i64 %1438, %1435
  %1440 = icmp slt i64 %1439, 1
  br i1 %1440, label %1429, label %1612
1441:
  %1442 = icmp eq i64 %1556, 0
  br i1 %1442, label %1429, label %1558
1443:
  br i1 %1603, label %1444, label %1499
1444:
  %1445 = phi i64 [ %1474, %1444 ], [ 0, %1443 ]
  %1446 = phi i64 [ %1475, %1444 ], [ 0, %1443 ]
  %1447 = shl nsw i64 %1446, 3
  %1448 = add nsw i64 %1447, %1623
  %1449 = add nsw i64 %1447, %1621
  %1450 = inttoptr i64 %1448 to ptr
  %1451 = load <4 x i64>, ptr %1450, align 8
  %1452 = add i64 %1448, 32
  %1453 = inttoptr i64 %1452 to ptr
  %1454 = load <4 x i64>, ptr %1453, align 8
  %1455 = add i64 %1448, 64
  %1456 = inttoptr i64 %1455 to ptr
  %1457 = load <4 x i64>, ptr %1456, align 8
  %1458 = inttoptr i64 %1449 to ptr
  %1459 = load <4 x i64>, ptr %1458, align 8
  %1460 = add i64 %1449, 32
  %1461 = inttoptr i64 %1460 to ptr
  %1462 = load <4 x i64>, ptr %1461, align 8
  %1463 = add i64 %1449, 64
  %1464 = inttoptr i64 %1463 to ptr
  %1465 = load <4 x i64>, ptr %1464, align 8
  %1466 = icmp ne <4 x i64> %1451, %1459
  %1467 = icmp ne <4 x i64> %1454, %1462
  %1468 = or <4 x i1> %1466, %1467
  %1469 = icmp ne <4 x i64> %1457, %1465
  %1470 = or <4 x i1> %1468, %1469
  %1471 = bitcast <4 x i1> %1470 to i4
  %1472 = icmp ne i4 %1471, 0
  %1473 = zext i1 %1472 to i64
  %1474 = or i64 %1445, %1473
  %1475 = add nuw nsw i64 %1446, 12
  %1476 = icmp slt i64 %1475, %1602
  br i1 %1476, label %1444, label %1499
1477:
  br i1 %1601, label %1486, label %1478
1478:
  %1479 = inttoptr i64 %1623 to ptr
  %1480 = load <2 x i64>, ptr %1479, align 8
  %1481 = inttoptr i64 %1621 to ptr
  %1482 = load <2 x i64>, ptr %1481, align 8
  %1483 = icmp ne <2 x i64> %1480, %1482
  %1484 = bitcast <2 x i1> %1483 to i2
  %1485 = zext i2 %1484 to i64
  br label %1486
1486:
  %1487 = phi i64 [ 16, %1478 ], [ 0, %1477 ]
  %1488 = phi i64 [ %1485, %1478 ], [ 0, %1477 ]
  br i1 %1368, label %1531, label %1489
1489:
  %1490 = add i64 %1487, %1623
  %1491 = inttoptr i64 %1490 to ptr
  %1492 = load i64, ptr %1491, align 8
  %1493 = add i64 %1487, %1621
  %1494 = inttoptr i64 %1493 to ptr
  %1495 = load i64, ptr %1494, align 8
  %1496 = icmp ne i64 %1492, %1495
  %1497 = zext i1 %1496 to i64
  %1498 = or i64 %1488, %1497
  br label %1531
1499:
  %1500 = phi i64 [ 0, %1443 ], [ %1474, %1444 ]
  %1501 = add nsw i64 %1623, %1604
  %1502 = add nsw i64 %1621, %1604
  %1503 = inttoptr i64 %1501 to ptr
  %1504 = load <4 x i64>, ptr %1503, align 8
  %1505 = add i64 %1501, %1608
  %1506 = inttoptr i64 %1505 to ptr
  %1507 = load <4 x i64>, ptr %1506, align 8
  %1508 = add i64 %1501, %1609
  %1509 = inttoptr i64 %1508 to ptr
  %1510 = load <4 x i64>, ptr %1509, align 8
  %1511 = inttoptr i64 %1502 to ptr
  %1512 = load <4 x i64>, ptr %1511, align 8
  %1513 = add i64 %1502, %1608
  %1514 = inttoptr i64 %1513 to ptr
  %1515 = load <4 x i64>, ptr %1514, align 8
  %1516 = add i64 %1502, %1609
  %1517 = inttoptr i64 %1516 to ptr
  %1518 = load <4 x i64>, ptr %1517, align 8
  %1519 = inttoptr i64 %1623 to ptr
  %1520 = load <4 x i64>, ptr %1519, align 8
  %1521 = inttoptr i64 %1621 to ptr
  store <4 x i64> %1520, ptr %1521, align 8
  %1522 = icmp ne <4 x i64> %1504, %1512
  %1523 = icmp ne <4 x i64> %1507, %1515
  %1524 = or <4 x i1> %1522, %1523
  %1525 = icmp ne <4 x i64> %1510, %1518
  %1526 = or <4 x i1> %1524, %1525
  %1527 = bitcast <4 x i1> %1526 to i4
  %1528 = icmp ne i4 %1527, 0
  %1529 = zext i1 %1528 to i64
  %1530 = or i64 %1500, %1529
  br label %1531
1531:
  %1532 = phi i64 [ %1498, %1489 ], [ %1488, %1486 ], [ %1530, %1499 ]
  %1533 = phi i64 [ 0, %1489 ], [ 0, %1486 ], [ 4, %1499 ]
  %1534 = icmp ne i64 %1532, 0
  %1535 = zext i1 %1534 to i64
  br i1 %1601, label %1544, label %1536
1536:
  %1537 = shl nuw nsw i64 %1533, 3
  %1538 = add nsw i64 %1537, %1623
  %1539 = add nsw i64 %1537, %1621
  %1540 = inttoptr i64 %1538 to ptr
  %1541 = load <2 x i64>, ptr %1540, align 8
  %1542 = inttoptr i64 %1539 to ptr
  store <2 x i64> %1541, ptr %1542, align 8
  %1543 = or disjoint i64 %1533, 2
  br label %1544
1544:
  %1545 = phi i64 [ %1543, %1536 ], [ %1533, %1531 ]
  br i1 %1368, label %1553, label %1546
1546:
  %1547 = shl nuw nsw i64 %1545, 3
  %1548 = add i64 %1547, %1623
  %1549 = inttoptr i64 %1548 to ptr
  %1550 = load i64, ptr %1549, align 8
  %1551 = add i64 %1547, %1621
  %1552 = inttoptr i64 %1551 to ptr
  store i64 %1550, ptr %1552, align 8
  br label %1553
1553:
  %1554 = sub nsw i64 %1615, %1435
  %1555 = shl nuw i64 %1535, %1554
  %1556 = or i64 %1555, %1613
  %1557 = icmp samesign ugt i64 %1614, 1
  br i1 %1557, label %1612, label %1441
1558:
  %1559 = phi i64 [ %1675, %1667 ], [ %1433, %1441 ]
  %1560 = phi i64 [ %1564, %1667 ], [ %1556, %1441 ]
  %1561 = tail call i64 @llvm.cttz.i64(i64 %1560, i1 true)
  %1562 = add nsw i64 %1561, %1435
  %1563 = add nsw i64 %1560, -1
  %1564 = and i64 %1563, %1560
  %1565 = mul nsw i64 %1562, %1341
  %1566 = add nsw i64 %1565, %112
  br i1 %1368, label %1624, label %1567
1567:
  %1568 = add i64 %1566, %1369
  %1569 = inttoptr i64 %1568 to ptr
  %1570 = load i64, ptr %1569, align 8
  %1571 = xor i64 %1570, -7046029254386353131
  br label %1624
1572:
  %1573 = phi i64 [ %1345, %1347 ], [ %1575, %1591 ]
  %1574 = phi i64 [ %660, %1347 ], [ %1576, %1591 ]
  %1575 = add nsw i64 %1573, -1
  %1576 = add i64 %1574, 1
  %1577 = mul nsw i64 %1574, %1341
  %1578 = add nsw i64 %1577, %1342
  br i1 %1349, label %1359, label %1353
1579:
  %1580 = inttoptr i64 %1578 to ptr
  %1581 = load <2 x i64>, ptr %1580, align 8
  %1582 = inttoptr i64 %1363 to ptr
  store <2 x i64> %1581, ptr %1582, align 8
  br label %1583
1583:
  %1584 = phi i64 [ 16, %1579 ], [ 0, %1359 ]
  br i1 %1349, label %1591, label %1585
1585:
  %1586 = add i64 %1584, %1578
  %1587 = inttoptr i64 %1586 to ptr
  %1588 = load i64, ptr %1587, align 8
  %1589 = add i64 %1584, %1363
  %1590 = inttoptr i64 %1589 to ptr
  store i64 %1588, ptr %1590, align 8
  br label %1591
1591:
  %1592 = icmp samesign ugt i64 %1573, 1
  br i1 %1592, label %1572, label %1364
1593:
  %1594 = phi i64 [ 0, %1366 ], [ %1595, %1385 ]
  %1595 = add nuw nsw i64 %1594, 1
  %1596 = mul nsw i64 %1594, %1341
  %1597 = add nsw i64 %1596, %112
  br i1 %1368, label %1383, label %1379
1598:
  %1599 = icmp sgt i64 %412, 3
  %1600 = and i64 %412, 2
  %1601 = icmp eq i64 %1600, 0
  %1602 = tail call i64 @llvm.usub.sat.i64(i64 %412, i64 12)
  %1603 = icmp sgt i64 %1602, 0
  %1604 = shl nsw i64 %1602, 3
  %1605 = sub nsw i64 %412, %1602
  %1606 = add nsw i64 %1605, -4
  %1607 = shl i64 %1606, 2
  %1608 = and i64 %1607, -8
  %1609 = shl i64 %1606, 3
  %1610 = icmp slt i64 %412, 4
  %1611 = sub nsw i64 64, %1344
  br label %1432
1612:
  %1613 = phi i64 [ %1556, %1553 ], [ 0, %1432 ]
  %1614 = phi i64 [ %1616, %1553 ], [ %1439, %1432 ]
  %1615 = phi i64 [ %1617, %1553 ], [ %1435, %1432 ]
  %1616 = add nsw i64 %1614, -1
  %1617 = add i64 %1615, 1
  %1618 = shl i64 %1615, 3
  %1619 = add i64 %1618, %662
  %1620 = inttoptr i64 %1619 to ptr
  %1621 = load i64, ptr %1620, align 8
  %1622 = mul nsw i64 %1615, %1341
  %1623 = add nsw i64 %1622, %112
  br i1 %1599, label %1443, label %1477
1624:
  %1625 = phi i64 [ %1571, %1567 ], [ -7046029254386353131, %1558 ]
  %1626 = lshr i64 %1625, 32
  %1627 = xor i64 %1626, %1625
  %1628 = mul i64 %1627, -2960836687051489901
  %1629 = lshr i64 %1628, 32
  %1630 = xor i64 %1629, %1628
  %1631 = mul i64 %1630, -2960836687051489901
  %1632 = lshr i64 %1631, 32
  %1633 = xor i64 %1632, %1631
  %1634 = or i64 %1633, 4294967296
  %1635 = shl i64 %1559, 3
  %1636 = add i64 %1635, %661
  %1637 = inttoptr i64 %1636 to ptr
  store i64 %1634, ptr %1637, align 8
  %1638 = lshr i64 %1634, %1611
  %1639 = shl nsw i64 %1638, 6
  %1640 = add nsw i64 %1639, %1343
  %1641 = inttoptr i64 %1640 to ptr
  tail call void @llvm.prefetch.p0(ptr %1641, i32 0, i32 3, i32 1)
  %1642 = mul nsw i64 %1559, %1341
  %1643 = add nsw i64 %1642, %112
  br i1 %1610, label %1648, label %1644
1644:
  %1645 = inttoptr i64 %1566 to ptr
  %1646 = load <4 x i64>, ptr %1645, align 8
  %1647 = inttoptr i64 %1643 to ptr
  store <4 x i64> %1646, ptr %1647, align 8
  br label %1648
1648:
  %1649 = phi i64 [ 0, %1624 ], [ 4, %1644 ]
  br i1 %1601, label %1658, label %1650
1650:
  %1651 = shl nuw nsw i64 %1649, 3
  %1652 = add nsw i64 %1651, %1566
  %1653 = add nsw i64 %1651, %1643
  %1654 = inttoptr i64 %1652 to ptr
  %1655 = load <2 x i64>, ptr %1654, align 8
  %1656 = inttoptr i64 %1653 to ptr
  store <2 x i64> %1655, ptr %1656, align 8
  %1657 = or disjoint i64 %1649, 2
  br label %1658
1658:
  %1659 = phi i64 [ %1657, %1650 ], [ %1649, %1648 ]
  br i1 %1368, label %1667, label %1660
1660:
  %1661 = shl nuw nsw i64 %1659, 3
  %1662 = add i64 %1661, %1566
  %1663 = inttoptr i64 %1662 to ptr
  %1664 = load i64, ptr %1663, align 8
  %1665 = add i64 %1661, %1643
  %1666 = inttoptr i64 %1665 to ptr
  store i64 %1664, ptr %1666, align 8
  br label %1667
1667:
  %1668 = shl i64 %1562, 2
  %1669 = add i64 %1668, %113
  %1670 = inttoptr i64 %1669 to ptr
  %1671 = load i32, ptr %1670, align 4
  %1672 = shl i64 %1559, 2
  %1673 = add i64 %1672, %113
  %1674 = inttoptr i64 %1673 to ptr
  store i32 %1671, ptr %1674, align 4
  %1675 = add nsw i64 %1559, 1
  %1676 = icmp eq i64 %1564, 0
  br i1 %1676, label %1429, label %1558
1677:
  %1678 = phi i64 [ 0, %1364 ], [ %960, %959 ], [ %403, %428 ], [ %797, %796 ], [ %403, %640 ], [ 0, %749 ], [ 0, %671 ], [ 0, %909 ], [ 0, %794 ], [ 0, %1088 ], [ 0, %957 ], [ 0, %1219 ], [ 0, %1182 ], [ %403, %434 ], [ 0, %1422 ], [ %1430, %1429 ], [ %674, %673 ], [ %1227, %1226 ]
  store i64 %1678, ptr %40, align 8
  store i64 %401, ptr %6, align 8
  %1679 = load i64, ptr %49, align 8
  %1680 = sub nsw i64 %1679, %405
  store i64 %1680, ptr %49, align 8
  %1681 = load i64, ptr %50, align 8
  %1682 = add nsw i64 %1681, %404
  store i64 %1682, ptr %50, align 8
  br label %1932
1683:
  %1684 = phi i64 [ %1692, %1683 ], [ 4, %330 ]
  %1685 = phi i64 [ %1684, %1683 ], [ 0, %330 ]
  %1686 = shl nsw i64 %1685, 3
  %1687 = add nsw i64 %1686, %137
  %1688 = add nsw i64 %1686, %337
  %1689 = inttoptr i64 %1687 to ptr
  %1690 = load <4 x i64>, ptr %1689, align 8
  %1691 = inttoptr i64 %1688 to ptr
  store <4 x i64> %1690, ptr %1691, align 8
  %1692 = add nuw nsw i64 %1684, 4
  %1693 = icmp sgt i64 %1692, %318
  br i1 %1693, label %1694, label %1683
1694:
  %1695 = phi i64 [ 0, %330 ], [ %1684, %1683 ]
  %1696 = and i64 %318, 2
  %1697 = icmp eq i64 %1696, 0
  br i1 %1697, label %1706, label %1698
1698:
  %1699 = shl nsw i64 %1695, 3
  %1700 = add nsw i64 %1699, %137
  %1701 = add nsw i64 %1699, %337
  %1702 = inttoptr i64 %1700 to ptr
  %1703 = load <2 x i64>, ptr %1702, align 8
  %1704 = inttoptr i64 %1701 to ptr
  store <2 x i64> %1703, ptr %1704, align 8
  %1705 = or disjoint i64 %1695, 2
  br label %1706
1706:
  %1707 = phi i64 [ %1705, %1698 ], [ %1695, %1694 ]
  br i1 %320, label %1715, label %1708
1708:
  %1709 = shl i64 %1707, 3
  %1710 = add i64 %1709, %137
  %1711 = inttoptr i64 %1710 to ptr
  %1712 = load i64, ptr %1711, align 8
  %1713 = add i64 %1709, %337
  %1714 = inttoptr i64 %1713 to ptr
  store i64 %1712, ptr %1714, align 8
  br label %1715
1715:
  %1716 = load i64, ptr %1, align 8
  %1717 = load i64, ptr %36, align 8
  %1718 = icmp slt i64 %141, 1
  br i1 %1718, label %373, label %1719
1719:
  %1720 = shl i64 %1716, 3
  %1721 = and i64 %1716, 1
  %1722 = icmp eq i64 %1721, 0
  %1723 = add nsw i64 %1720, -8
  %1724 = icmp slt i64 %1716, 2
  %1725 = add nsw i64 %1716, -1
  %1726 = and i64 %1725, -9223372036854775807
  %1727 = icmp eq i64 %1726, 1
  %1728 = lshr i64 %1725, 1
  %1729 = zext i1 %1727 to i64
  %1730 = add nuw nsw i64 %1728, %1729
  %1731 = icmp sgt i64 %1716, 3
  %1732 = and i64 %1716, 2
  %1733 = icmp eq i64 %1732, 0
  %1734 = tail call i64 @llvm.usub.sat.i64(i64 %1716, i64 12)
  %1735 = icmp sgt i64 %1734, 0
  %1736 = shl nsw i64 %1734, 3
  %1737 = sub nsw i64 %1716, %1734
  %1738 = add nsw i64 %1737, -4
  %1739 = shl i64 %1738, 2
  %1740 = and i64 %1739, -8
  %1741 = shl i64 %1738, 3
  %1742 = icmp eq i64 %1730, 0
  %1743 = select i1 %1724, i1 true, i1 %1742
  br label %1798
1744:
  %1745 = mul i64 %1800, %1720
  %1746 = add nsw i64 %1745, %139
  %1747 = load i64, ptr %35, align 8
  br i1 %1722, label %1752, label %1748
1748:
  %1749 = add i64 %1723, %1746
  %1750 = inttoptr i64 %1749 to ptr
  %1751 = load i64, ptr %1750, align 8
  br label %1752
1752:
  %1753 = phi i64 [ %1751, %1748 ], [ -7046029254386353131, %1744 ]
  br i1 %1743, label %1754, label %1761
1754:
  %1755 = phi i64 [ %1753, %1752 ], [ %1785, %1763 ]
  %1756 = mul i64 %1755, -2960836687051489901
  %1757 = lshr i64 %1756, 49
  %1758 = and i64 %1757, %1717
  %1759 = mul i64 %1758, %1720
  %1760 = add nsw i64 %1759, %1747
  br i1 %1731, label %1806, label %1840
1761:
  %1762 = add i64 %1746, 8
  br label %1763
1763:
  %1764 = phi i64 [ %1753, %1761 ], [ %1785, %1763 ]
  %1765 = phi i64 [ %1730, %1761 ], [ %1767, %1763 ]
  %1766 = phi i64 [ 0, %1761 ], [ %1768, %1763 ]
  %1767 = add nsw i64 %1765, -1
  %1768 = add nuw i64 %1766, 2
  %1769 = shl i64 %1766, 3
  %1770 = add i64 %1769, %1746
  %1771 = inttoptr i64 %1770 to ptr
  %1772 = load i64, ptr %1771, align 8
  %1773 = xor i64 %1772, -2960836687051489901
  %1774 = add i64 %1762, %1769
  %1775 = inttoptr i64 %1774 to ptr
  %1776 = load i64, ptr %1775, align 8
  %1777 = add i64 %1766, -7046029254386353131
  %1778 = xor i64 %1776, %1777
  %1779 = zext i64 %1773 to i128
  %1780 = zext i64 %1778 to i128
  %1781 = mul nuw i128 %1780, %1779
  %1782 = lshr i128 %1781, 64
  %1783 = xor i128 %1782, %1781
  %1784 = trunc i128 %1783 to i64
  %1785 = xor i64 %1764, %1784
  %1786 = icmp sgt i64 %1765, 1
  br i1 %1786, label %1763, label %1754
1787:
  %1788 = load i64, ptr %34, align 8
  %1789 = mul i64 %1799, %1720
  %1790 = add nsw i64 %1789, %139
  %1791 = load i64, ptr %38, align 8
  %1792 = inttoptr i64 %1788 to ptr
  %1793 = tail call i64 %1792(i64 %1746, i64 %1790, i64 %1791)
  %1794 = add nsw i64 %1799, 1
  br label %1795
1795:
  %1796 = phi i64 [ %1794, %1787 ], [ %1799, %1924 ]
  %1797 = icmp eq i64 %1801, %141
  br i1 %1797, label %373, label %1798
1798:
  %1799 = phi i64 [ 0, %1719 ], [ %1796, %1795 ]
  %1800 = phi i64 [ 0, %1719 ], [ %1801, %1795 ]
  %1801 = add nuw nsw i64 %1800, 1
  %1802 = load i64, ptr %37, align 8
  %1803 = inttoptr i64 %1802 to ptr
  %1804 = load i64, ptr %1803, align 8
  %1805 = icmp eq i64 %1804, 0
  br i1 %1805, label %1744, label %373
1806:
  br i1 %1735, label %1807, label %1862
1807:
  %1808 = phi i64 [ %1837, %1807 ], [ 0, %1806 ]
  %1809 = phi i64 [ %1838, %1807 ], [ 0, %1806 ]
  %1810 = shl nsw i64 %1809, 3
  %1811 = add nsw i64 %1810, %1746
  %1812 = add nsw i64 %1810, %1760
  %1813 = inttoptr i64 %1811 to ptr
  %1814 = load <4 x i64>, ptr %1813, align 8
  %1815 = add i64 %1811, 32
  %1816 = inttoptr i64 %1815 to ptr
  %1817 = load <4 x i64>, ptr %1816, align 8
  %1818 = add i64 %1811, 64
  %1819 = inttoptr i64 %1818 to ptr
  %1820 = load <4 x i64>, ptr %1819, align 8
  %1821 = inttoptr i64 %1812 to ptr
  %1822 = load <4 x i64>, ptr %1821, align 8
  %1823 = add i64 %1812, 32
  %1824 = inttoptr i64 %1823 to ptr
  %1825 = load <4 x i64>, ptr %1824, align 8
  %1826 = add i64 %1812, 64
  %1827 = inttoptr i64 %1826 to ptr
  %1828 = load <4 x i64>, ptr %1827, align 8
  %1829 = icmp ne <4 x i64> %1814, %1822
  %1830 = icmp ne <4 x i64> %1817, %1825
  %1831 = or <4 x i1> %1829, %1830
  %1832 = icmp ne <4 x i64> %1820, %1828
  %1833 = or <4 x i1> %1831, %1832
  %1834 = bitcast <4 x i1> %1833 to i4
  %1835 = icmp ne i4 %1834, 0
  %1836 = zext i1 %1835 to i64
  %1837 = or i64 %1808, %1836
  %1838 = add nuw nsw i64 %1809, 12
  %1839 = icmp slt i64 %1838, %1734
  br i1 %1839, label %1807, label %1862
1840:
  br i1 %1733, label %1849, label %1841
1841:
  %1842 = inttoptr i64 %1746 to ptr
  %1843 = load <2 x i64>, ptr %1842, align 8
  %1844 = inttoptr i64 %1760 to ptr
  %1845 = load <2 x i64>, ptr %1844, align 8
  %1846 = icmp ne <2 x i64> %1843, %1845
  %1847 = bitcast <2 x i1> %1846 to i2
  %1848 = zext i2 %1847 to i64
  br label %1849
1849:
  %1850 = phi i64 [ 16, %1841 ], [ 0, %1840 ]
  %1851 = phi i64 [ %1848, %1841 ], [ 0, %1840 ]
  br i1 %1722, label %1903, label %1852
1852:
  %1853 = add i64 %1850, %1746
  %1854 = inttoptr i64 %1853 to ptr
  %1855 = load i64, ptr %1854, align 8
  %1856 = add i64 %1850, %1760
  %1857 = inttoptr i64 %1856 to ptr
  %1858 = load i64, ptr %1857, align 8
  %1859 = icmp ne i64 %1855, %1858
  %1860 = zext i1 %1859 to i64
  %1861 = or i64 %1851, %1860
  br label %1903
1862:
  %1863 = phi i64 [ 0, %1806 ], [ %1837, %1807 ]
  %1864 = add nsw i64 %1746, %1736
  %1865 = add nsw i64 %1760, %1736
  %1866 = inttoptr i64 %1864 to ptr
  %1867 = load <4 x i64>, ptr %1866, align 8
  %1868 = add i64 %1864, %1740
  %1869 = inttoptr i64 %1868 to ptr
  %1870 = load <4 x i64>, ptr %1869, align 8
  %1871 = add i64 %1864, %1741
  %1872 = inttoptr i64 %1871 to ptr
  %1873 = load <4 x i64>, ptr %1872, align 8
  %1874 = inttoptr i64 %1865 to ptr
  %1875 = load <4 x i64>, ptr %1874, align 8
  %1876 = add i64 %1865, %1740
  %1877 = inttoptr i64 %1876 to ptr
  %1878 = load <4 x i64>, ptr %1877, align 8
  %1879 = add i64 %1865, %1741
  %1880 = inttoptr i64 %1879 to ptr
  %1881 = load <4 x i64>, ptr %1880, align 8
  br label %1882
1882:
  %1883 = phi i64 [ %1891, %1882 ], [ 4, %1862 ]
  %1884 = phi i64 [ %1883, %1882 ], [ 0, %1862 ]
  %1885 = shl nsw i64 %1884, 3
  %1886 = add nsw i64 %1885, %1746
  %1887 = add nsw i64 %1885, %1760
  %1888 = inttoptr i64 %1886 to ptr
  %1889 = load <4 x i64>, ptr %1888, align 8
  %1890 = inttoptr i64 %1887 to ptr
  store <4 x i64> %1889, ptr %1890, align 8
  %1891 = add nuw nsw i64 %1883, 4
  %1892 = icmp sgt i64 %1891, %1716
  br i1 %1892, label %1893, label %1882
1893:
  %1894 = icmp ne <4 x i64> %1867, %1875
  %1895 = icmp ne <4 x i64> %1870, %1878
  %1896 = or <4 x i1> %1894, %1895
  %1897 = icmp ne <4 x i64> %1873, %1881
  %1898 = or <4 x i1> %1896, %1897
  %1899 = bitcast <4 x i1> %1898 to i4
  %1900 = icmp ne i4 %1899, 0
  %1901 = zext i1 %1900 to i64
  %1902 = or i64 %1863, %1901
  br label %1903
1903:
  %1904 = phi i64 [ %1861, %1852 ], [ %1851, %1849 ], [ %1902, %1893 ]
  %1905 = phi i64 [ 0, %1852 ], [ 0, %1849 ], [ %1883, %1893 ]
  %1906 = icmp eq i64 %1904, 0
  br i1 %1733, label %1915, label %1907
1907:
  %1908 = shl nsw i64 %1905, 3
  %1909 = add nsw i64 %1908, %1746
  %1910 = add nsw i64 %1908, %1760
  %1911 = inttoptr i64 %1909 to ptr
  %1912 = load <2 x i64>, ptr %1911, align 8
  %1913 = inttoptr i64 %1910 to ptr
  store <2 x i64> %1912, ptr %1913, align 8
  %1914 = or disjoint i64 %1905, 2
  br label %1915
1915:
  %1916 = phi i64 [ %1914, %1907 ], [ %1905, %1903 ]
  br i1 %1722, label %1924, label %1917
1917:
  %1918 = shl i64 %1916, 3
  %1919 = add i64 %1918, %1746
  %1920 = inttoptr i64 %1919 to ptr
  %1921 = load i64, ptr %1920, align 8
  %1922 = add i64 %1918, %1760
  %1923 = inttoptr i64 %1922 to ptr
  store i64 %1921, ptr %1923, align 8
  br label %1924
1924:
  br i1 %1906, label %1795, label %1787
1925:
  %1926 = add nsw i64 %374, %126
  %1927 = add nsw i64 %125, 1
  %1928 = load i64, ptr %37, align 8
  %1929 = inttoptr i64 %1928 to ptr
  %1930 = load i64, ptr %1929, align 8
  %1931 = icmp eq i64 %1930, 0
  br i1 %1931, label %124, label %400
1932:
  %1933 = phi i64 [ %1678, %1677 ], [ 0, %410 ]
  %1934 = phi i64 [ %402, %1677 ], [ 1, %410 ]
  %1935 = load i64, ptr %29, align 8
  %1936 = load i64, ptr %47, align 8
  %1937 = load i64, ptr %44, align 8
  %1938 = load i64, ptr %45, align 8
  %1939 = load i64, ptr %51, align 8
  %1940 = load i64, ptr %52, align 8
  %1941 = load i64, ptr %53, align 8
  %1942 = load i64, ptr %1, align 8
  %1943 = shl nsw i64 %1942, 3
  %1944 = load i64, ptr %55, align 8
  %1945 = add nsw i64 %1944, 9
  %1946 = icmp slt i64 %1933, 1
  br i1 %1946, label %2016, label %1947
1947:
  %1948 = load i64, ptr %48, align 8
  %1949 = sub nsw i64 64, %1948
  %1950 = add nsw i64 %1943, 8
  %1951 = shl nsw i64 %1942, 2
  %1952 = add i64 %1943, -8
  br label %1953
1953:
  %1954 = phi i64 [ 0, %1947 ], [ %1955, %1953 ]
  %1955 = add nuw nsw i64 %1954, 1
  %1956 = shl i64 %1954, 3
  %1957 = add i64 %1956, %1937
  %1958 = inttoptr i64 %1957 to ptr
  %1959 = load i64, ptr %1958, align 8
  %1960 = lshr i64 %1959, %1949
  %1961 = shl nsw i64 %1960, 6
  %1962 = add nsw i64 %1961, %1936
  %1963 = inttoptr i64 %1962 to ptr
  %1964 = load <16 x i32>, ptr %1963, align 64
  %1965 = shufflevector <16 x i32> %1964, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %1966 = lshr i64 %1959, 32
  %1967 = trunc nuw i64 %1966 to i32
  %1968 = insertelement <8 x i32> poison, i32 %1967, i64 0
  %1969 = shufflevector <8 x i32> %1968, <8 x i32> poison, <8 x i32> zeroinitializer
  %1970 = icmp eq <8 x i32> %1965, %1969
  %1971 = icmp eq <8 x i32> %1965, zeroinitializer
  %1972 = or <8 x i1> %1971, %1970
  %1973 = bitcast <8 x i1> %1972 to i8
  %1974 = zext i8 %1973 to i64
  %1975 = or disjoint i64 %1974, 256
  %1976 = tail call i64 @llvm.cttz.i64(i64 %1975, i1 true)
  %1977 = shl nuw nsw i64 %1976, 3
  %1978 = add nsw i64 %1977, %1962
  %1979 = inttoptr i64 %1978 to ptr
  tail call void @llvm.prefetch.p0(ptr %1979, i32 0, i32 3, i32 1)
  %1980 = lshr i64 %1976, 3
  %1981 = sub nsw i64 %1976, %1980
  %1982 = shl nsw i64 %1981, 3
  %1983 = add nsw i64 %1982, %1962
  %1984 = inttoptr i64 %1983 to ptr
  %1985 = load atomic i64, ptr %1984 acquire, align 8
  %1986 = and i64 %1985, 4294967295
  %1987 = sub nsw i64 %1941, %1986
  %1988 = ashr i64 %1987, 32
  %1989 = add nsw i64 %1986, -4026531841
  %1990 = mul nsw i64 %1989, %1950
  %1991 = add nsw i64 %1945, %1990
  %1992 = add nsw i64 %1986, -1
  %1993 = sub nsw i64 %1940, %1986
  %1994 = ashr i64 %1993, 32
  %1995 = and i64 %1994, %1992
  %1996 = mul nsw i64 %1995, %1943
  %1997 = add nsw i64 %1996, %1935
  %1998 = xor i64 %1997, %1991
  %1999 = and i64 %1998, %1988
  %2000 = xor i64 %1999, %1997
  %2001 = add i64 %1956, %1939
  %2002 = inttoptr i64 %2001 to ptr
  store i64 %1983, ptr %2002, align 8
  %2003 = add i64 %1956, %1938
  %2004 = inttoptr i64 %2003 to ptr
  store i64 %2000, ptr %2004, align 8
  %2005 = shl i64 %2000, 3
  %2006 = and i64 %2005, 8
  %2007 = sub nsw i64 %2000, %2006
  %2008 = inttoptr i64 %2007 to ptr
  tail call void @llvm.prefetch.p0(ptr %2008, i32 0, i32 3, i32 1)
  %2009 = add nsw i64 %2000, %1951
  %2010 = inttoptr i64 %2009 to ptr
  tail call void @llvm.prefetch.p0(ptr %2010, i32 0, i32 3, i32 1)
  %2011 = add i64 %1952, %2000
  %2012 = inttoptr i64 %2011 to ptr
  tail call void @llvm.prefetch.p0(ptr %2012, i32 0, i32 3, i32 1)
  %2013 = icmp eq i64 %1955, %1933
  br i1 %2013, label %2014, label %1953
2014:
  %2015 = load i64, ptr %52, align 8
  br label %2016
2016:
  %2017 = phi i64 [ %2015, %2014 ], [ %1940, %1932 ]
  %2018 = icmp eq i64 %2017, 0
  br i1 %2018, label %2187, label %2019
2019:
  %2020 = load i64, ptr %27, align 8
  %2021 = load i64, ptr %40, align 8
  %2022 = load i64, ptr %51, align 8
  %2023 = load i64, ptr %45, align 8
  %2024 = load i64, ptr %56, align 8
  %2025 = icmp slt i64 %2021, 1
  br i1 %2025, label %2187, label %2116
2026:
  %2027 = icmp sgt i64 %2127, 1
  br i1 %2027, label %2126, label %2187
2028:
  %2029 = icmp eq i64 %2155, 0
  br i1 %2029, label %2026, label %2030
2030:
  %2031 = load i64, ptr %2124, align 8
  %2032 = shl nsw i64 -1, %2031
  %2033 = xor i64 %2032, -1
  br label %2157
2034:
  %2035 = load i64, ptr %57, align 8
  %2036 = tail call i64 @llvm.ctpop.i64(i64 %2155)
  %2037 = add nsw i64 %2035, %2036
  store i64 %2037, ptr %57, align 8
  br label %2038
2038:
  %2039 = phi i64 [ %2043, %2114 ], [ %2155, %2034 ]
  %2040 = tail call i64 @llvm.cttz.i64(i64 %2039, i1 true)
  %2041 = add nsw i64 %2040, %2128
  %2042 = add nsw i64 %2039, -1
  %2043 = and i64 %2042, %2039
  %2044 = load i64, ptr %1, align 8
  %2045 = shl i64 %2041, 3
  %2046 = mul i64 %2045, %2044
  %2047 = add nsw i64 %2046, %2020
  %2048 = add i64 %2045, %2022
  %2049 = inttoptr i64 %2048 to ptr
  %2050 = load i64, ptr %2049, align 8
  %2051 = inttoptr i64 %2050 to ptr
  %2052 = load i32, ptr %2051, align 4
  %2053 = zext i32 %2052 to i64
  %2054 = add nsw i64 %2053, -1
  %2055 = load i64, ptr %41, align 8
  %2056 = load i64, ptr %2124, align 8
  %2057 = ashr i64 %2054, %2056
  %2058 = shl nsw i64 %2057, 3
  %2059 = add i64 %2058, %2125
  %2060 = inttoptr i64 %2059 to ptr
  %2061 = load i64, ptr %2060, align 8
  %2062 = add i64 %2061, 8
  %2063 = inttoptr i64 %2062 to ptr
  %2064 = load i64, ptr %2063, align 8
  %2065 = add nsw i64 %2064, %2061
  %2066 = shl nsw i64 -1, %2056
  %2067 = xor i64 %2066, -1
  %2068 = and i64 %2054, %2067
  %2069 = inttoptr i64 %2061 to ptr
  %2070 = load i64, ptr %2069, align 8
  %2071 = mul nsw i64 %2070, %2068
  %2072 = add nsw i64 %2065, %2071
  %2073 = icmp slt i64 %2055, 1
  br i1 %2073, label %2111, label %2074
2074:
  %2075 = add i64 %2061, 16
  br label %2076
2076:
  %2077 = phi i64 [ 0, %2074 ], [ %2107, %2076 ]
  %2078 = phi i64 [ 0, %2074 ], [ %2079, %2076 ]
  %2079 = add nuw nsw i64 %2078, 1
  %2080 = shl i64 %2078, 3
  %2081 = add i64 %2075, %2080
  %2082 = inttoptr i64 %2081 to ptr
  %2083 = load i64, ptr %2082, align 8
  %2084 = and i64 %2083, 15
  %2085 = lshr i64 %2083, 4
  %2086 = shl nsw i64 -1, %2084
  %2087 = xor i64 %2086, -1
  %2088 = ashr i64 %2083, 29
  %2089 = and i64 %2088, -8
  %2090 = add nsw i64 %2089, %2061
  %2091 = lshr i64 %2083, 7
  %2092 = and i64 %2091, 33554431
  %2093 = add nsw i64 %2072, %2092
  %2094 = inttoptr i64 %2093 to ptr
  %2095 = load i64, ptr %2094, align 1
  %2096 = and i64 %2085, 7
  %2097 = ashr i64 %2095, %2096
  %2098 = and i64 %2097, %2087
  %2099 = shl nuw nsw i64 %2098, 3
  %2100 = add i64 %2090, %2099
  %2101 = inttoptr i64 %2100 to ptr
  %2102 = load i64, ptr %2101, align 8
  %2103 = add i64 %2080, %2047
  %2104 = inttoptr i64 %2103 to ptr
  %2105 = load i64, ptr %2104, align 8
  %2106 = xor i64 %2105, %2102
  %2107 = or i64 %2106, %2077
  %2108 = icmp eq i64 %2079, %2055
  br i1 %2108, label %2109, label %2076
2109:
  %2110 = icmp eq i64 %2107, 0
  br i1 %2110, label %2111, label %2114
2111:
  %2112 = add i64 %2045, %2023
  %2113 = inttoptr i64 %2112 to ptr
  store i64 %2047, ptr %2113, align 8
  br label %2114
2114:
  %2115 = icmp eq i64 %2043, 0
  br i1 %2115, label %2026, label %2038
2116:
  %2117 = urem i64 %2021, 60
  %2118 = icmp ne i64 %2117, 0
  %2119 = udiv i64 %2021, 60
  %2120 = zext i1 %2118 to i64
  %2121 = add nuw nsw i64 %2119, %2120
  %2122 = icmp eq i64 %2121, 0
  br i1 %2122, label %2187, label %2123
2123:
  %2124 = inttoptr i64 %2024 to ptr
  %2125 = add i64 %2024, 16
  br label %2126
2126:
  %2127 = phi i64 [ %2121, %2123 ], [ %2129, %2026 ]
  %2128 = phi i64 [ 0, %2123 ], [ %2130, %2026 ]
  %2129 = add nsw i64 %2127, -1
  %2130 = add i64 %2128, 60
  %2131 = tail call i64 @llvm.smin.i64(i64 %2021, i64 %2130)
  %2132 = sub i64 %2131, %2128
  %2133 = icmp slt i64 %2132, 1
  br i1 %2133, label %2026, label %2134
2134:
  %2135 = load i64, ptr %52, align 8
  br label %2136
2136:
  %2137 = phi i64 [ 0, %2134 ], [ %2155, %2136 ]
  %2138 = phi i64 [ %2132, %2134 ], [ %2140, %2136 ]
  %2139 = phi i64 [ %2128, %2134 ], [ %2141, %2136 ]
  %2140 = add nsw i64 %2138, -1
  %2141 = add i64 %2139, 1
  %2142 = shl i64 %2139, 3
  %2143 = add i64 %2142, %2022
  %2144 = inttoptr i64 %2143 to ptr
  %2145 = load i64, ptr %2144, align 8
  %2146 = inttoptr i64 %2145 to ptr
  %2147 = load i32, ptr %2146, align 4
  %2148 = zext i32 %2147 to i64
  %2149 = icmp ne i32 %2147, 0
  %2150 = icmp sge i64 %2135, %2148
  %2151 = and i1 %2149, %2150
  %2152 = zext i1 %2151 to i64
  %2153 = sub nsw i64 %2139, %2128
  %2154 = shl nuw i64 %2152, %2153
  %2155 = or i64 %2154, %2137
  %2156 = icmp samesign ugt i64 %2138, 1
  br i1 %2156, label %2136, label %2028
2157:
  %2158 = phi i64 [ %2155, %2030 ], [ %2185, %2157 ]
  %2159 = tail call i64 @llvm.cttz.i64(i64 %2158, i1 true)
  %2160 = add nsw i64 %2159, %2128
  %2161 = shl i64 %2160, 3
  %2162 = add i64 %2161, %2022
  %2163 = inttoptr i64 %2162 to ptr
  %2164 = load i64, ptr %2163, align 8
  %2165 = inttoptr i64 %2164 to ptr
  %2166 = load i32, ptr %2165, align 4
  %2167 = zext i32 %2166 to i64
  %2168 = add nsw i64 %2167, -1
  %2169 = ashr i64 %2168, %2031
  %2170 = shl nsw i64 %2169, 3
  %2171 = add i64 %2170, %2125
  %2172 = inttoptr i64 %2171 to ptr
  %2173 = load i64, ptr %2172, align 8
  %2174 = add i64 %2173, 8
  %2175 = inttoptr i64 %2174 to ptr
  %2176 = load i64, ptr %2175, align 8
  %2177 = add nsw i64 %2176, %2173
  %2178 = and i64 %2168, %2033
  %2179 = inttoptr i64 %2173 to ptr
  %2180 = load i64, ptr %2179, align 8
  %2181 = mul nsw i64 %2180, %2178
  %2182 = add nsw i64 %2177, %2181
  %2183 = inttoptr i64 %2182 to ptr
  tail call void @llvm.prefetch.p0(ptr %2183, i32 0, i32 3, i32 1)
  %2184 = add nsw i64 %2158, -1
  %2185 = and i64 %2184, %2158
  %2186 = icmp eq i64 %2185, 0
  br i1 %2186, label %2034, label %2157
2187:
  %2188 = load i64, ptr %1, align 8
  %2189 = icmp sgt i64 %2188, 3
  %2190 = load i64, ptr %41, align 8
  %2191 = icmp slt i64 %2190, %2188
  %2192 = select i1 %2189, i1 true, i1 %2191
  %2193 = load i64, ptr %29, align 8
  %2194 = load i64, ptr %27, align 8
  %2195 = load i64, ptr %28, align 8
  %2196 = load i64, ptr %45, align 8
  %2197 = load i64, ptr %55, align 8
  %2198 = load i64, ptr %59, align 8
  %2199 = shl nuw i64 1, %2198
  br i1 %2192, label %2200, label %2826
2200:
  %2201 = shl nsw i64 %2188, 3
  %2202 = load i64, ptr %18, align 8
  %2203 = load i64, ptr %40, align 8
  %2204 = icmp slt i64 %2203, 1
  br i1 %2204, label %2765, label %2771
2205:
  %2206 = phi i64 [ %2209, %2218 ], [ %2209, %2208 ], [ %2769, %2768 ]
  %2207 = icmp sgt i64 %2210, 1
  br i1 %2207, label %2208, label %2765
2208:
  %2209 = phi i64 [ %2202, %2778 ], [ %2206, %2205 ]
  %2210 = phi i64 [ %2776, %2778 ], [ %2212, %2205 ]
  %2211 = phi i64 [ 0, %2778 ], [ %2213, %2205 ]
  %2212 = add nsw i64 %2210, -1
  %2213 = add i64 %2211, 60
  %2214 = load i64, ptr %40, align 8
  %2215 = tail call i64 @llvm.smin.i64(i64 %2214, i64 %2213)
  %2216 = sub i64 %2215, %2211
  %2217 = icmp slt i64 %2216, 1
  br i1 %2217, label %2205, label %2800
2218:
  %2219 = icmp eq i64 %2313, 0
  br i1 %2219, label %2205, label %2315
2220:
  br i1 %2785, label %2221, label %2254
2221:
  %2222 = phi i64 [ %2252, %2221 ], [ 0, %2220 ]
  %2223 = phi i64 [ %2251, %2221 ], [ 0, %2220 ]
  %2224 = shl nsw i64 %2222, 3
  %2225 = add nsw i64 %2224, %2810
  %2226 = add nsw i64 %2224, %2825
  %2227 = inttoptr i64 %2225 to ptr
  %2228 = load <4 x i64>, ptr %2227, align 8
  %2229 = add i64 %2225, 32
  %2230 = inttoptr i64 %2229 to ptr
  %2231 = load <4 x i64>, ptr %2230, align 8
  %2232 = add i64 %2225, 64
  %2233 = inttoptr i64 %2232 to ptr
  %2234 = load <4 x i64>, ptr %2233, align 8
  %2235 = inttoptr i64 %2226 to ptr
  %2236 = load <4 x i64>, ptr %2235, align 8
  %2237 = add i64 %2226, 32
  %2238 = inttoptr i64 %2237 to ptr
  %2239 = load <4 x i64>, ptr %2238, align 8
  %2240 = add i64 %2226, 64
  %2241 = inttoptr i64 %2240 to ptr
  %2242 = load <4 x i64>, ptr %2241, align 8
  %2243 = icmp ne <4 x i64> %2228, %2236
  %2244 = icmp ne <4 x i64> %2231, %2239
  %2245 = or <4 x i1> %2243, %2244
  %2246 = icmp ne <4 x i64> %2234, %2242
  %2247 = or <4 x i1> %2245, %2246
  %2248 = bitcast <4 x i1> %2247 to i4
  %2249 = icmp ne i4 %2248, 0
  %2250 = zext i1 %2249 to i64
  %2251 = or i64 %2223, %2250
  %2252 = add nuw nsw i64 %2222, 12
  %2253 = icmp slt i64 %2252, %2784
  br i1 %2253, label %2221, label %2254
2254:
  %2255 = phi i64 [ 0, %2220 ], [ %2251, %2221 ]
  %2256 = add nsw i64 %2810, %2786
  %2257 = add nsw i64 %2825, %2786
  %2258 = inttoptr i64 %2256 to ptr
  %2259 = load <4 x i64>, ptr %2258, align 8
  %2260 = add i64 %2256, %2790
  %2261 = inttoptr i64 %2260 to ptr
  %2262 = load <4 x i64>, ptr %2261, align 8
  %2263 = add i64 %2256, %2791
  %2264 = inttoptr i64 %2263 to ptr
  %2265 = load <4 x i64>, ptr %2264, align 8
  %2266 = inttoptr i64 %2257 to ptr
  %2267 = load <4 x i64>, ptr %2266, align 8
  %2268 = add i64 %2257, %2790
  %2269 = inttoptr i64 %2268 to ptr
  %2270 = load <4 x i64>, ptr %2269, align 8
  %2271 = add i64 %2257, %2791
  %2272 = inttoptr i64 %2271 to ptr
  %2273 = load <4 x i64>, ptr %2272, align 8
  %2274 = icmp ne <4 x i64> %2259, %2267
  %2275 = icmp ne <4 x i64> %2262, %2270
  %2276 = or <4 x i1> %2274, %2275
  %2277 = icmp ne <4 x i64> %2265, %2273
  %2278 = or <4 x i1> %2276, %2277
  %2279 = bitcast <4 x i1> %2278 to i4
  %2280 = icmp ne i4 %2279, 0
  %2281 = zext i1 %2280 to i64
  %2282 = or i64 %2255, %2281
  br label %2305
2283:
  br i1 %2781, label %2292, label %2284
2284:
  %2285 = inttoptr i64 %2810 to ptr
  %2286 = load <2 x i64>, ptr %2285, align 8
  %2287 = inttoptr i64 %2825 to ptr
  %2288 = load <2 x i64>, ptr %2287, align 8
  %2289 = icmp ne <2 x i64> %2286, %2288
  %2290 = bitcast <2 x i1> %2289 to i2
  %2291 = zext i2 %2290 to i64
  br label %2292
2292:
  %2293 = phi i64 [ %2291, %2284 ], [ 0, %2283 ]
  %2294 = phi i64 [ 16, %2284 ], [ 0, %2283 ]
  br i1 %2783, label %2305, label %2295
2295:
  %2296 = add i64 %2294, %2810
  %2297 = inttoptr i64 %2296 to ptr
  %2298 = load i64, ptr %2297, align 8
  %2299 = add i64 %2294, %2825
  %2300 = inttoptr i64 %2299 to ptr
  %2301 = load i64, ptr %2300, align 8
  %2302 = icmp ne i64 %2298, %2301
  %2303 = zext i1 %2302 to i64
  %2304 = or i64 %2293, %2303
  br label %2305
2305:
  %2306 = phi i64 [ %2282, %2254 ], [ %2304, %2295 ], [ %2293, %2292 ]
  %2307 = icmp ne i64 %2306, 0
  %2308 = or i1 %2823, %2307
  %2309 = zext i1 %2308 to i64
  %2310 = or i64 %2822, %2309
  %2311 = sub nsw i64 %2803, %2211
  %2312 = shl nuw i64 %2310, %2311
  %2313 = or i64 %2312, %2801
  %2314 = icmp samesign ugt i64 %2802, 1
  br i1 %2314, label %2800, label %2218
2315:
  %2316 = phi i64 [ %2321, %2768 ], [ %2313, %2218 ]
  %2317 = phi i64 [ %2769, %2768 ], [ %2209, %2218 ]
  %2318 = tail call i64 @llvm.cttz.i64(i64 %2316, i1 true)
  %2319 = add nsw i64 %2318, %2211
  %2320 = add nsw i64 %2316, -1
  %2321 = and i64 %2320, %2316
  %2322 = icmp slt i64 %2317, 0
  br i1 %2322, label %2327, label %2323
2323:
  %2324 = shl i64 %2319, 2
  %2325 = add i64 %2324, %2195
  %2326 = inttoptr i64 %2325 to ptr
  br label %2341
2327:
  %2328 = atomicrmw add ptr %9, i64 1 acq_rel, align 8
  %2329 = shl i64 %2328, %2198
  %2330 = load i64, ptr %61, align 8
  %2331 = load i64, ptr %59, align 8
  %2332 = ashr i64 %2329, %2331
  %2333 = shl nsw i64 %2332, 6
  %2334 = add nsw i64 %2333, %2330
  %2335 = shl i64 %2319, 2
  %2336 = add i64 %2335, %2195
  %2337 = inttoptr i64 %2336 to ptr
  %2338 = load i32, ptr %2337, align 4
  %2339 = zext i32 %2338 to i64
  %2340 = inttoptr i64 %2334 to ptr
  store i64 %2339, ptr %2340, align 8
  br label %2341
2341:
  %2342 = phi ptr [ %2326, %2323 ], [ %2337, %2327 ]
  %2343 = phi i64 [ %2317, %2323 ], [ %2329, %2327 ]
  %2344 = load i64, ptr %44, align 8
  %2345 = shl i64 %2319, 3
  %2346 = add i64 %2344, %2345
  %2347 = inttoptr i64 %2346 to ptr
  %2348 = load i64, ptr %2347, align 8
  %2349 = and i64 %2348, -4294967296
  %2350 = mul nsw i64 %2343, %2792
  %2351 = add nsw i64 %2350, %2197
  %2352 = load i64, ptr %51, align 8
  %2353 = add i64 %2352, %2345
  %2354 = inttoptr i64 %2353 to ptr
  %2355 = load i64, ptr %2354, align 8
  %2356 = add nsw i64 %2351, %2793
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
  %2366 = mul nsw i64 %2319, %2201
  %2367 = add nsw i64 %2366, %2194
  %2368 = add nsw i64 %2351, 8
  br i1 %2794, label %2380, label %2369
2369:
  %2370 = phi i64 [ %2378, %2369 ], [ 4, %2341 ]
  %2371 = phi i64 [ %2370, %2369 ], [ 0, %2341 ]
  %2372 = shl nsw i64 %2371, 3
  %2373 = add nsw i64 %2372, %2367
  %2374 = add nsw i64 %2372, %2368
  %2375 = inttoptr i64 %2373 to ptr
  %2376 = load <4 x i64>, ptr %2375, align 8
  %2377 = inttoptr i64 %2374 to ptr
  store <4 x i64> %2376, ptr %2377, align 8
  %2378 = add nuw nsw i64 %2370, 4
  %2379 = icmp sgt i64 %2378, %2188
  br i1 %2379, label %2380, label %2369
2380:
  %2381 = phi i64 [ 0, %2341 ], [ %2370, %2369 ]
  br i1 %2796, label %2390, label %2382
2382:
  %2383 = shl nsw i64 %2381, 3
  %2384 = add nsw i64 %2383, %2367
  %2385 = add nsw i64 %2383, %2368
  %2386 = inttoptr i64 %2384 to ptr
  %2387 = load <2 x i64>, ptr %2386, align 8
  %2388 = inttoptr i64 %2385 to ptr
  store <2 x i64> %2387, ptr %2388, align 8
  %2389 = or disjoint i64 %2381, 2
  br label %2390
2390:
  %2391 = phi i64 [ %2389, %2382 ], [ %2381, %2380 ]
  br i1 %2798, label %2399, label %2392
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
  br i1 %2407, label %2753, label %2408
2408:
  %2409 = add i64 %2351, 4
  %2410 = inttoptr i64 %2409 to ptr
  %2411 = inttoptr i64 %2368 to ptr
  br label %2412
2412:
  %2413 = phi i64 [ %2752, %2744 ], [ %2355, %2408 ]
  %2414 = inttoptr i64 %2413 to ptr
  br label %2415
2415:
  %2416 = load atomic i64, ptr %2414 acquire, align 8
  %2417 = and i64 %2416, 4294967295
  %2418 = load i64, ptr %47, align 8
  %2419 = sub nsw i64 %2413, %2418
  %2420 = lshr i64 %2419, 3
  %2421 = trunc i64 %2420 to i32
  store i32 %2421, ptr %2410, align 4
  %2422 = icmp eq i64 %2416, 0
  br i1 %2422, label %2423, label %2440
2423:
  %2424 = cmpxchg ptr %2414, i64 0, i64 %2401 acq_rel acquire, align 8
  %2425 = extractvalue { i64, i1 } %2424, 1
  br i1 %2425, label %2426, label %2734
2426:
  %2427 = load i64, ptr %47, align 8
  %2428 = load i64, ptr %48, align 8
  %2429 = sub nsw i64 64, %2428
  %2430 = lshr i64 %2401, %2429
  %2431 = shl i64 %2430, 6
  %2432 = add i64 %2427, %2431
  %2433 = sub i64 %2413, %2432
  %2434 = shl i64 64, %2428
  %2435 = add nsw i64 %2434, -1
  %2436 = and i64 %2433, %2435
  %2437 = ashr i64 %2436, 6
  %2438 = load i64, ptr %62, align 8
  %2439 = tail call i64 @llvm.smax.i64(i64 %2437, i64 %2438)
  store i64 %2439, ptr %62, align 8
  br label %2753
2440:
  %2441 = xor i64 %2416, %2401
  %2442 = icmp ult i64 %2441, 4294967296
  br i1 %2442, label %2443, label %2744
2443:
  %2444 = load i64, ptr %55, align 8
  %2445 = load i64, ptr %1, align 8
  %2446 = shl i64 %2445, 3
  %2447 = add i64 %2446, 8
  %2448 = add nsw i64 %2417, -4026531841
  %2449 = mul nsw i64 %2447, %2448
  %2450 = add nsw i64 %2449, %2444
  %2451 = icmp samesign ult i64 %2417, 4026531841
  br i1 %2451, label %2452, label %2623
2452:
  %2453 = add nsw i64 %2417, -1
  %2454 = load i64, ptr %52, align 8
  %2455 = icmp sgt i64 %2417, %2454
  br i1 %2455, label %2456, label %2561
2456:
  %2457 = load i64, ptr %29, align 8
  %2458 = mul nsw i64 %2446, %2453
  %2459 = add nsw i64 %2457, %2458
  %2460 = load i64, ptr %41, align 8
  %2461 = icmp sgt i64 %2460, 3
  br i1 %2461, label %2462, label %2533
2462:
  %2463 = tail call i64 @llvm.usub.sat.i64(i64 %2460, i64 12)
  %2464 = icmp samesign ult i64 %2460, 13
  br i1 %2464, label %2498, label %2465
2465:
  %2466 = phi i64 [ %2496, %2465 ], [ 0, %2462 ]
  %2467 = phi i64 [ %2495, %2465 ], [ 0, %2462 ]
  %2468 = shl nsw i64 %2466, 3
  %2469 = add nsw i64 %2468, %2459
  %2470 = add nsw i64 %2468, %2368
  %2471 = inttoptr i64 %2469 to ptr
  %2472 = load <4 x i64>, ptr %2471, align 8
  %2473 = add i64 %2469, 32
  %2474 = inttoptr i64 %2473 to ptr
  %2475 = load <4 x i64>, ptr %2474, align 8
  %2476 = add i64 %2469, 64
  %2477 = inttoptr i64 %2476 to ptr
  %2478 = load <4 x i64>, ptr %2477, align 8
  %2479 = inttoptr i64 %2470 to ptr
  %2480 = load <4 x i64>, ptr %2479, align 8
  %2481 = add i64 %2470, 32
  %2482 = inttoptr i64 %2481 to ptr
  %2483 = load <4 x i64>, ptr %2482, align 8
  %2484 = add i64 %2470, 64
  %2485 = inttoptr i64 %2484 to ptr
  %2486 = load <4 x i64>, ptr %2485, align 8
  %2487 = icmp ne <4 x i64> %2472, %2480
  %2488 = icmp ne <4 x i64> %2475, %2483
  %2489 = or <4 x i1> %2487, %2488
  %2490 = icmp ne <4 x i64> %2478, %2486
  %2491 = or <4 x i1> %2489, %2490
  %2492 = bitcast <4 x i1> %2491 to i4
  %2493 = icmp ne i4 %2492, 0
  %2494 = zext i1 %2493 to i64
  %2495 = or i64 %2467, %2494
  %2496 = add nuw nsw i64 %2466, 12
  %2497 = icmp slt i64 %2496, %2463
  br i1 %2497, label %2465, label %2498
2498:
  %2499 = phi i64 [ 0, %2462 ], [ %2495, %2465 ]
  %2500 = shl nsw i64 %2463, 3
  %2501 = add nsw i64 %2500, %2459
  %2502 = add nsw i64 %2500, %2368
  %2503 = sub nsw i64 %2460, %2463
  %2504 = add nsw i64 %2503, -4
  %2505 = inttoptr i64 %2501 to ptr
  %2506 = load <4 x i64>, ptr %2505, align 8
  %2507 = shl i64 %2504, 2
  %2508 = and i64 %2507, -8
  %2509 = add i64 %2508, %2501
  %2510 = inttoptr i64 %2509 to ptr
  %2511 = load <4 x i64>, ptr %2510, align 8
  %2512 = shl i64 %2504, 3
  %2513 = add i64 %2512, %2501
  %2514 = inttoptr i64 %2513 to ptr
  %2515 = load <4 x i64>, ptr %2514, align 8
  %2516 = inttoptr i64 %2502 to ptr
  %2517 = load <4 x i64>, ptr %2516, align 8
  %2518 = add i64 %2508, %2502
  %2519 = inttoptr i64 %2518 to ptr
  %2520 = load <4 x i64>, ptr %2519, align 8
  %2521 = add i64 %2512, %2502
  %2522 = inttoptr i64 %2521 to ptr
  %2523 = load <4 x i64>, ptr %2522, align 8
  %2524 = icmp ne <4 x i64> %2506, %2517
  %2525 = icmp ne <4 x i64> %2511, %2520
  %2526 = or <4 x i1> %2524, %2525
  %2527 = icmp ne <4 x i64> %2515, %2523
  %2528 = or <4 x i1> %2526, %2527
  %2529 = bitcast <4 x i1> %2528 to i4
  %2530 = icmp ne i4 %2529, 0
  %2531 = zext i1 %2530 to i64
  %2532 = or i64 %2499, %2531
  br label %2558
2533:
  %2534 = and i64 %2460, 2
  %2535 = icmp eq i64 %2534, 0
  br i1 %2535, label %2543, label %2536
2536:
  %2537 = inttoptr i64 %2459 to ptr
  %2538 = load <2 x i64>, ptr %2537, align 8
  %2539 = load <2 x i64>, ptr %2411, align 8
  %2540 = icmp ne <2 x i64> %2538, %2539
  %2541 = bitcast <2 x i1> %2540 to i2
  %2542 = zext i2 %2541 to i64
  br label %2543
2543:
  %2544 = phi i64 [ %2542, %2536 ], [ 0, %2533 ]
  %2545 = phi i64 [ 16, %2536 ], [ 0, %2533 ]
  %2546 = and i64 %2460, 1
  %2547 = icmp eq i64 %2546, 0
  br i1 %2547, label %2558, label %2548
2548:
  %2549 = add i64 %2545, %2459
  %2550 = inttoptr i64 %2549 to ptr
  %2551 = load i64, ptr %2550, align 8
  %2552 = add i64 %2545, %2368
  %2553 = inttoptr i64 %2552 to ptr
  %2554 = load i64, ptr %2553, align 8
  %2555 = icmp ne i64 %2551, %2554
  %2556 = zext i1 %2555 to i64
  %2557 = or i64 %2544, %2556
  br label %2558
2558:
  %2559 = phi i64 [ %2532, %2498 ], [ %2557, %2548 ], [ %2544, %2543 ]
  %2560 = icmp eq i64 %2559, 0
  br i1 %2560, label %2768, label %2744
2561:
  %2562 = load i64, ptr %57, align 8
  %2563 = add nsw i64 %2562, 1
  store i64 %2563, ptr %57, align 8
  %2564 = load i64, ptr %56, align 8
  %2565 = load i64, ptr %41, align 8
  %2566 = inttoptr i64 %2564 to ptr
  %2567 = load i64, ptr %2566, align 8
  %2568 = ashr i64 %2453, %2567
  %2569 = shl nsw i64 %2568, 3
  %2570 = add i64 %2564, 16
  %2571 = add i64 %2570, %2569
  %2572 = inttoptr i64 %2571 to ptr
  %2573 = load i64, ptr %2572, align 8
  %2574 = add i64 %2573, 8
  %2575 = inttoptr i64 %2574 to ptr
  %2576 = load i64, ptr %2575, align 8
  %2577 = add nsw i64 %2576, %2573
  %2578 = shl nsw i64 -1, %2567
  %2579 = xor i64 %2578, -1
  %2580 = and i64 %2453, %2579
  %2581 = inttoptr i64 %2573 to ptr
  %2582 = load i64, ptr %2581, align 8
  %2583 = mul nsw i64 %2582, %2580
  %2584 = add nsw i64 %2577, %2583
  %2585 = icmp slt i64 %2565, 1
  br i1 %2585, label %2768, label %2586
2586:
  %2587 = add i64 %2573, 16
  br label %2588
2588:
  %2589 = phi i64 [ 0, %2586 ], [ %2619, %2588 ]
  %2590 = phi i64 [ 0, %2586 ], [ %2591, %2588 ]
  %2591 = add nuw nsw i64 %2590, 1
  %2592 = shl i64 %2590, 3
  %2593 = add i64 %2587, %2592
  %2594 = inttoptr i64 %2593 to ptr
  %2595 = load i64, ptr %2594, align 8
  %2596 = and i64 %2595, 15
  %2597 = lshr i64 %2595, 4
  %2598 = shl nsw i64 -1, %2596
  %2599 = xor i64 %2598, -1
  %2600 = ashr i64 %2595, 29
  %2601 = and i64 %2600, -8
  %2602 = add nsw i64 %2601, %2573
  %2603 = lshr i64 %2595, 7
  %2604 = and i64 %2603, 33554431
  %2605 = add nsw i64 %2584, %2604
  %2606 = inttoptr i64 %2605 to ptr
  %2607 = load i64, ptr %2606, align 1
  %2608 = and i64 %2597, 7
  %2609 = ashr i64 %2607, %2608
  %2610 = and i64 %2609, %2599
  %2611 = shl nuw nsw i64 %2610, 3
  %2612 = add i64 %2602, %2611
  %2613 = inttoptr i64 %2612 to ptr
  %2614 = load i64, ptr %2613, align 8
  %2615 = add i64 %2592, %2368
  %2616 = inttoptr i64 %2615 to ptr
  %2617 = load i64, ptr %2616, align 8
  %2618 = xor i64 %2617, %2614
  %2619 = or i64 %2618, %2589
  %2620 = icmp eq i64 %2591, %2565
  br i1 %2620, label %2621, label %2588
2621:
  %2622 = icmp eq i64 %2619, 0
  br i1 %2622, label %2768, label %2744
2623:
  %2624 = add nsw i64 %2450, 8
  %2625 = load i64, ptr %41, align 8
  %2626 = icmp sgt i64 %2625, 3
  br i1 %2626, label %2627, label %2698
2627:
  %2628 = tail call i64 @llvm.usub.sat.i64(i64 %2625, i64 12)
  %2629 = icmp samesign ult i64 %2625, 13
  br i1 %2629, label %2663, label %2630
2630:
  %2631 = phi i64 [ %2661, %2630 ], [ 0, %2627 ]
  %2632 = phi i64 [ %2660, %2630 ], [ 0, %2627 ]
  %2633 = shl nsw i64 %2631, 3
  %2634 = add nsw i64 %2633, %2624
  %2635 = add nsw i64 %2633, %2368
  %2636 = inttoptr i64 %2634 to ptr
  %2637 = load <4 x i64>, ptr %2636, align 8
  %2638 = add i64 %2634, 32
  %2639 = inttoptr i64 %2638 to ptr
  %2640 = load <4 x i64>, ptr %2639, align 8
  %2641 = add i64 %2634, 64
  %2642 = inttoptr i64 %2641 to ptr
  %2643 = load <4 x i64>, ptr %2642, align 8
  %2644 = inttoptr i64 %2635 to ptr
  %2645 = load <4 x i64>, ptr %2644, align 8
  %2646 = add i64 %2635, 32
  %2647 = inttoptr i64 %2646 to ptr
  %2648 = load <4 x i64>, ptr %2647, align 8
  %2649 = add i64 %2635, 64
  %2650 = inttoptr i64 %2649 to ptr
  %2651 = load <4 x i64>, ptr %2650, align 8
  %2652 = icmp ne <4 x i64> %2637, %2645
  %2653 = icmp ne <4 x i64> %2640, %2648
  %2654 = or <4 x i1> %2652, %2653
  %2655 = icmp ne <4 x i64> %2643, %2651
  %2656 = or <4 x i1> %2654, %2655
  %2657 = bitcast <4 x i1> %2656 to i4
  %2658 = icmp ne i4 %2657, 0
  %2659 = zext i1 %2658 to i64
  %2660 = or i64 %2632, %2659
  %2661 = add nuw nsw i64 %2631, 12
  %2662 = icmp slt i64 %2661, %2628
  br i1 %2662, label %2630, label %2663
2663:
  %2664 = phi i64 [ 0, %2627 ], [ %2660, %2630 ]
  %2665 = shl nsw i64 %2628, 3
  %2666 = add nsw i64 %2665, %2624
  %2667 = add nsw i64 %2665, %2368
  %2668 = sub nsw i64 %2625, %2628
  %2669 = add nsw i64 %2668, -4
  %2670 = inttoptr i64 %2666 to ptr
  %2671 = load <4 x i64>, ptr %2670, align 8
  %2672 = shl i64 %2669, 2
  %2673 = and i64 %2672, -8
  %2674 = add i64 %2673, %2666
  %2675 = inttoptr i64 %2674 to ptr
  %2676 = load <4 x i64>, ptr %2675, align 8
  %2677 = shl i64 %2669, 3
  %2678 = add i64 %2677, %2666
  %2679 = inttoptr i64 %2678 to ptr
  %2680 = load <4 x i64>, ptr %2679, align 8
  %2681 = inttoptr i64 %2667 to ptr
  %2682 = load <4 x i64>, ptr %2681, align 8
  %2683 = add i64 %2673, %2667
  %2684 = inttoptr i64 %2683 to ptr
  %2685 = load <4 x i64>, ptr %2684, align 8
  %2686 = add i64 %2677, %2667
  %2687 = inttoptr i64 %2686 to ptr
  %2688 = load <4 x i64>, ptr %2687, align 8
  %2689 = icmp ne <4 x i64> %2671, %2682
  %2690 = icmp ne <4 x i64> %2676, %2685
  %2691 = or <4 x i1> %2689, %2690
  %2692 = icmp ne <4 x i64> %2680, %2688
  %2693 = or <4 x i1> %2691, %2692
  %2694 = bitcast <4 x i1> %2693 to i4
  %2695 = icmp ne i4 %2694, 0
  %2696 = zext i1 %2695 to i64
  %2697 = or i64 %2664, %2696
  br label %2723
2698:
  %2699 = and i64 %2625, 2
  %2700 = icmp eq i64 %2699, 0
  br i1 %2700, label %2708, label %2701
2701:
  %2702 = inttoptr i64 %2624 to ptr
  %2703 = load <2 x i64>, ptr %2702, align 8
  %2704 = load <2 x i64>, ptr %2411, align 8
  %2705 = icmp ne <2 x i64> %2703, %2704
  %2706 = bitcast <2 x i1> %2705 to i2
  %2707 = zext i2 %2706 to i64
  br label %2708
2708:
  %2709 = phi i64 [ %2707, %2701 ], [ 0, %2698 ]
  %2710 = phi i64 [ 16, %2701 ], [ 0, %2698 ]
  %2711 = and i64 %2625, 1
  %2712 = icmp eq i64 %2711, 0
  br i1 %2712, label %2723, label %2713
2713:
  %2714 = add i64 %2710, %2624
  %2715 = inttoptr i64 %2714 to ptr
  %2716 = load i64, ptr %2715, align 8
  %2717 = add i64 %2710, %2368
  %2718 = inttoptr i64 %2717 to ptr
  %2719 = load i64, ptr %2718, align 8
  %2720 = icmp ne i64 %2716, %2719
  %2721 = zext i1 %2720 to i64
  %2722 = or i64 %2709, %2721
  br label %2723
2723:
  %2724 = phi i64 [ %2697, %2663 ], [ %2722, %2713 ], [ %2709, %2708 ]
  %2725 = icmp eq i64 %2724, 0
  br i1 %2725, label %2726, label %2744
2726:
  %2727 = inttoptr i64 %2450 to ptr
  %2728 = load i32, ptr %2727, align 4
  %2729 = load i32, ptr %2365, align 4
  %2730 = icmp ugt i32 %2728, %2729
  br i1 %2730, label %2731, label %2768
2731:
  %2732 = cmpxchg ptr %2414, i64 %2416, i64 %2401 acq_rel acquire, align 8
  %2733 = extractvalue { i64, i1 } %2732, 1
  br i1 %2733, label %2735, label %2734
2734:
  br label %2415
2735:
  store i32 -1, ptr %2727, align 4
  %2736 = load i64, ptr %61, align 8
  %2737 = load i64, ptr %59, align 8
  %2738 = lshr i64 %2448, %2737
  %2739 = shl nuw nsw i64 %2738, 6
  %2740 = add i64 %2736, 16
  %2741 = add i64 %2740, %2739
  %2742 = inttoptr i64 %2741 to ptr
  %2743 = atomicrmw add ptr %2742, i64 1 acq_rel, align 8
  br label %2753
2744:
  %2745 = load i64, ptr %47, align 8
  %2746 = add nsw i64 %2413, 8
  %2747 = sub i64 %2746, %2745
  %2748 = load i64, ptr %48, align 8
  %2749 = shl i64 64, %2748
  %2750 = add nsw i64 %2749, -1
  %2751 = and i64 %2750, %2747
  %2752 = add nsw i64 %2751, %2745
  br label %2412
2753:
  %2754 = add nsw i64 %2343, 1
  %2755 = and i64 %2754, %2799
  %2756 = icmp eq i64 %2755, 0
  br i1 %2756, label %2757, label %2768
2757:
  %2758 = load i64, ptr %61, align 8
  %2759 = load i64, ptr %59, align 8
  %2760 = ashr i64 %2343, %2759
  %2761 = shl nsw i64 %2760, 6
  %2762 = add i64 %2758, 8
  %2763 = add i64 %2762, %2761
  %2764 = inttoptr i64 %2763 to ptr
  store i64 %2199, ptr %2764, align 8
  br label %2768
2765:
  %2766 = phi i64 [ %2202, %2771 ], [ %2202, %2200 ], [ %2206, %2205 ]
  %2767 = icmp sgt i64 %2766, -1
  br i1 %2767, label %4316, label %4327
2768:
  %2769 = phi i64 [ -1, %2757 ], [ %2754, %2753 ], [ %2343, %2558 ], [ %2343, %2561 ], [ %2343, %2621 ], [ %2343, %2726 ]
  %2770 = icmp eq i64 %2321, 0
  br i1 %2770, label %2205, label %2315
2771:
  %2772 = urem i64 %2203, 60
  %2773 = icmp ne i64 %2772, 0
  %2774 = udiv i64 %2203, 60
  %2775 = zext i1 %2773 to i64
  %2776 = add nuw nsw i64 %2774, %2775
  %2777 = icmp eq i64 %2776, 0
  br i1 %2777, label %2765, label %2778
2778:
  %2779 = icmp sgt i64 %2190, 3
  %2780 = and i64 %2190, 2
  %2781 = icmp eq i64 %2780, 0
  %2782 = and i64 %2190, 1
  %2783 = icmp eq i64 %2782, 0
  %2784 = tail call i64 @llvm.usub.sat.i64(i64 %2190, i64 12)
  %2785 = icmp sgt i64 %2784, 0
  %2786 = shl nsw i64 %2784, 3
  %2787 = sub nsw i64 %2190, %2784
  %2788 = add nsw i64 %2787, -4
  %2789 = shl i64 %2788, 2
  %2790 = and i64 %2789, -8
  %2791 = shl i64 %2788, 3
  %2792 = add nsw i64 %2201, 8
  %2793 = shl nsw i64 %2792, 4
  %2794 = icmp slt i64 %2188, 4
  %2795 = and i64 %2188, 2
  %2796 = icmp eq i64 %2795, 0
  %2797 = and i64 %2188, 1
  %2798 = icmp eq i64 %2797, 0
  %2799 = add nsw i64 %2199, -1
  br label %2208
2800:
  %2801 = phi i64 [ %2313, %2305 ], [ 0, %2208 ]
  %2802 = phi i64 [ %2804, %2305 ], [ %2216, %2208 ]
  %2803 = phi i64 [ %2805, %2305 ], [ %2211, %2208 ]
  %2804 = add nsw i64 %2802, -1
  %2805 = add i64 %2803, 1
  %2806 = shl i64 %2803, 3
  %2807 = add i64 %2806, %2196
  %2808 = inttoptr i64 %2807 to ptr
  %2809 = load i64, ptr %2808, align 8
  %2810 = and i64 %2809, -2
  %2811 = shl i64 %2803, 2
  %2812 = add i64 %2811, %2195
  %2813 = inttoptr i64 %2812 to ptr
  %2814 = load i32, ptr %2813, align 4
  %2815 = shl i64 %2809, 3
  %2816 = and i64 %2815, 8
  %2817 = sub nsw i64 %2810, %2816
  %2818 = inttoptr i64 %2817 to ptr
  %2819 = load i32, ptr %2818, align 4
  %2820 = icmp ult i32 %2814, %2819
  %2821 = and i64 %2809, 1
  %2822 = select i1 %2820, i64 %2821, i64 0
  %2823 = icmp eq i64 %2810, %2193
  %2824 = mul nsw i64 %2803, %2201
  %2825 = add nsw i64 %2824, %2194
  br i1 %2779, label %2220, label %2283
2826:
  %2827 = load i64, ptr %18, align 8
  %2828 = load i64, ptr %40, align 8
  %2829 = icmp slt i64 %2828, 1
  switch i64 %2188, label %3810 [
    i64 1, label %2830
    i64 2, label %3318
  ]
2830:
  br i1 %2829, label %3266, label %3272
2831:
  %2832 = phi i64 [ %2835, %2844 ], [ %2835, %2834 ], [ %3270, %3269 ]
  %2833 = icmp sgt i64 %2836, 1
  br i1 %2833, label %2834, label %3266
2834:
  %2835 = phi i64 [ %2827, %3279 ], [ %2832, %2831 ]
  %2836 = phi i64 [ %3277, %3279 ], [ %2838, %2831 ]
  %2837 = phi i64 [ 0, %3279 ], [ %2839, %2831 ]
  %2838 = add nsw i64 %2836, -1
  %2839 = add i64 %2837, 60
  %2840 = load i64, ptr %40, align 8
  %2841 = tail call i64 @llvm.smin.i64(i64 %2840, i64 %2839)
  %2842 = sub i64 %2841, %2837
  %2843 = icmp slt i64 %2842, 1
  br i1 %2843, label %2831, label %3281
2844:
  %2845 = icmp eq i64 %3316, 0
  br i1 %2845, label %2831, label %2846
2846:
  %2847 = phi i64 [ %2852, %3269 ], [ %3316, %2844 ]
  %2848 = phi i64 [ %3270, %3269 ], [ %2835, %2844 ]
  %2849 = tail call i64 @llvm.cttz.i64(i64 %2847, i1 true)
  %2850 = add nsw i64 %2849, %2837
  %2851 = add nsw i64 %2847, -1
  %2852 = and i64 %2851, %2847
  %2853 = icmp slt i64 %2848, 0
  br i1 %2853, label %2858, label %2854
2854:
  %2855 = shl i64 %2850, 2
  %2856 = add i64 %2855, %2195
  %2857 = inttoptr i64 %2856 to ptr
  br label %2872
2858:
  %2859 = atomicrmw add ptr %9, i64 1 acq_rel, align 8
  %2860 = shl i64 %2859, %2198
  %2861 = load i64, ptr %61, align 8
  %2862 = load i64, ptr %59, align 8
  %2863 = ashr i64 %2860, %2862
  %2864 = shl nsw i64 %2863, 6
  %2865 = add nsw i64 %2864, %2861
  %2866 = shl i64 %2850, 2
  %2867 = add i64 %2866, %2195
  %2868 = inttoptr i64 %2867 to ptr
  %2869 = load i32, ptr %2868, align 4
  %2870 = zext i32 %2869 to i64
  %2871 = inttoptr i64 %2865 to ptr
  store i64 %2870, ptr %2871, align 8
  br label %2872
2872:
  %2873 = phi ptr [ %2857, %2854 ], [ %2868, %2858 ]
  %2874 = phi i64 [ %2848, %2854 ], [ %2860, %2858 ]
  %2875 = load i64, ptr %44, align 8
  %2876 = shl i64 %2850, 3
  %2877 = add i64 %2875, %2876
  %2878 = inttoptr i64 %2877 to ptr
  %2879 = load i64, ptr %2878, align 8
  %2880 = and i64 %2879, -4294967296
  %2881 = shl nsw i64 %2874, 4
  %2882 = add nsw i64 %2881, %2197
  %2883 = load i64, ptr %51, align 8
  %2884 = add i64 %2883, %2876
  %2885 = inttoptr i64 %2884 to ptr
  %2886 = load i64, ptr %2885, align 8
  %2887 = add nsw i64 %2882, 256
  %2888 = inttoptr i64 %2887 to ptr
  tail call void @llvm.prefetch.p0(ptr %2888, i32 0, i32 3, i32 1)
  %2889 = load i64, ptr %47, align 8
  %2890 = sub nsw i64 %2886, %2889
  %2891 = shl i64 %2890, 29
  %2892 = and i64 %2891, -4294967296
  %2893 = load i32, ptr %2873, align 4
  %2894 = zext i32 %2893 to i64
  %2895 = or disjoint i64 %2892, %2894
  %2896 = inttoptr i64 %2882 to ptr
  store i64 %2895, ptr %2896, align 8
  %2897 = add nsw i64 %2876, %2194
  %2898 = add nsw i64 %2882, 8
  %2899 = inttoptr i64 %2897 to ptr
  %2900 = load i64, ptr %2899, align 8
  %2901 = inttoptr i64 %2898 to ptr
  store i64 %2900, ptr %2901, align 8
  %2902 = add nsw i64 %2874, 4026531841
  %2903 = or i64 %2880, %2902
  %2904 = inttoptr i64 %2886 to ptr
  %2905 = load atomic i64, ptr %2904 acquire, align 8
  %2906 = icmp eq i64 %2905, 0
  br i1 %2906, label %2907, label %2910
2907:
  %2908 = cmpxchg ptr %2904, i64 0, i64 %2903 acq_rel acquire, align 8
  %2909 = extractvalue { i64, i1 } %2908, 1
  br i1 %2909, label %3254, label %2910
2910:
  %2911 = add i64 %2882, 4
  %2912 = inttoptr i64 %2911 to ptr
  br label %2913
2913:
  %2914 = phi i64 [ %3253, %3245 ], [ %2886, %2910 ]
  %2915 = inttoptr i64 %2914 to ptr
  br label %2916
2916:
  %2917 = load atomic i64, ptr %2915 acquire, align 8
  %2918 = and i64 %2917, 4294967295
  %2919 = load i64, ptr %47, align 8
  %2920 = sub nsw i64 %2914, %2919
  %2921 = lshr i64 %2920, 3
  %2922 = trunc i64 %2921 to i32
  store i32 %2922, ptr %2912, align 4
  %2923 = icmp eq i64 %2917, 0
  br i1 %2923, label %2924, label %2941
2924:
  %2925 = cmpxchg ptr %2915, i64 0, i64 %2903 acq_rel acquire, align 8
  %2926 = extractvalue { i64, i1 } %2925, 1
  br i1 %2926, label %2927, label %3235
2927:
  %2928 = load i64, ptr %47, align 8
  %2929 = load i64, ptr %48, align 8
  %2930 = sub nsw i64 64, %2929
  %2931 = lshr i64 %2903, %2930
  %2932 = shl i64 %2931, 6
  %2933 = add i64 %2928, %2932
  %2934 = sub i64 %2914, %2933
  %2935 = shl i64 64, %2929
  %2936 = add nsw i64 %2935, -1
  %2937 = and i64 %2934, %2936
  %2938 = ashr i64 %2937, 6
  %2939 = load i64, ptr %62, align 8
  %2940 = tail call i64 @llvm.smax.i64(i64 %2938, i64 %2939)
  store i64 %2940, ptr %62, align 8
  br label %3254
2941:
  %2942 = xor i64 %2917, %2903
  %2943 = icmp ult i64 %2942, 4294967296
  br i1 %2943, label %2944, label %3245
2944:
  %2945 = load i64, ptr %55, align 8
  %2946 = load i64, ptr %1, align 8
  %2947 = shl i64 %2946, 3
  %2948 = add i64 %2947, 8
  %2949 = add nsw i64 %2918, -4026531841
  %2950 = mul nsw i64 %2948, %2949
  %2951 = add nsw i64 %2950, %2945
  %2952 = icmp samesign ult i64 %2918, 4026531841
  br i1 %2952, label %2953, label %3124
2953:
  %2954 = add nsw i64 %2918, -1
  %2955 = load i64, ptr %52, align 8
  %2956 = icmp sgt i64 %2918, %2955
  br i1 %2956, label %2957, label %3062
2957:
  %2958 = load i64, ptr %29, align 8
  %2959 = mul nsw i64 %2947, %2954
  %2960 = add nsw i64 %2958, %2959
  %2961 = load i64, ptr %41, align 8
  %2962 = icmp sgt i64 %2961, 3
  br i1 %2962, label %2963, label %3034
2963:
  %2964 = tail call i64 @llvm.usub.sat.i64(i64 %2961, i64 12)
  %2965 = icmp samesign ult i64 %2961, 13
  br i1 %2965, label %2999, label %2966
2966:
  %2967 = phi i64 [ %2997, %2966 ], [ 0, %2963 ]
  %2968 = phi i64 [ %2996, %2966 ], [ 0, %2963 ]
  %2969 = shl nsw i64 %2967, 3
  %2970 = add nsw i64 %2969, %2960
  %2971 = add nsw i64 %2969, %2898
  %2972 = inttoptr i64 %2970 to ptr
  %2973 = load <4 x i64>, ptr %2972, align 8
  %2974 = add i64 %2970, 32
  %2975 = inttoptr i64 %2974 to ptr
  %2976 = load <4 x i64>, ptr %2975, align 8
  %2977 = add i64 %2970, 64
  %2978 = inttoptr i64 %2977 to ptr
  %2979 = load <4 x i64>, ptr %2978, align 8
  %2980 = inttoptr i64 %2971 to ptr
  %2981 = load <4 x i64>, ptr %2980, align 8
  %2982 = add i64 %2971, 32
  %2983 = inttoptr i64 %2982 to ptr
  %2984 = load <4 x i64>, ptr %2983, align 8
  %2985 = add i64 %2971, 64
  %2986 = inttoptr i64 %2985 to ptr
  %2987 = load <4 x i64>, ptr %2986, align 8
  %2988 = icmp ne <4 x i64> %2973, %2981
  %2989 = icmp ne <4 x i64> %2976, %2984
  %2990 = or <4 x i1> %2988, %2989
  %2991 = icmp ne <4 x i64> %2979, %2987
  %2992 = or <4 x i1> %2990, %2991
  %2993 = bitcast <4 x i1> %2992 to i4
  %2994 = icmp ne i4 %2993, 0
  %2995 = zext i1 %2994 to i64
  %2996 = or i64 %2968, %2995
  %2997 = add nuw nsw i64 %2967, 12
  %2998 = icmp slt i64 %2997, %2964
  br i1 %2998, label %2966, label %2999
2999:
  %3000 = phi i64 [ 0, %2963 ], [ %2996, %2966 ]
  %3001 = shl nsw i64 %2964, 3
  %3002 = add nsw i64 %3001, %2960
  %3003 = add nsw i64 %3001, %2898
  %3004 = sub nsw i64 %2961, %2964
  %3005 = add nsw i64 %3004, -4
  %3006 = inttoptr i64 %3002 to ptr
  %3007 = load <4 x i64>, ptr %3006, align 8
  %3008 = shl i64 %3005, 2
  %3009 = and i64 %3008, -8
  %3010 = add i64 %3009, %3002
  %3011 = inttoptr i64 %3010 to ptr
  %3012 = load <4 x i64>, ptr %3011, align 8
  %3013 = shl i64 %3005, 3
  %3014 = add i64 %3013, %3002
  %3015 = inttoptr i64 %3014 to ptr
  %3016 = load <4 x i64>, ptr %3015, align 8
  %3017 = inttoptr i64 %3003 to ptr
  %3018 = load <4 x i64>, ptr %3017, align 8
  %3019 = add i64 %3009, %3003
  %3020 = inttoptr i64 %3019 to ptr
  %3021 = load <4 x i64>, ptr %3020, align 8
  %3022 = add i64 %3013, %3003
  %3023 = inttoptr i64 %3022 to ptr
  %3024 = load <4 x i64>, ptr %3023, align 8
  %3025 = icmp ne <4 x i64> %3007, %3018
  %3026 = icmp ne <4 x i64> %3012, %3021
  %3027 = or <4 x i1> %3025, %3026
  %3028 = icmp ne <4 x i64> %3016, %3024
  %3029 = or <4 x i1> %3027, %3028
  %3030 = bitcast <4 x i1> %3029 to i4
  %3031 = icmp ne i4 %3030, 0
  %3032 = zext i1 %3031 to i64
  %3033 = or i64 %3000, %3032
  br label %3059
3034:
  %3035 = and i64 %2961, 2
  %3036 = icmp eq i64 %3035, 0
  br i1 %3036, label %3044, label %3037
3037:
  %3038 = inttoptr i64 %2960 to ptr
  %3039 = load <2 x i64>, ptr %3038, align 8
  %3040 = load <2 x i64>, ptr %2901, align 8
  %3041 = icmp ne <2 x i64> %3039, %3040
  %3042 = bitcast <2 x i1> %3041 to i2
  %3043 = zext i2 %3042 to i64
  br label %3044
3044:
  %3045 = phi i64 [ %3043, %3037 ], [ 0, %3034 ]
  %3046 = phi i64 [ 16, %3037 ], [ 0, %3034 ]
  %3047 = and i64 %2961, 1
  %3048 = icmp eq i64 %3047, 0
  br i1 %3048, label %3059, label %3049
3049:
  %3050 = add i64 %3046, %2960
  %3051 = inttoptr i64 %3050 to ptr
  %3052 = load i64, ptr %3051, align 8
  %3053 = add i64 %3046, %2898
  %3054 = inttoptr i64 %3053 to ptr
  %3055 = load i64, ptr %3054, align 8
  %3056 = icmp ne i64 %3052, %3055
  %3057 = zext i1 %3056 to i64
  %3058 = or i64 %3045, %3057
  br label %3059
3059:
  %3060 = phi i64 [ %3033, %2999 ], [ %3058, %3049 ], [ %3045, %3044 ]
  %3061 = icmp eq i64 %3060, 0
  br i1 %3061, label %3269, label %3245
3062:
  %3063 = load i64, ptr %57, align 8
  %3064 = add nsw i64 %3063, 1
  store i64 %3064, ptr %57, align 8
  %3065 = load i64, ptr %56, align 8
  %3066 = load i64, ptr %41, align 8
  %3067 = inttoptr i64 %3065 to ptr
  %3068 = load i64, ptr %3067, align 8
  %3069 = ashr i64 %2954, %3068
  %3070 = shl nsw i64 %3069, 3
  %3071 = add i64 %3065, 16
  %3072 = add i64 %3071, %3070
  %3073 = inttoptr i64 %3072 to ptr
  %3074 = load i64, ptr %3073, align 8
  %3075 = add i64 %3074, 8
  %3076 = inttoptr i64 %3075 to ptr
  %3077 = load i64, ptr %3076, align 8
  %3078 = add nsw i64 %3077, %3074
  %3079 = shl nsw i64 -1, %3068
  %3080 = xor i64 %3079, -1
  %3081 = and i64 %2954, %3080
  %3082 = inttoptr i64 %3074 to ptr
  %3083 = load i64, ptr %3082, align 8
  %3084 = mul nsw i64 %3083, %3081
  %3085 = add nsw i64 %3078, %3084
  %3086 = icmp slt i64 %3066, 1
  br i1 %3086, label %3269, label %3087
3087:
  %3088 = add i64 %3074, 16
  br label %3089
3089:
  %3090 = phi i64 [ 0, %3087 ], [ %3120, %3089 ]
  %3091 = phi i64 [ 0, %3087 ], [ %3092, %3089 ]
  %3092 = add nuw nsw i64 %3091, 1
  %3093 = shl i64 %3091, 3
  %3094 = add i64 %3088, %3093
  %3095 = inttoptr i64 %3094 to ptr
  %3096 = load i64, ptr %3095, align 8
  %3097 = and i64 %3096, 15
  %3098 = lshr i64 %3096, 4
  %3099 = shl nsw i64 -1, %3097
  %3100 = xor i64 %3099, -1
  %3101 = ashr i64 %3096, 29
  %3102 = and i64 %3101, -8
  %3103 = add nsw i64 %3102, %3074
  %3104 = lshr i64 %3096, 7
  %3105 = and i64 %3104, 33554431
  %3106 = add nsw i64 %3085, %3105
  %3107 = inttoptr i64 %3106 to ptr
  %3108 = load i64, ptr %3107, align 1
  %3109 = and i64 %3098, 7
  %3110 = ashr i64 %3108, %3109
  %3111 = and i64 %3110, %3100
  %3112 = shl nuw nsw i64 %3111, 3
  %3113 = add i64 %3103, %3112
  %3114 = inttoptr i64 %3113 to ptr
  %3115 = load i64, ptr %3114, align 8
  %3116 = add i64 %3093, %2898
  %3117 = inttoptr i64 %3116 to ptr
  %3118 = load i64, ptr %3117, align 8
  %3119 = xor i64 %3118, %3115
  %3120 = or i64 %3119, %3090
  %3121 = icmp eq i64 %3092, %3066
  br i1 %3121, label %3122, label %3089
3122:
  %3123 = icmp eq i64 %3120, 0
  br i1 %3123, label %3269, label %3245
3124:
  %3125 = add nsw i64 %2951, 8
  %3126 = load i64, ptr %41, align 8
  %3127 = icmp sgt i64 %3126, 3
  br i1 %3127, label %3128, label %3199
3128:
  %3129 = tail call i64 @llvm.usub.sat.i64(i64 %3126, i64 12)
  %3130 = icmp samesign ult i64 %3126, 13
  br i1 %3130, label %3164, label %3131
3131:
  %3132 = phi i64 [ %3162, %3131 ], [ 0, %3128 ]
  %3133 = phi i64 [ %3161, %3131 ], [ 0, %3128 ]
  %3134 = shl nsw i64 %3132, 3
  %3135 = add nsw i64 %3134, %3125
  %3136 = add nsw i64 %3134, %2898
  %3137 = inttoptr i64 %3135 to ptr
  %3138 = load <4 x i64>, ptr %3137, align 8
  %3139 = add i64 %3135, 32
  %3140 = inttoptr i64 %3139 to ptr
  %3141 = load <4 x i64>, ptr %3140, align 8
  %3142 = add i64 %3135, 64
  %3143 = inttoptr i64 %3142 to ptr
  %3144 = load <4 x i64>, ptr %3143, align 8
  %3145 = inttoptr i64 %3136 to ptr
  %3146 = load <4 x i64>, ptr %3145, align 8
  %3147 = add i64 %3136, 32
  %3148 = inttoptr i64 %3147 to ptr
  %3149 = load <4 x i64>, ptr %3148, align 8
  %3150 = add i64 %3136, 64
  %3151 = inttoptr i64 %3150 to ptr
  %3152 = load <4 x i64>, ptr %3151, align 8
  %3153 = icmp ne <4 x i64> %3138, %3146
  %3154 = icmp ne <4 x i64> %3141, %3149
  %3155 = or <4 x i1> %3153, %3154
  %3156 = icmp ne <4 x i64> %3144, %3152
  %3157 = or <4 x i1> %3155, %3156
  %3158 = bitcast <4 x i1> %3157 to i4
  %3159 = icmp ne i4 %3158, 0
  %3160 = zext i1 %3159 to i64
  %3161 = or i64 %3133, %3160
  %3162 = add nuw nsw i64 %3132, 12
  %3163 = icmp slt i64 %3162, %3129
  br i1 %3163, label %3131, label %3164
3164:
  %3165 = phi i64 [ 0, %3128 ], [ %3161, %3131 ]
  %3166 = shl nsw i64 %3129, 3
  %3167 = add nsw i64 %3166, %3125
  %3168 = add nsw i64 %3166, %2898
  %3169 = sub nsw i64 %3126, %3129
  %3170 = add nsw i64 %3169, -4
  %3171 = inttoptr i64 %3167 to ptr
  %3172 = load <4 x i64>, ptr %3171, align 8
  %3173 = shl i64 %3170, 2
  %3174 = and i64 %3173, -8
  %3175 = add i64 %3174, %3167
  %3176 = inttoptr i64 %3175 to ptr
  %3177 = load <4 x i64>, ptr %3176, align 8
  %3178 = shl i64 %3170, 3
  %3179 = add i64 %3178, %3167
  %3180 = inttoptr i64 %3179 to ptr
  %3181 = load <4 x i64>, ptr %3180, align 8
  %3182 = inttoptr i64 %3168 to ptr
  %3183 = load <4 x i64>, ptr %3182, align 8
  %3184 = add i64 %3174, %3168
  %3185 = inttoptr i64 %3184 to ptr
  %3186 = load <4 x i64>, ptr %3185, align 8
  %3187 = add i64 %3178, %3168
  %3188 = inttoptr i64 %3187 to ptr
  %3189 = load <4 x i64>, ptr %3188, align 8
  %3190 = icmp ne <4 x i64> %3172, %3183
  %3191 = icmp ne <4 x i64> %3177, %3186
  %3192 = or <4 x i1> %3190, %3191
  %3193 = icmp ne <4 x i64> %3181, %3189
  %3194 = or <4 x i1> %3192, %3193
  %3195 = bitcast <4 x i1> %3194 to i4
  %3196 = icmp ne i4 %3195, 0
  %3197 = zext i1 %3196 to i64
  %3198 = or i64 %3165, %3197
  br label %3224
3199:
  %3200 = and i64 %3126, 2
  %3201 = icmp eq i64 %3200, 0
  br i1 %3201, label %3209, label %3202
3202:
  %3203 = inttoptr i64 %3125 to ptr
  %3204 = load <2 x i64>, ptr %3203, align 8
  %3205 = load <2 x i64>, ptr %2901, align 8
  %3206 = icmp ne <2 x i64> %3204, %3205
  %3207 = bitcast <2 x i1> %3206 to i2
  %3208 = zext i2 %3207 to i64
  br label %3209
3209:
  %3210 = phi i64 [ %3208, %3202 ], [ 0, %3199 ]
  %3211 = phi i64 [ 16, %3202 ], [ 0, %3199 ]
  %3212 = and i64 %3126, 1
  %3213 = icmp eq i64 %3212, 0
  br i1 %3213, label %3224, label %3214
3214:
  %3215 = add i64 %3211, %3125
  %3216 = inttoptr i64 %3215 to ptr
  %3217 = load i64, ptr %3216, align 8
  %3218 = add i64 %3211, %2898
  %3219 = inttoptr i64 %3218 to ptr
  %3220 = load i64, ptr %3219, align 8
  %3221 = icmp ne i64 %3217, %3220
  %3222 = zext i1 %3221 to i64
  %3223 = or i64 %3210, %3222
  br label %3224
3224:
  %3225 = phi i64 [ %3198, %3164 ], [ %3223, %3214 ], [ %3210, %3209 ]
  %3226 = icmp eq i64 %3225, 0
  br i1 %3226, label %3227, label %3245
3227:
  %3228 = inttoptr i64 %2951 to ptr
  %3229 = load i32, ptr %3228, align 4
  %3230 = load i32, ptr %2896, align 4
  %3231 = icmp ugt i32 %3229, %3230
  br i1 %3231, label %3232, label %3269
3232:
  %3233 = cmpxchg ptr %2915, i64 %2917, i64 %2903 acq_rel acquire, align 8
  %3234 = extractvalue { i64, i1 } %3233, 1
  br i1 %3234, label %3236, label %3235
3235:
  br label %2916
3236:
  store i32 -1, ptr %3228, align 4
  %3237 = load i64, ptr %61, align 8
  %3238 = load i64, ptr %59, align 8
  %3239 = lshr i64 %2949, %3238
  %3240 = shl nuw nsw i64 %3239, 6
  %3241 = add i64 %3237, 16
  %3242 = add i64 %3241, %3240
  %3243 = inttoptr i64 %3242 to ptr
  %3244 = atomicrmw add ptr %3243, i64 1 acq_rel, align 8
  br label %3254
3245:
  %3246 = load i64, ptr %47, align 8
  %3247 = add nsw i64 %2914, 8
  %3248 = sub i64 %3247, %3246
  %3249 = load i64, ptr %48, align 8
  %3250 = shl i64 64, %3249
  %3251 = add nsw i64 %3250, -1
  %3252 = and i64 %3251, %3248
  %3253 = add nsw i64 %3252, %3246
  br label %2913
3254:
  %3255 = add nsw i64 %2874, 1
  %3256 = and i64 %3255, %3280
  %3257 = icmp eq i64 %3256, 0
  br i1 %3257, label %3258, label %3269
3258:
  %3259 = load i64, ptr %61, align 8
  %3260 = load i64, ptr %59, align 8
  %3261 = ashr i64 %2874, %3260
  %3262 = shl nsw i64 %3261, 6
  %3263 = add i64 %3259, 8
  %3264 = add i64 %3263, %3262
  %3265 = inttoptr i64 %3264 to ptr
  store i64 %2199, ptr %3265, align 8
  br label %3269
3266:
  %3267 = phi i64 [ %2827, %3272 ], [ %2827, %2830 ], [ %2832, %2831 ]
  %3268 = icmp sgt i64 %3267, -1
  br i1 %3268, label %4316, label %4327
3269:
  %3270 = phi i64 [ -1, %3258 ], [ %3255, %3254 ], [ %2874, %3059 ], [ %2874, %3062 ], [ %2874, %3122 ], [ %2874, %3227 ]
  %3271 = icmp eq i64 %2852, 0
  br i1 %3271, label %2831, label %2846
3272:
  %3273 = urem i64 %2828, 60
  %3274 = icmp ne i64 %3273, 0
  %3275 = udiv i64 %2828, 60
  %3276 = zext i1 %3274 to i64
  %3277 = add nuw nsw i64 %3275, %3276
  %3278 = icmp eq i64 %3277, 0
  br i1 %3278, label %3266, label %3279
3279:
  %3280 = add nsw i64 %2199, -1
  br label %2834
3281:
  %3282 = phi i64 [ %3316, %3281 ], [ 0, %2834 ]
  %3283 = phi i64 [ %3285, %3281 ], [ %2842, %2834 ]
  %3284 = phi i64 [ %3286, %3281 ], [ %2837, %2834 ]
  %3285 = add nsw i64 %3283, -1
  %3286 = add i64 %3284, 1
  %3287 = shl i64 %3284, 3
  %3288 = add i64 %3287, %2196
  %3289 = inttoptr i64 %3288 to ptr
  %3290 = load i64, ptr %3289, align 8
  %3291 = and i64 %3290, -2
  %3292 = shl i64 %3284, 2
  %3293 = add i64 %3292, %2195
  %3294 = inttoptr i64 %3293 to ptr
  %3295 = load i32, ptr %3294, align 4
  %3296 = shl i64 %3290, 3
  %3297 = and i64 %3296, 8
  %3298 = sub nsw i64 %3291, %3297
  %3299 = inttoptr i64 %3298 to ptr
  %3300 = load i32, ptr %3299, align 4
  %3301 = icmp ult i32 %3295, %3300
  %3302 = and i64 %3290, 1
  %3303 = select i1 %3301, i64 %3302, i64 0
  %3304 = icmp eq i64 %3291, %2193
  %3305 = add nsw i64 %3287, %2194
  %3306 = inttoptr i64 %3291 to ptr
  %3307 = load i64, ptr %3306, align 8
  %3308 = inttoptr i64 %3305 to ptr
  %3309 = load i64, ptr %3308, align 8
  %3310 = icmp ne i64 %3307, %3309
  %3311 = or i1 %3304, %3310
  %3312 = zext i1 %3311 to i64
  %3313 = or i64 %3303, %3312
  %3314 = sub nsw i64 %3284, %2837
  %3315 = shl nuw i64 %3313, %3314
  %3316 = or i64 %3315, %3282
  %3317 = icmp samesign ugt i64 %3283, 1
  br i1 %3317, label %3281, label %2844
3318:
  br i1 %2829, label %3755, label %3761
3319:
  %3320 = phi i64 [ %3323, %3332 ], [ %3323, %3322 ], [ %3759, %3758 ]
  %3321 = icmp sgt i64 %3324, 1
  br i1 %3321, label %3322, label %3755
3322:
  %3323 = phi i64 [ %2827, %3768 ], [ %3320, %3319 ]
  %3324 = phi i64 [ %3766, %3768 ], [ %3326, %3319 ]
  %3325 = phi i64 [ 0, %3768 ], [ %3327, %3319 ]
  %3326 = add nsw i64 %3324, -1
  %3327 = add i64 %3325, 60
  %3328 = load i64, ptr %40, align 8
  %3329 = tail call i64 @llvm.smin.i64(i64 %3328, i64 %3327)
  %3330 = sub i64 %3329, %3325
  %3331 = icmp slt i64 %3330, 1
  br i1 %3331, label %3319, label %3770
3332:
  %3333 = icmp eq i64 %3808, 0
  br i1 %3333, label %3319, label %3334
3334:
  %3335 = phi i64 [ %3340, %3758 ], [ %3808, %3332 ]
  %3336 = phi i64 [ %3759, %3758 ], [ %3323, %3332 ]
  %3337 = tail call i64 @llvm.cttz.i64(i64 %3335, i1 true)
  %3338 = add nsw i64 %3337, %3325
  %3339 = add nsw i64 %3335, -1
  %3340 = and i64 %3339, %3335
  %3341 = icmp slt i64 %3336, 0
  br i1 %3341, label %3346, label %3342
3342:
  %3343 = shl i64 %3338, 2
  %3344 = add i64 %3343, %2195
  %3345 = inttoptr i64 %3344 to ptr
  br label %3360
3346:
  %3347 = atomicrmw add ptr %9, i64 1 acq_rel, align 8
  %3348 = shl i64 %3347, %2198
  %3349 = load i64, ptr %61, align 8
  %3350 = load i64, ptr %59, align 8
  %3351 = ashr i64 %3348, %3350
  %3352 = shl nsw i64 %3351, 6
  %3353 = add nsw i64 %3352, %3349
  %3354 = shl i64 %3338, 2
  %3355 = add i64 %3354, %2195
  %3356 = inttoptr i64 %3355 to ptr
  %3357 = load i32, ptr %3356, align 4
  %3358 = zext i32 %3357 to i64
  %3359 = inttoptr i64 %3353 to ptr
  store i64 %3358, ptr %3359, align 8
  br label %3360
3360:
  %3361 = phi ptr [ %3345, %3342 ], [ %3356, %3346 ]
  %3362 = phi i64 [ %3336, %3342 ], [ %3348, %3346 ]
  %3363 = load i64, ptr %44, align 8
  %3364 = shl i64 %3338, 3
  %3365 = add i64 %3363, %3364
  %3366 = inttoptr i64 %3365 to ptr
  %3367 = load i64, ptr %3366, align 8
  %3368 = and i64 %3367, -4294967296
  %3369 = mul nsw i64 %3362, 24
  %3370 = add nsw i64 %3369, %2197
  %3371 = load i64, ptr %51, align 8
  %3372 = add i64 %3371, %3364
  %3373 = inttoptr i64 %3372 to ptr
  %3374 = load i64, ptr %3373, align 8
  %3375 = add nsw i64 %3370, 384
  %3376 = inttoptr i64 %3375 to ptr
  tail call void @llvm.prefetch.p0(ptr %3376, i32 0, i32 3, i32 1)
  %3377 = load i64, ptr %47, align 8
  %3378 = sub nsw i64 %3374, %3377
  %3379 = shl i64 %3378, 29
  %3380 = and i64 %3379, -4294967296
  %3381 = load i32, ptr %3361, align 4
  %3382 = zext i32 %3381 to i64
  %3383 = or disjoint i64 %3380, %3382
  %3384 = inttoptr i64 %3370 to ptr
  store i64 %3383, ptr %3384, align 8
  %3385 = shl nsw i64 %3338, 4
  %3386 = add nsw i64 %3385, %2194
  %3387 = add nsw i64 %3370, 8
  %3388 = inttoptr i64 %3386 to ptr
  %3389 = load <2 x i64>, ptr %3388, align 8
  %3390 = inttoptr i64 %3387 to ptr
  store <2 x i64> %3389, ptr %3390, align 8
  %3391 = add nsw i64 %3362, 4026531841
  %3392 = or i64 %3368, %3391
  %3393 = inttoptr i64 %3374 to ptr
  %3394 = load atomic i64, ptr %3393 acquire, align 8
  %3395 = icmp eq i64 %3394, 0
  br i1 %3395, label %3396, label %3399
3396:
  %3397 = cmpxchg ptr %3393, i64 0, i64 %3392 acq_rel acquire, align 8
  %3398 = extractvalue { i64, i1 } %3397, 1
  br i1 %3398, label %3743, label %3399
3399:
  %3400 = add i64 %3370, 4
  %3401 = inttoptr i64 %3400 to ptr
  br label %3402
3402:
  %3403 = phi i64 [ %3742, %3734 ], [ %3374, %3399 ]
  %3404 = inttoptr i64 %3403 to ptr
  br label %3405
3405:
  %3406 = load atomic i64, ptr %3404 acquire, align 8
  %3407 = and i64 %3406, 4294967295
  %3408 = load i64, ptr %47, align 8
  %3409 = sub nsw i64 %3403, %3408
  %3410 = lshr i64 %3409, 3
  %3411 = trunc i64 %3410 to i32
  store i32 %3411, ptr %3401, align 4
  %3412 = icmp eq i64 %3406, 0
  br i1 %3412, label %3413, label %3430
3413:
  %3414 = cmpxchg ptr %3404, i64 0, i64 %3392 acq_rel acquire, align 8
  %3415 = extractvalue { i64, i1 } %3414, 1
  br i1 %3415, label %3416, label %3724
3416:
  %3417 = load i64, ptr %47, align 8
  %3418 = load i64, ptr %48, align 8
  %3419 = sub nsw i64 64, %3418
  %3420 = lshr i64 %3392, %3419
  %3421 = shl i64 %3420, 6
  %3422 = add i64 %3417, %3421
  %3423 = sub i64 %3403, %3422
  %3424 = shl i64 64, %3418
  %3425 = add nsw i64 %3424, -1
  %3426 = and i64 %3423, %3425
  %3427 = ashr i64 %3426, 6
  %3428 = load i64, ptr %62, align 8
  %3429 = tail call i64 @llvm.smax.i64(i64 %3427, i64 %3428)
  store i64 %3429, ptr %62, align 8
  br label %3743
3430:
  %3431 = xor i64 %3406, %3392
  %3432 = icmp ult i64 %3431, 4294967296
  br i1 %3432, label %3433, label %3734
3433:
  %3434 = load i64, ptr %55, align 8
  %3435 = load i64, ptr %1, align 8
  %3436 = shl i64 %3435, 3
  %3437 = add i64 %3436, 8
  %3438 = add nsw i64 %3407, -4026531841
  %3439 = mul nsw i64 %3437, %3438
  %3440 = add nsw i64 %3439, %3434
  %3441 = icmp samesign ult i64 %3407, 4026531841
  br i1 %3441, label %3442, label %3613
3442:
  %3443 = add nsw i64 %3407, -1
  %3444 = load i64, ptr %52, align 8
  %3445 = icmp sgt i64 %3407, %3444
  br i1 %3445, label %3446, label %3551
3446:
  %3447 = load i64, ptr %29, align 8
  %3448 = mul nsw i64 %3436, %3443
  %3449 = add nsw i64 %3447, %3448
  %3450 = load i64, ptr %41, align 8
  %3451 = icmp sgt i64 %3450, 3
  br i1 %3451, label %3452, label %3523
3452:
  %3453 = tail call i64 @llvm.usub.sat.i64(i64 %3450, i64 12)
  %3454 = icmp samesign ult i64 %3450, 13
  br i1 %3454, label %3488, label %3455
3455:
  %3456 = phi i64 [ %3485, %3455 ], [ 0, %3452 ]
  %3457 = phi i64 [ %3486, %3455 ], [ 0, %3452 ]
  %3458 = shl nsw i64 %3457, 3
  %3459 = add nsw i64 %3458, %3449
  %3460 = add nsw i64 %3458, %3387
  %3461 = inttoptr i64 %3459 to ptr
  %3462 = load <4 x i64>, ptr %3461, align 8
  %3463 = add i64 %3459, 32
  %3464 = inttoptr i64 %3463 to ptr
  %3465 = load <4 x i64>, ptr %3464, align 8
  %3466 = add i64 %3459, 64
  %3467 = inttoptr i64 %3466 to ptr
  %3468 = load <4 x i64>, ptr %3467, align 8
  %3469 = inttoptr i64 %3460 to ptr
  %3470 = load <4 x i64>, ptr %3469, align 8
  %3471 = add i64 %3460, 32
  %3472 = inttoptr i64 %3471 to ptr
  %3473 = load <4 x i64>, ptr %3472, align 8
  %3474 = add i64 %3460, 64
  %3475 = inttoptr i64 %3474 to ptr
  %3476 = load <4 x i64>, ptr %3475, align 8
  %3477 = icmp ne <4 x i64> %3462, %3470
  %3478 = icmp ne <4 x i64> %3465, %3473
  %3479 = or <4 x i1> %3477, %3478
  %3480 = icmp ne <4 x i64> %3468, %3476
  %3481 = or <4 x i1> %3479, %3480
  %3482 = bitcast <4 x i1> %3481 to i4
  %3483 = icmp ne i4 %3482, 0
  %3484 = zext i1 %3483 to i64
  %3485 = or i64 %3456, %3484
  %3486 = add nuw nsw i64 %3457, 12
  %3487 = icmp slt i64 %3486, %3453
  br i1 %3487, label %3455, label %3488
3488:
  %3489 = phi i64 [ 0, %3452 ], [ %3485, %3455 ]
  %3490 = shl nsw i64 %3453, 3
  %3491 = add nsw i64 %3490, %3449
  %3492 = add nsw i64 %3490, %3387
  %3493 = sub nsw i64 %3450, %3453
  %3494 = add nsw i64 %3493, -4
  %3495 = inttoptr i64 %3491 to ptr
  %3496 = load <4 x i64>, ptr %3495, align 8
  %3497 = shl i64 %3494, 2
  %3498 = and i64 %3497, -8
  %3499 = add i64 %3498, %3491
  %3500 = inttoptr i64 %3499 to ptr
  %3501 = load <4 x i64>, ptr %3500, align 8
  %3502 = shl i64 %3494, 3
  %3503 = add i64 %3502, %3491
  %3504 = inttoptr i64 %3503 to ptr
  %3505 = load <4 x i64>, ptr %3504, align 8
  %3506 = inttoptr i64 %3492 to ptr
  %3507 = load <4 x i64>, ptr %3506, align 8
  %3508 = add i64 %3498, %3492
  %3509 = inttoptr i64 %3508 to ptr
  %3510 = load <4 x i64>, ptr %3509, align 8
  %3511 = add i64 %3502, %3492
  %3512 = inttoptr i64 %3511 to ptr
  %3513 = load <4 x i64>, ptr %3512, align 8
  %3514 = icmp ne <4 x i64> %3496, %3507
  %3515 = icmp ne <4 x i64> %3501, %3510
  %3516 = or <4 x i1> %3514, %3515
  %3517 = icmp ne <4 x i64> %3505, %3513
  %3518 = or <4 x i1> %3516, %3517
  %3519 = bitcast <4 x i1> %3518 to i4
  %3520 = icmp ne i4 %3519, 0
  %3521 = zext i1 %3520 to i64
  %3522 = or i64 %3489, %3521
  br label %3548
3523:
  %3524 = and i64 %3450, 2
  %3525 = icmp eq i64 %3524, 0
  br i1 %3525, label %3533, label %3526
3526:
  %3527 = inttoptr i64 %3449 to ptr
  %3528 = load <2 x i64>, ptr %3527, align 8
  %3529 = load <2 x i64>, ptr %3390, align 8
  %3530 = icmp ne <2 x i64> %3528, %3529
  %3531 = bitcast <2 x i1> %3530 to i2
  %3532 = zext i2 %3531 to i64
  br label %3533
3533:
  %3534 = phi i64 [ 16, %3526 ], [ 0, %3523 ]
  %3535 = phi i64 [ %3532, %3526 ], [ 0, %3523 ]
  %3536 = and i64 %3450, 1
  %3537 = icmp eq i64 %3536, 0
  br i1 %3537, label %3548, label %3538
3538:
  %3539 = add i64 %3534, %3449
  %3540 = inttoptr i64 %3539 to ptr
  %3541 = load i64, ptr %3540, align 8
  %3542 = add i64 %3534, %3387
  %3543 = inttoptr i64 %3542 to ptr
  %3544 = load i64, ptr %3543, align 8
  %3545 = icmp ne i64 %3541, %3544
  %3546 = zext i1 %3545 to i64
  %3547 = or i64 %3535, %3546
  br label %3548
3548:
  %3549 = phi i64 [ %3522, %3488 ], [ %3547, %3538 ], [ %3535, %3533 ]
  %3550 = icmp eq i64 %3549, 0
  br i1 %3550, label %3758, label %3734
3551:
  %3552 = load i64, ptr %57, align 8
  %3553 = add nsw i64 %3552, 1
  store i64 %3553, ptr %57, align 8
  %3554 = load i64, ptr %56, align 8
  %3555 = load i64, ptr %41, align 8
  %3556 = inttoptr i64 %3554 to ptr
  %3557 = load i64, ptr %3556, align 8
  %3558 = ashr i64 %3443, %3557
  %3559 = shl nsw i64 %3558, 3
  %3560 = add i64 %3554, 16
  %3561 = add i64 %3560, %3559
  %3562 = inttoptr i64 %3561 to ptr
  %3563 = load i64, ptr %3562, align 8
  %3564 = add i64 %3563, 8
  %3565 = inttoptr i64 %3564 to ptr
  %3566 = load i64, ptr %3565, align 8
  %3567 = add nsw i64 %3566, %3563
  %3568 = shl nsw i64 -1, %3557
  %3569 = xor i64 %3568, -1
  %3570 = and i64 %3443, %3569
  %3571 = inttoptr i64 %3563 to ptr
  %3572 = load i64, ptr %3571, align 8
  %3573 = mul nsw i64 %3572, %3570
  %3574 = add nsw i64 %3567, %3573
  %3575 = icmp slt i64 %3555, 1
  br i1 %3575, label %3758, label %3576
3576:
  %3577 = add i64 %3563, 16
  br label %3578
3578:
  %3579 = phi i64 [ 0, %3576 ], [ %3609, %3578 ]
  %3580 = phi i64 [ 0, %3576 ], [ %3581, %3578 ]
  %3581 = add nuw nsw i64 %3580, 1
  %3582 = shl i64 %3580, 3
  %3583 = add i64 %3577, %3582
  %3584 = inttoptr i64 %3583 to ptr
  %3585 = load i64, ptr %3584, align 8
  %3586 = and i64 %3585, 15
  %3587 = lshr i64 %3585, 4
  %3588 = shl nsw i64 -1, %3586
  %3589 = xor i64 %3588, -1
  %3590 = ashr i64 %3585, 29
  %3591 = and i64 %3590, -8
  %3592 = add nsw i64 %3591, %3563
  %3593 = lshr i64 %3585, 7
  %3594 = and i64 %3593, 33554431
  %3595 = add nsw i64 %3574, %3594
  %3596 = inttoptr i64 %3595 to ptr
  %3597 = load i64, ptr %3596, align 1
  %3598 = and i64 %3587, 7
  %3599 = ashr i64 %3597, %3598
  %3600 = and i64 %3599, %3589
  %3601 = shl nuw nsw i64 %3600, 3
  %3602 = add i64 %3592, %3601
  %3603 = inttoptr i64 %3602 to ptr
  %3604 = load i64, ptr %3603, align 8
  %3605 = add i64 %3582, %3387
  %3606 = inttoptr i64 %3605 to ptr
  %3607 = load i64, ptr %3606, align 8
  %3608 = xor i64 %3607, %3604
  %3609 = or i64 %3608, %3579
  %3610 = icmp eq i64 %3581, %3555
  br i1 %3610, label %3611, label %3578
3611:
  %3612 = icmp eq i64 %3609, 0
  br i1 %3612, label %3758, label %3734
3613:
  %3614 = add nsw i64 %3440, 8
  %3615 = load i64, ptr %41, align 8
  %3616 = icmp sgt i64 %3615, 3
  br i1 %3616, label %3617, label %3688
3617:
  %3618 = tail call i64 @llvm.usub.sat.i64(i64 %3615, i64 12)
  %3619 = icmp samesign ult i64 %3615, 13
  br i1 %3619, label %3653, label %3620
3620:
  %3621 = phi i64 [ %3650, %3620 ], [ 0, %3617 ]
  %3622 = phi i64 [ %3651, %3620 ], [ 0, %3617 ]
  %3623 = shl nsw i64 %3622, 3
  %3624 = add nsw i64 %3623, %3614
  %3625 = add nsw i64 %3623, %3387
  %3626 = inttoptr i64 %3624 to ptr
  %3627 = load <4 x i64>, ptr %3626, align 8
  %3628 = add i64 %3624, 32
  %3629 = inttoptr i64 %3628 to ptr
  %3630 = load <4 x i64>, ptr %3629, align 8
  %3631 = add i64 %3624, 64
  %3632 = inttoptr i64 %3631 to ptr
  %3633 = load <4 x i64>, ptr %3632, align 8
  %3634 = inttoptr i64 %3625 to ptr
  %3635 = load <4 x i64>, ptr %3634, align 8
  %3636 = add i64 %3625, 32
  %3637 = inttoptr i64 %3636 to ptr
  %3638 = load <4 x i64>, ptr %3637, align 8
  %3639 = add i64 %3625, 64
  %3640 = inttoptr i64 %3639 to ptr
  %3641 = load <4 x i64>, ptr %3640, align 8
  %3642 = icmp ne <4 x i64> %3627, %3635
  %3643 = icmp ne <4 x i64> %3630, %3638
  %3644 = or <4 x i1> %3642, %3643
  %3645 = icmp ne <4 x i64> %3633, %3641
  %3646 = or <4 x i1> %3644, %3645
  %3647 = bitcast <4 x i1> %3646 to i4
  %3648 = icmp ne i4 %3647, 0
  %3649 = zext i1 %3648 to i64
  %3650 = or i64 %3621, %3649
  %3651 = add nuw nsw i64 %3622, 12
  %3652 = icmp slt i64 %3651, %3618
  br i1 %3652, label %3620, label %3653
3653:
  %3654 = phi i64 [ 0, %3617 ], [ %3650, %3620 ]
  %3655 = shl nsw i64 %3618, 3
  %3656 = add nsw i64 %3655, %3614
  %3657 = add nsw i64 %3655, %3387
  %3658 = sub nsw i64 %3615, %3618
  %3659 = add nsw i64 %3658, -4
  %3660 = inttoptr i64 %3656 to ptr
  %3661 = load <4 x i64>, ptr %3660, align 8
  %3662 = shl i64 %3659, 2
  %3663 = and i64 %3662, -8
  %3664 = add i64 %3663, %3656
  %3665 = inttoptr i64 %3664 to ptr
  %3666 = load <4 x i64>, ptr %3665, align 8
  %3667 = shl i64 %3659, 3
  %3668 = add i64 %3667, %3656
  %3669 = inttoptr i64 %3668 to ptr
  %3670 = load <4 x i64>, ptr %3669, align 8
  %3671 = inttoptr i64 %3657 to ptr
  %3672 = load <4 x i64>, ptr %3671, align 8
  %3673 = add i64 %3663, %3657
  %3674 = inttoptr i64 %3673 to ptr
  %3675 = load <4 x i64>, ptr %3674, align 8
  %3676 = add i64 %3667, %3657
  %3677 = inttoptr i64 %3676 to ptr
  %3678 = load <4 x i64>, ptr %3677, align 8
  %3679 = icmp ne <4 x i64> %3661, %3672
  %3680 = icmp ne <4 x i64> %3666, %3675
  %3681 = or <4 x i1> %3679, %3680
  %3682 = icmp ne <4 x i64> %3670, %3678
  %3683 = or <4 x i1> %3681, %3682
  %3684 = bitcast <4 x i1> %3683 to i4
  %3685 = icmp ne i4 %3684, 0
  %3686 = zext i1 %3685 to i64
  %3687 = or i64 %3654, %3686
  br label %3713
3688:
  %3689 = and i64 %3615, 2
  %3690 = icmp eq i64 %3689, 0
  br i1 %3690, label %3698, label %3691
3691:
  %3692 = inttoptr i64 %3614 to ptr
  %3693 = load <2 x i64>, ptr %3692, align 8
  %3694 = load <2 x i64>, ptr %3390, align 8
  %3695 = icmp ne <2 x i64> %3693, %3694
  %3696 = bitcast <2 x i1> %3695 to i2
  %3697 = zext i2 %3696 to i64
  br label %3698
3698:
  %3699 = phi i64 [ 16, %3691 ], [ 0, %3688 ]
  %3700 = phi i64 [ %3697, %3691 ], [ 0, %3688 ]
  %3701 = and i64 %3615, 1
  %3702 = icmp eq i64 %3701, 0
  br i1 %3702, label %3713, label %3703
3703:
  %3704 = add i64 %3699, %3614
  %3705 = inttoptr i64 %3704 to ptr
  %3706 = load i64, ptr %3705, align 8
  %3707 = add i64 %3699, %3387
  %3708 = inttoptr i64 %3707 to ptr
  %3709 = load i64, ptr %3708, align 8
  %3710 = icmp ne i64 %3706, %3709
  %3711 = zext i1 %3710 to i64
  %3712 = or i64 %3700, %3711
  br label %3713
3713:
  %3714 = phi i64 [ %3687, %3653 ], [ %3712, %3703 ], [ %3700, %3698 ]
  %3715 = icmp eq i64 %3714, 0
  br i1 %3715, label %3716, label %3734
3716:
  %3717 = inttoptr i64 %3440 to ptr
  %3718 = load i32, ptr %3717, align 4
  %3719 = load i32, ptr %3384, align 4
  %3720 = icmp ugt i32 %3718, %3719
  br i1 %3720, label %3721, label %3758
3721:
  %3722 = cmpxchg ptr %3404, i64 %3406, i64 %3392 acq_rel acquire, align 8
  %3723 = extractvalue { i64, i1 } %3722, 1
  br i1 %3723, label %3725, label %3724
3724:
  br label %3405
3725:
  store i32 -1, ptr %3717, align 4
  %3726 = load i64, ptr %61, align 8
  %3727 = load i64, ptr %59, align 8
  %3728 = lshr i64 %3438, %3727
  %3729 = shl nuw nsw i64 %3728, 6
  %3730 = add i64 %3726, 16
  %3731 = add i64 %3730, %3729
  %3732 = inttoptr i64 %3731 to ptr
  %3733 = atomicrmw add ptr %3732, i64 1 acq_rel, align 8
  br label %3743
3734:
  %3735 = load i64, ptr %47, align 8
  %3736 = add nsw i64 %3403, 8
  %3737 = sub i64 %3736, %3735
  %3738 = load i64, ptr %48, align 8
  %3739 = shl i64 64, %3738
  %3740 = add nsw i64 %3739, -1
  %3741 = and i64 %3740, %3737
  %3742 = add nsw i64 %3741, %3735
  br label %3402
3743:
  %3744 = add nsw i64 %3362, 1
  %3745 = and i64 %3744, %3769
  %3746 = icmp eq i64 %3745, 0
  br i1 %3746, label %3747, label %3758
3747:
  %3748 = load i64, ptr %61, align 8
  %3749 = load i64, ptr %59, align 8
  %3750 = ashr i64 %3362, %3749
  %3751 = shl nsw i64 %3750, 6
  %3752 = add i64 %3748, 8
  %3753 = add i64 %3752, %3751
  %3754 = inttoptr i64 %3753 to ptr
  store i64 %2199, ptr %3754, align 8
  br label %3758
3755:
  %3756 = phi i64 [ %2827, %3761 ], [ %2827, %3318 ], [ %3320, %3319 ]
  %3757 = icmp sgt i64 %3756, -1
  br i1 %3757, label %4316, label %4327
3758:
  %3759 = phi i64 [ -1, %3747 ], [ %3744, %3743 ], [ %3362, %3548 ], [ %3362, %3551 ], [ %3362, %3611 ], [ %3362, %3716 ]
  %3760 = icmp eq i64 %3340, 0
  br i1 %3760, label %3319, label %3334
3761:
  %3762 = urem i64 %2828, 60
  %3763 = icmp ne i64 %3762, 0
  %3764 = udiv i64 %2828, 60
  %3765 = zext i1 %3763 to i64
  %3766 = add nuw nsw i64 %3764, %3765
  %3767 = icmp eq i64 %3766, 0
  br i1 %3767, label %3755, label %3768
3768:
  %3769 = add nsw i64 %2199, -1
  br label %3322
3770:
  %3771 = phi i64 [ %3808, %3770 ], [ 0, %3322 ]
  %3772 = phi i64 [ %3774, %3770 ], [ %3330, %3322 ]
  %3773 = phi i64 [ %3775, %3770 ], [ %3325, %3322 ]
  %3774 = add nsw i64 %3772, -1
  %3775 = add i64 %3773, 1
  %3776 = shl i64 %3773, 3
  %3777 = add i64 %3776, %2196
  %3778 = inttoptr i64 %3777 to ptr
  %3779 = load i64, ptr %3778, align 8
  %3780 = and i64 %3779, -2
  %3781 = shl i64 %3773, 2
  %3782 = add i64 %3781, %2195
  %3783 = inttoptr i64 %3782 to ptr
  %3784 = load i32, ptr %3783, align 4
  %3785 = shl i64 %3779, 3
  %3786 = and i64 %3785, 8
  %3787 = sub nsw i64 %3780, %3786
  %3788 = inttoptr i64 %3787 to ptr
  %3789 = load i32, ptr %3788, align 4
  %3790 = icmp ult i32 %3784, %3789
  %3791 = and i64 %3779, 1
  %3792 = select i1 %3790, i64 %3791, i64 0
  %3793 = icmp eq i64 %3780, %2193
  %3794 = shl nsw i64 %3773, 4
  %3795 = add nsw i64 %3794, %2194
  %3796 = inttoptr i64 %3780 to ptr
  %3797 = load <2 x i64>, ptr %3796, align 8
  %3798 = inttoptr i64 %3795 to ptr
  %3799 = load <2 x i64>, ptr %3798, align 8
  %3800 = icmp ne <2 x i64> %3797, %3799
  %3801 = bitcast <2 x i1> %3800 to i2
  %3802 = icmp ne i2 %3801, 0
  %3803 = or i1 %3793, %3802
  %3804 = zext i1 %3803 to i64
  %3805 = or i64 %3792, %3804
  %3806 = sub nsw i64 %3773, %3325
  %3807 = shl nuw i64 %3805, %3806
  %3808 = or i64 %3807, %3771
  %3809 = icmp samesign ugt i64 %3772, 1
  br i1 %3809, label %3770, label %3332
3810:
  br i1 %2829, label %4252, label %4258
3811:
  %3812 = phi i64 [ %3815, %3824 ], [ %3815, %3814 ], [ %4256, %4255 ]
  %3813 = icmp sgt i64 %3816, 1
  br i1 %3813, label %3814, label %4252
3814:
  %3815 = phi i64 [ %2827, %4265 ], [ %3812, %3811 ]
  %3816 = phi i64 [ %4263, %4265 ], [ %3818, %3811 ]
  %3817 = phi i64 [ 0, %4265 ], [ %3819, %3811 ]
  %3818 = add nsw i64 %3816, -1
  %3819 = add i64 %3817, 60
  %3820 = load i64, ptr %40, align 8
  %3821 = tail call i64 @llvm.smin.i64(i64 %3820, i64 %3819)
  %3822 = sub i64 %3821, %3817
  %3823 = icmp slt i64 %3822, 1
  br i1 %3823, label %3811, label %4267
3824:
  %3825 = icmp eq i64 %4314, 0
  br i1 %3825, label %3811, label %3826
3826:
  %3827 = phi i64 [ %4256, %4255 ], [ %3815, %3824 ]
  %3828 = phi i64 [ %3832, %4255 ], [ %4314, %3824 ]
  %3829 = tail call i64 @llvm.cttz.i64(i64 %3828, i1 true)
  %3830 = add nsw i64 %3829, %3817
  %3831 = add nsw i64 %3828, -1
  %3832 = and i64 %3831, %3828
  %3833 = icmp slt i64 %3827, 0
  br i1 %3833, label %3838, label %3834
3834:
  %3835 = shl i64 %3830, 2
  %3836 = add i64 %3835, %2195
  %3837 = inttoptr i64 %3836 to ptr
  br label %3852
3838:
  %3839 = atomicrmw add ptr %9, i64 1 acq_rel, align 8
  %3840 = shl i64 %3839, %2198
  %3841 = load i64, ptr %61, align 8
  %3842 = load i64, ptr %59, align 8
  %3843 = ashr i64 %3840, %3842
  %3844 = shl nsw i64 %3843, 6
  %3845 = add nsw i64 %3844, %3841
  %3846 = shl i64 %3830, 2
  %3847 = add i64 %3846, %2195
  %3848 = inttoptr i64 %3847 to ptr
  %3849 = load i32, ptr %3848, align 4
  %3850 = zext i32 %3849 to i64
  %3851 = inttoptr i64 %3845 to ptr
  store i64 %3850, ptr %3851, align 8
  br label %3852
3852:
  %3853 = phi ptr [ %3837, %3834 ], [ %3848, %3838 ]
  %3854 = phi i64 [ %3827, %3834 ], [ %3840, %3838 ]
  %3855 = load i64, ptr %44, align 8
  %3856 = shl i64 %3830, 3
  %3857 = add i64 %3855, %3856
  %3858 = inttoptr i64 %3857 to ptr
  %3859 = load i64, ptr %3858, align 8
  %3860 = and i64 %3859, -4294967296
  %3861 = shl nsw i64 %3854, 5
  %3862 = add nsw i64 %3861, %2197
  %3863 = load i64, ptr %51, align 8
  %3864 = add i64 %3863, %3856
  %3865 = inttoptr i64 %3864 to ptr
  %3866 = load i64, ptr %3865, align 8
  %3867 = add nsw i64 %3862, 512
  %3868 = inttoptr i64 %3867 to ptr
  tail call void @llvm.prefetch.p0(ptr %3868, i32 0, i32 3, i32 1)
  %3869 = load i64, ptr %47, align 8
  %3870 = sub nsw i64 %3866, %3869
  %3871 = shl i64 %3870, 29
  %3872 = and i64 %3871, -4294967296
  %3873 = load i32, ptr %3853, align 4
  %3874 = zext i32 %3873 to i64
  %3875 = or disjoint i64 %3872, %3874
  %3876 = inttoptr i64 %3862 to ptr
  store i64 %3875, ptr %3876, align 8
  %3877 = mul nsw i64 %3830, 24
  %3878 = add nsw i64 %3877, %2194
  %3879 = add nsw i64 %3862, 8
  %3880 = inttoptr i64 %3878 to ptr
  %3881 = load <2 x i64>, ptr %3880, align 8
  %3882 = inttoptr i64 %3879 to ptr
  store <2 x i64> %3881, ptr %3882, align 8
  %3883 = add i64 %3878, 16
  %3884 = inttoptr i64 %3883 to ptr
  %3885 = load i64, ptr %3884, align 8
  %3886 = add i64 %3862, 24
  %3887 = inttoptr i64 %3886 to ptr
  store i64 %3885, ptr %3887, align 8
  %3888 = add nsw i64 %3854, 4026531841
  %3889 = or i64 %3860, %3888
  %3890 = inttoptr i64 %3866 to ptr
  %3891 = load atomic i64, ptr %3890 acquire, align 8
  %3892 = icmp eq i64 %3891, 0
  br i1 %3892, label %3893, label %3896
3893:
  %3894 = cmpxchg ptr %3890, i64 0, i64 %3889 acq_rel acquire, align 8
  %3895 = extractvalue { i64, i1 } %3894, 1
  br i1 %3895, label %4240, label %3896
3896:
  %3897 = add i64 %3862, 4
  %3898 = inttoptr i64 %3897 to ptr
  br label %3899
3899:
  %3900 = phi i64 [ %4239, %4231 ], [ %3866, %3896 ]
  %3901 = inttoptr i64 %3900 to ptr
  br label %3902
3902:
  %3903 = load atomic i64, ptr %3901 acquire, align 8
  %3904 = and i64 %3903, 4294967295
  %3905 = load i64, ptr %47, align 8
  %3906 = sub nsw i64 %3900, %3905
  %3907 = lshr i64 %3906, 3
  %3908 = trunc i64 %3907 to i32
  store i32 %3908, ptr %3898, align 4
  %3909 = icmp eq i64 %3903, 0
  br i1 %3909, label %3910, label %3927
3910:
  %3911 = cmpxchg ptr %3901, i64 0, i64 %3889 acq_rel acquire, align 8
  %3912 = extractvalue { i64, i1 } %3911, 1
  br i1 %3912, label %3913, label %4221
3913:
  %3914 = load i64, ptr %47, align 8
  %3915 = load i64, ptr %48, align 8
  %3916 = sub nsw i64 64, %3915
  %3917 = lshr i64 %3889, %3916
  %3918 = shl i64 %3917, 6
  %3919 = add i64 %3914, %3918
  %3920 = sub i64 %3900, %3919
  %3921 = shl i64 64, %3915
  %3922 = add nsw i64 %3921, -1
  %3923 = and i64 %3920, %3922
  %3924 = ashr i64 %3923, 6
  %3925 = load i64, ptr %62, align 8
  %3926 = tail call i64 @llvm.smax.i64(i64 %3924, i64 %3925)
  store i64 %3926, ptr %62, align 8
  br label %4240
3927:
  %3928 = xor i64 %3903, %3889
  %3929 = icmp ult i64 %3928, 4294967296
  br i1 %3929, label %3930, label %4231
3930:
  %3931 = load i64, ptr %55, align 8
  %3932 = load i64, ptr %1, align 8
  %3933 = shl i64 %3932, 3
  %3934 = add i64 %3933, 8
  %3935 = add nsw i64 %3904, -4026531841
  %3936 = mul nsw i64 %3934, %3935
  %3937 = add nsw i64 %3936, %3931
  %3938 = icmp samesign ult i64 %3904, 4026531841
  br i1 %3938, label %3939, label %4110
3939:
  %3940 = add nsw i64 %3904, -1
  %3941 = load i64, ptr %52, align 8
  %3942 = icmp sgt i64 %3904, %3941
  br i1 %3942, label %3943, label %4048
3943:
  %3944 = load i64, ptr %29, align 8
  %3945 = mul nsw i64 %3933, %3940
  %3946 = add nsw i64 %3944, %3945
  %3947 = load i64, ptr %41, align 8
  %3948 = icmp sgt i64 %3947, 3
  br i1 %3948, label %3949, label %4020
3949:
  %3950 = tail call i64 @llvm.usub.sat.i64(i64 %3947, i64 12)
  %3951 = icmp samesign ult i64 %3947, 13
  br i1 %3951, label %3985, label %3952
3952:
  %3953 = phi i64 [ %3982, %3952 ], [ 0, %3949 ]
  %3954 = phi i64 [ %3983, %3952 ], [ 0, %3949 ]
  %3955 = shl nsw i64 %3954, 3
  %3956 = add nsw i64 %3955, %3946
  %3957 = add nsw i64 %3955, %3879
  %3958 = inttoptr i64 %3956 to ptr
  %3959 = load <4 x i64>, ptr %3958, align 8
  %3960 = add i64 %3956, 32
  %3961 = inttoptr i64 %3960 to ptr
  %3962 = load <4 x i64>, ptr %3961, align 8
  %3963 = add i64 %3956, 64
  %3964 = inttoptr i64 %3963 to ptr
  %3965 = load <4 x i64>, ptr %3964, align 8
  %3966 = inttoptr i64 %3957 to ptr
  %3967 = load <4 x i64>, ptr %3966, align 8
  %3968 = add i64 %3957, 32
  %3969 = inttoptr i64 %3968 to ptr
  %3970 = load <4 x i64>, ptr %3969, align 8
  %3971 = add i64 %3957, 64
  %3972 = inttoptr i64 %3971 to ptr
  %3973 = load <4 x i64>, ptr %3972, align 8
  %3974 = icmp ne <4 x i64> %3959, %3967
  %3975 = icmp ne <4 x i64> %3962, %3970
  %3976 = or <4 x i1> %3974, %3975
  %3977 = icmp ne <4 x i64> %3965, %3973
  %3978 = or <4 x i1> %3976, %3977
  %3979 = bitcast <4 x i1> %3978 to i4
  %3980 = icmp ne i4 %3979, 0
  %3981 = zext i1 %3980 to i64
  %3982 = or i64 %3953, %3981
  %3983 = add nuw nsw i64 %3954, 12
  %3984 = icmp slt i64 %3983, %3950
  br i1 %3984, label %3952, label %3985
3985:
  %3986 = phi i64 [ 0, %3949 ], [ %3982, %3952 ]
  %3987 = shl nsw i64 %3950, 3
  %3988 = add nsw i64 %3987, %3946
  %3989 = add nsw i64 %3987, %3879
  %3990 = sub nsw i64 %3947, %3950
  %3991 = add nsw i64 %3990, -4
  %3992 = inttoptr i64 %3988 to ptr
  %3993 = load <4 x i64>, ptr %3992, align 8
  %3994 = shl i64 %3991, 2
  %3995 = and i64 %3994, -8
  %3996 = add i64 %3995, %3988
  %3997 = inttoptr i64 %3996 to ptr
  %3998 = load <4 x i64>, ptr %3997, align 8
  %3999 = shl i64 %3991, 3
  %4000 = add i64 %3999, %3988
  %4001 = inttoptr i64 %4000 to ptr
  %4002 = load <4 x i64>, ptr %4001, align 8
  %4003 = inttoptr i64 %3989 to ptr
  %4004 = load <4 x i64>, ptr %4003, align 8
  %4005 = add i64 %3995, %3989
  %4006 = inttoptr i64 %4005 to ptr
  %4007 = load <4 x i64>, ptr %4006, align 8
  %4008 = add i64 %3999, %3989
  %4009 = inttoptr i64 %4008 to ptr
  %4010 = load <4 x i64>, ptr %4009, align 8
  %4011 = icmp ne <4 x i64> %3993, %4004
  %4012 = icmp ne <4 x i64> %3998, %4007
  %4013 = or <4 x i1> %4011, %4012
  %4014 = icmp ne <4 x i64> %4002, %4010
  %4015 = or <4 x i1> %4013, %4014
  %4016 = bitcast <4 x i1> %4015 to i4
  %4017 = icmp ne i4 %4016, 0
  %4018 = zext i1 %4017 to i64
  %4019 = or i64 %3986, %4018
  br label %4045
4020:
  %4021 = and i64 %3947, 2
  %4022 = icmp eq i64 %4021, 0
  br i1 %4022, label %4030, label %4023
4023:
  %4024 = inttoptr i64 %3946 to ptr
  %4025 = load <2 x i64>, ptr %4024, align 8
  %4026 = load <2 x i64>, ptr %3882, align 8
  %4027 = icmp ne <2 x i64> %4025, %4026
  %4028 = bitcast <2 x i1> %4027 to i2
  %4029 = zext i2 %4028 to i64
  br label %4030
4030:
  %4031 = phi i64 [ 16, %4023 ], [ 0, %4020 ]
  %4032 = phi i64 [ %4029, %4023 ], [ 0, %4020 ]
  %4033 = and i64 %3947, 1
  %4034 = icmp eq i64 %4033, 0
  br i1 %4034, label %4045, label %4035
4035:
  %4036 = add i64 %4031, %3946
  %4037 = inttoptr i64 %4036 to ptr
  %4038 = load i64, ptr %4037, align 8
  %4039 = add i64 %4031, %3879
  %4040 = inttoptr i64 %4039 to ptr
  %4041 = load i64, ptr %4040, align 8
  %4042 = icmp ne i64 %4038, %4041
  %4043 = zext i1 %4042 to i64
  %4044 = or i64 %4032, %4043
  br label %4045
4045:
  %4046 = phi i64 [ %4019, %3985 ], [ %4044, %4035 ], [ %4032, %4030 ]
  %4047 = icmp eq i64 %4046, 0
  br i1 %4047, label %4255, label %4231
4048:
  %4049 = load i64, ptr %57, align 8
  %4050 = add nsw i64 %4049, 1
  store i64 %4050, ptr %57, align 8
  %4051 = load i64, ptr %56, align 8
  %4052 = load i64, ptr %41, align 8
  %4053 = inttoptr i64 %4051 to ptr
  %4054 = load i64, ptr %4053, align 8
  %4055 = ashr i64 %3940, %4054
  %4056 = shl nsw i64 %4055, 3
  %4057 = add i64 %4051, 16
  %4058 = add i64 %4057, %4056
  %4059 = inttoptr i64 %4058 to ptr
  %4060 = load i64, ptr %4059, align 8
  %4061 = add i64 %4060, 8
  %4062 = inttoptr i64 %4061 to ptr
  %4063 = load i64, ptr %4062, align 8
  %4064 = add nsw i64 %4063, %4060
  %4065 = shl nsw i64 -1, %4054
  %4066 = xor i64 %4065, -1
  %4067 = and i64 %3940, %4066
  %4068 = inttoptr i64 %4060 to ptr
  %4069 = load i64, ptr %4068, align 8
  %4070 = mul nsw i64 %4069, %4067
  %4071 = add nsw i64 %4064, %4070
  %4072 = icmp slt i64 %4052, 1
  br i1 %4072, label %4255, label %4073
4073:
  %4074 = add i64 %4060, 16
  br label %4075
4075:
  %4076 = phi i64 [ 0, %4073 ], [ %4106, %4075 ]
  %4077 = phi i64 [ 0, %4073 ], [ %4078, %4075 ]
  %4078 = add nuw nsw i64 %4077, 1
  %4079 = shl i64 %4077, 3
  %4080 = add i64 %4074, %4079
  %4081 = inttoptr i64 %4080 to ptr
  %4082 = load i64, ptr %4081, align 8
  %4083 = and i64 %4082, 15
  %4084 = lshr i64 %4082, 4
  %4085 = shl nsw i64 -1, %4083
  %4086 = xor i64 %4085, -1
  %4087 = ashr i64 %4082, 29
  %4088 = and i64 %4087, -8
  %4089 = add nsw i64 %4088, %4060
  %4090 = lshr i64 %4082, 7
  %4091 = and i64 %4090, 33554431
  %4092 = add nsw i64 %4071, %4091
  %4093 = inttoptr i64 %4092 to ptr
  %4094 = load i64, ptr %4093, align 1
  %4095 = and i64 %4084, 7
  %4096 = ashr i64 %4094, %4095
  %4097 = and i64 %4096, %4086
  %4098 = shl nuw nsw i64 %4097, 3
  %4099 = add i64 %4089, %4098
  %4100 = inttoptr i64 %4099 to ptr
  %4101 = load i64, ptr %4100, align 8
  %4102 = add i64 %4079, %3879
  %4103 = inttoptr i64 %4102 to ptr
  %4104 = load i64, ptr %4103, align 8
  %4105 = xor i64 %4104, %4101
  %4106 = or i64 %4105, %4076
  %4107 = icmp eq i64 %4078, %4052
  br i1 %4107, label %4108, label %4075
4108:
  %4109 = icmp eq i64 %4106, 0
  br i1 %4109, label %4255, label %4231
4110:
  %4111 = add nsw i64 %3937, 8
  %4112 = load i64, ptr %41, align 8
  %4113 = icmp sgt i64 %4112, 3
  br i1 %4113, label %4114, label %4185
4114:
  %4115 = tail call i64 @llvm.usub.sat.i64(i64 %4112, i64 12)
  %4116 = icmp samesign ult i64 %4112, 13
  br i1 %4116, label %4150, label %4117
4117:
  %4118 = phi i64 [ %4147, %4117 ], [ 0, %4114 ]
  %4119 = phi i64 [ %4148, %4117 ], [ 0, %4114 ]
  %4120 = shl nsw i64 %4119, 3
  %4121 = add nsw i64 %4120, %4111
  %4122 = add nsw i64 %4120, %3879
  %4123 = inttoptr i64 %4121 to ptr
  %4124 = load <4 x i64>, ptr %4123, align 8
  %4125 = add i64 %4121, 32
  %4126 = inttoptr i64 %4125 to ptr
  %4127 = load <4 x i64>, ptr %4126, align 8
  %4128 = add i64 %4121, 64
  %4129 = inttoptr i64 %4128 to ptr
  %4130 = load <4 x i64>, ptr %4129, align 8
  %4131 = inttoptr i64 %4122 to ptr
  %4132 = load <4 x i64>, ptr %4131, align 8
  %4133 = add i64 %4122, 32
  %4134 = inttoptr i64 %4133 to ptr
  %4135 = load <4 x i64>, ptr %4134, align 8
  %4136 = add i64 %4122, 64
  %4137 = inttoptr i64 %4136 to ptr
  %4138 = load <4 x i64>, ptr %4137, align 8
  %4139 = icmp ne <4 x i64> %4124, %4132
  %4140 = icmp ne <4 x i64> %4127, %4135
  %4141 = or <4 x i1> %4139, %4140
  %4142 = icmp ne <4 x i64> %4130, %4138
  %4143 = or <4 x i1> %4141, %4142
  %4144 = bitcast <4 x i1> %4143 to i4
  %4145 = icmp ne i4 %4144, 0
  %4146 = zext i1 %4145 to i64
  %4147 = or i64 %4118, %4146
  %4148 = add nuw nsw i64 %4119, 12
  %4149 = icmp slt i64 %4148, %4115
  br i1 %4149, label %4117, label %4150
4150:
  %4151 = phi i64 [ 0, %4114 ], [ %4147, %4117 ]
  %4152 = shl nsw i64 %4115, 3
  %4153 = add nsw i64 %4152, %4111
  %4154 = add nsw i64 %4152, %3879
  %4155 = sub nsw i64 %4112, %4115
  %4156 = add nsw i64 %4155, -4
  %4157 = inttoptr i64 %4153 to ptr
  %4158 = load <4 x i64>, ptr %4157, align 8
  %4159 = shl i64 %4156, 2
  %4160 = and i64 %4159, -8
  %4161 = add i64 %4160, %4153
  %4162 = inttoptr i64 %4161 to ptr
  %4163 = load <4 x i64>, ptr %4162, align 8
  %4164 = shl i64 %4156, 3
  %4165 = add i64 %4164, %4153
  %4166 = inttoptr i64 %4165 to ptr
  %4167 = load <4 x i64>, ptr %4166, align 8
  %4168 = inttoptr i64 %4154 to ptr
  %4169 = load <4 x i64>, ptr %4168, align 8
  %4170 = add i64 %4160, %4154
  %4171 = inttoptr i64 %4170 to ptr
  %4172 = load <4 x i64>, ptr %4171, align 8
  %4173 = add i64 %4164, %4154
  %4174 = inttoptr i64 %4173 to ptr
  %4175 = load <4 x i64>, ptr %4174, align 8
  %4176 = icmp ne <4 x i64> %4158, %4169
  %4177 = icmp ne <4 x i64> %4163, %4172
  %4178 = or <4 x i1> %4176, %4177
  %4179 = icmp ne <4 x i64> %4167, %4175
  %4180 = or <4 x i1> %4178, %4179
  %4181 = bitcast <4 x i1> %4180 to i4
  %4182 = icmp ne i4 %4181, 0
  %4183 = zext i1 %4182 to i64
  %4184 = or i64 %4151, %4183
  br label %4210
4185:
  %4186 = and i64 %4112, 2
  %4187 = icmp eq i64 %4186, 0
  br i1 %4187, label %4195, label %4188
4188:
  %4189 = inttoptr i64 %4111 to ptr
  %4190 = load <2 x i64>, ptr %4189, align 8
  %4191 = load <2 x i64>, ptr %3882, align 8
  %4192 = icmp ne <2 x i64> %4190, %4191
  %4193 = bitcast <2 x i1> %4192 to i2
  %4194 = zext i2 %4193 to i64
  br label %4195
4195:
  %4196 = phi i64 [ 16, %4188 ], [ 0, %4185 ]
  %4197 = phi i64 [ %4194, %4188 ], [ 0, %4185 ]
  %4198 = and i64 %4112, 1
  %4199 = icmp eq i64 %4198, 0
  br i1 %4199, label %4210, label %4200
4200:
  %4201 = add i64 %4196, %4111
  %4202 = inttoptr i64 %4201 to ptr
  %4203 = load i64, ptr %4202, align 8
  %4204 = add i64 %4196, %3879
  %4205 = inttoptr i64 %4204 to ptr
  %4206 = load i64, ptr %4205, align 8
  %4207 = icmp ne i64 %4203, %4206
  %4208 = zext i1 %4207 to i64
  %4209 = or i64 %4197, %4208
  br label %4210
4210:
  %4211 = phi i64 [ %4184, %4150 ], [ %4209, %4200 ], [ %4197, %4195 ]
  %4212 = icmp eq i64 %4211, 0
  br i1 %4212, label %4213, label %4231
4213:
  %4214 = inttoptr i64 %3937 to ptr
  %4215 = load i32, ptr %4214, align 4
  %4216 = load i32, ptr %3876, align 4
  %4217 = icmp ugt i32 %4215, %4216
  br i1 %4217, label %4218, label %4255
4218:
  %4219 = cmpxchg ptr %3901, i64 %3903, i64 %3889 acq_rel acquire, align 8
  %4220 = extractvalue { i64, i1 } %4219, 1
  br i1 %4220, label %4222, label %4221
4221:
  br label %3902
4222:
  store i32 -1, ptr %4214, align 4
  %4223 = load i64, ptr %61, align 8
  %4224 = load i64, ptr %59, align 8
  %4225 = lshr i64 %3935, %4224
  %4226 = shl nuw nsw i64 %4225, 6
  %4227 = add i64 %4223, 16
  %4228 = add i64 %4227, %4226
  %4229 = inttoptr i64 %4228 to ptr
  %4230 = atomicrmw add ptr %4229, i64 1 acq_rel, align 8
  br label %4240
4231:
  %4232 = load i64, ptr %47, align 8
  %4233 = add nsw i64 %3900, 8
  %4234 = sub i64 %4233, %4232
  %4235 = load i64, ptr %48, align 8
  %4236 = shl i64 64, %4235
  %4237 = add nsw i64 %4236, -1
  %4238 = and i64 %4237, %4234
  %4239 = add nsw i64 %4238, %4232
  br label %3899
4240:
  %4241 = add nsw i64 %3854, 1
  %4242 = and i64 %4241, %4266
  %4243 = icmp eq i64 %4242, 0
  br i1 %4243, label %4244, label %4255
4244:
  %4245 = load i64, ptr %61, align 8
  %4246 = load i64, ptr %59, align 8
  %4247 = ashr i64 %3854, %4246
  %4248 = shl nsw i64 %4247, 6
  %4249 = add i64 %4245, 8
  %4250 = add i64 %4249, %4248
  %4251 = inttoptr i64 %4250 to ptr
  store i64 %2199, ptr %4251, align 8
  br label %4255
4252:
  %4253 = phi i64 [ %2827, %4258 ], [ %2827, %3810 ], [ %3812, %3811 ]
  %4254 = icmp sgt i64 %4253, -1
  br i1 %4254, label %4316, label %4327
4255:
  %4256 = phi i64 [ -1, %4244 ], [ %4241, %4240 ], [ %3854, %4045 ], [ %3854, %4048 ], [ %3854, %4108 ], [ %3854, %4213 ]
  %4257 = icmp eq i64 %3832, 0
  br i1 %4257, label %3811, label %3826
4258:
  %4259 = urem i64 %2828, 60
  %4260 = icmp ne i64 %4259, 0
  %4261 = udiv i64 %2828, 60
  %4262 = zext i1 %4260 to i64
  %4263 = add nuw nsw i64 %4261, %4262
  %4264 = icmp eq i64 %4263, 0
  br i1 %4264, label %4252, label %4265
4265:
  %4266 = add nsw i64 %2199, -1
  br label %3814
4267:
  %4268 = phi i64 [ %4314, %4267 ], [ 0, %3814 ]
  %4269 = phi i64 [ %4271, %4267 ], [ %3822, %3814 ]
  %4270 = phi i64 [ %4272, %4267 ], [ %3817, %3814 ]
  %4271 = add nsw i64 %4269, -1
  %4272 = add i64 %4270, 1
  %4273 = shl i64 %4270, 3
  %4274 = add i64 %4273, %2196
  %4275 = inttoptr i64 %4274 to ptr
  %4276 = load i64, ptr %4275, align 8
  %4277 = and i64 %4276, -2
  %4278 = shl i64 %4270, 2
  %4279 = add i64 %4278, %2195
  %4280 = inttoptr i64 %4279 to ptr
  %4281 = load i32, ptr %4280, align 4
  %4282 = shl i64 %4276, 3
  %4283 = and i64 %4282, 8
  %4284 = sub nsw i64 %4277, %4283
  %4285 = inttoptr i64 %4284 to ptr
  %4286 = load i32, ptr %4285, align 4
  %4287 = icmp ult i32 %4281, %4286
  %4288 = and i64 %4276, 1
  %4289 = select i1 %4287, i64 %4288, i64 0
  %4290 = icmp eq i64 %4277, %2193
  %4291 = mul nsw i64 %4270, 24
  %4292 = add nsw i64 %4291, %2194
  %4293 = inttoptr i64 %4277 to ptr
  %4294 = load <2 x i64>, ptr %4293, align 8
  %4295 = inttoptr i64 %4292 to ptr
  %4296 = load <2 x i64>, ptr %4295, align 8
  %4297 = icmp ne <2 x i64> %4294, %4296
  %4298 = bitcast <2 x i1> %4297 to i2
  %4299 = add i64 %4277, 16
  %4300 = inttoptr i64 %4299 to ptr
  %4301 = load i64, ptr %4300, align 8
  %4302 = add i64 %4292, 16
  %4303 = inttoptr i64 %4302 to ptr
  %4304 = load i64, ptr %4303, align 8
  %4305 = icmp ne i64 %4301, %4304
  %4306 = zext i1 %4305 to i2
  %4307 = or i2 %4306, %4298
  %4308 = icmp ne i2 %4307, 0
  %4309 = or i1 %4290, %4308
  %4310 = zext i1 %4309 to i64
  %4311 = or i64 %4289, %4310
  %4312 = sub nsw i64 %4270, %3817
  %4313 = shl nuw i64 %4311, %4312
  %4314 = or i64 %4313, %4268
  %4315 = icmp samesign ugt i64 %4269, 1
  br i1 %4315, label %4267, label %3824
4316:
  %4317 = phi i64 [ %3756, %3755 ], [ %3267, %3266 ], [ %2766, %2765 ], [ %4253, %4252 ]
  %4318 = load i64, ptr %61, align 8
  %4319 = load i64, ptr %59, align 8
  %4320 = lshr i64 %4317, %4319
  %4321 = shl nsw i64 %4320, 6
  %4322 = add nsw i64 %2199, -1
  %4323 = and i64 %4317, %4322
  %4324 = add i64 %4318, 8
  %4325 = add i64 %4324, %4321
  %4326 = inttoptr i64 %4325 to ptr
  store i64 %4323, ptr %4326, align 8
  br label %4327
4327:
  %4328 = phi i64 [ %3756, %3755 ], [ %2766, %2765 ], [ %3267, %3266 ], [ %4253, %4252 ], [ %4317, %4316 ]
  store i64 %4328, ptr %18, align 8
  %4329 = load i64, ptr %42, align 8
  %4330 = icmp eq i64 %4329, 0
  br i1 %4330, label %4756, label %4331
4331:
  %4332 = load i64, ptr %55, align 8
  %4333 = load i64, ptr %6, align 8
  %4334 = load i64, ptr %40, align 8
  %4335 = inttoptr i64 %4329 to ptr
  %4336 = load i64, ptr %4335, align 8
  %4337 = add i64 %4329, 128
  %4338 = inttoptr i64 %4337 to ptr
  %4339 = atomicrmw add ptr %4338, i64 %4334 acq_rel, align 8
  %4340 = add nsw i64 %4339, %4334
  %4341 = sub nsw i64 %4333, %4336
  %4342 = tail call i64 @llvm.smax.i64(i64 %4341, i64 %4340)
  %4343 = add i64 %4329, 8
  %4344 = inttoptr i64 %4343 to ptr
  %4345 = load i64, ptr %4344, align 8
  %4346 = icmp sgt i64 %4342, %4345
  br i1 %4346, label %4756, label %4347
4347:
  %4348 = sub i64 %4333, %103
  %4349 = icmp slt i64 %4348, 1
  br i1 %4349, label %4736, label %4350
4350:
  %4351 = add i64 %4332, 8
  %4352 = add i64 %4329, 16
  %4353 = inttoptr i64 %4352 to ptr
  %4354 = add i64 %4329, 24
  %4355 = inttoptr i64 %4354 to ptr
  %4356 = add i64 %4329, 32
  %4357 = inttoptr i64 %4356 to ptr
  br label %4740
4358:
  %4359 = phi i64 [ %4719, %4716 ], [ %4741, %4740 ]
  %4360 = phi i64 [ %4718, %4716 ], [ %4742, %4740 ]
  %4361 = load i64, ptr %28, align 8
  %4362 = shl i64 %4359, 2
  %4363 = add i64 %4361, %4362
  %4364 = inttoptr i64 %4363 to ptr
  %4365 = load i32, ptr %4364, align 4
  %4366 = zext i32 %4365 to i64
  %4367 = icmp eq i64 %4744, %4366
  br i1 %4367, label %4368, label %4721
4368:
  %4369 = load i64, ptr %27, align 8
  %4370 = load i64, ptr %1, align 8
  %4371 = shl i64 %4359, 3
  %4372 = mul i64 %4370, %4371
  %4373 = add nsw i64 %4372, %4369
  %4374 = load i64, ptr %44, align 8
  %4375 = add i64 %4374, %4371
  %4376 = inttoptr i64 %4375 to ptr
  %4377 = load i64, ptr %4376, align 8
  %4378 = load i64, ptr %51, align 8
  %4379 = add i64 %4378, %4371
  %4380 = inttoptr i64 %4379 to ptr
  %4381 = load i64, ptr %4380, align 8
  %4382 = load i64, ptr %45, align 8
  %4383 = add i64 %4382, %4371
  %4384 = inttoptr i64 %4383 to ptr
  %4385 = load i64, ptr %4384, align 8
  %4386 = icmp eq i64 %4385, %4373
  %4387 = inttoptr i64 %4381 to ptr
  br i1 %4386, label %4394, label %4388
4388:
  %4389 = load atomic i64, ptr %4387 acquire, align 8
  %4390 = and i64 %4389, 4294967295
  %4391 = icmp eq i64 %4390, 0
  br i1 %4391, label %4748, label %4392
4392:
  %4393 = inttoptr i64 %4373 to ptr
  br label %4397
4394:
  %4395 = load i32, ptr %4387, align 4
  %4396 = zext i32 %4395 to i64
  br label %4748
4397:
  %4398 = phi i64 [ %4390, %4392 ], [ %4496, %4485 ]
  %4399 = phi i64 [ %4389, %4392 ], [ %4495, %4485 ]
  %4400 = phi i64 [ %4381, %4392 ], [ %4493, %4485 ]
  %4401 = xor i64 %4399, %4377
  %4402 = icmp ult i64 %4401, 4294967296
  br i1 %4402, label %4403, label %4485
4403:
  %4404 = load i64, ptr %52, align 8
  %4405 = icmp sgt i64 %4398, %4404
  br i1 %4405, label %4467, label %4406
4406:
  %4407 = load i64, ptr %56, align 8
  %4408 = add nsw i64 %4398, -1
  %4409 = load i64, ptr %41, align 8
  %4410 = inttoptr i64 %4407 to ptr
  %4411 = load i64, ptr %4410, align 8
  %4412 = lshr i64 %4408, %4411
  %4413 = shl nuw nsw i64 %4412, 3
  %4414 = add i64 %4407, 16
  %4415 = add i64 %4414, %4413
  %4416 = inttoptr i64 %4415 to ptr
  %4417 = load i64, ptr %4416, align 8
  %4418 = add i64 %4417, 8
  %4419 = inttoptr i64 %4418 to ptr
  %4420 = load i64, ptr %4419, align 8
  %4421 = add nsw i64 %4420, %4417
  %4422 = shl nsw i64 -1, %4411
  %4423 = xor i64 %4422, -1
  %4424 = and i64 %4408, %4423
  %4425 = inttoptr i64 %4417 to ptr
  %4426 = load i64, ptr %4425, align 8
  %4427 = mul nsw i64 %4426, %4424
  %4428 = add nsw i64 %4421, %4427
  %4429 = icmp slt i64 %4409, 1
  br i1 %4429, label %4748, label %4430
4430:
  %4431 = add i64 %4417, 16
  br label %4432
4432:
  %4433 = phi i64 [ 0, %4430 ], [ %4463, %4432 ]
  %4434 = phi i64 [ 0, %4430 ], [ %4435, %4432 ]
  %4435 = add nuw nsw i64 %4434, 1
  %4436 = shl i64 %4434, 3
  %4437 = add i64 %4431, %4436
  %4438 = inttoptr i64 %4437 to ptr
  %4439 = load i64, ptr %4438, align 8
  %4440 = and i64 %4439, 15
  %4441 = lshr i64 %4439, 4
  %4442 = shl nsw i64 -1, %4440
  %4443 = xor i64 %4442, -1
  %4444 = ashr i64 %4439, 29
  %4445 = and i64 %4444, -8
  %4446 = add nsw i64 %4445, %4417
  %4447 = lshr i64 %4439, 7
  %4448 = and i64 %4447, 33554431
  %4449 = add nsw i64 %4428, %4448
  %4450 = inttoptr i64 %4449 to ptr
  %4451 = load i64, ptr %4450, align 1
  %4452 = and i64 %4441, 7
  %4453 = ashr i64 %4451, %4452
  %4454 = and i64 %4453, %4443
  %4455 = shl nuw nsw i64 %4454, 3
  %4456 = add i64 %4446, %4455
  %4457 = inttoptr i64 %4456 to ptr
  %4458 = load i64, ptr %4457, align 8
  %4459 = add i64 %4436, %4373
  %4460 = inttoptr i64 %4459 to ptr
  %4461 = load i64, ptr %4460, align 8
  %4462 = xor i64 %4461, %4458
  %4463 = or i64 %4462, %4433
  %4464 = icmp eq i64 %4435, %4409
  br i1 %4464, label %4465, label %4432
4465:
  %4466 = icmp eq i64 %4463, 0
  br i1 %4466, label %4748, label %4485
4467:
  %4468 = load i64, ptr %1, align 8
  %4469 = shl nsw i64 %4468, 3
  %4470 = icmp samesign ult i64 %4398, 4026531841
  br i1 %4470, label %4471, label %4476
4471:
  %4472 = load i64, ptr %29, align 8
  %4473 = add nsw i64 %4398, -1
  %4474 = mul nsw i64 %4469, %4473
  %4475 = add nsw i64 %4472, %4474
  br label %4481
4476:
  %4477 = add nsw i64 %4398, -4026531841
  %4478 = add nsw i64 %4469, 8
  %4479 = mul nsw i64 %4478, %4477
  %4480 = add i64 %4351, %4479
  br label %4481
4481:
  %4482 = phi i64 [ %4475, %4471 ], [ %4480, %4476 ]
  %4483 = load i64, ptr %41, align 8
  %4484 = icmp sgt i64 %4483, 3
  br i1 %4484, label %4498, label %4569
4485:
  %4486 = load i64, ptr %47, align 8
  %4487 = add nsw i64 %4400, 8
  %4488 = sub i64 %4487, %4486
  %4489 = load i64, ptr %48, align 8
  %4490 = shl i64 64, %4489
  %4491 = add nsw i64 %4490, -1
  %4492 = and i64 %4491, %4488
  %4493 = add nsw i64 %4492, %4486
  %4494 = inttoptr i64 %4493 to ptr
  %4495 = load atomic i64, ptr %4494 acquire, align 8
  %4496 = and i64 %4495, 4294967295
  %4497 = icmp eq i64 %4496, 0
  br i1 %4497, label %4748, label %4397
4498:
  %4499 = tail call i64 @llvm.usub.sat.i64(i64 %4483, i64 12)
  %4500 = icmp samesign ult i64 %4483, 13
  br i1 %4500, label %4534, label %4501
4501:
  %4502 = phi i64 [ %4531, %4501 ], [ 0, %4498 ]
  %4503 = phi i64 [ %4532, %4501 ], [ 0, %4498 ]
  %4504 = shl nsw i64 %4503, 3
  %4505 = add nsw i64 %4504, %4482
  %4506 = add nsw i64 %4504, %4373
  %4507 = inttoptr i64 %4505 to ptr
  %4508 = load <4 x i64>, ptr %4507, align 8
  %4509 = add i64 %4505, 32
  %4510 = inttoptr i64 %4509 to ptr
  %4511 = load <4 x i64>, ptr %4510, align 8
  %4512 = add i64 %4505, 64
  %4513 = inttoptr i64 %4512 to ptr
  %4514 = load <4 x i64>, ptr %4513, align 8
  %4515 = inttoptr i64 %4506 to ptr
  %4516 = load <4 x i64>, ptr %4515, align 8
  %4517 = add i64 %4506, 32
  %4518 = inttoptr i64 %4517 to ptr
  %4519 = load <4 x i64>, ptr %4518, align 8
  %4520 = add i64 %4506, 64
  %4521 = inttoptr i64 %4520 to ptr
  %4522 = load <4 x i64>, ptr %4521, align 8
  %4523 = icmp ne <4 x i64> %4508, %4516
  %4524 = icmp ne <4 x i64> %4511, %4519
  %4525 = or <4 x i1> %4523, %4524
  %4526 = icmp ne <4 x i64> %4514, %4522
  %4527 = or <4 x i1> %4525, %4526
  %4528 = bitcast <4 x i1> %4527 to i4
  %4529 = icmp ne i4 %4528, 0
  %4530 = zext i1 %4529 to i64
  %4531 = or i64 %4502, %4530
  %4532 = add nuw nsw i64 %4503, 12
  %4533 = icmp slt i64 %4532, %4499
  br i1 %4533, label %4501, label %4534
4534:
  %4535 = phi i64 [ 0, %4498 ], [ %4531, %4501 ]
  %4536 = shl nsw i64 %4499, 3
  %4537 = add nsw i64 %4536, %4482
  %4538 = add nsw i64 %4536, %4373
  %4539 = sub nsw i64 %4483, %4499
  %4540 = add nsw i64 %4539, -4
  %4541 = inttoptr i64 %4537 to ptr
  %4542 = load <4 x i64>, ptr %4541, align 8
  %4543 = shl i64 %4540, 2
  %4544 = and i64 %4543, -8
  %4545 = add i64 %4544, %4537
  %4546 = inttoptr i64 %4545 to ptr
  %4547 = load <4 x i64>, ptr %4546, align 8
  %4548 = shl i64 %4540, 3
  %4549 = add i64 %4548, %4537
  %4550 = inttoptr i64 %4549 to ptr
  %4551 = load <4 x i64>, ptr %4550, align 8
  %4552 = inttoptr i64 %4538 to ptr
  %4553 = load <4 x i64>, ptr %4552, align 8
  %4554 = add i64 %4544, %4538
  %4555 = inttoptr i64 %4554 to ptr
  %4556 = load <4 x i64>, ptr %4555, align 8
  %4557 = add i64 %4548, %4538
  %4558 = inttoptr i64 %4557 to ptr
  %4559 = load <4 x i64>, ptr %4558, align 8
  %4560 = icmp ne <4 x i64> %4542, %4553
  %4561 = icmp ne <4 x i64> %4547, %4556
  %4562 = or <4 x i1> %4560, %4561
  %4563 = icmp ne <4 x i64> %4551, %4559
  %4564 = or <4 x i1> %4562, %4563
  %4565 = bitcast <4 x i1> %4564 to i4
  %4566 = icmp ne i4 %4565, 0
  %4567 = zext i1 %4566 to i64
  %4568 = or i64 %4535, %4567
  br label %4594
4569:
  %4570 = and i64 %4483, 2
  %4571 = icmp eq i64 %4570, 0
  br i1 %4571, label %4579, label %4572
4572:
  %4573 = inttoptr i64 %4482 to ptr
  %4574 = load <2 x i64>, ptr %4573, align 8
  %4575 = load <2 x i64>, ptr %4393, align 8
  %4576 = icmp ne <2 x i64> %4574, %4575
  %4577 = bitcast <2 x i1> %4576 to i2
  %4578 = zext i2 %4577 to i64
  br label %4579
4579:
  %4580 = phi i64 [ 16, %4572 ], [ 0, %4569 ]
  %4581 = phi i64 [ %4578, %4572 ], [ 0, %4569 ]
  %4582 = and i64 %4483, 1
  %4583 = icmp eq i64 %4582, 0
  br i1 %4583, label %4594, label %4584
4584:
  %4585 = add i64 %4580, %4482
  %4586 = inttoptr i64 %4585 to ptr
  %4587 = load i64, ptr %4586, align 8
  %4588 = add i64 %4580, %4373
  %4589 = inttoptr i64 %4588 to ptr
  %4590 = load i64, ptr %4589, align 8
  %4591 = icmp ne i64 %4587, %4590
  %4592 = zext i1 %4591 to i64
  %4593 = or i64 %4581, %4592
  br label %4594
4594:
  %4595 = phi i64 [ %4568, %4534 ], [ %4593, %4584 ], [ %4581, %4579 ]
  %4596 = icmp eq i64 %4595, 0
  br i1 %4596, label %4748, label %4485
4597:
  %4598 = load i64, ptr %42, align 8
  %4599 = add i64 %4598, 40
  %4600 = inttoptr i64 %4599 to ptr
  %4601 = load i64, ptr %4600, align 8
  %4602 = load i64, ptr %1, align 8
  %4603 = shl nsw i64 %4602, 3
  %4604 = load i64, ptr %27, align 8
  %4605 = mul nsw i64 %4603, %4359
  %4606 = load i64, ptr %29, align 8
  %4607 = mul nsw i64 %4603, %4744
  %4608 = sub i64 %4602, %4601
  %4609 = shl i64 %4608, 3
  %4610 = add i64 %4609, %4604
  %4611 = add i64 %4610, %4605
  %4612 = add i64 %4609, %4607
  %4613 = add i64 %4612, %4606
  %4614 = icmp sgt i64 %4601, 3
  br i1 %4614, label %4615, label %4686
4615:
  %4616 = tail call i64 @llvm.usub.sat.i64(i64 %4601, i64 12)
  %4617 = icmp samesign ult i64 %4601, 13
  br i1 %4617, label %4651, label %4618
4618:
  %4619 = phi i64 [ %4648, %4618 ], [ 0, %4615 ]
  %4620 = phi i64 [ %4649, %4618 ], [ 0, %4615 ]
  %4621 = shl nsw i64 %4620, 3
  %4622 = add nsw i64 %4621, %4611
  %4623 = add nsw i64 %4621, %4613
  %4624 = inttoptr i64 %4622 to ptr
  %4625 = load <4 x i64>, ptr %4624, align 8
  %4626 = add i64 %4622, 32
  %4627 = inttoptr i64 %4626 to ptr
  %4628 = load <4 x i64>, ptr %4627, align 8
  %4629 = add i64 %4622, 64
  %4630 = inttoptr i64 %4629 to ptr
  %4631 = load <4 x i64>, ptr %4630, align 8
  %4632 = inttoptr i64 %4623 to ptr
  %4633 = load <4 x i64>, ptr %4632, align 8
  %4634 = add i64 %4623, 32
  %4635 = inttoptr i64 %4634 to ptr
  %4636 = load <4 x i64>, ptr %4635, align 8
  %4637 = add i64 %4623, 64
  %4638 = inttoptr i64 %4637 to ptr
  %4639 = load <4 x i64>, ptr %4638, align 8
  %4640 = icmp ne <4 x i64> %4625, %4633
  %4641 = icmp ne <4 x i64> %4628, %4636
  %4642 = or <4 x i1> %4640, %4641
  %4643 = icmp ne <4 x i64> %4631, %4639
  %4644 = or <4 x i1> %4642, %4643
  %4645 = bitcast <4 x i1> %4644 to i4
  %4646 = icmp ne i4 %4645, 0
  %4647 = zext i1 %4646 to i64
  %4648 = or i64 %4619, %4647
  %4649 = add nuw nsw i64 %4620, 12
  %4650 = icmp slt i64 %4649, %4616
  br i1 %4650, label %4618, label %4651
4651:
  %4652 = phi i64 [ 0, %4615 ], [ %4648, %4618 ]
  %4653 = shl nsw i64 %4616, 3
  %4654 = add nsw i64 %4611, %4653
  %4655 = add nsw i64 %4613, %4653
  %4656 = sub nsw i64 %4601, %4616
  %4657 = add nsw i64 %4656, -4
  %4658 = inttoptr i64 %4654 to ptr
  %4659 = load <4 x i64>, ptr %4658, align 8
  %4660 = shl i64 %4657, 2
  %4661 = and i64 %4660, -8
  %4662 = add i64 %4654, %4661
  %4663 = inttoptr i64 %4662 to ptr
  %4664 = load <4 x i64>, ptr %4663, align 8
  %4665 = shl i64 %4657, 3
  %4666 = add i64 %4654, %4665
  %4667 = inttoptr i64 %4666 to ptr
  %4668 = load <4 x i64>, ptr %4667, align 8
  %4669 = inttoptr i64 %4655 to ptr
  %4670 = load <4 x i64>, ptr %4669, align 8
  %4671 = add i64 %4655, %4661
  %4672 = inttoptr i64 %4671 to ptr
  %4673 = load <4 x i64>, ptr %4672, align 8
  %4674 = add i64 %4655, %4665
  %4675 = inttoptr i64 %4674 to ptr
  %4676 = load <4 x i64>, ptr %4675, align 8
  %4677 = icmp ne <4 x i64> %4659, %4670
  %4678 = icmp ne <4 x i64> %4664, %4673
  %4679 = or <4 x i1> %4677, %4678
  %4680 = icmp ne <4 x i64> %4668, %4676
  %4681 = or <4 x i1> %4679, %4680
  %4682 = bitcast <4 x i1> %4681 to i4
  %4683 = icmp ne i4 %4682, 0
  %4684 = zext i1 %4683 to i64
  %4685 = or i64 %4652, %4684
  br label %4712
4686:
  %4687 = and i64 %4601, 2
  %4688 = icmp eq i64 %4687, 0
  br i1 %4688, label %4697, label %4689
4689:
  %4690 = inttoptr i64 %4611 to ptr
  %4691 = load <2 x i64>, ptr %4690, align 8
  %4692 = inttoptr i64 %4613 to ptr
  %4693 = load <2 x i64>, ptr %4692, align 8
  %4694 = icmp ne <2 x i64> %4691, %4693
  %4695 = bitcast <2 x i1> %4694 to i2
  %4696 = zext i2 %4695 to i64
  br label %4697
4697:
  %4698 = phi i64 [ 16, %4689 ], [ 0, %4686 ]
  %4699 = phi i64 [ %4696, %4689 ], [ 0, %4686 ]
  %4700 = and i64 %4601, 1
  %4701 = icmp eq i64 %4700, 0
  br i1 %4701, label %4712, label %4702
4702:
  %4703 = add i64 %4698, %4611
  %4704 = inttoptr i64 %4703 to ptr
  %4705 = load i64, ptr %4704, align 8
  %4706 = add i64 %4698, %4613
  %4707 = inttoptr i64 %4706 to ptr
  %4708 = load i64, ptr %4707, align 8
  %4709 = icmp ne i64 %4705, %4708
  %4710 = zext i1 %4709 to i64
  %4711 = or i64 %4699, %4710
  br label %4712
4712:
  %4713 = phi i64 [ %4685, %4651 ], [ %4711, %4702 ], [ %4699, %4697 ]
  %4714 = icmp ne i64 %4713, 0
  %4715 = zext i1 %4714 to i64
  br label %4716
4716:
  %4717 = phi i64 [ 1, %4748 ], [ %4715, %4712 ]
  %4718 = add nsw i64 %4717, %4360
  %4719 = add i64 %4359, 1
  %4720 = icmp eq i64 %4719, %4334
  br i1 %4720, label %4721, label %4358
4721:
  %4722 = phi i64 [ %4742, %4740 ], [ %4718, %4716 ], [ %4360, %4358 ]
  %4723 = phi i64 [ %4741, %4740 ], [ %4334, %4716 ], [ %4359, %4358 ]
  %4724 = load i64, ptr %4355, align 8
  %4725 = sub nsw i64 %4744, %4336
  %4726 = trunc i64 %4742 to i32
  %4727 = shl i64 %4725, 2
  %4728 = add i64 %4724, %4727
  %4729 = inttoptr i64 %4728 to ptr
  store i32 %4726, ptr %4729, align 4
  %4730 = load i64, ptr %4357, align 8
  %4731 = sub nsw i64 %4722, %4742
  %4732 = trunc i64 %4731 to i32
  %4733 = add i64 %4730, %4727
  %4734 = inttoptr i64 %4733 to ptr
  store i32 %4732, ptr %4734, align 4
  %4735 = icmp sgt i64 %4743, 1
  br i1 %4735, label %4740, label %4736
4736:
  %4737 = add i64 %4329, 136
  %4738 = inttoptr i64 %4737 to ptr
  %4739 = atomicrmw add ptr %4738, i64 %4348 acq_rel, align 8
  br label %4756
4740:
  %4741 = phi i64 [ 0, %4350 ], [ %4723, %4721 ]
  %4742 = phi i64 [ %4339, %4350 ], [ %4722, %4721 ]
  %4743 = phi i64 [ %4348, %4350 ], [ %4745, %4721 ]
  %4744 = phi i64 [ %103, %4350 ], [ %4746, %4721 ]
  %4745 = add nsw i64 %4743, -1
  %4746 = add i64 %4744, 1
  %4747 = icmp slt i64 %4741, %4334
  br i1 %4747, label %4358, label %4721
4748:
  %4749 = phi i64 [ %4396, %4394 ], [ 0, %4388 ], [ 0, %4485 ], [ %4398, %4465 ], [ %4398, %4594 ], [ %4398, %4406 ]
  %4750 = load i64, ptr %4353, align 8
  %4751 = trunc nuw i64 %4749 to i32
  %4752 = shl i64 %4360, 2
  %4753 = add i64 %4750, %4752
  %4754 = inttoptr i64 %4753 to ptr
  store i32 %4751, ptr %4754, align 4
  %4755 = icmp eq i64 %4749, %4746
  br i1 %4755, label %4597, label %4716
4756:
  %4757 = icmp eq i64 %1934, 0
  br i1 %4757, label %73, label %81
}
declare i64 @llvm.cttz.i64(i64, i1 immarg)
declare void @llvm.prefetch.p0(ptr readonly, i32 immarg, i32 immarg, i32 immarg)
declare i64 @llvm.ctpop.i64(i64)
define i64 @expand_chunks(ptr %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  call fastcc void @expand_chunks_0(ptr %4, ptr %0, i64 %2)
  %5 = load i64, ptr %4, align 8
  ret i64 %5
}
define noundef i64 @commit_chunks(ptr %0, i64 %1, i64 %2) nounwind {
  %4 = inttoptr i64 %2 to ptr
  br label %5
5:
  %6 = phi i64 [ 7, %3 ], [ %7, %5 ]
  %7 = add nuw nsw i64 %6, 1
  %8 = load i64, ptr %4, align 8
  %9 = shl i64 %6, 3
  %10 = add i64 %8, %9
  %11 = inttoptr i64 %10 to ptr
  %12 = load i64, ptr %11, align 8
  %13 = getelementptr i64, ptr %0, i64 %6
  store i64 %12, ptr %13, align 8
  %14 = icmp eq i64 %7, 18
  br i1 %14, label %30, label %5
15:
  %16 = atomicrmw add ptr %35, i64 1 acq_rel, align 8
  %17 = load i64, ptr %37, align 8
  %18 = icmp slt i64 %16, %17
  br i1 %18, label %19, label %556
19:
  %20 = phi i64 [ %38, %41 ], [ %16, %15 ]
  %21 = shl i64 %20, 3
  %22 = add i64 %21, %33
  %23 = inttoptr i64 %22 to ptr
  %24 = load i64, ptr %23, align 8
  %25 = add i64 %42, %21
  %26 = inttoptr i64 %25 to ptr
  %27 = load i64, ptr %26, align 8
  %28 = sub i64 %27, %24
  %29 = icmp slt i64 %28, 1
  br i1 %29, label %15, label %67
30:
  %31 = add i64 %2, 8
  %32 = inttoptr i64 %31 to ptr
  %33 = load i64, ptr %32, align 8
  %34 = add i64 %2, 256
  %35 = inttoptr i64 %34 to ptr
  %36 = add i64 %2, 16
  %37 = inttoptr i64 %36 to ptr
  %38 = atomicrmw add ptr %35, i64 1 acq_rel, align 8
  %39 = load i64, ptr %37, align 8
  %40 = icmp slt i64 %38, %39
  br i1 %40, label %41, label %556
41:
  %42 = add i64 %33, 8
  %43 = add i64 %2, 48
  %44 = inttoptr i64 %43 to ptr
  %45 = add i64 %2, 32
  %46 = inttoptr i64 %45 to ptr
  %47 = getelementptr i8, ptr %0, i64 96
  %48 = getelementptr i8, ptr %0, i64 64
  %49 = getelementptr i8, ptr %0, i64 88
  %50 = getelementptr i8, ptr %0, i64 136
  %51 = add i64 %2, 24
  %52 = inttoptr i64 %51 to ptr
  %53 = getelementptr i8, ptr %0, i64 440
  %54 = add i64 %2, 40
  %55 = inttoptr i64 %54 to ptr
  %56 = getelementptr i8, ptr %0, i64 432
  %57 = getelementptr i8, ptr %0, i64 104
  %58 = getelementptr i8, ptr %0, i64 56
  %59 = getelementptr i8, ptr %0, i64 392
  %60 = getelementptr i8, ptr %0, i64 416
  %61 = getelementptr i8, ptr %0, i64 424
  %62 = getelementptr i8, ptr %0, i64 24
  %63 = getelementptr i8, ptr %0, i64 408
  %64 = getelementptr i8, ptr %0, i64 16
  %65 = getelementptr i8, ptr %0, i64 344
  %66 = getelementptr i8, ptr %0, i64 352
  br label %19
67:
  %68 = phi i64 [ %70, %554 ], [ %28, %19 ]
  %69 = phi i64 [ %71, %554 ], [ %24, %19 ]
  %70 = add nsw i64 %68, -1
  %71 = add i64 %69, 1
  %72 = shl i64 %69, 3
  %73 = load i64, ptr %44, align 8
  %74 = add i64 %73, %72
  %75 = inttoptr i64 %74 to ptr
  %76 = load i64, ptr %75, align 8
  %77 = load i64, ptr %46, align 8
  %78 = shl i64 %76, %77
  %79 = load i64, ptr %0, align 8
  %80 = load i64, ptr %47, align 8
  %81 = load i64, ptr %48, align 8
  %82 = load i64, ptr %49, align 8
  %83 = load i64, ptr %50, align 8
  %84 = load i64, ptr %52, align 8
  %85 = shl i64 %79, 3
  %86 = add i64 %85, 8
  %87 = load i64, ptr %53, align 8
  %88 = load i64, ptr %55, align 8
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
  %109 = icmp slt i64 %79, 4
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
  %147 = load i64, ptr %47, align 8
  %148 = add nsw i64 %134, 8
  %149 = load i64, ptr %56, align 8
  %150 = icmp sgt i64 %149, 4
  br i1 %150, label %151, label %241
151:
  %152 = tail call i64 @llvm.usub.sat.i64(i64 %149, i64 12)
  %153 = icmp samesign ult i64 %149, 13
  br i1 %153, label %196, label %154
154:
  %155 = phi i64 [ %193, %154 ], [ -7046029254386353131, %151 ]
  %156 = phi i64 [ %194, %154 ], [ 0, %151 ]
  %157 = shl nsw i64 %156, 3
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
  %188 = xor i64 %187, %155
  %189 = zext i64 %188 to i128
  %190 = mul nuw i128 %189, 15485907386658061715
  %191 = lshr i128 %190, 64
  %192 = xor i128 %191, %190
  %193 = trunc i128 %192 to i64
  %194 = add nuw nsw i64 %156, 12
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
  br label %296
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
  br label %296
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
  %297 = phi i64 [ %240, %196 ], [ %263, %254 ]
  %298 = or i64 %297, 4294967296
  %299 = load i64, ptr %57, align 8
  %300 = sub nsw i64 64, %299
  %301 = lshr i64 %298, %300
  %302 = shl nsw i64 %301, 6
  %303 = add nsw i64 %302, %147
  %304 = inttoptr i64 %303 to ptr
  %305 = load i32, ptr %304, align 4
  %306 = zext i32 %305 to i64
  %307 = icmp eq i64 %144, %306
  br i1 %307, label %321, label %308
308:
  %309 = shl i64 64, %299
  %310 = add nsw i64 %309, -1
  br label %311
311:
  %312 = phi i64 [ %303, %308 ], [ %316, %311 ]
  %313 = sub i64 %312, %147
  %314 = add i64 %313, 8
  %315 = and i64 %314, %310
  %316 = add nsw i64 %315, %147
  %317 = inttoptr i64 %316 to ptr
  %318 = load i32, ptr %317, align 4
  %319 = zext i32 %318 to i64
  %320 = icmp eq i64 %144, %319
  br i1 %320, label %321, label %311
321:
  %322 = phi i64 [ %140, %127 ], [ %303, %296 ], [ %316, %311 ]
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
  br i1 %109, label %342, label %331
331:
  %332 = phi i64 [ %340, %331 ], [ 4, %324 ]
  %333 = phi i64 [ %332, %331 ], [ 0, %324 ]
  %334 = shl nsw i64 %333, 3
  %335 = add nsw i64 %334, %328
  %336 = add nsw i64 %334, %330
  %337 = inttoptr i64 %335 to ptr
  %338 = load <4 x i64>, ptr %337, align 8
  %339 = inttoptr i64 %336 to ptr
  store <4 x i64> %338, ptr %339, align 8
  %340 = add nuw nsw i64 %332, 4
  %341 = icmp sgt i64 %340, %79
  br i1 %341, label %342, label %331
342:
  %343 = phi i64 [ 0, %324 ], [ %332, %331 ]
  br i1 %111, label %352, label %344
344:
  %345 = shl nsw i64 %343, 3
  %346 = add nsw i64 %345, %328
  %347 = add nsw i64 %345, %330
  %348 = inttoptr i64 %346 to ptr
  %349 = load <2 x i64>, ptr %348, align 8
  %350 = inttoptr i64 %347 to ptr
  store <2 x i64> %349, ptr %350, align 8
  %351 = or disjoint i64 %343, 2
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
  %364 = load i64, ptr %58, align 8
  %365 = icmp eq i64 %364, 0
  br i1 %365, label %554, label %366
366:
  %367 = load i64, ptr %59, align 8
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
  br i1 %377, label %554, label %537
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
  %429 = icmp sgt i64 %546, 1
  br i1 %429, label %544, label %554
430:
  %431 = load i64, ptr %48, align 8
  %432 = mul nsw i64 %545, %375
  %433 = add nsw i64 %431, %432
  %434 = load i64, ptr %58, align 8
  %435 = load i64, ptr %61, align 8
  %436 = inttoptr i64 %552 to ptr
  %437 = tail call i64 %436(i64 %433, i64 %551, i64 %434, i64 %435)
  br label %441
438:
  %439 = shl nsw i64 -1, %551
  %440 = xor i64 %439, -1
  br label %441
441:
  %442 = phi i64 [ %440, %438 ], [ %437, %430 ]
  %443 = icmp eq i64 %442, 0
  br i1 %443, label %428, label %444
444:
  %445 = phi i64 [ %449, %535 ], [ %442, %441 ]
  %446 = tail call i64 @llvm.cttz.i64(i64 %445, i1 true)
  %447 = add nsw i64 %446, %545
  %448 = add nsw i64 %445, -1
  %449 = and i64 %448, %445
  %450 = load i64, ptr %48, align 8
  %451 = mul nsw i64 %447, %375
  %452 = add nsw i64 %451, %450
  %453 = load i64, ptr %49, align 8
  %454 = shl i64 %447, 2
  %455 = add i64 %454, %453
  %456 = inttoptr i64 %455 to ptr
  %457 = load i32, ptr %456, align 4
  %458 = load i64, ptr %62, align 8
  %459 = icmp eq i64 %458, 0
  %460 = icmp eq i32 %457, -1
  %461 = select i1 %459, i1 true, i1 %460
  br i1 %461, label %462, label %464
462:
  %463 = load i64, ptr %58, align 8
  br label %480
464:
  %465 = zext i32 %457 to i64
  %466 = shl nuw nsw i64 %465, 3
  %467 = load i64, ptr %0, align 8
  %468 = mul nsw i64 %466, %467
  %469 = add nsw i64 %468, %450
  %470 = load i64, ptr %58, align 8
  %471 = icmp eq i64 %469, 0
  br i1 %471, label %480, label %472
472:
  %473 = load i64, ptr %63, align 8
  %474 = load i64, ptr %64, align 8
  %475 = icmp eq i64 %473, %474
  br i1 %475, label %476, label %480
476:
  %477 = inttoptr i64 %458 to ptr
  %478 = tail call i64 %477(i64 %452, i64 %469)
  %479 = and i64 %478, %470
  br label %480
480:
  %481 = phi i64 [ %469, %476 ], [ %469, %472 ], [ 0, %464 ], [ 0, %462 ]
  %482 = phi i64 [ %479, %476 ], [ %470, %472 ], [ %470, %464 ], [ %463, %462 ]
  %483 = icmp eq i64 %482, 0
  br i1 %483, label %535, label %484
484:
  %485 = load i64, ptr %63, align 8
  %486 = load i64, ptr %61, align 8
  %487 = inttoptr i64 %485 to ptr
  %488 = tail call i64 %487(i64 %452, i64 %481, i64 %482, i64 %486)
  %489 = icmp eq i64 %488, 0
  br i1 %489, label %535, label %490
490:
  %491 = add nsw i64 %447, 1
  br label %492
492:
  %493 = phi i64 [ 0, %490 ], [ %533, %531 ]
  %494 = phi i64 [ %488, %490 ], [ %532, %531 ]
  %495 = and i64 %494, 1
  %496 = icmp eq i64 %495, 0
  br i1 %496, label %531, label %497
497:
  %498 = load i64, ptr %65, align 8
  %499 = shl i64 %493, 3
  %500 = add i64 %498, %499
  %501 = inttoptr i64 %500 to ptr
  %502 = load i64, ptr %501, align 8
  %503 = icmp slt i64 %502, 1
  br i1 %503, label %529, label %504
504:
  %505 = add nsw i64 %502, -1
  %506 = load i64, ptr %48, align 8
  %507 = load i64, ptr %0, align 8
  %508 = shl nsw i64 %507, 3
  %509 = mul nsw i64 %508, %447
  %510 = add nsw i64 %509, %506
  %511 = mul nsw i64 %508, %505
  %512 = add nsw i64 %511, %506
  %513 = tail call i64 @llvm.smax.i64(i64 %507, i64 0)
  br label %514
514:
  %515 = phi i64 [ 0, %504 ], [ %520, %519 ]
  %516 = icmp eq i64 %515, %513
  br i1 %516, label %530, label %519
517:
  %518 = icmp ult i64 %524, %527
  br i1 %518, label %529, label %530
519:
  %520 = add nuw i64 %515, 1
  %521 = shl i64 %515, 3
  %522 = add i64 %510, %521
  %523 = inttoptr i64 %522 to ptr
  %524 = load i64, ptr %523, align 8
  %525 = add i64 %512, %521
  %526 = inttoptr i64 %525 to ptr
  %527 = load i64, ptr %526, align 8
  %528 = icmp eq i64 %524, %527
  br i1 %528, label %514, label %517
529:
  store i64 %491, ptr %501, align 8
  br label %530
530:
  store i64 1, ptr %66, align 8
  br label %531
531:
  %532 = ashr i64 %494, 1
  %533 = add nuw nsw i64 %493, 1
  %534 = icmp eq i64 %532, 0
  br i1 %534, label %535, label %492
535:
  %536 = icmp eq i64 %449, 0
  br i1 %536, label %428, label %444
537:
  %538 = urem i64 %376, 60
  %539 = icmp ne i64 %538, 0
  %540 = udiv i64 %376, 60
  %541 = zext i1 %539 to i64
  %542 = add nuw nsw i64 %540, %541
  %543 = icmp eq i64 %542, 0
  br i1 %543, label %554, label %544
544:
  %545 = phi i64 [ %548, %428 ], [ %362, %537 ]
  %546 = phi i64 [ %547, %428 ], [ %542, %537 ]
  %547 = add nsw i64 %546, -1
  %548 = add i64 %545, 60
  %549 = icmp slt i64 %548, %373
  %550 = sub nsw i64 %373, %545
  %551 = select i1 %549, i64 60, i64 %550
  %552 = load i64, ptr %60, align 8
  %553 = icmp eq i64 %552, 0
  br i1 %553, label %438, label %430
554:
  %555 = icmp sgt i64 %68, 1
  br i1 %555, label %67, label %15
556:
  ret i64 0
}
define noundef i64 @append(ptr %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5, i64 %6) nounwind {
  %8 = inttoptr i64 %2 to ptr
  br label %9
9:
  %10 = phi i64 [ 7, %7 ], [ %11, %9 ]
  %11 = add nuw nsw i64 %10, 1
  %12 = load i64, ptr %8, align 8
  %13 = shl i64 %10, 3
  %14 = add i64 %12, %13
  %15 = inttoptr i64 %14 to ptr
  %16 = load i64, ptr %15, align 8
  %17 = getelementptr i64, ptr %0, i64 %10
  store i64 %16, ptr %17, align 8
  %18 = icmp eq i64 %11, 18
  br i1 %18, label %66, label %9
19:
  %20 = icmp sgt i64 %22, 1
  br i1 %20, label %21, label %404
21:
  %22 = phi i64 [ %83, %85 ], [ %24, %19 ]
  %23 = phi i64 [ %5, %85 ], [ %25, %19 ]
  %24 = add nsw i64 %22, -1
  %25 = add i64 %23, %69
  %26 = load i64, ptr %68, align 8
  %27 = sub nsw i64 %6, %23
  %28 = tail call i64 @llvm.smin.i64(i64 %27, i64 %26)
  %29 = load i64, ptr %86, align 8
  %30 = add nsw i64 %29, %23
  %31 = mul nsw i64 %23, %87
  %32 = add nsw i64 %31, %3
  %33 = load i64, ptr %88, align 8
  %34 = load i64, ptr %89, align 8
  %35 = load i64, ptr %90, align 8
  %36 = load i64, ptr %91, align 8
  %37 = icmp sgt i64 %33, 4
  %38 = add i64 %33, -5
  %39 = icmp ult i64 %38, 8
  %40 = icmp slt i64 %28, 1
  br i1 %39, label %95, label %101
41:
  %42 = phi i64 [ %394, %368 ], [ %403, %395 ]
  %43 = inttoptr i64 %42 to ptr
  %44 = load atomic i64, ptr %43 acquire, align 8
  %45 = icmp eq i64 %44, 0
  br i1 %45, label %46, label %395
46:
  %47 = cmpxchg ptr %43, i64 0, i64 %388 acq_rel acquire, align 8
  %48 = extractvalue { i64, i1 } %47, 1
  br i1 %48, label %49, label %395
49:
  %50 = add nsw i64 %369, -1
  %51 = add nuw nsw i64 %370, 1
  %52 = load i64, ptr %90, align 8
  %53 = load i64, ptr %91, align 8
  %54 = sub nsw i64 64, %53
  %55 = lshr i64 %388, %54
  %56 = shl i64 %55, 6
  %57 = add i64 %52, %56
  %58 = sub i64 %42, %57
  %59 = shl i64 64, %53
  %60 = add nsw i64 %59, -1
  %61 = and i64 %58, %60
  %62 = ashr i64 %61, 6
  %63 = load i64, ptr %94, align 8
  %64 = tail call i64 @llvm.smax.i64(i64 %62, i64 %63)
  store i64 %64, ptr %94, align 8
  %65 = icmp sgt i64 %369, 1
  br i1 %65, label %368, label %19
66:
  %67 = load i64, ptr %0, align 8
  %68 = getelementptr i8, ptr %0, i64 248
  %69 = load i64, ptr %68, align 8
  %70 = sub i64 %6, %5
  %71 = icmp sgt i64 %70, 0
  %72 = icmp eq i64 %69, 0
  %73 = icmp sgt i64 %69, 0
  %74 = xor i1 %71, %73
  %75 = select i1 %72, i1 true, i1 %74
  br i1 %75, label %404, label %76
76:
  %77 = srem i64 %70, %69
  %78 = sub nsw i64 0, %77
  %79 = select i1 %71, i64 %77, i64 %78
  %80 = icmp sgt i64 %79, 0
  %81 = sdiv i64 %70, %69
  %82 = zext i1 %80 to i64
  %83 = add i64 %81, %82
  %84 = icmp sgt i64 %83, 0
  br i1 %84, label %85, label %404
85:
  %86 = getelementptr i8, ptr %0, i64 120
  %87 = shl nsw i64 %67, 3
  %88 = getelementptr i8, ptr %0, i64 432
  %89 = getelementptr i8, ptr %0, i64 256
  %90 = getelementptr i8, ptr %0, i64 96
  %91 = getelementptr i8, ptr %0, i64 104
  %92 = getelementptr i8, ptr %0, i64 64
  %93 = getelementptr i8, ptr %0, i64 88
  %94 = getelementptr i8, ptr %0, i64 152
  br label %21
95:
  br i1 %40, label %325, label %96
96:
  %97 = add nsw i64 %33, -4
  %98 = shl nuw nsw i64 %97, 2
  %99 = and i64 %98, 9223372036854775800
  %100 = shl nuw nsw i64 %97, 3
  br label %250
101:
  br i1 %40, label %325, label %102
102:
  %103 = add nsw i64 %33, -1
  %104 = icmp slt i64 %33, 2
  %105 = and i64 %103, -9223372036854775807
  %106 = icmp eq i64 %105, 1
  %107 = icmp ugt i64 %103, 1
  %108 = zext i1 %107 to i64
  %109 = zext i1 %106 to i64
  %110 = add nuw nsw i64 %109, %108
  %111 = and i64 %33, 1
  %112 = icmp eq i64 %111, 0
  %113 = shl i64 %103, 3
  %114 = tail call i64 @llvm.usub.sat.i64(i64 %33, i64 12)
  %115 = icmp sgt i64 %114, 0
  %116 = shl nsw i64 %114, 3
  %117 = sub nsw i64 %33, %114
  %118 = shl i64 %117, 2
  %119 = and i64 %118, -8
  %120 = add i64 %119, -16
  %121 = shl i64 %33, 3
  %122 = add i64 %121, -32
  %123 = icmp eq i64 %110, 0
  %124 = select i1 %104, i1 true, i1 %123
  br label %297
125:
  br i1 %115, label %126, label %168
126:
  %127 = phi i64 [ %165, %126 ], [ -7046029254386353131, %125 ]
  %128 = phi i64 [ %166, %126 ], [ 0, %125 ]
  %129 = shl nsw i64 %128, 3
  %130 = add nsw i64 %129, %304
  %131 = inttoptr i64 %130 to ptr
  %132 = load <8 x i32>, ptr %131, align 8
  %133 = add i64 %130, 32
  %134 = inttoptr i64 %133 to ptr
  %135 = load <8 x i32>, ptr %134, align 8
  %136 = add i64 %130, 64
  %137 = inttoptr i64 %136 to ptr
  %138 = load <8 x i32>, ptr %137, align 8
  %139 = add <8 x i32> %132, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %140 = bitcast <8 x i32> %139 to <4 x i64>
  %141 = bitcast <8 x i32> %139 to <4 x i64>
  %142 = and <4 x i64> %141, splat (i64 4294967295)
  %143 = lshr <4 x i64> %140, splat (i64 32)
  %144 = mul nuw <4 x i64> %142, %143
  %145 = add <8 x i32> %135, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %146 = bitcast <8 x i32> %145 to <4 x i64>
  %147 = bitcast <8 x i32> %145 to <4 x i64>
  %148 = and <4 x i64> %147, splat (i64 4294967295)
  %149 = lshr <4 x i64> %146, splat (i64 32)
  %150 = mul nuw <4 x i64> %148, %149
  %151 = add <8 x i32> %138, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %152 = bitcast <8 x i32> %151 to <4 x i64>
  %153 = bitcast <8 x i32> %151 to <4 x i64>
  %154 = and <4 x i64> %153, splat (i64 4294967295)
  %155 = lshr <4 x i64> %152, splat (i64 32)
  %156 = mul nuw <4 x i64> %154, %155
  %157 = add <4 x i64> %150, %144
  %158 = add <4 x i64> %157, %156
  %159 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %158)
  %160 = xor i64 %159, %127
  %161 = zext i64 %160 to i128
  %162 = mul nuw i128 %161, 15485907386658061715
  %163 = lshr i128 %162, 64
  %164 = xor i128 %163, %162
  %165 = trunc i128 %164 to i64
  %166 = add nuw nsw i64 %128, 12
  %167 = icmp slt i64 %166, %114
  br i1 %167, label %126, label %168
168:
  %169 = phi i64 [ -7046029254386353131, %125 ], [ %165, %126 ]
  %170 = add nsw i64 %304, %116
  %171 = inttoptr i64 %170 to ptr
  %172 = load <8 x i32>, ptr %171, align 8
  %173 = add i64 %120, %170
  %174 = inttoptr i64 %173 to ptr
  %175 = load <8 x i32>, ptr %174, align 8
  %176 = add i64 %122, %304
  %177 = inttoptr i64 %176 to ptr
  %178 = load <8 x i32>, ptr %177, align 8
  %179 = add <8 x i32> %172, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %180 = bitcast <8 x i32> %179 to <4 x i64>
  %181 = bitcast <8 x i32> %179 to <4 x i64>
  %182 = and <4 x i64> %181, splat (i64 4294967295)
  %183 = lshr <4 x i64> %180, splat (i64 32)
  %184 = mul nuw <4 x i64> %182, %183
  %185 = add <8 x i32> %175, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %186 = bitcast <8 x i32> %185 to <4 x i64>
  %187 = bitcast <8 x i32> %185 to <4 x i64>
  %188 = and <4 x i64> %187, splat (i64 4294967295)
  %189 = lshr <4 x i64> %186, splat (i64 32)
  %190 = mul nuw <4 x i64> %188, %189
  %191 = add <8 x i32> %178, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %192 = bitcast <8 x i32> %191 to <4 x i64>
  %193 = bitcast <8 x i32> %191 to <4 x i64>
  %194 = and <4 x i64> %193, splat (i64 4294967295)
  %195 = lshr <4 x i64> %192, splat (i64 32)
  %196 = mul nuw <4 x i64> %194, %195
  %197 = add <4 x i64> %190, %184
  %198 = add <4 x i64> %197, %196
  %199 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %198)
  %200 = xor i64 %199, %169
  %201 = zext i64 %200 to i128
  %202 = mul nuw i128 %201, 15485907386658061715
  %203 = lshr i128 %202, 64
  %204 = xor i128 %203, %202
  %205 = trunc i128 %204 to i64
  br label %305
206:
  br i1 %124, label %207, label %224
207:
  %208 = phi i64 [ -7046029254386353131, %206 ], [ %246, %226 ]
  br i1 %112, label %214, label %209
209:
  %210 = add i64 %304, %113
  %211 = inttoptr i64 %210 to ptr
  %212 = load i64, ptr %211, align 8
  %213 = xor i64 %212, %208
  br label %214
214:
  %215 = phi i64 [ %213, %209 ], [ %208, %207 ]
  %216 = lshr i64 %215, 32
  %217 = xor i64 %216, %215
  %218 = mul i64 %217, -2960836687051489901
  %219 = lshr i64 %218, 32
  %220 = xor i64 %219, %218
  %221 = mul i64 %220, -2960836687051489901
  %222 = lshr i64 %221, 32
  %223 = xor i64 %222, %221
  br label %305
224:
  %225 = add i64 %304, 8
  br label %226
226:
  %227 = phi i64 [ -7046029254386353131, %224 ], [ %246, %226 ]
  %228 = phi i64 [ 0, %224 ], [ %231, %226 ]
  %229 = phi i64 [ %110, %224 ], [ %230, %226 ]
  %230 = add nsw i64 %229, -1
  %231 = add nuw nsw i64 %228, 2
  %232 = shl i64 %228, 3
  %233 = add i64 %232, %304
  %234 = inttoptr i64 %233 to ptr
  %235 = load i64, ptr %234, align 8
  %236 = xor i64 %235, -2960836687051489901
  %237 = add i64 %225, %232
  %238 = inttoptr i64 %237 to ptr
  %239 = load i64, ptr %238, align 8
  %240 = xor i64 %239, %227
  %241 = zext i64 %236 to i128
  %242 = zext i64 %240 to i128
  %243 = mul nuw i128 %242, %241
  %244 = lshr i128 %243, 64
  %245 = xor i128 %244, %243
  %246 = trunc i128 %245 to i64
  %247 = icmp sgt i64 %229, 1
  br i1 %247, label %226, label %207
248:
  %249 = sub nsw i64 64, %36
  br label %311
250:
  %251 = phi i64 [ %28, %96 ], [ %253, %250 ]
  %252 = phi i64 [ 0, %96 ], [ %254, %250 ]
  %253 = add nsw i64 %251, -1
  %254 = add nuw nsw i64 %252, 1
  %255 = shl i64 %252, 3
  %256 = mul nsw i64 %255, %67
  %257 = add nsw i64 %256, %32
  %258 = inttoptr i64 %257 to ptr
  %259 = load <8 x i32>, ptr %258, align 8
  %260 = add i64 %257, %99
  %261 = inttoptr i64 %260 to ptr
  %262 = load <8 x i32>, ptr %261, align 8
  %263 = add i64 %257, %100
  %264 = inttoptr i64 %263 to ptr
  %265 = load <8 x i32>, ptr %264, align 8
  %266 = add <8 x i32> %259, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %267 = bitcast <8 x i32> %266 to <4 x i64>
  %268 = bitcast <8 x i32> %266 to <4 x i64>
  %269 = and <4 x i64> %268, splat (i64 4294967295)
  %270 = lshr <4 x i64> %267, splat (i64 32)
  %271 = mul nuw <4 x i64> %269, %270
  %272 = add <8 x i32> %262, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %273 = bitcast <8 x i32> %272 to <4 x i64>
  %274 = bitcast <8 x i32> %272 to <4 x i64>
  %275 = and <4 x i64> %274, splat (i64 4294967295)
  %276 = lshr <4 x i64> %273, splat (i64 32)
  %277 = mul nuw <4 x i64> %275, %276
  %278 = add <8 x i32> %265, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %279 = bitcast <8 x i32> %278 to <4 x i64>
  %280 = bitcast <8 x i32> %278 to <4 x i64>
  %281 = and <4 x i64> %280, splat (i64 4294967295)
  %282 = lshr <4 x i64> %279, splat (i64 32)
  %283 = mul nuw <4 x i64> %281, %282
  %284 = add <4 x i64> %277, %271
  %285 = add <4 x i64> %284, %283
  %286 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %285)
  %287 = xor i64 %286, -7046029254386353131
  %288 = zext i64 %287 to i128
  %289 = mul nuw i128 %288, 15485907386658061715
  %290 = lshr i128 %289, 64
  %291 = xor i128 %290, %289
  %292 = trunc i128 %291 to i64
  %293 = or i64 %292, 4294967296
  %294 = add i64 %255, %34
  %295 = inttoptr i64 %294 to ptr
  store i64 %293, ptr %295, align 8
  %296 = icmp samesign ugt i64 %251, 1
  br i1 %296, label %250, label %248
297:
  %298 = phi i64 [ %28, %102 ], [ %300, %305 ]
  %299 = phi i64 [ 0, %102 ], [ %301, %305 ]
  %300 = add nsw i64 %298, -1
  %301 = add nuw nsw i64 %299, 1
  %302 = shl i64 %299, 3
  %303 = mul nsw i64 %302, %67
  %304 = add nsw i64 %303, %32
  br i1 %37, label %125, label %206
305:
  %306 = phi i64 [ %205, %168 ], [ %223, %214 ]
  %307 = or i64 %306, 4294967296
  %308 = add i64 %302, %34
  %309 = inttoptr i64 %308 to ptr
  store i64 %307, ptr %309, align 8
  %310 = icmp samesign ugt i64 %298, 1
  br i1 %310, label %297, label %248
311:
  %312 = phi i64 [ %28, %248 ], [ %314, %311 ]
  %313 = phi i64 [ 0, %248 ], [ %315, %311 ]
  %314 = add nsw i64 %312, -1
  %315 = add nuw nsw i64 %313, 1
  %316 = shl i64 %313, 3
  %317 = add i64 %316, %34
  %318 = inttoptr i64 %317 to ptr
  %319 = load i64, ptr %318, align 8
  %320 = lshr i64 %319, %249
  %321 = shl nsw i64 %320, 6
  %322 = add nsw i64 %321, %35
  %323 = inttoptr i64 %322 to ptr
  tail call void @llvm.prefetch.p0(ptr %323, i32 0, i32 3, i32 1)
  %324 = icmp samesign ugt i64 %312, 1
  br i1 %324, label %311, label %325
325:
  %326 = phi i1 [ true, %95 ], [ true, %101 ], [ false, %311 ]
  %327 = phi i64 [ 0, %95 ], [ 0, %101 ], [ %28, %311 ]
  %328 = load i64, ptr %92, align 8
  %329 = mul nsw i64 %30, %87
  %330 = add nsw i64 %328, %329
  %331 = mul nsw i64 %28, %67
  %332 = icmp slt i64 %331, 4
  br i1 %332, label %344, label %333
333:
  %334 = phi i64 [ %342, %333 ], [ 4, %325 ]
  %335 = phi i64 [ %334, %333 ], [ 0, %325 ]
  %336 = shl nsw i64 %335, 3
  %337 = add nsw i64 %336, %32
  %338 = add nsw i64 %336, %330
  %339 = inttoptr i64 %337 to ptr
  %340 = load <4 x i64>, ptr %339, align 8
  %341 = inttoptr i64 %338 to ptr
  store <4 x i64> %340, ptr %341, align 8
  %342 = add nuw nsw i64 %334, 4
  %343 = icmp sgt i64 %342, %331
  br i1 %343, label %344, label %333
344:
  %345 = phi i64 [ 0, %325 ], [ %334, %333 ]
  %346 = and i64 %331, 2
  %347 = icmp eq i64 %346, 0
  br i1 %347, label %356, label %348
348:
  %349 = shl nsw i64 %345, 3
  %350 = add nsw i64 %349, %32
  %351 = add nsw i64 %349, %330
  %352 = inttoptr i64 %350 to ptr
  %353 = load <2 x i64>, ptr %352, align 8
  %354 = inttoptr i64 %351 to ptr
  store <2 x i64> %353, ptr %354, align 8
  %355 = or disjoint i64 %345, 2
  br label %356
356:
  %357 = phi i64 [ %355, %348 ], [ %345, %344 ]
  %358 = and i64 %331, 1
  %359 = icmp eq i64 %358, 0
  br i1 %359, label %367, label %360
360:
  %361 = shl i64 %357, 3
  %362 = add i64 %361, %32
  %363 = inttoptr i64 %362 to ptr
  %364 = load i64, ptr %363, align 8
  %365 = add i64 %361, %330
  %366 = inttoptr i64 %365 to ptr
  store i64 %364, ptr %366, align 8
  br label %367
367:
  br i1 %326, label %19, label %368
368:
  %369 = phi i64 [ %50, %49 ], [ %327, %367 ]
  %370 = phi i64 [ %51, %49 ], [ 0, %367 ]
  %371 = load i64, ptr %93, align 8
  %372 = add nsw i64 %370, %30
  %373 = add nsw i64 %370, %23
  %374 = shl i64 %373, 2
  %375 = add i64 %374, %4
  %376 = inttoptr i64 %375 to ptr
  %377 = load i32, ptr %376, align 4
  %378 = shl i64 %372, 2
  %379 = add i64 %378, %371
  %380 = inttoptr i64 %379 to ptr
  store i32 %377, ptr %380, align 4
  %381 = load i64, ptr %89, align 8
  %382 = shl i64 %370, 3
  %383 = add i64 %381, %382
  %384 = inttoptr i64 %383 to ptr
  %385 = load i64, ptr %384, align 8
  %386 = and i64 %385, -4294967296
  %387 = add nsw i64 %372, 1
  %388 = or i64 %386, %387
  %389 = load i64, ptr %91, align 8
  %390 = sub nsw i64 64, %389
  %391 = lshr i64 %385, %390
  %392 = shl nsw i64 %391, 6
  %393 = load i64, ptr %90, align 8
  %394 = add nsw i64 %392, %393
  br label %41
395:
  %396 = load i64, ptr %90, align 8
  %397 = add nsw i64 %42, 8
  %398 = sub i64 %397, %396
  %399 = load i64, ptr %91, align 8
  %400 = shl i64 64, %399
  %401 = add nsw i64 %400, -1
  %402 = and i64 %401, %398
  %403 = add nsw i64 %402, %396
  br label %41
404:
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
