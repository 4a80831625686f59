; made from c0ea0632f6b0716f40c3114a8e3970e882a31c628caed012543be1af076d1686
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.14; python tests/generate_kernels.py writes it again
@0 = private constant [7 x i64] [i64 5, i64 0, i64 1, i64 0, i64 4, i64 0, i64 3], align 8
@1 = private constant [7 x i64] [i64 -5, i64 0, i64 -1, i64 0, i64 -4, i64 0, i64 -3], align 8
define internal fastcc void @choose_part_0(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = alloca i8, align 1
  %7 = alloca i8, align 1
  %8 = alloca i64, align 8
  %9 = alloca i64, align 8
  %10 = alloca i64, align 8
  %11 = alloca i64, align 8
  %12 = alloca i64, align 8
  %13 = alloca i8, align 1
  %14 = alloca i64, align 8
  %15 = alloca i64, align 8
  store i64 0, ptr %15, align 8
  %16 = shl nsw i64 %3, 2
  %17 = add nsw i64 %16, 74
  %18 = shl i64 %4, 32
  %19 = or i64 %18, %2
  %20 = add nsw i64 %1, 35652096
  %21 = xor i64 %19, -7046029254386353131
  %22 = zext i64 %21 to i128
  %23 = xor i64 %17, -2960836687051489901
  %24 = zext i64 %23 to i128
  %25 = mul nuw i128 %22, %24
  %26 = lshr i128 %25, 64
  %27 = xor i128 %26, %25
  %28 = trunc i128 %27 to i64
  %29 = and i64 %28, 262128
  %30 = add nsw i64 %29, %20
  %31 = add i64 %30, 8
  %32 = inttoptr i64 %31 to ptr
  %33 = load i64, ptr %32, align 8
  %34 = inttoptr i64 %30 to ptr
  %35 = load i64, ptr %34, align 8
  %36 = and i64 %33, 4294967295
  %37 = icmp ne i64 %35, %19
  %38 = icmp ne i64 %36, %17
  %39 = or i1 %37, %38
  %40 = icmp ult i64 %33, 4294967296
  %41 = or i1 %40, %39
  br i1 %41, label %42, label %471
42:
  %43 = add i64 %1, 40
  %44 = inttoptr i64 %43 to ptr
  %45 = load i64, ptr %44, align 8
  store i64 0, ptr %44, align 8
  %46 = add i64 %1, 32
  %47 = inttoptr i64 %46 to ptr
  %48 = shl nsw i64 %2, 1
  %49 = load i64, ptr %47, align 8
  %50 = add nsw i64 %49, %48
  %51 = inttoptr i64 %50 to ptr
  %52 = load i32, ptr %51, align 4
  %53 = lshr i32 %52, 1
  %54 = icmp eq i32 %53, 0
  br i1 %54, label %420, label %55
55:
  %56 = zext nneg i32 %53 to i64
  %57 = add i64 %48, 8
  %58 = icmp eq i64 %3, 0
  %59 = and i64 %4, 7
  %60 = icmp eq i64 %59, 4
  %61 = shl nsw i64 %4, 1
  %62 = add i64 %61, 8
  br label %473
63:
  br i1 %60, label %67, label %64
64:
  %65 = load i64, ptr %44, align 8
  %66 = or i64 %65, 1
  store i64 %66, ptr %44, align 8
  br label %413
67:
  %68 = add nsw i64 %478, %61
  %69 = add i64 %68, 4
  %70 = inttoptr i64 %69 to ptr
  %71 = load i32, ptr %70, align 4
  %72 = shl nuw nsw i64 %483, 1
  %73 = add nsw i64 %72, %478
  %74 = add i64 %73, 4
  %75 = inttoptr i64 %74 to ptr
  %76 = load i32, ptr %75, align 4
  %77 = icmp eq i32 %71, %76
  br i1 %77, label %393, label %385
78:
  %79 = inttoptr i64 %68 to ptr
  %80 = load i32, ptr %79, align 4
  %81 = and i32 %80, 1
  %82 = icmp eq i32 %81, 0
  br i1 %82, label %83, label %86
83:
  %84 = load i64, ptr %44, align 8
  %85 = or i64 %84, 1
  store i64 %85, ptr %44, align 8
  br label %86
86:
  store i64 0, ptr %12, align 8
  call fastcc void @compare_1(ptr %12, i64 %1, i64 %483, i64 %4)
  %87 = load i64, ptr %12, align 8
  br label %413
88:
  %89 = phi i64 [ 0, %393 ], [ %400, %249 ]
  %90 = icmp eq i64 %89, %397
  br i1 %90, label %413, label %399
91:
  %92 = shl nuw nsw i64 %407, 1
  %93 = add nsw i64 %92, %402
  %94 = inttoptr i64 %93 to ptr
  %95 = load i32, ptr %94, align 4
  %96 = and i32 %95, 1
  %97 = icmp eq i32 %96, 0
  br i1 %97, label %133, label %111
98:
  %99 = zext i32 %411 to i64
  %100 = and i64 %99, 7
  %101 = icmp eq i64 %100, 0
  br i1 %101, label %102, label %122
102:
  %103 = shl nuw nsw i64 %407, 1
  %104 = add nsw i64 %103, %402
  %105 = inttoptr i64 %104 to ptr
  %106 = shl nuw nsw i64 %99, 1
  %107 = add nsw i64 %106, %402
  %108 = inttoptr i64 %107 to ptr
  %109 = load i32, ptr %105, align 4
  %110 = load i32, ptr %108, align 4
  br label %125
111:
  %112 = zext i32 %411 to i64
  %113 = and i64 %112, 7
  %114 = icmp eq i64 %113, 4
  br i1 %114, label %115, label %122
115:
  %116 = shl nuw nsw i64 %112, 1
  %117 = add nsw i64 %116, %402
  %118 = inttoptr i64 %117 to ptr
  %119 = load i32, ptr %118, align 4
  %120 = and i32 %119, 1
  %121 = icmp eq i32 %120, 0
  br i1 %121, label %122, label %125
122:
  %123 = load i64, ptr %44, align 8
  %124 = or i64 %123, 1
  store i64 %124, ptr %44, align 8
  br label %413
125:
  %126 = phi i32 [ %110, %102 ], [ %119, %115 ]
  %127 = phi i32 [ %109, %102 ], [ %95, %115 ]
  %128 = lshr i32 %127, 1
  %129 = zext nneg i32 %128 to i64
  %130 = lshr i32 %126, 1
  %131 = zext nneg i32 %130 to i64
  %132 = sub nsw i64 %129, %131
  br label %413
133:
  %134 = add i64 %402, 376
  %135 = inttoptr i64 %134 to ptr
  %136 = load i64, ptr %135, align 8
  %137 = and i64 %407, 3
  %138 = icmp eq i64 %137, 0
  br i1 %138, label %413, label %139
139:
  %140 = icmp eq i64 %136, 0
  br i1 %140, label %249, label %141
141:
  %142 = shl nsw i64 %136, 1
  %143 = add i64 %402, 4
  %144 = add i64 %143, %142
  %145 = inttoptr i64 %144 to ptr
  %146 = load i32, ptr %145, align 4
  %147 = zext i32 %146 to i64
  %148 = shl nuw nsw i64 %147, 1
  %149 = add nsw i64 %148, %402
  %150 = add nsw i64 %149, 8
  %151 = inttoptr i64 %149 to ptr
  %152 = load i32, ptr %151, align 4
  %153 = lshr i32 %152, 1
  %154 = zext nneg i32 %153 to i64
  %155 = icmp ult i32 %152, 258
  br i1 %155, label %156, label %177
156:
  %157 = insertelement <8 x i32> poison, i32 %406, i64 0
  %158 = shufflevector <8 x i32> %157, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %159
159:
  %160 = phi i64 [ %169, %168 ], [ 0, %156 ]
  %161 = shl nsw i64 %160, 2
  %162 = add nsw i64 %161, %150
  %163 = inttoptr i64 %162 to ptr
  %164 = load <8 x i32>, ptr %163, align 4
  %165 = icmp eq <8 x i32> %164, %158
  %166 = bitcast <8 x i1> %165 to i8
  %167 = icmp eq i8 %166, 0
  br i1 %167, label %168, label %171
168:
  %169 = add nuw nsw i64 %160, 8
  %170 = icmp samesign ult i64 %169, %154
  br i1 %170, label %159, label %249
171:
  %172 = tail call i8 @llvm.cttz.i8(i8 %166, i1 true)
  %173 = zext nneg i8 %172 to i64
  %174 = or disjoint i64 %160, %173
  %175 = icmp samesign ult i64 %174, %154
  %176 = freeze i1 %175
  br i1 %176, label %413, label %249
177:
  %178 = load i64, ptr %44, align 8
  %179 = icmp eq i32 %153, 0
  br i1 %179, label %238, label %180
180:
  %181 = shl nuw i64 %407, 32
  br label %182
182:
  %183 = phi i64 [ 0, %180 ], [ %235, %232 ]
  %184 = phi i64 [ %154, %180 ], [ %236, %232 ]
  %185 = add nsw i64 %184, %183
  %186 = ashr i64 %185, 1
  %187 = shl i64 %186, 2
  %188 = add i64 %187, %150
  %189 = inttoptr i64 %188 to ptr
  %190 = load i32, ptr %189, align 4
  %191 = zext i32 %190 to i64
  %192 = or i64 %191, %407
  %193 = and i64 %192, 3
  %194 = icmp eq i64 %193, 0
  br i1 %194, label %198, label %195
195:
  store i64 0, ptr %10, align 8
  call fastcc void @compare_1(ptr %10, i64 %1, i64 %191, i64 %407)
  %196 = load i64, ptr %10, align 8
  %197 = icmp sgt i64 %196, -1
  br label %232
198:
  %199 = or disjoint i64 %181, %191
  %200 = xor i64 %199, -7046029254386353131
  %201 = zext i64 %200 to i128
  %202 = mul nuw i128 %201, 15485907386658061761
  %203 = lshr i128 %202, 64
  %204 = xor i128 %203, %202
  %205 = trunc i128 %204 to i64
  %206 = and i64 %205, 262128
  %207 = add nsw i64 %206, %20
  %208 = add i64 %207, 8
  %209 = inttoptr i64 %208 to ptr
  %210 = load i64, ptr %209, align 8
  %211 = inttoptr i64 %207 to ptr
  %212 = load i64, ptr %211, align 8
  %213 = and i64 %210, 4294967295
  %214 = icmp ne i64 %212, %199
  %215 = icmp ne i64 %213, 82
  %216 = or i1 %214, %215
  %217 = lshr i64 %210, 32
  %218 = icmp eq i64 %217, 0
  %219 = or i1 %218, %216
  br i1 %219, label %220, label %229
220:
  store i64 0, ptr %11, align 8
  call fastcc void @compare_1(ptr %11, i64 %1, i64 %191, i64 %407)
  %221 = load i64, ptr %11, align 8
  %222 = icmp slt i64 %221, 0
  %223 = select i1 %222, i64 258, i64 2
  %224 = load i64, ptr %44, align 8
  %225 = icmp eq i64 %224, 0
  br i1 %225, label %226, label %229
226:
  store i64 %199, ptr %211, align 8
  %227 = shl nuw nsw i64 %223, 32
  %228 = or disjoint i64 %227, 82
  store i64 %228, ptr %209, align 8
  br label %229
229:
  %230 = phi i64 [ %217, %198 ], [ %223, %226 ], [ %223, %220 ]
  %231 = icmp ne i64 %230, 258
  br label %232
232:
  %233 = phi i1 [ %197, %195 ], [ %231, %229 ]
  %234 = add nsw i64 %186, 1
  %235 = select i1 %233, i64 %183, i64 %234
  %236 = select i1 %233, i64 %186, i64 %184
  %237 = icmp slt i64 %235, %236
  br i1 %237, label %182, label %238
238:
  %239 = phi i64 [ 0, %177 ], [ %235, %232 ]
  store i64 %178, ptr %44, align 8
  %240 = icmp slt i64 %239, %154
  br i1 %240, label %241, label %249
241:
  %242 = shl i64 %239, 2
  %243 = add i64 %242, %150
  %244 = inttoptr i64 %243 to ptr
  %245 = load i32, ptr %244, align 4
  %246 = icmp ne i32 %245, %406
  %247 = icmp slt i64 %239, 0
  %248 = or i1 %247, %246
  br i1 %248, label %249, label %413
249:
  %250 = icmp eq i32 %411, %406
  br i1 %250, label %88, label %251
251:
  %252 = zext i32 %411 to i64
  %253 = and i64 %407, 255
  %254 = icmp ne i64 %253, 10
  %255 = and i32 %406, 3
  %256 = icmp eq i32 %255, 2
  %257 = and i1 %256, %254
  %258 = icmp samesign ugt i64 %253, 13
  %259 = select i1 %257, i1 %258, i1 false
  br i1 %259, label %260, label %377
260:
  %261 = load i64, ptr %47, align 8
  %262 = add i64 %261, 376
  %263 = inttoptr i64 %262 to ptr
  %264 = load i64, ptr %263, align 8
  %265 = and i64 %252, 3
  %266 = icmp eq i64 %265, 0
  br i1 %266, label %380, label %267
267:
  %268 = icmp eq i64 %264, 0
  br i1 %268, label %377, label %269
269:
  %270 = shl nsw i64 %264, 1
  %271 = add i64 %261, 4
  %272 = add i64 %271, %270
  %273 = inttoptr i64 %272 to ptr
  %274 = load i32, ptr %273, align 4
  %275 = zext i32 %274 to i64
  %276 = shl nuw nsw i64 %275, 1
  %277 = add nsw i64 %276, %261
  %278 = add nsw i64 %277, 8
  %279 = inttoptr i64 %277 to ptr
  %280 = load i32, ptr %279, align 4
  %281 = lshr i32 %280, 1
  %282 = zext nneg i32 %281 to i64
  %283 = icmp ult i32 %280, 258
  br i1 %283, label %284, label %305
284:
  %285 = insertelement <8 x i32> poison, i32 %411, i64 0
  %286 = shufflevector <8 x i32> %285, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %287
287:
  %288 = phi i64 [ %297, %296 ], [ 0, %284 ]
  %289 = shl nsw i64 %288, 2
  %290 = add nsw i64 %289, %278
  %291 = inttoptr i64 %290 to ptr
  %292 = load <8 x i32>, ptr %291, align 4
  %293 = icmp eq <8 x i32> %292, %286
  %294 = bitcast <8 x i1> %293 to i8
  %295 = icmp eq i8 %294, 0
  br i1 %295, label %296, label %299
296:
  %297 = add nuw nsw i64 %288, 8
  %298 = icmp samesign ult i64 %297, %282
  br i1 %298, label %287, label %377
299:
  %300 = tail call i8 @llvm.cttz.i8(i8 %294, i1 true)
  %301 = zext nneg i8 %300 to i64
  %302 = or disjoint i64 %288, %301
  %303 = icmp samesign ult i64 %302, %282
  %304 = freeze i1 %303
  br i1 %304, label %380, label %377
305:
  %306 = load i64, ptr %44, align 8
  %307 = icmp eq i32 %281, 0
  br i1 %307, label %366, label %308
308:
  %309 = shl nuw i64 %252, 32
  br label %310
310:
  %311 = phi i64 [ 0, %308 ], [ %363, %360 ]
  %312 = phi i64 [ %282, %308 ], [ %364, %360 ]
  %313 = add nsw i64 %312, %311
  %314 = ashr i64 %313, 1
  %315 = shl i64 %314, 2
  %316 = add i64 %315, %278
  %317 = inttoptr i64 %316 to ptr
  %318 = load i32, ptr %317, align 4
  %319 = zext i32 %318 to i64
  %320 = or i64 %319, %252
  %321 = and i64 %320, 3
  %322 = icmp eq i64 %321, 0
  br i1 %322, label %326, label %323
323:
  store i64 0, ptr %8, align 8
  call fastcc void @compare_1(ptr %8, i64 %1, i64 %319, i64 %252)
  %324 = load i64, ptr %8, align 8
  %325 = icmp sgt i64 %324, -1
  br label %360
326:
  %327 = or disjoint i64 %309, %319
  %328 = xor i64 %327, -7046029254386353131
  %329 = zext i64 %328 to i128
  %330 = mul nuw i128 %329, 15485907386658061761
  %331 = lshr i128 %330, 64
  %332 = xor i128 %331, %330
  %333 = trunc i128 %332 to i64
  %334 = and i64 %333, 262128
  %335 = add nsw i64 %334, %20
  %336 = add i64 %335, 8
  %337 = inttoptr i64 %336 to ptr
  %338 = load i64, ptr %337, align 8
  %339 = inttoptr i64 %335 to ptr
  %340 = load i64, ptr %339, align 8
  %341 = and i64 %338, 4294967295
  %342 = icmp ne i64 %340, %327
  %343 = icmp ne i64 %341, 82
  %344 = or i1 %342, %343
  %345 = lshr i64 %338, 32
  %346 = icmp eq i64 %345, 0
  %347 = or i1 %346, %344
  br i1 %347, label %348, label %357
348:
  store i64 0, ptr %9, align 8
  call fastcc void @compare_1(ptr %9, i64 %1, i64 %319, i64 %252)
  %349 = load i64, ptr %9, align 8
  %350 = icmp slt i64 %349, 0
  %351 = select i1 %350, i64 258, i64 2
  %352 = load i64, ptr %44, align 8
  %353 = icmp eq i64 %352, 0
  br i1 %353, label %354, label %357
354:
  store i64 %327, ptr %339, align 8
  %355 = shl nuw nsw i64 %351, 32
  %356 = or disjoint i64 %355, 82
  store i64 %356, ptr %337, align 8
  br label %357
357:
  %358 = phi i64 [ %345, %326 ], [ %351, %354 ], [ %351, %348 ]
  %359 = icmp ne i64 %358, 258
  br label %360
360:
  %361 = phi i1 [ %325, %323 ], [ %359, %357 ]
  %362 = add nsw i64 %314, 1
  %363 = select i1 %361, i64 %311, i64 %362
  %364 = select i1 %361, i64 %314, i64 %312
  %365 = icmp slt i64 %363, %364
  br i1 %365, label %310, label %366
366:
  %367 = phi i64 [ 0, %305 ], [ %363, %360 ]
  store i64 %306, ptr %44, align 8
  %368 = icmp slt i64 %367, %282
  br i1 %368, label %369, label %377
369:
  %370 = shl i64 %367, 2
  %371 = add i64 %370, %278
  %372 = inttoptr i64 %371 to ptr
  %373 = load i32, ptr %372, align 4
  %374 = icmp eq i32 %373, %411
  %375 = icmp sgt i64 %367, -1
  %376 = and i1 %375, %374
  br i1 %376, label %380, label %377
377:
  store i8 0, ptr %13, align 1
  call fastcc void @is_moved_string_2(ptr %13, i64 %1, i64 %252)
  %378 = load i8, ptr %13, align 1
  %379 = icmp eq i8 %378, 0
  br i1 %379, label %383, label %380
380:
  %381 = load i64, ptr %44, align 8
  %382 = or i64 %381, 1
  store i64 %382, ptr %44, align 8
  br label %383
383:
  store i64 0, ptr %14, align 8
  call fastcc void @compare_1(ptr %14, i64 %1, i64 %407, i64 %252)
  %384 = load i64, ptr %14, align 8
  br label %413
385:
  %386 = zext i32 %71 to i64
  %387 = shl nuw nsw i64 %386, 1
  %388 = add i64 %478, 4
  %389 = add i64 %388, %387
  %390 = inttoptr i64 %389 to ptr
  %391 = load i32, ptr %390, align 4
  %392 = icmp eq i32 %391, 6
  br i1 %392, label %86, label %78
393:
  %394 = inttoptr i64 %73 to ptr
  %395 = load i32, ptr %394, align 4
  %396 = lshr i32 %395, 1
  %397 = zext nneg i32 %396 to i64
  %398 = add nuw nsw i64 %72, 8
  br label %88
399:
  %400 = add nuw nsw i64 %89, 1
  %401 = shl i64 %89, 2
  %402 = load i64, ptr %47, align 8
  %403 = add nuw nsw i64 %398, %401
  %404 = add i64 %403, %402
  %405 = inttoptr i64 %404 to ptr
  %406 = load i32, ptr %405, align 4
  %407 = zext i32 %406 to i64
  %408 = add i64 %62, %401
  %409 = add i64 %408, %402
  %410 = inttoptr i64 %409 to ptr
  %411 = load i32, ptr %410, align 4
  %412 = and i64 %407, 7
  switch i64 %412, label %133 [
    i64 0, label %98
    i64 4, label %91
  ]
413:
  %414 = phi i64 [ %384, %383 ], [ %132, %125 ], [ %87, %86 ], [ 0, %64 ], [ 0, %122 ], [ 0, %241 ], [ 0, %171 ], [ 0, %133 ], [ 0, %88 ]
  br label %463
415:
  store i64 0, ptr %15, align 8
  call fastcc void @compare_1(ptr %15, i64 %1, i64 %483, i64 %4)
  %416 = load i64, ptr %15, align 8
  br label %463
417:
  %418 = load i64, ptr %44, align 8
  %419 = icmp eq i64 %418, 0
  br i1 %419, label %420, label %459
420:
  %421 = phi i64 [ %467, %417 ], [ 0, %42 ]
  %422 = and i64 %4, 7
  %423 = icmp eq i64 %422, 4
  br i1 %423, label %427, label %424
424:
  store i8 0, ptr %6, align 1
  call fastcc void @is_moved_string_2(ptr %6, i64 %1, i64 %4)
  %425 = load i8, ptr %6, align 1
  %426 = icmp eq i8 %425, 0
  br i1 %426, label %460, label %459
427:
  %428 = shl nsw i64 %4, 1
  %429 = load i64, ptr %47, align 8
  %430 = add nsw i64 %429, %428
  %431 = inttoptr i64 %430 to ptr
  %432 = load i32, ptr %431, align 4
  %433 = lshr i32 %432, 1
  %434 = icmp eq i32 %433, 0
  br i1 %434, label %435, label %436
435:
  br label %460
436:
  %437 = zext nneg i32 %433 to i64
  %438 = add i64 %430, 4
  %439 = inttoptr i64 %438 to ptr
  %440 = load i32, ptr %439, align 4
  %441 = zext i32 %440 to i64
  %442 = shl nuw nsw i64 %441, 1
  %443 = add i64 %429, 8
  %444 = add i64 %443, %442
  br label %445
445:
  %446 = phi i1 [ false, %436 ], [ %456, %445 ]
  %447 = phi i64 [ 0, %436 ], [ %448, %445 ]
  %448 = add nuw nsw i64 %447, 1
  %449 = shl i64 %447, 2
  %450 = add i64 %444, %449
  %451 = inttoptr i64 %450 to ptr
  %452 = load i32, ptr %451, align 4
  %453 = zext i32 %452 to i64
  store i8 0, ptr %7, align 1
  call fastcc void @is_moved_string_2(ptr %7, i64 %1, i64 %453)
  %454 = load i8, ptr %7, align 1
  %455 = icmp ne i8 %454, 0
  %456 = or i1 %446, %455
  %457 = icmp eq i64 %448, %437
  br i1 %457, label %458, label %445
458:
  br i1 %456, label %459, label %460
459:
  br label %460
460:
  %461 = phi i64 [ -1, %459 ], [ %421, %458 ], [ %421, %435 ], [ %421, %424 ]
  store i64 %45, ptr %44, align 8
  %462 = icmp eq i64 %45, 0
  br i1 %462, label %484, label %469
463:
  %464 = phi i64 [ %414, %413 ], [ %416, %415 ]
  %465 = icmp slt i64 %464, 1
  %466 = zext i1 %465 to i64
  %467 = add nuw nsw i64 %474, %466
  %468 = icmp eq i64 %476, %56
  br i1 %468, label %417, label %473
469:
  %470 = phi i64 [ %472, %471 ], [ %461, %460 ], [ %461, %484 ]
  store i64 %470, ptr %0, align 8
  ret void
471:
  %472 = ashr i64 %33, 33
  br label %469
473:
  %474 = phi i64 [ 0, %55 ], [ %467, %463 ]
  %475 = phi i64 [ 0, %55 ], [ %476, %463 ]
  %476 = add nuw nsw i64 %475, 1
  %477 = shl i64 %475, 2
  %478 = load i64, ptr %47, align 8
  %479 = add i64 %57, %477
  %480 = add i64 %479, %478
  %481 = inttoptr i64 %480 to ptr
  %482 = load i32, ptr %481, align 4
  %483 = zext i32 %482 to i64
  br i1 %58, label %415, label %63
484:
  %485 = shl i64 %461, 33
  store i64 %19, ptr %34, align 8
  %486 = or i64 %485, %17
  %487 = or i64 %486, 4294967296
  store i64 %487, ptr %32, align 8
  br label %469
}
define internal fastcc void @compare_1(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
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
define internal fastcc void @is_moved_string_2(ptr noalias nonnull writeonly %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  %5 = and i64 %2, 255
  %6 = icmp eq i64 %5, 6
  br i1 %6, label %7, label %88
7:
  %8 = add i64 %1, 32
  %9 = inttoptr i64 %8 to ptr
  %10 = load i64, ptr %9, align 8
  %11 = add i64 %10, 376
  %12 = inttoptr i64 %11 to ptr
  %13 = load i64, ptr %12, align 8
  %14 = icmp eq i64 %13, 0
  br i1 %14, label %85, label %15
15:
  %16 = shl nsw i64 %13, 1
  %17 = add i64 %10, 4
  %18 = add i64 %17, %16
  %19 = inttoptr i64 %18 to ptr
  %20 = load i32, ptr %19, align 4
  %21 = zext i32 %20 to i64
  %22 = shl nuw nsw i64 %21, 1
  %23 = add nsw i64 %22, %10
  %24 = add nsw i64 %23, 8
  %25 = inttoptr i64 %23 to ptr
  %26 = load i32, ptr %25, align 4
  %27 = lshr i32 %26, 1
  %28 = zext nneg i32 %27 to i64
  %29 = icmp ult i32 %26, 258
  br i1 %29, label %30, label %52
30:
  %31 = trunc i64 %2 to i32
  %32 = insertelement <8 x i32> poison, i32 %31, i64 0
  %33 = shufflevector <8 x i32> %32, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %34
34:
  %35 = phi i64 [ %44, %43 ], [ 0, %30 ]
  %36 = shl nsw i64 %35, 2
  %37 = add nsw i64 %36, %24
  %38 = inttoptr i64 %37 to ptr
  %39 = load <8 x i32>, ptr %38, align 4
  %40 = icmp eq <8 x i32> %39, %33
  %41 = bitcast <8 x i1> %40 to i8
  %42 = icmp eq i8 %41, 0
  br i1 %42, label %43, label %46
43:
  %44 = add nuw nsw i64 %35, 8
  %45 = icmp samesign ult i64 %44, %28
  br i1 %45, label %34, label %85
46:
  %47 = tail call i8 @llvm.cttz.i8(i8 %41, i1 true)
  %48 = zext nneg i8 %47 to i64
  %49 = or disjoint i64 %35, %48
  %50 = icmp samesign ult i64 %49, %28
  %51 = freeze i1 %50
  br label %85
52:
  %53 = add i64 %1, 40
  %54 = inttoptr i64 %53 to ptr
  %55 = load i64, ptr %54, align 8
  %56 = icmp eq i32 %27, 0
  br i1 %56, label %82, label %57
57:
  %58 = phi i64 [ %70, %57 ], [ 0, %52 ]
  %59 = phi i64 [ %71, %57 ], [ %28, %52 ]
  %60 = add nsw i64 %58, %59
  %61 = ashr i64 %60, 1
  %62 = shl i64 %61, 2
  %63 = add i64 %62, %24
  %64 = inttoptr i64 %63 to ptr
  %65 = load i32, ptr %64, align 4
  %66 = zext i32 %65 to i64
  store i64 0, ptr %4, align 8
  call fastcc void @compare_1(ptr %4, i64 %1, i64 %66, i64 %2)
  %67 = load i64, ptr %4, align 8
  %68 = icmp sgt i64 %67, -1
  %69 = add nsw i64 %61, 1
  %70 = select i1 %68, i64 %58, i64 %69
  %71 = select i1 %68, i64 %61, i64 %59
  %72 = icmp slt i64 %70, %71
  br i1 %72, label %57, label %82
73:
  %74 = shl i64 %83, 2
  %75 = add i64 %74, %24
  %76 = inttoptr i64 %75 to ptr
  %77 = load i32, ptr %76, align 4
  %78 = zext i32 %77 to i64
  %79 = icmp eq i64 %2, %78
  %80 = icmp sgt i64 %83, -1
  %81 = and i1 %80, %79
  br label %85
82:
  %83 = phi i64 [ 0, %52 ], [ %70, %57 ]
  store i64 %55, ptr %54, align 8
  %84 = icmp slt i64 %83, %28
  br i1 %84, label %73, label %85
85:
  %86 = phi i1 [ %51, %46 ], [ false, %7 ], [ false, %82 ], [ %81, %73 ], [ false, %43 ]
  %87 = zext i1 %86 to i8
  br label %88
88:
  %89 = phi i8 [ %87, %85 ], [ 0, %3 ]
  store i8 %89, ptr %0, align 1
  ret void
}
define i64 @find_part(i64 %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  store i64 0, ptr %5, align 8
  call fastcc void @choose_part_0(ptr %5, i64 %0, i64 %1, i64 %2, i64 %3)
  %6 = load i64, ptr %5, align 8
  ret i64 %6
}
define internal fastcc void @write_parts_3(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5) nounwind {
  %7 = alloca i64, align 8
  %8 = alloca i64, align 8
  %9 = alloca i64, align 8
  %10 = and i64 %4, 3
  %11 = icmp eq i64 %10, 0
  br i1 %11, label %12, label %17
12:
  %13 = add i64 %1, 40
  %14 = inttoptr i64 %13 to ptr
  %15 = load i64, ptr %14, align 8
  %16 = icmp eq i64 %15, 0
  br i1 %16, label %19, label %17
17:
  %18 = phi i8 [ %167, %159 ], [ 0, %12 ], [ 0, %6 ]
  store i8 %18, ptr %0, align 1
  ret void
19:
  %20 = and i64 %4, 4
  %21 = icmp eq i64 %20, 0
  %22 = add i64 %1, 32
  %23 = inttoptr i64 %22 to ptr
  br i1 %21, label %24, label %26
24:
  %25 = shl nsw i64 %4, 1
  br label %132
26:
  %27 = load i64, ptr %23, align 8
  %28 = shl nsw i64 %4, 1
  %29 = or disjoint i64 %28, 4
  %30 = add i64 %29, %27
  %31 = inttoptr i64 %30 to ptr
  %32 = load i32, ptr %31, align 4
  %33 = zext i32 %32 to i64
  %34 = shl nuw nsw i64 %33, 1
  br label %132
35:
  %36 = phi i64 [ %49, %48 ], [ %149, %148 ]
  %37 = shl i64 %36, 2
  %38 = add i64 %144, %37
  %39 = inttoptr i64 %38 to ptr
  %40 = load i32, ptr %39, align 4
  %41 = zext i32 %40 to i64
  store i64 0, ptr %9, align 8
  call fastcc void @choose_part_0(ptr %9, i64 %1, i64 %2, i64 %3, i64 %41)
  %42 = load i64, ptr %9, align 8
  %43 = icmp eq i64 %42, %150
  %44 = load i64, ptr %23, align 8
  br i1 %43, label %48, label %45
45:
  %46 = add nsw i64 %44, %134
  %47 = inttoptr i64 %46 to ptr
  br label %56
48:
  %49 = add nsw i64 %36, 1
  %50 = add nsw i64 %44, %134
  %51 = inttoptr i64 %50 to ptr
  %52 = load i32, ptr %51, align 4
  %53 = lshr i32 %52, 1
  %54 = zext nneg i32 %53 to i64
  %55 = icmp slt i64 %49, %54
  br i1 %55, label %35, label %56
56:
  %57 = phi ptr [ %154, %148 ], [ %47, %45 ], [ %51, %48 ]
  %58 = phi i64 [ %153, %148 ], [ %46, %45 ], [ %50, %48 ]
  %59 = phi i64 [ %152, %148 ], [ %44, %45 ], [ %44, %48 ]
  %60 = phi i64 [ %149, %148 ], [ %36, %45 ], [ %49, %48 ]
  %61 = sub nsw i64 %60, %149
  %62 = load i32, ptr %57, align 4
  %63 = lshr i32 %62, 1
  %64 = zext nneg i32 %63 to i64
  %65 = icmp eq i64 %61, %64
  br i1 %65, label %125, label %66
66:
  %67 = load i64, ptr %146, align 8
  br i1 %21, label %73, label %68
68:
  %69 = add i64 %58, 4
  %70 = inttoptr i64 %69 to ptr
  %71 = load i32, ptr %70, align 4
  %72 = zext i32 %71 to i64
  br label %73
73:
  %74 = phi i64 [ %72, %68 ], [ %4, %66 ]
  %75 = shl nsw i64 %149, 2
  %76 = add nuw i64 %61, 7
  %77 = lshr i64 %76, 3
  %78 = icmp slt i64 %61, 1
  %79 = icmp eq i64 %77, 0
  %80 = select i1 %78, i1 true, i1 %79
  br i1 %80, label %86, label %81
81:
  %82 = shl nsw i64 %74, 1
  %83 = add i64 %75, 8
  %84 = add i64 %83, %59
  %85 = add i64 %84, %82
  br label %92
86:
  %87 = shl nsw i64 %61, 2
  %88 = add nsw i64 %67, %87
  store i64 %88, ptr %146, align 8
  store i64 0, ptr %7, align 8
  call fastcc void @intern_4(ptr %7, i64 %1, i64 %67, i64 0)
  %89 = load i64, ptr %7, align 8
  %90 = icmp eq i64 %89, 0
  %91 = select i1 %21, i1 true, i1 %90
  br i1 %91, label %125, label %104
92:
  %93 = phi i64 [ %77, %81 ], [ %95, %92 ]
  %94 = phi i64 [ 0, %81 ], [ %96, %92 ]
  %95 = add nsw i64 %93, -1
  %96 = add nuw i64 %94, 8
  %97 = shl nsw i64 %94, 2
  %98 = add nsw i64 %85, %97
  %99 = add nsw i64 %97, %67
  %100 = inttoptr i64 %98 to ptr
  %101 = load <8 x i32>, ptr %100, align 4
  %102 = inttoptr i64 %99 to ptr
  store <8 x i32> %101, ptr %102, align 4
  %103 = icmp samesign ugt i64 %93, 1
  br i1 %103, label %92, label %86
104:
  %105 = load i64, ptr %146, align 8
  br i1 %80, label %110, label %106
106:
  %107 = load i64, ptr %23, align 8
  %108 = add i64 %147, %75
  %109 = add i64 %108, %107
  br label %113
110:
  %111 = add nsw i64 %105, %87
  store i64 %111, ptr %146, align 8
  store i64 0, ptr %8, align 8
  call fastcc void @intern_4(ptr %8, i64 %1, i64 %67, i64 %89)
  %112 = load i64, ptr %8, align 8
  br label %125
113:
  %114 = phi i64 [ %77, %106 ], [ %116, %113 ]
  %115 = phi i64 [ 0, %106 ], [ %117, %113 ]
  %116 = add nsw i64 %114, -1
  %117 = add nuw i64 %115, 8
  %118 = shl nsw i64 %115, 2
  %119 = add nsw i64 %109, %118
  %120 = add nsw i64 %118, %105
  %121 = inttoptr i64 %119 to ptr
  %122 = load <8 x i32>, ptr %121, align 4
  %123 = inttoptr i64 %120 to ptr
  store <8 x i32> %122, ptr %123, align 4
  %124 = icmp samesign ugt i64 %114, 1
  br i1 %124, label %113, label %110
125:
  %126 = phi i64 [ %112, %110 ], [ %4, %56 ], [ %89, %86 ]
  %127 = trunc i64 %126 to i32
  %128 = shl i64 %150, 2
  %129 = add i64 %128, %5
  %130 = inttoptr i64 %129 to ptr
  store i32 %127, ptr %130, align 4
  %131 = icmp eq i64 %151, %142
  br i1 %131, label %159, label %148
132:
  %133 = phi i64 [ %25, %24 ], [ %34, %26 ]
  %134 = phi i64 [ %25, %24 ], [ %28, %26 ]
  %135 = load i64, ptr %23, align 8
  %136 = shl nsw i64 %2, 1
  %137 = add nsw i64 %135, %136
  %138 = inttoptr i64 %137 to ptr
  %139 = load i32, ptr %138, align 4
  %140 = lshr i32 %139, 1
  %141 = add nuw i32 %140, 1
  %142 = zext i32 %141 to i64
  %143 = add i64 %133, 8
  %144 = add i64 %143, %135
  %145 = add i64 %1, 48
  %146 = inttoptr i64 %145 to ptr
  %147 = add i64 %134, 8
  br label %148
148:
  %149 = phi i64 [ 0, %132 ], [ %60, %125 ]
  %150 = phi i64 [ 0, %132 ], [ %151, %125 ]
  %151 = add nuw nsw i64 %150, 1
  %152 = load i64, ptr %23, align 8
  %153 = add nsw i64 %152, %134
  %154 = inttoptr i64 %153 to ptr
  %155 = load i32, ptr %154, align 4
  %156 = lshr i32 %155, 1
  %157 = zext nneg i32 %156 to i64
  %158 = icmp slt i64 %149, %157
  br i1 %158, label %35, label %56
159:
  %160 = load i64, ptr %23, align 8
  %161 = add nsw i64 %160, %134
  %162 = inttoptr i64 %161 to ptr
  %163 = load i32, ptr %162, align 4
  %164 = lshr i32 %163, 1
  %165 = zext nneg i32 %164 to i64
  %166 = icmp eq i64 %60, %165
  %167 = zext i1 %166 to i8
  br label %17
}
define internal fastcc void @intern_4(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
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
  call fastcc void @write_object_5(ptr %5, i64 %27, i64 %183, i64 %2, i64 %14, i64 %3, i64 %336)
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
  call fastcc void @write_object_5(ptr %6, i64 %27, i64 %202, i64 %2, i64 %14, i64 %3, i64 %336)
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
define internal fastcc void @write_object_5(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5, i64 %6) nounwind {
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
define noundef i64 @split(i64 %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = alloca i8, align 1
  store i8 0, ptr %6, align 1
  call fastcc void @write_parts_3(ptr %6, i64 %0, i64 %1, i64 %2, i64 %3, i64 %4)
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
  call fastcc void @write_parts_3(ptr %5, i64 %0, i64 %1, i64 %21, i64 %3, i64 %8)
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
define internal fastcc void @join_parts_6(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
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
  call fastcc void @intern_4(ptr %5, i64 %1, i64 %25, i64 0)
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
  call fastcc void @intern_4(ptr %6, i64 %1, i64 %25, i64 %37)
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
  call fastcc void @join_parts_6(ptr %4, i64 %0, i64 %1, i64 %2)
  %5 = load i64, ptr %4, align 8
  ret i64 %5
}
define i64 @join_pushed(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  store i64 0, ptr %4, align 8
  call fastcc void @join_parts_6(ptr %4, i64 %0, i64 %1, i64 %2)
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
  br i1 %10, label %11, label %24
11:
  %12 = phi i64 [ %22, %21 ], [ 0, %4 ]
  %13 = shl i64 %12, 2
  %14 = add i64 %13, %1
  %15 = inttoptr i64 %14 to ptr
  %16 = load i32, ptr %15, align 4
  %17 = add i64 %13, %2
  %18 = inttoptr i64 %17 to ptr
  %19 = load i32, ptr %18, align 4
  %20 = icmp eq i32 %16, %19
  br i1 %20, label %21, label %24
21:
  %22 = add nuw nsw i64 %12, 1
  %23 = icmp eq i64 %22, %3
  br i1 %23, label %442, label %11
24:
  %25 = phi i64 [ 0, %4 ], [ %12, %11 ]
  %26 = icmp eq i64 %25, %3
  br i1 %26, label %442, label %27
27:
  %28 = add i64 %1, 4
  %29 = inttoptr i64 %28 to ptr
  %30 = load i32, ptr %29, align 4
  %31 = icmp eq i32 %30, 2
  br i1 %31, label %420, label %32
32:
  %33 = add i64 %2, 4
  %34 = inttoptr i64 %33 to ptr
  %35 = load i32, ptr %34, align 4
  %36 = icmp eq i32 %35, 2
  br i1 %36, label %420, label %37
37:
  %38 = inttoptr i64 %1 to ptr
  %39 = load i32, ptr %38, align 4
  %40 = and i32 %39, 7
  %41 = icmp eq i32 %40, 4
  %42 = inttoptr i64 %2 to ptr
  %43 = load i32, ptr %42, align 4
  %44 = and i32 %43, 7
  %45 = icmp eq i32 %44, 4
  %46 = xor i1 %41, %45
  br i1 %46, label %420, label %47
47:
  %48 = and i1 %10, %41
  br i1 %48, label %49, label %103
49:
  %50 = add i64 %0, 32
  %51 = inttoptr i64 %50 to ptr
  %52 = load i64, ptr %51, align 8
  br label %53
53:
  %54 = phi i64 [ 0, %49 ], [ %68, %53 ]
  %55 = phi i64 [ 0, %49 ], [ %56, %53 ]
  %56 = add nuw nsw i64 %55, 1
  %57 = shl i64 %55, 2
  %58 = add i64 %57, %1
  %59 = inttoptr i64 %58 to ptr
  %60 = load i32, ptr %59, align 4
  %61 = zext i32 %60 to i64
  %62 = shl nuw nsw i64 %61, 1
  %63 = add nsw i64 %62, %52
  %64 = inttoptr i64 %63 to ptr
  %65 = load i32, ptr %64, align 4
  %66 = lshr i32 %65, 1
  %67 = zext nneg i32 %66 to i64
  %68 = add nuw nsw i64 %54, %67
  %69 = icmp eq i64 %56, %3
  br i1 %69, label %101, label %53
70:
  %71 = phi i64 [ %82, %70 ], [ 0, %101 ]
  %72 = shl i64 %71, 2
  %73 = add i64 %72, %1
  %74 = inttoptr i64 %73 to ptr
  %75 = load i32, ptr %74, align 4
  %76 = zext i32 %75 to i64
  %77 = shl nuw nsw i64 %76, 1
  %78 = add nsw i64 %77, %52
  %79 = inttoptr i64 %78 to ptr
  %80 = load i32, ptr %79, align 4
  %81 = icmp ult i32 %80, 2
  %82 = add nuw nsw i64 %71, 1
  br i1 %81, label %70, label %83
83:
  %84 = and i64 %76, 7
  %85 = icmp eq i64 %84, 4
  br i1 %85, label %86, label %92
86:
  %87 = add i64 %78, 4
  %88 = inttoptr i64 %87 to ptr
  %89 = load i32, ptr %88, align 4
  %90 = zext i32 %89 to i64
  %91 = shl nuw nsw i64 %90, 1
  br label %92
92:
  %93 = phi i64 [ %77, %83 ], [ %91, %86 ]
  %94 = add i64 %52, 8
  %95 = add i64 %94, %93
  %96 = inttoptr i64 %95 to ptr
  %97 = load i32, ptr %96, align 4
  %98 = and i32 %97, 3
  %99 = icmp eq i32 %98, 0
  %100 = and i1 %45, %99
  br i1 %100, label %109, label %167
101:
  %102 = icmp eq i64 %68, 0
  br i1 %102, label %103, label %70
103:
  br i1 %45, label %104, label %161
104:
  %105 = icmp slt i64 %3, 1
  br i1 %105, label %189, label %106
106:
  %107 = add i64 %0, 32
  %108 = inttoptr i64 %107 to ptr
  br label %109
109:
  %110 = phi ptr [ %108, %106 ], [ %51, %92 ]
  %111 = load i64, ptr %110, align 8
  br label %112
112:
  %113 = phi i64 [ 0, %109 ], [ %127, %112 ]
  %114 = phi i64 [ 0, %109 ], [ %115, %112 ]
  %115 = add nuw nsw i64 %114, 1
  %116 = shl i64 %114, 2
  %117 = add i64 %116, %2
  %118 = inttoptr i64 %117 to ptr
  %119 = load i32, ptr %118, align 4
  %120 = zext i32 %119 to i64
  %121 = shl nuw nsw i64 %120, 1
  %122 = add nsw i64 %121, %111
  %123 = inttoptr i64 %122 to ptr
  %124 = load i32, ptr %123, align 4
  %125 = lshr i32 %124, 1
  %126 = zext nneg i32 %125 to i64
  %127 = add nuw nsw i64 %113, %126
  %128 = icmp eq i64 %115, %3
  br i1 %128, label %159, label %112
129:
  %130 = phi i64 [ %141, %129 ], [ 0, %159 ]
  %131 = shl i64 %130, 2
  %132 = add i64 %131, %2
  %133 = inttoptr i64 %132 to ptr
  %134 = load i32, ptr %133, align 4
  %135 = zext i32 %134 to i64
  %136 = shl nuw nsw i64 %135, 1
  %137 = add nsw i64 %136, %111
  %138 = inttoptr i64 %137 to ptr
  %139 = load i32, ptr %138, align 4
  %140 = icmp ult i32 %139, 2
  %141 = add nuw nsw i64 %130, 1
  br i1 %140, label %129, label %142
142:
  %143 = and i64 %135, 7
  %144 = icmp eq i64 %143, 4
  br i1 %144, label %145, label %151
145:
  %146 = add i64 %137, 4
  %147 = inttoptr i64 %146 to ptr
  %148 = load i32, ptr %147, align 4
  %149 = zext i32 %148 to i64
  %150 = shl nuw nsw i64 %149, 1
  br label %151
151:
  %152 = phi i64 [ %136, %142 ], [ %150, %145 ]
  %153 = add i64 %111, 8
  %154 = add i64 %153, %152
  %155 = inttoptr i64 %154 to ptr
  %156 = load i32, ptr %155, align 4
  %157 = and i32 %156, 3
  %158 = icmp eq i32 %157, 0
  br label %167
159:
  %160 = icmp eq i64 %127, 0
  br i1 %160, label %167, label %129
161:
  %162 = tail call i64 @llvm.smax.i64(i64 %3, i64 0)
  %163 = icmp slt i64 %3, 1
  br i1 %163, label %189, label %164
164:
  %165 = add i64 %0, 32
  %166 = inttoptr i64 %165 to ptr
  br label %167
167:
  %168 = phi ptr [ %166, %164 ], [ %110, %159 ], [ %110, %151 ], [ %51, %92 ]
  %169 = phi i64 [ %162, %164 ], [ %3, %159 ], [ %3, %151 ], [ %3, %92 ]
  %170 = phi i1 [ true, %164 ], [ true, %159 ], [ %158, %151 ], [ %99, %92 ]
  %171 = load i64, ptr %168, align 8
  br label %172
172:
  %173 = phi i64 [ 0, %167 ], [ %187, %172 ]
  %174 = phi i64 [ 0, %167 ], [ %175, %172 ]
  %175 = add nuw nsw i64 %174, 1
  %176 = shl i64 %174, 2
  %177 = add i64 %176, %1
  %178 = inttoptr i64 %177 to ptr
  %179 = load i32, ptr %178, align 4
  %180 = zext i32 %179 to i64
  %181 = shl nuw nsw i64 %180, 1
  %182 = add nsw i64 %181, %171
  %183 = inttoptr i64 %182 to ptr
  %184 = load i32, ptr %183, align 4
  %185 = lshr i32 %184, 1
  %186 = zext nneg i32 %185 to i64
  %187 = add nuw nsw i64 %173, %186
  %188 = icmp eq i64 %3, %175
  br i1 %188, label %423, label %172
189:
  %190 = phi i64 [ %162, %161 ], [ %169, %440 ], [ 0, %104 ]
  %191 = phi i1 [ true, %161 ], [ %170, %440 ], [ true, %104 ]
  %192 = add i64 %0, 32
  %193 = inttoptr i64 %192 to ptr
  br label %194
194:
  %195 = phi i64 [ 0, %189 ], [ %285, %309 ]
  %196 = icmp eq i64 %195, %190
  br i1 %196, label %407, label %284
197:
  %198 = load i64, ptr %193, align 8
  %199 = shl nuw nsw i64 %290, 1
  %200 = or disjoint i64 %199, 4
  %201 = add i64 %200, %198
  %202 = inttoptr i64 %201 to ptr
  %203 = load i32, ptr %202, align 4
  %204 = zext i32 %203 to i64
  br label %293
205:
  %206 = phi i64 [ %365, %356 ], [ 0, %312 ]
  %207 = icmp samesign ult i64 %206, %319
  br i1 %207, label %226, label %208
208:
  %209 = phi i64 [ %224, %208 ], [ %319, %205 ]
  %210 = phi i64 [ %212, %208 ], [ %206, %205 ]
  %211 = phi i64 [ %213, %208 ], [ %195, %205 ]
  %212 = sub nuw nsw i64 %210, %209
  %213 = add nuw nsw i64 %211, 1
  %214 = shl i64 %213, 2
  %215 = add i64 %214, %1
  %216 = inttoptr i64 %215 to ptr
  %217 = load i32, ptr %216, align 4
  %218 = zext i32 %217 to i64
  %219 = shl nuw nsw i64 %218, 1
  %220 = add nsw i64 %219, %313
  %221 = inttoptr i64 %220 to ptr
  %222 = load i32, ptr %221, align 4
  %223 = lshr i32 %222, 1
  %224 = zext nneg i32 %223 to i64
  %225 = icmp samesign ult i64 %212, %224
  br i1 %225, label %226, label %208
226:
  %227 = phi i64 [ %206, %205 ], [ %212, %208 ]
  %228 = phi i64 [ %290, %205 ], [ %218, %208 ]
  %229 = phi i64 [ %315, %205 ], [ %220, %208 ]
  %230 = and i64 %228, 7
  %231 = icmp eq i64 %230, 4
  br i1 %231, label %232, label %237
232:
  %233 = add i64 %229, 4
  %234 = inttoptr i64 %233 to ptr
  %235 = load i32, ptr %234, align 4
  %236 = zext i32 %235 to i64
  br label %237
237:
  %238 = phi i64 [ %236, %232 ], [ %228, %226 ]
  %239 = shl nuw nsw i64 %238, 1
  %240 = shl nuw nsw i64 %227, 2
  %241 = add i64 %240, %320
  %242 = add i64 %241, %239
  %243 = inttoptr i64 %242 to ptr
  %244 = load i32, ptr %243, align 4
  %245 = icmp samesign ult i64 %206, %326
  br i1 %245, label %345, label %327
246:
  %247 = phi i64 [ %262, %246 ], [ %319, %366 ]
  %248 = phi i64 [ %251, %246 ], [ %195, %366 ]
  %249 = phi i64 [ %250, %246 ], [ %206, %366 ]
  %250 = sub nuw nsw i64 %249, %247
  %251 = add nuw nsw i64 %248, 1
  %252 = shl i64 %251, 2
  %253 = add i64 %252, %1
  %254 = inttoptr i64 %253 to ptr
  %255 = load i32, ptr %254, align 4
  %256 = zext i32 %255 to i64
  %257 = shl nuw nsw i64 %256, 1
  %258 = add nsw i64 %257, %313
  %259 = inttoptr i64 %258 to ptr
  %260 = load i32, ptr %259, align 4
  %261 = lshr i32 %260, 1
  %262 = zext nneg i32 %261 to i64
  %263 = icmp samesign ult i64 %250, %262
  br i1 %263, label %264, label %246
264:
  %265 = phi i64 [ %206, %366 ], [ %250, %246 ]
  %266 = phi i64 [ %290, %366 ], [ %256, %246 ]
  %267 = phi i64 [ %315, %366 ], [ %258, %246 ]
  %268 = and i64 %266, 7
  %269 = icmp eq i64 %268, 4
  br i1 %269, label %270, label %275
270:
  %271 = add i64 %267, 4
  %272 = inttoptr i64 %271 to ptr
  %273 = load i32, ptr %272, align 4
  %274 = zext i32 %273 to i64
  br label %275
275:
  %276 = phi i64 [ %274, %270 ], [ %266, %264 ]
  %277 = shl nuw nsw i64 %276, 1
  %278 = shl nuw nsw i64 %265, 2
  %279 = add i64 %278, %320
  %280 = add i64 %279, %277
  %281 = inttoptr i64 %280 to ptr
  %282 = load i32, ptr %281, align 4
  %283 = zext i32 %282 to i64
  br i1 %245, label %385, label %367
284:
  %285 = add nuw i64 %195, 1
  %286 = shl i64 %195, 2
  %287 = add i64 %286, %1
  %288 = inttoptr i64 %287 to ptr
  %289 = load i32, ptr %288, align 4
  %290 = zext i32 %289 to i64
  %291 = and i64 %290, 7
  %292 = icmp eq i64 %291, 4
  br i1 %292, label %197, label %293
293:
  %294 = phi i64 [ %204, %197 ], [ %290, %284 ]
  %295 = add i64 %286, %2
  %296 = inttoptr i64 %295 to ptr
  %297 = load i32, ptr %296, align 4
  %298 = zext i32 %297 to i64
  %299 = and i64 %298, 7
  %300 = icmp eq i64 %299, 4
  br i1 %300, label %301, label %309
301:
  %302 = load i64, ptr %193, align 8
  %303 = shl nuw nsw i64 %298, 1
  %304 = or disjoint i64 %303, 4
  %305 = add i64 %304, %302
  %306 = inttoptr i64 %305 to ptr
  %307 = load i32, ptr %306, align 4
  %308 = zext i32 %307 to i64
  br label %309
309:
  %310 = phi i64 [ %308, %301 ], [ %298, %293 ]
  %311 = icmp eq i64 %294, %310
  br i1 %311, label %194, label %312
312:
  %313 = load i64, ptr %193, align 8
  %314 = shl nuw nsw i64 %290, 1
  %315 = add nsw i64 %313, %314
  %316 = inttoptr i64 %315 to ptr
  %317 = load i32, ptr %316, align 4
  %318 = lshr i32 %317, 1
  %319 = zext nneg i32 %318 to i64
  %320 = add i64 %313, 8
  %321 = shl nuw nsw i64 %298, 1
  %322 = add nsw i64 %313, %321
  %323 = inttoptr i64 %322 to ptr
  %324 = load i32, ptr %323, align 4
  %325 = lshr i32 %324, 1
  %326 = zext nneg i32 %325 to i64
  br label %205
327:
  %328 = phi i64 [ %343, %327 ], [ %326, %237 ]
  %329 = phi i64 [ %332, %327 ], [ %195, %237 ]
  %330 = phi i64 [ %331, %327 ], [ %206, %237 ]
  %331 = sub nuw nsw i64 %330, %328
  %332 = add nuw nsw i64 %329, 1
  %333 = shl i64 %332, 2
  %334 = add i64 %333, %2
  %335 = inttoptr i64 %334 to ptr
  %336 = load i32, ptr %335, align 4
  %337 = zext i32 %336 to i64
  %338 = shl nuw nsw i64 %337, 1
  %339 = add nsw i64 %338, %313
  %340 = inttoptr i64 %339 to ptr
  %341 = load i32, ptr %340, align 4
  %342 = lshr i32 %341, 1
  %343 = zext nneg i32 %342 to i64
  %344 = icmp samesign ult i64 %331, %343
  br i1 %344, label %345, label %327
345:
  %346 = phi i64 [ %206, %237 ], [ %331, %327 ]
  %347 = phi i64 [ %298, %237 ], [ %337, %327 ]
  %348 = phi i64 [ %322, %237 ], [ %339, %327 ]
  %349 = and i64 %347, 7
  %350 = icmp eq i64 %349, 4
  br i1 %350, label %351, label %356
351:
  %352 = add i64 %348, 4
  %353 = inttoptr i64 %352 to ptr
  %354 = load i32, ptr %353, align 4
  %355 = zext i32 %354 to i64
  br label %356
356:
  %357 = phi i64 [ %355, %351 ], [ %347, %345 ]
  %358 = shl nuw nsw i64 %357, 1
  %359 = shl nuw nsw i64 %346, 2
  %360 = add i64 %359, %320
  %361 = add i64 %360, %358
  %362 = inttoptr i64 %361 to ptr
  %363 = load i32, ptr %362, align 4
  %364 = icmp eq i32 %244, %363
  %365 = add nuw nsw i64 %206, 1
  br i1 %364, label %205, label %366
366:
  br i1 %207, label %264, label %246
367:
  %368 = phi i64 [ %383, %367 ], [ %326, %275 ]
  %369 = phi i64 [ %372, %367 ], [ %195, %275 ]
  %370 = phi i64 [ %371, %367 ], [ %206, %275 ]
  %371 = sub nuw nsw i64 %370, %368
  %372 = add nuw nsw i64 %369, 1
  %373 = shl i64 %372, 2
  %374 = add i64 %373, %2
  %375 = inttoptr i64 %374 to ptr
  %376 = load i32, ptr %375, align 4
  %377 = zext i32 %376 to i64
  %378 = shl nuw nsw i64 %377, 1
  %379 = add nsw i64 %378, %313
  %380 = inttoptr i64 %379 to ptr
  %381 = load i32, ptr %380, align 4
  %382 = lshr i32 %381, 1
  %383 = zext nneg i32 %382 to i64
  %384 = icmp samesign ult i64 %371, %383
  br i1 %384, label %385, label %367
385:
  %386 = phi i64 [ %206, %275 ], [ %371, %367 ]
  %387 = phi i64 [ %298, %275 ], [ %377, %367 ]
  %388 = phi i64 [ %322, %275 ], [ %379, %367 ]
  %389 = and i64 %387, 7
  %390 = icmp eq i64 %389, 4
  br i1 %390, label %391, label %396
391:
  %392 = add i64 %388, 4
  %393 = inttoptr i64 %392 to ptr
  %394 = load i32, ptr %393, align 4
  %395 = zext i32 %394 to i64
  br label %396
396:
  %397 = phi i64 [ %395, %391 ], [ %387, %385 ]
  %398 = shl nuw nsw i64 %397, 1
  %399 = shl nuw nsw i64 %386, 2
  %400 = add i64 %399, %320
  %401 = add i64 %400, %398
  %402 = inttoptr i64 %401 to ptr
  %403 = load i32, ptr %402, align 4
  %404 = zext i32 %403 to i64
  %405 = or i64 %404, %283
  %406 = icmp eq i64 %405, 0
  br i1 %406, label %407, label %417
407:
  %408 = shl i64 %25, 2
  %409 = add i64 %408, %1
  %410 = inttoptr i64 %409 to ptr
  %411 = load i32, ptr %410, align 4
  %412 = zext i32 %411 to i64
  %413 = add i64 %408, %2
  %414 = inttoptr i64 %413 to ptr
  %415 = load i32, ptr %414, align 4
  %416 = zext i32 %415 to i64
  call fastcc void @compare_1(ptr %5, i64 %0, i64 %412, i64 %416)
  br label %442
417:
  br i1 %191, label %418, label %420
418:
  call fastcc void @compare_1(ptr %6, i64 %0, i64 %283, i64 %404)
  br label %442
419:
  br i1 %170, label %442, label %420
420:
  store i64 0, ptr %7, align 8
  call fastcc void @join_parts_6(ptr %7, i64 %0, i64 %1, i64 %3)
  %421 = load i64, ptr %7, align 8
  store i64 0, ptr %8, align 8
  call fastcc void @join_parts_6(ptr %8, i64 %0, i64 %2, i64 %3)
  %422 = load i64, ptr %8, align 8
  call fastcc void @compare_1(ptr %9, i64 %0, i64 %421, i64 %422)
  br label %442
423:
  %424 = phi i64 [ %438, %423 ], [ 0, %172 ]
  %425 = phi i64 [ %426, %423 ], [ 0, %172 ]
  %426 = add nuw nsw i64 %425, 1
  %427 = shl i64 %425, 2
  %428 = add i64 %427, %2
  %429 = inttoptr i64 %428 to ptr
  %430 = load i32, ptr %429, align 4
  %431 = zext i32 %430 to i64
  %432 = shl nuw nsw i64 %431, 1
  %433 = add nsw i64 %432, %171
  %434 = inttoptr i64 %433 to ptr
  %435 = load i32, ptr %434, align 4
  %436 = lshr i32 %435, 1
  %437 = zext nneg i32 %436 to i64
  %438 = add nuw nsw i64 %424, %437
  %439 = icmp eq i64 %3, %426
  br i1 %439, label %440, label %423
440:
  %441 = icmp eq i64 %187, %438
  br i1 %441, label %189, label %419
442:
  %443 = phi i64 [ 0, %420 ], [ 0, %418 ], [ 0, %407 ], [ 1, %24 ], [ 0, %419 ], [ 1, %21 ]
  ret i64 %443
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
  br label %36
18:
  %19 = add i64 %0, 32
  %20 = inttoptr i64 %19 to ptr
  br label %21
21:
  %22 = phi i64 [ %43, %41 ], [ %7, %18 ]
  %23 = phi i64 [ %66, %41 ], [ 0, %18 ]
  %24 = phi i64 [ %55, %41 ], [ %10, %18 ]
  %25 = phi i64 [ %56, %41 ], [ %1, %18 ]
  %26 = load i64, ptr %20, align 8
  br label %51
27:
  %28 = add nsw i64 %61, 8
  %29 = add nuw nsw i64 %65, 7
  %30 = lshr i64 %29, 3
  %31 = icmp eq i64 %30, 0
  br i1 %31, label %41, label %68
32:
  store i64 %1, ptr %5, align 8
  %33 = trunc nuw nsw i64 %66 to i32
  %34 = shl nuw nsw i32 %33, 1
  %35 = inttoptr i64 %2 to ptr
  store i32 %34, ptr %35, align 4
  br label %36
36:
  %37 = phi ptr [ %20, %32 ], [ %17, %14 ]
  %38 = load i64, ptr %37, align 8
  %39 = sub nsw i64 %2, %38
  %40 = ashr i64 %39, 1
  br label %80
41:
  %42 = shl nuw nsw i64 %65, 2
  %43 = add nsw i64 %42, %22
  store i64 %43, ptr %5, align 8
  %44 = icmp samesign ugt i64 %53, 1
  br i1 %44, label %21, label %32
45:
  %46 = icmp samesign ugt i64 %53, 1
  br i1 %46, label %51, label %47
47:
  store i64 %1, ptr %5, align 8
  %48 = trunc i64 %66 to i32
  %49 = shl i32 %48, 1
  %50 = inttoptr i64 %2 to ptr
  store i32 %49, ptr %50, align 4
  br label %80
51:
  %52 = phi i64 [ %66, %45 ], [ %23, %21 ]
  %53 = phi i64 [ %55, %45 ], [ %24, %21 ]
  %54 = phi i64 [ %56, %45 ], [ %25, %21 ]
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
  br i1 %67, label %27, label %45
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
  br i1 %79, label %68, label %41
80:
  %81 = phi i64 [ %40, %36 ], [ 0, %47 ]
  ret i64 %81
}
declare i8 @llvm.cttz.i8(i8, i1 immarg)
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.smin.i64(i64, i64)
