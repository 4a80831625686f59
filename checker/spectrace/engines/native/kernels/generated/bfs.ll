; made from 0eb4647011e65de4ef2ba1811887061bb28a224a61b2063e5d427d5c0ead08a0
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
  %398 = inttoptr i64 %397 to ptr
  %399 = inttoptr i64 %396 to ptr
  %400 = load <4 x i64>, ptr %399, align 8
  store <4 x i64> %400, ptr %398, align 8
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
  %410 = inttoptr i64 %409 to ptr
  %411 = inttoptr i64 %408 to ptr
  %412 = load <2 x i64>, ptr %411, align 8
  store <2 x i64> %412, ptr %410, align 8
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
  %994 = inttoptr i64 %993 to ptr
  %995 = inttoptr i64 %820 to ptr
  %996 = load <2 x i64>, ptr %995, align 8
  store <2 x i64> %996, ptr %994, align 8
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
  %1252 = inttoptr i64 %1251 to ptr
  %1253 = inttoptr i64 %1078 to ptr
  %1254 = load <2 x i64>, ptr %1253, align 8
  store <2 x i64> %1254, ptr %1252, align 8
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
  %183 = inttoptr i64 %182 to ptr
  %184 = inttoptr i64 %181 to ptr
  %185 = load <4 x i64>, ptr %184, align 8
  store <4 x i64> %185, ptr %183, align 8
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
  %207 = inttoptr i64 %206 to ptr
  %208 = inttoptr i64 %205 to ptr
  %209 = load <2 x i64>, ptr %208, align 8
  store <2 x i64> %209, ptr %207, align 8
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
  %85 = phi i64 [ %42, %30 ], [ %456, %2006 ]
  %86 = phi i64 [ %44, %30 ], [ %2008, %2006 ]
  br label %87
87:
  %88 = load i64, ptr %45, align 8
  %89 = icmp eq i64 %85, %88
  br i1 %89, label %90, label %141
90:
  %91 = load i64, ptr %13, align 8
  %92 = icmp sgt i64 %91, 1
  br i1 %92, label %2062, label %93
93:
  %94 = load i64, ptr %64, align 8
  %95 = icmp eq i64 %94, 0
  br i1 %95, label %96, label %2062
96:
  %97 = load i64, ptr %47, align 8
  %98 = icmp eq i64 %97, %85
  br i1 %98, label %2062, label %99
99:
  %100 = load i64, ptr %78, align 8
  %101 = load i64, ptr %79, align 8
  %102 = icmp eq i64 %100, %101
  br i1 %102, label %2062, label %103
103:
  %104 = load i64, ptr %80, align 8
  %105 = icmp eq i64 %104, 1024
  br i1 %105, label %2062, label %106
106:
  %107 = load i64, ptr %81, align 8
  %108 = load i64, ptr %76, align 8
  %109 = inttoptr i64 %107 to ptr
  store i64 %108, ptr %109, align 8
  %110 = load i64, ptr %9, align 8
  %111 = inttoptr i64 %110 to ptr
  %112 = load i64, ptr %111, align 8
  %113 = add i64 %107, 8
  %114 = inttoptr i64 %113 to ptr
  store i64 %112, ptr %114, align 8
  %115 = load i64, ptr %82, align 8
  %116 = icmp slt i64 %115, 1
  br i1 %116, label %130, label %117
117:
  %118 = add i64 %107, 16
  br label %119
119:
  %120 = phi i64 [ 0, %117 ], [ %121, %119 ]
  %121 = add nuw nsw i64 %120, 1
  %122 = shl i64 %120, 3
  %123 = load i64, ptr %19, align 8
  %124 = add i64 %123, %122
  %125 = inttoptr i64 %124 to ptr
  %126 = load i64, ptr %125, align 8
  %127 = add i64 %118, %122
  %128 = inttoptr i64 %127 to ptr
  store i64 %126, ptr %128, align 8
  %129 = icmp eq i64 %121, %115
  br i1 %129, label %130, label %119
130:
  %131 = load i64, ptr %83, align 8
  %132 = load i64, ptr %80, align 8
  %133 = load i64, ptr %47, align 8
  %134 = shl i64 %132, 3
  %135 = add i64 %134, %131
  %136 = inttoptr i64 %135 to ptr
  store i64 %133, ptr %136, align 8
  %137 = load i64, ptr %80, align 8
  %138 = add nsw i64 %137, 1
  store i64 %138, ptr %80, align 8
  %139 = load i64, ptr %78, align 8
  %140 = add nsw i64 %139, 1
  store i64 %140, ptr %78, align 8
  store i64 %133, ptr %45, align 8
  br label %87
141:
  %142 = icmp slt i64 %86, 1
  br i1 %142, label %2062, label %143
143:
  %144 = load i64, ptr %46, align 8
  %145 = inttoptr i64 %144 to ptr
  %146 = load i64, ptr %145, align 8
  %147 = icmp eq i64 %146, 0
  br i1 %147, label %148, label %2062
148:
  %149 = load i64, ptr %47, align 8
  %150 = add i64 %48, %149
  %151 = load i64, ptr %49, align 8
  %152 = icmp sgt i64 %150, %151
  br i1 %152, label %2062, label %153
153:
  br i1 %50, label %154, label %181
154:
  %155 = load i64, ptr %13, align 8
  %156 = icmp slt i64 %155, 1
  br i1 %156, label %173, label %157
157:
  %158 = load i64, ptr %32, align 8
  %159 = add i64 %158, 16
  %160 = load i64, ptr %11, align 8
  br label %161
161:
  %162 = phi i64 [ 0, %157 ], [ %171, %161 ]
  %163 = phi i64 [ 0, %157 ], [ %164, %161 ]
  %164 = add nuw nsw i64 %163, 1
  %165 = mul i64 %163, 24
  %166 = add i64 %159, %165
  %167 = inttoptr i64 %166 to ptr
  %168 = load i64, ptr %167, align 8
  %169 = icmp eq i64 %163, %160
  %170 = tail call i64 @llvm.smax.i64(i64 %168, i64 %162)
  %171 = select i1 %169, i64 %162, i64 %170
  %172 = icmp eq i64 %164, %155
  br i1 %172, label %173, label %161
173:
  %174 = phi i64 [ 0, %154 ], [ %171, %161 ]
  %175 = load i64, ptr %21, align 8
  %176 = add nsw i64 %175, %174
  %177 = load i64, ptr %7, align 8
  %178 = add nsw i64 %176, %177
  %179 = load i64, ptr %51, align 8
  %180 = icmp sgt i64 %178, %179
  br i1 %180, label %2062, label %181
181:
  %182 = icmp slt i64 %85, %88
  %183 = select i1 %182, i1 %52, i1 false
  br i1 %183, label %184, label %451
184:
  %185 = phi i64 [ %2051, %2049 ], [ %85, %181 ]
  %186 = phi i64 [ %2050, %2049 ], [ 0, %181 ]
  %187 = phi i64 [ %207, %2049 ], [ 0, %181 ]
  %188 = phi i64 [ %209, %2049 ], [ 0, %181 ]
  %189 = load i64, ptr %53, align 8
  %190 = mul nsw i64 %185, %6
  %191 = add nsw i64 %189, %190
  %192 = mul nsw i64 %186, %6
  %193 = add nsw i64 %192, %37
  %194 = load i64, ptr %54, align 8
  store i64 0, ptr %56, align 8
  store i64 0, ptr %58, align 8
  store i64 0, ptr %60, align 8
  %195 = tail call i64 %61(i64 %191, i64 %193, i64 %8, i64 %20, i64 %10, i64 %18)
  %196 = icmp sgt i64 %195, %8
  br i1 %196, label %197, label %201
197:
  store i64 %195, ptr %69, align 8
  %198 = load i64, ptr %46, align 8
  %199 = inttoptr i64 %198 to ptr
  %200 = load i64, ptr %199, align 8
  br label %443
201:
  %202 = load i64, ptr %54, align 8
  %203 = load i64, ptr %62, align 8
  %204 = add nsw i64 %203, %195
  %205 = sub i64 %187, %194
  %206 = add i64 %205, %202
  %207 = add i64 %206, %204
  %208 = add nsw i64 %188, 1
  %209 = add i64 %208, %204
  %210 = icmp eq i64 %204, 0
  br i1 %210, label %216, label %211
211:
  %212 = load i64, ptr %56, align 8
  %213 = load i64, ptr %58, align 8
  %214 = or i64 %213, %212
  %215 = icmp eq i64 %214, 0
  br i1 %215, label %353, label %216
216:
  %217 = load i64, ptr %9, align 8
  %218 = add i64 %217, 8
  %219 = inttoptr i64 %218 to ptr
  %220 = load i64, ptr %219, align 8
  %221 = add i64 %217, 16
  %222 = inttoptr i64 %221 to ptr
  %223 = load i64, ptr %222, align 8
  %224 = icmp eq i64 %223, 0
  br i1 %224, label %351, label %225
225:
  %226 = add nsw i64 %185, 1
  br label %227
227:
  %228 = phi i64 [ %268, %266 ], [ 64, %225 ]
  %229 = phi i64 [ %267, %266 ], [ %223, %225 ]
  %230 = and i64 %229, 1
  %231 = icmp eq i64 %230, 0
  br i1 %231, label %266, label %232
232:
  %233 = load i64, ptr %63, align 8
  %234 = shl i64 %228, 3
  %235 = add i64 %233, %234
  %236 = inttoptr i64 %235 to ptr
  %237 = load i64, ptr %236, align 8
  %238 = icmp slt i64 %237, 1
  br i1 %238, label %264, label %239
239:
  %240 = add nsw i64 %237, -1
  %241 = load i64, ptr %53, align 8
  %242 = load i64, ptr %0, align 8
  %243 = shl nsw i64 %242, 3
  %244 = mul nsw i64 %243, %185
  %245 = add nsw i64 %244, %241
  %246 = mul nsw i64 %243, %240
  %247 = add nsw i64 %246, %241
  %248 = tail call i64 @llvm.smax.i64(i64 %242, i64 0)
  br label %249
249:
  %250 = phi i64 [ 0, %239 ], [ %255, %254 ]
  %251 = icmp eq i64 %250, %248
  br i1 %251, label %265, label %254
252:
  %253 = icmp ult i64 %259, %262
  br i1 %253, label %264, label %265
254:
  %255 = add nuw i64 %250, 1
  %256 = shl i64 %250, 3
  %257 = add i64 %245, %256
  %258 = inttoptr i64 %257 to ptr
  %259 = load i64, ptr %258, align 8
  %260 = add i64 %247, %256
  %261 = inttoptr i64 %260 to ptr
  %262 = load i64, ptr %261, align 8
  %263 = icmp eq i64 %259, %262
  br i1 %263, label %249, label %252
264:
  store i64 %226, ptr %236, align 8
  br label %265
265:
  store i64 1, ptr %64, align 8
  br label %266
266:
  %267 = ashr i64 %229, 1
  %268 = add nuw nsw i64 %228, 1
  %269 = icmp eq i64 %267, 0
  br i1 %269, label %351, label %227
270:
  %271 = icmp slt i64 %220, 1048577
  %272 = shl i64 %220, 3
  %273 = add i64 %272, 1024
  %274 = select i1 %271, i64 %273, i64 8389632
  %275 = load i64, ptr %63, align 8
  %276 = add i64 %275, %274
  %277 = inttoptr i64 %276 to ptr
  %278 = load i64, ptr %277, align 8
  %279 = icmp slt i64 %278, 1
  br i1 %279, label %347, label %280
280:
  %281 = add nsw i64 %278, -1
  %282 = load i64, ptr %53, align 8
  %283 = load i64, ptr %0, align 8
  %284 = shl nsw i64 %283, 3
  %285 = mul nsw i64 %284, %185
  %286 = add nsw i64 %285, %282
  %287 = mul nsw i64 %284, %281
  %288 = add nsw i64 %287, %282
  %289 = tail call i64 @llvm.smax.i64(i64 %283, i64 0)
  br label %290
290:
  %291 = phi i64 [ 0, %280 ], [ %296, %295 ]
  %292 = icmp eq i64 %291, %289
  br i1 %292, label %350, label %295
293:
  %294 = icmp ult i64 %300, %303
  br i1 %294, label %347, label %350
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
  %306 = icmp eq i64 %202, %194
  %307 = select i1 %210, i1 %306, i1 false
  br i1 %307, label %308, label %353
308:
  %309 = add i64 %217, 24
  %310 = inttoptr i64 %309 to ptr
  %311 = load i64, ptr %310, align 8
  %312 = icmp eq i64 %311, 0
  br i1 %312, label %313, label %353
313:
  %314 = load i64, ptr %65, align 8
  %315 = icmp eq i64 %314, 0
  br i1 %315, label %353, label %316
316:
  %317 = load i64, ptr %63, align 8
  %318 = add i64 %317, 1024
  %319 = inttoptr i64 %318 to ptr
  %320 = load i64, ptr %319, align 8
  %321 = icmp slt i64 %320, 1
  br i1 %321, label %347, label %322
322:
  %323 = add nsw i64 %320, -1
  %324 = load i64, ptr %53, align 8
  %325 = load i64, ptr %0, align 8
  %326 = shl nsw i64 %325, 3
  %327 = mul nsw i64 %326, %185
  %328 = add nsw i64 %327, %324
  %329 = mul nsw i64 %326, %323
  %330 = add nsw i64 %329, %324
  %331 = tail call i64 @llvm.smax.i64(i64 %325, i64 0)
  br label %332
332:
  %333 = phi i64 [ 0, %322 ], [ %338, %337 ]
  %334 = icmp eq i64 %333, %331
  br i1 %334, label %350, label %337
335:
  %336 = icmp ult i64 %342, %345
  br i1 %336, label %347, label %350
337:
  %338 = add nuw i64 %333, 1
  %339 = shl i64 %333, 3
  %340 = add i64 %328, %339
  %341 = inttoptr i64 %340 to ptr
  %342 = load i64, ptr %341, align 8
  %343 = add i64 %330, %339
  %344 = inttoptr i64 %343 to ptr
  %345 = load i64, ptr %344, align 8
  %346 = icmp eq i64 %342, %345
  br i1 %346, label %332, label %335
347:
  %348 = phi ptr [ %277, %270 ], [ %277, %293 ], [ %319, %335 ], [ %319, %316 ]
  %349 = add nsw i64 %185, 1
  store i64 %349, ptr %348, align 8
  br label %350
350:
  store i64 1, ptr %64, align 8
  br label %353
351:
  %352 = icmp eq i64 %220, 0
  br i1 %352, label %305, label %270
353:
  %354 = load i64, ptr %66, align 8
  %355 = icmp eq i64 %354, 0
  br i1 %355, label %414, label %356
356:
  %357 = load i64, ptr %67, align 8
  %358 = load i64, ptr %68, align 8
  %359 = load i64, ptr %0, align 8
  %360 = and i64 %359, 1
  %361 = icmp eq i64 %360, 0
  br i1 %361, label %368, label %362
362:
  %363 = shl i64 %359, 3
  %364 = add i64 %191, -8
  %365 = add i64 %364, %363
  %366 = inttoptr i64 %365 to ptr
  %367 = load i64, ptr %366, align 8
  br label %368
368:
  %369 = phi i64 [ %367, %362 ], [ -7046029254386353131, %356 ]
  %370 = icmp slt i64 %359, 2
  br i1 %370, label %371, label %380
371:
  %372 = phi i64 [ %369, %380 ], [ %369, %368 ], [ %412, %390 ]
  %373 = mul i64 %372, -2960836687051489901
  %374 = lshr i64 %373, 49
  %375 = and i64 %374, %358
  %376 = shl i64 %359, 3
  %377 = mul i64 %376, %375
  %378 = add nsw i64 %377, %357
  %379 = icmp sgt i64 %359, 3
  br i1 %379, label %2015, label %2026
380:
  %381 = add nsw i64 %359, -1
  %382 = and i64 %381, -9223372036854775807
  %383 = icmp eq i64 %382, 1
  %384 = lshr i64 %381, 1
  %385 = zext i1 %383 to i64
  %386 = add nuw nsw i64 %384, %385
  %387 = icmp eq i64 %386, 0
  br i1 %387, label %371, label %388
388:
  %389 = add i64 %191, 8
  br label %390
390:
  %391 = phi i64 [ %369, %388 ], [ %412, %390 ]
  %392 = phi i64 [ %386, %388 ], [ %394, %390 ]
  %393 = phi i64 [ 0, %388 ], [ %395, %390 ]
  %394 = add nsw i64 %392, -1
  %395 = add nuw i64 %393, 2
  %396 = shl i64 %393, 3
  %397 = add i64 %396, %191
  %398 = inttoptr i64 %397 to ptr
  %399 = load i64, ptr %398, align 8
  %400 = xor i64 %399, -2960836687051489901
  %401 = add i64 %389, %396
  %402 = inttoptr i64 %401 to ptr
  %403 = load i64, ptr %402, align 8
  %404 = add i64 %393, -7046029254386353131
  %405 = xor i64 %403, %404
  %406 = zext i64 %400 to i128
  %407 = zext i64 %405 to i128
  %408 = mul nuw i128 %407, %406
  %409 = lshr i128 %408, 64
  %410 = xor i128 %409, %408
  %411 = trunc i128 %410 to i64
  %412 = xor i64 %391, %411
  %413 = icmp samesign ugt i64 %392, 1
  br i1 %413, label %390, label %371
414:
  %415 = phi i64 [ %2048, %2047 ], [ %195, %353 ]
  %416 = mul nsw i64 %185, %14
  %417 = add nsw i64 %416, %12
  %418 = trunc i64 %417 to i32
  %419 = insertelement <24 x i32> poison, i32 %418, i64 0
  %420 = shufflevector <24 x i32> %419, <24 x i32> poison, <24 x i32> zeroinitializer
  %421 = shl i64 %186, 2
  %422 = add i64 %421, %40
  %423 = inttoptr i64 %422 to ptr
  store <24 x i32> %420, ptr %423, align 4
  %424 = add i64 %415, -24
  %425 = icmp slt i64 %424, 1
  br i1 %425, label %2049, label %426
426:
  %427 = urem i64 %424, 24
  %428 = icmp ne i64 %427, 0
  %429 = udiv i64 %424, 24
  %430 = zext i1 %428 to i64
  %431 = add nuw nsw i64 %429, %430
  %432 = icmp eq i64 %431, 0
  br i1 %432, label %2049, label %433
433:
  %434 = phi i64 [ %436, %433 ], [ %431, %426 ]
  %435 = phi i64 [ %437, %433 ], [ 24, %426 ]
  %436 = add nsw i64 %434, -1
  %437 = add i64 %435, 24
  %438 = add nsw i64 %435, %186
  %439 = shl i64 %438, 2
  %440 = add i64 %439, %40
  %441 = inttoptr i64 %440 to ptr
  store <24 x i32> %420, ptr %441, align 4
  %442 = icmp samesign ugt i64 %434, 1
  br i1 %442, label %433, label %2049
443:
  %444 = phi i64 [ %200, %197 ], [ %2054, %2049 ]
  %445 = phi i64 [ %185, %197 ], [ %2051, %2049 ]
  %446 = phi i64 [ 4, %197 ], [ 0, %2049 ]
  %447 = phi i64 [ %186, %197 ], [ %2050, %2049 ]
  %448 = phi i64 [ %187, %197 ], [ %207, %2049 ]
  %449 = phi i64 [ %188, %197 ], [ %209, %2049 ]
  %450 = icmp eq i64 %444, 0
  br i1 %450, label %451, label %2062
451:
  %452 = phi i64 [ %449, %443 ], [ 0, %181 ]
  %453 = phi i64 [ %448, %443 ], [ 0, %181 ]
  %454 = phi i64 [ %447, %443 ], [ 0, %181 ]
  %455 = phi i64 [ %446, %443 ], [ 0, %181 ]
  %456 = phi i64 [ %445, %443 ], [ %85, %181 ]
  br i1 %31, label %457, label %691
457:
  %458 = load i64, ptr %0, align 8
  %459 = load i64, ptr %23, align 8
  %460 = load i64, ptr %71, align 8
  %461 = load i64, ptr %74, align 8
  %462 = load i64, ptr %75, align 8
  %463 = icmp sgt i64 %459, 4
  %464 = add i64 %459, -5
  %465 = icmp ult i64 %464, 8
  %466 = icmp slt i64 %454, 1
  br i1 %465, label %467, label %473
467:
  br i1 %466, label %1902, label %468
468:
  %469 = add nsw i64 %459, -4
  %470 = shl nuw nsw i64 %469, 2
  %471 = and i64 %470, 9223372036854775800
  %472 = shl nuw nsw i64 %469, 3
  br label %622
473:
  br i1 %466, label %1902, label %474
474:
  %475 = add nsw i64 %459, -1
  %476 = icmp slt i64 %459, 2
  %477 = and i64 %475, -9223372036854775807
  %478 = icmp eq i64 %477, 1
  %479 = icmp ugt i64 %475, 1
  %480 = zext i1 %479 to i64
  %481 = zext i1 %478 to i64
  %482 = add nuw nsw i64 %481, %480
  %483 = and i64 %459, 1
  %484 = icmp eq i64 %483, 0
  %485 = shl i64 %475, 3
  %486 = tail call i64 @llvm.usub.sat.i64(i64 %459, i64 12)
  %487 = icmp sgt i64 %486, 0
  %488 = shl nsw i64 %486, 3
  %489 = sub nsw i64 %459, %486
  %490 = shl i64 %489, 2
  %491 = and i64 %490, -8
  %492 = add i64 %491, -16
  %493 = shl i64 %459, 3
  %494 = add i64 %493, -32
  %495 = icmp eq i64 %482, 0
  %496 = select i1 %476, i1 true, i1 %495
  br label %667
497:
  br i1 %487, label %498, label %540
498:
  %499 = phi i64 [ %538, %498 ], [ 0, %497 ]
  %500 = phi i64 [ %537, %498 ], [ -7046029254386353131, %497 ]
  %501 = shl nsw i64 %499, 3
  %502 = add nsw i64 %501, %672
  %503 = inttoptr i64 %502 to ptr
  %504 = load <8 x i32>, ptr %503, align 8
  %505 = add i64 %502, 32
  %506 = inttoptr i64 %505 to ptr
  %507 = load <8 x i32>, ptr %506, align 8
  %508 = add i64 %502, 64
  %509 = inttoptr i64 %508 to ptr
  %510 = load <8 x i32>, ptr %509, align 8
  %511 = add <8 x i32> %504, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %512 = bitcast <8 x i32> %511 to <4 x i64>
  %513 = bitcast <8 x i32> %511 to <4 x i64>
  %514 = and <4 x i64> %513, splat (i64 4294967295)
  %515 = lshr <4 x i64> %512, splat (i64 32)
  %516 = mul nuw <4 x i64> %514, %515
  %517 = add <8 x i32> %507, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %518 = bitcast <8 x i32> %517 to <4 x i64>
  %519 = bitcast <8 x i32> %517 to <4 x i64>
  %520 = and <4 x i64> %519, splat (i64 4294967295)
  %521 = lshr <4 x i64> %518, splat (i64 32)
  %522 = mul nuw <4 x i64> %520, %521
  %523 = add <8 x i32> %510, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %524 = bitcast <8 x i32> %523 to <4 x i64>
  %525 = bitcast <8 x i32> %523 to <4 x i64>
  %526 = and <4 x i64> %525, splat (i64 4294967295)
  %527 = lshr <4 x i64> %524, splat (i64 32)
  %528 = mul nuw <4 x i64> %526, %527
  %529 = add <4 x i64> %522, %516
  %530 = add <4 x i64> %529, %528
  %531 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %530)
  %532 = xor i64 %531, %500
  %533 = zext i64 %532 to i128
  %534 = mul nuw i128 %533, 15485907386658061715
  %535 = lshr i128 %534, 64
  %536 = xor i128 %535, %534
  %537 = trunc i128 %536 to i64
  %538 = add nuw nsw i64 %499, 12
  %539 = icmp slt i64 %538, %486
  br i1 %539, label %498, label %540
540:
  %541 = phi i64 [ -7046029254386353131, %497 ], [ %537, %498 ]
  %542 = add nsw i64 %672, %488
  %543 = inttoptr i64 %542 to ptr
  %544 = load <8 x i32>, ptr %543, align 8
  %545 = add i64 %492, %542
  %546 = inttoptr i64 %545 to ptr
  %547 = load <8 x i32>, ptr %546, align 8
  %548 = add i64 %494, %672
  %549 = inttoptr i64 %548 to ptr
  %550 = load <8 x i32>, ptr %549, align 8
  %551 = add <8 x i32> %544, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %552 = bitcast <8 x i32> %551 to <4 x i64>
  %553 = bitcast <8 x i32> %551 to <4 x i64>
  %554 = and <4 x i64> %553, splat (i64 4294967295)
  %555 = lshr <4 x i64> %552, splat (i64 32)
  %556 = mul nuw <4 x i64> %554, %555
  %557 = add <8 x i32> %547, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %558 = bitcast <8 x i32> %557 to <4 x i64>
  %559 = bitcast <8 x i32> %557 to <4 x i64>
  %560 = and <4 x i64> %559, splat (i64 4294967295)
  %561 = lshr <4 x i64> %558, splat (i64 32)
  %562 = mul nuw <4 x i64> %560, %561
  %563 = add <8 x i32> %550, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %564 = bitcast <8 x i32> %563 to <4 x i64>
  %565 = bitcast <8 x i32> %563 to <4 x i64>
  %566 = and <4 x i64> %565, splat (i64 4294967295)
  %567 = lshr <4 x i64> %564, splat (i64 32)
  %568 = mul nuw <4 x i64> %566, %567
  %569 = add <4 x i64> %562, %556
  %570 = add <4 x i64> %569, %568
  %571 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %570)
  %572 = xor i64 %571, %541
  %573 = zext i64 %572 to i128
  %574 = mul nuw i128 %573, 15485907386658061715
  %575 = lshr i128 %574, 64
  %576 = xor i128 %575, %574
  %577 = trunc i128 %576 to i64
  br label %673
578:
  br i1 %496, label %579, label %596
579:
  %580 = phi i64 [ -7046029254386353131, %578 ], [ %618, %598 ]
  br i1 %484, label %586, label %581
581:
  %582 = add i64 %672, %485
  %583 = inttoptr i64 %582 to ptr
  %584 = load i64, ptr %583, align 8
  %585 = xor i64 %584, %580
  br label %586
586:
  %587 = phi i64 [ %585, %581 ], [ %580, %579 ]
  %588 = lshr i64 %587, 32
  %589 = xor i64 %588, %587
  %590 = mul i64 %589, -2960836687051489901
  %591 = lshr i64 %590, 32
  %592 = xor i64 %591, %590
  %593 = mul i64 %592, -2960836687051489901
  %594 = lshr i64 %593, 32
  %595 = xor i64 %594, %593
  br label %673
596:
  %597 = add i64 %672, 8
  br label %598
598:
  %599 = phi i64 [ -7046029254386353131, %596 ], [ %618, %598 ]
  %600 = phi i64 [ 0, %596 ], [ %603, %598 ]
  %601 = phi i64 [ %482, %596 ], [ %602, %598 ]
  %602 = add nsw i64 %601, -1
  %603 = add nuw nsw i64 %600, 2
  %604 = shl i64 %600, 3
  %605 = add i64 %604, %672
  %606 = inttoptr i64 %605 to ptr
  %607 = load i64, ptr %606, align 8
  %608 = xor i64 %607, -2960836687051489901
  %609 = add i64 %597, %604
  %610 = inttoptr i64 %609 to ptr
  %611 = load i64, ptr %610, align 8
  %612 = xor i64 %611, %599
  %613 = zext i64 %608 to i128
  %614 = zext i64 %612 to i128
  %615 = mul nuw i128 %614, %613
  %616 = lshr i128 %615, 64
  %617 = xor i128 %616, %615
  %618 = trunc i128 %617 to i64
  %619 = icmp sgt i64 %601, 1
  br i1 %619, label %598, label %579
620:
  %621 = sub nsw i64 64, %462
  br label %679
622:
  %623 = phi i64 [ 0, %468 ], [ %624, %622 ]
  %624 = add nuw nsw i64 %623, 1
  %625 = shl i64 %623, 3
  %626 = mul nsw i64 %625, %458
  %627 = add nsw i64 %626, %37
  %628 = inttoptr i64 %627 to ptr
  %629 = load <8 x i32>, ptr %628, align 8
  %630 = add i64 %627, %471
  %631 = inttoptr i64 %630 to ptr
  %632 = load <8 x i32>, ptr %631, align 8
  %633 = add i64 %627, %472
  %634 = inttoptr i64 %633 to ptr
  %635 = load <8 x i32>, ptr %634, align 8
  %636 = add <8 x i32> %629, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %637 = bitcast <8 x i32> %636 to <4 x i64>
  %638 = bitcast <8 x i32> %636 to <4 x i64>
  %639 = and <4 x i64> %638, splat (i64 4294967295)
  %640 = lshr <4 x i64> %637, splat (i64 32)
  %641 = mul nuw <4 x i64> %639, %640
  %642 = add <8 x i32> %632, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %643 = bitcast <8 x i32> %642 to <4 x i64>
  %644 = bitcast <8 x i32> %642 to <4 x i64>
  %645 = and <4 x i64> %644, splat (i64 4294967295)
  %646 = lshr <4 x i64> %643, splat (i64 32)
  %647 = mul nuw <4 x i64> %645, %646
  %648 = add <8 x i32> %635, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %649 = bitcast <8 x i32> %648 to <4 x i64>
  %650 = bitcast <8 x i32> %648 to <4 x i64>
  %651 = and <4 x i64> %650, splat (i64 4294967295)
  %652 = lshr <4 x i64> %649, splat (i64 32)
  %653 = mul nuw <4 x i64> %651, %652
  %654 = add <4 x i64> %647, %641
  %655 = add <4 x i64> %654, %653
  %656 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %655)
  %657 = xor i64 %656, -7046029254386353131
  %658 = zext i64 %657 to i128
  %659 = mul nuw i128 %658, 15485907386658061715
  %660 = lshr i128 %659, 64
  %661 = xor i128 %660, %659
  %662 = trunc i128 %661 to i64
  %663 = or i64 %662, 4294967296
  %664 = add i64 %625, %460
  %665 = inttoptr i64 %664 to ptr
  store i64 %663, ptr %665, align 8
  %666 = icmp eq i64 %624, %454
  br i1 %666, label %620, label %622
667:
  %668 = phi i64 [ 0, %474 ], [ %669, %673 ]
  %669 = add nuw nsw i64 %668, 1
  %670 = shl i64 %668, 3
  %671 = mul nsw i64 %670, %458
  %672 = add nsw i64 %671, %37
  br i1 %463, label %497, label %578
673:
  %674 = phi i64 [ %577, %540 ], [ %595, %586 ]
  %675 = or i64 %674, 4294967296
  %676 = add i64 %670, %460
  %677 = inttoptr i64 %676 to ptr
  store i64 %675, ptr %677, align 8
  %678 = icmp eq i64 %669, %454
  br i1 %678, label %620, label %667
679:
  %680 = phi i64 [ 0, %620 ], [ %681, %679 ]
  %681 = add nuw nsw i64 %680, 1
  %682 = shl i64 %680, 3
  %683 = add i64 %682, %460
  %684 = inttoptr i64 %683 to ptr
  %685 = load i64, ptr %684, align 8
  %686 = lshr i64 %685, %621
  %687 = shl nsw i64 %686, 6
  %688 = add nsw i64 %687, %461
  %689 = inttoptr i64 %688 to ptr
  tail call void @llvm.prefetch.p0(ptr %689, i32 0, i32 3, i32 1)
  %690 = icmp eq i64 %681, %454
  br i1 %690, label %1902, label %679
691:
  %692 = load i64, ptr %70, align 8
  %693 = icmp eq i64 %16, %692
  br i1 %693, label %698, label %694
694:
  %695 = load i64, ptr %66, align 8
  %696 = icmp eq i64 %695, 0
  %697 = select i1 %696, i64 %456, i64 %85
  br label %698
698:
  %699 = phi i64 [ %85, %691 ], [ %697, %694 ]
  %700 = load i64, ptr %0, align 8
  %701 = load i64, ptr %71, align 8
  %702 = load i64, ptr %72, align 8
  %703 = load i64, ptr %73, align 8
  %704 = load i64, ptr %68, align 8
  switch i64 %700, label %1396 [
    i64 1, label %705
    i64 2, label %832
    i64 3, label %999
    i64 4, label %1192
  ]
705:
  %706 = load i64, ptr %53, align 8
  %707 = load i64, ptr %74, align 8
  %708 = load i64, ptr %13, align 8
  %709 = icmp eq i64 %708, 1
  br i1 %709, label %710, label %713
710:
  %711 = load i64, ptr %75, align 8
  %712 = sub nsw i64 64, %711
  br label %713
713:
  %714 = phi i64 [ %712, %710 ], [ 63, %705 ]
  %715 = sub i64 %456, %699
  %716 = icmp slt i64 %715, 1
  br i1 %716, label %717, label %764
717:
  %718 = icmp sgt i64 %454, 0
  br i1 %718, label %780, label %1902
719:
  %720 = icmp eq i64 %830, 0
  br i1 %720, label %761, label %721
721:
  %722 = phi i64 [ %759, %721 ], [ %803, %719 ]
  %723 = phi i64 [ %727, %721 ], [ %830, %719 ]
  %724 = tail call i64 @llvm.cttz.i64(i64 %723, i1 true)
  %725 = add nsw i64 %724, %805
  %726 = add nsw i64 %723, -1
  %727 = and i64 %726, %723
  %728 = shl nsw i64 %725, 3
  %729 = add nsw i64 %728, %37
  %730 = inttoptr i64 %729 to ptr
  %731 = load i64, ptr %730, align 8
  %732 = xor i64 %731, -7046029254386353131
  %733 = lshr i64 %732, 32
  %734 = xor i64 %733, %732
  %735 = mul i64 %734, -2960836687051489901
  %736 = lshr i64 %735, 32
  %737 = xor i64 %736, %735
  %738 = mul i64 %737, -2960836687051489901
  %739 = lshr i64 %738, 32
  %740 = xor i64 %739, %738
  %741 = or i64 %740, 4294967296
  %742 = shl i64 %722, 3
  %743 = add i64 %742, %701
  %744 = inttoptr i64 %743 to ptr
  store i64 %741, ptr %744, align 8
  %745 = lshr i64 %741, %714
  %746 = shl nsw i64 %745, 6
  %747 = add nsw i64 %746, %707
  %748 = inttoptr i64 %747 to ptr
  tail call void @llvm.prefetch.p0(ptr %748, i32 0, i32 3, i32 1)
  %749 = add nsw i64 %742, %37
  %750 = load i64, ptr %730, align 8
  %751 = inttoptr i64 %749 to ptr
  store i64 %750, ptr %751, align 8
  %752 = shl i64 %725, 2
  %753 = add i64 %752, %40
  %754 = inttoptr i64 %753 to ptr
  %755 = load i32, ptr %754, align 4
  %756 = shl i64 %722, 2
  %757 = add i64 %756, %40
  %758 = inttoptr i64 %757 to ptr
  store i32 %755, ptr %758, align 4
  %759 = add nsw i64 %722, 1
  %760 = icmp eq i64 %727, 0
  br i1 %760, label %761, label %721
761:
  %762 = phi i64 [ %803, %719 ], [ %803, %802 ], [ %759, %721 ]
  %763 = icmp samesign ugt i64 %804, 1
  br i1 %763, label %802, label %1902
764:
  %765 = phi i64 [ %767, %764 ], [ %715, %713 ]
  %766 = phi i64 [ %768, %764 ], [ %699, %713 ]
  %767 = add nsw i64 %765, -1
  %768 = add i64 %766, 1
  %769 = shl nsw i64 %766, 3
  %770 = add nsw i64 %769, %706
  %771 = inttoptr i64 %770 to ptr
  %772 = load i64, ptr %771, align 8
  %773 = mul i64 %772, -2960836687051489901
  %774 = lshr i64 %773, 49
  %775 = and i64 %774, %704
  %776 = shl nuw nsw i64 %775, 3
  %777 = add nsw i64 %776, %703
  %778 = inttoptr i64 %777 to ptr
  store i64 %772, ptr %778, align 8
  %779 = icmp samesign ugt i64 %765, 1
  br i1 %779, label %764, label %717
780:
  %781 = phi i64 [ %782, %780 ], [ 0, %717 ]
  %782 = add nuw nsw i64 %781, 1
  %783 = shl i64 %781, 3
  %784 = add nsw i64 %783, %37
  %785 = inttoptr i64 %784 to ptr
  %786 = load i64, ptr %785, align 8
  %787 = mul i64 %786, -2960836687051489901
  %788 = lshr i64 %787, 49
  %789 = and i64 %788, %704
  %790 = shl nuw nsw i64 %789, 3
  %791 = add nsw i64 %790, %703
  %792 = add i64 %783, %702
  %793 = inttoptr i64 %792 to ptr
  store i64 %791, ptr %793, align 8
  %794 = icmp eq i64 %454, %782
  br i1 %794, label %795, label %780
795:
  %796 = urem i64 %454, 60
  %797 = icmp ne i64 %796, 0
  %798 = udiv i64 %454, 60
  %799 = zext i1 %797 to i64
  %800 = add nuw nsw i64 %798, %799
  %801 = icmp eq i64 %800, 0
  br i1 %801, label %1902, label %802
802:
  %803 = phi i64 [ %762, %761 ], [ 0, %795 ]
  %804 = phi i64 [ %806, %761 ], [ %800, %795 ]
  %805 = phi i64 [ %807, %761 ], [ 0, %795 ]
  %806 = add nsw i64 %804, -1
  %807 = add i64 %805, 60
  %808 = tail call i64 @llvm.smin.i64(i64 %807, i64 %454)
  %809 = sub i64 %808, %805
  %810 = icmp slt i64 %809, 1
  br i1 %810, label %761, label %811
811:
  %812 = phi i64 [ %830, %811 ], [ 0, %802 ]
  %813 = phi i64 [ %815, %811 ], [ %809, %802 ]
  %814 = phi i64 [ %816, %811 ], [ %805, %802 ]
  %815 = add nsw i64 %813, -1
  %816 = add i64 %814, 1
  %817 = shl i64 %814, 3
  %818 = add i64 %817, %702
  %819 = inttoptr i64 %818 to ptr
  %820 = load i64, ptr %819, align 8
  %821 = add nsw i64 %817, %37
  %822 = inttoptr i64 %821 to ptr
  %823 = load i64, ptr %822, align 8
  %824 = inttoptr i64 %820 to ptr
  %825 = load i64, ptr %824, align 8
  %826 = icmp ne i64 %823, %825
  %827 = zext i1 %826 to i64
  store i64 %823, ptr %824, align 8
  %828 = sub nsw i64 %814, %805
  %829 = shl nuw i64 %827, %828
  %830 = or i64 %829, %812
  %831 = icmp samesign ugt i64 %813, 1
  br i1 %831, label %811, label %719
832:
  %833 = load i64, ptr %53, align 8
  %834 = load i64, ptr %74, align 8
  %835 = load i64, ptr %13, align 8
  %836 = icmp eq i64 %835, 1
  br i1 %836, label %837, label %840
837:
  %838 = load i64, ptr %75, align 8
  %839 = sub nsw i64 64, %838
  br label %840
840:
  %841 = phi i64 [ %839, %837 ], [ 63, %832 ]
  %842 = sub i64 %456, %699
  %843 = icmp slt i64 %842, 1
  br i1 %843, label %844, label %902
844:
  %845 = icmp sgt i64 %454, 0
  br i1 %845, label %931, label %1902
846:
  %847 = icmp eq i64 %997, 0
  br i1 %847, label %899, label %848
848:
  %849 = phi i64 [ %897, %848 ], [ %967, %846 ]
  %850 = phi i64 [ %869, %848 ], [ %997, %846 ]
  %851 = tail call i64 @llvm.cttz.i64(i64 %850, i1 true)
  %852 = add nsw i64 %851, %969
  %853 = shl nsw i64 %852, 4
  %854 = add nsw i64 %853, %37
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
  %868 = add nsw i64 %850, -1
  %869 = and i64 %868, %850
  %870 = lshr i64 %867, 32
  %871 = xor i64 %870, %867
  %872 = mul i64 %871, -2960836687051489901
  %873 = lshr i64 %872, 32
  %874 = xor i64 %873, %872
  %875 = mul i64 %874, -2960836687051489901
  %876 = lshr i64 %875, 32
  %877 = xor i64 %876, %875
  %878 = or i64 %877, 4294967296
  %879 = shl i64 %849, 3
  %880 = add i64 %879, %701
  %881 = inttoptr i64 %880 to ptr
  store i64 %878, ptr %881, align 8
  %882 = lshr i64 %878, %841
  %883 = shl nsw i64 %882, 6
  %884 = add nsw i64 %883, %834
  %885 = inttoptr i64 %884 to ptr
  tail call void @llvm.prefetch.p0(ptr %885, i32 0, i32 3, i32 1)
  %886 = shl nsw i64 %849, 4
  %887 = add nsw i64 %886, %37
  %888 = inttoptr i64 %887 to ptr
  %889 = load <2 x i64>, ptr %856, align 8
  store <2 x i64> %889, ptr %888, align 8
  %890 = shl i64 %852, 2
  %891 = add i64 %890, %40
  %892 = inttoptr i64 %891 to ptr
  %893 = load i32, ptr %892, align 4
  %894 = shl i64 %849, 2
  %895 = add i64 %894, %40
  %896 = inttoptr i64 %895 to ptr
  store i32 %893, ptr %896, align 4
  %897 = add nsw i64 %849, 1
  %898 = icmp eq i64 %869, 0
  br i1 %898, label %899, label %848
899:
  %900 = phi i64 [ %967, %846 ], [ %967, %966 ], [ %897, %848 ]
  %901 = icmp samesign ugt i64 %968, 1
  br i1 %901, label %966, label %1902
902:
  %903 = phi i64 [ %921, %902 ], [ %842, %840 ]
  %904 = phi i64 [ %922, %902 ], [ %699, %840 ]
  %905 = shl nsw i64 %904, 4
  %906 = add nsw i64 %905, %833
  %907 = add i64 %906, 8
  %908 = inttoptr i64 %906 to ptr
  %909 = load i64, ptr %908, align 8
  %910 = xor i64 %909, -2960836687051489901
  %911 = inttoptr i64 %907 to ptr
  %912 = load i64, ptr %911, align 8
  %913 = xor i64 %912, -7046029254386353131
  %914 = zext i64 %910 to i128
  %915 = zext i64 %913 to i128
  %916 = mul nuw i128 %915, %914
  %917 = lshr i128 %916, 64
  %918 = xor i128 %917, %916
  %919 = trunc i128 %918 to i64
  %920 = xor i64 %919, -7046029254386353131
  %921 = add nsw i64 %903, -1
  %922 = add i64 %904, 1
  %923 = mul i64 %920, -2960836687051489901
  %924 = lshr i64 %923, 49
  %925 = and i64 %924, %704
  %926 = shl nuw nsw i64 %925, 4
  %927 = add nsw i64 %926, %703
  %928 = inttoptr i64 %927 to ptr
  %929 = load <2 x i64>, ptr %908, align 8
  store <2 x i64> %929, ptr %928, align 8
  %930 = icmp samesign ugt i64 %903, 1
  br i1 %930, label %902, label %844
931:
  %932 = phi i64 [ %949, %931 ], [ 0, %844 ]
  %933 = shl nsw i64 %932, 4
  %934 = add nsw i64 %933, %37
  %935 = add i64 %934, 8
  %936 = inttoptr i64 %934 to ptr
  %937 = load i64, ptr %936, align 8
  %938 = xor i64 %937, -2960836687051489901
  %939 = inttoptr i64 %935 to ptr
  %940 = load i64, ptr %939, align 8
  %941 = xor i64 %940, -7046029254386353131
  %942 = zext i64 %938 to i128
  %943 = zext i64 %941 to i128
  %944 = mul nuw i128 %943, %942
  %945 = lshr i128 %944, 64
  %946 = xor i128 %945, %944
  %947 = trunc i128 %946 to i64
  %948 = xor i64 %947, -7046029254386353131
  %949 = add nuw nsw i64 %932, 1
  %950 = mul i64 %948, -2960836687051489901
  %951 = lshr i64 %950, 49
  %952 = and i64 %951, %704
  %953 = shl nuw nsw i64 %952, 4
  %954 = add nsw i64 %953, %703
  %955 = shl i64 %932, 3
  %956 = add i64 %955, %702
  %957 = inttoptr i64 %956 to ptr
  store i64 %954, ptr %957, align 8
  %958 = icmp eq i64 %454, %949
  br i1 %958, label %959, label %931
959:
  %960 = urem i64 %454, 60
  %961 = icmp ne i64 %960, 0
  %962 = udiv i64 %454, 60
  %963 = zext i1 %961 to i64
  %964 = add nuw nsw i64 %962, %963
  %965 = icmp eq i64 %964, 0
  br i1 %965, label %1902, label %966
966:
  %967 = phi i64 [ %900, %899 ], [ 0, %959 ]
  %968 = phi i64 [ %970, %899 ], [ %964, %959 ]
  %969 = phi i64 [ %971, %899 ], [ 0, %959 ]
  %970 = add nsw i64 %968, -1
  %971 = add i64 %969, 60
  %972 = tail call i64 @llvm.smin.i64(i64 %971, i64 %454)
  %973 = sub i64 %972, %969
  %974 = icmp slt i64 %973, 1
  br i1 %974, label %899, label %975
975:
  %976 = phi i64 [ %997, %975 ], [ 0, %966 ]
  %977 = phi i64 [ %979, %975 ], [ %973, %966 ]
  %978 = phi i64 [ %980, %975 ], [ %969, %966 ]
  %979 = add nsw i64 %977, -1
  %980 = add i64 %978, 1
  %981 = shl i64 %978, 3
  %982 = add i64 %981, %702
  %983 = inttoptr i64 %982 to ptr
  %984 = load i64, ptr %983, align 8
  %985 = shl nsw i64 %978, 4
  %986 = add nsw i64 %985, %37
  %987 = inttoptr i64 %986 to ptr
  %988 = load <2 x i64>, ptr %987, align 8
  %989 = inttoptr i64 %984 to ptr
  %990 = load <2 x i64>, ptr %989, align 8
  %991 = icmp ne <2 x i64> %988, %990
  %992 = bitcast <2 x i1> %991 to i2
  %993 = icmp ne i2 %992, 0
  %994 = zext i1 %993 to i64
  store <2 x i64> %988, ptr %989, align 8
  %995 = sub nsw i64 %978, %969
  %996 = shl nuw i64 %994, %995
  %997 = or i64 %996, %976
  %998 = icmp samesign ugt i64 %977, 1
  br i1 %998, label %975, label %846
999:
  %1000 = load i64, ptr %53, align 8
  %1001 = load i64, ptr %74, align 8
  %1002 = load i64, ptr %13, align 8
  %1003 = icmp eq i64 %1002, 1
  br i1 %1003, label %1004, label %1007
1004:
  %1005 = load i64, ptr %75, align 8
  %1006 = sub nsw i64 64, %1005
  br label %1007
1007:
  %1008 = phi i64 [ %1006, %1004 ], [ 63, %999 ]
  %1009 = sub i64 %456, %699
  %1010 = icmp slt i64 %1009, 1
  br i1 %1010, label %1011, label %1076
1011:
  %1012 = icmp sgt i64 %454, 0
  br i1 %1012, label %1111, label %1902
1013:
  %1014 = icmp eq i64 %1190, 0
  br i1 %1014, label %1073, label %1015
1015:
  %1016 = phi i64 [ %1071, %1015 ], [ %1150, %1013 ]
  %1017 = phi i64 [ %1036, %1015 ], [ %1190, %1013 ]
  %1018 = tail call i64 @llvm.cttz.i64(i64 %1017, i1 true)
  %1019 = add nsw i64 %1018, %1152
  %1020 = mul nsw i64 %1019, 24
  %1021 = add nsw i64 %1020, %37
  %1022 = add i64 %1021, 8
  %1023 = inttoptr i64 %1021 to ptr
  %1024 = load i64, ptr %1023, align 8
  %1025 = xor i64 %1024, -2960836687051489901
  %1026 = inttoptr i64 %1022 to ptr
  %1027 = load i64, ptr %1026, align 8
  %1028 = xor i64 %1027, -7046029254386353131
  %1029 = zext i64 %1025 to i128
  %1030 = zext i64 %1028 to i128
  %1031 = mul nuw i128 %1030, %1029
  %1032 = lshr i128 %1031, 64
  %1033 = xor i128 %1032, %1031
  %1034 = trunc i128 %1033 to i64
  %1035 = add nsw i64 %1017, -1
  %1036 = and i64 %1035, %1017
  %1037 = add i64 %1021, 16
  %1038 = inttoptr i64 %1037 to ptr
  %1039 = load i64, ptr %1038, align 8
  %1040 = xor i64 %1039, %1034
  %1041 = lshr i64 %1040, 32
  %1042 = xor i64 %1041, %1040
  %1043 = mul i64 %1042, -2960836687051489901
  %1044 = lshr i64 %1043, 32
  %1045 = xor i64 %1044, %1043
  %1046 = mul i64 %1045, -2960836687051489901
  %1047 = lshr i64 %1046, 32
  %1048 = xor i64 %1047, %1046
  %1049 = or i64 %1048, 4294967296
  %1050 = shl i64 %1016, 3
  %1051 = add i64 %1050, %701
  %1052 = inttoptr i64 %1051 to ptr
  store i64 %1049, ptr %1052, align 8
  %1053 = lshr i64 %1049, %1008
  %1054 = shl nsw i64 %1053, 6
  %1055 = add nsw i64 %1054, %1001
  %1056 = inttoptr i64 %1055 to ptr
  tail call void @llvm.prefetch.p0(ptr %1056, i32 0, i32 3, i32 1)
  %1057 = mul nsw i64 %1016, 24
  %1058 = add nsw i64 %1057, %37
  %1059 = inttoptr i64 %1058 to ptr
  %1060 = load <2 x i64>, ptr %1023, align 8
  store <2 x i64> %1060, ptr %1059, align 8
  %1061 = load i64, ptr %1038, align 8
  %1062 = add i64 %1058, 16
  %1063 = inttoptr i64 %1062 to ptr
  store i64 %1061, ptr %1063, align 8
  %1064 = shl i64 %1019, 2
  %1065 = add i64 %1064, %40
  %1066 = inttoptr i64 %1065 to ptr
  %1067 = load i32, ptr %1066, align 4
  %1068 = shl i64 %1016, 2
  %1069 = add i64 %1068, %40
  %1070 = inttoptr i64 %1069 to ptr
  store i32 %1067, ptr %1070, align 4
  %1071 = add nsw i64 %1016, 1
  %1072 = icmp eq i64 %1036, 0
  br i1 %1072, label %1073, label %1015
1073:
  %1074 = phi i64 [ %1150, %1013 ], [ %1150, %1149 ], [ %1071, %1015 ]
  %1075 = icmp samesign ugt i64 %1151, 1
  br i1 %1075, label %1149, label %1902
1076:
  %1077 = phi i64 [ %1098, %1076 ], [ %1009, %1007 ]
  %1078 = phi i64 [ %1099, %1076 ], [ %699, %1007 ]
  %1079 = mul nsw i64 %1078, 24
  %1080 = add nsw i64 %1079, %1000
  %1081 = add i64 %1080, 16
  %1082 = inttoptr i64 %1081 to ptr
  %1083 = load i64, ptr %1082, align 8
  %1084 = add i64 %1080, 8
  %1085 = inttoptr i64 %1080 to ptr
  %1086 = load i64, ptr %1085, align 8
  %1087 = xor i64 %1086, -2960836687051489901
  %1088 = inttoptr i64 %1084 to ptr
  %1089 = load i64, ptr %1088, align 8
  %1090 = xor i64 %1089, -7046029254386353131
  %1091 = zext i64 %1087 to i128
  %1092 = zext i64 %1090 to i128
  %1093 = mul nuw i128 %1092, %1091
  %1094 = lshr i128 %1093, 64
  %1095 = xor i128 %1094, %1093
  %1096 = trunc i128 %1095 to i64
  %1097 = xor i64 %1083, %1096
  %1098 = add nsw i64 %1077, -1
  %1099 = add i64 %1078, 1
  %1100 = mul i64 %1097, -2960836687051489901
  %1101 = lshr i64 %1100, 49
  %1102 = and i64 %1101, %704
  %1103 = mul nuw nsw i64 %1102, 24
  %1104 = add nsw i64 %1103, %703
  %1105 = inttoptr i64 %1104 to ptr
  %1106 = load <2 x i64>, ptr %1085, align 8
  store <2 x i64> %1106, ptr %1105, align 8
  %1107 = load i64, ptr %1082, align 8
  %1108 = add i64 %1104, 16
  %1109 = inttoptr i64 %1108 to ptr
  store i64 %1107, ptr %1109, align 8
  %1110 = icmp samesign ugt i64 %1077, 1
  br i1 %1110, label %1076, label %1011
1111:
  %1112 = phi i64 [ %1132, %1111 ], [ 0, %1011 ]
  %1113 = mul nuw nsw i64 %1112, 24
  %1114 = add nsw i64 %1113, %37
  %1115 = add i64 %1114, 16
  %1116 = inttoptr i64 %1115 to ptr
  %1117 = load i64, ptr %1116, align 8
  %1118 = add i64 %1114, 8
  %1119 = inttoptr i64 %1114 to ptr
  %1120 = load i64, ptr %1119, align 8
  %1121 = xor i64 %1120, -2960836687051489901
  %1122 = inttoptr i64 %1118 to ptr
  %1123 = load i64, ptr %1122, align 8
  %1124 = xor i64 %1123, -7046029254386353131
  %1125 = zext i64 %1121 to i128
  %1126 = zext i64 %1124 to i128
  %1127 = mul nuw i128 %1126, %1125
  %1128 = lshr i128 %1127, 64
  %1129 = xor i128 %1128, %1127
  %1130 = trunc i128 %1129 to i64
  %1131 = xor i64 %1117, %1130
  %1132 = add nuw nsw i64 %1112, 1
  %1133 = mul i64 %1131, -2960836687051489901
  %1134 = lshr i64 %1133, 49
  %1135 = and i64 %1134, %704
  %1136 = mul nuw nsw i64 %1135, 24
  %1137 = add nsw i64 %1136, %703
  %1138 = shl i64 %1112, 3
  %1139 = add i64 %1138, %702
  %1140 = inttoptr i64 %1139 to ptr
  store i64 %1137, ptr %1140, align 8
  %1141 = icmp eq i64 %454, %1132
  br i1 %1141, label %1142, label %1111
1142:
  %1143 = urem i64 %454, 60
  %1144 = icmp ne i64 %1143, 0
  %1145 = udiv i64 %454, 60
  %1146 = zext i1 %1144 to i64
  %1147 = add nuw nsw i64 %1145, %1146
  %1148 = icmp eq i64 %1147, 0
  br i1 %1148, label %1902, label %1149
1149:
  %1150 = phi i64 [ %1074, %1073 ], [ 0, %1142 ]
  %1151 = phi i64 [ %1153, %1073 ], [ %1147, %1142 ]
  %1152 = phi i64 [ %1154, %1073 ], [ 0, %1142 ]
  %1153 = add nsw i64 %1151, -1
  %1154 = add i64 %1152, 60
  %1155 = tail call i64 @llvm.smin.i64(i64 %1154, i64 %454)
  %1156 = sub i64 %1155, %1152
  %1157 = icmp slt i64 %1156, 1
  br i1 %1157, label %1073, label %1158
1158:
  %1159 = phi i64 [ %1190, %1158 ], [ 0, %1149 ]
  %1160 = phi i64 [ %1162, %1158 ], [ %1156, %1149 ]
  %1161 = phi i64 [ %1163, %1158 ], [ %1152, %1149 ]
  %1162 = add nsw i64 %1160, -1
  %1163 = add i64 %1161, 1
  %1164 = shl i64 %1161, 3
  %1165 = add i64 %1164, %702
  %1166 = inttoptr i64 %1165 to ptr
  %1167 = load i64, ptr %1166, align 8
  %1168 = mul nsw i64 %1161, 24
  %1169 = add nsw i64 %1168, %37
  %1170 = inttoptr i64 %1169 to ptr
  %1171 = load <2 x i64>, ptr %1170, align 8
  %1172 = inttoptr i64 %1167 to ptr
  %1173 = load <2 x i64>, ptr %1172, align 8
  %1174 = icmp ne <2 x i64> %1171, %1173
  %1175 = bitcast <2 x i1> %1174 to i2
  %1176 = add i64 %1169, 16
  %1177 = inttoptr i64 %1176 to ptr
  %1178 = load i64, ptr %1177, align 8
  %1179 = add i64 %1167, 16
  %1180 = inttoptr i64 %1179 to ptr
  %1181 = load i64, ptr %1180, align 8
  %1182 = icmp ne i64 %1178, %1181
  %1183 = zext i1 %1182 to i2
  %1184 = or i2 %1183, %1175
  %1185 = icmp ne i2 %1184, 0
  %1186 = zext i1 %1185 to i64
  store <2 x i64> %1171, ptr %1172, align 8
  %1187 = load i64, ptr %1177, align 8
  store i64 %1187, ptr %1180, align 8
  %1188 = sub nsw i64 %1161, %1152
  %1189 = shl nuw i64 %1186, %1188
  %1190 = or i64 %1189, %1159
  %1191 = icmp samesign ugt i64 %1160, 1
  br i1 %1191, label %1158, label %1013
1192:
  %1193 = load i64, ptr %53, align 8
  %1194 = load i64, ptr %74, align 8
  %1195 = load i64, ptr %13, align 8
  %1196 = icmp eq i64 %1195, 1
  br i1 %1196, label %1197, label %1200
1197:
  %1198 = load i64, ptr %75, align 8
  %1199 = sub nsw i64 64, %1198
  br label %1200
1200:
  %1201 = phi i64 [ %1199, %1197 ], [ 63, %1192 ]
  %1202 = sub i64 %456, %699
  %1203 = icmp slt i64 %1202, 1
  br i1 %1203, label %1240, label %1352
1204:
  %1205 = add nsw i64 %1353, -1
  %1206 = add i64 %1354, 1
  %1207 = mul i64 %1238, -2960836687051489901
  %1208 = lshr i64 %1207, 49
  %1209 = and i64 %1208, %704
  %1210 = shl nuw nsw i64 %1209, 5
  %1211 = add nsw i64 %1210, %703
  %1212 = inttoptr i64 %1211 to ptr
  %1213 = inttoptr i64 %1356 to ptr
  %1214 = load <4 x i64>, ptr %1213, align 8
  store <4 x i64> %1214, ptr %1212, align 8
  %1215 = icmp sgt i64 %1353, 1
  br i1 %1215, label %1352, label %1240
1216:
  %1217 = phi i64 [ -7046029254386353131, %1352 ], [ %1238, %1216 ]
  %1218 = phi i64 [ 2, %1352 ], [ %1220, %1216 ]
  %1219 = phi i64 [ 0, %1352 ], [ %1221, %1216 ]
  %1220 = add nsw i64 %1218, -1
  %1221 = add nuw nsw i64 %1219, 2
  %1222 = shl i64 %1219, 3
  %1223 = add i64 %1222, %1356
  %1224 = inttoptr i64 %1223 to ptr
  %1225 = load i64, ptr %1224, align 8
  %1226 = xor i64 %1225, -2960836687051489901
  %1227 = add i64 %1357, %1222
  %1228 = inttoptr i64 %1227 to ptr
  %1229 = load i64, ptr %1228, align 8
  %1230 = add nuw nsw i64 %1219, -7046029254386353131
  %1231 = xor i64 %1229, %1230
  %1232 = zext i64 %1226 to i128
  %1233 = zext i64 %1231 to i128
  %1234 = mul nuw i128 %1233, %1232
  %1235 = lshr i128 %1234, 64
  %1236 = xor i128 %1235, %1234
  %1237 = trunc i128 %1236 to i64
  %1238 = xor i64 %1217, %1237
  %1239 = icmp samesign ugt i64 %1218, 1
  br i1 %1239, label %1216, label %1204
1240:
  %1241 = icmp sgt i64 %454, 0
  br i1 %1241, label %1358, label %1902
1242:
  %1243 = add nuw nsw i64 %1359, 1
  %1244 = mul i64 %1275, -2960836687051489901
  %1245 = lshr i64 %1244, 49
  %1246 = and i64 %1245, %704
  %1247 = shl nuw nsw i64 %1246, 5
  %1248 = add nsw i64 %1247, %703
  %1249 = shl i64 %1359, 3
  %1250 = add i64 %1249, %702
  %1251 = inttoptr i64 %1250 to ptr
  store i64 %1248, ptr %1251, align 8
  %1252 = icmp eq i64 %454, %1243
  br i1 %1252, label %1277, label %1358
1253:
  %1254 = phi i64 [ -7046029254386353131, %1358 ], [ %1275, %1253 ]
  %1255 = phi i64 [ 2, %1358 ], [ %1257, %1253 ]
  %1256 = phi i64 [ 0, %1358 ], [ %1258, %1253 ]
  %1257 = add nsw i64 %1255, -1
  %1258 = add nuw nsw i64 %1256, 2
  %1259 = shl i64 %1256, 3
  %1260 = add i64 %1259, %1361
  %1261 = inttoptr i64 %1260 to ptr
  %1262 = load i64, ptr %1261, align 8
  %1263 = xor i64 %1262, -2960836687051489901
  %1264 = add i64 %1362, %1259
  %1265 = inttoptr i64 %1264 to ptr
  %1266 = load i64, ptr %1265, align 8
  %1267 = add nuw nsw i64 %1256, -7046029254386353131
  %1268 = xor i64 %1266, %1267
  %1269 = zext i64 %1263 to i128
  %1270 = zext i64 %1268 to i128
  %1271 = mul nuw i128 %1270, %1269
  %1272 = lshr i128 %1271, 64
  %1273 = xor i128 %1272, %1271
  %1274 = trunc i128 %1273 to i64
  %1275 = xor i64 %1254, %1274
  %1276 = icmp samesign ugt i64 %1255, 1
  br i1 %1276, label %1253, label %1242
1277:
  %1278 = urem i64 %454, 60
  %1279 = icmp ne i64 %1278, 0
  %1280 = udiv i64 %454, 60
  %1281 = zext i1 %1279 to i64
  %1282 = add nuw nsw i64 %1280, %1281
  %1283 = icmp eq i64 %1282, 0
  br i1 %1283, label %1902, label %1363
1284:
  %1285 = icmp eq i64 %1394, 0
  br i1 %1285, label %1349, label %1286
1286:
  %1287 = phi i64 [ %1325, %1294 ], [ %1364, %1284 ]
  %1288 = phi i64 [ %1296, %1294 ], [ %1394, %1284 ]
  %1289 = tail call i64 @llvm.cttz.i64(i64 %1288, i1 true)
  %1290 = add nsw i64 %1289, %1366
  %1291 = shl nsw i64 %1290, 5
  %1292 = add nsw i64 %1291, %37
  %1293 = add i64 %1292, 8
  br label %1327
1294:
  %1295 = add nsw i64 %1288, -1
  %1296 = and i64 %1295, %1288
  %1297 = lshr i64 %1347, 32
  %1298 = xor i64 %1297, %1347
  %1299 = mul i64 %1298, -2960836687051489901
  %1300 = lshr i64 %1299, 32
  %1301 = xor i64 %1300, %1299
  %1302 = mul i64 %1301, -2960836687051489901
  %1303 = lshr i64 %1302, 32
  %1304 = xor i64 %1303, %1302
  %1305 = or i64 %1304, 4294967296
  %1306 = shl i64 %1287, 3
  %1307 = add i64 %1306, %701
  %1308 = inttoptr i64 %1307 to ptr
  store i64 %1305, ptr %1308, align 8
  %1309 = lshr i64 %1305, %1201
  %1310 = shl nsw i64 %1309, 6
  %1311 = add nsw i64 %1310, %1194
  %1312 = inttoptr i64 %1311 to ptr
  tail call void @llvm.prefetch.p0(ptr %1312, i32 0, i32 3, i32 1)
  %1313 = shl nsw i64 %1287, 5
  %1314 = add nsw i64 %1313, %37
  %1315 = inttoptr i64 %1314 to ptr
  %1316 = inttoptr i64 %1292 to ptr
  %1317 = load <4 x i64>, ptr %1316, align 8
  store <4 x i64> %1317, ptr %1315, align 8
  %1318 = shl i64 %1290, 2
  %1319 = add i64 %1318, %40
  %1320 = inttoptr i64 %1319 to ptr
  %1321 = load i32, ptr %1320, align 4
  %1322 = shl i64 %1287, 2
  %1323 = add i64 %1322, %40
  %1324 = inttoptr i64 %1323 to ptr
  store i32 %1321, ptr %1324, align 4
  %1325 = add nsw i64 %1287, 1
  %1326 = icmp eq i64 %1296, 0
  br i1 %1326, label %1349, label %1286
1327:
  %1328 = phi i64 [ -7046029254386353131, %1286 ], [ %1347, %1327 ]
  %1329 = phi i64 [ 2, %1286 ], [ %1331, %1327 ]
  %1330 = phi i64 [ 0, %1286 ], [ %1332, %1327 ]
  %1331 = add nsw i64 %1329, -1
  %1332 = add nuw nsw i64 %1330, 2
  %1333 = shl i64 %1330, 3
  %1334 = add i64 %1333, %1292
  %1335 = inttoptr i64 %1334 to ptr
  %1336 = load i64, ptr %1335, align 8
  %1337 = xor i64 %1336, -2960836687051489901
  %1338 = add i64 %1293, %1333
  %1339 = inttoptr i64 %1338 to ptr
  %1340 = load i64, ptr %1339, align 8
  %1341 = xor i64 %1340, %1328
  %1342 = zext i64 %1337 to i128
  %1343 = zext i64 %1341 to i128
  %1344 = mul nuw i128 %1343, %1342
  %1345 = lshr i128 %1344, 64
  %1346 = xor i128 %1345, %1344
  %1347 = trunc i128 %1346 to i64
  %1348 = icmp samesign ugt i64 %1329, 1
  br i1 %1348, label %1327, label %1294
1349:
  %1350 = phi i64 [ %1364, %1284 ], [ %1364, %1363 ], [ %1325, %1294 ]
  %1351 = icmp sgt i64 %1365, 1
  br i1 %1351, label %1363, label %1902
1352:
  %1353 = phi i64 [ %1205, %1204 ], [ %1202, %1200 ]
  %1354 = phi i64 [ %1206, %1204 ], [ %699, %1200 ]
  %1355 = shl nsw i64 %1354, 5
  %1356 = add nsw i64 %1355, %1193
  %1357 = add i64 %1356, 8
  br label %1216
1358:
  %1359 = phi i64 [ %1243, %1242 ], [ 0, %1240 ]
  %1360 = shl nsw i64 %1359, 5
  %1361 = add nsw i64 %1360, %37
  %1362 = add i64 %1361, 8
  br label %1253
1363:
  %1364 = phi i64 [ %1350, %1349 ], [ 0, %1277 ]
  %1365 = phi i64 [ %1367, %1349 ], [ %1282, %1277 ]
  %1366 = phi i64 [ %1368, %1349 ], [ 0, %1277 ]
  %1367 = add nsw i64 %1365, -1
  %1368 = add i64 %1366, 60
  %1369 = tail call i64 @llvm.smin.i64(i64 %1368, i64 %454)
  %1370 = sub i64 %1369, %1366
  %1371 = icmp slt i64 %1370, 1
  br i1 %1371, label %1349, label %1372
1372:
  %1373 = phi i64 [ %1394, %1372 ], [ 0, %1363 ]
  %1374 = phi i64 [ %1376, %1372 ], [ %1370, %1363 ]
  %1375 = phi i64 [ %1377, %1372 ], [ %1366, %1363 ]
  %1376 = add nsw i64 %1374, -1
  %1377 = add i64 %1375, 1
  %1378 = shl i64 %1375, 3
  %1379 = add i64 %1378, %702
  %1380 = inttoptr i64 %1379 to ptr
  %1381 = load i64, ptr %1380, align 8
  %1382 = shl nsw i64 %1375, 5
  %1383 = add nsw i64 %1382, %37
  %1384 = inttoptr i64 %1383 to ptr
  %1385 = load <4 x i64>, ptr %1384, align 8
  %1386 = inttoptr i64 %1381 to ptr
  %1387 = load <4 x i64>, ptr %1386, align 8
  %1388 = icmp ne <4 x i64> %1385, %1387
  %1389 = bitcast <4 x i1> %1388 to i4
  %1390 = icmp ne i4 %1389, 0
  %1391 = zext i1 %1390 to i64
  store <4 x i64> %1385, ptr %1386, align 8
  %1392 = sub nsw i64 %1375, %1366
  %1393 = shl nuw i64 %1391, %1392
  %1394 = or i64 %1393, %1373
  %1395 = icmp samesign ugt i64 %1374, 1
  br i1 %1395, label %1372, label %1284
1396:
  %1397 = shl i64 %700, 3
  %1398 = load i64, ptr %53, align 8
  %1399 = load i64, ptr %74, align 8
  %1400 = load i64, ptr %13, align 8
  %1401 = icmp eq i64 %1400, 1
  br i1 %1401, label %1402, label %1405
1402:
  %1403 = load i64, ptr %75, align 8
  %1404 = sub nsw i64 64, %1403
  br label %1405
1405:
  %1406 = phi i64 [ %1404, %1402 ], [ 63, %1396 ]
  %1407 = sub i64 %456, %699
  %1408 = icmp slt i64 %1407, 1
  br i1 %1408, label %1467, label %1409
1409:
  %1410 = and i64 %700, 1
  %1411 = icmp eq i64 %1410, 0
  %1412 = add nsw i64 %1397, -8
  %1413 = icmp slt i64 %700, 2
  %1414 = add nsw i64 %700, -1
  %1415 = and i64 %1414, -9223372036854775807
  %1416 = icmp eq i64 %1415, 1
  %1417 = lshr i64 %1414, 1
  %1418 = zext i1 %1416 to i64
  %1419 = add nuw nsw i64 %1417, %1418
  %1420 = icmp sgt i64 %700, 3
  %1421 = and i64 %700, 2
  %1422 = icmp eq i64 %1421, 0
  br label %1776
1423:
  %1424 = add i64 %1412, %1782
  %1425 = inttoptr i64 %1424 to ptr
  %1426 = load i64, ptr %1425, align 8
  br label %1427
1427:
  %1428 = phi i64 [ %1426, %1423 ], [ -7046029254386353131, %1776 ]
  br i1 %1413, label %1429, label %1441
1429:
  %1430 = mul i64 %1428, -2960836687051489901
  %1431 = lshr i64 %1430, 49
  %1432 = and i64 %1431, %704
  %1433 = mul i64 %1432, %1397
  %1434 = add nsw i64 %1433, %703
  br label %1794
1435:
  %1436 = mul i64 %1465, -2960836687051489901
  %1437 = lshr i64 %1436, 49
  %1438 = and i64 %1437, %704
  %1439 = mul i64 %1438, %1397
  %1440 = add nsw i64 %1439, %703
  br i1 %1420, label %1783, label %1794
1441:
  %1442 = add i64 %1782, 8
  br label %1443
1443:
  %1444 = phi i64 [ %1428, %1441 ], [ %1465, %1443 ]
  %1445 = phi i64 [ %1419, %1441 ], [ %1447, %1443 ]
  %1446 = phi i64 [ 0, %1441 ], [ %1448, %1443 ]
  %1447 = add nsw i64 %1445, -1
  %1448 = add nuw i64 %1446, 2
  %1449 = shl i64 %1446, 3
  %1450 = add i64 %1449, %1782
  %1451 = inttoptr i64 %1450 to ptr
  %1452 = load i64, ptr %1451, align 8
  %1453 = xor i64 %1452, -2960836687051489901
  %1454 = add i64 %1442, %1449
  %1455 = inttoptr i64 %1454 to ptr
  %1456 = load i64, ptr %1455, align 8
  %1457 = add i64 %1446, -7046029254386353131
  %1458 = xor i64 %1456, %1457
  %1459 = zext i64 %1453 to i128
  %1460 = zext i64 %1458 to i128
  %1461 = mul nuw i128 %1460, %1459
  %1462 = lshr i128 %1461, 64
  %1463 = xor i128 %1462, %1461
  %1464 = trunc i128 %1463 to i64
  %1465 = xor i64 %1444, %1464
  %1466 = icmp sgt i64 %1445, 1
  br i1 %1466, label %1443, label %1435
1467:
  %1468 = icmp sgt i64 %454, 0
  br i1 %1468, label %1469, label %1902
1469:
  %1470 = and i64 %700, 1
  %1471 = icmp eq i64 %1470, 0
  %1472 = add nsw i64 %1397, -8
  %1473 = icmp slt i64 %700, 2
  %1474 = add nsw i64 %700, -1
  %1475 = and i64 %1474, -9223372036854775807
  %1476 = icmp eq i64 %1475, 1
  %1477 = lshr i64 %1474, 1
  %1478 = zext i1 %1476 to i64
  %1479 = add nuw nsw i64 %1477, %1478
  %1480 = icmp eq i64 %1479, 0
  %1481 = select i1 %1473, i1 true, i1 %1480
  br label %1816
1482:
  %1483 = add i64 %1820, %1472
  %1484 = inttoptr i64 %1483 to ptr
  %1485 = load i64, ptr %1484, align 8
  br label %1486
1486:
  %1487 = phi i64 [ %1485, %1482 ], [ -7046029254386353131, %1816 ]
  br i1 %1481, label %1488, label %1499
1488:
  %1489 = phi i64 [ %1487, %1486 ], [ %1523, %1501 ]
  %1490 = mul i64 %1489, -2960836687051489901
  %1491 = lshr i64 %1490, 49
  %1492 = and i64 %1491, %704
  %1493 = mul i64 %1492, %1397
  %1494 = add nsw i64 %1493, %703
  %1495 = shl i64 %1817, 3
  %1496 = add i64 %1495, %702
  %1497 = inttoptr i64 %1496 to ptr
  store i64 %1494, ptr %1497, align 8
  %1498 = icmp eq i64 %1818, %454
  br i1 %1498, label %1525, label %1816
1499:
  %1500 = add i64 %1820, 8
  br label %1501
1501:
  %1502 = phi i64 [ %1487, %1499 ], [ %1523, %1501 ]
  %1503 = phi i64 [ %1479, %1499 ], [ %1505, %1501 ]
  %1504 = phi i64 [ 0, %1499 ], [ %1506, %1501 ]
  %1505 = add nsw i64 %1503, -1
  %1506 = add nuw i64 %1504, 2
  %1507 = shl i64 %1504, 3
  %1508 = add i64 %1507, %1820
  %1509 = inttoptr i64 %1508 to ptr
  %1510 = load i64, ptr %1509, align 8
  %1511 = xor i64 %1510, -2960836687051489901
  %1512 = add i64 %1500, %1507
  %1513 = inttoptr i64 %1512 to ptr
  %1514 = load i64, ptr %1513, align 8
  %1515 = add i64 %1504, -7046029254386353131
  %1516 = xor i64 %1514, %1515
  %1517 = zext i64 %1511 to i128
  %1518 = zext i64 %1516 to i128
  %1519 = mul nuw i128 %1518, %1517
  %1520 = lshr i128 %1519, 64
  %1521 = xor i128 %1520, %1519
  %1522 = trunc i128 %1521 to i64
  %1523 = xor i64 %1502, %1522
  %1524 = icmp sgt i64 %1503, 1
  br i1 %1524, label %1501, label %1488
1525:
  %1526 = urem i64 %454, 60
  %1527 = icmp ne i64 %1526, 0
  %1528 = udiv i64 %454, 60
  %1529 = zext i1 %1527 to i64
  %1530 = add nuw nsw i64 %1528, %1529
  %1531 = icmp eq i64 %1530, 0
  br i1 %1531, label %1902, label %1821
1532:
  %1533 = phi i64 [ 0, %1821 ], [ %1774, %1773 ]
  %1534 = phi i64 [ %1530, %1821 ], [ %1536, %1773 ]
  %1535 = phi i64 [ 0, %1821 ], [ %1537, %1773 ]
  %1536 = add nsw i64 %1534, -1
  %1537 = add i64 %1535, 60
  %1538 = tail call i64 @llvm.smin.i64(i64 %1537, i64 %454)
  %1539 = sub i64 %1538, %1535
  %1540 = icmp slt i64 %1539, 1
  br i1 %1540, label %1773, label %1838
1541:
  br i1 %1826, label %1597, label %1542
1542:
  %1543 = phi i64 [ %1573, %1542 ], [ 0, %1541 ]
  %1544 = phi i64 [ %1572, %1542 ], [ 0, %1541 ]
  %1545 = shl nsw i64 %1543, 3
  %1546 = add nsw i64 %1545, %1849
  %1547 = add nsw i64 %1545, %1847
  %1548 = inttoptr i64 %1546 to ptr
  %1549 = load <4 x i64>, ptr %1548, align 8
  %1550 = add i64 %1546, 32
  %1551 = inttoptr i64 %1550 to ptr
  %1552 = load <4 x i64>, ptr %1551, align 8
  %1553 = add i64 %1546, 64
  %1554 = inttoptr i64 %1553 to ptr
  %1555 = load <4 x i64>, ptr %1554, align 8
  %1556 = inttoptr i64 %1547 to ptr
  %1557 = load <4 x i64>, ptr %1556, align 8
  %1558 = add i64 %1547, 32
  %1559 = inttoptr i64 %1558 to ptr
  %1560 = load <4 x i64>, ptr %1559, align 8
  %1561 = add i64 %1547, 64
  %1562 = inttoptr i64 %1561 to ptr
  %1563 = load <4 x i64>, ptr %1562, align 8
  %1564 = icmp ne <4 x i64> %1549, %1557
  %1565 = icmp ne <4 x i64> %1552, %1560
  %1566 = or <4 x i1> %1564, %1565
  %1567 = icmp ne <4 x i64> %1555, %1563
  %1568 = or <4 x i1> %1566, %1567
  %1569 = bitcast <4 x i1> %1568 to i4
  %1570 = icmp ne i4 %1569, 0
  %1571 = zext i1 %1570 to i64
  %1572 = or i64 %1544, %1571
  %1573 = add nuw nsw i64 %1543, 12
  %1574 = icmp slt i64 %1573, %1825
  br i1 %1574, label %1542, label %1597
1575:
  br i1 %1824, label %1584, label %1576
1576:
  %1577 = inttoptr i64 %1849 to ptr
  %1578 = load <2 x i64>, ptr %1577, align 8
  %1579 = inttoptr i64 %1847 to ptr
  %1580 = load <2 x i64>, ptr %1579, align 8
  %1581 = icmp ne <2 x i64> %1578, %1580
  %1582 = bitcast <2 x i1> %1581 to i2
  %1583 = zext i2 %1582 to i64
  br label %1584
1584:
  %1585 = phi i64 [ 16, %1576 ], [ 0, %1575 ]
  %1586 = phi i64 [ %1583, %1576 ], [ 0, %1575 ]
  br i1 %1471, label %1638, label %1587
1587:
  %1588 = add i64 %1585, %1849
  %1589 = inttoptr i64 %1588 to ptr
  %1590 = load i64, ptr %1589, align 8
  %1591 = add i64 %1585, %1847
  %1592 = inttoptr i64 %1591 to ptr
  %1593 = load i64, ptr %1592, align 8
  %1594 = icmp ne i64 %1590, %1593
  %1595 = zext i1 %1594 to i64
  %1596 = or i64 %1586, %1595
  br label %1638
1597:
  %1598 = phi i64 [ 0, %1541 ], [ %1572, %1542 ]
  %1599 = add nsw i64 %1849, %1827
  %1600 = add nsw i64 %1847, %1827
  %1601 = inttoptr i64 %1599 to ptr
  %1602 = load <4 x i64>, ptr %1601, align 8
  %1603 = add i64 %1599, %1831
  %1604 = inttoptr i64 %1603 to ptr
  %1605 = load <4 x i64>, ptr %1604, align 8
  %1606 = add i64 %1599, %1832
  %1607 = inttoptr i64 %1606 to ptr
  %1608 = load <4 x i64>, ptr %1607, align 8
  %1609 = inttoptr i64 %1600 to ptr
  %1610 = load <4 x i64>, ptr %1609, align 8
  %1611 = add i64 %1600, %1831
  %1612 = inttoptr i64 %1611 to ptr
  %1613 = load <4 x i64>, ptr %1612, align 8
  %1614 = add i64 %1600, %1832
  %1615 = inttoptr i64 %1614 to ptr
  %1616 = load <4 x i64>, ptr %1615, align 8
  br label %1617
1617:
  %1618 = phi i64 [ 0, %1597 ], [ %1625, %1617 ]
  %1619 = shl nsw i64 %1618, 3
  %1620 = add nsw i64 %1619, %1849
  %1621 = add nsw i64 %1619, %1847
  %1622 = inttoptr i64 %1621 to ptr
  %1623 = inttoptr i64 %1620 to ptr
  %1624 = load <4 x i64>, ptr %1623, align 8
  store <4 x i64> %1624, ptr %1622, align 8
  %1625 = add nuw nsw i64 %1618, 4
  %1626 = add nuw nsw i64 %1618, 8
  %1627 = icmp sgt i64 %1626, %700
  br i1 %1627, label %1628, label %1617
1628:
  %1629 = icmp ne <4 x i64> %1602, %1610
  %1630 = icmp ne <4 x i64> %1605, %1613
  %1631 = or <4 x i1> %1629, %1630
  %1632 = icmp ne <4 x i64> %1608, %1616
  %1633 = or <4 x i1> %1631, %1632
  %1634 = bitcast <4 x i1> %1633 to i4
  %1635 = icmp ne i4 %1634, 0
  %1636 = zext i1 %1635 to i64
  %1637 = or i64 %1598, %1636
  br label %1638
1638:
  %1639 = phi i64 [ %1596, %1587 ], [ %1586, %1584 ], [ %1637, %1628 ]
  %1640 = phi i64 [ 0, %1587 ], [ 0, %1584 ], [ %1625, %1628 ]
  %1641 = icmp ne i64 %1639, 0
  %1642 = zext i1 %1641 to i64
  br i1 %1824, label %1651, label %1643
1643:
  %1644 = shl nsw i64 %1640, 3
  %1645 = add nsw i64 %1644, %1849
  %1646 = add nsw i64 %1644, %1847
  %1647 = inttoptr i64 %1646 to ptr
  %1648 = inttoptr i64 %1645 to ptr
  %1649 = load <2 x i64>, ptr %1648, align 8
  store <2 x i64> %1649, ptr %1647, align 8
  %1650 = add nsw i64 %1640, 2
  br label %1651
1651:
  %1652 = phi i64 [ %1650, %1643 ], [ %1640, %1638 ]
  br i1 %1471, label %1660, label %1653
1653:
  %1654 = shl i64 %1652, 3
  %1655 = add i64 %1654, %1849
  %1656 = inttoptr i64 %1655 to ptr
  %1657 = load i64, ptr %1656, align 8
  %1658 = add i64 %1654, %1847
  %1659 = inttoptr i64 %1658 to ptr
  store i64 %1657, ptr %1659, align 8
  br label %1660
1660:
  %1661 = sub nsw i64 %1841, %1535
  %1662 = shl nuw i64 %1642, %1661
  %1663 = or i64 %1662, %1839
  %1664 = icmp samesign ugt i64 %1840, 1
  br i1 %1664, label %1838, label %1665
1665:
  %1666 = icmp eq i64 %1663, 0
  br i1 %1666, label %1773, label %1667
1667:
  %1668 = phi i64 [ %1900, %1892 ], [ %1533, %1665 ]
  %1669 = phi i64 [ %1673, %1892 ], [ %1663, %1665 ]
  %1670 = tail call i64 @llvm.cttz.i64(i64 %1669, i1 true)
  %1671 = add nsw i64 %1670, %1535
  %1672 = add nsw i64 %1669, -1
  %1673 = and i64 %1672, %1669
  %1674 = mul nsw i64 %1671, %1397
  %1675 = add nsw i64 %1674, %37
  br i1 %1833, label %1677, label %1676
1676:
  br i1 %1471, label %1763, label %1758
1677:
  br i1 %1826, label %1720, label %1678
1678:
  %1679 = phi i64 [ %1718, %1678 ], [ 0, %1677 ]
  %1680 = phi i64 [ %1717, %1678 ], [ -7046029254386353131, %1677 ]
  %1681 = shl nsw i64 %1679, 3
  %1682 = add nsw i64 %1681, %1675
  %1683 = inttoptr i64 %1682 to ptr
  %1684 = load <8 x i32>, ptr %1683, align 8
  %1685 = add i64 %1682, 32
  %1686 = inttoptr i64 %1685 to ptr
  %1687 = load <8 x i32>, ptr %1686, align 8
  %1688 = add i64 %1682, 64
  %1689 = inttoptr i64 %1688 to ptr
  %1690 = load <8 x i32>, ptr %1689, align 8
  %1691 = add <8 x i32> %1684, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %1692 = bitcast <8 x i32> %1691 to <4 x i64>
  %1693 = bitcast <8 x i32> %1691 to <4 x i64>
  %1694 = and <4 x i64> %1693, splat (i64 4294967295)
  %1695 = lshr <4 x i64> %1692, splat (i64 32)
  %1696 = mul nuw <4 x i64> %1694, %1695
  %1697 = add <8 x i32> %1687, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %1698 = bitcast <8 x i32> %1697 to <4 x i64>
  %1699 = bitcast <8 x i32> %1697 to <4 x i64>
  %1700 = and <4 x i64> %1699, splat (i64 4294967295)
  %1701 = lshr <4 x i64> %1698, splat (i64 32)
  %1702 = mul nuw <4 x i64> %1700, %1701
  %1703 = add <8 x i32> %1690, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %1704 = bitcast <8 x i32> %1703 to <4 x i64>
  %1705 = bitcast <8 x i32> %1703 to <4 x i64>
  %1706 = and <4 x i64> %1705, splat (i64 4294967295)
  %1707 = lshr <4 x i64> %1704, splat (i64 32)
  %1708 = mul nuw <4 x i64> %1706, %1707
  %1709 = add <4 x i64> %1702, %1696
  %1710 = add <4 x i64> %1709, %1708
  %1711 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %1710)
  %1712 = xor i64 %1711, %1680
  %1713 = zext i64 %1712 to i128
  %1714 = mul nuw i128 %1713, 15485907386658061715
  %1715 = lshr i128 %1714, 64
  %1716 = xor i128 %1715, %1714
  %1717 = trunc i128 %1716 to i64
  %1718 = add nuw nsw i64 %1679, 12
  %1719 = icmp slt i64 %1718, %1825
  br i1 %1719, label %1678, label %1720
1720:
  %1721 = phi i64 [ -7046029254386353131, %1677 ], [ %1717, %1678 ]
  %1722 = add nsw i64 %1675, %1827
  %1723 = inttoptr i64 %1722 to ptr
  %1724 = load <8 x i32>, ptr %1723, align 8
  %1725 = add i64 %1836, %1722
  %1726 = inttoptr i64 %1725 to ptr
  %1727 = load <8 x i32>, ptr %1726, align 8
  %1728 = add i64 %1837, %1675
  %1729 = inttoptr i64 %1728 to ptr
  %1730 = load <8 x i32>, ptr %1729, align 8
  %1731 = add <8 x i32> %1724, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %1732 = bitcast <8 x i32> %1731 to <4 x i64>
  %1733 = bitcast <8 x i32> %1731 to <4 x i64>
  %1734 = and <4 x i64> %1733, splat (i64 4294967295)
  %1735 = lshr <4 x i64> %1732, splat (i64 32)
  %1736 = mul nuw <4 x i64> %1734, %1735
  %1737 = add <8 x i32> %1727, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %1738 = bitcast <8 x i32> %1737 to <4 x i64>
  %1739 = bitcast <8 x i32> %1737 to <4 x i64>
  %1740 = and <4 x i64> %1739, splat (i64 4294967295)
  %1741 = lshr <4 x i64> %1738, splat (i64 32)
  %1742 = mul nuw <4 x i64> %1740, %1741
  %1743 = add <8 x i32> %1730, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %1744 = bitcast <8 x i32> %1743 to <4 x i64>
  %1745 = bitcast <8 x i32> %1743 to <4 x i64>
  %1746 = and <4 x i64> %1745, splat (i64 4294967295)
  %1747 = lshr <4 x i64> %1744, splat (i64 32)
  %1748 = mul nuw <4 x i64> %1746, %1747
  %1749 = add <4 x i64> %1742, %1736
  %1750 = add <4 x i64> %1749, %1748
  %1751 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %1750)
  %1752 = xor i64 %1751, %1721
  %1753 = zext i64 %1752 to i128
  %1754 = mul nuw i128 %1753, 15485907386658061715
  %1755 = lshr i128 %1754, 64
  %1756 = xor i128 %1755, %1754
  %1757 = trunc i128 %1756 to i64
  br label %1850
1758:
  %1759 = add i64 %1675, %1472
  %1760 = inttoptr i64 %1759 to ptr
  %1761 = load i64, ptr %1760, align 8
  %1762 = xor i64 %1761, -7046029254386353131
  br label %1763
1763:
  %1764 = phi i64 [ %1762, %1758 ], [ -7046029254386353131, %1676 ]
  %1765 = lshr i64 %1764, 32
  %1766 = xor i64 %1765, %1764
  %1767 = mul i64 %1766, -2960836687051489901
  %1768 = lshr i64 %1767, 32
  %1769 = xor i64 %1768, %1767
  %1770 = mul i64 %1769, -2960836687051489901
  %1771 = lshr i64 %1770, 32
  %1772 = xor i64 %1771, %1770
  br label %1850
1773:
  %1774 = phi i64 [ %1533, %1665 ], [ %1533, %1532 ], [ %1900, %1892 ]
  %1775 = icmp sgt i64 %1534, 1
  br i1 %1775, label %1532, label %1902
1776:
  %1777 = phi i64 [ %1407, %1409 ], [ %1779, %1814 ]
  %1778 = phi i64 [ %699, %1409 ], [ %1780, %1814 ]
  %1779 = add nsw i64 %1777, -1
  %1780 = add i64 %1778, 1
  %1781 = mul nsw i64 %1778, %1397
  %1782 = add nsw i64 %1781, %1398
  br i1 %1411, label %1427, label %1423
1783:
  %1784 = phi i64 [ %1791, %1783 ], [ 0, %1435 ]
  %1785 = shl nsw i64 %1784, 3
  %1786 = add nsw i64 %1785, %1782
  %1787 = add nsw i64 %1785, %1440
  %1788 = inttoptr i64 %1787 to ptr
  %1789 = inttoptr i64 %1786 to ptr
  %1790 = load <4 x i64>, ptr %1789, align 8
  store <4 x i64> %1790, ptr %1788, align 8
  %1791 = add nuw nsw i64 %1784, 4
  %1792 = add nuw nsw i64 %1784, 8
  %1793 = icmp sgt i64 %1792, %700
  br i1 %1793, label %1794, label %1783
1794:
  %1795 = phi i64 [ %1440, %1435 ], [ %1434, %1429 ], [ %1440, %1783 ]
  %1796 = phi i64 [ 0, %1435 ], [ 0, %1429 ], [ %1791, %1783 ]
  br i1 %1422, label %1805, label %1797
1797:
  %1798 = shl nsw i64 %1796, 3
  %1799 = add nsw i64 %1798, %1782
  %1800 = add nsw i64 %1798, %1795
  %1801 = inttoptr i64 %1800 to ptr
  %1802 = inttoptr i64 %1799 to ptr
  %1803 = load <2 x i64>, ptr %1802, align 8
  store <2 x i64> %1803, ptr %1801, align 8
  %1804 = add nsw i64 %1796, 2
  br label %1805
1805:
  %1806 = phi i64 [ %1804, %1797 ], [ %1796, %1794 ]
  br i1 %1411, label %1814, label %1807
1807:
  %1808 = shl i64 %1806, 3
  %1809 = add i64 %1808, %1782
  %1810 = inttoptr i64 %1809 to ptr
  %1811 = load i64, ptr %1810, align 8
  %1812 = add i64 %1808, %1795
  %1813 = inttoptr i64 %1812 to ptr
  store i64 %1811, ptr %1813, align 8
  br label %1814
1814:
  %1815 = icmp samesign ugt i64 %1777, 1
  br i1 %1815, label %1776, label %1467
1816:
  %1817 = phi i64 [ 0, %1469 ], [ %1818, %1488 ]
  %1818 = add nuw nsw i64 %1817, 1
  %1819 = mul nsw i64 %1817, %1397
  %1820 = add nsw i64 %1819, %37
  br i1 %1471, label %1486, label %1482
1821:
  %1822 = icmp sgt i64 %700, 3
  %1823 = and i64 %700, 2
  %1824 = icmp eq i64 %1823, 0
  %1825 = tail call i64 @llvm.usub.sat.i64(i64 %700, i64 12)
  %1826 = icmp ult i64 %700, 13
  %1827 = shl nsw i64 %1825, 3
  %1828 = sub nsw i64 %700, %1825
  %1829 = add nsw i64 %1828, -4
  %1830 = shl i64 %1829, 2
  %1831 = and i64 %1830, -8
  %1832 = shl i64 %1829, 3
  %1833 = icmp sgt i64 %700, 4
  %1834 = shl i64 %1828, 2
  %1835 = and i64 %1834, -8
  %1836 = add i64 %1835, -16
  %1837 = add i64 %1397, -32
  br label %1532
1838:
  %1839 = phi i64 [ %1663, %1660 ], [ 0, %1532 ]
  %1840 = phi i64 [ %1842, %1660 ], [ %1539, %1532 ]
  %1841 = phi i64 [ %1843, %1660 ], [ %1535, %1532 ]
  %1842 = add nsw i64 %1840, -1
  %1843 = add i64 %1841, 1
  %1844 = shl i64 %1841, 3
  %1845 = add i64 %1844, %702
  %1846 = inttoptr i64 %1845 to ptr
  %1847 = load i64, ptr %1846, align 8
  %1848 = mul nsw i64 %1841, %1397
  %1849 = add nsw i64 %1848, %37
  br i1 %1822, label %1541, label %1575
1850:
  %1851 = phi i64 [ %1757, %1720 ], [ %1772, %1763 ]
  %1852 = or i64 %1851, 4294967296
  %1853 = shl i64 %1668, 3
  %1854 = add i64 %1853, %701
  %1855 = inttoptr i64 %1854 to ptr
  store i64 %1852, ptr %1855, align 8
  %1856 = lshr i64 %1852, %1406
  %1857 = shl nsw i64 %1856, 6
  %1858 = add nsw i64 %1857, %1399
  %1859 = inttoptr i64 %1858 to ptr
  tail call void @llvm.prefetch.p0(ptr %1859, i32 0, i32 3, i32 1)
  %1860 = mul nsw i64 %1668, %1397
  %1861 = add nsw i64 %1860, %37
  br i1 %1822, label %1862, label %1873
1862:
  %1863 = phi i64 [ %1870, %1862 ], [ 0, %1850 ]
  %1864 = shl nsw i64 %1863, 3
  %1865 = add nsw i64 %1864, %1675
  %1866 = add nsw i64 %1864, %1861
  %1867 = inttoptr i64 %1866 to ptr
  %1868 = inttoptr i64 %1865 to ptr
  %1869 = load <4 x i64>, ptr %1868, align 8
  store <4 x i64> %1869, ptr %1867, align 8
  %1870 = add nuw nsw i64 %1863, 4
  %1871 = add nuw nsw i64 %1863, 8
  %1872 = icmp sgt i64 %1871, %700
  br i1 %1872, label %1873, label %1862
1873:
  %1874 = phi i64 [ 0, %1850 ], [ %1870, %1862 ]
  br i1 %1824, label %1883, label %1875
1875:
  %1876 = shl nsw i64 %1874, 3
  %1877 = add nsw i64 %1876, %1675
  %1878 = add nsw i64 %1876, %1861
  %1879 = inttoptr i64 %1878 to ptr
  %1880 = inttoptr i64 %1877 to ptr
  %1881 = load <2 x i64>, ptr %1880, align 8
  store <2 x i64> %1881, ptr %1879, align 8
  %1882 = add nsw i64 %1874, 2
  br label %1883
1883:
  %1884 = phi i64 [ %1882, %1875 ], [ %1874, %1873 ]
  br i1 %1471, label %1892, label %1885
1885:
  %1886 = shl i64 %1884, 3
  %1887 = add i64 %1886, %1675
  %1888 = inttoptr i64 %1887 to ptr
  %1889 = load i64, ptr %1888, align 8
  %1890 = add i64 %1886, %1861
  %1891 = inttoptr i64 %1890 to ptr
  store i64 %1889, ptr %1891, align 8
  br label %1892
1892:
  %1893 = shl i64 %1671, 2
  %1894 = add i64 %1893, %40
  %1895 = inttoptr i64 %1894 to ptr
  %1896 = load i32, ptr %1895, align 4
  %1897 = shl i64 %1668, 2
  %1898 = add i64 %1897, %40
  %1899 = inttoptr i64 %1898 to ptr
  store i32 %1896, ptr %1899, align 4
  %1900 = add nsw i64 %1668, 1
  %1901 = icmp eq i64 %1673, 0
  br i1 %1901, label %1773, label %1667
1902:
  %1903 = phi i64 [ 0, %1467 ], [ %1074, %1073 ], [ %454, %467 ], [ %900, %899 ], [ %454, %679 ], [ 0, %795 ], [ 0, %717 ], [ 0, %959 ], [ 0, %844 ], [ 0, %1142 ], [ 0, %1011 ], [ 0, %1277 ], [ 0, %1240 ], [ %454, %473 ], [ 0, %1525 ], [ %1774, %1773 ], [ %762, %761 ], [ %1350, %1349 ]
  br i1 %50, label %1904, label %2006
1904:
  %1905 = load i64, ptr %0, align 8
  %1906 = load i64, ptr %71, align 8
  %1907 = load i64, ptr %32, align 8
  %1908 = load i64, ptr %13, align 8
  %1909 = load i64, ptr %11, align 8
  %1910 = mul nsw i64 %1909, 24
  %1911 = add nsw i64 %1910, %1907
  %1912 = inttoptr i64 %1911 to ptr
  %1913 = load i64, ptr %1912, align 8
  %1914 = add i64 %1911, 8
  %1915 = inttoptr i64 %1914 to ptr
  %1916 = load i64, ptr %1915, align 8
  %1917 = icmp slt i64 %1903, 1
  %1918 = add i64 %1911, 16
  %1919 = inttoptr i64 %1918 to ptr
  br i1 %1917, label %2004, label %1920
1920:
  %1921 = shl nsw i64 %1905, 3
  %1922 = icmp sgt i64 %1905, 3
  %1923 = and i64 %1905, 2
  %1924 = icmp eq i64 %1923, 0
  %1925 = and i64 %1905, 1
  %1926 = icmp eq i64 %1925, 0
  br label %1927
1927:
  %1928 = phi i64 [ 0, %1920 ], [ %1929, %1991 ]
  %1929 = add nuw nsw i64 %1928, 1
  %1930 = shl i64 %1928, 3
  %1931 = add i64 %1930, %1906
  %1932 = inttoptr i64 %1931 to ptr
  %1933 = load i64, ptr %1932, align 8
  %1934 = and i64 %1933, 4294967295
  %1935 = mul i64 %1934, %1908
  %1936 = lshr i64 %1935, 32
  %1937 = mul nuw nsw i64 %1936, 24
  %1938 = add nsw i64 %1937, %1907
  %1939 = add i64 %1938, 16
  %1940 = inttoptr i64 %1939 to ptr
  %1941 = load i64, ptr %1940, align 8
  %1942 = load i64, ptr %1919, align 8
  %1943 = shl i64 %1942, 3
  %1944 = add i64 %1943, %1906
  %1945 = inttoptr i64 %1944 to ptr
  store i64 %1933, ptr %1945, align 8
  %1946 = load i64, ptr %75, align 8
  %1947 = sub nsw i64 64, %1946
  %1948 = lshr i64 %1933, %1947
  %1949 = shl nsw i64 %1948, 6
  %1950 = load i64, ptr %74, align 8
  %1951 = icmp eq i64 %1936, %1909
  %1952 = select i1 %1951, i64 %1949, i64 0
  %1953 = add nsw i64 %1952, %1950
  %1954 = inttoptr i64 %1953 to ptr
  tail call void @llvm.prefetch.p0(ptr %1954, i32 0, i32 3, i32 1)
  %1955 = mul nsw i64 %1930, %1905
  %1956 = add nsw i64 %1955, %1913
  %1957 = inttoptr i64 %1938 to ptr
  %1958 = load i64, ptr %1957, align 8
  %1959 = mul nsw i64 %1921, %1941
  %1960 = add nsw i64 %1958, %1959
  br i1 %1922, label %1961, label %1972
1961:
  %1962 = phi i64 [ %1969, %1961 ], [ 0, %1927 ]
  %1963 = shl nsw i64 %1962, 3
  %1964 = add nsw i64 %1963, %1956
  %1965 = add nsw i64 %1963, %1960
  %1966 = inttoptr i64 %1965 to ptr
  %1967 = inttoptr i64 %1964 to ptr
  %1968 = load <4 x i64>, ptr %1967, align 8
  store <4 x i64> %1968, ptr %1966, align 8
  %1969 = add nuw nsw i64 %1962, 4
  %1970 = add nuw nsw i64 %1962, 8
  %1971 = icmp sgt i64 %1970, %1905
  br i1 %1971, label %1972, label %1961
1972:
  %1973 = phi i64 [ 0, %1927 ], [ %1969, %1961 ]
  br i1 %1924, label %1982, label %1974
1974:
  %1975 = shl nsw i64 %1973, 3
  %1976 = add nsw i64 %1975, %1956
  %1977 = add nsw i64 %1975, %1960
  %1978 = inttoptr i64 %1977 to ptr
  %1979 = inttoptr i64 %1976 to ptr
  %1980 = load <2 x i64>, ptr %1979, align 8
  store <2 x i64> %1980, ptr %1978, align 8
  %1981 = add nsw i64 %1973, 2
  br label %1982
1982:
  %1983 = phi i64 [ %1981, %1974 ], [ %1973, %1972 ]
  br i1 %1926, label %1991, label %1984
1984:
  %1985 = shl i64 %1983, 3
  %1986 = add i64 %1985, %1956
  %1987 = inttoptr i64 %1986 to ptr
  %1988 = load i64, ptr %1987, align 8
  %1989 = add i64 %1985, %1960
  %1990 = inttoptr i64 %1989 to ptr
  store i64 %1988, ptr %1990, align 8
  br label %1991
1991:
  %1992 = add i64 %1938, 8
  %1993 = inttoptr i64 %1992 to ptr
  %1994 = load i64, ptr %1993, align 8
  %1995 = shl i64 %1928, 2
  %1996 = add i64 %1995, %1916
  %1997 = inttoptr i64 %1996 to ptr
  %1998 = load i32, ptr %1997, align 4
  %1999 = shl i64 %1941, 2
  %2000 = add i64 %1994, %1999
  %2001 = inttoptr i64 %2000 to ptr
  store i32 %1998, ptr %2001, align 4
  %2002 = add nsw i64 %1941, 1
  store i64 %2002, ptr %1940, align 8
  %2003 = icmp eq i64 %1929, %1903
  br i1 %2003, label %2004, label %1927
2004:
  %2005 = load i64, ptr %1919, align 8
  store i64 0, ptr %1919, align 8
  br label %2006
2006:
  %2007 = phi i64 [ %2005, %2004 ], [ %1903, %1902 ]
  store ptr null, ptr %4, align 8
  call fastcc void @0(ptr %4, ptr %0, i64 %37, i64 %40, i64 %2007)
  %2008 = sub nsw i64 %86, %452
  %2009 = load i64, ptr %76, align 8
  %2010 = add nsw i64 %2009, %453
  store i64 %2010, ptr %76, align 8
  %2011 = load i64, ptr %77, align 8
  %2012 = icmp eq i64 %2011, 0
  %2013 = select i1 %2012, i64 %455, i64 6
  %2014 = icmp eq i64 %2013, 0
  br i1 %2014, label %84, label %2062
2015:
  %2016 = phi i64 [ %2023, %2015 ], [ 0, %371 ]
  %2017 = shl nsw i64 %2016, 3
  %2018 = add nsw i64 %2017, %191
  %2019 = add nsw i64 %2017, %378
  %2020 = inttoptr i64 %2019 to ptr
  %2021 = inttoptr i64 %2018 to ptr
  %2022 = load <4 x i64>, ptr %2021, align 8
  store <4 x i64> %2022, ptr %2020, align 8
  %2023 = add nuw nsw i64 %2016, 4
  %2024 = add nuw nsw i64 %2016, 8
  %2025 = icmp sgt i64 %2024, %359
  br i1 %2025, label %2026, label %2015
2026:
  %2027 = phi i64 [ 0, %371 ], [ %2023, %2015 ]
  %2028 = and i64 %359, 2
  %2029 = icmp eq i64 %2028, 0
  br i1 %2029, label %2038, label %2030
2030:
  %2031 = shl nsw i64 %2027, 3
  %2032 = add nsw i64 %2031, %191
  %2033 = add nsw i64 %2031, %378
  %2034 = inttoptr i64 %2033 to ptr
  %2035 = inttoptr i64 %2032 to ptr
  %2036 = load <2 x i64>, ptr %2035, align 8
  store <2 x i64> %2036, ptr %2034, align 8
  %2037 = add nsw i64 %2027, 2
  br label %2038
2038:
  %2039 = phi i64 [ %2037, %2030 ], [ %2027, %2026 ]
  br i1 %361, label %2047, label %2040
2040:
  %2041 = shl i64 %2039, 3
  %2042 = add i64 %2041, %191
  %2043 = inttoptr i64 %2042 to ptr
  %2044 = load i64, ptr %2043, align 8
  %2045 = add i64 %2041, %378
  %2046 = inttoptr i64 %2045 to ptr
  store i64 %2044, ptr %2046, align 8
  br label %2047
2047:
  store i64 0, ptr %3, align 8
  call fastcc void @1(ptr %3, ptr nonnull %0, i64 %193, i64 %195)
  %2048 = load i64, ptr %3, align 8
  br label %414
2049:
  %2050 = add nsw i64 %415, %186
  %2051 = add nsw i64 %185, 1
  %2052 = load i64, ptr %46, align 8
  %2053 = inttoptr i64 %2052 to ptr
  %2054 = load i64, ptr %2053, align 8
  %2055 = icmp eq i64 %2054, 0
  %2056 = icmp slt i64 %2051, %88
  %2057 = select i1 %2055, i1 %2056, i1 false
  %2058 = icmp slt i64 %2050, %22
  %2059 = select i1 %2057, i1 %2058, i1 false
  %2060 = icmp slt i64 %209, 4096
  %2061 = select i1 %2059, i1 %2060, i1 false
  br i1 %2061, label %184, label %443
2062:
  %2063 = phi i64 [ %85, %90 ], [ %85, %103 ], [ %85, %99 ], [ %85, %96 ], [ %85, %93 ], [ %456, %2006 ], [ %85, %443 ], [ %85, %141 ], [ %85, %148 ], [ %85, %143 ], [ %85, %173 ]
  %2064 = phi i64 [ %86, %90 ], [ %86, %103 ], [ %86, %99 ], [ %86, %96 ], [ %86, %93 ], [ %2008, %2006 ], [ %86, %443 ], [ %86, %141 ], [ %86, %148 ], [ %86, %143 ], [ %86, %173 ]
  %2065 = phi i64 [ 2, %90 ], [ 2, %103 ], [ 2, %99 ], [ 2, %96 ], [ 2, %93 ], [ %2013, %2006 ], [ 1, %443 ], [ 1, %141 ], [ 3, %148 ], [ 1, %143 ], [ 5, %173 ]
  store i64 %2063, ptr %41, align 8
  store i64 %2064, ptr %43, align 8
  ret i64 %2065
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
  %194 = inttoptr i64 %193 to ptr
  %195 = inttoptr i64 %192 to ptr
  %196 = load <4 x i64>, ptr %195, align 8
  store <4 x i64> %196, ptr %194, align 8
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
  %206 = inttoptr i64 %205 to ptr
  %207 = inttoptr i64 %204 to ptr
  %208 = load <2 x i64>, ptr %207, align 8
  store <2 x i64> %208, ptr %206, align 8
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
