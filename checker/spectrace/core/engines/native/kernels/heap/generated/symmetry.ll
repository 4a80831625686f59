; made from 4448c052ec4f6dc4a0464eb9db6a6652779fd19d5f42f41b55ce5eda7ba3170a
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.14; python tests/generate_kernels.py writes it again
@0 = private constant [7 x i64] [i64 5, i64 0, i64 1, i64 0, i64 4, i64 0, i64 3], align 8
@1 = private constant [7 x i64] [i64 -5, i64 0, i64 -1, i64 0, i64 -4, i64 0, i64 -3], align 8
define internal fastcc void @canonicalise_0(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5) nounwind {
  %7 = alloca i64, align 8
  %8 = alloca i64, align 8
  %9 = alloca i64, align 8
  %10 = alloca i64, align 8
  %11 = alloca i64, align 8
  %12 = alloca i64, align 8
  %13 = alloca i64, align 8
  %14 = alloca i64, align 8
  %15 = add i64 %1, 32
  %16 = inttoptr i64 %15 to ptr
  %17 = load i64, ptr %16, align 8
  %18 = add i64 %17, 320
  %19 = inttoptr i64 %18 to ptr
  %20 = load i64, ptr %19, align 8
  %21 = add i64 %1, 48
  %22 = inttoptr i64 %21 to ptr
  %23 = load i64, ptr %22, align 8
  %24 = add nsw i64 %23, 4
  %25 = icmp slt i64 %4, 1
  br i1 %25, label %33, label %26
26:
  %27 = add i64 %17, 368
  %28 = inttoptr i64 %27 to ptr
  %29 = shl i64 %20, 2
  %30 = add i64 %29, 8
  %31 = add i64 %17, 328
  %32 = inttoptr i64 %31 to ptr
  br label %720
33:
  %34 = add nsw i64 %20, 2
  %35 = shl i64 %4, 2
  %36 = mul i64 %35, %34
  %37 = add i64 %36, 32
  %38 = add nsw i64 %37, %24
  %39 = add nuw i64 %20, 7
  %40 = lshr i64 %39, 3
  %41 = icmp slt i64 %20, 1
  %42 = icmp eq i64 %40, 0
  %43 = select i1 %41, i1 true, i1 %42
  br i1 %43, label %801, label %44
44:
  %45 = add nsw i64 %1, 36413952
  br label %769
46:
  %47 = phi i64 [ 0, %816 ], [ %48, %718 ]
  %48 = add nuw nsw i64 %47, 1
  %49 = shl i64 %47, 3
  %50 = add i64 %49, %811
  %51 = inttoptr i64 %50 to ptr
  %52 = load i64, ptr %51, align 8
  %53 = lshr i64 %52, 1
  %54 = and i64 %53, 2147483644
  %55 = add i64 %54, %38
  %56 = inttoptr i64 %55 to ptr
  %57 = load i32, ptr %56, align 4
  %58 = zext i32 %57 to i64
  %59 = and i64 %52, 7
  %60 = shl nuw nsw i64 1, %59
  %61 = and i64 %60, %58
  %62 = icmp eq i64 %61, 0
  br i1 %62, label %718, label %63
63:
  store i64 0, ptr %14, align 8
  %64 = load i64, ptr %16, align 8
  %65 = add i64 %64, 320
  %66 = inttoptr i64 %65 to ptr
  %67 = load i64, ptr %66, align 8
  %68 = shl i64 %67, 2
  %69 = add i64 %68, 8
  %70 = shl i64 %52, 2
  %71 = and i64 %70, 4092
  %72 = add nsw i64 %817, %71
  %73 = shl i64 %52, 2
  %74 = and i64 %73, 17179869180
  br i1 %25, label %223, label %75
75:
  %76 = add i64 %74, %2
  %77 = inttoptr i64 %72 to ptr
  %78 = and i64 %52, 8589934592
  %79 = icmp eq i64 %78, 0
  %80 = icmp ult i64 %52, 4294967296
  br label %259
81:
  %82 = mul nsw i64 %261, %69
  %83 = add nsw i64 %82, %24
  %84 = add i64 %82, %23
  %85 = inttoptr i64 %84 to ptr
  %86 = load i32, ptr %85, align 4
  %87 = zext i32 %86 to i64
  %88 = load i64, ptr %16, align 8
  %89 = shl nuw nsw i64 %87, 1
  %90 = add nsw i64 %89, %88
  %91 = inttoptr i64 %90 to ptr
  %92 = load i32, ptr %91, align 4
  %93 = and i32 %92, -2
  %94 = icmp eq i32 %93, 2
  br i1 %94, label %95, label %105
95:
  br i1 %80, label %96, label %256
96:
  %97 = add nsw i64 %90, 8
  %98 = inttoptr i64 %97 to ptr
  %99 = load i32, ptr %98, align 4
  %100 = zext i32 %99 to i64
  store i64 0, ptr %13, align 8
  %101 = add i64 %88, 376
  %102 = inttoptr i64 %101 to ptr
  %103 = load i64, ptr %102, align 8
  %104 = icmp eq i64 %103, %100
  br i1 %104, label %353, label %270
105:
  br i1 %79, label %137, label %106
106:
  %107 = and i64 %267, 7
  %108 = icmp eq i64 %107, 4
  %109 = and i1 %818, %108
  br i1 %109, label %110, label %256
110:
  %111 = shl nuw nsw i64 %267, 1
  %112 = or disjoint i64 %111, 4
  %113 = add i64 %112, %88
  %114 = inttoptr i64 %113 to ptr
  %115 = load i32, ptr %114, align 4
  %116 = zext i32 %115 to i64
  store i64 0, ptr %11, align 8
  %117 = or i64 %87, 1
  %118 = xor i64 %116, -7046029254386353131
  %119 = xor i64 %117, -2960836687051489901
  %120 = zext i64 %118 to i128
  %121 = zext i64 %119 to i128
  %122 = mul nuw i128 %120, %121
  %123 = lshr i128 %122, 64
  %124 = xor i128 %123, %122
  %125 = trunc i128 %124 to i64
  %126 = add i64 %88, 472
  %127 = inttoptr i64 %126 to ptr
  %128 = load i64, ptr %127, align 8
  %129 = add nsw i64 %128, -16
  %130 = and i64 %129, %125
  %131 = add nsw i64 %130, %819
  %132 = inttoptr i64 %131 to ptr
  %133 = load i64, ptr %132, align 8
  %134 = shl nuw i64 %117, 32
  %135 = or disjoint i64 %134, %116
  %136 = icmp eq i64 %133, %135
  br i1 %136, label %357, label %361
137:
  %138 = add i64 %88, 312
  %139 = inttoptr i64 %138 to ptr
  %140 = load i64, ptr %139, align 8
  %141 = and i64 %267, 3
  %142 = or i64 %140, %141
  %143 = icmp eq i64 %142, 0
  br i1 %143, label %144, label %183
144:
  br i1 %822, label %145, label %156
145:
  %146 = add i64 %88, 456
  %147 = inttoptr i64 %146 to ptr
  %148 = load i64, ptr %147, align 8
  %149 = icmp eq i64 %148, 0
  br i1 %149, label %156, label %150
150:
  %151 = shl nuw nsw i64 %267, 1
  %152 = add nsw i64 %88, %151
  %153 = inttoptr i64 %152 to ptr
  %154 = load i32, ptr %153, align 4
  %155 = icmp ult i32 %154, 10
  br i1 %155, label %183, label %256
156:
  %157 = and i64 %267, 4
  %158 = icmp eq i64 %157, 0
  br i1 %158, label %166, label %159
159:
  %160 = shl nuw nsw i64 %267, 1
  %161 = add nuw nsw i64 %160, 4
  %162 = add i64 %161, %88
  %163 = inttoptr i64 %162 to ptr
  %164 = load i32, ptr %163, align 4
  %165 = zext i32 %164 to i64
  br label %166
166:
  %167 = phi i64 [ %165, %159 ], [ %267, %156 ]
  %168 = shl nuw nsw i64 %167, 1
  %169 = add nsw i64 %168, %88
  %170 = inttoptr i64 %169 to ptr
  %171 = load i32, ptr %170, align 4
  %172 = lshr i32 %171, 1
  %173 = icmp eq i32 %172, 0
  br i1 %173, label %183, label %174
174:
  %175 = zext nneg i32 %172 to i64
  %176 = shl nuw nsw i64 %175, 2
  %177 = add i64 %169, 4
  %178 = add i64 %177, %176
  %179 = inttoptr i64 %178 to ptr
  %180 = load i32, ptr %179, align 4
  %181 = and i32 %180, 3
  %182 = icmp eq i32 %181, 0
  br i1 %182, label %256, label %183
183:
  store i64 0, ptr %12, align 8
  %184 = or i64 %87, 1
  %185 = xor i64 %267, -7046029254386353131
  %186 = xor i64 %184, -2960836687051489901
  %187 = zext i64 %185 to i128
  %188 = zext i64 %186 to i128
  %189 = mul nuw i128 %188, %187
  %190 = lshr i128 %189, 64
  %191 = xor i128 %190, %189
  %192 = trunc i128 %191 to i64
  %193 = add i64 %88, 472
  %194 = inttoptr i64 %193 to ptr
  %195 = load i64, ptr %194, align 8
  %196 = add nsw i64 %195, -16
  %197 = and i64 %196, %192
  %198 = add nsw i64 %197, %819
  %199 = inttoptr i64 %198 to ptr
  %200 = load i64, ptr %199, align 8
  %201 = shl nuw i64 %184, 32
  %202 = or disjoint i64 %201, %267
  %203 = icmp eq i64 %200, %202
  br i1 %203, label %204, label %208
204:
  %205 = add i64 %198, 8
  %206 = inttoptr i64 %205 to ptr
  %207 = load i64, ptr %206, align 8
  br label %380
208:
  call fastcc void @find_least_restricted_1(ptr %12, i64 %1, i64 %267, i64 %87, i64 %5)
  %209 = load i64, ptr %12, align 8
  %210 = load i64, ptr %821, align 8
  %211 = icmp eq i64 %210, 0
  br i1 %211, label %212, label %380
212:
  %213 = load i64, ptr %16, align 8
  %214 = add i64 %213, 472
  %215 = inttoptr i64 %214 to ptr
  %216 = load i64, ptr %215, align 8
  %217 = add nsw i64 %216, -16
  %218 = and i64 %217, %192
  %219 = add nsw i64 %218, %819
  %220 = inttoptr i64 %219 to ptr
  store i64 %202, ptr %220, align 8
  %221 = add i64 %219, 8
  %222 = inttoptr i64 %221 to ptr
  store i64 %209, ptr %222, align 8
  br label %380
223:
  %224 = phi i1 [ false, %63 ], [ %257, %256 ]
  %225 = phi i64 [ 0, %63 ], [ %267, %256 ]
  %226 = mul nsw i64 %69, %824
  %227 = add i64 %74, %24
  %228 = add i64 %227, %226
  %229 = inttoptr i64 %228 to ptr
  %230 = load i32, ptr %229, align 4
  %231 = zext i32 %230 to i64
  %232 = icmp ne i64 %225, %231
  %233 = select i1 %232, i1 true, i1 %224
  br i1 %233, label %825, label %234
234:
  %235 = load i64, ptr %16, align 8
  %236 = add i64 %235, 376
  %237 = inttoptr i64 %236 to ptr
  %238 = load i64, ptr %237, align 8
  %239 = shl nsw i64 %238, 1
  %240 = add i64 %235, 4
  %241 = add i64 %240, %239
  %242 = inttoptr i64 %241 to ptr
  %243 = load i32, ptr %242, align 4
  %244 = zext i32 %243 to i64
  %245 = shl nuw nsw i64 %244, 1
  %246 = add nsw i64 %245, %235
  %247 = inttoptr i64 %246 to ptr
  %248 = load i32, ptr %247, align 4
  %249 = icmp ult i32 %248, 66
  br i1 %249, label %250, label %825
250:
  store i64 0, ptr %14, align 8
  call fastcc void @find_names_2(ptr %14, i64 %1, i64 %225)
  %251 = load i64, ptr %14, align 8
  %252 = icmp eq i64 %251, 0
  br i1 %252, label %253, label %825
253:
  %254 = trunc nuw i64 %225 to i32
  %255 = inttoptr i64 %72 to ptr
  store i32 %254, ptr %255, align 4
  br label %825
256:
  %257 = phi i1 [ %260, %380 ], [ %260, %353 ], [ %260, %259 ], [ %260, %376 ], [ %260, %95 ], [ true, %174 ], [ %260, %106 ], [ true, %150 ]
  %258 = icmp eq i64 %4, %262
  br i1 %258, label %223, label %259
259:
  %260 = phi i1 [ false, %75 ], [ %257, %256 ]
  %261 = phi i64 [ 0, %75 ], [ %262, %256 ]
  %262 = add nuw nsw i64 %261, 1
  %263 = mul nsw i64 %261, %3
  %264 = add i64 %76, %263
  %265 = inttoptr i64 %264 to ptr
  %266 = load i32, ptr %265, align 4
  %267 = zext i32 %266 to i64
  %268 = load i32, ptr %77, align 4
  %269 = icmp eq i32 %266, %268
  br i1 %269, label %256, label %81
270:
  %271 = and i64 %267, 3
  %272 = icmp eq i64 %271, 0
  br i1 %272, label %302, label %273
273:
  %274 = and i32 %266, 1
  %275 = icmp ne i32 %274, 0
  %276 = and i64 %267, 254
  %277 = icmp samesign ult i64 %276, 6
  %278 = select i1 %275, i1 true, i1 %277
  br i1 %278, label %350, label %279
279:
  %280 = shl nuw nsw i64 %100, 1
  %281 = add nsw i64 %280, %88
  %282 = add i64 %281, 4
  %283 = inttoptr i64 %282 to ptr
  %284 = load i32, ptr %283, align 4
  %285 = zext i32 %284 to i64
  %286 = shl nuw nsw i64 %285, 1
  %287 = add nsw i64 %286, %88
  %288 = add nsw i64 %287, 8
  %289 = inttoptr i64 %287 to ptr
  %290 = load i32, ptr %289, align 4
  %291 = lshr i32 %290, 1
  %292 = zext nneg i32 %291 to i64
  %293 = insertelement <8 x i32> poison, i32 %266, i64 0
  %294 = shufflevector <8 x i32> %293, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %326
295:
  %296 = add nsw i64 %281, 8
  %297 = shl i64 %343, 2
  %298 = add i64 %296, %297
  %299 = inttoptr i64 %298 to ptr
  %300 = load i32, ptr %299, align 4
  %301 = zext i32 %300 to i64
  br label %345
302:
  %303 = xor i64 %267, -7046029254386353131
  %304 = xor i64 %100, -2960836687051489901
  %305 = zext i64 %303 to i128
  %306 = zext i64 %304 to i128
  %307 = mul nuw i128 %306, %305
  %308 = lshr i128 %307, 64
  %309 = xor i128 %308, %307
  %310 = trunc i128 %309 to i64
  %311 = add i64 %88, 464
  %312 = inttoptr i64 %311 to ptr
  %313 = load i64, ptr %312, align 8
  %314 = add nsw i64 %313, -16
  %315 = and i64 %314, %310
  %316 = add nsw i64 %823, %315
  %317 = inttoptr i64 %316 to ptr
  %318 = load i64, ptr %317, align 8
  %319 = shl nuw i64 %100, 32
  %320 = or disjoint i64 %319, %267
  %321 = icmp eq i64 %318, %320
  br i1 %321, label %322, label %348
322:
  %323 = add i64 %316, 8
  %324 = inttoptr i64 %323 to ptr
  %325 = load i64, ptr %324, align 8
  br label %345
326:
  %327 = phi i64 [ 0, %279 ], [ %340, %339 ]
  %328 = shl nsw i64 %327, 2
  %329 = add nsw i64 %288, %328
  %330 = inttoptr i64 %329 to ptr
  %331 = load <8 x i32>, ptr %330, align 4
  %332 = icmp eq <8 x i32> %331, %294
  %333 = bitcast <8 x i1> %332 to i8
  %334 = icmp eq i8 %333, 0
  br i1 %334, label %339, label %335
335:
  %336 = tail call i8 @llvm.cttz.i8(i8 %333, i1 true)
  %337 = zext nneg i8 %336 to i64
  %338 = or disjoint i64 %327, %337
  br label %342
339:
  %340 = add nuw nsw i64 %327, 8
  %341 = icmp samesign ult i64 %340, %292
  br i1 %341, label %326, label %342
342:
  %343 = phi i64 [ %338, %335 ], [ %340, %339 ]
  %344 = icmp slt i64 %343, %292
  br i1 %344, label %295, label %345
345:
  %346 = phi i64 [ %325, %322 ], [ %267, %342 ], [ %301, %295 ]
  %347 = icmp eq i64 %346, 0
  br i1 %347, label %348, label %350
348:
  call fastcc void @rename_object_3(ptr %13, i64 %1, i64 %267, i64 %100)
  %349 = load i64, ptr %13, align 8
  br label %350
350:
  %351 = phi i64 [ %346, %345 ], [ %349, %348 ], [ %267, %273 ]
  %352 = trunc i64 %351 to i32
  br label %353
353:
  %354 = phi i32 [ %352, %350 ], [ %266, %96 ]
  %355 = add i64 %83, %74
  %356 = inttoptr i64 %355 to ptr
  store i32 %354, ptr %356, align 4
  br label %256
357:
  %358 = add i64 %131, 8
  %359 = inttoptr i64 %358 to ptr
  %360 = load i64, ptr %359, align 8
  br label %376
361:
  call fastcc void @find_least_restricted_1(ptr %11, i64 %1, i64 %116, i64 %87, i64 %5)
  %362 = load i64, ptr %11, align 8
  %363 = load i64, ptr %821, align 8
  %364 = icmp eq i64 %363, 0
  br i1 %364, label %365, label %376
365:
  %366 = load i64, ptr %16, align 8
  %367 = add i64 %366, 472
  %368 = inttoptr i64 %367 to ptr
  %369 = load i64, ptr %368, align 8
  %370 = add nsw i64 %369, -16
  %371 = and i64 %370, %125
  %372 = add nsw i64 %371, %819
  %373 = inttoptr i64 %372 to ptr
  store i64 %135, ptr %373, align 8
  %374 = add i64 %372, 8
  %375 = inttoptr i64 %374 to ptr
  store i64 %362, ptr %375, align 8
  br label %376
376:
  %377 = phi i64 [ %360, %357 ], [ %362, %365 ], [ %362, %361 ]
  %378 = lshr i64 %377, 32
  %379 = trunc nuw i64 %378 to i32
  store i32 %379, ptr %85, align 4
  br label %256
380:
  %381 = phi i64 [ %207, %204 ], [ %209, %212 ], [ %209, %208 ]
  %382 = trunc i64 %381 to i32
  %383 = add i64 %83, %74
  %384 = inttoptr i64 %383 to ptr
  store i32 %382, ptr %384, align 4
  %385 = lshr i64 %381, 32
  %386 = trunc nuw i64 %385 to i32
  store i32 %386, ptr %85, align 4
  br label %256
387:
  %388 = load i64, ptr %22, align 8
  %389 = trunc i64 %47 to i32
  %390 = inttoptr i64 %388 to ptr
  store i32 %389, ptr %390, align 4
  %391 = add nsw i64 %388, 4
  store i64 %391, ptr %22, align 8
  br label %718
392:
  %393 = load i64, ptr %22, align 8
  br label %394
394:
  %395 = phi i64 [ %808, %801 ], [ %393, %392 ]
  %396 = sub i64 %395, %808
  %397 = add nuw i64 %396, 3
  %398 = lshr i64 %397, 2
  %399 = icmp slt i64 %396, 1
  %400 = icmp eq i64 %398, 0
  %401 = select i1 %399, i1 true, i1 %400
  br i1 %401, label %717, label %402
402:
  %403 = add nsw i64 %1, 36413952
  %404 = icmp ne i64 %5, 0
  %405 = add nsw i64 %1, 44806656
  %406 = add i64 %1, 40
  %407 = inttoptr i64 %406 to ptr
  %408 = icmp eq i64 %5, 0
  %409 = add nsw i64 %1, 36418048
  %410 = add nsw i64 %4, -1
  br label %826
411:
  %412 = mul nsw i64 %591, %843
  %413 = add nsw i64 %412, %24
  %414 = add i64 %412, %23
  %415 = inttoptr i64 %414 to ptr
  %416 = load i32, ptr %415, align 4
  %417 = zext i32 %416 to i64
  %418 = load i64, ptr %16, align 8
  %419 = shl nuw nsw i64 %417, 1
  %420 = add nsw i64 %419, %418
  %421 = inttoptr i64 %420 to ptr
  %422 = load i32, ptr %421, align 4
  %423 = and i32 %422, -2
  %424 = icmp eq i32 %423, 2
  br i1 %424, label %425, label %435
425:
  br i1 %854, label %426, label %586
426:
  %427 = add nsw i64 %420, 8
  %428 = inttoptr i64 %427 to ptr
  %429 = load i32, ptr %428, align 4
  %430 = zext i32 %429 to i64
  %431 = add i64 %418, 376
  %432 = inttoptr i64 %431 to ptr
  %433 = load i64, ptr %432, align 8
  %434 = icmp eq i64 %433, %430
  br i1 %434, label %683, label %600
435:
  br i1 %853, label %467, label %436
436:
  %437 = and i64 %597, 7
  %438 = icmp eq i64 %437, 4
  %439 = and i1 %404, %438
  br i1 %439, label %440, label %586
440:
  %441 = shl nuw nsw i64 %597, 1
  %442 = or disjoint i64 %441, 4
  %443 = add i64 %442, %418
  %444 = inttoptr i64 %443 to ptr
  %445 = load i32, ptr %444, align 4
  %446 = zext i32 %445 to i64
  %447 = or i64 %417, 1
  %448 = xor i64 %446, -7046029254386353131
  %449 = xor i64 %447, -2960836687051489901
  %450 = zext i64 %448 to i128
  %451 = zext i64 %449 to i128
  %452 = mul nuw i128 %450, %451
  %453 = lshr i128 %452, 64
  %454 = xor i128 %453, %452
  %455 = trunc i128 %454 to i64
  %456 = add i64 %418, 472
  %457 = inttoptr i64 %456 to ptr
  %458 = load i64, ptr %457, align 8
  %459 = add nsw i64 %458, -16
  %460 = and i64 %459, %455
  %461 = add nsw i64 %460, %405
  %462 = inttoptr i64 %461 to ptr
  %463 = load i64, ptr %462, align 8
  %464 = shl nuw i64 %447, 32
  %465 = or disjoint i64 %464, %446
  %466 = icmp eq i64 %463, %465
  br i1 %466, label %687, label %691
467:
  %468 = add i64 %418, 312
  %469 = inttoptr i64 %468 to ptr
  %470 = load i64, ptr %469, align 8
  %471 = and i64 %597, 3
  %472 = or i64 %470, %471
  %473 = icmp eq i64 %472, 0
  br i1 %473, label %474, label %586
474:
  br i1 %408, label %475, label %486
475:
  %476 = add i64 %418, 456
  %477 = inttoptr i64 %476 to ptr
  %478 = load i64, ptr %477, align 8
  %479 = icmp eq i64 %478, 0
  br i1 %479, label %486, label %480
480:
  %481 = shl nuw nsw i64 %597, 1
  %482 = add nsw i64 %418, %481
  %483 = inttoptr i64 %482 to ptr
  %484 = load i32, ptr %483, align 4
  %485 = icmp ult i32 %484, 10
  br i1 %485, label %586, label %513
486:
  %487 = and i64 %597, 4
  %488 = icmp eq i64 %487, 0
  br i1 %488, label %496, label %489
489:
  %490 = shl nuw nsw i64 %597, 1
  %491 = add nuw nsw i64 %490, 4
  %492 = add i64 %491, %418
  %493 = inttoptr i64 %492 to ptr
  %494 = load i32, ptr %493, align 4
  %495 = zext i32 %494 to i64
  br label %496
496:
  %497 = phi i64 [ %495, %489 ], [ %597, %486 ]
  %498 = shl nuw nsw i64 %497, 1
  %499 = add nsw i64 %498, %418
  %500 = inttoptr i64 %499 to ptr
  %501 = load i32, ptr %500, align 4
  %502 = lshr i32 %501, 1
  %503 = icmp eq i32 %502, 0
  br i1 %503, label %586, label %504
504:
  %505 = zext nneg i32 %502 to i64
  %506 = shl nuw nsw i64 %505, 2
  %507 = add i64 %499, 4
  %508 = add i64 %507, %506
  %509 = inttoptr i64 %508 to ptr
  %510 = load i32, ptr %509, align 4
  %511 = and i32 %510, 3
  %512 = icmp eq i32 %511, 0
  br i1 %512, label %513, label %586
513:
  %514 = or i64 %417, 1
  %515 = xor i64 %597, -7046029254386353131
  %516 = xor i64 %514, -2960836687051489901
  %517 = zext i64 %515 to i128
  %518 = zext i64 %516 to i128
  %519 = mul nuw i128 %518, %517
  %520 = lshr i128 %519, 64
  %521 = xor i128 %520, %519
  %522 = trunc i128 %521 to i64
  %523 = add i64 %418, 472
  %524 = inttoptr i64 %523 to ptr
  %525 = load i64, ptr %524, align 8
  %526 = add nsw i64 %525, -16
  %527 = and i64 %526, %522
  %528 = add nsw i64 %527, %405
  %529 = inttoptr i64 %528 to ptr
  %530 = load i64, ptr %529, align 8
  %531 = shl nuw i64 %514, 32
  %532 = or disjoint i64 %531, %597
  %533 = icmp eq i64 %530, %532
  br i1 %533, label %534, label %538
534:
  %535 = add i64 %528, 8
  %536 = inttoptr i64 %535 to ptr
  %537 = load i64, ptr %536, align 8
  br label %710
538:
  store i64 0, ptr %8, align 8
  call fastcc void @find_least_restricted_1(ptr %8, i64 %1, i64 %597, i64 %417, i64 %5)
  %539 = load i64, ptr %8, align 8
  %540 = load i64, ptr %407, align 8
  %541 = icmp eq i64 %540, 0
  br i1 %541, label %542, label %710
542:
  %543 = load i64, ptr %16, align 8
  %544 = add i64 %543, 472
  %545 = inttoptr i64 %544 to ptr
  %546 = load i64, ptr %545, align 8
  %547 = add nsw i64 %546, -16
  %548 = and i64 %547, %522
  %549 = add nsw i64 %548, %405
  %550 = inttoptr i64 %549 to ptr
  store i64 %532, ptr %550, align 8
  %551 = add i64 %549, 8
  %552 = inttoptr i64 %551 to ptr
  store i64 %539, ptr %552, align 8
  br label %710
553:
  %554 = phi i64 [ 0, %826 ], [ %597, %586 ]
  %555 = phi i1 [ false, %826 ], [ %587, %586 ]
  %556 = mul nsw i64 %843, %410
  %557 = add i64 %848, %24
  %558 = add i64 %557, %556
  %559 = inttoptr i64 %558 to ptr
  %560 = load i32, ptr %559, align 4
  %561 = zext i32 %560 to i64
  %562 = icmp ne i64 %554, %561
  %563 = select i1 %562, i1 true, i1 %555
  br i1 %563, label %855, label %564
564:
  %565 = load i64, ptr %16, align 8
  %566 = add i64 %565, 376
  %567 = inttoptr i64 %566 to ptr
  %568 = load i64, ptr %567, align 8
  %569 = shl nsw i64 %568, 1
  %570 = add i64 %565, 4
  %571 = add i64 %570, %569
  %572 = inttoptr i64 %571 to ptr
  %573 = load i32, ptr %572, align 4
  %574 = zext i32 %573 to i64
  %575 = shl nuw nsw i64 %574, 1
  %576 = add nsw i64 %575, %565
  %577 = inttoptr i64 %576 to ptr
  %578 = load i32, ptr %577, align 4
  %579 = icmp ult i32 %578, 66
  br i1 %579, label %580, label %855
580:
  store i64 0, ptr %10, align 8
  call fastcc void @find_names_2(ptr %10, i64 %1, i64 %554)
  %581 = load i64, ptr %10, align 8
  %582 = icmp eq i64 %581, 0
  br i1 %582, label %583, label %855
583:
  %584 = trunc nuw i64 %554 to i32
  %585 = inttoptr i64 %846 to ptr
  store i32 %584, ptr %585, align 4
  br label %855
586:
  %587 = phi i1 [ %590, %710 ], [ %590, %683 ], [ %590, %589 ], [ %590, %706 ], [ %590, %425 ], [ true, %504 ], [ %590, %436 ], [ true, %496 ], [ true, %467 ], [ true, %480 ]
  %588 = icmp eq i64 %4, %592
  br i1 %588, label %553, label %589
589:
  %590 = phi i1 [ false, %849 ], [ %587, %586 ]
  %591 = phi i64 [ 0, %849 ], [ %592, %586 ]
  %592 = add nuw nsw i64 %591, 1
  %593 = mul nsw i64 %591, %3
  %594 = add i64 %850, %593
  %595 = inttoptr i64 %594 to ptr
  %596 = load i32, ptr %595, align 4
  %597 = zext i32 %596 to i64
  %598 = load i32, ptr %851, align 4
  %599 = icmp eq i32 %596, %598
  br i1 %599, label %586, label %411
600:
  %601 = and i64 %597, 3
  %602 = icmp eq i64 %601, 0
  br i1 %602, label %632, label %603
603:
  %604 = and i32 %596, 1
  %605 = icmp ne i32 %604, 0
  %606 = and i64 %597, 254
  %607 = icmp samesign ult i64 %606, 6
  %608 = select i1 %605, i1 true, i1 %607
  br i1 %608, label %680, label %609
609:
  %610 = shl nuw nsw i64 %430, 1
  %611 = add nsw i64 %610, %418
  %612 = add i64 %611, 4
  %613 = inttoptr i64 %612 to ptr
  %614 = load i32, ptr %613, align 4
  %615 = zext i32 %614 to i64
  %616 = shl nuw nsw i64 %615, 1
  %617 = add nsw i64 %616, %418
  %618 = add nsw i64 %617, 8
  %619 = inttoptr i64 %617 to ptr
  %620 = load i32, ptr %619, align 4
  %621 = lshr i32 %620, 1
  %622 = zext nneg i32 %621 to i64
  %623 = insertelement <8 x i32> poison, i32 %596, i64 0
  %624 = shufflevector <8 x i32> %623, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %656
625:
  %626 = add nsw i64 %611, 8
  %627 = shl i64 %673, 2
  %628 = add i64 %626, %627
  %629 = inttoptr i64 %628 to ptr
  %630 = load i32, ptr %629, align 4
  %631 = zext i32 %630 to i64
  br label %675
632:
  %633 = xor i64 %597, -7046029254386353131
  %634 = xor i64 %430, -2960836687051489901
  %635 = zext i64 %633 to i128
  %636 = zext i64 %634 to i128
  %637 = mul nuw i128 %636, %635
  %638 = lshr i128 %637, 64
  %639 = xor i128 %638, %637
  %640 = trunc i128 %639 to i64
  %641 = add i64 %418, 464
  %642 = inttoptr i64 %641 to ptr
  %643 = load i64, ptr %642, align 8
  %644 = add nsw i64 %643, -16
  %645 = and i64 %644, %640
  %646 = add nsw i64 %409, %645
  %647 = inttoptr i64 %646 to ptr
  %648 = load i64, ptr %647, align 8
  %649 = shl nuw i64 %430, 32
  %650 = or disjoint i64 %649, %597
  %651 = icmp eq i64 %648, %650
  br i1 %651, label %652, label %678
652:
  %653 = add i64 %646, 8
  %654 = inttoptr i64 %653 to ptr
  %655 = load i64, ptr %654, align 8
  br label %675
656:
  %657 = phi i64 [ 0, %609 ], [ %670, %669 ]
  %658 = shl nsw i64 %657, 2
  %659 = add nsw i64 %618, %658
  %660 = inttoptr i64 %659 to ptr
  %661 = load <8 x i32>, ptr %660, align 4
  %662 = icmp eq <8 x i32> %661, %624
  %663 = bitcast <8 x i1> %662 to i8
  %664 = icmp eq i8 %663, 0
  br i1 %664, label %669, label %665
665:
  %666 = tail call i8 @llvm.cttz.i8(i8 %663, i1 true)
  %667 = zext nneg i8 %666 to i64
  %668 = or disjoint i64 %657, %667
  br label %672
669:
  %670 = add nuw nsw i64 %657, 8
  %671 = icmp samesign ult i64 %670, %622
  br i1 %671, label %656, label %672
672:
  %673 = phi i64 [ %668, %665 ], [ %670, %669 ]
  %674 = icmp slt i64 %673, %622
  br i1 %674, label %625, label %675
675:
  %676 = phi i64 [ %655, %652 ], [ %597, %672 ], [ %631, %625 ]
  %677 = icmp eq i64 %676, 0
  br i1 %677, label %678, label %680
678:
  store i64 0, ptr %9, align 8
  call fastcc void @rename_object_3(ptr %9, i64 %1, i64 %597, i64 %430)
  %679 = load i64, ptr %9, align 8
  br label %680
680:
  %681 = phi i64 [ %676, %675 ], [ %679, %678 ], [ %597, %603 ]
  %682 = trunc i64 %681 to i32
  br label %683
683:
  %684 = phi i32 [ %682, %680 ], [ %596, %426 ]
  %685 = add i64 %413, %848
  %686 = inttoptr i64 %685 to ptr
  store i32 %684, ptr %686, align 4
  br label %586
687:
  %688 = add i64 %461, 8
  %689 = inttoptr i64 %688 to ptr
  %690 = load i64, ptr %689, align 8
  br label %706
691:
  store i64 0, ptr %7, align 8
  call fastcc void @find_least_restricted_1(ptr %7, i64 %1, i64 %446, i64 %417, i64 %5)
  %692 = load i64, ptr %7, align 8
  %693 = load i64, ptr %407, align 8
  %694 = icmp eq i64 %693, 0
  br i1 %694, label %695, label %706
695:
  %696 = load i64, ptr %16, align 8
  %697 = add i64 %696, 472
  %698 = inttoptr i64 %697 to ptr
  %699 = load i64, ptr %698, align 8
  %700 = add nsw i64 %699, -16
  %701 = and i64 %700, %455
  %702 = add nsw i64 %701, %405
  %703 = inttoptr i64 %702 to ptr
  store i64 %465, ptr %703, align 8
  %704 = add i64 %702, 8
  %705 = inttoptr i64 %704 to ptr
  store i64 %692, ptr %705, align 8
  br label %706
706:
  %707 = phi i64 [ %690, %687 ], [ %692, %695 ], [ %692, %691 ]
  %708 = lshr i64 %707, 32
  %709 = trunc nuw i64 %708 to i32
  store i32 %709, ptr %415, align 4
  br label %586
710:
  %711 = phi i64 [ %537, %534 ], [ %539, %542 ], [ %539, %538 ]
  %712 = trunc i64 %711 to i32
  %713 = add i64 %413, %848
  %714 = inttoptr i64 %713 to ptr
  store i32 %712, ptr %714, align 4
  %715 = lshr i64 %711, 32
  %716 = trunc nuw i64 %715 to i32
  store i32 %716, ptr %415, align 4
  br label %586
717:
  store i64 %24, ptr %0, align 8
  ret void
718:
  %719 = icmp eq i64 %48, %814
  br i1 %719, label %392, label %46
720:
  %721 = phi i64 [ 0, %26 ], [ %722, %767 ]
  %722 = add nuw nsw i64 %721, 1
  %723 = load i64, ptr %28, align 8
  %724 = trunc i64 %723 to i32
  %725 = mul i64 %30, %721
  %726 = add i64 %725, %23
  %727 = inttoptr i64 %726 to ptr
  store i32 %724, ptr %727, align 4
  %728 = mul nsw i64 %721, %3
  %729 = add nsw i64 %728, %2
  %730 = add nsw i64 %725, %24
  %731 = load i64, ptr %32, align 8
  %732 = icmp slt i64 %731, 4
  br i1 %732, label %744, label %733
733:
  %734 = phi i64 [ %742, %733 ], [ 4, %720 ]
  %735 = phi i64 [ %734, %733 ], [ 0, %720 ]
  %736 = shl nsw i64 %735, 3
  %737 = add nsw i64 %736, %729
  %738 = add nsw i64 %736, %730
  %739 = inttoptr i64 %737 to ptr
  %740 = load <4 x i64>, ptr %739, align 8
  %741 = inttoptr i64 %738 to ptr
  store <4 x i64> %740, ptr %741, align 8
  %742 = add nuw nsw i64 %734, 4
  %743 = icmp sgt i64 %742, %731
  br i1 %743, label %744, label %733
744:
  %745 = phi i64 [ 0, %720 ], [ %734, %733 ]
  %746 = and i64 %731, 2
  %747 = icmp eq i64 %746, 0
  br i1 %747, label %756, label %748
748:
  %749 = shl nsw i64 %745, 3
  %750 = add nsw i64 %749, %729
  %751 = add nsw i64 %749, %730
  %752 = inttoptr i64 %750 to ptr
  %753 = load <2 x i64>, ptr %752, align 8
  %754 = inttoptr i64 %751 to ptr
  store <2 x i64> %753, ptr %754, align 8
  %755 = or disjoint i64 %745, 2
  br label %756
756:
  %757 = phi i64 [ %755, %748 ], [ %745, %744 ]
  %758 = and i64 %731, 1
  %759 = icmp eq i64 %758, 0
  br i1 %759, label %767, label %760
760:
  %761 = shl i64 %757, 3
  %762 = add i64 %761, %729
  %763 = inttoptr i64 %762 to ptr
  %764 = load i64, ptr %763, align 8
  %765 = add i64 %761, %730
  %766 = inttoptr i64 %765 to ptr
  store i64 %764, ptr %766, align 8
  br label %767
767:
  %768 = icmp eq i64 %4, %722
  br i1 %768, label %33, label %720
769:
  %770 = phi i64 [ %40, %44 ], [ %772, %795 ]
  %771 = phi i64 [ 0, %44 ], [ %773, %795 ]
  %772 = add nsw i64 %770, -1
  %773 = add nuw i64 %771, 8
  br i1 %25, label %795, label %774
774:
  %775 = shl i64 %771, 2
  %776 = and i64 %775, 4064
  %777 = add nsw i64 %45, %776
  %778 = inttoptr i64 %777 to ptr
  %779 = load <8 x i32>, ptr %778, align 4
  br label %780
780:
  %781 = phi i32 [ 0, %774 ], [ %793, %780 ]
  %782 = phi i64 [ 0, %774 ], [ %783, %780 ]
  %783 = add nuw nsw i64 %782, 1
  %784 = mul nuw nsw i64 %782, %34
  %785 = add nsw i64 %784, %771
  %786 = shl nsw i64 %785, 2
  %787 = add nsw i64 %786, %24
  %788 = inttoptr i64 %787 to ptr
  %789 = load <8 x i32>, ptr %788, align 4
  %790 = icmp ne <8 x i32> %789, %779
  %791 = bitcast <8 x i1> %790 to i8
  %792 = zext i8 %791 to i32
  %793 = or i32 %781, %792
  %794 = icmp eq i64 %4, %783
  br i1 %794, label %795, label %780
795:
  %796 = phi i32 [ 0, %769 ], [ %793, %780 ]
  %797 = ashr exact i64 %771, 1
  %798 = add i64 %797, %38
  %799 = inttoptr i64 %798 to ptr
  store i32 %796, ptr %799, align 4
  %800 = icmp samesign ugt i64 %770, 1
  br i1 %800, label %769, label %801
801:
  %802 = sdiv i64 %20, 8
  %803 = and i64 %20, -9223372036854775801
  %804 = icmp ult i64 %803, -9223372036854775807
  %805 = zext i1 %804 to i64
  %806 = add nsw i64 %802, %805
  %807 = shl nsw i64 %806, 2
  %808 = add nsw i64 %807, %38
  store i64 %808, ptr %22, align 8
  %809 = add i64 %17, 384
  %810 = inttoptr i64 %809 to ptr
  %811 = load i64, ptr %810, align 8
  %812 = add i64 %17, 392
  %813 = inttoptr i64 %812 to ptr
  %814 = load i64, ptr %813, align 8
  %815 = icmp slt i64 %814, 1
  br i1 %815, label %394, label %816
816:
  %817 = add nsw i64 %1, 36413952
  %818 = icmp ne i64 %5, 0
  %819 = add nsw i64 %1, 44806656
  %820 = add i64 %1, 40
  %821 = inttoptr i64 %820 to ptr
  %822 = icmp eq i64 %5, 0
  %823 = add nsw i64 %1, 36418048
  %824 = add nsw i64 %4, -1
  br label %46
825:
  br i1 %224, label %387, label %718
826:
  %827 = phi i64 [ %398, %402 ], [ %829, %855 ]
  %828 = phi i64 [ %808, %402 ], [ %830, %855 ]
  %829 = add nsw i64 %827, -1
  %830 = add i64 %828, 4
  %831 = inttoptr i64 %828 to ptr
  %832 = load i32, ptr %831, align 4
  %833 = zext i32 %832 to i64
  %834 = shl nuw nsw i64 %833, 3
  %835 = add i64 %834, %811
  %836 = inttoptr i64 %835 to ptr
  %837 = load i64, ptr %836, align 8
  %838 = load i64, ptr %16, align 8
  %839 = add i64 %838, 320
  %840 = inttoptr i64 %839 to ptr
  %841 = load i64, ptr %840, align 8
  %842 = shl i64 %841, 2
  %843 = add i64 %842, 8
  %844 = shl i64 %837, 2
  %845 = and i64 %844, 4092
  %846 = add nsw i64 %403, %845
  %847 = shl i64 %837, 2
  %848 = and i64 %847, 17179869180
  br i1 %25, label %553, label %849
849:
  %850 = add i64 %848, %2
  %851 = inttoptr i64 %846 to ptr
  %852 = and i64 %837, 8589934592
  %853 = icmp eq i64 %852, 0
  %854 = icmp ult i64 %837, 4294967296
  br label %589
855:
  %856 = icmp sgt i64 %827, 1
  br i1 %856, label %826, label %717
}
define internal fastcc void @find_least_restricted_1(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = alloca i64, align 8
  %7 = alloca i64, align 8
  %8 = alloca i64, align 8
  %9 = alloca i64, align 8
  %10 = alloca i64, align 8
  %11 = alloca i64, align 8
  %12 = alloca i64, align 8
  store i64 0, ptr %12, align 8
  %13 = alloca i64, align 8
  %14 = alloca i64, align 8
  store i64 0, ptr %14, align 8
  %15 = alloca i64, align 8
  %16 = add i64 %1, 32
  %17 = inttoptr i64 %16 to ptr
  %18 = shl nuw nsw i64 %3, 1
  %19 = load i64, ptr %17, align 8
  %20 = add nsw i64 %19, %18
  %21 = inttoptr i64 %20 to ptr
  %22 = load i32, ptr %21, align 4
  %23 = icmp ult i32 %22, 14
  br i1 %23, label %39, label %24
24:
  %25 = add i64 %19, 376
  %26 = inttoptr i64 %25 to ptr
  %27 = load i64, ptr %26, align 8
  %28 = shl nsw i64 %27, 1
  %29 = add i64 %19, 4
  %30 = add i64 %29, %28
  %31 = inttoptr i64 %30 to ptr
  %32 = load i32, ptr %31, align 4
  %33 = zext i32 %32 to i64
  %34 = shl nuw nsw i64 %33, 1
  %35 = add nsw i64 %34, %19
  %36 = inttoptr i64 %35 to ptr
  %37 = load i32, ptr %36, align 4
  %38 = icmp ult i32 %37, 66
  br i1 %38, label %41, label %39
39:
  call fastcc void @find_least_variable_9(ptr %12, i64 %1, i64 %2, i64 %3, i64 %4)
  %40 = load i64, ptr %12, align 8
  br label %384
41:
  store i64 0, ptr %13, align 8
  call fastcc void @find_names_2(ptr %13, i64 %1, i64 %2)
  %42 = load i64, ptr %13, align 8
  %43 = icmp eq i64 %42, 0
  br i1 %43, label %386, label %44
44:
  %45 = or i64 %3, 2
  %46 = xor i64 %42, -7046029254386353131
  %47 = xor i64 %45, -2960836687051489901
  %48 = zext i64 %46 to i128
  %49 = zext i64 %47 to i128
  %50 = mul nuw i128 %48, %49
  %51 = lshr i128 %50, 64
  %52 = xor i128 %51, %50
  %53 = trunc i128 %52 to i64
  %54 = load i64, ptr %17, align 8
  %55 = add i64 %54, 472
  %56 = inttoptr i64 %55 to ptr
  %57 = load i64, ptr %56, align 8
  %58 = add nsw i64 %1, 44806656
  %59 = add nsw i64 %57, -16
  %60 = and i64 %59, %53
  %61 = add nsw i64 %60, %58
  %62 = inttoptr i64 %61 to ptr
  %63 = load i64, ptr %62, align 8
  %64 = shl nuw i64 %45, 32
  %65 = or i64 %42, %64
  %66 = icmp eq i64 %63, %65
  br i1 %66, label %67, label %79
67:
  %68 = add i64 %61, 8
  %69 = inttoptr i64 %68 to ptr
  %70 = load i64, ptr %69, align 8
  %71 = add i64 %1, 40
  %72 = inttoptr i64 %71 to ptr
  br label %190
73:
  store i64 0, ptr %11, align 8
  call fastcc void @intern_set_4(ptr %11, i64 %1, i64 %122)
  %74 = add i64 %1, 40
  %75 = inttoptr i64 %74 to ptr
  %76 = load i64, ptr %75, align 8
  %77 = icmp eq i64 %76, 0
  br i1 %77, label %178, label %78
78:
  br label %206
79:
  %80 = add i64 %54, 376
  %81 = inttoptr i64 %80 to ptr
  %82 = load i64, ptr %81, align 8
  %83 = shl nsw i64 %82, 1
  %84 = add i64 %54, 4
  %85 = add i64 %84, %83
  %86 = inttoptr i64 %85 to ptr
  %87 = load i32, ptr %86, align 4
  %88 = zext i32 %87 to i64
  %89 = add i64 %1, 48
  %90 = inttoptr i64 %89 to ptr
  %91 = load i64, ptr %90, align 8
  %92 = shl nuw nsw i64 %88, 1
  %93 = add nsw i64 %92, %54
  %94 = inttoptr i64 %93 to ptr
  %95 = load i32, ptr %94, align 4
  %96 = lshr i32 %95, 1
  %97 = icmp eq i32 %96, 0
  br i1 %97, label %120, label %98
98:
  %99 = zext nneg i32 %96 to i64
  %100 = add nuw nsw i64 %92, 8
  br label %104
101:
  %102 = phi i64 [ %105, %104 ], [ %119, %111 ]
  %103 = icmp eq i64 %107, %99
  br i1 %103, label %120, label %104
104:
  %105 = phi i64 [ %91, %98 ], [ %102, %101 ]
  %106 = phi i64 [ 0, %98 ], [ %107, %101 ]
  %107 = add nuw nsw i64 %106, 1
  %108 = shl nuw i64 1, %106
  %109 = and i64 %108, %42
  %110 = icmp eq i64 %109, 0
  br i1 %110, label %101, label %111
111:
  %112 = load i64, ptr %17, align 8
  %113 = shl i64 %106, 2
  %114 = add nuw nsw i64 %100, %113
  %115 = add i64 %114, %112
  %116 = inttoptr i64 %115 to ptr
  %117 = load i32, ptr %116, align 4
  %118 = inttoptr i64 %105 to ptr
  store i32 %117, ptr %118, align 4
  %119 = add nsw i64 %105, 4
  store i64 %119, ptr %90, align 8
  br label %101
120:
  store i64 0, ptr %10, align 8
  call fastcc void @intern_6(ptr %10, i64 %1, i64 %91, i64 0)
  %121 = load i64, ptr %10, align 8
  %122 = load i64, ptr %90, align 8
  %123 = load i64, ptr %17, align 8
  %124 = add nsw i64 %123, %18
  %125 = inttoptr i64 %124 to ptr
  %126 = load i32, ptr %125, align 4
  %127 = lshr i32 %126, 1
  %128 = icmp eq i32 %127, 0
  br i1 %128, label %73, label %129
129:
  %130 = zext nneg i32 %127 to i64
  %131 = add nuw nsw i64 %18, 8
  br label %132
132:
  %133 = phi i64 [ %122, %129 ], [ %176, %171 ]
  %134 = phi i64 [ 0, %129 ], [ %135, %171 ]
  %135 = add nuw nsw i64 %134, 1
  %136 = shl i64 %134, 2
  %137 = load i64, ptr %17, align 8
  %138 = add nuw nsw i64 %131, %136
  %139 = add i64 %138, %137
  %140 = inttoptr i64 %139 to ptr
  %141 = load i32, ptr %140, align 4
  %142 = zext i32 %141 to i64
  %143 = shl nuw nsw i64 %142, 1
  %144 = add nsw i64 %143, %137
  %145 = inttoptr i64 %144 to ptr
  %146 = load i32, ptr %145, align 4
  %147 = lshr i32 %146, 1
  %148 = icmp eq i32 %147, 0
  br i1 %148, label %171, label %149
149:
  %150 = zext nneg i32 %147 to i64
  %151 = add nuw nsw i64 %143, 8
  br label %155
152:
  %153 = phi i64 [ %156, %155 ], [ %170, %162 ]
  %154 = icmp eq i64 %158, %150
  br i1 %154, label %171, label %155
155:
  %156 = phi i64 [ %133, %149 ], [ %153, %152 ]
  %157 = phi i64 [ 0, %149 ], [ %158, %152 ]
  %158 = add nuw nsw i64 %157, 1
  %159 = shl nuw i64 1, %157
  %160 = and i64 %159, %42
  %161 = icmp eq i64 %160, 0
  br i1 %161, label %152, label %162
162:
  %163 = load i64, ptr %17, align 8
  %164 = shl i64 %157, 2
  %165 = add nuw nsw i64 %151, %164
  %166 = add i64 %165, %163
  %167 = inttoptr i64 %166 to ptr
  %168 = load i32, ptr %167, align 4
  %169 = inttoptr i64 %156 to ptr
  store i32 %168, ptr %169, align 4
  %170 = add nsw i64 %156, 4
  store i64 %170, ptr %90, align 8
  br label %152
171:
  store i64 0, ptr %9, align 8
  call fastcc void @intern_6(ptr %9, i64 %1, i64 %133, i64 %121)
  %172 = load i64, ptr %9, align 8
  %173 = load i64, ptr %90, align 8
  %174 = trunc i64 %172 to i32
  %175 = inttoptr i64 %173 to ptr
  store i32 %174, ptr %175, align 4
  %176 = add nsw i64 %173, 4
  store i64 %176, ptr %90, align 8
  %177 = icmp eq i64 %135, %130
  br i1 %177, label %73, label %132
178:
  %179 = load i64, ptr %11, align 8
  %180 = load i64, ptr %17, align 8
  %181 = add i64 %180, 472
  %182 = inttoptr i64 %181 to ptr
  %183 = load i64, ptr %182, align 8
  %184 = add nsw i64 %183, -16
  %185 = and i64 %184, %53
  %186 = add nsw i64 %185, %58
  %187 = inttoptr i64 %186 to ptr
  store i64 %65, ptr %187, align 8
  %188 = add i64 %186, 8
  %189 = inttoptr i64 %188 to ptr
  store i64 %179, ptr %189, align 8
  br label %190
190:
  %191 = phi ptr [ %75, %178 ], [ %72, %67 ]
  %192 = phi i64 [ %179, %178 ], [ %70, %67 ]
  %193 = load i64, ptr %191, align 8
  %194 = icmp eq i64 %193, 0
  br i1 %194, label %195, label %206
195:
  %196 = load i64, ptr %17, align 8
  %197 = shl nsw i64 %192, 1
  %198 = add nsw i64 %196, %197
  %199 = inttoptr i64 %198 to ptr
  %200 = load i32, ptr %199, align 4
  %201 = add nsw i64 %196, %18
  %202 = inttoptr i64 %201 to ptr
  %203 = load i32, ptr %202, align 4
  %204 = xor i32 %203, %200
  %205 = icmp ult i32 %204, 2
  br i1 %205, label %206, label %208
206:
  store i64 0, ptr %14, align 8
  call fastcc void @find_least_variable_9(ptr %14, i64 %1, i64 %2, i64 %3, i64 %4)
  %207 = load i64, ptr %14, align 8
  br label %384
208:
  store i64 0, ptr %15, align 8
  call fastcc void @find_least_variable_9(ptr %15, i64 %1, i64 %2, i64 %192, i64 %4)
  %209 = load i64, ptr %15, align 8
  %210 = and i64 %209, 4294967295
  %211 = lshr i64 %209, 32
  %212 = or i64 %3, 3
  %213 = xor i64 %211, -7046029254386353131
  %214 = xor i64 %212, -2960836687051489901
  %215 = zext i64 %213 to i128
  %216 = zext i64 %214 to i128
  %217 = mul nuw i128 %215, %216
  %218 = lshr i128 %217, 64
  %219 = xor i128 %218, %217
  %220 = trunc i128 %219 to i64
  %221 = load i64, ptr %17, align 8
  %222 = add i64 %221, 472
  %223 = inttoptr i64 %222 to ptr
  %224 = load i64, ptr %223, align 8
  %225 = add nsw i64 %224, -16
  %226 = and i64 %225, %220
  %227 = add nsw i64 %226, %58
  %228 = inttoptr i64 %227 to ptr
  %229 = load i64, ptr %228, align 8
  %230 = shl nuw i64 %212, 32
  %231 = or disjoint i64 %211, %230
  %232 = icmp eq i64 %229, %231
  br i1 %232, label %233, label %247
233:
  %234 = add i64 %227, 8
  %235 = inttoptr i64 %234 to ptr
  %236 = load i64, ptr %235, align 8
  br label %380
237:
  %238 = load i64, ptr %258, align 8
  %239 = inttoptr i64 %238 to ptr
  store i32 %315, ptr %239, align 4
  %240 = add nsw i64 %238, 4
  store i64 %240, ptr %258, align 8
  br label %245
241:
  store i64 0, ptr %8, align 8
  call fastcc void @intern_6(ptr %8, i64 %1, i64 %290, i64 0)
  %242 = load i64, ptr %8, align 8
  %243 = load i64, ptr %191, align 8
  %244 = icmp eq i64 %243, 0
  br i1 %244, label %369, label %380
245:
  %246 = icmp eq i64 %309, %304
  br i1 %246, label %241, label %307
247:
  %248 = add i64 %221, 376
  %249 = inttoptr i64 %248 to ptr
  %250 = load i64, ptr %249, align 8
  %251 = shl nsw i64 %250, 1
  %252 = add i64 %221, 4
  %253 = add i64 %252, %251
  %254 = inttoptr i64 %253 to ptr
  %255 = load i32, ptr %254, align 4
  %256 = zext i32 %255 to i64
  %257 = add i64 %1, 48
  %258 = inttoptr i64 %257 to ptr
  %259 = load i64, ptr %258, align 8
  %260 = shl nuw nsw i64 %256, 1
  %261 = add nsw i64 %260, %221
  %262 = inttoptr i64 %261 to ptr
  %263 = load i32, ptr %262, align 4
  %264 = lshr i32 %263, 1
  %265 = icmp eq i32 %264, 0
  br i1 %265, label %288, label %266
266:
  %267 = zext nneg i32 %264 to i64
  %268 = add nuw nsw i64 %260, 8
  br label %272
269:
  %270 = phi i64 [ %273, %272 ], [ %287, %279 ]
  %271 = icmp eq i64 %275, %267
  br i1 %271, label %288, label %272
272:
  %273 = phi i64 [ %259, %266 ], [ %270, %269 ]
  %274 = phi i64 [ 0, %266 ], [ %275, %269 ]
  %275 = add nuw nsw i64 %274, 1
  %276 = shl nuw i64 1, %274
  %277 = and i64 %276, %42
  %278 = icmp eq i64 %277, 0
  br i1 %278, label %269, label %279
279:
  %280 = load i64, ptr %17, align 8
  %281 = shl i64 %274, 2
  %282 = add nuw nsw i64 %268, %281
  %283 = add i64 %282, %280
  %284 = inttoptr i64 %283 to ptr
  %285 = load i32, ptr %284, align 4
  %286 = inttoptr i64 %273 to ptr
  store i32 %285, ptr %286, align 4
  %287 = add nsw i64 %273, 4
  store i64 %287, ptr %258, align 8
  br label %269
288:
  store i64 0, ptr %7, align 8
  call fastcc void @intern_6(ptr %7, i64 %1, i64 %259, i64 0)
  %289 = load i64, ptr %7, align 8
  %290 = load i64, ptr %258, align 8
  %291 = load i64, ptr %17, align 8
  %292 = shl nuw nsw i64 %211, 1
  %293 = add nsw i64 %291, %292
  %294 = inttoptr i64 %293 to ptr
  %295 = load i32, ptr %294, align 4
  %296 = lshr i32 %295, 1
  %297 = zext nneg i32 %296 to i64
  %298 = add nsw i64 %291, %18
  %299 = inttoptr i64 %298 to ptr
  %300 = load i32, ptr %299, align 4
  %301 = lshr i32 %300, 1
  %302 = icmp eq i32 %301, 0
  br i1 %302, label %241, label %303
303:
  %304 = zext nneg i32 %301 to i64
  %305 = add nuw nsw i64 %18, 8
  %306 = add nuw nsw i64 %292, 8
  br label %307
307:
  %308 = phi i64 [ 0, %303 ], [ %309, %245 ]
  %309 = add nuw nsw i64 %308, 1
  %310 = shl i64 %308, 2
  %311 = load i64, ptr %17, align 8
  %312 = add nuw nsw i64 %305, %310
  %313 = add i64 %312, %311
  %314 = inttoptr i64 %313 to ptr
  %315 = load i32, ptr %314, align 4
  %316 = zext i32 %315 to i64
  %317 = load i64, ptr %258, align 8
  %318 = shl nuw nsw i64 %316, 1
  %319 = add nsw i64 %318, %311
  %320 = inttoptr i64 %319 to ptr
  %321 = load i32, ptr %320, align 4
  %322 = lshr i32 %321, 1
  %323 = icmp eq i32 %322, 0
  br i1 %323, label %346, label %324
324:
  %325 = zext nneg i32 %322 to i64
  %326 = add nuw nsw i64 %318, 8
  br label %330
327:
  %328 = phi i64 [ %331, %330 ], [ %345, %337 ]
  %329 = icmp eq i64 %333, %325
  br i1 %329, label %346, label %330
330:
  %331 = phi i64 [ %317, %324 ], [ %328, %327 ]
  %332 = phi i64 [ 0, %324 ], [ %333, %327 ]
  %333 = add nuw nsw i64 %332, 1
  %334 = shl nuw i64 1, %332
  %335 = and i64 %334, %42
  %336 = icmp eq i64 %335, 0
  br i1 %336, label %327, label %337
337:
  %338 = load i64, ptr %17, align 8
  %339 = shl i64 %332, 2
  %340 = add nuw nsw i64 %326, %339
  %341 = add i64 %340, %338
  %342 = inttoptr i64 %341 to ptr
  %343 = load i32, ptr %342, align 4
  %344 = inttoptr i64 %331 to ptr
  store i32 %343, ptr %344, align 4
  %345 = add nsw i64 %331, 4
  store i64 %345, ptr %258, align 8
  br label %327
346:
  store i64 0, ptr %6, align 8
  call fastcc void @intern_6(ptr %6, i64 %1, i64 %317, i64 %289)
  %347 = load i64, ptr %6, align 8
  %348 = add i64 %306, %311
  %349 = trunc i64 %347 to i32
  %350 = insertelement <8 x i32> poison, i32 %349, i64 0
  %351 = shufflevector <8 x i32> %350, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %352
352:
  %353 = phi i64 [ 0, %346 ], [ %367, %366 ]
  %354 = shl nsw i64 %353, 2
  %355 = add nsw i64 %348, %354
  %356 = inttoptr i64 %355 to ptr
  %357 = load <8 x i32>, ptr %356, align 4
  %358 = icmp eq <8 x i32> %357, %351
  %359 = bitcast <8 x i1> %358 to i8
  %360 = icmp eq i8 %359, 0
  br i1 %360, label %366, label %361
361:
  %362 = tail call i8 @llvm.cttz.i8(i8 %359, i1 true)
  %363 = zext nneg i8 %362 to i64
  %364 = or disjoint i64 %353, %363
  %365 = icmp samesign ult i64 %364, %297
  br i1 %365, label %237, label %245
366:
  %367 = add nuw nsw i64 %353, 8
  %368 = icmp samesign ult i64 %367, %297
  br i1 %368, label %352, label %245
369:
  %370 = load i64, ptr %17, align 8
  %371 = add i64 %370, 472
  %372 = inttoptr i64 %371 to ptr
  %373 = load i64, ptr %372, align 8
  %374 = add nsw i64 %373, -16
  %375 = and i64 %374, %220
  %376 = add nsw i64 %375, %58
  %377 = inttoptr i64 %376 to ptr
  store i64 %231, ptr %377, align 8
  %378 = add i64 %376, 8
  %379 = inttoptr i64 %378 to ptr
  store i64 %242, ptr %379, align 8
  br label %380
380:
  %381 = phi i64 [ %236, %233 ], [ %242, %241 ], [ %242, %369 ]
  %382 = shl i64 %381, 32
  %383 = or disjoint i64 %382, %210
  br label %384
384:
  %385 = phi i64 [ %383, %380 ], [ %207, %206 ], [ %388, %386 ], [ %40, %39 ]
  store i64 %385, ptr %0, align 8
  ret void
386:
  %387 = shl nuw i64 %3, 32
  %388 = or i64 %387, %2
  br label %384
}
define internal fastcc void @find_names_2(ptr noalias nonnull writeonly %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  %5 = alloca i64, align 8
  %6 = and i64 %2, 3
  %7 = icmp eq i64 %6, 0
  br i1 %7, label %33, label %8
8:
  %9 = add i64 %1, 32
  %10 = inttoptr i64 %9 to ptr
  %11 = load i64, ptr %10, align 8
  %12 = add i64 %11, 376
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = shl nsw i64 %14, 1
  %16 = add i64 %11, 4
  %17 = add i64 %16, %15
  %18 = inttoptr i64 %17 to ptr
  %19 = load i32, ptr %18, align 4
  %20 = zext i32 %19 to i64
  %21 = shl nuw nsw i64 %20, 1
  %22 = add nsw i64 %21, %11
  %23 = add nsw i64 %22, 8
  %24 = inttoptr i64 %22 to ptr
  %25 = load i32, ptr %24, align 4
  %26 = lshr i32 %25, 1
  %27 = zext nneg i32 %26 to i64
  %28 = trunc i64 %2 to i32
  %29 = insertelement <8 x i32> poison, i32 %28, i64 0
  %30 = shufflevector <8 x i32> %29, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %76
31:
  %32 = phi i64 [ %73, %72 ], [ %56, %53 ], [ %96, %92 ]
  store i64 %32, ptr %0, align 8
  ret void
33:
  %34 = xor i64 %2, -7046029254386353131
  %35 = zext i64 %34 to i128
  %36 = mul nuw i128 %35, 15485907386658061715
  %37 = lshr i128 %36, 64
  %38 = xor i128 %37, %36
  %39 = trunc i128 %38 to i64
  %40 = add i64 %1, 32
  %41 = inttoptr i64 %40 to ptr
  %42 = load i64, ptr %41, align 8
  %43 = add i64 %42, 464
  %44 = inttoptr i64 %43 to ptr
  %45 = load i64, ptr %44, align 8
  %46 = add nsw i64 %1, 36418048
  %47 = add nsw i64 %45, -16
  %48 = and i64 %47, %39
  %49 = add nsw i64 %46, %48
  %50 = inttoptr i64 %49 to ptr
  %51 = load i64, ptr %50, align 8
  %52 = icmp eq i64 %51, %2
  br i1 %52, label %53, label %57
53:
  %54 = add i64 %49, 8
  %55 = inttoptr i64 %54 to ptr
  %56 = load i64, ptr %55, align 8
  br label %31
57:
  %58 = and i64 %2, 4
  %59 = icmp eq i64 %58, 0
  %60 = shl nsw i64 %2, 1
  br i1 %59, label %61, label %97
61:
  %62 = phi i64 [ %104, %97 ], [ %42, %57 ]
  %63 = phi i64 [ %103, %97 ], [ 0, %57 ]
  %64 = add nsw i64 %62, %60
  %65 = inttoptr i64 %64 to ptr
  %66 = load i32, ptr %65, align 4
  %67 = lshr i32 %66, 1
  %68 = icmp eq i32 %67, 0
  br i1 %68, label %72, label %69
69:
  %70 = zext nneg i32 %67 to i64
  %71 = add i64 %60, 8
  br label %105
72:
  %73 = phi i64 [ %63, %61 ], [ %117, %105 ]
  store i64 %2, ptr %50, align 8
  %74 = add i64 %49, 8
  %75 = inttoptr i64 %74 to ptr
  store i64 %73, ptr %75, align 8
  br label %31
76:
  %77 = phi i64 [ 0, %8 ], [ %90, %89 ]
  %78 = shl nsw i64 %77, 2
  %79 = add nsw i64 %23, %78
  %80 = inttoptr i64 %79 to ptr
  %81 = load <8 x i32>, ptr %80, align 4
  %82 = icmp eq <8 x i32> %81, %30
  %83 = bitcast <8 x i1> %82 to i8
  %84 = icmp eq i8 %83, 0
  br i1 %84, label %89, label %85
85:
  %86 = tail call i8 @llvm.cttz.i8(i8 %83, i1 true)
  %87 = zext nneg i8 %86 to i64
  %88 = or disjoint i64 %77, %87
  br label %92
89:
  %90 = add nuw nsw i64 %77, 8
  %91 = icmp samesign ult i64 %90, %27
  br i1 %91, label %76, label %92
92:
  %93 = phi i64 [ %88, %85 ], [ %90, %89 ]
  %94 = icmp slt i64 %93, %27
  %95 = shl nuw i64 1, %93
  %96 = select i1 %94, i64 %95, i64 0
  br label %31
97:
  %98 = or disjoint i64 %60, 4
  %99 = add i64 %98, %42
  %100 = inttoptr i64 %99 to ptr
  %101 = load i32, ptr %100, align 4
  %102 = zext i32 %101 to i64
  store i64 0, ptr %4, align 8
  call fastcc void @find_names_2(ptr %4, i64 %1, i64 %102)
  %103 = load i64, ptr %4, align 8
  %104 = load i64, ptr %41, align 8
  br label %61
105:
  %106 = phi i64 [ %63, %69 ], [ %117, %105 ]
  %107 = phi i64 [ 0, %69 ], [ %108, %105 ]
  %108 = add nuw nsw i64 %107, 1
  %109 = shl i64 %107, 2
  %110 = load i64, ptr %41, align 8
  %111 = add i64 %71, %109
  %112 = add i64 %111, %110
  %113 = inttoptr i64 %112 to ptr
  %114 = load i32, ptr %113, align 4
  %115 = zext i32 %114 to i64
  store i64 0, ptr %5, align 8
  call fastcc void @find_names_2(ptr %5, i64 %1, i64 %115)
  %116 = load i64, ptr %5, align 8
  %117 = or i64 %116, %106
  %118 = icmp eq i64 %108, %70
  br i1 %118, label %72, label %105
}
define internal fastcc void @rename_object_3(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = alloca i64, align 8
  %7 = alloca i64, align 8
  %8 = alloca i64, align 8
  %9 = alloca i64, align 8
  %10 = alloca i64, align 8
  %11 = alloca i64, align 8
  %12 = add i64 %1, 40
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = icmp eq i64 %14, 0
  br i1 %15, label %18, label %16
16:
  %17 = phi i64 [ %275, %478 ], [ 0, %4 ], [ 0, %274 ]
  store i64 %17, ptr %0, align 8
  ret void
18:
  %19 = add i64 %1, 48
  %20 = inttoptr i64 %19 to ptr
  %21 = load i64, ptr %20, align 8
  %22 = add i64 %1, 32
  %23 = inttoptr i64 %22 to ptr
  %24 = load i64, ptr %23, align 8
  %25 = shl nsw i64 %2, 1
  %26 = add nsw i64 %24, %25
  %27 = add nsw i64 %26, 8
  %28 = inttoptr i64 %26 to ptr
  %29 = load i32, ptr %28, align 4
  %30 = lshr i32 %29, 1
  %31 = zext nneg i32 %30 to i64
  %32 = and i64 %2, 7
  %33 = icmp eq i64 %32, 0
  br i1 %33, label %34, label %145
34:
  %35 = icmp eq i32 %30, 0
  br i1 %35, label %122, label %36
36:
  %37 = shl nuw nsw i64 %3, 1
  %38 = xor i64 %3, -2960836687051489901
  %39 = zext i64 %38 to i128
  %40 = add nsw i64 %1, 36418048
  %41 = shl nuw i64 %3, 32
  br label %278
42:
  %43 = and i32 %285, 1
  %44 = icmp ne i32 %43, 0
  %45 = and i64 %286, 254
  %46 = icmp samesign ult i64 %45, 6
  %47 = select i1 %44, i1 true, i1 %46
  br i1 %47, label %115, label %48
48:
  %49 = load i64, ptr %23, align 8
  %50 = add nsw i64 %49, %37
  %51 = add i64 %50, 4
  %52 = inttoptr i64 %51 to ptr
  %53 = load i32, ptr %52, align 4
  %54 = zext i32 %53 to i64
  %55 = shl nuw nsw i64 %54, 1
  %56 = add nsw i64 %55, %49
  %57 = add nsw i64 %56, 8
  %58 = inttoptr i64 %56 to ptr
  %59 = load i32, ptr %58, align 4
  %60 = lshr i32 %59, 1
  %61 = zext nneg i32 %60 to i64
  %62 = insertelement <8 x i32> poison, i32 %285, i64 0
  %63 = shufflevector <8 x i32> %62, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %93
64:
  %65 = add nsw i64 %50, 8
  %66 = shl i64 %110, 2
  %67 = add i64 %65, %66
  %68 = inttoptr i64 %67 to ptr
  %69 = load i32, ptr %68, align 4
  %70 = zext i32 %69 to i64
  br label %289
71:
  %72 = xor i64 %286, -7046029254386353131
  %73 = zext i64 %72 to i128
  %74 = mul nuw i128 %73, %39
  %75 = lshr i128 %74, 64
  %76 = xor i128 %75, %74
  %77 = trunc i128 %76 to i64
  %78 = load i64, ptr %23, align 8
  %79 = add i64 %78, 464
  %80 = inttoptr i64 %79 to ptr
  %81 = load i64, ptr %80, align 8
  %82 = add nsw i64 %81, -16
  %83 = and i64 %82, %77
  %84 = add nsw i64 %40, %83
  %85 = inttoptr i64 %84 to ptr
  %86 = load i64, ptr %85, align 8
  %87 = or disjoint i64 %41, %286
  %88 = icmp eq i64 %86, %87
  br i1 %88, label %89, label %112
89:
  %90 = add i64 %84, 8
  %91 = inttoptr i64 %90 to ptr
  %92 = load i64, ptr %91, align 8
  br label %289
93:
  %94 = phi i64 [ 0, %48 ], [ %107, %106 ]
  %95 = shl nsw i64 %94, 2
  %96 = add nsw i64 %57, %95
  %97 = inttoptr i64 %96 to ptr
  %98 = load <8 x i32>, ptr %97, align 4
  %99 = icmp eq <8 x i32> %98, %63
  %100 = bitcast <8 x i1> %99 to i8
  %101 = icmp eq i8 %100, 0
  br i1 %101, label %106, label %102
102:
  %103 = tail call i8 @llvm.cttz.i8(i8 %100, i1 true)
  %104 = zext nneg i8 %103 to i64
  %105 = or disjoint i64 %94, %104
  br label %109
106:
  %107 = add nuw nsw i64 %94, 8
  %108 = icmp samesign ult i64 %107, %61
  br i1 %108, label %93, label %109
109:
  %110 = phi i64 [ %105, %102 ], [ %107, %106 ]
  %111 = icmp slt i64 %110, %61
  br i1 %111, label %64, label %289
112:
  store i64 0, ptr %5, align 8
  call fastcc void @rename_object_3(ptr %5, i64 %1, i64 %286, i64 %3)
  %113 = load i64, ptr %5, align 8
  %114 = load i64, ptr %20, align 8
  br label %115
115:
  %116 = phi i64 [ %279, %289 ], [ %114, %112 ], [ %279, %42 ]
  %117 = phi i64 [ %290, %289 ], [ %113, %112 ], [ %286, %42 ]
  %118 = trunc i64 %117 to i32
  %119 = inttoptr i64 %116 to ptr
  store i32 %118, ptr %119, align 4
  %120 = add nsw i64 %116, 4
  store i64 %120, ptr %20, align 8
  %121 = icmp eq i64 %281, %31
  br i1 %121, label %122, label %278
122:
  br label %123
123:
  %124 = phi i64 [ %141, %140 ], [ 0, %122 ]
  %125 = shl nsw i64 %124, 2
  %126 = add nsw i64 %125, %21
  %127 = add nsw i64 %125, %27
  %128 = inttoptr i64 %126 to ptr
  %129 = load <8 x i32>, ptr %128, align 4
  %130 = inttoptr i64 %127 to ptr
  %131 = load <8 x i32>, ptr %130, align 4
  %132 = icmp ne <8 x i32> %129, %131
  %133 = bitcast <8 x i1> %132 to i8
  %134 = icmp eq i8 %133, 0
  br i1 %134, label %140, label %135
135:
  %136 = tail call i8 @llvm.cttz.i8(i8 %133, i1 true)
  %137 = zext nneg i8 %136 to i64
  %138 = or disjoint i64 %124, %137
  %139 = icmp samesign ult i64 %138, %31
  br i1 %139, label %143, label %274
140:
  %141 = add nuw nsw i64 %124, 8
  %142 = icmp samesign ult i64 %141, %31
  br i1 %142, label %123, label %274
143:
  store i64 0, ptr %6, align 8
  call fastcc void @intern_set_4(ptr %6, i64 %1, i64 %21)
  %144 = load i64, ptr %6, align 8
  br label %274
145:
  %146 = add i64 %26, 4
  %147 = inttoptr i64 %146 to ptr
  %148 = load i32, ptr %147, align 4
  %149 = zext i32 %148 to i64
  %150 = and i64 %149, 3
  %151 = icmp eq i64 %150, 0
  br i1 %151, label %321, label %292
152:
  store i64 0, ptr %7, align 8
  call fastcc void @rename_object_3(ptr %7, i64 %1, i64 %149, i64 %3)
  %153 = load i64, ptr %7, align 8
  br label %368
154:
  store i64 0, ptr %8, align 8
  call fastcc void @rename_object_3(ptr %8, i64 %1, i64 %392, i64 %3)
  %155 = load i64, ptr %8, align 8
  %156 = load i64, ptr %23, align 8
  br label %466
157:
  store i64 0, ptr %9, align 8
  call fastcc void @find_position_5(ptr %9, i64 %1, i64 %369, i64 %468)
  %158 = load i64, ptr %9, align 8
  %159 = tail call i64 @llvm.smax.i64(i64 %158, i64 0)
  br label %160
160:
  %161 = phi i64 [ %159, %157 ], [ %384, %466 ]
  %162 = add i64 %387, %27
  %163 = inttoptr i64 %162 to ptr
  %164 = load i32, ptr %163, align 4
  %165 = zext i32 %164 to i64
  %166 = and i64 %165, 3
  %167 = icmp eq i64 %166, 0
  br i1 %167, label %197, label %168
168:
  %169 = and i32 %164, 1
  %170 = icmp ne i32 %169, 0
  %171 = and i64 %165, 254
  %172 = icmp samesign ult i64 %171, 6
  %173 = select i1 %170, i1 true, i1 %172
  br i1 %173, label %240, label %174
174:
  %175 = load i64, ptr %23, align 8
  %176 = add nsw i64 %175, %376
  %177 = add i64 %176, 4
  %178 = inttoptr i64 %177 to ptr
  %179 = load i32, ptr %178, align 4
  %180 = zext i32 %179 to i64
  %181 = shl nuw nsw i64 %180, 1
  %182 = add nsw i64 %181, %175
  %183 = add nsw i64 %182, 8
  %184 = inttoptr i64 %182 to ptr
  %185 = load i32, ptr %184, align 4
  %186 = lshr i32 %185, 1
  %187 = zext nneg i32 %186 to i64
  %188 = insertelement <8 x i32> poison, i32 %164, i64 0
  %189 = shufflevector <8 x i32> %188, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %219
190:
  %191 = add nsw i64 %176, 8
  %192 = shl i64 %236, 2
  %193 = add i64 %191, %192
  %194 = inttoptr i64 %193 to ptr
  %195 = load i32, ptr %194, align 4
  %196 = zext i32 %195 to i64
  br label %475
197:
  %198 = xor i64 %165, -7046029254386353131
  %199 = zext i64 %198 to i128
  %200 = mul nuw i128 %199, %378
  %201 = lshr i128 %200, 64
  %202 = xor i128 %201, %200
  %203 = trunc i128 %202 to i64
  %204 = load i64, ptr %23, align 8
  %205 = add i64 %204, 464
  %206 = inttoptr i64 %205 to ptr
  %207 = load i64, ptr %206, align 8
  %208 = add nsw i64 %207, -16
  %209 = and i64 %208, %203
  %210 = add nsw i64 %379, %209
  %211 = inttoptr i64 %210 to ptr
  %212 = load i64, ptr %211, align 8
  %213 = or disjoint i64 %380, %165
  %214 = icmp eq i64 %212, %213
  br i1 %214, label %215, label %238
215:
  %216 = add i64 %210, 8
  %217 = inttoptr i64 %216 to ptr
  %218 = load i64, ptr %217, align 8
  br label %475
219:
  %220 = phi i64 [ 0, %174 ], [ %233, %232 ]
  %221 = shl nsw i64 %220, 2
  %222 = add nsw i64 %183, %221
  %223 = inttoptr i64 %222 to ptr
  %224 = load <8 x i32>, ptr %223, align 4
  %225 = icmp eq <8 x i32> %224, %189
  %226 = bitcast <8 x i1> %225 to i8
  %227 = icmp eq i8 %226, 0
  br i1 %227, label %232, label %228
228:
  %229 = tail call i8 @llvm.cttz.i8(i8 %226, i1 true)
  %230 = zext nneg i8 %229 to i64
  %231 = or disjoint i64 %220, %230
  br label %235
232:
  %233 = add nuw nsw i64 %220, 8
  %234 = icmp samesign ult i64 %233, %187
  br i1 %234, label %219, label %235
235:
  %236 = phi i64 [ %231, %228 ], [ %233, %232 ]
  %237 = icmp slt i64 %236, %187
  br i1 %237, label %190, label %475
238:
  store i64 0, ptr %10, align 8
  call fastcc void @rename_object_3(ptr %10, i64 %1, i64 %165, i64 %3)
  %239 = load i64, ptr %10, align 8
  br label %240
240:
  %241 = phi i64 [ %476, %475 ], [ %239, %238 ], [ %165, %168 ]
  %242 = trunc i64 %241 to i32
  %243 = shl i64 %161, 2
  %244 = add i64 %243, %21
  %245 = inttoptr i64 %244 to ptr
  store i32 %242, ptr %245, align 4
  %246 = icmp eq i64 %385, %31
  br i1 %246, label %247, label %383
247:
  %248 = icmp eq i64 %369, %149
  br i1 %248, label %249, label %269
249:
  %250 = phi i64 [ %267, %266 ], [ 0, %247 ]
  %251 = shl nsw i64 %250, 2
  %252 = add nsw i64 %251, %21
  %253 = add nsw i64 %251, %27
  %254 = inttoptr i64 %252 to ptr
  %255 = load <8 x i32>, ptr %254, align 4
  %256 = inttoptr i64 %253 to ptr
  %257 = load <8 x i32>, ptr %256, align 4
  %258 = icmp ne <8 x i32> %255, %257
  %259 = bitcast <8 x i1> %258 to i8
  %260 = icmp eq i8 %259, 0
  br i1 %260, label %266, label %261
261:
  %262 = tail call i8 @llvm.cttz.i8(i8 %259, i1 true)
  %263 = zext nneg i8 %262 to i64
  %264 = or disjoint i64 %250, %263
  %265 = icmp samesign ult i64 %264, %31
  br i1 %265, label %269, label %274
266:
  %267 = add nuw nsw i64 %250, 8
  %268 = icmp samesign ult i64 %267, %31
  br i1 %268, label %249, label %274
269:
  %270 = load i64, ptr %13, align 8
  %271 = icmp eq i64 %270, 0
  br i1 %271, label %272, label %274
272:
  store i64 0, ptr %11, align 8
  call fastcc void @intern_6(ptr %11, i64 %1, i64 %21, i64 %369)
  %273 = load i64, ptr %11, align 8
  br label %274
274:
  %275 = phi i64 [ %2, %135 ], [ %144, %143 ], [ %273, %272 ], [ %2, %269 ], [ %2, %261 ], [ %2, %140 ], [ %2, %266 ]
  store i64 %21, ptr %20, align 8
  %276 = load i64, ptr %13, align 8
  %277 = icmp eq i64 %276, 0
  br i1 %277, label %478, label %16
278:
  %279 = phi i64 [ %21, %36 ], [ %120, %115 ]
  %280 = phi i64 [ 0, %36 ], [ %281, %115 ]
  %281 = add nuw nsw i64 %280, 1
  %282 = shl i64 %280, 2
  %283 = add i64 %282, %27
  %284 = inttoptr i64 %283 to ptr
  %285 = load i32, ptr %284, align 4
  %286 = zext i32 %285 to i64
  %287 = and i64 %286, 3
  %288 = icmp eq i64 %287, 0
  br i1 %288, label %71, label %42
289:
  %290 = phi i64 [ %92, %89 ], [ %286, %109 ], [ %70, %64 ]
  %291 = icmp eq i64 %290, 0
  br i1 %291, label %112, label %115
292:
  %293 = and i32 %148, 1
  %294 = icmp ne i32 %293, 0
  %295 = and i64 %149, 254
  %296 = icmp samesign ult i64 %295, 6
  %297 = select i1 %294, i1 true, i1 %296
  br i1 %297, label %368, label %298
298:
  %299 = shl nuw nsw i64 %3, 1
  %300 = add nsw i64 %24, %299
  %301 = add i64 %300, 4
  %302 = inttoptr i64 %301 to ptr
  %303 = load i32, ptr %302, align 4
  %304 = zext i32 %303 to i64
  %305 = shl nuw nsw i64 %304, 1
  %306 = add nsw i64 %305, %24
  %307 = add nsw i64 %306, 8
  %308 = inttoptr i64 %306 to ptr
  %309 = load i32, ptr %308, align 4
  %310 = lshr i32 %309, 1
  %311 = zext nneg i32 %310 to i64
  %312 = insertelement <8 x i32> poison, i32 %148, i64 0
  %313 = shufflevector <8 x i32> %312, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %346
314:
  %315 = add nsw i64 %300, 8
  %316 = shl i64 %363, 2
  %317 = add i64 %315, %316
  %318 = inttoptr i64 %317 to ptr
  %319 = load i32, ptr %318, align 4
  %320 = zext i32 %319 to i64
  br label %365
321:
  %322 = xor i64 %149, -7046029254386353131
  %323 = xor i64 %3, -2960836687051489901
  %324 = zext i64 %322 to i128
  %325 = zext i64 %323 to i128
  %326 = mul nuw i128 %324, %325
  %327 = lshr i128 %326, 64
  %328 = xor i128 %327, %326
  %329 = trunc i128 %328 to i64
  %330 = add i64 %24, 464
  %331 = inttoptr i64 %330 to ptr
  %332 = load i64, ptr %331, align 8
  %333 = add nsw i64 %1, 36418048
  %334 = add nsw i64 %332, -16
  %335 = and i64 %334, %329
  %336 = add nsw i64 %333, %335
  %337 = inttoptr i64 %336 to ptr
  %338 = load i64, ptr %337, align 8
  %339 = shl nuw i64 %3, 32
  %340 = or disjoint i64 %339, %149
  %341 = icmp eq i64 %338, %340
  br i1 %341, label %342, label %152
342:
  %343 = add i64 %336, 8
  %344 = inttoptr i64 %343 to ptr
  %345 = load i64, ptr %344, align 8
  br label %365
346:
  %347 = phi i64 [ 0, %298 ], [ %360, %359 ]
  %348 = shl nsw i64 %347, 2
  %349 = add nsw i64 %307, %348
  %350 = inttoptr i64 %349 to ptr
  %351 = load <8 x i32>, ptr %350, align 4
  %352 = icmp eq <8 x i32> %351, %313
  %353 = bitcast <8 x i1> %352 to i8
  %354 = icmp eq i8 %353, 0
  br i1 %354, label %359, label %355
355:
  %356 = tail call i8 @llvm.cttz.i8(i8 %353, i1 true)
  %357 = zext nneg i8 %356 to i64
  %358 = or disjoint i64 %347, %357
  br label %362
359:
  %360 = add nuw nsw i64 %347, 8
  %361 = icmp samesign ult i64 %360, %311
  br i1 %361, label %346, label %362
362:
  %363 = phi i64 [ %358, %355 ], [ %360, %359 ]
  %364 = icmp slt i64 %363, %311
  br i1 %364, label %314, label %365
365:
  %366 = phi i64 [ %345, %342 ], [ %149, %362 ], [ %320, %314 ]
  %367 = icmp eq i64 %366, 0
  br i1 %367, label %152, label %368
368:
  %369 = phi i64 [ %366, %365 ], [ %153, %152 ], [ %149, %292 ]
  %370 = shl nuw nsw i64 %31, 2
  %371 = add nsw i64 %370, %21
  store i64 %371, ptr %20, align 8
  %372 = icmp eq i32 %30, 0
  br i1 %372, label %247, label %373
373:
  %374 = shl nuw nsw i64 %149, 1
  %375 = add nuw nsw i64 %374, 8
  %376 = shl nuw nsw i64 %3, 1
  %377 = xor i64 %3, -2960836687051489901
  %378 = zext i64 %377 to i128
  %379 = add nsw i64 %1, 36418048
  %380 = shl nuw i64 %3, 32
  %381 = shl nsw i64 %369, 1
  %382 = add i64 %381, 8
  br label %383
383:
  %384 = phi i64 [ 0, %373 ], [ %385, %240 ]
  %385 = add nuw nsw i64 %384, 1
  %386 = load i64, ptr %23, align 8
  %387 = shl i64 %384, 2
  %388 = add nuw nsw i64 %387, %375
  %389 = add i64 %388, %386
  %390 = inttoptr i64 %389 to ptr
  %391 = load i32, ptr %390, align 4
  %392 = zext i32 %391 to i64
  %393 = and i64 %392, 3
  %394 = icmp eq i64 %393, 0
  br i1 %394, label %423, label %395
395:
  %396 = and i32 %391, 1
  %397 = icmp ne i32 %396, 0
  %398 = and i64 %392, 254
  %399 = icmp samesign ult i64 %398, 6
  %400 = select i1 %397, i1 true, i1 %399
  br i1 %400, label %466, label %401
401:
  %402 = add nsw i64 %386, %376
  %403 = add i64 %402, 4
  %404 = inttoptr i64 %403 to ptr
  %405 = load i32, ptr %404, align 4
  %406 = zext i32 %405 to i64
  %407 = shl nuw nsw i64 %406, 1
  %408 = add nsw i64 %407, %386
  %409 = add nsw i64 %408, 8
  %410 = inttoptr i64 %408 to ptr
  %411 = load i32, ptr %410, align 4
  %412 = lshr i32 %411, 1
  %413 = zext nneg i32 %412 to i64
  %414 = insertelement <8 x i32> poison, i32 %391, i64 0
  %415 = shufflevector <8 x i32> %414, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %444
416:
  %417 = add nsw i64 %402, 8
  %418 = shl i64 %461, 2
  %419 = add i64 %417, %418
  %420 = inttoptr i64 %419 to ptr
  %421 = load i32, ptr %420, align 4
  %422 = zext i32 %421 to i64
  br label %463
423:
  %424 = xor i64 %392, -7046029254386353131
  %425 = zext i64 %424 to i128
  %426 = mul nuw i128 %425, %378
  %427 = lshr i128 %426, 64
  %428 = xor i128 %427, %426
  %429 = trunc i128 %428 to i64
  %430 = add i64 %386, 464
  %431 = inttoptr i64 %430 to ptr
  %432 = load i64, ptr %431, align 8
  %433 = add nsw i64 %432, -16
  %434 = and i64 %433, %429
  %435 = add nsw i64 %379, %434
  %436 = inttoptr i64 %435 to ptr
  %437 = load i64, ptr %436, align 8
  %438 = or disjoint i64 %380, %392
  %439 = icmp eq i64 %437, %438
  br i1 %439, label %440, label %154
440:
  %441 = add i64 %435, 8
  %442 = inttoptr i64 %441 to ptr
  %443 = load i64, ptr %442, align 8
  br label %463
444:
  %445 = phi i64 [ 0, %401 ], [ %458, %457 ]
  %446 = shl nsw i64 %445, 2
  %447 = add nsw i64 %409, %446
  %448 = inttoptr i64 %447 to ptr
  %449 = load <8 x i32>, ptr %448, align 4
  %450 = icmp eq <8 x i32> %449, %415
  %451 = bitcast <8 x i1> %450 to i8
  %452 = icmp eq i8 %451, 0
  br i1 %452, label %457, label %453
453:
  %454 = tail call i8 @llvm.cttz.i8(i8 %451, i1 true)
  %455 = zext nneg i8 %454 to i64
  %456 = or disjoint i64 %445, %455
  br label %460
457:
  %458 = add nuw nsw i64 %445, 8
  %459 = icmp samesign ult i64 %458, %413
  br i1 %459, label %444, label %460
460:
  %461 = phi i64 [ %456, %453 ], [ %458, %457 ]
  %462 = icmp slt i64 %461, %413
  br i1 %462, label %416, label %463
463:
  %464 = phi i64 [ %443, %440 ], [ %392, %460 ], [ %422, %416 ]
  %465 = icmp eq i64 %464, 0
  br i1 %465, label %154, label %466
466:
  %467 = phi i64 [ %386, %463 ], [ %156, %154 ], [ %386, %395 ]
  %468 = phi i64 [ %464, %463 ], [ %155, %154 ], [ %392, %395 ]
  %469 = add i64 %382, %387
  %470 = add i64 %469, %467
  %471 = inttoptr i64 %470 to ptr
  %472 = load i32, ptr %471, align 4
  %473 = zext i32 %472 to i64
  %474 = icmp eq i64 %468, %473
  br i1 %474, label %160, label %157
475:
  %476 = phi i64 [ %218, %215 ], [ %165, %235 ], [ %196, %190 ]
  %477 = icmp eq i64 %476, 0
  br i1 %477, label %238, label %240
478:
  %479 = add nsw i64 %1, 36418048
  %480 = load i64, ptr %23, align 8
  %481 = add i64 %480, 464
  %482 = inttoptr i64 %481 to ptr
  %483 = load i64, ptr %482, align 8
  %484 = add nsw i64 %483, -16
  %485 = xor i64 %2, -7046029254386353131
  %486 = zext i64 %485 to i128
  %487 = xor i64 %3, -2960836687051489901
  %488 = zext i64 %487 to i128
  %489 = mul nuw i128 %488, %486
  %490 = lshr i128 %489, 64
  %491 = xor i128 %490, %489
  %492 = trunc i128 %491 to i64
  %493 = and i64 %484, %492
  %494 = add nsw i64 %479, %493
  %495 = shl nuw i64 %3, 32
  %496 = or i64 %495, %2
  %497 = inttoptr i64 %494 to ptr
  store i64 %496, ptr %497, align 8
  %498 = add i64 %494, 8
  %499 = inttoptr i64 %498 to ptr
  store i64 %275, ptr %499, align 8
  br label %16
}
define internal fastcc void @intern_set_4(ptr noalias nonnull writeonly %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  %5 = alloca i64, align 8
  %6 = alloca i64, align 8
  %7 = alloca i64, align 8
  %8 = alloca i64, align 8
  %9 = alloca i64, align 8
  %10 = add i64 %1, 48
  %11 = inttoptr i64 %10 to ptr
  %12 = load i64, ptr %11, align 8
  %13 = sub nsw i64 %12, %2
  %14 = ashr i64 %13, 2
  %15 = add i64 %1, 40
  %16 = inttoptr i64 %15 to ptr
  %17 = load i64, ptr %16, align 8
  %18 = icmp sgt i64 %14, 128
  br i1 %18, label %19, label %40
19:
  %20 = add i64 %2, -4
  br label %21
21:
  %22 = phi i64 [ 1, %19 ], [ %35, %34 ]
  %23 = shl i64 %22, 2
  %24 = add i64 %20, %23
  %25 = inttoptr i64 %24 to ptr
  %26 = load i32, ptr %25, align 4
  %27 = zext i32 %26 to i64
  %28 = add i64 %23, %2
  %29 = inttoptr i64 %28 to ptr
  %30 = load i32, ptr %29, align 4
  %31 = zext i32 %30 to i64
  store i64 0, ptr %7, align 8
  call fastcc void @compare_8(ptr %7, i64 %1, i64 %27, i64 %31)
  %32 = load i64, ptr %7, align 8
  %33 = icmp slt i64 %32, 1
  br i1 %33, label %34, label %38
34:
  %35 = add nuw nsw i64 %22, 1
  %36 = icmp eq i64 %35, %14
  br i1 %36, label %37, label %21
37:
  br label %231
38:
  %39 = icmp eq i64 %22, %14
  br i1 %39, label %231, label %40
40:
  %41 = icmp sgt i64 %14, 0
  br i1 %41, label %43, label %42
42:
  store i64 %17, ptr %16, align 8
  br label %261
43:
  %44 = add nsw i64 %1, 35652096
  br label %121
45:
  %46 = phi i64 [ %47, %94 ], [ %122, %121 ]
  %47 = add nsw i64 %46, -1
  %48 = shl i64 %47, 2
  %49 = add i64 %48, %2
  %50 = inttoptr i64 %49 to ptr
  %51 = load i32, ptr %50, align 4
  %52 = zext i32 %51 to i64
  %53 = or i64 %52, %128
  %54 = and i64 %53, 3
  %55 = icmp eq i64 %54, 0
  br i1 %55, label %59, label %56
56:
  store i64 0, ptr %8, align 8
  call fastcc void @compare_8(ptr %8, i64 %1, i64 %128, i64 %52)
  %57 = load i64, ptr %8, align 8
  %58 = icmp sgt i64 %57, -1
  br i1 %58, label %100, label %94
59:
  %60 = shl nuw i64 %52, 32
  %61 = or disjoint i64 %60, %128
  %62 = xor i64 %61, -7046029254386353131
  %63 = zext i64 %62 to i128
  %64 = mul nuw i128 %63, 15485907386658061761
  %65 = lshr i128 %64, 64
  %66 = xor i128 %65, %64
  %67 = trunc i128 %66 to i64
  %68 = and i64 %67, 262128
  %69 = add nsw i64 %68, %44
  %70 = add i64 %69, 8
  %71 = inttoptr i64 %70 to ptr
  %72 = load i64, ptr %71, align 8
  %73 = inttoptr i64 %69 to ptr
  %74 = load i64, ptr %73, align 8
  %75 = and i64 %72, 4294967295
  %76 = icmp ne i64 %74, %61
  %77 = icmp ne i64 %75, 82
  %78 = or i1 %76, %77
  %79 = lshr i64 %72, 32
  %80 = icmp eq i64 %79, 0
  %81 = or i1 %80, %78
  br i1 %81, label %82, label %91
82:
  store i64 0, ptr %9, align 8
  call fastcc void @compare_8(ptr %9, i64 %1, i64 %128, i64 %52)
  %83 = load i64, ptr %9, align 8
  %84 = icmp slt i64 %83, 0
  %85 = select i1 %84, i64 258, i64 2
  %86 = load i64, ptr %16, align 8
  %87 = icmp eq i64 %86, 0
  br i1 %87, label %88, label %91
88:
  store i64 %61, ptr %73, align 8
  %89 = shl nuw nsw i64 %85, 32
  %90 = or disjoint i64 %89, 82
  store i64 %90, ptr %71, align 8
  br label %91
91:
  %92 = phi i64 [ %79, %59 ], [ %85, %88 ], [ %85, %82 ]
  %93 = icmp eq i64 %92, 258
  br i1 %93, label %94, label %100
94:
  %95 = load i32, ptr %50, align 4
  %96 = shl i64 %46, 2
  %97 = add i64 %96, %2
  %98 = inttoptr i64 %97 to ptr
  store i32 %95, ptr %98, align 4
  %99 = icmp sgt i64 %47, %130
  br i1 %99, label %45, label %100
100:
  %101 = phi i64 [ %47, %94 ], [ %46, %91 ], [ %46, %56 ]
  %102 = shl i64 %101, 2
  %103 = add i64 %102, %2
  %104 = inttoptr i64 %103 to ptr
  br label %105
105:
  %106 = phi ptr [ %104, %100 ], [ %126, %121 ]
  store i32 %127, ptr %106, align 4
  %107 = icmp eq i64 %123, %14
  br i1 %107, label %132, label %121
108:
  %109 = icmp slt i64 %114, %14
  br i1 %109, label %110, label %231
110:
  %111 = phi i64 [ %136, %134 ], [ %112, %108 ]
  %112 = phi i64 [ %2, %134 ], [ %111, %108 ]
  %113 = phi i64 [ 12, %134 ], [ %114, %108 ]
  %114 = shl nsw i64 %113, 1
  %115 = srem i64 %14, %114
  %116 = icmp ne i64 %115, 0
  %117 = sdiv i64 %14, %114
  %118 = zext i1 %116 to i64
  %119 = add nsw i64 %117, %118
  %120 = icmp sgt i64 %119, 0
  br i1 %120, label %137, label %108
121:
  %122 = phi i64 [ 0, %43 ], [ %123, %105 ]
  %123 = add nuw nsw i64 %122, 1
  %124 = shl i64 %122, 2
  %125 = add i64 %124, %2
  %126 = inttoptr i64 %125 to ptr
  %127 = load i32, ptr %126, align 4
  %128 = zext i32 %127 to i64
  %129 = urem i64 %122, 12
  %130 = sub nuw nsw i64 %122, %129
  %131 = icmp eq i64 %129, 0
  br i1 %131, label %105, label %45
132:
  %133 = icmp sgt i64 %14, 12
  br i1 %133, label %134, label %231
134:
  %135 = and i64 %13, -4
  %136 = add nsw i64 %135, %2
  br label %110
137:
  %138 = phi i64 [ %140, %229 ], [ %119, %110 ]
  %139 = phi i64 [ %141, %229 ], [ 0, %110 ]
  %140 = add nsw i64 %138, -1
  %141 = add i64 %139, %114
  %142 = add nsw i64 %139, %113
  %143 = tail call i64 @llvm.smin.i64(i64 %14, i64 %142)
  %144 = shl nsw i64 %143, 2
  %145 = add nsw i64 %144, %112
  %146 = tail call i64 @llvm.smin.i64(i64 %14, i64 %141)
  %147 = shl nsw i64 %146, 2
  %148 = add nsw i64 %147, %112
  %149 = shl nsw i64 %139, 2
  %150 = icmp slt i64 %149, %144
  %151 = icmp slt i64 %144, %147
  %152 = select i1 %150, i1 true, i1 %151
  br i1 %152, label %153, label %229
153:
  %154 = add nsw i64 %149, %112
  %155 = add nsw i64 %149, %111
  br label %156
156:
  %157 = phi i1 [ %150, %153 ], [ %226, %222 ]
  %158 = phi i64 [ %155, %153 ], [ %225, %222 ]
  %159 = phi i64 [ %145, %153 ], [ %223, %222 ]
  %160 = phi i64 [ %154, %153 ], [ %224, %222 ]
  %161 = icmp eq i64 %159, %148
  br i1 %161, label %162, label %164
162:
  %163 = inttoptr i64 %160 to ptr
  br label %213
164:
  %165 = inttoptr i64 %159 to ptr
  br i1 %157, label %166, label %218
166:
  %167 = load i32, ptr %165, align 4
  %168 = zext i32 %167 to i64
  %169 = inttoptr i64 %160 to ptr
  %170 = load i32, ptr %169, align 4
  %171 = zext i32 %170 to i64
  %172 = or i64 %171, %168
  %173 = and i64 %172, 3
  %174 = icmp eq i64 %173, 0
  br i1 %174, label %178, label %175
175:
  store i64 0, ptr %5, align 8
  call fastcc void @compare_8(ptr %5, i64 %1, i64 %168, i64 %171)
  %176 = load i64, ptr %5, align 8
  %177 = icmp sgt i64 %176, -1
  br i1 %177, label %213, label %218
178:
  %179 = shl nuw i64 %171, 32
  %180 = or disjoint i64 %179, %168
  %181 = xor i64 %180, -7046029254386353131
  %182 = zext i64 %181 to i128
  %183 = mul nuw i128 %182, 15485907386658061761
  %184 = lshr i128 %183, 64
  %185 = xor i128 %184, %183
  %186 = trunc i128 %185 to i64
  %187 = and i64 %186, 262128
  %188 = add nsw i64 %187, %44
  %189 = add i64 %188, 8
  %190 = inttoptr i64 %189 to ptr
  %191 = load i64, ptr %190, align 8
  %192 = inttoptr i64 %188 to ptr
  %193 = load i64, ptr %192, align 8
  %194 = and i64 %191, 4294967295
  %195 = icmp ne i64 %193, %180
  %196 = icmp ne i64 %194, 82
  %197 = or i1 %195, %196
  %198 = lshr i64 %191, 32
  %199 = icmp eq i64 %198, 0
  %200 = or i1 %199, %197
  br i1 %200, label %201, label %210
201:
  store i64 0, ptr %6, align 8
  call fastcc void @compare_8(ptr %6, i64 %1, i64 %168, i64 %171)
  %202 = load i64, ptr %6, align 8
  %203 = icmp slt i64 %202, 0
  %204 = select i1 %203, i64 258, i64 2
  %205 = load i64, ptr %16, align 8
  %206 = icmp eq i64 %205, 0
  br i1 %206, label %207, label %210
207:
  store i64 %180, ptr %192, align 8
  %208 = shl nuw nsw i64 %204, 32
  %209 = or disjoint i64 %208, 82
  store i64 %209, ptr %190, align 8
  br label %210
210:
  %211 = phi i64 [ %198, %178 ], [ %204, %207 ], [ %204, %201 ]
  %212 = icmp eq i64 %211, 258
  br i1 %212, label %218, label %213
213:
  %214 = phi ptr [ %163, %162 ], [ %169, %175 ], [ %169, %210 ]
  %215 = load i32, ptr %214, align 4
  %216 = inttoptr i64 %158 to ptr
  store i32 %215, ptr %216, align 4
  %217 = add nsw i64 %160, 4
  br label %222
218:
  %219 = load i32, ptr %165, align 4
  %220 = inttoptr i64 %158 to ptr
  store i32 %219, ptr %220, align 4
  %221 = add nsw i64 %159, 4
  br label %222
222:
  %223 = phi i64 [ %159, %213 ], [ %221, %218 ]
  %224 = phi i64 [ %217, %213 ], [ %160, %218 ]
  %225 = add nsw i64 %158, 4
  %226 = icmp slt i64 %224, %145
  %227 = icmp slt i64 %223, %148
  %228 = select i1 %226, i1 true, i1 %227
  br i1 %228, label %156, label %229
229:
  %230 = icmp sgt i64 %138, 1
  br i1 %230, label %137, label %108
231:
  %232 = phi i64 [ %2, %38 ], [ %2, %37 ], [ %2, %132 ], [ %111, %108 ]
  store i64 %17, ptr %16, align 8
  %233 = icmp slt i64 %14, 1
  br i1 %233, label %261, label %234
234:
  %235 = add i64 %2, -4
  br label %250
236:
  %237 = shl i64 %251, 2
  %238 = add i64 %235, %237
  %239 = inttoptr i64 %238 to ptr
  %240 = load i32, ptr %239, align 4
  %241 = icmp eq i32 %240, %257
  br i1 %241, label %247, label %242
242:
  %243 = phi i64 [ %237, %236 ], [ 0, %250 ]
  %244 = add i64 %243, %2
  %245 = inttoptr i64 %244 to ptr
  store i32 %257, ptr %245, align 4
  %246 = add nsw i64 %251, 1
  br label %247
247:
  %248 = phi i64 [ %246, %242 ], [ %251, %236 ]
  %249 = icmp eq i64 %253, %14
  br i1 %249, label %259, label %250
250:
  %251 = phi i64 [ 0, %234 ], [ %248, %247 ]
  %252 = phi i64 [ 0, %234 ], [ %253, %247 ]
  %253 = add nuw nsw i64 %252, 1
  %254 = shl i64 %252, 2
  %255 = add i64 %254, %232
  %256 = inttoptr i64 %255 to ptr
  %257 = load i32, ptr %256, align 4
  %258 = icmp eq i64 %251, 0
  br i1 %258, label %242, label %236
259:
  %260 = shl nsw i64 %248, 2
  br label %261
261:
  %262 = phi i64 [ 0, %231 ], [ %260, %259 ], [ 0, %42 ]
  %263 = add nsw i64 %262, %2
  store i64 %263, ptr %11, align 8
  store i64 0, ptr %4, align 8
  call fastcc void @intern_6(ptr %4, i64 %1, i64 %2, i64 0)
  %264 = load i64, ptr %4, align 8
  store i64 %264, ptr %0, align 8
  ret void
}
define internal fastcc void @find_position_5(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = alloca i64, align 8
  %7 = add i64 %1, 32
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = shl nsw i64 %2, 1
  %11 = add nsw i64 %9, %10
  %12 = add nsw i64 %11, 8
  %13 = inttoptr i64 %11 to ptr
  %14 = load i32, ptr %13, align 4
  %15 = lshr i32 %14, 1
  %16 = zext nneg i32 %15 to i64
  %17 = icmp ult i32 %14, 258
  br i1 %17, label %18, label %40
18:
  %19 = trunc i64 %3 to i32
  %20 = insertelement <8 x i32> poison, i32 %19, i64 0
  %21 = shufflevector <8 x i32> %20, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %22
22:
  %23 = phi i64 [ %36, %35 ], [ 0, %18 ]
  %24 = shl nsw i64 %23, 2
  %25 = add nsw i64 %24, %12
  %26 = inttoptr i64 %25 to ptr
  %27 = load <8 x i32>, ptr %26, align 4
  %28 = icmp eq <8 x i32> %27, %21
  %29 = bitcast <8 x i1> %28 to i8
  %30 = icmp eq i8 %29, 0
  br i1 %30, label %35, label %31
31:
  %32 = tail call i8 @llvm.cttz.i8(i8 %29, i1 true)
  %33 = zext nneg i8 %32 to i64
  %34 = or disjoint i64 %23, %33
  br label %112
35:
  %36 = add nuw nsw i64 %23, 8
  %37 = icmp samesign ult i64 %36, %16
  br i1 %37, label %22, label %112
38:
  %39 = phi i64 [ -1, %111 ], [ %115, %112 ], [ %100, %104 ]
  store i64 %39, ptr %0, align 8
  ret void
40:
  %41 = add i64 %1, 40
  %42 = inttoptr i64 %41 to ptr
  %43 = load i64, ptr %42, align 8
  %44 = shl i64 %3, 32
  %45 = add nsw i64 %1, 35652096
  br label %46
46:
  %47 = phi i64 [ %16, %40 ], [ %99, %96 ]
  %48 = phi i64 [ 0, %40 ], [ %100, %96 ]
  %49 = add nsw i64 %48, %47
  %50 = ashr i64 %49, 1
  %51 = shl i64 %50, 2
  %52 = add i64 %51, %12
  %53 = inttoptr i64 %52 to ptr
  %54 = load i32, ptr %53, align 4
  %55 = zext i32 %54 to i64
  %56 = or i64 %3, %55
  %57 = and i64 %56, 3
  %58 = icmp eq i64 %57, 0
  br i1 %58, label %62, label %59
59:
  store i64 0, ptr %5, align 8
  call fastcc void @compare_8(ptr %5, i64 %1, i64 %55, i64 %3)
  %60 = load i64, ptr %5, align 8
  %61 = icmp sgt i64 %60, -1
  br label %96
62:
  %63 = or disjoint i64 %44, %55
  %64 = xor i64 %63, -7046029254386353131
  %65 = zext i64 %64 to i128
  %66 = mul nuw i128 %65, 15485907386658061761
  %67 = lshr i128 %66, 64
  %68 = xor i128 %67, %66
  %69 = trunc i128 %68 to i64
  %70 = and i64 %69, 262128
  %71 = add nsw i64 %45, %70
  %72 = add i64 %71, 8
  %73 = inttoptr i64 %72 to ptr
  %74 = load i64, ptr %73, align 8
  %75 = inttoptr i64 %71 to ptr
  %76 = load i64, ptr %75, align 8
  %77 = and i64 %74, 4294967295
  %78 = icmp ne i64 %76, %63
  %79 = icmp ne i64 %77, 82
  %80 = or i1 %78, %79
  %81 = lshr i64 %74, 32
  %82 = icmp eq i64 %81, 0
  %83 = or i1 %82, %80
  br i1 %83, label %84, label %93
84:
  store i64 0, ptr %6, align 8
  call fastcc void @compare_8(ptr %6, i64 %1, i64 %55, i64 %3)
  %85 = load i64, ptr %6, align 8
  %86 = icmp slt i64 %85, 0
  %87 = select i1 %86, i64 258, i64 2
  %88 = load i64, ptr %42, align 8
  %89 = icmp eq i64 %88, 0
  br i1 %89, label %90, label %93
90:
  store i64 %63, ptr %75, align 8
  %91 = shl nuw nsw i64 %87, 32
  %92 = or disjoint i64 %91, 82
  store i64 %92, ptr %73, align 8
  br label %93
93:
  %94 = phi i64 [ %81, %62 ], [ %87, %90 ], [ %87, %84 ]
  %95 = icmp ne i64 %94, 258
  br label %96
96:
  %97 = phi i1 [ %61, %59 ], [ %95, %93 ]
  %98 = add nsw i64 %50, 1
  %99 = select i1 %97, i64 %50, i64 %47
  %100 = select i1 %97, i64 %48, i64 %98
  %101 = icmp slt i64 %100, %99
  br i1 %101, label %46, label %102
102:
  store i64 %43, ptr %42, align 8
  %103 = icmp slt i64 %100, %16
  br i1 %103, label %104, label %111
104:
  %105 = shl i64 %100, 2
  %106 = add i64 %105, %12
  %107 = inttoptr i64 %106 to ptr
  %108 = load i32, ptr %107, align 4
  %109 = zext i32 %108 to i64
  %110 = icmp eq i64 %3, %109
  br i1 %110, label %38, label %111
111:
  br label %38
112:
  %113 = phi i64 [ %34, %31 ], [ %36, %35 ]
  %114 = icmp slt i64 %113, %16
  %115 = select i1 %114, i64 %113, i64 -1
  br label %38
}
define internal fastcc void @intern_6(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = alloca i64, align 8
  %7 = add i64 %1, 32
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = add i64 %1, 48
  %11 = inttoptr i64 %10 to ptr
  %12 = load i64, ptr %11, align 8
  %13 = sub nsw i64 %12, %2
  %14 = ashr i64 %13, 2
  store i64 %2, ptr %11, align 8
  %15 = shl i64 %14, 32
  %16 = or i64 %15, %3
  %17 = xor i64 %16, -7046029254386353131
  %18 = icmp slt i64 %14, 4
  br i1 %18, label %288, label %19
19:
  %20 = add i64 %2, 8
  br label %292
21:
  store i64 0, ptr %5, align 8
  store i64 0, ptr %6, align 8
  %22 = add i64 %1, 40
  %23 = inttoptr i64 %22 to ptr
  %24 = load i64, ptr %23, align 8
  %25 = icmp eq i64 %24, 0
  br i1 %25, label %26, label %284
26:
  %27 = load i64, ptr %8, align 8
  %28 = and i64 %13, -4
  %29 = add nsw i64 %28, 7
  %30 = and i64 %29, -8
  %31 = add nsw i64 %30, 8
  %32 = add i64 %27, 416
  %33 = inttoptr i64 %32 to ptr
  %34 = load i64, ptr %33, align 8
  %35 = icmp eq i64 %34, 0
  br i1 %35, label %194, label %36
36:
  %37 = add i64 %27, 96
  %38 = inttoptr i64 %37 to ptr
  %39 = load i64, ptr %38, align 8
  %40 = shl nuw nsw i64 %340, 7
  %41 = or disjoint i64 %40, 8
  %42 = add i64 %41, %39
  %43 = add i64 %27, 104
  %44 = inttoptr i64 %43 to ptr
  %45 = load i64, ptr %44, align 8
  %46 = inttoptr i64 %45 to ptr
  %47 = tail call i64 %46(i64 %42)
  %48 = add i64 %27, 120
  %49 = inttoptr i64 %48 to ptr
  %50 = load i64, ptr %49, align 8
  %51 = add i64 %50, %341
  %52 = inttoptr i64 %51 to ptr
  %53 = load atomic i64, ptr %52 acquire, align 8
  %54 = add i64 %27, 80
  %55 = inttoptr i64 %54 to ptr
  %56 = load i64, ptr %55, align 8
  %57 = add nsw i64 %53, -8
  %58 = shl i64 %348, %57
  %59 = add nsw i64 %58, %56
  %60 = shl nsw i64 -1, %57
  %61 = xor i64 %60, -1
  %62 = and i64 %336, %61
  %63 = shl nuw nsw i64 %62, 3
  %64 = add i64 %63, %59
  %65 = inttoptr i64 %64 to ptr
  %66 = load atomic i64, ptr %65 acquire, align 8
  %67 = icmp eq i64 %66, 0
  br i1 %67, label %68, label %227
68:
  %69 = load i64, ptr %8, align 8
  %70 = icmp slt i64 %14, 1
  br i1 %70, label %71, label %168
71:
  %72 = phi i64 [ %3, %68 ], [ %180, %168 ]
  %73 = add i64 %1, 360
  %74 = inttoptr i64 %73 to ptr
  %75 = load i64, ptr %74, align 8
  %76 = icmp eq i64 %3, 0
  %77 = select i1 %76, i64 0, i64 8
  %78 = and i64 %75, 8
  %79 = xor i64 %78, %77
  %80 = add nsw i64 %79, %75
  %81 = add nsw i64 %80, %31
  %82 = add i64 %1, 368
  %83 = inttoptr i64 %82 to ptr
  %84 = load i64, ptr %83, align 8
  %85 = icmp sgt i64 %81, %84
  br i1 %85, label %94, label %86
86:
  %87 = add i64 %1, 376
  %88 = inttoptr i64 %87 to ptr
  %89 = load i64, ptr %88, align 8
  %90 = add i64 %69, 128
  %91 = inttoptr i64 %90 to ptr
  %92 = load i64, ptr %91, align 8
  %93 = icmp eq i64 %89, %92
  br label %94
94:
  %95 = phi i1 [ %93, %86 ], [ false, %71 ]
  %96 = icmp sgt i64 %30, 1023
  br i1 %96, label %101, label %97
97:
  %98 = shl nsw i64 %72, 1
  %99 = icmp sgt i64 %98, %80
  %100 = select i1 %95, i1 %99, i1 false
  br i1 %100, label %101, label %130
101:
  %102 = add nsw i64 %30, 16
  %103 = add i64 %69, 512
  %104 = inttoptr i64 %103 to ptr
  %105 = load atomic i64, ptr %104 acquire, align 8
  %106 = add nsw i64 %105, %102
  %107 = add i64 %69, 88
  %108 = inttoptr i64 %107 to ptr
  %109 = load atomic i64, ptr %108 acquire, align 8
  %110 = shl i64 8, %109
  %111 = add nsw i64 %106, %110
  %112 = add i64 %69, 136
  %113 = inttoptr i64 %112 to ptr
  %114 = load i64, ptr %113, align 8
  %115 = icmp sgt i64 %111, %114
  br i1 %115, label %187, label %116
116:
  %117 = atomicrmw add ptr %104, i64 %102 acq_rel, align 8
  %118 = add nsw i64 %117, %102
  %119 = load atomic i64, ptr %108 acquire, align 8
  %120 = shl i64 8, %119
  %121 = add nsw i64 %118, %120
  %122 = load i64, ptr %113, align 8
  %123 = icmp sgt i64 %121, %122
  %124 = icmp eq i64 %117, 0
  %125 = or i1 %124, %123
  br i1 %125, label %187, label %126
126:
  %127 = and i64 %117, 8
  %128 = xor i64 %127, %77
  %129 = add nsw i64 %128, %117
  br label %182
130:
  br i1 %95, label %165, label %131
131:
  %132 = add i64 %69, 512
  %133 = inttoptr i64 %132 to ptr
  %134 = load atomic i64, ptr %133 acquire, align 8
  %135 = add nsw i64 %134, 4096
  %136 = add i64 %69, 88
  %137 = inttoptr i64 %136 to ptr
  %138 = load atomic i64, ptr %137 acquire, align 8
  %139 = shl i64 8, %138
  %140 = add nsw i64 %135, %139
  %141 = add i64 %69, 136
  %142 = inttoptr i64 %141 to ptr
  %143 = load i64, ptr %142, align 8
  %144 = icmp sgt i64 %140, %143
  br i1 %144, label %187, label %145
145:
  %146 = atomicrmw add ptr %133, i64 4096 acq_rel, align 8
  %147 = add nsw i64 %146, 4096
  %148 = load atomic i64, ptr %137 acquire, align 8
  %149 = shl i64 8, %148
  %150 = add nsw i64 %149, %147
  %151 = load i64, ptr %142, align 8
  %152 = icmp sgt i64 %150, %151
  %153 = icmp eq i64 %146, 0
  %154 = or i1 %153, %152
  br i1 %154, label %187, label %155
155:
  %156 = and i64 %146, 8
  %157 = xor i64 %156, %77
  %158 = add nsw i64 %157, %146
  store i64 %147, ptr %83, align 8
  %159 = add i64 %69, 128
  %160 = inttoptr i64 %159 to ptr
  %161 = load i64, ptr %160, align 8
  %162 = add i64 %1, 376
  %163 = inttoptr i64 %162 to ptr
  store i64 %161, ptr %163, align 8
  %164 = add nsw i64 %158, %31
  br label %165
165:
  %166 = phi i64 [ %164, %155 ], [ %81, %130 ]
  %167 = phi i64 [ %158, %155 ], [ %80, %130 ]
  store i64 %166, ptr %74, align 8
  br label %182
168:
  %169 = phi i64 [ %180, %168 ], [ %3, %68 ]
  %170 = phi i64 [ %171, %168 ], [ 0, %68 ]
  %171 = add nuw nsw i64 %170, 1
  %172 = shl i64 %170, 2
  %173 = add i64 %172, %2
  %174 = inttoptr i64 %173 to ptr
  %175 = load i32, ptr %174, align 4
  %176 = zext i32 %175 to i64
  %177 = and i64 %176, 3
  %178 = icmp eq i64 %177, 0
  %179 = select i1 %178, i64 %176, i64 0
  %180 = tail call i64 @llvm.smax.i64(i64 %179, i64 %169)
  %181 = icmp eq i64 %14, %171
  br i1 %181, label %71, label %168
182:
  %183 = phi i64 [ %129, %126 ], [ %167, %165 ]
  %184 = icmp eq i64 %183, 0
  br i1 %184, label %187, label %185
185:
  store i64 0, ptr %5, align 8
  call fastcc void @write_object_7(ptr %5, i64 %27, i64 %183, i64 %2, i64 %14, i64 %3, i64 %336)
  %186 = load i64, ptr %5, align 8
  br label %187
187:
  %188 = phi i64 [ %186, %185 ], [ 0, %182 ], [ 0, %116 ], [ %233, %282 ], [ 0, %131 ], [ 0, %145 ], [ 0, %101 ]
  %189 = add i64 %27, 112
  %190 = inttoptr i64 %189 to ptr
  %191 = load i64, ptr %190, align 8
  %192 = inttoptr i64 %191 to ptr
  %193 = tail call i64 %192(i64 %42)
  br label %215
194:
  %195 = add i64 %27, 512
  %196 = inttoptr i64 %195 to ptr
  %197 = load i64, ptr %196, align 8
  %198 = icmp eq i64 %3, 0
  %199 = select i1 %198, i64 0, i64 8
  %200 = and i64 %197, 8
  %201 = xor i64 %200, %199
  %202 = add nsw i64 %201, %197
  %203 = add nsw i64 %202, %31
  %204 = add i64 %27, 88
  %205 = inttoptr i64 %204 to ptr
  %206 = load atomic i64, ptr %205 acquire, align 8
  %207 = shl i64 8, %206
  %208 = add nsw i64 %203, %207
  %209 = add i64 %27, 136
  %210 = inttoptr i64 %209 to ptr
  %211 = load i64, ptr %210, align 8
  %212 = icmp sgt i64 %208, %211
  br i1 %212, label %218, label %213
213:
  store i64 0, ptr %6, align 8
  call fastcc void @write_object_7(ptr %6, i64 %27, i64 %202, i64 %2, i64 %14, i64 %3, i64 %336)
  %214 = load i64, ptr %6, align 8
  store atomic i64 %203, ptr %196 release, align 8
  br label %215
215:
  %216 = phi i64 [ %188, %187 ], [ %214, %213 ]
  %217 = icmp eq i64 %216, 0
  br i1 %217, label %218, label %284
218:
  %219 = add i64 %27, 144
  %220 = inttoptr i64 %219 to ptr
  store i64 1, ptr %220, align 8
  %221 = add i64 %27, 64
  %222 = inttoptr i64 %221 to ptr
  store i64 1, ptr %222, align 8
  %223 = add i64 %27, 72
  %224 = inttoptr i64 %223 to ptr
  %225 = load i64, ptr %224, align 8
  %226 = inttoptr i64 %225 to ptr
  store i64 1, ptr %226, align 8
  store i64 2, ptr %23, align 8
  br label %284
227:
  %228 = phi i64 [ %247, %241 ], [ %66, %36 ]
  %229 = phi i64 [ %243, %241 ], [ %62, %36 ]
  %230 = lshr i64 %228, 32
  %231 = icmp eq i64 %230, %336
  br i1 %231, label %232, label %241
232:
  %233 = and i64 %228, 4294967295
  %234 = shl nuw nsw i64 %233, 1
  %235 = add nsw i64 %234, %27
  %236 = inttoptr i64 %235 to ptr
  %237 = load i32, ptr %236, align 4
  %238 = lshr i32 %237, 1
  %239 = zext nneg i32 %238 to i64
  %240 = icmp eq i64 %14, %239
  br i1 %240, label %249, label %241
241:
  %242 = add nuw nsw i64 %229, 1
  %243 = and i64 %242, %61
  %244 = shl i64 %243, 3
  %245 = add i64 %244, %59
  %246 = inttoptr i64 %245 to ptr
  %247 = load atomic i64, ptr %246 acquire, align 8
  %248 = icmp eq i64 %247, 0
  br i1 %248, label %68, label %227
249:
  %250 = and i64 %228, 7
  %251 = icmp eq i64 %250, 4
  br i1 %251, label %252, label %257
252:
  %253 = add i64 %235, 4
  %254 = inttoptr i64 %253 to ptr
  %255 = load i32, ptr %254, align 4
  %256 = zext i32 %255 to i64
  br label %257
257:
  %258 = phi i64 [ %256, %252 ], [ 0, %249 ]
  %259 = icmp eq i64 %258, %3
  br i1 %259, label %260, label %241
260:
  %261 = add nsw i64 %235, 8
  br label %262
262:
  %263 = phi i64 [ 0, %260 ], [ %280, %279 ]
  %264 = shl nsw i64 %263, 2
  %265 = add nsw i64 %261, %264
  %266 = add nsw i64 %264, %2
  %267 = inttoptr i64 %265 to ptr
  %268 = load <8 x i32>, ptr %267, align 4
  %269 = inttoptr i64 %266 to ptr
  %270 = load <8 x i32>, ptr %269, align 4
  %271 = icmp ne <8 x i32> %268, %270
  %272 = bitcast <8 x i1> %271 to i8
  %273 = icmp eq i8 %272, 0
  br i1 %273, label %279, label %274
274:
  %275 = tail call i8 @llvm.cttz.i8(i8 %272, i1 true)
  %276 = zext nneg i8 %275 to i64
  %277 = or disjoint i64 %263, %276
  %278 = icmp slt i64 %277, %14
  br i1 %278, label %241, label %282
279:
  %280 = add nuw nsw i64 %263, 8
  %281 = icmp slt i64 %280, %14
  br i1 %281, label %262, label %282
282:
  %283 = icmp eq i64 %233, 0
  br i1 %283, label %68, label %187
284:
  %285 = phi i64 [ 0, %21 ], [ 0, %218 ], [ %216, %215 ]
  br label %286
286:
  %287 = phi i64 [ %366, %415 ], [ %285, %284 ]
  store i64 %287, ptr %0, align 8
  ret void
288:
  %289 = phi i64 [ %17, %4 ], [ %310, %292 ]
  %290 = phi i64 [ 0, %4 ], [ %293, %292 ]
  %291 = icmp slt i64 %290, %14
  br i1 %291, label %313, label %329
292:
  %293 = phi i64 [ 4, %19 ], [ %311, %292 ]
  %294 = phi i64 [ 0, %19 ], [ %293, %292 ]
  %295 = phi i64 [ %17, %19 ], [ %310, %292 ]
  %296 = shl i64 %294, 2
  %297 = add i64 %296, %2
  %298 = inttoptr i64 %297 to ptr
  %299 = load i64, ptr %298, align 4
  %300 = xor i64 %299, -6884282663029611473
  %301 = add i64 %20, %296
  %302 = inttoptr i64 %301 to ptr
  %303 = load i64, ptr %302, align 4
  %304 = xor i64 %303, %295
  %305 = zext i64 %300 to i128
  %306 = zext i64 %304 to i128
  %307 = mul nuw i128 %306, %305
  %308 = lshr i128 %307, 64
  %309 = xor i128 %308, %307
  %310 = trunc i128 %309 to i64
  %311 = add nuw nsw i64 %293, 4
  %312 = icmp sgt i64 %311, %14
  br i1 %312, label %288, label %292
313:
  %314 = phi i64 [ %327, %313 ], [ %290, %288 ]
  %315 = phi i64 [ %326, %313 ], [ %289, %288 ]
  %316 = shl i64 %314, 2
  %317 = add i64 %316, %2
  %318 = inttoptr i64 %317 to ptr
  %319 = load i32, ptr %318, align 4
  %320 = zext i32 %319 to i64
  %321 = xor i64 %315, %320
  %322 = zext i64 %321 to i128
  %323 = mul nuw i128 %322, 15485907386658061715
  %324 = lshr i128 %323, 64
  %325 = xor i128 %324, %323
  %326 = trunc i128 %325 to i64
  %327 = add nuw nsw i64 %314, 1
  %328 = icmp eq i64 %327, %14
  br i1 %328, label %329, label %313
329:
  %330 = phi i64 [ %289, %288 ], [ %326, %313 ]
  %331 = zext i64 %330 to i128
  %332 = mul nuw i128 %331, 15485907386658061715
  %333 = lshr i128 %332, 64
  %334 = xor i128 %333, %332
  %335 = trunc i128 %334 to i64
  %336 = and i64 %335, 4294967295
  %337 = add i64 %9, 120
  %338 = inttoptr i64 %337 to ptr
  %339 = load i64, ptr %338, align 8
  %340 = lshr i64 %336, 24
  %341 = shl nuw nsw i64 %340, 3
  %342 = add i64 %339, %341
  %343 = inttoptr i64 %342 to ptr
  %344 = load atomic i64, ptr %343 acquire, align 8
  %345 = add i64 %9, 80
  %346 = inttoptr i64 %345 to ptr
  %347 = load i64, ptr %346, align 8
  %348 = or disjoint i64 %341, 2048
  %349 = add nsw i64 %344, -8
  %350 = shl i64 %348, %349
  %351 = add nsw i64 %350, %347
  %352 = shl nsw i64 -1, %349
  %353 = xor i64 %352, -1
  %354 = and i64 %336, %353
  %355 = shl nuw nsw i64 %354, 3
  %356 = add i64 %351, %355
  %357 = inttoptr i64 %356 to ptr
  %358 = load atomic i64, ptr %357 acquire, align 8
  %359 = icmp eq i64 %358, 0
  br i1 %359, label %21, label %360
360:
  %361 = phi i64 [ %380, %374 ], [ %358, %329 ]
  %362 = phi i64 [ %376, %374 ], [ %354, %329 ]
  %363 = lshr i64 %361, 32
  %364 = icmp eq i64 %363, %336
  br i1 %364, label %365, label %374
365:
  %366 = and i64 %361, 4294967295
  %367 = shl nuw nsw i64 %366, 1
  %368 = add nsw i64 %367, %9
  %369 = inttoptr i64 %368 to ptr
  %370 = load i32, ptr %369, align 4
  %371 = lshr i32 %370, 1
  %372 = zext nneg i32 %371 to i64
  %373 = icmp eq i64 %14, %372
  br i1 %373, label %382, label %374
374:
  %375 = add nuw nsw i64 %362, 1
  %376 = and i64 %375, %353
  %377 = shl i64 %376, 3
  %378 = add i64 %351, %377
  %379 = inttoptr i64 %378 to ptr
  %380 = load atomic i64, ptr %379 acquire, align 8
  %381 = icmp eq i64 %380, 0
  br i1 %381, label %21, label %360
382:
  %383 = and i64 %361, 7
  %384 = icmp eq i64 %383, 4
  br i1 %384, label %385, label %390
385:
  %386 = add i64 %368, 4
  %387 = inttoptr i64 %386 to ptr
  %388 = load i32, ptr %387, align 4
  %389 = zext i32 %388 to i64
  br label %390
390:
  %391 = phi i64 [ %389, %385 ], [ 0, %382 ]
  %392 = icmp eq i64 %391, %3
  br i1 %392, label %393, label %374
393:
  %394 = add nsw i64 %368, 8
  br label %395
395:
  %396 = phi i64 [ 0, %393 ], [ %413, %412 ]
  %397 = shl nsw i64 %396, 2
  %398 = add nsw i64 %394, %397
  %399 = add nsw i64 %397, %2
  %400 = inttoptr i64 %398 to ptr
  %401 = load <8 x i32>, ptr %400, align 4
  %402 = inttoptr i64 %399 to ptr
  %403 = load <8 x i32>, ptr %402, align 4
  %404 = icmp ne <8 x i32> %401, %403
  %405 = bitcast <8 x i1> %404 to i8
  %406 = icmp eq i8 %405, 0
  br i1 %406, label %412, label %407
407:
  %408 = tail call i8 @llvm.cttz.i8(i8 %405, i1 true)
  %409 = zext nneg i8 %408 to i64
  %410 = or disjoint i64 %396, %409
  %411 = icmp slt i64 %410, %14
  br i1 %411, label %374, label %415
412:
  %413 = add nuw nsw i64 %396, 8
  %414 = icmp slt i64 %413, %14
  br i1 %414, label %395, label %415
415:
  %416 = icmp eq i64 %366, 0
  br i1 %416, label %21, label %286
}
define internal fastcc void @write_object_7(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5, i64 %6) nounwind {
  %8 = add nsw i64 %2, %1
  %9 = icmp eq i64 %5, 0
  br i1 %9, label %10, label %108
10:
  %11 = icmp slt i64 %4, 1
  br i1 %11, label %12, label %39
12:
  %13 = icmp eq i64 %4, 0
  br i1 %13, label %14, label %18
14:
  %15 = inttoptr i64 %8 to ptr
  store i32 1, ptr %15, align 4
  %16 = add i64 %8, 4
  %17 = inttoptr i64 %16 to ptr
  store i32 14, ptr %17, align 4
  br label %78
18:
  %19 = phi i64 [ 14, %12 ], [ %63, %39 ]
  %20 = inttoptr i64 %3 to ptr
  %21 = load i32, ptr %20, align 4
  %22 = icmp eq i32 %21, 3
  br i1 %22, label %23, label %34
23:
  %24 = shl nsw i64 %4, 2
  %25 = add i64 %3, -4
  %26 = add i64 %25, %24
  %27 = inttoptr i64 %26 to ptr
  %28 = load i32, ptr %27, align 4
  %29 = zext i32 %28 to i64
  %30 = shl nsw i64 %4, 1
  %31 = and i64 %30, 4294967294
  %32 = or disjoint i64 %31, 1
  %33 = icmp eq i64 %32, %29
  br label %34
34:
  %35 = phi i1 [ %33, %23 ], [ false, %18 ]
  %36 = icmp eq i64 %19, 1
  %37 = select i1 %35, i1 %36, i1 false
  %38 = zext i1 %37 to i64
  br label %65
39:
  %40 = phi i64 [ %63, %39 ], [ 14, %10 ]
  %41 = phi i64 [ %42, %39 ], [ 0, %10 ]
  %42 = add nuw nsw i64 %41, 1
  %43 = shl i64 %41, 2
  %44 = add i64 %43, %3
  %45 = inttoptr i64 %44 to ptr
  %46 = load i32, ptr %45, align 4
  %47 = zext i32 %46 to i64
  %48 = and i32 %46, 1
  %49 = icmp ne i32 %48, 0
  %50 = and i64 %47, 255
  %51 = icmp eq i64 %50, 10
  %52 = or i1 %49, %51
  %53 = and i32 %46, 2
  %54 = icmp eq i32 %53, 0
  %55 = and i64 %47, 4
  %56 = select i1 %54, i64 %55, i64 %50
  %57 = select i1 %52, i64 1, i64 %56
  %58 = icmp eq i64 %57, %40
  %59 = icmp eq i64 %57, 14
  %60 = or i1 %58, %59
  %61 = icmp eq i64 %40, 14
  %62 = select i1 %61, i64 %57, i64 255
  %63 = select i1 %60, i64 %40, i64 %62
  %64 = icmp eq i64 %4, %42
  br i1 %64, label %18, label %39
65:
  %66 = phi i64 [ %114, %108 ], [ %38, %34 ]
  %67 = phi i64 [ %5, %108 ], [ %19, %34 ]
  %68 = shl nsw i64 %4, 1
  %69 = or i64 %66, %68
  %70 = trunc i64 %69 to i32
  %71 = inttoptr i64 %8 to ptr
  store i32 %70, ptr %71, align 4
  %72 = trunc i64 %67 to i32
  %73 = add i64 %8, 4
  %74 = inttoptr i64 %73 to ptr
  store i32 %72, ptr %74, align 4
  %75 = icmp slt i64 %4, 1
  br i1 %75, label %78, label %76
76:
  %77 = add nsw i64 %8, 8
  br label %115
78:
  %79 = add nsw i64 %8, 256
  %80 = inttoptr i64 %79 to ptr
  tail call void @llvm.prefetch.p0(ptr %80, i32 0, i32 3, i32 1)
  %81 = ashr i64 %2, 1
  %82 = lshr i64 %6, 24
  %83 = add i64 %1, 120
  %84 = inttoptr i64 %83 to ptr
  %85 = load i64, ptr %84, align 8
  %86 = shl nuw nsw i64 %82, 3
  %87 = add i64 %85, %86
  %88 = inttoptr i64 %87 to ptr
  %89 = load i64, ptr %88, align 8
  %90 = add i64 %1, 96
  %91 = inttoptr i64 %90 to ptr
  %92 = load i64, ptr %91, align 8
  %93 = shl nuw nsw i64 %82, 7
  %94 = add nsw i64 %92, %93
  %95 = inttoptr i64 %94 to ptr
  %96 = load i64, ptr %95, align 8
  %97 = add nsw i64 %96, 1
  %98 = shl nsw i64 %97, 1
  %99 = add nsw i64 %89, -8
  %100 = shl nuw i64 1, %99
  %101 = icmp sgt i64 %98, %100
  br i1 %101, label %125, label %102
102:
  %103 = add i64 %1, 80
  %104 = inttoptr i64 %103 to ptr
  %105 = or disjoint i64 %86, 2048
  br label %214
106:
  %107 = phi i64 [ %81, %239 ], [ 0, %240 ], [ 0, %244 ]
  store i64 %107, ptr %0, align 8
  ret void
108:
  %109 = shl nsw i64 %5, 1
  %110 = add nsw i64 %109, %1
  %111 = inttoptr i64 %110 to ptr
  %112 = load i32, ptr %111, align 4
  %113 = and i32 %112, 1
  %114 = zext nneg i32 %113 to i64
  br label %65
115:
  %116 = phi i64 [ 0, %76 ], [ %117, %115 ]
  %117 = add nuw nsw i64 %116, 1
  %118 = shl i64 %116, 2
  %119 = add i64 %118, %3
  %120 = inttoptr i64 %119 to ptr
  %121 = load i32, ptr %120, align 4
  %122 = add i64 %77, %118
  %123 = inttoptr i64 %122 to ptr
  store i32 %121, ptr %123, align 4
  %124 = icmp eq i64 %117, %4
  br i1 %124, label %78, label %115
125:
  %126 = shl i64 16, %89
  %127 = add i64 %1, 136
  %128 = inttoptr i64 %127 to ptr
  %129 = load i64, ptr %128, align 8
  %130 = icmp sgt i64 %126, %129
  br i1 %130, label %240, label %131
131:
  %132 = add i64 %1, 80
  %133 = inttoptr i64 %132 to ptr
  %134 = load i64, ptr %133, align 8
  %135 = or disjoint i64 %86, 2048
  %136 = shl i64 %135, %99
  %137 = add nsw i64 %134, %136
  %138 = icmp eq i64 %99, 63
  %139 = select i1 %138, i64 0, i64 %100
  %140 = icmp sgt i64 %139, 0
  br i1 %140, label %141, label %154
141:
  %142 = add nsw i64 %89, -7
  %143 = shl i64 %135, %142
  %144 = shl nsw i64 -1, %142
  %145 = xor i64 %144, -1
  br label %179
146:
  %147 = load i64, ptr %133, align 8
  %148 = add nsw i64 %147, %143
  %149 = lshr i64 %185, 32
  br label %187
150:
  %151 = load i64, ptr %84, align 8
  %152 = add i64 %151, %86
  %153 = inttoptr i64 %152 to ptr
  br label %154
154:
  %155 = phi ptr [ %153, %150 ], [ %88, %131 ]
  %156 = atomicrmw add ptr %155, i64 1 acq_rel, align 8
  %157 = add nsw i64 %89, 1
  br label %197
158:
  %159 = add i64 %1, 88
  %160 = inttoptr i64 %159 to ptr
  store atomic i64 %212, ptr %160 release, align 8
  %161 = icmp sgt i64 %207, %89
  %162 = icmp sgt i64 %89, 12
  %163 = and i1 %162, %161
  br i1 %163, label %164, label %214
164:
  %165 = load i64, ptr %133, align 8
  %166 = shl i64 2048, %99
  %167 = add nsw i64 %165, %166
  %168 = add i64 %1, 152
  %169 = inttoptr i64 %168 to ptr
  %170 = load i64, ptr %169, align 8
  %171 = shl i64 8, %89
  %172 = add i64 %1, 160
  %173 = inttoptr i64 %172 to ptr
  %174 = load i64, ptr %173, align 8
  %175 = inttoptr i64 %170 to ptr
  %176 = tail call i64 %175(i64 %167, i64 %171, i64 %174)
  br label %214
177:
  %178 = icmp eq i64 %181, %139
  br i1 %178, label %150, label %179
179:
  %180 = phi i64 [ 0, %141 ], [ %181, %177 ]
  %181 = add nuw nsw i64 %180, 1
  %182 = shl i64 %180, 3
  %183 = add i64 %137, %182
  %184 = inttoptr i64 %183 to ptr
  %185 = load i64, ptr %184, align 8
  %186 = icmp eq i64 %185, 0
  br i1 %186, label %177, label %146
187:
  %188 = phi i64 [ %149, %146 ], [ %195, %187 ]
  %189 = and i64 %188, %145
  %190 = shl i64 %189, 3
  %191 = add i64 %148, %190
  %192 = inttoptr i64 %191 to ptr
  %193 = load i64, ptr %192, align 8
  %194 = icmp eq i64 %193, 0
  %195 = add nuw nsw i64 %189, 1
  br i1 %194, label %196, label %187
196:
  store atomic i64 %185, ptr %192 release, align 8
  br label %177
197:
  %198 = phi i64 [ %157, %154 ], [ %212, %197 ]
  %199 = phi i64 [ %157, %154 ], [ %207, %197 ]
  %200 = phi i64 [ 0, %154 ], [ %201, %197 ]
  %201 = add nuw nsw i64 %200, 1
  %202 = shl i64 %200, 3
  %203 = load i64, ptr %84, align 8
  %204 = add i64 %203, %202
  %205 = inttoptr i64 %204 to ptr
  %206 = load atomic i64, ptr %205 acquire, align 8
  %207 = tail call i64 @llvm.smin.i64(i64 %206, i64 %199)
  %208 = load i64, ptr %84, align 8
  %209 = add i64 %208, %202
  %210 = inttoptr i64 %209 to ptr
  %211 = load atomic i64, ptr %210 acquire, align 8
  %212 = tail call i64 @llvm.smax.i64(i64 %211, i64 %198)
  %213 = icmp eq i64 %201, 256
  br i1 %213, label %158, label %197
214:
  %215 = phi i64 [ %105, %102 ], [ %135, %158 ], [ %135, %164 ]
  %216 = phi ptr [ %104, %102 ], [ %133, %158 ], [ %133, %164 ]
  %217 = phi i64 [ %89, %102 ], [ %157, %158 ], [ %157, %164 ]
  %218 = load i64, ptr %91, align 8
  %219 = add nsw i64 %218, %93
  %220 = inttoptr i64 %219 to ptr
  store i64 %97, ptr %220, align 8
  %221 = load i64, ptr %216, align 8
  %222 = add nsw i64 %217, -8
  %223 = shl i64 %215, %222
  %224 = add nsw i64 %221, %223
  %225 = shl nuw i64 %6, 32
  %226 = or i64 %225, %81
  %227 = shl nsw i64 -1, %222
  %228 = xor i64 %227, -1
  %229 = lshr i64 %226, 32
  br label %230
230:
  %231 = phi i64 [ %229, %214 ], [ %238, %230 ]
  %232 = and i64 %231, %228
  %233 = shl i64 %232, 3
  %234 = add i64 %224, %233
  %235 = inttoptr i64 %234 to ptr
  %236 = load i64, ptr %235, align 8
  %237 = icmp eq i64 %236, 0
  %238 = add nuw nsw i64 %232, 1
  br i1 %237, label %239, label %230
239:
  store atomic i64 %226, ptr %235 release, align 8
  br label %106
240:
  %241 = icmp sgt i64 %4, -2
  br i1 %241, label %242, label %106
242:
  %243 = add nsw i64 %4, 2
  br label %244
244:
  %245 = phi i64 [ %247, %244 ], [ %243, %242 ]
  %246 = phi i64 [ %248, %244 ], [ 0, %242 ]
  %247 = add nsw i64 %245, -1
  %248 = add nuw nsw i64 %246, 1
  %249 = shl i64 %246, 2
  %250 = add i64 %249, %8
  %251 = inttoptr i64 %250 to ptr
  store i32 0, ptr %251, align 4
  %252 = icmp samesign ugt i64 %245, 1
  br i1 %252, label %244, label %106
}
declare void @llvm.prefetch.p0(ptr readonly, i32 immarg, i32 immarg, i32 immarg)
define internal fastcc void @compare_8(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = icmp eq i64 %2, %3
  br i1 %5, label %85, label %6
6:
  %7 = add i64 %1, 40
  %8 = inttoptr i64 %7 to ptr
  %9 = add i64 %1, 32
  %10 = inttoptr i64 %9 to ptr
  br label %11
11:
  %12 = phi i64 [ %3, %6 ], [ %219, %212 ]
  %13 = phi i64 [ %2, %6 ], [ %220, %212 ]
  %14 = and i64 %13, 1
  %15 = and i64 %14, %12
  %16 = icmp eq i64 %15, 0
  br i1 %16, label %23, label %17
17:
  %18 = shl i64 %13, 32
  %19 = ashr i64 %18, 33
  %20 = shl i64 %12, 32
  %21 = ashr i64 %20, 33
  %22 = sub nsw i64 %19, %21
  br label %85
23:
  %24 = icmp ne i64 %14, 0
  %25 = and i64 %13, 255
  %26 = icmp eq i64 %25, 10
  %27 = or i1 %24, %26
  %28 = and i64 %13, 2
  %29 = icmp eq i64 %28, 0
  %30 = and i64 %13, 4
  %31 = select i1 %29, i64 %30, i64 %25
  %32 = select i1 %27, i64 1, i64 %31
  %33 = and i64 %12, 1
  %34 = icmp ne i64 %33, 0
  %35 = and i64 %12, 255
  %36 = icmp eq i64 %35, 10
  %37 = or i1 %34, %36
  %38 = and i64 %12, 2
  %39 = icmp eq i64 %38, 0
  %40 = and i64 %12, 4
  %41 = select i1 %39, i64 %40, i64 %35
  %42 = select i1 %37, i64 1, i64 %41
  %43 = icmp ne i64 %32, %42
  %44 = icmp eq i64 %32, 1
  %45 = or i1 %44, %43
  br i1 %45, label %46, label %84
46:
  %47 = icmp eq i64 %32, %42
  %48 = icmp eq i64 %32, 14
  %49 = or i1 %48, %47
  %50 = icmp eq i64 %42, 14
  %51 = or i1 %50, %49
  br i1 %51, label %55, label %52
52:
  %53 = load i64, ptr %8, align 8
  %54 = or i64 %53, 1
  store i64 %54, ptr %8, align 8
  br label %55
55:
  br i1 %44, label %225, label %56
56:
  %57 = icmp samesign ult i64 %32, 7
  br i1 %57, label %222, label %225
58:
  br i1 %44, label %239, label %59
59:
  %60 = icmp samesign ult i64 %32, 7
  br i1 %60, label %236, label %239
61:
  br i1 %44, label %83, label %84
62:
  %63 = shl i64 %13, 32
  %64 = ashr i64 %63, 33
  br label %249
65:
  %66 = ashr i64 %13, 32
  %67 = icmp eq i64 %66, 0
  br i1 %67, label %68, label %249
68:
  %69 = load i64, ptr %10, align 8
  %70 = add i64 %69, 200
  %71 = inttoptr i64 %70 to ptr
  %72 = load i64, ptr %71, align 8
  %73 = lshr i64 %13, 8
  %74 = xor i64 %73, -1
  %75 = shl nsw i64 %74, 3
  %76 = add i64 %72, %75
  %77 = inttoptr i64 %76 to ptr
  %78 = load i64, ptr %77, align 8
  %79 = add nsw i64 %78, 40
  %80 = inttoptr i64 %79 to ptr
  %81 = load i32, ptr %80, align 4
  %82 = sext i32 %81 to i64
  br label %249
83:
  br i1 %24, label %62, label %65
84:
  br i1 %29, label %89, label %87
85:
  %86 = phi i64 [ %277, %275 ], [ %274, %272 ], [ %248, %246 ], [ %22, %17 ], [ %88, %87 ], [ %211, %210 ], [ 0, %4 ], [ 0, %212 ]
  store i64 %86, ptr %0, align 8
  ret void
87:
  %88 = sub nsw i64 %13, %12
  br label %85
89:
  %90 = icmp eq i64 %32, 4
  %91 = load i64, ptr %10, align 8
  %92 = shl nsw i64 %13, 1
  br i1 %90, label %95, label %93
93:
  %94 = shl nsw i64 %12, 1
  br label %189
95:
  %96 = add i64 %91, 4
  %97 = add i64 %96, %92
  %98 = inttoptr i64 %97 to ptr
  %99 = load i32, ptr %98, align 4
  %100 = shl nsw i64 %12, 1
  %101 = add i64 %96, %100
  %102 = inttoptr i64 %101 to ptr
  %103 = load i32, ptr %102, align 4
  %104 = icmp eq i32 %99, %103
  br i1 %104, label %189, label %105
105:
  %106 = add nsw i64 %91, %92
  %107 = add i64 %106, 4
  %108 = inttoptr i64 %107 to ptr
  %109 = load i32, ptr %108, align 4
  %110 = zext i32 %109 to i64
  %111 = shl nuw nsw i64 %110, 1
  %112 = add nsw i64 %111, %91
  %113 = add i64 %112, 4
  %114 = inttoptr i64 %113 to ptr
  %115 = load i32, ptr %114, align 4
  %116 = add nsw i64 %91, %100
  %117 = add i64 %116, 4
  %118 = inttoptr i64 %117 to ptr
  %119 = load i32, ptr %118, align 4
  %120 = zext i32 %119 to i64
  %121 = shl nuw nsw i64 %120, 1
  %122 = add nsw i64 %121, %91
  %123 = add i64 %122, 4
  %124 = inttoptr i64 %123 to ptr
  %125 = load i32, ptr %124, align 4
  %126 = icmp eq i32 %125, 6
  %127 = icmp eq i32 %115, 6
  %128 = and i1 %127, %126
  br i1 %128, label %189, label %129
129:
  %130 = inttoptr i64 %122 to ptr
  %131 = load i32, ptr %130, align 4
  %132 = icmp ult i32 %131, 2
  br i1 %132, label %157, label %133
133:
  %134 = and i64 %13, 5
  %135 = icmp eq i64 %134, 4
  br i1 %135, label %136, label %150
136:
  %137 = inttoptr i64 %106 to ptr
  %138 = load i32, ptr %137, align 4
  %139 = and i32 %138, 1
  %140 = icmp eq i32 %139, 0
  br i1 %140, label %150, label %141
141:
  %142 = xor i32 %138, %131
  %143 = icmp ult i32 %142, 2
  br i1 %143, label %144, label %157
144:
  %145 = add nsw i64 %122, 8
  %146 = inttoptr i64 %145 to ptr
  %147 = load i32, ptr %146, align 4
  %148 = and i32 %147, 1
  %149 = icmp eq i32 %148, 0
  br i1 %149, label %185, label %157
150:
  %151 = add nsw i64 %112, 8
  %152 = inttoptr i64 %151 to ptr
  %153 = load i32, ptr %152, align 4
  %154 = and i32 %153, 255
  %155 = icmp ne i32 %154, 6
  %156 = or i1 %155, %126
  br i1 %156, label %157, label %185
157:
  %158 = inttoptr i64 %112 to ptr
  %159 = load i32, ptr %158, align 4
  %160 = icmp ult i32 %159, 2
  br i1 %160, label %189, label %161
161:
  %162 = and i64 %12, 7
  %163 = icmp eq i64 %162, 4
  br i1 %163, label %164, label %178
164:
  %165 = inttoptr i64 %116 to ptr
  %166 = load i32, ptr %165, align 4
  %167 = and i32 %166, 1
  %168 = icmp eq i32 %167, 0
  br i1 %168, label %178, label %169
169:
  %170 = xor i32 %166, %159
  %171 = icmp ult i32 %170, 2
  br i1 %171, label %172, label %189
172:
  %173 = add nsw i64 %112, 8
  %174 = inttoptr i64 %173 to ptr
  %175 = load i32, ptr %174, align 4
  %176 = and i32 %175, 1
  %177 = icmp eq i32 %176, 0
  br i1 %177, label %185, label %189
178:
  %179 = add nsw i64 %122, 8
  %180 = inttoptr i64 %179 to ptr
  %181 = load i32, ptr %180, align 4
  %182 = and i32 %181, 255
  %183 = icmp ne i32 %182, 6
  %184 = or i1 %183, %127
  br i1 %184, label %189, label %185
185:
  %186 = load i64, ptr %8, align 8
  %187 = or i64 %186, 1
  store i64 %187, ptr %8, align 8
  %188 = load i64, ptr %10, align 8
  br label %189
189:
  %190 = phi i64 [ %94, %93 ], [ %100, %178 ], [ %100, %157 ], [ %100, %169 ], [ %100, %105 ], [ %100, %185 ], [ %100, %172 ], [ %100, %95 ]
  %191 = phi i64 [ %91, %93 ], [ %91, %178 ], [ %91, %157 ], [ %91, %169 ], [ %91, %105 ], [ %188, %185 ], [ %91, %172 ], [ %91, %95 ]
  %192 = phi i1 [ false, %93 ], [ true, %178 ], [ true, %157 ], [ true, %169 ], [ true, %105 ], [ true, %185 ], [ true, %172 ], [ false, %95 ]
  %193 = add nsw i64 %191, %92
  %194 = inttoptr i64 %193 to ptr
  %195 = load i32, ptr %194, align 4
  %196 = lshr i32 %195, 1
  %197 = zext nneg i32 %196 to i64
  %198 = add nsw i64 %191, %190
  %199 = inttoptr i64 %198 to ptr
  %200 = load i32, ptr %199, align 4
  %201 = lshr i32 %200, 1
  %202 = icmp eq i32 %196, %201
  br i1 %202, label %203, label %275
203:
  br i1 %192, label %204, label %207
204:
  %205 = add i64 %193, 4
  %206 = add i64 %198, 4
  br label %212
207:
  %208 = add nsw i64 %193, 8
  %209 = add nsw i64 %198, 8
  br label %278
210:
  %211 = sub nsw i64 %13, %12
  br label %85
212:
  %213 = phi i64 [ %205, %204 ], [ %302, %300 ]
  %214 = phi i64 [ %206, %204 ], [ %303, %300 ]
  %215 = inttoptr i64 %213 to ptr
  %216 = load i32, ptr %215, align 4
  %217 = inttoptr i64 %214 to ptr
  %218 = load i32, ptr %217, align 4
  %219 = zext i32 %218 to i64
  %220 = zext i32 %216 to i64
  %221 = icmp eq i32 %216, %218
  br i1 %221, label %85, label %11
222:
  %223 = getelementptr inbounds nuw i64, ptr @0, i64 %32
  %224 = load i64, ptr %223, align 8
  br label %225
225:
  %226 = phi i64 [ %224, %222 ], [ 2, %55 ], [ 0, %56 ]
  %227 = icmp eq i64 %42, 1
  br i1 %227, label %233, label %228
228:
  %229 = icmp samesign ult i64 %42, 7
  br i1 %229, label %230, label %233
230:
  %231 = getelementptr inbounds nuw i64, ptr @0, i64 %42
  %232 = load i64, ptr %231, align 8
  br label %233
233:
  %234 = phi i64 [ %232, %230 ], [ 2, %225 ], [ 0, %228 ]
  %235 = icmp eq i64 %226, %234
  br i1 %235, label %61, label %58
236:
  %237 = getelementptr inbounds nuw i64, ptr @0, i64 %32
  %238 = load i64, ptr %237, align 8
  br label %239
239:
  %240 = phi i64 [ %238, %236 ], [ 2, %58 ], [ 0, %59 ]
  br i1 %227, label %246, label %241
241:
  %242 = icmp samesign ult i64 %42, 7
  br i1 %242, label %243, label %246
243:
  %244 = getelementptr inbounds nuw i64, ptr @1, i64 %42
  %245 = load i64, ptr %244, align 8
  br label %246
246:
  %247 = phi i64 [ %245, %243 ], [ -2, %239 ], [ 0, %241 ]
  %248 = add nsw i64 %247, %240
  br label %85
249:
  %250 = phi i64 [ %64, %62 ], [ %82, %68 ], [ %66, %65 ]
  br i1 %34, label %251, label %254
251:
  %252 = shl i64 %12, 32
  %253 = ashr i64 %252, 33
  br label %272
254:
  %255 = ashr i64 %12, 32
  %256 = icmp eq i64 %255, 0
  br i1 %256, label %257, label %272
257:
  %258 = load i64, ptr %10, align 8
  %259 = add i64 %258, 200
  %260 = inttoptr i64 %259 to ptr
  %261 = load i64, ptr %260, align 8
  %262 = lshr i64 %12, 8
  %263 = xor i64 %262, -1
  %264 = shl nsw i64 %263, 3
  %265 = add i64 %261, %264
  %266 = inttoptr i64 %265 to ptr
  %267 = load i64, ptr %266, align 8
  %268 = add nsw i64 %267, 40
  %269 = inttoptr i64 %268 to ptr
  %270 = load i32, ptr %269, align 4
  %271 = sext i32 %270 to i64
  br label %272
272:
  %273 = phi i64 [ %253, %251 ], [ %271, %257 ], [ %255, %254 ]
  %274 = sub nsw i64 %250, %273
  br label %85
275:
  %276 = zext nneg i32 %201 to i64
  %277 = sub nsw i64 %197, %276
  br label %85
278:
  %279 = phi i64 [ 0, %207 ], [ %295, %294 ]
  %280 = shl nsw i64 %279, 2
  %281 = add nsw i64 %280, %208
  %282 = add nsw i64 %280, %209
  %283 = inttoptr i64 %281 to ptr
  %284 = load <8 x i32>, ptr %283, align 4
  %285 = inttoptr i64 %282 to ptr
  %286 = load <8 x i32>, ptr %285, align 4
  %287 = icmp ne <8 x i32> %284, %286
  %288 = bitcast <8 x i1> %287 to i8
  %289 = icmp eq i8 %288, 0
  br i1 %289, label %294, label %290
290:
  %291 = tail call i8 @llvm.cttz.i8(i8 %288, i1 true)
  %292 = zext nneg i8 %291 to i64
  %293 = or disjoint i64 %279, %292
  br label %297
294:
  %295 = add nuw nsw i64 %279, 8
  %296 = icmp samesign ult i64 %295, %197
  br i1 %296, label %278, label %297
297:
  %298 = phi i64 [ %293, %290 ], [ %295, %294 ]
  %299 = icmp slt i64 %298, %197
  br i1 %299, label %300, label %210
300:
  %301 = shl i64 %298, 2
  %302 = add i64 %301, %208
  %303 = add i64 %301, %209
  br label %212
}
define internal fastcc void @find_least_variable_9(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = alloca i64, align 8
  %7 = alloca i64, align 8
  %8 = alloca i64, align 8
  %9 = alloca i64, align 8
  %10 = alloca i64, align 8
  %11 = alloca i64, align 8
  %12 = alloca i64, align 8
  %13 = alloca i64, align 8
  %14 = alloca i64, align 8
  %15 = alloca i64, align 8
  %16 = alloca i64, align 8
  %17 = alloca i64, align 8
  %18 = alloca i64, align 8
  %19 = alloca i64, align 8
  %20 = alloca i64, align 8
  %21 = alloca i64, align 8
  %22 = alloca i64, align 8
  %23 = alloca i64, align 8
  %24 = alloca i64, align 8
  %25 = alloca i64, align 8
  store i64 0, ptr %25, align 8
  %26 = add i64 %1, 32
  %27 = inttoptr i64 %26 to ptr
  %28 = shl nsw i64 %3, 1
  %29 = load i64, ptr %27, align 8
  %30 = add nsw i64 %29, %28
  %31 = inttoptr i64 %30 to ptr
  %32 = load i32, ptr %31, align 4
  %33 = and i32 %32, -2
  %34 = icmp eq i32 %33, 2
  br i1 %34, label %1250, label %35
35:
  %36 = add i64 %29, 456
  %37 = inttoptr i64 %36 to ptr
  %38 = load i64, ptr %37, align 8
  %39 = icmp eq i64 %4, 0
  %40 = icmp eq i64 %38, 1
  %41 = select i1 %39, i1 %40, i1 false
  %42 = and i64 %2, 7
  %43 = icmp ne i64 %42, 4
  br i1 %43, label %547, label %44
44:
  %45 = shl nsw i64 %2, 1
  %46 = add nsw i64 %29, %45
  %47 = inttoptr i64 %46 to ptr
  %48 = load i32, ptr %47, align 4
  %49 = lshr i32 %48, 1
  %50 = icmp eq i32 %49, 0
  br i1 %50, label %1078, label %51
51:
  %52 = zext nneg i32 %49 to i64
  %53 = add i64 %46, 4
  %54 = inttoptr i64 %53 to ptr
  %55 = load i32, ptr %54, align 4
  %56 = zext i32 %55 to i64
  %57 = shl nuw nsw i64 %56, 1
  %58 = shl nuw nsw i64 %52, 2
  %59 = add i64 %29, 4
  %60 = add i64 %59, %58
  %61 = add i64 %60, %57
  %62 = inttoptr i64 %61 to ptr
  %63 = load i32, ptr %62, align 4
  %64 = and i32 %63, 3
  %65 = icmp eq i32 %64, 0
  %66 = select i1 %65, i1 true, i1 %41
  br i1 %66, label %1078, label %67
67:
  %68 = or disjoint i64 %45, 4
  %69 = add i64 %29, %68
  %70 = inttoptr i64 %69 to ptr
  %71 = load i32, ptr %70, align 4
  %72 = zext i32 %71 to i64
  %73 = xor i64 %72, -7046029254386353131
  %74 = xor i64 %3, -2960836687051489901
  %75 = zext i64 %73 to i128
  %76 = zext i64 %74 to i128
  %77 = mul nuw i128 %75, %76
  %78 = lshr i128 %77, 64
  %79 = xor i128 %78, %77
  %80 = trunc i128 %79 to i64
  %81 = add i64 %29, 472
  %82 = inttoptr i64 %81 to ptr
  %83 = load i64, ptr %82, align 8
  %84 = add nsw i64 %1, 44806656
  %85 = add nsw i64 %83, -16
  %86 = and i64 %85, %80
  %87 = add nsw i64 %86, %84
  %88 = inttoptr i64 %87 to ptr
  %89 = load i64, ptr %88, align 8
  %90 = shl i64 %3, 32
  %91 = or disjoint i64 %90, %72
  %92 = icmp eq i64 %89, %91
  br i1 %92, label %290, label %296
93:
  %94 = phi i64 [ 0, %96 ], [ %247, %239 ]
  %95 = icmp eq i64 %511, %491
  br i1 %95, label %249, label %508
96:
  %97 = icmp slt i64 %509, 1
  br i1 %97, label %93, label %98
98:
  %99 = add i64 %493, %512
  %100 = inttoptr i64 %99 to ptr
  br label %514
101:
  %102 = add i64 %527, 4
  %103 = inttoptr i64 %102 to ptr
  %104 = load i32, ptr %103, align 4
  %105 = zext i32 %104 to i64
  %106 = shl nuw nsw i64 %105, 1
  %107 = shl i64 %150, 2
  %108 = add i64 %525, 8
  %109 = add i64 %108, %107
  %110 = add i64 %109, %106
  %111 = inttoptr i64 %110 to ptr
  %112 = load i32, ptr %111, align 4
  br label %113
113:
  %114 = phi i32 [ %112, %101 ], [ %524, %149 ]
  %115 = zext i32 %114 to i64
  %116 = add i64 %525, %68
  %117 = inttoptr i64 %116 to ptr
  %118 = load i32, ptr %117, align 4
  %119 = zext i32 %118 to i64
  store i64 0, ptr %16, align 8
  call fastcc void @find_position_5(ptr %16, i64 %1, i64 %119, i64 %115)
  %120 = load i64, ptr %16, align 8
  %121 = tail call i64 @llvm.smax.i64(i64 %120, i64 0)
  %122 = load i64, ptr %27, align 8
  %123 = shl i64 %121, 2
  %124 = add i64 %494, %122
  %125 = add i64 %124, %123
  %126 = inttoptr i64 %125 to ptr
  %127 = load i32, ptr %126, align 4
  %128 = zext i32 %127 to i64
  %129 = add i64 %122, 376
  %130 = inttoptr i64 %129 to ptr
  %131 = load i64, ptr %130, align 8
  %132 = icmp eq i64 %131, %523
  br i1 %132, label %535, label %152
133:
  %134 = phi i64 [ 0, %514 ], [ %147, %146 ]
  %135 = shl nsw i64 %134, 2
  %136 = add nsw i64 %528, %135
  %137 = inttoptr i64 %136 to ptr
  %138 = load <8 x i32>, ptr %137, align 4
  %139 = icmp eq <8 x i32> %138, %534
  %140 = bitcast <8 x i1> %139 to i8
  %141 = icmp eq i8 %140, 0
  br i1 %141, label %146, label %142
142:
  %143 = tail call i8 @llvm.cttz.i8(i8 %140, i1 true)
  %144 = zext nneg i8 %143 to i64
  %145 = or disjoint i64 %134, %144
  br label %149
146:
  %147 = add nuw nsw i64 %134, 8
  %148 = icmp samesign ult i64 %147, %532
  br i1 %148, label %133, label %149
149:
  %150 = phi i64 [ %145, %142 ], [ %147, %146 ]
  %151 = icmp slt i64 %150, %532
  br i1 %151, label %101, label %113
152:
  %153 = and i64 %128, 3
  %154 = icmp eq i64 %153, 0
  br i1 %154, label %183, label %155
155:
  %156 = and i32 %127, 1
  %157 = icmp ne i32 %156, 0
  %158 = and i64 %128, 254
  %159 = icmp samesign ult i64 %158, 6
  %160 = select i1 %157, i1 true, i1 %159
  br i1 %160, label %535, label %161
161:
  %162 = add nsw i64 %122, %526
  %163 = add i64 %162, 4
  %164 = inttoptr i64 %163 to ptr
  %165 = load i32, ptr %164, align 4
  %166 = zext i32 %165 to i64
  %167 = shl nuw nsw i64 %166, 1
  %168 = add nsw i64 %167, %122
  %169 = add nsw i64 %168, 8
  %170 = inttoptr i64 %168 to ptr
  %171 = load i32, ptr %170, align 4
  %172 = lshr i32 %171, 1
  %173 = zext nneg i32 %172 to i64
  %174 = insertelement <8 x i32> poison, i32 %127, i64 0
  %175 = shufflevector <8 x i32> %174, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %207
176:
  %177 = add nsw i64 %162, 8
  %178 = shl i64 %224, 2
  %179 = add i64 %177, %178
  %180 = inttoptr i64 %179 to ptr
  %181 = load i32, ptr %180, align 4
  %182 = zext i32 %181 to i64
  br label %226
183:
  %184 = xor i64 %128, -7046029254386353131
  %185 = xor i64 %523, -2960836687051489901
  %186 = zext i64 %184 to i128
  %187 = zext i64 %185 to i128
  %188 = mul nuw i128 %186, %187
  %189 = lshr i128 %188, 64
  %190 = xor i128 %189, %188
  %191 = trunc i128 %190 to i64
  %192 = add i64 %122, 464
  %193 = inttoptr i64 %192 to ptr
  %194 = load i64, ptr %193, align 8
  %195 = add nsw i64 %194, -16
  %196 = and i64 %195, %191
  %197 = add nsw i64 %495, %196
  %198 = inttoptr i64 %197 to ptr
  %199 = load i64, ptr %198, align 8
  %200 = shl nuw i64 %523, 32
  %201 = or disjoint i64 %200, %128
  %202 = icmp eq i64 %199, %201
  br i1 %202, label %203, label %229
203:
  %204 = add i64 %197, 8
  %205 = inttoptr i64 %204 to ptr
  %206 = load i64, ptr %205, align 8
  br label %226
207:
  %208 = phi i64 [ 0, %161 ], [ %221, %220 ]
  %209 = shl nsw i64 %208, 2
  %210 = add nsw i64 %169, %209
  %211 = inttoptr i64 %210 to ptr
  %212 = load <8 x i32>, ptr %211, align 4
  %213 = icmp eq <8 x i32> %212, %175
  %214 = bitcast <8 x i1> %213 to i8
  %215 = icmp eq i8 %214, 0
  br i1 %215, label %220, label %216
216:
  %217 = tail call i8 @llvm.cttz.i8(i8 %214, i1 true)
  %218 = zext nneg i8 %217 to i64
  %219 = or disjoint i64 %208, %218
  br label %223
220:
  %221 = add nuw nsw i64 %208, 8
  %222 = icmp samesign ult i64 %221, %173
  br i1 %222, label %207, label %223
223:
  %224 = phi i64 [ %219, %216 ], [ %221, %220 ]
  %225 = icmp slt i64 %224, %173
  br i1 %225, label %176, label %226
226:
  %227 = phi i64 [ %206, %203 ], [ %128, %223 ], [ %182, %176 ]
  %228 = icmp eq i64 %227, 0
  br i1 %228, label %229, label %535
229:
  store i64 0, ptr %15, align 8
  call fastcc void @rename_object_3(ptr %15, i64 %1, i64 %128, i64 %523)
  %230 = load i64, ptr %15, align 8
  br label %535
231:
  br i1 %39, label %232, label %234
232:
  %233 = icmp slt i64 %536, %516
  br i1 %233, label %238, label %239
234:
  %235 = load i64, ptr %459, align 8
  store i64 0, ptr %14, align 8
  call fastcc void @compare_8(ptr %14, i64 %1, i64 %536, i64 %516)
  %236 = load i64, ptr %14, align 8
  store i64 %235, ptr %459, align 8
  %237 = icmp sgt i64 %236, -1
  br i1 %237, label %239, label %238
238:
  br label %239
239:
  %240 = phi i64 [ %536, %238 ], [ %516, %234 ], [ %516, %232 ]
  %241 = phi i64 [ 0, %238 ], [ %515, %234 ], [ %515, %232 ]
  %242 = shl i64 %241, 2
  %243 = add i64 %242, %469
  %244 = inttoptr i64 %243 to ptr
  store i32 %522, ptr %244, align 4
  %245 = icmp eq i64 %536, %240
  %246 = zext i1 %245 to i64
  %247 = add nsw i64 %241, %246
  %248 = icmp eq i64 %518, %509
  br i1 %248, label %93, label %514
249:
  %250 = phi i64 [ 1, %508 ], [ %94, %93 ]
  %251 = load i64, ptr %27, align 8
  br label %252
252:
  %253 = phi i64 [ %484, %481 ], [ %251, %249 ]
  %254 = phi i64 [ %476, %481 ], [ %250, %249 ]
  %255 = inttoptr i64 %469 to ptr
  %256 = load i32, ptr %255, align 4
  %257 = zext i32 %256 to i64
  %258 = add i64 %253, 376
  %259 = inttoptr i64 %258 to ptr
  %260 = load i64, ptr %259, align 8
  %261 = icmp eq i64 %260, %257
  br i1 %261, label %538, label %262
262:
  %263 = xor i64 %2, -7046029254386353131
  %264 = xor i64 %257, -2960836687051489901
  %265 = zext i64 %263 to i128
  %266 = zext i64 %264 to i128
  %267 = mul nuw i128 %266, %265
  %268 = lshr i128 %267, 64
  %269 = xor i128 %268, %267
  %270 = trunc i128 %269 to i64
  %271 = add i64 %253, 464
  %272 = inttoptr i64 %271 to ptr
  %273 = load i64, ptr %272, align 8
  %274 = add nsw i64 %1, 36418048
  %275 = add nsw i64 %273, -16
  %276 = and i64 %275, %270
  %277 = add nsw i64 %274, %276
  %278 = inttoptr i64 %277 to ptr
  %279 = load i64, ptr %278, align 8
  %280 = shl nuw i64 %257, 32
  %281 = or i64 %280, %2
  %282 = icmp eq i64 %279, %281
  br i1 %282, label %283, label %288
283:
  %284 = add i64 %277, 8
  %285 = inttoptr i64 %284 to ptr
  %286 = load i64, ptr %285, align 8
  %287 = icmp eq i64 %286, 0
  br i1 %287, label %288, label %538
288:
  store i64 0, ptr %13, align 8
  call fastcc void @rename_object_3(ptr %13, i64 %1, i64 %2, i64 %257)
  %289 = load i64, ptr %13, align 8
  br label %538
290:
  %291 = add i64 %87, 8
  %292 = inttoptr i64 %291 to ptr
  %293 = load i64, ptr %292, align 8
  %294 = add i64 %1, 40
  %295 = inttoptr i64 %294 to ptr
  br label %458
296:
  %297 = add i64 %1, 48
  %298 = inttoptr i64 %297 to ptr
  %299 = load i64, ptr %298, align 8
  %300 = lshr i32 %32, 1
  %301 = icmp eq i32 %300, 0
  br i1 %301, label %341, label %302
302:
  %303 = zext nneg i32 %300 to i64
  %304 = add i64 %28, 8
  %305 = and i64 %72, 3
  %306 = icmp eq i64 %305, 0
  %307 = and i32 %71, 1
  %308 = icmp ne i32 %307, 0
  %309 = and i64 %72, 254
  %310 = icmp samesign ult i64 %309, 6
  %311 = select i1 %308, i1 true, i1 %310
  %312 = insertelement <8 x i32> poison, i32 %71, i64 0
  %313 = shufflevector <8 x i32> %312, <8 x i32> poison, <8 x i32> zeroinitializer
  %314 = add nsw i64 %1, 36418048
  %315 = add i64 %1, 40
  %316 = inttoptr i64 %315 to ptr
  br label %353
317:
  br i1 %39, label %318, label %320
318:
  %319 = icmp slt i64 %438, %354
  br i1 %319, label %324, label %325
320:
  %321 = load i64, ptr %316, align 8
  store i64 0, ptr %17, align 8
  call fastcc void @compare_8(ptr %17, i64 %1, i64 %438, i64 %354)
  %322 = load i64, ptr %17, align 8
  store i64 %321, ptr %316, align 8
  %323 = icmp sgt i64 %322, -1
  br i1 %323, label %325, label %324
324:
  store i64 %299, ptr %298, align 8
  br label %325
325:
  %326 = phi i64 [ %438, %324 ], [ %354, %320 ], [ %354, %318 ]
  %327 = icmp eq i64 %438, %326
  br i1 %327, label %328, label %351
328:
  %329 = load i64, ptr %298, align 8
  %330 = inttoptr i64 %329 to ptr
  store i32 %362, ptr %330, align 4
  %331 = add nsw i64 %329, 4
  store i64 %331, ptr %298, align 8
  br label %351
332:
  %333 = load i64, ptr %298, align 8
  %334 = load i64, ptr %27, align 8
  %335 = add nsw i64 %334, %28
  %336 = inttoptr i64 %335 to ptr
  %337 = load i32, ptr %336, align 4
  %338 = lshr i32 %337, 1
  %339 = zext nneg i32 %338 to i64
  %340 = shl nuw nsw i64 %339, 2
  br label %341
341:
  %342 = phi i64 [ %340, %332 ], [ 0, %296 ]
  %343 = phi i64 [ %333, %332 ], [ %299, %296 ]
  %344 = phi i64 [ %326, %332 ], [ 0, %296 ]
  %345 = sub nsw i64 %343, %299
  %346 = icmp eq i64 %345, %342
  br i1 %346, label %347, label %348
347:
  store i64 %299, ptr %298, align 8
  br label %440
348:
  store i64 0, ptr %19, align 8
  call fastcc void @intern_6(ptr %19, i64 %1, i64 %299, i64 0)
  %349 = load i64, ptr %19, align 8
  %350 = shl i64 %349, 32
  br label %440
351:
  %352 = icmp eq i64 %356, %303
  br i1 %352, label %332, label %353
353:
  %354 = phi i64 [ 0, %302 ], [ %326, %351 ]
  %355 = phi i64 [ 0, %302 ], [ %356, %351 ]
  %356 = add nuw nsw i64 %355, 1
  %357 = load i64, ptr %27, align 8
  %358 = shl i64 %355, 2
  %359 = add i64 %304, %358
  %360 = add i64 %359, %357
  %361 = inttoptr i64 %360 to ptr
  %362 = load i32, ptr %361, align 4
  %363 = zext i32 %362 to i64
  %364 = add i64 %357, 376
  %365 = inttoptr i64 %364 to ptr
  %366 = load i64, ptr %365, align 8
  %367 = icmp eq i64 %366, %363
  br i1 %367, label %437, label %368
368:
  br i1 %306, label %391, label %369
369:
  br i1 %311, label %437, label %370
370:
  %371 = shl nuw nsw i64 %363, 1
  %372 = add nsw i64 %371, %357
  %373 = add i64 %372, 4
  %374 = inttoptr i64 %373 to ptr
  %375 = load i32, ptr %374, align 4
  %376 = zext i32 %375 to i64
  %377 = shl nuw nsw i64 %376, 1
  %378 = add nsw i64 %377, %357
  %379 = add nsw i64 %378, 8
  %380 = inttoptr i64 %378 to ptr
  %381 = load i32, ptr %380, align 4
  %382 = lshr i32 %381, 1
  %383 = zext nneg i32 %382 to i64
  br label %413
384:
  %385 = add nsw i64 %372, 8
  %386 = shl i64 %430, 2
  %387 = add i64 %385, %386
  %388 = inttoptr i64 %387 to ptr
  %389 = load i32, ptr %388, align 4
  %390 = zext i32 %389 to i64
  br label %432
391:
  %392 = xor i64 %363, -2960836687051489901
  %393 = zext i64 %392 to i128
  %394 = mul nuw i128 %393, %75
  %395 = lshr i128 %394, 64
  %396 = xor i128 %395, %394
  %397 = trunc i128 %396 to i64
  %398 = add i64 %357, 464
  %399 = inttoptr i64 %398 to ptr
  %400 = load i64, ptr %399, align 8
  %401 = add nsw i64 %400, -16
  %402 = and i64 %401, %397
  %403 = add nsw i64 %314, %402
  %404 = inttoptr i64 %403 to ptr
  %405 = load i64, ptr %404, align 8
  %406 = shl nuw i64 %363, 32
  %407 = or disjoint i64 %406, %72
  %408 = icmp eq i64 %405, %407
  br i1 %408, label %409, label %435
409:
  %410 = add i64 %403, 8
  %411 = inttoptr i64 %410 to ptr
  %412 = load i64, ptr %411, align 8
  br label %432
413:
  %414 = phi i64 [ 0, %370 ], [ %427, %426 ]
  %415 = shl nsw i64 %414, 2
  %416 = add nsw i64 %379, %415
  %417 = inttoptr i64 %416 to ptr
  %418 = load <8 x i32>, ptr %417, align 4
  %419 = icmp eq <8 x i32> %418, %313
  %420 = bitcast <8 x i1> %419 to i8
  %421 = icmp eq i8 %420, 0
  br i1 %421, label %426, label %422
422:
  %423 = tail call i8 @llvm.cttz.i8(i8 %420, i1 true)
  %424 = zext nneg i8 %423 to i64
  %425 = or disjoint i64 %414, %424
  br label %429
426:
  %427 = add nuw nsw i64 %414, 8
  %428 = icmp samesign ult i64 %427, %383
  br i1 %428, label %413, label %429
429:
  %430 = phi i64 [ %425, %422 ], [ %427, %426 ]
  %431 = icmp slt i64 %430, %383
  br i1 %431, label %384, label %432
432:
  %433 = phi i64 [ %412, %409 ], [ %72, %429 ], [ %390, %384 ]
  %434 = icmp eq i64 %433, 0
  br i1 %434, label %435, label %437
435:
  store i64 0, ptr %18, align 8
  call fastcc void @rename_object_3(ptr %18, i64 %1, i64 %72, i64 %363)
  %436 = load i64, ptr %18, align 8
  br label %437
437:
  %438 = phi i64 [ %72, %353 ], [ %433, %432 ], [ %436, %435 ], [ %72, %369 ]
  %439 = icmp eq i64 %355, 0
  br i1 %439, label %324, label %317
440:
  %441 = phi i64 [ %350, %348 ], [ %90, %347 ]
  %442 = add i64 %1, 40
  %443 = inttoptr i64 %442 to ptr
  %444 = load i64, ptr %443, align 8
  %445 = icmp eq i64 %444, 0
  br i1 %445, label %446, label %545
446:
  %447 = or i64 %441, %344
  %448 = load i64, ptr %27, align 8
  %449 = add i64 %448, 472
  %450 = inttoptr i64 %449 to ptr
  %451 = load i64, ptr %450, align 8
  %452 = add nsw i64 %451, -16
  %453 = and i64 %452, %80
  %454 = add nsw i64 %453, %84
  %455 = inttoptr i64 %454 to ptr
  store i64 %91, ptr %455, align 8
  %456 = add i64 %454, 8
  %457 = inttoptr i64 %456 to ptr
  store i64 %447, ptr %457, align 8
  br label %458
458:
  %459 = phi ptr [ %443, %446 ], [ %295, %290 ]
  %460 = phi i64 [ %447, %446 ], [ %293, %290 ]
  %461 = load i64, ptr %459, align 8
  %462 = icmp eq i64 %461, 0
  br i1 %462, label %463, label %545
463:
  %464 = load i64, ptr %27, align 8
  %465 = shl i64 %460, 1
  %466 = and i64 %465, 8589934590
  %467 = add i64 %1, 48
  %468 = inttoptr i64 %467 to ptr
  %469 = load i64, ptr %468, align 8
  %470 = lshr i64 %460, 31
  %471 = and i64 %470, 8589934590
  %472 = add nsw i64 %464, %471
  %473 = inttoptr i64 %472 to ptr
  %474 = load i32, ptr %473, align 4
  %475 = lshr i32 %474, 1
  %476 = zext nneg i32 %475 to i64
  %477 = add nsw i64 %472, 8
  %478 = add nuw nsw i64 %476, 7
  %479 = lshr i64 %478, 3
  %480 = icmp eq i64 %479, 0
  br i1 %480, label %481, label %496
481:
  %482 = shl nuw nsw i64 %476, 2
  %483 = add nsw i64 %482, %469
  store i64 %483, ptr %468, align 8
  %484 = load i64, ptr %27, align 8
  %485 = add nsw i64 %484, %45
  %486 = inttoptr i64 %485 to ptr
  %487 = load i32, ptr %486, align 4
  %488 = lshr i32 %487, 1
  %489 = icmp eq i32 %488, 0
  br i1 %489, label %252, label %490
490:
  %491 = zext nneg i32 %488 to i64
  %492 = add nuw nsw i64 %466, 8
  %493 = add i64 %492, %464
  %494 = add i64 %45, 8
  %495 = add nsw i64 %1, 36418048
  br label %508
496:
  %497 = phi i64 [ %499, %496 ], [ %479, %463 ]
  %498 = phi i64 [ %500, %496 ], [ 0, %463 ]
  %499 = add nsw i64 %497, -1
  %500 = add nuw nsw i64 %498, 8
  %501 = shl nsw i64 %498, 2
  %502 = add nsw i64 %477, %501
  %503 = add nsw i64 %501, %469
  %504 = inttoptr i64 %502 to ptr
  %505 = load <8 x i32>, ptr %504, align 4
  %506 = inttoptr i64 %503 to ptr
  store <8 x i32> %505, ptr %506, align 4
  %507 = icmp samesign ugt i64 %497, 1
  br i1 %507, label %496, label %481
508:
  %509 = phi i64 [ %476, %490 ], [ %94, %93 ]
  %510 = phi i64 [ 0, %490 ], [ %511, %93 ]
  %511 = add nuw nsw i64 %510, 1
  %512 = shl i64 %510, 2
  %513 = icmp eq i64 %509, 1
  br i1 %513, label %249, label %96
514:
  %515 = phi i64 [ 0, %98 ], [ %247, %239 ]
  %516 = phi i64 [ 0, %98 ], [ %240, %239 ]
  %517 = phi i64 [ 0, %98 ], [ %518, %239 ]
  %518 = add nuw nsw i64 %517, 1
  %519 = shl i64 %517, 2
  %520 = add i64 %519, %469
  %521 = inttoptr i64 %520 to ptr
  %522 = load i32, ptr %521, align 4
  %523 = zext i32 %522 to i64
  %524 = load i32, ptr %100, align 4
  %525 = load i64, ptr %27, align 8
  %526 = shl nuw nsw i64 %523, 1
  %527 = add nsw i64 %525, %526
  %528 = add nsw i64 %527, 8
  %529 = inttoptr i64 %527 to ptr
  %530 = load i32, ptr %529, align 4
  %531 = lshr i32 %530, 1
  %532 = zext nneg i32 %531 to i64
  %533 = insertelement <8 x i32> poison, i32 %524, i64 0
  %534 = shufflevector <8 x i32> %533, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %133
535:
  %536 = phi i64 [ %128, %113 ], [ %227, %226 ], [ %230, %229 ], [ %128, %155 ]
  %537 = icmp eq i64 %517, 0
  br i1 %537, label %238, label %231
538:
  %539 = phi i64 [ %2, %252 ], [ %286, %283 ], [ %289, %288 ]
  %540 = shl nsw i64 %254, 2
  %541 = add nsw i64 %540, %469
  store i64 %541, ptr %468, align 8
  store i64 0, ptr %20, align 8
  call fastcc void @intern_6(ptr %20, i64 %1, i64 %469, i64 0)
  %542 = load i64, ptr %20, align 8
  %543 = shl i64 %542, 32
  %544 = or i64 %543, %539
  br label %545
545:
  %546 = phi i64 [ %544, %538 ], [ 0, %458 ], [ 0, %440 ]
  br label %1248
547:
  %548 = icmp eq i64 %42, 0
  %549 = or i64 %4, %42
  %550 = or i64 %549, %38
  %551 = icmp eq i64 %550, 0
  br i1 %551, label %552, label %1078
552:
  %553 = shl nsw i64 %2, 1
  %554 = add nsw i64 %29, %553
  %555 = add nsw i64 %554, 8
  %556 = inttoptr i64 %554 to ptr
  %557 = load i32, ptr %556, align 4
  %558 = lshr i32 %557, 1
  %559 = zext nneg i32 %558 to i64
  %560 = add i64 %1, 48
  %561 = inttoptr i64 %560 to ptr
  %562 = load i64, ptr %561, align 8
  %563 = lshr i32 %32, 1
  %564 = icmp eq i32 %563, 0
  br i1 %564, label %659, label %565
565:
  %566 = zext nneg i32 %563 to i64
  %567 = add i64 %28, 8
  %568 = icmp eq i32 %558, 0
  %569 = add nsw i64 %1, 36418048
  br label %826
570:
  %571 = and i64 %850, 3
  %572 = icmp eq i64 %571, 0
  br i1 %572, label %601, label %573
573:
  %574 = and i32 %849, 1
  %575 = icmp ne i32 %574, 0
  %576 = and i64 %850, 254
  %577 = icmp samesign ult i64 %576, 6
  %578 = select i1 %575, i1 true, i1 %577
  br i1 %578, label %856, label %579
579:
  %580 = add nsw i64 %851, %838
  %581 = add i64 %580, 4
  %582 = inttoptr i64 %581 to ptr
  %583 = load i32, ptr %582, align 4
  %584 = zext i32 %583 to i64
  %585 = shl nuw nsw i64 %584, 1
  %586 = add nsw i64 %585, %851
  %587 = add nsw i64 %586, 8
  %588 = inttoptr i64 %586 to ptr
  %589 = load i32, ptr %588, align 4
  %590 = lshr i32 %589, 1
  %591 = zext nneg i32 %590 to i64
  %592 = insertelement <8 x i32> poison, i32 %849, i64 0
  %593 = shufflevector <8 x i32> %592, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %622
594:
  %595 = add nsw i64 %580, 8
  %596 = shl i64 %639, 2
  %597 = add i64 %595, %596
  %598 = inttoptr i64 %597 to ptr
  %599 = load i32, ptr %598, align 4
  %600 = zext i32 %599 to i64
  br label %641
601:
  %602 = xor i64 %850, -7046029254386353131
  %603 = zext i64 %602 to i128
  %604 = mul nuw i128 %603, %840
  %605 = lshr i128 %604, 64
  %606 = xor i128 %605, %604
  %607 = trunc i128 %606 to i64
  %608 = add i64 %851, 464
  %609 = inttoptr i64 %608 to ptr
  %610 = load i64, ptr %609, align 8
  %611 = add nsw i64 %610, -16
  %612 = and i64 %611, %607
  %613 = add nsw i64 %569, %612
  %614 = inttoptr i64 %613 to ptr
  %615 = load i64, ptr %614, align 8
  %616 = or disjoint i64 %841, %850
  %617 = icmp eq i64 %615, %616
  br i1 %617, label %618, label %644
618:
  %619 = add i64 %613, 8
  %620 = inttoptr i64 %619 to ptr
  %621 = load i64, ptr %620, align 8
  br label %641
622:
  %623 = phi i64 [ 0, %579 ], [ %636, %635 ]
  %624 = shl nsw i64 %623, 2
  %625 = add nsw i64 %587, %624
  %626 = inttoptr i64 %625 to ptr
  %627 = load <8 x i32>, ptr %626, align 4
  %628 = icmp eq <8 x i32> %627, %593
  %629 = bitcast <8 x i1> %628 to i8
  %630 = icmp eq i8 %629, 0
  br i1 %630, label %635, label %631
631:
  %632 = tail call i8 @llvm.cttz.i8(i8 %629, i1 true)
  %633 = zext nneg i8 %632 to i64
  %634 = or disjoint i64 %623, %633
  br label %638
635:
  %636 = add nuw nsw i64 %623, 8
  %637 = icmp samesign ult i64 %636, %591
  br i1 %637, label %622, label %638
638:
  %639 = phi i64 [ %634, %631 ], [ %636, %635 ]
  %640 = icmp slt i64 %639, %591
  br i1 %640, label %594, label %641
641:
  %642 = phi i64 [ %621, %618 ], [ %850, %638 ], [ %600, %594 ]
  %643 = icmp eq i64 %642, 0
  br i1 %643, label %644, label %856
644:
  store i64 0, ptr %10, align 8
  call fastcc void @rename_object_3(ptr %10, i64 %1, i64 %850, i64 %836)
  %645 = load i64, ptr %10, align 8
  br label %856
646:
  %647 = phi i64 [ 0, %826 ], [ %866, %856 ]
  %648 = icmp eq i64 %828, 0
  %649 = icmp slt i64 %647, %827
  %650 = select i1 %648, i1 true, i1 %649
  br i1 %650, label %651, label %652
651:
  store i64 %562, ptr %561, align 8
  br label %652
652:
  %653 = phi i64 [ %647, %651 ], [ %827, %646 ]
  %654 = icmp eq i64 %647, %653
  br i1 %654, label %655, label %824
655:
  %656 = load i64, ptr %561, align 8
  %657 = inttoptr i64 %656 to ptr
  store i32 %835, ptr %657, align 4
  %658 = add nsw i64 %656, 4
  store i64 %658, ptr %561, align 8
  br label %824
659:
  store i64 0, ptr %11, align 8
  call fastcc void @intern_6(ptr %11, i64 %1, i64 %562, i64 0)
  %660 = load i64, ptr %11, align 8
  %661 = add i64 %1, 40
  %662 = inttoptr i64 %661 to ptr
  %663 = load i64, ptr %662, align 8
  %664 = icmp eq i64 %663, 0
  br i1 %664, label %665, label %1076
665:
  %666 = shl nsw i64 %660, 1
  %667 = load i64, ptr %27, align 8
  %668 = add i64 %666, 8
  %669 = add i64 %667, %668
  %670 = inttoptr i64 %669 to ptr
  %671 = load i32, ptr %670, align 4
  %672 = zext i32 %671 to i64
  %673 = add i64 %667, 376
  %674 = inttoptr i64 %673 to ptr
  %675 = load i64, ptr %674, align 8
  %676 = icmp eq i64 %675, %672
  br i1 %676, label %951, label %868
677:
  %678 = icmp eq i64 %967, %961
  br i1 %678, label %1073, label %966
679:
  %680 = icmp eq i64 %974, %559
  br i1 %680, label %677, label %972
681:
  %682 = load i64, ptr %561, align 8
  %683 = load i64, ptr %27, align 8
  %684 = add nsw i64 %683, %666
  %685 = inttoptr i64 %684 to ptr
  %686 = load i32, ptr %685, align 4
  %687 = lshr i32 %686, 1
  %688 = icmp eq i32 %687, 0
  br i1 %688, label %720, label %689
689:
  %690 = zext nneg i32 %687 to i64
  %691 = and i64 %2, 3
  %692 = icmp eq i64 %691, 0
  %693 = and i64 %2, 1
  %694 = icmp ne i64 %693, 0
  %695 = and i64 %2, 254
  %696 = icmp samesign ult i64 %695, 6
  %697 = select i1 %694, i1 true, i1 %696
  %698 = trunc i64 %2 to i32
  %699 = insertelement <8 x i32> poison, i32 %698, i64 0
  %700 = shufflevector <8 x i32> %699, <8 x i32> poison, <8 x i32> zeroinitializer
  %701 = xor i64 %2, -7046029254386353131
  %702 = zext i64 %701 to i128
  br label %731
703:
  store i64 %682, ptr %561, align 8
  br label %704
704:
  %705 = phi i64 [ %816, %703 ], [ %732, %815 ]
  %706 = icmp eq i64 %816, %705
  br i1 %706, label %707, label %729
707:
  %708 = load i64, ptr %561, align 8
  %709 = inttoptr i64 %708 to ptr
  store i32 %740, ptr %709, align 4
  %710 = add nsw i64 %708, 4
  store i64 %710, ptr %561, align 8
  br label %729
711:
  %712 = load i64, ptr %561, align 8
  %713 = load i64, ptr %27, align 8
  %714 = add nsw i64 %713, %666
  %715 = inttoptr i64 %714 to ptr
  %716 = load i32, ptr %715, align 4
  %717 = lshr i32 %716, 1
  %718 = zext nneg i32 %717 to i64
  %719 = shl nuw nsw i64 %718, 2
  br label %720
720:
  %721 = phi i64 [ %719, %711 ], [ 0, %681 ]
  %722 = phi i64 [ %712, %711 ], [ %682, %681 ]
  %723 = phi i64 [ %705, %711 ], [ 0, %681 ]
  %724 = sub nsw i64 %722, %682
  %725 = icmp eq i64 %724, %721
  br i1 %725, label %726, label %727
726:
  store i64 %682, ptr %561, align 8
  br label %820
727:
  store i64 0, ptr %7, align 8
  call fastcc void @intern_6(ptr %7, i64 %1, i64 %682, i64 0)
  %728 = load i64, ptr %7, align 8
  br label %820
729:
  %730 = icmp eq i64 %734, %690
  br i1 %730, label %711, label %731
731:
  %732 = phi i64 [ 0, %689 ], [ %705, %729 ]
  %733 = phi i64 [ 0, %689 ], [ %734, %729 ]
  %734 = add nuw nsw i64 %733, 1
  %735 = load i64, ptr %27, align 8
  %736 = shl i64 %733, 2
  %737 = add i64 %736, %668
  %738 = add i64 %737, %735
  %739 = inttoptr i64 %738 to ptr
  %740 = load i32, ptr %739, align 4
  %741 = zext i32 %740 to i64
  %742 = add i64 %735, 376
  %743 = inttoptr i64 %742 to ptr
  %744 = load i64, ptr %743, align 8
  %745 = icmp eq i64 %744, %741
  br i1 %745, label %815, label %746
746:
  br i1 %692, label %769, label %747
747:
  br i1 %697, label %815, label %748
748:
  %749 = shl nuw nsw i64 %741, 1
  %750 = add nsw i64 %749, %735
  %751 = add i64 %750, 4
  %752 = inttoptr i64 %751 to ptr
  %753 = load i32, ptr %752, align 4
  %754 = zext i32 %753 to i64
  %755 = shl nuw nsw i64 %754, 1
  %756 = add nsw i64 %755, %735
  %757 = add nsw i64 %756, 8
  %758 = inttoptr i64 %756 to ptr
  %759 = load i32, ptr %758, align 4
  %760 = lshr i32 %759, 1
  %761 = zext nneg i32 %760 to i64
  br label %791
762:
  %763 = add nsw i64 %750, 8
  %764 = shl i64 %808, 2
  %765 = add i64 %763, %764
  %766 = inttoptr i64 %765 to ptr
  %767 = load i32, ptr %766, align 4
  %768 = zext i32 %767 to i64
  br label %810
769:
  %770 = xor i64 %741, -2960836687051489901
  %771 = zext i64 %770 to i128
  %772 = mul nuw i128 %771, %702
  %773 = lshr i128 %772, 64
  %774 = xor i128 %773, %772
  %775 = trunc i128 %774 to i64
  %776 = add i64 %735, 464
  %777 = inttoptr i64 %776 to ptr
  %778 = load i64, ptr %777, align 8
  %779 = add nsw i64 %778, -16
  %780 = and i64 %779, %775
  %781 = add nsw i64 %780, %965
  %782 = inttoptr i64 %781 to ptr
  %783 = load i64, ptr %782, align 8
  %784 = shl nuw i64 %741, 32
  %785 = or i64 %784, %2
  %786 = icmp eq i64 %783, %785
  br i1 %786, label %787, label %813
787:
  %788 = add i64 %781, 8
  %789 = inttoptr i64 %788 to ptr
  %790 = load i64, ptr %789, align 8
  br label %810
791:
  %792 = phi i64 [ 0, %748 ], [ %805, %804 ]
  %793 = shl nsw i64 %792, 2
  %794 = add nsw i64 %757, %793
  %795 = inttoptr i64 %794 to ptr
  %796 = load <8 x i32>, ptr %795, align 4
  %797 = icmp eq <8 x i32> %796, %700
  %798 = bitcast <8 x i1> %797 to i8
  %799 = icmp eq i8 %798, 0
  br i1 %799, label %804, label %800
800:
  %801 = tail call i8 @llvm.cttz.i8(i8 %798, i1 true)
  %802 = zext nneg i8 %801 to i64
  %803 = or disjoint i64 %792, %802
  br label %807
804:
  %805 = add nuw nsw i64 %792, 8
  %806 = icmp samesign ult i64 %805, %761
  br i1 %806, label %791, label %807
807:
  %808 = phi i64 [ %803, %800 ], [ %805, %804 ]
  %809 = icmp slt i64 %808, %761
  br i1 %809, label %762, label %810
810:
  %811 = phi i64 [ %790, %787 ], [ %2, %807 ], [ %768, %762 ]
  %812 = icmp eq i64 %811, 0
  br i1 %812, label %813, label %815
813:
  store i64 0, ptr %6, align 8
  call fastcc void @rename_object_3(ptr %6, i64 %1, i64 %2, i64 %741)
  %814 = load i64, ptr %6, align 8
  br label %815
815:
  %816 = phi i64 [ %2, %731 ], [ %811, %810 ], [ %814, %813 ], [ %2, %747 ]
  %817 = icmp eq i64 %733, 0
  %818 = icmp slt i64 %816, %732
  %819 = select i1 %817, i1 true, i1 %818
  br i1 %819, label %703, label %704
820:
  %821 = phi i64 [ %728, %727 ], [ %660, %726 ]
  %822 = shl i64 %821, 32
  %823 = or i64 %822, %723
  br label %1076
824:
  %825 = icmp eq i64 %829, %566
  br i1 %825, label %659, label %826
826:
  %827 = phi i64 [ 0, %565 ], [ %653, %824 ]
  %828 = phi i64 [ 0, %565 ], [ %829, %824 ]
  %829 = add nuw nsw i64 %828, 1
  %830 = load i64, ptr %27, align 8
  %831 = shl i64 %828, 2
  %832 = add i64 %567, %831
  %833 = add i64 %832, %830
  %834 = inttoptr i64 %833 to ptr
  %835 = load i32, ptr %834, align 4
  %836 = zext i32 %835 to i64
  br i1 %568, label %646, label %837
837:
  %838 = shl nuw nsw i64 %836, 1
  %839 = xor i64 %836, -2960836687051489901
  %840 = zext i64 %839 to i128
  %841 = shl nuw i64 %836, 32
  br label %842
842:
  %843 = phi i64 [ 0, %837 ], [ %866, %856 ]
  %844 = phi i64 [ 0, %837 ], [ %845, %856 ]
  %845 = add nuw nsw i64 %844, 1
  %846 = shl i64 %844, 2
  %847 = add i64 %846, %555
  %848 = inttoptr i64 %847 to ptr
  %849 = load i32, ptr %848, align 4
  %850 = zext i32 %849 to i64
  %851 = load i64, ptr %27, align 8
  %852 = add i64 %851, 376
  %853 = inttoptr i64 %852 to ptr
  %854 = load i64, ptr %853, align 8
  %855 = icmp eq i64 %854, %836
  br i1 %855, label %856, label %570
856:
  %857 = phi i64 [ %850, %842 ], [ %642, %641 ], [ %645, %644 ], [ %850, %573 ]
  %858 = lshr i64 %857, 32
  %859 = xor i64 %858, %857
  %860 = mul i64 %859, -2960836687051489901
  %861 = lshr i64 %860, 32
  %862 = xor i64 %861, %860
  %863 = mul i64 %862, -2960836687051489901
  %864 = lshr i64 %863, 32
  %865 = xor i64 %864, %863
  %866 = add nsw i64 %865, %843
  %867 = icmp eq i64 %845, %559
  br i1 %867, label %646, label %842
868:
  %869 = and i64 %2, 3
  %870 = icmp eq i64 %869, 0
  br i1 %870, label %901, label %871
871:
  %872 = and i64 %2, 1
  %873 = icmp ne i64 %872, 0
  %874 = and i64 %2, 254
  %875 = icmp samesign ult i64 %874, 6
  %876 = select i1 %873, i1 true, i1 %875
  br i1 %876, label %951, label %877
877:
  %878 = shl nuw nsw i64 %672, 1
  %879 = add nsw i64 %878, %667
  %880 = add i64 %879, 4
  %881 = inttoptr i64 %880 to ptr
  %882 = load i32, ptr %881, align 4
  %883 = zext i32 %882 to i64
  %884 = shl nuw nsw i64 %883, 1
  %885 = add nsw i64 %884, %667
  %886 = add nsw i64 %885, 8
  %887 = inttoptr i64 %885 to ptr
  %888 = load i32, ptr %887, align 4
  %889 = lshr i32 %888, 1
  %890 = zext nneg i32 %889 to i64
  %891 = trunc i64 %2 to i32
  %892 = insertelement <8 x i32> poison, i32 %891, i64 0
  %893 = shufflevector <8 x i32> %892, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %926
894:
  %895 = add nsw i64 %879, 8
  %896 = shl i64 %943, 2
  %897 = add i64 %895, %896
  %898 = inttoptr i64 %897 to ptr
  %899 = load i32, ptr %898, align 4
  %900 = zext i32 %899 to i64
  br label %945
901:
  %902 = xor i64 %2, -7046029254386353131
  %903 = xor i64 %672, -2960836687051489901
  %904 = zext i64 %902 to i128
  %905 = zext i64 %903 to i128
  %906 = mul nuw i128 %905, %904
  %907 = lshr i128 %906, 64
  %908 = xor i128 %907, %906
  %909 = trunc i128 %908 to i64
  %910 = add i64 %667, 464
  %911 = inttoptr i64 %910 to ptr
  %912 = load i64, ptr %911, align 8
  %913 = add nsw i64 %1, 36418048
  %914 = add nsw i64 %912, -16
  %915 = and i64 %914, %909
  %916 = add nsw i64 %913, %915
  %917 = inttoptr i64 %916 to ptr
  %918 = load i64, ptr %917, align 8
  %919 = shl nuw i64 %672, 32
  %920 = or i64 %919, %2
  %921 = icmp eq i64 %918, %920
  br i1 %921, label %922, label %948
922:
  %923 = add i64 %916, 8
  %924 = inttoptr i64 %923 to ptr
  %925 = load i64, ptr %924, align 8
  br label %945
926:
  %927 = phi i64 [ 0, %877 ], [ %940, %939 ]
  %928 = shl nsw i64 %927, 2
  %929 = add nsw i64 %886, %928
  %930 = inttoptr i64 %929 to ptr
  %931 = load <8 x i32>, ptr %930, align 4
  %932 = icmp eq <8 x i32> %931, %893
  %933 = bitcast <8 x i1> %932 to i8
  %934 = icmp eq i8 %933, 0
  br i1 %934, label %939, label %935
935:
  %936 = tail call i8 @llvm.cttz.i8(i8 %933, i1 true)
  %937 = zext nneg i8 %936 to i64
  %938 = or disjoint i64 %927, %937
  br label %942
939:
  %940 = add nuw nsw i64 %927, 8
  %941 = icmp samesign ult i64 %940, %890
  br i1 %941, label %926, label %942
942:
  %943 = phi i64 [ %938, %935 ], [ %940, %939 ]
  %944 = icmp slt i64 %943, %890
  br i1 %944, label %894, label %945
945:
  %946 = phi i64 [ %925, %922 ], [ %2, %942 ], [ %900, %894 ]
  %947 = icmp eq i64 %946, 0
  br i1 %947, label %948, label %951
948:
  store i64 0, ptr %9, align 8
  call fastcc void @rename_object_3(ptr %9, i64 %1, i64 %2, i64 %672)
  %949 = load i64, ptr %9, align 8
  %950 = load i64, ptr %27, align 8
  br label %951
951:
  %952 = phi i64 [ %667, %665 ], [ %667, %945 ], [ %950, %948 ], [ %667, %871 ]
  %953 = phi i64 [ %2, %665 ], [ %946, %945 ], [ %949, %948 ], [ %2, %871 ]
  %954 = add nsw i64 %952, %666
  %955 = inttoptr i64 %954 to ptr
  %956 = load i32, ptr %955, align 4
  %957 = lshr i32 %956, 1
  %958 = zext nneg i32 %957 to i64
  %959 = add nsw i64 %958, -1
  %960 = icmp ult i32 %956, 4
  %961 = select i1 %960, i64 0, i64 %959
  %962 = icmp sgt i64 %961, 0
  br i1 %962, label %963, label %1073
963:
  %964 = icmp eq i32 %558, 0
  %965 = add nsw i64 %1, 36418048
  br label %966
966:
  %967 = phi i64 [ 1, %963 ], [ %968, %677 ]
  %968 = add nuw nsw i64 %967, 1
  br i1 %964, label %677, label %969
969:
  %970 = shl i64 %967, 2
  %971 = add i64 %970, %668
  br label %972
972:
  %973 = phi i64 [ 0, %969 ], [ %974, %679 ]
  %974 = add nuw nsw i64 %973, 1
  %975 = shl i64 %973, 2
  %976 = add i64 %975, %555
  %977 = inttoptr i64 %976 to ptr
  %978 = load i32, ptr %977, align 4
  %979 = zext i32 %978 to i64
  %980 = load i64, ptr %27, align 8
  %981 = add i64 %971, %980
  %982 = inttoptr i64 %981 to ptr
  %983 = load i32, ptr %982, align 4
  %984 = zext i32 %983 to i64
  %985 = add i64 %980, 376
  %986 = inttoptr i64 %985 to ptr
  %987 = load i64, ptr %986, align 8
  %988 = icmp eq i64 %987, %984
  br i1 %988, label %1069, label %989
989:
  %990 = and i64 %979, 3
  %991 = icmp eq i64 %990, 0
  br i1 %991, label %1021, label %992
992:
  %993 = and i32 %978, 1
  %994 = icmp ne i32 %993, 0
  %995 = and i64 %979, 254
  %996 = icmp samesign ult i64 %995, 6
  %997 = select i1 %994, i1 true, i1 %996
  br i1 %997, label %1069, label %998
998:
  %999 = shl nuw nsw i64 %984, 1
  %1000 = add nsw i64 %999, %980
  %1001 = add i64 %1000, 4
  %1002 = inttoptr i64 %1001 to ptr
  %1003 = load i32, ptr %1002, align 4
  %1004 = zext i32 %1003 to i64
  %1005 = shl nuw nsw i64 %1004, 1
  %1006 = add nsw i64 %1005, %980
  %1007 = add nsw i64 %1006, 8
  %1008 = inttoptr i64 %1006 to ptr
  %1009 = load i32, ptr %1008, align 4
  %1010 = lshr i32 %1009, 1
  %1011 = zext nneg i32 %1010 to i64
  %1012 = insertelement <8 x i32> poison, i32 %978, i64 0
  %1013 = shufflevector <8 x i32> %1012, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %1045
1014:
  %1015 = add nsw i64 %1000, 8
  %1016 = shl i64 %1062, 2
  %1017 = add i64 %1015, %1016
  %1018 = inttoptr i64 %1017 to ptr
  %1019 = load i32, ptr %1018, align 4
  %1020 = zext i32 %1019 to i64
  br label %1064
1021:
  %1022 = xor i64 %979, -7046029254386353131
  %1023 = xor i64 %984, -2960836687051489901
  %1024 = zext i64 %1022 to i128
  %1025 = zext i64 %1023 to i128
  %1026 = mul nuw i128 %1025, %1024
  %1027 = lshr i128 %1026, 64
  %1028 = xor i128 %1027, %1026
  %1029 = trunc i128 %1028 to i64
  %1030 = add i64 %980, 464
  %1031 = inttoptr i64 %1030 to ptr
  %1032 = load i64, ptr %1031, align 8
  %1033 = add nsw i64 %1032, -16
  %1034 = and i64 %1033, %1029
  %1035 = add nsw i64 %1034, %965
  %1036 = inttoptr i64 %1035 to ptr
  %1037 = load i64, ptr %1036, align 8
  %1038 = shl nuw i64 %984, 32
  %1039 = or disjoint i64 %1038, %979
  %1040 = icmp eq i64 %1037, %1039
  br i1 %1040, label %1041, label %1067
1041:
  %1042 = add i64 %1035, 8
  %1043 = inttoptr i64 %1042 to ptr
  %1044 = load i64, ptr %1043, align 8
  br label %1064
1045:
  %1046 = phi i64 [ 0, %998 ], [ %1059, %1058 ]
  %1047 = shl nsw i64 %1046, 2
  %1048 = add nsw i64 %1007, %1047
  %1049 = inttoptr i64 %1048 to ptr
  %1050 = load <8 x i32>, ptr %1049, align 4
  %1051 = icmp eq <8 x i32> %1050, %1013
  %1052 = bitcast <8 x i1> %1051 to i8
  %1053 = icmp eq i8 %1052, 0
  br i1 %1053, label %1058, label %1054
1054:
  %1055 = tail call i8 @llvm.cttz.i8(i8 %1052, i1 true)
  %1056 = zext nneg i8 %1055 to i64
  %1057 = or disjoint i64 %1046, %1056
  br label %1061
1058:
  %1059 = add nuw nsw i64 %1046, 8
  %1060 = icmp samesign ult i64 %1059, %1011
  br i1 %1060, label %1045, label %1061
1061:
  %1062 = phi i64 [ %1057, %1054 ], [ %1059, %1058 ]
  %1063 = icmp slt i64 %1062, %1011
  br i1 %1063, label %1014, label %1064
1064:
  %1065 = phi i64 [ %1044, %1041 ], [ %979, %1061 ], [ %1020, %1014 ]
  %1066 = icmp eq i64 %1065, 0
  br i1 %1066, label %1067, label %1069
1067:
  store i64 0, ptr %8, align 8
  call fastcc void @rename_object_3(ptr %8, i64 %1, i64 %979, i64 %984)
  %1068 = load i64, ptr %8, align 8
  br label %1069
1069:
  %1070 = phi i64 [ %979, %972 ], [ %1065, %1064 ], [ %1068, %1067 ], [ %979, %992 ]
  store i64 0, ptr %12, align 8
  call fastcc void @find_position_5(ptr %12, i64 %1, i64 %953, i64 %1070)
  %1071 = load i64, ptr %12, align 8
  %1072 = icmp slt i64 %1071, 0
  br i1 %1072, label %681, label %679
1073:
  %1074 = shl i64 %660, 32
  %1075 = or i64 %953, %1074
  br label %1076
1076:
  %1077 = phi i64 [ %1075, %1073 ], [ %823, %820 ], [ 0, %659 ]
  br label %1248
1078:
  %1079 = phi i1 [ false, %44 ], [ %548, %547 ], [ false, %51 ]
  %1080 = and i64 %2, 3
  %1081 = icmp eq i64 %1080, 0
  br i1 %1081, label %1082, label %1100
1082:
  %1083 = shl nsw i64 %2, 1
  %1084 = add nsw i64 %29, %1083
  %1085 = inttoptr i64 %1084 to ptr
  %1086 = load i32, ptr %1085, align 4
  %1087 = icmp ult i32 %1086, 10
  br i1 %1087, label %1100, label %1088
1088:
  %1089 = and i32 %1086, 1
  %1090 = icmp eq i32 %1089, 0
  %1091 = or i1 %43, %1090
  br i1 %1091, label %1092, label %1100
1092:
  br i1 %1079, label %1093, label %1345
1093:
  %1094 = phi i64 [ %1349, %1345 ], [ %2, %1092 ]
  call fastcc void @narrow_by_elements_10(ptr %25, i64 %1, i64 %1094, i64 %3, i64 %4)
  %1095 = load i64, ptr %25, align 8
  %1096 = load i64, ptr %27, align 8
  %1097 = shl nsw i64 %1095, 1
  %1098 = add nsw i64 %1096, %1097
  %1099 = inttoptr i64 %1098 to ptr
  br label %1100
1100:
  %1101 = phi ptr [ %31, %1088 ], [ %31, %1078 ], [ %1099, %1093 ], [ %31, %1082 ]
  %1102 = phi i64 [ %28, %1088 ], [ %28, %1078 ], [ %1097, %1093 ], [ %28, %1082 ]
  %1103 = phi i64 [ %3, %1088 ], [ %3, %1078 ], [ %1095, %1093 ], [ %3, %1082 ]
  store i64 0, ptr %23, align 8
  %1104 = add i64 %1, 48
  %1105 = inttoptr i64 %1104 to ptr
  %1106 = load i64, ptr %1105, align 8
  %1107 = load i32, ptr %1101, align 4
  %1108 = lshr i32 %1107, 1
  %1109 = icmp eq i32 %1108, 0
  br i1 %1109, label %1146, label %1110
1110:
  %1111 = zext nneg i32 %1108 to i64
  %1112 = add i64 %1102, 8
  %1113 = and i64 %2, 1
  %1114 = icmp ne i64 %1113, 0
  %1115 = and i64 %2, 254
  %1116 = icmp samesign ult i64 %1115, 6
  %1117 = select i1 %1114, i1 true, i1 %1116
  %1118 = trunc i64 %2 to i32
  %1119 = insertelement <8 x i32> poison, i32 %1118, i64 0
  %1120 = shufflevector <8 x i32> %1119, <8 x i32> poison, <8 x i32> zeroinitializer
  %1121 = xor i64 %2, -7046029254386353131
  %1122 = zext i64 %1121 to i128
  %1123 = add nsw i64 %1, 36418048
  %1124 = add i64 %1, 40
  %1125 = inttoptr i64 %1124 to ptr
  br label %1161
1126:
  store i64 0, ptr %21, align 8
  br i1 %39, label %1127, label %1129
1127:
  %1128 = icmp slt i64 %1246, %1162
  br i1 %1128, label %1133, label %1134
1129:
  %1130 = load i64, ptr %1125, align 8
  call fastcc void @compare_8(ptr %21, i64 %1, i64 %1246, i64 %1162)
  %1131 = load i64, ptr %21, align 8
  store i64 %1130, ptr %1125, align 8
  %1132 = icmp sgt i64 %1131, -1
  br i1 %1132, label %1134, label %1133
1133:
  store i64 %1106, ptr %1105, align 8
  br label %1134
1134:
  %1135 = phi i64 [ %1246, %1133 ], [ %1162, %1129 ], [ %1162, %1127 ]
  %1136 = icmp eq i64 %1246, %1135
  br i1 %1136, label %1137, label %1159
1137:
  %1138 = load i64, ptr %1105, align 8
  %1139 = inttoptr i64 %1138 to ptr
  store i32 %1170, ptr %1139, align 4
  %1140 = add nsw i64 %1138, 4
  store i64 %1140, ptr %1105, align 8
  br label %1159
1141:
  %1142 = load i64, ptr %1105, align 8
  %1143 = load i64, ptr %27, align 8
  %1144 = add nsw i64 %1143, %1102
  %1145 = inttoptr i64 %1144 to ptr
  br label %1146
1146:
  %1147 = phi ptr [ %1145, %1141 ], [ %1101, %1100 ]
  %1148 = phi i64 [ %1142, %1141 ], [ %1106, %1100 ]
  %1149 = phi i64 [ %1135, %1141 ], [ 0, %1100 ]
  %1150 = sub nsw i64 %1148, %1106
  %1151 = load i32, ptr %1147, align 4
  %1152 = lshr i32 %1151, 1
  %1153 = zext nneg i32 %1152 to i64
  %1154 = shl nuw nsw i64 %1153, 2
  %1155 = icmp eq i64 %1150, %1154
  br i1 %1155, label %1156, label %1157
1156:
  store i64 %1106, ptr %1105, align 8
  br label %1350
1157:
  store i64 0, ptr %23, align 8
  call fastcc void @intern_6(ptr %23, i64 %1, i64 %1106, i64 0)
  %1158 = load i64, ptr %23, align 8
  br label %1350
1159:
  %1160 = icmp eq i64 %1164, %1111
  br i1 %1160, label %1141, label %1161
1161:
  %1162 = phi i64 [ 0, %1110 ], [ %1135, %1159 ]
  %1163 = phi i64 [ 0, %1110 ], [ %1164, %1159 ]
  %1164 = add nuw nsw i64 %1163, 1
  %1165 = load i64, ptr %27, align 8
  %1166 = shl i64 %1163, 2
  %1167 = add i64 %1112, %1166
  %1168 = add i64 %1167, %1165
  %1169 = inttoptr i64 %1168 to ptr
  %1170 = load i32, ptr %1169, align 4
  %1171 = zext i32 %1170 to i64
  store i64 0, ptr %22, align 8
  %1172 = add i64 %1165, 376
  %1173 = inttoptr i64 %1172 to ptr
  %1174 = load i64, ptr %1173, align 8
  %1175 = icmp eq i64 %1174, %1171
  br i1 %1175, label %1245, label %1220
1176:
  br i1 %1117, label %1245, label %1177
1177:
  %1178 = shl nuw nsw i64 %1171, 1
  %1179 = add nsw i64 %1178, %1165
  %1180 = add i64 %1179, 4
  %1181 = inttoptr i64 %1180 to ptr
  %1182 = load i32, ptr %1181, align 4
  %1183 = zext i32 %1182 to i64
  %1184 = shl nuw nsw i64 %1183, 1
  %1185 = add nsw i64 %1184, %1165
  %1186 = add nsw i64 %1185, 8
  %1187 = inttoptr i64 %1185 to ptr
  %1188 = load i32, ptr %1187, align 4
  %1189 = lshr i32 %1188, 1
  %1190 = zext nneg i32 %1189 to i64
  br label %1221
1191:
  %1192 = add nsw i64 %1179, 8
  %1193 = shl i64 %1238, 2
  %1194 = add i64 %1192, %1193
  %1195 = inttoptr i64 %1194 to ptr
  %1196 = load i32, ptr %1195, align 4
  %1197 = zext i32 %1196 to i64
  br label %1240
1198:
  %1199 = xor i64 %1171, -2960836687051489901
  %1200 = zext i64 %1199 to i128
  %1201 = mul nuw i128 %1200, %1122
  %1202 = lshr i128 %1201, 64
  %1203 = xor i128 %1202, %1201
  %1204 = trunc i128 %1203 to i64
  %1205 = add i64 %1165, 464
  %1206 = inttoptr i64 %1205 to ptr
  %1207 = load i64, ptr %1206, align 8
  %1208 = add nsw i64 %1207, -16
  %1209 = and i64 %1208, %1204
  %1210 = add nsw i64 %1123, %1209
  %1211 = inttoptr i64 %1210 to ptr
  %1212 = load i64, ptr %1211, align 8
  %1213 = shl nuw i64 %1171, 32
  %1214 = or i64 %1213, %2
  %1215 = icmp eq i64 %1212, %1214
  br i1 %1215, label %1216, label %1243
1216:
  %1217 = add i64 %1210, 8
  %1218 = inttoptr i64 %1217 to ptr
  %1219 = load i64, ptr %1218, align 8
  br label %1240
1220:
  br i1 %1081, label %1198, label %1176
1221:
  %1222 = phi i64 [ 0, %1177 ], [ %1235, %1234 ]
  %1223 = shl nsw i64 %1222, 2
  %1224 = add nsw i64 %1186, %1223
  %1225 = inttoptr i64 %1224 to ptr
  %1226 = load <8 x i32>, ptr %1225, align 4
  %1227 = icmp eq <8 x i32> %1226, %1120
  %1228 = bitcast <8 x i1> %1227 to i8
  %1229 = icmp eq i8 %1228, 0
  br i1 %1229, label %1234, label %1230
1230:
  %1231 = tail call i8 @llvm.cttz.i8(i8 %1228, i1 true)
  %1232 = zext nneg i8 %1231 to i64
  %1233 = or disjoint i64 %1222, %1232
  br label %1237
1234:
  %1235 = add nuw nsw i64 %1222, 8
  %1236 = icmp samesign ult i64 %1235, %1190
  br i1 %1236, label %1221, label %1237
1237:
  %1238 = phi i64 [ %1233, %1230 ], [ %1235, %1234 ]
  %1239 = icmp slt i64 %1238, %1190
  br i1 %1239, label %1191, label %1240
1240:
  %1241 = phi i64 [ %1219, %1216 ], [ %2, %1237 ], [ %1197, %1191 ]
  %1242 = icmp eq i64 %1241, 0
  br i1 %1242, label %1243, label %1245
1243:
  call fastcc void @rename_object_3(ptr %22, i64 %1, i64 %2, i64 %1171)
  %1244 = load i64, ptr %22, align 8
  br label %1245
1245:
  %1246 = phi i64 [ %2, %1161 ], [ %1241, %1240 ], [ %1244, %1243 ], [ %2, %1176 ]
  %1247 = icmp eq i64 %1163, 0
  br i1 %1247, label %1133, label %1126
1248:
  %1249 = phi i64 [ %1353, %1350 ], [ %1077, %1076 ], [ %546, %545 ], [ %1344, %1341 ]
  store i64 %1249, ptr %0, align 8
  ret void
1250:
  %1251 = add nsw i64 %30, 8
  %1252 = inttoptr i64 %1251 to ptr
  %1253 = load i32, ptr %1252, align 4
  %1254 = zext i32 %1253 to i64
  %1255 = add i64 %29, 376
  %1256 = inttoptr i64 %1255 to ptr
  %1257 = load i64, ptr %1256, align 8
  %1258 = icmp eq i64 %1257, %1254
  br i1 %1258, label %1341, label %1259
1259:
  %1260 = and i64 %2, 3
  %1261 = icmp eq i64 %1260, 0
  br i1 %1261, label %1292, label %1262
1262:
  %1263 = and i64 %2, 1
  %1264 = icmp ne i64 %1263, 0
  %1265 = and i64 %2, 254
  %1266 = icmp samesign ult i64 %1265, 6
  %1267 = select i1 %1264, i1 true, i1 %1266
  br i1 %1267, label %1341, label %1268
1268:
  %1269 = shl nuw nsw i64 %1254, 1
  %1270 = add nsw i64 %1269, %29
  %1271 = add i64 %1270, 4
  %1272 = inttoptr i64 %1271 to ptr
  %1273 = load i32, ptr %1272, align 4
  %1274 = zext i32 %1273 to i64
  %1275 = shl nuw nsw i64 %1274, 1
  %1276 = add nsw i64 %1275, %29
  %1277 = add nsw i64 %1276, 8
  %1278 = inttoptr i64 %1276 to ptr
  %1279 = load i32, ptr %1278, align 4
  %1280 = lshr i32 %1279, 1
  %1281 = zext nneg i32 %1280 to i64
  %1282 = trunc i64 %2 to i32
  %1283 = insertelement <8 x i32> poison, i32 %1282, i64 0
  %1284 = shufflevector <8 x i32> %1283, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %1317
1285:
  %1286 = add nsw i64 %1270, 8
  %1287 = shl i64 %1334, 2
  %1288 = add i64 %1286, %1287
  %1289 = inttoptr i64 %1288 to ptr
  %1290 = load i32, ptr %1289, align 4
  %1291 = zext i32 %1290 to i64
  br label %1336
1292:
  %1293 = xor i64 %2, -7046029254386353131
  %1294 = xor i64 %1254, -2960836687051489901
  %1295 = zext i64 %1293 to i128
  %1296 = zext i64 %1294 to i128
  %1297 = mul nuw i128 %1296, %1295
  %1298 = lshr i128 %1297, 64
  %1299 = xor i128 %1298, %1297
  %1300 = trunc i128 %1299 to i64
  %1301 = add i64 %29, 464
  %1302 = inttoptr i64 %1301 to ptr
  %1303 = load i64, ptr %1302, align 8
  %1304 = add nsw i64 %1, 36418048
  %1305 = add nsw i64 %1303, -16
  %1306 = and i64 %1305, %1300
  %1307 = add nsw i64 %1304, %1306
  %1308 = inttoptr i64 %1307 to ptr
  %1309 = load i64, ptr %1308, align 8
  %1310 = shl nuw i64 %1254, 32
  %1311 = or i64 %1310, %2
  %1312 = icmp eq i64 %1309, %1311
  br i1 %1312, label %1313, label %1339
1313:
  %1314 = add i64 %1307, 8
  %1315 = inttoptr i64 %1314 to ptr
  %1316 = load i64, ptr %1315, align 8
  br label %1336
1317:
  %1318 = phi i64 [ 0, %1268 ], [ %1331, %1330 ]
  %1319 = shl nsw i64 %1318, 2
  %1320 = add nsw i64 %1277, %1319
  %1321 = inttoptr i64 %1320 to ptr
  %1322 = load <8 x i32>, ptr %1321, align 4
  %1323 = icmp eq <8 x i32> %1322, %1284
  %1324 = bitcast <8 x i1> %1323 to i8
  %1325 = icmp eq i8 %1324, 0
  br i1 %1325, label %1330, label %1326
1326:
  %1327 = tail call i8 @llvm.cttz.i8(i8 %1324, i1 true)
  %1328 = zext nneg i8 %1327 to i64
  %1329 = or disjoint i64 %1318, %1328
  br label %1333
1330:
  %1331 = add nuw nsw i64 %1318, 8
  %1332 = icmp samesign ult i64 %1331, %1281
  br i1 %1332, label %1317, label %1333
1333:
  %1334 = phi i64 [ %1329, %1326 ], [ %1331, %1330 ]
  %1335 = icmp slt i64 %1334, %1281
  br i1 %1335, label %1285, label %1336
1336:
  %1337 = phi i64 [ %1316, %1313 ], [ %2, %1333 ], [ %1291, %1285 ]
  %1338 = icmp eq i64 %1337, 0
  br i1 %1338, label %1339, label %1341
1339:
  store i64 0, ptr %24, align 8
  call fastcc void @rename_object_3(ptr %24, i64 %1, i64 %2, i64 %1254)
  %1340 = load i64, ptr %24, align 8
  br label %1341
1341:
  %1342 = phi i64 [ %2, %1250 ], [ %1337, %1336 ], [ %1340, %1339 ], [ %2, %1262 ]
  %1343 = shl i64 %3, 32
  %1344 = or i64 %1342, %1343
  br label %1248
1345:
  %1346 = add i64 %1084, 4
  %1347 = inttoptr i64 %1346 to ptr
  %1348 = load i32, ptr %1347, align 4
  %1349 = zext i32 %1348 to i64
  br label %1093
1350:
  %1351 = phi i64 [ %1158, %1157 ], [ %1103, %1156 ]
  %1352 = shl i64 %1351, 32
  %1353 = or i64 %1352, %1149
  br label %1248
}
define internal fastcc void @narrow_by_elements_10(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = alloca i64, align 8
  %7 = alloca i64, align 8
  %8 = alloca i64, align 8
  %9 = alloca i64, align 8
  %10 = alloca i64, align 8
  %11 = add i64 %1, 48
  %12 = inttoptr i64 %11 to ptr
  %13 = load i64, ptr %12, align 8
  %14 = add i64 %1, 32
  %15 = inttoptr i64 %14 to ptr
  %16 = shl nsw i64 %2, 1
  %17 = load i64, ptr %15, align 8
  %18 = add nsw i64 %17, %16
  %19 = inttoptr i64 %18 to ptr
  %20 = load i32, ptr %19, align 4
  %21 = lshr i32 %20, 1
  %22 = icmp eq i32 %21, 0
  br i1 %22, label %48, label %23
23:
  %24 = zext nneg i32 %21 to i64
  %25 = add i64 %16, 8
  %26 = xor i64 %3, -2960836687051489901
  %27 = zext i64 %26 to i128
  %28 = add nsw i64 %1, 44806656
  %29 = shl i64 %3, 32
  %30 = shl nsw i64 %3, 1
  %31 = add i64 %30, 8
  %32 = add nsw i64 %1, 36418048
  %33 = icmp eq i64 %4, 0
  %34 = add i64 %1, 40
  %35 = inttoptr i64 %34 to ptr
  br label %53
36:
  br i1 %33, label %37, label %39
37:
  %38 = icmp samesign ult i64 %243, %54
  br i1 %38, label %43, label %44
39:
  %40 = load i64, ptr %35, align 8
  store i64 0, ptr %6, align 8
  call fastcc void @compare_8(ptr %6, i64 %1, i64 %243, i64 %54)
  %41 = load i64, ptr %6, align 8
  store i64 %40, ptr %35, align 8
  %42 = icmp sgt i64 %41, -1
  br i1 %42, label %44, label %43
43:
  store i64 %13, ptr %12, align 8
  br label %245
44:
  %45 = icmp eq i64 %243, %54
  br i1 %45, label %46, label %50
46:
  %47 = load i64, ptr %12, align 8
  br label %245
48:
  store i64 0, ptr %10, align 8
  call fastcc void @intern_set_4(ptr %10, i64 %1, i64 %13)
  %49 = load i64, ptr %10, align 8
  store i64 %49, ptr %0, align 8
  ret void
50:
  %51 = phi i64 [ %54, %44 ], [ %247, %260 ]
  %52 = icmp eq i64 %56, %24
  br i1 %52, label %48, label %53
53:
  %54 = phi i64 [ 0, %23 ], [ %51, %50 ]
  %55 = phi i64 [ 0, %23 ], [ %56, %50 ]
  %56 = add nuw nsw i64 %55, 1
  %57 = load i64, ptr %15, align 8
  %58 = shl i64 %55, 2
  %59 = add i64 %25, %58
  %60 = add i64 %59, %57
  %61 = inttoptr i64 %60 to ptr
  %62 = load i32, ptr %61, align 4
  %63 = zext i32 %62 to i64
  %64 = xor i64 %63, -7046029254386353131
  %65 = zext i64 %64 to i128
  %66 = mul nuw i128 %65, %27
  %67 = lshr i128 %66, 64
  %68 = xor i128 %67, %66
  %69 = trunc i128 %68 to i64
  %70 = add i64 %57, 472
  %71 = inttoptr i64 %70 to ptr
  %72 = load i64, ptr %71, align 8
  %73 = add nsw i64 %72, -16
  %74 = and i64 %73, %69
  %75 = add nsw i64 %74, %28
  %76 = inttoptr i64 %75 to ptr
  %77 = load i64, ptr %76, align 8
  %78 = or disjoint i64 %29, %63
  %79 = icmp eq i64 %77, %78
  br i1 %79, label %80, label %84
80:
  %81 = add i64 %75, 8
  %82 = inttoptr i64 %81 to ptr
  %83 = load i64, ptr %82, align 8
  br label %241
84:
  %85 = load i64, ptr %12, align 8
  %86 = add nsw i64 %57, %30
  %87 = inttoptr i64 %86 to ptr
  %88 = load i32, ptr %87, align 4
  %89 = lshr i32 %88, 1
  %90 = icmp eq i32 %89, 0
  br i1 %90, label %122, label %91
91:
  %92 = zext nneg i32 %89 to i64
  %93 = and i64 %63, 3
  %94 = icmp eq i64 %93, 0
  %95 = and i32 %62, 1
  %96 = icmp ne i32 %95, 0
  %97 = and i64 %63, 254
  %98 = icmp samesign ult i64 %97, 6
  %99 = select i1 %96, i1 true, i1 %98
  %100 = insertelement <8 x i32> poison, i32 %62, i64 0
  %101 = shufflevector <8 x i32> %100, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %138
102:
  br i1 %33, label %103, label %105
103:
  %104 = icmp slt i64 %223, %139
  br i1 %104, label %109, label %110
105:
  %106 = load i64, ptr %35, align 8
  store i64 0, ptr %7, align 8
  call fastcc void @compare_8(ptr %7, i64 %1, i64 %223, i64 %139)
  %107 = load i64, ptr %7, align 8
  store i64 %106, ptr %35, align 8
  %108 = icmp sgt i64 %107, -1
  br i1 %108, label %110, label %109
109:
  store i64 %85, ptr %12, align 8
  br label %110
110:
  %111 = phi i64 [ %223, %109 ], [ %139, %105 ], [ %139, %103 ]
  %112 = icmp eq i64 %223, %111
  br i1 %112, label %113, label %136
113:
  %114 = load i64, ptr %12, align 8
  %115 = inttoptr i64 %114 to ptr
  store i32 %147, ptr %115, align 4
  %116 = add nsw i64 %114, 4
  store i64 %116, ptr %12, align 8
  br label %136
117:
  %118 = load i64, ptr %12, align 8
  %119 = load i64, ptr %15, align 8
  %120 = add nsw i64 %119, %30
  %121 = inttoptr i64 %120 to ptr
  br label %122
122:
  %123 = phi ptr [ %121, %117 ], [ %87, %84 ]
  %124 = phi i64 [ %118, %117 ], [ %85, %84 ]
  %125 = phi i64 [ %111, %117 ], [ 0, %84 ]
  %126 = sub nsw i64 %124, %85
  %127 = load i32, ptr %123, align 4
  %128 = lshr i32 %127, 1
  %129 = zext nneg i32 %128 to i64
  %130 = shl nuw nsw i64 %129, 2
  %131 = icmp eq i64 %126, %130
  br i1 %131, label %132, label %133
132:
  store i64 %85, ptr %12, align 8
  br label %225
133:
  store i64 0, ptr %9, align 8
  call fastcc void @intern_6(ptr %9, i64 %1, i64 %85, i64 0)
  %134 = load i64, ptr %9, align 8
  %135 = shl i64 %134, 32
  br label %225
136:
  %137 = icmp eq i64 %141, %92
  br i1 %137, label %117, label %138
138:
  %139 = phi i64 [ 0, %91 ], [ %111, %136 ]
  %140 = phi i64 [ 0, %91 ], [ %141, %136 ]
  %141 = add nuw nsw i64 %140, 1
  %142 = load i64, ptr %15, align 8
  %143 = shl i64 %140, 2
  %144 = add i64 %31, %143
  %145 = add i64 %144, %142
  %146 = inttoptr i64 %145 to ptr
  %147 = load i32, ptr %146, align 4
  %148 = zext i32 %147 to i64
  %149 = add i64 %142, 376
  %150 = inttoptr i64 %149 to ptr
  %151 = load i64, ptr %150, align 8
  %152 = icmp eq i64 %151, %148
  br i1 %152, label %222, label %153
153:
  br i1 %94, label %176, label %154
154:
  br i1 %99, label %222, label %155
155:
  %156 = shl nuw nsw i64 %148, 1
  %157 = add nsw i64 %156, %142
  %158 = add i64 %157, 4
  %159 = inttoptr i64 %158 to ptr
  %160 = load i32, ptr %159, align 4
  %161 = zext i32 %160 to i64
  %162 = shl nuw nsw i64 %161, 1
  %163 = add nsw i64 %162, %142
  %164 = add nsw i64 %163, 8
  %165 = inttoptr i64 %163 to ptr
  %166 = load i32, ptr %165, align 4
  %167 = lshr i32 %166, 1
  %168 = zext nneg i32 %167 to i64
  br label %198
169:
  %170 = add nsw i64 %157, 8
  %171 = shl i64 %215, 2
  %172 = add i64 %170, %171
  %173 = inttoptr i64 %172 to ptr
  %174 = load i32, ptr %173, align 4
  %175 = zext i32 %174 to i64
  br label %217
176:
  %177 = xor i64 %148, -2960836687051489901
  %178 = zext i64 %177 to i128
  %179 = mul nuw i128 %178, %65
  %180 = lshr i128 %179, 64
  %181 = xor i128 %180, %179
  %182 = trunc i128 %181 to i64
  %183 = add i64 %142, 464
  %184 = inttoptr i64 %183 to ptr
  %185 = load i64, ptr %184, align 8
  %186 = add nsw i64 %185, -16
  %187 = and i64 %186, %182
  %188 = add nsw i64 %32, %187
  %189 = inttoptr i64 %188 to ptr
  %190 = load i64, ptr %189, align 8
  %191 = shl nuw i64 %148, 32
  %192 = or disjoint i64 %191, %63
  %193 = icmp eq i64 %190, %192
  br i1 %193, label %194, label %220
194:
  %195 = add i64 %188, 8
  %196 = inttoptr i64 %195 to ptr
  %197 = load i64, ptr %196, align 8
  br label %217
198:
  %199 = phi i64 [ 0, %155 ], [ %212, %211 ]
  %200 = shl nsw i64 %199, 2
  %201 = add nsw i64 %164, %200
  %202 = inttoptr i64 %201 to ptr
  %203 = load <8 x i32>, ptr %202, align 4
  %204 = icmp eq <8 x i32> %203, %101
  %205 = bitcast <8 x i1> %204 to i8
  %206 = icmp eq i8 %205, 0
  br i1 %206, label %211, label %207
207:
  %208 = tail call i8 @llvm.cttz.i8(i8 %205, i1 true)
  %209 = zext nneg i8 %208 to i64
  %210 = or disjoint i64 %199, %209
  br label %214
211:
  %212 = add nuw nsw i64 %199, 8
  %213 = icmp samesign ult i64 %212, %168
  br i1 %213, label %198, label %214
214:
  %215 = phi i64 [ %210, %207 ], [ %212, %211 ]
  %216 = icmp slt i64 %215, %168
  br i1 %216, label %169, label %217
217:
  %218 = phi i64 [ %197, %194 ], [ %63, %214 ], [ %175, %169 ]
  %219 = icmp eq i64 %218, 0
  br i1 %219, label %220, label %222
220:
  store i64 0, ptr %8, align 8
  call fastcc void @rename_object_3(ptr %8, i64 %1, i64 %63, i64 %148)
  %221 = load i64, ptr %8, align 8
  br label %222
222:
  %223 = phi i64 [ %63, %138 ], [ %218, %217 ], [ %221, %220 ], [ %63, %154 ]
  %224 = icmp eq i64 %140, 0
  br i1 %224, label %109, label %102
225:
  %226 = phi i64 [ %135, %133 ], [ %29, %132 ]
  %227 = or i64 %226, %125
  %228 = load i64, ptr %35, align 8
  %229 = icmp eq i64 %228, 0
  br i1 %229, label %230, label %241
230:
  %231 = load i64, ptr %15, align 8
  %232 = add i64 %231, 472
  %233 = inttoptr i64 %232 to ptr
  %234 = load i64, ptr %233, align 8
  %235 = add nsw i64 %234, -16
  %236 = and i64 %235, %69
  %237 = add nsw i64 %236, %28
  %238 = inttoptr i64 %237 to ptr
  store i64 %78, ptr %238, align 8
  %239 = add i64 %237, 8
  %240 = inttoptr i64 %239 to ptr
  store i64 %227, ptr %240, align 8
  br label %241
241:
  %242 = phi i64 [ %83, %80 ], [ %227, %230 ], [ %227, %225 ]
  %243 = and i64 %242, 4294967295
  %244 = icmp eq i64 %55, 0
  br i1 %244, label %43, label %36
245:
  %246 = phi i64 [ %13, %43 ], [ %47, %46 ]
  %247 = phi i64 [ %243, %43 ], [ %54, %46 ]
  %248 = load i64, ptr %15, align 8
  %249 = lshr i64 %242, 31
  %250 = and i64 %249, 8589934590
  %251 = add nsw i64 %248, %250
  %252 = add nsw i64 %251, 8
  %253 = inttoptr i64 %251 to ptr
  %254 = load i32, ptr %253, align 4
  %255 = lshr i32 %254, 1
  %256 = zext nneg i32 %255 to i64
  %257 = add nuw nsw i64 %256, 7
  %258 = lshr i64 %257, 3
  %259 = icmp eq i64 %258, 0
  br i1 %259, label %260, label %263
260:
  %261 = shl nuw nsw i64 %256, 2
  %262 = add nsw i64 %261, %246
  store i64 %262, ptr %12, align 8
  br label %50
263:
  %264 = phi i64 [ %266, %263 ], [ %258, %245 ]
  %265 = phi i64 [ %267, %263 ], [ 0, %245 ]
  %266 = add nsw i64 %264, -1
  %267 = add nuw nsw i64 %265, 8
  %268 = shl nsw i64 %265, 2
  %269 = add nsw i64 %252, %268
  %270 = add nsw i64 %268, %246
  %271 = inttoptr i64 %269 to ptr
  %272 = load <8 x i32>, ptr %271, align 4
  %273 = inttoptr i64 %270 to ptr
  store <8 x i32> %272, ptr %273, align 4
  %274 = icmp samesign ugt i64 %264, 1
  br i1 %274, label %263, label %260
}
define i64 @canonical(i64 %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = alloca i64, align 8
  store i64 0, ptr %6, align 8
  call fastcc void @canonicalise_0(ptr %6, i64 %0, i64 %1, i64 %2, i64 %3, i64 %4)
  %7 = load i64, ptr %6, align 8
  ret i64 %7
}
declare ptr @llvm.frameaddress.p0(i32 immarg)
define i64 @find_ties(i64 %0, ptr readonly %1, i64 %2, ptr writeonly %3, i64 %4) nounwind {
  %6 = add i64 %0, 32
  %7 = inttoptr i64 %6 to ptr
  %8 = load i64, ptr %7, align 8
  %9 = add i64 %8, 360
  %10 = inttoptr i64 %9 to ptr
  %11 = load i64, ptr %10, align 8
  %12 = add i64 %0, 40
  %13 = inttoptr i64 %12 to ptr
  %14 = icmp slt i64 %2, 1
  br i1 %14, label %48, label %15
15:
  %16 = add i64 %0, 112
  %17 = inttoptr i64 %16 to ptr
  %18 = add i64 %0, 48
  %19 = inttoptr i64 %18 to ptr
  %20 = tail call ptr @llvm.frameaddress.p0(i32 0)
  %21 = ptrtoint ptr %20 to i64
  %22 = add i64 %0, 128
  %23 = inttoptr i64 %22 to ptr
  %24 = add i64 %8, 352
  %25 = inttoptr i64 %24 to ptr
  br label %26
26:
  %27 = phi i64 [ 0, %15 ], [ %42, %41 ]
  store i64 0, ptr %13, align 8
  %28 = load i64, ptr %17, align 8
  store i64 %28, ptr %19, align 8
  %29 = load i64, ptr %7, align 8
  %30 = add i64 %29, 168
  %31 = inttoptr i64 %30 to ptr
  %32 = load i64, ptr %31, align 8
  %33 = sub nsw i64 %21, %32
  store i64 %33, ptr %23, align 8
  %34 = load i64, ptr %25, align 8
  %35 = getelementptr i64, ptr %1, i64 %27
  %36 = load i64, ptr %35, align 8
  %37 = inttoptr i64 %34 to ptr
  %38 = tail call i64 %37(i64 %0, i64 %36, i64 0, i64 1, i64 %11)
  %39 = load i64, ptr %13, align 8
  %40 = icmp eq i64 %39, 0
  br i1 %40, label %41, label %48
41:
  %42 = add nuw nsw i64 %27, 1
  %43 = add i64 %38, -4
  %44 = inttoptr i64 %43 to ptr
  %45 = load i32, ptr %44, align 4
  %46 = getelementptr i32, ptr %3, i64 %27
  store i32 %45, ptr %46, align 4
  %47 = icmp eq i64 %42, %2
  br i1 %47, label %48, label %26
48:
  %49 = phi i64 [ %2, %5 ], [ %27, %26 ], [ %2, %41 ]
  ret i64 %49
}
define i64 @timed_canonical(i64 %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = alloca i64, align 8
  %7 = add i64 %0, 32
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = add i64 %9, 176
  %11 = inttoptr i64 %10 to ptr
  %12 = load i64, ptr %11, align 8
  %13 = add i64 %9, 184
  %14 = inttoptr i64 %13 to ptr
  %15 = load i64, ptr %14, align 8
  %16 = add i64 %0, 160
  %17 = inttoptr i64 %12 to ptr
  %18 = tail call i64 %17(i64 %15, i64 %16)
  %19 = inttoptr i64 %16 to ptr
  %20 = load i64, ptr %19, align 8
  %21 = add i64 %0, 168
  %22 = inttoptr i64 %21 to ptr
  %23 = load i64, ptr %22, align 8
  store i64 0, ptr %6, align 8
  call fastcc void @canonicalise_0(ptr %6, i64 %0, i64 %1, i64 %2, i64 %3, i64 %4)
  %24 = load i64, ptr %6, align 8
  %25 = load i64, ptr %8, align 8
  %26 = add i64 %25, 176
  %27 = inttoptr i64 %26 to ptr
  %28 = load i64, ptr %27, align 8
  %29 = add i64 %25, 184
  %30 = inttoptr i64 %29 to ptr
  %31 = load i64, ptr %30, align 8
  %32 = inttoptr i64 %28 to ptr
  %33 = tail call i64 %32(i64 %31, i64 %16)
  %34 = load i64, ptr %19, align 8
  %35 = load i64, ptr %22, align 8
  %36 = sub i64 %34, %20
  %37 = mul i64 %36, 1000000000
  %38 = sub i64 %35, %23
  %39 = add i64 %38, %37
  %40 = add i64 %25, 480
  %41 = inttoptr i64 %40 to ptr
  %42 = atomicrmw add ptr %41, i64 %39 acq_rel, align 8
  ret i64 %24
}
declare i8 @llvm.cttz.i8(i8, i1 immarg)
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.smin.i64(i64, i64)
