; made from 55963c4346363e7a9836c78d1921e5b25484b9c77f0d822d2ca1531dddc90e7f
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
  br i1 %22, label %246, label %23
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
  %60 = and i64 %59, 4294967295
  %61 = add i64 %32, %19
  %62 = inttoptr i64 %61 to ptr
  store i64 %57, ptr %62, align 8
  %63 = add nsw i64 %60, -1
  %64 = icmp slt i64 %21, %60
  %65 = select i1 %64, i64 %63, i64 0
  %66 = mul nsw i64 %65, %15
  %67 = add nsw i64 %66, %9
  %68 = add i64 %32, %17
  %69 = inttoptr i64 %68 to ptr
  store i64 %67, ptr %69, align 8
  %70 = inttoptr i64 %67 to ptr
  tail call void @llvm.prefetch.p0(ptr %70, i32 0, i32 3, i32 1)
  %71 = add nsw i64 %67, %27
  %72 = inttoptr i64 %71 to ptr
  tail call void @llvm.prefetch.p0(ptr %72, i32 0, i32 3, i32 1)
  %73 = add i64 %28, %67
  %74 = inttoptr i64 %73 to ptr
  tail call void @llvm.prefetch.p0(ptr %74, i32 0, i32 3, i32 1)
  %75 = icmp eq i64 %31, %4
  br i1 %75, label %76, label %29
76:
  %77 = load i64, ptr %20, align 8
  %78 = icmp eq i64 %77, 0
  br i1 %78, label %246, label %199
79:
  %80 = icmp eq i64 %244, 0
  br i1 %80, label %197, label %81
81:
  %82 = load i64, ptr %211, align 8
  %83 = shl nsw i64 -1, %82
  %84 = xor i64 %83, -1
  br label %85
85:
  %86 = phi i64 [ %113, %85 ], [ %244, %81 ]
  %87 = tail call i64 @llvm.cttz.i64(i64 %86, i1 true)
  %88 = add nsw i64 %87, %217
  %89 = shl i64 %88, 3
  %90 = add i64 %89, %200
  %91 = inttoptr i64 %90 to ptr
  %92 = load i64, ptr %91, align 8
  %93 = inttoptr i64 %92 to ptr
  %94 = load i32, ptr %93, align 4
  %95 = zext i32 %94 to i64
  %96 = add nsw i64 %95, -1
  %97 = ashr i64 %96, %82
  %98 = shl nsw i64 %97, 3
  %99 = add i64 %98, %212
  %100 = inttoptr i64 %99 to ptr
  %101 = load i64, ptr %100, align 8
  %102 = add i64 %101, 8
  %103 = inttoptr i64 %102 to ptr
  %104 = load i64, ptr %103, align 8
  %105 = add nsw i64 %104, %101
  %106 = and i64 %96, %84
  %107 = inttoptr i64 %101 to ptr
  %108 = load i64, ptr %107, align 8
  %109 = mul nsw i64 %108, %106
  %110 = add nsw i64 %105, %109
  %111 = inttoptr i64 %110 to ptr
  tail call void @llvm.prefetch.p0(ptr %111, i32 0, i32 3, i32 1)
  %112 = add nsw i64 %86, -1
  %113 = and i64 %112, %86
  %114 = icmp eq i64 %113, 0
  br i1 %114, label %115, label %85
115:
  %116 = load i64, ptr %213, align 8
  %117 = tail call i64 @llvm.ctpop.i64(i64 %244)
  %118 = add nsw i64 %116, %117
  store i64 %118, ptr %213, align 8
  br label %119
119:
  %120 = phi i64 [ %244, %115 ], [ %124, %195 ]
  %121 = tail call i64 @llvm.cttz.i64(i64 %120, i1 true)
  %122 = add nsw i64 %121, %217
  %123 = add nsw i64 %120, -1
  %124 = and i64 %123, %120
  %125 = load i64, ptr %1, align 8
  %126 = shl nsw i64 %125, 3
  %127 = mul nsw i64 %126, %122
  %128 = add nsw i64 %127, %2
  %129 = shl i64 %122, 3
  %130 = add i64 %129, %200
  %131 = inttoptr i64 %130 to ptr
  %132 = load i64, ptr %131, align 8
  %133 = inttoptr i64 %132 to ptr
  %134 = load i32, ptr %133, align 4
  %135 = zext i32 %134 to i64
  %136 = add nsw i64 %135, -1
  %137 = load i64, ptr %214, align 8
  %138 = load i64, ptr %211, align 8
  %139 = ashr i64 %136, %138
  %140 = shl nsw i64 %139, 3
  %141 = add i64 %140, %212
  %142 = inttoptr i64 %141 to ptr
  %143 = load i64, ptr %142, align 8
  %144 = add i64 %143, 8
  %145 = inttoptr i64 %144 to ptr
  %146 = load i64, ptr %145, align 8
  %147 = add nsw i64 %146, %143
  %148 = shl nsw i64 -1, %138
  %149 = xor i64 %148, -1
  %150 = and i64 %136, %149
  %151 = inttoptr i64 %143 to ptr
  %152 = load i64, ptr %151, align 8
  %153 = mul nsw i64 %152, %150
  %154 = add nsw i64 %147, %153
  %155 = icmp slt i64 %137, 1
  br i1 %155, label %192, label %156
156:
  %157 = add i64 %143, 16
  br label %158
158:
  %159 = phi i64 [ 0, %156 ], [ %188, %158 ]
  %160 = phi i64 [ 0, %156 ], [ %161, %158 ]
  %161 = add nuw nsw i64 %160, 1
  %162 = shl i64 %160, 3
  %163 = add i64 %157, %162
  %164 = inttoptr i64 %163 to ptr
  %165 = load i64, ptr %164, align 8
  %166 = and i64 %165, 15
  %167 = lshr i64 %165, 4
  %168 = lshr i64 %165, 7
  %169 = and i64 %168, 33554431
  %170 = add nsw i64 %154, %169
  %171 = inttoptr i64 %170 to ptr
  %172 = load i64, ptr %171, align 1
  %173 = and i64 %167, 7
  %174 = ashr i64 %172, %173
  %175 = shl nsw i64 -1, %166
  %176 = xor i64 %175, -1
  %177 = and i64 %174, %176
  %178 = ashr i64 %165, 32
  %179 = add nsw i64 %177, %178
  %180 = shl nsw i64 %179, 3
  %181 = add i64 %180, %143
  %182 = inttoptr i64 %181 to ptr
  %183 = load i64, ptr %182, align 8
  %184 = add i64 %162, %128
  %185 = inttoptr i64 %184 to ptr
  %186 = load i64, ptr %185, align 8
  %187 = xor i64 %186, %183
  %188 = or i64 %187, %159
  %189 = icmp eq i64 %161, %137
  br i1 %189, label %190, label %158
190:
  %191 = icmp eq i64 %188, 0
  br i1 %191, label %192, label %195
192:
  %193 = add i64 %129, %201
  %194 = inttoptr i64 %193 to ptr
  store i64 %128, ptr %194, align 8
  br label %195
195:
  %196 = icmp eq i64 %124, 0
  br i1 %196, label %197, label %119
197:
  %198 = icmp sgt i64 %216, 1
  br i1 %198, label %215, label %246
199:
  %200 = load i64, ptr %18, align 8
  %201 = load i64, ptr %16, align 8
  %202 = urem i64 %4, 60
  %203 = icmp ne i64 %202, 0
  %204 = udiv i64 %4, 60
  %205 = zext i1 %203 to i64
  %206 = add nuw nsw i64 %204, %205
  %207 = icmp eq i64 %206, 0
  br i1 %207, label %246, label %208
208:
  %209 = getelementptr i8, ptr %1, i64 80
  %210 = load i64, ptr %209, align 8
  %211 = inttoptr i64 %210 to ptr
  %212 = add i64 %210, 16
  %213 = getelementptr i8, ptr %1, i64 152
  %214 = getelementptr i8, ptr %1, i64 424
  br label %215
215:
  %216 = phi i64 [ %206, %208 ], [ %218, %197 ]
  %217 = phi i64 [ 0, %208 ], [ %219, %197 ]
  %218 = add nsw i64 %216, -1
  %219 = add i64 %217, 60
  %220 = tail call i64 @llvm.smin.i64(i64 %4, i64 %219)
  %221 = sub i64 %220, %217
  %222 = icmp slt i64 %221, 1
  br i1 %222, label %197, label %223
223:
  %224 = load i64, ptr %20, align 8
  br label %225
225:
  %226 = phi i64 [ 0, %223 ], [ %244, %225 ]
  %227 = phi i64 [ %221, %223 ], [ %229, %225 ]
  %228 = phi i64 [ %217, %223 ], [ %230, %225 ]
  %229 = add nsw i64 %227, -1
  %230 = add i64 %228, 1
  %231 = shl i64 %228, 3
  %232 = add i64 %231, %200
  %233 = inttoptr i64 %232 to ptr
  %234 = load i64, ptr %233, align 8
  %235 = inttoptr i64 %234 to ptr
  %236 = load i32, ptr %235, align 4
  %237 = zext i32 %236 to i64
  %238 = icmp ne i32 %236, 0
  %239 = icmp sge i64 %224, %237
  %240 = and i1 %238, %239
  %241 = zext i1 %240 to i64
  %242 = sub nsw i64 %228, %217
  %243 = shl nuw i64 %241, %242
  %244 = or i64 %243, %226
  %245 = icmp samesign ugt i64 %227, 1
  br i1 %245, label %225, label %79
246:
  %247 = load i64, ptr %1, align 8
  %248 = icmp sgt i64 %247, 3
  %249 = getelementptr i8, ptr %1, i64 424
  %250 = load i64, ptr %249, align 8
  %251 = icmp slt i64 %250, %247
  %252 = select i1 %248, i1 true, i1 %251
  br i1 %252, label %253, label %777
253:
  %254 = getelementptr i8, ptr %1, i64 424
  %255 = load i64, ptr %8, align 8
  %256 = load i64, ptr %6, align 8
  %257 = getelementptr i8, ptr %1, i64 128
  %258 = load i64, ptr %257, align 8
  %259 = shl nsw i64 %247, 3
  %260 = load i64, ptr %12, align 8
  %261 = load i64, ptr %16, align 8
  %262 = load i64, ptr %18, align 8
  %263 = getelementptr i8, ptr %1, i64 88
  %264 = load i64, ptr %263, align 8
  br i1 %22, label %1796, label %682
265:
  %266 = phi i64 [ %256, %689 ], [ %677, %676 ]
  %267 = phi i64 [ %687, %689 ], [ %269, %676 ]
  %268 = phi i64 [ 0, %689 ], [ %270, %676 ]
  %269 = add nsw i64 %267, -1
  %270 = add i64 %268, 60
  %271 = tail call i64 @llvm.smin.i64(i64 %270, i64 %4)
  br i1 %691, label %272, label %277
272:
  %273 = sub i64 %268, %271
  %274 = icmp slt i64 %273, 0
  br i1 %274, label %275, label %676
275:
  %276 = sub nsw i64 0, %273
  br label %718
277:
  %278 = sub i64 %271, %268
  %279 = icmp slt i64 %278, 1
  br i1 %279, label %676, label %759
280:
  %281 = phi i64 [ %757, %718 ], [ %375, %368 ]
  %282 = icmp eq i64 %281, 0
  br i1 %282, label %676, label %377
283:
  br i1 %698, label %284, label %317
284:
  %285 = phi i64 [ %314, %284 ], [ 0, %283 ]
  %286 = phi i64 [ %315, %284 ], [ 0, %283 ]
  %287 = shl nsw i64 %286, 3
  %288 = add nsw i64 %287, %768
  %289 = add nsw i64 %287, %771
  %290 = inttoptr i64 %288 to ptr
  %291 = load <4 x i64>, ptr %290, align 8
  %292 = add i64 %288, 32
  %293 = inttoptr i64 %292 to ptr
  %294 = load <4 x i64>, ptr %293, align 8
  %295 = add i64 %288, 64
  %296 = inttoptr i64 %295 to ptr
  %297 = load <4 x i64>, ptr %296, align 8
  %298 = inttoptr i64 %289 to ptr
  %299 = load <4 x i64>, ptr %298, align 8
  %300 = add i64 %289, 32
  %301 = inttoptr i64 %300 to ptr
  %302 = load <4 x i64>, ptr %301, align 8
  %303 = add i64 %289, 64
  %304 = inttoptr i64 %303 to ptr
  %305 = load <4 x i64>, ptr %304, align 8
  %306 = icmp ne <4 x i64> %291, %299
  %307 = icmp ne <4 x i64> %294, %302
  %308 = or <4 x i1> %306, %307
  %309 = icmp ne <4 x i64> %297, %305
  %310 = or <4 x i1> %308, %309
  %311 = bitcast <4 x i1> %310 to i4
  %312 = icmp ne i4 %311, 0
  %313 = zext i1 %312 to i64
  %314 = or i64 %285, %313
  %315 = add nuw nsw i64 %286, 12
  %316 = icmp slt i64 %315, %697
  br i1 %316, label %284, label %317
317:
  %318 = phi i64 [ 0, %283 ], [ %314, %284 ]
  %319 = add nsw i64 %768, %699
  %320 = add nsw i64 %771, %699
  %321 = inttoptr i64 %319 to ptr
  %322 = load <4 x i64>, ptr %321, align 8
  %323 = add i64 %319, %703
  %324 = inttoptr i64 %323 to ptr
  %325 = load <4 x i64>, ptr %324, align 8
  %326 = add i64 %319, %704
  %327 = inttoptr i64 %326 to ptr
  %328 = load <4 x i64>, ptr %327, align 8
  %329 = inttoptr i64 %320 to ptr
  %330 = load <4 x i64>, ptr %329, align 8
  %331 = add i64 %320, %703
  %332 = inttoptr i64 %331 to ptr
  %333 = load <4 x i64>, ptr %332, align 8
  %334 = add i64 %320, %704
  %335 = inttoptr i64 %334 to ptr
  %336 = load <4 x i64>, ptr %335, align 8
  %337 = icmp ne <4 x i64> %322, %330
  %338 = icmp ne <4 x i64> %325, %333
  %339 = or <4 x i1> %337, %338
  %340 = icmp ne <4 x i64> %328, %336
  %341 = or <4 x i1> %339, %340
  %342 = bitcast <4 x i1> %341 to i4
  %343 = icmp ne i4 %342, 0
  %344 = zext i1 %343 to i64
  %345 = or i64 %318, %344
  br label %368
346:
  br i1 %694, label %355, label %347
347:
  %348 = inttoptr i64 %768 to ptr
  %349 = load <2 x i64>, ptr %348, align 8
  %350 = inttoptr i64 %771 to ptr
  %351 = load <2 x i64>, ptr %350, align 8
  %352 = icmp ne <2 x i64> %349, %351
  %353 = bitcast <2 x i1> %352 to i2
  %354 = zext i2 %353 to i64
  br label %355
355:
  %356 = phi i64 [ %354, %347 ], [ 0, %346 ]
  %357 = phi i64 [ 16, %347 ], [ 0, %346 ]
  br i1 %696, label %368, label %358
358:
  %359 = add i64 %357, %768
  %360 = inttoptr i64 %359 to ptr
  %361 = load i64, ptr %360, align 8
  %362 = add i64 %357, %771
  %363 = inttoptr i64 %362 to ptr
  %364 = load i64, ptr %363, align 8
  %365 = icmp ne i64 %361, %364
  %366 = zext i1 %365 to i64
  %367 = or i64 %356, %366
  br label %368
368:
  %369 = phi i64 [ %345, %317 ], [ %367, %358 ], [ %356, %355 ]
  %370 = icmp ne i64 %369, 0
  %371 = or i1 %769, %370
  %372 = zext i1 %371 to i64
  %373 = sub nsw i64 %762, %268
  %374 = shl nuw i64 %372, %373
  %375 = or i64 %374, %760
  %376 = icmp samesign ugt i64 %761, 1
  br i1 %376, label %759, label %280
377:
  %378 = phi i64 [ %675, %674 ], [ %266, %280 ]
  %379 = phi i64 [ %383, %674 ], [ %281, %280 ]
  %380 = tail call i64 @llvm.cttz.i64(i64 %379, i1 true)
  %381 = add nsw i64 %380, %268
  %382 = add nsw i64 %379, -1
  %383 = and i64 %382, %379
  %384 = shl i64 %381, 3
  %385 = add i64 %384, %260
  %386 = inttoptr i64 %385 to ptr
  %387 = load i64, ptr %386, align 8
  %388 = mul nsw i64 %381, %259
  %389 = add nsw i64 %388, %2
  %390 = add i64 %384, %262
  %391 = inttoptr i64 %390 to ptr
  %392 = load i64, ptr %391, align 8
  %393 = inttoptr i64 %392 to ptr
  %394 = load i64, ptr %393, align 8
  %395 = icmp eq i64 %394, 0
  br i1 %395, label %624, label %396
396:
  %397 = load i64, ptr %10, align 8
  %398 = load i64, ptr %709, align 8
  %399 = shl i64 64, %398
  %400 = add nsw i64 %399, -1
  %401 = sub nsw i64 64, %398
  %402 = lshr i64 %387, %401
  %403 = shl nsw i64 %402, 6
  %404 = lshr i64 %387, 32
  %405 = trunc nuw i64 %404 to i32
  %406 = insertelement <8 x i32> poison, i32 %405, i64 0
  %407 = shufflevector <8 x i32> %406, <8 x i32> poison, <8 x i32> zeroinitializer
  %408 = inttoptr i64 %389 to ptr
  br label %409
409:
  %410 = phi i64 [ %403, %396 ], [ %622, %620 ]
  %411 = phi i64 [ 0, %396 ], [ %623, %620 ]
  %412 = add nsw i64 %410, %397
  %413 = inttoptr i64 %412 to ptr
  %414 = load <16 x i32>, ptr %413, align 64
  %415 = shufflevector <16 x i32> %414, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %416 = icmp eq <8 x i32> %415, %407
  %417 = bitcast <8 x i1> %416 to i8
  %418 = icmp eq i8 %417, 0
  br i1 %418, label %607, label %419
419:
  %420 = zext i8 %417 to i64
  %421 = load i64, ptr %20, align 8
  br label %422
422:
  %423 = phi i64 [ %602, %600 ], [ %420, %419 ]
  %424 = tail call i64 @llvm.cttz.i64(i64 %423, i1 false)
  %425 = shl nuw nsw i64 %424, 3
  %426 = add nsw i64 %425, %412
  %427 = inttoptr i64 %426 to ptr
  %428 = load i64, ptr %427, align 8
  %429 = and i64 %428, 4294967295
  %430 = add nsw i64 %429, -1
  %431 = icmp sgt i64 %429, %421
  br i1 %431, label %432, label %539
432:
  %433 = load i64, ptr %8, align 8
  %434 = load i64, ptr %1, align 8
  %435 = shl nsw i64 %430, 3
  %436 = mul i64 %435, %434
  %437 = add nsw i64 %436, %433
  %438 = load i64, ptr %254, align 8
  %439 = icmp sgt i64 %438, 3
  br i1 %439, label %440, label %511
440:
  %441 = tail call i64 @llvm.usub.sat.i64(i64 %438, i64 12)
  %442 = icmp ult i64 %438, 13
  br i1 %442, label %476, label %443
443:
  %444 = phi i64 [ %473, %443 ], [ 0, %440 ]
  %445 = phi i64 [ %474, %443 ], [ 0, %440 ]
  %446 = shl nsw i64 %445, 3
  %447 = add nsw i64 %446, %437
  %448 = add nsw i64 %446, %389
  %449 = inttoptr i64 %447 to ptr
  %450 = load <4 x i64>, ptr %449, align 8
  %451 = add i64 %447, 32
  %452 = inttoptr i64 %451 to ptr
  %453 = load <4 x i64>, ptr %452, align 8
  %454 = add i64 %447, 64
  %455 = inttoptr i64 %454 to ptr
  %456 = load <4 x i64>, ptr %455, align 8
  %457 = inttoptr i64 %448 to ptr
  %458 = load <4 x i64>, ptr %457, align 8
  %459 = add i64 %448, 32
  %460 = inttoptr i64 %459 to ptr
  %461 = load <4 x i64>, ptr %460, align 8
  %462 = add i64 %448, 64
  %463 = inttoptr i64 %462 to ptr
  %464 = load <4 x i64>, ptr %463, align 8
  %465 = icmp ne <4 x i64> %450, %458
  %466 = icmp ne <4 x i64> %453, %461
  %467 = or <4 x i1> %465, %466
  %468 = icmp ne <4 x i64> %456, %464
  %469 = or <4 x i1> %467, %468
  %470 = bitcast <4 x i1> %469 to i4
  %471 = icmp ne i4 %470, 0
  %472 = zext i1 %471 to i64
  %473 = or i64 %444, %472
  %474 = add nuw nsw i64 %445, 12
  %475 = icmp slt i64 %474, %441
  br i1 %475, label %443, label %476
476:
  %477 = phi i64 [ 0, %440 ], [ %473, %443 ]
  %478 = shl nsw i64 %441, 3
  %479 = add nsw i64 %437, %478
  %480 = add nsw i64 %478, %389
  %481 = sub nsw i64 %438, %441
  %482 = add nsw i64 %481, -4
  %483 = inttoptr i64 %479 to ptr
  %484 = load <4 x i64>, ptr %483, align 8
  %485 = shl i64 %482, 2
  %486 = and i64 %485, -8
  %487 = add i64 %486, %479
  %488 = inttoptr i64 %487 to ptr
  %489 = load <4 x i64>, ptr %488, align 8
  %490 = shl i64 %482, 3
  %491 = add i64 %490, %479
  %492 = inttoptr i64 %491 to ptr
  %493 = load <4 x i64>, ptr %492, align 8
  %494 = inttoptr i64 %480 to ptr
  %495 = load <4 x i64>, ptr %494, align 8
  %496 = add i64 %486, %480
  %497 = inttoptr i64 %496 to ptr
  %498 = load <4 x i64>, ptr %497, align 8
  %499 = add i64 %490, %480
  %500 = inttoptr i64 %499 to ptr
  %501 = load <4 x i64>, ptr %500, align 8
  %502 = icmp ne <4 x i64> %484, %495
  %503 = icmp ne <4 x i64> %489, %498
  %504 = or <4 x i1> %502, %503
  %505 = icmp ne <4 x i64> %493, %501
  %506 = or <4 x i1> %504, %505
  %507 = bitcast <4 x i1> %506 to i4
  %508 = icmp ne i4 %507, 0
  %509 = zext i1 %508 to i64
  %510 = or i64 %477, %509
  br label %536
511:
  %512 = and i64 %438, 2
  %513 = icmp eq i64 %512, 0
  br i1 %513, label %521, label %514
514:
  %515 = inttoptr i64 %437 to ptr
  %516 = load <2 x i64>, ptr %515, align 8
  %517 = load <2 x i64>, ptr %408, align 8
  %518 = icmp ne <2 x i64> %516, %517
  %519 = bitcast <2 x i1> %518 to i2
  %520 = zext i2 %519 to i64
  br label %521
521:
  %522 = phi i64 [ %520, %514 ], [ 0, %511 ]
  %523 = phi i64 [ 16, %514 ], [ 0, %511 ]
  %524 = and i64 %438, 1
  %525 = icmp eq i64 %524, 0
  br i1 %525, label %536, label %526
526:
  %527 = add i64 %523, %437
  %528 = inttoptr i64 %527 to ptr
  %529 = load i64, ptr %528, align 8
  %530 = add i64 %523, %389
  %531 = inttoptr i64 %530 to ptr
  %532 = load i64, ptr %531, align 8
  %533 = icmp ne i64 %529, %532
  %534 = zext i1 %533 to i64
  %535 = or i64 %522, %534
  br label %536
536:
  %537 = phi i64 [ %510, %476 ], [ %535, %526 ], [ %522, %521 ]
  %538 = icmp eq i64 %537, 0
  br i1 %538, label %772, label %600
539:
  %540 = load i64, ptr %710, align 8
  %541 = add nsw i64 %540, 1
  store i64 %541, ptr %710, align 8
  %542 = load i64, ptr %711, align 8
  %543 = load i64, ptr %254, align 8
  %544 = inttoptr i64 %542 to ptr
  %545 = load i64, ptr %544, align 8
  %546 = ashr i64 %430, %545
  %547 = shl nsw i64 %546, 3
  %548 = add i64 %542, 16
  %549 = add i64 %548, %547
  %550 = inttoptr i64 %549 to ptr
  %551 = load i64, ptr %550, align 8
  %552 = add i64 %551, 8
  %553 = inttoptr i64 %552 to ptr
  %554 = load i64, ptr %553, align 8
  %555 = add nsw i64 %554, %551
  %556 = shl nsw i64 -1, %545
  %557 = xor i64 %556, -1
  %558 = and i64 %430, %557
  %559 = inttoptr i64 %551 to ptr
  %560 = load i64, ptr %559, align 8
  %561 = mul nsw i64 %560, %558
  %562 = add nsw i64 %555, %561
  %563 = icmp slt i64 %543, 1
  br i1 %563, label %772, label %564
564:
  %565 = add i64 %551, 16
  br label %566
566:
  %567 = phi i64 [ 0, %564 ], [ %596, %566 ]
  %568 = phi i64 [ 0, %564 ], [ %569, %566 ]
  %569 = add nuw nsw i64 %568, 1
  %570 = shl i64 %568, 3
  %571 = add i64 %565, %570
  %572 = inttoptr i64 %571 to ptr
  %573 = load i64, ptr %572, align 8
  %574 = and i64 %573, 15
  %575 = lshr i64 %573, 4
  %576 = lshr i64 %573, 7
  %577 = and i64 %576, 33554431
  %578 = add nsw i64 %562, %577
  %579 = inttoptr i64 %578 to ptr
  %580 = load i64, ptr %579, align 1
  %581 = and i64 %575, 7
  %582 = ashr i64 %580, %581
  %583 = shl nsw i64 -1, %574
  %584 = xor i64 %583, -1
  %585 = and i64 %582, %584
  %586 = ashr i64 %573, 32
  %587 = add nsw i64 %585, %586
  %588 = shl nsw i64 %587, 3
  %589 = add i64 %588, %551
  %590 = inttoptr i64 %589 to ptr
  %591 = load i64, ptr %590, align 8
  %592 = add i64 %570, %389
  %593 = inttoptr i64 %592 to ptr
  %594 = load i64, ptr %593, align 8
  %595 = xor i64 %594, %591
  %596 = or i64 %595, %567
  %597 = icmp eq i64 %569, %543
  br i1 %597, label %598, label %566
598:
  %599 = icmp eq i64 %596, 0
  br i1 %599, label %772, label %600
600:
  %601 = add nsw i64 %423, -1
  %602 = and i64 %601, %423
  %603 = icmp eq i64 %602, 0
  br i1 %603, label %604, label %422
604:
  %605 = load <16 x i32>, ptr %413, align 64
  %606 = shufflevector <16 x i32> %605, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  br label %607
607:
  %608 = phi <8 x i32> [ %606, %604 ], [ %415, %409 ]
  %609 = icmp eq <8 x i32> %608, zeroinitializer
  %610 = bitcast <8 x i1> %609 to i8
  %611 = icmp eq i8 %610, 0
  br i1 %611, label %620, label %612
612:
  %613 = load i64, ptr %712, align 8
  %614 = tail call i64 @llvm.smax.i64(i64 %411, i64 %613)
  store i64 %614, ptr %712, align 8
  %615 = tail call i8 @llvm.cttz.i8(i8 %610, i1 true)
  %616 = shl nuw nsw i8 %615, 3
  %617 = zext nneg i8 %616 to i64
  %618 = add nsw i64 %412, %617
  %619 = inttoptr i64 %618 to ptr
  br label %772
620:
  %621 = add nsw i64 %410, 64
  %622 = and i64 %621, %400
  %623 = add nuw nsw i64 %411, 1
  br label %409
624:
  %625 = phi i64 [ %774, %772 ], [ %392, %377 ]
  %626 = icmp eq i64 %378, %258
  br i1 %626, label %627, label %628
627:
  store i64 1, ptr %717, align 8
  br label %679
628:
  %629 = mul nsw i64 %378, %259
  %630 = add nsw i64 %629, %255
  br i1 %248, label %631, label %642
631:
  %632 = phi i64 [ %639, %631 ], [ 0, %628 ]
  %633 = shl nsw i64 %632, 3
  %634 = add nsw i64 %633, %389
  %635 = add nsw i64 %633, %630
  %636 = inttoptr i64 %634 to ptr
  %637 = load <4 x i64>, ptr %636, align 8
  %638 = inttoptr i64 %635 to ptr
  store <4 x i64> %637, ptr %638, align 8
  %639 = add nuw nsw i64 %632, 4
  %640 = add nuw nsw i64 %632, 8
  %641 = icmp sgt i64 %640, %247
  br i1 %641, label %642, label %631
642:
  %643 = phi i64 [ 0, %628 ], [ %639, %631 ]
  br i1 %714, label %652, label %644
644:
  %645 = shl nsw i64 %643, 3
  %646 = add nsw i64 %645, %389
  %647 = add nsw i64 %645, %630
  %648 = inttoptr i64 %646 to ptr
  %649 = load <2 x i64>, ptr %648, align 8
  %650 = inttoptr i64 %647 to ptr
  store <2 x i64> %649, ptr %650, align 8
  %651 = add nsw i64 %643, 2
  br label %652
652:
  %653 = phi i64 [ %651, %644 ], [ %643, %642 ]
  br i1 %716, label %661, label %654
654:
  %655 = shl i64 %653, 3
  %656 = add i64 %655, %389
  %657 = inttoptr i64 %656 to ptr
  %658 = load i64, ptr %657, align 8
  %659 = add i64 %655, %630
  %660 = inttoptr i64 %659 to ptr
  store i64 %658, ptr %660, align 8
  br label %661
661:
  %662 = shl i64 %381, 2
  %663 = add i64 %662, %3
  %664 = inttoptr i64 %663 to ptr
  %665 = load i32, ptr %664, align 4
  %666 = shl i64 %378, 2
  %667 = add i64 %666, %264
  %668 = inttoptr i64 %667 to ptr
  store i32 %665, ptr %668, align 4
  %669 = add nsw i64 %378, 1
  %670 = and i64 %387, -4294967296
  %671 = or i64 %670, %669
  %672 = inttoptr i64 %625 to ptr
  store i64 %671, ptr %672, align 8
  %673 = icmp eq i64 %383, 0
  br i1 %673, label %676, label %674
674:
  %675 = phi i64 [ %669, %661 ], [ %680, %679 ]
  br label %377
676:
  %677 = phi i64 [ %266, %272 ], [ %266, %280 ], [ %266, %277 ], [ %680, %679 ], [ %669, %661 ]
  %678 = icmp sgt i64 %267, 1
  br i1 %678, label %265, label %1796
679:
  %680 = phi i64 [ %258, %627 ], [ %378, %772 ]
  %681 = icmp eq i64 %383, 0
  br i1 %681, label %676, label %674
682:
  %683 = urem i64 %4, 60
  %684 = icmp ne i64 %683, 0
  %685 = udiv i64 %4, 60
  %686 = zext i1 %684 to i64
  %687 = add nuw nsw i64 %685, %686
  %688 = icmp eq i64 %687, 0
  br i1 %688, label %1796, label %689
689:
  %690 = add i64 %250, -5
  %691 = icmp ult i64 %690, 8
  %692 = icmp sgt i64 %250, 3
  %693 = and i64 %250, 2
  %694 = icmp eq i64 %693, 0
  %695 = and i64 %250, 1
  %696 = icmp eq i64 %695, 0
  %697 = tail call i64 @llvm.usub.sat.i64(i64 %250, i64 12)
  %698 = icmp sgt i64 %697, 0
  %699 = shl nsw i64 %697, 3
  %700 = sub nsw i64 %250, %697
  %701 = add nsw i64 %700, -4
  %702 = shl i64 %701, 2
  %703 = and i64 %702, -8
  %704 = shl i64 %701, 3
  %705 = add nsw i64 %250, -4
  %706 = shl nuw nsw i64 %705, 2
  %707 = and i64 %706, 9223372036854775800
  %708 = shl nuw nsw i64 %705, 3
  %709 = getelementptr i8, ptr %1, i64 104
  %710 = getelementptr i8, ptr %1, i64 152
  %711 = getelementptr i8, ptr %1, i64 80
  %712 = getelementptr i8, ptr %1, i64 144
  %713 = and i64 %247, 2
  %714 = icmp eq i64 %713, 0
  %715 = and i64 %247, 1
  %716 = icmp eq i64 %715, 0
  %717 = getelementptr i8, ptr %1, i64 136
  br label %265
718:
  %719 = phi i64 [ %757, %718 ], [ 0, %275 ]
  %720 = phi i64 [ %723, %718 ], [ %276, %275 ]
  %721 = phi i64 [ %722, %718 ], [ %271, %275 ]
  %722 = add i64 %721, -1
  %723 = add nsw i64 %720, -1
  %724 = shl i64 %722, 3
  %725 = add i64 %724, %261
  %726 = inttoptr i64 %725 to ptr
  %727 = load i64, ptr %726, align 8
  %728 = icmp eq i64 %727, %255
  %729 = mul nsw i64 %722, %259
  %730 = add nsw i64 %729, %2
  %731 = inttoptr i64 %727 to ptr
  %732 = load <4 x i64>, ptr %731, align 8
  %733 = add i64 %727, %707
  %734 = inttoptr i64 %733 to ptr
  %735 = load <4 x i64>, ptr %734, align 8
  %736 = add i64 %727, %708
  %737 = inttoptr i64 %736 to ptr
  %738 = load <4 x i64>, ptr %737, align 8
  %739 = inttoptr i64 %730 to ptr
  %740 = load <4 x i64>, ptr %739, align 8
  %741 = add i64 %730, %707
  %742 = inttoptr i64 %741 to ptr
  %743 = load <4 x i64>, ptr %742, align 8
  %744 = add i64 %730, %708
  %745 = inttoptr i64 %744 to ptr
  %746 = load <4 x i64>, ptr %745, align 8
  %747 = icmp ne <4 x i64> %732, %740
  %748 = icmp ne <4 x i64> %735, %743
  %749 = or <4 x i1> %747, %748
  %750 = icmp ne <4 x i64> %738, %746
  %751 = or <4 x i1> %749, %750
  %752 = bitcast <4 x i1> %751 to i4
  %753 = icmp ne i4 %752, 0
  %754 = or i1 %728, %753
  %755 = zext i1 %754 to i64
  %756 = shl i64 %719, 1
  %757 = or disjoint i64 %756, %755
  %758 = icmp samesign ugt i64 %720, 1
  br i1 %758, label %718, label %280
759:
  %760 = phi i64 [ %375, %368 ], [ 0, %277 ]
  %761 = phi i64 [ %763, %368 ], [ %278, %277 ]
  %762 = phi i64 [ %764, %368 ], [ %268, %277 ]
  %763 = add nsw i64 %761, -1
  %764 = add i64 %762, 1
  %765 = shl i64 %762, 3
  %766 = add i64 %765, %261
  %767 = inttoptr i64 %766 to ptr
  %768 = load i64, ptr %767, align 8
  %769 = icmp eq i64 %768, %255
  %770 = mul nsw i64 %762, %259
  %771 = add nsw i64 %770, %2
  br i1 %692, label %283, label %346
772:
  %773 = phi ptr [ %619, %612 ], [ %427, %536 ], [ %427, %598 ], [ %427, %539 ]
  %774 = phi i64 [ %618, %612 ], [ %426, %536 ], [ %426, %598 ], [ %426, %539 ]
  %775 = load i64, ptr %773, align 8
  %776 = icmp eq i64 %775, 0
  br i1 %776, label %624, label %679
777:
  %778 = load i64, ptr %8, align 8
  %779 = load i64, ptr %6, align 8
  %780 = getelementptr i8, ptr %1, i64 128
  %781 = load i64, ptr %780, align 8
  %782 = load i64, ptr %12, align 8
  %783 = load i64, ptr %16, align 8
  %784 = load i64, ptr %18, align 8
  %785 = getelementptr i8, ptr %1, i64 88
  %786 = load i64, ptr %785, align 8
  switch i64 %247, label %1449 [
    i64 1, label %787
    i64 2, label %1116
  ]
787:
  br i1 %22, label %1796, label %1075
788:
  %789 = phi i64 [ %779, %1082 ], [ %1070, %1069 ]
  %790 = phi i64 [ %1080, %1082 ], [ %792, %1069 ]
  %791 = phi i64 [ 0, %1082 ], [ %793, %1069 ]
  %792 = add nsw i64 %790, -1
  %793 = add i64 %791, 60
  %794 = tail call i64 @llvm.smin.i64(i64 %793, i64 %4)
  %795 = sub i64 %794, %791
  %796 = icmp slt i64 %795, 1
  br i1 %796, label %1069, label %1088
797:
  %798 = icmp eq i64 %1109, 0
  br i1 %798, label %1069, label %799
799:
  %800 = phi i64 [ %1068, %1067 ], [ %789, %797 ]
  %801 = phi i64 [ %805, %1067 ], [ %1109, %797 ]
  %802 = tail call i64 @llvm.cttz.i64(i64 %801, i1 true)
  %803 = add nsw i64 %802, %791
  %804 = add nsw i64 %801, -1
  %805 = and i64 %804, %801
  %806 = shl i64 %803, 3
  %807 = add i64 %806, %782
  %808 = inttoptr i64 %807 to ptr
  %809 = load i64, ptr %808, align 8
  %810 = add nsw i64 %806, %2
  %811 = add i64 %806, %784
  %812 = inttoptr i64 %811 to ptr
  %813 = load i64, ptr %812, align 8
  %814 = inttoptr i64 %813 to ptr
  %815 = load i64, ptr %814, align 8
  %816 = icmp eq i64 %815, 0
  br i1 %816, label %1045, label %817
817:
  %818 = load i64, ptr %10, align 8
  %819 = load i64, ptr %1083, align 8
  %820 = shl i64 64, %819
  %821 = add nsw i64 %820, -1
  %822 = sub nsw i64 64, %819
  %823 = lshr i64 %809, %822
  %824 = shl nsw i64 %823, 6
  %825 = lshr i64 %809, 32
  %826 = trunc nuw i64 %825 to i32
  %827 = insertelement <8 x i32> poison, i32 %826, i64 0
  %828 = shufflevector <8 x i32> %827, <8 x i32> poison, <8 x i32> zeroinitializer
  %829 = inttoptr i64 %810 to ptr
  br label %830
830:
  %831 = phi i64 [ %824, %817 ], [ %1043, %1041 ]
  %832 = phi i64 [ 0, %817 ], [ %1044, %1041 ]
  %833 = add nsw i64 %831, %818
  %834 = inttoptr i64 %833 to ptr
  %835 = load <16 x i32>, ptr %834, align 64
  %836 = shufflevector <16 x i32> %835, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %837 = icmp eq <8 x i32> %836, %828
  %838 = bitcast <8 x i1> %837 to i8
  %839 = icmp eq i8 %838, 0
  br i1 %839, label %1028, label %840
840:
  %841 = zext i8 %838 to i64
  %842 = load i64, ptr %20, align 8
  br label %843
843:
  %844 = phi i64 [ %1023, %1021 ], [ %841, %840 ]
  %845 = tail call i64 @llvm.cttz.i64(i64 %844, i1 false)
  %846 = shl nuw nsw i64 %845, 3
  %847 = add nsw i64 %846, %833
  %848 = inttoptr i64 %847 to ptr
  %849 = load i64, ptr %848, align 8
  %850 = and i64 %849, 4294967295
  %851 = add nsw i64 %850, -1
  %852 = icmp sgt i64 %850, %842
  br i1 %852, label %853, label %960
853:
  %854 = load i64, ptr %8, align 8
  %855 = load i64, ptr %1, align 8
  %856 = shl nsw i64 %851, 3
  %857 = mul i64 %856, %855
  %858 = add nsw i64 %857, %854
  %859 = load i64, ptr %249, align 8
  %860 = icmp sgt i64 %859, 3
  br i1 %860, label %861, label %932
861:
  %862 = tail call i64 @llvm.usub.sat.i64(i64 %859, i64 12)
  %863 = icmp ult i64 %859, 13
  br i1 %863, label %897, label %864
864:
  %865 = phi i64 [ %894, %864 ], [ 0, %861 ]
  %866 = phi i64 [ %895, %864 ], [ 0, %861 ]
  %867 = shl nsw i64 %866, 3
  %868 = add nsw i64 %867, %858
  %869 = add nsw i64 %867, %810
  %870 = inttoptr i64 %868 to ptr
  %871 = load <4 x i64>, ptr %870, align 8
  %872 = add i64 %868, 32
  %873 = inttoptr i64 %872 to ptr
  %874 = load <4 x i64>, ptr %873, align 8
  %875 = add i64 %868, 64
  %876 = inttoptr i64 %875 to ptr
  %877 = load <4 x i64>, ptr %876, align 8
  %878 = inttoptr i64 %869 to ptr
  %879 = load <4 x i64>, ptr %878, align 8
  %880 = add i64 %869, 32
  %881 = inttoptr i64 %880 to ptr
  %882 = load <4 x i64>, ptr %881, align 8
  %883 = add i64 %869, 64
  %884 = inttoptr i64 %883 to ptr
  %885 = load <4 x i64>, ptr %884, align 8
  %886 = icmp ne <4 x i64> %871, %879
  %887 = icmp ne <4 x i64> %874, %882
  %888 = or <4 x i1> %886, %887
  %889 = icmp ne <4 x i64> %877, %885
  %890 = or <4 x i1> %888, %889
  %891 = bitcast <4 x i1> %890 to i4
  %892 = icmp ne i4 %891, 0
  %893 = zext i1 %892 to i64
  %894 = or i64 %865, %893
  %895 = add nuw nsw i64 %866, 12
  %896 = icmp slt i64 %895, %862
  br i1 %896, label %864, label %897
897:
  %898 = phi i64 [ 0, %861 ], [ %894, %864 ]
  %899 = shl nsw i64 %862, 3
  %900 = add nsw i64 %858, %899
  %901 = add nsw i64 %899, %810
  %902 = sub nsw i64 %859, %862
  %903 = add nsw i64 %902, -4
  %904 = inttoptr i64 %900 to ptr
  %905 = load <4 x i64>, ptr %904, align 8
  %906 = shl i64 %903, 2
  %907 = and i64 %906, -8
  %908 = add i64 %907, %900
  %909 = inttoptr i64 %908 to ptr
  %910 = load <4 x i64>, ptr %909, align 8
  %911 = shl i64 %903, 3
  %912 = add i64 %911, %900
  %913 = inttoptr i64 %912 to ptr
  %914 = load <4 x i64>, ptr %913, align 8
  %915 = inttoptr i64 %901 to ptr
  %916 = load <4 x i64>, ptr %915, align 8
  %917 = add i64 %907, %901
  %918 = inttoptr i64 %917 to ptr
  %919 = load <4 x i64>, ptr %918, align 8
  %920 = add i64 %911, %901
  %921 = inttoptr i64 %920 to ptr
  %922 = load <4 x i64>, ptr %921, align 8
  %923 = icmp ne <4 x i64> %905, %916
  %924 = icmp ne <4 x i64> %910, %919
  %925 = or <4 x i1> %923, %924
  %926 = icmp ne <4 x i64> %914, %922
  %927 = or <4 x i1> %925, %926
  %928 = bitcast <4 x i1> %927 to i4
  %929 = icmp ne i4 %928, 0
  %930 = zext i1 %929 to i64
  %931 = or i64 %898, %930
  br label %957
932:
  %933 = and i64 %859, 2
  %934 = icmp eq i64 %933, 0
  br i1 %934, label %942, label %935
935:
  %936 = inttoptr i64 %858 to ptr
  %937 = load <2 x i64>, ptr %936, align 8
  %938 = load <2 x i64>, ptr %829, align 8
  %939 = icmp ne <2 x i64> %937, %938
  %940 = bitcast <2 x i1> %939 to i2
  %941 = zext i2 %940 to i64
  br label %942
942:
  %943 = phi i64 [ %941, %935 ], [ 0, %932 ]
  %944 = phi i64 [ 16, %935 ], [ 0, %932 ]
  %945 = and i64 %859, 1
  %946 = icmp eq i64 %945, 0
  br i1 %946, label %957, label %947
947:
  %948 = add i64 %944, %858
  %949 = inttoptr i64 %948 to ptr
  %950 = load i64, ptr %949, align 8
  %951 = add i64 %944, %810
  %952 = inttoptr i64 %951 to ptr
  %953 = load i64, ptr %952, align 8
  %954 = icmp ne i64 %950, %953
  %955 = zext i1 %954 to i64
  %956 = or i64 %943, %955
  br label %957
957:
  %958 = phi i64 [ %931, %897 ], [ %956, %947 ], [ %943, %942 ]
  %959 = icmp eq i64 %958, 0
  br i1 %959, label %1111, label %1021
960:
  %961 = load i64, ptr %1084, align 8
  %962 = add nsw i64 %961, 1
  store i64 %962, ptr %1084, align 8
  %963 = load i64, ptr %1085, align 8
  %964 = load i64, ptr %249, align 8
  %965 = inttoptr i64 %963 to ptr
  %966 = load i64, ptr %965, align 8
  %967 = ashr i64 %851, %966
  %968 = shl nsw i64 %967, 3
  %969 = add i64 %963, 16
  %970 = add i64 %969, %968
  %971 = inttoptr i64 %970 to ptr
  %972 = load i64, ptr %971, align 8
  %973 = add i64 %972, 8
  %974 = inttoptr i64 %973 to ptr
  %975 = load i64, ptr %974, align 8
  %976 = add nsw i64 %975, %972
  %977 = shl nsw i64 -1, %966
  %978 = xor i64 %977, -1
  %979 = and i64 %851, %978
  %980 = inttoptr i64 %972 to ptr
  %981 = load i64, ptr %980, align 8
  %982 = mul nsw i64 %981, %979
  %983 = add nsw i64 %976, %982
  %984 = icmp slt i64 %964, 1
  br i1 %984, label %1111, label %985
985:
  %986 = add i64 %972, 16
  br label %987
987:
  %988 = phi i64 [ 0, %985 ], [ %1017, %987 ]
  %989 = phi i64 [ 0, %985 ], [ %990, %987 ]
  %990 = add nuw nsw i64 %989, 1
  %991 = shl i64 %989, 3
  %992 = add i64 %986, %991
  %993 = inttoptr i64 %992 to ptr
  %994 = load i64, ptr %993, align 8
  %995 = and i64 %994, 15
  %996 = lshr i64 %994, 4
  %997 = lshr i64 %994, 7
  %998 = and i64 %997, 33554431
  %999 = add nsw i64 %983, %998
  %1000 = inttoptr i64 %999 to ptr
  %1001 = load i64, ptr %1000, align 1
  %1002 = and i64 %996, 7
  %1003 = ashr i64 %1001, %1002
  %1004 = shl nsw i64 -1, %995
  %1005 = xor i64 %1004, -1
  %1006 = and i64 %1003, %1005
  %1007 = ashr i64 %994, 32
  %1008 = add nsw i64 %1006, %1007
  %1009 = shl nsw i64 %1008, 3
  %1010 = add i64 %1009, %972
  %1011 = inttoptr i64 %1010 to ptr
  %1012 = load i64, ptr %1011, align 8
  %1013 = add i64 %991, %810
  %1014 = inttoptr i64 %1013 to ptr
  %1015 = load i64, ptr %1014, align 8
  %1016 = xor i64 %1015, %1012
  %1017 = or i64 %1016, %988
  %1018 = icmp eq i64 %990, %964
  br i1 %1018, label %1019, label %987
1019:
  %1020 = icmp eq i64 %1017, 0
  br i1 %1020, label %1111, label %1021
1021:
  %1022 = add nsw i64 %844, -1
  %1023 = and i64 %1022, %844
  %1024 = icmp eq i64 %1023, 0
  br i1 %1024, label %1025, label %843
1025:
  %1026 = load <16 x i32>, ptr %834, align 64
  %1027 = shufflevector <16 x i32> %1026, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  br label %1028
1028:
  %1029 = phi <8 x i32> [ %1027, %1025 ], [ %836, %830 ]
  %1030 = icmp eq <8 x i32> %1029, zeroinitializer
  %1031 = bitcast <8 x i1> %1030 to i8
  %1032 = icmp eq i8 %1031, 0
  br i1 %1032, label %1041, label %1033
1033:
  %1034 = load i64, ptr %1086, align 8
  %1035 = tail call i64 @llvm.smax.i64(i64 %832, i64 %1034)
  store i64 %1035, ptr %1086, align 8
  %1036 = tail call i8 @llvm.cttz.i8(i8 %1031, i1 true)
  %1037 = shl nuw nsw i8 %1036, 3
  %1038 = zext nneg i8 %1037 to i64
  %1039 = add nsw i64 %833, %1038
  %1040 = inttoptr i64 %1039 to ptr
  br label %1111
1041:
  %1042 = add nsw i64 %831, 64
  %1043 = and i64 %1042, %821
  %1044 = add nuw nsw i64 %832, 1
  br label %830
1045:
  %1046 = phi i64 [ %1113, %1111 ], [ %813, %799 ]
  %1047 = icmp eq i64 %800, %781
  br i1 %1047, label %1048, label %1049
1048:
  store i64 1, ptr %1087, align 8
  br label %1072
1049:
  %1050 = shl nsw i64 %800, 3
  %1051 = add nsw i64 %1050, %778
  %1052 = inttoptr i64 %810 to ptr
  %1053 = load i64, ptr %1052, align 8
  %1054 = inttoptr i64 %1051 to ptr
  store i64 %1053, ptr %1054, align 8
  %1055 = shl i64 %803, 2
  %1056 = add i64 %1055, %3
  %1057 = inttoptr i64 %1056 to ptr
  %1058 = load i32, ptr %1057, align 4
  %1059 = shl i64 %800, 2
  %1060 = add i64 %1059, %786
  %1061 = inttoptr i64 %1060 to ptr
  store i32 %1058, ptr %1061, align 4
  %1062 = add nsw i64 %800, 1
  %1063 = and i64 %809, -4294967296
  %1064 = or i64 %1063, %1062
  %1065 = inttoptr i64 %1046 to ptr
  store i64 %1064, ptr %1065, align 8
  %1066 = icmp eq i64 %805, 0
  br i1 %1066, label %1069, label %1067
1067:
  %1068 = phi i64 [ %1062, %1049 ], [ %1073, %1072 ]
  br label %799
1069:
  %1070 = phi i64 [ %789, %788 ], [ %789, %797 ], [ %1073, %1072 ], [ %1062, %1049 ]
  %1071 = icmp sgt i64 %790, 1
  br i1 %1071, label %788, label %1796
1072:
  %1073 = phi i64 [ %781, %1048 ], [ %800, %1111 ]
  %1074 = icmp eq i64 %805, 0
  br i1 %1074, label %1069, label %1067
1075:
  %1076 = urem i64 %4, 60
  %1077 = icmp ne i64 %1076, 0
  %1078 = udiv i64 %4, 60
  %1079 = zext i1 %1077 to i64
  %1080 = add nuw nsw i64 %1078, %1079
  %1081 = icmp eq i64 %1080, 0
  br i1 %1081, label %1796, label %1082
1082:
  %1083 = getelementptr i8, ptr %1, i64 104
  %1084 = getelementptr i8, ptr %1, i64 152
  %1085 = getelementptr i8, ptr %1, i64 80
  %1086 = getelementptr i8, ptr %1, i64 144
  %1087 = getelementptr i8, ptr %1, i64 136
  br label %788
1088:
  %1089 = phi i64 [ %1109, %1088 ], [ 0, %788 ]
  %1090 = phi i64 [ %1092, %1088 ], [ %795, %788 ]
  %1091 = phi i64 [ %1093, %1088 ], [ %791, %788 ]
  %1092 = add nsw i64 %1090, -1
  %1093 = add i64 %1091, 1
  %1094 = shl i64 %1091, 3
  %1095 = add i64 %1094, %783
  %1096 = inttoptr i64 %1095 to ptr
  %1097 = load i64, ptr %1096, align 8
  %1098 = icmp eq i64 %1097, %778
  %1099 = add nsw i64 %1094, %2
  %1100 = inttoptr i64 %1097 to ptr
  %1101 = load i64, ptr %1100, align 8
  %1102 = inttoptr i64 %1099 to ptr
  %1103 = load i64, ptr %1102, align 8
  %1104 = icmp ne i64 %1101, %1103
  %1105 = or i1 %1098, %1104
  %1106 = zext i1 %1105 to i64
  %1107 = sub nsw i64 %1091, %791
  %1108 = shl nuw i64 %1106, %1107
  %1109 = or i64 %1108, %1089
  %1110 = icmp samesign ugt i64 %1090, 1
  br i1 %1110, label %1088, label %797
1111:
  %1112 = phi ptr [ %1040, %1033 ], [ %848, %957 ], [ %848, %1019 ], [ %848, %960 ]
  %1113 = phi i64 [ %1039, %1033 ], [ %847, %957 ], [ %847, %1019 ], [ %847, %960 ]
  %1114 = load i64, ptr %1112, align 8
  %1115 = icmp eq i64 %1114, 0
  br i1 %1115, label %1045, label %1072
1116:
  br i1 %22, label %1796, label %1405
1117:
  %1118 = phi i64 [ %779, %1412 ], [ %1400, %1399 ]
  %1119 = phi i64 [ %1410, %1412 ], [ %1121, %1399 ]
  %1120 = phi i64 [ 0, %1412 ], [ %1122, %1399 ]
  %1121 = add nsw i64 %1119, -1
  %1122 = add i64 %1120, 60
  %1123 = tail call i64 @llvm.smin.i64(i64 %1122, i64 %4)
  %1124 = sub i64 %1123, %1120
  %1125 = icmp slt i64 %1124, 1
  br i1 %1125, label %1399, label %1418
1126:
  %1127 = icmp eq i64 %1442, 0
  br i1 %1127, label %1399, label %1128
1128:
  %1129 = phi i64 [ %1398, %1397 ], [ %1118, %1126 ]
  %1130 = phi i64 [ %1134, %1397 ], [ %1442, %1126 ]
  %1131 = tail call i64 @llvm.cttz.i64(i64 %1130, i1 true)
  %1132 = add nsw i64 %1131, %1120
  %1133 = add nsw i64 %1130, -1
  %1134 = and i64 %1133, %1130
  %1135 = shl i64 %1132, 3
  %1136 = add i64 %1135, %782
  %1137 = inttoptr i64 %1136 to ptr
  %1138 = load i64, ptr %1137, align 8
  %1139 = shl nsw i64 %1132, 4
  %1140 = add nsw i64 %1139, %2
  %1141 = add i64 %1135, %784
  %1142 = inttoptr i64 %1141 to ptr
  %1143 = load i64, ptr %1142, align 8
  %1144 = inttoptr i64 %1143 to ptr
  %1145 = load i64, ptr %1144, align 8
  %1146 = icmp eq i64 %1145, 0
  br i1 %1146, label %1375, label %1147
1147:
  %1148 = load i64, ptr %10, align 8
  %1149 = load i64, ptr %1413, align 8
  %1150 = shl i64 64, %1149
  %1151 = add nsw i64 %1150, -1
  %1152 = sub nsw i64 64, %1149
  %1153 = lshr i64 %1138, %1152
  %1154 = shl nsw i64 %1153, 6
  %1155 = lshr i64 %1138, 32
  %1156 = trunc nuw i64 %1155 to i32
  %1157 = insertelement <8 x i32> poison, i32 %1156, i64 0
  %1158 = shufflevector <8 x i32> %1157, <8 x i32> poison, <8 x i32> zeroinitializer
  %1159 = inttoptr i64 %1140 to ptr
  br label %1160
1160:
  %1161 = phi i64 [ %1154, %1147 ], [ %1373, %1371 ]
  %1162 = phi i64 [ 0, %1147 ], [ %1374, %1371 ]
  %1163 = add nsw i64 %1161, %1148
  %1164 = inttoptr i64 %1163 to ptr
  %1165 = load <16 x i32>, ptr %1164, align 64
  %1166 = shufflevector <16 x i32> %1165, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %1167 = icmp eq <8 x i32> %1166, %1158
  %1168 = bitcast <8 x i1> %1167 to i8
  %1169 = icmp eq i8 %1168, 0
  br i1 %1169, label %1358, label %1170
1170:
  %1171 = zext i8 %1168 to i64
  %1172 = load i64, ptr %20, align 8
  br label %1173
1173:
  %1174 = phi i64 [ %1353, %1351 ], [ %1171, %1170 ]
  %1175 = tail call i64 @llvm.cttz.i64(i64 %1174, i1 false)
  %1176 = shl nuw nsw i64 %1175, 3
  %1177 = add nsw i64 %1176, %1163
  %1178 = inttoptr i64 %1177 to ptr
  %1179 = load i64, ptr %1178, align 8
  %1180 = and i64 %1179, 4294967295
  %1181 = add nsw i64 %1180, -1
  %1182 = icmp sgt i64 %1180, %1172
  br i1 %1182, label %1183, label %1290
1183:
  %1184 = load i64, ptr %8, align 8
  %1185 = load i64, ptr %1, align 8
  %1186 = shl nsw i64 %1181, 3
  %1187 = mul i64 %1186, %1185
  %1188 = add nsw i64 %1187, %1184
  %1189 = load i64, ptr %249, align 8
  %1190 = icmp sgt i64 %1189, 3
  br i1 %1190, label %1191, label %1262
1191:
  %1192 = tail call i64 @llvm.usub.sat.i64(i64 %1189, i64 12)
  %1193 = icmp ult i64 %1189, 13
  br i1 %1193, label %1227, label %1194
1194:
  %1195 = phi i64 [ %1224, %1194 ], [ 0, %1191 ]
  %1196 = phi i64 [ %1225, %1194 ], [ 0, %1191 ]
  %1197 = shl nsw i64 %1196, 3
  %1198 = add nsw i64 %1197, %1188
  %1199 = add nsw i64 %1197, %1140
  %1200 = inttoptr i64 %1198 to ptr
  %1201 = load <4 x i64>, ptr %1200, align 8
  %1202 = add i64 %1198, 32
  %1203 = inttoptr i64 %1202 to ptr
  %1204 = load <4 x i64>, ptr %1203, align 8
  %1205 = add i64 %1198, 64
  %1206 = inttoptr i64 %1205 to ptr
  %1207 = load <4 x i64>, ptr %1206, align 8
  %1208 = inttoptr i64 %1199 to ptr
  %1209 = load <4 x i64>, ptr %1208, align 8
  %1210 = add i64 %1199, 32
  %1211 = inttoptr i64 %1210 to ptr
  %1212 = load <4 x i64>, ptr %1211, align 8
  %1213 = add i64 %1199, 64
  %1214 = inttoptr i64 %1213 to ptr
  %1215 = load <4 x i64>, ptr %1214, align 8
  %1216 = icmp ne <4 x i64> %1201, %1209
  %1217 = icmp ne <4 x i64> %1204, %1212
  %1218 = or <4 x i1> %1216, %1217
  %1219 = icmp ne <4 x i64> %1207, %1215
  %1220 = or <4 x i1> %1218, %1219
  %1221 = bitcast <4 x i1> %1220 to i4
  %1222 = icmp ne i4 %1221, 0
  %1223 = zext i1 %1222 to i64
  %1224 = or i64 %1195, %1223
  %1225 = add nuw nsw i64 %1196, 12
  %1226 = icmp slt i64 %1225, %1192
  br i1 %1226, label %1194, label %1227
1227:
  %1228 = phi i64 [ 0, %1191 ], [ %1224, %1194 ]
  %1229 = shl nsw i64 %1192, 3
  %1230 = add nsw i64 %1188, %1229
  %1231 = add nsw i64 %1229, %1140
  %1232 = sub nsw i64 %1189, %1192
  %1233 = add nsw i64 %1232, -4
  %1234 = inttoptr i64 %1230 to ptr
  %1235 = load <4 x i64>, ptr %1234, align 8
  %1236 = shl i64 %1233, 2
  %1237 = and i64 %1236, -8
  %1238 = add i64 %1237, %1230
  %1239 = inttoptr i64 %1238 to ptr
  %1240 = load <4 x i64>, ptr %1239, align 8
  %1241 = shl i64 %1233, 3
  %1242 = add i64 %1241, %1230
  %1243 = inttoptr i64 %1242 to ptr
  %1244 = load <4 x i64>, ptr %1243, align 8
  %1245 = inttoptr i64 %1231 to ptr
  %1246 = load <4 x i64>, ptr %1245, align 8
  %1247 = add i64 %1237, %1231
  %1248 = inttoptr i64 %1247 to ptr
  %1249 = load <4 x i64>, ptr %1248, align 8
  %1250 = add i64 %1241, %1231
  %1251 = inttoptr i64 %1250 to ptr
  %1252 = load <4 x i64>, ptr %1251, align 8
  %1253 = icmp ne <4 x i64> %1235, %1246
  %1254 = icmp ne <4 x i64> %1240, %1249
  %1255 = or <4 x i1> %1253, %1254
  %1256 = icmp ne <4 x i64> %1244, %1252
  %1257 = or <4 x i1> %1255, %1256
  %1258 = bitcast <4 x i1> %1257 to i4
  %1259 = icmp ne i4 %1258, 0
  %1260 = zext i1 %1259 to i64
  %1261 = or i64 %1228, %1260
  br label %1287
1262:
  %1263 = and i64 %1189, 2
  %1264 = icmp eq i64 %1263, 0
  br i1 %1264, label %1272, label %1265
1265:
  %1266 = inttoptr i64 %1188 to ptr
  %1267 = load <2 x i64>, ptr %1266, align 8
  %1268 = load <2 x i64>, ptr %1159, align 8
  %1269 = icmp ne <2 x i64> %1267, %1268
  %1270 = bitcast <2 x i1> %1269 to i2
  %1271 = zext i2 %1270 to i64
  br label %1272
1272:
  %1273 = phi i64 [ %1271, %1265 ], [ 0, %1262 ]
  %1274 = phi i64 [ 16, %1265 ], [ 0, %1262 ]
  %1275 = and i64 %1189, 1
  %1276 = icmp eq i64 %1275, 0
  br i1 %1276, label %1287, label %1277
1277:
  %1278 = add i64 %1274, %1188
  %1279 = inttoptr i64 %1278 to ptr
  %1280 = load i64, ptr %1279, align 8
  %1281 = add i64 %1274, %1140
  %1282 = inttoptr i64 %1281 to ptr
  %1283 = load i64, ptr %1282, align 8
  %1284 = icmp ne i64 %1280, %1283
  %1285 = zext i1 %1284 to i64
  %1286 = or i64 %1273, %1285
  br label %1287
1287:
  %1288 = phi i64 [ %1261, %1227 ], [ %1286, %1277 ], [ %1273, %1272 ]
  %1289 = icmp eq i64 %1288, 0
  br i1 %1289, label %1444, label %1351
1290:
  %1291 = load i64, ptr %1414, align 8
  %1292 = add nsw i64 %1291, 1
  store i64 %1292, ptr %1414, align 8
  %1293 = load i64, ptr %1415, align 8
  %1294 = load i64, ptr %249, align 8
  %1295 = inttoptr i64 %1293 to ptr
  %1296 = load i64, ptr %1295, align 8
  %1297 = ashr i64 %1181, %1296
  %1298 = shl nsw i64 %1297, 3
  %1299 = add i64 %1293, 16
  %1300 = add i64 %1299, %1298
  %1301 = inttoptr i64 %1300 to ptr
  %1302 = load i64, ptr %1301, align 8
  %1303 = add i64 %1302, 8
  %1304 = inttoptr i64 %1303 to ptr
  %1305 = load i64, ptr %1304, align 8
  %1306 = add nsw i64 %1305, %1302
  %1307 = shl nsw i64 -1, %1296
  %1308 = xor i64 %1307, -1
  %1309 = and i64 %1181, %1308
  %1310 = inttoptr i64 %1302 to ptr
  %1311 = load i64, ptr %1310, align 8
  %1312 = mul nsw i64 %1311, %1309
  %1313 = add nsw i64 %1306, %1312
  %1314 = icmp slt i64 %1294, 1
  br i1 %1314, label %1444, label %1315
1315:
  %1316 = add i64 %1302, 16
  br label %1317
1317:
  %1318 = phi i64 [ 0, %1315 ], [ %1347, %1317 ]
  %1319 = phi i64 [ 0, %1315 ], [ %1320, %1317 ]
  %1320 = add nuw nsw i64 %1319, 1
  %1321 = shl i64 %1319, 3
  %1322 = add i64 %1316, %1321
  %1323 = inttoptr i64 %1322 to ptr
  %1324 = load i64, ptr %1323, align 8
  %1325 = and i64 %1324, 15
  %1326 = lshr i64 %1324, 4
  %1327 = lshr i64 %1324, 7
  %1328 = and i64 %1327, 33554431
  %1329 = add nsw i64 %1313, %1328
  %1330 = inttoptr i64 %1329 to ptr
  %1331 = load i64, ptr %1330, align 1
  %1332 = and i64 %1326, 7
  %1333 = ashr i64 %1331, %1332
  %1334 = shl nsw i64 -1, %1325
  %1335 = xor i64 %1334, -1
  %1336 = and i64 %1333, %1335
  %1337 = ashr i64 %1324, 32
  %1338 = add nsw i64 %1336, %1337
  %1339 = shl nsw i64 %1338, 3
  %1340 = add i64 %1339, %1302
  %1341 = inttoptr i64 %1340 to ptr
  %1342 = load i64, ptr %1341, align 8
  %1343 = add i64 %1321, %1140
  %1344 = inttoptr i64 %1343 to ptr
  %1345 = load i64, ptr %1344, align 8
  %1346 = xor i64 %1345, %1342
  %1347 = or i64 %1346, %1318
  %1348 = icmp eq i64 %1320, %1294
  br i1 %1348, label %1349, label %1317
1349:
  %1350 = icmp eq i64 %1347, 0
  br i1 %1350, label %1444, label %1351
1351:
  %1352 = add nsw i64 %1174, -1
  %1353 = and i64 %1352, %1174
  %1354 = icmp eq i64 %1353, 0
  br i1 %1354, label %1355, label %1173
1355:
  %1356 = load <16 x i32>, ptr %1164, align 64
  %1357 = shufflevector <16 x i32> %1356, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  br label %1358
1358:
  %1359 = phi <8 x i32> [ %1357, %1355 ], [ %1166, %1160 ]
  %1360 = icmp eq <8 x i32> %1359, zeroinitializer
  %1361 = bitcast <8 x i1> %1360 to i8
  %1362 = icmp eq i8 %1361, 0
  br i1 %1362, label %1371, label %1363
1363:
  %1364 = load i64, ptr %1416, align 8
  %1365 = tail call i64 @llvm.smax.i64(i64 %1162, i64 %1364)
  store i64 %1365, ptr %1416, align 8
  %1366 = tail call i8 @llvm.cttz.i8(i8 %1361, i1 true)
  %1367 = shl nuw nsw i8 %1366, 3
  %1368 = zext nneg i8 %1367 to i64
  %1369 = add nsw i64 %1163, %1368
  %1370 = inttoptr i64 %1369 to ptr
  br label %1444
1371:
  %1372 = add nsw i64 %1161, 64
  %1373 = and i64 %1372, %1151
  %1374 = add nuw nsw i64 %1162, 1
  br label %1160
1375:
  %1376 = phi i64 [ %1446, %1444 ], [ %1143, %1128 ]
  %1377 = icmp eq i64 %1129, %781
  br i1 %1377, label %1378, label %1379
1378:
  store i64 1, ptr %1417, align 8
  br label %1402
1379:
  %1380 = shl nsw i64 %1129, 4
  %1381 = add nsw i64 %1380, %778
  %1382 = inttoptr i64 %1140 to ptr
  %1383 = load <2 x i64>, ptr %1382, align 8
  %1384 = inttoptr i64 %1381 to ptr
  store <2 x i64> %1383, ptr %1384, align 8
  %1385 = shl i64 %1132, 2
  %1386 = add i64 %1385, %3
  %1387 = inttoptr i64 %1386 to ptr
  %1388 = load i32, ptr %1387, align 4
  %1389 = shl i64 %1129, 2
  %1390 = add i64 %1389, %786
  %1391 = inttoptr i64 %1390 to ptr
  store i32 %1388, ptr %1391, align 4
  %1392 = add nsw i64 %1129, 1
  %1393 = and i64 %1138, -4294967296
  %1394 = or i64 %1393, %1392
  %1395 = inttoptr i64 %1376 to ptr
  store i64 %1394, ptr %1395, align 8
  %1396 = icmp eq i64 %1134, 0
  br i1 %1396, label %1399, label %1397
1397:
  %1398 = phi i64 [ %1392, %1379 ], [ %1403, %1402 ]
  br label %1128
1399:
  %1400 = phi i64 [ %1118, %1117 ], [ %1118, %1126 ], [ %1403, %1402 ], [ %1392, %1379 ]
  %1401 = icmp sgt i64 %1119, 1
  br i1 %1401, label %1117, label %1796
1402:
  %1403 = phi i64 [ %781, %1378 ], [ %1129, %1444 ]
  %1404 = icmp eq i64 %1134, 0
  br i1 %1404, label %1399, label %1397
1405:
  %1406 = urem i64 %4, 60
  %1407 = icmp ne i64 %1406, 0
  %1408 = udiv i64 %4, 60
  %1409 = zext i1 %1407 to i64
  %1410 = add nuw nsw i64 %1408, %1409
  %1411 = icmp eq i64 %1410, 0
  br i1 %1411, label %1796, label %1412
1412:
  %1413 = getelementptr i8, ptr %1, i64 104
  %1414 = getelementptr i8, ptr %1, i64 152
  %1415 = getelementptr i8, ptr %1, i64 80
  %1416 = getelementptr i8, ptr %1, i64 144
  %1417 = getelementptr i8, ptr %1, i64 136
  br label %1117
1418:
  %1419 = phi i64 [ %1442, %1418 ], [ 0, %1117 ]
  %1420 = phi i64 [ %1422, %1418 ], [ %1124, %1117 ]
  %1421 = phi i64 [ %1423, %1418 ], [ %1120, %1117 ]
  %1422 = add nsw i64 %1420, -1
  %1423 = add i64 %1421, 1
  %1424 = shl i64 %1421, 3
  %1425 = add i64 %1424, %783
  %1426 = inttoptr i64 %1425 to ptr
  %1427 = load i64, ptr %1426, align 8
  %1428 = icmp eq i64 %1427, %778
  %1429 = shl nsw i64 %1421, 4
  %1430 = add nsw i64 %1429, %2
  %1431 = inttoptr i64 %1427 to ptr
  %1432 = load <2 x i64>, ptr %1431, align 8
  %1433 = inttoptr i64 %1430 to ptr
  %1434 = load <2 x i64>, ptr %1433, align 8
  %1435 = icmp ne <2 x i64> %1432, %1434
  %1436 = bitcast <2 x i1> %1435 to i2
  %1437 = icmp ne i2 %1436, 0
  %1438 = or i1 %1428, %1437
  %1439 = zext i1 %1438 to i64
  %1440 = sub nsw i64 %1421, %1120
  %1441 = shl nuw i64 %1439, %1440
  %1442 = or i64 %1441, %1419
  %1443 = icmp samesign ugt i64 %1420, 1
  br i1 %1443, label %1418, label %1126
1444:
  %1445 = phi ptr [ %1370, %1363 ], [ %1178, %1287 ], [ %1178, %1349 ], [ %1178, %1290 ]
  %1446 = phi i64 [ %1369, %1363 ], [ %1177, %1287 ], [ %1177, %1349 ], [ %1177, %1290 ]
  %1447 = load i64, ptr %1445, align 8
  %1448 = icmp eq i64 %1447, 0
  br i1 %1448, label %1375, label %1402
1449:
  br i1 %22, label %1796, label %1743
1450:
  %1451 = phi i64 [ %779, %1750 ], [ %1738, %1737 ]
  %1452 = phi i64 [ %1748, %1750 ], [ %1454, %1737 ]
  %1453 = phi i64 [ 0, %1750 ], [ %1455, %1737 ]
  %1454 = add nsw i64 %1452, -1
  %1455 = add i64 %1453, 60
  %1456 = tail call i64 @llvm.smin.i64(i64 %1455, i64 %4)
  %1457 = sub i64 %1456, %1453
  %1458 = icmp slt i64 %1457, 1
  br i1 %1458, label %1737, label %1756
1459:
  %1460 = icmp eq i64 %1789, 0
  br i1 %1460, label %1737, label %1461
1461:
  %1462 = phi i64 [ %1736, %1735 ], [ %1451, %1459 ]
  %1463 = phi i64 [ %1467, %1735 ], [ %1789, %1459 ]
  %1464 = tail call i64 @llvm.cttz.i64(i64 %1463, i1 true)
  %1465 = add nsw i64 %1464, %1453
  %1466 = add nsw i64 %1463, -1
  %1467 = and i64 %1466, %1463
  %1468 = shl i64 %1465, 3
  %1469 = add i64 %1468, %782
  %1470 = inttoptr i64 %1469 to ptr
  %1471 = load i64, ptr %1470, align 8
  %1472 = mul nsw i64 %1465, 24
  %1473 = add nsw i64 %1472, %2
  %1474 = add i64 %1468, %784
  %1475 = inttoptr i64 %1474 to ptr
  %1476 = load i64, ptr %1475, align 8
  %1477 = inttoptr i64 %1476 to ptr
  %1478 = load i64, ptr %1477, align 8
  %1479 = icmp eq i64 %1478, 0
  br i1 %1479, label %1708, label %1480
1480:
  %1481 = load i64, ptr %10, align 8
  %1482 = load i64, ptr %1751, align 8
  %1483 = shl i64 64, %1482
  %1484 = add nsw i64 %1483, -1
  %1485 = sub nsw i64 64, %1482
  %1486 = lshr i64 %1471, %1485
  %1487 = shl nsw i64 %1486, 6
  %1488 = lshr i64 %1471, 32
  %1489 = trunc nuw i64 %1488 to i32
  %1490 = insertelement <8 x i32> poison, i32 %1489, i64 0
  %1491 = shufflevector <8 x i32> %1490, <8 x i32> poison, <8 x i32> zeroinitializer
  %1492 = inttoptr i64 %1473 to ptr
  br label %1493
1493:
  %1494 = phi i64 [ 0, %1480 ], [ %1707, %1704 ]
  %1495 = phi i64 [ %1487, %1480 ], [ %1706, %1704 ]
  %1496 = add nsw i64 %1495, %1481
  %1497 = inttoptr i64 %1496 to ptr
  %1498 = load <16 x i32>, ptr %1497, align 64
  %1499 = shufflevector <16 x i32> %1498, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %1500 = icmp eq <8 x i32> %1499, %1491
  %1501 = bitcast <8 x i1> %1500 to i8
  %1502 = icmp eq i8 %1501, 0
  br i1 %1502, label %1691, label %1503
1503:
  %1504 = zext i8 %1501 to i64
  %1505 = load i64, ptr %20, align 8
  br label %1506
1506:
  %1507 = phi i64 [ %1686, %1684 ], [ %1504, %1503 ]
  %1508 = tail call i64 @llvm.cttz.i64(i64 %1507, i1 false)
  %1509 = shl nuw nsw i64 %1508, 3
  %1510 = add nsw i64 %1509, %1496
  %1511 = inttoptr i64 %1510 to ptr
  %1512 = load i64, ptr %1511, align 8
  %1513 = and i64 %1512, 4294967295
  %1514 = add nsw i64 %1513, -1
  %1515 = icmp sgt i64 %1513, %1505
  br i1 %1515, label %1516, label %1623
1516:
  %1517 = load i64, ptr %8, align 8
  %1518 = load i64, ptr %1, align 8
  %1519 = shl nsw i64 %1514, 3
  %1520 = mul i64 %1519, %1518
  %1521 = add nsw i64 %1520, %1517
  %1522 = load i64, ptr %249, align 8
  %1523 = icmp sgt i64 %1522, 3
  br i1 %1523, label %1524, label %1595
1524:
  %1525 = tail call i64 @llvm.usub.sat.i64(i64 %1522, i64 12)
  %1526 = icmp ult i64 %1522, 13
  br i1 %1526, label %1560, label %1527
1527:
  %1528 = phi i64 [ %1558, %1527 ], [ 0, %1524 ]
  %1529 = phi i64 [ %1557, %1527 ], [ 0, %1524 ]
  %1530 = shl nsw i64 %1528, 3
  %1531 = add nsw i64 %1530, %1521
  %1532 = add nsw i64 %1530, %1473
  %1533 = inttoptr i64 %1531 to ptr
  %1534 = load <4 x i64>, ptr %1533, align 8
  %1535 = add i64 %1531, 32
  %1536 = inttoptr i64 %1535 to ptr
  %1537 = load <4 x i64>, ptr %1536, align 8
  %1538 = add i64 %1531, 64
  %1539 = inttoptr i64 %1538 to ptr
  %1540 = load <4 x i64>, ptr %1539, align 8
  %1541 = inttoptr i64 %1532 to ptr
  %1542 = load <4 x i64>, ptr %1541, align 8
  %1543 = add i64 %1532, 32
  %1544 = inttoptr i64 %1543 to ptr
  %1545 = load <4 x i64>, ptr %1544, align 8
  %1546 = add i64 %1532, 64
  %1547 = inttoptr i64 %1546 to ptr
  %1548 = load <4 x i64>, ptr %1547, align 8
  %1549 = icmp ne <4 x i64> %1534, %1542
  %1550 = icmp ne <4 x i64> %1537, %1545
  %1551 = or <4 x i1> %1549, %1550
  %1552 = icmp ne <4 x i64> %1540, %1548
  %1553 = or <4 x i1> %1551, %1552
  %1554 = bitcast <4 x i1> %1553 to i4
  %1555 = icmp ne i4 %1554, 0
  %1556 = zext i1 %1555 to i64
  %1557 = or i64 %1529, %1556
  %1558 = add nuw nsw i64 %1528, 12
  %1559 = icmp slt i64 %1558, %1525
  br i1 %1559, label %1527, label %1560
1560:
  %1561 = phi i64 [ 0, %1524 ], [ %1557, %1527 ]
  %1562 = shl nsw i64 %1525, 3
  %1563 = add nsw i64 %1521, %1562
  %1564 = add nsw i64 %1562, %1473
  %1565 = sub nsw i64 %1522, %1525
  %1566 = add nsw i64 %1565, -4
  %1567 = inttoptr i64 %1563 to ptr
  %1568 = load <4 x i64>, ptr %1567, align 8
  %1569 = shl i64 %1566, 2
  %1570 = and i64 %1569, -8
  %1571 = add i64 %1570, %1563
  %1572 = inttoptr i64 %1571 to ptr
  %1573 = load <4 x i64>, ptr %1572, align 8
  %1574 = shl i64 %1566, 3
  %1575 = add i64 %1574, %1563
  %1576 = inttoptr i64 %1575 to ptr
  %1577 = load <4 x i64>, ptr %1576, align 8
  %1578 = inttoptr i64 %1564 to ptr
  %1579 = load <4 x i64>, ptr %1578, align 8
  %1580 = add i64 %1570, %1564
  %1581 = inttoptr i64 %1580 to ptr
  %1582 = load <4 x i64>, ptr %1581, align 8
  %1583 = add i64 %1574, %1564
  %1584 = inttoptr i64 %1583 to ptr
  %1585 = load <4 x i64>, ptr %1584, align 8
  %1586 = icmp ne <4 x i64> %1568, %1579
  %1587 = icmp ne <4 x i64> %1573, %1582
  %1588 = or <4 x i1> %1586, %1587
  %1589 = icmp ne <4 x i64> %1577, %1585
  %1590 = or <4 x i1> %1588, %1589
  %1591 = bitcast <4 x i1> %1590 to i4
  %1592 = icmp ne i4 %1591, 0
  %1593 = zext i1 %1592 to i64
  %1594 = or i64 %1561, %1593
  br label %1620
1595:
  %1596 = and i64 %1522, 2
  %1597 = icmp eq i64 %1596, 0
  br i1 %1597, label %1605, label %1598
1598:
  %1599 = inttoptr i64 %1521 to ptr
  %1600 = load <2 x i64>, ptr %1599, align 8
  %1601 = load <2 x i64>, ptr %1492, align 8
  %1602 = icmp ne <2 x i64> %1600, %1601
  %1603 = bitcast <2 x i1> %1602 to i2
  %1604 = zext i2 %1603 to i64
  br label %1605
1605:
  %1606 = phi i64 [ 16, %1598 ], [ 0, %1595 ]
  %1607 = phi i64 [ %1604, %1598 ], [ 0, %1595 ]
  %1608 = and i64 %1522, 1
  %1609 = icmp eq i64 %1608, 0
  br i1 %1609, label %1620, label %1610
1610:
  %1611 = add i64 %1606, %1521
  %1612 = inttoptr i64 %1611 to ptr
  %1613 = load i64, ptr %1612, align 8
  %1614 = add i64 %1606, %1473
  %1615 = inttoptr i64 %1614 to ptr
  %1616 = load i64, ptr %1615, align 8
  %1617 = icmp ne i64 %1613, %1616
  %1618 = zext i1 %1617 to i64
  %1619 = or i64 %1607, %1618
  br label %1620
1620:
  %1621 = phi i64 [ %1594, %1560 ], [ %1619, %1610 ], [ %1607, %1605 ]
  %1622 = icmp eq i64 %1621, 0
  br i1 %1622, label %1791, label %1684
1623:
  %1624 = load i64, ptr %1752, align 8
  %1625 = add nsw i64 %1624, 1
  store i64 %1625, ptr %1752, align 8
  %1626 = load i64, ptr %1753, align 8
  %1627 = load i64, ptr %249, align 8
  %1628 = inttoptr i64 %1626 to ptr
  %1629 = load i64, ptr %1628, align 8
  %1630 = ashr i64 %1514, %1629
  %1631 = shl nsw i64 %1630, 3
  %1632 = add i64 %1626, 16
  %1633 = add i64 %1632, %1631
  %1634 = inttoptr i64 %1633 to ptr
  %1635 = load i64, ptr %1634, align 8
  %1636 = add i64 %1635, 8
  %1637 = inttoptr i64 %1636 to ptr
  %1638 = load i64, ptr %1637, align 8
  %1639 = add nsw i64 %1638, %1635
  %1640 = shl nsw i64 -1, %1629
  %1641 = xor i64 %1640, -1
  %1642 = and i64 %1514, %1641
  %1643 = inttoptr i64 %1635 to ptr
  %1644 = load i64, ptr %1643, align 8
  %1645 = mul nsw i64 %1644, %1642
  %1646 = add nsw i64 %1639, %1645
  %1647 = icmp slt i64 %1627, 1
  br i1 %1647, label %1791, label %1648
1648:
  %1649 = add i64 %1635, 16
  br label %1650
1650:
  %1651 = phi i64 [ 0, %1648 ], [ %1680, %1650 ]
  %1652 = phi i64 [ 0, %1648 ], [ %1653, %1650 ]
  %1653 = add nuw nsw i64 %1652, 1
  %1654 = shl i64 %1652, 3
  %1655 = add i64 %1649, %1654
  %1656 = inttoptr i64 %1655 to ptr
  %1657 = load i64, ptr %1656, align 8
  %1658 = and i64 %1657, 15
  %1659 = lshr i64 %1657, 4
  %1660 = lshr i64 %1657, 7
  %1661 = and i64 %1660, 33554431
  %1662 = add nsw i64 %1646, %1661
  %1663 = inttoptr i64 %1662 to ptr
  %1664 = load i64, ptr %1663, align 1
  %1665 = and i64 %1659, 7
  %1666 = ashr i64 %1664, %1665
  %1667 = shl nsw i64 -1, %1658
  %1668 = xor i64 %1667, -1
  %1669 = and i64 %1666, %1668
  %1670 = ashr i64 %1657, 32
  %1671 = add nsw i64 %1669, %1670
  %1672 = shl nsw i64 %1671, 3
  %1673 = add i64 %1672, %1635
  %1674 = inttoptr i64 %1673 to ptr
  %1675 = load i64, ptr %1674, align 8
  %1676 = add i64 %1654, %1473
  %1677 = inttoptr i64 %1676 to ptr
  %1678 = load i64, ptr %1677, align 8
  %1679 = xor i64 %1678, %1675
  %1680 = or i64 %1679, %1651
  %1681 = icmp eq i64 %1653, %1627
  br i1 %1681, label %1682, label %1650
1682:
  %1683 = icmp eq i64 %1680, 0
  br i1 %1683, label %1791, label %1684
1684:
  %1685 = add nsw i64 %1507, -1
  %1686 = and i64 %1685, %1507
  %1687 = icmp eq i64 %1686, 0
  br i1 %1687, label %1688, label %1506
1688:
  %1689 = load <16 x i32>, ptr %1497, align 64
  %1690 = shufflevector <16 x i32> %1689, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  br label %1691
1691:
  %1692 = phi <8 x i32> [ %1690, %1688 ], [ %1499, %1493 ]
  %1693 = icmp eq <8 x i32> %1692, zeroinitializer
  %1694 = bitcast <8 x i1> %1693 to i8
  %1695 = icmp eq i8 %1694, 0
  br i1 %1695, label %1704, label %1696
1696:
  %1697 = load i64, ptr %1754, align 8
  %1698 = tail call i64 @llvm.smax.i64(i64 %1494, i64 %1697)
  store i64 %1698, ptr %1754, align 8
  %1699 = tail call i8 @llvm.cttz.i8(i8 %1694, i1 true)
  %1700 = shl nuw nsw i8 %1699, 3
  %1701 = zext nneg i8 %1700 to i64
  %1702 = add nsw i64 %1496, %1701
  %1703 = inttoptr i64 %1702 to ptr
  br label %1791
1704:
  %1705 = add nsw i64 %1495, 64
  %1706 = and i64 %1705, %1484
  %1707 = add nuw nsw i64 %1494, 1
  br label %1493
1708:
  %1709 = phi i64 [ %1793, %1791 ], [ %1476, %1461 ]
  %1710 = icmp eq i64 %1462, %781
  br i1 %1710, label %1711, label %1712
1711:
  store i64 1, ptr %1755, align 8
  br label %1740
1712:
  %1713 = mul nsw i64 %1462, 24
  %1714 = add nsw i64 %1713, %778
  %1715 = inttoptr i64 %1473 to ptr
  %1716 = load <2 x i64>, ptr %1715, align 8
  %1717 = inttoptr i64 %1714 to ptr
  store <2 x i64> %1716, ptr %1717, align 8
  %1718 = add i64 %1473, 16
  %1719 = inttoptr i64 %1718 to ptr
  %1720 = load i64, ptr %1719, align 8
  %1721 = add i64 %1714, 16
  %1722 = inttoptr i64 %1721 to ptr
  store i64 %1720, ptr %1722, align 8
  %1723 = shl i64 %1465, 2
  %1724 = add i64 %1723, %3
  %1725 = inttoptr i64 %1724 to ptr
  %1726 = load i32, ptr %1725, align 4
  %1727 = shl i64 %1462, 2
  %1728 = add i64 %1727, %786
  %1729 = inttoptr i64 %1728 to ptr
  store i32 %1726, ptr %1729, align 4
  %1730 = add nsw i64 %1462, 1
  %1731 = and i64 %1471, -4294967296
  %1732 = or i64 %1731, %1730
  %1733 = inttoptr i64 %1709 to ptr
  store i64 %1732, ptr %1733, align 8
  %1734 = icmp eq i64 %1467, 0
  br i1 %1734, label %1737, label %1735
1735:
  %1736 = phi i64 [ %1730, %1712 ], [ %1741, %1740 ]
  br label %1461
1737:
  %1738 = phi i64 [ %1451, %1450 ], [ %1451, %1459 ], [ %1741, %1740 ], [ %1730, %1712 ]
  %1739 = icmp sgt i64 %1452, 1
  br i1 %1739, label %1450, label %1796
1740:
  %1741 = phi i64 [ %781, %1711 ], [ %1462, %1791 ]
  %1742 = icmp eq i64 %1467, 0
  br i1 %1742, label %1737, label %1735
1743:
  %1744 = urem i64 %4, 60
  %1745 = icmp ne i64 %1744, 0
  %1746 = udiv i64 %4, 60
  %1747 = zext i1 %1745 to i64
  %1748 = add nuw nsw i64 %1746, %1747
  %1749 = icmp eq i64 %1748, 0
  br i1 %1749, label %1796, label %1750
1750:
  %1751 = getelementptr i8, ptr %1, i64 104
  %1752 = getelementptr i8, ptr %1, i64 152
  %1753 = getelementptr i8, ptr %1, i64 80
  %1754 = getelementptr i8, ptr %1, i64 144
  %1755 = getelementptr i8, ptr %1, i64 136
  br label %1450
1756:
  %1757 = phi i64 [ %1789, %1756 ], [ 0, %1450 ]
  %1758 = phi i64 [ %1760, %1756 ], [ %1457, %1450 ]
  %1759 = phi i64 [ %1761, %1756 ], [ %1453, %1450 ]
  %1760 = add nsw i64 %1758, -1
  %1761 = add i64 %1759, 1
  %1762 = shl i64 %1759, 3
  %1763 = add i64 %1762, %783
  %1764 = inttoptr i64 %1763 to ptr
  %1765 = load i64, ptr %1764, align 8
  %1766 = icmp eq i64 %1765, %778
  %1767 = mul nsw i64 %1759, 24
  %1768 = add nsw i64 %1767, %2
  %1769 = inttoptr i64 %1765 to ptr
  %1770 = load <2 x i64>, ptr %1769, align 8
  %1771 = inttoptr i64 %1768 to ptr
  %1772 = load <2 x i64>, ptr %1771, align 8
  %1773 = icmp ne <2 x i64> %1770, %1772
  %1774 = bitcast <2 x i1> %1773 to i2
  %1775 = add i64 %1765, 16
  %1776 = inttoptr i64 %1775 to ptr
  %1777 = load i64, ptr %1776, align 8
  %1778 = add i64 %1768, 16
  %1779 = inttoptr i64 %1778 to ptr
  %1780 = load i64, ptr %1779, align 8
  %1781 = icmp ne i64 %1777, %1780
  %1782 = zext i1 %1781 to i2
  %1783 = or i2 %1782, %1774
  %1784 = icmp ne i2 %1783, 0
  %1785 = or i1 %1766, %1784
  %1786 = zext i1 %1785 to i64
  %1787 = sub nsw i64 %1759, %1453
  %1788 = shl nuw i64 %1786, %1787
  %1789 = or i64 %1788, %1757
  %1790 = icmp samesign ugt i64 %1758, 1
  br i1 %1790, label %1756, label %1459
1791:
  %1792 = phi ptr [ %1703, %1696 ], [ %1511, %1620 ], [ %1511, %1682 ], [ %1511, %1623 ]
  %1793 = phi i64 [ %1702, %1696 ], [ %1510, %1620 ], [ %1510, %1682 ], [ %1510, %1623 ]
  %1794 = load i64, ptr %1792, align 8
  %1795 = icmp eq i64 %1794, 0
  br i1 %1795, label %1708, label %1740
1796:
  %1797 = phi i64 [ %1070, %1069 ], [ %1738, %1737 ], [ %677, %676 ], [ %256, %682 ], [ %256, %253 ], [ %779, %1075 ], [ %779, %787 ], [ %779, %1405 ], [ %779, %1116 ], [ %779, %1743 ], [ %779, %1449 ], [ %1400, %1399 ]
  store i64 %1797, ptr %6, align 8
  %1798 = getelementptr i8, ptr %1, i64 56
  %1799 = load i64, ptr %1798, align 8
  %1800 = icmp eq i64 %1799, 0
  br i1 %1800, label %1941, label %1801
1801:
  %1802 = load i64, ptr %1, align 8
  %1803 = shl nsw i64 %1802, 3
  %1804 = sub i64 %1797, %7
  %1805 = icmp slt i64 %1804, 1
  br i1 %1805, label %1941, label %1925
1806:
  %1807 = phi i64 [ %1930, %1932 ], [ %1809, %1923 ]
  %1808 = phi i64 [ %7, %1932 ], [ %1810, %1923 ]
  %1809 = add nsw i64 %1807, -1
  %1810 = add i64 %1808, 60
  %1811 = icmp slt i64 %1810, %1797
  %1812 = sub nsw i64 %1797, %1808
  %1813 = select i1 %1811, i64 60, i64 %1812
  %1814 = load i64, ptr %1933, align 8
  %1815 = icmp eq i64 %1814, 0
  br i1 %1815, label %1824, label %1816
1816:
  %1817 = load i64, ptr %8, align 8
  %1818 = mul nsw i64 %1808, %1803
  %1819 = add nsw i64 %1817, %1818
  %1820 = load i64, ptr %1798, align 8
  %1821 = load i64, ptr %1934, align 8
  %1822 = inttoptr i64 %1814 to ptr
  %1823 = tail call i64 %1822(i64 %1819, i64 %1813, i64 %1820, i64 %1821)
  br label %1827
1824:
  %1825 = shl nsw i64 -1, %1813
  %1826 = xor i64 %1825, -1
  br label %1827
1827:
  %1828 = phi i64 [ %1823, %1816 ], [ %1826, %1824 ]
  %1829 = icmp eq i64 %1828, 0
  br i1 %1829, label %1923, label %1830
1830:
  %1831 = phi i64 [ %1835, %1921 ], [ %1828, %1827 ]
  %1832 = tail call i64 @llvm.cttz.i64(i64 %1831, i1 true)
  %1833 = add nsw i64 %1832, %1808
  %1834 = add nsw i64 %1831, -1
  %1835 = and i64 %1834, %1831
  %1836 = load i64, ptr %8, align 8
  %1837 = mul nsw i64 %1833, %1803
  %1838 = add nsw i64 %1837, %1836
  %1839 = load i64, ptr %1935, align 8
  %1840 = shl i64 %1833, 2
  %1841 = add i64 %1840, %1839
  %1842 = inttoptr i64 %1841 to ptr
  %1843 = load i32, ptr %1842, align 4
  %1844 = load i64, ptr %1936, align 8
  %1845 = icmp eq i64 %1844, 0
  %1846 = icmp eq i32 %1843, -1
  %1847 = select i1 %1845, i1 true, i1 %1846
  br i1 %1847, label %1848, label %1850
1848:
  %1849 = load i64, ptr %1798, align 8
  br label %1866
1850:
  %1851 = zext i32 %1843 to i64
  %1852 = shl nuw nsw i64 %1851, 3
  %1853 = load i64, ptr %1, align 8
  %1854 = mul nsw i64 %1852, %1853
  %1855 = add nsw i64 %1854, %1836
  %1856 = load i64, ptr %1798, align 8
  %1857 = icmp eq i64 %1855, 0
  br i1 %1857, label %1866, label %1858
1858:
  %1859 = load i64, ptr %1937, align 8
  %1860 = load i64, ptr %1938, align 8
  %1861 = icmp eq i64 %1859, %1860
  br i1 %1861, label %1862, label %1866
1862:
  %1863 = inttoptr i64 %1844 to ptr
  %1864 = tail call i64 %1863(i64 %1838, i64 %1855)
  %1865 = and i64 %1864, %1856
  br label %1866
1866:
  %1867 = phi i64 [ %1855, %1862 ], [ %1855, %1858 ], [ 0, %1850 ], [ 0, %1848 ]
  %1868 = phi i64 [ %1865, %1862 ], [ %1856, %1858 ], [ %1856, %1850 ], [ %1849, %1848 ]
  %1869 = icmp eq i64 %1868, 0
  br i1 %1869, label %1921, label %1870
1870:
  %1871 = load i64, ptr %1937, align 8
  %1872 = load i64, ptr %1934, align 8
  %1873 = inttoptr i64 %1871 to ptr
  %1874 = tail call i64 %1873(i64 %1838, i64 %1867, i64 %1868, i64 %1872)
  %1875 = icmp eq i64 %1874, 0
  br i1 %1875, label %1921, label %1876
1876:
  %1877 = add nsw i64 %1833, 1
  br label %1878
1878:
  %1879 = phi i64 [ %1918, %1917 ], [ %1874, %1876 ]
  %1880 = phi i64 [ %1919, %1917 ], [ 0, %1876 ]
  %1881 = and i64 %1879, 1
  %1882 = icmp eq i64 %1881, 0
  br i1 %1882, label %1917, label %1883
1883:
  %1884 = load i64, ptr %1939, align 8
  %1885 = shl i64 %1880, 3
  %1886 = add i64 %1884, %1885
  %1887 = inttoptr i64 %1886 to ptr
  %1888 = load i64, ptr %1887, align 8
  %1889 = icmp slt i64 %1888, 1
  br i1 %1889, label %1915, label %1890
1890:
  %1891 = add nsw i64 %1888, -1
  %1892 = load i64, ptr %8, align 8
  %1893 = load i64, ptr %1, align 8
  %1894 = shl nsw i64 %1893, 3
  %1895 = mul nsw i64 %1894, %1833
  %1896 = add nsw i64 %1895, %1892
  %1897 = mul nsw i64 %1894, %1891
  %1898 = add nsw i64 %1897, %1892
  %1899 = tail call i64 @llvm.smax.i64(i64 %1893, i64 0)
  br label %1900
1900:
  %1901 = phi i64 [ 0, %1890 ], [ %1906, %1905 ]
  %1902 = icmp eq i64 %1901, %1899
  br i1 %1902, label %1916, label %1905
1903:
  %1904 = icmp ult i64 %1910, %1913
  br i1 %1904, label %1915, label %1916
1905:
  %1906 = add nuw i64 %1901, 1
  %1907 = shl i64 %1901, 3
  %1908 = add i64 %1896, %1907
  %1909 = inttoptr i64 %1908 to ptr
  %1910 = load i64, ptr %1909, align 8
  %1911 = add i64 %1898, %1907
  %1912 = inttoptr i64 %1911 to ptr
  %1913 = load i64, ptr %1912, align 8
  %1914 = icmp eq i64 %1910, %1913
  br i1 %1914, label %1900, label %1903
1915:
  store i64 %1877, ptr %1887, align 8
  br label %1916
1916:
  store i64 1, ptr %1940, align 8
  br label %1917
1917:
  %1918 = ashr i64 %1879, 1
  %1919 = add nuw nsw i64 %1880, 1
  %1920 = icmp eq i64 %1918, 0
  br i1 %1920, label %1921, label %1878
1921:
  %1922 = icmp eq i64 %1835, 0
  br i1 %1922, label %1923, label %1830
1923:
  %1924 = icmp sgt i64 %1807, 1
  br i1 %1924, label %1806, label %1941
1925:
  %1926 = urem i64 %1804, 60
  %1927 = icmp ne i64 %1926, 0
  %1928 = udiv i64 %1804, 60
  %1929 = zext i1 %1927 to i64
  %1930 = add nuw nsw i64 %1928, %1929
  %1931 = icmp eq i64 %1930, 0
  br i1 %1931, label %1941, label %1932
1932:
  %1933 = getelementptr i8, ptr %1, i64 408
  %1934 = getelementptr i8, ptr %1, i64 416
  %1935 = getelementptr i8, ptr %1, i64 88
  %1936 = getelementptr i8, ptr %1, i64 24
  %1937 = getelementptr i8, ptr %1, i64 400
  %1938 = getelementptr i8, ptr %1, i64 16
  %1939 = getelementptr i8, ptr %1, i64 336
  %1940 = getelementptr i8, ptr %1, i64 344
  br label %1806
1941:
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
  %64 = icmp eq i64 %63, 1024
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
declare i8 @llvm.cttz.i8(i8, i1 immarg)
declare i64 @llvm.smin.i64(i64, i64)
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.usub.sat.i64(i64, i64)
declare i64 @llvm.vector.reduce.add.v4i64(<4 x i64>)
