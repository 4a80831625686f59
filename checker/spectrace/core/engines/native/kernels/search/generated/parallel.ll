; made from 230f4fcb89ce29c962c9647a8230e5f324ce3bc1d9d867b52ec62a70ef9cfc9d
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.14; python tests/generate_kernels.py writes it again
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
  %82 = phi i64 [ 3, %98 ], [ 0, %83 ], [ 0, %77 ], [ %1934, %4559 ]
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
  br i1 %2018, label %2186, label %2019
2019:
  %2020 = load i64, ptr %27, align 8
  %2021 = load i64, ptr %40, align 8
  %2022 = load i64, ptr %51, align 8
  %2023 = load i64, ptr %45, align 8
  %2024 = load i64, ptr %56, align 8
  %2025 = icmp slt i64 %2021, 1
  br i1 %2025, label %2186, label %2115
2026:
  %2027 = icmp sgt i64 %2126, 1
  br i1 %2027, label %2125, label %2186
2028:
  %2029 = icmp eq i64 %2154, 0
  br i1 %2029, label %2026, label %2030
2030:
  %2031 = load i64, ptr %2123, align 8
  %2032 = shl nsw i64 -1, %2031
  %2033 = xor i64 %2032, -1
  br label %2156
2034:
  %2035 = load i64, ptr %57, align 8
  %2036 = tail call i64 @llvm.ctpop.i64(i64 %2154)
  %2037 = add nsw i64 %2035, %2036
  store i64 %2037, ptr %57, align 8
  br label %2038
2038:
  %2039 = phi i64 [ %2043, %2113 ], [ %2154, %2034 ]
  %2040 = tail call i64 @llvm.cttz.i64(i64 %2039, i1 true)
  %2041 = add nsw i64 %2040, %2127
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
  %2056 = load i64, ptr %2123, align 8
  %2057 = ashr i64 %2054, %2056
  %2058 = shl nsw i64 %2057, 3
  %2059 = add i64 %2058, %2124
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
  br i1 %2073, label %2110, label %2074
2074:
  %2075 = add i64 %2061, 16
  br label %2076
2076:
  %2077 = phi i64 [ 0, %2074 ], [ %2106, %2076 ]
  %2078 = phi i64 [ 0, %2074 ], [ %2079, %2076 ]
  %2079 = add nuw nsw i64 %2078, 1
  %2080 = shl i64 %2078, 3
  %2081 = add i64 %2075, %2080
  %2082 = inttoptr i64 %2081 to ptr
  %2083 = load i64, ptr %2082, align 8
  %2084 = and i64 %2083, 15
  %2085 = lshr i64 %2083, 4
  %2086 = lshr i64 %2083, 7
  %2087 = and i64 %2086, 33554431
  %2088 = add nsw i64 %2072, %2087
  %2089 = inttoptr i64 %2088 to ptr
  %2090 = load i64, ptr %2089, align 1
  %2091 = and i64 %2085, 7
  %2092 = ashr i64 %2090, %2091
  %2093 = shl nsw i64 -1, %2084
  %2094 = xor i64 %2093, -1
  %2095 = and i64 %2092, %2094
  %2096 = ashr i64 %2083, 32
  %2097 = add nsw i64 %2095, %2096
  %2098 = shl nsw i64 %2097, 3
  %2099 = add i64 %2098, %2061
  %2100 = inttoptr i64 %2099 to ptr
  %2101 = load i64, ptr %2100, align 8
  %2102 = add i64 %2080, %2047
  %2103 = inttoptr i64 %2102 to ptr
  %2104 = load i64, ptr %2103, align 8
  %2105 = xor i64 %2104, %2101
  %2106 = or i64 %2105, %2077
  %2107 = icmp eq i64 %2079, %2055
  br i1 %2107, label %2108, label %2076
2108:
  %2109 = icmp eq i64 %2106, 0
  br i1 %2109, label %2110, label %2113
2110:
  %2111 = add i64 %2045, %2023
  %2112 = inttoptr i64 %2111 to ptr
  store i64 %2047, ptr %2112, align 8
  br label %2113
2113:
  %2114 = icmp eq i64 %2043, 0
  br i1 %2114, label %2026, label %2038
2115:
  %2116 = urem i64 %2021, 60
  %2117 = icmp ne i64 %2116, 0
  %2118 = udiv i64 %2021, 60
  %2119 = zext i1 %2117 to i64
  %2120 = add nuw nsw i64 %2118, %2119
  %2121 = icmp eq i64 %2120, 0
  br i1 %2121, label %2186, label %2122
2122:
  %2123 = inttoptr i64 %2024 to ptr
  %2124 = add i64 %2024, 16
  br label %2125
2125:
  %2126 = phi i64 [ %2120, %2122 ], [ %2128, %2026 ]
  %2127 = phi i64 [ 0, %2122 ], [ %2129, %2026 ]
  %2128 = add nsw i64 %2126, -1
  %2129 = add i64 %2127, 60
  %2130 = tail call i64 @llvm.smin.i64(i64 %2021, i64 %2129)
  %2131 = sub i64 %2130, %2127
  %2132 = icmp slt i64 %2131, 1
  br i1 %2132, label %2026, label %2133
2133:
  %2134 = load i64, ptr %52, align 8
  br label %2135
2135:
  %2136 = phi i64 [ 0, %2133 ], [ %2154, %2135 ]
  %2137 = phi i64 [ %2131, %2133 ], [ %2139, %2135 ]
  %2138 = phi i64 [ %2127, %2133 ], [ %2140, %2135 ]
  %2139 = add nsw i64 %2137, -1
  %2140 = add i64 %2138, 1
  %2141 = shl i64 %2138, 3
  %2142 = add i64 %2141, %2022
  %2143 = inttoptr i64 %2142 to ptr
  %2144 = load i64, ptr %2143, align 8
  %2145 = inttoptr i64 %2144 to ptr
  %2146 = load i32, ptr %2145, align 4
  %2147 = zext i32 %2146 to i64
  %2148 = icmp ne i32 %2146, 0
  %2149 = icmp sge i64 %2134, %2147
  %2150 = and i1 %2148, %2149
  %2151 = zext i1 %2150 to i64
  %2152 = sub nsw i64 %2138, %2127
  %2153 = shl nuw i64 %2151, %2152
  %2154 = or i64 %2153, %2136
  %2155 = icmp samesign ugt i64 %2137, 1
  br i1 %2155, label %2135, label %2028
2156:
  %2157 = phi i64 [ %2154, %2030 ], [ %2184, %2156 ]
  %2158 = tail call i64 @llvm.cttz.i64(i64 %2157, i1 true)
  %2159 = add nsw i64 %2158, %2127
  %2160 = shl i64 %2159, 3
  %2161 = add i64 %2160, %2022
  %2162 = inttoptr i64 %2161 to ptr
  %2163 = load i64, ptr %2162, align 8
  %2164 = inttoptr i64 %2163 to ptr
  %2165 = load i32, ptr %2164, align 4
  %2166 = zext i32 %2165 to i64
  %2167 = add nsw i64 %2166, -1
  %2168 = ashr i64 %2167, %2031
  %2169 = shl nsw i64 %2168, 3
  %2170 = add i64 %2169, %2124
  %2171 = inttoptr i64 %2170 to ptr
  %2172 = load i64, ptr %2171, align 8
  %2173 = add i64 %2172, 8
  %2174 = inttoptr i64 %2173 to ptr
  %2175 = load i64, ptr %2174, align 8
  %2176 = add nsw i64 %2175, %2172
  %2177 = and i64 %2167, %2033
  %2178 = inttoptr i64 %2172 to ptr
  %2179 = load i64, ptr %2178, align 8
  %2180 = mul nsw i64 %2179, %2177
  %2181 = add nsw i64 %2176, %2180
  %2182 = inttoptr i64 %2181 to ptr
  tail call void @llvm.prefetch.p0(ptr %2182, i32 0, i32 3, i32 1)
  %2183 = add nsw i64 %2157, -1
  %2184 = and i64 %2183, %2157
  %2185 = icmp eq i64 %2184, 0
  br i1 %2185, label %2034, label %2156
2186:
  %2187 = load i64, ptr %1, align 8
  %2188 = icmp sgt i64 %2187, 3
  %2189 = load i64, ptr %41, align 8
  %2190 = icmp slt i64 %2189, %2187
  %2191 = select i1 %2188, i1 true, i1 %2190
  %2192 = load i64, ptr %29, align 8
  %2193 = load i64, ptr %27, align 8
  %2194 = load i64, ptr %28, align 8
  %2195 = load i64, ptr %45, align 8
  %2196 = load i64, ptr %55, align 8
  %2197 = load i64, ptr %59, align 8
  %2198 = shl nuw i64 1, %2197
  br i1 %2191, label %2199, label %2824
2199:
  %2200 = shl nsw i64 %2187, 3
  %2201 = load i64, ptr %18, align 8
  %2202 = load i64, ptr %40, align 8
  %2203 = icmp slt i64 %2202, 1
  br i1 %2203, label %2763, label %2769
2204:
  %2205 = phi i64 [ %2208, %2217 ], [ %2208, %2207 ], [ %2767, %2766 ]
  %2206 = icmp sgt i64 %2209, 1
  br i1 %2206, label %2207, label %2763
2207:
  %2208 = phi i64 [ %2201, %2776 ], [ %2205, %2204 ]
  %2209 = phi i64 [ %2774, %2776 ], [ %2211, %2204 ]
  %2210 = phi i64 [ 0, %2776 ], [ %2212, %2204 ]
  %2211 = add nsw i64 %2209, -1
  %2212 = add i64 %2210, 60
  %2213 = load i64, ptr %40, align 8
  %2214 = tail call i64 @llvm.smin.i64(i64 %2213, i64 %2212)
  %2215 = sub i64 %2214, %2210
  %2216 = icmp slt i64 %2215, 1
  br i1 %2216, label %2204, label %2798
2217:
  %2218 = icmp eq i64 %2312, 0
  br i1 %2218, label %2204, label %2314
2219:
  br i1 %2783, label %2220, label %2253
2220:
  %2221 = phi i64 [ %2251, %2220 ], [ 0, %2219 ]
  %2222 = phi i64 [ %2250, %2220 ], [ 0, %2219 ]
  %2223 = shl nsw i64 %2221, 3
  %2224 = add nsw i64 %2223, %2808
  %2225 = add nsw i64 %2223, %2823
  %2226 = inttoptr i64 %2224 to ptr
  %2227 = load <4 x i64>, ptr %2226, align 8
  %2228 = add i64 %2224, 32
  %2229 = inttoptr i64 %2228 to ptr
  %2230 = load <4 x i64>, ptr %2229, align 8
  %2231 = add i64 %2224, 64
  %2232 = inttoptr i64 %2231 to ptr
  %2233 = load <4 x i64>, ptr %2232, align 8
  %2234 = inttoptr i64 %2225 to ptr
  %2235 = load <4 x i64>, ptr %2234, align 8
  %2236 = add i64 %2225, 32
  %2237 = inttoptr i64 %2236 to ptr
  %2238 = load <4 x i64>, ptr %2237, align 8
  %2239 = add i64 %2225, 64
  %2240 = inttoptr i64 %2239 to ptr
  %2241 = load <4 x i64>, ptr %2240, align 8
  %2242 = icmp ne <4 x i64> %2227, %2235
  %2243 = icmp ne <4 x i64> %2230, %2238
  %2244 = or <4 x i1> %2242, %2243
  %2245 = icmp ne <4 x i64> %2233, %2241
  %2246 = or <4 x i1> %2244, %2245
  %2247 = bitcast <4 x i1> %2246 to i4
  %2248 = icmp ne i4 %2247, 0
  %2249 = zext i1 %2248 to i64
  %2250 = or i64 %2222, %2249
  %2251 = add nuw nsw i64 %2221, 12
  %2252 = icmp slt i64 %2251, %2782
  br i1 %2252, label %2220, label %2253
2253:
  %2254 = phi i64 [ 0, %2219 ], [ %2250, %2220 ]
  %2255 = add nsw i64 %2808, %2784
  %2256 = add nsw i64 %2823, %2784
  %2257 = inttoptr i64 %2255 to ptr
  %2258 = load <4 x i64>, ptr %2257, align 8
  %2259 = add i64 %2255, %2788
  %2260 = inttoptr i64 %2259 to ptr
  %2261 = load <4 x i64>, ptr %2260, align 8
  %2262 = add i64 %2255, %2789
  %2263 = inttoptr i64 %2262 to ptr
  %2264 = load <4 x i64>, ptr %2263, align 8
  %2265 = inttoptr i64 %2256 to ptr
  %2266 = load <4 x i64>, ptr %2265, align 8
  %2267 = add i64 %2256, %2788
  %2268 = inttoptr i64 %2267 to ptr
  %2269 = load <4 x i64>, ptr %2268, align 8
  %2270 = add i64 %2256, %2789
  %2271 = inttoptr i64 %2270 to ptr
  %2272 = load <4 x i64>, ptr %2271, align 8
  %2273 = icmp ne <4 x i64> %2258, %2266
  %2274 = icmp ne <4 x i64> %2261, %2269
  %2275 = or <4 x i1> %2273, %2274
  %2276 = icmp ne <4 x i64> %2264, %2272
  %2277 = or <4 x i1> %2275, %2276
  %2278 = bitcast <4 x i1> %2277 to i4
  %2279 = icmp ne i4 %2278, 0
  %2280 = zext i1 %2279 to i64
  %2281 = or i64 %2254, %2280
  br label %2304
2282:
  br i1 %2779, label %2291, label %2283
2283:
  %2284 = inttoptr i64 %2808 to ptr
  %2285 = load <2 x i64>, ptr %2284, align 8
  %2286 = inttoptr i64 %2823 to ptr
  %2287 = load <2 x i64>, ptr %2286, align 8
  %2288 = icmp ne <2 x i64> %2285, %2287
  %2289 = bitcast <2 x i1> %2288 to i2
  %2290 = zext i2 %2289 to i64
  br label %2291
2291:
  %2292 = phi i64 [ %2290, %2283 ], [ 0, %2282 ]
  %2293 = phi i64 [ 16, %2283 ], [ 0, %2282 ]
  br i1 %2781, label %2304, label %2294
2294:
  %2295 = add i64 %2293, %2808
  %2296 = inttoptr i64 %2295 to ptr
  %2297 = load i64, ptr %2296, align 8
  %2298 = add i64 %2293, %2823
  %2299 = inttoptr i64 %2298 to ptr
  %2300 = load i64, ptr %2299, align 8
  %2301 = icmp ne i64 %2297, %2300
  %2302 = zext i1 %2301 to i64
  %2303 = or i64 %2292, %2302
  br label %2304
2304:
  %2305 = phi i64 [ %2281, %2253 ], [ %2303, %2294 ], [ %2292, %2291 ]
  %2306 = icmp ne i64 %2305, 0
  %2307 = or i1 %2821, %2306
  %2308 = zext i1 %2307 to i64
  %2309 = or i64 %2820, %2308
  %2310 = sub nsw i64 %2801, %2210
  %2311 = shl nuw i64 %2309, %2310
  %2312 = or i64 %2311, %2799
  %2313 = icmp samesign ugt i64 %2800, 1
  br i1 %2313, label %2798, label %2217
2314:
  %2315 = phi i64 [ %2320, %2766 ], [ %2312, %2217 ]
  %2316 = phi i64 [ %2767, %2766 ], [ %2208, %2217 ]
  %2317 = tail call i64 @llvm.cttz.i64(i64 %2315, i1 true)
  %2318 = add nsw i64 %2317, %2210
  %2319 = add nsw i64 %2315, -1
  %2320 = and i64 %2319, %2315
  %2321 = icmp slt i64 %2316, 0
  br i1 %2321, label %2326, label %2322
2322:
  %2323 = shl i64 %2318, 2
  %2324 = add i64 %2323, %2194
  %2325 = inttoptr i64 %2324 to ptr
  br label %2340
2326:
  %2327 = atomicrmw add ptr %9, i64 1 acq_rel, align 8
  %2328 = shl i64 %2327, %2197
  %2329 = load i64, ptr %61, align 8
  %2330 = load i64, ptr %59, align 8
  %2331 = ashr i64 %2328, %2330
  %2332 = shl nsw i64 %2331, 6
  %2333 = add nsw i64 %2332, %2329
  %2334 = shl i64 %2318, 2
  %2335 = add i64 %2334, %2194
  %2336 = inttoptr i64 %2335 to ptr
  %2337 = load i32, ptr %2336, align 4
  %2338 = zext i32 %2337 to i64
  %2339 = inttoptr i64 %2333 to ptr
  store i64 %2338, ptr %2339, align 8
  br label %2340
2340:
  %2341 = phi ptr [ %2325, %2322 ], [ %2336, %2326 ]
  %2342 = phi i64 [ %2316, %2322 ], [ %2328, %2326 ]
  %2343 = load i64, ptr %44, align 8
  %2344 = shl i64 %2318, 3
  %2345 = add i64 %2343, %2344
  %2346 = inttoptr i64 %2345 to ptr
  %2347 = load i64, ptr %2346, align 8
  %2348 = and i64 %2347, -4294967296
  %2349 = mul nsw i64 %2342, %2790
  %2350 = add nsw i64 %2349, %2196
  %2351 = load i64, ptr %51, align 8
  %2352 = add i64 %2351, %2344
  %2353 = inttoptr i64 %2352 to ptr
  %2354 = load i64, ptr %2353, align 8
  %2355 = add nsw i64 %2350, %2791
  %2356 = inttoptr i64 %2355 to ptr
  tail call void @llvm.prefetch.p0(ptr %2356, i32 0, i32 3, i32 1)
  %2357 = load i64, ptr %47, align 8
  %2358 = sub nsw i64 %2354, %2357
  %2359 = shl i64 %2358, 29
  %2360 = and i64 %2359, -4294967296
  %2361 = load i32, ptr %2341, align 4
  %2362 = zext i32 %2361 to i64
  %2363 = or disjoint i64 %2360, %2362
  %2364 = inttoptr i64 %2350 to ptr
  store i64 %2363, ptr %2364, align 8
  %2365 = mul nsw i64 %2318, %2200
  %2366 = add nsw i64 %2365, %2193
  %2367 = add nsw i64 %2350, 8
  br i1 %2792, label %2379, label %2368
2368:
  %2369 = phi i64 [ %2377, %2368 ], [ 4, %2340 ]
  %2370 = phi i64 [ %2369, %2368 ], [ 0, %2340 ]
  %2371 = shl nsw i64 %2370, 3
  %2372 = add nsw i64 %2371, %2366
  %2373 = add nsw i64 %2371, %2367
  %2374 = inttoptr i64 %2372 to ptr
  %2375 = load <4 x i64>, ptr %2374, align 8
  %2376 = inttoptr i64 %2373 to ptr
  store <4 x i64> %2375, ptr %2376, align 8
  %2377 = add nuw nsw i64 %2369, 4
  %2378 = icmp sgt i64 %2377, %2187
  br i1 %2378, label %2379, label %2368
2379:
  %2380 = phi i64 [ 0, %2340 ], [ %2369, %2368 ]
  br i1 %2794, label %2389, label %2381
2381:
  %2382 = shl nsw i64 %2380, 3
  %2383 = add nsw i64 %2382, %2366
  %2384 = add nsw i64 %2382, %2367
  %2385 = inttoptr i64 %2383 to ptr
  %2386 = load <2 x i64>, ptr %2385, align 8
  %2387 = inttoptr i64 %2384 to ptr
  store <2 x i64> %2386, ptr %2387, align 8
  %2388 = or disjoint i64 %2380, 2
  br label %2389
2389:
  %2390 = phi i64 [ %2388, %2381 ], [ %2380, %2379 ]
  br i1 %2796, label %2398, label %2391
2391:
  %2392 = shl i64 %2390, 3
  %2393 = add i64 %2392, %2366
  %2394 = inttoptr i64 %2393 to ptr
  %2395 = load i64, ptr %2394, align 8
  %2396 = add i64 %2392, %2367
  %2397 = inttoptr i64 %2396 to ptr
  store i64 %2395, ptr %2397, align 8
  br label %2398
2398:
  %2399 = add nsw i64 %2342, 4026531841
  %2400 = or i64 %2348, %2399
  %2401 = inttoptr i64 %2354 to ptr
  %2402 = load atomic i64, ptr %2401 acquire, align 8
  %2403 = icmp eq i64 %2402, 0
  br i1 %2403, label %2404, label %2407
2404:
  %2405 = cmpxchg ptr %2401, i64 0, i64 %2400 acq_rel acquire, align 8
  %2406 = extractvalue { i64, i1 } %2405, 1
  br i1 %2406, label %2751, label %2407
2407:
  %2408 = add i64 %2350, 4
  %2409 = inttoptr i64 %2408 to ptr
  %2410 = inttoptr i64 %2367 to ptr
  br label %2411
2411:
  %2412 = phi i64 [ %2750, %2742 ], [ %2354, %2407 ]
  %2413 = inttoptr i64 %2412 to ptr
  br label %2414
2414:
  %2415 = load atomic i64, ptr %2413 acquire, align 8
  %2416 = and i64 %2415, 4294967295
  %2417 = load i64, ptr %47, align 8
  %2418 = sub nsw i64 %2412, %2417
  %2419 = lshr i64 %2418, 3
  %2420 = trunc i64 %2419 to i32
  store i32 %2420, ptr %2409, align 4
  %2421 = icmp eq i64 %2415, 0
  br i1 %2421, label %2422, label %2439
2422:
  %2423 = cmpxchg ptr %2413, i64 0, i64 %2400 acq_rel acquire, align 8
  %2424 = extractvalue { i64, i1 } %2423, 1
  br i1 %2424, label %2425, label %2732
2425:
  %2426 = load i64, ptr %47, align 8
  %2427 = load i64, ptr %48, align 8
  %2428 = sub nsw i64 64, %2427
  %2429 = lshr i64 %2400, %2428
  %2430 = shl i64 %2429, 6
  %2431 = add i64 %2426, %2430
  %2432 = sub i64 %2412, %2431
  %2433 = shl i64 64, %2427
  %2434 = add nsw i64 %2433, -1
  %2435 = and i64 %2432, %2434
  %2436 = ashr i64 %2435, 6
  %2437 = load i64, ptr %62, align 8
  %2438 = tail call i64 @llvm.smax.i64(i64 %2436, i64 %2437)
  store i64 %2438, ptr %62, align 8
  br label %2751
2439:
  %2440 = xor i64 %2415, %2400
  %2441 = icmp ult i64 %2440, 4294967296
  br i1 %2441, label %2442, label %2742
2442:
  %2443 = load i64, ptr %55, align 8
  %2444 = load i64, ptr %1, align 8
  %2445 = shl i64 %2444, 3
  %2446 = add i64 %2445, 8
  %2447 = add nsw i64 %2416, -4026531841
  %2448 = mul nsw i64 %2446, %2447
  %2449 = add nsw i64 %2448, %2443
  %2450 = icmp samesign ult i64 %2416, 4026531841
  br i1 %2450, label %2451, label %2621
2451:
  %2452 = add nsw i64 %2416, -1
  %2453 = load i64, ptr %52, align 8
  %2454 = icmp sgt i64 %2416, %2453
  br i1 %2454, label %2455, label %2560
2455:
  %2456 = load i64, ptr %29, align 8
  %2457 = mul nsw i64 %2445, %2452
  %2458 = add nsw i64 %2456, %2457
  %2459 = load i64, ptr %41, align 8
  %2460 = icmp sgt i64 %2459, 3
  br i1 %2460, label %2461, label %2532
2461:
  %2462 = tail call i64 @llvm.usub.sat.i64(i64 %2459, i64 12)
  %2463 = icmp samesign ult i64 %2459, 13
  br i1 %2463, label %2497, label %2464
2464:
  %2465 = phi i64 [ %2495, %2464 ], [ 0, %2461 ]
  %2466 = phi i64 [ %2494, %2464 ], [ 0, %2461 ]
  %2467 = shl nsw i64 %2465, 3
  %2468 = add nsw i64 %2467, %2458
  %2469 = add nsw i64 %2467, %2367
  %2470 = inttoptr i64 %2468 to ptr
  %2471 = load <4 x i64>, ptr %2470, align 8
  %2472 = add i64 %2468, 32
  %2473 = inttoptr i64 %2472 to ptr
  %2474 = load <4 x i64>, ptr %2473, align 8
  %2475 = add i64 %2468, 64
  %2476 = inttoptr i64 %2475 to ptr
  %2477 = load <4 x i64>, ptr %2476, align 8
  %2478 = inttoptr i64 %2469 to ptr
  %2479 = load <4 x i64>, ptr %2478, align 8
  %2480 = add i64 %2469, 32
  %2481 = inttoptr i64 %2480 to ptr
  %2482 = load <4 x i64>, ptr %2481, align 8
  %2483 = add i64 %2469, 64
  %2484 = inttoptr i64 %2483 to ptr
  %2485 = load <4 x i64>, ptr %2484, align 8
  %2486 = icmp ne <4 x i64> %2471, %2479
  %2487 = icmp ne <4 x i64> %2474, %2482
  %2488 = or <4 x i1> %2486, %2487
  %2489 = icmp ne <4 x i64> %2477, %2485
  %2490 = or <4 x i1> %2488, %2489
  %2491 = bitcast <4 x i1> %2490 to i4
  %2492 = icmp ne i4 %2491, 0
  %2493 = zext i1 %2492 to i64
  %2494 = or i64 %2466, %2493
  %2495 = add nuw nsw i64 %2465, 12
  %2496 = icmp slt i64 %2495, %2462
  br i1 %2496, label %2464, label %2497
2497:
  %2498 = phi i64 [ 0, %2461 ], [ %2494, %2464 ]
  %2499 = shl nsw i64 %2462, 3
  %2500 = add nsw i64 %2499, %2458
  %2501 = add nsw i64 %2499, %2367
  %2502 = sub nsw i64 %2459, %2462
  %2503 = add nsw i64 %2502, -4
  %2504 = inttoptr i64 %2500 to ptr
  %2505 = load <4 x i64>, ptr %2504, align 8
  %2506 = shl i64 %2503, 2
  %2507 = and i64 %2506, -8
  %2508 = add i64 %2507, %2500
  %2509 = inttoptr i64 %2508 to ptr
  %2510 = load <4 x i64>, ptr %2509, align 8
  %2511 = shl i64 %2503, 3
  %2512 = add i64 %2511, %2500
  %2513 = inttoptr i64 %2512 to ptr
  %2514 = load <4 x i64>, ptr %2513, align 8
  %2515 = inttoptr i64 %2501 to ptr
  %2516 = load <4 x i64>, ptr %2515, align 8
  %2517 = add i64 %2507, %2501
  %2518 = inttoptr i64 %2517 to ptr
  %2519 = load <4 x i64>, ptr %2518, align 8
  %2520 = add i64 %2511, %2501
  %2521 = inttoptr i64 %2520 to ptr
  %2522 = load <4 x i64>, ptr %2521, align 8
  %2523 = icmp ne <4 x i64> %2505, %2516
  %2524 = icmp ne <4 x i64> %2510, %2519
  %2525 = or <4 x i1> %2523, %2524
  %2526 = icmp ne <4 x i64> %2514, %2522
  %2527 = or <4 x i1> %2525, %2526
  %2528 = bitcast <4 x i1> %2527 to i4
  %2529 = icmp ne i4 %2528, 0
  %2530 = zext i1 %2529 to i64
  %2531 = or i64 %2498, %2530
  br label %2557
2532:
  %2533 = and i64 %2459, 2
  %2534 = icmp eq i64 %2533, 0
  br i1 %2534, label %2542, label %2535
2535:
  %2536 = inttoptr i64 %2458 to ptr
  %2537 = load <2 x i64>, ptr %2536, align 8
  %2538 = load <2 x i64>, ptr %2410, align 8
  %2539 = icmp ne <2 x i64> %2537, %2538
  %2540 = bitcast <2 x i1> %2539 to i2
  %2541 = zext i2 %2540 to i64
  br label %2542
2542:
  %2543 = phi i64 [ %2541, %2535 ], [ 0, %2532 ]
  %2544 = phi i64 [ 16, %2535 ], [ 0, %2532 ]
  %2545 = and i64 %2459, 1
  %2546 = icmp eq i64 %2545, 0
  br i1 %2546, label %2557, label %2547
2547:
  %2548 = add i64 %2544, %2458
  %2549 = inttoptr i64 %2548 to ptr
  %2550 = load i64, ptr %2549, align 8
  %2551 = add i64 %2544, %2367
  %2552 = inttoptr i64 %2551 to ptr
  %2553 = load i64, ptr %2552, align 8
  %2554 = icmp ne i64 %2550, %2553
  %2555 = zext i1 %2554 to i64
  %2556 = or i64 %2543, %2555
  br label %2557
2557:
  %2558 = phi i64 [ %2531, %2497 ], [ %2556, %2547 ], [ %2543, %2542 ]
  %2559 = icmp eq i64 %2558, 0
  br i1 %2559, label %2766, label %2742
2560:
  %2561 = load i64, ptr %57, align 8
  %2562 = add nsw i64 %2561, 1
  store i64 %2562, ptr %57, align 8
  %2563 = load i64, ptr %56, align 8
  %2564 = load i64, ptr %41, align 8
  %2565 = inttoptr i64 %2563 to ptr
  %2566 = load i64, ptr %2565, align 8
  %2567 = ashr i64 %2452, %2566
  %2568 = shl nsw i64 %2567, 3
  %2569 = add i64 %2563, 16
  %2570 = add i64 %2569, %2568
  %2571 = inttoptr i64 %2570 to ptr
  %2572 = load i64, ptr %2571, align 8
  %2573 = add i64 %2572, 8
  %2574 = inttoptr i64 %2573 to ptr
  %2575 = load i64, ptr %2574, align 8
  %2576 = add nsw i64 %2575, %2572
  %2577 = shl nsw i64 -1, %2566
  %2578 = xor i64 %2577, -1
  %2579 = and i64 %2452, %2578
  %2580 = inttoptr i64 %2572 to ptr
  %2581 = load i64, ptr %2580, align 8
  %2582 = mul nsw i64 %2581, %2579
  %2583 = add nsw i64 %2576, %2582
  %2584 = icmp slt i64 %2564, 1
  br i1 %2584, label %2766, label %2585
2585:
  %2586 = add i64 %2572, 16
  br label %2587
2587:
  %2588 = phi i64 [ 0, %2585 ], [ %2617, %2587 ]
  %2589 = phi i64 [ 0, %2585 ], [ %2590, %2587 ]
  %2590 = add nuw nsw i64 %2589, 1
  %2591 = shl i64 %2589, 3
  %2592 = add i64 %2586, %2591
  %2593 = inttoptr i64 %2592 to ptr
  %2594 = load i64, ptr %2593, align 8
  %2595 = and i64 %2594, 15
  %2596 = lshr i64 %2594, 4
  %2597 = lshr i64 %2594, 7
  %2598 = and i64 %2597, 33554431
  %2599 = add nsw i64 %2583, %2598
  %2600 = inttoptr i64 %2599 to ptr
  %2601 = load i64, ptr %2600, align 1
  %2602 = and i64 %2596, 7
  %2603 = ashr i64 %2601, %2602
  %2604 = shl nsw i64 -1, %2595
  %2605 = xor i64 %2604, -1
  %2606 = and i64 %2603, %2605
  %2607 = ashr i64 %2594, 32
  %2608 = add nsw i64 %2606, %2607
  %2609 = shl nsw i64 %2608, 3
  %2610 = add i64 %2609, %2572
  %2611 = inttoptr i64 %2610 to ptr
  %2612 = load i64, ptr %2611, align 8
  %2613 = add i64 %2591, %2367
  %2614 = inttoptr i64 %2613 to ptr
  %2615 = load i64, ptr %2614, align 8
  %2616 = xor i64 %2615, %2612
  %2617 = or i64 %2616, %2588
  %2618 = icmp eq i64 %2590, %2564
  br i1 %2618, label %2619, label %2587
2619:
  %2620 = icmp eq i64 %2617, 0
  br i1 %2620, label %2766, label %2742
2621:
  %2622 = add nsw i64 %2449, 8
  %2623 = load i64, ptr %41, align 8
  %2624 = icmp sgt i64 %2623, 3
  br i1 %2624, label %2625, label %2696
2625:
  %2626 = tail call i64 @llvm.usub.sat.i64(i64 %2623, i64 12)
  %2627 = icmp samesign ult i64 %2623, 13
  br i1 %2627, label %2661, label %2628
2628:
  %2629 = phi i64 [ %2659, %2628 ], [ 0, %2625 ]
  %2630 = phi i64 [ %2658, %2628 ], [ 0, %2625 ]
  %2631 = shl nsw i64 %2629, 3
  %2632 = add nsw i64 %2631, %2622
  %2633 = add nsw i64 %2631, %2367
  %2634 = inttoptr i64 %2632 to ptr
  %2635 = load <4 x i64>, ptr %2634, align 8
  %2636 = add i64 %2632, 32
  %2637 = inttoptr i64 %2636 to ptr
  %2638 = load <4 x i64>, ptr %2637, align 8
  %2639 = add i64 %2632, 64
  %2640 = inttoptr i64 %2639 to ptr
  %2641 = load <4 x i64>, ptr %2640, align 8
  %2642 = inttoptr i64 %2633 to ptr
  %2643 = load <4 x i64>, ptr %2642, align 8
  %2644 = add i64 %2633, 32
  %2645 = inttoptr i64 %2644 to ptr
  %2646 = load <4 x i64>, ptr %2645, align 8
  %2647 = add i64 %2633, 64
  %2648 = inttoptr i64 %2647 to ptr
  %2649 = load <4 x i64>, ptr %2648, align 8
  %2650 = icmp ne <4 x i64> %2635, %2643
  %2651 = icmp ne <4 x i64> %2638, %2646
  %2652 = or <4 x i1> %2650, %2651
  %2653 = icmp ne <4 x i64> %2641, %2649
  %2654 = or <4 x i1> %2652, %2653
  %2655 = bitcast <4 x i1> %2654 to i4
  %2656 = icmp ne i4 %2655, 0
  %2657 = zext i1 %2656 to i64
  %2658 = or i64 %2630, %2657
  %2659 = add nuw nsw i64 %2629, 12
  %2660 = icmp slt i64 %2659, %2626
  br i1 %2660, label %2628, label %2661
2661:
  %2662 = phi i64 [ 0, %2625 ], [ %2658, %2628 ]
  %2663 = shl nsw i64 %2626, 3
  %2664 = add nsw i64 %2663, %2622
  %2665 = add nsw i64 %2663, %2367
  %2666 = sub nsw i64 %2623, %2626
  %2667 = add nsw i64 %2666, -4
  %2668 = inttoptr i64 %2664 to ptr
  %2669 = load <4 x i64>, ptr %2668, align 8
  %2670 = shl i64 %2667, 2
  %2671 = and i64 %2670, -8
  %2672 = add i64 %2671, %2664
  %2673 = inttoptr i64 %2672 to ptr
  %2674 = load <4 x i64>, ptr %2673, align 8
  %2675 = shl i64 %2667, 3
  %2676 = add i64 %2675, %2664
  %2677 = inttoptr i64 %2676 to ptr
  %2678 = load <4 x i64>, ptr %2677, align 8
  %2679 = inttoptr i64 %2665 to ptr
  %2680 = load <4 x i64>, ptr %2679, align 8
  %2681 = add i64 %2671, %2665
  %2682 = inttoptr i64 %2681 to ptr
  %2683 = load <4 x i64>, ptr %2682, align 8
  %2684 = add i64 %2675, %2665
  %2685 = inttoptr i64 %2684 to ptr
  %2686 = load <4 x i64>, ptr %2685, align 8
  %2687 = icmp ne <4 x i64> %2669, %2680
  %2688 = icmp ne <4 x i64> %2674, %2683
  %2689 = or <4 x i1> %2687, %2688
  %2690 = icmp ne <4 x i64> %2678, %2686
  %2691 = or <4 x i1> %2689, %2690
  %2692 = bitcast <4 x i1> %2691 to i4
  %2693 = icmp ne i4 %2692, 0
  %2694 = zext i1 %2693 to i64
  %2695 = or i64 %2662, %2694
  br label %2721
2696:
  %2697 = and i64 %2623, 2
  %2698 = icmp eq i64 %2697, 0
  br i1 %2698, label %2706, label %2699
2699:
  %2700 = inttoptr i64 %2622 to ptr
  %2701 = load <2 x i64>, ptr %2700, align 8
  %2702 = load <2 x i64>, ptr %2410, align 8
  %2703 = icmp ne <2 x i64> %2701, %2702
  %2704 = bitcast <2 x i1> %2703 to i2
  %2705 = zext i2 %2704 to i64
  br label %2706
2706:
  %2707 = phi i64 [ %2705, %2699 ], [ 0, %2696 ]
  %2708 = phi i64 [ 16, %2699 ], [ 0, %2696 ]
  %2709 = and i64 %2623, 1
  %2710 = icmp eq i64 %2709, 0
  br i1 %2710, label %2721, label %2711
2711:
  %2712 = add i64 %2708, %2622
  %2713 = inttoptr i64 %2712 to ptr
  %2714 = load i64, ptr %2713, align 8
  %2715 = add i64 %2708, %2367
  %2716 = inttoptr i64 %2715 to ptr
  %2717 = load i64, ptr %2716, align 8
  %2718 = icmp ne i64 %2714, %2717
  %2719 = zext i1 %2718 to i64
  %2720 = or i64 %2707, %2719
  br label %2721
2721:
  %2722 = phi i64 [ %2695, %2661 ], [ %2720, %2711 ], [ %2707, %2706 ]
  %2723 = icmp eq i64 %2722, 0
  br i1 %2723, label %2724, label %2742
2724:
  %2725 = inttoptr i64 %2449 to ptr
  %2726 = load i32, ptr %2725, align 4
  %2727 = load i32, ptr %2364, align 4
  %2728 = icmp ugt i32 %2726, %2727
  br i1 %2728, label %2729, label %2766
2729:
  %2730 = cmpxchg ptr %2413, i64 %2415, i64 %2400 acq_rel acquire, align 8
  %2731 = extractvalue { i64, i1 } %2730, 1
  br i1 %2731, label %2733, label %2732
2732:
  br label %2414
2733:
  store i32 -1, ptr %2725, align 4
  %2734 = load i64, ptr %61, align 8
  %2735 = load i64, ptr %59, align 8
  %2736 = lshr i64 %2447, %2735
  %2737 = shl nuw nsw i64 %2736, 6
  %2738 = add i64 %2734, 16
  %2739 = add i64 %2738, %2737
  %2740 = inttoptr i64 %2739 to ptr
  %2741 = atomicrmw add ptr %2740, i64 1 acq_rel, align 8
  br label %2751
2742:
  %2743 = load i64, ptr %47, align 8
  %2744 = add nsw i64 %2412, 8
  %2745 = sub i64 %2744, %2743
  %2746 = load i64, ptr %48, align 8
  %2747 = shl i64 64, %2746
  %2748 = add nsw i64 %2747, -1
  %2749 = and i64 %2748, %2745
  %2750 = add nsw i64 %2749, %2743
  br label %2411
2751:
  %2752 = add nsw i64 %2342, 1
  %2753 = and i64 %2752, %2797
  %2754 = icmp eq i64 %2753, 0
  br i1 %2754, label %2755, label %2766
2755:
  %2756 = load i64, ptr %61, align 8
  %2757 = load i64, ptr %59, align 8
  %2758 = ashr i64 %2342, %2757
  %2759 = shl nsw i64 %2758, 6
  %2760 = add i64 %2756, 8
  %2761 = add i64 %2760, %2759
  %2762 = inttoptr i64 %2761 to ptr
  store i64 %2198, ptr %2762, align 8
  br label %2766
2763:
  %2764 = phi i64 [ %2201, %2769 ], [ %2201, %2199 ], [ %2205, %2204 ]
  %2765 = icmp sgt i64 %2764, -1
  br i1 %2765, label %4311, label %4322
2766:
  %2767 = phi i64 [ -1, %2755 ], [ %2752, %2751 ], [ %2342, %2557 ], [ %2342, %2560 ], [ %2342, %2619 ], [ %2342, %2724 ]
  %2768 = icmp eq i64 %2320, 0
  br i1 %2768, label %2204, label %2314
2769:
  %2770 = urem i64 %2202, 60
  %2771 = icmp ne i64 %2770, 0
  %2772 = udiv i64 %2202, 60
  %2773 = zext i1 %2771 to i64
  %2774 = add nuw nsw i64 %2772, %2773
  %2775 = icmp eq i64 %2774, 0
  br i1 %2775, label %2763, label %2776
2776:
  %2777 = icmp sgt i64 %2189, 3
  %2778 = and i64 %2189, 2
  %2779 = icmp eq i64 %2778, 0
  %2780 = and i64 %2189, 1
  %2781 = icmp eq i64 %2780, 0
  %2782 = tail call i64 @llvm.usub.sat.i64(i64 %2189, i64 12)
  %2783 = icmp sgt i64 %2782, 0
  %2784 = shl nsw i64 %2782, 3
  %2785 = sub nsw i64 %2189, %2782
  %2786 = add nsw i64 %2785, -4
  %2787 = shl i64 %2786, 2
  %2788 = and i64 %2787, -8
  %2789 = shl i64 %2786, 3
  %2790 = add nsw i64 %2200, 8
  %2791 = shl nsw i64 %2790, 4
  %2792 = icmp slt i64 %2187, 4
  %2793 = and i64 %2187, 2
  %2794 = icmp eq i64 %2793, 0
  %2795 = and i64 %2187, 1
  %2796 = icmp eq i64 %2795, 0
  %2797 = add nsw i64 %2198, -1
  br label %2207
2798:
  %2799 = phi i64 [ %2312, %2304 ], [ 0, %2207 ]
  %2800 = phi i64 [ %2802, %2304 ], [ %2215, %2207 ]
  %2801 = phi i64 [ %2803, %2304 ], [ %2210, %2207 ]
  %2802 = add nsw i64 %2800, -1
  %2803 = add i64 %2801, 1
  %2804 = shl i64 %2801, 3
  %2805 = add i64 %2804, %2195
  %2806 = inttoptr i64 %2805 to ptr
  %2807 = load i64, ptr %2806, align 8
  %2808 = and i64 %2807, -2
  %2809 = shl i64 %2801, 2
  %2810 = add i64 %2809, %2194
  %2811 = inttoptr i64 %2810 to ptr
  %2812 = load i32, ptr %2811, align 4
  %2813 = shl i64 %2807, 3
  %2814 = and i64 %2813, 8
  %2815 = sub nsw i64 %2808, %2814
  %2816 = inttoptr i64 %2815 to ptr
  %2817 = load i32, ptr %2816, align 4
  %2818 = icmp ult i32 %2812, %2817
  %2819 = and i64 %2807, 1
  %2820 = select i1 %2818, i64 %2819, i64 0
  %2821 = icmp eq i64 %2808, %2192
  %2822 = mul nsw i64 %2801, %2200
  %2823 = add nsw i64 %2822, %2193
  br i1 %2777, label %2219, label %2282
2824:
  %2825 = load i64, ptr %18, align 8
  %2826 = load i64, ptr %40, align 8
  %2827 = icmp slt i64 %2826, 1
  switch i64 %2187, label %3806 [
    i64 1, label %2828
    i64 2, label %3315
  ]
2828:
  br i1 %2827, label %3263, label %3269
2829:
  %2830 = phi i64 [ %2833, %2842 ], [ %2833, %2832 ], [ %3267, %3266 ]
  %2831 = icmp sgt i64 %2834, 1
  br i1 %2831, label %2832, label %3263
2832:
  %2833 = phi i64 [ %2825, %3276 ], [ %2830, %2829 ]
  %2834 = phi i64 [ %3274, %3276 ], [ %2836, %2829 ]
  %2835 = phi i64 [ 0, %3276 ], [ %2837, %2829 ]
  %2836 = add nsw i64 %2834, -1
  %2837 = add i64 %2835, 60
  %2838 = load i64, ptr %40, align 8
  %2839 = tail call i64 @llvm.smin.i64(i64 %2838, i64 %2837)
  %2840 = sub i64 %2839, %2835
  %2841 = icmp slt i64 %2840, 1
  br i1 %2841, label %2829, label %3278
2842:
  %2843 = icmp eq i64 %3313, 0
  br i1 %2843, label %2829, label %2844
2844:
  %2845 = phi i64 [ %2850, %3266 ], [ %3313, %2842 ]
  %2846 = phi i64 [ %3267, %3266 ], [ %2833, %2842 ]
  %2847 = tail call i64 @llvm.cttz.i64(i64 %2845, i1 true)
  %2848 = add nsw i64 %2847, %2835
  %2849 = add nsw i64 %2845, -1
  %2850 = and i64 %2849, %2845
  %2851 = icmp slt i64 %2846, 0
  br i1 %2851, label %2856, label %2852
2852:
  %2853 = shl i64 %2848, 2
  %2854 = add i64 %2853, %2194
  %2855 = inttoptr i64 %2854 to ptr
  br label %2870
2856:
  %2857 = atomicrmw add ptr %9, i64 1 acq_rel, align 8
  %2858 = shl i64 %2857, %2197
  %2859 = load i64, ptr %61, align 8
  %2860 = load i64, ptr %59, align 8
  %2861 = ashr i64 %2858, %2860
  %2862 = shl nsw i64 %2861, 6
  %2863 = add nsw i64 %2862, %2859
  %2864 = shl i64 %2848, 2
  %2865 = add i64 %2864, %2194
  %2866 = inttoptr i64 %2865 to ptr
  %2867 = load i32, ptr %2866, align 4
  %2868 = zext i32 %2867 to i64
  %2869 = inttoptr i64 %2863 to ptr
  store i64 %2868, ptr %2869, align 8
  br label %2870
2870:
  %2871 = phi ptr [ %2855, %2852 ], [ %2866, %2856 ]
  %2872 = phi i64 [ %2846, %2852 ], [ %2858, %2856 ]
  %2873 = load i64, ptr %44, align 8
  %2874 = shl i64 %2848, 3
  %2875 = add i64 %2873, %2874
  %2876 = inttoptr i64 %2875 to ptr
  %2877 = load i64, ptr %2876, align 8
  %2878 = and i64 %2877, -4294967296
  %2879 = shl nsw i64 %2872, 4
  %2880 = add nsw i64 %2879, %2196
  %2881 = load i64, ptr %51, align 8
  %2882 = add i64 %2881, %2874
  %2883 = inttoptr i64 %2882 to ptr
  %2884 = load i64, ptr %2883, align 8
  %2885 = add nsw i64 %2880, 256
  %2886 = inttoptr i64 %2885 to ptr
  tail call void @llvm.prefetch.p0(ptr %2886, i32 0, i32 3, i32 1)
  %2887 = load i64, ptr %47, align 8
  %2888 = sub nsw i64 %2884, %2887
  %2889 = shl i64 %2888, 29
  %2890 = and i64 %2889, -4294967296
  %2891 = load i32, ptr %2871, align 4
  %2892 = zext i32 %2891 to i64
  %2893 = or disjoint i64 %2890, %2892
  %2894 = inttoptr i64 %2880 to ptr
  store i64 %2893, ptr %2894, align 8
  %2895 = add nsw i64 %2874, %2193
  %2896 = add nsw i64 %2880, 8
  %2897 = inttoptr i64 %2895 to ptr
  %2898 = load i64, ptr %2897, align 8
  %2899 = inttoptr i64 %2896 to ptr
  store i64 %2898, ptr %2899, align 8
  %2900 = add nsw i64 %2872, 4026531841
  %2901 = or i64 %2878, %2900
  %2902 = inttoptr i64 %2884 to ptr
  %2903 = load atomic i64, ptr %2902 acquire, align 8
  %2904 = icmp eq i64 %2903, 0
  br i1 %2904, label %2905, label %2908
2905:
  %2906 = cmpxchg ptr %2902, i64 0, i64 %2901 acq_rel acquire, align 8
  %2907 = extractvalue { i64, i1 } %2906, 1
  br i1 %2907, label %3251, label %2908
2908:
  %2909 = add i64 %2880, 4
  %2910 = inttoptr i64 %2909 to ptr
  br label %2911
2911:
  %2912 = phi i64 [ %3250, %3242 ], [ %2884, %2908 ]
  %2913 = inttoptr i64 %2912 to ptr
  br label %2914
2914:
  %2915 = load atomic i64, ptr %2913 acquire, align 8
  %2916 = and i64 %2915, 4294967295
  %2917 = load i64, ptr %47, align 8
  %2918 = sub nsw i64 %2912, %2917
  %2919 = lshr i64 %2918, 3
  %2920 = trunc i64 %2919 to i32
  store i32 %2920, ptr %2910, align 4
  %2921 = icmp eq i64 %2915, 0
  br i1 %2921, label %2922, label %2939
2922:
  %2923 = cmpxchg ptr %2913, i64 0, i64 %2901 acq_rel acquire, align 8
  %2924 = extractvalue { i64, i1 } %2923, 1
  br i1 %2924, label %2925, label %3232
2925:
  %2926 = load i64, ptr %47, align 8
  %2927 = load i64, ptr %48, align 8
  %2928 = sub nsw i64 64, %2927
  %2929 = lshr i64 %2901, %2928
  %2930 = shl i64 %2929, 6
  %2931 = add i64 %2926, %2930
  %2932 = sub i64 %2912, %2931
  %2933 = shl i64 64, %2927
  %2934 = add nsw i64 %2933, -1
  %2935 = and i64 %2932, %2934
  %2936 = ashr i64 %2935, 6
  %2937 = load i64, ptr %62, align 8
  %2938 = tail call i64 @llvm.smax.i64(i64 %2936, i64 %2937)
  store i64 %2938, ptr %62, align 8
  br label %3251
2939:
  %2940 = xor i64 %2915, %2901
  %2941 = icmp ult i64 %2940, 4294967296
  br i1 %2941, label %2942, label %3242
2942:
  %2943 = load i64, ptr %55, align 8
  %2944 = load i64, ptr %1, align 8
  %2945 = shl i64 %2944, 3
  %2946 = add i64 %2945, 8
  %2947 = add nsw i64 %2916, -4026531841
  %2948 = mul nsw i64 %2946, %2947
  %2949 = add nsw i64 %2948, %2943
  %2950 = icmp samesign ult i64 %2916, 4026531841
  br i1 %2950, label %2951, label %3121
2951:
  %2952 = add nsw i64 %2916, -1
  %2953 = load i64, ptr %52, align 8
  %2954 = icmp sgt i64 %2916, %2953
  br i1 %2954, label %2955, label %3060
2955:
  %2956 = load i64, ptr %29, align 8
  %2957 = mul nsw i64 %2945, %2952
  %2958 = add nsw i64 %2956, %2957
  %2959 = load i64, ptr %41, align 8
  %2960 = icmp sgt i64 %2959, 3
  br i1 %2960, label %2961, label %3032
2961:
  %2962 = tail call i64 @llvm.usub.sat.i64(i64 %2959, i64 12)
  %2963 = icmp samesign ult i64 %2959, 13
  br i1 %2963, label %2997, label %2964
2964:
  %2965 = phi i64 [ %2995, %2964 ], [ 0, %2961 ]
  %2966 = phi i64 [ %2994, %2964 ], [ 0, %2961 ]
  %2967 = shl nsw i64 %2965, 3
  %2968 = add nsw i64 %2967, %2958
  %2969 = add nsw i64 %2967, %2896
  %2970 = inttoptr i64 %2968 to ptr
  %2971 = load <4 x i64>, ptr %2970, align 8
  %2972 = add i64 %2968, 32
  %2973 = inttoptr i64 %2972 to ptr
  %2974 = load <4 x i64>, ptr %2973, align 8
  %2975 = add i64 %2968, 64
  %2976 = inttoptr i64 %2975 to ptr
  %2977 = load <4 x i64>, ptr %2976, align 8
  %2978 = inttoptr i64 %2969 to ptr
  %2979 = load <4 x i64>, ptr %2978, align 8
  %2980 = add i64 %2969, 32
  %2981 = inttoptr i64 %2980 to ptr
  %2982 = load <4 x i64>, ptr %2981, align 8
  %2983 = add i64 %2969, 64
  %2984 = inttoptr i64 %2983 to ptr
  %2985 = load <4 x i64>, ptr %2984, align 8
  %2986 = icmp ne <4 x i64> %2971, %2979
  %2987 = icmp ne <4 x i64> %2974, %2982
  %2988 = or <4 x i1> %2986, %2987
  %2989 = icmp ne <4 x i64> %2977, %2985
  %2990 = or <4 x i1> %2988, %2989
  %2991 = bitcast <4 x i1> %2990 to i4
  %2992 = icmp ne i4 %2991, 0
  %2993 = zext i1 %2992 to i64
  %2994 = or i64 %2966, %2993
  %2995 = add nuw nsw i64 %2965, 12
  %2996 = icmp slt i64 %2995, %2962
  br i1 %2996, label %2964, label %2997
2997:
  %2998 = phi i64 [ 0, %2961 ], [ %2994, %2964 ]
  %2999 = shl nsw i64 %2962, 3
  %3000 = add nsw i64 %2999, %2958
  %3001 = add nsw i64 %2999, %2896
  %3002 = sub nsw i64 %2959, %2962
  %3003 = add nsw i64 %3002, -4
  %3004 = inttoptr i64 %3000 to ptr
  %3005 = load <4 x i64>, ptr %3004, align 8
  %3006 = shl i64 %3003, 2
  %3007 = and i64 %3006, -8
  %3008 = add i64 %3007, %3000
  %3009 = inttoptr i64 %3008 to ptr
  %3010 = load <4 x i64>, ptr %3009, align 8
  %3011 = shl i64 %3003, 3
  %3012 = add i64 %3011, %3000
  %3013 = inttoptr i64 %3012 to ptr
  %3014 = load <4 x i64>, ptr %3013, align 8
  %3015 = inttoptr i64 %3001 to ptr
  %3016 = load <4 x i64>, ptr %3015, align 8
  %3017 = add i64 %3007, %3001
  %3018 = inttoptr i64 %3017 to ptr
  %3019 = load <4 x i64>, ptr %3018, align 8
  %3020 = add i64 %3011, %3001
  %3021 = inttoptr i64 %3020 to ptr
  %3022 = load <4 x i64>, ptr %3021, align 8
  %3023 = icmp ne <4 x i64> %3005, %3016
  %3024 = icmp ne <4 x i64> %3010, %3019
  %3025 = or <4 x i1> %3023, %3024
  %3026 = icmp ne <4 x i64> %3014, %3022
  %3027 = or <4 x i1> %3025, %3026
  %3028 = bitcast <4 x i1> %3027 to i4
  %3029 = icmp ne i4 %3028, 0
  %3030 = zext i1 %3029 to i64
  %3031 = or i64 %2998, %3030
  br label %3057
3032:
  %3033 = and i64 %2959, 2
  %3034 = icmp eq i64 %3033, 0
  br i1 %3034, label %3042, label %3035
3035:
  %3036 = inttoptr i64 %2958 to ptr
  %3037 = load <2 x i64>, ptr %3036, align 8
  %3038 = load <2 x i64>, ptr %2899, align 8
  %3039 = icmp ne <2 x i64> %3037, %3038
  %3040 = bitcast <2 x i1> %3039 to i2
  %3041 = zext i2 %3040 to i64
  br label %3042
3042:
  %3043 = phi i64 [ %3041, %3035 ], [ 0, %3032 ]
  %3044 = phi i64 [ 16, %3035 ], [ 0, %3032 ]
  %3045 = and i64 %2959, 1
  %3046 = icmp eq i64 %3045, 0
  br i1 %3046, label %3057, label %3047
3047:
  %3048 = add i64 %3044, %2958
  %3049 = inttoptr i64 %3048 to ptr
  %3050 = load i64, ptr %3049, align 8
  %3051 = add i64 %3044, %2896
  %3052 = inttoptr i64 %3051 to ptr
  %3053 = load i64, ptr %3052, align 8
  %3054 = icmp ne i64 %3050, %3053
  %3055 = zext i1 %3054 to i64
  %3056 = or i64 %3043, %3055
  br label %3057
3057:
  %3058 = phi i64 [ %3031, %2997 ], [ %3056, %3047 ], [ %3043, %3042 ]
  %3059 = icmp eq i64 %3058, 0
  br i1 %3059, label %3266, label %3242
3060:
  %3061 = load i64, ptr %57, align 8
  %3062 = add nsw i64 %3061, 1
  store i64 %3062, ptr %57, align 8
  %3063 = load i64, ptr %56, align 8
  %3064 = load i64, ptr %41, align 8
  %3065 = inttoptr i64 %3063 to ptr
  %3066 = load i64, ptr %3065, align 8
  %3067 = ashr i64 %2952, %3066
  %3068 = shl nsw i64 %3067, 3
  %3069 = add i64 %3063, 16
  %3070 = add i64 %3069, %3068
  %3071 = inttoptr i64 %3070 to ptr
  %3072 = load i64, ptr %3071, align 8
  %3073 = add i64 %3072, 8
  %3074 = inttoptr i64 %3073 to ptr
  %3075 = load i64, ptr %3074, align 8
  %3076 = add nsw i64 %3075, %3072
  %3077 = shl nsw i64 -1, %3066
  %3078 = xor i64 %3077, -1
  %3079 = and i64 %2952, %3078
  %3080 = inttoptr i64 %3072 to ptr
  %3081 = load i64, ptr %3080, align 8
  %3082 = mul nsw i64 %3081, %3079
  %3083 = add nsw i64 %3076, %3082
  %3084 = icmp slt i64 %3064, 1
  br i1 %3084, label %3266, label %3085
3085:
  %3086 = add i64 %3072, 16
  br label %3087
3087:
  %3088 = phi i64 [ 0, %3085 ], [ %3117, %3087 ]
  %3089 = phi i64 [ 0, %3085 ], [ %3090, %3087 ]
  %3090 = add nuw nsw i64 %3089, 1
  %3091 = shl i64 %3089, 3
  %3092 = add i64 %3086, %3091
  %3093 = inttoptr i64 %3092 to ptr
  %3094 = load i64, ptr %3093, align 8
  %3095 = and i64 %3094, 15
  %3096 = lshr i64 %3094, 4
  %3097 = lshr i64 %3094, 7
  %3098 = and i64 %3097, 33554431
  %3099 = add nsw i64 %3083, %3098
  %3100 = inttoptr i64 %3099 to ptr
  %3101 = load i64, ptr %3100, align 1
  %3102 = and i64 %3096, 7
  %3103 = ashr i64 %3101, %3102
  %3104 = shl nsw i64 -1, %3095
  %3105 = xor i64 %3104, -1
  %3106 = and i64 %3103, %3105
  %3107 = ashr i64 %3094, 32
  %3108 = add nsw i64 %3106, %3107
  %3109 = shl nsw i64 %3108, 3
  %3110 = add i64 %3109, %3072
  %3111 = inttoptr i64 %3110 to ptr
  %3112 = load i64, ptr %3111, align 8
  %3113 = add i64 %3091, %2896
  %3114 = inttoptr i64 %3113 to ptr
  %3115 = load i64, ptr %3114, align 8
  %3116 = xor i64 %3115, %3112
  %3117 = or i64 %3116, %3088
  %3118 = icmp eq i64 %3090, %3064
  br i1 %3118, label %3119, label %3087
3119:
  %3120 = icmp eq i64 %3117, 0
  br i1 %3120, label %3266, label %3242
3121:
  %3122 = add nsw i64 %2949, 8
  %3123 = load i64, ptr %41, align 8
  %3124 = icmp sgt i64 %3123, 3
  br i1 %3124, label %3125, label %3196
3125:
  %3126 = tail call i64 @llvm.usub.sat.i64(i64 %3123, i64 12)
  %3127 = icmp samesign ult i64 %3123, 13
  br i1 %3127, label %3161, label %3128
3128:
  %3129 = phi i64 [ %3159, %3128 ], [ 0, %3125 ]
  %3130 = phi i64 [ %3158, %3128 ], [ 0, %3125 ]
  %3131 = shl nsw i64 %3129, 3
  %3132 = add nsw i64 %3131, %3122
  %3133 = add nsw i64 %3131, %2896
  %3134 = inttoptr i64 %3132 to ptr
  %3135 = load <4 x i64>, ptr %3134, align 8
  %3136 = add i64 %3132, 32
  %3137 = inttoptr i64 %3136 to ptr
  %3138 = load <4 x i64>, ptr %3137, align 8
  %3139 = add i64 %3132, 64
  %3140 = inttoptr i64 %3139 to ptr
  %3141 = load <4 x i64>, ptr %3140, align 8
  %3142 = inttoptr i64 %3133 to ptr
  %3143 = load <4 x i64>, ptr %3142, align 8
  %3144 = add i64 %3133, 32
  %3145 = inttoptr i64 %3144 to ptr
  %3146 = load <4 x i64>, ptr %3145, align 8
  %3147 = add i64 %3133, 64
  %3148 = inttoptr i64 %3147 to ptr
  %3149 = load <4 x i64>, ptr %3148, align 8
  %3150 = icmp ne <4 x i64> %3135, %3143
  %3151 = icmp ne <4 x i64> %3138, %3146
  %3152 = or <4 x i1> %3150, %3151
  %3153 = icmp ne <4 x i64> %3141, %3149
  %3154 = or <4 x i1> %3152, %3153
  %3155 = bitcast <4 x i1> %3154 to i4
  %3156 = icmp ne i4 %3155, 0
  %3157 = zext i1 %3156 to i64
  %3158 = or i64 %3130, %3157
  %3159 = add nuw nsw i64 %3129, 12
  %3160 = icmp slt i64 %3159, %3126
  br i1 %3160, label %3128, label %3161
3161:
  %3162 = phi i64 [ 0, %3125 ], [ %3158, %3128 ]
  %3163 = shl nsw i64 %3126, 3
  %3164 = add nsw i64 %3163, %3122
  %3165 = add nsw i64 %3163, %2896
  %3166 = sub nsw i64 %3123, %3126
  %3167 = add nsw i64 %3166, -4
  %3168 = inttoptr i64 %3164 to ptr
  %3169 = load <4 x i64>, ptr %3168, align 8
  %3170 = shl i64 %3167, 2
  %3171 = and i64 %3170, -8
  %3172 = add i64 %3171, %3164
  %3173 = inttoptr i64 %3172 to ptr
  %3174 = load <4 x i64>, ptr %3173, align 8
  %3175 = shl i64 %3167, 3
  %3176 = add i64 %3175, %3164
  %3177 = inttoptr i64 %3176 to ptr
  %3178 = load <4 x i64>, ptr %3177, align 8
  %3179 = inttoptr i64 %3165 to ptr
  %3180 = load <4 x i64>, ptr %3179, align 8
  %3181 = add i64 %3171, %3165
  %3182 = inttoptr i64 %3181 to ptr
  %3183 = load <4 x i64>, ptr %3182, align 8
  %3184 = add i64 %3175, %3165
  %3185 = inttoptr i64 %3184 to ptr
  %3186 = load <4 x i64>, ptr %3185, align 8
  %3187 = icmp ne <4 x i64> %3169, %3180
  %3188 = icmp ne <4 x i64> %3174, %3183
  %3189 = or <4 x i1> %3187, %3188
  %3190 = icmp ne <4 x i64> %3178, %3186
  %3191 = or <4 x i1> %3189, %3190
  %3192 = bitcast <4 x i1> %3191 to i4
  %3193 = icmp ne i4 %3192, 0
  %3194 = zext i1 %3193 to i64
  %3195 = or i64 %3162, %3194
  br label %3221
3196:
  %3197 = and i64 %3123, 2
  %3198 = icmp eq i64 %3197, 0
  br i1 %3198, label %3206, label %3199
3199:
  %3200 = inttoptr i64 %3122 to ptr
  %3201 = load <2 x i64>, ptr %3200, align 8
  %3202 = load <2 x i64>, ptr %2899, align 8
  %3203 = icmp ne <2 x i64> %3201, %3202
  %3204 = bitcast <2 x i1> %3203 to i2
  %3205 = zext i2 %3204 to i64
  br label %3206
3206:
  %3207 = phi i64 [ %3205, %3199 ], [ 0, %3196 ]
  %3208 = phi i64 [ 16, %3199 ], [ 0, %3196 ]
  %3209 = and i64 %3123, 1
  %3210 = icmp eq i64 %3209, 0
  br i1 %3210, label %3221, label %3211
3211:
  %3212 = add i64 %3208, %3122
  %3213 = inttoptr i64 %3212 to ptr
  %3214 = load i64, ptr %3213, align 8
  %3215 = add i64 %3208, %2896
  %3216 = inttoptr i64 %3215 to ptr
  %3217 = load i64, ptr %3216, align 8
  %3218 = icmp ne i64 %3214, %3217
  %3219 = zext i1 %3218 to i64
  %3220 = or i64 %3207, %3219
  br label %3221
3221:
  %3222 = phi i64 [ %3195, %3161 ], [ %3220, %3211 ], [ %3207, %3206 ]
  %3223 = icmp eq i64 %3222, 0
  br i1 %3223, label %3224, label %3242
3224:
  %3225 = inttoptr i64 %2949 to ptr
  %3226 = load i32, ptr %3225, align 4
  %3227 = load i32, ptr %2894, align 4
  %3228 = icmp ugt i32 %3226, %3227
  br i1 %3228, label %3229, label %3266
3229:
  %3230 = cmpxchg ptr %2913, i64 %2915, i64 %2901 acq_rel acquire, align 8
  %3231 = extractvalue { i64, i1 } %3230, 1
  br i1 %3231, label %3233, label %3232
3232:
  br label %2914
3233:
  store i32 -1, ptr %3225, align 4
  %3234 = load i64, ptr %61, align 8
  %3235 = load i64, ptr %59, align 8
  %3236 = lshr i64 %2947, %3235
  %3237 = shl nuw nsw i64 %3236, 6
  %3238 = add i64 %3234, 16
  %3239 = add i64 %3238, %3237
  %3240 = inttoptr i64 %3239 to ptr
  %3241 = atomicrmw add ptr %3240, i64 1 acq_rel, align 8
  br label %3251
3242:
  %3243 = load i64, ptr %47, align 8
  %3244 = add nsw i64 %2912, 8
  %3245 = sub i64 %3244, %3243
  %3246 = load i64, ptr %48, align 8
  %3247 = shl i64 64, %3246
  %3248 = add nsw i64 %3247, -1
  %3249 = and i64 %3248, %3245
  %3250 = add nsw i64 %3249, %3243
  br label %2911
3251:
  %3252 = add nsw i64 %2872, 1
  %3253 = and i64 %3252, %3277
  %3254 = icmp eq i64 %3253, 0
  br i1 %3254, label %3255, label %3266
3255:
  %3256 = load i64, ptr %61, align 8
  %3257 = load i64, ptr %59, align 8
  %3258 = ashr i64 %2872, %3257
  %3259 = shl nsw i64 %3258, 6
  %3260 = add i64 %3256, 8
  %3261 = add i64 %3260, %3259
  %3262 = inttoptr i64 %3261 to ptr
  store i64 %2198, ptr %3262, align 8
  br label %3266
3263:
  %3264 = phi i64 [ %2825, %3269 ], [ %2825, %2828 ], [ %2830, %2829 ]
  %3265 = icmp sgt i64 %3264, -1
  br i1 %3265, label %4311, label %4322
3266:
  %3267 = phi i64 [ -1, %3255 ], [ %3252, %3251 ], [ %2872, %3057 ], [ %2872, %3060 ], [ %2872, %3119 ], [ %2872, %3224 ]
  %3268 = icmp eq i64 %2850, 0
  br i1 %3268, label %2829, label %2844
3269:
  %3270 = urem i64 %2826, 60
  %3271 = icmp ne i64 %3270, 0
  %3272 = udiv i64 %2826, 60
  %3273 = zext i1 %3271 to i64
  %3274 = add nuw nsw i64 %3272, %3273
  %3275 = icmp eq i64 %3274, 0
  br i1 %3275, label %3263, label %3276
3276:
  %3277 = add nsw i64 %2198, -1
  br label %2832
3278:
  %3279 = phi i64 [ %3313, %3278 ], [ 0, %2832 ]
  %3280 = phi i64 [ %3282, %3278 ], [ %2840, %2832 ]
  %3281 = phi i64 [ %3283, %3278 ], [ %2835, %2832 ]
  %3282 = add nsw i64 %3280, -1
  %3283 = add i64 %3281, 1
  %3284 = shl i64 %3281, 3
  %3285 = add i64 %3284, %2195
  %3286 = inttoptr i64 %3285 to ptr
  %3287 = load i64, ptr %3286, align 8
  %3288 = and i64 %3287, -2
  %3289 = shl i64 %3281, 2
  %3290 = add i64 %3289, %2194
  %3291 = inttoptr i64 %3290 to ptr
  %3292 = load i32, ptr %3291, align 4
  %3293 = shl i64 %3287, 3
  %3294 = and i64 %3293, 8
  %3295 = sub nsw i64 %3288, %3294
  %3296 = inttoptr i64 %3295 to ptr
  %3297 = load i32, ptr %3296, align 4
  %3298 = icmp ult i32 %3292, %3297
  %3299 = and i64 %3287, 1
  %3300 = select i1 %3298, i64 %3299, i64 0
  %3301 = icmp eq i64 %3288, %2192
  %3302 = add nsw i64 %3284, %2193
  %3303 = inttoptr i64 %3288 to ptr
  %3304 = load i64, ptr %3303, align 8
  %3305 = inttoptr i64 %3302 to ptr
  %3306 = load i64, ptr %3305, align 8
  %3307 = icmp ne i64 %3304, %3306
  %3308 = or i1 %3301, %3307
  %3309 = zext i1 %3308 to i64
  %3310 = or i64 %3300, %3309
  %3311 = sub nsw i64 %3281, %2835
  %3312 = shl nuw i64 %3310, %3311
  %3313 = or i64 %3312, %3279
  %3314 = icmp samesign ugt i64 %3280, 1
  br i1 %3314, label %3278, label %2842
3315:
  br i1 %2827, label %3751, label %3757
3316:
  %3317 = phi i64 [ %3320, %3329 ], [ %3320, %3319 ], [ %3755, %3754 ]
  %3318 = icmp sgt i64 %3321, 1
  br i1 %3318, label %3319, label %3751
3319:
  %3320 = phi i64 [ %2825, %3764 ], [ %3317, %3316 ]
  %3321 = phi i64 [ %3762, %3764 ], [ %3323, %3316 ]
  %3322 = phi i64 [ 0, %3764 ], [ %3324, %3316 ]
  %3323 = add nsw i64 %3321, -1
  %3324 = add i64 %3322, 60
  %3325 = load i64, ptr %40, align 8
  %3326 = tail call i64 @llvm.smin.i64(i64 %3325, i64 %3324)
  %3327 = sub i64 %3326, %3322
  %3328 = icmp slt i64 %3327, 1
  br i1 %3328, label %3316, label %3766
3329:
  %3330 = icmp eq i64 %3804, 0
  br i1 %3330, label %3316, label %3331
3331:
  %3332 = phi i64 [ %3337, %3754 ], [ %3804, %3329 ]
  %3333 = phi i64 [ %3755, %3754 ], [ %3320, %3329 ]
  %3334 = tail call i64 @llvm.cttz.i64(i64 %3332, i1 true)
  %3335 = add nsw i64 %3334, %3322
  %3336 = add nsw i64 %3332, -1
  %3337 = and i64 %3336, %3332
  %3338 = icmp slt i64 %3333, 0
  br i1 %3338, label %3343, label %3339
3339:
  %3340 = shl i64 %3335, 2
  %3341 = add i64 %3340, %2194
  %3342 = inttoptr i64 %3341 to ptr
  br label %3357
3343:
  %3344 = atomicrmw add ptr %9, i64 1 acq_rel, align 8
  %3345 = shl i64 %3344, %2197
  %3346 = load i64, ptr %61, align 8
  %3347 = load i64, ptr %59, align 8
  %3348 = ashr i64 %3345, %3347
  %3349 = shl nsw i64 %3348, 6
  %3350 = add nsw i64 %3349, %3346
  %3351 = shl i64 %3335, 2
  %3352 = add i64 %3351, %2194
  %3353 = inttoptr i64 %3352 to ptr
  %3354 = load i32, ptr %3353, align 4
  %3355 = zext i32 %3354 to i64
  %3356 = inttoptr i64 %3350 to ptr
  store i64 %3355, ptr %3356, align 8
  br label %3357
3357:
  %3358 = phi ptr [ %3342, %3339 ], [ %3353, %3343 ]
  %3359 = phi i64 [ %3333, %3339 ], [ %3345, %3343 ]
  %3360 = load i64, ptr %44, align 8
  %3361 = shl i64 %3335, 3
  %3362 = add i64 %3360, %3361
  %3363 = inttoptr i64 %3362 to ptr
  %3364 = load i64, ptr %3363, align 8
  %3365 = and i64 %3364, -4294967296
  %3366 = mul nsw i64 %3359, 24
  %3367 = add nsw i64 %3366, %2196
  %3368 = load i64, ptr %51, align 8
  %3369 = add i64 %3368, %3361
  %3370 = inttoptr i64 %3369 to ptr
  %3371 = load i64, ptr %3370, align 8
  %3372 = add nsw i64 %3367, 384
  %3373 = inttoptr i64 %3372 to ptr
  tail call void @llvm.prefetch.p0(ptr %3373, i32 0, i32 3, i32 1)
  %3374 = load i64, ptr %47, align 8
  %3375 = sub nsw i64 %3371, %3374
  %3376 = shl i64 %3375, 29
  %3377 = and i64 %3376, -4294967296
  %3378 = load i32, ptr %3358, align 4
  %3379 = zext i32 %3378 to i64
  %3380 = or disjoint i64 %3377, %3379
  %3381 = inttoptr i64 %3367 to ptr
  store i64 %3380, ptr %3381, align 8
  %3382 = shl nsw i64 %3335, 4
  %3383 = add nsw i64 %3382, %2193
  %3384 = add nsw i64 %3367, 8
  %3385 = inttoptr i64 %3383 to ptr
  %3386 = load <2 x i64>, ptr %3385, align 8
  %3387 = inttoptr i64 %3384 to ptr
  store <2 x i64> %3386, ptr %3387, align 8
  %3388 = add nsw i64 %3359, 4026531841
  %3389 = or i64 %3365, %3388
  %3390 = inttoptr i64 %3371 to ptr
  %3391 = load atomic i64, ptr %3390 acquire, align 8
  %3392 = icmp eq i64 %3391, 0
  br i1 %3392, label %3393, label %3396
3393:
  %3394 = cmpxchg ptr %3390, i64 0, i64 %3389 acq_rel acquire, align 8
  %3395 = extractvalue { i64, i1 } %3394, 1
  br i1 %3395, label %3739, label %3396
3396:
  %3397 = add i64 %3367, 4
  %3398 = inttoptr i64 %3397 to ptr
  br label %3399
3399:
  %3400 = phi i64 [ %3738, %3730 ], [ %3371, %3396 ]
  %3401 = inttoptr i64 %3400 to ptr
  br label %3402
3402:
  %3403 = load atomic i64, ptr %3401 acquire, align 8
  %3404 = and i64 %3403, 4294967295
  %3405 = load i64, ptr %47, align 8
  %3406 = sub nsw i64 %3400, %3405
  %3407 = lshr i64 %3406, 3
  %3408 = trunc i64 %3407 to i32
  store i32 %3408, ptr %3398, align 4
  %3409 = icmp eq i64 %3403, 0
  br i1 %3409, label %3410, label %3427
3410:
  %3411 = cmpxchg ptr %3401, i64 0, i64 %3389 acq_rel acquire, align 8
  %3412 = extractvalue { i64, i1 } %3411, 1
  br i1 %3412, label %3413, label %3720
3413:
  %3414 = load i64, ptr %47, align 8
  %3415 = load i64, ptr %48, align 8
  %3416 = sub nsw i64 64, %3415
  %3417 = lshr i64 %3389, %3416
  %3418 = shl i64 %3417, 6
  %3419 = add i64 %3414, %3418
  %3420 = sub i64 %3400, %3419
  %3421 = shl i64 64, %3415
  %3422 = add nsw i64 %3421, -1
  %3423 = and i64 %3420, %3422
  %3424 = ashr i64 %3423, 6
  %3425 = load i64, ptr %62, align 8
  %3426 = tail call i64 @llvm.smax.i64(i64 %3424, i64 %3425)
  store i64 %3426, ptr %62, align 8
  br label %3739
3427:
  %3428 = xor i64 %3403, %3389
  %3429 = icmp ult i64 %3428, 4294967296
  br i1 %3429, label %3430, label %3730
3430:
  %3431 = load i64, ptr %55, align 8
  %3432 = load i64, ptr %1, align 8
  %3433 = shl i64 %3432, 3
  %3434 = add i64 %3433, 8
  %3435 = add nsw i64 %3404, -4026531841
  %3436 = mul nsw i64 %3434, %3435
  %3437 = add nsw i64 %3436, %3431
  %3438 = icmp samesign ult i64 %3404, 4026531841
  br i1 %3438, label %3439, label %3609
3439:
  %3440 = add nsw i64 %3404, -1
  %3441 = load i64, ptr %52, align 8
  %3442 = icmp sgt i64 %3404, %3441
  br i1 %3442, label %3443, label %3548
3443:
  %3444 = load i64, ptr %29, align 8
  %3445 = mul nsw i64 %3433, %3440
  %3446 = add nsw i64 %3444, %3445
  %3447 = load i64, ptr %41, align 8
  %3448 = icmp sgt i64 %3447, 3
  br i1 %3448, label %3449, label %3520
3449:
  %3450 = tail call i64 @llvm.usub.sat.i64(i64 %3447, i64 12)
  %3451 = icmp samesign ult i64 %3447, 13
  br i1 %3451, label %3485, label %3452
3452:
  %3453 = phi i64 [ %3482, %3452 ], [ 0, %3449 ]
  %3454 = phi i64 [ %3483, %3452 ], [ 0, %3449 ]
  %3455 = shl nsw i64 %3454, 3
  %3456 = add nsw i64 %3455, %3446
  %3457 = add nsw i64 %3455, %3384
  %3458 = inttoptr i64 %3456 to ptr
  %3459 = load <4 x i64>, ptr %3458, align 8
  %3460 = add i64 %3456, 32
  %3461 = inttoptr i64 %3460 to ptr
  %3462 = load <4 x i64>, ptr %3461, align 8
  %3463 = add i64 %3456, 64
  %3464 = inttoptr i64 %3463 to ptr
  %3465 = load <4 x i64>, ptr %3464, align 8
  %3466 = inttoptr i64 %3457 to ptr
  %3467 = load <4 x i64>, ptr %3466, align 8
  %3468 = add i64 %3457, 32
  %3469 = inttoptr i64 %3468 to ptr
  %3470 = load <4 x i64>, ptr %3469, align 8
  %3471 = add i64 %3457, 64
  %3472 = inttoptr i64 %3471 to ptr
  %3473 = load <4 x i64>, ptr %3472, align 8
  %3474 = icmp ne <4 x i64> %3459, %3467
  %3475 = icmp ne <4 x i64> %3462, %3470
  %3476 = or <4 x i1> %3474, %3475
  %3477 = icmp ne <4 x i64> %3465, %3473
  %3478 = or <4 x i1> %3476, %3477
  %3479 = bitcast <4 x i1> %3478 to i4
  %3480 = icmp ne i4 %3479, 0
  %3481 = zext i1 %3480 to i64
  %3482 = or i64 %3453, %3481
  %3483 = add nuw nsw i64 %3454, 12
  %3484 = icmp slt i64 %3483, %3450
  br i1 %3484, label %3452, label %3485
3485:
  %3486 = phi i64 [ 0, %3449 ], [ %3482, %3452 ]
  %3487 = shl nsw i64 %3450, 3
  %3488 = add nsw i64 %3487, %3446
  %3489 = add nsw i64 %3487, %3384
  %3490 = sub nsw i64 %3447, %3450
  %3491 = add nsw i64 %3490, -4
  %3492 = inttoptr i64 %3488 to ptr
  %3493 = load <4 x i64>, ptr %3492, align 8
  %3494 = shl i64 %3491, 2
  %3495 = and i64 %3494, -8
  %3496 = add i64 %3495, %3488
  %3497 = inttoptr i64 %3496 to ptr
  %3498 = load <4 x i64>, ptr %3497, align 8
  %3499 = shl i64 %3491, 3
  %3500 = add i64 %3499, %3488
  %3501 = inttoptr i64 %3500 to ptr
  %3502 = load <4 x i64>, ptr %3501, align 8
  %3503 = inttoptr i64 %3489 to ptr
  %3504 = load <4 x i64>, ptr %3503, align 8
  %3505 = add i64 %3495, %3489
  %3506 = inttoptr i64 %3505 to ptr
  %3507 = load <4 x i64>, ptr %3506, align 8
  %3508 = add i64 %3499, %3489
  %3509 = inttoptr i64 %3508 to ptr
  %3510 = load <4 x i64>, ptr %3509, align 8
  %3511 = icmp ne <4 x i64> %3493, %3504
  %3512 = icmp ne <4 x i64> %3498, %3507
  %3513 = or <4 x i1> %3511, %3512
  %3514 = icmp ne <4 x i64> %3502, %3510
  %3515 = or <4 x i1> %3513, %3514
  %3516 = bitcast <4 x i1> %3515 to i4
  %3517 = icmp ne i4 %3516, 0
  %3518 = zext i1 %3517 to i64
  %3519 = or i64 %3486, %3518
  br label %3545
3520:
  %3521 = and i64 %3447, 2
  %3522 = icmp eq i64 %3521, 0
  br i1 %3522, label %3530, label %3523
3523:
  %3524 = inttoptr i64 %3446 to ptr
  %3525 = load <2 x i64>, ptr %3524, align 8
  %3526 = load <2 x i64>, ptr %3387, align 8
  %3527 = icmp ne <2 x i64> %3525, %3526
  %3528 = bitcast <2 x i1> %3527 to i2
  %3529 = zext i2 %3528 to i64
  br label %3530
3530:
  %3531 = phi i64 [ %3529, %3523 ], [ 0, %3520 ]
  %3532 = phi i64 [ 16, %3523 ], [ 0, %3520 ]
  %3533 = and i64 %3447, 1
  %3534 = icmp eq i64 %3533, 0
  br i1 %3534, label %3545, label %3535
3535:
  %3536 = add i64 %3532, %3446
  %3537 = inttoptr i64 %3536 to ptr
  %3538 = load i64, ptr %3537, align 8
  %3539 = add i64 %3532, %3384
  %3540 = inttoptr i64 %3539 to ptr
  %3541 = load i64, ptr %3540, align 8
  %3542 = icmp ne i64 %3538, %3541
  %3543 = zext i1 %3542 to i64
  %3544 = or i64 %3531, %3543
  br label %3545
3545:
  %3546 = phi i64 [ %3519, %3485 ], [ %3544, %3535 ], [ %3531, %3530 ]
  %3547 = icmp eq i64 %3546, 0
  br i1 %3547, label %3754, label %3730
3548:
  %3549 = load i64, ptr %57, align 8
  %3550 = add nsw i64 %3549, 1
  store i64 %3550, ptr %57, align 8
  %3551 = load i64, ptr %56, align 8
  %3552 = load i64, ptr %41, align 8
  %3553 = inttoptr i64 %3551 to ptr
  %3554 = load i64, ptr %3553, align 8
  %3555 = ashr i64 %3440, %3554
  %3556 = shl nsw i64 %3555, 3
  %3557 = add i64 %3551, 16
  %3558 = add i64 %3557, %3556
  %3559 = inttoptr i64 %3558 to ptr
  %3560 = load i64, ptr %3559, align 8
  %3561 = add i64 %3560, 8
  %3562 = inttoptr i64 %3561 to ptr
  %3563 = load i64, ptr %3562, align 8
  %3564 = add nsw i64 %3563, %3560
  %3565 = shl nsw i64 -1, %3554
  %3566 = xor i64 %3565, -1
  %3567 = and i64 %3440, %3566
  %3568 = inttoptr i64 %3560 to ptr
  %3569 = load i64, ptr %3568, align 8
  %3570 = mul nsw i64 %3569, %3567
  %3571 = add nsw i64 %3564, %3570
  %3572 = icmp slt i64 %3552, 1
  br i1 %3572, label %3754, label %3573
3573:
  %3574 = add i64 %3560, 16
  br label %3575
3575:
  %3576 = phi i64 [ 0, %3573 ], [ %3605, %3575 ]
  %3577 = phi i64 [ 0, %3573 ], [ %3578, %3575 ]
  %3578 = add nuw nsw i64 %3577, 1
  %3579 = shl i64 %3577, 3
  %3580 = add i64 %3574, %3579
  %3581 = inttoptr i64 %3580 to ptr
  %3582 = load i64, ptr %3581, align 8
  %3583 = and i64 %3582, 15
  %3584 = lshr i64 %3582, 4
  %3585 = lshr i64 %3582, 7
  %3586 = and i64 %3585, 33554431
  %3587 = add nsw i64 %3571, %3586
  %3588 = inttoptr i64 %3587 to ptr
  %3589 = load i64, ptr %3588, align 1
  %3590 = and i64 %3584, 7
  %3591 = ashr i64 %3589, %3590
  %3592 = shl nsw i64 -1, %3583
  %3593 = xor i64 %3592, -1
  %3594 = and i64 %3591, %3593
  %3595 = ashr i64 %3582, 32
  %3596 = add nsw i64 %3594, %3595
  %3597 = shl nsw i64 %3596, 3
  %3598 = add i64 %3597, %3560
  %3599 = inttoptr i64 %3598 to ptr
  %3600 = load i64, ptr %3599, align 8
  %3601 = add i64 %3579, %3384
  %3602 = inttoptr i64 %3601 to ptr
  %3603 = load i64, ptr %3602, align 8
  %3604 = xor i64 %3603, %3600
  %3605 = or i64 %3604, %3576
  %3606 = icmp eq i64 %3578, %3552
  br i1 %3606, label %3607, label %3575
3607:
  %3608 = icmp eq i64 %3605, 0
  br i1 %3608, label %3754, label %3730
3609:
  %3610 = add nsw i64 %3437, 8
  %3611 = load i64, ptr %41, align 8
  %3612 = icmp sgt i64 %3611, 3
  br i1 %3612, label %3613, label %3684
3613:
  %3614 = tail call i64 @llvm.usub.sat.i64(i64 %3611, i64 12)
  %3615 = icmp samesign ult i64 %3611, 13
  br i1 %3615, label %3649, label %3616
3616:
  %3617 = phi i64 [ %3646, %3616 ], [ 0, %3613 ]
  %3618 = phi i64 [ %3647, %3616 ], [ 0, %3613 ]
  %3619 = shl nsw i64 %3618, 3
  %3620 = add nsw i64 %3619, %3610
  %3621 = add nsw i64 %3619, %3384
  %3622 = inttoptr i64 %3620 to ptr
  %3623 = load <4 x i64>, ptr %3622, align 8
  %3624 = add i64 %3620, 32
  %3625 = inttoptr i64 %3624 to ptr
  %3626 = load <4 x i64>, ptr %3625, align 8
  %3627 = add i64 %3620, 64
  %3628 = inttoptr i64 %3627 to ptr
  %3629 = load <4 x i64>, ptr %3628, align 8
  %3630 = inttoptr i64 %3621 to ptr
  %3631 = load <4 x i64>, ptr %3630, align 8
  %3632 = add i64 %3621, 32
  %3633 = inttoptr i64 %3632 to ptr
  %3634 = load <4 x i64>, ptr %3633, align 8
  %3635 = add i64 %3621, 64
  %3636 = inttoptr i64 %3635 to ptr
  %3637 = load <4 x i64>, ptr %3636, align 8
  %3638 = icmp ne <4 x i64> %3623, %3631
  %3639 = icmp ne <4 x i64> %3626, %3634
  %3640 = or <4 x i1> %3638, %3639
  %3641 = icmp ne <4 x i64> %3629, %3637
  %3642 = or <4 x i1> %3640, %3641
  %3643 = bitcast <4 x i1> %3642 to i4
  %3644 = icmp ne i4 %3643, 0
  %3645 = zext i1 %3644 to i64
  %3646 = or i64 %3617, %3645
  %3647 = add nuw nsw i64 %3618, 12
  %3648 = icmp slt i64 %3647, %3614
  br i1 %3648, label %3616, label %3649
3649:
  %3650 = phi i64 [ 0, %3613 ], [ %3646, %3616 ]
  %3651 = shl nsw i64 %3614, 3
  %3652 = add nsw i64 %3651, %3610
  %3653 = add nsw i64 %3651, %3384
  %3654 = sub nsw i64 %3611, %3614
  %3655 = add nsw i64 %3654, -4
  %3656 = inttoptr i64 %3652 to ptr
  %3657 = load <4 x i64>, ptr %3656, align 8
  %3658 = shl i64 %3655, 2
  %3659 = and i64 %3658, -8
  %3660 = add i64 %3659, %3652
  %3661 = inttoptr i64 %3660 to ptr
  %3662 = load <4 x i64>, ptr %3661, align 8
  %3663 = shl i64 %3655, 3
  %3664 = add i64 %3663, %3652
  %3665 = inttoptr i64 %3664 to ptr
  %3666 = load <4 x i64>, ptr %3665, align 8
  %3667 = inttoptr i64 %3653 to ptr
  %3668 = load <4 x i64>, ptr %3667, align 8
  %3669 = add i64 %3659, %3653
  %3670 = inttoptr i64 %3669 to ptr
  %3671 = load <4 x i64>, ptr %3670, align 8
  %3672 = add i64 %3663, %3653
  %3673 = inttoptr i64 %3672 to ptr
  %3674 = load <4 x i64>, ptr %3673, align 8
  %3675 = icmp ne <4 x i64> %3657, %3668
  %3676 = icmp ne <4 x i64> %3662, %3671
  %3677 = or <4 x i1> %3675, %3676
  %3678 = icmp ne <4 x i64> %3666, %3674
  %3679 = or <4 x i1> %3677, %3678
  %3680 = bitcast <4 x i1> %3679 to i4
  %3681 = icmp ne i4 %3680, 0
  %3682 = zext i1 %3681 to i64
  %3683 = or i64 %3650, %3682
  br label %3709
3684:
  %3685 = and i64 %3611, 2
  %3686 = icmp eq i64 %3685, 0
  br i1 %3686, label %3694, label %3687
3687:
  %3688 = inttoptr i64 %3610 to ptr
  %3689 = load <2 x i64>, ptr %3688, align 8
  %3690 = load <2 x i64>, ptr %3387, align 8
  %3691 = icmp ne <2 x i64> %3689, %3690
  %3692 = bitcast <2 x i1> %3691 to i2
  %3693 = zext i2 %3692 to i64
  br label %3694
3694:
  %3695 = phi i64 [ 16, %3687 ], [ 0, %3684 ]
  %3696 = phi i64 [ %3693, %3687 ], [ 0, %3684 ]
  %3697 = and i64 %3611, 1
  %3698 = icmp eq i64 %3697, 0
  br i1 %3698, label %3709, label %3699
3699:
  %3700 = add i64 %3695, %3610
  %3701 = inttoptr i64 %3700 to ptr
  %3702 = load i64, ptr %3701, align 8
  %3703 = add i64 %3695, %3384
  %3704 = inttoptr i64 %3703 to ptr
  %3705 = load i64, ptr %3704, align 8
  %3706 = icmp ne i64 %3702, %3705
  %3707 = zext i1 %3706 to i64
  %3708 = or i64 %3696, %3707
  br label %3709
3709:
  %3710 = phi i64 [ %3683, %3649 ], [ %3708, %3699 ], [ %3696, %3694 ]
  %3711 = icmp eq i64 %3710, 0
  br i1 %3711, label %3712, label %3730
3712:
  %3713 = inttoptr i64 %3437 to ptr
  %3714 = load i32, ptr %3713, align 4
  %3715 = load i32, ptr %3381, align 4
  %3716 = icmp ugt i32 %3714, %3715
  br i1 %3716, label %3717, label %3754
3717:
  %3718 = cmpxchg ptr %3401, i64 %3403, i64 %3389 acq_rel acquire, align 8
  %3719 = extractvalue { i64, i1 } %3718, 1
  br i1 %3719, label %3721, label %3720
3720:
  br label %3402
3721:
  store i32 -1, ptr %3713, align 4
  %3722 = load i64, ptr %61, align 8
  %3723 = load i64, ptr %59, align 8
  %3724 = lshr i64 %3435, %3723
  %3725 = shl nuw nsw i64 %3724, 6
  %3726 = add i64 %3722, 16
  %3727 = add i64 %3726, %3725
  %3728 = inttoptr i64 %3727 to ptr
  %3729 = atomicrmw add ptr %3728, i64 1 acq_rel, align 8
  br label %3739
3730:
  %3731 = load i64, ptr %47, align 8
  %3732 = add nsw i64 %3400, 8
  %3733 = sub i64 %3732, %3731
  %3734 = load i64, ptr %48, align 8
  %3735 = shl i64 64, %3734
  %3736 = add nsw i64 %3735, -1
  %3737 = and i64 %3736, %3733
  %3738 = add nsw i64 %3737, %3731
  br label %3399
3739:
  %3740 = add nsw i64 %3359, 1
  %3741 = and i64 %3740, %3765
  %3742 = icmp eq i64 %3741, 0
  br i1 %3742, label %3743, label %3754
3743:
  %3744 = load i64, ptr %61, align 8
  %3745 = load i64, ptr %59, align 8
  %3746 = ashr i64 %3359, %3745
  %3747 = shl nsw i64 %3746, 6
  %3748 = add i64 %3744, 8
  %3749 = add i64 %3748, %3747
  %3750 = inttoptr i64 %3749 to ptr
  store i64 %2198, ptr %3750, align 8
  br label %3754
3751:
  %3752 = phi i64 [ %2825, %3757 ], [ %2825, %3315 ], [ %3317, %3316 ]
  %3753 = icmp sgt i64 %3752, -1
  br i1 %3753, label %4311, label %4322
3754:
  %3755 = phi i64 [ -1, %3743 ], [ %3740, %3739 ], [ %3359, %3545 ], [ %3359, %3548 ], [ %3359, %3607 ], [ %3359, %3712 ]
  %3756 = icmp eq i64 %3337, 0
  br i1 %3756, label %3316, label %3331
3757:
  %3758 = urem i64 %2826, 60
  %3759 = icmp ne i64 %3758, 0
  %3760 = udiv i64 %2826, 60
  %3761 = zext i1 %3759 to i64
  %3762 = add nuw nsw i64 %3760, %3761
  %3763 = icmp eq i64 %3762, 0
  br i1 %3763, label %3751, label %3764
3764:
  %3765 = add nsw i64 %2198, -1
  br label %3319
3766:
  %3767 = phi i64 [ %3804, %3766 ], [ 0, %3319 ]
  %3768 = phi i64 [ %3770, %3766 ], [ %3327, %3319 ]
  %3769 = phi i64 [ %3771, %3766 ], [ %3322, %3319 ]
  %3770 = add nsw i64 %3768, -1
  %3771 = add i64 %3769, 1
  %3772 = shl i64 %3769, 3
  %3773 = add i64 %3772, %2195
  %3774 = inttoptr i64 %3773 to ptr
  %3775 = load i64, ptr %3774, align 8
  %3776 = and i64 %3775, -2
  %3777 = shl i64 %3769, 2
  %3778 = add i64 %3777, %2194
  %3779 = inttoptr i64 %3778 to ptr
  %3780 = load i32, ptr %3779, align 4
  %3781 = shl i64 %3775, 3
  %3782 = and i64 %3781, 8
  %3783 = sub nsw i64 %3776, %3782
  %3784 = inttoptr i64 %3783 to ptr
  %3785 = load i32, ptr %3784, align 4
  %3786 = icmp ult i32 %3780, %3785
  %3787 = and i64 %3775, 1
  %3788 = select i1 %3786, i64 %3787, i64 0
  %3789 = icmp eq i64 %3776, %2192
  %3790 = shl nsw i64 %3769, 4
  %3791 = add nsw i64 %3790, %2193
  %3792 = inttoptr i64 %3776 to ptr
  %3793 = load <2 x i64>, ptr %3792, align 8
  %3794 = inttoptr i64 %3791 to ptr
  %3795 = load <2 x i64>, ptr %3794, align 8
  %3796 = icmp ne <2 x i64> %3793, %3795
  %3797 = bitcast <2 x i1> %3796 to i2
  %3798 = icmp ne i2 %3797, 0
  %3799 = or i1 %3789, %3798
  %3800 = zext i1 %3799 to i64
  %3801 = or i64 %3788, %3800
  %3802 = sub nsw i64 %3769, %3322
  %3803 = shl nuw i64 %3801, %3802
  %3804 = or i64 %3803, %3767
  %3805 = icmp samesign ugt i64 %3768, 1
  br i1 %3805, label %3766, label %3329
3806:
  br i1 %2827, label %4247, label %4253
3807:
  %3808 = phi i64 [ %3811, %3820 ], [ %3811, %3810 ], [ %4251, %4250 ]
  %3809 = icmp sgt i64 %3812, 1
  br i1 %3809, label %3810, label %4247
3810:
  %3811 = phi i64 [ %2825, %4260 ], [ %3808, %3807 ]
  %3812 = phi i64 [ %4258, %4260 ], [ %3814, %3807 ]
  %3813 = phi i64 [ 0, %4260 ], [ %3815, %3807 ]
  %3814 = add nsw i64 %3812, -1
  %3815 = add i64 %3813, 60
  %3816 = load i64, ptr %40, align 8
  %3817 = tail call i64 @llvm.smin.i64(i64 %3816, i64 %3815)
  %3818 = sub i64 %3817, %3813
  %3819 = icmp slt i64 %3818, 1
  br i1 %3819, label %3807, label %4262
3820:
  %3821 = icmp eq i64 %4309, 0
  br i1 %3821, label %3807, label %3822
3822:
  %3823 = phi i64 [ %4251, %4250 ], [ %3811, %3820 ]
  %3824 = phi i64 [ %3828, %4250 ], [ %4309, %3820 ]
  %3825 = tail call i64 @llvm.cttz.i64(i64 %3824, i1 true)
  %3826 = add nsw i64 %3825, %3813
  %3827 = add nsw i64 %3824, -1
  %3828 = and i64 %3827, %3824
  %3829 = icmp slt i64 %3823, 0
  br i1 %3829, label %3834, label %3830
3830:
  %3831 = shl i64 %3826, 2
  %3832 = add i64 %3831, %2194
  %3833 = inttoptr i64 %3832 to ptr
  br label %3848
3834:
  %3835 = atomicrmw add ptr %9, i64 1 acq_rel, align 8
  %3836 = shl i64 %3835, %2197
  %3837 = load i64, ptr %61, align 8
  %3838 = load i64, ptr %59, align 8
  %3839 = ashr i64 %3836, %3838
  %3840 = shl nsw i64 %3839, 6
  %3841 = add nsw i64 %3840, %3837
  %3842 = shl i64 %3826, 2
  %3843 = add i64 %3842, %2194
  %3844 = inttoptr i64 %3843 to ptr
  %3845 = load i32, ptr %3844, align 4
  %3846 = zext i32 %3845 to i64
  %3847 = inttoptr i64 %3841 to ptr
  store i64 %3846, ptr %3847, align 8
  br label %3848
3848:
  %3849 = phi ptr [ %3833, %3830 ], [ %3844, %3834 ]
  %3850 = phi i64 [ %3823, %3830 ], [ %3836, %3834 ]
  %3851 = load i64, ptr %44, align 8
  %3852 = shl i64 %3826, 3
  %3853 = add i64 %3851, %3852
  %3854 = inttoptr i64 %3853 to ptr
  %3855 = load i64, ptr %3854, align 8
  %3856 = and i64 %3855, -4294967296
  %3857 = shl nsw i64 %3850, 5
  %3858 = add nsw i64 %3857, %2196
  %3859 = load i64, ptr %51, align 8
  %3860 = add i64 %3859, %3852
  %3861 = inttoptr i64 %3860 to ptr
  %3862 = load i64, ptr %3861, align 8
  %3863 = add nsw i64 %3858, 512
  %3864 = inttoptr i64 %3863 to ptr
  tail call void @llvm.prefetch.p0(ptr %3864, i32 0, i32 3, i32 1)
  %3865 = load i64, ptr %47, align 8
  %3866 = sub nsw i64 %3862, %3865
  %3867 = shl i64 %3866, 29
  %3868 = and i64 %3867, -4294967296
  %3869 = load i32, ptr %3849, align 4
  %3870 = zext i32 %3869 to i64
  %3871 = or disjoint i64 %3868, %3870
  %3872 = inttoptr i64 %3858 to ptr
  store i64 %3871, ptr %3872, align 8
  %3873 = mul nsw i64 %3826, 24
  %3874 = add nsw i64 %3873, %2193
  %3875 = add nsw i64 %3858, 8
  %3876 = inttoptr i64 %3874 to ptr
  %3877 = load <2 x i64>, ptr %3876, align 8
  %3878 = inttoptr i64 %3875 to ptr
  store <2 x i64> %3877, ptr %3878, align 8
  %3879 = add i64 %3874, 16
  %3880 = inttoptr i64 %3879 to ptr
  %3881 = load i64, ptr %3880, align 8
  %3882 = add i64 %3858, 24
  %3883 = inttoptr i64 %3882 to ptr
  store i64 %3881, ptr %3883, align 8
  %3884 = add nsw i64 %3850, 4026531841
  %3885 = or i64 %3856, %3884
  %3886 = inttoptr i64 %3862 to ptr
  %3887 = load atomic i64, ptr %3886 acquire, align 8
  %3888 = icmp eq i64 %3887, 0
  br i1 %3888, label %3889, label %3892
3889:
  %3890 = cmpxchg ptr %3886, i64 0, i64 %3885 acq_rel acquire, align 8
  %3891 = extractvalue { i64, i1 } %3890, 1
  br i1 %3891, label %4235, label %3892
3892:
  %3893 = add i64 %3858, 4
  %3894 = inttoptr i64 %3893 to ptr
  br label %3895
3895:
  %3896 = phi i64 [ %4234, %4226 ], [ %3862, %3892 ]
  %3897 = inttoptr i64 %3896 to ptr
  br label %3898
3898:
  %3899 = load atomic i64, ptr %3897 acquire, align 8
  %3900 = and i64 %3899, 4294967295
  %3901 = load i64, ptr %47, align 8
  %3902 = sub nsw i64 %3896, %3901
  %3903 = lshr i64 %3902, 3
  %3904 = trunc i64 %3903 to i32
  store i32 %3904, ptr %3894, align 4
  %3905 = icmp eq i64 %3899, 0
  br i1 %3905, label %3906, label %3923
3906:
  %3907 = cmpxchg ptr %3897, i64 0, i64 %3885 acq_rel acquire, align 8
  %3908 = extractvalue { i64, i1 } %3907, 1
  br i1 %3908, label %3909, label %4216
3909:
  %3910 = load i64, ptr %47, align 8
  %3911 = load i64, ptr %48, align 8
  %3912 = sub nsw i64 64, %3911
  %3913 = lshr i64 %3885, %3912
  %3914 = shl i64 %3913, 6
  %3915 = add i64 %3910, %3914
  %3916 = sub i64 %3896, %3915
  %3917 = shl i64 64, %3911
  %3918 = add nsw i64 %3917, -1
  %3919 = and i64 %3916, %3918
  %3920 = ashr i64 %3919, 6
  %3921 = load i64, ptr %62, align 8
  %3922 = tail call i64 @llvm.smax.i64(i64 %3920, i64 %3921)
  store i64 %3922, ptr %62, align 8
  br label %4235
3923:
  %3924 = xor i64 %3899, %3885
  %3925 = icmp ult i64 %3924, 4294967296
  br i1 %3925, label %3926, label %4226
3926:
  %3927 = load i64, ptr %55, align 8
  %3928 = load i64, ptr %1, align 8
  %3929 = shl i64 %3928, 3
  %3930 = add i64 %3929, 8
  %3931 = add nsw i64 %3900, -4026531841
  %3932 = mul nsw i64 %3930, %3931
  %3933 = add nsw i64 %3932, %3927
  %3934 = icmp samesign ult i64 %3900, 4026531841
  br i1 %3934, label %3935, label %4105
3935:
  %3936 = add nsw i64 %3900, -1
  %3937 = load i64, ptr %52, align 8
  %3938 = icmp sgt i64 %3900, %3937
  br i1 %3938, label %3939, label %4044
3939:
  %3940 = load i64, ptr %29, align 8
  %3941 = mul nsw i64 %3929, %3936
  %3942 = add nsw i64 %3940, %3941
  %3943 = load i64, ptr %41, align 8
  %3944 = icmp sgt i64 %3943, 3
  br i1 %3944, label %3945, label %4016
3945:
  %3946 = tail call i64 @llvm.usub.sat.i64(i64 %3943, i64 12)
  %3947 = icmp samesign ult i64 %3943, 13
  br i1 %3947, label %3981, label %3948
3948:
  %3949 = phi i64 [ %3978, %3948 ], [ 0, %3945 ]
  %3950 = phi i64 [ %3979, %3948 ], [ 0, %3945 ]
  %3951 = shl nsw i64 %3950, 3
  %3952 = add nsw i64 %3951, %3942
  %3953 = add nsw i64 %3951, %3875
  %3954 = inttoptr i64 %3952 to ptr
  %3955 = load <4 x i64>, ptr %3954, align 8
  %3956 = add i64 %3952, 32
  %3957 = inttoptr i64 %3956 to ptr
  %3958 = load <4 x i64>, ptr %3957, align 8
  %3959 = add i64 %3952, 64
  %3960 = inttoptr i64 %3959 to ptr
  %3961 = load <4 x i64>, ptr %3960, align 8
  %3962 = inttoptr i64 %3953 to ptr
  %3963 = load <4 x i64>, ptr %3962, align 8
  %3964 = add i64 %3953, 32
  %3965 = inttoptr i64 %3964 to ptr
  %3966 = load <4 x i64>, ptr %3965, align 8
  %3967 = add i64 %3953, 64
  %3968 = inttoptr i64 %3967 to ptr
  %3969 = load <4 x i64>, ptr %3968, align 8
  %3970 = icmp ne <4 x i64> %3955, %3963
  %3971 = icmp ne <4 x i64> %3958, %3966
  %3972 = or <4 x i1> %3970, %3971
  %3973 = icmp ne <4 x i64> %3961, %3969
  %3974 = or <4 x i1> %3972, %3973
  %3975 = bitcast <4 x i1> %3974 to i4
  %3976 = icmp ne i4 %3975, 0
  %3977 = zext i1 %3976 to i64
  %3978 = or i64 %3949, %3977
  %3979 = add nuw nsw i64 %3950, 12
  %3980 = icmp slt i64 %3979, %3946
  br i1 %3980, label %3948, label %3981
3981:
  %3982 = phi i64 [ 0, %3945 ], [ %3978, %3948 ]
  %3983 = shl nsw i64 %3946, 3
  %3984 = add nsw i64 %3983, %3942
  %3985 = add nsw i64 %3983, %3875
  %3986 = sub nsw i64 %3943, %3946
  %3987 = add nsw i64 %3986, -4
  %3988 = inttoptr i64 %3984 to ptr
  %3989 = load <4 x i64>, ptr %3988, align 8
  %3990 = shl i64 %3987, 2
  %3991 = and i64 %3990, -8
  %3992 = add i64 %3991, %3984
  %3993 = inttoptr i64 %3992 to ptr
  %3994 = load <4 x i64>, ptr %3993, align 8
  %3995 = shl i64 %3987, 3
  %3996 = add i64 %3995, %3984
  %3997 = inttoptr i64 %3996 to ptr
  %3998 = load <4 x i64>, ptr %3997, align 8
  %3999 = inttoptr i64 %3985 to ptr
  %4000 = load <4 x i64>, ptr %3999, align 8
  %4001 = add i64 %3991, %3985
  %4002 = inttoptr i64 %4001 to ptr
  %4003 = load <4 x i64>, ptr %4002, align 8
  %4004 = add i64 %3995, %3985
  %4005 = inttoptr i64 %4004 to ptr
  %4006 = load <4 x i64>, ptr %4005, align 8
  %4007 = icmp ne <4 x i64> %3989, %4000
  %4008 = icmp ne <4 x i64> %3994, %4003
  %4009 = or <4 x i1> %4007, %4008
  %4010 = icmp ne <4 x i64> %3998, %4006
  %4011 = or <4 x i1> %4009, %4010
  %4012 = bitcast <4 x i1> %4011 to i4
  %4013 = icmp ne i4 %4012, 0
  %4014 = zext i1 %4013 to i64
  %4015 = or i64 %3982, %4014
  br label %4041
4016:
  %4017 = and i64 %3943, 2
  %4018 = icmp eq i64 %4017, 0
  br i1 %4018, label %4026, label %4019
4019:
  %4020 = inttoptr i64 %3942 to ptr
  %4021 = load <2 x i64>, ptr %4020, align 8
  %4022 = load <2 x i64>, ptr %3878, align 8
  %4023 = icmp ne <2 x i64> %4021, %4022
  %4024 = bitcast <2 x i1> %4023 to i2
  %4025 = zext i2 %4024 to i64
  br label %4026
4026:
  %4027 = phi i64 [ 16, %4019 ], [ 0, %4016 ]
  %4028 = phi i64 [ %4025, %4019 ], [ 0, %4016 ]
  %4029 = and i64 %3943, 1
  %4030 = icmp eq i64 %4029, 0
  br i1 %4030, label %4041, label %4031
4031:
  %4032 = add i64 %4027, %3942
  %4033 = inttoptr i64 %4032 to ptr
  %4034 = load i64, ptr %4033, align 8
  %4035 = add i64 %4027, %3875
  %4036 = inttoptr i64 %4035 to ptr
  %4037 = load i64, ptr %4036, align 8
  %4038 = icmp ne i64 %4034, %4037
  %4039 = zext i1 %4038 to i64
  %4040 = or i64 %4028, %4039
  br label %4041
4041:
  %4042 = phi i64 [ %4015, %3981 ], [ %4040, %4031 ], [ %4028, %4026 ]
  %4043 = icmp eq i64 %4042, 0
  br i1 %4043, label %4250, label %4226
4044:
  %4045 = load i64, ptr %57, align 8
  %4046 = add nsw i64 %4045, 1
  store i64 %4046, ptr %57, align 8
  %4047 = load i64, ptr %56, align 8
  %4048 = load i64, ptr %41, align 8
  %4049 = inttoptr i64 %4047 to ptr
  %4050 = load i64, ptr %4049, align 8
  %4051 = ashr i64 %3936, %4050
  %4052 = shl nsw i64 %4051, 3
  %4053 = add i64 %4047, 16
  %4054 = add i64 %4053, %4052
  %4055 = inttoptr i64 %4054 to ptr
  %4056 = load i64, ptr %4055, align 8
  %4057 = add i64 %4056, 8
  %4058 = inttoptr i64 %4057 to ptr
  %4059 = load i64, ptr %4058, align 8
  %4060 = add nsw i64 %4059, %4056
  %4061 = shl nsw i64 -1, %4050
  %4062 = xor i64 %4061, -1
  %4063 = and i64 %3936, %4062
  %4064 = inttoptr i64 %4056 to ptr
  %4065 = load i64, ptr %4064, align 8
  %4066 = mul nsw i64 %4065, %4063
  %4067 = add nsw i64 %4060, %4066
  %4068 = icmp slt i64 %4048, 1
  br i1 %4068, label %4250, label %4069
4069:
  %4070 = add i64 %4056, 16
  br label %4071
4071:
  %4072 = phi i64 [ 0, %4069 ], [ %4101, %4071 ]
  %4073 = phi i64 [ 0, %4069 ], [ %4074, %4071 ]
  %4074 = add nuw nsw i64 %4073, 1
  %4075 = shl i64 %4073, 3
  %4076 = add i64 %4070, %4075
  %4077 = inttoptr i64 %4076 to ptr
  %4078 = load i64, ptr %4077, align 8
  %4079 = and i64 %4078, 15
  %4080 = lshr i64 %4078, 4
  %4081 = lshr i64 %4078, 7
  %4082 = and i64 %4081, 33554431
  %4083 = add nsw i64 %4067, %4082
  %4084 = inttoptr i64 %4083 to ptr
  %4085 = load i64, ptr %4084, align 1
  %4086 = and i64 %4080, 7
  %4087 = ashr i64 %4085, %4086
  %4088 = shl nsw i64 -1, %4079
  %4089 = xor i64 %4088, -1
  %4090 = and i64 %4087, %4089
  %4091 = ashr i64 %4078, 32
  %4092 = add nsw i64 %4090, %4091
  %4093 = shl nsw i64 %4092, 3
  %4094 = add i64 %4093, %4056
  %4095 = inttoptr i64 %4094 to ptr
  %4096 = load i64, ptr %4095, align 8
  %4097 = add i64 %4075, %3875
  %4098 = inttoptr i64 %4097 to ptr
  %4099 = load i64, ptr %4098, align 8
  %4100 = xor i64 %4099, %4096
  %4101 = or i64 %4100, %4072
  %4102 = icmp eq i64 %4074, %4048
  br i1 %4102, label %4103, label %4071
4103:
  %4104 = icmp eq i64 %4101, 0
  br i1 %4104, label %4250, label %4226
4105:
  %4106 = add nsw i64 %3933, 8
  %4107 = load i64, ptr %41, align 8
  %4108 = icmp sgt i64 %4107, 3
  br i1 %4108, label %4109, label %4180
4109:
  %4110 = tail call i64 @llvm.usub.sat.i64(i64 %4107, i64 12)
  %4111 = icmp samesign ult i64 %4107, 13
  br i1 %4111, label %4145, label %4112
4112:
  %4113 = phi i64 [ %4142, %4112 ], [ 0, %4109 ]
  %4114 = phi i64 [ %4143, %4112 ], [ 0, %4109 ]
  %4115 = shl nsw i64 %4114, 3
  %4116 = add nsw i64 %4115, %4106
  %4117 = add nsw i64 %4115, %3875
  %4118 = inttoptr i64 %4116 to ptr
  %4119 = load <4 x i64>, ptr %4118, align 8
  %4120 = add i64 %4116, 32
  %4121 = inttoptr i64 %4120 to ptr
  %4122 = load <4 x i64>, ptr %4121, align 8
  %4123 = add i64 %4116, 64
  %4124 = inttoptr i64 %4123 to ptr
  %4125 = load <4 x i64>, ptr %4124, align 8
  %4126 = inttoptr i64 %4117 to ptr
  %4127 = load <4 x i64>, ptr %4126, align 8
  %4128 = add i64 %4117, 32
  %4129 = inttoptr i64 %4128 to ptr
  %4130 = load <4 x i64>, ptr %4129, align 8
  %4131 = add i64 %4117, 64
  %4132 = inttoptr i64 %4131 to ptr
  %4133 = load <4 x i64>, ptr %4132, align 8
  %4134 = icmp ne <4 x i64> %4119, %4127
  %4135 = icmp ne <4 x i64> %4122, %4130
  %4136 = or <4 x i1> %4134, %4135
  %4137 = icmp ne <4 x i64> %4125, %4133
  %4138 = or <4 x i1> %4136, %4137
  %4139 = bitcast <4 x i1> %4138 to i4
  %4140 = icmp ne i4 %4139, 0
  %4141 = zext i1 %4140 to i64
  %4142 = or i64 %4113, %4141
  %4143 = add nuw nsw i64 %4114, 12
  %4144 = icmp slt i64 %4143, %4110
  br i1 %4144, label %4112, label %4145
4145:
  %4146 = phi i64 [ 0, %4109 ], [ %4142, %4112 ]
  %4147 = shl nsw i64 %4110, 3
  %4148 = add nsw i64 %4147, %4106
  %4149 = add nsw i64 %4147, %3875
  %4150 = sub nsw i64 %4107, %4110
  %4151 = add nsw i64 %4150, -4
  %4152 = inttoptr i64 %4148 to ptr
  %4153 = load <4 x i64>, ptr %4152, align 8
  %4154 = shl i64 %4151, 2
  %4155 = and i64 %4154, -8
  %4156 = add i64 %4155, %4148
  %4157 = inttoptr i64 %4156 to ptr
  %4158 = load <4 x i64>, ptr %4157, align 8
  %4159 = shl i64 %4151, 3
  %4160 = add i64 %4159, %4148
  %4161 = inttoptr i64 %4160 to ptr
  %4162 = load <4 x i64>, ptr %4161, align 8
  %4163 = inttoptr i64 %4149 to ptr
  %4164 = load <4 x i64>, ptr %4163, align 8
  %4165 = add i64 %4155, %4149
  %4166 = inttoptr i64 %4165 to ptr
  %4167 = load <4 x i64>, ptr %4166, align 8
  %4168 = add i64 %4159, %4149
  %4169 = inttoptr i64 %4168 to ptr
  %4170 = load <4 x i64>, ptr %4169, align 8
  %4171 = icmp ne <4 x i64> %4153, %4164
  %4172 = icmp ne <4 x i64> %4158, %4167
  %4173 = or <4 x i1> %4171, %4172
  %4174 = icmp ne <4 x i64> %4162, %4170
  %4175 = or <4 x i1> %4173, %4174
  %4176 = bitcast <4 x i1> %4175 to i4
  %4177 = icmp ne i4 %4176, 0
  %4178 = zext i1 %4177 to i64
  %4179 = or i64 %4146, %4178
  br label %4205
4180:
  %4181 = and i64 %4107, 2
  %4182 = icmp eq i64 %4181, 0
  br i1 %4182, label %4190, label %4183
4183:
  %4184 = inttoptr i64 %4106 to ptr
  %4185 = load <2 x i64>, ptr %4184, align 8
  %4186 = load <2 x i64>, ptr %3878, align 8
  %4187 = icmp ne <2 x i64> %4185, %4186
  %4188 = bitcast <2 x i1> %4187 to i2
  %4189 = zext i2 %4188 to i64
  br label %4190
4190:
  %4191 = phi i64 [ 16, %4183 ], [ 0, %4180 ]
  %4192 = phi i64 [ %4189, %4183 ], [ 0, %4180 ]
  %4193 = and i64 %4107, 1
  %4194 = icmp eq i64 %4193, 0
  br i1 %4194, label %4205, label %4195
4195:
  %4196 = add i64 %4191, %4106
  %4197 = inttoptr i64 %4196 to ptr
  %4198 = load i64, ptr %4197, align 8
  %4199 = add i64 %4191, %3875
  %4200 = inttoptr i64 %4199 to ptr
  %4201 = load i64, ptr %4200, align 8
  %4202 = icmp ne i64 %4198, %4201
  %4203 = zext i1 %4202 to i64
  %4204 = or i64 %4192, %4203
  br label %4205
4205:
  %4206 = phi i64 [ %4179, %4145 ], [ %4204, %4195 ], [ %4192, %4190 ]
  %4207 = icmp eq i64 %4206, 0
  br i1 %4207, label %4208, label %4226
4208:
  %4209 = inttoptr i64 %3933 to ptr
  %4210 = load i32, ptr %4209, align 4
  %4211 = load i32, ptr %3872, align 4
  %4212 = icmp ugt i32 %4210, %4211
  br i1 %4212, label %4213, label %4250
4213:
  %4214 = cmpxchg ptr %3897, i64 %3899, i64 %3885 acq_rel acquire, align 8
  %4215 = extractvalue { i64, i1 } %4214, 1
  br i1 %4215, label %4217, label %4216
4216:
  br label %3898
4217:
  store i32 -1, ptr %4209, align 4
  %4218 = load i64, ptr %61, align 8
  %4219 = load i64, ptr %59, align 8
  %4220 = lshr i64 %3931, %4219
  %4221 = shl nuw nsw i64 %4220, 6
  %4222 = add i64 %4218, 16
  %4223 = add i64 %4222, %4221
  %4224 = inttoptr i64 %4223 to ptr
  %4225 = atomicrmw add ptr %4224, i64 1 acq_rel, align 8
  br label %4235
4226:
  %4227 = load i64, ptr %47, align 8
  %4228 = add nsw i64 %3896, 8
  %4229 = sub i64 %4228, %4227
  %4230 = load i64, ptr %48, align 8
  %4231 = shl i64 64, %4230
  %4232 = add nsw i64 %4231, -1
  %4233 = and i64 %4232, %4229
  %4234 = add nsw i64 %4233, %4227
  br label %3895
4235:
  %4236 = add nsw i64 %3850, 1
  %4237 = and i64 %4236, %4261
  %4238 = icmp eq i64 %4237, 0
  br i1 %4238, label %4239, label %4250
4239:
  %4240 = load i64, ptr %61, align 8
  %4241 = load i64, ptr %59, align 8
  %4242 = ashr i64 %3850, %4241
  %4243 = shl nsw i64 %4242, 6
  %4244 = add i64 %4240, 8
  %4245 = add i64 %4244, %4243
  %4246 = inttoptr i64 %4245 to ptr
  store i64 %2198, ptr %4246, align 8
  br label %4250
4247:
  %4248 = phi i64 [ %2825, %4253 ], [ %2825, %3806 ], [ %3808, %3807 ]
  %4249 = icmp sgt i64 %4248, -1
  br i1 %4249, label %4311, label %4322
4250:
  %4251 = phi i64 [ -1, %4239 ], [ %4236, %4235 ], [ %3850, %4041 ], [ %3850, %4044 ], [ %3850, %4103 ], [ %3850, %4208 ]
  %4252 = icmp eq i64 %3828, 0
  br i1 %4252, label %3807, label %3822
4253:
  %4254 = urem i64 %2826, 60
  %4255 = icmp ne i64 %4254, 0
  %4256 = udiv i64 %2826, 60
  %4257 = zext i1 %4255 to i64
  %4258 = add nuw nsw i64 %4256, %4257
  %4259 = icmp eq i64 %4258, 0
  br i1 %4259, label %4247, label %4260
4260:
  %4261 = add nsw i64 %2198, -1
  br label %3810
4262:
  %4263 = phi i64 [ %4309, %4262 ], [ 0, %3810 ]
  %4264 = phi i64 [ %4266, %4262 ], [ %3818, %3810 ]
  %4265 = phi i64 [ %4267, %4262 ], [ %3813, %3810 ]
  %4266 = add nsw i64 %4264, -1
  %4267 = add i64 %4265, 1
  %4268 = shl i64 %4265, 3
  %4269 = add i64 %4268, %2195
  %4270 = inttoptr i64 %4269 to ptr
  %4271 = load i64, ptr %4270, align 8
  %4272 = and i64 %4271, -2
  %4273 = shl i64 %4265, 2
  %4274 = add i64 %4273, %2194
  %4275 = inttoptr i64 %4274 to ptr
  %4276 = load i32, ptr %4275, align 4
  %4277 = shl i64 %4271, 3
  %4278 = and i64 %4277, 8
  %4279 = sub nsw i64 %4272, %4278
  %4280 = inttoptr i64 %4279 to ptr
  %4281 = load i32, ptr %4280, align 4
  %4282 = icmp ult i32 %4276, %4281
  %4283 = and i64 %4271, 1
  %4284 = select i1 %4282, i64 %4283, i64 0
  %4285 = icmp eq i64 %4272, %2192
  %4286 = mul nsw i64 %4265, 24
  %4287 = add nsw i64 %4286, %2193
  %4288 = inttoptr i64 %4272 to ptr
  %4289 = load <2 x i64>, ptr %4288, align 8
  %4290 = inttoptr i64 %4287 to ptr
  %4291 = load <2 x i64>, ptr %4290, align 8
  %4292 = icmp ne <2 x i64> %4289, %4291
  %4293 = bitcast <2 x i1> %4292 to i2
  %4294 = add i64 %4272, 16
  %4295 = inttoptr i64 %4294 to ptr
  %4296 = load i64, ptr %4295, align 8
  %4297 = add i64 %4287, 16
  %4298 = inttoptr i64 %4297 to ptr
  %4299 = load i64, ptr %4298, align 8
  %4300 = icmp ne i64 %4296, %4299
  %4301 = zext i1 %4300 to i2
  %4302 = or i2 %4301, %4293
  %4303 = icmp ne i2 %4302, 0
  %4304 = or i1 %4285, %4303
  %4305 = zext i1 %4304 to i64
  %4306 = or i64 %4284, %4305
  %4307 = sub nsw i64 %4265, %3813
  %4308 = shl nuw i64 %4306, %4307
  %4309 = or i64 %4308, %4263
  %4310 = icmp samesign ugt i64 %4264, 1
  br i1 %4310, label %4262, label %3820
4311:
  %4312 = phi i64 [ %3752, %3751 ], [ %3264, %3263 ], [ %2764, %2763 ], [ %4248, %4247 ]
  %4313 = load i64, ptr %61, align 8
  %4314 = load i64, ptr %59, align 8
  %4315 = lshr i64 %4312, %4314
  %4316 = shl nsw i64 %4315, 6
  %4317 = add nsw i64 %2198, -1
  %4318 = and i64 %4312, %4317
  %4319 = add i64 %4313, 8
  %4320 = add i64 %4319, %4316
  %4321 = inttoptr i64 %4320 to ptr
  store i64 %4318, ptr %4321, align 8
  br label %4322
4322:
  %4323 = phi i64 [ %3752, %3751 ], [ %2764, %2763 ], [ %3264, %3263 ], [ %4248, %4247 ], [ %4312, %4311 ]
  store i64 %4323, ptr %18, align 8
  %4324 = load i64, ptr %42, align 8
  %4325 = icmp eq i64 %4324, 0
  br i1 %4325, label %4559, label %4326
4326:
  %4327 = load i64, ptr %55, align 8
  %4328 = load i64, ptr %6, align 8
  %4329 = load i64, ptr %40, align 8
  %4330 = inttoptr i64 %4324 to ptr
  %4331 = load i64, ptr %4330, align 8
  %4332 = add i64 %4324, 128
  %4333 = inttoptr i64 %4332 to ptr
  %4334 = atomicrmw add ptr %4333, i64 %4329 acq_rel, align 8
  %4335 = add nsw i64 %4334, %4329
  %4336 = sub nsw i64 %4328, %4331
  %4337 = tail call i64 @llvm.smax.i64(i64 %4336, i64 %4335)
  %4338 = add i64 %4324, 8
  %4339 = inttoptr i64 %4338 to ptr
  %4340 = load i64, ptr %4339, align 8
  %4341 = icmp sgt i64 %4337, %4340
  br i1 %4341, label %4559, label %4342
4342:
  %4343 = sub i64 %4328, %103
  %4344 = icmp slt i64 %4343, 1
  br i1 %4344, label %4534, label %4345
4345:
  %4346 = add i64 %4327, 8
  %4347 = add i64 %4324, 16
  %4348 = inttoptr i64 %4347 to ptr
  %4349 = add i64 %4324, 24
  %4350 = inttoptr i64 %4349 to ptr
  %4351 = add i64 %4324, 32
  %4352 = inttoptr i64 %4351 to ptr
  br label %4538
4353:
  %4354 = phi i64 [ %4557, %4546 ], [ %4539, %4538 ]
  %4355 = phi i64 [ %4556, %4546 ], [ %4540, %4538 ]
  %4356 = load i64, ptr %28, align 8
  %4357 = shl i64 %4354, 2
  %4358 = add i64 %4356, %4357
  %4359 = inttoptr i64 %4358 to ptr
  %4360 = load i32, ptr %4359, align 4
  %4361 = zext i32 %4360 to i64
  %4362 = icmp eq i64 %4542, %4361
  br i1 %4362, label %4363, label %4519
4363:
  %4364 = load i64, ptr %27, align 8
  %4365 = load i64, ptr %1, align 8
  %4366 = shl i64 %4354, 3
  %4367 = mul i64 %4365, %4366
  %4368 = add nsw i64 %4367, %4364
  %4369 = load i64, ptr %44, align 8
  %4370 = add i64 %4369, %4366
  %4371 = inttoptr i64 %4370 to ptr
  %4372 = load i64, ptr %4371, align 8
  %4373 = load i64, ptr %51, align 8
  %4374 = add i64 %4373, %4366
  %4375 = inttoptr i64 %4374 to ptr
  %4376 = load i64, ptr %4375, align 8
  %4377 = inttoptr i64 %4376 to ptr
  %4378 = load atomic i64, ptr %4377 acquire, align 8
  %4379 = and i64 %4378, 4294967295
  %4380 = icmp eq i64 %4379, 0
  br i1 %4380, label %4546, label %4381
4381:
  %4382 = inttoptr i64 %4368 to ptr
  br label %4383
4383:
  %4384 = phi i64 [ %4379, %4381 ], [ %4418, %4407 ]
  %4385 = phi i64 [ %4378, %4381 ], [ %4417, %4407 ]
  %4386 = phi i64 [ %4376, %4381 ], [ %4415, %4407 ]
  %4387 = xor i64 %4385, %4372
  %4388 = icmp ult i64 %4387, 4294967296
  br i1 %4388, label %4389, label %4407
4389:
  %4390 = load i64, ptr %1, align 8
  %4391 = shl nsw i64 %4390, 3
  %4392 = icmp samesign ult i64 %4384, 4026531841
  br i1 %4392, label %4393, label %4398
4393:
  %4394 = load i64, ptr %29, align 8
  %4395 = add nsw i64 %4384, -1
  %4396 = mul nsw i64 %4391, %4395
  %4397 = add nsw i64 %4394, %4396
  br label %4403
4398:
  %4399 = add nsw i64 %4384, -4026531841
  %4400 = add nsw i64 %4391, 8
  %4401 = mul nsw i64 %4400, %4399
  %4402 = add i64 %4346, %4401
  br label %4403
4403:
  %4404 = phi i64 [ %4397, %4393 ], [ %4402, %4398 ]
  %4405 = load i64, ptr %41, align 8
  %4406 = icmp sgt i64 %4405, 3
  br i1 %4406, label %4420, label %4491
4407:
  %4408 = load i64, ptr %47, align 8
  %4409 = add nsw i64 %4386, 8
  %4410 = sub i64 %4409, %4408
  %4411 = load i64, ptr %48, align 8
  %4412 = shl i64 64, %4411
  %4413 = add nsw i64 %4412, -1
  %4414 = and i64 %4413, %4410
  %4415 = add nsw i64 %4414, %4408
  %4416 = inttoptr i64 %4415 to ptr
  %4417 = load atomic i64, ptr %4416 acquire, align 8
  %4418 = and i64 %4417, 4294967295
  %4419 = icmp eq i64 %4418, 0
  br i1 %4419, label %4546, label %4383
4420:
  %4421 = tail call i64 @llvm.usub.sat.i64(i64 %4405, i64 12)
  %4422 = icmp samesign ult i64 %4405, 13
  br i1 %4422, label %4456, label %4423
4423:
  %4424 = phi i64 [ %4453, %4423 ], [ 0, %4420 ]
  %4425 = phi i64 [ %4454, %4423 ], [ 0, %4420 ]
  %4426 = shl nsw i64 %4425, 3
  %4427 = add nsw i64 %4426, %4404
  %4428 = add nsw i64 %4426, %4368
  %4429 = inttoptr i64 %4427 to ptr
  %4430 = load <4 x i64>, ptr %4429, align 8
  %4431 = add i64 %4427, 32
  %4432 = inttoptr i64 %4431 to ptr
  %4433 = load <4 x i64>, ptr %4432, align 8
  %4434 = add i64 %4427, 64
  %4435 = inttoptr i64 %4434 to ptr
  %4436 = load <4 x i64>, ptr %4435, align 8
  %4437 = inttoptr i64 %4428 to ptr
  %4438 = load <4 x i64>, ptr %4437, align 8
  %4439 = add i64 %4428, 32
  %4440 = inttoptr i64 %4439 to ptr
  %4441 = load <4 x i64>, ptr %4440, align 8
  %4442 = add i64 %4428, 64
  %4443 = inttoptr i64 %4442 to ptr
  %4444 = load <4 x i64>, ptr %4443, align 8
  %4445 = icmp ne <4 x i64> %4430, %4438
  %4446 = icmp ne <4 x i64> %4433, %4441
  %4447 = or <4 x i1> %4445, %4446
  %4448 = icmp ne <4 x i64> %4436, %4444
  %4449 = or <4 x i1> %4447, %4448
  %4450 = bitcast <4 x i1> %4449 to i4
  %4451 = icmp ne i4 %4450, 0
  %4452 = zext i1 %4451 to i64
  %4453 = or i64 %4424, %4452
  %4454 = add nuw nsw i64 %4425, 12
  %4455 = icmp slt i64 %4454, %4421
  br i1 %4455, label %4423, label %4456
4456:
  %4457 = phi i64 [ 0, %4420 ], [ %4453, %4423 ]
  %4458 = shl nsw i64 %4421, 3
  %4459 = add nsw i64 %4458, %4404
  %4460 = add nsw i64 %4458, %4368
  %4461 = sub nsw i64 %4405, %4421
  %4462 = add nsw i64 %4461, -4
  %4463 = inttoptr i64 %4459 to ptr
  %4464 = load <4 x i64>, ptr %4463, align 8
  %4465 = shl i64 %4462, 2
  %4466 = and i64 %4465, -8
  %4467 = add i64 %4466, %4459
  %4468 = inttoptr i64 %4467 to ptr
  %4469 = load <4 x i64>, ptr %4468, align 8
  %4470 = shl i64 %4462, 3
  %4471 = add i64 %4470, %4459
  %4472 = inttoptr i64 %4471 to ptr
  %4473 = load <4 x i64>, ptr %4472, align 8
  %4474 = inttoptr i64 %4460 to ptr
  %4475 = load <4 x i64>, ptr %4474, align 8
  %4476 = add i64 %4466, %4460
  %4477 = inttoptr i64 %4476 to ptr
  %4478 = load <4 x i64>, ptr %4477, align 8
  %4479 = add i64 %4470, %4460
  %4480 = inttoptr i64 %4479 to ptr
  %4481 = load <4 x i64>, ptr %4480, align 8
  %4482 = icmp ne <4 x i64> %4464, %4475
  %4483 = icmp ne <4 x i64> %4469, %4478
  %4484 = or <4 x i1> %4482, %4483
  %4485 = icmp ne <4 x i64> %4473, %4481
  %4486 = or <4 x i1> %4484, %4485
  %4487 = bitcast <4 x i1> %4486 to i4
  %4488 = icmp ne i4 %4487, 0
  %4489 = zext i1 %4488 to i64
  %4490 = or i64 %4457, %4489
  br label %4516
4491:
  %4492 = and i64 %4405, 2
  %4493 = icmp eq i64 %4492, 0
  br i1 %4493, label %4501, label %4494
4494:
  %4495 = inttoptr i64 %4404 to ptr
  %4496 = load <2 x i64>, ptr %4495, align 8
  %4497 = load <2 x i64>, ptr %4382, align 8
  %4498 = icmp ne <2 x i64> %4496, %4497
  %4499 = bitcast <2 x i1> %4498 to i2
  %4500 = zext i2 %4499 to i64
  br label %4501
4501:
  %4502 = phi i64 [ 16, %4494 ], [ 0, %4491 ]
  %4503 = phi i64 [ %4500, %4494 ], [ 0, %4491 ]
  %4504 = and i64 %4405, 1
  %4505 = icmp eq i64 %4504, 0
  br i1 %4505, label %4516, label %4506
4506:
  %4507 = add i64 %4502, %4404
  %4508 = inttoptr i64 %4507 to ptr
  %4509 = load i64, ptr %4508, align 8
  %4510 = add i64 %4502, %4368
  %4511 = inttoptr i64 %4510 to ptr
  %4512 = load i64, ptr %4511, align 8
  %4513 = icmp ne i64 %4509, %4512
  %4514 = zext i1 %4513 to i64
  %4515 = or i64 %4503, %4514
  br label %4516
4516:
  %4517 = phi i64 [ %4490, %4456 ], [ %4515, %4506 ], [ %4503, %4501 ]
  %4518 = icmp eq i64 %4517, 0
  br i1 %4518, label %4546, label %4407
4519:
  %4520 = phi i64 [ %4540, %4538 ], [ %4556, %4546 ], [ %4355, %4353 ]
  %4521 = phi i64 [ %4539, %4538 ], [ %4329, %4546 ], [ %4354, %4353 ]
  %4522 = load i64, ptr %4350, align 8
  %4523 = sub nsw i64 %4542, %4331
  %4524 = trunc i64 %4540 to i32
  %4525 = shl i64 %4523, 2
  %4526 = add i64 %4522, %4525
  %4527 = inttoptr i64 %4526 to ptr
  store i32 %4524, ptr %4527, align 4
  %4528 = load i64, ptr %4352, align 8
  %4529 = sub nsw i64 %4520, %4540
  %4530 = trunc i64 %4529 to i32
  %4531 = add i64 %4528, %4525
  %4532 = inttoptr i64 %4531 to ptr
  store i32 %4530, ptr %4532, align 4
  %4533 = icmp sgt i64 %4541, 1
  br i1 %4533, label %4538, label %4534
4534:
  %4535 = add i64 %4324, 136
  %4536 = inttoptr i64 %4535 to ptr
  %4537 = atomicrmw add ptr %4536, i64 %4343 acq_rel, align 8
  br label %4559
4538:
  %4539 = phi i64 [ 0, %4345 ], [ %4521, %4519 ]
  %4540 = phi i64 [ %4334, %4345 ], [ %4520, %4519 ]
  %4541 = phi i64 [ %4343, %4345 ], [ %4543, %4519 ]
  %4542 = phi i64 [ %103, %4345 ], [ %4544, %4519 ]
  %4543 = add nsw i64 %4541, -1
  %4544 = add i64 %4542, 1
  %4545 = icmp slt i64 %4539, %4329
  br i1 %4545, label %4353, label %4519
4546:
  %4547 = phi i64 [ %4378, %4363 ], [ %4385, %4516 ], [ %4417, %4407 ]
  %4548 = phi i64 [ 0, %4363 ], [ %4384, %4516 ], [ 0, %4407 ]
  %4549 = load i64, ptr %4348, align 8
  %4550 = trunc i64 %4547 to i32
  %4551 = shl i64 %4355, 2
  %4552 = add i64 %4549, %4551
  %4553 = inttoptr i64 %4552 to ptr
  store i32 %4550, ptr %4553, align 4
  %4554 = icmp ne i64 %4548, %4544
  %4555 = zext i1 %4554 to i64
  %4556 = add nsw i64 %4355, %4555
  %4557 = add i64 %4354, 1
  %4558 = icmp eq i64 %4557, %4329
  br i1 %4558, label %4519, label %4353
4559:
  %4560 = icmp eq i64 %1934, 0
  br i1 %4560, label %73, label %81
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
