; made from cadf11dba171d2eaeee8acedcb6320590845fb561ae52de014f32524a7a6ebb1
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
  br i1 %22, label %78, label %23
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
  %77 = load i64, ptr %1, align 8
  br label %78
78:
  %79 = phi i64 [ %77, %76 ], [ %14, %5 ]
  %80 = icmp sgt i64 %79, 3
  %81 = getelementptr i8, ptr %1, i64 424
  %82 = load i64, ptr %81, align 8
  %83 = icmp slt i64 %82, %79
  %84 = select i1 %80, i1 true, i1 %83
  br i1 %84, label %85, label %609
85:
  %86 = getelementptr i8, ptr %1, i64 424
  %87 = load i64, ptr %8, align 8
  %88 = load i64, ptr %6, align 8
  %89 = getelementptr i8, ptr %1, i64 128
  %90 = load i64, ptr %89, align 8
  %91 = shl nsw i64 %79, 3
  %92 = load i64, ptr %12, align 8
  %93 = load i64, ptr %16, align 8
  %94 = load i64, ptr %18, align 8
  %95 = getelementptr i8, ptr %1, i64 88
  %96 = load i64, ptr %95, align 8
  br i1 %22, label %1628, label %514
97:
  %98 = phi i64 [ %88, %521 ], [ %509, %508 ]
  %99 = phi i64 [ %519, %521 ], [ %101, %508 ]
  %100 = phi i64 [ 0, %521 ], [ %102, %508 ]
  %101 = add nsw i64 %99, -1
  %102 = add i64 %100, 60
  %103 = tail call i64 @llvm.smin.i64(i64 %102, i64 %4)
  br i1 %523, label %104, label %109
104:
  %105 = sub i64 %100, %103
  %106 = icmp slt i64 %105, 0
  br i1 %106, label %107, label %508
107:
  %108 = sub nsw i64 0, %105
  br label %550
109:
  %110 = sub i64 %103, %100
  %111 = icmp slt i64 %110, 1
  br i1 %111, label %508, label %591
112:
  %113 = phi i64 [ %589, %550 ], [ %207, %200 ]
  %114 = icmp eq i64 %113, 0
  br i1 %114, label %508, label %209
115:
  br i1 %530, label %116, label %149
116:
  %117 = phi i64 [ %146, %116 ], [ 0, %115 ]
  %118 = phi i64 [ %147, %116 ], [ 0, %115 ]
  %119 = shl nsw i64 %118, 3
  %120 = add nsw i64 %119, %600
  %121 = add nsw i64 %119, %603
  %122 = inttoptr i64 %120 to ptr
  %123 = load <4 x i64>, ptr %122, align 8
  %124 = add i64 %120, 32
  %125 = inttoptr i64 %124 to ptr
  %126 = load <4 x i64>, ptr %125, align 8
  %127 = add i64 %120, 64
  %128 = inttoptr i64 %127 to ptr
  %129 = load <4 x i64>, ptr %128, align 8
  %130 = inttoptr i64 %121 to ptr
  %131 = load <4 x i64>, ptr %130, align 8
  %132 = add i64 %121, 32
  %133 = inttoptr i64 %132 to ptr
  %134 = load <4 x i64>, ptr %133, align 8
  %135 = add i64 %121, 64
  %136 = inttoptr i64 %135 to ptr
  %137 = load <4 x i64>, ptr %136, align 8
  %138 = icmp ne <4 x i64> %123, %131
  %139 = icmp ne <4 x i64> %126, %134
  %140 = or <4 x i1> %138, %139
  %141 = icmp ne <4 x i64> %129, %137
  %142 = or <4 x i1> %140, %141
  %143 = bitcast <4 x i1> %142 to i4
  %144 = icmp ne i4 %143, 0
  %145 = zext i1 %144 to i64
  %146 = or i64 %117, %145
  %147 = add nuw nsw i64 %118, 12
  %148 = icmp slt i64 %147, %529
  br i1 %148, label %116, label %149
149:
  %150 = phi i64 [ 0, %115 ], [ %146, %116 ]
  %151 = add nsw i64 %600, %531
  %152 = add nsw i64 %603, %531
  %153 = inttoptr i64 %151 to ptr
  %154 = load <4 x i64>, ptr %153, align 8
  %155 = add i64 %151, %535
  %156 = inttoptr i64 %155 to ptr
  %157 = load <4 x i64>, ptr %156, align 8
  %158 = add i64 %151, %536
  %159 = inttoptr i64 %158 to ptr
  %160 = load <4 x i64>, ptr %159, align 8
  %161 = inttoptr i64 %152 to ptr
  %162 = load <4 x i64>, ptr %161, align 8
  %163 = add i64 %152, %535
  %164 = inttoptr i64 %163 to ptr
  %165 = load <4 x i64>, ptr %164, align 8
  %166 = add i64 %152, %536
  %167 = inttoptr i64 %166 to ptr
  %168 = load <4 x i64>, ptr %167, align 8
  %169 = icmp ne <4 x i64> %154, %162
  %170 = icmp ne <4 x i64> %157, %165
  %171 = or <4 x i1> %169, %170
  %172 = icmp ne <4 x i64> %160, %168
  %173 = or <4 x i1> %171, %172
  %174 = bitcast <4 x i1> %173 to i4
  %175 = icmp ne i4 %174, 0
  %176 = zext i1 %175 to i64
  %177 = or i64 %150, %176
  br label %200
178:
  br i1 %526, label %187, label %179
179:
  %180 = inttoptr i64 %600 to ptr
  %181 = load <2 x i64>, ptr %180, align 8
  %182 = inttoptr i64 %603 to ptr
  %183 = load <2 x i64>, ptr %182, align 8
  %184 = icmp ne <2 x i64> %181, %183
  %185 = bitcast <2 x i1> %184 to i2
  %186 = zext i2 %185 to i64
  br label %187
187:
  %188 = phi i64 [ %186, %179 ], [ 0, %178 ]
  %189 = phi i64 [ 16, %179 ], [ 0, %178 ]
  br i1 %528, label %200, label %190
190:
  %191 = add i64 %189, %600
  %192 = inttoptr i64 %191 to ptr
  %193 = load i64, ptr %192, align 8
  %194 = add i64 %189, %603
  %195 = inttoptr i64 %194 to ptr
  %196 = load i64, ptr %195, align 8
  %197 = icmp ne i64 %193, %196
  %198 = zext i1 %197 to i64
  %199 = or i64 %188, %198
  br label %200
200:
  %201 = phi i64 [ %177, %149 ], [ %199, %190 ], [ %188, %187 ]
  %202 = icmp ne i64 %201, 0
  %203 = or i1 %601, %202
  %204 = zext i1 %203 to i64
  %205 = sub nsw i64 %594, %100
  %206 = shl nuw i64 %204, %205
  %207 = or i64 %206, %592
  %208 = icmp samesign ugt i64 %593, 1
  br i1 %208, label %591, label %112
209:
  %210 = phi i64 [ %507, %506 ], [ %98, %112 ]
  %211 = phi i64 [ %215, %506 ], [ %113, %112 ]
  %212 = tail call i64 @llvm.cttz.i64(i64 %211, i1 true)
  %213 = add nsw i64 %212, %100
  %214 = add nsw i64 %211, -1
  %215 = and i64 %214, %211
  %216 = shl i64 %213, 3
  %217 = add i64 %216, %92
  %218 = inttoptr i64 %217 to ptr
  %219 = load i64, ptr %218, align 8
  %220 = mul nsw i64 %213, %91
  %221 = add nsw i64 %220, %2
  %222 = add i64 %216, %94
  %223 = inttoptr i64 %222 to ptr
  %224 = load i64, ptr %223, align 8
  %225 = inttoptr i64 %224 to ptr
  %226 = load i64, ptr %225, align 8
  %227 = icmp eq i64 %226, 0
  br i1 %227, label %456, label %228
228:
  %229 = load i64, ptr %10, align 8
  %230 = load i64, ptr %541, align 8
  %231 = shl i64 64, %230
  %232 = add nsw i64 %231, -1
  %233 = sub nsw i64 64, %230
  %234 = lshr i64 %219, %233
  %235 = shl nsw i64 %234, 6
  %236 = lshr i64 %219, 32
  %237 = trunc nuw i64 %236 to i32
  %238 = insertelement <8 x i32> poison, i32 %237, i64 0
  %239 = shufflevector <8 x i32> %238, <8 x i32> poison, <8 x i32> zeroinitializer
  %240 = inttoptr i64 %221 to ptr
  br label %241
241:
  %242 = phi i64 [ %235, %228 ], [ %454, %452 ]
  %243 = phi i64 [ 0, %228 ], [ %455, %452 ]
  %244 = add nsw i64 %242, %229
  %245 = inttoptr i64 %244 to ptr
  %246 = load <16 x i32>, ptr %245, align 64
  %247 = shufflevector <16 x i32> %246, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %248 = icmp eq <8 x i32> %247, %239
  %249 = bitcast <8 x i1> %248 to i8
  %250 = icmp eq i8 %249, 0
  br i1 %250, label %439, label %251
251:
  %252 = zext i8 %249 to i64
  %253 = load i64, ptr %20, align 8
  br label %254
254:
  %255 = phi i64 [ %434, %432 ], [ %252, %251 ]
  %256 = tail call i64 @llvm.cttz.i64(i64 %255, i1 false)
  %257 = shl nuw nsw i64 %256, 3
  %258 = add nsw i64 %257, %244
  %259 = inttoptr i64 %258 to ptr
  %260 = load i64, ptr %259, align 8
  %261 = and i64 %260, 4294967295
  %262 = add nsw i64 %261, -1
  %263 = icmp sgt i64 %261, %253
  br i1 %263, label %264, label %371
264:
  %265 = load i64, ptr %8, align 8
  %266 = load i64, ptr %1, align 8
  %267 = shl nsw i64 %262, 3
  %268 = mul i64 %267, %266
  %269 = add nsw i64 %268, %265
  %270 = load i64, ptr %86, align 8
  %271 = icmp sgt i64 %270, 3
  br i1 %271, label %272, label %343
272:
  %273 = tail call i64 @llvm.usub.sat.i64(i64 %270, i64 12)
  %274 = icmp ult i64 %270, 13
  br i1 %274, label %308, label %275
275:
  %276 = phi i64 [ %305, %275 ], [ 0, %272 ]
  %277 = phi i64 [ %306, %275 ], [ 0, %272 ]
  %278 = shl nsw i64 %277, 3
  %279 = add nsw i64 %278, %269
  %280 = add nsw i64 %278, %221
  %281 = inttoptr i64 %279 to ptr
  %282 = load <4 x i64>, ptr %281, align 8
  %283 = add i64 %279, 32
  %284 = inttoptr i64 %283 to ptr
  %285 = load <4 x i64>, ptr %284, align 8
  %286 = add i64 %279, 64
  %287 = inttoptr i64 %286 to ptr
  %288 = load <4 x i64>, ptr %287, align 8
  %289 = inttoptr i64 %280 to ptr
  %290 = load <4 x i64>, ptr %289, align 8
  %291 = add i64 %280, 32
  %292 = inttoptr i64 %291 to ptr
  %293 = load <4 x i64>, ptr %292, align 8
  %294 = add i64 %280, 64
  %295 = inttoptr i64 %294 to ptr
  %296 = load <4 x i64>, ptr %295, align 8
  %297 = icmp ne <4 x i64> %282, %290
  %298 = icmp ne <4 x i64> %285, %293
  %299 = or <4 x i1> %297, %298
  %300 = icmp ne <4 x i64> %288, %296
  %301 = or <4 x i1> %299, %300
  %302 = bitcast <4 x i1> %301 to i4
  %303 = icmp ne i4 %302, 0
  %304 = zext i1 %303 to i64
  %305 = or i64 %276, %304
  %306 = add nuw nsw i64 %277, 12
  %307 = icmp slt i64 %306, %273
  br i1 %307, label %275, label %308
308:
  %309 = phi i64 [ 0, %272 ], [ %305, %275 ]
  %310 = shl nsw i64 %273, 3
  %311 = add nsw i64 %269, %310
  %312 = add nsw i64 %310, %221
  %313 = sub nsw i64 %270, %273
  %314 = add nsw i64 %313, -4
  %315 = inttoptr i64 %311 to ptr
  %316 = load <4 x i64>, ptr %315, align 8
  %317 = shl i64 %314, 2
  %318 = and i64 %317, -8
  %319 = add i64 %318, %311
  %320 = inttoptr i64 %319 to ptr
  %321 = load <4 x i64>, ptr %320, align 8
  %322 = shl i64 %314, 3
  %323 = add i64 %322, %311
  %324 = inttoptr i64 %323 to ptr
  %325 = load <4 x i64>, ptr %324, align 8
  %326 = inttoptr i64 %312 to ptr
  %327 = load <4 x i64>, ptr %326, align 8
  %328 = add i64 %318, %312
  %329 = inttoptr i64 %328 to ptr
  %330 = load <4 x i64>, ptr %329, align 8
  %331 = add i64 %322, %312
  %332 = inttoptr i64 %331 to ptr
  %333 = load <4 x i64>, ptr %332, align 8
  %334 = icmp ne <4 x i64> %316, %327
  %335 = icmp ne <4 x i64> %321, %330
  %336 = or <4 x i1> %334, %335
  %337 = icmp ne <4 x i64> %325, %333
  %338 = or <4 x i1> %336, %337
  %339 = bitcast <4 x i1> %338 to i4
  %340 = icmp ne i4 %339, 0
  %341 = zext i1 %340 to i64
  %342 = or i64 %309, %341
  br label %368
343:
  %344 = and i64 %270, 2
  %345 = icmp eq i64 %344, 0
  br i1 %345, label %353, label %346
346:
  %347 = inttoptr i64 %269 to ptr
  %348 = load <2 x i64>, ptr %347, align 8
  %349 = load <2 x i64>, ptr %240, align 8
  %350 = icmp ne <2 x i64> %348, %349
  %351 = bitcast <2 x i1> %350 to i2
  %352 = zext i2 %351 to i64
  br label %353
353:
  %354 = phi i64 [ %352, %346 ], [ 0, %343 ]
  %355 = phi i64 [ 16, %346 ], [ 0, %343 ]
  %356 = and i64 %270, 1
  %357 = icmp eq i64 %356, 0
  br i1 %357, label %368, label %358
358:
  %359 = add i64 %355, %269
  %360 = inttoptr i64 %359 to ptr
  %361 = load i64, ptr %360, align 8
  %362 = add i64 %355, %221
  %363 = inttoptr i64 %362 to ptr
  %364 = load i64, ptr %363, align 8
  %365 = icmp ne i64 %361, %364
  %366 = zext i1 %365 to i64
  %367 = or i64 %354, %366
  br label %368
368:
  %369 = phi i64 [ %342, %308 ], [ %367, %358 ], [ %354, %353 ]
  %370 = icmp eq i64 %369, 0
  br i1 %370, label %604, label %432
371:
  %372 = load i64, ptr %542, align 8
  %373 = add nsw i64 %372, 1
  store i64 %373, ptr %542, align 8
  %374 = load i64, ptr %543, align 8
  %375 = load i64, ptr %86, align 8
  %376 = inttoptr i64 %374 to ptr
  %377 = load i64, ptr %376, align 8
  %378 = ashr i64 %262, %377
  %379 = shl nsw i64 %378, 3
  %380 = add i64 %374, 16
  %381 = add i64 %380, %379
  %382 = inttoptr i64 %381 to ptr
  %383 = load i64, ptr %382, align 8
  %384 = add i64 %383, 8
  %385 = inttoptr i64 %384 to ptr
  %386 = load i64, ptr %385, align 8
  %387 = add nsw i64 %386, %383
  %388 = shl nsw i64 -1, %377
  %389 = xor i64 %388, -1
  %390 = and i64 %262, %389
  %391 = inttoptr i64 %383 to ptr
  %392 = load i64, ptr %391, align 8
  %393 = mul nsw i64 %392, %390
  %394 = add nsw i64 %387, %393
  %395 = icmp slt i64 %375, 1
  br i1 %395, label %604, label %396
396:
  %397 = add i64 %383, 16
  br label %398
398:
  %399 = phi i64 [ 0, %396 ], [ %428, %398 ]
  %400 = phi i64 [ 0, %396 ], [ %401, %398 ]
  %401 = add nuw nsw i64 %400, 1
  %402 = shl i64 %400, 3
  %403 = add i64 %397, %402
  %404 = inttoptr i64 %403 to ptr
  %405 = load i64, ptr %404, align 8
  %406 = and i64 %405, 15
  %407 = lshr i64 %405, 4
  %408 = lshr i64 %405, 7
  %409 = and i64 %408, 33554431
  %410 = add nsw i64 %394, %409
  %411 = inttoptr i64 %410 to ptr
  %412 = load i64, ptr %411, align 1
  %413 = and i64 %407, 7
  %414 = ashr i64 %412, %413
  %415 = shl nsw i64 -1, %406
  %416 = xor i64 %415, -1
  %417 = and i64 %414, %416
  %418 = ashr i64 %405, 32
  %419 = add nsw i64 %417, %418
  %420 = shl nsw i64 %419, 3
  %421 = add i64 %420, %383
  %422 = inttoptr i64 %421 to ptr
  %423 = load i64, ptr %422, align 8
  %424 = add i64 %402, %221
  %425 = inttoptr i64 %424 to ptr
  %426 = load i64, ptr %425, align 8
  %427 = xor i64 %426, %423
  %428 = or i64 %427, %399
  %429 = icmp eq i64 %401, %375
  br i1 %429, label %430, label %398
430:
  %431 = icmp eq i64 %428, 0
  br i1 %431, label %604, label %432
432:
  %433 = add nsw i64 %255, -1
  %434 = and i64 %433, %255
  %435 = icmp eq i64 %434, 0
  br i1 %435, label %436, label %254
436:
  %437 = load <16 x i32>, ptr %245, align 64
  %438 = shufflevector <16 x i32> %437, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  br label %439
439:
  %440 = phi <8 x i32> [ %438, %436 ], [ %247, %241 ]
  %441 = icmp eq <8 x i32> %440, zeroinitializer
  %442 = bitcast <8 x i1> %441 to i8
  %443 = icmp eq i8 %442, 0
  br i1 %443, label %452, label %444
444:
  %445 = load i64, ptr %544, align 8
  %446 = tail call i64 @llvm.smax.i64(i64 %243, i64 %445)
  store i64 %446, ptr %544, align 8
  %447 = tail call i8 @llvm.cttz.i8(i8 %442, i1 true)
  %448 = shl nuw nsw i8 %447, 3
  %449 = zext nneg i8 %448 to i64
  %450 = add nsw i64 %244, %449
  %451 = inttoptr i64 %450 to ptr
  br label %604
452:
  %453 = add nsw i64 %242, 64
  %454 = and i64 %453, %232
  %455 = add nuw nsw i64 %243, 1
  br label %241
456:
  %457 = phi i64 [ %606, %604 ], [ %224, %209 ]
  %458 = icmp eq i64 %210, %90
  br i1 %458, label %459, label %460
459:
  store i64 1, ptr %549, align 8
  br label %511
460:
  %461 = mul nsw i64 %210, %91
  %462 = add nsw i64 %461, %87
  br i1 %80, label %463, label %474
463:
  %464 = phi i64 [ %471, %463 ], [ 0, %460 ]
  %465 = shl nsw i64 %464, 3
  %466 = add nsw i64 %465, %221
  %467 = add nsw i64 %465, %462
  %468 = inttoptr i64 %466 to ptr
  %469 = load <4 x i64>, ptr %468, align 8
  %470 = inttoptr i64 %467 to ptr
  store <4 x i64> %469, ptr %470, align 8
  %471 = add nuw nsw i64 %464, 4
  %472 = add nuw nsw i64 %464, 8
  %473 = icmp sgt i64 %472, %79
  br i1 %473, label %474, label %463
474:
  %475 = phi i64 [ 0, %460 ], [ %471, %463 ]
  br i1 %546, label %484, label %476
476:
  %477 = shl nsw i64 %475, 3
  %478 = add nsw i64 %477, %221
  %479 = add nsw i64 %477, %462
  %480 = inttoptr i64 %478 to ptr
  %481 = load <2 x i64>, ptr %480, align 8
  %482 = inttoptr i64 %479 to ptr
  store <2 x i64> %481, ptr %482, align 8
  %483 = add nsw i64 %475, 2
  br label %484
484:
  %485 = phi i64 [ %483, %476 ], [ %475, %474 ]
  br i1 %548, label %493, label %486
486:
  %487 = shl i64 %485, 3
  %488 = add i64 %487, %221
  %489 = inttoptr i64 %488 to ptr
  %490 = load i64, ptr %489, align 8
  %491 = add i64 %487, %462
  %492 = inttoptr i64 %491 to ptr
  store i64 %490, ptr %492, align 8
  br label %493
493:
  %494 = shl i64 %213, 2
  %495 = add i64 %494, %3
  %496 = inttoptr i64 %495 to ptr
  %497 = load i32, ptr %496, align 4
  %498 = shl i64 %210, 2
  %499 = add i64 %498, %96
  %500 = inttoptr i64 %499 to ptr
  store i32 %497, ptr %500, align 4
  %501 = add nsw i64 %210, 1
  %502 = and i64 %219, -4294967296
  %503 = or i64 %502, %501
  %504 = inttoptr i64 %457 to ptr
  store i64 %503, ptr %504, align 8
  %505 = icmp eq i64 %215, 0
  br i1 %505, label %508, label %506
506:
  %507 = phi i64 [ %501, %493 ], [ %512, %511 ]
  br label %209
508:
  %509 = phi i64 [ %98, %104 ], [ %98, %112 ], [ %98, %109 ], [ %512, %511 ], [ %501, %493 ]
  %510 = icmp sgt i64 %99, 1
  br i1 %510, label %97, label %1628
511:
  %512 = phi i64 [ %90, %459 ], [ %210, %604 ]
  %513 = icmp eq i64 %215, 0
  br i1 %513, label %508, label %506
514:
  %515 = urem i64 %4, 60
  %516 = icmp ne i64 %515, 0
  %517 = udiv i64 %4, 60
  %518 = zext i1 %516 to i64
  %519 = add nuw nsw i64 %517, %518
  %520 = icmp eq i64 %519, 0
  br i1 %520, label %1628, label %521
521:
  %522 = add i64 %82, -5
  %523 = icmp ult i64 %522, 8
  %524 = icmp sgt i64 %82, 3
  %525 = and i64 %82, 2
  %526 = icmp eq i64 %525, 0
  %527 = and i64 %82, 1
  %528 = icmp eq i64 %527, 0
  %529 = tail call i64 @llvm.usub.sat.i64(i64 %82, i64 12)
  %530 = icmp sgt i64 %529, 0
  %531 = shl nsw i64 %529, 3
  %532 = sub nsw i64 %82, %529
  %533 = add nsw i64 %532, -4
  %534 = shl i64 %533, 2
  %535 = and i64 %534, -8
  %536 = shl i64 %533, 3
  %537 = add nsw i64 %82, -4
  %538 = shl nuw nsw i64 %537, 2
  %539 = and i64 %538, 9223372036854775800
  %540 = shl nuw nsw i64 %537, 3
  %541 = getelementptr i8, ptr %1, i64 104
  %542 = getelementptr i8, ptr %1, i64 152
  %543 = getelementptr i8, ptr %1, i64 80
  %544 = getelementptr i8, ptr %1, i64 144
  %545 = and i64 %79, 2
  %546 = icmp eq i64 %545, 0
  %547 = and i64 %79, 1
  %548 = icmp eq i64 %547, 0
  %549 = getelementptr i8, ptr %1, i64 136
  br label %97
550:
  %551 = phi i64 [ %589, %550 ], [ 0, %107 ]
  %552 = phi i64 [ %555, %550 ], [ %108, %107 ]
  %553 = phi i64 [ %554, %550 ], [ %103, %107 ]
  %554 = add i64 %553, -1
  %555 = add nsw i64 %552, -1
  %556 = shl i64 %554, 3
  %557 = add i64 %556, %93
  %558 = inttoptr i64 %557 to ptr
  %559 = load i64, ptr %558, align 8
  %560 = icmp eq i64 %559, %87
  %561 = mul nsw i64 %554, %91
  %562 = add nsw i64 %561, %2
  %563 = inttoptr i64 %559 to ptr
  %564 = load <4 x i64>, ptr %563, align 8
  %565 = add i64 %559, %539
  %566 = inttoptr i64 %565 to ptr
  %567 = load <4 x i64>, ptr %566, align 8
  %568 = add i64 %559, %540
  %569 = inttoptr i64 %568 to ptr
  %570 = load <4 x i64>, ptr %569, align 8
  %571 = inttoptr i64 %562 to ptr
  %572 = load <4 x i64>, ptr %571, align 8
  %573 = add i64 %562, %539
  %574 = inttoptr i64 %573 to ptr
  %575 = load <4 x i64>, ptr %574, align 8
  %576 = add i64 %562, %540
  %577 = inttoptr i64 %576 to ptr
  %578 = load <4 x i64>, ptr %577, align 8
  %579 = icmp ne <4 x i64> %564, %572
  %580 = icmp ne <4 x i64> %567, %575
  %581 = or <4 x i1> %579, %580
  %582 = icmp ne <4 x i64> %570, %578
  %583 = or <4 x i1> %581, %582
  %584 = bitcast <4 x i1> %583 to i4
  %585 = icmp ne i4 %584, 0
  %586 = or i1 %560, %585
  %587 = zext i1 %586 to i64
  %588 = shl i64 %551, 1
  %589 = or disjoint i64 %588, %587
  %590 = icmp samesign ugt i64 %552, 1
  br i1 %590, label %550, label %112
591:
  %592 = phi i64 [ %207, %200 ], [ 0, %109 ]
  %593 = phi i64 [ %595, %200 ], [ %110, %109 ]
  %594 = phi i64 [ %596, %200 ], [ %100, %109 ]
  %595 = add nsw i64 %593, -1
  %596 = add i64 %594, 1
  %597 = shl i64 %594, 3
  %598 = add i64 %597, %93
  %599 = inttoptr i64 %598 to ptr
  %600 = load i64, ptr %599, align 8
  %601 = icmp eq i64 %600, %87
  %602 = mul nsw i64 %594, %91
  %603 = add nsw i64 %602, %2
  br i1 %524, label %115, label %178
604:
  %605 = phi ptr [ %451, %444 ], [ %259, %368 ], [ %259, %430 ], [ %259, %371 ]
  %606 = phi i64 [ %450, %444 ], [ %258, %368 ], [ %258, %430 ], [ %258, %371 ]
  %607 = load i64, ptr %605, align 8
  %608 = icmp eq i64 %607, 0
  br i1 %608, label %456, label %511
609:
  %610 = load i64, ptr %8, align 8
  %611 = load i64, ptr %6, align 8
  %612 = getelementptr i8, ptr %1, i64 128
  %613 = load i64, ptr %612, align 8
  %614 = load i64, ptr %12, align 8
  %615 = load i64, ptr %16, align 8
  %616 = load i64, ptr %18, align 8
  %617 = getelementptr i8, ptr %1, i64 88
  %618 = load i64, ptr %617, align 8
  switch i64 %79, label %1281 [
    i64 1, label %619
    i64 2, label %948
  ]
619:
  br i1 %22, label %1628, label %907
620:
  %621 = phi i64 [ %611, %914 ], [ %902, %901 ]
  %622 = phi i64 [ %912, %914 ], [ %624, %901 ]
  %623 = phi i64 [ 0, %914 ], [ %625, %901 ]
  %624 = add nsw i64 %622, -1
  %625 = add i64 %623, 60
  %626 = tail call i64 @llvm.smin.i64(i64 %625, i64 %4)
  %627 = sub i64 %626, %623
  %628 = icmp slt i64 %627, 1
  br i1 %628, label %901, label %920
629:
  %630 = icmp eq i64 %941, 0
  br i1 %630, label %901, label %631
631:
  %632 = phi i64 [ %900, %899 ], [ %621, %629 ]
  %633 = phi i64 [ %637, %899 ], [ %941, %629 ]
  %634 = tail call i64 @llvm.cttz.i64(i64 %633, i1 true)
  %635 = add nsw i64 %634, %623
  %636 = add nsw i64 %633, -1
  %637 = and i64 %636, %633
  %638 = shl i64 %635, 3
  %639 = add i64 %638, %614
  %640 = inttoptr i64 %639 to ptr
  %641 = load i64, ptr %640, align 8
  %642 = add nsw i64 %638, %2
  %643 = add i64 %638, %616
  %644 = inttoptr i64 %643 to ptr
  %645 = load i64, ptr %644, align 8
  %646 = inttoptr i64 %645 to ptr
  %647 = load i64, ptr %646, align 8
  %648 = icmp eq i64 %647, 0
  br i1 %648, label %877, label %649
649:
  %650 = load i64, ptr %10, align 8
  %651 = load i64, ptr %915, align 8
  %652 = shl i64 64, %651
  %653 = add nsw i64 %652, -1
  %654 = sub nsw i64 64, %651
  %655 = lshr i64 %641, %654
  %656 = shl nsw i64 %655, 6
  %657 = lshr i64 %641, 32
  %658 = trunc nuw i64 %657 to i32
  %659 = insertelement <8 x i32> poison, i32 %658, i64 0
  %660 = shufflevector <8 x i32> %659, <8 x i32> poison, <8 x i32> zeroinitializer
  %661 = inttoptr i64 %642 to ptr
  br label %662
662:
  %663 = phi i64 [ %656, %649 ], [ %875, %873 ]
  %664 = phi i64 [ 0, %649 ], [ %876, %873 ]
  %665 = add nsw i64 %663, %650
  %666 = inttoptr i64 %665 to ptr
  %667 = load <16 x i32>, ptr %666, align 64
  %668 = shufflevector <16 x i32> %667, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %669 = icmp eq <8 x i32> %668, %660
  %670 = bitcast <8 x i1> %669 to i8
  %671 = icmp eq i8 %670, 0
  br i1 %671, label %860, label %672
672:
  %673 = zext i8 %670 to i64
  %674 = load i64, ptr %20, align 8
  br label %675
675:
  %676 = phi i64 [ %855, %853 ], [ %673, %672 ]
  %677 = tail call i64 @llvm.cttz.i64(i64 %676, i1 false)
  %678 = shl nuw nsw i64 %677, 3
  %679 = add nsw i64 %678, %665
  %680 = inttoptr i64 %679 to ptr
  %681 = load i64, ptr %680, align 8
  %682 = and i64 %681, 4294967295
  %683 = add nsw i64 %682, -1
  %684 = icmp sgt i64 %682, %674
  br i1 %684, label %685, label %792
685:
  %686 = load i64, ptr %8, align 8
  %687 = load i64, ptr %1, align 8
  %688 = shl nsw i64 %683, 3
  %689 = mul i64 %688, %687
  %690 = add nsw i64 %689, %686
  %691 = load i64, ptr %81, align 8
  %692 = icmp sgt i64 %691, 3
  br i1 %692, label %693, label %764
693:
  %694 = tail call i64 @llvm.usub.sat.i64(i64 %691, i64 12)
  %695 = icmp ult i64 %691, 13
  br i1 %695, label %729, label %696
696:
  %697 = phi i64 [ %726, %696 ], [ 0, %693 ]
  %698 = phi i64 [ %727, %696 ], [ 0, %693 ]
  %699 = shl nsw i64 %698, 3
  %700 = add nsw i64 %699, %690
  %701 = add nsw i64 %699, %642
  %702 = inttoptr i64 %700 to ptr
  %703 = load <4 x i64>, ptr %702, align 8
  %704 = add i64 %700, 32
  %705 = inttoptr i64 %704 to ptr
  %706 = load <4 x i64>, ptr %705, align 8
  %707 = add i64 %700, 64
  %708 = inttoptr i64 %707 to ptr
  %709 = load <4 x i64>, ptr %708, align 8
  %710 = inttoptr i64 %701 to ptr
  %711 = load <4 x i64>, ptr %710, align 8
  %712 = add i64 %701, 32
  %713 = inttoptr i64 %712 to ptr
  %714 = load <4 x i64>, ptr %713, align 8
  %715 = add i64 %701, 64
  %716 = inttoptr i64 %715 to ptr
  %717 = load <4 x i64>, ptr %716, align 8
  %718 = icmp ne <4 x i64> %703, %711
  %719 = icmp ne <4 x i64> %706, %714
  %720 = or <4 x i1> %718, %719
  %721 = icmp ne <4 x i64> %709, %717
  %722 = or <4 x i1> %720, %721
  %723 = bitcast <4 x i1> %722 to i4
  %724 = icmp ne i4 %723, 0
  %725 = zext i1 %724 to i64
  %726 = or i64 %697, %725
  %727 = add nuw nsw i64 %698, 12
  %728 = icmp slt i64 %727, %694
  br i1 %728, label %696, label %729
729:
  %730 = phi i64 [ 0, %693 ], [ %726, %696 ]
  %731 = shl nsw i64 %694, 3
  %732 = add nsw i64 %690, %731
  %733 = add nsw i64 %731, %642
  %734 = sub nsw i64 %691, %694
  %735 = add nsw i64 %734, -4
  %736 = inttoptr i64 %732 to ptr
  %737 = load <4 x i64>, ptr %736, align 8
  %738 = shl i64 %735, 2
  %739 = and i64 %738, -8
  %740 = add i64 %739, %732
  %741 = inttoptr i64 %740 to ptr
  %742 = load <4 x i64>, ptr %741, align 8
  %743 = shl i64 %735, 3
  %744 = add i64 %743, %732
  %745 = inttoptr i64 %744 to ptr
  %746 = load <4 x i64>, ptr %745, align 8
  %747 = inttoptr i64 %733 to ptr
  %748 = load <4 x i64>, ptr %747, align 8
  %749 = add i64 %739, %733
  %750 = inttoptr i64 %749 to ptr
  %751 = load <4 x i64>, ptr %750, align 8
  %752 = add i64 %743, %733
  %753 = inttoptr i64 %752 to ptr
  %754 = load <4 x i64>, ptr %753, align 8
  %755 = icmp ne <4 x i64> %737, %748
  %756 = icmp ne <4 x i64> %742, %751
  %757 = or <4 x i1> %755, %756
  %758 = icmp ne <4 x i64> %746, %754
  %759 = or <4 x i1> %757, %758
  %760 = bitcast <4 x i1> %759 to i4
  %761 = icmp ne i4 %760, 0
  %762 = zext i1 %761 to i64
  %763 = or i64 %730, %762
  br label %789
764:
  %765 = and i64 %691, 2
  %766 = icmp eq i64 %765, 0
  br i1 %766, label %774, label %767
767:
  %768 = inttoptr i64 %690 to ptr
  %769 = load <2 x i64>, ptr %768, align 8
  %770 = load <2 x i64>, ptr %661, align 8
  %771 = icmp ne <2 x i64> %769, %770
  %772 = bitcast <2 x i1> %771 to i2
  %773 = zext i2 %772 to i64
  br label %774
774:
  %775 = phi i64 [ %773, %767 ], [ 0, %764 ]
  %776 = phi i64 [ 16, %767 ], [ 0, %764 ]
  %777 = and i64 %691, 1
  %778 = icmp eq i64 %777, 0
  br i1 %778, label %789, label %779
779:
  %780 = add i64 %776, %690
  %781 = inttoptr i64 %780 to ptr
  %782 = load i64, ptr %781, align 8
  %783 = add i64 %776, %642
  %784 = inttoptr i64 %783 to ptr
  %785 = load i64, ptr %784, align 8
  %786 = icmp ne i64 %782, %785
  %787 = zext i1 %786 to i64
  %788 = or i64 %775, %787
  br label %789
789:
  %790 = phi i64 [ %763, %729 ], [ %788, %779 ], [ %775, %774 ]
  %791 = icmp eq i64 %790, 0
  br i1 %791, label %943, label %853
792:
  %793 = load i64, ptr %916, align 8
  %794 = add nsw i64 %793, 1
  store i64 %794, ptr %916, align 8
  %795 = load i64, ptr %917, align 8
  %796 = load i64, ptr %81, align 8
  %797 = inttoptr i64 %795 to ptr
  %798 = load i64, ptr %797, align 8
  %799 = ashr i64 %683, %798
  %800 = shl nsw i64 %799, 3
  %801 = add i64 %795, 16
  %802 = add i64 %801, %800
  %803 = inttoptr i64 %802 to ptr
  %804 = load i64, ptr %803, align 8
  %805 = add i64 %804, 8
  %806 = inttoptr i64 %805 to ptr
  %807 = load i64, ptr %806, align 8
  %808 = add nsw i64 %807, %804
  %809 = shl nsw i64 -1, %798
  %810 = xor i64 %809, -1
  %811 = and i64 %683, %810
  %812 = inttoptr i64 %804 to ptr
  %813 = load i64, ptr %812, align 8
  %814 = mul nsw i64 %813, %811
  %815 = add nsw i64 %808, %814
  %816 = icmp slt i64 %796, 1
  br i1 %816, label %943, label %817
817:
  %818 = add i64 %804, 16
  br label %819
819:
  %820 = phi i64 [ 0, %817 ], [ %849, %819 ]
  %821 = phi i64 [ 0, %817 ], [ %822, %819 ]
  %822 = add nuw nsw i64 %821, 1
  %823 = shl i64 %821, 3
  %824 = add i64 %818, %823
  %825 = inttoptr i64 %824 to ptr
  %826 = load i64, ptr %825, align 8
  %827 = and i64 %826, 15
  %828 = lshr i64 %826, 4
  %829 = lshr i64 %826, 7
  %830 = and i64 %829, 33554431
  %831 = add nsw i64 %815, %830
  %832 = inttoptr i64 %831 to ptr
  %833 = load i64, ptr %832, align 1
  %834 = and i64 %828, 7
  %835 = ashr i64 %833, %834
  %836 = shl nsw i64 -1, %827
  %837 = xor i64 %836, -1
  %838 = and i64 %835, %837
  %839 = ashr i64 %826, 32
  %840 = add nsw i64 %838, %839
  %841 = shl nsw i64 %840, 3
  %842 = add i64 %841, %804
  %843 = inttoptr i64 %842 to ptr
  %844 = load i64, ptr %843, align 8
  %845 = add i64 %823, %642
  %846 = inttoptr i64 %845 to ptr
  %847 = load i64, ptr %846, align 8
  %848 = xor i64 %847, %844
  %849 = or i64 %848, %820
  %850 = icmp eq i64 %822, %796
  br i1 %850, label %851, label %819
851:
  %852 = icmp eq i64 %849, 0
  br i1 %852, label %943, label %853
853:
  %854 = add nsw i64 %676, -1
  %855 = and i64 %854, %676
  %856 = icmp eq i64 %855, 0
  br i1 %856, label %857, label %675
857:
  %858 = load <16 x i32>, ptr %666, align 64
  %859 = shufflevector <16 x i32> %858, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  br label %860
860:
  %861 = phi <8 x i32> [ %859, %857 ], [ %668, %662 ]
  %862 = icmp eq <8 x i32> %861, zeroinitializer
  %863 = bitcast <8 x i1> %862 to i8
  %864 = icmp eq i8 %863, 0
  br i1 %864, label %873, label %865
865:
  %866 = load i64, ptr %918, align 8
  %867 = tail call i64 @llvm.smax.i64(i64 %664, i64 %866)
  store i64 %867, ptr %918, align 8
  %868 = tail call i8 @llvm.cttz.i8(i8 %863, i1 true)
  %869 = shl nuw nsw i8 %868, 3
  %870 = zext nneg i8 %869 to i64
  %871 = add nsw i64 %665, %870
  %872 = inttoptr i64 %871 to ptr
  br label %943
873:
  %874 = add nsw i64 %663, 64
  %875 = and i64 %874, %653
  %876 = add nuw nsw i64 %664, 1
  br label %662
877:
  %878 = phi i64 [ %945, %943 ], [ %645, %631 ]
  %879 = icmp eq i64 %632, %613
  br i1 %879, label %880, label %881
880:
  store i64 1, ptr %919, align 8
  br label %904
881:
  %882 = shl nsw i64 %632, 3
  %883 = add nsw i64 %882, %610
  %884 = inttoptr i64 %642 to ptr
  %885 = load i64, ptr %884, align 8
  %886 = inttoptr i64 %883 to ptr
  store i64 %885, ptr %886, align 8
  %887 = shl i64 %635, 2
  %888 = add i64 %887, %3
  %889 = inttoptr i64 %888 to ptr
  %890 = load i32, ptr %889, align 4
  %891 = shl i64 %632, 2
  %892 = add i64 %891, %618
  %893 = inttoptr i64 %892 to ptr
  store i32 %890, ptr %893, align 4
  %894 = add nsw i64 %632, 1
  %895 = and i64 %641, -4294967296
  %896 = or i64 %895, %894
  %897 = inttoptr i64 %878 to ptr
  store i64 %896, ptr %897, align 8
  %898 = icmp eq i64 %637, 0
  br i1 %898, label %901, label %899
899:
  %900 = phi i64 [ %894, %881 ], [ %905, %904 ]
  br label %631
901:
  %902 = phi i64 [ %621, %620 ], [ %621, %629 ], [ %905, %904 ], [ %894, %881 ]
  %903 = icmp sgt i64 %622, 1
  br i1 %903, label %620, label %1628
904:
  %905 = phi i64 [ %613, %880 ], [ %632, %943 ]
  %906 = icmp eq i64 %637, 0
  br i1 %906, label %901, label %899
907:
  %908 = urem i64 %4, 60
  %909 = icmp ne i64 %908, 0
  %910 = udiv i64 %4, 60
  %911 = zext i1 %909 to i64
  %912 = add nuw nsw i64 %910, %911
  %913 = icmp eq i64 %912, 0
  br i1 %913, label %1628, label %914
914:
  %915 = getelementptr i8, ptr %1, i64 104
  %916 = getelementptr i8, ptr %1, i64 152
  %917 = getelementptr i8, ptr %1, i64 80
  %918 = getelementptr i8, ptr %1, i64 144
  %919 = getelementptr i8, ptr %1, i64 136
  br label %620
920:
  %921 = phi i64 [ %941, %920 ], [ 0, %620 ]
  %922 = phi i64 [ %924, %920 ], [ %627, %620 ]
  %923 = phi i64 [ %925, %920 ], [ %623, %620 ]
  %924 = add nsw i64 %922, -1
  %925 = add i64 %923, 1
  %926 = shl i64 %923, 3
  %927 = add i64 %926, %615
  %928 = inttoptr i64 %927 to ptr
  %929 = load i64, ptr %928, align 8
  %930 = icmp eq i64 %929, %610
  %931 = add nsw i64 %926, %2
  %932 = inttoptr i64 %929 to ptr
  %933 = load i64, ptr %932, align 8
  %934 = inttoptr i64 %931 to ptr
  %935 = load i64, ptr %934, align 8
  %936 = icmp ne i64 %933, %935
  %937 = or i1 %930, %936
  %938 = zext i1 %937 to i64
  %939 = sub nsw i64 %923, %623
  %940 = shl nuw i64 %938, %939
  %941 = or i64 %940, %921
  %942 = icmp samesign ugt i64 %922, 1
  br i1 %942, label %920, label %629
943:
  %944 = phi ptr [ %872, %865 ], [ %680, %789 ], [ %680, %851 ], [ %680, %792 ]
  %945 = phi i64 [ %871, %865 ], [ %679, %789 ], [ %679, %851 ], [ %679, %792 ]
  %946 = load i64, ptr %944, align 8
  %947 = icmp eq i64 %946, 0
  br i1 %947, label %877, label %904
948:
  br i1 %22, label %1628, label %1237
949:
  %950 = phi i64 [ %611, %1244 ], [ %1232, %1231 ]
  %951 = phi i64 [ %1242, %1244 ], [ %953, %1231 ]
  %952 = phi i64 [ 0, %1244 ], [ %954, %1231 ]
  %953 = add nsw i64 %951, -1
  %954 = add i64 %952, 60
  %955 = tail call i64 @llvm.smin.i64(i64 %954, i64 %4)
  %956 = sub i64 %955, %952
  %957 = icmp slt i64 %956, 1
  br i1 %957, label %1231, label %1250
958:
  %959 = icmp eq i64 %1274, 0
  br i1 %959, label %1231, label %960
960:
  %961 = phi i64 [ %1230, %1229 ], [ %950, %958 ]
  %962 = phi i64 [ %966, %1229 ], [ %1274, %958 ]
  %963 = tail call i64 @llvm.cttz.i64(i64 %962, i1 true)
  %964 = add nsw i64 %963, %952
  %965 = add nsw i64 %962, -1
  %966 = and i64 %965, %962
  %967 = shl i64 %964, 3
  %968 = add i64 %967, %614
  %969 = inttoptr i64 %968 to ptr
  %970 = load i64, ptr %969, align 8
  %971 = shl nsw i64 %964, 4
  %972 = add nsw i64 %971, %2
  %973 = add i64 %967, %616
  %974 = inttoptr i64 %973 to ptr
  %975 = load i64, ptr %974, align 8
  %976 = inttoptr i64 %975 to ptr
  %977 = load i64, ptr %976, align 8
  %978 = icmp eq i64 %977, 0
  br i1 %978, label %1207, label %979
979:
  %980 = load i64, ptr %10, align 8
  %981 = load i64, ptr %1245, align 8
  %982 = shl i64 64, %981
  %983 = add nsw i64 %982, -1
  %984 = sub nsw i64 64, %981
  %985 = lshr i64 %970, %984
  %986 = shl nsw i64 %985, 6
  %987 = lshr i64 %970, 32
  %988 = trunc nuw i64 %987 to i32
  %989 = insertelement <8 x i32> poison, i32 %988, i64 0
  %990 = shufflevector <8 x i32> %989, <8 x i32> poison, <8 x i32> zeroinitializer
  %991 = inttoptr i64 %972 to ptr
  br label %992
992:
  %993 = phi i64 [ %986, %979 ], [ %1205, %1203 ]
  %994 = phi i64 [ 0, %979 ], [ %1206, %1203 ]
  %995 = add nsw i64 %993, %980
  %996 = inttoptr i64 %995 to ptr
  %997 = load <16 x i32>, ptr %996, align 64
  %998 = shufflevector <16 x i32> %997, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %999 = icmp eq <8 x i32> %998, %990
  %1000 = bitcast <8 x i1> %999 to i8
  %1001 = icmp eq i8 %1000, 0
  br i1 %1001, label %1190, label %1002
1002:
  %1003 = zext i8 %1000 to i64
  %1004 = load i64, ptr %20, align 8
  br label %1005
1005:
  %1006 = phi i64 [ %1185, %1183 ], [ %1003, %1002 ]
  %1007 = tail call i64 @llvm.cttz.i64(i64 %1006, i1 false)
  %1008 = shl nuw nsw i64 %1007, 3
  %1009 = add nsw i64 %1008, %995
  %1010 = inttoptr i64 %1009 to ptr
  %1011 = load i64, ptr %1010, align 8
  %1012 = and i64 %1011, 4294967295
  %1013 = add nsw i64 %1012, -1
  %1014 = icmp sgt i64 %1012, %1004
  br i1 %1014, label %1015, label %1122
1015:
  %1016 = load i64, ptr %8, align 8
  %1017 = load i64, ptr %1, align 8
  %1018 = shl nsw i64 %1013, 3
  %1019 = mul i64 %1018, %1017
  %1020 = add nsw i64 %1019, %1016
  %1021 = load i64, ptr %81, align 8
  %1022 = icmp sgt i64 %1021, 3
  br i1 %1022, label %1023, label %1094
1023:
  %1024 = tail call i64 @llvm.usub.sat.i64(i64 %1021, i64 12)
  %1025 = icmp ult i64 %1021, 13
  br i1 %1025, label %1059, label %1026
1026:
  %1027 = phi i64 [ %1056, %1026 ], [ 0, %1023 ]
  %1028 = phi i64 [ %1057, %1026 ], [ 0, %1023 ]
  %1029 = shl nsw i64 %1028, 3
  %1030 = add nsw i64 %1029, %1020
  %1031 = add nsw i64 %1029, %972
  %1032 = inttoptr i64 %1030 to ptr
  %1033 = load <4 x i64>, ptr %1032, align 8
  %1034 = add i64 %1030, 32
  %1035 = inttoptr i64 %1034 to ptr
  %1036 = load <4 x i64>, ptr %1035, align 8
  %1037 = add i64 %1030, 64
  %1038 = inttoptr i64 %1037 to ptr
  %1039 = load <4 x i64>, ptr %1038, align 8
  %1040 = inttoptr i64 %1031 to ptr
  %1041 = load <4 x i64>, ptr %1040, align 8
  %1042 = add i64 %1031, 32
  %1043 = inttoptr i64 %1042 to ptr
  %1044 = load <4 x i64>, ptr %1043, align 8
  %1045 = add i64 %1031, 64
  %1046 = inttoptr i64 %1045 to ptr
  %1047 = load <4 x i64>, ptr %1046, align 8
  %1048 = icmp ne <4 x i64> %1033, %1041
  %1049 = icmp ne <4 x i64> %1036, %1044
  %1050 = or <4 x i1> %1048, %1049
  %1051 = icmp ne <4 x i64> %1039, %1047
  %1052 = or <4 x i1> %1050, %1051
  %1053 = bitcast <4 x i1> %1052 to i4
  %1054 = icmp ne i4 %1053, 0
  %1055 = zext i1 %1054 to i64
  %1056 = or i64 %1027, %1055
  %1057 = add nuw nsw i64 %1028, 12
  %1058 = icmp slt i64 %1057, %1024
  br i1 %1058, label %1026, label %1059
1059:
  %1060 = phi i64 [ 0, %1023 ], [ %1056, %1026 ]
  %1061 = shl nsw i64 %1024, 3
  %1062 = add nsw i64 %1020, %1061
  %1063 = add nsw i64 %1061, %972
  %1064 = sub nsw i64 %1021, %1024
  %1065 = add nsw i64 %1064, -4
  %1066 = inttoptr i64 %1062 to ptr
  %1067 = load <4 x i64>, ptr %1066, align 8
  %1068 = shl i64 %1065, 2
  %1069 = and i64 %1068, -8
  %1070 = add i64 %1069, %1062
  %1071 = inttoptr i64 %1070 to ptr
  %1072 = load <4 x i64>, ptr %1071, align 8
  %1073 = shl i64 %1065, 3
  %1074 = add i64 %1073, %1062
  %1075 = inttoptr i64 %1074 to ptr
  %1076 = load <4 x i64>, ptr %1075, align 8
  %1077 = inttoptr i64 %1063 to ptr
  %1078 = load <4 x i64>, ptr %1077, align 8
  %1079 = add i64 %1069, %1063
  %1080 = inttoptr i64 %1079 to ptr
  %1081 = load <4 x i64>, ptr %1080, align 8
  %1082 = add i64 %1073, %1063
  %1083 = inttoptr i64 %1082 to ptr
  %1084 = load <4 x i64>, ptr %1083, align 8
  %1085 = icmp ne <4 x i64> %1067, %1078
  %1086 = icmp ne <4 x i64> %1072, %1081
  %1087 = or <4 x i1> %1085, %1086
  %1088 = icmp ne <4 x i64> %1076, %1084
  %1089 = or <4 x i1> %1087, %1088
  %1090 = bitcast <4 x i1> %1089 to i4
  %1091 = icmp ne i4 %1090, 0
  %1092 = zext i1 %1091 to i64
  %1093 = or i64 %1060, %1092
  br label %1119
1094:
  %1095 = and i64 %1021, 2
  %1096 = icmp eq i64 %1095, 0
  br i1 %1096, label %1104, label %1097
1097:
  %1098 = inttoptr i64 %1020 to ptr
  %1099 = load <2 x i64>, ptr %1098, align 8
  %1100 = load <2 x i64>, ptr %991, align 8
  %1101 = icmp ne <2 x i64> %1099, %1100
  %1102 = bitcast <2 x i1> %1101 to i2
  %1103 = zext i2 %1102 to i64
  br label %1104
1104:
  %1105 = phi i64 [ %1103, %1097 ], [ 0, %1094 ]
  %1106 = phi i64 [ 16, %1097 ], [ 0, %1094 ]
  %1107 = and i64 %1021, 1
  %1108 = icmp eq i64 %1107, 0
  br i1 %1108, label %1119, label %1109
1109:
  %1110 = add i64 %1106, %1020
  %1111 = inttoptr i64 %1110 to ptr
  %1112 = load i64, ptr %1111, align 8
  %1113 = add i64 %1106, %972
  %1114 = inttoptr i64 %1113 to ptr
  %1115 = load i64, ptr %1114, align 8
  %1116 = icmp ne i64 %1112, %1115
  %1117 = zext i1 %1116 to i64
  %1118 = or i64 %1105, %1117
  br label %1119
1119:
  %1120 = phi i64 [ %1093, %1059 ], [ %1118, %1109 ], [ %1105, %1104 ]
  %1121 = icmp eq i64 %1120, 0
  br i1 %1121, label %1276, label %1183
1122:
  %1123 = load i64, ptr %1246, align 8
  %1124 = add nsw i64 %1123, 1
  store i64 %1124, ptr %1246, align 8
  %1125 = load i64, ptr %1247, align 8
  %1126 = load i64, ptr %81, align 8
  %1127 = inttoptr i64 %1125 to ptr
  %1128 = load i64, ptr %1127, align 8
  %1129 = ashr i64 %1013, %1128
  %1130 = shl nsw i64 %1129, 3
  %1131 = add i64 %1125, 16
  %1132 = add i64 %1131, %1130
  %1133 = inttoptr i64 %1132 to ptr
  %1134 = load i64, ptr %1133, align 8
  %1135 = add i64 %1134, 8
  %1136 = inttoptr i64 %1135 to ptr
  %1137 = load i64, ptr %1136, align 8
  %1138 = add nsw i64 %1137, %1134
  %1139 = shl nsw i64 -1, %1128
  %1140 = xor i64 %1139, -1
  %1141 = and i64 %1013, %1140
  %1142 = inttoptr i64 %1134 to ptr
  %1143 = load i64, ptr %1142, align 8
  %1144 = mul nsw i64 %1143, %1141
  %1145 = add nsw i64 %1138, %1144
  %1146 = icmp slt i64 %1126, 1
  br i1 %1146, label %1276, label %1147
1147:
  %1148 = add i64 %1134, 16
  br label %1149
1149:
  %1150 = phi i64 [ 0, %1147 ], [ %1179, %1149 ]
  %1151 = phi i64 [ 0, %1147 ], [ %1152, %1149 ]
  %1152 = add nuw nsw i64 %1151, 1
  %1153 = shl i64 %1151, 3
  %1154 = add i64 %1148, %1153
  %1155 = inttoptr i64 %1154 to ptr
  %1156 = load i64, ptr %1155, align 8
  %1157 = and i64 %1156, 15
  %1158 = lshr i64 %1156, 4
  %1159 = lshr i64 %1156, 7
  %1160 = and i64 %1159, 33554431
  %1161 = add nsw i64 %1145, %1160
  %1162 = inttoptr i64 %1161 to ptr
  %1163 = load i64, ptr %1162, align 1
  %1164 = and i64 %1158, 7
  %1165 = ashr i64 %1163, %1164
  %1166 = shl nsw i64 -1, %1157
  %1167 = xor i64 %1166, -1
  %1168 = and i64 %1165, %1167
  %1169 = ashr i64 %1156, 32
  %1170 = add nsw i64 %1168, %1169
  %1171 = shl nsw i64 %1170, 3
  %1172 = add i64 %1171, %1134
  %1173 = inttoptr i64 %1172 to ptr
  %1174 = load i64, ptr %1173, align 8
  %1175 = add i64 %1153, %972
  %1176 = inttoptr i64 %1175 to ptr
  %1177 = load i64, ptr %1176, align 8
  %1178 = xor i64 %1177, %1174
  %1179 = or i64 %1178, %1150
  %1180 = icmp eq i64 %1152, %1126
  br i1 %1180, label %1181, label %1149
1181:
  %1182 = icmp eq i64 %1179, 0
  br i1 %1182, label %1276, label %1183
1183:
  %1184 = add nsw i64 %1006, -1
  %1185 = and i64 %1184, %1006
  %1186 = icmp eq i64 %1185, 0
  br i1 %1186, label %1187, label %1005
1187:
  %1188 = load <16 x i32>, ptr %996, align 64
  %1189 = shufflevector <16 x i32> %1188, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  br label %1190
1190:
  %1191 = phi <8 x i32> [ %1189, %1187 ], [ %998, %992 ]
  %1192 = icmp eq <8 x i32> %1191, zeroinitializer
  %1193 = bitcast <8 x i1> %1192 to i8
  %1194 = icmp eq i8 %1193, 0
  br i1 %1194, label %1203, label %1195
1195:
  %1196 = load i64, ptr %1248, align 8
  %1197 = tail call i64 @llvm.smax.i64(i64 %994, i64 %1196)
  store i64 %1197, ptr %1248, align 8
  %1198 = tail call i8 @llvm.cttz.i8(i8 %1193, i1 true)
  %1199 = shl nuw nsw i8 %1198, 3
  %1200 = zext nneg i8 %1199 to i64
  %1201 = add nsw i64 %995, %1200
  %1202 = inttoptr i64 %1201 to ptr
  br label %1276
1203:
  %1204 = add nsw i64 %993, 64
  %1205 = and i64 %1204, %983
  %1206 = add nuw nsw i64 %994, 1
  br label %992
1207:
  %1208 = phi i64 [ %1278, %1276 ], [ %975, %960 ]
  %1209 = icmp eq i64 %961, %613
  br i1 %1209, label %1210, label %1211
1210:
  store i64 1, ptr %1249, align 8
  br label %1234
1211:
  %1212 = shl nsw i64 %961, 4
  %1213 = add nsw i64 %1212, %610
  %1214 = inttoptr i64 %972 to ptr
  %1215 = load <2 x i64>, ptr %1214, align 8
  %1216 = inttoptr i64 %1213 to ptr
  store <2 x i64> %1215, ptr %1216, align 8
  %1217 = shl i64 %964, 2
  %1218 = add i64 %1217, %3
  %1219 = inttoptr i64 %1218 to ptr
  %1220 = load i32, ptr %1219, align 4
  %1221 = shl i64 %961, 2
  %1222 = add i64 %1221, %618
  %1223 = inttoptr i64 %1222 to ptr
  store i32 %1220, ptr %1223, align 4
  %1224 = add nsw i64 %961, 1
  %1225 = and i64 %970, -4294967296
  %1226 = or i64 %1225, %1224
  %1227 = inttoptr i64 %1208 to ptr
  store i64 %1226, ptr %1227, align 8
  %1228 = icmp eq i64 %966, 0
  br i1 %1228, label %1231, label %1229
1229:
  %1230 = phi i64 [ %1224, %1211 ], [ %1235, %1234 ]
  br label %960
1231:
  %1232 = phi i64 [ %950, %949 ], [ %950, %958 ], [ %1235, %1234 ], [ %1224, %1211 ]
  %1233 = icmp sgt i64 %951, 1
  br i1 %1233, label %949, label %1628
1234:
  %1235 = phi i64 [ %613, %1210 ], [ %961, %1276 ]
  %1236 = icmp eq i64 %966, 0
  br i1 %1236, label %1231, label %1229
1237:
  %1238 = urem i64 %4, 60
  %1239 = icmp ne i64 %1238, 0
  %1240 = udiv i64 %4, 60
  %1241 = zext i1 %1239 to i64
  %1242 = add nuw nsw i64 %1240, %1241
  %1243 = icmp eq i64 %1242, 0
  br i1 %1243, label %1628, label %1244
1244:
  %1245 = getelementptr i8, ptr %1, i64 104
  %1246 = getelementptr i8, ptr %1, i64 152
  %1247 = getelementptr i8, ptr %1, i64 80
  %1248 = getelementptr i8, ptr %1, i64 144
  %1249 = getelementptr i8, ptr %1, i64 136
  br label %949
1250:
  %1251 = phi i64 [ %1274, %1250 ], [ 0, %949 ]
  %1252 = phi i64 [ %1254, %1250 ], [ %956, %949 ]
  %1253 = phi i64 [ %1255, %1250 ], [ %952, %949 ]
  %1254 = add nsw i64 %1252, -1
  %1255 = add i64 %1253, 1
  %1256 = shl i64 %1253, 3
  %1257 = add i64 %1256, %615
  %1258 = inttoptr i64 %1257 to ptr
  %1259 = load i64, ptr %1258, align 8
  %1260 = icmp eq i64 %1259, %610
  %1261 = shl nsw i64 %1253, 4
  %1262 = add nsw i64 %1261, %2
  %1263 = inttoptr i64 %1259 to ptr
  %1264 = load <2 x i64>, ptr %1263, align 8
  %1265 = inttoptr i64 %1262 to ptr
  %1266 = load <2 x i64>, ptr %1265, align 8
  %1267 = icmp ne <2 x i64> %1264, %1266
  %1268 = bitcast <2 x i1> %1267 to i2
  %1269 = icmp ne i2 %1268, 0
  %1270 = or i1 %1260, %1269
  %1271 = zext i1 %1270 to i64
  %1272 = sub nsw i64 %1253, %952
  %1273 = shl nuw i64 %1271, %1272
  %1274 = or i64 %1273, %1251
  %1275 = icmp samesign ugt i64 %1252, 1
  br i1 %1275, label %1250, label %958
1276:
  %1277 = phi ptr [ %1202, %1195 ], [ %1010, %1119 ], [ %1010, %1181 ], [ %1010, %1122 ]
  %1278 = phi i64 [ %1201, %1195 ], [ %1009, %1119 ], [ %1009, %1181 ], [ %1009, %1122 ]
  %1279 = load i64, ptr %1277, align 8
  %1280 = icmp eq i64 %1279, 0
  br i1 %1280, label %1207, label %1234
1281:
  br i1 %22, label %1628, label %1575
1282:
  %1283 = phi i64 [ %611, %1582 ], [ %1570, %1569 ]
  %1284 = phi i64 [ %1580, %1582 ], [ %1286, %1569 ]
  %1285 = phi i64 [ 0, %1582 ], [ %1287, %1569 ]
  %1286 = add nsw i64 %1284, -1
  %1287 = add i64 %1285, 60
  %1288 = tail call i64 @llvm.smin.i64(i64 %1287, i64 %4)
  %1289 = sub i64 %1288, %1285
  %1290 = icmp slt i64 %1289, 1
  br i1 %1290, label %1569, label %1588
1291:
  %1292 = icmp eq i64 %1621, 0
  br i1 %1292, label %1569, label %1293
1293:
  %1294 = phi i64 [ %1568, %1567 ], [ %1283, %1291 ]
  %1295 = phi i64 [ %1299, %1567 ], [ %1621, %1291 ]
  %1296 = tail call i64 @llvm.cttz.i64(i64 %1295, i1 true)
  %1297 = add nsw i64 %1296, %1285
  %1298 = add nsw i64 %1295, -1
  %1299 = and i64 %1298, %1295
  %1300 = shl i64 %1297, 3
  %1301 = add i64 %1300, %614
  %1302 = inttoptr i64 %1301 to ptr
  %1303 = load i64, ptr %1302, align 8
  %1304 = mul nsw i64 %1297, 24
  %1305 = add nsw i64 %1304, %2
  %1306 = add i64 %1300, %616
  %1307 = inttoptr i64 %1306 to ptr
  %1308 = load i64, ptr %1307, align 8
  %1309 = inttoptr i64 %1308 to ptr
  %1310 = load i64, ptr %1309, align 8
  %1311 = icmp eq i64 %1310, 0
  br i1 %1311, label %1540, label %1312
1312:
  %1313 = load i64, ptr %10, align 8
  %1314 = load i64, ptr %1583, align 8
  %1315 = shl i64 64, %1314
  %1316 = add nsw i64 %1315, -1
  %1317 = sub nsw i64 64, %1314
  %1318 = lshr i64 %1303, %1317
  %1319 = shl nsw i64 %1318, 6
  %1320 = lshr i64 %1303, 32
  %1321 = trunc nuw i64 %1320 to i32
  %1322 = insertelement <8 x i32> poison, i32 %1321, i64 0
  %1323 = shufflevector <8 x i32> %1322, <8 x i32> poison, <8 x i32> zeroinitializer
  %1324 = inttoptr i64 %1305 to ptr
  br label %1325
1325:
  %1326 = phi i64 [ 0, %1312 ], [ %1539, %1536 ]
  %1327 = phi i64 [ %1319, %1312 ], [ %1538, %1536 ]
  %1328 = add nsw i64 %1327, %1313
  %1329 = inttoptr i64 %1328 to ptr
  %1330 = load <16 x i32>, ptr %1329, align 64
  %1331 = shufflevector <16 x i32> %1330, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %1332 = icmp eq <8 x i32> %1331, %1323
  %1333 = bitcast <8 x i1> %1332 to i8
  %1334 = icmp eq i8 %1333, 0
  br i1 %1334, label %1523, label %1335
1335:
  %1336 = zext i8 %1333 to i64
  %1337 = load i64, ptr %20, align 8
  br label %1338
1338:
  %1339 = phi i64 [ %1518, %1516 ], [ %1336, %1335 ]
  %1340 = tail call i64 @llvm.cttz.i64(i64 %1339, i1 false)
  %1341 = shl nuw nsw i64 %1340, 3
  %1342 = add nsw i64 %1341, %1328
  %1343 = inttoptr i64 %1342 to ptr
  %1344 = load i64, ptr %1343, align 8
  %1345 = and i64 %1344, 4294967295
  %1346 = add nsw i64 %1345, -1
  %1347 = icmp sgt i64 %1345, %1337
  br i1 %1347, label %1348, label %1455
1348:
  %1349 = load i64, ptr %8, align 8
  %1350 = load i64, ptr %1, align 8
  %1351 = shl nsw i64 %1346, 3
  %1352 = mul i64 %1351, %1350
  %1353 = add nsw i64 %1352, %1349
  %1354 = load i64, ptr %81, align 8
  %1355 = icmp sgt i64 %1354, 3
  br i1 %1355, label %1356, label %1427
1356:
  %1357 = tail call i64 @llvm.usub.sat.i64(i64 %1354, i64 12)
  %1358 = icmp ult i64 %1354, 13
  br i1 %1358, label %1392, label %1359
1359:
  %1360 = phi i64 [ %1390, %1359 ], [ 0, %1356 ]
  %1361 = phi i64 [ %1389, %1359 ], [ 0, %1356 ]
  %1362 = shl nsw i64 %1360, 3
  %1363 = add nsw i64 %1362, %1353
  %1364 = add nsw i64 %1362, %1305
  %1365 = inttoptr i64 %1363 to ptr
  %1366 = load <4 x i64>, ptr %1365, align 8
  %1367 = add i64 %1363, 32
  %1368 = inttoptr i64 %1367 to ptr
  %1369 = load <4 x i64>, ptr %1368, align 8
  %1370 = add i64 %1363, 64
  %1371 = inttoptr i64 %1370 to ptr
  %1372 = load <4 x i64>, ptr %1371, align 8
  %1373 = inttoptr i64 %1364 to ptr
  %1374 = load <4 x i64>, ptr %1373, align 8
  %1375 = add i64 %1364, 32
  %1376 = inttoptr i64 %1375 to ptr
  %1377 = load <4 x i64>, ptr %1376, align 8
  %1378 = add i64 %1364, 64
  %1379 = inttoptr i64 %1378 to ptr
  %1380 = load <4 x i64>, ptr %1379, align 8
  %1381 = icmp ne <4 x i64> %1366, %1374
  %1382 = icmp ne <4 x i64> %1369, %1377
  %1383 = or <4 x i1> %1381, %1382
  %1384 = icmp ne <4 x i64> %1372, %1380
  %1385 = or <4 x i1> %1383, %1384
  %1386 = bitcast <4 x i1> %1385 to i4
  %1387 = icmp ne i4 %1386, 0
  %1388 = zext i1 %1387 to i64
  %1389 = or i64 %1361, %1388
  %1390 = add nuw nsw i64 %1360, 12
  %1391 = icmp slt i64 %1390, %1357
  br i1 %1391, label %1359, label %1392
1392:
  %1393 = phi i64 [ 0, %1356 ], [ %1389, %1359 ]
  %1394 = shl nsw i64 %1357, 3
  %1395 = add nsw i64 %1353, %1394
  %1396 = add nsw i64 %1394, %1305
  %1397 = sub nsw i64 %1354, %1357
  %1398 = add nsw i64 %1397, -4
  %1399 = inttoptr i64 %1395 to ptr
  %1400 = load <4 x i64>, ptr %1399, align 8
  %1401 = shl i64 %1398, 2
  %1402 = and i64 %1401, -8
  %1403 = add i64 %1402, %1395
  %1404 = inttoptr i64 %1403 to ptr
  %1405 = load <4 x i64>, ptr %1404, align 8
  %1406 = shl i64 %1398, 3
  %1407 = add i64 %1406, %1395
  %1408 = inttoptr i64 %1407 to ptr
  %1409 = load <4 x i64>, ptr %1408, align 8
  %1410 = inttoptr i64 %1396 to ptr
  %1411 = load <4 x i64>, ptr %1410, align 8
  %1412 = add i64 %1402, %1396
  %1413 = inttoptr i64 %1412 to ptr
  %1414 = load <4 x i64>, ptr %1413, align 8
  %1415 = add i64 %1406, %1396
  %1416 = inttoptr i64 %1415 to ptr
  %1417 = load <4 x i64>, ptr %1416, align 8
  %1418 = icmp ne <4 x i64> %1400, %1411
  %1419 = icmp ne <4 x i64> %1405, %1414
  %1420 = or <4 x i1> %1418, %1419
  %1421 = icmp ne <4 x i64> %1409, %1417
  %1422 = or <4 x i1> %1420, %1421
  %1423 = bitcast <4 x i1> %1422 to i4
  %1424 = icmp ne i4 %1423, 0
  %1425 = zext i1 %1424 to i64
  %1426 = or i64 %1393, %1425
  br label %1452
1427:
  %1428 = and i64 %1354, 2
  %1429 = icmp eq i64 %1428, 0
  br i1 %1429, label %1437, label %1430
1430:
  %1431 = inttoptr i64 %1353 to ptr
  %1432 = load <2 x i64>, ptr %1431, align 8
  %1433 = load <2 x i64>, ptr %1324, align 8
  %1434 = icmp ne <2 x i64> %1432, %1433
  %1435 = bitcast <2 x i1> %1434 to i2
  %1436 = zext i2 %1435 to i64
  br label %1437
1437:
  %1438 = phi i64 [ 16, %1430 ], [ 0, %1427 ]
  %1439 = phi i64 [ %1436, %1430 ], [ 0, %1427 ]
  %1440 = and i64 %1354, 1
  %1441 = icmp eq i64 %1440, 0
  br i1 %1441, label %1452, label %1442
1442:
  %1443 = add i64 %1438, %1353
  %1444 = inttoptr i64 %1443 to ptr
  %1445 = load i64, ptr %1444, align 8
  %1446 = add i64 %1438, %1305
  %1447 = inttoptr i64 %1446 to ptr
  %1448 = load i64, ptr %1447, align 8
  %1449 = icmp ne i64 %1445, %1448
  %1450 = zext i1 %1449 to i64
  %1451 = or i64 %1439, %1450
  br label %1452
1452:
  %1453 = phi i64 [ %1426, %1392 ], [ %1451, %1442 ], [ %1439, %1437 ]
  %1454 = icmp eq i64 %1453, 0
  br i1 %1454, label %1623, label %1516
1455:
  %1456 = load i64, ptr %1584, align 8
  %1457 = add nsw i64 %1456, 1
  store i64 %1457, ptr %1584, align 8
  %1458 = load i64, ptr %1585, align 8
  %1459 = load i64, ptr %81, align 8
  %1460 = inttoptr i64 %1458 to ptr
  %1461 = load i64, ptr %1460, align 8
  %1462 = ashr i64 %1346, %1461
  %1463 = shl nsw i64 %1462, 3
  %1464 = add i64 %1458, 16
  %1465 = add i64 %1464, %1463
  %1466 = inttoptr i64 %1465 to ptr
  %1467 = load i64, ptr %1466, align 8
  %1468 = add i64 %1467, 8
  %1469 = inttoptr i64 %1468 to ptr
  %1470 = load i64, ptr %1469, align 8
  %1471 = add nsw i64 %1470, %1467
  %1472 = shl nsw i64 -1, %1461
  %1473 = xor i64 %1472, -1
  %1474 = and i64 %1346, %1473
  %1475 = inttoptr i64 %1467 to ptr
  %1476 = load i64, ptr %1475, align 8
  %1477 = mul nsw i64 %1476, %1474
  %1478 = add nsw i64 %1471, %1477
  %1479 = icmp slt i64 %1459, 1
  br i1 %1479, label %1623, label %1480
1480:
  %1481 = add i64 %1467, 16
  br label %1482
1482:
  %1483 = phi i64 [ 0, %1480 ], [ %1512, %1482 ]
  %1484 = phi i64 [ 0, %1480 ], [ %1485, %1482 ]
  %1485 = add nuw nsw i64 %1484, 1
  %1486 = shl i64 %1484, 3
  %1487 = add i64 %1481, %1486
  %1488 = inttoptr i64 %1487 to ptr
  %1489 = load i64, ptr %1488, align 8
  %1490 = and i64 %1489, 15
  %1491 = lshr i64 %1489, 4
  %1492 = lshr i64 %1489, 7
  %1493 = and i64 %1492, 33554431
  %1494 = add nsw i64 %1478, %1493
  %1495 = inttoptr i64 %1494 to ptr
  %1496 = load i64, ptr %1495, align 1
  %1497 = and i64 %1491, 7
  %1498 = ashr i64 %1496, %1497
  %1499 = shl nsw i64 -1, %1490
  %1500 = xor i64 %1499, -1
  %1501 = and i64 %1498, %1500
  %1502 = ashr i64 %1489, 32
  %1503 = add nsw i64 %1501, %1502
  %1504 = shl nsw i64 %1503, 3
  %1505 = add i64 %1504, %1467
  %1506 = inttoptr i64 %1505 to ptr
  %1507 = load i64, ptr %1506, align 8
  %1508 = add i64 %1486, %1305
  %1509 = inttoptr i64 %1508 to ptr
  %1510 = load i64, ptr %1509, align 8
  %1511 = xor i64 %1510, %1507
  %1512 = or i64 %1511, %1483
  %1513 = icmp eq i64 %1485, %1459
  br i1 %1513, label %1514, label %1482
1514:
  %1515 = icmp eq i64 %1512, 0
  br i1 %1515, label %1623, label %1516
1516:
  %1517 = add nsw i64 %1339, -1
  %1518 = and i64 %1517, %1339
  %1519 = icmp eq i64 %1518, 0
  br i1 %1519, label %1520, label %1338
1520:
  %1521 = load <16 x i32>, ptr %1329, align 64
  %1522 = shufflevector <16 x i32> %1521, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  br label %1523
1523:
  %1524 = phi <8 x i32> [ %1522, %1520 ], [ %1331, %1325 ]
  %1525 = icmp eq <8 x i32> %1524, zeroinitializer
  %1526 = bitcast <8 x i1> %1525 to i8
  %1527 = icmp eq i8 %1526, 0
  br i1 %1527, label %1536, label %1528
1528:
  %1529 = load i64, ptr %1586, align 8
  %1530 = tail call i64 @llvm.smax.i64(i64 %1326, i64 %1529)
  store i64 %1530, ptr %1586, align 8
  %1531 = tail call i8 @llvm.cttz.i8(i8 %1526, i1 true)
  %1532 = shl nuw nsw i8 %1531, 3
  %1533 = zext nneg i8 %1532 to i64
  %1534 = add nsw i64 %1328, %1533
  %1535 = inttoptr i64 %1534 to ptr
  br label %1623
1536:
  %1537 = add nsw i64 %1327, 64
  %1538 = and i64 %1537, %1316
  %1539 = add nuw nsw i64 %1326, 1
  br label %1325
1540:
  %1541 = phi i64 [ %1625, %1623 ], [ %1308, %1293 ]
  %1542 = icmp eq i64 %1294, %613
  br i1 %1542, label %1543, label %1544
1543:
  store i64 1, ptr %1587, align 8
  br label %1572
1544:
  %1545 = mul nsw i64 %1294, 24
  %1546 = add nsw i64 %1545, %610
  %1547 = inttoptr i64 %1305 to ptr
  %1548 = load <2 x i64>, ptr %1547, align 8
  %1549 = inttoptr i64 %1546 to ptr
  store <2 x i64> %1548, ptr %1549, align 8
  %1550 = add i64 %1305, 16
  %1551 = inttoptr i64 %1550 to ptr
  %1552 = load i64, ptr %1551, align 8
  %1553 = add i64 %1546, 16
  %1554 = inttoptr i64 %1553 to ptr
  store i64 %1552, ptr %1554, align 8
  %1555 = shl i64 %1297, 2
  %1556 = add i64 %1555, %3
  %1557 = inttoptr i64 %1556 to ptr
  %1558 = load i32, ptr %1557, align 4
  %1559 = shl i64 %1294, 2
  %1560 = add i64 %1559, %618
  %1561 = inttoptr i64 %1560 to ptr
  store i32 %1558, ptr %1561, align 4
  %1562 = add nsw i64 %1294, 1
  %1563 = and i64 %1303, -4294967296
  %1564 = or i64 %1563, %1562
  %1565 = inttoptr i64 %1541 to ptr
  store i64 %1564, ptr %1565, align 8
  %1566 = icmp eq i64 %1299, 0
  br i1 %1566, label %1569, label %1567
1567:
  %1568 = phi i64 [ %1562, %1544 ], [ %1573, %1572 ]
  br label %1293
1569:
  %1570 = phi i64 [ %1283, %1282 ], [ %1283, %1291 ], [ %1573, %1572 ], [ %1562, %1544 ]
  %1571 = icmp sgt i64 %1284, 1
  br i1 %1571, label %1282, label %1628
1572:
  %1573 = phi i64 [ %613, %1543 ], [ %1294, %1623 ]
  %1574 = icmp eq i64 %1299, 0
  br i1 %1574, label %1569, label %1567
1575:
  %1576 = urem i64 %4, 60
  %1577 = icmp ne i64 %1576, 0
  %1578 = udiv i64 %4, 60
  %1579 = zext i1 %1577 to i64
  %1580 = add nuw nsw i64 %1578, %1579
  %1581 = icmp eq i64 %1580, 0
  br i1 %1581, label %1628, label %1582
1582:
  %1583 = getelementptr i8, ptr %1, i64 104
  %1584 = getelementptr i8, ptr %1, i64 152
  %1585 = getelementptr i8, ptr %1, i64 80
  %1586 = getelementptr i8, ptr %1, i64 144
  %1587 = getelementptr i8, ptr %1, i64 136
  br label %1282
1588:
  %1589 = phi i64 [ %1621, %1588 ], [ 0, %1282 ]
  %1590 = phi i64 [ %1592, %1588 ], [ %1289, %1282 ]
  %1591 = phi i64 [ %1593, %1588 ], [ %1285, %1282 ]
  %1592 = add nsw i64 %1590, -1
  %1593 = add i64 %1591, 1
  %1594 = shl i64 %1591, 3
  %1595 = add i64 %1594, %615
  %1596 = inttoptr i64 %1595 to ptr
  %1597 = load i64, ptr %1596, align 8
  %1598 = icmp eq i64 %1597, %610
  %1599 = mul nsw i64 %1591, 24
  %1600 = add nsw i64 %1599, %2
  %1601 = inttoptr i64 %1597 to ptr
  %1602 = load <2 x i64>, ptr %1601, align 8
  %1603 = inttoptr i64 %1600 to ptr
  %1604 = load <2 x i64>, ptr %1603, align 8
  %1605 = icmp ne <2 x i64> %1602, %1604
  %1606 = bitcast <2 x i1> %1605 to i2
  %1607 = add i64 %1597, 16
  %1608 = inttoptr i64 %1607 to ptr
  %1609 = load i64, ptr %1608, align 8
  %1610 = add i64 %1600, 16
  %1611 = inttoptr i64 %1610 to ptr
  %1612 = load i64, ptr %1611, align 8
  %1613 = icmp ne i64 %1609, %1612
  %1614 = zext i1 %1613 to i2
  %1615 = or i2 %1614, %1606
  %1616 = icmp ne i2 %1615, 0
  %1617 = or i1 %1598, %1616
  %1618 = zext i1 %1617 to i64
  %1619 = sub nsw i64 %1591, %1285
  %1620 = shl nuw i64 %1618, %1619
  %1621 = or i64 %1620, %1589
  %1622 = icmp samesign ugt i64 %1590, 1
  br i1 %1622, label %1588, label %1291
1623:
  %1624 = phi ptr [ %1535, %1528 ], [ %1343, %1452 ], [ %1343, %1514 ], [ %1343, %1455 ]
  %1625 = phi i64 [ %1534, %1528 ], [ %1342, %1452 ], [ %1342, %1514 ], [ %1342, %1455 ]
  %1626 = load i64, ptr %1624, align 8
  %1627 = icmp eq i64 %1626, 0
  br i1 %1627, label %1540, label %1572
1628:
  %1629 = phi i64 [ %902, %901 ], [ %1570, %1569 ], [ %509, %508 ], [ %88, %514 ], [ %88, %85 ], [ %611, %907 ], [ %611, %619 ], [ %611, %1237 ], [ %611, %948 ], [ %611, %1575 ], [ %611, %1281 ], [ %1232, %1231 ]
  store i64 %1629, ptr %6, align 8
  %1630 = getelementptr i8, ptr %1, i64 56
  %1631 = load i64, ptr %1630, align 8
  %1632 = icmp eq i64 %1631, 0
  br i1 %1632, label %1773, label %1633
1633:
  %1634 = load i64, ptr %1, align 8
  %1635 = shl nsw i64 %1634, 3
  %1636 = sub i64 %1629, %7
  %1637 = icmp slt i64 %1636, 1
  br i1 %1637, label %1773, label %1757
1638:
  %1639 = phi i64 [ %1762, %1764 ], [ %1641, %1755 ]
  %1640 = phi i64 [ %7, %1764 ], [ %1642, %1755 ]
  %1641 = add nsw i64 %1639, -1
  %1642 = add i64 %1640, 60
  %1643 = icmp slt i64 %1642, %1629
  %1644 = sub nsw i64 %1629, %1640
  %1645 = select i1 %1643, i64 60, i64 %1644
  %1646 = load i64, ptr %1765, align 8
  %1647 = icmp eq i64 %1646, 0
  br i1 %1647, label %1656, label %1648
1648:
  %1649 = load i64, ptr %8, align 8
  %1650 = mul nsw i64 %1640, %1635
  %1651 = add nsw i64 %1649, %1650
  %1652 = load i64, ptr %1630, align 8
  %1653 = load i64, ptr %1766, align 8
  %1654 = inttoptr i64 %1646 to ptr
  %1655 = tail call i64 %1654(i64 %1651, i64 %1645, i64 %1652, i64 %1653)
  br label %1659
1656:
  %1657 = shl nsw i64 -1, %1645
  %1658 = xor i64 %1657, -1
  br label %1659
1659:
  %1660 = phi i64 [ %1655, %1648 ], [ %1658, %1656 ]
  %1661 = icmp eq i64 %1660, 0
  br i1 %1661, label %1755, label %1662
1662:
  %1663 = phi i64 [ %1667, %1753 ], [ %1660, %1659 ]
  %1664 = tail call i64 @llvm.cttz.i64(i64 %1663, i1 true)
  %1665 = add nsw i64 %1664, %1640
  %1666 = add nsw i64 %1663, -1
  %1667 = and i64 %1666, %1663
  %1668 = load i64, ptr %8, align 8
  %1669 = mul nsw i64 %1665, %1635
  %1670 = add nsw i64 %1669, %1668
  %1671 = load i64, ptr %1767, align 8
  %1672 = shl i64 %1665, 2
  %1673 = add i64 %1672, %1671
  %1674 = inttoptr i64 %1673 to ptr
  %1675 = load i32, ptr %1674, align 4
  %1676 = load i64, ptr %1768, align 8
  %1677 = icmp eq i64 %1676, 0
  %1678 = icmp eq i32 %1675, -1
  %1679 = select i1 %1677, i1 true, i1 %1678
  br i1 %1679, label %1680, label %1682
1680:
  %1681 = load i64, ptr %1630, align 8
  br label %1698
1682:
  %1683 = zext i32 %1675 to i64
  %1684 = shl nuw nsw i64 %1683, 3
  %1685 = load i64, ptr %1, align 8
  %1686 = mul nsw i64 %1684, %1685
  %1687 = add nsw i64 %1686, %1668
  %1688 = load i64, ptr %1630, align 8
  %1689 = icmp eq i64 %1687, 0
  br i1 %1689, label %1698, label %1690
1690:
  %1691 = load i64, ptr %1769, align 8
  %1692 = load i64, ptr %1770, align 8
  %1693 = icmp eq i64 %1691, %1692
  br i1 %1693, label %1694, label %1698
1694:
  %1695 = inttoptr i64 %1676 to ptr
  %1696 = tail call i64 %1695(i64 %1670, i64 %1687)
  %1697 = and i64 %1696, %1688
  br label %1698
1698:
  %1699 = phi i64 [ %1687, %1694 ], [ %1687, %1690 ], [ 0, %1682 ], [ 0, %1680 ]
  %1700 = phi i64 [ %1697, %1694 ], [ %1688, %1690 ], [ %1688, %1682 ], [ %1681, %1680 ]
  %1701 = icmp eq i64 %1700, 0
  br i1 %1701, label %1753, label %1702
1702:
  %1703 = load i64, ptr %1769, align 8
  %1704 = load i64, ptr %1766, align 8
  %1705 = inttoptr i64 %1703 to ptr
  %1706 = tail call i64 %1705(i64 %1670, i64 %1699, i64 %1700, i64 %1704)
  %1707 = icmp eq i64 %1706, 0
  br i1 %1707, label %1753, label %1708
1708:
  %1709 = add nsw i64 %1665, 1
  br label %1710
1710:
  %1711 = phi i64 [ %1750, %1749 ], [ %1706, %1708 ]
  %1712 = phi i64 [ %1751, %1749 ], [ 0, %1708 ]
  %1713 = and i64 %1711, 1
  %1714 = icmp eq i64 %1713, 0
  br i1 %1714, label %1749, label %1715
1715:
  %1716 = load i64, ptr %1771, align 8
  %1717 = shl i64 %1712, 3
  %1718 = add i64 %1716, %1717
  %1719 = inttoptr i64 %1718 to ptr
  %1720 = load i64, ptr %1719, align 8
  %1721 = icmp slt i64 %1720, 1
  br i1 %1721, label %1747, label %1722
1722:
  %1723 = add nsw i64 %1720, -1
  %1724 = load i64, ptr %8, align 8
  %1725 = load i64, ptr %1, align 8
  %1726 = shl nsw i64 %1725, 3
  %1727 = mul nsw i64 %1726, %1665
  %1728 = add nsw i64 %1727, %1724
  %1729 = mul nsw i64 %1726, %1723
  %1730 = add nsw i64 %1729, %1724
  %1731 = tail call i64 @llvm.smax.i64(i64 %1725, i64 0)
  br label %1732
1732:
  %1733 = phi i64 [ 0, %1722 ], [ %1738, %1737 ]
  %1734 = icmp eq i64 %1733, %1731
  br i1 %1734, label %1748, label %1737
1735:
  %1736 = icmp ult i64 %1742, %1745
  br i1 %1736, label %1747, label %1748
1737:
  %1738 = add nuw i64 %1733, 1
  %1739 = shl i64 %1733, 3
  %1740 = add i64 %1728, %1739
  %1741 = inttoptr i64 %1740 to ptr
  %1742 = load i64, ptr %1741, align 8
  %1743 = add i64 %1730, %1739
  %1744 = inttoptr i64 %1743 to ptr
  %1745 = load i64, ptr %1744, align 8
  %1746 = icmp eq i64 %1742, %1745
  br i1 %1746, label %1732, label %1735
1747:
  store i64 %1709, ptr %1719, align 8
  br label %1748
1748:
  store i64 1, ptr %1772, align 8
  br label %1749
1749:
  %1750 = ashr i64 %1711, 1
  %1751 = add nuw nsw i64 %1712, 1
  %1752 = icmp eq i64 %1750, 0
  br i1 %1752, label %1753, label %1710
1753:
  %1754 = icmp eq i64 %1667, 0
  br i1 %1754, label %1755, label %1662
1755:
  %1756 = icmp sgt i64 %1639, 1
  br i1 %1756, label %1638, label %1773
1757:
  %1758 = urem i64 %1636, 60
  %1759 = icmp ne i64 %1758, 0
  %1760 = udiv i64 %1636, 60
  %1761 = zext i1 %1759 to i64
  %1762 = add nuw nsw i64 %1760, %1761
  %1763 = icmp eq i64 %1762, 0
  br i1 %1763, label %1773, label %1764
1764:
  %1765 = getelementptr i8, ptr %1, i64 408
  %1766 = getelementptr i8, ptr %1, i64 416
  %1767 = getelementptr i8, ptr %1, i64 88
  %1768 = getelementptr i8, ptr %1, i64 24
  %1769 = getelementptr i8, ptr %1, i64 400
  %1770 = getelementptr i8, ptr %1, i64 16
  %1771 = getelementptr i8, ptr %1, i64 336
  %1772 = getelementptr i8, ptr %1, i64 344
  br label %1638
1773:
  store ptr null, ptr %0, align 8
  ret void
}
declare i64 @llvm.cttz.i64(i64, i1 immarg)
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
