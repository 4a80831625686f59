; made from 642ac584ce15279b7f0c7058757c14ade1b1d065871b64d9c075c11a982c2b24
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
  %23 = icmp eq i64 %14, 1
  br i1 %23, label %24, label %30
24:
  %25 = icmp sgt i64 %5, 4
  br i1 %25, label %30, label %26
26:
  %27 = getelementptr i8, ptr %0, i64 400
  %28 = load i64, ptr %27, align 8
  %29 = icmp slt i64 %28, %5
  br label %30
30:
  %31 = phi i1 [ true, %24 ], [ %29, %26 ], [ false, %2 ]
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
  %76 = getelementptr i8, ptr %0, i64 400
  %77 = getelementptr i8, ptr %0, i64 328
  %78 = getelementptr i8, ptr %0, i64 152
  %79 = getelementptr i8, ptr %0, i64 176
  %80 = getelementptr i8, ptr %0, i64 184
  %81 = getelementptr i8, ptr %0, i64 200
  %82 = getelementptr i8, ptr %0, i64 344
  %83 = getelementptr i8, ptr %0, i64 352
  %84 = getelementptr i8, ptr %0, i64 192
  br label %85
85:
  %86 = phi i64 [ %42, %30 ], [ %457, %2007 ]
  %87 = phi i64 [ %44, %30 ], [ %2009, %2007 ]
  br label %88
88:
  %89 = load i64, ptr %45, align 8
  %90 = icmp eq i64 %86, %89
  br i1 %90, label %91, label %142
91:
  %92 = load i64, ptr %13, align 8
  %93 = icmp sgt i64 %92, 1
  br i1 %93, label %2063, label %94
94:
  %95 = load i64, ptr %64, align 8
  %96 = icmp eq i64 %95, 0
  br i1 %96, label %97, label %2063
97:
  %98 = load i64, ptr %47, align 8
  %99 = icmp eq i64 %98, %86
  br i1 %99, label %2063, label %100
100:
  %101 = load i64, ptr %79, align 8
  %102 = load i64, ptr %80, align 8
  %103 = icmp eq i64 %101, %102
  br i1 %103, label %2063, label %104
104:
  %105 = load i64, ptr %81, align 8
  %106 = icmp eq i64 %105, 1024
  br i1 %106, label %2063, label %107
107:
  %108 = load i64, ptr %82, align 8
  %109 = load i64, ptr %77, align 8
  %110 = inttoptr i64 %108 to ptr
  store i64 %109, ptr %110, align 8
  %111 = load i64, ptr %9, align 8
  %112 = inttoptr i64 %111 to ptr
  %113 = load i64, ptr %112, align 8
  %114 = add i64 %108, 8
  %115 = inttoptr i64 %114 to ptr
  store i64 %113, ptr %115, align 8
  %116 = load i64, ptr %83, align 8
  %117 = icmp slt i64 %116, 1
  br i1 %117, label %131, label %118
118:
  %119 = add i64 %108, 16
  br label %120
120:
  %121 = phi i64 [ 0, %118 ], [ %122, %120 ]
  %122 = add nuw nsw i64 %121, 1
  %123 = shl i64 %121, 3
  %124 = load i64, ptr %19, align 8
  %125 = add i64 %124, %123
  %126 = inttoptr i64 %125 to ptr
  %127 = load i64, ptr %126, align 8
  %128 = add i64 %119, %123
  %129 = inttoptr i64 %128 to ptr
  store i64 %127, ptr %129, align 8
  %130 = icmp eq i64 %122, %116
  br i1 %130, label %131, label %120
131:
  %132 = load i64, ptr %84, align 8
  %133 = load i64, ptr %81, align 8
  %134 = load i64, ptr %47, align 8
  %135 = shl i64 %133, 3
  %136 = add i64 %135, %132
  %137 = inttoptr i64 %136 to ptr
  store i64 %134, ptr %137, align 8
  %138 = load i64, ptr %81, align 8
  %139 = add nsw i64 %138, 1
  store i64 %139, ptr %81, align 8
  %140 = load i64, ptr %79, align 8
  %141 = add nsw i64 %140, 1
  store i64 %141, ptr %79, align 8
  store i64 %134, ptr %45, align 8
  br label %88
142:
  %143 = icmp slt i64 %87, 1
  br i1 %143, label %2063, label %144
144:
  %145 = load i64, ptr %46, align 8
  %146 = inttoptr i64 %145 to ptr
  %147 = load i64, ptr %146, align 8
  %148 = icmp eq i64 %147, 0
  br i1 %148, label %149, label %2063
149:
  %150 = load i64, ptr %47, align 8
  %151 = add i64 %48, %150
  %152 = load i64, ptr %49, align 8
  %153 = icmp sgt i64 %151, %152
  br i1 %153, label %2063, label %154
154:
  br i1 %50, label %155, label %182
155:
  %156 = load i64, ptr %13, align 8
  %157 = icmp slt i64 %156, 1
  br i1 %157, label %174, label %158
158:
  %159 = load i64, ptr %32, align 8
  %160 = add i64 %159, 16
  %161 = load i64, ptr %11, align 8
  br label %162
162:
  %163 = phi i64 [ 0, %158 ], [ %172, %162 ]
  %164 = phi i64 [ 0, %158 ], [ %165, %162 ]
  %165 = add nuw nsw i64 %164, 1
  %166 = mul i64 %164, 24
  %167 = add i64 %160, %166
  %168 = inttoptr i64 %167 to ptr
  %169 = load i64, ptr %168, align 8
  %170 = icmp eq i64 %164, %161
  %171 = tail call i64 @llvm.smax.i64(i64 %169, i64 %163)
  %172 = select i1 %170, i64 %163, i64 %171
  %173 = icmp eq i64 %165, %156
  br i1 %173, label %174, label %162
174:
  %175 = phi i64 [ 0, %155 ], [ %172, %162 ]
  %176 = load i64, ptr %21, align 8
  %177 = add nsw i64 %176, %175
  %178 = load i64, ptr %7, align 8
  %179 = add nsw i64 %177, %178
  %180 = load i64, ptr %51, align 8
  %181 = icmp sgt i64 %179, %180
  br i1 %181, label %2063, label %182
182:
  %183 = icmp slt i64 %86, %89
  %184 = select i1 %183, i1 %52, i1 false
  br i1 %184, label %185, label %452
185:
  %186 = phi i64 [ %2052, %2050 ], [ %86, %182 ]
  %187 = phi i64 [ %2051, %2050 ], [ 0, %182 ]
  %188 = phi i64 [ %208, %2050 ], [ 0, %182 ]
  %189 = phi i64 [ %210, %2050 ], [ 0, %182 ]
  %190 = load i64, ptr %53, align 8
  %191 = mul nsw i64 %186, %6
  %192 = add nsw i64 %190, %191
  %193 = mul nsw i64 %187, %6
  %194 = add nsw i64 %193, %37
  %195 = load i64, ptr %54, align 8
  store i64 0, ptr %56, align 8
  store i64 0, ptr %58, align 8
  store i64 0, ptr %60, align 8
  %196 = tail call i64 %61(i64 %192, i64 %194, i64 %8, i64 %20, i64 %10, i64 %18)
  %197 = icmp sgt i64 %196, %8
  br i1 %197, label %198, label %202
198:
  store i64 %196, ptr %69, align 8
  %199 = load i64, ptr %46, align 8
  %200 = inttoptr i64 %199 to ptr
  %201 = load i64, ptr %200, align 8
  br label %444
202:
  %203 = load i64, ptr %54, align 8
  %204 = load i64, ptr %62, align 8
  %205 = add nsw i64 %204, %196
  %206 = sub i64 %188, %195
  %207 = add i64 %206, %203
  %208 = add i64 %207, %205
  %209 = add nsw i64 %189, 1
  %210 = add i64 %209, %205
  %211 = icmp eq i64 %205, 0
  br i1 %211, label %217, label %212
212:
  %213 = load i64, ptr %56, align 8
  %214 = load i64, ptr %58, align 8
  %215 = or i64 %214, %213
  %216 = icmp eq i64 %215, 0
  br i1 %216, label %354, label %217
217:
  %218 = load i64, ptr %9, align 8
  %219 = add i64 %218, 8
  %220 = inttoptr i64 %219 to ptr
  %221 = load i64, ptr %220, align 8
  %222 = add i64 %218, 16
  %223 = inttoptr i64 %222 to ptr
  %224 = load i64, ptr %223, align 8
  %225 = icmp eq i64 %224, 0
  br i1 %225, label %352, label %226
226:
  %227 = add nsw i64 %186, 1
  br label %228
228:
  %229 = phi i64 [ %269, %267 ], [ 64, %226 ]
  %230 = phi i64 [ %268, %267 ], [ %224, %226 ]
  %231 = and i64 %230, 1
  %232 = icmp eq i64 %231, 0
  br i1 %232, label %267, label %233
233:
  %234 = load i64, ptr %63, align 8
  %235 = shl i64 %229, 3
  %236 = add i64 %234, %235
  %237 = inttoptr i64 %236 to ptr
  %238 = load i64, ptr %237, align 8
  %239 = icmp slt i64 %238, 1
  br i1 %239, label %265, label %240
240:
  %241 = add nsw i64 %238, -1
  %242 = load i64, ptr %53, align 8
  %243 = load i64, ptr %0, align 8
  %244 = shl nsw i64 %243, 3
  %245 = mul nsw i64 %244, %186
  %246 = add nsw i64 %245, %242
  %247 = mul nsw i64 %244, %241
  %248 = add nsw i64 %247, %242
  %249 = tail call i64 @llvm.smax.i64(i64 %243, i64 0)
  br label %250
250:
  %251 = phi i64 [ 0, %240 ], [ %256, %255 ]
  %252 = icmp eq i64 %251, %249
  br i1 %252, label %266, label %255
253:
  %254 = icmp ult i64 %260, %263
  br i1 %254, label %265, label %266
255:
  %256 = add nuw i64 %251, 1
  %257 = shl i64 %251, 3
  %258 = add i64 %246, %257
  %259 = inttoptr i64 %258 to ptr
  %260 = load i64, ptr %259, align 8
  %261 = add i64 %248, %257
  %262 = inttoptr i64 %261 to ptr
  %263 = load i64, ptr %262, align 8
  %264 = icmp eq i64 %260, %263
  br i1 %264, label %250, label %253
265:
  store i64 %227, ptr %237, align 8
  br label %266
266:
  store i64 1, ptr %64, align 8
  br label %267
267:
  %268 = ashr i64 %230, 1
  %269 = add nuw nsw i64 %229, 1
  %270 = icmp eq i64 %268, 0
  br i1 %270, label %352, label %228
271:
  %272 = icmp slt i64 %221, 1048577
  %273 = shl i64 %221, 3
  %274 = add i64 %273, 1024
  %275 = select i1 %272, i64 %274, i64 8389632
  %276 = load i64, ptr %63, align 8
  %277 = add i64 %276, %275
  %278 = inttoptr i64 %277 to ptr
  %279 = load i64, ptr %278, align 8
  %280 = icmp slt i64 %279, 1
  br i1 %280, label %348, label %281
281:
  %282 = add nsw i64 %279, -1
  %283 = load i64, ptr %53, align 8
  %284 = load i64, ptr %0, align 8
  %285 = shl nsw i64 %284, 3
  %286 = mul nsw i64 %285, %186
  %287 = add nsw i64 %286, %283
  %288 = mul nsw i64 %285, %282
  %289 = add nsw i64 %288, %283
  %290 = tail call i64 @llvm.smax.i64(i64 %284, i64 0)
  br label %291
291:
  %292 = phi i64 [ 0, %281 ], [ %297, %296 ]
  %293 = icmp eq i64 %292, %290
  br i1 %293, label %351, label %296
294:
  %295 = icmp ult i64 %301, %304
  br i1 %295, label %348, label %351
296:
  %297 = add nuw i64 %292, 1
  %298 = shl i64 %292, 3
  %299 = add i64 %287, %298
  %300 = inttoptr i64 %299 to ptr
  %301 = load i64, ptr %300, align 8
  %302 = add i64 %289, %298
  %303 = inttoptr i64 %302 to ptr
  %304 = load i64, ptr %303, align 8
  %305 = icmp eq i64 %301, %304
  br i1 %305, label %291, label %294
306:
  %307 = icmp eq i64 %203, %195
  %308 = select i1 %211, i1 %307, i1 false
  br i1 %308, label %309, label %354
309:
  %310 = add i64 %218, 24
  %311 = inttoptr i64 %310 to ptr
  %312 = load i64, ptr %311, align 8
  %313 = icmp eq i64 %312, 0
  br i1 %313, label %314, label %354
314:
  %315 = load i64, ptr %65, align 8
  %316 = icmp eq i64 %315, 0
  br i1 %316, label %354, label %317
317:
  %318 = load i64, ptr %63, align 8
  %319 = add i64 %318, 1024
  %320 = inttoptr i64 %319 to ptr
  %321 = load i64, ptr %320, align 8
  %322 = icmp slt i64 %321, 1
  br i1 %322, label %348, label %323
323:
  %324 = add nsw i64 %321, -1
  %325 = load i64, ptr %53, align 8
  %326 = load i64, ptr %0, align 8
  %327 = shl nsw i64 %326, 3
  %328 = mul nsw i64 %327, %186
  %329 = add nsw i64 %328, %325
  %330 = mul nsw i64 %327, %324
  %331 = add nsw i64 %330, %325
  %332 = tail call i64 @llvm.smax.i64(i64 %326, i64 0)
  br label %333
333:
  %334 = phi i64 [ 0, %323 ], [ %339, %338 ]
  %335 = icmp eq i64 %334, %332
  br i1 %335, label %351, label %338
336:
  %337 = icmp ult i64 %343, %346
  br i1 %337, label %348, label %351
338:
  %339 = add nuw i64 %334, 1
  %340 = shl i64 %334, 3
  %341 = add i64 %329, %340
  %342 = inttoptr i64 %341 to ptr
  %343 = load i64, ptr %342, align 8
  %344 = add i64 %331, %340
  %345 = inttoptr i64 %344 to ptr
  %346 = load i64, ptr %345, align 8
  %347 = icmp eq i64 %343, %346
  br i1 %347, label %333, label %336
348:
  %349 = phi ptr [ %278, %271 ], [ %278, %294 ], [ %320, %336 ], [ %320, %317 ]
  %350 = add nsw i64 %186, 1
  store i64 %350, ptr %349, align 8
  br label %351
351:
  store i64 1, ptr %64, align 8
  br label %354
352:
  %353 = icmp eq i64 %221, 0
  br i1 %353, label %306, label %271
354:
  %355 = load i64, ptr %66, align 8
  %356 = icmp eq i64 %355, 0
  br i1 %356, label %415, label %357
357:
  %358 = load i64, ptr %67, align 8
  %359 = load i64, ptr %68, align 8
  %360 = load i64, ptr %0, align 8
  %361 = and i64 %360, 1
  %362 = icmp eq i64 %361, 0
  br i1 %362, label %369, label %363
363:
  %364 = shl i64 %360, 3
  %365 = add i64 %192, -8
  %366 = add i64 %365, %364
  %367 = inttoptr i64 %366 to ptr
  %368 = load i64, ptr %367, align 8
  br label %369
369:
  %370 = phi i64 [ %368, %363 ], [ -7046029254386353131, %357 ]
  %371 = icmp slt i64 %360, 2
  br i1 %371, label %372, label %381
372:
  %373 = phi i64 [ %370, %381 ], [ %370, %369 ], [ %413, %391 ]
  %374 = mul i64 %373, -2960836687051489901
  %375 = lshr i64 %374, 49
  %376 = and i64 %375, %359
  %377 = shl i64 %360, 3
  %378 = mul i64 %377, %376
  %379 = add nsw i64 %378, %358
  %380 = icmp sgt i64 %360, 3
  br i1 %380, label %2016, label %2027
381:
  %382 = add nsw i64 %360, -1
  %383 = and i64 %382, -9223372036854775807
  %384 = icmp eq i64 %383, 1
  %385 = lshr i64 %382, 1
  %386 = zext i1 %384 to i64
  %387 = add nuw nsw i64 %385, %386
  %388 = icmp eq i64 %387, 0
  br i1 %388, label %372, label %389
389:
  %390 = add i64 %192, 8
  br label %391
391:
  %392 = phi i64 [ %370, %389 ], [ %413, %391 ]
  %393 = phi i64 [ %387, %389 ], [ %395, %391 ]
  %394 = phi i64 [ 0, %389 ], [ %396, %391 ]
  %395 = add nsw i64 %393, -1
  %396 = add nuw i64 %394, 2
  %397 = shl i64 %394, 3
  %398 = add i64 %397, %192
  %399 = inttoptr i64 %398 to ptr
  %400 = load i64, ptr %399, align 8
  %401 = xor i64 %400, -2960836687051489901
  %402 = add i64 %390, %397
  %403 = inttoptr i64 %402 to ptr
  %404 = load i64, ptr %403, align 8
  %405 = add i64 %394, -7046029254386353131
  %406 = xor i64 %404, %405
  %407 = zext i64 %401 to i128
  %408 = zext i64 %406 to i128
  %409 = mul nuw i128 %408, %407
  %410 = lshr i128 %409, 64
  %411 = xor i128 %410, %409
  %412 = trunc i128 %411 to i64
  %413 = xor i64 %392, %412
  %414 = icmp samesign ugt i64 %393, 1
  br i1 %414, label %391, label %372
415:
  %416 = phi i64 [ %2049, %2048 ], [ %196, %354 ]
  %417 = mul nsw i64 %186, %14
  %418 = add nsw i64 %417, %12
  %419 = trunc i64 %418 to i32
  %420 = insertelement <24 x i32> poison, i32 %419, i64 0
  %421 = shufflevector <24 x i32> %420, <24 x i32> poison, <24 x i32> zeroinitializer
  %422 = shl i64 %187, 2
  %423 = add i64 %422, %40
  %424 = inttoptr i64 %423 to ptr
  store <24 x i32> %421, ptr %424, align 4
  %425 = add i64 %416, -24
  %426 = icmp slt i64 %425, 1
  br i1 %426, label %2050, label %427
427:
  %428 = urem i64 %425, 24
  %429 = icmp ne i64 %428, 0
  %430 = udiv i64 %425, 24
  %431 = zext i1 %429 to i64
  %432 = add nuw nsw i64 %430, %431
  %433 = icmp eq i64 %432, 0
  br i1 %433, label %2050, label %434
434:
  %435 = phi i64 [ %437, %434 ], [ %432, %427 ]
  %436 = phi i64 [ %438, %434 ], [ 24, %427 ]
  %437 = add nsw i64 %435, -1
  %438 = add i64 %436, 24
  %439 = add nsw i64 %436, %187
  %440 = shl i64 %439, 2
  %441 = add i64 %440, %40
  %442 = inttoptr i64 %441 to ptr
  store <24 x i32> %421, ptr %442, align 4
  %443 = icmp samesign ugt i64 %435, 1
  br i1 %443, label %434, label %2050
444:
  %445 = phi i64 [ %201, %198 ], [ %2055, %2050 ]
  %446 = phi i64 [ %186, %198 ], [ %2052, %2050 ]
  %447 = phi i64 [ 4, %198 ], [ 0, %2050 ]
  %448 = phi i64 [ %187, %198 ], [ %2051, %2050 ]
  %449 = phi i64 [ %188, %198 ], [ %208, %2050 ]
  %450 = phi i64 [ %189, %198 ], [ %210, %2050 ]
  %451 = icmp eq i64 %445, 0
  br i1 %451, label %452, label %2063
452:
  %453 = phi i64 [ %450, %444 ], [ 0, %182 ]
  %454 = phi i64 [ %449, %444 ], [ 0, %182 ]
  %455 = phi i64 [ %448, %444 ], [ 0, %182 ]
  %456 = phi i64 [ %447, %444 ], [ 0, %182 ]
  %457 = phi i64 [ %446, %444 ], [ %86, %182 ]
  br i1 %31, label %458, label %692
458:
  %459 = load i64, ptr %0, align 8
  %460 = load i64, ptr %76, align 8
  %461 = load i64, ptr %71, align 8
  %462 = load i64, ptr %74, align 8
  %463 = load i64, ptr %75, align 8
  %464 = icmp sgt i64 %460, 4
  %465 = add i64 %460, -5
  %466 = icmp ult i64 %465, 8
  %467 = icmp slt i64 %455, 1
  br i1 %466, label %468, label %474
468:
  br i1 %467, label %1903, label %469
469:
  %470 = add nsw i64 %460, -4
  %471 = shl nuw nsw i64 %470, 2
  %472 = and i64 %471, 9223372036854775800
  %473 = shl nuw nsw i64 %470, 3
  br label %623
474:
  br i1 %467, label %1903, label %475
475:
  %476 = add nsw i64 %460, -1
  %477 = icmp slt i64 %460, 2
  %478 = and i64 %476, -9223372036854775807
  %479 = icmp eq i64 %478, 1
  %480 = icmp ugt i64 %476, 1
  %481 = zext i1 %480 to i64
  %482 = zext i1 %479 to i64
  %483 = add nuw nsw i64 %482, %481
  %484 = and i64 %460, 1
  %485 = icmp eq i64 %484, 0
  %486 = shl i64 %476, 3
  %487 = tail call i64 @llvm.usub.sat.i64(i64 %460, i64 12)
  %488 = icmp sgt i64 %487, 0
  %489 = shl nsw i64 %487, 3
  %490 = sub nsw i64 %460, %487
  %491 = shl i64 %490, 2
  %492 = and i64 %491, -8
  %493 = add i64 %492, -16
  %494 = shl i64 %460, 3
  %495 = add i64 %494, -32
  %496 = icmp eq i64 %483, 0
  %497 = select i1 %477, i1 true, i1 %496
  br label %668
498:
  br i1 %488, label %499, label %541
499:
  %500 = phi i64 [ %539, %499 ], [ 0, %498 ]
  %501 = phi i64 [ %538, %499 ], [ -7046029254386353131, %498 ]
  %502 = shl nsw i64 %500, 3
  %503 = add nsw i64 %502, %673
  %504 = inttoptr i64 %503 to ptr
  %505 = load <8 x i32>, ptr %504, align 8
  %506 = add i64 %503, 32
  %507 = inttoptr i64 %506 to ptr
  %508 = load <8 x i32>, ptr %507, align 8
  %509 = add i64 %503, 64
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
  %533 = xor i64 %532, %501
  %534 = zext i64 %533 to i128
  %535 = mul nuw i128 %534, 15485907386658061715
  %536 = lshr i128 %535, 64
  %537 = xor i128 %536, %535
  %538 = trunc i128 %537 to i64
  %539 = add nuw nsw i64 %500, 12
  %540 = icmp slt i64 %539, %487
  br i1 %540, label %499, label %541
541:
  %542 = phi i64 [ -7046029254386353131, %498 ], [ %538, %499 ]
  %543 = add nsw i64 %673, %489
  %544 = inttoptr i64 %543 to ptr
  %545 = load <8 x i32>, ptr %544, align 8
  %546 = add i64 %493, %543
  %547 = inttoptr i64 %546 to ptr
  %548 = load <8 x i32>, ptr %547, align 8
  %549 = add i64 %495, %673
  %550 = inttoptr i64 %549 to ptr
  %551 = load <8 x i32>, ptr %550, align 8
  %552 = add <8 x i32> %545, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %553 = bitcast <8 x i32> %552 to <4 x i64>
  %554 = bitcast <8 x i32> %552 to <4 x i64>
  %555 = and <4 x i64> %554, splat (i64 4294967295)
  %556 = lshr <4 x i64> %553, splat (i64 32)
  %557 = mul nuw <4 x i64> %555, %556
  %558 = add <8 x i32> %548, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %559 = bitcast <8 x i32> %558 to <4 x i64>
  %560 = bitcast <8 x i32> %558 to <4 x i64>
  %561 = and <4 x i64> %560, splat (i64 4294967295)
  %562 = lshr <4 x i64> %559, splat (i64 32)
  %563 = mul nuw <4 x i64> %561, %562
  %564 = add <8 x i32> %551, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %565 = bitcast <8 x i32> %564 to <4 x i64>
  %566 = bitcast <8 x i32> %564 to <4 x i64>
  %567 = and <4 x i64> %566, splat (i64 4294967295)
  %568 = lshr <4 x i64> %565, splat (i64 32)
  %569 = mul nuw <4 x i64> %567, %568
  %570 = add <4 x i64> %563, %557
  %571 = add <4 x i64> %570, %569
  %572 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %571)
  %573 = xor i64 %572, %542
  %574 = zext i64 %573 to i128
  %575 = mul nuw i128 %574, 15485907386658061715
  %576 = lshr i128 %575, 64
  %577 = xor i128 %576, %575
  %578 = trunc i128 %577 to i64
  br label %674
579:
  br i1 %497, label %580, label %597
580:
  %581 = phi i64 [ -7046029254386353131, %579 ], [ %619, %599 ]
  br i1 %485, label %587, label %582
582:
  %583 = add i64 %673, %486
  %584 = inttoptr i64 %583 to ptr
  %585 = load i64, ptr %584, align 8
  %586 = xor i64 %585, %581
  br label %587
587:
  %588 = phi i64 [ %586, %582 ], [ %581, %580 ]
  %589 = lshr i64 %588, 32
  %590 = xor i64 %589, %588
  %591 = mul i64 %590, -2960836687051489901
  %592 = lshr i64 %591, 32
  %593 = xor i64 %592, %591
  %594 = mul i64 %593, -2960836687051489901
  %595 = lshr i64 %594, 32
  %596 = xor i64 %595, %594
  br label %674
597:
  %598 = add i64 %673, 8
  br label %599
599:
  %600 = phi i64 [ -7046029254386353131, %597 ], [ %619, %599 ]
  %601 = phi i64 [ 0, %597 ], [ %604, %599 ]
  %602 = phi i64 [ %483, %597 ], [ %603, %599 ]
  %603 = add nsw i64 %602, -1
  %604 = add nuw nsw i64 %601, 2
  %605 = shl i64 %601, 3
  %606 = add i64 %605, %673
  %607 = inttoptr i64 %606 to ptr
  %608 = load i64, ptr %607, align 8
  %609 = xor i64 %608, -2960836687051489901
  %610 = add i64 %598, %605
  %611 = inttoptr i64 %610 to ptr
  %612 = load i64, ptr %611, align 8
  %613 = xor i64 %612, %600
  %614 = zext i64 %609 to i128
  %615 = zext i64 %613 to i128
  %616 = mul nuw i128 %615, %614
  %617 = lshr i128 %616, 64
  %618 = xor i128 %617, %616
  %619 = trunc i128 %618 to i64
  %620 = icmp sgt i64 %602, 1
  br i1 %620, label %599, label %580
621:
  %622 = sub nsw i64 64, %463
  br label %680
623:
  %624 = phi i64 [ 0, %469 ], [ %625, %623 ]
  %625 = add nuw nsw i64 %624, 1
  %626 = shl i64 %624, 3
  %627 = mul nsw i64 %626, %459
  %628 = add nsw i64 %627, %37
  %629 = inttoptr i64 %628 to ptr
  %630 = load <8 x i32>, ptr %629, align 8
  %631 = add i64 %628, %472
  %632 = inttoptr i64 %631 to ptr
  %633 = load <8 x i32>, ptr %632, align 8
  %634 = add i64 %628, %473
  %635 = inttoptr i64 %634 to ptr
  %636 = load <8 x i32>, ptr %635, align 8
  %637 = add <8 x i32> %630, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %638 = bitcast <8 x i32> %637 to <4 x i64>
  %639 = bitcast <8 x i32> %637 to <4 x i64>
  %640 = and <4 x i64> %639, splat (i64 4294967295)
  %641 = lshr <4 x i64> %638, splat (i64 32)
  %642 = mul nuw <4 x i64> %640, %641
  %643 = add <8 x i32> %633, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %644 = bitcast <8 x i32> %643 to <4 x i64>
  %645 = bitcast <8 x i32> %643 to <4 x i64>
  %646 = and <4 x i64> %645, splat (i64 4294967295)
  %647 = lshr <4 x i64> %644, splat (i64 32)
  %648 = mul nuw <4 x i64> %646, %647
  %649 = add <8 x i32> %636, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %650 = bitcast <8 x i32> %649 to <4 x i64>
  %651 = bitcast <8 x i32> %649 to <4 x i64>
  %652 = and <4 x i64> %651, splat (i64 4294967295)
  %653 = lshr <4 x i64> %650, splat (i64 32)
  %654 = mul nuw <4 x i64> %652, %653
  %655 = add <4 x i64> %648, %642
  %656 = add <4 x i64> %655, %654
  %657 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %656)
  %658 = xor i64 %657, -7046029254386353131
  %659 = zext i64 %658 to i128
  %660 = mul nuw i128 %659, 15485907386658061715
  %661 = lshr i128 %660, 64
  %662 = xor i128 %661, %660
  %663 = trunc i128 %662 to i64
  %664 = or i64 %663, 4294967296
  %665 = add i64 %626, %461
  %666 = inttoptr i64 %665 to ptr
  store i64 %664, ptr %666, align 8
  %667 = icmp eq i64 %625, %455
  br i1 %667, label %621, label %623
668:
  %669 = phi i64 [ 0, %475 ], [ %670, %674 ]
  %670 = add nuw nsw i64 %669, 1
  %671 = shl i64 %669, 3
  %672 = mul nsw i64 %671, %459
  %673 = add nsw i64 %672, %37
  br i1 %464, label %498, label %579
674:
  %675 = phi i64 [ %578, %541 ], [ %596, %587 ]
  %676 = or i64 %675, 4294967296
  %677 = add i64 %671, %461
  %678 = inttoptr i64 %677 to ptr
  store i64 %676, ptr %678, align 8
  %679 = icmp eq i64 %670, %455
  br i1 %679, label %621, label %668
680:
  %681 = phi i64 [ 0, %621 ], [ %682, %680 ]
  %682 = add nuw nsw i64 %681, 1
  %683 = shl i64 %681, 3
  %684 = add i64 %683, %461
  %685 = inttoptr i64 %684 to ptr
  %686 = load i64, ptr %685, align 8
  %687 = lshr i64 %686, %622
  %688 = shl nsw i64 %687, 6
  %689 = add nsw i64 %688, %462
  %690 = inttoptr i64 %689 to ptr
  tail call void @llvm.prefetch.p0(ptr %690, i32 0, i32 3, i32 1)
  %691 = icmp eq i64 %682, %455
  br i1 %691, label %1903, label %680
692:
  %693 = load i64, ptr %70, align 8
  %694 = icmp eq i64 %16, %693
  br i1 %694, label %699, label %695
695:
  %696 = load i64, ptr %66, align 8
  %697 = icmp eq i64 %696, 0
  %698 = select i1 %697, i64 %457, i64 %86
  br label %699
699:
  %700 = phi i64 [ %86, %692 ], [ %698, %695 ]
  %701 = load i64, ptr %0, align 8
  %702 = load i64, ptr %71, align 8
  %703 = load i64, ptr %72, align 8
  %704 = load i64, ptr %73, align 8
  %705 = load i64, ptr %68, align 8
  switch i64 %701, label %1397 [
    i64 1, label %706
    i64 2, label %833
    i64 3, label %1000
    i64 4, label %1193
  ]
706:
  %707 = load i64, ptr %53, align 8
  %708 = load i64, ptr %74, align 8
  %709 = load i64, ptr %13, align 8
  %710 = icmp eq i64 %709, 1
  br i1 %710, label %711, label %714
711:
  %712 = load i64, ptr %75, align 8
  %713 = sub nsw i64 64, %712
  br label %714
714:
  %715 = phi i64 [ %713, %711 ], [ 63, %706 ]
  %716 = sub i64 %457, %700
  %717 = icmp slt i64 %716, 1
  br i1 %717, label %718, label %765
718:
  %719 = icmp sgt i64 %455, 0
  br i1 %719, label %781, label %1903
720:
  %721 = icmp eq i64 %831, 0
  br i1 %721, label %762, label %722
722:
  %723 = phi i64 [ %760, %722 ], [ %804, %720 ]
  %724 = phi i64 [ %728, %722 ], [ %831, %720 ]
  %725 = tail call i64 @llvm.cttz.i64(i64 %724, i1 true)
  %726 = add nsw i64 %725, %806
  %727 = add nsw i64 %724, -1
  %728 = and i64 %727, %724
  %729 = shl nsw i64 %726, 3
  %730 = add nsw i64 %729, %37
  %731 = inttoptr i64 %730 to ptr
  %732 = load i64, ptr %731, align 8
  %733 = xor i64 %732, -7046029254386353131
  %734 = lshr i64 %733, 32
  %735 = xor i64 %734, %733
  %736 = mul i64 %735, -2960836687051489901
  %737 = lshr i64 %736, 32
  %738 = xor i64 %737, %736
  %739 = mul i64 %738, -2960836687051489901
  %740 = lshr i64 %739, 32
  %741 = xor i64 %740, %739
  %742 = or i64 %741, 4294967296
  %743 = shl i64 %723, 3
  %744 = add i64 %743, %702
  %745 = inttoptr i64 %744 to ptr
  store i64 %742, ptr %745, align 8
  %746 = lshr i64 %742, %715
  %747 = shl nsw i64 %746, 6
  %748 = add nsw i64 %747, %708
  %749 = inttoptr i64 %748 to ptr
  tail call void @llvm.prefetch.p0(ptr %749, i32 0, i32 3, i32 1)
  %750 = add nsw i64 %743, %37
  %751 = load i64, ptr %731, align 8
  %752 = inttoptr i64 %750 to ptr
  store i64 %751, ptr %752, align 8
  %753 = shl i64 %726, 2
  %754 = add i64 %753, %40
  %755 = inttoptr i64 %754 to ptr
  %756 = load i32, ptr %755, align 4
  %757 = shl i64 %723, 2
  %758 = add i64 %757, %40
  %759 = inttoptr i64 %758 to ptr
  store i32 %756, ptr %759, align 4
  %760 = add nsw i64 %723, 1
  %761 = icmp eq i64 %728, 0
  br i1 %761, label %762, label %722
762:
  %763 = phi i64 [ %804, %720 ], [ %804, %803 ], [ %760, %722 ]
  %764 = icmp samesign ugt i64 %805, 1
  br i1 %764, label %803, label %1903
765:
  %766 = phi i64 [ %768, %765 ], [ %716, %714 ]
  %767 = phi i64 [ %769, %765 ], [ %700, %714 ]
  %768 = add nsw i64 %766, -1
  %769 = add i64 %767, 1
  %770 = shl nsw i64 %767, 3
  %771 = add nsw i64 %770, %707
  %772 = inttoptr i64 %771 to ptr
  %773 = load i64, ptr %772, align 8
  %774 = mul i64 %773, -2960836687051489901
  %775 = lshr i64 %774, 49
  %776 = and i64 %775, %705
  %777 = shl nuw nsw i64 %776, 3
  %778 = add nsw i64 %777, %704
  %779 = inttoptr i64 %778 to ptr
  store i64 %773, ptr %779, align 8
  %780 = icmp samesign ugt i64 %766, 1
  br i1 %780, label %765, label %718
781:
  %782 = phi i64 [ %783, %781 ], [ 0, %718 ]
  %783 = add nuw nsw i64 %782, 1
  %784 = shl i64 %782, 3
  %785 = add nsw i64 %784, %37
  %786 = inttoptr i64 %785 to ptr
  %787 = load i64, ptr %786, align 8
  %788 = mul i64 %787, -2960836687051489901
  %789 = lshr i64 %788, 49
  %790 = and i64 %789, %705
  %791 = shl nuw nsw i64 %790, 3
  %792 = add nsw i64 %791, %704
  %793 = add i64 %784, %703
  %794 = inttoptr i64 %793 to ptr
  store i64 %792, ptr %794, align 8
  %795 = icmp eq i64 %455, %783
  br i1 %795, label %796, label %781
796:
  %797 = urem i64 %455, 60
  %798 = icmp ne i64 %797, 0
  %799 = udiv i64 %455, 60
  %800 = zext i1 %798 to i64
  %801 = add nuw nsw i64 %799, %800
  %802 = icmp eq i64 %801, 0
  br i1 %802, label %1903, label %803
803:
  %804 = phi i64 [ %763, %762 ], [ 0, %796 ]
  %805 = phi i64 [ %807, %762 ], [ %801, %796 ]
  %806 = phi i64 [ %808, %762 ], [ 0, %796 ]
  %807 = add nsw i64 %805, -1
  %808 = add i64 %806, 60
  %809 = tail call i64 @llvm.smin.i64(i64 %808, i64 %455)
  %810 = sub i64 %809, %806
  %811 = icmp slt i64 %810, 1
  br i1 %811, label %762, label %812
812:
  %813 = phi i64 [ %831, %812 ], [ 0, %803 ]
  %814 = phi i64 [ %816, %812 ], [ %810, %803 ]
  %815 = phi i64 [ %817, %812 ], [ %806, %803 ]
  %816 = add nsw i64 %814, -1
  %817 = add i64 %815, 1
  %818 = shl i64 %815, 3
  %819 = add i64 %818, %703
  %820 = inttoptr i64 %819 to ptr
  %821 = load i64, ptr %820, align 8
  %822 = add nsw i64 %818, %37
  %823 = inttoptr i64 %822 to ptr
  %824 = load i64, ptr %823, align 8
  %825 = inttoptr i64 %821 to ptr
  %826 = load i64, ptr %825, align 8
  %827 = icmp ne i64 %824, %826
  %828 = zext i1 %827 to i64
  store i64 %824, ptr %825, align 8
  %829 = sub nsw i64 %815, %806
  %830 = shl nuw i64 %828, %829
  %831 = or i64 %830, %813
  %832 = icmp samesign ugt i64 %814, 1
  br i1 %832, label %812, label %720
833:
  %834 = load i64, ptr %53, align 8
  %835 = load i64, ptr %74, align 8
  %836 = load i64, ptr %13, align 8
  %837 = icmp eq i64 %836, 1
  br i1 %837, label %838, label %841
838:
  %839 = load i64, ptr %75, align 8
  %840 = sub nsw i64 64, %839
  br label %841
841:
  %842 = phi i64 [ %840, %838 ], [ 63, %833 ]
  %843 = sub i64 %457, %700
  %844 = icmp slt i64 %843, 1
  br i1 %844, label %845, label %903
845:
  %846 = icmp sgt i64 %455, 0
  br i1 %846, label %932, label %1903
847:
  %848 = icmp eq i64 %998, 0
  br i1 %848, label %900, label %849
849:
  %850 = phi i64 [ %898, %849 ], [ %968, %847 ]
  %851 = phi i64 [ %870, %849 ], [ %998, %847 ]
  %852 = tail call i64 @llvm.cttz.i64(i64 %851, i1 true)
  %853 = add nsw i64 %852, %970
  %854 = shl nsw i64 %853, 4
  %855 = add nsw i64 %854, %37
  %856 = add i64 %855, 8
  %857 = inttoptr i64 %855 to ptr
  %858 = load i64, ptr %857, align 8
  %859 = xor i64 %858, -2960836687051489901
  %860 = inttoptr i64 %856 to ptr
  %861 = load i64, ptr %860, align 8
  %862 = xor i64 %861, -7046029254386353131
  %863 = zext i64 %859 to i128
  %864 = zext i64 %862 to i128
  %865 = mul nuw i128 %864, %863
  %866 = lshr i128 %865, 64
  %867 = xor i128 %866, %865
  %868 = trunc i128 %867 to i64
  %869 = add nsw i64 %851, -1
  %870 = and i64 %869, %851
  %871 = lshr i64 %868, 32
  %872 = xor i64 %871, %868
  %873 = mul i64 %872, -2960836687051489901
  %874 = lshr i64 %873, 32
  %875 = xor i64 %874, %873
  %876 = mul i64 %875, -2960836687051489901
  %877 = lshr i64 %876, 32
  %878 = xor i64 %877, %876
  %879 = or i64 %878, 4294967296
  %880 = shl i64 %850, 3
  %881 = add i64 %880, %702
  %882 = inttoptr i64 %881 to ptr
  store i64 %879, ptr %882, align 8
  %883 = lshr i64 %879, %842
  %884 = shl nsw i64 %883, 6
  %885 = add nsw i64 %884, %835
  %886 = inttoptr i64 %885 to ptr
  tail call void @llvm.prefetch.p0(ptr %886, i32 0, i32 3, i32 1)
  %887 = shl nsw i64 %850, 4
  %888 = add nsw i64 %887, %37
  %889 = inttoptr i64 %888 to ptr
  %890 = load <2 x i64>, ptr %857, align 8
  store <2 x i64> %890, ptr %889, align 8
  %891 = shl i64 %853, 2
  %892 = add i64 %891, %40
  %893 = inttoptr i64 %892 to ptr
  %894 = load i32, ptr %893, align 4
  %895 = shl i64 %850, 2
  %896 = add i64 %895, %40
  %897 = inttoptr i64 %896 to ptr
  store i32 %894, ptr %897, align 4
  %898 = add nsw i64 %850, 1
  %899 = icmp eq i64 %870, 0
  br i1 %899, label %900, label %849
900:
  %901 = phi i64 [ %968, %847 ], [ %968, %967 ], [ %898, %849 ]
  %902 = icmp samesign ugt i64 %969, 1
  br i1 %902, label %967, label %1903
903:
  %904 = phi i64 [ %922, %903 ], [ %843, %841 ]
  %905 = phi i64 [ %923, %903 ], [ %700, %841 ]
  %906 = shl nsw i64 %905, 4
  %907 = add nsw i64 %906, %834
  %908 = add i64 %907, 8
  %909 = inttoptr i64 %907 to ptr
  %910 = load i64, ptr %909, align 8
  %911 = xor i64 %910, -2960836687051489901
  %912 = inttoptr i64 %908 to ptr
  %913 = load i64, ptr %912, align 8
  %914 = xor i64 %913, -7046029254386353131
  %915 = zext i64 %911 to i128
  %916 = zext i64 %914 to i128
  %917 = mul nuw i128 %916, %915
  %918 = lshr i128 %917, 64
  %919 = xor i128 %918, %917
  %920 = trunc i128 %919 to i64
  %921 = xor i64 %920, -7046029254386353131
  %922 = add nsw i64 %904, -1
  %923 = add i64 %905, 1
  %924 = mul i64 %921, -2960836687051489901
  %925 = lshr i64 %924, 49
  %926 = and i64 %925, %705
  %927 = shl nuw nsw i64 %926, 4
  %928 = add nsw i64 %927, %704
  %929 = inttoptr i64 %928 to ptr
  %930 = load <2 x i64>, ptr %909, align 8
  store <2 x i64> %930, ptr %929, align 8
  %931 = icmp samesign ugt i64 %904, 1
  br i1 %931, label %903, label %845
932:
  %933 = phi i64 [ %950, %932 ], [ 0, %845 ]
  %934 = shl nsw i64 %933, 4
  %935 = add nsw i64 %934, %37
  %936 = add i64 %935, 8
  %937 = inttoptr i64 %935 to ptr
  %938 = load i64, ptr %937, align 8
  %939 = xor i64 %938, -2960836687051489901
  %940 = inttoptr i64 %936 to ptr
  %941 = load i64, ptr %940, align 8
  %942 = xor i64 %941, -7046029254386353131
  %943 = zext i64 %939 to i128
  %944 = zext i64 %942 to i128
  %945 = mul nuw i128 %944, %943
  %946 = lshr i128 %945, 64
  %947 = xor i128 %946, %945
  %948 = trunc i128 %947 to i64
  %949 = xor i64 %948, -7046029254386353131
  %950 = add nuw nsw i64 %933, 1
  %951 = mul i64 %949, -2960836687051489901
  %952 = lshr i64 %951, 49
  %953 = and i64 %952, %705
  %954 = shl nuw nsw i64 %953, 4
  %955 = add nsw i64 %954, %704
  %956 = shl i64 %933, 3
  %957 = add i64 %956, %703
  %958 = inttoptr i64 %957 to ptr
  store i64 %955, ptr %958, align 8
  %959 = icmp eq i64 %455, %950
  br i1 %959, label %960, label %932
960:
  %961 = urem i64 %455, 60
  %962 = icmp ne i64 %961, 0
  %963 = udiv i64 %455, 60
  %964 = zext i1 %962 to i64
  %965 = add nuw nsw i64 %963, %964
  %966 = icmp eq i64 %965, 0
  br i1 %966, label %1903, label %967
967:
  %968 = phi i64 [ %901, %900 ], [ 0, %960 ]
  %969 = phi i64 [ %971, %900 ], [ %965, %960 ]
  %970 = phi i64 [ %972, %900 ], [ 0, %960 ]
  %971 = add nsw i64 %969, -1
  %972 = add i64 %970, 60
  %973 = tail call i64 @llvm.smin.i64(i64 %972, i64 %455)
  %974 = sub i64 %973, %970
  %975 = icmp slt i64 %974, 1
  br i1 %975, label %900, label %976
976:
  %977 = phi i64 [ %998, %976 ], [ 0, %967 ]
  %978 = phi i64 [ %980, %976 ], [ %974, %967 ]
  %979 = phi i64 [ %981, %976 ], [ %970, %967 ]
  %980 = add nsw i64 %978, -1
  %981 = add i64 %979, 1
  %982 = shl i64 %979, 3
  %983 = add i64 %982, %703
  %984 = inttoptr i64 %983 to ptr
  %985 = load i64, ptr %984, align 8
  %986 = shl nsw i64 %979, 4
  %987 = add nsw i64 %986, %37
  %988 = inttoptr i64 %987 to ptr
  %989 = load <2 x i64>, ptr %988, align 8
  %990 = inttoptr i64 %985 to ptr
  %991 = load <2 x i64>, ptr %990, align 8
  %992 = icmp ne <2 x i64> %989, %991
  %993 = bitcast <2 x i1> %992 to i2
  %994 = icmp ne i2 %993, 0
  %995 = zext i1 %994 to i64
  store <2 x i64> %989, ptr %990, align 8
  %996 = sub nsw i64 %979, %970
  %997 = shl nuw i64 %995, %996
  %998 = or i64 %997, %977
  %999 = icmp samesign ugt i64 %978, 1
  br i1 %999, label %976, label %847
1000:
  %1001 = load i64, ptr %53, align 8
  %1002 = load i64, ptr %74, align 8
  %1003 = load i64, ptr %13, align 8
  %1004 = icmp eq i64 %1003, 1
  br i1 %1004, label %1005, label %1008
1005:
  %1006 = load i64, ptr %75, align 8
  %1007 = sub nsw i64 64, %1006
  br label %1008
1008:
  %1009 = phi i64 [ %1007, %1005 ], [ 63, %1000 ]
  %1010 = sub i64 %457, %700
  %1011 = icmp slt i64 %1010, 1
  br i1 %1011, label %1012, label %1077
1012:
  %1013 = icmp sgt i64 %455, 0
  br i1 %1013, label %1112, label %1903
1014:
  %1015 = icmp eq i64 %1191, 0
  br i1 %1015, label %1074, label %1016
1016:
  %1017 = phi i64 [ %1072, %1016 ], [ %1151, %1014 ]
  %1018 = phi i64 [ %1037, %1016 ], [ %1191, %1014 ]
  %1019 = tail call i64 @llvm.cttz.i64(i64 %1018, i1 true)
  %1020 = add nsw i64 %1019, %1153
  %1021 = mul nsw i64 %1020, 24
  %1022 = add nsw i64 %1021, %37
  %1023 = add i64 %1022, 8
  %1024 = inttoptr i64 %1022 to ptr
  %1025 = load i64, ptr %1024, align 8
  %1026 = xor i64 %1025, -2960836687051489901
  %1027 = inttoptr i64 %1023 to ptr
  %1028 = load i64, ptr %1027, align 8
  %1029 = xor i64 %1028, -7046029254386353131
  %1030 = zext i64 %1026 to i128
  %1031 = zext i64 %1029 to i128
  %1032 = mul nuw i128 %1031, %1030
  %1033 = lshr i128 %1032, 64
  %1034 = xor i128 %1033, %1032
  %1035 = trunc i128 %1034 to i64
  %1036 = add nsw i64 %1018, -1
  %1037 = and i64 %1036, %1018
  %1038 = add i64 %1022, 16
  %1039 = inttoptr i64 %1038 to ptr
  %1040 = load i64, ptr %1039, align 8
  %1041 = xor i64 %1040, %1035
  %1042 = lshr i64 %1041, 32
  %1043 = xor i64 %1042, %1041
  %1044 = mul i64 %1043, -2960836687051489901
  %1045 = lshr i64 %1044, 32
  %1046 = xor i64 %1045, %1044
  %1047 = mul i64 %1046, -2960836687051489901
  %1048 = lshr i64 %1047, 32
  %1049 = xor i64 %1048, %1047
  %1050 = or i64 %1049, 4294967296
  %1051 = shl i64 %1017, 3
  %1052 = add i64 %1051, %702
  %1053 = inttoptr i64 %1052 to ptr
  store i64 %1050, ptr %1053, align 8
  %1054 = lshr i64 %1050, %1009
  %1055 = shl nsw i64 %1054, 6
  %1056 = add nsw i64 %1055, %1002
  %1057 = inttoptr i64 %1056 to ptr
  tail call void @llvm.prefetch.p0(ptr %1057, i32 0, i32 3, i32 1)
  %1058 = mul nsw i64 %1017, 24
  %1059 = add nsw i64 %1058, %37
  %1060 = inttoptr i64 %1059 to ptr
  %1061 = load <2 x i64>, ptr %1024, align 8
  store <2 x i64> %1061, ptr %1060, align 8
  %1062 = load i64, ptr %1039, align 8
  %1063 = add i64 %1059, 16
  %1064 = inttoptr i64 %1063 to ptr
  store i64 %1062, ptr %1064, align 8
  %1065 = shl i64 %1020, 2
  %1066 = add i64 %1065, %40
  %1067 = inttoptr i64 %1066 to ptr
  %1068 = load i32, ptr %1067, align 4
  %1069 = shl i64 %1017, 2
  %1070 = add i64 %1069, %40
  %1071 = inttoptr i64 %1070 to ptr
  store i32 %1068, ptr %1071, align 4
  %1072 = add nsw i64 %1017, 1
  %1073 = icmp eq i64 %1037, 0
  br i1 %1073, label %1074, label %1016
1074:
  %1075 = phi i64 [ %1151, %1014 ], [ %1151, %1150 ], [ %1072, %1016 ]
  %1076 = icmp samesign ugt i64 %1152, 1
  br i1 %1076, label %1150, label %1903
1077:
  %1078 = phi i64 [ %1099, %1077 ], [ %1010, %1008 ]
  %1079 = phi i64 [ %1100, %1077 ], [ %700, %1008 ]
  %1080 = mul nsw i64 %1079, 24
  %1081 = add nsw i64 %1080, %1001
  %1082 = add i64 %1081, 16
  %1083 = inttoptr i64 %1082 to ptr
  %1084 = load i64, ptr %1083, align 8
  %1085 = add i64 %1081, 8
  %1086 = inttoptr i64 %1081 to ptr
  %1087 = load i64, ptr %1086, align 8
  %1088 = xor i64 %1087, -2960836687051489901
  %1089 = inttoptr i64 %1085 to ptr
  %1090 = load i64, ptr %1089, align 8
  %1091 = xor i64 %1090, -7046029254386353131
  %1092 = zext i64 %1088 to i128
  %1093 = zext i64 %1091 to i128
  %1094 = mul nuw i128 %1093, %1092
  %1095 = lshr i128 %1094, 64
  %1096 = xor i128 %1095, %1094
  %1097 = trunc i128 %1096 to i64
  %1098 = xor i64 %1084, %1097
  %1099 = add nsw i64 %1078, -1
  %1100 = add i64 %1079, 1
  %1101 = mul i64 %1098, -2960836687051489901
  %1102 = lshr i64 %1101, 49
  %1103 = and i64 %1102, %705
  %1104 = mul nuw nsw i64 %1103, 24
  %1105 = add nsw i64 %1104, %704
  %1106 = inttoptr i64 %1105 to ptr
  %1107 = load <2 x i64>, ptr %1086, align 8
  store <2 x i64> %1107, ptr %1106, align 8
  %1108 = load i64, ptr %1083, align 8
  %1109 = add i64 %1105, 16
  %1110 = inttoptr i64 %1109 to ptr
  store i64 %1108, ptr %1110, align 8
  %1111 = icmp samesign ugt i64 %1078, 1
  br i1 %1111, label %1077, label %1012
1112:
  %1113 = phi i64 [ %1133, %1112 ], [ 0, %1012 ]
  %1114 = mul nuw nsw i64 %1113, 24
  %1115 = add nsw i64 %1114, %37
  %1116 = add i64 %1115, 16
  %1117 = inttoptr i64 %1116 to ptr
  %1118 = load i64, ptr %1117, align 8
  %1119 = add i64 %1115, 8
  %1120 = inttoptr i64 %1115 to ptr
  %1121 = load i64, ptr %1120, align 8
  %1122 = xor i64 %1121, -2960836687051489901
  %1123 = inttoptr i64 %1119 to ptr
  %1124 = load i64, ptr %1123, align 8
  %1125 = xor i64 %1124, -7046029254386353131
  %1126 = zext i64 %1122 to i128
  %1127 = zext i64 %1125 to i128
  %1128 = mul nuw i128 %1127, %1126
  %1129 = lshr i128 %1128, 64
  %1130 = xor i128 %1129, %1128
  %1131 = trunc i128 %1130 to i64
  %1132 = xor i64 %1118, %1131
  %1133 = add nuw nsw i64 %1113, 1
  %1134 = mul i64 %1132, -2960836687051489901
  %1135 = lshr i64 %1134, 49
  %1136 = and i64 %1135, %705
  %1137 = mul nuw nsw i64 %1136, 24
  %1138 = add nsw i64 %1137, %704
  %1139 = shl i64 %1113, 3
  %1140 = add i64 %1139, %703
  %1141 = inttoptr i64 %1140 to ptr
  store i64 %1138, ptr %1141, align 8
  %1142 = icmp eq i64 %455, %1133
  br i1 %1142, label %1143, label %1112
1143:
  %1144 = urem i64 %455, 60
  %1145 = icmp ne i64 %1144, 0
  %1146 = udiv i64 %455, 60
  %1147 = zext i1 %1145 to i64
  %1148 = add nuw nsw i64 %1146, %1147
  %1149 = icmp eq i64 %1148, 0
  br i1 %1149, label %1903, label %1150
1150:
  %1151 = phi i64 [ %1075, %1074 ], [ 0, %1143 ]
  %1152 = phi i64 [ %1154, %1074 ], [ %1148, %1143 ]
  %1153 = phi i64 [ %1155, %1074 ], [ 0, %1143 ]
  %1154 = add nsw i64 %1152, -1
  %1155 = add i64 %1153, 60
  %1156 = tail call i64 @llvm.smin.i64(i64 %1155, i64 %455)
  %1157 = sub i64 %1156, %1153
  %1158 = icmp slt i64 %1157, 1
  br i1 %1158, label %1074, label %1159
1159:
  %1160 = phi i64 [ %1191, %1159 ], [ 0, %1150 ]
  %1161 = phi i64 [ %1163, %1159 ], [ %1157, %1150 ]
  %1162 = phi i64 [ %1164, %1159 ], [ %1153, %1150 ]
  %1163 = add nsw i64 %1161, -1
  %1164 = add i64 %1162, 1
  %1165 = shl i64 %1162, 3
  %1166 = add i64 %1165, %703
  %1167 = inttoptr i64 %1166 to ptr
  %1168 = load i64, ptr %1167, align 8
  %1169 = mul nsw i64 %1162, 24
  %1170 = add nsw i64 %1169, %37
  %1171 = inttoptr i64 %1170 to ptr
  %1172 = load <2 x i64>, ptr %1171, align 8
  %1173 = inttoptr i64 %1168 to ptr
  %1174 = load <2 x i64>, ptr %1173, align 8
  %1175 = icmp ne <2 x i64> %1172, %1174
  %1176 = bitcast <2 x i1> %1175 to i2
  %1177 = add i64 %1170, 16
  %1178 = inttoptr i64 %1177 to ptr
  %1179 = load i64, ptr %1178, align 8
  %1180 = add i64 %1168, 16
  %1181 = inttoptr i64 %1180 to ptr
  %1182 = load i64, ptr %1181, align 8
  %1183 = icmp ne i64 %1179, %1182
  %1184 = zext i1 %1183 to i2
  %1185 = or i2 %1184, %1176
  %1186 = icmp ne i2 %1185, 0
  %1187 = zext i1 %1186 to i64
  store <2 x i64> %1172, ptr %1173, align 8
  %1188 = load i64, ptr %1178, align 8
  store i64 %1188, ptr %1181, align 8
  %1189 = sub nsw i64 %1162, %1153
  %1190 = shl nuw i64 %1187, %1189
  %1191 = or i64 %1190, %1160
  %1192 = icmp samesign ugt i64 %1161, 1
  br i1 %1192, label %1159, label %1014
1193:
  %1194 = load i64, ptr %53, align 8
  %1195 = load i64, ptr %74, align 8
  %1196 = load i64, ptr %13, align 8
  %1197 = icmp eq i64 %1196, 1
  br i1 %1197, label %1198, label %1201
1198:
  %1199 = load i64, ptr %75, align 8
  %1200 = sub nsw i64 64, %1199
  br label %1201
1201:
  %1202 = phi i64 [ %1200, %1198 ], [ 63, %1193 ]
  %1203 = sub i64 %457, %700
  %1204 = icmp slt i64 %1203, 1
  br i1 %1204, label %1241, label %1353
1205:
  %1206 = add nsw i64 %1354, -1
  %1207 = add i64 %1355, 1
  %1208 = mul i64 %1239, -2960836687051489901
  %1209 = lshr i64 %1208, 49
  %1210 = and i64 %1209, %705
  %1211 = shl nuw nsw i64 %1210, 5
  %1212 = add nsw i64 %1211, %704
  %1213 = inttoptr i64 %1212 to ptr
  %1214 = inttoptr i64 %1357 to ptr
  %1215 = load <4 x i64>, ptr %1214, align 8
  store <4 x i64> %1215, ptr %1213, align 8
  %1216 = icmp sgt i64 %1354, 1
  br i1 %1216, label %1353, label %1241
1217:
  %1218 = phi i64 [ -7046029254386353131, %1353 ], [ %1239, %1217 ]
  %1219 = phi i64 [ 2, %1353 ], [ %1221, %1217 ]
  %1220 = phi i64 [ 0, %1353 ], [ %1222, %1217 ]
  %1221 = add nsw i64 %1219, -1
  %1222 = add nuw nsw i64 %1220, 2
  %1223 = shl i64 %1220, 3
  %1224 = add i64 %1223, %1357
  %1225 = inttoptr i64 %1224 to ptr
  %1226 = load i64, ptr %1225, align 8
  %1227 = xor i64 %1226, -2960836687051489901
  %1228 = add i64 %1358, %1223
  %1229 = inttoptr i64 %1228 to ptr
  %1230 = load i64, ptr %1229, align 8
  %1231 = add nuw nsw i64 %1220, -7046029254386353131
  %1232 = xor i64 %1230, %1231
  %1233 = zext i64 %1227 to i128
  %1234 = zext i64 %1232 to i128
  %1235 = mul nuw i128 %1234, %1233
  %1236 = lshr i128 %1235, 64
  %1237 = xor i128 %1236, %1235
  %1238 = trunc i128 %1237 to i64
  %1239 = xor i64 %1218, %1238
  %1240 = icmp samesign ugt i64 %1219, 1
  br i1 %1240, label %1217, label %1205
1241:
  %1242 = icmp sgt i64 %455, 0
  br i1 %1242, label %1359, label %1903
1243:
  %1244 = add nuw nsw i64 %1360, 1
  %1245 = mul i64 %1276, -2960836687051489901
  %1246 = lshr i64 %1245, 49
  %1247 = and i64 %1246, %705
  %1248 = shl nuw nsw i64 %1247, 5
  %1249 = add nsw i64 %1248, %704
  %1250 = shl i64 %1360, 3
  %1251 = add i64 %1250, %703
  %1252 = inttoptr i64 %1251 to ptr
  store i64 %1249, ptr %1252, align 8
  %1253 = icmp eq i64 %455, %1244
  br i1 %1253, label %1278, label %1359
1254:
  %1255 = phi i64 [ -7046029254386353131, %1359 ], [ %1276, %1254 ]
  %1256 = phi i64 [ 2, %1359 ], [ %1258, %1254 ]
  %1257 = phi i64 [ 0, %1359 ], [ %1259, %1254 ]
  %1258 = add nsw i64 %1256, -1
  %1259 = add nuw nsw i64 %1257, 2
  %1260 = shl i64 %1257, 3
  %1261 = add i64 %1260, %1362
  %1262 = inttoptr i64 %1261 to ptr
  %1263 = load i64, ptr %1262, align 8
  %1264 = xor i64 %1263, -2960836687051489901
  %1265 = add i64 %1363, %1260
  %1266 = inttoptr i64 %1265 to ptr
  %1267 = load i64, ptr %1266, align 8
  %1268 = add nuw nsw i64 %1257, -7046029254386353131
  %1269 = xor i64 %1267, %1268
  %1270 = zext i64 %1264 to i128
  %1271 = zext i64 %1269 to i128
  %1272 = mul nuw i128 %1271, %1270
  %1273 = lshr i128 %1272, 64
  %1274 = xor i128 %1273, %1272
  %1275 = trunc i128 %1274 to i64
  %1276 = xor i64 %1255, %1275
  %1277 = icmp samesign ugt i64 %1256, 1
  br i1 %1277, label %1254, label %1243
1278:
  %1279 = urem i64 %455, 60
  %1280 = icmp ne i64 %1279, 0
  %1281 = udiv i64 %455, 60
  %1282 = zext i1 %1280 to i64
  %1283 = add nuw nsw i64 %1281, %1282
  %1284 = icmp eq i64 %1283, 0
  br i1 %1284, label %1903, label %1364
1285:
  %1286 = icmp eq i64 %1395, 0
  br i1 %1286, label %1350, label %1287
1287:
  %1288 = phi i64 [ %1326, %1295 ], [ %1365, %1285 ]
  %1289 = phi i64 [ %1297, %1295 ], [ %1395, %1285 ]
  %1290 = tail call i64 @llvm.cttz.i64(i64 %1289, i1 true)
  %1291 = add nsw i64 %1290, %1367
  %1292 = shl nsw i64 %1291, 5
  %1293 = add nsw i64 %1292, %37
  %1294 = add i64 %1293, 8
  br label %1328
1295:
  %1296 = add nsw i64 %1289, -1
  %1297 = and i64 %1296, %1289
  %1298 = lshr i64 %1348, 32
  %1299 = xor i64 %1298, %1348
  %1300 = mul i64 %1299, -2960836687051489901
  %1301 = lshr i64 %1300, 32
  %1302 = xor i64 %1301, %1300
  %1303 = mul i64 %1302, -2960836687051489901
  %1304 = lshr i64 %1303, 32
  %1305 = xor i64 %1304, %1303
  %1306 = or i64 %1305, 4294967296
  %1307 = shl i64 %1288, 3
  %1308 = add i64 %1307, %702
  %1309 = inttoptr i64 %1308 to ptr
  store i64 %1306, ptr %1309, align 8
  %1310 = lshr i64 %1306, %1202
  %1311 = shl nsw i64 %1310, 6
  %1312 = add nsw i64 %1311, %1195
  %1313 = inttoptr i64 %1312 to ptr
  tail call void @llvm.prefetch.p0(ptr %1313, i32 0, i32 3, i32 1)
  %1314 = shl nsw i64 %1288, 5
  %1315 = add nsw i64 %1314, %37
  %1316 = inttoptr i64 %1315 to ptr
  %1317 = inttoptr i64 %1293 to ptr
  %1318 = load <4 x i64>, ptr %1317, align 8
  store <4 x i64> %1318, ptr %1316, align 8
  %1319 = shl i64 %1291, 2
  %1320 = add i64 %1319, %40
  %1321 = inttoptr i64 %1320 to ptr
  %1322 = load i32, ptr %1321, align 4
  %1323 = shl i64 %1288, 2
  %1324 = add i64 %1323, %40
  %1325 = inttoptr i64 %1324 to ptr
  store i32 %1322, ptr %1325, align 4
  %1326 = add nsw i64 %1288, 1
  %1327 = icmp eq i64 %1297, 0
  br i1 %1327, label %1350, label %1287
1328:
  %1329 = phi i64 [ -7046029254386353131, %1287 ], [ %1348, %1328 ]
  %1330 = phi i64 [ 2, %1287 ], [ %1332, %1328 ]
  %1331 = phi i64 [ 0, %1287 ], [ %1333, %1328 ]
  %1332 = add nsw i64 %1330, -1
  %1333 = add nuw nsw i64 %1331, 2
  %1334 = shl i64 %1331, 3
  %1335 = add i64 %1334, %1293
  %1336 = inttoptr i64 %1335 to ptr
  %1337 = load i64, ptr %1336, align 8
  %1338 = xor i64 %1337, -2960836687051489901
  %1339 = add i64 %1294, %1334
  %1340 = inttoptr i64 %1339 to ptr
  %1341 = load i64, ptr %1340, align 8
  %1342 = xor i64 %1341, %1329
  %1343 = zext i64 %1338 to i128
  %1344 = zext i64 %1342 to i128
  %1345 = mul nuw i128 %1344, %1343
  %1346 = lshr i128 %1345, 64
  %1347 = xor i128 %1346, %1345
  %1348 = trunc i128 %1347 to i64
  %1349 = icmp samesign ugt i64 %1330, 1
  br i1 %1349, label %1328, label %1295
1350:
  %1351 = phi i64 [ %1365, %1285 ], [ %1365, %1364 ], [ %1326, %1295 ]
  %1352 = icmp sgt i64 %1366, 1
  br i1 %1352, label %1364, label %1903
1353:
  %1354 = phi i64 [ %1206, %1205 ], [ %1203, %1201 ]
  %1355 = phi i64 [ %1207, %1205 ], [ %700, %1201 ]
  %1356 = shl nsw i64 %1355, 5
  %1357 = add nsw i64 %1356, %1194
  %1358 = add i64 %1357, 8
  br label %1217
1359:
  %1360 = phi i64 [ %1244, %1243 ], [ 0, %1241 ]
  %1361 = shl nsw i64 %1360, 5
  %1362 = add nsw i64 %1361, %37
  %1363 = add i64 %1362, 8
  br label %1254
1364:
  %1365 = phi i64 [ %1351, %1350 ], [ 0, %1278 ]
  %1366 = phi i64 [ %1368, %1350 ], [ %1283, %1278 ]
  %1367 = phi i64 [ %1369, %1350 ], [ 0, %1278 ]
  %1368 = add nsw i64 %1366, -1
  %1369 = add i64 %1367, 60
  %1370 = tail call i64 @llvm.smin.i64(i64 %1369, i64 %455)
  %1371 = sub i64 %1370, %1367
  %1372 = icmp slt i64 %1371, 1
  br i1 %1372, label %1350, label %1373
1373:
  %1374 = phi i64 [ %1395, %1373 ], [ 0, %1364 ]
  %1375 = phi i64 [ %1377, %1373 ], [ %1371, %1364 ]
  %1376 = phi i64 [ %1378, %1373 ], [ %1367, %1364 ]
  %1377 = add nsw i64 %1375, -1
  %1378 = add i64 %1376, 1
  %1379 = shl i64 %1376, 3
  %1380 = add i64 %1379, %703
  %1381 = inttoptr i64 %1380 to ptr
  %1382 = load i64, ptr %1381, align 8
  %1383 = shl nsw i64 %1376, 5
  %1384 = add nsw i64 %1383, %37
  %1385 = inttoptr i64 %1384 to ptr
  %1386 = load <4 x i64>, ptr %1385, align 8
  %1387 = inttoptr i64 %1382 to ptr
  %1388 = load <4 x i64>, ptr %1387, align 8
  %1389 = icmp ne <4 x i64> %1386, %1388
  %1390 = bitcast <4 x i1> %1389 to i4
  %1391 = icmp ne i4 %1390, 0
  %1392 = zext i1 %1391 to i64
  store <4 x i64> %1386, ptr %1387, align 8
  %1393 = sub nsw i64 %1376, %1367
  %1394 = shl nuw i64 %1392, %1393
  %1395 = or i64 %1394, %1374
  %1396 = icmp samesign ugt i64 %1375, 1
  br i1 %1396, label %1373, label %1285
1397:
  %1398 = shl i64 %701, 3
  %1399 = load i64, ptr %53, align 8
  %1400 = load i64, ptr %74, align 8
  %1401 = load i64, ptr %13, align 8
  %1402 = icmp eq i64 %1401, 1
  br i1 %1402, label %1403, label %1406
1403:
  %1404 = load i64, ptr %75, align 8
  %1405 = sub nsw i64 64, %1404
  br label %1406
1406:
  %1407 = phi i64 [ %1405, %1403 ], [ 63, %1397 ]
  %1408 = sub i64 %457, %700
  %1409 = icmp slt i64 %1408, 1
  br i1 %1409, label %1468, label %1410
1410:
  %1411 = and i64 %701, 1
  %1412 = icmp eq i64 %1411, 0
  %1413 = add nsw i64 %1398, -8
  %1414 = icmp slt i64 %701, 2
  %1415 = add nsw i64 %701, -1
  %1416 = and i64 %1415, -9223372036854775807
  %1417 = icmp eq i64 %1416, 1
  %1418 = lshr i64 %1415, 1
  %1419 = zext i1 %1417 to i64
  %1420 = add nuw nsw i64 %1418, %1419
  %1421 = icmp sgt i64 %701, 3
  %1422 = and i64 %701, 2
  %1423 = icmp eq i64 %1422, 0
  br label %1777
1424:
  %1425 = add i64 %1413, %1783
  %1426 = inttoptr i64 %1425 to ptr
  %1427 = load i64, ptr %1426, align 8
  br label %1428
1428:
  %1429 = phi i64 [ %1427, %1424 ], [ -7046029254386353131, %1777 ]
  br i1 %1414, label %1430, label %1442
1430:
  %1431 = mul i64 %1429, -2960836687051489901
  %1432 = lshr i64 %1431, 49
  %1433 = and i64 %1432, %705
  %1434 = mul i64 %1433, %1398
  %1435 = add nsw i64 %1434, %704
  br label %1795
1436:
  %1437 = mul i64 %1466, -2960836687051489901
  %1438 = lshr i64 %1437, 49
  %1439 = and i64 %1438, %705
  %1440 = mul i64 %1439, %1398
  %1441 = add nsw i64 %1440, %704
  br i1 %1421, label %1784, label %1795
1442:
  %1443 = add i64 %1783, 8
  br label %1444
1444:
  %1445 = phi i64 [ %1429, %1442 ], [ %1466, %1444 ]
  %1446 = phi i64 [ %1420, %1442 ], [ %1448, %1444 ]
  %1447 = phi i64 [ 0, %1442 ], [ %1449, %1444 ]
  %1448 = add nsw i64 %1446, -1
  %1449 = add nuw i64 %1447, 2
  %1450 = shl i64 %1447, 3
  %1451 = add i64 %1450, %1783
  %1452 = inttoptr i64 %1451 to ptr
  %1453 = load i64, ptr %1452, align 8
  %1454 = xor i64 %1453, -2960836687051489901
  %1455 = add i64 %1443, %1450
  %1456 = inttoptr i64 %1455 to ptr
  %1457 = load i64, ptr %1456, align 8
  %1458 = add i64 %1447, -7046029254386353131
  %1459 = xor i64 %1457, %1458
  %1460 = zext i64 %1454 to i128
  %1461 = zext i64 %1459 to i128
  %1462 = mul nuw i128 %1461, %1460
  %1463 = lshr i128 %1462, 64
  %1464 = xor i128 %1463, %1462
  %1465 = trunc i128 %1464 to i64
  %1466 = xor i64 %1445, %1465
  %1467 = icmp sgt i64 %1446, 1
  br i1 %1467, label %1444, label %1436
1468:
  %1469 = icmp sgt i64 %455, 0
  br i1 %1469, label %1470, label %1903
1470:
  %1471 = and i64 %701, 1
  %1472 = icmp eq i64 %1471, 0
  %1473 = add nsw i64 %1398, -8
  %1474 = icmp slt i64 %701, 2
  %1475 = add nsw i64 %701, -1
  %1476 = and i64 %1475, -9223372036854775807
  %1477 = icmp eq i64 %1476, 1
  %1478 = lshr i64 %1475, 1
  %1479 = zext i1 %1477 to i64
  %1480 = add nuw nsw i64 %1478, %1479
  %1481 = icmp eq i64 %1480, 0
  %1482 = select i1 %1474, i1 true, i1 %1481
  br label %1817
1483:
  %1484 = add i64 %1821, %1473
  %1485 = inttoptr i64 %1484 to ptr
  %1486 = load i64, ptr %1485, align 8
  br label %1487
1487:
  %1488 = phi i64 [ %1486, %1483 ], [ -7046029254386353131, %1817 ]
  br i1 %1482, label %1489, label %1500
1489:
  %1490 = phi i64 [ %1488, %1487 ], [ %1524, %1502 ]
  %1491 = mul i64 %1490, -2960836687051489901
  %1492 = lshr i64 %1491, 49
  %1493 = and i64 %1492, %705
  %1494 = mul i64 %1493, %1398
  %1495 = add nsw i64 %1494, %704
  %1496 = shl i64 %1818, 3
  %1497 = add i64 %1496, %703
  %1498 = inttoptr i64 %1497 to ptr
  store i64 %1495, ptr %1498, align 8
  %1499 = icmp eq i64 %1819, %455
  br i1 %1499, label %1526, label %1817
1500:
  %1501 = add i64 %1821, 8
  br label %1502
1502:
  %1503 = phi i64 [ %1488, %1500 ], [ %1524, %1502 ]
  %1504 = phi i64 [ %1480, %1500 ], [ %1506, %1502 ]
  %1505 = phi i64 [ 0, %1500 ], [ %1507, %1502 ]
  %1506 = add nsw i64 %1504, -1
  %1507 = add nuw i64 %1505, 2
  %1508 = shl i64 %1505, 3
  %1509 = add i64 %1508, %1821
  %1510 = inttoptr i64 %1509 to ptr
  %1511 = load i64, ptr %1510, align 8
  %1512 = xor i64 %1511, -2960836687051489901
  %1513 = add i64 %1501, %1508
  %1514 = inttoptr i64 %1513 to ptr
  %1515 = load i64, ptr %1514, align 8
  %1516 = add i64 %1505, -7046029254386353131
  %1517 = xor i64 %1515, %1516
  %1518 = zext i64 %1512 to i128
  %1519 = zext i64 %1517 to i128
  %1520 = mul nuw i128 %1519, %1518
  %1521 = lshr i128 %1520, 64
  %1522 = xor i128 %1521, %1520
  %1523 = trunc i128 %1522 to i64
  %1524 = xor i64 %1503, %1523
  %1525 = icmp sgt i64 %1504, 1
  br i1 %1525, label %1502, label %1489
1526:
  %1527 = urem i64 %455, 60
  %1528 = icmp ne i64 %1527, 0
  %1529 = udiv i64 %455, 60
  %1530 = zext i1 %1528 to i64
  %1531 = add nuw nsw i64 %1529, %1530
  %1532 = icmp eq i64 %1531, 0
  br i1 %1532, label %1903, label %1822
1533:
  %1534 = phi i64 [ 0, %1822 ], [ %1775, %1774 ]
  %1535 = phi i64 [ %1531, %1822 ], [ %1537, %1774 ]
  %1536 = phi i64 [ 0, %1822 ], [ %1538, %1774 ]
  %1537 = add nsw i64 %1535, -1
  %1538 = add i64 %1536, 60
  %1539 = tail call i64 @llvm.smin.i64(i64 %1538, i64 %455)
  %1540 = sub i64 %1539, %1536
  %1541 = icmp slt i64 %1540, 1
  br i1 %1541, label %1774, label %1839
1542:
  br i1 %1827, label %1598, label %1543
1543:
  %1544 = phi i64 [ %1574, %1543 ], [ 0, %1542 ]
  %1545 = phi i64 [ %1573, %1543 ], [ 0, %1542 ]
  %1546 = shl nsw i64 %1544, 3
  %1547 = add nsw i64 %1546, %1850
  %1548 = add nsw i64 %1546, %1848
  %1549 = inttoptr i64 %1547 to ptr
  %1550 = load <4 x i64>, ptr %1549, align 8
  %1551 = add i64 %1547, 32
  %1552 = inttoptr i64 %1551 to ptr
  %1553 = load <4 x i64>, ptr %1552, align 8
  %1554 = add i64 %1547, 64
  %1555 = inttoptr i64 %1554 to ptr
  %1556 = load <4 x i64>, ptr %1555, align 8
  %1557 = inttoptr i64 %1548 to ptr
  %1558 = load <4 x i64>, ptr %1557, align 8
  %1559 = add i64 %1548, 32
  %1560 = inttoptr i64 %1559 to ptr
  %1561 = load <4 x i64>, ptr %1560, align 8
  %1562 = add i64 %1548, 64
  %1563 = inttoptr i64 %1562 to ptr
  %1564 = load <4 x i64>, ptr %1563, align 8
  %1565 = icmp ne <4 x i64> %1550, %1558
  %1566 = icmp ne <4 x i64> %1553, %1561
  %1567 = or <4 x i1> %1565, %1566
  %1568 = icmp ne <4 x i64> %1556, %1564
  %1569 = or <4 x i1> %1567, %1568
  %1570 = bitcast <4 x i1> %1569 to i4
  %1571 = icmp ne i4 %1570, 0
  %1572 = zext i1 %1571 to i64
  %1573 = or i64 %1545, %1572
  %1574 = add nuw nsw i64 %1544, 12
  %1575 = icmp slt i64 %1574, %1826
  br i1 %1575, label %1543, label %1598
1576:
  br i1 %1825, label %1585, label %1577
1577:
  %1578 = inttoptr i64 %1850 to ptr
  %1579 = load <2 x i64>, ptr %1578, align 8
  %1580 = inttoptr i64 %1848 to ptr
  %1581 = load <2 x i64>, ptr %1580, align 8
  %1582 = icmp ne <2 x i64> %1579, %1581
  %1583 = bitcast <2 x i1> %1582 to i2
  %1584 = zext i2 %1583 to i64
  br label %1585
1585:
  %1586 = phi i64 [ 16, %1577 ], [ 0, %1576 ]
  %1587 = phi i64 [ %1584, %1577 ], [ 0, %1576 ]
  br i1 %1472, label %1639, label %1588
1588:
  %1589 = add i64 %1586, %1850
  %1590 = inttoptr i64 %1589 to ptr
  %1591 = load i64, ptr %1590, align 8
  %1592 = add i64 %1586, %1848
  %1593 = inttoptr i64 %1592 to ptr
  %1594 = load i64, ptr %1593, align 8
  %1595 = icmp ne i64 %1591, %1594
  %1596 = zext i1 %1595 to i64
  %1597 = or i64 %1587, %1596
  br label %1639
1598:
  %1599 = phi i64 [ 0, %1542 ], [ %1573, %1543 ]
  %1600 = add nsw i64 %1850, %1828
  %1601 = add nsw i64 %1848, %1828
  %1602 = inttoptr i64 %1600 to ptr
  %1603 = load <4 x i64>, ptr %1602, align 8
  %1604 = add i64 %1600, %1832
  %1605 = inttoptr i64 %1604 to ptr
  %1606 = load <4 x i64>, ptr %1605, align 8
  %1607 = add i64 %1600, %1833
  %1608 = inttoptr i64 %1607 to ptr
  %1609 = load <4 x i64>, ptr %1608, align 8
  %1610 = inttoptr i64 %1601 to ptr
  %1611 = load <4 x i64>, ptr %1610, align 8
  %1612 = add i64 %1601, %1832
  %1613 = inttoptr i64 %1612 to ptr
  %1614 = load <4 x i64>, ptr %1613, align 8
  %1615 = add i64 %1601, %1833
  %1616 = inttoptr i64 %1615 to ptr
  %1617 = load <4 x i64>, ptr %1616, align 8
  br label %1618
1618:
  %1619 = phi i64 [ 0, %1598 ], [ %1626, %1618 ]
  %1620 = shl nsw i64 %1619, 3
  %1621 = add nsw i64 %1620, %1850
  %1622 = add nsw i64 %1620, %1848
  %1623 = inttoptr i64 %1622 to ptr
  %1624 = inttoptr i64 %1621 to ptr
  %1625 = load <4 x i64>, ptr %1624, align 8
  store <4 x i64> %1625, ptr %1623, align 8
  %1626 = add nuw nsw i64 %1619, 4
  %1627 = add nuw nsw i64 %1619, 8
  %1628 = icmp sgt i64 %1627, %701
  br i1 %1628, label %1629, label %1618
1629:
  %1630 = icmp ne <4 x i64> %1603, %1611
  %1631 = icmp ne <4 x i64> %1606, %1614
  %1632 = or <4 x i1> %1630, %1631
  %1633 = icmp ne <4 x i64> %1609, %1617
  %1634 = or <4 x i1> %1632, %1633
  %1635 = bitcast <4 x i1> %1634 to i4
  %1636 = icmp ne i4 %1635, 0
  %1637 = zext i1 %1636 to i64
  %1638 = or i64 %1599, %1637
  br label %1639
1639:
  %1640 = phi i64 [ %1597, %1588 ], [ %1587, %1585 ], [ %1638, %1629 ]
  %1641 = phi i64 [ 0, %1588 ], [ 0, %1585 ], [ %1626, %1629 ]
  %1642 = icmp ne i64 %1640, 0
  %1643 = zext i1 %1642 to i64
  br i1 %1825, label %1652, label %1644
1644:
  %1645 = shl nsw i64 %1641, 3
  %1646 = add nsw i64 %1645, %1850
  %1647 = add nsw i64 %1645, %1848
  %1648 = inttoptr i64 %1647 to ptr
  %1649 = inttoptr i64 %1646 to ptr
  %1650 = load <2 x i64>, ptr %1649, align 8
  store <2 x i64> %1650, ptr %1648, align 8
  %1651 = add nsw i64 %1641, 2
  br label %1652
1652:
  %1653 = phi i64 [ %1651, %1644 ], [ %1641, %1639 ]
  br i1 %1472, label %1661, label %1654
1654:
  %1655 = shl i64 %1653, 3
  %1656 = add i64 %1655, %1850
  %1657 = inttoptr i64 %1656 to ptr
  %1658 = load i64, ptr %1657, align 8
  %1659 = add i64 %1655, %1848
  %1660 = inttoptr i64 %1659 to ptr
  store i64 %1658, ptr %1660, align 8
  br label %1661
1661:
  %1662 = sub nsw i64 %1842, %1536
  %1663 = shl nuw i64 %1643, %1662
  %1664 = or i64 %1663, %1840
  %1665 = icmp samesign ugt i64 %1841, 1
  br i1 %1665, label %1839, label %1666
1666:
  %1667 = icmp eq i64 %1664, 0
  br i1 %1667, label %1774, label %1668
1668:
  %1669 = phi i64 [ %1901, %1893 ], [ %1534, %1666 ]
  %1670 = phi i64 [ %1674, %1893 ], [ %1664, %1666 ]
  %1671 = tail call i64 @llvm.cttz.i64(i64 %1670, i1 true)
  %1672 = add nsw i64 %1671, %1536
  %1673 = add nsw i64 %1670, -1
  %1674 = and i64 %1673, %1670
  %1675 = mul nsw i64 %1672, %1398
  %1676 = add nsw i64 %1675, %37
  br i1 %1834, label %1678, label %1677
1677:
  br i1 %1472, label %1764, label %1759
1678:
  br i1 %1827, label %1721, label %1679
1679:
  %1680 = phi i64 [ %1719, %1679 ], [ 0, %1678 ]
  %1681 = phi i64 [ %1718, %1679 ], [ -7046029254386353131, %1678 ]
  %1682 = shl nsw i64 %1680, 3
  %1683 = add nsw i64 %1682, %1676
  %1684 = inttoptr i64 %1683 to ptr
  %1685 = load <8 x i32>, ptr %1684, align 8
  %1686 = add i64 %1683, 32
  %1687 = inttoptr i64 %1686 to ptr
  %1688 = load <8 x i32>, ptr %1687, align 8
  %1689 = add i64 %1683, 64
  %1690 = inttoptr i64 %1689 to ptr
  %1691 = load <8 x i32>, ptr %1690, align 8
  %1692 = add <8 x i32> %1685, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %1693 = bitcast <8 x i32> %1692 to <4 x i64>
  %1694 = bitcast <8 x i32> %1692 to <4 x i64>
  %1695 = and <4 x i64> %1694, splat (i64 4294967295)
  %1696 = lshr <4 x i64> %1693, splat (i64 32)
  %1697 = mul nuw <4 x i64> %1695, %1696
  %1698 = add <8 x i32> %1688, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %1699 = bitcast <8 x i32> %1698 to <4 x i64>
  %1700 = bitcast <8 x i32> %1698 to <4 x i64>
  %1701 = and <4 x i64> %1700, splat (i64 4294967295)
  %1702 = lshr <4 x i64> %1699, splat (i64 32)
  %1703 = mul nuw <4 x i64> %1701, %1702
  %1704 = add <8 x i32> %1691, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %1705 = bitcast <8 x i32> %1704 to <4 x i64>
  %1706 = bitcast <8 x i32> %1704 to <4 x i64>
  %1707 = and <4 x i64> %1706, splat (i64 4294967295)
  %1708 = lshr <4 x i64> %1705, splat (i64 32)
  %1709 = mul nuw <4 x i64> %1707, %1708
  %1710 = add <4 x i64> %1703, %1697
  %1711 = add <4 x i64> %1710, %1709
  %1712 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %1711)
  %1713 = xor i64 %1712, %1681
  %1714 = zext i64 %1713 to i128
  %1715 = mul nuw i128 %1714, 15485907386658061715
  %1716 = lshr i128 %1715, 64
  %1717 = xor i128 %1716, %1715
  %1718 = trunc i128 %1717 to i64
  %1719 = add nuw nsw i64 %1680, 12
  %1720 = icmp slt i64 %1719, %1826
  br i1 %1720, label %1679, label %1721
1721:
  %1722 = phi i64 [ -7046029254386353131, %1678 ], [ %1718, %1679 ]
  %1723 = add nsw i64 %1676, %1828
  %1724 = inttoptr i64 %1723 to ptr
  %1725 = load <8 x i32>, ptr %1724, align 8
  %1726 = add i64 %1837, %1723
  %1727 = inttoptr i64 %1726 to ptr
  %1728 = load <8 x i32>, ptr %1727, align 8
  %1729 = add i64 %1838, %1676
  %1730 = inttoptr i64 %1729 to ptr
  %1731 = load <8 x i32>, ptr %1730, align 8
  %1732 = add <8 x i32> %1725, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %1733 = bitcast <8 x i32> %1732 to <4 x i64>
  %1734 = bitcast <8 x i32> %1732 to <4 x i64>
  %1735 = and <4 x i64> %1734, splat (i64 4294967295)
  %1736 = lshr <4 x i64> %1733, splat (i64 32)
  %1737 = mul nuw <4 x i64> %1735, %1736
  %1738 = add <8 x i32> %1728, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %1739 = bitcast <8 x i32> %1738 to <4 x i64>
  %1740 = bitcast <8 x i32> %1738 to <4 x i64>
  %1741 = and <4 x i64> %1740, splat (i64 4294967295)
  %1742 = lshr <4 x i64> %1739, splat (i64 32)
  %1743 = mul nuw <4 x i64> %1741, %1742
  %1744 = add <8 x i32> %1731, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %1745 = bitcast <8 x i32> %1744 to <4 x i64>
  %1746 = bitcast <8 x i32> %1744 to <4 x i64>
  %1747 = and <4 x i64> %1746, splat (i64 4294967295)
  %1748 = lshr <4 x i64> %1745, splat (i64 32)
  %1749 = mul nuw <4 x i64> %1747, %1748
  %1750 = add <4 x i64> %1743, %1737
  %1751 = add <4 x i64> %1750, %1749
  %1752 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %1751)
  %1753 = xor i64 %1752, %1722
  %1754 = zext i64 %1753 to i128
  %1755 = mul nuw i128 %1754, 15485907386658061715
  %1756 = lshr i128 %1755, 64
  %1757 = xor i128 %1756, %1755
  %1758 = trunc i128 %1757 to i64
  br label %1851
1759:
  %1760 = add i64 %1676, %1473
  %1761 = inttoptr i64 %1760 to ptr
  %1762 = load i64, ptr %1761, align 8
  %1763 = xor i64 %1762, -7046029254386353131
  br label %1764
1764:
  %1765 = phi i64 [ %1763, %1759 ], [ -7046029254386353131, %1677 ]
  %1766 = lshr i64 %1765, 32
  %1767 = xor i64 %1766, %1765
  %1768 = mul i64 %1767, -2960836687051489901
  %1769 = lshr i64 %1768, 32
  %1770 = xor i64 %1769, %1768
  %1771 = mul i64 %1770, -2960836687051489901
  %1772 = lshr i64 %1771, 32
  %1773 = xor i64 %1772, %1771
  br label %1851
1774:
  %1775 = phi i64 [ %1534, %1666 ], [ %1534, %1533 ], [ %1901, %1893 ]
  %1776 = icmp sgt i64 %1535, 1
  br i1 %1776, label %1533, label %1903
1777:
  %1778 = phi i64 [ %1408, %1410 ], [ %1780, %1815 ]
  %1779 = phi i64 [ %700, %1410 ], [ %1781, %1815 ]
  %1780 = add nsw i64 %1778, -1
  %1781 = add i64 %1779, 1
  %1782 = mul nsw i64 %1779, %1398
  %1783 = add nsw i64 %1782, %1399
  br i1 %1412, label %1428, label %1424
1784:
  %1785 = phi i64 [ %1792, %1784 ], [ 0, %1436 ]
  %1786 = shl nsw i64 %1785, 3
  %1787 = add nsw i64 %1786, %1783
  %1788 = add nsw i64 %1786, %1441
  %1789 = inttoptr i64 %1788 to ptr
  %1790 = inttoptr i64 %1787 to ptr
  %1791 = load <4 x i64>, ptr %1790, align 8
  store <4 x i64> %1791, ptr %1789, align 8
  %1792 = add nuw nsw i64 %1785, 4
  %1793 = add nuw nsw i64 %1785, 8
  %1794 = icmp sgt i64 %1793, %701
  br i1 %1794, label %1795, label %1784
1795:
  %1796 = phi i64 [ %1441, %1436 ], [ %1435, %1430 ], [ %1441, %1784 ]
  %1797 = phi i64 [ 0, %1436 ], [ 0, %1430 ], [ %1792, %1784 ]
  br i1 %1423, label %1806, label %1798
1798:
  %1799 = shl nsw i64 %1797, 3
  %1800 = add nsw i64 %1799, %1783
  %1801 = add nsw i64 %1799, %1796
  %1802 = inttoptr i64 %1801 to ptr
  %1803 = inttoptr i64 %1800 to ptr
  %1804 = load <2 x i64>, ptr %1803, align 8
  store <2 x i64> %1804, ptr %1802, align 8
  %1805 = add nsw i64 %1797, 2
  br label %1806
1806:
  %1807 = phi i64 [ %1805, %1798 ], [ %1797, %1795 ]
  br i1 %1412, label %1815, label %1808
1808:
  %1809 = shl i64 %1807, 3
  %1810 = add i64 %1809, %1783
  %1811 = inttoptr i64 %1810 to ptr
  %1812 = load i64, ptr %1811, align 8
  %1813 = add i64 %1809, %1796
  %1814 = inttoptr i64 %1813 to ptr
  store i64 %1812, ptr %1814, align 8
  br label %1815
1815:
  %1816 = icmp samesign ugt i64 %1778, 1
  br i1 %1816, label %1777, label %1468
1817:
  %1818 = phi i64 [ 0, %1470 ], [ %1819, %1489 ]
  %1819 = add nuw nsw i64 %1818, 1
  %1820 = mul nsw i64 %1818, %1398
  %1821 = add nsw i64 %1820, %37
  br i1 %1472, label %1487, label %1483
1822:
  %1823 = icmp sgt i64 %701, 3
  %1824 = and i64 %701, 2
  %1825 = icmp eq i64 %1824, 0
  %1826 = tail call i64 @llvm.usub.sat.i64(i64 %701, i64 12)
  %1827 = icmp ult i64 %701, 13
  %1828 = shl nsw i64 %1826, 3
  %1829 = sub nsw i64 %701, %1826
  %1830 = add nsw i64 %1829, -4
  %1831 = shl i64 %1830, 2
  %1832 = and i64 %1831, -8
  %1833 = shl i64 %1830, 3
  %1834 = icmp sgt i64 %701, 4
  %1835 = shl i64 %1829, 2
  %1836 = and i64 %1835, -8
  %1837 = add i64 %1836, -16
  %1838 = add i64 %1398, -32
  br label %1533
1839:
  %1840 = phi i64 [ %1664, %1661 ], [ 0, %1533 ]
  %1841 = phi i64 [ %1843, %1661 ], [ %1540, %1533 ]
  %1842 = phi i64 [ %1844, %1661 ], [ %1536, %1533 ]
  %1843 = add nsw i64 %1841, -1
  %1844 = add i64 %1842, 1
  %1845 = shl i64 %1842, 3
  %1846 = add i64 %1845, %703
  %1847 = inttoptr i64 %1846 to ptr
  %1848 = load i64, ptr %1847, align 8
  %1849 = mul nsw i64 %1842, %1398
  %1850 = add nsw i64 %1849, %37
  br i1 %1823, label %1542, label %1576
1851:
  %1852 = phi i64 [ %1758, %1721 ], [ %1773, %1764 ]
  %1853 = or i64 %1852, 4294967296
  %1854 = shl i64 %1669, 3
  %1855 = add i64 %1854, %702
  %1856 = inttoptr i64 %1855 to ptr
  store i64 %1853, ptr %1856, align 8
  %1857 = lshr i64 %1853, %1407
  %1858 = shl nsw i64 %1857, 6
  %1859 = add nsw i64 %1858, %1400
  %1860 = inttoptr i64 %1859 to ptr
  tail call void @llvm.prefetch.p0(ptr %1860, i32 0, i32 3, i32 1)
  %1861 = mul nsw i64 %1669, %1398
  %1862 = add nsw i64 %1861, %37
  br i1 %1823, label %1863, label %1874
1863:
  %1864 = phi i64 [ %1871, %1863 ], [ 0, %1851 ]
  %1865 = shl nsw i64 %1864, 3
  %1866 = add nsw i64 %1865, %1676
  %1867 = add nsw i64 %1865, %1862
  %1868 = inttoptr i64 %1867 to ptr
  %1869 = inttoptr i64 %1866 to ptr
  %1870 = load <4 x i64>, ptr %1869, align 8
  store <4 x i64> %1870, ptr %1868, align 8
  %1871 = add nuw nsw i64 %1864, 4
  %1872 = add nuw nsw i64 %1864, 8
  %1873 = icmp sgt i64 %1872, %701
  br i1 %1873, label %1874, label %1863
1874:
  %1875 = phi i64 [ 0, %1851 ], [ %1871, %1863 ]
  br i1 %1825, label %1884, label %1876
1876:
  %1877 = shl nsw i64 %1875, 3
  %1878 = add nsw i64 %1877, %1676
  %1879 = add nsw i64 %1877, %1862
  %1880 = inttoptr i64 %1879 to ptr
  %1881 = inttoptr i64 %1878 to ptr
  %1882 = load <2 x i64>, ptr %1881, align 8
  store <2 x i64> %1882, ptr %1880, align 8
  %1883 = add nsw i64 %1875, 2
  br label %1884
1884:
  %1885 = phi i64 [ %1883, %1876 ], [ %1875, %1874 ]
  br i1 %1472, label %1893, label %1886
1886:
  %1887 = shl i64 %1885, 3
  %1888 = add i64 %1887, %1676
  %1889 = inttoptr i64 %1888 to ptr
  %1890 = load i64, ptr %1889, align 8
  %1891 = add i64 %1887, %1862
  %1892 = inttoptr i64 %1891 to ptr
  store i64 %1890, ptr %1892, align 8
  br label %1893
1893:
  %1894 = shl i64 %1672, 2
  %1895 = add i64 %1894, %40
  %1896 = inttoptr i64 %1895 to ptr
  %1897 = load i32, ptr %1896, align 4
  %1898 = shl i64 %1669, 2
  %1899 = add i64 %1898, %40
  %1900 = inttoptr i64 %1899 to ptr
  store i32 %1897, ptr %1900, align 4
  %1901 = add nsw i64 %1669, 1
  %1902 = icmp eq i64 %1674, 0
  br i1 %1902, label %1774, label %1668
1903:
  %1904 = phi i64 [ 0, %1468 ], [ %1075, %1074 ], [ %455, %468 ], [ %901, %900 ], [ %455, %680 ], [ 0, %796 ], [ 0, %718 ], [ 0, %960 ], [ 0, %845 ], [ 0, %1143 ], [ 0, %1012 ], [ 0, %1278 ], [ 0, %1241 ], [ %455, %474 ], [ 0, %1526 ], [ %1775, %1774 ], [ %763, %762 ], [ %1351, %1350 ]
  br i1 %50, label %1905, label %2007
1905:
  %1906 = load i64, ptr %0, align 8
  %1907 = load i64, ptr %71, align 8
  %1908 = load i64, ptr %32, align 8
  %1909 = load i64, ptr %13, align 8
  %1910 = load i64, ptr %11, align 8
  %1911 = mul nsw i64 %1910, 24
  %1912 = add nsw i64 %1911, %1908
  %1913 = inttoptr i64 %1912 to ptr
  %1914 = load i64, ptr %1913, align 8
  %1915 = add i64 %1912, 8
  %1916 = inttoptr i64 %1915 to ptr
  %1917 = load i64, ptr %1916, align 8
  %1918 = icmp slt i64 %1904, 1
  %1919 = add i64 %1912, 16
  %1920 = inttoptr i64 %1919 to ptr
  br i1 %1918, label %2005, label %1921
1921:
  %1922 = shl nsw i64 %1906, 3
  %1923 = icmp sgt i64 %1906, 3
  %1924 = and i64 %1906, 2
  %1925 = icmp eq i64 %1924, 0
  %1926 = and i64 %1906, 1
  %1927 = icmp eq i64 %1926, 0
  br label %1928
1928:
  %1929 = phi i64 [ 0, %1921 ], [ %1930, %1992 ]
  %1930 = add nuw nsw i64 %1929, 1
  %1931 = shl i64 %1929, 3
  %1932 = add i64 %1931, %1907
  %1933 = inttoptr i64 %1932 to ptr
  %1934 = load i64, ptr %1933, align 8
  %1935 = and i64 %1934, 4294967295
  %1936 = mul i64 %1935, %1909
  %1937 = lshr i64 %1936, 32
  %1938 = mul nuw nsw i64 %1937, 24
  %1939 = add nsw i64 %1938, %1908
  %1940 = add i64 %1939, 16
  %1941 = inttoptr i64 %1940 to ptr
  %1942 = load i64, ptr %1941, align 8
  %1943 = load i64, ptr %1920, align 8
  %1944 = shl i64 %1943, 3
  %1945 = add i64 %1944, %1907
  %1946 = inttoptr i64 %1945 to ptr
  store i64 %1934, ptr %1946, align 8
  %1947 = load i64, ptr %75, align 8
  %1948 = sub nsw i64 64, %1947
  %1949 = lshr i64 %1934, %1948
  %1950 = shl nsw i64 %1949, 6
  %1951 = load i64, ptr %74, align 8
  %1952 = icmp eq i64 %1937, %1910
  %1953 = select i1 %1952, i64 %1950, i64 0
  %1954 = add nsw i64 %1953, %1951
  %1955 = inttoptr i64 %1954 to ptr
  tail call void @llvm.prefetch.p0(ptr %1955, i32 0, i32 3, i32 1)
  %1956 = mul nsw i64 %1931, %1906
  %1957 = add nsw i64 %1956, %1914
  %1958 = inttoptr i64 %1939 to ptr
  %1959 = load i64, ptr %1958, align 8
  %1960 = mul nsw i64 %1922, %1942
  %1961 = add nsw i64 %1959, %1960
  br i1 %1923, label %1962, label %1973
1962:
  %1963 = phi i64 [ %1970, %1962 ], [ 0, %1928 ]
  %1964 = shl nsw i64 %1963, 3
  %1965 = add nsw i64 %1964, %1957
  %1966 = add nsw i64 %1964, %1961
  %1967 = inttoptr i64 %1966 to ptr
  %1968 = inttoptr i64 %1965 to ptr
  %1969 = load <4 x i64>, ptr %1968, align 8
  store <4 x i64> %1969, ptr %1967, align 8
  %1970 = add nuw nsw i64 %1963, 4
  %1971 = add nuw nsw i64 %1963, 8
  %1972 = icmp sgt i64 %1971, %1906
  br i1 %1972, label %1973, label %1962
1973:
  %1974 = phi i64 [ 0, %1928 ], [ %1970, %1962 ]
  br i1 %1925, label %1983, label %1975
1975:
  %1976 = shl nsw i64 %1974, 3
  %1977 = add nsw i64 %1976, %1957
  %1978 = add nsw i64 %1976, %1961
  %1979 = inttoptr i64 %1978 to ptr
  %1980 = inttoptr i64 %1977 to ptr
  %1981 = load <2 x i64>, ptr %1980, align 8
  store <2 x i64> %1981, ptr %1979, align 8
  %1982 = add nsw i64 %1974, 2
  br label %1983
1983:
  %1984 = phi i64 [ %1982, %1975 ], [ %1974, %1973 ]
  br i1 %1927, label %1992, label %1985
1985:
  %1986 = shl i64 %1984, 3
  %1987 = add i64 %1986, %1957
  %1988 = inttoptr i64 %1987 to ptr
  %1989 = load i64, ptr %1988, align 8
  %1990 = add i64 %1986, %1961
  %1991 = inttoptr i64 %1990 to ptr
  store i64 %1989, ptr %1991, align 8
  br label %1992
1992:
  %1993 = add i64 %1939, 8
  %1994 = inttoptr i64 %1993 to ptr
  %1995 = load i64, ptr %1994, align 8
  %1996 = shl i64 %1929, 2
  %1997 = add i64 %1996, %1917
  %1998 = inttoptr i64 %1997 to ptr
  %1999 = load i32, ptr %1998, align 4
  %2000 = shl i64 %1942, 2
  %2001 = add i64 %1995, %2000
  %2002 = inttoptr i64 %2001 to ptr
  store i32 %1999, ptr %2002, align 4
  %2003 = add nsw i64 %1942, 1
  store i64 %2003, ptr %1941, align 8
  %2004 = icmp eq i64 %1930, %1904
  br i1 %2004, label %2005, label %1928
2005:
  %2006 = load i64, ptr %1920, align 8
  store i64 0, ptr %1920, align 8
  br label %2007
2007:
  %2008 = phi i64 [ %2006, %2005 ], [ %1904, %1903 ]
  store ptr null, ptr %4, align 8
  call fastcc void @0(ptr %4, ptr %0, i64 %37, i64 %40, i64 %2008)
  %2009 = sub nsw i64 %87, %453
  %2010 = load i64, ptr %77, align 8
  %2011 = add nsw i64 %2010, %454
  store i64 %2011, ptr %77, align 8
  %2012 = load i64, ptr %78, align 8
  %2013 = icmp eq i64 %2012, 0
  %2014 = select i1 %2013, i64 %456, i64 6
  %2015 = icmp eq i64 %2014, 0
  br i1 %2015, label %85, label %2063
2016:
  %2017 = phi i64 [ %2024, %2016 ], [ 0, %372 ]
  %2018 = shl nsw i64 %2017, 3
  %2019 = add nsw i64 %2018, %192
  %2020 = add nsw i64 %2018, %379
  %2021 = inttoptr i64 %2020 to ptr
  %2022 = inttoptr i64 %2019 to ptr
  %2023 = load <4 x i64>, ptr %2022, align 8
  store <4 x i64> %2023, ptr %2021, align 8
  %2024 = add nuw nsw i64 %2017, 4
  %2025 = add nuw nsw i64 %2017, 8
  %2026 = icmp sgt i64 %2025, %360
  br i1 %2026, label %2027, label %2016
2027:
  %2028 = phi i64 [ 0, %372 ], [ %2024, %2016 ]
  %2029 = and i64 %360, 2
  %2030 = icmp eq i64 %2029, 0
  br i1 %2030, label %2039, label %2031
2031:
  %2032 = shl nsw i64 %2028, 3
  %2033 = add nsw i64 %2032, %192
  %2034 = add nsw i64 %2032, %379
  %2035 = inttoptr i64 %2034 to ptr
  %2036 = inttoptr i64 %2033 to ptr
  %2037 = load <2 x i64>, ptr %2036, align 8
  store <2 x i64> %2037, ptr %2035, align 8
  %2038 = add nsw i64 %2028, 2
  br label %2039
2039:
  %2040 = phi i64 [ %2038, %2031 ], [ %2028, %2027 ]
  br i1 %362, label %2048, label %2041
2041:
  %2042 = shl i64 %2040, 3
  %2043 = add i64 %2042, %192
  %2044 = inttoptr i64 %2043 to ptr
  %2045 = load i64, ptr %2044, align 8
  %2046 = add i64 %2042, %379
  %2047 = inttoptr i64 %2046 to ptr
  store i64 %2045, ptr %2047, align 8
  br label %2048
2048:
  store i64 0, ptr %3, align 8
  call fastcc void @1(ptr %3, ptr nonnull %0, i64 %194, i64 %196)
  %2049 = load i64, ptr %3, align 8
  br label %415
2050:
  %2051 = add nsw i64 %416, %187
  %2052 = add nsw i64 %186, 1
  %2053 = load i64, ptr %46, align 8
  %2054 = inttoptr i64 %2053 to ptr
  %2055 = load i64, ptr %2054, align 8
  %2056 = icmp eq i64 %2055, 0
  %2057 = icmp slt i64 %2052, %89
  %2058 = select i1 %2056, i1 %2057, i1 false
  %2059 = icmp slt i64 %2051, %22
  %2060 = select i1 %2058, i1 %2059, i1 false
  %2061 = icmp slt i64 %210, 4096
  %2062 = select i1 %2060, i1 %2061, i1 false
  br i1 %2062, label %185, label %444
2063:
  %2064 = phi i64 [ %86, %91 ], [ %86, %104 ], [ %86, %100 ], [ %86, %97 ], [ %86, %94 ], [ %457, %2007 ], [ %86, %444 ], [ %86, %142 ], [ %86, %149 ], [ %86, %144 ], [ %86, %174 ]
  %2065 = phi i64 [ %87, %91 ], [ %87, %104 ], [ %87, %100 ], [ %87, %97 ], [ %87, %94 ], [ %2009, %2007 ], [ %87, %444 ], [ %87, %142 ], [ %87, %149 ], [ %87, %144 ], [ %87, %174 ]
  %2066 = phi i64 [ 2, %91 ], [ 2, %104 ], [ 2, %100 ], [ 2, %97 ], [ 2, %94 ], [ %2014, %2007 ], [ 1, %444 ], [ 1, %142 ], [ 3, %149 ], [ 1, %144 ], [ 5, %174 ]
  store i64 %2064, ptr %41, align 8
  store i64 %2065, ptr %43, align 8
  ret i64 %2066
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
  br i1 %10, label %253, label %11
11:
  %12 = getelementptr i8, ptr %0, i64 80
  %13 = shl i64 %8, 3
  %14 = icmp sgt i64 %8, 4
  %15 = add nsw i64 %8, -1
  %16 = icmp slt i64 %8, 2
  %17 = and i64 %15, -9223372036854775807
  %18 = icmp eq i64 %17, 1
  %19 = icmp ugt i64 %15, 1
  %20 = zext i1 %19 to i64
  %21 = zext i1 %18 to i64
  %22 = add nuw nsw i64 %21, %20
  %23 = and i64 %8, 1
  %24 = icmp eq i64 %23, 0
  %25 = shl i64 %15, 3
  %26 = tail call i64 @llvm.usub.sat.i64(i64 %8, i64 12)
  %27 = icmp sgt i64 %26, 0
  %28 = shl nsw i64 %26, 3
  %29 = sub nsw i64 %8, %26
  %30 = shl i64 %29, 2
  %31 = and i64 %30, -8
  %32 = add i64 %31, -16
  %33 = add i64 %13, -32
  %34 = getelementptr i8, ptr %0, i64 272
  %35 = getelementptr i8, ptr %0, i64 280
  %36 = getelementptr i8, ptr %0, i64 96
  %37 = icmp sgt i64 %8, 3
  %38 = and i64 %8, 2
  %39 = icmp eq i64 %38, 0
  %40 = icmp eq i64 %22, 0
  %41 = select i1 %16, i1 true, i1 %40
  br label %42
42:
  %43 = phi i64 [ %9, %11 ], [ %45, %219 ]
  %44 = phi i64 [ %2, %11 ], [ %46, %219 ]
  %45 = add nsw i64 %43, -1
  %46 = add i64 %44, 1
  %47 = load i64, ptr %12, align 8
  %48 = mul nsw i64 %44, %13
  %49 = add nsw i64 %47, %48
  br i1 %14, label %50, label %131
50:
  br i1 %27, label %51, label %93
51:
  %52 = phi i64 [ %91, %51 ], [ 0, %50 ]
  %53 = phi i64 [ %90, %51 ], [ -7046029254386353131, %50 ]
  %54 = shl nsw i64 %52, 3
  %55 = add nsw i64 %54, %49
  %56 = inttoptr i64 %55 to ptr
  %57 = load <8 x i32>, ptr %56, align 8
  %58 = add i64 %55, 32
  %59 = inttoptr i64 %58 to ptr
  %60 = load <8 x i32>, ptr %59, align 8
  %61 = add i64 %55, 64
  %62 = inttoptr i64 %61 to ptr
  %63 = load <8 x i32>, ptr %62, align 8
  %64 = add <8 x i32> %57, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %65 = bitcast <8 x i32> %64 to <4 x i64>
  %66 = bitcast <8 x i32> %64 to <4 x i64>
  %67 = and <4 x i64> %66, splat (i64 4294967295)
  %68 = lshr <4 x i64> %65, splat (i64 32)
  %69 = mul nuw <4 x i64> %67, %68
  %70 = add <8 x i32> %60, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %71 = bitcast <8 x i32> %70 to <4 x i64>
  %72 = bitcast <8 x i32> %70 to <4 x i64>
  %73 = and <4 x i64> %72, splat (i64 4294967295)
  %74 = lshr <4 x i64> %71, splat (i64 32)
  %75 = mul nuw <4 x i64> %73, %74
  %76 = add <8 x i32> %63, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %77 = bitcast <8 x i32> %76 to <4 x i64>
  %78 = bitcast <8 x i32> %76 to <4 x i64>
  %79 = and <4 x i64> %78, splat (i64 4294967295)
  %80 = lshr <4 x i64> %77, splat (i64 32)
  %81 = mul nuw <4 x i64> %79, %80
  %82 = add <4 x i64> %75, %69
  %83 = add <4 x i64> %82, %81
  %84 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %83)
  %85 = xor i64 %84, %53
  %86 = zext i64 %85 to i128
  %87 = mul nuw i128 %86, 15485907386658061715
  %88 = lshr i128 %87, 64
  %89 = xor i128 %88, %87
  %90 = trunc i128 %89 to i64
  %91 = add nuw nsw i64 %52, 12
  %92 = icmp slt i64 %91, %26
  br i1 %92, label %51, label %93
93:
  %94 = phi i64 [ -7046029254386353131, %50 ], [ %90, %51 ]
  %95 = add nsw i64 %49, %28
  %96 = inttoptr i64 %95 to ptr
  %97 = load <8 x i32>, ptr %96, align 8
  %98 = add i64 %32, %95
  %99 = inttoptr i64 %98 to ptr
  %100 = load <8 x i32>, ptr %99, align 8
  %101 = add i64 %33, %49
  %102 = inttoptr i64 %101 to ptr
  %103 = load <8 x i32>, ptr %102, align 8
  %104 = add <8 x i32> %97, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %105 = bitcast <8 x i32> %104 to <4 x i64>
  %106 = bitcast <8 x i32> %104 to <4 x i64>
  %107 = and <4 x i64> %106, splat (i64 4294967295)
  %108 = lshr <4 x i64> %105, splat (i64 32)
  %109 = mul nuw <4 x i64> %107, %108
  %110 = add <8 x i32> %100, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %111 = bitcast <8 x i32> %110 to <4 x i64>
  %112 = bitcast <8 x i32> %110 to <4 x i64>
  %113 = and <4 x i64> %112, splat (i64 4294967295)
  %114 = lshr <4 x i64> %111, splat (i64 32)
  %115 = mul nuw <4 x i64> %113, %114
  %116 = add <8 x i32> %103, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %117 = bitcast <8 x i32> %116 to <4 x i64>
  %118 = bitcast <8 x i32> %116 to <4 x i64>
  %119 = and <4 x i64> %118, splat (i64 4294967295)
  %120 = lshr <4 x i64> %117, splat (i64 32)
  %121 = mul nuw <4 x i64> %119, %120
  %122 = add <4 x i64> %115, %109
  %123 = add <4 x i64> %122, %121
  %124 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %123)
  %125 = xor i64 %124, %94
  %126 = zext i64 %125 to i128
  %127 = mul nuw i128 %126, 15485907386658061715
  %128 = lshr i128 %127, 64
  %129 = xor i128 %128, %127
  %130 = trunc i128 %129 to i64
  br label %235
131:
  br i1 %41, label %132, label %149
132:
  %133 = phi i64 [ -7046029254386353131, %131 ], [ %171, %151 ]
  br i1 %24, label %139, label %134
134:
  %135 = add i64 %49, %25
  %136 = inttoptr i64 %135 to ptr
  %137 = load i64, ptr %136, align 8
  %138 = xor i64 %137, %133
  br label %139
139:
  %140 = phi i64 [ %138, %134 ], [ %133, %132 ]
  %141 = lshr i64 %140, 32
  %142 = xor i64 %141, %140
  %143 = mul i64 %142, -2960836687051489901
  %144 = lshr i64 %143, 32
  %145 = xor i64 %144, %143
  %146 = mul i64 %145, -2960836687051489901
  %147 = lshr i64 %146, 32
  %148 = xor i64 %147, %146
  br label %235
149:
  %150 = add i64 %49, 8
  br label %151
151:
  %152 = phi i64 [ -7046029254386353131, %149 ], [ %171, %151 ]
  %153 = phi i64 [ %22, %149 ], [ %155, %151 ]
  %154 = phi i64 [ 0, %149 ], [ %156, %151 ]
  %155 = add nsw i64 %153, -1
  %156 = add nuw nsw i64 %154, 2
  %157 = shl i64 %154, 3
  %158 = add i64 %157, %49
  %159 = inttoptr i64 %158 to ptr
  %160 = load i64, ptr %159, align 8
  %161 = xor i64 %160, -2960836687051489901
  %162 = add i64 %150, %157
  %163 = inttoptr i64 %162 to ptr
  %164 = load i64, ptr %163, align 8
  %165 = xor i64 %164, %152
  %166 = zext i64 %161 to i128
  %167 = zext i64 %165 to i128
  %168 = mul nuw i128 %167, %166
  %169 = lshr i128 %168, 64
  %170 = xor i128 %169, %168
  %171 = trunc i128 %170 to i64
  %172 = icmp sgt i64 %153, 1
  br i1 %172, label %151, label %132
173:
  %174 = load i64, ptr %36, align 8
  %175 = shl i64 %44, 2
  %176 = add i64 %174, %175
  %177 = inttoptr i64 %176 to ptr
  %178 = load i32, ptr %177, align 4
  %179 = zext i32 %178 to i64
  %180 = inttoptr i64 %242 to ptr
  %181 = load i64, ptr %180, align 8
  %182 = mul nsw i64 %245, %13
  %183 = add nsw i64 %181, %182
  br i1 %37, label %184, label %195
184:
  %185 = phi i64 [ %192, %184 ], [ 0, %173 ]
  %186 = shl nsw i64 %185, 3
  %187 = add nsw i64 %186, %49
  %188 = add nsw i64 %186, %183
  %189 = inttoptr i64 %188 to ptr
  %190 = inttoptr i64 %187 to ptr
  %191 = load <4 x i64>, ptr %190, align 8
  store <4 x i64> %191, ptr %189, align 8
  %192 = add nuw nsw i64 %185, 4
  %193 = add nuw nsw i64 %185, 8
  %194 = icmp sgt i64 %193, %8
  br i1 %194, label %195, label %184
195:
  %196 = phi i64 [ 0, %173 ], [ %192, %184 ]
  br i1 %39, label %205, label %197
197:
  %198 = shl nsw i64 %196, 3
  %199 = add nsw i64 %198, %49
  %200 = add nsw i64 %198, %183
  %201 = inttoptr i64 %200 to ptr
  %202 = inttoptr i64 %199 to ptr
  %203 = load <2 x i64>, ptr %202, align 8
  store <2 x i64> %203, ptr %201, align 8
  %204 = add nsw i64 %196, 2
  br label %205
205:
  %206 = phi i64 [ %204, %197 ], [ %196, %195 ]
  br i1 %24, label %248, label %207
207:
  %208 = shl i64 %206, 3
  %209 = add i64 %208, %49
  %210 = inttoptr i64 %209 to ptr
  %211 = load i64, ptr %210, align 8
  %212 = add i64 %208, %183
  %213 = inttoptr i64 %212 to ptr
  store i64 %211, ptr %213, align 8
  br label %248
214:
  %215 = shl nuw nsw i64 %179, 2
  %216 = add i64 %215, %6
  %217 = inttoptr i64 %216 to ptr
  %218 = load i32, ptr %217, align 4
  br label %219
219:
  %220 = phi i32 [ %218, %214 ], [ -1, %248 ]
  %221 = shl i64 %245, 2
  %222 = add i64 %251, %221
  %223 = inttoptr i64 %222 to ptr
  store i32 %220, ptr %223, align 4
  %224 = add nsw i64 %245, 1
  store i64 %224, ptr %244, align 8
  %225 = getelementptr i64, ptr %4, i64 %239
  %226 = load i64, ptr %225, align 8
  %227 = mul nsw i64 %226, %5
  %228 = add nsw i64 %227, %239
  %229 = trunc i64 %228 to i32
  %230 = add i64 %175, %6
  %231 = inttoptr i64 %230 to ptr
  store i32 %229, ptr %231, align 4
  %232 = load i64, ptr %225, align 8
  %233 = add nsw i64 %232, 1
  store i64 %233, ptr %225, align 8
  %234 = icmp samesign ugt i64 %43, 1
  br i1 %234, label %42, label %253
235:
  %236 = phi i64 [ %130, %93 ], [ %148, %139 ]
  %237 = and i64 %236, 4294967295
  %238 = mul i64 %237, %5
  %239 = lshr i64 %238, 32
  %240 = load i64, ptr %34, align 8
  %241 = mul nuw nsw i64 %239, 24
  %242 = add nsw i64 %241, %240
  %243 = add i64 %242, 16
  %244 = inttoptr i64 %243 to ptr
  %245 = load i64, ptr %244, align 8
  %246 = load i64, ptr %35, align 8
  %247 = icmp eq i64 %245, %246
  br i1 %247, label %253, label %173
248:
  %249 = add i64 %242, 8
  %250 = inttoptr i64 %249 to ptr
  %251 = load i64, ptr %250, align 8
  %252 = icmp eq i32 %178, -1
  br i1 %252, label %219, label %214
253:
  %254 = phi i64 [ %3, %7 ], [ %44, %235 ], [ %3, %219 ]
  ret i64 %254
}
declare i8 @llvm.cttz.i8(i8, i1 immarg)
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.smin.i64(i64, i64)
declare i64 @llvm.usub.sat.i64(i64, i64)
declare i64 @llvm.vector.reduce.add.v4i64(<4 x i64>)
