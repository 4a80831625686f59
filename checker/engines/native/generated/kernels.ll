; made from 27b420b3e217887283e8c2960aaed6446eddee15ec4a94d3b07f6567329d8e85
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
define internal fastcc void @0(ptr noalias nonnull writeonly %0, ptr %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = getelementptr i8, ptr %1, i64 128
  %7 = load i64, ptr %6, align 8
  %8 = getelementptr i8, ptr %1, i64 80
  %9 = load i64, ptr %8, align 8
  %10 = getelementptr i8, ptr %1, i64 104
  %11 = load i64, ptr %10, align 8
  %12 = getelementptr i8, ptr %1, i64 240
  %13 = load i64, ptr %12, align 8
  %14 = getelementptr i8, ptr %1, i64 400
  %15 = load i64, ptr %14, align 8
  %16 = getelementptr i8, ptr %1, i64 112
  %17 = load i64, ptr %1, align 8
  %18 = shl nsw i64 %17, 3
  %19 = icmp sgt i64 %4, 0
  br i1 %19, label %20, label %95
20:
  %21 = load i64, ptr %16, align 8
  %22 = sub nsw i64 64, %21
  br label %27
23:
  %24 = shl nsw i64 %17, 2
  %25 = and i64 %24, -8
  %26 = add i64 %18, -8
  br label %75
27:
  %28 = phi i64 [ 0, %20 ], [ %40, %27 ]
  %29 = phi i64 [ 0, %20 ], [ %30, %27 ]
  %30 = add nuw nsw i64 %29, 1
  %31 = shl i64 %29, 3
  %32 = add i64 %31, %13
  %33 = inttoptr i64 %32 to ptr
  %34 = load i64, ptr %33, align 8
  %35 = lshr i64 %34, %22
  %36 = shl nsw i64 %35, 6
  %37 = add nsw i64 %36, %11
  %38 = inttoptr i64 %37 to ptr
  %39 = load i64, ptr %38, align 8
  %40 = or i64 %39, %28
  %41 = icmp eq i64 %4, %30
  br i1 %41, label %42, label %27
42:
  %43 = phi i64 [ %44, %42 ], [ 0, %27 ]
  %44 = add nuw nsw i64 %43, 1
  %45 = shl i64 %43, 3
  %46 = add i64 %45, %13
  %47 = inttoptr i64 %46 to ptr
  %48 = load i64, ptr %47, align 8
  %49 = lshr i64 %48, %22
  %50 = shl nsw i64 %49, 6
  %51 = add nsw i64 %50, %11
  %52 = inttoptr i64 %51 to ptr
  %53 = load <8 x i64>, ptr %52, align 64
  %54 = insertelement <8 x i64> poison, i64 %48, i64 0
  %55 = shufflevector <8 x i64> %54, <8 x i64> poison, <8 x i32> zeroinitializer
  %56 = xor <8 x i64> %55, %53
  %57 = icmp ult <8 x i64> %56, splat (i64 4294967296)
  %58 = bitcast <8 x i1> %57 to i8
  %59 = zext i8 %58 to i64
  %60 = tail call i64 @llvm.cttz.i64(i64 %59, i1 false)
  %61 = shl nuw nsw i64 %60, 3
  %62 = and i64 %61, 56
  %63 = add i64 %62, %51
  %64 = inttoptr i64 %63 to ptr
  %65 = load i64, ptr %64, align 8
  %66 = and i64 %65, 4294967295
  %67 = add nsw i64 %66, -1
  %68 = mul nsw i64 %67, %18
  %69 = icmp eq i8 %58, 0
  %70 = select i1 %69, i64 0, i64 %68
  %71 = add nsw i64 %70, %9
  %72 = add i64 %45, %15
  %73 = inttoptr i64 %72 to ptr
  store i64 %71, ptr %73, align 8
  %74 = icmp eq i64 %4, %44
  br i1 %74, label %23, label %42
75:
  %76 = phi i64 [ %40, %23 ], [ %93, %75 ]
  %77 = phi i64 [ 0, %23 ], [ %78, %75 ]
  %78 = add nuw nsw i64 %77, 1
  %79 = shl i64 %77, 3
  %80 = add i64 %79, %15
  %81 = inttoptr i64 %80 to ptr
  %82 = load i64, ptr %81, align 8
  %83 = inttoptr i64 %82 to ptr
  %84 = load i64, ptr %83, align 8
  %85 = add i64 %82, %25
  %86 = inttoptr i64 %85 to ptr
  %87 = load i64, ptr %86, align 8
  %88 = add i64 %26, %82
  %89 = inttoptr i64 %88 to ptr
  %90 = load i64, ptr %89, align 8
  %91 = or i64 %84, %76
  %92 = or i64 %91, %87
  %93 = or i64 %92, %90
  %94 = icmp eq i64 %4, %78
  br i1 %94, label %95, label %75
95:
  %96 = phi i64 [ 0, %5 ], [ %93, %75 ]
  %97 = shl i64 %4, 3
  %98 = add i64 %15, %97
  %99 = inttoptr i64 %98 to ptr
  store i64 %96, ptr %99, align 8
  %100 = load i64, ptr %1, align 8
  %101 = icmp sgt i64 %100, 3
  %102 = getelementptr i8, ptr %1, i64 392
  %103 = load i64, ptr %102, align 8
  %104 = icmp slt i64 %103, %100
  %105 = select i1 %101, i1 true, i1 %104
  %106 = load i64, ptr %8, align 8
  %107 = load i64, ptr %10, align 8
  %108 = load i64, ptr %6, align 8
  %109 = load i64, ptr %12, align 8
  %110 = load i64, ptr %14, align 8
  %111 = getelementptr i8, ptr %1, i64 144
  %112 = load i64, ptr %111, align 8
  %113 = load i64, ptr %16, align 8
  br i1 %105, label %114, label %354
114:
  %115 = shl nsw i64 %100, 3
  %116 = shl i64 64, %113
  %117 = add nsw i64 %116, -1
  %118 = getelementptr i8, ptr %1, i64 120
  %119 = load i64, ptr %118, align 8
  %120 = icmp slt i64 %4, 1
  br i1 %120, label %347, label %121
121:
  %122 = icmp sgt i64 %103, 3
  %123 = and i64 %103, 2
  %124 = icmp eq i64 %123, 0
  %125 = and i64 %103, 1
  %126 = icmp eq i64 %125, 0
  %127 = sub nsw i64 64, %113
  %128 = and i64 %100, 2
  %129 = icmp eq i64 %128, 0
  %130 = and i64 %100, 1
  %131 = icmp eq i64 %130, 0
  %132 = getelementptr i8, ptr %1, i64 96
  %133 = getelementptr i8, ptr %1, i64 152
  br label %134
134:
  %135 = phi i64 [ %119, %121 ], [ %352, %350 ]
  %136 = phi i64 [ %108, %121 ], [ %351, %350 ]
  %137 = phi i64 [ 0, %121 ], [ %138, %350 ]
  %138 = add nuw nsw i64 %137, 1
  %139 = shl i64 %137, 3
  %140 = add i64 %139, %109
  %141 = inttoptr i64 %140 to ptr
  %142 = load i64, ptr %141, align 8
  %143 = mul nsw i64 %137, %115
  %144 = add nsw i64 %143, %2
  %145 = add i64 %139, %110
  %146 = inttoptr i64 %145 to ptr
  %147 = load i64, ptr %146, align 8
  %148 = icmp eq i64 %147, %106
  br i1 %148, label %200, label %149
149:
  br i1 %122, label %150, label %167
150:
  %151 = phi i64 [ %164, %150 ], [ 0, %149 ]
  %152 = phi i64 [ %163, %150 ], [ 0, %149 ]
  %153 = shl nsw i64 %151, 3
  %154 = add nsw i64 %153, %147
  %155 = add nsw i64 %153, %144
  %156 = inttoptr i64 %154 to ptr
  %157 = load <4 x i64>, ptr %156, align 8
  %158 = inttoptr i64 %155 to ptr
  %159 = load <4 x i64>, ptr %158, align 8
  %160 = icmp ne <4 x i64> %157, %159
  %161 = bitcast <4 x i1> %160 to i4
  %162 = zext i4 %161 to i64
  %163 = or i64 %152, %162
  %164 = add nuw nsw i64 %151, 4
  %165 = add nuw nsw i64 %151, 8
  %166 = icmp sgt i64 %165, %103
  br i1 %166, label %167, label %150
167:
  %168 = phi i64 [ 0, %149 ], [ %164, %150 ]
  %169 = phi i64 [ 0, %149 ], [ %163, %150 ]
  br i1 %124, label %183, label %170
170:
  %171 = shl nsw i64 %168, 3
  %172 = add nsw i64 %171, %147
  %173 = add nsw i64 %171, %144
  %174 = inttoptr i64 %172 to ptr
  %175 = load <2 x i64>, ptr %174, align 8
  %176 = inttoptr i64 %173 to ptr
  %177 = load <2 x i64>, ptr %176, align 8
  %178 = icmp ne <2 x i64> %175, %177
  %179 = bitcast <2 x i1> %178 to i2
  %180 = zext i2 %179 to i64
  %181 = or i64 %169, %180
  %182 = add nsw i64 %168, 2
  br label %183
183:
  %184 = phi i64 [ %182, %170 ], [ %168, %167 ]
  %185 = phi i64 [ %181, %170 ], [ %169, %167 ]
  br i1 %126, label %197, label %186
186:
  %187 = shl i64 %184, 3
  %188 = add i64 %187, %147
  %189 = inttoptr i64 %188 to ptr
  %190 = load i64, ptr %189, align 8
  %191 = add i64 %187, %144
  %192 = inttoptr i64 %191 to ptr
  %193 = load i64, ptr %192, align 8
  %194 = icmp ne i64 %190, %193
  %195 = zext i1 %194 to i64
  %196 = or i64 %185, %195
  br label %197
197:
  %198 = phi i64 [ %196, %186 ], [ %185, %183 ]
  %199 = icmp eq i64 %198, 0
  br i1 %199, label %350, label %200
200:
  %201 = lshr i64 %142, %127
  %202 = shl nsw i64 %201, 6
  %203 = insertelement <8 x i64> poison, i64 %142, i64 0
  %204 = shufflevector <8 x i64> %203, <8 x i64> poison, <8 x i32> zeroinitializer
  br label %205
205:
  %206 = phi i64 [ 0, %200 ], [ %292, %289 ]
  %207 = phi i64 [ %202, %200 ], [ %291, %289 ]
  %208 = add nsw i64 %207, %107
  %209 = inttoptr i64 %208 to ptr
  %210 = load <8 x i64>, ptr %209, align 64
  %211 = xor <8 x i64> %210, %204
  %212 = icmp ult <8 x i64> %211, splat (i64 4294967296)
  %213 = bitcast <8 x i1> %212 to i8
  %214 = icmp eq i8 %213, 0
  br i1 %214, label %285, label %215
215:
  %216 = zext i8 %213 to i64
  br label %217
217:
  %218 = phi i64 [ %216, %215 ], [ %279, %275 ]
  %219 = tail call i64 @llvm.cttz.i64(i64 %218, i1 false)
  %220 = shl nuw nsw i64 %219, 3
  %221 = add i64 %220, %208
  %222 = inttoptr i64 %221 to ptr
  %223 = load i64, ptr %222, align 8
  %224 = and i64 %223, 4294967295
  %225 = add nsw i64 %224, -1
  %226 = mul nsw i64 %225, %115
  %227 = add nsw i64 %226, %106
  br i1 %122, label %228, label %245
228:
  %229 = phi i64 [ %242, %228 ], [ 0, %217 ]
  %230 = phi i64 [ %241, %228 ], [ 0, %217 ]
  %231 = shl nsw i64 %229, 3
  %232 = add nsw i64 %231, %227
  %233 = add nsw i64 %231, %144
  %234 = inttoptr i64 %232 to ptr
  %235 = load <4 x i64>, ptr %234, align 8
  %236 = inttoptr i64 %233 to ptr
  %237 = load <4 x i64>, ptr %236, align 8
  %238 = icmp ne <4 x i64> %235, %237
  %239 = bitcast <4 x i1> %238 to i4
  %240 = zext i4 %239 to i64
  %241 = or i64 %230, %240
  %242 = add nuw nsw i64 %229, 4
  %243 = add nuw nsw i64 %229, 8
  %244 = icmp sgt i64 %243, %103
  br i1 %244, label %245, label %228
245:
  %246 = phi i64 [ 0, %217 ], [ %242, %228 ]
  %247 = phi i64 [ 0, %217 ], [ %241, %228 ]
  br i1 %124, label %261, label %248
248:
  %249 = shl nsw i64 %246, 3
  %250 = add nsw i64 %249, %227
  %251 = add nsw i64 %249, %144
  %252 = inttoptr i64 %250 to ptr
  %253 = load <2 x i64>, ptr %252, align 8
  %254 = inttoptr i64 %251 to ptr
  %255 = load <2 x i64>, ptr %254, align 8
  %256 = icmp ne <2 x i64> %253, %255
  %257 = bitcast <2 x i1> %256 to i2
  %258 = zext i2 %257 to i64
  %259 = or i64 %247, %258
  %260 = add nsw i64 %246, 2
  br label %261
261:
  %262 = phi i64 [ %260, %248 ], [ %246, %245 ]
  %263 = phi i64 [ %259, %248 ], [ %247, %245 ]
  br i1 %126, label %275, label %264
264:
  %265 = shl i64 %262, 3
  %266 = add i64 %265, %227
  %267 = inttoptr i64 %266 to ptr
  %268 = load i64, ptr %267, align 8
  %269 = add i64 %265, %144
  %270 = inttoptr i64 %269 to ptr
  %271 = load i64, ptr %270, align 8
  %272 = icmp ne i64 %268, %271
  %273 = zext i1 %272 to i64
  %274 = or i64 %263, %273
  br label %275
275:
  %276 = phi i64 [ %274, %264 ], [ %263, %261 ]
  %277 = icmp eq i64 %276, 0
  %278 = add nsw i64 %218, -1
  %279 = and i64 %278, %218
  %280 = icmp eq i64 %279, 0
  %281 = select i1 %280, i1 true, i1 %277
  br i1 %281, label %282, label %217
282:
  %283 = xor i1 %280, true
  %284 = select i1 %283, i1 true, i1 %277
  br i1 %284, label %350, label %285
285:
  %286 = icmp eq <8 x i64> %210, zeroinitializer
  %287 = bitcast <8 x i1> %286 to i8
  %288 = icmp eq i8 %287, 0
  br i1 %288, label %289, label %293
289:
  %290 = add nsw i64 %207, 64
  %291 = and i64 %290, %117
  %292 = add nuw nsw i64 %206, 1
  br label %205
293:
  %294 = icmp eq i64 %136, %112
  br i1 %294, label %295, label %296
295:
  store i64 1, ptr %133, align 8
  br label %350
296:
  %297 = mul nsw i64 %136, %115
  %298 = add nsw i64 %297, %106
  br i1 %101, label %299, label %310
299:
  %300 = phi i64 [ %307, %299 ], [ 0, %296 ]
  %301 = shl nsw i64 %300, 3
  %302 = add nsw i64 %301, %144
  %303 = add nsw i64 %301, %298
  %304 = inttoptr i64 %303 to ptr
  %305 = inttoptr i64 %302 to ptr
  %306 = load <4 x i64>, ptr %305, align 8
  store <4 x i64> %306, ptr %304, align 8
  %307 = add nuw nsw i64 %300, 4
  %308 = add nuw nsw i64 %300, 8
  %309 = icmp sgt i64 %308, %100
  br i1 %309, label %310, label %299
310:
  %311 = phi i64 [ 0, %296 ], [ %307, %299 ]
  br i1 %129, label %320, label %312
312:
  %313 = shl nsw i64 %311, 3
  %314 = add nsw i64 %313, %144
  %315 = add nsw i64 %313, %298
  %316 = inttoptr i64 %315 to ptr
  %317 = inttoptr i64 %314 to ptr
  %318 = load <2 x i64>, ptr %317, align 8
  store <2 x i64> %318, ptr %316, align 8
  %319 = add nsw i64 %311, 2
  br label %320
320:
  %321 = phi i64 [ %319, %312 ], [ %311, %310 ]
  br i1 %131, label %329, label %322
322:
  %323 = shl i64 %321, 3
  %324 = add i64 %323, %144
  %325 = inttoptr i64 %324 to ptr
  %326 = load i64, ptr %325, align 8
  %327 = add i64 %323, %298
  %328 = inttoptr i64 %327 to ptr
  store i64 %326, ptr %328, align 8
  br label %329
329:
  %330 = load i64, ptr %132, align 8
  %331 = shl i64 %137, 2
  %332 = add i64 %331, %3
  %333 = inttoptr i64 %332 to ptr
  %334 = load i32, ptr %333, align 4
  %335 = shl i64 %136, 2
  %336 = add i64 %330, %335
  %337 = inttoptr i64 %336 to ptr
  store i32 %334, ptr %337, align 4
  %338 = add nsw i64 %136, 1
  %339 = tail call i8 @llvm.cttz.i8(i8 %287, i1 true)
  %340 = and i64 %142, -4294967296
  %341 = or i64 %340, %338
  %342 = shl nuw nsw i8 %339, 3
  %343 = zext nneg i8 %342 to i64
  %344 = add i64 %208, %343
  %345 = inttoptr i64 %344 to ptr
  store i64 %341, ptr %345, align 8
  %346 = tail call i64 @llvm.smax.i64(i64 %206, i64 %135)
  br label %350
347:
  %348 = phi i64 [ %108, %114 ], [ %351, %350 ]
  %349 = phi i64 [ %119, %114 ], [ %352, %350 ]
  store i64 %348, ptr %6, align 8
  store i64 %349, ptr %118, align 8
  br label %714
350:
  %351 = phi i64 [ %136, %197 ], [ %112, %295 ], [ %338, %329 ], [ %136, %282 ]
  %352 = phi i64 [ %135, %197 ], [ %135, %295 ], [ %346, %329 ], [ %135, %282 ]
  %353 = icmp eq i64 %138, %4
  br i1 %353, label %347, label %134
354:
  %355 = shl i64 64, %113
  %356 = add nsw i64 %355, -1
  %357 = getelementptr i8, ptr %1, i64 120
  %358 = load i64, ptr %357, align 8
  switch i64 %100, label %579 [
    i64 1, label %359
    i64 2, label %467
  ]
359:
  %360 = icmp slt i64 %4, 1
  br i1 %360, label %444, label %361
361:
  %362 = sub nsw i64 64, %113
  %363 = add i64 %106, -8
  %364 = getelementptr i8, ptr %1, i64 96
  %365 = getelementptr i8, ptr %1, i64 152
  br label %451
366:
  %367 = inttoptr i64 %463 to ptr
  %368 = load i64, ptr %367, align 8
  %369 = inttoptr i64 %460 to ptr
  %370 = load i64, ptr %369, align 8
  %371 = icmp eq i64 %368, %370
  br i1 %371, label %447, label %372
372:
  %373 = phi ptr [ %466, %465 ], [ %369, %366 ]
  %374 = lshr i64 %459, %362
  %375 = shl nsw i64 %374, 6
  %376 = insertelement <8 x i64> poison, i64 %459, i64 0
  %377 = shufflevector <8 x i64> %376, <8 x i64> poison, <8 x i32> zeroinitializer
  br label %378
378:
  %379 = phi i64 [ 0, %372 ], [ %418, %415 ]
  %380 = phi i64 [ %375, %372 ], [ %417, %415 ]
  %381 = add nsw i64 %380, %107
  %382 = inttoptr i64 %381 to ptr
  %383 = load <8 x i64>, ptr %382, align 64
  %384 = xor <8 x i64> %383, %377
  %385 = icmp ult <8 x i64> %384, splat (i64 4294967296)
  %386 = bitcast <8 x i1> %385 to i8
  %387 = icmp eq i8 %386, 0
  br i1 %387, label %411, label %388
388:
  %389 = zext i8 %386 to i64
  %390 = load i64, ptr %373, align 8
  br label %391
391:
  %392 = phi i64 [ %389, %388 ], [ %405, %391 ]
  %393 = tail call i64 @llvm.cttz.i64(i64 %392, i1 false)
  %394 = shl nuw nsw i64 %393, 3
  %395 = add i64 %394, %381
  %396 = inttoptr i64 %395 to ptr
  %397 = load i64, ptr %396, align 8
  %398 = shl i64 %397, 3
  %399 = and i64 %398, 34359738360
  %400 = add i64 %363, %399
  %401 = inttoptr i64 %400 to ptr
  %402 = load i64, ptr %401, align 8
  %403 = icmp eq i64 %402, %390
  %404 = add nsw i64 %392, -1
  %405 = and i64 %404, %392
  %406 = icmp eq i64 %405, 0
  %407 = select i1 %406, i1 true, i1 %403
  br i1 %407, label %408, label %391
408:
  %409 = xor i1 %406, true
  %410 = select i1 %409, i1 true, i1 %403
  br i1 %410, label %447, label %411
411:
  %412 = icmp eq <8 x i64> %383, zeroinitializer
  %413 = bitcast <8 x i1> %412 to i8
  %414 = icmp eq i8 %413, 0
  br i1 %414, label %415, label %419
415:
  %416 = add nsw i64 %380, 64
  %417 = and i64 %416, %356
  %418 = add nuw nsw i64 %379, 1
  br label %378
419:
  %420 = icmp eq i64 %453, %112
  br i1 %420, label %421, label %422
421:
  store i64 1, ptr %365, align 8
  br label %447
422:
  %423 = shl nsw i64 %453, 3
  %424 = add nsw i64 %423, %106
  %425 = load i64, ptr %373, align 8
  %426 = inttoptr i64 %424 to ptr
  store i64 %425, ptr %426, align 8
  %427 = load i64, ptr %364, align 8
  %428 = shl i64 %454, 2
  %429 = add i64 %428, %3
  %430 = inttoptr i64 %429 to ptr
  %431 = load i32, ptr %430, align 4
  %432 = shl i64 %453, 2
  %433 = add i64 %427, %432
  %434 = inttoptr i64 %433 to ptr
  store i32 %431, ptr %434, align 4
  %435 = add nsw i64 %453, 1
  %436 = tail call i8 @llvm.cttz.i8(i8 %413, i1 true)
  %437 = and i64 %459, -4294967296
  %438 = or i64 %437, %435
  %439 = shl nuw nsw i8 %436, 3
  %440 = zext nneg i8 %439 to i64
  %441 = add i64 %381, %440
  %442 = inttoptr i64 %441 to ptr
  store i64 %438, ptr %442, align 8
  %443 = tail call i64 @llvm.smax.i64(i64 %379, i64 %452)
  br label %447
444:
  %445 = phi i64 [ %108, %359 ], [ %448, %447 ]
  %446 = phi i64 [ %358, %359 ], [ %449, %447 ]
  store i64 %445, ptr %6, align 8
  store i64 %446, ptr %357, align 8
  br label %714
447:
  %448 = phi i64 [ %453, %366 ], [ %112, %421 ], [ %435, %422 ], [ %453, %408 ]
  %449 = phi i64 [ %452, %366 ], [ %452, %421 ], [ %443, %422 ], [ %452, %408 ]
  %450 = icmp eq i64 %455, %4
  br i1 %450, label %444, label %451
451:
  %452 = phi i64 [ %358, %361 ], [ %449, %447 ]
  %453 = phi i64 [ %108, %361 ], [ %448, %447 ]
  %454 = phi i64 [ 0, %361 ], [ %455, %447 ]
  %455 = add nuw nsw i64 %454, 1
  %456 = shl i64 %454, 3
  %457 = add i64 %456, %109
  %458 = inttoptr i64 %457 to ptr
  %459 = load i64, ptr %458, align 8
  %460 = add nsw i64 %456, %2
  %461 = add i64 %456, %110
  %462 = inttoptr i64 %461 to ptr
  %463 = load i64, ptr %462, align 8
  %464 = icmp eq i64 %463, %106
  br i1 %464, label %465, label %366
465:
  %466 = inttoptr i64 %460 to ptr
  br label %372
467:
  br i1 %19, label %468, label %555
468:
  %469 = sub nsw i64 64, %113
  %470 = add i64 %106, -16
  %471 = getelementptr i8, ptr %1, i64 96
  %472 = getelementptr i8, ptr %1, i64 152
  br label %562
473:
  %474 = inttoptr i64 %575 to ptr
  %475 = load <2 x i64>, ptr %474, align 8
  %476 = inttoptr i64 %572 to ptr
  %477 = load <2 x i64>, ptr %476, align 8
  %478 = icmp ne <2 x i64> %475, %477
  %479 = bitcast <2 x i1> %478 to i2
  %480 = icmp eq i2 %479, 0
  br i1 %480, label %558, label %481
481:
  %482 = phi ptr [ %578, %577 ], [ %476, %473 ]
  %483 = lshr i64 %570, %469
  %484 = shl nsw i64 %483, 6
  %485 = insertelement <8 x i64> poison, i64 %570, i64 0
  %486 = shufflevector <8 x i64> %485, <8 x i64> poison, <8 x i32> zeroinitializer
  br label %487
487:
  %488 = phi i64 [ 0, %481 ], [ %529, %526 ]
  %489 = phi i64 [ %484, %481 ], [ %528, %526 ]
  %490 = add nsw i64 %489, %107
  %491 = inttoptr i64 %490 to ptr
  %492 = load <8 x i64>, ptr %491, align 64
  %493 = xor <8 x i64> %492, %486
  %494 = icmp ult <8 x i64> %493, splat (i64 4294967296)
  %495 = bitcast <8 x i1> %494 to i8
  %496 = icmp eq i8 %495, 0
  br i1 %496, label %522, label %497
497:
  %498 = zext i8 %495 to i64
  %499 = load <2 x i64>, ptr %482, align 8
  br label %500
500:
  %501 = phi i64 [ %498, %497 ], [ %516, %500 ]
  %502 = tail call i64 @llvm.cttz.i64(i64 %501, i1 false)
  %503 = shl nuw nsw i64 %502, 3
  %504 = add i64 %503, %490
  %505 = inttoptr i64 %504 to ptr
  %506 = load i64, ptr %505, align 8
  %507 = shl i64 %506, 4
  %508 = and i64 %507, 68719476720
  %509 = add i64 %470, %508
  %510 = inttoptr i64 %509 to ptr
  %511 = load <2 x i64>, ptr %510, align 8
  %512 = icmp ne <2 x i64> %511, %499
  %513 = bitcast <2 x i1> %512 to i2
  %514 = icmp eq i2 %513, 0
  %515 = add nsw i64 %501, -1
  %516 = and i64 %515, %501
  %517 = icmp eq i64 %516, 0
  %518 = select i1 %517, i1 true, i1 %514
  br i1 %518, label %519, label %500
519:
  %520 = xor i1 %517, true
  %521 = select i1 %520, i1 true, i1 %514
  br i1 %521, label %558, label %522
522:
  %523 = icmp eq <8 x i64> %492, zeroinitializer
  %524 = bitcast <8 x i1> %523 to i8
  %525 = icmp eq i8 %524, 0
  br i1 %525, label %526, label %530
526:
  %527 = add nsw i64 %489, 64
  %528 = and i64 %527, %356
  %529 = add nuw nsw i64 %488, 1
  br label %487
530:
  %531 = icmp eq i64 %564, %112
  br i1 %531, label %532, label %533
532:
  store i64 1, ptr %472, align 8
  br label %558
533:
  %534 = shl nsw i64 %564, 4
  %535 = add nsw i64 %534, %106
  %536 = inttoptr i64 %535 to ptr
  %537 = load <2 x i64>, ptr %482, align 8
  store <2 x i64> %537, ptr %536, align 8
  %538 = load i64, ptr %471, align 8
  %539 = shl i64 %565, 2
  %540 = add i64 %539, %3
  %541 = inttoptr i64 %540 to ptr
  %542 = load i32, ptr %541, align 4
  %543 = shl i64 %564, 2
  %544 = add i64 %538, %543
  %545 = inttoptr i64 %544 to ptr
  store i32 %542, ptr %545, align 4
  %546 = add nsw i64 %564, 1
  %547 = tail call i8 @llvm.cttz.i8(i8 %524, i1 true)
  %548 = and i64 %570, -4294967296
  %549 = or i64 %548, %546
  %550 = shl nuw nsw i8 %547, 3
  %551 = zext nneg i8 %550 to i64
  %552 = add i64 %490, %551
  %553 = inttoptr i64 %552 to ptr
  store i64 %549, ptr %553, align 8
  %554 = tail call i64 @llvm.smax.i64(i64 %488, i64 %563)
  br label %558
555:
  %556 = phi i64 [ %108, %467 ], [ %559, %558 ]
  %557 = phi i64 [ %358, %467 ], [ %560, %558 ]
  store i64 %556, ptr %6, align 8
  store i64 %557, ptr %357, align 8
  br label %714
558:
  %559 = phi i64 [ %564, %473 ], [ %112, %532 ], [ %546, %533 ], [ %564, %519 ]
  %560 = phi i64 [ %563, %473 ], [ %563, %532 ], [ %554, %533 ], [ %563, %519 ]
  %561 = icmp eq i64 %566, %4
  br i1 %561, label %555, label %562
562:
  %563 = phi i64 [ %358, %468 ], [ %560, %558 ]
  %564 = phi i64 [ %108, %468 ], [ %559, %558 ]
  %565 = phi i64 [ 0, %468 ], [ %566, %558 ]
  %566 = add nuw nsw i64 %565, 1
  %567 = shl i64 %565, 3
  %568 = add i64 %567, %109
  %569 = inttoptr i64 %568 to ptr
  %570 = load i64, ptr %569, align 8
  %571 = shl nsw i64 %565, 4
  %572 = add nsw i64 %571, %2
  %573 = add i64 %567, %110
  %574 = inttoptr i64 %573 to ptr
  %575 = load i64, ptr %574, align 8
  %576 = icmp eq i64 %575, %106
  br i1 %576, label %577, label %473
577:
  %578 = inttoptr i64 %572 to ptr
  br label %481
579:
  %580 = icmp slt i64 %4, 1
  br i1 %580, label %688, label %581
581:
  %582 = sub nsw i64 64, %113
  %583 = add i64 %106, -24
  %584 = getelementptr i8, ptr %1, i64 96
  %585 = getelementptr i8, ptr %1, i64 152
  br label %695
586:
  %587 = inttoptr i64 %708 to ptr
  %588 = load <2 x i64>, ptr %587, align 8
  %589 = inttoptr i64 %705 to ptr
  %590 = load <2 x i64>, ptr %589, align 8
  %591 = icmp ne <2 x i64> %588, %590
  %592 = bitcast <2 x i1> %591 to i2
  %593 = add i64 %708, 16
  %594 = inttoptr i64 %593 to ptr
  %595 = load i64, ptr %594, align 8
  %596 = add i64 %705, 16
  %597 = inttoptr i64 %596 to ptr
  %598 = load i64, ptr %597, align 8
  %599 = icmp ne i64 %595, %598
  %600 = zext i1 %599 to i2
  %601 = or i2 %600, %592
  %602 = icmp eq i2 %601, 0
  br i1 %602, label %691, label %603
603:
  %604 = phi ptr [ %713, %710 ], [ %597, %586 ]
  %605 = phi ptr [ %711, %710 ], [ %589, %586 ]
  %606 = lshr i64 %703, %582
  %607 = shl nsw i64 %606, 6
  %608 = insertelement <8 x i64> poison, i64 %703, i64 0
  %609 = shufflevector <8 x i64> %608, <8 x i64> poison, <8 x i32> zeroinitializer
  br label %610
610:
  %611 = phi i64 [ %607, %603 ], [ %658, %656 ]
  %612 = phi i64 [ 0, %603 ], [ %659, %656 ]
  %613 = add nsw i64 %611, %107
  %614 = inttoptr i64 %613 to ptr
  %615 = load <8 x i64>, ptr %614, align 64
  %616 = xor <8 x i64> %615, %609
  %617 = icmp ult <8 x i64> %616, splat (i64 4294967296)
  %618 = bitcast <8 x i1> %617 to i8
  %619 = icmp eq i8 %618, 0
  br i1 %619, label %652, label %620
620:
  %621 = zext i8 %618 to i64
  %622 = load <2 x i64>, ptr %605, align 8
  %623 = load i64, ptr %604, align 8
  br label %624
624:
  %625 = phi i64 [ %621, %620 ], [ %646, %624 ]
  %626 = tail call i64 @llvm.cttz.i64(i64 %625, i1 false)
  %627 = shl nuw nsw i64 %626, 3
  %628 = add i64 %627, %613
  %629 = inttoptr i64 %628 to ptr
  %630 = load i64, ptr %629, align 8
  %631 = and i64 %630, 4294967295
  %632 = mul nuw nsw i64 %631, 24
  %633 = add i64 %583, %632
  %634 = inttoptr i64 %633 to ptr
  %635 = load <2 x i64>, ptr %634, align 8
  %636 = icmp ne <2 x i64> %635, %622
  %637 = bitcast <2 x i1> %636 to i2
  %638 = add i64 %633, 16
  %639 = inttoptr i64 %638 to ptr
  %640 = load i64, ptr %639, align 8
  %641 = icmp ne i64 %640, %623
  %642 = zext i1 %641 to i2
  %643 = or i2 %642, %637
  %644 = icmp eq i2 %643, 0
  %645 = add nsw i64 %625, -1
  %646 = and i64 %645, %625
  %647 = icmp eq i64 %646, 0
  %648 = select i1 %647, i1 true, i1 %644
  br i1 %648, label %649, label %624
649:
  %650 = xor i1 %647, true
  %651 = select i1 %650, i1 true, i1 %644
  br i1 %651, label %691, label %652
652:
  %653 = icmp eq <8 x i64> %615, zeroinitializer
  %654 = bitcast <8 x i1> %653 to i8
  %655 = icmp eq i8 %654, 0
  br i1 %655, label %656, label %660
656:
  %657 = add nsw i64 %611, 64
  %658 = and i64 %657, %356
  %659 = add nuw nsw i64 %612, 1
  br label %610
660:
  %661 = icmp eq i64 %696, %112
  br i1 %661, label %662, label %663
662:
  store i64 1, ptr %585, align 8
  br label %691
663:
  %664 = mul nsw i64 %696, 24
  %665 = add nsw i64 %664, %106
  %666 = inttoptr i64 %665 to ptr
  %667 = load <2 x i64>, ptr %605, align 8
  store <2 x i64> %667, ptr %666, align 8
  %668 = load i64, ptr %604, align 8
  %669 = add i64 %665, 16
  %670 = inttoptr i64 %669 to ptr
  store i64 %668, ptr %670, align 8
  %671 = load i64, ptr %584, align 8
  %672 = shl i64 %698, 2
  %673 = add i64 %672, %3
  %674 = inttoptr i64 %673 to ptr
  %675 = load i32, ptr %674, align 4
  %676 = shl i64 %696, 2
  %677 = add i64 %671, %676
  %678 = inttoptr i64 %677 to ptr
  store i32 %675, ptr %678, align 4
  %679 = add nsw i64 %696, 1
  %680 = tail call i8 @llvm.cttz.i8(i8 %654, i1 true)
  %681 = and i64 %703, -4294967296
  %682 = or i64 %681, %679
  %683 = shl nuw nsw i8 %680, 3
  %684 = zext nneg i8 %683 to i64
  %685 = add i64 %613, %684
  %686 = inttoptr i64 %685 to ptr
  store i64 %682, ptr %686, align 8
  %687 = tail call i64 @llvm.smax.i64(i64 %612, i64 %697)
  br label %691
688:
  %689 = phi i64 [ %358, %579 ], [ %692, %691 ]
  %690 = phi i64 [ %108, %579 ], [ %693, %691 ]
  store i64 %690, ptr %6, align 8
  store i64 %689, ptr %357, align 8
  br label %714
691:
  %692 = phi i64 [ %697, %586 ], [ %697, %662 ], [ %687, %663 ], [ %697, %649 ]
  %693 = phi i64 [ %696, %586 ], [ %112, %662 ], [ %679, %663 ], [ %696, %649 ]
  %694 = icmp eq i64 %699, %4
  br i1 %694, label %688, label %695
695:
  %696 = phi i64 [ %108, %581 ], [ %693, %691 ]
  %697 = phi i64 [ %358, %581 ], [ %692, %691 ]
  %698 = phi i64 [ 0, %581 ], [ %699, %691 ]
  %699 = add nuw nsw i64 %698, 1
  %700 = shl i64 %698, 3
  %701 = add i64 %700, %109
  %702 = inttoptr i64 %701 to ptr
  %703 = load i64, ptr %702, align 8
  %704 = mul nuw nsw i64 %698, 24
  %705 = add nsw i64 %704, %2
  %706 = add i64 %700, %110
  %707 = inttoptr i64 %706 to ptr
  %708 = load i64, ptr %707, align 8
  %709 = icmp eq i64 %708, %106
  br i1 %709, label %710, label %586
710:
  %711 = inttoptr i64 %705 to ptr
  %712 = add i64 %705, 16
  %713 = inttoptr i64 %712 to ptr
  br label %603
714:
  %715 = phi i64 [ %690, %688 ], [ %556, %555 ], [ %445, %444 ], [ %348, %347 ]
  %716 = getelementptr i8, ptr %1, i64 48
  %717 = load i64, ptr %716, align 8
  %718 = icmp eq i64 %717, 0
  br i1 %718, label %857, label %719
719:
  %720 = sub i64 %715, %7
  %721 = icmp slt i64 %720, 1
  br i1 %721, label %857, label %722
722:
  %723 = getelementptr i8, ptr %1, i64 96
  %724 = getelementptr i8, ptr %1, i64 24
  %725 = getelementptr i8, ptr %1, i64 72
  %726 = getelementptr i8, ptr %1, i64 88
  %727 = getelementptr i8, ptr %1, i64 376
  %728 = getelementptr i8, ptr %1, i64 16
  %729 = getelementptr i8, ptr %1, i64 384
  %730 = getelementptr i8, ptr %1, i64 312
  %731 = getelementptr i8, ptr %1, i64 320
  br label %732
732:
  %733 = phi i64 [ %720, %722 ], [ %735, %855 ]
  %734 = phi i64 [ %7, %722 ], [ %736, %855 ]
  %735 = add nsw i64 %733, -1
  %736 = add i64 %734, 1
  %737 = load i64, ptr %8, align 8
  %738 = shl nsw i64 %734, 3
  %739 = load i64, ptr %1, align 8
  %740 = mul nsw i64 %738, %739
  %741 = add nsw i64 %740, %737
  %742 = load i64, ptr %723, align 8
  %743 = shl i64 %734, 2
  %744 = add i64 %742, %743
  %745 = inttoptr i64 %744 to ptr
  %746 = load i32, ptr %745, align 4
  %747 = zext i32 %746 to i64
  %748 = load i64, ptr %724, align 8
  %749 = icmp eq i64 %748, 0
  %750 = icmp eq i32 %746, -1
  %751 = select i1 %749, i1 true, i1 %750
  br i1 %751, label %799, label %752
752:
  %753 = load i64, ptr %725, align 8
  %754 = icmp eq i64 %753, 1
  br i1 %754, label %755, label %759
755:
  %756 = shl i64 %739, 3
  %757 = mul i64 %756, %747
  %758 = add nsw i64 %757, %737
  br label %858
759:
  %760 = load i64, ptr %726, align 8
  %761 = icmp eq i64 %753, 0
  br i1 %761, label %762, label %766
762:
  %763 = inttoptr i64 %760 to ptr
  %764 = load i64, ptr %763, align 8
  %765 = icmp eq i64 %764, 0
  br i1 %765, label %799, label %778
766:
  %767 = srem i64 %747, %753
  %768 = sdiv i64 %747, %753
  %769 = icmp eq i64 %767, 0
  %770 = tail call i64 @llvm.smin.i64(i64 %753, i64 0)
  %771 = select i1 %769, i64 0, i64 %770
  %772 = add nsw i64 %771, %767
  %773 = shl i64 %772, 3
  %774 = add i64 %773, %760
  %775 = inttoptr i64 %774 to ptr
  %776 = load i64, ptr %775, align 8
  %777 = icmp eq i64 %776, 0
  br i1 %777, label %799, label %782
778:
  %779 = phi i64 [ %776, %782 ], [ %764, %762 ]
  %780 = phi i64 [ %789, %782 ], [ 0, %762 ]
  %781 = add nsw i64 %780, %779
  br label %858
782:
  %783 = icmp slt i64 %753, 0
  %784 = icmp ne i64 %767, 0
  %785 = and i1 %783, %784
  %786 = sext i1 %785 to i64
  %787 = add nsw i64 %768, %786
  %788 = shl i64 %739, 3
  %789 = mul i64 %788, %787
  br label %778
790:
  %791 = load i64, ptr %727, align 8
  %792 = load i64, ptr %728, align 8
  %793 = icmp eq i64 %791, %792
  br i1 %793, label %794, label %799
794:
  %795 = load i64, ptr %716, align 8
  %796 = inttoptr i64 %748 to ptr
  %797 = tail call i64 %796(i64 %741, i64 %859)
  %798 = and i64 %797, %795
  br label %802
799:
  %800 = phi i64 [ %859, %790 ], [ 0, %858 ], [ 0, %732 ], [ 0, %766 ], [ 0, %762 ]
  %801 = load i64, ptr %716, align 8
  br label %802
802:
  %803 = phi i64 [ %859, %794 ], [ %800, %799 ]
  %804 = phi i64 [ %798, %794 ], [ %801, %799 ]
  %805 = icmp eq i64 %804, 0
  br i1 %805, label %855, label %806
806:
  %807 = load i64, ptr %727, align 8
  %808 = load i64, ptr %729, align 8
  %809 = inttoptr i64 %807 to ptr
  %810 = tail call i64 %809(i64 %741, i64 %803, i64 %804, i64 %808)
  %811 = icmp eq i64 %810, 0
  br i1 %811, label %855, label %812
812:
  %813 = phi i64 [ %852, %851 ], [ %810, %806 ]
  %814 = phi i64 [ %853, %851 ], [ 0, %806 ]
  %815 = and i64 %813, 1
  %816 = icmp eq i64 %815, 0
  br i1 %816, label %851, label %817
817:
  %818 = load i64, ptr %730, align 8
  %819 = shl i64 %814, 3
  %820 = add i64 %818, %819
  %821 = inttoptr i64 %820 to ptr
  %822 = load i64, ptr %821, align 8
  %823 = icmp slt i64 %822, 1
  br i1 %823, label %849, label %824
824:
  %825 = add nsw i64 %822, -1
  %826 = load i64, ptr %8, align 8
  %827 = load i64, ptr %1, align 8
  %828 = shl nsw i64 %827, 3
  %829 = mul nsw i64 %828, %734
  %830 = add nsw i64 %829, %826
  %831 = mul nsw i64 %828, %825
  %832 = add nsw i64 %831, %826
  %833 = tail call i64 @llvm.smax.i64(i64 %827, i64 0)
  br label %834
834:
  %835 = phi i64 [ 0, %824 ], [ %840, %839 ]
  %836 = icmp eq i64 %835, %833
  br i1 %836, label %850, label %839
837:
  %838 = icmp ult i64 %844, %847
  br i1 %838, label %849, label %850
839:
  %840 = add nuw i64 %835, 1
  %841 = shl i64 %835, 3
  %842 = add i64 %830, %841
  %843 = inttoptr i64 %842 to ptr
  %844 = load i64, ptr %843, align 8
  %845 = add i64 %832, %841
  %846 = inttoptr i64 %845 to ptr
  %847 = load i64, ptr %846, align 8
  %848 = icmp eq i64 %844, %847
  br i1 %848, label %834, label %837
849:
  store i64 %736, ptr %821, align 8
  br label %850
850:
  store i64 1, ptr %731, align 8
  br label %851
851:
  %852 = ashr i64 %813, 1
  %853 = add nuw nsw i64 %814, 1
  %854 = icmp eq i64 %852, 0
  br i1 %854, label %855, label %812
855:
  %856 = icmp sgt i64 %733, 1
  br i1 %856, label %732, label %857
857:
  store ptr null, ptr %0, align 8
  ret void
858:
  %859 = phi i64 [ %781, %778 ], [ %758, %755 ]
  %860 = icmp eq i64 %859, 0
  br i1 %860, label %799, label %790
}
define internal fastcc void @1(ptr noalias nonnull writeonly %0, ptr readonly %1, i64 %2, i64 %3) nounwind {
  %5 = load i64, ptr %1, align 8
  %6 = getelementptr i8, ptr %1, i64 264
  %7 = load i64, ptr %6, align 8
  %8 = icmp slt i64 %3, 1
  br i1 %8, label %84, label %9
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
  %26 = getelementptr i8, ptr %1, i64 32
  %27 = getelementptr i8, ptr %1, i64 40
  %28 = icmp eq i64 %22, 0
  %29 = select i1 %16, i1 true, i1 %28
  br label %86
30:
  %31 = mul i64 %11, %88
  %32 = add nsw i64 %31, %2
  %33 = load i64, ptr %12, align 8
  br i1 %14, label %38, label %34
34:
  %35 = add i64 %15, %32
  %36 = inttoptr i64 %35 to ptr
  %37 = load i64, ptr %36, align 8
  br label %38
38:
  %39 = phi i64 [ %37, %34 ], [ -7046029254386353131, %30 ]
  br i1 %29, label %40, label %47
40:
  %41 = phi i64 [ %39, %38 ], [ %71, %49 ]
  %42 = mul i64 %41, -2960836687051489901
  %43 = lshr i64 %42, 49
  %44 = and i64 %43, %7
  %45 = mul i64 %11, %44
  %46 = add nsw i64 %45, %33
  br i1 %23, label %94, label %111
47:
  %48 = add i64 %32, 8
  br label %49
49:
  %50 = phi i64 [ %39, %47 ], [ %71, %49 ]
  %51 = phi i64 [ %22, %47 ], [ %53, %49 ]
  %52 = phi i64 [ 0, %47 ], [ %54, %49 ]
  %53 = add nsw i64 %51, -1
  %54 = add nuw i64 %52, 2
  %55 = shl i64 %52, 3
  %56 = add i64 %55, %32
  %57 = inttoptr i64 %56 to ptr
  %58 = load i64, ptr %57, align 8
  %59 = xor i64 %58, -2960836687051489901
  %60 = add i64 %48, %55
  %61 = inttoptr i64 %60 to ptr
  %62 = load i64, ptr %61, align 8
  %63 = add i64 %52, -7046029254386353131
  %64 = xor i64 %62, %63
  %65 = zext i64 %59 to i128
  %66 = zext i64 %64 to i128
  %67 = mul nuw i128 %66, %65
  %68 = lshr i128 %67, 64
  %69 = xor i128 %68, %67
  %70 = trunc i128 %69 to i64
  %71 = xor i64 %50, %70
  %72 = icmp sgt i64 %51, 1
  br i1 %72, label %49, label %40
73:
  %74 = load i64, ptr %26, align 8
  %75 = mul i64 %11, %87
  %76 = add nsw i64 %75, %2
  %77 = load i64, ptr %27, align 8
  %78 = inttoptr i64 %74 to ptr
  %79 = tail call i64 %78(i64 %32, i64 %76, i64 %77)
  %80 = add nsw i64 %87, 1
  br label %81
81:
  %82 = phi i64 [ %80, %73 ], [ %87, %174 ]
  %83 = icmp eq i64 %89, %3
  br i1 %83, label %84, label %86
84:
  %85 = phi i64 [ 0, %4 ], [ %87, %86 ], [ %82, %81 ]
  store i64 %85, ptr %0, align 8
  ret void
86:
  %87 = phi i64 [ 0, %9 ], [ %82, %81 ]
  %88 = phi i64 [ 0, %9 ], [ %89, %81 ]
  %89 = add nuw nsw i64 %88, 1
  %90 = load i64, ptr %10, align 8
  %91 = inttoptr i64 %90 to ptr
  %92 = load i64, ptr %91, align 8
  %93 = icmp eq i64 %92, 0
  br i1 %93, label %30, label %84
94:
  %95 = phi i64 [ %107, %94 ], [ 0, %40 ]
  %96 = phi i64 [ %108, %94 ], [ 0, %40 ]
  %97 = shl nsw i64 %96, 3
  %98 = add nsw i64 %97, %32
  %99 = add nsw i64 %97, %46
  %100 = inttoptr i64 %98 to ptr
  %101 = load <4 x i64>, ptr %100, align 8
  %102 = inttoptr i64 %99 to ptr
  %103 = load <4 x i64>, ptr %102, align 8
  %104 = icmp ne <4 x i64> %101, %103
  %105 = bitcast <4 x i1> %104 to i4
  %106 = zext i4 %105 to i64
  %107 = or i64 %95, %106
  %108 = add nuw nsw i64 %96, 4
  %109 = add nuw nsw i64 %96, 8
  %110 = icmp sgt i64 %109, %5
  br i1 %110, label %111, label %94
111:
  %112 = phi i64 [ 0, %40 ], [ %107, %94 ]
  %113 = phi i64 [ 0, %40 ], [ %108, %94 ]
  br i1 %25, label %127, label %114
114:
  %115 = shl nsw i64 %113, 3
  %116 = add nsw i64 %115, %32
  %117 = add nsw i64 %115, %46
  %118 = inttoptr i64 %116 to ptr
  %119 = load <2 x i64>, ptr %118, align 8
  %120 = inttoptr i64 %117 to ptr
  %121 = load <2 x i64>, ptr %120, align 8
  %122 = icmp ne <2 x i64> %119, %121
  %123 = bitcast <2 x i1> %122 to i2
  %124 = zext i2 %123 to i64
  %125 = or i64 %112, %124
  %126 = add nsw i64 %113, 2
  br label %127
127:
  %128 = phi i64 [ %125, %114 ], [ %112, %111 ]
  %129 = phi i64 [ %126, %114 ], [ %113, %111 ]
  br i1 %14, label %141, label %130
130:
  %131 = shl i64 %129, 3
  %132 = add i64 %131, %32
  %133 = inttoptr i64 %132 to ptr
  %134 = load i64, ptr %133, align 8
  %135 = add i64 %131, %46
  %136 = inttoptr i64 %135 to ptr
  %137 = load i64, ptr %136, align 8
  %138 = icmp ne i64 %134, %137
  %139 = zext i1 %138 to i64
  %140 = or i64 %128, %139
  br label %141
141:
  %142 = phi i64 [ %140, %130 ], [ %128, %127 ]
  %143 = icmp eq i64 %142, 0
  br i1 %23, label %144, label %155
144:
  %145 = phi i64 [ %152, %144 ], [ 0, %141 ]
  %146 = shl nsw i64 %145, 3
  %147 = add nsw i64 %146, %32
  %148 = add nsw i64 %146, %46
  %149 = inttoptr i64 %148 to ptr
  %150 = inttoptr i64 %147 to ptr
  %151 = load <4 x i64>, ptr %150, align 8
  store <4 x i64> %151, ptr %149, align 8
  %152 = add nuw nsw i64 %145, 4
  %153 = add nuw nsw i64 %145, 8
  %154 = icmp sgt i64 %153, %5
  br i1 %154, label %155, label %144
155:
  %156 = phi i64 [ 0, %141 ], [ %152, %144 ]
  br i1 %25, label %165, label %157
157:
  %158 = shl nsw i64 %156, 3
  %159 = add nsw i64 %158, %32
  %160 = add nsw i64 %158, %46
  %161 = inttoptr i64 %160 to ptr
  %162 = inttoptr i64 %159 to ptr
  %163 = load <2 x i64>, ptr %162, align 8
  store <2 x i64> %163, ptr %161, align 8
  %164 = add nsw i64 %156, 2
  br label %165
165:
  %166 = phi i64 [ %164, %157 ], [ %156, %155 ]
  br i1 %14, label %174, label %167
167:
  %168 = shl i64 %166, 3
  %169 = add i64 %168, %32
  %170 = inttoptr i64 %169 to ptr
  %171 = load i64, ptr %170, align 8
  %172 = add i64 %168, %46
  %173 = inttoptr i64 %172 to ptr
  store i64 %171, ptr %173, align 8
  br label %174
174:
  br i1 %143, label %81, label %73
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
  %17 = getelementptr i8, ptr %0, i64 384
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
  %27 = getelementptr i8, ptr %0, i64 392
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
  %72 = getelementptr i8, ptr %0, i64 400
  %73 = getelementptr i8, ptr %0, i64 248
  %74 = getelementptr i8, ptr %0, i64 392
  %75 = getelementptr i8, ptr %0, i64 328
  %76 = getelementptr i8, ptr %0, i64 152
  %77 = getelementptr i8, ptr %0, i64 176
  %78 = getelementptr i8, ptr %0, i64 184
  %79 = getelementptr i8, ptr %0, i64 200
  %80 = getelementptr i8, ptr %0, i64 344
  %81 = getelementptr i8, ptr %0, i64 352
  %82 = getelementptr i8, ptr %0, i64 192
  br label %83
83:
  %84 = phi i64 [ %44, %30 ], [ %1670, %1668 ]
  %85 = phi i64 [ %42, %30 ], [ %1571, %1668 ]
  br label %86
86:
  %87 = load i64, ptr %45, align 8
  %88 = icmp eq i64 %85, %87
  br i1 %88, label %89, label %140
89:
  %90 = load i64, ptr %13, align 8
  %91 = icmp sgt i64 %90, 1
  br i1 %91, label %1724, label %92
92:
  %93 = load i64, ptr %64, align 8
  %94 = icmp eq i64 %93, 0
  br i1 %94, label %95, label %1724
95:
  %96 = load i64, ptr %47, align 8
  %97 = icmp eq i64 %96, %85
  br i1 %97, label %1724, label %98
98:
  %99 = load i64, ptr %77, align 8
  %100 = load i64, ptr %78, align 8
  %101 = icmp eq i64 %99, %100
  br i1 %101, label %1724, label %102
102:
  %103 = load i64, ptr %79, align 8
  %104 = icmp eq i64 %103, 1024
  br i1 %104, label %1724, label %105
105:
  %106 = load i64, ptr %80, align 8
  %107 = load i64, ptr %75, align 8
  %108 = inttoptr i64 %106 to ptr
  store i64 %107, ptr %108, align 8
  %109 = load i64, ptr %9, align 8
  %110 = inttoptr i64 %109 to ptr
  %111 = load i64, ptr %110, align 8
  %112 = add i64 %106, 8
  %113 = inttoptr i64 %112 to ptr
  store i64 %111, ptr %113, align 8
  %114 = load i64, ptr %81, align 8
  %115 = icmp slt i64 %114, 1
  br i1 %115, label %129, label %116
116:
  %117 = add i64 %106, 16
  br label %118
118:
  %119 = phi i64 [ 0, %116 ], [ %120, %118 ]
  %120 = add nuw nsw i64 %119, 1
  %121 = shl i64 %119, 3
  %122 = load i64, ptr %19, align 8
  %123 = add i64 %122, %121
  %124 = inttoptr i64 %123 to ptr
  %125 = load i64, ptr %124, align 8
  %126 = add i64 %117, %121
  %127 = inttoptr i64 %126 to ptr
  store i64 %125, ptr %127, align 8
  %128 = icmp eq i64 %120, %114
  br i1 %128, label %129, label %118
129:
  %130 = load i64, ptr %82, align 8
  %131 = load i64, ptr %79, align 8
  %132 = load i64, ptr %47, align 8
  %133 = shl i64 %131, 3
  %134 = add i64 %133, %130
  %135 = inttoptr i64 %134 to ptr
  store i64 %132, ptr %135, align 8
  %136 = load i64, ptr %79, align 8
  %137 = add nsw i64 %136, 1
  store i64 %137, ptr %79, align 8
  %138 = load i64, ptr %77, align 8
  %139 = add nsw i64 %138, 1
  store i64 %139, ptr %77, align 8
  store i64 %132, ptr %45, align 8
  br label %86
140:
  %141 = icmp slt i64 %84, 1
  br i1 %141, label %1724, label %142
142:
  %143 = load i64, ptr %46, align 8
  %144 = inttoptr i64 %143 to ptr
  %145 = load i64, ptr %144, align 8
  %146 = icmp eq i64 %145, 0
  br i1 %146, label %147, label %1724
147:
  %148 = load i64, ptr %47, align 8
  %149 = add i64 %48, %148
  %150 = load i64, ptr %49, align 8
  %151 = icmp sgt i64 %149, %150
  br i1 %151, label %1724, label %152
152:
  br i1 %50, label %153, label %180
153:
  %154 = load i64, ptr %13, align 8
  %155 = icmp slt i64 %154, 1
  br i1 %155, label %172, label %156
156:
  %157 = load i64, ptr %32, align 8
  %158 = add i64 %157, 16
  %159 = load i64, ptr %11, align 8
  br label %160
160:
  %161 = phi i64 [ 0, %156 ], [ %170, %160 ]
  %162 = phi i64 [ 0, %156 ], [ %163, %160 ]
  %163 = add nuw nsw i64 %162, 1
  %164 = mul i64 %162, 24
  %165 = add i64 %158, %164
  %166 = inttoptr i64 %165 to ptr
  %167 = load i64, ptr %166, align 8
  %168 = icmp eq i64 %162, %159
  %169 = tail call i64 @llvm.smax.i64(i64 %167, i64 %161)
  %170 = select i1 %168, i64 %161, i64 %169
  %171 = icmp eq i64 %163, %154
  br i1 %171, label %172, label %160
172:
  %173 = phi i64 [ 0, %153 ], [ %170, %160 ]
  %174 = load i64, ptr %21, align 8
  %175 = add nsw i64 %174, %173
  %176 = load i64, ptr %7, align 8
  %177 = add nsw i64 %175, %176
  %178 = load i64, ptr %51, align 8
  %179 = icmp sgt i64 %177, %178
  br i1 %179, label %1724, label %180
180:
  %181 = icmp slt i64 %85, %87
  %182 = select i1 %181, i1 %52, i1 false
  br i1 %182, label %183, label %451
183:
  %184 = phi i64 [ %1713, %1711 ], [ %85, %180 ]
  %185 = phi i64 [ %1712, %1711 ], [ 0, %180 ]
  %186 = phi i64 [ %206, %1711 ], [ 0, %180 ]
  %187 = phi i64 [ %208, %1711 ], [ 0, %180 ]
  %188 = load i64, ptr %53, align 8
  %189 = mul nsw i64 %184, %6
  %190 = add nsw i64 %188, %189
  %191 = mul nsw i64 %185, %6
  %192 = add nsw i64 %191, %37
  %193 = load i64, ptr %54, align 8
  store i64 0, ptr %56, align 8
  store i64 0, ptr %58, align 8
  store i64 0, ptr %60, align 8
  %194 = tail call i64 %61(i64 %190, i64 %192, i64 %8, i64 %20, i64 %10, i64 %18)
  %195 = icmp sgt i64 %194, %8
  br i1 %195, label %196, label %200
196:
  store i64 %194, ptr %69, align 8
  %197 = load i64, ptr %46, align 8
  %198 = inttoptr i64 %197 to ptr
  %199 = load i64, ptr %198, align 8
  br label %442
200:
  %201 = load i64, ptr %54, align 8
  %202 = load i64, ptr %62, align 8
  %203 = add nsw i64 %202, %194
  %204 = sub i64 %186, %193
  %205 = add i64 %204, %201
  %206 = add i64 %205, %203
  %207 = add nsw i64 %187, 1
  %208 = add i64 %207, %203
  %209 = icmp eq i64 %203, 0
  br i1 %209, label %215, label %210
210:
  %211 = load i64, ptr %56, align 8
  %212 = load i64, ptr %58, align 8
  %213 = or i64 %212, %211
  %214 = icmp eq i64 %213, 0
  br i1 %214, label %352, label %215
215:
  %216 = load i64, ptr %9, align 8
  %217 = add i64 %216, 8
  %218 = inttoptr i64 %217 to ptr
  %219 = load i64, ptr %218, align 8
  %220 = add i64 %216, 16
  %221 = inttoptr i64 %220 to ptr
  %222 = load i64, ptr %221, align 8
  %223 = icmp eq i64 %222, 0
  br i1 %223, label %350, label %224
224:
  %225 = add nsw i64 %184, 1
  br label %226
226:
  %227 = phi i64 [ %267, %265 ], [ 64, %224 ]
  %228 = phi i64 [ %266, %265 ], [ %222, %224 ]
  %229 = and i64 %228, 1
  %230 = icmp eq i64 %229, 0
  br i1 %230, label %265, label %231
231:
  %232 = load i64, ptr %63, align 8
  %233 = shl i64 %227, 3
  %234 = add i64 %232, %233
  %235 = inttoptr i64 %234 to ptr
  %236 = load i64, ptr %235, align 8
  %237 = icmp slt i64 %236, 1
  br i1 %237, label %263, label %238
238:
  %239 = add nsw i64 %236, -1
  %240 = load i64, ptr %53, align 8
  %241 = load i64, ptr %0, align 8
  %242 = shl nsw i64 %241, 3
  %243 = mul nsw i64 %242, %184
  %244 = add nsw i64 %243, %240
  %245 = mul nsw i64 %242, %239
  %246 = add nsw i64 %245, %240
  %247 = tail call i64 @llvm.smax.i64(i64 %241, i64 0)
  br label %248
248:
  %249 = phi i64 [ 0, %238 ], [ %254, %253 ]
  %250 = icmp eq i64 %249, %247
  br i1 %250, label %264, label %253
251:
  %252 = icmp ult i64 %258, %261
  br i1 %252, label %263, label %264
253:
  %254 = add nuw i64 %249, 1
  %255 = shl i64 %249, 3
  %256 = add i64 %244, %255
  %257 = inttoptr i64 %256 to ptr
  %258 = load i64, ptr %257, align 8
  %259 = add i64 %246, %255
  %260 = inttoptr i64 %259 to ptr
  %261 = load i64, ptr %260, align 8
  %262 = icmp eq i64 %258, %261
  br i1 %262, label %248, label %251
263:
  store i64 %225, ptr %235, align 8
  br label %264
264:
  store i64 1, ptr %64, align 8
  br label %265
265:
  %266 = ashr i64 %228, 1
  %267 = add nuw nsw i64 %227, 1
  %268 = icmp eq i64 %266, 0
  br i1 %268, label %350, label %226
269:
  %270 = icmp slt i64 %219, 1048577
  %271 = shl i64 %219, 3
  %272 = add i64 %271, 1024
  %273 = select i1 %270, i64 %272, i64 8389632
  %274 = load i64, ptr %63, align 8
  %275 = add i64 %274, %273
  %276 = inttoptr i64 %275 to ptr
  %277 = load i64, ptr %276, align 8
  %278 = icmp slt i64 %277, 1
  br i1 %278, label %346, label %279
279:
  %280 = add nsw i64 %277, -1
  %281 = load i64, ptr %53, align 8
  %282 = load i64, ptr %0, align 8
  %283 = shl nsw i64 %282, 3
  %284 = mul nsw i64 %283, %184
  %285 = add nsw i64 %284, %281
  %286 = mul nsw i64 %283, %280
  %287 = add nsw i64 %286, %281
  %288 = tail call i64 @llvm.smax.i64(i64 %282, i64 0)
  br label %289
289:
  %290 = phi i64 [ 0, %279 ], [ %295, %294 ]
  %291 = icmp eq i64 %290, %288
  br i1 %291, label %349, label %294
292:
  %293 = icmp ult i64 %299, %302
  br i1 %293, label %346, label %349
294:
  %295 = add nuw i64 %290, 1
  %296 = shl i64 %290, 3
  %297 = add i64 %285, %296
  %298 = inttoptr i64 %297 to ptr
  %299 = load i64, ptr %298, align 8
  %300 = add i64 %287, %296
  %301 = inttoptr i64 %300 to ptr
  %302 = load i64, ptr %301, align 8
  %303 = icmp eq i64 %299, %302
  br i1 %303, label %289, label %292
304:
  %305 = icmp eq i64 %201, %193
  %306 = select i1 %209, i1 %305, i1 false
  br i1 %306, label %307, label %352
307:
  %308 = add i64 %216, 24
  %309 = inttoptr i64 %308 to ptr
  %310 = load i64, ptr %309, align 8
  %311 = icmp eq i64 %310, 0
  br i1 %311, label %312, label %352
312:
  %313 = load i64, ptr %65, align 8
  %314 = icmp eq i64 %313, 0
  br i1 %314, label %352, label %315
315:
  %316 = load i64, ptr %63, align 8
  %317 = add i64 %316, 1024
  %318 = inttoptr i64 %317 to ptr
  %319 = load i64, ptr %318, align 8
  %320 = icmp slt i64 %319, 1
  br i1 %320, label %346, label %321
321:
  %322 = add nsw i64 %319, -1
  %323 = load i64, ptr %53, align 8
  %324 = load i64, ptr %0, align 8
  %325 = shl nsw i64 %324, 3
  %326 = mul nsw i64 %325, %184
  %327 = add nsw i64 %326, %323
  %328 = mul nsw i64 %325, %322
  %329 = add nsw i64 %328, %323
  %330 = tail call i64 @llvm.smax.i64(i64 %324, i64 0)
  br label %331
331:
  %332 = phi i64 [ 0, %321 ], [ %337, %336 ]
  %333 = icmp eq i64 %332, %330
  br i1 %333, label %349, label %336
334:
  %335 = icmp ult i64 %341, %344
  br i1 %335, label %346, label %349
336:
  %337 = add nuw i64 %332, 1
  %338 = shl i64 %332, 3
  %339 = add i64 %327, %338
  %340 = inttoptr i64 %339 to ptr
  %341 = load i64, ptr %340, align 8
  %342 = add i64 %329, %338
  %343 = inttoptr i64 %342 to ptr
  %344 = load i64, ptr %343, align 8
  %345 = icmp eq i64 %341, %344
  br i1 %345, label %331, label %334
346:
  %347 = phi ptr [ %276, %269 ], [ %276, %292 ], [ %318, %334 ], [ %318, %315 ]
  %348 = add nsw i64 %184, 1
  store i64 %348, ptr %347, align 8
  br label %349
349:
  store i64 1, ptr %64, align 8
  br label %352
350:
  %351 = icmp eq i64 %219, 0
  br i1 %351, label %304, label %269
352:
  %353 = load i64, ptr %66, align 8
  %354 = icmp eq i64 %353, 0
  br i1 %354, label %413, label %355
355:
  %356 = load i64, ptr %67, align 8
  %357 = load i64, ptr %68, align 8
  %358 = load i64, ptr %0, align 8
  %359 = and i64 %358, 1
  %360 = icmp eq i64 %359, 0
  br i1 %360, label %367, label %361
361:
  %362 = shl i64 %358, 3
  %363 = add i64 %190, -8
  %364 = add i64 %363, %362
  %365 = inttoptr i64 %364 to ptr
  %366 = load i64, ptr %365, align 8
  br label %367
367:
  %368 = phi i64 [ %366, %361 ], [ -7046029254386353131, %355 ]
  %369 = icmp slt i64 %358, 2
  br i1 %369, label %370, label %379
370:
  %371 = phi i64 [ %368, %379 ], [ %368, %367 ], [ %411, %389 ]
  %372 = mul i64 %371, -2960836687051489901
  %373 = lshr i64 %372, 49
  %374 = and i64 %373, %357
  %375 = shl i64 %358, 3
  %376 = mul i64 %375, %374
  %377 = add nsw i64 %376, %356
  %378 = icmp sgt i64 %358, 3
  br i1 %378, label %1677, label %1688
379:
  %380 = add nsw i64 %358, -1
  %381 = and i64 %380, -9223372036854775807
  %382 = icmp eq i64 %381, 1
  %383 = lshr i64 %380, 1
  %384 = zext i1 %382 to i64
  %385 = add nuw nsw i64 %383, %384
  %386 = icmp eq i64 %385, 0
  br i1 %386, label %370, label %387
387:
  %388 = add i64 %190, 8
  br label %389
389:
  %390 = phi i64 [ %368, %387 ], [ %411, %389 ]
  %391 = phi i64 [ %385, %387 ], [ %393, %389 ]
  %392 = phi i64 [ 0, %387 ], [ %394, %389 ]
  %393 = add nsw i64 %391, -1
  %394 = add nuw i64 %392, 2
  %395 = shl i64 %392, 3
  %396 = add i64 %395, %190
  %397 = inttoptr i64 %396 to ptr
  %398 = load i64, ptr %397, align 8
  %399 = xor i64 %398, -2960836687051489901
  %400 = add i64 %388, %395
  %401 = inttoptr i64 %400 to ptr
  %402 = load i64, ptr %401, align 8
  %403 = add i64 %392, -7046029254386353131
  %404 = xor i64 %402, %403
  %405 = zext i64 %399 to i128
  %406 = zext i64 %404 to i128
  %407 = mul nuw i128 %406, %405
  %408 = lshr i128 %407, 64
  %409 = xor i128 %408, %407
  %410 = trunc i128 %409 to i64
  %411 = xor i64 %390, %410
  %412 = icmp samesign ugt i64 %391, 1
  br i1 %412, label %389, label %370
413:
  %414 = phi i64 [ %1710, %1709 ], [ %194, %352 ]
  %415 = mul nsw i64 %184, %14
  %416 = add nsw i64 %415, %12
  %417 = trunc i64 %416 to i32
  %418 = insertelement <24 x i32> poison, i32 %417, i64 0
  %419 = shufflevector <24 x i32> %418, <24 x i32> poison, <24 x i32> zeroinitializer
  %420 = shl i64 %185, 2
  %421 = add i64 %420, %40
  %422 = inttoptr i64 %421 to ptr
  store <24 x i32> %419, ptr %422, align 4
  %423 = add i64 %414, -24
  %424 = icmp slt i64 %423, 1
  br i1 %424, label %1711, label %425
425:
  %426 = urem i64 %423, 24
  %427 = icmp ne i64 %426, 0
  %428 = udiv i64 %423, 24
  %429 = zext i1 %427 to i64
  %430 = add nuw nsw i64 %428, %429
  %431 = icmp eq i64 %430, 0
  br i1 %431, label %1711, label %432
432:
  %433 = phi i64 [ %436, %432 ], [ 24, %425 ]
  %434 = phi i64 [ %435, %432 ], [ %430, %425 ]
  %435 = add nsw i64 %434, -1
  %436 = add i64 %433, 24
  %437 = add nsw i64 %433, %185
  %438 = shl i64 %437, 2
  %439 = add i64 %438, %40
  %440 = inttoptr i64 %439 to ptr
  store <24 x i32> %419, ptr %440, align 4
  %441 = icmp samesign ugt i64 %434, 1
  br i1 %441, label %432, label %1711
442:
  %443 = phi i64 [ %199, %196 ], [ %1716, %1711 ]
  %444 = phi i64 [ 4, %196 ], [ 0, %1711 ]
  %445 = phi i64 [ %184, %196 ], [ %1713, %1711 ]
  %446 = phi i64 [ %185, %196 ], [ %1712, %1711 ]
  %447 = phi i64 [ %186, %196 ], [ %206, %1711 ]
  %448 = phi i64 [ %187, %196 ], [ %208, %1711 ]
  %449 = icmp eq i64 %443, 0
  br i1 %449, label %450, label %1724
450:
  br i1 %31, label %452, label %521
451:
  br i1 %31, label %1569, label %521
452:
  %453 = load i64, ptr %0, align 8
  %454 = load i64, ptr %71, align 8
  %455 = icmp slt i64 %446, 1
  br i1 %455, label %1569, label %456
456:
  %457 = load i64, ptr %74, align 8
  %458 = add nsw i64 %457, -1
  %459 = icmp slt i64 %457, 2
  %460 = and i64 %458, -9223372036854775807
  %461 = icmp eq i64 %460, 1
  %462 = lshr i64 %458, 1
  %463 = zext i1 %461 to i64
  %464 = add nuw nsw i64 %462, %463
  %465 = and i64 %457, 1
  %466 = icmp eq i64 %465, 0
  %467 = shl i64 %458, 3
  %468 = icmp eq i64 %464, 0
  %469 = select i1 %459, i1 true, i1 %468
  br label %515
470:
  %471 = phi i64 [ -7046029254386353131, %515 ], [ %513, %493 ]
  br i1 %466, label %477, label %472
472:
  %473 = add i64 %520, %467
  %474 = inttoptr i64 %473 to ptr
  %475 = load i64, ptr %474, align 8
  %476 = xor i64 %475, %471
  br label %477
477:
  %478 = phi i64 [ %476, %472 ], [ %471, %470 ]
  %479 = lshr i64 %478, 32
  %480 = xor i64 %479, %478
  %481 = mul i64 %480, -2960836687051489901
  %482 = lshr i64 %481, 32
  %483 = xor i64 %482, %481
  %484 = mul i64 %483, -2960836687051489901
  %485 = lshr i64 %484, 32
  %486 = xor i64 %485, %484
  %487 = or i64 %486, 4294967296
  %488 = add i64 %518, %454
  %489 = inttoptr i64 %488 to ptr
  store i64 %487, ptr %489, align 8
  %490 = icmp eq i64 %517, %446
  br i1 %490, label %1569, label %515
491:
  %492 = add i64 %520, 8
  br label %493
493:
  %494 = phi i64 [ -7046029254386353131, %491 ], [ %513, %493 ]
  %495 = phi i64 [ 0, %491 ], [ %498, %493 ]
  %496 = phi i64 [ %464, %491 ], [ %497, %493 ]
  %497 = add nsw i64 %496, -1
  %498 = add nuw i64 %495, 2
  %499 = shl i64 %495, 3
  %500 = add i64 %499, %520
  %501 = inttoptr i64 %500 to ptr
  %502 = load i64, ptr %501, align 8
  %503 = xor i64 %502, -2960836687051489901
  %504 = add i64 %492, %499
  %505 = inttoptr i64 %504 to ptr
  %506 = load i64, ptr %505, align 8
  %507 = xor i64 %506, %494
  %508 = zext i64 %503 to i128
  %509 = zext i64 %507 to i128
  %510 = mul nuw i128 %509, %508
  %511 = lshr i128 %510, 64
  %512 = xor i128 %511, %510
  %513 = trunc i128 %512 to i64
  %514 = icmp sgt i64 %496, 1
  br i1 %514, label %493, label %470
515:
  %516 = phi i64 [ 0, %456 ], [ %517, %477 ]
  %517 = add nuw nsw i64 %516, 1
  %518 = shl i64 %516, 3
  %519 = mul nsw i64 %518, %453
  %520 = add nsw i64 %519, %37
  br i1 %469, label %470, label %491
521:
  %522 = phi i64 [ 0, %451 ], [ %444, %450 ]
  %523 = phi i64 [ %85, %451 ], [ %445, %450 ]
  %524 = phi i64 [ 0, %451 ], [ %446, %450 ]
  %525 = phi i64 [ 0, %451 ], [ %447, %450 ]
  %526 = phi i64 [ 0, %451 ], [ %448, %450 ]
  %527 = load i64, ptr %70, align 8
  %528 = icmp eq i64 %16, %527
  br i1 %528, label %533, label %529
529:
  %530 = load i64, ptr %66, align 8
  %531 = icmp eq i64 %530, 0
  %532 = select i1 %531, i64 %523, i64 %85
  br label %533
533:
  %534 = phi i64 [ %85, %521 ], [ %532, %529 ]
  %535 = load i64, ptr %0, align 8
  %536 = load i64, ptr %71, align 8
  %537 = load i64, ptr %72, align 8
  %538 = load i64, ptr %73, align 8
  %539 = load i64, ptr %68, align 8
  switch i64 %535, label %1183 [
    i64 1, label %540
    i64 2, label %655
    i64 3, label %810
    i64 4, label %991
  ]
540:
  %541 = load i64, ptr %53, align 8
  %542 = sub i64 %523, %534
  %543 = icmp slt i64 %542, 1
  br i1 %543, label %544, label %587
544:
  %545 = icmp sgt i64 %524, 0
  br i1 %545, label %603, label %1569
546:
  %547 = icmp eq i64 %653, 0
  br i1 %547, label %584, label %548
548:
  %549 = phi i64 [ %582, %548 ], [ %626, %546 ]
  %550 = phi i64 [ %554, %548 ], [ %653, %546 ]
  %551 = tail call i64 @llvm.cttz.i64(i64 %550, i1 true)
  %552 = add nsw i64 %551, %628
  %553 = add nsw i64 %550, -1
  %554 = and i64 %553, %550
  %555 = shl nsw i64 %552, 3
  %556 = add nsw i64 %555, %37
  %557 = inttoptr i64 %556 to ptr
  %558 = load i64, ptr %557, align 8
  %559 = xor i64 %558, -7046029254386353131
  %560 = lshr i64 %559, 32
  %561 = xor i64 %560, %559
  %562 = mul i64 %561, -2960836687051489901
  %563 = lshr i64 %562, 32
  %564 = xor i64 %563, %562
  %565 = mul i64 %564, -2960836687051489901
  %566 = lshr i64 %565, 32
  %567 = xor i64 %566, %565
  %568 = or i64 %567, 4294967296
  %569 = shl i64 %549, 3
  %570 = add i64 %569, %536
  %571 = inttoptr i64 %570 to ptr
  store i64 %568, ptr %571, align 8
  %572 = add nsw i64 %569, %37
  %573 = load i64, ptr %557, align 8
  %574 = inttoptr i64 %572 to ptr
  store i64 %573, ptr %574, align 8
  %575 = shl i64 %552, 2
  %576 = add i64 %575, %40
  %577 = inttoptr i64 %576 to ptr
  %578 = load i32, ptr %577, align 4
  %579 = shl i64 %549, 2
  %580 = add i64 %579, %40
  %581 = inttoptr i64 %580 to ptr
  store i32 %578, ptr %581, align 4
  %582 = add nsw i64 %549, 1
  %583 = icmp eq i64 %554, 0
  br i1 %583, label %584, label %548
584:
  %585 = phi i64 [ %626, %546 ], [ %626, %625 ], [ %582, %548 ]
  %586 = icmp samesign ugt i64 %627, 1
  br i1 %586, label %625, label %1569
587:
  %588 = phi i64 [ %590, %587 ], [ %542, %540 ]
  %589 = phi i64 [ %591, %587 ], [ %534, %540 ]
  %590 = add nsw i64 %588, -1
  %591 = add i64 %589, 1
  %592 = shl nsw i64 %589, 3
  %593 = add nsw i64 %592, %541
  %594 = inttoptr i64 %593 to ptr
  %595 = load i64, ptr %594, align 8
  %596 = mul i64 %595, -2960836687051489901
  %597 = lshr i64 %596, 49
  %598 = and i64 %597, %539
  %599 = shl nuw nsw i64 %598, 3
  %600 = add nsw i64 %599, %538
  %601 = inttoptr i64 %600 to ptr
  store i64 %595, ptr %601, align 8
  %602 = icmp samesign ugt i64 %588, 1
  br i1 %602, label %587, label %544
603:
  %604 = phi i64 [ %605, %603 ], [ 0, %544 ]
  %605 = add nuw nsw i64 %604, 1
  %606 = shl i64 %604, 3
  %607 = add nsw i64 %606, %37
  %608 = inttoptr i64 %607 to ptr
  %609 = load i64, ptr %608, align 8
  %610 = mul i64 %609, -2960836687051489901
  %611 = lshr i64 %610, 49
  %612 = and i64 %611, %539
  %613 = shl nuw nsw i64 %612, 3
  %614 = add nsw i64 %613, %538
  %615 = add i64 %606, %537
  %616 = inttoptr i64 %615 to ptr
  store i64 %614, ptr %616, align 8
  %617 = icmp eq i64 %524, %605
  br i1 %617, label %618, label %603
618:
  %619 = urem i64 %524, 60
  %620 = icmp ne i64 %619, 0
  %621 = udiv i64 %524, 60
  %622 = zext i1 %620 to i64
  %623 = add nuw nsw i64 %621, %622
  %624 = icmp eq i64 %623, 0
  br i1 %624, label %1569, label %625
625:
  %626 = phi i64 [ %585, %584 ], [ 0, %618 ]
  %627 = phi i64 [ %629, %584 ], [ %623, %618 ]
  %628 = phi i64 [ %630, %584 ], [ 0, %618 ]
  %629 = add nsw i64 %627, -1
  %630 = add i64 %628, 60
  %631 = tail call i64 @llvm.smin.i64(i64 %630, i64 %524)
  %632 = sub i64 %631, %628
  %633 = icmp slt i64 %632, 1
  br i1 %633, label %584, label %634
634:
  %635 = phi i64 [ %653, %634 ], [ 0, %625 ]
  %636 = phi i64 [ %638, %634 ], [ %632, %625 ]
  %637 = phi i64 [ %639, %634 ], [ %628, %625 ]
  %638 = add nsw i64 %636, -1
  %639 = add i64 %637, 1
  %640 = shl i64 %637, 3
  %641 = add i64 %640, %537
  %642 = inttoptr i64 %641 to ptr
  %643 = load i64, ptr %642, align 8
  %644 = add nsw i64 %640, %37
  %645 = inttoptr i64 %644 to ptr
  %646 = load i64, ptr %645, align 8
  %647 = inttoptr i64 %643 to ptr
  %648 = load i64, ptr %647, align 8
  %649 = icmp ne i64 %646, %648
  %650 = zext i1 %649 to i64
  store i64 %646, ptr %647, align 8
  %651 = sub nsw i64 %637, %628
  %652 = shl nuw i64 %650, %651
  %653 = or i64 %652, %635
  %654 = icmp samesign ugt i64 %636, 1
  br i1 %654, label %634, label %546
655:
  %656 = load i64, ptr %53, align 8
  %657 = sub i64 %523, %534
  %658 = icmp slt i64 %657, 1
  br i1 %658, label %659, label %713
659:
  %660 = icmp sgt i64 %524, 0
  br i1 %660, label %742, label %1569
661:
  %662 = icmp eq i64 %808, 0
  br i1 %662, label %710, label %663
663:
  %664 = phi i64 [ %708, %663 ], [ %778, %661 ]
  %665 = phi i64 [ %684, %663 ], [ %808, %661 ]
  %666 = tail call i64 @llvm.cttz.i64(i64 %665, i1 true)
  %667 = add nsw i64 %666, %780
  %668 = shl nsw i64 %667, 4
  %669 = add nsw i64 %668, %37
  %670 = add i64 %669, 8
  %671 = inttoptr i64 %669 to ptr
  %672 = load i64, ptr %671, align 8
  %673 = xor i64 %672, -2960836687051489901
  %674 = inttoptr i64 %670 to ptr
  %675 = load i64, ptr %674, align 8
  %676 = xor i64 %675, -7046029254386353131
  %677 = zext i64 %673 to i128
  %678 = zext i64 %676 to i128
  %679 = mul nuw i128 %678, %677
  %680 = lshr i128 %679, 64
  %681 = xor i128 %680, %679
  %682 = trunc i128 %681 to i64
  %683 = add nsw i64 %665, -1
  %684 = and i64 %683, %665
  %685 = lshr i64 %682, 32
  %686 = xor i64 %685, %682
  %687 = mul i64 %686, -2960836687051489901
  %688 = lshr i64 %687, 32
  %689 = xor i64 %688, %687
  %690 = mul i64 %689, -2960836687051489901
  %691 = lshr i64 %690, 32
  %692 = xor i64 %691, %690
  %693 = or i64 %692, 4294967296
  %694 = shl i64 %664, 3
  %695 = add i64 %694, %536
  %696 = inttoptr i64 %695 to ptr
  store i64 %693, ptr %696, align 8
  %697 = shl nsw i64 %664, 4
  %698 = add nsw i64 %697, %37
  %699 = inttoptr i64 %698 to ptr
  %700 = load <2 x i64>, ptr %671, align 8
  store <2 x i64> %700, ptr %699, align 8
  %701 = shl i64 %667, 2
  %702 = add i64 %701, %40
  %703 = inttoptr i64 %702 to ptr
  %704 = load i32, ptr %703, align 4
  %705 = shl i64 %664, 2
  %706 = add i64 %705, %40
  %707 = inttoptr i64 %706 to ptr
  store i32 %704, ptr %707, align 4
  %708 = add nsw i64 %664, 1
  %709 = icmp eq i64 %684, 0
  br i1 %709, label %710, label %663
710:
  %711 = phi i64 [ %778, %661 ], [ %778, %777 ], [ %708, %663 ]
  %712 = icmp samesign ugt i64 %779, 1
  br i1 %712, label %777, label %1569
713:
  %714 = phi i64 [ %732, %713 ], [ %657, %655 ]
  %715 = phi i64 [ %733, %713 ], [ %534, %655 ]
  %716 = shl nsw i64 %715, 4
  %717 = add nsw i64 %716, %656
  %718 = add i64 %717, 8
  %719 = inttoptr i64 %717 to ptr
  %720 = load i64, ptr %719, align 8
  %721 = xor i64 %720, -2960836687051489901
  %722 = inttoptr i64 %718 to ptr
  %723 = load i64, ptr %722, align 8
  %724 = xor i64 %723, -7046029254386353131
  %725 = zext i64 %721 to i128
  %726 = zext i64 %724 to i128
  %727 = mul nuw i128 %726, %725
  %728 = lshr i128 %727, 64
  %729 = xor i128 %728, %727
  %730 = trunc i128 %729 to i64
  %731 = xor i64 %730, -7046029254386353131
  %732 = add nsw i64 %714, -1
  %733 = add i64 %715, 1
  %734 = mul i64 %731, -2960836687051489901
  %735 = lshr i64 %734, 49
  %736 = and i64 %735, %539
  %737 = shl nuw nsw i64 %736, 4
  %738 = add nsw i64 %737, %538
  %739 = inttoptr i64 %738 to ptr
  %740 = load <2 x i64>, ptr %719, align 8
  store <2 x i64> %740, ptr %739, align 8
  %741 = icmp samesign ugt i64 %714, 1
  br i1 %741, label %713, label %659
742:
  %743 = phi i64 [ %760, %742 ], [ 0, %659 ]
  %744 = shl nsw i64 %743, 4
  %745 = add nsw i64 %744, %37
  %746 = add i64 %745, 8
  %747 = inttoptr i64 %745 to ptr
  %748 = load i64, ptr %747, align 8
  %749 = xor i64 %748, -2960836687051489901
  %750 = inttoptr i64 %746 to ptr
  %751 = load i64, ptr %750, align 8
  %752 = xor i64 %751, -7046029254386353131
  %753 = zext i64 %749 to i128
  %754 = zext i64 %752 to i128
  %755 = mul nuw i128 %754, %753
  %756 = lshr i128 %755, 64
  %757 = xor i128 %756, %755
  %758 = trunc i128 %757 to i64
  %759 = xor i64 %758, -7046029254386353131
  %760 = add nuw nsw i64 %743, 1
  %761 = mul i64 %759, -2960836687051489901
  %762 = lshr i64 %761, 49
  %763 = and i64 %762, %539
  %764 = shl nuw nsw i64 %763, 4
  %765 = add nsw i64 %764, %538
  %766 = shl i64 %743, 3
  %767 = add i64 %766, %537
  %768 = inttoptr i64 %767 to ptr
  store i64 %765, ptr %768, align 8
  %769 = icmp eq i64 %524, %760
  br i1 %769, label %770, label %742
770:
  %771 = urem i64 %524, 60
  %772 = icmp ne i64 %771, 0
  %773 = udiv i64 %524, 60
  %774 = zext i1 %772 to i64
  %775 = add nuw nsw i64 %773, %774
  %776 = icmp eq i64 %775, 0
  br i1 %776, label %1569, label %777
777:
  %778 = phi i64 [ %711, %710 ], [ 0, %770 ]
  %779 = phi i64 [ %781, %710 ], [ %775, %770 ]
  %780 = phi i64 [ %782, %710 ], [ 0, %770 ]
  %781 = add nsw i64 %779, -1
  %782 = add i64 %780, 60
  %783 = tail call i64 @llvm.smin.i64(i64 %782, i64 %524)
  %784 = sub i64 %783, %780
  %785 = icmp slt i64 %784, 1
  br i1 %785, label %710, label %786
786:
  %787 = phi i64 [ %808, %786 ], [ 0, %777 ]
  %788 = phi i64 [ %790, %786 ], [ %784, %777 ]
  %789 = phi i64 [ %791, %786 ], [ %780, %777 ]
  %790 = add nsw i64 %788, -1
  %791 = add i64 %789, 1
  %792 = shl i64 %789, 3
  %793 = add i64 %792, %537
  %794 = inttoptr i64 %793 to ptr
  %795 = load i64, ptr %794, align 8
  %796 = shl nsw i64 %789, 4
  %797 = add nsw i64 %796, %37
  %798 = inttoptr i64 %797 to ptr
  %799 = load <2 x i64>, ptr %798, align 8
  %800 = inttoptr i64 %795 to ptr
  %801 = load <2 x i64>, ptr %800, align 8
  %802 = icmp ne <2 x i64> %799, %801
  %803 = bitcast <2 x i1> %802 to i2
  %804 = icmp ne i2 %803, 0
  %805 = zext i1 %804 to i64
  store <2 x i64> %799, ptr %800, align 8
  %806 = sub nsw i64 %789, %780
  %807 = shl nuw i64 %805, %806
  %808 = or i64 %807, %787
  %809 = icmp samesign ugt i64 %788, 1
  br i1 %809, label %786, label %661
810:
  %811 = load i64, ptr %53, align 8
  %812 = sub i64 %523, %534
  %813 = icmp slt i64 %812, 1
  br i1 %813, label %814, label %875
814:
  %815 = icmp sgt i64 %524, 0
  br i1 %815, label %910, label %1569
816:
  %817 = icmp eq i64 %989, 0
  br i1 %817, label %872, label %818
818:
  %819 = phi i64 [ %870, %818 ], [ %949, %816 ]
  %820 = phi i64 [ %839, %818 ], [ %989, %816 ]
  %821 = tail call i64 @llvm.cttz.i64(i64 %820, i1 true)
  %822 = add nsw i64 %821, %951
  %823 = mul nsw i64 %822, 24
  %824 = add nsw i64 %823, %37
  %825 = add i64 %824, 8
  %826 = inttoptr i64 %824 to ptr
  %827 = load i64, ptr %826, align 8
  %828 = xor i64 %827, -2960836687051489901
  %829 = inttoptr i64 %825 to ptr
  %830 = load i64, ptr %829, align 8
  %831 = xor i64 %830, -7046029254386353131
  %832 = zext i64 %828 to i128
  %833 = zext i64 %831 to i128
  %834 = mul nuw i128 %833, %832
  %835 = lshr i128 %834, 64
  %836 = xor i128 %835, %834
  %837 = trunc i128 %836 to i64
  %838 = add nsw i64 %820, -1
  %839 = and i64 %838, %820
  %840 = add i64 %824, 16
  %841 = inttoptr i64 %840 to ptr
  %842 = load i64, ptr %841, align 8
  %843 = xor i64 %842, %837
  %844 = lshr i64 %843, 32
  %845 = xor i64 %844, %843
  %846 = mul i64 %845, -2960836687051489901
  %847 = lshr i64 %846, 32
  %848 = xor i64 %847, %846
  %849 = mul i64 %848, -2960836687051489901
  %850 = lshr i64 %849, 32
  %851 = xor i64 %850, %849
  %852 = or i64 %851, 4294967296
  %853 = shl i64 %819, 3
  %854 = add i64 %853, %536
  %855 = inttoptr i64 %854 to ptr
  store i64 %852, ptr %855, align 8
  %856 = mul nsw i64 %819, 24
  %857 = add nsw i64 %856, %37
  %858 = inttoptr i64 %857 to ptr
  %859 = load <2 x i64>, ptr %826, align 8
  store <2 x i64> %859, ptr %858, align 8
  %860 = load i64, ptr %841, align 8
  %861 = add i64 %857, 16
  %862 = inttoptr i64 %861 to ptr
  store i64 %860, ptr %862, align 8
  %863 = shl i64 %822, 2
  %864 = add i64 %863, %40
  %865 = inttoptr i64 %864 to ptr
  %866 = load i32, ptr %865, align 4
  %867 = shl i64 %819, 2
  %868 = add i64 %867, %40
  %869 = inttoptr i64 %868 to ptr
  store i32 %866, ptr %869, align 4
  %870 = add nsw i64 %819, 1
  %871 = icmp eq i64 %839, 0
  br i1 %871, label %872, label %818
872:
  %873 = phi i64 [ %949, %816 ], [ %949, %948 ], [ %870, %818 ]
  %874 = icmp samesign ugt i64 %950, 1
  br i1 %874, label %948, label %1569
875:
  %876 = phi i64 [ %897, %875 ], [ %812, %810 ]
  %877 = phi i64 [ %898, %875 ], [ %534, %810 ]
  %878 = mul nsw i64 %877, 24
  %879 = add nsw i64 %878, %811
  %880 = add i64 %879, 16
  %881 = inttoptr i64 %880 to ptr
  %882 = load i64, ptr %881, align 8
  %883 = add i64 %879, 8
  %884 = inttoptr i64 %879 to ptr
  %885 = load i64, ptr %884, align 8
  %886 = xor i64 %885, -2960836687051489901
  %887 = inttoptr i64 %883 to ptr
  %888 = load i64, ptr %887, align 8
  %889 = xor i64 %888, -7046029254386353131
  %890 = zext i64 %886 to i128
  %891 = zext i64 %889 to i128
  %892 = mul nuw i128 %891, %890
  %893 = lshr i128 %892, 64
  %894 = xor i128 %893, %892
  %895 = trunc i128 %894 to i64
  %896 = xor i64 %882, %895
  %897 = add nsw i64 %876, -1
  %898 = add i64 %877, 1
  %899 = mul i64 %896, -2960836687051489901
  %900 = lshr i64 %899, 49
  %901 = and i64 %900, %539
  %902 = mul nuw nsw i64 %901, 24
  %903 = add nsw i64 %902, %538
  %904 = inttoptr i64 %903 to ptr
  %905 = load <2 x i64>, ptr %884, align 8
  store <2 x i64> %905, ptr %904, align 8
  %906 = load i64, ptr %881, align 8
  %907 = add i64 %903, 16
  %908 = inttoptr i64 %907 to ptr
  store i64 %906, ptr %908, align 8
  %909 = icmp samesign ugt i64 %876, 1
  br i1 %909, label %875, label %814
910:
  %911 = phi i64 [ %931, %910 ], [ 0, %814 ]
  %912 = mul nuw nsw i64 %911, 24
  %913 = add nsw i64 %912, %37
  %914 = add i64 %913, 16
  %915 = inttoptr i64 %914 to ptr
  %916 = load i64, ptr %915, align 8
  %917 = add i64 %913, 8
  %918 = inttoptr i64 %913 to ptr
  %919 = load i64, ptr %918, align 8
  %920 = xor i64 %919, -2960836687051489901
  %921 = inttoptr i64 %917 to ptr
  %922 = load i64, ptr %921, align 8
  %923 = xor i64 %922, -7046029254386353131
  %924 = zext i64 %920 to i128
  %925 = zext i64 %923 to i128
  %926 = mul nuw i128 %925, %924
  %927 = lshr i128 %926, 64
  %928 = xor i128 %927, %926
  %929 = trunc i128 %928 to i64
  %930 = xor i64 %916, %929
  %931 = add nuw nsw i64 %911, 1
  %932 = mul i64 %930, -2960836687051489901
  %933 = lshr i64 %932, 49
  %934 = and i64 %933, %539
  %935 = mul nuw nsw i64 %934, 24
  %936 = add nsw i64 %935, %538
  %937 = shl i64 %911, 3
  %938 = add i64 %937, %537
  %939 = inttoptr i64 %938 to ptr
  store i64 %936, ptr %939, align 8
  %940 = icmp eq i64 %524, %931
  br i1 %940, label %941, label %910
941:
  %942 = urem i64 %524, 60
  %943 = icmp ne i64 %942, 0
  %944 = udiv i64 %524, 60
  %945 = zext i1 %943 to i64
  %946 = add nuw nsw i64 %944, %945
  %947 = icmp eq i64 %946, 0
  br i1 %947, label %1569, label %948
948:
  %949 = phi i64 [ %873, %872 ], [ 0, %941 ]
  %950 = phi i64 [ %952, %872 ], [ %946, %941 ]
  %951 = phi i64 [ %953, %872 ], [ 0, %941 ]
  %952 = add nsw i64 %950, -1
  %953 = add i64 %951, 60
  %954 = tail call i64 @llvm.smin.i64(i64 %953, i64 %524)
  %955 = sub i64 %954, %951
  %956 = icmp slt i64 %955, 1
  br i1 %956, label %872, label %957
957:
  %958 = phi i64 [ %989, %957 ], [ 0, %948 ]
  %959 = phi i64 [ %961, %957 ], [ %955, %948 ]
  %960 = phi i64 [ %962, %957 ], [ %951, %948 ]
  %961 = add nsw i64 %959, -1
  %962 = add i64 %960, 1
  %963 = shl i64 %960, 3
  %964 = add i64 %963, %537
  %965 = inttoptr i64 %964 to ptr
  %966 = load i64, ptr %965, align 8
  %967 = mul nsw i64 %960, 24
  %968 = add nsw i64 %967, %37
  %969 = inttoptr i64 %968 to ptr
  %970 = load <2 x i64>, ptr %969, align 8
  %971 = inttoptr i64 %966 to ptr
  %972 = load <2 x i64>, ptr %971, align 8
  %973 = icmp ne <2 x i64> %970, %972
  %974 = bitcast <2 x i1> %973 to i2
  %975 = add i64 %968, 16
  %976 = inttoptr i64 %975 to ptr
  %977 = load i64, ptr %976, align 8
  %978 = add i64 %966, 16
  %979 = inttoptr i64 %978 to ptr
  %980 = load i64, ptr %979, align 8
  %981 = icmp ne i64 %977, %980
  %982 = zext i1 %981 to i2
  %983 = or i2 %982, %974
  %984 = icmp ne i2 %983, 0
  %985 = zext i1 %984 to i64
  store <2 x i64> %970, ptr %971, align 8
  %986 = load i64, ptr %976, align 8
  store i64 %986, ptr %979, align 8
  %987 = sub nsw i64 %960, %951
  %988 = shl nuw i64 %985, %987
  %989 = or i64 %988, %958
  %990 = icmp samesign ugt i64 %959, 1
  br i1 %990, label %957, label %816
991:
  %992 = load i64, ptr %53, align 8
  %993 = sub i64 %523, %534
  %994 = icmp slt i64 %993, 1
  br i1 %994, label %1031, label %1139
995:
  %996 = add nsw i64 %1140, -1
  %997 = add i64 %1141, 1
  %998 = mul i64 %1029, -2960836687051489901
  %999 = lshr i64 %998, 49
  %1000 = and i64 %999, %539
  %1001 = shl nuw nsw i64 %1000, 5
  %1002 = add nsw i64 %1001, %538
  %1003 = inttoptr i64 %1002 to ptr
  %1004 = inttoptr i64 %1143 to ptr
  %1005 = load <4 x i64>, ptr %1004, align 8
  store <4 x i64> %1005, ptr %1003, align 8
  %1006 = icmp sgt i64 %1140, 1
  br i1 %1006, label %1139, label %1031
1007:
  %1008 = phi i64 [ -7046029254386353131, %1139 ], [ %1029, %1007 ]
  %1009 = phi i64 [ 2, %1139 ], [ %1011, %1007 ]
  %1010 = phi i64 [ 0, %1139 ], [ %1012, %1007 ]
  %1011 = add nsw i64 %1009, -1
  %1012 = add nuw nsw i64 %1010, 2
  %1013 = shl i64 %1010, 3
  %1014 = add i64 %1013, %1143
  %1015 = inttoptr i64 %1014 to ptr
  %1016 = load i64, ptr %1015, align 8
  %1017 = xor i64 %1016, -2960836687051489901
  %1018 = add i64 %1144, %1013
  %1019 = inttoptr i64 %1018 to ptr
  %1020 = load i64, ptr %1019, align 8
  %1021 = add nuw nsw i64 %1010, -7046029254386353131
  %1022 = xor i64 %1020, %1021
  %1023 = zext i64 %1017 to i128
  %1024 = zext i64 %1022 to i128
  %1025 = mul nuw i128 %1024, %1023
  %1026 = lshr i128 %1025, 64
  %1027 = xor i128 %1026, %1025
  %1028 = trunc i128 %1027 to i64
  %1029 = xor i64 %1008, %1028
  %1030 = icmp samesign ugt i64 %1009, 1
  br i1 %1030, label %1007, label %995
1031:
  %1032 = icmp sgt i64 %524, 0
  br i1 %1032, label %1145, label %1569
1033:
  %1034 = add nuw nsw i64 %1146, 1
  %1035 = mul i64 %1066, -2960836687051489901
  %1036 = lshr i64 %1035, 49
  %1037 = and i64 %1036, %539
  %1038 = shl nuw nsw i64 %1037, 5
  %1039 = add nsw i64 %1038, %538
  %1040 = shl i64 %1146, 3
  %1041 = add i64 %1040, %537
  %1042 = inttoptr i64 %1041 to ptr
  store i64 %1039, ptr %1042, align 8
  %1043 = icmp eq i64 %524, %1034
  br i1 %1043, label %1068, label %1145
1044:
  %1045 = phi i64 [ -7046029254386353131, %1145 ], [ %1066, %1044 ]
  %1046 = phi i64 [ 2, %1145 ], [ %1048, %1044 ]
  %1047 = phi i64 [ 0, %1145 ], [ %1049, %1044 ]
  %1048 = add nsw i64 %1046, -1
  %1049 = add nuw nsw i64 %1047, 2
  %1050 = shl i64 %1047, 3
  %1051 = add i64 %1050, %1148
  %1052 = inttoptr i64 %1051 to ptr
  %1053 = load i64, ptr %1052, align 8
  %1054 = xor i64 %1053, -2960836687051489901
  %1055 = add i64 %1149, %1050
  %1056 = inttoptr i64 %1055 to ptr
  %1057 = load i64, ptr %1056, align 8
  %1058 = add nuw nsw i64 %1047, -7046029254386353131
  %1059 = xor i64 %1057, %1058
  %1060 = zext i64 %1054 to i128
  %1061 = zext i64 %1059 to i128
  %1062 = mul nuw i128 %1061, %1060
  %1063 = lshr i128 %1062, 64
  %1064 = xor i128 %1063, %1062
  %1065 = trunc i128 %1064 to i64
  %1066 = xor i64 %1045, %1065
  %1067 = icmp samesign ugt i64 %1046, 1
  br i1 %1067, label %1044, label %1033
1068:
  %1069 = urem i64 %524, 60
  %1070 = icmp ne i64 %1069, 0
  %1071 = udiv i64 %524, 60
  %1072 = zext i1 %1070 to i64
  %1073 = add nuw nsw i64 %1071, %1072
  %1074 = icmp eq i64 %1073, 0
  br i1 %1074, label %1569, label %1150
1075:
  %1076 = icmp eq i64 %1181, 0
  br i1 %1076, label %1136, label %1077
1077:
  %1078 = phi i64 [ %1112, %1085 ], [ %1151, %1075 ]
  %1079 = phi i64 [ %1087, %1085 ], [ %1181, %1075 ]
  %1080 = tail call i64 @llvm.cttz.i64(i64 %1079, i1 true)
  %1081 = add nsw i64 %1080, %1153
  %1082 = shl nsw i64 %1081, 5
  %1083 = add nsw i64 %1082, %37
  %1084 = add i64 %1083, 8
  br label %1114
1085:
  %1086 = add nsw i64 %1079, -1
  %1087 = and i64 %1086, %1079
  %1088 = lshr i64 %1134, 32
  %1089 = xor i64 %1088, %1134
  %1090 = mul i64 %1089, -2960836687051489901
  %1091 = lshr i64 %1090, 32
  %1092 = xor i64 %1091, %1090
  %1093 = mul i64 %1092, -2960836687051489901
  %1094 = lshr i64 %1093, 32
  %1095 = xor i64 %1094, %1093
  %1096 = or i64 %1095, 4294967296
  %1097 = shl i64 %1078, 3
  %1098 = add i64 %1097, %536
  %1099 = inttoptr i64 %1098 to ptr
  store i64 %1096, ptr %1099, align 8
  %1100 = shl nsw i64 %1078, 5
  %1101 = add nsw i64 %1100, %37
  %1102 = inttoptr i64 %1101 to ptr
  %1103 = inttoptr i64 %1083 to ptr
  %1104 = load <4 x i64>, ptr %1103, align 8
  store <4 x i64> %1104, ptr %1102, align 8
  %1105 = shl i64 %1081, 2
  %1106 = add i64 %1105, %40
  %1107 = inttoptr i64 %1106 to ptr
  %1108 = load i32, ptr %1107, align 4
  %1109 = shl i64 %1078, 2
  %1110 = add i64 %1109, %40
  %1111 = inttoptr i64 %1110 to ptr
  store i32 %1108, ptr %1111, align 4
  %1112 = add nsw i64 %1078, 1
  %1113 = icmp eq i64 %1087, 0
  br i1 %1113, label %1136, label %1077
1114:
  %1115 = phi i64 [ -7046029254386353131, %1077 ], [ %1134, %1114 ]
  %1116 = phi i64 [ 2, %1077 ], [ %1118, %1114 ]
  %1117 = phi i64 [ 0, %1077 ], [ %1119, %1114 ]
  %1118 = add nsw i64 %1116, -1
  %1119 = add nuw nsw i64 %1117, 2
  %1120 = shl i64 %1117, 3
  %1121 = add i64 %1120, %1083
  %1122 = inttoptr i64 %1121 to ptr
  %1123 = load i64, ptr %1122, align 8
  %1124 = xor i64 %1123, -2960836687051489901
  %1125 = add i64 %1084, %1120
  %1126 = inttoptr i64 %1125 to ptr
  %1127 = load i64, ptr %1126, align 8
  %1128 = xor i64 %1127, %1115
  %1129 = zext i64 %1124 to i128
  %1130 = zext i64 %1128 to i128
  %1131 = mul nuw i128 %1130, %1129
  %1132 = lshr i128 %1131, 64
  %1133 = xor i128 %1132, %1131
  %1134 = trunc i128 %1133 to i64
  %1135 = icmp samesign ugt i64 %1116, 1
  br i1 %1135, label %1114, label %1085
1136:
  %1137 = phi i64 [ %1151, %1075 ], [ %1151, %1150 ], [ %1112, %1085 ]
  %1138 = icmp sgt i64 %1152, 1
  br i1 %1138, label %1150, label %1569
1139:
  %1140 = phi i64 [ %996, %995 ], [ %993, %991 ]
  %1141 = phi i64 [ %997, %995 ], [ %534, %991 ]
  %1142 = shl nsw i64 %1141, 5
  %1143 = add nsw i64 %1142, %992
  %1144 = add i64 %1143, 8
  br label %1007
1145:
  %1146 = phi i64 [ %1034, %1033 ], [ 0, %1031 ]
  %1147 = shl nsw i64 %1146, 5
  %1148 = add nsw i64 %1147, %37
  %1149 = add i64 %1148, 8
  br label %1044
1150:
  %1151 = phi i64 [ %1137, %1136 ], [ 0, %1068 ]
  %1152 = phi i64 [ %1154, %1136 ], [ %1073, %1068 ]
  %1153 = phi i64 [ %1155, %1136 ], [ 0, %1068 ]
  %1154 = add nsw i64 %1152, -1
  %1155 = add i64 %1153, 60
  %1156 = tail call i64 @llvm.smin.i64(i64 %1155, i64 %524)
  %1157 = sub i64 %1156, %1153
  %1158 = icmp slt i64 %1157, 1
  br i1 %1158, label %1136, label %1159
1159:
  %1160 = phi i64 [ %1181, %1159 ], [ 0, %1150 ]
  %1161 = phi i64 [ %1163, %1159 ], [ %1157, %1150 ]
  %1162 = phi i64 [ %1164, %1159 ], [ %1153, %1150 ]
  %1163 = add nsw i64 %1161, -1
  %1164 = add i64 %1162, 1
  %1165 = shl i64 %1162, 3
  %1166 = add i64 %1165, %537
  %1167 = inttoptr i64 %1166 to ptr
  %1168 = load i64, ptr %1167, align 8
  %1169 = shl nsw i64 %1162, 5
  %1170 = add nsw i64 %1169, %37
  %1171 = inttoptr i64 %1170 to ptr
  %1172 = load <4 x i64>, ptr %1171, align 8
  %1173 = inttoptr i64 %1168 to ptr
  %1174 = load <4 x i64>, ptr %1173, align 8
  %1175 = icmp ne <4 x i64> %1172, %1174
  %1176 = bitcast <4 x i1> %1175 to i4
  %1177 = icmp ne i4 %1176, 0
  %1178 = zext i1 %1177 to i64
  store <4 x i64> %1172, ptr %1173, align 8
  %1179 = sub nsw i64 %1162, %1153
  %1180 = shl nuw i64 %1178, %1179
  %1181 = or i64 %1180, %1160
  %1182 = icmp samesign ugt i64 %1161, 1
  br i1 %1182, label %1159, label %1075
1183:
  %1184 = shl i64 %535, 3
  %1185 = load i64, ptr %53, align 8
  %1186 = sub i64 %523, %534
  %1187 = icmp slt i64 %1186, 1
  br i1 %1187, label %1246, label %1188
1188:
  %1189 = and i64 %535, 1
  %1190 = icmp eq i64 %1189, 0
  %1191 = add nsw i64 %1184, -8
  %1192 = icmp slt i64 %535, 2
  %1193 = add nsw i64 %535, -1
  %1194 = and i64 %1193, -9223372036854775807
  %1195 = icmp eq i64 %1194, 1
  %1196 = lshr i64 %1193, 1
  %1197 = zext i1 %1195 to i64
  %1198 = add nuw nsw i64 %1196, %1197
  %1199 = icmp sgt i64 %535, 3
  %1200 = and i64 %535, 2
  %1201 = icmp eq i64 %1200, 0
  br label %1467
1202:
  %1203 = add i64 %1191, %1473
  %1204 = inttoptr i64 %1203 to ptr
  %1205 = load i64, ptr %1204, align 8
  br label %1206
1206:
  %1207 = phi i64 [ %1205, %1202 ], [ -7046029254386353131, %1467 ]
  br i1 %1192, label %1208, label %1220
1208:
  %1209 = mul i64 %1207, -2960836687051489901
  %1210 = lshr i64 %1209, 49
  %1211 = and i64 %1210, %539
  %1212 = mul i64 %1211, %1184
  %1213 = add nsw i64 %1212, %538
  br label %1485
1214:
  %1215 = mul i64 %1244, -2960836687051489901
  %1216 = lshr i64 %1215, 49
  %1217 = and i64 %1216, %539
  %1218 = mul i64 %1217, %1184
  %1219 = add nsw i64 %1218, %538
  br i1 %1199, label %1474, label %1485
1220:
  %1221 = add i64 %1473, 8
  br label %1222
1222:
  %1223 = phi i64 [ %1207, %1220 ], [ %1244, %1222 ]
  %1224 = phi i64 [ %1198, %1220 ], [ %1226, %1222 ]
  %1225 = phi i64 [ 0, %1220 ], [ %1227, %1222 ]
  %1226 = add nsw i64 %1224, -1
  %1227 = add nuw i64 %1225, 2
  %1228 = shl i64 %1225, 3
  %1229 = add i64 %1228, %1473
  %1230 = inttoptr i64 %1229 to ptr
  %1231 = load i64, ptr %1230, align 8
  %1232 = xor i64 %1231, -2960836687051489901
  %1233 = add i64 %1221, %1228
  %1234 = inttoptr i64 %1233 to ptr
  %1235 = load i64, ptr %1234, align 8
  %1236 = add i64 %1225, -7046029254386353131
  %1237 = xor i64 %1235, %1236
  %1238 = zext i64 %1232 to i128
  %1239 = zext i64 %1237 to i128
  %1240 = mul nuw i128 %1239, %1238
  %1241 = lshr i128 %1240, 64
  %1242 = xor i128 %1241, %1240
  %1243 = trunc i128 %1242 to i64
  %1244 = xor i64 %1223, %1243
  %1245 = icmp sgt i64 %1224, 1
  br i1 %1245, label %1222, label %1214
1246:
  %1247 = icmp sgt i64 %524, 0
  br i1 %1247, label %1248, label %1569
1248:
  %1249 = and i64 %535, 1
  %1250 = icmp eq i64 %1249, 0
  %1251 = add nsw i64 %1184, -8
  %1252 = icmp slt i64 %535, 2
  %1253 = add nsw i64 %535, -1
  %1254 = and i64 %1253, -9223372036854775807
  %1255 = icmp eq i64 %1254, 1
  %1256 = lshr i64 %1253, 1
  %1257 = zext i1 %1255 to i64
  %1258 = add nuw nsw i64 %1256, %1257
  %1259 = icmp eq i64 %1258, 0
  %1260 = select i1 %1252, i1 true, i1 %1259
  br label %1507
1261:
  %1262 = add i64 %1251, %1511
  %1263 = inttoptr i64 %1262 to ptr
  %1264 = load i64, ptr %1263, align 8
  br label %1265
1265:
  %1266 = phi i64 [ %1264, %1261 ], [ -7046029254386353131, %1507 ]
  br i1 %1260, label %1267, label %1278
1267:
  %1268 = phi i64 [ %1266, %1265 ], [ %1302, %1280 ]
  %1269 = mul i64 %1268, -2960836687051489901
  %1270 = lshr i64 %1269, 49
  %1271 = and i64 %1270, %539
  %1272 = mul i64 %1271, %1184
  %1273 = add nsw i64 %1272, %538
  %1274 = shl i64 %1508, 3
  %1275 = add i64 %1274, %537
  %1276 = inttoptr i64 %1275 to ptr
  store i64 %1273, ptr %1276, align 8
  %1277 = icmp eq i64 %1509, %524
  br i1 %1277, label %1304, label %1507
1278:
  %1279 = add i64 %1511, 8
  br label %1280
1280:
  %1281 = phi i64 [ %1266, %1278 ], [ %1302, %1280 ]
  %1282 = phi i64 [ %1258, %1278 ], [ %1284, %1280 ]
  %1283 = phi i64 [ 0, %1278 ], [ %1285, %1280 ]
  %1284 = add nsw i64 %1282, -1
  %1285 = add nuw i64 %1283, 2
  %1286 = shl i64 %1283, 3
  %1287 = add i64 %1286, %1511
  %1288 = inttoptr i64 %1287 to ptr
  %1289 = load i64, ptr %1288, align 8
  %1290 = xor i64 %1289, -2960836687051489901
  %1291 = add i64 %1279, %1286
  %1292 = inttoptr i64 %1291 to ptr
  %1293 = load i64, ptr %1292, align 8
  %1294 = add i64 %1283, -7046029254386353131
  %1295 = xor i64 %1293, %1294
  %1296 = zext i64 %1290 to i128
  %1297 = zext i64 %1295 to i128
  %1298 = mul nuw i128 %1297, %1296
  %1299 = lshr i128 %1298, 64
  %1300 = xor i128 %1299, %1298
  %1301 = trunc i128 %1300 to i64
  %1302 = xor i64 %1281, %1301
  %1303 = icmp sgt i64 %1282, 1
  br i1 %1303, label %1280, label %1267
1304:
  %1305 = urem i64 %524, 60
  %1306 = icmp ne i64 %1305, 0
  %1307 = udiv i64 %524, 60
  %1308 = zext i1 %1306 to i64
  %1309 = add nuw nsw i64 %1307, %1308
  %1310 = icmp eq i64 %1309, 0
  br i1 %1310, label %1569, label %1512
1311:
  %1312 = phi i64 [ 0, %1512 ], [ %1465, %1464 ]
  %1313 = phi i64 [ %1309, %1512 ], [ %1315, %1464 ]
  %1314 = phi i64 [ 0, %1512 ], [ %1316, %1464 ]
  %1315 = add nsw i64 %1313, -1
  %1316 = add i64 %1314, 60
  %1317 = tail call i64 @llvm.smin.i64(i64 %1316, i64 %524)
  %1318 = sub i64 %1317, %1314
  %1319 = icmp slt i64 %1318, 1
  br i1 %1319, label %1464, label %1517
1320:
  %1321 = phi i64 [ %1333, %1320 ], [ 0, %1517 ]
  %1322 = phi i64 [ %1334, %1320 ], [ 0, %1517 ]
  %1323 = shl nsw i64 %1322, 3
  %1324 = add nsw i64 %1323, %1528
  %1325 = add nsw i64 %1323, %1526
  %1326 = inttoptr i64 %1324 to ptr
  %1327 = load <4 x i64>, ptr %1326, align 8
  %1328 = inttoptr i64 %1325 to ptr
  %1329 = load <4 x i64>, ptr %1328, align 8
  %1330 = icmp ne <4 x i64> %1327, %1329
  %1331 = bitcast <4 x i1> %1330 to i4
  %1332 = zext i4 %1331 to i64
  %1333 = or i64 %1321, %1332
  %1334 = add nuw nsw i64 %1322, 4
  %1335 = add nuw nsw i64 %1322, 8
  %1336 = icmp sgt i64 %1335, %535
  br i1 %1336, label %1337, label %1320
1337:
  %1338 = phi i64 [ 0, %1517 ], [ %1333, %1320 ]
  %1339 = phi i64 [ 0, %1517 ], [ %1334, %1320 ]
  br i1 %1515, label %1353, label %1340
1340:
  %1341 = shl nsw i64 %1339, 3
  %1342 = add nsw i64 %1341, %1528
  %1343 = add nsw i64 %1341, %1526
  %1344 = inttoptr i64 %1342 to ptr
  %1345 = load <2 x i64>, ptr %1344, align 8
  %1346 = inttoptr i64 %1343 to ptr
  %1347 = load <2 x i64>, ptr %1346, align 8
  %1348 = icmp ne <2 x i64> %1345, %1347
  %1349 = bitcast <2 x i1> %1348 to i2
  %1350 = zext i2 %1349 to i64
  %1351 = or i64 %1338, %1350
  %1352 = add nsw i64 %1339, 2
  br label %1353
1353:
  %1354 = phi i64 [ %1351, %1340 ], [ %1338, %1337 ]
  %1355 = phi i64 [ %1352, %1340 ], [ %1339, %1337 ]
  br i1 %1250, label %1367, label %1356
1356:
  %1357 = shl i64 %1355, 3
  %1358 = add i64 %1357, %1528
  %1359 = inttoptr i64 %1358 to ptr
  %1360 = load i64, ptr %1359, align 8
  %1361 = add i64 %1357, %1526
  %1362 = inttoptr i64 %1361 to ptr
  %1363 = load i64, ptr %1362, align 8
  %1364 = icmp ne i64 %1360, %1363
  %1365 = zext i1 %1364 to i64
  %1366 = or i64 %1354, %1365
  br label %1367
1367:
  %1368 = phi i64 [ %1366, %1356 ], [ %1354, %1353 ]
  %1369 = icmp ne i64 %1368, 0
  %1370 = zext i1 %1369 to i64
  br i1 %1513, label %1371, label %1382
1371:
  %1372 = phi i64 [ %1379, %1371 ], [ 0, %1367 ]
  %1373 = shl nsw i64 %1372, 3
  %1374 = add nsw i64 %1373, %1528
  %1375 = add nsw i64 %1373, %1526
  %1376 = inttoptr i64 %1375 to ptr
  %1377 = inttoptr i64 %1374 to ptr
  %1378 = load <4 x i64>, ptr %1377, align 8
  store <4 x i64> %1378, ptr %1376, align 8
  %1379 = add nuw nsw i64 %1372, 4
  %1380 = add nuw nsw i64 %1372, 8
  %1381 = icmp sgt i64 %1380, %535
  br i1 %1381, label %1382, label %1371
1382:
  %1383 = phi i64 [ 0, %1367 ], [ %1379, %1371 ]
  br i1 %1515, label %1392, label %1384
1384:
  %1385 = shl nsw i64 %1383, 3
  %1386 = add nsw i64 %1385, %1528
  %1387 = add nsw i64 %1385, %1526
  %1388 = inttoptr i64 %1387 to ptr
  %1389 = inttoptr i64 %1386 to ptr
  %1390 = load <2 x i64>, ptr %1389, align 8
  store <2 x i64> %1390, ptr %1388, align 8
  %1391 = add nsw i64 %1383, 2
  br label %1392
1392:
  %1393 = phi i64 [ %1391, %1384 ], [ %1383, %1382 ]
  br i1 %1250, label %1401, label %1394
1394:
  %1395 = shl i64 %1393, 3
  %1396 = add i64 %1395, %1528
  %1397 = inttoptr i64 %1396 to ptr
  %1398 = load i64, ptr %1397, align 8
  %1399 = add i64 %1395, %1526
  %1400 = inttoptr i64 %1399 to ptr
  store i64 %1398, ptr %1400, align 8
  br label %1401
1401:
  %1402 = sub nsw i64 %1520, %1314
  %1403 = shl nuw i64 %1370, %1402
  %1404 = or i64 %1403, %1518
  %1405 = icmp samesign ugt i64 %1519, 1
  br i1 %1405, label %1517, label %1406
1406:
  %1407 = icmp eq i64 %1404, 0
  br i1 %1407, label %1464, label %1408
1408:
  %1409 = phi i64 [ %1567, %1559 ], [ %1312, %1406 ]
  %1410 = phi i64 [ %1414, %1559 ], [ %1404, %1406 ]
  %1411 = tail call i64 @llvm.cttz.i64(i64 %1410, i1 true)
  %1412 = add nsw i64 %1411, %1314
  %1413 = add nsw i64 %1410, -1
  %1414 = and i64 %1413, %1410
  %1415 = mul nsw i64 %1412, %1184
  %1416 = add nsw i64 %1415, %37
  br i1 %1260, label %1417, label %1440
1417:
  %1418 = phi i64 [ -7046029254386353131, %1408 ], [ %1462, %1442 ]
  br i1 %1250, label %1424, label %1419
1419:
  %1420 = add i64 %1416, %1516
  %1421 = inttoptr i64 %1420 to ptr
  %1422 = load i64, ptr %1421, align 8
  %1423 = xor i64 %1422, %1418
  br label %1424
1424:
  %1425 = phi i64 [ %1423, %1419 ], [ %1418, %1417 ]
  %1426 = lshr i64 %1425, 32
  %1427 = xor i64 %1426, %1425
  %1428 = mul i64 %1427, -2960836687051489901
  %1429 = lshr i64 %1428, 32
  %1430 = xor i64 %1429, %1428
  %1431 = mul i64 %1430, -2960836687051489901
  %1432 = lshr i64 %1431, 32
  %1433 = xor i64 %1432, %1431
  %1434 = or i64 %1433, 4294967296
  %1435 = shl i64 %1409, 3
  %1436 = add i64 %1435, %536
  %1437 = inttoptr i64 %1436 to ptr
  store i64 %1434, ptr %1437, align 8
  %1438 = mul nsw i64 %1409, %1184
  %1439 = add nsw i64 %1438, %37
  br i1 %1513, label %1529, label %1540
1440:
  %1441 = add i64 %1416, 8
  br label %1442
1442:
  %1443 = phi i64 [ -7046029254386353131, %1440 ], [ %1462, %1442 ]
  %1444 = phi i64 [ %1258, %1440 ], [ %1446, %1442 ]
  %1445 = phi i64 [ 0, %1440 ], [ %1447, %1442 ]
  %1446 = add nsw i64 %1444, -1
  %1447 = add nuw i64 %1445, 2
  %1448 = shl i64 %1445, 3
  %1449 = add i64 %1448, %1416
  %1450 = inttoptr i64 %1449 to ptr
  %1451 = load i64, ptr %1450, align 8
  %1452 = xor i64 %1451, -2960836687051489901
  %1453 = add i64 %1441, %1448
  %1454 = inttoptr i64 %1453 to ptr
  %1455 = load i64, ptr %1454, align 8
  %1456 = xor i64 %1455, %1443
  %1457 = zext i64 %1452 to i128
  %1458 = zext i64 %1456 to i128
  %1459 = mul nuw i128 %1458, %1457
  %1460 = lshr i128 %1459, 64
  %1461 = xor i128 %1460, %1459
  %1462 = trunc i128 %1461 to i64
  %1463 = icmp sgt i64 %1444, 1
  br i1 %1463, label %1442, label %1417
1464:
  %1465 = phi i64 [ %1312, %1406 ], [ %1312, %1311 ], [ %1567, %1559 ]
  %1466 = icmp sgt i64 %1313, 1
  br i1 %1466, label %1311, label %1569
1467:
  %1468 = phi i64 [ %1186, %1188 ], [ %1470, %1505 ]
  %1469 = phi i64 [ %534, %1188 ], [ %1471, %1505 ]
  %1470 = add nsw i64 %1468, -1
  %1471 = add i64 %1469, 1
  %1472 = mul nsw i64 %1469, %1184
  %1473 = add nsw i64 %1472, %1185
  br i1 %1190, label %1206, label %1202
1474:
  %1475 = phi i64 [ %1482, %1474 ], [ 0, %1214 ]
  %1476 = shl nsw i64 %1475, 3
  %1477 = add nsw i64 %1476, %1473
  %1478 = add nsw i64 %1476, %1219
  %1479 = inttoptr i64 %1478 to ptr
  %1480 = inttoptr i64 %1477 to ptr
  %1481 = load <4 x i64>, ptr %1480, align 8
  store <4 x i64> %1481, ptr %1479, align 8
  %1482 = add nuw nsw i64 %1475, 4
  %1483 = add nuw nsw i64 %1475, 8
  %1484 = icmp sgt i64 %1483, %535
  br i1 %1484, label %1485, label %1474
1485:
  %1486 = phi i64 [ %1219, %1214 ], [ %1213, %1208 ], [ %1219, %1474 ]
  %1487 = phi i64 [ 0, %1214 ], [ 0, %1208 ], [ %1482, %1474 ]
  br i1 %1201, label %1496, label %1488
1488:
  %1489 = shl nsw i64 %1487, 3
  %1490 = add nsw i64 %1489, %1473
  %1491 = add nsw i64 %1489, %1486
  %1492 = inttoptr i64 %1491 to ptr
  %1493 = inttoptr i64 %1490 to ptr
  %1494 = load <2 x i64>, ptr %1493, align 8
  store <2 x i64> %1494, ptr %1492, align 8
  %1495 = add nsw i64 %1487, 2
  br label %1496
1496:
  %1497 = phi i64 [ %1495, %1488 ], [ %1487, %1485 ]
  br i1 %1190, label %1505, label %1498
1498:
  %1499 = shl i64 %1497, 3
  %1500 = add i64 %1499, %1473
  %1501 = inttoptr i64 %1500 to ptr
  %1502 = load i64, ptr %1501, align 8
  %1503 = add i64 %1499, %1486
  %1504 = inttoptr i64 %1503 to ptr
  store i64 %1502, ptr %1504, align 8
  br label %1505
1505:
  %1506 = icmp samesign ugt i64 %1468, 1
  br i1 %1506, label %1467, label %1246
1507:
  %1508 = phi i64 [ 0, %1248 ], [ %1509, %1267 ]
  %1509 = add nuw nsw i64 %1508, 1
  %1510 = mul nsw i64 %1508, %1184
  %1511 = add nsw i64 %1510, %37
  br i1 %1250, label %1265, label %1261
1512:
  %1513 = icmp sgt i64 %535, 3
  %1514 = and i64 %535, 2
  %1515 = icmp eq i64 %1514, 0
  %1516 = shl i64 %1253, 3
  br label %1311
1517:
  %1518 = phi i64 [ %1404, %1401 ], [ 0, %1311 ]
  %1519 = phi i64 [ %1521, %1401 ], [ %1318, %1311 ]
  %1520 = phi i64 [ %1522, %1401 ], [ %1314, %1311 ]
  %1521 = add nsw i64 %1519, -1
  %1522 = add i64 %1520, 1
  %1523 = shl i64 %1520, 3
  %1524 = add i64 %1523, %537
  %1525 = inttoptr i64 %1524 to ptr
  %1526 = load i64, ptr %1525, align 8
  %1527 = mul nsw i64 %1520, %1184
  %1528 = add nsw i64 %1527, %37
  br i1 %1513, label %1320, label %1337
1529:
  %1530 = phi i64 [ %1537, %1529 ], [ 0, %1424 ]
  %1531 = shl nsw i64 %1530, 3
  %1532 = add nsw i64 %1531, %1416
  %1533 = add nsw i64 %1531, %1439
  %1534 = inttoptr i64 %1533 to ptr
  %1535 = inttoptr i64 %1532 to ptr
  %1536 = load <4 x i64>, ptr %1535, align 8
  store <4 x i64> %1536, ptr %1534, align 8
  %1537 = add nuw nsw i64 %1530, 4
  %1538 = add nuw nsw i64 %1530, 8
  %1539 = icmp sgt i64 %1538, %535
  br i1 %1539, label %1540, label %1529
1540:
  %1541 = phi i64 [ 0, %1424 ], [ %1537, %1529 ]
  br i1 %1515, label %1550, label %1542
1542:
  %1543 = shl nsw i64 %1541, 3
  %1544 = add nsw i64 %1543, %1416
  %1545 = add nsw i64 %1543, %1439
  %1546 = inttoptr i64 %1545 to ptr
  %1547 = inttoptr i64 %1544 to ptr
  %1548 = load <2 x i64>, ptr %1547, align 8
  store <2 x i64> %1548, ptr %1546, align 8
  %1549 = add nsw i64 %1541, 2
  br label %1550
1550:
  %1551 = phi i64 [ %1549, %1542 ], [ %1541, %1540 ]
  br i1 %1250, label %1559, label %1552
1552:
  %1553 = shl i64 %1551, 3
  %1554 = add i64 %1553, %1416
  %1555 = inttoptr i64 %1554 to ptr
  %1556 = load i64, ptr %1555, align 8
  %1557 = add i64 %1553, %1439
  %1558 = inttoptr i64 %1557 to ptr
  store i64 %1556, ptr %1558, align 8
  br label %1559
1559:
  %1560 = shl i64 %1412, 2
  %1561 = add i64 %1560, %40
  %1562 = inttoptr i64 %1561 to ptr
  %1563 = load i32, ptr %1562, align 4
  %1564 = shl i64 %1409, 2
  %1565 = add i64 %1564, %40
  %1566 = inttoptr i64 %1565 to ptr
  store i32 %1563, ptr %1566, align 4
  %1567 = add nsw i64 %1409, 1
  %1568 = icmp eq i64 %1414, 0
  br i1 %1568, label %1464, label %1408
1569:
  %1570 = phi i64 [ %522, %1246 ], [ %522, %872 ], [ 0, %451 ], [ %522, %710 ], [ %444, %452 ], [ %522, %618 ], [ %522, %544 ], [ %522, %770 ], [ %522, %659 ], [ %522, %941 ], [ %522, %814 ], [ %522, %1068 ], [ %522, %1031 ], [ %444, %477 ], [ %522, %1304 ], [ %522, %1464 ], [ %522, %584 ], [ %522, %1136 ]
  %1571 = phi i64 [ %523, %1246 ], [ %523, %872 ], [ %85, %451 ], [ %523, %710 ], [ %445, %452 ], [ %523, %618 ], [ %523, %544 ], [ %523, %770 ], [ %523, %659 ], [ %523, %941 ], [ %523, %814 ], [ %523, %1068 ], [ %523, %1031 ], [ %445, %477 ], [ %523, %1304 ], [ %523, %1464 ], [ %523, %584 ], [ %523, %1136 ]
  %1572 = phi i64 [ %525, %1246 ], [ %525, %872 ], [ 0, %451 ], [ %525, %710 ], [ %447, %452 ], [ %525, %618 ], [ %525, %544 ], [ %525, %770 ], [ %525, %659 ], [ %525, %941 ], [ %525, %814 ], [ %525, %1068 ], [ %525, %1031 ], [ %447, %477 ], [ %525, %1304 ], [ %525, %1464 ], [ %525, %584 ], [ %525, %1136 ]
  %1573 = phi i64 [ %526, %1246 ], [ %526, %872 ], [ 0, %451 ], [ %526, %710 ], [ %448, %452 ], [ %526, %618 ], [ %526, %544 ], [ %526, %770 ], [ %526, %659 ], [ %526, %941 ], [ %526, %814 ], [ %526, %1068 ], [ %526, %1031 ], [ %448, %477 ], [ %526, %1304 ], [ %526, %1464 ], [ %526, %584 ], [ %526, %1136 ]
  %1574 = phi i64 [ 0, %1246 ], [ %873, %872 ], [ 0, %451 ], [ %711, %710 ], [ %446, %452 ], [ 0, %618 ], [ 0, %544 ], [ 0, %770 ], [ 0, %659 ], [ 0, %941 ], [ 0, %814 ], [ 0, %1068 ], [ 0, %1031 ], [ %446, %477 ], [ 0, %1304 ], [ %1465, %1464 ], [ %585, %584 ], [ %1137, %1136 ]
  br i1 %50, label %1575, label %1668
1575:
  %1576 = load i64, ptr %0, align 8
  %1577 = load i64, ptr %71, align 8
  %1578 = load i64, ptr %32, align 8
  %1579 = load i64, ptr %13, align 8
  %1580 = load i64, ptr %11, align 8
  %1581 = mul nsw i64 %1580, 24
  %1582 = add nsw i64 %1581, %1578
  %1583 = inttoptr i64 %1582 to ptr
  %1584 = load i64, ptr %1583, align 8
  %1585 = add i64 %1582, 8
  %1586 = inttoptr i64 %1585 to ptr
  %1587 = load i64, ptr %1586, align 8
  %1588 = icmp slt i64 %1574, 1
  %1589 = add i64 %1582, 16
  %1590 = inttoptr i64 %1589 to ptr
  br i1 %1588, label %1666, label %1591
1591:
  %1592 = shl nsw i64 %1576, 3
  %1593 = icmp sgt i64 %1576, 3
  %1594 = and i64 %1576, 2
  %1595 = icmp eq i64 %1594, 0
  %1596 = and i64 %1576, 1
  %1597 = icmp eq i64 %1596, 0
  br label %1598
1598:
  %1599 = phi i64 [ 0, %1591 ], [ %1600, %1653 ]
  %1600 = add nuw nsw i64 %1599, 1
  %1601 = shl i64 %1599, 3
  %1602 = add i64 %1601, %1577
  %1603 = inttoptr i64 %1602 to ptr
  %1604 = load i64, ptr %1603, align 8
  %1605 = and i64 %1604, 4294967295
  %1606 = mul i64 %1605, %1579
  %1607 = lshr i64 %1606, 32
  %1608 = mul nuw nsw i64 %1607, 24
  %1609 = add nsw i64 %1608, %1578
  %1610 = add i64 %1609, 16
  %1611 = inttoptr i64 %1610 to ptr
  %1612 = load i64, ptr %1611, align 8
  %1613 = load i64, ptr %1590, align 8
  %1614 = shl i64 %1613, 3
  %1615 = add i64 %1614, %1577
  %1616 = inttoptr i64 %1615 to ptr
  store i64 %1604, ptr %1616, align 8
  %1617 = mul nsw i64 %1601, %1576
  %1618 = add nsw i64 %1617, %1584
  %1619 = inttoptr i64 %1609 to ptr
  %1620 = load i64, ptr %1619, align 8
  %1621 = mul nsw i64 %1592, %1612
  %1622 = add nsw i64 %1620, %1621
  br i1 %1593, label %1623, label %1634
1623:
  %1624 = phi i64 [ %1631, %1623 ], [ 0, %1598 ]
  %1625 = shl nsw i64 %1624, 3
  %1626 = add nsw i64 %1625, %1618
  %1627 = add nsw i64 %1625, %1622
  %1628 = inttoptr i64 %1627 to ptr
  %1629 = inttoptr i64 %1626 to ptr
  %1630 = load <4 x i64>, ptr %1629, align 8
  store <4 x i64> %1630, ptr %1628, align 8
  %1631 = add nuw nsw i64 %1624, 4
  %1632 = add nuw nsw i64 %1624, 8
  %1633 = icmp sgt i64 %1632, %1576
  br i1 %1633, label %1634, label %1623
1634:
  %1635 = phi i64 [ 0, %1598 ], [ %1631, %1623 ]
  br i1 %1595, label %1644, label %1636
1636:
  %1637 = shl nsw i64 %1635, 3
  %1638 = add nsw i64 %1637, %1618
  %1639 = add nsw i64 %1637, %1622
  %1640 = inttoptr i64 %1639 to ptr
  %1641 = inttoptr i64 %1638 to ptr
  %1642 = load <2 x i64>, ptr %1641, align 8
  store <2 x i64> %1642, ptr %1640, align 8
  %1643 = add nsw i64 %1635, 2
  br label %1644
1644:
  %1645 = phi i64 [ %1643, %1636 ], [ %1635, %1634 ]
  br i1 %1597, label %1653, label %1646
1646:
  %1647 = shl i64 %1645, 3
  %1648 = add i64 %1647, %1618
  %1649 = inttoptr i64 %1648 to ptr
  %1650 = load i64, ptr %1649, align 8
  %1651 = add i64 %1647, %1622
  %1652 = inttoptr i64 %1651 to ptr
  store i64 %1650, ptr %1652, align 8
  br label %1653
1653:
  %1654 = add i64 %1609, 8
  %1655 = inttoptr i64 %1654 to ptr
  %1656 = load i64, ptr %1655, align 8
  %1657 = shl i64 %1599, 2
  %1658 = add i64 %1657, %1587
  %1659 = inttoptr i64 %1658 to ptr
  %1660 = load i32, ptr %1659, align 4
  %1661 = shl i64 %1612, 2
  %1662 = add i64 %1656, %1661
  %1663 = inttoptr i64 %1662 to ptr
  store i32 %1660, ptr %1663, align 4
  %1664 = add nsw i64 %1612, 1
  store i64 %1664, ptr %1611, align 8
  %1665 = icmp eq i64 %1600, %1574
  br i1 %1665, label %1666, label %1598
1666:
  %1667 = load i64, ptr %1590, align 8
  store i64 0, ptr %1590, align 8
  br label %1668
1668:
  %1669 = phi i64 [ %1667, %1666 ], [ %1574, %1569 ]
  store ptr null, ptr %4, align 8
  call fastcc void @0(ptr %4, ptr %0, i64 %37, i64 %40, i64 %1669)
  %1670 = sub nsw i64 %84, %1573
  %1671 = load i64, ptr %75, align 8
  %1672 = add nsw i64 %1671, %1572
  store i64 %1672, ptr %75, align 8
  %1673 = load i64, ptr %76, align 8
  %1674 = icmp eq i64 %1673, 0
  %1675 = select i1 %1674, i64 %1570, i64 6
  %1676 = icmp eq i64 %1675, 0
  br i1 %1676, label %83, label %1724
1677:
  %1678 = phi i64 [ %1685, %1677 ], [ 0, %370 ]
  %1679 = shl nsw i64 %1678, 3
  %1680 = add nsw i64 %1679, %190
  %1681 = add nsw i64 %1679, %377
  %1682 = inttoptr i64 %1681 to ptr
  %1683 = inttoptr i64 %1680 to ptr
  %1684 = load <4 x i64>, ptr %1683, align 8
  store <4 x i64> %1684, ptr %1682, align 8
  %1685 = add nuw nsw i64 %1678, 4
  %1686 = add nuw nsw i64 %1678, 8
  %1687 = icmp sgt i64 %1686, %358
  br i1 %1687, label %1688, label %1677
1688:
  %1689 = phi i64 [ 0, %370 ], [ %1685, %1677 ]
  %1690 = and i64 %358, 2
  %1691 = icmp eq i64 %1690, 0
  br i1 %1691, label %1700, label %1692
1692:
  %1693 = shl nsw i64 %1689, 3
  %1694 = add nsw i64 %1693, %190
  %1695 = add nsw i64 %1693, %377
  %1696 = inttoptr i64 %1695 to ptr
  %1697 = inttoptr i64 %1694 to ptr
  %1698 = load <2 x i64>, ptr %1697, align 8
  store <2 x i64> %1698, ptr %1696, align 8
  %1699 = add nsw i64 %1689, 2
  br label %1700
1700:
  %1701 = phi i64 [ %1699, %1692 ], [ %1689, %1688 ]
  br i1 %360, label %1709, label %1702
1702:
  %1703 = shl i64 %1701, 3
  %1704 = add i64 %1703, %190
  %1705 = inttoptr i64 %1704 to ptr
  %1706 = load i64, ptr %1705, align 8
  %1707 = add i64 %1703, %377
  %1708 = inttoptr i64 %1707 to ptr
  store i64 %1706, ptr %1708, align 8
  br label %1709
1709:
  store i64 0, ptr %3, align 8
  call fastcc void @1(ptr %3, ptr nonnull %0, i64 %192, i64 %194)
  %1710 = load i64, ptr %3, align 8
  br label %413
1711:
  %1712 = add nsw i64 %414, %185
  %1713 = add nsw i64 %184, 1
  %1714 = load i64, ptr %46, align 8
  %1715 = inttoptr i64 %1714 to ptr
  %1716 = load i64, ptr %1715, align 8
  %1717 = icmp eq i64 %1716, 0
  %1718 = icmp slt i64 %1713, %87
  %1719 = select i1 %1717, i1 %1718, i1 false
  %1720 = icmp slt i64 %1712, %22
  %1721 = select i1 %1719, i1 %1720, i1 false
  %1722 = icmp slt i64 %208, 4096
  %1723 = select i1 %1721, i1 %1722, i1 false
  br i1 %1723, label %183, label %442
1724:
  %1725 = phi i64 [ 2, %89 ], [ 2, %102 ], [ 2, %98 ], [ 2, %95 ], [ 2, %92 ], [ %1675, %1668 ], [ 1, %442 ], [ 1, %142 ], [ 3, %147 ], [ 1, %140 ], [ 5, %172 ]
  %1726 = phi i64 [ %84, %89 ], [ %84, %102 ], [ %84, %98 ], [ %84, %95 ], [ %84, %92 ], [ %1670, %1668 ], [ %84, %442 ], [ %84, %142 ], [ %84, %147 ], [ %84, %140 ], [ %84, %172 ]
  %1727 = phi i64 [ %85, %89 ], [ %85, %102 ], [ %85, %98 ], [ %85, %95 ], [ %85, %92 ], [ %1571, %1668 ], [ %85, %442 ], [ %85, %142 ], [ %85, %147 ], [ %85, %140 ], [ %85, %172 ]
  store i64 %1727, ptr %41, align 8
  store i64 %1726, ptr %43, align 8
  ret i64 %1725
}
define i64 @predecessor(ptr %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = load i64, ptr %0, align 8
  %7 = getelementptr i8, ptr %0, i64 208
  %8 = load i64, ptr %7, align 8
  %9 = getelementptr i8, ptr %0, i64 216
  %10 = load i64, ptr %9, align 8
  %11 = icmp slt i64 %2, 1
  br i1 %11, label %111, label %12
12:
  %13 = getelementptr i8, ptr %0, i64 360
  %14 = getelementptr i8, ptr %0, i64 8
  %15 = getelementptr i8, ptr %0, i64 80
  %16 = shl nsw i64 %6, 3
  %17 = getelementptr i8, ptr %0, i64 296
  %18 = getelementptr i8, ptr %0, i64 304
  %19 = getelementptr i8, ptr %0, i64 32
  %20 = icmp sgt i64 %6, 3
  %21 = and i64 %6, 2
  %22 = icmp eq i64 %21, 0
  %23 = and i64 %6, 1
  %24 = icmp eq i64 %23, 0
  br label %97
25:
  %26 = icmp eq i64 %99, %2
  br i1 %26, label %111, label %97
27:
  %28 = load i64, ptr %14, align 8
  %29 = load i64, ptr %15, align 8
  %30 = mul nsw i64 %98, %16
  %31 = add nsw i64 %29, %30
  %32 = load i64, ptr %17, align 8
  %33 = load i64, ptr %18, align 8
  %34 = inttoptr i64 %28 to ptr
  %35 = tail call i64 %34(i64 %31, i64 %8, i64 %10, i64 %32, i64 %33)
  %36 = icmp sgt i64 %35, %10
  br i1 %36, label %37, label %39
37:
  %38 = getelementptr i8, ptr %0, i64 224
  store i64 %35, ptr %38, align 8
  br label %111
39:
  %40 = load i64, ptr %19, align 8
  %41 = icmp eq i64 %40, 0
  br i1 %41, label %44, label %42
42:
  store i64 0, ptr %5, align 8
  call fastcc void @1(ptr %5, ptr nonnull %0, i64 %8, i64 %35)
  %43 = load i64, ptr %5, align 8
  br label %44
44:
  %45 = phi i64 [ %43, %42 ], [ %35, %39 ]
  %46 = tail call i64 @llvm.smax.i64(i64 %45, i64 0)
  br label %47
47:
  %48 = phi i64 [ 0, %44 ], [ %105, %108 ]
  %49 = icmp eq i64 %48, %46
  br i1 %49, label %25, label %104
50:
  %51 = phi i64 [ %63, %50 ], [ 0, %104 ]
  %52 = phi i64 [ %64, %50 ], [ 0, %104 ]
  %53 = shl nsw i64 %52, 3
  %54 = add nsw i64 %53, %107
  %55 = add nsw i64 %53, %3
  %56 = inttoptr i64 %54 to ptr
  %57 = load <4 x i64>, ptr %56, align 8
  %58 = inttoptr i64 %55 to ptr
  %59 = load <4 x i64>, ptr %58, align 8
  %60 = icmp ne <4 x i64> %57, %59
  %61 = bitcast <4 x i1> %60 to i4
  %62 = zext i4 %61 to i64
  %63 = or i64 %51, %62
  %64 = add nuw nsw i64 %52, 4
  %65 = add nuw nsw i64 %52, 8
  %66 = icmp sgt i64 %65, %6
  br i1 %66, label %67, label %50
67:
  %68 = phi i64 [ 0, %104 ], [ %63, %50 ]
  %69 = phi i64 [ 0, %104 ], [ %64, %50 ]
  br i1 %22, label %83, label %70
70:
  %71 = shl nsw i64 %69, 3
  %72 = add nsw i64 %71, %107
  %73 = add nsw i64 %71, %3
  %74 = inttoptr i64 %72 to ptr
  %75 = load <2 x i64>, ptr %74, align 8
  %76 = inttoptr i64 %73 to ptr
  %77 = load <2 x i64>, ptr %76, align 8
  %78 = icmp ne <2 x i64> %75, %77
  %79 = bitcast <2 x i1> %78 to i2
  %80 = zext i2 %79 to i64
  %81 = or i64 %68, %80
  %82 = add nsw i64 %69, 2
  br label %83
83:
  %84 = phi i64 [ %81, %70 ], [ %68, %67 ]
  %85 = phi i64 [ %82, %70 ], [ %69, %67 ]
  br i1 %24, label %108, label %86
86:
  %87 = shl i64 %85, 3
  %88 = add i64 %87, %107
  %89 = inttoptr i64 %88 to ptr
  %90 = load i64, ptr %89, align 8
  %91 = add i64 %87, %3
  %92 = inttoptr i64 %91 to ptr
  %93 = load i64, ptr %92, align 8
  %94 = icmp ne i64 %90, %93
  %95 = zext i1 %94 to i64
  %96 = or i64 %84, %95
  br label %108
97:
  %98 = phi i64 [ 0, %12 ], [ %99, %25 ]
  %99 = add nuw nsw i64 %98, 1
  %100 = load i64, ptr %13, align 8
  %101 = inttoptr i64 %100 to ptr
  %102 = load i64, ptr %101, align 8
  %103 = icmp eq i64 %102, 0
  br i1 %103, label %27, label %111
104:
  %105 = add nuw i64 %48, 1
  %106 = mul nsw i64 %48, %16
  %107 = add nsw i64 %106, %8
  br i1 %20, label %50, label %67
108:
  %109 = phi i64 [ %96, %86 ], [ %84, %83 ]
  %110 = icmp eq i64 %109, 0
  br i1 %110, label %111, label %47
111:
  %112 = phi i64 [ -1, %4 ], [ -2, %37 ], [ %98, %108 ], [ -1, %97 ], [ -1, %25 ]
  ret i64 %112
}
define i64 @least_predecessor(ptr %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5) nounwind {
  %7 = load i64, ptr %0, align 8
  %8 = getelementptr i8, ptr %0, i64 208
  %9 = load i64, ptr %8, align 8
  %10 = sub i64 %3, %2
  %11 = icmp slt i64 %10, 1
  br i1 %11, label %139, label %12
12:
  %13 = getelementptr i8, ptr %0, i64 80
  %14 = shl nsw i64 %7, 3
  %15 = tail call i64 @llvm.smax.i64(i64 %7, i64 0)
  %16 = getelementptr i8, ptr %0, i64 8
  %17 = getelementptr i8, ptr %0, i64 216
  %18 = getelementptr i8, ptr %0, i64 296
  %19 = getelementptr i8, ptr %0, i64 304
  %20 = getelementptr i8, ptr %0, i64 32
  %21 = getelementptr i8, ptr %0, i64 40
  %22 = getelementptr i8, ptr %0, i64 360
  %23 = icmp sgt i64 %7, 3
  %24 = and i64 %7, 2
  %25 = icmp eq i64 %24, 0
  %26 = and i64 %7, 1
  %27 = icmp eq i64 %26, 0
  br label %120
28:
  %29 = phi i64 [ 0, %120 ], [ %34, %33 ]
  %30 = icmp eq i64 %29, %15
  br i1 %30, label %116, label %33
31:
  %32 = icmp ult i64 %38, %41
  br i1 %32, label %43, label %116
33:
  %34 = add nuw i64 %29, 1
  %35 = shl i64 %29, 3
  %36 = add i64 %35, %129
  %37 = inttoptr i64 %36 to ptr
  %38 = load i64, ptr %37, align 8
  %39 = add i64 %35, %122
  %40 = inttoptr i64 %39 to ptr
  %41 = load i64, ptr %40, align 8
  %42 = icmp eq i64 %38, %41
  br i1 %42, label %28, label %31
43:
  %44 = load i64, ptr %16, align 8
  %45 = load i64, ptr %17, align 8
  %46 = load i64, ptr %18, align 8
  %47 = load i64, ptr %19, align 8
  %48 = inttoptr i64 %44 to ptr
  %49 = tail call i64 %48(i64 %129, i64 %9, i64 %45, i64 %46, i64 %47)
  %50 = load i64, ptr %17, align 8
  %51 = icmp sgt i64 %49, %50
  br i1 %51, label %52, label %54
52:
  %53 = getelementptr i8, ptr %0, i64 224
  store i64 %49, ptr %53, align 8
  br label %139
54:
  %55 = tail call i64 @llvm.smax.i64(i64 %49, i64 0)
  br label %56
56:
  %57 = phi i64 [ 0, %54 ], [ %131, %136 ]
  %58 = icmp eq i64 %57, %55
  br i1 %58, label %116, label %130
59:
  %60 = load i64, ptr %21, align 8
  %61 = inttoptr i64 %134 to ptr
  %62 = tail call i64 %61(i64 %133, i64 %133, i64 %60)
  br label %63
63:
  %64 = load i64, ptr %22, align 8
  %65 = inttoptr i64 %64 to ptr
  %66 = load i64, ptr %65, align 8
  %67 = icmp eq i64 %66, 0
  br i1 %67, label %68, label %139
68:
  br i1 %23, label %69, label %86
69:
  %70 = phi i64 [ %82, %69 ], [ 0, %68 ]
  %71 = phi i64 [ %83, %69 ], [ 0, %68 ]
  %72 = shl nsw i64 %71, 3
  %73 = add nsw i64 %72, %133
  %74 = add nsw i64 %72, %4
  %75 = inttoptr i64 %73 to ptr
  %76 = load <4 x i64>, ptr %75, align 8
  %77 = inttoptr i64 %74 to ptr
  %78 = load <4 x i64>, ptr %77, align 8
  %79 = icmp ne <4 x i64> %76, %78
  %80 = bitcast <4 x i1> %79 to i4
  %81 = zext i4 %80 to i64
  %82 = or i64 %70, %81
  %83 = add nuw nsw i64 %71, 4
  %84 = add nuw nsw i64 %71, 8
  %85 = icmp sgt i64 %84, %7
  br i1 %85, label %86, label %69
86:
  %87 = phi i64 [ 0, %68 ], [ %82, %69 ]
  %88 = phi i64 [ 0, %68 ], [ %83, %69 ]
  br i1 %25, label %102, label %89
89:
  %90 = shl nsw i64 %88, 3
  %91 = add nsw i64 %90, %133
  %92 = add nsw i64 %90, %4
  %93 = inttoptr i64 %91 to ptr
  %94 = load <2 x i64>, ptr %93, align 8
  %95 = inttoptr i64 %92 to ptr
  %96 = load <2 x i64>, ptr %95, align 8
  %97 = icmp ne <2 x i64> %94, %96
  %98 = bitcast <2 x i1> %97 to i2
  %99 = zext i2 %98 to i64
  %100 = or i64 %87, %99
  %101 = add nsw i64 %88, 2
  br label %102
102:
  %103 = phi i64 [ %100, %89 ], [ %87, %86 ]
  %104 = phi i64 [ %101, %89 ], [ %88, %86 ]
  br i1 %27, label %136, label %105
105:
  %106 = shl i64 %104, 3
  %107 = add i64 %106, %133
  %108 = inttoptr i64 %107 to ptr
  %109 = load i64, ptr %108, align 8
  %110 = add i64 %106, %4
  %111 = inttoptr i64 %110 to ptr
  %112 = load i64, ptr %111, align 8
  %113 = icmp ne i64 %109, %112
  %114 = zext i1 %113 to i64
  %115 = or i64 %103, %114
  br label %136
116:
  %117 = phi i64 [ %122, %31 ], [ %129, %136 ], [ %122, %56 ], [ %122, %28 ]
  %118 = phi i64 [ %121, %31 ], [ %124, %136 ], [ %121, %56 ], [ %121, %28 ]
  %119 = icmp sgt i64 %123, 1
  br i1 %119, label %120, label %139
120:
  %121 = phi i64 [ -1, %12 ], [ %118, %116 ]
  %122 = phi i64 [ %5, %12 ], [ %117, %116 ]
  %123 = phi i64 [ %10, %12 ], [ %125, %116 ]
  %124 = phi i64 [ %2, %12 ], [ %126, %116 ]
  %125 = add nsw i64 %123, -1
  %126 = add i64 %124, 1
  %127 = load i64, ptr %13, align 8
  %128 = mul nsw i64 %124, %14
  %129 = add nsw i64 %127, %128
  br label %28
130:
  %131 = add nuw i64 %57, 1
  %132 = mul nsw i64 %57, %14
  %133 = add nsw i64 %132, %9
  %134 = load i64, ptr %20, align 8
  %135 = icmp eq i64 %134, 0
  br i1 %135, label %63, label %59
136:
  %137 = phi i64 [ %115, %105 ], [ %103, %102 ]
  %138 = icmp eq i64 %137, 0
  br i1 %138, label %116, label %56
139:
  %140 = phi i64 [ -1, %63 ], [ -2, %52 ], [ -1, %6 ], [ %118, %116 ]
  ret i64 %140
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
  br i1 %14, label %15, label %112
15:
  %16 = getelementptr i8, ptr %0, i64 360
  %17 = getelementptr i8, ptr %0, i64 128
  %18 = getelementptr i8, ptr %0, i64 136
  %19 = inttoptr i64 %2 to ptr
  %20 = getelementptr i8, ptr %0, i64 392
  %21 = getelementptr i8, ptr %0, i64 240
  %22 = add i64 %2, 8
  %23 = inttoptr i64 %22 to ptr
  %24 = getelementptr i8, ptr %0, i64 152
  br label %25
25:
  %26 = phi i64 [ %13, %15 ], [ %121, %110 ]
  %27 = load i64, ptr %16, align 8
  %28 = inttoptr i64 %27 to ptr
  %29 = load i64, ptr %28, align 8
  %30 = icmp eq i64 %29, 0
  br i1 %30, label %31, label %124
31:
  %32 = load i64, ptr %17, align 8
  %33 = add nsw i64 %32, %11
  %34 = load i64, ptr %18, align 8
  %35 = icmp sgt i64 %33, %34
  br i1 %35, label %124, label %36
36:
  %37 = sub nsw i64 %9, %26
  %38 = tail call i64 @llvm.smin.i64(i64 %37, i64 %11)
  %39 = load i64, ptr %19, align 8
  %40 = mul nsw i64 %6, %26
  %41 = add nsw i64 %39, %40
  %42 = load i64, ptr %0, align 8
  %43 = load i64, ptr %21, align 8
  %44 = icmp slt i64 %38, 1
  br i1 %44, label %115, label %45
45:
  %46 = load i64, ptr %20, align 8
  %47 = add nsw i64 %46, -1
  %48 = icmp slt i64 %46, 2
  %49 = and i64 %47, -9223372036854775807
  %50 = icmp eq i64 %49, 1
  %51 = lshr i64 %47, 1
  %52 = zext i1 %50 to i64
  %53 = add nuw nsw i64 %51, %52
  %54 = and i64 %46, 1
  %55 = icmp eq i64 %54, 0
  %56 = shl i64 %47, 3
  %57 = icmp eq i64 %53, 0
  %58 = select i1 %48, i1 true, i1 %57
  br label %104
59:
  %60 = phi i64 [ -7046029254386353131, %104 ], [ %102, %82 ]
  br i1 %55, label %66, label %61
61:
  %62 = add i64 %109, %56
  %63 = inttoptr i64 %62 to ptr
  %64 = load i64, ptr %63, align 8
  %65 = xor i64 %64, %60
  br label %66
66:
  %67 = phi i64 [ %65, %61 ], [ %60, %59 ]
  %68 = lshr i64 %67, 32
  %69 = xor i64 %68, %67
  %70 = mul i64 %69, -2960836687051489901
  %71 = lshr i64 %70, 32
  %72 = xor i64 %71, %70
  %73 = mul i64 %72, -2960836687051489901
  %74 = lshr i64 %73, 32
  %75 = xor i64 %74, %73
  %76 = or i64 %75, 4294967296
  %77 = add i64 %107, %43
  %78 = inttoptr i64 %77 to ptr
  store i64 %76, ptr %78, align 8
  %79 = icmp eq i64 %106, %38
  br i1 %79, label %113, label %104
80:
  %81 = add i64 %109, 8
  br label %82
82:
  %83 = phi i64 [ -7046029254386353131, %80 ], [ %102, %82 ]
  %84 = phi i64 [ %53, %80 ], [ %86, %82 ]
  %85 = phi i64 [ 0, %80 ], [ %87, %82 ]
  %86 = add nsw i64 %84, -1
  %87 = add nuw i64 %85, 2
  %88 = shl i64 %85, 3
  %89 = add i64 %88, %109
  %90 = inttoptr i64 %89 to ptr
  %91 = load i64, ptr %90, align 8
  %92 = xor i64 %91, -2960836687051489901
  %93 = add i64 %81, %88
  %94 = inttoptr i64 %93 to ptr
  %95 = load i64, ptr %94, align 8
  %96 = xor i64 %95, %83
  %97 = zext i64 %92 to i128
  %98 = zext i64 %96 to i128
  %99 = mul nuw i128 %98, %97
  %100 = lshr i128 %99, 64
  %101 = xor i128 %100, %99
  %102 = trunc i128 %101 to i64
  %103 = icmp sgt i64 %84, 1
  br i1 %103, label %82, label %59
104:
  %105 = phi i64 [ 0, %45 ], [ %106, %66 ]
  %106 = add nuw nsw i64 %105, 1
  %107 = shl i64 %105, 3
  %108 = mul nsw i64 %107, %42
  %109 = add nsw i64 %108, %41
  br i1 %58, label %59, label %80
110:
  %111 = icmp slt i64 %121, %9
  br i1 %111, label %25, label %112
112:
  store i64 0, ptr %8, align 8
  store i64 0, ptr %12, align 8
  br label %124
113:
  %114 = load i64, ptr %12, align 8
  br label %115
115:
  %116 = phi i64 [ %114, %113 ], [ %26, %36 ]
  %117 = load i64, ptr %23, align 8
  %118 = shl nsw i64 %116, 2
  %119 = add nsw i64 %118, %117
  call fastcc void @0(ptr %4, ptr nonnull %0, i64 %41, i64 %119, i64 %38)
  %120 = load i64, ptr %12, align 8
  %121 = add nsw i64 %120, %38
  store i64 %121, ptr %12, align 8
  %122 = load i64, ptr %24, align 8
  %123 = icmp eq i64 %122, 0
  br i1 %123, label %110, label %124
124:
  %125 = phi i64 [ 0, %112 ], [ 6, %115 ], [ 1, %25 ], [ 3, %31 ]
  ret i64 %125
}
define i64 @deal(ptr readonly %0, i64 %1, i64 %2, i64 %3, ptr %4, i64 %5, i64 %6) nounwind {
  %8 = load i64, ptr %0, align 8
  %9 = sub i64 %3, %2
  %10 = icmp slt i64 %9, 1
  br i1 %10, label %159, label %11
11:
  %12 = getelementptr i8, ptr %0, i64 80
  %13 = shl nsw i64 %8, 3
  %14 = add nsw i64 %8, -1
  %15 = icmp slt i64 %8, 2
  %16 = and i64 %14, -9223372036854775807
  %17 = icmp eq i64 %16, 1
  %18 = lshr i64 %14, 1
  %19 = zext i1 %17 to i64
  %20 = add nuw nsw i64 %18, %19
  %21 = and i64 %8, 1
  %22 = icmp eq i64 %21, 0
  %23 = shl i64 %14, 3
  %24 = getelementptr i8, ptr %0, i64 272
  %25 = getelementptr i8, ptr %0, i64 280
  %26 = getelementptr i8, ptr %0, i64 96
  %27 = icmp sgt i64 %8, 3
  %28 = and i64 %8, 2
  %29 = icmp eq i64 %28, 0
  %30 = icmp eq i64 %20, 0
  %31 = select i1 %15, i1 true, i1 %30
  br label %32
32:
  %33 = phi i64 [ %9, %11 ], [ %35, %138 ]
  %34 = phi i64 [ %2, %11 ], [ %36, %138 ]
  %35 = add nsw i64 %33, -1
  %36 = add i64 %34, 1
  %37 = load i64, ptr %12, align 8
  %38 = mul nsw i64 %34, %13
  %39 = add nsw i64 %37, %38
  br i1 %31, label %40, label %68
40:
  %41 = phi i64 [ -7046029254386353131, %32 ], [ %90, %70 ]
  br i1 %22, label %47, label %42
42:
  %43 = add i64 %39, %23
  %44 = inttoptr i64 %43 to ptr
  %45 = load i64, ptr %44, align 8
  %46 = xor i64 %45, %41
  br label %47
47:
  %48 = phi i64 [ %46, %42 ], [ %41, %40 ]
  %49 = lshr i64 %48, 32
  %50 = xor i64 %49, %48
  %51 = mul i64 %50, -2960836687051489901
  %52 = lshr i64 %51, 32
  %53 = xor i64 %52, %51
  %54 = mul i64 %53, -2960836687051489901
  %55 = lshr i64 %54, 32
  %56 = and i64 %54, 4294967295
  %57 = xor i64 %56, %55
  %58 = mul i64 %57, %5
  %59 = lshr i64 %58, 32
  %60 = load i64, ptr %24, align 8
  %61 = mul nuw nsw i64 %59, 24
  %62 = add nsw i64 %61, %60
  %63 = add i64 %62, 16
  %64 = inttoptr i64 %63 to ptr
  %65 = load i64, ptr %64, align 8
  %66 = load i64, ptr %25, align 8
  %67 = icmp eq i64 %65, %66
  br i1 %67, label %159, label %92
68:
  %69 = add i64 %39, 8
  br label %70
70:
  %71 = phi i64 [ -7046029254386353131, %68 ], [ %90, %70 ]
  %72 = phi i64 [ %20, %68 ], [ %74, %70 ]
  %73 = phi i64 [ 0, %68 ], [ %75, %70 ]
  %74 = add nsw i64 %72, -1
  %75 = add nuw i64 %73, 2
  %76 = shl i64 %73, 3
  %77 = add i64 %76, %39
  %78 = inttoptr i64 %77 to ptr
  %79 = load i64, ptr %78, align 8
  %80 = xor i64 %79, -2960836687051489901
  %81 = add i64 %69, %76
  %82 = inttoptr i64 %81 to ptr
  %83 = load i64, ptr %82, align 8
  %84 = xor i64 %83, %71
  %85 = zext i64 %80 to i128
  %86 = zext i64 %84 to i128
  %87 = mul nuw i128 %86, %85
  %88 = lshr i128 %87, 64
  %89 = xor i128 %88, %87
  %90 = trunc i128 %89 to i64
  %91 = icmp sgt i64 %72, 1
  br i1 %91, label %70, label %40
92:
  %93 = load i64, ptr %26, align 8
  %94 = shl i64 %34, 2
  %95 = add i64 %93, %94
  %96 = inttoptr i64 %95 to ptr
  %97 = load i32, ptr %96, align 4
  %98 = zext i32 %97 to i64
  %99 = inttoptr i64 %62 to ptr
  %100 = load i64, ptr %99, align 8
  %101 = mul nsw i64 %65, %13
  %102 = add nsw i64 %100, %101
  br i1 %27, label %103, label %114
103:
  %104 = phi i64 [ %111, %103 ], [ 0, %92 ]
  %105 = shl nsw i64 %104, 3
  %106 = add nsw i64 %105, %39
  %107 = add nsw i64 %105, %102
  %108 = inttoptr i64 %107 to ptr
  %109 = inttoptr i64 %106 to ptr
  %110 = load <4 x i64>, ptr %109, align 8
  store <4 x i64> %110, ptr %108, align 8
  %111 = add nuw nsw i64 %104, 4
  %112 = add nuw nsw i64 %104, 8
  %113 = icmp sgt i64 %112, %8
  br i1 %113, label %114, label %103
114:
  %115 = phi i64 [ 0, %92 ], [ %111, %103 ]
  br i1 %29, label %124, label %116
116:
  %117 = shl nsw i64 %115, 3
  %118 = add nsw i64 %117, %39
  %119 = add nsw i64 %117, %102
  %120 = inttoptr i64 %119 to ptr
  %121 = inttoptr i64 %118 to ptr
  %122 = load <2 x i64>, ptr %121, align 8
  store <2 x i64> %122, ptr %120, align 8
  %123 = add nsw i64 %115, 2
  br label %124
124:
  %125 = phi i64 [ %123, %116 ], [ %115, %114 ]
  br i1 %22, label %154, label %126
126:
  %127 = shl i64 %125, 3
  %128 = add i64 %127, %39
  %129 = inttoptr i64 %128 to ptr
  %130 = load i64, ptr %129, align 8
  %131 = add i64 %127, %102
  %132 = inttoptr i64 %131 to ptr
  store i64 %130, ptr %132, align 8
  br label %154
133:
  %134 = shl nuw nsw i64 %98, 2
  %135 = add i64 %134, %6
  %136 = inttoptr i64 %135 to ptr
  %137 = load i32, ptr %136, align 4
  br label %138
138:
  %139 = phi i32 [ %137, %133 ], [ -1, %154 ]
  %140 = shl i64 %65, 2
  %141 = add i64 %157, %140
  %142 = inttoptr i64 %141 to ptr
  store i32 %139, ptr %142, align 4
  %143 = add nsw i64 %65, 1
  store i64 %143, ptr %64, align 8
  %144 = getelementptr i64, ptr %4, i64 %59
  %145 = load i64, ptr %144, align 8
  %146 = mul nsw i64 %145, %5
  %147 = add nsw i64 %146, %59
  %148 = trunc i64 %147 to i32
  %149 = add i64 %94, %6
  %150 = inttoptr i64 %149 to ptr
  store i32 %148, ptr %150, align 4
  %151 = load i64, ptr %144, align 8
  %152 = add nsw i64 %151, 1
  store i64 %152, ptr %144, align 8
  %153 = icmp samesign ugt i64 %33, 1
  br i1 %153, label %32, label %159
154:
  %155 = add i64 %62, 8
  %156 = inttoptr i64 %155 to ptr
  %157 = load i64, ptr %156, align 8
  %158 = icmp eq i32 %97, -1
  br i1 %158, label %138, label %133
159:
  %160 = phi i64 [ %3, %7 ], [ %34, %47 ], [ %3, %138 ]
  ret i64 %160
}
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.smin.i64(i64, i64)
declare i8 @llvm.cttz.i8(i8, i1 immarg)
