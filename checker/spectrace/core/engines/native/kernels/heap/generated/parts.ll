; made from 99e423ace09ada6b64b53773c6bf79207f86a1ada071b94b7024903afc160339
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
@0 = private constant [7 x i64] [i64 5, i64 0, i64 1, i64 0, i64 4, i64 0, i64 3], align 8
@1 = private constant [7 x i64] [i64 -5, i64 0, i64 -1, i64 0, i64 -4, i64 0, i64 -3], align 8
define internal fastcc void @2(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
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
  br i1 %41, label %42, label %470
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
  br i1 %54, label %419, label %55
55:
  %56 = zext nneg i32 %53 to i64
  %57 = add i64 %48, 8
  %58 = icmp eq i64 %3, 0
  %59 = and i64 %4, 7
  %60 = icmp eq i64 %59, 4
  %61 = shl nsw i64 %4, 1
  %62 = add i64 %61, 8
  br label %472
63:
  br i1 %60, label %67, label %64
64:
  %65 = load i64, ptr %44, align 8
  %66 = or i64 %65, 1
  store i64 %66, ptr %44, align 8
  br label %412
67:
  %68 = add nsw i64 %477, %61
  %69 = add i64 %68, 4
  %70 = inttoptr i64 %69 to ptr
  %71 = load i32, ptr %70, align 4
  %72 = shl nuw nsw i64 %482, 1
  %73 = add nsw i64 %72, %477
  %74 = add i64 %73, 4
  %75 = inttoptr i64 %74 to ptr
  %76 = load i32, ptr %75, align 4
  %77 = icmp eq i32 %71, %76
  br i1 %77, label %392, label %384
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
  call fastcc void @3(ptr %12, i64 %1, i64 %482, i64 %4)
  %87 = load i64, ptr %12, align 8
  br label %412
88:
  %89 = phi i64 [ 0, %392 ], [ %399, %245 ]
  %90 = icmp eq i64 %89, %396
  br i1 %90, label %412, label %398
91:
  %92 = shl nuw nsw i64 %406, 1
  %93 = add nsw i64 %92, %401
  %94 = inttoptr i64 %93 to ptr
  %95 = load i32, ptr %94, align 4
  %96 = and i32 %95, 1
  %97 = icmp eq i32 %96, 0
  br i1 %97, label %133, label %111
98:
  %99 = zext i32 %410 to i64
  %100 = and i64 %99, 7
  %101 = icmp eq i64 %100, 0
  br i1 %101, label %102, label %122
102:
  %103 = shl nuw nsw i64 %406, 1
  %104 = add nsw i64 %103, %401
  %105 = inttoptr i64 %104 to ptr
  %106 = shl nuw nsw i64 %99, 1
  %107 = add nsw i64 %106, %401
  %108 = inttoptr i64 %107 to ptr
  %109 = load i32, ptr %105, align 4
  %110 = load i32, ptr %108, align 4
  br label %125
111:
  %112 = zext i32 %410 to i64
  %113 = and i64 %112, 7
  %114 = icmp eq i64 %113, 4
  br i1 %114, label %115, label %122
115:
  %116 = shl nuw nsw i64 %112, 1
  %117 = add nsw i64 %116, %401
  %118 = inttoptr i64 %117 to ptr
  %119 = load i32, ptr %118, align 4
  %120 = and i32 %119, 1
  %121 = icmp eq i32 %120, 0
  br i1 %121, label %122, label %125
122:
  %123 = load i64, ptr %44, align 8
  %124 = or i64 %123, 1
  store i64 %124, ptr %44, align 8
  br label %412
125:
  %126 = phi i32 [ %110, %102 ], [ %119, %115 ]
  %127 = phi i32 [ %109, %102 ], [ %95, %115 ]
  %128 = lshr i32 %127, 1
  %129 = zext nneg i32 %128 to i64
  %130 = lshr i32 %126, 1
  %131 = zext nneg i32 %130 to i64
  %132 = sub nsw i64 %129, %131
  br label %412
133:
  %134 = add i64 %401, 376
  %135 = inttoptr i64 %134 to ptr
  %136 = load i64, ptr %135, align 8
  %137 = and i64 %406, 3
  %138 = icmp eq i64 %137, 0
  br i1 %138, label %412, label %139
139:
  %140 = icmp eq i64 %136, 0
  br i1 %140, label %245, label %141
141:
  %142 = shl nsw i64 %136, 1
  %143 = add i64 %401, 4
  %144 = add i64 %143, %142
  %145 = inttoptr i64 %144 to ptr
  %146 = load i32, ptr %145, align 4
  %147 = zext i32 %146 to i64
  %148 = shl nuw nsw i64 %147, 1
  %149 = add nsw i64 %148, %401
  %150 = add nsw i64 %149, 8
  %151 = inttoptr i64 %149 to ptr
  %152 = load i32, ptr %151, align 4
  %153 = lshr i32 %152, 1
  %154 = zext nneg i32 %153 to i64
  %155 = icmp ult i32 %152, 258
  br i1 %155, label %156, label %176
156:
  %157 = insertelement <8 x i32> poison, i32 %405, i64 0
  %158 = shufflevector <8 x i32> %157, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %159
159:
  %160 = phi i64 [ %174, %173 ], [ 0, %156 ]
  %161 = shl nsw i64 %160, 2
  %162 = add nsw i64 %161, %150
  %163 = inttoptr i64 %162 to ptr
  %164 = load <8 x i32>, ptr %163, align 4
  %165 = icmp eq <8 x i32> %164, %158
  %166 = bitcast <8 x i1> %165 to i8
  %167 = icmp eq i8 %166, 0
  br i1 %167, label %173, label %168
168:
  %169 = tail call i8 @llvm.cttz.i8(i8 %166, i1 true)
  %170 = zext nneg i8 %169 to i64
  %171 = or disjoint i64 %160, %170
  %172 = icmp samesign ult i64 %171, %154
  br i1 %172, label %412, label %245
173:
  %174 = add nuw nsw i64 %160, 8
  %175 = icmp samesign ult i64 %174, %154
  br i1 %175, label %159, label %245
176:
  %177 = load i64, ptr %44, align 8
  %178 = shl nuw i64 %406, 32
  br label %179
179:
  %180 = phi i64 [ %154, %176 ], [ %233, %229 ]
  %181 = phi i64 [ 0, %176 ], [ %232, %229 ]
  %182 = add nsw i64 %181, %180
  %183 = ashr i64 %182, 1
  %184 = shl i64 %183, 2
  %185 = add i64 %184, %150
  %186 = inttoptr i64 %185 to ptr
  %187 = load i32, ptr %186, align 4
  %188 = zext i32 %187 to i64
  %189 = or i64 %188, %406
  %190 = and i64 %189, 3
  %191 = icmp eq i64 %190, 0
  br i1 %191, label %195, label %192
192:
  store i64 0, ptr %10, align 8
  call fastcc void @3(ptr %10, i64 %1, i64 %188, i64 %406)
  %193 = load i64, ptr %10, align 8
  %194 = icmp sgt i64 %193, -1
  br label %229
195:
  %196 = or disjoint i64 %178, %188
  %197 = xor i64 %196, -7046029254386353131
  %198 = zext i64 %197 to i128
  %199 = mul nuw i128 %198, 15485907386658061761
  %200 = lshr i128 %199, 64
  %201 = xor i128 %200, %199
  %202 = trunc i128 %201 to i64
  %203 = and i64 %202, 262128
  %204 = add nsw i64 %203, %20
  %205 = add i64 %204, 8
  %206 = inttoptr i64 %205 to ptr
  %207 = load i64, ptr %206, align 8
  %208 = inttoptr i64 %204 to ptr
  %209 = load i64, ptr %208, align 8
  %210 = and i64 %207, 4294967295
  %211 = icmp ne i64 %209, %196
  %212 = icmp ne i64 %210, 82
  %213 = or i1 %211, %212
  %214 = lshr i64 %207, 32
  %215 = icmp eq i64 %214, 0
  %216 = or i1 %215, %213
  br i1 %216, label %217, label %226
217:
  store i64 0, ptr %11, align 8
  call fastcc void @3(ptr %11, i64 %1, i64 %188, i64 %406)
  %218 = load i64, ptr %11, align 8
  %219 = icmp slt i64 %218, 0
  %220 = select i1 %219, i64 258, i64 2
  %221 = load i64, ptr %44, align 8
  %222 = icmp eq i64 %221, 0
  br i1 %222, label %223, label %226
223:
  store i64 %196, ptr %208, align 8
  %224 = shl nuw nsw i64 %220, 32
  %225 = or disjoint i64 %224, 82
  store i64 %225, ptr %206, align 8
  br label %226
226:
  %227 = phi i64 [ %214, %195 ], [ %220, %223 ], [ %220, %217 ]
  %228 = icmp ne i64 %227, 258
  br label %229
229:
  %230 = phi i1 [ %194, %192 ], [ %228, %226 ]
  %231 = add nsw i64 %183, 1
  %232 = select i1 %230, i64 %181, i64 %231
  %233 = select i1 %230, i64 %183, i64 %180
  %234 = icmp slt i64 %232, %233
  br i1 %234, label %179, label %243
235:
  %236 = shl i64 %232, 2
  %237 = add i64 %236, %150
  %238 = inttoptr i64 %237 to ptr
  %239 = load i32, ptr %238, align 4
  %240 = icmp ne i32 %239, %405
  %241 = icmp slt i64 %232, 0
  %242 = or i1 %241, %240
  br i1 %242, label %245, label %412
243:
  store i64 %177, ptr %44, align 8
  %244 = icmp slt i64 %232, %154
  br i1 %244, label %235, label %245
245:
  %246 = icmp eq i32 %410, %405
  br i1 %246, label %88, label %247
247:
  %248 = zext i32 %410 to i64
  %249 = and i32 %405, 1
  %250 = icmp ne i32 %249, 0
  %251 = and i64 %406, 255
  %252 = icmp eq i64 %251, 10
  %253 = or i1 %250, %252
  br i1 %253, label %376, label %254
254:
  %255 = and i32 %405, 2
  %256 = icmp eq i32 %255, 0
  %257 = select i1 %256, i64 4, i64 254
  %258 = and i64 %257, %406
  %259 = icmp samesign ugt i64 %258, 13
  br i1 %259, label %260, label %376
260:
  %261 = load i64, ptr %47, align 8
  %262 = add i64 %261, 376
  %263 = inttoptr i64 %262 to ptr
  %264 = load i64, ptr %263, align 8
  %265 = and i64 %248, 3
  %266 = icmp eq i64 %265, 0
  br i1 %266, label %379, label %267
267:
  %268 = icmp eq i64 %264, 0
  br i1 %268, label %376, label %269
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
  br i1 %283, label %284, label %306
284:
  %285 = insertelement <8 x i32> poison, i32 %410, i64 0
  %286 = shufflevector <8 x i32> %285, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %287
287:
  %288 = phi i64 [ %301, %300 ], [ 0, %284 ]
  %289 = shl nsw i64 %288, 2
  %290 = add nsw i64 %289, %278
  %291 = inttoptr i64 %290 to ptr
  %292 = load <8 x i32>, ptr %291, align 4
  %293 = icmp eq <8 x i32> %292, %286
  %294 = bitcast <8 x i1> %293 to i8
  %295 = icmp eq i8 %294, 0
  br i1 %295, label %300, label %296
296:
  %297 = tail call i8 @llvm.cttz.i8(i8 %294, i1 true)
  %298 = zext nneg i8 %297 to i64
  %299 = or disjoint i64 %288, %298
  br label %303
300:
  %301 = add nuw nsw i64 %288, 8
  %302 = icmp samesign ult i64 %301, %282
  br i1 %302, label %287, label %303
303:
  %304 = phi i64 [ %299, %296 ], [ %301, %300 ]
  %305 = icmp slt i64 %304, %282
  br i1 %305, label %373, label %376
306:
  %307 = load i64, ptr %44, align 8
  %308 = shl nuw i64 %248, 32
  br label %309
309:
  %310 = phi i64 [ %282, %306 ], [ %363, %359 ]
  %311 = phi i64 [ 0, %306 ], [ %362, %359 ]
  %312 = add nsw i64 %311, %310
  %313 = ashr i64 %312, 1
  %314 = shl i64 %313, 2
  %315 = add i64 %314, %278
  %316 = inttoptr i64 %315 to ptr
  %317 = load i32, ptr %316, align 4
  %318 = zext i32 %317 to i64
  %319 = or i64 %318, %248
  %320 = and i64 %319, 3
  %321 = icmp eq i64 %320, 0
  br i1 %321, label %325, label %322
322:
  store i64 0, ptr %8, align 8
  call fastcc void @3(ptr %8, i64 %1, i64 %318, i64 %248)
  %323 = load i64, ptr %8, align 8
  %324 = icmp sgt i64 %323, -1
  br label %359
325:
  %326 = or disjoint i64 %308, %318
  %327 = xor i64 %326, -7046029254386353131
  %328 = zext i64 %327 to i128
  %329 = mul nuw i128 %328, 15485907386658061761
  %330 = lshr i128 %329, 64
  %331 = xor i128 %330, %329
  %332 = trunc i128 %331 to i64
  %333 = and i64 %332, 262128
  %334 = add nsw i64 %333, %20
  %335 = add i64 %334, 8
  %336 = inttoptr i64 %335 to ptr
  %337 = load i64, ptr %336, align 8
  %338 = inttoptr i64 %334 to ptr
  %339 = load i64, ptr %338, align 8
  %340 = and i64 %337, 4294967295
  %341 = icmp ne i64 %339, %326
  %342 = icmp ne i64 %340, 82
  %343 = or i1 %341, %342
  %344 = lshr i64 %337, 32
  %345 = icmp eq i64 %344, 0
  %346 = or i1 %345, %343
  br i1 %346, label %347, label %356
347:
  store i64 0, ptr %9, align 8
  call fastcc void @3(ptr %9, i64 %1, i64 %318, i64 %248)
  %348 = load i64, ptr %9, align 8
  %349 = icmp slt i64 %348, 0
  %350 = select i1 %349, i64 258, i64 2
  %351 = load i64, ptr %44, align 8
  %352 = icmp eq i64 %351, 0
  br i1 %352, label %353, label %356
353:
  store i64 %326, ptr %338, align 8
  %354 = shl nuw nsw i64 %350, 32
  %355 = or disjoint i64 %354, 82
  store i64 %355, ptr %336, align 8
  br label %356
356:
  %357 = phi i64 [ %344, %325 ], [ %350, %353 ], [ %350, %347 ]
  %358 = icmp ne i64 %357, 258
  br label %359
359:
  %360 = phi i1 [ %324, %322 ], [ %358, %356 ]
  %361 = add nsw i64 %313, 1
  %362 = select i1 %360, i64 %311, i64 %361
  %363 = select i1 %360, i64 %313, i64 %310
  %364 = icmp slt i64 %362, %363
  br i1 %364, label %309, label %371
365:
  %366 = shl i64 %362, 2
  %367 = add i64 %366, %278
  %368 = inttoptr i64 %367 to ptr
  %369 = load i32, ptr %368, align 4
  %370 = icmp eq i32 %369, %410
  br i1 %370, label %373, label %376
371:
  store i64 %307, ptr %44, align 8
  %372 = icmp slt i64 %362, %282
  br i1 %372, label %365, label %376
373:
  %374 = phi i64 [ %362, %365 ], [ %304, %303 ]
  %375 = icmp sgt i64 %374, -1
  br i1 %375, label %379, label %376
376:
  store i8 0, ptr %13, align 1
  call fastcc void @4(ptr %13, i64 %1, i64 %248)
  %377 = load i8, ptr %13, align 1
  %378 = icmp eq i8 %377, 0
  br i1 %378, label %382, label %379
379:
  %380 = load i64, ptr %44, align 8
  %381 = or i64 %380, 1
  store i64 %381, ptr %44, align 8
  br label %382
382:
  store i64 0, ptr %14, align 8
  call fastcc void @3(ptr %14, i64 %1, i64 %406, i64 %248)
  %383 = load i64, ptr %14, align 8
  br label %412
384:
  %385 = zext i32 %71 to i64
  %386 = shl nuw nsw i64 %385, 1
  %387 = add i64 %477, 4
  %388 = add i64 %387, %386
  %389 = inttoptr i64 %388 to ptr
  %390 = load i32, ptr %389, align 4
  %391 = icmp eq i32 %390, 6
  br i1 %391, label %86, label %78
392:
  %393 = inttoptr i64 %73 to ptr
  %394 = load i32, ptr %393, align 4
  %395 = lshr i32 %394, 1
  %396 = zext nneg i32 %395 to i64
  %397 = add nuw nsw i64 %72, 8
  br label %88
398:
  %399 = add nuw nsw i64 %89, 1
  %400 = shl i64 %89, 2
  %401 = load i64, ptr %47, align 8
  %402 = add nuw nsw i64 %397, %400
  %403 = add i64 %402, %401
  %404 = inttoptr i64 %403 to ptr
  %405 = load i32, ptr %404, align 4
  %406 = zext i32 %405 to i64
  %407 = add i64 %62, %400
  %408 = add i64 %407, %401
  %409 = inttoptr i64 %408 to ptr
  %410 = load i32, ptr %409, align 4
  %411 = and i64 %406, 7
  switch i64 %411, label %133 [
    i64 0, label %98
    i64 4, label %91
  ]
412:
  %413 = phi i64 [ %383, %382 ], [ %132, %125 ], [ %87, %86 ], [ 0, %64 ], [ 0, %122 ], [ 0, %235 ], [ 0, %168 ], [ 0, %133 ], [ 0, %88 ]
  br label %462
414:
  store i64 0, ptr %15, align 8
  call fastcc void @3(ptr %15, i64 %1, i64 %482, i64 %4)
  %415 = load i64, ptr %15, align 8
  br label %462
416:
  %417 = load i64, ptr %44, align 8
  %418 = icmp eq i64 %417, 0
  br i1 %418, label %419, label %458
419:
  %420 = phi i64 [ %466, %416 ], [ 0, %42 ]
  %421 = and i64 %4, 7
  %422 = icmp eq i64 %421, 4
  br i1 %422, label %426, label %423
423:
  store i8 0, ptr %6, align 1
  call fastcc void @4(ptr %6, i64 %1, i64 %4)
  %424 = load i8, ptr %6, align 1
  %425 = icmp eq i8 %424, 0
  br i1 %425, label %459, label %458
426:
  %427 = shl nsw i64 %4, 1
  %428 = load i64, ptr %47, align 8
  %429 = add nsw i64 %428, %427
  %430 = inttoptr i64 %429 to ptr
  %431 = load i32, ptr %430, align 4
  %432 = lshr i32 %431, 1
  %433 = icmp eq i32 %432, 0
  br i1 %433, label %434, label %435
434:
  br label %459
435:
  %436 = zext nneg i32 %432 to i64
  %437 = add i64 %429, 4
  %438 = inttoptr i64 %437 to ptr
  %439 = load i32, ptr %438, align 4
  %440 = zext i32 %439 to i64
  %441 = shl nuw nsw i64 %440, 1
  %442 = add i64 %428, 8
  %443 = add i64 %442, %441
  br label %444
444:
  %445 = phi i1 [ false, %435 ], [ %455, %444 ]
  %446 = phi i64 [ 0, %435 ], [ %447, %444 ]
  %447 = add nuw nsw i64 %446, 1
  %448 = shl i64 %446, 2
  %449 = add i64 %443, %448
  %450 = inttoptr i64 %449 to ptr
  %451 = load i32, ptr %450, align 4
  %452 = zext i32 %451 to i64
  store i8 0, ptr %7, align 1
  call fastcc void @4(ptr %7, i64 %1, i64 %452)
  %453 = load i8, ptr %7, align 1
  %454 = icmp ne i8 %453, 0
  %455 = or i1 %445, %454
  %456 = icmp eq i64 %447, %436
  br i1 %456, label %457, label %444
457:
  br i1 %455, label %458, label %459
458:
  br label %459
459:
  %460 = phi i64 [ -1, %458 ], [ %420, %457 ], [ %420, %434 ], [ %420, %423 ]
  store i64 %45, ptr %44, align 8
  %461 = icmp eq i64 %45, 0
  br i1 %461, label %483, label %468
462:
  %463 = phi i64 [ %413, %412 ], [ %415, %414 ]
  %464 = icmp slt i64 %463, 1
  %465 = zext i1 %464 to i64
  %466 = add nuw nsw i64 %473, %465
  %467 = icmp eq i64 %475, %56
  br i1 %467, label %416, label %472
468:
  %469 = phi i64 [ %471, %470 ], [ %460, %459 ], [ %460, %483 ]
  store i64 %469, ptr %0, align 8
  ret void
470:
  %471 = ashr i64 %33, 33
  br label %468
472:
  %473 = phi i64 [ 0, %55 ], [ %466, %462 ]
  %474 = phi i64 [ 0, %55 ], [ %475, %462 ]
  %475 = add nuw nsw i64 %474, 1
  %476 = shl i64 %474, 2
  %477 = load i64, ptr %47, align 8
  %478 = add i64 %57, %476
  %479 = add i64 %478, %477
  %480 = inttoptr i64 %479 to ptr
  %481 = load i32, ptr %480, align 4
  %482 = zext i32 %481 to i64
  br i1 %58, label %414, label %63
483:
  %484 = shl i64 %460, 33
  store i64 %19, ptr %34, align 8
  %485 = or i64 %484, %17
  %486 = or i64 %485, 4294967296
  store i64 %486, ptr %32, align 8
  br label %468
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
define internal fastcc void @4(ptr noalias nonnull writeonly %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  %5 = and i64 %2, 1
  %6 = icmp ne i64 %5, 0
  %7 = and i64 %2, 255
  %8 = icmp eq i64 %7, 10
  %9 = or i1 %6, %8
  br i1 %9, label %97, label %10
10:
  %11 = and i64 %2, 2
  %12 = icmp eq i64 %11, 0
  %13 = select i1 %12, i64 4, i64 254
  %14 = and i64 %13, %2
  %15 = icmp eq i64 %14, 6
  br i1 %15, label %16, label %97
16:
  %17 = add i64 %1, 32
  %18 = inttoptr i64 %17 to ptr
  %19 = load i64, ptr %18, align 8
  %20 = add i64 %19, 376
  %21 = inttoptr i64 %20 to ptr
  %22 = load i64, ptr %21, align 8
  %23 = icmp eq i64 %22, 0
  br i1 %23, label %97, label %24
24:
  %25 = shl nsw i64 %22, 1
  %26 = add i64 %19, 4
  %27 = add i64 %26, %25
  %28 = inttoptr i64 %27 to ptr
  %29 = load i32, ptr %28, align 4
  %30 = zext i32 %29 to i64
  %31 = shl nuw nsw i64 %30, 1
  %32 = add nsw i64 %31, %19
  %33 = add nsw i64 %32, 8
  %34 = inttoptr i64 %32 to ptr
  %35 = load i32, ptr %34, align 4
  %36 = lshr i32 %35, 1
  %37 = zext nneg i32 %36 to i64
  %38 = icmp ult i32 %35, 258
  br i1 %38, label %39, label %63
39:
  %40 = trunc i64 %2 to i32
  %41 = insertelement <8 x i32> poison, i32 %40, i64 0
  %42 = shufflevector <8 x i32> %41, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %43
43:
  %44 = phi i64 [ %57, %56 ], [ 0, %39 ]
  %45 = shl nsw i64 %44, 2
  %46 = add nsw i64 %45, %33
  %47 = inttoptr i64 %46 to ptr
  %48 = load <8 x i32>, ptr %47, align 4
  %49 = icmp eq <8 x i32> %48, %42
  %50 = bitcast <8 x i1> %49 to i8
  %51 = icmp eq i8 %50, 0
  br i1 %51, label %56, label %52
52:
  %53 = tail call i8 @llvm.cttz.i8(i8 %50, i1 true)
  %54 = zext nneg i8 %53 to i64
  %55 = or disjoint i64 %44, %54
  br label %59
56:
  %57 = add nuw nsw i64 %44, 8
  %58 = icmp samesign ult i64 %57, %37
  br i1 %58, label %43, label %59
59:
  %60 = phi i64 [ %55, %52 ], [ %57, %56 ]
  %61 = icmp slt i64 %60, %37
  %62 = select i1 %61, i64 %60, i64 -1
  br label %93
63:
  %64 = add i64 %1, 40
  %65 = inttoptr i64 %64 to ptr
  %66 = load i64, ptr %65, align 8
  br label %67
67:
  %68 = phi i64 [ %37, %63 ], [ %81, %67 ]
  %69 = phi i64 [ 0, %63 ], [ %80, %67 ]
  %70 = add nsw i64 %69, %68
  %71 = ashr i64 %70, 1
  %72 = shl i64 %71, 2
  %73 = add i64 %72, %33
  %74 = inttoptr i64 %73 to ptr
  %75 = load i32, ptr %74, align 4
  %76 = zext i32 %75 to i64
  store i64 0, ptr %4, align 8
  call fastcc void @3(ptr %4, i64 %1, i64 %76, i64 %2)
  %77 = load i64, ptr %4, align 8
  %78 = icmp sgt i64 %77, -1
  %79 = add nsw i64 %71, 1
  %80 = select i1 %78, i64 %69, i64 %79
  %81 = select i1 %78, i64 %71, i64 %68
  %82 = icmp slt i64 %80, %81
  br i1 %82, label %67, label %91
83:
  %84 = shl i64 %80, 2
  %85 = add i64 %84, %33
  %86 = inttoptr i64 %85 to ptr
  %87 = load i32, ptr %86, align 4
  %88 = zext i32 %87 to i64
  %89 = icmp eq i64 %2, %88
  br i1 %89, label %93, label %90
90:
  br label %93
91:
  store i64 %66, ptr %65, align 8
  %92 = icmp slt i64 %80, %37
  br i1 %92, label %83, label %90
93:
  %94 = phi i64 [ %62, %59 ], [ -1, %90 ], [ %80, %83 ]
  %95 = icmp sgt i64 %94, -1
  %96 = zext i1 %95 to i8
  br label %97
97:
  %98 = phi i8 [ 0, %3 ], [ 0, %10 ], [ 0, %16 ], [ %96, %93 ]
  store i8 %98, ptr %0, align 1
  ret void
}
define i64 @find_part(i64 %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  store i64 0, ptr %5, align 8
  call fastcc void @2(ptr %5, i64 %0, i64 %1, i64 %2, i64 %3)
  %6 = load i64, ptr %5, align 8
  ret i64 %6
}
define internal fastcc void @5(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5) nounwind {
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
  call fastcc void @6(ptr %7, i64 %1, i64 %73, i64 0)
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
  call fastcc void @6(ptr %8, i64 %1, i64 %73, i64 %95)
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
define internal fastcc void @6(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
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
  call fastcc void @7(ptr %5, i64 %28, i64 %184, i64 %2, i64 %14, i64 %3, i64 %336)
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
  call fastcc void @7(ptr %6, i64 %28, i64 %203, i64 %2, i64 %14, i64 %3, i64 %336)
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
define internal fastcc void @7(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5, i64 %6) nounwind {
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
  call fastcc void @5(ptr %6, i64 %0, i64 %1, i64 %2, i64 %3, i64 %4)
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
  call fastcc void @5(ptr %5, i64 %0, i64 %1, i64 %21, i64 %3, i64 %8)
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
define internal fastcc void @8(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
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
  call fastcc void @6(ptr %5, i64 %1, i64 %25, i64 0)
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
  call fastcc void @6(ptr %6, i64 %1, i64 %25, i64 %37)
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
  call fastcc void @8(ptr %4, i64 %0, i64 %1, i64 %2)
  %5 = load i64, ptr %4, align 8
  ret i64 %5
}
define i64 @join_pushed(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  store i64 0, ptr %4, align 8
  call fastcc void @8(ptr %4, i64 %0, i64 %1, i64 %2)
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
  call fastcc void @8(ptr %7, i64 %0, i64 %1, i64 %3)
  %645 = load i64, ptr %7, align 8
  store i64 0, ptr %8, align 8
  call fastcc void @8(ptr %8, i64 %0, i64 %2, i64 %3)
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
