; made from 9299f0242b2e178bd68ea55a61fbb0f4a14ba5afb076ac5b1b62c02d6c44d844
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
  br i1 %82, label %83, label %397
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
  br i1 %20, label %1071, label %361
95:
  %96 = phi i64 [ %86, %368 ], [ %356, %355 ]
  %97 = phi i64 [ %366, %368 ], [ %99, %355 ]
  %98 = phi i64 [ 0, %368 ], [ %100, %355 ]
  %99 = add nsw i64 %97, -1
  %100 = add i64 %98, 60
  %101 = tail call i64 @llvm.smin.i64(i64 %100, i64 %4)
  %102 = sub i64 %101, %98
  %103 = icmp slt i64 %102, 1
  br i1 %103, label %355, label %384
104:
  %105 = icmp eq i64 %162, 0
  br i1 %105, label %355, label %164
106:
  %107 = add i64 %375, %393
  %108 = add i64 %375, %396
  %109 = inttoptr i64 %107 to ptr
  %110 = load <4 x i64>, ptr %109, align 8
  %111 = inttoptr i64 %108 to ptr
  %112 = load <4 x i64>, ptr %111, align 8
  %113 = icmp ne <4 x i64> %110, %112
  %114 = bitcast <4 x i1> %113 to i4
  %115 = zext i4 %114 to i64
  br i1 %376, label %155, label %116
116:
  %117 = phi i64 [ %130, %116 ], [ 0, %106 ]
  %118 = phi i64 [ %129, %116 ], [ %115, %106 ]
  %119 = shl nsw i64 %117, 3
  %120 = add nsw i64 %119, %393
  %121 = add nsw i64 %119, %396
  %122 = inttoptr i64 %120 to ptr
  %123 = load <4 x i64>, ptr %122, align 8
  %124 = inttoptr i64 %121 to ptr
  %125 = load <4 x i64>, ptr %124, align 8
  %126 = icmp ne <4 x i64> %123, %125
  %127 = bitcast <4 x i1> %126 to i4
  %128 = zext i4 %127 to i64
  %129 = or i64 %118, %128
  %130 = add nuw nsw i64 %117, 4
  %131 = add nuw nsw i64 %117, 8
  %132 = icmp slt i64 %131, %80
  br i1 %132, label %116, label %155
133:
  br i1 %371, label %142, label %134
134:
  %135 = inttoptr i64 %393 to ptr
  %136 = load <2 x i64>, ptr %135, align 8
  %137 = inttoptr i64 %396 to ptr
  %138 = load <2 x i64>, ptr %137, align 8
  %139 = icmp ne <2 x i64> %136, %138
  %140 = bitcast <2 x i1> %139 to i2
  %141 = zext i2 %140 to i64
  br label %142
142:
  %143 = phi i64 [ 16, %134 ], [ 0, %133 ]
  %144 = phi i64 [ %141, %134 ], [ 0, %133 ]
  br i1 %373, label %155, label %145
145:
  %146 = add i64 %143, %393
  %147 = inttoptr i64 %146 to ptr
  %148 = load i64, ptr %147, align 8
  %149 = add i64 %143, %396
  %150 = inttoptr i64 %149 to ptr
  %151 = load i64, ptr %150, align 8
  %152 = icmp ne i64 %148, %151
  %153 = zext i1 %152 to i64
  %154 = or i64 %144, %153
  br label %155
155:
  %156 = phi i64 [ %115, %106 ], [ %144, %142 ], [ %154, %145 ], [ %129, %116 ]
  %157 = icmp ne i64 %156, 0
  %158 = or i1 %394, %157
  %159 = zext i1 %158 to i64
  %160 = sub nsw i64 %387, %98
  %161 = shl nuw i64 %159, %160
  %162 = or i64 %161, %385
  %163 = icmp samesign ugt i64 %386, 1
  br i1 %163, label %384, label %104
164:
  %165 = phi i64 [ %354, %353 ], [ %96, %104 ]
  %166 = phi i64 [ %170, %353 ], [ %162, %104 ]
  %167 = tail call i64 @llvm.cttz.i64(i64 %166, i1 true)
  %168 = add nsw i64 %167, %98
  %169 = add nsw i64 %166, -1
  %170 = and i64 %169, %166
  %171 = shl i64 %168, 3
  %172 = add i64 %171, %90
  %173 = inttoptr i64 %172 to ptr
  %174 = load i64, ptr %173, align 8
  %175 = mul nsw i64 %168, %89
  %176 = add nsw i64 %175, %2
  %177 = add i64 %171, %92
  %178 = inttoptr i64 %177 to ptr
  %179 = load i64, ptr %178, align 8
  %180 = inttoptr i64 %179 to ptr
  %181 = load i64, ptr %180, align 8
  %182 = icmp eq i64 %181, 0
  br i1 %182, label %303, label %183
183:
  %184 = load i64, ptr %10, align 8
  %185 = load i64, ptr %1, align 8
  %186 = shl nsw i64 %185, 3
  %187 = load i64, ptr %377, align 8
  %188 = shl i64 64, %187
  %189 = add nsw i64 %188, -1
  %190 = sub nsw i64 64, %187
  %191 = lshr i64 %174, %190
  %192 = shl nsw i64 %191, 6
  %193 = lshr i64 %174, 32
  %194 = trunc nuw i64 %193 to i32
  %195 = insertelement <8 x i32> poison, i32 %194, i64 0
  %196 = shufflevector <8 x i32> %195, <8 x i32> poison, <8 x i32> zeroinitializer
  %197 = inttoptr i64 %176 to ptr
  %198 = add i64 %176, -32
  br label %199
199:
  %200 = phi i64 [ 0, %183 ], [ %294, %291 ]
  %201 = phi i64 [ %192, %183 ], [ %293, %291 ]
  %202 = add nsw i64 %201, %184
  %203 = inttoptr i64 %202 to ptr
  %204 = load <16 x i32>, ptr %203, align 64
  %205 = shufflevector <16 x i32> %204, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %206 = icmp eq <8 x i32> %205, %196
  %207 = bitcast <8 x i1> %206 to i8
  %208 = icmp eq i8 %207, 0
  br i1 %208, label %287, label %209
209:
  %210 = zext i8 %207 to i64
  %211 = load i64, ptr %8, align 8
  %212 = load i64, ptr %84, align 8
  %213 = icmp sgt i64 %212, 3
  %214 = and i64 %212, 2
  %215 = icmp eq i64 %214, 0
  %216 = and i64 %212, 1
  %217 = icmp eq i64 %216, 0
  %218 = shl nsw i64 %212, 3
  %219 = add i64 %218, -32
  %220 = add i64 %198, %218
  %221 = inttoptr i64 %220 to ptr
  %222 = icmp eq i64 %212, 4
  br label %223
223:
  %224 = phi i64 [ %285, %283 ], [ %210, %209 ]
  %225 = tail call i64 @llvm.cttz.i64(i64 %224, i1 false)
  %226 = shl nuw nsw i64 %225, 3
  %227 = add i64 %226, %202
  %228 = inttoptr i64 %227 to ptr
  %229 = load i64, ptr %228, align 8
  %230 = and i64 %229, 4294967295
  %231 = add nsw i64 %230, -1
  %232 = mul nsw i64 %186, %231
  %233 = add nsw i64 %232, %211
  br i1 %213, label %234, label %259
234:
  %235 = add i64 %219, %233
  %236 = inttoptr i64 %235 to ptr
  %237 = load <4 x i64>, ptr %236, align 8
  %238 = load <4 x i64>, ptr %221, align 8
  %239 = icmp ne <4 x i64> %237, %238
  %240 = bitcast <4 x i1> %239 to i4
  %241 = zext i4 %240 to i64
  br i1 %222, label %280, label %242
242:
  %243 = phi i64 [ %256, %242 ], [ 0, %234 ]
  %244 = phi i64 [ %255, %242 ], [ %241, %234 ]
  %245 = shl nsw i64 %243, 3
  %246 = add nsw i64 %245, %233
  %247 = add nsw i64 %245, %176
  %248 = inttoptr i64 %246 to ptr
  %249 = load <4 x i64>, ptr %248, align 8
  %250 = inttoptr i64 %247 to ptr
  %251 = load <4 x i64>, ptr %250, align 8
  %252 = icmp ne <4 x i64> %249, %251
  %253 = bitcast <4 x i1> %252 to i4
  %254 = zext i4 %253 to i64
  %255 = or i64 %244, %254
  %256 = add nuw nsw i64 %243, 4
  %257 = add nuw nsw i64 %243, 8
  %258 = icmp slt i64 %257, %212
  br i1 %258, label %242, label %280
259:
  br i1 %215, label %267, label %260
260:
  %261 = inttoptr i64 %233 to ptr
  %262 = load <2 x i64>, ptr %261, align 8
  %263 = load <2 x i64>, ptr %197, align 8
  %264 = icmp ne <2 x i64> %262, %263
  %265 = bitcast <2 x i1> %264 to i2
  %266 = zext i2 %265 to i64
  br label %267
267:
  %268 = phi i64 [ 16, %260 ], [ 0, %259 ]
  %269 = phi i64 [ %266, %260 ], [ 0, %259 ]
  br i1 %217, label %280, label %270
270:
  %271 = add i64 %268, %233
  %272 = inttoptr i64 %271 to ptr
  %273 = load i64, ptr %272, align 8
  %274 = add i64 %268, %176
  %275 = inttoptr i64 %274 to ptr
  %276 = load i64, ptr %275, align 8
  %277 = icmp ne i64 %273, %276
  %278 = zext i1 %277 to i64
  %279 = or i64 %269, %278
  br label %280
280:
  %281 = phi i64 [ %241, %234 ], [ %269, %267 ], [ %279, %270 ], [ %255, %242 ]
  %282 = icmp eq i64 %281, 0
  br i1 %282, label %358, label %283
283:
  %284 = add nsw i64 %224, -1
  %285 = and i64 %284, %224
  %286 = icmp eq i64 %285, 0
  br i1 %286, label %287, label %223
287:
  %288 = icmp eq <8 x i32> %205, zeroinitializer
  %289 = bitcast <8 x i1> %288 to i8
  %290 = icmp eq i8 %289, 0
  br i1 %290, label %291, label %295
291:
  %292 = add nsw i64 %201, 64
  %293 = and i64 %292, %189
  %294 = add nuw nsw i64 %200, 1
  br label %199
295:
  %296 = load i64, ptr %378, align 8
  %297 = tail call i64 @llvm.smax.i64(i64 %200, i64 %296)
  store i64 %297, ptr %378, align 8
  %298 = tail call i8 @llvm.cttz.i8(i8 %289, i1 true)
  %299 = shl nuw nsw i8 %298, 3
  %300 = zext nneg i8 %299 to i64
  %301 = add nsw i64 %202, %300
  %302 = icmp eq i64 %301, 0
  br i1 %302, label %358, label %303
303:
  %304 = phi i64 [ %301, %295 ], [ %179, %164 ]
  %305 = icmp eq i64 %165, %88
  br i1 %305, label %306, label %307
306:
  store i64 1, ptr %383, align 8
  br label %358
307:
  %308 = mul nsw i64 %165, %89
  %309 = add nsw i64 %308, %85
  br i1 %78, label %310, label %321
310:
  %311 = phi i64 [ %318, %310 ], [ 0, %307 ]
  %312 = shl nsw i64 %311, 3
  %313 = add nsw i64 %312, %176
  %314 = add nsw i64 %312, %309
  %315 = inttoptr i64 %314 to ptr
  %316 = inttoptr i64 %313 to ptr
  %317 = load <4 x i64>, ptr %316, align 8
  store <4 x i64> %317, ptr %315, align 8
  %318 = add nuw nsw i64 %311, 4
  %319 = add nuw nsw i64 %311, 8
  %320 = icmp sgt i64 %319, %77
  br i1 %320, label %321, label %310
321:
  %322 = phi i64 [ 0, %307 ], [ %318, %310 ]
  br i1 %380, label %331, label %323
323:
  %324 = shl nsw i64 %322, 3
  %325 = add nsw i64 %324, %176
  %326 = add nsw i64 %324, %309
  %327 = inttoptr i64 %326 to ptr
  %328 = inttoptr i64 %325 to ptr
  %329 = load <2 x i64>, ptr %328, align 8
  store <2 x i64> %329, ptr %327, align 8
  %330 = add nsw i64 %322, 2
  br label %331
331:
  %332 = phi i64 [ %330, %323 ], [ %322, %321 ]
  br i1 %382, label %340, label %333
333:
  %334 = shl i64 %332, 3
  %335 = add i64 %334, %176
  %336 = inttoptr i64 %335 to ptr
  %337 = load i64, ptr %336, align 8
  %338 = add i64 %334, %309
  %339 = inttoptr i64 %338 to ptr
  store i64 %337, ptr %339, align 8
  br label %340
340:
  %341 = shl i64 %168, 2
  %342 = add i64 %341, %3
  %343 = inttoptr i64 %342 to ptr
  %344 = load i32, ptr %343, align 4
  %345 = shl i64 %165, 2
  %346 = add i64 %345, %94
  %347 = inttoptr i64 %346 to ptr
  store i32 %344, ptr %347, align 4
  %348 = add nsw i64 %165, 1
  %349 = and i64 %174, -4294967296
  %350 = or i64 %349, %348
  %351 = inttoptr i64 %304 to ptr
  store i64 %350, ptr %351, align 8
  %352 = icmp eq i64 %170, 0
  br i1 %352, label %355, label %353
353:
  %354 = phi i64 [ %348, %340 ], [ %359, %358 ]
  br label %164
355:
  %356 = phi i64 [ %96, %95 ], [ %96, %104 ], [ %359, %358 ], [ %348, %340 ]
  %357 = icmp sgt i64 %97, 1
  br i1 %357, label %95, label %1071
358:
  %359 = phi i64 [ %165, %295 ], [ %88, %306 ], [ %165, %280 ]
  %360 = icmp eq i64 %170, 0
  br i1 %360, label %355, label %353
361:
  %362 = urem i64 %4, 60
  %363 = icmp ne i64 %362, 0
  %364 = udiv i64 %4, 60
  %365 = zext i1 %363 to i64
  %366 = add nuw nsw i64 %364, %365
  %367 = icmp eq i64 %366, 0
  br i1 %367, label %1071, label %368
368:
  %369 = icmp sgt i64 %80, 3
  %370 = and i64 %80, 2
  %371 = icmp eq i64 %370, 0
  %372 = and i64 %80, 1
  %373 = icmp eq i64 %372, 0
  %374 = shl nsw i64 %80, 3
  %375 = add i64 %374, -32
  %376 = icmp eq i64 %80, 4
  %377 = getelementptr i8, ptr %1, i64 112
  %378 = getelementptr i8, ptr %1, i64 120
  %379 = and i64 %77, 2
  %380 = icmp eq i64 %379, 0
  %381 = and i64 %77, 1
  %382 = icmp eq i64 %381, 0
  %383 = getelementptr i8, ptr %1, i64 152
  br label %95
384:
  %385 = phi i64 [ %162, %155 ], [ 0, %95 ]
  %386 = phi i64 [ %388, %155 ], [ %102, %95 ]
  %387 = phi i64 [ %389, %155 ], [ %98, %95 ]
  %388 = add nsw i64 %386, -1
  %389 = add i64 %387, 1
  %390 = shl i64 %387, 3
  %391 = add i64 %390, %91
  %392 = inttoptr i64 %391 to ptr
  %393 = load i64, ptr %392, align 8
  %394 = icmp eq i64 %393, %85
  %395 = mul nsw i64 %387, %89
  %396 = add nsw i64 %395, %2
  br i1 %369, label %106, label %133
397:
  %398 = load i64, ptr %8, align 8
  %399 = load i64, ptr %6, align 8
  %400 = getelementptr i8, ptr %1, i64 144
  %401 = load i64, ptr %400, align 8
  %402 = load i64, ptr %12, align 8
  %403 = load i64, ptr %16, align 8
  %404 = load i64, ptr %18, align 8
  %405 = getelementptr i8, ptr %1, i64 96
  %406 = load i64, ptr %405, align 8
  switch i64 %77, label %839 [
    i64 1, label %407
    i64 2, label %621
  ]
407:
  br i1 %20, label %1071, label %587
408:
  %409 = phi i64 [ %399, %594 ], [ %582, %581 ]
  %410 = phi i64 [ %592, %594 ], [ %412, %581 ]
  %411 = phi i64 [ 0, %594 ], [ %413, %581 ]
  %412 = add nsw i64 %410, -1
  %413 = add i64 %411, 60
  %414 = tail call i64 @llvm.smin.i64(i64 %413, i64 %4)
  %415 = sub i64 %414, %411
  %416 = icmp slt i64 %415, 1
  br i1 %416, label %581, label %598
417:
  %418 = icmp eq i64 %619, 0
  br i1 %418, label %581, label %419
419:
  %420 = phi i64 [ %580, %579 ], [ %409, %417 ]
  %421 = phi i64 [ %425, %579 ], [ %619, %417 ]
  %422 = tail call i64 @llvm.cttz.i64(i64 %421, i1 true)
  %423 = add nsw i64 %422, %411
  %424 = add nsw i64 %421, -1
  %425 = and i64 %424, %421
  %426 = shl i64 %423, 3
  %427 = add i64 %426, %402
  %428 = inttoptr i64 %427 to ptr
  %429 = load i64, ptr %428, align 8
  %430 = add nsw i64 %426, %2
  %431 = add i64 %426, %404
  %432 = inttoptr i64 %431 to ptr
  %433 = load i64, ptr %432, align 8
  %434 = inttoptr i64 %433 to ptr
  %435 = load i64, ptr %434, align 8
  %436 = icmp eq i64 %435, 0
  br i1 %436, label %557, label %437
437:
  %438 = load i64, ptr %10, align 8
  %439 = load i64, ptr %1, align 8
  %440 = shl nsw i64 %439, 3
  %441 = load i64, ptr %595, align 8
  %442 = shl i64 64, %441
  %443 = add nsw i64 %442, -1
  %444 = sub nsw i64 64, %441
  %445 = lshr i64 %429, %444
  %446 = shl nsw i64 %445, 6
  %447 = lshr i64 %429, 32
  %448 = trunc nuw i64 %447 to i32
  %449 = insertelement <8 x i32> poison, i32 %448, i64 0
  %450 = shufflevector <8 x i32> %449, <8 x i32> poison, <8 x i32> zeroinitializer
  %451 = inttoptr i64 %430 to ptr
  %452 = add i64 %430, -32
  br label %453
453:
  %454 = phi i64 [ 0, %437 ], [ %548, %545 ]
  %455 = phi i64 [ %446, %437 ], [ %547, %545 ]
  %456 = add nsw i64 %455, %438
  %457 = inttoptr i64 %456 to ptr
  %458 = load <16 x i32>, ptr %457, align 64
  %459 = shufflevector <16 x i32> %458, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %460 = icmp eq <8 x i32> %459, %450
  %461 = bitcast <8 x i1> %460 to i8
  %462 = icmp eq i8 %461, 0
  br i1 %462, label %541, label %463
463:
  %464 = zext i8 %461 to i64
  %465 = load i64, ptr %8, align 8
  %466 = load i64, ptr %79, align 8
  %467 = icmp sgt i64 %466, 3
  %468 = and i64 %466, 2
  %469 = icmp eq i64 %468, 0
  %470 = and i64 %466, 1
  %471 = icmp eq i64 %470, 0
  %472 = shl nsw i64 %466, 3
  %473 = add i64 %472, -32
  %474 = add i64 %452, %472
  %475 = inttoptr i64 %474 to ptr
  %476 = icmp eq i64 %466, 4
  br label %477
477:
  %478 = phi i64 [ %539, %537 ], [ %464, %463 ]
  %479 = tail call i64 @llvm.cttz.i64(i64 %478, i1 false)
  %480 = shl nuw nsw i64 %479, 3
  %481 = add i64 %480, %456
  %482 = inttoptr i64 %481 to ptr
  %483 = load i64, ptr %482, align 8
  %484 = and i64 %483, 4294967295
  %485 = add nsw i64 %484, -1
  %486 = mul nsw i64 %440, %485
  %487 = add nsw i64 %486, %465
  br i1 %467, label %488, label %513
488:
  %489 = add i64 %473, %487
  %490 = inttoptr i64 %489 to ptr
  %491 = load <4 x i64>, ptr %490, align 8
  %492 = load <4 x i64>, ptr %475, align 8
  %493 = icmp ne <4 x i64> %491, %492
  %494 = bitcast <4 x i1> %493 to i4
  %495 = zext i4 %494 to i64
  br i1 %476, label %534, label %496
496:
  %497 = phi i64 [ %510, %496 ], [ 0, %488 ]
  %498 = phi i64 [ %509, %496 ], [ %495, %488 ]
  %499 = shl nsw i64 %497, 3
  %500 = add nsw i64 %499, %487
  %501 = add nsw i64 %499, %430
  %502 = inttoptr i64 %500 to ptr
  %503 = load <4 x i64>, ptr %502, align 8
  %504 = inttoptr i64 %501 to ptr
  %505 = load <4 x i64>, ptr %504, align 8
  %506 = icmp ne <4 x i64> %503, %505
  %507 = bitcast <4 x i1> %506 to i4
  %508 = zext i4 %507 to i64
  %509 = or i64 %498, %508
  %510 = add nuw nsw i64 %497, 4
  %511 = add nuw nsw i64 %497, 8
  %512 = icmp slt i64 %511, %466
  br i1 %512, label %496, label %534
513:
  br i1 %469, label %521, label %514
514:
  %515 = inttoptr i64 %487 to ptr
  %516 = load <2 x i64>, ptr %515, align 8
  %517 = load <2 x i64>, ptr %451, align 8
  %518 = icmp ne <2 x i64> %516, %517
  %519 = bitcast <2 x i1> %518 to i2
  %520 = zext i2 %519 to i64
  br label %521
521:
  %522 = phi i64 [ 16, %514 ], [ 0, %513 ]
  %523 = phi i64 [ %520, %514 ], [ 0, %513 ]
  br i1 %471, label %534, label %524
524:
  %525 = add i64 %522, %487
  %526 = inttoptr i64 %525 to ptr
  %527 = load i64, ptr %526, align 8
  %528 = add i64 %522, %430
  %529 = inttoptr i64 %528 to ptr
  %530 = load i64, ptr %529, align 8
  %531 = icmp ne i64 %527, %530
  %532 = zext i1 %531 to i64
  %533 = or i64 %523, %532
  br label %534
534:
  %535 = phi i64 [ %495, %488 ], [ %523, %521 ], [ %533, %524 ], [ %509, %496 ]
  %536 = icmp eq i64 %535, 0
  br i1 %536, label %584, label %537
537:
  %538 = add nsw i64 %478, -1
  %539 = and i64 %538, %478
  %540 = icmp eq i64 %539, 0
  br i1 %540, label %541, label %477
541:
  %542 = icmp eq <8 x i32> %459, zeroinitializer
  %543 = bitcast <8 x i1> %542 to i8
  %544 = icmp eq i8 %543, 0
  br i1 %544, label %545, label %549
545:
  %546 = add nsw i64 %455, 64
  %547 = and i64 %546, %443
  %548 = add nuw nsw i64 %454, 1
  br label %453
549:
  %550 = load i64, ptr %596, align 8
  %551 = tail call i64 @llvm.smax.i64(i64 %454, i64 %550)
  store i64 %551, ptr %596, align 8
  %552 = tail call i8 @llvm.cttz.i8(i8 %543, i1 true)
  %553 = shl nuw nsw i8 %552, 3
  %554 = zext nneg i8 %553 to i64
  %555 = add nsw i64 %456, %554
  %556 = icmp eq i64 %555, 0
  br i1 %556, label %584, label %557
557:
  %558 = phi i64 [ %555, %549 ], [ %433, %419 ]
  %559 = icmp eq i64 %420, %401
  br i1 %559, label %560, label %561
560:
  store i64 1, ptr %597, align 8
  br label %584
561:
  %562 = shl nsw i64 %420, 3
  %563 = add nsw i64 %562, %398
  %564 = inttoptr i64 %430 to ptr
  %565 = load i64, ptr %564, align 8
  %566 = inttoptr i64 %563 to ptr
  store i64 %565, ptr %566, align 8
  %567 = shl i64 %423, 2
  %568 = add i64 %567, %3
  %569 = inttoptr i64 %568 to ptr
  %570 = load i32, ptr %569, align 4
  %571 = shl i64 %420, 2
  %572 = add i64 %571, %406
  %573 = inttoptr i64 %572 to ptr
  store i32 %570, ptr %573, align 4
  %574 = add nsw i64 %420, 1
  %575 = and i64 %429, -4294967296
  %576 = or i64 %575, %574
  %577 = inttoptr i64 %558 to ptr
  store i64 %576, ptr %577, align 8
  %578 = icmp eq i64 %425, 0
  br i1 %578, label %581, label %579
579:
  %580 = phi i64 [ %574, %561 ], [ %585, %584 ]
  br label %419
581:
  %582 = phi i64 [ %409, %408 ], [ %409, %417 ], [ %585, %584 ], [ %574, %561 ]
  %583 = icmp sgt i64 %410, 1
  br i1 %583, label %408, label %1071
584:
  %585 = phi i64 [ %420, %549 ], [ %401, %560 ], [ %420, %534 ]
  %586 = icmp eq i64 %425, 0
  br i1 %586, label %581, label %579
587:
  %588 = urem i64 %4, 60
  %589 = icmp ne i64 %588, 0
  %590 = udiv i64 %4, 60
  %591 = zext i1 %589 to i64
  %592 = add nuw nsw i64 %590, %591
  %593 = icmp eq i64 %592, 0
  br i1 %593, label %1071, label %594
594:
  %595 = getelementptr i8, ptr %1, i64 112
  %596 = getelementptr i8, ptr %1, i64 120
  %597 = getelementptr i8, ptr %1, i64 152
  br label %408
598:
  %599 = phi i64 [ %619, %598 ], [ 0, %408 ]
  %600 = phi i64 [ %602, %598 ], [ %415, %408 ]
  %601 = phi i64 [ %603, %598 ], [ %411, %408 ]
  %602 = add nsw i64 %600, -1
  %603 = add i64 %601, 1
  %604 = shl i64 %601, 3
  %605 = add i64 %604, %403
  %606 = inttoptr i64 %605 to ptr
  %607 = load i64, ptr %606, align 8
  %608 = icmp eq i64 %607, %398
  %609 = add nsw i64 %604, %2
  %610 = inttoptr i64 %607 to ptr
  %611 = load i64, ptr %610, align 8
  %612 = inttoptr i64 %609 to ptr
  %613 = load i64, ptr %612, align 8
  %614 = icmp ne i64 %611, %613
  %615 = or i1 %608, %614
  %616 = zext i1 %615 to i64
  %617 = sub nsw i64 %601, %411
  %618 = shl nuw i64 %616, %617
  %619 = or i64 %618, %599
  %620 = icmp samesign ugt i64 %600, 1
  br i1 %620, label %598, label %417
621:
  br i1 %20, label %1071, label %802
622:
  %623 = phi i64 [ %399, %809 ], [ %797, %796 ]
  %624 = phi i64 [ %807, %809 ], [ %626, %796 ]
  %625 = phi i64 [ 0, %809 ], [ %627, %796 ]
  %626 = add nsw i64 %624, -1
  %627 = add i64 %625, 60
  %628 = tail call i64 @llvm.smin.i64(i64 %627, i64 %4)
  %629 = sub i64 %628, %625
  %630 = icmp slt i64 %629, 1
  br i1 %630, label %796, label %813
631:
  %632 = icmp eq i64 %837, 0
  br i1 %632, label %796, label %633
633:
  %634 = phi i64 [ %795, %794 ], [ %623, %631 ]
  %635 = phi i64 [ %639, %794 ], [ %837, %631 ]
  %636 = tail call i64 @llvm.cttz.i64(i64 %635, i1 true)
  %637 = add nsw i64 %636, %625
  %638 = add nsw i64 %635, -1
  %639 = and i64 %638, %635
  %640 = shl i64 %637, 3
  %641 = add i64 %640, %402
  %642 = inttoptr i64 %641 to ptr
  %643 = load i64, ptr %642, align 8
  %644 = shl nsw i64 %637, 4
  %645 = add nsw i64 %644, %2
  %646 = add i64 %640, %404
  %647 = inttoptr i64 %646 to ptr
  %648 = load i64, ptr %647, align 8
  %649 = inttoptr i64 %648 to ptr
  %650 = load i64, ptr %649, align 8
  %651 = icmp eq i64 %650, 0
  br i1 %651, label %772, label %652
652:
  %653 = load i64, ptr %10, align 8
  %654 = load i64, ptr %1, align 8
  %655 = shl nsw i64 %654, 3
  %656 = load i64, ptr %810, align 8
  %657 = shl i64 64, %656
  %658 = add nsw i64 %657, -1
  %659 = sub nsw i64 64, %656
  %660 = lshr i64 %643, %659
  %661 = shl nsw i64 %660, 6
  %662 = lshr i64 %643, 32
  %663 = trunc nuw i64 %662 to i32
  %664 = insertelement <8 x i32> poison, i32 %663, i64 0
  %665 = shufflevector <8 x i32> %664, <8 x i32> poison, <8 x i32> zeroinitializer
  %666 = inttoptr i64 %645 to ptr
  %667 = add i64 %645, -32
  br label %668
668:
  %669 = phi i64 [ 0, %652 ], [ %763, %760 ]
  %670 = phi i64 [ %661, %652 ], [ %762, %760 ]
  %671 = add nsw i64 %670, %653
  %672 = inttoptr i64 %671 to ptr
  %673 = load <16 x i32>, ptr %672, align 64
  %674 = shufflevector <16 x i32> %673, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %675 = icmp eq <8 x i32> %674, %665
  %676 = bitcast <8 x i1> %675 to i8
  %677 = icmp eq i8 %676, 0
  br i1 %677, label %756, label %678
678:
  %679 = zext i8 %676 to i64
  %680 = load i64, ptr %8, align 8
  %681 = load i64, ptr %79, align 8
  %682 = icmp sgt i64 %681, 3
  %683 = and i64 %681, 2
  %684 = icmp eq i64 %683, 0
  %685 = and i64 %681, 1
  %686 = icmp eq i64 %685, 0
  %687 = shl nsw i64 %681, 3
  %688 = add i64 %687, -32
  %689 = add i64 %667, %687
  %690 = inttoptr i64 %689 to ptr
  %691 = icmp eq i64 %681, 4
  br label %692
692:
  %693 = phi i64 [ %754, %752 ], [ %679, %678 ]
  %694 = tail call i64 @llvm.cttz.i64(i64 %693, i1 false)
  %695 = shl nuw nsw i64 %694, 3
  %696 = add i64 %695, %671
  %697 = inttoptr i64 %696 to ptr
  %698 = load i64, ptr %697, align 8
  %699 = and i64 %698, 4294967295
  %700 = add nsw i64 %699, -1
  %701 = mul nsw i64 %655, %700
  %702 = add nsw i64 %701, %680
  br i1 %682, label %703, label %728
703:
  %704 = add i64 %688, %702
  %705 = inttoptr i64 %704 to ptr
  %706 = load <4 x i64>, ptr %705, align 8
  %707 = load <4 x i64>, ptr %690, align 8
  %708 = icmp ne <4 x i64> %706, %707
  %709 = bitcast <4 x i1> %708 to i4
  %710 = zext i4 %709 to i64
  br i1 %691, label %749, label %711
711:
  %712 = phi i64 [ %725, %711 ], [ 0, %703 ]
  %713 = phi i64 [ %724, %711 ], [ %710, %703 ]
  %714 = shl nsw i64 %712, 3
  %715 = add nsw i64 %714, %702
  %716 = add nsw i64 %714, %645
  %717 = inttoptr i64 %715 to ptr
  %718 = load <4 x i64>, ptr %717, align 8
  %719 = inttoptr i64 %716 to ptr
  %720 = load <4 x i64>, ptr %719, align 8
  %721 = icmp ne <4 x i64> %718, %720
  %722 = bitcast <4 x i1> %721 to i4
  %723 = zext i4 %722 to i64
  %724 = or i64 %713, %723
  %725 = add nuw nsw i64 %712, 4
  %726 = add nuw nsw i64 %712, 8
  %727 = icmp slt i64 %726, %681
  br i1 %727, label %711, label %749
728:
  br i1 %684, label %736, label %729
729:
  %730 = inttoptr i64 %702 to ptr
  %731 = load <2 x i64>, ptr %730, align 8
  %732 = load <2 x i64>, ptr %666, align 8
  %733 = icmp ne <2 x i64> %731, %732
  %734 = bitcast <2 x i1> %733 to i2
  %735 = zext i2 %734 to i64
  br label %736
736:
  %737 = phi i64 [ 16, %729 ], [ 0, %728 ]
  %738 = phi i64 [ %735, %729 ], [ 0, %728 ]
  br i1 %686, label %749, label %739
739:
  %740 = add i64 %737, %702
  %741 = inttoptr i64 %740 to ptr
  %742 = load i64, ptr %741, align 8
  %743 = add i64 %737, %645
  %744 = inttoptr i64 %743 to ptr
  %745 = load i64, ptr %744, align 8
  %746 = icmp ne i64 %742, %745
  %747 = zext i1 %746 to i64
  %748 = or i64 %738, %747
  br label %749
749:
  %750 = phi i64 [ %710, %703 ], [ %738, %736 ], [ %748, %739 ], [ %724, %711 ]
  %751 = icmp eq i64 %750, 0
  br i1 %751, label %799, label %752
752:
  %753 = add nsw i64 %693, -1
  %754 = and i64 %753, %693
  %755 = icmp eq i64 %754, 0
  br i1 %755, label %756, label %692
756:
  %757 = icmp eq <8 x i32> %674, zeroinitializer
  %758 = bitcast <8 x i1> %757 to i8
  %759 = icmp eq i8 %758, 0
  br i1 %759, label %760, label %764
760:
  %761 = add nsw i64 %670, 64
  %762 = and i64 %761, %658
  %763 = add nuw nsw i64 %669, 1
  br label %668
764:
  %765 = load i64, ptr %811, align 8
  %766 = tail call i64 @llvm.smax.i64(i64 %669, i64 %765)
  store i64 %766, ptr %811, align 8
  %767 = tail call i8 @llvm.cttz.i8(i8 %758, i1 true)
  %768 = shl nuw nsw i8 %767, 3
  %769 = zext nneg i8 %768 to i64
  %770 = add nsw i64 %671, %769
  %771 = icmp eq i64 %770, 0
  br i1 %771, label %799, label %772
772:
  %773 = phi i64 [ %770, %764 ], [ %648, %633 ]
  %774 = icmp eq i64 %634, %401
  br i1 %774, label %775, label %776
775:
  store i64 1, ptr %812, align 8
  br label %799
776:
  %777 = shl nsw i64 %634, 4
  %778 = add nsw i64 %777, %398
  %779 = inttoptr i64 %778 to ptr
  %780 = inttoptr i64 %645 to ptr
  %781 = load <2 x i64>, ptr %780, align 8
  store <2 x i64> %781, ptr %779, align 8
  %782 = shl i64 %637, 2
  %783 = add i64 %782, %3
  %784 = inttoptr i64 %783 to ptr
  %785 = load i32, ptr %784, align 4
  %786 = shl i64 %634, 2
  %787 = add i64 %786, %406
  %788 = inttoptr i64 %787 to ptr
  store i32 %785, ptr %788, align 4
  %789 = add nsw i64 %634, 1
  %790 = and i64 %643, -4294967296
  %791 = or i64 %790, %789
  %792 = inttoptr i64 %773 to ptr
  store i64 %791, ptr %792, align 8
  %793 = icmp eq i64 %639, 0
  br i1 %793, label %796, label %794
794:
  %795 = phi i64 [ %789, %776 ], [ %800, %799 ]
  br label %633
796:
  %797 = phi i64 [ %623, %622 ], [ %623, %631 ], [ %800, %799 ], [ %789, %776 ]
  %798 = icmp sgt i64 %624, 1
  br i1 %798, label %622, label %1071
799:
  %800 = phi i64 [ %634, %764 ], [ %401, %775 ], [ %634, %749 ]
  %801 = icmp eq i64 %639, 0
  br i1 %801, label %796, label %794
802:
  %803 = urem i64 %4, 60
  %804 = icmp ne i64 %803, 0
  %805 = udiv i64 %4, 60
  %806 = zext i1 %804 to i64
  %807 = add nuw nsw i64 %805, %806
  %808 = icmp eq i64 %807, 0
  br i1 %808, label %1071, label %809
809:
  %810 = getelementptr i8, ptr %1, i64 112
  %811 = getelementptr i8, ptr %1, i64 120
  %812 = getelementptr i8, ptr %1, i64 152
  br label %622
813:
  %814 = phi i64 [ %837, %813 ], [ 0, %622 ]
  %815 = phi i64 [ %817, %813 ], [ %629, %622 ]
  %816 = phi i64 [ %818, %813 ], [ %625, %622 ]
  %817 = add nsw i64 %815, -1
  %818 = add i64 %816, 1
  %819 = shl i64 %816, 3
  %820 = add i64 %819, %403
  %821 = inttoptr i64 %820 to ptr
  %822 = load i64, ptr %821, align 8
  %823 = icmp eq i64 %822, %398
  %824 = shl nsw i64 %816, 4
  %825 = add nsw i64 %824, %2
  %826 = inttoptr i64 %822 to ptr
  %827 = load <2 x i64>, ptr %826, align 8
  %828 = inttoptr i64 %825 to ptr
  %829 = load <2 x i64>, ptr %828, align 8
  %830 = icmp ne <2 x i64> %827, %829
  %831 = bitcast <2 x i1> %830 to i2
  %832 = icmp ne i2 %831, 0
  %833 = or i1 %823, %832
  %834 = zext i1 %833 to i64
  %835 = sub nsw i64 %816, %625
  %836 = shl nuw i64 %834, %835
  %837 = or i64 %836, %814
  %838 = icmp samesign ugt i64 %815, 1
  br i1 %838, label %813, label %631
839:
  br i1 %20, label %1071, label %1025
840:
  %841 = phi i64 [ %399, %1032 ], [ %1020, %1019 ]
  %842 = phi i64 [ %1030, %1032 ], [ %844, %1019 ]
  %843 = phi i64 [ 0, %1032 ], [ %845, %1019 ]
  %844 = add nsw i64 %842, -1
  %845 = add i64 %843, 60
  %846 = tail call i64 @llvm.smin.i64(i64 %845, i64 %4)
  %847 = sub i64 %846, %843
  %848 = icmp slt i64 %847, 1
  br i1 %848, label %1019, label %1036
849:
  %850 = icmp eq i64 %1069, 0
  br i1 %850, label %1019, label %851
851:
  %852 = phi i64 [ %1018, %1017 ], [ %841, %849 ]
  %853 = phi i64 [ %857, %1017 ], [ %1069, %849 ]
  %854 = tail call i64 @llvm.cttz.i64(i64 %853, i1 true)
  %855 = add nsw i64 %854, %843
  %856 = add nsw i64 %853, -1
  %857 = and i64 %856, %853
  %858 = shl i64 %855, 3
  %859 = add i64 %858, %402
  %860 = inttoptr i64 %859 to ptr
  %861 = load i64, ptr %860, align 8
  %862 = mul nsw i64 %855, 24
  %863 = add nsw i64 %862, %2
  %864 = add i64 %858, %404
  %865 = inttoptr i64 %864 to ptr
  %866 = load i64, ptr %865, align 8
  %867 = inttoptr i64 %866 to ptr
  %868 = load i64, ptr %867, align 8
  %869 = icmp eq i64 %868, 0
  br i1 %869, label %990, label %870
870:
  %871 = load i64, ptr %10, align 8
  %872 = load i64, ptr %1, align 8
  %873 = shl nsw i64 %872, 3
  %874 = load i64, ptr %1033, align 8
  %875 = shl i64 64, %874
  %876 = add nsw i64 %875, -1
  %877 = sub nsw i64 64, %874
  %878 = lshr i64 %861, %877
  %879 = shl nsw i64 %878, 6
  %880 = lshr i64 %861, 32
  %881 = trunc nuw i64 %880 to i32
  %882 = insertelement <8 x i32> poison, i32 %881, i64 0
  %883 = shufflevector <8 x i32> %882, <8 x i32> poison, <8 x i32> zeroinitializer
  %884 = inttoptr i64 %863 to ptr
  %885 = add i64 %863, -32
  br label %886
886:
  %887 = phi i64 [ %879, %870 ], [ %980, %978 ]
  %888 = phi i64 [ 0, %870 ], [ %981, %978 ]
  %889 = add nsw i64 %887, %871
  %890 = inttoptr i64 %889 to ptr
  %891 = load <16 x i32>, ptr %890, align 64
  %892 = shufflevector <16 x i32> %891, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %893 = icmp eq <8 x i32> %892, %883
  %894 = bitcast <8 x i1> %893 to i8
  %895 = icmp eq i8 %894, 0
  br i1 %895, label %974, label %896
896:
  %897 = zext i8 %894 to i64
  %898 = load i64, ptr %8, align 8
  %899 = load i64, ptr %79, align 8
  %900 = icmp sgt i64 %899, 3
  %901 = and i64 %899, 2
  %902 = icmp eq i64 %901, 0
  %903 = and i64 %899, 1
  %904 = icmp eq i64 %903, 0
  %905 = shl nsw i64 %899, 3
  %906 = add i64 %905, -32
  %907 = add i64 %885, %905
  %908 = inttoptr i64 %907 to ptr
  %909 = icmp eq i64 %899, 4
  br label %910
910:
  %911 = phi i64 [ %972, %970 ], [ %897, %896 ]
  %912 = tail call i64 @llvm.cttz.i64(i64 %911, i1 false)
  %913 = shl nuw nsw i64 %912, 3
  %914 = add i64 %913, %889
  %915 = inttoptr i64 %914 to ptr
  %916 = load i64, ptr %915, align 8
  %917 = and i64 %916, 4294967295
  %918 = add nsw i64 %917, -1
  %919 = mul nsw i64 %873, %918
  %920 = add nsw i64 %919, %898
  br i1 %900, label %921, label %946
921:
  %922 = add i64 %906, %920
  %923 = inttoptr i64 %922 to ptr
  %924 = load <4 x i64>, ptr %923, align 8
  %925 = load <4 x i64>, ptr %908, align 8
  %926 = icmp ne <4 x i64> %924, %925
  %927 = bitcast <4 x i1> %926 to i4
  %928 = zext i4 %927 to i64
  br i1 %909, label %967, label %929
929:
  %930 = phi i64 [ %942, %929 ], [ %928, %921 ]
  %931 = phi i64 [ %943, %929 ], [ 0, %921 ]
  %932 = shl nsw i64 %931, 3
  %933 = add nsw i64 %932, %920
  %934 = add nsw i64 %932, %863
  %935 = inttoptr i64 %933 to ptr
  %936 = load <4 x i64>, ptr %935, align 8
  %937 = inttoptr i64 %934 to ptr
  %938 = load <4 x i64>, ptr %937, align 8
  %939 = icmp ne <4 x i64> %936, %938
  %940 = bitcast <4 x i1> %939 to i4
  %941 = zext i4 %940 to i64
  %942 = or i64 %930, %941
  %943 = add nuw nsw i64 %931, 4
  %944 = add nuw nsw i64 %931, 8
  %945 = icmp slt i64 %944, %899
  br i1 %945, label %929, label %967
946:
  br i1 %902, label %954, label %947
947:
  %948 = inttoptr i64 %920 to ptr
  %949 = load <2 x i64>, ptr %948, align 8
  %950 = load <2 x i64>, ptr %884, align 8
  %951 = icmp ne <2 x i64> %949, %950
  %952 = bitcast <2 x i1> %951 to i2
  %953 = zext i2 %952 to i64
  br label %954
954:
  %955 = phi i64 [ %953, %947 ], [ 0, %946 ]
  %956 = phi i64 [ 16, %947 ], [ 0, %946 ]
  br i1 %904, label %967, label %957
957:
  %958 = add i64 %956, %920
  %959 = inttoptr i64 %958 to ptr
  %960 = load i64, ptr %959, align 8
  %961 = add i64 %956, %863
  %962 = inttoptr i64 %961 to ptr
  %963 = load i64, ptr %962, align 8
  %964 = icmp ne i64 %960, %963
  %965 = zext i1 %964 to i64
  %966 = or i64 %955, %965
  br label %967
967:
  %968 = phi i64 [ %928, %921 ], [ %955, %954 ], [ %966, %957 ], [ %942, %929 ]
  %969 = icmp eq i64 %968, 0
  br i1 %969, label %1022, label %970
970:
  %971 = add nsw i64 %911, -1
  %972 = and i64 %971, %911
  %973 = icmp eq i64 %972, 0
  br i1 %973, label %974, label %910
974:
  %975 = icmp eq <8 x i32> %892, zeroinitializer
  %976 = bitcast <8 x i1> %975 to i8
  %977 = icmp eq i8 %976, 0
  br i1 %977, label %978, label %982
978:
  %979 = add nsw i64 %887, 64
  %980 = and i64 %979, %876
  %981 = add nuw nsw i64 %888, 1
  br label %886
982:
  %983 = load i64, ptr %1034, align 8
  %984 = tail call i64 @llvm.smax.i64(i64 %888, i64 %983)
  store i64 %984, ptr %1034, align 8
  %985 = tail call i8 @llvm.cttz.i8(i8 %976, i1 true)
  %986 = shl nuw nsw i8 %985, 3
  %987 = zext nneg i8 %986 to i64
  %988 = add nsw i64 %889, %987
  %989 = icmp eq i64 %988, 0
  br i1 %989, label %1022, label %990
990:
  %991 = phi i64 [ %988, %982 ], [ %866, %851 ]
  %992 = icmp eq i64 %852, %401
  br i1 %992, label %993, label %994
993:
  store i64 1, ptr %1035, align 8
  br label %1022
994:
  %995 = mul nsw i64 %852, 24
  %996 = add nsw i64 %995, %398
  %997 = inttoptr i64 %996 to ptr
  %998 = inttoptr i64 %863 to ptr
  %999 = load <2 x i64>, ptr %998, align 8
  store <2 x i64> %999, ptr %997, align 8
  %1000 = add i64 %863, 16
  %1001 = inttoptr i64 %1000 to ptr
  %1002 = load i64, ptr %1001, align 8
  %1003 = add i64 %996, 16
  %1004 = inttoptr i64 %1003 to ptr
  store i64 %1002, ptr %1004, align 8
  %1005 = shl i64 %855, 2
  %1006 = add i64 %1005, %3
  %1007 = inttoptr i64 %1006 to ptr
  %1008 = load i32, ptr %1007, align 4
  %1009 = shl i64 %852, 2
  %1010 = add i64 %1009, %406
  %1011 = inttoptr i64 %1010 to ptr
  store i32 %1008, ptr %1011, align 4
  %1012 = add nsw i64 %852, 1
  %1013 = and i64 %861, -4294967296
  %1014 = or i64 %1013, %1012
  %1015 = inttoptr i64 %991 to ptr
  store i64 %1014, ptr %1015, align 8
  %1016 = icmp eq i64 %857, 0
  br i1 %1016, label %1019, label %1017
1017:
  %1018 = phi i64 [ %1012, %994 ], [ %1023, %1022 ]
  br label %851
1019:
  %1020 = phi i64 [ %841, %840 ], [ %841, %849 ], [ %1023, %1022 ], [ %1012, %994 ]
  %1021 = icmp sgt i64 %842, 1
  br i1 %1021, label %840, label %1071
1022:
  %1023 = phi i64 [ %852, %982 ], [ %401, %993 ], [ %852, %967 ]
  %1024 = icmp eq i64 %857, 0
  br i1 %1024, label %1019, label %1017
1025:
  %1026 = urem i64 %4, 60
  %1027 = icmp ne i64 %1026, 0
  %1028 = udiv i64 %4, 60
  %1029 = zext i1 %1027 to i64
  %1030 = add nuw nsw i64 %1028, %1029
  %1031 = icmp eq i64 %1030, 0
  br i1 %1031, label %1071, label %1032
1032:
  %1033 = getelementptr i8, ptr %1, i64 112
  %1034 = getelementptr i8, ptr %1, i64 120
  %1035 = getelementptr i8, ptr %1, i64 152
  br label %840
1036:
  %1037 = phi i64 [ %1069, %1036 ], [ 0, %840 ]
  %1038 = phi i64 [ %1040, %1036 ], [ %847, %840 ]
  %1039 = phi i64 [ %1041, %1036 ], [ %843, %840 ]
  %1040 = add nsw i64 %1038, -1
  %1041 = add i64 %1039, 1
  %1042 = shl i64 %1039, 3
  %1043 = add i64 %1042, %403
  %1044 = inttoptr i64 %1043 to ptr
  %1045 = load i64, ptr %1044, align 8
  %1046 = icmp eq i64 %1045, %398
  %1047 = mul nsw i64 %1039, 24
  %1048 = add nsw i64 %1047, %2
  %1049 = inttoptr i64 %1045 to ptr
  %1050 = load <2 x i64>, ptr %1049, align 8
  %1051 = inttoptr i64 %1048 to ptr
  %1052 = load <2 x i64>, ptr %1051, align 8
  %1053 = icmp ne <2 x i64> %1050, %1052
  %1054 = bitcast <2 x i1> %1053 to i2
  %1055 = add i64 %1045, 16
  %1056 = inttoptr i64 %1055 to ptr
  %1057 = load i64, ptr %1056, align 8
  %1058 = add i64 %1048, 16
  %1059 = inttoptr i64 %1058 to ptr
  %1060 = load i64, ptr %1059, align 8
  %1061 = icmp ne i64 %1057, %1060
  %1062 = zext i1 %1061 to i2
  %1063 = or i2 %1062, %1054
  %1064 = icmp ne i2 %1063, 0
  %1065 = or i1 %1046, %1064
  %1066 = zext i1 %1065 to i64
  %1067 = sub nsw i64 %1039, %843
  %1068 = shl nuw i64 %1066, %1067
  %1069 = or i64 %1068, %1037
  %1070 = icmp samesign ugt i64 %1038, 1
  br i1 %1070, label %1036, label %849
1071:
  %1072 = phi i64 [ %582, %581 ], [ %1020, %1019 ], [ %356, %355 ], [ %86, %361 ], [ %86, %83 ], [ %399, %587 ], [ %399, %407 ], [ %399, %802 ], [ %399, %621 ], [ %399, %1025 ], [ %399, %839 ], [ %797, %796 ]
  store i64 %1072, ptr %6, align 8
  %1073 = getelementptr i8, ptr %1, i64 48
  %1074 = load i64, ptr %1073, align 8
  %1075 = icmp eq i64 %1074, 0
  br i1 %1075, label %1257, label %1076
1076:
  %1077 = load i64, ptr %1, align 8
  %1078 = shl nsw i64 %1077, 3
  %1079 = sub i64 %1072, %7
  %1080 = icmp slt i64 %1079, 1
  br i1 %1080, label %1257, label %1239
1081:
  %1082 = phi i64 [ %1244, %1246 ], [ %1084, %1237 ]
  %1083 = phi i64 [ %7, %1246 ], [ %1085, %1237 ]
  %1084 = add nsw i64 %1082, -1
  %1085 = add i64 %1083, 60
  %1086 = load i64, ptr %6, align 8
  %1087 = icmp slt i64 %1085, %1086
  %1088 = sub nsw i64 %1086, %1083
  %1089 = select i1 %1087, i64 60, i64 %1088
  %1090 = load i64, ptr %1247, align 8
  %1091 = icmp eq i64 %1090, 0
  br i1 %1091, label %1100, label %1092
1092:
  %1093 = load i64, ptr %8, align 8
  %1094 = mul nsw i64 %1083, %1078
  %1095 = add nsw i64 %1093, %1094
  %1096 = load i64, ptr %1073, align 8
  %1097 = load i64, ptr %1248, align 8
  %1098 = inttoptr i64 %1090 to ptr
  %1099 = tail call i64 %1098(i64 %1095, i64 %1089, i64 %1096, i64 %1097)
  br label %1103
1100:
  %1101 = shl nsw i64 -1, %1089
  %1102 = xor i64 %1101, -1
  br label %1103
1103:
  %1104 = phi i64 [ %1099, %1092 ], [ %1102, %1100 ]
  %1105 = icmp eq i64 %1104, 0
  br i1 %1105, label %1237, label %1106
1106:
  %1107 = phi i64 [ %1111, %1235 ], [ %1104, %1103 ]
  %1108 = tail call i64 @llvm.cttz.i64(i64 %1107, i1 true)
  %1109 = add nsw i64 %1108, %1083
  %1110 = add nsw i64 %1107, -1
  %1111 = and i64 %1110, %1107
  %1112 = load i64, ptr %8, align 8
  %1113 = mul nsw i64 %1109, %1078
  %1114 = add nsw i64 %1113, %1112
  %1115 = load i64, ptr %1249, align 8
  %1116 = shl i64 %1109, 2
  %1117 = add i64 %1116, %1115
  %1118 = inttoptr i64 %1117 to ptr
  %1119 = load i32, ptr %1118, align 4
  %1120 = zext i32 %1119 to i64
  %1121 = load i64, ptr %1250, align 8
  %1122 = icmp eq i64 %1121, 0
  %1123 = icmp eq i32 %1119, -1
  %1124 = select i1 %1122, i1 true, i1 %1123
  br i1 %1124, label %1177, label %1125
1125:
  %1126 = load i64, ptr %1251, align 8
  %1127 = icmp eq i64 %1126, 1
  br i1 %1127, label %1128, label %1133
1128:
  %1129 = shl nuw nsw i64 %1120, 3
  %1130 = load i64, ptr %1, align 8
  %1131 = mul nsw i64 %1129, %1130
  %1132 = add nsw i64 %1131, %1112
  br label %1165
1133:
  %1134 = load i64, ptr %1252, align 8
  %1135 = icmp eq i64 %1126, 0
  br i1 %1135, label %1136, label %1140
1136:
  %1137 = inttoptr i64 %1134 to ptr
  %1138 = load i64, ptr %1137, align 8
  %1139 = icmp eq i64 %1138, 0
  br i1 %1139, label %1177, label %1152
1140:
  %1141 = srem i64 %1120, %1126
  %1142 = sdiv i64 %1120, %1126
  %1143 = icmp eq i64 %1141, 0
  %1144 = tail call i64 @llvm.smin.i64(i64 %1126, i64 0)
  %1145 = select i1 %1143, i64 0, i64 %1144
  %1146 = add nsw i64 %1145, %1141
  %1147 = shl i64 %1146, 3
  %1148 = add i64 %1147, %1134
  %1149 = inttoptr i64 %1148 to ptr
  %1150 = load i64, ptr %1149, align 8
  %1151 = icmp eq i64 %1150, 0
  br i1 %1151, label %1177, label %1158
1152:
  %1153 = phi i64 [ %1150, %1158 ], [ %1138, %1136 ]
  %1154 = phi i64 [ %1164, %1158 ], [ 0, %1136 ]
  %1155 = load i64, ptr %1, align 8
  %1156 = mul nsw i64 %1155, %1154
  %1157 = add nsw i64 %1156, %1153
  br label %1165
1158:
  %1159 = icmp slt i64 %1126, 0
  %1160 = icmp ne i64 %1141, 0
  %1161 = and i1 %1159, %1160
  %1162 = sext i1 %1161 to i64
  %1163 = add nsw i64 %1142, %1162
  %1164 = shl nsw i64 %1163, 3
  br label %1152
1165:
  %1166 = phi i64 [ %1157, %1152 ], [ %1132, %1128 ]
  %1167 = icmp eq i64 %1166, 0
  br i1 %1167, label %1177, label %1168
1168:
  %1169 = load i64, ptr %1253, align 8
  %1170 = load i64, ptr %1254, align 8
  %1171 = icmp eq i64 %1169, %1170
  br i1 %1171, label %1172, label %1177
1172:
  %1173 = load i64, ptr %1073, align 8
  %1174 = inttoptr i64 %1121 to ptr
  %1175 = tail call i64 %1174(i64 %1114, i64 %1166)
  %1176 = and i64 %1175, %1173
  br label %1180
1177:
  %1178 = phi i64 [ 0, %1165 ], [ %1166, %1168 ], [ 0, %1106 ], [ 0, %1140 ], [ 0, %1136 ]
  %1179 = load i64, ptr %1073, align 8
  br label %1180
1180:
  %1181 = phi i64 [ %1166, %1172 ], [ %1178, %1177 ]
  %1182 = phi i64 [ %1176, %1172 ], [ %1179, %1177 ]
  %1183 = icmp eq i64 %1182, 0
  br i1 %1183, label %1235, label %1184
1184:
  %1185 = load i64, ptr %1253, align 8
  %1186 = load i64, ptr %1248, align 8
  %1187 = inttoptr i64 %1185 to ptr
  %1188 = tail call i64 %1187(i64 %1114, i64 %1181, i64 %1182, i64 %1186)
  %1189 = icmp eq i64 %1188, 0
  br i1 %1189, label %1235, label %1190
1190:
  %1191 = add nsw i64 %1109, 1
  br label %1192
1192:
  %1193 = phi i64 [ %1232, %1231 ], [ %1188, %1190 ]
  %1194 = phi i64 [ %1233, %1231 ], [ 0, %1190 ]
  %1195 = and i64 %1193, 1
  %1196 = icmp eq i64 %1195, 0
  br i1 %1196, label %1231, label %1197
1197:
  %1198 = load i64, ptr %1255, align 8
  %1199 = shl i64 %1194, 3
  %1200 = add i64 %1198, %1199
  %1201 = inttoptr i64 %1200 to ptr
  %1202 = load i64, ptr %1201, align 8
  %1203 = icmp slt i64 %1202, 1
  br i1 %1203, label %1229, label %1204
1204:
  %1205 = add nsw i64 %1202, -1
  %1206 = load i64, ptr %8, align 8
  %1207 = load i64, ptr %1, align 8
  %1208 = shl nsw i64 %1207, 3
  %1209 = mul nsw i64 %1208, %1109
  %1210 = add nsw i64 %1209, %1206
  %1211 = mul nsw i64 %1208, %1205
  %1212 = add nsw i64 %1211, %1206
  %1213 = tail call i64 @llvm.smax.i64(i64 %1207, i64 0)
  br label %1214
1214:
  %1215 = phi i64 [ 0, %1204 ], [ %1220, %1219 ]
  %1216 = icmp eq i64 %1215, %1213
  br i1 %1216, label %1230, label %1219
1217:
  %1218 = icmp ult i64 %1224, %1227
  br i1 %1218, label %1229, label %1230
1219:
  %1220 = add nuw i64 %1215, 1
  %1221 = shl i64 %1215, 3
  %1222 = add i64 %1210, %1221
  %1223 = inttoptr i64 %1222 to ptr
  %1224 = load i64, ptr %1223, align 8
  %1225 = add i64 %1212, %1221
  %1226 = inttoptr i64 %1225 to ptr
  %1227 = load i64, ptr %1226, align 8
  %1228 = icmp eq i64 %1224, %1227
  br i1 %1228, label %1214, label %1217
1229:
  store i64 %1191, ptr %1201, align 8
  br label %1230
1230:
  store i64 1, ptr %1256, align 8
  br label %1231
1231:
  %1232 = ashr i64 %1193, 1
  %1233 = add nuw nsw i64 %1194, 1
  %1234 = icmp eq i64 %1232, 0
  br i1 %1234, label %1235, label %1192
1235:
  %1236 = icmp eq i64 %1111, 0
  br i1 %1236, label %1237, label %1106
1237:
  %1238 = icmp sgt i64 %1082, 1
  br i1 %1238, label %1081, label %1257
1239:
  %1240 = urem i64 %1079, 60
  %1241 = icmp ne i64 %1240, 0
  %1242 = udiv i64 %1079, 60
  %1243 = zext i1 %1241 to i64
  %1244 = add nuw nsw i64 %1242, %1243
  %1245 = icmp eq i64 %1244, 0
  br i1 %1245, label %1257, label %1246
1246:
  %1247 = getelementptr i8, ptr %1, i64 384
  %1248 = getelementptr i8, ptr %1, i64 392
  %1249 = getelementptr i8, ptr %1, i64 96
  %1250 = getelementptr i8, ptr %1, i64 24
  %1251 = getelementptr i8, ptr %1, i64 72
  %1252 = getelementptr i8, ptr %1, i64 88
  %1253 = getelementptr i8, ptr %1, i64 376
  %1254 = getelementptr i8, ptr %1, i64 16
  %1255 = getelementptr i8, ptr %1, i64 312
  %1256 = getelementptr i8, ptr %1, i64 320
  br label %1081
1257:
  store ptr null, ptr %0, align 8
  ret void
}
define internal fastcc void @1(ptr noalias nonnull writeonly %0, ptr readonly %1, i64 %2, i64 %3) nounwind {
  %5 = load i64, ptr %1, align 8
  %6 = getelementptr i8, ptr %1, i64 264
  %7 = load i64, ptr %6, align 8
  %8 = icmp slt i64 %3, 1
  br i1 %8, label %86, label %9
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
  %26 = add i64 %11, -32
  %27 = icmp eq i64 %5, 4
  %28 = getelementptr i8, ptr %1, i64 32
  %29 = getelementptr i8, ptr %1, i64 40
  %30 = icmp eq i64 %22, 0
  %31 = select i1 %16, i1 true, i1 %30
  br label %88
32:
  %33 = mul i64 %11, %90
  %34 = add nsw i64 %33, %2
  %35 = load i64, ptr %12, align 8
  br i1 %14, label %40, label %36
36:
  %37 = add i64 %15, %34
  %38 = inttoptr i64 %37 to ptr
  %39 = load i64, ptr %38, align 8
  br label %40
40:
  %41 = phi i64 [ %39, %36 ], [ -7046029254386353131, %32 ]
  br i1 %31, label %42, label %49
42:
  %43 = phi i64 [ %41, %40 ], [ %73, %51 ]
  %44 = mul i64 %43, -2960836687051489901
  %45 = lshr i64 %44, 49
  %46 = and i64 %45, %7
  %47 = mul i64 %11, %46
  %48 = add nsw i64 %47, %35
  br i1 %23, label %96, label %123
49:
  %50 = add i64 %34, 8
  br label %51
51:
  %52 = phi i64 [ %41, %49 ], [ %73, %51 ]
  %53 = phi i64 [ %22, %49 ], [ %55, %51 ]
  %54 = phi i64 [ 0, %49 ], [ %56, %51 ]
  %55 = add nsw i64 %53, -1
  %56 = add nuw i64 %54, 2
  %57 = shl i64 %54, 3
  %58 = add i64 %57, %34
  %59 = inttoptr i64 %58 to ptr
  %60 = load i64, ptr %59, align 8
  %61 = xor i64 %60, -2960836687051489901
  %62 = add i64 %50, %57
  %63 = inttoptr i64 %62 to ptr
  %64 = load i64, ptr %63, align 8
  %65 = add i64 %54, -7046029254386353131
  %66 = xor i64 %64, %65
  %67 = zext i64 %61 to i128
  %68 = zext i64 %66 to i128
  %69 = mul nuw i128 %68, %67
  %70 = lshr i128 %69, 64
  %71 = xor i128 %70, %69
  %72 = trunc i128 %71 to i64
  %73 = xor i64 %52, %72
  %74 = icmp sgt i64 %53, 1
  br i1 %74, label %51, label %42
75:
  %76 = load i64, ptr %28, align 8
  %77 = mul i64 %11, %89
  %78 = add nsw i64 %77, %2
  %79 = load i64, ptr %29, align 8
  %80 = inttoptr i64 %76 to ptr
  %81 = tail call i64 %80(i64 %34, i64 %78, i64 %79)
  %82 = add nsw i64 %89, 1
  br label %83
83:
  %84 = phi i64 [ %82, %75 ], [ %89, %179 ]
  %85 = icmp eq i64 %91, %3
  br i1 %85, label %86, label %88
86:
  %87 = phi i64 [ 0, %4 ], [ %89, %88 ], [ %84, %83 ]
  store i64 %87, ptr %0, align 8
  ret void
88:
  %89 = phi i64 [ 0, %9 ], [ %84, %83 ]
  %90 = phi i64 [ 0, %9 ], [ %91, %83 ]
  %91 = add nuw nsw i64 %90, 1
  %92 = load i64, ptr %10, align 8
  %93 = inttoptr i64 %92 to ptr
  %94 = load i64, ptr %93, align 8
  %95 = icmp eq i64 %94, 0
  br i1 %95, label %32, label %86
96:
  %97 = add i64 %26, %34
  %98 = add i64 %26, %48
  %99 = inttoptr i64 %97 to ptr
  %100 = load <4 x i64>, ptr %99, align 8
  %101 = inttoptr i64 %98 to ptr
  %102 = load <4 x i64>, ptr %101, align 8
  %103 = icmp ne <4 x i64> %100, %102
  %104 = bitcast <4 x i1> %103 to i4
  %105 = zext i4 %104 to i64
  br i1 %27, label %145, label %106
106:
  %107 = phi i64 [ %119, %106 ], [ %105, %96 ]
  %108 = phi i64 [ %120, %106 ], [ 0, %96 ]
  %109 = shl nsw i64 %108, 3
  %110 = add nsw i64 %109, %34
  %111 = add nsw i64 %109, %48
  %112 = inttoptr i64 %110 to ptr
  %113 = load <4 x i64>, ptr %112, align 8
  %114 = inttoptr i64 %111 to ptr
  %115 = load <4 x i64>, ptr %114, align 8
  %116 = icmp ne <4 x i64> %113, %115
  %117 = bitcast <4 x i1> %116 to i4
  %118 = zext i4 %117 to i64
  %119 = or i64 %107, %118
  %120 = add nuw nsw i64 %108, 4
  %121 = add nuw nsw i64 %108, 8
  %122 = icmp slt i64 %121, %5
  br i1 %122, label %106, label %145
123:
  br i1 %25, label %132, label %124
124:
  %125 = inttoptr i64 %34 to ptr
  %126 = load <2 x i64>, ptr %125, align 8
  %127 = inttoptr i64 %48 to ptr
  %128 = load <2 x i64>, ptr %127, align 8
  %129 = icmp ne <2 x i64> %126, %128
  %130 = bitcast <2 x i1> %129 to i2
  %131 = zext i2 %130 to i64
  br label %132
132:
  %133 = phi i64 [ %131, %124 ], [ 0, %123 ]
  %134 = phi i64 [ 16, %124 ], [ 0, %123 ]
  br i1 %14, label %158, label %135
135:
  %136 = add i64 %134, %34
  %137 = inttoptr i64 %136 to ptr
  %138 = load i64, ptr %137, align 8
  %139 = add i64 %134, %48
  %140 = inttoptr i64 %139 to ptr
  %141 = load i64, ptr %140, align 8
  %142 = icmp ne i64 %138, %141
  %143 = zext i1 %142 to i64
  %144 = or i64 %133, %143
  br label %158
145:
  %146 = phi i64 [ %105, %96 ], [ %119, %106 ]
  br label %147
147:
  %148 = phi i64 [ 0, %145 ], [ %155, %147 ]
  %149 = shl nsw i64 %148, 3
  %150 = add nsw i64 %149, %34
  %151 = add nsw i64 %149, %48
  %152 = inttoptr i64 %151 to ptr
  %153 = inttoptr i64 %150 to ptr
  %154 = load <4 x i64>, ptr %153, align 8
  store <4 x i64> %154, ptr %152, align 8
  %155 = add nuw nsw i64 %148, 4
  %156 = add nuw nsw i64 %148, 8
  %157 = icmp sgt i64 %156, %5
  br i1 %157, label %158, label %147
158:
  %159 = phi i64 [ %144, %135 ], [ %133, %132 ], [ %146, %147 ]
  %160 = phi i64 [ 0, %135 ], [ 0, %132 ], [ %155, %147 ]
  %161 = icmp eq i64 %159, 0
  br i1 %25, label %170, label %162
162:
  %163 = shl nsw i64 %160, 3
  %164 = add nsw i64 %163, %34
  %165 = add nsw i64 %163, %48
  %166 = inttoptr i64 %165 to ptr
  %167 = inttoptr i64 %164 to ptr
  %168 = load <2 x i64>, ptr %167, align 8
  store <2 x i64> %168, ptr %166, align 8
  %169 = add nsw i64 %160, 2
  br label %170
170:
  %171 = phi i64 [ %169, %162 ], [ %160, %158 ]
  br i1 %14, label %179, label %172
172:
  %173 = shl i64 %171, 3
  %174 = add i64 %173, %34
  %175 = inttoptr i64 %174 to ptr
  %176 = load i64, ptr %175, align 8
  %177 = add i64 %173, %48
  %178 = inttoptr i64 %177 to ptr
  store i64 %176, ptr %178, align 8
  br label %179
179:
  br i1 %161, label %83, label %75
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
  %86 = phi i64 [ %44, %30 ], [ %1759, %1757 ]
  %87 = phi i64 [ %42, %30 ], [ %1651, %1757 ]
  br label %88
88:
  %89 = load i64, ptr %45, align 8
  %90 = icmp eq i64 %87, %89
  br i1 %90, label %91, label %142
91:
  %92 = load i64, ptr %13, align 8
  %93 = icmp sgt i64 %92, 1
  br i1 %93, label %1813, label %94
94:
  %95 = load i64, ptr %64, align 8
  %96 = icmp eq i64 %95, 0
  br i1 %96, label %97, label %1813
97:
  %98 = load i64, ptr %47, align 8
  %99 = icmp eq i64 %98, %87
  br i1 %99, label %1813, label %100
100:
  %101 = load i64, ptr %79, align 8
  %102 = load i64, ptr %80, align 8
  %103 = icmp eq i64 %101, %102
  br i1 %103, label %1813, label %104
104:
  %105 = load i64, ptr %81, align 8
  %106 = icmp eq i64 %105, 1024
  br i1 %106, label %1813, label %107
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
  %143 = icmp slt i64 %86, 1
  br i1 %143, label %1813, label %144
144:
  %145 = load i64, ptr %46, align 8
  %146 = inttoptr i64 %145 to ptr
  %147 = load i64, ptr %146, align 8
  %148 = icmp eq i64 %147, 0
  br i1 %148, label %149, label %1813
149:
  %150 = load i64, ptr %47, align 8
  %151 = add i64 %48, %150
  %152 = load i64, ptr %49, align 8
  %153 = icmp sgt i64 %151, %152
  br i1 %153, label %1813, label %154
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
  br i1 %181, label %1813, label %182
182:
  %183 = icmp slt i64 %87, %89
  %184 = select i1 %183, i1 %52, i1 false
  br i1 %184, label %185, label %453
185:
  %186 = phi i64 [ %1802, %1800 ], [ %87, %182 ]
  %187 = phi i64 [ %1801, %1800 ], [ 0, %182 ]
  %188 = phi i64 [ %208, %1800 ], [ 0, %182 ]
  %189 = phi i64 [ %210, %1800 ], [ 0, %182 ]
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
  br i1 %380, label %1766, label %1777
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
  %416 = phi i64 [ %1799, %1798 ], [ %196, %354 ]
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
  br i1 %426, label %1800, label %427
427:
  %428 = urem i64 %425, 24
  %429 = icmp ne i64 %428, 0
  %430 = udiv i64 %425, 24
  %431 = zext i1 %429 to i64
  %432 = add nuw nsw i64 %430, %431
  %433 = icmp eq i64 %432, 0
  br i1 %433, label %1800, label %434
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
  br i1 %443, label %434, label %1800
444:
  %445 = phi i64 [ %201, %198 ], [ %1805, %1800 ]
  %446 = phi i64 [ 4, %198 ], [ 0, %1800 ]
  %447 = phi i64 [ %186, %198 ], [ %1802, %1800 ]
  %448 = phi i64 [ %187, %198 ], [ %1801, %1800 ]
  %449 = phi i64 [ %188, %198 ], [ %208, %1800 ]
  %450 = phi i64 [ %189, %198 ], [ %210, %1800 ]
  %451 = icmp eq i64 %445, 0
  br i1 %451, label %452, label %1813
452:
  br i1 %31, label %454, label %539
453:
  br i1 %31, label %1649, label %539
454:
  %455 = load i64, ptr %0, align 8
  %456 = load i64, ptr %71, align 8
  %457 = load i64, ptr %74, align 8
  %458 = load i64, ptr %75, align 8
  %459 = icmp slt i64 %448, 1
  br i1 %459, label %1649, label %460
460:
  %461 = load i64, ptr %76, align 8
  %462 = add nsw i64 %461, -1
  %463 = icmp slt i64 %461, 2
  %464 = and i64 %462, -9223372036854775807
  %465 = icmp eq i64 %464, 1
  %466 = lshr i64 %462, 1
  %467 = zext i1 %465 to i64
  %468 = add nuw nsw i64 %466, %467
  %469 = and i64 %461, 1
  %470 = icmp eq i64 %469, 0
  %471 = shl i64 %462, 3
  %472 = icmp eq i64 %468, 0
  %473 = select i1 %463, i1 true, i1 %472
  br label %521
474:
  %475 = sub nsw i64 64, %458
  br label %527
476:
  %477 = phi i64 [ -7046029254386353131, %521 ], [ %519, %499 ]
  br i1 %470, label %483, label %478
478:
  %479 = add i64 %526, %471
  %480 = inttoptr i64 %479 to ptr
  %481 = load i64, ptr %480, align 8
  %482 = xor i64 %481, %477
  br label %483
483:
  %484 = phi i64 [ %482, %478 ], [ %477, %476 ]
  %485 = lshr i64 %484, 32
  %486 = xor i64 %485, %484
  %487 = mul i64 %486, -2960836687051489901
  %488 = lshr i64 %487, 32
  %489 = xor i64 %488, %487
  %490 = mul i64 %489, -2960836687051489901
  %491 = lshr i64 %490, 32
  %492 = xor i64 %491, %490
  %493 = or i64 %492, 4294967296
  %494 = add i64 %524, %456
  %495 = inttoptr i64 %494 to ptr
  store i64 %493, ptr %495, align 8
  %496 = icmp eq i64 %448, %523
  br i1 %496, label %474, label %521
497:
  %498 = add i64 %526, 8
  br label %499
499:
  %500 = phi i64 [ -7046029254386353131, %497 ], [ %519, %499 ]
  %501 = phi i64 [ 0, %497 ], [ %504, %499 ]
  %502 = phi i64 [ %468, %497 ], [ %503, %499 ]
  %503 = add nsw i64 %502, -1
  %504 = add nuw i64 %501, 2
  %505 = shl i64 %501, 3
  %506 = add i64 %505, %526
  %507 = inttoptr i64 %506 to ptr
  %508 = load i64, ptr %507, align 8
  %509 = xor i64 %508, -2960836687051489901
  %510 = add i64 %498, %505
  %511 = inttoptr i64 %510 to ptr
  %512 = load i64, ptr %511, align 8
  %513 = xor i64 %512, %500
  %514 = zext i64 %509 to i128
  %515 = zext i64 %513 to i128
  %516 = mul nuw i128 %515, %514
  %517 = lshr i128 %516, 64
  %518 = xor i128 %517, %516
  %519 = trunc i128 %518 to i64
  %520 = icmp sgt i64 %502, 1
  br i1 %520, label %499, label %476
521:
  %522 = phi i64 [ 0, %460 ], [ %523, %483 ]
  %523 = add nuw nsw i64 %522, 1
  %524 = shl i64 %522, 3
  %525 = mul nsw i64 %524, %455
  %526 = add nsw i64 %525, %37
  br i1 %473, label %476, label %497
527:
  %528 = phi i64 [ 0, %474 ], [ %529, %527 ]
  %529 = add nuw nsw i64 %528, 1
  %530 = shl i64 %528, 3
  %531 = add i64 %530, %456
  %532 = inttoptr i64 %531 to ptr
  %533 = load i64, ptr %532, align 8
  %534 = lshr i64 %533, %475
  %535 = shl nsw i64 %534, 6
  %536 = add nsw i64 %535, %457
  %537 = inttoptr i64 %536 to ptr
  tail call void @llvm.prefetch.p0(ptr %537, i32 0, i32 3, i32 1)
  %538 = icmp eq i64 %448, %529
  br i1 %538, label %1649, label %527
539:
  %540 = phi i64 [ 0, %453 ], [ %446, %452 ]
  %541 = phi i64 [ %87, %453 ], [ %447, %452 ]
  %542 = phi i64 [ 0, %453 ], [ %448, %452 ]
  %543 = phi i64 [ 0, %453 ], [ %449, %452 ]
  %544 = phi i64 [ 0, %453 ], [ %450, %452 ]
  %545 = load i64, ptr %70, align 8
  %546 = icmp eq i64 %16, %545
  br i1 %546, label %551, label %547
547:
  %548 = load i64, ptr %66, align 8
  %549 = icmp eq i64 %548, 0
  %550 = select i1 %549, i64 %541, i64 %87
  br label %551
551:
  %552 = phi i64 [ %87, %539 ], [ %550, %547 ]
  %553 = load i64, ptr %0, align 8
  %554 = load i64, ptr %71, align 8
  %555 = load i64, ptr %72, align 8
  %556 = load i64, ptr %73, align 8
  %557 = load i64, ptr %68, align 8
  switch i64 %553, label %1249 [
    i64 1, label %558
    i64 2, label %685
    i64 3, label %852
    i64 4, label %1045
  ]
558:
  %559 = load i64, ptr %53, align 8
  %560 = load i64, ptr %74, align 8
  %561 = load i64, ptr %13, align 8
  %562 = icmp eq i64 %561, 1
  br i1 %562, label %563, label %566
563:
  %564 = load i64, ptr %75, align 8
  %565 = sub nsw i64 64, %564
  br label %566
566:
  %567 = phi i64 [ %565, %563 ], [ 63, %558 ]
  %568 = sub i64 %541, %552
  %569 = icmp slt i64 %568, 1
  br i1 %569, label %570, label %617
570:
  %571 = icmp sgt i64 %542, 0
  br i1 %571, label %633, label %1649
572:
  %573 = icmp eq i64 %683, 0
  br i1 %573, label %614, label %574
574:
  %575 = phi i64 [ %612, %574 ], [ %656, %572 ]
  %576 = phi i64 [ %580, %574 ], [ %683, %572 ]
  %577 = tail call i64 @llvm.cttz.i64(i64 %576, i1 true)
  %578 = add nsw i64 %577, %658
  %579 = add nsw i64 %576, -1
  %580 = and i64 %579, %576
  %581 = shl nsw i64 %578, 3
  %582 = add nsw i64 %581, %37
  %583 = inttoptr i64 %582 to ptr
  %584 = load i64, ptr %583, align 8
  %585 = xor i64 %584, -7046029254386353131
  %586 = lshr i64 %585, 32
  %587 = xor i64 %586, %585
  %588 = mul i64 %587, -2960836687051489901
  %589 = lshr i64 %588, 32
  %590 = xor i64 %589, %588
  %591 = mul i64 %590, -2960836687051489901
  %592 = lshr i64 %591, 32
  %593 = xor i64 %592, %591
  %594 = or i64 %593, 4294967296
  %595 = shl i64 %575, 3
  %596 = add i64 %595, %554
  %597 = inttoptr i64 %596 to ptr
  store i64 %594, ptr %597, align 8
  %598 = lshr i64 %594, %567
  %599 = shl nsw i64 %598, 6
  %600 = add nsw i64 %599, %560
  %601 = inttoptr i64 %600 to ptr
  tail call void @llvm.prefetch.p0(ptr %601, i32 0, i32 3, i32 1)
  %602 = add nsw i64 %595, %37
  %603 = load i64, ptr %583, align 8
  %604 = inttoptr i64 %602 to ptr
  store i64 %603, ptr %604, align 8
  %605 = shl i64 %578, 2
  %606 = add i64 %605, %40
  %607 = inttoptr i64 %606 to ptr
  %608 = load i32, ptr %607, align 4
  %609 = shl i64 %575, 2
  %610 = add i64 %609, %40
  %611 = inttoptr i64 %610 to ptr
  store i32 %608, ptr %611, align 4
  %612 = add nsw i64 %575, 1
  %613 = icmp eq i64 %580, 0
  br i1 %613, label %614, label %574
614:
  %615 = phi i64 [ %656, %572 ], [ %656, %655 ], [ %612, %574 ]
  %616 = icmp samesign ugt i64 %657, 1
  br i1 %616, label %655, label %1649
617:
  %618 = phi i64 [ %620, %617 ], [ %568, %566 ]
  %619 = phi i64 [ %621, %617 ], [ %552, %566 ]
  %620 = add nsw i64 %618, -1
  %621 = add i64 %619, 1
  %622 = shl nsw i64 %619, 3
  %623 = add nsw i64 %622, %559
  %624 = inttoptr i64 %623 to ptr
  %625 = load i64, ptr %624, align 8
  %626 = mul i64 %625, -2960836687051489901
  %627 = lshr i64 %626, 49
  %628 = and i64 %627, %557
  %629 = shl nuw nsw i64 %628, 3
  %630 = add nsw i64 %629, %556
  %631 = inttoptr i64 %630 to ptr
  store i64 %625, ptr %631, align 8
  %632 = icmp samesign ugt i64 %618, 1
  br i1 %632, label %617, label %570
633:
  %634 = phi i64 [ %635, %633 ], [ 0, %570 ]
  %635 = add nuw nsw i64 %634, 1
  %636 = shl i64 %634, 3
  %637 = add nsw i64 %636, %37
  %638 = inttoptr i64 %637 to ptr
  %639 = load i64, ptr %638, align 8
  %640 = mul i64 %639, -2960836687051489901
  %641 = lshr i64 %640, 49
  %642 = and i64 %641, %557
  %643 = shl nuw nsw i64 %642, 3
  %644 = add nsw i64 %643, %556
  %645 = add i64 %636, %555
  %646 = inttoptr i64 %645 to ptr
  store i64 %644, ptr %646, align 8
  %647 = icmp eq i64 %542, %635
  br i1 %647, label %648, label %633
648:
  %649 = urem i64 %542, 60
  %650 = icmp ne i64 %649, 0
  %651 = udiv i64 %542, 60
  %652 = zext i1 %650 to i64
  %653 = add nuw nsw i64 %651, %652
  %654 = icmp eq i64 %653, 0
  br i1 %654, label %1649, label %655
655:
  %656 = phi i64 [ %615, %614 ], [ 0, %648 ]
  %657 = phi i64 [ %659, %614 ], [ %653, %648 ]
  %658 = phi i64 [ %660, %614 ], [ 0, %648 ]
  %659 = add nsw i64 %657, -1
  %660 = add i64 %658, 60
  %661 = tail call i64 @llvm.smin.i64(i64 %660, i64 %542)
  %662 = sub i64 %661, %658
  %663 = icmp slt i64 %662, 1
  br i1 %663, label %614, label %664
664:
  %665 = phi i64 [ %683, %664 ], [ 0, %655 ]
  %666 = phi i64 [ %668, %664 ], [ %662, %655 ]
  %667 = phi i64 [ %669, %664 ], [ %658, %655 ]
  %668 = add nsw i64 %666, -1
  %669 = add i64 %667, 1
  %670 = shl i64 %667, 3
  %671 = add i64 %670, %555
  %672 = inttoptr i64 %671 to ptr
  %673 = load i64, ptr %672, align 8
  %674 = add nsw i64 %670, %37
  %675 = inttoptr i64 %674 to ptr
  %676 = load i64, ptr %675, align 8
  %677 = inttoptr i64 %673 to ptr
  %678 = load i64, ptr %677, align 8
  %679 = icmp ne i64 %676, %678
  %680 = zext i1 %679 to i64
  store i64 %676, ptr %677, align 8
  %681 = sub nsw i64 %667, %658
  %682 = shl nuw i64 %680, %681
  %683 = or i64 %682, %665
  %684 = icmp samesign ugt i64 %666, 1
  br i1 %684, label %664, label %572
685:
  %686 = load i64, ptr %53, align 8
  %687 = load i64, ptr %74, align 8
  %688 = load i64, ptr %13, align 8
  %689 = icmp eq i64 %688, 1
  br i1 %689, label %690, label %693
690:
  %691 = load i64, ptr %75, align 8
  %692 = sub nsw i64 64, %691
  br label %693
693:
  %694 = phi i64 [ %692, %690 ], [ 63, %685 ]
  %695 = sub i64 %541, %552
  %696 = icmp slt i64 %695, 1
  br i1 %696, label %697, label %755
697:
  %698 = icmp sgt i64 %542, 0
  br i1 %698, label %784, label %1649
699:
  %700 = icmp eq i64 %850, 0
  br i1 %700, label %752, label %701
701:
  %702 = phi i64 [ %750, %701 ], [ %820, %699 ]
  %703 = phi i64 [ %722, %701 ], [ %850, %699 ]
  %704 = tail call i64 @llvm.cttz.i64(i64 %703, i1 true)
  %705 = add nsw i64 %704, %822
  %706 = shl nsw i64 %705, 4
  %707 = add nsw i64 %706, %37
  %708 = add i64 %707, 8
  %709 = inttoptr i64 %707 to ptr
  %710 = load i64, ptr %709, align 8
  %711 = xor i64 %710, -2960836687051489901
  %712 = inttoptr i64 %708 to ptr
  %713 = load i64, ptr %712, align 8
  %714 = xor i64 %713, -7046029254386353131
  %715 = zext i64 %711 to i128
  %716 = zext i64 %714 to i128
  %717 = mul nuw i128 %716, %715
  %718 = lshr i128 %717, 64
  %719 = xor i128 %718, %717
  %720 = trunc i128 %719 to i64
  %721 = add nsw i64 %703, -1
  %722 = and i64 %721, %703
  %723 = lshr i64 %720, 32
  %724 = xor i64 %723, %720
  %725 = mul i64 %724, -2960836687051489901
  %726 = lshr i64 %725, 32
  %727 = xor i64 %726, %725
  %728 = mul i64 %727, -2960836687051489901
  %729 = lshr i64 %728, 32
  %730 = xor i64 %729, %728
  %731 = or i64 %730, 4294967296
  %732 = shl i64 %702, 3
  %733 = add i64 %732, %554
  %734 = inttoptr i64 %733 to ptr
  store i64 %731, ptr %734, align 8
  %735 = lshr i64 %731, %694
  %736 = shl nsw i64 %735, 6
  %737 = add nsw i64 %736, %687
  %738 = inttoptr i64 %737 to ptr
  tail call void @llvm.prefetch.p0(ptr %738, i32 0, i32 3, i32 1)
  %739 = shl nsw i64 %702, 4
  %740 = add nsw i64 %739, %37
  %741 = inttoptr i64 %740 to ptr
  %742 = load <2 x i64>, ptr %709, align 8
  store <2 x i64> %742, ptr %741, align 8
  %743 = shl i64 %705, 2
  %744 = add i64 %743, %40
  %745 = inttoptr i64 %744 to ptr
  %746 = load i32, ptr %745, align 4
  %747 = shl i64 %702, 2
  %748 = add i64 %747, %40
  %749 = inttoptr i64 %748 to ptr
  store i32 %746, ptr %749, align 4
  %750 = add nsw i64 %702, 1
  %751 = icmp eq i64 %722, 0
  br i1 %751, label %752, label %701
752:
  %753 = phi i64 [ %820, %699 ], [ %820, %819 ], [ %750, %701 ]
  %754 = icmp samesign ugt i64 %821, 1
  br i1 %754, label %819, label %1649
755:
  %756 = phi i64 [ %774, %755 ], [ %695, %693 ]
  %757 = phi i64 [ %775, %755 ], [ %552, %693 ]
  %758 = shl nsw i64 %757, 4
  %759 = add nsw i64 %758, %686
  %760 = add i64 %759, 8
  %761 = inttoptr i64 %759 to ptr
  %762 = load i64, ptr %761, align 8
  %763 = xor i64 %762, -2960836687051489901
  %764 = inttoptr i64 %760 to ptr
  %765 = load i64, ptr %764, align 8
  %766 = xor i64 %765, -7046029254386353131
  %767 = zext i64 %763 to i128
  %768 = zext i64 %766 to i128
  %769 = mul nuw i128 %768, %767
  %770 = lshr i128 %769, 64
  %771 = xor i128 %770, %769
  %772 = trunc i128 %771 to i64
  %773 = xor i64 %772, -7046029254386353131
  %774 = add nsw i64 %756, -1
  %775 = add i64 %757, 1
  %776 = mul i64 %773, -2960836687051489901
  %777 = lshr i64 %776, 49
  %778 = and i64 %777, %557
  %779 = shl nuw nsw i64 %778, 4
  %780 = add nsw i64 %779, %556
  %781 = inttoptr i64 %780 to ptr
  %782 = load <2 x i64>, ptr %761, align 8
  store <2 x i64> %782, ptr %781, align 8
  %783 = icmp samesign ugt i64 %756, 1
  br i1 %783, label %755, label %697
784:
  %785 = phi i64 [ %802, %784 ], [ 0, %697 ]
  %786 = shl nsw i64 %785, 4
  %787 = add nsw i64 %786, %37
  %788 = add i64 %787, 8
  %789 = inttoptr i64 %787 to ptr
  %790 = load i64, ptr %789, align 8
  %791 = xor i64 %790, -2960836687051489901
  %792 = inttoptr i64 %788 to ptr
  %793 = load i64, ptr %792, align 8
  %794 = xor i64 %793, -7046029254386353131
  %795 = zext i64 %791 to i128
  %796 = zext i64 %794 to i128
  %797 = mul nuw i128 %796, %795
  %798 = lshr i128 %797, 64
  %799 = xor i128 %798, %797
  %800 = trunc i128 %799 to i64
  %801 = xor i64 %800, -7046029254386353131
  %802 = add nuw nsw i64 %785, 1
  %803 = mul i64 %801, -2960836687051489901
  %804 = lshr i64 %803, 49
  %805 = and i64 %804, %557
  %806 = shl nuw nsw i64 %805, 4
  %807 = add nsw i64 %806, %556
  %808 = shl i64 %785, 3
  %809 = add i64 %808, %555
  %810 = inttoptr i64 %809 to ptr
  store i64 %807, ptr %810, align 8
  %811 = icmp eq i64 %542, %802
  br i1 %811, label %812, label %784
812:
  %813 = urem i64 %542, 60
  %814 = icmp ne i64 %813, 0
  %815 = udiv i64 %542, 60
  %816 = zext i1 %814 to i64
  %817 = add nuw nsw i64 %815, %816
  %818 = icmp eq i64 %817, 0
  br i1 %818, label %1649, label %819
819:
  %820 = phi i64 [ %753, %752 ], [ 0, %812 ]
  %821 = phi i64 [ %823, %752 ], [ %817, %812 ]
  %822 = phi i64 [ %824, %752 ], [ 0, %812 ]
  %823 = add nsw i64 %821, -1
  %824 = add i64 %822, 60
  %825 = tail call i64 @llvm.smin.i64(i64 %824, i64 %542)
  %826 = sub i64 %825, %822
  %827 = icmp slt i64 %826, 1
  br i1 %827, label %752, label %828
828:
  %829 = phi i64 [ %850, %828 ], [ 0, %819 ]
  %830 = phi i64 [ %832, %828 ], [ %826, %819 ]
  %831 = phi i64 [ %833, %828 ], [ %822, %819 ]
  %832 = add nsw i64 %830, -1
  %833 = add i64 %831, 1
  %834 = shl i64 %831, 3
  %835 = add i64 %834, %555
  %836 = inttoptr i64 %835 to ptr
  %837 = load i64, ptr %836, align 8
  %838 = shl nsw i64 %831, 4
  %839 = add nsw i64 %838, %37
  %840 = inttoptr i64 %839 to ptr
  %841 = load <2 x i64>, ptr %840, align 8
  %842 = inttoptr i64 %837 to ptr
  %843 = load <2 x i64>, ptr %842, align 8
  %844 = icmp ne <2 x i64> %841, %843
  %845 = bitcast <2 x i1> %844 to i2
  %846 = icmp ne i2 %845, 0
  %847 = zext i1 %846 to i64
  store <2 x i64> %841, ptr %842, align 8
  %848 = sub nsw i64 %831, %822
  %849 = shl nuw i64 %847, %848
  %850 = or i64 %849, %829
  %851 = icmp samesign ugt i64 %830, 1
  br i1 %851, label %828, label %699
852:
  %853 = load i64, ptr %53, align 8
  %854 = load i64, ptr %74, align 8
  %855 = load i64, ptr %13, align 8
  %856 = icmp eq i64 %855, 1
  br i1 %856, label %857, label %860
857:
  %858 = load i64, ptr %75, align 8
  %859 = sub nsw i64 64, %858
  br label %860
860:
  %861 = phi i64 [ %859, %857 ], [ 63, %852 ]
  %862 = sub i64 %541, %552
  %863 = icmp slt i64 %862, 1
  br i1 %863, label %864, label %929
864:
  %865 = icmp sgt i64 %542, 0
  br i1 %865, label %964, label %1649
866:
  %867 = icmp eq i64 %1043, 0
  br i1 %867, label %926, label %868
868:
  %869 = phi i64 [ %924, %868 ], [ %1003, %866 ]
  %870 = phi i64 [ %889, %868 ], [ %1043, %866 ]
  %871 = tail call i64 @llvm.cttz.i64(i64 %870, i1 true)
  %872 = add nsw i64 %871, %1005
  %873 = mul nsw i64 %872, 24
  %874 = add nsw i64 %873, %37
  %875 = add i64 %874, 8
  %876 = inttoptr i64 %874 to ptr
  %877 = load i64, ptr %876, align 8
  %878 = xor i64 %877, -2960836687051489901
  %879 = inttoptr i64 %875 to ptr
  %880 = load i64, ptr %879, align 8
  %881 = xor i64 %880, -7046029254386353131
  %882 = zext i64 %878 to i128
  %883 = zext i64 %881 to i128
  %884 = mul nuw i128 %883, %882
  %885 = lshr i128 %884, 64
  %886 = xor i128 %885, %884
  %887 = trunc i128 %886 to i64
  %888 = add nsw i64 %870, -1
  %889 = and i64 %888, %870
  %890 = add i64 %874, 16
  %891 = inttoptr i64 %890 to ptr
  %892 = load i64, ptr %891, align 8
  %893 = xor i64 %892, %887
  %894 = lshr i64 %893, 32
  %895 = xor i64 %894, %893
  %896 = mul i64 %895, -2960836687051489901
  %897 = lshr i64 %896, 32
  %898 = xor i64 %897, %896
  %899 = mul i64 %898, -2960836687051489901
  %900 = lshr i64 %899, 32
  %901 = xor i64 %900, %899
  %902 = or i64 %901, 4294967296
  %903 = shl i64 %869, 3
  %904 = add i64 %903, %554
  %905 = inttoptr i64 %904 to ptr
  store i64 %902, ptr %905, align 8
  %906 = lshr i64 %902, %861
  %907 = shl nsw i64 %906, 6
  %908 = add nsw i64 %907, %854
  %909 = inttoptr i64 %908 to ptr
  tail call void @llvm.prefetch.p0(ptr %909, i32 0, i32 3, i32 1)
  %910 = mul nsw i64 %869, 24
  %911 = add nsw i64 %910, %37
  %912 = inttoptr i64 %911 to ptr
  %913 = load <2 x i64>, ptr %876, align 8
  store <2 x i64> %913, ptr %912, align 8
  %914 = load i64, ptr %891, align 8
  %915 = add i64 %911, 16
  %916 = inttoptr i64 %915 to ptr
  store i64 %914, ptr %916, align 8
  %917 = shl i64 %872, 2
  %918 = add i64 %917, %40
  %919 = inttoptr i64 %918 to ptr
  %920 = load i32, ptr %919, align 4
  %921 = shl i64 %869, 2
  %922 = add i64 %921, %40
  %923 = inttoptr i64 %922 to ptr
  store i32 %920, ptr %923, align 4
  %924 = add nsw i64 %869, 1
  %925 = icmp eq i64 %889, 0
  br i1 %925, label %926, label %868
926:
  %927 = phi i64 [ %1003, %866 ], [ %1003, %1002 ], [ %924, %868 ]
  %928 = icmp samesign ugt i64 %1004, 1
  br i1 %928, label %1002, label %1649
929:
  %930 = phi i64 [ %951, %929 ], [ %862, %860 ]
  %931 = phi i64 [ %952, %929 ], [ %552, %860 ]
  %932 = mul nsw i64 %931, 24
  %933 = add nsw i64 %932, %853
  %934 = add i64 %933, 16
  %935 = inttoptr i64 %934 to ptr
  %936 = load i64, ptr %935, align 8
  %937 = add i64 %933, 8
  %938 = inttoptr i64 %933 to ptr
  %939 = load i64, ptr %938, align 8
  %940 = xor i64 %939, -2960836687051489901
  %941 = inttoptr i64 %937 to ptr
  %942 = load i64, ptr %941, align 8
  %943 = xor i64 %942, -7046029254386353131
  %944 = zext i64 %940 to i128
  %945 = zext i64 %943 to i128
  %946 = mul nuw i128 %945, %944
  %947 = lshr i128 %946, 64
  %948 = xor i128 %947, %946
  %949 = trunc i128 %948 to i64
  %950 = xor i64 %936, %949
  %951 = add nsw i64 %930, -1
  %952 = add i64 %931, 1
  %953 = mul i64 %950, -2960836687051489901
  %954 = lshr i64 %953, 49
  %955 = and i64 %954, %557
  %956 = mul nuw nsw i64 %955, 24
  %957 = add nsw i64 %956, %556
  %958 = inttoptr i64 %957 to ptr
  %959 = load <2 x i64>, ptr %938, align 8
  store <2 x i64> %959, ptr %958, align 8
  %960 = load i64, ptr %935, align 8
  %961 = add i64 %957, 16
  %962 = inttoptr i64 %961 to ptr
  store i64 %960, ptr %962, align 8
  %963 = icmp samesign ugt i64 %930, 1
  br i1 %963, label %929, label %864
964:
  %965 = phi i64 [ %985, %964 ], [ 0, %864 ]
  %966 = mul nuw nsw i64 %965, 24
  %967 = add nsw i64 %966, %37
  %968 = add i64 %967, 16
  %969 = inttoptr i64 %968 to ptr
  %970 = load i64, ptr %969, align 8
  %971 = add i64 %967, 8
  %972 = inttoptr i64 %967 to ptr
  %973 = load i64, ptr %972, align 8
  %974 = xor i64 %973, -2960836687051489901
  %975 = inttoptr i64 %971 to ptr
  %976 = load i64, ptr %975, align 8
  %977 = xor i64 %976, -7046029254386353131
  %978 = zext i64 %974 to i128
  %979 = zext i64 %977 to i128
  %980 = mul nuw i128 %979, %978
  %981 = lshr i128 %980, 64
  %982 = xor i128 %981, %980
  %983 = trunc i128 %982 to i64
  %984 = xor i64 %970, %983
  %985 = add nuw nsw i64 %965, 1
  %986 = mul i64 %984, -2960836687051489901
  %987 = lshr i64 %986, 49
  %988 = and i64 %987, %557
  %989 = mul nuw nsw i64 %988, 24
  %990 = add nsw i64 %989, %556
  %991 = shl i64 %965, 3
  %992 = add i64 %991, %555
  %993 = inttoptr i64 %992 to ptr
  store i64 %990, ptr %993, align 8
  %994 = icmp eq i64 %542, %985
  br i1 %994, label %995, label %964
995:
  %996 = urem i64 %542, 60
  %997 = icmp ne i64 %996, 0
  %998 = udiv i64 %542, 60
  %999 = zext i1 %997 to i64
  %1000 = add nuw nsw i64 %998, %999
  %1001 = icmp eq i64 %1000, 0
  br i1 %1001, label %1649, label %1002
1002:
  %1003 = phi i64 [ %927, %926 ], [ 0, %995 ]
  %1004 = phi i64 [ %1006, %926 ], [ %1000, %995 ]
  %1005 = phi i64 [ %1007, %926 ], [ 0, %995 ]
  %1006 = add nsw i64 %1004, -1
  %1007 = add i64 %1005, 60
  %1008 = tail call i64 @llvm.smin.i64(i64 %1007, i64 %542)
  %1009 = sub i64 %1008, %1005
  %1010 = icmp slt i64 %1009, 1
  br i1 %1010, label %926, label %1011
1011:
  %1012 = phi i64 [ %1043, %1011 ], [ 0, %1002 ]
  %1013 = phi i64 [ %1015, %1011 ], [ %1009, %1002 ]
  %1014 = phi i64 [ %1016, %1011 ], [ %1005, %1002 ]
  %1015 = add nsw i64 %1013, -1
  %1016 = add i64 %1014, 1
  %1017 = shl i64 %1014, 3
  %1018 = add i64 %1017, %555
  %1019 = inttoptr i64 %1018 to ptr
  %1020 = load i64, ptr %1019, align 8
  %1021 = mul nsw i64 %1014, 24
  %1022 = add nsw i64 %1021, %37
  %1023 = inttoptr i64 %1022 to ptr
  %1024 = load <2 x i64>, ptr %1023, align 8
  %1025 = inttoptr i64 %1020 to ptr
  %1026 = load <2 x i64>, ptr %1025, align 8
  %1027 = icmp ne <2 x i64> %1024, %1026
  %1028 = bitcast <2 x i1> %1027 to i2
  %1029 = add i64 %1022, 16
  %1030 = inttoptr i64 %1029 to ptr
  %1031 = load i64, ptr %1030, align 8
  %1032 = add i64 %1020, 16
  %1033 = inttoptr i64 %1032 to ptr
  %1034 = load i64, ptr %1033, align 8
  %1035 = icmp ne i64 %1031, %1034
  %1036 = zext i1 %1035 to i2
  %1037 = or i2 %1036, %1028
  %1038 = icmp ne i2 %1037, 0
  %1039 = zext i1 %1038 to i64
  store <2 x i64> %1024, ptr %1025, align 8
  %1040 = load i64, ptr %1030, align 8
  store i64 %1040, ptr %1033, align 8
  %1041 = sub nsw i64 %1014, %1005
  %1042 = shl nuw i64 %1039, %1041
  %1043 = or i64 %1042, %1012
  %1044 = icmp samesign ugt i64 %1013, 1
  br i1 %1044, label %1011, label %866
1045:
  %1046 = load i64, ptr %53, align 8
  %1047 = load i64, ptr %74, align 8
  %1048 = load i64, ptr %13, align 8
  %1049 = icmp eq i64 %1048, 1
  br i1 %1049, label %1050, label %1053
1050:
  %1051 = load i64, ptr %75, align 8
  %1052 = sub nsw i64 64, %1051
  br label %1053
1053:
  %1054 = phi i64 [ %1052, %1050 ], [ 63, %1045 ]
  %1055 = sub i64 %541, %552
  %1056 = icmp slt i64 %1055, 1
  br i1 %1056, label %1093, label %1205
1057:
  %1058 = add nsw i64 %1206, -1
  %1059 = add i64 %1207, 1
  %1060 = mul i64 %1091, -2960836687051489901
  %1061 = lshr i64 %1060, 49
  %1062 = and i64 %1061, %557
  %1063 = shl nuw nsw i64 %1062, 5
  %1064 = add nsw i64 %1063, %556
  %1065 = inttoptr i64 %1064 to ptr
  %1066 = inttoptr i64 %1209 to ptr
  %1067 = load <4 x i64>, ptr %1066, align 8
  store <4 x i64> %1067, ptr %1065, align 8
  %1068 = icmp sgt i64 %1206, 1
  br i1 %1068, label %1205, label %1093
1069:
  %1070 = phi i64 [ -7046029254386353131, %1205 ], [ %1091, %1069 ]
  %1071 = phi i64 [ 2, %1205 ], [ %1073, %1069 ]
  %1072 = phi i64 [ 0, %1205 ], [ %1074, %1069 ]
  %1073 = add nsw i64 %1071, -1
  %1074 = add nuw nsw i64 %1072, 2
  %1075 = shl i64 %1072, 3
  %1076 = add i64 %1075, %1209
  %1077 = inttoptr i64 %1076 to ptr
  %1078 = load i64, ptr %1077, align 8
  %1079 = xor i64 %1078, -2960836687051489901
  %1080 = add i64 %1210, %1075
  %1081 = inttoptr i64 %1080 to ptr
  %1082 = load i64, ptr %1081, align 8
  %1083 = add nuw nsw i64 %1072, -7046029254386353131
  %1084 = xor i64 %1082, %1083
  %1085 = zext i64 %1079 to i128
  %1086 = zext i64 %1084 to i128
  %1087 = mul nuw i128 %1086, %1085
  %1088 = lshr i128 %1087, 64
  %1089 = xor i128 %1088, %1087
  %1090 = trunc i128 %1089 to i64
  %1091 = xor i64 %1070, %1090
  %1092 = icmp samesign ugt i64 %1071, 1
  br i1 %1092, label %1069, label %1057
1093:
  %1094 = icmp sgt i64 %542, 0
  br i1 %1094, label %1211, label %1649
1095:
  %1096 = add nuw nsw i64 %1212, 1
  %1097 = mul i64 %1128, -2960836687051489901
  %1098 = lshr i64 %1097, 49
  %1099 = and i64 %1098, %557
  %1100 = shl nuw nsw i64 %1099, 5
  %1101 = add nsw i64 %1100, %556
  %1102 = shl i64 %1212, 3
  %1103 = add i64 %1102, %555
  %1104 = inttoptr i64 %1103 to ptr
  store i64 %1101, ptr %1104, align 8
  %1105 = icmp eq i64 %542, %1096
  br i1 %1105, label %1130, label %1211
1106:
  %1107 = phi i64 [ -7046029254386353131, %1211 ], [ %1128, %1106 ]
  %1108 = phi i64 [ 2, %1211 ], [ %1110, %1106 ]
  %1109 = phi i64 [ 0, %1211 ], [ %1111, %1106 ]
  %1110 = add nsw i64 %1108, -1
  %1111 = add nuw nsw i64 %1109, 2
  %1112 = shl i64 %1109, 3
  %1113 = add i64 %1112, %1214
  %1114 = inttoptr i64 %1113 to ptr
  %1115 = load i64, ptr %1114, align 8
  %1116 = xor i64 %1115, -2960836687051489901
  %1117 = add i64 %1215, %1112
  %1118 = inttoptr i64 %1117 to ptr
  %1119 = load i64, ptr %1118, align 8
  %1120 = add nuw nsw i64 %1109, -7046029254386353131
  %1121 = xor i64 %1119, %1120
  %1122 = zext i64 %1116 to i128
  %1123 = zext i64 %1121 to i128
  %1124 = mul nuw i128 %1123, %1122
  %1125 = lshr i128 %1124, 64
  %1126 = xor i128 %1125, %1124
  %1127 = trunc i128 %1126 to i64
  %1128 = xor i64 %1107, %1127
  %1129 = icmp samesign ugt i64 %1108, 1
  br i1 %1129, label %1106, label %1095
1130:
  %1131 = urem i64 %542, 60
  %1132 = icmp ne i64 %1131, 0
  %1133 = udiv i64 %542, 60
  %1134 = zext i1 %1132 to i64
  %1135 = add nuw nsw i64 %1133, %1134
  %1136 = icmp eq i64 %1135, 0
  br i1 %1136, label %1649, label %1216
1137:
  %1138 = icmp eq i64 %1247, 0
  br i1 %1138, label %1202, label %1139
1139:
  %1140 = phi i64 [ %1178, %1147 ], [ %1217, %1137 ]
  %1141 = phi i64 [ %1149, %1147 ], [ %1247, %1137 ]
  %1142 = tail call i64 @llvm.cttz.i64(i64 %1141, i1 true)
  %1143 = add nsw i64 %1142, %1219
  %1144 = shl nsw i64 %1143, 5
  %1145 = add nsw i64 %1144, %37
  %1146 = add i64 %1145, 8
  br label %1180
1147:
  %1148 = add nsw i64 %1141, -1
  %1149 = and i64 %1148, %1141
  %1150 = lshr i64 %1200, 32
  %1151 = xor i64 %1150, %1200
  %1152 = mul i64 %1151, -2960836687051489901
  %1153 = lshr i64 %1152, 32
  %1154 = xor i64 %1153, %1152
  %1155 = mul i64 %1154, -2960836687051489901
  %1156 = lshr i64 %1155, 32
  %1157 = xor i64 %1156, %1155
  %1158 = or i64 %1157, 4294967296
  %1159 = shl i64 %1140, 3
  %1160 = add i64 %1159, %554
  %1161 = inttoptr i64 %1160 to ptr
  store i64 %1158, ptr %1161, align 8
  %1162 = lshr i64 %1158, %1054
  %1163 = shl nsw i64 %1162, 6
  %1164 = add nsw i64 %1163, %1047
  %1165 = inttoptr i64 %1164 to ptr
  tail call void @llvm.prefetch.p0(ptr %1165, i32 0, i32 3, i32 1)
  %1166 = shl nsw i64 %1140, 5
  %1167 = add nsw i64 %1166, %37
  %1168 = inttoptr i64 %1167 to ptr
  %1169 = inttoptr i64 %1145 to ptr
  %1170 = load <4 x i64>, ptr %1169, align 8
  store <4 x i64> %1170, ptr %1168, align 8
  %1171 = shl i64 %1143, 2
  %1172 = add i64 %1171, %40
  %1173 = inttoptr i64 %1172 to ptr
  %1174 = load i32, ptr %1173, align 4
  %1175 = shl i64 %1140, 2
  %1176 = add i64 %1175, %40
  %1177 = inttoptr i64 %1176 to ptr
  store i32 %1174, ptr %1177, align 4
  %1178 = add nsw i64 %1140, 1
  %1179 = icmp eq i64 %1149, 0
  br i1 %1179, label %1202, label %1139
1180:
  %1181 = phi i64 [ -7046029254386353131, %1139 ], [ %1200, %1180 ]
  %1182 = phi i64 [ 2, %1139 ], [ %1184, %1180 ]
  %1183 = phi i64 [ 0, %1139 ], [ %1185, %1180 ]
  %1184 = add nsw i64 %1182, -1
  %1185 = add nuw nsw i64 %1183, 2
  %1186 = shl i64 %1183, 3
  %1187 = add i64 %1186, %1145
  %1188 = inttoptr i64 %1187 to ptr
  %1189 = load i64, ptr %1188, align 8
  %1190 = xor i64 %1189, -2960836687051489901
  %1191 = add i64 %1146, %1186
  %1192 = inttoptr i64 %1191 to ptr
  %1193 = load i64, ptr %1192, align 8
  %1194 = xor i64 %1193, %1181
  %1195 = zext i64 %1190 to i128
  %1196 = zext i64 %1194 to i128
  %1197 = mul nuw i128 %1196, %1195
  %1198 = lshr i128 %1197, 64
  %1199 = xor i128 %1198, %1197
  %1200 = trunc i128 %1199 to i64
  %1201 = icmp samesign ugt i64 %1182, 1
  br i1 %1201, label %1180, label %1147
1202:
  %1203 = phi i64 [ %1217, %1137 ], [ %1217, %1216 ], [ %1178, %1147 ]
  %1204 = icmp sgt i64 %1218, 1
  br i1 %1204, label %1216, label %1649
1205:
  %1206 = phi i64 [ %1058, %1057 ], [ %1055, %1053 ]
  %1207 = phi i64 [ %1059, %1057 ], [ %552, %1053 ]
  %1208 = shl nsw i64 %1207, 5
  %1209 = add nsw i64 %1208, %1046
  %1210 = add i64 %1209, 8
  br label %1069
1211:
  %1212 = phi i64 [ %1096, %1095 ], [ 0, %1093 ]
  %1213 = shl nsw i64 %1212, 5
  %1214 = add nsw i64 %1213, %37
  %1215 = add i64 %1214, 8
  br label %1106
1216:
  %1217 = phi i64 [ %1203, %1202 ], [ 0, %1130 ]
  %1218 = phi i64 [ %1220, %1202 ], [ %1135, %1130 ]
  %1219 = phi i64 [ %1221, %1202 ], [ 0, %1130 ]
  %1220 = add nsw i64 %1218, -1
  %1221 = add i64 %1219, 60
  %1222 = tail call i64 @llvm.smin.i64(i64 %1221, i64 %542)
  %1223 = sub i64 %1222, %1219
  %1224 = icmp slt i64 %1223, 1
  br i1 %1224, label %1202, label %1225
1225:
  %1226 = phi i64 [ %1247, %1225 ], [ 0, %1216 ]
  %1227 = phi i64 [ %1229, %1225 ], [ %1223, %1216 ]
  %1228 = phi i64 [ %1230, %1225 ], [ %1219, %1216 ]
  %1229 = add nsw i64 %1227, -1
  %1230 = add i64 %1228, 1
  %1231 = shl i64 %1228, 3
  %1232 = add i64 %1231, %555
  %1233 = inttoptr i64 %1232 to ptr
  %1234 = load i64, ptr %1233, align 8
  %1235 = shl nsw i64 %1228, 5
  %1236 = add nsw i64 %1235, %37
  %1237 = inttoptr i64 %1236 to ptr
  %1238 = load <4 x i64>, ptr %1237, align 8
  %1239 = inttoptr i64 %1234 to ptr
  %1240 = load <4 x i64>, ptr %1239, align 8
  %1241 = icmp ne <4 x i64> %1238, %1240
  %1242 = bitcast <4 x i1> %1241 to i4
  %1243 = icmp ne i4 %1242, 0
  %1244 = zext i1 %1243 to i64
  store <4 x i64> %1238, ptr %1239, align 8
  %1245 = sub nsw i64 %1228, %1219
  %1246 = shl nuw i64 %1244, %1245
  %1247 = or i64 %1246, %1226
  %1248 = icmp samesign ugt i64 %1227, 1
  br i1 %1248, label %1225, label %1137
1249:
  %1250 = shl i64 %553, 3
  %1251 = load i64, ptr %53, align 8
  %1252 = load i64, ptr %74, align 8
  %1253 = load i64, ptr %13, align 8
  %1254 = icmp eq i64 %1253, 1
  br i1 %1254, label %1255, label %1258
1255:
  %1256 = load i64, ptr %75, align 8
  %1257 = sub nsw i64 64, %1256
  br label %1258
1258:
  %1259 = phi i64 [ %1257, %1255 ], [ 63, %1249 ]
  %1260 = sub i64 %541, %552
  %1261 = icmp slt i64 %1260, 1
  br i1 %1261, label %1320, label %1262
1262:
  %1263 = and i64 %553, 1
  %1264 = icmp eq i64 %1263, 0
  %1265 = add nsw i64 %1250, -8
  %1266 = icmp slt i64 %553, 2
  %1267 = add nsw i64 %553, -1
  %1268 = and i64 %1267, -9223372036854775807
  %1269 = icmp eq i64 %1268, 1
  %1270 = lshr i64 %1267, 1
  %1271 = zext i1 %1269 to i64
  %1272 = add nuw nsw i64 %1270, %1271
  %1273 = icmp sgt i64 %553, 3
  %1274 = and i64 %553, 2
  %1275 = icmp eq i64 %1274, 0
  br label %1546
1276:
  %1277 = add i64 %1265, %1552
  %1278 = inttoptr i64 %1277 to ptr
  %1279 = load i64, ptr %1278, align 8
  br label %1280
1280:
  %1281 = phi i64 [ %1279, %1276 ], [ -7046029254386353131, %1546 ]
  br i1 %1266, label %1282, label %1294
1282:
  %1283 = mul i64 %1281, -2960836687051489901
  %1284 = lshr i64 %1283, 49
  %1285 = and i64 %1284, %557
  %1286 = mul i64 %1285, %1250
  %1287 = add nsw i64 %1286, %556
  br label %1564
1288:
  %1289 = mul i64 %1318, -2960836687051489901
  %1290 = lshr i64 %1289, 49
  %1291 = and i64 %1290, %557
  %1292 = mul i64 %1291, %1250
  %1293 = add nsw i64 %1292, %556
  br i1 %1273, label %1553, label %1564
1294:
  %1295 = add i64 %1552, 8
  br label %1296
1296:
  %1297 = phi i64 [ %1281, %1294 ], [ %1318, %1296 ]
  %1298 = phi i64 [ %1272, %1294 ], [ %1300, %1296 ]
  %1299 = phi i64 [ 0, %1294 ], [ %1301, %1296 ]
  %1300 = add nsw i64 %1298, -1
  %1301 = add nuw i64 %1299, 2
  %1302 = shl i64 %1299, 3
  %1303 = add i64 %1302, %1552
  %1304 = inttoptr i64 %1303 to ptr
  %1305 = load i64, ptr %1304, align 8
  %1306 = xor i64 %1305, -2960836687051489901
  %1307 = add i64 %1295, %1302
  %1308 = inttoptr i64 %1307 to ptr
  %1309 = load i64, ptr %1308, align 8
  %1310 = add i64 %1299, -7046029254386353131
  %1311 = xor i64 %1309, %1310
  %1312 = zext i64 %1306 to i128
  %1313 = zext i64 %1311 to i128
  %1314 = mul nuw i128 %1313, %1312
  %1315 = lshr i128 %1314, 64
  %1316 = xor i128 %1315, %1314
  %1317 = trunc i128 %1316 to i64
  %1318 = xor i64 %1297, %1317
  %1319 = icmp sgt i64 %1298, 1
  br i1 %1319, label %1296, label %1288
1320:
  %1321 = icmp sgt i64 %542, 0
  br i1 %1321, label %1322, label %1649
1322:
  %1323 = and i64 %553, 1
  %1324 = icmp eq i64 %1323, 0
  %1325 = add nsw i64 %1250, -8
  %1326 = icmp slt i64 %553, 2
  %1327 = add nsw i64 %553, -1
  %1328 = and i64 %1327, -9223372036854775807
  %1329 = icmp eq i64 %1328, 1
  %1330 = lshr i64 %1327, 1
  %1331 = zext i1 %1329 to i64
  %1332 = add nuw nsw i64 %1330, %1331
  %1333 = icmp eq i64 %1332, 0
  %1334 = select i1 %1326, i1 true, i1 %1333
  br label %1586
1335:
  %1336 = add i64 %1325, %1590
  %1337 = inttoptr i64 %1336 to ptr
  %1338 = load i64, ptr %1337, align 8
  br label %1339
1339:
  %1340 = phi i64 [ %1338, %1335 ], [ -7046029254386353131, %1586 ]
  br i1 %1334, label %1341, label %1352
1341:
  %1342 = phi i64 [ %1340, %1339 ], [ %1376, %1354 ]
  %1343 = mul i64 %1342, -2960836687051489901
  %1344 = lshr i64 %1343, 49
  %1345 = and i64 %1344, %557
  %1346 = mul i64 %1345, %1250
  %1347 = add nsw i64 %1346, %556
  %1348 = shl i64 %1587, 3
  %1349 = add i64 %1348, %555
  %1350 = inttoptr i64 %1349 to ptr
  store i64 %1347, ptr %1350, align 8
  %1351 = icmp eq i64 %1588, %542
  br i1 %1351, label %1378, label %1586
1352:
  %1353 = add i64 %1590, 8
  br label %1354
1354:
  %1355 = phi i64 [ %1340, %1352 ], [ %1376, %1354 ]
  %1356 = phi i64 [ %1332, %1352 ], [ %1358, %1354 ]
  %1357 = phi i64 [ 0, %1352 ], [ %1359, %1354 ]
  %1358 = add nsw i64 %1356, -1
  %1359 = add nuw i64 %1357, 2
  %1360 = shl i64 %1357, 3
  %1361 = add i64 %1360, %1590
  %1362 = inttoptr i64 %1361 to ptr
  %1363 = load i64, ptr %1362, align 8
  %1364 = xor i64 %1363, -2960836687051489901
  %1365 = add i64 %1353, %1360
  %1366 = inttoptr i64 %1365 to ptr
  %1367 = load i64, ptr %1366, align 8
  %1368 = add i64 %1357, -7046029254386353131
  %1369 = xor i64 %1367, %1368
  %1370 = zext i64 %1364 to i128
  %1371 = zext i64 %1369 to i128
  %1372 = mul nuw i128 %1371, %1370
  %1373 = lshr i128 %1372, 64
  %1374 = xor i128 %1373, %1372
  %1375 = trunc i128 %1374 to i64
  %1376 = xor i64 %1355, %1375
  %1377 = icmp sgt i64 %1356, 1
  br i1 %1377, label %1354, label %1341
1378:
  %1379 = urem i64 %542, 60
  %1380 = icmp ne i64 %1379, 0
  %1381 = udiv i64 %542, 60
  %1382 = zext i1 %1380 to i64
  %1383 = add nuw nsw i64 %1381, %1382
  %1384 = icmp eq i64 %1383, 0
  br i1 %1384, label %1649, label %1591
1385:
  %1386 = phi i64 [ 0, %1591 ], [ %1544, %1543 ]
  %1387 = phi i64 [ %1383, %1591 ], [ %1389, %1543 ]
  %1388 = phi i64 [ 0, %1591 ], [ %1390, %1543 ]
  %1389 = add nsw i64 %1387, -1
  %1390 = add i64 %1388, 60
  %1391 = tail call i64 @llvm.smin.i64(i64 %1390, i64 %542)
  %1392 = sub i64 %1391, %1388
  %1393 = icmp slt i64 %1392, 1
  br i1 %1393, label %1543, label %1597
1394:
  %1395 = add i64 %1608, %1595
  %1396 = add i64 %1606, %1595
  %1397 = inttoptr i64 %1395 to ptr
  %1398 = load <4 x i64>, ptr %1397, align 8
  %1399 = inttoptr i64 %1396 to ptr
  %1400 = load <4 x i64>, ptr %1399, align 8
  %1401 = icmp ne <4 x i64> %1398, %1400
  %1402 = bitcast <4 x i1> %1401 to i4
  %1403 = zext i4 %1402 to i64
  br label %1404
1404:
  %1405 = phi i64 [ %1403, %1394 ], [ %1417, %1404 ]
  %1406 = phi i64 [ 0, %1394 ], [ %1418, %1404 ]
  %1407 = shl nsw i64 %1406, 3
  %1408 = add nsw i64 %1407, %1608
  %1409 = add nsw i64 %1407, %1606
  %1410 = inttoptr i64 %1408 to ptr
  %1411 = load <4 x i64>, ptr %1410, align 8
  %1412 = inttoptr i64 %1409 to ptr
  %1413 = load <4 x i64>, ptr %1412, align 8
  %1414 = icmp ne <4 x i64> %1411, %1413
  %1415 = bitcast <4 x i1> %1414 to i4
  %1416 = zext i4 %1415 to i64
  %1417 = or i64 %1405, %1416
  %1418 = add nuw nsw i64 %1406, 4
  %1419 = add nuw nsw i64 %1406, 8
  %1420 = icmp slt i64 %1419, %553
  br i1 %1420, label %1404, label %1443
1421:
  br i1 %1594, label %1430, label %1422
1422:
  %1423 = inttoptr i64 %1608 to ptr
  %1424 = load <2 x i64>, ptr %1423, align 8
  %1425 = inttoptr i64 %1606 to ptr
  %1426 = load <2 x i64>, ptr %1425, align 8
  %1427 = icmp ne <2 x i64> %1424, %1426
  %1428 = bitcast <2 x i1> %1427 to i2
  %1429 = zext i2 %1428 to i64
  br label %1430
1430:
  %1431 = phi i64 [ %1429, %1422 ], [ 0, %1421 ]
  %1432 = phi i64 [ 16, %1422 ], [ 0, %1421 ]
  br i1 %1324, label %1454, label %1433
1433:
  %1434 = add i64 %1432, %1608
  %1435 = inttoptr i64 %1434 to ptr
  %1436 = load i64, ptr %1435, align 8
  %1437 = add i64 %1432, %1606
  %1438 = inttoptr i64 %1437 to ptr
  %1439 = load i64, ptr %1438, align 8
  %1440 = icmp ne i64 %1436, %1439
  %1441 = zext i1 %1440 to i64
  %1442 = or i64 %1431, %1441
  br label %1454
1443:
  %1444 = phi i64 [ %1451, %1443 ], [ 0, %1404 ]
  %1445 = shl nsw i64 %1444, 3
  %1446 = add nsw i64 %1445, %1608
  %1447 = add nsw i64 %1445, %1606
  %1448 = inttoptr i64 %1447 to ptr
  %1449 = inttoptr i64 %1446 to ptr
  %1450 = load <4 x i64>, ptr %1449, align 8
  store <4 x i64> %1450, ptr %1448, align 8
  %1451 = add nuw nsw i64 %1444, 4
  %1452 = add nuw nsw i64 %1444, 8
  %1453 = icmp sgt i64 %1452, %553
  br i1 %1453, label %1454, label %1443
1454:
  %1455 = phi i64 [ %1442, %1433 ], [ %1431, %1430 ], [ %1417, %1443 ]
  %1456 = phi i64 [ 0, %1433 ], [ 0, %1430 ], [ %1451, %1443 ]
  %1457 = icmp ne i64 %1455, 0
  %1458 = zext i1 %1457 to i64
  br i1 %1594, label %1467, label %1459
1459:
  %1460 = shl nsw i64 %1456, 3
  %1461 = add nsw i64 %1460, %1608
  %1462 = add nsw i64 %1460, %1606
  %1463 = inttoptr i64 %1462 to ptr
  %1464 = inttoptr i64 %1461 to ptr
  %1465 = load <2 x i64>, ptr %1464, align 8
  store <2 x i64> %1465, ptr %1463, align 8
  %1466 = add nsw i64 %1456, 2
  br label %1467
1467:
  %1468 = phi i64 [ %1466, %1459 ], [ %1456, %1454 ]
  br i1 %1324, label %1476, label %1469
1469:
  %1470 = shl i64 %1468, 3
  %1471 = add i64 %1470, %1608
  %1472 = inttoptr i64 %1471 to ptr
  %1473 = load i64, ptr %1472, align 8
  %1474 = add i64 %1470, %1606
  %1475 = inttoptr i64 %1474 to ptr
  store i64 %1473, ptr %1475, align 8
  br label %1476
1476:
  %1477 = sub nsw i64 %1600, %1388
  %1478 = shl nuw i64 %1458, %1477
  %1479 = or i64 %1478, %1598
  %1480 = icmp samesign ugt i64 %1599, 1
  br i1 %1480, label %1597, label %1481
1481:
  %1482 = icmp eq i64 %1479, 0
  br i1 %1482, label %1543, label %1483
1483:
  %1484 = phi i64 [ %1489, %1639 ], [ %1479, %1481 ]
  %1485 = phi i64 [ %1647, %1639 ], [ %1386, %1481 ]
  %1486 = tail call i64 @llvm.cttz.i64(i64 %1484, i1 true)
  %1487 = add nsw i64 %1486, %1388
  %1488 = add nsw i64 %1484, -1
  %1489 = and i64 %1488, %1484
  %1490 = mul nsw i64 %1487, %1250
  %1491 = add nsw i64 %1490, %37
  br i1 %1334, label %1492, label %1519
1492:
  %1493 = phi i64 [ -7046029254386353131, %1483 ], [ %1541, %1521 ]
  br i1 %1324, label %1499, label %1494
1494:
  %1495 = add i64 %1491, %1596
  %1496 = inttoptr i64 %1495 to ptr
  %1497 = load i64, ptr %1496, align 8
  %1498 = xor i64 %1497, %1493
  br label %1499
1499:
  %1500 = phi i64 [ %1498, %1494 ], [ %1493, %1492 ]
  %1501 = lshr i64 %1500, 32
  %1502 = xor i64 %1501, %1500
  %1503 = mul i64 %1502, -2960836687051489901
  %1504 = lshr i64 %1503, 32
  %1505 = xor i64 %1504, %1503
  %1506 = mul i64 %1505, -2960836687051489901
  %1507 = lshr i64 %1506, 32
  %1508 = xor i64 %1507, %1506
  %1509 = or i64 %1508, 4294967296
  %1510 = shl i64 %1485, 3
  %1511 = add i64 %1510, %554
  %1512 = inttoptr i64 %1511 to ptr
  store i64 %1509, ptr %1512, align 8
  %1513 = lshr i64 %1509, %1259
  %1514 = shl nsw i64 %1513, 6
  %1515 = add nsw i64 %1514, %1252
  %1516 = inttoptr i64 %1515 to ptr
  tail call void @llvm.prefetch.p0(ptr %1516, i32 0, i32 3, i32 1)
  %1517 = mul nsw i64 %1485, %1250
  %1518 = add nsw i64 %1517, %37
  br i1 %1592, label %1609, label %1620
1519:
  %1520 = add i64 %1491, 8
  br label %1521
1521:
  %1522 = phi i64 [ -7046029254386353131, %1519 ], [ %1541, %1521 ]
  %1523 = phi i64 [ %1332, %1519 ], [ %1525, %1521 ]
  %1524 = phi i64 [ 0, %1519 ], [ %1526, %1521 ]
  %1525 = add nsw i64 %1523, -1
  %1526 = add nuw i64 %1524, 2
  %1527 = shl i64 %1524, 3
  %1528 = add i64 %1527, %1491
  %1529 = inttoptr i64 %1528 to ptr
  %1530 = load i64, ptr %1529, align 8
  %1531 = xor i64 %1530, -2960836687051489901
  %1532 = add i64 %1520, %1527
  %1533 = inttoptr i64 %1532 to ptr
  %1534 = load i64, ptr %1533, align 8
  %1535 = xor i64 %1534, %1522
  %1536 = zext i64 %1531 to i128
  %1537 = zext i64 %1535 to i128
  %1538 = mul nuw i128 %1537, %1536
  %1539 = lshr i128 %1538, 64
  %1540 = xor i128 %1539, %1538
  %1541 = trunc i128 %1540 to i64
  %1542 = icmp sgt i64 %1523, 1
  br i1 %1542, label %1521, label %1492
1543:
  %1544 = phi i64 [ %1386, %1481 ], [ %1386, %1385 ], [ %1647, %1639 ]
  %1545 = icmp sgt i64 %1387, 1
  br i1 %1545, label %1385, label %1649
1546:
  %1547 = phi i64 [ %1260, %1262 ], [ %1549, %1584 ]
  %1548 = phi i64 [ %552, %1262 ], [ %1550, %1584 ]
  %1549 = add nsw i64 %1547, -1
  %1550 = add i64 %1548, 1
  %1551 = mul nsw i64 %1548, %1250
  %1552 = add nsw i64 %1551, %1251
  br i1 %1264, label %1280, label %1276
1553:
  %1554 = phi i64 [ %1561, %1553 ], [ 0, %1288 ]
  %1555 = shl nsw i64 %1554, 3
  %1556 = add nsw i64 %1555, %1552
  %1557 = add nsw i64 %1555, %1293
  %1558 = inttoptr i64 %1557 to ptr
  %1559 = inttoptr i64 %1556 to ptr
  %1560 = load <4 x i64>, ptr %1559, align 8
  store <4 x i64> %1560, ptr %1558, align 8
  %1561 = add nuw nsw i64 %1554, 4
  %1562 = add nuw nsw i64 %1554, 8
  %1563 = icmp sgt i64 %1562, %553
  br i1 %1563, label %1564, label %1553
1564:
  %1565 = phi i64 [ %1293, %1288 ], [ %1287, %1282 ], [ %1293, %1553 ]
  %1566 = phi i64 [ 0, %1288 ], [ 0, %1282 ], [ %1561, %1553 ]
  br i1 %1275, label %1575, label %1567
1567:
  %1568 = shl nsw i64 %1566, 3
  %1569 = add nsw i64 %1568, %1552
  %1570 = add nsw i64 %1568, %1565
  %1571 = inttoptr i64 %1570 to ptr
  %1572 = inttoptr i64 %1569 to ptr
  %1573 = load <2 x i64>, ptr %1572, align 8
  store <2 x i64> %1573, ptr %1571, align 8
  %1574 = add nsw i64 %1566, 2
  br label %1575
1575:
  %1576 = phi i64 [ %1574, %1567 ], [ %1566, %1564 ]
  br i1 %1264, label %1584, label %1577
1577:
  %1578 = shl i64 %1576, 3
  %1579 = add i64 %1578, %1552
  %1580 = inttoptr i64 %1579 to ptr
  %1581 = load i64, ptr %1580, align 8
  %1582 = add i64 %1578, %1565
  %1583 = inttoptr i64 %1582 to ptr
  store i64 %1581, ptr %1583, align 8
  br label %1584
1584:
  %1585 = icmp samesign ugt i64 %1547, 1
  br i1 %1585, label %1546, label %1320
1586:
  %1587 = phi i64 [ 0, %1322 ], [ %1588, %1341 ]
  %1588 = add nuw nsw i64 %1587, 1
  %1589 = mul nsw i64 %1587, %1250
  %1590 = add nsw i64 %1589, %37
  br i1 %1324, label %1339, label %1335
1591:
  %1592 = icmp sgt i64 %553, 3
  %1593 = and i64 %553, 2
  %1594 = icmp eq i64 %1593, 0
  %1595 = add i64 %1250, -32
  %1596 = shl i64 %1327, 3
  br label %1385
1597:
  %1598 = phi i64 [ %1479, %1476 ], [ 0, %1385 ]
  %1599 = phi i64 [ %1601, %1476 ], [ %1392, %1385 ]
  %1600 = phi i64 [ %1602, %1476 ], [ %1388, %1385 ]
  %1601 = add nsw i64 %1599, -1
  %1602 = add i64 %1600, 1
  %1603 = shl i64 %1600, 3
  %1604 = add i64 %1603, %555
  %1605 = inttoptr i64 %1604 to ptr
  %1606 = load i64, ptr %1605, align 8
  %1607 = mul nsw i64 %1600, %1250
  %1608 = add nsw i64 %1607, %37
  br i1 %1592, label %1394, label %1421
1609:
  %1610 = phi i64 [ %1617, %1609 ], [ 0, %1499 ]
  %1611 = shl nsw i64 %1610, 3
  %1612 = add nsw i64 %1611, %1491
  %1613 = add nsw i64 %1611, %1518
  %1614 = inttoptr i64 %1613 to ptr
  %1615 = inttoptr i64 %1612 to ptr
  %1616 = load <4 x i64>, ptr %1615, align 8
  store <4 x i64> %1616, ptr %1614, align 8
  %1617 = add nuw nsw i64 %1610, 4
  %1618 = add nuw nsw i64 %1610, 8
  %1619 = icmp sgt i64 %1618, %553
  br i1 %1619, label %1620, label %1609
1620:
  %1621 = phi i64 [ 0, %1499 ], [ %1617, %1609 ]
  br i1 %1594, label %1630, label %1622
1622:
  %1623 = shl nsw i64 %1621, 3
  %1624 = add nsw i64 %1623, %1491
  %1625 = add nsw i64 %1623, %1518
  %1626 = inttoptr i64 %1625 to ptr
  %1627 = inttoptr i64 %1624 to ptr
  %1628 = load <2 x i64>, ptr %1627, align 8
  store <2 x i64> %1628, ptr %1626, align 8
  %1629 = add nsw i64 %1621, 2
  br label %1630
1630:
  %1631 = phi i64 [ %1629, %1622 ], [ %1621, %1620 ]
  br i1 %1324, label %1639, label %1632
1632:
  %1633 = shl i64 %1631, 3
  %1634 = add i64 %1633, %1491
  %1635 = inttoptr i64 %1634 to ptr
  %1636 = load i64, ptr %1635, align 8
  %1637 = add i64 %1633, %1518
  %1638 = inttoptr i64 %1637 to ptr
  store i64 %1636, ptr %1638, align 8
  br label %1639
1639:
  %1640 = shl i64 %1487, 2
  %1641 = add i64 %1640, %40
  %1642 = inttoptr i64 %1641 to ptr
  %1643 = load i32, ptr %1642, align 4
  %1644 = shl i64 %1485, 2
  %1645 = add i64 %1644, %40
  %1646 = inttoptr i64 %1645 to ptr
  store i32 %1643, ptr %1646, align 4
  %1647 = add nsw i64 %1485, 1
  %1648 = icmp eq i64 %1489, 0
  br i1 %1648, label %1543, label %1483
1649:
  %1650 = phi i64 [ %540, %1320 ], [ %540, %926 ], [ 0, %453 ], [ %540, %752 ], [ %446, %527 ], [ %540, %648 ], [ %540, %570 ], [ %540, %812 ], [ %540, %697 ], [ %540, %995 ], [ %540, %864 ], [ %540, %1130 ], [ %540, %1093 ], [ %446, %454 ], [ %540, %1378 ], [ %540, %1543 ], [ %540, %614 ], [ %540, %1202 ]
  %1651 = phi i64 [ %541, %1320 ], [ %541, %926 ], [ %87, %453 ], [ %541, %752 ], [ %447, %527 ], [ %541, %648 ], [ %541, %570 ], [ %541, %812 ], [ %541, %697 ], [ %541, %995 ], [ %541, %864 ], [ %541, %1130 ], [ %541, %1093 ], [ %447, %454 ], [ %541, %1378 ], [ %541, %1543 ], [ %541, %614 ], [ %541, %1202 ]
  %1652 = phi i64 [ %543, %1320 ], [ %543, %926 ], [ 0, %453 ], [ %543, %752 ], [ %449, %527 ], [ %543, %648 ], [ %543, %570 ], [ %543, %812 ], [ %543, %697 ], [ %543, %995 ], [ %543, %864 ], [ %543, %1130 ], [ %543, %1093 ], [ %449, %454 ], [ %543, %1378 ], [ %543, %1543 ], [ %543, %614 ], [ %543, %1202 ]
  %1653 = phi i64 [ %544, %1320 ], [ %544, %926 ], [ 0, %453 ], [ %544, %752 ], [ %450, %527 ], [ %544, %648 ], [ %544, %570 ], [ %544, %812 ], [ %544, %697 ], [ %544, %995 ], [ %544, %864 ], [ %544, %1130 ], [ %544, %1093 ], [ %450, %454 ], [ %544, %1378 ], [ %544, %1543 ], [ %544, %614 ], [ %544, %1202 ]
  %1654 = phi i64 [ 0, %1320 ], [ %927, %926 ], [ 0, %453 ], [ %753, %752 ], [ %448, %527 ], [ 0, %648 ], [ 0, %570 ], [ 0, %812 ], [ 0, %697 ], [ 0, %995 ], [ 0, %864 ], [ 0, %1130 ], [ 0, %1093 ], [ %448, %454 ], [ 0, %1378 ], [ %1544, %1543 ], [ %615, %614 ], [ %1203, %1202 ]
  br i1 %50, label %1655, label %1757
1655:
  %1656 = load i64, ptr %0, align 8
  %1657 = load i64, ptr %71, align 8
  %1658 = load i64, ptr %32, align 8
  %1659 = load i64, ptr %13, align 8
  %1660 = load i64, ptr %11, align 8
  %1661 = mul nsw i64 %1660, 24
  %1662 = add nsw i64 %1661, %1658
  %1663 = inttoptr i64 %1662 to ptr
  %1664 = load i64, ptr %1663, align 8
  %1665 = add i64 %1662, 8
  %1666 = inttoptr i64 %1665 to ptr
  %1667 = load i64, ptr %1666, align 8
  %1668 = icmp slt i64 %1654, 1
  %1669 = add i64 %1662, 16
  %1670 = inttoptr i64 %1669 to ptr
  br i1 %1668, label %1755, label %1671
1671:
  %1672 = shl nsw i64 %1656, 3
  %1673 = icmp sgt i64 %1656, 3
  %1674 = and i64 %1656, 2
  %1675 = icmp eq i64 %1674, 0
  %1676 = and i64 %1656, 1
  %1677 = icmp eq i64 %1676, 0
  br label %1678
1678:
  %1679 = phi i64 [ 0, %1671 ], [ %1680, %1742 ]
  %1680 = add nuw nsw i64 %1679, 1
  %1681 = shl i64 %1679, 3
  %1682 = add i64 %1681, %1657
  %1683 = inttoptr i64 %1682 to ptr
  %1684 = load i64, ptr %1683, align 8
  %1685 = and i64 %1684, 4294967295
  %1686 = mul i64 %1685, %1659
  %1687 = lshr i64 %1686, 32
  %1688 = mul nuw nsw i64 %1687, 24
  %1689 = add nsw i64 %1688, %1658
  %1690 = add i64 %1689, 16
  %1691 = inttoptr i64 %1690 to ptr
  %1692 = load i64, ptr %1691, align 8
  %1693 = load i64, ptr %1670, align 8
  %1694 = shl i64 %1693, 3
  %1695 = add i64 %1694, %1657
  %1696 = inttoptr i64 %1695 to ptr
  store i64 %1684, ptr %1696, align 8
  %1697 = load i64, ptr %75, align 8
  %1698 = sub nsw i64 64, %1697
  %1699 = lshr i64 %1684, %1698
  %1700 = shl nsw i64 %1699, 6
  %1701 = load i64, ptr %74, align 8
  %1702 = icmp eq i64 %1687, %1660
  %1703 = select i1 %1702, i64 %1700, i64 0
  %1704 = add nsw i64 %1703, %1701
  %1705 = inttoptr i64 %1704 to ptr
  tail call void @llvm.prefetch.p0(ptr %1705, i32 0, i32 3, i32 1)
  %1706 = mul nsw i64 %1681, %1656
  %1707 = add nsw i64 %1706, %1664
  %1708 = inttoptr i64 %1689 to ptr
  %1709 = load i64, ptr %1708, align 8
  %1710 = mul nsw i64 %1672, %1692
  %1711 = add nsw i64 %1709, %1710
  br i1 %1673, label %1712, label %1723
1712:
  %1713 = phi i64 [ %1720, %1712 ], [ 0, %1678 ]
  %1714 = shl nsw i64 %1713, 3
  %1715 = add nsw i64 %1714, %1707
  %1716 = add nsw i64 %1714, %1711
  %1717 = inttoptr i64 %1716 to ptr
  %1718 = inttoptr i64 %1715 to ptr
  %1719 = load <4 x i64>, ptr %1718, align 8
  store <4 x i64> %1719, ptr %1717, align 8
  %1720 = add nuw nsw i64 %1713, 4
  %1721 = add nuw nsw i64 %1713, 8
  %1722 = icmp sgt i64 %1721, %1656
  br i1 %1722, label %1723, label %1712
1723:
  %1724 = phi i64 [ 0, %1678 ], [ %1720, %1712 ]
  br i1 %1675, label %1733, label %1725
1725:
  %1726 = shl nsw i64 %1724, 3
  %1727 = add nsw i64 %1726, %1707
  %1728 = add nsw i64 %1726, %1711
  %1729 = inttoptr i64 %1728 to ptr
  %1730 = inttoptr i64 %1727 to ptr
  %1731 = load <2 x i64>, ptr %1730, align 8
  store <2 x i64> %1731, ptr %1729, align 8
  %1732 = add nsw i64 %1724, 2
  br label %1733
1733:
  %1734 = phi i64 [ %1732, %1725 ], [ %1724, %1723 ]
  br i1 %1677, label %1742, label %1735
1735:
  %1736 = shl i64 %1734, 3
  %1737 = add i64 %1736, %1707
  %1738 = inttoptr i64 %1737 to ptr
  %1739 = load i64, ptr %1738, align 8
  %1740 = add i64 %1736, %1711
  %1741 = inttoptr i64 %1740 to ptr
  store i64 %1739, ptr %1741, align 8
  br label %1742
1742:
  %1743 = add i64 %1689, 8
  %1744 = inttoptr i64 %1743 to ptr
  %1745 = load i64, ptr %1744, align 8
  %1746 = shl i64 %1679, 2
  %1747 = add i64 %1746, %1667
  %1748 = inttoptr i64 %1747 to ptr
  %1749 = load i32, ptr %1748, align 4
  %1750 = shl i64 %1692, 2
  %1751 = add i64 %1745, %1750
  %1752 = inttoptr i64 %1751 to ptr
  store i32 %1749, ptr %1752, align 4
  %1753 = add nsw i64 %1692, 1
  store i64 %1753, ptr %1691, align 8
  %1754 = icmp eq i64 %1680, %1654
  br i1 %1754, label %1755, label %1678
1755:
  %1756 = load i64, ptr %1670, align 8
  store i64 0, ptr %1670, align 8
  br label %1757
1757:
  %1758 = phi i64 [ %1756, %1755 ], [ %1654, %1649 ]
  store ptr null, ptr %4, align 8
  call fastcc void @0(ptr %4, ptr %0, i64 %37, i64 %40, i64 %1758)
  %1759 = sub nsw i64 %86, %1653
  %1760 = load i64, ptr %77, align 8
  %1761 = add nsw i64 %1760, %1652
  store i64 %1761, ptr %77, align 8
  %1762 = load i64, ptr %78, align 8
  %1763 = icmp eq i64 %1762, 0
  %1764 = select i1 %1763, i64 %1650, i64 6
  %1765 = icmp eq i64 %1764, 0
  br i1 %1765, label %85, label %1813
1766:
  %1767 = phi i64 [ %1774, %1766 ], [ 0, %372 ]
  %1768 = shl nsw i64 %1767, 3
  %1769 = add nsw i64 %1768, %192
  %1770 = add nsw i64 %1768, %379
  %1771 = inttoptr i64 %1770 to ptr
  %1772 = inttoptr i64 %1769 to ptr
  %1773 = load <4 x i64>, ptr %1772, align 8
  store <4 x i64> %1773, ptr %1771, align 8
  %1774 = add nuw nsw i64 %1767, 4
  %1775 = add nuw nsw i64 %1767, 8
  %1776 = icmp sgt i64 %1775, %360
  br i1 %1776, label %1777, label %1766
1777:
  %1778 = phi i64 [ 0, %372 ], [ %1774, %1766 ]
  %1779 = and i64 %360, 2
  %1780 = icmp eq i64 %1779, 0
  br i1 %1780, label %1789, label %1781
1781:
  %1782 = shl nsw i64 %1778, 3
  %1783 = add nsw i64 %1782, %192
  %1784 = add nsw i64 %1782, %379
  %1785 = inttoptr i64 %1784 to ptr
  %1786 = inttoptr i64 %1783 to ptr
  %1787 = load <2 x i64>, ptr %1786, align 8
  store <2 x i64> %1787, ptr %1785, align 8
  %1788 = add nsw i64 %1778, 2
  br label %1789
1789:
  %1790 = phi i64 [ %1788, %1781 ], [ %1778, %1777 ]
  br i1 %362, label %1798, label %1791
1791:
  %1792 = shl i64 %1790, 3
  %1793 = add i64 %1792, %192
  %1794 = inttoptr i64 %1793 to ptr
  %1795 = load i64, ptr %1794, align 8
  %1796 = add i64 %1792, %379
  %1797 = inttoptr i64 %1796 to ptr
  store i64 %1795, ptr %1797, align 8
  br label %1798
1798:
  store i64 0, ptr %3, align 8
  call fastcc void @1(ptr %3, ptr nonnull %0, i64 %194, i64 %196)
  %1799 = load i64, ptr %3, align 8
  br label %415
1800:
  %1801 = add nsw i64 %416, %187
  %1802 = add nsw i64 %186, 1
  %1803 = load i64, ptr %46, align 8
  %1804 = inttoptr i64 %1803 to ptr
  %1805 = load i64, ptr %1804, align 8
  %1806 = icmp eq i64 %1805, 0
  %1807 = icmp slt i64 %1802, %89
  %1808 = select i1 %1806, i1 %1807, i1 false
  %1809 = icmp slt i64 %1801, %22
  %1810 = select i1 %1808, i1 %1809, i1 false
  %1811 = icmp slt i64 %210, 4096
  %1812 = select i1 %1810, i1 %1811, i1 false
  br i1 %1812, label %185, label %444
1813:
  %1814 = phi i64 [ 2, %91 ], [ 2, %104 ], [ 2, %100 ], [ 2, %97 ], [ 2, %94 ], [ %1764, %1757 ], [ 1, %444 ], [ 1, %144 ], [ 3, %149 ], [ 1, %142 ], [ 5, %174 ]
  %1815 = phi i64 [ %86, %91 ], [ %86, %104 ], [ %86, %100 ], [ %86, %97 ], [ %86, %94 ], [ %1759, %1757 ], [ %86, %444 ], [ %86, %144 ], [ %86, %149 ], [ %86, %142 ], [ %86, %174 ]
  %1816 = phi i64 [ %87, %91 ], [ %87, %104 ], [ %87, %100 ], [ %87, %97 ], [ %87, %94 ], [ %1651, %1757 ], [ %87, %444 ], [ %87, %144 ], [ %87, %149 ], [ %87, %142 ], [ %87, %174 ]
  store i64 %1816, ptr %41, align 8
  store i64 %1815, ptr %43, align 8
  ret i64 %1814
}
define i64 @predecessor(ptr %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = load i64, ptr %0, align 8
  %7 = getelementptr i8, ptr %0, i64 208
  %8 = load i64, ptr %7, align 8
  %9 = getelementptr i8, ptr %0, i64 216
  %10 = load i64, ptr %9, align 8
  %11 = icmp slt i64 %2, 1
  br i1 %11, label %116, label %12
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
  %23 = inttoptr i64 %3 to ptr
  %24 = and i64 %6, 1
  %25 = icmp eq i64 %24, 0
  %26 = add i64 %16, -32
  %27 = add i64 %3, -32
  %28 = add i64 %27, %16
  %29 = inttoptr i64 %28 to ptr
  %30 = icmp eq i64 %6, 4
  br label %102
31:
  %32 = icmp eq i64 %104, %2
  br i1 %32, label %116, label %102
33:
  %34 = load i64, ptr %14, align 8
  %35 = load i64, ptr %15, align 8
  %36 = mul nsw i64 %103, %16
  %37 = add nsw i64 %35, %36
  %38 = load i64, ptr %17, align 8
  %39 = load i64, ptr %18, align 8
  %40 = inttoptr i64 %34 to ptr
  %41 = tail call i64 %40(i64 %37, i64 %8, i64 %10, i64 %38, i64 %39)
  %42 = icmp sgt i64 %41, %10
  br i1 %42, label %43, label %45
43:
  %44 = getelementptr i8, ptr %0, i64 224
  store i64 %41, ptr %44, align 8
  br label %116
45:
  %46 = load i64, ptr %19, align 8
  %47 = icmp eq i64 %46, 0
  br i1 %47, label %50, label %48
48:
  store i64 0, ptr %5, align 8
  call fastcc void @1(ptr %5, ptr nonnull %0, i64 %8, i64 %41)
  %49 = load i64, ptr %5, align 8
  br label %50
50:
  %51 = phi i64 [ %49, %48 ], [ %41, %45 ]
  %52 = tail call i64 @llvm.smax.i64(i64 %51, i64 0)
  br label %53
53:
  %54 = phi i64 [ 0, %50 ], [ %110, %113 ]
  %55 = icmp eq i64 %54, %52
  br i1 %55, label %31, label %109
56:
  %57 = add i64 %26, %112
  %58 = inttoptr i64 %57 to ptr
  %59 = load <4 x i64>, ptr %58, align 8
  %60 = load <4 x i64>, ptr %29, align 8
  %61 = icmp ne <4 x i64> %59, %60
  %62 = bitcast <4 x i1> %61 to i4
  %63 = zext i4 %62 to i64
  br i1 %30, label %113, label %64
64:
  %65 = phi i64 [ %77, %64 ], [ %63, %56 ]
  %66 = phi i64 [ %78, %64 ], [ 0, %56 ]
  %67 = shl nsw i64 %66, 3
  %68 = add nsw i64 %67, %112
  %69 = add nsw i64 %67, %3
  %70 = inttoptr i64 %68 to ptr
  %71 = load <4 x i64>, ptr %70, align 8
  %72 = inttoptr i64 %69 to ptr
  %73 = load <4 x i64>, ptr %72, align 8
  %74 = icmp ne <4 x i64> %71, %73
  %75 = bitcast <4 x i1> %74 to i4
  %76 = zext i4 %75 to i64
  %77 = or i64 %65, %76
  %78 = add nuw nsw i64 %66, 4
  %79 = add nuw nsw i64 %66, 8
  %80 = icmp slt i64 %79, %6
  br i1 %80, label %64, label %113
81:
  br i1 %22, label %89, label %82
82:
  %83 = inttoptr i64 %112 to ptr
  %84 = load <2 x i64>, ptr %83, align 8
  %85 = load <2 x i64>, ptr %23, align 8
  %86 = icmp ne <2 x i64> %84, %85
  %87 = bitcast <2 x i1> %86 to i2
  %88 = zext i2 %87 to i64
  br label %89
89:
  %90 = phi i64 [ %88, %82 ], [ 0, %81 ]
  %91 = phi i64 [ 16, %82 ], [ 0, %81 ]
  br i1 %25, label %113, label %92
92:
  %93 = add i64 %91, %112
  %94 = inttoptr i64 %93 to ptr
  %95 = load i64, ptr %94, align 8
  %96 = add i64 %91, %3
  %97 = inttoptr i64 %96 to ptr
  %98 = load i64, ptr %97, align 8
  %99 = icmp ne i64 %95, %98
  %100 = zext i1 %99 to i64
  %101 = or i64 %90, %100
  br label %113
102:
  %103 = phi i64 [ 0, %12 ], [ %104, %31 ]
  %104 = add nuw nsw i64 %103, 1
  %105 = load i64, ptr %13, align 8
  %106 = inttoptr i64 %105 to ptr
  %107 = load i64, ptr %106, align 8
  %108 = icmp eq i64 %107, 0
  br i1 %108, label %33, label %116
109:
  %110 = add nuw i64 %54, 1
  %111 = mul nsw i64 %54, %16
  %112 = add nsw i64 %111, %8
  br i1 %20, label %56, label %81
113:
  %114 = phi i64 [ %63, %56 ], [ %90, %89 ], [ %101, %92 ], [ %77, %64 ]
  %115 = icmp eq i64 %114, 0
  br i1 %115, label %116, label %53
116:
  %117 = phi i64 [ -1, %4 ], [ -2, %43 ], [ %103, %113 ], [ -1, %102 ], [ -1, %31 ]
  ret i64 %117
}
define i64 @least_predecessor(ptr %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5) nounwind {
  %7 = load i64, ptr %0, align 8
  %8 = getelementptr i8, ptr %0, i64 208
  %9 = load i64, ptr %8, align 8
  %10 = sub i64 %3, %2
  %11 = icmp slt i64 %10, 1
  br i1 %11, label %144, label %12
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
  %26 = inttoptr i64 %4 to ptr
  %27 = and i64 %7, 1
  %28 = icmp eq i64 %27, 0
  %29 = add i64 %14, -32
  %30 = add i64 %4, -32
  %31 = add i64 %30, %14
  %32 = inttoptr i64 %31 to ptr
  %33 = icmp eq i64 %7, 4
  br label %125
34:
  %35 = phi i64 [ 0, %125 ], [ %40, %39 ]
  %36 = icmp eq i64 %35, %15
  br i1 %36, label %121, label %39
37:
  %38 = icmp ult i64 %44, %47
  br i1 %38, label %49, label %121
39:
  %40 = add nuw i64 %35, 1
  %41 = shl i64 %35, 3
  %42 = add i64 %41, %134
  %43 = inttoptr i64 %42 to ptr
  %44 = load i64, ptr %43, align 8
  %45 = add i64 %41, %127
  %46 = inttoptr i64 %45 to ptr
  %47 = load i64, ptr %46, align 8
  %48 = icmp eq i64 %44, %47
  br i1 %48, label %34, label %37
49:
  %50 = load i64, ptr %16, align 8
  %51 = load i64, ptr %17, align 8
  %52 = load i64, ptr %18, align 8
  %53 = load i64, ptr %19, align 8
  %54 = inttoptr i64 %50 to ptr
  %55 = tail call i64 %54(i64 %134, i64 %9, i64 %51, i64 %52, i64 %53)
  %56 = load i64, ptr %17, align 8
  %57 = icmp sgt i64 %55, %56
  br i1 %57, label %58, label %60
58:
  %59 = getelementptr i8, ptr %0, i64 224
  store i64 %55, ptr %59, align 8
  br label %144
60:
  %61 = tail call i64 @llvm.smax.i64(i64 %55, i64 0)
  br label %62
62:
  %63 = phi i64 [ 0, %60 ], [ %136, %141 ]
  %64 = icmp eq i64 %63, %61
  br i1 %64, label %121, label %135
65:
  %66 = load i64, ptr %21, align 8
  %67 = inttoptr i64 %139 to ptr
  %68 = tail call i64 %67(i64 %138, i64 %138, i64 %66)
  br label %69
69:
  %70 = load i64, ptr %22, align 8
  %71 = inttoptr i64 %70 to ptr
  %72 = load i64, ptr %71, align 8
  %73 = icmp eq i64 %72, 0
  br i1 %73, label %74, label %144
74:
  br i1 %23, label %75, label %100
75:
  %76 = add i64 %29, %138
  %77 = inttoptr i64 %76 to ptr
  %78 = load <4 x i64>, ptr %77, align 8
  %79 = load <4 x i64>, ptr %32, align 8
  %80 = icmp ne <4 x i64> %78, %79
  %81 = bitcast <4 x i1> %80 to i4
  %82 = zext i4 %81 to i64
  br i1 %33, label %141, label %83
83:
  %84 = phi i64 [ %96, %83 ], [ %82, %75 ]
  %85 = phi i64 [ %97, %83 ], [ 0, %75 ]
  %86 = shl nsw i64 %85, 3
  %87 = add nsw i64 %86, %138
  %88 = add nsw i64 %86, %4
  %89 = inttoptr i64 %87 to ptr
  %90 = load <4 x i64>, ptr %89, align 8
  %91 = inttoptr i64 %88 to ptr
  %92 = load <4 x i64>, ptr %91, align 8
  %93 = icmp ne <4 x i64> %90, %92
  %94 = bitcast <4 x i1> %93 to i4
  %95 = zext i4 %94 to i64
  %96 = or i64 %84, %95
  %97 = add nuw nsw i64 %85, 4
  %98 = add nuw nsw i64 %85, 8
  %99 = icmp slt i64 %98, %7
  br i1 %99, label %83, label %141
100:
  br i1 %25, label %108, label %101
101:
  %102 = inttoptr i64 %138 to ptr
  %103 = load <2 x i64>, ptr %102, align 8
  %104 = load <2 x i64>, ptr %26, align 8
  %105 = icmp ne <2 x i64> %103, %104
  %106 = bitcast <2 x i1> %105 to i2
  %107 = zext i2 %106 to i64
  br label %108
108:
  %109 = phi i64 [ %107, %101 ], [ 0, %100 ]
  %110 = phi i64 [ 16, %101 ], [ 0, %100 ]
  br i1 %28, label %141, label %111
111:
  %112 = add i64 %110, %138
  %113 = inttoptr i64 %112 to ptr
  %114 = load i64, ptr %113, align 8
  %115 = add i64 %110, %4
  %116 = inttoptr i64 %115 to ptr
  %117 = load i64, ptr %116, align 8
  %118 = icmp ne i64 %114, %117
  %119 = zext i1 %118 to i64
  %120 = or i64 %109, %119
  br label %141
121:
  %122 = phi i64 [ %127, %37 ], [ %134, %141 ], [ %127, %62 ], [ %127, %34 ]
  %123 = phi i64 [ %126, %37 ], [ %129, %141 ], [ %126, %62 ], [ %126, %34 ]
  %124 = icmp sgt i64 %128, 1
  br i1 %124, label %125, label %144
125:
  %126 = phi i64 [ -1, %12 ], [ %123, %121 ]
  %127 = phi i64 [ %5, %12 ], [ %122, %121 ]
  %128 = phi i64 [ %10, %12 ], [ %130, %121 ]
  %129 = phi i64 [ %2, %12 ], [ %131, %121 ]
  %130 = add nsw i64 %128, -1
  %131 = add i64 %129, 1
  %132 = load i64, ptr %13, align 8
  %133 = mul nsw i64 %129, %14
  %134 = add nsw i64 %132, %133
  br label %34
135:
  %136 = add nuw i64 %63, 1
  %137 = mul nsw i64 %63, %14
  %138 = add nsw i64 %137, %9
  %139 = load i64, ptr %20, align 8
  %140 = icmp eq i64 %139, 0
  br i1 %140, label %69, label %65
141:
  %142 = phi i64 [ %82, %75 ], [ %109, %108 ], [ %120, %111 ], [ %96, %83 ]
  %143 = icmp eq i64 %142, 0
  br i1 %143, label %121, label %62
144:
  %145 = phi i64 [ -1, %69 ], [ -2, %58 ], [ -1, %6 ], [ %123, %121 ]
  ret i64 %145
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
  br i1 %14, label %15, label %130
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
  %28 = phi i64 [ %13, %15 ], [ %139, %128 ]
  %29 = load i64, ptr %16, align 8
  %30 = inttoptr i64 %29 to ptr
  %31 = load i64, ptr %30, align 8
  %32 = icmp eq i64 %31, 0
  br i1 %32, label %33, label %142
33:
  %34 = load i64, ptr %17, align 8
  %35 = add nsw i64 %34, %11
  %36 = load i64, ptr %18, align 8
  %37 = icmp sgt i64 %35, %36
  br i1 %37, label %142, label %38
38:
  %39 = sub nsw i64 %9, %28
  %40 = tail call i64 @llvm.smin.i64(i64 %39, i64 %11)
  %41 = load i64, ptr %19, align 8
  %42 = mul nsw i64 %6, %28
  %43 = add nsw i64 %41, %42
  %44 = load i64, ptr %0, align 8
  %45 = load i64, ptr %21, align 8
  %46 = load i64, ptr %22, align 8
  %47 = load i64, ptr %23, align 8
  %48 = icmp slt i64 %40, 1
  br i1 %48, label %133, label %49
49:
  %50 = load i64, ptr %20, align 8
  %51 = add nsw i64 %50, -1
  %52 = icmp slt i64 %50, 2
  %53 = and i64 %51, -9223372036854775807
  %54 = icmp eq i64 %53, 1
  %55 = lshr i64 %51, 1
  %56 = zext i1 %54 to i64
  %57 = add nuw nsw i64 %55, %56
  %58 = and i64 %50, 1
  %59 = icmp eq i64 %58, 0
  %60 = shl i64 %51, 3
  %61 = icmp eq i64 %57, 0
  %62 = select i1 %52, i1 true, i1 %61
  br label %110
63:
  %64 = sub nsw i64 64, %47
  br label %116
65:
  %66 = phi i64 [ -7046029254386353131, %110 ], [ %108, %88 ]
  br i1 %59, label %72, label %67
67:
  %68 = add i64 %115, %60
  %69 = inttoptr i64 %68 to ptr
  %70 = load i64, ptr %69, align 8
  %71 = xor i64 %70, %66
  br label %72
72:
  %73 = phi i64 [ %71, %67 ], [ %66, %65 ]
  %74 = lshr i64 %73, 32
  %75 = xor i64 %74, %73
  %76 = mul i64 %75, -2960836687051489901
  %77 = lshr i64 %76, 32
  %78 = xor i64 %77, %76
  %79 = mul i64 %78, -2960836687051489901
  %80 = lshr i64 %79, 32
  %81 = xor i64 %80, %79
  %82 = or i64 %81, 4294967296
  %83 = add i64 %113, %45
  %84 = inttoptr i64 %83 to ptr
  store i64 %82, ptr %84, align 8
  %85 = icmp eq i64 %40, %112
  br i1 %85, label %63, label %110
86:
  %87 = add i64 %115, 8
  br label %88
88:
  %89 = phi i64 [ -7046029254386353131, %86 ], [ %108, %88 ]
  %90 = phi i64 [ %57, %86 ], [ %92, %88 ]
  %91 = phi i64 [ 0, %86 ], [ %93, %88 ]
  %92 = add nsw i64 %90, -1
  %93 = add nuw i64 %91, 2
  %94 = shl i64 %91, 3
  %95 = add i64 %94, %115
  %96 = inttoptr i64 %95 to ptr
  %97 = load i64, ptr %96, align 8
  %98 = xor i64 %97, -2960836687051489901
  %99 = add i64 %87, %94
  %100 = inttoptr i64 %99 to ptr
  %101 = load i64, ptr %100, align 8
  %102 = xor i64 %101, %89
  %103 = zext i64 %98 to i128
  %104 = zext i64 %102 to i128
  %105 = mul nuw i128 %104, %103
  %106 = lshr i128 %105, 64
  %107 = xor i128 %106, %105
  %108 = trunc i128 %107 to i64
  %109 = icmp sgt i64 %90, 1
  br i1 %109, label %88, label %65
110:
  %111 = phi i64 [ 0, %49 ], [ %112, %72 ]
  %112 = add nuw nsw i64 %111, 1
  %113 = shl i64 %111, 3
  %114 = mul nsw i64 %113, %44
  %115 = add nsw i64 %114, %43
  br i1 %62, label %65, label %86
116:
  %117 = phi i64 [ 0, %63 ], [ %118, %116 ]
  %118 = add nuw nsw i64 %117, 1
  %119 = shl i64 %117, 3
  %120 = add i64 %119, %45
  %121 = inttoptr i64 %120 to ptr
  %122 = load i64, ptr %121, align 8
  %123 = lshr i64 %122, %64
  %124 = shl nsw i64 %123, 6
  %125 = add nsw i64 %124, %46
  %126 = inttoptr i64 %125 to ptr
  tail call void @llvm.prefetch.p0(ptr %126, i32 0, i32 3, i32 1)
  %127 = icmp eq i64 %40, %118
  br i1 %127, label %131, label %116
128:
  %129 = icmp slt i64 %139, %9
  br i1 %129, label %27, label %130
130:
  store i64 0, ptr %8, align 8
  store i64 0, ptr %12, align 8
  br label %142
131:
  %132 = load i64, ptr %12, align 8
  br label %133
133:
  %134 = phi i64 [ %132, %131 ], [ %28, %38 ]
  %135 = load i64, ptr %25, align 8
  %136 = shl nsw i64 %134, 2
  %137 = add nsw i64 %136, %135
  call fastcc void @0(ptr %4, ptr nonnull %0, i64 %43, i64 %137, i64 %40)
  %138 = load i64, ptr %12, align 8
  %139 = add nsw i64 %138, %40
  store i64 %139, ptr %12, align 8
  %140 = load i64, ptr %26, align 8
  %141 = icmp eq i64 %140, 0
  br i1 %141, label %128, label %142
142:
  %143 = phi i64 [ 0, %130 ], [ 6, %133 ], [ 1, %27 ], [ 3, %33 ]
  ret i64 %143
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
declare i8 @llvm.cttz.i8(i8, i1 immarg)
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.smin.i64(i64, i64)
