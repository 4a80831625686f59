; made from 63ac2d557d17ae1e2acbcc1c517a7d0e8cf1c132c96e1562f6daa7ab86290f5e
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
  %86 = phi i64 [ %44, %30 ], [ %1750, %1748 ]
  %87 = phi i64 [ %42, %30 ], [ %1642, %1748 ]
  br label %88
88:
  %89 = load i64, ptr %45, align 8
  %90 = icmp eq i64 %87, %89
  br i1 %90, label %91, label %142
91:
  %92 = load i64, ptr %13, align 8
  %93 = icmp sgt i64 %92, 1
  br i1 %93, label %1804, label %94
94:
  %95 = load i64, ptr %64, align 8
  %96 = icmp eq i64 %95, 0
  br i1 %96, label %97, label %1804
97:
  %98 = load i64, ptr %47, align 8
  %99 = icmp eq i64 %98, %87
  br i1 %99, label %1804, label %100
100:
  %101 = load i64, ptr %79, align 8
  %102 = load i64, ptr %80, align 8
  %103 = icmp eq i64 %101, %102
  br i1 %103, label %1804, label %104
104:
  %105 = load i64, ptr %81, align 8
  %106 = icmp eq i64 %105, 1024
  br i1 %106, label %1804, label %107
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
  br i1 %143, label %1804, label %144
144:
  %145 = load i64, ptr %46, align 8
  %146 = inttoptr i64 %145 to ptr
  %147 = load i64, ptr %146, align 8
  %148 = icmp eq i64 %147, 0
  br i1 %148, label %149, label %1804
149:
  %150 = load i64, ptr %47, align 8
  %151 = add i64 %48, %150
  %152 = load i64, ptr %49, align 8
  %153 = icmp sgt i64 %151, %152
  br i1 %153, label %1804, label %154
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
  br i1 %181, label %1804, label %182
182:
  %183 = icmp slt i64 %87, %89
  %184 = select i1 %183, i1 %52, i1 false
  br i1 %184, label %185, label %453
185:
  %186 = phi i64 [ %1793, %1791 ], [ %87, %182 ]
  %187 = phi i64 [ %1792, %1791 ], [ 0, %182 ]
  %188 = phi i64 [ %208, %1791 ], [ 0, %182 ]
  %189 = phi i64 [ %210, %1791 ], [ 0, %182 ]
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
  br i1 %380, label %1757, label %1768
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
  %416 = phi i64 [ %1790, %1789 ], [ %196, %354 ]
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
  br i1 %426, label %1791, label %427
427:
  %428 = urem i64 %425, 24
  %429 = icmp ne i64 %428, 0
  %430 = udiv i64 %425, 24
  %431 = zext i1 %429 to i64
  %432 = add nuw nsw i64 %430, %431
  %433 = icmp eq i64 %432, 0
  br i1 %433, label %1791, label %434
434:
  %435 = phi i64 [ %438, %434 ], [ 24, %427 ]
  %436 = phi i64 [ %437, %434 ], [ %432, %427 ]
  %437 = add nsw i64 %436, -1
  %438 = add i64 %435, 24
  %439 = add nsw i64 %435, %187
  %440 = shl i64 %439, 2
  %441 = add i64 %440, %40
  %442 = inttoptr i64 %441 to ptr
  store <24 x i32> %421, ptr %442, align 4
  %443 = icmp samesign ugt i64 %436, 1
  br i1 %443, label %434, label %1791
444:
  %445 = phi i64 [ %201, %198 ], [ %1796, %1791 ]
  %446 = phi i64 [ 4, %198 ], [ 0, %1791 ]
  %447 = phi i64 [ %186, %198 ], [ %1793, %1791 ]
  %448 = phi i64 [ %187, %198 ], [ %1792, %1791 ]
  %449 = phi i64 [ %188, %198 ], [ %208, %1791 ]
  %450 = phi i64 [ %189, %198 ], [ %210, %1791 ]
  %451 = icmp eq i64 %445, 0
  br i1 %451, label %452, label %1804
452:
  br i1 %31, label %454, label %530
453:
  br i1 %31, label %1640, label %530
454:
  %455 = load i64, ptr %0, align 8
  %456 = load i64, ptr %71, align 8
  %457 = load i64, ptr %74, align 8
  %458 = icmp slt i64 %448, 1
  br i1 %458, label %1640, label %459
459:
  %460 = load i64, ptr %75, align 8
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
  %472 = sub nsw i64 64, %460
  %473 = icmp eq i64 %468, 0
  %474 = select i1 %463, i1 true, i1 %473
  br label %524
475:
  %476 = phi i64 [ -7046029254386353131, %524 ], [ %522, %502 ]
  br i1 %470, label %482, label %477
477:
  %478 = add i64 %529, %471
  %479 = inttoptr i64 %478 to ptr
  %480 = load i64, ptr %479, align 8
  %481 = xor i64 %480, %476
  br label %482
482:
  %483 = phi i64 [ %481, %477 ], [ %476, %475 ]
  %484 = lshr i64 %483, 32
  %485 = xor i64 %484, %483
  %486 = mul i64 %485, -2960836687051489901
  %487 = lshr i64 %486, 32
  %488 = xor i64 %487, %486
  %489 = mul i64 %488, -2960836687051489901
  %490 = lshr i64 %489, 32
  %491 = xor i64 %490, %489
  %492 = or i64 %491, 4294967296
  %493 = add i64 %527, %456
  %494 = inttoptr i64 %493 to ptr
  store i64 %492, ptr %494, align 8
  %495 = lshr i64 %492, %472
  %496 = shl nsw i64 %495, 6
  %497 = add nsw i64 %496, %457
  %498 = inttoptr i64 %497 to ptr
  tail call void @llvm.prefetch.p0(ptr %498, i32 0, i32 3, i32 1)
  %499 = icmp eq i64 %526, %448
  br i1 %499, label %1640, label %524
500:
  %501 = add i64 %529, 8
  br label %502
502:
  %503 = phi i64 [ -7046029254386353131, %500 ], [ %522, %502 ]
  %504 = phi i64 [ 0, %500 ], [ %507, %502 ]
  %505 = phi i64 [ %468, %500 ], [ %506, %502 ]
  %506 = add nsw i64 %505, -1
  %507 = add nuw i64 %504, 2
  %508 = shl i64 %504, 3
  %509 = add i64 %508, %529
  %510 = inttoptr i64 %509 to ptr
  %511 = load i64, ptr %510, align 8
  %512 = xor i64 %511, -2960836687051489901
  %513 = add i64 %501, %508
  %514 = inttoptr i64 %513 to ptr
  %515 = load i64, ptr %514, align 8
  %516 = xor i64 %515, %503
  %517 = zext i64 %512 to i128
  %518 = zext i64 %516 to i128
  %519 = mul nuw i128 %518, %517
  %520 = lshr i128 %519, 64
  %521 = xor i128 %520, %519
  %522 = trunc i128 %521 to i64
  %523 = icmp sgt i64 %505, 1
  br i1 %523, label %502, label %475
524:
  %525 = phi i64 [ 0, %459 ], [ %526, %482 ]
  %526 = add nuw nsw i64 %525, 1
  %527 = shl i64 %525, 3
  %528 = mul nsw i64 %527, %455
  %529 = add nsw i64 %528, %37
  br i1 %474, label %475, label %500
530:
  %531 = phi i64 [ 0, %453 ], [ %446, %452 ]
  %532 = phi i64 [ %87, %453 ], [ %447, %452 ]
  %533 = phi i64 [ 0, %453 ], [ %448, %452 ]
  %534 = phi i64 [ 0, %453 ], [ %449, %452 ]
  %535 = phi i64 [ 0, %453 ], [ %450, %452 ]
  %536 = load i64, ptr %70, align 8
  %537 = icmp eq i64 %16, %536
  br i1 %537, label %542, label %538
538:
  %539 = load i64, ptr %66, align 8
  %540 = icmp eq i64 %539, 0
  %541 = select i1 %540, i64 %532, i64 %87
  br label %542
542:
  %543 = phi i64 [ %87, %530 ], [ %541, %538 ]
  %544 = load i64, ptr %0, align 8
  %545 = load i64, ptr %71, align 8
  %546 = load i64, ptr %72, align 8
  %547 = load i64, ptr %73, align 8
  %548 = load i64, ptr %68, align 8
  switch i64 %544, label %1240 [
    i64 1, label %549
    i64 2, label %676
    i64 3, label %843
    i64 4, label %1036
  ]
549:
  %550 = load i64, ptr %53, align 8
  %551 = load i64, ptr %74, align 8
  %552 = load i64, ptr %13, align 8
  %553 = icmp eq i64 %552, 1
  br i1 %553, label %554, label %557
554:
  %555 = load i64, ptr %75, align 8
  %556 = sub nsw i64 64, %555
  br label %557
557:
  %558 = phi i64 [ %556, %554 ], [ 63, %549 ]
  %559 = sub i64 %532, %543
  %560 = icmp slt i64 %559, 1
  br i1 %560, label %561, label %608
561:
  %562 = icmp sgt i64 %533, 0
  br i1 %562, label %624, label %1640
563:
  %564 = icmp eq i64 %674, 0
  br i1 %564, label %605, label %565
565:
  %566 = phi i64 [ %603, %565 ], [ %647, %563 ]
  %567 = phi i64 [ %571, %565 ], [ %674, %563 ]
  %568 = tail call i64 @llvm.cttz.i64(i64 %567, i1 true)
  %569 = add nsw i64 %568, %649
  %570 = add nsw i64 %567, -1
  %571 = and i64 %570, %567
  %572 = shl nsw i64 %569, 3
  %573 = add nsw i64 %572, %37
  %574 = inttoptr i64 %573 to ptr
  %575 = load i64, ptr %574, align 8
  %576 = xor i64 %575, -7046029254386353131
  %577 = lshr i64 %576, 32
  %578 = xor i64 %577, %576
  %579 = mul i64 %578, -2960836687051489901
  %580 = lshr i64 %579, 32
  %581 = xor i64 %580, %579
  %582 = mul i64 %581, -2960836687051489901
  %583 = lshr i64 %582, 32
  %584 = xor i64 %583, %582
  %585 = or i64 %584, 4294967296
  %586 = shl i64 %566, 3
  %587 = add i64 %586, %545
  %588 = inttoptr i64 %587 to ptr
  store i64 %585, ptr %588, align 8
  %589 = lshr i64 %585, %558
  %590 = shl nsw i64 %589, 6
  %591 = add nsw i64 %590, %551
  %592 = inttoptr i64 %591 to ptr
  tail call void @llvm.prefetch.p0(ptr %592, i32 0, i32 3, i32 1)
  %593 = add nsw i64 %586, %37
  %594 = load i64, ptr %574, align 8
  %595 = inttoptr i64 %593 to ptr
  store i64 %594, ptr %595, align 8
  %596 = shl i64 %569, 2
  %597 = add i64 %596, %40
  %598 = inttoptr i64 %597 to ptr
  %599 = load i32, ptr %598, align 4
  %600 = shl i64 %566, 2
  %601 = add i64 %600, %40
  %602 = inttoptr i64 %601 to ptr
  store i32 %599, ptr %602, align 4
  %603 = add nsw i64 %566, 1
  %604 = icmp eq i64 %571, 0
  br i1 %604, label %605, label %565
605:
  %606 = phi i64 [ %647, %563 ], [ %647, %646 ], [ %603, %565 ]
  %607 = icmp samesign ugt i64 %648, 1
  br i1 %607, label %646, label %1640
608:
  %609 = phi i64 [ %611, %608 ], [ %559, %557 ]
  %610 = phi i64 [ %612, %608 ], [ %543, %557 ]
  %611 = add nsw i64 %609, -1
  %612 = add i64 %610, 1
  %613 = shl nsw i64 %610, 3
  %614 = add nsw i64 %613, %550
  %615 = inttoptr i64 %614 to ptr
  %616 = load i64, ptr %615, align 8
  %617 = mul i64 %616, -2960836687051489901
  %618 = lshr i64 %617, 49
  %619 = and i64 %618, %548
  %620 = shl nuw nsw i64 %619, 3
  %621 = add nsw i64 %620, %547
  %622 = inttoptr i64 %621 to ptr
  store i64 %616, ptr %622, align 8
  %623 = icmp samesign ugt i64 %609, 1
  br i1 %623, label %608, label %561
624:
  %625 = phi i64 [ %626, %624 ], [ 0, %561 ]
  %626 = add nuw nsw i64 %625, 1
  %627 = shl i64 %625, 3
  %628 = add nsw i64 %627, %37
  %629 = inttoptr i64 %628 to ptr
  %630 = load i64, ptr %629, align 8
  %631 = mul i64 %630, -2960836687051489901
  %632 = lshr i64 %631, 49
  %633 = and i64 %632, %548
  %634 = shl nuw nsw i64 %633, 3
  %635 = add nsw i64 %634, %547
  %636 = add i64 %627, %546
  %637 = inttoptr i64 %636 to ptr
  store i64 %635, ptr %637, align 8
  %638 = icmp eq i64 %533, %626
  br i1 %638, label %639, label %624
639:
  %640 = urem i64 %533, 60
  %641 = icmp ne i64 %640, 0
  %642 = udiv i64 %533, 60
  %643 = zext i1 %641 to i64
  %644 = add nuw nsw i64 %642, %643
  %645 = icmp eq i64 %644, 0
  br i1 %645, label %1640, label %646
646:
  %647 = phi i64 [ %606, %605 ], [ 0, %639 ]
  %648 = phi i64 [ %650, %605 ], [ %644, %639 ]
  %649 = phi i64 [ %651, %605 ], [ 0, %639 ]
  %650 = add nsw i64 %648, -1
  %651 = add i64 %649, 60
  %652 = tail call i64 @llvm.smin.i64(i64 %651, i64 %533)
  %653 = sub i64 %652, %649
  %654 = icmp slt i64 %653, 1
  br i1 %654, label %605, label %655
655:
  %656 = phi i64 [ %674, %655 ], [ 0, %646 ]
  %657 = phi i64 [ %659, %655 ], [ %653, %646 ]
  %658 = phi i64 [ %660, %655 ], [ %649, %646 ]
  %659 = add nsw i64 %657, -1
  %660 = add i64 %658, 1
  %661 = shl i64 %658, 3
  %662 = add i64 %661, %546
  %663 = inttoptr i64 %662 to ptr
  %664 = load i64, ptr %663, align 8
  %665 = add nsw i64 %661, %37
  %666 = inttoptr i64 %665 to ptr
  %667 = load i64, ptr %666, align 8
  %668 = inttoptr i64 %664 to ptr
  %669 = load i64, ptr %668, align 8
  %670 = icmp ne i64 %667, %669
  %671 = zext i1 %670 to i64
  store i64 %667, ptr %668, align 8
  %672 = sub nsw i64 %658, %649
  %673 = shl nuw i64 %671, %672
  %674 = or i64 %673, %656
  %675 = icmp samesign ugt i64 %657, 1
  br i1 %675, label %655, label %563
676:
  %677 = load i64, ptr %53, align 8
  %678 = load i64, ptr %74, align 8
  %679 = load i64, ptr %13, align 8
  %680 = icmp eq i64 %679, 1
  br i1 %680, label %681, label %684
681:
  %682 = load i64, ptr %75, align 8
  %683 = sub nsw i64 64, %682
  br label %684
684:
  %685 = phi i64 [ %683, %681 ], [ 63, %676 ]
  %686 = sub i64 %532, %543
  %687 = icmp slt i64 %686, 1
  br i1 %687, label %688, label %746
688:
  %689 = icmp sgt i64 %533, 0
  br i1 %689, label %775, label %1640
690:
  %691 = icmp eq i64 %841, 0
  br i1 %691, label %743, label %692
692:
  %693 = phi i64 [ %741, %692 ], [ %811, %690 ]
  %694 = phi i64 [ %713, %692 ], [ %841, %690 ]
  %695 = tail call i64 @llvm.cttz.i64(i64 %694, i1 true)
  %696 = add nsw i64 %695, %813
  %697 = shl nsw i64 %696, 4
  %698 = add nsw i64 %697, %37
  %699 = add i64 %698, 8
  %700 = inttoptr i64 %698 to ptr
  %701 = load i64, ptr %700, align 8
  %702 = xor i64 %701, -2960836687051489901
  %703 = inttoptr i64 %699 to ptr
  %704 = load i64, ptr %703, align 8
  %705 = xor i64 %704, -7046029254386353131
  %706 = zext i64 %702 to i128
  %707 = zext i64 %705 to i128
  %708 = mul nuw i128 %707, %706
  %709 = lshr i128 %708, 64
  %710 = xor i128 %709, %708
  %711 = trunc i128 %710 to i64
  %712 = add nsw i64 %694, -1
  %713 = and i64 %712, %694
  %714 = lshr i64 %711, 32
  %715 = xor i64 %714, %711
  %716 = mul i64 %715, -2960836687051489901
  %717 = lshr i64 %716, 32
  %718 = xor i64 %717, %716
  %719 = mul i64 %718, -2960836687051489901
  %720 = lshr i64 %719, 32
  %721 = xor i64 %720, %719
  %722 = or i64 %721, 4294967296
  %723 = shl i64 %693, 3
  %724 = add i64 %723, %545
  %725 = inttoptr i64 %724 to ptr
  store i64 %722, ptr %725, align 8
  %726 = lshr i64 %722, %685
  %727 = shl nsw i64 %726, 6
  %728 = add nsw i64 %727, %678
  %729 = inttoptr i64 %728 to ptr
  tail call void @llvm.prefetch.p0(ptr %729, i32 0, i32 3, i32 1)
  %730 = shl nsw i64 %693, 4
  %731 = add nsw i64 %730, %37
  %732 = inttoptr i64 %731 to ptr
  %733 = load <2 x i64>, ptr %700, align 8
  store <2 x i64> %733, ptr %732, align 8
  %734 = shl i64 %696, 2
  %735 = add i64 %734, %40
  %736 = inttoptr i64 %735 to ptr
  %737 = load i32, ptr %736, align 4
  %738 = shl i64 %693, 2
  %739 = add i64 %738, %40
  %740 = inttoptr i64 %739 to ptr
  store i32 %737, ptr %740, align 4
  %741 = add nsw i64 %693, 1
  %742 = icmp eq i64 %713, 0
  br i1 %742, label %743, label %692
743:
  %744 = phi i64 [ %811, %690 ], [ %811, %810 ], [ %741, %692 ]
  %745 = icmp samesign ugt i64 %812, 1
  br i1 %745, label %810, label %1640
746:
  %747 = phi i64 [ %765, %746 ], [ %686, %684 ]
  %748 = phi i64 [ %766, %746 ], [ %543, %684 ]
  %749 = shl nsw i64 %748, 4
  %750 = add nsw i64 %749, %677
  %751 = add i64 %750, 8
  %752 = inttoptr i64 %750 to ptr
  %753 = load i64, ptr %752, align 8
  %754 = xor i64 %753, -2960836687051489901
  %755 = inttoptr i64 %751 to ptr
  %756 = load i64, ptr %755, align 8
  %757 = xor i64 %756, -7046029254386353131
  %758 = zext i64 %754 to i128
  %759 = zext i64 %757 to i128
  %760 = mul nuw i128 %759, %758
  %761 = lshr i128 %760, 64
  %762 = xor i128 %761, %760
  %763 = trunc i128 %762 to i64
  %764 = xor i64 %763, -7046029254386353131
  %765 = add nsw i64 %747, -1
  %766 = add i64 %748, 1
  %767 = mul i64 %764, -2960836687051489901
  %768 = lshr i64 %767, 49
  %769 = and i64 %768, %548
  %770 = shl nuw nsw i64 %769, 4
  %771 = add nsw i64 %770, %547
  %772 = inttoptr i64 %771 to ptr
  %773 = load <2 x i64>, ptr %752, align 8
  store <2 x i64> %773, ptr %772, align 8
  %774 = icmp samesign ugt i64 %747, 1
  br i1 %774, label %746, label %688
775:
  %776 = phi i64 [ %793, %775 ], [ 0, %688 ]
  %777 = shl nsw i64 %776, 4
  %778 = add nsw i64 %777, %37
  %779 = add i64 %778, 8
  %780 = inttoptr i64 %778 to ptr
  %781 = load i64, ptr %780, align 8
  %782 = xor i64 %781, -2960836687051489901
  %783 = inttoptr i64 %779 to ptr
  %784 = load i64, ptr %783, align 8
  %785 = xor i64 %784, -7046029254386353131
  %786 = zext i64 %782 to i128
  %787 = zext i64 %785 to i128
  %788 = mul nuw i128 %787, %786
  %789 = lshr i128 %788, 64
  %790 = xor i128 %789, %788
  %791 = trunc i128 %790 to i64
  %792 = xor i64 %791, -7046029254386353131
  %793 = add nuw nsw i64 %776, 1
  %794 = mul i64 %792, -2960836687051489901
  %795 = lshr i64 %794, 49
  %796 = and i64 %795, %548
  %797 = shl nuw nsw i64 %796, 4
  %798 = add nsw i64 %797, %547
  %799 = shl i64 %776, 3
  %800 = add i64 %799, %546
  %801 = inttoptr i64 %800 to ptr
  store i64 %798, ptr %801, align 8
  %802 = icmp eq i64 %533, %793
  br i1 %802, label %803, label %775
803:
  %804 = urem i64 %533, 60
  %805 = icmp ne i64 %804, 0
  %806 = udiv i64 %533, 60
  %807 = zext i1 %805 to i64
  %808 = add nuw nsw i64 %806, %807
  %809 = icmp eq i64 %808, 0
  br i1 %809, label %1640, label %810
810:
  %811 = phi i64 [ %744, %743 ], [ 0, %803 ]
  %812 = phi i64 [ %814, %743 ], [ %808, %803 ]
  %813 = phi i64 [ %815, %743 ], [ 0, %803 ]
  %814 = add nsw i64 %812, -1
  %815 = add i64 %813, 60
  %816 = tail call i64 @llvm.smin.i64(i64 %815, i64 %533)
  %817 = sub i64 %816, %813
  %818 = icmp slt i64 %817, 1
  br i1 %818, label %743, label %819
819:
  %820 = phi i64 [ %841, %819 ], [ 0, %810 ]
  %821 = phi i64 [ %823, %819 ], [ %817, %810 ]
  %822 = phi i64 [ %824, %819 ], [ %813, %810 ]
  %823 = add nsw i64 %821, -1
  %824 = add i64 %822, 1
  %825 = shl i64 %822, 3
  %826 = add i64 %825, %546
  %827 = inttoptr i64 %826 to ptr
  %828 = load i64, ptr %827, align 8
  %829 = shl nsw i64 %822, 4
  %830 = add nsw i64 %829, %37
  %831 = inttoptr i64 %830 to ptr
  %832 = load <2 x i64>, ptr %831, align 8
  %833 = inttoptr i64 %828 to ptr
  %834 = load <2 x i64>, ptr %833, align 8
  %835 = icmp ne <2 x i64> %832, %834
  %836 = bitcast <2 x i1> %835 to i2
  %837 = icmp ne i2 %836, 0
  %838 = zext i1 %837 to i64
  store <2 x i64> %832, ptr %833, align 8
  %839 = sub nsw i64 %822, %813
  %840 = shl nuw i64 %838, %839
  %841 = or i64 %840, %820
  %842 = icmp samesign ugt i64 %821, 1
  br i1 %842, label %819, label %690
843:
  %844 = load i64, ptr %53, align 8
  %845 = load i64, ptr %74, align 8
  %846 = load i64, ptr %13, align 8
  %847 = icmp eq i64 %846, 1
  br i1 %847, label %848, label %851
848:
  %849 = load i64, ptr %75, align 8
  %850 = sub nsw i64 64, %849
  br label %851
851:
  %852 = phi i64 [ %850, %848 ], [ 63, %843 ]
  %853 = sub i64 %532, %543
  %854 = icmp slt i64 %853, 1
  br i1 %854, label %855, label %920
855:
  %856 = icmp sgt i64 %533, 0
  br i1 %856, label %955, label %1640
857:
  %858 = icmp eq i64 %1034, 0
  br i1 %858, label %917, label %859
859:
  %860 = phi i64 [ %915, %859 ], [ %994, %857 ]
  %861 = phi i64 [ %880, %859 ], [ %1034, %857 ]
  %862 = tail call i64 @llvm.cttz.i64(i64 %861, i1 true)
  %863 = add nsw i64 %862, %996
  %864 = mul nsw i64 %863, 24
  %865 = add nsw i64 %864, %37
  %866 = add i64 %865, 8
  %867 = inttoptr i64 %865 to ptr
  %868 = load i64, ptr %867, align 8
  %869 = xor i64 %868, -2960836687051489901
  %870 = inttoptr i64 %866 to ptr
  %871 = load i64, ptr %870, align 8
  %872 = xor i64 %871, -7046029254386353131
  %873 = zext i64 %869 to i128
  %874 = zext i64 %872 to i128
  %875 = mul nuw i128 %874, %873
  %876 = lshr i128 %875, 64
  %877 = xor i128 %876, %875
  %878 = trunc i128 %877 to i64
  %879 = add nsw i64 %861, -1
  %880 = and i64 %879, %861
  %881 = add i64 %865, 16
  %882 = inttoptr i64 %881 to ptr
  %883 = load i64, ptr %882, align 8
  %884 = xor i64 %883, %878
  %885 = lshr i64 %884, 32
  %886 = xor i64 %885, %884
  %887 = mul i64 %886, -2960836687051489901
  %888 = lshr i64 %887, 32
  %889 = xor i64 %888, %887
  %890 = mul i64 %889, -2960836687051489901
  %891 = lshr i64 %890, 32
  %892 = xor i64 %891, %890
  %893 = or i64 %892, 4294967296
  %894 = shl i64 %860, 3
  %895 = add i64 %894, %545
  %896 = inttoptr i64 %895 to ptr
  store i64 %893, ptr %896, align 8
  %897 = lshr i64 %893, %852
  %898 = shl nsw i64 %897, 6
  %899 = add nsw i64 %898, %845
  %900 = inttoptr i64 %899 to ptr
  tail call void @llvm.prefetch.p0(ptr %900, i32 0, i32 3, i32 1)
  %901 = mul nsw i64 %860, 24
  %902 = add nsw i64 %901, %37
  %903 = inttoptr i64 %902 to ptr
  %904 = load <2 x i64>, ptr %867, align 8
  store <2 x i64> %904, ptr %903, align 8
  %905 = load i64, ptr %882, align 8
  %906 = add i64 %902, 16
  %907 = inttoptr i64 %906 to ptr
  store i64 %905, ptr %907, align 8
  %908 = shl i64 %863, 2
  %909 = add i64 %908, %40
  %910 = inttoptr i64 %909 to ptr
  %911 = load i32, ptr %910, align 4
  %912 = shl i64 %860, 2
  %913 = add i64 %912, %40
  %914 = inttoptr i64 %913 to ptr
  store i32 %911, ptr %914, align 4
  %915 = add nsw i64 %860, 1
  %916 = icmp eq i64 %880, 0
  br i1 %916, label %917, label %859
917:
  %918 = phi i64 [ %994, %857 ], [ %994, %993 ], [ %915, %859 ]
  %919 = icmp samesign ugt i64 %995, 1
  br i1 %919, label %993, label %1640
920:
  %921 = phi i64 [ %942, %920 ], [ %853, %851 ]
  %922 = phi i64 [ %943, %920 ], [ %543, %851 ]
  %923 = mul nsw i64 %922, 24
  %924 = add nsw i64 %923, %844
  %925 = add i64 %924, 16
  %926 = inttoptr i64 %925 to ptr
  %927 = load i64, ptr %926, align 8
  %928 = add i64 %924, 8
  %929 = inttoptr i64 %924 to ptr
  %930 = load i64, ptr %929, align 8
  %931 = xor i64 %930, -2960836687051489901
  %932 = inttoptr i64 %928 to ptr
  %933 = load i64, ptr %932, align 8
  %934 = xor i64 %933, -7046029254386353131
  %935 = zext i64 %931 to i128
  %936 = zext i64 %934 to i128
  %937 = mul nuw i128 %936, %935
  %938 = lshr i128 %937, 64
  %939 = xor i128 %938, %937
  %940 = trunc i128 %939 to i64
  %941 = xor i64 %927, %940
  %942 = add nsw i64 %921, -1
  %943 = add i64 %922, 1
  %944 = mul i64 %941, -2960836687051489901
  %945 = lshr i64 %944, 49
  %946 = and i64 %945, %548
  %947 = mul nuw nsw i64 %946, 24
  %948 = add nsw i64 %947, %547
  %949 = inttoptr i64 %948 to ptr
  %950 = load <2 x i64>, ptr %929, align 8
  store <2 x i64> %950, ptr %949, align 8
  %951 = load i64, ptr %926, align 8
  %952 = add i64 %948, 16
  %953 = inttoptr i64 %952 to ptr
  store i64 %951, ptr %953, align 8
  %954 = icmp samesign ugt i64 %921, 1
  br i1 %954, label %920, label %855
955:
  %956 = phi i64 [ %976, %955 ], [ 0, %855 ]
  %957 = mul nuw nsw i64 %956, 24
  %958 = add nsw i64 %957, %37
  %959 = add i64 %958, 16
  %960 = inttoptr i64 %959 to ptr
  %961 = load i64, ptr %960, align 8
  %962 = add i64 %958, 8
  %963 = inttoptr i64 %958 to ptr
  %964 = load i64, ptr %963, align 8
  %965 = xor i64 %964, -2960836687051489901
  %966 = inttoptr i64 %962 to ptr
  %967 = load i64, ptr %966, align 8
  %968 = xor i64 %967, -7046029254386353131
  %969 = zext i64 %965 to i128
  %970 = zext i64 %968 to i128
  %971 = mul nuw i128 %970, %969
  %972 = lshr i128 %971, 64
  %973 = xor i128 %972, %971
  %974 = trunc i128 %973 to i64
  %975 = xor i64 %961, %974
  %976 = add nuw nsw i64 %956, 1
  %977 = mul i64 %975, -2960836687051489901
  %978 = lshr i64 %977, 49
  %979 = and i64 %978, %548
  %980 = mul nuw nsw i64 %979, 24
  %981 = add nsw i64 %980, %547
  %982 = shl i64 %956, 3
  %983 = add i64 %982, %546
  %984 = inttoptr i64 %983 to ptr
  store i64 %981, ptr %984, align 8
  %985 = icmp eq i64 %533, %976
  br i1 %985, label %986, label %955
986:
  %987 = urem i64 %533, 60
  %988 = icmp ne i64 %987, 0
  %989 = udiv i64 %533, 60
  %990 = zext i1 %988 to i64
  %991 = add nuw nsw i64 %989, %990
  %992 = icmp eq i64 %991, 0
  br i1 %992, label %1640, label %993
993:
  %994 = phi i64 [ %918, %917 ], [ 0, %986 ]
  %995 = phi i64 [ %997, %917 ], [ %991, %986 ]
  %996 = phi i64 [ %998, %917 ], [ 0, %986 ]
  %997 = add nsw i64 %995, -1
  %998 = add i64 %996, 60
  %999 = tail call i64 @llvm.smin.i64(i64 %998, i64 %533)
  %1000 = sub i64 %999, %996
  %1001 = icmp slt i64 %1000, 1
  br i1 %1001, label %917, label %1002
1002:
  %1003 = phi i64 [ %1034, %1002 ], [ 0, %993 ]
  %1004 = phi i64 [ %1006, %1002 ], [ %1000, %993 ]
  %1005 = phi i64 [ %1007, %1002 ], [ %996, %993 ]
  %1006 = add nsw i64 %1004, -1
  %1007 = add i64 %1005, 1
  %1008 = shl i64 %1005, 3
  %1009 = add i64 %1008, %546
  %1010 = inttoptr i64 %1009 to ptr
  %1011 = load i64, ptr %1010, align 8
  %1012 = mul nsw i64 %1005, 24
  %1013 = add nsw i64 %1012, %37
  %1014 = inttoptr i64 %1013 to ptr
  %1015 = load <2 x i64>, ptr %1014, align 8
  %1016 = inttoptr i64 %1011 to ptr
  %1017 = load <2 x i64>, ptr %1016, align 8
  %1018 = icmp ne <2 x i64> %1015, %1017
  %1019 = bitcast <2 x i1> %1018 to i2
  %1020 = add i64 %1013, 16
  %1021 = inttoptr i64 %1020 to ptr
  %1022 = load i64, ptr %1021, align 8
  %1023 = add i64 %1011, 16
  %1024 = inttoptr i64 %1023 to ptr
  %1025 = load i64, ptr %1024, align 8
  %1026 = icmp ne i64 %1022, %1025
  %1027 = zext i1 %1026 to i2
  %1028 = or i2 %1027, %1019
  %1029 = icmp ne i2 %1028, 0
  %1030 = zext i1 %1029 to i64
  store <2 x i64> %1015, ptr %1016, align 8
  %1031 = load i64, ptr %1021, align 8
  store i64 %1031, ptr %1024, align 8
  %1032 = sub nsw i64 %1005, %996
  %1033 = shl nuw i64 %1030, %1032
  %1034 = or i64 %1033, %1003
  %1035 = icmp samesign ugt i64 %1004, 1
  br i1 %1035, label %1002, label %857
1036:
  %1037 = load i64, ptr %53, align 8
  %1038 = load i64, ptr %74, align 8
  %1039 = load i64, ptr %13, align 8
  %1040 = icmp eq i64 %1039, 1
  br i1 %1040, label %1041, label %1044
1041:
  %1042 = load i64, ptr %75, align 8
  %1043 = sub nsw i64 64, %1042
  br label %1044
1044:
  %1045 = phi i64 [ %1043, %1041 ], [ 63, %1036 ]
  %1046 = sub i64 %532, %543
  %1047 = icmp slt i64 %1046, 1
  br i1 %1047, label %1084, label %1196
1048:
  %1049 = add nsw i64 %1197, -1
  %1050 = add i64 %1198, 1
  %1051 = mul i64 %1082, -2960836687051489901
  %1052 = lshr i64 %1051, 49
  %1053 = and i64 %1052, %548
  %1054 = shl nuw nsw i64 %1053, 5
  %1055 = add nsw i64 %1054, %547
  %1056 = inttoptr i64 %1055 to ptr
  %1057 = inttoptr i64 %1200 to ptr
  %1058 = load <4 x i64>, ptr %1057, align 8
  store <4 x i64> %1058, ptr %1056, align 8
  %1059 = icmp sgt i64 %1197, 1
  br i1 %1059, label %1196, label %1084
1060:
  %1061 = phi i64 [ -7046029254386353131, %1196 ], [ %1082, %1060 ]
  %1062 = phi i64 [ 2, %1196 ], [ %1064, %1060 ]
  %1063 = phi i64 [ 0, %1196 ], [ %1065, %1060 ]
  %1064 = add nsw i64 %1062, -1
  %1065 = add nuw nsw i64 %1063, 2
  %1066 = shl i64 %1063, 3
  %1067 = add i64 %1066, %1200
  %1068 = inttoptr i64 %1067 to ptr
  %1069 = load i64, ptr %1068, align 8
  %1070 = xor i64 %1069, -2960836687051489901
  %1071 = add i64 %1201, %1066
  %1072 = inttoptr i64 %1071 to ptr
  %1073 = load i64, ptr %1072, align 8
  %1074 = add nuw nsw i64 %1063, -7046029254386353131
  %1075 = xor i64 %1073, %1074
  %1076 = zext i64 %1070 to i128
  %1077 = zext i64 %1075 to i128
  %1078 = mul nuw i128 %1077, %1076
  %1079 = lshr i128 %1078, 64
  %1080 = xor i128 %1079, %1078
  %1081 = trunc i128 %1080 to i64
  %1082 = xor i64 %1061, %1081
  %1083 = icmp samesign ugt i64 %1062, 1
  br i1 %1083, label %1060, label %1048
1084:
  %1085 = icmp sgt i64 %533, 0
  br i1 %1085, label %1202, label %1640
1086:
  %1087 = add nuw nsw i64 %1203, 1
  %1088 = mul i64 %1119, -2960836687051489901
  %1089 = lshr i64 %1088, 49
  %1090 = and i64 %1089, %548
  %1091 = shl nuw nsw i64 %1090, 5
  %1092 = add nsw i64 %1091, %547
  %1093 = shl i64 %1203, 3
  %1094 = add i64 %1093, %546
  %1095 = inttoptr i64 %1094 to ptr
  store i64 %1092, ptr %1095, align 8
  %1096 = icmp eq i64 %533, %1087
  br i1 %1096, label %1121, label %1202
1097:
  %1098 = phi i64 [ -7046029254386353131, %1202 ], [ %1119, %1097 ]
  %1099 = phi i64 [ 2, %1202 ], [ %1101, %1097 ]
  %1100 = phi i64 [ 0, %1202 ], [ %1102, %1097 ]
  %1101 = add nsw i64 %1099, -1
  %1102 = add nuw nsw i64 %1100, 2
  %1103 = shl i64 %1100, 3
  %1104 = add i64 %1103, %1205
  %1105 = inttoptr i64 %1104 to ptr
  %1106 = load i64, ptr %1105, align 8
  %1107 = xor i64 %1106, -2960836687051489901
  %1108 = add i64 %1206, %1103
  %1109 = inttoptr i64 %1108 to ptr
  %1110 = load i64, ptr %1109, align 8
  %1111 = add nuw nsw i64 %1100, -7046029254386353131
  %1112 = xor i64 %1110, %1111
  %1113 = zext i64 %1107 to i128
  %1114 = zext i64 %1112 to i128
  %1115 = mul nuw i128 %1114, %1113
  %1116 = lshr i128 %1115, 64
  %1117 = xor i128 %1116, %1115
  %1118 = trunc i128 %1117 to i64
  %1119 = xor i64 %1098, %1118
  %1120 = icmp samesign ugt i64 %1099, 1
  br i1 %1120, label %1097, label %1086
1121:
  %1122 = urem i64 %533, 60
  %1123 = icmp ne i64 %1122, 0
  %1124 = udiv i64 %533, 60
  %1125 = zext i1 %1123 to i64
  %1126 = add nuw nsw i64 %1124, %1125
  %1127 = icmp eq i64 %1126, 0
  br i1 %1127, label %1640, label %1207
1128:
  %1129 = icmp eq i64 %1238, 0
  br i1 %1129, label %1193, label %1130
1130:
  %1131 = phi i64 [ %1169, %1138 ], [ %1208, %1128 ]
  %1132 = phi i64 [ %1140, %1138 ], [ %1238, %1128 ]
  %1133 = tail call i64 @llvm.cttz.i64(i64 %1132, i1 true)
  %1134 = add nsw i64 %1133, %1210
  %1135 = shl nsw i64 %1134, 5
  %1136 = add nsw i64 %1135, %37
  %1137 = add i64 %1136, 8
  br label %1171
1138:
  %1139 = add nsw i64 %1132, -1
  %1140 = and i64 %1139, %1132
  %1141 = lshr i64 %1191, 32
  %1142 = xor i64 %1141, %1191
  %1143 = mul i64 %1142, -2960836687051489901
  %1144 = lshr i64 %1143, 32
  %1145 = xor i64 %1144, %1143
  %1146 = mul i64 %1145, -2960836687051489901
  %1147 = lshr i64 %1146, 32
  %1148 = xor i64 %1147, %1146
  %1149 = or i64 %1148, 4294967296
  %1150 = shl i64 %1131, 3
  %1151 = add i64 %1150, %545
  %1152 = inttoptr i64 %1151 to ptr
  store i64 %1149, ptr %1152, align 8
  %1153 = lshr i64 %1149, %1045
  %1154 = shl nsw i64 %1153, 6
  %1155 = add nsw i64 %1154, %1038
  %1156 = inttoptr i64 %1155 to ptr
  tail call void @llvm.prefetch.p0(ptr %1156, i32 0, i32 3, i32 1)
  %1157 = shl nsw i64 %1131, 5
  %1158 = add nsw i64 %1157, %37
  %1159 = inttoptr i64 %1158 to ptr
  %1160 = inttoptr i64 %1136 to ptr
  %1161 = load <4 x i64>, ptr %1160, align 8
  store <4 x i64> %1161, ptr %1159, align 8
  %1162 = shl i64 %1134, 2
  %1163 = add i64 %1162, %40
  %1164 = inttoptr i64 %1163 to ptr
  %1165 = load i32, ptr %1164, align 4
  %1166 = shl i64 %1131, 2
  %1167 = add i64 %1166, %40
  %1168 = inttoptr i64 %1167 to ptr
  store i32 %1165, ptr %1168, align 4
  %1169 = add nsw i64 %1131, 1
  %1170 = icmp eq i64 %1140, 0
  br i1 %1170, label %1193, label %1130
1171:
  %1172 = phi i64 [ -7046029254386353131, %1130 ], [ %1191, %1171 ]
  %1173 = phi i64 [ 2, %1130 ], [ %1175, %1171 ]
  %1174 = phi i64 [ 0, %1130 ], [ %1176, %1171 ]
  %1175 = add nsw i64 %1173, -1
  %1176 = add nuw nsw i64 %1174, 2
  %1177 = shl i64 %1174, 3
  %1178 = add i64 %1177, %1136
  %1179 = inttoptr i64 %1178 to ptr
  %1180 = load i64, ptr %1179, align 8
  %1181 = xor i64 %1180, -2960836687051489901
  %1182 = add i64 %1137, %1177
  %1183 = inttoptr i64 %1182 to ptr
  %1184 = load i64, ptr %1183, align 8
  %1185 = xor i64 %1184, %1172
  %1186 = zext i64 %1181 to i128
  %1187 = zext i64 %1185 to i128
  %1188 = mul nuw i128 %1187, %1186
  %1189 = lshr i128 %1188, 64
  %1190 = xor i128 %1189, %1188
  %1191 = trunc i128 %1190 to i64
  %1192 = icmp samesign ugt i64 %1173, 1
  br i1 %1192, label %1171, label %1138
1193:
  %1194 = phi i64 [ %1208, %1128 ], [ %1208, %1207 ], [ %1169, %1138 ]
  %1195 = icmp sgt i64 %1209, 1
  br i1 %1195, label %1207, label %1640
1196:
  %1197 = phi i64 [ %1049, %1048 ], [ %1046, %1044 ]
  %1198 = phi i64 [ %1050, %1048 ], [ %543, %1044 ]
  %1199 = shl nsw i64 %1198, 5
  %1200 = add nsw i64 %1199, %1037
  %1201 = add i64 %1200, 8
  br label %1060
1202:
  %1203 = phi i64 [ %1087, %1086 ], [ 0, %1084 ]
  %1204 = shl nsw i64 %1203, 5
  %1205 = add nsw i64 %1204, %37
  %1206 = add i64 %1205, 8
  br label %1097
1207:
  %1208 = phi i64 [ %1194, %1193 ], [ 0, %1121 ]
  %1209 = phi i64 [ %1211, %1193 ], [ %1126, %1121 ]
  %1210 = phi i64 [ %1212, %1193 ], [ 0, %1121 ]
  %1211 = add nsw i64 %1209, -1
  %1212 = add i64 %1210, 60
  %1213 = tail call i64 @llvm.smin.i64(i64 %1212, i64 %533)
  %1214 = sub i64 %1213, %1210
  %1215 = icmp slt i64 %1214, 1
  br i1 %1215, label %1193, label %1216
1216:
  %1217 = phi i64 [ %1238, %1216 ], [ 0, %1207 ]
  %1218 = phi i64 [ %1220, %1216 ], [ %1214, %1207 ]
  %1219 = phi i64 [ %1221, %1216 ], [ %1210, %1207 ]
  %1220 = add nsw i64 %1218, -1
  %1221 = add i64 %1219, 1
  %1222 = shl i64 %1219, 3
  %1223 = add i64 %1222, %546
  %1224 = inttoptr i64 %1223 to ptr
  %1225 = load i64, ptr %1224, align 8
  %1226 = shl nsw i64 %1219, 5
  %1227 = add nsw i64 %1226, %37
  %1228 = inttoptr i64 %1227 to ptr
  %1229 = load <4 x i64>, ptr %1228, align 8
  %1230 = inttoptr i64 %1225 to ptr
  %1231 = load <4 x i64>, ptr %1230, align 8
  %1232 = icmp ne <4 x i64> %1229, %1231
  %1233 = bitcast <4 x i1> %1232 to i4
  %1234 = icmp ne i4 %1233, 0
  %1235 = zext i1 %1234 to i64
  store <4 x i64> %1229, ptr %1230, align 8
  %1236 = sub nsw i64 %1219, %1210
  %1237 = shl nuw i64 %1235, %1236
  %1238 = or i64 %1237, %1217
  %1239 = icmp samesign ugt i64 %1218, 1
  br i1 %1239, label %1216, label %1128
1240:
  %1241 = shl i64 %544, 3
  %1242 = load i64, ptr %53, align 8
  %1243 = load i64, ptr %74, align 8
  %1244 = load i64, ptr %13, align 8
  %1245 = icmp eq i64 %1244, 1
  br i1 %1245, label %1246, label %1249
1246:
  %1247 = load i64, ptr %75, align 8
  %1248 = sub nsw i64 64, %1247
  br label %1249
1249:
  %1250 = phi i64 [ %1248, %1246 ], [ 63, %1240 ]
  %1251 = sub i64 %532, %543
  %1252 = icmp slt i64 %1251, 1
  br i1 %1252, label %1311, label %1253
1253:
  %1254 = and i64 %544, 1
  %1255 = icmp eq i64 %1254, 0
  %1256 = add nsw i64 %1241, -8
  %1257 = icmp slt i64 %544, 2
  %1258 = add nsw i64 %544, -1
  %1259 = and i64 %1258, -9223372036854775807
  %1260 = icmp eq i64 %1259, 1
  %1261 = lshr i64 %1258, 1
  %1262 = zext i1 %1260 to i64
  %1263 = add nuw nsw i64 %1261, %1262
  %1264 = icmp sgt i64 %544, 3
  %1265 = and i64 %544, 2
  %1266 = icmp eq i64 %1265, 0
  br label %1537
1267:
  %1268 = add i64 %1256, %1543
  %1269 = inttoptr i64 %1268 to ptr
  %1270 = load i64, ptr %1269, align 8
  br label %1271
1271:
  %1272 = phi i64 [ %1270, %1267 ], [ -7046029254386353131, %1537 ]
  br i1 %1257, label %1273, label %1285
1273:
  %1274 = mul i64 %1272, -2960836687051489901
  %1275 = lshr i64 %1274, 49
  %1276 = and i64 %1275, %548
  %1277 = mul i64 %1276, %1241
  %1278 = add nsw i64 %1277, %547
  br label %1555
1279:
  %1280 = mul i64 %1309, -2960836687051489901
  %1281 = lshr i64 %1280, 49
  %1282 = and i64 %1281, %548
  %1283 = mul i64 %1282, %1241
  %1284 = add nsw i64 %1283, %547
  br i1 %1264, label %1544, label %1555
1285:
  %1286 = add i64 %1543, 8
  br label %1287
1287:
  %1288 = phi i64 [ %1272, %1285 ], [ %1309, %1287 ]
  %1289 = phi i64 [ %1263, %1285 ], [ %1291, %1287 ]
  %1290 = phi i64 [ 0, %1285 ], [ %1292, %1287 ]
  %1291 = add nsw i64 %1289, -1
  %1292 = add nuw i64 %1290, 2
  %1293 = shl i64 %1290, 3
  %1294 = add i64 %1293, %1543
  %1295 = inttoptr i64 %1294 to ptr
  %1296 = load i64, ptr %1295, align 8
  %1297 = xor i64 %1296, -2960836687051489901
  %1298 = add i64 %1286, %1293
  %1299 = inttoptr i64 %1298 to ptr
  %1300 = load i64, ptr %1299, align 8
  %1301 = add i64 %1290, -7046029254386353131
  %1302 = xor i64 %1300, %1301
  %1303 = zext i64 %1297 to i128
  %1304 = zext i64 %1302 to i128
  %1305 = mul nuw i128 %1304, %1303
  %1306 = lshr i128 %1305, 64
  %1307 = xor i128 %1306, %1305
  %1308 = trunc i128 %1307 to i64
  %1309 = xor i64 %1288, %1308
  %1310 = icmp sgt i64 %1289, 1
  br i1 %1310, label %1287, label %1279
1311:
  %1312 = icmp sgt i64 %533, 0
  br i1 %1312, label %1313, label %1640
1313:
  %1314 = and i64 %544, 1
  %1315 = icmp eq i64 %1314, 0
  %1316 = add nsw i64 %1241, -8
  %1317 = icmp slt i64 %544, 2
  %1318 = add nsw i64 %544, -1
  %1319 = and i64 %1318, -9223372036854775807
  %1320 = icmp eq i64 %1319, 1
  %1321 = lshr i64 %1318, 1
  %1322 = zext i1 %1320 to i64
  %1323 = add nuw nsw i64 %1321, %1322
  %1324 = icmp eq i64 %1323, 0
  %1325 = select i1 %1317, i1 true, i1 %1324
  br label %1577
1326:
  %1327 = add i64 %1316, %1581
  %1328 = inttoptr i64 %1327 to ptr
  %1329 = load i64, ptr %1328, align 8
  br label %1330
1330:
  %1331 = phi i64 [ %1329, %1326 ], [ -7046029254386353131, %1577 ]
  br i1 %1325, label %1332, label %1343
1332:
  %1333 = phi i64 [ %1331, %1330 ], [ %1367, %1345 ]
  %1334 = mul i64 %1333, -2960836687051489901
  %1335 = lshr i64 %1334, 49
  %1336 = and i64 %1335, %548
  %1337 = mul i64 %1336, %1241
  %1338 = add nsw i64 %1337, %547
  %1339 = shl i64 %1578, 3
  %1340 = add i64 %1339, %546
  %1341 = inttoptr i64 %1340 to ptr
  store i64 %1338, ptr %1341, align 8
  %1342 = icmp eq i64 %1579, %533
  br i1 %1342, label %1369, label %1577
1343:
  %1344 = add i64 %1581, 8
  br label %1345
1345:
  %1346 = phi i64 [ %1331, %1343 ], [ %1367, %1345 ]
  %1347 = phi i64 [ %1323, %1343 ], [ %1349, %1345 ]
  %1348 = phi i64 [ 0, %1343 ], [ %1350, %1345 ]
  %1349 = add nsw i64 %1347, -1
  %1350 = add nuw i64 %1348, 2
  %1351 = shl i64 %1348, 3
  %1352 = add i64 %1351, %1581
  %1353 = inttoptr i64 %1352 to ptr
  %1354 = load i64, ptr %1353, align 8
  %1355 = xor i64 %1354, -2960836687051489901
  %1356 = add i64 %1344, %1351
  %1357 = inttoptr i64 %1356 to ptr
  %1358 = load i64, ptr %1357, align 8
  %1359 = add i64 %1348, -7046029254386353131
  %1360 = xor i64 %1358, %1359
  %1361 = zext i64 %1355 to i128
  %1362 = zext i64 %1360 to i128
  %1363 = mul nuw i128 %1362, %1361
  %1364 = lshr i128 %1363, 64
  %1365 = xor i128 %1364, %1363
  %1366 = trunc i128 %1365 to i64
  %1367 = xor i64 %1346, %1366
  %1368 = icmp sgt i64 %1347, 1
  br i1 %1368, label %1345, label %1332
1369:
  %1370 = urem i64 %533, 60
  %1371 = icmp ne i64 %1370, 0
  %1372 = udiv i64 %533, 60
  %1373 = zext i1 %1371 to i64
  %1374 = add nuw nsw i64 %1372, %1373
  %1375 = icmp eq i64 %1374, 0
  br i1 %1375, label %1640, label %1582
1376:
  %1377 = phi i64 [ 0, %1582 ], [ %1535, %1534 ]
  %1378 = phi i64 [ %1374, %1582 ], [ %1380, %1534 ]
  %1379 = phi i64 [ 0, %1582 ], [ %1381, %1534 ]
  %1380 = add nsw i64 %1378, -1
  %1381 = add i64 %1379, 60
  %1382 = tail call i64 @llvm.smin.i64(i64 %1381, i64 %533)
  %1383 = sub i64 %1382, %1379
  %1384 = icmp slt i64 %1383, 1
  br i1 %1384, label %1534, label %1588
1385:
  %1386 = add i64 %1599, %1586
  %1387 = add i64 %1597, %1586
  %1388 = inttoptr i64 %1386 to ptr
  %1389 = load <4 x i64>, ptr %1388, align 8
  %1390 = inttoptr i64 %1387 to ptr
  %1391 = load <4 x i64>, ptr %1390, align 8
  %1392 = icmp ne <4 x i64> %1389, %1391
  %1393 = bitcast <4 x i1> %1392 to i4
  %1394 = zext i4 %1393 to i64
  br label %1395
1395:
  %1396 = phi i64 [ %1394, %1385 ], [ %1408, %1395 ]
  %1397 = phi i64 [ 0, %1385 ], [ %1409, %1395 ]
  %1398 = shl nsw i64 %1397, 3
  %1399 = add nsw i64 %1398, %1599
  %1400 = add nsw i64 %1398, %1597
  %1401 = inttoptr i64 %1399 to ptr
  %1402 = load <4 x i64>, ptr %1401, align 8
  %1403 = inttoptr i64 %1400 to ptr
  %1404 = load <4 x i64>, ptr %1403, align 8
  %1405 = icmp ne <4 x i64> %1402, %1404
  %1406 = bitcast <4 x i1> %1405 to i4
  %1407 = zext i4 %1406 to i64
  %1408 = or i64 %1396, %1407
  %1409 = add nuw nsw i64 %1397, 4
  %1410 = add nuw nsw i64 %1397, 8
  %1411 = icmp slt i64 %1410, %544
  br i1 %1411, label %1395, label %1434
1412:
  br i1 %1585, label %1421, label %1413
1413:
  %1414 = inttoptr i64 %1599 to ptr
  %1415 = load <2 x i64>, ptr %1414, align 8
  %1416 = inttoptr i64 %1597 to ptr
  %1417 = load <2 x i64>, ptr %1416, align 8
  %1418 = icmp ne <2 x i64> %1415, %1417
  %1419 = bitcast <2 x i1> %1418 to i2
  %1420 = zext i2 %1419 to i64
  br label %1421
1421:
  %1422 = phi i64 [ %1420, %1413 ], [ 0, %1412 ]
  %1423 = phi i64 [ 16, %1413 ], [ 0, %1412 ]
  br i1 %1315, label %1445, label %1424
1424:
  %1425 = add i64 %1423, %1599
  %1426 = inttoptr i64 %1425 to ptr
  %1427 = load i64, ptr %1426, align 8
  %1428 = add i64 %1423, %1597
  %1429 = inttoptr i64 %1428 to ptr
  %1430 = load i64, ptr %1429, align 8
  %1431 = icmp ne i64 %1427, %1430
  %1432 = zext i1 %1431 to i64
  %1433 = or i64 %1422, %1432
  br label %1445
1434:
  %1435 = phi i64 [ %1442, %1434 ], [ 0, %1395 ]
  %1436 = shl nsw i64 %1435, 3
  %1437 = add nsw i64 %1436, %1599
  %1438 = add nsw i64 %1436, %1597
  %1439 = inttoptr i64 %1438 to ptr
  %1440 = inttoptr i64 %1437 to ptr
  %1441 = load <4 x i64>, ptr %1440, align 8
  store <4 x i64> %1441, ptr %1439, align 8
  %1442 = add nuw nsw i64 %1435, 4
  %1443 = add nuw nsw i64 %1435, 8
  %1444 = icmp sgt i64 %1443, %544
  br i1 %1444, label %1445, label %1434
1445:
  %1446 = phi i64 [ %1433, %1424 ], [ %1422, %1421 ], [ %1408, %1434 ]
  %1447 = phi i64 [ 0, %1424 ], [ 0, %1421 ], [ %1442, %1434 ]
  %1448 = icmp ne i64 %1446, 0
  %1449 = zext i1 %1448 to i64
  br i1 %1585, label %1458, label %1450
1450:
  %1451 = shl nsw i64 %1447, 3
  %1452 = add nsw i64 %1451, %1599
  %1453 = add nsw i64 %1451, %1597
  %1454 = inttoptr i64 %1453 to ptr
  %1455 = inttoptr i64 %1452 to ptr
  %1456 = load <2 x i64>, ptr %1455, align 8
  store <2 x i64> %1456, ptr %1454, align 8
  %1457 = add nsw i64 %1447, 2
  br label %1458
1458:
  %1459 = phi i64 [ %1457, %1450 ], [ %1447, %1445 ]
  br i1 %1315, label %1467, label %1460
1460:
  %1461 = shl i64 %1459, 3
  %1462 = add i64 %1461, %1599
  %1463 = inttoptr i64 %1462 to ptr
  %1464 = load i64, ptr %1463, align 8
  %1465 = add i64 %1461, %1597
  %1466 = inttoptr i64 %1465 to ptr
  store i64 %1464, ptr %1466, align 8
  br label %1467
1467:
  %1468 = sub nsw i64 %1591, %1379
  %1469 = shl nuw i64 %1449, %1468
  %1470 = or i64 %1469, %1589
  %1471 = icmp samesign ugt i64 %1590, 1
  br i1 %1471, label %1588, label %1472
1472:
  %1473 = icmp eq i64 %1470, 0
  br i1 %1473, label %1534, label %1474
1474:
  %1475 = phi i64 [ %1480, %1630 ], [ %1470, %1472 ]
  %1476 = phi i64 [ %1638, %1630 ], [ %1377, %1472 ]
  %1477 = tail call i64 @llvm.cttz.i64(i64 %1475, i1 true)
  %1478 = add nsw i64 %1477, %1379
  %1479 = add nsw i64 %1475, -1
  %1480 = and i64 %1479, %1475
  %1481 = mul nsw i64 %1478, %1241
  %1482 = add nsw i64 %1481, %37
  br i1 %1325, label %1483, label %1510
1483:
  %1484 = phi i64 [ -7046029254386353131, %1474 ], [ %1532, %1512 ]
  br i1 %1315, label %1490, label %1485
1485:
  %1486 = add i64 %1482, %1587
  %1487 = inttoptr i64 %1486 to ptr
  %1488 = load i64, ptr %1487, align 8
  %1489 = xor i64 %1488, %1484
  br label %1490
1490:
  %1491 = phi i64 [ %1489, %1485 ], [ %1484, %1483 ]
  %1492 = lshr i64 %1491, 32
  %1493 = xor i64 %1492, %1491
  %1494 = mul i64 %1493, -2960836687051489901
  %1495 = lshr i64 %1494, 32
  %1496 = xor i64 %1495, %1494
  %1497 = mul i64 %1496, -2960836687051489901
  %1498 = lshr i64 %1497, 32
  %1499 = xor i64 %1498, %1497
  %1500 = or i64 %1499, 4294967296
  %1501 = shl i64 %1476, 3
  %1502 = add i64 %1501, %545
  %1503 = inttoptr i64 %1502 to ptr
  store i64 %1500, ptr %1503, align 8
  %1504 = lshr i64 %1500, %1250
  %1505 = shl nsw i64 %1504, 6
  %1506 = add nsw i64 %1505, %1243
  %1507 = inttoptr i64 %1506 to ptr
  tail call void @llvm.prefetch.p0(ptr %1507, i32 0, i32 3, i32 1)
  %1508 = mul nsw i64 %1476, %1241
  %1509 = add nsw i64 %1508, %37
  br i1 %1583, label %1600, label %1611
1510:
  %1511 = add i64 %1482, 8
  br label %1512
1512:
  %1513 = phi i64 [ -7046029254386353131, %1510 ], [ %1532, %1512 ]
  %1514 = phi i64 [ %1323, %1510 ], [ %1516, %1512 ]
  %1515 = phi i64 [ 0, %1510 ], [ %1517, %1512 ]
  %1516 = add nsw i64 %1514, -1
  %1517 = add nuw i64 %1515, 2
  %1518 = shl i64 %1515, 3
  %1519 = add i64 %1518, %1482
  %1520 = inttoptr i64 %1519 to ptr
  %1521 = load i64, ptr %1520, align 8
  %1522 = xor i64 %1521, -2960836687051489901
  %1523 = add i64 %1511, %1518
  %1524 = inttoptr i64 %1523 to ptr
  %1525 = load i64, ptr %1524, align 8
  %1526 = xor i64 %1525, %1513
  %1527 = zext i64 %1522 to i128
  %1528 = zext i64 %1526 to i128
  %1529 = mul nuw i128 %1528, %1527
  %1530 = lshr i128 %1529, 64
  %1531 = xor i128 %1530, %1529
  %1532 = trunc i128 %1531 to i64
  %1533 = icmp sgt i64 %1514, 1
  br i1 %1533, label %1512, label %1483
1534:
  %1535 = phi i64 [ %1377, %1472 ], [ %1377, %1376 ], [ %1638, %1630 ]
  %1536 = icmp sgt i64 %1378, 1
  br i1 %1536, label %1376, label %1640
1537:
  %1538 = phi i64 [ %1251, %1253 ], [ %1540, %1575 ]
  %1539 = phi i64 [ %543, %1253 ], [ %1541, %1575 ]
  %1540 = add nsw i64 %1538, -1
  %1541 = add i64 %1539, 1
  %1542 = mul nsw i64 %1539, %1241
  %1543 = add nsw i64 %1542, %1242
  br i1 %1255, label %1271, label %1267
1544:
  %1545 = phi i64 [ %1552, %1544 ], [ 0, %1279 ]
  %1546 = shl nsw i64 %1545, 3
  %1547 = add nsw i64 %1546, %1543
  %1548 = add nsw i64 %1546, %1284
  %1549 = inttoptr i64 %1548 to ptr
  %1550 = inttoptr i64 %1547 to ptr
  %1551 = load <4 x i64>, ptr %1550, align 8
  store <4 x i64> %1551, ptr %1549, align 8
  %1552 = add nuw nsw i64 %1545, 4
  %1553 = add nuw nsw i64 %1545, 8
  %1554 = icmp sgt i64 %1553, %544
  br i1 %1554, label %1555, label %1544
1555:
  %1556 = phi i64 [ %1284, %1279 ], [ %1278, %1273 ], [ %1284, %1544 ]
  %1557 = phi i64 [ 0, %1279 ], [ 0, %1273 ], [ %1552, %1544 ]
  br i1 %1266, label %1566, label %1558
1558:
  %1559 = shl nsw i64 %1557, 3
  %1560 = add nsw i64 %1559, %1543
  %1561 = add nsw i64 %1559, %1556
  %1562 = inttoptr i64 %1561 to ptr
  %1563 = inttoptr i64 %1560 to ptr
  %1564 = load <2 x i64>, ptr %1563, align 8
  store <2 x i64> %1564, ptr %1562, align 8
  %1565 = add nsw i64 %1557, 2
  br label %1566
1566:
  %1567 = phi i64 [ %1565, %1558 ], [ %1557, %1555 ]
  br i1 %1255, label %1575, label %1568
1568:
  %1569 = shl i64 %1567, 3
  %1570 = add i64 %1569, %1543
  %1571 = inttoptr i64 %1570 to ptr
  %1572 = load i64, ptr %1571, align 8
  %1573 = add i64 %1569, %1556
  %1574 = inttoptr i64 %1573 to ptr
  store i64 %1572, ptr %1574, align 8
  br label %1575
1575:
  %1576 = icmp samesign ugt i64 %1538, 1
  br i1 %1576, label %1537, label %1311
1577:
  %1578 = phi i64 [ 0, %1313 ], [ %1579, %1332 ]
  %1579 = add nuw nsw i64 %1578, 1
  %1580 = mul nsw i64 %1578, %1241
  %1581 = add nsw i64 %1580, %37
  br i1 %1315, label %1330, label %1326
1582:
  %1583 = icmp sgt i64 %544, 3
  %1584 = and i64 %544, 2
  %1585 = icmp eq i64 %1584, 0
  %1586 = add i64 %1241, -32
  %1587 = shl i64 %1318, 3
  br label %1376
1588:
  %1589 = phi i64 [ %1470, %1467 ], [ 0, %1376 ]
  %1590 = phi i64 [ %1592, %1467 ], [ %1383, %1376 ]
  %1591 = phi i64 [ %1593, %1467 ], [ %1379, %1376 ]
  %1592 = add nsw i64 %1590, -1
  %1593 = add i64 %1591, 1
  %1594 = shl i64 %1591, 3
  %1595 = add i64 %1594, %546
  %1596 = inttoptr i64 %1595 to ptr
  %1597 = load i64, ptr %1596, align 8
  %1598 = mul nsw i64 %1591, %1241
  %1599 = add nsw i64 %1598, %37
  br i1 %1583, label %1385, label %1412
1600:
  %1601 = phi i64 [ %1608, %1600 ], [ 0, %1490 ]
  %1602 = shl nsw i64 %1601, 3
  %1603 = add nsw i64 %1602, %1482
  %1604 = add nsw i64 %1602, %1509
  %1605 = inttoptr i64 %1604 to ptr
  %1606 = inttoptr i64 %1603 to ptr
  %1607 = load <4 x i64>, ptr %1606, align 8
  store <4 x i64> %1607, ptr %1605, align 8
  %1608 = add nuw nsw i64 %1601, 4
  %1609 = add nuw nsw i64 %1601, 8
  %1610 = icmp sgt i64 %1609, %544
  br i1 %1610, label %1611, label %1600
1611:
  %1612 = phi i64 [ 0, %1490 ], [ %1608, %1600 ]
  br i1 %1585, label %1621, label %1613
1613:
  %1614 = shl nsw i64 %1612, 3
  %1615 = add nsw i64 %1614, %1482
  %1616 = add nsw i64 %1614, %1509
  %1617 = inttoptr i64 %1616 to ptr
  %1618 = inttoptr i64 %1615 to ptr
  %1619 = load <2 x i64>, ptr %1618, align 8
  store <2 x i64> %1619, ptr %1617, align 8
  %1620 = add nsw i64 %1612, 2
  br label %1621
1621:
  %1622 = phi i64 [ %1620, %1613 ], [ %1612, %1611 ]
  br i1 %1315, label %1630, label %1623
1623:
  %1624 = shl i64 %1622, 3
  %1625 = add i64 %1624, %1482
  %1626 = inttoptr i64 %1625 to ptr
  %1627 = load i64, ptr %1626, align 8
  %1628 = add i64 %1624, %1509
  %1629 = inttoptr i64 %1628 to ptr
  store i64 %1627, ptr %1629, align 8
  br label %1630
1630:
  %1631 = shl i64 %1478, 2
  %1632 = add i64 %1631, %40
  %1633 = inttoptr i64 %1632 to ptr
  %1634 = load i32, ptr %1633, align 4
  %1635 = shl i64 %1476, 2
  %1636 = add i64 %1635, %40
  %1637 = inttoptr i64 %1636 to ptr
  store i32 %1634, ptr %1637, align 4
  %1638 = add nsw i64 %1476, 1
  %1639 = icmp eq i64 %1480, 0
  br i1 %1639, label %1534, label %1474
1640:
  %1641 = phi i64 [ %531, %1311 ], [ %531, %917 ], [ 0, %453 ], [ %531, %743 ], [ %446, %454 ], [ %531, %639 ], [ %531, %561 ], [ %531, %803 ], [ %531, %688 ], [ %531, %986 ], [ %531, %855 ], [ %531, %1121 ], [ %531, %1084 ], [ %446, %482 ], [ %531, %1369 ], [ %531, %1534 ], [ %531, %605 ], [ %531, %1193 ]
  %1642 = phi i64 [ %532, %1311 ], [ %532, %917 ], [ %87, %453 ], [ %532, %743 ], [ %447, %454 ], [ %532, %639 ], [ %532, %561 ], [ %532, %803 ], [ %532, %688 ], [ %532, %986 ], [ %532, %855 ], [ %532, %1121 ], [ %532, %1084 ], [ %447, %482 ], [ %532, %1369 ], [ %532, %1534 ], [ %532, %605 ], [ %532, %1193 ]
  %1643 = phi i64 [ %534, %1311 ], [ %534, %917 ], [ 0, %453 ], [ %534, %743 ], [ %449, %454 ], [ %534, %639 ], [ %534, %561 ], [ %534, %803 ], [ %534, %688 ], [ %534, %986 ], [ %534, %855 ], [ %534, %1121 ], [ %534, %1084 ], [ %449, %482 ], [ %534, %1369 ], [ %534, %1534 ], [ %534, %605 ], [ %534, %1193 ]
  %1644 = phi i64 [ %535, %1311 ], [ %535, %917 ], [ 0, %453 ], [ %535, %743 ], [ %450, %454 ], [ %535, %639 ], [ %535, %561 ], [ %535, %803 ], [ %535, %688 ], [ %535, %986 ], [ %535, %855 ], [ %535, %1121 ], [ %535, %1084 ], [ %450, %482 ], [ %535, %1369 ], [ %535, %1534 ], [ %535, %605 ], [ %535, %1193 ]
  %1645 = phi i64 [ 0, %1311 ], [ %918, %917 ], [ 0, %453 ], [ %744, %743 ], [ %448, %454 ], [ 0, %639 ], [ 0, %561 ], [ 0, %803 ], [ 0, %688 ], [ 0, %986 ], [ 0, %855 ], [ 0, %1121 ], [ 0, %1084 ], [ %448, %482 ], [ 0, %1369 ], [ %1535, %1534 ], [ %606, %605 ], [ %1194, %1193 ]
  br i1 %50, label %1646, label %1748
1646:
  %1647 = load i64, ptr %0, align 8
  %1648 = load i64, ptr %71, align 8
  %1649 = load i64, ptr %32, align 8
  %1650 = load i64, ptr %13, align 8
  %1651 = load i64, ptr %11, align 8
  %1652 = mul nsw i64 %1651, 24
  %1653 = add nsw i64 %1652, %1649
  %1654 = inttoptr i64 %1653 to ptr
  %1655 = load i64, ptr %1654, align 8
  %1656 = add i64 %1653, 8
  %1657 = inttoptr i64 %1656 to ptr
  %1658 = load i64, ptr %1657, align 8
  %1659 = icmp slt i64 %1645, 1
  %1660 = add i64 %1653, 16
  %1661 = inttoptr i64 %1660 to ptr
  br i1 %1659, label %1746, label %1662
1662:
  %1663 = shl nsw i64 %1647, 3
  %1664 = icmp sgt i64 %1647, 3
  %1665 = and i64 %1647, 2
  %1666 = icmp eq i64 %1665, 0
  %1667 = and i64 %1647, 1
  %1668 = icmp eq i64 %1667, 0
  br label %1669
1669:
  %1670 = phi i64 [ 0, %1662 ], [ %1671, %1733 ]
  %1671 = add nuw nsw i64 %1670, 1
  %1672 = shl i64 %1670, 3
  %1673 = add i64 %1672, %1648
  %1674 = inttoptr i64 %1673 to ptr
  %1675 = load i64, ptr %1674, align 8
  %1676 = and i64 %1675, 4294967295
  %1677 = mul i64 %1676, %1650
  %1678 = lshr i64 %1677, 32
  %1679 = mul nuw nsw i64 %1678, 24
  %1680 = add nsw i64 %1679, %1649
  %1681 = add i64 %1680, 16
  %1682 = inttoptr i64 %1681 to ptr
  %1683 = load i64, ptr %1682, align 8
  %1684 = load i64, ptr %1661, align 8
  %1685 = shl i64 %1684, 3
  %1686 = add i64 %1685, %1648
  %1687 = inttoptr i64 %1686 to ptr
  store i64 %1675, ptr %1687, align 8
  %1688 = load i64, ptr %75, align 8
  %1689 = sub nsw i64 64, %1688
  %1690 = lshr i64 %1675, %1689
  %1691 = shl nsw i64 %1690, 6
  %1692 = load i64, ptr %74, align 8
  %1693 = icmp eq i64 %1678, %1651
  %1694 = select i1 %1693, i64 %1691, i64 0
  %1695 = add nsw i64 %1694, %1692
  %1696 = inttoptr i64 %1695 to ptr
  tail call void @llvm.prefetch.p0(ptr %1696, i32 0, i32 3, i32 1)
  %1697 = mul nsw i64 %1672, %1647
  %1698 = add nsw i64 %1697, %1655
  %1699 = inttoptr i64 %1680 to ptr
  %1700 = load i64, ptr %1699, align 8
  %1701 = mul nsw i64 %1663, %1683
  %1702 = add nsw i64 %1700, %1701
  br i1 %1664, label %1703, label %1714
1703:
  %1704 = phi i64 [ %1711, %1703 ], [ 0, %1669 ]
  %1705 = shl nsw i64 %1704, 3
  %1706 = add nsw i64 %1705, %1698
  %1707 = add nsw i64 %1705, %1702
  %1708 = inttoptr i64 %1707 to ptr
  %1709 = inttoptr i64 %1706 to ptr
  %1710 = load <4 x i64>, ptr %1709, align 8
  store <4 x i64> %1710, ptr %1708, align 8
  %1711 = add nuw nsw i64 %1704, 4
  %1712 = add nuw nsw i64 %1704, 8
  %1713 = icmp sgt i64 %1712, %1647
  br i1 %1713, label %1714, label %1703
1714:
  %1715 = phi i64 [ 0, %1669 ], [ %1711, %1703 ]
  br i1 %1666, label %1724, label %1716
1716:
  %1717 = shl nsw i64 %1715, 3
  %1718 = add nsw i64 %1717, %1698
  %1719 = add nsw i64 %1717, %1702
  %1720 = inttoptr i64 %1719 to ptr
  %1721 = inttoptr i64 %1718 to ptr
  %1722 = load <2 x i64>, ptr %1721, align 8
  store <2 x i64> %1722, ptr %1720, align 8
  %1723 = add nsw i64 %1715, 2
  br label %1724
1724:
  %1725 = phi i64 [ %1723, %1716 ], [ %1715, %1714 ]
  br i1 %1668, label %1733, label %1726
1726:
  %1727 = shl i64 %1725, 3
  %1728 = add i64 %1727, %1698
  %1729 = inttoptr i64 %1728 to ptr
  %1730 = load i64, ptr %1729, align 8
  %1731 = add i64 %1727, %1702
  %1732 = inttoptr i64 %1731 to ptr
  store i64 %1730, ptr %1732, align 8
  br label %1733
1733:
  %1734 = add i64 %1680, 8
  %1735 = inttoptr i64 %1734 to ptr
  %1736 = load i64, ptr %1735, align 8
  %1737 = shl i64 %1670, 2
  %1738 = add i64 %1737, %1658
  %1739 = inttoptr i64 %1738 to ptr
  %1740 = load i32, ptr %1739, align 4
  %1741 = shl i64 %1683, 2
  %1742 = add i64 %1736, %1741
  %1743 = inttoptr i64 %1742 to ptr
  store i32 %1740, ptr %1743, align 4
  %1744 = add nsw i64 %1683, 1
  store i64 %1744, ptr %1682, align 8
  %1745 = icmp eq i64 %1671, %1645
  br i1 %1745, label %1746, label %1669
1746:
  %1747 = load i64, ptr %1661, align 8
  store i64 0, ptr %1661, align 8
  br label %1748
1748:
  %1749 = phi i64 [ %1747, %1746 ], [ %1645, %1640 ]
  store ptr null, ptr %4, align 8
  call fastcc void @0(ptr %4, ptr %0, i64 %37, i64 %40, i64 %1749)
  %1750 = sub nsw i64 %86, %1644
  %1751 = load i64, ptr %77, align 8
  %1752 = add nsw i64 %1751, %1643
  store i64 %1752, ptr %77, align 8
  %1753 = load i64, ptr %78, align 8
  %1754 = icmp eq i64 %1753, 0
  %1755 = select i1 %1754, i64 %1641, i64 6
  %1756 = icmp eq i64 %1755, 0
  br i1 %1756, label %85, label %1804
1757:
  %1758 = phi i64 [ %1765, %1757 ], [ 0, %372 ]
  %1759 = shl nsw i64 %1758, 3
  %1760 = add nsw i64 %1759, %192
  %1761 = add nsw i64 %1759, %379
  %1762 = inttoptr i64 %1761 to ptr
  %1763 = inttoptr i64 %1760 to ptr
  %1764 = load <4 x i64>, ptr %1763, align 8
  store <4 x i64> %1764, ptr %1762, align 8
  %1765 = add nuw nsw i64 %1758, 4
  %1766 = add nuw nsw i64 %1758, 8
  %1767 = icmp sgt i64 %1766, %360
  br i1 %1767, label %1768, label %1757
1768:
  %1769 = phi i64 [ 0, %372 ], [ %1765, %1757 ]
  %1770 = and i64 %360, 2
  %1771 = icmp eq i64 %1770, 0
  br i1 %1771, label %1780, label %1772
1772:
  %1773 = shl nsw i64 %1769, 3
  %1774 = add nsw i64 %1773, %192
  %1775 = add nsw i64 %1773, %379
  %1776 = inttoptr i64 %1775 to ptr
  %1777 = inttoptr i64 %1774 to ptr
  %1778 = load <2 x i64>, ptr %1777, align 8
  store <2 x i64> %1778, ptr %1776, align 8
  %1779 = add nsw i64 %1769, 2
  br label %1780
1780:
  %1781 = phi i64 [ %1779, %1772 ], [ %1769, %1768 ]
  br i1 %362, label %1789, label %1782
1782:
  %1783 = shl i64 %1781, 3
  %1784 = add i64 %1783, %192
  %1785 = inttoptr i64 %1784 to ptr
  %1786 = load i64, ptr %1785, align 8
  %1787 = add i64 %1783, %379
  %1788 = inttoptr i64 %1787 to ptr
  store i64 %1786, ptr %1788, align 8
  br label %1789
1789:
  store i64 0, ptr %3, align 8
  call fastcc void @1(ptr %3, ptr nonnull %0, i64 %194, i64 %196)
  %1790 = load i64, ptr %3, align 8
  br label %415
1791:
  %1792 = add nsw i64 %416, %187
  %1793 = add nsw i64 %186, 1
  %1794 = load i64, ptr %46, align 8
  %1795 = inttoptr i64 %1794 to ptr
  %1796 = load i64, ptr %1795, align 8
  %1797 = icmp eq i64 %1796, 0
  %1798 = icmp slt i64 %1793, %89
  %1799 = select i1 %1797, i1 %1798, i1 false
  %1800 = icmp slt i64 %1792, %22
  %1801 = select i1 %1799, i1 %1800, i1 false
  %1802 = icmp slt i64 %210, 4096
  %1803 = select i1 %1801, i1 %1802, i1 false
  br i1 %1803, label %185, label %444
1804:
  %1805 = phi i64 [ 2, %91 ], [ 2, %104 ], [ 2, %100 ], [ 2, %97 ], [ 2, %94 ], [ %1755, %1748 ], [ 1, %444 ], [ 1, %144 ], [ 3, %149 ], [ 1, %142 ], [ 5, %174 ]
  %1806 = phi i64 [ %86, %91 ], [ %86, %104 ], [ %86, %100 ], [ %86, %97 ], [ %86, %94 ], [ %1750, %1748 ], [ %86, %444 ], [ %86, %144 ], [ %86, %149 ], [ %86, %142 ], [ %86, %174 ]
  %1807 = phi i64 [ %87, %91 ], [ %87, %104 ], [ %87, %100 ], [ %87, %97 ], [ %87, %94 ], [ %1642, %1748 ], [ %87, %444 ], [ %87, %144 ], [ %87, %149 ], [ %87, %142 ], [ %87, %174 ]
  store i64 %1807, ptr %41, align 8
  store i64 %1806, ptr %43, align 8
  ret i64 %1805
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
  br i1 %14, label %15, label %121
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
  %28 = phi i64 [ %13, %15 ], [ %130, %119 ]
  %29 = load i64, ptr %16, align 8
  %30 = inttoptr i64 %29 to ptr
  %31 = load i64, ptr %30, align 8
  %32 = icmp eq i64 %31, 0
  br i1 %32, label %33, label %133
33:
  %34 = load i64, ptr %17, align 8
  %35 = add nsw i64 %34, %11
  %36 = load i64, ptr %18, align 8
  %37 = icmp sgt i64 %35, %36
  br i1 %37, label %133, label %38
38:
  %39 = sub nsw i64 %9, %28
  %40 = tail call i64 @llvm.smin.i64(i64 %39, i64 %11)
  %41 = load i64, ptr %19, align 8
  %42 = mul nsw i64 %6, %28
  %43 = add nsw i64 %41, %42
  %44 = load i64, ptr %0, align 8
  %45 = load i64, ptr %21, align 8
  %46 = load i64, ptr %22, align 8
  %47 = icmp slt i64 %40, 1
  br i1 %47, label %124, label %48
48:
  %49 = load i64, ptr %23, align 8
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
  %61 = sub nsw i64 64, %49
  %62 = icmp eq i64 %57, 0
  %63 = select i1 %52, i1 true, i1 %62
  br label %113
64:
  %65 = phi i64 [ -7046029254386353131, %113 ], [ %111, %91 ]
  br i1 %59, label %71, label %66
66:
  %67 = add i64 %118, %60
  %68 = inttoptr i64 %67 to ptr
  %69 = load i64, ptr %68, align 8
  %70 = xor i64 %69, %65
  br label %71
71:
  %72 = phi i64 [ %70, %66 ], [ %65, %64 ]
  %73 = lshr i64 %72, 32
  %74 = xor i64 %73, %72
  %75 = mul i64 %74, -2960836687051489901
  %76 = lshr i64 %75, 32
  %77 = xor i64 %76, %75
  %78 = mul i64 %77, -2960836687051489901
  %79 = lshr i64 %78, 32
  %80 = xor i64 %79, %78
  %81 = or i64 %80, 4294967296
  %82 = add i64 %116, %45
  %83 = inttoptr i64 %82 to ptr
  store i64 %81, ptr %83, align 8
  %84 = lshr i64 %81, %61
  %85 = shl nsw i64 %84, 6
  %86 = add nsw i64 %85, %46
  %87 = inttoptr i64 %86 to ptr
  tail call void @llvm.prefetch.p0(ptr %87, i32 0, i32 3, i32 1)
  %88 = icmp eq i64 %115, %40
  br i1 %88, label %122, label %113
89:
  %90 = add i64 %118, 8
  br label %91
91:
  %92 = phi i64 [ -7046029254386353131, %89 ], [ %111, %91 ]
  %93 = phi i64 [ %57, %89 ], [ %95, %91 ]
  %94 = phi i64 [ 0, %89 ], [ %96, %91 ]
  %95 = add nsw i64 %93, -1
  %96 = add nuw i64 %94, 2
  %97 = shl i64 %94, 3
  %98 = add i64 %97, %118
  %99 = inttoptr i64 %98 to ptr
  %100 = load i64, ptr %99, align 8
  %101 = xor i64 %100, -2960836687051489901
  %102 = add i64 %90, %97
  %103 = inttoptr i64 %102 to ptr
  %104 = load i64, ptr %103, align 8
  %105 = xor i64 %104, %92
  %106 = zext i64 %101 to i128
  %107 = zext i64 %105 to i128
  %108 = mul nuw i128 %107, %106
  %109 = lshr i128 %108, 64
  %110 = xor i128 %109, %108
  %111 = trunc i128 %110 to i64
  %112 = icmp sgt i64 %93, 1
  br i1 %112, label %91, label %64
113:
  %114 = phi i64 [ 0, %48 ], [ %115, %71 ]
  %115 = add nuw nsw i64 %114, 1
  %116 = shl i64 %114, 3
  %117 = mul nsw i64 %116, %44
  %118 = add nsw i64 %117, %43
  br i1 %63, label %64, label %89
119:
  %120 = icmp slt i64 %130, %9
  br i1 %120, label %27, label %121
121:
  store i64 0, ptr %8, align 8
  store i64 0, ptr %12, align 8
  br label %133
122:
  %123 = load i64, ptr %12, align 8
  br label %124
124:
  %125 = phi i64 [ %123, %122 ], [ %28, %38 ]
  %126 = load i64, ptr %25, align 8
  %127 = shl nsw i64 %125, 2
  %128 = add nsw i64 %127, %126
  call fastcc void @0(ptr %4, ptr nonnull %0, i64 %43, i64 %128, i64 %40)
  %129 = load i64, ptr %12, align 8
  %130 = add nsw i64 %129, %40
  store i64 %130, ptr %12, align 8
  %131 = load i64, ptr %26, align 8
  %132 = icmp eq i64 %131, 0
  br i1 %132, label %119, label %133
133:
  %134 = phi i64 [ 0, %121 ], [ 6, %124 ], [ 1, %27 ], [ 3, %33 ]
  ret i64 %134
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
