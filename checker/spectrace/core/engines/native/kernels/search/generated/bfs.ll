; made from e190df77e86e62179136c81fa168012dc61f9516c6eb28c4828a97945644d1ea
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.14; python tests/generate_kernels.py writes it again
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
  %37 = phi i64 [ %28, %17 ], [ %15, %31 ], [ %15, %12 ]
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
  br i1 %79, label %246, label %169
80:
  %81 = icmp sgt i64 %186, 1
  br i1 %81, label %185, label %246
82:
  %83 = icmp eq i64 %214, 0
  br i1 %83, label %80, label %84
84:
  %85 = load i64, ptr %181, align 8
  %86 = shl nsw i64 -1, %85
  %87 = xor i64 %86, -1
  br label %216
88:
  %89 = load i64, ptr %183, align 8
  %90 = tail call i64 @llvm.ctpop.i64(i64 %214)
  %91 = add nsw i64 %89, %90
  store i64 %91, ptr %183, align 8
  br label %92
92:
  %93 = phi i64 [ %97, %167 ], [ %214, %88 ]
  %94 = tail call i64 @llvm.cttz.i64(i64 %93, i1 true)
  %95 = add nsw i64 %94, %187
  %96 = add nsw i64 %93, -1
  %97 = and i64 %96, %93
  %98 = load i64, ptr %1, align 8
  %99 = shl i64 %95, 3
  %100 = mul i64 %99, %98
  %101 = add nsw i64 %100, %2
  %102 = add i64 %99, %170
  %103 = inttoptr i64 %102 to ptr
  %104 = load i64, ptr %103, align 8
  %105 = inttoptr i64 %104 to ptr
  %106 = load i32, ptr %105, align 4
  %107 = zext i32 %106 to i64
  %108 = add nsw i64 %107, -1
  %109 = load i64, ptr %184, align 8
  %110 = load i64, ptr %181, align 8
  %111 = ashr i64 %108, %110
  %112 = shl nsw i64 %111, 3
  %113 = add i64 %112, %182
  %114 = inttoptr i64 %113 to ptr
  %115 = load i64, ptr %114, align 8
  %116 = add i64 %115, 8
  %117 = inttoptr i64 %116 to ptr
  %118 = load i64, ptr %117, align 8
  %119 = add nsw i64 %118, %115
  %120 = shl nsw i64 -1, %110
  %121 = xor i64 %120, -1
  %122 = and i64 %108, %121
  %123 = inttoptr i64 %115 to ptr
  %124 = load i64, ptr %123, align 8
  %125 = mul nsw i64 %124, %122
  %126 = add nsw i64 %119, %125
  %127 = icmp slt i64 %109, 1
  br i1 %127, label %164, label %128
128:
  %129 = add i64 %115, 16
  br label %130
130:
  %131 = phi i64 [ 0, %128 ], [ %160, %130 ]
  %132 = phi i64 [ 0, %128 ], [ %133, %130 ]
  %133 = add nuw nsw i64 %132, 1
  %134 = shl i64 %132, 3
  %135 = add i64 %129, %134
  %136 = inttoptr i64 %135 to ptr
  %137 = load i64, ptr %136, align 8
  %138 = and i64 %137, 15
  %139 = lshr i64 %137, 4
  %140 = lshr i64 %137, 7
  %141 = and i64 %140, 33554431
  %142 = add nsw i64 %126, %141
  %143 = inttoptr i64 %142 to ptr
  %144 = load i64, ptr %143, align 1
  %145 = and i64 %139, 7
  %146 = ashr i64 %144, %145
  %147 = shl nsw i64 -1, %138
  %148 = xor i64 %147, -1
  %149 = and i64 %146, %148
  %150 = ashr i64 %137, 32
  %151 = add nsw i64 %149, %150
  %152 = shl nsw i64 %151, 3
  %153 = add i64 %152, %115
  %154 = inttoptr i64 %153 to ptr
  %155 = load i64, ptr %154, align 8
  %156 = add i64 %134, %101
  %157 = inttoptr i64 %156 to ptr
  %158 = load i64, ptr %157, align 8
  %159 = xor i64 %158, %155
  %160 = or i64 %159, %131
  %161 = icmp eq i64 %133, %109
  br i1 %161, label %162, label %130
162:
  %163 = icmp eq i64 %160, 0
  br i1 %163, label %164, label %167
164:
  %165 = add i64 %99, %171
  %166 = inttoptr i64 %165 to ptr
  store i64 %101, ptr %166, align 8
  br label %167
167:
  %168 = icmp eq i64 %97, 0
  br i1 %168, label %80, label %92
169:
  %170 = load i64, ptr %18, align 8
  %171 = load i64, ptr %16, align 8
  %172 = urem i64 %4, 60
  %173 = icmp ne i64 %172, 0
  %174 = udiv i64 %4, 60
  %175 = zext i1 %173 to i64
  %176 = add nuw nsw i64 %174, %175
  %177 = icmp eq i64 %176, 0
  br i1 %177, label %246, label %178
178:
  %179 = getelementptr i8, ptr %1, i64 80
  %180 = load i64, ptr %179, align 8
  %181 = inttoptr i64 %180 to ptr
  %182 = add i64 %180, 16
  %183 = getelementptr i8, ptr %1, i64 160
  %184 = getelementptr i8, ptr %1, i64 432
  br label %185
185:
  %186 = phi i64 [ %176, %178 ], [ %188, %80 ]
  %187 = phi i64 [ 0, %178 ], [ %189, %80 ]
  %188 = add nsw i64 %186, -1
  %189 = add i64 %187, 60
  %190 = tail call i64 @llvm.smin.i64(i64 %4, i64 %189)
  %191 = sub i64 %190, %187
  %192 = icmp slt i64 %191, 1
  br i1 %192, label %80, label %193
193:
  %194 = load i64, ptr %20, align 8
  br label %195
195:
  %196 = phi i64 [ 0, %193 ], [ %214, %195 ]
  %197 = phi i64 [ %191, %193 ], [ %199, %195 ]
  %198 = phi i64 [ %187, %193 ], [ %200, %195 ]
  %199 = add nsw i64 %197, -1
  %200 = add i64 %198, 1
  %201 = shl i64 %198, 3
  %202 = add i64 %201, %170
  %203 = inttoptr i64 %202 to ptr
  %204 = load i64, ptr %203, align 8
  %205 = inttoptr i64 %204 to ptr
  %206 = load i32, ptr %205, align 4
  %207 = zext i32 %206 to i64
  %208 = icmp ne i32 %206, 0
  %209 = icmp sge i64 %194, %207
  %210 = and i1 %208, %209
  %211 = zext i1 %210 to i64
  %212 = sub nsw i64 %198, %187
  %213 = shl nuw i64 %211, %212
  %214 = or i64 %213, %196
  %215 = icmp samesign ugt i64 %197, 1
  br i1 %215, label %195, label %82
216:
  %217 = phi i64 [ %214, %84 ], [ %244, %216 ]
  %218 = tail call i64 @llvm.cttz.i64(i64 %217, i1 true)
  %219 = add nsw i64 %218, %187
  %220 = shl i64 %219, 3
  %221 = add i64 %220, %170
  %222 = inttoptr i64 %221 to ptr
  %223 = load i64, ptr %222, align 8
  %224 = inttoptr i64 %223 to ptr
  %225 = load i32, ptr %224, align 4
  %226 = zext i32 %225 to i64
  %227 = add nsw i64 %226, -1
  %228 = ashr i64 %227, %85
  %229 = shl nsw i64 %228, 3
  %230 = add i64 %229, %182
  %231 = inttoptr i64 %230 to ptr
  %232 = load i64, ptr %231, align 8
  %233 = add i64 %232, 8
  %234 = inttoptr i64 %233 to ptr
  %235 = load i64, ptr %234, align 8
  %236 = add nsw i64 %235, %232
  %237 = and i64 %227, %87
  %238 = inttoptr i64 %232 to ptr
  %239 = load i64, ptr %238, align 8
  %240 = mul nsw i64 %239, %237
  %241 = add nsw i64 %236, %240
  %242 = inttoptr i64 %241 to ptr
  tail call void @llvm.prefetch.p0(ptr %242, i32 0, i32 3, i32 1)
  %243 = add nsw i64 %217, -1
  %244 = and i64 %243, %217
  %245 = icmp eq i64 %244, 0
  br i1 %245, label %88, label %216
246:
  %247 = load i64, ptr %1, align 8
  %248 = icmp sgt i64 %247, 3
  %249 = getelementptr i8, ptr %1, i64 432
  %250 = load i64, ptr %249, align 8
  %251 = icmp slt i64 %250, %247
  %252 = select i1 %248, i1 true, i1 %251
  br i1 %252, label %253, label %775
253:
  %254 = getelementptr i8, ptr %1, i64 432
  %255 = load i64, ptr %8, align 8
  %256 = load i64, ptr %6, align 8
  %257 = getelementptr i8, ptr %1, i64 136
  %258 = load i64, ptr %257, align 8
  %259 = shl nsw i64 %247, 3
  %260 = load i64, ptr %12, align 8
  %261 = load i64, ptr %16, align 8
  %262 = load i64, ptr %18, align 8
  %263 = getelementptr i8, ptr %1, i64 88
  %264 = load i64, ptr %263, align 8
  br i1 %22, label %1785, label %679
265:
  %266 = phi i64 [ %269, %283 ], [ %269, %280 ], [ %269, %275 ], [ %677, %676 ]
  %267 = icmp sgt i64 %270, 1
  br i1 %267, label %268, label %1785
268:
  %269 = phi i64 [ %256, %686 ], [ %266, %265 ]
  %270 = phi i64 [ %684, %686 ], [ %272, %265 ]
  %271 = phi i64 [ 0, %686 ], [ %273, %265 ]
  %272 = add nsw i64 %270, -1
  %273 = add i64 %271, 60
  %274 = tail call i64 @llvm.smin.i64(i64 %273, i64 %4)
  br i1 %688, label %275, label %280
275:
  %276 = sub i64 %271, %274
  %277 = icmp slt i64 %276, 0
  br i1 %277, label %278, label %265
278:
  %279 = sub nsw i64 0, %276
  br label %716
280:
  %281 = sub i64 %274, %271
  %282 = icmp slt i64 %281, 1
  br i1 %282, label %265, label %757
283:
  %284 = phi i64 [ %755, %716 ], [ %378, %371 ]
  %285 = icmp eq i64 %284, 0
  br i1 %285, label %265, label %380
286:
  br i1 %695, label %287, label %320
287:
  %288 = phi i64 [ %318, %287 ], [ 0, %286 ]
  %289 = phi i64 [ %317, %287 ], [ 0, %286 ]
  %290 = shl nsw i64 %288, 3
  %291 = add nsw i64 %290, %766
  %292 = add nsw i64 %290, %769
  %293 = inttoptr i64 %291 to ptr
  %294 = load <4 x i64>, ptr %293, align 8
  %295 = add i64 %291, 32
  %296 = inttoptr i64 %295 to ptr
  %297 = load <4 x i64>, ptr %296, align 8
  %298 = add i64 %291, 64
  %299 = inttoptr i64 %298 to ptr
  %300 = load <4 x i64>, ptr %299, align 8
  %301 = inttoptr i64 %292 to ptr
  %302 = load <4 x i64>, ptr %301, align 8
  %303 = add i64 %292, 32
  %304 = inttoptr i64 %303 to ptr
  %305 = load <4 x i64>, ptr %304, align 8
  %306 = add i64 %292, 64
  %307 = inttoptr i64 %306 to ptr
  %308 = load <4 x i64>, ptr %307, align 8
  %309 = icmp ne <4 x i64> %294, %302
  %310 = icmp ne <4 x i64> %297, %305
  %311 = or <4 x i1> %309, %310
  %312 = icmp ne <4 x i64> %300, %308
  %313 = or <4 x i1> %311, %312
  %314 = bitcast <4 x i1> %313 to i4
  %315 = icmp ne i4 %314, 0
  %316 = zext i1 %315 to i64
  %317 = or i64 %289, %316
  %318 = add nuw nsw i64 %288, 12
  %319 = icmp slt i64 %318, %694
  br i1 %319, label %287, label %320
320:
  %321 = phi i64 [ 0, %286 ], [ %317, %287 ]
  %322 = add nsw i64 %766, %696
  %323 = add nsw i64 %769, %696
  %324 = inttoptr i64 %322 to ptr
  %325 = load <4 x i64>, ptr %324, align 8
  %326 = add i64 %322, %700
  %327 = inttoptr i64 %326 to ptr
  %328 = load <4 x i64>, ptr %327, align 8
  %329 = add i64 %322, %701
  %330 = inttoptr i64 %329 to ptr
  %331 = load <4 x i64>, ptr %330, align 8
  %332 = inttoptr i64 %323 to ptr
  %333 = load <4 x i64>, ptr %332, align 8
  %334 = add i64 %323, %700
  %335 = inttoptr i64 %334 to ptr
  %336 = load <4 x i64>, ptr %335, align 8
  %337 = add i64 %323, %701
  %338 = inttoptr i64 %337 to ptr
  %339 = load <4 x i64>, ptr %338, align 8
  %340 = icmp ne <4 x i64> %325, %333
  %341 = icmp ne <4 x i64> %328, %336
  %342 = or <4 x i1> %340, %341
  %343 = icmp ne <4 x i64> %331, %339
  %344 = or <4 x i1> %342, %343
  %345 = bitcast <4 x i1> %344 to i4
  %346 = icmp ne i4 %345, 0
  %347 = zext i1 %346 to i64
  %348 = or i64 %321, %347
  br label %371
349:
  br i1 %691, label %358, label %350
350:
  %351 = inttoptr i64 %766 to ptr
  %352 = load <2 x i64>, ptr %351, align 8
  %353 = inttoptr i64 %769 to ptr
  %354 = load <2 x i64>, ptr %353, align 8
  %355 = icmp ne <2 x i64> %352, %354
  %356 = bitcast <2 x i1> %355 to i2
  %357 = zext i2 %356 to i64
  br label %358
358:
  %359 = phi i64 [ %357, %350 ], [ 0, %349 ]
  %360 = phi i64 [ 16, %350 ], [ 0, %349 ]
  br i1 %693, label %371, label %361
361:
  %362 = add i64 %360, %766
  %363 = inttoptr i64 %362 to ptr
  %364 = load i64, ptr %363, align 8
  %365 = add i64 %360, %769
  %366 = inttoptr i64 %365 to ptr
  %367 = load i64, ptr %366, align 8
  %368 = icmp ne i64 %364, %367
  %369 = zext i1 %368 to i64
  %370 = or i64 %359, %369
  br label %371
371:
  %372 = phi i64 [ %348, %320 ], [ %370, %361 ], [ %359, %358 ]
  %373 = icmp ne i64 %372, 0
  %374 = or i1 %767, %373
  %375 = zext i1 %374 to i64
  %376 = sub nsw i64 %760, %271
  %377 = shl nuw i64 %375, %376
  %378 = or i64 %377, %758
  %379 = icmp samesign ugt i64 %759, 1
  br i1 %379, label %757, label %283
380:
  %381 = phi i64 [ %386, %676 ], [ %284, %283 ]
  %382 = phi i64 [ %677, %676 ], [ %269, %283 ]
  %383 = tail call i64 @llvm.cttz.i64(i64 %381, i1 true)
  %384 = add nsw i64 %383, %271
  %385 = add nsw i64 %381, -1
  %386 = and i64 %385, %381
  %387 = shl i64 %384, 3
  %388 = add i64 %387, %260
  %389 = inttoptr i64 %388 to ptr
  %390 = load i64, ptr %389, align 8
  %391 = mul nsw i64 %384, %259
  %392 = add nsw i64 %391, %2
  %393 = add i64 %387, %262
  %394 = inttoptr i64 %393 to ptr
  %395 = load i64, ptr %394, align 8
  %396 = inttoptr i64 %395 to ptr
  %397 = load i64, ptr %396, align 8
  %398 = icmp eq i64 %397, 0
  br i1 %398, label %627, label %399
399:
  %400 = load i64, ptr %10, align 8
  %401 = load i64, ptr %706, align 8
  %402 = shl i64 64, %401
  %403 = add nsw i64 %402, -1
  %404 = sub nsw i64 64, %401
  %405 = lshr i64 %390, %404
  %406 = shl nsw i64 %405, 6
  %407 = lshr i64 %390, 32
  %408 = trunc nuw i64 %407 to i32
  %409 = insertelement <8 x i32> poison, i32 %408, i64 0
  %410 = shufflevector <8 x i32> %409, <8 x i32> poison, <8 x i32> zeroinitializer
  %411 = inttoptr i64 %392 to ptr
  br label %412
412:
  %413 = phi i64 [ %406, %399 ], [ %625, %623 ]
  %414 = phi i64 [ 0, %399 ], [ %626, %623 ]
  %415 = add nsw i64 %413, %400
  %416 = inttoptr i64 %415 to ptr
  %417 = load <16 x i32>, ptr %416, align 64
  %418 = shufflevector <16 x i32> %417, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %419 = icmp eq <8 x i32> %418, %410
  %420 = bitcast <8 x i1> %419 to i8
  %421 = icmp eq i8 %420, 0
  br i1 %421, label %610, label %422
422:
  %423 = zext i8 %420 to i64
  %424 = load i64, ptr %20, align 8
  br label %425
425:
  %426 = phi i64 [ %423, %422 ], [ %605, %603 ]
  %427 = tail call i64 @llvm.cttz.i64(i64 %426, i1 true)
  %428 = shl nuw nsw i64 %427, 3
  %429 = add nsw i64 %428, %415
  %430 = inttoptr i64 %429 to ptr
  %431 = load i64, ptr %430, align 8
  %432 = and i64 %431, 4294967295
  %433 = add nsw i64 %432, -1
  %434 = icmp sgt i64 %432, %424
  br i1 %434, label %435, label %542
435:
  %436 = load i64, ptr %8, align 8
  %437 = load i64, ptr %1, align 8
  %438 = shl nsw i64 %433, 3
  %439 = mul i64 %438, %437
  %440 = add nsw i64 %439, %436
  %441 = load i64, ptr %254, align 8
  %442 = icmp sgt i64 %441, 3
  br i1 %442, label %443, label %514
443:
  %444 = tail call i64 @llvm.usub.sat.i64(i64 %441, i64 12)
  %445 = icmp ult i64 %441, 13
  br i1 %445, label %479, label %446
446:
  %447 = phi i64 [ %477, %446 ], [ 0, %443 ]
  %448 = phi i64 [ %476, %446 ], [ 0, %443 ]
  %449 = shl nsw i64 %447, 3
  %450 = add nsw i64 %449, %440
  %451 = add nsw i64 %449, %392
  %452 = inttoptr i64 %450 to ptr
  %453 = load <4 x i64>, ptr %452, align 8
  %454 = add i64 %450, 32
  %455 = inttoptr i64 %454 to ptr
  %456 = load <4 x i64>, ptr %455, align 8
  %457 = add i64 %450, 64
  %458 = inttoptr i64 %457 to ptr
  %459 = load <4 x i64>, ptr %458, align 8
  %460 = inttoptr i64 %451 to ptr
  %461 = load <4 x i64>, ptr %460, align 8
  %462 = add i64 %451, 32
  %463 = inttoptr i64 %462 to ptr
  %464 = load <4 x i64>, ptr %463, align 8
  %465 = add i64 %451, 64
  %466 = inttoptr i64 %465 to ptr
  %467 = load <4 x i64>, ptr %466, align 8
  %468 = icmp ne <4 x i64> %453, %461
  %469 = icmp ne <4 x i64> %456, %464
  %470 = or <4 x i1> %468, %469
  %471 = icmp ne <4 x i64> %459, %467
  %472 = or <4 x i1> %470, %471
  %473 = bitcast <4 x i1> %472 to i4
  %474 = icmp ne i4 %473, 0
  %475 = zext i1 %474 to i64
  %476 = or i64 %448, %475
  %477 = add nuw nsw i64 %447, 12
  %478 = icmp slt i64 %477, %444
  br i1 %478, label %446, label %479
479:
  %480 = phi i64 [ 0, %443 ], [ %476, %446 ]
  %481 = shl nsw i64 %444, 3
  %482 = add nsw i64 %440, %481
  %483 = add nsw i64 %481, %392
  %484 = sub nsw i64 %441, %444
  %485 = add nsw i64 %484, -4
  %486 = inttoptr i64 %482 to ptr
  %487 = load <4 x i64>, ptr %486, align 8
  %488 = shl i64 %485, 2
  %489 = and i64 %488, -8
  %490 = add i64 %489, %482
  %491 = inttoptr i64 %490 to ptr
  %492 = load <4 x i64>, ptr %491, align 8
  %493 = shl i64 %485, 3
  %494 = add i64 %493, %482
  %495 = inttoptr i64 %494 to ptr
  %496 = load <4 x i64>, ptr %495, align 8
  %497 = inttoptr i64 %483 to ptr
  %498 = load <4 x i64>, ptr %497, align 8
  %499 = add i64 %489, %483
  %500 = inttoptr i64 %499 to ptr
  %501 = load <4 x i64>, ptr %500, align 8
  %502 = add i64 %493, %483
  %503 = inttoptr i64 %502 to ptr
  %504 = load <4 x i64>, ptr %503, align 8
  %505 = icmp ne <4 x i64> %487, %498
  %506 = icmp ne <4 x i64> %492, %501
  %507 = or <4 x i1> %505, %506
  %508 = icmp ne <4 x i64> %496, %504
  %509 = or <4 x i1> %507, %508
  %510 = bitcast <4 x i1> %509 to i4
  %511 = icmp ne i4 %510, 0
  %512 = zext i1 %511 to i64
  %513 = or i64 %480, %512
  br label %539
514:
  %515 = and i64 %441, 2
  %516 = icmp eq i64 %515, 0
  br i1 %516, label %524, label %517
517:
  %518 = inttoptr i64 %440 to ptr
  %519 = load <2 x i64>, ptr %518, align 8
  %520 = load <2 x i64>, ptr %411, align 8
  %521 = icmp ne <2 x i64> %519, %520
  %522 = bitcast <2 x i1> %521 to i2
  %523 = zext i2 %522 to i64
  br label %524
524:
  %525 = phi i64 [ %523, %517 ], [ 0, %514 ]
  %526 = phi i64 [ 16, %517 ], [ 0, %514 ]
  %527 = and i64 %441, 1
  %528 = icmp eq i64 %527, 0
  br i1 %528, label %539, label %529
529:
  %530 = add i64 %526, %440
  %531 = inttoptr i64 %530 to ptr
  %532 = load i64, ptr %531, align 8
  %533 = add i64 %526, %392
  %534 = inttoptr i64 %533 to ptr
  %535 = load i64, ptr %534, align 8
  %536 = icmp ne i64 %532, %535
  %537 = zext i1 %536 to i64
  %538 = or i64 %525, %537
  br label %539
539:
  %540 = phi i64 [ %513, %479 ], [ %538, %529 ], [ %525, %524 ]
  %541 = icmp eq i64 %540, 0
  br i1 %541, label %770, label %603
542:
  %543 = load i64, ptr %707, align 8
  %544 = add nsw i64 %543, 1
  store i64 %544, ptr %707, align 8
  %545 = load i64, ptr %708, align 8
  %546 = load i64, ptr %254, align 8
  %547 = inttoptr i64 %545 to ptr
  %548 = load i64, ptr %547, align 8
  %549 = ashr i64 %433, %548
  %550 = shl nsw i64 %549, 3
  %551 = add i64 %545, 16
  %552 = add i64 %551, %550
  %553 = inttoptr i64 %552 to ptr
  %554 = load i64, ptr %553, align 8
  %555 = add i64 %554, 8
  %556 = inttoptr i64 %555 to ptr
  %557 = load i64, ptr %556, align 8
  %558 = add nsw i64 %557, %554
  %559 = shl nsw i64 -1, %548
  %560 = xor i64 %559, -1
  %561 = and i64 %433, %560
  %562 = inttoptr i64 %554 to ptr
  %563 = load i64, ptr %562, align 8
  %564 = mul nsw i64 %563, %561
  %565 = add nsw i64 %558, %564
  %566 = icmp slt i64 %546, 1
  br i1 %566, label %770, label %567
567:
  %568 = add i64 %554, 16
  br label %569
569:
  %570 = phi i64 [ 0, %567 ], [ %599, %569 ]
  %571 = phi i64 [ 0, %567 ], [ %572, %569 ]
  %572 = add nuw nsw i64 %571, 1
  %573 = shl i64 %571, 3
  %574 = add i64 %568, %573
  %575 = inttoptr i64 %574 to ptr
  %576 = load i64, ptr %575, align 8
  %577 = and i64 %576, 15
  %578 = lshr i64 %576, 4
  %579 = lshr i64 %576, 7
  %580 = and i64 %579, 33554431
  %581 = add nsw i64 %565, %580
  %582 = inttoptr i64 %581 to ptr
  %583 = load i64, ptr %582, align 1
  %584 = and i64 %578, 7
  %585 = ashr i64 %583, %584
  %586 = shl nsw i64 -1, %577
  %587 = xor i64 %586, -1
  %588 = and i64 %585, %587
  %589 = ashr i64 %576, 32
  %590 = add nsw i64 %588, %589
  %591 = shl nsw i64 %590, 3
  %592 = add i64 %591, %554
  %593 = inttoptr i64 %592 to ptr
  %594 = load i64, ptr %593, align 8
  %595 = add i64 %573, %392
  %596 = inttoptr i64 %595 to ptr
  %597 = load i64, ptr %596, align 8
  %598 = xor i64 %597, %594
  %599 = or i64 %598, %570
  %600 = icmp eq i64 %572, %546
  br i1 %600, label %601, label %569
601:
  %602 = icmp eq i64 %599, 0
  br i1 %602, label %770, label %603
603:
  %604 = add nsw i64 %426, -1
  %605 = and i64 %604, %426
  %606 = icmp eq i64 %605, 0
  br i1 %606, label %607, label %425
607:
  %608 = load <16 x i32>, ptr %416, align 64
  %609 = shufflevector <16 x i32> %608, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  br label %610
610:
  %611 = phi <8 x i32> [ %609, %607 ], [ %418, %412 ]
  %612 = icmp eq <8 x i32> %611, zeroinitializer
  %613 = bitcast <8 x i1> %612 to i8
  %614 = icmp eq i8 %613, 0
  br i1 %614, label %623, label %615
615:
  %616 = load i64, ptr %709, align 8
  %617 = tail call i64 @llvm.smax.i64(i64 %414, i64 %616)
  store i64 %617, ptr %709, align 8
  %618 = tail call i8 @llvm.cttz.i8(i8 %613, i1 true)
  %619 = shl nuw nsw i8 %618, 3
  %620 = zext nneg i8 %619 to i64
  %621 = add nsw i64 %415, %620
  %622 = inttoptr i64 %621 to ptr
  br label %770
623:
  %624 = add nsw i64 %413, 64
  %625 = and i64 %624, %403
  %626 = add nuw nsw i64 %414, 1
  br label %412
627:
  %628 = phi i64 [ %772, %770 ], [ %395, %380 ]
  %629 = icmp eq i64 %382, %258
  br i1 %629, label %630, label %631
630:
  store i64 1, ptr %715, align 8
  br label %676
631:
  %632 = mul nsw i64 %382, %259
  %633 = add nsw i64 %632, %255
  br i1 %710, label %645, label %634
634:
  %635 = phi i64 [ %643, %634 ], [ 4, %631 ]
  %636 = phi i64 [ %635, %634 ], [ 0, %631 ]
  %637 = shl nsw i64 %636, 3
  %638 = add nsw i64 %637, %392
  %639 = add nsw i64 %637, %633
  %640 = inttoptr i64 %638 to ptr
  %641 = load <4 x i64>, ptr %640, align 8
  %642 = inttoptr i64 %639 to ptr
  store <4 x i64> %641, ptr %642, align 8
  %643 = add nuw nsw i64 %635, 4
  %644 = icmp sgt i64 %643, %247
  br i1 %644, label %645, label %634
645:
  %646 = phi i64 [ 0, %631 ], [ %635, %634 ]
  br i1 %712, label %655, label %647
647:
  %648 = shl nsw i64 %646, 3
  %649 = add nsw i64 %648, %392
  %650 = add nsw i64 %648, %633
  %651 = inttoptr i64 %649 to ptr
  %652 = load <2 x i64>, ptr %651, align 8
  %653 = inttoptr i64 %650 to ptr
  store <2 x i64> %652, ptr %653, align 8
  %654 = or disjoint i64 %646, 2
  br label %655
655:
  %656 = phi i64 [ %654, %647 ], [ %646, %645 ]
  br i1 %714, label %664, label %657
657:
  %658 = shl i64 %656, 3
  %659 = add i64 %658, %392
  %660 = inttoptr i64 %659 to ptr
  %661 = load i64, ptr %660, align 8
  %662 = add i64 %658, %633
  %663 = inttoptr i64 %662 to ptr
  store i64 %661, ptr %663, align 8
  br label %664
664:
  %665 = shl i64 %384, 2
  %666 = add i64 %665, %3
  %667 = inttoptr i64 %666 to ptr
  %668 = load i32, ptr %667, align 4
  %669 = shl i64 %382, 2
  %670 = add i64 %669, %264
  %671 = inttoptr i64 %670 to ptr
  store i32 %668, ptr %671, align 4
  %672 = add nsw i64 %382, 1
  %673 = and i64 %390, -4294967296
  %674 = or i64 %673, %672
  %675 = inttoptr i64 %628 to ptr
  store i64 %674, ptr %675, align 8
  br label %676
676:
  %677 = phi i64 [ %672, %664 ], [ %258, %630 ], [ %382, %770 ]
  %678 = icmp eq i64 %386, 0
  br i1 %678, label %265, label %380
679:
  %680 = urem i64 %4, 60
  %681 = icmp ne i64 %680, 0
  %682 = udiv i64 %4, 60
  %683 = zext i1 %681 to i64
  %684 = add nuw nsw i64 %682, %683
  %685 = icmp eq i64 %684, 0
  br i1 %685, label %1785, label %686
686:
  %687 = add i64 %250, -5
  %688 = icmp ult i64 %687, 8
  %689 = icmp sgt i64 %250, 3
  %690 = and i64 %250, 2
  %691 = icmp eq i64 %690, 0
  %692 = and i64 %250, 1
  %693 = icmp eq i64 %692, 0
  %694 = tail call i64 @llvm.usub.sat.i64(i64 %250, i64 12)
  %695 = icmp sgt i64 %694, 0
  %696 = shl nsw i64 %694, 3
  %697 = sub nsw i64 %250, %694
  %698 = add nsw i64 %697, -4
  %699 = shl i64 %698, 2
  %700 = and i64 %699, -8
  %701 = shl i64 %698, 3
  %702 = add nsw i64 %250, -4
  %703 = shl nuw nsw i64 %702, 2
  %704 = and i64 %703, 9223372036854775800
  %705 = shl nuw nsw i64 %702, 3
  %706 = getelementptr i8, ptr %1, i64 104
  %707 = getelementptr i8, ptr %1, i64 160
  %708 = getelementptr i8, ptr %1, i64 80
  %709 = getelementptr i8, ptr %1, i64 152
  %710 = icmp slt i64 %247, 4
  %711 = and i64 %247, 2
  %712 = icmp eq i64 %711, 0
  %713 = and i64 %247, 1
  %714 = icmp eq i64 %713, 0
  %715 = getelementptr i8, ptr %1, i64 144
  br label %268
716:
  %717 = phi i64 [ %755, %716 ], [ 0, %278 ]
  %718 = phi i64 [ %721, %716 ], [ %279, %278 ]
  %719 = phi i64 [ %720, %716 ], [ %274, %278 ]
  %720 = add i64 %719, -1
  %721 = add nsw i64 %718, -1
  %722 = shl i64 %720, 3
  %723 = add i64 %722, %261
  %724 = inttoptr i64 %723 to ptr
  %725 = load i64, ptr %724, align 8
  %726 = icmp eq i64 %725, %255
  %727 = mul nsw i64 %720, %259
  %728 = add nsw i64 %727, %2
  %729 = inttoptr i64 %725 to ptr
  %730 = load <4 x i64>, ptr %729, align 8
  %731 = add i64 %725, %704
  %732 = inttoptr i64 %731 to ptr
  %733 = load <4 x i64>, ptr %732, align 8
  %734 = add i64 %725, %705
  %735 = inttoptr i64 %734 to ptr
  %736 = load <4 x i64>, ptr %735, align 8
  %737 = inttoptr i64 %728 to ptr
  %738 = load <4 x i64>, ptr %737, align 8
  %739 = add i64 %728, %704
  %740 = inttoptr i64 %739 to ptr
  %741 = load <4 x i64>, ptr %740, align 8
  %742 = add i64 %728, %705
  %743 = inttoptr i64 %742 to ptr
  %744 = load <4 x i64>, ptr %743, align 8
  %745 = icmp ne <4 x i64> %730, %738
  %746 = icmp ne <4 x i64> %733, %741
  %747 = or <4 x i1> %745, %746
  %748 = icmp ne <4 x i64> %736, %744
  %749 = or <4 x i1> %747, %748
  %750 = bitcast <4 x i1> %749 to i4
  %751 = icmp ne i4 %750, 0
  %752 = or i1 %726, %751
  %753 = zext i1 %752 to i64
  %754 = shl i64 %717, 1
  %755 = or disjoint i64 %754, %753
  %756 = icmp samesign ugt i64 %718, 1
  br i1 %756, label %716, label %283
757:
  %758 = phi i64 [ %378, %371 ], [ 0, %280 ]
  %759 = phi i64 [ %761, %371 ], [ %281, %280 ]
  %760 = phi i64 [ %762, %371 ], [ %271, %280 ]
  %761 = add nsw i64 %759, -1
  %762 = add i64 %760, 1
  %763 = shl i64 %760, 3
  %764 = add i64 %763, %261
  %765 = inttoptr i64 %764 to ptr
  %766 = load i64, ptr %765, align 8
  %767 = icmp eq i64 %766, %255
  %768 = mul nsw i64 %760, %259
  %769 = add nsw i64 %768, %2
  br i1 %689, label %286, label %349
770:
  %771 = phi ptr [ %622, %615 ], [ %430, %601 ], [ %430, %539 ], [ %430, %542 ]
  %772 = phi i64 [ %621, %615 ], [ %429, %601 ], [ %429, %539 ], [ %429, %542 ]
  %773 = load i64, ptr %771, align 8
  %774 = icmp eq i64 %773, 0
  br i1 %774, label %627, label %676
775:
  %776 = load i64, ptr %8, align 8
  %777 = load i64, ptr %6, align 8
  %778 = getelementptr i8, ptr %1, i64 136
  %779 = load i64, ptr %778, align 8
  %780 = load i64, ptr %12, align 8
  %781 = load i64, ptr %16, align 8
  %782 = load i64, ptr %18, align 8
  %783 = getelementptr i8, ptr %1, i64 88
  %784 = load i64, ptr %783, align 8
  switch i64 %247, label %1441 [
    i64 1, label %785
    i64 2, label %1111
  ]
785:
  br i1 %22, label %1785, label %1070
786:
  %787 = phi i64 [ %790, %798 ], [ %790, %789 ], [ %1068, %1067 ]
  %788 = icmp sgt i64 %791, 1
  br i1 %788, label %789, label %1785
789:
  %790 = phi i64 [ %777, %1077 ], [ %787, %786 ]
  %791 = phi i64 [ %1075, %1077 ], [ %793, %786 ]
  %792 = phi i64 [ 0, %1077 ], [ %794, %786 ]
  %793 = add nsw i64 %791, -1
  %794 = add i64 %792, 60
  %795 = tail call i64 @llvm.smin.i64(i64 %794, i64 %4)
  %796 = sub i64 %795, %792
  %797 = icmp slt i64 %796, 1
  br i1 %797, label %786, label %1083
798:
  %799 = icmp eq i64 %1104, 0
  br i1 %799, label %786, label %800
800:
  %801 = phi i64 [ %806, %1067 ], [ %1104, %798 ]
  %802 = phi i64 [ %1068, %1067 ], [ %790, %798 ]
  %803 = tail call i64 @llvm.cttz.i64(i64 %801, i1 true)
  %804 = add nsw i64 %803, %792
  %805 = add nsw i64 %801, -1
  %806 = and i64 %805, %801
  %807 = shl i64 %804, 3
  %808 = add i64 %807, %780
  %809 = inttoptr i64 %808 to ptr
  %810 = load i64, ptr %809, align 8
  %811 = add nsw i64 %807, %2
  %812 = add i64 %807, %782
  %813 = inttoptr i64 %812 to ptr
  %814 = load i64, ptr %813, align 8
  %815 = inttoptr i64 %814 to ptr
  %816 = load i64, ptr %815, align 8
  %817 = icmp eq i64 %816, 0
  br i1 %817, label %1046, label %818
818:
  %819 = load i64, ptr %10, align 8
  %820 = load i64, ptr %1078, align 8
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
  %845 = phi i64 [ %842, %841 ], [ %1024, %1022 ]
  %846 = tail call i64 @llvm.cttz.i64(i64 %845, i1 true)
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
  %860 = load i64, ptr %249, align 8
  %861 = icmp sgt i64 %860, 3
  br i1 %861, label %862, label %933
862:
  %863 = tail call i64 @llvm.usub.sat.i64(i64 %860, i64 12)
  %864 = icmp ult i64 %860, 13
  br i1 %864, label %898, label %865
865:
  %866 = phi i64 [ %896, %865 ], [ 0, %862 ]
  %867 = phi i64 [ %895, %865 ], [ 0, %862 ]
  %868 = shl nsw i64 %866, 3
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
  %895 = or i64 %867, %894
  %896 = add nuw nsw i64 %866, 12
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
  br i1 %960, label %1106, label %1022
961:
  %962 = load i64, ptr %1079, align 8
  %963 = add nsw i64 %962, 1
  store i64 %963, ptr %1079, align 8
  %964 = load i64, ptr %1080, align 8
  %965 = load i64, ptr %249, align 8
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
  br i1 %985, label %1106, label %986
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
  br i1 %1021, label %1106, label %1022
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
  %1035 = load i64, ptr %1081, align 8
  %1036 = tail call i64 @llvm.smax.i64(i64 %833, i64 %1035)
  store i64 %1036, ptr %1081, align 8
  %1037 = tail call i8 @llvm.cttz.i8(i8 %1032, i1 true)
  %1038 = shl nuw nsw i8 %1037, 3
  %1039 = zext nneg i8 %1038 to i64
  %1040 = add nsw i64 %834, %1039
  %1041 = inttoptr i64 %1040 to ptr
  br label %1106
1042:
  %1043 = add nsw i64 %832, 64
  %1044 = and i64 %1043, %822
  %1045 = add nuw nsw i64 %833, 1
  br label %831
1046:
  %1047 = phi i64 [ %1108, %1106 ], [ %814, %800 ]
  %1048 = icmp eq i64 %802, %779
  br i1 %1048, label %1049, label %1050
1049:
  store i64 1, ptr %1082, align 8
  br label %1067
1050:
  %1051 = shl nsw i64 %802, 3
  %1052 = add nsw i64 %1051, %776
  %1053 = inttoptr i64 %811 to ptr
  %1054 = load i64, ptr %1053, align 8
  %1055 = inttoptr i64 %1052 to ptr
  store i64 %1054, ptr %1055, align 8
  %1056 = shl i64 %804, 2
  %1057 = add i64 %1056, %3
  %1058 = inttoptr i64 %1057 to ptr
  %1059 = load i32, ptr %1058, align 4
  %1060 = shl i64 %802, 2
  %1061 = add i64 %1060, %784
  %1062 = inttoptr i64 %1061 to ptr
  store i32 %1059, ptr %1062, align 4
  %1063 = add nsw i64 %802, 1
  %1064 = and i64 %810, -4294967296
  %1065 = or i64 %1064, %1063
  %1066 = inttoptr i64 %1047 to ptr
  store i64 %1065, ptr %1066, align 8
  br label %1067
1067:
  %1068 = phi i64 [ %1063, %1050 ], [ %779, %1049 ], [ %802, %1106 ]
  %1069 = icmp eq i64 %806, 0
  br i1 %1069, label %786, label %800
1070:
  %1071 = urem i64 %4, 60
  %1072 = icmp ne i64 %1071, 0
  %1073 = udiv i64 %4, 60
  %1074 = zext i1 %1072 to i64
  %1075 = add nuw nsw i64 %1073, %1074
  %1076 = icmp eq i64 %1075, 0
  br i1 %1076, label %1785, label %1077
1077:
  %1078 = getelementptr i8, ptr %1, i64 104
  %1079 = getelementptr i8, ptr %1, i64 160
  %1080 = getelementptr i8, ptr %1, i64 80
  %1081 = getelementptr i8, ptr %1, i64 152
  %1082 = getelementptr i8, ptr %1, i64 144
  br label %789
1083:
  %1084 = phi i64 [ %1104, %1083 ], [ 0, %789 ]
  %1085 = phi i64 [ %1087, %1083 ], [ %796, %789 ]
  %1086 = phi i64 [ %1088, %1083 ], [ %792, %789 ]
  %1087 = add nsw i64 %1085, -1
  %1088 = add i64 %1086, 1
  %1089 = shl i64 %1086, 3
  %1090 = add i64 %1089, %781
  %1091 = inttoptr i64 %1090 to ptr
  %1092 = load i64, ptr %1091, align 8
  %1093 = icmp eq i64 %1092, %776
  %1094 = add nsw i64 %1089, %2
  %1095 = inttoptr i64 %1092 to ptr
  %1096 = load i64, ptr %1095, align 8
  %1097 = inttoptr i64 %1094 to ptr
  %1098 = load i64, ptr %1097, align 8
  %1099 = icmp ne i64 %1096, %1098
  %1100 = or i1 %1093, %1099
  %1101 = zext i1 %1100 to i64
  %1102 = sub nsw i64 %1086, %792
  %1103 = shl nuw i64 %1101, %1102
  %1104 = or i64 %1103, %1084
  %1105 = icmp samesign ugt i64 %1085, 1
  br i1 %1105, label %1083, label %798
1106:
  %1107 = phi ptr [ %1041, %1034 ], [ %849, %1020 ], [ %849, %958 ], [ %849, %961 ]
  %1108 = phi i64 [ %1040, %1034 ], [ %848, %1020 ], [ %848, %958 ], [ %848, %961 ]
  %1109 = load i64, ptr %1107, align 8
  %1110 = icmp eq i64 %1109, 0
  br i1 %1110, label %1046, label %1067
1111:
  br i1 %22, label %1785, label %1397
1112:
  %1113 = phi i64 [ %1116, %1124 ], [ %1116, %1115 ], [ %1395, %1394 ]
  %1114 = icmp sgt i64 %1117, 1
  br i1 %1114, label %1115, label %1785
1115:
  %1116 = phi i64 [ %777, %1404 ], [ %1113, %1112 ]
  %1117 = phi i64 [ %1402, %1404 ], [ %1119, %1112 ]
  %1118 = phi i64 [ 0, %1404 ], [ %1120, %1112 ]
  %1119 = add nsw i64 %1117, -1
  %1120 = add i64 %1118, 60
  %1121 = tail call i64 @llvm.smin.i64(i64 %1120, i64 %4)
  %1122 = sub i64 %1121, %1118
  %1123 = icmp slt i64 %1122, 1
  br i1 %1123, label %1112, label %1410
1124:
  %1125 = icmp eq i64 %1434, 0
  br i1 %1125, label %1112, label %1126
1126:
  %1127 = phi i64 [ %1132, %1394 ], [ %1434, %1124 ]
  %1128 = phi i64 [ %1395, %1394 ], [ %1116, %1124 ]
  %1129 = tail call i64 @llvm.cttz.i64(i64 %1127, i1 true)
  %1130 = add nsw i64 %1129, %1118
  %1131 = add nsw i64 %1127, -1
  %1132 = and i64 %1131, %1127
  %1133 = shl i64 %1130, 3
  %1134 = add i64 %1133, %780
  %1135 = inttoptr i64 %1134 to ptr
  %1136 = load i64, ptr %1135, align 8
  %1137 = shl nsw i64 %1130, 4
  %1138 = add nsw i64 %1137, %2
  %1139 = add i64 %1133, %782
  %1140 = inttoptr i64 %1139 to ptr
  %1141 = load i64, ptr %1140, align 8
  %1142 = inttoptr i64 %1141 to ptr
  %1143 = load i64, ptr %1142, align 8
  %1144 = icmp eq i64 %1143, 0
  br i1 %1144, label %1373, label %1145
1145:
  %1146 = load i64, ptr %10, align 8
  %1147 = load i64, ptr %1405, align 8
  %1148 = shl i64 64, %1147
  %1149 = add nsw i64 %1148, -1
  %1150 = sub nsw i64 64, %1147
  %1151 = lshr i64 %1136, %1150
  %1152 = shl nsw i64 %1151, 6
  %1153 = lshr i64 %1136, 32
  %1154 = trunc nuw i64 %1153 to i32
  %1155 = insertelement <8 x i32> poison, i32 %1154, i64 0
  %1156 = shufflevector <8 x i32> %1155, <8 x i32> poison, <8 x i32> zeroinitializer
  %1157 = inttoptr i64 %1138 to ptr
  br label %1158
1158:
  %1159 = phi i64 [ %1152, %1145 ], [ %1371, %1369 ]
  %1160 = phi i64 [ 0, %1145 ], [ %1372, %1369 ]
  %1161 = add nsw i64 %1159, %1146
  %1162 = inttoptr i64 %1161 to ptr
  %1163 = load <16 x i32>, ptr %1162, align 64
  %1164 = shufflevector <16 x i32> %1163, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %1165 = icmp eq <8 x i32> %1164, %1156
  %1166 = bitcast <8 x i1> %1165 to i8
  %1167 = icmp eq i8 %1166, 0
  br i1 %1167, label %1356, label %1168
1168:
  %1169 = zext i8 %1166 to i64
  %1170 = load i64, ptr %20, align 8
  br label %1171
1171:
  %1172 = phi i64 [ %1169, %1168 ], [ %1351, %1349 ]
  %1173 = tail call i64 @llvm.cttz.i64(i64 %1172, i1 true)
  %1174 = shl nuw nsw i64 %1173, 3
  %1175 = add nsw i64 %1174, %1161
  %1176 = inttoptr i64 %1175 to ptr
  %1177 = load i64, ptr %1176, align 8
  %1178 = and i64 %1177, 4294967295
  %1179 = add nsw i64 %1178, -1
  %1180 = icmp sgt i64 %1178, %1170
  br i1 %1180, label %1181, label %1288
1181:
  %1182 = load i64, ptr %8, align 8
  %1183 = load i64, ptr %1, align 8
  %1184 = shl nsw i64 %1179, 3
  %1185 = mul i64 %1184, %1183
  %1186 = add nsw i64 %1185, %1182
  %1187 = load i64, ptr %249, align 8
  %1188 = icmp sgt i64 %1187, 3
  br i1 %1188, label %1189, label %1260
1189:
  %1190 = tail call i64 @llvm.usub.sat.i64(i64 %1187, i64 12)
  %1191 = icmp ult i64 %1187, 13
  br i1 %1191, label %1225, label %1192
1192:
  %1193 = phi i64 [ %1223, %1192 ], [ 0, %1189 ]
  %1194 = phi i64 [ %1222, %1192 ], [ 0, %1189 ]
  %1195 = shl nsw i64 %1193, 3
  %1196 = add nsw i64 %1195, %1186
  %1197 = add nsw i64 %1195, %1138
  %1198 = inttoptr i64 %1196 to ptr
  %1199 = load <4 x i64>, ptr %1198, align 8
  %1200 = add i64 %1196, 32
  %1201 = inttoptr i64 %1200 to ptr
  %1202 = load <4 x i64>, ptr %1201, align 8
  %1203 = add i64 %1196, 64
  %1204 = inttoptr i64 %1203 to ptr
  %1205 = load <4 x i64>, ptr %1204, align 8
  %1206 = inttoptr i64 %1197 to ptr
  %1207 = load <4 x i64>, ptr %1206, align 8
  %1208 = add i64 %1197, 32
  %1209 = inttoptr i64 %1208 to ptr
  %1210 = load <4 x i64>, ptr %1209, align 8
  %1211 = add i64 %1197, 64
  %1212 = inttoptr i64 %1211 to ptr
  %1213 = load <4 x i64>, ptr %1212, align 8
  %1214 = icmp ne <4 x i64> %1199, %1207
  %1215 = icmp ne <4 x i64> %1202, %1210
  %1216 = or <4 x i1> %1214, %1215
  %1217 = icmp ne <4 x i64> %1205, %1213
  %1218 = or <4 x i1> %1216, %1217
  %1219 = bitcast <4 x i1> %1218 to i4
  %1220 = icmp ne i4 %1219, 0
  %1221 = zext i1 %1220 to i64
  %1222 = or i64 %1194, %1221
  %1223 = add nuw nsw i64 %1193, 12
  %1224 = icmp slt i64 %1223, %1190
  br i1 %1224, label %1192, label %1225
1225:
  %1226 = phi i64 [ 0, %1189 ], [ %1222, %1192 ]
  %1227 = shl nsw i64 %1190, 3
  %1228 = add nsw i64 %1186, %1227
  %1229 = add nsw i64 %1227, %1138
  %1230 = sub nsw i64 %1187, %1190
  %1231 = add nsw i64 %1230, -4
  %1232 = inttoptr i64 %1228 to ptr
  %1233 = load <4 x i64>, ptr %1232, align 8
  %1234 = shl i64 %1231, 2
  %1235 = and i64 %1234, -8
  %1236 = add i64 %1235, %1228
  %1237 = inttoptr i64 %1236 to ptr
  %1238 = load <4 x i64>, ptr %1237, align 8
  %1239 = shl i64 %1231, 3
  %1240 = add i64 %1239, %1228
  %1241 = inttoptr i64 %1240 to ptr
  %1242 = load <4 x i64>, ptr %1241, align 8
  %1243 = inttoptr i64 %1229 to ptr
  %1244 = load <4 x i64>, ptr %1243, align 8
  %1245 = add i64 %1235, %1229
  %1246 = inttoptr i64 %1245 to ptr
  %1247 = load <4 x i64>, ptr %1246, align 8
  %1248 = add i64 %1239, %1229
  %1249 = inttoptr i64 %1248 to ptr
  %1250 = load <4 x i64>, ptr %1249, align 8
  %1251 = icmp ne <4 x i64> %1233, %1244
  %1252 = icmp ne <4 x i64> %1238, %1247
  %1253 = or <4 x i1> %1251, %1252
  %1254 = icmp ne <4 x i64> %1242, %1250
  %1255 = or <4 x i1> %1253, %1254
  %1256 = bitcast <4 x i1> %1255 to i4
  %1257 = icmp ne i4 %1256, 0
  %1258 = zext i1 %1257 to i64
  %1259 = or i64 %1226, %1258
  br label %1285
1260:
  %1261 = and i64 %1187, 2
  %1262 = icmp eq i64 %1261, 0
  br i1 %1262, label %1270, label %1263
1263:
  %1264 = inttoptr i64 %1186 to ptr
  %1265 = load <2 x i64>, ptr %1264, align 8
  %1266 = load <2 x i64>, ptr %1157, align 8
  %1267 = icmp ne <2 x i64> %1265, %1266
  %1268 = bitcast <2 x i1> %1267 to i2
  %1269 = zext i2 %1268 to i64
  br label %1270
1270:
  %1271 = phi i64 [ %1269, %1263 ], [ 0, %1260 ]
  %1272 = phi i64 [ 16, %1263 ], [ 0, %1260 ]
  %1273 = and i64 %1187, 1
  %1274 = icmp eq i64 %1273, 0
  br i1 %1274, label %1285, label %1275
1275:
  %1276 = add i64 %1272, %1186
  %1277 = inttoptr i64 %1276 to ptr
  %1278 = load i64, ptr %1277, align 8
  %1279 = add i64 %1272, %1138
  %1280 = inttoptr i64 %1279 to ptr
  %1281 = load i64, ptr %1280, align 8
  %1282 = icmp ne i64 %1278, %1281
  %1283 = zext i1 %1282 to i64
  %1284 = or i64 %1271, %1283
  br label %1285
1285:
  %1286 = phi i64 [ %1259, %1225 ], [ %1284, %1275 ], [ %1271, %1270 ]
  %1287 = icmp eq i64 %1286, 0
  br i1 %1287, label %1436, label %1349
1288:
  %1289 = load i64, ptr %1406, align 8
  %1290 = add nsw i64 %1289, 1
  store i64 %1290, ptr %1406, align 8
  %1291 = load i64, ptr %1407, align 8
  %1292 = load i64, ptr %249, align 8
  %1293 = inttoptr i64 %1291 to ptr
  %1294 = load i64, ptr %1293, align 8
  %1295 = ashr i64 %1179, %1294
  %1296 = shl nsw i64 %1295, 3
  %1297 = add i64 %1291, 16
  %1298 = add i64 %1297, %1296
  %1299 = inttoptr i64 %1298 to ptr
  %1300 = load i64, ptr %1299, align 8
  %1301 = add i64 %1300, 8
  %1302 = inttoptr i64 %1301 to ptr
  %1303 = load i64, ptr %1302, align 8
  %1304 = add nsw i64 %1303, %1300
  %1305 = shl nsw i64 -1, %1294
  %1306 = xor i64 %1305, -1
  %1307 = and i64 %1179, %1306
  %1308 = inttoptr i64 %1300 to ptr
  %1309 = load i64, ptr %1308, align 8
  %1310 = mul nsw i64 %1309, %1307
  %1311 = add nsw i64 %1304, %1310
  %1312 = icmp slt i64 %1292, 1
  br i1 %1312, label %1436, label %1313
1313:
  %1314 = add i64 %1300, 16
  br label %1315
1315:
  %1316 = phi i64 [ 0, %1313 ], [ %1345, %1315 ]
  %1317 = phi i64 [ 0, %1313 ], [ %1318, %1315 ]
  %1318 = add nuw nsw i64 %1317, 1
  %1319 = shl i64 %1317, 3
  %1320 = add i64 %1314, %1319
  %1321 = inttoptr i64 %1320 to ptr
  %1322 = load i64, ptr %1321, align 8
  %1323 = and i64 %1322, 15
  %1324 = lshr i64 %1322, 4
  %1325 = lshr i64 %1322, 7
  %1326 = and i64 %1325, 33554431
  %1327 = add nsw i64 %1311, %1326
  %1328 = inttoptr i64 %1327 to ptr
  %1329 = load i64, ptr %1328, align 1
  %1330 = and i64 %1324, 7
  %1331 = ashr i64 %1329, %1330
  %1332 = shl nsw i64 -1, %1323
  %1333 = xor i64 %1332, -1
  %1334 = and i64 %1331, %1333
  %1335 = ashr i64 %1322, 32
  %1336 = add nsw i64 %1334, %1335
  %1337 = shl nsw i64 %1336, 3
  %1338 = add i64 %1337, %1300
  %1339 = inttoptr i64 %1338 to ptr
  %1340 = load i64, ptr %1339, align 8
  %1341 = add i64 %1319, %1138
  %1342 = inttoptr i64 %1341 to ptr
  %1343 = load i64, ptr %1342, align 8
  %1344 = xor i64 %1343, %1340
  %1345 = or i64 %1344, %1316
  %1346 = icmp eq i64 %1318, %1292
  br i1 %1346, label %1347, label %1315
1347:
  %1348 = icmp eq i64 %1345, 0
  br i1 %1348, label %1436, label %1349
1349:
  %1350 = add nsw i64 %1172, -1
  %1351 = and i64 %1350, %1172
  %1352 = icmp eq i64 %1351, 0
  br i1 %1352, label %1353, label %1171
1353:
  %1354 = load <16 x i32>, ptr %1162, align 64
  %1355 = shufflevector <16 x i32> %1354, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  br label %1356
1356:
  %1357 = phi <8 x i32> [ %1355, %1353 ], [ %1164, %1158 ]
  %1358 = icmp eq <8 x i32> %1357, zeroinitializer
  %1359 = bitcast <8 x i1> %1358 to i8
  %1360 = icmp eq i8 %1359, 0
  br i1 %1360, label %1369, label %1361
1361:
  %1362 = load i64, ptr %1408, align 8
  %1363 = tail call i64 @llvm.smax.i64(i64 %1160, i64 %1362)
  store i64 %1363, ptr %1408, align 8
  %1364 = tail call i8 @llvm.cttz.i8(i8 %1359, i1 true)
  %1365 = shl nuw nsw i8 %1364, 3
  %1366 = zext nneg i8 %1365 to i64
  %1367 = add nsw i64 %1161, %1366
  %1368 = inttoptr i64 %1367 to ptr
  br label %1436
1369:
  %1370 = add nsw i64 %1159, 64
  %1371 = and i64 %1370, %1149
  %1372 = add nuw nsw i64 %1160, 1
  br label %1158
1373:
  %1374 = phi i64 [ %1438, %1436 ], [ %1141, %1126 ]
  %1375 = icmp eq i64 %1128, %779
  br i1 %1375, label %1376, label %1377
1376:
  store i64 1, ptr %1409, align 8
  br label %1394
1377:
  %1378 = shl nsw i64 %1128, 4
  %1379 = add nsw i64 %1378, %776
  %1380 = inttoptr i64 %1138 to ptr
  %1381 = load <2 x i64>, ptr %1380, align 8
  %1382 = inttoptr i64 %1379 to ptr
  store <2 x i64> %1381, ptr %1382, align 8
  %1383 = shl i64 %1130, 2
  %1384 = add i64 %1383, %3
  %1385 = inttoptr i64 %1384 to ptr
  %1386 = load i32, ptr %1385, align 4
  %1387 = shl i64 %1128, 2
  %1388 = add i64 %1387, %784
  %1389 = inttoptr i64 %1388 to ptr
  store i32 %1386, ptr %1389, align 4
  %1390 = add nsw i64 %1128, 1
  %1391 = and i64 %1136, -4294967296
  %1392 = or i64 %1391, %1390
  %1393 = inttoptr i64 %1374 to ptr
  store i64 %1392, ptr %1393, align 8
  br label %1394
1394:
  %1395 = phi i64 [ %1390, %1377 ], [ %779, %1376 ], [ %1128, %1436 ]
  %1396 = icmp eq i64 %1132, 0
  br i1 %1396, label %1112, label %1126
1397:
  %1398 = urem i64 %4, 60
  %1399 = icmp ne i64 %1398, 0
  %1400 = udiv i64 %4, 60
  %1401 = zext i1 %1399 to i64
  %1402 = add nuw nsw i64 %1400, %1401
  %1403 = icmp eq i64 %1402, 0
  br i1 %1403, label %1785, label %1404
1404:
  %1405 = getelementptr i8, ptr %1, i64 104
  %1406 = getelementptr i8, ptr %1, i64 160
  %1407 = getelementptr i8, ptr %1, i64 80
  %1408 = getelementptr i8, ptr %1, i64 152
  %1409 = getelementptr i8, ptr %1, i64 144
  br label %1115
1410:
  %1411 = phi i64 [ %1434, %1410 ], [ 0, %1115 ]
  %1412 = phi i64 [ %1414, %1410 ], [ %1122, %1115 ]
  %1413 = phi i64 [ %1415, %1410 ], [ %1118, %1115 ]
  %1414 = add nsw i64 %1412, -1
  %1415 = add i64 %1413, 1
  %1416 = shl i64 %1413, 3
  %1417 = add i64 %1416, %781
  %1418 = inttoptr i64 %1417 to ptr
  %1419 = load i64, ptr %1418, align 8
  %1420 = icmp eq i64 %1419, %776
  %1421 = shl nsw i64 %1413, 4
  %1422 = add nsw i64 %1421, %2
  %1423 = inttoptr i64 %1419 to ptr
  %1424 = load <2 x i64>, ptr %1423, align 8
  %1425 = inttoptr i64 %1422 to ptr
  %1426 = load <2 x i64>, ptr %1425, align 8
  %1427 = icmp ne <2 x i64> %1424, %1426
  %1428 = bitcast <2 x i1> %1427 to i2
  %1429 = icmp ne i2 %1428, 0
  %1430 = or i1 %1420, %1429
  %1431 = zext i1 %1430 to i64
  %1432 = sub nsw i64 %1413, %1118
  %1433 = shl nuw i64 %1431, %1432
  %1434 = or i64 %1433, %1411
  %1435 = icmp samesign ugt i64 %1412, 1
  br i1 %1435, label %1410, label %1124
1436:
  %1437 = phi ptr [ %1368, %1361 ], [ %1176, %1347 ], [ %1176, %1285 ], [ %1176, %1288 ]
  %1438 = phi i64 [ %1367, %1361 ], [ %1175, %1347 ], [ %1175, %1285 ], [ %1175, %1288 ]
  %1439 = load i64, ptr %1437, align 8
  %1440 = icmp eq i64 %1439, 0
  br i1 %1440, label %1373, label %1394
1441:
  br i1 %22, label %1785, label %1732
1442:
  %1443 = phi i64 [ %1446, %1454 ], [ %1446, %1445 ], [ %1730, %1729 ]
  %1444 = icmp sgt i64 %1447, 1
  br i1 %1444, label %1445, label %1785
1445:
  %1446 = phi i64 [ %777, %1739 ], [ %1443, %1442 ]
  %1447 = phi i64 [ %1737, %1739 ], [ %1449, %1442 ]
  %1448 = phi i64 [ 0, %1739 ], [ %1450, %1442 ]
  %1449 = add nsw i64 %1447, -1
  %1450 = add i64 %1448, 60
  %1451 = tail call i64 @llvm.smin.i64(i64 %1450, i64 %4)
  %1452 = sub i64 %1451, %1448
  %1453 = icmp slt i64 %1452, 1
  br i1 %1453, label %1442, label %1745
1454:
  %1455 = icmp eq i64 %1778, 0
  br i1 %1455, label %1442, label %1456
1456:
  %1457 = phi i64 [ %1462, %1729 ], [ %1778, %1454 ]
  %1458 = phi i64 [ %1730, %1729 ], [ %1446, %1454 ]
  %1459 = tail call i64 @llvm.cttz.i64(i64 %1457, i1 true)
  %1460 = add nsw i64 %1459, %1448
  %1461 = add nsw i64 %1457, -1
  %1462 = and i64 %1461, %1457
  %1463 = shl i64 %1460, 3
  %1464 = add i64 %1463, %780
  %1465 = inttoptr i64 %1464 to ptr
  %1466 = load i64, ptr %1465, align 8
  %1467 = mul nsw i64 %1460, 24
  %1468 = add nsw i64 %1467, %2
  %1469 = add i64 %1463, %782
  %1470 = inttoptr i64 %1469 to ptr
  %1471 = load i64, ptr %1470, align 8
  %1472 = inttoptr i64 %1471 to ptr
  %1473 = load i64, ptr %1472, align 8
  %1474 = icmp eq i64 %1473, 0
  br i1 %1474, label %1703, label %1475
1475:
  %1476 = load i64, ptr %10, align 8
  %1477 = load i64, ptr %1740, align 8
  %1478 = shl i64 64, %1477
  %1479 = add nsw i64 %1478, -1
  %1480 = sub nsw i64 64, %1477
  %1481 = lshr i64 %1466, %1480
  %1482 = shl nsw i64 %1481, 6
  %1483 = lshr i64 %1466, 32
  %1484 = trunc nuw i64 %1483 to i32
  %1485 = insertelement <8 x i32> poison, i32 %1484, i64 0
  %1486 = shufflevector <8 x i32> %1485, <8 x i32> poison, <8 x i32> zeroinitializer
  %1487 = inttoptr i64 %1468 to ptr
  br label %1488
1488:
  %1489 = phi i64 [ 0, %1475 ], [ %1702, %1699 ]
  %1490 = phi i64 [ %1482, %1475 ], [ %1701, %1699 ]
  %1491 = add nsw i64 %1490, %1476
  %1492 = inttoptr i64 %1491 to ptr
  %1493 = load <16 x i32>, ptr %1492, align 64
  %1494 = shufflevector <16 x i32> %1493, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %1495 = icmp eq <8 x i32> %1494, %1486
  %1496 = bitcast <8 x i1> %1495 to i8
  %1497 = icmp eq i8 %1496, 0
  br i1 %1497, label %1686, label %1498
1498:
  %1499 = zext i8 %1496 to i64
  %1500 = load i64, ptr %20, align 8
  br label %1501
1501:
  %1502 = phi i64 [ %1499, %1498 ], [ %1681, %1679 ]
  %1503 = tail call i64 @llvm.cttz.i64(i64 %1502, i1 true)
  %1504 = shl nuw nsw i64 %1503, 3
  %1505 = add nsw i64 %1504, %1491
  %1506 = inttoptr i64 %1505 to ptr
  %1507 = load i64, ptr %1506, align 8
  %1508 = and i64 %1507, 4294967295
  %1509 = add nsw i64 %1508, -1
  %1510 = icmp sgt i64 %1508, %1500
  br i1 %1510, label %1511, label %1618
1511:
  %1512 = load i64, ptr %8, align 8
  %1513 = load i64, ptr %1, align 8
  %1514 = shl nsw i64 %1509, 3
  %1515 = mul i64 %1514, %1513
  %1516 = add nsw i64 %1515, %1512
  %1517 = load i64, ptr %249, align 8
  %1518 = icmp sgt i64 %1517, 3
  br i1 %1518, label %1519, label %1590
1519:
  %1520 = tail call i64 @llvm.usub.sat.i64(i64 %1517, i64 12)
  %1521 = icmp ult i64 %1517, 13
  br i1 %1521, label %1555, label %1522
1522:
  %1523 = phi i64 [ %1552, %1522 ], [ 0, %1519 ]
  %1524 = phi i64 [ %1553, %1522 ], [ 0, %1519 ]
  %1525 = shl nsw i64 %1524, 3
  %1526 = add nsw i64 %1525, %1516
  %1527 = add nsw i64 %1525, %1468
  %1528 = inttoptr i64 %1526 to ptr
  %1529 = load <4 x i64>, ptr %1528, align 8
  %1530 = add i64 %1526, 32
  %1531 = inttoptr i64 %1530 to ptr
  %1532 = load <4 x i64>, ptr %1531, align 8
  %1533 = add i64 %1526, 64
  %1534 = inttoptr i64 %1533 to ptr
  %1535 = load <4 x i64>, ptr %1534, align 8
  %1536 = inttoptr i64 %1527 to ptr
  %1537 = load <4 x i64>, ptr %1536, align 8
  %1538 = add i64 %1527, 32
  %1539 = inttoptr i64 %1538 to ptr
  %1540 = load <4 x i64>, ptr %1539, align 8
  %1541 = add i64 %1527, 64
  %1542 = inttoptr i64 %1541 to ptr
  %1543 = load <4 x i64>, ptr %1542, align 8
  %1544 = icmp ne <4 x i64> %1529, %1537
  %1545 = icmp ne <4 x i64> %1532, %1540
  %1546 = or <4 x i1> %1544, %1545
  %1547 = icmp ne <4 x i64> %1535, %1543
  %1548 = or <4 x i1> %1546, %1547
  %1549 = bitcast <4 x i1> %1548 to i4
  %1550 = icmp ne i4 %1549, 0
  %1551 = zext i1 %1550 to i64
  %1552 = or i64 %1523, %1551
  %1553 = add nuw nsw i64 %1524, 12
  %1554 = icmp slt i64 %1553, %1520
  br i1 %1554, label %1522, label %1555
1555:
  %1556 = phi i64 [ 0, %1519 ], [ %1552, %1522 ]
  %1557 = shl nsw i64 %1520, 3
  %1558 = add nsw i64 %1516, %1557
  %1559 = add nsw i64 %1557, %1468
  %1560 = sub nsw i64 %1517, %1520
  %1561 = add nsw i64 %1560, -4
  %1562 = inttoptr i64 %1558 to ptr
  %1563 = load <4 x i64>, ptr %1562, align 8
  %1564 = shl i64 %1561, 2
  %1565 = and i64 %1564, -8
  %1566 = add i64 %1565, %1558
  %1567 = inttoptr i64 %1566 to ptr
  %1568 = load <4 x i64>, ptr %1567, align 8
  %1569 = shl i64 %1561, 3
  %1570 = add i64 %1569, %1558
  %1571 = inttoptr i64 %1570 to ptr
  %1572 = load <4 x i64>, ptr %1571, align 8
  %1573 = inttoptr i64 %1559 to ptr
  %1574 = load <4 x i64>, ptr %1573, align 8
  %1575 = add i64 %1565, %1559
  %1576 = inttoptr i64 %1575 to ptr
  %1577 = load <4 x i64>, ptr %1576, align 8
  %1578 = add i64 %1569, %1559
  %1579 = inttoptr i64 %1578 to ptr
  %1580 = load <4 x i64>, ptr %1579, align 8
  %1581 = icmp ne <4 x i64> %1563, %1574
  %1582 = icmp ne <4 x i64> %1568, %1577
  %1583 = or <4 x i1> %1581, %1582
  %1584 = icmp ne <4 x i64> %1572, %1580
  %1585 = or <4 x i1> %1583, %1584
  %1586 = bitcast <4 x i1> %1585 to i4
  %1587 = icmp ne i4 %1586, 0
  %1588 = zext i1 %1587 to i64
  %1589 = or i64 %1556, %1588
  br label %1615
1590:
  %1591 = and i64 %1517, 2
  %1592 = icmp eq i64 %1591, 0
  br i1 %1592, label %1600, label %1593
1593:
  %1594 = inttoptr i64 %1516 to ptr
  %1595 = load <2 x i64>, ptr %1594, align 8
  %1596 = load <2 x i64>, ptr %1487, align 8
  %1597 = icmp ne <2 x i64> %1595, %1596
  %1598 = bitcast <2 x i1> %1597 to i2
  %1599 = zext i2 %1598 to i64
  br label %1600
1600:
  %1601 = phi i64 [ 16, %1593 ], [ 0, %1590 ]
  %1602 = phi i64 [ %1599, %1593 ], [ 0, %1590 ]
  %1603 = and i64 %1517, 1
  %1604 = icmp eq i64 %1603, 0
  br i1 %1604, label %1615, label %1605
1605:
  %1606 = add i64 %1601, %1516
  %1607 = inttoptr i64 %1606 to ptr
  %1608 = load i64, ptr %1607, align 8
  %1609 = add i64 %1601, %1468
  %1610 = inttoptr i64 %1609 to ptr
  %1611 = load i64, ptr %1610, align 8
  %1612 = icmp ne i64 %1608, %1611
  %1613 = zext i1 %1612 to i64
  %1614 = or i64 %1602, %1613
  br label %1615
1615:
  %1616 = phi i64 [ %1589, %1555 ], [ %1614, %1605 ], [ %1602, %1600 ]
  %1617 = icmp eq i64 %1616, 0
  br i1 %1617, label %1780, label %1679
1618:
  %1619 = load i64, ptr %1741, align 8
  %1620 = add nsw i64 %1619, 1
  store i64 %1620, ptr %1741, align 8
  %1621 = load i64, ptr %1742, align 8
  %1622 = load i64, ptr %249, align 8
  %1623 = inttoptr i64 %1621 to ptr
  %1624 = load i64, ptr %1623, align 8
  %1625 = ashr i64 %1509, %1624
  %1626 = shl nsw i64 %1625, 3
  %1627 = add i64 %1621, 16
  %1628 = add i64 %1627, %1626
  %1629 = inttoptr i64 %1628 to ptr
  %1630 = load i64, ptr %1629, align 8
  %1631 = add i64 %1630, 8
  %1632 = inttoptr i64 %1631 to ptr
  %1633 = load i64, ptr %1632, align 8
  %1634 = add nsw i64 %1633, %1630
  %1635 = shl nsw i64 -1, %1624
  %1636 = xor i64 %1635, -1
  %1637 = and i64 %1509, %1636
  %1638 = inttoptr i64 %1630 to ptr
  %1639 = load i64, ptr %1638, align 8
  %1640 = mul nsw i64 %1639, %1637
  %1641 = add nsw i64 %1634, %1640
  %1642 = icmp slt i64 %1622, 1
  br i1 %1642, label %1780, label %1643
1643:
  %1644 = add i64 %1630, 16
  br label %1645
1645:
  %1646 = phi i64 [ 0, %1643 ], [ %1675, %1645 ]
  %1647 = phi i64 [ 0, %1643 ], [ %1648, %1645 ]
  %1648 = add nuw nsw i64 %1647, 1
  %1649 = shl i64 %1647, 3
  %1650 = add i64 %1644, %1649
  %1651 = inttoptr i64 %1650 to ptr
  %1652 = load i64, ptr %1651, align 8
  %1653 = and i64 %1652, 15
  %1654 = lshr i64 %1652, 4
  %1655 = lshr i64 %1652, 7
  %1656 = and i64 %1655, 33554431
  %1657 = add nsw i64 %1641, %1656
  %1658 = inttoptr i64 %1657 to ptr
  %1659 = load i64, ptr %1658, align 1
  %1660 = and i64 %1654, 7
  %1661 = ashr i64 %1659, %1660
  %1662 = shl nsw i64 -1, %1653
  %1663 = xor i64 %1662, -1
  %1664 = and i64 %1661, %1663
  %1665 = ashr i64 %1652, 32
  %1666 = add nsw i64 %1664, %1665
  %1667 = shl nsw i64 %1666, 3
  %1668 = add i64 %1667, %1630
  %1669 = inttoptr i64 %1668 to ptr
  %1670 = load i64, ptr %1669, align 8
  %1671 = add i64 %1649, %1468
  %1672 = inttoptr i64 %1671 to ptr
  %1673 = load i64, ptr %1672, align 8
  %1674 = xor i64 %1673, %1670
  %1675 = or i64 %1674, %1646
  %1676 = icmp eq i64 %1648, %1622
  br i1 %1676, label %1677, label %1645
1677:
  %1678 = icmp eq i64 %1675, 0
  br i1 %1678, label %1780, label %1679
1679:
  %1680 = add nsw i64 %1502, -1
  %1681 = and i64 %1680, %1502
  %1682 = icmp eq i64 %1681, 0
  br i1 %1682, label %1683, label %1501
1683:
  %1684 = load <16 x i32>, ptr %1492, align 64
  %1685 = shufflevector <16 x i32> %1684, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  br label %1686
1686:
  %1687 = phi <8 x i32> [ %1685, %1683 ], [ %1494, %1488 ]
  %1688 = icmp eq <8 x i32> %1687, zeroinitializer
  %1689 = bitcast <8 x i1> %1688 to i8
  %1690 = icmp eq i8 %1689, 0
  br i1 %1690, label %1699, label %1691
1691:
  %1692 = load i64, ptr %1743, align 8
  %1693 = tail call i64 @llvm.smax.i64(i64 %1489, i64 %1692)
  store i64 %1693, ptr %1743, align 8
  %1694 = tail call i8 @llvm.cttz.i8(i8 %1689, i1 true)
  %1695 = shl nuw nsw i8 %1694, 3
  %1696 = zext nneg i8 %1695 to i64
  %1697 = add nsw i64 %1491, %1696
  %1698 = inttoptr i64 %1697 to ptr
  br label %1780
1699:
  %1700 = add nsw i64 %1490, 64
  %1701 = and i64 %1700, %1479
  %1702 = add nuw nsw i64 %1489, 1
  br label %1488
1703:
  %1704 = phi i64 [ %1782, %1780 ], [ %1471, %1456 ]
  %1705 = icmp eq i64 %1458, %779
  br i1 %1705, label %1706, label %1707
1706:
  store i64 1, ptr %1744, align 8
  br label %1729
1707:
  %1708 = mul nsw i64 %1458, 24
  %1709 = add nsw i64 %1708, %776
  %1710 = inttoptr i64 %1468 to ptr
  %1711 = load <2 x i64>, ptr %1710, align 8
  %1712 = inttoptr i64 %1709 to ptr
  store <2 x i64> %1711, ptr %1712, align 8
  %1713 = add i64 %1468, 16
  %1714 = inttoptr i64 %1713 to ptr
  %1715 = load i64, ptr %1714, align 8
  %1716 = add i64 %1709, 16
  %1717 = inttoptr i64 %1716 to ptr
  store i64 %1715, ptr %1717, align 8
  %1718 = shl i64 %1460, 2
  %1719 = add i64 %1718, %3
  %1720 = inttoptr i64 %1719 to ptr
  %1721 = load i32, ptr %1720, align 4
  %1722 = shl i64 %1458, 2
  %1723 = add i64 %1722, %784
  %1724 = inttoptr i64 %1723 to ptr
  store i32 %1721, ptr %1724, align 4
  %1725 = add nsw i64 %1458, 1
  %1726 = and i64 %1466, -4294967296
  %1727 = or i64 %1726, %1725
  %1728 = inttoptr i64 %1704 to ptr
  store i64 %1727, ptr %1728, align 8
  br label %1729
1729:
  %1730 = phi i64 [ %1725, %1707 ], [ %779, %1706 ], [ %1458, %1780 ]
  %1731 = icmp eq i64 %1462, 0
  br i1 %1731, label %1442, label %1456
1732:
  %1733 = urem i64 %4, 60
  %1734 = icmp ne i64 %1733, 0
  %1735 = udiv i64 %4, 60
  %1736 = zext i1 %1734 to i64
  %1737 = add nuw nsw i64 %1735, %1736
  %1738 = icmp eq i64 %1737, 0
  br i1 %1738, label %1785, label %1739
1739:
  %1740 = getelementptr i8, ptr %1, i64 104
  %1741 = getelementptr i8, ptr %1, i64 160
  %1742 = getelementptr i8, ptr %1, i64 80
  %1743 = getelementptr i8, ptr %1, i64 152
  %1744 = getelementptr i8, ptr %1, i64 144
  br label %1445
1745:
  %1746 = phi i64 [ %1778, %1745 ], [ 0, %1445 ]
  %1747 = phi i64 [ %1749, %1745 ], [ %1452, %1445 ]
  %1748 = phi i64 [ %1750, %1745 ], [ %1448, %1445 ]
  %1749 = add nsw i64 %1747, -1
  %1750 = add i64 %1748, 1
  %1751 = shl i64 %1748, 3
  %1752 = add i64 %1751, %781
  %1753 = inttoptr i64 %1752 to ptr
  %1754 = load i64, ptr %1753, align 8
  %1755 = icmp eq i64 %1754, %776
  %1756 = mul nsw i64 %1748, 24
  %1757 = add nsw i64 %1756, %2
  %1758 = inttoptr i64 %1754 to ptr
  %1759 = load <2 x i64>, ptr %1758, align 8
  %1760 = inttoptr i64 %1757 to ptr
  %1761 = load <2 x i64>, ptr %1760, align 8
  %1762 = icmp ne <2 x i64> %1759, %1761
  %1763 = bitcast <2 x i1> %1762 to i2
  %1764 = add i64 %1754, 16
  %1765 = inttoptr i64 %1764 to ptr
  %1766 = load i64, ptr %1765, align 8
  %1767 = add i64 %1757, 16
  %1768 = inttoptr i64 %1767 to ptr
  %1769 = load i64, ptr %1768, align 8
  %1770 = icmp ne i64 %1766, %1769
  %1771 = zext i1 %1770 to i2
  %1772 = or i2 %1771, %1763
  %1773 = icmp ne i2 %1772, 0
  %1774 = or i1 %1755, %1773
  %1775 = zext i1 %1774 to i64
  %1776 = sub nsw i64 %1748, %1448
  %1777 = shl nuw i64 %1775, %1776
  %1778 = or i64 %1777, %1746
  %1779 = icmp samesign ugt i64 %1747, 1
  br i1 %1779, label %1745, label %1454
1780:
  %1781 = phi ptr [ %1698, %1691 ], [ %1506, %1677 ], [ %1506, %1615 ], [ %1506, %1618 ]
  %1782 = phi i64 [ %1697, %1691 ], [ %1505, %1677 ], [ %1505, %1615 ], [ %1505, %1618 ]
  %1783 = load i64, ptr %1781, align 8
  %1784 = icmp eq i64 %1783, 0
  br i1 %1784, label %1703, label %1729
1785:
  %1786 = phi i64 [ %787, %786 ], [ %1443, %1442 ], [ %266, %265 ], [ %256, %679 ], [ %256, %253 ], [ %777, %1070 ], [ %777, %785 ], [ %777, %1397 ], [ %777, %1111 ], [ %777, %1732 ], [ %777, %1441 ], [ %1113, %1112 ]
  store i64 %1786, ptr %6, align 8
  %1787 = getelementptr i8, ptr %1, i64 56
  %1788 = load i64, ptr %1787, align 8
  %1789 = icmp eq i64 %1788, 0
  br i1 %1789, label %1930, label %1790
1790:
  %1791 = load i64, ptr %1, align 8
  %1792 = shl nsw i64 %1791, 3
  %1793 = sub i64 %1786, %7
  %1794 = icmp slt i64 %1793, 1
  br i1 %1794, label %1930, label %1904
1795:
  %1796 = icmp sgt i64 %1921, 1
  br i1 %1796, label %1920, label %1930
1797:
  %1798 = load i64, ptr %8, align 8
  %1799 = mul nsw i64 %1922, %1792
  %1800 = add nsw i64 %1798, %1799
  %1801 = load i64, ptr %1787, align 8
  %1802 = load i64, ptr %1913, align 8
  %1803 = inttoptr i64 %1928 to ptr
  %1804 = tail call i64 %1803(i64 %1800, i64 %1927, i64 %1801, i64 %1802)
  br label %1808
1805:
  %1806 = shl nsw i64 -1, %1927
  %1807 = xor i64 %1806, -1
  br label %1808
1808:
  %1809 = phi i64 [ %1807, %1805 ], [ %1804, %1797 ]
  %1810 = icmp eq i64 %1809, 0
  br i1 %1810, label %1795, label %1811
1811:
  %1812 = phi i64 [ %1816, %1902 ], [ %1809, %1808 ]
  %1813 = tail call i64 @llvm.cttz.i64(i64 %1812, i1 true)
  %1814 = add nsw i64 %1813, %1922
  %1815 = add nsw i64 %1812, -1
  %1816 = and i64 %1815, %1812
  %1817 = load i64, ptr %8, align 8
  %1818 = mul nsw i64 %1814, %1792
  %1819 = add nsw i64 %1817, %1818
  %1820 = load i64, ptr %1914, align 8
  %1821 = shl i64 %1814, 2
  %1822 = add i64 %1820, %1821
  %1823 = inttoptr i64 %1822 to ptr
  %1824 = load i32, ptr %1823, align 4
  %1825 = load i64, ptr %1915, align 8
  %1826 = icmp eq i64 %1825, 0
  %1827 = icmp eq i32 %1824, -1
  %1828 = select i1 %1826, i1 true, i1 %1827
  br i1 %1828, label %1829, label %1831
1829:
  %1830 = load i64, ptr %1787, align 8
  br label %1847
1831:
  %1832 = zext i32 %1824 to i64
  %1833 = shl nuw nsw i64 %1832, 3
  %1834 = load i64, ptr %1, align 8
  %1835 = mul nsw i64 %1833, %1834
  %1836 = add nsw i64 %1835, %1817
  %1837 = load i64, ptr %1787, align 8
  %1838 = icmp eq i64 %1836, 0
  br i1 %1838, label %1847, label %1839
1839:
  %1840 = load i64, ptr %1916, align 8
  %1841 = load i64, ptr %1917, align 8
  %1842 = icmp eq i64 %1840, %1841
  br i1 %1842, label %1843, label %1847
1843:
  %1844 = inttoptr i64 %1825 to ptr
  %1845 = tail call i64 %1844(i64 %1819, i64 %1836)
  %1846 = and i64 %1845, %1837
  br label %1847
1847:
  %1848 = phi i64 [ %1836, %1843 ], [ %1836, %1839 ], [ 0, %1831 ], [ 0, %1829 ]
  %1849 = phi i64 [ %1846, %1843 ], [ %1837, %1839 ], [ %1837, %1831 ], [ %1830, %1829 ]
  %1850 = icmp eq i64 %1849, 0
  br i1 %1850, label %1902, label %1851
1851:
  %1852 = load i64, ptr %1916, align 8
  %1853 = load i64, ptr %1913, align 8
  %1854 = inttoptr i64 %1852 to ptr
  %1855 = tail call i64 %1854(i64 %1819, i64 %1848, i64 %1849, i64 %1853)
  %1856 = icmp eq i64 %1855, 0
  br i1 %1856, label %1902, label %1857
1857:
  %1858 = add nsw i64 %1814, 1
  br label %1859
1859:
  %1860 = phi i64 [ 0, %1857 ], [ %1900, %1898 ]
  %1861 = phi i64 [ %1855, %1857 ], [ %1899, %1898 ]
  %1862 = and i64 %1861, 1
  %1863 = icmp eq i64 %1862, 0
  br i1 %1863, label %1898, label %1864
1864:
  %1865 = load i64, ptr %1918, align 8
  %1866 = shl i64 %1860, 3
  %1867 = add i64 %1865, %1866
  %1868 = inttoptr i64 %1867 to ptr
  %1869 = load i64, ptr %1868, align 8
  %1870 = icmp slt i64 %1869, 1
  br i1 %1870, label %1896, label %1871
1871:
  %1872 = add nsw i64 %1869, -1
  %1873 = load i64, ptr %8, align 8
  %1874 = load i64, ptr %1, align 8
  %1875 = shl nsw i64 %1874, 3
  %1876 = mul nsw i64 %1875, %1814
  %1877 = add nsw i64 %1876, %1873
  %1878 = mul nsw i64 %1875, %1872
  %1879 = add nsw i64 %1878, %1873
  %1880 = tail call i64 @llvm.smax.i64(i64 %1874, i64 0)
  br label %1881
1881:
  %1882 = phi i64 [ 0, %1871 ], [ %1887, %1886 ]
  %1883 = icmp eq i64 %1882, %1880
  br i1 %1883, label %1897, label %1886
1884:
  %1885 = icmp ult i64 %1891, %1894
  br i1 %1885, label %1896, label %1897
1886:
  %1887 = add nuw i64 %1882, 1
  %1888 = shl i64 %1882, 3
  %1889 = add i64 %1877, %1888
  %1890 = inttoptr i64 %1889 to ptr
  %1891 = load i64, ptr %1890, align 8
  %1892 = add i64 %1879, %1888
  %1893 = inttoptr i64 %1892 to ptr
  %1894 = load i64, ptr %1893, align 8
  %1895 = icmp eq i64 %1891, %1894
  br i1 %1895, label %1881, label %1884
1896:
  store i64 %1858, ptr %1868, align 8
  br label %1897
1897:
  store i64 1, ptr %1919, align 8
  br label %1898
1898:
  %1899 = ashr i64 %1861, 1
  %1900 = add nuw nsw i64 %1860, 1
  %1901 = icmp eq i64 %1899, 0
  br i1 %1901, label %1902, label %1859
1902:
  %1903 = icmp eq i64 %1816, 0
  br i1 %1903, label %1795, label %1811
1904:
  %1905 = urem i64 %1793, 60
  %1906 = icmp ne i64 %1905, 0
  %1907 = udiv i64 %1793, 60
  %1908 = zext i1 %1906 to i64
  %1909 = add nuw nsw i64 %1907, %1908
  %1910 = icmp eq i64 %1909, 0
  br i1 %1910, label %1930, label %1911
1911:
  %1912 = getelementptr i8, ptr %1, i64 416
  %1913 = getelementptr i8, ptr %1, i64 424
  %1914 = getelementptr i8, ptr %1, i64 88
  %1915 = getelementptr i8, ptr %1, i64 24
  %1916 = getelementptr i8, ptr %1, i64 408
  %1917 = getelementptr i8, ptr %1, i64 16
  %1918 = getelementptr i8, ptr %1, i64 344
  %1919 = getelementptr i8, ptr %1, i64 352
  br label %1920
1920:
  %1921 = phi i64 [ %1909, %1911 ], [ %1923, %1795 ]
  %1922 = phi i64 [ %7, %1911 ], [ %1924, %1795 ]
  %1923 = add nsw i64 %1921, -1
  %1924 = add i64 %1922, 60
  %1925 = icmp slt i64 %1924, %1786
  %1926 = sub nsw i64 %1786, %1922
  %1927 = select i1 %1925, i64 60, i64 %1926
  %1928 = load i64, ptr %1912, align 8
  %1929 = icmp eq i64 %1928, 0
  br i1 %1929, label %1805, label %1797
1930:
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
  br i1 %8, label %38, label %9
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
  %39 = phi i64 [ 0, %4 ], [ %92, %91 ], [ %95, %94 ]
  store i64 %39, ptr %0, align 8
  ret void
40:
  %41 = mul i64 %11, %96
  %42 = add nsw i64 %41, %2
  %43 = load i64, ptr %12, align 8
  br i1 %14, label %48, label %44
44:
  %45 = add i64 %15, %42
  %46 = inttoptr i64 %45 to ptr
  %47 = load i64, ptr %46, align 8
  br label %48
48:
  %49 = phi i64 [ %47, %44 ], [ -7046029254386353131, %40 ]
  br i1 %37, label %50, label %57
50:
  %51 = phi i64 [ %49, %48 ], [ %81, %59 ]
  %52 = mul i64 %51, -2960836687051489901
  %53 = lshr i64 %52, 49
  %54 = and i64 %53, %7
  %55 = mul i64 %11, %54
  %56 = add nsw i64 %55, %43
  br i1 %23, label %102, label %136
57:
  %58 = add i64 %42, 8
  br label %59
59:
  %60 = phi i64 [ %49, %57 ], [ %81, %59 ]
  %61 = phi i64 [ %22, %57 ], [ %63, %59 ]
  %62 = phi i64 [ 0, %57 ], [ %64, %59 ]
  %63 = add nsw i64 %61, -1
  %64 = add nuw i64 %62, 2
  %65 = shl i64 %62, 3
  %66 = add i64 %65, %42
  %67 = inttoptr i64 %66 to ptr
  %68 = load i64, ptr %67, align 8
  %69 = xor i64 %68, -2960836687051489901
  %70 = add i64 %58, %65
  %71 = inttoptr i64 %70 to ptr
  %72 = load i64, ptr %71, align 8
  %73 = add i64 %62, -7046029254386353131
  %74 = xor i64 %72, %73
  %75 = zext i64 %69 to i128
  %76 = zext i64 %74 to i128
  %77 = mul nuw i128 %76, %75
  %78 = lshr i128 %77, 64
  %79 = xor i128 %78, %77
  %80 = trunc i128 %79 to i64
  %81 = xor i64 %60, %80
  %82 = icmp sgt i64 %61, 1
  br i1 %82, label %59, label %50
83:
  %84 = load i64, ptr %34, align 8
  %85 = mul i64 %11, %95
  %86 = add nsw i64 %85, %2
  %87 = load i64, ptr %35, align 8
  %88 = inttoptr i64 %84 to ptr
  %89 = tail call i64 %88(i64 %42, i64 %86, i64 %87)
  %90 = add nsw i64 %95, 1
  br label %91
91:
  %92 = phi i64 [ %90, %83 ], [ %95, %219 ]
  %93 = icmp eq i64 %97, %3
  br i1 %93, label %38, label %94
94:
  %95 = phi i64 [ 0, %9 ], [ %92, %91 ]
  %96 = phi i64 [ 0, %9 ], [ %97, %91 ]
  %97 = add nuw nsw i64 %96, 1
  %98 = load i64, ptr %10, align 8
  %99 = inttoptr i64 %98 to ptr
  %100 = load i64, ptr %99, align 8
  %101 = icmp eq i64 %100, 0
  br i1 %101, label %40, label %38
102:
  br i1 %27, label %103, label %158
103:
  %104 = phi i64 [ %133, %103 ], [ 0, %102 ]
  %105 = phi i64 [ %134, %103 ], [ 0, %102 ]
  %106 = shl nsw i64 %105, 3
  %107 = add nsw i64 %106, %42
  %108 = add nsw i64 %106, %56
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
  %133 = or i64 %104, %132
  %134 = add nuw nsw i64 %105, 12
  %135 = icmp slt i64 %134, %26
  br i1 %135, label %103, label %158
136:
  br i1 %25, label %145, label %137
137:
  %138 = inttoptr i64 %42 to ptr
  %139 = load <2 x i64>, ptr %138, align 8
  %140 = inttoptr i64 %56 to ptr
  %141 = load <2 x i64>, ptr %140, align 8
  %142 = icmp ne <2 x i64> %139, %141
  %143 = bitcast <2 x i1> %142 to i2
  %144 = zext i2 %143 to i64
  br label %145
145:
  %146 = phi i64 [ 16, %137 ], [ 0, %136 ]
  %147 = phi i64 [ %144, %137 ], [ 0, %136 ]
  br i1 %14, label %198, label %148
148:
  %149 = add i64 %146, %42
  %150 = inttoptr i64 %149 to ptr
  %151 = load i64, ptr %150, align 8
  %152 = add i64 %146, %56
  %153 = inttoptr i64 %152 to ptr
  %154 = load i64, ptr %153, align 8
  %155 = icmp ne i64 %151, %154
  %156 = zext i1 %155 to i64
  %157 = or i64 %147, %156
  br label %198
158:
  %159 = phi i64 [ 0, %102 ], [ %133, %103 ]
  %160 = add nsw i64 %42, %28
  %161 = add nsw i64 %56, %28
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
  %178 = icmp ne <4 x i64> %163, %171
  %179 = icmp ne <4 x i64> %166, %174
  %180 = or <4 x i1> %178, %179
  %181 = icmp ne <4 x i64> %169, %177
  %182 = or <4 x i1> %180, %181
  %183 = bitcast <4 x i1> %182 to i4
  %184 = icmp ne i4 %183, 0
  %185 = zext i1 %184 to i64
  %186 = or i64 %159, %185
  br label %187
187:
  %188 = phi i64 [ %196, %187 ], [ 4, %158 ]
  %189 = phi i64 [ %188, %187 ], [ 0, %158 ]
  %190 = shl nsw i64 %189, 3
  %191 = add nsw i64 %190, %42
  %192 = add nsw i64 %190, %56
  %193 = inttoptr i64 %191 to ptr
  %194 = load <4 x i64>, ptr %193, align 8
  %195 = inttoptr i64 %192 to ptr
  store <4 x i64> %194, ptr %195, align 8
  %196 = add nuw nsw i64 %188, 4
  %197 = icmp sgt i64 %196, %5
  br i1 %197, label %198, label %187
198:
  %199 = phi i64 [ %157, %148 ], [ %147, %145 ], [ %186, %187 ]
  %200 = phi i64 [ 0, %148 ], [ 0, %145 ], [ %188, %187 ]
  %201 = icmp eq i64 %199, 0
  br i1 %25, label %210, label %202
202:
  %203 = shl nsw i64 %200, 3
  %204 = add nsw i64 %203, %42
  %205 = add nsw i64 %203, %56
  %206 = inttoptr i64 %204 to ptr
  %207 = load <2 x i64>, ptr %206, align 8
  %208 = inttoptr i64 %205 to ptr
  store <2 x i64> %207, ptr %208, align 8
  %209 = or disjoint i64 %200, 2
  br label %210
210:
  %211 = phi i64 [ %209, %202 ], [ %200, %198 ]
  br i1 %14, label %219, label %212
212:
  %213 = shl i64 %211, 3
  %214 = add i64 %213, %42
  %215 = inttoptr i64 %214 to ptr
  %216 = load i64, ptr %215, align 8
  %217 = add i64 %213, %56
  %218 = inttoptr i64 %217 to ptr
  store i64 %216, ptr %218, align 8
  br label %219
219:
  br i1 %201, label %91, label %83
}
define i64 @explore(ptr %0, i64 %1) nounwind {
  %3 = alloca i64, align 8
  %4 = alloca ptr, align 8
  store ptr null, ptr %4, align 8
  %5 = getelementptr i8, ptr %0, i64 168
  %6 = getelementptr i8, ptr %0, i64 176
  %7 = getelementptr i8, ptr %0, i64 368
  %8 = getelementptr i8, ptr %0, i64 392
  %9 = getelementptr i8, ptr %0, i64 120
  %10 = getelementptr i8, ptr %0, i64 248
  %11 = getelementptr i8, ptr %0, i64 232
  %12 = getelementptr i8, ptr %0, i64 128
  %13 = getelementptr i8, ptr %0, i64 336
  %14 = getelementptr i8, ptr %0, i64 400
  %15 = getelementptr i8, ptr %0, i64 424
  %16 = getelementptr i8, ptr %0, i64 328
  %17 = getelementptr i8, ptr %0, i64 288
  %18 = getelementptr i8, ptr %0, i64 296
  %19 = getelementptr i8, ptr %0, i64 64
  %20 = getelementptr i8, ptr %0, i64 344
  %21 = getelementptr i8, ptr %0, i64 352
  %22 = getelementptr i8, ptr %0, i64 48
  %23 = getelementptr i8, ptr %0, i64 384
  %24 = getelementptr i8, ptr %0, i64 32
  %25 = getelementptr i8, ptr %0, i64 272
  %26 = getelementptr i8, ptr %0, i64 280
  %27 = getelementptr i8, ptr %0, i64 240
  %28 = getelementptr i8, ptr %0, i64 304
  %29 = getelementptr i8, ptr %0, i64 432
  %30 = getelementptr i8, ptr %0, i64 112
  %31 = getelementptr i8, ptr %0, i64 8
  %32 = getelementptr i8, ptr %0, i64 256
  %33 = getelementptr i8, ptr %0, i64 440
  %34 = getelementptr i8, ptr %0, i64 264
  %35 = getelementptr i8, ptr %0, i64 96
  %36 = getelementptr i8, ptr %0, i64 104
  %37 = getelementptr i8, ptr %0, i64 360
  %38 = getelementptr i8, ptr %0, i64 448
  %39 = getelementptr i8, ptr %0, i64 144
  %40 = getelementptr i8, ptr %0, i64 200
  %41 = getelementptr i8, ptr %0, i64 184
  %42 = getelementptr i8, ptr %0, i64 192
  %43 = getelementptr i8, ptr %0, i64 216
  %44 = getelementptr i8, ptr %0, i64 376
  %45 = getelementptr i8, ptr %0, i64 208
  br label %46
46:
  %47 = load i64, ptr %5, align 8
  %48 = load i64, ptr %6, align 8
  %49 = icmp eq i64 %47, %48
  br i1 %49, label %50, label %107
50:
  %51 = load i64, ptr %9, align 8
  %52 = sub nsw i64 %51, %47
  %53 = load i64, ptr %40, align 8
  %54 = icmp slt i64 %52, %53
  br i1 %54, label %55, label %1987
55:
  %56 = load i64, ptr %21, align 8
  %57 = icmp ne i64 %56, 0
  %58 = icmp eq i64 %51, %47
  %59 = or i1 %58, %57
  br i1 %59, label %1987, label %60
60:
  %61 = load i64, ptr %41, align 8
  %62 = load i64, ptr %42, align 8
  %63 = icmp eq i64 %61, %62
  br i1 %63, label %1987, label %64
64:
  %65 = load i64, ptr %43, align 8
  %66 = icmp eq i64 %65, 16384
  br i1 %66, label %1987, label %67
67:
  %68 = load i64, ptr %8, align 8
  %69 = inttoptr i64 %68 to ptr
  %70 = load i64, ptr %69, align 8
  %71 = icmp eq i64 %70, 0
  br i1 %71, label %72, label %1987
72:
  %73 = load i64, ptr %44, align 8
  %74 = load i64, ptr %37, align 8
  %75 = inttoptr i64 %73 to ptr
  store i64 %74, ptr %75, align 8
  %76 = load i64, ptr %13, align 8
  %77 = inttoptr i64 %76 to ptr
  %78 = load i64, ptr %77, align 8
  %79 = add i64 %73, 8
  %80 = inttoptr i64 %79 to ptr
  store i64 %78, ptr %80, align 8
  %81 = load i64, ptr %23, align 8
  %82 = icmp slt i64 %81, 1
  br i1 %82, label %96, label %83
83:
  %84 = add i64 %73, 16
  br label %85
85:
  %86 = phi i64 [ 0, %83 ], [ %87, %85 ]
  %87 = add nuw nsw i64 %86, 1
  %88 = shl i64 %86, 3
  %89 = load i64, ptr %16, align 8
  %90 = add i64 %89, %88
  %91 = inttoptr i64 %90 to ptr
  %92 = load i64, ptr %91, align 8
  %93 = add i64 %84, %88
  %94 = inttoptr i64 %93 to ptr
  store i64 %92, ptr %94, align 8
  %95 = icmp eq i64 %87, %81
  br i1 %95, label %96, label %85
96:
  %97 = load i64, ptr %45, align 8
  %98 = load i64, ptr %43, align 8
  %99 = load i64, ptr %9, align 8
  %100 = shl i64 %98, 3
  %101 = add i64 %100, %97
  %102 = inttoptr i64 %101 to ptr
  store i64 %99, ptr %102, align 8
  %103 = load i64, ptr %43, align 8
  %104 = add nsw i64 %103, 1
  store i64 %104, ptr %43, align 8
  %105 = load i64, ptr %41, align 8
  %106 = add nsw i64 %105, 1
  store i64 %106, ptr %41, align 8
  store i64 %99, ptr %6, align 8
  br label %1984
107:
  %108 = load i64, ptr %7, align 8
  %109 = icmp slt i64 %108, 1
  br i1 %109, label %1987, label %110
110:
  %111 = load i64, ptr %8, align 8
  %112 = inttoptr i64 %111 to ptr
  %113 = load i64, ptr %112, align 8
  %114 = icmp eq i64 %113, 0
  br i1 %114, label %115, label %1987
115:
  %116 = load i64, ptr %9, align 8
  %117 = load i64, ptr %10, align 8
  %118 = add nsw i64 %117, %116
  %119 = load i64, ptr %11, align 8
  %120 = add nsw i64 %118, %119
  %121 = load i64, ptr %12, align 8
  %122 = icmp sgt i64 %120, %121
  br i1 %122, label %1987, label %123
123:
  store i64 0, ptr %3, align 8
  %124 = load i64, ptr %0, align 8
  %125 = shl nsw i64 %124, 3
  %126 = load i64, ptr %13, align 8
  %127 = load i64, ptr %14, align 8
  %128 = load i64, ptr %15, align 8
  %129 = load i64, ptr %16, align 8
  %130 = load i64, ptr %17, align 8
  %131 = load i64, ptr %18, align 8
  %132 = inttoptr i64 %126 to ptr
  %133 = add i64 %126, 8
  %134 = inttoptr i64 %133 to ptr
  %135 = add i64 %126, 16
  %136 = inttoptr i64 %135 to ptr
  %137 = add i64 %126, 24
  %138 = inttoptr i64 %137 to ptr
  %139 = inttoptr i64 %127 to ptr
  %140 = inttoptr i64 %128 to ptr
  %141 = icmp slt i64 %47, %48
  %142 = icmp sgt i64 %117, 0
  %143 = and i1 %141, %142
  br i1 %143, label %152, label %427
144:
  %145 = add nsw i64 %156, 1
  %146 = add nsw i64 %395, %155
  %147 = icmp slt i64 %145, %48
  %148 = icmp slt i64 %146, %117
  %149 = select i1 %147, i1 %148, i1 false
  %150 = icmp slt i64 %173, 4096
  %151 = select i1 %149, i1 %150, i1 false
  br i1 %151, label %152, label %427
152:
  %153 = phi i64 [ %173, %144 ], [ 0, %123 ]
  %154 = phi i64 [ %171, %144 ], [ 0, %123 ]
  %155 = phi i64 [ %146, %144 ], [ 0, %123 ]
  %156 = phi i64 [ %145, %144 ], [ %47, %123 ]
  %157 = load i64, ptr %19, align 8
  %158 = mul nsw i64 %156, %125
  %159 = add nsw i64 %157, %158
  %160 = mul nsw i64 %155, %125
  %161 = add nsw i64 %160, %130
  %162 = load i64, ptr %132, align 8
  store i64 0, ptr %134, align 8
  store i64 0, ptr %136, align 8
  store i64 0, ptr %138, align 8
  %163 = tail call i64 %139(i64 %159, i64 %161, i64 %119, i64 %129, i64 %126, i64 %128)
  %164 = icmp sgt i64 %163, %119
  br i1 %164, label %421, label %165
165:
  %166 = load i64, ptr %132, align 8
  %167 = sub nsw i64 %166, %162
  %168 = load i64, ptr %140, align 8
  %169 = add nsw i64 %168, %163
  %170 = add nsw i64 %169, %167
  %171 = add nsw i64 %170, %154
  %172 = add nsw i64 %153, 1
  %173 = add i64 %172, %169
  %174 = icmp eq i64 %169, 0
  br i1 %174, label %183, label %175
175:
  %176 = load i64, ptr %134, align 8
  %177 = load i64, ptr %136, align 8
  %178 = or i64 %177, %176
  %179 = icmp eq i64 %178, 0
  br i1 %179, label %180, label %183
180:
  %181 = load i64, ptr %138, align 8
  %182 = icmp sgt i64 %181, 1
  br i1 %182, label %183, label %333
183:
  %184 = load i64, ptr %13, align 8
  %185 = add i64 %184, 8
  %186 = inttoptr i64 %185 to ptr
  %187 = load i64, ptr %186, align 8
  %188 = add i64 %184, 24
  %189 = inttoptr i64 %188 to ptr
  %190 = load i64, ptr %189, align 8
  %191 = add i64 %184, 16
  %192 = inttoptr i64 %191 to ptr
  %193 = load i64, ptr %192, align 8
  %194 = icmp eq i64 %193, 0
  br i1 %194, label %331, label %195
195:
  %196 = add nsw i64 %156, 1
  br label %197
197:
  %198 = phi i64 [ %193, %195 ], [ %237, %236 ]
  %199 = phi i64 [ 64, %195 ], [ %238, %236 ]
  %200 = and i64 %198, 1
  %201 = icmp eq i64 %200, 0
  br i1 %201, label %236, label %202
202:
  %203 = load i64, ptr %20, align 8
  %204 = shl i64 %199, 3
  %205 = add i64 %203, %204
  %206 = inttoptr i64 %205 to ptr
  %207 = load i64, ptr %206, align 8
  %208 = icmp slt i64 %207, 1
  br i1 %208, label %234, label %209
209:
  %210 = add nsw i64 %207, -1
  %211 = load i64, ptr %19, align 8
  %212 = load i64, ptr %0, align 8
  %213 = shl nsw i64 %212, 3
  %214 = mul nsw i64 %213, %156
  %215 = add nsw i64 %214, %211
  %216 = mul nsw i64 %213, %210
  %217 = add nsw i64 %216, %211
  %218 = tail call i64 @llvm.smax.i64(i64 %212, i64 0)
  br label %219
219:
  %220 = phi i64 [ 0, %209 ], [ %225, %224 ]
  %221 = icmp eq i64 %220, %218
  br i1 %221, label %235, label %224
222:
  %223 = icmp ult i64 %229, %232
  br i1 %223, label %234, label %235
224:
  %225 = add nuw i64 %220, 1
  %226 = shl i64 %220, 3
  %227 = add i64 %215, %226
  %228 = inttoptr i64 %227 to ptr
  %229 = load i64, ptr %228, align 8
  %230 = add i64 %217, %226
  %231 = inttoptr i64 %230 to ptr
  %232 = load i64, ptr %231, align 8
  %233 = icmp eq i64 %229, %232
  br i1 %233, label %219, label %222
234:
  store i64 %196, ptr %206, align 8
  br label %235
235:
  store i64 1, ptr %21, align 8
  br label %236
236:
  %237 = ashr i64 %198, 1
  %238 = add nuw nsw i64 %199, 1
  %239 = icmp eq i64 %237, 0
  br i1 %239, label %331, label %197
240:
  %241 = icmp slt i64 %187, 1048577
  %242 = shl i64 %187, 3
  %243 = add i64 %242, 1024
  %244 = select i1 %241, i64 %243, i64 8389632
  %245 = load i64, ptr %20, align 8
  %246 = add i64 %245, %244
  %247 = inttoptr i64 %246 to ptr
  %248 = load i64, ptr %247, align 8
  %249 = icmp slt i64 %248, 1
  br i1 %249, label %275, label %250
250:
  %251 = add nsw i64 %248, -1
  %252 = load i64, ptr %19, align 8
  %253 = load i64, ptr %0, align 8
  %254 = shl nsw i64 %253, 3
  %255 = mul nsw i64 %254, %156
  %256 = add nsw i64 %255, %252
  %257 = mul nsw i64 %254, %251
  %258 = add nsw i64 %257, %252
  %259 = tail call i64 @llvm.smax.i64(i64 %253, i64 0)
  br label %260
260:
  %261 = phi i64 [ 0, %250 ], [ %266, %265 ]
  %262 = icmp eq i64 %261, %259
  br i1 %262, label %277, label %265
263:
  %264 = icmp ult i64 %270, %273
  br i1 %264, label %275, label %277
265:
  %266 = add nuw i64 %261, 1
  %267 = shl i64 %261, 3
  %268 = add i64 %256, %267
  %269 = inttoptr i64 %268 to ptr
  %270 = load i64, ptr %269, align 8
  %271 = add i64 %258, %267
  %272 = inttoptr i64 %271 to ptr
  %273 = load i64, ptr %272, align 8
  %274 = icmp eq i64 %270, %273
  br i1 %274, label %260, label %263
275:
  %276 = add nsw i64 %156, 1
  store i64 %276, ptr %247, align 8
  br label %277
277:
  store i64 1, ptr %21, align 8
  br label %333
278:
  %279 = icmp eq i64 %190, 3
  br i1 %279, label %280, label %289
280:
  %281 = load i64, ptr %23, align 8
  %282 = load i64, ptr %16, align 8
  %283 = shl i64 %281, 3
  %284 = add i64 %283, -8
  %285 = add i64 %284, %282
  %286 = inttoptr i64 %285 to ptr
  %287 = load i64, ptr %286, align 8
  %288 = add nsw i64 %287, 1
  store i64 %288, ptr %286, align 8
  br label %333
289:
  %290 = load i64, ptr %22, align 8
  %291 = icmp eq i64 %290, 0
  br i1 %291, label %333, label %292
292:
  %293 = icmp eq i64 %190, 2
  %294 = sub i64 0, %190
  %295 = icmp eq i64 %170, %294
  %296 = select i1 %293, i1 true, i1 %295
  br i1 %296, label %297, label %333
297:
  %298 = load i64, ptr %20, align 8
  %299 = add i64 %298, 1024
  %300 = inttoptr i64 %299 to ptr
  %301 = load i64, ptr %300, align 8
  %302 = icmp slt i64 %301, 1
  br i1 %302, label %328, label %303
303:
  %304 = add nsw i64 %301, -1
  %305 = load i64, ptr %19, align 8
  %306 = load i64, ptr %0, align 8
  %307 = shl nsw i64 %306, 3
  %308 = mul nsw i64 %307, %156
  %309 = add nsw i64 %308, %305
  %310 = mul nsw i64 %307, %304
  %311 = add nsw i64 %310, %305
  %312 = tail call i64 @llvm.smax.i64(i64 %306, i64 0)
  br label %313
313:
  %314 = phi i64 [ 0, %303 ], [ %319, %318 ]
  %315 = icmp eq i64 %314, %312
  br i1 %315, label %330, label %318
316:
  %317 = icmp ult i64 %323, %326
  br i1 %317, label %328, label %330
318:
  %319 = add nuw i64 %314, 1
  %320 = shl i64 %314, 3
  %321 = add i64 %309, %320
  %322 = inttoptr i64 %321 to ptr
  %323 = load i64, ptr %322, align 8
  %324 = add i64 %311, %320
  %325 = inttoptr i64 %324 to ptr
  %326 = load i64, ptr %325, align 8
  %327 = icmp eq i64 %323, %326
  br i1 %327, label %313, label %316
328:
  %329 = add nsw i64 %156, 1
  store i64 %329, ptr %300, align 8
  br label %330
330:
  store i64 1, ptr %21, align 8
  br label %333
331:
  %332 = icmp eq i64 %187, 0
  br i1 %332, label %278, label %240
333:
  %334 = load i64, ptr %24, align 8
  %335 = icmp eq i64 %334, 0
  br i1 %335, label %394, label %336
336:
  %337 = load i64, ptr %25, align 8
  %338 = load i64, ptr %26, align 8
  %339 = load i64, ptr %0, align 8
  %340 = and i64 %339, 1
  %341 = icmp eq i64 %340, 0
  br i1 %341, label %348, label %342
342:
  %343 = shl i64 %339, 3
  %344 = add i64 %159, -8
  %345 = add i64 %344, %343
  %346 = inttoptr i64 %345 to ptr
  %347 = load i64, ptr %346, align 8
  br label %348
348:
  %349 = phi i64 [ %347, %342 ], [ -7046029254386353131, %336 ]
  %350 = icmp slt i64 %339, 2
  br i1 %350, label %351, label %360
351:
  %352 = phi i64 [ %349, %360 ], [ %349, %348 ], [ %392, %370 ]
  %353 = mul i64 %352, -2960836687051489901
  %354 = lshr i64 %353, 49
  %355 = and i64 %354, %338
  %356 = shl i64 %339, 3
  %357 = mul i64 %356, %355
  %358 = add nsw i64 %357, %337
  %359 = icmp slt i64 %339, 4
  br i1 %359, label %1715, label %1704
360:
  %361 = add nsw i64 %339, -1
  %362 = and i64 %361, -9223372036854775807
  %363 = icmp eq i64 %362, 1
  %364 = lshr i64 %361, 1
  %365 = zext i1 %363 to i64
  %366 = add nuw nsw i64 %364, %365
  %367 = icmp eq i64 %366, 0
  br i1 %367, label %351, label %368
368:
  %369 = add i64 %159, 8
  br label %370
370:
  %371 = phi i64 [ %349, %368 ], [ %392, %370 ]
  %372 = phi i64 [ %366, %368 ], [ %374, %370 ]
  %373 = phi i64 [ 0, %368 ], [ %375, %370 ]
  %374 = add nsw i64 %372, -1
  %375 = add nuw i64 %373, 2
  %376 = shl i64 %373, 3
  %377 = add i64 %376, %159
  %378 = inttoptr i64 %377 to ptr
  %379 = load i64, ptr %378, align 8
  %380 = xor i64 %379, -2960836687051489901
  %381 = add i64 %369, %376
  %382 = inttoptr i64 %381 to ptr
  %383 = load i64, ptr %382, align 8
  %384 = add i64 %373, -7046029254386353131
  %385 = xor i64 %383, %384
  %386 = zext i64 %380 to i128
  %387 = zext i64 %385 to i128
  %388 = mul nuw i128 %387, %386
  %389 = lshr i128 %388, 64
  %390 = xor i128 %389, %388
  %391 = trunc i128 %390 to i64
  %392 = xor i64 %371, %391
  %393 = icmp samesign ugt i64 %372, 1
  br i1 %393, label %370, label %351
394:
  %395 = phi i64 [ %1737, %1736 ], [ %163, %333 ]
  %396 = trunc i64 %156 to i32
  %397 = insertelement <24 x i32> poison, i32 %396, i64 0
  %398 = shufflevector <24 x i32> %397, <24 x i32> poison, <24 x i32> zeroinitializer
  %399 = shl i64 %155, 2
  %400 = add i64 %399, %131
  %401 = inttoptr i64 %400 to ptr
  store <24 x i32> %398, ptr %401, align 4
  %402 = add i64 %395, -24
  %403 = icmp slt i64 %402, 1
  br i1 %403, label %1738, label %404
404:
  %405 = urem i64 %402, 24
  %406 = icmp ne i64 %405, 0
  %407 = udiv i64 %402, 24
  %408 = zext i1 %406 to i64
  %409 = add nuw nsw i64 %407, %408
  %410 = icmp eq i64 %409, 0
  br i1 %410, label %1738, label %411
411:
  %412 = phi i64 [ %414, %411 ], [ %409, %404 ]
  %413 = phi i64 [ %415, %411 ], [ 24, %404 ]
  %414 = add nsw i64 %412, -1
  %415 = add i64 %413, 24
  %416 = add nsw i64 %413, %155
  %417 = shl i64 %416, 2
  %418 = add i64 %417, %131
  %419 = inttoptr i64 %418 to ptr
  store <24 x i32> %398, ptr %419, align 4
  %420 = icmp samesign ugt i64 %412, 1
  br i1 %420, label %411, label %1738
421:
  store i64 %163, ptr %27, align 8
  %422 = load i64, ptr %8, align 8
  %423 = inttoptr i64 %422 to ptr
  %424 = load i64, ptr %423, align 8
  %425 = icmp eq i64 %424, 0
  br i1 %425, label %427, label %426
426:
  store i64 0, ptr %28, align 8
  br label %1743
427:
  %428 = phi i64 [ %153, %421 ], [ 0, %123 ], [ %173, %144 ]
  %429 = phi i64 [ %154, %421 ], [ 0, %123 ], [ %171, %144 ]
  %430 = phi i64 [ %155, %421 ], [ 0, %123 ], [ %146, %144 ]
  %431 = phi i64 [ 4, %421 ], [ 0, %123 ], [ 0, %144 ]
  %432 = phi i64 [ %156, %421 ], [ %47, %123 ], [ %145, %144 ]
  %433 = load i64, ptr %0, align 8
  %434 = load i64, ptr %29, align 8
  %435 = icmp slt i64 %434, %433
  %436 = icmp sgt i64 %433, 4
  %437 = or i1 %436, %435
  br i1 %437, label %441, label %438
438:
  %439 = load i64, ptr %30, align 8
  %440 = icmp eq i64 %439, 0
  br i1 %440, label %673, label %441
441:
  %442 = load i64, ptr %32, align 8
  %443 = load i64, ptr %35, align 8
  %444 = load i64, ptr %36, align 8
  %445 = icmp sgt i64 %434, 4
  %446 = add i64 %434, -5
  %447 = icmp ult i64 %446, 8
  %448 = icmp slt i64 %430, 1
  br i1 %447, label %449, label %455
449:
  br i1 %448, label %1698, label %450
450:
  %451 = add nsw i64 %434, -4
  %452 = shl nuw nsw i64 %451, 2
  %453 = and i64 %452, 9223372036854775800
  %454 = shl nuw nsw i64 %451, 3
  br label %604
455:
  br i1 %448, label %1698, label %456
456:
  %457 = add nsw i64 %434, -1
  %458 = icmp slt i64 %434, 2
  %459 = and i64 %457, -9223372036854775807
  %460 = icmp eq i64 %459, 1
  %461 = icmp ugt i64 %457, 1
  %462 = zext i1 %461 to i64
  %463 = zext i1 %460 to i64
  %464 = add nuw nsw i64 %463, %462
  %465 = and i64 %434, 1
  %466 = icmp eq i64 %465, 0
  %467 = shl i64 %457, 3
  %468 = tail call i64 @llvm.usub.sat.i64(i64 %434, i64 12)
  %469 = icmp sgt i64 %468, 0
  %470 = shl nsw i64 %468, 3
  %471 = sub nsw i64 %434, %468
  %472 = shl i64 %471, 2
  %473 = and i64 %472, -8
  %474 = add i64 %473, -16
  %475 = shl i64 %434, 3
  %476 = add i64 %475, -32
  %477 = icmp eq i64 %464, 0
  %478 = select i1 %458, i1 true, i1 %477
  br label %649
479:
  br i1 %469, label %480, label %522
480:
  %481 = phi i64 [ %519, %480 ], [ -7046029254386353131, %479 ]
  %482 = phi i64 [ %520, %480 ], [ 0, %479 ]
  %483 = shl nsw i64 %482, 3
  %484 = add nsw i64 %483, %654
  %485 = inttoptr i64 %484 to ptr
  %486 = load <8 x i32>, ptr %485, align 8
  %487 = add i64 %484, 32
  %488 = inttoptr i64 %487 to ptr
  %489 = load <8 x i32>, ptr %488, align 8
  %490 = add i64 %484, 64
  %491 = inttoptr i64 %490 to ptr
  %492 = load <8 x i32>, ptr %491, align 8
  %493 = add <8 x i32> %486, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %494 = bitcast <8 x i32> %493 to <4 x i64>
  %495 = bitcast <8 x i32> %493 to <4 x i64>
  %496 = and <4 x i64> %495, splat (i64 4294967295)
  %497 = lshr <4 x i64> %494, splat (i64 32)
  %498 = mul nuw <4 x i64> %496, %497
  %499 = add <8 x i32> %489, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %500 = bitcast <8 x i32> %499 to <4 x i64>
  %501 = bitcast <8 x i32> %499 to <4 x i64>
  %502 = and <4 x i64> %501, splat (i64 4294967295)
  %503 = lshr <4 x i64> %500, splat (i64 32)
  %504 = mul nuw <4 x i64> %502, %503
  %505 = add <8 x i32> %492, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %506 = bitcast <8 x i32> %505 to <4 x i64>
  %507 = bitcast <8 x i32> %505 to <4 x i64>
  %508 = and <4 x i64> %507, splat (i64 4294967295)
  %509 = lshr <4 x i64> %506, splat (i64 32)
  %510 = mul nuw <4 x i64> %508, %509
  %511 = add <4 x i64> %504, %498
  %512 = add <4 x i64> %511, %510
  %513 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %512)
  %514 = xor i64 %513, %481
  %515 = zext i64 %514 to i128
  %516 = mul nuw i128 %515, 15485907386658061715
  %517 = lshr i128 %516, 64
  %518 = xor i128 %517, %516
  %519 = trunc i128 %518 to i64
  %520 = add nuw nsw i64 %482, 12
  %521 = icmp slt i64 %520, %468
  br i1 %521, label %480, label %522
522:
  %523 = phi i64 [ -7046029254386353131, %479 ], [ %519, %480 ]
  %524 = add nsw i64 %654, %470
  %525 = inttoptr i64 %524 to ptr
  %526 = load <8 x i32>, ptr %525, align 8
  %527 = add i64 %474, %524
  %528 = inttoptr i64 %527 to ptr
  %529 = load <8 x i32>, ptr %528, align 8
  %530 = add i64 %476, %654
  %531 = inttoptr i64 %530 to ptr
  %532 = load <8 x i32>, ptr %531, align 8
  %533 = add <8 x i32> %526, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %534 = bitcast <8 x i32> %533 to <4 x i64>
  %535 = bitcast <8 x i32> %533 to <4 x i64>
  %536 = and <4 x i64> %535, splat (i64 4294967295)
  %537 = lshr <4 x i64> %534, splat (i64 32)
  %538 = mul nuw <4 x i64> %536, %537
  %539 = add <8 x i32> %529, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %540 = bitcast <8 x i32> %539 to <4 x i64>
  %541 = bitcast <8 x i32> %539 to <4 x i64>
  %542 = and <4 x i64> %541, splat (i64 4294967295)
  %543 = lshr <4 x i64> %540, splat (i64 32)
  %544 = mul nuw <4 x i64> %542, %543
  %545 = add <8 x i32> %532, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %546 = bitcast <8 x i32> %545 to <4 x i64>
  %547 = bitcast <8 x i32> %545 to <4 x i64>
  %548 = and <4 x i64> %547, splat (i64 4294967295)
  %549 = lshr <4 x i64> %546, splat (i64 32)
  %550 = mul nuw <4 x i64> %548, %549
  %551 = add <4 x i64> %544, %538
  %552 = add <4 x i64> %551, %550
  %553 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %552)
  %554 = xor i64 %553, %523
  %555 = zext i64 %554 to i128
  %556 = mul nuw i128 %555, 15485907386658061715
  %557 = lshr i128 %556, 64
  %558 = xor i128 %557, %556
  %559 = trunc i128 %558 to i64
  br label %655
560:
  br i1 %478, label %561, label %578
561:
  %562 = phi i64 [ -7046029254386353131, %560 ], [ %600, %580 ]
  br i1 %466, label %568, label %563
563:
  %564 = add i64 %654, %467
  %565 = inttoptr i64 %564 to ptr
  %566 = load i64, ptr %565, align 8
  %567 = xor i64 %566, %562
  br label %568
568:
  %569 = phi i64 [ %567, %563 ], [ %562, %561 ]
  %570 = lshr i64 %569, 32
  %571 = xor i64 %570, %569
  %572 = mul i64 %571, -2960836687051489901
  %573 = lshr i64 %572, 32
  %574 = xor i64 %573, %572
  %575 = mul i64 %574, -2960836687051489901
  %576 = lshr i64 %575, 32
  %577 = xor i64 %576, %575
  br label %655
578:
  %579 = add i64 %654, 8
  br label %580
580:
  %581 = phi i64 [ -7046029254386353131, %578 ], [ %600, %580 ]
  %582 = phi i64 [ 0, %578 ], [ %585, %580 ]
  %583 = phi i64 [ %464, %578 ], [ %584, %580 ]
  %584 = add nsw i64 %583, -1
  %585 = add nuw nsw i64 %582, 2
  %586 = shl i64 %582, 3
  %587 = add i64 %586, %654
  %588 = inttoptr i64 %587 to ptr
  %589 = load i64, ptr %588, align 8
  %590 = xor i64 %589, -2960836687051489901
  %591 = add i64 %579, %586
  %592 = inttoptr i64 %591 to ptr
  %593 = load i64, ptr %592, align 8
  %594 = xor i64 %593, %581
  %595 = zext i64 %590 to i128
  %596 = zext i64 %594 to i128
  %597 = mul nuw i128 %596, %595
  %598 = lshr i128 %597, 64
  %599 = xor i128 %598, %597
  %600 = trunc i128 %599 to i64
  %601 = icmp sgt i64 %583, 1
  br i1 %601, label %580, label %561
602:
  %603 = sub nsw i64 64, %444
  br label %661
604:
  %605 = phi i64 [ 0, %450 ], [ %606, %604 ]
  %606 = add nuw nsw i64 %605, 1
  %607 = shl i64 %605, 3
  %608 = mul nsw i64 %607, %433
  %609 = add nsw i64 %608, %130
  %610 = inttoptr i64 %609 to ptr
  %611 = load <8 x i32>, ptr %610, align 8
  %612 = add i64 %609, %453
  %613 = inttoptr i64 %612 to ptr
  %614 = load <8 x i32>, ptr %613, align 8
  %615 = add i64 %609, %454
  %616 = inttoptr i64 %615 to ptr
  %617 = load <8 x i32>, ptr %616, align 8
  %618 = add <8 x i32> %611, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %619 = bitcast <8 x i32> %618 to <4 x i64>
  %620 = bitcast <8 x i32> %618 to <4 x i64>
  %621 = and <4 x i64> %620, splat (i64 4294967295)
  %622 = lshr <4 x i64> %619, splat (i64 32)
  %623 = mul nuw <4 x i64> %621, %622
  %624 = add <8 x i32> %614, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %625 = bitcast <8 x i32> %624 to <4 x i64>
  %626 = bitcast <8 x i32> %624 to <4 x i64>
  %627 = and <4 x i64> %626, splat (i64 4294967295)
  %628 = lshr <4 x i64> %625, splat (i64 32)
  %629 = mul nuw <4 x i64> %627, %628
  %630 = add <8 x i32> %617, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %631 = bitcast <8 x i32> %630 to <4 x i64>
  %632 = bitcast <8 x i32> %630 to <4 x i64>
  %633 = and <4 x i64> %632, splat (i64 4294967295)
  %634 = lshr <4 x i64> %631, splat (i64 32)
  %635 = mul nuw <4 x i64> %633, %634
  %636 = add <4 x i64> %629, %623
  %637 = add <4 x i64> %636, %635
  %638 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %637)
  %639 = xor i64 %638, -7046029254386353131
  %640 = zext i64 %639 to i128
  %641 = mul nuw i128 %640, 15485907386658061715
  %642 = lshr i128 %641, 64
  %643 = xor i128 %642, %641
  %644 = trunc i128 %643 to i64
  %645 = or i64 %644, 4294967296
  %646 = add i64 %607, %442
  %647 = inttoptr i64 %646 to ptr
  store i64 %645, ptr %647, align 8
  %648 = icmp eq i64 %606, %430
  br i1 %648, label %602, label %604
649:
  %650 = phi i64 [ 0, %456 ], [ %651, %655 ]
  %651 = add nuw nsw i64 %650, 1
  %652 = shl i64 %650, 3
  %653 = mul nsw i64 %652, %433
  %654 = add nsw i64 %653, %130
  br i1 %445, label %479, label %560
655:
  %656 = phi i64 [ %559, %522 ], [ %577, %568 ]
  %657 = or i64 %656, 4294967296
  %658 = add i64 %652, %442
  %659 = inttoptr i64 %658 to ptr
  store i64 %657, ptr %659, align 8
  %660 = icmp eq i64 %651, %430
  br i1 %660, label %602, label %649
661:
  %662 = phi i64 [ 0, %602 ], [ %663, %661 ]
  %663 = add nuw nsw i64 %662, 1
  %664 = shl i64 %662, 3
  %665 = add i64 %664, %442
  %666 = inttoptr i64 %665 to ptr
  %667 = load i64, ptr %666, align 8
  %668 = lshr i64 %667, %603
  %669 = shl nsw i64 %668, 6
  %670 = add nsw i64 %669, %443
  %671 = inttoptr i64 %670 to ptr
  tail call void @llvm.prefetch.p0(ptr %671, i32 0, i32 3, i32 1)
  %672 = icmp eq i64 %663, %430
  br i1 %672, label %1698, label %661
673:
  %674 = load i64, ptr %31, align 8
  %675 = icmp eq i64 %127, %674
  br i1 %675, label %680, label %676
676:
  %677 = load i64, ptr %24, align 8
  %678 = icmp eq i64 %677, 0
  %679 = select i1 %678, i64 %432, i64 %47
  br label %680
680:
  %681 = phi i64 [ %47, %673 ], [ %679, %676 ]
  %682 = load i64, ptr %32, align 8
  %683 = load i64, ptr %33, align 8
  %684 = load i64, ptr %34, align 8
  %685 = load i64, ptr %26, align 8
  switch i64 %433, label %1361 [
    i64 1, label %686
    i64 2, label %809
    i64 3, label %972
    i64 4, label %1161
  ]
686:
  %687 = load i64, ptr %19, align 8
  %688 = load i64, ptr %35, align 8
  %689 = load i64, ptr %36, align 8
  %690 = sub i64 %432, %681
  %691 = icmp slt i64 %690, 1
  br i1 %691, label %692, label %739
692:
  %693 = icmp sgt i64 %430, 0
  br i1 %693, label %755, label %1698
694:
  %695 = phi i64 [ %780, %697 ], [ %780, %779 ], [ %737, %699 ]
  %696 = icmp samesign ugt i64 %781, 1
  br i1 %696, label %779, label %1698
697:
  %698 = icmp eq i64 %807, 0
  br i1 %698, label %694, label %699
699:
  %700 = phi i64 [ %705, %699 ], [ %807, %697 ]
  %701 = phi i64 [ %737, %699 ], [ %780, %697 ]
  %702 = tail call i64 @llvm.cttz.i64(i64 %700, i1 true)
  %703 = add nsw i64 %702, %782
  %704 = add nsw i64 %700, -1
  %705 = and i64 %704, %700
  %706 = shl nsw i64 %703, 3
  %707 = add nsw i64 %706, %130
  %708 = inttoptr i64 %707 to ptr
  %709 = load i64, ptr %708, align 8
  %710 = xor i64 %709, -7046029254386353131
  %711 = lshr i64 %710, 32
  %712 = xor i64 %711, %710
  %713 = mul i64 %712, -2960836687051489901
  %714 = lshr i64 %713, 32
  %715 = xor i64 %714, %713
  %716 = mul i64 %715, -2960836687051489901
  %717 = lshr i64 %716, 32
  %718 = xor i64 %717, %716
  %719 = or i64 %718, 4294967296
  %720 = shl i64 %701, 3
  %721 = add i64 %720, %682
  %722 = inttoptr i64 %721 to ptr
  store i64 %719, ptr %722, align 8
  %723 = lshr i64 %719, %778
  %724 = shl nsw i64 %723, 6
  %725 = add nsw i64 %724, %688
  %726 = inttoptr i64 %725 to ptr
  tail call void @llvm.prefetch.p0(ptr %726, i32 0, i32 3, i32 1)
  %727 = add nsw i64 %720, %130
  %728 = load i64, ptr %708, align 8
  %729 = inttoptr i64 %727 to ptr
  store i64 %728, ptr %729, align 8
  %730 = shl i64 %703, 2
  %731 = add i64 %730, %131
  %732 = inttoptr i64 %731 to ptr
  %733 = load i32, ptr %732, align 4
  %734 = shl i64 %701, 2
  %735 = add i64 %734, %131
  %736 = inttoptr i64 %735 to ptr
  store i32 %733, ptr %736, align 4
  %737 = add nsw i64 %701, 1
  %738 = icmp eq i64 %705, 0
  br i1 %738, label %694, label %699
739:
  %740 = phi i64 [ %742, %739 ], [ %690, %686 ]
  %741 = phi i64 [ %743, %739 ], [ %681, %686 ]
  %742 = add nsw i64 %740, -1
  %743 = add i64 %741, 1
  %744 = shl nsw i64 %741, 3
  %745 = add nsw i64 %744, %687
  %746 = inttoptr i64 %745 to ptr
  %747 = load i64, ptr %746, align 8
  %748 = mul i64 %747, -2960836687051489901
  %749 = lshr i64 %748, 49
  %750 = and i64 %749, %685
  %751 = shl nuw nsw i64 %750, 3
  %752 = add nsw i64 %751, %684
  %753 = inttoptr i64 %752 to ptr
  store i64 %747, ptr %753, align 8
  %754 = icmp samesign ugt i64 %740, 1
  br i1 %754, label %739, label %692
755:
  %756 = phi i64 [ %757, %755 ], [ 0, %692 ]
  %757 = add nuw nsw i64 %756, 1
  %758 = shl i64 %756, 3
  %759 = add nsw i64 %758, %130
  %760 = inttoptr i64 %759 to ptr
  %761 = load i64, ptr %760, align 8
  %762 = mul i64 %761, -2960836687051489901
  %763 = lshr i64 %762, 49
  %764 = and i64 %763, %685
  %765 = shl nuw nsw i64 %764, 3
  %766 = add nsw i64 %765, %684
  %767 = add i64 %758, %683
  %768 = inttoptr i64 %767 to ptr
  store i64 %766, ptr %768, align 8
  %769 = icmp eq i64 %430, %757
  br i1 %769, label %770, label %755
770:
  %771 = urem i64 %430, 60
  %772 = icmp ne i64 %771, 0
  %773 = udiv i64 %430, 60
  %774 = zext i1 %772 to i64
  %775 = add nuw nsw i64 %773, %774
  %776 = icmp eq i64 %775, 0
  br i1 %776, label %1698, label %777
777:
  %778 = sub nsw i64 64, %689
  br label %779
779:
  %780 = phi i64 [ 0, %777 ], [ %695, %694 ]
  %781 = phi i64 [ %775, %777 ], [ %783, %694 ]
  %782 = phi i64 [ 0, %777 ], [ %784, %694 ]
  %783 = add nsw i64 %781, -1
  %784 = add i64 %782, 60
  %785 = tail call i64 @llvm.smin.i64(i64 %784, i64 %430)
  %786 = sub i64 %785, %782
  %787 = icmp slt i64 %786, 1
  br i1 %787, label %694, label %788
788:
  %789 = phi i64 [ %807, %788 ], [ 0, %779 ]
  %790 = phi i64 [ %792, %788 ], [ %786, %779 ]
  %791 = phi i64 [ %793, %788 ], [ %782, %779 ]
  %792 = add nsw i64 %790, -1
  %793 = add i64 %791, 1
  %794 = shl i64 %791, 3
  %795 = add i64 %794, %683
  %796 = inttoptr i64 %795 to ptr
  %797 = load i64, ptr %796, align 8
  %798 = add nsw i64 %794, %130
  %799 = inttoptr i64 %798 to ptr
  %800 = load i64, ptr %799, align 8
  %801 = inttoptr i64 %797 to ptr
  %802 = load i64, ptr %801, align 8
  %803 = icmp ne i64 %800, %802
  %804 = zext i1 %803 to i64
  store i64 %800, ptr %801, align 8
  %805 = sub nsw i64 %791, %782
  %806 = shl nuw i64 %804, %805
  %807 = or i64 %806, %789
  %808 = icmp samesign ugt i64 %790, 1
  br i1 %808, label %788, label %697
809:
  %810 = load i64, ptr %19, align 8
  %811 = load i64, ptr %35, align 8
  %812 = load i64, ptr %36, align 8
  %813 = sub i64 %432, %681
  %814 = icmp slt i64 %813, 1
  br i1 %814, label %815, label %873
815:
  %816 = icmp sgt i64 %430, 0
  br i1 %816, label %902, label %1698
817:
  %818 = phi i64 [ %940, %820 ], [ %940, %939 ], [ %871, %822 ]
  %819 = icmp samesign ugt i64 %941, 1
  br i1 %819, label %939, label %1698
820:
  %821 = icmp eq i64 %970, 0
  br i1 %821, label %817, label %822
822:
  %823 = phi i64 [ %843, %822 ], [ %970, %820 ]
  %824 = phi i64 [ %871, %822 ], [ %940, %820 ]
  %825 = tail call i64 @llvm.cttz.i64(i64 %823, i1 true)
  %826 = add nsw i64 %825, %942
  %827 = shl nsw i64 %826, 4
  %828 = add nsw i64 %827, %130
  %829 = add i64 %828, 8
  %830 = inttoptr i64 %828 to ptr
  %831 = load i64, ptr %830, align 8
  %832 = xor i64 %831, -2960836687051489901
  %833 = inttoptr i64 %829 to ptr
  %834 = load i64, ptr %833, align 8
  %835 = xor i64 %834, -7046029254386353131
  %836 = zext i64 %832 to i128
  %837 = zext i64 %835 to i128
  %838 = mul nuw i128 %837, %836
  %839 = lshr i128 %838, 64
  %840 = xor i128 %839, %838
  %841 = trunc i128 %840 to i64
  %842 = add nsw i64 %823, -1
  %843 = and i64 %842, %823
  %844 = lshr i64 %841, 32
  %845 = xor i64 %844, %841
  %846 = mul i64 %845, -2960836687051489901
  %847 = lshr i64 %846, 32
  %848 = xor i64 %847, %846
  %849 = mul i64 %848, -2960836687051489901
  %850 = lshr i64 %849, 32
  %851 = xor i64 %850, %849
  %852 = or i64 %851, 4294967296
  %853 = shl i64 %824, 3
  %854 = add i64 %853, %682
  %855 = inttoptr i64 %854 to ptr
  store i64 %852, ptr %855, align 8
  %856 = lshr i64 %852, %938
  %857 = shl nsw i64 %856, 6
  %858 = add nsw i64 %857, %811
  %859 = inttoptr i64 %858 to ptr
  tail call void @llvm.prefetch.p0(ptr %859, i32 0, i32 3, i32 1)
  %860 = shl nsw i64 %824, 4
  %861 = add nsw i64 %860, %130
  %862 = load <2 x i64>, ptr %830, align 8
  %863 = inttoptr i64 %861 to ptr
  store <2 x i64> %862, ptr %863, align 8
  %864 = shl i64 %826, 2
  %865 = add i64 %864, %131
  %866 = inttoptr i64 %865 to ptr
  %867 = load i32, ptr %866, align 4
  %868 = shl i64 %824, 2
  %869 = add i64 %868, %131
  %870 = inttoptr i64 %869 to ptr
  store i32 %867, ptr %870, align 4
  %871 = add nsw i64 %824, 1
  %872 = icmp eq i64 %843, 0
  br i1 %872, label %817, label %822
873:
  %874 = phi i64 [ %892, %873 ], [ %813, %809 ]
  %875 = phi i64 [ %893, %873 ], [ %681, %809 ]
  %876 = shl nsw i64 %875, 4
  %877 = add nsw i64 %876, %810
  %878 = add i64 %877, 8
  %879 = inttoptr i64 %877 to ptr
  %880 = load i64, ptr %879, align 8
  %881 = xor i64 %880, -2960836687051489901
  %882 = inttoptr i64 %878 to ptr
  %883 = load i64, ptr %882, align 8
  %884 = xor i64 %883, -7046029254386353131
  %885 = zext i64 %881 to i128
  %886 = zext i64 %884 to i128
  %887 = mul nuw i128 %886, %885
  %888 = lshr i128 %887, 64
  %889 = xor i128 %888, %887
  %890 = trunc i128 %889 to i64
  %891 = xor i64 %890, -7046029254386353131
  %892 = add nsw i64 %874, -1
  %893 = add i64 %875, 1
  %894 = mul i64 %891, -2960836687051489901
  %895 = lshr i64 %894, 49
  %896 = and i64 %895, %685
  %897 = shl nuw nsw i64 %896, 4
  %898 = add nsw i64 %897, %684
  %899 = load <2 x i64>, ptr %879, align 8
  %900 = inttoptr i64 %898 to ptr
  store <2 x i64> %899, ptr %900, align 8
  %901 = icmp samesign ugt i64 %874, 1
  br i1 %901, label %873, label %815
902:
  %903 = phi i64 [ %920, %902 ], [ 0, %815 ]
  %904 = shl nsw i64 %903, 4
  %905 = add nsw i64 %904, %130
  %906 = add i64 %905, 8
  %907 = inttoptr i64 %905 to ptr
  %908 = load i64, ptr %907, align 8
  %909 = xor i64 %908, -2960836687051489901
  %910 = inttoptr i64 %906 to ptr
  %911 = load i64, ptr %910, align 8
  %912 = xor i64 %911, -7046029254386353131
  %913 = zext i64 %909 to i128
  %914 = zext i64 %912 to i128
  %915 = mul nuw i128 %914, %913
  %916 = lshr i128 %915, 64
  %917 = xor i128 %916, %915
  %918 = trunc i128 %917 to i64
  %919 = xor i64 %918, -7046029254386353131
  %920 = add nuw nsw i64 %903, 1
  %921 = mul i64 %919, -2960836687051489901
  %922 = lshr i64 %921, 49
  %923 = and i64 %922, %685
  %924 = shl nuw nsw i64 %923, 4
  %925 = add nsw i64 %924, %684
  %926 = shl i64 %903, 3
  %927 = add i64 %926, %683
  %928 = inttoptr i64 %927 to ptr
  store i64 %925, ptr %928, align 8
  %929 = icmp eq i64 %430, %920
  br i1 %929, label %930, label %902
930:
  %931 = urem i64 %430, 60
  %932 = icmp ne i64 %931, 0
  %933 = udiv i64 %430, 60
  %934 = zext i1 %932 to i64
  %935 = add nuw nsw i64 %933, %934
  %936 = icmp eq i64 %935, 0
  br i1 %936, label %1698, label %937
937:
  %938 = sub nsw i64 64, %812
  br label %939
939:
  %940 = phi i64 [ 0, %937 ], [ %818, %817 ]
  %941 = phi i64 [ %935, %937 ], [ %943, %817 ]
  %942 = phi i64 [ 0, %937 ], [ %944, %817 ]
  %943 = add nsw i64 %941, -1
  %944 = add i64 %942, 60
  %945 = tail call i64 @llvm.smin.i64(i64 %944, i64 %430)
  %946 = sub i64 %945, %942
  %947 = icmp slt i64 %946, 1
  br i1 %947, label %817, label %948
948:
  %949 = phi i64 [ %970, %948 ], [ 0, %939 ]
  %950 = phi i64 [ %952, %948 ], [ %946, %939 ]
  %951 = phi i64 [ %953, %948 ], [ %942, %939 ]
  %952 = add nsw i64 %950, -1
  %953 = add i64 %951, 1
  %954 = shl i64 %951, 3
  %955 = add i64 %954, %683
  %956 = inttoptr i64 %955 to ptr
  %957 = load i64, ptr %956, align 8
  %958 = shl nsw i64 %951, 4
  %959 = add nsw i64 %958, %130
  %960 = inttoptr i64 %959 to ptr
  %961 = load <2 x i64>, ptr %960, align 8
  %962 = inttoptr i64 %957 to ptr
  %963 = load <2 x i64>, ptr %962, align 8
  %964 = icmp ne <2 x i64> %961, %963
  %965 = bitcast <2 x i1> %964 to i2
  %966 = icmp ne i2 %965, 0
  %967 = zext i1 %966 to i64
  store <2 x i64> %961, ptr %962, align 8
  %968 = sub nsw i64 %951, %942
  %969 = shl nuw i64 %967, %968
  %970 = or i64 %969, %949
  %971 = icmp samesign ugt i64 %950, 1
  br i1 %971, label %948, label %820
972:
  %973 = load i64, ptr %19, align 8
  %974 = load i64, ptr %35, align 8
  %975 = load i64, ptr %36, align 8
  %976 = sub i64 %432, %681
  %977 = icmp slt i64 %976, 1
  br i1 %977, label %978, label %1043
978:
  %979 = icmp sgt i64 %430, 0
  br i1 %979, label %1078, label %1698
980:
  %981 = phi i64 [ %1119, %983 ], [ %1119, %1118 ], [ %1041, %985 ]
  %982 = icmp samesign ugt i64 %1120, 1
  br i1 %982, label %1118, label %1698
983:
  %984 = icmp eq i64 %1159, 0
  br i1 %984, label %980, label %985
985:
  %986 = phi i64 [ %1006, %985 ], [ %1159, %983 ]
  %987 = phi i64 [ %1041, %985 ], [ %1119, %983 ]
  %988 = tail call i64 @llvm.cttz.i64(i64 %986, i1 true)
  %989 = add nsw i64 %988, %1121
  %990 = mul nsw i64 %989, 24
  %991 = add nsw i64 %990, %130
  %992 = add i64 %991, 8
  %993 = inttoptr i64 %991 to ptr
  %994 = load i64, ptr %993, align 8
  %995 = xor i64 %994, -2960836687051489901
  %996 = inttoptr i64 %992 to ptr
  %997 = load i64, ptr %996, align 8
  %998 = xor i64 %997, -7046029254386353131
  %999 = zext i64 %995 to i128
  %1000 = zext i64 %998 to i128
  %1001 = mul nuw i128 %1000, %999
  %1002 = lshr i128 %1001, 64
  %1003 = xor i128 %1002, %1001
  %1004 = trunc i128 %1003 to i64
  %1005 = add nsw i64 %986, -1
  %1006 = and i64 %1005, %986
  %1007 = add i64 %991, 16
  %1008 = inttoptr i64 %1007 to ptr
  %1009 = load i64, ptr %1008, align 8
  %1010 = xor i64 %1009, %1004
  %1011 = lshr i64 %1010, 32
  %1012 = xor i64 %1011, %1010
  %1013 = mul i64 %1012, -2960836687051489901
  %1014 = lshr i64 %1013, 32
  %1015 = xor i64 %1014, %1013
  %1016 = mul i64 %1015, -2960836687051489901
  %1017 = lshr i64 %1016, 32
  %1018 = xor i64 %1017, %1016
  %1019 = or i64 %1018, 4294967296
  %1020 = shl i64 %987, 3
  %1021 = add i64 %1020, %682
  %1022 = inttoptr i64 %1021 to ptr
  store i64 %1019, ptr %1022, align 8
  %1023 = lshr i64 %1019, %1117
  %1024 = shl nsw i64 %1023, 6
  %1025 = add nsw i64 %1024, %974
  %1026 = inttoptr i64 %1025 to ptr
  tail call void @llvm.prefetch.p0(ptr %1026, i32 0, i32 3, i32 1)
  %1027 = mul nsw i64 %987, 24
  %1028 = add nsw i64 %1027, %130
  %1029 = load <2 x i64>, ptr %993, align 8
  %1030 = inttoptr i64 %1028 to ptr
  store <2 x i64> %1029, ptr %1030, align 8
  %1031 = load i64, ptr %1008, align 8
  %1032 = add i64 %1028, 16
  %1033 = inttoptr i64 %1032 to ptr
  store i64 %1031, ptr %1033, align 8
  %1034 = shl i64 %989, 2
  %1035 = add i64 %1034, %131
  %1036 = inttoptr i64 %1035 to ptr
  %1037 = load i32, ptr %1036, align 4
  %1038 = shl i64 %987, 2
  %1039 = add i64 %1038, %131
  %1040 = inttoptr i64 %1039 to ptr
  store i32 %1037, ptr %1040, align 4
  %1041 = add nsw i64 %987, 1
  %1042 = icmp eq i64 %1006, 0
  br i1 %1042, label %980, label %985
1043:
  %1044 = phi i64 [ %1065, %1043 ], [ %976, %972 ]
  %1045 = phi i64 [ %1066, %1043 ], [ %681, %972 ]
  %1046 = mul nsw i64 %1045, 24
  %1047 = add nsw i64 %1046, %973
  %1048 = add i64 %1047, 16
  %1049 = inttoptr i64 %1048 to ptr
  %1050 = load i64, ptr %1049, align 8
  %1051 = add i64 %1047, 8
  %1052 = inttoptr i64 %1047 to ptr
  %1053 = load i64, ptr %1052, align 8
  %1054 = xor i64 %1053, -2960836687051489901
  %1055 = inttoptr i64 %1051 to ptr
  %1056 = load i64, ptr %1055, align 8
  %1057 = xor i64 %1056, -7046029254386353131
  %1058 = zext i64 %1054 to i128
  %1059 = zext i64 %1057 to i128
  %1060 = mul nuw i128 %1059, %1058
  %1061 = lshr i128 %1060, 64
  %1062 = xor i128 %1061, %1060
  %1063 = trunc i128 %1062 to i64
  %1064 = xor i64 %1050, %1063
  %1065 = add nsw i64 %1044, -1
  %1066 = add i64 %1045, 1
  %1067 = mul i64 %1064, -2960836687051489901
  %1068 = lshr i64 %1067, 49
  %1069 = and i64 %1068, %685
  %1070 = mul nuw nsw i64 %1069, 24
  %1071 = add nsw i64 %1070, %684
  %1072 = load <2 x i64>, ptr %1052, align 8
  %1073 = inttoptr i64 %1071 to ptr
  store <2 x i64> %1072, ptr %1073, align 8
  %1074 = load i64, ptr %1049, align 8
  %1075 = add i64 %1071, 16
  %1076 = inttoptr i64 %1075 to ptr
  store i64 %1074, ptr %1076, align 8
  %1077 = icmp samesign ugt i64 %1044, 1
  br i1 %1077, label %1043, label %978
1078:
  %1079 = phi i64 [ %1099, %1078 ], [ 0, %978 ]
  %1080 = mul nuw nsw i64 %1079, 24
  %1081 = add nsw i64 %1080, %130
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
  %1099 = add nuw nsw i64 %1079, 1
  %1100 = mul i64 %1098, -2960836687051489901
  %1101 = lshr i64 %1100, 49
  %1102 = and i64 %1101, %685
  %1103 = mul nuw nsw i64 %1102, 24
  %1104 = add nsw i64 %1103, %684
  %1105 = shl i64 %1079, 3
  %1106 = add i64 %1105, %683
  %1107 = inttoptr i64 %1106 to ptr
  store i64 %1104, ptr %1107, align 8
  %1108 = icmp eq i64 %430, %1099
  br i1 %1108, label %1109, label %1078
1109:
  %1110 = urem i64 %430, 60
  %1111 = icmp ne i64 %1110, 0
  %1112 = udiv i64 %430, 60
  %1113 = zext i1 %1111 to i64
  %1114 = add nuw nsw i64 %1112, %1113
  %1115 = icmp eq i64 %1114, 0
  br i1 %1115, label %1698, label %1116
1116:
  %1117 = sub nsw i64 64, %975
  br label %1118
1118:
  %1119 = phi i64 [ 0, %1116 ], [ %981, %980 ]
  %1120 = phi i64 [ %1114, %1116 ], [ %1122, %980 ]
  %1121 = phi i64 [ 0, %1116 ], [ %1123, %980 ]
  %1122 = add nsw i64 %1120, -1
  %1123 = add i64 %1121, 60
  %1124 = tail call i64 @llvm.smin.i64(i64 %1123, i64 %430)
  %1125 = sub i64 %1124, %1121
  %1126 = icmp slt i64 %1125, 1
  br i1 %1126, label %980, label %1127
1127:
  %1128 = phi i64 [ %1159, %1127 ], [ 0, %1118 ]
  %1129 = phi i64 [ %1131, %1127 ], [ %1125, %1118 ]
  %1130 = phi i64 [ %1132, %1127 ], [ %1121, %1118 ]
  %1131 = add nsw i64 %1129, -1
  %1132 = add i64 %1130, 1
  %1133 = shl i64 %1130, 3
  %1134 = add i64 %1133, %683
  %1135 = inttoptr i64 %1134 to ptr
  %1136 = load i64, ptr %1135, align 8
  %1137 = mul nsw i64 %1130, 24
  %1138 = add nsw i64 %1137, %130
  %1139 = inttoptr i64 %1138 to ptr
  %1140 = load <2 x i64>, ptr %1139, align 8
  %1141 = inttoptr i64 %1136 to ptr
  %1142 = load <2 x i64>, ptr %1141, align 8
  %1143 = icmp ne <2 x i64> %1140, %1142
  %1144 = bitcast <2 x i1> %1143 to i2
  %1145 = add i64 %1138, 16
  %1146 = inttoptr i64 %1145 to ptr
  %1147 = load i64, ptr %1146, align 8
  %1148 = add i64 %1136, 16
  %1149 = inttoptr i64 %1148 to ptr
  %1150 = load i64, ptr %1149, align 8
  %1151 = icmp ne i64 %1147, %1150
  %1152 = zext i1 %1151 to i2
  %1153 = or i2 %1152, %1144
  %1154 = icmp ne i2 %1153, 0
  %1155 = zext i1 %1154 to i64
  store <2 x i64> %1140, ptr %1141, align 8
  %1156 = load i64, ptr %1146, align 8
  store i64 %1156, ptr %1149, align 8
  %1157 = sub nsw i64 %1130, %1121
  %1158 = shl nuw i64 %1155, %1157
  %1159 = or i64 %1158, %1128
  %1160 = icmp samesign ugt i64 %1129, 1
  br i1 %1160, label %1127, label %983
1161:
  %1162 = load i64, ptr %19, align 8
  %1163 = load i64, ptr %35, align 8
  %1164 = load i64, ptr %36, align 8
  %1165 = sub i64 %432, %681
  %1166 = icmp slt i64 %1165, 1
  br i1 %1166, label %1203, label %1315
1167:
  %1168 = add nsw i64 %1316, -1
  %1169 = add i64 %1317, 1
  %1170 = mul i64 %1201, -2960836687051489901
  %1171 = lshr i64 %1170, 49
  %1172 = and i64 %1171, %685
  %1173 = shl nuw nsw i64 %1172, 5
  %1174 = add nsw i64 %1173, %684
  %1175 = inttoptr i64 %1319 to ptr
  %1176 = load <4 x i64>, ptr %1175, align 8
  %1177 = inttoptr i64 %1174 to ptr
  store <4 x i64> %1176, ptr %1177, align 8
  %1178 = icmp sgt i64 %1316, 1
  br i1 %1178, label %1315, label %1203
1179:
  %1180 = phi i64 [ -7046029254386353131, %1315 ], [ %1201, %1179 ]
  %1181 = phi i64 [ 2, %1315 ], [ %1183, %1179 ]
  %1182 = phi i64 [ 0, %1315 ], [ %1184, %1179 ]
  %1183 = add nsw i64 %1181, -1
  %1184 = add nuw nsw i64 %1182, 2
  %1185 = shl i64 %1182, 3
  %1186 = add i64 %1185, %1319
  %1187 = inttoptr i64 %1186 to ptr
  %1188 = load i64, ptr %1187, align 8
  %1189 = xor i64 %1188, -2960836687051489901
  %1190 = add i64 %1320, %1185
  %1191 = inttoptr i64 %1190 to ptr
  %1192 = load i64, ptr %1191, align 8
  %1193 = add nuw nsw i64 %1182, -7046029254386353131
  %1194 = xor i64 %1192, %1193
  %1195 = zext i64 %1189 to i128
  %1196 = zext i64 %1194 to i128
  %1197 = mul nuw i128 %1196, %1195
  %1198 = lshr i128 %1197, 64
  %1199 = xor i128 %1198, %1197
  %1200 = trunc i128 %1199 to i64
  %1201 = xor i64 %1180, %1200
  %1202 = icmp samesign ugt i64 %1181, 1
  br i1 %1202, label %1179, label %1167
1203:
  %1204 = icmp sgt i64 %430, 0
  br i1 %1204, label %1321, label %1698
1205:
  %1206 = add nuw nsw i64 %1322, 1
  %1207 = mul i64 %1238, -2960836687051489901
  %1208 = lshr i64 %1207, 49
  %1209 = and i64 %1208, %685
  %1210 = shl nuw nsw i64 %1209, 5
  %1211 = add nsw i64 %1210, %684
  %1212 = shl i64 %1322, 3
  %1213 = add i64 %1212, %683
  %1214 = inttoptr i64 %1213 to ptr
  store i64 %1211, ptr %1214, align 8
  %1215 = icmp eq i64 %430, %1206
  br i1 %1215, label %1240, label %1321
1216:
  %1217 = phi i64 [ -7046029254386353131, %1321 ], [ %1238, %1216 ]
  %1218 = phi i64 [ 2, %1321 ], [ %1220, %1216 ]
  %1219 = phi i64 [ 0, %1321 ], [ %1221, %1216 ]
  %1220 = add nsw i64 %1218, -1
  %1221 = add nuw nsw i64 %1219, 2
  %1222 = shl i64 %1219, 3
  %1223 = add i64 %1222, %1324
  %1224 = inttoptr i64 %1223 to ptr
  %1225 = load i64, ptr %1224, align 8
  %1226 = xor i64 %1225, -2960836687051489901
  %1227 = add i64 %1325, %1222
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
  br i1 %1239, label %1216, label %1205
1240:
  %1241 = urem i64 %430, 60
  %1242 = icmp ne i64 %1241, 0
  %1243 = udiv i64 %430, 60
  %1244 = zext i1 %1242 to i64
  %1245 = add nuw nsw i64 %1243, %1244
  %1246 = icmp eq i64 %1245, 0
  br i1 %1246, label %1698, label %1326
1247:
  %1248 = phi i64 [ %1329, %1250 ], [ %1329, %1328 ], [ %1291, %1260 ]
  %1249 = icmp sgt i64 %1330, 1
  br i1 %1249, label %1328, label %1698
1250:
  %1251 = icmp eq i64 %1359, 0
  br i1 %1251, label %1247, label %1252
1252:
  %1253 = phi i64 [ %1262, %1260 ], [ %1359, %1250 ]
  %1254 = phi i64 [ %1291, %1260 ], [ %1329, %1250 ]
  %1255 = tail call i64 @llvm.cttz.i64(i64 %1253, i1 true)
  %1256 = add nsw i64 %1255, %1331
  %1257 = shl nsw i64 %1256, 5
  %1258 = add nsw i64 %1257, %130
  %1259 = add i64 %1258, 8
  br label %1293
1260:
  %1261 = add nsw i64 %1253, -1
  %1262 = and i64 %1261, %1253
  %1263 = lshr i64 %1313, 32
  %1264 = xor i64 %1263, %1313
  %1265 = mul i64 %1264, -2960836687051489901
  %1266 = lshr i64 %1265, 32
  %1267 = xor i64 %1266, %1265
  %1268 = mul i64 %1267, -2960836687051489901
  %1269 = lshr i64 %1268, 32
  %1270 = xor i64 %1269, %1268
  %1271 = or i64 %1270, 4294967296
  %1272 = shl i64 %1254, 3
  %1273 = add i64 %1272, %682
  %1274 = inttoptr i64 %1273 to ptr
  store i64 %1271, ptr %1274, align 8
  %1275 = lshr i64 %1271, %1327
  %1276 = shl nsw i64 %1275, 6
  %1277 = add nsw i64 %1276, %1163
  %1278 = inttoptr i64 %1277 to ptr
  tail call void @llvm.prefetch.p0(ptr %1278, i32 0, i32 3, i32 1)
  %1279 = shl nsw i64 %1254, 5
  %1280 = add nsw i64 %1279, %130
  %1281 = inttoptr i64 %1258 to ptr
  %1282 = load <4 x i64>, ptr %1281, align 8
  %1283 = inttoptr i64 %1280 to ptr
  store <4 x i64> %1282, ptr %1283, align 8
  %1284 = shl i64 %1256, 2
  %1285 = add i64 %1284, %131
  %1286 = inttoptr i64 %1285 to ptr
  %1287 = load i32, ptr %1286, align 4
  %1288 = shl i64 %1254, 2
  %1289 = add i64 %1288, %131
  %1290 = inttoptr i64 %1289 to ptr
  store i32 %1287, ptr %1290, align 4
  %1291 = add nsw i64 %1254, 1
  %1292 = icmp eq i64 %1262, 0
  br i1 %1292, label %1247, label %1252
1293:
  %1294 = phi i64 [ -7046029254386353131, %1252 ], [ %1313, %1293 ]
  %1295 = phi i64 [ 2, %1252 ], [ %1297, %1293 ]
  %1296 = phi i64 [ 0, %1252 ], [ %1298, %1293 ]
  %1297 = add nsw i64 %1295, -1
  %1298 = add nuw nsw i64 %1296, 2
  %1299 = shl i64 %1296, 3
  %1300 = add i64 %1299, %1258
  %1301 = inttoptr i64 %1300 to ptr
  %1302 = load i64, ptr %1301, align 8
  %1303 = xor i64 %1302, -2960836687051489901
  %1304 = add i64 %1259, %1299
  %1305 = inttoptr i64 %1304 to ptr
  %1306 = load i64, ptr %1305, align 8
  %1307 = xor i64 %1306, %1294
  %1308 = zext i64 %1303 to i128
  %1309 = zext i64 %1307 to i128
  %1310 = mul nuw i128 %1309, %1308
  %1311 = lshr i128 %1310, 64
  %1312 = xor i128 %1311, %1310
  %1313 = trunc i128 %1312 to i64
  %1314 = icmp samesign ugt i64 %1295, 1
  br i1 %1314, label %1293, label %1260
1315:
  %1316 = phi i64 [ %1168, %1167 ], [ %1165, %1161 ]
  %1317 = phi i64 [ %1169, %1167 ], [ %681, %1161 ]
  %1318 = shl nsw i64 %1317, 5
  %1319 = add nsw i64 %1318, %1162
  %1320 = add i64 %1319, 8
  br label %1179
1321:
  %1322 = phi i64 [ %1206, %1205 ], [ 0, %1203 ]
  %1323 = shl nsw i64 %1322, 5
  %1324 = add nsw i64 %1323, %130
  %1325 = add i64 %1324, 8
  br label %1216
1326:
  %1327 = sub nsw i64 64, %1164
  br label %1328
1328:
  %1329 = phi i64 [ 0, %1326 ], [ %1248, %1247 ]
  %1330 = phi i64 [ %1245, %1326 ], [ %1332, %1247 ]
  %1331 = phi i64 [ 0, %1326 ], [ %1333, %1247 ]
  %1332 = add nsw i64 %1330, -1
  %1333 = add i64 %1331, 60
  %1334 = tail call i64 @llvm.smin.i64(i64 %1333, i64 %430)
  %1335 = sub i64 %1334, %1331
  %1336 = icmp slt i64 %1335, 1
  br i1 %1336, label %1247, label %1337
1337:
  %1338 = phi i64 [ %1359, %1337 ], [ 0, %1328 ]
  %1339 = phi i64 [ %1341, %1337 ], [ %1335, %1328 ]
  %1340 = phi i64 [ %1342, %1337 ], [ %1331, %1328 ]
  %1341 = add nsw i64 %1339, -1
  %1342 = add i64 %1340, 1
  %1343 = shl i64 %1340, 3
  %1344 = add i64 %1343, %683
  %1345 = inttoptr i64 %1344 to ptr
  %1346 = load i64, ptr %1345, align 8
  %1347 = shl nsw i64 %1340, 5
  %1348 = add nsw i64 %1347, %130
  %1349 = inttoptr i64 %1348 to ptr
  %1350 = load <4 x i64>, ptr %1349, align 8
  %1351 = inttoptr i64 %1346 to ptr
  %1352 = load <4 x i64>, ptr %1351, align 8
  %1353 = icmp ne <4 x i64> %1350, %1352
  %1354 = bitcast <4 x i1> %1353 to i4
  %1355 = icmp ne i4 %1354, 0
  %1356 = zext i1 %1355 to i64
  store <4 x i64> %1350, ptr %1351, align 8
  %1357 = sub nsw i64 %1340, %1331
  %1358 = shl nuw i64 %1356, %1357
  %1359 = or i64 %1358, %1338
  %1360 = icmp samesign ugt i64 %1339, 1
  br i1 %1360, label %1337, label %1250
1361:
  %1362 = shl i64 %433, 3
  %1363 = load i64, ptr %19, align 8
  %1364 = load i64, ptr %35, align 8
  %1365 = load i64, ptr %36, align 8
  %1366 = sub i64 %432, %681
  %1367 = icmp slt i64 %1366, 1
  br i1 %1367, label %1385, label %1368
1368:
  %1369 = and i64 %433, 1
  %1370 = icmp eq i64 %1369, 0
  %1371 = add nsw i64 %1362, -8
  %1372 = and i64 %433, 2
  %1373 = icmp eq i64 %1372, 0
  br label %1593
1374:
  %1375 = add i64 %1371, %1599
  %1376 = inttoptr i64 %1375 to ptr
  %1377 = load i64, ptr %1376, align 8
  %1378 = mul i64 %1377, -2960836687051489901
  %1379 = lshr i64 %1378, 49
  br label %1380
1380:
  %1381 = phi i64 [ %1379, %1374 ], [ 9861, %1593 ]
  %1382 = and i64 %1381, %685
  %1383 = mul i64 %1382, %1362
  %1384 = add nsw i64 %1383, %684
  br i1 %1373, label %1604, label %1600
1385:
  %1386 = icmp sgt i64 %430, 0
  br i1 %1386, label %1387, label %1698
1387:
  %1388 = and i64 %433, 1
  %1389 = icmp eq i64 %1388, 0
  %1390 = add nsw i64 %1362, -8
  %1391 = icmp slt i64 %433, 2
  %1392 = add nsw i64 %433, -1
  %1393 = and i64 %1392, -9223372036854775807
  %1394 = icmp eq i64 %1393, 1
  %1395 = lshr i64 %1392, 1
  %1396 = zext i1 %1394 to i64
  %1397 = add nuw nsw i64 %1395, %1396
  %1398 = icmp eq i64 %1397, 0
  %1399 = select i1 %1391, i1 true, i1 %1398
  br label %1614
1400:
  %1401 = add i64 %1618, %1390
  %1402 = inttoptr i64 %1401 to ptr
  %1403 = load i64, ptr %1402, align 8
  br label %1404
1404:
  %1405 = phi i64 [ %1403, %1400 ], [ -7046029254386353131, %1614 ]
  br i1 %1399, label %1406, label %1417
1406:
  %1407 = phi i64 [ %1405, %1404 ], [ %1441, %1419 ]
  %1408 = mul i64 %1407, -2960836687051489901
  %1409 = lshr i64 %1408, 49
  %1410 = and i64 %1409, %685
  %1411 = mul i64 %1410, %1362
  %1412 = add nsw i64 %1411, %684
  %1413 = shl i64 %1615, 3
  %1414 = add i64 %1413, %683
  %1415 = inttoptr i64 %1414 to ptr
  store i64 %1412, ptr %1415, align 8
  %1416 = icmp eq i64 %1616, %430
  br i1 %1416, label %1443, label %1614
1417:
  %1418 = add i64 %1618, 8
  br label %1419
1419:
  %1420 = phi i64 [ %1405, %1417 ], [ %1441, %1419 ]
  %1421 = phi i64 [ %1397, %1417 ], [ %1423, %1419 ]
  %1422 = phi i64 [ 0, %1417 ], [ %1424, %1419 ]
  %1423 = add nsw i64 %1421, -1
  %1424 = add nuw i64 %1422, 2
  %1425 = shl i64 %1422, 3
  %1426 = add i64 %1425, %1618
  %1427 = inttoptr i64 %1426 to ptr
  %1428 = load i64, ptr %1427, align 8
  %1429 = xor i64 %1428, -2960836687051489901
  %1430 = add i64 %1418, %1425
  %1431 = inttoptr i64 %1430 to ptr
  %1432 = load i64, ptr %1431, align 8
  %1433 = add i64 %1422, -7046029254386353131
  %1434 = xor i64 %1432, %1433
  %1435 = zext i64 %1429 to i128
  %1436 = zext i64 %1434 to i128
  %1437 = mul nuw i128 %1436, %1435
  %1438 = lshr i128 %1437, 64
  %1439 = xor i128 %1438, %1437
  %1440 = trunc i128 %1439 to i64
  %1441 = xor i64 %1420, %1440
  %1442 = icmp sgt i64 %1421, 1
  br i1 %1442, label %1419, label %1406
1443:
  %1444 = urem i64 %430, 60
  %1445 = icmp ne i64 %1444, 0
  %1446 = udiv i64 %430, 60
  %1447 = zext i1 %1445 to i64
  %1448 = add nuw nsw i64 %1446, %1447
  %1449 = icmp eq i64 %1448, 0
  br i1 %1449, label %1698, label %1619
1450:
  %1451 = phi i64 [ %1454, %1462 ], [ %1454, %1453 ], [ %1696, %1688 ]
  %1452 = icmp sgt i64 %1455, 1
  br i1 %1452, label %1453, label %1698
1453:
  %1454 = phi i64 [ 0, %1619 ], [ %1451, %1450 ]
  %1455 = phi i64 [ %1448, %1619 ], [ %1457, %1450 ]
  %1456 = phi i64 [ 0, %1619 ], [ %1458, %1450 ]
  %1457 = add nsw i64 %1455, -1
  %1458 = add i64 %1456, 60
  %1459 = tail call i64 @llvm.smin.i64(i64 %1458, i64 %430)
  %1460 = sub i64 %1459, %1456
  %1461 = icmp slt i64 %1460, 1
  br i1 %1461, label %1450, label %1633
1462:
  %1463 = icmp eq i64 %1577, 0
  br i1 %1463, label %1450, label %1579
1464:
  br i1 %1624, label %1465, label %1520
1465:
  %1466 = phi i64 [ %1495, %1465 ], [ 0, %1464 ]
  %1467 = phi i64 [ %1496, %1465 ], [ 0, %1464 ]
  %1468 = shl nsw i64 %1467, 3
  %1469 = add nsw i64 %1468, %1644
  %1470 = add nsw i64 %1468, %1642
  %1471 = inttoptr i64 %1469 to ptr
  %1472 = load <4 x i64>, ptr %1471, align 8
  %1473 = add i64 %1469, 32
  %1474 = inttoptr i64 %1473 to ptr
  %1475 = load <4 x i64>, ptr %1474, align 8
  %1476 = add i64 %1469, 64
  %1477 = inttoptr i64 %1476 to ptr
  %1478 = load <4 x i64>, ptr %1477, align 8
  %1479 = inttoptr i64 %1470 to ptr
  %1480 = load <4 x i64>, ptr %1479, align 8
  %1481 = add i64 %1470, 32
  %1482 = inttoptr i64 %1481 to ptr
  %1483 = load <4 x i64>, ptr %1482, align 8
  %1484 = add i64 %1470, 64
  %1485 = inttoptr i64 %1484 to ptr
  %1486 = load <4 x i64>, ptr %1485, align 8
  %1487 = icmp ne <4 x i64> %1472, %1480
  %1488 = icmp ne <4 x i64> %1475, %1483
  %1489 = or <4 x i1> %1487, %1488
  %1490 = icmp ne <4 x i64> %1478, %1486
  %1491 = or <4 x i1> %1489, %1490
  %1492 = bitcast <4 x i1> %1491 to i4
  %1493 = icmp ne i4 %1492, 0
  %1494 = zext i1 %1493 to i64
  %1495 = or i64 %1466, %1494
  %1496 = add nuw nsw i64 %1467, 12
  %1497 = icmp slt i64 %1496, %1623
  br i1 %1497, label %1465, label %1520
1498:
  br i1 %1622, label %1507, label %1499
1499:
  %1500 = inttoptr i64 %1644 to ptr
  %1501 = load <2 x i64>, ptr %1500, align 8
  %1502 = inttoptr i64 %1642 to ptr
  %1503 = load <2 x i64>, ptr %1502, align 8
  %1504 = icmp ne <2 x i64> %1501, %1503
  %1505 = bitcast <2 x i1> %1504 to i2
  %1506 = zext i2 %1505 to i64
  br label %1507
1507:
  %1508 = phi i64 [ 16, %1499 ], [ 0, %1498 ]
  %1509 = phi i64 [ %1506, %1499 ], [ 0, %1498 ]
  br i1 %1389, label %1552, label %1510
1510:
  %1511 = add i64 %1508, %1644
  %1512 = inttoptr i64 %1511 to ptr
  %1513 = load i64, ptr %1512, align 8
  %1514 = add i64 %1508, %1642
  %1515 = inttoptr i64 %1514 to ptr
  %1516 = load i64, ptr %1515, align 8
  %1517 = icmp ne i64 %1513, %1516
  %1518 = zext i1 %1517 to i64
  %1519 = or i64 %1509, %1518
  br label %1552
1520:
  %1521 = phi i64 [ 0, %1464 ], [ %1495, %1465 ]
  %1522 = add nsw i64 %1644, %1625
  %1523 = add nsw i64 %1642, %1625
  %1524 = inttoptr i64 %1522 to ptr
  %1525 = load <4 x i64>, ptr %1524, align 8
  %1526 = add i64 %1522, %1629
  %1527 = inttoptr i64 %1526 to ptr
  %1528 = load <4 x i64>, ptr %1527, align 8
  %1529 = add i64 %1522, %1630
  %1530 = inttoptr i64 %1529 to ptr
  %1531 = load <4 x i64>, ptr %1530, align 8
  %1532 = inttoptr i64 %1523 to ptr
  %1533 = load <4 x i64>, ptr %1532, align 8
  %1534 = add i64 %1523, %1629
  %1535 = inttoptr i64 %1534 to ptr
  %1536 = load <4 x i64>, ptr %1535, align 8
  %1537 = add i64 %1523, %1630
  %1538 = inttoptr i64 %1537 to ptr
  %1539 = load <4 x i64>, ptr %1538, align 8
  %1540 = inttoptr i64 %1644 to ptr
  %1541 = load <4 x i64>, ptr %1540, align 8
  %1542 = inttoptr i64 %1642 to ptr
  store <4 x i64> %1541, ptr %1542, align 8
  %1543 = icmp ne <4 x i64> %1525, %1533
  %1544 = icmp ne <4 x i64> %1528, %1536
  %1545 = or <4 x i1> %1543, %1544
  %1546 = icmp ne <4 x i64> %1531, %1539
  %1547 = or <4 x i1> %1545, %1546
  %1548 = bitcast <4 x i1> %1547 to i4
  %1549 = icmp ne i4 %1548, 0
  %1550 = zext i1 %1549 to i64
  %1551 = or i64 %1521, %1550
  br label %1552
1552:
  %1553 = phi i64 [ %1519, %1510 ], [ %1509, %1507 ], [ %1551, %1520 ]
  %1554 = phi i64 [ 0, %1510 ], [ 0, %1507 ], [ 4, %1520 ]
  %1555 = icmp ne i64 %1553, 0
  %1556 = zext i1 %1555 to i64
  br i1 %1622, label %1565, label %1557
1557:
  %1558 = shl nuw nsw i64 %1554, 3
  %1559 = add nsw i64 %1558, %1644
  %1560 = add nsw i64 %1558, %1642
  %1561 = inttoptr i64 %1559 to ptr
  %1562 = load <2 x i64>, ptr %1561, align 8
  %1563 = inttoptr i64 %1560 to ptr
  store <2 x i64> %1562, ptr %1563, align 8
  %1564 = or disjoint i64 %1554, 2
  br label %1565
1565:
  %1566 = phi i64 [ %1564, %1557 ], [ %1554, %1552 ]
  br i1 %1389, label %1574, label %1567
1567:
  %1568 = shl nuw nsw i64 %1566, 3
  %1569 = add i64 %1568, %1644
  %1570 = inttoptr i64 %1569 to ptr
  %1571 = load i64, ptr %1570, align 8
  %1572 = add i64 %1568, %1642
  %1573 = inttoptr i64 %1572 to ptr
  store i64 %1571, ptr %1573, align 8
  br label %1574
1574:
  %1575 = sub nsw i64 %1636, %1456
  %1576 = shl nuw i64 %1556, %1575
  %1577 = or i64 %1576, %1634
  %1578 = icmp samesign ugt i64 %1635, 1
  br i1 %1578, label %1633, label %1462
1579:
  %1580 = phi i64 [ %1696, %1688 ], [ %1454, %1462 ]
  %1581 = phi i64 [ %1585, %1688 ], [ %1577, %1462 ]
  %1582 = tail call i64 @llvm.cttz.i64(i64 %1581, i1 true)
  %1583 = add nsw i64 %1582, %1456
  %1584 = add nsw i64 %1581, -1
  %1585 = and i64 %1584, %1581
  %1586 = mul nsw i64 %1583, %1362
  %1587 = add nsw i64 %1586, %130
  br i1 %1389, label %1645, label %1588
1588:
  %1589 = add i64 %1587, %1390
  %1590 = inttoptr i64 %1589 to ptr
  %1591 = load i64, ptr %1590, align 8
  %1592 = xor i64 %1591, -7046029254386353131
  br label %1645
1593:
  %1594 = phi i64 [ %1366, %1368 ], [ %1596, %1612 ]
  %1595 = phi i64 [ %681, %1368 ], [ %1597, %1612 ]
  %1596 = add nsw i64 %1594, -1
  %1597 = add i64 %1595, 1
  %1598 = mul nsw i64 %1595, %1362
  %1599 = add nsw i64 %1598, %1363
  br i1 %1370, label %1380, label %1374
1600:
  %1601 = inttoptr i64 %1599 to ptr
  %1602 = load <2 x i64>, ptr %1601, align 8
  %1603 = inttoptr i64 %1384 to ptr
  store <2 x i64> %1602, ptr %1603, align 8
  br label %1604
1604:
  %1605 = phi i64 [ 16, %1600 ], [ 0, %1380 ]
  br i1 %1370, label %1612, label %1606
1606:
  %1607 = add i64 %1605, %1599
  %1608 = inttoptr i64 %1607 to ptr
  %1609 = load i64, ptr %1608, align 8
  %1610 = add i64 %1605, %1384
  %1611 = inttoptr i64 %1610 to ptr
  store i64 %1609, ptr %1611, align 8
  br label %1612
1612:
  %1613 = icmp samesign ugt i64 %1594, 1
  br i1 %1613, label %1593, label %1385
1614:
  %1615 = phi i64 [ 0, %1387 ], [ %1616, %1406 ]
  %1616 = add nuw nsw i64 %1615, 1
  %1617 = mul nsw i64 %1615, %1362
  %1618 = add nsw i64 %1617, %130
  br i1 %1389, label %1404, label %1400
1619:
  %1620 = icmp sgt i64 %433, 3
  %1621 = and i64 %433, 2
  %1622 = icmp eq i64 %1621, 0
  %1623 = tail call i64 @llvm.usub.sat.i64(i64 %433, i64 12)
  %1624 = icmp sgt i64 %1623, 0
  %1625 = shl nsw i64 %1623, 3
  %1626 = sub nsw i64 %433, %1623
  %1627 = add nsw i64 %1626, -4
  %1628 = shl i64 %1627, 2
  %1629 = and i64 %1628, -8
  %1630 = shl i64 %1627, 3
  %1631 = icmp slt i64 %433, 4
  %1632 = sub nsw i64 64, %1365
  br label %1453
1633:
  %1634 = phi i64 [ %1577, %1574 ], [ 0, %1453 ]
  %1635 = phi i64 [ %1637, %1574 ], [ %1460, %1453 ]
  %1636 = phi i64 [ %1638, %1574 ], [ %1456, %1453 ]
  %1637 = add nsw i64 %1635, -1
  %1638 = add i64 %1636, 1
  %1639 = shl i64 %1636, 3
  %1640 = add i64 %1639, %683
  %1641 = inttoptr i64 %1640 to ptr
  %1642 = load i64, ptr %1641, align 8
  %1643 = mul nsw i64 %1636, %1362
  %1644 = add nsw i64 %1643, %130
  br i1 %1620, label %1464, label %1498
1645:
  %1646 = phi i64 [ %1592, %1588 ], [ -7046029254386353131, %1579 ]
  %1647 = lshr i64 %1646, 32
  %1648 = xor i64 %1647, %1646
  %1649 = mul i64 %1648, -2960836687051489901
  %1650 = lshr i64 %1649, 32
  %1651 = xor i64 %1650, %1649
  %1652 = mul i64 %1651, -2960836687051489901
  %1653 = lshr i64 %1652, 32
  %1654 = xor i64 %1653, %1652
  %1655 = or i64 %1654, 4294967296
  %1656 = shl i64 %1580, 3
  %1657 = add i64 %1656, %682
  %1658 = inttoptr i64 %1657 to ptr
  store i64 %1655, ptr %1658, align 8
  %1659 = lshr i64 %1655, %1632
  %1660 = shl nsw i64 %1659, 6
  %1661 = add nsw i64 %1660, %1364
  %1662 = inttoptr i64 %1661 to ptr
  tail call void @llvm.prefetch.p0(ptr %1662, i32 0, i32 3, i32 1)
  %1663 = mul nsw i64 %1580, %1362
  %1664 = add nsw i64 %1663, %130
  br i1 %1631, label %1669, label %1665
1665:
  %1666 = inttoptr i64 %1587 to ptr
  %1667 = load <4 x i64>, ptr %1666, align 8
  %1668 = inttoptr i64 %1664 to ptr
  store <4 x i64> %1667, ptr %1668, align 8
  br label %1669
1669:
  %1670 = phi i64 [ 0, %1645 ], [ 4, %1665 ]
  br i1 %1622, label %1679, label %1671
1671:
  %1672 = shl nuw nsw i64 %1670, 3
  %1673 = add nsw i64 %1672, %1587
  %1674 = add nsw i64 %1672, %1664
  %1675 = inttoptr i64 %1673 to ptr
  %1676 = load <2 x i64>, ptr %1675, align 8
  %1677 = inttoptr i64 %1674 to ptr
  store <2 x i64> %1676, ptr %1677, align 8
  %1678 = or disjoint i64 %1670, 2
  br label %1679
1679:
  %1680 = phi i64 [ %1678, %1671 ], [ %1670, %1669 ]
  br i1 %1389, label %1688, label %1681
1681:
  %1682 = shl nuw nsw i64 %1680, 3
  %1683 = add i64 %1682, %1587
  %1684 = inttoptr i64 %1683 to ptr
  %1685 = load i64, ptr %1684, align 8
  %1686 = add i64 %1682, %1664
  %1687 = inttoptr i64 %1686 to ptr
  store i64 %1685, ptr %1687, align 8
  br label %1688
1688:
  %1689 = shl i64 %1583, 2
  %1690 = add i64 %1689, %131
  %1691 = inttoptr i64 %1690 to ptr
  %1692 = load i32, ptr %1691, align 4
  %1693 = shl i64 %1580, 2
  %1694 = add i64 %1693, %131
  %1695 = inttoptr i64 %1694 to ptr
  store i32 %1692, ptr %1695, align 4
  %1696 = add nsw i64 %1580, 1
  %1697 = icmp eq i64 %1585, 0
  br i1 %1697, label %1450, label %1579
1698:
  %1699 = phi i64 [ 0, %1385 ], [ %818, %817 ], [ %430, %449 ], [ %695, %694 ], [ %981, %980 ], [ 0, %770 ], [ 0, %692 ], [ 0, %930 ], [ 0, %815 ], [ 0, %1109 ], [ 0, %978 ], [ 0, %1240 ], [ 0, %1203 ], [ %430, %455 ], [ 0, %1443 ], [ %430, %661 ], [ %1451, %1450 ], [ %1248, %1247 ]
  store i64 %1699, ptr %28, align 8
  store i64 %432, ptr %5, align 8
  %1700 = load i64, ptr %7, align 8
  %1701 = sub nsw i64 %1700, %428
  store i64 %1701, ptr %7, align 8
  %1702 = load i64, ptr %37, align 8
  %1703 = add nsw i64 %1702, %429
  store i64 %1703, ptr %37, align 8
  br label %1743
1704:
  %1705 = phi i64 [ %1713, %1704 ], [ 4, %351 ]
  %1706 = phi i64 [ %1705, %1704 ], [ 0, %351 ]
  %1707 = shl nsw i64 %1706, 3
  %1708 = add nsw i64 %1707, %159
  %1709 = add nsw i64 %1707, %358
  %1710 = inttoptr i64 %1708 to ptr
  %1711 = load <4 x i64>, ptr %1710, align 8
  %1712 = inttoptr i64 %1709 to ptr
  store <4 x i64> %1711, ptr %1712, align 8
  %1713 = add nuw nsw i64 %1705, 4
  %1714 = icmp sgt i64 %1713, %339
  br i1 %1714, label %1715, label %1704
1715:
  %1716 = phi i64 [ 0, %351 ], [ %1705, %1704 ]
  %1717 = and i64 %339, 2
  %1718 = icmp eq i64 %1717, 0
  br i1 %1718, label %1727, label %1719
1719:
  %1720 = shl nsw i64 %1716, 3
  %1721 = add nsw i64 %1720, %159
  %1722 = add nsw i64 %1720, %358
  %1723 = inttoptr i64 %1721 to ptr
  %1724 = load <2 x i64>, ptr %1723, align 8
  %1725 = inttoptr i64 %1722 to ptr
  store <2 x i64> %1724, ptr %1725, align 8
  %1726 = or disjoint i64 %1716, 2
  br label %1727
1727:
  %1728 = phi i64 [ %1726, %1719 ], [ %1716, %1715 ]
  br i1 %341, label %1736, label %1729
1729:
  %1730 = shl i64 %1728, 3
  %1731 = add i64 %1730, %159
  %1732 = inttoptr i64 %1731 to ptr
  %1733 = load i64, ptr %1732, align 8
  %1734 = add i64 %1730, %358
  %1735 = inttoptr i64 %1734 to ptr
  store i64 %1733, ptr %1735, align 8
  br label %1736
1736:
  store i64 0, ptr %3, align 8
  call fastcc void @1(ptr %3, ptr nonnull %0, i64 %161, i64 %163)
  %1737 = load i64, ptr %3, align 8
  br label %394
1738:
  %1739 = load i64, ptr %8, align 8
  %1740 = inttoptr i64 %1739 to ptr
  %1741 = load i64, ptr %1740, align 8
  %1742 = icmp eq i64 %1741, 0
  br i1 %1742, label %144, label %426
1743:
  %1744 = phi i64 [ %1699, %1698 ], [ 0, %426 ]
  %1745 = phi i64 [ %431, %1698 ], [ 1, %426 ]
  %1746 = load i64, ptr %17, align 8
  %1747 = load i64, ptr %18, align 8
  store ptr null, ptr %4, align 8
  call fastcc void @0(ptr %4, ptr nonnull %0, i64 %1746, i64 %1747, i64 %1744)
  %1748 = load i64, ptr %30, align 8
  %1749 = icmp eq i64 %1748, 0
  br i1 %1749, label %1981, label %1750
1750:
  %1751 = load i64, ptr %5, align 8
  %1752 = load i64, ptr %28, align 8
  %1753 = inttoptr i64 %1748 to ptr
  %1754 = load i64, ptr %1753, align 8
  %1755 = add i64 %1748, 128
  %1756 = inttoptr i64 %1755 to ptr
  %1757 = atomicrmw add ptr %1756, i64 %1752 acq_rel, align 8
  %1758 = add nsw i64 %1757, %1752
  %1759 = sub nsw i64 %1751, %1754
  %1760 = tail call i64 @llvm.smax.i64(i64 %1759, i64 %1758)
  %1761 = add i64 %1748, 8
  %1762 = inttoptr i64 %1761 to ptr
  %1763 = load i64, ptr %1762, align 8
  %1764 = icmp sgt i64 %1760, %1763
  br i1 %1764, label %1981, label %1765
1765:
  %1766 = sub i64 %1751, %47
  %1767 = icmp slt i64 %1766, 1
  br i1 %1767, label %1956, label %1768
1768:
  %1769 = add i64 %1748, 16
  %1770 = inttoptr i64 %1769 to ptr
  %1771 = add i64 %1748, 24
  %1772 = inttoptr i64 %1771 to ptr
  %1773 = add i64 %1748, 32
  %1774 = inttoptr i64 %1773 to ptr
  br label %1960
1775:
  %1776 = phi i64 [ %1979, %1968 ], [ %1961, %1960 ]
  %1777 = phi i64 [ %1978, %1968 ], [ %1962, %1960 ]
  %1778 = load i64, ptr %18, align 8
  %1779 = shl i64 %1776, 2
  %1780 = add i64 %1778, %1779
  %1781 = inttoptr i64 %1780 to ptr
  %1782 = load i32, ptr %1781, align 4
  %1783 = zext i32 %1782 to i64
  %1784 = icmp eq i64 %1964, %1783
  br i1 %1784, label %1785, label %1941
1785:
  %1786 = load i64, ptr %17, align 8
  %1787 = load i64, ptr %0, align 8
  %1788 = shl i64 %1776, 3
  %1789 = mul i64 %1787, %1788
  %1790 = add nsw i64 %1789, %1786
  %1791 = load i64, ptr %32, align 8
  %1792 = add i64 %1791, %1788
  %1793 = inttoptr i64 %1792 to ptr
  %1794 = load i64, ptr %1793, align 8
  %1795 = load i64, ptr %38, align 8
  %1796 = add i64 %1795, %1788
  %1797 = inttoptr i64 %1796 to ptr
  %1798 = load i64, ptr %1797, align 8
  %1799 = inttoptr i64 %1798 to ptr
  %1800 = load atomic i64, ptr %1799 acquire, align 8
  %1801 = and i64 %1800, 4294967295
  %1802 = icmp eq i64 %1801, 0
  br i1 %1802, label %1968, label %1803
1803:
  %1804 = inttoptr i64 %1790 to ptr
  br label %1805
1805:
  %1806 = phi i64 [ %1801, %1803 ], [ %1840, %1829 ]
  %1807 = phi i64 [ %1800, %1803 ], [ %1839, %1829 ]
  %1808 = phi i64 [ %1798, %1803 ], [ %1837, %1829 ]
  %1809 = xor i64 %1807, %1794
  %1810 = icmp ult i64 %1809, 4294967296
  br i1 %1810, label %1811, label %1829
1811:
  %1812 = load i64, ptr %0, align 8
  %1813 = shl nsw i64 %1812, 3
  %1814 = icmp samesign ult i64 %1806, 4026531841
  br i1 %1814, label %1815, label %1820
1815:
  %1816 = load i64, ptr %19, align 8
  %1817 = add nsw i64 %1806, -1
  %1818 = mul nsw i64 %1813, %1817
  %1819 = add nsw i64 %1816, %1818
  br label %1825
1820:
  %1821 = add nsw i64 %1806, -4026531841
  %1822 = add nsw i64 %1813, 8
  %1823 = mul nsw i64 %1822, %1821
  %1824 = add nsw i64 %1823, 8
  br label %1825
1825:
  %1826 = phi i64 [ %1819, %1815 ], [ %1824, %1820 ]
  %1827 = load i64, ptr %29, align 8
  %1828 = icmp sgt i64 %1827, 3
  br i1 %1828, label %1842, label %1913
1829:
  %1830 = load i64, ptr %35, align 8
  %1831 = add nsw i64 %1808, 8
  %1832 = sub i64 %1831, %1830
  %1833 = load i64, ptr %36, align 8
  %1834 = shl i64 64, %1833
  %1835 = add nsw i64 %1834, -1
  %1836 = and i64 %1835, %1832
  %1837 = add nsw i64 %1836, %1830
  %1838 = inttoptr i64 %1837 to ptr
  %1839 = load atomic i64, ptr %1838 acquire, align 8
  %1840 = and i64 %1839, 4294967295
  %1841 = icmp eq i64 %1840, 0
  br i1 %1841, label %1968, label %1805
1842:
  %1843 = tail call i64 @llvm.usub.sat.i64(i64 %1827, i64 12)
  %1844 = icmp samesign ult i64 %1827, 13
  br i1 %1844, label %1878, label %1845
1845:
  %1846 = phi i64 [ %1875, %1845 ], [ 0, %1842 ]
  %1847 = phi i64 [ %1876, %1845 ], [ 0, %1842 ]
  %1848 = shl nsw i64 %1847, 3
  %1849 = add nsw i64 %1848, %1826
  %1850 = add nsw i64 %1848, %1790
  %1851 = inttoptr i64 %1849 to ptr
  %1852 = load <4 x i64>, ptr %1851, align 8
  %1853 = add i64 %1849, 32
  %1854 = inttoptr i64 %1853 to ptr
  %1855 = load <4 x i64>, ptr %1854, align 8
  %1856 = add i64 %1849, 64
  %1857 = inttoptr i64 %1856 to ptr
  %1858 = load <4 x i64>, ptr %1857, align 8
  %1859 = inttoptr i64 %1850 to ptr
  %1860 = load <4 x i64>, ptr %1859, align 8
  %1861 = add i64 %1850, 32
  %1862 = inttoptr i64 %1861 to ptr
  %1863 = load <4 x i64>, ptr %1862, align 8
  %1864 = add i64 %1850, 64
  %1865 = inttoptr i64 %1864 to ptr
  %1866 = load <4 x i64>, ptr %1865, align 8
  %1867 = icmp ne <4 x i64> %1852, %1860
  %1868 = icmp ne <4 x i64> %1855, %1863
  %1869 = or <4 x i1> %1867, %1868
  %1870 = icmp ne <4 x i64> %1858, %1866
  %1871 = or <4 x i1> %1869, %1870
  %1872 = bitcast <4 x i1> %1871 to i4
  %1873 = icmp ne i4 %1872, 0
  %1874 = zext i1 %1873 to i64
  %1875 = or i64 %1846, %1874
  %1876 = add nuw nsw i64 %1847, 12
  %1877 = icmp slt i64 %1876, %1843
  br i1 %1877, label %1845, label %1878
1878:
  %1879 = phi i64 [ 0, %1842 ], [ %1875, %1845 ]
  %1880 = shl nsw i64 %1843, 3
  %1881 = add nsw i64 %1880, %1826
  %1882 = add nsw i64 %1880, %1790
  %1883 = sub nsw i64 %1827, %1843
  %1884 = add nsw i64 %1883, -4
  %1885 = inttoptr i64 %1881 to ptr
  %1886 = load <4 x i64>, ptr %1885, align 8
  %1887 = shl i64 %1884, 2
  %1888 = and i64 %1887, -8
  %1889 = add i64 %1888, %1881
  %1890 = inttoptr i64 %1889 to ptr
  %1891 = load <4 x i64>, ptr %1890, align 8
  %1892 = shl i64 %1884, 3
  %1893 = add i64 %1892, %1881
  %1894 = inttoptr i64 %1893 to ptr
  %1895 = load <4 x i64>, ptr %1894, align 8
  %1896 = inttoptr i64 %1882 to ptr
  %1897 = load <4 x i64>, ptr %1896, align 8
  %1898 = add i64 %1888, %1882
  %1899 = inttoptr i64 %1898 to ptr
  %1900 = load <4 x i64>, ptr %1899, align 8
  %1901 = add i64 %1892, %1882
  %1902 = inttoptr i64 %1901 to ptr
  %1903 = load <4 x i64>, ptr %1902, align 8
  %1904 = icmp ne <4 x i64> %1886, %1897
  %1905 = icmp ne <4 x i64> %1891, %1900
  %1906 = or <4 x i1> %1904, %1905
  %1907 = icmp ne <4 x i64> %1895, %1903
  %1908 = or <4 x i1> %1906, %1907
  %1909 = bitcast <4 x i1> %1908 to i4
  %1910 = icmp ne i4 %1909, 0
  %1911 = zext i1 %1910 to i64
  %1912 = or i64 %1879, %1911
  br label %1938
1913:
  %1914 = and i64 %1827, 2
  %1915 = icmp eq i64 %1914, 0
  br i1 %1915, label %1923, label %1916
1916:
  %1917 = inttoptr i64 %1826 to ptr
  %1918 = load <2 x i64>, ptr %1917, align 8
  %1919 = load <2 x i64>, ptr %1804, align 8
  %1920 = icmp ne <2 x i64> %1918, %1919
  %1921 = bitcast <2 x i1> %1920 to i2
  %1922 = zext i2 %1921 to i64
  br label %1923
1923:
  %1924 = phi i64 [ 16, %1916 ], [ 0, %1913 ]
  %1925 = phi i64 [ %1922, %1916 ], [ 0, %1913 ]
  %1926 = and i64 %1827, 1
  %1927 = icmp eq i64 %1926, 0
  br i1 %1927, label %1938, label %1928
1928:
  %1929 = add i64 %1924, %1826
  %1930 = inttoptr i64 %1929 to ptr
  %1931 = load i64, ptr %1930, align 8
  %1932 = add i64 %1924, %1790
  %1933 = inttoptr i64 %1932 to ptr
  %1934 = load i64, ptr %1933, align 8
  %1935 = icmp ne i64 %1931, %1934
  %1936 = zext i1 %1935 to i64
  %1937 = or i64 %1925, %1936
  br label %1938
1938:
  %1939 = phi i64 [ %1912, %1878 ], [ %1937, %1928 ], [ %1925, %1923 ]
  %1940 = icmp eq i64 %1939, 0
  br i1 %1940, label %1968, label %1829
1941:
  %1942 = phi i64 [ %1962, %1960 ], [ %1777, %1775 ], [ %1978, %1968 ]
  %1943 = phi i64 [ %1961, %1960 ], [ %1776, %1775 ], [ %1752, %1968 ]
  %1944 = load i64, ptr %1772, align 8
  %1945 = sub nsw i64 %1964, %1754
  %1946 = trunc i64 %1962 to i32
  %1947 = shl i64 %1945, 2
  %1948 = add i64 %1944, %1947
  %1949 = inttoptr i64 %1948 to ptr
  store i32 %1946, ptr %1949, align 4
  %1950 = load i64, ptr %1774, align 8
  %1951 = sub nsw i64 %1942, %1962
  %1952 = trunc i64 %1951 to i32
  %1953 = add i64 %1950, %1947
  %1954 = inttoptr i64 %1953 to ptr
  store i32 %1952, ptr %1954, align 4
  %1955 = icmp sgt i64 %1963, 1
  br i1 %1955, label %1960, label %1956
1956:
  %1957 = add i64 %1748, 136
  %1958 = inttoptr i64 %1957 to ptr
  %1959 = atomicrmw add ptr %1958, i64 %1766 acq_rel, align 8
  br label %1981
1960:
  %1961 = phi i64 [ 0, %1768 ], [ %1943, %1941 ]
  %1962 = phi i64 [ %1757, %1768 ], [ %1942, %1941 ]
  %1963 = phi i64 [ %1766, %1768 ], [ %1965, %1941 ]
  %1964 = phi i64 [ %47, %1768 ], [ %1966, %1941 ]
  %1965 = add nsw i64 %1963, -1
  %1966 = add i64 %1964, 1
  %1967 = icmp slt i64 %1961, %1752
  br i1 %1967, label %1775, label %1941
1968:
  %1969 = phi i64 [ %1800, %1785 ], [ %1839, %1829 ], [ %1807, %1938 ]
  %1970 = phi i64 [ 0, %1785 ], [ 0, %1829 ], [ %1806, %1938 ]
  %1971 = load i64, ptr %1770, align 8
  %1972 = trunc i64 %1969 to i32
  %1973 = shl i64 %1777, 2
  %1974 = add i64 %1971, %1973
  %1975 = inttoptr i64 %1974 to ptr
  store i32 %1972, ptr %1975, align 4
  %1976 = icmp ne i64 %1970, %1966
  %1977 = zext i1 %1976 to i64
  %1978 = add nsw i64 %1777, %1977
  %1979 = add i64 %1776, 1
  %1980 = icmp eq i64 %1979, %1752
  br i1 %1980, label %1941, label %1775
1981:
  %1982 = load i64, ptr %39, align 8
  %1983 = icmp eq i64 %1982, 0
  br i1 %1983, label %1984, label %1987
1984:
  %1985 = phi i64 [ 0, %96 ], [ %1745, %1981 ]
  %1986 = icmp eq i64 %1985, 0
  br i1 %1986, label %46, label %1987
1987:
  %1988 = phi i64 [ %1985, %1984 ], [ 2, %50 ], [ 2, %55 ], [ 2, %60 ], [ 2, %64 ], [ 2, %67 ], [ 3, %115 ], [ 1, %107 ], [ 5, %1981 ], [ 1, %110 ]
  ret i64 %1988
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
  %67 = phi i64 [ %96, %66 ], [ 0, %65 ]
  %68 = phi i64 [ %97, %66 ], [ 0, %65 ]
  %69 = shl nsw i64 %68, 3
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
  %96 = or i64 %67, %95
  %97 = add nuw nsw i64 %68, 12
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
  %158 = phi i64 [ -1, %4 ], [ %144, %154 ], [ -2, %52 ], [ -1, %143 ], [ -1, %40 ]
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
  %84 = phi i64 [ %113, %83 ], [ 0, %82 ]
  %85 = phi i64 [ %114, %83 ], [ 0, %82 ]
  %86 = shl nsw i64 %85, 3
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
  %113 = or i64 %84, %112
  %114 = add nuw nsw i64 %85, 12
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
  %10 = getelementptr i8, ptr %0, i64 392
  %11 = getelementptr i8, ptr %0, i64 120
  %12 = getelementptr i8, ptr %0, i64 128
  %13 = getelementptr i8, ptr %0, i64 432
  %14 = getelementptr i8, ptr %0, i64 256
  %15 = getelementptr i8, ptr %0, i64 96
  %16 = getelementptr i8, ptr %0, i64 104
  %17 = getelementptr i8, ptr %0, i64 144
  %18 = load i64, ptr %9, align 8
  br label %19
19:
  %20 = phi i64 [ %278, %273 ], [ %18, %5 ]
  %21 = icmp slt i64 %20, %4
  br i1 %21, label %22, label %281
22:
  %23 = load i64, ptr %10, align 8
  %24 = inttoptr i64 %23 to ptr
  %25 = load i64, ptr %24, align 8
  %26 = icmp eq i64 %25, 0
  br i1 %26, label %27, label %281
27:
  %28 = load i64, ptr %11, align 8
  %29 = add nsw i64 %28, %8
  %30 = load i64, ptr %12, align 8
  %31 = icmp sgt i64 %29, %30
  br i1 %31, label %281, label %32
32:
  %33 = sub i64 %4, %20
  %34 = tail call i64 @llvm.smin.i64(i64 %33, i64 %8)
  %35 = load i64, ptr %0, align 8
  %36 = shl i64 %20, 3
  %37 = mul i64 %36, %35
  %38 = add nsw i64 %37, %2
  %39 = load i64, ptr %13, align 8
  %40 = load i64, ptr %14, align 8
  %41 = load i64, ptr %15, align 8
  %42 = load i64, ptr %16, align 8
  %43 = icmp sgt i64 %39, 4
  %44 = add i64 %39, -5
  %45 = icmp ult i64 %44, 8
  %46 = icmp slt i64 %34, 1
  br i1 %45, label %47, label %53
47:
  br i1 %46, label %273, label %48
48:
  %49 = add nsw i64 %39, -4
  %50 = shl nuw nsw i64 %49, 2
  %51 = and i64 %50, 9223372036854775800
  %52 = shl nuw nsw i64 %49, 3
  br label %202
53:
  br i1 %46, label %273, label %54
54:
  %55 = add nsw i64 %39, -1
  %56 = icmp slt i64 %39, 2
  %57 = and i64 %55, -9223372036854775807
  %58 = icmp eq i64 %57, 1
  %59 = icmp ugt i64 %55, 1
  %60 = zext i1 %59 to i64
  %61 = zext i1 %58 to i64
  %62 = add nuw nsw i64 %61, %60
  %63 = and i64 %39, 1
  %64 = icmp eq i64 %63, 0
  %65 = shl i64 %55, 3
  %66 = tail call i64 @llvm.usub.sat.i64(i64 %39, i64 12)
  %67 = icmp sgt i64 %66, 0
  %68 = shl nsw i64 %66, 3
  %69 = sub nsw i64 %39, %66
  %70 = shl i64 %69, 2
  %71 = and i64 %70, -8
  %72 = add i64 %71, -16
  %73 = shl i64 %39, 3
  %74 = add i64 %73, -32
  %75 = icmp eq i64 %62, 0
  %76 = select i1 %56, i1 true, i1 %75
  br label %247
77:
  br i1 %67, label %78, label %120
78:
  %79 = phi i64 [ %117, %78 ], [ -7046029254386353131, %77 ]
  %80 = phi i64 [ %118, %78 ], [ 0, %77 ]
  %81 = shl nsw i64 %80, 3
  %82 = add nsw i64 %81, %252
  %83 = inttoptr i64 %82 to ptr
  %84 = load <8 x i32>, ptr %83, align 8
  %85 = add i64 %82, 32
  %86 = inttoptr i64 %85 to ptr
  %87 = load <8 x i32>, ptr %86, align 8
  %88 = add i64 %82, 64
  %89 = inttoptr i64 %88 to ptr
  %90 = load <8 x i32>, ptr %89, align 8
  %91 = add <8 x i32> %84, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %92 = bitcast <8 x i32> %91 to <4 x i64>
  %93 = bitcast <8 x i32> %91 to <4 x i64>
  %94 = and <4 x i64> %93, splat (i64 4294967295)
  %95 = lshr <4 x i64> %92, splat (i64 32)
  %96 = mul nuw <4 x i64> %94, %95
  %97 = add <8 x i32> %87, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %98 = bitcast <8 x i32> %97 to <4 x i64>
  %99 = bitcast <8 x i32> %97 to <4 x i64>
  %100 = and <4 x i64> %99, splat (i64 4294967295)
  %101 = lshr <4 x i64> %98, splat (i64 32)
  %102 = mul nuw <4 x i64> %100, %101
  %103 = add <8 x i32> %90, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %104 = bitcast <8 x i32> %103 to <4 x i64>
  %105 = bitcast <8 x i32> %103 to <4 x i64>
  %106 = and <4 x i64> %105, splat (i64 4294967295)
  %107 = lshr <4 x i64> %104, splat (i64 32)
  %108 = mul nuw <4 x i64> %106, %107
  %109 = add <4 x i64> %102, %96
  %110 = add <4 x i64> %109, %108
  %111 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %110)
  %112 = xor i64 %111, %79
  %113 = zext i64 %112 to i128
  %114 = mul nuw i128 %113, 15485907386658061715
  %115 = lshr i128 %114, 64
  %116 = xor i128 %115, %114
  %117 = trunc i128 %116 to i64
  %118 = add nuw nsw i64 %80, 12
  %119 = icmp slt i64 %118, %66
  br i1 %119, label %78, label %120
120:
  %121 = phi i64 [ -7046029254386353131, %77 ], [ %117, %78 ]
  %122 = add nsw i64 %252, %68
  %123 = inttoptr i64 %122 to ptr
  %124 = load <8 x i32>, ptr %123, align 8
  %125 = add i64 %72, %122
  %126 = inttoptr i64 %125 to ptr
  %127 = load <8 x i32>, ptr %126, align 8
  %128 = add i64 %74, %252
  %129 = inttoptr i64 %128 to ptr
  %130 = load <8 x i32>, ptr %129, align 8
  %131 = add <8 x i32> %124, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %132 = bitcast <8 x i32> %131 to <4 x i64>
  %133 = bitcast <8 x i32> %131 to <4 x i64>
  %134 = and <4 x i64> %133, splat (i64 4294967295)
  %135 = lshr <4 x i64> %132, splat (i64 32)
  %136 = mul nuw <4 x i64> %134, %135
  %137 = add <8 x i32> %127, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %138 = bitcast <8 x i32> %137 to <4 x i64>
  %139 = bitcast <8 x i32> %137 to <4 x i64>
  %140 = and <4 x i64> %139, splat (i64 4294967295)
  %141 = lshr <4 x i64> %138, splat (i64 32)
  %142 = mul nuw <4 x i64> %140, %141
  %143 = add <8 x i32> %130, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %144 = bitcast <8 x i32> %143 to <4 x i64>
  %145 = bitcast <8 x i32> %143 to <4 x i64>
  %146 = and <4 x i64> %145, splat (i64 4294967295)
  %147 = lshr <4 x i64> %144, splat (i64 32)
  %148 = mul nuw <4 x i64> %146, %147
  %149 = add <4 x i64> %142, %136
  %150 = add <4 x i64> %149, %148
  %151 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %150)
  %152 = xor i64 %151, %121
  %153 = zext i64 %152 to i128
  %154 = mul nuw i128 %153, 15485907386658061715
  %155 = lshr i128 %154, 64
  %156 = xor i128 %155, %154
  %157 = trunc i128 %156 to i64
  br label %253
158:
  br i1 %76, label %159, label %176
159:
  %160 = phi i64 [ -7046029254386353131, %158 ], [ %198, %178 ]
  br i1 %64, label %166, label %161
161:
  %162 = add i64 %252, %65
  %163 = inttoptr i64 %162 to ptr
  %164 = load i64, ptr %163, align 8
  %165 = xor i64 %164, %160
  br label %166
166:
  %167 = phi i64 [ %165, %161 ], [ %160, %159 ]
  %168 = lshr i64 %167, 32
  %169 = xor i64 %168, %167
  %170 = mul i64 %169, -2960836687051489901
  %171 = lshr i64 %170, 32
  %172 = xor i64 %171, %170
  %173 = mul i64 %172, -2960836687051489901
  %174 = lshr i64 %173, 32
  %175 = xor i64 %174, %173
  br label %253
176:
  %177 = add i64 %252, 8
  br label %178
178:
  %179 = phi i64 [ -7046029254386353131, %176 ], [ %198, %178 ]
  %180 = phi i64 [ 0, %176 ], [ %183, %178 ]
  %181 = phi i64 [ %62, %176 ], [ %182, %178 ]
  %182 = add nsw i64 %181, -1
  %183 = add nuw nsw i64 %180, 2
  %184 = shl i64 %180, 3
  %185 = add i64 %184, %252
  %186 = inttoptr i64 %185 to ptr
  %187 = load i64, ptr %186, align 8
  %188 = xor i64 %187, -2960836687051489901
  %189 = add i64 %177, %184
  %190 = inttoptr i64 %189 to ptr
  %191 = load i64, ptr %190, align 8
  %192 = xor i64 %191, %179
  %193 = zext i64 %188 to i128
  %194 = zext i64 %192 to i128
  %195 = mul nuw i128 %194, %193
  %196 = lshr i128 %195, 64
  %197 = xor i128 %196, %195
  %198 = trunc i128 %197 to i64
  %199 = icmp sgt i64 %181, 1
  br i1 %199, label %178, label %159
200:
  %201 = sub nsw i64 64, %42
  br label %259
202:
  %203 = phi i64 [ 0, %48 ], [ %204, %202 ]
  %204 = add nuw nsw i64 %203, 1
  %205 = shl i64 %203, 3
  %206 = mul nsw i64 %205, %35
  %207 = add nsw i64 %206, %38
  %208 = inttoptr i64 %207 to ptr
  %209 = load <8 x i32>, ptr %208, align 8
  %210 = add i64 %207, %51
  %211 = inttoptr i64 %210 to ptr
  %212 = load <8 x i32>, ptr %211, align 8
  %213 = add i64 %207, %52
  %214 = inttoptr i64 %213 to ptr
  %215 = load <8 x i32>, ptr %214, align 8
  %216 = add <8 x i32> %209, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %217 = bitcast <8 x i32> %216 to <4 x i64>
  %218 = bitcast <8 x i32> %216 to <4 x i64>
  %219 = and <4 x i64> %218, splat (i64 4294967295)
  %220 = lshr <4 x i64> %217, splat (i64 32)
  %221 = mul nuw <4 x i64> %219, %220
  %222 = add <8 x i32> %212, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %223 = bitcast <8 x i32> %222 to <4 x i64>
  %224 = bitcast <8 x i32> %222 to <4 x i64>
  %225 = and <4 x i64> %224, splat (i64 4294967295)
  %226 = lshr <4 x i64> %223, splat (i64 32)
  %227 = mul nuw <4 x i64> %225, %226
  %228 = add <8 x i32> %215, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %229 = bitcast <8 x i32> %228 to <4 x i64>
  %230 = bitcast <8 x i32> %228 to <4 x i64>
  %231 = and <4 x i64> %230, splat (i64 4294967295)
  %232 = lshr <4 x i64> %229, splat (i64 32)
  %233 = mul nuw <4 x i64> %231, %232
  %234 = add <4 x i64> %227, %221
  %235 = add <4 x i64> %234, %233
  %236 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %235)
  %237 = xor i64 %236, -7046029254386353131
  %238 = zext i64 %237 to i128
  %239 = mul nuw i128 %238, 15485907386658061715
  %240 = lshr i128 %239, 64
  %241 = xor i128 %240, %239
  %242 = trunc i128 %241 to i64
  %243 = or i64 %242, 4294967296
  %244 = add i64 %205, %40
  %245 = inttoptr i64 %244 to ptr
  store i64 %243, ptr %245, align 8
  %246 = icmp eq i64 %204, %34
  br i1 %246, label %200, label %202
247:
  %248 = phi i64 [ 0, %54 ], [ %249, %253 ]
  %249 = add nuw nsw i64 %248, 1
  %250 = shl i64 %248, 3
  %251 = mul nsw i64 %250, %35
  %252 = add nsw i64 %251, %38
  br i1 %43, label %77, label %158
253:
  %254 = phi i64 [ %157, %120 ], [ %175, %166 ]
  %255 = or i64 %254, 4294967296
  %256 = add i64 %250, %40
  %257 = inttoptr i64 %256 to ptr
  store i64 %255, ptr %257, align 8
  %258 = icmp eq i64 %249, %34
  br i1 %258, label %200, label %247
259:
  %260 = phi i64 [ 0, %200 ], [ %261, %259 ]
  %261 = add nuw nsw i64 %260, 1
  %262 = shl i64 %260, 3
  %263 = add i64 %262, %40
  %264 = inttoptr i64 %263 to ptr
  %265 = load i64, ptr %264, align 8
  %266 = lshr i64 %265, %201
  %267 = shl nsw i64 %266, 6
  %268 = add nsw i64 %267, %41
  %269 = inttoptr i64 %268 to ptr
  tail call void @llvm.prefetch.p0(ptr %269, i32 0, i32 3, i32 1)
  %270 = icmp eq i64 %261, %34
  br i1 %270, label %271, label %259
271:
  %272 = load i64, ptr %9, align 8
  br label %273
273:
  %274 = phi i64 [ %272, %271 ], [ %20, %53 ], [ %20, %47 ]
  %275 = shl nsw i64 %274, 2
  %276 = add nsw i64 %275, %3
  call fastcc void @0(ptr %6, ptr nonnull %0, i64 %38, i64 %276, i64 %34)
  %277 = load i64, ptr %9, align 8
  %278 = add nsw i64 %277, %34
  store i64 %278, ptr %9, align 8
  %279 = load i64, ptr %17, align 8
  %280 = icmp eq i64 %279, 0
  br i1 %280, label %19, label %281
281:
  %282 = phi i64 [ 5, %273 ], [ 3, %27 ], [ 1, %22 ], [ 0, %19 ]
  ret i64 %282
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
  %11 = phi i64 [ %50, %10 ], [ 0, %7 ]
  %12 = phi i64 [ %49, %10 ], [ -7046029254386353131, %7 ]
  %13 = shl nsw i64 %11, 3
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
  %44 = xor i64 %43, %12
  %45 = zext i64 %44 to i128
  %46 = mul nuw i128 %45, 15485907386658061715
  %47 = lshr i128 %46, 64
  %48 = xor i128 %47, %46
  %49 = trunc i128 %48 to i64
  %50 = add nuw nsw i64 %11, 12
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
  %213 = phi i64 [ %210, %209 ], [ %370, %368 ]
  %214 = tail call i64 @llvm.cttz.i64(i64 %213, i1 true)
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
  %230 = phi i64 [ %259, %229 ], [ 0, %228 ]
  %231 = phi i64 [ %260, %229 ], [ 0, %228 ]
  %232 = shl nsw i64 %231, 3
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
  %259 = or i64 %230, %258
  %260 = add nuw nsw i64 %231, 12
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
