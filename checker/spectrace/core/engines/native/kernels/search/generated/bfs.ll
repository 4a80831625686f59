; made from ccd405cf5476c71f116f36a921d770f2656eab8693c55fa1d9bdec379f36a12c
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
define internal fastcc void @insert_batch_0(ptr noalias nonnull writeonly %0, ptr %1, i64 %2, i64 %3, i64 %4) nounwind {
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
  br i1 %79, label %247, label %170
80:
  %81 = icmp sgt i64 %187, 1
  br i1 %81, label %186, label %247
82:
  %83 = icmp eq i64 %215, 0
  br i1 %83, label %80, label %84
84:
  %85 = load i64, ptr %182, align 8
  %86 = shl nsw i64 -1, %85
  %87 = xor i64 %86, -1
  br label %217
88:
  %89 = load i64, ptr %184, align 8
  %90 = tail call i64 @llvm.ctpop.i64(i64 %215)
  %91 = add nsw i64 %89, %90
  store i64 %91, ptr %184, align 8
  br label %92
92:
  %93 = phi i64 [ %97, %168 ], [ %215, %88 ]
  %94 = tail call i64 @llvm.cttz.i64(i64 %93, i1 true)
  %95 = add nsw i64 %94, %188
  %96 = add nsw i64 %93, -1
  %97 = and i64 %96, %93
  %98 = load i64, ptr %1, align 8
  %99 = shl i64 %95, 3
  %100 = mul i64 %99, %98
  %101 = add nsw i64 %100, %2
  %102 = add i64 %99, %171
  %103 = inttoptr i64 %102 to ptr
  %104 = load i64, ptr %103, align 8
  %105 = inttoptr i64 %104 to ptr
  %106 = load i32, ptr %105, align 4
  %107 = zext i32 %106 to i64
  %108 = add nsw i64 %107, -1
  %109 = load i64, ptr %185, align 8
  %110 = load i64, ptr %182, align 8
  %111 = ashr i64 %108, %110
  %112 = shl nsw i64 %111, 3
  %113 = add i64 %112, %183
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
  br i1 %127, label %165, label %128
128:
  %129 = add i64 %115, 16
  br label %130
130:
  %131 = phi i64 [ 0, %128 ], [ %161, %130 ]
  %132 = phi i64 [ 0, %128 ], [ %133, %130 ]
  %133 = add nuw nsw i64 %132, 1
  %134 = shl i64 %132, 3
  %135 = add i64 %129, %134
  %136 = inttoptr i64 %135 to ptr
  %137 = load i64, ptr %136, align 8
  %138 = and i64 %137, 15
  %139 = lshr i64 %137, 4
  %140 = shl nsw i64 -1, %138
  %141 = xor i64 %140, -1
  %142 = ashr i64 %137, 29
  %143 = and i64 %142, -8
  %144 = add nsw i64 %143, %115
  %145 = lshr i64 %137, 7
  %146 = and i64 %145, 33554431
  %147 = add nsw i64 %126, %146
  %148 = inttoptr i64 %147 to ptr
  %149 = load i64, ptr %148, align 1
  %150 = and i64 %139, 7
  %151 = ashr i64 %149, %150
  %152 = and i64 %151, %141
  %153 = shl nuw nsw i64 %152, 3
  %154 = add i64 %144, %153
  %155 = inttoptr i64 %154 to ptr
  %156 = load i64, ptr %155, align 8
  %157 = add i64 %134, %101
  %158 = inttoptr i64 %157 to ptr
  %159 = load i64, ptr %158, align 8
  %160 = xor i64 %159, %156
  %161 = or i64 %160, %131
  %162 = icmp eq i64 %133, %109
  br i1 %162, label %163, label %130
163:
  %164 = icmp eq i64 %161, 0
  br i1 %164, label %165, label %168
165:
  %166 = add i64 %99, %172
  %167 = inttoptr i64 %166 to ptr
  store i64 %101, ptr %167, align 8
  br label %168
168:
  %169 = icmp eq i64 %97, 0
  br i1 %169, label %80, label %92
170:
  %171 = load i64, ptr %18, align 8
  %172 = load i64, ptr %16, align 8
  %173 = urem i64 %4, 60
  %174 = icmp ne i64 %173, 0
  %175 = udiv i64 %4, 60
  %176 = zext i1 %174 to i64
  %177 = add nuw nsw i64 %175, %176
  %178 = icmp eq i64 %177, 0
  br i1 %178, label %247, label %179
179:
  %180 = getelementptr i8, ptr %1, i64 80
  %181 = load i64, ptr %180, align 8
  %182 = inttoptr i64 %181 to ptr
  %183 = add i64 %181, 16
  %184 = getelementptr i8, ptr %1, i64 160
  %185 = getelementptr i8, ptr %1, i64 432
  br label %186
186:
  %187 = phi i64 [ %177, %179 ], [ %189, %80 ]
  %188 = phi i64 [ 0, %179 ], [ %190, %80 ]
  %189 = add nsw i64 %187, -1
  %190 = add i64 %188, 60
  %191 = tail call i64 @llvm.smin.i64(i64 %4, i64 %190)
  %192 = sub i64 %191, %188
  %193 = icmp slt i64 %192, 1
  br i1 %193, label %80, label %194
194:
  %195 = load i64, ptr %20, align 8
  br label %196
196:
  %197 = phi i64 [ 0, %194 ], [ %215, %196 ]
  %198 = phi i64 [ %192, %194 ], [ %200, %196 ]
  %199 = phi i64 [ %188, %194 ], [ %201, %196 ]
  %200 = add nsw i64 %198, -1
  %201 = add i64 %199, 1
  %202 = shl i64 %199, 3
  %203 = add i64 %202, %171
  %204 = inttoptr i64 %203 to ptr
  %205 = load i64, ptr %204, align 8
  %206 = inttoptr i64 %205 to ptr
  %207 = load i32, ptr %206, align 4
  %208 = zext i32 %207 to i64
  %209 = icmp ne i32 %207, 0
  %210 = icmp sge i64 %195, %208
  %211 = and i1 %209, %210
  %212 = zext i1 %211 to i64
  %213 = sub nsw i64 %199, %188
  %214 = shl nuw i64 %212, %213
  %215 = or i64 %214, %197
  %216 = icmp samesign ugt i64 %198, 1
  br i1 %216, label %196, label %82
217:
  %218 = phi i64 [ %215, %84 ], [ %245, %217 ]
  %219 = tail call i64 @llvm.cttz.i64(i64 %218, i1 true)
  %220 = add nsw i64 %219, %188
  %221 = shl i64 %220, 3
  %222 = add i64 %221, %171
  %223 = inttoptr i64 %222 to ptr
  %224 = load i64, ptr %223, align 8
  %225 = inttoptr i64 %224 to ptr
  %226 = load i32, ptr %225, align 4
  %227 = zext i32 %226 to i64
  %228 = add nsw i64 %227, -1
  %229 = ashr i64 %228, %85
  %230 = shl nsw i64 %229, 3
  %231 = add i64 %230, %183
  %232 = inttoptr i64 %231 to ptr
  %233 = load i64, ptr %232, align 8
  %234 = add i64 %233, 8
  %235 = inttoptr i64 %234 to ptr
  %236 = load i64, ptr %235, align 8
  %237 = add nsw i64 %236, %233
  %238 = and i64 %228, %87
  %239 = inttoptr i64 %233 to ptr
  %240 = load i64, ptr %239, align 8
  %241 = mul nsw i64 %240, %238
  %242 = add nsw i64 %237, %241
  %243 = inttoptr i64 %242 to ptr
  tail call void @llvm.prefetch.p0(ptr %243, i32 0, i32 3, i32 1)
  %244 = add nsw i64 %218, -1
  %245 = and i64 %244, %218
  %246 = icmp eq i64 %245, 0
  br i1 %246, label %88, label %217
247:
  %248 = load i64, ptr %1, align 8
  %249 = icmp sgt i64 %248, 3
  %250 = getelementptr i8, ptr %1, i64 432
  %251 = load i64, ptr %250, align 8
  %252 = icmp slt i64 %251, %248
  %253 = select i1 %249, i1 true, i1 %252
  br i1 %253, label %254, label %777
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
  br i1 %22, label %1790, label %681
266:
  %267 = phi i64 [ %270, %284 ], [ %270, %281 ], [ %270, %276 ], [ %679, %678 ]
  %268 = icmp sgt i64 %271, 1
  br i1 %268, label %269, label %1790
269:
  %270 = phi i64 [ %257, %688 ], [ %267, %266 ]
  %271 = phi i64 [ %686, %688 ], [ %273, %266 ]
  %272 = phi i64 [ 0, %688 ], [ %274, %266 ]
  %273 = add nsw i64 %271, -1
  %274 = add i64 %272, 60
  %275 = tail call i64 @llvm.smin.i64(i64 %274, i64 %4)
  br i1 %690, label %276, label %281
276:
  %277 = sub i64 %272, %275
  %278 = icmp slt i64 %277, 0
  br i1 %278, label %279, label %266
279:
  %280 = sub nsw i64 0, %277
  br label %718
281:
  %282 = sub i64 %275, %272
  %283 = icmp slt i64 %282, 1
  br i1 %283, label %266, label %759
284:
  %285 = phi i64 [ %757, %718 ], [ %379, %372 ]
  %286 = icmp eq i64 %285, 0
  br i1 %286, label %266, label %381
287:
  br i1 %697, label %288, label %321
288:
  %289 = phi i64 [ %319, %288 ], [ 0, %287 ]
  %290 = phi i64 [ %318, %288 ], [ 0, %287 ]
  %291 = shl nsw i64 %289, 3
  %292 = add nsw i64 %291, %768
  %293 = add nsw i64 %291, %771
  %294 = inttoptr i64 %292 to ptr
  %295 = load <4 x i64>, ptr %294, align 8
  %296 = add i64 %292, 32
  %297 = inttoptr i64 %296 to ptr
  %298 = load <4 x i64>, ptr %297, align 8
  %299 = add i64 %292, 64
  %300 = inttoptr i64 %299 to ptr
  %301 = load <4 x i64>, ptr %300, align 8
  %302 = inttoptr i64 %293 to ptr
  %303 = load <4 x i64>, ptr %302, align 8
  %304 = add i64 %293, 32
  %305 = inttoptr i64 %304 to ptr
  %306 = load <4 x i64>, ptr %305, align 8
  %307 = add i64 %293, 64
  %308 = inttoptr i64 %307 to ptr
  %309 = load <4 x i64>, ptr %308, align 8
  %310 = icmp ne <4 x i64> %295, %303
  %311 = icmp ne <4 x i64> %298, %306
  %312 = or <4 x i1> %310, %311
  %313 = icmp ne <4 x i64> %301, %309
  %314 = or <4 x i1> %312, %313
  %315 = bitcast <4 x i1> %314 to i4
  %316 = icmp ne i4 %315, 0
  %317 = zext i1 %316 to i64
  %318 = or i64 %290, %317
  %319 = add nuw nsw i64 %289, 12
  %320 = icmp slt i64 %319, %696
  br i1 %320, label %288, label %321
321:
  %322 = phi i64 [ 0, %287 ], [ %318, %288 ]
  %323 = add nsw i64 %768, %698
  %324 = add nsw i64 %771, %698
  %325 = inttoptr i64 %323 to ptr
  %326 = load <4 x i64>, ptr %325, align 8
  %327 = add i64 %323, %702
  %328 = inttoptr i64 %327 to ptr
  %329 = load <4 x i64>, ptr %328, align 8
  %330 = add i64 %323, %703
  %331 = inttoptr i64 %330 to ptr
  %332 = load <4 x i64>, ptr %331, align 8
  %333 = inttoptr i64 %324 to ptr
  %334 = load <4 x i64>, ptr %333, align 8
  %335 = add i64 %324, %702
  %336 = inttoptr i64 %335 to ptr
  %337 = load <4 x i64>, ptr %336, align 8
  %338 = add i64 %324, %703
  %339 = inttoptr i64 %338 to ptr
  %340 = load <4 x i64>, ptr %339, align 8
  %341 = icmp ne <4 x i64> %326, %334
  %342 = icmp ne <4 x i64> %329, %337
  %343 = or <4 x i1> %341, %342
  %344 = icmp ne <4 x i64> %332, %340
  %345 = or <4 x i1> %343, %344
  %346 = bitcast <4 x i1> %345 to i4
  %347 = icmp ne i4 %346, 0
  %348 = zext i1 %347 to i64
  %349 = or i64 %322, %348
  br label %372
350:
  br i1 %693, label %359, label %351
351:
  %352 = inttoptr i64 %768 to ptr
  %353 = load <2 x i64>, ptr %352, align 8
  %354 = inttoptr i64 %771 to ptr
  %355 = load <2 x i64>, ptr %354, align 8
  %356 = icmp ne <2 x i64> %353, %355
  %357 = bitcast <2 x i1> %356 to i2
  %358 = zext i2 %357 to i64
  br label %359
359:
  %360 = phi i64 [ %358, %351 ], [ 0, %350 ]
  %361 = phi i64 [ 16, %351 ], [ 0, %350 ]
  br i1 %695, label %372, label %362
362:
  %363 = add i64 %361, %768
  %364 = inttoptr i64 %363 to ptr
  %365 = load i64, ptr %364, align 8
  %366 = add i64 %361, %771
  %367 = inttoptr i64 %366 to ptr
  %368 = load i64, ptr %367, align 8
  %369 = icmp ne i64 %365, %368
  %370 = zext i1 %369 to i64
  %371 = or i64 %360, %370
  br label %372
372:
  %373 = phi i64 [ %349, %321 ], [ %371, %362 ], [ %360, %359 ]
  %374 = icmp ne i64 %373, 0
  %375 = or i1 %769, %374
  %376 = zext i1 %375 to i64
  %377 = sub nsw i64 %762, %272
  %378 = shl nuw i64 %376, %377
  %379 = or i64 %378, %760
  %380 = icmp samesign ugt i64 %761, 1
  br i1 %380, label %759, label %284
381:
  %382 = phi i64 [ %387, %678 ], [ %285, %284 ]
  %383 = phi i64 [ %679, %678 ], [ %270, %284 ]
  %384 = tail call i64 @llvm.cttz.i64(i64 %382, i1 true)
  %385 = add nsw i64 %384, %272
  %386 = add nsw i64 %382, -1
  %387 = and i64 %386, %382
  %388 = shl i64 %385, 3
  %389 = add i64 %388, %261
  %390 = inttoptr i64 %389 to ptr
  %391 = load i64, ptr %390, align 8
  %392 = mul nsw i64 %385, %260
  %393 = add nsw i64 %392, %2
  %394 = add i64 %388, %263
  %395 = inttoptr i64 %394 to ptr
  %396 = load i64, ptr %395, align 8
  %397 = inttoptr i64 %396 to ptr
  %398 = load i64, ptr %397, align 8
  %399 = icmp eq i64 %398, 0
  br i1 %399, label %629, label %400
400:
  %401 = load i64, ptr %10, align 8
  %402 = load i64, ptr %708, align 8
  %403 = shl i64 64, %402
  %404 = add nsw i64 %403, -1
  %405 = sub nsw i64 64, %402
  %406 = lshr i64 %391, %405
  %407 = shl nsw i64 %406, 6
  %408 = lshr i64 %391, 32
  %409 = trunc nuw i64 %408 to i32
  %410 = insertelement <8 x i32> poison, i32 %409, i64 0
  %411 = shufflevector <8 x i32> %410, <8 x i32> poison, <8 x i32> zeroinitializer
  %412 = inttoptr i64 %393 to ptr
  br label %413
413:
  %414 = phi i64 [ %407, %400 ], [ %627, %625 ]
  %415 = phi i64 [ 0, %400 ], [ %628, %625 ]
  %416 = add nsw i64 %414, %401
  %417 = inttoptr i64 %416 to ptr
  %418 = load <16 x i32>, ptr %417, align 64
  %419 = shufflevector <16 x i32> %418, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %420 = icmp eq <8 x i32> %419, %411
  %421 = bitcast <8 x i1> %420 to i8
  %422 = icmp eq i8 %421, 0
  br i1 %422, label %612, label %423
423:
  %424 = zext i8 %421 to i64
  %425 = load i64, ptr %20, align 8
  br label %426
426:
  %427 = phi i64 [ %424, %423 ], [ %607, %605 ]
  %428 = tail call i64 @llvm.cttz.i64(i64 %427, i1 true)
  %429 = shl nuw nsw i64 %428, 3
  %430 = add nsw i64 %429, %416
  %431 = inttoptr i64 %430 to ptr
  %432 = load i64, ptr %431, align 8
  %433 = and i64 %432, 4294967295
  %434 = add nsw i64 %433, -1
  %435 = icmp sgt i64 %433, %425
  br i1 %435, label %436, label %543
436:
  %437 = load i64, ptr %8, align 8
  %438 = load i64, ptr %1, align 8
  %439 = shl nsw i64 %434, 3
  %440 = mul i64 %439, %438
  %441 = add nsw i64 %440, %437
  %442 = load i64, ptr %255, align 8
  %443 = icmp sgt i64 %442, 3
  br i1 %443, label %444, label %515
444:
  %445 = tail call i64 @llvm.usub.sat.i64(i64 %442, i64 12)
  %446 = icmp ult i64 %442, 13
  br i1 %446, label %480, label %447
447:
  %448 = phi i64 [ %478, %447 ], [ 0, %444 ]
  %449 = phi i64 [ %477, %447 ], [ 0, %444 ]
  %450 = shl nsw i64 %448, 3
  %451 = add nsw i64 %450, %441
  %452 = add nsw i64 %450, %393
  %453 = inttoptr i64 %451 to ptr
  %454 = load <4 x i64>, ptr %453, align 8
  %455 = add i64 %451, 32
  %456 = inttoptr i64 %455 to ptr
  %457 = load <4 x i64>, ptr %456, align 8
  %458 = add i64 %451, 64
  %459 = inttoptr i64 %458 to ptr
  %460 = load <4 x i64>, ptr %459, align 8
  %461 = inttoptr i64 %452 to ptr
  %462 = load <4 x i64>, ptr %461, align 8
  %463 = add i64 %452, 32
  %464 = inttoptr i64 %463 to ptr
  %465 = load <4 x i64>, ptr %464, align 8
  %466 = add i64 %452, 64
  %467 = inttoptr i64 %466 to ptr
  %468 = load <4 x i64>, ptr %467, align 8
  %469 = icmp ne <4 x i64> %454, %462
  %470 = icmp ne <4 x i64> %457, %465
  %471 = or <4 x i1> %469, %470
  %472 = icmp ne <4 x i64> %460, %468
  %473 = or <4 x i1> %471, %472
  %474 = bitcast <4 x i1> %473 to i4
  %475 = icmp ne i4 %474, 0
  %476 = zext i1 %475 to i64
  %477 = or i64 %449, %476
  %478 = add nuw nsw i64 %448, 12
  %479 = icmp slt i64 %478, %445
  br i1 %479, label %447, label %480
480:
  %481 = phi i64 [ 0, %444 ], [ %477, %447 ]
  %482 = shl nsw i64 %445, 3
  %483 = add nsw i64 %441, %482
  %484 = add nsw i64 %482, %393
  %485 = sub nsw i64 %442, %445
  %486 = add nsw i64 %485, -4
  %487 = inttoptr i64 %483 to ptr
  %488 = load <4 x i64>, ptr %487, align 8
  %489 = shl i64 %486, 2
  %490 = and i64 %489, -8
  %491 = add i64 %490, %483
  %492 = inttoptr i64 %491 to ptr
  %493 = load <4 x i64>, ptr %492, align 8
  %494 = shl i64 %486, 3
  %495 = add i64 %494, %483
  %496 = inttoptr i64 %495 to ptr
  %497 = load <4 x i64>, ptr %496, align 8
  %498 = inttoptr i64 %484 to ptr
  %499 = load <4 x i64>, ptr %498, align 8
  %500 = add i64 %490, %484
  %501 = inttoptr i64 %500 to ptr
  %502 = load <4 x i64>, ptr %501, align 8
  %503 = add i64 %494, %484
  %504 = inttoptr i64 %503 to ptr
  %505 = load <4 x i64>, ptr %504, align 8
  %506 = icmp ne <4 x i64> %488, %499
  %507 = icmp ne <4 x i64> %493, %502
  %508 = or <4 x i1> %506, %507
  %509 = icmp ne <4 x i64> %497, %505
  %510 = or <4 x i1> %508, %509
  %511 = bitcast <4 x i1> %510 to i4
  %512 = icmp ne i4 %511, 0
  %513 = zext i1 %512 to i64
  %514 = or i64 %481, %513
  br label %540
515:
  %516 = and i64 %442, 2
  %517 = icmp eq i64 %516, 0
  br i1 %517, label %525, label %518
518:
  %519 = inttoptr i64 %441 to ptr
  %520 = load <2 x i64>, ptr %519, align 8
  %521 = load <2 x i64>, ptr %412, align 8
  %522 = icmp ne <2 x i64> %520, %521
  %523 = bitcast <2 x i1> %522 to i2
  %524 = zext i2 %523 to i64
  br label %525
525:
  %526 = phi i64 [ %524, %518 ], [ 0, %515 ]
  %527 = phi i64 [ 16, %518 ], [ 0, %515 ]
  %528 = and i64 %442, 1
  %529 = icmp eq i64 %528, 0
  br i1 %529, label %540, label %530
530:
  %531 = add i64 %527, %441
  %532 = inttoptr i64 %531 to ptr
  %533 = load i64, ptr %532, align 8
  %534 = add i64 %527, %393
  %535 = inttoptr i64 %534 to ptr
  %536 = load i64, ptr %535, align 8
  %537 = icmp ne i64 %533, %536
  %538 = zext i1 %537 to i64
  %539 = or i64 %526, %538
  br label %540
540:
  %541 = phi i64 [ %514, %480 ], [ %539, %530 ], [ %526, %525 ]
  %542 = icmp eq i64 %541, 0
  br i1 %542, label %772, label %605
543:
  %544 = load i64, ptr %709, align 8
  %545 = add nsw i64 %544, 1
  store i64 %545, ptr %709, align 8
  %546 = load i64, ptr %710, align 8
  %547 = load i64, ptr %255, align 8
  %548 = inttoptr i64 %546 to ptr
  %549 = load i64, ptr %548, align 8
  %550 = ashr i64 %434, %549
  %551 = shl nsw i64 %550, 3
  %552 = add i64 %546, 16
  %553 = add i64 %552, %551
  %554 = inttoptr i64 %553 to ptr
  %555 = load i64, ptr %554, align 8
  %556 = add i64 %555, 8
  %557 = inttoptr i64 %556 to ptr
  %558 = load i64, ptr %557, align 8
  %559 = add nsw i64 %558, %555
  %560 = shl nsw i64 -1, %549
  %561 = xor i64 %560, -1
  %562 = and i64 %434, %561
  %563 = inttoptr i64 %555 to ptr
  %564 = load i64, ptr %563, align 8
  %565 = mul nsw i64 %564, %562
  %566 = add nsw i64 %559, %565
  %567 = icmp slt i64 %547, 1
  br i1 %567, label %772, label %568
568:
  %569 = add i64 %555, 16
  br label %570
570:
  %571 = phi i64 [ 0, %568 ], [ %601, %570 ]
  %572 = phi i64 [ 0, %568 ], [ %573, %570 ]
  %573 = add nuw nsw i64 %572, 1
  %574 = shl i64 %572, 3
  %575 = add i64 %569, %574
  %576 = inttoptr i64 %575 to ptr
  %577 = load i64, ptr %576, align 8
  %578 = and i64 %577, 15
  %579 = lshr i64 %577, 4
  %580 = shl nsw i64 -1, %578
  %581 = xor i64 %580, -1
  %582 = ashr i64 %577, 29
  %583 = and i64 %582, -8
  %584 = add nsw i64 %583, %555
  %585 = lshr i64 %577, 7
  %586 = and i64 %585, 33554431
  %587 = add nsw i64 %566, %586
  %588 = inttoptr i64 %587 to ptr
  %589 = load i64, ptr %588, align 1
  %590 = and i64 %579, 7
  %591 = ashr i64 %589, %590
  %592 = and i64 %591, %581
  %593 = shl nuw nsw i64 %592, 3
  %594 = add i64 %584, %593
  %595 = inttoptr i64 %594 to ptr
  %596 = load i64, ptr %595, align 8
  %597 = add i64 %574, %393
  %598 = inttoptr i64 %597 to ptr
  %599 = load i64, ptr %598, align 8
  %600 = xor i64 %599, %596
  %601 = or i64 %600, %571
  %602 = icmp eq i64 %573, %547
  br i1 %602, label %603, label %570
603:
  %604 = icmp eq i64 %601, 0
  br i1 %604, label %772, label %605
605:
  %606 = add nsw i64 %427, -1
  %607 = and i64 %606, %427
  %608 = icmp eq i64 %607, 0
  br i1 %608, label %609, label %426
609:
  %610 = load <16 x i32>, ptr %417, align 64
  %611 = shufflevector <16 x i32> %610, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  br label %612
612:
  %613 = phi <8 x i32> [ %611, %609 ], [ %419, %413 ]
  %614 = icmp eq <8 x i32> %613, zeroinitializer
  %615 = bitcast <8 x i1> %614 to i8
  %616 = icmp eq i8 %615, 0
  br i1 %616, label %625, label %617
617:
  %618 = load i64, ptr %711, align 8
  %619 = tail call i64 @llvm.smax.i64(i64 %415, i64 %618)
  store i64 %619, ptr %711, align 8
  %620 = tail call i8 @llvm.cttz.i8(i8 %615, i1 true)
  %621 = shl nuw nsw i8 %620, 3
  %622 = zext nneg i8 %621 to i64
  %623 = add nsw i64 %416, %622
  %624 = inttoptr i64 %623 to ptr
  br label %772
625:
  %626 = add nsw i64 %414, 64
  %627 = and i64 %626, %404
  %628 = add nuw nsw i64 %415, 1
  br label %413
629:
  %630 = phi i64 [ %774, %772 ], [ %396, %381 ]
  %631 = icmp eq i64 %383, %259
  br i1 %631, label %632, label %633
632:
  store i64 1, ptr %717, align 8
  br label %678
633:
  %634 = mul nsw i64 %383, %260
  %635 = add nsw i64 %634, %256
  br i1 %712, label %647, label %636
636:
  %637 = phi i64 [ %645, %636 ], [ 4, %633 ]
  %638 = phi i64 [ %637, %636 ], [ 0, %633 ]
  %639 = shl nsw i64 %638, 3
  %640 = add nsw i64 %639, %393
  %641 = add nsw i64 %639, %635
  %642 = inttoptr i64 %640 to ptr
  %643 = load <4 x i64>, ptr %642, align 8
  %644 = inttoptr i64 %641 to ptr
  store <4 x i64> %643, ptr %644, align 8
  %645 = add nuw nsw i64 %637, 4
  %646 = icmp sgt i64 %645, %248
  br i1 %646, label %647, label %636
647:
  %648 = phi i64 [ 0, %633 ], [ %637, %636 ]
  br i1 %714, label %657, label %649
649:
  %650 = shl nsw i64 %648, 3
  %651 = add nsw i64 %650, %393
  %652 = add nsw i64 %650, %635
  %653 = inttoptr i64 %651 to ptr
  %654 = load <2 x i64>, ptr %653, align 8
  %655 = inttoptr i64 %652 to ptr
  store <2 x i64> %654, ptr %655, align 8
  %656 = or disjoint i64 %648, 2
  br label %657
657:
  %658 = phi i64 [ %656, %649 ], [ %648, %647 ]
  br i1 %716, label %666, label %659
659:
  %660 = shl i64 %658, 3
  %661 = add i64 %660, %393
  %662 = inttoptr i64 %661 to ptr
  %663 = load i64, ptr %662, align 8
  %664 = add i64 %660, %635
  %665 = inttoptr i64 %664 to ptr
  store i64 %663, ptr %665, align 8
  br label %666
666:
  %667 = shl i64 %385, 2
  %668 = add i64 %667, %3
  %669 = inttoptr i64 %668 to ptr
  %670 = load i32, ptr %669, align 4
  %671 = shl i64 %383, 2
  %672 = add i64 %671, %265
  %673 = inttoptr i64 %672 to ptr
  store i32 %670, ptr %673, align 4
  %674 = add nsw i64 %383, 1
  %675 = and i64 %391, -4294967296
  %676 = or i64 %675, %674
  %677 = inttoptr i64 %630 to ptr
  store i64 %676, ptr %677, align 8
  br label %678
678:
  %679 = phi i64 [ %674, %666 ], [ %259, %632 ], [ %383, %772 ]
  %680 = icmp eq i64 %387, 0
  br i1 %680, label %266, label %381
681:
  %682 = urem i64 %4, 60
  %683 = icmp ne i64 %682, 0
  %684 = udiv i64 %4, 60
  %685 = zext i1 %683 to i64
  %686 = add nuw nsw i64 %684, %685
  %687 = icmp eq i64 %686, 0
  br i1 %687, label %1790, label %688
688:
  %689 = add i64 %251, -5
  %690 = icmp ult i64 %689, 8
  %691 = icmp sgt i64 %251, 3
  %692 = and i64 %251, 2
  %693 = icmp eq i64 %692, 0
  %694 = and i64 %251, 1
  %695 = icmp eq i64 %694, 0
  %696 = tail call i64 @llvm.usub.sat.i64(i64 %251, i64 12)
  %697 = icmp sgt i64 %696, 0
  %698 = shl nsw i64 %696, 3
  %699 = sub nsw i64 %251, %696
  %700 = add nsw i64 %699, -4
  %701 = shl i64 %700, 2
  %702 = and i64 %701, -8
  %703 = shl i64 %700, 3
  %704 = add nsw i64 %251, -4
  %705 = shl nuw nsw i64 %704, 2
  %706 = and i64 %705, 9223372036854775800
  %707 = shl nuw nsw i64 %704, 3
  %708 = getelementptr i8, ptr %1, i64 104
  %709 = getelementptr i8, ptr %1, i64 160
  %710 = getelementptr i8, ptr %1, i64 80
  %711 = getelementptr i8, ptr %1, i64 152
  %712 = icmp slt i64 %248, 4
  %713 = and i64 %248, 2
  %714 = icmp eq i64 %713, 0
  %715 = and i64 %248, 1
  %716 = icmp eq i64 %715, 0
  %717 = getelementptr i8, ptr %1, i64 144
  br label %269
718:
  %719 = phi i64 [ %757, %718 ], [ 0, %279 ]
  %720 = phi i64 [ %723, %718 ], [ %280, %279 ]
  %721 = phi i64 [ %722, %718 ], [ %275, %279 ]
  %722 = add i64 %721, -1
  %723 = add nsw i64 %720, -1
  %724 = shl i64 %722, 3
  %725 = add i64 %724, %262
  %726 = inttoptr i64 %725 to ptr
  %727 = load i64, ptr %726, align 8
  %728 = icmp eq i64 %727, %256
  %729 = mul nsw i64 %722, %260
  %730 = add nsw i64 %729, %2
  %731 = inttoptr i64 %727 to ptr
  %732 = load <4 x i64>, ptr %731, align 8
  %733 = add i64 %727, %706
  %734 = inttoptr i64 %733 to ptr
  %735 = load <4 x i64>, ptr %734, align 8
  %736 = add i64 %727, %707
  %737 = inttoptr i64 %736 to ptr
  %738 = load <4 x i64>, ptr %737, align 8
  %739 = inttoptr i64 %730 to ptr
  %740 = load <4 x i64>, ptr %739, align 8
  %741 = add i64 %730, %706
  %742 = inttoptr i64 %741 to ptr
  %743 = load <4 x i64>, ptr %742, align 8
  %744 = add i64 %730, %707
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
  br i1 %758, label %718, label %284
759:
  %760 = phi i64 [ %379, %372 ], [ 0, %281 ]
  %761 = phi i64 [ %763, %372 ], [ %282, %281 ]
  %762 = phi i64 [ %764, %372 ], [ %272, %281 ]
  %763 = add nsw i64 %761, -1
  %764 = add i64 %762, 1
  %765 = shl i64 %762, 3
  %766 = add i64 %765, %262
  %767 = inttoptr i64 %766 to ptr
  %768 = load i64, ptr %767, align 8
  %769 = icmp eq i64 %768, %256
  %770 = mul nsw i64 %762, %260
  %771 = add nsw i64 %770, %2
  br i1 %691, label %287, label %350
772:
  %773 = phi ptr [ %624, %617 ], [ %431, %603 ], [ %431, %540 ], [ %431, %543 ]
  %774 = phi i64 [ %623, %617 ], [ %430, %603 ], [ %430, %540 ], [ %430, %543 ]
  %775 = load i64, ptr %773, align 8
  %776 = icmp eq i64 %775, 0
  br i1 %776, label %629, label %678
777:
  %778 = load i64, ptr %8, align 8
  %779 = load i64, ptr %6, align 8
  %780 = getelementptr i8, ptr %1, i64 136
  %781 = load i64, ptr %780, align 8
  %782 = load i64, ptr %12, align 8
  %783 = load i64, ptr %16, align 8
  %784 = load i64, ptr %18, align 8
  %785 = getelementptr i8, ptr %1, i64 88
  %786 = load i64, ptr %785, align 8
  switch i64 %248, label %1445 [
    i64 1, label %787
    i64 2, label %1114
  ]
787:
  br i1 %22, label %1790, label %1073
788:
  %789 = phi i64 [ %792, %800 ], [ %792, %791 ], [ %1071, %1070 ]
  %790 = icmp sgt i64 %793, 1
  br i1 %790, label %791, label %1790
791:
  %792 = phi i64 [ %779, %1080 ], [ %789, %788 ]
  %793 = phi i64 [ %1078, %1080 ], [ %795, %788 ]
  %794 = phi i64 [ 0, %1080 ], [ %796, %788 ]
  %795 = add nsw i64 %793, -1
  %796 = add i64 %794, 60
  %797 = tail call i64 @llvm.smin.i64(i64 %796, i64 %4)
  %798 = sub i64 %797, %794
  %799 = icmp slt i64 %798, 1
  br i1 %799, label %788, label %1086
800:
  %801 = icmp eq i64 %1107, 0
  br i1 %801, label %788, label %802
802:
  %803 = phi i64 [ %808, %1070 ], [ %1107, %800 ]
  %804 = phi i64 [ %1071, %1070 ], [ %792, %800 ]
  %805 = tail call i64 @llvm.cttz.i64(i64 %803, i1 true)
  %806 = add nsw i64 %805, %794
  %807 = add nsw i64 %803, -1
  %808 = and i64 %807, %803
  %809 = shl i64 %806, 3
  %810 = add i64 %809, %782
  %811 = inttoptr i64 %810 to ptr
  %812 = load i64, ptr %811, align 8
  %813 = add nsw i64 %809, %2
  %814 = add i64 %809, %784
  %815 = inttoptr i64 %814 to ptr
  %816 = load i64, ptr %815, align 8
  %817 = inttoptr i64 %816 to ptr
  %818 = load i64, ptr %817, align 8
  %819 = icmp eq i64 %818, 0
  br i1 %819, label %1049, label %820
820:
  %821 = load i64, ptr %10, align 8
  %822 = load i64, ptr %1081, align 8
  %823 = shl i64 64, %822
  %824 = add nsw i64 %823, -1
  %825 = sub nsw i64 64, %822
  %826 = lshr i64 %812, %825
  %827 = shl nsw i64 %826, 6
  %828 = lshr i64 %812, 32
  %829 = trunc nuw i64 %828 to i32
  %830 = insertelement <8 x i32> poison, i32 %829, i64 0
  %831 = shufflevector <8 x i32> %830, <8 x i32> poison, <8 x i32> zeroinitializer
  %832 = inttoptr i64 %813 to ptr
  br label %833
833:
  %834 = phi i64 [ %827, %820 ], [ %1047, %1045 ]
  %835 = phi i64 [ 0, %820 ], [ %1048, %1045 ]
  %836 = add nsw i64 %834, %821
  %837 = inttoptr i64 %836 to ptr
  %838 = load <16 x i32>, ptr %837, align 64
  %839 = shufflevector <16 x i32> %838, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %840 = icmp eq <8 x i32> %839, %831
  %841 = bitcast <8 x i1> %840 to i8
  %842 = icmp eq i8 %841, 0
  br i1 %842, label %1032, label %843
843:
  %844 = zext i8 %841 to i64
  %845 = load i64, ptr %20, align 8
  br label %846
846:
  %847 = phi i64 [ %844, %843 ], [ %1027, %1025 ]
  %848 = tail call i64 @llvm.cttz.i64(i64 %847, i1 true)
  %849 = shl nuw nsw i64 %848, 3
  %850 = add nsw i64 %849, %836
  %851 = inttoptr i64 %850 to ptr
  %852 = load i64, ptr %851, align 8
  %853 = and i64 %852, 4294967295
  %854 = add nsw i64 %853, -1
  %855 = icmp sgt i64 %853, %845
  br i1 %855, label %856, label %963
856:
  %857 = load i64, ptr %8, align 8
  %858 = load i64, ptr %1, align 8
  %859 = shl nsw i64 %854, 3
  %860 = mul i64 %859, %858
  %861 = add nsw i64 %860, %857
  %862 = load i64, ptr %250, align 8
  %863 = icmp sgt i64 %862, 3
  br i1 %863, label %864, label %935
864:
  %865 = tail call i64 @llvm.usub.sat.i64(i64 %862, i64 12)
  %866 = icmp ult i64 %862, 13
  br i1 %866, label %900, label %867
867:
  %868 = phi i64 [ %898, %867 ], [ 0, %864 ]
  %869 = phi i64 [ %897, %867 ], [ 0, %864 ]
  %870 = shl nsw i64 %868, 3
  %871 = add nsw i64 %870, %861
  %872 = add nsw i64 %870, %813
  %873 = inttoptr i64 %871 to ptr
  %874 = load <4 x i64>, ptr %873, align 8
  %875 = add i64 %871, 32
  %876 = inttoptr i64 %875 to ptr
  %877 = load <4 x i64>, ptr %876, align 8
  %878 = add i64 %871, 64
  %879 = inttoptr i64 %878 to ptr
  %880 = load <4 x i64>, ptr %879, align 8
  %881 = inttoptr i64 %872 to ptr
  %882 = load <4 x i64>, ptr %881, align 8
  %883 = add i64 %872, 32
  %884 = inttoptr i64 %883 to ptr
  %885 = load <4 x i64>, ptr %884, align 8
  %886 = add i64 %872, 64
  %887 = inttoptr i64 %886 to ptr
  %888 = load <4 x i64>, ptr %887, align 8
  %889 = icmp ne <4 x i64> %874, %882
  %890 = icmp ne <4 x i64> %877, %885
  %891 = or <4 x i1> %889, %890
  %892 = icmp ne <4 x i64> %880, %888
  %893 = or <4 x i1> %891, %892
  %894 = bitcast <4 x i1> %893 to i4
  %895 = icmp ne i4 %894, 0
  %896 = zext i1 %895 to i64
  %897 = or i64 %869, %896
  %898 = add nuw nsw i64 %868, 12
  %899 = icmp slt i64 %898, %865
  br i1 %899, label %867, label %900
900:
  %901 = phi i64 [ 0, %864 ], [ %897, %867 ]
  %902 = shl nsw i64 %865, 3
  %903 = add nsw i64 %861, %902
  %904 = add nsw i64 %902, %813
  %905 = sub nsw i64 %862, %865
  %906 = add nsw i64 %905, -4
  %907 = inttoptr i64 %903 to ptr
  %908 = load <4 x i64>, ptr %907, align 8
  %909 = shl i64 %906, 2
  %910 = and i64 %909, -8
  %911 = add i64 %910, %903
  %912 = inttoptr i64 %911 to ptr
  %913 = load <4 x i64>, ptr %912, align 8
  %914 = shl i64 %906, 3
  %915 = add i64 %914, %903
  %916 = inttoptr i64 %915 to ptr
  %917 = load <4 x i64>, ptr %916, align 8
  %918 = inttoptr i64 %904 to ptr
  %919 = load <4 x i64>, ptr %918, align 8
  %920 = add i64 %910, %904
  %921 = inttoptr i64 %920 to ptr
  %922 = load <4 x i64>, ptr %921, align 8
  %923 = add i64 %914, %904
  %924 = inttoptr i64 %923 to ptr
  %925 = load <4 x i64>, ptr %924, align 8
  %926 = icmp ne <4 x i64> %908, %919
  %927 = icmp ne <4 x i64> %913, %922
  %928 = or <4 x i1> %926, %927
  %929 = icmp ne <4 x i64> %917, %925
  %930 = or <4 x i1> %928, %929
  %931 = bitcast <4 x i1> %930 to i4
  %932 = icmp ne i4 %931, 0
  %933 = zext i1 %932 to i64
  %934 = or i64 %901, %933
  br label %960
935:
  %936 = and i64 %862, 2
  %937 = icmp eq i64 %936, 0
  br i1 %937, label %945, label %938
938:
  %939 = inttoptr i64 %861 to ptr
  %940 = load <2 x i64>, ptr %939, align 8
  %941 = load <2 x i64>, ptr %832, align 8
  %942 = icmp ne <2 x i64> %940, %941
  %943 = bitcast <2 x i1> %942 to i2
  %944 = zext i2 %943 to i64
  br label %945
945:
  %946 = phi i64 [ %944, %938 ], [ 0, %935 ]
  %947 = phi i64 [ 16, %938 ], [ 0, %935 ]
  %948 = and i64 %862, 1
  %949 = icmp eq i64 %948, 0
  br i1 %949, label %960, label %950
950:
  %951 = add i64 %947, %861
  %952 = inttoptr i64 %951 to ptr
  %953 = load i64, ptr %952, align 8
  %954 = add i64 %947, %813
  %955 = inttoptr i64 %954 to ptr
  %956 = load i64, ptr %955, align 8
  %957 = icmp ne i64 %953, %956
  %958 = zext i1 %957 to i64
  %959 = or i64 %946, %958
  br label %960
960:
  %961 = phi i64 [ %934, %900 ], [ %959, %950 ], [ %946, %945 ]
  %962 = icmp eq i64 %961, 0
  br i1 %962, label %1109, label %1025
963:
  %964 = load i64, ptr %1082, align 8
  %965 = add nsw i64 %964, 1
  store i64 %965, ptr %1082, align 8
  %966 = load i64, ptr %1083, align 8
  %967 = load i64, ptr %250, align 8
  %968 = inttoptr i64 %966 to ptr
  %969 = load i64, ptr %968, align 8
  %970 = ashr i64 %854, %969
  %971 = shl nsw i64 %970, 3
  %972 = add i64 %966, 16
  %973 = add i64 %972, %971
  %974 = inttoptr i64 %973 to ptr
  %975 = load i64, ptr %974, align 8
  %976 = add i64 %975, 8
  %977 = inttoptr i64 %976 to ptr
  %978 = load i64, ptr %977, align 8
  %979 = add nsw i64 %978, %975
  %980 = shl nsw i64 -1, %969
  %981 = xor i64 %980, -1
  %982 = and i64 %854, %981
  %983 = inttoptr i64 %975 to ptr
  %984 = load i64, ptr %983, align 8
  %985 = mul nsw i64 %984, %982
  %986 = add nsw i64 %979, %985
  %987 = icmp slt i64 %967, 1
  br i1 %987, label %1109, label %988
988:
  %989 = add i64 %975, 16
  br label %990
990:
  %991 = phi i64 [ 0, %988 ], [ %1021, %990 ]
  %992 = phi i64 [ 0, %988 ], [ %993, %990 ]
  %993 = add nuw nsw i64 %992, 1
  %994 = shl i64 %992, 3
  %995 = add i64 %989, %994
  %996 = inttoptr i64 %995 to ptr
  %997 = load i64, ptr %996, align 8
  %998 = and i64 %997, 15
  %999 = lshr i64 %997, 4
  %1000 = shl nsw i64 -1, %998
  %1001 = xor i64 %1000, -1
  %1002 = ashr i64 %997, 29
  %1003 = and i64 %1002, -8
  %1004 = add nsw i64 %1003, %975
  %1005 = lshr i64 %997, 7
  %1006 = and i64 %1005, 33554431
  %1007 = add nsw i64 %986, %1006
  %1008 = inttoptr i64 %1007 to ptr
  %1009 = load i64, ptr %1008, align 1
  %1010 = and i64 %999, 7
  %1011 = ashr i64 %1009, %1010
  %1012 = and i64 %1011, %1001
  %1013 = shl nuw nsw i64 %1012, 3
  %1014 = add i64 %1004, %1013
  %1015 = inttoptr i64 %1014 to ptr
  %1016 = load i64, ptr %1015, align 8
  %1017 = add i64 %994, %813
  %1018 = inttoptr i64 %1017 to ptr
  %1019 = load i64, ptr %1018, align 8
  %1020 = xor i64 %1019, %1016
  %1021 = or i64 %1020, %991
  %1022 = icmp eq i64 %993, %967
  br i1 %1022, label %1023, label %990
1023:
  %1024 = icmp eq i64 %1021, 0
  br i1 %1024, label %1109, label %1025
1025:
  %1026 = add nsw i64 %847, -1
  %1027 = and i64 %1026, %847
  %1028 = icmp eq i64 %1027, 0
  br i1 %1028, label %1029, label %846
1029:
  %1030 = load <16 x i32>, ptr %837, align 64
  %1031 = shufflevector <16 x i32> %1030, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  br label %1032
1032:
  %1033 = phi <8 x i32> [ %1031, %1029 ], [ %839, %833 ]
  %1034 = icmp eq <8 x i32> %1033, zeroinitializer
  %1035 = bitcast <8 x i1> %1034 to i8
  %1036 = icmp eq i8 %1035, 0
  br i1 %1036, label %1045, label %1037
1037:
  %1038 = load i64, ptr %1084, align 8
  %1039 = tail call i64 @llvm.smax.i64(i64 %835, i64 %1038)
  store i64 %1039, ptr %1084, align 8
  %1040 = tail call i8 @llvm.cttz.i8(i8 %1035, i1 true)
  %1041 = shl nuw nsw i8 %1040, 3
  %1042 = zext nneg i8 %1041 to i64
  %1043 = add nsw i64 %836, %1042
  %1044 = inttoptr i64 %1043 to ptr
  br label %1109
1045:
  %1046 = add nsw i64 %834, 64
  %1047 = and i64 %1046, %824
  %1048 = add nuw nsw i64 %835, 1
  br label %833
1049:
  %1050 = phi i64 [ %1111, %1109 ], [ %816, %802 ]
  %1051 = icmp eq i64 %804, %781
  br i1 %1051, label %1052, label %1053
1052:
  store i64 1, ptr %1085, align 8
  br label %1070
1053:
  %1054 = shl nsw i64 %804, 3
  %1055 = add nsw i64 %1054, %778
  %1056 = inttoptr i64 %813 to ptr
  %1057 = load i64, ptr %1056, align 8
  %1058 = inttoptr i64 %1055 to ptr
  store i64 %1057, ptr %1058, align 8
  %1059 = shl i64 %806, 2
  %1060 = add i64 %1059, %3
  %1061 = inttoptr i64 %1060 to ptr
  %1062 = load i32, ptr %1061, align 4
  %1063 = shl i64 %804, 2
  %1064 = add i64 %1063, %786
  %1065 = inttoptr i64 %1064 to ptr
  store i32 %1062, ptr %1065, align 4
  %1066 = add nsw i64 %804, 1
  %1067 = and i64 %812, -4294967296
  %1068 = or i64 %1067, %1066
  %1069 = inttoptr i64 %1050 to ptr
  store i64 %1068, ptr %1069, align 8
  br label %1070
1070:
  %1071 = phi i64 [ %1066, %1053 ], [ %781, %1052 ], [ %804, %1109 ]
  %1072 = icmp eq i64 %808, 0
  br i1 %1072, label %788, label %802
1073:
  %1074 = urem i64 %4, 60
  %1075 = icmp ne i64 %1074, 0
  %1076 = udiv i64 %4, 60
  %1077 = zext i1 %1075 to i64
  %1078 = add nuw nsw i64 %1076, %1077
  %1079 = icmp eq i64 %1078, 0
  br i1 %1079, label %1790, label %1080
1080:
  %1081 = getelementptr i8, ptr %1, i64 104
  %1082 = getelementptr i8, ptr %1, i64 160
  %1083 = getelementptr i8, ptr %1, i64 80
  %1084 = getelementptr i8, ptr %1, i64 152
  %1085 = getelementptr i8, ptr %1, i64 144
  br label %791
1086:
  %1087 = phi i64 [ %1107, %1086 ], [ 0, %791 ]
  %1088 = phi i64 [ %1090, %1086 ], [ %798, %791 ]
  %1089 = phi i64 [ %1091, %1086 ], [ %794, %791 ]
  %1090 = add nsw i64 %1088, -1
  %1091 = add i64 %1089, 1
  %1092 = shl i64 %1089, 3
  %1093 = add i64 %1092, %783
  %1094 = inttoptr i64 %1093 to ptr
  %1095 = load i64, ptr %1094, align 8
  %1096 = icmp eq i64 %1095, %778
  %1097 = add nsw i64 %1092, %2
  %1098 = inttoptr i64 %1095 to ptr
  %1099 = load i64, ptr %1098, align 8
  %1100 = inttoptr i64 %1097 to ptr
  %1101 = load i64, ptr %1100, align 8
  %1102 = icmp ne i64 %1099, %1101
  %1103 = or i1 %1096, %1102
  %1104 = zext i1 %1103 to i64
  %1105 = sub nsw i64 %1089, %794
  %1106 = shl nuw i64 %1104, %1105
  %1107 = or i64 %1106, %1087
  %1108 = icmp samesign ugt i64 %1088, 1
  br i1 %1108, label %1086, label %800
1109:
  %1110 = phi ptr [ %1044, %1037 ], [ %851, %1023 ], [ %851, %960 ], [ %851, %963 ]
  %1111 = phi i64 [ %1043, %1037 ], [ %850, %1023 ], [ %850, %960 ], [ %850, %963 ]
  %1112 = load i64, ptr %1110, align 8
  %1113 = icmp eq i64 %1112, 0
  br i1 %1113, label %1049, label %1070
1114:
  br i1 %22, label %1790, label %1401
1115:
  %1116 = phi i64 [ %1119, %1127 ], [ %1119, %1118 ], [ %1399, %1398 ]
  %1117 = icmp sgt i64 %1120, 1
  br i1 %1117, label %1118, label %1790
1118:
  %1119 = phi i64 [ %779, %1408 ], [ %1116, %1115 ]
  %1120 = phi i64 [ %1406, %1408 ], [ %1122, %1115 ]
  %1121 = phi i64 [ 0, %1408 ], [ %1123, %1115 ]
  %1122 = add nsw i64 %1120, -1
  %1123 = add i64 %1121, 60
  %1124 = tail call i64 @llvm.smin.i64(i64 %1123, i64 %4)
  %1125 = sub i64 %1124, %1121
  %1126 = icmp slt i64 %1125, 1
  br i1 %1126, label %1115, label %1414
1127:
  %1128 = icmp eq i64 %1438, 0
  br i1 %1128, label %1115, label %1129
1129:
  %1130 = phi i64 [ %1135, %1398 ], [ %1438, %1127 ]
  %1131 = phi i64 [ %1399, %1398 ], [ %1119, %1127 ]
  %1132 = tail call i64 @llvm.cttz.i64(i64 %1130, i1 true)
  %1133 = add nsw i64 %1132, %1121
  %1134 = add nsw i64 %1130, -1
  %1135 = and i64 %1134, %1130
  %1136 = shl i64 %1133, 3
  %1137 = add i64 %1136, %782
  %1138 = inttoptr i64 %1137 to ptr
  %1139 = load i64, ptr %1138, align 8
  %1140 = shl nsw i64 %1133, 4
  %1141 = add nsw i64 %1140, %2
  %1142 = add i64 %1136, %784
  %1143 = inttoptr i64 %1142 to ptr
  %1144 = load i64, ptr %1143, align 8
  %1145 = inttoptr i64 %1144 to ptr
  %1146 = load i64, ptr %1145, align 8
  %1147 = icmp eq i64 %1146, 0
  br i1 %1147, label %1377, label %1148
1148:
  %1149 = load i64, ptr %10, align 8
  %1150 = load i64, ptr %1409, align 8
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
  %1162 = phi i64 [ %1155, %1148 ], [ %1375, %1373 ]
  %1163 = phi i64 [ 0, %1148 ], [ %1376, %1373 ]
  %1164 = add nsw i64 %1162, %1149
  %1165 = inttoptr i64 %1164 to ptr
  %1166 = load <16 x i32>, ptr %1165, align 64
  %1167 = shufflevector <16 x i32> %1166, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %1168 = icmp eq <8 x i32> %1167, %1159
  %1169 = bitcast <8 x i1> %1168 to i8
  %1170 = icmp eq i8 %1169, 0
  br i1 %1170, label %1360, label %1171
1171:
  %1172 = zext i8 %1169 to i64
  %1173 = load i64, ptr %20, align 8
  br label %1174
1174:
  %1175 = phi i64 [ %1172, %1171 ], [ %1355, %1353 ]
  %1176 = tail call i64 @llvm.cttz.i64(i64 %1175, i1 true)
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
  %1196 = phi i64 [ %1226, %1195 ], [ 0, %1192 ]
  %1197 = phi i64 [ %1225, %1195 ], [ 0, %1192 ]
  %1198 = shl nsw i64 %1196, 3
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
  %1225 = or i64 %1197, %1224
  %1226 = add nuw nsw i64 %1196, 12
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
  br i1 %1290, label %1440, label %1353
1291:
  %1292 = load i64, ptr %1410, align 8
  %1293 = add nsw i64 %1292, 1
  store i64 %1293, ptr %1410, align 8
  %1294 = load i64, ptr %1411, align 8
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
  br i1 %1315, label %1440, label %1316
1316:
  %1317 = add i64 %1303, 16
  br label %1318
1318:
  %1319 = phi i64 [ 0, %1316 ], [ %1349, %1318 ]
  %1320 = phi i64 [ 0, %1316 ], [ %1321, %1318 ]
  %1321 = add nuw nsw i64 %1320, 1
  %1322 = shl i64 %1320, 3
  %1323 = add i64 %1317, %1322
  %1324 = inttoptr i64 %1323 to ptr
  %1325 = load i64, ptr %1324, align 8
  %1326 = and i64 %1325, 15
  %1327 = lshr i64 %1325, 4
  %1328 = shl nsw i64 -1, %1326
  %1329 = xor i64 %1328, -1
  %1330 = ashr i64 %1325, 29
  %1331 = and i64 %1330, -8
  %1332 = add nsw i64 %1331, %1303
  %1333 = lshr i64 %1325, 7
  %1334 = and i64 %1333, 33554431
  %1335 = add nsw i64 %1314, %1334
  %1336 = inttoptr i64 %1335 to ptr
  %1337 = load i64, ptr %1336, align 1
  %1338 = and i64 %1327, 7
  %1339 = ashr i64 %1337, %1338
  %1340 = and i64 %1339, %1329
  %1341 = shl nuw nsw i64 %1340, 3
  %1342 = add i64 %1332, %1341
  %1343 = inttoptr i64 %1342 to ptr
  %1344 = load i64, ptr %1343, align 8
  %1345 = add i64 %1322, %1141
  %1346 = inttoptr i64 %1345 to ptr
  %1347 = load i64, ptr %1346, align 8
  %1348 = xor i64 %1347, %1344
  %1349 = or i64 %1348, %1319
  %1350 = icmp eq i64 %1321, %1295
  br i1 %1350, label %1351, label %1318
1351:
  %1352 = icmp eq i64 %1349, 0
  br i1 %1352, label %1440, label %1353
1353:
  %1354 = add nsw i64 %1175, -1
  %1355 = and i64 %1354, %1175
  %1356 = icmp eq i64 %1355, 0
  br i1 %1356, label %1357, label %1174
1357:
  %1358 = load <16 x i32>, ptr %1165, align 64
  %1359 = shufflevector <16 x i32> %1358, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  br label %1360
1360:
  %1361 = phi <8 x i32> [ %1359, %1357 ], [ %1167, %1161 ]
  %1362 = icmp eq <8 x i32> %1361, zeroinitializer
  %1363 = bitcast <8 x i1> %1362 to i8
  %1364 = icmp eq i8 %1363, 0
  br i1 %1364, label %1373, label %1365
1365:
  %1366 = load i64, ptr %1412, align 8
  %1367 = tail call i64 @llvm.smax.i64(i64 %1163, i64 %1366)
  store i64 %1367, ptr %1412, align 8
  %1368 = tail call i8 @llvm.cttz.i8(i8 %1363, i1 true)
  %1369 = shl nuw nsw i8 %1368, 3
  %1370 = zext nneg i8 %1369 to i64
  %1371 = add nsw i64 %1164, %1370
  %1372 = inttoptr i64 %1371 to ptr
  br label %1440
1373:
  %1374 = add nsw i64 %1162, 64
  %1375 = and i64 %1374, %1152
  %1376 = add nuw nsw i64 %1163, 1
  br label %1161
1377:
  %1378 = phi i64 [ %1442, %1440 ], [ %1144, %1129 ]
  %1379 = icmp eq i64 %1131, %781
  br i1 %1379, label %1380, label %1381
1380:
  store i64 1, ptr %1413, align 8
  br label %1398
1381:
  %1382 = shl nsw i64 %1131, 4
  %1383 = add nsw i64 %1382, %778
  %1384 = inttoptr i64 %1141 to ptr
  %1385 = load <2 x i64>, ptr %1384, align 8
  %1386 = inttoptr i64 %1383 to ptr
  store <2 x i64> %1385, ptr %1386, align 8
  %1387 = shl i64 %1133, 2
  %1388 = add i64 %1387, %3
  %1389 = inttoptr i64 %1388 to ptr
  %1390 = load i32, ptr %1389, align 4
  %1391 = shl i64 %1131, 2
  %1392 = add i64 %1391, %786
  %1393 = inttoptr i64 %1392 to ptr
  store i32 %1390, ptr %1393, align 4
  %1394 = add nsw i64 %1131, 1
  %1395 = and i64 %1139, -4294967296
  %1396 = or i64 %1395, %1394
  %1397 = inttoptr i64 %1378 to ptr
  store i64 %1396, ptr %1397, align 8
  br label %1398
1398:
  %1399 = phi i64 [ %1394, %1381 ], [ %781, %1380 ], [ %1131, %1440 ]
  %1400 = icmp eq i64 %1135, 0
  br i1 %1400, label %1115, label %1129
1401:
  %1402 = urem i64 %4, 60
  %1403 = icmp ne i64 %1402, 0
  %1404 = udiv i64 %4, 60
  %1405 = zext i1 %1403 to i64
  %1406 = add nuw nsw i64 %1404, %1405
  %1407 = icmp eq i64 %1406, 0
  br i1 %1407, label %1790, label %1408
1408:
  %1409 = getelementptr i8, ptr %1, i64 104
  %1410 = getelementptr i8, ptr %1, i64 160
  %1411 = getelementptr i8, ptr %1, i64 80
  %1412 = getelementptr i8, ptr %1, i64 152
  %1413 = getelementptr i8, ptr %1, i64 144
  br label %1118
1414:
  %1415 = phi i64 [ %1438, %1414 ], [ 0, %1118 ]
  %1416 = phi i64 [ %1418, %1414 ], [ %1125, %1118 ]
  %1417 = phi i64 [ %1419, %1414 ], [ %1121, %1118 ]
  %1418 = add nsw i64 %1416, -1
  %1419 = add i64 %1417, 1
  %1420 = shl i64 %1417, 3
  %1421 = add i64 %1420, %783
  %1422 = inttoptr i64 %1421 to ptr
  %1423 = load i64, ptr %1422, align 8
  %1424 = icmp eq i64 %1423, %778
  %1425 = shl nsw i64 %1417, 4
  %1426 = add nsw i64 %1425, %2
  %1427 = inttoptr i64 %1423 to ptr
  %1428 = load <2 x i64>, ptr %1427, align 8
  %1429 = inttoptr i64 %1426 to ptr
  %1430 = load <2 x i64>, ptr %1429, align 8
  %1431 = icmp ne <2 x i64> %1428, %1430
  %1432 = bitcast <2 x i1> %1431 to i2
  %1433 = icmp ne i2 %1432, 0
  %1434 = or i1 %1424, %1433
  %1435 = zext i1 %1434 to i64
  %1436 = sub nsw i64 %1417, %1121
  %1437 = shl nuw i64 %1435, %1436
  %1438 = or i64 %1437, %1415
  %1439 = icmp samesign ugt i64 %1416, 1
  br i1 %1439, label %1414, label %1127
1440:
  %1441 = phi ptr [ %1372, %1365 ], [ %1179, %1351 ], [ %1179, %1288 ], [ %1179, %1291 ]
  %1442 = phi i64 [ %1371, %1365 ], [ %1178, %1351 ], [ %1178, %1288 ], [ %1178, %1291 ]
  %1443 = load i64, ptr %1441, align 8
  %1444 = icmp eq i64 %1443, 0
  br i1 %1444, label %1377, label %1398
1445:
  br i1 %22, label %1790, label %1737
1446:
  %1447 = phi i64 [ %1450, %1458 ], [ %1450, %1449 ], [ %1735, %1734 ]
  %1448 = icmp sgt i64 %1451, 1
  br i1 %1448, label %1449, label %1790
1449:
  %1450 = phi i64 [ %779, %1744 ], [ %1447, %1446 ]
  %1451 = phi i64 [ %1742, %1744 ], [ %1453, %1446 ]
  %1452 = phi i64 [ 0, %1744 ], [ %1454, %1446 ]
  %1453 = add nsw i64 %1451, -1
  %1454 = add i64 %1452, 60
  %1455 = tail call i64 @llvm.smin.i64(i64 %1454, i64 %4)
  %1456 = sub i64 %1455, %1452
  %1457 = icmp slt i64 %1456, 1
  br i1 %1457, label %1446, label %1750
1458:
  %1459 = icmp eq i64 %1783, 0
  br i1 %1459, label %1446, label %1460
1460:
  %1461 = phi i64 [ %1466, %1734 ], [ %1783, %1458 ]
  %1462 = phi i64 [ %1735, %1734 ], [ %1450, %1458 ]
  %1463 = tail call i64 @llvm.cttz.i64(i64 %1461, i1 true)
  %1464 = add nsw i64 %1463, %1452
  %1465 = add nsw i64 %1461, -1
  %1466 = and i64 %1465, %1461
  %1467 = shl i64 %1464, 3
  %1468 = add i64 %1467, %782
  %1469 = inttoptr i64 %1468 to ptr
  %1470 = load i64, ptr %1469, align 8
  %1471 = mul nsw i64 %1464, 24
  %1472 = add nsw i64 %1471, %2
  %1473 = add i64 %1467, %784
  %1474 = inttoptr i64 %1473 to ptr
  %1475 = load i64, ptr %1474, align 8
  %1476 = inttoptr i64 %1475 to ptr
  %1477 = load i64, ptr %1476, align 8
  %1478 = icmp eq i64 %1477, 0
  br i1 %1478, label %1708, label %1479
1479:
  %1480 = load i64, ptr %10, align 8
  %1481 = load i64, ptr %1745, align 8
  %1482 = shl i64 64, %1481
  %1483 = add nsw i64 %1482, -1
  %1484 = sub nsw i64 64, %1481
  %1485 = lshr i64 %1470, %1484
  %1486 = shl nsw i64 %1485, 6
  %1487 = lshr i64 %1470, 32
  %1488 = trunc nuw i64 %1487 to i32
  %1489 = insertelement <8 x i32> poison, i32 %1488, i64 0
  %1490 = shufflevector <8 x i32> %1489, <8 x i32> poison, <8 x i32> zeroinitializer
  %1491 = inttoptr i64 %1472 to ptr
  br label %1492
1492:
  %1493 = phi i64 [ 0, %1479 ], [ %1707, %1704 ]
  %1494 = phi i64 [ %1486, %1479 ], [ %1706, %1704 ]
  %1495 = add nsw i64 %1494, %1480
  %1496 = inttoptr i64 %1495 to ptr
  %1497 = load <16 x i32>, ptr %1496, align 64
  %1498 = shufflevector <16 x i32> %1497, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %1499 = icmp eq <8 x i32> %1498, %1490
  %1500 = bitcast <8 x i1> %1499 to i8
  %1501 = icmp eq i8 %1500, 0
  br i1 %1501, label %1691, label %1502
1502:
  %1503 = zext i8 %1500 to i64
  %1504 = load i64, ptr %20, align 8
  br label %1505
1505:
  %1506 = phi i64 [ %1503, %1502 ], [ %1686, %1684 ]
  %1507 = tail call i64 @llvm.cttz.i64(i64 %1506, i1 true)
  %1508 = shl nuw nsw i64 %1507, 3
  %1509 = add nsw i64 %1508, %1495
  %1510 = inttoptr i64 %1509 to ptr
  %1511 = load i64, ptr %1510, align 8
  %1512 = and i64 %1511, 4294967295
  %1513 = add nsw i64 %1512, -1
  %1514 = icmp sgt i64 %1512, %1504
  br i1 %1514, label %1515, label %1622
1515:
  %1516 = load i64, ptr %8, align 8
  %1517 = load i64, ptr %1, align 8
  %1518 = shl nsw i64 %1513, 3
  %1519 = mul i64 %1518, %1517
  %1520 = add nsw i64 %1519, %1516
  %1521 = load i64, ptr %250, align 8
  %1522 = icmp sgt i64 %1521, 3
  br i1 %1522, label %1523, label %1594
1523:
  %1524 = tail call i64 @llvm.usub.sat.i64(i64 %1521, i64 12)
  %1525 = icmp ult i64 %1521, 13
  br i1 %1525, label %1559, label %1526
1526:
  %1527 = phi i64 [ %1556, %1526 ], [ 0, %1523 ]
  %1528 = phi i64 [ %1557, %1526 ], [ 0, %1523 ]
  %1529 = shl nsw i64 %1528, 3
  %1530 = add nsw i64 %1529, %1520
  %1531 = add nsw i64 %1529, %1472
  %1532 = inttoptr i64 %1530 to ptr
  %1533 = load <4 x i64>, ptr %1532, align 8
  %1534 = add i64 %1530, 32
  %1535 = inttoptr i64 %1534 to ptr
  %1536 = load <4 x i64>, ptr %1535, align 8
  %1537 = add i64 %1530, 64
  %1538 = inttoptr i64 %1537 to ptr
  %1539 = load <4 x i64>, ptr %1538, align 8
  %1540 = inttoptr i64 %1531 to ptr
  %1541 = load <4 x i64>, ptr %1540, align 8
  %1542 = add i64 %1531, 32
  %1543 = inttoptr i64 %1542 to ptr
  %1544 = load <4 x i64>, ptr %1543, align 8
  %1545 = add i64 %1531, 64
  %1546 = inttoptr i64 %1545 to ptr
  %1547 = load <4 x i64>, ptr %1546, align 8
  %1548 = icmp ne <4 x i64> %1533, %1541
  %1549 = icmp ne <4 x i64> %1536, %1544
  %1550 = or <4 x i1> %1548, %1549
  %1551 = icmp ne <4 x i64> %1539, %1547
  %1552 = or <4 x i1> %1550, %1551
  %1553 = bitcast <4 x i1> %1552 to i4
  %1554 = icmp ne i4 %1553, 0
  %1555 = zext i1 %1554 to i64
  %1556 = or i64 %1527, %1555
  %1557 = add nuw nsw i64 %1528, 12
  %1558 = icmp slt i64 %1557, %1524
  br i1 %1558, label %1526, label %1559
1559:
  %1560 = phi i64 [ 0, %1523 ], [ %1556, %1526 ]
  %1561 = shl nsw i64 %1524, 3
  %1562 = add nsw i64 %1520, %1561
  %1563 = add nsw i64 %1561, %1472
  %1564 = sub nsw i64 %1521, %1524
  %1565 = add nsw i64 %1564, -4
  %1566 = inttoptr i64 %1562 to ptr
  %1567 = load <4 x i64>, ptr %1566, align 8
  %1568 = shl i64 %1565, 2
  %1569 = and i64 %1568, -8
  %1570 = add i64 %1569, %1562
  %1571 = inttoptr i64 %1570 to ptr
  %1572 = load <4 x i64>, ptr %1571, align 8
  %1573 = shl i64 %1565, 3
  %1574 = add i64 %1573, %1562
  %1575 = inttoptr i64 %1574 to ptr
  %1576 = load <4 x i64>, ptr %1575, align 8
  %1577 = inttoptr i64 %1563 to ptr
  %1578 = load <4 x i64>, ptr %1577, align 8
  %1579 = add i64 %1569, %1563
  %1580 = inttoptr i64 %1579 to ptr
  %1581 = load <4 x i64>, ptr %1580, align 8
  %1582 = add i64 %1573, %1563
  %1583 = inttoptr i64 %1582 to ptr
  %1584 = load <4 x i64>, ptr %1583, align 8
  %1585 = icmp ne <4 x i64> %1567, %1578
  %1586 = icmp ne <4 x i64> %1572, %1581
  %1587 = or <4 x i1> %1585, %1586
  %1588 = icmp ne <4 x i64> %1576, %1584
  %1589 = or <4 x i1> %1587, %1588
  %1590 = bitcast <4 x i1> %1589 to i4
  %1591 = icmp ne i4 %1590, 0
  %1592 = zext i1 %1591 to i64
  %1593 = or i64 %1560, %1592
  br label %1619
1594:
  %1595 = and i64 %1521, 2
  %1596 = icmp eq i64 %1595, 0
  br i1 %1596, label %1604, label %1597
1597:
  %1598 = inttoptr i64 %1520 to ptr
  %1599 = load <2 x i64>, ptr %1598, align 8
  %1600 = load <2 x i64>, ptr %1491, align 8
  %1601 = icmp ne <2 x i64> %1599, %1600
  %1602 = bitcast <2 x i1> %1601 to i2
  %1603 = zext i2 %1602 to i64
  br label %1604
1604:
  %1605 = phi i64 [ 16, %1597 ], [ 0, %1594 ]
  %1606 = phi i64 [ %1603, %1597 ], [ 0, %1594 ]
  %1607 = and i64 %1521, 1
  %1608 = icmp eq i64 %1607, 0
  br i1 %1608, label %1619, label %1609
1609:
  %1610 = add i64 %1605, %1520
  %1611 = inttoptr i64 %1610 to ptr
  %1612 = load i64, ptr %1611, align 8
  %1613 = add i64 %1605, %1472
  %1614 = inttoptr i64 %1613 to ptr
  %1615 = load i64, ptr %1614, align 8
  %1616 = icmp ne i64 %1612, %1615
  %1617 = zext i1 %1616 to i64
  %1618 = or i64 %1606, %1617
  br label %1619
1619:
  %1620 = phi i64 [ %1593, %1559 ], [ %1618, %1609 ], [ %1606, %1604 ]
  %1621 = icmp eq i64 %1620, 0
  br i1 %1621, label %1785, label %1684
1622:
  %1623 = load i64, ptr %1746, align 8
  %1624 = add nsw i64 %1623, 1
  store i64 %1624, ptr %1746, align 8
  %1625 = load i64, ptr %1747, align 8
  %1626 = load i64, ptr %250, align 8
  %1627 = inttoptr i64 %1625 to ptr
  %1628 = load i64, ptr %1627, align 8
  %1629 = ashr i64 %1513, %1628
  %1630 = shl nsw i64 %1629, 3
  %1631 = add i64 %1625, 16
  %1632 = add i64 %1631, %1630
  %1633 = inttoptr i64 %1632 to ptr
  %1634 = load i64, ptr %1633, align 8
  %1635 = add i64 %1634, 8
  %1636 = inttoptr i64 %1635 to ptr
  %1637 = load i64, ptr %1636, align 8
  %1638 = add nsw i64 %1637, %1634
  %1639 = shl nsw i64 -1, %1628
  %1640 = xor i64 %1639, -1
  %1641 = and i64 %1513, %1640
  %1642 = inttoptr i64 %1634 to ptr
  %1643 = load i64, ptr %1642, align 8
  %1644 = mul nsw i64 %1643, %1641
  %1645 = add nsw i64 %1638, %1644
  %1646 = icmp slt i64 %1626, 1
  br i1 %1646, label %1785, label %1647
1647:
  %1648 = add i64 %1634, 16
  br label %1649
1649:
  %1650 = phi i64 [ 0, %1647 ], [ %1680, %1649 ]
  %1651 = phi i64 [ 0, %1647 ], [ %1652, %1649 ]
  %1652 = add nuw nsw i64 %1651, 1
  %1653 = shl i64 %1651, 3
  %1654 = add i64 %1648, %1653
  %1655 = inttoptr i64 %1654 to ptr
  %1656 = load i64, ptr %1655, align 8
  %1657 = and i64 %1656, 15
  %1658 = lshr i64 %1656, 4
  %1659 = shl nsw i64 -1, %1657
  %1660 = xor i64 %1659, -1
  %1661 = ashr i64 %1656, 29
  %1662 = and i64 %1661, -8
  %1663 = add nsw i64 %1662, %1634
  %1664 = lshr i64 %1656, 7
  %1665 = and i64 %1664, 33554431
  %1666 = add nsw i64 %1645, %1665
  %1667 = inttoptr i64 %1666 to ptr
  %1668 = load i64, ptr %1667, align 1
  %1669 = and i64 %1658, 7
  %1670 = ashr i64 %1668, %1669
  %1671 = and i64 %1670, %1660
  %1672 = shl nuw nsw i64 %1671, 3
  %1673 = add i64 %1663, %1672
  %1674 = inttoptr i64 %1673 to ptr
  %1675 = load i64, ptr %1674, align 8
  %1676 = add i64 %1653, %1472
  %1677 = inttoptr i64 %1676 to ptr
  %1678 = load i64, ptr %1677, align 8
  %1679 = xor i64 %1678, %1675
  %1680 = or i64 %1679, %1650
  %1681 = icmp eq i64 %1652, %1626
  br i1 %1681, label %1682, label %1649
1682:
  %1683 = icmp eq i64 %1680, 0
  br i1 %1683, label %1785, label %1684
1684:
  %1685 = add nsw i64 %1506, -1
  %1686 = and i64 %1685, %1506
  %1687 = icmp eq i64 %1686, 0
  br i1 %1687, label %1688, label %1505
1688:
  %1689 = load <16 x i32>, ptr %1496, align 64
  %1690 = shufflevector <16 x i32> %1689, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  br label %1691
1691:
  %1692 = phi <8 x i32> [ %1690, %1688 ], [ %1498, %1492 ]
  %1693 = icmp eq <8 x i32> %1692, zeroinitializer
  %1694 = bitcast <8 x i1> %1693 to i8
  %1695 = icmp eq i8 %1694, 0
  br i1 %1695, label %1704, label %1696
1696:
  %1697 = load i64, ptr %1748, align 8
  %1698 = tail call i64 @llvm.smax.i64(i64 %1493, i64 %1697)
  store i64 %1698, ptr %1748, align 8
  %1699 = tail call i8 @llvm.cttz.i8(i8 %1694, i1 true)
  %1700 = shl nuw nsw i8 %1699, 3
  %1701 = zext nneg i8 %1700 to i64
  %1702 = add nsw i64 %1495, %1701
  %1703 = inttoptr i64 %1702 to ptr
  br label %1785
1704:
  %1705 = add nsw i64 %1494, 64
  %1706 = and i64 %1705, %1483
  %1707 = add nuw nsw i64 %1493, 1
  br label %1492
1708:
  %1709 = phi i64 [ %1787, %1785 ], [ %1475, %1460 ]
  %1710 = icmp eq i64 %1462, %781
  br i1 %1710, label %1711, label %1712
1711:
  store i64 1, ptr %1749, align 8
  br label %1734
1712:
  %1713 = mul nsw i64 %1462, 24
  %1714 = add nsw i64 %1713, %778
  %1715 = inttoptr i64 %1472 to ptr
  %1716 = load <2 x i64>, ptr %1715, align 8
  %1717 = inttoptr i64 %1714 to ptr
  store <2 x i64> %1716, ptr %1717, align 8
  %1718 = add i64 %1472, 16
  %1719 = inttoptr i64 %1718 to ptr
  %1720 = load i64, ptr %1719, align 8
  %1721 = add i64 %1714, 16
  %1722 = inttoptr i64 %1721 to ptr
  store i64 %1720, ptr %1722, align 8
  %1723 = shl i64 %1464, 2
  %1724 = add i64 %1723, %3
  %1725 = inttoptr i64 %1724 to ptr
  %1726 = load i32, ptr %1725, align 4
  %1727 = shl i64 %1462, 2
  %1728 = add i64 %1727, %786
  %1729 = inttoptr i64 %1728 to ptr
  store i32 %1726, ptr %1729, align 4
  %1730 = add nsw i64 %1462, 1
  %1731 = and i64 %1470, -4294967296
  %1732 = or i64 %1731, %1730
  %1733 = inttoptr i64 %1709 to ptr
  store i64 %1732, ptr %1733, align 8
  br label %1734
1734:
  %1735 = phi i64 [ %1730, %1712 ], [ %781, %1711 ], [ %1462, %1785 ]
  %1736 = icmp eq i64 %1466, 0
  br i1 %1736, label %1446, label %1460
1737:
  %1738 = urem i64 %4, 60
  %1739 = icmp ne i64 %1738, 0
  %1740 = udiv i64 %4, 60
  %1741 = zext i1 %1739 to i64
  %1742 = add nuw nsw i64 %1740, %1741
  %1743 = icmp eq i64 %1742, 0
  br i1 %1743, label %1790, label %1744
1744:
  %1745 = getelementptr i8, ptr %1, i64 104
  %1746 = getelementptr i8, ptr %1, i64 160
  %1747 = getelementptr i8, ptr %1, i64 80
  %1748 = getelementptr i8, ptr %1, i64 152
  %1749 = getelementptr i8, ptr %1, i64 144
  br label %1449
1750:
  %1751 = phi i64 [ %1783, %1750 ], [ 0, %1449 ]
  %1752 = phi i64 [ %1754, %1750 ], [ %1456, %1449 ]
  %1753 = phi i64 [ %1755, %1750 ], [ %1452, %1449 ]
  %1754 = add nsw i64 %1752, -1
  %1755 = add i64 %1753, 1
  %1756 = shl i64 %1753, 3
  %1757 = add i64 %1756, %783
  %1758 = inttoptr i64 %1757 to ptr
  %1759 = load i64, ptr %1758, align 8
  %1760 = icmp eq i64 %1759, %778
  %1761 = mul nsw i64 %1753, 24
  %1762 = add nsw i64 %1761, %2
  %1763 = inttoptr i64 %1759 to ptr
  %1764 = load <2 x i64>, ptr %1763, align 8
  %1765 = inttoptr i64 %1762 to ptr
  %1766 = load <2 x i64>, ptr %1765, align 8
  %1767 = icmp ne <2 x i64> %1764, %1766
  %1768 = bitcast <2 x i1> %1767 to i2
  %1769 = add i64 %1759, 16
  %1770 = inttoptr i64 %1769 to ptr
  %1771 = load i64, ptr %1770, align 8
  %1772 = add i64 %1762, 16
  %1773 = inttoptr i64 %1772 to ptr
  %1774 = load i64, ptr %1773, align 8
  %1775 = icmp ne i64 %1771, %1774
  %1776 = zext i1 %1775 to i2
  %1777 = or i2 %1776, %1768
  %1778 = icmp ne i2 %1777, 0
  %1779 = or i1 %1760, %1778
  %1780 = zext i1 %1779 to i64
  %1781 = sub nsw i64 %1753, %1452
  %1782 = shl nuw i64 %1780, %1781
  %1783 = or i64 %1782, %1751
  %1784 = icmp samesign ugt i64 %1752, 1
  br i1 %1784, label %1750, label %1458
1785:
  %1786 = phi ptr [ %1703, %1696 ], [ %1510, %1682 ], [ %1510, %1619 ], [ %1510, %1622 ]
  %1787 = phi i64 [ %1702, %1696 ], [ %1509, %1682 ], [ %1509, %1619 ], [ %1509, %1622 ]
  %1788 = load i64, ptr %1786, align 8
  %1789 = icmp eq i64 %1788, 0
  br i1 %1789, label %1708, label %1734
1790:
  %1791 = phi i64 [ %789, %788 ], [ %1447, %1446 ], [ %267, %266 ], [ %257, %681 ], [ %257, %254 ], [ %779, %1073 ], [ %779, %787 ], [ %779, %1401 ], [ %779, %1114 ], [ %779, %1737 ], [ %779, %1445 ], [ %1116, %1115 ]
  store i64 %1791, ptr %6, align 8
  %1792 = getelementptr i8, ptr %1, i64 56
  %1793 = load i64, ptr %1792, align 8
  %1794 = icmp eq i64 %1793, 0
  br i1 %1794, label %1935, label %1795
1795:
  %1796 = load i64, ptr %1, align 8
  %1797 = shl nsw i64 %1796, 3
  %1798 = sub i64 %1791, %7
  %1799 = icmp slt i64 %1798, 1
  br i1 %1799, label %1935, label %1909
1800:
  %1801 = icmp sgt i64 %1926, 1
  br i1 %1801, label %1925, label %1935
1802:
  %1803 = load i64, ptr %8, align 8
  %1804 = mul nsw i64 %1927, %1797
  %1805 = add nsw i64 %1803, %1804
  %1806 = load i64, ptr %1792, align 8
  %1807 = load i64, ptr %1918, align 8
  %1808 = inttoptr i64 %1933 to ptr
  %1809 = tail call i64 %1808(i64 %1805, i64 %1932, i64 %1806, i64 %1807)
  br label %1813
1810:
  %1811 = shl nsw i64 -1, %1932
  %1812 = xor i64 %1811, -1
  br label %1813
1813:
  %1814 = phi i64 [ %1812, %1810 ], [ %1809, %1802 ]
  %1815 = icmp eq i64 %1814, 0
  br i1 %1815, label %1800, label %1816
1816:
  %1817 = phi i64 [ %1821, %1907 ], [ %1814, %1813 ]
  %1818 = tail call i64 @llvm.cttz.i64(i64 %1817, i1 true)
  %1819 = add nsw i64 %1818, %1927
  %1820 = add nsw i64 %1817, -1
  %1821 = and i64 %1820, %1817
  %1822 = load i64, ptr %8, align 8
  %1823 = mul nsw i64 %1819, %1797
  %1824 = add nsw i64 %1822, %1823
  %1825 = load i64, ptr %1919, align 8
  %1826 = shl i64 %1819, 2
  %1827 = add i64 %1825, %1826
  %1828 = inttoptr i64 %1827 to ptr
  %1829 = load i32, ptr %1828, align 4
  %1830 = load i64, ptr %1920, align 8
  %1831 = icmp eq i64 %1830, 0
  %1832 = icmp eq i32 %1829, -1
  %1833 = select i1 %1831, i1 true, i1 %1832
  br i1 %1833, label %1834, label %1836
1834:
  %1835 = load i64, ptr %1792, align 8
  br label %1852
1836:
  %1837 = zext i32 %1829 to i64
  %1838 = shl nuw nsw i64 %1837, 3
  %1839 = load i64, ptr %1, align 8
  %1840 = mul nsw i64 %1838, %1839
  %1841 = add nsw i64 %1840, %1822
  %1842 = load i64, ptr %1792, align 8
  %1843 = icmp eq i64 %1841, 0
  br i1 %1843, label %1852, label %1844
1844:
  %1845 = load i64, ptr %1921, align 8
  %1846 = load i64, ptr %1922, align 8
  %1847 = icmp eq i64 %1845, %1846
  br i1 %1847, label %1848, label %1852
1848:
  %1849 = inttoptr i64 %1830 to ptr
  %1850 = tail call i64 %1849(i64 %1824, i64 %1841)
  %1851 = and i64 %1850, %1842
  br label %1852
1852:
  %1853 = phi i64 [ %1841, %1848 ], [ %1841, %1844 ], [ 0, %1836 ], [ 0, %1834 ]
  %1854 = phi i64 [ %1851, %1848 ], [ %1842, %1844 ], [ %1842, %1836 ], [ %1835, %1834 ]
  %1855 = icmp eq i64 %1854, 0
  br i1 %1855, label %1907, label %1856
1856:
  %1857 = load i64, ptr %1921, align 8
  %1858 = load i64, ptr %1918, align 8
  %1859 = inttoptr i64 %1857 to ptr
  %1860 = tail call i64 %1859(i64 %1824, i64 %1853, i64 %1854, i64 %1858)
  %1861 = icmp eq i64 %1860, 0
  br i1 %1861, label %1907, label %1862
1862:
  %1863 = add nsw i64 %1819, 1
  br label %1864
1864:
  %1865 = phi i64 [ 0, %1862 ], [ %1905, %1903 ]
  %1866 = phi i64 [ %1860, %1862 ], [ %1904, %1903 ]
  %1867 = and i64 %1866, 1
  %1868 = icmp eq i64 %1867, 0
  br i1 %1868, label %1903, label %1869
1869:
  %1870 = load i64, ptr %1923, align 8
  %1871 = shl i64 %1865, 3
  %1872 = add i64 %1870, %1871
  %1873 = inttoptr i64 %1872 to ptr
  %1874 = load i64, ptr %1873, align 8
  %1875 = icmp slt i64 %1874, 1
  br i1 %1875, label %1901, label %1876
1876:
  %1877 = add nsw i64 %1874, -1
  %1878 = load i64, ptr %8, align 8
  %1879 = load i64, ptr %1, align 8
  %1880 = shl nsw i64 %1879, 3
  %1881 = mul nsw i64 %1880, %1819
  %1882 = add nsw i64 %1881, %1878
  %1883 = mul nsw i64 %1880, %1877
  %1884 = add nsw i64 %1883, %1878
  %1885 = tail call i64 @llvm.smax.i64(i64 %1879, i64 0)
  br label %1886
1886:
  %1887 = phi i64 [ 0, %1876 ], [ %1892, %1891 ]
  %1888 = icmp eq i64 %1887, %1885
  br i1 %1888, label %1902, label %1891
1889:
  %1890 = icmp ult i64 %1896, %1899
  br i1 %1890, label %1901, label %1902
1891:
  %1892 = add nuw i64 %1887, 1
  %1893 = shl i64 %1887, 3
  %1894 = add i64 %1882, %1893
  %1895 = inttoptr i64 %1894 to ptr
  %1896 = load i64, ptr %1895, align 8
  %1897 = add i64 %1884, %1893
  %1898 = inttoptr i64 %1897 to ptr
  %1899 = load i64, ptr %1898, align 8
  %1900 = icmp eq i64 %1896, %1899
  br i1 %1900, label %1886, label %1889
1901:
  store i64 %1863, ptr %1873, align 8
  br label %1902
1902:
  store i64 1, ptr %1924, align 8
  br label %1903
1903:
  %1904 = ashr i64 %1866, 1
  %1905 = add nuw nsw i64 %1865, 1
  %1906 = icmp eq i64 %1904, 0
  br i1 %1906, label %1907, label %1864
1907:
  %1908 = icmp eq i64 %1821, 0
  br i1 %1908, label %1800, label %1816
1909:
  %1910 = urem i64 %1798, 60
  %1911 = icmp ne i64 %1910, 0
  %1912 = udiv i64 %1798, 60
  %1913 = zext i1 %1911 to i64
  %1914 = add nuw nsw i64 %1912, %1913
  %1915 = icmp eq i64 %1914, 0
  br i1 %1915, label %1935, label %1916
1916:
  %1917 = getelementptr i8, ptr %1, i64 416
  %1918 = getelementptr i8, ptr %1, i64 424
  %1919 = getelementptr i8, ptr %1, i64 88
  %1920 = getelementptr i8, ptr %1, i64 24
  %1921 = getelementptr i8, ptr %1, i64 408
  %1922 = getelementptr i8, ptr %1, i64 16
  %1923 = getelementptr i8, ptr %1, i64 344
  %1924 = getelementptr i8, ptr %1, i64 352
  br label %1925
1925:
  %1926 = phi i64 [ %1914, %1916 ], [ %1928, %1800 ]
  %1927 = phi i64 [ %7, %1916 ], [ %1929, %1800 ]
  %1928 = add nsw i64 %1926, -1
  %1929 = add i64 %1927, 60
  %1930 = icmp slt i64 %1929, %1791
  %1931 = sub nsw i64 %1791, %1927
  %1932 = select i1 %1930, i64 60, i64 %1931
  %1933 = load i64, ptr %1917, align 8
  %1934 = icmp eq i64 %1933, 0
  br i1 %1934, label %1810, label %1802
1935:
  store ptr null, ptr %0, align 8
  ret void
}
declare i64 @llvm.cttz.i64(i64, i1 immarg)
declare i64 @llvm.ctpop.i64(i64)
declare void @llvm.prefetch.p0(ptr readonly, i32 immarg, i32 immarg, i32 immarg)
define internal fastcc void @canonise_1(ptr noalias nonnull writeonly %0, ptr readonly %1, i64 %2, i64 %3) nounwind {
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
  %39 = getelementptr i8, ptr %0, i64 72
  %40 = getelementptr i8, ptr %0, i64 80
  %41 = getelementptr i8, ptr %0, i64 144
  %42 = getelementptr i8, ptr %0, i64 200
  %43 = getelementptr i8, ptr %0, i64 184
  %44 = getelementptr i8, ptr %0, i64 192
  %45 = getelementptr i8, ptr %0, i64 216
  %46 = getelementptr i8, ptr %0, i64 376
  %47 = getelementptr i8, ptr %0, i64 208
  br label %48
48:
  %49 = load i64, ptr %5, align 8
  %50 = load i64, ptr %6, align 8
  %51 = icmp eq i64 %49, %50
  br i1 %51, label %52, label %109
52:
  %53 = load i64, ptr %9, align 8
  %54 = sub nsw i64 %53, %49
  %55 = load i64, ptr %42, align 8
  %56 = icmp slt i64 %54, %55
  br i1 %56, label %57, label %2181
57:
  %58 = load i64, ptr %21, align 8
  %59 = icmp ne i64 %58, 0
  %60 = icmp eq i64 %53, %49
  %61 = or i1 %60, %59
  br i1 %61, label %2181, label %62
62:
  %63 = load i64, ptr %43, align 8
  %64 = load i64, ptr %44, align 8
  %65 = icmp eq i64 %63, %64
  br i1 %65, label %2181, label %66
66:
  %67 = load i64, ptr %45, align 8
  %68 = icmp eq i64 %67, 16384
  br i1 %68, label %2181, label %69
69:
  %70 = load i64, ptr %8, align 8
  %71 = inttoptr i64 %70 to ptr
  %72 = load i64, ptr %71, align 8
  %73 = icmp eq i64 %72, 0
  br i1 %73, label %74, label %2181
74:
  %75 = load i64, ptr %46, align 8
  %76 = load i64, ptr %37, align 8
  %77 = inttoptr i64 %75 to ptr
  store i64 %76, ptr %77, align 8
  %78 = load i64, ptr %13, align 8
  %79 = inttoptr i64 %78 to ptr
  %80 = load i64, ptr %79, align 8
  %81 = add i64 %75, 8
  %82 = inttoptr i64 %81 to ptr
  store i64 %80, ptr %82, align 8
  %83 = load i64, ptr %23, align 8
  %84 = icmp slt i64 %83, 1
  br i1 %84, label %98, label %85
85:
  %86 = add i64 %75, 16
  br label %87
87:
  %88 = phi i64 [ 0, %85 ], [ %89, %87 ]
  %89 = add nuw nsw i64 %88, 1
  %90 = shl i64 %88, 3
  %91 = load i64, ptr %16, align 8
  %92 = add i64 %91, %90
  %93 = inttoptr i64 %92 to ptr
  %94 = load i64, ptr %93, align 8
  %95 = add i64 %86, %90
  %96 = inttoptr i64 %95 to ptr
  store i64 %94, ptr %96, align 8
  %97 = icmp eq i64 %89, %83
  br i1 %97, label %98, label %87
98:
  %99 = load i64, ptr %47, align 8
  %100 = load i64, ptr %45, align 8
  %101 = load i64, ptr %9, align 8
  %102 = shl i64 %100, 3
  %103 = add i64 %102, %99
  %104 = inttoptr i64 %103 to ptr
  store i64 %101, ptr %104, align 8
  %105 = load i64, ptr %45, align 8
  %106 = add nsw i64 %105, 1
  store i64 %106, ptr %45, align 8
  %107 = load i64, ptr %43, align 8
  %108 = add nsw i64 %107, 1
  store i64 %108, ptr %43, align 8
  store i64 %101, ptr %6, align 8
  br label %2178
109:
  %110 = load i64, ptr %7, align 8
  %111 = icmp slt i64 %110, 1
  br i1 %111, label %2181, label %112
112:
  %113 = load i64, ptr %8, align 8
  %114 = inttoptr i64 %113 to ptr
  %115 = load i64, ptr %114, align 8
  %116 = icmp eq i64 %115, 0
  br i1 %116, label %117, label %2181
117:
  %118 = load i64, ptr %9, align 8
  %119 = load i64, ptr %10, align 8
  %120 = add nsw i64 %119, %118
  %121 = load i64, ptr %11, align 8
  %122 = add nsw i64 %120, %121
  %123 = load i64, ptr %12, align 8
  %124 = icmp sgt i64 %122, %123
  br i1 %124, label %2181, label %125
125:
  store i64 0, ptr %3, align 8
  %126 = load i64, ptr %0, align 8
  %127 = shl nsw i64 %126, 3
  %128 = load i64, ptr %13, align 8
  %129 = load i64, ptr %14, align 8
  %130 = load i64, ptr %15, align 8
  %131 = load i64, ptr %16, align 8
  %132 = load i64, ptr %17, align 8
  %133 = load i64, ptr %18, align 8
  %134 = inttoptr i64 %128 to ptr
  %135 = add i64 %128, 8
  %136 = inttoptr i64 %135 to ptr
  %137 = add i64 %128, 16
  %138 = inttoptr i64 %137 to ptr
  %139 = add i64 %128, 24
  %140 = inttoptr i64 %139 to ptr
  %141 = inttoptr i64 %129 to ptr
  %142 = inttoptr i64 %130 to ptr
  %143 = icmp slt i64 %49, %50
  %144 = icmp sgt i64 %119, 0
  %145 = and i1 %143, %144
  br i1 %145, label %154, label %429
146:
  %147 = add nsw i64 %158, 1
  %148 = add nsw i64 %397, %157
  %149 = icmp slt i64 %147, %50
  %150 = icmp slt i64 %148, %119
  %151 = select i1 %149, i1 %150, i1 false
  %152 = icmp slt i64 %175, 4096
  %153 = select i1 %151, i1 %152, i1 false
  br i1 %153, label %154, label %429
154:
  %155 = phi i64 [ %175, %146 ], [ 0, %125 ]
  %156 = phi i64 [ %173, %146 ], [ 0, %125 ]
  %157 = phi i64 [ %148, %146 ], [ 0, %125 ]
  %158 = phi i64 [ %147, %146 ], [ %49, %125 ]
  %159 = load i64, ptr %19, align 8
  %160 = mul nsw i64 %158, %127
  %161 = add nsw i64 %159, %160
  %162 = mul nsw i64 %157, %127
  %163 = add nsw i64 %162, %132
  %164 = load i64, ptr %134, align 8
  store i64 0, ptr %136, align 8
  store i64 0, ptr %138, align 8
  store i64 0, ptr %140, align 8
  %165 = tail call i64 %141(i64 %161, i64 %163, i64 %121, i64 %131, i64 %128, i64 %130)
  %166 = icmp sgt i64 %165, %121
  br i1 %166, label %423, label %167
167:
  %168 = load i64, ptr %134, align 8
  %169 = sub nsw i64 %168, %164
  %170 = load i64, ptr %142, align 8
  %171 = add nsw i64 %170, %165
  %172 = add nsw i64 %171, %169
  %173 = add nsw i64 %172, %156
  %174 = add nsw i64 %155, 1
  %175 = add i64 %174, %171
  %176 = icmp eq i64 %171, 0
  br i1 %176, label %185, label %177
177:
  %178 = load i64, ptr %136, align 8
  %179 = load i64, ptr %138, align 8
  %180 = or i64 %179, %178
  %181 = icmp eq i64 %180, 0
  br i1 %181, label %182, label %185
182:
  %183 = load i64, ptr %140, align 8
  %184 = icmp sgt i64 %183, 1
  br i1 %184, label %185, label %335
185:
  %186 = load i64, ptr %13, align 8
  %187 = add i64 %186, 8
  %188 = inttoptr i64 %187 to ptr
  %189 = load i64, ptr %188, align 8
  %190 = add i64 %186, 24
  %191 = inttoptr i64 %190 to ptr
  %192 = load i64, ptr %191, align 8
  %193 = add i64 %186, 16
  %194 = inttoptr i64 %193 to ptr
  %195 = load i64, ptr %194, align 8
  %196 = icmp eq i64 %195, 0
  br i1 %196, label %333, label %197
197:
  %198 = add nsw i64 %158, 1
  br label %199
199:
  %200 = phi i64 [ %195, %197 ], [ %239, %238 ]
  %201 = phi i64 [ 64, %197 ], [ %240, %238 ]
  %202 = and i64 %200, 1
  %203 = icmp eq i64 %202, 0
  br i1 %203, label %238, label %204
204:
  %205 = load i64, ptr %20, align 8
  %206 = shl i64 %201, 3
  %207 = add i64 %205, %206
  %208 = inttoptr i64 %207 to ptr
  %209 = load i64, ptr %208, align 8
  %210 = icmp slt i64 %209, 1
  br i1 %210, label %236, label %211
211:
  %212 = add nsw i64 %209, -1
  %213 = load i64, ptr %19, align 8
  %214 = load i64, ptr %0, align 8
  %215 = shl nsw i64 %214, 3
  %216 = mul nsw i64 %215, %158
  %217 = add nsw i64 %216, %213
  %218 = mul nsw i64 %215, %212
  %219 = add nsw i64 %218, %213
  %220 = tail call i64 @llvm.smax.i64(i64 %214, i64 0)
  br label %221
221:
  %222 = phi i64 [ 0, %211 ], [ %227, %226 ]
  %223 = icmp eq i64 %222, %220
  br i1 %223, label %237, label %226
224:
  %225 = icmp ult i64 %231, %234
  br i1 %225, label %236, label %237
226:
  %227 = add nuw i64 %222, 1
  %228 = shl i64 %222, 3
  %229 = add i64 %217, %228
  %230 = inttoptr i64 %229 to ptr
  %231 = load i64, ptr %230, align 8
  %232 = add i64 %219, %228
  %233 = inttoptr i64 %232 to ptr
  %234 = load i64, ptr %233, align 8
  %235 = icmp eq i64 %231, %234
  br i1 %235, label %221, label %224
236:
  store i64 %198, ptr %208, align 8
  br label %237
237:
  store i64 1, ptr %21, align 8
  br label %238
238:
  %239 = ashr i64 %200, 1
  %240 = add nuw nsw i64 %201, 1
  %241 = icmp eq i64 %239, 0
  br i1 %241, label %333, label %199
242:
  %243 = icmp slt i64 %189, 1048577
  %244 = shl i64 %189, 3
  %245 = add i64 %244, 1024
  %246 = select i1 %243, i64 %245, i64 8389632
  %247 = load i64, ptr %20, align 8
  %248 = add i64 %247, %246
  %249 = inttoptr i64 %248 to ptr
  %250 = load i64, ptr %249, align 8
  %251 = icmp slt i64 %250, 1
  br i1 %251, label %277, label %252
252:
  %253 = add nsw i64 %250, -1
  %254 = load i64, ptr %19, align 8
  %255 = load i64, ptr %0, align 8
  %256 = shl nsw i64 %255, 3
  %257 = mul nsw i64 %256, %158
  %258 = add nsw i64 %257, %254
  %259 = mul nsw i64 %256, %253
  %260 = add nsw i64 %259, %254
  %261 = tail call i64 @llvm.smax.i64(i64 %255, i64 0)
  br label %262
262:
  %263 = phi i64 [ 0, %252 ], [ %268, %267 ]
  %264 = icmp eq i64 %263, %261
  br i1 %264, label %279, label %267
265:
  %266 = icmp ult i64 %272, %275
  br i1 %266, label %277, label %279
267:
  %268 = add nuw i64 %263, 1
  %269 = shl i64 %263, 3
  %270 = add i64 %258, %269
  %271 = inttoptr i64 %270 to ptr
  %272 = load i64, ptr %271, align 8
  %273 = add i64 %260, %269
  %274 = inttoptr i64 %273 to ptr
  %275 = load i64, ptr %274, align 8
  %276 = icmp eq i64 %272, %275
  br i1 %276, label %262, label %265
277:
  %278 = add nsw i64 %158, 1
  store i64 %278, ptr %249, align 8
  br label %279
279:
  store i64 1, ptr %21, align 8
  br label %335
280:
  %281 = icmp eq i64 %192, 3
  br i1 %281, label %282, label %291
282:
  %283 = load i64, ptr %23, align 8
  %284 = load i64, ptr %16, align 8
  %285 = shl i64 %283, 3
  %286 = add i64 %285, -8
  %287 = add i64 %286, %284
  %288 = inttoptr i64 %287 to ptr
  %289 = load i64, ptr %288, align 8
  %290 = add nsw i64 %289, 1
  store i64 %290, ptr %288, align 8
  br label %335
291:
  %292 = load i64, ptr %22, align 8
  %293 = icmp eq i64 %292, 0
  br i1 %293, label %335, label %294
294:
  %295 = icmp eq i64 %192, 2
  %296 = sub i64 0, %192
  %297 = icmp eq i64 %172, %296
  %298 = select i1 %295, i1 true, i1 %297
  br i1 %298, label %299, label %335
299:
  %300 = load i64, ptr %20, align 8
  %301 = add i64 %300, 1024
  %302 = inttoptr i64 %301 to ptr
  %303 = load i64, ptr %302, align 8
  %304 = icmp slt i64 %303, 1
  br i1 %304, label %330, label %305
305:
  %306 = add nsw i64 %303, -1
  %307 = load i64, ptr %19, align 8
  %308 = load i64, ptr %0, align 8
  %309 = shl nsw i64 %308, 3
  %310 = mul nsw i64 %309, %158
  %311 = add nsw i64 %310, %307
  %312 = mul nsw i64 %309, %306
  %313 = add nsw i64 %312, %307
  %314 = tail call i64 @llvm.smax.i64(i64 %308, i64 0)
  br label %315
315:
  %316 = phi i64 [ 0, %305 ], [ %321, %320 ]
  %317 = icmp eq i64 %316, %314
  br i1 %317, label %332, label %320
318:
  %319 = icmp ult i64 %325, %328
  br i1 %319, label %330, label %332
320:
  %321 = add nuw i64 %316, 1
  %322 = shl i64 %316, 3
  %323 = add i64 %311, %322
  %324 = inttoptr i64 %323 to ptr
  %325 = load i64, ptr %324, align 8
  %326 = add i64 %313, %322
  %327 = inttoptr i64 %326 to ptr
  %328 = load i64, ptr %327, align 8
  %329 = icmp eq i64 %325, %328
  br i1 %329, label %315, label %318
330:
  %331 = add nsw i64 %158, 1
  store i64 %331, ptr %302, align 8
  br label %332
332:
  store i64 1, ptr %21, align 8
  br label %335
333:
  %334 = icmp eq i64 %189, 0
  br i1 %334, label %280, label %242
335:
  %336 = load i64, ptr %24, align 8
  %337 = icmp eq i64 %336, 0
  br i1 %337, label %396, label %338
338:
  %339 = load i64, ptr %25, align 8
  %340 = load i64, ptr %26, align 8
  %341 = load i64, ptr %0, align 8
  %342 = and i64 %341, 1
  %343 = icmp eq i64 %342, 0
  br i1 %343, label %350, label %344
344:
  %345 = shl i64 %341, 3
  %346 = add i64 %161, -8
  %347 = add i64 %346, %345
  %348 = inttoptr i64 %347 to ptr
  %349 = load i64, ptr %348, align 8
  br label %350
350:
  %351 = phi i64 [ %349, %344 ], [ -7046029254386353131, %338 ]
  %352 = icmp slt i64 %341, 2
  br i1 %352, label %353, label %362
353:
  %354 = phi i64 [ %351, %362 ], [ %351, %350 ], [ %394, %372 ]
  %355 = mul i64 %354, -2960836687051489901
  %356 = lshr i64 %355, 49
  %357 = and i64 %356, %340
  %358 = shl i64 %341, 3
  %359 = mul i64 %358, %357
  %360 = add nsw i64 %359, %339
  %361 = icmp slt i64 %341, 4
  br i1 %361, label %1717, label %1706
362:
  %363 = add nsw i64 %341, -1
  %364 = and i64 %363, -9223372036854775807
  %365 = icmp eq i64 %364, 1
  %366 = lshr i64 %363, 1
  %367 = zext i1 %365 to i64
  %368 = add nuw nsw i64 %366, %367
  %369 = icmp eq i64 %368, 0
  br i1 %369, label %353, label %370
370:
  %371 = add i64 %161, 8
  br label %372
372:
  %373 = phi i64 [ %351, %370 ], [ %394, %372 ]
  %374 = phi i64 [ %368, %370 ], [ %376, %372 ]
  %375 = phi i64 [ 0, %370 ], [ %377, %372 ]
  %376 = add nsw i64 %374, -1
  %377 = add nuw i64 %375, 2
  %378 = shl i64 %375, 3
  %379 = add i64 %378, %161
  %380 = inttoptr i64 %379 to ptr
  %381 = load i64, ptr %380, align 8
  %382 = xor i64 %381, -2960836687051489901
  %383 = add i64 %371, %378
  %384 = inttoptr i64 %383 to ptr
  %385 = load i64, ptr %384, align 8
  %386 = add i64 %375, -7046029254386353131
  %387 = xor i64 %385, %386
  %388 = zext i64 %382 to i128
  %389 = zext i64 %387 to i128
  %390 = mul nuw i128 %389, %388
  %391 = lshr i128 %390, 64
  %392 = xor i128 %391, %390
  %393 = trunc i128 %392 to i64
  %394 = xor i64 %373, %393
  %395 = icmp samesign ugt i64 %374, 1
  br i1 %395, label %372, label %353
396:
  %397 = phi i64 [ %1739, %1738 ], [ %165, %335 ]
  %398 = trunc i64 %158 to i32
  %399 = insertelement <24 x i32> poison, i32 %398, i64 0
  %400 = shufflevector <24 x i32> %399, <24 x i32> poison, <24 x i32> zeroinitializer
  %401 = shl i64 %157, 2
  %402 = add i64 %401, %133
  %403 = inttoptr i64 %402 to ptr
  store <24 x i32> %400, ptr %403, align 4
  %404 = add i64 %397, -24
  %405 = icmp slt i64 %404, 1
  br i1 %405, label %1740, label %406
406:
  %407 = urem i64 %404, 24
  %408 = icmp ne i64 %407, 0
  %409 = udiv i64 %404, 24
  %410 = zext i1 %408 to i64
  %411 = add nuw nsw i64 %409, %410
  %412 = icmp eq i64 %411, 0
  br i1 %412, label %1740, label %413
413:
  %414 = phi i64 [ %416, %413 ], [ %411, %406 ]
  %415 = phi i64 [ %417, %413 ], [ 24, %406 ]
  %416 = add nsw i64 %414, -1
  %417 = add i64 %415, 24
  %418 = add nsw i64 %415, %157
  %419 = shl i64 %418, 2
  %420 = add i64 %419, %133
  %421 = inttoptr i64 %420 to ptr
  store <24 x i32> %400, ptr %421, align 4
  %422 = icmp samesign ugt i64 %414, 1
  br i1 %422, label %413, label %1740
423:
  store i64 %165, ptr %27, align 8
  %424 = load i64, ptr %8, align 8
  %425 = inttoptr i64 %424 to ptr
  %426 = load i64, ptr %425, align 8
  %427 = icmp eq i64 %426, 0
  br i1 %427, label %429, label %428
428:
  store i64 0, ptr %28, align 8
  br label %1745
429:
  %430 = phi i64 [ %155, %423 ], [ 0, %125 ], [ %175, %146 ]
  %431 = phi i64 [ %156, %423 ], [ 0, %125 ], [ %173, %146 ]
  %432 = phi i64 [ %157, %423 ], [ 0, %125 ], [ %148, %146 ]
  %433 = phi i64 [ 4, %423 ], [ 0, %125 ], [ 0, %146 ]
  %434 = phi i64 [ %158, %423 ], [ %49, %125 ], [ %147, %146 ]
  %435 = load i64, ptr %0, align 8
  %436 = load i64, ptr %29, align 8
  %437 = icmp slt i64 %436, %435
  %438 = icmp sgt i64 %435, 4
  %439 = or i1 %438, %437
  br i1 %439, label %443, label %440
440:
  %441 = load i64, ptr %30, align 8
  %442 = icmp eq i64 %441, 0
  br i1 %442, label %675, label %443
443:
  %444 = load i64, ptr %32, align 8
  %445 = load i64, ptr %35, align 8
  %446 = load i64, ptr %36, align 8
  %447 = icmp sgt i64 %436, 4
  %448 = add i64 %436, -5
  %449 = icmp ult i64 %448, 8
  %450 = icmp slt i64 %432, 1
  br i1 %449, label %451, label %457
451:
  br i1 %450, label %1700, label %452
452:
  %453 = add nsw i64 %436, -4
  %454 = shl nuw nsw i64 %453, 2
  %455 = and i64 %454, 9223372036854775800
  %456 = shl nuw nsw i64 %453, 3
  br label %606
457:
  br i1 %450, label %1700, label %458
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
  %483 = phi i64 [ %521, %482 ], [ -7046029254386353131, %481 ]
  %484 = phi i64 [ %522, %482 ], [ 0, %481 ]
  %485 = shl nsw i64 %484, 3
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
  %516 = xor i64 %515, %483
  %517 = zext i64 %516 to i128
  %518 = mul nuw i128 %517, 15485907386658061715
  %519 = lshr i128 %518, 64
  %520 = xor i128 %519, %518
  %521 = trunc i128 %520 to i64
  %522 = add nuw nsw i64 %484, 12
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
  %610 = mul nsw i64 %609, %435
  %611 = add nsw i64 %610, %132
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
  %650 = icmp eq i64 %608, %432
  br i1 %650, label %604, label %606
651:
  %652 = phi i64 [ 0, %458 ], [ %653, %657 ]
  %653 = add nuw nsw i64 %652, 1
  %654 = shl i64 %652, 3
  %655 = mul nsw i64 %654, %435
  %656 = add nsw i64 %655, %132
  br i1 %447, label %481, label %562
657:
  %658 = phi i64 [ %561, %524 ], [ %579, %570 ]
  %659 = or i64 %658, 4294967296
  %660 = add i64 %654, %444
  %661 = inttoptr i64 %660 to ptr
  store i64 %659, ptr %661, align 8
  %662 = icmp eq i64 %653, %432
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
  %674 = icmp eq i64 %665, %432
  br i1 %674, label %1700, label %663
675:
  %676 = load i64, ptr %31, align 8
  %677 = icmp eq i64 %129, %676
  br i1 %677, label %682, label %678
678:
  %679 = load i64, ptr %24, align 8
  %680 = icmp eq i64 %679, 0
  %681 = select i1 %680, i64 %434, i64 %49
  br label %682
682:
  %683 = phi i64 [ %49, %675 ], [ %681, %678 ]
  %684 = load i64, ptr %32, align 8
  %685 = load i64, ptr %33, align 8
  %686 = load i64, ptr %34, align 8
  %687 = load i64, ptr %26, align 8
  switch i64 %435, label %1363 [
    i64 1, label %688
    i64 2, label %811
    i64 3, label %974
    i64 4, label %1163
  ]
688:
  %689 = load i64, ptr %19, align 8
  %690 = load i64, ptr %35, align 8
  %691 = load i64, ptr %36, align 8
  %692 = sub i64 %434, %683
  %693 = icmp slt i64 %692, 1
  br i1 %693, label %694, label %741
694:
  %695 = icmp sgt i64 %432, 0
  br i1 %695, label %757, label %1700
696:
  %697 = phi i64 [ %782, %699 ], [ %782, %781 ], [ %739, %701 ]
  %698 = icmp samesign ugt i64 %783, 1
  br i1 %698, label %781, label %1700
699:
  %700 = icmp eq i64 %809, 0
  br i1 %700, label %696, label %701
701:
  %702 = phi i64 [ %707, %701 ], [ %809, %699 ]
  %703 = phi i64 [ %739, %701 ], [ %782, %699 ]
  %704 = tail call i64 @llvm.cttz.i64(i64 %702, i1 true)
  %705 = add nsw i64 %704, %784
  %706 = add nsw i64 %702, -1
  %707 = and i64 %706, %702
  %708 = shl nsw i64 %705, 3
  %709 = add nsw i64 %708, %132
  %710 = inttoptr i64 %709 to ptr
  %711 = load i64, ptr %710, align 8
  %712 = xor i64 %711, -7046029254386353131
  %713 = lshr i64 %712, 32
  %714 = xor i64 %713, %712
  %715 = mul i64 %714, -2960836687051489901
  %716 = lshr i64 %715, 32
  %717 = xor i64 %716, %715
  %718 = mul i64 %717, -2960836687051489901
  %719 = lshr i64 %718, 32
  %720 = xor i64 %719, %718
  %721 = or i64 %720, 4294967296
  %722 = shl i64 %703, 3
  %723 = add i64 %722, %684
  %724 = inttoptr i64 %723 to ptr
  store i64 %721, ptr %724, align 8
  %725 = lshr i64 %721, %780
  %726 = shl nsw i64 %725, 6
  %727 = add nsw i64 %726, %690
  %728 = inttoptr i64 %727 to ptr
  tail call void @llvm.prefetch.p0(ptr %728, i32 0, i32 3, i32 1)
  %729 = add nsw i64 %722, %132
  %730 = load i64, ptr %710, align 8
  %731 = inttoptr i64 %729 to ptr
  store i64 %730, ptr %731, align 8
  %732 = shl i64 %705, 2
  %733 = add i64 %732, %133
  %734 = inttoptr i64 %733 to ptr
  %735 = load i32, ptr %734, align 4
  %736 = shl i64 %703, 2
  %737 = add i64 %736, %133
  %738 = inttoptr i64 %737 to ptr
  store i32 %735, ptr %738, align 4
  %739 = add nsw i64 %703, 1
  %740 = icmp eq i64 %707, 0
  br i1 %740, label %696, label %701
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
  %761 = add nsw i64 %760, %132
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
  %771 = icmp eq i64 %432, %759
  br i1 %771, label %772, label %757
772:
  %773 = urem i64 %432, 60
  %774 = icmp ne i64 %773, 0
  %775 = udiv i64 %432, 60
  %776 = zext i1 %774 to i64
  %777 = add nuw nsw i64 %775, %776
  %778 = icmp eq i64 %777, 0
  br i1 %778, label %1700, label %779
779:
  %780 = sub nsw i64 64, %691
  br label %781
781:
  %782 = phi i64 [ 0, %779 ], [ %697, %696 ]
  %783 = phi i64 [ %777, %779 ], [ %785, %696 ]
  %784 = phi i64 [ 0, %779 ], [ %786, %696 ]
  %785 = add nsw i64 %783, -1
  %786 = add i64 %784, 60
  %787 = tail call i64 @llvm.smin.i64(i64 %786, i64 %432)
  %788 = sub i64 %787, %784
  %789 = icmp slt i64 %788, 1
  br i1 %789, label %696, label %790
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
  %800 = add nsw i64 %796, %132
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
  br i1 %810, label %790, label %699
811:
  %812 = load i64, ptr %19, align 8
  %813 = load i64, ptr %35, align 8
  %814 = load i64, ptr %36, align 8
  %815 = sub i64 %434, %683
  %816 = icmp slt i64 %815, 1
  br i1 %816, label %817, label %875
817:
  %818 = icmp sgt i64 %432, 0
  br i1 %818, label %904, label %1700
819:
  %820 = phi i64 [ %942, %822 ], [ %942, %941 ], [ %873, %824 ]
  %821 = icmp samesign ugt i64 %943, 1
  br i1 %821, label %941, label %1700
822:
  %823 = icmp eq i64 %972, 0
  br i1 %823, label %819, label %824
824:
  %825 = phi i64 [ %845, %824 ], [ %972, %822 ]
  %826 = phi i64 [ %873, %824 ], [ %942, %822 ]
  %827 = tail call i64 @llvm.cttz.i64(i64 %825, i1 true)
  %828 = add nsw i64 %827, %944
  %829 = shl nsw i64 %828, 4
  %830 = add nsw i64 %829, %132
  %831 = add i64 %830, 8
  %832 = inttoptr i64 %830 to ptr
  %833 = load i64, ptr %832, align 8
  %834 = xor i64 %833, -2960836687051489901
  %835 = inttoptr i64 %831 to ptr
  %836 = load i64, ptr %835, align 8
  %837 = xor i64 %836, -7046029254386353131
  %838 = zext i64 %834 to i128
  %839 = zext i64 %837 to i128
  %840 = mul nuw i128 %839, %838
  %841 = lshr i128 %840, 64
  %842 = xor i128 %841, %840
  %843 = trunc i128 %842 to i64
  %844 = add nsw i64 %825, -1
  %845 = and i64 %844, %825
  %846 = lshr i64 %843, 32
  %847 = xor i64 %846, %843
  %848 = mul i64 %847, -2960836687051489901
  %849 = lshr i64 %848, 32
  %850 = xor i64 %849, %848
  %851 = mul i64 %850, -2960836687051489901
  %852 = lshr i64 %851, 32
  %853 = xor i64 %852, %851
  %854 = or i64 %853, 4294967296
  %855 = shl i64 %826, 3
  %856 = add i64 %855, %684
  %857 = inttoptr i64 %856 to ptr
  store i64 %854, ptr %857, align 8
  %858 = lshr i64 %854, %940
  %859 = shl nsw i64 %858, 6
  %860 = add nsw i64 %859, %813
  %861 = inttoptr i64 %860 to ptr
  tail call void @llvm.prefetch.p0(ptr %861, i32 0, i32 3, i32 1)
  %862 = shl nsw i64 %826, 4
  %863 = add nsw i64 %862, %132
  %864 = load <2 x i64>, ptr %832, align 8
  %865 = inttoptr i64 %863 to ptr
  store <2 x i64> %864, ptr %865, align 8
  %866 = shl i64 %828, 2
  %867 = add i64 %866, %133
  %868 = inttoptr i64 %867 to ptr
  %869 = load i32, ptr %868, align 4
  %870 = shl i64 %826, 2
  %871 = add i64 %870, %133
  %872 = inttoptr i64 %871 to ptr
  store i32 %869, ptr %872, align 4
  %873 = add nsw i64 %826, 1
  %874 = icmp eq i64 %845, 0
  br i1 %874, label %819, label %824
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
  %907 = add nsw i64 %906, %132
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
  %931 = icmp eq i64 %432, %922
  br i1 %931, label %932, label %904
932:
  %933 = urem i64 %432, 60
  %934 = icmp ne i64 %933, 0
  %935 = udiv i64 %432, 60
  %936 = zext i1 %934 to i64
  %937 = add nuw nsw i64 %935, %936
  %938 = icmp eq i64 %937, 0
  br i1 %938, label %1700, label %939
939:
  %940 = sub nsw i64 64, %814
  br label %941
941:
  %942 = phi i64 [ 0, %939 ], [ %820, %819 ]
  %943 = phi i64 [ %937, %939 ], [ %945, %819 ]
  %944 = phi i64 [ 0, %939 ], [ %946, %819 ]
  %945 = add nsw i64 %943, -1
  %946 = add i64 %944, 60
  %947 = tail call i64 @llvm.smin.i64(i64 %946, i64 %432)
  %948 = sub i64 %947, %944
  %949 = icmp slt i64 %948, 1
  br i1 %949, label %819, label %950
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
  %961 = add nsw i64 %960, %132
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
  br i1 %973, label %950, label %822
974:
  %975 = load i64, ptr %19, align 8
  %976 = load i64, ptr %35, align 8
  %977 = load i64, ptr %36, align 8
  %978 = sub i64 %434, %683
  %979 = icmp slt i64 %978, 1
  br i1 %979, label %980, label %1045
980:
  %981 = icmp sgt i64 %432, 0
  br i1 %981, label %1080, label %1700
982:
  %983 = phi i64 [ %1121, %985 ], [ %1121, %1120 ], [ %1043, %987 ]
  %984 = icmp samesign ugt i64 %1122, 1
  br i1 %984, label %1120, label %1700
985:
  %986 = icmp eq i64 %1161, 0
  br i1 %986, label %982, label %987
987:
  %988 = phi i64 [ %1008, %987 ], [ %1161, %985 ]
  %989 = phi i64 [ %1043, %987 ], [ %1121, %985 ]
  %990 = tail call i64 @llvm.cttz.i64(i64 %988, i1 true)
  %991 = add nsw i64 %990, %1123
  %992 = mul nsw i64 %991, 24
  %993 = add nsw i64 %992, %132
  %994 = add i64 %993, 8
  %995 = inttoptr i64 %993 to ptr
  %996 = load i64, ptr %995, align 8
  %997 = xor i64 %996, -2960836687051489901
  %998 = inttoptr i64 %994 to ptr
  %999 = load i64, ptr %998, align 8
  %1000 = xor i64 %999, -7046029254386353131
  %1001 = zext i64 %997 to i128
  %1002 = zext i64 %1000 to i128
  %1003 = mul nuw i128 %1002, %1001
  %1004 = lshr i128 %1003, 64
  %1005 = xor i128 %1004, %1003
  %1006 = trunc i128 %1005 to i64
  %1007 = add nsw i64 %988, -1
  %1008 = and i64 %1007, %988
  %1009 = add i64 %993, 16
  %1010 = inttoptr i64 %1009 to ptr
  %1011 = load i64, ptr %1010, align 8
  %1012 = xor i64 %1011, %1006
  %1013 = lshr i64 %1012, 32
  %1014 = xor i64 %1013, %1012
  %1015 = mul i64 %1014, -2960836687051489901
  %1016 = lshr i64 %1015, 32
  %1017 = xor i64 %1016, %1015
  %1018 = mul i64 %1017, -2960836687051489901
  %1019 = lshr i64 %1018, 32
  %1020 = xor i64 %1019, %1018
  %1021 = or i64 %1020, 4294967296
  %1022 = shl i64 %989, 3
  %1023 = add i64 %1022, %684
  %1024 = inttoptr i64 %1023 to ptr
  store i64 %1021, ptr %1024, align 8
  %1025 = lshr i64 %1021, %1119
  %1026 = shl nsw i64 %1025, 6
  %1027 = add nsw i64 %1026, %976
  %1028 = inttoptr i64 %1027 to ptr
  tail call void @llvm.prefetch.p0(ptr %1028, i32 0, i32 3, i32 1)
  %1029 = mul nsw i64 %989, 24
  %1030 = add nsw i64 %1029, %132
  %1031 = load <2 x i64>, ptr %995, align 8
  %1032 = inttoptr i64 %1030 to ptr
  store <2 x i64> %1031, ptr %1032, align 8
  %1033 = load i64, ptr %1010, align 8
  %1034 = add i64 %1030, 16
  %1035 = inttoptr i64 %1034 to ptr
  store i64 %1033, ptr %1035, align 8
  %1036 = shl i64 %991, 2
  %1037 = add i64 %1036, %133
  %1038 = inttoptr i64 %1037 to ptr
  %1039 = load i32, ptr %1038, align 4
  %1040 = shl i64 %989, 2
  %1041 = add i64 %1040, %133
  %1042 = inttoptr i64 %1041 to ptr
  store i32 %1039, ptr %1042, align 4
  %1043 = add nsw i64 %989, 1
  %1044 = icmp eq i64 %1008, 0
  br i1 %1044, label %982, label %987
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
  %1083 = add nsw i64 %1082, %132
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
  %1110 = icmp eq i64 %432, %1101
  br i1 %1110, label %1111, label %1080
1111:
  %1112 = urem i64 %432, 60
  %1113 = icmp ne i64 %1112, 0
  %1114 = udiv i64 %432, 60
  %1115 = zext i1 %1113 to i64
  %1116 = add nuw nsw i64 %1114, %1115
  %1117 = icmp eq i64 %1116, 0
  br i1 %1117, label %1700, label %1118
1118:
  %1119 = sub nsw i64 64, %977
  br label %1120
1120:
  %1121 = phi i64 [ 0, %1118 ], [ %983, %982 ]
  %1122 = phi i64 [ %1116, %1118 ], [ %1124, %982 ]
  %1123 = phi i64 [ 0, %1118 ], [ %1125, %982 ]
  %1124 = add nsw i64 %1122, -1
  %1125 = add i64 %1123, 60
  %1126 = tail call i64 @llvm.smin.i64(i64 %1125, i64 %432)
  %1127 = sub i64 %1126, %1123
  %1128 = icmp slt i64 %1127, 1
  br i1 %1128, label %982, label %1129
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
  %1140 = add nsw i64 %1139, %132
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
  br i1 %1162, label %1129, label %985
1163:
  %1164 = load i64, ptr %19, align 8
  %1165 = load i64, ptr %35, align 8
  %1166 = load i64, ptr %36, align 8
  %1167 = sub i64 %434, %683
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
  %1206 = icmp sgt i64 %432, 0
  br i1 %1206, label %1323, label %1700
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
  %1217 = icmp eq i64 %432, %1208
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
  %1243 = urem i64 %432, 60
  %1244 = icmp ne i64 %1243, 0
  %1245 = udiv i64 %432, 60
  %1246 = zext i1 %1244 to i64
  %1247 = add nuw nsw i64 %1245, %1246
  %1248 = icmp eq i64 %1247, 0
  br i1 %1248, label %1700, label %1328
1249:
  %1250 = phi i64 [ %1331, %1252 ], [ %1331, %1330 ], [ %1293, %1262 ]
  %1251 = icmp sgt i64 %1332, 1
  br i1 %1251, label %1330, label %1700
1252:
  %1253 = icmp eq i64 %1361, 0
  br i1 %1253, label %1249, label %1254
1254:
  %1255 = phi i64 [ %1264, %1262 ], [ %1361, %1252 ]
  %1256 = phi i64 [ %1293, %1262 ], [ %1331, %1252 ]
  %1257 = tail call i64 @llvm.cttz.i64(i64 %1255, i1 true)
  %1258 = add nsw i64 %1257, %1333
  %1259 = shl nsw i64 %1258, 5
  %1260 = add nsw i64 %1259, %132
  %1261 = add i64 %1260, 8
  br label %1295
1262:
  %1263 = add nsw i64 %1255, -1
  %1264 = and i64 %1263, %1255
  %1265 = lshr i64 %1315, 32
  %1266 = xor i64 %1265, %1315
  %1267 = mul i64 %1266, -2960836687051489901
  %1268 = lshr i64 %1267, 32
  %1269 = xor i64 %1268, %1267
  %1270 = mul i64 %1269, -2960836687051489901
  %1271 = lshr i64 %1270, 32
  %1272 = xor i64 %1271, %1270
  %1273 = or i64 %1272, 4294967296
  %1274 = shl i64 %1256, 3
  %1275 = add i64 %1274, %684
  %1276 = inttoptr i64 %1275 to ptr
  store i64 %1273, ptr %1276, align 8
  %1277 = lshr i64 %1273, %1329
  %1278 = shl nsw i64 %1277, 6
  %1279 = add nsw i64 %1278, %1165
  %1280 = inttoptr i64 %1279 to ptr
  tail call void @llvm.prefetch.p0(ptr %1280, i32 0, i32 3, i32 1)
  %1281 = shl nsw i64 %1256, 5
  %1282 = add nsw i64 %1281, %132
  %1283 = inttoptr i64 %1260 to ptr
  %1284 = load <4 x i64>, ptr %1283, align 8
  %1285 = inttoptr i64 %1282 to ptr
  store <4 x i64> %1284, ptr %1285, align 8
  %1286 = shl i64 %1258, 2
  %1287 = add i64 %1286, %133
  %1288 = inttoptr i64 %1287 to ptr
  %1289 = load i32, ptr %1288, align 4
  %1290 = shl i64 %1256, 2
  %1291 = add i64 %1290, %133
  %1292 = inttoptr i64 %1291 to ptr
  store i32 %1289, ptr %1292, align 4
  %1293 = add nsw i64 %1256, 1
  %1294 = icmp eq i64 %1264, 0
  br i1 %1294, label %1249, label %1254
1295:
  %1296 = phi i64 [ -7046029254386353131, %1254 ], [ %1315, %1295 ]
  %1297 = phi i64 [ 2, %1254 ], [ %1299, %1295 ]
  %1298 = phi i64 [ 0, %1254 ], [ %1300, %1295 ]
  %1299 = add nsw i64 %1297, -1
  %1300 = add nuw nsw i64 %1298, 2
  %1301 = shl i64 %1298, 3
  %1302 = add i64 %1301, %1260
  %1303 = inttoptr i64 %1302 to ptr
  %1304 = load i64, ptr %1303, align 8
  %1305 = xor i64 %1304, -2960836687051489901
  %1306 = add i64 %1261, %1301
  %1307 = inttoptr i64 %1306 to ptr
  %1308 = load i64, ptr %1307, align 8
  %1309 = xor i64 %1308, %1296
  %1310 = zext i64 %1305 to i128
  %1311 = zext i64 %1309 to i128
  %1312 = mul nuw i128 %1311, %1310
  %1313 = lshr i128 %1312, 64
  %1314 = xor i128 %1313, %1312
  %1315 = trunc i128 %1314 to i64
  %1316 = icmp samesign ugt i64 %1297, 1
  br i1 %1316, label %1295, label %1262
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
  %1326 = add nsw i64 %1325, %132
  %1327 = add i64 %1326, 8
  br label %1218
1328:
  %1329 = sub nsw i64 64, %1166
  br label %1330
1330:
  %1331 = phi i64 [ 0, %1328 ], [ %1250, %1249 ]
  %1332 = phi i64 [ %1247, %1328 ], [ %1334, %1249 ]
  %1333 = phi i64 [ 0, %1328 ], [ %1335, %1249 ]
  %1334 = add nsw i64 %1332, -1
  %1335 = add i64 %1333, 60
  %1336 = tail call i64 @llvm.smin.i64(i64 %1335, i64 %432)
  %1337 = sub i64 %1336, %1333
  %1338 = icmp slt i64 %1337, 1
  br i1 %1338, label %1249, label %1339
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
  %1350 = add nsw i64 %1349, %132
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
  br i1 %1362, label %1339, label %1252
1363:
  %1364 = shl i64 %435, 3
  %1365 = load i64, ptr %19, align 8
  %1366 = load i64, ptr %35, align 8
  %1367 = load i64, ptr %36, align 8
  %1368 = sub i64 %434, %683
  %1369 = icmp slt i64 %1368, 1
  br i1 %1369, label %1387, label %1370
1370:
  %1371 = and i64 %435, 1
  %1372 = icmp eq i64 %1371, 0
  %1373 = add nsw i64 %1364, -8
  %1374 = and i64 %435, 2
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
  %1388 = icmp sgt i64 %432, 0
  br i1 %1388, label %1389, label %1700
1389:
  %1390 = and i64 %435, 1
  %1391 = icmp eq i64 %1390, 0
  %1392 = add nsw i64 %1364, -8
  %1393 = icmp slt i64 %435, 2
  %1394 = add nsw i64 %435, -1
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
  %1418 = icmp eq i64 %1618, %432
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
  %1446 = urem i64 %432, 60
  %1447 = icmp ne i64 %1446, 0
  %1448 = udiv i64 %432, 60
  %1449 = zext i1 %1447 to i64
  %1450 = add nuw nsw i64 %1448, %1449
  %1451 = icmp eq i64 %1450, 0
  br i1 %1451, label %1700, label %1621
1452:
  %1453 = phi i64 [ %1456, %1464 ], [ %1456, %1455 ], [ %1698, %1690 ]
  %1454 = icmp sgt i64 %1457, 1
  br i1 %1454, label %1455, label %1700
1455:
  %1456 = phi i64 [ 0, %1621 ], [ %1453, %1452 ]
  %1457 = phi i64 [ %1450, %1621 ], [ %1459, %1452 ]
  %1458 = phi i64 [ 0, %1621 ], [ %1460, %1452 ]
  %1459 = add nsw i64 %1457, -1
  %1460 = add i64 %1458, 60
  %1461 = tail call i64 @llvm.smin.i64(i64 %1460, i64 %432)
  %1462 = sub i64 %1461, %1458
  %1463 = icmp slt i64 %1462, 1
  br i1 %1463, label %1452, label %1635
1464:
  %1465 = icmp eq i64 %1579, 0
  br i1 %1465, label %1452, label %1581
1466:
  br i1 %1626, label %1467, label %1522
1467:
  %1468 = phi i64 [ %1497, %1467 ], [ 0, %1466 ]
  %1469 = phi i64 [ %1498, %1467 ], [ 0, %1466 ]
  %1470 = shl nsw i64 %1469, 3
  %1471 = add nsw i64 %1470, %1646
  %1472 = add nsw i64 %1470, %1644
  %1473 = inttoptr i64 %1471 to ptr
  %1474 = load <4 x i64>, ptr %1473, align 8
  %1475 = add i64 %1471, 32
  %1476 = inttoptr i64 %1475 to ptr
  %1477 = load <4 x i64>, ptr %1476, align 8
  %1478 = add i64 %1471, 64
  %1479 = inttoptr i64 %1478 to ptr
  %1480 = load <4 x i64>, ptr %1479, align 8
  %1481 = inttoptr i64 %1472 to ptr
  %1482 = load <4 x i64>, ptr %1481, align 8
  %1483 = add i64 %1472, 32
  %1484 = inttoptr i64 %1483 to ptr
  %1485 = load <4 x i64>, ptr %1484, align 8
  %1486 = add i64 %1472, 64
  %1487 = inttoptr i64 %1486 to ptr
  %1488 = load <4 x i64>, ptr %1487, align 8
  %1489 = icmp ne <4 x i64> %1474, %1482
  %1490 = icmp ne <4 x i64> %1477, %1485
  %1491 = or <4 x i1> %1489, %1490
  %1492 = icmp ne <4 x i64> %1480, %1488
  %1493 = or <4 x i1> %1491, %1492
  %1494 = bitcast <4 x i1> %1493 to i4
  %1495 = icmp ne i4 %1494, 0
  %1496 = zext i1 %1495 to i64
  %1497 = or i64 %1468, %1496
  %1498 = add nuw nsw i64 %1469, 12
  %1499 = icmp slt i64 %1498, %1625
  br i1 %1499, label %1467, label %1522
1500:
  br i1 %1624, label %1509, label %1501
1501:
  %1502 = inttoptr i64 %1646 to ptr
  %1503 = load <2 x i64>, ptr %1502, align 8
  %1504 = inttoptr i64 %1644 to ptr
  %1505 = load <2 x i64>, ptr %1504, align 8
  %1506 = icmp ne <2 x i64> %1503, %1505
  %1507 = bitcast <2 x i1> %1506 to i2
  %1508 = zext i2 %1507 to i64
  br label %1509
1509:
  %1510 = phi i64 [ 16, %1501 ], [ 0, %1500 ]
  %1511 = phi i64 [ %1508, %1501 ], [ 0, %1500 ]
  br i1 %1391, label %1554, label %1512
1512:
  %1513 = add i64 %1510, %1646
  %1514 = inttoptr i64 %1513 to ptr
  %1515 = load i64, ptr %1514, align 8
  %1516 = add i64 %1510, %1644
  %1517 = inttoptr i64 %1516 to ptr
  %1518 = load i64, ptr %1517, align 8
  %1519 = icmp ne i64 %1515, %1518
  %1520 = zext i1 %1519 to i64
  %1521 = or i64 %1511, %1520
  br label %1554
1522:
  %1523 = phi i64 [ 0, %1466 ], [ %1497, %1467 ]
  %1524 = add nsw i64 %1646, %1627
  %1525 = add nsw i64 %1644, %1627
  %1526 = inttoptr i64 %1524 to ptr
  %1527 = load <4 x i64>, ptr %1526, align 8
  %1528 = add i64 %1524, %1631
  %1529 = inttoptr i64 %1528 to ptr
  %1530 = load <4 x i64>, ptr %1529, align 8
  %1531 = add i64 %1524, %1632
  %1532 = inttoptr i64 %1531 to ptr
  %1533 = load <4 x i64>, ptr %1532, align 8
  %1534 = inttoptr i64 %1525 to ptr
  %1535 = load <4 x i64>, ptr %1534, align 8
  %1536 = add i64 %1525, %1631
  %1537 = inttoptr i64 %1536 to ptr
  %1538 = load <4 x i64>, ptr %1537, align 8
  %1539 = add i64 %1525, %1632
  %1540 = inttoptr i64 %1539 to ptr
  %1541 = load <4 x i64>, ptr %1540, align 8
  %1542 = inttoptr i64 %1646 to ptr
  %1543 = load <4 x i64>, ptr %1542, align 8
  %1544 = inttoptr i64 %1644 to ptr
  store <4 x i64> %1543, ptr %1544, align 8
  %1545 = icmp ne <4 x i64> %1527, %1535
  %1546 = icmp ne <4 x i64> %1530, %1538
  %1547 = or <4 x i1> %1545, %1546
  %1548 = icmp ne <4 x i64> %1533, %1541
  %1549 = or <4 x i1> %1547, %1548
  %1550 = bitcast <4 x i1> %1549 to i4
  %1551 = icmp ne i4 %1550, 0
  %1552 = zext i1 %1551 to i64
  %1553 = or i64 %1523, %1552
  br label %1554
1554:
  %1555 = phi i64 [ %1521, %1512 ], [ %1511, %1509 ], [ %1553, %1522 ]
  %1556 = phi i64 [ 0, %1512 ], [ 0, %1509 ], [ 4, %1522 ]
  %1557 = icmp ne i64 %1555, 0
  %1558 = zext i1 %1557 to i64
  br i1 %1624, label %1567, label %1559
1559:
  %1560 = shl nuw nsw i64 %1556, 3
  %1561 = add nsw i64 %1560, %1646
  %1562 = add nsw i64 %1560, %1644
  %1563 = inttoptr i64 %1561 to ptr
  %1564 = load <2 x i64>, ptr %1563, align 8
  %1565 = inttoptr i64 %1562 to ptr
  store <2 x i64> %1564, ptr %1565, align 8
  %1566 = or disjoint i64 %1556, 2
  br label %1567
1567:
  %1568 = phi i64 [ %1566, %1559 ], [ %1556, %1554 ]
  br i1 %1391, label %1576, label %1569
1569:
  %1570 = shl nuw nsw i64 %1568, 3
  %1571 = add i64 %1570, %1646
  %1572 = inttoptr i64 %1571 to ptr
  %1573 = load i64, ptr %1572, align 8
  %1574 = add i64 %1570, %1644
  %1575 = inttoptr i64 %1574 to ptr
  store i64 %1573, ptr %1575, align 8
  br label %1576
1576:
  %1577 = sub nsw i64 %1638, %1458
  %1578 = shl nuw i64 %1558, %1577
  %1579 = or i64 %1578, %1636
  %1580 = icmp samesign ugt i64 %1637, 1
  br i1 %1580, label %1635, label %1464
1581:
  %1582 = phi i64 [ %1698, %1690 ], [ %1456, %1464 ]
  %1583 = phi i64 [ %1587, %1690 ], [ %1579, %1464 ]
  %1584 = tail call i64 @llvm.cttz.i64(i64 %1583, i1 true)
  %1585 = add nsw i64 %1584, %1458
  %1586 = add nsw i64 %1583, -1
  %1587 = and i64 %1586, %1583
  %1588 = mul nsw i64 %1585, %1364
  %1589 = add nsw i64 %1588, %132
  br i1 %1391, label %1647, label %1590
1590:
  %1591 = add i64 %1589, %1392
  %1592 = inttoptr i64 %1591 to ptr
  %1593 = load i64, ptr %1592, align 8
  %1594 = xor i64 %1593, -7046029254386353131
  br label %1647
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
  %1620 = add nsw i64 %1619, %132
  br i1 %1391, label %1406, label %1402
1621:
  %1622 = icmp sgt i64 %435, 3
  %1623 = and i64 %435, 2
  %1624 = icmp eq i64 %1623, 0
  %1625 = tail call i64 @llvm.usub.sat.i64(i64 %435, i64 12)
  %1626 = icmp sgt i64 %1625, 0
  %1627 = shl nsw i64 %1625, 3
  %1628 = sub nsw i64 %435, %1625
  %1629 = add nsw i64 %1628, -4
  %1630 = shl i64 %1629, 2
  %1631 = and i64 %1630, -8
  %1632 = shl i64 %1629, 3
  %1633 = icmp slt i64 %435, 4
  %1634 = sub nsw i64 64, %1367
  br label %1455
1635:
  %1636 = phi i64 [ %1579, %1576 ], [ 0, %1455 ]
  %1637 = phi i64 [ %1639, %1576 ], [ %1462, %1455 ]
  %1638 = phi i64 [ %1640, %1576 ], [ %1458, %1455 ]
  %1639 = add nsw i64 %1637, -1
  %1640 = add i64 %1638, 1
  %1641 = shl i64 %1638, 3
  %1642 = add i64 %1641, %685
  %1643 = inttoptr i64 %1642 to ptr
  %1644 = load i64, ptr %1643, align 8
  %1645 = mul nsw i64 %1638, %1364
  %1646 = add nsw i64 %1645, %132
  br i1 %1622, label %1466, label %1500
1647:
  %1648 = phi i64 [ %1594, %1590 ], [ -7046029254386353131, %1581 ]
  %1649 = lshr i64 %1648, 32
  %1650 = xor i64 %1649, %1648
  %1651 = mul i64 %1650, -2960836687051489901
  %1652 = lshr i64 %1651, 32
  %1653 = xor i64 %1652, %1651
  %1654 = mul i64 %1653, -2960836687051489901
  %1655 = lshr i64 %1654, 32
  %1656 = xor i64 %1655, %1654
  %1657 = or i64 %1656, 4294967296
  %1658 = shl i64 %1582, 3
  %1659 = add i64 %1658, %684
  %1660 = inttoptr i64 %1659 to ptr
  store i64 %1657, ptr %1660, align 8
  %1661 = lshr i64 %1657, %1634
  %1662 = shl nsw i64 %1661, 6
  %1663 = add nsw i64 %1662, %1366
  %1664 = inttoptr i64 %1663 to ptr
  tail call void @llvm.prefetch.p0(ptr %1664, i32 0, i32 3, i32 1)
  %1665 = mul nsw i64 %1582, %1364
  %1666 = add nsw i64 %1665, %132
  br i1 %1633, label %1671, label %1667
1667:
  %1668 = inttoptr i64 %1589 to ptr
  %1669 = load <4 x i64>, ptr %1668, align 8
  %1670 = inttoptr i64 %1666 to ptr
  store <4 x i64> %1669, ptr %1670, align 8
  br label %1671
1671:
  %1672 = phi i64 [ 0, %1647 ], [ 4, %1667 ]
  br i1 %1624, label %1681, label %1673
1673:
  %1674 = shl nuw nsw i64 %1672, 3
  %1675 = add nsw i64 %1674, %1589
  %1676 = add nsw i64 %1674, %1666
  %1677 = inttoptr i64 %1675 to ptr
  %1678 = load <2 x i64>, ptr %1677, align 8
  %1679 = inttoptr i64 %1676 to ptr
  store <2 x i64> %1678, ptr %1679, align 8
  %1680 = or disjoint i64 %1672, 2
  br label %1681
1681:
  %1682 = phi i64 [ %1680, %1673 ], [ %1672, %1671 ]
  br i1 %1391, label %1690, label %1683
1683:
  %1684 = shl nuw nsw i64 %1682, 3
  %1685 = add i64 %1684, %1589
  %1686 = inttoptr i64 %1685 to ptr
  %1687 = load i64, ptr %1686, align 8
  %1688 = add i64 %1684, %1666
  %1689 = inttoptr i64 %1688 to ptr
  store i64 %1687, ptr %1689, align 8
  br label %1690
1690:
  %1691 = shl i64 %1585, 2
  %1692 = add i64 %1691, %133
  %1693 = inttoptr i64 %1692 to ptr
  %1694 = load i32, ptr %1693, align 4
  %1695 = shl i64 %1582, 2
  %1696 = add i64 %1695, %133
  %1697 = inttoptr i64 %1696 to ptr
  store i32 %1694, ptr %1697, align 4
  %1698 = add nsw i64 %1582, 1
  %1699 = icmp eq i64 %1587, 0
  br i1 %1699, label %1452, label %1581
1700:
  %1701 = phi i64 [ 0, %1387 ], [ %820, %819 ], [ %432, %451 ], [ %697, %696 ], [ %983, %982 ], [ 0, %772 ], [ 0, %694 ], [ 0, %932 ], [ 0, %817 ], [ 0, %1111 ], [ 0, %980 ], [ 0, %1242 ], [ 0, %1205 ], [ %432, %457 ], [ 0, %1445 ], [ %432, %663 ], [ %1453, %1452 ], [ %1250, %1249 ]
  store i64 %1701, ptr %28, align 8
  store i64 %434, ptr %5, align 8
  %1702 = load i64, ptr %7, align 8
  %1703 = sub nsw i64 %1702, %430
  store i64 %1703, ptr %7, align 8
  %1704 = load i64, ptr %37, align 8
  %1705 = add nsw i64 %1704, %431
  store i64 %1705, ptr %37, align 8
  br label %1745
1706:
  %1707 = phi i64 [ %1715, %1706 ], [ 4, %353 ]
  %1708 = phi i64 [ %1707, %1706 ], [ 0, %353 ]
  %1709 = shl nsw i64 %1708, 3
  %1710 = add nsw i64 %1709, %161
  %1711 = add nsw i64 %1709, %360
  %1712 = inttoptr i64 %1710 to ptr
  %1713 = load <4 x i64>, ptr %1712, align 8
  %1714 = inttoptr i64 %1711 to ptr
  store <4 x i64> %1713, ptr %1714, align 8
  %1715 = add nuw nsw i64 %1707, 4
  %1716 = icmp sgt i64 %1715, %341
  br i1 %1716, label %1717, label %1706
1717:
  %1718 = phi i64 [ 0, %353 ], [ %1707, %1706 ]
  %1719 = and i64 %341, 2
  %1720 = icmp eq i64 %1719, 0
  br i1 %1720, label %1729, label %1721
1721:
  %1722 = shl nsw i64 %1718, 3
  %1723 = add nsw i64 %1722, %161
  %1724 = add nsw i64 %1722, %360
  %1725 = inttoptr i64 %1723 to ptr
  %1726 = load <2 x i64>, ptr %1725, align 8
  %1727 = inttoptr i64 %1724 to ptr
  store <2 x i64> %1726, ptr %1727, align 8
  %1728 = or disjoint i64 %1718, 2
  br label %1729
1729:
  %1730 = phi i64 [ %1728, %1721 ], [ %1718, %1717 ]
  br i1 %343, label %1738, label %1731
1731:
  %1732 = shl i64 %1730, 3
  %1733 = add i64 %1732, %161
  %1734 = inttoptr i64 %1733 to ptr
  %1735 = load i64, ptr %1734, align 8
  %1736 = add i64 %1732, %360
  %1737 = inttoptr i64 %1736 to ptr
  store i64 %1735, ptr %1737, align 8
  br label %1738
1738:
  store i64 0, ptr %3, align 8
  call fastcc void @canonise_1(ptr %3, ptr nonnull %0, i64 %163, i64 %165)
  %1739 = load i64, ptr %3, align 8
  br label %396
1740:
  %1741 = load i64, ptr %8, align 8
  %1742 = inttoptr i64 %1741 to ptr
  %1743 = load i64, ptr %1742, align 8
  %1744 = icmp eq i64 %1743, 0
  br i1 %1744, label %146, label %428
1745:
  %1746 = phi i64 [ %1701, %1700 ], [ 0, %428 ]
  %1747 = phi i64 [ %433, %1700 ], [ 1, %428 ]
  %1748 = load i64, ptr %17, align 8
  %1749 = load i64, ptr %18, align 8
  store ptr null, ptr %4, align 8
  call fastcc void @insert_batch_0(ptr %4, ptr nonnull %0, i64 %1748, i64 %1749, i64 %1746)
  %1750 = load i64, ptr %30, align 8
  %1751 = icmp eq i64 %1750, 0
  br i1 %1751, label %2175, label %1752
1752:
  %1753 = load i64, ptr %5, align 8
  %1754 = load i64, ptr %28, align 8
  %1755 = inttoptr i64 %1750 to ptr
  %1756 = load i64, ptr %1755, align 8
  %1757 = add i64 %1750, 128
  %1758 = inttoptr i64 %1757 to ptr
  %1759 = atomicrmw add ptr %1758, i64 %1754 acq_rel, align 8
  %1760 = add nsw i64 %1759, %1754
  %1761 = sub nsw i64 %1753, %1756
  %1762 = tail call i64 @llvm.smax.i64(i64 %1761, i64 %1760)
  %1763 = add i64 %1750, 8
  %1764 = inttoptr i64 %1763 to ptr
  %1765 = load i64, ptr %1764, align 8
  %1766 = icmp sgt i64 %1762, %1765
  br i1 %1766, label %2175, label %1767
1767:
  %1768 = sub i64 %1753, %49
  %1769 = icmp slt i64 %1768, 1
  br i1 %1769, label %2155, label %1770
1770:
  %1771 = add i64 %1750, 16
  %1772 = inttoptr i64 %1771 to ptr
  %1773 = add i64 %1750, 24
  %1774 = inttoptr i64 %1773 to ptr
  %1775 = add i64 %1750, 32
  %1776 = inttoptr i64 %1775 to ptr
  br label %2159
1777:
  %1778 = phi i64 [ %2138, %2135 ], [ %2160, %2159 ]
  %1779 = phi i64 [ %2137, %2135 ], [ %2161, %2159 ]
  %1780 = load i64, ptr %18, align 8
  %1781 = shl i64 %1778, 2
  %1782 = add i64 %1780, %1781
  %1783 = inttoptr i64 %1782 to ptr
  %1784 = load i32, ptr %1783, align 4
  %1785 = zext i32 %1784 to i64
  %1786 = icmp eq i64 %2163, %1785
  br i1 %1786, label %1787, label %2140
1787:
  %1788 = load i64, ptr %17, align 8
  %1789 = load i64, ptr %0, align 8
  %1790 = shl i64 %1778, 3
  %1791 = mul i64 %1789, %1790
  %1792 = add nsw i64 %1791, %1788
  %1793 = load i64, ptr %32, align 8
  %1794 = add i64 %1793, %1790
  %1795 = inttoptr i64 %1794 to ptr
  %1796 = load i64, ptr %1795, align 8
  %1797 = load i64, ptr %38, align 8
  %1798 = add i64 %1797, %1790
  %1799 = inttoptr i64 %1798 to ptr
  %1800 = load i64, ptr %1799, align 8
  %1801 = load i64, ptr %33, align 8
  %1802 = add i64 %1801, %1790
  %1803 = inttoptr i64 %1802 to ptr
  %1804 = load i64, ptr %1803, align 8
  %1805 = icmp eq i64 %1804, %1792
  %1806 = inttoptr i64 %1800 to ptr
  br i1 %1805, label %1813, label %1807
1807:
  %1808 = load atomic i64, ptr %1806 acquire, align 8
  %1809 = and i64 %1808, 4294967295
  %1810 = icmp eq i64 %1809, 0
  br i1 %1810, label %2167, label %1811
1811:
  %1812 = inttoptr i64 %1792 to ptr
  br label %1816
1813:
  %1814 = load i32, ptr %1806, align 4
  %1815 = zext i32 %1814 to i64
  br label %2167
1816:
  %1817 = phi i64 [ %1809, %1811 ], [ %1915, %1904 ]
  %1818 = phi i64 [ %1808, %1811 ], [ %1914, %1904 ]
  %1819 = phi i64 [ %1800, %1811 ], [ %1912, %1904 ]
  %1820 = xor i64 %1818, %1796
  %1821 = icmp ult i64 %1820, 4294967296
  br i1 %1821, label %1822, label %1904
1822:
  %1823 = load i64, ptr %39, align 8
  %1824 = icmp sgt i64 %1817, %1823
  br i1 %1824, label %1886, label %1825
1825:
  %1826 = load i64, ptr %40, align 8
  %1827 = add nsw i64 %1817, -1
  %1828 = load i64, ptr %29, align 8
  %1829 = inttoptr i64 %1826 to ptr
  %1830 = load i64, ptr %1829, align 8
  %1831 = lshr i64 %1827, %1830
  %1832 = shl nuw nsw i64 %1831, 3
  %1833 = add i64 %1826, 16
  %1834 = add i64 %1833, %1832
  %1835 = inttoptr i64 %1834 to ptr
  %1836 = load i64, ptr %1835, align 8
  %1837 = add i64 %1836, 8
  %1838 = inttoptr i64 %1837 to ptr
  %1839 = load i64, ptr %1838, align 8
  %1840 = add nsw i64 %1839, %1836
  %1841 = shl nsw i64 -1, %1830
  %1842 = xor i64 %1841, -1
  %1843 = and i64 %1827, %1842
  %1844 = inttoptr i64 %1836 to ptr
  %1845 = load i64, ptr %1844, align 8
  %1846 = mul nsw i64 %1845, %1843
  %1847 = add nsw i64 %1840, %1846
  %1848 = icmp slt i64 %1828, 1
  br i1 %1848, label %2167, label %1849
1849:
  %1850 = add i64 %1836, 16
  br label %1851
1851:
  %1852 = phi i64 [ 0, %1849 ], [ %1882, %1851 ]
  %1853 = phi i64 [ 0, %1849 ], [ %1854, %1851 ]
  %1854 = add nuw nsw i64 %1853, 1
  %1855 = shl i64 %1853, 3
  %1856 = add i64 %1850, %1855
  %1857 = inttoptr i64 %1856 to ptr
  %1858 = load i64, ptr %1857, align 8
  %1859 = and i64 %1858, 15
  %1860 = lshr i64 %1858, 4
  %1861 = shl nsw i64 -1, %1859
  %1862 = xor i64 %1861, -1
  %1863 = ashr i64 %1858, 29
  %1864 = and i64 %1863, -8
  %1865 = add nsw i64 %1864, %1836
  %1866 = lshr i64 %1858, 7
  %1867 = and i64 %1866, 33554431
  %1868 = add nsw i64 %1847, %1867
  %1869 = inttoptr i64 %1868 to ptr
  %1870 = load i64, ptr %1869, align 1
  %1871 = and i64 %1860, 7
  %1872 = ashr i64 %1870, %1871
  %1873 = and i64 %1872, %1862
  %1874 = shl nuw nsw i64 %1873, 3
  %1875 = add i64 %1865, %1874
  %1876 = inttoptr i64 %1875 to ptr
  %1877 = load i64, ptr %1876, align 8
  %1878 = add i64 %1855, %1792
  %1879 = inttoptr i64 %1878 to ptr
  %1880 = load i64, ptr %1879, align 8
  %1881 = xor i64 %1880, %1877
  %1882 = or i64 %1881, %1852
  %1883 = icmp eq i64 %1854, %1828
  br i1 %1883, label %1884, label %1851
1884:
  %1885 = icmp eq i64 %1882, 0
  br i1 %1885, label %2167, label %1904
1886:
  %1887 = load i64, ptr %0, align 8
  %1888 = shl nsw i64 %1887, 3
  %1889 = icmp samesign ult i64 %1817, 4026531841
  br i1 %1889, label %1890, label %1895
1890:
  %1891 = load i64, ptr %19, align 8
  %1892 = add nsw i64 %1817, -1
  %1893 = mul nsw i64 %1888, %1892
  %1894 = add nsw i64 %1891, %1893
  br label %1900
1895:
  %1896 = add nsw i64 %1817, -4026531841
  %1897 = add nsw i64 %1888, 8
  %1898 = mul nsw i64 %1897, %1896
  %1899 = add nsw i64 %1898, 8
  br label %1900
1900:
  %1901 = phi i64 [ %1894, %1890 ], [ %1899, %1895 ]
  %1902 = load i64, ptr %29, align 8
  %1903 = icmp sgt i64 %1902, 3
  br i1 %1903, label %1917, label %1988
1904:
  %1905 = load i64, ptr %35, align 8
  %1906 = add nsw i64 %1819, 8
  %1907 = sub i64 %1906, %1905
  %1908 = load i64, ptr %36, align 8
  %1909 = shl i64 64, %1908
  %1910 = add nsw i64 %1909, -1
  %1911 = and i64 %1910, %1907
  %1912 = add nsw i64 %1911, %1905
  %1913 = inttoptr i64 %1912 to ptr
  %1914 = load atomic i64, ptr %1913 acquire, align 8
  %1915 = and i64 %1914, 4294967295
  %1916 = icmp eq i64 %1915, 0
  br i1 %1916, label %2167, label %1816
1917:
  %1918 = tail call i64 @llvm.usub.sat.i64(i64 %1902, i64 12)
  %1919 = icmp samesign ult i64 %1902, 13
  br i1 %1919, label %1953, label %1920
1920:
  %1921 = phi i64 [ %1950, %1920 ], [ 0, %1917 ]
  %1922 = phi i64 [ %1951, %1920 ], [ 0, %1917 ]
  %1923 = shl nsw i64 %1922, 3
  %1924 = add nsw i64 %1923, %1901
  %1925 = add nsw i64 %1923, %1792
  %1926 = inttoptr i64 %1924 to ptr
  %1927 = load <4 x i64>, ptr %1926, align 8
  %1928 = add i64 %1924, 32
  %1929 = inttoptr i64 %1928 to ptr
  %1930 = load <4 x i64>, ptr %1929, align 8
  %1931 = add i64 %1924, 64
  %1932 = inttoptr i64 %1931 to ptr
  %1933 = load <4 x i64>, ptr %1932, align 8
  %1934 = inttoptr i64 %1925 to ptr
  %1935 = load <4 x i64>, ptr %1934, align 8
  %1936 = add i64 %1925, 32
  %1937 = inttoptr i64 %1936 to ptr
  %1938 = load <4 x i64>, ptr %1937, align 8
  %1939 = add i64 %1925, 64
  %1940 = inttoptr i64 %1939 to ptr
  %1941 = load <4 x i64>, ptr %1940, align 8
  %1942 = icmp ne <4 x i64> %1927, %1935
  %1943 = icmp ne <4 x i64> %1930, %1938
  %1944 = or <4 x i1> %1942, %1943
  %1945 = icmp ne <4 x i64> %1933, %1941
  %1946 = or <4 x i1> %1944, %1945
  %1947 = bitcast <4 x i1> %1946 to i4
  %1948 = icmp ne i4 %1947, 0
  %1949 = zext i1 %1948 to i64
  %1950 = or i64 %1921, %1949
  %1951 = add nuw nsw i64 %1922, 12
  %1952 = icmp slt i64 %1951, %1918
  br i1 %1952, label %1920, label %1953
1953:
  %1954 = phi i64 [ 0, %1917 ], [ %1950, %1920 ]
  %1955 = shl nsw i64 %1918, 3
  %1956 = add nsw i64 %1955, %1901
  %1957 = add nsw i64 %1955, %1792
  %1958 = sub nsw i64 %1902, %1918
  %1959 = add nsw i64 %1958, -4
  %1960 = inttoptr i64 %1956 to ptr
  %1961 = load <4 x i64>, ptr %1960, align 8
  %1962 = shl i64 %1959, 2
  %1963 = and i64 %1962, -8
  %1964 = add i64 %1963, %1956
  %1965 = inttoptr i64 %1964 to ptr
  %1966 = load <4 x i64>, ptr %1965, align 8
  %1967 = shl i64 %1959, 3
  %1968 = add i64 %1967, %1956
  %1969 = inttoptr i64 %1968 to ptr
  %1970 = load <4 x i64>, ptr %1969, align 8
  %1971 = inttoptr i64 %1957 to ptr
  %1972 = load <4 x i64>, ptr %1971, align 8
  %1973 = add i64 %1963, %1957
  %1974 = inttoptr i64 %1973 to ptr
  %1975 = load <4 x i64>, ptr %1974, align 8
  %1976 = add i64 %1967, %1957
  %1977 = inttoptr i64 %1976 to ptr
  %1978 = load <4 x i64>, ptr %1977, align 8
  %1979 = icmp ne <4 x i64> %1961, %1972
  %1980 = icmp ne <4 x i64> %1966, %1975
  %1981 = or <4 x i1> %1979, %1980
  %1982 = icmp ne <4 x i64> %1970, %1978
  %1983 = or <4 x i1> %1981, %1982
  %1984 = bitcast <4 x i1> %1983 to i4
  %1985 = icmp ne i4 %1984, 0
  %1986 = zext i1 %1985 to i64
  %1987 = or i64 %1954, %1986
  br label %2013
1988:
  %1989 = and i64 %1902, 2
  %1990 = icmp eq i64 %1989, 0
  br i1 %1990, label %1998, label %1991
1991:
  %1992 = inttoptr i64 %1901 to ptr
  %1993 = load <2 x i64>, ptr %1992, align 8
  %1994 = load <2 x i64>, ptr %1812, align 8
  %1995 = icmp ne <2 x i64> %1993, %1994
  %1996 = bitcast <2 x i1> %1995 to i2
  %1997 = zext i2 %1996 to i64
  br label %1998
1998:
  %1999 = phi i64 [ 16, %1991 ], [ 0, %1988 ]
  %2000 = phi i64 [ %1997, %1991 ], [ 0, %1988 ]
  %2001 = and i64 %1902, 1
  %2002 = icmp eq i64 %2001, 0
  br i1 %2002, label %2013, label %2003
2003:
  %2004 = add i64 %1999, %1901
  %2005 = inttoptr i64 %2004 to ptr
  %2006 = load i64, ptr %2005, align 8
  %2007 = add i64 %1999, %1792
  %2008 = inttoptr i64 %2007 to ptr
  %2009 = load i64, ptr %2008, align 8
  %2010 = icmp ne i64 %2006, %2009
  %2011 = zext i1 %2010 to i64
  %2012 = or i64 %2000, %2011
  br label %2013
2013:
  %2014 = phi i64 [ %1987, %1953 ], [ %2012, %2003 ], [ %2000, %1998 ]
  %2015 = icmp eq i64 %2014, 0
  br i1 %2015, label %2167, label %1904
2016:
  %2017 = load i64, ptr %30, align 8
  %2018 = add i64 %2017, 40
  %2019 = inttoptr i64 %2018 to ptr
  %2020 = load i64, ptr %2019, align 8
  %2021 = load i64, ptr %0, align 8
  %2022 = shl nsw i64 %2021, 3
  %2023 = load i64, ptr %17, align 8
  %2024 = mul nsw i64 %2022, %1778
  %2025 = load i64, ptr %19, align 8
  %2026 = mul nsw i64 %2022, %2163
  %2027 = sub i64 %2021, %2020
  %2028 = shl i64 %2027, 3
  %2029 = add i64 %2028, %2023
  %2030 = add i64 %2029, %2024
  %2031 = add i64 %2028, %2026
  %2032 = add i64 %2031, %2025
  %2033 = icmp sgt i64 %2020, 3
  br i1 %2033, label %2034, label %2105
2034:
  %2035 = tail call i64 @llvm.usub.sat.i64(i64 %2020, i64 12)
  %2036 = icmp samesign ult i64 %2020, 13
  br i1 %2036, label %2070, label %2037
2037:
  %2038 = phi i64 [ %2067, %2037 ], [ 0, %2034 ]
  %2039 = phi i64 [ %2068, %2037 ], [ 0, %2034 ]
  %2040 = shl nsw i64 %2039, 3
  %2041 = add nsw i64 %2040, %2030
  %2042 = add nsw i64 %2040, %2032
  %2043 = inttoptr i64 %2041 to ptr
  %2044 = load <4 x i64>, ptr %2043, align 8
  %2045 = add i64 %2041, 32
  %2046 = inttoptr i64 %2045 to ptr
  %2047 = load <4 x i64>, ptr %2046, align 8
  %2048 = add i64 %2041, 64
  %2049 = inttoptr i64 %2048 to ptr
  %2050 = load <4 x i64>, ptr %2049, align 8
  %2051 = inttoptr i64 %2042 to ptr
  %2052 = load <4 x i64>, ptr %2051, align 8
  %2053 = add i64 %2042, 32
  %2054 = inttoptr i64 %2053 to ptr
  %2055 = load <4 x i64>, ptr %2054, align 8
  %2056 = add i64 %2042, 64
  %2057 = inttoptr i64 %2056 to ptr
  %2058 = load <4 x i64>, ptr %2057, align 8
  %2059 = icmp ne <4 x i64> %2044, %2052
  %2060 = icmp ne <4 x i64> %2047, %2055
  %2061 = or <4 x i1> %2059, %2060
  %2062 = icmp ne <4 x i64> %2050, %2058
  %2063 = or <4 x i1> %2061, %2062
  %2064 = bitcast <4 x i1> %2063 to i4
  %2065 = icmp ne i4 %2064, 0
  %2066 = zext i1 %2065 to i64
  %2067 = or i64 %2038, %2066
  %2068 = add nuw nsw i64 %2039, 12
  %2069 = icmp slt i64 %2068, %2035
  br i1 %2069, label %2037, label %2070
2070:
  %2071 = phi i64 [ 0, %2034 ], [ %2067, %2037 ]
  %2072 = shl nsw i64 %2035, 3
  %2073 = add nsw i64 %2030, %2072
  %2074 = add nsw i64 %2032, %2072
  %2075 = sub nsw i64 %2020, %2035
  %2076 = add nsw i64 %2075, -4
  %2077 = inttoptr i64 %2073 to ptr
  %2078 = load <4 x i64>, ptr %2077, align 8
  %2079 = shl i64 %2076, 2
  %2080 = and i64 %2079, -8
  %2081 = add i64 %2073, %2080
  %2082 = inttoptr i64 %2081 to ptr
  %2083 = load <4 x i64>, ptr %2082, align 8
  %2084 = shl i64 %2076, 3
  %2085 = add i64 %2073, %2084
  %2086 = inttoptr i64 %2085 to ptr
  %2087 = load <4 x i64>, ptr %2086, align 8
  %2088 = inttoptr i64 %2074 to ptr
  %2089 = load <4 x i64>, ptr %2088, align 8
  %2090 = add i64 %2074, %2080
  %2091 = inttoptr i64 %2090 to ptr
  %2092 = load <4 x i64>, ptr %2091, align 8
  %2093 = add i64 %2074, %2084
  %2094 = inttoptr i64 %2093 to ptr
  %2095 = load <4 x i64>, ptr %2094, align 8
  %2096 = icmp ne <4 x i64> %2078, %2089
  %2097 = icmp ne <4 x i64> %2083, %2092
  %2098 = or <4 x i1> %2096, %2097
  %2099 = icmp ne <4 x i64> %2087, %2095
  %2100 = or <4 x i1> %2098, %2099
  %2101 = bitcast <4 x i1> %2100 to i4
  %2102 = icmp ne i4 %2101, 0
  %2103 = zext i1 %2102 to i64
  %2104 = or i64 %2071, %2103
  br label %2131
2105:
  %2106 = and i64 %2020, 2
  %2107 = icmp eq i64 %2106, 0
  br i1 %2107, label %2116, label %2108
2108:
  %2109 = inttoptr i64 %2030 to ptr
  %2110 = load <2 x i64>, ptr %2109, align 8
  %2111 = inttoptr i64 %2032 to ptr
  %2112 = load <2 x i64>, ptr %2111, align 8
  %2113 = icmp ne <2 x i64> %2110, %2112
  %2114 = bitcast <2 x i1> %2113 to i2
  %2115 = zext i2 %2114 to i64
  br label %2116
2116:
  %2117 = phi i64 [ 16, %2108 ], [ 0, %2105 ]
  %2118 = phi i64 [ %2115, %2108 ], [ 0, %2105 ]
  %2119 = and i64 %2020, 1
  %2120 = icmp eq i64 %2119, 0
  br i1 %2120, label %2131, label %2121
2121:
  %2122 = add i64 %2117, %2030
  %2123 = inttoptr i64 %2122 to ptr
  %2124 = load i64, ptr %2123, align 8
  %2125 = add i64 %2117, %2032
  %2126 = inttoptr i64 %2125 to ptr
  %2127 = load i64, ptr %2126, align 8
  %2128 = icmp ne i64 %2124, %2127
  %2129 = zext i1 %2128 to i64
  %2130 = or i64 %2118, %2129
  br label %2131
2131:
  %2132 = phi i64 [ %2104, %2070 ], [ %2130, %2121 ], [ %2118, %2116 ]
  %2133 = icmp ne i64 %2132, 0
  %2134 = zext i1 %2133 to i64
  br label %2135
2135:
  %2136 = phi i64 [ 1, %2167 ], [ %2134, %2131 ]
  %2137 = add nsw i64 %2136, %1779
  %2138 = add i64 %1778, 1
  %2139 = icmp eq i64 %2138, %1754
  br i1 %2139, label %2140, label %1777
2140:
  %2141 = phi i64 [ %2161, %2159 ], [ %1779, %1777 ], [ %2137, %2135 ]
  %2142 = phi i64 [ %2160, %2159 ], [ %1778, %1777 ], [ %1754, %2135 ]
  %2143 = load i64, ptr %1774, align 8
  %2144 = sub nsw i64 %2163, %1756
  %2145 = trunc i64 %2161 to i32
  %2146 = shl i64 %2144, 2
  %2147 = add i64 %2143, %2146
  %2148 = inttoptr i64 %2147 to ptr
  store i32 %2145, ptr %2148, align 4
  %2149 = load i64, ptr %1776, align 8
  %2150 = sub nsw i64 %2141, %2161
  %2151 = trunc i64 %2150 to i32
  %2152 = add i64 %2149, %2146
  %2153 = inttoptr i64 %2152 to ptr
  store i32 %2151, ptr %2153, align 4
  %2154 = icmp sgt i64 %2162, 1
  br i1 %2154, label %2159, label %2155
2155:
  %2156 = add i64 %1750, 136
  %2157 = inttoptr i64 %2156 to ptr
  %2158 = atomicrmw add ptr %2157, i64 %1768 acq_rel, align 8
  br label %2175
2159:
  %2160 = phi i64 [ 0, %1770 ], [ %2142, %2140 ]
  %2161 = phi i64 [ %1759, %1770 ], [ %2141, %2140 ]
  %2162 = phi i64 [ %1768, %1770 ], [ %2164, %2140 ]
  %2163 = phi i64 [ %49, %1770 ], [ %2165, %2140 ]
  %2164 = add nsw i64 %2162, -1
  %2165 = add i64 %2163, 1
  %2166 = icmp slt i64 %2160, %1754
  br i1 %2166, label %1777, label %2140
2167:
  %2168 = phi i64 [ %1815, %1813 ], [ 0, %1807 ], [ %1817, %1825 ], [ %1817, %2013 ], [ %1817, %1884 ], [ 0, %1904 ]
  %2169 = load i64, ptr %1772, align 8
  %2170 = trunc nuw i64 %2168 to i32
  %2171 = shl i64 %1779, 2
  %2172 = add i64 %2169, %2171
  %2173 = inttoptr i64 %2172 to ptr
  store i32 %2170, ptr %2173, align 4
  %2174 = icmp eq i64 %2168, %2165
  br i1 %2174, label %2016, label %2135
2175:
  %2176 = load i64, ptr %41, align 8
  %2177 = icmp eq i64 %2176, 0
  br i1 %2177, label %2178, label %2181
2178:
  %2179 = phi i64 [ 0, %98 ], [ %1747, %2175 ]
  %2180 = icmp eq i64 %2179, 0
  br i1 %2180, label %48, label %2181
2181:
  %2182 = phi i64 [ %2179, %2178 ], [ 2, %52 ], [ 2, %57 ], [ 2, %62 ], [ 2, %66 ], [ 2, %69 ], [ 3, %117 ], [ 1, %109 ], [ 5, %2175 ], [ 1, %112 ]
  ret i64 %2182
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
  call fastcc void @canonise_1(ptr %5, ptr nonnull %0, i64 %7, i64 %50)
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
  call fastcc void @insert_batch_0(ptr %6, ptr nonnull %0, i64 %38, i64 %276, i64 %34)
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
  %200 = phi i64 [ %175, %158 ], [ %392, %390 ]
  %201 = phi i64 [ 0, %158 ], [ %393, %390 ]
  %202 = add nsw i64 %200, %168
  %203 = inttoptr i64 %202 to ptr
  %204 = load <16 x i32>, ptr %203, align 64
  %205 = shufflevector <16 x i32> %204, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %206 = icmp eq <8 x i32> %205, %179
  %207 = bitcast <8 x i1> %206 to i8
  %208 = icmp eq i8 %207, 0
  br i1 %208, label %376, label %209
209:
  %210 = zext i8 %207 to i64
  %211 = load i64, ptr %180, align 8
  br label %212
212:
  %213 = phi i64 [ %210, %209 ], [ %371, %369 ]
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
  br i1 %308, label %394, label %369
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
  br i1 %183, label %394, label %332
332:
  %333 = add i64 %320, 16
  br label %334
334:
  %335 = phi i64 [ 0, %332 ], [ %365, %334 ]
  %336 = phi i64 [ 0, %332 ], [ %337, %334 ]
  %337 = add nuw nsw i64 %336, 1
  %338 = shl i64 %336, 3
  %339 = add i64 %333, %338
  %340 = inttoptr i64 %339 to ptr
  %341 = load i64, ptr %340, align 8
  %342 = and i64 %341, 15
  %343 = lshr i64 %341, 4
  %344 = shl nsw i64 -1, %342
  %345 = xor i64 %344, -1
  %346 = ashr i64 %341, 29
  %347 = and i64 %346, -8
  %348 = add nsw i64 %347, %320
  %349 = lshr i64 %341, 7
  %350 = and i64 %349, 33554431
  %351 = add nsw i64 %331, %350
  %352 = inttoptr i64 %351 to ptr
  %353 = load i64, ptr %352, align 1
  %354 = and i64 %343, 7
  %355 = ashr i64 %353, %354
  %356 = and i64 %355, %345
  %357 = shl nuw nsw i64 %356, 3
  %358 = add i64 %348, %357
  %359 = inttoptr i64 %358 to ptr
  %360 = load i64, ptr %359, align 8
  %361 = add i64 %338, %2
  %362 = inttoptr i64 %361 to ptr
  %363 = load i64, ptr %362, align 8
  %364 = xor i64 %363, %360
  %365 = or i64 %364, %335
  %366 = icmp eq i64 %5, %337
  br i1 %366, label %367, label %334
367:
  %368 = icmp eq i64 %365, 0
  br i1 %368, label %394, label %369
369:
  %370 = add nsw i64 %213, -1
  %371 = and i64 %370, %213
  %372 = icmp eq i64 %371, 0
  br i1 %372, label %373, label %212
373:
  %374 = load <16 x i32>, ptr %203, align 64
  %375 = shufflevector <16 x i32> %374, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  br label %376
376:
  %377 = phi <8 x i32> [ %375, %373 ], [ %205, %199 ]
  %378 = icmp eq <8 x i32> %377, zeroinitializer
  %379 = bitcast <8 x i1> %378 to i8
  %380 = icmp eq i8 %379, 0
  br i1 %380, label %390, label %381
381:
  %382 = getelementptr i8, ptr %0, i64 152
  %383 = load i64, ptr %382, align 8
  %384 = tail call i64 @llvm.smax.i64(i64 %201, i64 %383)
  store i64 %384, ptr %382, align 8
  %385 = tail call i8 @llvm.cttz.i8(i8 %379, i1 true)
  %386 = shl nuw nsw i8 %385, 3
  %387 = zext nneg i8 %386 to i64
  %388 = add nsw i64 %202, %387
  %389 = inttoptr i64 %388 to ptr
  br label %394
390:
  %391 = add nsw i64 %200, 64
  %392 = and i64 %391, %172
  %393 = add nuw nsw i64 %201, 1
  br label %199
394:
  %395 = phi ptr [ %389, %381 ], [ %217, %367 ], [ %217, %309 ], [ %217, %306 ]
  %396 = load i64, ptr %395, align 8
  %397 = and i64 %396, 4294967295
  %398 = add nsw i64 %397, -1
  ret i64 %398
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
