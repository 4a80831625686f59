; made from 5e17a8345e1f7a613658ac682a1abeeb60d0488aed3bfcfb73f01a2c8af5e603
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
@0 = private constant [7 x i64] [i64 5, i64 0, i64 1, i64 0, i64 4, i64 0, i64 3], align 8
@1 = private constant [7 x i64] [i64 -5, i64 0, i64 -1, i64 0, i64 -4, i64 0, i64 -3], align 8
define internal fastcc void @2(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = alloca i64, align 8
  %7 = alloca i64, align 8
  %8 = alloca i64, align 8
  %9 = alloca i64, align 8
  %10 = alloca i64, align 8
  %11 = alloca i64, align 8
  %12 = alloca i64, align 8
  %13 = shl nsw i64 %3, 2
  %14 = add nsw i64 %13, 74
  %15 = shl i64 %4, 32
  %16 = or i64 %15, %2
  %17 = add nsw i64 %1, 35652096
  %18 = xor i64 %16, -7046029254386353131
  %19 = zext i64 %18 to i128
  %20 = xor i64 %14, -2960836687051489901
  %21 = zext i64 %20 to i128
  %22 = mul nuw i128 %19, %21
  %23 = lshr i128 %22, 64
  %24 = xor i128 %23, %22
  %25 = trunc i128 %24 to i64
  %26 = and i64 %25, 262128
  %27 = add nsw i64 %26, %17
  %28 = add i64 %27, 8
  %29 = inttoptr i64 %28 to ptr
  %30 = load i64, ptr %29, align 8
  %31 = inttoptr i64 %27 to ptr
  %32 = load i64, ptr %31, align 8
  %33 = and i64 %30, 4294967295
  %34 = icmp ne i64 %32, %16
  %35 = icmp ne i64 %33, %14
  %36 = or i1 %34, %35
  %37 = icmp ult i64 %30, 4294967296
  %38 = or i1 %37, %36
  br i1 %38, label %39, label %422
39:
  %40 = add i64 %1, 40
  %41 = inttoptr i64 %40 to ptr
  %42 = load i64, ptr %41, align 8
  store i64 0, ptr %41, align 8
  %43 = add i64 %1, 32
  %44 = inttoptr i64 %43 to ptr
  %45 = shl nsw i64 %2, 1
  %46 = load i64, ptr %44, align 8
  %47 = add nsw i64 %46, %45
  %48 = inttoptr i64 %47 to ptr
  %49 = load i32, ptr %48, align 4
  %50 = lshr i32 %49, 1
  %51 = icmp eq i32 %50, 0
  br i1 %51, label %411, label %52
52:
  %53 = zext nneg i32 %50 to i64
  %54 = add i64 %45, 8
  %55 = icmp eq i64 %3, 0
  %56 = and i64 %4, 7
  %57 = icmp eq i64 %56, 4
  %58 = shl nsw i64 %4, 1
  %59 = add i64 %58, 8
  br label %424
60:
  br i1 %57, label %64, label %61
61:
  %62 = load i64, ptr %41, align 8
  %63 = or i64 %62, 1
  store i64 %63, ptr %41, align 8
  br label %403
64:
  %65 = add nsw i64 %429, %58
  %66 = add i64 %65, 4
  %67 = inttoptr i64 %66 to ptr
  %68 = load i32, ptr %67, align 4
  %69 = shl nuw nsw i64 %434, 1
  %70 = add nsw i64 %69, %429
  %71 = add i64 %70, 4
  %72 = inttoptr i64 %71 to ptr
  %73 = load i32, ptr %72, align 4
  %74 = icmp eq i32 %68, %73
  br i1 %74, label %383, label %375
75:
  %76 = inttoptr i64 %65 to ptr
  %77 = load i32, ptr %76, align 4
  %78 = and i32 %77, 1
  %79 = icmp eq i32 %78, 0
  br i1 %79, label %80, label %83
80:
  %81 = load i64, ptr %41, align 8
  %82 = or i64 %81, 1
  store i64 %82, ptr %41, align 8
  br label %83
83:
  store i64 0, ptr %10, align 8
  call fastcc void @3(ptr %10, i64 %1, i64 %434, i64 %4)
  %84 = load i64, ptr %10, align 8
  br label %403
85:
  %86 = phi i64 [ 0, %383 ], [ %390, %242 ]
  %87 = icmp eq i64 %86, %387
  br i1 %87, label %403, label %389
88:
  %89 = shl nuw nsw i64 %397, 1
  %90 = add nsw i64 %89, %392
  %91 = inttoptr i64 %90 to ptr
  %92 = load i32, ptr %91, align 4
  %93 = and i32 %92, 1
  %94 = icmp eq i32 %93, 0
  br i1 %94, label %130, label %108
95:
  %96 = zext i32 %401 to i64
  %97 = and i64 %96, 7
  %98 = icmp eq i64 %97, 0
  br i1 %98, label %99, label %119
99:
  %100 = shl nuw nsw i64 %397, 1
  %101 = add nsw i64 %100, %392
  %102 = inttoptr i64 %101 to ptr
  %103 = shl nuw nsw i64 %96, 1
  %104 = add nsw i64 %103, %392
  %105 = inttoptr i64 %104 to ptr
  %106 = load i32, ptr %102, align 4
  %107 = load i32, ptr %105, align 4
  br label %122
108:
  %109 = zext i32 %401 to i64
  %110 = and i64 %109, 7
  %111 = icmp eq i64 %110, 4
  br i1 %111, label %112, label %119
112:
  %113 = shl nuw nsw i64 %109, 1
  %114 = add nsw i64 %113, %392
  %115 = inttoptr i64 %114 to ptr
  %116 = load i32, ptr %115, align 4
  %117 = and i32 %116, 1
  %118 = icmp eq i32 %117, 0
  br i1 %118, label %119, label %122
119:
  %120 = load i64, ptr %41, align 8
  %121 = or i64 %120, 1
  store i64 %121, ptr %41, align 8
  br label %403
122:
  %123 = phi i32 [ %107, %99 ], [ %116, %112 ]
  %124 = phi i32 [ %106, %99 ], [ %92, %112 ]
  %125 = lshr i32 %124, 1
  %126 = zext nneg i32 %125 to i64
  %127 = lshr i32 %123, 1
  %128 = zext nneg i32 %127 to i64
  %129 = sub nsw i64 %126, %128
  br label %403
130:
  %131 = add i64 %392, 376
  %132 = inttoptr i64 %131 to ptr
  %133 = load i64, ptr %132, align 8
  %134 = and i64 %397, 3
  %135 = icmp eq i64 %134, 0
  br i1 %135, label %403, label %136
136:
  %137 = icmp eq i64 %133, 0
  br i1 %137, label %242, label %138
138:
  %139 = shl nsw i64 %133, 1
  %140 = add i64 %392, 4
  %141 = add i64 %140, %139
  %142 = inttoptr i64 %141 to ptr
  %143 = load i32, ptr %142, align 4
  %144 = zext i32 %143 to i64
  %145 = shl nuw nsw i64 %144, 1
  %146 = add nsw i64 %145, %392
  %147 = add nsw i64 %146, 8
  %148 = inttoptr i64 %146 to ptr
  %149 = load i32, ptr %148, align 4
  %150 = lshr i32 %149, 1
  %151 = zext nneg i32 %150 to i64
  %152 = icmp ult i32 %149, 258
  br i1 %152, label %153, label %173
153:
  %154 = insertelement <8 x i32> poison, i32 %396, i64 0
  %155 = shufflevector <8 x i32> %154, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %156
156:
  %157 = phi i64 [ %171, %170 ], [ 0, %153 ]
  %158 = shl nsw i64 %157, 2
  %159 = add nsw i64 %158, %147
  %160 = inttoptr i64 %159 to ptr
  %161 = load <8 x i32>, ptr %160, align 4
  %162 = icmp eq <8 x i32> %161, %155
  %163 = bitcast <8 x i1> %162 to i8
  %164 = icmp eq i8 %163, 0
  br i1 %164, label %170, label %165
165:
  %166 = tail call i8 @llvm.cttz.i8(i8 %163, i1 true)
  %167 = zext nneg i8 %166 to i64
  %168 = or disjoint i64 %157, %167
  %169 = icmp samesign ult i64 %168, %151
  br i1 %169, label %403, label %242
170:
  %171 = add nuw nsw i64 %157, 8
  %172 = icmp samesign ult i64 %171, %151
  br i1 %172, label %156, label %242
173:
  %174 = load i64, ptr %41, align 8
  %175 = shl nuw i64 %397, 32
  br label %176
176:
  %177 = phi i64 [ %151, %173 ], [ %230, %226 ]
  %178 = phi i64 [ 0, %173 ], [ %229, %226 ]
  %179 = add nsw i64 %178, %177
  %180 = ashr i64 %179, 1
  %181 = shl i64 %180, 2
  %182 = add i64 %181, %147
  %183 = inttoptr i64 %182 to ptr
  %184 = load i32, ptr %183, align 4
  %185 = zext i32 %184 to i64
  %186 = or i64 %185, %397
  %187 = and i64 %186, 3
  %188 = icmp eq i64 %187, 0
  br i1 %188, label %192, label %189
189:
  store i64 0, ptr %8, align 8
  call fastcc void @3(ptr %8, i64 %1, i64 %185, i64 %397)
  %190 = load i64, ptr %8, align 8
  %191 = icmp sgt i64 %190, -1
  br label %226
192:
  %193 = or disjoint i64 %175, %185
  %194 = xor i64 %193, -7046029254386353131
  %195 = zext i64 %194 to i128
  %196 = mul nuw i128 %195, 15485907386658061761
  %197 = lshr i128 %196, 64
  %198 = xor i128 %197, %196
  %199 = trunc i128 %198 to i64
  %200 = and i64 %199, 262128
  %201 = add nsw i64 %200, %17
  %202 = add i64 %201, 8
  %203 = inttoptr i64 %202 to ptr
  %204 = load i64, ptr %203, align 8
  %205 = inttoptr i64 %201 to ptr
  %206 = load i64, ptr %205, align 8
  %207 = and i64 %204, 4294967295
  %208 = icmp ne i64 %206, %193
  %209 = icmp ne i64 %207, 82
  %210 = or i1 %208, %209
  %211 = lshr i64 %204, 32
  %212 = icmp eq i64 %211, 0
  %213 = or i1 %212, %210
  br i1 %213, label %214, label %223
214:
  store i64 0, ptr %9, align 8
  call fastcc void @3(ptr %9, i64 %1, i64 %185, i64 %397)
  %215 = load i64, ptr %9, align 8
  %216 = icmp slt i64 %215, 0
  %217 = select i1 %216, i64 258, i64 2
  %218 = load i64, ptr %41, align 8
  %219 = icmp eq i64 %218, 0
  br i1 %219, label %220, label %223
220:
  store i64 %193, ptr %205, align 8
  %221 = shl nuw nsw i64 %217, 32
  %222 = or disjoint i64 %221, 82
  store i64 %222, ptr %203, align 8
  br label %223
223:
  %224 = phi i64 [ %211, %192 ], [ %217, %220 ], [ %217, %214 ]
  %225 = icmp ne i64 %224, 258
  br label %226
226:
  %227 = phi i1 [ %191, %189 ], [ %225, %223 ]
  %228 = add nsw i64 %180, 1
  %229 = select i1 %227, i64 %178, i64 %228
  %230 = select i1 %227, i64 %180, i64 %177
  %231 = icmp slt i64 %229, %230
  br i1 %231, label %176, label %240
232:
  %233 = shl i64 %229, 2
  %234 = add i64 %233, %147
  %235 = inttoptr i64 %234 to ptr
  %236 = load i32, ptr %235, align 4
  %237 = icmp ne i32 %236, %396
  %238 = icmp slt i64 %229, 0
  %239 = or i1 %238, %237
  br i1 %239, label %242, label %403
240:
  store i64 %174, ptr %41, align 8
  %241 = icmp slt i64 %229, %151
  br i1 %241, label %232, label %242
242:
  %243 = icmp eq i32 %401, %396
  br i1 %243, label %85, label %244
244:
  %245 = zext i32 %401 to i64
  %246 = and i32 %396, 1
  %247 = icmp ne i32 %246, 0
  %248 = and i64 %397, 255
  %249 = icmp eq i64 %248, 10
  %250 = or i1 %247, %249
  br i1 %250, label %373, label %251
251:
  %252 = and i32 %396, 2
  %253 = icmp eq i32 %252, 0
  %254 = select i1 %253, i64 4, i64 254
  %255 = and i64 %254, %397
  %256 = icmp samesign ugt i64 %255, 13
  br i1 %256, label %257, label %373
257:
  %258 = load i64, ptr %44, align 8
  %259 = add i64 %258, 376
  %260 = inttoptr i64 %259 to ptr
  %261 = load i64, ptr %260, align 8
  %262 = and i64 %245, 3
  %263 = icmp eq i64 %262, 0
  br i1 %263, label %370, label %264
264:
  %265 = icmp eq i64 %261, 0
  br i1 %265, label %373, label %266
266:
  %267 = shl nsw i64 %261, 1
  %268 = add i64 %258, 4
  %269 = add i64 %268, %267
  %270 = inttoptr i64 %269 to ptr
  %271 = load i32, ptr %270, align 4
  %272 = zext i32 %271 to i64
  %273 = shl nuw nsw i64 %272, 1
  %274 = add nsw i64 %273, %258
  %275 = add nsw i64 %274, 8
  %276 = inttoptr i64 %274 to ptr
  %277 = load i32, ptr %276, align 4
  %278 = lshr i32 %277, 1
  %279 = zext nneg i32 %278 to i64
  %280 = icmp ult i32 %277, 258
  br i1 %280, label %281, label %301
281:
  %282 = insertelement <8 x i32> poison, i32 %401, i64 0
  %283 = shufflevector <8 x i32> %282, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %284
284:
  %285 = phi i64 [ %299, %298 ], [ 0, %281 ]
  %286 = shl nsw i64 %285, 2
  %287 = add nsw i64 %286, %275
  %288 = inttoptr i64 %287 to ptr
  %289 = load <8 x i32>, ptr %288, align 4
  %290 = icmp eq <8 x i32> %289, %283
  %291 = bitcast <8 x i1> %290 to i8
  %292 = icmp eq i8 %291, 0
  br i1 %292, label %298, label %293
293:
  %294 = tail call i8 @llvm.cttz.i8(i8 %291, i1 true)
  %295 = zext nneg i8 %294 to i64
  %296 = or disjoint i64 %285, %295
  %297 = icmp samesign ult i64 %296, %279
  br i1 %297, label %370, label %373
298:
  %299 = add nuw nsw i64 %285, 8
  %300 = icmp samesign ult i64 %299, %279
  br i1 %300, label %284, label %373
301:
  %302 = load i64, ptr %41, align 8
  %303 = shl nuw i64 %245, 32
  br label %304
304:
  %305 = phi i64 [ %279, %301 ], [ %358, %354 ]
  %306 = phi i64 [ 0, %301 ], [ %357, %354 ]
  %307 = add nsw i64 %306, %305
  %308 = ashr i64 %307, 1
  %309 = shl i64 %308, 2
  %310 = add i64 %309, %275
  %311 = inttoptr i64 %310 to ptr
  %312 = load i32, ptr %311, align 4
  %313 = zext i32 %312 to i64
  %314 = or i64 %313, %245
  %315 = and i64 %314, 3
  %316 = icmp eq i64 %315, 0
  br i1 %316, label %320, label %317
317:
  store i64 0, ptr %6, align 8
  call fastcc void @3(ptr %6, i64 %1, i64 %313, i64 %245)
  %318 = load i64, ptr %6, align 8
  %319 = icmp sgt i64 %318, -1
  br label %354
320:
  %321 = or disjoint i64 %303, %313
  %322 = xor i64 %321, -7046029254386353131
  %323 = zext i64 %322 to i128
  %324 = mul nuw i128 %323, 15485907386658061761
  %325 = lshr i128 %324, 64
  %326 = xor i128 %325, %324
  %327 = trunc i128 %326 to i64
  %328 = and i64 %327, 262128
  %329 = add nsw i64 %328, %17
  %330 = add i64 %329, 8
  %331 = inttoptr i64 %330 to ptr
  %332 = load i64, ptr %331, align 8
  %333 = inttoptr i64 %329 to ptr
  %334 = load i64, ptr %333, align 8
  %335 = and i64 %332, 4294967295
  %336 = icmp ne i64 %334, %321
  %337 = icmp ne i64 %335, 82
  %338 = or i1 %336, %337
  %339 = lshr i64 %332, 32
  %340 = icmp eq i64 %339, 0
  %341 = or i1 %340, %338
  br i1 %341, label %342, label %351
342:
  store i64 0, ptr %7, align 8
  call fastcc void @3(ptr %7, i64 %1, i64 %313, i64 %245)
  %343 = load i64, ptr %7, align 8
  %344 = icmp slt i64 %343, 0
  %345 = select i1 %344, i64 258, i64 2
  %346 = load i64, ptr %41, align 8
  %347 = icmp eq i64 %346, 0
  br i1 %347, label %348, label %351
348:
  store i64 %321, ptr %333, align 8
  %349 = shl nuw nsw i64 %345, 32
  %350 = or disjoint i64 %349, 82
  store i64 %350, ptr %331, align 8
  br label %351
351:
  %352 = phi i64 [ %339, %320 ], [ %345, %348 ], [ %345, %342 ]
  %353 = icmp ne i64 %352, 258
  br label %354
354:
  %355 = phi i1 [ %319, %317 ], [ %353, %351 ]
  %356 = add nsw i64 %308, 1
  %357 = select i1 %355, i64 %306, i64 %356
  %358 = select i1 %355, i64 %308, i64 %305
  %359 = icmp slt i64 %357, %358
  br i1 %359, label %304, label %368
360:
  %361 = shl i64 %357, 2
  %362 = add i64 %361, %275
  %363 = inttoptr i64 %362 to ptr
  %364 = load i32, ptr %363, align 4
  %365 = icmp ne i32 %364, %401
  %366 = icmp slt i64 %357, 0
  %367 = or i1 %366, %365
  br i1 %367, label %373, label %370
368:
  store i64 %302, ptr %41, align 8
  %369 = icmp slt i64 %357, %279
  br i1 %369, label %360, label %373
370:
  %371 = load i64, ptr %41, align 8
  %372 = or i64 %371, 1
  store i64 %372, ptr %41, align 8
  br label %373
373:
  store i64 0, ptr %11, align 8
  call fastcc void @3(ptr %11, i64 %1, i64 %397, i64 %245)
  %374 = load i64, ptr %11, align 8
  br label %403
375:
  %376 = zext i32 %68 to i64
  %377 = shl nuw nsw i64 %376, 1
  %378 = add i64 %429, 4
  %379 = add i64 %378, %377
  %380 = inttoptr i64 %379 to ptr
  %381 = load i32, ptr %380, align 4
  %382 = icmp eq i32 %381, 6
  br i1 %382, label %83, label %75
383:
  %384 = inttoptr i64 %70 to ptr
  %385 = load i32, ptr %384, align 4
  %386 = lshr i32 %385, 1
  %387 = zext nneg i32 %386 to i64
  %388 = add nuw nsw i64 %69, 8
  br label %85
389:
  %390 = add nuw nsw i64 %86, 1
  %391 = shl i64 %86, 2
  %392 = load i64, ptr %44, align 8
  %393 = add nuw nsw i64 %388, %391
  %394 = add i64 %393, %392
  %395 = inttoptr i64 %394 to ptr
  %396 = load i32, ptr %395, align 4
  %397 = zext i32 %396 to i64
  %398 = add i64 %59, %391
  %399 = add i64 %398, %392
  %400 = inttoptr i64 %399 to ptr
  %401 = load i32, ptr %400, align 4
  %402 = and i64 %397, 7
  switch i64 %402, label %130 [
    i64 0, label %95
    i64 4, label %88
  ]
403:
  %404 = phi i64 [ %374, %373 ], [ %129, %122 ], [ %84, %83 ], [ 0, %61 ], [ 0, %119 ], [ 0, %232 ], [ 0, %165 ], [ 0, %130 ], [ 0, %85 ]
  br label %414
405:
  store i64 0, ptr %12, align 8
  call fastcc void @3(ptr %12, i64 %1, i64 %434, i64 %4)
  %406 = load i64, ptr %12, align 8
  br label %414
407:
  %408 = load i64, ptr %41, align 8
  %409 = icmp eq i64 %408, 0
  %410 = select i1 %409, i64 %418, i64 -1
  br label %411
411:
  %412 = phi i64 [ 0, %39 ], [ %410, %407 ]
  store i64 %42, ptr %41, align 8
  %413 = icmp eq i64 %42, 0
  br i1 %413, label %435, label %420
414:
  %415 = phi i64 [ %404, %403 ], [ %406, %405 ]
  %416 = icmp slt i64 %415, 1
  %417 = zext i1 %416 to i64
  %418 = add nuw nsw i64 %425, %417
  %419 = icmp eq i64 %427, %53
  br i1 %419, label %407, label %424
420:
  %421 = phi i64 [ %423, %422 ], [ %412, %411 ], [ %412, %435 ]
  store i64 %421, ptr %0, align 8
  ret void
422:
  %423 = ashr i64 %30, 33
  br label %420
424:
  %425 = phi i64 [ 0, %52 ], [ %418, %414 ]
  %426 = phi i64 [ 0, %52 ], [ %427, %414 ]
  %427 = add nuw nsw i64 %426, 1
  %428 = shl i64 %426, 2
  %429 = load i64, ptr %44, align 8
  %430 = add i64 %54, %428
  %431 = add i64 %430, %429
  %432 = inttoptr i64 %431 to ptr
  %433 = load i32, ptr %432, align 4
  %434 = zext i32 %433 to i64
  br i1 %55, label %405, label %60
435:
  %436 = shl i64 %412, 33
  store i64 %16, ptr %31, align 8
  %437 = or i64 %436, %14
  %438 = or i64 %437, 4294967296
  store i64 %438, ptr %29, align 8
  br label %420
}
define internal fastcc void @3(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = icmp eq i64 %2, %3
  br i1 %5, label %85, label %6
6:
  %7 = add i64 %1, 40
  %8 = inttoptr i64 %7 to ptr
  %9 = add i64 %1, 32
  %10 = inttoptr i64 %9 to ptr
  br label %11
11:
  %12 = phi i64 [ %2, %6 ], [ %328, %324 ]
  %13 = phi i64 [ %3, %6 ], [ %327, %324 ]
  %14 = and i64 %12, 1
  %15 = and i64 %14, %13
  %16 = icmp eq i64 %15, 0
  br i1 %16, label %23, label %17
17:
  %18 = shl i64 %12, 32
  %19 = ashr i64 %18, 33
  %20 = shl i64 %13, 32
  %21 = ashr i64 %20, 33
  %22 = sub nsw i64 %19, %21
  br label %85
23:
  %24 = icmp ne i64 %14, 0
  %25 = and i64 %12, 255
  %26 = icmp eq i64 %25, 10
  %27 = or i1 %24, %26
  %28 = and i64 %12, 2
  %29 = icmp eq i64 %28, 0
  %30 = select i1 %29, i64 4, i64 255
  %31 = and i64 %30, %12
  %32 = select i1 %27, i64 1, i64 %31
  %33 = and i64 %13, 1
  %34 = icmp ne i64 %33, 0
  %35 = and i64 %13, 255
  %36 = icmp eq i64 %35, 10
  %37 = or i1 %34, %36
  %38 = and i64 %13, 2
  %39 = icmp eq i64 %38, 0
  %40 = select i1 %39, i64 4, i64 255
  %41 = and i64 %40, %13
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
  br i1 %44, label %240, label %56
56:
  %57 = icmp samesign ult i64 %32, 7
  br i1 %57, label %237, label %240
58:
  br i1 %44, label %254, label %59
59:
  %60 = icmp samesign ult i64 %32, 7
  br i1 %60, label %251, label %254
61:
  br i1 %44, label %83, label %84
62:
  %63 = shl i64 %12, 32
  %64 = ashr i64 %63, 33
  br label %264
65:
  %66 = ashr i64 %12, 32
  %67 = icmp eq i64 %66, 0
  br i1 %67, label %68, label %264
68:
  %69 = load i64, ptr %10, align 8
  %70 = add i64 %69, 200
  %71 = inttoptr i64 %70 to ptr
  %72 = load i64, ptr %71, align 8
  %73 = lshr i64 %12, 8
  %74 = xor i64 %73, -1
  %75 = shl nsw i64 %74, 3
  %76 = add i64 %72, %75
  %77 = inttoptr i64 %76 to ptr
  %78 = load i64, ptr %77, align 8
  %79 = add nsw i64 %78, 40
  %80 = inttoptr i64 %79 to ptr
  %81 = load i32, ptr %80, align 4
  %82 = sext i32 %81 to i64
  br label %264
83:
  br i1 %24, label %62, label %65
84:
  br i1 %29, label %89, label %87
85:
  %86 = phi i64 [ %292, %290 ], [ %289, %287 ], [ %263, %261 ], [ %22, %17 ], [ %88, %87 ], [ %236, %235 ], [ 0, %4 ], [ 0, %315 ], [ 0, %224 ]
  store i64 %86, ptr %0, align 8
  ret void
87:
  %88 = sub nsw i64 %12, %13
  br label %85
89:
  %90 = icmp eq i64 %32, 4
  %91 = load i64, ptr %10, align 8
  %92 = shl nsw i64 %12, 1
  br i1 %90, label %95, label %93
93:
  %94 = shl nsw i64 %13, 1
  br label %209
95:
  %96 = add i64 %91, 4
  %97 = add i64 %96, %92
  %98 = inttoptr i64 %97 to ptr
  %99 = load i32, ptr %98, align 4
  %100 = shl nsw i64 %13, 1
  %101 = add i64 %96, %100
  %102 = inttoptr i64 %101 to ptr
  %103 = load i32, ptr %102, align 4
  %104 = icmp eq i32 %99, %103
  br i1 %104, label %209, label %105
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
  br i1 %128, label %209, label %129
129:
  %130 = inttoptr i64 %122 to ptr
  %131 = load i32, ptr %130, align 4
  %132 = icmp ult i32 %131, 2
  br i1 %132, label %167, label %133
133:
  %134 = and i64 %12, 5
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
  br i1 %143, label %144, label %167
144:
  %145 = add nsw i64 %122, 8
  %146 = inttoptr i64 %145 to ptr
  %147 = load i32, ptr %146, align 4
  %148 = and i32 %147, 1
  %149 = icmp eq i32 %148, 0
  br i1 %149, label %205, label %167
150:
  %151 = add nsw i64 %112, 8
  %152 = inttoptr i64 %151 to ptr
  %153 = load i32, ptr %152, align 4
  %154 = zext i32 %153 to i64
  %155 = and i32 %153, 1
  %156 = icmp ne i32 %155, 0
  %157 = and i64 %154, 255
  %158 = icmp eq i64 %157, 10
  %159 = or i1 %156, %158
  br i1 %159, label %167, label %160
160:
  %161 = and i32 %153, 2
  %162 = icmp eq i32 %161, 0
  %163 = select i1 %162, i64 4, i64 254
  %164 = and i64 %163, %154
  %165 = icmp ne i64 %164, 6
  %166 = or i1 %165, %126
  br i1 %166, label %167, label %205
167:
  %168 = inttoptr i64 %112 to ptr
  %169 = load i32, ptr %168, align 4
  %170 = icmp ult i32 %169, 2
  br i1 %170, label %209, label %171
171:
  %172 = and i64 %13, 7
  %173 = icmp eq i64 %172, 4
  br i1 %173, label %174, label %188
174:
  %175 = inttoptr i64 %116 to ptr
  %176 = load i32, ptr %175, align 4
  %177 = and i32 %176, 1
  %178 = icmp eq i32 %177, 0
  br i1 %178, label %188, label %179
179:
  %180 = xor i32 %176, %169
  %181 = icmp ult i32 %180, 2
  br i1 %181, label %182, label %209
182:
  %183 = add nsw i64 %112, 8
  %184 = inttoptr i64 %183 to ptr
  %185 = load i32, ptr %184, align 4
  %186 = and i32 %185, 1
  %187 = icmp eq i32 %186, 0
  br i1 %187, label %205, label %209
188:
  %189 = add nsw i64 %122, 8
  %190 = inttoptr i64 %189 to ptr
  %191 = load i32, ptr %190, align 4
  %192 = zext i32 %191 to i64
  %193 = and i32 %191, 1
  %194 = icmp ne i32 %193, 0
  %195 = and i64 %192, 255
  %196 = icmp eq i64 %195, 10
  %197 = or i1 %194, %196
  br i1 %197, label %209, label %198
198:
  %199 = and i32 %191, 2
  %200 = icmp eq i32 %199, 0
  %201 = select i1 %200, i64 4, i64 254
  %202 = and i64 %201, %192
  %203 = icmp ne i64 %202, 6
  %204 = or i1 %203, %127
  br i1 %204, label %209, label %205
205:
  %206 = load i64, ptr %8, align 8
  %207 = or i64 %206, 1
  store i64 %207, ptr %8, align 8
  %208 = load i64, ptr %10, align 8
  br label %209
209:
  %210 = phi i64 [ %94, %93 ], [ %100, %188 ], [ %100, %198 ], [ %100, %167 ], [ %100, %179 ], [ %100, %105 ], [ %100, %205 ], [ %100, %182 ], [ %100, %95 ]
  %211 = phi i64 [ %91, %93 ], [ %91, %188 ], [ %91, %198 ], [ %91, %167 ], [ %91, %179 ], [ %91, %105 ], [ %208, %205 ], [ %91, %182 ], [ %91, %95 ]
  %212 = phi i1 [ false, %93 ], [ true, %188 ], [ true, %198 ], [ true, %167 ], [ true, %179 ], [ true, %105 ], [ true, %205 ], [ true, %182 ], [ false, %95 ]
  %213 = add nsw i64 %211, %92
  %214 = inttoptr i64 %213 to ptr
  %215 = load i32, ptr %214, align 4
  %216 = lshr i32 %215, 1
  %217 = zext nneg i32 %216 to i64
  %218 = add nsw i64 %211, %210
  %219 = inttoptr i64 %218 to ptr
  %220 = load i32, ptr %219, align 4
  %221 = lshr i32 %220, 1
  %222 = icmp eq i32 %216, %221
  br i1 %222, label %223, label %290
223:
  br i1 %212, label %224, label %232
224:
  %225 = add i64 %213, 4
  %226 = inttoptr i64 %225 to ptr
  %227 = load i32, ptr %226, align 4
  %228 = add i64 %218, 4
  %229 = inttoptr i64 %228 to ptr
  %230 = load i32, ptr %229, align 4
  %231 = icmp eq i32 %227, %230
  br i1 %231, label %85, label %324
232:
  %233 = add nsw i64 %213, 8
  %234 = add nsw i64 %218, 8
  br label %293
235:
  %236 = sub nsw i64 %12, %13
  br label %85
237:
  %238 = getelementptr inbounds nuw i64, ptr @0, i64 %32
  %239 = load i64, ptr %238, align 8
  br label %240
240:
  %241 = phi i64 [ %239, %237 ], [ 2, %55 ], [ 0, %56 ]
  %242 = icmp eq i64 %42, 1
  br i1 %242, label %248, label %243
243:
  %244 = icmp samesign ult i64 %42, 7
  br i1 %244, label %245, label %248
245:
  %246 = getelementptr inbounds nuw i64, ptr @0, i64 %42
  %247 = load i64, ptr %246, align 8
  br label %248
248:
  %249 = phi i64 [ %247, %245 ], [ 2, %240 ], [ 0, %243 ]
  %250 = icmp eq i64 %241, %249
  br i1 %250, label %61, label %58
251:
  %252 = getelementptr inbounds nuw i64, ptr @0, i64 %32
  %253 = load i64, ptr %252, align 8
  br label %254
254:
  %255 = phi i64 [ %253, %251 ], [ 2, %58 ], [ 0, %59 ]
  br i1 %242, label %261, label %256
256:
  %257 = icmp samesign ult i64 %42, 7
  br i1 %257, label %258, label %261
258:
  %259 = getelementptr inbounds nuw i64, ptr @1, i64 %42
  %260 = load i64, ptr %259, align 8
  br label %261
261:
  %262 = phi i64 [ %260, %258 ], [ -2, %254 ], [ 0, %256 ]
  %263 = add nsw i64 %262, %255
  br label %85
264:
  %265 = phi i64 [ %64, %62 ], [ %82, %68 ], [ %66, %65 ]
  br i1 %34, label %266, label %269
266:
  %267 = shl i64 %13, 32
  %268 = ashr i64 %267, 33
  br label %287
269:
  %270 = ashr i64 %13, 32
  %271 = icmp eq i64 %270, 0
  br i1 %271, label %272, label %287
272:
  %273 = load i64, ptr %10, align 8
  %274 = add i64 %273, 200
  %275 = inttoptr i64 %274 to ptr
  %276 = load i64, ptr %275, align 8
  %277 = lshr i64 %13, 8
  %278 = xor i64 %277, -1
  %279 = shl nsw i64 %278, 3
  %280 = add i64 %276, %279
  %281 = inttoptr i64 %280 to ptr
  %282 = load i64, ptr %281, align 8
  %283 = add nsw i64 %282, 40
  %284 = inttoptr i64 %283 to ptr
  %285 = load i32, ptr %284, align 4
  %286 = sext i32 %285 to i64
  br label %287
287:
  %288 = phi i64 [ %268, %266 ], [ %286, %272 ], [ %270, %269 ]
  %289 = sub nsw i64 %265, %288
  br label %85
290:
  %291 = zext nneg i32 %221 to i64
  %292 = sub nsw i64 %217, %291
  br label %85
293:
  %294 = phi i64 [ 0, %232 ], [ %310, %309 ]
  %295 = shl nsw i64 %294, 2
  %296 = add nsw i64 %295, %233
  %297 = add nsw i64 %295, %234
  %298 = inttoptr i64 %296 to ptr
  %299 = load <8 x i32>, ptr %298, align 4
  %300 = inttoptr i64 %297 to ptr
  %301 = load <8 x i32>, ptr %300, align 4
  %302 = icmp ne <8 x i32> %299, %301
  %303 = bitcast <8 x i1> %302 to i8
  %304 = icmp eq i8 %303, 0
  br i1 %304, label %309, label %305
305:
  %306 = tail call i8 @llvm.cttz.i8(i8 %303, i1 true)
  %307 = zext nneg i8 %306 to i64
  %308 = or disjoint i64 %294, %307
  br label %312
309:
  %310 = add nuw nsw i64 %294, 8
  %311 = icmp samesign ult i64 %310, %217
  br i1 %311, label %293, label %312
312:
  %313 = phi i64 [ %308, %305 ], [ %310, %309 ]
  %314 = icmp slt i64 %313, %217
  br i1 %314, label %315, label %235
315:
  %316 = shl i64 %313, 2
  %317 = add i64 %316, %233
  %318 = inttoptr i64 %317 to ptr
  %319 = load i32, ptr %318, align 4
  %320 = add i64 %316, %234
  %321 = inttoptr i64 %320 to ptr
  %322 = load i32, ptr %321, align 4
  %323 = icmp eq i32 %319, %322
  br i1 %323, label %85, label %324
324:
  %325 = phi i32 [ %319, %315 ], [ %227, %224 ]
  %326 = phi i32 [ %322, %315 ], [ %230, %224 ]
  %327 = zext i32 %326 to i64
  %328 = zext i32 %325 to i64
  br label %11
}
define i64 @find_part(i64 %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  store i64 0, ptr %5, align 8
  call fastcc void @2(ptr %5, i64 %0, i64 %1, i64 %2, i64 %3)
  %6 = load i64, ptr %5, align 8
  ret i64 %6
}
define internal fastcc void @4(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5) nounwind {
  %7 = alloca i64, align 8
  %8 = alloca i64, align 8
  %9 = alloca i64, align 8
  %10 = alloca i64, align 8
  %11 = and i64 %4, 3
  %12 = icmp eq i64 %11, 0
  br i1 %12, label %13, label %18
13:
  %14 = add i64 %1, 40
  %15 = inttoptr i64 %14 to ptr
  %16 = load i64, ptr %15, align 8
  %17 = icmp eq i64 %16, 0
  br i1 %17, label %20, label %18
18:
  %19 = phi i8 [ %173, %165 ], [ 0, %6 ], [ 0, %13 ]
  store i8 %19, ptr %0, align 1
  ret void
20:
  %21 = and i64 %4, 4
  %22 = icmp eq i64 %21, 0
  %23 = add i64 %1, 32
  %24 = inttoptr i64 %23 to ptr
  br i1 %22, label %25, label %27
25:
  %26 = shl nsw i64 %4, 1
  br label %138
27:
  %28 = load i64, ptr %24, align 8
  %29 = shl nsw i64 %4, 1
  %30 = or disjoint i64 %29, 4
  %31 = add i64 %30, %28
  %32 = inttoptr i64 %31 to ptr
  %33 = load i32, ptr %32, align 4
  %34 = zext i32 %33 to i64
  %35 = shl nuw nsw i64 %34, 1
  br label %138
36:
  %37 = shl i64 %155, 2
  %38 = add i64 %37, %143
  %39 = inttoptr i64 %38 to ptr
  %40 = load i32, ptr %39, align 4
  %41 = zext i32 %40 to i64
  store i64 0, ptr %9, align 8
  call fastcc void @2(ptr %9, i64 %1, i64 %2, i64 %3, i64 %41)
  %42 = load i64, ptr %9, align 8
  %43 = icmp eq i64 %42, %156
  br i1 %43, label %44, label %62
44:
  %45 = phi i64 [ %46, %54 ], [ %155, %36 ]
  %46 = add nsw i64 %45, 1
  %47 = load i64, ptr %24, align 8
  %48 = add nsw i64 %47, %140
  %49 = inttoptr i64 %48 to ptr
  %50 = load i32, ptr %49, align 4
  %51 = lshr i32 %50, 1
  %52 = zext nneg i32 %51 to i64
  %53 = icmp slt i64 %46, %52
  br i1 %53, label %54, label %62
54:
  %55 = shl i64 %46, 2
  %56 = add i64 %55, %143
  %57 = inttoptr i64 %56 to ptr
  %58 = load i32, ptr %57, align 4
  %59 = zext i32 %58 to i64
  store i64 0, ptr %10, align 8
  call fastcc void @2(ptr %10, i64 %1, i64 %2, i64 %3, i64 %59)
  %60 = load i64, ptr %10, align 8
  %61 = icmp eq i64 %60, %156
  br i1 %61, label %44, label %62
62:
  %63 = phi i64 [ %155, %36 ], [ %155, %154 ], [ %46, %44 ], [ %46, %54 ]
  %64 = sub nsw i64 %63, %155
  %65 = load i64, ptr %24, align 8
  %66 = add nsw i64 %65, %140
  %67 = inttoptr i64 %66 to ptr
  %68 = load i32, ptr %67, align 4
  %69 = lshr i32 %68, 1
  %70 = zext nneg i32 %69 to i64
  %71 = icmp eq i64 %64, %70
  br i1 %71, label %131, label %72
72:
  %73 = load i64, ptr %152, align 8
  br i1 %22, label %79, label %74
74:
  %75 = add i64 %66, 4
  %76 = inttoptr i64 %75 to ptr
  %77 = load i32, ptr %76, align 4
  %78 = zext i32 %77 to i64
  br label %79
79:
  %80 = phi i64 [ %78, %74 ], [ %4, %72 ]
  %81 = shl nsw i64 %155, 2
  %82 = add nuw i64 %64, 7
  %83 = lshr i64 %82, 3
  %84 = icmp slt i64 %64, 1
  %85 = icmp eq i64 %83, 0
  %86 = select i1 %84, i1 true, i1 %85
  br i1 %86, label %92, label %87
87:
  %88 = shl nsw i64 %80, 1
  %89 = add i64 %81, 8
  %90 = add i64 %89, %65
  %91 = add i64 %90, %88
  br label %98
92:
  %93 = shl nsw i64 %64, 2
  %94 = add nsw i64 %73, %93
  store i64 %94, ptr %152, align 8
  store i64 0, ptr %7, align 8
  call fastcc void @5(ptr %7, i64 %1, i64 %73, i64 0)
  %95 = load i64, ptr %7, align 8
  %96 = icmp eq i64 %95, 0
  %97 = select i1 %22, i1 true, i1 %96
  br i1 %97, label %131, label %110
98:
  %99 = phi i64 [ %83, %87 ], [ %101, %98 ]
  %100 = phi i64 [ 0, %87 ], [ %102, %98 ]
  %101 = add nsw i64 %99, -1
  %102 = add nuw i64 %100, 8
  %103 = shl nsw i64 %100, 2
  %104 = add nsw i64 %91, %103
  %105 = add nsw i64 %103, %73
  %106 = inttoptr i64 %104 to ptr
  %107 = load <8 x i32>, ptr %106, align 4
  %108 = inttoptr i64 %105 to ptr
  store <8 x i32> %107, ptr %108, align 4
  %109 = icmp samesign ugt i64 %99, 1
  br i1 %109, label %98, label %92
110:
  %111 = load i64, ptr %152, align 8
  br i1 %86, label %116, label %112
112:
  %113 = load i64, ptr %24, align 8
  %114 = add i64 %153, %81
  %115 = add i64 %114, %113
  br label %119
116:
  %117 = add nsw i64 %111, %93
  store i64 %117, ptr %152, align 8
  store i64 0, ptr %8, align 8
  call fastcc void @5(ptr %8, i64 %1, i64 %73, i64 %95)
  %118 = load i64, ptr %8, align 8
  br label %131
119:
  %120 = phi i64 [ %83, %112 ], [ %122, %119 ]
  %121 = phi i64 [ 0, %112 ], [ %123, %119 ]
  %122 = add nsw i64 %120, -1
  %123 = add nuw i64 %121, 8
  %124 = shl nsw i64 %121, 2
  %125 = add nsw i64 %115, %124
  %126 = add nsw i64 %124, %111
  %127 = inttoptr i64 %125 to ptr
  %128 = load <8 x i32>, ptr %127, align 4
  %129 = inttoptr i64 %126 to ptr
  store <8 x i32> %128, ptr %129, align 4
  %130 = icmp samesign ugt i64 %120, 1
  br i1 %130, label %119, label %116
131:
  %132 = phi i64 [ %118, %116 ], [ %4, %62 ], [ %95, %92 ]
  %133 = trunc i64 %132 to i32
  %134 = shl i64 %156, 2
  %135 = add i64 %134, %5
  %136 = inttoptr i64 %135 to ptr
  store i32 %133, ptr %136, align 4
  %137 = icmp eq i64 %157, %150
  br i1 %137, label %165, label %154
138:
  %139 = phi i64 [ %26, %25 ], [ %35, %27 ]
  %140 = phi i64 [ %26, %25 ], [ %29, %27 ]
  %141 = load i64, ptr %24, align 8
  %142 = add i64 %139, 8
  %143 = add i64 %142, %141
  %144 = shl nsw i64 %2, 1
  %145 = add nsw i64 %141, %144
  %146 = inttoptr i64 %145 to ptr
  %147 = load i32, ptr %146, align 4
  %148 = lshr i32 %147, 1
  %149 = add nuw i32 %148, 1
  %150 = zext i32 %149 to i64
  %151 = add i64 %1, 48
  %152 = inttoptr i64 %151 to ptr
  %153 = add i64 %140, 8
  br label %154
154:
  %155 = phi i64 [ 0, %138 ], [ %63, %131 ]
  %156 = phi i64 [ 0, %138 ], [ %157, %131 ]
  %157 = add nuw nsw i64 %156, 1
  %158 = load i64, ptr %24, align 8
  %159 = add nsw i64 %158, %140
  %160 = inttoptr i64 %159 to ptr
  %161 = load i32, ptr %160, align 4
  %162 = lshr i32 %161, 1
  %163 = zext nneg i32 %162 to i64
  %164 = icmp slt i64 %155, %163
  br i1 %164, label %36, label %62
165:
  %166 = load i64, ptr %24, align 8
  %167 = add nsw i64 %166, %140
  %168 = inttoptr i64 %167 to ptr
  %169 = load i32, ptr %168, align 4
  %170 = lshr i32 %169, 1
  %171 = zext nneg i32 %170 to i64
  %172 = icmp eq i64 %63, %171
  %173 = zext i1 %172 to i8
  br label %18
}
define internal fastcc void @5(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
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
  %18 = icmp sgt i64 %14, 3
  br i1 %18, label %19, label %309
19:
  %20 = add i64 %2, 8
  %21 = add nsw i64 %14, -8
  br label %289
22:
  store i64 0, ptr %5, align 8
  store i64 0, ptr %6, align 8
  %23 = add i64 %1, 40
  %24 = inttoptr i64 %23 to ptr
  %25 = load i64, ptr %24, align 8
  %26 = icmp eq i64 %25, 0
  br i1 %26, label %27, label %285
27:
  %28 = load i64, ptr %8, align 8
  %29 = and i64 %13, -4
  %30 = add nsw i64 %29, 7
  %31 = and i64 %30, -8
  %32 = add nsw i64 %31, 8
  %33 = add i64 %28, 416
  %34 = inttoptr i64 %33 to ptr
  %35 = load i64, ptr %34, align 8
  %36 = icmp eq i64 %35, 0
  br i1 %36, label %195, label %37
37:
  %38 = add i64 %28, 96
  %39 = inttoptr i64 %38 to ptr
  %40 = load i64, ptr %39, align 8
  %41 = shl nuw nsw i64 %340, 7
  %42 = or disjoint i64 %41, 8
  %43 = add i64 %42, %40
  %44 = add i64 %28, 104
  %45 = inttoptr i64 %44 to ptr
  %46 = load i64, ptr %45, align 8
  %47 = inttoptr i64 %46 to ptr
  %48 = tail call i64 %47(i64 %43)
  %49 = add i64 %28, 120
  %50 = inttoptr i64 %49 to ptr
  %51 = load i64, ptr %50, align 8
  %52 = add i64 %51, %341
  %53 = inttoptr i64 %52 to ptr
  %54 = load atomic i64, ptr %53 acquire, align 8
  %55 = add i64 %28, 80
  %56 = inttoptr i64 %55 to ptr
  %57 = load i64, ptr %56, align 8
  %58 = add nsw i64 %54, -8
  %59 = shl i64 %348, %58
  %60 = add nsw i64 %59, %57
  %61 = shl nsw i64 -1, %58
  %62 = xor i64 %61, -1
  %63 = and i64 %336, %62
  %64 = shl nuw nsw i64 %63, 3
  %65 = add i64 %64, %60
  %66 = inttoptr i64 %65 to ptr
  %67 = load atomic i64, ptr %66 acquire, align 8
  %68 = icmp eq i64 %67, 0
  br i1 %68, label %69, label %228
69:
  %70 = load i64, ptr %8, align 8
  %71 = icmp slt i64 %14, 1
  br i1 %71, label %72, label %169
72:
  %73 = phi i64 [ %3, %69 ], [ %181, %169 ]
  %74 = add i64 %1, 360
  %75 = inttoptr i64 %74 to ptr
  %76 = load i64, ptr %75, align 8
  %77 = icmp eq i64 %3, 0
  %78 = select i1 %77, i64 0, i64 8
  %79 = and i64 %76, 8
  %80 = xor i64 %79, %78
  %81 = add nsw i64 %80, %76
  %82 = add nsw i64 %81, %32
  %83 = add i64 %1, 368
  %84 = inttoptr i64 %83 to ptr
  %85 = load i64, ptr %84, align 8
  %86 = icmp sgt i64 %82, %85
  br i1 %86, label %95, label %87
87:
  %88 = add i64 %1, 376
  %89 = inttoptr i64 %88 to ptr
  %90 = load i64, ptr %89, align 8
  %91 = add i64 %70, 128
  %92 = inttoptr i64 %91 to ptr
  %93 = load i64, ptr %92, align 8
  %94 = icmp eq i64 %90, %93
  br label %95
95:
  %96 = phi i1 [ %94, %87 ], [ false, %72 ]
  %97 = icmp sgt i64 %31, 1023
  br i1 %97, label %102, label %98
98:
  %99 = shl nsw i64 %73, 1
  %100 = icmp sgt i64 %99, %81
  %101 = select i1 %96, i1 %100, i1 false
  br i1 %101, label %102, label %131
102:
  %103 = add nsw i64 %31, 16
  %104 = add i64 %70, 512
  %105 = inttoptr i64 %104 to ptr
  %106 = load atomic i64, ptr %105 acquire, align 8
  %107 = add nsw i64 %106, %103
  %108 = add i64 %70, 88
  %109 = inttoptr i64 %108 to ptr
  %110 = load atomic i64, ptr %109 acquire, align 8
  %111 = shl i64 8, %110
  %112 = add nsw i64 %107, %111
  %113 = add i64 %70, 136
  %114 = inttoptr i64 %113 to ptr
  %115 = load i64, ptr %114, align 8
  %116 = icmp sgt i64 %112, %115
  br i1 %116, label %188, label %117
117:
  %118 = atomicrmw add ptr %105, i64 %103 acq_rel, align 8
  %119 = freeze i64 %118
  %120 = add nsw i64 %119, %103
  %121 = load atomic i64, ptr %109 acquire, align 8
  %122 = shl i64 8, %121
  %123 = add nsw i64 %120, %122
  %124 = load i64, ptr %114, align 8
  %125 = icmp sgt i64 %123, %124
  br i1 %125, label %188, label %126
126:
  %127 = icmp eq i64 %119, 0
  %128 = and i64 %119, 8
  %129 = xor i64 %128, %78
  %130 = add nsw i64 %129, %119
  br i1 %127, label %188, label %183
131:
  br i1 %96, label %166, label %132
132:
  %133 = add i64 %70, 512
  %134 = inttoptr i64 %133 to ptr
  %135 = load atomic i64, ptr %134 acquire, align 8
  %136 = add nsw i64 %135, 4096
  %137 = add i64 %70, 88
  %138 = inttoptr i64 %137 to ptr
  %139 = load atomic i64, ptr %138 acquire, align 8
  %140 = shl i64 8, %139
  %141 = add nsw i64 %136, %140
  %142 = add i64 %70, 136
  %143 = inttoptr i64 %142 to ptr
  %144 = load i64, ptr %143, align 8
  %145 = icmp sgt i64 %141, %144
  br i1 %145, label %188, label %146
146:
  %147 = atomicrmw add ptr %134, i64 4096 acq_rel, align 8
  %148 = add nsw i64 %147, 4096
  %149 = load atomic i64, ptr %138 acquire, align 8
  %150 = shl i64 8, %149
  %151 = add nsw i64 %150, %148
  %152 = load i64, ptr %143, align 8
  %153 = icmp sgt i64 %151, %152
  %154 = icmp eq i64 %147, 0
  %155 = or i1 %154, %153
  br i1 %155, label %188, label %156
156:
  %157 = and i64 %147, 8
  %158 = xor i64 %157, %78
  %159 = add nsw i64 %158, %147
  store i64 %148, ptr %84, align 8
  %160 = add i64 %70, 128
  %161 = inttoptr i64 %160 to ptr
  %162 = load i64, ptr %161, align 8
  %163 = add i64 %1, 376
  %164 = inttoptr i64 %163 to ptr
  store i64 %162, ptr %164, align 8
  %165 = add nsw i64 %159, %32
  br label %166
166:
  %167 = phi i64 [ %165, %156 ], [ %82, %131 ]
  %168 = phi i64 [ %159, %156 ], [ %81, %131 ]
  store i64 %167, ptr %75, align 8
  br label %183
169:
  %170 = phi i64 [ %181, %169 ], [ %3, %69 ]
  %171 = phi i64 [ %172, %169 ], [ 0, %69 ]
  %172 = add nuw nsw i64 %171, 1
  %173 = shl i64 %171, 2
  %174 = add i64 %173, %2
  %175 = inttoptr i64 %174 to ptr
  %176 = load i32, ptr %175, align 4
  %177 = zext i32 %176 to i64
  %178 = and i64 %177, 3
  %179 = icmp eq i64 %178, 0
  %180 = select i1 %179, i64 %177, i64 0
  %181 = tail call i64 @llvm.smax.i64(i64 %180, i64 %170)
  %182 = icmp eq i64 %14, %172
  br i1 %182, label %72, label %169
183:
  %184 = phi i64 [ %130, %126 ], [ %168, %166 ]
  %185 = icmp eq i64 %184, 0
  br i1 %185, label %188, label %186
186:
  store i64 0, ptr %5, align 8
  call fastcc void @6(ptr %5, i64 %28, i64 %184, i64 %2, i64 %14, i64 %3, i64 %336)
  %187 = load i64, ptr %5, align 8
  br label %188
188:
  %189 = phi i64 [ %187, %186 ], [ 0, %183 ], [ 0, %117 ], [ %234, %283 ], [ 0, %146 ], [ 0, %126 ], [ 0, %102 ], [ 0, %132 ]
  %190 = add i64 %28, 112
  %191 = inttoptr i64 %190 to ptr
  %192 = load i64, ptr %191, align 8
  %193 = inttoptr i64 %192 to ptr
  %194 = tail call i64 %193(i64 %43)
  br label %216
195:
  %196 = add i64 %28, 512
  %197 = inttoptr i64 %196 to ptr
  %198 = load i64, ptr %197, align 8
  %199 = icmp eq i64 %3, 0
  %200 = select i1 %199, i64 0, i64 8
  %201 = and i64 %198, 8
  %202 = xor i64 %201, %200
  %203 = add nsw i64 %202, %198
  %204 = add nsw i64 %203, %32
  %205 = add i64 %28, 88
  %206 = inttoptr i64 %205 to ptr
  %207 = load atomic i64, ptr %206 acquire, align 8
  %208 = shl i64 8, %207
  %209 = add nsw i64 %204, %208
  %210 = add i64 %28, 136
  %211 = inttoptr i64 %210 to ptr
  %212 = load i64, ptr %211, align 8
  %213 = icmp sgt i64 %209, %212
  br i1 %213, label %219, label %214
214:
  store i64 0, ptr %6, align 8
  call fastcc void @6(ptr %6, i64 %28, i64 %203, i64 %2, i64 %14, i64 %3, i64 %336)
  %215 = load i64, ptr %6, align 8
  store atomic i64 %204, ptr %197 release, align 8
  br label %216
216:
  %217 = phi i64 [ %189, %188 ], [ %215, %214 ]
  %218 = icmp eq i64 %217, 0
  br i1 %218, label %219, label %285
219:
  %220 = add i64 %28, 144
  %221 = inttoptr i64 %220 to ptr
  store i64 1, ptr %221, align 8
  %222 = add i64 %28, 64
  %223 = inttoptr i64 %222 to ptr
  store i64 1, ptr %223, align 8
  %224 = add i64 %28, 72
  %225 = inttoptr i64 %224 to ptr
  %226 = load i64, ptr %225, align 8
  %227 = inttoptr i64 %226 to ptr
  store i64 1, ptr %227, align 8
  store i64 2, ptr %24, align 8
  br label %285
228:
  %229 = phi i64 [ %248, %242 ], [ %67, %37 ]
  %230 = phi i64 [ %244, %242 ], [ %63, %37 ]
  %231 = lshr i64 %229, 32
  %232 = icmp eq i64 %231, %336
  br i1 %232, label %233, label %242
233:
  %234 = and i64 %229, 4294967295
  %235 = shl nuw nsw i64 %234, 1
  %236 = add nsw i64 %235, %28
  %237 = inttoptr i64 %236 to ptr
  %238 = load i32, ptr %237, align 4
  %239 = lshr i32 %238, 1
  %240 = zext nneg i32 %239 to i64
  %241 = icmp eq i64 %14, %240
  br i1 %241, label %250, label %242
242:
  %243 = add nuw nsw i64 %230, 1
  %244 = and i64 %243, %62
  %245 = shl i64 %244, 3
  %246 = add i64 %245, %60
  %247 = inttoptr i64 %246 to ptr
  %248 = load atomic i64, ptr %247 acquire, align 8
  %249 = icmp eq i64 %248, 0
  br i1 %249, label %69, label %228
250:
  %251 = and i64 %229, 7
  %252 = icmp eq i64 %251, 4
  br i1 %252, label %253, label %258
253:
  %254 = add i64 %236, 4
  %255 = inttoptr i64 %254 to ptr
  %256 = load i32, ptr %255, align 4
  %257 = zext i32 %256 to i64
  br label %258
258:
  %259 = phi i64 [ %257, %253 ], [ 0, %250 ]
  %260 = icmp eq i64 %259, %3
  br i1 %260, label %261, label %242
261:
  %262 = add nsw i64 %236, 8
  br label %263
263:
  %264 = phi i64 [ 0, %261 ], [ %281, %280 ]
  %265 = shl nsw i64 %264, 2
  %266 = add nsw i64 %262, %265
  %267 = add nsw i64 %265, %2
  %268 = inttoptr i64 %266 to ptr
  %269 = load <8 x i32>, ptr %268, align 4
  %270 = inttoptr i64 %267 to ptr
  %271 = load <8 x i32>, ptr %270, align 4
  %272 = icmp ne <8 x i32> %269, %271
  %273 = bitcast <8 x i1> %272 to i8
  %274 = icmp eq i8 %273, 0
  br i1 %274, label %280, label %275
275:
  %276 = tail call i8 @llvm.cttz.i8(i8 %273, i1 true)
  %277 = zext nneg i8 %276 to i64
  %278 = or disjoint i64 %264, %277
  %279 = icmp slt i64 %278, %14
  br i1 %279, label %242, label %283
280:
  %281 = add nuw nsw i64 %264, 8
  %282 = icmp slt i64 %281, %14
  br i1 %282, label %263, label %283
283:
  %284 = icmp eq i64 %234, 0
  br i1 %284, label %69, label %188
285:
  %286 = phi i64 [ 0, %22 ], [ 0, %219 ], [ %217, %216 ]
  br label %287
287:
  %288 = phi i64 [ %366, %415 ], [ %286, %285 ]
  store i64 %288, ptr %0, align 8
  ret void
289:
  %290 = phi i64 [ %306, %289 ], [ %17, %19 ]
  %291 = phi i64 [ %307, %289 ], [ 0, %19 ]
  %292 = shl i64 %291, 2
  %293 = add i64 %292, %2
  %294 = inttoptr i64 %293 to ptr
  %295 = load i64, ptr %294, align 4
  %296 = xor i64 %295, -6884282663029611473
  %297 = add i64 %20, %292
  %298 = inttoptr i64 %297 to ptr
  %299 = load i64, ptr %298, align 4
  %300 = xor i64 %299, %290
  %301 = zext i64 %296 to i128
  %302 = zext i64 %300 to i128
  %303 = mul nuw i128 %302, %301
  %304 = lshr i128 %303, 64
  %305 = xor i128 %304, %303
  %306 = trunc i128 %305 to i64
  %307 = add nuw nsw i64 %291, 4
  %308 = icmp sgt i64 %291, %21
  br i1 %308, label %309, label %289
309:
  %310 = phi i64 [ %17, %4 ], [ %306, %289 ]
  %311 = phi i64 [ 0, %4 ], [ %307, %289 ]
  %312 = icmp slt i64 %311, %14
  br i1 %312, label %313, label %329
313:
  %314 = phi i64 [ %326, %313 ], [ %310, %309 ]
  %315 = phi i64 [ %327, %313 ], [ %311, %309 ]
  %316 = shl i64 %315, 2
  %317 = add i64 %316, %2
  %318 = inttoptr i64 %317 to ptr
  %319 = load i32, ptr %318, align 4
  %320 = zext i32 %319 to i64
  %321 = xor i64 %314, %320
  %322 = zext i64 %321 to i128
  %323 = mul nuw i128 %322, 15485907386658061715
  %324 = lshr i128 %323, 64
  %325 = xor i128 %324, %323
  %326 = trunc i128 %325 to i64
  %327 = add nuw nsw i64 %315, 1
  %328 = icmp eq i64 %327, %14
  br i1 %328, label %329, label %313
329:
  %330 = phi i64 [ %310, %309 ], [ %326, %313 ]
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
  %342 = add i64 %341, %339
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
  br i1 %359, label %22, label %360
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
  br i1 %381, label %22, label %360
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
  br i1 %416, label %22, label %287
}
define internal fastcc void @6(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5, i64 %6) nounwind {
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
  %55 = select i1 %54, i64 4, i64 255
  %56 = and i64 %55, %47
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
  br label %221
106:
  %107 = phi i64 [ %81, %252 ], [ 0, %254 ], [ 0, %258 ]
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
  br i1 %130, label %254, label %131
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
  br i1 %140, label %141, label %162
141:
  %142 = add nsw i64 %89, -7
  %143 = shl i64 %135, %142
  %144 = shl nsw i64 -1, %142
  %145 = xor i64 %144, -1
  br label %185
146:
  %147 = load i64, ptr %133, align 8
  %148 = add nsw i64 %147, %143
  %149 = lshr i64 %191, 32
  %150 = and i64 %149, %145
  %151 = shl nuw nsw i64 %150, 3
  %152 = add i64 %148, %151
  %153 = inttoptr i64 %152 to ptr
  %154 = load i64, ptr %153, align 8
  %155 = icmp eq i64 %154, 0
  br i1 %155, label %202, label %193
156:
  %157 = icmp eq i64 %187, %139
  br i1 %157, label %158, label %185
158:
  %159 = load i64, ptr %84, align 8
  %160 = add i64 %159, %86
  %161 = inttoptr i64 %160 to ptr
  br label %162
162:
  %163 = phi ptr [ %161, %158 ], [ %88, %131 ]
  %164 = atomicrmw add ptr %163, i64 1 acq_rel, align 8
  %165 = add nsw i64 %89, 1
  br label %204
166:
  %167 = add i64 %1, 88
  %168 = inttoptr i64 %167 to ptr
  store atomic i64 %219, ptr %168 release, align 8
  %169 = icmp sgt i64 %214, %89
  %170 = icmp sgt i64 %89, 12
  %171 = and i1 %170, %169
  br i1 %171, label %172, label %221
172:
  %173 = load i64, ptr %133, align 8
  %174 = shl i64 2048, %99
  %175 = add nsw i64 %173, %174
  %176 = add i64 %1, 152
  %177 = inttoptr i64 %176 to ptr
  %178 = load i64, ptr %177, align 8
  %179 = shl i64 8, %89
  %180 = add i64 %1, 160
  %181 = inttoptr i64 %180 to ptr
  %182 = load i64, ptr %181, align 8
  %183 = inttoptr i64 %178 to ptr
  %184 = tail call i64 %183(i64 %175, i64 %179, i64 %182)
  br label %221
185:
  %186 = phi i64 [ 0, %141 ], [ %187, %156 ]
  %187 = add nuw nsw i64 %186, 1
  %188 = shl i64 %186, 3
  %189 = add i64 %137, %188
  %190 = inttoptr i64 %189 to ptr
  %191 = load i64, ptr %190, align 8
  %192 = icmp eq i64 %191, 0
  br i1 %192, label %156, label %146
193:
  %194 = phi i64 [ %196, %193 ], [ %150, %146 ]
  %195 = add nuw nsw i64 %194, 1
  %196 = and i64 %195, %145
  %197 = shl i64 %196, 3
  %198 = add i64 %197, %148
  %199 = inttoptr i64 %198 to ptr
  %200 = load i64, ptr %199, align 8
  %201 = icmp eq i64 %200, 0
  br i1 %201, label %202, label %193
202:
  %203 = phi ptr [ %153, %146 ], [ %199, %193 ]
  store atomic i64 %191, ptr %203 release, align 8
  br label %156
204:
  %205 = phi i64 [ %165, %162 ], [ %219, %204 ]
  %206 = phi i64 [ %165, %162 ], [ %214, %204 ]
  %207 = phi i64 [ 0, %162 ], [ %208, %204 ]
  %208 = add nuw nsw i64 %207, 1
  %209 = shl i64 %207, 3
  %210 = load i64, ptr %84, align 8
  %211 = add i64 %210, %209
  %212 = inttoptr i64 %211 to ptr
  %213 = load atomic i64, ptr %212 acquire, align 8
  %214 = tail call i64 @llvm.smin.i64(i64 %213, i64 %206)
  %215 = load i64, ptr %84, align 8
  %216 = add i64 %215, %209
  %217 = inttoptr i64 %216 to ptr
  %218 = load atomic i64, ptr %217 acquire, align 8
  %219 = tail call i64 @llvm.smax.i64(i64 %218, i64 %205)
  %220 = icmp eq i64 %208, 256
  br i1 %220, label %166, label %204
221:
  %222 = phi i64 [ %105, %102 ], [ %135, %166 ], [ %135, %172 ]
  %223 = phi ptr [ %104, %102 ], [ %133, %166 ], [ %133, %172 ]
  %224 = phi i64 [ %89, %102 ], [ %165, %166 ], [ %165, %172 ]
  %225 = load i64, ptr %91, align 8
  %226 = add nsw i64 %225, %93
  %227 = inttoptr i64 %226 to ptr
  store i64 %97, ptr %227, align 8
  %228 = load i64, ptr %223, align 8
  %229 = add nsw i64 %224, -8
  %230 = shl i64 %222, %229
  %231 = add nsw i64 %228, %230
  %232 = shl nuw i64 %6, 32
  %233 = or i64 %232, %81
  %234 = shl nsw i64 -1, %229
  %235 = xor i64 %234, -1
  %236 = lshr i64 %233, 32
  %237 = and i64 %236, %235
  %238 = shl nuw nsw i64 %237, 3
  %239 = add i64 %231, %238
  %240 = inttoptr i64 %239 to ptr
  %241 = load i64, ptr %240, align 8
  %242 = icmp eq i64 %241, 0
  br i1 %242, label %252, label %243
243:
  %244 = phi i64 [ %246, %243 ], [ %237, %221 ]
  %245 = add nuw nsw i64 %244, 1
  %246 = and i64 %245, %235
  %247 = shl i64 %246, 3
  %248 = add i64 %247, %231
  %249 = inttoptr i64 %248 to ptr
  %250 = load i64, ptr %249, align 8
  %251 = icmp eq i64 %250, 0
  br i1 %251, label %252, label %243
252:
  %253 = phi ptr [ %240, %221 ], [ %249, %243 ]
  store atomic i64 %233, ptr %253 release, align 8
  br label %106
254:
  %255 = icmp sgt i64 %4, -2
  br i1 %255, label %256, label %106
256:
  %257 = add nsw i64 %4, 2
  br label %258
258:
  %259 = phi i64 [ %261, %258 ], [ %257, %256 ]
  %260 = phi i64 [ %262, %258 ], [ 0, %256 ]
  %261 = add nsw i64 %259, -1
  %262 = add nuw nsw i64 %260, 1
  %263 = shl i64 %260, 2
  %264 = add i64 %263, %8
  %265 = inttoptr i64 %264 to ptr
  store i32 0, ptr %265, align 4
  %266 = icmp samesign ugt i64 %259, 1
  br i1 %266, label %258, label %106
}
declare void @llvm.prefetch.p0(ptr readonly, i32 immarg, i32 immarg, i32 immarg)
define noundef i64 @split(i64 %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = alloca i8, align 1
  store i8 0, ptr %6, align 1
  call fastcc void @4(ptr %6, i64 %0, i64 %1, i64 %2, i64 %3, i64 %4)
  %7 = load i8, ptr %6, align 1
  %8 = icmp eq i8 %7, 0
  br i1 %8, label %9, label %30
9:
  %10 = add i64 %0, 32
  %11 = inttoptr i64 %10 to ptr
  %12 = load i64, ptr %11, align 8
  %13 = shl nsw i64 %1, 1
  %14 = add nsw i64 %12, %13
  %15 = inttoptr i64 %14 to ptr
  %16 = load i32, ptr %15, align 4
  %17 = lshr i32 %16, 1
  %18 = add nuw i32 %17, 1
  %19 = zext i32 %18 to i64
  %20 = trunc i64 %3 to i32
  br label %21
21:
  %22 = phi i64 [ 0, %9 ], [ %23, %21 ]
  %23 = add nuw nsw i64 %22, 1
  %24 = icmp eq i64 %22, 0
  %25 = select i1 %24, i32 %20, i32 2
  %26 = shl i64 %22, 2
  %27 = add i64 %26, %4
  %28 = inttoptr i64 %27 to ptr
  store i32 %25, ptr %28, align 4
  %29 = icmp eq i64 %23, %19
  br i1 %29, label %30, label %21
30:
  ret i64 0
}
define i64 @take_part(i64 %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i8, align 1
  %6 = add i64 %0, 48
  %7 = inttoptr i64 %6 to ptr
  %8 = load i64, ptr %7, align 8
  %9 = add i64 %0, 32
  %10 = inttoptr i64 %9 to ptr
  %11 = load i64, ptr %10, align 8
  %12 = shl nsw i64 %1, 1
  %13 = add nsw i64 %11, %12
  %14 = inttoptr i64 %13 to ptr
  %15 = load i32, ptr %14, align 4
  %16 = lshr i32 %15, 1
  %17 = add nuw i32 %16, 1
  %18 = zext i32 %17 to i64
  %19 = shl nuw nsw i64 %18, 2
  %20 = add nsw i64 %19, %8
  store i64 %20, ptr %7, align 8
  %21 = and i64 %2, 1
  store i8 0, ptr %5, align 1
  call fastcc void @4(ptr %5, i64 %0, i64 %1, i64 %21, i64 %3, i64 %8)
  %22 = load i8, ptr %5, align 1
  %23 = icmp eq i8 %22, 0
  store i64 %8, ptr %7, align 8
  br i1 %23, label %31, label %24
24:
  %25 = shl i64 %2, 1
  %26 = and i64 %25, -4
  %27 = add i64 %8, %26
  %28 = inttoptr i64 %27 to ptr
  %29 = load i32, ptr %28, align 4
  %30 = zext i32 %29 to i64
  br label %31
31:
  %32 = phi i64 [ %30, %24 ], [ 2, %4 ]
  ret i64 %32
}
define internal fastcc void @7(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = alloca i64, align 8
  %7 = add i64 %2, 4
  %8 = inttoptr i64 %7 to ptr
  %9 = load i32, ptr %8, align 4
  %10 = icmp eq i32 %9, 2
  br i1 %10, label %13, label %17
11:
  %12 = phi i64 [ %50, %49 ], [ 0, %17 ], [ %16, %13 ], [ %37, %36 ]
  store i64 %12, ptr %0, align 8
  ret void
13:
  %14 = inttoptr i64 %2 to ptr
  %15 = load i32, ptr %14, align 4
  %16 = zext i32 %15 to i64
  br label %11
17:
  %18 = add i64 %1, 40
  %19 = inttoptr i64 %18 to ptr
  %20 = load i64, ptr %19, align 8
  %21 = icmp eq i64 %20, 0
  br i1 %21, label %22, label %11
22:
  %23 = add i64 %1, 48
  %24 = inttoptr i64 %23 to ptr
  %25 = load i64, ptr %24, align 8
  %26 = icmp slt i64 %3, 1
  br i1 %26, label %36, label %27
27:
  %28 = add i64 %1, 32
  %29 = inttoptr i64 %28 to ptr
  br label %51
30:
  %31 = or disjoint i64 %63, 4
  %32 = add i64 %31, %62
  %33 = inttoptr i64 %32 to ptr
  %34 = load i32, ptr %33, align 4
  %35 = zext i32 %34 to i64
  br label %64
36:
  store i64 0, ptr %5, align 8
  call fastcc void @5(ptr %5, i64 %1, i64 %25, i64 0)
  %37 = load i64, ptr %5, align 8
  %38 = inttoptr i64 %2 to ptr
  %39 = load i32, ptr %38, align 4
  %40 = and i32 %39, 7
  %41 = icmp ne i32 %40, 4
  %42 = icmp eq i64 %37, 0
  %43 = select i1 %41, i1 true, i1 %42
  br i1 %43, label %11, label %44
44:
  br i1 %26, label %49, label %45
45:
  %46 = add i64 %1, 32
  %47 = inttoptr i64 %46 to ptr
  %48 = load i64, ptr %24, align 8
  br label %94
49:
  store i64 0, ptr %6, align 8
  call fastcc void @5(ptr %6, i64 %1, i64 %25, i64 %37)
  %50 = load i64, ptr %6, align 8
  br label %11
51:
  %52 = phi i64 [ %25, %27 ], [ %80, %78 ]
  %53 = phi i64 [ 0, %27 ], [ %54, %78 ]
  %54 = add nuw nsw i64 %53, 1
  %55 = shl i64 %53, 2
  %56 = add i64 %55, %2
  %57 = inttoptr i64 %56 to ptr
  %58 = load i32, ptr %57, align 4
  %59 = zext i32 %58 to i64
  %60 = and i64 %59, 7
  %61 = icmp eq i64 %60, 4
  %62 = load i64, ptr %29, align 8
  %63 = shl nuw nsw i64 %59, 1
  br i1 %61, label %30, label %64
64:
  %65 = phi i64 [ %35, %30 ], [ %59, %51 ]
  %66 = add nsw i64 %62, %63
  %67 = inttoptr i64 %66 to ptr
  %68 = load i32, ptr %67, align 4
  %69 = lshr i32 %68, 1
  %70 = zext nneg i32 %69 to i64
  %71 = add nuw nsw i64 %70, 7
  %72 = lshr i64 %71, 3
  %73 = icmp eq i64 %72, 0
  br i1 %73, label %78, label %74
74:
  %75 = shl nuw nsw i64 %65, 1
  %76 = add nuw nsw i64 %75, 8
  %77 = add i64 %76, %62
  br label %82
78:
  %79 = shl nuw nsw i64 %70, 2
  %80 = add nsw i64 %79, %52
  store i64 %80, ptr %24, align 8
  %81 = icmp eq i64 %3, %54
  br i1 %81, label %36, label %51
82:
  %83 = phi i64 [ %72, %74 ], [ %85, %82 ]
  %84 = phi i64 [ 0, %74 ], [ %86, %82 ]
  %85 = add nsw i64 %83, -1
  %86 = add nuw nsw i64 %84, 8
  %87 = shl nsw i64 %84, 2
  %88 = add nsw i64 %77, %87
  %89 = add nsw i64 %87, %52
  %90 = inttoptr i64 %88 to ptr
  %91 = load <8 x i32>, ptr %90, align 4
  %92 = inttoptr i64 %89 to ptr
  store <8 x i32> %91, ptr %92, align 4
  %93 = icmp samesign ugt i64 %83, 1
  br i1 %93, label %82, label %78
94:
  %95 = phi i64 [ %48, %45 ], [ %116, %114 ]
  %96 = phi i64 [ 0, %45 ], [ %97, %114 ]
  %97 = add nuw nsw i64 %96, 1
  %98 = shl i64 %96, 2
  %99 = add i64 %98, %2
  %100 = inttoptr i64 %99 to ptr
  %101 = load i32, ptr %100, align 4
  %102 = zext i32 %101 to i64
  %103 = load i64, ptr %47, align 8
  %104 = shl nuw nsw i64 %102, 1
  %105 = add nsw i64 %104, %103
  %106 = add nsw i64 %105, 8
  %107 = inttoptr i64 %105 to ptr
  %108 = load i32, ptr %107, align 4
  %109 = lshr i32 %108, 1
  %110 = zext nneg i32 %109 to i64
  %111 = add nuw nsw i64 %110, 7
  %112 = lshr i64 %111, 3
  %113 = icmp eq i64 %112, 0
  br i1 %113, label %114, label %118
114:
  %115 = shl nuw nsw i64 %110, 2
  %116 = add nsw i64 %115, %95
  store i64 %116, ptr %24, align 8
  %117 = icmp eq i64 %3, %97
  br i1 %117, label %49, label %94
118:
  %119 = phi i64 [ %121, %118 ], [ %112, %94 ]
  %120 = phi i64 [ %122, %118 ], [ 0, %94 ]
  %121 = add nsw i64 %119, -1
  %122 = add nuw nsw i64 %120, 8
  %123 = shl nsw i64 %120, 2
  %124 = add nsw i64 %106, %123
  %125 = add nsw i64 %123, %95
  %126 = inttoptr i64 %124 to ptr
  %127 = load <8 x i32>, ptr %126, align 4
  %128 = inttoptr i64 %125 to ptr
  store <8 x i32> %127, ptr %128, align 4
  %129 = icmp samesign ugt i64 %119, 1
  br i1 %129, label %118, label %114
}
define i64 @join(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  store i64 0, ptr %4, align 8
  call fastcc void @7(ptr %4, i64 %0, i64 %1, i64 %2)
  %5 = load i64, ptr %4, align 8
  ret i64 %5
}
define i64 @join_pushed(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  store i64 0, ptr %4, align 8
  call fastcc void @7(ptr %4, i64 %0, i64 %1, i64 %2)
  %5 = load i64, ptr %4, align 8
  %6 = add i64 %0, 48
  %7 = inttoptr i64 %6 to ptr
  store i64 %1, ptr %7, align 8
  ret i64 %5
}
define i64 @equal_parts(i64 %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = alloca i64, align 8
  %7 = alloca i64, align 8
  %8 = alloca i64, align 8
  %9 = alloca i64, align 8
  %10 = icmp sgt i64 %3, 0
  br i1 %10, label %11, label %32
11:
  %12 = inttoptr i64 %1 to ptr
  %13 = load i32, ptr %12, align 4
  %14 = inttoptr i64 %2 to ptr
  %15 = load i32, ptr %14, align 4
  %16 = icmp eq i32 %13, %15
  br i1 %16, label %17, label %32
17:
  %18 = add nsw i64 %3, -1
  br label %19
19:
  %20 = phi i64 [ %23, %22 ], [ 0, %17 ]
  %21 = icmp eq i64 %20, %18
  br i1 %21, label %666, label %22
22:
  %23 = add nuw nsw i64 %20, 1
  %24 = shl i64 %23, 2
  %25 = add i64 %24, %1
  %26 = inttoptr i64 %25 to ptr
  %27 = load i32, ptr %26, align 4
  %28 = add i64 %24, %2
  %29 = inttoptr i64 %28 to ptr
  %30 = load i32, ptr %29, align 4
  %31 = icmp eq i32 %27, %30
  br i1 %31, label %19, label %32
32:
  %33 = phi i64 [ 0, %11 ], [ 0, %4 ], [ %23, %22 ]
  %34 = icmp eq i64 %33, %3
  br i1 %34, label %666, label %35
35:
  %36 = add i64 %1, 4
  %37 = inttoptr i64 %36 to ptr
  %38 = load i32, ptr %37, align 4
  %39 = icmp eq i32 %38, 2
  br i1 %39, label %644, label %40
40:
  %41 = add i64 %2, 4
  %42 = inttoptr i64 %41 to ptr
  %43 = load i32, ptr %42, align 4
  %44 = icmp eq i32 %43, 2
  br i1 %44, label %644, label %45
45:
  %46 = inttoptr i64 %1 to ptr
  %47 = load i32, ptr %46, align 4
  %48 = and i32 %47, 7
  %49 = icmp eq i32 %48, 4
  %50 = inttoptr i64 %2 to ptr
  %51 = load i32, ptr %50, align 4
  %52 = and i32 %51, 7
  %53 = icmp eq i32 %52, 4
  %54 = xor i1 %49, %53
  br i1 %54, label %644, label %55
55:
  %56 = and i1 %10, %49
  br i1 %56, label %57, label %144
57:
  %58 = add i64 %0, 32
  %59 = inttoptr i64 %58 to ptr
  %60 = load i64, ptr %59, align 8
  br label %61
61:
  %62 = phi i64 [ 0, %57 ], [ %76, %61 ]
  %63 = phi i64 [ 0, %57 ], [ %64, %61 ]
  %64 = add nuw nsw i64 %63, 1
  %65 = shl i64 %63, 2
  %66 = add i64 %65, %1
  %67 = inttoptr i64 %66 to ptr
  %68 = load i32, ptr %67, align 4
  %69 = zext i32 %68 to i64
  %70 = shl nuw nsw i64 %69, 1
  %71 = add nsw i64 %70, %60
  %72 = inttoptr i64 %71 to ptr
  %73 = load i32, ptr %72, align 4
  %74 = lshr i32 %73, 1
  %75 = zext nneg i32 %74 to i64
  %76 = add nuw nsw i64 %62, %75
  %77 = icmp eq i64 %64, %3
  br i1 %77, label %142, label %61
78:
  %79 = zext i32 %47 to i64
  %80 = shl nuw nsw i64 %79, 1
  %81 = add nsw i64 %60, %80
  %82 = inttoptr i64 %81 to ptr
  %83 = load i32, ptr %82, align 4
  %84 = icmp ult i32 %83, 2
  br i1 %84, label %85, label %115
85:
  %86 = phi i64 [ %100, %85 ], [ 0, %78 ]
  %87 = phi i64 [ %99, %85 ], [ 0, %78 ]
  %88 = shl i64 %86, 2
  %89 = add i64 %88, %1
  %90 = inttoptr i64 %89 to ptr
  %91 = load i32, ptr %90, align 4
  %92 = zext i32 %91 to i64
  %93 = shl nuw nsw i64 %92, 1
  %94 = add nsw i64 %93, %60
  %95 = inttoptr i64 %94 to ptr
  %96 = load i32, ptr %95, align 4
  %97 = lshr i32 %96, 1
  %98 = zext nneg i32 %97 to i64
  %99 = sub nsw i64 %87, %98
  %100 = add nuw nsw i64 %86, 1
  %101 = shl i64 %100, 2
  %102 = add i64 %101, %1
  %103 = inttoptr i64 %102 to ptr
  %104 = load i32, ptr %103, align 4
  %105 = zext i32 %104 to i64
  %106 = shl nuw nsw i64 %105, 1
  %107 = add nsw i64 %106, %60
  %108 = inttoptr i64 %107 to ptr
  %109 = load i32, ptr %108, align 4
  %110 = lshr i32 %109, 1
  %111 = zext nneg i32 %110 to i64
  %112 = icmp slt i64 %99, %111
  br i1 %112, label %113, label %85
113:
  %114 = shl nsw i64 %99, 2
  br label %115
115:
  %116 = phi i64 [ %101, %113 ], [ 0, %78 ]
  %117 = phi i64 [ %114, %113 ], [ 0, %78 ]
  %118 = add i64 %116, %1
  %119 = inttoptr i64 %118 to ptr
  %120 = load i32, ptr %119, align 4
  %121 = zext i32 %120 to i64
  %122 = and i64 %121, 7
  %123 = icmp eq i64 %122, 4
  br i1 %123, label %124, label %131
124:
  %125 = shl nuw nsw i64 %121, 1
  %126 = add i64 %60, 4
  %127 = add i64 %126, %125
  %128 = inttoptr i64 %127 to ptr
  %129 = load i32, ptr %128, align 4
  %130 = zext i32 %129 to i64
  br label %131
131:
  %132 = phi i64 [ %130, %124 ], [ %121, %115 ]
  %133 = shl nuw nsw i64 %132, 1
  %134 = add i64 %60, 8
  %135 = add i64 %134, %117
  %136 = add i64 %135, %133
  %137 = inttoptr i64 %136 to ptr
  %138 = load i32, ptr %137, align 4
  %139 = and i32 %138, 3
  %140 = icmp eq i32 %139, 0
  %141 = and i1 %53, %140
  br i1 %141, label %150, label %241
142:
  %143 = icmp eq i64 %76, 0
  br i1 %143, label %144, label %78
144:
  br i1 %53, label %145, label %235
145:
  %146 = icmp slt i64 %3, 1
  br i1 %146, label %263, label %147
147:
  %148 = add i64 %0, 32
  %149 = inttoptr i64 %148 to ptr
  br label %150
150:
  %151 = phi ptr [ %149, %147 ], [ %59, %131 ]
  %152 = load i64, ptr %151, align 8
  br label %153
153:
  %154 = phi i64 [ 0, %150 ], [ %168, %153 ]
  %155 = phi i64 [ 0, %150 ], [ %156, %153 ]
  %156 = add nuw nsw i64 %155, 1
  %157 = shl i64 %155, 2
  %158 = add i64 %157, %2
  %159 = inttoptr i64 %158 to ptr
  %160 = load i32, ptr %159, align 4
  %161 = zext i32 %160 to i64
  %162 = shl nuw nsw i64 %161, 1
  %163 = add nsw i64 %162, %152
  %164 = inttoptr i64 %163 to ptr
  %165 = load i32, ptr %164, align 4
  %166 = lshr i32 %165, 1
  %167 = zext nneg i32 %166 to i64
  %168 = add nuw nsw i64 %154, %167
  %169 = icmp eq i64 %156, %3
  br i1 %169, label %233, label %153
170:
  %171 = zext i32 %51 to i64
  %172 = shl nuw nsw i64 %171, 1
  %173 = add nsw i64 %152, %172
  %174 = inttoptr i64 %173 to ptr
  %175 = load i32, ptr %174, align 4
  %176 = icmp ult i32 %175, 2
  br i1 %176, label %177, label %207
177:
  %178 = phi i64 [ %191, %177 ], [ 0, %170 ]
  %179 = phi i64 [ %192, %177 ], [ 0, %170 ]
  %180 = shl i64 %179, 2
  %181 = add i64 %180, %2
  %182 = inttoptr i64 %181 to ptr
  %183 = load i32, ptr %182, align 4
  %184 = zext i32 %183 to i64
  %185 = shl nuw nsw i64 %184, 1
  %186 = add nsw i64 %185, %152
  %187 = inttoptr i64 %186 to ptr
  %188 = load i32, ptr %187, align 4
  %189 = lshr i32 %188, 1
  %190 = zext nneg i32 %189 to i64
  %191 = sub nsw i64 %178, %190
  %192 = add nuw nsw i64 %179, 1
  %193 = shl i64 %192, 2
  %194 = add i64 %193, %2
  %195 = inttoptr i64 %194 to ptr
  %196 = load i32, ptr %195, align 4
  %197 = zext i32 %196 to i64
  %198 = shl nuw nsw i64 %197, 1
  %199 = add nsw i64 %198, %152
  %200 = inttoptr i64 %199 to ptr
  %201 = load i32, ptr %200, align 4
  %202 = lshr i32 %201, 1
  %203 = zext nneg i32 %202 to i64
  %204 = icmp slt i64 %191, %203
  br i1 %204, label %205, label %177
205:
  %206 = shl nsw i64 %191, 2
  br label %207
207:
  %208 = phi i64 [ %206, %205 ], [ 0, %170 ]
  %209 = phi i64 [ %193, %205 ], [ 0, %170 ]
  %210 = add i64 %209, %2
  %211 = inttoptr i64 %210 to ptr
  %212 = load i32, ptr %211, align 4
  %213 = zext i32 %212 to i64
  %214 = and i64 %213, 7
  %215 = icmp eq i64 %214, 4
  br i1 %215, label %216, label %223
216:
  %217 = shl nuw nsw i64 %213, 1
  %218 = add i64 %152, 4
  %219 = add i64 %218, %217
  %220 = inttoptr i64 %219 to ptr
  %221 = load i32, ptr %220, align 4
  %222 = zext i32 %221 to i64
  br label %223
223:
  %224 = phi i64 [ %222, %216 ], [ %213, %207 ]
  %225 = shl nuw nsw i64 %224, 1
  %226 = add i64 %152, 8
  %227 = add i64 %226, %208
  %228 = add i64 %227, %225
  %229 = inttoptr i64 %228 to ptr
  %230 = load i32, ptr %229, align 4
  %231 = and i32 %230, 3
  %232 = icmp eq i32 %231, 0
  br label %241
233:
  %234 = icmp eq i64 %168, 0
  br i1 %234, label %241, label %170
235:
  %236 = tail call i64 @llvm.smax.i64(i64 %3, i64 0)
  %237 = icmp slt i64 %3, 1
  br i1 %237, label %263, label %238
238:
  %239 = add i64 %0, 32
  %240 = inttoptr i64 %239 to ptr
  br label %241
241:
  %242 = phi ptr [ %240, %238 ], [ %151, %233 ], [ %151, %223 ], [ %59, %131 ]
  %243 = phi i64 [ %236, %238 ], [ %3, %233 ], [ %3, %223 ], [ %3, %131 ]
  %244 = phi i1 [ true, %238 ], [ true, %233 ], [ %232, %223 ], [ %140, %131 ]
  %245 = load i64, ptr %242, align 8
  br label %246
246:
  %247 = phi i64 [ 0, %241 ], [ %261, %246 ]
  %248 = phi i64 [ 0, %241 ], [ %249, %246 ]
  %249 = add nuw nsw i64 %248, 1
  %250 = shl i64 %248, 2
  %251 = add i64 %250, %1
  %252 = inttoptr i64 %251 to ptr
  %253 = load i32, ptr %252, align 4
  %254 = zext i32 %253 to i64
  %255 = shl nuw nsw i64 %254, 1
  %256 = add nsw i64 %255, %245
  %257 = inttoptr i64 %256 to ptr
  %258 = load i32, ptr %257, align 4
  %259 = lshr i32 %258, 1
  %260 = zext nneg i32 %259 to i64
  %261 = add nuw nsw i64 %247, %260
  %262 = icmp eq i64 %3, %249
  br i1 %262, label %647, label %246
263:
  %264 = phi i64 [ %236, %235 ], [ %243, %664 ], [ 0, %145 ]
  %265 = phi i1 [ true, %235 ], [ %244, %664 ], [ true, %145 ]
  %266 = add i64 %0, 32
  %267 = inttoptr i64 %266 to ptr
  br label %268
268:
  %269 = phi i64 [ 0, %263 ], [ %272, %473 ]
  %270 = icmp eq i64 %269, %264
  br i1 %270, label %631, label %271
271:
  %272 = add nuw i64 %269, 1
  %273 = shl i64 %269, 2
  %274 = add i64 %273, %1
  %275 = inttoptr i64 %274 to ptr
  %276 = load i32, ptr %275, align 4
  %277 = zext i32 %276 to i64
  %278 = and i64 %277, 7
  %279 = icmp eq i64 %278, 4
  br i1 %279, label %280, label %457
280:
  %281 = load i64, ptr %267, align 8
  %282 = shl nuw nsw i64 %277, 1
  %283 = or disjoint i64 %282, 4
  %284 = add i64 %283, %281
  %285 = inttoptr i64 %284 to ptr
  %286 = load i32, ptr %285, align 4
  %287 = zext i32 %286 to i64
  br label %457
288:
  %289 = load i64, ptr %267, align 8
  %290 = shl nuw nsw i64 %277, 1
  %291 = add nsw i64 %289, %290
  %292 = inttoptr i64 %291 to ptr
  %293 = load i32, ptr %292, align 4
  %294 = icmp ult i32 %293, 2
  br i1 %294, label %295, label %325
295:
  %296 = phi i64 [ %310, %295 ], [ %269, %288 ]
  %297 = phi i64 [ %309, %295 ], [ 0, %288 ]
  %298 = shl i64 %296, 2
  %299 = add i64 %298, %1
  %300 = inttoptr i64 %299 to ptr
  %301 = load i32, ptr %300, align 4
  %302 = zext i32 %301 to i64
  %303 = shl nuw nsw i64 %302, 1
  %304 = add nsw i64 %303, %289
  %305 = inttoptr i64 %304 to ptr
  %306 = load i32, ptr %305, align 4
  %307 = lshr i32 %306, 1
  %308 = zext nneg i32 %307 to i64
  %309 = sub nsw i64 %297, %308
  %310 = add nuw nsw i64 %296, 1
  %311 = shl i64 %310, 2
  %312 = add i64 %311, %1
  %313 = inttoptr i64 %312 to ptr
  %314 = load i32, ptr %313, align 4
  %315 = zext i32 %314 to i64
  %316 = shl nuw nsw i64 %315, 1
  %317 = add nsw i64 %316, %289
  %318 = inttoptr i64 %317 to ptr
  %319 = load i32, ptr %318, align 4
  %320 = lshr i32 %319, 1
  %321 = zext nneg i32 %320 to i64
  %322 = icmp slt i64 %309, %321
  br i1 %322, label %323, label %295
323:
  %324 = shl nsw i64 %309, 2
  br label %325
325:
  %326 = phi i64 [ %315, %323 ], [ %277, %288 ]
  %327 = phi i64 [ %324, %323 ], [ 0, %288 ]
  %328 = and i64 %326, 7
  %329 = icmp eq i64 %328, 4
  br i1 %329, label %330, label %337
330:
  %331 = shl nuw nsw i64 %326, 1
  %332 = add i64 %289, 4
  %333 = add i64 %332, %331
  %334 = inttoptr i64 %333 to ptr
  %335 = load i32, ptr %334, align 4
  %336 = zext i32 %335 to i64
  br label %337
337:
  %338 = phi i64 [ %336, %330 ], [ %326, %325 ]
  %339 = shl nuw nsw i64 %338, 1
  %340 = add i64 %289, 8
  %341 = add i64 %327, %340
  %342 = add i64 %341, %339
  %343 = inttoptr i64 %342 to ptr
  %344 = load i32, ptr %343, align 4
  %345 = shl nuw nsw i64 %462, 1
  %346 = add nsw i64 %289, %345
  %347 = inttoptr i64 %346 to ptr
  %348 = load i32, ptr %347, align 4
  %349 = icmp ult i32 %348, 2
  br i1 %349, label %476, label %506
350:
  %351 = phi i64 [ %352, %571 ], [ 0, %528 ]
  %352 = add nuw nsw i64 %351, 1
  %353 = icmp samesign ult i64 %352, %527
  br i1 %353, label %382, label %354
354:
  %355 = phi i64 [ %368, %354 ], [ %352, %350 ]
  %356 = phi i64 [ %369, %354 ], [ %269, %350 ]
  %357 = shl i64 %356, 2
  %358 = add i64 %357, %1
  %359 = inttoptr i64 %358 to ptr
  %360 = load i32, ptr %359, align 4
  %361 = zext i32 %360 to i64
  %362 = shl nuw nsw i64 %361, 1
  %363 = add nsw i64 %362, %289
  %364 = inttoptr i64 %363 to ptr
  %365 = load i32, ptr %364, align 4
  %366 = lshr i32 %365, 1
  %367 = zext nneg i32 %366 to i64
  %368 = sub nsw i64 %355, %367
  %369 = add nuw nsw i64 %356, 1
  %370 = shl i64 %369, 2
  %371 = add i64 %370, %1
  %372 = inttoptr i64 %371 to ptr
  %373 = load i32, ptr %372, align 4
  %374 = zext i32 %373 to i64
  %375 = shl nuw nsw i64 %374, 1
  %376 = add nsw i64 %375, %289
  %377 = inttoptr i64 %376 to ptr
  %378 = load i32, ptr %377, align 4
  %379 = lshr i32 %378, 1
  %380 = zext nneg i32 %379 to i64
  %381 = icmp slt i64 %368, %380
  br i1 %381, label %382, label %354
382:
  %383 = phi i64 [ %277, %350 ], [ %374, %354 ]
  %384 = phi i64 [ %352, %350 ], [ %368, %354 ]
  %385 = and i64 %383, 7
  %386 = icmp eq i64 %385, 4
  br i1 %386, label %387, label %393
387:
  %388 = shl nuw nsw i64 %383, 1
  %389 = add i64 %388, %531
  %390 = inttoptr i64 %389 to ptr
  %391 = load i32, ptr %390, align 4
  %392 = zext i32 %391 to i64
  br label %393
393:
  %394 = phi i64 [ %392, %387 ], [ %383, %382 ]
  %395 = shl nuw nsw i64 %394, 1
  %396 = shl i64 %384, 2
  %397 = add i64 %396, %340
  %398 = add i64 %397, %395
  %399 = inttoptr i64 %398 to ptr
  %400 = load i32, ptr %399, align 4
  %401 = icmp samesign ult i64 %352, %530
  br i1 %401, label %560, label %532
402:
  %403 = phi i64 [ 0, %518 ], [ %352, %571 ]
  %404 = icmp slt i64 %403, %527
  br i1 %404, label %433, label %405
405:
  %406 = phi i64 [ %419, %405 ], [ %403, %402 ]
  %407 = phi i64 [ %420, %405 ], [ %269, %402 ]
  %408 = shl i64 %407, 2
  %409 = add i64 %408, %1
  %410 = inttoptr i64 %409 to ptr
  %411 = load i32, ptr %410, align 4
  %412 = zext i32 %411 to i64
  %413 = shl nuw nsw i64 %412, 1
  %414 = add nsw i64 %413, %289
  %415 = inttoptr i64 %414 to ptr
  %416 = load i32, ptr %415, align 4
  %417 = lshr i32 %416, 1
  %418 = zext nneg i32 %417 to i64
  %419 = sub nsw i64 %406, %418
  %420 = add nuw nsw i64 %407, 1
  %421 = shl i64 %420, 2
  %422 = add i64 %421, %1
  %423 = inttoptr i64 %422 to ptr
  %424 = load i32, ptr %423, align 4
  %425 = zext i32 %424 to i64
  %426 = shl nuw nsw i64 %425, 1
  %427 = add nsw i64 %426, %289
  %428 = inttoptr i64 %427 to ptr
  %429 = load i32, ptr %428, align 4
  %430 = lshr i32 %429, 1
  %431 = zext nneg i32 %430 to i64
  %432 = icmp slt i64 %419, %431
  br i1 %432, label %433, label %405
433:
  %434 = phi i64 [ %277, %402 ], [ %425, %405 ]
  %435 = phi i64 [ %403, %402 ], [ %419, %405 ]
  %436 = and i64 %434, 7
  %437 = icmp eq i64 %436, 4
  br i1 %437, label %438, label %445
438:
  %439 = shl nuw nsw i64 %434, 1
  %440 = add i64 %289, 4
  %441 = add i64 %440, %439
  %442 = inttoptr i64 %441 to ptr
  %443 = load i32, ptr %442, align 4
  %444 = zext i32 %443 to i64
  br label %445
445:
  %446 = phi i64 [ %444, %438 ], [ %434, %433 ]
  %447 = shl nuw nsw i64 %446, 1
  %448 = shl i64 %435, 2
  %449 = add i64 %448, %340
  %450 = add i64 %449, %447
  %451 = inttoptr i64 %450 to ptr
  %452 = load i32, ptr %451, align 4
  %453 = zext i32 %452 to i64
  %454 = lshr i32 %348, 1
  %455 = zext nneg i32 %454 to i64
  %456 = icmp slt i64 %403, %455
  br i1 %456, label %608, label %580
457:
  %458 = phi i64 [ %287, %280 ], [ %277, %271 ]
  %459 = add i64 %273, %2
  %460 = inttoptr i64 %459 to ptr
  %461 = load i32, ptr %460, align 4
  %462 = zext i32 %461 to i64
  %463 = and i64 %462, 7
  %464 = icmp eq i64 %463, 4
  br i1 %464, label %465, label %473
465:
  %466 = load i64, ptr %267, align 8
  %467 = shl nuw nsw i64 %462, 1
  %468 = or disjoint i64 %467, 4
  %469 = add i64 %468, %466
  %470 = inttoptr i64 %469 to ptr
  %471 = load i32, ptr %470, align 4
  %472 = zext i32 %471 to i64
  br label %473
473:
  %474 = phi i64 [ %472, %465 ], [ %462, %457 ]
  %475 = icmp eq i64 %458, %474
  br i1 %475, label %268, label %288
476:
  %477 = phi i64 [ %490, %476 ], [ 0, %337 ]
  %478 = phi i64 [ %491, %476 ], [ %269, %337 ]
  %479 = shl i64 %478, 2
  %480 = add i64 %479, %2
  %481 = inttoptr i64 %480 to ptr
  %482 = load i32, ptr %481, align 4
  %483 = zext i32 %482 to i64
  %484 = shl nuw nsw i64 %483, 1
  %485 = add nsw i64 %484, %289
  %486 = inttoptr i64 %485 to ptr
  %487 = load i32, ptr %486, align 4
  %488 = lshr i32 %487, 1
  %489 = zext nneg i32 %488 to i64
  %490 = sub nsw i64 %477, %489
  %491 = add nuw nsw i64 %478, 1
  %492 = shl i64 %491, 2
  %493 = add i64 %492, %2
  %494 = inttoptr i64 %493 to ptr
  %495 = load i32, ptr %494, align 4
  %496 = zext i32 %495 to i64
  %497 = shl nuw nsw i64 %496, 1
  %498 = add nsw i64 %497, %289
  %499 = inttoptr i64 %498 to ptr
  %500 = load i32, ptr %499, align 4
  %501 = lshr i32 %500, 1
  %502 = zext nneg i32 %501 to i64
  %503 = icmp slt i64 %490, %502
  br i1 %503, label %504, label %476
504:
  %505 = shl nsw i64 %490, 2
  br label %506
506:
  %507 = phi i64 [ %496, %504 ], [ %462, %337 ]
  %508 = phi i64 [ %505, %504 ], [ 0, %337 ]
  %509 = and i64 %507, 7
  %510 = icmp eq i64 %509, 4
  br i1 %510, label %511, label %518
511:
  %512 = shl nuw nsw i64 %507, 1
  %513 = add i64 %289, 4
  %514 = add i64 %513, %512
  %515 = inttoptr i64 %514 to ptr
  %516 = load i32, ptr %515, align 4
  %517 = zext i32 %516 to i64
  br label %518
518:
  %519 = phi i64 [ %517, %511 ], [ %507, %506 ]
  %520 = shl nuw nsw i64 %519, 1
  %521 = add i64 %508, %340
  %522 = add i64 %521, %520
  %523 = inttoptr i64 %522 to ptr
  %524 = load i32, ptr %523, align 4
  %525 = icmp eq i32 %344, %524
  %526 = lshr i32 %293, 1
  %527 = zext nneg i32 %526 to i64
  br i1 %525, label %528, label %402
528:
  %529 = lshr i32 %348, 1
  %530 = zext nneg i32 %529 to i64
  %531 = add i64 %289, 4
  br label %350
532:
  %533 = phi i64 [ %546, %532 ], [ %352, %393 ]
  %534 = phi i64 [ %547, %532 ], [ %269, %393 ]
  %535 = shl i64 %534, 2
  %536 = add i64 %535, %2
  %537 = inttoptr i64 %536 to ptr
  %538 = load i32, ptr %537, align 4
  %539 = zext i32 %538 to i64
  %540 = shl nuw nsw i64 %539, 1
  %541 = add nsw i64 %540, %289
  %542 = inttoptr i64 %541 to ptr
  %543 = load i32, ptr %542, align 4
  %544 = lshr i32 %543, 1
  %545 = zext nneg i32 %544 to i64
  %546 = sub nsw i64 %533, %545
  %547 = add nuw nsw i64 %534, 1
  %548 = shl i64 %547, 2
  %549 = add i64 %548, %2
  %550 = inttoptr i64 %549 to ptr
  %551 = load i32, ptr %550, align 4
  %552 = zext i32 %551 to i64
  %553 = shl nuw nsw i64 %552, 1
  %554 = add nsw i64 %553, %289
  %555 = inttoptr i64 %554 to ptr
  %556 = load i32, ptr %555, align 4
  %557 = lshr i32 %556, 1
  %558 = zext nneg i32 %557 to i64
  %559 = icmp slt i64 %546, %558
  br i1 %559, label %560, label %532
560:
  %561 = phi i64 [ %462, %393 ], [ %552, %532 ]
  %562 = phi i64 [ %352, %393 ], [ %546, %532 ]
  %563 = and i64 %561, 7
  %564 = icmp eq i64 %563, 4
  br i1 %564, label %565, label %571
565:
  %566 = shl nuw nsw i64 %561, 1
  %567 = add i64 %566, %531
  %568 = inttoptr i64 %567 to ptr
  %569 = load i32, ptr %568, align 4
  %570 = zext i32 %569 to i64
  br label %571
571:
  %572 = phi i64 [ %570, %565 ], [ %561, %560 ]
  %573 = shl nuw nsw i64 %572, 1
  %574 = shl i64 %562, 2
  %575 = add i64 %574, %340
  %576 = add i64 %575, %573
  %577 = inttoptr i64 %576 to ptr
  %578 = load i32, ptr %577, align 4
  %579 = icmp eq i32 %400, %578
  br i1 %579, label %350, label %402
580:
  %581 = phi i64 [ %594, %580 ], [ %403, %445 ]
  %582 = phi i64 [ %595, %580 ], [ %269, %445 ]
  %583 = shl i64 %582, 2
  %584 = add i64 %583, %2
  %585 = inttoptr i64 %584 to ptr
  %586 = load i32, ptr %585, align 4
  %587 = zext i32 %586 to i64
  %588 = shl nuw nsw i64 %587, 1
  %589 = add nsw i64 %588, %289
  %590 = inttoptr i64 %589 to ptr
  %591 = load i32, ptr %590, align 4
  %592 = lshr i32 %591, 1
  %593 = zext nneg i32 %592 to i64
  %594 = sub nsw i64 %581, %593
  %595 = add nuw nsw i64 %582, 1
  %596 = shl i64 %595, 2
  %597 = add i64 %596, %2
  %598 = inttoptr i64 %597 to ptr
  %599 = load i32, ptr %598, align 4
  %600 = zext i32 %599 to i64
  %601 = shl nuw nsw i64 %600, 1
  %602 = add nsw i64 %601, %289
  %603 = inttoptr i64 %602 to ptr
  %604 = load i32, ptr %603, align 4
  %605 = lshr i32 %604, 1
  %606 = zext nneg i32 %605 to i64
  %607 = icmp slt i64 %594, %606
  br i1 %607, label %608, label %580
608:
  %609 = phi i64 [ %462, %445 ], [ %600, %580 ]
  %610 = phi i64 [ %403, %445 ], [ %594, %580 ]
  %611 = and i64 %609, 7
  %612 = icmp eq i64 %611, 4
  br i1 %612, label %613, label %620
613:
  %614 = shl nuw nsw i64 %609, 1
  %615 = add i64 %289, 4
  %616 = add i64 %615, %614
  %617 = inttoptr i64 %616 to ptr
  %618 = load i32, ptr %617, align 4
  %619 = zext i32 %618 to i64
  br label %620
620:
  %621 = phi i64 [ %619, %613 ], [ %609, %608 ]
  %622 = shl nuw nsw i64 %621, 1
  %623 = shl i64 %610, 2
  %624 = add i64 %623, %340
  %625 = add i64 %624, %622
  %626 = inttoptr i64 %625 to ptr
  %627 = load i32, ptr %626, align 4
  %628 = zext i32 %627 to i64
  %629 = or i64 %628, %453
  %630 = icmp eq i64 %629, 0
  br i1 %630, label %631, label %641
631:
  %632 = shl i64 %33, 2
  %633 = add i64 %632, %1
  %634 = inttoptr i64 %633 to ptr
  %635 = load i32, ptr %634, align 4
  %636 = zext i32 %635 to i64
  %637 = add i64 %632, %2
  %638 = inttoptr i64 %637 to ptr
  %639 = load i32, ptr %638, align 4
  %640 = zext i32 %639 to i64
  call fastcc void @3(ptr %5, i64 %0, i64 %636, i64 %640)
  br label %666
641:
  br i1 %265, label %642, label %644
642:
  call fastcc void @3(ptr %6, i64 %0, i64 %453, i64 %628)
  br label %666
643:
  br i1 %244, label %666, label %644
644:
  store i64 0, ptr %7, align 8
  call fastcc void @7(ptr %7, i64 %0, i64 %1, i64 %3)
  %645 = load i64, ptr %7, align 8
  store i64 0, ptr %8, align 8
  call fastcc void @7(ptr %8, i64 %0, i64 %2, i64 %3)
  %646 = load i64, ptr %8, align 8
  call fastcc void @3(ptr %9, i64 %0, i64 %645, i64 %646)
  br label %666
647:
  %648 = phi i64 [ %662, %647 ], [ 0, %246 ]
  %649 = phi i64 [ %650, %647 ], [ 0, %246 ]
  %650 = add nuw nsw i64 %649, 1
  %651 = shl i64 %649, 2
  %652 = add i64 %651, %2
  %653 = inttoptr i64 %652 to ptr
  %654 = load i32, ptr %653, align 4
  %655 = zext i32 %654 to i64
  %656 = shl nuw nsw i64 %655, 1
  %657 = add nsw i64 %656, %245
  %658 = inttoptr i64 %657 to ptr
  %659 = load i32, ptr %658, align 4
  %660 = lshr i32 %659, 1
  %661 = zext nneg i32 %660 to i64
  %662 = add nuw nsw i64 %648, %661
  %663 = icmp eq i64 %3, %650
  br i1 %663, label %664, label %647
664:
  %665 = icmp eq i64 %261, %662
  br i1 %665, label %263, label %643
666:
  %667 = phi i64 [ 0, %644 ], [ 0, %642 ], [ 0, %631 ], [ 1, %32 ], [ 0, %643 ], [ 1, %19 ]
  ret i64 %667
}
define i64 @list_parts(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = add i64 %0, 48
  %5 = inttoptr i64 %4 to ptr
  %6 = load i64, ptr %5, align 8
  %7 = add nsw i64 %2, 8
  store i64 %7, ptr %5, align 8
  %8 = sub i64 %6, %1
  %9 = add nuw i64 %8, 3
  %10 = lshr i64 %9, 2
  %11 = icmp slt i64 %8, 1
  %12 = icmp eq i64 %10, 0
  %13 = select i1 %11, i1 true, i1 %12
  br i1 %13, label %14, label %18
14:
  store i64 %1, ptr %5, align 8
  %15 = inttoptr i64 %2 to ptr
  store i32 0, ptr %15, align 4
  %16 = add i64 %0, 32
  %17 = inttoptr i64 %16 to ptr
  br label %46
18:
  %19 = add i64 %0, 32
  %20 = inttoptr i64 %19 to ptr
  br label %21
21:
  %22 = phi i64 [ %34, %32 ], [ %7, %18 ]
  %23 = phi i64 [ %66, %32 ], [ 0, %18 ]
  %24 = phi i64 [ %55, %32 ], [ %10, %18 ]
  %25 = phi i64 [ %56, %32 ], [ %1, %18 ]
  %26 = load i64, ptr %20, align 8
  br label %51
27:
  %28 = add nsw i64 %61, 8
  %29 = add nuw nsw i64 %65, 7
  %30 = lshr i64 %29, 3
  %31 = icmp eq i64 %30, 0
  br i1 %31, label %32, label %68
32:
  %33 = shl nuw nsw i64 %65, 2
  %34 = add nsw i64 %33, %22
  store i64 %34, ptr %5, align 8
  %35 = icmp samesign ugt i64 %53, 1
  br i1 %35, label %21, label %42
36:
  %37 = icmp samesign ugt i64 %53, 1
  br i1 %37, label %51, label %38
38:
  store i64 %1, ptr %5, align 8
  %39 = trunc i64 %66 to i32
  %40 = shl i32 %39, 1
  %41 = inttoptr i64 %2 to ptr
  store i32 %40, ptr %41, align 4
  br label %80
42:
  store i64 %1, ptr %5, align 8
  %43 = trunc nuw nsw i64 %66 to i32
  %44 = shl nuw nsw i32 %43, 1
  %45 = inttoptr i64 %2 to ptr
  store i32 %44, ptr %45, align 4
  br label %46
46:
  %47 = phi ptr [ %20, %42 ], [ %17, %14 ]
  %48 = load i64, ptr %47, align 8
  %49 = sub nsw i64 %2, %48
  %50 = ashr i64 %49, 1
  br label %80
51:
  %52 = phi i64 [ %66, %36 ], [ %23, %21 ]
  %53 = phi i64 [ %55, %36 ], [ %24, %21 ]
  %54 = phi i64 [ %56, %36 ], [ %25, %21 ]
  %55 = add nsw i64 %53, -1
  %56 = add i64 %54, 4
  %57 = inttoptr i64 %54 to ptr
  %58 = load i32, ptr %57, align 4
  %59 = zext i32 %58 to i64
  %60 = shl nuw nsw i64 %59, 1
  %61 = add nsw i64 %60, %26
  %62 = inttoptr i64 %61 to ptr
  %63 = load i32, ptr %62, align 4
  %64 = lshr i32 %63, 1
  %65 = zext nneg i32 %64 to i64
  %66 = add nuw nsw i64 %52, %65
  %67 = icmp samesign ult i64 %66, 501
  br i1 %67, label %27, label %36
68:
  %69 = phi i64 [ %71, %68 ], [ %30, %27 ]
  %70 = phi i64 [ %72, %68 ], [ 0, %27 ]
  %71 = add nsw i64 %69, -1
  %72 = add nuw nsw i64 %70, 8
  %73 = shl nsw i64 %70, 2
  %74 = add nsw i64 %28, %73
  %75 = add nsw i64 %73, %22
  %76 = inttoptr i64 %74 to ptr
  %77 = load <8 x i32>, ptr %76, align 4
  %78 = inttoptr i64 %75 to ptr
  store <8 x i32> %77, ptr %78, align 4
  %79 = icmp samesign ugt i64 %69, 1
  br i1 %79, label %68, label %32
80:
  %81 = phi i64 [ %50, %46 ], [ 0, %38 ]
  ret i64 %81
}
declare i8 @llvm.cttz.i8(i8, i1 immarg)
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.smin.i64(i64, i64)
