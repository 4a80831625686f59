; made from 6f8cd8626d15af2446b1c60943f94673ea5dd012cf0970ae89323192da739c6a
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
define i64 @sweep(ptr readonly %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5) nounwind {
  %7 = sub i64 %5, %4
  %8 = tail call i64 @llvm.smax.i64(i64 %7, i64 0)
  %9 = getelementptr i8, ptr %0, i64 392
  %10 = getelementptr i8, ptr %0, i64 64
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
define internal fastcc void @0(ptr noalias nonnull writeonly %0, ptr %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = getelementptr i8, ptr %1, i64 120
  %7 = load i64, ptr %6, align 8
  %8 = getelementptr i8, ptr %1, i64 64
  %9 = load i64, ptr %8, align 8
  %10 = getelementptr i8, ptr %1, i64 96
  %11 = load i64, ptr %10, align 8
  %12 = getelementptr i8, ptr %1, i64 256
  %13 = load i64, ptr %12, align 8
  %14 = load i64, ptr %1, align 8
  %15 = shl nsw i64 %14, 3
  %16 = getelementptr i8, ptr %1, i64 440
  %17 = load i64, ptr %16, align 8
  %18 = getelementptr i8, ptr %1, i64 448
  %19 = load i64, ptr %18, align 8
  %20 = getelementptr i8, ptr %1, i64 72
  %21 = load i64, ptr %20, align 8
  %22 = icmp slt i64 %4, 1
  br i1 %22, label %247, label %23
23:
  %24 = getelementptr i8, ptr %1, i64 104
  %25 = load i64, ptr %24, align 8
  %26 = sub nsw i64 64, %25
  %27 = shl nsw i64 %14, 2
  %28 = add i64 %15, -8
  br label %29
29:
  %30 = phi i64 [ 0, %23 ], [ %31, %29 ]
  %31 = add nuw nsw i64 %30, 1
  %32 = shl i64 %30, 3
  %33 = add i64 %32, %13
  %34 = inttoptr i64 %33 to ptr
  %35 = load i64, ptr %34, align 8
  %36 = lshr i64 %35, %26
  %37 = shl nsw i64 %36, 6
  %38 = add nsw i64 %37, %11
  %39 = inttoptr i64 %38 to ptr
  %40 = load <16 x i32>, ptr %39, align 64
  %41 = shufflevector <16 x i32> %40, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %42 = lshr i64 %35, 32
  %43 = trunc nuw i64 %42 to i32
  %44 = insertelement <8 x i32> poison, i32 %43, i64 0
  %45 = shufflevector <8 x i32> %44, <8 x i32> poison, <8 x i32> zeroinitializer
  %46 = icmp eq <8 x i32> %41, %45
  %47 = icmp eq <8 x i32> %41, zeroinitializer
  %48 = or <8 x i1> %47, %46
  %49 = bitcast <8 x i1> %48 to i8
  %50 = zext i8 %49 to i64
  %51 = or disjoint i64 %50, 256
  %52 = tail call i64 @llvm.cttz.i64(i64 %51, i1 true)
  %53 = shl nuw nsw i64 %52, 3
  %54 = add nsw i64 %53, %38
  %55 = inttoptr i64 %54 to ptr
  tail call void @llvm.prefetch.p0(ptr %55, i32 0, i32 3, i32 1)
  %56 = and i64 %53, 56
  %57 = add nsw i64 %56, %38
  %58 = inttoptr i64 %57 to ptr
  %59 = load i64, ptr %58, align 8
  %60 = add i64 %32, %19
  %61 = inttoptr i64 %60 to ptr
  store i64 %57, ptr %61, align 8
  %62 = and i64 %59, 4294967295
  %63 = sub nsw i64 %21, %62
  %64 = ashr i64 %63, 32
  %65 = add nsw i64 %62, -1
  %66 = and i64 %64, %65
  %67 = mul nsw i64 %66, %15
  %68 = add nsw i64 %67, %9
  %69 = add i64 %32, %17
  %70 = inttoptr i64 %69 to ptr
  store i64 %68, ptr %70, align 8
  %71 = inttoptr i64 %68 to ptr
  tail call void @llvm.prefetch.p0(ptr %71, i32 0, i32 3, i32 1)
  %72 = add nsw i64 %68, %27
  %73 = inttoptr i64 %72 to ptr
  tail call void @llvm.prefetch.p0(ptr %73, i32 0, i32 3, i32 1)
  %74 = add i64 %28, %68
  %75 = inttoptr i64 %74 to ptr
  tail call void @llvm.prefetch.p0(ptr %75, i32 0, i32 3, i32 1)
  %76 = icmp eq i64 %31, %4
  br i1 %76, label %77, label %29
77:
  %78 = load i64, ptr %20, align 8
  %79 = icmp eq i64 %78, 0
  br i1 %79, label %247, label %200
80:
  %81 = icmp eq i64 %245, 0
  br i1 %81, label %198, label %82
82:
  %83 = load i64, ptr %212, align 8
  %84 = shl nsw i64 -1, %83
  %85 = xor i64 %84, -1
  br label %86
86:
  %87 = phi i64 [ %114, %86 ], [ %245, %82 ]
  %88 = tail call i64 @llvm.cttz.i64(i64 %87, i1 true)
  %89 = add nsw i64 %88, %218
  %90 = shl i64 %89, 3
  %91 = add i64 %90, %201
  %92 = inttoptr i64 %91 to ptr
  %93 = load i64, ptr %92, align 8
  %94 = inttoptr i64 %93 to ptr
  %95 = load i32, ptr %94, align 4
  %96 = zext i32 %95 to i64
  %97 = add nsw i64 %96, -1
  %98 = ashr i64 %97, %83
  %99 = shl nsw i64 %98, 3
  %100 = add i64 %99, %213
  %101 = inttoptr i64 %100 to ptr
  %102 = load i64, ptr %101, align 8
  %103 = add i64 %102, 8
  %104 = inttoptr i64 %103 to ptr
  %105 = load i64, ptr %104, align 8
  %106 = add nsw i64 %105, %102
  %107 = and i64 %97, %85
  %108 = inttoptr i64 %102 to ptr
  %109 = load i64, ptr %108, align 8
  %110 = mul nsw i64 %109, %107
  %111 = add nsw i64 %106, %110
  %112 = inttoptr i64 %111 to ptr
  tail call void @llvm.prefetch.p0(ptr %112, i32 0, i32 3, i32 1)
  %113 = add nsw i64 %87, -1
  %114 = and i64 %113, %87
  %115 = icmp eq i64 %114, 0
  br i1 %115, label %116, label %86
116:
  %117 = load i64, ptr %214, align 8
  %118 = tail call i64 @llvm.ctpop.i64(i64 %245)
  %119 = add nsw i64 %117, %118
  store i64 %119, ptr %214, align 8
  br label %120
120:
  %121 = phi i64 [ %245, %116 ], [ %125, %196 ]
  %122 = tail call i64 @llvm.cttz.i64(i64 %121, i1 true)
  %123 = add nsw i64 %122, %218
  %124 = add nsw i64 %121, -1
  %125 = and i64 %124, %121
  %126 = load i64, ptr %1, align 8
  %127 = shl nsw i64 %126, 3
  %128 = mul nsw i64 %127, %123
  %129 = add nsw i64 %128, %2
  %130 = shl i64 %123, 3
  %131 = add i64 %130, %201
  %132 = inttoptr i64 %131 to ptr
  %133 = load i64, ptr %132, align 8
  %134 = inttoptr i64 %133 to ptr
  %135 = load i32, ptr %134, align 4
  %136 = zext i32 %135 to i64
  %137 = add nsw i64 %136, -1
  %138 = load i64, ptr %215, align 8
  %139 = load i64, ptr %212, align 8
  %140 = ashr i64 %137, %139
  %141 = shl nsw i64 %140, 3
  %142 = add i64 %141, %213
  %143 = inttoptr i64 %142 to ptr
  %144 = load i64, ptr %143, align 8
  %145 = add i64 %144, 8
  %146 = inttoptr i64 %145 to ptr
  %147 = load i64, ptr %146, align 8
  %148 = add nsw i64 %147, %144
  %149 = shl nsw i64 -1, %139
  %150 = xor i64 %149, -1
  %151 = and i64 %137, %150
  %152 = inttoptr i64 %144 to ptr
  %153 = load i64, ptr %152, align 8
  %154 = mul nsw i64 %153, %151
  %155 = add nsw i64 %148, %154
  %156 = icmp slt i64 %138, 1
  br i1 %156, label %193, label %157
157:
  %158 = add i64 %144, 16
  br label %159
159:
  %160 = phi i64 [ 0, %157 ], [ %189, %159 ]
  %161 = phi i64 [ 0, %157 ], [ %162, %159 ]
  %162 = add nuw nsw i64 %161, 1
  %163 = shl i64 %161, 3
  %164 = add i64 %158, %163
  %165 = inttoptr i64 %164 to ptr
  %166 = load i64, ptr %165, align 8
  %167 = and i64 %166, 15
  %168 = lshr i64 %166, 4
  %169 = lshr i64 %166, 7
  %170 = and i64 %169, 33554431
  %171 = add nsw i64 %155, %170
  %172 = inttoptr i64 %171 to ptr
  %173 = load i64, ptr %172, align 1
  %174 = and i64 %168, 7
  %175 = ashr i64 %173, %174
  %176 = shl nsw i64 -1, %167
  %177 = xor i64 %176, -1
  %178 = and i64 %175, %177
  %179 = ashr i64 %166, 32
  %180 = add nsw i64 %178, %179
  %181 = shl nsw i64 %180, 3
  %182 = add i64 %181, %144
  %183 = inttoptr i64 %182 to ptr
  %184 = load i64, ptr %183, align 8
  %185 = add i64 %163, %129
  %186 = inttoptr i64 %185 to ptr
  %187 = load i64, ptr %186, align 8
  %188 = xor i64 %187, %184
  %189 = or i64 %188, %160
  %190 = icmp eq i64 %162, %138
  br i1 %190, label %191, label %159
191:
  %192 = icmp eq i64 %189, 0
  br i1 %192, label %193, label %196
193:
  %194 = add i64 %130, %202
  %195 = inttoptr i64 %194 to ptr
  store i64 %129, ptr %195, align 8
  br label %196
196:
  %197 = icmp eq i64 %125, 0
  br i1 %197, label %198, label %120
198:
  %199 = icmp sgt i64 %217, 1
  br i1 %199, label %216, label %247
200:
  %201 = load i64, ptr %18, align 8
  %202 = load i64, ptr %16, align 8
  %203 = urem i64 %4, 60
  %204 = icmp ne i64 %203, 0
  %205 = udiv i64 %4, 60
  %206 = zext i1 %204 to i64
  %207 = add nuw nsw i64 %205, %206
  %208 = icmp eq i64 %207, 0
  br i1 %208, label %247, label %209
209:
  %210 = getelementptr i8, ptr %1, i64 80
  %211 = load i64, ptr %210, align 8
  %212 = inttoptr i64 %211 to ptr
  %213 = add i64 %211, 16
  %214 = getelementptr i8, ptr %1, i64 160
  %215 = getelementptr i8, ptr %1, i64 432
  br label %216
216:
  %217 = phi i64 [ %207, %209 ], [ %219, %198 ]
  %218 = phi i64 [ 0, %209 ], [ %220, %198 ]
  %219 = add nsw i64 %217, -1
  %220 = add i64 %218, 60
  %221 = tail call i64 @llvm.smin.i64(i64 %4, i64 %220)
  %222 = sub i64 %221, %218
  %223 = icmp slt i64 %222, 1
  br i1 %223, label %198, label %224
224:
  %225 = load i64, ptr %20, align 8
  br label %226
226:
  %227 = phi i64 [ 0, %224 ], [ %245, %226 ]
  %228 = phi i64 [ %222, %224 ], [ %230, %226 ]
  %229 = phi i64 [ %218, %224 ], [ %231, %226 ]
  %230 = add nsw i64 %228, -1
  %231 = add i64 %229, 1
  %232 = shl i64 %229, 3
  %233 = add i64 %232, %201
  %234 = inttoptr i64 %233 to ptr
  %235 = load i64, ptr %234, align 8
  %236 = inttoptr i64 %235 to ptr
  %237 = load i32, ptr %236, align 4
  %238 = zext i32 %237 to i64
  %239 = icmp ne i32 %237, 0
  %240 = icmp sge i64 %225, %238
  %241 = and i1 %239, %240
  %242 = zext i1 %241 to i64
  %243 = sub nsw i64 %229, %218
  %244 = shl nuw i64 %242, %243
  %245 = or i64 %244, %227
  %246 = icmp samesign ugt i64 %228, 1
  br i1 %246, label %226, label %80
247:
  %248 = load i64, ptr %1, align 8
  %249 = icmp sgt i64 %248, 3
  %250 = getelementptr i8, ptr %1, i64 432
  %251 = load i64, ptr %250, align 8
  %252 = icmp slt i64 %251, %248
  %253 = select i1 %249, i1 true, i1 %252
  br i1 %253, label %254, label %778
254:
  %255 = getelementptr i8, ptr %1, i64 432
  %256 = load i64, ptr %8, align 8
  %257 = load i64, ptr %6, align 8
  %258 = getelementptr i8, ptr %1, i64 136
  %259 = load i64, ptr %258, align 8
  %260 = shl nsw i64 %248, 3
  %261 = load i64, ptr %12, align 8
  %262 = load i64, ptr %16, align 8
  %263 = load i64, ptr %18, align 8
  %264 = getelementptr i8, ptr %1, i64 88
  %265 = load i64, ptr %264, align 8
  br i1 %22, label %1797, label %683
266:
  %267 = phi i64 [ %257, %690 ], [ %678, %677 ]
  %268 = phi i64 [ %688, %690 ], [ %270, %677 ]
  %269 = phi i64 [ 0, %690 ], [ %271, %677 ]
  %270 = add nsw i64 %268, -1
  %271 = add i64 %269, 60
  %272 = tail call i64 @llvm.smin.i64(i64 %271, i64 %4)
  br i1 %692, label %273, label %278
273:
  %274 = sub i64 %269, %272
  %275 = icmp slt i64 %274, 0
  br i1 %275, label %276, label %677
276:
  %277 = sub nsw i64 0, %274
  br label %719
278:
  %279 = sub i64 %272, %269
  %280 = icmp slt i64 %279, 1
  br i1 %280, label %677, label %760
281:
  %282 = phi i64 [ %758, %719 ], [ %376, %369 ]
  %283 = icmp eq i64 %282, 0
  br i1 %283, label %677, label %378
284:
  br i1 %699, label %285, label %318
285:
  %286 = phi i64 [ %315, %285 ], [ 0, %284 ]
  %287 = phi i64 [ %316, %285 ], [ 0, %284 ]
  %288 = shl nsw i64 %287, 3
  %289 = add nsw i64 %288, %769
  %290 = add nsw i64 %288, %772
  %291 = inttoptr i64 %289 to ptr
  %292 = load <4 x i64>, ptr %291, align 8
  %293 = add i64 %289, 32
  %294 = inttoptr i64 %293 to ptr
  %295 = load <4 x i64>, ptr %294, align 8
  %296 = add i64 %289, 64
  %297 = inttoptr i64 %296 to ptr
  %298 = load <4 x i64>, ptr %297, align 8
  %299 = inttoptr i64 %290 to ptr
  %300 = load <4 x i64>, ptr %299, align 8
  %301 = add i64 %290, 32
  %302 = inttoptr i64 %301 to ptr
  %303 = load <4 x i64>, ptr %302, align 8
  %304 = add i64 %290, 64
  %305 = inttoptr i64 %304 to ptr
  %306 = load <4 x i64>, ptr %305, align 8
  %307 = icmp ne <4 x i64> %292, %300
  %308 = icmp ne <4 x i64> %295, %303
  %309 = or <4 x i1> %307, %308
  %310 = icmp ne <4 x i64> %298, %306
  %311 = or <4 x i1> %309, %310
  %312 = bitcast <4 x i1> %311 to i4
  %313 = icmp ne i4 %312, 0
  %314 = zext i1 %313 to i64
  %315 = or i64 %286, %314
  %316 = add nuw nsw i64 %287, 12
  %317 = icmp slt i64 %316, %698
  br i1 %317, label %285, label %318
318:
  %319 = phi i64 [ 0, %284 ], [ %315, %285 ]
  %320 = add nsw i64 %769, %700
  %321 = add nsw i64 %772, %700
  %322 = inttoptr i64 %320 to ptr
  %323 = load <4 x i64>, ptr %322, align 8
  %324 = add i64 %320, %704
  %325 = inttoptr i64 %324 to ptr
  %326 = load <4 x i64>, ptr %325, align 8
  %327 = add i64 %320, %705
  %328 = inttoptr i64 %327 to ptr
  %329 = load <4 x i64>, ptr %328, align 8
  %330 = inttoptr i64 %321 to ptr
  %331 = load <4 x i64>, ptr %330, align 8
  %332 = add i64 %321, %704
  %333 = inttoptr i64 %332 to ptr
  %334 = load <4 x i64>, ptr %333, align 8
  %335 = add i64 %321, %705
  %336 = inttoptr i64 %335 to ptr
  %337 = load <4 x i64>, ptr %336, align 8
  %338 = icmp ne <4 x i64> %323, %331
  %339 = icmp ne <4 x i64> %326, %334
  %340 = or <4 x i1> %338, %339
  %341 = icmp ne <4 x i64> %329, %337
  %342 = or <4 x i1> %340, %341
  %343 = bitcast <4 x i1> %342 to i4
  %344 = icmp ne i4 %343, 0
  %345 = zext i1 %344 to i64
  %346 = or i64 %319, %345
  br label %369
347:
  br i1 %695, label %356, label %348
348:
  %349 = inttoptr i64 %769 to ptr
  %350 = load <2 x i64>, ptr %349, align 8
  %351 = inttoptr i64 %772 to ptr
  %352 = load <2 x i64>, ptr %351, align 8
  %353 = icmp ne <2 x i64> %350, %352
  %354 = bitcast <2 x i1> %353 to i2
  %355 = zext i2 %354 to i64
  br label %356
356:
  %357 = phi i64 [ %355, %348 ], [ 0, %347 ]
  %358 = phi i64 [ 16, %348 ], [ 0, %347 ]
  br i1 %697, label %369, label %359
359:
  %360 = add i64 %358, %769
  %361 = inttoptr i64 %360 to ptr
  %362 = load i64, ptr %361, align 8
  %363 = add i64 %358, %772
  %364 = inttoptr i64 %363 to ptr
  %365 = load i64, ptr %364, align 8
  %366 = icmp ne i64 %362, %365
  %367 = zext i1 %366 to i64
  %368 = or i64 %357, %367
  br label %369
369:
  %370 = phi i64 [ %346, %318 ], [ %368, %359 ], [ %357, %356 ]
  %371 = icmp ne i64 %370, 0
  %372 = or i1 %770, %371
  %373 = zext i1 %372 to i64
  %374 = sub nsw i64 %763, %269
  %375 = shl nuw i64 %373, %374
  %376 = or i64 %375, %761
  %377 = icmp samesign ugt i64 %762, 1
  br i1 %377, label %760, label %281
378:
  %379 = phi i64 [ %676, %675 ], [ %267, %281 ]
  %380 = phi i64 [ %384, %675 ], [ %282, %281 ]
  %381 = tail call i64 @llvm.cttz.i64(i64 %380, i1 true)
  %382 = add nsw i64 %381, %269
  %383 = add nsw i64 %380, -1
  %384 = and i64 %383, %380
  %385 = shl i64 %382, 3
  %386 = add i64 %385, %261
  %387 = inttoptr i64 %386 to ptr
  %388 = load i64, ptr %387, align 8
  %389 = mul nsw i64 %382, %260
  %390 = add nsw i64 %389, %2
  %391 = add i64 %385, %263
  %392 = inttoptr i64 %391 to ptr
  %393 = load i64, ptr %392, align 8
  %394 = inttoptr i64 %393 to ptr
  %395 = load i64, ptr %394, align 8
  %396 = icmp eq i64 %395, 0
  br i1 %396, label %625, label %397
397:
  %398 = load i64, ptr %10, align 8
  %399 = load i64, ptr %710, align 8
  %400 = shl i64 64, %399
  %401 = add nsw i64 %400, -1
  %402 = sub nsw i64 64, %399
  %403 = lshr i64 %388, %402
  %404 = shl nsw i64 %403, 6
  %405 = lshr i64 %388, 32
  %406 = trunc nuw i64 %405 to i32
  %407 = insertelement <8 x i32> poison, i32 %406, i64 0
  %408 = shufflevector <8 x i32> %407, <8 x i32> poison, <8 x i32> zeroinitializer
  %409 = inttoptr i64 %390 to ptr
  br label %410
410:
  %411 = phi i64 [ %404, %397 ], [ %623, %621 ]
  %412 = phi i64 [ 0, %397 ], [ %624, %621 ]
  %413 = add nsw i64 %411, %398
  %414 = inttoptr i64 %413 to ptr
  %415 = load <16 x i32>, ptr %414, align 64
  %416 = shufflevector <16 x i32> %415, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %417 = icmp eq <8 x i32> %416, %408
  %418 = bitcast <8 x i1> %417 to i8
  %419 = icmp eq i8 %418, 0
  br i1 %419, label %608, label %420
420:
  %421 = zext i8 %418 to i64
  %422 = load i64, ptr %20, align 8
  br label %423
423:
  %424 = phi i64 [ %603, %601 ], [ %421, %420 ]
  %425 = tail call i64 @llvm.cttz.i64(i64 %424, i1 false)
  %426 = shl nuw nsw i64 %425, 3
  %427 = add nsw i64 %426, %413
  %428 = inttoptr i64 %427 to ptr
  %429 = load i64, ptr %428, align 8
  %430 = and i64 %429, 4294967295
  %431 = add nsw i64 %430, -1
  %432 = icmp sgt i64 %430, %422
  br i1 %432, label %433, label %540
433:
  %434 = load i64, ptr %8, align 8
  %435 = load i64, ptr %1, align 8
  %436 = shl nsw i64 %431, 3
  %437 = mul i64 %436, %435
  %438 = add nsw i64 %437, %434
  %439 = load i64, ptr %255, align 8
  %440 = icmp sgt i64 %439, 3
  br i1 %440, label %441, label %512
441:
  %442 = tail call i64 @llvm.usub.sat.i64(i64 %439, i64 12)
  %443 = icmp ult i64 %439, 13
  br i1 %443, label %477, label %444
444:
  %445 = phi i64 [ %474, %444 ], [ 0, %441 ]
  %446 = phi i64 [ %475, %444 ], [ 0, %441 ]
  %447 = shl nsw i64 %446, 3
  %448 = add nsw i64 %447, %438
  %449 = add nsw i64 %447, %390
  %450 = inttoptr i64 %448 to ptr
  %451 = load <4 x i64>, ptr %450, align 8
  %452 = add i64 %448, 32
  %453 = inttoptr i64 %452 to ptr
  %454 = load <4 x i64>, ptr %453, align 8
  %455 = add i64 %448, 64
  %456 = inttoptr i64 %455 to ptr
  %457 = load <4 x i64>, ptr %456, align 8
  %458 = inttoptr i64 %449 to ptr
  %459 = load <4 x i64>, ptr %458, align 8
  %460 = add i64 %449, 32
  %461 = inttoptr i64 %460 to ptr
  %462 = load <4 x i64>, ptr %461, align 8
  %463 = add i64 %449, 64
  %464 = inttoptr i64 %463 to ptr
  %465 = load <4 x i64>, ptr %464, align 8
  %466 = icmp ne <4 x i64> %451, %459
  %467 = icmp ne <4 x i64> %454, %462
  %468 = or <4 x i1> %466, %467
  %469 = icmp ne <4 x i64> %457, %465
  %470 = or <4 x i1> %468, %469
  %471 = bitcast <4 x i1> %470 to i4
  %472 = icmp ne i4 %471, 0
  %473 = zext i1 %472 to i64
  %474 = or i64 %445, %473
  %475 = add nuw nsw i64 %446, 12
  %476 = icmp slt i64 %475, %442
  br i1 %476, label %444, label %477
477:
  %478 = phi i64 [ 0, %441 ], [ %474, %444 ]
  %479 = shl nsw i64 %442, 3
  %480 = add nsw i64 %438, %479
  %481 = add nsw i64 %479, %390
  %482 = sub nsw i64 %439, %442
  %483 = add nsw i64 %482, -4
  %484 = inttoptr i64 %480 to ptr
  %485 = load <4 x i64>, ptr %484, align 8
  %486 = shl i64 %483, 2
  %487 = and i64 %486, -8
  %488 = add i64 %487, %480
  %489 = inttoptr i64 %488 to ptr
  %490 = load <4 x i64>, ptr %489, align 8
  %491 = shl i64 %483, 3
  %492 = add i64 %491, %480
  %493 = inttoptr i64 %492 to ptr
  %494 = load <4 x i64>, ptr %493, align 8
  %495 = inttoptr i64 %481 to ptr
  %496 = load <4 x i64>, ptr %495, align 8
  %497 = add i64 %487, %481
  %498 = inttoptr i64 %497 to ptr
  %499 = load <4 x i64>, ptr %498, align 8
  %500 = add i64 %491, %481
  %501 = inttoptr i64 %500 to ptr
  %502 = load <4 x i64>, ptr %501, align 8
  %503 = icmp ne <4 x i64> %485, %496
  %504 = icmp ne <4 x i64> %490, %499
  %505 = or <4 x i1> %503, %504
  %506 = icmp ne <4 x i64> %494, %502
  %507 = or <4 x i1> %505, %506
  %508 = bitcast <4 x i1> %507 to i4
  %509 = icmp ne i4 %508, 0
  %510 = zext i1 %509 to i64
  %511 = or i64 %478, %510
  br label %537
512:
  %513 = and i64 %439, 2
  %514 = icmp eq i64 %513, 0
  br i1 %514, label %522, label %515
515:
  %516 = inttoptr i64 %438 to ptr
  %517 = load <2 x i64>, ptr %516, align 8
  %518 = load <2 x i64>, ptr %409, align 8
  %519 = icmp ne <2 x i64> %517, %518
  %520 = bitcast <2 x i1> %519 to i2
  %521 = zext i2 %520 to i64
  br label %522
522:
  %523 = phi i64 [ %521, %515 ], [ 0, %512 ]
  %524 = phi i64 [ 16, %515 ], [ 0, %512 ]
  %525 = and i64 %439, 1
  %526 = icmp eq i64 %525, 0
  br i1 %526, label %537, label %527
527:
  %528 = add i64 %524, %438
  %529 = inttoptr i64 %528 to ptr
  %530 = load i64, ptr %529, align 8
  %531 = add i64 %524, %390
  %532 = inttoptr i64 %531 to ptr
  %533 = load i64, ptr %532, align 8
  %534 = icmp ne i64 %530, %533
  %535 = zext i1 %534 to i64
  %536 = or i64 %523, %535
  br label %537
537:
  %538 = phi i64 [ %511, %477 ], [ %536, %527 ], [ %523, %522 ]
  %539 = icmp eq i64 %538, 0
  br i1 %539, label %773, label %601
540:
  %541 = load i64, ptr %711, align 8
  %542 = add nsw i64 %541, 1
  store i64 %542, ptr %711, align 8
  %543 = load i64, ptr %712, align 8
  %544 = load i64, ptr %255, align 8
  %545 = inttoptr i64 %543 to ptr
  %546 = load i64, ptr %545, align 8
  %547 = ashr i64 %431, %546
  %548 = shl nsw i64 %547, 3
  %549 = add i64 %543, 16
  %550 = add i64 %549, %548
  %551 = inttoptr i64 %550 to ptr
  %552 = load i64, ptr %551, align 8
  %553 = add i64 %552, 8
  %554 = inttoptr i64 %553 to ptr
  %555 = load i64, ptr %554, align 8
  %556 = add nsw i64 %555, %552
  %557 = shl nsw i64 -1, %546
  %558 = xor i64 %557, -1
  %559 = and i64 %431, %558
  %560 = inttoptr i64 %552 to ptr
  %561 = load i64, ptr %560, align 8
  %562 = mul nsw i64 %561, %559
  %563 = add nsw i64 %556, %562
  %564 = icmp slt i64 %544, 1
  br i1 %564, label %773, label %565
565:
  %566 = add i64 %552, 16
  br label %567
567:
  %568 = phi i64 [ 0, %565 ], [ %597, %567 ]
  %569 = phi i64 [ 0, %565 ], [ %570, %567 ]
  %570 = add nuw nsw i64 %569, 1
  %571 = shl i64 %569, 3
  %572 = add i64 %566, %571
  %573 = inttoptr i64 %572 to ptr
  %574 = load i64, ptr %573, align 8
  %575 = and i64 %574, 15
  %576 = lshr i64 %574, 4
  %577 = lshr i64 %574, 7
  %578 = and i64 %577, 33554431
  %579 = add nsw i64 %563, %578
  %580 = inttoptr i64 %579 to ptr
  %581 = load i64, ptr %580, align 1
  %582 = and i64 %576, 7
  %583 = ashr i64 %581, %582
  %584 = shl nsw i64 -1, %575
  %585 = xor i64 %584, -1
  %586 = and i64 %583, %585
  %587 = ashr i64 %574, 32
  %588 = add nsw i64 %586, %587
  %589 = shl nsw i64 %588, 3
  %590 = add i64 %589, %552
  %591 = inttoptr i64 %590 to ptr
  %592 = load i64, ptr %591, align 8
  %593 = add i64 %571, %390
  %594 = inttoptr i64 %593 to ptr
  %595 = load i64, ptr %594, align 8
  %596 = xor i64 %595, %592
  %597 = or i64 %596, %568
  %598 = icmp eq i64 %570, %544
  br i1 %598, label %599, label %567
599:
  %600 = icmp eq i64 %597, 0
  br i1 %600, label %773, label %601
601:
  %602 = add nsw i64 %424, -1
  %603 = and i64 %602, %424
  %604 = icmp eq i64 %603, 0
  br i1 %604, label %605, label %423
605:
  %606 = load <16 x i32>, ptr %414, align 64
  %607 = shufflevector <16 x i32> %606, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  br label %608
608:
  %609 = phi <8 x i32> [ %607, %605 ], [ %416, %410 ]
  %610 = icmp eq <8 x i32> %609, zeroinitializer
  %611 = bitcast <8 x i1> %610 to i8
  %612 = icmp eq i8 %611, 0
  br i1 %612, label %621, label %613
613:
  %614 = load i64, ptr %713, align 8
  %615 = tail call i64 @llvm.smax.i64(i64 %412, i64 %614)
  store i64 %615, ptr %713, align 8
  %616 = tail call i8 @llvm.cttz.i8(i8 %611, i1 true)
  %617 = shl nuw nsw i8 %616, 3
  %618 = zext nneg i8 %617 to i64
  %619 = add nsw i64 %413, %618
  %620 = inttoptr i64 %619 to ptr
  br label %773
621:
  %622 = add nsw i64 %411, 64
  %623 = and i64 %622, %401
  %624 = add nuw nsw i64 %412, 1
  br label %410
625:
  %626 = phi i64 [ %775, %773 ], [ %393, %378 ]
  %627 = icmp eq i64 %379, %259
  br i1 %627, label %628, label %629
628:
  store i64 1, ptr %718, align 8
  br label %680
629:
  %630 = mul nsw i64 %379, %260
  %631 = add nsw i64 %630, %256
  br i1 %249, label %632, label %643
632:
  %633 = phi i64 [ %640, %632 ], [ 0, %629 ]
  %634 = shl nsw i64 %633, 3
  %635 = add nsw i64 %634, %390
  %636 = add nsw i64 %634, %631
  %637 = inttoptr i64 %635 to ptr
  %638 = load <4 x i64>, ptr %637, align 8
  %639 = inttoptr i64 %636 to ptr
  store <4 x i64> %638, ptr %639, align 8
  %640 = add nuw nsw i64 %633, 4
  %641 = add nuw nsw i64 %633, 8
  %642 = icmp sgt i64 %641, %248
  br i1 %642, label %643, label %632
643:
  %644 = phi i64 [ 0, %629 ], [ %640, %632 ]
  br i1 %715, label %653, label %645
645:
  %646 = shl nsw i64 %644, 3
  %647 = add nsw i64 %646, %390
  %648 = add nsw i64 %646, %631
  %649 = inttoptr i64 %647 to ptr
  %650 = load <2 x i64>, ptr %649, align 8
  %651 = inttoptr i64 %648 to ptr
  store <2 x i64> %650, ptr %651, align 8
  %652 = add nsw i64 %644, 2
  br label %653
653:
  %654 = phi i64 [ %652, %645 ], [ %644, %643 ]
  br i1 %717, label %662, label %655
655:
  %656 = shl i64 %654, 3
  %657 = add i64 %656, %390
  %658 = inttoptr i64 %657 to ptr
  %659 = load i64, ptr %658, align 8
  %660 = add i64 %656, %631
  %661 = inttoptr i64 %660 to ptr
  store i64 %659, ptr %661, align 8
  br label %662
662:
  %663 = shl i64 %382, 2
  %664 = add i64 %663, %3
  %665 = inttoptr i64 %664 to ptr
  %666 = load i32, ptr %665, align 4
  %667 = shl i64 %379, 2
  %668 = add i64 %667, %265
  %669 = inttoptr i64 %668 to ptr
  store i32 %666, ptr %669, align 4
  %670 = add nsw i64 %379, 1
  %671 = and i64 %388, -4294967296
  %672 = or i64 %671, %670
  %673 = inttoptr i64 %626 to ptr
  store i64 %672, ptr %673, align 8
  %674 = icmp eq i64 %384, 0
  br i1 %674, label %677, label %675
675:
  %676 = phi i64 [ %670, %662 ], [ %681, %680 ]
  br label %378
677:
  %678 = phi i64 [ %267, %273 ], [ %267, %281 ], [ %267, %278 ], [ %681, %680 ], [ %670, %662 ]
  %679 = icmp sgt i64 %268, 1
  br i1 %679, label %266, label %1797
680:
  %681 = phi i64 [ %259, %628 ], [ %379, %773 ]
  %682 = icmp eq i64 %384, 0
  br i1 %682, label %677, label %675
683:
  %684 = urem i64 %4, 60
  %685 = icmp ne i64 %684, 0
  %686 = udiv i64 %4, 60
  %687 = zext i1 %685 to i64
  %688 = add nuw nsw i64 %686, %687
  %689 = icmp eq i64 %688, 0
  br i1 %689, label %1797, label %690
690:
  %691 = add i64 %251, -5
  %692 = icmp ult i64 %691, 8
  %693 = icmp sgt i64 %251, 3
  %694 = and i64 %251, 2
  %695 = icmp eq i64 %694, 0
  %696 = and i64 %251, 1
  %697 = icmp eq i64 %696, 0
  %698 = tail call i64 @llvm.usub.sat.i64(i64 %251, i64 12)
  %699 = icmp sgt i64 %698, 0
  %700 = shl nsw i64 %698, 3
  %701 = sub nsw i64 %251, %698
  %702 = add nsw i64 %701, -4
  %703 = shl i64 %702, 2
  %704 = and i64 %703, -8
  %705 = shl i64 %702, 3
  %706 = add nsw i64 %251, -4
  %707 = shl nuw nsw i64 %706, 2
  %708 = and i64 %707, 9223372036854775800
  %709 = shl nuw nsw i64 %706, 3
  %710 = getelementptr i8, ptr %1, i64 104
  %711 = getelementptr i8, ptr %1, i64 160
  %712 = getelementptr i8, ptr %1, i64 80
  %713 = getelementptr i8, ptr %1, i64 152
  %714 = and i64 %248, 2
  %715 = icmp eq i64 %714, 0
  %716 = and i64 %248, 1
  %717 = icmp eq i64 %716, 0
  %718 = getelementptr i8, ptr %1, i64 144
  br label %266
719:
  %720 = phi i64 [ %758, %719 ], [ 0, %276 ]
  %721 = phi i64 [ %724, %719 ], [ %277, %276 ]
  %722 = phi i64 [ %723, %719 ], [ %272, %276 ]
  %723 = add i64 %722, -1
  %724 = add nsw i64 %721, -1
  %725 = shl i64 %723, 3
  %726 = add i64 %725, %262
  %727 = inttoptr i64 %726 to ptr
  %728 = load i64, ptr %727, align 8
  %729 = icmp eq i64 %728, %256
  %730 = mul nsw i64 %723, %260
  %731 = add nsw i64 %730, %2
  %732 = inttoptr i64 %728 to ptr
  %733 = load <4 x i64>, ptr %732, align 8
  %734 = add i64 %728, %708
  %735 = inttoptr i64 %734 to ptr
  %736 = load <4 x i64>, ptr %735, align 8
  %737 = add i64 %728, %709
  %738 = inttoptr i64 %737 to ptr
  %739 = load <4 x i64>, ptr %738, align 8
  %740 = inttoptr i64 %731 to ptr
  %741 = load <4 x i64>, ptr %740, align 8
  %742 = add i64 %731, %708
  %743 = inttoptr i64 %742 to ptr
  %744 = load <4 x i64>, ptr %743, align 8
  %745 = add i64 %731, %709
  %746 = inttoptr i64 %745 to ptr
  %747 = load <4 x i64>, ptr %746, align 8
  %748 = icmp ne <4 x i64> %733, %741
  %749 = icmp ne <4 x i64> %736, %744
  %750 = or <4 x i1> %748, %749
  %751 = icmp ne <4 x i64> %739, %747
  %752 = or <4 x i1> %750, %751
  %753 = bitcast <4 x i1> %752 to i4
  %754 = icmp ne i4 %753, 0
  %755 = or i1 %729, %754
  %756 = zext i1 %755 to i64
  %757 = shl i64 %720, 1
  %758 = or disjoint i64 %757, %756
  %759 = icmp samesign ugt i64 %721, 1
  br i1 %759, label %719, label %281
760:
  %761 = phi i64 [ %376, %369 ], [ 0, %278 ]
  %762 = phi i64 [ %764, %369 ], [ %279, %278 ]
  %763 = phi i64 [ %765, %369 ], [ %269, %278 ]
  %764 = add nsw i64 %762, -1
  %765 = add i64 %763, 1
  %766 = shl i64 %763, 3
  %767 = add i64 %766, %262
  %768 = inttoptr i64 %767 to ptr
  %769 = load i64, ptr %768, align 8
  %770 = icmp eq i64 %769, %256
  %771 = mul nsw i64 %763, %260
  %772 = add nsw i64 %771, %2
  br i1 %693, label %284, label %347
773:
  %774 = phi ptr [ %620, %613 ], [ %428, %537 ], [ %428, %599 ], [ %428, %540 ]
  %775 = phi i64 [ %619, %613 ], [ %427, %537 ], [ %427, %599 ], [ %427, %540 ]
  %776 = load i64, ptr %774, align 8
  %777 = icmp eq i64 %776, 0
  br i1 %777, label %625, label %680
778:
  %779 = load i64, ptr %8, align 8
  %780 = load i64, ptr %6, align 8
  %781 = getelementptr i8, ptr %1, i64 136
  %782 = load i64, ptr %781, align 8
  %783 = load i64, ptr %12, align 8
  %784 = load i64, ptr %16, align 8
  %785 = load i64, ptr %18, align 8
  %786 = getelementptr i8, ptr %1, i64 88
  %787 = load i64, ptr %786, align 8
  switch i64 %248, label %1450 [
    i64 1, label %788
    i64 2, label %1117
  ]
788:
  br i1 %22, label %1797, label %1076
789:
  %790 = phi i64 [ %780, %1083 ], [ %1071, %1070 ]
  %791 = phi i64 [ %1081, %1083 ], [ %793, %1070 ]
  %792 = phi i64 [ 0, %1083 ], [ %794, %1070 ]
  %793 = add nsw i64 %791, -1
  %794 = add i64 %792, 60
  %795 = tail call i64 @llvm.smin.i64(i64 %794, i64 %4)
  %796 = sub i64 %795, %792
  %797 = icmp slt i64 %796, 1
  br i1 %797, label %1070, label %1089
798:
  %799 = icmp eq i64 %1110, 0
  br i1 %799, label %1070, label %800
800:
  %801 = phi i64 [ %1069, %1068 ], [ %790, %798 ]
  %802 = phi i64 [ %806, %1068 ], [ %1110, %798 ]
  %803 = tail call i64 @llvm.cttz.i64(i64 %802, i1 true)
  %804 = add nsw i64 %803, %792
  %805 = add nsw i64 %802, -1
  %806 = and i64 %805, %802
  %807 = shl i64 %804, 3
  %808 = add i64 %807, %783
  %809 = inttoptr i64 %808 to ptr
  %810 = load i64, ptr %809, align 8
  %811 = add nsw i64 %807, %2
  %812 = add i64 %807, %785
  %813 = inttoptr i64 %812 to ptr
  %814 = load i64, ptr %813, align 8
  %815 = inttoptr i64 %814 to ptr
  %816 = load i64, ptr %815, align 8
  %817 = icmp eq i64 %816, 0
  br i1 %817, label %1046, label %818
818:
  %819 = load i64, ptr %10, align 8
  %820 = load i64, ptr %1084, align 8
  %821 = shl i64 64, %820
  %822 = add nsw i64 %821, -1
  %823 = sub nsw i64 64, %820
  %824 = lshr i64 %810, %823
  %825 = shl nsw i64 %824, 6
  %826 = lshr i64 %810, 32
  %827 = trunc nuw i64 %826 to i32
  %828 = insertelement <8 x i32> poison, i32 %827, i64 0
  %829 = shufflevector <8 x i32> %828, <8 x i32> poison, <8 x i32> zeroinitializer
  %830 = inttoptr i64 %811 to ptr
  br label %831
831:
  %832 = phi i64 [ %825, %818 ], [ %1044, %1042 ]
  %833 = phi i64 [ 0, %818 ], [ %1045, %1042 ]
  %834 = add nsw i64 %832, %819
  %835 = inttoptr i64 %834 to ptr
  %836 = load <16 x i32>, ptr %835, align 64
  %837 = shufflevector <16 x i32> %836, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %838 = icmp eq <8 x i32> %837, %829
  %839 = bitcast <8 x i1> %838 to i8
  %840 = icmp eq i8 %839, 0
  br i1 %840, label %1029, label %841
841:
  %842 = zext i8 %839 to i64
  %843 = load i64, ptr %20, align 8
  br label %844
844:
  %845 = phi i64 [ %1024, %1022 ], [ %842, %841 ]
  %846 = tail call i64 @llvm.cttz.i64(i64 %845, i1 false)
  %847 = shl nuw nsw i64 %846, 3
  %848 = add nsw i64 %847, %834
  %849 = inttoptr i64 %848 to ptr
  %850 = load i64, ptr %849, align 8
  %851 = and i64 %850, 4294967295
  %852 = add nsw i64 %851, -1
  %853 = icmp sgt i64 %851, %843
  br i1 %853, label %854, label %961
854:
  %855 = load i64, ptr %8, align 8
  %856 = load i64, ptr %1, align 8
  %857 = shl nsw i64 %852, 3
  %858 = mul i64 %857, %856
  %859 = add nsw i64 %858, %855
  %860 = load i64, ptr %250, align 8
  %861 = icmp sgt i64 %860, 3
  br i1 %861, label %862, label %933
862:
  %863 = tail call i64 @llvm.usub.sat.i64(i64 %860, i64 12)
  %864 = icmp ult i64 %860, 13
  br i1 %864, label %898, label %865
865:
  %866 = phi i64 [ %895, %865 ], [ 0, %862 ]
  %867 = phi i64 [ %896, %865 ], [ 0, %862 ]
  %868 = shl nsw i64 %867, 3
  %869 = add nsw i64 %868, %859
  %870 = add nsw i64 %868, %811
  %871 = inttoptr i64 %869 to ptr
  %872 = load <4 x i64>, ptr %871, align 8
  %873 = add i64 %869, 32
  %874 = inttoptr i64 %873 to ptr
  %875 = load <4 x i64>, ptr %874, align 8
  %876 = add i64 %869, 64
  %877 = inttoptr i64 %876 to ptr
  %878 = load <4 x i64>, ptr %877, align 8
  %879 = inttoptr i64 %870 to ptr
  %880 = load <4 x i64>, ptr %879, align 8
  %881 = add i64 %870, 32
  %882 = inttoptr i64 %881 to ptr
  %883 = load <4 x i64>, ptr %882, align 8
  %884 = add i64 %870, 64
  %885 = inttoptr i64 %884 to ptr
  %886 = load <4 x i64>, ptr %885, align 8
  %887 = icmp ne <4 x i64> %872, %880
  %888 = icmp ne <4 x i64> %875, %883
  %889 = or <4 x i1> %887, %888
  %890 = icmp ne <4 x i64> %878, %886
  %891 = or <4 x i1> %889, %890
  %892 = bitcast <4 x i1> %891 to i4
  %893 = icmp ne i4 %892, 0
  %894 = zext i1 %893 to i64
  %895 = or i64 %866, %894
  %896 = add nuw nsw i64 %867, 12
  %897 = icmp slt i64 %896, %863
  br i1 %897, label %865, label %898
898:
  %899 = phi i64 [ 0, %862 ], [ %895, %865 ]
  %900 = shl nsw i64 %863, 3
  %901 = add nsw i64 %859, %900
  %902 = add nsw i64 %900, %811
  %903 = sub nsw i64 %860, %863
  %904 = add nsw i64 %903, -4
  %905 = inttoptr i64 %901 to ptr
  %906 = load <4 x i64>, ptr %905, align 8
  %907 = shl i64 %904, 2
  %908 = and i64 %907, -8
  %909 = add i64 %908, %901
  %910 = inttoptr i64 %909 to ptr
  %911 = load <4 x i64>, ptr %910, align 8
  %912 = shl i64 %904, 3
  %913 = add i64 %912, %901
  %914 = inttoptr i64 %913 to ptr
  %915 = load <4 x i64>, ptr %914, align 8
  %916 = inttoptr i64 %902 to ptr
  %917 = load <4 x i64>, ptr %916, align 8
  %918 = add i64 %908, %902
  %919 = inttoptr i64 %918 to ptr
  %920 = load <4 x i64>, ptr %919, align 8
  %921 = add i64 %912, %902
  %922 = inttoptr i64 %921 to ptr
  %923 = load <4 x i64>, ptr %922, align 8
  %924 = icmp ne <4 x i64> %906, %917
  %925 = icmp ne <4 x i64> %911, %920
  %926 = or <4 x i1> %924, %925
  %927 = icmp ne <4 x i64> %915, %923
  %928 = or <4 x i1> %926, %927
  %929 = bitcast <4 x i1> %928 to i4
  %930 = icmp ne i4 %929, 0
  %931 = zext i1 %930 to i64
  %932 = or i64 %899, %931
  br label %958
933:
  %934 = and i64 %860, 2
  %935 = icmp eq i64 %934, 0
  br i1 %935, label %943, label %936
936:
  %937 = inttoptr i64 %859 to ptr
  %938 = load <2 x i64>, ptr %937, align 8
  %939 = load <2 x i64>, ptr %830, align 8
  %940 = icmp ne <2 x i64> %938, %939
  %941 = bitcast <2 x i1> %940 to i2
  %942 = zext i2 %941 to i64
  br label %943
943:
  %944 = phi i64 [ %942, %936 ], [ 0, %933 ]
  %945 = phi i64 [ 16, %936 ], [ 0, %933 ]
  %946 = and i64 %860, 1
  %947 = icmp eq i64 %946, 0
  br i1 %947, label %958, label %948
948:
  %949 = add i64 %945, %859
  %950 = inttoptr i64 %949 to ptr
  %951 = load i64, ptr %950, align 8
  %952 = add i64 %945, %811
  %953 = inttoptr i64 %952 to ptr
  %954 = load i64, ptr %953, align 8
  %955 = icmp ne i64 %951, %954
  %956 = zext i1 %955 to i64
  %957 = or i64 %944, %956
  br label %958
958:
  %959 = phi i64 [ %932, %898 ], [ %957, %948 ], [ %944, %943 ]
  %960 = icmp eq i64 %959, 0
  br i1 %960, label %1112, label %1022
961:
  %962 = load i64, ptr %1085, align 8
  %963 = add nsw i64 %962, 1
  store i64 %963, ptr %1085, align 8
  %964 = load i64, ptr %1086, align 8
  %965 = load i64, ptr %250, align 8
  %966 = inttoptr i64 %964 to ptr
  %967 = load i64, ptr %966, align 8
  %968 = ashr i64 %852, %967
  %969 = shl nsw i64 %968, 3
  %970 = add i64 %964, 16
  %971 = add i64 %970, %969
  %972 = inttoptr i64 %971 to ptr
  %973 = load i64, ptr %972, align 8
  %974 = add i64 %973, 8
  %975 = inttoptr i64 %974 to ptr
  %976 = load i64, ptr %975, align 8
  %977 = add nsw i64 %976, %973
  %978 = shl nsw i64 -1, %967
  %979 = xor i64 %978, -1
  %980 = and i64 %852, %979
  %981 = inttoptr i64 %973 to ptr
  %982 = load i64, ptr %981, align 8
  %983 = mul nsw i64 %982, %980
  %984 = add nsw i64 %977, %983
  %985 = icmp slt i64 %965, 1
  br i1 %985, label %1112, label %986
986:
  %987 = add i64 %973, 16
  br label %988
988:
  %989 = phi i64 [ 0, %986 ], [ %1018, %988 ]
  %990 = phi i64 [ 0, %986 ], [ %991, %988 ]
  %991 = add nuw nsw i64 %990, 1
  %992 = shl i64 %990, 3
  %993 = add i64 %987, %992
  %994 = inttoptr i64 %993 to ptr
  %995 = load i64, ptr %994, align 8
  %996 = and i64 %995, 15
  %997 = lshr i64 %995, 4
  %998 = lshr i64 %995, 7
  %999 = and i64 %998, 33554431
  %1000 = add nsw i64 %984, %999
  %1001 = inttoptr i64 %1000 to ptr
  %1002 = load i64, ptr %1001, align 1
  %1003 = and i64 %997, 7
  %1004 = ashr i64 %1002, %1003
  %1005 = shl nsw i64 -1, %996
  %1006 = xor i64 %1005, -1
  %1007 = and i64 %1004, %1006
  %1008 = ashr i64 %995, 32
  %1009 = add nsw i64 %1007, %1008
  %1010 = shl nsw i64 %1009, 3
  %1011 = add i64 %1010, %973
  %1012 = inttoptr i64 %1011 to ptr
  %1013 = load i64, ptr %1012, align 8
  %1014 = add i64 %992, %811
  %1015 = inttoptr i64 %1014 to ptr
  %1016 = load i64, ptr %1015, align 8
  %1017 = xor i64 %1016, %1013
  %1018 = or i64 %1017, %989
  %1019 = icmp eq i64 %991, %965
  br i1 %1019, label %1020, label %988
1020:
  %1021 = icmp eq i64 %1018, 0
  br i1 %1021, label %1112, label %1022
1022:
  %1023 = add nsw i64 %845, -1
  %1024 = and i64 %1023, %845
  %1025 = icmp eq i64 %1024, 0
  br i1 %1025, label %1026, label %844
1026:
  %1027 = load <16 x i32>, ptr %835, align 64
  %1028 = shufflevector <16 x i32> %1027, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  br label %1029
1029:
  %1030 = phi <8 x i32> [ %1028, %1026 ], [ %837, %831 ]
  %1031 = icmp eq <8 x i32> %1030, zeroinitializer
  %1032 = bitcast <8 x i1> %1031 to i8
  %1033 = icmp eq i8 %1032, 0
  br i1 %1033, label %1042, label %1034
1034:
  %1035 = load i64, ptr %1087, align 8
  %1036 = tail call i64 @llvm.smax.i64(i64 %833, i64 %1035)
  store i64 %1036, ptr %1087, align 8
  %1037 = tail call i8 @llvm.cttz.i8(i8 %1032, i1 true)
  %1038 = shl nuw nsw i8 %1037, 3
  %1039 = zext nneg i8 %1038 to i64
  %1040 = add nsw i64 %834, %1039
  %1041 = inttoptr i64 %1040 to ptr
  br label %1112
1042:
  %1043 = add nsw i64 %832, 64
  %1044 = and i64 %1043, %822
  %1045 = add nuw nsw i64 %833, 1
  br label %831
1046:
  %1047 = phi i64 [ %1114, %1112 ], [ %814, %800 ]
  %1048 = icmp eq i64 %801, %782
  br i1 %1048, label %1049, label %1050
1049:
  store i64 1, ptr %1088, align 8
  br label %1073
1050:
  %1051 = shl nsw i64 %801, 3
  %1052 = add nsw i64 %1051, %779
  %1053 = inttoptr i64 %811 to ptr
  %1054 = load i64, ptr %1053, align 8
  %1055 = inttoptr i64 %1052 to ptr
  store i64 %1054, ptr %1055, align 8
  %1056 = shl i64 %804, 2
  %1057 = add i64 %1056, %3
  %1058 = inttoptr i64 %1057 to ptr
  %1059 = load i32, ptr %1058, align 4
  %1060 = shl i64 %801, 2
  %1061 = add i64 %1060, %787
  %1062 = inttoptr i64 %1061 to ptr
  store i32 %1059, ptr %1062, align 4
  %1063 = add nsw i64 %801, 1
  %1064 = and i64 %810, -4294967296
  %1065 = or i64 %1064, %1063
  %1066 = inttoptr i64 %1047 to ptr
  store i64 %1065, ptr %1066, align 8
  %1067 = icmp eq i64 %806, 0
  br i1 %1067, label %1070, label %1068
1068:
  %1069 = phi i64 [ %1063, %1050 ], [ %1074, %1073 ]
  br label %800
1070:
  %1071 = phi i64 [ %790, %789 ], [ %790, %798 ], [ %1074, %1073 ], [ %1063, %1050 ]
  %1072 = icmp sgt i64 %791, 1
  br i1 %1072, label %789, label %1797
1073:
  %1074 = phi i64 [ %782, %1049 ], [ %801, %1112 ]
  %1075 = icmp eq i64 %806, 0
  br i1 %1075, label %1070, label %1068
1076:
  %1077 = urem i64 %4, 60
  %1078 = icmp ne i64 %1077, 0
  %1079 = udiv i64 %4, 60
  %1080 = zext i1 %1078 to i64
  %1081 = add nuw nsw i64 %1079, %1080
  %1082 = icmp eq i64 %1081, 0
  br i1 %1082, label %1797, label %1083
1083:
  %1084 = getelementptr i8, ptr %1, i64 104
  %1085 = getelementptr i8, ptr %1, i64 160
  %1086 = getelementptr i8, ptr %1, i64 80
  %1087 = getelementptr i8, ptr %1, i64 152
  %1088 = getelementptr i8, ptr %1, i64 144
  br label %789
1089:
  %1090 = phi i64 [ %1110, %1089 ], [ 0, %789 ]
  %1091 = phi i64 [ %1093, %1089 ], [ %796, %789 ]
  %1092 = phi i64 [ %1094, %1089 ], [ %792, %789 ]
  %1093 = add nsw i64 %1091, -1
  %1094 = add i64 %1092, 1
  %1095 = shl i64 %1092, 3
  %1096 = add i64 %1095, %784
  %1097 = inttoptr i64 %1096 to ptr
  %1098 = load i64, ptr %1097, align 8
  %1099 = icmp eq i64 %1098, %779
  %1100 = add nsw i64 %1095, %2
  %1101 = inttoptr i64 %1098 to ptr
  %1102 = load i64, ptr %1101, align 8
  %1103 = inttoptr i64 %1100 to ptr
  %1104 = load i64, ptr %1103, align 8
  %1105 = icmp ne i64 %1102, %1104
  %1106 = or i1 %1099, %1105
  %1107 = zext i1 %1106 to i64
  %1108 = sub nsw i64 %1092, %792
  %1109 = shl nuw i64 %1107, %1108
  %1110 = or i64 %1109, %1090
  %1111 = icmp samesign ugt i64 %1091, 1
  br i1 %1111, label %1089, label %798
1112:
  %1113 = phi ptr [ %1041, %1034 ], [ %849, %958 ], [ %849, %1020 ], [ %849, %961 ]
  %1114 = phi i64 [ %1040, %1034 ], [ %848, %958 ], [ %848, %1020 ], [ %848, %961 ]
  %1115 = load i64, ptr %1113, align 8
  %1116 = icmp eq i64 %1115, 0
  br i1 %1116, label %1046, label %1073
1117:
  br i1 %22, label %1797, label %1406
1118:
  %1119 = phi i64 [ %780, %1413 ], [ %1401, %1400 ]
  %1120 = phi i64 [ %1411, %1413 ], [ %1122, %1400 ]
  %1121 = phi i64 [ 0, %1413 ], [ %1123, %1400 ]
  %1122 = add nsw i64 %1120, -1
  %1123 = add i64 %1121, 60
  %1124 = tail call i64 @llvm.smin.i64(i64 %1123, i64 %4)
  %1125 = sub i64 %1124, %1121
  %1126 = icmp slt i64 %1125, 1
  br i1 %1126, label %1400, label %1419
1127:
  %1128 = icmp eq i64 %1443, 0
  br i1 %1128, label %1400, label %1129
1129:
  %1130 = phi i64 [ %1399, %1398 ], [ %1119, %1127 ]
  %1131 = phi i64 [ %1135, %1398 ], [ %1443, %1127 ]
  %1132 = tail call i64 @llvm.cttz.i64(i64 %1131, i1 true)
  %1133 = add nsw i64 %1132, %1121
  %1134 = add nsw i64 %1131, -1
  %1135 = and i64 %1134, %1131
  %1136 = shl i64 %1133, 3
  %1137 = add i64 %1136, %783
  %1138 = inttoptr i64 %1137 to ptr
  %1139 = load i64, ptr %1138, align 8
  %1140 = shl nsw i64 %1133, 4
  %1141 = add nsw i64 %1140, %2
  %1142 = add i64 %1136, %785
  %1143 = inttoptr i64 %1142 to ptr
  %1144 = load i64, ptr %1143, align 8
  %1145 = inttoptr i64 %1144 to ptr
  %1146 = load i64, ptr %1145, align 8
  %1147 = icmp eq i64 %1146, 0
  br i1 %1147, label %1376, label %1148
1148:
  %1149 = load i64, ptr %10, align 8
  %1150 = load i64, ptr %1414, align 8
  %1151 = shl i64 64, %1150
  %1152 = add nsw i64 %1151, -1
  %1153 = sub nsw i64 64, %1150
  %1154 = lshr i64 %1139, %1153
  %1155 = shl nsw i64 %1154, 6
  %1156 = lshr i64 %1139, 32
  %1157 = trunc nuw i64 %1156 to i32
  %1158 = insertelement <8 x i32> poison, i32 %1157, i64 0
  %1159 = shufflevector <8 x i32> %1158, <8 x i32> poison, <8 x i32> zeroinitializer
  %1160 = inttoptr i64 %1141 to ptr
  br label %1161
1161:
  %1162 = phi i64 [ %1155, %1148 ], [ %1374, %1372 ]
  %1163 = phi i64 [ 0, %1148 ], [ %1375, %1372 ]
  %1164 = add nsw i64 %1162, %1149
  %1165 = inttoptr i64 %1164 to ptr
  %1166 = load <16 x i32>, ptr %1165, align 64
  %1167 = shufflevector <16 x i32> %1166, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %1168 = icmp eq <8 x i32> %1167, %1159
  %1169 = bitcast <8 x i1> %1168 to i8
  %1170 = icmp eq i8 %1169, 0
  br i1 %1170, label %1359, label %1171
1171:
  %1172 = zext i8 %1169 to i64
  %1173 = load i64, ptr %20, align 8
  br label %1174
1174:
  %1175 = phi i64 [ %1354, %1352 ], [ %1172, %1171 ]
  %1176 = tail call i64 @llvm.cttz.i64(i64 %1175, i1 false)
  %1177 = shl nuw nsw i64 %1176, 3
  %1178 = add nsw i64 %1177, %1164
  %1179 = inttoptr i64 %1178 to ptr
  %1180 = load i64, ptr %1179, align 8
  %1181 = and i64 %1180, 4294967295
  %1182 = add nsw i64 %1181, -1
  %1183 = icmp sgt i64 %1181, %1173
  br i1 %1183, label %1184, label %1291
1184:
  %1185 = load i64, ptr %8, align 8
  %1186 = load i64, ptr %1, align 8
  %1187 = shl nsw i64 %1182, 3
  %1188 = mul i64 %1187, %1186
  %1189 = add nsw i64 %1188, %1185
  %1190 = load i64, ptr %250, align 8
  %1191 = icmp sgt i64 %1190, 3
  br i1 %1191, label %1192, label %1263
1192:
  %1193 = tail call i64 @llvm.usub.sat.i64(i64 %1190, i64 12)
  %1194 = icmp ult i64 %1190, 13
  br i1 %1194, label %1228, label %1195
1195:
  %1196 = phi i64 [ %1225, %1195 ], [ 0, %1192 ]
  %1197 = phi i64 [ %1226, %1195 ], [ 0, %1192 ]
  %1198 = shl nsw i64 %1197, 3
  %1199 = add nsw i64 %1198, %1189
  %1200 = add nsw i64 %1198, %1141
  %1201 = inttoptr i64 %1199 to ptr
  %1202 = load <4 x i64>, ptr %1201, align 8
  %1203 = add i64 %1199, 32
  %1204 = inttoptr i64 %1203 to ptr
  %1205 = load <4 x i64>, ptr %1204, align 8
  %1206 = add i64 %1199, 64
  %1207 = inttoptr i64 %1206 to ptr
  %1208 = load <4 x i64>, ptr %1207, align 8
  %1209 = inttoptr i64 %1200 to ptr
  %1210 = load <4 x i64>, ptr %1209, align 8
  %1211 = add i64 %1200, 32
  %1212 = inttoptr i64 %1211 to ptr
  %1213 = load <4 x i64>, ptr %1212, align 8
  %1214 = add i64 %1200, 64
  %1215 = inttoptr i64 %1214 to ptr
  %1216 = load <4 x i64>, ptr %1215, align 8
  %1217 = icmp ne <4 x i64> %1202, %1210
  %1218 = icmp ne <4 x i64> %1205, %1213
  %1219 = or <4 x i1> %1217, %1218
  %1220 = icmp ne <4 x i64> %1208, %1216
  %1221 = or <4 x i1> %1219, %1220
  %1222 = bitcast <4 x i1> %1221 to i4
  %1223 = icmp ne i4 %1222, 0
  %1224 = zext i1 %1223 to i64
  %1225 = or i64 %1196, %1224
  %1226 = add nuw nsw i64 %1197, 12
  %1227 = icmp slt i64 %1226, %1193
  br i1 %1227, label %1195, label %1228
1228:
  %1229 = phi i64 [ 0, %1192 ], [ %1225, %1195 ]
  %1230 = shl nsw i64 %1193, 3
  %1231 = add nsw i64 %1189, %1230
  %1232 = add nsw i64 %1230, %1141
  %1233 = sub nsw i64 %1190, %1193
  %1234 = add nsw i64 %1233, -4
  %1235 = inttoptr i64 %1231 to ptr
  %1236 = load <4 x i64>, ptr %1235, align 8
  %1237 = shl i64 %1234, 2
  %1238 = and i64 %1237, -8
  %1239 = add i64 %1238, %1231
  %1240 = inttoptr i64 %1239 to ptr
  %1241 = load <4 x i64>, ptr %1240, align 8
  %1242 = shl i64 %1234, 3
  %1243 = add i64 %1242, %1231
  %1244 = inttoptr i64 %1243 to ptr
  %1245 = load <4 x i64>, ptr %1244, align 8
  %1246 = inttoptr i64 %1232 to ptr
  %1247 = load <4 x i64>, ptr %1246, align 8
  %1248 = add i64 %1238, %1232
  %1249 = inttoptr i64 %1248 to ptr
  %1250 = load <4 x i64>, ptr %1249, align 8
  %1251 = add i64 %1242, %1232
  %1252 = inttoptr i64 %1251 to ptr
  %1253 = load <4 x i64>, ptr %1252, align 8
  %1254 = icmp ne <4 x i64> %1236, %1247
  %1255 = icmp ne <4 x i64> %1241, %1250
  %1256 = or <4 x i1> %1254, %1255
  %1257 = icmp ne <4 x i64> %1245, %1253
  %1258 = or <4 x i1> %1256, %1257
  %1259 = bitcast <4 x i1> %1258 to i4
  %1260 = icmp ne i4 %1259, 0
  %1261 = zext i1 %1260 to i64
  %1262 = or i64 %1229, %1261
  br label %1288
1263:
  %1264 = and i64 %1190, 2
  %1265 = icmp eq i64 %1264, 0
  br i1 %1265, label %1273, label %1266
1266:
  %1267 = inttoptr i64 %1189 to ptr
  %1268 = load <2 x i64>, ptr %1267, align 8
  %1269 = load <2 x i64>, ptr %1160, align 8
  %1270 = icmp ne <2 x i64> %1268, %1269
  %1271 = bitcast <2 x i1> %1270 to i2
  %1272 = zext i2 %1271 to i64
  br label %1273
1273:
  %1274 = phi i64 [ %1272, %1266 ], [ 0, %1263 ]
  %1275 = phi i64 [ 16, %1266 ], [ 0, %1263 ]
  %1276 = and i64 %1190, 1
  %1277 = icmp eq i64 %1276, 0
  br i1 %1277, label %1288, label %1278
1278:
  %1279 = add i64 %1275, %1189
  %1280 = inttoptr i64 %1279 to ptr
  %1281 = load i64, ptr %1280, align 8
  %1282 = add i64 %1275, %1141
  %1283 = inttoptr i64 %1282 to ptr
  %1284 = load i64, ptr %1283, align 8
  %1285 = icmp ne i64 %1281, %1284
  %1286 = zext i1 %1285 to i64
  %1287 = or i64 %1274, %1286
  br label %1288
1288:
  %1289 = phi i64 [ %1262, %1228 ], [ %1287, %1278 ], [ %1274, %1273 ]
  %1290 = icmp eq i64 %1289, 0
  br i1 %1290, label %1445, label %1352
1291:
  %1292 = load i64, ptr %1415, align 8
  %1293 = add nsw i64 %1292, 1
  store i64 %1293, ptr %1415, align 8
  %1294 = load i64, ptr %1416, align 8
  %1295 = load i64, ptr %250, align 8
  %1296 = inttoptr i64 %1294 to ptr
  %1297 = load i64, ptr %1296, align 8
  %1298 = ashr i64 %1182, %1297
  %1299 = shl nsw i64 %1298, 3
  %1300 = add i64 %1294, 16
  %1301 = add i64 %1300, %1299
  %1302 = inttoptr i64 %1301 to ptr
  %1303 = load i64, ptr %1302, align 8
  %1304 = add i64 %1303, 8
  %1305 = inttoptr i64 %1304 to ptr
  %1306 = load i64, ptr %1305, align 8
  %1307 = add nsw i64 %1306, %1303
  %1308 = shl nsw i64 -1, %1297
  %1309 = xor i64 %1308, -1
  %1310 = and i64 %1182, %1309
  %1311 = inttoptr i64 %1303 to ptr
  %1312 = load i64, ptr %1311, align 8
  %1313 = mul nsw i64 %1312, %1310
  %1314 = add nsw i64 %1307, %1313
  %1315 = icmp slt i64 %1295, 1
  br i1 %1315, label %1445, label %1316
1316:
  %1317 = add i64 %1303, 16
  br label %1318
1318:
  %1319 = phi i64 [ 0, %1316 ], [ %1348, %1318 ]
  %1320 = phi i64 [ 0, %1316 ], [ %1321, %1318 ]
  %1321 = add nuw nsw i64 %1320, 1
  %1322 = shl i64 %1320, 3
  %1323 = add i64 %1317, %1322
  %1324 = inttoptr i64 %1323 to ptr
  %1325 = load i64, ptr %1324, align 8
  %1326 = and i64 %1325, 15
  %1327 = lshr i64 %1325, 4
  %1328 = lshr i64 %1325, 7
  %1329 = and i64 %1328, 33554431
  %1330 = add nsw i64 %1314, %1329
  %1331 = inttoptr i64 %1330 to ptr
  %1332 = load i64, ptr %1331, align 1
  %1333 = and i64 %1327, 7
  %1334 = ashr i64 %1332, %1333
  %1335 = shl nsw i64 -1, %1326
  %1336 = xor i64 %1335, -1
  %1337 = and i64 %1334, %1336
  %1338 = ashr i64 %1325, 32
  %1339 = add nsw i64 %1337, %1338
  %1340 = shl nsw i64 %1339, 3
  %1341 = add i64 %1340, %1303
  %1342 = inttoptr i64 %1341 to ptr
  %1343 = load i64, ptr %1342, align 8
  %1344 = add i64 %1322, %1141
  %1345 = inttoptr i64 %1344 to ptr
  %1346 = load i64, ptr %1345, align 8
  %1347 = xor i64 %1346, %1343
  %1348 = or i64 %1347, %1319
  %1349 = icmp eq i64 %1321, %1295
  br i1 %1349, label %1350, label %1318
1350:
  %1351 = icmp eq i64 %1348, 0
  br i1 %1351, label %1445, label %1352
1352:
  %1353 = add nsw i64 %1175, -1
  %1354 = and i64 %1353, %1175
  %1355 = icmp eq i64 %1354, 0
  br i1 %1355, label %1356, label %1174
1356:
  %1357 = load <16 x i32>, ptr %1165, align 64
  %1358 = shufflevector <16 x i32> %1357, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  br label %1359
1359:
  %1360 = phi <8 x i32> [ %1358, %1356 ], [ %1167, %1161 ]
  %1361 = icmp eq <8 x i32> %1360, zeroinitializer
  %1362 = bitcast <8 x i1> %1361 to i8
  %1363 = icmp eq i8 %1362, 0
  br i1 %1363, label %1372, label %1364
1364:
  %1365 = load i64, ptr %1417, align 8
  %1366 = tail call i64 @llvm.smax.i64(i64 %1163, i64 %1365)
  store i64 %1366, ptr %1417, align 8
  %1367 = tail call i8 @llvm.cttz.i8(i8 %1362, i1 true)
  %1368 = shl nuw nsw i8 %1367, 3
  %1369 = zext nneg i8 %1368 to i64
  %1370 = add nsw i64 %1164, %1369
  %1371 = inttoptr i64 %1370 to ptr
  br label %1445
1372:
  %1373 = add nsw i64 %1162, 64
  %1374 = and i64 %1373, %1152
  %1375 = add nuw nsw i64 %1163, 1
  br label %1161
1376:
  %1377 = phi i64 [ %1447, %1445 ], [ %1144, %1129 ]
  %1378 = icmp eq i64 %1130, %782
  br i1 %1378, label %1379, label %1380
1379:
  store i64 1, ptr %1418, align 8
  br label %1403
1380:
  %1381 = shl nsw i64 %1130, 4
  %1382 = add nsw i64 %1381, %779
  %1383 = inttoptr i64 %1141 to ptr
  %1384 = load <2 x i64>, ptr %1383, align 8
  %1385 = inttoptr i64 %1382 to ptr
  store <2 x i64> %1384, ptr %1385, align 8
  %1386 = shl i64 %1133, 2
  %1387 = add i64 %1386, %3
  %1388 = inttoptr i64 %1387 to ptr
  %1389 = load i32, ptr %1388, align 4
  %1390 = shl i64 %1130, 2
  %1391 = add i64 %1390, %787
  %1392 = inttoptr i64 %1391 to ptr
  store i32 %1389, ptr %1392, align 4
  %1393 = add nsw i64 %1130, 1
  %1394 = and i64 %1139, -4294967296
  %1395 = or i64 %1394, %1393
  %1396 = inttoptr i64 %1377 to ptr
  store i64 %1395, ptr %1396, align 8
  %1397 = icmp eq i64 %1135, 0
  br i1 %1397, label %1400, label %1398
1398:
  %1399 = phi i64 [ %1393, %1380 ], [ %1404, %1403 ]
  br label %1129
1400:
  %1401 = phi i64 [ %1119, %1118 ], [ %1119, %1127 ], [ %1404, %1403 ], [ %1393, %1380 ]
  %1402 = icmp sgt i64 %1120, 1
  br i1 %1402, label %1118, label %1797
1403:
  %1404 = phi i64 [ %782, %1379 ], [ %1130, %1445 ]
  %1405 = icmp eq i64 %1135, 0
  br i1 %1405, label %1400, label %1398
1406:
  %1407 = urem i64 %4, 60
  %1408 = icmp ne i64 %1407, 0
  %1409 = udiv i64 %4, 60
  %1410 = zext i1 %1408 to i64
  %1411 = add nuw nsw i64 %1409, %1410
  %1412 = icmp eq i64 %1411, 0
  br i1 %1412, label %1797, label %1413
1413:
  %1414 = getelementptr i8, ptr %1, i64 104
  %1415 = getelementptr i8, ptr %1, i64 160
  %1416 = getelementptr i8, ptr %1, i64 80
  %1417 = getelementptr i8, ptr %1, i64 152
  %1418 = getelementptr i8, ptr %1, i64 144
  br label %1118
1419:
  %1420 = phi i64 [ %1443, %1419 ], [ 0, %1118 ]
  %1421 = phi i64 [ %1423, %1419 ], [ %1125, %1118 ]
  %1422 = phi i64 [ %1424, %1419 ], [ %1121, %1118 ]
  %1423 = add nsw i64 %1421, -1
  %1424 = add i64 %1422, 1
  %1425 = shl i64 %1422, 3
  %1426 = add i64 %1425, %784
  %1427 = inttoptr i64 %1426 to ptr
  %1428 = load i64, ptr %1427, align 8
  %1429 = icmp eq i64 %1428, %779
  %1430 = shl nsw i64 %1422, 4
  %1431 = add nsw i64 %1430, %2
  %1432 = inttoptr i64 %1428 to ptr
  %1433 = load <2 x i64>, ptr %1432, align 8
  %1434 = inttoptr i64 %1431 to ptr
  %1435 = load <2 x i64>, ptr %1434, align 8
  %1436 = icmp ne <2 x i64> %1433, %1435
  %1437 = bitcast <2 x i1> %1436 to i2
  %1438 = icmp ne i2 %1437, 0
  %1439 = or i1 %1429, %1438
  %1440 = zext i1 %1439 to i64
  %1441 = sub nsw i64 %1422, %1121
  %1442 = shl nuw i64 %1440, %1441
  %1443 = or i64 %1442, %1420
  %1444 = icmp samesign ugt i64 %1421, 1
  br i1 %1444, label %1419, label %1127
1445:
  %1446 = phi ptr [ %1371, %1364 ], [ %1179, %1288 ], [ %1179, %1350 ], [ %1179, %1291 ]
  %1447 = phi i64 [ %1370, %1364 ], [ %1178, %1288 ], [ %1178, %1350 ], [ %1178, %1291 ]
  %1448 = load i64, ptr %1446, align 8
  %1449 = icmp eq i64 %1448, 0
  br i1 %1449, label %1376, label %1403
1450:
  br i1 %22, label %1797, label %1744
1451:
  %1452 = phi i64 [ %780, %1751 ], [ %1739, %1738 ]
  %1453 = phi i64 [ %1749, %1751 ], [ %1455, %1738 ]
  %1454 = phi i64 [ 0, %1751 ], [ %1456, %1738 ]
  %1455 = add nsw i64 %1453, -1
  %1456 = add i64 %1454, 60
  %1457 = tail call i64 @llvm.smin.i64(i64 %1456, i64 %4)
  %1458 = sub i64 %1457, %1454
  %1459 = icmp slt i64 %1458, 1
  br i1 %1459, label %1738, label %1757
1460:
  %1461 = icmp eq i64 %1790, 0
  br i1 %1461, label %1738, label %1462
1462:
  %1463 = phi i64 [ %1737, %1736 ], [ %1452, %1460 ]
  %1464 = phi i64 [ %1468, %1736 ], [ %1790, %1460 ]
  %1465 = tail call i64 @llvm.cttz.i64(i64 %1464, i1 true)
  %1466 = add nsw i64 %1465, %1454
  %1467 = add nsw i64 %1464, -1
  %1468 = and i64 %1467, %1464
  %1469 = shl i64 %1466, 3
  %1470 = add i64 %1469, %783
  %1471 = inttoptr i64 %1470 to ptr
  %1472 = load i64, ptr %1471, align 8
  %1473 = mul nsw i64 %1466, 24
  %1474 = add nsw i64 %1473, %2
  %1475 = add i64 %1469, %785
  %1476 = inttoptr i64 %1475 to ptr
  %1477 = load i64, ptr %1476, align 8
  %1478 = inttoptr i64 %1477 to ptr
  %1479 = load i64, ptr %1478, align 8
  %1480 = icmp eq i64 %1479, 0
  br i1 %1480, label %1709, label %1481
1481:
  %1482 = load i64, ptr %10, align 8
  %1483 = load i64, ptr %1752, align 8
  %1484 = shl i64 64, %1483
  %1485 = add nsw i64 %1484, -1
  %1486 = sub nsw i64 64, %1483
  %1487 = lshr i64 %1472, %1486
  %1488 = shl nsw i64 %1487, 6
  %1489 = lshr i64 %1472, 32
  %1490 = trunc nuw i64 %1489 to i32
  %1491 = insertelement <8 x i32> poison, i32 %1490, i64 0
  %1492 = shufflevector <8 x i32> %1491, <8 x i32> poison, <8 x i32> zeroinitializer
  %1493 = inttoptr i64 %1474 to ptr
  br label %1494
1494:
  %1495 = phi i64 [ 0, %1481 ], [ %1708, %1705 ]
  %1496 = phi i64 [ %1488, %1481 ], [ %1707, %1705 ]
  %1497 = add nsw i64 %1496, %1482
  %1498 = inttoptr i64 %1497 to ptr
  %1499 = load <16 x i32>, ptr %1498, align 64
  %1500 = shufflevector <16 x i32> %1499, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %1501 = icmp eq <8 x i32> %1500, %1492
  %1502 = bitcast <8 x i1> %1501 to i8
  %1503 = icmp eq i8 %1502, 0
  br i1 %1503, label %1692, label %1504
1504:
  %1505 = zext i8 %1502 to i64
  %1506 = load i64, ptr %20, align 8
  br label %1507
1507:
  %1508 = phi i64 [ %1687, %1685 ], [ %1505, %1504 ]
  %1509 = tail call i64 @llvm.cttz.i64(i64 %1508, i1 false)
  %1510 = shl nuw nsw i64 %1509, 3
  %1511 = add nsw i64 %1510, %1497
  %1512 = inttoptr i64 %1511 to ptr
  %1513 = load i64, ptr %1512, align 8
  %1514 = and i64 %1513, 4294967295
  %1515 = add nsw i64 %1514, -1
  %1516 = icmp sgt i64 %1514, %1506
  br i1 %1516, label %1517, label %1624
1517:
  %1518 = load i64, ptr %8, align 8
  %1519 = load i64, ptr %1, align 8
  %1520 = shl nsw i64 %1515, 3
  %1521 = mul i64 %1520, %1519
  %1522 = add nsw i64 %1521, %1518
  %1523 = load i64, ptr %250, align 8
  %1524 = icmp sgt i64 %1523, 3
  br i1 %1524, label %1525, label %1596
1525:
  %1526 = tail call i64 @llvm.usub.sat.i64(i64 %1523, i64 12)
  %1527 = icmp ult i64 %1523, 13
  br i1 %1527, label %1561, label %1528
1528:
  %1529 = phi i64 [ %1559, %1528 ], [ 0, %1525 ]
  %1530 = phi i64 [ %1558, %1528 ], [ 0, %1525 ]
  %1531 = shl nsw i64 %1529, 3
  %1532 = add nsw i64 %1531, %1522
  %1533 = add nsw i64 %1531, %1474
  %1534 = inttoptr i64 %1532 to ptr
  %1535 = load <4 x i64>, ptr %1534, align 8
  %1536 = add i64 %1532, 32
  %1537 = inttoptr i64 %1536 to ptr
  %1538 = load <4 x i64>, ptr %1537, align 8
  %1539 = add i64 %1532, 64
  %1540 = inttoptr i64 %1539 to ptr
  %1541 = load <4 x i64>, ptr %1540, align 8
  %1542 = inttoptr i64 %1533 to ptr
  %1543 = load <4 x i64>, ptr %1542, align 8
  %1544 = add i64 %1533, 32
  %1545 = inttoptr i64 %1544 to ptr
  %1546 = load <4 x i64>, ptr %1545, align 8
  %1547 = add i64 %1533, 64
  %1548 = inttoptr i64 %1547 to ptr
  %1549 = load <4 x i64>, ptr %1548, align 8
  %1550 = icmp ne <4 x i64> %1535, %1543
  %1551 = icmp ne <4 x i64> %1538, %1546
  %1552 = or <4 x i1> %1550, %1551
  %1553 = icmp ne <4 x i64> %1541, %1549
  %1554 = or <4 x i1> %1552, %1553
  %1555 = bitcast <4 x i1> %1554 to i4
  %1556 = icmp ne i4 %1555, 0
  %1557 = zext i1 %1556 to i64
  %1558 = or i64 %1530, %1557
  %1559 = add nuw nsw i64 %1529, 12
  %1560 = icmp slt i64 %1559, %1526
  br i1 %1560, label %1528, label %1561
1561:
  %1562 = phi i64 [ 0, %1525 ], [ %1558, %1528 ]
  %1563 = shl nsw i64 %1526, 3
  %1564 = add nsw i64 %1522, %1563
  %1565 = add nsw i64 %1563, %1474
  %1566 = sub nsw i64 %1523, %1526
  %1567 = add nsw i64 %1566, -4
  %1568 = inttoptr i64 %1564 to ptr
  %1569 = load <4 x i64>, ptr %1568, align 8
  %1570 = shl i64 %1567, 2
  %1571 = and i64 %1570, -8
  %1572 = add i64 %1571, %1564
  %1573 = inttoptr i64 %1572 to ptr
  %1574 = load <4 x i64>, ptr %1573, align 8
  %1575 = shl i64 %1567, 3
  %1576 = add i64 %1575, %1564
  %1577 = inttoptr i64 %1576 to ptr
  %1578 = load <4 x i64>, ptr %1577, align 8
  %1579 = inttoptr i64 %1565 to ptr
  %1580 = load <4 x i64>, ptr %1579, align 8
  %1581 = add i64 %1571, %1565
  %1582 = inttoptr i64 %1581 to ptr
  %1583 = load <4 x i64>, ptr %1582, align 8
  %1584 = add i64 %1575, %1565
  %1585 = inttoptr i64 %1584 to ptr
  %1586 = load <4 x i64>, ptr %1585, align 8
  %1587 = icmp ne <4 x i64> %1569, %1580
  %1588 = icmp ne <4 x i64> %1574, %1583
  %1589 = or <4 x i1> %1587, %1588
  %1590 = icmp ne <4 x i64> %1578, %1586
  %1591 = or <4 x i1> %1589, %1590
  %1592 = bitcast <4 x i1> %1591 to i4
  %1593 = icmp ne i4 %1592, 0
  %1594 = zext i1 %1593 to i64
  %1595 = or i64 %1562, %1594
  br label %1621
1596:
  %1597 = and i64 %1523, 2
  %1598 = icmp eq i64 %1597, 0
  br i1 %1598, label %1606, label %1599
1599:
  %1600 = inttoptr i64 %1522 to ptr
  %1601 = load <2 x i64>, ptr %1600, align 8
  %1602 = load <2 x i64>, ptr %1493, align 8
  %1603 = icmp ne <2 x i64> %1601, %1602
  %1604 = bitcast <2 x i1> %1603 to i2
  %1605 = zext i2 %1604 to i64
  br label %1606
1606:
  %1607 = phi i64 [ 16, %1599 ], [ 0, %1596 ]
  %1608 = phi i64 [ %1605, %1599 ], [ 0, %1596 ]
  %1609 = and i64 %1523, 1
  %1610 = icmp eq i64 %1609, 0
  br i1 %1610, label %1621, label %1611
1611:
  %1612 = add i64 %1607, %1522
  %1613 = inttoptr i64 %1612 to ptr
  %1614 = load i64, ptr %1613, align 8
  %1615 = add i64 %1607, %1474
  %1616 = inttoptr i64 %1615 to ptr
  %1617 = load i64, ptr %1616, align 8
  %1618 = icmp ne i64 %1614, %1617
  %1619 = zext i1 %1618 to i64
  %1620 = or i64 %1608, %1619
  br label %1621
1621:
  %1622 = phi i64 [ %1595, %1561 ], [ %1620, %1611 ], [ %1608, %1606 ]
  %1623 = icmp eq i64 %1622, 0
  br i1 %1623, label %1792, label %1685
1624:
  %1625 = load i64, ptr %1753, align 8
  %1626 = add nsw i64 %1625, 1
  store i64 %1626, ptr %1753, align 8
  %1627 = load i64, ptr %1754, align 8
  %1628 = load i64, ptr %250, align 8
  %1629 = inttoptr i64 %1627 to ptr
  %1630 = load i64, ptr %1629, align 8
  %1631 = ashr i64 %1515, %1630
  %1632 = shl nsw i64 %1631, 3
  %1633 = add i64 %1627, 16
  %1634 = add i64 %1633, %1632
  %1635 = inttoptr i64 %1634 to ptr
  %1636 = load i64, ptr %1635, align 8
  %1637 = add i64 %1636, 8
  %1638 = inttoptr i64 %1637 to ptr
  %1639 = load i64, ptr %1638, align 8
  %1640 = add nsw i64 %1639, %1636
  %1641 = shl nsw i64 -1, %1630
  %1642 = xor i64 %1641, -1
  %1643 = and i64 %1515, %1642
  %1644 = inttoptr i64 %1636 to ptr
  %1645 = load i64, ptr %1644, align 8
  %1646 = mul nsw i64 %1645, %1643
  %1647 = add nsw i64 %1640, %1646
  %1648 = icmp slt i64 %1628, 1
  br i1 %1648, label %1792, label %1649
1649:
  %1650 = add i64 %1636, 16
  br label %1651
1651:
  %1652 = phi i64 [ 0, %1649 ], [ %1681, %1651 ]
  %1653 = phi i64 [ 0, %1649 ], [ %1654, %1651 ]
  %1654 = add nuw nsw i64 %1653, 1
  %1655 = shl i64 %1653, 3
  %1656 = add i64 %1650, %1655
  %1657 = inttoptr i64 %1656 to ptr
  %1658 = load i64, ptr %1657, align 8
  %1659 = and i64 %1658, 15
  %1660 = lshr i64 %1658, 4
  %1661 = lshr i64 %1658, 7
  %1662 = and i64 %1661, 33554431
  %1663 = add nsw i64 %1647, %1662
  %1664 = inttoptr i64 %1663 to ptr
  %1665 = load i64, ptr %1664, align 1
  %1666 = and i64 %1660, 7
  %1667 = ashr i64 %1665, %1666
  %1668 = shl nsw i64 -1, %1659
  %1669 = xor i64 %1668, -1
  %1670 = and i64 %1667, %1669
  %1671 = ashr i64 %1658, 32
  %1672 = add nsw i64 %1670, %1671
  %1673 = shl nsw i64 %1672, 3
  %1674 = add i64 %1673, %1636
  %1675 = inttoptr i64 %1674 to ptr
  %1676 = load i64, ptr %1675, align 8
  %1677 = add i64 %1655, %1474
  %1678 = inttoptr i64 %1677 to ptr
  %1679 = load i64, ptr %1678, align 8
  %1680 = xor i64 %1679, %1676
  %1681 = or i64 %1680, %1652
  %1682 = icmp eq i64 %1654, %1628
  br i1 %1682, label %1683, label %1651
1683:
  %1684 = icmp eq i64 %1681, 0
  br i1 %1684, label %1792, label %1685
1685:
  %1686 = add nsw i64 %1508, -1
  %1687 = and i64 %1686, %1508
  %1688 = icmp eq i64 %1687, 0
  br i1 %1688, label %1689, label %1507
1689:
  %1690 = load <16 x i32>, ptr %1498, align 64
  %1691 = shufflevector <16 x i32> %1690, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  br label %1692
1692:
  %1693 = phi <8 x i32> [ %1691, %1689 ], [ %1500, %1494 ]
  %1694 = icmp eq <8 x i32> %1693, zeroinitializer
  %1695 = bitcast <8 x i1> %1694 to i8
  %1696 = icmp eq i8 %1695, 0
  br i1 %1696, label %1705, label %1697
1697:
  %1698 = load i64, ptr %1755, align 8
  %1699 = tail call i64 @llvm.smax.i64(i64 %1495, i64 %1698)
  store i64 %1699, ptr %1755, align 8
  %1700 = tail call i8 @llvm.cttz.i8(i8 %1695, i1 true)
  %1701 = shl nuw nsw i8 %1700, 3
  %1702 = zext nneg i8 %1701 to i64
  %1703 = add nsw i64 %1497, %1702
  %1704 = inttoptr i64 %1703 to ptr
  br label %1792
1705:
  %1706 = add nsw i64 %1496, 64
  %1707 = and i64 %1706, %1485
  %1708 = add nuw nsw i64 %1495, 1
  br label %1494
1709:
  %1710 = phi i64 [ %1794, %1792 ], [ %1477, %1462 ]
  %1711 = icmp eq i64 %1463, %782
  br i1 %1711, label %1712, label %1713
1712:
  store i64 1, ptr %1756, align 8
  br label %1741
1713:
  %1714 = mul nsw i64 %1463, 24
  %1715 = add nsw i64 %1714, %779
  %1716 = inttoptr i64 %1474 to ptr
  %1717 = load <2 x i64>, ptr %1716, align 8
  %1718 = inttoptr i64 %1715 to ptr
  store <2 x i64> %1717, ptr %1718, align 8
  %1719 = add i64 %1474, 16
  %1720 = inttoptr i64 %1719 to ptr
  %1721 = load i64, ptr %1720, align 8
  %1722 = add i64 %1715, 16
  %1723 = inttoptr i64 %1722 to ptr
  store i64 %1721, ptr %1723, align 8
  %1724 = shl i64 %1466, 2
  %1725 = add i64 %1724, %3
  %1726 = inttoptr i64 %1725 to ptr
  %1727 = load i32, ptr %1726, align 4
  %1728 = shl i64 %1463, 2
  %1729 = add i64 %1728, %787
  %1730 = inttoptr i64 %1729 to ptr
  store i32 %1727, ptr %1730, align 4
  %1731 = add nsw i64 %1463, 1
  %1732 = and i64 %1472, -4294967296
  %1733 = or i64 %1732, %1731
  %1734 = inttoptr i64 %1710 to ptr
  store i64 %1733, ptr %1734, align 8
  %1735 = icmp eq i64 %1468, 0
  br i1 %1735, label %1738, label %1736
1736:
  %1737 = phi i64 [ %1731, %1713 ], [ %1742, %1741 ]
  br label %1462
1738:
  %1739 = phi i64 [ %1452, %1451 ], [ %1452, %1460 ], [ %1742, %1741 ], [ %1731, %1713 ]
  %1740 = icmp sgt i64 %1453, 1
  br i1 %1740, label %1451, label %1797
1741:
  %1742 = phi i64 [ %782, %1712 ], [ %1463, %1792 ]
  %1743 = icmp eq i64 %1468, 0
  br i1 %1743, label %1738, label %1736
1744:
  %1745 = urem i64 %4, 60
  %1746 = icmp ne i64 %1745, 0
  %1747 = udiv i64 %4, 60
  %1748 = zext i1 %1746 to i64
  %1749 = add nuw nsw i64 %1747, %1748
  %1750 = icmp eq i64 %1749, 0
  br i1 %1750, label %1797, label %1751
1751:
  %1752 = getelementptr i8, ptr %1, i64 104
  %1753 = getelementptr i8, ptr %1, i64 160
  %1754 = getelementptr i8, ptr %1, i64 80
  %1755 = getelementptr i8, ptr %1, i64 152
  %1756 = getelementptr i8, ptr %1, i64 144
  br label %1451
1757:
  %1758 = phi i64 [ %1790, %1757 ], [ 0, %1451 ]
  %1759 = phi i64 [ %1761, %1757 ], [ %1458, %1451 ]
  %1760 = phi i64 [ %1762, %1757 ], [ %1454, %1451 ]
  %1761 = add nsw i64 %1759, -1
  %1762 = add i64 %1760, 1
  %1763 = shl i64 %1760, 3
  %1764 = add i64 %1763, %784
  %1765 = inttoptr i64 %1764 to ptr
  %1766 = load i64, ptr %1765, align 8
  %1767 = icmp eq i64 %1766, %779
  %1768 = mul nsw i64 %1760, 24
  %1769 = add nsw i64 %1768, %2
  %1770 = inttoptr i64 %1766 to ptr
  %1771 = load <2 x i64>, ptr %1770, align 8
  %1772 = inttoptr i64 %1769 to ptr
  %1773 = load <2 x i64>, ptr %1772, align 8
  %1774 = icmp ne <2 x i64> %1771, %1773
  %1775 = bitcast <2 x i1> %1774 to i2
  %1776 = add i64 %1766, 16
  %1777 = inttoptr i64 %1776 to ptr
  %1778 = load i64, ptr %1777, align 8
  %1779 = add i64 %1769, 16
  %1780 = inttoptr i64 %1779 to ptr
  %1781 = load i64, ptr %1780, align 8
  %1782 = icmp ne i64 %1778, %1781
  %1783 = zext i1 %1782 to i2
  %1784 = or i2 %1783, %1775
  %1785 = icmp ne i2 %1784, 0
  %1786 = or i1 %1767, %1785
  %1787 = zext i1 %1786 to i64
  %1788 = sub nsw i64 %1760, %1454
  %1789 = shl nuw i64 %1787, %1788
  %1790 = or i64 %1789, %1758
  %1791 = icmp samesign ugt i64 %1759, 1
  br i1 %1791, label %1757, label %1460
1792:
  %1793 = phi ptr [ %1704, %1697 ], [ %1512, %1621 ], [ %1512, %1683 ], [ %1512, %1624 ]
  %1794 = phi i64 [ %1703, %1697 ], [ %1511, %1621 ], [ %1511, %1683 ], [ %1511, %1624 ]
  %1795 = load i64, ptr %1793, align 8
  %1796 = icmp eq i64 %1795, 0
  br i1 %1796, label %1709, label %1741
1797:
  %1798 = phi i64 [ %1071, %1070 ], [ %1739, %1738 ], [ %678, %677 ], [ %257, %683 ], [ %257, %254 ], [ %780, %1076 ], [ %780, %788 ], [ %780, %1406 ], [ %780, %1117 ], [ %780, %1744 ], [ %780, %1450 ], [ %1401, %1400 ]
  store i64 %1798, ptr %6, align 8
  %1799 = getelementptr i8, ptr %1, i64 56
  %1800 = load i64, ptr %1799, align 8
  %1801 = icmp eq i64 %1800, 0
  br i1 %1801, label %1942, label %1802
1802:
  %1803 = load i64, ptr %1, align 8
  %1804 = shl nsw i64 %1803, 3
  %1805 = sub i64 %1798, %7
  %1806 = icmp slt i64 %1805, 1
  br i1 %1806, label %1942, label %1926
1807:
  %1808 = phi i64 [ %1931, %1933 ], [ %1810, %1924 ]
  %1809 = phi i64 [ %7, %1933 ], [ %1811, %1924 ]
  %1810 = add nsw i64 %1808, -1
  %1811 = add i64 %1809, 60
  %1812 = icmp slt i64 %1811, %1798
  %1813 = sub nsw i64 %1798, %1809
  %1814 = select i1 %1812, i64 60, i64 %1813
  %1815 = load i64, ptr %1934, align 8
  %1816 = icmp eq i64 %1815, 0
  br i1 %1816, label %1825, label %1817
1817:
  %1818 = load i64, ptr %8, align 8
  %1819 = mul nsw i64 %1809, %1804
  %1820 = add nsw i64 %1818, %1819
  %1821 = load i64, ptr %1799, align 8
  %1822 = load i64, ptr %1935, align 8
  %1823 = inttoptr i64 %1815 to ptr
  %1824 = tail call i64 %1823(i64 %1820, i64 %1814, i64 %1821, i64 %1822)
  br label %1828
1825:
  %1826 = shl nsw i64 -1, %1814
  %1827 = xor i64 %1826, -1
  br label %1828
1828:
  %1829 = phi i64 [ %1824, %1817 ], [ %1827, %1825 ]
  %1830 = icmp eq i64 %1829, 0
  br i1 %1830, label %1924, label %1831
1831:
  %1832 = phi i64 [ %1836, %1922 ], [ %1829, %1828 ]
  %1833 = tail call i64 @llvm.cttz.i64(i64 %1832, i1 true)
  %1834 = add nsw i64 %1833, %1809
  %1835 = add nsw i64 %1832, -1
  %1836 = and i64 %1835, %1832
  %1837 = load i64, ptr %8, align 8
  %1838 = mul nsw i64 %1834, %1804
  %1839 = add nsw i64 %1838, %1837
  %1840 = load i64, ptr %1936, align 8
  %1841 = shl i64 %1834, 2
  %1842 = add i64 %1841, %1840
  %1843 = inttoptr i64 %1842 to ptr
  %1844 = load i32, ptr %1843, align 4
  %1845 = load i64, ptr %1937, align 8
  %1846 = icmp eq i64 %1845, 0
  %1847 = icmp eq i32 %1844, -1
  %1848 = select i1 %1846, i1 true, i1 %1847
  br i1 %1848, label %1849, label %1851
1849:
  %1850 = load i64, ptr %1799, align 8
  br label %1867
1851:
  %1852 = zext i32 %1844 to i64
  %1853 = shl nuw nsw i64 %1852, 3
  %1854 = load i64, ptr %1, align 8
  %1855 = mul nsw i64 %1853, %1854
  %1856 = add nsw i64 %1855, %1837
  %1857 = load i64, ptr %1799, align 8
  %1858 = icmp eq i64 %1856, 0
  br i1 %1858, label %1867, label %1859
1859:
  %1860 = load i64, ptr %1938, align 8
  %1861 = load i64, ptr %1939, align 8
  %1862 = icmp eq i64 %1860, %1861
  br i1 %1862, label %1863, label %1867
1863:
  %1864 = inttoptr i64 %1845 to ptr
  %1865 = tail call i64 %1864(i64 %1839, i64 %1856)
  %1866 = and i64 %1865, %1857
  br label %1867
1867:
  %1868 = phi i64 [ %1856, %1863 ], [ %1856, %1859 ], [ 0, %1851 ], [ 0, %1849 ]
  %1869 = phi i64 [ %1866, %1863 ], [ %1857, %1859 ], [ %1857, %1851 ], [ %1850, %1849 ]
  %1870 = icmp eq i64 %1869, 0
  br i1 %1870, label %1922, label %1871
1871:
  %1872 = load i64, ptr %1938, align 8
  %1873 = load i64, ptr %1935, align 8
  %1874 = inttoptr i64 %1872 to ptr
  %1875 = tail call i64 %1874(i64 %1839, i64 %1868, i64 %1869, i64 %1873)
  %1876 = icmp eq i64 %1875, 0
  br i1 %1876, label %1922, label %1877
1877:
  %1878 = add nsw i64 %1834, 1
  br label %1879
1879:
  %1880 = phi i64 [ %1919, %1918 ], [ %1875, %1877 ]
  %1881 = phi i64 [ %1920, %1918 ], [ 0, %1877 ]
  %1882 = and i64 %1880, 1
  %1883 = icmp eq i64 %1882, 0
  br i1 %1883, label %1918, label %1884
1884:
  %1885 = load i64, ptr %1940, align 8
  %1886 = shl i64 %1881, 3
  %1887 = add i64 %1885, %1886
  %1888 = inttoptr i64 %1887 to ptr
  %1889 = load i64, ptr %1888, align 8
  %1890 = icmp slt i64 %1889, 1
  br i1 %1890, label %1916, label %1891
1891:
  %1892 = add nsw i64 %1889, -1
  %1893 = load i64, ptr %8, align 8
  %1894 = load i64, ptr %1, align 8
  %1895 = shl nsw i64 %1894, 3
  %1896 = mul nsw i64 %1895, %1834
  %1897 = add nsw i64 %1896, %1893
  %1898 = mul nsw i64 %1895, %1892
  %1899 = add nsw i64 %1898, %1893
  %1900 = tail call i64 @llvm.smax.i64(i64 %1894, i64 0)
  br label %1901
1901:
  %1902 = phi i64 [ 0, %1891 ], [ %1907, %1906 ]
  %1903 = icmp eq i64 %1902, %1900
  br i1 %1903, label %1917, label %1906
1904:
  %1905 = icmp ult i64 %1911, %1914
  br i1 %1905, label %1916, label %1917
1906:
  %1907 = add nuw i64 %1902, 1
  %1908 = shl i64 %1902, 3
  %1909 = add i64 %1897, %1908
  %1910 = inttoptr i64 %1909 to ptr
  %1911 = load i64, ptr %1910, align 8
  %1912 = add i64 %1899, %1908
  %1913 = inttoptr i64 %1912 to ptr
  %1914 = load i64, ptr %1913, align 8
  %1915 = icmp eq i64 %1911, %1914
  br i1 %1915, label %1901, label %1904
1916:
  store i64 %1878, ptr %1888, align 8
  br label %1917
1917:
  store i64 1, ptr %1941, align 8
  br label %1918
1918:
  %1919 = ashr i64 %1880, 1
  %1920 = add nuw nsw i64 %1881, 1
  %1921 = icmp eq i64 %1919, 0
  br i1 %1921, label %1922, label %1879
1922:
  %1923 = icmp eq i64 %1836, 0
  br i1 %1923, label %1924, label %1831
1924:
  %1925 = icmp sgt i64 %1808, 1
  br i1 %1925, label %1807, label %1942
1926:
  %1927 = urem i64 %1805, 60
  %1928 = icmp ne i64 %1927, 0
  %1929 = udiv i64 %1805, 60
  %1930 = zext i1 %1928 to i64
  %1931 = add nuw nsw i64 %1929, %1930
  %1932 = icmp eq i64 %1931, 0
  br i1 %1932, label %1942, label %1933
1933:
  %1934 = getelementptr i8, ptr %1, i64 416
  %1935 = getelementptr i8, ptr %1, i64 424
  %1936 = getelementptr i8, ptr %1, i64 88
  %1937 = getelementptr i8, ptr %1, i64 24
  %1938 = getelementptr i8, ptr %1, i64 408
  %1939 = getelementptr i8, ptr %1, i64 16
  %1940 = getelementptr i8, ptr %1, i64 344
  %1941 = getelementptr i8, ptr %1, i64 352
  br label %1807
1942:
  store ptr null, ptr %0, align 8
  ret void
}
declare i64 @llvm.cttz.i64(i64, i1 immarg)
declare i64 @llvm.ctpop.i64(i64)
declare void @llvm.prefetch.p0(ptr readonly, i32 immarg, i32 immarg, i32 immarg)
define internal fastcc void @1(ptr noalias nonnull writeonly %0, ptr readonly %1, i64 %2, i64 %3) nounwind {
  %5 = load i64, ptr %1, align 8
  %6 = getelementptr i8, ptr %1, i64 280
  %7 = load i64, ptr %6, align 8
  %8 = icmp slt i64 %3, 1
  br i1 %8, label %92, label %9
9:
  %10 = getelementptr i8, ptr %1, i64 392
  %11 = shl i64 %5, 3
  %12 = getelementptr i8, ptr %1, i64 272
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
define i64 @explore(ptr %0, i64 %1) nounwind {
  %3 = alloca i64, align 8
  %4 = alloca ptr, align 8
  store ptr null, ptr %4, align 8
  %5 = getelementptr i8, ptr %0, i64 368
  %6 = getelementptr i8, ptr %0, i64 392
  %7 = getelementptr i8, ptr %0, i64 120
  %8 = getelementptr i8, ptr %0, i64 184
  %9 = getelementptr i8, ptr %0, i64 216
  %10 = getelementptr i8, ptr %0, i64 168
  %11 = getelementptr i8, ptr %0, i64 176
  %12 = getelementptr i8, ptr %0, i64 248
  %13 = getelementptr i8, ptr %0, i64 232
  %14 = getelementptr i8, ptr %0, i64 128
  %15 = getelementptr i8, ptr %0, i64 336
  %16 = getelementptr i8, ptr %0, i64 400
  %17 = getelementptr i8, ptr %0, i64 424
  %18 = getelementptr i8, ptr %0, i64 328
  %19 = getelementptr i8, ptr %0, i64 288
  %20 = getelementptr i8, ptr %0, i64 296
  %21 = getelementptr i8, ptr %0, i64 64
  %22 = getelementptr i8, ptr %0, i64 344
  %23 = getelementptr i8, ptr %0, i64 352
  %24 = getelementptr i8, ptr %0, i64 48
  %25 = getelementptr i8, ptr %0, i64 384
  %26 = getelementptr i8, ptr %0, i64 32
  %27 = getelementptr i8, ptr %0, i64 272
  %28 = getelementptr i8, ptr %0, i64 280
  %29 = getelementptr i8, ptr %0, i64 240
  %30 = getelementptr i8, ptr %0, i64 304
  %31 = getelementptr i8, ptr %0, i64 432
  %32 = getelementptr i8, ptr %0, i64 112
  %33 = getelementptr i8, ptr %0, i64 8
  %34 = getelementptr i8, ptr %0, i64 256
  %35 = getelementptr i8, ptr %0, i64 440
  %36 = getelementptr i8, ptr %0, i64 264
  %37 = getelementptr i8, ptr %0, i64 96
  %38 = getelementptr i8, ptr %0, i64 104
  %39 = getelementptr i8, ptr %0, i64 360
  %40 = getelementptr i8, ptr %0, i64 448
  %41 = getelementptr i8, ptr %0, i64 144
  %42 = getelementptr i8, ptr %0, i64 200
  %43 = getelementptr i8, ptr %0, i64 192
  %44 = getelementptr i8, ptr %0, i64 376
  %45 = getelementptr i8, ptr %0, i64 208
  br label %46
46:
  %47 = load i64, ptr %10, align 8
  %48 = load i64, ptr %11, align 8
  %49 = icmp eq i64 %47, %48
  br i1 %49, label %50, label %107
50:
  %51 = load i64, ptr %7, align 8
  %52 = sub nsw i64 %51, %47
  %53 = load i64, ptr %42, align 8
  %54 = icmp slt i64 %52, %53
  br i1 %54, label %55, label %2005
55:
  %56 = load i64, ptr %23, align 8
  %57 = icmp ne i64 %56, 0
  %58 = icmp eq i64 %51, %47
  %59 = or i1 %58, %57
  br i1 %59, label %2005, label %60
60:
  %61 = load i64, ptr %8, align 8
  %62 = load i64, ptr %43, align 8
  %63 = icmp eq i64 %61, %62
  br i1 %63, label %2005, label %64
64:
  %65 = load i64, ptr %9, align 8
  %66 = icmp eq i64 %65, 16384
  br i1 %66, label %2005, label %67
67:
  %68 = load i64, ptr %6, align 8
  %69 = inttoptr i64 %68 to ptr
  %70 = load i64, ptr %69, align 8
  %71 = icmp eq i64 %70, 0
  br i1 %71, label %72, label %2005
72:
  %73 = load i64, ptr %44, align 8
  %74 = load i64, ptr %39, align 8
  %75 = inttoptr i64 %73 to ptr
  store i64 %74, ptr %75, align 8
  %76 = load i64, ptr %15, align 8
  %77 = inttoptr i64 %76 to ptr
  %78 = load i64, ptr %77, align 8
  %79 = add i64 %73, 8
  %80 = inttoptr i64 %79 to ptr
  store i64 %78, ptr %80, align 8
  %81 = load i64, ptr %25, align 8
  %82 = icmp slt i64 %81, 1
  br i1 %82, label %85, label %83
83:
  %84 = add i64 %73, 16
  br label %96
85:
  %86 = load i64, ptr %45, align 8
  %87 = load i64, ptr %9, align 8
  %88 = load i64, ptr %7, align 8
  %89 = shl i64 %87, 3
  %90 = add i64 %89, %86
  %91 = inttoptr i64 %90 to ptr
  store i64 %88, ptr %91, align 8
  %92 = load i64, ptr %9, align 8
  %93 = add nsw i64 %92, 1
  store i64 %93, ptr %9, align 8
  %94 = load i64, ptr %8, align 8
  %95 = add nsw i64 %94, 1
  store i64 %95, ptr %8, align 8
  store i64 %88, ptr %11, align 8
  br label %2002
96:
  %97 = phi i64 [ 0, %83 ], [ %98, %96 ]
  %98 = add nuw nsw i64 %97, 1
  %99 = shl i64 %97, 3
  %100 = load i64, ptr %18, align 8
  %101 = add i64 %100, %99
  %102 = inttoptr i64 %101 to ptr
  %103 = load i64, ptr %102, align 8
  %104 = add i64 %84, %99
  %105 = inttoptr i64 %104 to ptr
  store i64 %103, ptr %105, align 8
  %106 = icmp eq i64 %98, %81
  br i1 %106, label %85, label %96
107:
  %108 = load i64, ptr %5, align 8
  %109 = icmp slt i64 %108, 1
  br i1 %109, label %2005, label %110
110:
  %111 = load i64, ptr %6, align 8
  %112 = inttoptr i64 %111 to ptr
  %113 = load i64, ptr %112, align 8
  %114 = icmp eq i64 %113, 0
  br i1 %114, label %115, label %2005
115:
  %116 = load i64, ptr %7, align 8
  %117 = load i64, ptr %12, align 8
  %118 = add nsw i64 %117, %116
  %119 = load i64, ptr %13, align 8
  %120 = add nsw i64 %118, %119
  %121 = load i64, ptr %14, align 8
  %122 = icmp sgt i64 %120, %121
  br i1 %122, label %2005, label %123
123:
  store i64 0, ptr %3, align 8
  %124 = load i64, ptr %0, align 8
  %125 = shl nsw i64 %124, 3
  %126 = load i64, ptr %15, align 8
  %127 = load i64, ptr %16, align 8
  %128 = load i64, ptr %17, align 8
  %129 = load i64, ptr %18, align 8
  %130 = load i64, ptr %19, align 8
  %131 = load i64, ptr %20, align 8
  %132 = icmp slt i64 %47, %48
  %133 = icmp sgt i64 %117, 0
  %134 = and i1 %132, %133
  br i1 %134, label %135, label %429
135:
  %136 = inttoptr i64 %126 to ptr
  %137 = add i64 %126, 8
  %138 = inttoptr i64 %137 to ptr
  %139 = add i64 %126, 16
  %140 = inttoptr i64 %139 to ptr
  %141 = add i64 %126, 24
  %142 = inttoptr i64 %141 to ptr
  %143 = inttoptr i64 %127 to ptr
  %144 = inttoptr i64 %128 to ptr
  br label %145
145:
  %146 = phi i64 [ %1741, %1739 ], [ %47, %135 ]
  %147 = phi i64 [ %1740, %1739 ], [ 0, %135 ]
  %148 = phi i64 [ %168, %1739 ], [ 0, %135 ]
  %149 = phi i64 [ %170, %1739 ], [ 0, %135 ]
  %150 = load i64, ptr %21, align 8
  %151 = mul nsw i64 %146, %125
  %152 = add nsw i64 %150, %151
  %153 = mul nsw i64 %147, %125
  %154 = add nsw i64 %153, %130
  %155 = load i64, ptr %136, align 8
  store i64 0, ptr %138, align 8
  store i64 0, ptr %140, align 8
  store i64 0, ptr %142, align 8
  %156 = tail call i64 %143(i64 %152, i64 %154, i64 %119, i64 %129, i64 %126, i64 %128)
  %157 = icmp sgt i64 %156, %119
  br i1 %157, label %158, label %162
158:
  store i64 %156, ptr %29, align 8
  %159 = load i64, ptr %6, align 8
  %160 = inttoptr i64 %159 to ptr
  %161 = load i64, ptr %160, align 8
  br label %418
162:
  %163 = load i64, ptr %136, align 8
  %164 = sub nsw i64 %163, %155
  %165 = load i64, ptr %144, align 8
  %166 = add nsw i64 %165, %156
  %167 = add nsw i64 %166, %164
  %168 = add nsw i64 %167, %148
  %169 = add nsw i64 %149, 1
  %170 = add i64 %169, %166
  %171 = icmp eq i64 %166, 0
  br i1 %171, label %180, label %172
172:
  %173 = load i64, ptr %138, align 8
  %174 = load i64, ptr %140, align 8
  %175 = or i64 %174, %173
  %176 = icmp eq i64 %175, 0
  br i1 %176, label %177, label %180
177:
  %178 = load i64, ptr %142, align 8
  %179 = icmp sgt i64 %178, 1
  br i1 %179, label %180, label %330
180:
  %181 = load i64, ptr %15, align 8
  %182 = add i64 %181, 8
  %183 = inttoptr i64 %182 to ptr
  %184 = load i64, ptr %183, align 8
  %185 = add i64 %181, 24
  %186 = inttoptr i64 %185 to ptr
  %187 = load i64, ptr %186, align 8
  %188 = add i64 %181, 16
  %189 = inttoptr i64 %188 to ptr
  %190 = load i64, ptr %189, align 8
  %191 = icmp eq i64 %190, 0
  br i1 %191, label %328, label %192
192:
  %193 = add nsw i64 %146, 1
  br label %194
194:
  %195 = phi i64 [ %235, %233 ], [ 64, %192 ]
  %196 = phi i64 [ %234, %233 ], [ %190, %192 ]
  %197 = and i64 %196, 1
  %198 = icmp eq i64 %197, 0
  br i1 %198, label %233, label %199
199:
  %200 = load i64, ptr %22, align 8
  %201 = shl i64 %195, 3
  %202 = add i64 %200, %201
  %203 = inttoptr i64 %202 to ptr
  %204 = load i64, ptr %203, align 8
  %205 = icmp slt i64 %204, 1
  br i1 %205, label %231, label %206
206:
  %207 = add nsw i64 %204, -1
  %208 = load i64, ptr %21, align 8
  %209 = load i64, ptr %0, align 8
  %210 = shl nsw i64 %209, 3
  %211 = mul nsw i64 %210, %146
  %212 = add nsw i64 %211, %208
  %213 = mul nsw i64 %210, %207
  %214 = add nsw i64 %213, %208
  %215 = tail call i64 @llvm.smax.i64(i64 %209, i64 0)
  br label %216
216:
  %217 = phi i64 [ 0, %206 ], [ %222, %221 ]
  %218 = icmp eq i64 %217, %215
  br i1 %218, label %232, label %221
219:
  %220 = icmp ult i64 %226, %229
  br i1 %220, label %231, label %232
221:
  %222 = add nuw i64 %217, 1
  %223 = shl i64 %217, 3
  %224 = add i64 %212, %223
  %225 = inttoptr i64 %224 to ptr
  %226 = load i64, ptr %225, align 8
  %227 = add i64 %214, %223
  %228 = inttoptr i64 %227 to ptr
  %229 = load i64, ptr %228, align 8
  %230 = icmp eq i64 %226, %229
  br i1 %230, label %216, label %219
231:
  store i64 %193, ptr %203, align 8
  br label %232
232:
  store i64 1, ptr %23, align 8
  br label %233
233:
  %234 = ashr i64 %196, 1
  %235 = add nuw nsw i64 %195, 1
  %236 = icmp eq i64 %234, 0
  br i1 %236, label %328, label %194
237:
  %238 = icmp slt i64 %184, 1048577
  %239 = shl i64 %184, 3
  %240 = add i64 %239, 1024
  %241 = select i1 %238, i64 %240, i64 8389632
  %242 = load i64, ptr %22, align 8
  %243 = add i64 %242, %241
  %244 = inttoptr i64 %243 to ptr
  %245 = load i64, ptr %244, align 8
  %246 = icmp slt i64 %245, 1
  br i1 %246, label %272, label %247
247:
  %248 = add nsw i64 %245, -1
  %249 = load i64, ptr %21, align 8
  %250 = load i64, ptr %0, align 8
  %251 = shl nsw i64 %250, 3
  %252 = mul nsw i64 %251, %146
  %253 = add nsw i64 %252, %249
  %254 = mul nsw i64 %251, %248
  %255 = add nsw i64 %254, %249
  %256 = tail call i64 @llvm.smax.i64(i64 %250, i64 0)
  br label %257
257:
  %258 = phi i64 [ 0, %247 ], [ %263, %262 ]
  %259 = icmp eq i64 %258, %256
  br i1 %259, label %274, label %262
260:
  %261 = icmp ult i64 %267, %270
  br i1 %261, label %272, label %274
262:
  %263 = add nuw i64 %258, 1
  %264 = shl i64 %258, 3
  %265 = add i64 %253, %264
  %266 = inttoptr i64 %265 to ptr
  %267 = load i64, ptr %266, align 8
  %268 = add i64 %255, %264
  %269 = inttoptr i64 %268 to ptr
  %270 = load i64, ptr %269, align 8
  %271 = icmp eq i64 %267, %270
  br i1 %271, label %257, label %260
272:
  %273 = add nsw i64 %146, 1
  store i64 %273, ptr %244, align 8
  br label %274
274:
  store i64 1, ptr %23, align 8
  br label %330
275:
  %276 = icmp eq i64 %187, 3
  br i1 %276, label %277, label %286
277:
  %278 = load i64, ptr %25, align 8
  %279 = load i64, ptr %18, align 8
  %280 = shl i64 %278, 3
  %281 = add i64 %280, -8
  %282 = add i64 %281, %279
  %283 = inttoptr i64 %282 to ptr
  %284 = load i64, ptr %283, align 8
  %285 = add nsw i64 %284, 1
  store i64 %285, ptr %283, align 8
  br label %330
286:
  %287 = load i64, ptr %24, align 8
  %288 = icmp eq i64 %287, 0
  br i1 %288, label %330, label %289
289:
  %290 = icmp eq i64 %187, 2
  %291 = sub i64 0, %187
  %292 = icmp eq i64 %167, %291
  %293 = select i1 %290, i1 true, i1 %292
  br i1 %293, label %294, label %330
294:
  %295 = load i64, ptr %22, align 8
  %296 = add i64 %295, 1024
  %297 = inttoptr i64 %296 to ptr
  %298 = load i64, ptr %297, align 8
  %299 = icmp slt i64 %298, 1
  br i1 %299, label %325, label %300
300:
  %301 = add nsw i64 %298, -1
  %302 = load i64, ptr %21, align 8
  %303 = load i64, ptr %0, align 8
  %304 = shl nsw i64 %303, 3
  %305 = mul nsw i64 %304, %146
  %306 = add nsw i64 %305, %302
  %307 = mul nsw i64 %304, %301
  %308 = add nsw i64 %307, %302
  %309 = tail call i64 @llvm.smax.i64(i64 %303, i64 0)
  br label %310
310:
  %311 = phi i64 [ 0, %300 ], [ %316, %315 ]
  %312 = icmp eq i64 %311, %309
  br i1 %312, label %327, label %315
313:
  %314 = icmp ult i64 %320, %323
  br i1 %314, label %325, label %327
315:
  %316 = add nuw i64 %311, 1
  %317 = shl i64 %311, 3
  %318 = add i64 %306, %317
  %319 = inttoptr i64 %318 to ptr
  %320 = load i64, ptr %319, align 8
  %321 = add i64 %308, %317
  %322 = inttoptr i64 %321 to ptr
  %323 = load i64, ptr %322, align 8
  %324 = icmp eq i64 %320, %323
  br i1 %324, label %310, label %313
325:
  %326 = add nsw i64 %146, 1
  store i64 %326, ptr %297, align 8
  br label %327
327:
  store i64 1, ptr %23, align 8
  br label %330
328:
  %329 = icmp eq i64 %184, 0
  br i1 %329, label %275, label %237
330:
  %331 = load i64, ptr %26, align 8
  %332 = icmp eq i64 %331, 0
  br i1 %332, label %391, label %333
333:
  %334 = load i64, ptr %27, align 8
  %335 = load i64, ptr %28, align 8
  %336 = load i64, ptr %0, align 8
  %337 = and i64 %336, 1
  %338 = icmp eq i64 %337, 0
  br i1 %338, label %345, label %339
339:
  %340 = shl i64 %336, 3
  %341 = add i64 %152, -8
  %342 = add i64 %341, %340
  %343 = inttoptr i64 %342 to ptr
  %344 = load i64, ptr %343, align 8
  br label %345
345:
  %346 = phi i64 [ %344, %339 ], [ -7046029254386353131, %333 ]
  %347 = icmp slt i64 %336, 2
  br i1 %347, label %348, label %357
348:
  %349 = phi i64 [ %346, %357 ], [ %346, %345 ], [ %389, %367 ]
  %350 = mul i64 %349, -2960836687051489901
  %351 = lshr i64 %350, 49
  %352 = and i64 %351, %335
  %353 = shl i64 %336, 3
  %354 = mul i64 %353, %352
  %355 = add nsw i64 %354, %334
  %356 = icmp sgt i64 %336, 3
  br i1 %356, label %1705, label %1716
357:
  %358 = add nsw i64 %336, -1
  %359 = and i64 %358, -9223372036854775807
  %360 = icmp eq i64 %359, 1
  %361 = lshr i64 %358, 1
  %362 = zext i1 %360 to i64
  %363 = add nuw nsw i64 %361, %362
  %364 = icmp eq i64 %363, 0
  br i1 %364, label %348, label %365
365:
  %366 = add i64 %152, 8
  br label %367
367:
  %368 = phi i64 [ %346, %365 ], [ %389, %367 ]
  %369 = phi i64 [ %363, %365 ], [ %371, %367 ]
  %370 = phi i64 [ 0, %365 ], [ %372, %367 ]
  %371 = add nsw i64 %369, -1
  %372 = add nuw i64 %370, 2
  %373 = shl i64 %370, 3
  %374 = add i64 %373, %152
  %375 = inttoptr i64 %374 to ptr
  %376 = load i64, ptr %375, align 8
  %377 = xor i64 %376, -2960836687051489901
  %378 = add i64 %366, %373
  %379 = inttoptr i64 %378 to ptr
  %380 = load i64, ptr %379, align 8
  %381 = add i64 %370, -7046029254386353131
  %382 = xor i64 %380, %381
  %383 = zext i64 %377 to i128
  %384 = zext i64 %382 to i128
  %385 = mul nuw i128 %384, %383
  %386 = lshr i128 %385, 64
  %387 = xor i128 %386, %385
  %388 = trunc i128 %387 to i64
  %389 = xor i64 %368, %388
  %390 = icmp samesign ugt i64 %369, 1
  br i1 %390, label %367, label %348
391:
  %392 = phi i64 [ %1738, %1737 ], [ %156, %330 ]
  %393 = trunc i64 %146 to i32
  %394 = insertelement <24 x i32> poison, i32 %393, i64 0
  %395 = shufflevector <24 x i32> %394, <24 x i32> poison, <24 x i32> zeroinitializer
  %396 = shl i64 %147, 2
  %397 = add i64 %396, %131
  %398 = inttoptr i64 %397 to ptr
  store <24 x i32> %395, ptr %398, align 4
  %399 = add i64 %392, -24
  %400 = icmp slt i64 %399, 1
  br i1 %400, label %1739, label %401
401:
  %402 = urem i64 %399, 24
  %403 = icmp ne i64 %402, 0
  %404 = udiv i64 %399, 24
  %405 = zext i1 %403 to i64
  %406 = add nuw nsw i64 %404, %405
  %407 = icmp eq i64 %406, 0
  br i1 %407, label %1739, label %408
408:
  %409 = phi i64 [ %411, %408 ], [ %406, %401 ]
  %410 = phi i64 [ %412, %408 ], [ 24, %401 ]
  %411 = add nsw i64 %409, -1
  %412 = add i64 %410, 24
  %413 = add nsw i64 %410, %147
  %414 = shl i64 %413, 2
  %415 = add i64 %414, %131
  %416 = inttoptr i64 %415 to ptr
  store <24 x i32> %395, ptr %416, align 4
  %417 = icmp samesign ugt i64 %409, 1
  br i1 %417, label %408, label %1739
418:
  %419 = phi i64 [ %161, %158 ], [ %1744, %1739 ]
  %420 = phi i64 [ %146, %158 ], [ %1741, %1739 ]
  %421 = phi i64 [ 4, %158 ], [ 0, %1739 ]
  %422 = phi i64 [ %147, %158 ], [ %1740, %1739 ]
  %423 = phi i64 [ %148, %158 ], [ %168, %1739 ]
  %424 = phi i64 [ %149, %158 ], [ %170, %1739 ]
  %425 = icmp eq i64 %419, 0
  br i1 %425, label %426, label %428
426:
  %427 = load i64, ptr %0, align 8
  br label %429
428:
  store i64 0, ptr %30, align 8
  br label %1752
429:
  %430 = phi i64 [ %427, %426 ], [ %124, %123 ]
  %431 = phi i64 [ %424, %426 ], [ 0, %123 ]
  %432 = phi i64 [ %423, %426 ], [ 0, %123 ]
  %433 = phi i64 [ %422, %426 ], [ 0, %123 ]
  %434 = phi i64 [ %421, %426 ], [ 0, %123 ]
  %435 = phi i64 [ %420, %426 ], [ %47, %123 ]
  %436 = load i64, ptr %31, align 8
  %437 = icmp slt i64 %436, %430
  %438 = icmp sgt i64 %430, 4
  %439 = or i1 %438, %437
  br i1 %439, label %443, label %440
440:
  %441 = load i64, ptr %32, align 8
  %442 = icmp eq i64 %441, 0
  br i1 %442, label %675, label %443
443:
  %444 = load i64, ptr %34, align 8
  %445 = load i64, ptr %37, align 8
  %446 = load i64, ptr %38, align 8
  %447 = icmp sgt i64 %436, 4
  %448 = add i64 %436, -5
  %449 = icmp ult i64 %448, 8
  %450 = icmp slt i64 %433, 1
  br i1 %449, label %451, label %457
451:
  br i1 %450, label %1699, label %452
452:
  %453 = add nsw i64 %436, -4
  %454 = shl nuw nsw i64 %453, 2
  %455 = and i64 %454, 9223372036854775800
  %456 = shl nuw nsw i64 %453, 3
  br label %606
457:
  br i1 %450, label %1699, label %458
458:
  %459 = add nsw i64 %436, -1
  %460 = icmp slt i64 %436, 2
  %461 = and i64 %459, -9223372036854775807
  %462 = icmp eq i64 %461, 1
  %463 = icmp ugt i64 %459, 1
  %464 = zext i1 %463 to i64
  %465 = zext i1 %462 to i64
  %466 = add nuw nsw i64 %465, %464
  %467 = and i64 %436, 1
  %468 = icmp eq i64 %467, 0
  %469 = shl i64 %459, 3
  %470 = tail call i64 @llvm.usub.sat.i64(i64 %436, i64 12)
  %471 = icmp sgt i64 %470, 0
  %472 = shl nsw i64 %470, 3
  %473 = sub nsw i64 %436, %470
  %474 = shl i64 %473, 2
  %475 = and i64 %474, -8
  %476 = add i64 %475, -16
  %477 = shl i64 %436, 3
  %478 = add i64 %477, -32
  %479 = icmp eq i64 %466, 0
  %480 = select i1 %460, i1 true, i1 %479
  br label %651
481:
  br i1 %471, label %482, label %524
482:
  %483 = phi i64 [ %522, %482 ], [ 0, %481 ]
  %484 = phi i64 [ %521, %482 ], [ -7046029254386353131, %481 ]
  %485 = shl nsw i64 %483, 3
  %486 = add nsw i64 %485, %656
  %487 = inttoptr i64 %486 to ptr
  %488 = load <8 x i32>, ptr %487, align 8
  %489 = add i64 %486, 32
  %490 = inttoptr i64 %489 to ptr
  %491 = load <8 x i32>, ptr %490, align 8
  %492 = add i64 %486, 64
  %493 = inttoptr i64 %492 to ptr
  %494 = load <8 x i32>, ptr %493, align 8
  %495 = add <8 x i32> %488, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %496 = bitcast <8 x i32> %495 to <4 x i64>
  %497 = bitcast <8 x i32> %495 to <4 x i64>
  %498 = and <4 x i64> %497, splat (i64 4294967295)
  %499 = lshr <4 x i64> %496, splat (i64 32)
  %500 = mul nuw <4 x i64> %498, %499
  %501 = add <8 x i32> %491, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %502 = bitcast <8 x i32> %501 to <4 x i64>
  %503 = bitcast <8 x i32> %501 to <4 x i64>
  %504 = and <4 x i64> %503, splat (i64 4294967295)
  %505 = lshr <4 x i64> %502, splat (i64 32)
  %506 = mul nuw <4 x i64> %504, %505
  %507 = add <8 x i32> %494, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %508 = bitcast <8 x i32> %507 to <4 x i64>
  %509 = bitcast <8 x i32> %507 to <4 x i64>
  %510 = and <4 x i64> %509, splat (i64 4294967295)
  %511 = lshr <4 x i64> %508, splat (i64 32)
  %512 = mul nuw <4 x i64> %510, %511
  %513 = add <4 x i64> %506, %500
  %514 = add <4 x i64> %513, %512
  %515 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %514)
  %516 = xor i64 %515, %484
  %517 = zext i64 %516 to i128
  %518 = mul nuw i128 %517, 15485907386658061715
  %519 = lshr i128 %518, 64
  %520 = xor i128 %519, %518
  %521 = trunc i128 %520 to i64
  %522 = add nuw nsw i64 %483, 12
  %523 = icmp slt i64 %522, %470
  br i1 %523, label %482, label %524
524:
  %525 = phi i64 [ -7046029254386353131, %481 ], [ %521, %482 ]
  %526 = add nsw i64 %656, %472
  %527 = inttoptr i64 %526 to ptr
  %528 = load <8 x i32>, ptr %527, align 8
  %529 = add i64 %476, %526
  %530 = inttoptr i64 %529 to ptr
  %531 = load <8 x i32>, ptr %530, align 8
  %532 = add i64 %478, %656
  %533 = inttoptr i64 %532 to ptr
  %534 = load <8 x i32>, ptr %533, align 8
  %535 = add <8 x i32> %528, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %536 = bitcast <8 x i32> %535 to <4 x i64>
  %537 = bitcast <8 x i32> %535 to <4 x i64>
  %538 = and <4 x i64> %537, splat (i64 4294967295)
  %539 = lshr <4 x i64> %536, splat (i64 32)
  %540 = mul nuw <4 x i64> %538, %539
  %541 = add <8 x i32> %531, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %542 = bitcast <8 x i32> %541 to <4 x i64>
  %543 = bitcast <8 x i32> %541 to <4 x i64>
  %544 = and <4 x i64> %543, splat (i64 4294967295)
  %545 = lshr <4 x i64> %542, splat (i64 32)
  %546 = mul nuw <4 x i64> %544, %545
  %547 = add <8 x i32> %534, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %548 = bitcast <8 x i32> %547 to <4 x i64>
  %549 = bitcast <8 x i32> %547 to <4 x i64>
  %550 = and <4 x i64> %549, splat (i64 4294967295)
  %551 = lshr <4 x i64> %548, splat (i64 32)
  %552 = mul nuw <4 x i64> %550, %551
  %553 = add <4 x i64> %546, %540
  %554 = add <4 x i64> %553, %552
  %555 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %554)
  %556 = xor i64 %555, %525
  %557 = zext i64 %556 to i128
  %558 = mul nuw i128 %557, 15485907386658061715
  %559 = lshr i128 %558, 64
  %560 = xor i128 %559, %558
  %561 = trunc i128 %560 to i64
  br label %657
562:
  br i1 %480, label %563, label %580
563:
  %564 = phi i64 [ -7046029254386353131, %562 ], [ %602, %582 ]
  br i1 %468, label %570, label %565
565:
  %566 = add i64 %656, %469
  %567 = inttoptr i64 %566 to ptr
  %568 = load i64, ptr %567, align 8
  %569 = xor i64 %568, %564
  br label %570
570:
  %571 = phi i64 [ %569, %565 ], [ %564, %563 ]
  %572 = lshr i64 %571, 32
  %573 = xor i64 %572, %571
  %574 = mul i64 %573, -2960836687051489901
  %575 = lshr i64 %574, 32
  %576 = xor i64 %575, %574
  %577 = mul i64 %576, -2960836687051489901
  %578 = lshr i64 %577, 32
  %579 = xor i64 %578, %577
  br label %657
580:
  %581 = add i64 %656, 8
  br label %582
582:
  %583 = phi i64 [ -7046029254386353131, %580 ], [ %602, %582 ]
  %584 = phi i64 [ 0, %580 ], [ %587, %582 ]
  %585 = phi i64 [ %466, %580 ], [ %586, %582 ]
  %586 = add nsw i64 %585, -1
  %587 = add nuw nsw i64 %584, 2
  %588 = shl i64 %584, 3
  %589 = add i64 %588, %656
  %590 = inttoptr i64 %589 to ptr
  %591 = load i64, ptr %590, align 8
  %592 = xor i64 %591, -2960836687051489901
  %593 = add i64 %581, %588
  %594 = inttoptr i64 %593 to ptr
  %595 = load i64, ptr %594, align 8
  %596 = xor i64 %595, %583
  %597 = zext i64 %592 to i128
  %598 = zext i64 %596 to i128
  %599 = mul nuw i128 %598, %597
  %600 = lshr i128 %599, 64
  %601 = xor i128 %600, %599
  %602 = trunc i128 %601 to i64
  %603 = icmp sgt i64 %585, 1
  br i1 %603, label %582, label %563
604:
  %605 = sub nsw i64 64, %446
  br label %663
606:
  %607 = phi i64 [ 0, %452 ], [ %608, %606 ]
  %608 = add nuw nsw i64 %607, 1
  %609 = shl i64 %607, 3
  %610 = mul nsw i64 %609, %430
  %611 = add nsw i64 %610, %130
  %612 = inttoptr i64 %611 to ptr
  %613 = load <8 x i32>, ptr %612, align 8
  %614 = add i64 %611, %455
  %615 = inttoptr i64 %614 to ptr
  %616 = load <8 x i32>, ptr %615, align 8
  %617 = add i64 %611, %456
  %618 = inttoptr i64 %617 to ptr
  %619 = load <8 x i32>, ptr %618, align 8
  %620 = add <8 x i32> %613, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %621 = bitcast <8 x i32> %620 to <4 x i64>
  %622 = bitcast <8 x i32> %620 to <4 x i64>
  %623 = and <4 x i64> %622, splat (i64 4294967295)
  %624 = lshr <4 x i64> %621, splat (i64 32)
  %625 = mul nuw <4 x i64> %623, %624
  %626 = add <8 x i32> %616, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %627 = bitcast <8 x i32> %626 to <4 x i64>
  %628 = bitcast <8 x i32> %626 to <4 x i64>
  %629 = and <4 x i64> %628, splat (i64 4294967295)
  %630 = lshr <4 x i64> %627, splat (i64 32)
  %631 = mul nuw <4 x i64> %629, %630
  %632 = add <8 x i32> %619, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %633 = bitcast <8 x i32> %632 to <4 x i64>
  %634 = bitcast <8 x i32> %632 to <4 x i64>
  %635 = and <4 x i64> %634, splat (i64 4294967295)
  %636 = lshr <4 x i64> %633, splat (i64 32)
  %637 = mul nuw <4 x i64> %635, %636
  %638 = add <4 x i64> %631, %625
  %639 = add <4 x i64> %638, %637
  %640 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %639)
  %641 = xor i64 %640, -7046029254386353131
  %642 = zext i64 %641 to i128
  %643 = mul nuw i128 %642, 15485907386658061715
  %644 = lshr i128 %643, 64
  %645 = xor i128 %644, %643
  %646 = trunc i128 %645 to i64
  %647 = or i64 %646, 4294967296
  %648 = add i64 %609, %444
  %649 = inttoptr i64 %648 to ptr
  store i64 %647, ptr %649, align 8
  %650 = icmp eq i64 %608, %433
  br i1 %650, label %604, label %606
651:
  %652 = phi i64 [ 0, %458 ], [ %653, %657 ]
  %653 = add nuw nsw i64 %652, 1
  %654 = shl i64 %652, 3
  %655 = mul nsw i64 %654, %430
  %656 = add nsw i64 %655, %130
  br i1 %447, label %481, label %562
657:
  %658 = phi i64 [ %561, %524 ], [ %579, %570 ]
  %659 = or i64 %658, 4294967296
  %660 = add i64 %654, %444
  %661 = inttoptr i64 %660 to ptr
  store i64 %659, ptr %661, align 8
  %662 = icmp eq i64 %653, %433
  br i1 %662, label %604, label %651
663:
  %664 = phi i64 [ 0, %604 ], [ %665, %663 ]
  %665 = add nuw nsw i64 %664, 1
  %666 = shl i64 %664, 3
  %667 = add i64 %666, %444
  %668 = inttoptr i64 %667 to ptr
  %669 = load i64, ptr %668, align 8
  %670 = lshr i64 %669, %605
  %671 = shl nsw i64 %670, 6
  %672 = add nsw i64 %671, %445
  %673 = inttoptr i64 %672 to ptr
  tail call void @llvm.prefetch.p0(ptr %673, i32 0, i32 3, i32 1)
  %674 = icmp eq i64 %665, %433
  br i1 %674, label %1699, label %663
675:
  %676 = load i64, ptr %33, align 8
  %677 = icmp eq i64 %127, %676
  br i1 %677, label %682, label %678
678:
  %679 = load i64, ptr %26, align 8
  %680 = icmp eq i64 %679, 0
  %681 = select i1 %680, i64 %435, i64 %47
  br label %682
682:
  %683 = phi i64 [ %47, %675 ], [ %681, %678 ]
  %684 = load i64, ptr %34, align 8
  %685 = load i64, ptr %35, align 8
  %686 = load i64, ptr %36, align 8
  %687 = load i64, ptr %28, align 8
  switch i64 %430, label %1363 [
    i64 1, label %688
    i64 2, label %811
    i64 3, label %974
    i64 4, label %1163
  ]
688:
  %689 = load i64, ptr %21, align 8
  %690 = load i64, ptr %37, align 8
  %691 = load i64, ptr %38, align 8
  %692 = sub i64 %435, %683
  %693 = icmp slt i64 %692, 1
  br i1 %693, label %694, label %741
694:
  %695 = icmp sgt i64 %433, 0
  br i1 %695, label %757, label %1699
696:
  %697 = icmp eq i64 %809, 0
  br i1 %697, label %738, label %698
698:
  %699 = phi i64 [ %736, %698 ], [ %782, %696 ]
  %700 = phi i64 [ %704, %698 ], [ %809, %696 ]
  %701 = tail call i64 @llvm.cttz.i64(i64 %700, i1 true)
  %702 = add nsw i64 %701, %784
  %703 = add nsw i64 %700, -1
  %704 = and i64 %703, %700
  %705 = shl nsw i64 %702, 3
  %706 = add nsw i64 %705, %130
  %707 = inttoptr i64 %706 to ptr
  %708 = load i64, ptr %707, align 8
  %709 = xor i64 %708, -7046029254386353131
  %710 = lshr i64 %709, 32
  %711 = xor i64 %710, %709
  %712 = mul i64 %711, -2960836687051489901
  %713 = lshr i64 %712, 32
  %714 = xor i64 %713, %712
  %715 = mul i64 %714, -2960836687051489901
  %716 = lshr i64 %715, 32
  %717 = xor i64 %716, %715
  %718 = or i64 %717, 4294967296
  %719 = shl i64 %699, 3
  %720 = add i64 %719, %684
  %721 = inttoptr i64 %720 to ptr
  store i64 %718, ptr %721, align 8
  %722 = lshr i64 %718, %780
  %723 = shl nsw i64 %722, 6
  %724 = add nsw i64 %723, %690
  %725 = inttoptr i64 %724 to ptr
  tail call void @llvm.prefetch.p0(ptr %725, i32 0, i32 3, i32 1)
  %726 = add nsw i64 %719, %130
  %727 = load i64, ptr %707, align 8
  %728 = inttoptr i64 %726 to ptr
  store i64 %727, ptr %728, align 8
  %729 = shl i64 %702, 2
  %730 = add i64 %729, %131
  %731 = inttoptr i64 %730 to ptr
  %732 = load i32, ptr %731, align 4
  %733 = shl i64 %699, 2
  %734 = add i64 %733, %131
  %735 = inttoptr i64 %734 to ptr
  store i32 %732, ptr %735, align 4
  %736 = add nsw i64 %699, 1
  %737 = icmp eq i64 %704, 0
  br i1 %737, label %738, label %698
738:
  %739 = phi i64 [ %782, %696 ], [ %782, %781 ], [ %736, %698 ]
  %740 = icmp samesign ugt i64 %783, 1
  br i1 %740, label %781, label %1699
741:
  %742 = phi i64 [ %744, %741 ], [ %692, %688 ]
  %743 = phi i64 [ %745, %741 ], [ %683, %688 ]
  %744 = add nsw i64 %742, -1
  %745 = add i64 %743, 1
  %746 = shl nsw i64 %743, 3
  %747 = add nsw i64 %746, %689
  %748 = inttoptr i64 %747 to ptr
  %749 = load i64, ptr %748, align 8
  %750 = mul i64 %749, -2960836687051489901
  %751 = lshr i64 %750, 49
  %752 = and i64 %751, %687
  %753 = shl nuw nsw i64 %752, 3
  %754 = add nsw i64 %753, %686
  %755 = inttoptr i64 %754 to ptr
  store i64 %749, ptr %755, align 8
  %756 = icmp samesign ugt i64 %742, 1
  br i1 %756, label %741, label %694
757:
  %758 = phi i64 [ %759, %757 ], [ 0, %694 ]
  %759 = add nuw nsw i64 %758, 1
  %760 = shl i64 %758, 3
  %761 = add nsw i64 %760, %130
  %762 = inttoptr i64 %761 to ptr
  %763 = load i64, ptr %762, align 8
  %764 = mul i64 %763, -2960836687051489901
  %765 = lshr i64 %764, 49
  %766 = and i64 %765, %687
  %767 = shl nuw nsw i64 %766, 3
  %768 = add nsw i64 %767, %686
  %769 = add i64 %760, %685
  %770 = inttoptr i64 %769 to ptr
  store i64 %768, ptr %770, align 8
  %771 = icmp eq i64 %433, %759
  br i1 %771, label %772, label %757
772:
  %773 = urem i64 %433, 60
  %774 = icmp ne i64 %773, 0
  %775 = udiv i64 %433, 60
  %776 = zext i1 %774 to i64
  %777 = add nuw nsw i64 %775, %776
  %778 = icmp eq i64 %777, 0
  br i1 %778, label %1699, label %779
779:
  %780 = sub nsw i64 64, %691
  br label %781
781:
  %782 = phi i64 [ 0, %779 ], [ %739, %738 ]
  %783 = phi i64 [ %777, %779 ], [ %785, %738 ]
  %784 = phi i64 [ 0, %779 ], [ %786, %738 ]
  %785 = add nsw i64 %783, -1
  %786 = add i64 %784, 60
  %787 = tail call i64 @llvm.smin.i64(i64 %786, i64 %433)
  %788 = sub i64 %787, %784
  %789 = icmp slt i64 %788, 1
  br i1 %789, label %738, label %790
790:
  %791 = phi i64 [ %809, %790 ], [ 0, %781 ]
  %792 = phi i64 [ %794, %790 ], [ %788, %781 ]
  %793 = phi i64 [ %795, %790 ], [ %784, %781 ]
  %794 = add nsw i64 %792, -1
  %795 = add i64 %793, 1
  %796 = shl i64 %793, 3
  %797 = add i64 %796, %685
  %798 = inttoptr i64 %797 to ptr
  %799 = load i64, ptr %798, align 8
  %800 = add nsw i64 %796, %130
  %801 = inttoptr i64 %800 to ptr
  %802 = load i64, ptr %801, align 8
  %803 = inttoptr i64 %799 to ptr
  %804 = load i64, ptr %803, align 8
  %805 = icmp ne i64 %802, %804
  %806 = zext i1 %805 to i64
  store i64 %802, ptr %803, align 8
  %807 = sub nsw i64 %793, %784
  %808 = shl nuw i64 %806, %807
  %809 = or i64 %808, %791
  %810 = icmp samesign ugt i64 %792, 1
  br i1 %810, label %790, label %696
811:
  %812 = load i64, ptr %21, align 8
  %813 = load i64, ptr %37, align 8
  %814 = load i64, ptr %38, align 8
  %815 = sub i64 %435, %683
  %816 = icmp slt i64 %815, 1
  br i1 %816, label %817, label %875
817:
  %818 = icmp sgt i64 %433, 0
  br i1 %818, label %904, label %1699
819:
  %820 = icmp eq i64 %972, 0
  br i1 %820, label %872, label %821
821:
  %822 = phi i64 [ %870, %821 ], [ %942, %819 ]
  %823 = phi i64 [ %842, %821 ], [ %972, %819 ]
  %824 = tail call i64 @llvm.cttz.i64(i64 %823, i1 true)
  %825 = add nsw i64 %824, %944
  %826 = shl nsw i64 %825, 4
  %827 = add nsw i64 %826, %130
  %828 = add i64 %827, 8
  %829 = inttoptr i64 %827 to ptr
  %830 = load i64, ptr %829, align 8
  %831 = xor i64 %830, -2960836687051489901
  %832 = inttoptr i64 %828 to ptr
  %833 = load i64, ptr %832, align 8
  %834 = xor i64 %833, -7046029254386353131
  %835 = zext i64 %831 to i128
  %836 = zext i64 %834 to i128
  %837 = mul nuw i128 %836, %835
  %838 = lshr i128 %837, 64
  %839 = xor i128 %838, %837
  %840 = trunc i128 %839 to i64
  %841 = add nsw i64 %823, -1
  %842 = and i64 %841, %823
  %843 = lshr i64 %840, 32
  %844 = xor i64 %843, %840
  %845 = mul i64 %844, -2960836687051489901
  %846 = lshr i64 %845, 32
  %847 = xor i64 %846, %845
  %848 = mul i64 %847, -2960836687051489901
  %849 = lshr i64 %848, 32
  %850 = xor i64 %849, %848
  %851 = or i64 %850, 4294967296
  %852 = shl i64 %822, 3
  %853 = add i64 %852, %684
  %854 = inttoptr i64 %853 to ptr
  store i64 %851, ptr %854, align 8
  %855 = lshr i64 %851, %940
  %856 = shl nsw i64 %855, 6
  %857 = add nsw i64 %856, %813
  %858 = inttoptr i64 %857 to ptr
  tail call void @llvm.prefetch.p0(ptr %858, i32 0, i32 3, i32 1)
  %859 = shl nsw i64 %822, 4
  %860 = add nsw i64 %859, %130
  %861 = load <2 x i64>, ptr %829, align 8
  %862 = inttoptr i64 %860 to ptr
  store <2 x i64> %861, ptr %862, align 8
  %863 = shl i64 %825, 2
  %864 = add i64 %863, %131
  %865 = inttoptr i64 %864 to ptr
  %866 = load i32, ptr %865, align 4
  %867 = shl i64 %822, 2
  %868 = add i64 %867, %131
  %869 = inttoptr i64 %868 to ptr
  store i32 %866, ptr %869, align 4
  %870 = add nsw i64 %822, 1
  %871 = icmp eq i64 %842, 0
  br i1 %871, label %872, label %821
872:
  %873 = phi i64 [ %942, %819 ], [ %942, %941 ], [ %870, %821 ]
  %874 = icmp samesign ugt i64 %943, 1
  br i1 %874, label %941, label %1699
875:
  %876 = phi i64 [ %894, %875 ], [ %815, %811 ]
  %877 = phi i64 [ %895, %875 ], [ %683, %811 ]
  %878 = shl nsw i64 %877, 4
  %879 = add nsw i64 %878, %812
  %880 = add i64 %879, 8
  %881 = inttoptr i64 %879 to ptr
  %882 = load i64, ptr %881, align 8
  %883 = xor i64 %882, -2960836687051489901
  %884 = inttoptr i64 %880 to ptr
  %885 = load i64, ptr %884, align 8
  %886 = xor i64 %885, -7046029254386353131
  %887 = zext i64 %883 to i128
  %888 = zext i64 %886 to i128
  %889 = mul nuw i128 %888, %887
  %890 = lshr i128 %889, 64
  %891 = xor i128 %890, %889
  %892 = trunc i128 %891 to i64
  %893 = xor i64 %892, -7046029254386353131
  %894 = add nsw i64 %876, -1
  %895 = add i64 %877, 1
  %896 = mul i64 %893, -2960836687051489901
  %897 = lshr i64 %896, 49
  %898 = and i64 %897, %687
  %899 = shl nuw nsw i64 %898, 4
  %900 = add nsw i64 %899, %686
  %901 = load <2 x i64>, ptr %881, align 8
  %902 = inttoptr i64 %900 to ptr
  store <2 x i64> %901, ptr %902, align 8
  %903 = icmp samesign ugt i64 %876, 1
  br i1 %903, label %875, label %817
904:
  %905 = phi i64 [ %922, %904 ], [ 0, %817 ]
  %906 = shl nsw i64 %905, 4
  %907 = add nsw i64 %906, %130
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
  %922 = add nuw nsw i64 %905, 1
  %923 = mul i64 %921, -2960836687051489901
  %924 = lshr i64 %923, 49
  %925 = and i64 %924, %687
  %926 = shl nuw nsw i64 %925, 4
  %927 = add nsw i64 %926, %686
  %928 = shl i64 %905, 3
  %929 = add i64 %928, %685
  %930 = inttoptr i64 %929 to ptr
  store i64 %927, ptr %930, align 8
  %931 = icmp eq i64 %433, %922
  br i1 %931, label %932, label %904
932:
  %933 = urem i64 %433, 60
  %934 = icmp ne i64 %933, 0
  %935 = udiv i64 %433, 60
  %936 = zext i1 %934 to i64
  %937 = add nuw nsw i64 %935, %936
  %938 = icmp eq i64 %937, 0
  br i1 %938, label %1699, label %939
939:
  %940 = sub nsw i64 64, %814
  br label %941
941:
  %942 = phi i64 [ 0, %939 ], [ %873, %872 ]
  %943 = phi i64 [ %937, %939 ], [ %945, %872 ]
  %944 = phi i64 [ 0, %939 ], [ %946, %872 ]
  %945 = add nsw i64 %943, -1
  %946 = add i64 %944, 60
  %947 = tail call i64 @llvm.smin.i64(i64 %946, i64 %433)
  %948 = sub i64 %947, %944
  %949 = icmp slt i64 %948, 1
  br i1 %949, label %872, label %950
950:
  %951 = phi i64 [ %972, %950 ], [ 0, %941 ]
  %952 = phi i64 [ %954, %950 ], [ %948, %941 ]
  %953 = phi i64 [ %955, %950 ], [ %944, %941 ]
  %954 = add nsw i64 %952, -1
  %955 = add i64 %953, 1
  %956 = shl i64 %953, 3
  %957 = add i64 %956, %685
  %958 = inttoptr i64 %957 to ptr
  %959 = load i64, ptr %958, align 8
  %960 = shl nsw i64 %953, 4
  %961 = add nsw i64 %960, %130
  %962 = inttoptr i64 %961 to ptr
  %963 = load <2 x i64>, ptr %962, align 8
  %964 = inttoptr i64 %959 to ptr
  %965 = load <2 x i64>, ptr %964, align 8
  %966 = icmp ne <2 x i64> %963, %965
  %967 = bitcast <2 x i1> %966 to i2
  %968 = icmp ne i2 %967, 0
  %969 = zext i1 %968 to i64
  store <2 x i64> %963, ptr %964, align 8
  %970 = sub nsw i64 %953, %944
  %971 = shl nuw i64 %969, %970
  %972 = or i64 %971, %951
  %973 = icmp samesign ugt i64 %952, 1
  br i1 %973, label %950, label %819
974:
  %975 = load i64, ptr %21, align 8
  %976 = load i64, ptr %37, align 8
  %977 = load i64, ptr %38, align 8
  %978 = sub i64 %435, %683
  %979 = icmp slt i64 %978, 1
  br i1 %979, label %980, label %1045
980:
  %981 = icmp sgt i64 %433, 0
  br i1 %981, label %1080, label %1699
982:
  %983 = icmp eq i64 %1161, 0
  br i1 %983, label %1042, label %984
984:
  %985 = phi i64 [ %1040, %984 ], [ %1121, %982 ]
  %986 = phi i64 [ %1005, %984 ], [ %1161, %982 ]
  %987 = tail call i64 @llvm.cttz.i64(i64 %986, i1 true)
  %988 = add nsw i64 %987, %1123
  %989 = mul nsw i64 %988, 24
  %990 = add nsw i64 %989, %130
  %991 = add i64 %990, 8
  %992 = inttoptr i64 %990 to ptr
  %993 = load i64, ptr %992, align 8
  %994 = xor i64 %993, -2960836687051489901
  %995 = inttoptr i64 %991 to ptr
  %996 = load i64, ptr %995, align 8
  %997 = xor i64 %996, -7046029254386353131
  %998 = zext i64 %994 to i128
  %999 = zext i64 %997 to i128
  %1000 = mul nuw i128 %999, %998
  %1001 = lshr i128 %1000, 64
  %1002 = xor i128 %1001, %1000
  %1003 = trunc i128 %1002 to i64
  %1004 = add nsw i64 %986, -1
  %1005 = and i64 %1004, %986
  %1006 = add i64 %990, 16
  %1007 = inttoptr i64 %1006 to ptr
  %1008 = load i64, ptr %1007, align 8
  %1009 = xor i64 %1008, %1003
  %1010 = lshr i64 %1009, 32
  %1011 = xor i64 %1010, %1009
  %1012 = mul i64 %1011, -2960836687051489901
  %1013 = lshr i64 %1012, 32
  %1014 = xor i64 %1013, %1012
  %1015 = mul i64 %1014, -2960836687051489901
  %1016 = lshr i64 %1015, 32
  %1017 = xor i64 %1016, %1015
  %1018 = or i64 %1017, 4294967296
  %1019 = shl i64 %985, 3
  %1020 = add i64 %1019, %684
  %1021 = inttoptr i64 %1020 to ptr
  store i64 %1018, ptr %1021, align 8
  %1022 = lshr i64 %1018, %1119
  %1023 = shl nsw i64 %1022, 6
  %1024 = add nsw i64 %1023, %976
  %1025 = inttoptr i64 %1024 to ptr
  tail call void @llvm.prefetch.p0(ptr %1025, i32 0, i32 3, i32 1)
  %1026 = mul nsw i64 %985, 24
  %1027 = add nsw i64 %1026, %130
  %1028 = load <2 x i64>, ptr %992, align 8
  %1029 = inttoptr i64 %1027 to ptr
  store <2 x i64> %1028, ptr %1029, align 8
  %1030 = load i64, ptr %1007, align 8
  %1031 = add i64 %1027, 16
  %1032 = inttoptr i64 %1031 to ptr
  store i64 %1030, ptr %1032, align 8
  %1033 = shl i64 %988, 2
  %1034 = add i64 %1033, %131
  %1035 = inttoptr i64 %1034 to ptr
  %1036 = load i32, ptr %1035, align 4
  %1037 = shl i64 %985, 2
  %1038 = add i64 %1037, %131
  %1039 = inttoptr i64 %1038 to ptr
  store i32 %1036, ptr %1039, align 4
  %1040 = add nsw i64 %985, 1
  %1041 = icmp eq i64 %1005, 0
  br i1 %1041, label %1042, label %984
1042:
  %1043 = phi i64 [ %1121, %982 ], [ %1121, %1120 ], [ %1040, %984 ]
  %1044 = icmp samesign ugt i64 %1122, 1
  br i1 %1044, label %1120, label %1699
1045:
  %1046 = phi i64 [ %1067, %1045 ], [ %978, %974 ]
  %1047 = phi i64 [ %1068, %1045 ], [ %683, %974 ]
  %1048 = mul nsw i64 %1047, 24
  %1049 = add nsw i64 %1048, %975
  %1050 = add i64 %1049, 16
  %1051 = inttoptr i64 %1050 to ptr
  %1052 = load i64, ptr %1051, align 8
  %1053 = add i64 %1049, 8
  %1054 = inttoptr i64 %1049 to ptr
  %1055 = load i64, ptr %1054, align 8
  %1056 = xor i64 %1055, -2960836687051489901
  %1057 = inttoptr i64 %1053 to ptr
  %1058 = load i64, ptr %1057, align 8
  %1059 = xor i64 %1058, -7046029254386353131
  %1060 = zext i64 %1056 to i128
  %1061 = zext i64 %1059 to i128
  %1062 = mul nuw i128 %1061, %1060
  %1063 = lshr i128 %1062, 64
  %1064 = xor i128 %1063, %1062
  %1065 = trunc i128 %1064 to i64
  %1066 = xor i64 %1052, %1065
  %1067 = add nsw i64 %1046, -1
  %1068 = add i64 %1047, 1
  %1069 = mul i64 %1066, -2960836687051489901
  %1070 = lshr i64 %1069, 49
  %1071 = and i64 %1070, %687
  %1072 = mul nuw nsw i64 %1071, 24
  %1073 = add nsw i64 %1072, %686
  %1074 = load <2 x i64>, ptr %1054, align 8
  %1075 = inttoptr i64 %1073 to ptr
  store <2 x i64> %1074, ptr %1075, align 8
  %1076 = load i64, ptr %1051, align 8
  %1077 = add i64 %1073, 16
  %1078 = inttoptr i64 %1077 to ptr
  store i64 %1076, ptr %1078, align 8
  %1079 = icmp samesign ugt i64 %1046, 1
  br i1 %1079, label %1045, label %980
1080:
  %1081 = phi i64 [ %1101, %1080 ], [ 0, %980 ]
  %1082 = mul nuw nsw i64 %1081, 24
  %1083 = add nsw i64 %1082, %130
  %1084 = add i64 %1083, 16
  %1085 = inttoptr i64 %1084 to ptr
  %1086 = load i64, ptr %1085, align 8
  %1087 = add i64 %1083, 8
  %1088 = inttoptr i64 %1083 to ptr
  %1089 = load i64, ptr %1088, align 8
  %1090 = xor i64 %1089, -2960836687051489901
  %1091 = inttoptr i64 %1087 to ptr
  %1092 = load i64, ptr %1091, align 8
  %1093 = xor i64 %1092, -7046029254386353131
  %1094 = zext i64 %1090 to i128
  %1095 = zext i64 %1093 to i128
  %1096 = mul nuw i128 %1095, %1094
  %1097 = lshr i128 %1096, 64
  %1098 = xor i128 %1097, %1096
  %1099 = trunc i128 %1098 to i64
  %1100 = xor i64 %1086, %1099
  %1101 = add nuw nsw i64 %1081, 1
  %1102 = mul i64 %1100, -2960836687051489901
  %1103 = lshr i64 %1102, 49
  %1104 = and i64 %1103, %687
  %1105 = mul nuw nsw i64 %1104, 24
  %1106 = add nsw i64 %1105, %686
  %1107 = shl i64 %1081, 3
  %1108 = add i64 %1107, %685
  %1109 = inttoptr i64 %1108 to ptr
  store i64 %1106, ptr %1109, align 8
  %1110 = icmp eq i64 %433, %1101
  br i1 %1110, label %1111, label %1080
1111:
  %1112 = urem i64 %433, 60
  %1113 = icmp ne i64 %1112, 0
  %1114 = udiv i64 %433, 60
  %1115 = zext i1 %1113 to i64
  %1116 = add nuw nsw i64 %1114, %1115
  %1117 = icmp eq i64 %1116, 0
  br i1 %1117, label %1699, label %1118
1118:
  %1119 = sub nsw i64 64, %977
  br label %1120
1120:
  %1121 = phi i64 [ 0, %1118 ], [ %1043, %1042 ]
  %1122 = phi i64 [ %1116, %1118 ], [ %1124, %1042 ]
  %1123 = phi i64 [ 0, %1118 ], [ %1125, %1042 ]
  %1124 = add nsw i64 %1122, -1
  %1125 = add i64 %1123, 60
  %1126 = tail call i64 @llvm.smin.i64(i64 %1125, i64 %433)
  %1127 = sub i64 %1126, %1123
  %1128 = icmp slt i64 %1127, 1
  br i1 %1128, label %1042, label %1129
1129:
  %1130 = phi i64 [ %1161, %1129 ], [ 0, %1120 ]
  %1131 = phi i64 [ %1133, %1129 ], [ %1127, %1120 ]
  %1132 = phi i64 [ %1134, %1129 ], [ %1123, %1120 ]
  %1133 = add nsw i64 %1131, -1
  %1134 = add i64 %1132, 1
  %1135 = shl i64 %1132, 3
  %1136 = add i64 %1135, %685
  %1137 = inttoptr i64 %1136 to ptr
  %1138 = load i64, ptr %1137, align 8
  %1139 = mul nsw i64 %1132, 24
  %1140 = add nsw i64 %1139, %130
  %1141 = inttoptr i64 %1140 to ptr
  %1142 = load <2 x i64>, ptr %1141, align 8
  %1143 = inttoptr i64 %1138 to ptr
  %1144 = load <2 x i64>, ptr %1143, align 8
  %1145 = icmp ne <2 x i64> %1142, %1144
  %1146 = bitcast <2 x i1> %1145 to i2
  %1147 = add i64 %1140, 16
  %1148 = inttoptr i64 %1147 to ptr
  %1149 = load i64, ptr %1148, align 8
  %1150 = add i64 %1138, 16
  %1151 = inttoptr i64 %1150 to ptr
  %1152 = load i64, ptr %1151, align 8
  %1153 = icmp ne i64 %1149, %1152
  %1154 = zext i1 %1153 to i2
  %1155 = or i2 %1154, %1146
  %1156 = icmp ne i2 %1155, 0
  %1157 = zext i1 %1156 to i64
  store <2 x i64> %1142, ptr %1143, align 8
  %1158 = load i64, ptr %1148, align 8
  store i64 %1158, ptr %1151, align 8
  %1159 = sub nsw i64 %1132, %1123
  %1160 = shl nuw i64 %1157, %1159
  %1161 = or i64 %1160, %1130
  %1162 = icmp samesign ugt i64 %1131, 1
  br i1 %1162, label %1129, label %982
1163:
  %1164 = load i64, ptr %21, align 8
  %1165 = load i64, ptr %37, align 8
  %1166 = load i64, ptr %38, align 8
  %1167 = sub i64 %435, %683
  %1168 = icmp slt i64 %1167, 1
  br i1 %1168, label %1205, label %1317
1169:
  %1170 = add nsw i64 %1318, -1
  %1171 = add i64 %1319, 1
  %1172 = mul i64 %1203, -2960836687051489901
  %1173 = lshr i64 %1172, 49
  %1174 = and i64 %1173, %687
  %1175 = shl nuw nsw i64 %1174, 5
  %1176 = add nsw i64 %1175, %686
  %1177 = inttoptr i64 %1321 to ptr
  %1178 = load <4 x i64>, ptr %1177, align 8
  %1179 = inttoptr i64 %1176 to ptr
  store <4 x i64> %1178, ptr %1179, align 8
  %1180 = icmp sgt i64 %1318, 1
  br i1 %1180, label %1317, label %1205
1181:
  %1182 = phi i64 [ -7046029254386353131, %1317 ], [ %1203, %1181 ]
  %1183 = phi i64 [ 2, %1317 ], [ %1185, %1181 ]
  %1184 = phi i64 [ 0, %1317 ], [ %1186, %1181 ]
  %1185 = add nsw i64 %1183, -1
  %1186 = add nuw nsw i64 %1184, 2
  %1187 = shl i64 %1184, 3
  %1188 = add i64 %1187, %1321
  %1189 = inttoptr i64 %1188 to ptr
  %1190 = load i64, ptr %1189, align 8
  %1191 = xor i64 %1190, -2960836687051489901
  %1192 = add i64 %1322, %1187
  %1193 = inttoptr i64 %1192 to ptr
  %1194 = load i64, ptr %1193, align 8
  %1195 = add nuw nsw i64 %1184, -7046029254386353131
  %1196 = xor i64 %1194, %1195
  %1197 = zext i64 %1191 to i128
  %1198 = zext i64 %1196 to i128
  %1199 = mul nuw i128 %1198, %1197
  %1200 = lshr i128 %1199, 64
  %1201 = xor i128 %1200, %1199
  %1202 = trunc i128 %1201 to i64
  %1203 = xor i64 %1182, %1202
  %1204 = icmp samesign ugt i64 %1183, 1
  br i1 %1204, label %1181, label %1169
1205:
  %1206 = icmp sgt i64 %433, 0
  br i1 %1206, label %1323, label %1699
1207:
  %1208 = add nuw nsw i64 %1324, 1
  %1209 = mul i64 %1240, -2960836687051489901
  %1210 = lshr i64 %1209, 49
  %1211 = and i64 %1210, %687
  %1212 = shl nuw nsw i64 %1211, 5
  %1213 = add nsw i64 %1212, %686
  %1214 = shl i64 %1324, 3
  %1215 = add i64 %1214, %685
  %1216 = inttoptr i64 %1215 to ptr
  store i64 %1213, ptr %1216, align 8
  %1217 = icmp eq i64 %433, %1208
  br i1 %1217, label %1242, label %1323
1218:
  %1219 = phi i64 [ -7046029254386353131, %1323 ], [ %1240, %1218 ]
  %1220 = phi i64 [ 2, %1323 ], [ %1222, %1218 ]
  %1221 = phi i64 [ 0, %1323 ], [ %1223, %1218 ]
  %1222 = add nsw i64 %1220, -1
  %1223 = add nuw nsw i64 %1221, 2
  %1224 = shl i64 %1221, 3
  %1225 = add i64 %1224, %1326
  %1226 = inttoptr i64 %1225 to ptr
  %1227 = load i64, ptr %1226, align 8
  %1228 = xor i64 %1227, -2960836687051489901
  %1229 = add i64 %1327, %1224
  %1230 = inttoptr i64 %1229 to ptr
  %1231 = load i64, ptr %1230, align 8
  %1232 = add nuw nsw i64 %1221, -7046029254386353131
  %1233 = xor i64 %1231, %1232
  %1234 = zext i64 %1228 to i128
  %1235 = zext i64 %1233 to i128
  %1236 = mul nuw i128 %1235, %1234
  %1237 = lshr i128 %1236, 64
  %1238 = xor i128 %1237, %1236
  %1239 = trunc i128 %1238 to i64
  %1240 = xor i64 %1219, %1239
  %1241 = icmp samesign ugt i64 %1220, 1
  br i1 %1241, label %1218, label %1207
1242:
  %1243 = urem i64 %433, 60
  %1244 = icmp ne i64 %1243, 0
  %1245 = udiv i64 %433, 60
  %1246 = zext i1 %1244 to i64
  %1247 = add nuw nsw i64 %1245, %1246
  %1248 = icmp eq i64 %1247, 0
  br i1 %1248, label %1699, label %1328
1249:
  %1250 = icmp eq i64 %1361, 0
  br i1 %1250, label %1314, label %1251
1251:
  %1252 = phi i64 [ %1290, %1259 ], [ %1331, %1249 ]
  %1253 = phi i64 [ %1261, %1259 ], [ %1361, %1249 ]
  %1254 = tail call i64 @llvm.cttz.i64(i64 %1253, i1 true)
  %1255 = add nsw i64 %1254, %1333
  %1256 = shl nsw i64 %1255, 5
  %1257 = add nsw i64 %1256, %130
  %1258 = add i64 %1257, 8
  br label %1292
1259:
  %1260 = add nsw i64 %1253, -1
  %1261 = and i64 %1260, %1253
  %1262 = lshr i64 %1312, 32
  %1263 = xor i64 %1262, %1312
  %1264 = mul i64 %1263, -2960836687051489901
  %1265 = lshr i64 %1264, 32
  %1266 = xor i64 %1265, %1264
  %1267 = mul i64 %1266, -2960836687051489901
  %1268 = lshr i64 %1267, 32
  %1269 = xor i64 %1268, %1267
  %1270 = or i64 %1269, 4294967296
  %1271 = shl i64 %1252, 3
  %1272 = add i64 %1271, %684
  %1273 = inttoptr i64 %1272 to ptr
  store i64 %1270, ptr %1273, align 8
  %1274 = lshr i64 %1270, %1329
  %1275 = shl nsw i64 %1274, 6
  %1276 = add nsw i64 %1275, %1165
  %1277 = inttoptr i64 %1276 to ptr
  tail call void @llvm.prefetch.p0(ptr %1277, i32 0, i32 3, i32 1)
  %1278 = shl nsw i64 %1252, 5
  %1279 = add nsw i64 %1278, %130
  %1280 = inttoptr i64 %1257 to ptr
  %1281 = load <4 x i64>, ptr %1280, align 8
  %1282 = inttoptr i64 %1279 to ptr
  store <4 x i64> %1281, ptr %1282, align 8
  %1283 = shl i64 %1255, 2
  %1284 = add i64 %1283, %131
  %1285 = inttoptr i64 %1284 to ptr
  %1286 = load i32, ptr %1285, align 4
  %1287 = shl i64 %1252, 2
  %1288 = add i64 %1287, %131
  %1289 = inttoptr i64 %1288 to ptr
  store i32 %1286, ptr %1289, align 4
  %1290 = add nsw i64 %1252, 1
  %1291 = icmp eq i64 %1261, 0
  br i1 %1291, label %1314, label %1251
1292:
  %1293 = phi i64 [ -7046029254386353131, %1251 ], [ %1312, %1292 ]
  %1294 = phi i64 [ 2, %1251 ], [ %1296, %1292 ]
  %1295 = phi i64 [ 0, %1251 ], [ %1297, %1292 ]
  %1296 = add nsw i64 %1294, -1
  %1297 = add nuw nsw i64 %1295, 2
  %1298 = shl i64 %1295, 3
  %1299 = add i64 %1298, %1257
  %1300 = inttoptr i64 %1299 to ptr
  %1301 = load i64, ptr %1300, align 8
  %1302 = xor i64 %1301, -2960836687051489901
  %1303 = add i64 %1258, %1298
  %1304 = inttoptr i64 %1303 to ptr
  %1305 = load i64, ptr %1304, align 8
  %1306 = xor i64 %1305, %1293
  %1307 = zext i64 %1302 to i128
  %1308 = zext i64 %1306 to i128
  %1309 = mul nuw i128 %1308, %1307
  %1310 = lshr i128 %1309, 64
  %1311 = xor i128 %1310, %1309
  %1312 = trunc i128 %1311 to i64
  %1313 = icmp samesign ugt i64 %1294, 1
  br i1 %1313, label %1292, label %1259
1314:
  %1315 = phi i64 [ %1331, %1249 ], [ %1331, %1330 ], [ %1290, %1259 ]
  %1316 = icmp sgt i64 %1332, 1
  br i1 %1316, label %1330, label %1699
1317:
  %1318 = phi i64 [ %1170, %1169 ], [ %1167, %1163 ]
  %1319 = phi i64 [ %1171, %1169 ], [ %683, %1163 ]
  %1320 = shl nsw i64 %1319, 5
  %1321 = add nsw i64 %1320, %1164
  %1322 = add i64 %1321, 8
  br label %1181
1323:
  %1324 = phi i64 [ %1208, %1207 ], [ 0, %1205 ]
  %1325 = shl nsw i64 %1324, 5
  %1326 = add nsw i64 %1325, %130
  %1327 = add i64 %1326, 8
  br label %1218
1328:
  %1329 = sub nsw i64 64, %1166
  br label %1330
1330:
  %1331 = phi i64 [ 0, %1328 ], [ %1315, %1314 ]
  %1332 = phi i64 [ %1247, %1328 ], [ %1334, %1314 ]
  %1333 = phi i64 [ 0, %1328 ], [ %1335, %1314 ]
  %1334 = add nsw i64 %1332, -1
  %1335 = add i64 %1333, 60
  %1336 = tail call i64 @llvm.smin.i64(i64 %1335, i64 %433)
  %1337 = sub i64 %1336, %1333
  %1338 = icmp slt i64 %1337, 1
  br i1 %1338, label %1314, label %1339
1339:
  %1340 = phi i64 [ %1361, %1339 ], [ 0, %1330 ]
  %1341 = phi i64 [ %1343, %1339 ], [ %1337, %1330 ]
  %1342 = phi i64 [ %1344, %1339 ], [ %1333, %1330 ]
  %1343 = add nsw i64 %1341, -1
  %1344 = add i64 %1342, 1
  %1345 = shl i64 %1342, 3
  %1346 = add i64 %1345, %685
  %1347 = inttoptr i64 %1346 to ptr
  %1348 = load i64, ptr %1347, align 8
  %1349 = shl nsw i64 %1342, 5
  %1350 = add nsw i64 %1349, %130
  %1351 = inttoptr i64 %1350 to ptr
  %1352 = load <4 x i64>, ptr %1351, align 8
  %1353 = inttoptr i64 %1348 to ptr
  %1354 = load <4 x i64>, ptr %1353, align 8
  %1355 = icmp ne <4 x i64> %1352, %1354
  %1356 = bitcast <4 x i1> %1355 to i4
  %1357 = icmp ne i4 %1356, 0
  %1358 = zext i1 %1357 to i64
  store <4 x i64> %1352, ptr %1353, align 8
  %1359 = sub nsw i64 %1342, %1333
  %1360 = shl nuw i64 %1358, %1359
  %1361 = or i64 %1360, %1340
  %1362 = icmp samesign ugt i64 %1341, 1
  br i1 %1362, label %1339, label %1249
1363:
  %1364 = shl i64 %430, 3
  %1365 = load i64, ptr %21, align 8
  %1366 = load i64, ptr %37, align 8
  %1367 = load i64, ptr %38, align 8
  %1368 = sub i64 %435, %683
  %1369 = icmp slt i64 %1368, 1
  br i1 %1369, label %1387, label %1370
1370:
  %1371 = and i64 %430, 1
  %1372 = icmp eq i64 %1371, 0
  %1373 = add nsw i64 %1364, -8
  %1374 = and i64 %430, 2
  %1375 = icmp eq i64 %1374, 0
  br label %1595
1376:
  %1377 = add i64 %1373, %1601
  %1378 = inttoptr i64 %1377 to ptr
  %1379 = load i64, ptr %1378, align 8
  %1380 = mul i64 %1379, -2960836687051489901
  %1381 = lshr i64 %1380, 49
  br label %1382
1382:
  %1383 = phi i64 [ %1381, %1376 ], [ 9861, %1595 ]
  %1384 = and i64 %1383, %687
  %1385 = mul i64 %1384, %1364
  %1386 = add nsw i64 %1385, %686
  br i1 %1375, label %1606, label %1602
1387:
  %1388 = icmp sgt i64 %433, 0
  br i1 %1388, label %1389, label %1699
1389:
  %1390 = and i64 %430, 1
  %1391 = icmp eq i64 %1390, 0
  %1392 = add nsw i64 %1364, -8
  %1393 = icmp slt i64 %430, 2
  %1394 = add nsw i64 %430, -1
  %1395 = and i64 %1394, -9223372036854775807
  %1396 = icmp eq i64 %1395, 1
  %1397 = lshr i64 %1394, 1
  %1398 = zext i1 %1396 to i64
  %1399 = add nuw nsw i64 %1397, %1398
  %1400 = icmp eq i64 %1399, 0
  %1401 = select i1 %1393, i1 true, i1 %1400
  br label %1616
1402:
  %1403 = add i64 %1620, %1392
  %1404 = inttoptr i64 %1403 to ptr
  %1405 = load i64, ptr %1404, align 8
  br label %1406
1406:
  %1407 = phi i64 [ %1405, %1402 ], [ -7046029254386353131, %1616 ]
  br i1 %1401, label %1408, label %1419
1408:
  %1409 = phi i64 [ %1407, %1406 ], [ %1443, %1421 ]
  %1410 = mul i64 %1409, -2960836687051489901
  %1411 = lshr i64 %1410, 49
  %1412 = and i64 %1411, %687
  %1413 = mul i64 %1412, %1364
  %1414 = add nsw i64 %1413, %686
  %1415 = shl i64 %1617, 3
  %1416 = add i64 %1415, %685
  %1417 = inttoptr i64 %1416 to ptr
  store i64 %1414, ptr %1417, align 8
  %1418 = icmp eq i64 %1618, %433
  br i1 %1418, label %1445, label %1616
1419:
  %1420 = add i64 %1620, 8
  br label %1421
1421:
  %1422 = phi i64 [ %1407, %1419 ], [ %1443, %1421 ]
  %1423 = phi i64 [ %1399, %1419 ], [ %1425, %1421 ]
  %1424 = phi i64 [ 0, %1419 ], [ %1426, %1421 ]
  %1425 = add nsw i64 %1423, -1
  %1426 = add nuw i64 %1424, 2
  %1427 = shl i64 %1424, 3
  %1428 = add i64 %1427, %1620
  %1429 = inttoptr i64 %1428 to ptr
  %1430 = load i64, ptr %1429, align 8
  %1431 = xor i64 %1430, -2960836687051489901
  %1432 = add i64 %1420, %1427
  %1433 = inttoptr i64 %1432 to ptr
  %1434 = load i64, ptr %1433, align 8
  %1435 = add i64 %1424, -7046029254386353131
  %1436 = xor i64 %1434, %1435
  %1437 = zext i64 %1431 to i128
  %1438 = zext i64 %1436 to i128
  %1439 = mul nuw i128 %1438, %1437
  %1440 = lshr i128 %1439, 64
  %1441 = xor i128 %1440, %1439
  %1442 = trunc i128 %1441 to i64
  %1443 = xor i64 %1422, %1442
  %1444 = icmp sgt i64 %1423, 1
  br i1 %1444, label %1421, label %1408
1445:
  %1446 = urem i64 %433, 60
  %1447 = icmp ne i64 %1446, 0
  %1448 = udiv i64 %433, 60
  %1449 = zext i1 %1447 to i64
  %1450 = add nuw nsw i64 %1448, %1449
  %1451 = icmp eq i64 %1450, 0
  br i1 %1451, label %1699, label %1621
1452:
  %1453 = phi i64 [ 0, %1621 ], [ %1593, %1592 ]
  %1454 = phi i64 [ %1450, %1621 ], [ %1456, %1592 ]
  %1455 = phi i64 [ 0, %1621 ], [ %1457, %1592 ]
  %1456 = add nsw i64 %1454, -1
  %1457 = add i64 %1455, 60
  %1458 = tail call i64 @llvm.smin.i64(i64 %1457, i64 %433)
  %1459 = sub i64 %1458, %1455
  %1460 = icmp slt i64 %1459, 1
  br i1 %1460, label %1592, label %1634
1461:
  br i1 %1626, label %1517, label %1462
1462:
  %1463 = phi i64 [ %1493, %1462 ], [ 0, %1461 ]
  %1464 = phi i64 [ %1492, %1462 ], [ 0, %1461 ]
  %1465 = shl nsw i64 %1463, 3
  %1466 = add nsw i64 %1465, %1645
  %1467 = add nsw i64 %1465, %1643
  %1468 = inttoptr i64 %1466 to ptr
  %1469 = load <4 x i64>, ptr %1468, align 8
  %1470 = add i64 %1466, 32
  %1471 = inttoptr i64 %1470 to ptr
  %1472 = load <4 x i64>, ptr %1471, align 8
  %1473 = add i64 %1466, 64
  %1474 = inttoptr i64 %1473 to ptr
  %1475 = load <4 x i64>, ptr %1474, align 8
  %1476 = inttoptr i64 %1467 to ptr
  %1477 = load <4 x i64>, ptr %1476, align 8
  %1478 = add i64 %1467, 32
  %1479 = inttoptr i64 %1478 to ptr
  %1480 = load <4 x i64>, ptr %1479, align 8
  %1481 = add i64 %1467, 64
  %1482 = inttoptr i64 %1481 to ptr
  %1483 = load <4 x i64>, ptr %1482, align 8
  %1484 = icmp ne <4 x i64> %1469, %1477
  %1485 = icmp ne <4 x i64> %1472, %1480
  %1486 = or <4 x i1> %1484, %1485
  %1487 = icmp ne <4 x i64> %1475, %1483
  %1488 = or <4 x i1> %1486, %1487
  %1489 = bitcast <4 x i1> %1488 to i4
  %1490 = icmp ne i4 %1489, 0
  %1491 = zext i1 %1490 to i64
  %1492 = or i64 %1464, %1491
  %1493 = add nuw nsw i64 %1463, 12
  %1494 = icmp slt i64 %1493, %1625
  br i1 %1494, label %1462, label %1517
1495:
  br i1 %1624, label %1504, label %1496
1496:
  %1497 = inttoptr i64 %1645 to ptr
  %1498 = load <2 x i64>, ptr %1497, align 8
  %1499 = inttoptr i64 %1643 to ptr
  %1500 = load <2 x i64>, ptr %1499, align 8
  %1501 = icmp ne <2 x i64> %1498, %1500
  %1502 = bitcast <2 x i1> %1501 to i2
  %1503 = zext i2 %1502 to i64
  br label %1504
1504:
  %1505 = phi i64 [ 16, %1496 ], [ 0, %1495 ]
  %1506 = phi i64 [ %1503, %1496 ], [ 0, %1495 ]
  br i1 %1391, label %1549, label %1507
1507:
  %1508 = add i64 %1505, %1645
  %1509 = inttoptr i64 %1508 to ptr
  %1510 = load i64, ptr %1509, align 8
  %1511 = add i64 %1505, %1643
  %1512 = inttoptr i64 %1511 to ptr
  %1513 = load i64, ptr %1512, align 8
  %1514 = icmp ne i64 %1510, %1513
  %1515 = zext i1 %1514 to i64
  %1516 = or i64 %1506, %1515
  br label %1549
1517:
  %1518 = phi i64 [ 0, %1461 ], [ %1492, %1462 ]
  %1519 = add nsw i64 %1645, %1627
  %1520 = add nsw i64 %1643, %1627
  %1521 = inttoptr i64 %1519 to ptr
  %1522 = load <4 x i64>, ptr %1521, align 8
  %1523 = add i64 %1519, %1631
  %1524 = inttoptr i64 %1523 to ptr
  %1525 = load <4 x i64>, ptr %1524, align 8
  %1526 = add i64 %1519, %1632
  %1527 = inttoptr i64 %1526 to ptr
  %1528 = load <4 x i64>, ptr %1527, align 8
  %1529 = inttoptr i64 %1520 to ptr
  %1530 = load <4 x i64>, ptr %1529, align 8
  %1531 = add i64 %1520, %1631
  %1532 = inttoptr i64 %1531 to ptr
  %1533 = load <4 x i64>, ptr %1532, align 8
  %1534 = add i64 %1520, %1632
  %1535 = inttoptr i64 %1534 to ptr
  %1536 = load <4 x i64>, ptr %1535, align 8
  %1537 = inttoptr i64 %1645 to ptr
  %1538 = load <4 x i64>, ptr %1537, align 8
  %1539 = inttoptr i64 %1643 to ptr
  store <4 x i64> %1538, ptr %1539, align 8
  %1540 = icmp ne <4 x i64> %1522, %1530
  %1541 = icmp ne <4 x i64> %1525, %1533
  %1542 = or <4 x i1> %1540, %1541
  %1543 = icmp ne <4 x i64> %1528, %1536
  %1544 = or <4 x i1> %1542, %1543
  %1545 = bitcast <4 x i1> %1544 to i4
  %1546 = icmp ne i4 %1545, 0
  %1547 = zext i1 %1546 to i64
  %1548 = or i64 %1518, %1547
  br label %1549
1549:
  %1550 = phi i64 [ %1516, %1507 ], [ %1506, %1504 ], [ %1548, %1517 ]
  %1551 = phi i64 [ 0, %1507 ], [ 0, %1504 ], [ 4, %1517 ]
  %1552 = icmp ne i64 %1550, 0
  %1553 = zext i1 %1552 to i64
  br i1 %1624, label %1562, label %1554
1554:
  %1555 = shl nuw nsw i64 %1551, 3
  %1556 = add nsw i64 %1555, %1645
  %1557 = add nsw i64 %1555, %1643
  %1558 = inttoptr i64 %1556 to ptr
  %1559 = load <2 x i64>, ptr %1558, align 8
  %1560 = inttoptr i64 %1557 to ptr
  store <2 x i64> %1559, ptr %1560, align 8
  %1561 = or disjoint i64 %1551, 2
  br label %1562
1562:
  %1563 = phi i64 [ %1561, %1554 ], [ %1551, %1549 ]
  br i1 %1391, label %1571, label %1564
1564:
  %1565 = shl nuw nsw i64 %1563, 3
  %1566 = add i64 %1565, %1645
  %1567 = inttoptr i64 %1566 to ptr
  %1568 = load i64, ptr %1567, align 8
  %1569 = add i64 %1565, %1643
  %1570 = inttoptr i64 %1569 to ptr
  store i64 %1568, ptr %1570, align 8
  br label %1571
1571:
  %1572 = sub nsw i64 %1637, %1455
  %1573 = shl nuw i64 %1553, %1572
  %1574 = or i64 %1573, %1635
  %1575 = icmp samesign ugt i64 %1636, 1
  br i1 %1575, label %1634, label %1576
1576:
  %1577 = icmp eq i64 %1574, 0
  br i1 %1577, label %1592, label %1578
1578:
  %1579 = phi i64 [ %1584, %1689 ], [ %1574, %1576 ]
  %1580 = phi i64 [ %1697, %1689 ], [ %1453, %1576 ]
  %1581 = tail call i64 @llvm.cttz.i64(i64 %1579, i1 true)
  %1582 = add nsw i64 %1581, %1455
  %1583 = add nsw i64 %1579, -1
  %1584 = and i64 %1583, %1579
  %1585 = mul nsw i64 %1582, %1364
  %1586 = add nsw i64 %1585, %130
  br i1 %1391, label %1646, label %1587
1587:
  %1588 = add i64 %1586, %1392
  %1589 = inttoptr i64 %1588 to ptr
  %1590 = load i64, ptr %1589, align 8
  %1591 = xor i64 %1590, -7046029254386353131
  br label %1646
1592:
  %1593 = phi i64 [ %1453, %1576 ], [ %1453, %1452 ], [ %1697, %1689 ]
  %1594 = icmp sgt i64 %1454, 1
  br i1 %1594, label %1452, label %1699
1595:
  %1596 = phi i64 [ %1368, %1370 ], [ %1598, %1614 ]
  %1597 = phi i64 [ %683, %1370 ], [ %1599, %1614 ]
  %1598 = add nsw i64 %1596, -1
  %1599 = add i64 %1597, 1
  %1600 = mul nsw i64 %1597, %1364
  %1601 = add nsw i64 %1600, %1365
  br i1 %1372, label %1382, label %1376
1602:
  %1603 = inttoptr i64 %1601 to ptr
  %1604 = load <2 x i64>, ptr %1603, align 8
  %1605 = inttoptr i64 %1386 to ptr
  store <2 x i64> %1604, ptr %1605, align 8
  br label %1606
1606:
  %1607 = phi i64 [ 16, %1602 ], [ 0, %1382 ]
  br i1 %1372, label %1614, label %1608
1608:
  %1609 = add i64 %1607, %1601
  %1610 = inttoptr i64 %1609 to ptr
  %1611 = load i64, ptr %1610, align 8
  %1612 = add i64 %1607, %1386
  %1613 = inttoptr i64 %1612 to ptr
  store i64 %1611, ptr %1613, align 8
  br label %1614
1614:
  %1615 = icmp samesign ugt i64 %1596, 1
  br i1 %1615, label %1595, label %1387
1616:
  %1617 = phi i64 [ 0, %1389 ], [ %1618, %1408 ]
  %1618 = add nuw nsw i64 %1617, 1
  %1619 = mul nsw i64 %1617, %1364
  %1620 = add nsw i64 %1619, %130
  br i1 %1391, label %1406, label %1402
1621:
  %1622 = icmp sgt i64 %430, 3
  %1623 = and i64 %430, 2
  %1624 = icmp eq i64 %1623, 0
  %1625 = tail call i64 @llvm.usub.sat.i64(i64 %430, i64 12)
  %1626 = icmp ult i64 %430, 13
  %1627 = shl nsw i64 %1625, 3
  %1628 = sub nsw i64 %430, %1625
  %1629 = add nsw i64 %1628, -4
  %1630 = shl i64 %1629, 2
  %1631 = and i64 %1630, -8
  %1632 = shl i64 %1629, 3
  %1633 = sub nsw i64 64, %1367
  br label %1452
1634:
  %1635 = phi i64 [ %1574, %1571 ], [ 0, %1452 ]
  %1636 = phi i64 [ %1638, %1571 ], [ %1459, %1452 ]
  %1637 = phi i64 [ %1639, %1571 ], [ %1455, %1452 ]
  %1638 = add nsw i64 %1636, -1
  %1639 = add i64 %1637, 1
  %1640 = shl i64 %1637, 3
  %1641 = add i64 %1640, %685
  %1642 = inttoptr i64 %1641 to ptr
  %1643 = load i64, ptr %1642, align 8
  %1644 = mul nsw i64 %1637, %1364
  %1645 = add nsw i64 %1644, %130
  br i1 %1622, label %1461, label %1495
1646:
  %1647 = phi i64 [ %1591, %1587 ], [ -7046029254386353131, %1578 ]
  %1648 = lshr i64 %1647, 32
  %1649 = xor i64 %1648, %1647
  %1650 = mul i64 %1649, -2960836687051489901
  %1651 = lshr i64 %1650, 32
  %1652 = xor i64 %1651, %1650
  %1653 = mul i64 %1652, -2960836687051489901
  %1654 = lshr i64 %1653, 32
  %1655 = xor i64 %1654, %1653
  %1656 = or i64 %1655, 4294967296
  %1657 = shl i64 %1580, 3
  %1658 = add i64 %1657, %684
  %1659 = inttoptr i64 %1658 to ptr
  store i64 %1656, ptr %1659, align 8
  %1660 = lshr i64 %1656, %1633
  %1661 = shl nsw i64 %1660, 6
  %1662 = add nsw i64 %1661, %1366
  %1663 = inttoptr i64 %1662 to ptr
  tail call void @llvm.prefetch.p0(ptr %1663, i32 0, i32 3, i32 1)
  %1664 = mul nsw i64 %1580, %1364
  %1665 = add nsw i64 %1664, %130
  br i1 %1622, label %1666, label %1670
1666:
  %1667 = inttoptr i64 %1586 to ptr
  %1668 = load <4 x i64>, ptr %1667, align 8
  %1669 = inttoptr i64 %1665 to ptr
  store <4 x i64> %1668, ptr %1669, align 8
  br label %1670
1670:
  %1671 = phi i64 [ 0, %1646 ], [ 4, %1666 ]
  br i1 %1624, label %1680, label %1672
1672:
  %1673 = shl nuw nsw i64 %1671, 3
  %1674 = add nsw i64 %1673, %1586
  %1675 = add nsw i64 %1673, %1665
  %1676 = inttoptr i64 %1674 to ptr
  %1677 = load <2 x i64>, ptr %1676, align 8
  %1678 = inttoptr i64 %1675 to ptr
  store <2 x i64> %1677, ptr %1678, align 8
  %1679 = or disjoint i64 %1671, 2
  br label %1680
1680:
  %1681 = phi i64 [ %1679, %1672 ], [ %1671, %1670 ]
  br i1 %1391, label %1689, label %1682
1682:
  %1683 = shl nuw nsw i64 %1681, 3
  %1684 = add i64 %1683, %1586
  %1685 = inttoptr i64 %1684 to ptr
  %1686 = load i64, ptr %1685, align 8
  %1687 = add i64 %1683, %1665
  %1688 = inttoptr i64 %1687 to ptr
  store i64 %1686, ptr %1688, align 8
  br label %1689
1689:
  %1690 = shl i64 %1582, 2
  %1691 = add i64 %1690, %131
  %1692 = inttoptr i64 %1691 to ptr
  %1693 = load i32, ptr %1692, align 4
  %1694 = shl i64 %1580, 2
  %1695 = add i64 %1694, %131
  %1696 = inttoptr i64 %1695 to ptr
  store i32 %1693, ptr %1696, align 4
  %1697 = add nsw i64 %1580, 1
  %1698 = icmp eq i64 %1584, 0
  br i1 %1698, label %1592, label %1578
1699:
  %1700 = phi i64 [ 0, %1387 ], [ %873, %872 ], [ %433, %451 ], [ %739, %738 ], [ %1043, %1042 ], [ 0, %772 ], [ 0, %694 ], [ 0, %932 ], [ 0, %817 ], [ 0, %1111 ], [ 0, %980 ], [ 0, %1242 ], [ 0, %1205 ], [ %433, %457 ], [ 0, %1445 ], [ %433, %663 ], [ %1593, %1592 ], [ %1315, %1314 ]
  store i64 %1700, ptr %30, align 8
  store i64 %435, ptr %10, align 8
  %1701 = load i64, ptr %5, align 8
  %1702 = sub nsw i64 %1701, %431
  store i64 %1702, ptr %5, align 8
  %1703 = load i64, ptr %39, align 8
  %1704 = add nsw i64 %1703, %432
  store i64 %1704, ptr %39, align 8
  br label %1752
1705:
  %1706 = phi i64 [ %1713, %1705 ], [ 0, %348 ]
  %1707 = shl nsw i64 %1706, 3
  %1708 = add nsw i64 %1707, %152
  %1709 = add nsw i64 %1707, %355
  %1710 = inttoptr i64 %1708 to ptr
  %1711 = load <4 x i64>, ptr %1710, align 8
  %1712 = inttoptr i64 %1709 to ptr
  store <4 x i64> %1711, ptr %1712, align 8
  %1713 = add nuw nsw i64 %1706, 4
  %1714 = add nuw nsw i64 %1706, 8
  %1715 = icmp sgt i64 %1714, %336
  br i1 %1715, label %1716, label %1705
1716:
  %1717 = phi i64 [ 0, %348 ], [ %1713, %1705 ]
  %1718 = and i64 %336, 2
  %1719 = icmp eq i64 %1718, 0
  br i1 %1719, label %1728, label %1720
1720:
  %1721 = shl nsw i64 %1717, 3
  %1722 = add nsw i64 %1721, %152
  %1723 = add nsw i64 %1721, %355
  %1724 = inttoptr i64 %1722 to ptr
  %1725 = load <2 x i64>, ptr %1724, align 8
  %1726 = inttoptr i64 %1723 to ptr
  store <2 x i64> %1725, ptr %1726, align 8
  %1727 = add nsw i64 %1717, 2
  br label %1728
1728:
  %1729 = phi i64 [ %1727, %1720 ], [ %1717, %1716 ]
  br i1 %338, label %1737, label %1730
1730:
  %1731 = shl i64 %1729, 3
  %1732 = add i64 %1731, %152
  %1733 = inttoptr i64 %1732 to ptr
  %1734 = load i64, ptr %1733, align 8
  %1735 = add i64 %1731, %355
  %1736 = inttoptr i64 %1735 to ptr
  store i64 %1734, ptr %1736, align 8
  br label %1737
1737:
  store i64 0, ptr %3, align 8
  call fastcc void @1(ptr %3, ptr nonnull %0, i64 %154, i64 %156)
  %1738 = load i64, ptr %3, align 8
  br label %391
1739:
  %1740 = add nsw i64 %392, %147
  %1741 = add nsw i64 %146, 1
  %1742 = load i64, ptr %6, align 8
  %1743 = inttoptr i64 %1742 to ptr
  %1744 = load i64, ptr %1743, align 8
  %1745 = icmp eq i64 %1744, 0
  %1746 = icmp slt i64 %1741, %48
  %1747 = select i1 %1745, i1 %1746, i1 false
  %1748 = icmp slt i64 %1740, %117
  %1749 = select i1 %1747, i1 %1748, i1 false
  %1750 = icmp slt i64 %170, 4096
  %1751 = select i1 %1749, i1 %1750, i1 false
  br i1 %1751, label %145, label %418
1752:
  %1753 = phi i64 [ %1700, %1699 ], [ 0, %428 ]
  %1754 = phi i64 [ %434, %1699 ], [ 1, %428 ]
  %1755 = load i64, ptr %19, align 8
  %1756 = load i64, ptr %20, align 8
  store ptr null, ptr %4, align 8
  call fastcc void @0(ptr %4, ptr nonnull %0, i64 %1755, i64 %1756, i64 %1753)
  %1757 = load i64, ptr %32, align 8
  %1758 = icmp eq i64 %1757, 0
  br i1 %1758, label %1999, label %1759
1759:
  %1760 = load i64, ptr %10, align 8
  %1761 = load i64, ptr %30, align 8
  %1762 = inttoptr i64 %1757 to ptr
  %1763 = load i64, ptr %1762, align 8
  %1764 = add i64 %1757, 128
  %1765 = inttoptr i64 %1764 to ptr
  %1766 = atomicrmw add ptr %1765, i64 %1761 acq_rel, align 8
  %1767 = add nsw i64 %1766, %1761
  %1768 = sub nsw i64 %1760, %1763
  %1769 = tail call i64 @llvm.smax.i64(i64 %1768, i64 %1767)
  %1770 = add i64 %1757, 8
  %1771 = inttoptr i64 %1770 to ptr
  %1772 = load i64, ptr %1771, align 8
  %1773 = icmp sgt i64 %1769, %1772
  br i1 %1773, label %1999, label %1774
1774:
  %1775 = sub i64 %1760, %47
  %1776 = icmp slt i64 %1775, 1
  br i1 %1776, label %1975, label %1777
1777:
  %1778 = add i64 %1757, 16
  %1779 = inttoptr i64 %1778 to ptr
  %1780 = add i64 %1757, 24
  %1781 = inttoptr i64 %1780 to ptr
  %1782 = add i64 %1757, 32
  %1783 = inttoptr i64 %1782 to ptr
  %1784 = add i64 %1761, -1
  br label %1979
1785:
  %1786 = load i64, ptr %20, align 8
  %1787 = shl i64 %1980, 2
  %1788 = add i64 %1786, %1787
  %1789 = inttoptr i64 %1788 to ptr
  %1790 = load i32, ptr %1789, align 4
  %1791 = zext i32 %1790 to i64
  %1792 = icmp eq i64 %1983, %1791
  br i1 %1792, label %1793, label %1960
1793:
  %1794 = phi i64 [ %1997, %1951 ], [ %1981, %1785 ]
  %1795 = phi i64 [ %1952, %1951 ], [ %1980, %1785 ]
  %1796 = load i64, ptr %19, align 8
  %1797 = load i64, ptr %0, align 8
  %1798 = shl i64 %1795, 3
  %1799 = mul i64 %1797, %1798
  %1800 = add nsw i64 %1799, %1796
  %1801 = load i64, ptr %34, align 8
  %1802 = add i64 %1801, %1798
  %1803 = inttoptr i64 %1802 to ptr
  %1804 = load i64, ptr %1803, align 8
  %1805 = load i64, ptr %40, align 8
  %1806 = add i64 %1805, %1798
  %1807 = inttoptr i64 %1806 to ptr
  %1808 = load i64, ptr %1807, align 8
  %1809 = inttoptr i64 %1808 to ptr
  %1810 = load atomic i64, ptr %1809 acquire, align 8
  %1811 = and i64 %1810, 4294967295
  %1812 = icmp eq i64 %1811, 0
  br i1 %1812, label %1987, label %1813
1813:
  %1814 = inttoptr i64 %1800 to ptr
  br label %1815
1815:
  %1816 = phi i64 [ %1811, %1813 ], [ %1850, %1839 ]
  %1817 = phi i64 [ %1810, %1813 ], [ %1849, %1839 ]
  %1818 = phi i64 [ %1808, %1813 ], [ %1847, %1839 ]
  %1819 = xor i64 %1817, %1804
  %1820 = icmp ult i64 %1819, 4294967296
  br i1 %1820, label %1821, label %1839
1821:
  %1822 = load i64, ptr %0, align 8
  %1823 = shl nsw i64 %1822, 3
  %1824 = icmp samesign ult i64 %1816, 4026531841
  br i1 %1824, label %1825, label %1830
1825:
  %1826 = load i64, ptr %21, align 8
  %1827 = add nsw i64 %1816, -1
  %1828 = mul nsw i64 %1823, %1827
  %1829 = add nsw i64 %1826, %1828
  br label %1835
1830:
  %1831 = add nsw i64 %1816, -4026531841
  %1832 = add nsw i64 %1823, 8
  %1833 = mul nsw i64 %1832, %1831
  %1834 = add nsw i64 %1833, 8
  br label %1835
1835:
  %1836 = phi i64 [ %1829, %1825 ], [ %1834, %1830 ]
  %1837 = load i64, ptr %31, align 8
  %1838 = icmp sgt i64 %1837, 3
  br i1 %1838, label %1852, label %1923
1839:
  %1840 = load i64, ptr %37, align 8
  %1841 = add nsw i64 %1818, 8
  %1842 = sub i64 %1841, %1840
  %1843 = load i64, ptr %38, align 8
  %1844 = shl i64 64, %1843
  %1845 = add nsw i64 %1844, -1
  %1846 = and i64 %1845, %1842
  %1847 = add nsw i64 %1846, %1840
  %1848 = inttoptr i64 %1847 to ptr
  %1849 = load atomic i64, ptr %1848 acquire, align 8
  %1850 = and i64 %1849, 4294967295
  %1851 = icmp eq i64 %1850, 0
  br i1 %1851, label %1987, label %1815
1852:
  %1853 = tail call i64 @llvm.usub.sat.i64(i64 %1837, i64 12)
  %1854 = icmp samesign ult i64 %1837, 13
  br i1 %1854, label %1888, label %1855
1855:
  %1856 = phi i64 [ %1886, %1855 ], [ 0, %1852 ]
  %1857 = phi i64 [ %1885, %1855 ], [ 0, %1852 ]
  %1858 = shl nsw i64 %1856, 3
  %1859 = add nsw i64 %1858, %1836
  %1860 = add nsw i64 %1858, %1800
  %1861 = inttoptr i64 %1859 to ptr
  %1862 = load <4 x i64>, ptr %1861, align 8
  %1863 = add i64 %1859, 32
  %1864 = inttoptr i64 %1863 to ptr
  %1865 = load <4 x i64>, ptr %1864, align 8
  %1866 = add i64 %1859, 64
  %1867 = inttoptr i64 %1866 to ptr
  %1868 = load <4 x i64>, ptr %1867, align 8
  %1869 = inttoptr i64 %1860 to ptr
  %1870 = load <4 x i64>, ptr %1869, align 8
  %1871 = add i64 %1860, 32
  %1872 = inttoptr i64 %1871 to ptr
  %1873 = load <4 x i64>, ptr %1872, align 8
  %1874 = add i64 %1860, 64
  %1875 = inttoptr i64 %1874 to ptr
  %1876 = load <4 x i64>, ptr %1875, align 8
  %1877 = icmp ne <4 x i64> %1862, %1870
  %1878 = icmp ne <4 x i64> %1865, %1873
  %1879 = or <4 x i1> %1877, %1878
  %1880 = icmp ne <4 x i64> %1868, %1876
  %1881 = or <4 x i1> %1879, %1880
  %1882 = bitcast <4 x i1> %1881 to i4
  %1883 = icmp ne i4 %1882, 0
  %1884 = zext i1 %1883 to i64
  %1885 = or i64 %1857, %1884
  %1886 = add nuw nsw i64 %1856, 12
  %1887 = icmp slt i64 %1886, %1853
  br i1 %1887, label %1855, label %1888
1888:
  %1889 = phi i64 [ 0, %1852 ], [ %1885, %1855 ]
  %1890 = shl nsw i64 %1853, 3
  %1891 = add nsw i64 %1890, %1836
  %1892 = add nsw i64 %1890, %1800
  %1893 = sub nsw i64 %1837, %1853
  %1894 = add nsw i64 %1893, -4
  %1895 = inttoptr i64 %1891 to ptr
  %1896 = load <4 x i64>, ptr %1895, align 8
  %1897 = shl i64 %1894, 2
  %1898 = and i64 %1897, -8
  %1899 = add i64 %1898, %1891
  %1900 = inttoptr i64 %1899 to ptr
  %1901 = load <4 x i64>, ptr %1900, align 8
  %1902 = shl i64 %1894, 3
  %1903 = add i64 %1902, %1891
  %1904 = inttoptr i64 %1903 to ptr
  %1905 = load <4 x i64>, ptr %1904, align 8
  %1906 = inttoptr i64 %1892 to ptr
  %1907 = load <4 x i64>, ptr %1906, align 8
  %1908 = add i64 %1898, %1892
  %1909 = inttoptr i64 %1908 to ptr
  %1910 = load <4 x i64>, ptr %1909, align 8
  %1911 = add i64 %1902, %1892
  %1912 = inttoptr i64 %1911 to ptr
  %1913 = load <4 x i64>, ptr %1912, align 8
  %1914 = icmp ne <4 x i64> %1896, %1907
  %1915 = icmp ne <4 x i64> %1901, %1910
  %1916 = or <4 x i1> %1914, %1915
  %1917 = icmp ne <4 x i64> %1905, %1913
  %1918 = or <4 x i1> %1916, %1917
  %1919 = bitcast <4 x i1> %1918 to i4
  %1920 = icmp ne i4 %1919, 0
  %1921 = zext i1 %1920 to i64
  %1922 = or i64 %1889, %1921
  br label %1948
1923:
  %1924 = and i64 %1837, 2
  %1925 = icmp eq i64 %1924, 0
  br i1 %1925, label %1933, label %1926
1926:
  %1927 = inttoptr i64 %1836 to ptr
  %1928 = load <2 x i64>, ptr %1927, align 8
  %1929 = load <2 x i64>, ptr %1814, align 8
  %1930 = icmp ne <2 x i64> %1928, %1929
  %1931 = bitcast <2 x i1> %1930 to i2
  %1932 = zext i2 %1931 to i64
  br label %1933
1933:
  %1934 = phi i64 [ 16, %1926 ], [ 0, %1923 ]
  %1935 = phi i64 [ %1932, %1926 ], [ 0, %1923 ]
  %1936 = and i64 %1837, 1
  %1937 = icmp eq i64 %1936, 0
  br i1 %1937, label %1948, label %1938
1938:
  %1939 = add i64 %1934, %1836
  %1940 = inttoptr i64 %1939 to ptr
  %1941 = load i64, ptr %1940, align 8
  %1942 = add i64 %1934, %1800
  %1943 = inttoptr i64 %1942 to ptr
  %1944 = load i64, ptr %1943, align 8
  %1945 = icmp ne i64 %1941, %1944
  %1946 = zext i1 %1945 to i64
  %1947 = or i64 %1935, %1946
  br label %1948
1948:
  %1949 = phi i64 [ %1922, %1888 ], [ %1947, %1938 ], [ %1935, %1933 ]
  %1950 = icmp eq i64 %1949, 0
  br i1 %1950, label %1987, label %1839
1951:
  %1952 = add i64 %1795, 1
  %1953 = load i64, ptr %20, align 8
  %1954 = shl i64 %1952, 2
  %1955 = add i64 %1953, %1954
  %1956 = inttoptr i64 %1955 to ptr
  %1957 = load i32, ptr %1956, align 4
  %1958 = zext i32 %1957 to i64
  %1959 = icmp eq i64 %1983, %1958
  br i1 %1959, label %1793, label %1960
1960:
  %1961 = phi i64 [ %1981, %1785 ], [ %1981, %1979 ], [ %1997, %1951 ], [ %1997, %1987 ]
  %1962 = phi i64 [ %1980, %1785 ], [ %1980, %1979 ], [ %1761, %1987 ], [ %1952, %1951 ]
  %1963 = load i64, ptr %1781, align 8
  %1964 = sub nsw i64 %1983, %1763
  %1965 = trunc i64 %1981 to i32
  %1966 = shl i64 %1964, 2
  %1967 = add i64 %1963, %1966
  %1968 = inttoptr i64 %1967 to ptr
  store i32 %1965, ptr %1968, align 4
  %1969 = load i64, ptr %1783, align 8
  %1970 = sub nsw i64 %1961, %1981
  %1971 = trunc i64 %1970 to i32
  %1972 = add i64 %1969, %1966
  %1973 = inttoptr i64 %1972 to ptr
  store i32 %1971, ptr %1973, align 4
  %1974 = icmp sgt i64 %1982, 1
  br i1 %1974, label %1979, label %1975
1975:
  %1976 = add i64 %1757, 136
  %1977 = inttoptr i64 %1976 to ptr
  %1978 = atomicrmw add ptr %1977, i64 %1775 acq_rel, align 8
  br label %1999
1979:
  %1980 = phi i64 [ 0, %1777 ], [ %1962, %1960 ]
  %1981 = phi i64 [ %1766, %1777 ], [ %1961, %1960 ]
  %1982 = phi i64 [ %1775, %1777 ], [ %1984, %1960 ]
  %1983 = phi i64 [ %47, %1777 ], [ %1985, %1960 ]
  %1984 = add nsw i64 %1982, -1
  %1985 = add i64 %1983, 1
  %1986 = icmp slt i64 %1980, %1761
  br i1 %1986, label %1785, label %1960
1987:
  %1988 = phi i64 [ %1810, %1793 ], [ %1817, %1948 ], [ %1849, %1839 ]
  %1989 = phi i64 [ 0, %1793 ], [ %1816, %1948 ], [ 0, %1839 ]
  %1990 = load i64, ptr %1779, align 8
  %1991 = trunc i64 %1988 to i32
  %1992 = shl i64 %1794, 2
  %1993 = add i64 %1990, %1992
  %1994 = inttoptr i64 %1993 to ptr
  store i32 %1991, ptr %1994, align 4
  %1995 = icmp ne i64 %1989, %1985
  %1996 = zext i1 %1995 to i64
  %1997 = add nsw i64 %1794, %1996
  %1998 = icmp eq i64 %1795, %1784
  br i1 %1998, label %1960, label %1951
1999:
  %2000 = load i64, ptr %41, align 8
  %2001 = icmp eq i64 %2000, 0
  br i1 %2001, label %2002, label %2005
2002:
  %2003 = phi i64 [ 0, %85 ], [ %1754, %1999 ]
  %2004 = icmp eq i64 %2003, 0
  br i1 %2004, label %46, label %2005
2005:
  %2006 = phi i64 [ %2003, %2002 ], [ 2, %50 ], [ 2, %55 ], [ 2, %60 ], [ 2, %64 ], [ 2, %67 ], [ 3, %115 ], [ 1, %107 ], [ 5, %1999 ], [ 1, %110 ]
  ret i64 %2006
}
define i64 @predecessor(ptr %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = getelementptr i8, ptr %0, i64 224
  %7 = load i64, ptr %6, align 8
  %8 = getelementptr i8, ptr %0, i64 232
  %9 = load i64, ptr %8, align 8
  %10 = icmp slt i64 %2, 1
  br i1 %10, label %157, label %11
11:
  %12 = load i64, ptr %0, align 8
  %13 = getelementptr i8, ptr %0, i64 392
  %14 = getelementptr i8, ptr %0, i64 8
  %15 = getelementptr i8, ptr %0, i64 64
  %16 = shl nsw i64 %12, 3
  %17 = getelementptr i8, ptr %0, i64 328
  %18 = getelementptr i8, ptr %0, i64 336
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
  %53 = getelementptr i8, ptr %0, i64 240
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
  %7 = getelementptr i8, ptr %0, i64 224
  %8 = load i64, ptr %7, align 8
  %9 = icmp slt i64 %3, 1
  br i1 %9, label %180, label %10
10:
  %11 = load i64, ptr %0, align 8
  %12 = shl nsw i64 %11, 3
  %13 = tail call i64 @llvm.smax.i64(i64 %11, i64 0)
  %14 = getelementptr i8, ptr %0, i64 8
  %15 = getelementptr i8, ptr %0, i64 232
  %16 = getelementptr i8, ptr %0, i64 328
  %17 = getelementptr i8, ptr %0, i64 336
  %18 = getelementptr i8, ptr %0, i64 32
  %19 = getelementptr i8, ptr %0, i64 40
  %20 = getelementptr i8, ptr %0, i64 392
  %21 = icmp sgt i64 %11, 3
  %22 = and i64 %11, 2
  %23 = icmp eq i64 %22, 0
  %24 = inttoptr i64 %4 to ptr
  %25 = and i64 %11, 1
  %26 = icmp eq i64 %25, 0
  %27 = tail call i64 @llvm.usub.sat.i64(i64 %11, i64 12)
  %28 = icmp sgt i64 %27, 0
  %29 = shl nsw i64 %27, 3
  %30 = add nsw i64 %29, %4
  %31 = sub nsw i64 %11, %27
  %32 = add nsw i64 %31, -4
  %33 = shl i64 %32, 2
  %34 = and i64 %33, -8
  %35 = shl i64 %32, 3
  %36 = inttoptr i64 %30 to ptr
  %37 = add i64 %34, %30
  %38 = inttoptr i64 %37 to ptr
  %39 = add i64 %35, %30
  %40 = inttoptr i64 %39 to ptr
  br label %164
41:
  %42 = phi i64 [ 0, %164 ], [ %47, %46 ]
  %43 = icmp eq i64 %42, %13
  br i1 %43, label %160, label %46
44:
  %45 = icmp ult i64 %51, %54
  br i1 %45, label %56, label %160
46:
  %47 = add nuw i64 %42, 1
  %48 = shl i64 %42, 3
  %49 = add i64 %48, %170
  %50 = inttoptr i64 %49 to ptr
  %51 = load i64, ptr %50, align 8
  %52 = add i64 %48, %166
  %53 = inttoptr i64 %52 to ptr
  %54 = load i64, ptr %53, align 8
  %55 = icmp eq i64 %51, %54
  br i1 %55, label %41, label %44
56:
  %57 = load i64, ptr %14, align 8
  %58 = load i64, ptr %15, align 8
  %59 = load i64, ptr %16, align 8
  %60 = load i64, ptr %17, align 8
  %61 = inttoptr i64 %57 to ptr
  %62 = tail call i64 %61(i64 %170, i64 %8, i64 %58, i64 %59, i64 %60)
  %63 = load i64, ptr %15, align 8
  %64 = icmp sgt i64 %62, %63
  br i1 %64, label %65, label %67
65:
  %66 = getelementptr i8, ptr %0, i64 240
  store i64 %62, ptr %66, align 8
  br label %180
67:
  %68 = tail call i64 @llvm.smax.i64(i64 %62, i64 0)
  br label %69
69:
  %70 = phi i64 [ 0, %67 ], [ %172, %177 ]
  %71 = icmp eq i64 %70, %68
  br i1 %71, label %160, label %171
72:
  %73 = load i64, ptr %19, align 8
  %74 = inttoptr i64 %175 to ptr
  %75 = tail call i64 %74(i64 %174, i64 %174, i64 %73)
  br label %76
76:
  %77 = load i64, ptr %20, align 8
  %78 = inttoptr i64 %77 to ptr
  %79 = load i64, ptr %78, align 8
  %80 = icmp eq i64 %79, 0
  br i1 %80, label %81, label %180
81:
  br i1 %21, label %82, label %139
82:
  br i1 %28, label %83, label %116
83:
  %84 = phi i64 [ %114, %83 ], [ 0, %82 ]
  %85 = phi i64 [ %113, %83 ], [ 0, %82 ]
  %86 = shl nsw i64 %84, 3
  %87 = add nsw i64 %86, %174
  %88 = add nsw i64 %86, %4
  %89 = inttoptr i64 %87 to ptr
  %90 = load <4 x i64>, ptr %89, align 8
  %91 = add i64 %87, 32
  %92 = inttoptr i64 %91 to ptr
  %93 = load <4 x i64>, ptr %92, align 8
  %94 = add i64 %87, 64
  %95 = inttoptr i64 %94 to ptr
  %96 = load <4 x i64>, ptr %95, align 8
  %97 = inttoptr i64 %88 to ptr
  %98 = load <4 x i64>, ptr %97, align 8
  %99 = add i64 %88, 32
  %100 = inttoptr i64 %99 to ptr
  %101 = load <4 x i64>, ptr %100, align 8
  %102 = add i64 %88, 64
  %103 = inttoptr i64 %102 to ptr
  %104 = load <4 x i64>, ptr %103, align 8
  %105 = icmp ne <4 x i64> %90, %98
  %106 = icmp ne <4 x i64> %93, %101
  %107 = or <4 x i1> %105, %106
  %108 = icmp ne <4 x i64> %96, %104
  %109 = or <4 x i1> %107, %108
  %110 = bitcast <4 x i1> %109 to i4
  %111 = icmp ne i4 %110, 0
  %112 = zext i1 %111 to i64
  %113 = or i64 %85, %112
  %114 = add nuw nsw i64 %84, 12
  %115 = icmp slt i64 %114, %27
  br i1 %115, label %83, label %116
116:
  %117 = phi i64 [ 0, %82 ], [ %113, %83 ]
  %118 = add nsw i64 %174, %29
  %119 = inttoptr i64 %118 to ptr
  %120 = load <4 x i64>, ptr %119, align 8
  %121 = add i64 %118, %34
  %122 = inttoptr i64 %121 to ptr
  %123 = load <4 x i64>, ptr %122, align 8
  %124 = add i64 %118, %35
  %125 = inttoptr i64 %124 to ptr
  %126 = load <4 x i64>, ptr %125, align 8
  %127 = load <4 x i64>, ptr %36, align 8
  %128 = load <4 x i64>, ptr %38, align 8
  %129 = load <4 x i64>, ptr %40, align 8
  %130 = icmp ne <4 x i64> %120, %127
  %131 = icmp ne <4 x i64> %123, %128
  %132 = or <4 x i1> %130, %131
  %133 = icmp ne <4 x i64> %126, %129
  %134 = or <4 x i1> %132, %133
  %135 = bitcast <4 x i1> %134 to i4
  %136 = icmp ne i4 %135, 0
  %137 = zext i1 %136 to i64
  %138 = or i64 %117, %137
  br label %177
139:
  br i1 %23, label %147, label %140
140:
  %141 = inttoptr i64 %174 to ptr
  %142 = load <2 x i64>, ptr %141, align 8
  %143 = load <2 x i64>, ptr %24, align 8
  %144 = icmp ne <2 x i64> %142, %143
  %145 = bitcast <2 x i1> %144 to i2
  %146 = zext i2 %145 to i64
  br label %147
147:
  %148 = phi i64 [ 16, %140 ], [ 0, %139 ]
  %149 = phi i64 [ %146, %140 ], [ 0, %139 ]
  br i1 %26, label %177, label %150
150:
  %151 = add i64 %148, %174
  %152 = inttoptr i64 %151 to ptr
  %153 = load i64, ptr %152, align 8
  %154 = add i64 %148, %4
  %155 = inttoptr i64 %154 to ptr
  %156 = load i64, ptr %155, align 8
  %157 = icmp ne i64 %153, %156
  %158 = zext i1 %157 to i64
  %159 = or i64 %149, %158
  br label %177
160:
  %161 = phi i64 [ %166, %44 ], [ %170, %177 ], [ %166, %69 ], [ %166, %41 ]
  %162 = phi i64 [ %165, %44 ], [ %167, %177 ], [ %165, %69 ], [ %165, %41 ]
  %163 = icmp eq i64 %168, %3
  br i1 %163, label %180, label %164
164:
  %165 = phi i64 [ -1, %10 ], [ %162, %160 ]
  %166 = phi i64 [ %5, %10 ], [ %161, %160 ]
  %167 = phi i64 [ 0, %10 ], [ %168, %160 ]
  %168 = add nuw nsw i64 %167, 1
  %169 = mul nsw i64 %167, %12
  %170 = add nsw i64 %169, %2
  br label %41
171:
  %172 = add nuw i64 %70, 1
  %173 = mul nsw i64 %70, %12
  %174 = add nsw i64 %173, %8
  %175 = load i64, ptr %18, align 8
  %176 = icmp eq i64 %175, 0
  br i1 %176, label %76, label %72
177:
  %178 = phi i64 [ %138, %116 ], [ %159, %150 ], [ %149, %147 ]
  %179 = icmp eq i64 %178, 0
  br i1 %179, label %160, label %69
180:
  %181 = phi i64 [ -1, %76 ], [ -2, %65 ], [ -1, %6 ], [ %162, %160 ]
  ret i64 %181
}
define i64 @absorb(ptr %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = alloca ptr, align 8
  %7 = getelementptr i8, ptr %0, i64 248
  %8 = load i64, ptr %7, align 8
  %9 = getelementptr i8, ptr %0, i64 312
  %10 = load i64, ptr %9, align 8
  %11 = icmp slt i64 %10, %4
  br i1 %11, label %12, label %283
12:
  %13 = getelementptr i8, ptr %0, i64 392
  %14 = getelementptr i8, ptr %0, i64 120
  %15 = getelementptr i8, ptr %0, i64 128
  %16 = getelementptr i8, ptr %0, i64 432
  %17 = getelementptr i8, ptr %0, i64 256
  %18 = getelementptr i8, ptr %0, i64 96
  %19 = getelementptr i8, ptr %0, i64 104
  %20 = getelementptr i8, ptr %0, i64 144
  br label %21
21:
  %22 = phi i64 [ %10, %12 ], [ %280, %47 ]
  %23 = load i64, ptr %13, align 8
  %24 = inttoptr i64 %23 to ptr
  %25 = load i64, ptr %24, align 8
  %26 = icmp eq i64 %25, 0
  br i1 %26, label %27, label %283
27:
  %28 = load i64, ptr %14, align 8
  %29 = add nsw i64 %28, %8
  %30 = load i64, ptr %15, align 8
  %31 = icmp sgt i64 %29, %30
  br i1 %31, label %283, label %32
32:
  %33 = sub i64 %4, %22
  %34 = tail call i64 @llvm.smin.i64(i64 %33, i64 %8)
  %35 = load i64, ptr %0, align 8
  %36 = shl i64 %22, 3
  %37 = mul i64 %36, %35
  %38 = add nsw i64 %37, %2
  %39 = load i64, ptr %16, align 8
  %40 = load i64, ptr %17, align 8
  %41 = load i64, ptr %18, align 8
  %42 = load i64, ptr %19, align 8
  %43 = icmp sgt i64 %39, 4
  %44 = add i64 %39, -5
  %45 = icmp ult i64 %44, 8
  %46 = icmp slt i64 %34, 1
  br i1 %45, label %49, label %55
47:
  %48 = icmp slt i64 %280, %4
  br i1 %48, label %21, label %283
49:
  br i1 %46, label %275, label %50
50:
  %51 = add nsw i64 %39, -4
  %52 = shl nuw nsw i64 %51, 2
  %53 = and i64 %52, 9223372036854775800
  %54 = shl nuw nsw i64 %51, 3
  br label %204
55:
  br i1 %46, label %275, label %56
56:
  %57 = add nsw i64 %39, -1
  %58 = icmp slt i64 %39, 2
  %59 = and i64 %57, -9223372036854775807
  %60 = icmp eq i64 %59, 1
  %61 = icmp ugt i64 %57, 1
  %62 = zext i1 %61 to i64
  %63 = zext i1 %60 to i64
  %64 = add nuw nsw i64 %63, %62
  %65 = and i64 %39, 1
  %66 = icmp eq i64 %65, 0
  %67 = shl i64 %57, 3
  %68 = tail call i64 @llvm.usub.sat.i64(i64 %39, i64 12)
  %69 = icmp sgt i64 %68, 0
  %70 = shl nsw i64 %68, 3
  %71 = sub nsw i64 %39, %68
  %72 = shl i64 %71, 2
  %73 = and i64 %72, -8
  %74 = add i64 %73, -16
  %75 = shl i64 %39, 3
  %76 = add i64 %75, -32
  %77 = icmp eq i64 %64, 0
  %78 = select i1 %58, i1 true, i1 %77
  br label %249
79:
  br i1 %69, label %80, label %122
80:
  %81 = phi i64 [ %120, %80 ], [ 0, %79 ]
  %82 = phi i64 [ %119, %80 ], [ -7046029254386353131, %79 ]
  %83 = shl nsw i64 %81, 3
  %84 = add nsw i64 %83, %254
  %85 = inttoptr i64 %84 to ptr
  %86 = load <8 x i32>, ptr %85, align 8
  %87 = add i64 %84, 32
  %88 = inttoptr i64 %87 to ptr
  %89 = load <8 x i32>, ptr %88, align 8
  %90 = add i64 %84, 64
  %91 = inttoptr i64 %90 to ptr
  %92 = load <8 x i32>, ptr %91, align 8
  %93 = add <8 x i32> %86, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %94 = bitcast <8 x i32> %93 to <4 x i64>
  %95 = bitcast <8 x i32> %93 to <4 x i64>
  %96 = and <4 x i64> %95, splat (i64 4294967295)
  %97 = lshr <4 x i64> %94, splat (i64 32)
  %98 = mul nuw <4 x i64> %96, %97
  %99 = add <8 x i32> %89, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %100 = bitcast <8 x i32> %99 to <4 x i64>
  %101 = bitcast <8 x i32> %99 to <4 x i64>
  %102 = and <4 x i64> %101, splat (i64 4294967295)
  %103 = lshr <4 x i64> %100, splat (i64 32)
  %104 = mul nuw <4 x i64> %102, %103
  %105 = add <8 x i32> %92, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %106 = bitcast <8 x i32> %105 to <4 x i64>
  %107 = bitcast <8 x i32> %105 to <4 x i64>
  %108 = and <4 x i64> %107, splat (i64 4294967295)
  %109 = lshr <4 x i64> %106, splat (i64 32)
  %110 = mul nuw <4 x i64> %108, %109
  %111 = add <4 x i64> %104, %98
  %112 = add <4 x i64> %111, %110
  %113 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %112)
  %114 = xor i64 %113, %82
  %115 = zext i64 %114 to i128
  %116 = mul nuw i128 %115, 15485907386658061715
  %117 = lshr i128 %116, 64
  %118 = xor i128 %117, %116
  %119 = trunc i128 %118 to i64
  %120 = add nuw nsw i64 %81, 12
  %121 = icmp slt i64 %120, %68
  br i1 %121, label %80, label %122
122:
  %123 = phi i64 [ -7046029254386353131, %79 ], [ %119, %80 ]
  %124 = add nsw i64 %254, %70
  %125 = inttoptr i64 %124 to ptr
  %126 = load <8 x i32>, ptr %125, align 8
  %127 = add i64 %74, %124
  %128 = inttoptr i64 %127 to ptr
  %129 = load <8 x i32>, ptr %128, align 8
  %130 = add i64 %76, %254
  %131 = inttoptr i64 %130 to ptr
  %132 = load <8 x i32>, ptr %131, align 8
  %133 = add <8 x i32> %126, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %134 = bitcast <8 x i32> %133 to <4 x i64>
  %135 = bitcast <8 x i32> %133 to <4 x i64>
  %136 = and <4 x i64> %135, splat (i64 4294967295)
  %137 = lshr <4 x i64> %134, splat (i64 32)
  %138 = mul nuw <4 x i64> %136, %137
  %139 = add <8 x i32> %129, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %140 = bitcast <8 x i32> %139 to <4 x i64>
  %141 = bitcast <8 x i32> %139 to <4 x i64>
  %142 = and <4 x i64> %141, splat (i64 4294967295)
  %143 = lshr <4 x i64> %140, splat (i64 32)
  %144 = mul nuw <4 x i64> %142, %143
  %145 = add <8 x i32> %132, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %146 = bitcast <8 x i32> %145 to <4 x i64>
  %147 = bitcast <8 x i32> %145 to <4 x i64>
  %148 = and <4 x i64> %147, splat (i64 4294967295)
  %149 = lshr <4 x i64> %146, splat (i64 32)
  %150 = mul nuw <4 x i64> %148, %149
  %151 = add <4 x i64> %144, %138
  %152 = add <4 x i64> %151, %150
  %153 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %152)
  %154 = xor i64 %153, %123
  %155 = zext i64 %154 to i128
  %156 = mul nuw i128 %155, 15485907386658061715
  %157 = lshr i128 %156, 64
  %158 = xor i128 %157, %156
  %159 = trunc i128 %158 to i64
  br label %255
160:
  br i1 %78, label %161, label %178
161:
  %162 = phi i64 [ -7046029254386353131, %160 ], [ %200, %180 ]
  br i1 %66, label %168, label %163
163:
  %164 = add i64 %254, %67
  %165 = inttoptr i64 %164 to ptr
  %166 = load i64, ptr %165, align 8
  %167 = xor i64 %166, %162
  br label %168
168:
  %169 = phi i64 [ %167, %163 ], [ %162, %161 ]
  %170 = lshr i64 %169, 32
  %171 = xor i64 %170, %169
  %172 = mul i64 %171, -2960836687051489901
  %173 = lshr i64 %172, 32
  %174 = xor i64 %173, %172
  %175 = mul i64 %174, -2960836687051489901
  %176 = lshr i64 %175, 32
  %177 = xor i64 %176, %175
  br label %255
178:
  %179 = add i64 %254, 8
  br label %180
180:
  %181 = phi i64 [ -7046029254386353131, %178 ], [ %200, %180 ]
  %182 = phi i64 [ 0, %178 ], [ %185, %180 ]
  %183 = phi i64 [ %64, %178 ], [ %184, %180 ]
  %184 = add nsw i64 %183, -1
  %185 = add nuw nsw i64 %182, 2
  %186 = shl i64 %182, 3
  %187 = add i64 %186, %254
  %188 = inttoptr i64 %187 to ptr
  %189 = load i64, ptr %188, align 8
  %190 = xor i64 %189, -2960836687051489901
  %191 = add i64 %179, %186
  %192 = inttoptr i64 %191 to ptr
  %193 = load i64, ptr %192, align 8
  %194 = xor i64 %193, %181
  %195 = zext i64 %190 to i128
  %196 = zext i64 %194 to i128
  %197 = mul nuw i128 %196, %195
  %198 = lshr i128 %197, 64
  %199 = xor i128 %198, %197
  %200 = trunc i128 %199 to i64
  %201 = icmp sgt i64 %183, 1
  br i1 %201, label %180, label %161
202:
  %203 = sub nsw i64 64, %42
  br label %261
204:
  %205 = phi i64 [ 0, %50 ], [ %206, %204 ]
  %206 = add nuw nsw i64 %205, 1
  %207 = shl i64 %205, 3
  %208 = mul nsw i64 %207, %35
  %209 = add nsw i64 %208, %38
  %210 = inttoptr i64 %209 to ptr
  %211 = load <8 x i32>, ptr %210, align 8
  %212 = add i64 %209, %53
  %213 = inttoptr i64 %212 to ptr
  %214 = load <8 x i32>, ptr %213, align 8
  %215 = add i64 %209, %54
  %216 = inttoptr i64 %215 to ptr
  %217 = load <8 x i32>, ptr %216, align 8
  %218 = add <8 x i32> %211, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %219 = bitcast <8 x i32> %218 to <4 x i64>
  %220 = bitcast <8 x i32> %218 to <4 x i64>
  %221 = and <4 x i64> %220, splat (i64 4294967295)
  %222 = lshr <4 x i64> %219, splat (i64 32)
  %223 = mul nuw <4 x i64> %221, %222
  %224 = add <8 x i32> %214, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %225 = bitcast <8 x i32> %224 to <4 x i64>
  %226 = bitcast <8 x i32> %224 to <4 x i64>
  %227 = and <4 x i64> %226, splat (i64 4294967295)
  %228 = lshr <4 x i64> %225, splat (i64 32)
  %229 = mul nuw <4 x i64> %227, %228
  %230 = add <8 x i32> %217, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %231 = bitcast <8 x i32> %230 to <4 x i64>
  %232 = bitcast <8 x i32> %230 to <4 x i64>
  %233 = and <4 x i64> %232, splat (i64 4294967295)
  %234 = lshr <4 x i64> %231, splat (i64 32)
  %235 = mul nuw <4 x i64> %233, %234
  %236 = add <4 x i64> %229, %223
  %237 = add <4 x i64> %236, %235
  %238 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %237)
  %239 = xor i64 %238, -7046029254386353131
  %240 = zext i64 %239 to i128
  %241 = mul nuw i128 %240, 15485907386658061715
  %242 = lshr i128 %241, 64
  %243 = xor i128 %242, %241
  %244 = trunc i128 %243 to i64
  %245 = or i64 %244, 4294967296
  %246 = add i64 %207, %40
  %247 = inttoptr i64 %246 to ptr
  store i64 %245, ptr %247, align 8
  %248 = icmp eq i64 %206, %34
  br i1 %248, label %202, label %204
249:
  %250 = phi i64 [ 0, %56 ], [ %251, %255 ]
  %251 = add nuw nsw i64 %250, 1
  %252 = shl i64 %250, 3
  %253 = mul nsw i64 %252, %35
  %254 = add nsw i64 %253, %38
  br i1 %43, label %79, label %160
255:
  %256 = phi i64 [ %159, %122 ], [ %177, %168 ]
  %257 = or i64 %256, 4294967296
  %258 = add i64 %252, %40
  %259 = inttoptr i64 %258 to ptr
  store i64 %257, ptr %259, align 8
  %260 = icmp eq i64 %251, %34
  br i1 %260, label %202, label %249
261:
  %262 = phi i64 [ 0, %202 ], [ %263, %261 ]
  %263 = add nuw nsw i64 %262, 1
  %264 = shl i64 %262, 3
  %265 = add i64 %264, %40
  %266 = inttoptr i64 %265 to ptr
  %267 = load i64, ptr %266, align 8
  %268 = lshr i64 %267, %203
  %269 = shl nsw i64 %268, 6
  %270 = add nsw i64 %269, %41
  %271 = inttoptr i64 %270 to ptr
  tail call void @llvm.prefetch.p0(ptr %271, i32 0, i32 3, i32 1)
  %272 = icmp eq i64 %263, %34
  br i1 %272, label %273, label %261
273:
  %274 = load i64, ptr %9, align 8
  br label %275
275:
  %276 = phi i64 [ %274, %273 ], [ %22, %55 ], [ %22, %49 ]
  %277 = shl nsw i64 %276, 2
  %278 = add nsw i64 %277, %3
  call fastcc void @0(ptr %6, ptr nonnull %0, i64 %38, i64 %278, i64 %34)
  %279 = load i64, ptr %9, align 8
  %280 = add nsw i64 %279, %34
  store i64 %280, ptr %9, align 8
  %281 = load i64, ptr %20, align 8
  %282 = icmp eq i64 %281, 0
  br i1 %282, label %47, label %283
283:
  %284 = phi i64 [ 0, %5 ], [ 0, %47 ], [ 1, %21 ], [ 3, %27 ], [ 5, %275 ]
  ret i64 %284
}
define i64 @lookup(ptr %0, i64 %1, i64 %2) nounwind {
  %4 = getelementptr i8, ptr %0, i64 432
  %5 = load i64, ptr %4, align 8
  %6 = icmp sgt i64 %5, 4
  br i1 %6, label %7, label %98
7:
  %8 = tail call i64 @llvm.usub.sat.i64(i64 %5, i64 12)
  %9 = icmp samesign ult i64 %5, 13
  br i1 %9, label %52, label %10
10:
  %11 = phi i64 [ %49, %10 ], [ -7046029254386353131, %7 ]
  %12 = phi i64 [ %50, %10 ], [ 0, %7 ]
  %13 = shl nsw i64 %12, 3
  %14 = add nsw i64 %13, %2
  %15 = inttoptr i64 %14 to ptr
  %16 = load <8 x i32>, ptr %15, align 8
  %17 = add i64 %14, 32
  %18 = inttoptr i64 %17 to ptr
  %19 = load <8 x i32>, ptr %18, align 8
  %20 = add i64 %14, 64
  %21 = inttoptr i64 %20 to ptr
  %22 = load <8 x i32>, ptr %21, align 8
  %23 = add <8 x i32> %16, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %24 = bitcast <8 x i32> %23 to <4 x i64>
  %25 = bitcast <8 x i32> %23 to <4 x i64>
  %26 = and <4 x i64> %25, splat (i64 4294967295)
  %27 = lshr <4 x i64> %24, splat (i64 32)
  %28 = mul nuw <4 x i64> %26, %27
  %29 = add <8 x i32> %19, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %30 = bitcast <8 x i32> %29 to <4 x i64>
  %31 = bitcast <8 x i32> %29 to <4 x i64>
  %32 = and <4 x i64> %31, splat (i64 4294967295)
  %33 = lshr <4 x i64> %30, splat (i64 32)
  %34 = mul nuw <4 x i64> %32, %33
  %35 = add <8 x i32> %22, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %36 = bitcast <8 x i32> %35 to <4 x i64>
  %37 = bitcast <8 x i32> %35 to <4 x i64>
  %38 = and <4 x i64> %37, splat (i64 4294967295)
  %39 = lshr <4 x i64> %36, splat (i64 32)
  %40 = mul nuw <4 x i64> %38, %39
  %41 = add <4 x i64> %34, %28
  %42 = add <4 x i64> %41, %40
  %43 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %42)
  %44 = xor i64 %43, %11
  %45 = zext i64 %44 to i128
  %46 = mul nuw i128 %45, 15485907386658061715
  %47 = lshr i128 %46, 64
  %48 = xor i128 %47, %46
  %49 = trunc i128 %48 to i64
  %50 = add nuw nsw i64 %12, 12
  %51 = icmp slt i64 %50, %8
  br i1 %51, label %10, label %52
52:
  %53 = phi i64 [ -7046029254386353131, %7 ], [ %49, %10 ]
  %54 = shl nsw i64 %8, 3
  %55 = add nsw i64 %54, %2
  %56 = sub nsw i64 %5, %8
  %57 = inttoptr i64 %55 to ptr
  %58 = load <8 x i32>, ptr %57, align 8
  %59 = shl i64 %56, 2
  %60 = and i64 %59, -8
  %61 = add i64 %55, -16
  %62 = add i64 %61, %60
  %63 = inttoptr i64 %62 to ptr
  %64 = load <8 x i32>, ptr %63, align 8
  %65 = shl i64 %5, 3
  %66 = add i64 %2, -32
  %67 = add i64 %66, %65
  %68 = inttoptr i64 %67 to ptr
  %69 = load <8 x i32>, ptr %68, align 8
  %70 = add <8 x i32> %58, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %71 = bitcast <8 x i32> %70 to <4 x i64>
  %72 = bitcast <8 x i32> %70 to <4 x i64>
  %73 = and <4 x i64> %72, splat (i64 4294967295)
  %74 = lshr <4 x i64> %71, splat (i64 32)
  %75 = mul nuw <4 x i64> %73, %74
  %76 = add <8 x i32> %64, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %77 = bitcast <8 x i32> %76 to <4 x i64>
  %78 = bitcast <8 x i32> %76 to <4 x i64>
  %79 = and <4 x i64> %78, splat (i64 4294967295)
  %80 = lshr <4 x i64> %77, splat (i64 32)
  %81 = mul nuw <4 x i64> %79, %80
  %82 = add <8 x i32> %69, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %83 = bitcast <8 x i32> %82 to <4 x i64>
  %84 = bitcast <8 x i32> %82 to <4 x i64>
  %85 = and <4 x i64> %84, splat (i64 4294967295)
  %86 = lshr <4 x i64> %83, splat (i64 32)
  %87 = mul nuw <4 x i64> %85, %86
  %88 = add <4 x i64> %81, %75
  %89 = add <4 x i64> %88, %87
  %90 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %89)
  %91 = xor i64 %90, %53
  %92 = zext i64 %91 to i128
  %93 = mul nuw i128 %92, 15485907386658061715
  %94 = lshr i128 %93, 64
  %95 = xor i128 %94, %93
  %96 = trunc i128 %95 to i64
  %97 = and i64 %5, 1
  br label %158
98:
  %99 = add nsw i64 %5, -1
  %100 = icmp slt i64 %5, 2
  br i1 %100, label %101, label %126
101:
  %102 = phi i64 [ -7046029254386353131, %126 ], [ -7046029254386353131, %98 ], [ %156, %136 ]
  %103 = and i64 %5, 1
  %104 = icmp eq i64 %103, 0
  br i1 %104, label %111, label %105
105:
  %106 = shl i64 %99, 3
  %107 = add i64 %106, %2
  %108 = inttoptr i64 %107 to ptr
  %109 = load i64, ptr %108, align 8
  %110 = xor i64 %109, %102
  br label %111
111:
  %112 = phi i64 [ %110, %105 ], [ %102, %101 ]
  %113 = lshr i64 %112, 32
  %114 = xor i64 %113, %112
  %115 = mul i64 %114, -2960836687051489901
  %116 = lshr i64 %115, 32
  %117 = xor i64 %116, %115
  %118 = mul i64 %117, -2960836687051489901
  %119 = lshr i64 %118, 32
  %120 = xor i64 %119, %118
  %121 = tail call i64 @llvm.usub.sat.i64(i64 %5, i64 12)
  %122 = shl nsw i64 %121, 3
  %123 = add nsw i64 %122, %2
  %124 = sub nsw i64 %5, %121
  %125 = inttoptr i64 %123 to ptr
  br label %158
126:
  %127 = and i64 %99, -9223372036854775807
  %128 = icmp eq i64 %127, 1
  %129 = icmp ne i64 %5, 2
  %130 = zext i1 %129 to i64
  %131 = zext i1 %128 to i64
  %132 = add nuw nsw i64 %131, %130
  %133 = icmp eq i64 %132, 0
  br i1 %133, label %101, label %134
134:
  %135 = add i64 %2, 8
  br label %136
136:
  %137 = phi i64 [ -7046029254386353131, %134 ], [ %156, %136 ]
  %138 = phi i64 [ %132, %134 ], [ %140, %136 ]
  %139 = phi i64 [ 0, %134 ], [ %141, %136 ]
  %140 = add nsw i64 %138, -1
  %141 = add nuw nsw i64 %139, 2
  %142 = shl i64 %139, 3
  %143 = add i64 %142, %2
  %144 = inttoptr i64 %143 to ptr
  %145 = load i64, ptr %144, align 8
  %146 = xor i64 %145, -2960836687051489901
  %147 = add i64 %135, %142
  %148 = inttoptr i64 %147 to ptr
  %149 = load i64, ptr %148, align 8
  %150 = xor i64 %149, %137
  %151 = zext i64 %146 to i128
  %152 = zext i64 %150 to i128
  %153 = mul nuw i128 %152, %151
  %154 = lshr i128 %153, 64
  %155 = xor i128 %154, %153
  %156 = trunc i128 %155 to i64
  %157 = icmp samesign ugt i64 %138, 1
  br i1 %157, label %136, label %101
158:
  %159 = phi ptr [ %125, %111 ], [ %57, %52 ]
  %160 = phi i64 [ %124, %111 ], [ %56, %52 ]
  %161 = phi i64 [ %123, %111 ], [ %55, %52 ]
  %162 = phi i64 [ %122, %111 ], [ %54, %52 ]
  %163 = phi i64 [ %121, %111 ], [ %8, %52 ]
  %164 = phi i64 [ %103, %111 ], [ %97, %52 ]
  %165 = phi i64 [ %120, %111 ], [ %96, %52 ]
  %166 = or i64 %165, 4294967296
  %167 = getelementptr i8, ptr %0, i64 96
  %168 = load i64, ptr %167, align 8
  %169 = getelementptr i8, ptr %0, i64 104
  %170 = load i64, ptr %169, align 8
  %171 = shl i64 64, %170
  %172 = add nsw i64 %171, -1
  %173 = sub nsw i64 64, %170
  %174 = lshr i64 %166, %173
  %175 = shl nsw i64 %174, 6
  %176 = lshr i64 %166, 32
  %177 = trunc nuw i64 %176 to i32
  %178 = insertelement <8 x i32> poison, i32 %177, i64 0
  %179 = shufflevector <8 x i32> %178, <8 x i32> poison, <8 x i32> zeroinitializer
  %180 = getelementptr i8, ptr %0, i64 72
  %181 = getelementptr i8, ptr %0, i64 160
  %182 = getelementptr i8, ptr %0, i64 80
  %183 = icmp slt i64 %5, 1
  %184 = getelementptr i8, ptr %0, i64 64
  %185 = icmp sgt i64 %5, 3
  %186 = and i64 %5, 2
  %187 = icmp eq i64 %186, 0
  %188 = inttoptr i64 %2 to ptr
  %189 = icmp eq i64 %164, 0
  %190 = icmp sgt i64 %163, 0
  %191 = add nsw i64 %160, -4
  %192 = shl i64 %191, 2
  %193 = and i64 %192, -8
  %194 = shl i64 %191, 3
  %195 = add i64 %193, %161
  %196 = inttoptr i64 %195 to ptr
  %197 = add i64 %194, %161
  %198 = inttoptr i64 %197 to ptr
  br label %199
199:
  %200 = phi i64 [ %175, %158 ], [ %391, %389 ]
  %201 = phi i64 [ 0, %158 ], [ %392, %389 ]
  %202 = add nsw i64 %200, %168
  %203 = inttoptr i64 %202 to ptr
  %204 = load <16 x i32>, ptr %203, align 64
  %205 = shufflevector <16 x i32> %204, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %206 = icmp eq <8 x i32> %205, %179
  %207 = bitcast <8 x i1> %206 to i8
  %208 = icmp eq i8 %207, 0
  br i1 %208, label %375, label %209
209:
  %210 = zext i8 %207 to i64
  %211 = load i64, ptr %180, align 8
  br label %212
212:
  %213 = phi i64 [ %370, %368 ], [ %210, %209 ]
  %214 = tail call i64 @llvm.cttz.i64(i64 %213, i1 false)
  %215 = shl nuw nsw i64 %214, 3
  %216 = add nsw i64 %215, %202
  %217 = inttoptr i64 %216 to ptr
  %218 = load i64, ptr %217, align 8
  %219 = and i64 %218, 4294967295
  %220 = add nsw i64 %219, -1
  %221 = icmp sgt i64 %219, %211
  br i1 %221, label %222, label %309
222:
  %223 = load i64, ptr %184, align 8
  %224 = load i64, ptr %0, align 8
  %225 = shl nsw i64 %220, 3
  %226 = mul i64 %225, %224
  %227 = add nsw i64 %226, %223
  br i1 %185, label %228, label %285
228:
  br i1 %190, label %229, label %262
229:
  %230 = phi i64 [ %260, %229 ], [ 0, %228 ]
  %231 = phi i64 [ %259, %229 ], [ 0, %228 ]
  %232 = shl nsw i64 %230, 3
  %233 = add nsw i64 %232, %227
  %234 = add nsw i64 %232, %2
  %235 = inttoptr i64 %233 to ptr
  %236 = load <4 x i64>, ptr %235, align 8
  %237 = add i64 %233, 32
  %238 = inttoptr i64 %237 to ptr
  %239 = load <4 x i64>, ptr %238, align 8
  %240 = add i64 %233, 64
  %241 = inttoptr i64 %240 to ptr
  %242 = load <4 x i64>, ptr %241, align 8
  %243 = inttoptr i64 %234 to ptr
  %244 = load <4 x i64>, ptr %243, align 8
  %245 = add i64 %234, 32
  %246 = inttoptr i64 %245 to ptr
  %247 = load <4 x i64>, ptr %246, align 8
  %248 = add i64 %234, 64
  %249 = inttoptr i64 %248 to ptr
  %250 = load <4 x i64>, ptr %249, align 8
  %251 = icmp ne <4 x i64> %236, %244
  %252 = icmp ne <4 x i64> %239, %247
  %253 = or <4 x i1> %251, %252
  %254 = icmp ne <4 x i64> %242, %250
  %255 = or <4 x i1> %253, %254
  %256 = bitcast <4 x i1> %255 to i4
  %257 = icmp ne i4 %256, 0
  %258 = zext i1 %257 to i64
  %259 = or i64 %231, %258
  %260 = add nuw nsw i64 %230, 12
  %261 = icmp slt i64 %260, %163
  br i1 %261, label %229, label %262
262:
  %263 = phi i64 [ 0, %228 ], [ %259, %229 ]
  %264 = add nsw i64 %227, %162
  %265 = inttoptr i64 %264 to ptr
  %266 = load <4 x i64>, ptr %265, align 8
  %267 = add i64 %264, %193
  %268 = inttoptr i64 %267 to ptr
  %269 = load <4 x i64>, ptr %268, align 8
  %270 = add i64 %264, %194
  %271 = inttoptr i64 %270 to ptr
  %272 = load <4 x i64>, ptr %271, align 8
  %273 = load <4 x i64>, ptr %159, align 8
  %274 = load <4 x i64>, ptr %196, align 8
  %275 = load <4 x i64>, ptr %198, align 8
  %276 = icmp ne <4 x i64> %266, %273
  %277 = icmp ne <4 x i64> %269, %274
  %278 = or <4 x i1> %276, %277
  %279 = icmp ne <4 x i64> %272, %275
  %280 = or <4 x i1> %278, %279
  %281 = bitcast <4 x i1> %280 to i4
  %282 = icmp ne i4 %281, 0
  %283 = zext i1 %282 to i64
  %284 = or i64 %263, %283
  br label %306
285:
  br i1 %187, label %293, label %286
286:
  %287 = inttoptr i64 %227 to ptr
  %288 = load <2 x i64>, ptr %287, align 8
  %289 = load <2 x i64>, ptr %188, align 8
  %290 = icmp ne <2 x i64> %288, %289
  %291 = bitcast <2 x i1> %290 to i2
  %292 = zext i2 %291 to i64
  br label %293
293:
  %294 = phi i64 [ 16, %286 ], [ 0, %285 ]
  %295 = phi i64 [ %292, %286 ], [ 0, %285 ]
  br i1 %189, label %306, label %296
296:
  %297 = add i64 %294, %227
  %298 = inttoptr i64 %297 to ptr
  %299 = load i64, ptr %298, align 8
  %300 = add i64 %294, %2
  %301 = inttoptr i64 %300 to ptr
  %302 = load i64, ptr %301, align 8
  %303 = icmp ne i64 %299, %302
  %304 = zext i1 %303 to i64
  %305 = or i64 %295, %304
  br label %306
306:
  %307 = phi i64 [ %284, %262 ], [ %305, %296 ], [ %295, %293 ]
  %308 = icmp eq i64 %307, 0
  br i1 %308, label %393, label %368
309:
  %310 = load i64, ptr %181, align 8
  %311 = add nsw i64 %310, 1
  store i64 %311, ptr %181, align 8
  %312 = load i64, ptr %182, align 8
  %313 = inttoptr i64 %312 to ptr
  %314 = load i64, ptr %313, align 8
  %315 = ashr i64 %220, %314
  %316 = shl nsw i64 %315, 3
  %317 = add i64 %312, 16
  %318 = add i64 %317, %316
  %319 = inttoptr i64 %318 to ptr
  %320 = load i64, ptr %319, align 8
  %321 = add i64 %320, 8
  %322 = inttoptr i64 %321 to ptr
  %323 = load i64, ptr %322, align 8
  %324 = add nsw i64 %323, %320
  %325 = shl nsw i64 -1, %314
  %326 = xor i64 %325, -1
  %327 = and i64 %220, %326
  %328 = inttoptr i64 %320 to ptr
  %329 = load i64, ptr %328, align 8
  %330 = mul nsw i64 %329, %327
  %331 = add nsw i64 %324, %330
  br i1 %183, label %393, label %332
332:
  %333 = add i64 %320, 16
  br label %334
334:
  %335 = phi i64 [ 0, %332 ], [ %364, %334 ]
  %336 = phi i64 [ 0, %332 ], [ %337, %334 ]
  %337 = add nuw nsw i64 %336, 1
  %338 = shl i64 %336, 3
  %339 = add i64 %333, %338
  %340 = inttoptr i64 %339 to ptr
  %341 = load i64, ptr %340, align 8
  %342 = and i64 %341, 15
  %343 = lshr i64 %341, 4
  %344 = lshr i64 %341, 7
  %345 = and i64 %344, 33554431
  %346 = add nsw i64 %331, %345
  %347 = inttoptr i64 %346 to ptr
  %348 = load i64, ptr %347, align 1
  %349 = and i64 %343, 7
  %350 = ashr i64 %348, %349
  %351 = shl nsw i64 -1, %342
  %352 = xor i64 %351, -1
  %353 = and i64 %350, %352
  %354 = ashr i64 %341, 32
  %355 = add nsw i64 %353, %354
  %356 = shl nsw i64 %355, 3
  %357 = add i64 %356, %320
  %358 = inttoptr i64 %357 to ptr
  %359 = load i64, ptr %358, align 8
  %360 = add i64 %338, %2
  %361 = inttoptr i64 %360 to ptr
  %362 = load i64, ptr %361, align 8
  %363 = xor i64 %362, %359
  %364 = or i64 %363, %335
  %365 = icmp eq i64 %5, %337
  br i1 %365, label %366, label %334
366:
  %367 = icmp eq i64 %364, 0
  br i1 %367, label %393, label %368
368:
  %369 = add nsw i64 %213, -1
  %370 = and i64 %369, %213
  %371 = icmp eq i64 %370, 0
  br i1 %371, label %372, label %212
372:
  %373 = load <16 x i32>, ptr %203, align 64
  %374 = shufflevector <16 x i32> %373, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  br label %375
375:
  %376 = phi <8 x i32> [ %374, %372 ], [ %205, %199 ]
  %377 = icmp eq <8 x i32> %376, zeroinitializer
  %378 = bitcast <8 x i1> %377 to i8
  %379 = icmp eq i8 %378, 0
  br i1 %379, label %389, label %380
380:
  %381 = getelementptr i8, ptr %0, i64 152
  %382 = load i64, ptr %381, align 8
  %383 = tail call i64 @llvm.smax.i64(i64 %201, i64 %382)
  store i64 %383, ptr %381, align 8
  %384 = tail call i8 @llvm.cttz.i8(i8 %378, i1 true)
  %385 = shl nuw nsw i8 %384, 3
  %386 = zext nneg i8 %385 to i64
  %387 = add nsw i64 %202, %386
  %388 = inttoptr i64 %387 to ptr
  br label %393
389:
  %390 = add nsw i64 %200, 64
  %391 = and i64 %390, %172
  %392 = add nuw nsw i64 %201, 1
  br label %199
393:
  %394 = phi ptr [ %388, %380 ], [ %217, %366 ], [ %217, %309 ], [ %217, %306 ]
  %395 = load i64, ptr %394, align 8
  %396 = and i64 %395, 4294967295
  %397 = add nsw i64 %396, -1
  ret i64 %397
}
define noundef i64 @canonise_rows(ptr readonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = getelementptr i8, ptr %0, i64 392
  %6 = icmp slt i64 %3, 1
  br i1 %6, label %27, label %7
7:
  %8 = getelementptr i8, ptr %0, i64 32
  %9 = getelementptr i8, ptr %0, i64 40
  br label %21
10:
  %11 = add nuw nsw i64 %22, 1
  %12 = load i64, ptr %0, align 8
  %13 = shl i64 %22, 3
  %14 = mul i64 %13, %12
  %15 = add nsw i64 %14, %2
  %16 = load i64, ptr %8, align 8
  %17 = load i64, ptr %9, align 8
  %18 = inttoptr i64 %16 to ptr
  %19 = tail call i64 %18(i64 %15, i64 %15, i64 %17)
  %20 = icmp eq i64 %11, %3
  br i1 %20, label %27, label %21
21:
  %22 = phi i64 [ 0, %7 ], [ %11, %10 ]
  %23 = load i64, ptr %5, align 8
  %24 = inttoptr i64 %23 to ptr
  %25 = load i64, ptr %24, align 8
  %26 = icmp eq i64 %25, 0
  br i1 %26, label %10, label %27
27:
  ret i64 0
}
declare i8 @llvm.cttz.i8(i8, i1 immarg)
declare i64 @llvm.smin.i64(i64, i64)
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.usub.sat.i64(i64, i64)
declare i64 @llvm.vector.reduce.add.v4i64(<4 x i64>)
