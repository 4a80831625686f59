; made from 33e28cf1ecb1fecd365e3612e895af13647b812122869b0e719ba02741509619
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
define internal fastcc void @0(ptr noalias nonnull writeonly %0, ptr %1, i64 %2) nounwind {
  %4 = inttoptr i64 %2 to ptr
  br label %60
5:
  %6 = getelementptr i8, ptr %1, i64 160
  %7 = getelementptr i8, ptr %1, i64 168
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
  %18 = getelementptr i8, ptr %1, i64 312
  %19 = add i64 %2, 64
  %20 = inttoptr i64 %19 to ptr
  %21 = getelementptr i8, ptr %1, i64 224
  %22 = getelementptr i8, ptr %1, i64 328
  %23 = getelementptr i8, ptr %1, i64 392
  %24 = getelementptr i8, ptr %1, i64 416
  %25 = getelementptr i8, ptr %1, i64 320
  %26 = getelementptr i8, ptr %1, i64 240
  %27 = getelementptr i8, ptr %1, i64 280
  %28 = getelementptr i8, ptr %1, i64 288
  %29 = getelementptr i8, ptr %1, i64 64
  %30 = getelementptr i8, ptr %1, i64 336
  %31 = getelementptr i8, ptr %1, i64 344
  %32 = getelementptr i8, ptr %1, i64 48
  %33 = getelementptr i8, ptr %1, i64 32
  %34 = getelementptr i8, ptr %1, i64 264
  %35 = getelementptr i8, ptr %1, i64 272
  %36 = getelementptr i8, ptr %1, i64 384
  %37 = getelementptr i8, ptr %1, i64 40
  %38 = getelementptr i8, ptr %1, i64 232
  %39 = getelementptr i8, ptr %1, i64 296
  %40 = getelementptr i8, ptr %1, i64 424
  %41 = getelementptr i8, ptr %1, i64 8
  %42 = getelementptr i8, ptr %1, i64 248
  %43 = getelementptr i8, ptr %1, i64 432
  %44 = getelementptr i8, ptr %1, i64 256
  %45 = getelementptr i8, ptr %1, i64 96
  %46 = getelementptr i8, ptr %1, i64 104
  %47 = getelementptr i8, ptr %1, i64 360
  %48 = getelementptr i8, ptr %1, i64 352
  %49 = getelementptr i8, ptr %1, i64 440
  %50 = getelementptr i8, ptr %1, i64 72
  %51 = add i64 %2, 24
  %52 = inttoptr i64 %51 to ptr
  %53 = add i64 %2, 32
  %54 = inttoptr i64 %53 to ptr
  %55 = add i64 %2, 40
  %56 = inttoptr i64 %55 to ptr
  %57 = getelementptr i8, ptr %1, i64 152
  %58 = getelementptr i8, ptr %1, i64 80
  %59 = getelementptr i8, ptr %1, i64 144
  br label %70
60:
  %61 = phi i64 [ 7, %3 ], [ %62, %60 ]
  %62 = add nuw nsw i64 %61, 1
  %63 = load i64, ptr %4, align 8
  %64 = shl i64 %61, 3
  %65 = add i64 %63, %64
  %66 = inttoptr i64 %65 to ptr
  %67 = load i64, ptr %66, align 8
  %68 = getelementptr i64, ptr %1, i64 %61
  store i64 %67, ptr %68, align 8
  %69 = icmp eq i64 %62, 17
  br i1 %69, label %5, label %60
70:
  %71 = load i64, ptr %6, align 8
  %72 = load i64, ptr %7, align 8
  %73 = icmp eq i64 %71, %72
  br i1 %73, label %74, label %95
74:
  %75 = load atomic i64, ptr %9 acquire, align 8
  %76 = load i64, ptr %11, align 8
  %77 = icmp sgt i64 %75, %76
  br i1 %77, label %78, label %80
78:
  %79 = phi i64 [ 3, %95 ], [ 0, %80 ], [ 0, %74 ], [ %1915, %4117 ]
  store i64 %79, ptr %0, align 8
  ret void
80:
  %81 = atomicrmw add ptr %13, i64 1 acq_rel, align 8
  %82 = load i64, ptr %15, align 8
  %83 = icmp slt i64 %81, %82
  br i1 %83, label %84, label %78
84:
  %85 = load i64, ptr %17, align 8
  %86 = shl i64 %81, 3
  %87 = add i64 %85, %86
  %88 = inttoptr i64 %87 to ptr
  %89 = load i64, ptr %88, align 8
  store i64 %89, ptr %6, align 8
  %90 = load i64, ptr %17, align 8
  %91 = add i64 %86, 8
  %92 = add i64 %91, %90
  %93 = inttoptr i64 %92 to ptr
  %94 = load i64, ptr %93, align 8
  store i64 %94, ptr %7, align 8
  store i64 -1, ptr %18, align 8
  br label %95
95:
  %96 = load atomic i64, ptr %9 acquire, align 8
  %97 = load i64, ptr %20, align 8
  %98 = icmp sgt i64 %96, %97
  br i1 %98, label %78, label %99
99:
  %100 = load i64, ptr %1, align 8
  %101 = shl nsw i64 %100, 3
  %102 = load i64, ptr %21, align 8
  %103 = load i64, ptr %22, align 8
  %104 = load i64, ptr %23, align 8
  %105 = load i64, ptr %24, align 8
  %106 = load i64, ptr %25, align 8
  %107 = load i64, ptr %26, align 8
  %108 = load i64, ptr %27, align 8
  %109 = load i64, ptr %28, align 8
  %110 = load i64, ptr %6, align 8
  %111 = load i64, ptr %7, align 8
  %112 = icmp slt i64 %110, %111
  %113 = icmp sgt i64 %107, 0
  %114 = select i1 %112, i1 %113, i1 false
  br i1 %114, label %115, label %379
115:
  %116 = inttoptr i64 %103 to ptr
  %117 = add i64 %103, 8
  %118 = inttoptr i64 %117 to ptr
  %119 = add i64 %103, 16
  %120 = inttoptr i64 %119 to ptr
  %121 = add i64 %103, 24
  %122 = inttoptr i64 %121 to ptr
  %123 = inttoptr i64 %104 to ptr
  %124 = inttoptr i64 %105 to ptr
  br label %125
125:
  %126 = phi i64 [ %1902, %1900 ], [ %110, %115 ]
  %127 = phi i64 [ %1901, %1900 ], [ 0, %115 ]
  %128 = phi i64 [ %145, %1900 ], [ 0, %115 ]
  %129 = phi i64 [ %147, %1900 ], [ 0, %115 ]
  %130 = load i64, ptr %29, align 8
  %131 = mul nsw i64 %126, %101
  %132 = add nsw i64 %130, %131
  %133 = mul nsw i64 %127, %101
  %134 = add nsw i64 %133, %108
  %135 = load i64, ptr %116, align 8
  store i64 0, ptr %118, align 8
  store i64 0, ptr %120, align 8
  store i64 0, ptr %122, align 8
  %136 = tail call i64 %123(i64 %132, i64 %134, i64 %102, i64 %106, i64 %103, i64 %105)
  %137 = icmp sgt i64 %136, %102
  br i1 %137, label %138, label %139
138:
  store i64 %136, ptr %38, align 8
  br label %379
139:
  %140 = load i64, ptr %116, align 8
  %141 = load i64, ptr %124, align 8
  %142 = add nsw i64 %141, %136
  %143 = sub i64 %128, %135
  %144 = add i64 %143, %140
  %145 = add i64 %144, %142
  %146 = add nsw i64 %129, 1
  %147 = add i64 %146, %142
  %148 = icmp eq i64 %142, 0
  br i1 %148, label %154, label %149
149:
  %150 = load i64, ptr %118, align 8
  %151 = load i64, ptr %120, align 8
  %152 = or i64 %151, %150
  %153 = icmp eq i64 %152, 0
  br i1 %153, label %291, label %154
154:
  %155 = load i64, ptr %22, align 8
  %156 = add i64 %155, 8
  %157 = inttoptr i64 %156 to ptr
  %158 = load i64, ptr %157, align 8
  %159 = add i64 %155, 16
  %160 = inttoptr i64 %159 to ptr
  %161 = load i64, ptr %160, align 8
  %162 = icmp eq i64 %161, 0
  br i1 %162, label %289, label %163
163:
  %164 = add nsw i64 %126, 1
  br label %165
165:
  %166 = phi i64 [ %206, %204 ], [ 64, %163 ]
  %167 = phi i64 [ %205, %204 ], [ %161, %163 ]
  %168 = and i64 %167, 1
  %169 = icmp eq i64 %168, 0
  br i1 %169, label %204, label %170
170:
  %171 = load i64, ptr %30, align 8
  %172 = shl i64 %166, 3
  %173 = add i64 %171, %172
  %174 = inttoptr i64 %173 to ptr
  %175 = load i64, ptr %174, align 8
  %176 = icmp slt i64 %175, 1
  br i1 %176, label %202, label %177
177:
  %178 = add nsw i64 %175, -1
  %179 = load i64, ptr %29, align 8
  %180 = load i64, ptr %1, align 8
  %181 = shl nsw i64 %180, 3
  %182 = mul nsw i64 %181, %126
  %183 = add nsw i64 %182, %179
  %184 = mul nsw i64 %181, %178
  %185 = add nsw i64 %184, %179
  %186 = tail call i64 @llvm.smax.i64(i64 %180, i64 0)
  br label %187
187:
  %188 = phi i64 [ 0, %177 ], [ %193, %192 ]
  %189 = icmp eq i64 %188, %186
  br i1 %189, label %203, label %192
190:
  %191 = icmp ult i64 %197, %200
  br i1 %191, label %202, label %203
192:
  %193 = add nuw i64 %188, 1
  %194 = shl i64 %188, 3
  %195 = add i64 %183, %194
  %196 = inttoptr i64 %195 to ptr
  %197 = load i64, ptr %196, align 8
  %198 = add i64 %185, %194
  %199 = inttoptr i64 %198 to ptr
  %200 = load i64, ptr %199, align 8
  %201 = icmp eq i64 %197, %200
  br i1 %201, label %187, label %190
202:
  store i64 %164, ptr %174, align 8
  br label %203
203:
  store i64 1, ptr %31, align 8
  br label %204
204:
  %205 = ashr i64 %167, 1
  %206 = add nuw nsw i64 %166, 1
  %207 = icmp eq i64 %205, 0
  br i1 %207, label %289, label %165
208:
  %209 = icmp slt i64 %158, 1048577
  %210 = shl i64 %158, 3
  %211 = add i64 %210, 1024
  %212 = select i1 %209, i64 %211, i64 8389632
  %213 = load i64, ptr %30, align 8
  %214 = add i64 %213, %212
  %215 = inttoptr i64 %214 to ptr
  %216 = load i64, ptr %215, align 8
  %217 = icmp slt i64 %216, 1
  br i1 %217, label %285, label %218
218:
  %219 = add nsw i64 %216, -1
  %220 = load i64, ptr %29, align 8
  %221 = load i64, ptr %1, align 8
  %222 = shl nsw i64 %221, 3
  %223 = mul nsw i64 %222, %126
  %224 = add nsw i64 %223, %220
  %225 = mul nsw i64 %222, %219
  %226 = add nsw i64 %225, %220
  %227 = tail call i64 @llvm.smax.i64(i64 %221, i64 0)
  br label %228
228:
  %229 = phi i64 [ 0, %218 ], [ %234, %233 ]
  %230 = icmp eq i64 %229, %227
  br i1 %230, label %288, label %233
231:
  %232 = icmp ult i64 %238, %241
  br i1 %232, label %285, label %288
233:
  %234 = add nuw i64 %229, 1
  %235 = shl i64 %229, 3
  %236 = add i64 %224, %235
  %237 = inttoptr i64 %236 to ptr
  %238 = load i64, ptr %237, align 8
  %239 = add i64 %226, %235
  %240 = inttoptr i64 %239 to ptr
  %241 = load i64, ptr %240, align 8
  %242 = icmp eq i64 %238, %241
  br i1 %242, label %228, label %231
243:
  %244 = icmp eq i64 %140, %135
  %245 = select i1 %148, i1 %244, i1 false
  br i1 %245, label %246, label %291
246:
  %247 = add i64 %155, 24
  %248 = inttoptr i64 %247 to ptr
  %249 = load i64, ptr %248, align 8
  %250 = icmp eq i64 %249, 0
  br i1 %250, label %251, label %291
251:
  %252 = load i64, ptr %32, align 8
  %253 = icmp eq i64 %252, 0
  br i1 %253, label %291, label %254
254:
  %255 = load i64, ptr %30, align 8
  %256 = add i64 %255, 1024
  %257 = inttoptr i64 %256 to ptr
  %258 = load i64, ptr %257, align 8
  %259 = icmp slt i64 %258, 1
  br i1 %259, label %285, label %260
260:
  %261 = add nsw i64 %258, -1
  %262 = load i64, ptr %29, align 8
  %263 = load i64, ptr %1, align 8
  %264 = shl nsw i64 %263, 3
  %265 = mul nsw i64 %264, %126
  %266 = add nsw i64 %265, %262
  %267 = mul nsw i64 %264, %261
  %268 = add nsw i64 %267, %262
  %269 = tail call i64 @llvm.smax.i64(i64 %263, i64 0)
  br label %270
270:
  %271 = phi i64 [ 0, %260 ], [ %276, %275 ]
  %272 = icmp eq i64 %271, %269
  br i1 %272, label %288, label %275
273:
  %274 = icmp ult i64 %280, %283
  br i1 %274, label %285, label %288
275:
  %276 = add nuw i64 %271, 1
  %277 = shl i64 %271, 3
  %278 = add i64 %266, %277
  %279 = inttoptr i64 %278 to ptr
  %280 = load i64, ptr %279, align 8
  %281 = add i64 %268, %277
  %282 = inttoptr i64 %281 to ptr
  %283 = load i64, ptr %282, align 8
  %284 = icmp eq i64 %280, %283
  br i1 %284, label %270, label %273
285:
  %286 = phi ptr [ %215, %208 ], [ %215, %231 ], [ %257, %273 ], [ %257, %254 ]
  %287 = add nsw i64 %126, 1
  store i64 %287, ptr %286, align 8
  br label %288
288:
  store i64 1, ptr %31, align 8
  br label %291
289:
  %290 = icmp eq i64 %158, 0
  br i1 %290, label %243, label %208
291:
  %292 = load i64, ptr %33, align 8
  %293 = icmp eq i64 %292, 0
  br i1 %293, label %352, label %294
294:
  %295 = load i64, ptr %34, align 8
  %296 = load i64, ptr %35, align 8
  %297 = load i64, ptr %1, align 8
  %298 = and i64 %297, 1
  %299 = icmp eq i64 %298, 0
  br i1 %299, label %306, label %300
300:
  %301 = shl i64 %297, 3
  %302 = add i64 %132, -8
  %303 = add i64 %302, %301
  %304 = inttoptr i64 %303 to ptr
  %305 = load i64, ptr %304, align 8
  br label %306
306:
  %307 = phi i64 [ %305, %300 ], [ -7046029254386353131, %294 ]
  %308 = icmp slt i64 %297, 2
  br i1 %308, label %309, label %318
309:
  %310 = phi i64 [ %307, %318 ], [ %307, %306 ], [ %350, %328 ]
  %311 = mul i64 %310, -2960836687051489901
  %312 = lshr i64 %311, 49
  %313 = and i64 %312, %296
  %314 = shl i64 %297, 3
  %315 = mul i64 %314, %313
  %316 = add nsw i64 %315, %295
  %317 = icmp sgt i64 %297, 3
  br i1 %317, label %1658, label %1669
318:
  %319 = add nsw i64 %297, -1
  %320 = and i64 %319, -9223372036854775807
  %321 = icmp eq i64 %320, 1
  %322 = lshr i64 %319, 1
  %323 = zext i1 %321 to i64
  %324 = add nuw nsw i64 %322, %323
  %325 = icmp eq i64 %324, 0
  br i1 %325, label %309, label %326
326:
  %327 = add i64 %132, 8
  br label %328
328:
  %329 = phi i64 [ %307, %326 ], [ %350, %328 ]
  %330 = phi i64 [ %324, %326 ], [ %332, %328 ]
  %331 = phi i64 [ 0, %326 ], [ %333, %328 ]
  %332 = add nsw i64 %330, -1
  %333 = add nuw i64 %331, 2
  %334 = shl i64 %331, 3
  %335 = add i64 %334, %132
  %336 = inttoptr i64 %335 to ptr
  %337 = load i64, ptr %336, align 8
  %338 = xor i64 %337, -2960836687051489901
  %339 = add i64 %327, %334
  %340 = inttoptr i64 %339 to ptr
  %341 = load i64, ptr %340, align 8
  %342 = add i64 %331, -7046029254386353131
  %343 = xor i64 %341, %342
  %344 = zext i64 %338 to i128
  %345 = zext i64 %343 to i128
  %346 = mul nuw i128 %345, %344
  %347 = lshr i128 %346, 64
  %348 = xor i128 %347, %346
  %349 = trunc i128 %348 to i64
  %350 = xor i64 %329, %349
  %351 = icmp samesign ugt i64 %330, 1
  br i1 %351, label %328, label %309
352:
  %353 = phi i64 [ %136, %291 ], [ 0, %1690 ], [ %1774, %1773 ], [ %1771, %1770 ]
  %354 = trunc i64 %126 to i32
  %355 = insertelement <24 x i32> poison, i32 %354, i64 0
  %356 = shufflevector <24 x i32> %355, <24 x i32> poison, <24 x i32> zeroinitializer
  %357 = shl i64 %127, 2
  %358 = add i64 %357, %109
  %359 = inttoptr i64 %358 to ptr
  store <24 x i32> %356, ptr %359, align 4
  %360 = add i64 %353, -24
  %361 = icmp slt i64 %360, 1
  br i1 %361, label %1900, label %362
362:
  %363 = urem i64 %360, 24
  %364 = icmp ne i64 %363, 0
  %365 = udiv i64 %360, 24
  %366 = zext i1 %364 to i64
  %367 = add nuw nsw i64 %365, %366
  %368 = icmp eq i64 %367, 0
  br i1 %368, label %1900, label %369
369:
  %370 = phi i64 [ %372, %369 ], [ %367, %362 ]
  %371 = phi i64 [ %373, %369 ], [ 24, %362 ]
  %372 = add nsw i64 %370, -1
  %373 = add i64 %371, 24
  %374 = add nsw i64 %371, %127
  %375 = shl i64 %374, 2
  %376 = add i64 %375, %109
  %377 = inttoptr i64 %376 to ptr
  store <24 x i32> %356, ptr %377, align 4
  %378 = icmp samesign ugt i64 %370, 1
  br i1 %378, label %369, label %1900
379:
  %380 = phi i64 [ %126, %138 ], [ %110, %99 ], [ %1902, %1900 ]
  %381 = phi i64 [ 4, %138 ], [ 0, %99 ], [ 0, %1900 ]
  %382 = phi i64 [ %127, %138 ], [ 0, %99 ], [ %1901, %1900 ]
  %383 = phi i64 [ %128, %138 ], [ 0, %99 ], [ %145, %1900 ]
  %384 = phi i64 [ %129, %138 ], [ 0, %99 ], [ %147, %1900 ]
  %385 = load i64, ptr %36, align 8
  %386 = inttoptr i64 %385 to ptr
  %387 = load i64, ptr %386, align 8
  %388 = icmp eq i64 %387, 0
  br i1 %388, label %390, label %389
389:
  store i64 0, ptr %39, align 8
  br label %1913
390:
  %391 = load i64, ptr %40, align 8
  %392 = load i64, ptr %1, align 8
  %393 = icmp slt i64 %391, %392
  %394 = icmp sgt i64 %392, 4
  %395 = or i1 %393, %394
  br i1 %395, label %396, label %628
396:
  %397 = load i64, ptr %42, align 8
  %398 = load i64, ptr %45, align 8
  %399 = load i64, ptr %46, align 8
  %400 = icmp sgt i64 %391, 4
  %401 = add i64 %391, -5
  %402 = icmp ult i64 %401, 8
  %403 = icmp slt i64 %382, 1
  br i1 %402, label %404, label %410
404:
  br i1 %403, label %1652, label %405
405:
  %406 = add nsw i64 %391, -4
  %407 = shl nuw nsw i64 %406, 2
  %408 = and i64 %407, 9223372036854775800
  %409 = shl nuw nsw i64 %406, 3
  br label %559
410:
  br i1 %403, label %1652, label %411
411:
  %412 = add nsw i64 %391, -1
  %413 = icmp slt i64 %391, 2
  %414 = and i64 %412, -9223372036854775807
  %415 = icmp eq i64 %414, 1
  %416 = icmp ugt i64 %412, 1
  %417 = zext i1 %416 to i64
  %418 = zext i1 %415 to i64
  %419 = add nuw nsw i64 %418, %417
  %420 = and i64 %391, 1
  %421 = icmp eq i64 %420, 0
  %422 = shl i64 %412, 3
  %423 = tail call i64 @llvm.usub.sat.i64(i64 %391, i64 12)
  %424 = icmp sgt i64 %423, 0
  %425 = shl nsw i64 %423, 3
  %426 = sub nsw i64 %391, %423
  %427 = shl i64 %426, 2
  %428 = and i64 %427, -8
  %429 = add i64 %428, -16
  %430 = shl i64 %391, 3
  %431 = add i64 %430, -32
  %432 = icmp eq i64 %419, 0
  %433 = select i1 %413, i1 true, i1 %432
  br label %604
434:
  br i1 %424, label %435, label %477
435:
  %436 = phi i64 [ %475, %435 ], [ 0, %434 ]
  %437 = phi i64 [ %474, %435 ], [ -7046029254386353131, %434 ]
  %438 = shl nsw i64 %436, 3
  %439 = add nsw i64 %438, %609
  %440 = inttoptr i64 %439 to ptr
  %441 = load <8 x i32>, ptr %440, align 8
  %442 = add i64 %439, 32
  %443 = inttoptr i64 %442 to ptr
  %444 = load <8 x i32>, ptr %443, align 8
  %445 = add i64 %439, 64
  %446 = inttoptr i64 %445 to ptr
  %447 = load <8 x i32>, ptr %446, align 8
  %448 = add <8 x i32> %441, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %449 = bitcast <8 x i32> %448 to <4 x i64>
  %450 = bitcast <8 x i32> %448 to <4 x i64>
  %451 = and <4 x i64> %450, splat (i64 4294967295)
  %452 = lshr <4 x i64> %449, splat (i64 32)
  %453 = mul nuw <4 x i64> %451, %452
  %454 = add <8 x i32> %444, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %455 = bitcast <8 x i32> %454 to <4 x i64>
  %456 = bitcast <8 x i32> %454 to <4 x i64>
  %457 = and <4 x i64> %456, splat (i64 4294967295)
  %458 = lshr <4 x i64> %455, splat (i64 32)
  %459 = mul nuw <4 x i64> %457, %458
  %460 = add <8 x i32> %447, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %461 = bitcast <8 x i32> %460 to <4 x i64>
  %462 = bitcast <8 x i32> %460 to <4 x i64>
  %463 = and <4 x i64> %462, splat (i64 4294967295)
  %464 = lshr <4 x i64> %461, splat (i64 32)
  %465 = mul nuw <4 x i64> %463, %464
  %466 = add <4 x i64> %459, %453
  %467 = add <4 x i64> %466, %465
  %468 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %467)
  %469 = xor i64 %468, %437
  %470 = zext i64 %469 to i128
  %471 = mul nuw i128 %470, 15485907386658061715
  %472 = lshr i128 %471, 64
  %473 = xor i128 %472, %471
  %474 = trunc i128 %473 to i64
  %475 = add nuw nsw i64 %436, 12
  %476 = icmp slt i64 %475, %423
  br i1 %476, label %435, label %477
477:
  %478 = phi i64 [ -7046029254386353131, %434 ], [ %474, %435 ]
  %479 = add nsw i64 %609, %425
  %480 = inttoptr i64 %479 to ptr
  %481 = load <8 x i32>, ptr %480, align 8
  %482 = add i64 %429, %479
  %483 = inttoptr i64 %482 to ptr
  %484 = load <8 x i32>, ptr %483, align 8
  %485 = add i64 %431, %609
  %486 = inttoptr i64 %485 to ptr
  %487 = load <8 x i32>, ptr %486, align 8
  %488 = add <8 x i32> %481, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %489 = bitcast <8 x i32> %488 to <4 x i64>
  %490 = bitcast <8 x i32> %488 to <4 x i64>
  %491 = and <4 x i64> %490, splat (i64 4294967295)
  %492 = lshr <4 x i64> %489, splat (i64 32)
  %493 = mul nuw <4 x i64> %491, %492
  %494 = add <8 x i32> %484, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %495 = bitcast <8 x i32> %494 to <4 x i64>
  %496 = bitcast <8 x i32> %494 to <4 x i64>
  %497 = and <4 x i64> %496, splat (i64 4294967295)
  %498 = lshr <4 x i64> %495, splat (i64 32)
  %499 = mul nuw <4 x i64> %497, %498
  %500 = add <8 x i32> %487, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %501 = bitcast <8 x i32> %500 to <4 x i64>
  %502 = bitcast <8 x i32> %500 to <4 x i64>
  %503 = and <4 x i64> %502, splat (i64 4294967295)
  %504 = lshr <4 x i64> %501, splat (i64 32)
  %505 = mul nuw <4 x i64> %503, %504
  %506 = add <4 x i64> %499, %493
  %507 = add <4 x i64> %506, %505
  %508 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %507)
  %509 = xor i64 %508, %478
  %510 = zext i64 %509 to i128
  %511 = mul nuw i128 %510, 15485907386658061715
  %512 = lshr i128 %511, 64
  %513 = xor i128 %512, %511
  %514 = trunc i128 %513 to i64
  br label %610
515:
  br i1 %433, label %516, label %533
516:
  %517 = phi i64 [ -7046029254386353131, %515 ], [ %555, %535 ]
  br i1 %421, label %523, label %518
518:
  %519 = add i64 %609, %422
  %520 = inttoptr i64 %519 to ptr
  %521 = load i64, ptr %520, align 8
  %522 = xor i64 %521, %517
  br label %523
523:
  %524 = phi i64 [ %522, %518 ], [ %517, %516 ]
  %525 = lshr i64 %524, 32
  %526 = xor i64 %525, %524
  %527 = mul i64 %526, -2960836687051489901
  %528 = lshr i64 %527, 32
  %529 = xor i64 %528, %527
  %530 = mul i64 %529, -2960836687051489901
  %531 = lshr i64 %530, 32
  %532 = xor i64 %531, %530
  br label %610
533:
  %534 = add i64 %609, 8
  br label %535
535:
  %536 = phi i64 [ -7046029254386353131, %533 ], [ %555, %535 ]
  %537 = phi i64 [ 0, %533 ], [ %540, %535 ]
  %538 = phi i64 [ %419, %533 ], [ %539, %535 ]
  %539 = add nsw i64 %538, -1
  %540 = add nuw nsw i64 %537, 2
  %541 = shl i64 %537, 3
  %542 = add i64 %541, %609
  %543 = inttoptr i64 %542 to ptr
  %544 = load i64, ptr %543, align 8
  %545 = xor i64 %544, -2960836687051489901
  %546 = add i64 %534, %541
  %547 = inttoptr i64 %546 to ptr
  %548 = load i64, ptr %547, align 8
  %549 = xor i64 %548, %536
  %550 = zext i64 %545 to i128
  %551 = zext i64 %549 to i128
  %552 = mul nuw i128 %551, %550
  %553 = lshr i128 %552, 64
  %554 = xor i128 %553, %552
  %555 = trunc i128 %554 to i64
  %556 = icmp sgt i64 %538, 1
  br i1 %556, label %535, label %516
557:
  %558 = sub nsw i64 64, %399
  br label %616
559:
  %560 = phi i64 [ 0, %405 ], [ %561, %559 ]
  %561 = add nuw nsw i64 %560, 1
  %562 = shl i64 %560, 3
  %563 = mul nsw i64 %562, %392
  %564 = add nsw i64 %563, %108
  %565 = inttoptr i64 %564 to ptr
  %566 = load <8 x i32>, ptr %565, align 8
  %567 = add i64 %564, %408
  %568 = inttoptr i64 %567 to ptr
  %569 = load <8 x i32>, ptr %568, align 8
  %570 = add i64 %564, %409
  %571 = inttoptr i64 %570 to ptr
  %572 = load <8 x i32>, ptr %571, align 8
  %573 = add <8 x i32> %566, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %574 = bitcast <8 x i32> %573 to <4 x i64>
  %575 = bitcast <8 x i32> %573 to <4 x i64>
  %576 = and <4 x i64> %575, splat (i64 4294967295)
  %577 = lshr <4 x i64> %574, splat (i64 32)
  %578 = mul nuw <4 x i64> %576, %577
  %579 = add <8 x i32> %569, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %580 = bitcast <8 x i32> %579 to <4 x i64>
  %581 = bitcast <8 x i32> %579 to <4 x i64>
  %582 = and <4 x i64> %581, splat (i64 4294967295)
  %583 = lshr <4 x i64> %580, splat (i64 32)
  %584 = mul nuw <4 x i64> %582, %583
  %585 = add <8 x i32> %572, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %586 = bitcast <8 x i32> %585 to <4 x i64>
  %587 = bitcast <8 x i32> %585 to <4 x i64>
  %588 = and <4 x i64> %587, splat (i64 4294967295)
  %589 = lshr <4 x i64> %586, splat (i64 32)
  %590 = mul nuw <4 x i64> %588, %589
  %591 = add <4 x i64> %584, %578
  %592 = add <4 x i64> %591, %590
  %593 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %592)
  %594 = xor i64 %593, -7046029254386353131
  %595 = zext i64 %594 to i128
  %596 = mul nuw i128 %595, 15485907386658061715
  %597 = lshr i128 %596, 64
  %598 = xor i128 %597, %596
  %599 = trunc i128 %598 to i64
  %600 = or i64 %599, 4294967296
  %601 = add i64 %562, %397
  %602 = inttoptr i64 %601 to ptr
  store i64 %600, ptr %602, align 8
  %603 = icmp eq i64 %561, %382
  br i1 %603, label %557, label %559
604:
  %605 = phi i64 [ 0, %411 ], [ %606, %610 ]
  %606 = add nuw nsw i64 %605, 1
  %607 = shl i64 %605, 3
  %608 = mul nsw i64 %607, %392
  %609 = add nsw i64 %608, %108
  br i1 %400, label %434, label %515
610:
  %611 = phi i64 [ %514, %477 ], [ %532, %523 ]
  %612 = or i64 %611, 4294967296
  %613 = add i64 %607, %397
  %614 = inttoptr i64 %613 to ptr
  store i64 %612, ptr %614, align 8
  %615 = icmp eq i64 %606, %382
  br i1 %615, label %557, label %604
616:
  %617 = phi i64 [ 0, %557 ], [ %618, %616 ]
  %618 = add nuw nsw i64 %617, 1
  %619 = shl i64 %617, 3
  %620 = add i64 %619, %397
  %621 = inttoptr i64 %620 to ptr
  %622 = load i64, ptr %621, align 8
  %623 = lshr i64 %622, %558
  %624 = shl nsw i64 %623, 6
  %625 = add nsw i64 %624, %398
  %626 = inttoptr i64 %625 to ptr
  tail call void @llvm.prefetch.p0(ptr %626, i32 0, i32 3, i32 1)
  %627 = icmp eq i64 %618, %382
  br i1 %627, label %1652, label %616
628:
  %629 = load i64, ptr %41, align 8
  %630 = icmp eq i64 %104, %629
  br i1 %630, label %635, label %631
631:
  %632 = load i64, ptr %33, align 8
  %633 = icmp eq i64 %632, 0
  %634 = select i1 %633, i64 %380, i64 %110
  br label %635
635:
  %636 = phi i64 [ %110, %628 ], [ %634, %631 ]
  %637 = load i64, ptr %42, align 8
  %638 = load i64, ptr %43, align 8
  %639 = load i64, ptr %44, align 8
  %640 = load i64, ptr %35, align 8
  switch i64 %392, label %1316 [
    i64 1, label %641
    i64 2, label %764
    i64 3, label %927
    i64 4, label %1116
  ]
641:
  %642 = load i64, ptr %29, align 8
  %643 = load i64, ptr %45, align 8
  %644 = load i64, ptr %46, align 8
  %645 = sub i64 %380, %636
  %646 = icmp slt i64 %645, 1
  br i1 %646, label %647, label %694
647:
  %648 = icmp sgt i64 %382, 0
  br i1 %648, label %710, label %1652
649:
  %650 = icmp eq i64 %762, 0
  br i1 %650, label %691, label %651
651:
  %652 = phi i64 [ %689, %651 ], [ %735, %649 ]
  %653 = phi i64 [ %657, %651 ], [ %762, %649 ]
  %654 = tail call i64 @llvm.cttz.i64(i64 %653, i1 true)
  %655 = add nsw i64 %654, %737
  %656 = add nsw i64 %653, -1
  %657 = and i64 %656, %653
  %658 = shl nsw i64 %655, 3
  %659 = add nsw i64 %658, %108
  %660 = inttoptr i64 %659 to ptr
  %661 = load i64, ptr %660, align 8
  %662 = xor i64 %661, -7046029254386353131
  %663 = lshr i64 %662, 32
  %664 = xor i64 %663, %662
  %665 = mul i64 %664, -2960836687051489901
  %666 = lshr i64 %665, 32
  %667 = xor i64 %666, %665
  %668 = mul i64 %667, -2960836687051489901
  %669 = lshr i64 %668, 32
  %670 = xor i64 %669, %668
  %671 = or i64 %670, 4294967296
  %672 = shl i64 %652, 3
  %673 = add i64 %672, %637
  %674 = inttoptr i64 %673 to ptr
  store i64 %671, ptr %674, align 8
  %675 = lshr i64 %671, %733
  %676 = shl nsw i64 %675, 6
  %677 = add nsw i64 %676, %643
  %678 = inttoptr i64 %677 to ptr
  tail call void @llvm.prefetch.p0(ptr %678, i32 0, i32 3, i32 1)
  %679 = add nsw i64 %672, %108
  %680 = load i64, ptr %660, align 8
  %681 = inttoptr i64 %679 to ptr
  store i64 %680, ptr %681, align 8
  %682 = shl i64 %655, 2
  %683 = add i64 %682, %109
  %684 = inttoptr i64 %683 to ptr
  %685 = load i32, ptr %684, align 4
  %686 = shl i64 %652, 2
  %687 = add i64 %686, %109
  %688 = inttoptr i64 %687 to ptr
  store i32 %685, ptr %688, align 4
  %689 = add nsw i64 %652, 1
  %690 = icmp eq i64 %657, 0
  br i1 %690, label %691, label %651
691:
  %692 = phi i64 [ %735, %649 ], [ %735, %734 ], [ %689, %651 ]
  %693 = icmp samesign ugt i64 %736, 1
  br i1 %693, label %734, label %1652
694:
  %695 = phi i64 [ %697, %694 ], [ %645, %641 ]
  %696 = phi i64 [ %698, %694 ], [ %636, %641 ]
  %697 = add nsw i64 %695, -1
  %698 = add i64 %696, 1
  %699 = shl nsw i64 %696, 3
  %700 = add nsw i64 %699, %642
  %701 = inttoptr i64 %700 to ptr
  %702 = load i64, ptr %701, align 8
  %703 = mul i64 %702, -2960836687051489901
  %704 = lshr i64 %703, 49
  %705 = and i64 %704, %640
  %706 = shl nuw nsw i64 %705, 3
  %707 = add nsw i64 %706, %639
  %708 = inttoptr i64 %707 to ptr
  store i64 %702, ptr %708, align 8
  %709 = icmp samesign ugt i64 %695, 1
  br i1 %709, label %694, label %647
710:
  %711 = phi i64 [ %712, %710 ], [ 0, %647 ]
  %712 = add nuw nsw i64 %711, 1
  %713 = shl i64 %711, 3
  %714 = add nsw i64 %713, %108
  %715 = inttoptr i64 %714 to ptr
  %716 = load i64, ptr %715, align 8
  %717 = mul i64 %716, -2960836687051489901
  %718 = lshr i64 %717, 49
  %719 = and i64 %718, %640
  %720 = shl nuw nsw i64 %719, 3
  %721 = add nsw i64 %720, %639
  %722 = add i64 %713, %638
  %723 = inttoptr i64 %722 to ptr
  store i64 %721, ptr %723, align 8
  %724 = icmp eq i64 %382, %712
  br i1 %724, label %725, label %710
725:
  %726 = urem i64 %382, 60
  %727 = icmp ne i64 %726, 0
  %728 = udiv i64 %382, 60
  %729 = zext i1 %727 to i64
  %730 = add nuw nsw i64 %728, %729
  %731 = icmp eq i64 %730, 0
  br i1 %731, label %1652, label %732
732:
  %733 = sub nsw i64 64, %644
  br label %734
734:
  %735 = phi i64 [ 0, %732 ], [ %692, %691 ]
  %736 = phi i64 [ %730, %732 ], [ %738, %691 ]
  %737 = phi i64 [ 0, %732 ], [ %739, %691 ]
  %738 = add nsw i64 %736, -1
  %739 = add i64 %737, 60
  %740 = tail call i64 @llvm.smin.i64(i64 %739, i64 %382)
  %741 = sub i64 %740, %737
  %742 = icmp slt i64 %741, 1
  br i1 %742, label %691, label %743
743:
  %744 = phi i64 [ %762, %743 ], [ 0, %734 ]
  %745 = phi i64 [ %747, %743 ], [ %741, %734 ]
  %746 = phi i64 [ %748, %743 ], [ %737, %734 ]
  %747 = add nsw i64 %745, -1
  %748 = add i64 %746, 1
  %749 = shl i64 %746, 3
  %750 = add i64 %749, %638
  %751 = inttoptr i64 %750 to ptr
  %752 = load i64, ptr %751, align 8
  %753 = add nsw i64 %749, %108
  %754 = inttoptr i64 %753 to ptr
  %755 = load i64, ptr %754, align 8
  %756 = inttoptr i64 %752 to ptr
  %757 = load i64, ptr %756, align 8
  %758 = icmp ne i64 %755, %757
  %759 = zext i1 %758 to i64
  store i64 %755, ptr %756, align 8
  %760 = sub nsw i64 %746, %737
  %761 = shl nuw i64 %759, %760
  %762 = or i64 %761, %744
  %763 = icmp samesign ugt i64 %745, 1
  br i1 %763, label %743, label %649
764:
  %765 = load i64, ptr %29, align 8
  %766 = load i64, ptr %45, align 8
  %767 = load i64, ptr %46, align 8
  %768 = sub i64 %380, %636
  %769 = icmp slt i64 %768, 1
  br i1 %769, label %770, label %828
770:
  %771 = icmp sgt i64 %382, 0
  br i1 %771, label %857, label %1652
772:
  %773 = icmp eq i64 %925, 0
  br i1 %773, label %825, label %774
774:
  %775 = phi i64 [ %823, %774 ], [ %895, %772 ]
  %776 = phi i64 [ %795, %774 ], [ %925, %772 ]
  %777 = tail call i64 @llvm.cttz.i64(i64 %776, i1 true)
  %778 = add nsw i64 %777, %897
  %779 = shl nsw i64 %778, 4
  %780 = add nsw i64 %779, %108
  %781 = add i64 %780, 8
  %782 = inttoptr i64 %780 to ptr
  %783 = load i64, ptr %782, align 8
  %784 = xor i64 %783, -2960836687051489901
  %785 = inttoptr i64 %781 to ptr
  %786 = load i64, ptr %785, align 8
  %787 = xor i64 %786, -7046029254386353131
  %788 = zext i64 %784 to i128
  %789 = zext i64 %787 to i128
  %790 = mul nuw i128 %789, %788
  %791 = lshr i128 %790, 64
  %792 = xor i128 %791, %790
  %793 = trunc i128 %792 to i64
  %794 = add nsw i64 %776, -1
  %795 = and i64 %794, %776
  %796 = lshr i64 %793, 32
  %797 = xor i64 %796, %793
  %798 = mul i64 %797, -2960836687051489901
  %799 = lshr i64 %798, 32
  %800 = xor i64 %799, %798
  %801 = mul i64 %800, -2960836687051489901
  %802 = lshr i64 %801, 32
  %803 = xor i64 %802, %801
  %804 = or i64 %803, 4294967296
  %805 = shl i64 %775, 3
  %806 = add i64 %805, %637
  %807 = inttoptr i64 %806 to ptr
  store i64 %804, ptr %807, align 8
  %808 = lshr i64 %804, %893
  %809 = shl nsw i64 %808, 6
  %810 = add nsw i64 %809, %766
  %811 = inttoptr i64 %810 to ptr
  tail call void @llvm.prefetch.p0(ptr %811, i32 0, i32 3, i32 1)
  %812 = shl nsw i64 %775, 4
  %813 = add nsw i64 %812, %108
  %814 = load <2 x i64>, ptr %782, align 8
  %815 = inttoptr i64 %813 to ptr
  store <2 x i64> %814, ptr %815, align 8
  %816 = shl i64 %778, 2
  %817 = add i64 %816, %109
  %818 = inttoptr i64 %817 to ptr
  %819 = load i32, ptr %818, align 4
  %820 = shl i64 %775, 2
  %821 = add i64 %820, %109
  %822 = inttoptr i64 %821 to ptr
  store i32 %819, ptr %822, align 4
  %823 = add nsw i64 %775, 1
  %824 = icmp eq i64 %795, 0
  br i1 %824, label %825, label %774
825:
  %826 = phi i64 [ %895, %772 ], [ %895, %894 ], [ %823, %774 ]
  %827 = icmp samesign ugt i64 %896, 1
  br i1 %827, label %894, label %1652
828:
  %829 = phi i64 [ %847, %828 ], [ %768, %764 ]
  %830 = phi i64 [ %848, %828 ], [ %636, %764 ]
  %831 = shl nsw i64 %830, 4
  %832 = add nsw i64 %831, %765
  %833 = add i64 %832, 8
  %834 = inttoptr i64 %832 to ptr
  %835 = load i64, ptr %834, align 8
  %836 = xor i64 %835, -2960836687051489901
  %837 = inttoptr i64 %833 to ptr
  %838 = load i64, ptr %837, align 8
  %839 = xor i64 %838, -7046029254386353131
  %840 = zext i64 %836 to i128
  %841 = zext i64 %839 to i128
  %842 = mul nuw i128 %841, %840
  %843 = lshr i128 %842, 64
  %844 = xor i128 %843, %842
  %845 = trunc i128 %844 to i64
  %846 = xor i64 %845, -7046029254386353131
  %847 = add nsw i64 %829, -1
  %848 = add i64 %830, 1
  %849 = mul i64 %846, -2960836687051489901
  %850 = lshr i64 %849, 49
  %851 = and i64 %850, %640
  %852 = shl nuw nsw i64 %851, 4
  %853 = add nsw i64 %852, %639
  %854 = load <2 x i64>, ptr %834, align 8
  %855 = inttoptr i64 %853 to ptr
  store <2 x i64> %854, ptr %855, align 8
  %856 = icmp samesign ugt i64 %829, 1
  br i1 %856, label %828, label %770
857:
  %858 = phi i64 [ %875, %857 ], [ 0, %770 ]
  %859 = shl nsw i64 %858, 4
  %860 = add nsw i64 %859, %108
  %861 = add i64 %860, 8
  %862 = inttoptr i64 %860 to ptr
  %863 = load i64, ptr %862, align 8
  %864 = xor i64 %863, -2960836687051489901
  %865 = inttoptr i64 %861 to ptr
  %866 = load i64, ptr %865, align 8
  %867 = xor i64 %866, -7046029254386353131
  %868 = zext i64 %864 to i128
  %869 = zext i64 %867 to i128
  %870 = mul nuw i128 %869, %868
  %871 = lshr i128 %870, 64
  %872 = xor i128 %871, %870
  %873 = trunc i128 %872 to i64
  %874 = xor i64 %873, -7046029254386353131
  %875 = add nuw nsw i64 %858, 1
  %876 = mul i64 %874, -2960836687051489901
  %877 = lshr i64 %876, 49
  %878 = and i64 %877, %640
  %879 = shl nuw nsw i64 %878, 4
  %880 = add nsw i64 %879, %639
  %881 = shl i64 %858, 3
  %882 = add i64 %881, %638
  %883 = inttoptr i64 %882 to ptr
  store i64 %880, ptr %883, align 8
  %884 = icmp eq i64 %382, %875
  br i1 %884, label %885, label %857
885:
  %886 = urem i64 %382, 60
  %887 = icmp ne i64 %886, 0
  %888 = udiv i64 %382, 60
  %889 = zext i1 %887 to i64
  %890 = add nuw nsw i64 %888, %889
  %891 = icmp eq i64 %890, 0
  br i1 %891, label %1652, label %892
892:
  %893 = sub nsw i64 64, %767
  br label %894
894:
  %895 = phi i64 [ 0, %892 ], [ %826, %825 ]
  %896 = phi i64 [ %890, %892 ], [ %898, %825 ]
  %897 = phi i64 [ 0, %892 ], [ %899, %825 ]
  %898 = add nsw i64 %896, -1
  %899 = add i64 %897, 60
  %900 = tail call i64 @llvm.smin.i64(i64 %899, i64 %382)
  %901 = sub i64 %900, %897
  %902 = icmp slt i64 %901, 1
  br i1 %902, label %825, label %903
903:
  %904 = phi i64 [ %925, %903 ], [ 0, %894 ]
  %905 = phi i64 [ %907, %903 ], [ %901, %894 ]
  %906 = phi i64 [ %908, %903 ], [ %897, %894 ]
  %907 = add nsw i64 %905, -1
  %908 = add i64 %906, 1
  %909 = shl i64 %906, 3
  %910 = add i64 %909, %638
  %911 = inttoptr i64 %910 to ptr
  %912 = load i64, ptr %911, align 8
  %913 = shl nsw i64 %906, 4
  %914 = add nsw i64 %913, %108
  %915 = inttoptr i64 %914 to ptr
  %916 = load <2 x i64>, ptr %915, align 8
  %917 = inttoptr i64 %912 to ptr
  %918 = load <2 x i64>, ptr %917, align 8
  %919 = icmp ne <2 x i64> %916, %918
  %920 = bitcast <2 x i1> %919 to i2
  %921 = icmp ne i2 %920, 0
  %922 = zext i1 %921 to i64
  store <2 x i64> %916, ptr %917, align 8
  %923 = sub nsw i64 %906, %897
  %924 = shl nuw i64 %922, %923
  %925 = or i64 %924, %904
  %926 = icmp samesign ugt i64 %905, 1
  br i1 %926, label %903, label %772
927:
  %928 = load i64, ptr %29, align 8
  %929 = load i64, ptr %45, align 8
  %930 = load i64, ptr %46, align 8
  %931 = sub i64 %380, %636
  %932 = icmp slt i64 %931, 1
  br i1 %932, label %933, label %998
933:
  %934 = icmp sgt i64 %382, 0
  br i1 %934, label %1033, label %1652
935:
  %936 = icmp eq i64 %1114, 0
  br i1 %936, label %995, label %937
937:
  %938 = phi i64 [ %993, %937 ], [ %1074, %935 ]
  %939 = phi i64 [ %958, %937 ], [ %1114, %935 ]
  %940 = tail call i64 @llvm.cttz.i64(i64 %939, i1 true)
  %941 = add nsw i64 %940, %1076
  %942 = mul nsw i64 %941, 24
  %943 = add nsw i64 %942, %108
  %944 = add i64 %943, 8
  %945 = inttoptr i64 %943 to ptr
  %946 = load i64, ptr %945, align 8
  %947 = xor i64 %946, -2960836687051489901
  %948 = inttoptr i64 %944 to ptr
  %949 = load i64, ptr %948, align 8
  %950 = xor i64 %949, -7046029254386353131
  %951 = zext i64 %947 to i128
  %952 = zext i64 %950 to i128
  %953 = mul nuw i128 %952, %951
  %954 = lshr i128 %953, 64
  %955 = xor i128 %954, %953
  %956 = trunc i128 %955 to i64
  %957 = add nsw i64 %939, -1
  %958 = and i64 %957, %939
  %959 = add i64 %943, 16
  %960 = inttoptr i64 %959 to ptr
  %961 = load i64, ptr %960, align 8
  %962 = xor i64 %961, %956
  %963 = lshr i64 %962, 32
  %964 = xor i64 %963, %962
  %965 = mul i64 %964, -2960836687051489901
  %966 = lshr i64 %965, 32
  %967 = xor i64 %966, %965
  %968 = mul i64 %967, -2960836687051489901
  %969 = lshr i64 %968, 32
  %970 = xor i64 %969, %968
  %971 = or i64 %970, 4294967296
  %972 = shl i64 %938, 3
  %973 = add i64 %972, %637
  %974 = inttoptr i64 %973 to ptr
  store i64 %971, ptr %974, align 8
  %975 = lshr i64 %971, %1072
  %976 = shl nsw i64 %975, 6
  %977 = add nsw i64 %976, %929
  %978 = inttoptr i64 %977 to ptr
  tail call void @llvm.prefetch.p0(ptr %978, i32 0, i32 3, i32 1)
  %979 = mul nsw i64 %938, 24
  %980 = add nsw i64 %979, %108
  %981 = load <2 x i64>, ptr %945, align 8
  %982 = inttoptr i64 %980 to ptr
  store <2 x i64> %981, ptr %982, align 8
  %983 = load i64, ptr %960, align 8
  %984 = add i64 %980, 16
  %985 = inttoptr i64 %984 to ptr
  store i64 %983, ptr %985, align 8
  %986 = shl i64 %941, 2
  %987 = add i64 %986, %109
  %988 = inttoptr i64 %987 to ptr
  %989 = load i32, ptr %988, align 4
  %990 = shl i64 %938, 2
  %991 = add i64 %990, %109
  %992 = inttoptr i64 %991 to ptr
  store i32 %989, ptr %992, align 4
  %993 = add nsw i64 %938, 1
  %994 = icmp eq i64 %958, 0
  br i1 %994, label %995, label %937
995:
  %996 = phi i64 [ %1074, %935 ], [ %1074, %1073 ], [ %993, %937 ]
  %997 = icmp samesign ugt i64 %1075, 1
  br i1 %997, label %1073, label %1652
998:
  %999 = phi i64 [ %1020, %998 ], [ %931, %927 ]
  %1000 = phi i64 [ %1021, %998 ], [ %636, %927 ]
  %1001 = mul nsw i64 %1000, 24
  %1002 = add nsw i64 %1001, %928
  %1003 = add i64 %1002, 16
  %1004 = inttoptr i64 %1003 to ptr
  %1005 = load i64, ptr %1004, align 8
  %1006 = add i64 %1002, 8
  %1007 = inttoptr i64 %1002 to ptr
  %1008 = load i64, ptr %1007, align 8
  %1009 = xor i64 %1008, -2960836687051489901
  %1010 = inttoptr i64 %1006 to ptr
  %1011 = load i64, ptr %1010, align 8
  %1012 = xor i64 %1011, -7046029254386353131
  %1013 = zext i64 %1009 to i128
  %1014 = zext i64 %1012 to i128
  %1015 = mul nuw i128 %1014, %1013
  %1016 = lshr i128 %1015, 64
  %1017 = xor i128 %1016, %1015
  %1018 = trunc i128 %1017 to i64
  %1019 = xor i64 %1005, %1018
  %1020 = add nsw i64 %999, -1
  %1021 = add i64 %1000, 1
  %1022 = mul i64 %1019, -2960836687051489901
  %1023 = lshr i64 %1022, 49
  %1024 = and i64 %1023, %640
  %1025 = mul nuw nsw i64 %1024, 24
  %1026 = add nsw i64 %1025, %639
  %1027 = load <2 x i64>, ptr %1007, align 8
  %1028 = inttoptr i64 %1026 to ptr
  store <2 x i64> %1027, ptr %1028, align 8
  %1029 = load i64, ptr %1004, align 8
  %1030 = add i64 %1026, 16
  %1031 = inttoptr i64 %1030 to ptr
  store i64 %1029, ptr %1031, align 8
  %1032 = icmp samesign ugt i64 %999, 1
  br i1 %1032, label %998, label %933
1033:
  %1034 = phi i64 [ %1054, %1033 ], [ 0, %933 ]
  %1035 = mul nuw nsw i64 %1034, 24
  %1036 = add nsw i64 %1035, %108
  %1037 = add i64 %1036, 16
  %1038 = inttoptr i64 %1037 to ptr
  %1039 = load i64, ptr %1038, align 8
  %1040 = add i64 %1036, 8
  %1041 = inttoptr i64 %1036 to ptr
  %1042 = load i64, ptr %1041, align 8
  %1043 = xor i64 %1042, -2960836687051489901
  %1044 = inttoptr i64 %1040 to ptr
  %1045 = load i64, ptr %1044, align 8
  %1046 = xor i64 %1045, -7046029254386353131
  %1047 = zext i64 %1043 to i128
  %1048 = zext i64 %1046 to i128
  %1049 = mul nuw i128 %1048, %1047
  %1050 = lshr i128 %1049, 64
  %1051 = xor i128 %1050, %1049
  %1052 = trunc i128 %1051 to i64
  %1053 = xor i64 %1039, %1052
  %1054 = add nuw nsw i64 %1034, 1
  %1055 = mul i64 %1053, -2960836687051489901
  %1056 = lshr i64 %1055, 49
  %1057 = and i64 %1056, %640
  %1058 = mul nuw nsw i64 %1057, 24
  %1059 = add nsw i64 %1058, %639
  %1060 = shl i64 %1034, 3
  %1061 = add i64 %1060, %638
  %1062 = inttoptr i64 %1061 to ptr
  store i64 %1059, ptr %1062, align 8
  %1063 = icmp eq i64 %382, %1054
  br i1 %1063, label %1064, label %1033
1064:
  %1065 = urem i64 %382, 60
  %1066 = icmp ne i64 %1065, 0
  %1067 = udiv i64 %382, 60
  %1068 = zext i1 %1066 to i64
  %1069 = add nuw nsw i64 %1067, %1068
  %1070 = icmp eq i64 %1069, 0
  br i1 %1070, label %1652, label %1071
1071:
  %1072 = sub nsw i64 64, %930
  br label %1073
1073:
  %1074 = phi i64 [ 0, %1071 ], [ %996, %995 ]
  %1075 = phi i64 [ %1069, %1071 ], [ %1077, %995 ]
  %1076 = phi i64 [ 0, %1071 ], [ %1078, %995 ]
  %1077 = add nsw i64 %1075, -1
  %1078 = add i64 %1076, 60
  %1079 = tail call i64 @llvm.smin.i64(i64 %1078, i64 %382)
  %1080 = sub i64 %1079, %1076
  %1081 = icmp slt i64 %1080, 1
  br i1 %1081, label %995, label %1082
1082:
  %1083 = phi i64 [ %1114, %1082 ], [ 0, %1073 ]
  %1084 = phi i64 [ %1086, %1082 ], [ %1080, %1073 ]
  %1085 = phi i64 [ %1087, %1082 ], [ %1076, %1073 ]
  %1086 = add nsw i64 %1084, -1
  %1087 = add i64 %1085, 1
  %1088 = shl i64 %1085, 3
  %1089 = add i64 %1088, %638
  %1090 = inttoptr i64 %1089 to ptr
  %1091 = load i64, ptr %1090, align 8
  %1092 = mul nsw i64 %1085, 24
  %1093 = add nsw i64 %1092, %108
  %1094 = inttoptr i64 %1093 to ptr
  %1095 = load <2 x i64>, ptr %1094, align 8
  %1096 = inttoptr i64 %1091 to ptr
  %1097 = load <2 x i64>, ptr %1096, align 8
  %1098 = icmp ne <2 x i64> %1095, %1097
  %1099 = bitcast <2 x i1> %1098 to i2
  %1100 = add i64 %1093, 16
  %1101 = inttoptr i64 %1100 to ptr
  %1102 = load i64, ptr %1101, align 8
  %1103 = add i64 %1091, 16
  %1104 = inttoptr i64 %1103 to ptr
  %1105 = load i64, ptr %1104, align 8
  %1106 = icmp ne i64 %1102, %1105
  %1107 = zext i1 %1106 to i2
  %1108 = or i2 %1107, %1099
  %1109 = icmp ne i2 %1108, 0
  %1110 = zext i1 %1109 to i64
  store <2 x i64> %1095, ptr %1096, align 8
  %1111 = load i64, ptr %1101, align 8
  store i64 %1111, ptr %1104, align 8
  %1112 = sub nsw i64 %1085, %1076
  %1113 = shl nuw i64 %1110, %1112
  %1114 = or i64 %1113, %1083
  %1115 = icmp samesign ugt i64 %1084, 1
  br i1 %1115, label %1082, label %935
1116:
  %1117 = load i64, ptr %29, align 8
  %1118 = load i64, ptr %45, align 8
  %1119 = load i64, ptr %46, align 8
  %1120 = sub i64 %380, %636
  %1121 = icmp slt i64 %1120, 1
  br i1 %1121, label %1158, label %1270
1122:
  %1123 = add nsw i64 %1271, -1
  %1124 = add i64 %1272, 1
  %1125 = mul i64 %1156, -2960836687051489901
  %1126 = lshr i64 %1125, 49
  %1127 = and i64 %1126, %640
  %1128 = shl nuw nsw i64 %1127, 5
  %1129 = add nsw i64 %1128, %639
  %1130 = inttoptr i64 %1274 to ptr
  %1131 = load <4 x i64>, ptr %1130, align 8
  %1132 = inttoptr i64 %1129 to ptr
  store <4 x i64> %1131, ptr %1132, align 8
  %1133 = icmp sgt i64 %1271, 1
  br i1 %1133, label %1270, label %1158
1134:
  %1135 = phi i64 [ -7046029254386353131, %1270 ], [ %1156, %1134 ]
  %1136 = phi i64 [ 2, %1270 ], [ %1138, %1134 ]
  %1137 = phi i64 [ 0, %1270 ], [ %1139, %1134 ]
  %1138 = add nsw i64 %1136, -1
  %1139 = add nuw nsw i64 %1137, 2
  %1140 = shl i64 %1137, 3
  %1141 = add i64 %1140, %1274
  %1142 = inttoptr i64 %1141 to ptr
  %1143 = load i64, ptr %1142, align 8
  %1144 = xor i64 %1143, -2960836687051489901
  %1145 = add i64 %1275, %1140
  %1146 = inttoptr i64 %1145 to ptr
  %1147 = load i64, ptr %1146, align 8
  %1148 = add nuw nsw i64 %1137, -7046029254386353131
  %1149 = xor i64 %1147, %1148
  %1150 = zext i64 %1144 to i128
  %1151 = zext i64 %1149 to i128
  %1152 = mul nuw i128 %1151, %1150
  %1153 = lshr i128 %1152, 64
  %1154 = xor i128 %1153, %1152
  %1155 = trunc i128 %1154 to i64
  %1156 = xor i64 %1135, %1155
  %1157 = icmp samesign ugt i64 %1136, 1
  br i1 %1157, label %1134, label %1122
1158:
  %1159 = icmp sgt i64 %382, 0
  br i1 %1159, label %1276, label %1652
1160:
  %1161 = add nuw nsw i64 %1277, 1
  %1162 = mul i64 %1193, -2960836687051489901
  %1163 = lshr i64 %1162, 49
  %1164 = and i64 %1163, %640
  %1165 = shl nuw nsw i64 %1164, 5
  %1166 = add nsw i64 %1165, %639
  %1167 = shl i64 %1277, 3
  %1168 = add i64 %1167, %638
  %1169 = inttoptr i64 %1168 to ptr
  store i64 %1166, ptr %1169, align 8
  %1170 = icmp eq i64 %382, %1161
  br i1 %1170, label %1195, label %1276
1171:
  %1172 = phi i64 [ -7046029254386353131, %1276 ], [ %1193, %1171 ]
  %1173 = phi i64 [ 2, %1276 ], [ %1175, %1171 ]
  %1174 = phi i64 [ 0, %1276 ], [ %1176, %1171 ]
  %1175 = add nsw i64 %1173, -1
  %1176 = add nuw nsw i64 %1174, 2
  %1177 = shl i64 %1174, 3
  %1178 = add i64 %1177, %1279
  %1179 = inttoptr i64 %1178 to ptr
  %1180 = load i64, ptr %1179, align 8
  %1181 = xor i64 %1180, -2960836687051489901
  %1182 = add i64 %1280, %1177
  %1183 = inttoptr i64 %1182 to ptr
  %1184 = load i64, ptr %1183, align 8
  %1185 = add nuw nsw i64 %1174, -7046029254386353131
  %1186 = xor i64 %1184, %1185
  %1187 = zext i64 %1181 to i128
  %1188 = zext i64 %1186 to i128
  %1189 = mul nuw i128 %1188, %1187
  %1190 = lshr i128 %1189, 64
  %1191 = xor i128 %1190, %1189
  %1192 = trunc i128 %1191 to i64
  %1193 = xor i64 %1172, %1192
  %1194 = icmp samesign ugt i64 %1173, 1
  br i1 %1194, label %1171, label %1160
1195:
  %1196 = urem i64 %382, 60
  %1197 = icmp ne i64 %1196, 0
  %1198 = udiv i64 %382, 60
  %1199 = zext i1 %1197 to i64
  %1200 = add nuw nsw i64 %1198, %1199
  %1201 = icmp eq i64 %1200, 0
  br i1 %1201, label %1652, label %1281
1202:
  %1203 = icmp eq i64 %1314, 0
  br i1 %1203, label %1267, label %1204
1204:
  %1205 = phi i64 [ %1243, %1212 ], [ %1284, %1202 ]
  %1206 = phi i64 [ %1214, %1212 ], [ %1314, %1202 ]
  %1207 = tail call i64 @llvm.cttz.i64(i64 %1206, i1 true)
  %1208 = add nsw i64 %1207, %1286
  %1209 = shl nsw i64 %1208, 5
  %1210 = add nsw i64 %1209, %108
  %1211 = add i64 %1210, 8
  br label %1245
1212:
  %1213 = add nsw i64 %1206, -1
  %1214 = and i64 %1213, %1206
  %1215 = lshr i64 %1265, 32
  %1216 = xor i64 %1215, %1265
  %1217 = mul i64 %1216, -2960836687051489901
  %1218 = lshr i64 %1217, 32
  %1219 = xor i64 %1218, %1217
  %1220 = mul i64 %1219, -2960836687051489901
  %1221 = lshr i64 %1220, 32
  %1222 = xor i64 %1221, %1220
  %1223 = or i64 %1222, 4294967296
  %1224 = shl i64 %1205, 3
  %1225 = add i64 %1224, %637
  %1226 = inttoptr i64 %1225 to ptr
  store i64 %1223, ptr %1226, align 8
  %1227 = lshr i64 %1223, %1282
  %1228 = shl nsw i64 %1227, 6
  %1229 = add nsw i64 %1228, %1118
  %1230 = inttoptr i64 %1229 to ptr
  tail call void @llvm.prefetch.p0(ptr %1230, i32 0, i32 3, i32 1)
  %1231 = shl nsw i64 %1205, 5
  %1232 = add nsw i64 %1231, %108
  %1233 = inttoptr i64 %1210 to ptr
  %1234 = load <4 x i64>, ptr %1233, align 8
  %1235 = inttoptr i64 %1232 to ptr
  store <4 x i64> %1234, ptr %1235, align 8
  %1236 = shl i64 %1208, 2
  %1237 = add i64 %1236, %109
  %1238 = inttoptr i64 %1237 to ptr
  %1239 = load i32, ptr %1238, align 4
  %1240 = shl i64 %1205, 2
  %1241 = add i64 %1240, %109
  %1242 = inttoptr i64 %1241 to ptr
  store i32 %1239, ptr %1242, align 4
  %1243 = add nsw i64 %1205, 1
  %1244 = icmp eq i64 %1214, 0
  br i1 %1244, label %1267, label %1204
1245:
  %1246 = phi i64 [ -7046029254386353131, %1204 ], [ %1265, %1245 ]
  %1247 = phi i64 [ 2, %1204 ], [ %1249, %1245 ]
  %1248 = phi i64 [ 0, %1204 ], [ %1250, %1245 ]
  %1249 = add nsw i64 %1247, -1
  %1250 = add nuw nsw i64 %1248, 2
  %1251 = shl i64 %1248, 3
  %1252 = add i64 %1251, %1210
  %1253 = inttoptr i64 %1252 to ptr
  %1254 = load i64, ptr %1253, align 8
  %1255 = xor i64 %1254, -2960836687051489901
  %1256 = add i64 %1211, %1251
  %1257 = inttoptr i64 %1256 to ptr
  %1258 = load i64, ptr %1257, align 8
  %1259 = xor i64 %1258, %1246
  %1260 = zext i64 %1255 to i128
  %1261 = zext i64 %1259 to i128
  %1262 = mul nuw i128 %1261, %1260
  %1263 = lshr i128 %1262, 64
  %1264 = xor i128 %1263, %1262
  %1265 = trunc i128 %1264 to i64
  %1266 = icmp samesign ugt i64 %1247, 1
  br i1 %1266, label %1245, label %1212
1267:
  %1268 = phi i64 [ %1284, %1202 ], [ %1284, %1283 ], [ %1243, %1212 ]
  %1269 = icmp sgt i64 %1285, 1
  br i1 %1269, label %1283, label %1652
1270:
  %1271 = phi i64 [ %1123, %1122 ], [ %1120, %1116 ]
  %1272 = phi i64 [ %1124, %1122 ], [ %636, %1116 ]
  %1273 = shl nsw i64 %1272, 5
  %1274 = add nsw i64 %1273, %1117
  %1275 = add i64 %1274, 8
  br label %1134
1276:
  %1277 = phi i64 [ %1161, %1160 ], [ 0, %1158 ]
  %1278 = shl nsw i64 %1277, 5
  %1279 = add nsw i64 %1278, %108
  %1280 = add i64 %1279, 8
  br label %1171
1281:
  %1282 = sub nsw i64 64, %1119
  br label %1283
1283:
  %1284 = phi i64 [ 0, %1281 ], [ %1268, %1267 ]
  %1285 = phi i64 [ %1200, %1281 ], [ %1287, %1267 ]
  %1286 = phi i64 [ 0, %1281 ], [ %1288, %1267 ]
  %1287 = add nsw i64 %1285, -1
  %1288 = add i64 %1286, 60
  %1289 = tail call i64 @llvm.smin.i64(i64 %1288, i64 %382)
  %1290 = sub i64 %1289, %1286
  %1291 = icmp slt i64 %1290, 1
  br i1 %1291, label %1267, label %1292
1292:
  %1293 = phi i64 [ %1314, %1292 ], [ 0, %1283 ]
  %1294 = phi i64 [ %1296, %1292 ], [ %1290, %1283 ]
  %1295 = phi i64 [ %1297, %1292 ], [ %1286, %1283 ]
  %1296 = add nsw i64 %1294, -1
  %1297 = add i64 %1295, 1
  %1298 = shl i64 %1295, 3
  %1299 = add i64 %1298, %638
  %1300 = inttoptr i64 %1299 to ptr
  %1301 = load i64, ptr %1300, align 8
  %1302 = shl nsw i64 %1295, 5
  %1303 = add nsw i64 %1302, %108
  %1304 = inttoptr i64 %1303 to ptr
  %1305 = load <4 x i64>, ptr %1304, align 8
  %1306 = inttoptr i64 %1301 to ptr
  %1307 = load <4 x i64>, ptr %1306, align 8
  %1308 = icmp ne <4 x i64> %1305, %1307
  %1309 = bitcast <4 x i1> %1308 to i4
  %1310 = icmp ne i4 %1309, 0
  %1311 = zext i1 %1310 to i64
  store <4 x i64> %1305, ptr %1306, align 8
  %1312 = sub nsw i64 %1295, %1286
  %1313 = shl nuw i64 %1311, %1312
  %1314 = or i64 %1313, %1293
  %1315 = icmp samesign ugt i64 %1294, 1
  br i1 %1315, label %1292, label %1202
1316:
  %1317 = shl i64 %392, 3
  %1318 = load i64, ptr %29, align 8
  %1319 = load i64, ptr %45, align 8
  %1320 = load i64, ptr %46, align 8
  %1321 = sub i64 %380, %636
  %1322 = icmp slt i64 %1321, 1
  br i1 %1322, label %1340, label %1323
1323:
  %1324 = and i64 %392, 1
  %1325 = icmp eq i64 %1324, 0
  %1326 = add nsw i64 %1317, -8
  %1327 = and i64 %392, 2
  %1328 = icmp eq i64 %1327, 0
  br label %1548
1329:
  %1330 = add i64 %1326, %1554
  %1331 = inttoptr i64 %1330 to ptr
  %1332 = load i64, ptr %1331, align 8
  %1333 = mul i64 %1332, -2960836687051489901
  %1334 = lshr i64 %1333, 49
  br label %1335
1335:
  %1336 = phi i64 [ %1334, %1329 ], [ 9861, %1548 ]
  %1337 = and i64 %1336, %640
  %1338 = mul i64 %1337, %1317
  %1339 = add nsw i64 %1338, %639
  br i1 %1328, label %1559, label %1555
1340:
  %1341 = icmp sgt i64 %382, 0
  br i1 %1341, label %1342, label %1652
1342:
  %1343 = and i64 %392, 1
  %1344 = icmp eq i64 %1343, 0
  %1345 = add nsw i64 %1317, -8
  %1346 = icmp slt i64 %392, 2
  %1347 = add nsw i64 %392, -1
  %1348 = and i64 %1347, -9223372036854775807
  %1349 = icmp eq i64 %1348, 1
  %1350 = lshr i64 %1347, 1
  %1351 = zext i1 %1349 to i64
  %1352 = add nuw nsw i64 %1350, %1351
  %1353 = icmp eq i64 %1352, 0
  %1354 = select i1 %1346, i1 true, i1 %1353
  br label %1569
1355:
  %1356 = add i64 %1573, %1345
  %1357 = inttoptr i64 %1356 to ptr
  %1358 = load i64, ptr %1357, align 8
  br label %1359
1359:
  %1360 = phi i64 [ %1358, %1355 ], [ -7046029254386353131, %1569 ]
  br i1 %1354, label %1361, label %1372
1361:
  %1362 = phi i64 [ %1360, %1359 ], [ %1396, %1374 ]
  %1363 = mul i64 %1362, -2960836687051489901
  %1364 = lshr i64 %1363, 49
  %1365 = and i64 %1364, %640
  %1366 = mul i64 %1365, %1317
  %1367 = add nsw i64 %1366, %639
  %1368 = shl i64 %1570, 3
  %1369 = add i64 %1368, %638
  %1370 = inttoptr i64 %1369 to ptr
  store i64 %1367, ptr %1370, align 8
  %1371 = icmp eq i64 %1571, %382
  br i1 %1371, label %1398, label %1569
1372:
  %1373 = add i64 %1573, 8
  br label %1374
1374:
  %1375 = phi i64 [ %1360, %1372 ], [ %1396, %1374 ]
  %1376 = phi i64 [ %1352, %1372 ], [ %1378, %1374 ]
  %1377 = phi i64 [ 0, %1372 ], [ %1379, %1374 ]
  %1378 = add nsw i64 %1376, -1
  %1379 = add nuw i64 %1377, 2
  %1380 = shl i64 %1377, 3
  %1381 = add i64 %1380, %1573
  %1382 = inttoptr i64 %1381 to ptr
  %1383 = load i64, ptr %1382, align 8
  %1384 = xor i64 %1383, -2960836687051489901
  %1385 = add i64 %1373, %1380
  %1386 = inttoptr i64 %1385 to ptr
  %1387 = load i64, ptr %1386, align 8
  %1388 = add i64 %1377, -7046029254386353131
  %1389 = xor i64 %1387, %1388
  %1390 = zext i64 %1384 to i128
  %1391 = zext i64 %1389 to i128
  %1392 = mul nuw i128 %1391, %1390
  %1393 = lshr i128 %1392, 64
  %1394 = xor i128 %1393, %1392
  %1395 = trunc i128 %1394 to i64
  %1396 = xor i64 %1375, %1395
  %1397 = icmp sgt i64 %1376, 1
  br i1 %1397, label %1374, label %1361
1398:
  %1399 = urem i64 %382, 60
  %1400 = icmp ne i64 %1399, 0
  %1401 = udiv i64 %382, 60
  %1402 = zext i1 %1400 to i64
  %1403 = add nuw nsw i64 %1401, %1402
  %1404 = icmp eq i64 %1403, 0
  br i1 %1404, label %1652, label %1574
1405:
  %1406 = phi i64 [ 0, %1574 ], [ %1546, %1545 ]
  %1407 = phi i64 [ %1403, %1574 ], [ %1409, %1545 ]
  %1408 = phi i64 [ 0, %1574 ], [ %1410, %1545 ]
  %1409 = add nsw i64 %1407, -1
  %1410 = add i64 %1408, 60
  %1411 = tail call i64 @llvm.smin.i64(i64 %1410, i64 %382)
  %1412 = sub i64 %1411, %1408
  %1413 = icmp slt i64 %1412, 1
  br i1 %1413, label %1545, label %1587
1414:
  br i1 %1579, label %1470, label %1415
1415:
  %1416 = phi i64 [ %1446, %1415 ], [ 0, %1414 ]
  %1417 = phi i64 [ %1445, %1415 ], [ 0, %1414 ]
  %1418 = shl nsw i64 %1416, 3
  %1419 = add nsw i64 %1418, %1598
  %1420 = add nsw i64 %1418, %1596
  %1421 = inttoptr i64 %1419 to ptr
  %1422 = load <4 x i64>, ptr %1421, align 8
  %1423 = add i64 %1419, 32
  %1424 = inttoptr i64 %1423 to ptr
  %1425 = load <4 x i64>, ptr %1424, align 8
  %1426 = add i64 %1419, 64
  %1427 = inttoptr i64 %1426 to ptr
  %1428 = load <4 x i64>, ptr %1427, align 8
  %1429 = inttoptr i64 %1420 to ptr
  %1430 = load <4 x i64>, ptr %1429, align 8
  %1431 = add i64 %1420, 32
  %1432 = inttoptr i64 %1431 to ptr
  %1433 = load <4 x i64>, ptr %1432, align 8
  %1434 = add i64 %1420, 64
  %1435 = inttoptr i64 %1434 to ptr
  %1436 = load <4 x i64>, ptr %1435, align 8
  %1437 = icmp ne <4 x i64> %1422, %1430
  %1438 = icmp ne <4 x i64> %1425, %1433
  %1439 = or <4 x i1> %1437, %1438
  %1440 = icmp ne <4 x i64> %1428, %1436
  %1441 = or <4 x i1> %1439, %1440
  %1442 = bitcast <4 x i1> %1441 to i4
  %1443 = icmp ne i4 %1442, 0
  %1444 = zext i1 %1443 to i64
  %1445 = or i64 %1417, %1444
  %1446 = add nuw nsw i64 %1416, 12
  %1447 = icmp slt i64 %1446, %1578
  br i1 %1447, label %1415, label %1470
1448:
  br i1 %1577, label %1457, label %1449
1449:
  %1450 = inttoptr i64 %1598 to ptr
  %1451 = load <2 x i64>, ptr %1450, align 8
  %1452 = inttoptr i64 %1596 to ptr
  %1453 = load <2 x i64>, ptr %1452, align 8
  %1454 = icmp ne <2 x i64> %1451, %1453
  %1455 = bitcast <2 x i1> %1454 to i2
  %1456 = zext i2 %1455 to i64
  br label %1457
1457:
  %1458 = phi i64 [ 16, %1449 ], [ 0, %1448 ]
  %1459 = phi i64 [ %1456, %1449 ], [ 0, %1448 ]
  br i1 %1344, label %1502, label %1460
1460:
  %1461 = add i64 %1458, %1598
  %1462 = inttoptr i64 %1461 to ptr
  %1463 = load i64, ptr %1462, align 8
  %1464 = add i64 %1458, %1596
  %1465 = inttoptr i64 %1464 to ptr
  %1466 = load i64, ptr %1465, align 8
  %1467 = icmp ne i64 %1463, %1466
  %1468 = zext i1 %1467 to i64
  %1469 = or i64 %1459, %1468
  br label %1502
1470:
  %1471 = phi i64 [ 0, %1414 ], [ %1445, %1415 ]
  %1472 = add nsw i64 %1598, %1580
  %1473 = add nsw i64 %1596, %1580
  %1474 = inttoptr i64 %1472 to ptr
  %1475 = load <4 x i64>, ptr %1474, align 8
  %1476 = add i64 %1472, %1584
  %1477 = inttoptr i64 %1476 to ptr
  %1478 = load <4 x i64>, ptr %1477, align 8
  %1479 = add i64 %1472, %1585
  %1480 = inttoptr i64 %1479 to ptr
  %1481 = load <4 x i64>, ptr %1480, align 8
  %1482 = inttoptr i64 %1473 to ptr
  %1483 = load <4 x i64>, ptr %1482, align 8
  %1484 = add i64 %1473, %1584
  %1485 = inttoptr i64 %1484 to ptr
  %1486 = load <4 x i64>, ptr %1485, align 8
  %1487 = add i64 %1473, %1585
  %1488 = inttoptr i64 %1487 to ptr
  %1489 = load <4 x i64>, ptr %1488, align 8
  %1490 = inttoptr i64 %1598 to ptr
  %1491 = load <4 x i64>, ptr %1490, align 8
  %1492 = inttoptr i64 %1596 to ptr
  store <4 x i64> %1491, ptr %1492, align 8
  %1493 = icmp ne <4 x i64> %1475, %1483
  %1494 = icmp ne <4 x i64> %1478, %1486
  %1495 = or <4 x i1> %1493, %1494
  %1496 = icmp ne <4 x i64> %1481, %1489
  %1497 = or <4 x i1> %1495, %1496
  %1498 = bitcast <4 x i1> %1497 to i4
  %1499 = icmp ne i4 %1498, 0
  %1500 = zext i1 %1499 to i64
  %1501 = or i64 %1471, %1500
  br label %1502
1502:
  %1503 = phi i64 [ %1469, %1460 ], [ %1459, %1457 ], [ %1501, %1470 ]
  %1504 = phi i64 [ 0, %1460 ], [ 0, %1457 ], [ 4, %1470 ]
  %1505 = icmp ne i64 %1503, 0
  %1506 = zext i1 %1505 to i64
  br i1 %1577, label %1515, label %1507
1507:
  %1508 = shl nuw nsw i64 %1504, 3
  %1509 = add nsw i64 %1508, %1598
  %1510 = add nsw i64 %1508, %1596
  %1511 = inttoptr i64 %1509 to ptr
  %1512 = load <2 x i64>, ptr %1511, align 8
  %1513 = inttoptr i64 %1510 to ptr
  store <2 x i64> %1512, ptr %1513, align 8
  %1514 = or disjoint i64 %1504, 2
  br label %1515
1515:
  %1516 = phi i64 [ %1514, %1507 ], [ %1504, %1502 ]
  br i1 %1344, label %1524, label %1517
1517:
  %1518 = shl nuw nsw i64 %1516, 3
  %1519 = add i64 %1518, %1598
  %1520 = inttoptr i64 %1519 to ptr
  %1521 = load i64, ptr %1520, align 8
  %1522 = add i64 %1518, %1596
  %1523 = inttoptr i64 %1522 to ptr
  store i64 %1521, ptr %1523, align 8
  br label %1524
1524:
  %1525 = sub nsw i64 %1590, %1408
  %1526 = shl nuw i64 %1506, %1525
  %1527 = or i64 %1526, %1588
  %1528 = icmp samesign ugt i64 %1589, 1
  br i1 %1528, label %1587, label %1529
1529:
  %1530 = icmp eq i64 %1527, 0
  br i1 %1530, label %1545, label %1531
1531:
  %1532 = phi i64 [ %1537, %1642 ], [ %1527, %1529 ]
  %1533 = phi i64 [ %1650, %1642 ], [ %1406, %1529 ]
  %1534 = tail call i64 @llvm.cttz.i64(i64 %1532, i1 true)
  %1535 = add nsw i64 %1534, %1408
  %1536 = add nsw i64 %1532, -1
  %1537 = and i64 %1536, %1532
  %1538 = mul nsw i64 %1535, %1317
  %1539 = add nsw i64 %1538, %108
  br i1 %1344, label %1599, label %1540
1540:
  %1541 = add i64 %1539, %1345
  %1542 = inttoptr i64 %1541 to ptr
  %1543 = load i64, ptr %1542, align 8
  %1544 = xor i64 %1543, -7046029254386353131
  br label %1599
1545:
  %1546 = phi i64 [ %1406, %1529 ], [ %1406, %1405 ], [ %1650, %1642 ]
  %1547 = icmp sgt i64 %1407, 1
  br i1 %1547, label %1405, label %1652
1548:
  %1549 = phi i64 [ %1321, %1323 ], [ %1551, %1567 ]
  %1550 = phi i64 [ %636, %1323 ], [ %1552, %1567 ]
  %1551 = add nsw i64 %1549, -1
  %1552 = add i64 %1550, 1
  %1553 = mul nsw i64 %1550, %1317
  %1554 = add nsw i64 %1553, %1318
  br i1 %1325, label %1335, label %1329
1555:
  %1556 = inttoptr i64 %1554 to ptr
  %1557 = load <2 x i64>, ptr %1556, align 8
  %1558 = inttoptr i64 %1339 to ptr
  store <2 x i64> %1557, ptr %1558, align 8
  br label %1559
1559:
  %1560 = phi i64 [ 16, %1555 ], [ 0, %1335 ]
  br i1 %1325, label %1567, label %1561
1561:
  %1562 = add i64 %1560, %1554
  %1563 = inttoptr i64 %1562 to ptr
  %1564 = load i64, ptr %1563, align 8
  %1565 = add i64 %1560, %1339
  %1566 = inttoptr i64 %1565 to ptr
  store i64 %1564, ptr %1566, align 8
  br label %1567
1567:
  %1568 = icmp samesign ugt i64 %1549, 1
  br i1 %1568, label %1548, label %1340
1569:
  %1570 = phi i64 [ 0, %1342 ], [ %1571, %1361 ]
  %1571 = add nuw nsw i64 %1570, 1
  %1572 = mul nsw i64 %1570, %1317
  %1573 = add nsw i64 %1572, %108
  br i1 %1344, label %1359, label %1355
1574:
  %1575 = icmp sgt i64 %392, 3
  %1576 = and i64 %392, 2
  %1577 = icmp eq i64 %1576, 0
  %1578 = tail call i64 @llvm.usub.sat.i64(i64 %392, i64 12)
  %1579 = icmp ult i64 %392, 13
  %1580 = shl nsw i64 %1578, 3
  %1581 = sub nsw i64 %392, %1578
  %1582 = add nsw i64 %1581, -4
  %1583 = shl i64 %1582, 2
  %1584 = and i64 %1583, -8
  %1585 = shl i64 %1582, 3
  %1586 = sub nsw i64 64, %1320
  br label %1405
1587:
  %1588 = phi i64 [ %1527, %1524 ], [ 0, %1405 ]
  %1589 = phi i64 [ %1591, %1524 ], [ %1412, %1405 ]
  %1590 = phi i64 [ %1592, %1524 ], [ %1408, %1405 ]
  %1591 = add nsw i64 %1589, -1
  %1592 = add i64 %1590, 1
  %1593 = shl i64 %1590, 3
  %1594 = add i64 %1593, %638
  %1595 = inttoptr i64 %1594 to ptr
  %1596 = load i64, ptr %1595, align 8
  %1597 = mul nsw i64 %1590, %1317
  %1598 = add nsw i64 %1597, %108
  br i1 %1575, label %1414, label %1448
1599:
  %1600 = phi i64 [ %1544, %1540 ], [ -7046029254386353131, %1531 ]
  %1601 = lshr i64 %1600, 32
  %1602 = xor i64 %1601, %1600
  %1603 = mul i64 %1602, -2960836687051489901
  %1604 = lshr i64 %1603, 32
  %1605 = xor i64 %1604, %1603
  %1606 = mul i64 %1605, -2960836687051489901
  %1607 = lshr i64 %1606, 32
  %1608 = xor i64 %1607, %1606
  %1609 = or i64 %1608, 4294967296
  %1610 = shl i64 %1533, 3
  %1611 = add i64 %1610, %637
  %1612 = inttoptr i64 %1611 to ptr
  store i64 %1609, ptr %1612, align 8
  %1613 = lshr i64 %1609, %1586
  %1614 = shl nsw i64 %1613, 6
  %1615 = add nsw i64 %1614, %1319
  %1616 = inttoptr i64 %1615 to ptr
  tail call void @llvm.prefetch.p0(ptr %1616, i32 0, i32 3, i32 1)
  %1617 = mul nsw i64 %1533, %1317
  %1618 = add nsw i64 %1617, %108
  br i1 %1575, label %1619, label %1623
1619:
  %1620 = inttoptr i64 %1539 to ptr
  %1621 = load <4 x i64>, ptr %1620, align 8
  %1622 = inttoptr i64 %1618 to ptr
  store <4 x i64> %1621, ptr %1622, align 8
  br label %1623
1623:
  %1624 = phi i64 [ 0, %1599 ], [ 4, %1619 ]
  br i1 %1577, label %1633, label %1625
1625:
  %1626 = shl nuw nsw i64 %1624, 3
  %1627 = add nsw i64 %1626, %1539
  %1628 = add nsw i64 %1626, %1618
  %1629 = inttoptr i64 %1627 to ptr
  %1630 = load <2 x i64>, ptr %1629, align 8
  %1631 = inttoptr i64 %1628 to ptr
  store <2 x i64> %1630, ptr %1631, align 8
  %1632 = or disjoint i64 %1624, 2
  br label %1633
1633:
  %1634 = phi i64 [ %1632, %1625 ], [ %1624, %1623 ]
  br i1 %1344, label %1642, label %1635
1635:
  %1636 = shl nuw nsw i64 %1634, 3
  %1637 = add i64 %1636, %1539
  %1638 = inttoptr i64 %1637 to ptr
  %1639 = load i64, ptr %1638, align 8
  %1640 = add i64 %1636, %1618
  %1641 = inttoptr i64 %1640 to ptr
  store i64 %1639, ptr %1641, align 8
  br label %1642
1642:
  %1643 = shl i64 %1535, 2
  %1644 = add i64 %1643, %109
  %1645 = inttoptr i64 %1644 to ptr
  %1646 = load i32, ptr %1645, align 4
  %1647 = shl i64 %1533, 2
  %1648 = add i64 %1647, %109
  %1649 = inttoptr i64 %1648 to ptr
  store i32 %1646, ptr %1649, align 4
  %1650 = add nsw i64 %1533, 1
  %1651 = icmp eq i64 %1537, 0
  br i1 %1651, label %1545, label %1531
1652:
  %1653 = phi i64 [ 0, %1340 ], [ %996, %995 ], [ %382, %404 ], [ %826, %825 ], [ %382, %616 ], [ 0, %725 ], [ 0, %647 ], [ 0, %885 ], [ 0, %770 ], [ 0, %1064 ], [ 0, %933 ], [ 0, %1195 ], [ 0, %1158 ], [ %382, %410 ], [ 0, %1398 ], [ %1546, %1545 ], [ %692, %691 ], [ %1268, %1267 ]
  store i64 %1653, ptr %39, align 8
  store i64 %380, ptr %6, align 8
  %1654 = load i64, ptr %47, align 8
  %1655 = sub nsw i64 %1654, %384
  store i64 %1655, ptr %47, align 8
  %1656 = load i64, ptr %48, align 8
  %1657 = add nsw i64 %1656, %383
  store i64 %1657, ptr %48, align 8
  br label %1913
1658:
  %1659 = phi i64 [ %1666, %1658 ], [ 0, %309 ]
  %1660 = shl nsw i64 %1659, 3
  %1661 = add nsw i64 %1660, %132
  %1662 = add nsw i64 %1660, %316
  %1663 = inttoptr i64 %1661 to ptr
  %1664 = load <4 x i64>, ptr %1663, align 8
  %1665 = inttoptr i64 %1662 to ptr
  store <4 x i64> %1664, ptr %1665, align 8
  %1666 = add nuw nsw i64 %1659, 4
  %1667 = add nuw nsw i64 %1659, 8
  %1668 = icmp sgt i64 %1667, %297
  br i1 %1668, label %1669, label %1658
1669:
  %1670 = phi i64 [ 0, %309 ], [ %1666, %1658 ]
  %1671 = and i64 %297, 2
  %1672 = icmp eq i64 %1671, 0
  br i1 %1672, label %1681, label %1673
1673:
  %1674 = shl nsw i64 %1670, 3
  %1675 = add nsw i64 %1674, %132
  %1676 = add nsw i64 %1674, %316
  %1677 = inttoptr i64 %1675 to ptr
  %1678 = load <2 x i64>, ptr %1677, align 8
  %1679 = inttoptr i64 %1676 to ptr
  store <2 x i64> %1678, ptr %1679, align 8
  %1680 = add nsw i64 %1670, 2
  br label %1681
1681:
  %1682 = phi i64 [ %1680, %1673 ], [ %1670, %1669 ]
  br i1 %299, label %1690, label %1683
1683:
  %1684 = shl i64 %1682, 3
  %1685 = add i64 %1684, %132
  %1686 = inttoptr i64 %1685 to ptr
  %1687 = load i64, ptr %1686, align 8
  %1688 = add i64 %1684, %316
  %1689 = inttoptr i64 %1688 to ptr
  store i64 %1687, ptr %1689, align 8
  br label %1690
1690:
  %1691 = load i64, ptr %1, align 8
  %1692 = load i64, ptr %35, align 8
  %1693 = icmp slt i64 %136, 1
  br i1 %1693, label %352, label %1694
1694:
  %1695 = shl i64 %1691, 3
  %1696 = and i64 %1691, 1
  %1697 = icmp eq i64 %1696, 0
  %1698 = add nsw i64 %1695, -8
  %1699 = icmp slt i64 %1691, 2
  %1700 = add nsw i64 %1691, -1
  %1701 = and i64 %1700, -9223372036854775807
  %1702 = icmp eq i64 %1701, 1
  %1703 = lshr i64 %1700, 1
  %1704 = zext i1 %1702 to i64
  %1705 = add nuw nsw i64 %1703, %1704
  %1706 = icmp sgt i64 %1691, 3
  %1707 = and i64 %1691, 2
  %1708 = icmp eq i64 %1707, 0
  %1709 = tail call i64 @llvm.usub.sat.i64(i64 %1691, i64 12)
  %1710 = icmp sgt i64 %1709, 0
  %1711 = shl nsw i64 %1709, 3
  %1712 = sub nsw i64 %1691, %1709
  %1713 = add nsw i64 %1712, -4
  %1714 = shl i64 %1713, 2
  %1715 = and i64 %1714, -8
  %1716 = shl i64 %1713, 3
  %1717 = icmp eq i64 %1705, 0
  %1718 = select i1 %1699, i1 true, i1 %1717
  br label %1773
1719:
  %1720 = mul i64 %1775, %1695
  %1721 = add nsw i64 %1720, %134
  %1722 = load i64, ptr %34, align 8
  br i1 %1697, label %1727, label %1723
1723:
  %1724 = add i64 %1698, %1721
  %1725 = inttoptr i64 %1724 to ptr
  %1726 = load i64, ptr %1725, align 8
  br label %1727
1727:
  %1728 = phi i64 [ %1726, %1723 ], [ -7046029254386353131, %1719 ]
  br i1 %1718, label %1729, label %1736
1729:
  %1730 = phi i64 [ %1728, %1727 ], [ %1760, %1738 ]
  %1731 = mul i64 %1730, -2960836687051489901
  %1732 = lshr i64 %1731, 49
  %1733 = and i64 %1732, %1692
  %1734 = mul i64 %1733, %1695
  %1735 = add nsw i64 %1734, %1722
  br i1 %1706, label %1781, label %1815
1736:
  %1737 = add i64 %1721, 8
  br label %1738
1738:
  %1739 = phi i64 [ %1728, %1736 ], [ %1760, %1738 ]
  %1740 = phi i64 [ %1705, %1736 ], [ %1742, %1738 ]
  %1741 = phi i64 [ 0, %1736 ], [ %1743, %1738 ]
  %1742 = add nsw i64 %1740, -1
  %1743 = add nuw i64 %1741, 2
  %1744 = shl i64 %1741, 3
  %1745 = add i64 %1744, %1721
  %1746 = inttoptr i64 %1745 to ptr
  %1747 = load i64, ptr %1746, align 8
  %1748 = xor i64 %1747, -2960836687051489901
  %1749 = add i64 %1737, %1744
  %1750 = inttoptr i64 %1749 to ptr
  %1751 = load i64, ptr %1750, align 8
  %1752 = add i64 %1741, -7046029254386353131
  %1753 = xor i64 %1751, %1752
  %1754 = zext i64 %1748 to i128
  %1755 = zext i64 %1753 to i128
  %1756 = mul nuw i128 %1755, %1754
  %1757 = lshr i128 %1756, 64
  %1758 = xor i128 %1757, %1756
  %1759 = trunc i128 %1758 to i64
  %1760 = xor i64 %1739, %1759
  %1761 = icmp sgt i64 %1740, 1
  br i1 %1761, label %1738, label %1729
1762:
  %1763 = load i64, ptr %33, align 8
  %1764 = mul i64 %1774, %1695
  %1765 = add nsw i64 %1764, %134
  %1766 = load i64, ptr %37, align 8
  %1767 = inttoptr i64 %1763 to ptr
  %1768 = tail call i64 %1767(i64 %1721, i64 %1765, i64 %1766)
  %1769 = add nsw i64 %1774, 1
  br label %1770
1770:
  %1771 = phi i64 [ %1769, %1762 ], [ %1774, %1899 ]
  %1772 = icmp eq i64 %1776, %136
  br i1 %1772, label %352, label %1773
1773:
  %1774 = phi i64 [ 0, %1694 ], [ %1771, %1770 ]
  %1775 = phi i64 [ 0, %1694 ], [ %1776, %1770 ]
  %1776 = add nuw nsw i64 %1775, 1
  %1777 = load i64, ptr %36, align 8
  %1778 = inttoptr i64 %1777 to ptr
  %1779 = load i64, ptr %1778, align 8
  %1780 = icmp eq i64 %1779, 0
  br i1 %1780, label %1719, label %352
1781:
  br i1 %1710, label %1782, label %1837
1782:
  %1783 = phi i64 [ %1813, %1782 ], [ 0, %1781 ]
  %1784 = phi i64 [ %1812, %1782 ], [ 0, %1781 ]
  %1785 = shl nsw i64 %1783, 3
  %1786 = add nsw i64 %1785, %1721
  %1787 = add nsw i64 %1785, %1735
  %1788 = inttoptr i64 %1786 to ptr
  %1789 = load <4 x i64>, ptr %1788, align 8
  %1790 = add i64 %1786, 32
  %1791 = inttoptr i64 %1790 to ptr
  %1792 = load <4 x i64>, ptr %1791, align 8
  %1793 = add i64 %1786, 64
  %1794 = inttoptr i64 %1793 to ptr
  %1795 = load <4 x i64>, ptr %1794, align 8
  %1796 = inttoptr i64 %1787 to ptr
  %1797 = load <4 x i64>, ptr %1796, align 8
  %1798 = add i64 %1787, 32
  %1799 = inttoptr i64 %1798 to ptr
  %1800 = load <4 x i64>, ptr %1799, align 8
  %1801 = add i64 %1787, 64
  %1802 = inttoptr i64 %1801 to ptr
  %1803 = load <4 x i64>, ptr %1802, align 8
  %1804 = icmp ne <4 x i64> %1789, %1797
  %1805 = icmp ne <4 x i64> %1792, %1800
  %1806 = or <4 x i1> %1804, %1805
  %1807 = icmp ne <4 x i64> %1795, %1803
  %1808 = or <4 x i1> %1806, %1807
  %1809 = bitcast <4 x i1> %1808 to i4
  %1810 = icmp ne i4 %1809, 0
  %1811 = zext i1 %1810 to i64
  %1812 = or i64 %1784, %1811
  %1813 = add nuw nsw i64 %1783, 12
  %1814 = icmp slt i64 %1813, %1709
  br i1 %1814, label %1782, label %1837
1815:
  br i1 %1708, label %1824, label %1816
1816:
  %1817 = inttoptr i64 %1721 to ptr
  %1818 = load <2 x i64>, ptr %1817, align 8
  %1819 = inttoptr i64 %1735 to ptr
  %1820 = load <2 x i64>, ptr %1819, align 8
  %1821 = icmp ne <2 x i64> %1818, %1820
  %1822 = bitcast <2 x i1> %1821 to i2
  %1823 = zext i2 %1822 to i64
  br label %1824
1824:
  %1825 = phi i64 [ 16, %1816 ], [ 0, %1815 ]
  %1826 = phi i64 [ %1823, %1816 ], [ 0, %1815 ]
  br i1 %1697, label %1878, label %1827
1827:
  %1828 = add i64 %1825, %1721
  %1829 = inttoptr i64 %1828 to ptr
  %1830 = load i64, ptr %1829, align 8
  %1831 = add i64 %1825, %1735
  %1832 = inttoptr i64 %1831 to ptr
  %1833 = load i64, ptr %1832, align 8
  %1834 = icmp ne i64 %1830, %1833
  %1835 = zext i1 %1834 to i64
  %1836 = or i64 %1826, %1835
  br label %1878
1837:
  %1838 = phi i64 [ 0, %1781 ], [ %1812, %1782 ]
  %1839 = add nsw i64 %1721, %1711
  %1840 = add nsw i64 %1735, %1711
  %1841 = inttoptr i64 %1839 to ptr
  %1842 = load <4 x i64>, ptr %1841, align 8
  %1843 = add i64 %1839, %1715
  %1844 = inttoptr i64 %1843 to ptr
  %1845 = load <4 x i64>, ptr %1844, align 8
  %1846 = add i64 %1839, %1716
  %1847 = inttoptr i64 %1846 to ptr
  %1848 = load <4 x i64>, ptr %1847, align 8
  %1849 = inttoptr i64 %1840 to ptr
  %1850 = load <4 x i64>, ptr %1849, align 8
  %1851 = add i64 %1840, %1715
  %1852 = inttoptr i64 %1851 to ptr
  %1853 = load <4 x i64>, ptr %1852, align 8
  %1854 = add i64 %1840, %1716
  %1855 = inttoptr i64 %1854 to ptr
  %1856 = load <4 x i64>, ptr %1855, align 8
  br label %1857
1857:
  %1858 = phi i64 [ 0, %1837 ], [ %1865, %1857 ]
  %1859 = shl nsw i64 %1858, 3
  %1860 = add nsw i64 %1859, %1721
  %1861 = add nsw i64 %1859, %1735
  %1862 = inttoptr i64 %1860 to ptr
  %1863 = load <4 x i64>, ptr %1862, align 8
  %1864 = inttoptr i64 %1861 to ptr
  store <4 x i64> %1863, ptr %1864, align 8
  %1865 = add nuw nsw i64 %1858, 4
  %1866 = add nuw nsw i64 %1858, 8
  %1867 = icmp sgt i64 %1866, %1691
  br i1 %1867, label %1868, label %1857
1868:
  %1869 = icmp ne <4 x i64> %1842, %1850
  %1870 = icmp ne <4 x i64> %1845, %1853
  %1871 = or <4 x i1> %1869, %1870
  %1872 = icmp ne <4 x i64> %1848, %1856
  %1873 = or <4 x i1> %1871, %1872
  %1874 = bitcast <4 x i1> %1873 to i4
  %1875 = icmp ne i4 %1874, 0
  %1876 = zext i1 %1875 to i64
  %1877 = or i64 %1838, %1876
  br label %1878
1878:
  %1879 = phi i64 [ %1836, %1827 ], [ %1826, %1824 ], [ %1877, %1868 ]
  %1880 = phi i64 [ 0, %1827 ], [ 0, %1824 ], [ %1865, %1868 ]
  %1881 = icmp eq i64 %1879, 0
  br i1 %1708, label %1890, label %1882
1882:
  %1883 = shl nsw i64 %1880, 3
  %1884 = add nsw i64 %1883, %1721
  %1885 = add nsw i64 %1883, %1735
  %1886 = inttoptr i64 %1884 to ptr
  %1887 = load <2 x i64>, ptr %1886, align 8
  %1888 = inttoptr i64 %1885 to ptr
  store <2 x i64> %1887, ptr %1888, align 8
  %1889 = add nsw i64 %1880, 2
  br label %1890
1890:
  %1891 = phi i64 [ %1889, %1882 ], [ %1880, %1878 ]
  br i1 %1697, label %1899, label %1892
1892:
  %1893 = shl i64 %1891, 3
  %1894 = add i64 %1893, %1721
  %1895 = inttoptr i64 %1894 to ptr
  %1896 = load i64, ptr %1895, align 8
  %1897 = add i64 %1893, %1735
  %1898 = inttoptr i64 %1897 to ptr
  store i64 %1896, ptr %1898, align 8
  br label %1899
1899:
  br i1 %1881, label %1770, label %1762
1900:
  %1901 = add nsw i64 %353, %127
  %1902 = add nsw i64 %126, 1
  %1903 = load i64, ptr %36, align 8
  %1904 = inttoptr i64 %1903 to ptr
  %1905 = load i64, ptr %1904, align 8
  %1906 = icmp eq i64 %1905, 0
  %1907 = icmp slt i64 %1902, %111
  %1908 = select i1 %1906, i1 %1907, i1 false
  %1909 = icmp slt i64 %1901, %107
  %1910 = select i1 %1908, i1 %1909, i1 false
  %1911 = icmp slt i64 %147, 4096
  %1912 = select i1 %1910, i1 %1911, i1 false
  br i1 %1912, label %125, label %379
1913:
  %1914 = phi i64 [ %1653, %1652 ], [ 0, %389 ]
  %1915 = phi i64 [ %381, %1652 ], [ 1, %389 ]
  %1916 = load i64, ptr %29, align 8
  %1917 = load i64, ptr %45, align 8
  %1918 = load i64, ptr %42, align 8
  %1919 = load i64, ptr %43, align 8
  %1920 = load i64, ptr %49, align 8
  %1921 = load i64, ptr %50, align 8
  %1922 = load i64, ptr %1, align 8
  %1923 = shl nsw i64 %1922, 3
  %1924 = load i64, ptr %52, align 8
  %1925 = add nsw i64 %1924, 9
  %1926 = icmp slt i64 %1914, 1
  br i1 %1926, label %1991, label %1927
1927:
  %1928 = load i64, ptr %46, align 8
  %1929 = sub nsw i64 64, %1928
  %1930 = add nsw i64 %1923, 8
  %1931 = shl nsw i64 %1922, 2
  %1932 = add i64 %1923, -8
  br label %1933
1933:
  %1934 = phi i64 [ 0, %1927 ], [ %1935, %1933 ]
  %1935 = add nuw nsw i64 %1934, 1
  %1936 = shl i64 %1934, 3
  %1937 = add i64 %1936, %1918
  %1938 = inttoptr i64 %1937 to ptr
  %1939 = load i64, ptr %1938, align 8
  %1940 = lshr i64 %1939, %1929
  %1941 = shl nsw i64 %1940, 6
  %1942 = add nsw i64 %1941, %1917
  %1943 = inttoptr i64 %1942 to ptr
  %1944 = load <16 x i32>, ptr %1943, align 64
  %1945 = shufflevector <16 x i32> %1944, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %1946 = lshr i64 %1939, 32
  %1947 = trunc nuw i64 %1946 to i32
  %1948 = insertelement <8 x i32> poison, i32 %1947, i64 0
  %1949 = shufflevector <8 x i32> %1948, <8 x i32> poison, <8 x i32> zeroinitializer
  %1950 = icmp eq <8 x i32> %1945, %1949
  %1951 = icmp eq <8 x i32> %1945, zeroinitializer
  %1952 = or <8 x i1> %1951, %1950
  %1953 = bitcast <8 x i1> %1952 to i8
  %1954 = zext i8 %1953 to i64
  %1955 = or disjoint i64 %1954, 256
  %1956 = tail call i64 @llvm.cttz.i64(i64 %1955, i1 true)
  %1957 = shl nuw nsw i64 %1956, 3
  %1958 = add nsw i64 %1957, %1942
  %1959 = inttoptr i64 %1958 to ptr
  tail call void @llvm.prefetch.p0(ptr %1959, i32 0, i32 3, i32 1)
  %1960 = tail call i64 @llvm.umin.i64(i64 %1956, i64 7)
  %1961 = shl nuw nsw i64 %1960, 3
  %1962 = add nsw i64 %1961, %1942
  %1963 = inttoptr i64 %1962 to ptr
  %1964 = load atomic i64, ptr %1963 acquire, align 8
  %1965 = and i64 %1964, 4294967295
  %1966 = add nsw i64 %1965, -1
  %1967 = icmp slt i64 %1921, %1965
  %1968 = select i1 %1967, i64 %1966, i64 0
  %1969 = mul nsw i64 %1968, %1923
  %1970 = add nsw i64 %1969, %1916
  %1971 = add nsw i64 %1965, -4026531841
  %1972 = mul nsw i64 %1971, %1930
  %1973 = add nsw i64 %1925, %1972
  %1974 = icmp samesign ult i64 %1965, 4026531841
  %1975 = select i1 %1974, i64 %1970, i64 %1973
  %1976 = add i64 %1936, %1920
  %1977 = inttoptr i64 %1976 to ptr
  store i64 %1962, ptr %1977, align 8
  %1978 = add i64 %1936, %1919
  %1979 = inttoptr i64 %1978 to ptr
  store i64 %1975, ptr %1979, align 8
  %1980 = shl i64 %1975, 3
  %1981 = and i64 %1980, 8
  %1982 = sub nsw i64 %1975, %1981
  %1983 = inttoptr i64 %1982 to ptr
  tail call void @llvm.prefetch.p0(ptr %1983, i32 0, i32 3, i32 1)
  %1984 = add nsw i64 %1975, %1931
  %1985 = inttoptr i64 %1984 to ptr
  tail call void @llvm.prefetch.p0(ptr %1985, i32 0, i32 3, i32 1)
  %1986 = add i64 %1932, %1975
  %1987 = inttoptr i64 %1986 to ptr
  tail call void @llvm.prefetch.p0(ptr %1987, i32 0, i32 3, i32 1)
  %1988 = icmp eq i64 %1935, %1914
  br i1 %1988, label %1989, label %1933
1989:
  %1990 = load i64, ptr %1, align 8
  br label %1991
1991:
  %1992 = phi i64 [ %1990, %1989 ], [ %1922, %1913 ]
  %1993 = icmp sgt i64 %1992, 3
  %1994 = load i64, ptr %40, align 8
  %1995 = icmp slt i64 %1994, %1992
  %1996 = select i1 %1993, i1 true, i1 %1995
  %1997 = load i64, ptr %29, align 8
  %1998 = load i64, ptr %27, align 8
  %1999 = load i64, ptr %28, align 8
  %2000 = load i64, ptr %43, align 8
  %2001 = load i64, ptr %52, align 8
  %2002 = load i64, ptr %54, align 8
  %2003 = shl nuw i64 1, %2002
  br i1 %1996, label %2004, label %2625
2004:
  %2005 = shl nsw i64 %1992, 3
  %2006 = load i64, ptr %18, align 8
  %2007 = load i64, ptr %39, align 8
  %2008 = icmp slt i64 %2007, 1
  br i1 %2008, label %2569, label %2572
2009:
  %2010 = phi i64 [ %2006, %2579 ], [ %2567, %2566 ]
  %2011 = phi i64 [ %2577, %2579 ], [ %2013, %2566 ]
  %2012 = phi i64 [ 0, %2579 ], [ %2014, %2566 ]
  %2013 = add nsw i64 %2011, -1
  %2014 = add i64 %2012, 60
  %2015 = load i64, ptr %39, align 8
  %2016 = tail call i64 @llvm.smin.i64(i64 %2015, i64 %2014)
  %2017 = sub i64 %2016, %2012
  %2018 = icmp slt i64 %2017, 1
  br i1 %2018, label %2566, label %2599
2019:
  br i1 %2586, label %2020, label %2053
2020:
  %2021 = phi i64 [ %2050, %2020 ], [ 0, %2019 ]
  %2022 = phi i64 [ %2051, %2020 ], [ 0, %2019 ]
  %2023 = shl nsw i64 %2022, 3
  %2024 = add nsw i64 %2023, %2609
  %2025 = add nsw i64 %2023, %2624
  %2026 = inttoptr i64 %2024 to ptr
  %2027 = load <4 x i64>, ptr %2026, align 8
  %2028 = add i64 %2024, 32
  %2029 = inttoptr i64 %2028 to ptr
  %2030 = load <4 x i64>, ptr %2029, align 8
  %2031 = add i64 %2024, 64
  %2032 = inttoptr i64 %2031 to ptr
  %2033 = load <4 x i64>, ptr %2032, align 8
  %2034 = inttoptr i64 %2025 to ptr
  %2035 = load <4 x i64>, ptr %2034, align 8
  %2036 = add i64 %2025, 32
  %2037 = inttoptr i64 %2036 to ptr
  %2038 = load <4 x i64>, ptr %2037, align 8
  %2039 = add i64 %2025, 64
  %2040 = inttoptr i64 %2039 to ptr
  %2041 = load <4 x i64>, ptr %2040, align 8
  %2042 = icmp ne <4 x i64> %2027, %2035
  %2043 = icmp ne <4 x i64> %2030, %2038
  %2044 = or <4 x i1> %2042, %2043
  %2045 = icmp ne <4 x i64> %2033, %2041
  %2046 = or <4 x i1> %2044, %2045
  %2047 = bitcast <4 x i1> %2046 to i4
  %2048 = icmp ne i4 %2047, 0
  %2049 = zext i1 %2048 to i64
  %2050 = or i64 %2021, %2049
  %2051 = add nuw nsw i64 %2022, 12
  %2052 = icmp slt i64 %2051, %2585
  br i1 %2052, label %2020, label %2053
2053:
  %2054 = phi i64 [ 0, %2019 ], [ %2050, %2020 ]
  %2055 = add nsw i64 %2609, %2587
  %2056 = add nsw i64 %2624, %2587
  %2057 = inttoptr i64 %2055 to ptr
  %2058 = load <4 x i64>, ptr %2057, align 8
  %2059 = add i64 %2055, %2591
  %2060 = inttoptr i64 %2059 to ptr
  %2061 = load <4 x i64>, ptr %2060, align 8
  %2062 = add i64 %2055, %2592
  %2063 = inttoptr i64 %2062 to ptr
  %2064 = load <4 x i64>, ptr %2063, align 8
  %2065 = inttoptr i64 %2056 to ptr
  %2066 = load <4 x i64>, ptr %2065, align 8
  %2067 = add i64 %2056, %2591
  %2068 = inttoptr i64 %2067 to ptr
  %2069 = load <4 x i64>, ptr %2068, align 8
  %2070 = add i64 %2056, %2592
  %2071 = inttoptr i64 %2070 to ptr
  %2072 = load <4 x i64>, ptr %2071, align 8
  %2073 = icmp ne <4 x i64> %2058, %2066
  %2074 = icmp ne <4 x i64> %2061, %2069
  %2075 = or <4 x i1> %2073, %2074
  %2076 = icmp ne <4 x i64> %2064, %2072
  %2077 = or <4 x i1> %2075, %2076
  %2078 = bitcast <4 x i1> %2077 to i4
  %2079 = icmp ne i4 %2078, 0
  %2080 = zext i1 %2079 to i64
  %2081 = or i64 %2054, %2080
  br label %2104
2082:
  br i1 %2582, label %2091, label %2083
2083:
  %2084 = inttoptr i64 %2609 to ptr
  %2085 = load <2 x i64>, ptr %2084, align 8
  %2086 = inttoptr i64 %2624 to ptr
  %2087 = load <2 x i64>, ptr %2086, align 8
  %2088 = icmp ne <2 x i64> %2085, %2087
  %2089 = bitcast <2 x i1> %2088 to i2
  %2090 = zext i2 %2089 to i64
  br label %2091
2091:
  %2092 = phi i64 [ %2090, %2083 ], [ 0, %2082 ]
  %2093 = phi i64 [ 16, %2083 ], [ 0, %2082 ]
  br i1 %2584, label %2104, label %2094
2094:
  %2095 = add i64 %2093, %2609
  %2096 = inttoptr i64 %2095 to ptr
  %2097 = load i64, ptr %2096, align 8
  %2098 = add i64 %2093, %2624
  %2099 = inttoptr i64 %2098 to ptr
  %2100 = load i64, ptr %2099, align 8
  %2101 = icmp ne i64 %2097, %2100
  %2102 = zext i1 %2101 to i64
  %2103 = or i64 %2092, %2102
  br label %2104
2104:
  %2105 = phi i64 [ %2081, %2053 ], [ %2103, %2094 ], [ %2092, %2091 ]
  %2106 = icmp ne i64 %2105, 0
  %2107 = or i1 %2622, %2106
  %2108 = zext i1 %2107 to i64
  %2109 = or i64 %2621, %2108
  %2110 = sub nsw i64 %2602, %2012
  %2111 = shl nuw i64 %2109, %2110
  %2112 = or i64 %2111, %2600
  %2113 = icmp samesign ugt i64 %2601, 1
  br i1 %2113, label %2599, label %2114
2114:
  %2115 = icmp eq i64 %2112, 0
  br i1 %2115, label %2566, label %2116
2116:
  %2117 = phi i64 [ %2564, %2563 ], [ %2010, %2114 ]
  %2118 = phi i64 [ %2122, %2563 ], [ %2112, %2114 ]
  %2119 = tail call i64 @llvm.cttz.i64(i64 %2118, i1 true)
  %2120 = add nsw i64 %2119, %2012
  %2121 = add nsw i64 %2118, -1
  %2122 = and i64 %2121, %2118
  %2123 = icmp slt i64 %2117, 0
  br i1 %2123, label %2128, label %2124
2124:
  %2125 = shl i64 %2120, 2
  %2126 = add i64 %2125, %1999
  %2127 = inttoptr i64 %2126 to ptr
  br label %2142
2128:
  %2129 = atomicrmw add ptr %9, i64 1 acq_rel, align 8
  %2130 = shl i64 %2129, %2002
  %2131 = load i64, ptr %56, align 8
  %2132 = load i64, ptr %54, align 8
  %2133 = ashr i64 %2130, %2132
  %2134 = shl nsw i64 %2133, 6
  %2135 = add nsw i64 %2134, %2131
  %2136 = shl i64 %2120, 2
  %2137 = add i64 %2136, %1999
  %2138 = inttoptr i64 %2137 to ptr
  %2139 = load i32, ptr %2138, align 4
  %2140 = zext i32 %2139 to i64
  %2141 = inttoptr i64 %2135 to ptr
  store i64 %2140, ptr %2141, align 8
  br label %2142
2142:
  %2143 = phi ptr [ %2127, %2124 ], [ %2138, %2128 ]
  %2144 = phi i64 [ %2117, %2124 ], [ %2130, %2128 ]
  %2145 = load i64, ptr %42, align 8
  %2146 = shl i64 %2120, 3
  %2147 = add i64 %2145, %2146
  %2148 = inttoptr i64 %2147 to ptr
  %2149 = load i64, ptr %2148, align 8
  %2150 = and i64 %2149, -4294967296
  %2151 = mul nsw i64 %2144, %2593
  %2152 = add nsw i64 %2151, %2001
  %2153 = load i32, ptr %2143, align 4
  %2154 = zext i32 %2153 to i64
  %2155 = or disjoint i64 %2150, %2154
  %2156 = inttoptr i64 %2152 to ptr
  store i64 %2155, ptr %2156, align 8
  %2157 = mul nsw i64 %2120, %2005
  %2158 = add nsw i64 %2157, %1998
  %2159 = add nsw i64 %2152, 8
  br i1 %1993, label %2160, label %2171
2160:
  %2161 = phi i64 [ %2168, %2160 ], [ 0, %2142 ]
  %2162 = shl nsw i64 %2161, 3
  %2163 = add nsw i64 %2162, %2158
  %2164 = add nsw i64 %2162, %2159
  %2165 = inttoptr i64 %2163 to ptr
  %2166 = load <4 x i64>, ptr %2165, align 8
  %2167 = inttoptr i64 %2164 to ptr
  store <4 x i64> %2166, ptr %2167, align 8
  %2168 = add nuw nsw i64 %2161, 4
  %2169 = add nuw nsw i64 %2161, 8
  %2170 = icmp sgt i64 %2169, %1992
  br i1 %2170, label %2171, label %2160
2171:
  %2172 = phi i64 [ 0, %2142 ], [ %2168, %2160 ]
  br i1 %2595, label %2181, label %2173
2173:
  %2174 = shl nsw i64 %2172, 3
  %2175 = add nsw i64 %2174, %2158
  %2176 = add nsw i64 %2174, %2159
  %2177 = inttoptr i64 %2175 to ptr
  %2178 = load <2 x i64>, ptr %2177, align 8
  %2179 = inttoptr i64 %2176 to ptr
  store <2 x i64> %2178, ptr %2179, align 8
  %2180 = add nsw i64 %2172, 2
  br label %2181
2181:
  %2182 = phi i64 [ %2180, %2173 ], [ %2172, %2171 ]
  br i1 %2597, label %2190, label %2183
2183:
  %2184 = shl i64 %2182, 3
  %2185 = add i64 %2184, %2158
  %2186 = inttoptr i64 %2185 to ptr
  %2187 = load i64, ptr %2186, align 8
  %2188 = add i64 %2184, %2159
  %2189 = inttoptr i64 %2188 to ptr
  store i64 %2187, ptr %2189, align 8
  br label %2190
2190:
  %2191 = load i64, ptr %49, align 8
  %2192 = add i64 %2191, %2146
  %2193 = inttoptr i64 %2192 to ptr
  %2194 = load i64, ptr %2193, align 8
  %2195 = add nsw i64 %2144, 4026531841
  %2196 = or i64 %2150, %2195
  %2197 = inttoptr i64 %2194 to ptr
  %2198 = load atomic i64, ptr %2197 acquire, align 8
  %2199 = icmp eq i64 %2198, 0
  br i1 %2199, label %2200, label %2203
2200:
  %2201 = cmpxchg ptr %2197, i64 0, i64 %2196 acq_rel acquire, align 8
  %2202 = extractvalue { i64, i1 } %2201, 1
  br i1 %2202, label %2551, label %2203
2203:
  %2204 = inttoptr i64 %2159 to ptr
  br label %2205
2205:
  %2206 = phi i64 [ %2194, %2203 ], [ %2527, %2526 ]
  %2207 = inttoptr i64 %2206 to ptr
  %2208 = load atomic i64, ptr %2207 acquire, align 8
  %2209 = icmp eq i64 %2208, 0
  br i1 %2209, label %2210, label %2229
2210:
  %2211 = phi i64 [ %2206, %2205 ], [ %2547, %2539 ]
  %2212 = phi ptr [ %2207, %2205 ], [ %2548, %2539 ]
  %2213 = cmpxchg ptr %2212, i64 0, i64 %2196 acq_rel acquire, align 8
  %2214 = extractvalue { i64, i1 } %2213, 1
  br i1 %2214, label %2215, label %2526
2215:
  %2216 = load i64, ptr %45, align 8
  %2217 = load i64, ptr %46, align 8
  %2218 = sub nsw i64 64, %2217
  %2219 = lshr i64 %2196, %2218
  %2220 = shl i64 %2219, 6
  %2221 = add i64 %2216, %2220
  %2222 = sub i64 %2211, %2221
  %2223 = shl i64 64, %2217
  %2224 = add nsw i64 %2223, -1
  %2225 = and i64 %2222, %2224
  %2226 = ashr i64 %2225, 6
  %2227 = load i64, ptr %59, align 8
  %2228 = tail call i64 @llvm.smax.i64(i64 %2226, i64 %2227)
  store i64 %2228, ptr %59, align 8
  br label %2551
2229:
  %2230 = phi i64 [ %2549, %2539 ], [ %2208, %2205 ]
  %2231 = phi ptr [ %2548, %2539 ], [ %2207, %2205 ]
  %2232 = phi i64 [ %2547, %2539 ], [ %2206, %2205 ]
  %2233 = and i64 %2230, 4294967295
  %2234 = xor i64 %2230, %2196
  %2235 = icmp ult i64 %2234, 4294967296
  br i1 %2235, label %2236, label %2539
2236:
  %2237 = load i64, ptr %52, align 8
  %2238 = load i64, ptr %1, align 8
  %2239 = shl i64 %2238, 3
  %2240 = add i64 %2239, 8
  %2241 = add nsw i64 %2233, -4026531841
  %2242 = mul nsw i64 %2240, %2241
  %2243 = add nsw i64 %2242, %2237
  %2244 = icmp samesign ult i64 %2233, 4026531841
  br i1 %2244, label %2245, label %2415
2245:
  %2246 = add nsw i64 %2233, -1
  %2247 = load i64, ptr %50, align 8
  %2248 = icmp sgt i64 %2233, %2247
  br i1 %2248, label %2249, label %2354
2249:
  %2250 = load i64, ptr %29, align 8
  %2251 = mul nsw i64 %2239, %2246
  %2252 = add nsw i64 %2250, %2251
  %2253 = load i64, ptr %40, align 8
  %2254 = icmp sgt i64 %2253, 3
  br i1 %2254, label %2255, label %2326
2255:
  %2256 = tail call i64 @llvm.usub.sat.i64(i64 %2253, i64 12)
  %2257 = icmp samesign ult i64 %2253, 13
  br i1 %2257, label %2291, label %2258
2258:
  %2259 = phi i64 [ %2288, %2258 ], [ 0, %2255 ]
  %2260 = phi i64 [ %2289, %2258 ], [ 0, %2255 ]
  %2261 = shl nsw i64 %2260, 3
  %2262 = add nsw i64 %2261, %2252
  %2263 = add nsw i64 %2261, %2159
  %2264 = inttoptr i64 %2262 to ptr
  %2265 = load <4 x i64>, ptr %2264, align 8
  %2266 = add i64 %2262, 32
  %2267 = inttoptr i64 %2266 to ptr
  %2268 = load <4 x i64>, ptr %2267, align 8
  %2269 = add i64 %2262, 64
  %2270 = inttoptr i64 %2269 to ptr
  %2271 = load <4 x i64>, ptr %2270, align 8
  %2272 = inttoptr i64 %2263 to ptr
  %2273 = load <4 x i64>, ptr %2272, align 8
  %2274 = add i64 %2263, 32
  %2275 = inttoptr i64 %2274 to ptr
  %2276 = load <4 x i64>, ptr %2275, align 8
  %2277 = add i64 %2263, 64
  %2278 = inttoptr i64 %2277 to ptr
  %2279 = load <4 x i64>, ptr %2278, align 8
  %2280 = icmp ne <4 x i64> %2265, %2273
  %2281 = icmp ne <4 x i64> %2268, %2276
  %2282 = or <4 x i1> %2280, %2281
  %2283 = icmp ne <4 x i64> %2271, %2279
  %2284 = or <4 x i1> %2282, %2283
  %2285 = bitcast <4 x i1> %2284 to i4
  %2286 = icmp ne i4 %2285, 0
  %2287 = zext i1 %2286 to i64
  %2288 = or i64 %2259, %2287
  %2289 = add nuw nsw i64 %2260, 12
  %2290 = icmp slt i64 %2289, %2256
  br i1 %2290, label %2258, label %2291
2291:
  %2292 = phi i64 [ 0, %2255 ], [ %2288, %2258 ]
  %2293 = shl nsw i64 %2256, 3
  %2294 = add nsw i64 %2293, %2252
  %2295 = add nsw i64 %2293, %2159
  %2296 = sub nsw i64 %2253, %2256
  %2297 = add nsw i64 %2296, -4
  %2298 = inttoptr i64 %2294 to ptr
  %2299 = load <4 x i64>, ptr %2298, align 8
  %2300 = shl i64 %2297, 2
  %2301 = and i64 %2300, -8
  %2302 = add i64 %2301, %2294
  %2303 = inttoptr i64 %2302 to ptr
  %2304 = load <4 x i64>, ptr %2303, align 8
  %2305 = shl i64 %2297, 3
  %2306 = add i64 %2305, %2294
  %2307 = inttoptr i64 %2306 to ptr
  %2308 = load <4 x i64>, ptr %2307, align 8
  %2309 = inttoptr i64 %2295 to ptr
  %2310 = load <4 x i64>, ptr %2309, align 8
  %2311 = add i64 %2301, %2295
  %2312 = inttoptr i64 %2311 to ptr
  %2313 = load <4 x i64>, ptr %2312, align 8
  %2314 = add i64 %2305, %2295
  %2315 = inttoptr i64 %2314 to ptr
  %2316 = load <4 x i64>, ptr %2315, align 8
  %2317 = icmp ne <4 x i64> %2299, %2310
  %2318 = icmp ne <4 x i64> %2304, %2313
  %2319 = or <4 x i1> %2317, %2318
  %2320 = icmp ne <4 x i64> %2308, %2316
  %2321 = or <4 x i1> %2319, %2320
  %2322 = bitcast <4 x i1> %2321 to i4
  %2323 = icmp ne i4 %2322, 0
  %2324 = zext i1 %2323 to i64
  %2325 = or i64 %2292, %2324
  br label %2351
2326:
  %2327 = and i64 %2253, 2
  %2328 = icmp eq i64 %2327, 0
  br i1 %2328, label %2336, label %2329
2329:
  %2330 = inttoptr i64 %2252 to ptr
  %2331 = load <2 x i64>, ptr %2330, align 8
  %2332 = load <2 x i64>, ptr %2204, align 8
  %2333 = icmp ne <2 x i64> %2331, %2332
  %2334 = bitcast <2 x i1> %2333 to i2
  %2335 = zext i2 %2334 to i64
  br label %2336
2336:
  %2337 = phi i64 [ %2335, %2329 ], [ 0, %2326 ]
  %2338 = phi i64 [ 16, %2329 ], [ 0, %2326 ]
  %2339 = and i64 %2253, 1
  %2340 = icmp eq i64 %2339, 0
  br i1 %2340, label %2351, label %2341
2341:
  %2342 = add i64 %2338, %2252
  %2343 = inttoptr i64 %2342 to ptr
  %2344 = load i64, ptr %2343, align 8
  %2345 = add i64 %2338, %2159
  %2346 = inttoptr i64 %2345 to ptr
  %2347 = load i64, ptr %2346, align 8
  %2348 = icmp ne i64 %2344, %2347
  %2349 = zext i1 %2348 to i64
  %2350 = or i64 %2337, %2349
  br label %2351
2351:
  %2352 = phi i64 [ %2325, %2291 ], [ %2350, %2341 ], [ %2337, %2336 ]
  %2353 = icmp eq i64 %2352, 0
  br i1 %2353, label %2563, label %2539
2354:
  %2355 = load i64, ptr %57, align 8
  %2356 = add nsw i64 %2355, 1
  store i64 %2356, ptr %57, align 8
  %2357 = load i64, ptr %58, align 8
  %2358 = load i64, ptr %40, align 8
  %2359 = inttoptr i64 %2357 to ptr
  %2360 = load i64, ptr %2359, align 8
  %2361 = ashr i64 %2246, %2360
  %2362 = shl nsw i64 %2361, 3
  %2363 = add i64 %2357, 16
  %2364 = add i64 %2363, %2362
  %2365 = inttoptr i64 %2364 to ptr
  %2366 = load i64, ptr %2365, align 8
  %2367 = add i64 %2366, 8
  %2368 = inttoptr i64 %2367 to ptr
  %2369 = load i64, ptr %2368, align 8
  %2370 = add nsw i64 %2369, %2366
  %2371 = shl nsw i64 -1, %2360
  %2372 = xor i64 %2371, -1
  %2373 = and i64 %2246, %2372
  %2374 = inttoptr i64 %2366 to ptr
  %2375 = load i64, ptr %2374, align 8
  %2376 = mul nsw i64 %2375, %2373
  %2377 = add nsw i64 %2370, %2376
  %2378 = icmp slt i64 %2358, 1
  br i1 %2378, label %2563, label %2379
2379:
  %2380 = add i64 %2366, 16
  br label %2381
2381:
  %2382 = phi i64 [ 0, %2379 ], [ %2411, %2381 ]
  %2383 = phi i64 [ 0, %2379 ], [ %2384, %2381 ]
  %2384 = add nuw nsw i64 %2383, 1
  %2385 = shl i64 %2383, 3
  %2386 = add i64 %2380, %2385
  %2387 = inttoptr i64 %2386 to ptr
  %2388 = load i64, ptr %2387, align 8
  %2389 = and i64 %2388, 15
  %2390 = lshr i64 %2388, 4
  %2391 = lshr i64 %2388, 7
  %2392 = and i64 %2391, 33554431
  %2393 = add nsw i64 %2377, %2392
  %2394 = inttoptr i64 %2393 to ptr
  %2395 = load i64, ptr %2394, align 1
  %2396 = and i64 %2390, 7
  %2397 = ashr i64 %2395, %2396
  %2398 = shl nsw i64 -1, %2389
  %2399 = xor i64 %2398, -1
  %2400 = and i64 %2397, %2399
  %2401 = ashr i64 %2388, 32
  %2402 = add nsw i64 %2400, %2401
  %2403 = shl nsw i64 %2402, 3
  %2404 = add i64 %2403, %2366
  %2405 = inttoptr i64 %2404 to ptr
  %2406 = load i64, ptr %2405, align 8
  %2407 = add i64 %2385, %2159
  %2408 = inttoptr i64 %2407 to ptr
  %2409 = load i64, ptr %2408, align 8
  %2410 = xor i64 %2409, %2406
  %2411 = or i64 %2410, %2382
  %2412 = icmp eq i64 %2384, %2358
  br i1 %2412, label %2413, label %2381
2413:
  %2414 = icmp eq i64 %2411, 0
  br i1 %2414, label %2563, label %2539
2415:
  %2416 = add nsw i64 %2243, 8
  %2417 = load i64, ptr %40, align 8
  %2418 = icmp sgt i64 %2417, 3
  br i1 %2418, label %2419, label %2490
2419:
  %2420 = tail call i64 @llvm.usub.sat.i64(i64 %2417, i64 12)
  %2421 = icmp samesign ult i64 %2417, 13
  br i1 %2421, label %2455, label %2422
2422:
  %2423 = phi i64 [ %2452, %2422 ], [ 0, %2419 ]
  %2424 = phi i64 [ %2453, %2422 ], [ 0, %2419 ]
  %2425 = shl nsw i64 %2424, 3
  %2426 = add nsw i64 %2425, %2416
  %2427 = add nsw i64 %2425, %2159
  %2428 = inttoptr i64 %2426 to ptr
  %2429 = load <4 x i64>, ptr %2428, align 8
  %2430 = add i64 %2426, 32
  %2431 = inttoptr i64 %2430 to ptr
  %2432 = load <4 x i64>, ptr %2431, align 8
  %2433 = add i64 %2426, 64
  %2434 = inttoptr i64 %2433 to ptr
  %2435 = load <4 x i64>, ptr %2434, align 8
  %2436 = inttoptr i64 %2427 to ptr
  %2437 = load <4 x i64>, ptr %2436, align 8
  %2438 = add i64 %2427, 32
  %2439 = inttoptr i64 %2438 to ptr
  %2440 = load <4 x i64>, ptr %2439, align 8
  %2441 = add i64 %2427, 64
  %2442 = inttoptr i64 %2441 to ptr
  %2443 = load <4 x i64>, ptr %2442, align 8
  %2444 = icmp ne <4 x i64> %2429, %2437
  %2445 = icmp ne <4 x i64> %2432, %2440
  %2446 = or <4 x i1> %2444, %2445
  %2447 = icmp ne <4 x i64> %2435, %2443
  %2448 = or <4 x i1> %2446, %2447
  %2449 = bitcast <4 x i1> %2448 to i4
  %2450 = icmp ne i4 %2449, 0
  %2451 = zext i1 %2450 to i64
  %2452 = or i64 %2423, %2451
  %2453 = add nuw nsw i64 %2424, 12
  %2454 = icmp slt i64 %2453, %2420
  br i1 %2454, label %2422, label %2455
2455:
  %2456 = phi i64 [ 0, %2419 ], [ %2452, %2422 ]
  %2457 = shl nsw i64 %2420, 3
  %2458 = add nsw i64 %2457, %2416
  %2459 = add nsw i64 %2457, %2159
  %2460 = sub nsw i64 %2417, %2420
  %2461 = add nsw i64 %2460, -4
  %2462 = inttoptr i64 %2458 to ptr
  %2463 = load <4 x i64>, ptr %2462, align 8
  %2464 = shl i64 %2461, 2
  %2465 = and i64 %2464, -8
  %2466 = add i64 %2465, %2458
  %2467 = inttoptr i64 %2466 to ptr
  %2468 = load <4 x i64>, ptr %2467, align 8
  %2469 = shl i64 %2461, 3
  %2470 = add i64 %2469, %2458
  %2471 = inttoptr i64 %2470 to ptr
  %2472 = load <4 x i64>, ptr %2471, align 8
  %2473 = inttoptr i64 %2459 to ptr
  %2474 = load <4 x i64>, ptr %2473, align 8
  %2475 = add i64 %2465, %2459
  %2476 = inttoptr i64 %2475 to ptr
  %2477 = load <4 x i64>, ptr %2476, align 8
  %2478 = add i64 %2469, %2459
  %2479 = inttoptr i64 %2478 to ptr
  %2480 = load <4 x i64>, ptr %2479, align 8
  %2481 = icmp ne <4 x i64> %2463, %2474
  %2482 = icmp ne <4 x i64> %2468, %2477
  %2483 = or <4 x i1> %2481, %2482
  %2484 = icmp ne <4 x i64> %2472, %2480
  %2485 = or <4 x i1> %2483, %2484
  %2486 = bitcast <4 x i1> %2485 to i4
  %2487 = icmp ne i4 %2486, 0
  %2488 = zext i1 %2487 to i64
  %2489 = or i64 %2456, %2488
  br label %2515
2490:
  %2491 = and i64 %2417, 2
  %2492 = icmp eq i64 %2491, 0
  br i1 %2492, label %2500, label %2493
2493:
  %2494 = inttoptr i64 %2416 to ptr
  %2495 = load <2 x i64>, ptr %2494, align 8
  %2496 = load <2 x i64>, ptr %2204, align 8
  %2497 = icmp ne <2 x i64> %2495, %2496
  %2498 = bitcast <2 x i1> %2497 to i2
  %2499 = zext i2 %2498 to i64
  br label %2500
2500:
  %2501 = phi i64 [ %2499, %2493 ], [ 0, %2490 ]
  %2502 = phi i64 [ 16, %2493 ], [ 0, %2490 ]
  %2503 = and i64 %2417, 1
  %2504 = icmp eq i64 %2503, 0
  br i1 %2504, label %2515, label %2505
2505:
  %2506 = add i64 %2502, %2416
  %2507 = inttoptr i64 %2506 to ptr
  %2508 = load i64, ptr %2507, align 8
  %2509 = add i64 %2502, %2159
  %2510 = inttoptr i64 %2509 to ptr
  %2511 = load i64, ptr %2510, align 8
  %2512 = icmp ne i64 %2508, %2511
  %2513 = zext i1 %2512 to i64
  %2514 = or i64 %2501, %2513
  br label %2515
2515:
  %2516 = phi i64 [ %2489, %2455 ], [ %2514, %2505 ], [ %2501, %2500 ]
  %2517 = icmp eq i64 %2516, 0
  br i1 %2517, label %2518, label %2539
2518:
  %2519 = inttoptr i64 %2243 to ptr
  %2520 = load i32, ptr %2519, align 4
  %2521 = load i32, ptr %2156, align 4
  %2522 = icmp ugt i32 %2520, %2521
  br i1 %2522, label %2523, label %2563
2523:
  %2524 = cmpxchg ptr %2231, i64 %2230, i64 %2196 acq_rel acquire, align 8
  %2525 = extractvalue { i64, i1 } %2524, 1
  br i1 %2525, label %2528, label %2526
2526:
  %2527 = phi i64 [ %2232, %2523 ], [ %2211, %2210 ]
  br label %2205
2528:
  %2529 = add i64 %2243, 4
  %2530 = inttoptr i64 %2529 to ptr
  store i32 0, ptr %2530, align 4
  %2531 = load i64, ptr %56, align 8
  %2532 = load i64, ptr %54, align 8
  %2533 = lshr i64 %2241, %2532
  %2534 = shl nuw nsw i64 %2533, 6
  %2535 = add i64 %2531, 16
  %2536 = add i64 %2535, %2534
  %2537 = inttoptr i64 %2536 to ptr
  %2538 = atomicrmw add ptr %2537, i64 1 acq_rel, align 8
  br label %2551
2539:
  %2540 = load i64, ptr %45, align 8
  %2541 = add nsw i64 %2232, 8
  %2542 = sub i64 %2541, %2540
  %2543 = load i64, ptr %46, align 8
  %2544 = shl i64 64, %2543
  %2545 = add nsw i64 %2544, -1
  %2546 = and i64 %2545, %2542
  %2547 = add nsw i64 %2546, %2540
  %2548 = inttoptr i64 %2547 to ptr
  %2549 = load atomic i64, ptr %2548 acquire, align 8
  %2550 = icmp eq i64 %2549, 0
  br i1 %2550, label %2210, label %2229
2551:
  %2552 = add nsw i64 %2144, 1
  %2553 = and i64 %2552, %2598
  %2554 = icmp eq i64 %2553, 0
  br i1 %2554, label %2555, label %2563
2555:
  %2556 = load i64, ptr %56, align 8
  %2557 = load i64, ptr %54, align 8
  %2558 = ashr i64 %2144, %2557
  %2559 = shl nsw i64 %2558, 6
  %2560 = add i64 %2556, 8
  %2561 = add i64 %2560, %2559
  %2562 = inttoptr i64 %2561 to ptr
  store i64 %2003, ptr %2562, align 8
  br label %2563
2563:
  %2564 = phi i64 [ -1, %2555 ], [ %2552, %2551 ], [ %2144, %2413 ], [ %2144, %2351 ], [ %2144, %2354 ], [ %2144, %2518 ]
  %2565 = icmp eq i64 %2122, 0
  br i1 %2565, label %2566, label %2116
2566:
  %2567 = phi i64 [ %2010, %2114 ], [ %2010, %2009 ], [ %2564, %2563 ]
  %2568 = icmp sgt i64 %2011, 1
  br i1 %2568, label %2009, label %2569
2569:
  %2570 = phi i64 [ %2006, %2572 ], [ %2006, %2004 ], [ %2567, %2566 ]
  %2571 = icmp sgt i64 %2570, -1
  br i1 %2571, label %4106, label %4117
2572:
  %2573 = urem i64 %2007, 60
  %2574 = icmp ne i64 %2573, 0
  %2575 = udiv i64 %2007, 60
  %2576 = zext i1 %2574 to i64
  %2577 = add nuw nsw i64 %2575, %2576
  %2578 = icmp eq i64 %2577, 0
  br i1 %2578, label %2569, label %2579
2579:
  %2580 = icmp sgt i64 %1994, 3
  %2581 = and i64 %1994, 2
  %2582 = icmp eq i64 %2581, 0
  %2583 = and i64 %1994, 1
  %2584 = icmp eq i64 %2583, 0
  %2585 = tail call i64 @llvm.usub.sat.i64(i64 %1994, i64 12)
  %2586 = icmp sgt i64 %2585, 0
  %2587 = shl nsw i64 %2585, 3
  %2588 = sub nsw i64 %1994, %2585
  %2589 = add nsw i64 %2588, -4
  %2590 = shl i64 %2589, 2
  %2591 = and i64 %2590, -8
  %2592 = shl i64 %2589, 3
  %2593 = add nsw i64 %2005, 8
  %2594 = and i64 %1992, 2
  %2595 = icmp eq i64 %2594, 0
  %2596 = and i64 %1992, 1
  %2597 = icmp eq i64 %2596, 0
  %2598 = add nsw i64 %2003, -1
  br label %2009
2599:
  %2600 = phi i64 [ %2112, %2104 ], [ 0, %2009 ]
  %2601 = phi i64 [ %2603, %2104 ], [ %2017, %2009 ]
  %2602 = phi i64 [ %2604, %2104 ], [ %2012, %2009 ]
  %2603 = add nsw i64 %2601, -1
  %2604 = add i64 %2602, 1
  %2605 = shl i64 %2602, 3
  %2606 = add i64 %2605, %2000
  %2607 = inttoptr i64 %2606 to ptr
  %2608 = load i64, ptr %2607, align 8
  %2609 = and i64 %2608, -2
  %2610 = shl i64 %2602, 2
  %2611 = add i64 %2610, %1999
  %2612 = inttoptr i64 %2611 to ptr
  %2613 = load i32, ptr %2612, align 4
  %2614 = shl i64 %2608, 3
  %2615 = and i64 %2614, 8
  %2616 = sub nsw i64 %2609, %2615
  %2617 = inttoptr i64 %2616 to ptr
  %2618 = load i32, ptr %2617, align 4
  %2619 = icmp ult i32 %2613, %2618
  %2620 = and i64 %2608, 1
  %2621 = select i1 %2619, i64 %2620, i64 0
  %2622 = icmp eq i64 %2609, %1997
  %2623 = mul nsw i64 %2602, %2005
  %2624 = add nsw i64 %2623, %1998
  br i1 %2580, label %2019, label %2082
2625:
  %2626 = load i64, ptr %18, align 8
  %2627 = load i64, ptr %39, align 8
  %2628 = icmp slt i64 %2627, 1
  switch i64 %1992, label %3603 [
    i64 1, label %2629
    i64 2, label %3114
  ]
2629:
  br i1 %2628, label %3065, label %3068
2630:
  %2631 = phi i64 [ %2626, %3075 ], [ %3063, %3062 ]
  %2632 = phi i64 [ %3073, %3075 ], [ %2634, %3062 ]
  %2633 = phi i64 [ 0, %3075 ], [ %2635, %3062 ]
  %2634 = add nsw i64 %2632, -1
  %2635 = add i64 %2633, 60
  %2636 = load i64, ptr %39, align 8
  %2637 = tail call i64 @llvm.smin.i64(i64 %2636, i64 %2635)
  %2638 = sub i64 %2637, %2633
  %2639 = icmp slt i64 %2638, 1
  br i1 %2639, label %3062, label %3077
2640:
  %2641 = icmp eq i64 %3112, 0
  br i1 %2641, label %3062, label %2642
2642:
  %2643 = phi i64 [ %3060, %3059 ], [ %2631, %2640 ]
  %2644 = phi i64 [ %2648, %3059 ], [ %3112, %2640 ]
  %2645 = tail call i64 @llvm.cttz.i64(i64 %2644, i1 true)
  %2646 = add nsw i64 %2645, %2633
  %2647 = add nsw i64 %2644, -1
  %2648 = and i64 %2647, %2644
  %2649 = icmp slt i64 %2643, 0
  br i1 %2649, label %2654, label %2650
2650:
  %2651 = shl i64 %2646, 2
  %2652 = add i64 %2651, %1999
  %2653 = inttoptr i64 %2652 to ptr
  br label %2668
2654:
  %2655 = atomicrmw add ptr %9, i64 1 acq_rel, align 8
  %2656 = shl i64 %2655, %2002
  %2657 = load i64, ptr %56, align 8
  %2658 = load i64, ptr %54, align 8
  %2659 = ashr i64 %2656, %2658
  %2660 = shl nsw i64 %2659, 6
  %2661 = add nsw i64 %2660, %2657
  %2662 = shl i64 %2646, 2
  %2663 = add i64 %2662, %1999
  %2664 = inttoptr i64 %2663 to ptr
  %2665 = load i32, ptr %2664, align 4
  %2666 = zext i32 %2665 to i64
  %2667 = inttoptr i64 %2661 to ptr
  store i64 %2666, ptr %2667, align 8
  br label %2668
2668:
  %2669 = phi ptr [ %2653, %2650 ], [ %2664, %2654 ]
  %2670 = phi i64 [ %2643, %2650 ], [ %2656, %2654 ]
  %2671 = load i64, ptr %42, align 8
  %2672 = shl i64 %2646, 3
  %2673 = add i64 %2671, %2672
  %2674 = inttoptr i64 %2673 to ptr
  %2675 = load i64, ptr %2674, align 8
  %2676 = and i64 %2675, -4294967296
  %2677 = shl nsw i64 %2670, 4
  %2678 = add nsw i64 %2677, %2001
  %2679 = load i32, ptr %2669, align 4
  %2680 = zext i32 %2679 to i64
  %2681 = or disjoint i64 %2676, %2680
  %2682 = inttoptr i64 %2678 to ptr
  store i64 %2681, ptr %2682, align 8
  %2683 = add nsw i64 %2672, %1998
  %2684 = add nsw i64 %2678, 8
  %2685 = inttoptr i64 %2683 to ptr
  %2686 = load i64, ptr %2685, align 8
  %2687 = inttoptr i64 %2684 to ptr
  store i64 %2686, ptr %2687, align 8
  %2688 = load i64, ptr %49, align 8
  %2689 = add i64 %2688, %2672
  %2690 = inttoptr i64 %2689 to ptr
  %2691 = load i64, ptr %2690, align 8
  %2692 = add nsw i64 %2670, 4026531841
  %2693 = or i64 %2676, %2692
  %2694 = inttoptr i64 %2691 to ptr
  %2695 = load atomic i64, ptr %2694 acquire, align 8
  %2696 = icmp eq i64 %2695, 0
  br i1 %2696, label %2697, label %2700
2697:
  %2698 = cmpxchg ptr %2694, i64 0, i64 %2693 acq_rel acquire, align 8
  %2699 = extractvalue { i64, i1 } %2698, 1
  br i1 %2699, label %3047, label %2700
2700:
  br label %2701
2701:
  %2702 = phi i64 [ %2691, %2700 ], [ %3023, %3022 ]
  %2703 = inttoptr i64 %2702 to ptr
  %2704 = load atomic i64, ptr %2703 acquire, align 8
  %2705 = icmp eq i64 %2704, 0
  br i1 %2705, label %2706, label %2725
2706:
  %2707 = phi i64 [ %2702, %2701 ], [ %3043, %3035 ]
  %2708 = phi ptr [ %2703, %2701 ], [ %3044, %3035 ]
  %2709 = cmpxchg ptr %2708, i64 0, i64 %2693 acq_rel acquire, align 8
  %2710 = extractvalue { i64, i1 } %2709, 1
  br i1 %2710, label %2711, label %3022
2711:
  %2712 = load i64, ptr %45, align 8
  %2713 = load i64, ptr %46, align 8
  %2714 = sub nsw i64 64, %2713
  %2715 = lshr i64 %2693, %2714
  %2716 = shl i64 %2715, 6
  %2717 = add i64 %2712, %2716
  %2718 = sub i64 %2707, %2717
  %2719 = shl i64 64, %2713
  %2720 = add nsw i64 %2719, -1
  %2721 = and i64 %2718, %2720
  %2722 = ashr i64 %2721, 6
  %2723 = load i64, ptr %59, align 8
  %2724 = tail call i64 @llvm.smax.i64(i64 %2722, i64 %2723)
  store i64 %2724, ptr %59, align 8
  br label %3047
2725:
  %2726 = phi i64 [ %3045, %3035 ], [ %2704, %2701 ]
  %2727 = phi ptr [ %3044, %3035 ], [ %2703, %2701 ]
  %2728 = phi i64 [ %3043, %3035 ], [ %2702, %2701 ]
  %2729 = and i64 %2726, 4294967295
  %2730 = xor i64 %2726, %2693
  %2731 = icmp ult i64 %2730, 4294967296
  br i1 %2731, label %2732, label %3035
2732:
  %2733 = load i64, ptr %52, align 8
  %2734 = load i64, ptr %1, align 8
  %2735 = shl i64 %2734, 3
  %2736 = add i64 %2735, 8
  %2737 = add nsw i64 %2729, -4026531841
  %2738 = mul nsw i64 %2736, %2737
  %2739 = add nsw i64 %2738, %2733
  %2740 = icmp samesign ult i64 %2729, 4026531841
  br i1 %2740, label %2741, label %2911
2741:
  %2742 = add nsw i64 %2729, -1
  %2743 = load i64, ptr %50, align 8
  %2744 = icmp sgt i64 %2729, %2743
  br i1 %2744, label %2745, label %2850
2745:
  %2746 = load i64, ptr %29, align 8
  %2747 = mul nsw i64 %2735, %2742
  %2748 = add nsw i64 %2746, %2747
  %2749 = load i64, ptr %40, align 8
  %2750 = icmp sgt i64 %2749, 3
  br i1 %2750, label %2751, label %2822
2751:
  %2752 = tail call i64 @llvm.usub.sat.i64(i64 %2749, i64 12)
  %2753 = icmp samesign ult i64 %2749, 13
  br i1 %2753, label %2787, label %2754
2754:
  %2755 = phi i64 [ %2784, %2754 ], [ 0, %2751 ]
  %2756 = phi i64 [ %2785, %2754 ], [ 0, %2751 ]
  %2757 = shl nsw i64 %2756, 3
  %2758 = add nsw i64 %2757, %2748
  %2759 = add nsw i64 %2757, %2684
  %2760 = inttoptr i64 %2758 to ptr
  %2761 = load <4 x i64>, ptr %2760, align 8
  %2762 = add i64 %2758, 32
  %2763 = inttoptr i64 %2762 to ptr
  %2764 = load <4 x i64>, ptr %2763, align 8
  %2765 = add i64 %2758, 64
  %2766 = inttoptr i64 %2765 to ptr
  %2767 = load <4 x i64>, ptr %2766, align 8
  %2768 = inttoptr i64 %2759 to ptr
  %2769 = load <4 x i64>, ptr %2768, align 8
  %2770 = add i64 %2759, 32
  %2771 = inttoptr i64 %2770 to ptr
  %2772 = load <4 x i64>, ptr %2771, align 8
  %2773 = add i64 %2759, 64
  %2774 = inttoptr i64 %2773 to ptr
  %2775 = load <4 x i64>, ptr %2774, align 8
  %2776 = icmp ne <4 x i64> %2761, %2769
  %2777 = icmp ne <4 x i64> %2764, %2772
  %2778 = or <4 x i1> %2776, %2777
  %2779 = icmp ne <4 x i64> %2767, %2775
  %2780 = or <4 x i1> %2778, %2779
  %2781 = bitcast <4 x i1> %2780 to i4
  %2782 = icmp ne i4 %2781, 0
  %2783 = zext i1 %2782 to i64
  %2784 = or i64 %2755, %2783
  %2785 = add nuw nsw i64 %2756, 12
  %2786 = icmp slt i64 %2785, %2752
  br i1 %2786, label %2754, label %2787
2787:
  %2788 = phi i64 [ 0, %2751 ], [ %2784, %2754 ]
  %2789 = shl nsw i64 %2752, 3
  %2790 = add nsw i64 %2789, %2748
  %2791 = add nsw i64 %2789, %2684
  %2792 = sub nsw i64 %2749, %2752
  %2793 = add nsw i64 %2792, -4
  %2794 = inttoptr i64 %2790 to ptr
  %2795 = load <4 x i64>, ptr %2794, align 8
  %2796 = shl i64 %2793, 2
  %2797 = and i64 %2796, -8
  %2798 = add i64 %2797, %2790
  %2799 = inttoptr i64 %2798 to ptr
  %2800 = load <4 x i64>, ptr %2799, align 8
  %2801 = shl i64 %2793, 3
  %2802 = add i64 %2801, %2790
  %2803 = inttoptr i64 %2802 to ptr
  %2804 = load <4 x i64>, ptr %2803, align 8
  %2805 = inttoptr i64 %2791 to ptr
  %2806 = load <4 x i64>, ptr %2805, align 8
  %2807 = add i64 %2797, %2791
  %2808 = inttoptr i64 %2807 to ptr
  %2809 = load <4 x i64>, ptr %2808, align 8
  %2810 = add i64 %2801, %2791
  %2811 = inttoptr i64 %2810 to ptr
  %2812 = load <4 x i64>, ptr %2811, align 8
  %2813 = icmp ne <4 x i64> %2795, %2806
  %2814 = icmp ne <4 x i64> %2800, %2809
  %2815 = or <4 x i1> %2813, %2814
  %2816 = icmp ne <4 x i64> %2804, %2812
  %2817 = or <4 x i1> %2815, %2816
  %2818 = bitcast <4 x i1> %2817 to i4
  %2819 = icmp ne i4 %2818, 0
  %2820 = zext i1 %2819 to i64
  %2821 = or i64 %2788, %2820
  br label %2847
2822:
  %2823 = and i64 %2749, 2
  %2824 = icmp eq i64 %2823, 0
  br i1 %2824, label %2832, label %2825
2825:
  %2826 = inttoptr i64 %2748 to ptr
  %2827 = load <2 x i64>, ptr %2826, align 8
  %2828 = load <2 x i64>, ptr %2687, align 8
  %2829 = icmp ne <2 x i64> %2827, %2828
  %2830 = bitcast <2 x i1> %2829 to i2
  %2831 = zext i2 %2830 to i64
  br label %2832
2832:
  %2833 = phi i64 [ %2831, %2825 ], [ 0, %2822 ]
  %2834 = phi i64 [ 16, %2825 ], [ 0, %2822 ]
  %2835 = and i64 %2749, 1
  %2836 = icmp eq i64 %2835, 0
  br i1 %2836, label %2847, label %2837
2837:
  %2838 = add i64 %2834, %2748
  %2839 = inttoptr i64 %2838 to ptr
  %2840 = load i64, ptr %2839, align 8
  %2841 = add i64 %2834, %2684
  %2842 = inttoptr i64 %2841 to ptr
  %2843 = load i64, ptr %2842, align 8
  %2844 = icmp ne i64 %2840, %2843
  %2845 = zext i1 %2844 to i64
  %2846 = or i64 %2833, %2845
  br label %2847
2847:
  %2848 = phi i64 [ %2821, %2787 ], [ %2846, %2837 ], [ %2833, %2832 ]
  %2849 = icmp eq i64 %2848, 0
  br i1 %2849, label %3059, label %3035
2850:
  %2851 = load i64, ptr %57, align 8
  %2852 = add nsw i64 %2851, 1
  store i64 %2852, ptr %57, align 8
  %2853 = load i64, ptr %58, align 8
  %2854 = load i64, ptr %40, align 8
  %2855 = inttoptr i64 %2853 to ptr
  %2856 = load i64, ptr %2855, align 8
  %2857 = ashr i64 %2742, %2856
  %2858 = shl nsw i64 %2857, 3
  %2859 = add i64 %2853, 16
  %2860 = add i64 %2859, %2858
  %2861 = inttoptr i64 %2860 to ptr
  %2862 = load i64, ptr %2861, align 8
  %2863 = add i64 %2862, 8
  %2864 = inttoptr i64 %2863 to ptr
  %2865 = load i64, ptr %2864, align 8
  %2866 = add nsw i64 %2865, %2862
  %2867 = shl nsw i64 -1, %2856
  %2868 = xor i64 %2867, -1
  %2869 = and i64 %2742, %2868
  %2870 = inttoptr i64 %2862 to ptr
  %2871 = load i64, ptr %2870, align 8
  %2872 = mul nsw i64 %2871, %2869
  %2873 = add nsw i64 %2866, %2872
  %2874 = icmp slt i64 %2854, 1
  br i1 %2874, label %3059, label %2875
2875:
  %2876 = add i64 %2862, 16
  br label %2877
2877:
  %2878 = phi i64 [ 0, %2875 ], [ %2907, %2877 ]
  %2879 = phi i64 [ 0, %2875 ], [ %2880, %2877 ]
  %2880 = add nuw nsw i64 %2879, 1
  %2881 = shl i64 %2879, 3
  %2882 = add i64 %2876, %2881
  %2883 = inttoptr i64 %2882 to ptr
  %2884 = load i64, ptr %2883, align 8
  %2885 = and i64 %2884, 15
  %2886 = lshr i64 %2884, 4
  %2887 = lshr i64 %2884, 7
  %2888 = and i64 %2887, 33554431
  %2889 = add nsw i64 %2873, %2888
  %2890 = inttoptr i64 %2889 to ptr
  %2891 = load i64, ptr %2890, align 1
  %2892 = and i64 %2886, 7
  %2893 = ashr i64 %2891, %2892
  %2894 = shl nsw i64 -1, %2885
  %2895 = xor i64 %2894, -1
  %2896 = and i64 %2893, %2895
  %2897 = ashr i64 %2884, 32
  %2898 = add nsw i64 %2896, %2897
  %2899 = shl nsw i64 %2898, 3
  %2900 = add i64 %2899, %2862
  %2901 = inttoptr i64 %2900 to ptr
  %2902 = load i64, ptr %2901, align 8
  %2903 = add i64 %2881, %2684
  %2904 = inttoptr i64 %2903 to ptr
  %2905 = load i64, ptr %2904, align 8
  %2906 = xor i64 %2905, %2902
  %2907 = or i64 %2906, %2878
  %2908 = icmp eq i64 %2880, %2854
  br i1 %2908, label %2909, label %2877
2909:
  %2910 = icmp eq i64 %2907, 0
  br i1 %2910, label %3059, label %3035
2911:
  %2912 = add nsw i64 %2739, 8
  %2913 = load i64, ptr %40, align 8
  %2914 = icmp sgt i64 %2913, 3
  br i1 %2914, label %2915, label %2986
2915:
  %2916 = tail call i64 @llvm.usub.sat.i64(i64 %2913, i64 12)
  %2917 = icmp samesign ult i64 %2913, 13
  br i1 %2917, label %2951, label %2918
2918:
  %2919 = phi i64 [ %2948, %2918 ], [ 0, %2915 ]
  %2920 = phi i64 [ %2949, %2918 ], [ 0, %2915 ]
  %2921 = shl nsw i64 %2920, 3
  %2922 = add nsw i64 %2921, %2912
  %2923 = add nsw i64 %2921, %2684
  %2924 = inttoptr i64 %2922 to ptr
  %2925 = load <4 x i64>, ptr %2924, align 8
  %2926 = add i64 %2922, 32
  %2927 = inttoptr i64 %2926 to ptr
  %2928 = load <4 x i64>, ptr %2927, align 8
  %2929 = add i64 %2922, 64
  %2930 = inttoptr i64 %2929 to ptr
  %2931 = load <4 x i64>, ptr %2930, align 8
  %2932 = inttoptr i64 %2923 to ptr
  %2933 = load <4 x i64>, ptr %2932, align 8
  %2934 = add i64 %2923, 32
  %2935 = inttoptr i64 %2934 to ptr
  %2936 = load <4 x i64>, ptr %2935, align 8
  %2937 = add i64 %2923, 64
  %2938 = inttoptr i64 %2937 to ptr
  %2939 = load <4 x i64>, ptr %2938, align 8
  %2940 = icmp ne <4 x i64> %2925, %2933
  %2941 = icmp ne <4 x i64> %2928, %2936
  %2942 = or <4 x i1> %2940, %2941
  %2943 = icmp ne <4 x i64> %2931, %2939
  %2944 = or <4 x i1> %2942, %2943
  %2945 = bitcast <4 x i1> %2944 to i4
  %2946 = icmp ne i4 %2945, 0
  %2947 = zext i1 %2946 to i64
  %2948 = or i64 %2919, %2947
  %2949 = add nuw nsw i64 %2920, 12
  %2950 = icmp slt i64 %2949, %2916
  br i1 %2950, label %2918, label %2951
2951:
  %2952 = phi i64 [ 0, %2915 ], [ %2948, %2918 ]
  %2953 = shl nsw i64 %2916, 3
  %2954 = add nsw i64 %2953, %2912
  %2955 = add nsw i64 %2953, %2684
  %2956 = sub nsw i64 %2913, %2916
  %2957 = add nsw i64 %2956, -4
  %2958 = inttoptr i64 %2954 to ptr
  %2959 = load <4 x i64>, ptr %2958, align 8
  %2960 = shl i64 %2957, 2
  %2961 = and i64 %2960, -8
  %2962 = add i64 %2961, %2954
  %2963 = inttoptr i64 %2962 to ptr
  %2964 = load <4 x i64>, ptr %2963, align 8
  %2965 = shl i64 %2957, 3
  %2966 = add i64 %2965, %2954
  %2967 = inttoptr i64 %2966 to ptr
  %2968 = load <4 x i64>, ptr %2967, align 8
  %2969 = inttoptr i64 %2955 to ptr
  %2970 = load <4 x i64>, ptr %2969, align 8
  %2971 = add i64 %2961, %2955
  %2972 = inttoptr i64 %2971 to ptr
  %2973 = load <4 x i64>, ptr %2972, align 8
  %2974 = add i64 %2965, %2955
  %2975 = inttoptr i64 %2974 to ptr
  %2976 = load <4 x i64>, ptr %2975, align 8
  %2977 = icmp ne <4 x i64> %2959, %2970
  %2978 = icmp ne <4 x i64> %2964, %2973
  %2979 = or <4 x i1> %2977, %2978
  %2980 = icmp ne <4 x i64> %2968, %2976
  %2981 = or <4 x i1> %2979, %2980
  %2982 = bitcast <4 x i1> %2981 to i4
  %2983 = icmp ne i4 %2982, 0
  %2984 = zext i1 %2983 to i64
  %2985 = or i64 %2952, %2984
  br label %3011
2986:
  %2987 = and i64 %2913, 2
  %2988 = icmp eq i64 %2987, 0
  br i1 %2988, label %2996, label %2989
2989:
  %2990 = inttoptr i64 %2912 to ptr
  %2991 = load <2 x i64>, ptr %2990, align 8
  %2992 = load <2 x i64>, ptr %2687, align 8
  %2993 = icmp ne <2 x i64> %2991, %2992
  %2994 = bitcast <2 x i1> %2993 to i2
  %2995 = zext i2 %2994 to i64
  br label %2996
2996:
  %2997 = phi i64 [ %2995, %2989 ], [ 0, %2986 ]
  %2998 = phi i64 [ 16, %2989 ], [ 0, %2986 ]
  %2999 = and i64 %2913, 1
  %3000 = icmp eq i64 %2999, 0
  br i1 %3000, label %3011, label %3001
3001:
  %3002 = add i64 %2998, %2912
  %3003 = inttoptr i64 %3002 to ptr
  %3004 = load i64, ptr %3003, align 8
  %3005 = add i64 %2998, %2684
  %3006 = inttoptr i64 %3005 to ptr
  %3007 = load i64, ptr %3006, align 8
  %3008 = icmp ne i64 %3004, %3007
  %3009 = zext i1 %3008 to i64
  %3010 = or i64 %2997, %3009
  br label %3011
3011:
  %3012 = phi i64 [ %2985, %2951 ], [ %3010, %3001 ], [ %2997, %2996 ]
  %3013 = icmp eq i64 %3012, 0
  br i1 %3013, label %3014, label %3035
3014:
  %3015 = inttoptr i64 %2739 to ptr
  %3016 = load i32, ptr %3015, align 4
  %3017 = load i32, ptr %2682, align 4
  %3018 = icmp ugt i32 %3016, %3017
  br i1 %3018, label %3019, label %3059
3019:
  %3020 = cmpxchg ptr %2727, i64 %2726, i64 %2693 acq_rel acquire, align 8
  %3021 = extractvalue { i64, i1 } %3020, 1
  br i1 %3021, label %3024, label %3022
3022:
  %3023 = phi i64 [ %2728, %3019 ], [ %2707, %2706 ]
  br label %2701
3024:
  %3025 = add i64 %2739, 4
  %3026 = inttoptr i64 %3025 to ptr
  store i32 0, ptr %3026, align 4
  %3027 = load i64, ptr %56, align 8
  %3028 = load i64, ptr %54, align 8
  %3029 = lshr i64 %2737, %3028
  %3030 = shl nuw nsw i64 %3029, 6
  %3031 = add i64 %3027, 16
  %3032 = add i64 %3031, %3030
  %3033 = inttoptr i64 %3032 to ptr
  %3034 = atomicrmw add ptr %3033, i64 1 acq_rel, align 8
  br label %3047
3035:
  %3036 = load i64, ptr %45, align 8
  %3037 = add nsw i64 %2728, 8
  %3038 = sub i64 %3037, %3036
  %3039 = load i64, ptr %46, align 8
  %3040 = shl i64 64, %3039
  %3041 = add nsw i64 %3040, -1
  %3042 = and i64 %3041, %3038
  %3043 = add nsw i64 %3042, %3036
  %3044 = inttoptr i64 %3043 to ptr
  %3045 = load atomic i64, ptr %3044 acquire, align 8
  %3046 = icmp eq i64 %3045, 0
  br i1 %3046, label %2706, label %2725
3047:
  %3048 = add nsw i64 %2670, 1
  %3049 = and i64 %3048, %3076
  %3050 = icmp eq i64 %3049, 0
  br i1 %3050, label %3051, label %3059
3051:
  %3052 = load i64, ptr %56, align 8
  %3053 = load i64, ptr %54, align 8
  %3054 = ashr i64 %2670, %3053
  %3055 = shl nsw i64 %3054, 6
  %3056 = add i64 %3052, 8
  %3057 = add i64 %3056, %3055
  %3058 = inttoptr i64 %3057 to ptr
  store i64 %2003, ptr %3058, align 8
  br label %3059
3059:
  %3060 = phi i64 [ -1, %3051 ], [ %3048, %3047 ], [ %2670, %2909 ], [ %2670, %2847 ], [ %2670, %2850 ], [ %2670, %3014 ]
  %3061 = icmp eq i64 %2648, 0
  br i1 %3061, label %3062, label %2642
3062:
  %3063 = phi i64 [ %2631, %2640 ], [ %2631, %2630 ], [ %3060, %3059 ]
  %3064 = icmp sgt i64 %2632, 1
  br i1 %3064, label %2630, label %3065
3065:
  %3066 = phi i64 [ %2626, %3068 ], [ %2626, %2629 ], [ %3063, %3062 ]
  %3067 = icmp sgt i64 %3066, -1
  br i1 %3067, label %4106, label %4117
3068:
  %3069 = urem i64 %2627, 60
  %3070 = icmp ne i64 %3069, 0
  %3071 = udiv i64 %2627, 60
  %3072 = zext i1 %3070 to i64
  %3073 = add nuw nsw i64 %3071, %3072
  %3074 = icmp eq i64 %3073, 0
  br i1 %3074, label %3065, label %3075
3075:
  %3076 = add nsw i64 %2003, -1
  br label %2630
3077:
  %3078 = phi i64 [ %3112, %3077 ], [ 0, %2630 ]
  %3079 = phi i64 [ %3081, %3077 ], [ %2638, %2630 ]
  %3080 = phi i64 [ %3082, %3077 ], [ %2633, %2630 ]
  %3081 = add nsw i64 %3079, -1
  %3082 = add i64 %3080, 1
  %3083 = shl i64 %3080, 3
  %3084 = add i64 %3083, %2000
  %3085 = inttoptr i64 %3084 to ptr
  %3086 = load i64, ptr %3085, align 8
  %3087 = and i64 %3086, -2
  %3088 = shl i64 %3080, 2
  %3089 = add i64 %3088, %1999
  %3090 = inttoptr i64 %3089 to ptr
  %3091 = load i32, ptr %3090, align 4
  %3092 = shl i64 %3086, 3
  %3093 = and i64 %3092, 8
  %3094 = sub nsw i64 %3087, %3093
  %3095 = inttoptr i64 %3094 to ptr
  %3096 = load i32, ptr %3095, align 4
  %3097 = icmp ult i32 %3091, %3096
  %3098 = and i64 %3086, 1
  %3099 = select i1 %3097, i64 %3098, i64 0
  %3100 = icmp eq i64 %3087, %1997
  %3101 = add nsw i64 %3083, %1998
  %3102 = inttoptr i64 %3087 to ptr
  %3103 = load i64, ptr %3102, align 8
  %3104 = inttoptr i64 %3101 to ptr
  %3105 = load i64, ptr %3104, align 8
  %3106 = icmp ne i64 %3103, %3105
  %3107 = or i1 %3100, %3106
  %3108 = zext i1 %3107 to i64
  %3109 = or i64 %3099, %3108
  %3110 = sub nsw i64 %3080, %2633
  %3111 = shl nuw i64 %3109, %3110
  %3112 = or i64 %3111, %3078
  %3113 = icmp samesign ugt i64 %3079, 1
  br i1 %3113, label %3077, label %2640
3114:
  br i1 %2628, label %3551, label %3554
3115:
  %3116 = phi i64 [ %2626, %3561 ], [ %3549, %3548 ]
  %3117 = phi i64 [ %3559, %3561 ], [ %3119, %3548 ]
  %3118 = phi i64 [ 0, %3561 ], [ %3120, %3548 ]
  %3119 = add nsw i64 %3117, -1
  %3120 = add i64 %3118, 60
  %3121 = load i64, ptr %39, align 8
  %3122 = tail call i64 @llvm.smin.i64(i64 %3121, i64 %3120)
  %3123 = sub i64 %3122, %3118
  %3124 = icmp slt i64 %3123, 1
  br i1 %3124, label %3548, label %3563
3125:
  %3126 = icmp eq i64 %3601, 0
  br i1 %3126, label %3548, label %3127
3127:
  %3128 = phi i64 [ %3546, %3545 ], [ %3116, %3125 ]
  %3129 = phi i64 [ %3133, %3545 ], [ %3601, %3125 ]
  %3130 = tail call i64 @llvm.cttz.i64(i64 %3129, i1 true)
  %3131 = add nsw i64 %3130, %3118
  %3132 = add nsw i64 %3129, -1
  %3133 = and i64 %3132, %3129
  %3134 = icmp slt i64 %3128, 0
  br i1 %3134, label %3139, label %3135
3135:
  %3136 = shl i64 %3131, 2
  %3137 = add i64 %3136, %1999
  %3138 = inttoptr i64 %3137 to ptr
  br label %3153
3139:
  %3140 = atomicrmw add ptr %9, i64 1 acq_rel, align 8
  %3141 = shl i64 %3140, %2002
  %3142 = load i64, ptr %56, align 8
  %3143 = load i64, ptr %54, align 8
  %3144 = ashr i64 %3141, %3143
  %3145 = shl nsw i64 %3144, 6
  %3146 = add nsw i64 %3145, %3142
  %3147 = shl i64 %3131, 2
  %3148 = add i64 %3147, %1999
  %3149 = inttoptr i64 %3148 to ptr
  %3150 = load i32, ptr %3149, align 4
  %3151 = zext i32 %3150 to i64
  %3152 = inttoptr i64 %3146 to ptr
  store i64 %3151, ptr %3152, align 8
  br label %3153
3153:
  %3154 = phi ptr [ %3138, %3135 ], [ %3149, %3139 ]
  %3155 = phi i64 [ %3128, %3135 ], [ %3141, %3139 ]
  %3156 = load i64, ptr %42, align 8
  %3157 = shl i64 %3131, 3
  %3158 = add i64 %3156, %3157
  %3159 = inttoptr i64 %3158 to ptr
  %3160 = load i64, ptr %3159, align 8
  %3161 = and i64 %3160, -4294967296
  %3162 = mul nsw i64 %3155, 24
  %3163 = add nsw i64 %3162, %2001
  %3164 = load i32, ptr %3154, align 4
  %3165 = zext i32 %3164 to i64
  %3166 = or disjoint i64 %3161, %3165
  %3167 = inttoptr i64 %3163 to ptr
  store i64 %3166, ptr %3167, align 8
  %3168 = shl nsw i64 %3131, 4
  %3169 = add nsw i64 %3168, %1998
  %3170 = add nsw i64 %3163, 8
  %3171 = inttoptr i64 %3169 to ptr
  %3172 = load <2 x i64>, ptr %3171, align 8
  %3173 = inttoptr i64 %3170 to ptr
  store <2 x i64> %3172, ptr %3173, align 8
  %3174 = load i64, ptr %49, align 8
  %3175 = add i64 %3174, %3157
  %3176 = inttoptr i64 %3175 to ptr
  %3177 = load i64, ptr %3176, align 8
  %3178 = add nsw i64 %3155, 4026531841
  %3179 = or i64 %3161, %3178
  %3180 = inttoptr i64 %3177 to ptr
  %3181 = load atomic i64, ptr %3180 acquire, align 8
  %3182 = icmp eq i64 %3181, 0
  br i1 %3182, label %3183, label %3186
3183:
  %3184 = cmpxchg ptr %3180, i64 0, i64 %3179 acq_rel acquire, align 8
  %3185 = extractvalue { i64, i1 } %3184, 1
  br i1 %3185, label %3533, label %3186
3186:
  br label %3187
3187:
  %3188 = phi i64 [ %3177, %3186 ], [ %3509, %3508 ]
  %3189 = inttoptr i64 %3188 to ptr
  %3190 = load atomic i64, ptr %3189 acquire, align 8
  %3191 = icmp eq i64 %3190, 0
  br i1 %3191, label %3192, label %3211
3192:
  %3193 = phi i64 [ %3188, %3187 ], [ %3529, %3521 ]
  %3194 = phi ptr [ %3189, %3187 ], [ %3530, %3521 ]
  %3195 = cmpxchg ptr %3194, i64 0, i64 %3179 acq_rel acquire, align 8
  %3196 = extractvalue { i64, i1 } %3195, 1
  br i1 %3196, label %3197, label %3508
3197:
  %3198 = load i64, ptr %45, align 8
  %3199 = load i64, ptr %46, align 8
  %3200 = sub nsw i64 64, %3199
  %3201 = lshr i64 %3179, %3200
  %3202 = shl i64 %3201, 6
  %3203 = add i64 %3198, %3202
  %3204 = sub i64 %3193, %3203
  %3205 = shl i64 64, %3199
  %3206 = add nsw i64 %3205, -1
  %3207 = and i64 %3204, %3206
  %3208 = ashr i64 %3207, 6
  %3209 = load i64, ptr %59, align 8
  %3210 = tail call i64 @llvm.smax.i64(i64 %3208, i64 %3209)
  store i64 %3210, ptr %59, align 8
  br label %3533
3211:
  %3212 = phi i64 [ %3531, %3521 ], [ %3190, %3187 ]
  %3213 = phi ptr [ %3530, %3521 ], [ %3189, %3187 ]
  %3214 = phi i64 [ %3529, %3521 ], [ %3188, %3187 ]
  %3215 = and i64 %3212, 4294967295
  %3216 = xor i64 %3212, %3179
  %3217 = icmp ult i64 %3216, 4294967296
  br i1 %3217, label %3218, label %3521
3218:
  %3219 = load i64, ptr %52, align 8
  %3220 = load i64, ptr %1, align 8
  %3221 = shl i64 %3220, 3
  %3222 = add i64 %3221, 8
  %3223 = add nsw i64 %3215, -4026531841
  %3224 = mul nsw i64 %3222, %3223
  %3225 = add nsw i64 %3224, %3219
  %3226 = icmp samesign ult i64 %3215, 4026531841
  br i1 %3226, label %3227, label %3397
3227:
  %3228 = add nsw i64 %3215, -1
  %3229 = load i64, ptr %50, align 8
  %3230 = icmp sgt i64 %3215, %3229
  br i1 %3230, label %3231, label %3336
3231:
  %3232 = load i64, ptr %29, align 8
  %3233 = mul nsw i64 %3221, %3228
  %3234 = add nsw i64 %3232, %3233
  %3235 = load i64, ptr %40, align 8
  %3236 = icmp sgt i64 %3235, 3
  br i1 %3236, label %3237, label %3308
3237:
  %3238 = tail call i64 @llvm.usub.sat.i64(i64 %3235, i64 12)
  %3239 = icmp samesign ult i64 %3235, 13
  br i1 %3239, label %3273, label %3240
3240:
  %3241 = phi i64 [ %3271, %3240 ], [ 0, %3237 ]
  %3242 = phi i64 [ %3270, %3240 ], [ 0, %3237 ]
  %3243 = shl nsw i64 %3241, 3
  %3244 = add nsw i64 %3243, %3234
  %3245 = add nsw i64 %3243, %3170
  %3246 = inttoptr i64 %3244 to ptr
  %3247 = load <4 x i64>, ptr %3246, align 8
  %3248 = add i64 %3244, 32
  %3249 = inttoptr i64 %3248 to ptr
  %3250 = load <4 x i64>, ptr %3249, align 8
  %3251 = add i64 %3244, 64
  %3252 = inttoptr i64 %3251 to ptr
  %3253 = load <4 x i64>, ptr %3252, align 8
  %3254 = inttoptr i64 %3245 to ptr
  %3255 = load <4 x i64>, ptr %3254, align 8
  %3256 = add i64 %3245, 32
  %3257 = inttoptr i64 %3256 to ptr
  %3258 = load <4 x i64>, ptr %3257, align 8
  %3259 = add i64 %3245, 64
  %3260 = inttoptr i64 %3259 to ptr
  %3261 = load <4 x i64>, ptr %3260, align 8
  %3262 = icmp ne <4 x i64> %3247, %3255
  %3263 = icmp ne <4 x i64> %3250, %3258
  %3264 = or <4 x i1> %3262, %3263
  %3265 = icmp ne <4 x i64> %3253, %3261
  %3266 = or <4 x i1> %3264, %3265
  %3267 = bitcast <4 x i1> %3266 to i4
  %3268 = icmp ne i4 %3267, 0
  %3269 = zext i1 %3268 to i64
  %3270 = or i64 %3242, %3269
  %3271 = add nuw nsw i64 %3241, 12
  %3272 = icmp slt i64 %3271, %3238
  br i1 %3272, label %3240, label %3273
3273:
  %3274 = phi i64 [ 0, %3237 ], [ %3270, %3240 ]
  %3275 = shl nsw i64 %3238, 3
  %3276 = add nsw i64 %3275, %3234
  %3277 = add nsw i64 %3275, %3170
  %3278 = sub nsw i64 %3235, %3238
  %3279 = add nsw i64 %3278, -4
  %3280 = inttoptr i64 %3276 to ptr
  %3281 = load <4 x i64>, ptr %3280, align 8
  %3282 = shl i64 %3279, 2
  %3283 = and i64 %3282, -8
  %3284 = add i64 %3283, %3276
  %3285 = inttoptr i64 %3284 to ptr
  %3286 = load <4 x i64>, ptr %3285, align 8
  %3287 = shl i64 %3279, 3
  %3288 = add i64 %3287, %3276
  %3289 = inttoptr i64 %3288 to ptr
  %3290 = load <4 x i64>, ptr %3289, align 8
  %3291 = inttoptr i64 %3277 to ptr
  %3292 = load <4 x i64>, ptr %3291, align 8
  %3293 = add i64 %3283, %3277
  %3294 = inttoptr i64 %3293 to ptr
  %3295 = load <4 x i64>, ptr %3294, align 8
  %3296 = add i64 %3287, %3277
  %3297 = inttoptr i64 %3296 to ptr
  %3298 = load <4 x i64>, ptr %3297, align 8
  %3299 = icmp ne <4 x i64> %3281, %3292
  %3300 = icmp ne <4 x i64> %3286, %3295
  %3301 = or <4 x i1> %3299, %3300
  %3302 = icmp ne <4 x i64> %3290, %3298
  %3303 = or <4 x i1> %3301, %3302
  %3304 = bitcast <4 x i1> %3303 to i4
  %3305 = icmp ne i4 %3304, 0
  %3306 = zext i1 %3305 to i64
  %3307 = or i64 %3274, %3306
  br label %3333
3308:
  %3309 = and i64 %3235, 2
  %3310 = icmp eq i64 %3309, 0
  br i1 %3310, label %3318, label %3311
3311:
  %3312 = inttoptr i64 %3234 to ptr
  %3313 = load <2 x i64>, ptr %3312, align 8
  %3314 = load <2 x i64>, ptr %3173, align 8
  %3315 = icmp ne <2 x i64> %3313, %3314
  %3316 = bitcast <2 x i1> %3315 to i2
  %3317 = zext i2 %3316 to i64
  br label %3318
3318:
  %3319 = phi i64 [ 16, %3311 ], [ 0, %3308 ]
  %3320 = phi i64 [ %3317, %3311 ], [ 0, %3308 ]
  %3321 = and i64 %3235, 1
  %3322 = icmp eq i64 %3321, 0
  br i1 %3322, label %3333, label %3323
3323:
  %3324 = add i64 %3319, %3234
  %3325 = inttoptr i64 %3324 to ptr
  %3326 = load i64, ptr %3325, align 8
  %3327 = add i64 %3319, %3170
  %3328 = inttoptr i64 %3327 to ptr
  %3329 = load i64, ptr %3328, align 8
  %3330 = icmp ne i64 %3326, %3329
  %3331 = zext i1 %3330 to i64
  %3332 = or i64 %3320, %3331
  br label %3333
3333:
  %3334 = phi i64 [ %3307, %3273 ], [ %3332, %3323 ], [ %3320, %3318 ]
  %3335 = icmp eq i64 %3334, 0
  br i1 %3335, label %3545, label %3521
3336:
  %3337 = load i64, ptr %57, align 8
  %3338 = add nsw i64 %3337, 1
  store i64 %3338, ptr %57, align 8
  %3339 = load i64, ptr %58, align 8
  %3340 = load i64, ptr %40, align 8
  %3341 = inttoptr i64 %3339 to ptr
  %3342 = load i64, ptr %3341, align 8
  %3343 = ashr i64 %3228, %3342
  %3344 = shl nsw i64 %3343, 3
  %3345 = add i64 %3339, 16
  %3346 = add i64 %3345, %3344
  %3347 = inttoptr i64 %3346 to ptr
  %3348 = load i64, ptr %3347, align 8
  %3349 = add i64 %3348, 8
  %3350 = inttoptr i64 %3349 to ptr
  %3351 = load i64, ptr %3350, align 8
  %3352 = add nsw i64 %3351, %3348
  %3353 = shl nsw i64 -1, %3342
  %3354 = xor i64 %3353, -1
  %3355 = and i64 %3228, %3354
  %3356 = inttoptr i64 %3348 to ptr
  %3357 = load i64, ptr %3356, align 8
  %3358 = mul nsw i64 %3357, %3355
  %3359 = add nsw i64 %3352, %3358
  %3360 = icmp slt i64 %3340, 1
  br i1 %3360, label %3545, label %3361
3361:
  %3362 = add i64 %3348, 16
  br label %3363
3363:
  %3364 = phi i64 [ 0, %3361 ], [ %3393, %3363 ]
  %3365 = phi i64 [ 0, %3361 ], [ %3366, %3363 ]
  %3366 = add nuw nsw i64 %3365, 1
  %3367 = shl i64 %3365, 3
  %3368 = add i64 %3362, %3367
  %3369 = inttoptr i64 %3368 to ptr
  %3370 = load i64, ptr %3369, align 8
  %3371 = and i64 %3370, 15
  %3372 = lshr i64 %3370, 4
  %3373 = lshr i64 %3370, 7
  %3374 = and i64 %3373, 33554431
  %3375 = add nsw i64 %3359, %3374
  %3376 = inttoptr i64 %3375 to ptr
  %3377 = load i64, ptr %3376, align 1
  %3378 = and i64 %3372, 7
  %3379 = ashr i64 %3377, %3378
  %3380 = shl nsw i64 -1, %3371
  %3381 = xor i64 %3380, -1
  %3382 = and i64 %3379, %3381
  %3383 = ashr i64 %3370, 32
  %3384 = add nsw i64 %3382, %3383
  %3385 = shl nsw i64 %3384, 3
  %3386 = add i64 %3385, %3348
  %3387 = inttoptr i64 %3386 to ptr
  %3388 = load i64, ptr %3387, align 8
  %3389 = add i64 %3367, %3170
  %3390 = inttoptr i64 %3389 to ptr
  %3391 = load i64, ptr %3390, align 8
  %3392 = xor i64 %3391, %3388
  %3393 = or i64 %3392, %3364
  %3394 = icmp eq i64 %3366, %3340
  br i1 %3394, label %3395, label %3363
3395:
  %3396 = icmp eq i64 %3393, 0
  br i1 %3396, label %3545, label %3521
3397:
  %3398 = add nsw i64 %3225, 8
  %3399 = load i64, ptr %40, align 8
  %3400 = icmp sgt i64 %3399, 3
  br i1 %3400, label %3401, label %3472
3401:
  %3402 = tail call i64 @llvm.usub.sat.i64(i64 %3399, i64 12)
  %3403 = icmp samesign ult i64 %3399, 13
  br i1 %3403, label %3437, label %3404
3404:
  %3405 = phi i64 [ %3435, %3404 ], [ 0, %3401 ]
  %3406 = phi i64 [ %3434, %3404 ], [ 0, %3401 ]
  %3407 = shl nsw i64 %3405, 3
  %3408 = add nsw i64 %3407, %3398
  %3409 = add nsw i64 %3407, %3170
  %3410 = inttoptr i64 %3408 to ptr
  %3411 = load <4 x i64>, ptr %3410, align 8
  %3412 = add i64 %3408, 32
  %3413 = inttoptr i64 %3412 to ptr
  %3414 = load <4 x i64>, ptr %3413, align 8
  %3415 = add i64 %3408, 64
  %3416 = inttoptr i64 %3415 to ptr
  %3417 = load <4 x i64>, ptr %3416, align 8
  %3418 = inttoptr i64 %3409 to ptr
  %3419 = load <4 x i64>, ptr %3418, align 8
  %3420 = add i64 %3409, 32
  %3421 = inttoptr i64 %3420 to ptr
  %3422 = load <4 x i64>, ptr %3421, align 8
  %3423 = add i64 %3409, 64
  %3424 = inttoptr i64 %3423 to ptr
  %3425 = load <4 x i64>, ptr %3424, align 8
  %3426 = icmp ne <4 x i64> %3411, %3419
  %3427 = icmp ne <4 x i64> %3414, %3422
  %3428 = or <4 x i1> %3426, %3427
  %3429 = icmp ne <4 x i64> %3417, %3425
  %3430 = or <4 x i1> %3428, %3429
  %3431 = bitcast <4 x i1> %3430 to i4
  %3432 = icmp ne i4 %3431, 0
  %3433 = zext i1 %3432 to i64
  %3434 = or i64 %3406, %3433
  %3435 = add nuw nsw i64 %3405, 12
  %3436 = icmp slt i64 %3435, %3402
  br i1 %3436, label %3404, label %3437
3437:
  %3438 = phi i64 [ 0, %3401 ], [ %3434, %3404 ]
  %3439 = shl nsw i64 %3402, 3
  %3440 = add nsw i64 %3439, %3398
  %3441 = add nsw i64 %3439, %3170
  %3442 = sub nsw i64 %3399, %3402
  %3443 = add nsw i64 %3442, -4
  %3444 = inttoptr i64 %3440 to ptr
  %3445 = load <4 x i64>, ptr %3444, align 8
  %3446 = shl i64 %3443, 2
  %3447 = and i64 %3446, -8
  %3448 = add i64 %3447, %3440
  %3449 = inttoptr i64 %3448 to ptr
  %3450 = load <4 x i64>, ptr %3449, align 8
  %3451 = shl i64 %3443, 3
  %3452 = add i64 %3451, %3440
  %3453 = inttoptr i64 %3452 to ptr
  %3454 = load <4 x i64>, ptr %3453, align 8
  %3455 = inttoptr i64 %3441 to ptr
  %3456 = load <4 x i64>, ptr %3455, align 8
  %3457 = add i64 %3447, %3441
  %3458 = inttoptr i64 %3457 to ptr
  %3459 = load <4 x i64>, ptr %3458, align 8
  %3460 = add i64 %3451, %3441
  %3461 = inttoptr i64 %3460 to ptr
  %3462 = load <4 x i64>, ptr %3461, align 8
  %3463 = icmp ne <4 x i64> %3445, %3456
  %3464 = icmp ne <4 x i64> %3450, %3459
  %3465 = or <4 x i1> %3463, %3464
  %3466 = icmp ne <4 x i64> %3454, %3462
  %3467 = or <4 x i1> %3465, %3466
  %3468 = bitcast <4 x i1> %3467 to i4
  %3469 = icmp ne i4 %3468, 0
  %3470 = zext i1 %3469 to i64
  %3471 = or i64 %3438, %3470
  br label %3497
3472:
  %3473 = and i64 %3399, 2
  %3474 = icmp eq i64 %3473, 0
  br i1 %3474, label %3482, label %3475
3475:
  %3476 = inttoptr i64 %3398 to ptr
  %3477 = load <2 x i64>, ptr %3476, align 8
  %3478 = load <2 x i64>, ptr %3173, align 8
  %3479 = icmp ne <2 x i64> %3477, %3478
  %3480 = bitcast <2 x i1> %3479 to i2
  %3481 = zext i2 %3480 to i64
  br label %3482
3482:
  %3483 = phi i64 [ 16, %3475 ], [ 0, %3472 ]
  %3484 = phi i64 [ %3481, %3475 ], [ 0, %3472 ]
  %3485 = and i64 %3399, 1
  %3486 = icmp eq i64 %3485, 0
  br i1 %3486, label %3497, label %3487
3487:
  %3488 = add i64 %3483, %3398
  %3489 = inttoptr i64 %3488 to ptr
  %3490 = load i64, ptr %3489, align 8
  %3491 = add i64 %3483, %3170
  %3492 = inttoptr i64 %3491 to ptr
  %3493 = load i64, ptr %3492, align 8
  %3494 = icmp ne i64 %3490, %3493
  %3495 = zext i1 %3494 to i64
  %3496 = or i64 %3484, %3495
  br label %3497
3497:
  %3498 = phi i64 [ %3471, %3437 ], [ %3496, %3487 ], [ %3484, %3482 ]
  %3499 = icmp eq i64 %3498, 0
  br i1 %3499, label %3500, label %3521
3500:
  %3501 = inttoptr i64 %3225 to ptr
  %3502 = load i32, ptr %3501, align 4
  %3503 = load i32, ptr %3167, align 4
  %3504 = icmp ugt i32 %3502, %3503
  br i1 %3504, label %3505, label %3545
3505:
  %3506 = cmpxchg ptr %3213, i64 %3212, i64 %3179 acq_rel acquire, align 8
  %3507 = extractvalue { i64, i1 } %3506, 1
  br i1 %3507, label %3510, label %3508
3508:
  %3509 = phi i64 [ %3214, %3505 ], [ %3193, %3192 ]
  br label %3187
3510:
  %3511 = add i64 %3225, 4
  %3512 = inttoptr i64 %3511 to ptr
  store i32 0, ptr %3512, align 4
  %3513 = load i64, ptr %56, align 8
  %3514 = load i64, ptr %54, align 8
  %3515 = lshr i64 %3223, %3514
  %3516 = shl nuw nsw i64 %3515, 6
  %3517 = add i64 %3513, 16
  %3518 = add i64 %3517, %3516
  %3519 = inttoptr i64 %3518 to ptr
  %3520 = atomicrmw add ptr %3519, i64 1 acq_rel, align 8
  br label %3533
3521:
  %3522 = load i64, ptr %45, align 8
  %3523 = add nsw i64 %3214, 8
  %3524 = sub i64 %3523, %3522
  %3525 = load i64, ptr %46, align 8
  %3526 = shl i64 64, %3525
  %3527 = add nsw i64 %3526, -1
  %3528 = and i64 %3527, %3524
  %3529 = add nsw i64 %3528, %3522
  %3530 = inttoptr i64 %3529 to ptr
  %3531 = load atomic i64, ptr %3530 acquire, align 8
  %3532 = icmp eq i64 %3531, 0
  br i1 %3532, label %3192, label %3211
3533:
  %3534 = add nsw i64 %3155, 1
  %3535 = and i64 %3534, %3562
  %3536 = icmp eq i64 %3535, 0
  br i1 %3536, label %3537, label %3545
3537:
  %3538 = load i64, ptr %56, align 8
  %3539 = load i64, ptr %54, align 8
  %3540 = ashr i64 %3155, %3539
  %3541 = shl nsw i64 %3540, 6
  %3542 = add i64 %3538, 8
  %3543 = add i64 %3542, %3541
  %3544 = inttoptr i64 %3543 to ptr
  store i64 %2003, ptr %3544, align 8
  br label %3545
3545:
  %3546 = phi i64 [ -1, %3537 ], [ %3534, %3533 ], [ %3155, %3395 ], [ %3155, %3333 ], [ %3155, %3336 ], [ %3155, %3500 ]
  %3547 = icmp eq i64 %3133, 0
  br i1 %3547, label %3548, label %3127
3548:
  %3549 = phi i64 [ %3116, %3125 ], [ %3116, %3115 ], [ %3546, %3545 ]
  %3550 = icmp sgt i64 %3117, 1
  br i1 %3550, label %3115, label %3551
3551:
  %3552 = phi i64 [ %2626, %3554 ], [ %2626, %3114 ], [ %3549, %3548 ]
  %3553 = icmp sgt i64 %3552, -1
  br i1 %3553, label %4106, label %4117
3554:
  %3555 = urem i64 %2627, 60
  %3556 = icmp ne i64 %3555, 0
  %3557 = udiv i64 %2627, 60
  %3558 = zext i1 %3556 to i64
  %3559 = add nuw nsw i64 %3557, %3558
  %3560 = icmp eq i64 %3559, 0
  br i1 %3560, label %3551, label %3561
3561:
  %3562 = add nsw i64 %2003, -1
  br label %3115
3563:
  %3564 = phi i64 [ %3601, %3563 ], [ 0, %3115 ]
  %3565 = phi i64 [ %3567, %3563 ], [ %3123, %3115 ]
  %3566 = phi i64 [ %3568, %3563 ], [ %3118, %3115 ]
  %3567 = add nsw i64 %3565, -1
  %3568 = add i64 %3566, 1
  %3569 = shl i64 %3566, 3
  %3570 = add i64 %3569, %2000
  %3571 = inttoptr i64 %3570 to ptr
  %3572 = load i64, ptr %3571, align 8
  %3573 = and i64 %3572, -2
  %3574 = shl i64 %3566, 2
  %3575 = add i64 %3574, %1999
  %3576 = inttoptr i64 %3575 to ptr
  %3577 = load i32, ptr %3576, align 4
  %3578 = shl i64 %3572, 3
  %3579 = and i64 %3578, 8
  %3580 = sub nsw i64 %3573, %3579
  %3581 = inttoptr i64 %3580 to ptr
  %3582 = load i32, ptr %3581, align 4
  %3583 = icmp ult i32 %3577, %3582
  %3584 = and i64 %3572, 1
  %3585 = select i1 %3583, i64 %3584, i64 0
  %3586 = icmp eq i64 %3573, %1997
  %3587 = shl nsw i64 %3566, 4
  %3588 = add nsw i64 %3587, %1998
  %3589 = inttoptr i64 %3573 to ptr
  %3590 = load <2 x i64>, ptr %3589, align 8
  %3591 = inttoptr i64 %3588 to ptr
  %3592 = load <2 x i64>, ptr %3591, align 8
  %3593 = icmp ne <2 x i64> %3590, %3592
  %3594 = bitcast <2 x i1> %3593 to i2
  %3595 = icmp ne i2 %3594, 0
  %3596 = or i1 %3586, %3595
  %3597 = zext i1 %3596 to i64
  %3598 = or i64 %3585, %3597
  %3599 = sub nsw i64 %3566, %3118
  %3600 = shl nuw i64 %3598, %3599
  %3601 = or i64 %3600, %3564
  %3602 = icmp samesign ugt i64 %3565, 1
  br i1 %3602, label %3563, label %3125
3603:
  br i1 %2628, label %4045, label %4048
3604:
  %3605 = phi i64 [ %2626, %4055 ], [ %4043, %4042 ]
  %3606 = phi i64 [ %4053, %4055 ], [ %3608, %4042 ]
  %3607 = phi i64 [ 0, %4055 ], [ %3609, %4042 ]
  %3608 = add nsw i64 %3606, -1
  %3609 = add i64 %3607, 60
  %3610 = load i64, ptr %39, align 8
  %3611 = tail call i64 @llvm.smin.i64(i64 %3610, i64 %3609)
  %3612 = sub i64 %3611, %3607
  %3613 = icmp slt i64 %3612, 1
  br i1 %3613, label %4042, label %4057
3614:
  %3615 = icmp eq i64 %4104, 0
  br i1 %3615, label %4042, label %3616
3616:
  %3617 = phi i64 [ %3622, %4039 ], [ %4104, %3614 ]
  %3618 = phi i64 [ %4040, %4039 ], [ %3605, %3614 ]
  %3619 = tail call i64 @llvm.cttz.i64(i64 %3617, i1 true)
  %3620 = add nsw i64 %3619, %3607
  %3621 = add nsw i64 %3617, -1
  %3622 = and i64 %3621, %3617
  %3623 = icmp slt i64 %3618, 0
  br i1 %3623, label %3628, label %3624
3624:
  %3625 = shl i64 %3620, 2
  %3626 = add i64 %3625, %1999
  %3627 = inttoptr i64 %3626 to ptr
  br label %3642
3628:
  %3629 = atomicrmw add ptr %9, i64 1 acq_rel, align 8
  %3630 = shl i64 %3629, %2002
  %3631 = load i64, ptr %56, align 8
  %3632 = load i64, ptr %54, align 8
  %3633 = ashr i64 %3630, %3632
  %3634 = shl nsw i64 %3633, 6
  %3635 = add nsw i64 %3634, %3631
  %3636 = shl i64 %3620, 2
  %3637 = add i64 %3636, %1999
  %3638 = inttoptr i64 %3637 to ptr
  %3639 = load i32, ptr %3638, align 4
  %3640 = zext i32 %3639 to i64
  %3641 = inttoptr i64 %3635 to ptr
  store i64 %3640, ptr %3641, align 8
  br label %3642
3642:
  %3643 = phi ptr [ %3627, %3624 ], [ %3638, %3628 ]
  %3644 = phi i64 [ %3618, %3624 ], [ %3630, %3628 ]
  %3645 = load i64, ptr %42, align 8
  %3646 = shl i64 %3620, 3
  %3647 = add i64 %3645, %3646
  %3648 = inttoptr i64 %3647 to ptr
  %3649 = load i64, ptr %3648, align 8
  %3650 = and i64 %3649, -4294967296
  %3651 = shl nsw i64 %3644, 5
  %3652 = add nsw i64 %3651, %2001
  %3653 = load i32, ptr %3643, align 4
  %3654 = zext i32 %3653 to i64
  %3655 = or disjoint i64 %3650, %3654
  %3656 = inttoptr i64 %3652 to ptr
  store i64 %3655, ptr %3656, align 8
  %3657 = mul nsw i64 %3620, 24
  %3658 = add nsw i64 %3657, %1998
  %3659 = add nsw i64 %3652, 8
  %3660 = inttoptr i64 %3658 to ptr
  %3661 = load <2 x i64>, ptr %3660, align 8
  %3662 = inttoptr i64 %3659 to ptr
  store <2 x i64> %3661, ptr %3662, align 8
  %3663 = add i64 %3658, 16
  %3664 = inttoptr i64 %3663 to ptr
  %3665 = load i64, ptr %3664, align 8
  %3666 = add i64 %3652, 24
  %3667 = inttoptr i64 %3666 to ptr
  store i64 %3665, ptr %3667, align 8
  %3668 = load i64, ptr %49, align 8
  %3669 = add i64 %3668, %3646
  %3670 = inttoptr i64 %3669 to ptr
  %3671 = load i64, ptr %3670, align 8
  %3672 = add nsw i64 %3644, 4026531841
  %3673 = or i64 %3650, %3672
  %3674 = inttoptr i64 %3671 to ptr
  %3675 = load atomic i64, ptr %3674 acquire, align 8
  %3676 = icmp eq i64 %3675, 0
  br i1 %3676, label %3677, label %3680
3677:
  %3678 = cmpxchg ptr %3674, i64 0, i64 %3673 acq_rel acquire, align 8
  %3679 = extractvalue { i64, i1 } %3678, 1
  br i1 %3679, label %4027, label %3680
3680:
  br label %3681
3681:
  %3682 = phi i64 [ %3671, %3680 ], [ %4003, %4002 ]
  %3683 = inttoptr i64 %3682 to ptr
  %3684 = load atomic i64, ptr %3683 acquire, align 8
  %3685 = icmp eq i64 %3684, 0
  br i1 %3685, label %3686, label %3705
3686:
  %3687 = phi i64 [ %3682, %3681 ], [ %4023, %4015 ]
  %3688 = phi ptr [ %3683, %3681 ], [ %4024, %4015 ]
  %3689 = cmpxchg ptr %3688, i64 0, i64 %3673 acq_rel acquire, align 8
  %3690 = extractvalue { i64, i1 } %3689, 1
  br i1 %3690, label %3691, label %4002
3691:
  %3692 = load i64, ptr %45, align 8
  %3693 = load i64, ptr %46, align 8
  %3694 = sub nsw i64 64, %3693
  %3695 = lshr i64 %3673, %3694
  %3696 = shl i64 %3695, 6
  %3697 = add i64 %3692, %3696
  %3698 = sub i64 %3687, %3697
  %3699 = shl i64 64, %3693
  %3700 = add nsw i64 %3699, -1
  %3701 = and i64 %3698, %3700
  %3702 = ashr i64 %3701, 6
  %3703 = load i64, ptr %59, align 8
  %3704 = tail call i64 @llvm.smax.i64(i64 %3702, i64 %3703)
  store i64 %3704, ptr %59, align 8
  br label %4027
3705:
  %3706 = phi i64 [ %4025, %4015 ], [ %3684, %3681 ]
  %3707 = phi ptr [ %4024, %4015 ], [ %3683, %3681 ]
  %3708 = phi i64 [ %4023, %4015 ], [ %3682, %3681 ]
  %3709 = and i64 %3706, 4294967295
  %3710 = xor i64 %3706, %3673
  %3711 = icmp ult i64 %3710, 4294967296
  br i1 %3711, label %3712, label %4015
3712:
  %3713 = load i64, ptr %52, align 8
  %3714 = load i64, ptr %1, align 8
  %3715 = shl i64 %3714, 3
  %3716 = add i64 %3715, 8
  %3717 = add nsw i64 %3709, -4026531841
  %3718 = mul nsw i64 %3716, %3717
  %3719 = add nsw i64 %3718, %3713
  %3720 = icmp samesign ult i64 %3709, 4026531841
  br i1 %3720, label %3721, label %3891
3721:
  %3722 = add nsw i64 %3709, -1
  %3723 = load i64, ptr %50, align 8
  %3724 = icmp sgt i64 %3709, %3723
  br i1 %3724, label %3725, label %3830
3725:
  %3726 = load i64, ptr %29, align 8
  %3727 = mul nsw i64 %3715, %3722
  %3728 = add nsw i64 %3726, %3727
  %3729 = load i64, ptr %40, align 8
  %3730 = icmp sgt i64 %3729, 3
  br i1 %3730, label %3731, label %3802
3731:
  %3732 = tail call i64 @llvm.usub.sat.i64(i64 %3729, i64 12)
  %3733 = icmp samesign ult i64 %3729, 13
  br i1 %3733, label %3767, label %3734
3734:
  %3735 = phi i64 [ %3765, %3734 ], [ 0, %3731 ]
  %3736 = phi i64 [ %3764, %3734 ], [ 0, %3731 ]
  %3737 = shl nsw i64 %3735, 3
  %3738 = add nsw i64 %3737, %3728
  %3739 = add nsw i64 %3737, %3659
  %3740 = inttoptr i64 %3738 to ptr
  %3741 = load <4 x i64>, ptr %3740, align 8
  %3742 = add i64 %3738, 32
  %3743 = inttoptr i64 %3742 to ptr
  %3744 = load <4 x i64>, ptr %3743, align 8
  %3745 = add i64 %3738, 64
  %3746 = inttoptr i64 %3745 to ptr
  %3747 = load <4 x i64>, ptr %3746, align 8
  %3748 = inttoptr i64 %3739 to ptr
  %3749 = load <4 x i64>, ptr %3748, align 8
  %3750 = add i64 %3739, 32
  %3751 = inttoptr i64 %3750 to ptr
  %3752 = load <4 x i64>, ptr %3751, align 8
  %3753 = add i64 %3739, 64
  %3754 = inttoptr i64 %3753 to ptr
  %3755 = load <4 x i64>, ptr %3754, align 8
  %3756 = icmp ne <4 x i64> %3741, %3749
  %3757 = icmp ne <4 x i64> %3744, %3752
  %3758 = or <4 x i1> %3756, %3757
  %3759 = icmp ne <4 x i64> %3747, %3755
  %3760 = or <4 x i1> %3758, %3759
  %3761 = bitcast <4 x i1> %3760 to i4
  %3762 = icmp ne i4 %3761, 0
  %3763 = zext i1 %3762 to i64
  %3764 = or i64 %3736, %3763
  %3765 = add nuw nsw i64 %3735, 12
  %3766 = icmp slt i64 %3765, %3732
  br i1 %3766, label %3734, label %3767
3767:
  %3768 = phi i64 [ 0, %3731 ], [ %3764, %3734 ]
  %3769 = shl nsw i64 %3732, 3
  %3770 = add nsw i64 %3769, %3728
  %3771 = add nsw i64 %3769, %3659
  %3772 = sub nsw i64 %3729, %3732
  %3773 = add nsw i64 %3772, -4
  %3774 = inttoptr i64 %3770 to ptr
  %3775 = load <4 x i64>, ptr %3774, align 8
  %3776 = shl i64 %3773, 2
  %3777 = and i64 %3776, -8
  %3778 = add i64 %3777, %3770
  %3779 = inttoptr i64 %3778 to ptr
  %3780 = load <4 x i64>, ptr %3779, align 8
  %3781 = shl i64 %3773, 3
  %3782 = add i64 %3781, %3770
  %3783 = inttoptr i64 %3782 to ptr
  %3784 = load <4 x i64>, ptr %3783, align 8
  %3785 = inttoptr i64 %3771 to ptr
  %3786 = load <4 x i64>, ptr %3785, align 8
  %3787 = add i64 %3777, %3771
  %3788 = inttoptr i64 %3787 to ptr
  %3789 = load <4 x i64>, ptr %3788, align 8
  %3790 = add i64 %3781, %3771
  %3791 = inttoptr i64 %3790 to ptr
  %3792 = load <4 x i64>, ptr %3791, align 8
  %3793 = icmp ne <4 x i64> %3775, %3786
  %3794 = icmp ne <4 x i64> %3780, %3789
  %3795 = or <4 x i1> %3793, %3794
  %3796 = icmp ne <4 x i64> %3784, %3792
  %3797 = or <4 x i1> %3795, %3796
  %3798 = bitcast <4 x i1> %3797 to i4
  %3799 = icmp ne i4 %3798, 0
  %3800 = zext i1 %3799 to i64
  %3801 = or i64 %3768, %3800
  br label %3827
3802:
  %3803 = and i64 %3729, 2
  %3804 = icmp eq i64 %3803, 0
  br i1 %3804, label %3812, label %3805
3805:
  %3806 = inttoptr i64 %3728 to ptr
  %3807 = load <2 x i64>, ptr %3806, align 8
  %3808 = load <2 x i64>, ptr %3662, align 8
  %3809 = icmp ne <2 x i64> %3807, %3808
  %3810 = bitcast <2 x i1> %3809 to i2
  %3811 = zext i2 %3810 to i64
  br label %3812
3812:
  %3813 = phi i64 [ 16, %3805 ], [ 0, %3802 ]
  %3814 = phi i64 [ %3811, %3805 ], [ 0, %3802 ]
  %3815 = and i64 %3729, 1
  %3816 = icmp eq i64 %3815, 0
  br i1 %3816, label %3827, label %3817
3817:
  %3818 = add i64 %3813, %3728
  %3819 = inttoptr i64 %3818 to ptr
  %3820 = load i64, ptr %3819, align 8
  %3821 = add i64 %3813, %3659
  %3822 = inttoptr i64 %3821 to ptr
  %3823 = load i64, ptr %3822, align 8
  %3824 = icmp ne i64 %3820, %3823
  %3825 = zext i1 %3824 to i64
  %3826 = or i64 %3814, %3825
  br label %3827
3827:
  %3828 = phi i64 [ %3801, %3767 ], [ %3826, %3817 ], [ %3814, %3812 ]
  %3829 = icmp eq i64 %3828, 0
  br i1 %3829, label %4039, label %4015
3830:
  %3831 = load i64, ptr %57, align 8
  %3832 = add nsw i64 %3831, 1
  store i64 %3832, ptr %57, align 8
  %3833 = load i64, ptr %58, align 8
  %3834 = load i64, ptr %40, align 8
  %3835 = inttoptr i64 %3833 to ptr
  %3836 = load i64, ptr %3835, align 8
  %3837 = ashr i64 %3722, %3836
  %3838 = shl nsw i64 %3837, 3
  %3839 = add i64 %3833, 16
  %3840 = add i64 %3839, %3838
  %3841 = inttoptr i64 %3840 to ptr
  %3842 = load i64, ptr %3841, align 8
  %3843 = add i64 %3842, 8
  %3844 = inttoptr i64 %3843 to ptr
  %3845 = load i64, ptr %3844, align 8
  %3846 = add nsw i64 %3845, %3842
  %3847 = shl nsw i64 -1, %3836
  %3848 = xor i64 %3847, -1
  %3849 = and i64 %3722, %3848
  %3850 = inttoptr i64 %3842 to ptr
  %3851 = load i64, ptr %3850, align 8
  %3852 = mul nsw i64 %3851, %3849
  %3853 = add nsw i64 %3846, %3852
  %3854 = icmp slt i64 %3834, 1
  br i1 %3854, label %4039, label %3855
3855:
  %3856 = add i64 %3842, 16
  br label %3857
3857:
  %3858 = phi i64 [ 0, %3855 ], [ %3887, %3857 ]
  %3859 = phi i64 [ 0, %3855 ], [ %3860, %3857 ]
  %3860 = add nuw nsw i64 %3859, 1
  %3861 = shl i64 %3859, 3
  %3862 = add i64 %3856, %3861
  %3863 = inttoptr i64 %3862 to ptr
  %3864 = load i64, ptr %3863, align 8
  %3865 = and i64 %3864, 15
  %3866 = lshr i64 %3864, 4
  %3867 = lshr i64 %3864, 7
  %3868 = and i64 %3867, 33554431
  %3869 = add nsw i64 %3853, %3868
  %3870 = inttoptr i64 %3869 to ptr
  %3871 = load i64, ptr %3870, align 1
  %3872 = and i64 %3866, 7
  %3873 = ashr i64 %3871, %3872
  %3874 = shl nsw i64 -1, %3865
  %3875 = xor i64 %3874, -1
  %3876 = and i64 %3873, %3875
  %3877 = ashr i64 %3864, 32
  %3878 = add nsw i64 %3876, %3877
  %3879 = shl nsw i64 %3878, 3
  %3880 = add i64 %3879, %3842
  %3881 = inttoptr i64 %3880 to ptr
  %3882 = load i64, ptr %3881, align 8
  %3883 = add i64 %3861, %3659
  %3884 = inttoptr i64 %3883 to ptr
  %3885 = load i64, ptr %3884, align 8
  %3886 = xor i64 %3885, %3882
  %3887 = or i64 %3886, %3858
  %3888 = icmp eq i64 %3860, %3834
  br i1 %3888, label %3889, label %3857
3889:
  %3890 = icmp eq i64 %3887, 0
  br i1 %3890, label %4039, label %4015
3891:
  %3892 = add nsw i64 %3719, 8
  %3893 = load i64, ptr %40, align 8
  %3894 = icmp sgt i64 %3893, 3
  br i1 %3894, label %3895, label %3966
3895:
  %3896 = tail call i64 @llvm.usub.sat.i64(i64 %3893, i64 12)
  %3897 = icmp samesign ult i64 %3893, 13
  br i1 %3897, label %3931, label %3898
3898:
  %3899 = phi i64 [ %3929, %3898 ], [ 0, %3895 ]
  %3900 = phi i64 [ %3928, %3898 ], [ 0, %3895 ]
  %3901 = shl nsw i64 %3899, 3
  %3902 = add nsw i64 %3901, %3892
  %3903 = add nsw i64 %3901, %3659
  %3904 = inttoptr i64 %3902 to ptr
  %3905 = load <4 x i64>, ptr %3904, align 8
  %3906 = add i64 %3902, 32
  %3907 = inttoptr i64 %3906 to ptr
  %3908 = load <4 x i64>, ptr %3907, align 8
  %3909 = add i64 %3902, 64
  %3910 = inttoptr i64 %3909 to ptr
  %3911 = load <4 x i64>, ptr %3910, align 8
  %3912 = inttoptr i64 %3903 to ptr
  %3913 = load <4 x i64>, ptr %3912, align 8
  %3914 = add i64 %3903, 32
  %3915 = inttoptr i64 %3914 to ptr
  %3916 = load <4 x i64>, ptr %3915, align 8
  %3917 = add i64 %3903, 64
  %3918 = inttoptr i64 %3917 to ptr
  %3919 = load <4 x i64>, ptr %3918, align 8
  %3920 = icmp ne <4 x i64> %3905, %3913
  %3921 = icmp ne <4 x i64> %3908, %3916
  %3922 = or <4 x i1> %3920, %3921
  %3923 = icmp ne <4 x i64> %3911, %3919
  %3924 = or <4 x i1> %3922, %3923
  %3925 = bitcast <4 x i1> %3924 to i4
  %3926 = icmp ne i4 %3925, 0
  %3927 = zext i1 %3926 to i64
  %3928 = or i64 %3900, %3927
  %3929 = add nuw nsw i64 %3899, 12
  %3930 = icmp slt i64 %3929, %3896
  br i1 %3930, label %3898, label %3931
3931:
  %3932 = phi i64 [ 0, %3895 ], [ %3928, %3898 ]
  %3933 = shl nsw i64 %3896, 3
  %3934 = add nsw i64 %3933, %3892
  %3935 = add nsw i64 %3933, %3659
  %3936 = sub nsw i64 %3893, %3896
  %3937 = add nsw i64 %3936, -4
  %3938 = inttoptr i64 %3934 to ptr
  %3939 = load <4 x i64>, ptr %3938, align 8
  %3940 = shl i64 %3937, 2
  %3941 = and i64 %3940, -8
  %3942 = add i64 %3941, %3934
  %3943 = inttoptr i64 %3942 to ptr
  %3944 = load <4 x i64>, ptr %3943, align 8
  %3945 = shl i64 %3937, 3
  %3946 = add i64 %3945, %3934
  %3947 = inttoptr i64 %3946 to ptr
  %3948 = load <4 x i64>, ptr %3947, align 8
  %3949 = inttoptr i64 %3935 to ptr
  %3950 = load <4 x i64>, ptr %3949, align 8
  %3951 = add i64 %3941, %3935
  %3952 = inttoptr i64 %3951 to ptr
  %3953 = load <4 x i64>, ptr %3952, align 8
  %3954 = add i64 %3945, %3935
  %3955 = inttoptr i64 %3954 to ptr
  %3956 = load <4 x i64>, ptr %3955, align 8
  %3957 = icmp ne <4 x i64> %3939, %3950
  %3958 = icmp ne <4 x i64> %3944, %3953
  %3959 = or <4 x i1> %3957, %3958
  %3960 = icmp ne <4 x i64> %3948, %3956
  %3961 = or <4 x i1> %3959, %3960
  %3962 = bitcast <4 x i1> %3961 to i4
  %3963 = icmp ne i4 %3962, 0
  %3964 = zext i1 %3963 to i64
  %3965 = or i64 %3932, %3964
  br label %3991
3966:
  %3967 = and i64 %3893, 2
  %3968 = icmp eq i64 %3967, 0
  br i1 %3968, label %3976, label %3969
3969:
  %3970 = inttoptr i64 %3892 to ptr
  %3971 = load <2 x i64>, ptr %3970, align 8
  %3972 = load <2 x i64>, ptr %3662, align 8
  %3973 = icmp ne <2 x i64> %3971, %3972
  %3974 = bitcast <2 x i1> %3973 to i2
  %3975 = zext i2 %3974 to i64
  br label %3976
3976:
  %3977 = phi i64 [ 16, %3969 ], [ 0, %3966 ]
  %3978 = phi i64 [ %3975, %3969 ], [ 0, %3966 ]
  %3979 = and i64 %3893, 1
  %3980 = icmp eq i64 %3979, 0
  br i1 %3980, label %3991, label %3981
3981:
  %3982 = add i64 %3977, %3892
  %3983 = inttoptr i64 %3982 to ptr
  %3984 = load i64, ptr %3983, align 8
  %3985 = add i64 %3977, %3659
  %3986 = inttoptr i64 %3985 to ptr
  %3987 = load i64, ptr %3986, align 8
  %3988 = icmp ne i64 %3984, %3987
  %3989 = zext i1 %3988 to i64
  %3990 = or i64 %3978, %3989
  br label %3991
3991:
  %3992 = phi i64 [ %3965, %3931 ], [ %3990, %3981 ], [ %3978, %3976 ]
  %3993 = icmp eq i64 %3992, 0
  br i1 %3993, label %3994, label %4015
3994:
  %3995 = inttoptr i64 %3719 to ptr
  %3996 = load i32, ptr %3995, align 4
  %3997 = load i32, ptr %3656, align 4
  %3998 = icmp ugt i32 %3996, %3997
  br i1 %3998, label %3999, label %4039
3999:
  %4000 = cmpxchg ptr %3707, i64 %3706, i64 %3673 acq_rel acquire, align 8
  %4001 = extractvalue { i64, i1 } %4000, 1
  br i1 %4001, label %4004, label %4002
4002:
  %4003 = phi i64 [ %3708, %3999 ], [ %3687, %3686 ]
  br label %3681
4004:
  %4005 = add i64 %3719, 4
  %4006 = inttoptr i64 %4005 to ptr
  store i32 0, ptr %4006, align 4
  %4007 = load i64, ptr %56, align 8
  %4008 = load i64, ptr %54, align 8
  %4009 = lshr i64 %3717, %4008
  %4010 = shl nuw nsw i64 %4009, 6
  %4011 = add i64 %4007, 16
  %4012 = add i64 %4011, %4010
  %4013 = inttoptr i64 %4012 to ptr
  %4014 = atomicrmw add ptr %4013, i64 1 acq_rel, align 8
  br label %4027
4015:
  %4016 = load i64, ptr %45, align 8
  %4017 = add nsw i64 %3708, 8
  %4018 = sub i64 %4017, %4016
  %4019 = load i64, ptr %46, align 8
  %4020 = shl i64 64, %4019
  %4021 = add nsw i64 %4020, -1
  %4022 = and i64 %4021, %4018
  %4023 = add nsw i64 %4022, %4016
  %4024 = inttoptr i64 %4023 to ptr
  %4025 = load atomic i64, ptr %4024 acquire, align 8
  %4026 = icmp eq i64 %4025, 0
  br i1 %4026, label %3686, label %3705
4027:
  %4028 = add nsw i64 %3644, 1
  %4029 = and i64 %4028, %4056
  %4030 = icmp eq i64 %4029, 0
  br i1 %4030, label %4031, label %4039
4031:
  %4032 = load i64, ptr %56, align 8
  %4033 = load i64, ptr %54, align 8
  %4034 = ashr i64 %3644, %4033
  %4035 = shl nsw i64 %4034, 6
  %4036 = add i64 %4032, 8
  %4037 = add i64 %4036, %4035
  %4038 = inttoptr i64 %4037 to ptr
  store i64 %2003, ptr %4038, align 8
  br label %4039
4039:
  %4040 = phi i64 [ -1, %4031 ], [ %4028, %4027 ], [ %3644, %3889 ], [ %3644, %3827 ], [ %3644, %3830 ], [ %3644, %3994 ]
  %4041 = icmp eq i64 %3622, 0
  br i1 %4041, label %4042, label %3616
4042:
  %4043 = phi i64 [ %3605, %3614 ], [ %3605, %3604 ], [ %4040, %4039 ]
  %4044 = icmp sgt i64 %3606, 1
  br i1 %4044, label %3604, label %4045
4045:
  %4046 = phi i64 [ %2626, %4048 ], [ %2626, %3603 ], [ %4043, %4042 ]
  %4047 = icmp sgt i64 %4046, -1
  br i1 %4047, label %4106, label %4117
4048:
  %4049 = urem i64 %2627, 60
  %4050 = icmp ne i64 %4049, 0
  %4051 = udiv i64 %2627, 60
  %4052 = zext i1 %4050 to i64
  %4053 = add nuw nsw i64 %4051, %4052
  %4054 = icmp eq i64 %4053, 0
  br i1 %4054, label %4045, label %4055
4055:
  %4056 = add nsw i64 %2003, -1
  br label %3604
4057:
  %4058 = phi i64 [ %4104, %4057 ], [ 0, %3604 ]
  %4059 = phi i64 [ %4061, %4057 ], [ %3612, %3604 ]
  %4060 = phi i64 [ %4062, %4057 ], [ %3607, %3604 ]
  %4061 = add nsw i64 %4059, -1
  %4062 = add i64 %4060, 1
  %4063 = shl i64 %4060, 3
  %4064 = add i64 %4063, %2000
  %4065 = inttoptr i64 %4064 to ptr
  %4066 = load i64, ptr %4065, align 8
  %4067 = and i64 %4066, -2
  %4068 = shl i64 %4060, 2
  %4069 = add i64 %4068, %1999
  %4070 = inttoptr i64 %4069 to ptr
  %4071 = load i32, ptr %4070, align 4
  %4072 = shl i64 %4066, 3
  %4073 = and i64 %4072, 8
  %4074 = sub nsw i64 %4067, %4073
  %4075 = inttoptr i64 %4074 to ptr
  %4076 = load i32, ptr %4075, align 4
  %4077 = icmp ult i32 %4071, %4076
  %4078 = and i64 %4066, 1
  %4079 = select i1 %4077, i64 %4078, i64 0
  %4080 = icmp eq i64 %4067, %1997
  %4081 = mul nsw i64 %4060, 24
  %4082 = add nsw i64 %4081, %1998
  %4083 = inttoptr i64 %4067 to ptr
  %4084 = load <2 x i64>, ptr %4083, align 8
  %4085 = inttoptr i64 %4082 to ptr
  %4086 = load <2 x i64>, ptr %4085, align 8
  %4087 = icmp ne <2 x i64> %4084, %4086
  %4088 = bitcast <2 x i1> %4087 to i2
  %4089 = add i64 %4067, 16
  %4090 = inttoptr i64 %4089 to ptr
  %4091 = load i64, ptr %4090, align 8
  %4092 = add i64 %4082, 16
  %4093 = inttoptr i64 %4092 to ptr
  %4094 = load i64, ptr %4093, align 8
  %4095 = icmp ne i64 %4091, %4094
  %4096 = zext i1 %4095 to i2
  %4097 = or i2 %4096, %4088
  %4098 = icmp ne i2 %4097, 0
  %4099 = or i1 %4080, %4098
  %4100 = zext i1 %4099 to i64
  %4101 = or i64 %4079, %4100
  %4102 = sub nsw i64 %4060, %3607
  %4103 = shl nuw i64 %4101, %4102
  %4104 = or i64 %4103, %4058
  %4105 = icmp samesign ugt i64 %4059, 1
  br i1 %4105, label %4057, label %3614
4106:
  %4107 = phi i64 [ %3552, %3551 ], [ %3066, %3065 ], [ %2570, %2569 ], [ %4046, %4045 ]
  %4108 = load i64, ptr %56, align 8
  %4109 = load i64, ptr %54, align 8
  %4110 = lshr i64 %4107, %4109
  %4111 = shl nsw i64 %4110, 6
  %4112 = add nsw i64 %2003, -1
  %4113 = and i64 %4107, %4112
  %4114 = add i64 %4108, 8
  %4115 = add i64 %4114, %4111
  %4116 = inttoptr i64 %4115 to ptr
  store i64 %4113, ptr %4116, align 8
  br label %4117
4117:
  %4118 = phi i64 [ %3552, %3551 ], [ %2570, %2569 ], [ %3066, %3065 ], [ %4046, %4045 ], [ %4107, %4106 ]
  store i64 %4118, ptr %18, align 8
  %4119 = icmp eq i64 %1915, 0
  br i1 %4119, label %70, label %78
}
declare i64 @llvm.cttz.i64(i64, i1 immarg)
declare void @llvm.prefetch.p0(ptr readonly, i32 immarg, i32 immarg, i32 immarg)
define i64 @expand_chunks(ptr %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  call fastcc void @0(ptr %4, ptr %0, i64 %2)
  %5 = load i64, ptr %4, align 8
  ret i64 %5
}
define noundef i64 @commit_chunks(ptr %0, i64 %1, i64 %2) nounwind {
  %4 = inttoptr i64 %2 to ptr
  br label %41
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
  br i1 %15, label %16, label %377
16:
  %17 = add i64 %8, 8
  %18 = add i64 %2, 48
  %19 = inttoptr i64 %18 to ptr
  %20 = add i64 %2, 32
  %21 = inttoptr i64 %20 to ptr
  %22 = getelementptr i8, ptr %0, i64 96
  %23 = getelementptr i8, ptr %0, i64 104
  %24 = getelementptr i8, ptr %0, i64 64
  %25 = getelementptr i8, ptr %0, i64 88
  %26 = getelementptr i8, ptr %0, i64 128
  %27 = add i64 %2, 24
  %28 = inttoptr i64 %27 to ptr
  %29 = getelementptr i8, ptr %0, i64 432
  %30 = add i64 %2, 40
  %31 = inttoptr i64 %30 to ptr
  %32 = getelementptr i8, ptr %0, i64 56
  %33 = getelementptr i8, ptr %0, i64 384
  %34 = getelementptr i8, ptr %0, i64 408
  %35 = getelementptr i8, ptr %0, i64 416
  %36 = getelementptr i8, ptr %0, i64 24
  %37 = getelementptr i8, ptr %0, i64 400
  %38 = getelementptr i8, ptr %0, i64 16
  %39 = getelementptr i8, ptr %0, i64 336
  %40 = getelementptr i8, ptr %0, i64 344
  br label %55
41:
  %42 = phi i64 [ 7, %3 ], [ %43, %41 ]
  %43 = add nuw nsw i64 %42, 1
  %44 = load i64, ptr %4, align 8
  %45 = shl i64 %42, 3
  %46 = add i64 %44, %45
  %47 = inttoptr i64 %46 to ptr
  %48 = load i64, ptr %47, align 8
  %49 = getelementptr i64, ptr %0, i64 %42
  store i64 %48, ptr %49, align 8
  %50 = icmp eq i64 %43, 17
  br i1 %50, label %5, label %41
51:
  %52 = atomicrmw add ptr %10, i64 1 acq_rel, align 8
  %53 = load i64, ptr %12, align 8
  %54 = icmp slt i64 %52, %53
  br i1 %54, label %55, label %377
55:
  %56 = phi i64 [ %13, %16 ], [ %52, %51 ]
  %57 = shl i64 %56, 3
  %58 = add i64 %57, %8
  %59 = inttoptr i64 %58 to ptr
  %60 = load i64, ptr %59, align 8
  %61 = add i64 %17, %57
  %62 = inttoptr i64 %61 to ptr
  %63 = load i64, ptr %62, align 8
  %64 = sub i64 %63, %60
  %65 = icmp slt i64 %64, 1
  br i1 %65, label %51, label %66
66:
  %67 = phi i64 [ %69, %375 ], [ %64, %55 ]
  %68 = phi i64 [ %70, %375 ], [ %60, %55 ]
  %69 = add nsw i64 %67, -1
  %70 = add i64 %68, 1
  %71 = shl i64 %68, 3
  %72 = load i64, ptr %19, align 8
  %73 = add i64 %72, %71
  %74 = inttoptr i64 %73 to ptr
  %75 = load i64, ptr %74, align 8
  %76 = load i64, ptr %21, align 8
  %77 = shl i64 %75, %76
  %78 = load i64, ptr %0, align 8
  %79 = load i64, ptr %22, align 8
  %80 = load i64, ptr %24, align 8
  %81 = load i64, ptr %25, align 8
  %82 = load i64, ptr %26, align 8
  %83 = load i64, ptr %28, align 8
  %84 = load i64, ptr %29, align 8
  %85 = load i64, ptr %31, align 8
  %86 = ashr exact i64 %77, %76
  %87 = shl nsw i64 %86, 6
  %88 = add nsw i64 %85, %87
  %89 = add i64 %88, 8
  %90 = inttoptr i64 %89 to ptr
  %91 = load i64, ptr %90, align 8
  %92 = icmp slt i64 %91, 1
  br i1 %92, label %93, label %97
93:
  %94 = add i64 %88, 24
  %95 = inttoptr i64 %94 to ptr
  %96 = load i64, ptr %95, align 8
  br label %163
97:
  %98 = load i64, ptr %23, align 8
  %99 = shl i64 %78, 3
  %100 = add i64 %99, 8
  %101 = sub nsw i64 64, %98
  br label %181
102:
  %103 = add i64 %88, 24
  %104 = inttoptr i64 %103 to ptr
  %105 = load i64, ptr %104, align 8
  %106 = add nsw i64 %105, %200
  %107 = icmp eq i64 %200, 0
  br i1 %107, label %163, label %108
108:
  %109 = icmp sgt i64 %78, 3
  %110 = and i64 %78, 2
  %111 = icmp eq i64 %110, 0
  %112 = and i64 %78, 1
  %113 = icmp eq i64 %112, 0
  br label %202
114:
  %115 = phi i64 [ %119, %114 ], [ %233, %239 ]
  %116 = sub i64 %115, %240
  %117 = add i64 %116, 8
  %118 = and i64 %117, %243
  %119 = add nsw i64 %118, %240
  %120 = inttoptr i64 %119 to ptr
  %121 = load i64, ptr %120, align 8
  %122 = icmp eq i64 %121, %237
  br i1 %122, label %123, label %114
123:
  %124 = phi ptr [ %234, %202 ], [ %120, %114 ]
  %125 = icmp slt i64 %204, %82
  br i1 %125, label %126, label %161
126:
  %127 = or i64 %216, %206
  store i64 %127, ptr %124, align 8
  %128 = add nsw i64 %213, 8
  %129 = mul nsw i64 %204, %99
  %130 = add nsw i64 %129, %80
  br i1 %109, label %131, label %142
131:
  %132 = phi i64 [ %139, %131 ], [ 0, %126 ]
  %133 = shl nsw i64 %132, 3
  %134 = add nsw i64 %133, %128
  %135 = add nsw i64 %133, %130
  %136 = inttoptr i64 %134 to ptr
  %137 = load <4 x i64>, ptr %136, align 8
  %138 = inttoptr i64 %135 to ptr
  store <4 x i64> %137, ptr %138, align 8
  %139 = add nuw nsw i64 %132, 4
  %140 = add nuw nsw i64 %132, 8
  %141 = icmp sgt i64 %140, %78
  br i1 %141, label %142, label %131
142:
  %143 = phi i64 [ 0, %126 ], [ %139, %131 ]
  br i1 %111, label %152, label %144
144:
  %145 = shl nsw i64 %143, 3
  %146 = add nsw i64 %145, %128
  %147 = add nsw i64 %145, %130
  %148 = inttoptr i64 %146 to ptr
  %149 = load <2 x i64>, ptr %148, align 8
  %150 = inttoptr i64 %147 to ptr
  store <2 x i64> %149, ptr %150, align 8
  %151 = add nsw i64 %143, 2
  br label %152
152:
  %153 = phi i64 [ %151, %144 ], [ %143, %142 ]
  br i1 %113, label %244, label %154
154:
  %155 = shl i64 %153, 3
  %156 = add i64 %155, %128
  %157 = inttoptr i64 %156 to ptr
  %158 = load i64, ptr %157, align 8
  %159 = add i64 %155, %130
  %160 = inttoptr i64 %159 to ptr
  store i64 %158, ptr %160, align 8
  br label %244
161:
  %162 = or disjoint i64 %216, 1
  store i64 %162, ptr %124, align 8
  br label %179
163:
  %164 = phi i64 [ %96, %93 ], [ %106, %102 ], [ %106, %179 ]
  %165 = phi i64 [ %96, %93 ], [ %105, %102 ], [ %105, %179 ]
  %166 = load i64, ptr %32, align 8
  %167 = icmp eq i64 %166, 0
  br i1 %167, label %375, label %168
168:
  %169 = load i64, ptr %33, align 8
  %170 = inttoptr i64 %169 to ptr
  %171 = load i64, ptr %170, align 8
  %172 = icmp eq i64 %171, 0
  br i1 %172, label %173, label %375
173:
  %174 = tail call i64 @llvm.smin.i64(i64 %82, i64 %164)
  %175 = load i64, ptr %0, align 8
  %176 = shl nsw i64 %175, 3
  %177 = sub i64 %174, %165
  %178 = icmp slt i64 %177, 1
  br i1 %178, label %375, label %368
179:
  %180 = icmp samesign ugt i64 %203, 1
  br i1 %180, label %202, label %163
181:
  %182 = phi i64 [ 0, %97 ], [ %200, %181 ]
  %183 = phi i64 [ %91, %97 ], [ %185, %181 ]
  %184 = phi i64 [ %77, %97 ], [ %186, %181 ]
  %185 = add nsw i64 %183, -1
  %186 = add i64 %184, 1
  %187 = mul i64 %184, %100
  %188 = add i64 %187, %83
  %189 = inttoptr i64 %188 to ptr
  %190 = load i64, ptr %189, align 8
  %191 = lshr i64 %190, %101
  %192 = shl nsw i64 %191, 6
  %193 = add nsw i64 %192, %79
  %194 = inttoptr i64 %193 to ptr
  tail call void @llvm.prefetch.p0(ptr %194, i32 0, i32 3, i32 1)
  %195 = shl i64 %182, 3
  %196 = add i64 %195, %84
  %197 = inttoptr i64 %196 to ptr
  store i64 %184, ptr %197, align 8
  %198 = icmp ugt i64 %190, 4294967295
  %199 = zext i1 %198 to i64
  %200 = add nuw nsw i64 %182, %199
  %201 = icmp samesign ugt i64 %183, 1
  br i1 %201, label %181, label %102
202:
  %203 = phi i64 [ %200, %108 ], [ %205, %179 ]
  %204 = phi i64 [ %105, %108 ], [ %206, %179 ]
  %205 = add nsw i64 %203, -1
  %206 = add i64 %204, 1
  %207 = sub nsw i64 %204, %105
  %208 = shl i64 %207, 3
  %209 = add i64 %208, %84
  %210 = inttoptr i64 %209 to ptr
  %211 = load i64, ptr %210, align 8
  %212 = mul nsw i64 %211, %100
  %213 = add nsw i64 %212, %83
  %214 = inttoptr i64 %213 to ptr
  %215 = load i64, ptr %214, align 8
  %216 = and i64 %215, -4294967296
  %217 = lshr i64 %216, %101
  %218 = shl nsw i64 %217, 6
  %219 = add nsw i64 %218, %79
  %220 = inttoptr i64 %219 to ptr
  %221 = load <16 x i32>, ptr %220, align 64
  %222 = shufflevector <16 x i32> %221, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %223 = lshr i64 %215, 32
  %224 = trunc nuw i64 %223 to i32
  %225 = insertelement <8 x i32> poison, i32 %224, i64 0
  %226 = shufflevector <8 x i32> %225, <8 x i32> poison, <8 x i32> zeroinitializer
  %227 = icmp eq <8 x i32> %222, %226
  %228 = bitcast <8 x i1> %227 to i8
  %229 = or i8 %228, -128
  %230 = tail call i8 @llvm.cttz.i8(i8 %229, i1 true)
  %231 = shl nuw nsw i8 %230, 3
  %232 = zext nneg i8 %231 to i64
  %233 = add nsw i64 %219, %232
  %234 = inttoptr i64 %233 to ptr
  %235 = load i64, ptr %234, align 8
  %236 = add nsw i64 %211, 4026531841
  %237 = or i64 %216, %236
  %238 = icmp eq i64 %235, %237
  br i1 %238, label %123, label %239
239:
  %240 = load i64, ptr %22, align 8
  %241 = load i64, ptr %23, align 8
  %242 = shl i64 64, %241
  %243 = add nsw i64 %242, -1
  br label %114
244:
  %245 = load i32, ptr %214, align 4
  %246 = shl i64 %204, 2
  %247 = add i64 %246, %81
  %248 = inttoptr i64 %247 to ptr
  store i32 %245, ptr %248, align 4
  br label %179
249:
  %250 = phi i64 [ %252, %366 ], [ %373, %368 ]
  %251 = phi i64 [ %253, %366 ], [ %165, %368 ]
  %252 = add nsw i64 %250, -1
  %253 = add i64 %251, 60
  %254 = icmp slt i64 %253, %174
  %255 = sub nsw i64 %174, %251
  %256 = select i1 %254, i64 60, i64 %255
  %257 = load i64, ptr %34, align 8
  %258 = icmp eq i64 %257, 0
  br i1 %258, label %267, label %259
259:
  %260 = load i64, ptr %24, align 8
  %261 = mul nsw i64 %251, %176
  %262 = add nsw i64 %260, %261
  %263 = load i64, ptr %32, align 8
  %264 = load i64, ptr %35, align 8
  %265 = inttoptr i64 %257 to ptr
  %266 = tail call i64 %265(i64 %262, i64 %256, i64 %263, i64 %264)
  br label %270
267:
  %268 = shl nsw i64 -1, %256
  %269 = xor i64 %268, -1
  br label %270
270:
  %271 = phi i64 [ %266, %259 ], [ %269, %267 ]
  %272 = icmp eq i64 %271, 0
  br i1 %272, label %366, label %273
273:
  %274 = phi i64 [ %278, %364 ], [ %271, %270 ]
  %275 = tail call i64 @llvm.cttz.i64(i64 %274, i1 true)
  %276 = add nsw i64 %275, %251
  %277 = add nsw i64 %274, -1
  %278 = and i64 %277, %274
  %279 = load i64, ptr %24, align 8
  %280 = mul nsw i64 %276, %176
  %281 = add nsw i64 %280, %279
  %282 = load i64, ptr %25, align 8
  %283 = shl i64 %276, 2
  %284 = add i64 %283, %282
  %285 = inttoptr i64 %284 to ptr
  %286 = load i32, ptr %285, align 4
  %287 = load i64, ptr %36, align 8
  %288 = icmp eq i64 %287, 0
  %289 = icmp eq i32 %286, -1
  %290 = select i1 %288, i1 true, i1 %289
  br i1 %290, label %291, label %293
291:
  %292 = load i64, ptr %32, align 8
  br label %309
293:
  %294 = zext i32 %286 to i64
  %295 = shl nuw nsw i64 %294, 3
  %296 = load i64, ptr %0, align 8
  %297 = mul nsw i64 %295, %296
  %298 = add nsw i64 %297, %279
  %299 = load i64, ptr %32, align 8
  %300 = icmp eq i64 %298, 0
  br i1 %300, label %309, label %301
301:
  %302 = load i64, ptr %37, align 8
  %303 = load i64, ptr %38, align 8
  %304 = icmp eq i64 %302, %303
  br i1 %304, label %305, label %309
305:
  %306 = inttoptr i64 %287 to ptr
  %307 = tail call i64 %306(i64 %281, i64 %298)
  %308 = and i64 %307, %299
  br label %309
309:
  %310 = phi i64 [ %298, %305 ], [ %298, %301 ], [ 0, %293 ], [ 0, %291 ]
  %311 = phi i64 [ %308, %305 ], [ %299, %301 ], [ %299, %293 ], [ %292, %291 ]
  %312 = icmp eq i64 %311, 0
  br i1 %312, label %364, label %313
313:
  %314 = load i64, ptr %37, align 8
  %315 = load i64, ptr %35, align 8
  %316 = inttoptr i64 %314 to ptr
  %317 = tail call i64 %316(i64 %281, i64 %310, i64 %311, i64 %315)
  %318 = icmp eq i64 %317, 0
  br i1 %318, label %364, label %319
319:
  %320 = add nsw i64 %276, 1
  br label %321
321:
  %322 = phi i64 [ %361, %360 ], [ %317, %319 ]
  %323 = phi i64 [ %362, %360 ], [ 0, %319 ]
  %324 = and i64 %322, 1
  %325 = icmp eq i64 %324, 0
  br i1 %325, label %360, label %326
326:
  %327 = load i64, ptr %39, align 8
  %328 = shl i64 %323, 3
  %329 = add i64 %327, %328
  %330 = inttoptr i64 %329 to ptr
  %331 = load i64, ptr %330, align 8
  %332 = icmp slt i64 %331, 1
  br i1 %332, label %358, label %333
333:
  %334 = add nsw i64 %331, -1
  %335 = load i64, ptr %24, align 8
  %336 = load i64, ptr %0, align 8
  %337 = shl nsw i64 %336, 3
  %338 = mul nsw i64 %337, %276
  %339 = add nsw i64 %338, %335
  %340 = mul nsw i64 %337, %334
  %341 = add nsw i64 %340, %335
  %342 = tail call i64 @llvm.smax.i64(i64 %336, i64 0)
  br label %343
343:
  %344 = phi i64 [ 0, %333 ], [ %349, %348 ]
  %345 = icmp eq i64 %344, %342
  br i1 %345, label %359, label %348
346:
  %347 = icmp ult i64 %353, %356
  br i1 %347, label %358, label %359
348:
  %349 = add nuw i64 %344, 1
  %350 = shl i64 %344, 3
  %351 = add i64 %339, %350
  %352 = inttoptr i64 %351 to ptr
  %353 = load i64, ptr %352, align 8
  %354 = add i64 %341, %350
  %355 = inttoptr i64 %354 to ptr
  %356 = load i64, ptr %355, align 8
  %357 = icmp eq i64 %353, %356
  br i1 %357, label %343, label %346
358:
  store i64 %320, ptr %330, align 8
  br label %359
359:
  store i64 1, ptr %40, align 8
  br label %360
360:
  %361 = ashr i64 %322, 1
  %362 = add nuw nsw i64 %323, 1
  %363 = icmp eq i64 %361, 0
  br i1 %363, label %364, label %321
364:
  %365 = icmp eq i64 %278, 0
  br i1 %365, label %366, label %273
366:
  %367 = icmp sgt i64 %250, 1
  br i1 %367, label %249, label %375
368:
  %369 = urem i64 %177, 60
  %370 = icmp ne i64 %369, 0
  %371 = udiv i64 %177, 60
  %372 = zext i1 %370 to i64
  %373 = add nuw nsw i64 %371, %372
  %374 = icmp eq i64 %373, 0
  br i1 %374, label %375, label %249
375:
  %376 = icmp sgt i64 %67, 1
  br i1 %376, label %66, label %51
377:
  ret i64 0
}
define noundef i64 @append(ptr %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5, i64 %6) nounwind {
  %8 = inttoptr i64 %2 to ptr
  br label %19
9:
  %10 = load i64, ptr %0, align 8
  %11 = getelementptr i8, ptr %0, i64 240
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
  %28 = icmp eq i64 %21, 17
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
  %98 = getelementptr i8, ptr %0, i64 112
  %99 = shl nsw i64 %10, 3
  %100 = getelementptr i8, ptr %0, i64 424
  %101 = getelementptr i8, ptr %0, i64 248
  %102 = getelementptr i8, ptr %0, i64 96
  %103 = getelementptr i8, ptr %0, i64 104
  %104 = getelementptr i8, ptr %0, i64 64
  %105 = getelementptr i8, ptr %0, i64 88
  %106 = getelementptr i8, ptr %0, i64 144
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
  %5 = getelementptr i8, ptr %0, i64 352
  %6 = load i64, ptr %5, align 8
  %7 = getelementptr i8, ptr %2, i64 352
  %8 = load i64, ptr %7, align 8
  %9 = add nsw i64 %8, %6
  store i64 %9, ptr %5, align 8
  store i64 0, ptr %7, align 8
  %10 = getelementptr i8, ptr %0, i64 152
  %11 = load i64, ptr %10, align 8
  %12 = getelementptr i8, ptr %2, i64 152
  %13 = load i64, ptr %12, align 8
  %14 = add nsw i64 %13, %11
  store i64 %14, ptr %10, align 8
  store i64 0, ptr %12, align 8
  %15 = getelementptr i8, ptr %0, i64 144
  %16 = load i64, ptr %15, align 8
  %17 = getelementptr i8, ptr %2, i64 144
  %18 = load i64, ptr %17, align 8
  %19 = tail call i64 @llvm.smax.i64(i64 %18, i64 %16)
  store i64 %19, ptr %15, align 8
  store i64 0, ptr %17, align 8
  %20 = getelementptr i8, ptr %2, i64 328
  %21 = load i64, ptr %20, align 8
  %22 = getelementptr i8, ptr %0, i64 328
  %23 = load i64, ptr %22, align 8
  %24 = inttoptr i64 %23 to ptr
  %25 = load i64, ptr %24, align 8
  %26 = inttoptr i64 %21 to ptr
  %27 = load i64, ptr %26, align 8
  %28 = add nsw i64 %27, %25
  store i64 %28, ptr %24, align 8
  store i64 0, ptr %26, align 8
  %29 = getelementptr i8, ptr %2, i64 376
  %30 = load i64, ptr %29, align 8
  %31 = icmp slt i64 %30, 1
  br i1 %31, label %49, label %32
32:
  %33 = getelementptr i8, ptr %2, i64 320
  %34 = getelementptr i8, ptr %0, i64 320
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
declare i8 @llvm.cttz.i8(i8, i1 immarg)
declare i64 @llvm.usub.sat.i64(i64, i64)
declare i64 @llvm.umin.i64(i64, i64)
declare i64 @llvm.vector.reduce.add.v4i64(<4 x i64>)
