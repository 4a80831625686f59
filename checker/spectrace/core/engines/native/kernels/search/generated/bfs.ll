; made from 6d4c9abfb031b4378f43c54529013d60fa40d0072df987c5612f466972795b6f
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
define i64 @sweep(ptr readonly %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5) nounwind {
  %7 = sub i64 %5, %4
  %8 = tail call i64 @llvm.smax.i64(i64 %7, i64 0)
  %9 = getelementptr i8, ptr %0, i64 384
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
  %6 = getelementptr i8, ptr %1, i64 112
  %7 = load i64, ptr %6, align 8
  %8 = getelementptr i8, ptr %1, i64 64
  %9 = load i64, ptr %8, align 8
  %10 = getelementptr i8, ptr %1, i64 96
  %11 = load i64, ptr %10, align 8
  %12 = getelementptr i8, ptr %1, i64 248
  %13 = load i64, ptr %12, align 8
  %14 = load i64, ptr %1, align 8
  %15 = shl nsw i64 %14, 3
  %16 = getelementptr i8, ptr %1, i64 432
  %17 = load i64, ptr %16, align 8
  %18 = getelementptr i8, ptr %1, i64 440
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
  %214 = getelementptr i8, ptr %1, i64 152
  %215 = getelementptr i8, ptr %1, i64 424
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
  %250 = getelementptr i8, ptr %1, i64 424
  %251 = load i64, ptr %250, align 8
  %252 = icmp slt i64 %251, %248
  %253 = select i1 %249, i1 true, i1 %252
  br i1 %253, label %254, label %778
254:
  %255 = getelementptr i8, ptr %1, i64 424
  %256 = load i64, ptr %8, align 8
  %257 = load i64, ptr %6, align 8
  %258 = getelementptr i8, ptr %1, i64 128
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
  %711 = getelementptr i8, ptr %1, i64 152
  %712 = getelementptr i8, ptr %1, i64 80
  %713 = getelementptr i8, ptr %1, i64 144
  %714 = and i64 %248, 2
  %715 = icmp eq i64 %714, 0
  %716 = and i64 %248, 1
  %717 = icmp eq i64 %716, 0
  %718 = getelementptr i8, ptr %1, i64 136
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
  %781 = getelementptr i8, ptr %1, i64 128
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
  %1085 = getelementptr i8, ptr %1, i64 152
  %1086 = getelementptr i8, ptr %1, i64 80
  %1087 = getelementptr i8, ptr %1, i64 144
  %1088 = getelementptr i8, ptr %1, i64 136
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
  %1415 = getelementptr i8, ptr %1, i64 152
  %1416 = getelementptr i8, ptr %1, i64 80
  %1417 = getelementptr i8, ptr %1, i64 144
  %1418 = getelementptr i8, ptr %1, i64 136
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
  %1753 = getelementptr i8, ptr %1, i64 152
  %1754 = getelementptr i8, ptr %1, i64 80
  %1755 = getelementptr i8, ptr %1, i64 144
  %1756 = getelementptr i8, ptr %1, i64 136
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
  %1934 = getelementptr i8, ptr %1, i64 408
  %1935 = getelementptr i8, ptr %1, i64 416
  %1936 = getelementptr i8, ptr %1, i64 88
  %1937 = getelementptr i8, ptr %1, i64 24
  %1938 = getelementptr i8, ptr %1, i64 400
  %1939 = getelementptr i8, ptr %1, i64 16
  %1940 = getelementptr i8, ptr %1, i64 336
  %1941 = getelementptr i8, ptr %1, i64 344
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
  %6 = getelementptr i8, ptr %1, i64 272
  %7 = load i64, ptr %6, align 8
  %8 = icmp slt i64 %3, 1
  br i1 %8, label %92, label %9
9:
  %10 = getelementptr i8, ptr %1, i64 384
  %11 = shl i64 %5, 3
  %12 = getelementptr i8, ptr %1, i64 264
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
  %5 = getelementptr i8, ptr %0, i64 360
  %6 = getelementptr i8, ptr %0, i64 384
  %7 = getelementptr i8, ptr %0, i64 112
  %8 = getelementptr i8, ptr %0, i64 176
  %9 = getelementptr i8, ptr %0, i64 208
  %10 = getelementptr i8, ptr %0, i64 160
  %11 = getelementptr i8, ptr %0, i64 168
  %12 = getelementptr i8, ptr %0, i64 240
  %13 = getelementptr i8, ptr %0, i64 224
  %14 = getelementptr i8, ptr %0, i64 120
  %15 = getelementptr i8, ptr %0, i64 328
  %16 = getelementptr i8, ptr %0, i64 392
  %17 = getelementptr i8, ptr %0, i64 416
  %18 = getelementptr i8, ptr %0, i64 320
  %19 = getelementptr i8, ptr %0, i64 280
  %20 = getelementptr i8, ptr %0, i64 288
  %21 = getelementptr i8, ptr %0, i64 64
  %22 = getelementptr i8, ptr %0, i64 336
  %23 = getelementptr i8, ptr %0, i64 344
  %24 = getelementptr i8, ptr %0, i64 48
  %25 = getelementptr i8, ptr %0, i64 32
  %26 = getelementptr i8, ptr %0, i64 264
  %27 = getelementptr i8, ptr %0, i64 272
  %28 = getelementptr i8, ptr %0, i64 232
  %29 = getelementptr i8, ptr %0, i64 296
  %30 = getelementptr i8, ptr %0, i64 424
  %31 = getelementptr i8, ptr %0, i64 8
  %32 = getelementptr i8, ptr %0, i64 248
  %33 = getelementptr i8, ptr %0, i64 432
  %34 = getelementptr i8, ptr %0, i64 256
  %35 = getelementptr i8, ptr %0, i64 96
  %36 = getelementptr i8, ptr %0, i64 104
  %37 = getelementptr i8, ptr %0, i64 352
  %38 = getelementptr i8, ptr %0, i64 136
  %39 = getelementptr i8, ptr %0, i64 192
  %40 = getelementptr i8, ptr %0, i64 184
  %41 = getelementptr i8, ptr %0, i64 368
  %42 = getelementptr i8, ptr %0, i64 376
  %43 = getelementptr i8, ptr %0, i64 200
  br label %44
44:
  %45 = load i64, ptr %10, align 8
  %46 = load i64, ptr %11, align 8
  %47 = icmp eq i64 %45, %46
  br i1 %47, label %48, label %105
48:
  %49 = load i64, ptr %7, align 8
  %50 = sub nsw i64 %49, %45
  %51 = load i64, ptr %39, align 8
  %52 = icmp slt i64 %50, %51
  br i1 %52, label %53, label %1741
53:
  %54 = load i64, ptr %23, align 8
  %55 = icmp ne i64 %54, 0
  %56 = icmp eq i64 %49, %45
  %57 = or i1 %56, %55
  br i1 %57, label %1741, label %58
58:
  %59 = load i64, ptr %8, align 8
  %60 = load i64, ptr %40, align 8
  %61 = icmp eq i64 %59, %60
  br i1 %61, label %1741, label %62
62:
  %63 = load i64, ptr %9, align 8
  %64 = icmp eq i64 %63, 16384
  br i1 %64, label %1741, label %65
65:
  %66 = load i64, ptr %6, align 8
  %67 = inttoptr i64 %66 to ptr
  %68 = load i64, ptr %67, align 8
  %69 = icmp eq i64 %68, 0
  br i1 %69, label %70, label %1741
70:
  %71 = load i64, ptr %41, align 8
  %72 = load i64, ptr %37, align 8
  %73 = inttoptr i64 %71 to ptr
  store i64 %72, ptr %73, align 8
  %74 = load i64, ptr %15, align 8
  %75 = inttoptr i64 %74 to ptr
  %76 = load i64, ptr %75, align 8
  %77 = add i64 %71, 8
  %78 = inttoptr i64 %77 to ptr
  store i64 %76, ptr %78, align 8
  %79 = load i64, ptr %42, align 8
  %80 = icmp slt i64 %79, 1
  br i1 %80, label %83, label %81
81:
  %82 = add i64 %71, 16
  br label %94
83:
  %84 = load i64, ptr %43, align 8
  %85 = load i64, ptr %9, align 8
  %86 = load i64, ptr %7, align 8
  %87 = shl i64 %85, 3
  %88 = add i64 %87, %84
  %89 = inttoptr i64 %88 to ptr
  store i64 %86, ptr %89, align 8
  %90 = load i64, ptr %9, align 8
  %91 = add nsw i64 %90, 1
  store i64 %91, ptr %9, align 8
  %92 = load i64, ptr %8, align 8
  %93 = add nsw i64 %92, 1
  store i64 %93, ptr %8, align 8
  store i64 %86, ptr %11, align 8
  br label %1738
94:
  %95 = phi i64 [ 0, %81 ], [ %96, %94 ]
  %96 = add nuw nsw i64 %95, 1
  %97 = shl i64 %95, 3
  %98 = load i64, ptr %18, align 8
  %99 = add i64 %98, %97
  %100 = inttoptr i64 %99 to ptr
  %101 = load i64, ptr %100, align 8
  %102 = add i64 %82, %97
  %103 = inttoptr i64 %102 to ptr
  store i64 %101, ptr %103, align 8
  %104 = icmp eq i64 %96, %79
  br i1 %104, label %83, label %94
105:
  %106 = load i64, ptr %5, align 8
  %107 = icmp slt i64 %106, 1
  br i1 %107, label %1741, label %108
108:
  %109 = load i64, ptr %6, align 8
  %110 = inttoptr i64 %109 to ptr
  %111 = load i64, ptr %110, align 8
  %112 = icmp eq i64 %111, 0
  br i1 %112, label %113, label %1741
113:
  %114 = load i64, ptr %7, align 8
  %115 = load i64, ptr %12, align 8
  %116 = add nsw i64 %115, %114
  %117 = load i64, ptr %13, align 8
  %118 = add nsw i64 %116, %117
  %119 = load i64, ptr %14, align 8
  %120 = icmp sgt i64 %118, %119
  br i1 %120, label %1741, label %121
121:
  store i64 0, ptr %3, align 8
  %122 = load i64, ptr %0, align 8
  %123 = shl nsw i64 %122, 3
  %124 = load i64, ptr %15, align 8
  %125 = load i64, ptr %16, align 8
  %126 = load i64, ptr %17, align 8
  %127 = load i64, ptr %18, align 8
  %128 = load i64, ptr %19, align 8
  %129 = load i64, ptr %20, align 8
  %130 = icmp slt i64 %45, %46
  %131 = icmp sgt i64 %115, 0
  %132 = and i1 %130, %131
  br i1 %132, label %133, label %411
133:
  %134 = inttoptr i64 %124 to ptr
  %135 = add i64 %124, 8
  %136 = inttoptr i64 %135 to ptr
  %137 = add i64 %124, 16
  %138 = inttoptr i64 %137 to ptr
  %139 = add i64 %124, 24
  %140 = inttoptr i64 %139 to ptr
  %141 = inttoptr i64 %125 to ptr
  %142 = inttoptr i64 %126 to ptr
  br label %143
143:
  %144 = phi i64 [ %1720, %1718 ], [ %45, %133 ]
  %145 = phi i64 [ %1719, %1718 ], [ 0, %133 ]
  %146 = phi i64 [ %166, %1718 ], [ 0, %133 ]
  %147 = phi i64 [ %168, %1718 ], [ 0, %133 ]
  %148 = load i64, ptr %21, align 8
  %149 = mul nsw i64 %144, %123
  %150 = add nsw i64 %148, %149
  %151 = mul nsw i64 %145, %123
  %152 = add nsw i64 %151, %128
  %153 = load i64, ptr %134, align 8
  store i64 0, ptr %136, align 8
  store i64 0, ptr %138, align 8
  store i64 0, ptr %140, align 8
  %154 = tail call i64 %141(i64 %150, i64 %152, i64 %117, i64 %127, i64 %124, i64 %126)
  %155 = icmp sgt i64 %154, %117
  br i1 %155, label %156, label %160
156:
  store i64 %154, ptr %28, align 8
  %157 = load i64, ptr %6, align 8
  %158 = inttoptr i64 %157 to ptr
  %159 = load i64, ptr %158, align 8
  br label %400
160:
  %161 = load i64, ptr %134, align 8
  %162 = load i64, ptr %142, align 8
  %163 = add nsw i64 %162, %154
  %164 = sub i64 %146, %153
  %165 = add i64 %164, %161
  %166 = add i64 %165, %163
  %167 = add nsw i64 %147, 1
  %168 = add i64 %167, %163
  %169 = icmp eq i64 %163, 0
  br i1 %169, label %175, label %170
170:
  %171 = load i64, ptr %136, align 8
  %172 = load i64, ptr %138, align 8
  %173 = or i64 %172, %171
  %174 = icmp eq i64 %173, 0
  br i1 %174, label %312, label %175
175:
  %176 = load i64, ptr %15, align 8
  %177 = add i64 %176, 8
  %178 = inttoptr i64 %177 to ptr
  %179 = load i64, ptr %178, align 8
  %180 = add i64 %176, 16
  %181 = inttoptr i64 %180 to ptr
  %182 = load i64, ptr %181, align 8
  %183 = icmp eq i64 %182, 0
  br i1 %183, label %310, label %184
184:
  %185 = add nsw i64 %144, 1
  br label %186
186:
  %187 = phi i64 [ %227, %225 ], [ 64, %184 ]
  %188 = phi i64 [ %226, %225 ], [ %182, %184 ]
  %189 = and i64 %188, 1
  %190 = icmp eq i64 %189, 0
  br i1 %190, label %225, label %191
191:
  %192 = load i64, ptr %22, align 8
  %193 = shl i64 %187, 3
  %194 = add i64 %192, %193
  %195 = inttoptr i64 %194 to ptr
  %196 = load i64, ptr %195, align 8
  %197 = icmp slt i64 %196, 1
  br i1 %197, label %223, label %198
198:
  %199 = add nsw i64 %196, -1
  %200 = load i64, ptr %21, align 8
  %201 = load i64, ptr %0, align 8
  %202 = shl nsw i64 %201, 3
  %203 = mul nsw i64 %202, %144
  %204 = add nsw i64 %203, %200
  %205 = mul nsw i64 %202, %199
  %206 = add nsw i64 %205, %200
  %207 = tail call i64 @llvm.smax.i64(i64 %201, i64 0)
  br label %208
208:
  %209 = phi i64 [ 0, %198 ], [ %214, %213 ]
  %210 = icmp eq i64 %209, %207
  br i1 %210, label %224, label %213
211:
  %212 = icmp ult i64 %218, %221
  br i1 %212, label %223, label %224
213:
  %214 = add nuw i64 %209, 1
  %215 = shl i64 %209, 3
  %216 = add i64 %204, %215
  %217 = inttoptr i64 %216 to ptr
  %218 = load i64, ptr %217, align 8
  %219 = add i64 %206, %215
  %220 = inttoptr i64 %219 to ptr
  %221 = load i64, ptr %220, align 8
  %222 = icmp eq i64 %218, %221
  br i1 %222, label %208, label %211
223:
  store i64 %185, ptr %195, align 8
  br label %224
224:
  store i64 1, ptr %23, align 8
  br label %225
225:
  %226 = ashr i64 %188, 1
  %227 = add nuw nsw i64 %187, 1
  %228 = icmp eq i64 %226, 0
  br i1 %228, label %310, label %186
229:
  %230 = icmp slt i64 %179, 1048577
  %231 = shl i64 %179, 3
  %232 = add i64 %231, 1024
  %233 = select i1 %230, i64 %232, i64 8389632
  %234 = load i64, ptr %22, align 8
  %235 = add i64 %234, %233
  %236 = inttoptr i64 %235 to ptr
  %237 = load i64, ptr %236, align 8
  %238 = icmp slt i64 %237, 1
  br i1 %238, label %306, label %239
239:
  %240 = add nsw i64 %237, -1
  %241 = load i64, ptr %21, align 8
  %242 = load i64, ptr %0, align 8
  %243 = shl nsw i64 %242, 3
  %244 = mul nsw i64 %243, %144
  %245 = add nsw i64 %244, %241
  %246 = mul nsw i64 %243, %240
  %247 = add nsw i64 %246, %241
  %248 = tail call i64 @llvm.smax.i64(i64 %242, i64 0)
  br label %249
249:
  %250 = phi i64 [ 0, %239 ], [ %255, %254 ]
  %251 = icmp eq i64 %250, %248
  br i1 %251, label %309, label %254
252:
  %253 = icmp ult i64 %259, %262
  br i1 %253, label %306, label %309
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
  %265 = icmp eq i64 %161, %153
  %266 = select i1 %169, i1 %265, i1 false
  br i1 %266, label %267, label %312
267:
  %268 = add i64 %176, 24
  %269 = inttoptr i64 %268 to ptr
  %270 = load i64, ptr %269, align 8
  %271 = icmp eq i64 %270, 0
  br i1 %271, label %272, label %312
272:
  %273 = load i64, ptr %24, align 8
  %274 = icmp eq i64 %273, 0
  br i1 %274, label %312, label %275
275:
  %276 = load i64, ptr %22, align 8
  %277 = add i64 %276, 1024
  %278 = inttoptr i64 %277 to ptr
  %279 = load i64, ptr %278, align 8
  %280 = icmp slt i64 %279, 1
  br i1 %280, label %306, label %281
281:
  %282 = add nsw i64 %279, -1
  %283 = load i64, ptr %21, align 8
  %284 = load i64, ptr %0, align 8
  %285 = shl nsw i64 %284, 3
  %286 = mul nsw i64 %285, %144
  %287 = add nsw i64 %286, %283
  %288 = mul nsw i64 %285, %282
  %289 = add nsw i64 %288, %283
  %290 = tail call i64 @llvm.smax.i64(i64 %284, i64 0)
  br label %291
291:
  %292 = phi i64 [ 0, %281 ], [ %297, %296 ]
  %293 = icmp eq i64 %292, %290
  br i1 %293, label %309, label %296
294:
  %295 = icmp ult i64 %301, %304
  br i1 %295, label %306, label %309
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
  %307 = phi ptr [ %236, %229 ], [ %236, %252 ], [ %278, %294 ], [ %278, %275 ]
  %308 = add nsw i64 %144, 1
  store i64 %308, ptr %307, align 8
  br label %309
309:
  store i64 1, ptr %23, align 8
  br label %312
310:
  %311 = icmp eq i64 %179, 0
  br i1 %311, label %264, label %229
312:
  %313 = load i64, ptr %25, align 8
  %314 = icmp eq i64 %313, 0
  br i1 %314, label %373, label %315
315:
  %316 = load i64, ptr %26, align 8
  %317 = load i64, ptr %27, align 8
  %318 = load i64, ptr %0, align 8
  %319 = and i64 %318, 1
  %320 = icmp eq i64 %319, 0
  br i1 %320, label %327, label %321
321:
  %322 = shl i64 %318, 3
  %323 = add i64 %150, -8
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
  %338 = icmp sgt i64 %318, 3
  br i1 %338, label %1684, label %1695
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
  %348 = add i64 %150, 8
  br label %349
349:
  %350 = phi i64 [ %328, %347 ], [ %371, %349 ]
  %351 = phi i64 [ %345, %347 ], [ %353, %349 ]
  %352 = phi i64 [ 0, %347 ], [ %354, %349 ]
  %353 = add nsw i64 %351, -1
  %354 = add nuw i64 %352, 2
  %355 = shl i64 %352, 3
  %356 = add i64 %355, %150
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
  %374 = phi i64 [ %1717, %1716 ], [ %154, %312 ]
  %375 = trunc i64 %144 to i32
  %376 = insertelement <24 x i32> poison, i32 %375, i64 0
  %377 = shufflevector <24 x i32> %376, <24 x i32> poison, <24 x i32> zeroinitializer
  %378 = shl i64 %145, 2
  %379 = add i64 %378, %129
  %380 = inttoptr i64 %379 to ptr
  store <24 x i32> %377, ptr %380, align 4
  %381 = add i64 %374, -24
  %382 = icmp slt i64 %381, 1
  br i1 %382, label %1718, label %383
383:
  %384 = urem i64 %381, 24
  %385 = icmp ne i64 %384, 0
  %386 = udiv i64 %381, 24
  %387 = zext i1 %385 to i64
  %388 = add nuw nsw i64 %386, %387
  %389 = icmp eq i64 %388, 0
  br i1 %389, label %1718, label %390
390:
  %391 = phi i64 [ %393, %390 ], [ %388, %383 ]
  %392 = phi i64 [ %394, %390 ], [ 24, %383 ]
  %393 = add nsw i64 %391, -1
  %394 = add i64 %392, 24
  %395 = add nsw i64 %392, %145
  %396 = shl i64 %395, 2
  %397 = add i64 %396, %129
  %398 = inttoptr i64 %397 to ptr
  store <24 x i32> %377, ptr %398, align 4
  %399 = icmp samesign ugt i64 %391, 1
  br i1 %399, label %390, label %1718
400:
  %401 = phi i64 [ %159, %156 ], [ %1723, %1718 ]
  %402 = phi i64 [ %144, %156 ], [ %1720, %1718 ]
  %403 = phi i64 [ 4, %156 ], [ 0, %1718 ]
  %404 = phi i64 [ %145, %156 ], [ %1719, %1718 ]
  %405 = phi i64 [ %146, %156 ], [ %166, %1718 ]
  %406 = phi i64 [ %147, %156 ], [ %168, %1718 ]
  %407 = icmp eq i64 %401, 0
  br i1 %407, label %408, label %410
408:
  %409 = load i64, ptr %0, align 8
  br label %411
410:
  store i64 0, ptr %29, align 8
  br label %1731
411:
  %412 = phi i64 [ %409, %408 ], [ %122, %121 ]
  %413 = phi i64 [ %406, %408 ], [ 0, %121 ]
  %414 = phi i64 [ %405, %408 ], [ 0, %121 ]
  %415 = phi i64 [ %404, %408 ], [ 0, %121 ]
  %416 = phi i64 [ %403, %408 ], [ 0, %121 ]
  %417 = phi i64 [ %402, %408 ], [ %45, %121 ]
  %418 = load i64, ptr %30, align 8
  %419 = icmp slt i64 %418, %412
  %420 = icmp sgt i64 %412, 4
  %421 = or i1 %419, %420
  br i1 %421, label %422, label %654
422:
  %423 = load i64, ptr %32, align 8
  %424 = load i64, ptr %35, align 8
  %425 = load i64, ptr %36, align 8
  %426 = icmp sgt i64 %418, 4
  %427 = add i64 %418, -5
  %428 = icmp ult i64 %427, 8
  %429 = icmp slt i64 %415, 1
  br i1 %428, label %430, label %436
430:
  br i1 %429, label %1678, label %431
431:
  %432 = add nsw i64 %418, -4
  %433 = shl nuw nsw i64 %432, 2
  %434 = and i64 %433, 9223372036854775800
  %435 = shl nuw nsw i64 %432, 3
  br label %585
436:
  br i1 %429, label %1678, label %437
437:
  %438 = add nsw i64 %418, -1
  %439 = icmp slt i64 %418, 2
  %440 = and i64 %438, -9223372036854775807
  %441 = icmp eq i64 %440, 1
  %442 = icmp ugt i64 %438, 1
  %443 = zext i1 %442 to i64
  %444 = zext i1 %441 to i64
  %445 = add nuw nsw i64 %444, %443
  %446 = and i64 %418, 1
  %447 = icmp eq i64 %446, 0
  %448 = shl i64 %438, 3
  %449 = tail call i64 @llvm.usub.sat.i64(i64 %418, i64 12)
  %450 = icmp sgt i64 %449, 0
  %451 = shl nsw i64 %449, 3
  %452 = sub nsw i64 %418, %449
  %453 = shl i64 %452, 2
  %454 = and i64 %453, -8
  %455 = add i64 %454, -16
  %456 = shl i64 %418, 3
  %457 = add i64 %456, -32
  %458 = icmp eq i64 %445, 0
  %459 = select i1 %439, i1 true, i1 %458
  br label %630
460:
  br i1 %450, label %461, label %503
461:
  %462 = phi i64 [ %501, %461 ], [ 0, %460 ]
  %463 = phi i64 [ %500, %461 ], [ -7046029254386353131, %460 ]
  %464 = shl nsw i64 %462, 3
  %465 = add nsw i64 %464, %635
  %466 = inttoptr i64 %465 to ptr
  %467 = load <8 x i32>, ptr %466, align 8
  %468 = add i64 %465, 32
  %469 = inttoptr i64 %468 to ptr
  %470 = load <8 x i32>, ptr %469, align 8
  %471 = add i64 %465, 64
  %472 = inttoptr i64 %471 to ptr
  %473 = load <8 x i32>, ptr %472, align 8
  %474 = add <8 x i32> %467, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %475 = bitcast <8 x i32> %474 to <4 x i64>
  %476 = bitcast <8 x i32> %474 to <4 x i64>
  %477 = and <4 x i64> %476, splat (i64 4294967295)
  %478 = lshr <4 x i64> %475, splat (i64 32)
  %479 = mul nuw <4 x i64> %477, %478
  %480 = add <8 x i32> %470, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %481 = bitcast <8 x i32> %480 to <4 x i64>
  %482 = bitcast <8 x i32> %480 to <4 x i64>
  %483 = and <4 x i64> %482, splat (i64 4294967295)
  %484 = lshr <4 x i64> %481, splat (i64 32)
  %485 = mul nuw <4 x i64> %483, %484
  %486 = add <8 x i32> %473, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %487 = bitcast <8 x i32> %486 to <4 x i64>
  %488 = bitcast <8 x i32> %486 to <4 x i64>
  %489 = and <4 x i64> %488, splat (i64 4294967295)
  %490 = lshr <4 x i64> %487, splat (i64 32)
  %491 = mul nuw <4 x i64> %489, %490
  %492 = add <4 x i64> %485, %479
  %493 = add <4 x i64> %492, %491
  %494 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %493)
  %495 = xor i64 %494, %463
  %496 = zext i64 %495 to i128
  %497 = mul nuw i128 %496, 15485907386658061715
  %498 = lshr i128 %497, 64
  %499 = xor i128 %498, %497
  %500 = trunc i128 %499 to i64
  %501 = add nuw nsw i64 %462, 12
  %502 = icmp slt i64 %501, %449
  br i1 %502, label %461, label %503
503:
  %504 = phi i64 [ -7046029254386353131, %460 ], [ %500, %461 ]
  %505 = add nsw i64 %635, %451
  %506 = inttoptr i64 %505 to ptr
  %507 = load <8 x i32>, ptr %506, align 8
  %508 = add i64 %455, %505
  %509 = inttoptr i64 %508 to ptr
  %510 = load <8 x i32>, ptr %509, align 8
  %511 = add i64 %457, %635
  %512 = inttoptr i64 %511 to ptr
  %513 = load <8 x i32>, ptr %512, align 8
  %514 = add <8 x i32> %507, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %515 = bitcast <8 x i32> %514 to <4 x i64>
  %516 = bitcast <8 x i32> %514 to <4 x i64>
  %517 = and <4 x i64> %516, splat (i64 4294967295)
  %518 = lshr <4 x i64> %515, splat (i64 32)
  %519 = mul nuw <4 x i64> %517, %518
  %520 = add <8 x i32> %510, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %521 = bitcast <8 x i32> %520 to <4 x i64>
  %522 = bitcast <8 x i32> %520 to <4 x i64>
  %523 = and <4 x i64> %522, splat (i64 4294967295)
  %524 = lshr <4 x i64> %521, splat (i64 32)
  %525 = mul nuw <4 x i64> %523, %524
  %526 = add <8 x i32> %513, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %527 = bitcast <8 x i32> %526 to <4 x i64>
  %528 = bitcast <8 x i32> %526 to <4 x i64>
  %529 = and <4 x i64> %528, splat (i64 4294967295)
  %530 = lshr <4 x i64> %527, splat (i64 32)
  %531 = mul nuw <4 x i64> %529, %530
  %532 = add <4 x i64> %525, %519
  %533 = add <4 x i64> %532, %531
  %534 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %533)
  %535 = xor i64 %534, %504
  %536 = zext i64 %535 to i128
  %537 = mul nuw i128 %536, 15485907386658061715
  %538 = lshr i128 %537, 64
  %539 = xor i128 %538, %537
  %540 = trunc i128 %539 to i64
  br label %636
541:
  br i1 %459, label %542, label %559
542:
  %543 = phi i64 [ -7046029254386353131, %541 ], [ %581, %561 ]
  br i1 %447, label %549, label %544
544:
  %545 = add i64 %635, %448
  %546 = inttoptr i64 %545 to ptr
  %547 = load i64, ptr %546, align 8
  %548 = xor i64 %547, %543
  br label %549
549:
  %550 = phi i64 [ %548, %544 ], [ %543, %542 ]
  %551 = lshr i64 %550, 32
  %552 = xor i64 %551, %550
  %553 = mul i64 %552, -2960836687051489901
  %554 = lshr i64 %553, 32
  %555 = xor i64 %554, %553
  %556 = mul i64 %555, -2960836687051489901
  %557 = lshr i64 %556, 32
  %558 = xor i64 %557, %556
  br label %636
559:
  %560 = add i64 %635, 8
  br label %561
561:
  %562 = phi i64 [ -7046029254386353131, %559 ], [ %581, %561 ]
  %563 = phi i64 [ 0, %559 ], [ %566, %561 ]
  %564 = phi i64 [ %445, %559 ], [ %565, %561 ]
  %565 = add nsw i64 %564, -1
  %566 = add nuw nsw i64 %563, 2
  %567 = shl i64 %563, 3
  %568 = add i64 %567, %635
  %569 = inttoptr i64 %568 to ptr
  %570 = load i64, ptr %569, align 8
  %571 = xor i64 %570, -2960836687051489901
  %572 = add i64 %560, %567
  %573 = inttoptr i64 %572 to ptr
  %574 = load i64, ptr %573, align 8
  %575 = xor i64 %574, %562
  %576 = zext i64 %571 to i128
  %577 = zext i64 %575 to i128
  %578 = mul nuw i128 %577, %576
  %579 = lshr i128 %578, 64
  %580 = xor i128 %579, %578
  %581 = trunc i128 %580 to i64
  %582 = icmp sgt i64 %564, 1
  br i1 %582, label %561, label %542
583:
  %584 = sub nsw i64 64, %425
  br label %642
585:
  %586 = phi i64 [ 0, %431 ], [ %587, %585 ]
  %587 = add nuw nsw i64 %586, 1
  %588 = shl i64 %586, 3
  %589 = mul nsw i64 %588, %412
  %590 = add nsw i64 %589, %128
  %591 = inttoptr i64 %590 to ptr
  %592 = load <8 x i32>, ptr %591, align 8
  %593 = add i64 %590, %434
  %594 = inttoptr i64 %593 to ptr
  %595 = load <8 x i32>, ptr %594, align 8
  %596 = add i64 %590, %435
  %597 = inttoptr i64 %596 to ptr
  %598 = load <8 x i32>, ptr %597, align 8
  %599 = add <8 x i32> %592, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %600 = bitcast <8 x i32> %599 to <4 x i64>
  %601 = bitcast <8 x i32> %599 to <4 x i64>
  %602 = and <4 x i64> %601, splat (i64 4294967295)
  %603 = lshr <4 x i64> %600, splat (i64 32)
  %604 = mul nuw <4 x i64> %602, %603
  %605 = add <8 x i32> %595, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %606 = bitcast <8 x i32> %605 to <4 x i64>
  %607 = bitcast <8 x i32> %605 to <4 x i64>
  %608 = and <4 x i64> %607, splat (i64 4294967295)
  %609 = lshr <4 x i64> %606, splat (i64 32)
  %610 = mul nuw <4 x i64> %608, %609
  %611 = add <8 x i32> %598, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %612 = bitcast <8 x i32> %611 to <4 x i64>
  %613 = bitcast <8 x i32> %611 to <4 x i64>
  %614 = and <4 x i64> %613, splat (i64 4294967295)
  %615 = lshr <4 x i64> %612, splat (i64 32)
  %616 = mul nuw <4 x i64> %614, %615
  %617 = add <4 x i64> %610, %604
  %618 = add <4 x i64> %617, %616
  %619 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %618)
  %620 = xor i64 %619, -7046029254386353131
  %621 = zext i64 %620 to i128
  %622 = mul nuw i128 %621, 15485907386658061715
  %623 = lshr i128 %622, 64
  %624 = xor i128 %623, %622
  %625 = trunc i128 %624 to i64
  %626 = or i64 %625, 4294967296
  %627 = add i64 %588, %423
  %628 = inttoptr i64 %627 to ptr
  store i64 %626, ptr %628, align 8
  %629 = icmp eq i64 %587, %415
  br i1 %629, label %583, label %585
630:
  %631 = phi i64 [ 0, %437 ], [ %632, %636 ]
  %632 = add nuw nsw i64 %631, 1
  %633 = shl i64 %631, 3
  %634 = mul nsw i64 %633, %412
  %635 = add nsw i64 %634, %128
  br i1 %426, label %460, label %541
636:
  %637 = phi i64 [ %540, %503 ], [ %558, %549 ]
  %638 = or i64 %637, 4294967296
  %639 = add i64 %633, %423
  %640 = inttoptr i64 %639 to ptr
  store i64 %638, ptr %640, align 8
  %641 = icmp eq i64 %632, %415
  br i1 %641, label %583, label %630
642:
  %643 = phi i64 [ 0, %583 ], [ %644, %642 ]
  %644 = add nuw nsw i64 %643, 1
  %645 = shl i64 %643, 3
  %646 = add i64 %645, %423
  %647 = inttoptr i64 %646 to ptr
  %648 = load i64, ptr %647, align 8
  %649 = lshr i64 %648, %584
  %650 = shl nsw i64 %649, 6
  %651 = add nsw i64 %650, %424
  %652 = inttoptr i64 %651 to ptr
  tail call void @llvm.prefetch.p0(ptr %652, i32 0, i32 3, i32 1)
  %653 = icmp eq i64 %644, %415
  br i1 %653, label %1678, label %642
654:
  %655 = load i64, ptr %31, align 8
  %656 = icmp eq i64 %125, %655
  br i1 %656, label %661, label %657
657:
  %658 = load i64, ptr %25, align 8
  %659 = icmp eq i64 %658, 0
  %660 = select i1 %659, i64 %417, i64 %45
  br label %661
661:
  %662 = phi i64 [ %45, %654 ], [ %660, %657 ]
  %663 = load i64, ptr %32, align 8
  %664 = load i64, ptr %33, align 8
  %665 = load i64, ptr %34, align 8
  %666 = load i64, ptr %27, align 8
  switch i64 %412, label %1342 [
    i64 1, label %667
    i64 2, label %790
    i64 3, label %953
    i64 4, label %1142
  ]
667:
  %668 = load i64, ptr %21, align 8
  %669 = load i64, ptr %35, align 8
  %670 = load i64, ptr %36, align 8
  %671 = sub i64 %417, %662
  %672 = icmp slt i64 %671, 1
  br i1 %672, label %673, label %720
673:
  %674 = icmp sgt i64 %415, 0
  br i1 %674, label %736, label %1678
675:
  %676 = icmp eq i64 %788, 0
  br i1 %676, label %717, label %677
677:
  %678 = phi i64 [ %715, %677 ], [ %761, %675 ]
  %679 = phi i64 [ %683, %677 ], [ %788, %675 ]
  %680 = tail call i64 @llvm.cttz.i64(i64 %679, i1 true)
  %681 = add nsw i64 %680, %763
  %682 = add nsw i64 %679, -1
  %683 = and i64 %682, %679
  %684 = shl nsw i64 %681, 3
  %685 = add nsw i64 %684, %128
  %686 = inttoptr i64 %685 to ptr
  %687 = load i64, ptr %686, align 8
  %688 = xor i64 %687, -7046029254386353131
  %689 = lshr i64 %688, 32
  %690 = xor i64 %689, %688
  %691 = mul i64 %690, -2960836687051489901
  %692 = lshr i64 %691, 32
  %693 = xor i64 %692, %691
  %694 = mul i64 %693, -2960836687051489901
  %695 = lshr i64 %694, 32
  %696 = xor i64 %695, %694
  %697 = or i64 %696, 4294967296
  %698 = shl i64 %678, 3
  %699 = add i64 %698, %663
  %700 = inttoptr i64 %699 to ptr
  store i64 %697, ptr %700, align 8
  %701 = lshr i64 %697, %759
  %702 = shl nsw i64 %701, 6
  %703 = add nsw i64 %702, %669
  %704 = inttoptr i64 %703 to ptr
  tail call void @llvm.prefetch.p0(ptr %704, i32 0, i32 3, i32 1)
  %705 = add nsw i64 %698, %128
  %706 = load i64, ptr %686, align 8
  %707 = inttoptr i64 %705 to ptr
  store i64 %706, ptr %707, align 8
  %708 = shl i64 %681, 2
  %709 = add i64 %708, %129
  %710 = inttoptr i64 %709 to ptr
  %711 = load i32, ptr %710, align 4
  %712 = shl i64 %678, 2
  %713 = add i64 %712, %129
  %714 = inttoptr i64 %713 to ptr
  store i32 %711, ptr %714, align 4
  %715 = add nsw i64 %678, 1
  %716 = icmp eq i64 %683, 0
  br i1 %716, label %717, label %677
717:
  %718 = phi i64 [ %761, %675 ], [ %761, %760 ], [ %715, %677 ]
  %719 = icmp samesign ugt i64 %762, 1
  br i1 %719, label %760, label %1678
720:
  %721 = phi i64 [ %723, %720 ], [ %671, %667 ]
  %722 = phi i64 [ %724, %720 ], [ %662, %667 ]
  %723 = add nsw i64 %721, -1
  %724 = add i64 %722, 1
  %725 = shl nsw i64 %722, 3
  %726 = add nsw i64 %725, %668
  %727 = inttoptr i64 %726 to ptr
  %728 = load i64, ptr %727, align 8
  %729 = mul i64 %728, -2960836687051489901
  %730 = lshr i64 %729, 49
  %731 = and i64 %730, %666
  %732 = shl nuw nsw i64 %731, 3
  %733 = add nsw i64 %732, %665
  %734 = inttoptr i64 %733 to ptr
  store i64 %728, ptr %734, align 8
  %735 = icmp samesign ugt i64 %721, 1
  br i1 %735, label %720, label %673
736:
  %737 = phi i64 [ %738, %736 ], [ 0, %673 ]
  %738 = add nuw nsw i64 %737, 1
  %739 = shl i64 %737, 3
  %740 = add nsw i64 %739, %128
  %741 = inttoptr i64 %740 to ptr
  %742 = load i64, ptr %741, align 8
  %743 = mul i64 %742, -2960836687051489901
  %744 = lshr i64 %743, 49
  %745 = and i64 %744, %666
  %746 = shl nuw nsw i64 %745, 3
  %747 = add nsw i64 %746, %665
  %748 = add i64 %739, %664
  %749 = inttoptr i64 %748 to ptr
  store i64 %747, ptr %749, align 8
  %750 = icmp eq i64 %415, %738
  br i1 %750, label %751, label %736
751:
  %752 = urem i64 %415, 60
  %753 = icmp ne i64 %752, 0
  %754 = udiv i64 %415, 60
  %755 = zext i1 %753 to i64
  %756 = add nuw nsw i64 %754, %755
  %757 = icmp eq i64 %756, 0
  br i1 %757, label %1678, label %758
758:
  %759 = sub nsw i64 64, %670
  br label %760
760:
  %761 = phi i64 [ 0, %758 ], [ %718, %717 ]
  %762 = phi i64 [ %756, %758 ], [ %764, %717 ]
  %763 = phi i64 [ 0, %758 ], [ %765, %717 ]
  %764 = add nsw i64 %762, -1
  %765 = add i64 %763, 60
  %766 = tail call i64 @llvm.smin.i64(i64 %765, i64 %415)
  %767 = sub i64 %766, %763
  %768 = icmp slt i64 %767, 1
  br i1 %768, label %717, label %769
769:
  %770 = phi i64 [ %788, %769 ], [ 0, %760 ]
  %771 = phi i64 [ %773, %769 ], [ %767, %760 ]
  %772 = phi i64 [ %774, %769 ], [ %763, %760 ]
  %773 = add nsw i64 %771, -1
  %774 = add i64 %772, 1
  %775 = shl i64 %772, 3
  %776 = add i64 %775, %664
  %777 = inttoptr i64 %776 to ptr
  %778 = load i64, ptr %777, align 8
  %779 = add nsw i64 %775, %128
  %780 = inttoptr i64 %779 to ptr
  %781 = load i64, ptr %780, align 8
  %782 = inttoptr i64 %778 to ptr
  %783 = load i64, ptr %782, align 8
  %784 = icmp ne i64 %781, %783
  %785 = zext i1 %784 to i64
  store i64 %781, ptr %782, align 8
  %786 = sub nsw i64 %772, %763
  %787 = shl nuw i64 %785, %786
  %788 = or i64 %787, %770
  %789 = icmp samesign ugt i64 %771, 1
  br i1 %789, label %769, label %675
790:
  %791 = load i64, ptr %21, align 8
  %792 = load i64, ptr %35, align 8
  %793 = load i64, ptr %36, align 8
  %794 = sub i64 %417, %662
  %795 = icmp slt i64 %794, 1
  br i1 %795, label %796, label %854
796:
  %797 = icmp sgt i64 %415, 0
  br i1 %797, label %883, label %1678
798:
  %799 = icmp eq i64 %951, 0
  br i1 %799, label %851, label %800
800:
  %801 = phi i64 [ %849, %800 ], [ %921, %798 ]
  %802 = phi i64 [ %821, %800 ], [ %951, %798 ]
  %803 = tail call i64 @llvm.cttz.i64(i64 %802, i1 true)
  %804 = add nsw i64 %803, %923
  %805 = shl nsw i64 %804, 4
  %806 = add nsw i64 %805, %128
  %807 = add i64 %806, 8
  %808 = inttoptr i64 %806 to ptr
  %809 = load i64, ptr %808, align 8
  %810 = xor i64 %809, -2960836687051489901
  %811 = inttoptr i64 %807 to ptr
  %812 = load i64, ptr %811, align 8
  %813 = xor i64 %812, -7046029254386353131
  %814 = zext i64 %810 to i128
  %815 = zext i64 %813 to i128
  %816 = mul nuw i128 %815, %814
  %817 = lshr i128 %816, 64
  %818 = xor i128 %817, %816
  %819 = trunc i128 %818 to i64
  %820 = add nsw i64 %802, -1
  %821 = and i64 %820, %802
  %822 = lshr i64 %819, 32
  %823 = xor i64 %822, %819
  %824 = mul i64 %823, -2960836687051489901
  %825 = lshr i64 %824, 32
  %826 = xor i64 %825, %824
  %827 = mul i64 %826, -2960836687051489901
  %828 = lshr i64 %827, 32
  %829 = xor i64 %828, %827
  %830 = or i64 %829, 4294967296
  %831 = shl i64 %801, 3
  %832 = add i64 %831, %663
  %833 = inttoptr i64 %832 to ptr
  store i64 %830, ptr %833, align 8
  %834 = lshr i64 %830, %919
  %835 = shl nsw i64 %834, 6
  %836 = add nsw i64 %835, %792
  %837 = inttoptr i64 %836 to ptr
  tail call void @llvm.prefetch.p0(ptr %837, i32 0, i32 3, i32 1)
  %838 = shl nsw i64 %801, 4
  %839 = add nsw i64 %838, %128
  %840 = load <2 x i64>, ptr %808, align 8
  %841 = inttoptr i64 %839 to ptr
  store <2 x i64> %840, ptr %841, align 8
  %842 = shl i64 %804, 2
  %843 = add i64 %842, %129
  %844 = inttoptr i64 %843 to ptr
  %845 = load i32, ptr %844, align 4
  %846 = shl i64 %801, 2
  %847 = add i64 %846, %129
  %848 = inttoptr i64 %847 to ptr
  store i32 %845, ptr %848, align 4
  %849 = add nsw i64 %801, 1
  %850 = icmp eq i64 %821, 0
  br i1 %850, label %851, label %800
851:
  %852 = phi i64 [ %921, %798 ], [ %921, %920 ], [ %849, %800 ]
  %853 = icmp samesign ugt i64 %922, 1
  br i1 %853, label %920, label %1678
854:
  %855 = phi i64 [ %873, %854 ], [ %794, %790 ]
  %856 = phi i64 [ %874, %854 ], [ %662, %790 ]
  %857 = shl nsw i64 %856, 4
  %858 = add nsw i64 %857, %791
  %859 = add i64 %858, 8
  %860 = inttoptr i64 %858 to ptr
  %861 = load i64, ptr %860, align 8
  %862 = xor i64 %861, -2960836687051489901
  %863 = inttoptr i64 %859 to ptr
  %864 = load i64, ptr %863, align 8
  %865 = xor i64 %864, -7046029254386353131
  %866 = zext i64 %862 to i128
  %867 = zext i64 %865 to i128
  %868 = mul nuw i128 %867, %866
  %869 = lshr i128 %868, 64
  %870 = xor i128 %869, %868
  %871 = trunc i128 %870 to i64
  %872 = xor i64 %871, -7046029254386353131
  %873 = add nsw i64 %855, -1
  %874 = add i64 %856, 1
  %875 = mul i64 %872, -2960836687051489901
  %876 = lshr i64 %875, 49
  %877 = and i64 %876, %666
  %878 = shl nuw nsw i64 %877, 4
  %879 = add nsw i64 %878, %665
  %880 = load <2 x i64>, ptr %860, align 8
  %881 = inttoptr i64 %879 to ptr
  store <2 x i64> %880, ptr %881, align 8
  %882 = icmp samesign ugt i64 %855, 1
  br i1 %882, label %854, label %796
883:
  %884 = phi i64 [ %901, %883 ], [ 0, %796 ]
  %885 = shl nsw i64 %884, 4
  %886 = add nsw i64 %885, %128
  %887 = add i64 %886, 8
  %888 = inttoptr i64 %886 to ptr
  %889 = load i64, ptr %888, align 8
  %890 = xor i64 %889, -2960836687051489901
  %891 = inttoptr i64 %887 to ptr
  %892 = load i64, ptr %891, align 8
  %893 = xor i64 %892, -7046029254386353131
  %894 = zext i64 %890 to i128
  %895 = zext i64 %893 to i128
  %896 = mul nuw i128 %895, %894
  %897 = lshr i128 %896, 64
  %898 = xor i128 %897, %896
  %899 = trunc i128 %898 to i64
  %900 = xor i64 %899, -7046029254386353131
  %901 = add nuw nsw i64 %884, 1
  %902 = mul i64 %900, -2960836687051489901
  %903 = lshr i64 %902, 49
  %904 = and i64 %903, %666
  %905 = shl nuw nsw i64 %904, 4
  %906 = add nsw i64 %905, %665
  %907 = shl i64 %884, 3
  %908 = add i64 %907, %664
  %909 = inttoptr i64 %908 to ptr
  store i64 %906, ptr %909, align 8
  %910 = icmp eq i64 %415, %901
  br i1 %910, label %911, label %883
911:
  %912 = urem i64 %415, 60
  %913 = icmp ne i64 %912, 0
  %914 = udiv i64 %415, 60
  %915 = zext i1 %913 to i64
  %916 = add nuw nsw i64 %914, %915
  %917 = icmp eq i64 %916, 0
  br i1 %917, label %1678, label %918
918:
  %919 = sub nsw i64 64, %793
  br label %920
920:
  %921 = phi i64 [ 0, %918 ], [ %852, %851 ]
  %922 = phi i64 [ %916, %918 ], [ %924, %851 ]
  %923 = phi i64 [ 0, %918 ], [ %925, %851 ]
  %924 = add nsw i64 %922, -1
  %925 = add i64 %923, 60
  %926 = tail call i64 @llvm.smin.i64(i64 %925, i64 %415)
  %927 = sub i64 %926, %923
  %928 = icmp slt i64 %927, 1
  br i1 %928, label %851, label %929
929:
  %930 = phi i64 [ %951, %929 ], [ 0, %920 ]
  %931 = phi i64 [ %933, %929 ], [ %927, %920 ]
  %932 = phi i64 [ %934, %929 ], [ %923, %920 ]
  %933 = add nsw i64 %931, -1
  %934 = add i64 %932, 1
  %935 = shl i64 %932, 3
  %936 = add i64 %935, %664
  %937 = inttoptr i64 %936 to ptr
  %938 = load i64, ptr %937, align 8
  %939 = shl nsw i64 %932, 4
  %940 = add nsw i64 %939, %128
  %941 = inttoptr i64 %940 to ptr
  %942 = load <2 x i64>, ptr %941, align 8
  %943 = inttoptr i64 %938 to ptr
  %944 = load <2 x i64>, ptr %943, align 8
  %945 = icmp ne <2 x i64> %942, %944
  %946 = bitcast <2 x i1> %945 to i2
  %947 = icmp ne i2 %946, 0
  %948 = zext i1 %947 to i64
  store <2 x i64> %942, ptr %943, align 8
  %949 = sub nsw i64 %932, %923
  %950 = shl nuw i64 %948, %949
  %951 = or i64 %950, %930
  %952 = icmp samesign ugt i64 %931, 1
  br i1 %952, label %929, label %798
953:
  %954 = load i64, ptr %21, align 8
  %955 = load i64, ptr %35, align 8
  %956 = load i64, ptr %36, align 8
  %957 = sub i64 %417, %662
  %958 = icmp slt i64 %957, 1
  br i1 %958, label %959, label %1024
959:
  %960 = icmp sgt i64 %415, 0
  br i1 %960, label %1059, label %1678
961:
  %962 = icmp eq i64 %1140, 0
  br i1 %962, label %1021, label %963
963:
  %964 = phi i64 [ %1019, %963 ], [ %1100, %961 ]
  %965 = phi i64 [ %984, %963 ], [ %1140, %961 ]
  %966 = tail call i64 @llvm.cttz.i64(i64 %965, i1 true)
  %967 = add nsw i64 %966, %1102
  %968 = mul nsw i64 %967, 24
  %969 = add nsw i64 %968, %128
  %970 = add i64 %969, 8
  %971 = inttoptr i64 %969 to ptr
  %972 = load i64, ptr %971, align 8
  %973 = xor i64 %972, -2960836687051489901
  %974 = inttoptr i64 %970 to ptr
  %975 = load i64, ptr %974, align 8
  %976 = xor i64 %975, -7046029254386353131
  %977 = zext i64 %973 to i128
  %978 = zext i64 %976 to i128
  %979 = mul nuw i128 %978, %977
  %980 = lshr i128 %979, 64
  %981 = xor i128 %980, %979
  %982 = trunc i128 %981 to i64
  %983 = add nsw i64 %965, -1
  %984 = and i64 %983, %965
  %985 = add i64 %969, 16
  %986 = inttoptr i64 %985 to ptr
  %987 = load i64, ptr %986, align 8
  %988 = xor i64 %987, %982
  %989 = lshr i64 %988, 32
  %990 = xor i64 %989, %988
  %991 = mul i64 %990, -2960836687051489901
  %992 = lshr i64 %991, 32
  %993 = xor i64 %992, %991
  %994 = mul i64 %993, -2960836687051489901
  %995 = lshr i64 %994, 32
  %996 = xor i64 %995, %994
  %997 = or i64 %996, 4294967296
  %998 = shl i64 %964, 3
  %999 = add i64 %998, %663
  %1000 = inttoptr i64 %999 to ptr
  store i64 %997, ptr %1000, align 8
  %1001 = lshr i64 %997, %1098
  %1002 = shl nsw i64 %1001, 6
  %1003 = add nsw i64 %1002, %955
  %1004 = inttoptr i64 %1003 to ptr
  tail call void @llvm.prefetch.p0(ptr %1004, i32 0, i32 3, i32 1)
  %1005 = mul nsw i64 %964, 24
  %1006 = add nsw i64 %1005, %128
  %1007 = load <2 x i64>, ptr %971, align 8
  %1008 = inttoptr i64 %1006 to ptr
  store <2 x i64> %1007, ptr %1008, align 8
  %1009 = load i64, ptr %986, align 8
  %1010 = add i64 %1006, 16
  %1011 = inttoptr i64 %1010 to ptr
  store i64 %1009, ptr %1011, align 8
  %1012 = shl i64 %967, 2
  %1013 = add i64 %1012, %129
  %1014 = inttoptr i64 %1013 to ptr
  %1015 = load i32, ptr %1014, align 4
  %1016 = shl i64 %964, 2
  %1017 = add i64 %1016, %129
  %1018 = inttoptr i64 %1017 to ptr
  store i32 %1015, ptr %1018, align 4
  %1019 = add nsw i64 %964, 1
  %1020 = icmp eq i64 %984, 0
  br i1 %1020, label %1021, label %963
1021:
  %1022 = phi i64 [ %1100, %961 ], [ %1100, %1099 ], [ %1019, %963 ]
  %1023 = icmp samesign ugt i64 %1101, 1
  br i1 %1023, label %1099, label %1678
1024:
  %1025 = phi i64 [ %1046, %1024 ], [ %957, %953 ]
  %1026 = phi i64 [ %1047, %1024 ], [ %662, %953 ]
  %1027 = mul nsw i64 %1026, 24
  %1028 = add nsw i64 %1027, %954
  %1029 = add i64 %1028, 16
  %1030 = inttoptr i64 %1029 to ptr
  %1031 = load i64, ptr %1030, align 8
  %1032 = add i64 %1028, 8
  %1033 = inttoptr i64 %1028 to ptr
  %1034 = load i64, ptr %1033, align 8
  %1035 = xor i64 %1034, -2960836687051489901
  %1036 = inttoptr i64 %1032 to ptr
  %1037 = load i64, ptr %1036, align 8
  %1038 = xor i64 %1037, -7046029254386353131
  %1039 = zext i64 %1035 to i128
  %1040 = zext i64 %1038 to i128
  %1041 = mul nuw i128 %1040, %1039
  %1042 = lshr i128 %1041, 64
  %1043 = xor i128 %1042, %1041
  %1044 = trunc i128 %1043 to i64
  %1045 = xor i64 %1031, %1044
  %1046 = add nsw i64 %1025, -1
  %1047 = add i64 %1026, 1
  %1048 = mul i64 %1045, -2960836687051489901
  %1049 = lshr i64 %1048, 49
  %1050 = and i64 %1049, %666
  %1051 = mul nuw nsw i64 %1050, 24
  %1052 = add nsw i64 %1051, %665
  %1053 = load <2 x i64>, ptr %1033, align 8
  %1054 = inttoptr i64 %1052 to ptr
  store <2 x i64> %1053, ptr %1054, align 8
  %1055 = load i64, ptr %1030, align 8
  %1056 = add i64 %1052, 16
  %1057 = inttoptr i64 %1056 to ptr
  store i64 %1055, ptr %1057, align 8
  %1058 = icmp samesign ugt i64 %1025, 1
  br i1 %1058, label %1024, label %959
1059:
  %1060 = phi i64 [ %1080, %1059 ], [ 0, %959 ]
  %1061 = mul nuw nsw i64 %1060, 24
  %1062 = add nsw i64 %1061, %128
  %1063 = add i64 %1062, 16
  %1064 = inttoptr i64 %1063 to ptr
  %1065 = load i64, ptr %1064, align 8
  %1066 = add i64 %1062, 8
  %1067 = inttoptr i64 %1062 to ptr
  %1068 = load i64, ptr %1067, align 8
  %1069 = xor i64 %1068, -2960836687051489901
  %1070 = inttoptr i64 %1066 to ptr
  %1071 = load i64, ptr %1070, align 8
  %1072 = xor i64 %1071, -7046029254386353131
  %1073 = zext i64 %1069 to i128
  %1074 = zext i64 %1072 to i128
  %1075 = mul nuw i128 %1074, %1073
  %1076 = lshr i128 %1075, 64
  %1077 = xor i128 %1076, %1075
  %1078 = trunc i128 %1077 to i64
  %1079 = xor i64 %1065, %1078
  %1080 = add nuw nsw i64 %1060, 1
  %1081 = mul i64 %1079, -2960836687051489901
  %1082 = lshr i64 %1081, 49
  %1083 = and i64 %1082, %666
  %1084 = mul nuw nsw i64 %1083, 24
  %1085 = add nsw i64 %1084, %665
  %1086 = shl i64 %1060, 3
  %1087 = add i64 %1086, %664
  %1088 = inttoptr i64 %1087 to ptr
  store i64 %1085, ptr %1088, align 8
  %1089 = icmp eq i64 %415, %1080
  br i1 %1089, label %1090, label %1059
1090:
  %1091 = urem i64 %415, 60
  %1092 = icmp ne i64 %1091, 0
  %1093 = udiv i64 %415, 60
  %1094 = zext i1 %1092 to i64
  %1095 = add nuw nsw i64 %1093, %1094
  %1096 = icmp eq i64 %1095, 0
  br i1 %1096, label %1678, label %1097
1097:
  %1098 = sub nsw i64 64, %956
  br label %1099
1099:
  %1100 = phi i64 [ 0, %1097 ], [ %1022, %1021 ]
  %1101 = phi i64 [ %1095, %1097 ], [ %1103, %1021 ]
  %1102 = phi i64 [ 0, %1097 ], [ %1104, %1021 ]
  %1103 = add nsw i64 %1101, -1
  %1104 = add i64 %1102, 60
  %1105 = tail call i64 @llvm.smin.i64(i64 %1104, i64 %415)
  %1106 = sub i64 %1105, %1102
  %1107 = icmp slt i64 %1106, 1
  br i1 %1107, label %1021, label %1108
1108:
  %1109 = phi i64 [ %1140, %1108 ], [ 0, %1099 ]
  %1110 = phi i64 [ %1112, %1108 ], [ %1106, %1099 ]
  %1111 = phi i64 [ %1113, %1108 ], [ %1102, %1099 ]
  %1112 = add nsw i64 %1110, -1
  %1113 = add i64 %1111, 1
  %1114 = shl i64 %1111, 3
  %1115 = add i64 %1114, %664
  %1116 = inttoptr i64 %1115 to ptr
  %1117 = load i64, ptr %1116, align 8
  %1118 = mul nsw i64 %1111, 24
  %1119 = add nsw i64 %1118, %128
  %1120 = inttoptr i64 %1119 to ptr
  %1121 = load <2 x i64>, ptr %1120, align 8
  %1122 = inttoptr i64 %1117 to ptr
  %1123 = load <2 x i64>, ptr %1122, align 8
  %1124 = icmp ne <2 x i64> %1121, %1123
  %1125 = bitcast <2 x i1> %1124 to i2
  %1126 = add i64 %1119, 16
  %1127 = inttoptr i64 %1126 to ptr
  %1128 = load i64, ptr %1127, align 8
  %1129 = add i64 %1117, 16
  %1130 = inttoptr i64 %1129 to ptr
  %1131 = load i64, ptr %1130, align 8
  %1132 = icmp ne i64 %1128, %1131
  %1133 = zext i1 %1132 to i2
  %1134 = or i2 %1133, %1125
  %1135 = icmp ne i2 %1134, 0
  %1136 = zext i1 %1135 to i64
  store <2 x i64> %1121, ptr %1122, align 8
  %1137 = load i64, ptr %1127, align 8
  store i64 %1137, ptr %1130, align 8
  %1138 = sub nsw i64 %1111, %1102
  %1139 = shl nuw i64 %1136, %1138
  %1140 = or i64 %1139, %1109
  %1141 = icmp samesign ugt i64 %1110, 1
  br i1 %1141, label %1108, label %961
1142:
  %1143 = load i64, ptr %21, align 8
  %1144 = load i64, ptr %35, align 8
  %1145 = load i64, ptr %36, align 8
  %1146 = sub i64 %417, %662
  %1147 = icmp slt i64 %1146, 1
  br i1 %1147, label %1184, label %1296
1148:
  %1149 = add nsw i64 %1297, -1
  %1150 = add i64 %1298, 1
  %1151 = mul i64 %1182, -2960836687051489901
  %1152 = lshr i64 %1151, 49
  %1153 = and i64 %1152, %666
  %1154 = shl nuw nsw i64 %1153, 5
  %1155 = add nsw i64 %1154, %665
  %1156 = inttoptr i64 %1300 to ptr
  %1157 = load <4 x i64>, ptr %1156, align 8
  %1158 = inttoptr i64 %1155 to ptr
  store <4 x i64> %1157, ptr %1158, align 8
  %1159 = icmp sgt i64 %1297, 1
  br i1 %1159, label %1296, label %1184
1160:
  %1161 = phi i64 [ -7046029254386353131, %1296 ], [ %1182, %1160 ]
  %1162 = phi i64 [ 2, %1296 ], [ %1164, %1160 ]
  %1163 = phi i64 [ 0, %1296 ], [ %1165, %1160 ]
  %1164 = add nsw i64 %1162, -1
  %1165 = add nuw nsw i64 %1163, 2
  %1166 = shl i64 %1163, 3
  %1167 = add i64 %1166, %1300
  %1168 = inttoptr i64 %1167 to ptr
  %1169 = load i64, ptr %1168, align 8
  %1170 = xor i64 %1169, -2960836687051489901
  %1171 = add i64 %1301, %1166
  %1172 = inttoptr i64 %1171 to ptr
  %1173 = load i64, ptr %1172, align 8
  %1174 = add nuw nsw i64 %1163, -7046029254386353131
  %1175 = xor i64 %1173, %1174
  %1176 = zext i64 %1170 to i128
  %1177 = zext i64 %1175 to i128
  %1178 = mul nuw i128 %1177, %1176
  %1179 = lshr i128 %1178, 64
  %1180 = xor i128 %1179, %1178
  %1181 = trunc i128 %1180 to i64
  %1182 = xor i64 %1161, %1181
  %1183 = icmp samesign ugt i64 %1162, 1
  br i1 %1183, label %1160, label %1148
1184:
  %1185 = icmp sgt i64 %415, 0
  br i1 %1185, label %1302, label %1678
1186:
  %1187 = add nuw nsw i64 %1303, 1
  %1188 = mul i64 %1219, -2960836687051489901
  %1189 = lshr i64 %1188, 49
  %1190 = and i64 %1189, %666
  %1191 = shl nuw nsw i64 %1190, 5
  %1192 = add nsw i64 %1191, %665
  %1193 = shl i64 %1303, 3
  %1194 = add i64 %1193, %664
  %1195 = inttoptr i64 %1194 to ptr
  store i64 %1192, ptr %1195, align 8
  %1196 = icmp eq i64 %415, %1187
  br i1 %1196, label %1221, label %1302
1197:
  %1198 = phi i64 [ -7046029254386353131, %1302 ], [ %1219, %1197 ]
  %1199 = phi i64 [ 2, %1302 ], [ %1201, %1197 ]
  %1200 = phi i64 [ 0, %1302 ], [ %1202, %1197 ]
  %1201 = add nsw i64 %1199, -1
  %1202 = add nuw nsw i64 %1200, 2
  %1203 = shl i64 %1200, 3
  %1204 = add i64 %1203, %1305
  %1205 = inttoptr i64 %1204 to ptr
  %1206 = load i64, ptr %1205, align 8
  %1207 = xor i64 %1206, -2960836687051489901
  %1208 = add i64 %1306, %1203
  %1209 = inttoptr i64 %1208 to ptr
  %1210 = load i64, ptr %1209, align 8
  %1211 = add nuw nsw i64 %1200, -7046029254386353131
  %1212 = xor i64 %1210, %1211
  %1213 = zext i64 %1207 to i128
  %1214 = zext i64 %1212 to i128
  %1215 = mul nuw i128 %1214, %1213
  %1216 = lshr i128 %1215, 64
  %1217 = xor i128 %1216, %1215
  %1218 = trunc i128 %1217 to i64
  %1219 = xor i64 %1198, %1218
  %1220 = icmp samesign ugt i64 %1199, 1
  br i1 %1220, label %1197, label %1186
1221:
  %1222 = urem i64 %415, 60
  %1223 = icmp ne i64 %1222, 0
  %1224 = udiv i64 %415, 60
  %1225 = zext i1 %1223 to i64
  %1226 = add nuw nsw i64 %1224, %1225
  %1227 = icmp eq i64 %1226, 0
  br i1 %1227, label %1678, label %1307
1228:
  %1229 = icmp eq i64 %1340, 0
  br i1 %1229, label %1293, label %1230
1230:
  %1231 = phi i64 [ %1269, %1238 ], [ %1310, %1228 ]
  %1232 = phi i64 [ %1240, %1238 ], [ %1340, %1228 ]
  %1233 = tail call i64 @llvm.cttz.i64(i64 %1232, i1 true)
  %1234 = add nsw i64 %1233, %1312
  %1235 = shl nsw i64 %1234, 5
  %1236 = add nsw i64 %1235, %128
  %1237 = add i64 %1236, 8
  br label %1271
1238:
  %1239 = add nsw i64 %1232, -1
  %1240 = and i64 %1239, %1232
  %1241 = lshr i64 %1291, 32
  %1242 = xor i64 %1241, %1291
  %1243 = mul i64 %1242, -2960836687051489901
  %1244 = lshr i64 %1243, 32
  %1245 = xor i64 %1244, %1243
  %1246 = mul i64 %1245, -2960836687051489901
  %1247 = lshr i64 %1246, 32
  %1248 = xor i64 %1247, %1246
  %1249 = or i64 %1248, 4294967296
  %1250 = shl i64 %1231, 3
  %1251 = add i64 %1250, %663
  %1252 = inttoptr i64 %1251 to ptr
  store i64 %1249, ptr %1252, align 8
  %1253 = lshr i64 %1249, %1308
  %1254 = shl nsw i64 %1253, 6
  %1255 = add nsw i64 %1254, %1144
  %1256 = inttoptr i64 %1255 to ptr
  tail call void @llvm.prefetch.p0(ptr %1256, i32 0, i32 3, i32 1)
  %1257 = shl nsw i64 %1231, 5
  %1258 = add nsw i64 %1257, %128
  %1259 = inttoptr i64 %1236 to ptr
  %1260 = load <4 x i64>, ptr %1259, align 8
  %1261 = inttoptr i64 %1258 to ptr
  store <4 x i64> %1260, ptr %1261, align 8
  %1262 = shl i64 %1234, 2
  %1263 = add i64 %1262, %129
  %1264 = inttoptr i64 %1263 to ptr
  %1265 = load i32, ptr %1264, align 4
  %1266 = shl i64 %1231, 2
  %1267 = add i64 %1266, %129
  %1268 = inttoptr i64 %1267 to ptr
  store i32 %1265, ptr %1268, align 4
  %1269 = add nsw i64 %1231, 1
  %1270 = icmp eq i64 %1240, 0
  br i1 %1270, label %1293, label %1230
1271:
  %1272 = phi i64 [ -7046029254386353131, %1230 ], [ %1291, %1271 ]
  %1273 = phi i64 [ 2, %1230 ], [ %1275, %1271 ]
  %1274 = phi i64 [ 0, %1230 ], [ %1276, %1271 ]
  %1275 = add nsw i64 %1273, -1
  %1276 = add nuw nsw i64 %1274, 2
  %1277 = shl i64 %1274, 3
  %1278 = add i64 %1277, %1236
  %1279 = inttoptr i64 %1278 to ptr
  %1280 = load i64, ptr %1279, align 8
  %1281 = xor i64 %1280, -2960836687051489901
  %1282 = add i64 %1237, %1277
  %1283 = inttoptr i64 %1282 to ptr
  %1284 = load i64, ptr %1283, align 8
  %1285 = xor i64 %1284, %1272
  %1286 = zext i64 %1281 to i128
  %1287 = zext i64 %1285 to i128
  %1288 = mul nuw i128 %1287, %1286
  %1289 = lshr i128 %1288, 64
  %1290 = xor i128 %1289, %1288
  %1291 = trunc i128 %1290 to i64
  %1292 = icmp samesign ugt i64 %1273, 1
  br i1 %1292, label %1271, label %1238
1293:
  %1294 = phi i64 [ %1310, %1228 ], [ %1310, %1309 ], [ %1269, %1238 ]
  %1295 = icmp sgt i64 %1311, 1
  br i1 %1295, label %1309, label %1678
1296:
  %1297 = phi i64 [ %1149, %1148 ], [ %1146, %1142 ]
  %1298 = phi i64 [ %1150, %1148 ], [ %662, %1142 ]
  %1299 = shl nsw i64 %1298, 5
  %1300 = add nsw i64 %1299, %1143
  %1301 = add i64 %1300, 8
  br label %1160
1302:
  %1303 = phi i64 [ %1187, %1186 ], [ 0, %1184 ]
  %1304 = shl nsw i64 %1303, 5
  %1305 = add nsw i64 %1304, %128
  %1306 = add i64 %1305, 8
  br label %1197
1307:
  %1308 = sub nsw i64 64, %1145
  br label %1309
1309:
  %1310 = phi i64 [ 0, %1307 ], [ %1294, %1293 ]
  %1311 = phi i64 [ %1226, %1307 ], [ %1313, %1293 ]
  %1312 = phi i64 [ 0, %1307 ], [ %1314, %1293 ]
  %1313 = add nsw i64 %1311, -1
  %1314 = add i64 %1312, 60
  %1315 = tail call i64 @llvm.smin.i64(i64 %1314, i64 %415)
  %1316 = sub i64 %1315, %1312
  %1317 = icmp slt i64 %1316, 1
  br i1 %1317, label %1293, label %1318
1318:
  %1319 = phi i64 [ %1340, %1318 ], [ 0, %1309 ]
  %1320 = phi i64 [ %1322, %1318 ], [ %1316, %1309 ]
  %1321 = phi i64 [ %1323, %1318 ], [ %1312, %1309 ]
  %1322 = add nsw i64 %1320, -1
  %1323 = add i64 %1321, 1
  %1324 = shl i64 %1321, 3
  %1325 = add i64 %1324, %664
  %1326 = inttoptr i64 %1325 to ptr
  %1327 = load i64, ptr %1326, align 8
  %1328 = shl nsw i64 %1321, 5
  %1329 = add nsw i64 %1328, %128
  %1330 = inttoptr i64 %1329 to ptr
  %1331 = load <4 x i64>, ptr %1330, align 8
  %1332 = inttoptr i64 %1327 to ptr
  %1333 = load <4 x i64>, ptr %1332, align 8
  %1334 = icmp ne <4 x i64> %1331, %1333
  %1335 = bitcast <4 x i1> %1334 to i4
  %1336 = icmp ne i4 %1335, 0
  %1337 = zext i1 %1336 to i64
  store <4 x i64> %1331, ptr %1332, align 8
  %1338 = sub nsw i64 %1321, %1312
  %1339 = shl nuw i64 %1337, %1338
  %1340 = or i64 %1339, %1319
  %1341 = icmp samesign ugt i64 %1320, 1
  br i1 %1341, label %1318, label %1228
1342:
  %1343 = shl i64 %412, 3
  %1344 = load i64, ptr %21, align 8
  %1345 = load i64, ptr %35, align 8
  %1346 = load i64, ptr %36, align 8
  %1347 = sub i64 %417, %662
  %1348 = icmp slt i64 %1347, 1
  br i1 %1348, label %1366, label %1349
1349:
  %1350 = and i64 %412, 1
  %1351 = icmp eq i64 %1350, 0
  %1352 = add nsw i64 %1343, -8
  %1353 = and i64 %412, 2
  %1354 = icmp eq i64 %1353, 0
  br label %1574
1355:
  %1356 = add i64 %1352, %1580
  %1357 = inttoptr i64 %1356 to ptr
  %1358 = load i64, ptr %1357, align 8
  %1359 = mul i64 %1358, -2960836687051489901
  %1360 = lshr i64 %1359, 49
  br label %1361
1361:
  %1362 = phi i64 [ %1360, %1355 ], [ 9861, %1574 ]
  %1363 = and i64 %1362, %666
  %1364 = mul i64 %1363, %1343
  %1365 = add nsw i64 %1364, %665
  br i1 %1354, label %1585, label %1581
1366:
  %1367 = icmp sgt i64 %415, 0
  br i1 %1367, label %1368, label %1678
1368:
  %1369 = and i64 %412, 1
  %1370 = icmp eq i64 %1369, 0
  %1371 = add nsw i64 %1343, -8
  %1372 = icmp slt i64 %412, 2
  %1373 = add nsw i64 %412, -1
  %1374 = and i64 %1373, -9223372036854775807
  %1375 = icmp eq i64 %1374, 1
  %1376 = lshr i64 %1373, 1
  %1377 = zext i1 %1375 to i64
  %1378 = add nuw nsw i64 %1376, %1377
  %1379 = icmp eq i64 %1378, 0
  %1380 = select i1 %1372, i1 true, i1 %1379
  br label %1595
1381:
  %1382 = add i64 %1599, %1371
  %1383 = inttoptr i64 %1382 to ptr
  %1384 = load i64, ptr %1383, align 8
  br label %1385
1385:
  %1386 = phi i64 [ %1384, %1381 ], [ -7046029254386353131, %1595 ]
  br i1 %1380, label %1387, label %1398
1387:
  %1388 = phi i64 [ %1386, %1385 ], [ %1422, %1400 ]
  %1389 = mul i64 %1388, -2960836687051489901
  %1390 = lshr i64 %1389, 49
  %1391 = and i64 %1390, %666
  %1392 = mul i64 %1391, %1343
  %1393 = add nsw i64 %1392, %665
  %1394 = shl i64 %1596, 3
  %1395 = add i64 %1394, %664
  %1396 = inttoptr i64 %1395 to ptr
  store i64 %1393, ptr %1396, align 8
  %1397 = icmp eq i64 %1597, %415
  br i1 %1397, label %1424, label %1595
1398:
  %1399 = add i64 %1599, 8
  br label %1400
1400:
  %1401 = phi i64 [ %1386, %1398 ], [ %1422, %1400 ]
  %1402 = phi i64 [ %1378, %1398 ], [ %1404, %1400 ]
  %1403 = phi i64 [ 0, %1398 ], [ %1405, %1400 ]
  %1404 = add nsw i64 %1402, -1
  %1405 = add nuw i64 %1403, 2
  %1406 = shl i64 %1403, 3
  %1407 = add i64 %1406, %1599
  %1408 = inttoptr i64 %1407 to ptr
  %1409 = load i64, ptr %1408, align 8
  %1410 = xor i64 %1409, -2960836687051489901
  %1411 = add i64 %1399, %1406
  %1412 = inttoptr i64 %1411 to ptr
  %1413 = load i64, ptr %1412, align 8
  %1414 = add i64 %1403, -7046029254386353131
  %1415 = xor i64 %1413, %1414
  %1416 = zext i64 %1410 to i128
  %1417 = zext i64 %1415 to i128
  %1418 = mul nuw i128 %1417, %1416
  %1419 = lshr i128 %1418, 64
  %1420 = xor i128 %1419, %1418
  %1421 = trunc i128 %1420 to i64
  %1422 = xor i64 %1401, %1421
  %1423 = icmp sgt i64 %1402, 1
  br i1 %1423, label %1400, label %1387
1424:
  %1425 = urem i64 %415, 60
  %1426 = icmp ne i64 %1425, 0
  %1427 = udiv i64 %415, 60
  %1428 = zext i1 %1426 to i64
  %1429 = add nuw nsw i64 %1427, %1428
  %1430 = icmp eq i64 %1429, 0
  br i1 %1430, label %1678, label %1600
1431:
  %1432 = phi i64 [ 0, %1600 ], [ %1572, %1571 ]
  %1433 = phi i64 [ %1429, %1600 ], [ %1435, %1571 ]
  %1434 = phi i64 [ 0, %1600 ], [ %1436, %1571 ]
  %1435 = add nsw i64 %1433, -1
  %1436 = add i64 %1434, 60
  %1437 = tail call i64 @llvm.smin.i64(i64 %1436, i64 %415)
  %1438 = sub i64 %1437, %1434
  %1439 = icmp slt i64 %1438, 1
  br i1 %1439, label %1571, label %1613
1440:
  br i1 %1605, label %1496, label %1441
1441:
  %1442 = phi i64 [ %1472, %1441 ], [ 0, %1440 ]
  %1443 = phi i64 [ %1471, %1441 ], [ 0, %1440 ]
  %1444 = shl nsw i64 %1442, 3
  %1445 = add nsw i64 %1444, %1624
  %1446 = add nsw i64 %1444, %1622
  %1447 = inttoptr i64 %1445 to ptr
  %1448 = load <4 x i64>, ptr %1447, align 8
  %1449 = add i64 %1445, 32
  %1450 = inttoptr i64 %1449 to ptr
  %1451 = load <4 x i64>, ptr %1450, align 8
  %1452 = add i64 %1445, 64
  %1453 = inttoptr i64 %1452 to ptr
  %1454 = load <4 x i64>, ptr %1453, align 8
  %1455 = inttoptr i64 %1446 to ptr
  %1456 = load <4 x i64>, ptr %1455, align 8
  %1457 = add i64 %1446, 32
  %1458 = inttoptr i64 %1457 to ptr
  %1459 = load <4 x i64>, ptr %1458, align 8
  %1460 = add i64 %1446, 64
  %1461 = inttoptr i64 %1460 to ptr
  %1462 = load <4 x i64>, ptr %1461, align 8
  %1463 = icmp ne <4 x i64> %1448, %1456
  %1464 = icmp ne <4 x i64> %1451, %1459
  %1465 = or <4 x i1> %1463, %1464
  %1466 = icmp ne <4 x i64> %1454, %1462
  %1467 = or <4 x i1> %1465, %1466
  %1468 = bitcast <4 x i1> %1467 to i4
  %1469 = icmp ne i4 %1468, 0
  %1470 = zext i1 %1469 to i64
  %1471 = or i64 %1443, %1470
  %1472 = add nuw nsw i64 %1442, 12
  %1473 = icmp slt i64 %1472, %1604
  br i1 %1473, label %1441, label %1496
1474:
  br i1 %1603, label %1483, label %1475
1475:
  %1476 = inttoptr i64 %1624 to ptr
  %1477 = load <2 x i64>, ptr %1476, align 8
  %1478 = inttoptr i64 %1622 to ptr
  %1479 = load <2 x i64>, ptr %1478, align 8
  %1480 = icmp ne <2 x i64> %1477, %1479
  %1481 = bitcast <2 x i1> %1480 to i2
  %1482 = zext i2 %1481 to i64
  br label %1483
1483:
  %1484 = phi i64 [ 16, %1475 ], [ 0, %1474 ]
  %1485 = phi i64 [ %1482, %1475 ], [ 0, %1474 ]
  br i1 %1370, label %1528, label %1486
1486:
  %1487 = add i64 %1484, %1624
  %1488 = inttoptr i64 %1487 to ptr
  %1489 = load i64, ptr %1488, align 8
  %1490 = add i64 %1484, %1622
  %1491 = inttoptr i64 %1490 to ptr
  %1492 = load i64, ptr %1491, align 8
  %1493 = icmp ne i64 %1489, %1492
  %1494 = zext i1 %1493 to i64
  %1495 = or i64 %1485, %1494
  br label %1528
1496:
  %1497 = phi i64 [ 0, %1440 ], [ %1471, %1441 ]
  %1498 = add nsw i64 %1624, %1606
  %1499 = add nsw i64 %1622, %1606
  %1500 = inttoptr i64 %1498 to ptr
  %1501 = load <4 x i64>, ptr %1500, align 8
  %1502 = add i64 %1498, %1610
  %1503 = inttoptr i64 %1502 to ptr
  %1504 = load <4 x i64>, ptr %1503, align 8
  %1505 = add i64 %1498, %1611
  %1506 = inttoptr i64 %1505 to ptr
  %1507 = load <4 x i64>, ptr %1506, align 8
  %1508 = inttoptr i64 %1499 to ptr
  %1509 = load <4 x i64>, ptr %1508, align 8
  %1510 = add i64 %1499, %1610
  %1511 = inttoptr i64 %1510 to ptr
  %1512 = load <4 x i64>, ptr %1511, align 8
  %1513 = add i64 %1499, %1611
  %1514 = inttoptr i64 %1513 to ptr
  %1515 = load <4 x i64>, ptr %1514, align 8
  %1516 = inttoptr i64 %1624 to ptr
  %1517 = load <4 x i64>, ptr %1516, align 8
  %1518 = inttoptr i64 %1622 to ptr
  store <4 x i64> %1517, ptr %1518, align 8
  %1519 = icmp ne <4 x i64> %1501, %1509
  %1520 = icmp ne <4 x i64> %1504, %1512
  %1521 = or <4 x i1> %1519, %1520
  %1522 = icmp ne <4 x i64> %1507, %1515
  %1523 = or <4 x i1> %1521, %1522
  %1524 = bitcast <4 x i1> %1523 to i4
  %1525 = icmp ne i4 %1524, 0
  %1526 = zext i1 %1525 to i64
  %1527 = or i64 %1497, %1526
  br label %1528
1528:
  %1529 = phi i64 [ %1495, %1486 ], [ %1485, %1483 ], [ %1527, %1496 ]
  %1530 = phi i64 [ 0, %1486 ], [ 0, %1483 ], [ 4, %1496 ]
  %1531 = icmp ne i64 %1529, 0
  %1532 = zext i1 %1531 to i64
  br i1 %1603, label %1541, label %1533
1533:
  %1534 = shl nuw nsw i64 %1530, 3
  %1535 = add nsw i64 %1534, %1624
  %1536 = add nsw i64 %1534, %1622
  %1537 = inttoptr i64 %1535 to ptr
  %1538 = load <2 x i64>, ptr %1537, align 8
  %1539 = inttoptr i64 %1536 to ptr
  store <2 x i64> %1538, ptr %1539, align 8
  %1540 = or disjoint i64 %1530, 2
  br label %1541
1541:
  %1542 = phi i64 [ %1540, %1533 ], [ %1530, %1528 ]
  br i1 %1370, label %1550, label %1543
1543:
  %1544 = shl nuw nsw i64 %1542, 3
  %1545 = add i64 %1544, %1624
  %1546 = inttoptr i64 %1545 to ptr
  %1547 = load i64, ptr %1546, align 8
  %1548 = add i64 %1544, %1622
  %1549 = inttoptr i64 %1548 to ptr
  store i64 %1547, ptr %1549, align 8
  br label %1550
1550:
  %1551 = sub nsw i64 %1616, %1434
  %1552 = shl nuw i64 %1532, %1551
  %1553 = or i64 %1552, %1614
  %1554 = icmp samesign ugt i64 %1615, 1
  br i1 %1554, label %1613, label %1555
1555:
  %1556 = icmp eq i64 %1553, 0
  br i1 %1556, label %1571, label %1557
1557:
  %1558 = phi i64 [ %1563, %1668 ], [ %1553, %1555 ]
  %1559 = phi i64 [ %1676, %1668 ], [ %1432, %1555 ]
  %1560 = tail call i64 @llvm.cttz.i64(i64 %1558, i1 true)
  %1561 = add nsw i64 %1560, %1434
  %1562 = add nsw i64 %1558, -1
  %1563 = and i64 %1562, %1558
  %1564 = mul nsw i64 %1561, %1343
  %1565 = add nsw i64 %1564, %128
  br i1 %1370, label %1625, label %1566
1566:
  %1567 = add i64 %1565, %1371
  %1568 = inttoptr i64 %1567 to ptr
  %1569 = load i64, ptr %1568, align 8
  %1570 = xor i64 %1569, -7046029254386353131
  br label %1625
1571:
  %1572 = phi i64 [ %1432, %1555 ], [ %1432, %1431 ], [ %1676, %1668 ]
  %1573 = icmp sgt i64 %1433, 1
  br i1 %1573, label %1431, label %1678
1574:
  %1575 = phi i64 [ %1347, %1349 ], [ %1577, %1593 ]
  %1576 = phi i64 [ %662, %1349 ], [ %1578, %1593 ]
  %1577 = add nsw i64 %1575, -1
  %1578 = add i64 %1576, 1
  %1579 = mul nsw i64 %1576, %1343
  %1580 = add nsw i64 %1579, %1344
  br i1 %1351, label %1361, label %1355
1581:
  %1582 = inttoptr i64 %1580 to ptr
  %1583 = load <2 x i64>, ptr %1582, align 8
  %1584 = inttoptr i64 %1365 to ptr
  store <2 x i64> %1583, ptr %1584, align 8
  br label %1585
1585:
  %1586 = phi i64 [ 16, %1581 ], [ 0, %1361 ]
  br i1 %1351, label %1593, label %1587
1587:
  %1588 = add i64 %1586, %1580
  %1589 = inttoptr i64 %1588 to ptr
  %1590 = load i64, ptr %1589, align 8
  %1591 = add i64 %1586, %1365
  %1592 = inttoptr i64 %1591 to ptr
  store i64 %1590, ptr %1592, align 8
  br label %1593
1593:
  %1594 = icmp samesign ugt i64 %1575, 1
  br i1 %1594, label %1574, label %1366
1595:
  %1596 = phi i64 [ 0, %1368 ], [ %1597, %1387 ]
  %1597 = add nuw nsw i64 %1596, 1
  %1598 = mul nsw i64 %1596, %1343
  %1599 = add nsw i64 %1598, %128
  br i1 %1370, label %1385, label %1381
1600:
  %1601 = icmp sgt i64 %412, 3
  %1602 = and i64 %412, 2
  %1603 = icmp eq i64 %1602, 0
  %1604 = tail call i64 @llvm.usub.sat.i64(i64 %412, i64 12)
  %1605 = icmp ult i64 %412, 13
  %1606 = shl nsw i64 %1604, 3
  %1607 = sub nsw i64 %412, %1604
  %1608 = add nsw i64 %1607, -4
  %1609 = shl i64 %1608, 2
  %1610 = and i64 %1609, -8
  %1611 = shl i64 %1608, 3
  %1612 = sub nsw i64 64, %1346
  br label %1431
1613:
  %1614 = phi i64 [ %1553, %1550 ], [ 0, %1431 ]
  %1615 = phi i64 [ %1617, %1550 ], [ %1438, %1431 ]
  %1616 = phi i64 [ %1618, %1550 ], [ %1434, %1431 ]
  %1617 = add nsw i64 %1615, -1
  %1618 = add i64 %1616, 1
  %1619 = shl i64 %1616, 3
  %1620 = add i64 %1619, %664
  %1621 = inttoptr i64 %1620 to ptr
  %1622 = load i64, ptr %1621, align 8
  %1623 = mul nsw i64 %1616, %1343
  %1624 = add nsw i64 %1623, %128
  br i1 %1601, label %1440, label %1474
1625:
  %1626 = phi i64 [ %1570, %1566 ], [ -7046029254386353131, %1557 ]
  %1627 = lshr i64 %1626, 32
  %1628 = xor i64 %1627, %1626
  %1629 = mul i64 %1628, -2960836687051489901
  %1630 = lshr i64 %1629, 32
  %1631 = xor i64 %1630, %1629
  %1632 = mul i64 %1631, -2960836687051489901
  %1633 = lshr i64 %1632, 32
  %1634 = xor i64 %1633, %1632
  %1635 = or i64 %1634, 4294967296
  %1636 = shl i64 %1559, 3
  %1637 = add i64 %1636, %663
  %1638 = inttoptr i64 %1637 to ptr
  store i64 %1635, ptr %1638, align 8
  %1639 = lshr i64 %1635, %1612
  %1640 = shl nsw i64 %1639, 6
  %1641 = add nsw i64 %1640, %1345
  %1642 = inttoptr i64 %1641 to ptr
  tail call void @llvm.prefetch.p0(ptr %1642, i32 0, i32 3, i32 1)
  %1643 = mul nsw i64 %1559, %1343
  %1644 = add nsw i64 %1643, %128
  br i1 %1601, label %1645, label %1649
1645:
  %1646 = inttoptr i64 %1565 to ptr
  %1647 = load <4 x i64>, ptr %1646, align 8
  %1648 = inttoptr i64 %1644 to ptr
  store <4 x i64> %1647, ptr %1648, align 8
  br label %1649
1649:
  %1650 = phi i64 [ 0, %1625 ], [ 4, %1645 ]
  br i1 %1603, label %1659, label %1651
1651:
  %1652 = shl nuw nsw i64 %1650, 3
  %1653 = add nsw i64 %1652, %1565
  %1654 = add nsw i64 %1652, %1644
  %1655 = inttoptr i64 %1653 to ptr
  %1656 = load <2 x i64>, ptr %1655, align 8
  %1657 = inttoptr i64 %1654 to ptr
  store <2 x i64> %1656, ptr %1657, align 8
  %1658 = or disjoint i64 %1650, 2
  br label %1659
1659:
  %1660 = phi i64 [ %1658, %1651 ], [ %1650, %1649 ]
  br i1 %1370, label %1668, label %1661
1661:
  %1662 = shl nuw nsw i64 %1660, 3
  %1663 = add i64 %1662, %1565
  %1664 = inttoptr i64 %1663 to ptr
  %1665 = load i64, ptr %1664, align 8
  %1666 = add i64 %1662, %1644
  %1667 = inttoptr i64 %1666 to ptr
  store i64 %1665, ptr %1667, align 8
  br label %1668
1668:
  %1669 = shl i64 %1561, 2
  %1670 = add i64 %1669, %129
  %1671 = inttoptr i64 %1670 to ptr
  %1672 = load i32, ptr %1671, align 4
  %1673 = shl i64 %1559, 2
  %1674 = add i64 %1673, %129
  %1675 = inttoptr i64 %1674 to ptr
  store i32 %1672, ptr %1675, align 4
  %1676 = add nsw i64 %1559, 1
  %1677 = icmp eq i64 %1563, 0
  br i1 %1677, label %1571, label %1557
1678:
  %1679 = phi i64 [ 0, %1366 ], [ %852, %851 ], [ %415, %430 ], [ %718, %717 ], [ %1022, %1021 ], [ 0, %751 ], [ 0, %673 ], [ 0, %911 ], [ 0, %796 ], [ 0, %1090 ], [ 0, %959 ], [ 0, %1221 ], [ 0, %1184 ], [ %415, %436 ], [ 0, %1424 ], [ %415, %642 ], [ %1572, %1571 ], [ %1294, %1293 ]
  store i64 %1679, ptr %29, align 8
  store i64 %417, ptr %10, align 8
  %1680 = load i64, ptr %5, align 8
  %1681 = sub nsw i64 %1680, %413
  store i64 %1681, ptr %5, align 8
  %1682 = load i64, ptr %37, align 8
  %1683 = add nsw i64 %1682, %414
  store i64 %1683, ptr %37, align 8
  br label %1731
1684:
  %1685 = phi i64 [ %1692, %1684 ], [ 0, %330 ]
  %1686 = shl nsw i64 %1685, 3
  %1687 = add nsw i64 %1686, %150
  %1688 = add nsw i64 %1686, %337
  %1689 = inttoptr i64 %1687 to ptr
  %1690 = load <4 x i64>, ptr %1689, align 8
  %1691 = inttoptr i64 %1688 to ptr
  store <4 x i64> %1690, ptr %1691, align 8
  %1692 = add nuw nsw i64 %1685, 4
  %1693 = add nuw nsw i64 %1685, 8
  %1694 = icmp sgt i64 %1693, %318
  br i1 %1694, label %1695, label %1684
1695:
  %1696 = phi i64 [ 0, %330 ], [ %1692, %1684 ]
  %1697 = and i64 %318, 2
  %1698 = icmp eq i64 %1697, 0
  br i1 %1698, label %1707, label %1699
1699:
  %1700 = shl nsw i64 %1696, 3
  %1701 = add nsw i64 %1700, %150
  %1702 = add nsw i64 %1700, %337
  %1703 = inttoptr i64 %1701 to ptr
  %1704 = load <2 x i64>, ptr %1703, align 8
  %1705 = inttoptr i64 %1702 to ptr
  store <2 x i64> %1704, ptr %1705, align 8
  %1706 = add nsw i64 %1696, 2
  br label %1707
1707:
  %1708 = phi i64 [ %1706, %1699 ], [ %1696, %1695 ]
  br i1 %320, label %1716, label %1709
1709:
  %1710 = shl i64 %1708, 3
  %1711 = add i64 %1710, %150
  %1712 = inttoptr i64 %1711 to ptr
  %1713 = load i64, ptr %1712, align 8
  %1714 = add i64 %1710, %337
  %1715 = inttoptr i64 %1714 to ptr
  store i64 %1713, ptr %1715, align 8
  br label %1716
1716:
  store i64 0, ptr %3, align 8
  call fastcc void @1(ptr %3, ptr nonnull %0, i64 %152, i64 %154)
  %1717 = load i64, ptr %3, align 8
  br label %373
1718:
  %1719 = add nsw i64 %374, %145
  %1720 = add nsw i64 %144, 1
  %1721 = load i64, ptr %6, align 8
  %1722 = inttoptr i64 %1721 to ptr
  %1723 = load i64, ptr %1722, align 8
  %1724 = icmp eq i64 %1723, 0
  %1725 = icmp slt i64 %1720, %46
  %1726 = select i1 %1724, i1 %1725, i1 false
  %1727 = icmp slt i64 %1719, %115
  %1728 = select i1 %1726, i1 %1727, i1 false
  %1729 = icmp slt i64 %168, 4096
  %1730 = select i1 %1728, i1 %1729, i1 false
  br i1 %1730, label %143, label %400
1731:
  %1732 = phi i64 [ %1679, %1678 ], [ 0, %410 ]
  %1733 = phi i64 [ %416, %1678 ], [ 1, %410 ]
  %1734 = load i64, ptr %19, align 8
  %1735 = load i64, ptr %20, align 8
  store ptr null, ptr %4, align 8
  call fastcc void @0(ptr %4, ptr nonnull %0, i64 %1734, i64 %1735, i64 %1732)
  %1736 = load i64, ptr %38, align 8
  %1737 = icmp eq i64 %1736, 0
  br i1 %1737, label %1738, label %1741
1738:
  %1739 = phi i64 [ 0, %83 ], [ %1733, %1731 ]
  %1740 = icmp eq i64 %1739, 0
  br i1 %1740, label %44, label %1741
1741:
  %1742 = phi i64 [ %1739, %1738 ], [ 2, %48 ], [ 2, %53 ], [ 2, %58 ], [ 2, %62 ], [ 2, %65 ], [ 3, %113 ], [ 1, %105 ], [ 5, %1731 ], [ 1, %108 ]
  ret i64 %1742
}
define i64 @predecessor(ptr %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = getelementptr i8, ptr %0, i64 216
  %7 = load i64, ptr %6, align 8
  %8 = getelementptr i8, ptr %0, i64 224
  %9 = load i64, ptr %8, align 8
  %10 = icmp slt i64 %2, 1
  br i1 %10, label %157, label %11
11:
  %12 = load i64, ptr %0, align 8
  %13 = getelementptr i8, ptr %0, i64 384
  %14 = getelementptr i8, ptr %0, i64 8
  %15 = getelementptr i8, ptr %0, i64 64
  %16 = shl nsw i64 %12, 3
  %17 = getelementptr i8, ptr %0, i64 320
  %18 = getelementptr i8, ptr %0, i64 328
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
  %53 = getelementptr i8, ptr %0, i64 232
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
  %7 = getelementptr i8, ptr %0, i64 216
  %8 = load i64, ptr %7, align 8
  %9 = icmp slt i64 %3, 1
  br i1 %9, label %180, label %10
10:
  %11 = load i64, ptr %0, align 8
  %12 = shl nsw i64 %11, 3
  %13 = tail call i64 @llvm.smax.i64(i64 %11, i64 0)
  %14 = getelementptr i8, ptr %0, i64 8
  %15 = getelementptr i8, ptr %0, i64 224
  %16 = getelementptr i8, ptr %0, i64 320
  %17 = getelementptr i8, ptr %0, i64 328
  %18 = getelementptr i8, ptr %0, i64 32
  %19 = getelementptr i8, ptr %0, i64 40
  %20 = getelementptr i8, ptr %0, i64 384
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
  %66 = getelementptr i8, ptr %0, i64 232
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
  %7 = getelementptr i8, ptr %0, i64 240
  %8 = load i64, ptr %7, align 8
  %9 = getelementptr i8, ptr %0, i64 304
  %10 = load i64, ptr %9, align 8
  %11 = icmp slt i64 %10, %4
  br i1 %11, label %12, label %283
12:
  %13 = getelementptr i8, ptr %0, i64 384
  %14 = getelementptr i8, ptr %0, i64 112
  %15 = getelementptr i8, ptr %0, i64 120
  %16 = getelementptr i8, ptr %0, i64 424
  %17 = getelementptr i8, ptr %0, i64 248
  %18 = getelementptr i8, ptr %0, i64 96
  %19 = getelementptr i8, ptr %0, i64 104
  %20 = getelementptr i8, ptr %0, i64 136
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
  %4 = getelementptr i8, ptr %0, i64 424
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
  %181 = getelementptr i8, ptr %0, i64 152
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
  %381 = getelementptr i8, ptr %0, i64 144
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
  %5 = getelementptr i8, ptr %0, i64 384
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
