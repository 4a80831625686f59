; made from eceb5f497ebe66d77e724051ff16448525cf90a7d523d26114f1847adf978ecd
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
define i64 @sweep(ptr readonly %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5) nounwind {
  %7 = sub i64 %5, %4
  %8 = tail call i64 @llvm.smax.i64(i64 %7, i64 0)
  %9 = getelementptr i8, ptr %0, i64 360
  %10 = getelementptr i8, ptr %0, i64 80
  %11 = inttoptr i64 %2 to ptr
  br label %12
12:
  %13 = phi i64 [ %4, %6 ], [ %18, %17 ]
  %14 = phi i64 [ %8, %6 ], [ %19, %17 ]
  %15 = phi i64 [ 0, %6 ], [ %28, %17 ]
  %16 = icmp sgt i64 %14, 0
  br i1 %16, label %31, label %36
17:
  %18 = add i64 %13, 1
  %19 = add nsw i64 %14, -1
  %20 = load i64, ptr %10, align 8
  %21 = load i64, ptr %0, align 8
  %22 = shl i64 %13, 3
  %23 = mul i64 %22, %21
  %24 = add nsw i64 %23, %20
  %25 = xor i64 %15, -1
  %26 = and i64 %3, %25
  %27 = tail call i64 %11(i64 %24, i64 0, i64 %26)
  %28 = or i64 %27, %15
  %29 = and i64 %28, %3
  %30 = icmp eq i64 %29, %3
  br i1 %30, label %36, label %12
31:
  %32 = load i64, ptr %9, align 8
  %33 = inttoptr i64 %32 to ptr
  %34 = load i64, ptr %33, align 8
  %35 = icmp eq i64 %34, 0
  br i1 %35, label %17, label %36
36:
  %37 = phi i64 [ %15, %12 ], [ %15, %31 ], [ %28, %17 ]
  ret i64 %37
}
declare void @llvm.prefetch.p0(ptr readonly, i32 immarg, i32 immarg, i32 immarg)
define internal fastcc void @0(ptr noalias nonnull writeonly %0, ptr %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = getelementptr i8, ptr %1, i64 128
  %7 = load i64, ptr %6, align 8
  %8 = getelementptr i8, ptr %1, i64 80
  %9 = load i64, ptr %8, align 8
  %10 = getelementptr i8, ptr %1, i64 104
  %11 = load i64, ptr %10, align 8
  %12 = getelementptr i8, ptr %1, i64 240
  %13 = load i64, ptr %12, align 8
  %14 = load i64, ptr %1, align 8
  %15 = shl nsw i64 %14, 3
  %16 = getelementptr i8, ptr %1, i64 408
  %17 = load i64, ptr %16, align 8
  %18 = getelementptr i8, ptr %1, i64 416
  %19 = load i64, ptr %18, align 8
  %20 = icmp slt i64 %4, 1
  br i1 %20, label %76, label %21
21:
  %22 = getelementptr i8, ptr %1, i64 112
  %23 = load i64, ptr %22, align 8
  %24 = sub nsw i64 64, %23
  %25 = shl nsw i64 %14, 2
  %26 = add i64 %15, -8
  br label %27
27:
  %28 = phi i64 [ 0, %21 ], [ %29, %27 ]
  %29 = add nuw nsw i64 %28, 1
  %30 = shl i64 %28, 3
  %31 = add i64 %30, %13
  %32 = inttoptr i64 %31 to ptr
  %33 = load i64, ptr %32, align 8
  %34 = lshr i64 %33, %24
  %35 = shl nsw i64 %34, 6
  %36 = add nsw i64 %35, %11
  %37 = inttoptr i64 %36 to ptr
  %38 = load <16 x i32>, ptr %37, align 64
  %39 = shufflevector <16 x i32> %38, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %40 = lshr i64 %33, 32
  %41 = trunc nuw i64 %40 to i32
  %42 = insertelement <8 x i32> poison, i32 %41, i64 0
  %43 = shufflevector <8 x i32> %42, <8 x i32> poison, <8 x i32> zeroinitializer
  %44 = icmp eq <8 x i32> %39, %43
  %45 = icmp eq <8 x i32> %39, zeroinitializer
  %46 = or <8 x i1> %45, %44
  %47 = bitcast <8 x i1> %46 to i8
  %48 = zext i8 %47 to i64
  %49 = or disjoint i64 %48, 256
  %50 = tail call i64 @llvm.cttz.i64(i64 %49, i1 true)
  %51 = shl nuw nsw i64 %50, 3
  %52 = add nsw i64 %51, %36
  %53 = inttoptr i64 %52 to ptr
  tail call void @llvm.prefetch.p0(ptr %53, i32 0, i32 3, i32 1)
  %54 = and i64 %51, 56
  %55 = add nsw i64 %54, %36
  %56 = inttoptr i64 %55 to ptr
  %57 = load i64, ptr %56, align 8
  %58 = and i64 %57, 4294967295
  %59 = add i64 %30, %19
  %60 = inttoptr i64 %59 to ptr
  store i64 %55, ptr %60, align 8
  %61 = icmp ne i64 %58, 0
  %62 = sext i1 %61 to i64
  %63 = add nsw i64 %58, %62
  %64 = mul nsw i64 %63, %15
  %65 = add nsw i64 %64, %9
  %66 = add i64 %30, %17
  %67 = inttoptr i64 %66 to ptr
  store i64 %65, ptr %67, align 8
  %68 = inttoptr i64 %65 to ptr
  tail call void @llvm.prefetch.p0(ptr %68, i32 0, i32 3, i32 1)
  %69 = add nsw i64 %65, %25
  %70 = inttoptr i64 %69 to ptr
  tail call void @llvm.prefetch.p0(ptr %70, i32 0, i32 3, i32 1)
  %71 = add i64 %26, %65
  %72 = inttoptr i64 %71 to ptr
  tail call void @llvm.prefetch.p0(ptr %72, i32 0, i32 3, i32 1)
  %73 = icmp eq i64 %29, %4
  br i1 %73, label %74, label %27
74:
  %75 = load i64, ptr %1, align 8
  br label %76
76:
  %77 = phi i64 [ %75, %74 ], [ %14, %5 ]
  %78 = icmp sgt i64 %77, 3
  %79 = getelementptr i8, ptr %1, i64 400
  %80 = load i64, ptr %79, align 8
  %81 = icmp slt i64 %80, %77
  %82 = select i1 %78, i1 true, i1 %81
  br i1 %82, label %83, label %532
83:
  %84 = getelementptr i8, ptr %1, i64 400
  %85 = load i64, ptr %8, align 8
  %86 = load i64, ptr %6, align 8
  %87 = getelementptr i8, ptr %1, i64 144
  %88 = load i64, ptr %87, align 8
  %89 = shl nsw i64 %77, 3
  %90 = load i64, ptr %12, align 8
  %91 = load i64, ptr %16, align 8
  %92 = load i64, ptr %18, align 8
  %93 = getelementptr i8, ptr %1, i64 96
  %94 = load i64, ptr %93, align 8
  br i1 %20, label %1326, label %444
95:
  %96 = phi i64 [ %86, %451 ], [ %439, %438 ]
  %97 = phi i64 [ %449, %451 ], [ %99, %438 ]
  %98 = phi i64 [ 0, %451 ], [ %100, %438 ]
  %99 = add nsw i64 %97, -1
  %100 = add i64 %98, 60
  %101 = tail call i64 @llvm.smin.i64(i64 %100, i64 %4)
  br i1 %453, label %102, label %107
102:
  %103 = sub i64 %98, %101
  %104 = icmp slt i64 %103, 0
  br i1 %104, label %105, label %438
105:
  %106 = sub nsw i64 0, %103
  br label %478
107:
  %108 = sub i64 %101, %98
  %109 = icmp slt i64 %108, 1
  br i1 %109, label %438, label %519
110:
  %111 = phi i64 [ %517, %478 ], [ %205, %198 ]
  %112 = icmp eq i64 %111, 0
  br i1 %112, label %438, label %207
113:
  br i1 %460, label %114, label %147
114:
  %115 = phi i64 [ %144, %114 ], [ 0, %113 ]
  %116 = phi i64 [ %145, %114 ], [ 0, %113 ]
  %117 = shl nsw i64 %116, 3
  %118 = add nsw i64 %117, %528
  %119 = add nsw i64 %117, %531
  %120 = inttoptr i64 %118 to ptr
  %121 = load <4 x i64>, ptr %120, align 8
  %122 = add i64 %118, 32
  %123 = inttoptr i64 %122 to ptr
  %124 = load <4 x i64>, ptr %123, align 8
  %125 = add i64 %118, 64
  %126 = inttoptr i64 %125 to ptr
  %127 = load <4 x i64>, ptr %126, align 8
  %128 = inttoptr i64 %119 to ptr
  %129 = load <4 x i64>, ptr %128, align 8
  %130 = add i64 %119, 32
  %131 = inttoptr i64 %130 to ptr
  %132 = load <4 x i64>, ptr %131, align 8
  %133 = add i64 %119, 64
  %134 = inttoptr i64 %133 to ptr
  %135 = load <4 x i64>, ptr %134, align 8
  %136 = icmp ne <4 x i64> %121, %129
  %137 = icmp ne <4 x i64> %124, %132
  %138 = or <4 x i1> %136, %137
  %139 = icmp ne <4 x i64> %127, %135
  %140 = or <4 x i1> %138, %139
  %141 = bitcast <4 x i1> %140 to i4
  %142 = icmp ne i4 %141, 0
  %143 = zext i1 %142 to i64
  %144 = or i64 %115, %143
  %145 = add nuw nsw i64 %116, 12
  %146 = icmp slt i64 %145, %459
  br i1 %146, label %114, label %147
147:
  %148 = phi i64 [ 0, %113 ], [ %144, %114 ]
  %149 = add nsw i64 %528, %461
  %150 = add nsw i64 %531, %461
  %151 = inttoptr i64 %149 to ptr
  %152 = load <4 x i64>, ptr %151, align 8
  %153 = add i64 %149, %465
  %154 = inttoptr i64 %153 to ptr
  %155 = load <4 x i64>, ptr %154, align 8
  %156 = add i64 %149, %466
  %157 = inttoptr i64 %156 to ptr
  %158 = load <4 x i64>, ptr %157, align 8
  %159 = inttoptr i64 %150 to ptr
  %160 = load <4 x i64>, ptr %159, align 8
  %161 = add i64 %150, %465
  %162 = inttoptr i64 %161 to ptr
  %163 = load <4 x i64>, ptr %162, align 8
  %164 = add i64 %150, %466
  %165 = inttoptr i64 %164 to ptr
  %166 = load <4 x i64>, ptr %165, align 8
  %167 = icmp ne <4 x i64> %152, %160
  %168 = icmp ne <4 x i64> %155, %163
  %169 = or <4 x i1> %167, %168
  %170 = icmp ne <4 x i64> %158, %166
  %171 = or <4 x i1> %169, %170
  %172 = bitcast <4 x i1> %171 to i4
  %173 = icmp ne i4 %172, 0
  %174 = zext i1 %173 to i64
  %175 = or i64 %148, %174
  br label %198
176:
  br i1 %456, label %185, label %177
177:
  %178 = inttoptr i64 %528 to ptr
  %179 = load <2 x i64>, ptr %178, align 8
  %180 = inttoptr i64 %531 to ptr
  %181 = load <2 x i64>, ptr %180, align 8
  %182 = icmp ne <2 x i64> %179, %181
  %183 = bitcast <2 x i1> %182 to i2
  %184 = zext i2 %183 to i64
  br label %185
185:
  %186 = phi i64 [ %184, %177 ], [ 0, %176 ]
  %187 = phi i64 [ 16, %177 ], [ 0, %176 ]
  br i1 %458, label %198, label %188
188:
  %189 = add i64 %187, %528
  %190 = inttoptr i64 %189 to ptr
  %191 = load i64, ptr %190, align 8
  %192 = add i64 %187, %531
  %193 = inttoptr i64 %192 to ptr
  %194 = load i64, ptr %193, align 8
  %195 = icmp ne i64 %191, %194
  %196 = zext i1 %195 to i64
  %197 = or i64 %186, %196
  br label %198
198:
  %199 = phi i64 [ %175, %147 ], [ %197, %188 ], [ %186, %185 ]
  %200 = icmp ne i64 %199, 0
  %201 = or i1 %529, %200
  %202 = zext i1 %201 to i64
  %203 = sub nsw i64 %522, %98
  %204 = shl nuw i64 %202, %203
  %205 = or i64 %204, %520
  %206 = icmp samesign ugt i64 %521, 1
  br i1 %206, label %519, label %110
207:
  %208 = phi i64 [ %437, %436 ], [ %96, %110 ]
  %209 = phi i64 [ %213, %436 ], [ %111, %110 ]
  %210 = tail call i64 @llvm.cttz.i64(i64 %209, i1 true)
  %211 = add nsw i64 %210, %98
  %212 = add nsw i64 %209, -1
  %213 = and i64 %212, %209
  %214 = shl i64 %211, 3
  %215 = add i64 %214, %90
  %216 = inttoptr i64 %215 to ptr
  %217 = load i64, ptr %216, align 8
  %218 = mul nsw i64 %211, %89
  %219 = add nsw i64 %218, %2
  %220 = add i64 %214, %92
  %221 = inttoptr i64 %220 to ptr
  %222 = load i64, ptr %221, align 8
  %223 = inttoptr i64 %222 to ptr
  %224 = load i64, ptr %223, align 8
  %225 = icmp eq i64 %224, 0
  br i1 %225, label %386, label %226
226:
  %227 = load i64, ptr %10, align 8
  %228 = load i64, ptr %1, align 8
  %229 = shl nsw i64 %228, 3
  %230 = load i64, ptr %471, align 8
  %231 = shl i64 64, %230
  %232 = add nsw i64 %231, -1
  %233 = sub nsw i64 64, %230
  %234 = lshr i64 %217, %233
  %235 = shl nsw i64 %234, 6
  %236 = lshr i64 %217, 32
  %237 = trunc nuw i64 %236 to i32
  %238 = insertelement <8 x i32> poison, i32 %237, i64 0
  %239 = shufflevector <8 x i32> %238, <8 x i32> poison, <8 x i32> zeroinitializer
  %240 = inttoptr i64 %219 to ptr
  br label %241
241:
  %242 = phi i64 [ %235, %226 ], [ %376, %374 ]
  %243 = phi i64 [ 0, %226 ], [ %377, %374 ]
  %244 = add nsw i64 %242, %227
  %245 = inttoptr i64 %244 to ptr
  %246 = load <16 x i32>, ptr %245, align 64
  %247 = shufflevector <16 x i32> %246, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %248 = icmp eq <8 x i32> %247, %239
  %249 = bitcast <8 x i1> %248 to i8
  %250 = icmp eq i8 %249, 0
  br i1 %250, label %370, label %251
251:
  %252 = zext i8 %249 to i64
  %253 = load i64, ptr %8, align 8
  %254 = load i64, ptr %84, align 8
  %255 = icmp sgt i64 %254, 3
  %256 = and i64 %254, 2
  %257 = icmp eq i64 %256, 0
  %258 = and i64 %254, 1
  %259 = icmp eq i64 %258, 0
  %260 = tail call i64 @llvm.usub.sat.i64(i64 %254, i64 12)
  %261 = icmp sgt i64 %260, 0
  %262 = shl nsw i64 %260, 3
  %263 = add nsw i64 %262, %219
  %264 = sub nsw i64 %254, %260
  %265 = add nsw i64 %264, -4
  %266 = shl i64 %265, 2
  %267 = and i64 %266, -8
  %268 = shl i64 %265, 3
  %269 = inttoptr i64 %263 to ptr
  %270 = add i64 %267, %263
  %271 = inttoptr i64 %270 to ptr
  %272 = add i64 %268, %263
  %273 = inttoptr i64 %272 to ptr
  br label %274
274:
  %275 = phi i64 [ %368, %366 ], [ %252, %251 ]
  %276 = tail call i64 @llvm.cttz.i64(i64 %275, i1 false)
  %277 = shl nuw nsw i64 %276, 3
  %278 = add i64 %277, %244
  %279 = inttoptr i64 %278 to ptr
  %280 = load i64, ptr %279, align 8
  %281 = and i64 %280, 4294967295
  %282 = add nsw i64 %281, -1
  %283 = mul nsw i64 %229, %282
  %284 = add nsw i64 %283, %253
  br i1 %255, label %285, label %342
285:
  br i1 %261, label %286, label %319
286:
  %287 = phi i64 [ %316, %286 ], [ 0, %285 ]
  %288 = phi i64 [ %317, %286 ], [ 0, %285 ]
  %289 = shl nsw i64 %288, 3
  %290 = add nsw i64 %289, %284
  %291 = add nsw i64 %289, %219
  %292 = inttoptr i64 %290 to ptr
  %293 = load <4 x i64>, ptr %292, align 8
  %294 = add i64 %290, 32
  %295 = inttoptr i64 %294 to ptr
  %296 = load <4 x i64>, ptr %295, align 8
  %297 = add i64 %290, 64
  %298 = inttoptr i64 %297 to ptr
  %299 = load <4 x i64>, ptr %298, align 8
  %300 = inttoptr i64 %291 to ptr
  %301 = load <4 x i64>, ptr %300, align 8
  %302 = add i64 %291, 32
  %303 = inttoptr i64 %302 to ptr
  %304 = load <4 x i64>, ptr %303, align 8
  %305 = add i64 %291, 64
  %306 = inttoptr i64 %305 to ptr
  %307 = load <4 x i64>, ptr %306, align 8
  %308 = icmp ne <4 x i64> %293, %301
  %309 = icmp ne <4 x i64> %296, %304
  %310 = or <4 x i1> %308, %309
  %311 = icmp ne <4 x i64> %299, %307
  %312 = or <4 x i1> %310, %311
  %313 = bitcast <4 x i1> %312 to i4
  %314 = icmp ne i4 %313, 0
  %315 = zext i1 %314 to i64
  %316 = or i64 %287, %315
  %317 = add nuw nsw i64 %288, 12
  %318 = icmp slt i64 %317, %260
  br i1 %318, label %286, label %319
319:
  %320 = phi i64 [ 0, %285 ], [ %316, %286 ]
  %321 = add nsw i64 %284, %262
  %322 = inttoptr i64 %321 to ptr
  %323 = load <4 x i64>, ptr %322, align 8
  %324 = add i64 %267, %321
  %325 = inttoptr i64 %324 to ptr
  %326 = load <4 x i64>, ptr %325, align 8
  %327 = add i64 %321, %268
  %328 = inttoptr i64 %327 to ptr
  %329 = load <4 x i64>, ptr %328, align 8
  %330 = load <4 x i64>, ptr %269, align 8
  %331 = load <4 x i64>, ptr %271, align 8
  %332 = load <4 x i64>, ptr %273, align 8
  %333 = icmp ne <4 x i64> %323, %330
  %334 = icmp ne <4 x i64> %326, %331
  %335 = or <4 x i1> %333, %334
  %336 = icmp ne <4 x i64> %329, %332
  %337 = or <4 x i1> %335, %336
  %338 = bitcast <4 x i1> %337 to i4
  %339 = icmp ne i4 %338, 0
  %340 = zext i1 %339 to i64
  %341 = or i64 %320, %340
  br label %363
342:
  br i1 %257, label %350, label %343
343:
  %344 = inttoptr i64 %284 to ptr
  %345 = load <2 x i64>, ptr %344, align 8
  %346 = load <2 x i64>, ptr %240, align 8
  %347 = icmp ne <2 x i64> %345, %346
  %348 = bitcast <2 x i1> %347 to i2
  %349 = zext i2 %348 to i64
  br label %350
350:
  %351 = phi i64 [ %349, %343 ], [ 0, %342 ]
  %352 = phi i64 [ 16, %343 ], [ 0, %342 ]
  br i1 %259, label %363, label %353
353:
  %354 = add i64 %352, %284
  %355 = inttoptr i64 %354 to ptr
  %356 = load i64, ptr %355, align 8
  %357 = add i64 %352, %219
  %358 = inttoptr i64 %357 to ptr
  %359 = load i64, ptr %358, align 8
  %360 = icmp ne i64 %356, %359
  %361 = zext i1 %360 to i64
  %362 = or i64 %351, %361
  br label %363
363:
  %364 = phi i64 [ %341, %319 ], [ %362, %353 ], [ %351, %350 ]
  %365 = icmp eq i64 %364, 0
  br i1 %365, label %441, label %366
366:
  %367 = add nsw i64 %275, -1
  %368 = and i64 %367, %275
  %369 = icmp eq i64 %368, 0
  br i1 %369, label %370, label %274
370:
  %371 = icmp eq <8 x i32> %247, zeroinitializer
  %372 = bitcast <8 x i1> %371 to i8
  %373 = icmp eq i8 %372, 0
  br i1 %373, label %374, label %378
374:
  %375 = add nsw i64 %242, 64
  %376 = and i64 %375, %232
  %377 = add nuw nsw i64 %243, 1
  br label %241
378:
  %379 = load i64, ptr %472, align 8
  %380 = tail call i64 @llvm.smax.i64(i64 %243, i64 %379)
  store i64 %380, ptr %472, align 8
  %381 = tail call i8 @llvm.cttz.i8(i8 %372, i1 true)
  %382 = shl nuw nsw i8 %381, 3
  %383 = zext nneg i8 %382 to i64
  %384 = add nsw i64 %244, %383
  %385 = icmp eq i64 %384, 0
  br i1 %385, label %441, label %386
386:
  %387 = phi i64 [ %384, %378 ], [ %222, %207 ]
  %388 = icmp eq i64 %208, %88
  br i1 %388, label %389, label %390
389:
  store i64 1, ptr %477, align 8
  br label %441
390:
  %391 = mul nsw i64 %208, %89
  %392 = add nsw i64 %391, %85
  br i1 %78, label %393, label %404
393:
  %394 = phi i64 [ %401, %393 ], [ 0, %390 ]
  %395 = shl nsw i64 %394, 3
  %396 = add nsw i64 %395, %219
  %397 = add nsw i64 %395, %392
  %398 = inttoptr i64 %396 to ptr
  %399 = load <4 x i64>, ptr %398, align 8
  %400 = inttoptr i64 %397 to ptr
  store <4 x i64> %399, ptr %400, align 8
  %401 = add nuw nsw i64 %394, 4
  %402 = add nuw nsw i64 %394, 8
  %403 = icmp sgt i64 %402, %77
  br i1 %403, label %404, label %393
404:
  %405 = phi i64 [ 0, %390 ], [ %401, %393 ]
  br i1 %474, label %414, label %406
406:
  %407 = shl nsw i64 %405, 3
  %408 = add nsw i64 %407, %219
  %409 = add nsw i64 %407, %392
  %410 = inttoptr i64 %408 to ptr
  %411 = load <2 x i64>, ptr %410, align 8
  %412 = inttoptr i64 %409 to ptr
  store <2 x i64> %411, ptr %412, align 8
  %413 = add nsw i64 %405, 2
  br label %414
414:
  %415 = phi i64 [ %413, %406 ], [ %405, %404 ]
  br i1 %476, label %423, label %416
416:
  %417 = shl i64 %415, 3
  %418 = add i64 %417, %219
  %419 = inttoptr i64 %418 to ptr
  %420 = load i64, ptr %419, align 8
  %421 = add i64 %417, %392
  %422 = inttoptr i64 %421 to ptr
  store i64 %420, ptr %422, align 8
  br label %423
423:
  %424 = shl i64 %211, 2
  %425 = add i64 %424, %3
  %426 = inttoptr i64 %425 to ptr
  %427 = load i32, ptr %426, align 4
  %428 = shl i64 %208, 2
  %429 = add i64 %428, %94
  %430 = inttoptr i64 %429 to ptr
  store i32 %427, ptr %430, align 4
  %431 = add nsw i64 %208, 1
  %432 = and i64 %217, -4294967296
  %433 = or i64 %432, %431
  %434 = inttoptr i64 %387 to ptr
  store i64 %433, ptr %434, align 8
  %435 = icmp eq i64 %213, 0
  br i1 %435, label %438, label %436
436:
  %437 = phi i64 [ %431, %423 ], [ %442, %441 ]
  br label %207
438:
  %439 = phi i64 [ %96, %102 ], [ %96, %110 ], [ %96, %107 ], [ %442, %441 ], [ %431, %423 ]
  %440 = icmp sgt i64 %97, 1
  br i1 %440, label %95, label %1326
441:
  %442 = phi i64 [ %208, %378 ], [ %88, %389 ], [ %208, %363 ]
  %443 = icmp eq i64 %213, 0
  br i1 %443, label %438, label %436
444:
  %445 = urem i64 %4, 60
  %446 = icmp ne i64 %445, 0
  %447 = udiv i64 %4, 60
  %448 = zext i1 %446 to i64
  %449 = add nuw nsw i64 %447, %448
  %450 = icmp eq i64 %449, 0
  br i1 %450, label %1326, label %451
451:
  %452 = add i64 %80, -5
  %453 = icmp ult i64 %452, 8
  %454 = icmp sgt i64 %80, 3
  %455 = and i64 %80, 2
  %456 = icmp eq i64 %455, 0
  %457 = and i64 %80, 1
  %458 = icmp eq i64 %457, 0
  %459 = tail call i64 @llvm.usub.sat.i64(i64 %80, i64 12)
  %460 = icmp sgt i64 %459, 0
  %461 = shl nsw i64 %459, 3
  %462 = sub nsw i64 %80, %459
  %463 = add nsw i64 %462, -4
  %464 = shl i64 %463, 2
  %465 = and i64 %464, -8
  %466 = shl i64 %463, 3
  %467 = add nsw i64 %80, -4
  %468 = shl nuw nsw i64 %467, 2
  %469 = and i64 %468, 9223372036854775800
  %470 = shl nuw nsw i64 %467, 3
  %471 = getelementptr i8, ptr %1, i64 112
  %472 = getelementptr i8, ptr %1, i64 120
  %473 = and i64 %77, 2
  %474 = icmp eq i64 %473, 0
  %475 = and i64 %77, 1
  %476 = icmp eq i64 %475, 0
  %477 = getelementptr i8, ptr %1, i64 152
  br label %95
478:
  %479 = phi i64 [ %517, %478 ], [ 0, %105 ]
  %480 = phi i64 [ %483, %478 ], [ %106, %105 ]
  %481 = phi i64 [ %482, %478 ], [ %101, %105 ]
  %482 = add i64 %481, -1
  %483 = add nsw i64 %480, -1
  %484 = shl i64 %482, 3
  %485 = add i64 %484, %91
  %486 = inttoptr i64 %485 to ptr
  %487 = load i64, ptr %486, align 8
  %488 = icmp eq i64 %487, %85
  %489 = mul nsw i64 %482, %89
  %490 = add nsw i64 %489, %2
  %491 = inttoptr i64 %487 to ptr
  %492 = load <4 x i64>, ptr %491, align 8
  %493 = add i64 %487, %469
  %494 = inttoptr i64 %493 to ptr
  %495 = load <4 x i64>, ptr %494, align 8
  %496 = add i64 %487, %470
  %497 = inttoptr i64 %496 to ptr
  %498 = load <4 x i64>, ptr %497, align 8
  %499 = inttoptr i64 %490 to ptr
  %500 = load <4 x i64>, ptr %499, align 8
  %501 = add i64 %490, %469
  %502 = inttoptr i64 %501 to ptr
  %503 = load <4 x i64>, ptr %502, align 8
  %504 = add i64 %490, %470
  %505 = inttoptr i64 %504 to ptr
  %506 = load <4 x i64>, ptr %505, align 8
  %507 = icmp ne <4 x i64> %492, %500
  %508 = icmp ne <4 x i64> %495, %503
  %509 = or <4 x i1> %507, %508
  %510 = icmp ne <4 x i64> %498, %506
  %511 = or <4 x i1> %509, %510
  %512 = bitcast <4 x i1> %511 to i4
  %513 = icmp ne i4 %512, 0
  %514 = or i1 %488, %513
  %515 = zext i1 %514 to i64
  %516 = shl i64 %479, 1
  %517 = or disjoint i64 %516, %515
  %518 = icmp samesign ugt i64 %480, 1
  br i1 %518, label %478, label %110
519:
  %520 = phi i64 [ %205, %198 ], [ 0, %107 ]
  %521 = phi i64 [ %523, %198 ], [ %108, %107 ]
  %522 = phi i64 [ %524, %198 ], [ %98, %107 ]
  %523 = add nsw i64 %521, -1
  %524 = add i64 %522, 1
  %525 = shl i64 %522, 3
  %526 = add i64 %525, %91
  %527 = inttoptr i64 %526 to ptr
  %528 = load i64, ptr %527, align 8
  %529 = icmp eq i64 %528, %85
  %530 = mul nsw i64 %522, %89
  %531 = add nsw i64 %530, %2
  br i1 %454, label %113, label %176
532:
  %533 = load i64, ptr %8, align 8
  %534 = load i64, ptr %6, align 8
  %535 = getelementptr i8, ptr %1, i64 144
  %536 = load i64, ptr %535, align 8
  %537 = load i64, ptr %12, align 8
  %538 = load i64, ptr %16, align 8
  %539 = load i64, ptr %18, align 8
  %540 = getelementptr i8, ptr %1, i64 96
  %541 = load i64, ptr %540, align 8
  switch i64 %77, label %1054 [
    i64 1, label %542
    i64 2, label %796
  ]
542:
  br i1 %20, label %1326, label %762
543:
  %544 = phi i64 [ %534, %769 ], [ %757, %756 ]
  %545 = phi i64 [ %767, %769 ], [ %547, %756 ]
  %546 = phi i64 [ 0, %769 ], [ %548, %756 ]
  %547 = add nsw i64 %545, -1
  %548 = add i64 %546, 60
  %549 = tail call i64 @llvm.smin.i64(i64 %548, i64 %4)
  %550 = sub i64 %549, %546
  %551 = icmp slt i64 %550, 1
  br i1 %551, label %756, label %773
552:
  %553 = icmp eq i64 %794, 0
  br i1 %553, label %756, label %554
554:
  %555 = phi i64 [ %755, %754 ], [ %544, %552 ]
  %556 = phi i64 [ %560, %754 ], [ %794, %552 ]
  %557 = tail call i64 @llvm.cttz.i64(i64 %556, i1 true)
  %558 = add nsw i64 %557, %546
  %559 = add nsw i64 %556, -1
  %560 = and i64 %559, %556
  %561 = shl i64 %558, 3
  %562 = add i64 %561, %537
  %563 = inttoptr i64 %562 to ptr
  %564 = load i64, ptr %563, align 8
  %565 = add nsw i64 %561, %2
  %566 = add i64 %561, %539
  %567 = inttoptr i64 %566 to ptr
  %568 = load i64, ptr %567, align 8
  %569 = inttoptr i64 %568 to ptr
  %570 = load i64, ptr %569, align 8
  %571 = icmp eq i64 %570, 0
  br i1 %571, label %732, label %572
572:
  %573 = load i64, ptr %10, align 8
  %574 = load i64, ptr %1, align 8
  %575 = shl nsw i64 %574, 3
  %576 = load i64, ptr %770, align 8
  %577 = shl i64 64, %576
  %578 = add nsw i64 %577, -1
  %579 = sub nsw i64 64, %576
  %580 = lshr i64 %564, %579
  %581 = shl nsw i64 %580, 6
  %582 = lshr i64 %564, 32
  %583 = trunc nuw i64 %582 to i32
  %584 = insertelement <8 x i32> poison, i32 %583, i64 0
  %585 = shufflevector <8 x i32> %584, <8 x i32> poison, <8 x i32> zeroinitializer
  %586 = inttoptr i64 %565 to ptr
  br label %587
587:
  %588 = phi i64 [ %581, %572 ], [ %722, %720 ]
  %589 = phi i64 [ 0, %572 ], [ %723, %720 ]
  %590 = add nsw i64 %588, %573
  %591 = inttoptr i64 %590 to ptr
  %592 = load <16 x i32>, ptr %591, align 64
  %593 = shufflevector <16 x i32> %592, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %594 = icmp eq <8 x i32> %593, %585
  %595 = bitcast <8 x i1> %594 to i8
  %596 = icmp eq i8 %595, 0
  br i1 %596, label %716, label %597
597:
  %598 = zext i8 %595 to i64
  %599 = load i64, ptr %8, align 8
  %600 = load i64, ptr %79, align 8
  %601 = icmp sgt i64 %600, 3
  %602 = and i64 %600, 2
  %603 = icmp eq i64 %602, 0
  %604 = and i64 %600, 1
  %605 = icmp eq i64 %604, 0
  %606 = tail call i64 @llvm.usub.sat.i64(i64 %600, i64 12)
  %607 = icmp sgt i64 %606, 0
  %608 = shl nsw i64 %606, 3
  %609 = add nsw i64 %608, %565
  %610 = sub nsw i64 %600, %606
  %611 = add nsw i64 %610, -4
  %612 = shl i64 %611, 2
  %613 = and i64 %612, -8
  %614 = shl i64 %611, 3
  %615 = inttoptr i64 %609 to ptr
  %616 = add i64 %613, %609
  %617 = inttoptr i64 %616 to ptr
  %618 = add i64 %614, %609
  %619 = inttoptr i64 %618 to ptr
  br label %620
620:
  %621 = phi i64 [ %714, %712 ], [ %598, %597 ]
  %622 = tail call i64 @llvm.cttz.i64(i64 %621, i1 false)
  %623 = shl nuw nsw i64 %622, 3
  %624 = add i64 %623, %590
  %625 = inttoptr i64 %624 to ptr
  %626 = load i64, ptr %625, align 8
  %627 = and i64 %626, 4294967295
  %628 = add nsw i64 %627, -1
  %629 = mul nsw i64 %575, %628
  %630 = add nsw i64 %629, %599
  br i1 %601, label %631, label %688
631:
  br i1 %607, label %632, label %665
632:
  %633 = phi i64 [ %662, %632 ], [ 0, %631 ]
  %634 = phi i64 [ %663, %632 ], [ 0, %631 ]
  %635 = shl nsw i64 %634, 3
  %636 = add nsw i64 %635, %630
  %637 = add nsw i64 %635, %565
  %638 = inttoptr i64 %636 to ptr
  %639 = load <4 x i64>, ptr %638, align 8
  %640 = add i64 %636, 32
  %641 = inttoptr i64 %640 to ptr
  %642 = load <4 x i64>, ptr %641, align 8
  %643 = add i64 %636, 64
  %644 = inttoptr i64 %643 to ptr
  %645 = load <4 x i64>, ptr %644, align 8
  %646 = inttoptr i64 %637 to ptr
  %647 = load <4 x i64>, ptr %646, align 8
  %648 = add i64 %637, 32
  %649 = inttoptr i64 %648 to ptr
  %650 = load <4 x i64>, ptr %649, align 8
  %651 = add i64 %637, 64
  %652 = inttoptr i64 %651 to ptr
  %653 = load <4 x i64>, ptr %652, align 8
  %654 = icmp ne <4 x i64> %639, %647
  %655 = icmp ne <4 x i64> %642, %650
  %656 = or <4 x i1> %654, %655
  %657 = icmp ne <4 x i64> %645, %653
  %658 = or <4 x i1> %656, %657
  %659 = bitcast <4 x i1> %658 to i4
  %660 = icmp ne i4 %659, 0
  %661 = zext i1 %660 to i64
  %662 = or i64 %633, %661
  %663 = add nuw nsw i64 %634, 12
  %664 = icmp slt i64 %663, %606
  br i1 %664, label %632, label %665
665:
  %666 = phi i64 [ 0, %631 ], [ %662, %632 ]
  %667 = add nsw i64 %630, %608
  %668 = inttoptr i64 %667 to ptr
  %669 = load <4 x i64>, ptr %668, align 8
  %670 = add i64 %613, %667
  %671 = inttoptr i64 %670 to ptr
  %672 = load <4 x i64>, ptr %671, align 8
  %673 = add i64 %667, %614
  %674 = inttoptr i64 %673 to ptr
  %675 = load <4 x i64>, ptr %674, align 8
  %676 = load <4 x i64>, ptr %615, align 8
  %677 = load <4 x i64>, ptr %617, align 8
  %678 = load <4 x i64>, ptr %619, align 8
  %679 = icmp ne <4 x i64> %669, %676
  %680 = icmp ne <4 x i64> %672, %677
  %681 = or <4 x i1> %679, %680
  %682 = icmp ne <4 x i64> %675, %678
  %683 = or <4 x i1> %681, %682
  %684 = bitcast <4 x i1> %683 to i4
  %685 = icmp ne i4 %684, 0
  %686 = zext i1 %685 to i64
  %687 = or i64 %666, %686
  br label %709
688:
  br i1 %603, label %696, label %689
689:
  %690 = inttoptr i64 %630 to ptr
  %691 = load <2 x i64>, ptr %690, align 8
  %692 = load <2 x i64>, ptr %586, align 8
  %693 = icmp ne <2 x i64> %691, %692
  %694 = bitcast <2 x i1> %693 to i2
  %695 = zext i2 %694 to i64
  br label %696
696:
  %697 = phi i64 [ %695, %689 ], [ 0, %688 ]
  %698 = phi i64 [ 16, %689 ], [ 0, %688 ]
  br i1 %605, label %709, label %699
699:
  %700 = add i64 %698, %630
  %701 = inttoptr i64 %700 to ptr
  %702 = load i64, ptr %701, align 8
  %703 = add i64 %698, %565
  %704 = inttoptr i64 %703 to ptr
  %705 = load i64, ptr %704, align 8
  %706 = icmp ne i64 %702, %705
  %707 = zext i1 %706 to i64
  %708 = or i64 %697, %707
  br label %709
709:
  %710 = phi i64 [ %687, %665 ], [ %708, %699 ], [ %697, %696 ]
  %711 = icmp eq i64 %710, 0
  br i1 %711, label %759, label %712
712:
  %713 = add nsw i64 %621, -1
  %714 = and i64 %713, %621
  %715 = icmp eq i64 %714, 0
  br i1 %715, label %716, label %620
716:
  %717 = icmp eq <8 x i32> %593, zeroinitializer
  %718 = bitcast <8 x i1> %717 to i8
  %719 = icmp eq i8 %718, 0
  br i1 %719, label %720, label %724
720:
  %721 = add nsw i64 %588, 64
  %722 = and i64 %721, %578
  %723 = add nuw nsw i64 %589, 1
  br label %587
724:
  %725 = load i64, ptr %771, align 8
  %726 = tail call i64 @llvm.smax.i64(i64 %589, i64 %725)
  store i64 %726, ptr %771, align 8
  %727 = tail call i8 @llvm.cttz.i8(i8 %718, i1 true)
  %728 = shl nuw nsw i8 %727, 3
  %729 = zext nneg i8 %728 to i64
  %730 = add nsw i64 %590, %729
  %731 = icmp eq i64 %730, 0
  br i1 %731, label %759, label %732
732:
  %733 = phi i64 [ %730, %724 ], [ %568, %554 ]
  %734 = icmp eq i64 %555, %536
  br i1 %734, label %735, label %736
735:
  store i64 1, ptr %772, align 8
  br label %759
736:
  %737 = shl nsw i64 %555, 3
  %738 = add nsw i64 %737, %533
  %739 = inttoptr i64 %565 to ptr
  %740 = load i64, ptr %739, align 8
  %741 = inttoptr i64 %738 to ptr
  store i64 %740, ptr %741, align 8
  %742 = shl i64 %558, 2
  %743 = add i64 %742, %3
  %744 = inttoptr i64 %743 to ptr
  %745 = load i32, ptr %744, align 4
  %746 = shl i64 %555, 2
  %747 = add i64 %746, %541
  %748 = inttoptr i64 %747 to ptr
  store i32 %745, ptr %748, align 4
  %749 = add nsw i64 %555, 1
  %750 = and i64 %564, -4294967296
  %751 = or i64 %750, %749
  %752 = inttoptr i64 %733 to ptr
  store i64 %751, ptr %752, align 8
  %753 = icmp eq i64 %560, 0
  br i1 %753, label %756, label %754
754:
  %755 = phi i64 [ %749, %736 ], [ %760, %759 ]
  br label %554
756:
  %757 = phi i64 [ %544, %543 ], [ %544, %552 ], [ %760, %759 ], [ %749, %736 ]
  %758 = icmp sgt i64 %545, 1
  br i1 %758, label %543, label %1326
759:
  %760 = phi i64 [ %555, %724 ], [ %536, %735 ], [ %555, %709 ]
  %761 = icmp eq i64 %560, 0
  br i1 %761, label %756, label %754
762:
  %763 = urem i64 %4, 60
  %764 = icmp ne i64 %763, 0
  %765 = udiv i64 %4, 60
  %766 = zext i1 %764 to i64
  %767 = add nuw nsw i64 %765, %766
  %768 = icmp eq i64 %767, 0
  br i1 %768, label %1326, label %769
769:
  %770 = getelementptr i8, ptr %1, i64 112
  %771 = getelementptr i8, ptr %1, i64 120
  %772 = getelementptr i8, ptr %1, i64 152
  br label %543
773:
  %774 = phi i64 [ %794, %773 ], [ 0, %543 ]
  %775 = phi i64 [ %777, %773 ], [ %550, %543 ]
  %776 = phi i64 [ %778, %773 ], [ %546, %543 ]
  %777 = add nsw i64 %775, -1
  %778 = add i64 %776, 1
  %779 = shl i64 %776, 3
  %780 = add i64 %779, %538
  %781 = inttoptr i64 %780 to ptr
  %782 = load i64, ptr %781, align 8
  %783 = icmp eq i64 %782, %533
  %784 = add nsw i64 %779, %2
  %785 = inttoptr i64 %782 to ptr
  %786 = load i64, ptr %785, align 8
  %787 = inttoptr i64 %784 to ptr
  %788 = load i64, ptr %787, align 8
  %789 = icmp ne i64 %786, %788
  %790 = or i1 %783, %789
  %791 = zext i1 %790 to i64
  %792 = sub nsw i64 %776, %546
  %793 = shl nuw i64 %791, %792
  %794 = or i64 %793, %774
  %795 = icmp samesign ugt i64 %775, 1
  br i1 %795, label %773, label %552
796:
  br i1 %20, label %1326, label %1017
797:
  %798 = phi i64 [ %534, %1024 ], [ %1012, %1011 ]
  %799 = phi i64 [ %1022, %1024 ], [ %801, %1011 ]
  %800 = phi i64 [ 0, %1024 ], [ %802, %1011 ]
  %801 = add nsw i64 %799, -1
  %802 = add i64 %800, 60
  %803 = tail call i64 @llvm.smin.i64(i64 %802, i64 %4)
  %804 = sub i64 %803, %800
  %805 = icmp slt i64 %804, 1
  br i1 %805, label %1011, label %1028
806:
  %807 = icmp eq i64 %1052, 0
  br i1 %807, label %1011, label %808
808:
  %809 = phi i64 [ %1010, %1009 ], [ %798, %806 ]
  %810 = phi i64 [ %814, %1009 ], [ %1052, %806 ]
  %811 = tail call i64 @llvm.cttz.i64(i64 %810, i1 true)
  %812 = add nsw i64 %811, %800
  %813 = add nsw i64 %810, -1
  %814 = and i64 %813, %810
  %815 = shl i64 %812, 3
  %816 = add i64 %815, %537
  %817 = inttoptr i64 %816 to ptr
  %818 = load i64, ptr %817, align 8
  %819 = shl nsw i64 %812, 4
  %820 = add nsw i64 %819, %2
  %821 = add i64 %815, %539
  %822 = inttoptr i64 %821 to ptr
  %823 = load i64, ptr %822, align 8
  %824 = inttoptr i64 %823 to ptr
  %825 = load i64, ptr %824, align 8
  %826 = icmp eq i64 %825, 0
  br i1 %826, label %987, label %827
827:
  %828 = load i64, ptr %10, align 8
  %829 = load i64, ptr %1, align 8
  %830 = shl nsw i64 %829, 3
  %831 = load i64, ptr %1025, align 8
  %832 = shl i64 64, %831
  %833 = add nsw i64 %832, -1
  %834 = sub nsw i64 64, %831
  %835 = lshr i64 %818, %834
  %836 = shl nsw i64 %835, 6
  %837 = lshr i64 %818, 32
  %838 = trunc nuw i64 %837 to i32
  %839 = insertelement <8 x i32> poison, i32 %838, i64 0
  %840 = shufflevector <8 x i32> %839, <8 x i32> poison, <8 x i32> zeroinitializer
  %841 = inttoptr i64 %820 to ptr
  br label %842
842:
  %843 = phi i64 [ %836, %827 ], [ %977, %975 ]
  %844 = phi i64 [ 0, %827 ], [ %978, %975 ]
  %845 = add nsw i64 %843, %828
  %846 = inttoptr i64 %845 to ptr
  %847 = load <16 x i32>, ptr %846, align 64
  %848 = shufflevector <16 x i32> %847, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %849 = icmp eq <8 x i32> %848, %840
  %850 = bitcast <8 x i1> %849 to i8
  %851 = icmp eq i8 %850, 0
  br i1 %851, label %971, label %852
852:
  %853 = zext i8 %850 to i64
  %854 = load i64, ptr %8, align 8
  %855 = load i64, ptr %79, align 8
  %856 = icmp sgt i64 %855, 3
  %857 = and i64 %855, 2
  %858 = icmp eq i64 %857, 0
  %859 = and i64 %855, 1
  %860 = icmp eq i64 %859, 0
  %861 = tail call i64 @llvm.usub.sat.i64(i64 %855, i64 12)
  %862 = icmp sgt i64 %861, 0
  %863 = shl nsw i64 %861, 3
  %864 = add nsw i64 %863, %820
  %865 = sub nsw i64 %855, %861
  %866 = add nsw i64 %865, -4
  %867 = shl i64 %866, 2
  %868 = and i64 %867, -8
  %869 = shl i64 %866, 3
  %870 = inttoptr i64 %864 to ptr
  %871 = add i64 %868, %864
  %872 = inttoptr i64 %871 to ptr
  %873 = add i64 %869, %864
  %874 = inttoptr i64 %873 to ptr
  br label %875
875:
  %876 = phi i64 [ %969, %967 ], [ %853, %852 ]
  %877 = tail call i64 @llvm.cttz.i64(i64 %876, i1 false)
  %878 = shl nuw nsw i64 %877, 3
  %879 = add i64 %878, %845
  %880 = inttoptr i64 %879 to ptr
  %881 = load i64, ptr %880, align 8
  %882 = and i64 %881, 4294967295
  %883 = add nsw i64 %882, -1
  %884 = mul nsw i64 %830, %883
  %885 = add nsw i64 %884, %854
  br i1 %856, label %886, label %943
886:
  br i1 %862, label %887, label %920
887:
  %888 = phi i64 [ %917, %887 ], [ 0, %886 ]
  %889 = phi i64 [ %918, %887 ], [ 0, %886 ]
  %890 = shl nsw i64 %889, 3
  %891 = add nsw i64 %890, %885
  %892 = add nsw i64 %890, %820
  %893 = inttoptr i64 %891 to ptr
  %894 = load <4 x i64>, ptr %893, align 8
  %895 = add i64 %891, 32
  %896 = inttoptr i64 %895 to ptr
  %897 = load <4 x i64>, ptr %896, align 8
  %898 = add i64 %891, 64
  %899 = inttoptr i64 %898 to ptr
  %900 = load <4 x i64>, ptr %899, align 8
  %901 = inttoptr i64 %892 to ptr
  %902 = load <4 x i64>, ptr %901, align 8
  %903 = add i64 %892, 32
  %904 = inttoptr i64 %903 to ptr
  %905 = load <4 x i64>, ptr %904, align 8
  %906 = add i64 %892, 64
  %907 = inttoptr i64 %906 to ptr
  %908 = load <4 x i64>, ptr %907, align 8
  %909 = icmp ne <4 x i64> %894, %902
  %910 = icmp ne <4 x i64> %897, %905
  %911 = or <4 x i1> %909, %910
  %912 = icmp ne <4 x i64> %900, %908
  %913 = or <4 x i1> %911, %912
  %914 = bitcast <4 x i1> %913 to i4
  %915 = icmp ne i4 %914, 0
  %916 = zext i1 %915 to i64
  %917 = or i64 %888, %916
  %918 = add nuw nsw i64 %889, 12
  %919 = icmp slt i64 %918, %861
  br i1 %919, label %887, label %920
920:
  %921 = phi i64 [ 0, %886 ], [ %917, %887 ]
  %922 = add nsw i64 %885, %863
  %923 = inttoptr i64 %922 to ptr
  %924 = load <4 x i64>, ptr %923, align 8
  %925 = add i64 %868, %922
  %926 = inttoptr i64 %925 to ptr
  %927 = load <4 x i64>, ptr %926, align 8
  %928 = add i64 %922, %869
  %929 = inttoptr i64 %928 to ptr
  %930 = load <4 x i64>, ptr %929, align 8
  %931 = load <4 x i64>, ptr %870, align 8
  %932 = load <4 x i64>, ptr %872, align 8
  %933 = load <4 x i64>, ptr %874, align 8
  %934 = icmp ne <4 x i64> %924, %931
  %935 = icmp ne <4 x i64> %927, %932
  %936 = or <4 x i1> %934, %935
  %937 = icmp ne <4 x i64> %930, %933
  %938 = or <4 x i1> %936, %937
  %939 = bitcast <4 x i1> %938 to i4
  %940 = icmp ne i4 %939, 0
  %941 = zext i1 %940 to i64
  %942 = or i64 %921, %941
  br label %964
943:
  br i1 %858, label %951, label %944
944:
  %945 = inttoptr i64 %885 to ptr
  %946 = load <2 x i64>, ptr %945, align 8
  %947 = load <2 x i64>, ptr %841, align 8
  %948 = icmp ne <2 x i64> %946, %947
  %949 = bitcast <2 x i1> %948 to i2
  %950 = zext i2 %949 to i64
  br label %951
951:
  %952 = phi i64 [ %950, %944 ], [ 0, %943 ]
  %953 = phi i64 [ 16, %944 ], [ 0, %943 ]
  br i1 %860, label %964, label %954
954:
  %955 = add i64 %953, %885
  %956 = inttoptr i64 %955 to ptr
  %957 = load i64, ptr %956, align 8
  %958 = add i64 %953, %820
  %959 = inttoptr i64 %958 to ptr
  %960 = load i64, ptr %959, align 8
  %961 = icmp ne i64 %957, %960
  %962 = zext i1 %961 to i64
  %963 = or i64 %952, %962
  br label %964
964:
  %965 = phi i64 [ %942, %920 ], [ %963, %954 ], [ %952, %951 ]
  %966 = icmp eq i64 %965, 0
  br i1 %966, label %1014, label %967
967:
  %968 = add nsw i64 %876, -1
  %969 = and i64 %968, %876
  %970 = icmp eq i64 %969, 0
  br i1 %970, label %971, label %875
971:
  %972 = icmp eq <8 x i32> %848, zeroinitializer
  %973 = bitcast <8 x i1> %972 to i8
  %974 = icmp eq i8 %973, 0
  br i1 %974, label %975, label %979
975:
  %976 = add nsw i64 %843, 64
  %977 = and i64 %976, %833
  %978 = add nuw nsw i64 %844, 1
  br label %842
979:
  %980 = load i64, ptr %1026, align 8
  %981 = tail call i64 @llvm.smax.i64(i64 %844, i64 %980)
  store i64 %981, ptr %1026, align 8
  %982 = tail call i8 @llvm.cttz.i8(i8 %973, i1 true)
  %983 = shl nuw nsw i8 %982, 3
  %984 = zext nneg i8 %983 to i64
  %985 = add nsw i64 %845, %984
  %986 = icmp eq i64 %985, 0
  br i1 %986, label %1014, label %987
987:
  %988 = phi i64 [ %985, %979 ], [ %823, %808 ]
  %989 = icmp eq i64 %809, %536
  br i1 %989, label %990, label %991
990:
  store i64 1, ptr %1027, align 8
  br label %1014
991:
  %992 = shl nsw i64 %809, 4
  %993 = add nsw i64 %992, %533
  %994 = inttoptr i64 %820 to ptr
  %995 = load <2 x i64>, ptr %994, align 8
  %996 = inttoptr i64 %993 to ptr
  store <2 x i64> %995, ptr %996, align 8
  %997 = shl i64 %812, 2
  %998 = add i64 %997, %3
  %999 = inttoptr i64 %998 to ptr
  %1000 = load i32, ptr %999, align 4
  %1001 = shl i64 %809, 2
  %1002 = add i64 %1001, %541
  %1003 = inttoptr i64 %1002 to ptr
  store i32 %1000, ptr %1003, align 4
  %1004 = add nsw i64 %809, 1
  %1005 = and i64 %818, -4294967296
  %1006 = or i64 %1005, %1004
  %1007 = inttoptr i64 %988 to ptr
  store i64 %1006, ptr %1007, align 8
  %1008 = icmp eq i64 %814, 0
  br i1 %1008, label %1011, label %1009
1009:
  %1010 = phi i64 [ %1004, %991 ], [ %1015, %1014 ]
  br label %808
1011:
  %1012 = phi i64 [ %798, %797 ], [ %798, %806 ], [ %1015, %1014 ], [ %1004, %991 ]
  %1013 = icmp sgt i64 %799, 1
  br i1 %1013, label %797, label %1326
1014:
  %1015 = phi i64 [ %809, %979 ], [ %536, %990 ], [ %809, %964 ]
  %1016 = icmp eq i64 %814, 0
  br i1 %1016, label %1011, label %1009
1017:
  %1018 = urem i64 %4, 60
  %1019 = icmp ne i64 %1018, 0
  %1020 = udiv i64 %4, 60
  %1021 = zext i1 %1019 to i64
  %1022 = add nuw nsw i64 %1020, %1021
  %1023 = icmp eq i64 %1022, 0
  br i1 %1023, label %1326, label %1024
1024:
  %1025 = getelementptr i8, ptr %1, i64 112
  %1026 = getelementptr i8, ptr %1, i64 120
  %1027 = getelementptr i8, ptr %1, i64 152
  br label %797
1028:
  %1029 = phi i64 [ %1052, %1028 ], [ 0, %797 ]
  %1030 = phi i64 [ %1032, %1028 ], [ %804, %797 ]
  %1031 = phi i64 [ %1033, %1028 ], [ %800, %797 ]
  %1032 = add nsw i64 %1030, -1
  %1033 = add i64 %1031, 1
  %1034 = shl i64 %1031, 3
  %1035 = add i64 %1034, %538
  %1036 = inttoptr i64 %1035 to ptr
  %1037 = load i64, ptr %1036, align 8
  %1038 = icmp eq i64 %1037, %533
  %1039 = shl nsw i64 %1031, 4
  %1040 = add nsw i64 %1039, %2
  %1041 = inttoptr i64 %1037 to ptr
  %1042 = load <2 x i64>, ptr %1041, align 8
  %1043 = inttoptr i64 %1040 to ptr
  %1044 = load <2 x i64>, ptr %1043, align 8
  %1045 = icmp ne <2 x i64> %1042, %1044
  %1046 = bitcast <2 x i1> %1045 to i2
  %1047 = icmp ne i2 %1046, 0
  %1048 = or i1 %1038, %1047
  %1049 = zext i1 %1048 to i64
  %1050 = sub nsw i64 %1031, %800
  %1051 = shl nuw i64 %1049, %1050
  %1052 = or i64 %1051, %1029
  %1053 = icmp samesign ugt i64 %1030, 1
  br i1 %1053, label %1028, label %806
1054:
  br i1 %20, label %1326, label %1280
1055:
  %1056 = phi i64 [ %534, %1287 ], [ %1275, %1274 ]
  %1057 = phi i64 [ %1285, %1287 ], [ %1059, %1274 ]
  %1058 = phi i64 [ 0, %1287 ], [ %1060, %1274 ]
  %1059 = add nsw i64 %1057, -1
  %1060 = add i64 %1058, 60
  %1061 = tail call i64 @llvm.smin.i64(i64 %1060, i64 %4)
  %1062 = sub i64 %1061, %1058
  %1063 = icmp slt i64 %1062, 1
  br i1 %1063, label %1274, label %1291
1064:
  %1065 = icmp eq i64 %1324, 0
  br i1 %1065, label %1274, label %1066
1066:
  %1067 = phi i64 [ %1273, %1272 ], [ %1056, %1064 ]
  %1068 = phi i64 [ %1072, %1272 ], [ %1324, %1064 ]
  %1069 = tail call i64 @llvm.cttz.i64(i64 %1068, i1 true)
  %1070 = add nsw i64 %1069, %1058
  %1071 = add nsw i64 %1068, -1
  %1072 = and i64 %1071, %1068
  %1073 = shl i64 %1070, 3
  %1074 = add i64 %1073, %537
  %1075 = inttoptr i64 %1074 to ptr
  %1076 = load i64, ptr %1075, align 8
  %1077 = mul nsw i64 %1070, 24
  %1078 = add nsw i64 %1077, %2
  %1079 = add i64 %1073, %539
  %1080 = inttoptr i64 %1079 to ptr
  %1081 = load i64, ptr %1080, align 8
  %1082 = inttoptr i64 %1081 to ptr
  %1083 = load i64, ptr %1082, align 8
  %1084 = icmp eq i64 %1083, 0
  br i1 %1084, label %1245, label %1085
1085:
  %1086 = load i64, ptr %10, align 8
  %1087 = load i64, ptr %1, align 8
  %1088 = shl nsw i64 %1087, 3
  %1089 = load i64, ptr %1288, align 8
  %1090 = shl i64 64, %1089
  %1091 = add nsw i64 %1090, -1
  %1092 = sub nsw i64 64, %1089
  %1093 = lshr i64 %1076, %1092
  %1094 = shl nsw i64 %1093, 6
  %1095 = lshr i64 %1076, 32
  %1096 = trunc nuw i64 %1095 to i32
  %1097 = insertelement <8 x i32> poison, i32 %1096, i64 0
  %1098 = shufflevector <8 x i32> %1097, <8 x i32> poison, <8 x i32> zeroinitializer
  %1099 = inttoptr i64 %1078 to ptr
  br label %1100
1100:
  %1101 = phi i64 [ 0, %1085 ], [ %1236, %1233 ]
  %1102 = phi i64 [ %1094, %1085 ], [ %1235, %1233 ]
  %1103 = add nsw i64 %1102, %1086
  %1104 = inttoptr i64 %1103 to ptr
  %1105 = load <16 x i32>, ptr %1104, align 64
  %1106 = shufflevector <16 x i32> %1105, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %1107 = icmp eq <8 x i32> %1106, %1098
  %1108 = bitcast <8 x i1> %1107 to i8
  %1109 = icmp eq i8 %1108, 0
  br i1 %1109, label %1229, label %1110
1110:
  %1111 = zext i8 %1108 to i64
  %1112 = load i64, ptr %8, align 8
  %1113 = load i64, ptr %79, align 8
  %1114 = icmp sgt i64 %1113, 3
  %1115 = and i64 %1113, 2
  %1116 = icmp eq i64 %1115, 0
  %1117 = and i64 %1113, 1
  %1118 = icmp eq i64 %1117, 0
  %1119 = tail call i64 @llvm.usub.sat.i64(i64 %1113, i64 12)
  %1120 = icmp sgt i64 %1119, 0
  %1121 = shl nsw i64 %1119, 3
  %1122 = add nsw i64 %1121, %1078
  %1123 = sub nsw i64 %1113, %1119
  %1124 = add nsw i64 %1123, -4
  %1125 = shl i64 %1124, 2
  %1126 = and i64 %1125, -8
  %1127 = shl i64 %1124, 3
  %1128 = inttoptr i64 %1122 to ptr
  %1129 = add i64 %1126, %1122
  %1130 = inttoptr i64 %1129 to ptr
  %1131 = add i64 %1127, %1122
  %1132 = inttoptr i64 %1131 to ptr
  br label %1133
1133:
  %1134 = phi i64 [ %1227, %1225 ], [ %1111, %1110 ]
  %1135 = tail call i64 @llvm.cttz.i64(i64 %1134, i1 false)
  %1136 = shl nuw nsw i64 %1135, 3
  %1137 = add i64 %1136, %1103
  %1138 = inttoptr i64 %1137 to ptr
  %1139 = load i64, ptr %1138, align 8
  %1140 = and i64 %1139, 4294967295
  %1141 = add nsw i64 %1140, -1
  %1142 = mul nsw i64 %1088, %1141
  %1143 = add nsw i64 %1142, %1112
  br i1 %1114, label %1144, label %1201
1144:
  br i1 %1120, label %1145, label %1178
1145:
  %1146 = phi i64 [ %1176, %1145 ], [ 0, %1144 ]
  %1147 = phi i64 [ %1175, %1145 ], [ 0, %1144 ]
  %1148 = shl nsw i64 %1146, 3
  %1149 = add nsw i64 %1148, %1143
  %1150 = add nsw i64 %1148, %1078
  %1151 = inttoptr i64 %1149 to ptr
  %1152 = load <4 x i64>, ptr %1151, align 8
  %1153 = add i64 %1149, 32
  %1154 = inttoptr i64 %1153 to ptr
  %1155 = load <4 x i64>, ptr %1154, align 8
  %1156 = add i64 %1149, 64
  %1157 = inttoptr i64 %1156 to ptr
  %1158 = load <4 x i64>, ptr %1157, align 8
  %1159 = inttoptr i64 %1150 to ptr
  %1160 = load <4 x i64>, ptr %1159, align 8
  %1161 = add i64 %1150, 32
  %1162 = inttoptr i64 %1161 to ptr
  %1163 = load <4 x i64>, ptr %1162, align 8
  %1164 = add i64 %1150, 64
  %1165 = inttoptr i64 %1164 to ptr
  %1166 = load <4 x i64>, ptr %1165, align 8
  %1167 = icmp ne <4 x i64> %1152, %1160
  %1168 = icmp ne <4 x i64> %1155, %1163
  %1169 = or <4 x i1> %1167, %1168
  %1170 = icmp ne <4 x i64> %1158, %1166
  %1171 = or <4 x i1> %1169, %1170
  %1172 = bitcast <4 x i1> %1171 to i4
  %1173 = icmp ne i4 %1172, 0
  %1174 = zext i1 %1173 to i64
  %1175 = or i64 %1147, %1174
  %1176 = add nuw nsw i64 %1146, 12
  %1177 = icmp slt i64 %1176, %1119
  br i1 %1177, label %1145, label %1178
1178:
  %1179 = phi i64 [ 0, %1144 ], [ %1175, %1145 ]
  %1180 = add nsw i64 %1143, %1121
  %1181 = inttoptr i64 %1180 to ptr
  %1182 = load <4 x i64>, ptr %1181, align 8
  %1183 = add i64 %1126, %1180
  %1184 = inttoptr i64 %1183 to ptr
  %1185 = load <4 x i64>, ptr %1184, align 8
  %1186 = add i64 %1180, %1127
  %1187 = inttoptr i64 %1186 to ptr
  %1188 = load <4 x i64>, ptr %1187, align 8
  %1189 = load <4 x i64>, ptr %1128, align 8
  %1190 = load <4 x i64>, ptr %1130, align 8
  %1191 = load <4 x i64>, ptr %1132, align 8
  %1192 = icmp ne <4 x i64> %1182, %1189
  %1193 = icmp ne <4 x i64> %1185, %1190
  %1194 = or <4 x i1> %1192, %1193
  %1195 = icmp ne <4 x i64> %1188, %1191
  %1196 = or <4 x i1> %1194, %1195
  %1197 = bitcast <4 x i1> %1196 to i4
  %1198 = icmp ne i4 %1197, 0
  %1199 = zext i1 %1198 to i64
  %1200 = or i64 %1179, %1199
  br label %1222
1201:
  br i1 %1116, label %1209, label %1202
1202:
  %1203 = inttoptr i64 %1143 to ptr
  %1204 = load <2 x i64>, ptr %1203, align 8
  %1205 = load <2 x i64>, ptr %1099, align 8
  %1206 = icmp ne <2 x i64> %1204, %1205
  %1207 = bitcast <2 x i1> %1206 to i2
  %1208 = zext i2 %1207 to i64
  br label %1209
1209:
  %1210 = phi i64 [ 16, %1202 ], [ 0, %1201 ]
  %1211 = phi i64 [ %1208, %1202 ], [ 0, %1201 ]
  br i1 %1118, label %1222, label %1212
1212:
  %1213 = add i64 %1210, %1143
  %1214 = inttoptr i64 %1213 to ptr
  %1215 = load i64, ptr %1214, align 8
  %1216 = add i64 %1210, %1078
  %1217 = inttoptr i64 %1216 to ptr
  %1218 = load i64, ptr %1217, align 8
  %1219 = icmp ne i64 %1215, %1218
  %1220 = zext i1 %1219 to i64
  %1221 = or i64 %1211, %1220
  br label %1222
1222:
  %1223 = phi i64 [ %1200, %1178 ], [ %1221, %1212 ], [ %1211, %1209 ]
  %1224 = icmp eq i64 %1223, 0
  br i1 %1224, label %1277, label %1225
1225:
  %1226 = add nsw i64 %1134, -1
  %1227 = and i64 %1226, %1134
  %1228 = icmp eq i64 %1227, 0
  br i1 %1228, label %1229, label %1133
1229:
  %1230 = icmp eq <8 x i32> %1106, zeroinitializer
  %1231 = bitcast <8 x i1> %1230 to i8
  %1232 = icmp eq i8 %1231, 0
  br i1 %1232, label %1233, label %1237
1233:
  %1234 = add nsw i64 %1102, 64
  %1235 = and i64 %1234, %1091
  %1236 = add nuw nsw i64 %1101, 1
  br label %1100
1237:
  %1238 = load i64, ptr %1289, align 8
  %1239 = tail call i64 @llvm.smax.i64(i64 %1101, i64 %1238)
  store i64 %1239, ptr %1289, align 8
  %1240 = tail call i8 @llvm.cttz.i8(i8 %1231, i1 true)
  %1241 = shl nuw nsw i8 %1240, 3
  %1242 = zext nneg i8 %1241 to i64
  %1243 = add nsw i64 %1103, %1242
  %1244 = icmp eq i64 %1243, 0
  br i1 %1244, label %1277, label %1245
1245:
  %1246 = phi i64 [ %1243, %1237 ], [ %1081, %1066 ]
  %1247 = icmp eq i64 %1067, %536
  br i1 %1247, label %1248, label %1249
1248:
  store i64 1, ptr %1290, align 8
  br label %1277
1249:
  %1250 = mul nsw i64 %1067, 24
  %1251 = add nsw i64 %1250, %533
  %1252 = inttoptr i64 %1078 to ptr
  %1253 = load <2 x i64>, ptr %1252, align 8
  %1254 = inttoptr i64 %1251 to ptr
  store <2 x i64> %1253, ptr %1254, align 8
  %1255 = add i64 %1078, 16
  %1256 = inttoptr i64 %1255 to ptr
  %1257 = load i64, ptr %1256, align 8
  %1258 = add i64 %1251, 16
  %1259 = inttoptr i64 %1258 to ptr
  store i64 %1257, ptr %1259, align 8
  %1260 = shl i64 %1070, 2
  %1261 = add i64 %1260, %3
  %1262 = inttoptr i64 %1261 to ptr
  %1263 = load i32, ptr %1262, align 4
  %1264 = shl i64 %1067, 2
  %1265 = add i64 %1264, %541
  %1266 = inttoptr i64 %1265 to ptr
  store i32 %1263, ptr %1266, align 4
  %1267 = add nsw i64 %1067, 1
  %1268 = and i64 %1076, -4294967296
  %1269 = or i64 %1268, %1267
  %1270 = inttoptr i64 %1246 to ptr
  store i64 %1269, ptr %1270, align 8
  %1271 = icmp eq i64 %1072, 0
  br i1 %1271, label %1274, label %1272
1272:
  %1273 = phi i64 [ %1267, %1249 ], [ %1278, %1277 ]
  br label %1066
1274:
  %1275 = phi i64 [ %1056, %1055 ], [ %1056, %1064 ], [ %1278, %1277 ], [ %1267, %1249 ]
  %1276 = icmp sgt i64 %1057, 1
  br i1 %1276, label %1055, label %1326
1277:
  %1278 = phi i64 [ %1067, %1237 ], [ %536, %1248 ], [ %1067, %1222 ]
  %1279 = icmp eq i64 %1072, 0
  br i1 %1279, label %1274, label %1272
1280:
  %1281 = urem i64 %4, 60
  %1282 = icmp ne i64 %1281, 0
  %1283 = udiv i64 %4, 60
  %1284 = zext i1 %1282 to i64
  %1285 = add nuw nsw i64 %1283, %1284
  %1286 = icmp eq i64 %1285, 0
  br i1 %1286, label %1326, label %1287
1287:
  %1288 = getelementptr i8, ptr %1, i64 112
  %1289 = getelementptr i8, ptr %1, i64 120
  %1290 = getelementptr i8, ptr %1, i64 152
  br label %1055
1291:
  %1292 = phi i64 [ %1324, %1291 ], [ 0, %1055 ]
  %1293 = phi i64 [ %1295, %1291 ], [ %1062, %1055 ]
  %1294 = phi i64 [ %1296, %1291 ], [ %1058, %1055 ]
  %1295 = add nsw i64 %1293, -1
  %1296 = add i64 %1294, 1
  %1297 = shl i64 %1294, 3
  %1298 = add i64 %1297, %538
  %1299 = inttoptr i64 %1298 to ptr
  %1300 = load i64, ptr %1299, align 8
  %1301 = icmp eq i64 %1300, %533
  %1302 = mul nsw i64 %1294, 24
  %1303 = add nsw i64 %1302, %2
  %1304 = inttoptr i64 %1300 to ptr
  %1305 = load <2 x i64>, ptr %1304, align 8
  %1306 = inttoptr i64 %1303 to ptr
  %1307 = load <2 x i64>, ptr %1306, align 8
  %1308 = icmp ne <2 x i64> %1305, %1307
  %1309 = bitcast <2 x i1> %1308 to i2
  %1310 = add i64 %1300, 16
  %1311 = inttoptr i64 %1310 to ptr
  %1312 = load i64, ptr %1311, align 8
  %1313 = add i64 %1303, 16
  %1314 = inttoptr i64 %1313 to ptr
  %1315 = load i64, ptr %1314, align 8
  %1316 = icmp ne i64 %1312, %1315
  %1317 = zext i1 %1316 to i2
  %1318 = or i2 %1317, %1309
  %1319 = icmp ne i2 %1318, 0
  %1320 = or i1 %1301, %1319
  %1321 = zext i1 %1320 to i64
  %1322 = sub nsw i64 %1294, %1058
  %1323 = shl nuw i64 %1321, %1322
  %1324 = or i64 %1323, %1292
  %1325 = icmp samesign ugt i64 %1293, 1
  br i1 %1325, label %1291, label %1064
1326:
  %1327 = phi i64 [ %757, %756 ], [ %1275, %1274 ], [ %439, %438 ], [ %86, %444 ], [ %86, %83 ], [ %534, %762 ], [ %534, %542 ], [ %534, %1017 ], [ %534, %796 ], [ %534, %1280 ], [ %534, %1054 ], [ %1012, %1011 ]
  store i64 %1327, ptr %6, align 8
  %1328 = getelementptr i8, ptr %1, i64 48
  %1329 = load i64, ptr %1328, align 8
  %1330 = icmp eq i64 %1329, 0
  br i1 %1330, label %1511, label %1331
1331:
  %1332 = load i64, ptr %1, align 8
  %1333 = shl nsw i64 %1332, 3
  %1334 = sub i64 %1327, %7
  %1335 = icmp slt i64 %1334, 1
  br i1 %1335, label %1511, label %1493
1336:
  %1337 = phi i64 [ %1498, %1500 ], [ %1339, %1491 ]
  %1338 = phi i64 [ %7, %1500 ], [ %1340, %1491 ]
  %1339 = add nsw i64 %1337, -1
  %1340 = add i64 %1338, 60
  %1341 = load i64, ptr %6, align 8
  %1342 = icmp slt i64 %1340, %1341
  %1343 = sub nsw i64 %1341, %1338
  %1344 = select i1 %1342, i64 60, i64 %1343
  %1345 = load i64, ptr %1501, align 8
  %1346 = icmp eq i64 %1345, 0
  br i1 %1346, label %1355, label %1347
1347:
  %1348 = load i64, ptr %8, align 8
  %1349 = mul nsw i64 %1338, %1333
  %1350 = add nsw i64 %1348, %1349
  %1351 = load i64, ptr %1328, align 8
  %1352 = load i64, ptr %1502, align 8
  %1353 = inttoptr i64 %1345 to ptr
  %1354 = tail call i64 %1353(i64 %1350, i64 %1344, i64 %1351, i64 %1352)
  br label %1358
1355:
  %1356 = shl nsw i64 -1, %1344
  %1357 = xor i64 %1356, -1
  br label %1358
1358:
  %1359 = phi i64 [ %1354, %1347 ], [ %1357, %1355 ]
  %1360 = icmp eq i64 %1359, 0
  br i1 %1360, label %1491, label %1361
1361:
  %1362 = phi i64 [ %1366, %1489 ], [ %1359, %1358 ]
  %1363 = tail call i64 @llvm.cttz.i64(i64 %1362, i1 true)
  %1364 = add nsw i64 %1363, %1338
  %1365 = add nsw i64 %1362, -1
  %1366 = and i64 %1365, %1362
  %1367 = load i64, ptr %8, align 8
  %1368 = mul nsw i64 %1364, %1333
  %1369 = add nsw i64 %1368, %1367
  %1370 = load i64, ptr %1503, align 8
  %1371 = shl i64 %1364, 2
  %1372 = add i64 %1371, %1370
  %1373 = inttoptr i64 %1372 to ptr
  %1374 = load i32, ptr %1373, align 4
  %1375 = zext i32 %1374 to i64
  %1376 = load i64, ptr %1504, align 8
  %1377 = icmp eq i64 %1376, 0
  %1378 = icmp eq i32 %1374, -1
  %1379 = select i1 %1377, i1 true, i1 %1378
  br i1 %1379, label %1420, label %1380
1380:
  %1381 = load i64, ptr %1505, align 8
  %1382 = icmp eq i64 %1381, 1
  br i1 %1382, label %1383, label %1388
1383:
  %1384 = shl nuw nsw i64 %1375, 3
  %1385 = load i64, ptr %1, align 8
  %1386 = mul nsw i64 %1384, %1385
  %1387 = add nsw i64 %1386, %1367
  br label %1422
1388:
  %1389 = load i64, ptr %1506, align 8
  %1390 = icmp eq i64 %1381, 0
  br i1 %1390, label %1391, label %1395
1391:
  %1392 = inttoptr i64 %1389 to ptr
  %1393 = load i64, ptr %1392, align 8
  %1394 = icmp eq i64 %1393, 0
  br i1 %1394, label %1420, label %1407
1395:
  %1396 = srem i64 %1375, %1381
  %1397 = sdiv i64 %1375, %1381
  %1398 = icmp eq i64 %1396, 0
  %1399 = tail call i64 @llvm.smin.i64(i64 %1381, i64 0)
  %1400 = select i1 %1398, i64 0, i64 %1399
  %1401 = add nsw i64 %1400, %1396
  %1402 = shl i64 %1401, 3
  %1403 = add i64 %1402, %1389
  %1404 = inttoptr i64 %1403 to ptr
  %1405 = load i64, ptr %1404, align 8
  %1406 = icmp eq i64 %1405, 0
  br i1 %1406, label %1420, label %1413
1407:
  %1408 = phi i64 [ %1405, %1413 ], [ %1393, %1391 ]
  %1409 = phi i64 [ %1419, %1413 ], [ 0, %1391 ]
  %1410 = load i64, ptr %1, align 8
  %1411 = mul nsw i64 %1410, %1409
  %1412 = add nsw i64 %1411, %1408
  br label %1422
1413:
  %1414 = icmp slt i64 %1381, 0
  %1415 = icmp ne i64 %1396, 0
  %1416 = and i1 %1414, %1415
  %1417 = sext i1 %1416 to i64
  %1418 = add nsw i64 %1397, %1417
  %1419 = shl nsw i64 %1418, 3
  br label %1407
1420:
  %1421 = load i64, ptr %1328, align 8
  br label %1434
1422:
  %1423 = phi i64 [ %1412, %1407 ], [ %1387, %1383 ]
  %1424 = load i64, ptr %1328, align 8
  %1425 = icmp eq i64 %1423, 0
  br i1 %1425, label %1434, label %1426
1426:
  %1427 = load i64, ptr %1507, align 8
  %1428 = load i64, ptr %1508, align 8
  %1429 = icmp eq i64 %1427, %1428
  br i1 %1429, label %1430, label %1434
1430:
  %1431 = inttoptr i64 %1376 to ptr
  %1432 = tail call i64 %1431(i64 %1369, i64 %1423)
  %1433 = and i64 %1432, %1424
  br label %1434
1434:
  %1435 = phi i64 [ %1423, %1430 ], [ %1423, %1426 ], [ 0, %1422 ], [ 0, %1420 ]
  %1436 = phi i64 [ %1433, %1430 ], [ %1424, %1426 ], [ %1424, %1422 ], [ %1421, %1420 ]
  %1437 = icmp eq i64 %1436, 0
  br i1 %1437, label %1489, label %1438
1438:
  %1439 = load i64, ptr %1507, align 8
  %1440 = load i64, ptr %1502, align 8
  %1441 = inttoptr i64 %1439 to ptr
  %1442 = tail call i64 %1441(i64 %1369, i64 %1435, i64 %1436, i64 %1440)
  %1443 = icmp eq i64 %1442, 0
  br i1 %1443, label %1489, label %1444
1444:
  %1445 = add nsw i64 %1364, 1
  br label %1446
1446:
  %1447 = phi i64 [ %1486, %1485 ], [ %1442, %1444 ]
  %1448 = phi i64 [ %1487, %1485 ], [ 0, %1444 ]
  %1449 = and i64 %1447, 1
  %1450 = icmp eq i64 %1449, 0
  br i1 %1450, label %1485, label %1451
1451:
  %1452 = load i64, ptr %1509, align 8
  %1453 = shl i64 %1448, 3
  %1454 = add i64 %1452, %1453
  %1455 = inttoptr i64 %1454 to ptr
  %1456 = load i64, ptr %1455, align 8
  %1457 = icmp slt i64 %1456, 1
  br i1 %1457, label %1483, label %1458
1458:
  %1459 = add nsw i64 %1456, -1
  %1460 = load i64, ptr %8, align 8
  %1461 = load i64, ptr %1, align 8
  %1462 = shl nsw i64 %1461, 3
  %1463 = mul nsw i64 %1462, %1364
  %1464 = add nsw i64 %1463, %1460
  %1465 = mul nsw i64 %1462, %1459
  %1466 = add nsw i64 %1465, %1460
  %1467 = tail call i64 @llvm.smax.i64(i64 %1461, i64 0)
  br label %1468
1468:
  %1469 = phi i64 [ 0, %1458 ], [ %1474, %1473 ]
  %1470 = icmp eq i64 %1469, %1467
  br i1 %1470, label %1484, label %1473
1471:
  %1472 = icmp ult i64 %1478, %1481
  br i1 %1472, label %1483, label %1484
1473:
  %1474 = add nuw i64 %1469, 1
  %1475 = shl i64 %1469, 3
  %1476 = add i64 %1464, %1475
  %1477 = inttoptr i64 %1476 to ptr
  %1478 = load i64, ptr %1477, align 8
  %1479 = add i64 %1466, %1475
  %1480 = inttoptr i64 %1479 to ptr
  %1481 = load i64, ptr %1480, align 8
  %1482 = icmp eq i64 %1478, %1481
  br i1 %1482, label %1468, label %1471
1483:
  store i64 %1445, ptr %1455, align 8
  br label %1484
1484:
  store i64 1, ptr %1510, align 8
  br label %1485
1485:
  %1486 = ashr i64 %1447, 1
  %1487 = add nuw nsw i64 %1448, 1
  %1488 = icmp eq i64 %1486, 0
  br i1 %1488, label %1489, label %1446
1489:
  %1490 = icmp eq i64 %1366, 0
  br i1 %1490, label %1491, label %1361
1491:
  %1492 = icmp sgt i64 %1337, 1
  br i1 %1492, label %1336, label %1511
1493:
  %1494 = urem i64 %1334, 60
  %1495 = icmp ne i64 %1494, 0
  %1496 = udiv i64 %1334, 60
  %1497 = zext i1 %1495 to i64
  %1498 = add nuw nsw i64 %1496, %1497
  %1499 = icmp eq i64 %1498, 0
  br i1 %1499, label %1511, label %1500
1500:
  %1501 = getelementptr i8, ptr %1, i64 384
  %1502 = getelementptr i8, ptr %1, i64 392
  %1503 = getelementptr i8, ptr %1, i64 96
  %1504 = getelementptr i8, ptr %1, i64 24
  %1505 = getelementptr i8, ptr %1, i64 72
  %1506 = getelementptr i8, ptr %1, i64 88
  %1507 = getelementptr i8, ptr %1, i64 376
  %1508 = getelementptr i8, ptr %1, i64 16
  %1509 = getelementptr i8, ptr %1, i64 312
  %1510 = getelementptr i8, ptr %1, i64 320
  br label %1336
1511:
  store ptr null, ptr %0, align 8
  ret void
}
define internal fastcc void @1(ptr noalias nonnull writeonly %0, ptr readonly %1, i64 %2, i64 %3) nounwind {
  %5 = load i64, ptr %1, align 8
  %6 = getelementptr i8, ptr %1, i64 264
  %7 = load i64, ptr %6, align 8
  %8 = icmp slt i64 %3, 1
  br i1 %8, label %92, label %9
9:
  %10 = getelementptr i8, ptr %1, i64 360
  %11 = shl i64 %5, 3
  %12 = getelementptr i8, ptr %1, i64 256
  %13 = and i64 %5, 1
  %14 = icmp eq i64 %13, 0
  %15 = add nsw i64 %11, -8
  %16 = icmp slt i64 %5, 2
  %17 = add nsw i64 %5, -1
  %18 = and i64 %17, -9223372036854775807
  %19 = icmp eq i64 %18, 1
  %20 = lshr i64 %17, 1
  %21 = zext i1 %19 to i64
  %22 = add nuw nsw i64 %20, %21
  %23 = icmp sgt i64 %5, 3
  %24 = and i64 %5, 2
  %25 = icmp eq i64 %24, 0
  %26 = tail call i64 @llvm.usub.sat.i64(i64 %5, i64 12)
  %27 = icmp sgt i64 %26, 0
  %28 = shl nsw i64 %26, 3
  %29 = sub nsw i64 %5, %26
  %30 = add nsw i64 %29, -4
  %31 = shl i64 %30, 2
  %32 = and i64 %31, -8
  %33 = shl i64 %30, 3
  %34 = getelementptr i8, ptr %1, i64 32
  %35 = getelementptr i8, ptr %1, i64 40
  %36 = icmp eq i64 %22, 0
  %37 = select i1 %16, i1 true, i1 %36
  br label %94
38:
  %39 = mul i64 %11, %96
  %40 = add nsw i64 %39, %2
  %41 = load i64, ptr %12, align 8
  br i1 %14, label %46, label %42
42:
  %43 = add i64 %15, %40
  %44 = inttoptr i64 %43 to ptr
  %45 = load i64, ptr %44, align 8
  br label %46
46:
  %47 = phi i64 [ %45, %42 ], [ -7046029254386353131, %38 ]
  br i1 %37, label %48, label %55
48:
  %49 = phi i64 [ %47, %46 ], [ %79, %57 ]
  %50 = mul i64 %49, -2960836687051489901
  %51 = lshr i64 %50, 49
  %52 = and i64 %51, %7
  %53 = mul i64 %11, %52
  %54 = add nsw i64 %53, %41
  br i1 %23, label %102, label %136
55:
  %56 = add i64 %40, 8
  br label %57
57:
  %58 = phi i64 [ %47, %55 ], [ %79, %57 ]
  %59 = phi i64 [ %22, %55 ], [ %61, %57 ]
  %60 = phi i64 [ 0, %55 ], [ %62, %57 ]
  %61 = add nsw i64 %59, -1
  %62 = add nuw i64 %60, 2
  %63 = shl i64 %60, 3
  %64 = add i64 %63, %40
  %65 = inttoptr i64 %64 to ptr
  %66 = load i64, ptr %65, align 8
  %67 = xor i64 %66, -2960836687051489901
  %68 = add i64 %56, %63
  %69 = inttoptr i64 %68 to ptr
  %70 = load i64, ptr %69, align 8
  %71 = add i64 %60, -7046029254386353131
  %72 = xor i64 %70, %71
  %73 = zext i64 %67 to i128
  %74 = zext i64 %72 to i128
  %75 = mul nuw i128 %74, %73
  %76 = lshr i128 %75, 64
  %77 = xor i128 %76, %75
  %78 = trunc i128 %77 to i64
  %79 = xor i64 %58, %78
  %80 = icmp sgt i64 %59, 1
  br i1 %80, label %57, label %48
81:
  %82 = load i64, ptr %34, align 8
  %83 = mul i64 %11, %95
  %84 = add nsw i64 %83, %2
  %85 = load i64, ptr %35, align 8
  %86 = inttoptr i64 %82 to ptr
  %87 = tail call i64 %86(i64 %40, i64 %84, i64 %85)
  %88 = add nsw i64 %95, 1
  br label %89
89:
  %90 = phi i64 [ %88, %81 ], [ %95, %220 ]
  %91 = icmp eq i64 %97, %3
  br i1 %91, label %92, label %94
92:
  %93 = phi i64 [ 0, %4 ], [ %95, %94 ], [ %90, %89 ]
  store i64 %93, ptr %0, align 8
  ret void
94:
  %95 = phi i64 [ 0, %9 ], [ %90, %89 ]
  %96 = phi i64 [ 0, %9 ], [ %97, %89 ]
  %97 = add nuw nsw i64 %96, 1
  %98 = load i64, ptr %10, align 8
  %99 = inttoptr i64 %98 to ptr
  %100 = load i64, ptr %99, align 8
  %101 = icmp eq i64 %100, 0
  br i1 %101, label %38, label %92
102:
  br i1 %27, label %103, label %158
103:
  %104 = phi i64 [ %134, %103 ], [ 0, %102 ]
  %105 = phi i64 [ %133, %103 ], [ 0, %102 ]
  %106 = shl nsw i64 %104, 3
  %107 = add nsw i64 %106, %40
  %108 = add nsw i64 %106, %54
  %109 = inttoptr i64 %107 to ptr
  %110 = load <4 x i64>, ptr %109, align 8
  %111 = add i64 %107, 32
  %112 = inttoptr i64 %111 to ptr
  %113 = load <4 x i64>, ptr %112, align 8
  %114 = add i64 %107, 64
  %115 = inttoptr i64 %114 to ptr
  %116 = load <4 x i64>, ptr %115, align 8
  %117 = inttoptr i64 %108 to ptr
  %118 = load <4 x i64>, ptr %117, align 8
  %119 = add i64 %108, 32
  %120 = inttoptr i64 %119 to ptr
  %121 = load <4 x i64>, ptr %120, align 8
  %122 = add i64 %108, 64
  %123 = inttoptr i64 %122 to ptr
  %124 = load <4 x i64>, ptr %123, align 8
  %125 = icmp ne <4 x i64> %110, %118
  %126 = icmp ne <4 x i64> %113, %121
  %127 = or <4 x i1> %125, %126
  %128 = icmp ne <4 x i64> %116, %124
  %129 = or <4 x i1> %127, %128
  %130 = bitcast <4 x i1> %129 to i4
  %131 = icmp ne i4 %130, 0
  %132 = zext i1 %131 to i64
  %133 = or i64 %105, %132
  %134 = add nuw nsw i64 %104, 12
  %135 = icmp slt i64 %134, %26
  br i1 %135, label %103, label %158
136:
  br i1 %25, label %145, label %137
137:
  %138 = inttoptr i64 %40 to ptr
  %139 = load <2 x i64>, ptr %138, align 8
  %140 = inttoptr i64 %54 to ptr
  %141 = load <2 x i64>, ptr %140, align 8
  %142 = icmp ne <2 x i64> %139, %141
  %143 = bitcast <2 x i1> %142 to i2
  %144 = zext i2 %143 to i64
  br label %145
145:
  %146 = phi i64 [ 16, %137 ], [ 0, %136 ]
  %147 = phi i64 [ %144, %137 ], [ 0, %136 ]
  br i1 %14, label %199, label %148
148:
  %149 = add i64 %146, %40
  %150 = inttoptr i64 %149 to ptr
  %151 = load i64, ptr %150, align 8
  %152 = add i64 %146, %54
  %153 = inttoptr i64 %152 to ptr
  %154 = load i64, ptr %153, align 8
  %155 = icmp ne i64 %151, %154
  %156 = zext i1 %155 to i64
  %157 = or i64 %147, %156
  br label %199
158:
  %159 = phi i64 [ 0, %102 ], [ %133, %103 ]
  %160 = add nsw i64 %40, %28
  %161 = add nsw i64 %54, %28
  %162 = inttoptr i64 %160 to ptr
  %163 = load <4 x i64>, ptr %162, align 8
  %164 = add i64 %160, %32
  %165 = inttoptr i64 %164 to ptr
  %166 = load <4 x i64>, ptr %165, align 8
  %167 = add i64 %160, %33
  %168 = inttoptr i64 %167 to ptr
  %169 = load <4 x i64>, ptr %168, align 8
  %170 = inttoptr i64 %161 to ptr
  %171 = load <4 x i64>, ptr %170, align 8
  %172 = add i64 %161, %32
  %173 = inttoptr i64 %172 to ptr
  %174 = load <4 x i64>, ptr %173, align 8
  %175 = add i64 %161, %33
  %176 = inttoptr i64 %175 to ptr
  %177 = load <4 x i64>, ptr %176, align 8
  br label %178
178:
  %179 = phi i64 [ 0, %158 ], [ %186, %178 ]
  %180 = shl nsw i64 %179, 3
  %181 = add nsw i64 %180, %40
  %182 = add nsw i64 %180, %54
  %183 = inttoptr i64 %181 to ptr
  %184 = load <4 x i64>, ptr %183, align 8
  %185 = inttoptr i64 %182 to ptr
  store <4 x i64> %184, ptr %185, align 8
  %186 = add nuw nsw i64 %179, 4
  %187 = add nuw nsw i64 %179, 8
  %188 = icmp sgt i64 %187, %5
  br i1 %188, label %189, label %178
189:
  %190 = icmp ne <4 x i64> %163, %171
  %191 = icmp ne <4 x i64> %166, %174
  %192 = or <4 x i1> %190, %191
  %193 = icmp ne <4 x i64> %169, %177
  %194 = or <4 x i1> %192, %193
  %195 = bitcast <4 x i1> %194 to i4
  %196 = icmp ne i4 %195, 0
  %197 = zext i1 %196 to i64
  %198 = or i64 %159, %197
  br label %199
199:
  %200 = phi i64 [ %157, %148 ], [ %147, %145 ], [ %198, %189 ]
  %201 = phi i64 [ 0, %148 ], [ 0, %145 ], [ %186, %189 ]
  %202 = icmp eq i64 %200, 0
  br i1 %25, label %211, label %203
203:
  %204 = shl nsw i64 %201, 3
  %205 = add nsw i64 %204, %40
  %206 = add nsw i64 %204, %54
  %207 = inttoptr i64 %205 to ptr
  %208 = load <2 x i64>, ptr %207, align 8
  %209 = inttoptr i64 %206 to ptr
  store <2 x i64> %208, ptr %209, align 8
  %210 = add nsw i64 %201, 2
  br label %211
211:
  %212 = phi i64 [ %210, %203 ], [ %201, %199 ]
  br i1 %14, label %220, label %213
213:
  %214 = shl i64 %212, 3
  %215 = add i64 %214, %40
  %216 = inttoptr i64 %215 to ptr
  %217 = load i64, ptr %216, align 8
  %218 = add i64 %214, %54
  %219 = inttoptr i64 %218 to ptr
  store i64 %217, ptr %219, align 8
  br label %220
220:
  br i1 %202, label %89, label %81
}
declare i64 @llvm.cttz.i64(i64, i1 immarg)
define i64 @explore(ptr %0, i64 %1) nounwind {
  %3 = alloca i64, align 8
  %4 = alloca ptr, align 8
  store i64 0, ptr %3, align 8
  store ptr null, ptr %4, align 8
  %5 = load i64, ptr %0, align 8
  %6 = shl nsw i64 %5, 3
  %7 = getelementptr i8, ptr %0, i64 216
  %8 = load i64, ptr %7, align 8
  %9 = getelementptr i8, ptr %0, i64 304
  %10 = load i64, ptr %9, align 8
  %11 = getelementptr i8, ptr %0, i64 64
  %12 = load i64, ptr %11, align 8
  %13 = getelementptr i8, ptr %0, i64 72
  %14 = load i64, ptr %13, align 8
  %15 = getelementptr i8, ptr %0, i64 368
  %16 = load i64, ptr %15, align 8
  %17 = getelementptr i8, ptr %0, i64 392
  %18 = load i64, ptr %17, align 8
  %19 = getelementptr i8, ptr %0, i64 296
  %20 = load i64, ptr %19, align 8
  %21 = getelementptr i8, ptr %0, i64 232
  %22 = load i64, ptr %21, align 8
  %23 = getelementptr i8, ptr %0, i64 400
  %24 = load i64, ptr %23, align 8
  %25 = icmp slt i64 %24, %5
  br i1 %25, label %30, label %26
26:
  %27 = icmp eq i64 %14, 1
  %28 = icmp sgt i64 %5, 4
  %29 = and i1 %28, %27
  br label %30
30:
  %31 = phi i1 [ true, %2 ], [ %29, %26 ]
  %32 = getelementptr i8, ptr %0, i64 272
  %33 = load i64, ptr %32, align 8
  %34 = mul nsw i64 %12, 24
  %35 = add nsw i64 %33, %34
  %36 = inttoptr i64 %35 to ptr
  %37 = load i64, ptr %36, align 8
  %38 = add i64 %35, 8
  %39 = inttoptr i64 %38 to ptr
  %40 = load i64, ptr %39, align 8
  %41 = getelementptr i8, ptr %0, i64 160
  %42 = load i64, ptr %41, align 8
  %43 = getelementptr i8, ptr %0, i64 336
  %44 = load i64, ptr %43, align 8
  %45 = getelementptr i8, ptr %0, i64 168
  %46 = getelementptr i8, ptr %0, i64 360
  %47 = getelementptr i8, ptr %0, i64 128
  %48 = add i64 %22, %8
  %49 = getelementptr i8, ptr %0, i64 136
  %50 = icmp sgt i64 %14, 1
  %51 = getelementptr i8, ptr %0, i64 280
  %52 = icmp sgt i64 %22, 0
  %53 = getelementptr i8, ptr %0, i64 80
  %54 = inttoptr i64 %10 to ptr
  %55 = add i64 %10, 8
  %56 = inttoptr i64 %55 to ptr
  %57 = add i64 %10, 16
  %58 = inttoptr i64 %57 to ptr
  %59 = add i64 %10, 24
  %60 = inttoptr i64 %59 to ptr
  %61 = inttoptr i64 %16 to ptr
  %62 = inttoptr i64 %18 to ptr
  %63 = getelementptr i8, ptr %0, i64 312
  %64 = getelementptr i8, ptr %0, i64 320
  %65 = getelementptr i8, ptr %0, i64 56
  %66 = getelementptr i8, ptr %0, i64 32
  %67 = getelementptr i8, ptr %0, i64 256
  %68 = getelementptr i8, ptr %0, i64 264
  %69 = getelementptr i8, ptr %0, i64 224
  %70 = getelementptr i8, ptr %0, i64 8
  %71 = getelementptr i8, ptr %0, i64 240
  %72 = getelementptr i8, ptr %0, i64 408
  %73 = getelementptr i8, ptr %0, i64 248
  %74 = getelementptr i8, ptr %0, i64 104
  %75 = getelementptr i8, ptr %0, i64 112
  %76 = getelementptr i8, ptr %0, i64 328
  %77 = getelementptr i8, ptr %0, i64 152
  %78 = getelementptr i8, ptr %0, i64 176
  %79 = getelementptr i8, ptr %0, i64 184
  %80 = getelementptr i8, ptr %0, i64 200
  %81 = getelementptr i8, ptr %0, i64 344
  %82 = getelementptr i8, ptr %0, i64 352
  %83 = getelementptr i8, ptr %0, i64 192
  br label %84
84:
  %85 = phi i64 [ %42, %30 ], [ %461, %2011 ]
  %86 = phi i64 [ %44, %30 ], [ %2013, %2011 ]
  br label %87
87:
  %88 = load i64, ptr %45, align 8
  %89 = icmp eq i64 %85, %88
  br i1 %89, label %90, label %146
90:
  %91 = load i64, ptr %13, align 8
  %92 = icmp sgt i64 %91, 1
  br i1 %92, label %2067, label %93
93:
  %94 = load i64, ptr %64, align 8
  %95 = icmp eq i64 %94, 0
  br i1 %95, label %96, label %2067
96:
  %97 = load i64, ptr %47, align 8
  %98 = icmp eq i64 %97, %85
  br i1 %98, label %2067, label %99
99:
  %100 = load i64, ptr %78, align 8
  %101 = load i64, ptr %79, align 8
  %102 = icmp eq i64 %100, %101
  br i1 %102, label %2067, label %103
103:
  %104 = load i64, ptr %80, align 8
  %105 = icmp eq i64 %104, 1024
  br i1 %105, label %2067, label %106
106:
  %107 = load i64, ptr %46, align 8
  %108 = inttoptr i64 %107 to ptr
  %109 = load i64, ptr %108, align 8
  %110 = icmp eq i64 %109, 0
  br i1 %110, label %111, label %2067
111:
  %112 = load i64, ptr %81, align 8
  %113 = load i64, ptr %76, align 8
  %114 = inttoptr i64 %112 to ptr
  store i64 %113, ptr %114, align 8
  %115 = load i64, ptr %9, align 8
  %116 = inttoptr i64 %115 to ptr
  %117 = load i64, ptr %116, align 8
  %118 = add i64 %112, 8
  %119 = inttoptr i64 %118 to ptr
  store i64 %117, ptr %119, align 8
  %120 = load i64, ptr %82, align 8
  %121 = icmp slt i64 %120, 1
  br i1 %121, label %135, label %122
122:
  %123 = add i64 %112, 16
  br label %124
124:
  %125 = phi i64 [ 0, %122 ], [ %126, %124 ]
  %126 = add nuw nsw i64 %125, 1
  %127 = shl i64 %125, 3
  %128 = load i64, ptr %19, align 8
  %129 = add i64 %128, %127
  %130 = inttoptr i64 %129 to ptr
  %131 = load i64, ptr %130, align 8
  %132 = add i64 %123, %127
  %133 = inttoptr i64 %132 to ptr
  store i64 %131, ptr %133, align 8
  %134 = icmp eq i64 %126, %120
  br i1 %134, label %135, label %124
135:
  %136 = load i64, ptr %83, align 8
  %137 = load i64, ptr %80, align 8
  %138 = load i64, ptr %47, align 8
  %139 = shl i64 %137, 3
  %140 = add i64 %139, %136
  %141 = inttoptr i64 %140 to ptr
  store i64 %138, ptr %141, align 8
  %142 = load i64, ptr %80, align 8
  %143 = add nsw i64 %142, 1
  store i64 %143, ptr %80, align 8
  %144 = load i64, ptr %78, align 8
  %145 = add nsw i64 %144, 1
  store i64 %145, ptr %78, align 8
  store i64 %138, ptr %45, align 8
  br label %87
146:
  %147 = icmp slt i64 %86, 1
  br i1 %147, label %2067, label %148
148:
  %149 = load i64, ptr %46, align 8
  %150 = inttoptr i64 %149 to ptr
  %151 = load i64, ptr %150, align 8
  %152 = icmp eq i64 %151, 0
  br i1 %152, label %153, label %2067
153:
  %154 = load i64, ptr %47, align 8
  %155 = add i64 %48, %154
  %156 = load i64, ptr %49, align 8
  %157 = icmp sgt i64 %155, %156
  br i1 %157, label %2067, label %158
158:
  br i1 %50, label %159, label %186
159:
  %160 = load i64, ptr %13, align 8
  %161 = icmp slt i64 %160, 1
  br i1 %161, label %178, label %162
162:
  %163 = load i64, ptr %32, align 8
  %164 = add i64 %163, 16
  %165 = load i64, ptr %11, align 8
  br label %166
166:
  %167 = phi i64 [ 0, %162 ], [ %176, %166 ]
  %168 = phi i64 [ 0, %162 ], [ %169, %166 ]
  %169 = add nuw nsw i64 %168, 1
  %170 = mul i64 %168, 24
  %171 = add i64 %164, %170
  %172 = inttoptr i64 %171 to ptr
  %173 = load i64, ptr %172, align 8
  %174 = icmp eq i64 %168, %165
  %175 = tail call i64 @llvm.smax.i64(i64 %173, i64 %167)
  %176 = select i1 %174, i64 %167, i64 %175
  %177 = icmp eq i64 %169, %160
  br i1 %177, label %178, label %166
178:
  %179 = phi i64 [ 0, %159 ], [ %176, %166 ]
  %180 = load i64, ptr %21, align 8
  %181 = add nsw i64 %180, %179
  %182 = load i64, ptr %7, align 8
  %183 = add nsw i64 %181, %182
  %184 = load i64, ptr %51, align 8
  %185 = icmp sgt i64 %183, %184
  br i1 %185, label %2067, label %186
186:
  %187 = icmp slt i64 %85, %88
  %188 = select i1 %187, i1 %52, i1 false
  br i1 %188, label %189, label %456
189:
  %190 = phi i64 [ %2056, %2054 ], [ %85, %186 ]
  %191 = phi i64 [ %2055, %2054 ], [ 0, %186 ]
  %192 = phi i64 [ %212, %2054 ], [ 0, %186 ]
  %193 = phi i64 [ %214, %2054 ], [ 0, %186 ]
  %194 = load i64, ptr %53, align 8
  %195 = mul nsw i64 %190, %6
  %196 = add nsw i64 %194, %195
  %197 = mul nsw i64 %191, %6
  %198 = add nsw i64 %197, %37
  %199 = load i64, ptr %54, align 8
  store i64 0, ptr %56, align 8
  store i64 0, ptr %58, align 8
  store i64 0, ptr %60, align 8
  %200 = tail call i64 %61(i64 %196, i64 %198, i64 %8, i64 %20, i64 %10, i64 %18)
  %201 = icmp sgt i64 %200, %8
  br i1 %201, label %202, label %206
202:
  store i64 %200, ptr %69, align 8
  %203 = load i64, ptr %46, align 8
  %204 = inttoptr i64 %203 to ptr
  %205 = load i64, ptr %204, align 8
  br label %448
206:
  %207 = load i64, ptr %54, align 8
  %208 = load i64, ptr %62, align 8
  %209 = add nsw i64 %208, %200
  %210 = sub i64 %192, %199
  %211 = add i64 %210, %207
  %212 = add i64 %211, %209
  %213 = add nsw i64 %193, 1
  %214 = add i64 %213, %209
  %215 = icmp eq i64 %209, 0
  br i1 %215, label %221, label %216
216:
  %217 = load i64, ptr %56, align 8
  %218 = load i64, ptr %58, align 8
  %219 = or i64 %218, %217
  %220 = icmp eq i64 %219, 0
  br i1 %220, label %358, label %221
221:
  %222 = load i64, ptr %9, align 8
  %223 = add i64 %222, 8
  %224 = inttoptr i64 %223 to ptr
  %225 = load i64, ptr %224, align 8
  %226 = add i64 %222, 16
  %227 = inttoptr i64 %226 to ptr
  %228 = load i64, ptr %227, align 8
  %229 = icmp eq i64 %228, 0
  br i1 %229, label %356, label %230
230:
  %231 = add nsw i64 %190, 1
  br label %232
232:
  %233 = phi i64 [ %273, %271 ], [ 64, %230 ]
  %234 = phi i64 [ %272, %271 ], [ %228, %230 ]
  %235 = and i64 %234, 1
  %236 = icmp eq i64 %235, 0
  br i1 %236, label %271, label %237
237:
  %238 = load i64, ptr %63, align 8
  %239 = shl i64 %233, 3
  %240 = add i64 %238, %239
  %241 = inttoptr i64 %240 to ptr
  %242 = load i64, ptr %241, align 8
  %243 = icmp slt i64 %242, 1
  br i1 %243, label %269, label %244
244:
  %245 = add nsw i64 %242, -1
  %246 = load i64, ptr %53, align 8
  %247 = load i64, ptr %0, align 8
  %248 = shl nsw i64 %247, 3
  %249 = mul nsw i64 %248, %190
  %250 = add nsw i64 %249, %246
  %251 = mul nsw i64 %248, %245
  %252 = add nsw i64 %251, %246
  %253 = tail call i64 @llvm.smax.i64(i64 %247, i64 0)
  br label %254
254:
  %255 = phi i64 [ 0, %244 ], [ %260, %259 ]
  %256 = icmp eq i64 %255, %253
  br i1 %256, label %270, label %259
257:
  %258 = icmp ult i64 %264, %267
  br i1 %258, label %269, label %270
259:
  %260 = add nuw i64 %255, 1
  %261 = shl i64 %255, 3
  %262 = add i64 %250, %261
  %263 = inttoptr i64 %262 to ptr
  %264 = load i64, ptr %263, align 8
  %265 = add i64 %252, %261
  %266 = inttoptr i64 %265 to ptr
  %267 = load i64, ptr %266, align 8
  %268 = icmp eq i64 %264, %267
  br i1 %268, label %254, label %257
269:
  store i64 %231, ptr %241, align 8
  br label %270
270:
  store i64 1, ptr %64, align 8
  br label %271
271:
  %272 = ashr i64 %234, 1
  %273 = add nuw nsw i64 %233, 1
  %274 = icmp eq i64 %272, 0
  br i1 %274, label %356, label %232
275:
  %276 = icmp slt i64 %225, 1048577
  %277 = shl i64 %225, 3
  %278 = add i64 %277, 1024
  %279 = select i1 %276, i64 %278, i64 8389632
  %280 = load i64, ptr %63, align 8
  %281 = add i64 %280, %279
  %282 = inttoptr i64 %281 to ptr
  %283 = load i64, ptr %282, align 8
  %284 = icmp slt i64 %283, 1
  br i1 %284, label %352, label %285
285:
  %286 = add nsw i64 %283, -1
  %287 = load i64, ptr %53, align 8
  %288 = load i64, ptr %0, align 8
  %289 = shl nsw i64 %288, 3
  %290 = mul nsw i64 %289, %190
  %291 = add nsw i64 %290, %287
  %292 = mul nsw i64 %289, %286
  %293 = add nsw i64 %292, %287
  %294 = tail call i64 @llvm.smax.i64(i64 %288, i64 0)
  br label %295
295:
  %296 = phi i64 [ 0, %285 ], [ %301, %300 ]
  %297 = icmp eq i64 %296, %294
  br i1 %297, label %355, label %300
298:
  %299 = icmp ult i64 %305, %308
  br i1 %299, label %352, label %355
300:
  %301 = add nuw i64 %296, 1
  %302 = shl i64 %296, 3
  %303 = add i64 %291, %302
  %304 = inttoptr i64 %303 to ptr
  %305 = load i64, ptr %304, align 8
  %306 = add i64 %293, %302
  %307 = inttoptr i64 %306 to ptr
  %308 = load i64, ptr %307, align 8
  %309 = icmp eq i64 %305, %308
  br i1 %309, label %295, label %298
310:
  %311 = icmp eq i64 %207, %199
  %312 = select i1 %215, i1 %311, i1 false
  br i1 %312, label %313, label %358
313:
  %314 = add i64 %222, 24
  %315 = inttoptr i64 %314 to ptr
  %316 = load i64, ptr %315, align 8
  %317 = icmp eq i64 %316, 0
  br i1 %317, label %318, label %358
318:
  %319 = load i64, ptr %65, align 8
  %320 = icmp eq i64 %319, 0
  br i1 %320, label %358, label %321
321:
  %322 = load i64, ptr %63, align 8
  %323 = add i64 %322, 1024
  %324 = inttoptr i64 %323 to ptr
  %325 = load i64, ptr %324, align 8
  %326 = icmp slt i64 %325, 1
  br i1 %326, label %352, label %327
327:
  %328 = add nsw i64 %325, -1
  %329 = load i64, ptr %53, align 8
  %330 = load i64, ptr %0, align 8
  %331 = shl nsw i64 %330, 3
  %332 = mul nsw i64 %331, %190
  %333 = add nsw i64 %332, %329
  %334 = mul nsw i64 %331, %328
  %335 = add nsw i64 %334, %329
  %336 = tail call i64 @llvm.smax.i64(i64 %330, i64 0)
  br label %337
337:
  %338 = phi i64 [ 0, %327 ], [ %343, %342 ]
  %339 = icmp eq i64 %338, %336
  br i1 %339, label %355, label %342
340:
  %341 = icmp ult i64 %347, %350
  br i1 %341, label %352, label %355
342:
  %343 = add nuw i64 %338, 1
  %344 = shl i64 %338, 3
  %345 = add i64 %333, %344
  %346 = inttoptr i64 %345 to ptr
  %347 = load i64, ptr %346, align 8
  %348 = add i64 %335, %344
  %349 = inttoptr i64 %348 to ptr
  %350 = load i64, ptr %349, align 8
  %351 = icmp eq i64 %347, %350
  br i1 %351, label %337, label %340
352:
  %353 = phi ptr [ %282, %275 ], [ %282, %298 ], [ %324, %340 ], [ %324, %321 ]
  %354 = add nsw i64 %190, 1
  store i64 %354, ptr %353, align 8
  br label %355
355:
  store i64 1, ptr %64, align 8
  br label %358
356:
  %357 = icmp eq i64 %225, 0
  br i1 %357, label %310, label %275
358:
  %359 = load i64, ptr %66, align 8
  %360 = icmp eq i64 %359, 0
  br i1 %360, label %419, label %361
361:
  %362 = load i64, ptr %67, align 8
  %363 = load i64, ptr %68, align 8
  %364 = load i64, ptr %0, align 8
  %365 = and i64 %364, 1
  %366 = icmp eq i64 %365, 0
  br i1 %366, label %373, label %367
367:
  %368 = shl i64 %364, 3
  %369 = add i64 %196, -8
  %370 = add i64 %369, %368
  %371 = inttoptr i64 %370 to ptr
  %372 = load i64, ptr %371, align 8
  br label %373
373:
  %374 = phi i64 [ %372, %367 ], [ -7046029254386353131, %361 ]
  %375 = icmp slt i64 %364, 2
  br i1 %375, label %376, label %385
376:
  %377 = phi i64 [ %374, %385 ], [ %374, %373 ], [ %417, %395 ]
  %378 = mul i64 %377, -2960836687051489901
  %379 = lshr i64 %378, 49
  %380 = and i64 %379, %363
  %381 = shl i64 %364, 3
  %382 = mul i64 %381, %380
  %383 = add nsw i64 %382, %362
  %384 = icmp sgt i64 %364, 3
  br i1 %384, label %2020, label %2031
385:
  %386 = add nsw i64 %364, -1
  %387 = and i64 %386, -9223372036854775807
  %388 = icmp eq i64 %387, 1
  %389 = lshr i64 %386, 1
  %390 = zext i1 %388 to i64
  %391 = add nuw nsw i64 %389, %390
  %392 = icmp eq i64 %391, 0
  br i1 %392, label %376, label %393
393:
  %394 = add i64 %196, 8
  br label %395
395:
  %396 = phi i64 [ %374, %393 ], [ %417, %395 ]
  %397 = phi i64 [ %391, %393 ], [ %399, %395 ]
  %398 = phi i64 [ 0, %393 ], [ %400, %395 ]
  %399 = add nsw i64 %397, -1
  %400 = add nuw i64 %398, 2
  %401 = shl i64 %398, 3
  %402 = add i64 %401, %196
  %403 = inttoptr i64 %402 to ptr
  %404 = load i64, ptr %403, align 8
  %405 = xor i64 %404, -2960836687051489901
  %406 = add i64 %394, %401
  %407 = inttoptr i64 %406 to ptr
  %408 = load i64, ptr %407, align 8
  %409 = add i64 %398, -7046029254386353131
  %410 = xor i64 %408, %409
  %411 = zext i64 %405 to i128
  %412 = zext i64 %410 to i128
  %413 = mul nuw i128 %412, %411
  %414 = lshr i128 %413, 64
  %415 = xor i128 %414, %413
  %416 = trunc i128 %415 to i64
  %417 = xor i64 %396, %416
  %418 = icmp samesign ugt i64 %397, 1
  br i1 %418, label %395, label %376
419:
  %420 = phi i64 [ %2053, %2052 ], [ %200, %358 ]
  %421 = mul nsw i64 %190, %14
  %422 = add nsw i64 %421, %12
  %423 = trunc i64 %422 to i32
  %424 = insertelement <24 x i32> poison, i32 %423, i64 0
  %425 = shufflevector <24 x i32> %424, <24 x i32> poison, <24 x i32> zeroinitializer
  %426 = shl i64 %191, 2
  %427 = add i64 %426, %40
  %428 = inttoptr i64 %427 to ptr
  store <24 x i32> %425, ptr %428, align 4
  %429 = add i64 %420, -24
  %430 = icmp slt i64 %429, 1
  br i1 %430, label %2054, label %431
431:
  %432 = urem i64 %429, 24
  %433 = icmp ne i64 %432, 0
  %434 = udiv i64 %429, 24
  %435 = zext i1 %433 to i64
  %436 = add nuw nsw i64 %434, %435
  %437 = icmp eq i64 %436, 0
  br i1 %437, label %2054, label %438
438:
  %439 = phi i64 [ %441, %438 ], [ %436, %431 ]
  %440 = phi i64 [ %442, %438 ], [ 24, %431 ]
  %441 = add nsw i64 %439, -1
  %442 = add i64 %440, 24
  %443 = add nsw i64 %440, %191
  %444 = shl i64 %443, 2
  %445 = add i64 %444, %40
  %446 = inttoptr i64 %445 to ptr
  store <24 x i32> %425, ptr %446, align 4
  %447 = icmp samesign ugt i64 %439, 1
  br i1 %447, label %438, label %2054
448:
  %449 = phi i64 [ %205, %202 ], [ %2059, %2054 ]
  %450 = phi i64 [ %190, %202 ], [ %2056, %2054 ]
  %451 = phi i64 [ 4, %202 ], [ 0, %2054 ]
  %452 = phi i64 [ %191, %202 ], [ %2055, %2054 ]
  %453 = phi i64 [ %192, %202 ], [ %212, %2054 ]
  %454 = phi i64 [ %193, %202 ], [ %214, %2054 ]
  %455 = icmp eq i64 %449, 0
  br i1 %455, label %456, label %2067
456:
  %457 = phi i64 [ %454, %448 ], [ 0, %186 ]
  %458 = phi i64 [ %453, %448 ], [ 0, %186 ]
  %459 = phi i64 [ %452, %448 ], [ 0, %186 ]
  %460 = phi i64 [ %451, %448 ], [ 0, %186 ]
  %461 = phi i64 [ %450, %448 ], [ %85, %186 ]
  br i1 %31, label %462, label %696
462:
  %463 = load i64, ptr %0, align 8
  %464 = load i64, ptr %23, align 8
  %465 = load i64, ptr %71, align 8
  %466 = load i64, ptr %74, align 8
  %467 = load i64, ptr %75, align 8
  %468 = icmp sgt i64 %464, 4
  %469 = add i64 %464, -5
  %470 = icmp ult i64 %469, 8
  %471 = icmp slt i64 %459, 1
  br i1 %470, label %472, label %478
472:
  br i1 %471, label %1907, label %473
473:
  %474 = add nsw i64 %464, -4
  %475 = shl nuw nsw i64 %474, 2
  %476 = and i64 %475, 9223372036854775800
  %477 = shl nuw nsw i64 %474, 3
  br label %627
478:
  br i1 %471, label %1907, label %479
479:
  %480 = add nsw i64 %464, -1
  %481 = icmp slt i64 %464, 2
  %482 = and i64 %480, -9223372036854775807
  %483 = icmp eq i64 %482, 1
  %484 = icmp ugt i64 %480, 1
  %485 = zext i1 %484 to i64
  %486 = zext i1 %483 to i64
  %487 = add nuw nsw i64 %486, %485
  %488 = and i64 %464, 1
  %489 = icmp eq i64 %488, 0
  %490 = shl i64 %480, 3
  %491 = tail call i64 @llvm.usub.sat.i64(i64 %464, i64 12)
  %492 = icmp sgt i64 %491, 0
  %493 = shl nsw i64 %491, 3
  %494 = sub nsw i64 %464, %491
  %495 = shl i64 %494, 2
  %496 = and i64 %495, -8
  %497 = add i64 %496, -16
  %498 = shl i64 %464, 3
  %499 = add i64 %498, -32
  %500 = icmp eq i64 %487, 0
  %501 = select i1 %481, i1 true, i1 %500
  br label %672
502:
  br i1 %492, label %503, label %545
503:
  %504 = phi i64 [ %543, %503 ], [ 0, %502 ]
  %505 = phi i64 [ %542, %503 ], [ -7046029254386353131, %502 ]
  %506 = shl nsw i64 %504, 3
  %507 = add nsw i64 %506, %677
  %508 = inttoptr i64 %507 to ptr
  %509 = load <8 x i32>, ptr %508, align 8
  %510 = add i64 %507, 32
  %511 = inttoptr i64 %510 to ptr
  %512 = load <8 x i32>, ptr %511, align 8
  %513 = add i64 %507, 64
  %514 = inttoptr i64 %513 to ptr
  %515 = load <8 x i32>, ptr %514, align 8
  %516 = add <8 x i32> %509, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %517 = bitcast <8 x i32> %516 to <4 x i64>
  %518 = bitcast <8 x i32> %516 to <4 x i64>
  %519 = and <4 x i64> %518, splat (i64 4294967295)
  %520 = lshr <4 x i64> %517, splat (i64 32)
  %521 = mul nuw <4 x i64> %519, %520
  %522 = add <8 x i32> %512, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %523 = bitcast <8 x i32> %522 to <4 x i64>
  %524 = bitcast <8 x i32> %522 to <4 x i64>
  %525 = and <4 x i64> %524, splat (i64 4294967295)
  %526 = lshr <4 x i64> %523, splat (i64 32)
  %527 = mul nuw <4 x i64> %525, %526
  %528 = add <8 x i32> %515, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %529 = bitcast <8 x i32> %528 to <4 x i64>
  %530 = bitcast <8 x i32> %528 to <4 x i64>
  %531 = and <4 x i64> %530, splat (i64 4294967295)
  %532 = lshr <4 x i64> %529, splat (i64 32)
  %533 = mul nuw <4 x i64> %531, %532
  %534 = add <4 x i64> %527, %521
  %535 = add <4 x i64> %534, %533
  %536 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %535)
  %537 = xor i64 %536, %505
  %538 = zext i64 %537 to i128
  %539 = mul nuw i128 %538, 15485907386658061715
  %540 = lshr i128 %539, 64
  %541 = xor i128 %540, %539
  %542 = trunc i128 %541 to i64
  %543 = add nuw nsw i64 %504, 12
  %544 = icmp slt i64 %543, %491
  br i1 %544, label %503, label %545
545:
  %546 = phi i64 [ -7046029254386353131, %502 ], [ %542, %503 ]
  %547 = add nsw i64 %677, %493
  %548 = inttoptr i64 %547 to ptr
  %549 = load <8 x i32>, ptr %548, align 8
  %550 = add i64 %497, %547
  %551 = inttoptr i64 %550 to ptr
  %552 = load <8 x i32>, ptr %551, align 8
  %553 = add i64 %499, %677
  %554 = inttoptr i64 %553 to ptr
  %555 = load <8 x i32>, ptr %554, align 8
  %556 = add <8 x i32> %549, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %557 = bitcast <8 x i32> %556 to <4 x i64>
  %558 = bitcast <8 x i32> %556 to <4 x i64>
  %559 = and <4 x i64> %558, splat (i64 4294967295)
  %560 = lshr <4 x i64> %557, splat (i64 32)
  %561 = mul nuw <4 x i64> %559, %560
  %562 = add <8 x i32> %552, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %563 = bitcast <8 x i32> %562 to <4 x i64>
  %564 = bitcast <8 x i32> %562 to <4 x i64>
  %565 = and <4 x i64> %564, splat (i64 4294967295)
  %566 = lshr <4 x i64> %563, splat (i64 32)
  %567 = mul nuw <4 x i64> %565, %566
  %568 = add <8 x i32> %555, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %569 = bitcast <8 x i32> %568 to <4 x i64>
  %570 = bitcast <8 x i32> %568 to <4 x i64>
  %571 = and <4 x i64> %570, splat (i64 4294967295)
  %572 = lshr <4 x i64> %569, splat (i64 32)
  %573 = mul nuw <4 x i64> %571, %572
  %574 = add <4 x i64> %567, %561
  %575 = add <4 x i64> %574, %573
  %576 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %575)
  %577 = xor i64 %576, %546
  %578 = zext i64 %577 to i128
  %579 = mul nuw i128 %578, 15485907386658061715
  %580 = lshr i128 %579, 64
  %581 = xor i128 %580, %579
  %582 = trunc i128 %581 to i64
  br label %678
583:
  br i1 %501, label %584, label %601
584:
  %585 = phi i64 [ -7046029254386353131, %583 ], [ %623, %603 ]
  br i1 %489, label %591, label %586
586:
  %587 = add i64 %677, %490
  %588 = inttoptr i64 %587 to ptr
  %589 = load i64, ptr %588, align 8
  %590 = xor i64 %589, %585
  br label %591
591:
  %592 = phi i64 [ %590, %586 ], [ %585, %584 ]
  %593 = lshr i64 %592, 32
  %594 = xor i64 %593, %592
  %595 = mul i64 %594, -2960836687051489901
  %596 = lshr i64 %595, 32
  %597 = xor i64 %596, %595
  %598 = mul i64 %597, -2960836687051489901
  %599 = lshr i64 %598, 32
  %600 = xor i64 %599, %598
  br label %678
601:
  %602 = add i64 %677, 8
  br label %603
603:
  %604 = phi i64 [ -7046029254386353131, %601 ], [ %623, %603 ]
  %605 = phi i64 [ 0, %601 ], [ %608, %603 ]
  %606 = phi i64 [ %487, %601 ], [ %607, %603 ]
  %607 = add nsw i64 %606, -1
  %608 = add nuw nsw i64 %605, 2
  %609 = shl i64 %605, 3
  %610 = add i64 %609, %677
  %611 = inttoptr i64 %610 to ptr
  %612 = load i64, ptr %611, align 8
  %613 = xor i64 %612, -2960836687051489901
  %614 = add i64 %602, %609
  %615 = inttoptr i64 %614 to ptr
  %616 = load i64, ptr %615, align 8
  %617 = xor i64 %616, %604
  %618 = zext i64 %613 to i128
  %619 = zext i64 %617 to i128
  %620 = mul nuw i128 %619, %618
  %621 = lshr i128 %620, 64
  %622 = xor i128 %621, %620
  %623 = trunc i128 %622 to i64
  %624 = icmp sgt i64 %606, 1
  br i1 %624, label %603, label %584
625:
  %626 = sub nsw i64 64, %467
  br label %684
627:
  %628 = phi i64 [ 0, %473 ], [ %629, %627 ]
  %629 = add nuw nsw i64 %628, 1
  %630 = shl i64 %628, 3
  %631 = mul nsw i64 %630, %463
  %632 = add nsw i64 %631, %37
  %633 = inttoptr i64 %632 to ptr
  %634 = load <8 x i32>, ptr %633, align 8
  %635 = add i64 %632, %476
  %636 = inttoptr i64 %635 to ptr
  %637 = load <8 x i32>, ptr %636, align 8
  %638 = add i64 %632, %477
  %639 = inttoptr i64 %638 to ptr
  %640 = load <8 x i32>, ptr %639, align 8
  %641 = add <8 x i32> %634, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %642 = bitcast <8 x i32> %641 to <4 x i64>
  %643 = bitcast <8 x i32> %641 to <4 x i64>
  %644 = and <4 x i64> %643, splat (i64 4294967295)
  %645 = lshr <4 x i64> %642, splat (i64 32)
  %646 = mul nuw <4 x i64> %644, %645
  %647 = add <8 x i32> %637, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %648 = bitcast <8 x i32> %647 to <4 x i64>
  %649 = bitcast <8 x i32> %647 to <4 x i64>
  %650 = and <4 x i64> %649, splat (i64 4294967295)
  %651 = lshr <4 x i64> %648, splat (i64 32)
  %652 = mul nuw <4 x i64> %650, %651
  %653 = add <8 x i32> %640, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %654 = bitcast <8 x i32> %653 to <4 x i64>
  %655 = bitcast <8 x i32> %653 to <4 x i64>
  %656 = and <4 x i64> %655, splat (i64 4294967295)
  %657 = lshr <4 x i64> %654, splat (i64 32)
  %658 = mul nuw <4 x i64> %656, %657
  %659 = add <4 x i64> %652, %646
  %660 = add <4 x i64> %659, %658
  %661 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %660)
  %662 = xor i64 %661, -7046029254386353131
  %663 = zext i64 %662 to i128
  %664 = mul nuw i128 %663, 15485907386658061715
  %665 = lshr i128 %664, 64
  %666 = xor i128 %665, %664
  %667 = trunc i128 %666 to i64
  %668 = or i64 %667, 4294967296
  %669 = add i64 %630, %465
  %670 = inttoptr i64 %669 to ptr
  store i64 %668, ptr %670, align 8
  %671 = icmp eq i64 %629, %459
  br i1 %671, label %625, label %627
672:
  %673 = phi i64 [ 0, %479 ], [ %674, %678 ]
  %674 = add nuw nsw i64 %673, 1
  %675 = shl i64 %673, 3
  %676 = mul nsw i64 %675, %463
  %677 = add nsw i64 %676, %37
  br i1 %468, label %502, label %583
678:
  %679 = phi i64 [ %582, %545 ], [ %600, %591 ]
  %680 = or i64 %679, 4294967296
  %681 = add i64 %675, %465
  %682 = inttoptr i64 %681 to ptr
  store i64 %680, ptr %682, align 8
  %683 = icmp eq i64 %674, %459
  br i1 %683, label %625, label %672
684:
  %685 = phi i64 [ 0, %625 ], [ %686, %684 ]
  %686 = add nuw nsw i64 %685, 1
  %687 = shl i64 %685, 3
  %688 = add i64 %687, %465
  %689 = inttoptr i64 %688 to ptr
  %690 = load i64, ptr %689, align 8
  %691 = lshr i64 %690, %626
  %692 = shl nsw i64 %691, 6
  %693 = add nsw i64 %692, %466
  %694 = inttoptr i64 %693 to ptr
  tail call void @llvm.prefetch.p0(ptr %694, i32 0, i32 3, i32 1)
  %695 = icmp eq i64 %686, %459
  br i1 %695, label %1907, label %684
696:
  %697 = load i64, ptr %70, align 8
  %698 = icmp eq i64 %16, %697
  br i1 %698, label %703, label %699
699:
  %700 = load i64, ptr %66, align 8
  %701 = icmp eq i64 %700, 0
  %702 = select i1 %701, i64 %461, i64 %85
  br label %703
703:
  %704 = phi i64 [ %85, %696 ], [ %702, %699 ]
  %705 = load i64, ptr %0, align 8
  %706 = load i64, ptr %71, align 8
  %707 = load i64, ptr %72, align 8
  %708 = load i64, ptr %73, align 8
  %709 = load i64, ptr %68, align 8
  switch i64 %705, label %1401 [
    i64 1, label %710
    i64 2, label %837
    i64 3, label %1004
    i64 4, label %1197
  ]
710:
  %711 = load i64, ptr %53, align 8
  %712 = load i64, ptr %74, align 8
  %713 = load i64, ptr %13, align 8
  %714 = icmp eq i64 %713, 1
  br i1 %714, label %715, label %718
715:
  %716 = load i64, ptr %75, align 8
  %717 = sub nsw i64 64, %716
  br label %718
718:
  %719 = phi i64 [ %717, %715 ], [ 63, %710 ]
  %720 = sub i64 %461, %704
  %721 = icmp slt i64 %720, 1
  br i1 %721, label %722, label %769
722:
  %723 = icmp sgt i64 %459, 0
  br i1 %723, label %785, label %1907
724:
  %725 = icmp eq i64 %835, 0
  br i1 %725, label %766, label %726
726:
  %727 = phi i64 [ %764, %726 ], [ %808, %724 ]
  %728 = phi i64 [ %732, %726 ], [ %835, %724 ]
  %729 = tail call i64 @llvm.cttz.i64(i64 %728, i1 true)
  %730 = add nsw i64 %729, %810
  %731 = add nsw i64 %728, -1
  %732 = and i64 %731, %728
  %733 = shl nsw i64 %730, 3
  %734 = add nsw i64 %733, %37
  %735 = inttoptr i64 %734 to ptr
  %736 = load i64, ptr %735, align 8
  %737 = xor i64 %736, -7046029254386353131
  %738 = lshr i64 %737, 32
  %739 = xor i64 %738, %737
  %740 = mul i64 %739, -2960836687051489901
  %741 = lshr i64 %740, 32
  %742 = xor i64 %741, %740
  %743 = mul i64 %742, -2960836687051489901
  %744 = lshr i64 %743, 32
  %745 = xor i64 %744, %743
  %746 = or i64 %745, 4294967296
  %747 = shl i64 %727, 3
  %748 = add i64 %747, %706
  %749 = inttoptr i64 %748 to ptr
  store i64 %746, ptr %749, align 8
  %750 = lshr i64 %746, %719
  %751 = shl nsw i64 %750, 6
  %752 = add nsw i64 %751, %712
  %753 = inttoptr i64 %752 to ptr
  tail call void @llvm.prefetch.p0(ptr %753, i32 0, i32 3, i32 1)
  %754 = add nsw i64 %747, %37
  %755 = load i64, ptr %735, align 8
  %756 = inttoptr i64 %754 to ptr
  store i64 %755, ptr %756, align 8
  %757 = shl i64 %730, 2
  %758 = add i64 %757, %40
  %759 = inttoptr i64 %758 to ptr
  %760 = load i32, ptr %759, align 4
  %761 = shl i64 %727, 2
  %762 = add i64 %761, %40
  %763 = inttoptr i64 %762 to ptr
  store i32 %760, ptr %763, align 4
  %764 = add nsw i64 %727, 1
  %765 = icmp eq i64 %732, 0
  br i1 %765, label %766, label %726
766:
  %767 = phi i64 [ %808, %724 ], [ %808, %807 ], [ %764, %726 ]
  %768 = icmp samesign ugt i64 %809, 1
  br i1 %768, label %807, label %1907
769:
  %770 = phi i64 [ %772, %769 ], [ %720, %718 ]
  %771 = phi i64 [ %773, %769 ], [ %704, %718 ]
  %772 = add nsw i64 %770, -1
  %773 = add i64 %771, 1
  %774 = shl nsw i64 %771, 3
  %775 = add nsw i64 %774, %711
  %776 = inttoptr i64 %775 to ptr
  %777 = load i64, ptr %776, align 8
  %778 = mul i64 %777, -2960836687051489901
  %779 = lshr i64 %778, 49
  %780 = and i64 %779, %709
  %781 = shl nuw nsw i64 %780, 3
  %782 = add nsw i64 %781, %708
  %783 = inttoptr i64 %782 to ptr
  store i64 %777, ptr %783, align 8
  %784 = icmp samesign ugt i64 %770, 1
  br i1 %784, label %769, label %722
785:
  %786 = phi i64 [ %787, %785 ], [ 0, %722 ]
  %787 = add nuw nsw i64 %786, 1
  %788 = shl i64 %786, 3
  %789 = add nsw i64 %788, %37
  %790 = inttoptr i64 %789 to ptr
  %791 = load i64, ptr %790, align 8
  %792 = mul i64 %791, -2960836687051489901
  %793 = lshr i64 %792, 49
  %794 = and i64 %793, %709
  %795 = shl nuw nsw i64 %794, 3
  %796 = add nsw i64 %795, %708
  %797 = add i64 %788, %707
  %798 = inttoptr i64 %797 to ptr
  store i64 %796, ptr %798, align 8
  %799 = icmp eq i64 %459, %787
  br i1 %799, label %800, label %785
800:
  %801 = urem i64 %459, 60
  %802 = icmp ne i64 %801, 0
  %803 = udiv i64 %459, 60
  %804 = zext i1 %802 to i64
  %805 = add nuw nsw i64 %803, %804
  %806 = icmp eq i64 %805, 0
  br i1 %806, label %1907, label %807
807:
  %808 = phi i64 [ %767, %766 ], [ 0, %800 ]
  %809 = phi i64 [ %811, %766 ], [ %805, %800 ]
  %810 = phi i64 [ %812, %766 ], [ 0, %800 ]
  %811 = add nsw i64 %809, -1
  %812 = add i64 %810, 60
  %813 = tail call i64 @llvm.smin.i64(i64 %812, i64 %459)
  %814 = sub i64 %813, %810
  %815 = icmp slt i64 %814, 1
  br i1 %815, label %766, label %816
816:
  %817 = phi i64 [ %835, %816 ], [ 0, %807 ]
  %818 = phi i64 [ %820, %816 ], [ %814, %807 ]
  %819 = phi i64 [ %821, %816 ], [ %810, %807 ]
  %820 = add nsw i64 %818, -1
  %821 = add i64 %819, 1
  %822 = shl i64 %819, 3
  %823 = add i64 %822, %707
  %824 = inttoptr i64 %823 to ptr
  %825 = load i64, ptr %824, align 8
  %826 = add nsw i64 %822, %37
  %827 = inttoptr i64 %826 to ptr
  %828 = load i64, ptr %827, align 8
  %829 = inttoptr i64 %825 to ptr
  %830 = load i64, ptr %829, align 8
  %831 = icmp ne i64 %828, %830
  %832 = zext i1 %831 to i64
  store i64 %828, ptr %829, align 8
  %833 = sub nsw i64 %819, %810
  %834 = shl nuw i64 %832, %833
  %835 = or i64 %834, %817
  %836 = icmp samesign ugt i64 %818, 1
  br i1 %836, label %816, label %724
837:
  %838 = load i64, ptr %53, align 8
  %839 = load i64, ptr %74, align 8
  %840 = load i64, ptr %13, align 8
  %841 = icmp eq i64 %840, 1
  br i1 %841, label %842, label %845
842:
  %843 = load i64, ptr %75, align 8
  %844 = sub nsw i64 64, %843
  br label %845
845:
  %846 = phi i64 [ %844, %842 ], [ 63, %837 ]
  %847 = sub i64 %461, %704
  %848 = icmp slt i64 %847, 1
  br i1 %848, label %849, label %907
849:
  %850 = icmp sgt i64 %459, 0
  br i1 %850, label %936, label %1907
851:
  %852 = icmp eq i64 %1002, 0
  br i1 %852, label %904, label %853
853:
  %854 = phi i64 [ %902, %853 ], [ %972, %851 ]
  %855 = phi i64 [ %874, %853 ], [ %1002, %851 ]
  %856 = tail call i64 @llvm.cttz.i64(i64 %855, i1 true)
  %857 = add nsw i64 %856, %974
  %858 = shl nsw i64 %857, 4
  %859 = add nsw i64 %858, %37
  %860 = add i64 %859, 8
  %861 = inttoptr i64 %859 to ptr
  %862 = load i64, ptr %861, align 8
  %863 = xor i64 %862, -2960836687051489901
  %864 = inttoptr i64 %860 to ptr
  %865 = load i64, ptr %864, align 8
  %866 = xor i64 %865, -7046029254386353131
  %867 = zext i64 %863 to i128
  %868 = zext i64 %866 to i128
  %869 = mul nuw i128 %868, %867
  %870 = lshr i128 %869, 64
  %871 = xor i128 %870, %869
  %872 = trunc i128 %871 to i64
  %873 = add nsw i64 %855, -1
  %874 = and i64 %873, %855
  %875 = lshr i64 %872, 32
  %876 = xor i64 %875, %872
  %877 = mul i64 %876, -2960836687051489901
  %878 = lshr i64 %877, 32
  %879 = xor i64 %878, %877
  %880 = mul i64 %879, -2960836687051489901
  %881 = lshr i64 %880, 32
  %882 = xor i64 %881, %880
  %883 = or i64 %882, 4294967296
  %884 = shl i64 %854, 3
  %885 = add i64 %884, %706
  %886 = inttoptr i64 %885 to ptr
  store i64 %883, ptr %886, align 8
  %887 = lshr i64 %883, %846
  %888 = shl nsw i64 %887, 6
  %889 = add nsw i64 %888, %839
  %890 = inttoptr i64 %889 to ptr
  tail call void @llvm.prefetch.p0(ptr %890, i32 0, i32 3, i32 1)
  %891 = shl nsw i64 %854, 4
  %892 = add nsw i64 %891, %37
  %893 = load <2 x i64>, ptr %861, align 8
  %894 = inttoptr i64 %892 to ptr
  store <2 x i64> %893, ptr %894, align 8
  %895 = shl i64 %857, 2
  %896 = add i64 %895, %40
  %897 = inttoptr i64 %896 to ptr
  %898 = load i32, ptr %897, align 4
  %899 = shl i64 %854, 2
  %900 = add i64 %899, %40
  %901 = inttoptr i64 %900 to ptr
  store i32 %898, ptr %901, align 4
  %902 = add nsw i64 %854, 1
  %903 = icmp eq i64 %874, 0
  br i1 %903, label %904, label %853
904:
  %905 = phi i64 [ %972, %851 ], [ %972, %971 ], [ %902, %853 ]
  %906 = icmp samesign ugt i64 %973, 1
  br i1 %906, label %971, label %1907
907:
  %908 = phi i64 [ %926, %907 ], [ %847, %845 ]
  %909 = phi i64 [ %927, %907 ], [ %704, %845 ]
  %910 = shl nsw i64 %909, 4
  %911 = add nsw i64 %910, %838
  %912 = add i64 %911, 8
  %913 = inttoptr i64 %911 to ptr
  %914 = load i64, ptr %913, align 8
  %915 = xor i64 %914, -2960836687051489901
  %916 = inttoptr i64 %912 to ptr
  %917 = load i64, ptr %916, align 8
  %918 = xor i64 %917, -7046029254386353131
  %919 = zext i64 %915 to i128
  %920 = zext i64 %918 to i128
  %921 = mul nuw i128 %920, %919
  %922 = lshr i128 %921, 64
  %923 = xor i128 %922, %921
  %924 = trunc i128 %923 to i64
  %925 = xor i64 %924, -7046029254386353131
  %926 = add nsw i64 %908, -1
  %927 = add i64 %909, 1
  %928 = mul i64 %925, -2960836687051489901
  %929 = lshr i64 %928, 49
  %930 = and i64 %929, %709
  %931 = shl nuw nsw i64 %930, 4
  %932 = add nsw i64 %931, %708
  %933 = load <2 x i64>, ptr %913, align 8
  %934 = inttoptr i64 %932 to ptr
  store <2 x i64> %933, ptr %934, align 8
  %935 = icmp samesign ugt i64 %908, 1
  br i1 %935, label %907, label %849
936:
  %937 = phi i64 [ %954, %936 ], [ 0, %849 ]
  %938 = shl nsw i64 %937, 4
  %939 = add nsw i64 %938, %37
  %940 = add i64 %939, 8
  %941 = inttoptr i64 %939 to ptr
  %942 = load i64, ptr %941, align 8
  %943 = xor i64 %942, -2960836687051489901
  %944 = inttoptr i64 %940 to ptr
  %945 = load i64, ptr %944, align 8
  %946 = xor i64 %945, -7046029254386353131
  %947 = zext i64 %943 to i128
  %948 = zext i64 %946 to i128
  %949 = mul nuw i128 %948, %947
  %950 = lshr i128 %949, 64
  %951 = xor i128 %950, %949
  %952 = trunc i128 %951 to i64
  %953 = xor i64 %952, -7046029254386353131
  %954 = add nuw nsw i64 %937, 1
  %955 = mul i64 %953, -2960836687051489901
  %956 = lshr i64 %955, 49
  %957 = and i64 %956, %709
  %958 = shl nuw nsw i64 %957, 4
  %959 = add nsw i64 %958, %708
  %960 = shl i64 %937, 3
  %961 = add i64 %960, %707
  %962 = inttoptr i64 %961 to ptr
  store i64 %959, ptr %962, align 8
  %963 = icmp eq i64 %459, %954
  br i1 %963, label %964, label %936
964:
  %965 = urem i64 %459, 60
  %966 = icmp ne i64 %965, 0
  %967 = udiv i64 %459, 60
  %968 = zext i1 %966 to i64
  %969 = add nuw nsw i64 %967, %968
  %970 = icmp eq i64 %969, 0
  br i1 %970, label %1907, label %971
971:
  %972 = phi i64 [ %905, %904 ], [ 0, %964 ]
  %973 = phi i64 [ %975, %904 ], [ %969, %964 ]
  %974 = phi i64 [ %976, %904 ], [ 0, %964 ]
  %975 = add nsw i64 %973, -1
  %976 = add i64 %974, 60
  %977 = tail call i64 @llvm.smin.i64(i64 %976, i64 %459)
  %978 = sub i64 %977, %974
  %979 = icmp slt i64 %978, 1
  br i1 %979, label %904, label %980
980:
  %981 = phi i64 [ %1002, %980 ], [ 0, %971 ]
  %982 = phi i64 [ %984, %980 ], [ %978, %971 ]
  %983 = phi i64 [ %985, %980 ], [ %974, %971 ]
  %984 = add nsw i64 %982, -1
  %985 = add i64 %983, 1
  %986 = shl i64 %983, 3
  %987 = add i64 %986, %707
  %988 = inttoptr i64 %987 to ptr
  %989 = load i64, ptr %988, align 8
  %990 = shl nsw i64 %983, 4
  %991 = add nsw i64 %990, %37
  %992 = inttoptr i64 %991 to ptr
  %993 = load <2 x i64>, ptr %992, align 8
  %994 = inttoptr i64 %989 to ptr
  %995 = load <2 x i64>, ptr %994, align 8
  %996 = icmp ne <2 x i64> %993, %995
  %997 = bitcast <2 x i1> %996 to i2
  %998 = icmp ne i2 %997, 0
  %999 = zext i1 %998 to i64
  store <2 x i64> %993, ptr %994, align 8
  %1000 = sub nsw i64 %983, %974
  %1001 = shl nuw i64 %999, %1000
  %1002 = or i64 %1001, %981
  %1003 = icmp samesign ugt i64 %982, 1
  br i1 %1003, label %980, label %851
1004:
  %1005 = load i64, ptr %53, align 8
  %1006 = load i64, ptr %74, align 8
  %1007 = load i64, ptr %13, align 8
  %1008 = icmp eq i64 %1007, 1
  br i1 %1008, label %1009, label %1012
1009:
  %1010 = load i64, ptr %75, align 8
  %1011 = sub nsw i64 64, %1010
  br label %1012
1012:
  %1013 = phi i64 [ %1011, %1009 ], [ 63, %1004 ]
  %1014 = sub i64 %461, %704
  %1015 = icmp slt i64 %1014, 1
  br i1 %1015, label %1016, label %1081
1016:
  %1017 = icmp sgt i64 %459, 0
  br i1 %1017, label %1116, label %1907
1018:
  %1019 = icmp eq i64 %1195, 0
  br i1 %1019, label %1078, label %1020
1020:
  %1021 = phi i64 [ %1076, %1020 ], [ %1155, %1018 ]
  %1022 = phi i64 [ %1041, %1020 ], [ %1195, %1018 ]
  %1023 = tail call i64 @llvm.cttz.i64(i64 %1022, i1 true)
  %1024 = add nsw i64 %1023, %1157
  %1025 = mul nsw i64 %1024, 24
  %1026 = add nsw i64 %1025, %37
  %1027 = add i64 %1026, 8
  %1028 = inttoptr i64 %1026 to ptr
  %1029 = load i64, ptr %1028, align 8
  %1030 = xor i64 %1029, -2960836687051489901
  %1031 = inttoptr i64 %1027 to ptr
  %1032 = load i64, ptr %1031, align 8
  %1033 = xor i64 %1032, -7046029254386353131
  %1034 = zext i64 %1030 to i128
  %1035 = zext i64 %1033 to i128
  %1036 = mul nuw i128 %1035, %1034
  %1037 = lshr i128 %1036, 64
  %1038 = xor i128 %1037, %1036
  %1039 = trunc i128 %1038 to i64
  %1040 = add nsw i64 %1022, -1
  %1041 = and i64 %1040, %1022
  %1042 = add i64 %1026, 16
  %1043 = inttoptr i64 %1042 to ptr
  %1044 = load i64, ptr %1043, align 8
  %1045 = xor i64 %1044, %1039
  %1046 = lshr i64 %1045, 32
  %1047 = xor i64 %1046, %1045
  %1048 = mul i64 %1047, -2960836687051489901
  %1049 = lshr i64 %1048, 32
  %1050 = xor i64 %1049, %1048
  %1051 = mul i64 %1050, -2960836687051489901
  %1052 = lshr i64 %1051, 32
  %1053 = xor i64 %1052, %1051
  %1054 = or i64 %1053, 4294967296
  %1055 = shl i64 %1021, 3
  %1056 = add i64 %1055, %706
  %1057 = inttoptr i64 %1056 to ptr
  store i64 %1054, ptr %1057, align 8
  %1058 = lshr i64 %1054, %1013
  %1059 = shl nsw i64 %1058, 6
  %1060 = add nsw i64 %1059, %1006
  %1061 = inttoptr i64 %1060 to ptr
  tail call void @llvm.prefetch.p0(ptr %1061, i32 0, i32 3, i32 1)
  %1062 = mul nsw i64 %1021, 24
  %1063 = add nsw i64 %1062, %37
  %1064 = load <2 x i64>, ptr %1028, align 8
  %1065 = inttoptr i64 %1063 to ptr
  store <2 x i64> %1064, ptr %1065, align 8
  %1066 = load i64, ptr %1043, align 8
  %1067 = add i64 %1063, 16
  %1068 = inttoptr i64 %1067 to ptr
  store i64 %1066, ptr %1068, align 8
  %1069 = shl i64 %1024, 2
  %1070 = add i64 %1069, %40
  %1071 = inttoptr i64 %1070 to ptr
  %1072 = load i32, ptr %1071, align 4
  %1073 = shl i64 %1021, 2
  %1074 = add i64 %1073, %40
  %1075 = inttoptr i64 %1074 to ptr
  store i32 %1072, ptr %1075, align 4
  %1076 = add nsw i64 %1021, 1
  %1077 = icmp eq i64 %1041, 0
  br i1 %1077, label %1078, label %1020
1078:
  %1079 = phi i64 [ %1155, %1018 ], [ %1155, %1154 ], [ %1076, %1020 ]
  %1080 = icmp samesign ugt i64 %1156, 1
  br i1 %1080, label %1154, label %1907
1081:
  %1082 = phi i64 [ %1103, %1081 ], [ %1014, %1012 ]
  %1083 = phi i64 [ %1104, %1081 ], [ %704, %1012 ]
  %1084 = mul nsw i64 %1083, 24
  %1085 = add nsw i64 %1084, %1005
  %1086 = add i64 %1085, 16
  %1087 = inttoptr i64 %1086 to ptr
  %1088 = load i64, ptr %1087, align 8
  %1089 = add i64 %1085, 8
  %1090 = inttoptr i64 %1085 to ptr
  %1091 = load i64, ptr %1090, align 8
  %1092 = xor i64 %1091, -2960836687051489901
  %1093 = inttoptr i64 %1089 to ptr
  %1094 = load i64, ptr %1093, align 8
  %1095 = xor i64 %1094, -7046029254386353131
  %1096 = zext i64 %1092 to i128
  %1097 = zext i64 %1095 to i128
  %1098 = mul nuw i128 %1097, %1096
  %1099 = lshr i128 %1098, 64
  %1100 = xor i128 %1099, %1098
  %1101 = trunc i128 %1100 to i64
  %1102 = xor i64 %1088, %1101
  %1103 = add nsw i64 %1082, -1
  %1104 = add i64 %1083, 1
  %1105 = mul i64 %1102, -2960836687051489901
  %1106 = lshr i64 %1105, 49
  %1107 = and i64 %1106, %709
  %1108 = mul nuw nsw i64 %1107, 24
  %1109 = add nsw i64 %1108, %708
  %1110 = load <2 x i64>, ptr %1090, align 8
  %1111 = inttoptr i64 %1109 to ptr
  store <2 x i64> %1110, ptr %1111, align 8
  %1112 = load i64, ptr %1087, align 8
  %1113 = add i64 %1109, 16
  %1114 = inttoptr i64 %1113 to ptr
  store i64 %1112, ptr %1114, align 8
  %1115 = icmp samesign ugt i64 %1082, 1
  br i1 %1115, label %1081, label %1016
1116:
  %1117 = phi i64 [ %1137, %1116 ], [ 0, %1016 ]
  %1118 = mul nuw nsw i64 %1117, 24
  %1119 = add nsw i64 %1118, %37
  %1120 = add i64 %1119, 16
  %1121 = inttoptr i64 %1120 to ptr
  %1122 = load i64, ptr %1121, align 8
  %1123 = add i64 %1119, 8
  %1124 = inttoptr i64 %1119 to ptr
  %1125 = load i64, ptr %1124, align 8
  %1126 = xor i64 %1125, -2960836687051489901
  %1127 = inttoptr i64 %1123 to ptr
  %1128 = load i64, ptr %1127, align 8
  %1129 = xor i64 %1128, -7046029254386353131
  %1130 = zext i64 %1126 to i128
  %1131 = zext i64 %1129 to i128
  %1132 = mul nuw i128 %1131, %1130
  %1133 = lshr i128 %1132, 64
  %1134 = xor i128 %1133, %1132
  %1135 = trunc i128 %1134 to i64
  %1136 = xor i64 %1122, %1135
  %1137 = add nuw nsw i64 %1117, 1
  %1138 = mul i64 %1136, -2960836687051489901
  %1139 = lshr i64 %1138, 49
  %1140 = and i64 %1139, %709
  %1141 = mul nuw nsw i64 %1140, 24
  %1142 = add nsw i64 %1141, %708
  %1143 = shl i64 %1117, 3
  %1144 = add i64 %1143, %707
  %1145 = inttoptr i64 %1144 to ptr
  store i64 %1142, ptr %1145, align 8
  %1146 = icmp eq i64 %459, %1137
  br i1 %1146, label %1147, label %1116
1147:
  %1148 = urem i64 %459, 60
  %1149 = icmp ne i64 %1148, 0
  %1150 = udiv i64 %459, 60
  %1151 = zext i1 %1149 to i64
  %1152 = add nuw nsw i64 %1150, %1151
  %1153 = icmp eq i64 %1152, 0
  br i1 %1153, label %1907, label %1154
1154:
  %1155 = phi i64 [ %1079, %1078 ], [ 0, %1147 ]
  %1156 = phi i64 [ %1158, %1078 ], [ %1152, %1147 ]
  %1157 = phi i64 [ %1159, %1078 ], [ 0, %1147 ]
  %1158 = add nsw i64 %1156, -1
  %1159 = add i64 %1157, 60
  %1160 = tail call i64 @llvm.smin.i64(i64 %1159, i64 %459)
  %1161 = sub i64 %1160, %1157
  %1162 = icmp slt i64 %1161, 1
  br i1 %1162, label %1078, label %1163
1163:
  %1164 = phi i64 [ %1195, %1163 ], [ 0, %1154 ]
  %1165 = phi i64 [ %1167, %1163 ], [ %1161, %1154 ]
  %1166 = phi i64 [ %1168, %1163 ], [ %1157, %1154 ]
  %1167 = add nsw i64 %1165, -1
  %1168 = add i64 %1166, 1
  %1169 = shl i64 %1166, 3
  %1170 = add i64 %1169, %707
  %1171 = inttoptr i64 %1170 to ptr
  %1172 = load i64, ptr %1171, align 8
  %1173 = mul nsw i64 %1166, 24
  %1174 = add nsw i64 %1173, %37
  %1175 = inttoptr i64 %1174 to ptr
  %1176 = load <2 x i64>, ptr %1175, align 8
  %1177 = inttoptr i64 %1172 to ptr
  %1178 = load <2 x i64>, ptr %1177, align 8
  %1179 = icmp ne <2 x i64> %1176, %1178
  %1180 = bitcast <2 x i1> %1179 to i2
  %1181 = add i64 %1174, 16
  %1182 = inttoptr i64 %1181 to ptr
  %1183 = load i64, ptr %1182, align 8
  %1184 = add i64 %1172, 16
  %1185 = inttoptr i64 %1184 to ptr
  %1186 = load i64, ptr %1185, align 8
  %1187 = icmp ne i64 %1183, %1186
  %1188 = zext i1 %1187 to i2
  %1189 = or i2 %1188, %1180
  %1190 = icmp ne i2 %1189, 0
  %1191 = zext i1 %1190 to i64
  store <2 x i64> %1176, ptr %1177, align 8
  %1192 = load i64, ptr %1182, align 8
  store i64 %1192, ptr %1185, align 8
  %1193 = sub nsw i64 %1166, %1157
  %1194 = shl nuw i64 %1191, %1193
  %1195 = or i64 %1194, %1164
  %1196 = icmp samesign ugt i64 %1165, 1
  br i1 %1196, label %1163, label %1018
1197:
  %1198 = load i64, ptr %53, align 8
  %1199 = load i64, ptr %74, align 8
  %1200 = load i64, ptr %13, align 8
  %1201 = icmp eq i64 %1200, 1
  br i1 %1201, label %1202, label %1205
1202:
  %1203 = load i64, ptr %75, align 8
  %1204 = sub nsw i64 64, %1203
  br label %1205
1205:
  %1206 = phi i64 [ %1204, %1202 ], [ 63, %1197 ]
  %1207 = sub i64 %461, %704
  %1208 = icmp slt i64 %1207, 1
  br i1 %1208, label %1245, label %1357
1209:
  %1210 = add nsw i64 %1358, -1
  %1211 = add i64 %1359, 1
  %1212 = mul i64 %1243, -2960836687051489901
  %1213 = lshr i64 %1212, 49
  %1214 = and i64 %1213, %709
  %1215 = shl nuw nsw i64 %1214, 5
  %1216 = add nsw i64 %1215, %708
  %1217 = inttoptr i64 %1361 to ptr
  %1218 = load <4 x i64>, ptr %1217, align 8
  %1219 = inttoptr i64 %1216 to ptr
  store <4 x i64> %1218, ptr %1219, align 8
  %1220 = icmp sgt i64 %1358, 1
  br i1 %1220, label %1357, label %1245
1221:
  %1222 = phi i64 [ -7046029254386353131, %1357 ], [ %1243, %1221 ]
  %1223 = phi i64 [ 2, %1357 ], [ %1225, %1221 ]
  %1224 = phi i64 [ 0, %1357 ], [ %1226, %1221 ]
  %1225 = add nsw i64 %1223, -1
  %1226 = add nuw nsw i64 %1224, 2
  %1227 = shl i64 %1224, 3
  %1228 = add i64 %1227, %1361
  %1229 = inttoptr i64 %1228 to ptr
  %1230 = load i64, ptr %1229, align 8
  %1231 = xor i64 %1230, -2960836687051489901
  %1232 = add i64 %1362, %1227
  %1233 = inttoptr i64 %1232 to ptr
  %1234 = load i64, ptr %1233, align 8
  %1235 = add nuw nsw i64 %1224, -7046029254386353131
  %1236 = xor i64 %1234, %1235
  %1237 = zext i64 %1231 to i128
  %1238 = zext i64 %1236 to i128
  %1239 = mul nuw i128 %1238, %1237
  %1240 = lshr i128 %1239, 64
  %1241 = xor i128 %1240, %1239
  %1242 = trunc i128 %1241 to i64
  %1243 = xor i64 %1222, %1242
  %1244 = icmp samesign ugt i64 %1223, 1
  br i1 %1244, label %1221, label %1209
1245:
  %1246 = icmp sgt i64 %459, 0
  br i1 %1246, label %1363, label %1907
1247:
  %1248 = add nuw nsw i64 %1364, 1
  %1249 = mul i64 %1280, -2960836687051489901
  %1250 = lshr i64 %1249, 49
  %1251 = and i64 %1250, %709
  %1252 = shl nuw nsw i64 %1251, 5
  %1253 = add nsw i64 %1252, %708
  %1254 = shl i64 %1364, 3
  %1255 = add i64 %1254, %707
  %1256 = inttoptr i64 %1255 to ptr
  store i64 %1253, ptr %1256, align 8
  %1257 = icmp eq i64 %459, %1248
  br i1 %1257, label %1282, label %1363
1258:
  %1259 = phi i64 [ -7046029254386353131, %1363 ], [ %1280, %1258 ]
  %1260 = phi i64 [ 2, %1363 ], [ %1262, %1258 ]
  %1261 = phi i64 [ 0, %1363 ], [ %1263, %1258 ]
  %1262 = add nsw i64 %1260, -1
  %1263 = add nuw nsw i64 %1261, 2
  %1264 = shl i64 %1261, 3
  %1265 = add i64 %1264, %1366
  %1266 = inttoptr i64 %1265 to ptr
  %1267 = load i64, ptr %1266, align 8
  %1268 = xor i64 %1267, -2960836687051489901
  %1269 = add i64 %1367, %1264
  %1270 = inttoptr i64 %1269 to ptr
  %1271 = load i64, ptr %1270, align 8
  %1272 = add nuw nsw i64 %1261, -7046029254386353131
  %1273 = xor i64 %1271, %1272
  %1274 = zext i64 %1268 to i128
  %1275 = zext i64 %1273 to i128
  %1276 = mul nuw i128 %1275, %1274
  %1277 = lshr i128 %1276, 64
  %1278 = xor i128 %1277, %1276
  %1279 = trunc i128 %1278 to i64
  %1280 = xor i64 %1259, %1279
  %1281 = icmp samesign ugt i64 %1260, 1
  br i1 %1281, label %1258, label %1247
1282:
  %1283 = urem i64 %459, 60
  %1284 = icmp ne i64 %1283, 0
  %1285 = udiv i64 %459, 60
  %1286 = zext i1 %1284 to i64
  %1287 = add nuw nsw i64 %1285, %1286
  %1288 = icmp eq i64 %1287, 0
  br i1 %1288, label %1907, label %1368
1289:
  %1290 = icmp eq i64 %1399, 0
  br i1 %1290, label %1354, label %1291
1291:
  %1292 = phi i64 [ %1330, %1299 ], [ %1369, %1289 ]
  %1293 = phi i64 [ %1301, %1299 ], [ %1399, %1289 ]
  %1294 = tail call i64 @llvm.cttz.i64(i64 %1293, i1 true)
  %1295 = add nsw i64 %1294, %1371
  %1296 = shl nsw i64 %1295, 5
  %1297 = add nsw i64 %1296, %37
  %1298 = add i64 %1297, 8
  br label %1332
1299:
  %1300 = add nsw i64 %1293, -1
  %1301 = and i64 %1300, %1293
  %1302 = lshr i64 %1352, 32
  %1303 = xor i64 %1302, %1352
  %1304 = mul i64 %1303, -2960836687051489901
  %1305 = lshr i64 %1304, 32
  %1306 = xor i64 %1305, %1304
  %1307 = mul i64 %1306, -2960836687051489901
  %1308 = lshr i64 %1307, 32
  %1309 = xor i64 %1308, %1307
  %1310 = or i64 %1309, 4294967296
  %1311 = shl i64 %1292, 3
  %1312 = add i64 %1311, %706
  %1313 = inttoptr i64 %1312 to ptr
  store i64 %1310, ptr %1313, align 8
  %1314 = lshr i64 %1310, %1206
  %1315 = shl nsw i64 %1314, 6
  %1316 = add nsw i64 %1315, %1199
  %1317 = inttoptr i64 %1316 to ptr
  tail call void @llvm.prefetch.p0(ptr %1317, i32 0, i32 3, i32 1)
  %1318 = shl nsw i64 %1292, 5
  %1319 = add nsw i64 %1318, %37
  %1320 = inttoptr i64 %1297 to ptr
  %1321 = load <4 x i64>, ptr %1320, align 8
  %1322 = inttoptr i64 %1319 to ptr
  store <4 x i64> %1321, ptr %1322, align 8
  %1323 = shl i64 %1295, 2
  %1324 = add i64 %1323, %40
  %1325 = inttoptr i64 %1324 to ptr
  %1326 = load i32, ptr %1325, align 4
  %1327 = shl i64 %1292, 2
  %1328 = add i64 %1327, %40
  %1329 = inttoptr i64 %1328 to ptr
  store i32 %1326, ptr %1329, align 4
  %1330 = add nsw i64 %1292, 1
  %1331 = icmp eq i64 %1301, 0
  br i1 %1331, label %1354, label %1291
1332:
  %1333 = phi i64 [ -7046029254386353131, %1291 ], [ %1352, %1332 ]
  %1334 = phi i64 [ 2, %1291 ], [ %1336, %1332 ]
  %1335 = phi i64 [ 0, %1291 ], [ %1337, %1332 ]
  %1336 = add nsw i64 %1334, -1
  %1337 = add nuw nsw i64 %1335, 2
  %1338 = shl i64 %1335, 3
  %1339 = add i64 %1338, %1297
  %1340 = inttoptr i64 %1339 to ptr
  %1341 = load i64, ptr %1340, align 8
  %1342 = xor i64 %1341, -2960836687051489901
  %1343 = add i64 %1298, %1338
  %1344 = inttoptr i64 %1343 to ptr
  %1345 = load i64, ptr %1344, align 8
  %1346 = xor i64 %1345, %1333
  %1347 = zext i64 %1342 to i128
  %1348 = zext i64 %1346 to i128
  %1349 = mul nuw i128 %1348, %1347
  %1350 = lshr i128 %1349, 64
  %1351 = xor i128 %1350, %1349
  %1352 = trunc i128 %1351 to i64
  %1353 = icmp samesign ugt i64 %1334, 1
  br i1 %1353, label %1332, label %1299
1354:
  %1355 = phi i64 [ %1369, %1289 ], [ %1369, %1368 ], [ %1330, %1299 ]
  %1356 = icmp sgt i64 %1370, 1
  br i1 %1356, label %1368, label %1907
1357:
  %1358 = phi i64 [ %1210, %1209 ], [ %1207, %1205 ]
  %1359 = phi i64 [ %1211, %1209 ], [ %704, %1205 ]
  %1360 = shl nsw i64 %1359, 5
  %1361 = add nsw i64 %1360, %1198
  %1362 = add i64 %1361, 8
  br label %1221
1363:
  %1364 = phi i64 [ %1248, %1247 ], [ 0, %1245 ]
  %1365 = shl nsw i64 %1364, 5
  %1366 = add nsw i64 %1365, %37
  %1367 = add i64 %1366, 8
  br label %1258
1368:
  %1369 = phi i64 [ %1355, %1354 ], [ 0, %1282 ]
  %1370 = phi i64 [ %1372, %1354 ], [ %1287, %1282 ]
  %1371 = phi i64 [ %1373, %1354 ], [ 0, %1282 ]
  %1372 = add nsw i64 %1370, -1
  %1373 = add i64 %1371, 60
  %1374 = tail call i64 @llvm.smin.i64(i64 %1373, i64 %459)
  %1375 = sub i64 %1374, %1371
  %1376 = icmp slt i64 %1375, 1
  br i1 %1376, label %1354, label %1377
1377:
  %1378 = phi i64 [ %1399, %1377 ], [ 0, %1368 ]
  %1379 = phi i64 [ %1381, %1377 ], [ %1375, %1368 ]
  %1380 = phi i64 [ %1382, %1377 ], [ %1371, %1368 ]
  %1381 = add nsw i64 %1379, -1
  %1382 = add i64 %1380, 1
  %1383 = shl i64 %1380, 3
  %1384 = add i64 %1383, %707
  %1385 = inttoptr i64 %1384 to ptr
  %1386 = load i64, ptr %1385, align 8
  %1387 = shl nsw i64 %1380, 5
  %1388 = add nsw i64 %1387, %37
  %1389 = inttoptr i64 %1388 to ptr
  %1390 = load <4 x i64>, ptr %1389, align 8
  %1391 = inttoptr i64 %1386 to ptr
  %1392 = load <4 x i64>, ptr %1391, align 8
  %1393 = icmp ne <4 x i64> %1390, %1392
  %1394 = bitcast <4 x i1> %1393 to i4
  %1395 = icmp ne i4 %1394, 0
  %1396 = zext i1 %1395 to i64
  store <4 x i64> %1390, ptr %1391, align 8
  %1397 = sub nsw i64 %1380, %1371
  %1398 = shl nuw i64 %1396, %1397
  %1399 = or i64 %1398, %1378
  %1400 = icmp samesign ugt i64 %1379, 1
  br i1 %1400, label %1377, label %1289
1401:
  %1402 = shl i64 %705, 3
  %1403 = load i64, ptr %53, align 8
  %1404 = load i64, ptr %74, align 8
  %1405 = load i64, ptr %13, align 8
  %1406 = icmp eq i64 %1405, 1
  br i1 %1406, label %1407, label %1410
1407:
  %1408 = load i64, ptr %75, align 8
  %1409 = sub nsw i64 64, %1408
  br label %1410
1410:
  %1411 = phi i64 [ %1409, %1407 ], [ 63, %1401 ]
  %1412 = sub i64 %461, %704
  %1413 = icmp slt i64 %1412, 1
  br i1 %1413, label %1472, label %1414
1414:
  %1415 = and i64 %705, 1
  %1416 = icmp eq i64 %1415, 0
  %1417 = add nsw i64 %1402, -8
  %1418 = icmp slt i64 %705, 2
  %1419 = add nsw i64 %705, -1
  %1420 = and i64 %1419, -9223372036854775807
  %1421 = icmp eq i64 %1420, 1
  %1422 = lshr i64 %1419, 1
  %1423 = zext i1 %1421 to i64
  %1424 = add nuw nsw i64 %1422, %1423
  %1425 = icmp sgt i64 %705, 3
  %1426 = and i64 %705, 2
  %1427 = icmp eq i64 %1426, 0
  br label %1781
1428:
  %1429 = add i64 %1417, %1787
  %1430 = inttoptr i64 %1429 to ptr
  %1431 = load i64, ptr %1430, align 8
  br label %1432
1432:
  %1433 = phi i64 [ %1431, %1428 ], [ -7046029254386353131, %1781 ]
  br i1 %1418, label %1434, label %1446
1434:
  %1435 = mul i64 %1433, -2960836687051489901
  %1436 = lshr i64 %1435, 49
  %1437 = and i64 %1436, %709
  %1438 = mul i64 %1437, %1402
  %1439 = add nsw i64 %1438, %708
  br label %1799
1440:
  %1441 = mul i64 %1470, -2960836687051489901
  %1442 = lshr i64 %1441, 49
  %1443 = and i64 %1442, %709
  %1444 = mul i64 %1443, %1402
  %1445 = add nsw i64 %1444, %708
  br i1 %1425, label %1788, label %1799
1446:
  %1447 = add i64 %1787, 8
  br label %1448
1448:
  %1449 = phi i64 [ %1433, %1446 ], [ %1470, %1448 ]
  %1450 = phi i64 [ %1424, %1446 ], [ %1452, %1448 ]
  %1451 = phi i64 [ 0, %1446 ], [ %1453, %1448 ]
  %1452 = add nsw i64 %1450, -1
  %1453 = add nuw i64 %1451, 2
  %1454 = shl i64 %1451, 3
  %1455 = add i64 %1454, %1787
  %1456 = inttoptr i64 %1455 to ptr
  %1457 = load i64, ptr %1456, align 8
  %1458 = xor i64 %1457, -2960836687051489901
  %1459 = add i64 %1447, %1454
  %1460 = inttoptr i64 %1459 to ptr
  %1461 = load i64, ptr %1460, align 8
  %1462 = add i64 %1451, -7046029254386353131
  %1463 = xor i64 %1461, %1462
  %1464 = zext i64 %1458 to i128
  %1465 = zext i64 %1463 to i128
  %1466 = mul nuw i128 %1465, %1464
  %1467 = lshr i128 %1466, 64
  %1468 = xor i128 %1467, %1466
  %1469 = trunc i128 %1468 to i64
  %1470 = xor i64 %1449, %1469
  %1471 = icmp sgt i64 %1450, 1
  br i1 %1471, label %1448, label %1440
1472:
  %1473 = icmp sgt i64 %459, 0
  br i1 %1473, label %1474, label %1907
1474:
  %1475 = and i64 %705, 1
  %1476 = icmp eq i64 %1475, 0
  %1477 = add nsw i64 %1402, -8
  %1478 = icmp slt i64 %705, 2
  %1479 = add nsw i64 %705, -1
  %1480 = and i64 %1479, -9223372036854775807
  %1481 = icmp eq i64 %1480, 1
  %1482 = lshr i64 %1479, 1
  %1483 = zext i1 %1481 to i64
  %1484 = add nuw nsw i64 %1482, %1483
  %1485 = icmp eq i64 %1484, 0
  %1486 = select i1 %1478, i1 true, i1 %1485
  br label %1821
1487:
  %1488 = add i64 %1825, %1477
  %1489 = inttoptr i64 %1488 to ptr
  %1490 = load i64, ptr %1489, align 8
  br label %1491
1491:
  %1492 = phi i64 [ %1490, %1487 ], [ -7046029254386353131, %1821 ]
  br i1 %1486, label %1493, label %1504
1493:
  %1494 = phi i64 [ %1492, %1491 ], [ %1528, %1506 ]
  %1495 = mul i64 %1494, -2960836687051489901
  %1496 = lshr i64 %1495, 49
  %1497 = and i64 %1496, %709
  %1498 = mul i64 %1497, %1402
  %1499 = add nsw i64 %1498, %708
  %1500 = shl i64 %1822, 3
  %1501 = add i64 %1500, %707
  %1502 = inttoptr i64 %1501 to ptr
  store i64 %1499, ptr %1502, align 8
  %1503 = icmp eq i64 %1823, %459
  br i1 %1503, label %1530, label %1821
1504:
  %1505 = add i64 %1825, 8
  br label %1506
1506:
  %1507 = phi i64 [ %1492, %1504 ], [ %1528, %1506 ]
  %1508 = phi i64 [ %1484, %1504 ], [ %1510, %1506 ]
  %1509 = phi i64 [ 0, %1504 ], [ %1511, %1506 ]
  %1510 = add nsw i64 %1508, -1
  %1511 = add nuw i64 %1509, 2
  %1512 = shl i64 %1509, 3
  %1513 = add i64 %1512, %1825
  %1514 = inttoptr i64 %1513 to ptr
  %1515 = load i64, ptr %1514, align 8
  %1516 = xor i64 %1515, -2960836687051489901
  %1517 = add i64 %1505, %1512
  %1518 = inttoptr i64 %1517 to ptr
  %1519 = load i64, ptr %1518, align 8
  %1520 = add i64 %1509, -7046029254386353131
  %1521 = xor i64 %1519, %1520
  %1522 = zext i64 %1516 to i128
  %1523 = zext i64 %1521 to i128
  %1524 = mul nuw i128 %1523, %1522
  %1525 = lshr i128 %1524, 64
  %1526 = xor i128 %1525, %1524
  %1527 = trunc i128 %1526 to i64
  %1528 = xor i64 %1507, %1527
  %1529 = icmp sgt i64 %1508, 1
  br i1 %1529, label %1506, label %1493
1530:
  %1531 = urem i64 %459, 60
  %1532 = icmp ne i64 %1531, 0
  %1533 = udiv i64 %459, 60
  %1534 = zext i1 %1532 to i64
  %1535 = add nuw nsw i64 %1533, %1534
  %1536 = icmp eq i64 %1535, 0
  br i1 %1536, label %1907, label %1826
1537:
  %1538 = phi i64 [ 0, %1826 ], [ %1779, %1778 ]
  %1539 = phi i64 [ %1535, %1826 ], [ %1541, %1778 ]
  %1540 = phi i64 [ 0, %1826 ], [ %1542, %1778 ]
  %1541 = add nsw i64 %1539, -1
  %1542 = add i64 %1540, 60
  %1543 = tail call i64 @llvm.smin.i64(i64 %1542, i64 %459)
  %1544 = sub i64 %1543, %1540
  %1545 = icmp slt i64 %1544, 1
  br i1 %1545, label %1778, label %1843
1546:
  br i1 %1831, label %1602, label %1547
1547:
  %1548 = phi i64 [ %1578, %1547 ], [ 0, %1546 ]
  %1549 = phi i64 [ %1577, %1547 ], [ 0, %1546 ]
  %1550 = shl nsw i64 %1548, 3
  %1551 = add nsw i64 %1550, %1854
  %1552 = add nsw i64 %1550, %1852
  %1553 = inttoptr i64 %1551 to ptr
  %1554 = load <4 x i64>, ptr %1553, align 8
  %1555 = add i64 %1551, 32
  %1556 = inttoptr i64 %1555 to ptr
  %1557 = load <4 x i64>, ptr %1556, align 8
  %1558 = add i64 %1551, 64
  %1559 = inttoptr i64 %1558 to ptr
  %1560 = load <4 x i64>, ptr %1559, align 8
  %1561 = inttoptr i64 %1552 to ptr
  %1562 = load <4 x i64>, ptr %1561, align 8
  %1563 = add i64 %1552, 32
  %1564 = inttoptr i64 %1563 to ptr
  %1565 = load <4 x i64>, ptr %1564, align 8
  %1566 = add i64 %1552, 64
  %1567 = inttoptr i64 %1566 to ptr
  %1568 = load <4 x i64>, ptr %1567, align 8
  %1569 = icmp ne <4 x i64> %1554, %1562
  %1570 = icmp ne <4 x i64> %1557, %1565
  %1571 = or <4 x i1> %1569, %1570
  %1572 = icmp ne <4 x i64> %1560, %1568
  %1573 = or <4 x i1> %1571, %1572
  %1574 = bitcast <4 x i1> %1573 to i4
  %1575 = icmp ne i4 %1574, 0
  %1576 = zext i1 %1575 to i64
  %1577 = or i64 %1549, %1576
  %1578 = add nuw nsw i64 %1548, 12
  %1579 = icmp slt i64 %1578, %1830
  br i1 %1579, label %1547, label %1602
1580:
  br i1 %1829, label %1589, label %1581
1581:
  %1582 = inttoptr i64 %1854 to ptr
  %1583 = load <2 x i64>, ptr %1582, align 8
  %1584 = inttoptr i64 %1852 to ptr
  %1585 = load <2 x i64>, ptr %1584, align 8
  %1586 = icmp ne <2 x i64> %1583, %1585
  %1587 = bitcast <2 x i1> %1586 to i2
  %1588 = zext i2 %1587 to i64
  br label %1589
1589:
  %1590 = phi i64 [ 16, %1581 ], [ 0, %1580 ]
  %1591 = phi i64 [ %1588, %1581 ], [ 0, %1580 ]
  br i1 %1476, label %1643, label %1592
1592:
  %1593 = add i64 %1590, %1854
  %1594 = inttoptr i64 %1593 to ptr
  %1595 = load i64, ptr %1594, align 8
  %1596 = add i64 %1590, %1852
  %1597 = inttoptr i64 %1596 to ptr
  %1598 = load i64, ptr %1597, align 8
  %1599 = icmp ne i64 %1595, %1598
  %1600 = zext i1 %1599 to i64
  %1601 = or i64 %1591, %1600
  br label %1643
1602:
  %1603 = phi i64 [ 0, %1546 ], [ %1577, %1547 ]
  %1604 = add nsw i64 %1854, %1832
  %1605 = add nsw i64 %1852, %1832
  %1606 = inttoptr i64 %1604 to ptr
  %1607 = load <4 x i64>, ptr %1606, align 8
  %1608 = add i64 %1604, %1836
  %1609 = inttoptr i64 %1608 to ptr
  %1610 = load <4 x i64>, ptr %1609, align 8
  %1611 = add i64 %1604, %1837
  %1612 = inttoptr i64 %1611 to ptr
  %1613 = load <4 x i64>, ptr %1612, align 8
  %1614 = inttoptr i64 %1605 to ptr
  %1615 = load <4 x i64>, ptr %1614, align 8
  %1616 = add i64 %1605, %1836
  %1617 = inttoptr i64 %1616 to ptr
  %1618 = load <4 x i64>, ptr %1617, align 8
  %1619 = add i64 %1605, %1837
  %1620 = inttoptr i64 %1619 to ptr
  %1621 = load <4 x i64>, ptr %1620, align 8
  br label %1622
1622:
  %1623 = phi i64 [ 0, %1602 ], [ %1630, %1622 ]
  %1624 = shl nsw i64 %1623, 3
  %1625 = add nsw i64 %1624, %1854
  %1626 = add nsw i64 %1624, %1852
  %1627 = inttoptr i64 %1625 to ptr
  %1628 = load <4 x i64>, ptr %1627, align 8
  %1629 = inttoptr i64 %1626 to ptr
  store <4 x i64> %1628, ptr %1629, align 8
  %1630 = add nuw nsw i64 %1623, 4
  %1631 = add nuw nsw i64 %1623, 8
  %1632 = icmp sgt i64 %1631, %705
  br i1 %1632, label %1633, label %1622
1633:
  %1634 = icmp ne <4 x i64> %1607, %1615
  %1635 = icmp ne <4 x i64> %1610, %1618
  %1636 = or <4 x i1> %1634, %1635
  %1637 = icmp ne <4 x i64> %1613, %1621
  %1638 = or <4 x i1> %1636, %1637
  %1639 = bitcast <4 x i1> %1638 to i4
  %1640 = icmp ne i4 %1639, 0
  %1641 = zext i1 %1640 to i64
  %1642 = or i64 %1603, %1641
  br label %1643
1643:
  %1644 = phi i64 [ %1601, %1592 ], [ %1591, %1589 ], [ %1642, %1633 ]
  %1645 = phi i64 [ 0, %1592 ], [ 0, %1589 ], [ %1630, %1633 ]
  %1646 = icmp ne i64 %1644, 0
  %1647 = zext i1 %1646 to i64
  br i1 %1829, label %1656, label %1648
1648:
  %1649 = shl nsw i64 %1645, 3
  %1650 = add nsw i64 %1649, %1854
  %1651 = add nsw i64 %1649, %1852
  %1652 = inttoptr i64 %1650 to ptr
  %1653 = load <2 x i64>, ptr %1652, align 8
  %1654 = inttoptr i64 %1651 to ptr
  store <2 x i64> %1653, ptr %1654, align 8
  %1655 = add nsw i64 %1645, 2
  br label %1656
1656:
  %1657 = phi i64 [ %1655, %1648 ], [ %1645, %1643 ]
  br i1 %1476, label %1665, label %1658
1658:
  %1659 = shl i64 %1657, 3
  %1660 = add i64 %1659, %1854
  %1661 = inttoptr i64 %1660 to ptr
  %1662 = load i64, ptr %1661, align 8
  %1663 = add i64 %1659, %1852
  %1664 = inttoptr i64 %1663 to ptr
  store i64 %1662, ptr %1664, align 8
  br label %1665
1665:
  %1666 = sub nsw i64 %1846, %1540
  %1667 = shl nuw i64 %1647, %1666
  %1668 = or i64 %1667, %1844
  %1669 = icmp samesign ugt i64 %1845, 1
  br i1 %1669, label %1843, label %1670
1670:
  %1671 = icmp eq i64 %1668, 0
  br i1 %1671, label %1778, label %1672
1672:
  %1673 = phi i64 [ %1905, %1897 ], [ %1538, %1670 ]
  %1674 = phi i64 [ %1678, %1897 ], [ %1668, %1670 ]
  %1675 = tail call i64 @llvm.cttz.i64(i64 %1674, i1 true)
  %1676 = add nsw i64 %1675, %1540
  %1677 = add nsw i64 %1674, -1
  %1678 = and i64 %1677, %1674
  %1679 = mul nsw i64 %1676, %1402
  %1680 = add nsw i64 %1679, %37
  br i1 %1838, label %1682, label %1681
1681:
  br i1 %1476, label %1768, label %1763
1682:
  br i1 %1831, label %1725, label %1683
1683:
  %1684 = phi i64 [ %1723, %1683 ], [ 0, %1682 ]
  %1685 = phi i64 [ %1722, %1683 ], [ -7046029254386353131, %1682 ]
  %1686 = shl nsw i64 %1684, 3
  %1687 = add nsw i64 %1686, %1680
  %1688 = inttoptr i64 %1687 to ptr
  %1689 = load <8 x i32>, ptr %1688, align 8
  %1690 = add i64 %1687, 32
  %1691 = inttoptr i64 %1690 to ptr
  %1692 = load <8 x i32>, ptr %1691, align 8
  %1693 = add i64 %1687, 64
  %1694 = inttoptr i64 %1693 to ptr
  %1695 = load <8 x i32>, ptr %1694, align 8
  %1696 = add <8 x i32> %1689, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %1697 = bitcast <8 x i32> %1696 to <4 x i64>
  %1698 = bitcast <8 x i32> %1696 to <4 x i64>
  %1699 = and <4 x i64> %1698, splat (i64 4294967295)
  %1700 = lshr <4 x i64> %1697, splat (i64 32)
  %1701 = mul nuw <4 x i64> %1699, %1700
  %1702 = add <8 x i32> %1692, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %1703 = bitcast <8 x i32> %1702 to <4 x i64>
  %1704 = bitcast <8 x i32> %1702 to <4 x i64>
  %1705 = and <4 x i64> %1704, splat (i64 4294967295)
  %1706 = lshr <4 x i64> %1703, splat (i64 32)
  %1707 = mul nuw <4 x i64> %1705, %1706
  %1708 = add <8 x i32> %1695, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %1709 = bitcast <8 x i32> %1708 to <4 x i64>
  %1710 = bitcast <8 x i32> %1708 to <4 x i64>
  %1711 = and <4 x i64> %1710, splat (i64 4294967295)
  %1712 = lshr <4 x i64> %1709, splat (i64 32)
  %1713 = mul nuw <4 x i64> %1711, %1712
  %1714 = add <4 x i64> %1707, %1701
  %1715 = add <4 x i64> %1714, %1713
  %1716 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %1715)
  %1717 = xor i64 %1716, %1685
  %1718 = zext i64 %1717 to i128
  %1719 = mul nuw i128 %1718, 15485907386658061715
  %1720 = lshr i128 %1719, 64
  %1721 = xor i128 %1720, %1719
  %1722 = trunc i128 %1721 to i64
  %1723 = add nuw nsw i64 %1684, 12
  %1724 = icmp slt i64 %1723, %1830
  br i1 %1724, label %1683, label %1725
1725:
  %1726 = phi i64 [ -7046029254386353131, %1682 ], [ %1722, %1683 ]
  %1727 = add nsw i64 %1680, %1832
  %1728 = inttoptr i64 %1727 to ptr
  %1729 = load <8 x i32>, ptr %1728, align 8
  %1730 = add i64 %1841, %1727
  %1731 = inttoptr i64 %1730 to ptr
  %1732 = load <8 x i32>, ptr %1731, align 8
  %1733 = add i64 %1842, %1680
  %1734 = inttoptr i64 %1733 to ptr
  %1735 = load <8 x i32>, ptr %1734, align 8
  %1736 = add <8 x i32> %1729, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %1737 = bitcast <8 x i32> %1736 to <4 x i64>
  %1738 = bitcast <8 x i32> %1736 to <4 x i64>
  %1739 = and <4 x i64> %1738, splat (i64 4294967295)
  %1740 = lshr <4 x i64> %1737, splat (i64 32)
  %1741 = mul nuw <4 x i64> %1739, %1740
  %1742 = add <8 x i32> %1732, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %1743 = bitcast <8 x i32> %1742 to <4 x i64>
  %1744 = bitcast <8 x i32> %1742 to <4 x i64>
  %1745 = and <4 x i64> %1744, splat (i64 4294967295)
  %1746 = lshr <4 x i64> %1743, splat (i64 32)
  %1747 = mul nuw <4 x i64> %1745, %1746
  %1748 = add <8 x i32> %1735, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %1749 = bitcast <8 x i32> %1748 to <4 x i64>
  %1750 = bitcast <8 x i32> %1748 to <4 x i64>
  %1751 = and <4 x i64> %1750, splat (i64 4294967295)
  %1752 = lshr <4 x i64> %1749, splat (i64 32)
  %1753 = mul nuw <4 x i64> %1751, %1752
  %1754 = add <4 x i64> %1747, %1741
  %1755 = add <4 x i64> %1754, %1753
  %1756 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %1755)
  %1757 = xor i64 %1756, %1726
  %1758 = zext i64 %1757 to i128
  %1759 = mul nuw i128 %1758, 15485907386658061715
  %1760 = lshr i128 %1759, 64
  %1761 = xor i128 %1760, %1759
  %1762 = trunc i128 %1761 to i64
  br label %1855
1763:
  %1764 = add i64 %1680, %1477
  %1765 = inttoptr i64 %1764 to ptr
  %1766 = load i64, ptr %1765, align 8
  %1767 = xor i64 %1766, -7046029254386353131
  br label %1768
1768:
  %1769 = phi i64 [ %1767, %1763 ], [ -7046029254386353131, %1681 ]
  %1770 = lshr i64 %1769, 32
  %1771 = xor i64 %1770, %1769
  %1772 = mul i64 %1771, -2960836687051489901
  %1773 = lshr i64 %1772, 32
  %1774 = xor i64 %1773, %1772
  %1775 = mul i64 %1774, -2960836687051489901
  %1776 = lshr i64 %1775, 32
  %1777 = xor i64 %1776, %1775
  br label %1855
1778:
  %1779 = phi i64 [ %1538, %1670 ], [ %1538, %1537 ], [ %1905, %1897 ]
  %1780 = icmp sgt i64 %1539, 1
  br i1 %1780, label %1537, label %1907
1781:
  %1782 = phi i64 [ %1412, %1414 ], [ %1784, %1819 ]
  %1783 = phi i64 [ %704, %1414 ], [ %1785, %1819 ]
  %1784 = add nsw i64 %1782, -1
  %1785 = add i64 %1783, 1
  %1786 = mul nsw i64 %1783, %1402
  %1787 = add nsw i64 %1786, %1403
  br i1 %1416, label %1432, label %1428
1788:
  %1789 = phi i64 [ %1796, %1788 ], [ 0, %1440 ]
  %1790 = shl nsw i64 %1789, 3
  %1791 = add nsw i64 %1790, %1787
  %1792 = add nsw i64 %1790, %1445
  %1793 = inttoptr i64 %1791 to ptr
  %1794 = load <4 x i64>, ptr %1793, align 8
  %1795 = inttoptr i64 %1792 to ptr
  store <4 x i64> %1794, ptr %1795, align 8
  %1796 = add nuw nsw i64 %1789, 4
  %1797 = add nuw nsw i64 %1789, 8
  %1798 = icmp sgt i64 %1797, %705
  br i1 %1798, label %1799, label %1788
1799:
  %1800 = phi i64 [ %1445, %1440 ], [ %1439, %1434 ], [ %1445, %1788 ]
  %1801 = phi i64 [ 0, %1440 ], [ 0, %1434 ], [ %1796, %1788 ]
  br i1 %1427, label %1810, label %1802
1802:
  %1803 = shl nsw i64 %1801, 3
  %1804 = add nsw i64 %1803, %1787
  %1805 = add nsw i64 %1803, %1800
  %1806 = inttoptr i64 %1804 to ptr
  %1807 = load <2 x i64>, ptr %1806, align 8
  %1808 = inttoptr i64 %1805 to ptr
  store <2 x i64> %1807, ptr %1808, align 8
  %1809 = add nsw i64 %1801, 2
  br label %1810
1810:
  %1811 = phi i64 [ %1809, %1802 ], [ %1801, %1799 ]
  br i1 %1416, label %1819, label %1812
1812:
  %1813 = shl i64 %1811, 3
  %1814 = add i64 %1813, %1787
  %1815 = inttoptr i64 %1814 to ptr
  %1816 = load i64, ptr %1815, align 8
  %1817 = add i64 %1813, %1800
  %1818 = inttoptr i64 %1817 to ptr
  store i64 %1816, ptr %1818, align 8
  br label %1819
1819:
  %1820 = icmp samesign ugt i64 %1782, 1
  br i1 %1820, label %1781, label %1472
1821:
  %1822 = phi i64 [ 0, %1474 ], [ %1823, %1493 ]
  %1823 = add nuw nsw i64 %1822, 1
  %1824 = mul nsw i64 %1822, %1402
  %1825 = add nsw i64 %1824, %37
  br i1 %1476, label %1491, label %1487
1826:
  %1827 = icmp sgt i64 %705, 3
  %1828 = and i64 %705, 2
  %1829 = icmp eq i64 %1828, 0
  %1830 = tail call i64 @llvm.usub.sat.i64(i64 %705, i64 12)
  %1831 = icmp ult i64 %705, 13
  %1832 = shl nsw i64 %1830, 3
  %1833 = sub nsw i64 %705, %1830
  %1834 = add nsw i64 %1833, -4
  %1835 = shl i64 %1834, 2
  %1836 = and i64 %1835, -8
  %1837 = shl i64 %1834, 3
  %1838 = icmp sgt i64 %705, 4
  %1839 = shl i64 %1833, 2
  %1840 = and i64 %1839, -8
  %1841 = add i64 %1840, -16
  %1842 = add i64 %1402, -32
  br label %1537
1843:
  %1844 = phi i64 [ %1668, %1665 ], [ 0, %1537 ]
  %1845 = phi i64 [ %1847, %1665 ], [ %1544, %1537 ]
  %1846 = phi i64 [ %1848, %1665 ], [ %1540, %1537 ]
  %1847 = add nsw i64 %1845, -1
  %1848 = add i64 %1846, 1
  %1849 = shl i64 %1846, 3
  %1850 = add i64 %1849, %707
  %1851 = inttoptr i64 %1850 to ptr
  %1852 = load i64, ptr %1851, align 8
  %1853 = mul nsw i64 %1846, %1402
  %1854 = add nsw i64 %1853, %37
  br i1 %1827, label %1546, label %1580
1855:
  %1856 = phi i64 [ %1762, %1725 ], [ %1777, %1768 ]
  %1857 = or i64 %1856, 4294967296
  %1858 = shl i64 %1673, 3
  %1859 = add i64 %1858, %706
  %1860 = inttoptr i64 %1859 to ptr
  store i64 %1857, ptr %1860, align 8
  %1861 = lshr i64 %1857, %1411
  %1862 = shl nsw i64 %1861, 6
  %1863 = add nsw i64 %1862, %1404
  %1864 = inttoptr i64 %1863 to ptr
  tail call void @llvm.prefetch.p0(ptr %1864, i32 0, i32 3, i32 1)
  %1865 = mul nsw i64 %1673, %1402
  %1866 = add nsw i64 %1865, %37
  br i1 %1827, label %1867, label %1878
1867:
  %1868 = phi i64 [ %1875, %1867 ], [ 0, %1855 ]
  %1869 = shl nsw i64 %1868, 3
  %1870 = add nsw i64 %1869, %1680
  %1871 = add nsw i64 %1869, %1866
  %1872 = inttoptr i64 %1870 to ptr
  %1873 = load <4 x i64>, ptr %1872, align 8
  %1874 = inttoptr i64 %1871 to ptr
  store <4 x i64> %1873, ptr %1874, align 8
  %1875 = add nuw nsw i64 %1868, 4
  %1876 = add nuw nsw i64 %1868, 8
  %1877 = icmp sgt i64 %1876, %705
  br i1 %1877, label %1878, label %1867
1878:
  %1879 = phi i64 [ 0, %1855 ], [ %1875, %1867 ]
  br i1 %1829, label %1888, label %1880
1880:
  %1881 = shl nsw i64 %1879, 3
  %1882 = add nsw i64 %1881, %1680
  %1883 = add nsw i64 %1881, %1866
  %1884 = inttoptr i64 %1882 to ptr
  %1885 = load <2 x i64>, ptr %1884, align 8
  %1886 = inttoptr i64 %1883 to ptr
  store <2 x i64> %1885, ptr %1886, align 8
  %1887 = add nsw i64 %1879, 2
  br label %1888
1888:
  %1889 = phi i64 [ %1887, %1880 ], [ %1879, %1878 ]
  br i1 %1476, label %1897, label %1890
1890:
  %1891 = shl i64 %1889, 3
  %1892 = add i64 %1891, %1680
  %1893 = inttoptr i64 %1892 to ptr
  %1894 = load i64, ptr %1893, align 8
  %1895 = add i64 %1891, %1866
  %1896 = inttoptr i64 %1895 to ptr
  store i64 %1894, ptr %1896, align 8
  br label %1897
1897:
  %1898 = shl i64 %1676, 2
  %1899 = add i64 %1898, %40
  %1900 = inttoptr i64 %1899 to ptr
  %1901 = load i32, ptr %1900, align 4
  %1902 = shl i64 %1673, 2
  %1903 = add i64 %1902, %40
  %1904 = inttoptr i64 %1903 to ptr
  store i32 %1901, ptr %1904, align 4
  %1905 = add nsw i64 %1673, 1
  %1906 = icmp eq i64 %1678, 0
  br i1 %1906, label %1778, label %1672
1907:
  %1908 = phi i64 [ 0, %1472 ], [ %1079, %1078 ], [ %459, %472 ], [ %905, %904 ], [ %459, %684 ], [ 0, %800 ], [ 0, %722 ], [ 0, %964 ], [ 0, %849 ], [ 0, %1147 ], [ 0, %1016 ], [ 0, %1282 ], [ 0, %1245 ], [ %459, %478 ], [ 0, %1530 ], [ %1779, %1778 ], [ %767, %766 ], [ %1355, %1354 ]
  br i1 %50, label %1909, label %2011
1909:
  %1910 = load i64, ptr %0, align 8
  %1911 = load i64, ptr %71, align 8
  %1912 = load i64, ptr %32, align 8
  %1913 = load i64, ptr %13, align 8
  %1914 = load i64, ptr %11, align 8
  %1915 = mul nsw i64 %1914, 24
  %1916 = add nsw i64 %1915, %1912
  %1917 = inttoptr i64 %1916 to ptr
  %1918 = load i64, ptr %1917, align 8
  %1919 = add i64 %1916, 8
  %1920 = inttoptr i64 %1919 to ptr
  %1921 = load i64, ptr %1920, align 8
  %1922 = icmp slt i64 %1908, 1
  %1923 = add i64 %1916, 16
  %1924 = inttoptr i64 %1923 to ptr
  br i1 %1922, label %2009, label %1925
1925:
  %1926 = shl nsw i64 %1910, 3
  %1927 = icmp sgt i64 %1910, 3
  %1928 = and i64 %1910, 2
  %1929 = icmp eq i64 %1928, 0
  %1930 = and i64 %1910, 1
  %1931 = icmp eq i64 %1930, 0
  br label %1932
1932:
  %1933 = phi i64 [ 0, %1925 ], [ %1934, %1996 ]
  %1934 = add nuw nsw i64 %1933, 1
  %1935 = shl i64 %1933, 3
  %1936 = add i64 %1935, %1911
  %1937 = inttoptr i64 %1936 to ptr
  %1938 = load i64, ptr %1937, align 8
  %1939 = and i64 %1938, 4294967295
  %1940 = mul i64 %1939, %1913
  %1941 = lshr i64 %1940, 32
  %1942 = mul nuw nsw i64 %1941, 24
  %1943 = add nsw i64 %1942, %1912
  %1944 = add i64 %1943, 16
  %1945 = inttoptr i64 %1944 to ptr
  %1946 = load i64, ptr %1945, align 8
  %1947 = load i64, ptr %1924, align 8
  %1948 = shl i64 %1947, 3
  %1949 = add i64 %1948, %1911
  %1950 = inttoptr i64 %1949 to ptr
  store i64 %1938, ptr %1950, align 8
  %1951 = load i64, ptr %75, align 8
  %1952 = sub nsw i64 64, %1951
  %1953 = lshr i64 %1938, %1952
  %1954 = shl nsw i64 %1953, 6
  %1955 = load i64, ptr %74, align 8
  %1956 = icmp eq i64 %1941, %1914
  %1957 = select i1 %1956, i64 %1954, i64 0
  %1958 = add nsw i64 %1957, %1955
  %1959 = inttoptr i64 %1958 to ptr
  tail call void @llvm.prefetch.p0(ptr %1959, i32 0, i32 3, i32 1)
  %1960 = mul nsw i64 %1935, %1910
  %1961 = add nsw i64 %1960, %1918
  %1962 = inttoptr i64 %1943 to ptr
  %1963 = load i64, ptr %1962, align 8
  %1964 = mul nsw i64 %1926, %1946
  %1965 = add nsw i64 %1963, %1964
  br i1 %1927, label %1966, label %1977
1966:
  %1967 = phi i64 [ %1974, %1966 ], [ 0, %1932 ]
  %1968 = shl nsw i64 %1967, 3
  %1969 = add nsw i64 %1968, %1961
  %1970 = add nsw i64 %1968, %1965
  %1971 = inttoptr i64 %1969 to ptr
  %1972 = load <4 x i64>, ptr %1971, align 8
  %1973 = inttoptr i64 %1970 to ptr
  store <4 x i64> %1972, ptr %1973, align 8
  %1974 = add nuw nsw i64 %1967, 4
  %1975 = add nuw nsw i64 %1967, 8
  %1976 = icmp sgt i64 %1975, %1910
  br i1 %1976, label %1977, label %1966
1977:
  %1978 = phi i64 [ 0, %1932 ], [ %1974, %1966 ]
  br i1 %1929, label %1987, label %1979
1979:
  %1980 = shl nsw i64 %1978, 3
  %1981 = add nsw i64 %1980, %1961
  %1982 = add nsw i64 %1980, %1965
  %1983 = inttoptr i64 %1981 to ptr
  %1984 = load <2 x i64>, ptr %1983, align 8
  %1985 = inttoptr i64 %1982 to ptr
  store <2 x i64> %1984, ptr %1985, align 8
  %1986 = add nsw i64 %1978, 2
  br label %1987
1987:
  %1988 = phi i64 [ %1986, %1979 ], [ %1978, %1977 ]
  br i1 %1931, label %1996, label %1989
1989:
  %1990 = shl i64 %1988, 3
  %1991 = add i64 %1990, %1961
  %1992 = inttoptr i64 %1991 to ptr
  %1993 = load i64, ptr %1992, align 8
  %1994 = add i64 %1990, %1965
  %1995 = inttoptr i64 %1994 to ptr
  store i64 %1993, ptr %1995, align 8
  br label %1996
1996:
  %1997 = add i64 %1943, 8
  %1998 = inttoptr i64 %1997 to ptr
  %1999 = load i64, ptr %1998, align 8
  %2000 = shl i64 %1933, 2
  %2001 = add i64 %2000, %1921
  %2002 = inttoptr i64 %2001 to ptr
  %2003 = load i32, ptr %2002, align 4
  %2004 = shl i64 %1946, 2
  %2005 = add i64 %1999, %2004
  %2006 = inttoptr i64 %2005 to ptr
  store i32 %2003, ptr %2006, align 4
  %2007 = add nsw i64 %1946, 1
  store i64 %2007, ptr %1945, align 8
  %2008 = icmp eq i64 %1934, %1908
  br i1 %2008, label %2009, label %1932
2009:
  %2010 = load i64, ptr %1924, align 8
  store i64 0, ptr %1924, align 8
  br label %2011
2011:
  %2012 = phi i64 [ %2010, %2009 ], [ %1908, %1907 ]
  store ptr null, ptr %4, align 8
  call fastcc void @0(ptr %4, ptr %0, i64 %37, i64 %40, i64 %2012)
  %2013 = sub nsw i64 %86, %457
  %2014 = load i64, ptr %76, align 8
  %2015 = add nsw i64 %2014, %458
  store i64 %2015, ptr %76, align 8
  %2016 = load i64, ptr %77, align 8
  %2017 = icmp eq i64 %2016, 0
  %2018 = select i1 %2017, i64 %460, i64 6
  %2019 = icmp eq i64 %2018, 0
  br i1 %2019, label %84, label %2067
2020:
  %2021 = phi i64 [ %2028, %2020 ], [ 0, %376 ]
  %2022 = shl nsw i64 %2021, 3
  %2023 = add nsw i64 %2022, %196
  %2024 = add nsw i64 %2022, %383
  %2025 = inttoptr i64 %2023 to ptr
  %2026 = load <4 x i64>, ptr %2025, align 8
  %2027 = inttoptr i64 %2024 to ptr
  store <4 x i64> %2026, ptr %2027, align 8
  %2028 = add nuw nsw i64 %2021, 4
  %2029 = add nuw nsw i64 %2021, 8
  %2030 = icmp sgt i64 %2029, %364
  br i1 %2030, label %2031, label %2020
2031:
  %2032 = phi i64 [ 0, %376 ], [ %2028, %2020 ]
  %2033 = and i64 %364, 2
  %2034 = icmp eq i64 %2033, 0
  br i1 %2034, label %2043, label %2035
2035:
  %2036 = shl nsw i64 %2032, 3
  %2037 = add nsw i64 %2036, %196
  %2038 = add nsw i64 %2036, %383
  %2039 = inttoptr i64 %2037 to ptr
  %2040 = load <2 x i64>, ptr %2039, align 8
  %2041 = inttoptr i64 %2038 to ptr
  store <2 x i64> %2040, ptr %2041, align 8
  %2042 = add nsw i64 %2032, 2
  br label %2043
2043:
  %2044 = phi i64 [ %2042, %2035 ], [ %2032, %2031 ]
  br i1 %366, label %2052, label %2045
2045:
  %2046 = shl i64 %2044, 3
  %2047 = add i64 %2046, %196
  %2048 = inttoptr i64 %2047 to ptr
  %2049 = load i64, ptr %2048, align 8
  %2050 = add i64 %2046, %383
  %2051 = inttoptr i64 %2050 to ptr
  store i64 %2049, ptr %2051, align 8
  br label %2052
2052:
  store i64 0, ptr %3, align 8
  call fastcc void @1(ptr %3, ptr nonnull %0, i64 %198, i64 %200)
  %2053 = load i64, ptr %3, align 8
  br label %419
2054:
  %2055 = add nsw i64 %420, %191
  %2056 = add nsw i64 %190, 1
  %2057 = load i64, ptr %46, align 8
  %2058 = inttoptr i64 %2057 to ptr
  %2059 = load i64, ptr %2058, align 8
  %2060 = icmp eq i64 %2059, 0
  %2061 = icmp slt i64 %2056, %88
  %2062 = select i1 %2060, i1 %2061, i1 false
  %2063 = icmp slt i64 %2055, %22
  %2064 = select i1 %2062, i1 %2063, i1 false
  %2065 = icmp slt i64 %214, 4096
  %2066 = select i1 %2064, i1 %2065, i1 false
  br i1 %2066, label %189, label %448
2067:
  %2068 = phi i64 [ %85, %90 ], [ %85, %106 ], [ %85, %103 ], [ %85, %99 ], [ %85, %96 ], [ %85, %93 ], [ %461, %2011 ], [ %85, %448 ], [ %85, %146 ], [ %85, %153 ], [ %85, %148 ], [ %85, %178 ]
  %2069 = phi i64 [ %86, %90 ], [ %86, %106 ], [ %86, %103 ], [ %86, %99 ], [ %86, %96 ], [ %86, %93 ], [ %2013, %2011 ], [ %86, %448 ], [ %86, %146 ], [ %86, %153 ], [ %86, %148 ], [ %86, %178 ]
  %2070 = phi i64 [ 2, %90 ], [ 2, %106 ], [ 2, %103 ], [ 2, %99 ], [ 2, %96 ], [ 2, %93 ], [ %2018, %2011 ], [ 1, %448 ], [ 1, %146 ], [ 3, %153 ], [ 1, %148 ], [ 5, %178 ]
  store i64 %2068, ptr %41, align 8
  store i64 %2069, ptr %43, align 8
  ret i64 %2070
}
define i64 @predecessor(ptr %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = getelementptr i8, ptr %0, i64 208
  %7 = load i64, ptr %6, align 8
  %8 = getelementptr i8, ptr %0, i64 216
  %9 = load i64, ptr %8, align 8
  %10 = icmp slt i64 %2, 1
  br i1 %10, label %157, label %11
11:
  %12 = load i64, ptr %0, align 8
  %13 = getelementptr i8, ptr %0, i64 360
  %14 = getelementptr i8, ptr %0, i64 8
  %15 = getelementptr i8, ptr %0, i64 80
  %16 = shl nsw i64 %12, 3
  %17 = getelementptr i8, ptr %0, i64 296
  %18 = getelementptr i8, ptr %0, i64 304
  %19 = getelementptr i8, ptr %0, i64 32
  %20 = icmp sgt i64 %12, 3
  %21 = and i64 %12, 2
  %22 = icmp eq i64 %21, 0
  %23 = inttoptr i64 %3 to ptr
  %24 = and i64 %12, 1
  %25 = icmp eq i64 %24, 0
  %26 = tail call i64 @llvm.usub.sat.i64(i64 %12, i64 12)
  %27 = icmp sgt i64 %26, 0
  %28 = shl nsw i64 %26, 3
  %29 = add nsw i64 %28, %3
  %30 = sub nsw i64 %12, %26
  %31 = add nsw i64 %30, -4
  %32 = shl i64 %31, 2
  %33 = and i64 %32, -8
  %34 = shl i64 %31, 3
  %35 = inttoptr i64 %29 to ptr
  %36 = add i64 %33, %29
  %37 = inttoptr i64 %36 to ptr
  %38 = add i64 %34, %29
  %39 = inttoptr i64 %38 to ptr
  br label %143
40:
  %41 = icmp eq i64 %145, %2
  br i1 %41, label %157, label %143
42:
  %43 = load i64, ptr %14, align 8
  %44 = load i64, ptr %15, align 8
  %45 = mul nsw i64 %144, %16
  %46 = add nsw i64 %44, %45
  %47 = load i64, ptr %17, align 8
  %48 = load i64, ptr %18, align 8
  %49 = inttoptr i64 %43 to ptr
  %50 = tail call i64 %49(i64 %46, i64 %7, i64 %9, i64 %47, i64 %48)
  %51 = icmp sgt i64 %50, %9
  br i1 %51, label %52, label %54
52:
  %53 = getelementptr i8, ptr %0, i64 224
  store i64 %50, ptr %53, align 8
  br label %157
54:
  %55 = load i64, ptr %19, align 8
  %56 = icmp eq i64 %55, 0
  br i1 %56, label %59, label %57
57:
  store i64 0, ptr %5, align 8
  call fastcc void @1(ptr %5, ptr nonnull %0, i64 %7, i64 %50)
  %58 = load i64, ptr %5, align 8
  br label %59
59:
  %60 = phi i64 [ %58, %57 ], [ %50, %54 ]
  %61 = tail call i64 @llvm.smax.i64(i64 %60, i64 0)
  br label %62
62:
  %63 = phi i64 [ 0, %59 ], [ %151, %154 ]
  %64 = icmp eq i64 %63, %61
  br i1 %64, label %40, label %150
65:
  br i1 %27, label %66, label %99
66:
  %67 = phi i64 [ %97, %66 ], [ 0, %65 ]
  %68 = phi i64 [ %96, %66 ], [ 0, %65 ]
  %69 = shl nsw i64 %67, 3
  %70 = add nsw i64 %69, %153
  %71 = add nsw i64 %69, %3
  %72 = inttoptr i64 %70 to ptr
  %73 = load <4 x i64>, ptr %72, align 8
  %74 = add i64 %70, 32
  %75 = inttoptr i64 %74 to ptr
  %76 = load <4 x i64>, ptr %75, align 8
  %77 = add i64 %70, 64
  %78 = inttoptr i64 %77 to ptr
  %79 = load <4 x i64>, ptr %78, align 8
  %80 = inttoptr i64 %71 to ptr
  %81 = load <4 x i64>, ptr %80, align 8
  %82 = add i64 %71, 32
  %83 = inttoptr i64 %82 to ptr
  %84 = load <4 x i64>, ptr %83, align 8
  %85 = add i64 %71, 64
  %86 = inttoptr i64 %85 to ptr
  %87 = load <4 x i64>, ptr %86, align 8
  %88 = icmp ne <4 x i64> %73, %81
  %89 = icmp ne <4 x i64> %76, %84
  %90 = or <4 x i1> %88, %89
  %91 = icmp ne <4 x i64> %79, %87
  %92 = or <4 x i1> %90, %91
  %93 = bitcast <4 x i1> %92 to i4
  %94 = icmp ne i4 %93, 0
  %95 = zext i1 %94 to i64
  %96 = or i64 %68, %95
  %97 = add nuw nsw i64 %67, 12
  %98 = icmp slt i64 %97, %26
  br i1 %98, label %66, label %99
99:
  %100 = phi i64 [ 0, %65 ], [ %96, %66 ]
  %101 = add nsw i64 %153, %28
  %102 = inttoptr i64 %101 to ptr
  %103 = load <4 x i64>, ptr %102, align 8
  %104 = add i64 %101, %33
  %105 = inttoptr i64 %104 to ptr
  %106 = load <4 x i64>, ptr %105, align 8
  %107 = add i64 %101, %34
  %108 = inttoptr i64 %107 to ptr
  %109 = load <4 x i64>, ptr %108, align 8
  %110 = load <4 x i64>, ptr %35, align 8
  %111 = load <4 x i64>, ptr %37, align 8
  %112 = load <4 x i64>, ptr %39, align 8
  %113 = icmp ne <4 x i64> %103, %110
  %114 = icmp ne <4 x i64> %106, %111
  %115 = or <4 x i1> %113, %114
  %116 = icmp ne <4 x i64> %109, %112
  %117 = or <4 x i1> %115, %116
  %118 = bitcast <4 x i1> %117 to i4
  %119 = icmp ne i4 %118, 0
  %120 = zext i1 %119 to i64
  %121 = or i64 %100, %120
  br label %154
122:
  br i1 %22, label %130, label %123
123:
  %124 = inttoptr i64 %153 to ptr
  %125 = load <2 x i64>, ptr %124, align 8
  %126 = load <2 x i64>, ptr %23, align 8
  %127 = icmp ne <2 x i64> %125, %126
  %128 = bitcast <2 x i1> %127 to i2
  %129 = zext i2 %128 to i64
  br label %130
130:
  %131 = phi i64 [ 16, %123 ], [ 0, %122 ]
  %132 = phi i64 [ %129, %123 ], [ 0, %122 ]
  br i1 %25, label %154, label %133
133:
  %134 = add i64 %131, %153
  %135 = inttoptr i64 %134 to ptr
  %136 = load i64, ptr %135, align 8
  %137 = add i64 %131, %3
  %138 = inttoptr i64 %137 to ptr
  %139 = load i64, ptr %138, align 8
  %140 = icmp ne i64 %136, %139
  %141 = zext i1 %140 to i64
  %142 = or i64 %132, %141
  br label %154
143:
  %144 = phi i64 [ 0, %11 ], [ %145, %40 ]
  %145 = add nuw nsw i64 %144, 1
  %146 = load i64, ptr %13, align 8
  %147 = inttoptr i64 %146 to ptr
  %148 = load i64, ptr %147, align 8
  %149 = icmp eq i64 %148, 0
  br i1 %149, label %42, label %157
150:
  %151 = add nuw i64 %63, 1
  %152 = mul nsw i64 %63, %16
  %153 = add nsw i64 %152, %7
  br i1 %20, label %65, label %122
154:
  %155 = phi i64 [ %121, %99 ], [ %142, %133 ], [ %132, %130 ]
  %156 = icmp eq i64 %155, 0
  br i1 %156, label %157, label %62
157:
  %158 = phi i64 [ -1, %4 ], [ -2, %52 ], [ %144, %154 ], [ -1, %143 ], [ -1, %40 ]
  ret i64 %158
}
define i64 @least_predecessor(ptr %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5) nounwind {
  %7 = getelementptr i8, ptr %0, i64 208
  %8 = load i64, ptr %7, align 8
  %9 = sub i64 %3, %2
  %10 = icmp slt i64 %9, 1
  br i1 %10, label %185, label %11
11:
  %12 = load i64, ptr %0, align 8
  %13 = getelementptr i8, ptr %0, i64 80
  %14 = shl nsw i64 %12, 3
  %15 = tail call i64 @llvm.smax.i64(i64 %12, i64 0)
  %16 = getelementptr i8, ptr %0, i64 8
  %17 = getelementptr i8, ptr %0, i64 216
  %18 = getelementptr i8, ptr %0, i64 296
  %19 = getelementptr i8, ptr %0, i64 304
  %20 = getelementptr i8, ptr %0, i64 32
  %21 = getelementptr i8, ptr %0, i64 40
  %22 = getelementptr i8, ptr %0, i64 360
  %23 = icmp sgt i64 %12, 3
  %24 = and i64 %12, 2
  %25 = icmp eq i64 %24, 0
  %26 = inttoptr i64 %4 to ptr
  %27 = and i64 %12, 1
  %28 = icmp eq i64 %27, 0
  %29 = tail call i64 @llvm.usub.sat.i64(i64 %12, i64 12)
  %30 = icmp sgt i64 %29, 0
  %31 = shl nsw i64 %29, 3
  %32 = add nsw i64 %31, %4
  %33 = sub nsw i64 %12, %29
  %34 = add nsw i64 %33, -4
  %35 = shl i64 %34, 2
  %36 = and i64 %35, -8
  %37 = shl i64 %34, 3
  %38 = inttoptr i64 %32 to ptr
  %39 = add i64 %36, %32
  %40 = inttoptr i64 %39 to ptr
  %41 = add i64 %37, %32
  %42 = inttoptr i64 %41 to ptr
  br label %166
43:
  %44 = phi i64 [ 0, %166 ], [ %49, %48 ]
  %45 = icmp eq i64 %44, %15
  br i1 %45, label %162, label %48
46:
  %47 = icmp ult i64 %53, %56
  br i1 %47, label %58, label %162
48:
  %49 = add nuw i64 %44, 1
  %50 = shl i64 %44, 3
  %51 = add i64 %50, %175
  %52 = inttoptr i64 %51 to ptr
  %53 = load i64, ptr %52, align 8
  %54 = add i64 %50, %168
  %55 = inttoptr i64 %54 to ptr
  %56 = load i64, ptr %55, align 8
  %57 = icmp eq i64 %53, %56
  br i1 %57, label %43, label %46
58:
  %59 = load i64, ptr %16, align 8
  %60 = load i64, ptr %17, align 8
  %61 = load i64, ptr %18, align 8
  %62 = load i64, ptr %19, align 8
  %63 = inttoptr i64 %59 to ptr
  %64 = tail call i64 %63(i64 %175, i64 %8, i64 %60, i64 %61, i64 %62)
  %65 = load i64, ptr %17, align 8
  %66 = icmp sgt i64 %64, %65
  br i1 %66, label %67, label %69
67:
  %68 = getelementptr i8, ptr %0, i64 224
  store i64 %64, ptr %68, align 8
  br label %185
69:
  %70 = tail call i64 @llvm.smax.i64(i64 %64, i64 0)
  br label %71
71:
  %72 = phi i64 [ 0, %69 ], [ %177, %182 ]
  %73 = icmp eq i64 %72, %70
  br i1 %73, label %162, label %176
74:
  %75 = load i64, ptr %21, align 8
  %76 = inttoptr i64 %180 to ptr
  %77 = tail call i64 %76(i64 %179, i64 %179, i64 %75)
  br label %78
78:
  %79 = load i64, ptr %22, align 8
  %80 = inttoptr i64 %79 to ptr
  %81 = load i64, ptr %80, align 8
  %82 = icmp eq i64 %81, 0
  br i1 %82, label %83, label %185
83:
  br i1 %23, label %84, label %141
84:
  br i1 %30, label %85, label %118
85:
  %86 = phi i64 [ %116, %85 ], [ 0, %84 ]
  %87 = phi i64 [ %115, %85 ], [ 0, %84 ]
  %88 = shl nsw i64 %86, 3
  %89 = add nsw i64 %88, %179
  %90 = add nsw i64 %88, %4
  %91 = inttoptr i64 %89 to ptr
  %92 = load <4 x i64>, ptr %91, align 8
  %93 = add i64 %89, 32
  %94 = inttoptr i64 %93 to ptr
  %95 = load <4 x i64>, ptr %94, align 8
  %96 = add i64 %89, 64
  %97 = inttoptr i64 %96 to ptr
  %98 = load <4 x i64>, ptr %97, align 8
  %99 = inttoptr i64 %90 to ptr
  %100 = load <4 x i64>, ptr %99, align 8
  %101 = add i64 %90, 32
  %102 = inttoptr i64 %101 to ptr
  %103 = load <4 x i64>, ptr %102, align 8
  %104 = add i64 %90, 64
  %105 = inttoptr i64 %104 to ptr
  %106 = load <4 x i64>, ptr %105, align 8
  %107 = icmp ne <4 x i64> %92, %100
  %108 = icmp ne <4 x i64> %95, %103
  %109 = or <4 x i1> %107, %108
  %110 = icmp ne <4 x i64> %98, %106
  %111 = or <4 x i1> %109, %110
  %112 = bitcast <4 x i1> %111 to i4
  %113 = icmp ne i4 %112, 0
  %114 = zext i1 %113 to i64
  %115 = or i64 %87, %114
  %116 = add nuw nsw i64 %86, 12
  %117 = icmp slt i64 %116, %29
  br i1 %117, label %85, label %118
118:
  %119 = phi i64 [ 0, %84 ], [ %115, %85 ]
  %120 = add nsw i64 %179, %31
  %121 = inttoptr i64 %120 to ptr
  %122 = load <4 x i64>, ptr %121, align 8
  %123 = add i64 %120, %36
  %124 = inttoptr i64 %123 to ptr
  %125 = load <4 x i64>, ptr %124, align 8
  %126 = add i64 %120, %37
  %127 = inttoptr i64 %126 to ptr
  %128 = load <4 x i64>, ptr %127, align 8
  %129 = load <4 x i64>, ptr %38, align 8
  %130 = load <4 x i64>, ptr %40, align 8
  %131 = load <4 x i64>, ptr %42, align 8
  %132 = icmp ne <4 x i64> %122, %129
  %133 = icmp ne <4 x i64> %125, %130
  %134 = or <4 x i1> %132, %133
  %135 = icmp ne <4 x i64> %128, %131
  %136 = or <4 x i1> %134, %135
  %137 = bitcast <4 x i1> %136 to i4
  %138 = icmp ne i4 %137, 0
  %139 = zext i1 %138 to i64
  %140 = or i64 %119, %139
  br label %182
141:
  br i1 %25, label %149, label %142
142:
  %143 = inttoptr i64 %179 to ptr
  %144 = load <2 x i64>, ptr %143, align 8
  %145 = load <2 x i64>, ptr %26, align 8
  %146 = icmp ne <2 x i64> %144, %145
  %147 = bitcast <2 x i1> %146 to i2
  %148 = zext i2 %147 to i64
  br label %149
149:
  %150 = phi i64 [ 16, %142 ], [ 0, %141 ]
  %151 = phi i64 [ %148, %142 ], [ 0, %141 ]
  br i1 %28, label %182, label %152
152:
  %153 = add i64 %150, %179
  %154 = inttoptr i64 %153 to ptr
  %155 = load i64, ptr %154, align 8
  %156 = add i64 %150, %4
  %157 = inttoptr i64 %156 to ptr
  %158 = load i64, ptr %157, align 8
  %159 = icmp ne i64 %155, %158
  %160 = zext i1 %159 to i64
  %161 = or i64 %151, %160
  br label %182
162:
  %163 = phi i64 [ %168, %46 ], [ %175, %182 ], [ %168, %71 ], [ %168, %43 ]
  %164 = phi i64 [ %167, %46 ], [ %170, %182 ], [ %167, %71 ], [ %167, %43 ]
  %165 = icmp sgt i64 %169, 1
  br i1 %165, label %166, label %185
166:
  %167 = phi i64 [ -1, %11 ], [ %164, %162 ]
  %168 = phi i64 [ %5, %11 ], [ %163, %162 ]
  %169 = phi i64 [ %9, %11 ], [ %171, %162 ]
  %170 = phi i64 [ %2, %11 ], [ %172, %162 ]
  %171 = add nsw i64 %169, -1
  %172 = add i64 %170, 1
  %173 = load i64, ptr %13, align 8
  %174 = mul nsw i64 %170, %14
  %175 = add nsw i64 %173, %174
  br label %43
176:
  %177 = add nuw i64 %72, 1
  %178 = mul nsw i64 %72, %14
  %179 = add nsw i64 %178, %8
  %180 = load i64, ptr %20, align 8
  %181 = icmp eq i64 %180, 0
  br i1 %181, label %78, label %74
182:
  %183 = phi i64 [ %140, %118 ], [ %161, %152 ], [ %151, %149 ]
  %184 = icmp eq i64 %183, 0
  br i1 %184, label %162, label %71
185:
  %186 = phi i64 [ -1, %78 ], [ -2, %67 ], [ -1, %6 ], [ %164, %162 ]
  ret i64 %186
}
define i64 @absorb(ptr %0, i64 %1, i64 %2) nounwind {
  %4 = alloca ptr, align 8
  %5 = load i64, ptr %0, align 8
  %6 = shl nsw i64 %5, 3
  %7 = add i64 %2, 16
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = getelementptr i8, ptr %0, i64 232
  %11 = load i64, ptr %10, align 8
  %12 = getelementptr i8, ptr %0, i64 288
  %13 = load i64, ptr %12, align 8
  %14 = icmp slt i64 %13, %9
  br i1 %14, label %15, label %279
15:
  %16 = getelementptr i8, ptr %0, i64 360
  %17 = getelementptr i8, ptr %0, i64 128
  %18 = getelementptr i8, ptr %0, i64 136
  %19 = inttoptr i64 %2 to ptr
  %20 = getelementptr i8, ptr %0, i64 400
  %21 = getelementptr i8, ptr %0, i64 240
  %22 = getelementptr i8, ptr %0, i64 104
  %23 = getelementptr i8, ptr %0, i64 112
  %24 = add i64 %2, 8
  %25 = inttoptr i64 %24 to ptr
  %26 = getelementptr i8, ptr %0, i64 152
  br label %27
27:
  %28 = phi i64 [ %13, %15 ], [ %288, %277 ]
  %29 = load i64, ptr %16, align 8
  %30 = inttoptr i64 %29 to ptr
  %31 = load i64, ptr %30, align 8
  %32 = icmp eq i64 %31, 0
  br i1 %32, label %33, label %291
33:
  %34 = load i64, ptr %17, align 8
  %35 = add nsw i64 %34, %11
  %36 = load i64, ptr %18, align 8
  %37 = icmp sgt i64 %35, %36
  br i1 %37, label %291, label %38
38:
  %39 = sub i64 %9, %28
  %40 = tail call i64 @llvm.smin.i64(i64 %39, i64 %11)
  %41 = load i64, ptr %19, align 8
  %42 = mul nsw i64 %6, %28
  %43 = add nsw i64 %41, %42
  %44 = load i64, ptr %0, align 8
  %45 = load i64, ptr %20, align 8
  %46 = load i64, ptr %21, align 8
  %47 = load i64, ptr %22, align 8
  %48 = load i64, ptr %23, align 8
  %49 = icmp sgt i64 %45, 4
  %50 = add i64 %45, -5
  %51 = icmp ult i64 %50, 8
  %52 = icmp slt i64 %40, 1
  br i1 %51, label %53, label %59
53:
  br i1 %52, label %282, label %54
54:
  %55 = add nsw i64 %45, -4
  %56 = shl nuw nsw i64 %55, 2
  %57 = and i64 %56, 9223372036854775800
  %58 = shl nuw nsw i64 %55, 3
  br label %208
59:
  br i1 %52, label %282, label %60
60:
  %61 = add nsw i64 %45, -1
  %62 = icmp slt i64 %45, 2
  %63 = and i64 %61, -9223372036854775807
  %64 = icmp eq i64 %63, 1
  %65 = icmp ugt i64 %61, 1
  %66 = zext i1 %65 to i64
  %67 = zext i1 %64 to i64
  %68 = add nuw nsw i64 %67, %66
  %69 = and i64 %45, 1
  %70 = icmp eq i64 %69, 0
  %71 = shl i64 %61, 3
  %72 = tail call i64 @llvm.usub.sat.i64(i64 %45, i64 12)
  %73 = icmp sgt i64 %72, 0
  %74 = shl nsw i64 %72, 3
  %75 = sub nsw i64 %45, %72
  %76 = shl i64 %75, 2
  %77 = and i64 %76, -8
  %78 = add i64 %77, -16
  %79 = shl i64 %45, 3
  %80 = add i64 %79, -32
  %81 = icmp eq i64 %68, 0
  %82 = select i1 %62, i1 true, i1 %81
  br label %253
83:
  br i1 %73, label %84, label %126
84:
  %85 = phi i64 [ %124, %84 ], [ 0, %83 ]
  %86 = phi i64 [ %123, %84 ], [ -7046029254386353131, %83 ]
  %87 = shl nsw i64 %85, 3
  %88 = add nsw i64 %87, %258
  %89 = inttoptr i64 %88 to ptr
  %90 = load <8 x i32>, ptr %89, align 8
  %91 = add i64 %88, 32
  %92 = inttoptr i64 %91 to ptr
  %93 = load <8 x i32>, ptr %92, align 8
  %94 = add i64 %88, 64
  %95 = inttoptr i64 %94 to ptr
  %96 = load <8 x i32>, ptr %95, align 8
  %97 = add <8 x i32> %90, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %98 = bitcast <8 x i32> %97 to <4 x i64>
  %99 = bitcast <8 x i32> %97 to <4 x i64>
  %100 = and <4 x i64> %99, splat (i64 4294967295)
  %101 = lshr <4 x i64> %98, splat (i64 32)
  %102 = mul nuw <4 x i64> %100, %101
  %103 = add <8 x i32> %93, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %104 = bitcast <8 x i32> %103 to <4 x i64>
  %105 = bitcast <8 x i32> %103 to <4 x i64>
  %106 = and <4 x i64> %105, splat (i64 4294967295)
  %107 = lshr <4 x i64> %104, splat (i64 32)
  %108 = mul nuw <4 x i64> %106, %107
  %109 = add <8 x i32> %96, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %110 = bitcast <8 x i32> %109 to <4 x i64>
  %111 = bitcast <8 x i32> %109 to <4 x i64>
  %112 = and <4 x i64> %111, splat (i64 4294967295)
  %113 = lshr <4 x i64> %110, splat (i64 32)
  %114 = mul nuw <4 x i64> %112, %113
  %115 = add <4 x i64> %108, %102
  %116 = add <4 x i64> %115, %114
  %117 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %116)
  %118 = xor i64 %117, %86
  %119 = zext i64 %118 to i128
  %120 = mul nuw i128 %119, 15485907386658061715
  %121 = lshr i128 %120, 64
  %122 = xor i128 %121, %120
  %123 = trunc i128 %122 to i64
  %124 = add nuw nsw i64 %85, 12
  %125 = icmp slt i64 %124, %72
  br i1 %125, label %84, label %126
126:
  %127 = phi i64 [ -7046029254386353131, %83 ], [ %123, %84 ]
  %128 = add nsw i64 %258, %74
  %129 = inttoptr i64 %128 to ptr
  %130 = load <8 x i32>, ptr %129, align 8
  %131 = add i64 %78, %128
  %132 = inttoptr i64 %131 to ptr
  %133 = load <8 x i32>, ptr %132, align 8
  %134 = add i64 %80, %258
  %135 = inttoptr i64 %134 to ptr
  %136 = load <8 x i32>, ptr %135, align 8
  %137 = add <8 x i32> %130, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %138 = bitcast <8 x i32> %137 to <4 x i64>
  %139 = bitcast <8 x i32> %137 to <4 x i64>
  %140 = and <4 x i64> %139, splat (i64 4294967295)
  %141 = lshr <4 x i64> %138, splat (i64 32)
  %142 = mul nuw <4 x i64> %140, %141
  %143 = add <8 x i32> %133, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %144 = bitcast <8 x i32> %143 to <4 x i64>
  %145 = bitcast <8 x i32> %143 to <4 x i64>
  %146 = and <4 x i64> %145, splat (i64 4294967295)
  %147 = lshr <4 x i64> %144, splat (i64 32)
  %148 = mul nuw <4 x i64> %146, %147
  %149 = add <8 x i32> %136, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %150 = bitcast <8 x i32> %149 to <4 x i64>
  %151 = bitcast <8 x i32> %149 to <4 x i64>
  %152 = and <4 x i64> %151, splat (i64 4294967295)
  %153 = lshr <4 x i64> %150, splat (i64 32)
  %154 = mul nuw <4 x i64> %152, %153
  %155 = add <4 x i64> %148, %142
  %156 = add <4 x i64> %155, %154
  %157 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %156)
  %158 = xor i64 %157, %127
  %159 = zext i64 %158 to i128
  %160 = mul nuw i128 %159, 15485907386658061715
  %161 = lshr i128 %160, 64
  %162 = xor i128 %161, %160
  %163 = trunc i128 %162 to i64
  br label %259
164:
  br i1 %82, label %165, label %182
165:
  %166 = phi i64 [ -7046029254386353131, %164 ], [ %204, %184 ]
  br i1 %70, label %172, label %167
167:
  %168 = add i64 %258, %71
  %169 = inttoptr i64 %168 to ptr
  %170 = load i64, ptr %169, align 8
  %171 = xor i64 %170, %166
  br label %172
172:
  %173 = phi i64 [ %171, %167 ], [ %166, %165 ]
  %174 = lshr i64 %173, 32
  %175 = xor i64 %174, %173
  %176 = mul i64 %175, -2960836687051489901
  %177 = lshr i64 %176, 32
  %178 = xor i64 %177, %176
  %179 = mul i64 %178, -2960836687051489901
  %180 = lshr i64 %179, 32
  %181 = xor i64 %180, %179
  br label %259
182:
  %183 = add i64 %258, 8
  br label %184
184:
  %185 = phi i64 [ -7046029254386353131, %182 ], [ %204, %184 ]
  %186 = phi i64 [ %68, %182 ], [ %188, %184 ]
  %187 = phi i64 [ 0, %182 ], [ %189, %184 ]
  %188 = add nsw i64 %186, -1
  %189 = add nuw nsw i64 %187, 2
  %190 = shl i64 %187, 3
  %191 = add i64 %190, %258
  %192 = inttoptr i64 %191 to ptr
  %193 = load i64, ptr %192, align 8
  %194 = xor i64 %193, -2960836687051489901
  %195 = add i64 %183, %190
  %196 = inttoptr i64 %195 to ptr
  %197 = load i64, ptr %196, align 8
  %198 = xor i64 %197, %185
  %199 = zext i64 %194 to i128
  %200 = zext i64 %198 to i128
  %201 = mul nuw i128 %200, %199
  %202 = lshr i128 %201, 64
  %203 = xor i128 %202, %201
  %204 = trunc i128 %203 to i64
  %205 = icmp sgt i64 %186, 1
  br i1 %205, label %184, label %165
206:
  %207 = sub nsw i64 64, %48
  br label %265
208:
  %209 = phi i64 [ 0, %54 ], [ %210, %208 ]
  %210 = add nuw nsw i64 %209, 1
  %211 = shl i64 %209, 3
  %212 = mul nsw i64 %211, %44
  %213 = add nsw i64 %212, %43
  %214 = inttoptr i64 %213 to ptr
  %215 = load <8 x i32>, ptr %214, align 8
  %216 = add i64 %213, %57
  %217 = inttoptr i64 %216 to ptr
  %218 = load <8 x i32>, ptr %217, align 8
  %219 = add i64 %213, %58
  %220 = inttoptr i64 %219 to ptr
  %221 = load <8 x i32>, ptr %220, align 8
  %222 = add <8 x i32> %215, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %223 = bitcast <8 x i32> %222 to <4 x i64>
  %224 = bitcast <8 x i32> %222 to <4 x i64>
  %225 = and <4 x i64> %224, splat (i64 4294967295)
  %226 = lshr <4 x i64> %223, splat (i64 32)
  %227 = mul nuw <4 x i64> %225, %226
  %228 = add <8 x i32> %218, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %229 = bitcast <8 x i32> %228 to <4 x i64>
  %230 = bitcast <8 x i32> %228 to <4 x i64>
  %231 = and <4 x i64> %230, splat (i64 4294967295)
  %232 = lshr <4 x i64> %229, splat (i64 32)
  %233 = mul nuw <4 x i64> %231, %232
  %234 = add <8 x i32> %221, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %235 = bitcast <8 x i32> %234 to <4 x i64>
  %236 = bitcast <8 x i32> %234 to <4 x i64>
  %237 = and <4 x i64> %236, splat (i64 4294967295)
  %238 = lshr <4 x i64> %235, splat (i64 32)
  %239 = mul nuw <4 x i64> %237, %238
  %240 = add <4 x i64> %233, %227
  %241 = add <4 x i64> %240, %239
  %242 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %241)
  %243 = xor i64 %242, -7046029254386353131
  %244 = zext i64 %243 to i128
  %245 = mul nuw i128 %244, 15485907386658061715
  %246 = lshr i128 %245, 64
  %247 = xor i128 %246, %245
  %248 = trunc i128 %247 to i64
  %249 = or i64 %248, 4294967296
  %250 = add i64 %211, %46
  %251 = inttoptr i64 %250 to ptr
  store i64 %249, ptr %251, align 8
  %252 = icmp eq i64 %210, %40
  br i1 %252, label %206, label %208
253:
  %254 = phi i64 [ 0, %60 ], [ %255, %259 ]
  %255 = add nuw nsw i64 %254, 1
  %256 = shl i64 %254, 3
  %257 = mul nsw i64 %256, %44
  %258 = add nsw i64 %257, %43
  br i1 %49, label %83, label %164
259:
  %260 = phi i64 [ %163, %126 ], [ %181, %172 ]
  %261 = or i64 %260, 4294967296
  %262 = add i64 %256, %46
  %263 = inttoptr i64 %262 to ptr
  store i64 %261, ptr %263, align 8
  %264 = icmp eq i64 %255, %40
  br i1 %264, label %206, label %253
265:
  %266 = phi i64 [ 0, %206 ], [ %267, %265 ]
  %267 = add nuw nsw i64 %266, 1
  %268 = shl i64 %266, 3
  %269 = add i64 %268, %46
  %270 = inttoptr i64 %269 to ptr
  %271 = load i64, ptr %270, align 8
  %272 = lshr i64 %271, %207
  %273 = shl nsw i64 %272, 6
  %274 = add nsw i64 %273, %47
  %275 = inttoptr i64 %274 to ptr
  tail call void @llvm.prefetch.p0(ptr %275, i32 0, i32 3, i32 1)
  %276 = icmp eq i64 %267, %40
  br i1 %276, label %280, label %265
277:
  %278 = icmp slt i64 %288, %9
  br i1 %278, label %27, label %279
279:
  store i64 0, ptr %8, align 8
  store i64 0, ptr %12, align 8
  br label %291
280:
  %281 = load i64, ptr %12, align 8
  br label %282
282:
  %283 = phi i64 [ %281, %280 ], [ %28, %59 ], [ %28, %53 ]
  %284 = load i64, ptr %25, align 8
  %285 = shl nsw i64 %283, 2
  %286 = add nsw i64 %285, %284
  call fastcc void @0(ptr %4, ptr nonnull %0, i64 %43, i64 %286, i64 %40)
  %287 = load i64, ptr %12, align 8
  %288 = add nsw i64 %287, %40
  store i64 %288, ptr %12, align 8
  %289 = load i64, ptr %26, align 8
  %290 = icmp eq i64 %289, 0
  br i1 %290, label %277, label %291
291:
  %292 = phi i64 [ 0, %279 ], [ 6, %282 ], [ 1, %27 ], [ 3, %33 ]
  ret i64 %292
}
define i64 @distribute(ptr readonly %0, i64 %1, i64 %2, i64 %3, ptr %4, i64 %5, i64 %6) nounwind {
  %8 = load i64, ptr %0, align 8
  %9 = sub i64 %3, %2
  %10 = icmp slt i64 %9, 1
  br i1 %10, label %258, label %11
11:
  %12 = getelementptr i8, ptr %0, i64 80
  %13 = shl nsw i64 %8, 3
  %14 = getelementptr i8, ptr %0, i64 400
  %15 = getelementptr i8, ptr %0, i64 272
  %16 = getelementptr i8, ptr %0, i64 280
  %17 = getelementptr i8, ptr %0, i64 96
  %18 = icmp sgt i64 %8, 3
  %19 = and i64 %8, 2
  %20 = icmp eq i64 %19, 0
  %21 = and i64 %8, 1
  %22 = icmp eq i64 %21, 0
  br label %23
23:
  %24 = phi i64 [ %9, %11 ], [ %26, %224 ]
  %25 = phi i64 [ %2, %11 ], [ %27, %224 ]
  %26 = add nsw i64 %24, -1
  %27 = add i64 %25, 1
  %28 = load i64, ptr %12, align 8
  %29 = mul nsw i64 %25, %13
  %30 = add nsw i64 %28, %29
  %31 = load i64, ptr %14, align 8
  %32 = icmp sgt i64 %31, 4
  br i1 %32, label %33, label %123
33:
  %34 = tail call i64 @llvm.usub.sat.i64(i64 %31, i64 12)
  %35 = icmp samesign ult i64 %31, 13
  br i1 %35, label %78, label %36
36:
  %37 = phi i64 [ %76, %36 ], [ 0, %33 ]
  %38 = phi i64 [ %75, %36 ], [ -7046029254386353131, %33 ]
  %39 = shl nsw i64 %37, 3
  %40 = add nsw i64 %39, %30
  %41 = inttoptr i64 %40 to ptr
  %42 = load <8 x i32>, ptr %41, align 8
  %43 = add i64 %40, 32
  %44 = inttoptr i64 %43 to ptr
  %45 = load <8 x i32>, ptr %44, align 8
  %46 = add i64 %40, 64
  %47 = inttoptr i64 %46 to ptr
  %48 = load <8 x i32>, ptr %47, align 8
  %49 = add <8 x i32> %42, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %50 = bitcast <8 x i32> %49 to <4 x i64>
  %51 = bitcast <8 x i32> %49 to <4 x i64>
  %52 = and <4 x i64> %51, splat (i64 4294967295)
  %53 = lshr <4 x i64> %50, splat (i64 32)
  %54 = mul nuw <4 x i64> %52, %53
  %55 = add <8 x i32> %45, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %56 = bitcast <8 x i32> %55 to <4 x i64>
  %57 = bitcast <8 x i32> %55 to <4 x i64>
  %58 = and <4 x i64> %57, splat (i64 4294967295)
  %59 = lshr <4 x i64> %56, splat (i64 32)
  %60 = mul nuw <4 x i64> %58, %59
  %61 = add <8 x i32> %48, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %62 = bitcast <8 x i32> %61 to <4 x i64>
  %63 = bitcast <8 x i32> %61 to <4 x i64>
  %64 = and <4 x i64> %63, splat (i64 4294967295)
  %65 = lshr <4 x i64> %62, splat (i64 32)
  %66 = mul nuw <4 x i64> %64, %65
  %67 = add <4 x i64> %60, %54
  %68 = add <4 x i64> %67, %66
  %69 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %68)
  %70 = xor i64 %69, %38
  %71 = zext i64 %70 to i128
  %72 = mul nuw i128 %71, 15485907386658061715
  %73 = lshr i128 %72, 64
  %74 = xor i128 %73, %72
  %75 = trunc i128 %74 to i64
  %76 = add nuw nsw i64 %37, 12
  %77 = icmp slt i64 %76, %34
  br i1 %77, label %36, label %78
78:
  %79 = phi i64 [ -7046029254386353131, %33 ], [ %75, %36 ]
  %80 = shl nsw i64 %34, 3
  %81 = add nsw i64 %80, %30
  %82 = sub nsw i64 %31, %34
  %83 = inttoptr i64 %81 to ptr
  %84 = load <8 x i32>, ptr %83, align 8
  %85 = shl i64 %82, 2
  %86 = and i64 %85, -8
  %87 = add i64 %81, -16
  %88 = add i64 %87, %86
  %89 = inttoptr i64 %88 to ptr
  %90 = load <8 x i32>, ptr %89, align 8
  %91 = shl i64 %31, 3
  %92 = add i64 %30, -32
  %93 = add i64 %92, %91
  %94 = inttoptr i64 %93 to ptr
  %95 = load <8 x i32>, ptr %94, align 8
  %96 = add <8 x i32> %84, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %97 = bitcast <8 x i32> %96 to <4 x i64>
  %98 = bitcast <8 x i32> %96 to <4 x i64>
  %99 = and <4 x i64> %98, splat (i64 4294967295)
  %100 = lshr <4 x i64> %97, splat (i64 32)
  %101 = mul nuw <4 x i64> %99, %100
  %102 = add <8 x i32> %90, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %103 = bitcast <8 x i32> %102 to <4 x i64>
  %104 = bitcast <8 x i32> %102 to <4 x i64>
  %105 = and <4 x i64> %104, splat (i64 4294967295)
  %106 = lshr <4 x i64> %103, splat (i64 32)
  %107 = mul nuw <4 x i64> %105, %106
  %108 = add <8 x i32> %95, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %109 = bitcast <8 x i32> %108 to <4 x i64>
  %110 = bitcast <8 x i32> %108 to <4 x i64>
  %111 = and <4 x i64> %110, splat (i64 4294967295)
  %112 = lshr <4 x i64> %109, splat (i64 32)
  %113 = mul nuw <4 x i64> %111, %112
  %114 = add <4 x i64> %107, %101
  %115 = add <4 x i64> %114, %113
  %116 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %115)
  %117 = xor i64 %116, %79
  %118 = zext i64 %117 to i128
  %119 = mul nuw i128 %118, 15485907386658061715
  %120 = lshr i128 %119, 64
  %121 = xor i128 %120, %119
  %122 = trunc i128 %121 to i64
  br label %240
123:
  %124 = add nsw i64 %31, -1
  %125 = icmp slt i64 %31, 2
  br i1 %125, label %126, label %146
126:
  %127 = phi i64 [ -7046029254386353131, %146 ], [ -7046029254386353131, %123 ], [ %176, %156 ]
  %128 = and i64 %31, 1
  %129 = icmp eq i64 %128, 0
  br i1 %129, label %136, label %130
130:
  %131 = shl i64 %124, 3
  %132 = add i64 %131, %30
  %133 = inttoptr i64 %132 to ptr
  %134 = load i64, ptr %133, align 8
  %135 = xor i64 %134, %127
  br label %136
136:
  %137 = phi i64 [ %135, %130 ], [ %127, %126 ]
  %138 = lshr i64 %137, 32
  %139 = xor i64 %138, %137
  %140 = mul i64 %139, -2960836687051489901
  %141 = lshr i64 %140, 32
  %142 = xor i64 %141, %140
  %143 = mul i64 %142, -2960836687051489901
  %144 = lshr i64 %143, 32
  %145 = xor i64 %144, %143
  br label %240
146:
  %147 = and i64 %124, -9223372036854775807
  %148 = icmp eq i64 %147, 1
  %149 = icmp ne i64 %31, 2
  %150 = zext i1 %149 to i64
  %151 = zext i1 %148 to i64
  %152 = add nuw nsw i64 %151, %150
  %153 = icmp eq i64 %152, 0
  br i1 %153, label %126, label %154
154:
  %155 = add i64 %30, 8
  br label %156
156:
  %157 = phi i64 [ -7046029254386353131, %154 ], [ %176, %156 ]
  %158 = phi i64 [ %152, %154 ], [ %160, %156 ]
  %159 = phi i64 [ 0, %154 ], [ %161, %156 ]
  %160 = add nsw i64 %158, -1
  %161 = add nuw nsw i64 %159, 2
  %162 = shl i64 %159, 3
  %163 = add i64 %162, %30
  %164 = inttoptr i64 %163 to ptr
  %165 = load i64, ptr %164, align 8
  %166 = xor i64 %165, -2960836687051489901
  %167 = add i64 %155, %162
  %168 = inttoptr i64 %167 to ptr
  %169 = load i64, ptr %168, align 8
  %170 = xor i64 %169, %157
  %171 = zext i64 %166 to i128
  %172 = zext i64 %170 to i128
  %173 = mul nuw i128 %172, %171
  %174 = lshr i128 %173, 64
  %175 = xor i128 %174, %173
  %176 = trunc i128 %175 to i64
  %177 = icmp samesign ugt i64 %158, 1
  br i1 %177, label %156, label %126
178:
  %179 = load i64, ptr %17, align 8
  %180 = shl i64 %25, 2
  %181 = add i64 %179, %180
  %182 = inttoptr i64 %181 to ptr
  %183 = load i32, ptr %182, align 4
  %184 = zext i32 %183 to i64
  %185 = inttoptr i64 %247 to ptr
  %186 = load i64, ptr %185, align 8
  %187 = mul nsw i64 %250, %13
  %188 = add nsw i64 %186, %187
  br i1 %18, label %189, label %200
189:
  %190 = phi i64 [ %197, %189 ], [ 0, %178 ]
  %191 = shl nsw i64 %190, 3
  %192 = add nsw i64 %191, %30
  %193 = add nsw i64 %191, %188
  %194 = inttoptr i64 %192 to ptr
  %195 = load <4 x i64>, ptr %194, align 8
  %196 = inttoptr i64 %193 to ptr
  store <4 x i64> %195, ptr %196, align 8
  %197 = add nuw nsw i64 %190, 4
  %198 = add nuw nsw i64 %190, 8
  %199 = icmp sgt i64 %198, %8
  br i1 %199, label %200, label %189
200:
  %201 = phi i64 [ 0, %178 ], [ %197, %189 ]
  br i1 %20, label %210, label %202
202:
  %203 = shl nsw i64 %201, 3
  %204 = add nsw i64 %203, %30
  %205 = add nsw i64 %203, %188
  %206 = inttoptr i64 %204 to ptr
  %207 = load <2 x i64>, ptr %206, align 8
  %208 = inttoptr i64 %205 to ptr
  store <2 x i64> %207, ptr %208, align 8
  %209 = add nsw i64 %201, 2
  br label %210
210:
  %211 = phi i64 [ %209, %202 ], [ %201, %200 ]
  br i1 %22, label %253, label %212
212:
  %213 = shl i64 %211, 3
  %214 = add i64 %213, %30
  %215 = inttoptr i64 %214 to ptr
  %216 = load i64, ptr %215, align 8
  %217 = add i64 %213, %188
  %218 = inttoptr i64 %217 to ptr
  store i64 %216, ptr %218, align 8
  br label %253
219:
  %220 = shl nuw nsw i64 %184, 2
  %221 = add i64 %220, %6
  %222 = inttoptr i64 %221 to ptr
  %223 = load i32, ptr %222, align 4
  br label %224
224:
  %225 = phi i32 [ %223, %219 ], [ -1, %253 ]
  %226 = shl i64 %250, 2
  %227 = add i64 %256, %226
  %228 = inttoptr i64 %227 to ptr
  store i32 %225, ptr %228, align 4
  %229 = add nsw i64 %250, 1
  store i64 %229, ptr %249, align 8
  %230 = getelementptr i64, ptr %4, i64 %244
  %231 = load i64, ptr %230, align 8
  %232 = mul nsw i64 %231, %5
  %233 = add nsw i64 %232, %244
  %234 = trunc i64 %233 to i32
  %235 = add i64 %180, %6
  %236 = inttoptr i64 %235 to ptr
  store i32 %234, ptr %236, align 4
  %237 = load i64, ptr %230, align 8
  %238 = add nsw i64 %237, 1
  store i64 %238, ptr %230, align 8
  %239 = icmp samesign ugt i64 %24, 1
  br i1 %239, label %23, label %258
240:
  %241 = phi i64 [ %122, %78 ], [ %145, %136 ]
  %242 = and i64 %241, 4294967295
  %243 = mul i64 %242, %5
  %244 = lshr i64 %243, 32
  %245 = load i64, ptr %15, align 8
  %246 = mul nuw nsw i64 %244, 24
  %247 = add nsw i64 %246, %245
  %248 = add i64 %247, 16
  %249 = inttoptr i64 %248 to ptr
  %250 = load i64, ptr %249, align 8
  %251 = load i64, ptr %16, align 8
  %252 = icmp eq i64 %250, %251
  br i1 %252, label %258, label %178
253:
  %254 = add i64 %247, 8
  %255 = inttoptr i64 %254 to ptr
  %256 = load i64, ptr %255, align 8
  %257 = icmp eq i32 %183, -1
  br i1 %257, label %224, label %219
258:
  %259 = phi i64 [ %3, %7 ], [ %25, %240 ], [ %3, %224 ]
  ret i64 %259
}
declare i8 @llvm.cttz.i8(i8, i1 immarg)
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.smin.i64(i64, i64)
declare i64 @llvm.usub.sat.i64(i64, i64)
declare i64 @llvm.vector.reduce.add.v4i64(<4 x i64>)
