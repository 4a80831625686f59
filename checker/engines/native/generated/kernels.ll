; made from 4f3f7fa343585b12a9ccd798a72bd4c4f05ddf1ec1e2c53dde157f776e51b174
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
  br i1 %82, label %83, label %386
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
  br i1 %20, label %1042, label %353
95:
  %96 = phi i64 [ %86, %360 ], [ %348, %347 ]
  %97 = phi i64 [ %358, %360 ], [ %99, %347 ]
  %98 = phi i64 [ 0, %360 ], [ %100, %347 ]
  %99 = add nsw i64 %97, -1
  %100 = add i64 %98, 60
  %101 = tail call i64 @llvm.smin.i64(i64 %100, i64 %4)
  %102 = sub i64 %101, %98
  %103 = icmp slt i64 %102, 1
  br i1 %103, label %347, label %373
104:
  %105 = icmp eq i64 %160, 0
  br i1 %105, label %347, label %162
106:
  %107 = phi i64 [ %120, %106 ], [ 0, %373 ]
  %108 = phi i64 [ %119, %106 ], [ 0, %373 ]
  %109 = shl nsw i64 %107, 3
  %110 = add nsw i64 %109, %382
  %111 = add nsw i64 %109, %385
  %112 = inttoptr i64 %110 to ptr
  %113 = load <4 x i64>, ptr %112, align 8
  %114 = inttoptr i64 %111 to ptr
  %115 = load <4 x i64>, ptr %114, align 8
  %116 = icmp ne <4 x i64> %113, %115
  %117 = bitcast <4 x i1> %116 to i4
  %118 = zext i4 %117 to i64
  %119 = or i64 %108, %118
  %120 = add nuw nsw i64 %107, 4
  %121 = add nuw nsw i64 %107, 8
  %122 = icmp sgt i64 %121, %80
  br i1 %122, label %123, label %106
123:
  %124 = phi i64 [ 0, %373 ], [ %120, %106 ]
  %125 = phi i64 [ 0, %373 ], [ %119, %106 ]
  br i1 %363, label %139, label %126
126:
  %127 = shl nsw i64 %124, 3
  %128 = add nsw i64 %127, %382
  %129 = add nsw i64 %127, %385
  %130 = inttoptr i64 %128 to ptr
  %131 = load <2 x i64>, ptr %130, align 8
  %132 = inttoptr i64 %129 to ptr
  %133 = load <2 x i64>, ptr %132, align 8
  %134 = icmp ne <2 x i64> %131, %133
  %135 = bitcast <2 x i1> %134 to i2
  %136 = zext i2 %135 to i64
  %137 = or i64 %125, %136
  %138 = add nsw i64 %124, 2
  br label %139
139:
  %140 = phi i64 [ %138, %126 ], [ %124, %123 ]
  %141 = phi i64 [ %137, %126 ], [ %125, %123 ]
  br i1 %365, label %153, label %142
142:
  %143 = shl i64 %140, 3
  %144 = add i64 %143, %382
  %145 = inttoptr i64 %144 to ptr
  %146 = load i64, ptr %145, align 8
  %147 = add i64 %143, %385
  %148 = inttoptr i64 %147 to ptr
  %149 = load i64, ptr %148, align 8
  %150 = icmp ne i64 %146, %149
  %151 = zext i1 %150 to i64
  %152 = or i64 %141, %151
  br label %153
153:
  %154 = phi i64 [ %152, %142 ], [ %141, %139 ]
  %155 = icmp ne i64 %154, 0
  %156 = or i1 %383, %155
  %157 = zext i1 %156 to i64
  %158 = sub nsw i64 %376, %98
  %159 = shl nuw i64 %157, %158
  %160 = or i64 %159, %374
  %161 = icmp samesign ugt i64 %375, 1
  br i1 %161, label %373, label %104
162:
  %163 = phi i64 [ %346, %345 ], [ %96, %104 ]
  %164 = phi i64 [ %168, %345 ], [ %160, %104 ]
  %165 = tail call i64 @llvm.cttz.i64(i64 %164, i1 true)
  %166 = add nsw i64 %165, %98
  %167 = add nsw i64 %164, -1
  %168 = and i64 %167, %164
  %169 = shl i64 %166, 3
  %170 = add i64 %169, %90
  %171 = inttoptr i64 %170 to ptr
  %172 = load i64, ptr %171, align 8
  %173 = mul nsw i64 %166, %89
  %174 = add nsw i64 %173, %2
  %175 = add i64 %169, %92
  %176 = inttoptr i64 %175 to ptr
  %177 = load i64, ptr %176, align 8
  %178 = inttoptr i64 %177 to ptr
  %179 = load i64, ptr %178, align 8
  %180 = icmp eq i64 %179, 0
  br i1 %180, label %295, label %181
181:
  %182 = load i64, ptr %10, align 8
  %183 = load i64, ptr %1, align 8
  %184 = shl nsw i64 %183, 3
  %185 = load i64, ptr %366, align 8
  %186 = shl i64 64, %185
  %187 = add nsw i64 %186, -1
  %188 = sub nsw i64 64, %185
  %189 = lshr i64 %172, %188
  %190 = shl nsw i64 %189, 6
  %191 = lshr i64 %172, 32
  %192 = trunc nuw i64 %191 to i32
  %193 = insertelement <8 x i32> poison, i32 %192, i64 0
  %194 = shufflevector <8 x i32> %193, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %195
195:
  %196 = phi i64 [ 0, %181 ], [ %286, %283 ]
  %197 = phi i64 [ %190, %181 ], [ %285, %283 ]
  %198 = add nsw i64 %197, %182
  %199 = inttoptr i64 %198 to ptr
  %200 = load <16 x i32>, ptr %199, align 64
  %201 = shufflevector <16 x i32> %200, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %202 = icmp eq <8 x i32> %201, %194
  %203 = bitcast <8 x i1> %202 to i8
  %204 = icmp eq i8 %203, 0
  br i1 %204, label %279, label %205
205:
  %206 = zext i8 %203 to i64
  %207 = load i64, ptr %8, align 8
  %208 = load i64, ptr %84, align 8
  %209 = icmp sgt i64 %208, 3
  %210 = and i64 %208, 2
  %211 = icmp eq i64 %210, 0
  %212 = and i64 %208, 1
  %213 = icmp eq i64 %212, 0
  br label %214
214:
  %215 = phi i64 [ %277, %275 ], [ %206, %205 ]
  %216 = tail call i64 @llvm.cttz.i64(i64 %215, i1 false)
  %217 = shl nuw nsw i64 %216, 3
  %218 = add i64 %217, %198
  %219 = inttoptr i64 %218 to ptr
  %220 = load i64, ptr %219, align 8
  %221 = and i64 %220, 4294967295
  %222 = add nsw i64 %221, -1
  %223 = mul nsw i64 %184, %222
  %224 = add nsw i64 %223, %207
  br i1 %209, label %225, label %242
225:
  %226 = phi i64 [ %239, %225 ], [ 0, %214 ]
  %227 = phi i64 [ %238, %225 ], [ 0, %214 ]
  %228 = shl nsw i64 %226, 3
  %229 = add nsw i64 %228, %224
  %230 = add nsw i64 %228, %174
  %231 = inttoptr i64 %229 to ptr
  %232 = load <4 x i64>, ptr %231, align 8
  %233 = inttoptr i64 %230 to ptr
  %234 = load <4 x i64>, ptr %233, align 8
  %235 = icmp ne <4 x i64> %232, %234
  %236 = bitcast <4 x i1> %235 to i4
  %237 = zext i4 %236 to i64
  %238 = or i64 %227, %237
  %239 = add nuw nsw i64 %226, 4
  %240 = add nuw nsw i64 %226, 8
  %241 = icmp sgt i64 %240, %208
  br i1 %241, label %242, label %225
242:
  %243 = phi i64 [ 0, %214 ], [ %239, %225 ]
  %244 = phi i64 [ 0, %214 ], [ %238, %225 ]
  br i1 %211, label %258, label %245
245:
  %246 = shl nsw i64 %243, 3
  %247 = add nsw i64 %246, %224
  %248 = add nsw i64 %246, %174
  %249 = inttoptr i64 %247 to ptr
  %250 = load <2 x i64>, ptr %249, align 8
  %251 = inttoptr i64 %248 to ptr
  %252 = load <2 x i64>, ptr %251, align 8
  %253 = icmp ne <2 x i64> %250, %252
  %254 = bitcast <2 x i1> %253 to i2
  %255 = zext i2 %254 to i64
  %256 = or i64 %244, %255
  %257 = add nsw i64 %243, 2
  br label %258
258:
  %259 = phi i64 [ %257, %245 ], [ %243, %242 ]
  %260 = phi i64 [ %256, %245 ], [ %244, %242 ]
  br i1 %213, label %272, label %261
261:
  %262 = shl i64 %259, 3
  %263 = add i64 %262, %224
  %264 = inttoptr i64 %263 to ptr
  %265 = load i64, ptr %264, align 8
  %266 = add i64 %262, %174
  %267 = inttoptr i64 %266 to ptr
  %268 = load i64, ptr %267, align 8
  %269 = icmp ne i64 %265, %268
  %270 = zext i1 %269 to i64
  %271 = or i64 %260, %270
  br label %272
272:
  %273 = phi i64 [ %271, %261 ], [ %260, %258 ]
  %274 = icmp eq i64 %273, 0
  br i1 %274, label %350, label %275
275:
  %276 = add nsw i64 %215, -1
  %277 = and i64 %276, %215
  %278 = icmp eq i64 %277, 0
  br i1 %278, label %279, label %214
279:
  %280 = icmp eq <8 x i32> %201, zeroinitializer
  %281 = bitcast <8 x i1> %280 to i8
  %282 = icmp eq i8 %281, 0
  br i1 %282, label %283, label %287
283:
  %284 = add nsw i64 %197, 64
  %285 = and i64 %284, %187
  %286 = add nuw nsw i64 %196, 1
  br label %195
287:
  %288 = load i64, ptr %367, align 8
  %289 = tail call i64 @llvm.smax.i64(i64 %196, i64 %288)
  store i64 %289, ptr %367, align 8
  %290 = tail call i8 @llvm.cttz.i8(i8 %281, i1 true)
  %291 = shl nuw nsw i8 %290, 3
  %292 = zext nneg i8 %291 to i64
  %293 = add nsw i64 %198, %292
  %294 = icmp eq i64 %293, 0
  br i1 %294, label %350, label %295
295:
  %296 = phi i64 [ %293, %287 ], [ %177, %162 ]
  %297 = icmp eq i64 %163, %88
  br i1 %297, label %298, label %299
298:
  store i64 1, ptr %372, align 8
  br label %350
299:
  %300 = mul nsw i64 %163, %89
  %301 = add nsw i64 %300, %85
  br i1 %78, label %302, label %313
302:
  %303 = phi i64 [ %310, %302 ], [ 0, %299 ]
  %304 = shl nsw i64 %303, 3
  %305 = add nsw i64 %304, %174
  %306 = add nsw i64 %304, %301
  %307 = inttoptr i64 %306 to ptr
  %308 = inttoptr i64 %305 to ptr
  %309 = load <4 x i64>, ptr %308, align 8
  store <4 x i64> %309, ptr %307, align 8
  %310 = add nuw nsw i64 %303, 4
  %311 = add nuw nsw i64 %303, 8
  %312 = icmp sgt i64 %311, %77
  br i1 %312, label %313, label %302
313:
  %314 = phi i64 [ 0, %299 ], [ %310, %302 ]
  br i1 %369, label %323, label %315
315:
  %316 = shl nsw i64 %314, 3
  %317 = add nsw i64 %316, %174
  %318 = add nsw i64 %316, %301
  %319 = inttoptr i64 %318 to ptr
  %320 = inttoptr i64 %317 to ptr
  %321 = load <2 x i64>, ptr %320, align 8
  store <2 x i64> %321, ptr %319, align 8
  %322 = add nsw i64 %314, 2
  br label %323
323:
  %324 = phi i64 [ %322, %315 ], [ %314, %313 ]
  br i1 %371, label %332, label %325
325:
  %326 = shl i64 %324, 3
  %327 = add i64 %326, %174
  %328 = inttoptr i64 %327 to ptr
  %329 = load i64, ptr %328, align 8
  %330 = add i64 %326, %301
  %331 = inttoptr i64 %330 to ptr
  store i64 %329, ptr %331, align 8
  br label %332
332:
  %333 = shl i64 %166, 2
  %334 = add i64 %333, %3
  %335 = inttoptr i64 %334 to ptr
  %336 = load i32, ptr %335, align 4
  %337 = shl i64 %163, 2
  %338 = add i64 %337, %94
  %339 = inttoptr i64 %338 to ptr
  store i32 %336, ptr %339, align 4
  %340 = add nsw i64 %163, 1
  %341 = and i64 %172, -4294967296
  %342 = or i64 %341, %340
  %343 = inttoptr i64 %296 to ptr
  store i64 %342, ptr %343, align 8
  %344 = icmp eq i64 %168, 0
  br i1 %344, label %347, label %345
345:
  %346 = phi i64 [ %340, %332 ], [ %351, %350 ]
  br label %162
347:
  %348 = phi i64 [ %96, %95 ], [ %96, %104 ], [ %351, %350 ], [ %340, %332 ]
  %349 = icmp sgt i64 %97, 1
  br i1 %349, label %95, label %1042
350:
  %351 = phi i64 [ %163, %287 ], [ %88, %298 ], [ %163, %272 ]
  %352 = icmp eq i64 %168, 0
  br i1 %352, label %347, label %345
353:
  %354 = urem i64 %4, 60
  %355 = icmp ne i64 %354, 0
  %356 = udiv i64 %4, 60
  %357 = zext i1 %355 to i64
  %358 = add nuw nsw i64 %356, %357
  %359 = icmp eq i64 %358, 0
  br i1 %359, label %1042, label %360
360:
  %361 = icmp sgt i64 %80, 3
  %362 = and i64 %80, 2
  %363 = icmp eq i64 %362, 0
  %364 = and i64 %80, 1
  %365 = icmp eq i64 %364, 0
  %366 = getelementptr i8, ptr %1, i64 112
  %367 = getelementptr i8, ptr %1, i64 120
  %368 = and i64 %77, 2
  %369 = icmp eq i64 %368, 0
  %370 = and i64 %77, 1
  %371 = icmp eq i64 %370, 0
  %372 = getelementptr i8, ptr %1, i64 152
  br label %95
373:
  %374 = phi i64 [ %160, %153 ], [ 0, %95 ]
  %375 = phi i64 [ %377, %153 ], [ %102, %95 ]
  %376 = phi i64 [ %378, %153 ], [ %98, %95 ]
  %377 = add nsw i64 %375, -1
  %378 = add i64 %376, 1
  %379 = shl i64 %376, 3
  %380 = add i64 %379, %91
  %381 = inttoptr i64 %380 to ptr
  %382 = load i64, ptr %381, align 8
  %383 = icmp eq i64 %382, %85
  %384 = mul nsw i64 %376, %89
  %385 = add nsw i64 %384, %2
  br i1 %361, label %106, label %123
386:
  %387 = load i64, ptr %8, align 8
  %388 = load i64, ptr %6, align 8
  %389 = getelementptr i8, ptr %1, i64 144
  %390 = load i64, ptr %389, align 8
  %391 = load i64, ptr %12, align 8
  %392 = load i64, ptr %16, align 8
  %393 = load i64, ptr %18, align 8
  %394 = getelementptr i8, ptr %1, i64 96
  %395 = load i64, ptr %394, align 8
  switch i64 %77, label %816 [
    i64 1, label %396
    i64 2, label %604
  ]
396:
  br i1 %20, label %1042, label %561
397:
  %398 = icmp eq i64 %602, 0
  br i1 %398, label %555, label %399
399:
  %400 = phi i64 [ %554, %553 ], [ %573, %397 ]
  %401 = phi i64 [ %405, %553 ], [ %602, %397 ]
  %402 = tail call i64 @llvm.cttz.i64(i64 %401, i1 true)
  %403 = add nsw i64 %402, %575
  %404 = add nsw i64 %401, -1
  %405 = and i64 %404, %401
  %406 = shl i64 %403, 3
  %407 = add i64 %406, %391
  %408 = inttoptr i64 %407 to ptr
  %409 = load i64, ptr %408, align 8
  %410 = add nsw i64 %406, %2
  %411 = add i64 %406, %393
  %412 = inttoptr i64 %411 to ptr
  %413 = load i64, ptr %412, align 8
  %414 = inttoptr i64 %413 to ptr
  %415 = load i64, ptr %414, align 8
  %416 = icmp eq i64 %415, 0
  br i1 %416, label %531, label %417
417:
  %418 = load i64, ptr %10, align 8
  %419 = load i64, ptr %1, align 8
  %420 = shl nsw i64 %419, 3
  %421 = load i64, ptr %569, align 8
  %422 = shl i64 64, %421
  %423 = add nsw i64 %422, -1
  %424 = sub nsw i64 64, %421
  %425 = lshr i64 %409, %424
  %426 = shl nsw i64 %425, 6
  %427 = lshr i64 %409, 32
  %428 = trunc nuw i64 %427 to i32
  %429 = insertelement <8 x i32> poison, i32 %428, i64 0
  %430 = shufflevector <8 x i32> %429, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %431
431:
  %432 = phi i64 [ 0, %417 ], [ %522, %519 ]
  %433 = phi i64 [ %426, %417 ], [ %521, %519 ]
  %434 = add nsw i64 %433, %418
  %435 = inttoptr i64 %434 to ptr
  %436 = load <16 x i32>, ptr %435, align 64
  %437 = shufflevector <16 x i32> %436, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %438 = icmp eq <8 x i32> %437, %430
  %439 = bitcast <8 x i1> %438 to i8
  %440 = icmp eq i8 %439, 0
  br i1 %440, label %515, label %441
441:
  %442 = zext i8 %439 to i64
  %443 = load i64, ptr %8, align 8
  %444 = load i64, ptr %79, align 8
  %445 = icmp sgt i64 %444, 3
  %446 = and i64 %444, 2
  %447 = icmp eq i64 %446, 0
  %448 = and i64 %444, 1
  %449 = icmp eq i64 %448, 0
  br label %450
450:
  %451 = phi i64 [ %513, %511 ], [ %442, %441 ]
  %452 = tail call i64 @llvm.cttz.i64(i64 %451, i1 false)
  %453 = shl nuw nsw i64 %452, 3
  %454 = add i64 %453, %434
  %455 = inttoptr i64 %454 to ptr
  %456 = load i64, ptr %455, align 8
  %457 = and i64 %456, 4294967295
  %458 = add nsw i64 %457, -1
  %459 = mul nsw i64 %420, %458
  %460 = add nsw i64 %459, %443
  br i1 %445, label %461, label %478
461:
  %462 = phi i64 [ %475, %461 ], [ 0, %450 ]
  %463 = phi i64 [ %474, %461 ], [ 0, %450 ]
  %464 = shl nsw i64 %462, 3
  %465 = add nsw i64 %464, %460
  %466 = add nsw i64 %464, %410
  %467 = inttoptr i64 %465 to ptr
  %468 = load <4 x i64>, ptr %467, align 8
  %469 = inttoptr i64 %466 to ptr
  %470 = load <4 x i64>, ptr %469, align 8
  %471 = icmp ne <4 x i64> %468, %470
  %472 = bitcast <4 x i1> %471 to i4
  %473 = zext i4 %472 to i64
  %474 = or i64 %463, %473
  %475 = add nuw nsw i64 %462, 4
  %476 = add nuw nsw i64 %462, 8
  %477 = icmp sgt i64 %476, %444
  br i1 %477, label %478, label %461
478:
  %479 = phi i64 [ 0, %450 ], [ %475, %461 ]
  %480 = phi i64 [ 0, %450 ], [ %474, %461 ]
  br i1 %447, label %494, label %481
481:
  %482 = shl nsw i64 %479, 3
  %483 = add nsw i64 %482, %460
  %484 = add nsw i64 %482, %410
  %485 = inttoptr i64 %483 to ptr
  %486 = load <2 x i64>, ptr %485, align 8
  %487 = inttoptr i64 %484 to ptr
  %488 = load <2 x i64>, ptr %487, align 8
  %489 = icmp ne <2 x i64> %486, %488
  %490 = bitcast <2 x i1> %489 to i2
  %491 = zext i2 %490 to i64
  %492 = or i64 %480, %491
  %493 = add nsw i64 %479, 2
  br label %494
494:
  %495 = phi i64 [ %493, %481 ], [ %479, %478 ]
  %496 = phi i64 [ %492, %481 ], [ %480, %478 ]
  br i1 %449, label %508, label %497
497:
  %498 = shl i64 %495, 3
  %499 = add i64 %498, %460
  %500 = inttoptr i64 %499 to ptr
  %501 = load i64, ptr %500, align 8
  %502 = add i64 %498, %410
  %503 = inttoptr i64 %502 to ptr
  %504 = load i64, ptr %503, align 8
  %505 = icmp ne i64 %501, %504
  %506 = zext i1 %505 to i64
  %507 = or i64 %496, %506
  br label %508
508:
  %509 = phi i64 [ %507, %497 ], [ %496, %494 ]
  %510 = icmp eq i64 %509, 0
  br i1 %510, label %558, label %511
511:
  %512 = add nsw i64 %451, -1
  %513 = and i64 %512, %451
  %514 = icmp eq i64 %513, 0
  br i1 %514, label %515, label %450
515:
  %516 = icmp eq <8 x i32> %437, zeroinitializer
  %517 = bitcast <8 x i1> %516 to i8
  %518 = icmp eq i8 %517, 0
  br i1 %518, label %519, label %523
519:
  %520 = add nsw i64 %433, 64
  %521 = and i64 %520, %423
  %522 = add nuw nsw i64 %432, 1
  br label %431
523:
  %524 = load i64, ptr %570, align 8
  %525 = tail call i64 @llvm.smax.i64(i64 %432, i64 %524)
  store i64 %525, ptr %570, align 8
  %526 = tail call i8 @llvm.cttz.i8(i8 %517, i1 true)
  %527 = shl nuw nsw i8 %526, 3
  %528 = zext nneg i8 %527 to i64
  %529 = add nsw i64 %434, %528
  %530 = icmp eq i64 %529, 0
  br i1 %530, label %558, label %531
531:
  %532 = phi i64 [ %529, %523 ], [ %413, %399 ]
  %533 = icmp eq i64 %400, %390
  br i1 %533, label %534, label %535
534:
  store i64 1, ptr %571, align 8
  br label %558
535:
  %536 = shl nsw i64 %400, 3
  %537 = add nsw i64 %536, %387
  %538 = inttoptr i64 %410 to ptr
  %539 = load i64, ptr %538, align 8
  %540 = inttoptr i64 %537 to ptr
  store i64 %539, ptr %540, align 8
  %541 = shl i64 %403, 2
  %542 = add i64 %541, %3
  %543 = inttoptr i64 %542 to ptr
  %544 = load i32, ptr %543, align 4
  %545 = shl i64 %400, 2
  %546 = add i64 %545, %395
  %547 = inttoptr i64 %546 to ptr
  store i32 %544, ptr %547, align 4
  %548 = add nsw i64 %400, 1
  %549 = and i64 %409, -4294967296
  %550 = or i64 %549, %548
  %551 = inttoptr i64 %532 to ptr
  store i64 %550, ptr %551, align 8
  %552 = icmp eq i64 %405, 0
  br i1 %552, label %555, label %553
553:
  %554 = phi i64 [ %548, %535 ], [ %559, %558 ]
  br label %399
555:
  %556 = phi i64 [ %573, %572 ], [ %573, %397 ], [ %559, %558 ], [ %548, %535 ]
  %557 = icmp sgt i64 %574, 1
  br i1 %557, label %572, label %1042
558:
  %559 = phi i64 [ %400, %523 ], [ %390, %534 ], [ %400, %508 ]
  %560 = icmp eq i64 %405, 0
  br i1 %560, label %555, label %553
561:
  %562 = urem i64 %4, 60
  %563 = icmp ne i64 %562, 0
  %564 = udiv i64 %4, 60
  %565 = zext i1 %563 to i64
  %566 = add nuw nsw i64 %564, %565
  %567 = icmp eq i64 %566, 0
  br i1 %567, label %1042, label %568
568:
  %569 = getelementptr i8, ptr %1, i64 112
  %570 = getelementptr i8, ptr %1, i64 120
  %571 = getelementptr i8, ptr %1, i64 152
  br label %572
572:
  %573 = phi i64 [ %388, %568 ], [ %556, %555 ]
  %574 = phi i64 [ %566, %568 ], [ %576, %555 ]
  %575 = phi i64 [ 0, %568 ], [ %577, %555 ]
  %576 = add nsw i64 %574, -1
  %577 = add i64 %575, 60
  %578 = tail call i64 @llvm.smin.i64(i64 %577, i64 %4)
  %579 = sub i64 %578, %575
  %580 = icmp slt i64 %579, 1
  br i1 %580, label %555, label %581
581:
  %582 = phi i64 [ %602, %581 ], [ 0, %572 ]
  %583 = phi i64 [ %585, %581 ], [ %579, %572 ]
  %584 = phi i64 [ %586, %581 ], [ %575, %572 ]
  %585 = add nsw i64 %583, -1
  %586 = add i64 %584, 1
  %587 = shl i64 %584, 3
  %588 = add i64 %587, %392
  %589 = inttoptr i64 %588 to ptr
  %590 = load i64, ptr %589, align 8
  %591 = icmp eq i64 %590, %387
  %592 = add nsw i64 %587, %2
  %593 = inttoptr i64 %590 to ptr
  %594 = load i64, ptr %593, align 8
  %595 = inttoptr i64 %592 to ptr
  %596 = load i64, ptr %595, align 8
  %597 = icmp ne i64 %594, %596
  %598 = or i1 %591, %597
  %599 = zext i1 %598 to i64
  %600 = sub nsw i64 %584, %575
  %601 = shl nuw i64 %599, %600
  %602 = or i64 %601, %582
  %603 = icmp samesign ugt i64 %583, 1
  br i1 %603, label %581, label %397
604:
  br i1 %20, label %1042, label %770
605:
  %606 = icmp eq i64 %814, 0
  br i1 %606, label %764, label %607
607:
  %608 = phi i64 [ %763, %762 ], [ %782, %605 ]
  %609 = phi i64 [ %613, %762 ], [ %814, %605 ]
  %610 = tail call i64 @llvm.cttz.i64(i64 %609, i1 true)
  %611 = add nsw i64 %610, %784
  %612 = add nsw i64 %609, -1
  %613 = and i64 %612, %609
  %614 = shl i64 %611, 3
  %615 = add i64 %614, %391
  %616 = inttoptr i64 %615 to ptr
  %617 = load i64, ptr %616, align 8
  %618 = shl nsw i64 %611, 4
  %619 = add nsw i64 %618, %2
  %620 = add i64 %614, %393
  %621 = inttoptr i64 %620 to ptr
  %622 = load i64, ptr %621, align 8
  %623 = inttoptr i64 %622 to ptr
  %624 = load i64, ptr %623, align 8
  %625 = icmp eq i64 %624, 0
  br i1 %625, label %740, label %626
626:
  %627 = load i64, ptr %10, align 8
  %628 = load i64, ptr %1, align 8
  %629 = shl nsw i64 %628, 3
  %630 = load i64, ptr %778, align 8
  %631 = shl i64 64, %630
  %632 = add nsw i64 %631, -1
  %633 = sub nsw i64 64, %630
  %634 = lshr i64 %617, %633
  %635 = shl nsw i64 %634, 6
  %636 = lshr i64 %617, 32
  %637 = trunc nuw i64 %636 to i32
  %638 = insertelement <8 x i32> poison, i32 %637, i64 0
  %639 = shufflevector <8 x i32> %638, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %640
640:
  %641 = phi i64 [ 0, %626 ], [ %731, %728 ]
  %642 = phi i64 [ %635, %626 ], [ %730, %728 ]
  %643 = add nsw i64 %642, %627
  %644 = inttoptr i64 %643 to ptr
  %645 = load <16 x i32>, ptr %644, align 64
  %646 = shufflevector <16 x i32> %645, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %647 = icmp eq <8 x i32> %646, %639
  %648 = bitcast <8 x i1> %647 to i8
  %649 = icmp eq i8 %648, 0
  br i1 %649, label %724, label %650
650:
  %651 = zext i8 %648 to i64
  %652 = load i64, ptr %8, align 8
  %653 = load i64, ptr %79, align 8
  %654 = icmp sgt i64 %653, 3
  %655 = and i64 %653, 2
  %656 = icmp eq i64 %655, 0
  %657 = and i64 %653, 1
  %658 = icmp eq i64 %657, 0
  br label %659
659:
  %660 = phi i64 [ %722, %720 ], [ %651, %650 ]
  %661 = tail call i64 @llvm.cttz.i64(i64 %660, i1 false)
  %662 = shl nuw nsw i64 %661, 3
  %663 = add i64 %662, %643
  %664 = inttoptr i64 %663 to ptr
  %665 = load i64, ptr %664, align 8
  %666 = and i64 %665, 4294967295
  %667 = add nsw i64 %666, -1
  %668 = mul nsw i64 %629, %667
  %669 = add nsw i64 %668, %652
  br i1 %654, label %670, label %687
670:
  %671 = phi i64 [ %684, %670 ], [ 0, %659 ]
  %672 = phi i64 [ %683, %670 ], [ 0, %659 ]
  %673 = shl nsw i64 %671, 3
  %674 = add nsw i64 %673, %669
  %675 = add nsw i64 %673, %619
  %676 = inttoptr i64 %674 to ptr
  %677 = load <4 x i64>, ptr %676, align 8
  %678 = inttoptr i64 %675 to ptr
  %679 = load <4 x i64>, ptr %678, align 8
  %680 = icmp ne <4 x i64> %677, %679
  %681 = bitcast <4 x i1> %680 to i4
  %682 = zext i4 %681 to i64
  %683 = or i64 %672, %682
  %684 = add nuw nsw i64 %671, 4
  %685 = add nuw nsw i64 %671, 8
  %686 = icmp sgt i64 %685, %653
  br i1 %686, label %687, label %670
687:
  %688 = phi i64 [ 0, %659 ], [ %684, %670 ]
  %689 = phi i64 [ 0, %659 ], [ %683, %670 ]
  br i1 %656, label %703, label %690
690:
  %691 = shl nsw i64 %688, 3
  %692 = add nsw i64 %691, %669
  %693 = add nsw i64 %691, %619
  %694 = inttoptr i64 %692 to ptr
  %695 = load <2 x i64>, ptr %694, align 8
  %696 = inttoptr i64 %693 to ptr
  %697 = load <2 x i64>, ptr %696, align 8
  %698 = icmp ne <2 x i64> %695, %697
  %699 = bitcast <2 x i1> %698 to i2
  %700 = zext i2 %699 to i64
  %701 = or i64 %689, %700
  %702 = add nsw i64 %688, 2
  br label %703
703:
  %704 = phi i64 [ %702, %690 ], [ %688, %687 ]
  %705 = phi i64 [ %701, %690 ], [ %689, %687 ]
  br i1 %658, label %717, label %706
706:
  %707 = shl i64 %704, 3
  %708 = add i64 %707, %669
  %709 = inttoptr i64 %708 to ptr
  %710 = load i64, ptr %709, align 8
  %711 = add i64 %707, %619
  %712 = inttoptr i64 %711 to ptr
  %713 = load i64, ptr %712, align 8
  %714 = icmp ne i64 %710, %713
  %715 = zext i1 %714 to i64
  %716 = or i64 %705, %715
  br label %717
717:
  %718 = phi i64 [ %716, %706 ], [ %705, %703 ]
  %719 = icmp eq i64 %718, 0
  br i1 %719, label %767, label %720
720:
  %721 = add nsw i64 %660, -1
  %722 = and i64 %721, %660
  %723 = icmp eq i64 %722, 0
  br i1 %723, label %724, label %659
724:
  %725 = icmp eq <8 x i32> %646, zeroinitializer
  %726 = bitcast <8 x i1> %725 to i8
  %727 = icmp eq i8 %726, 0
  br i1 %727, label %728, label %732
728:
  %729 = add nsw i64 %642, 64
  %730 = and i64 %729, %632
  %731 = add nuw nsw i64 %641, 1
  br label %640
732:
  %733 = load i64, ptr %779, align 8
  %734 = tail call i64 @llvm.smax.i64(i64 %641, i64 %733)
  store i64 %734, ptr %779, align 8
  %735 = tail call i8 @llvm.cttz.i8(i8 %726, i1 true)
  %736 = shl nuw nsw i8 %735, 3
  %737 = zext nneg i8 %736 to i64
  %738 = add nsw i64 %643, %737
  %739 = icmp eq i64 %738, 0
  br i1 %739, label %767, label %740
740:
  %741 = phi i64 [ %738, %732 ], [ %622, %607 ]
  %742 = icmp eq i64 %608, %390
  br i1 %742, label %743, label %744
743:
  store i64 1, ptr %780, align 8
  br label %767
744:
  %745 = shl nsw i64 %608, 4
  %746 = add nsw i64 %745, %387
  %747 = inttoptr i64 %746 to ptr
  %748 = inttoptr i64 %619 to ptr
  %749 = load <2 x i64>, ptr %748, align 8
  store <2 x i64> %749, ptr %747, align 8
  %750 = shl i64 %611, 2
  %751 = add i64 %750, %3
  %752 = inttoptr i64 %751 to ptr
  %753 = load i32, ptr %752, align 4
  %754 = shl i64 %608, 2
  %755 = add i64 %754, %395
  %756 = inttoptr i64 %755 to ptr
  store i32 %753, ptr %756, align 4
  %757 = add nsw i64 %608, 1
  %758 = and i64 %617, -4294967296
  %759 = or i64 %758, %757
  %760 = inttoptr i64 %741 to ptr
  store i64 %759, ptr %760, align 8
  %761 = icmp eq i64 %613, 0
  br i1 %761, label %764, label %762
762:
  %763 = phi i64 [ %757, %744 ], [ %768, %767 ]
  br label %607
764:
  %765 = phi i64 [ %782, %781 ], [ %782, %605 ], [ %768, %767 ], [ %757, %744 ]
  %766 = icmp sgt i64 %783, 1
  br i1 %766, label %781, label %1042
767:
  %768 = phi i64 [ %608, %732 ], [ %390, %743 ], [ %608, %717 ]
  %769 = icmp eq i64 %613, 0
  br i1 %769, label %764, label %762
770:
  %771 = urem i64 %4, 60
  %772 = icmp ne i64 %771, 0
  %773 = udiv i64 %4, 60
  %774 = zext i1 %772 to i64
  %775 = add nuw nsw i64 %773, %774
  %776 = icmp eq i64 %775, 0
  br i1 %776, label %1042, label %777
777:
  %778 = getelementptr i8, ptr %1, i64 112
  %779 = getelementptr i8, ptr %1, i64 120
  %780 = getelementptr i8, ptr %1, i64 152
  br label %781
781:
  %782 = phi i64 [ %388, %777 ], [ %765, %764 ]
  %783 = phi i64 [ %775, %777 ], [ %785, %764 ]
  %784 = phi i64 [ 0, %777 ], [ %786, %764 ]
  %785 = add nsw i64 %783, -1
  %786 = add i64 %784, 60
  %787 = tail call i64 @llvm.smin.i64(i64 %786, i64 %4)
  %788 = sub i64 %787, %784
  %789 = icmp slt i64 %788, 1
  br i1 %789, label %764, label %790
790:
  %791 = phi i64 [ %814, %790 ], [ 0, %781 ]
  %792 = phi i64 [ %794, %790 ], [ %788, %781 ]
  %793 = phi i64 [ %795, %790 ], [ %784, %781 ]
  %794 = add nsw i64 %792, -1
  %795 = add i64 %793, 1
  %796 = shl i64 %793, 3
  %797 = add i64 %796, %392
  %798 = inttoptr i64 %797 to ptr
  %799 = load i64, ptr %798, align 8
  %800 = icmp eq i64 %799, %387
  %801 = shl nsw i64 %793, 4
  %802 = add nsw i64 %801, %2
  %803 = inttoptr i64 %799 to ptr
  %804 = load <2 x i64>, ptr %803, align 8
  %805 = inttoptr i64 %802 to ptr
  %806 = load <2 x i64>, ptr %805, align 8
  %807 = icmp ne <2 x i64> %804, %806
  %808 = bitcast <2 x i1> %807 to i2
  %809 = icmp ne i2 %808, 0
  %810 = or i1 %800, %809
  %811 = zext i1 %810 to i64
  %812 = sub nsw i64 %793, %784
  %813 = shl nuw i64 %811, %812
  %814 = or i64 %813, %791
  %815 = icmp samesign ugt i64 %792, 1
  br i1 %815, label %790, label %605
816:
  br i1 %20, label %1042, label %987
817:
  %818 = icmp eq i64 %1040, 0
  br i1 %818, label %981, label %819
819:
  %820 = phi i64 [ %980, %979 ], [ %999, %817 ]
  %821 = phi i64 [ %825, %979 ], [ %1040, %817 ]
  %822 = tail call i64 @llvm.cttz.i64(i64 %821, i1 true)
  %823 = add nsw i64 %822, %1001
  %824 = add nsw i64 %821, -1
  %825 = and i64 %824, %821
  %826 = shl i64 %823, 3
  %827 = add i64 %826, %391
  %828 = inttoptr i64 %827 to ptr
  %829 = load i64, ptr %828, align 8
  %830 = mul nsw i64 %823, 24
  %831 = add nsw i64 %830, %2
  %832 = add i64 %826, %393
  %833 = inttoptr i64 %832 to ptr
  %834 = load i64, ptr %833, align 8
  %835 = inttoptr i64 %834 to ptr
  %836 = load i64, ptr %835, align 8
  %837 = icmp eq i64 %836, 0
  br i1 %837, label %952, label %838
838:
  %839 = load i64, ptr %10, align 8
  %840 = load i64, ptr %1, align 8
  %841 = shl nsw i64 %840, 3
  %842 = load i64, ptr %995, align 8
  %843 = shl i64 64, %842
  %844 = add nsw i64 %843, -1
  %845 = sub nsw i64 64, %842
  %846 = lshr i64 %829, %845
  %847 = shl nsw i64 %846, 6
  %848 = lshr i64 %829, 32
  %849 = trunc nuw i64 %848 to i32
  %850 = insertelement <8 x i32> poison, i32 %849, i64 0
  %851 = shufflevector <8 x i32> %850, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %852
852:
  %853 = phi i64 [ %847, %838 ], [ %942, %940 ]
  %854 = phi i64 [ 0, %838 ], [ %943, %940 ]
  %855 = add nsw i64 %853, %839
  %856 = inttoptr i64 %855 to ptr
  %857 = load <16 x i32>, ptr %856, align 64
  %858 = shufflevector <16 x i32> %857, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %859 = icmp eq <8 x i32> %858, %851
  %860 = bitcast <8 x i1> %859 to i8
  %861 = icmp eq i8 %860, 0
  br i1 %861, label %936, label %862
862:
  %863 = zext i8 %860 to i64
  %864 = load i64, ptr %8, align 8
  %865 = load i64, ptr %79, align 8
  %866 = icmp sgt i64 %865, 3
  %867 = and i64 %865, 2
  %868 = icmp eq i64 %867, 0
  %869 = and i64 %865, 1
  %870 = icmp eq i64 %869, 0
  br label %871
871:
  %872 = phi i64 [ %934, %932 ], [ %863, %862 ]
  %873 = tail call i64 @llvm.cttz.i64(i64 %872, i1 false)
  %874 = shl nuw nsw i64 %873, 3
  %875 = add i64 %874, %855
  %876 = inttoptr i64 %875 to ptr
  %877 = load i64, ptr %876, align 8
  %878 = and i64 %877, 4294967295
  %879 = add nsw i64 %878, -1
  %880 = mul nsw i64 %841, %879
  %881 = add nsw i64 %880, %864
  br i1 %866, label %882, label %899
882:
  %883 = phi i64 [ %895, %882 ], [ 0, %871 ]
  %884 = phi i64 [ %896, %882 ], [ 0, %871 ]
  %885 = shl nsw i64 %884, 3
  %886 = add nsw i64 %885, %881
  %887 = add nsw i64 %885, %831
  %888 = inttoptr i64 %886 to ptr
  %889 = load <4 x i64>, ptr %888, align 8
  %890 = inttoptr i64 %887 to ptr
  %891 = load <4 x i64>, ptr %890, align 8
  %892 = icmp ne <4 x i64> %889, %891
  %893 = bitcast <4 x i1> %892 to i4
  %894 = zext i4 %893 to i64
  %895 = or i64 %883, %894
  %896 = add nuw nsw i64 %884, 4
  %897 = add nuw nsw i64 %884, 8
  %898 = icmp sgt i64 %897, %865
  br i1 %898, label %899, label %882
899:
  %900 = phi i64 [ 0, %871 ], [ %895, %882 ]
  %901 = phi i64 [ 0, %871 ], [ %896, %882 ]
  br i1 %868, label %915, label %902
902:
  %903 = shl nsw i64 %901, 3
  %904 = add nsw i64 %903, %881
  %905 = add nsw i64 %903, %831
  %906 = inttoptr i64 %904 to ptr
  %907 = load <2 x i64>, ptr %906, align 8
  %908 = inttoptr i64 %905 to ptr
  %909 = load <2 x i64>, ptr %908, align 8
  %910 = icmp ne <2 x i64> %907, %909
  %911 = bitcast <2 x i1> %910 to i2
  %912 = zext i2 %911 to i64
  %913 = or i64 %900, %912
  %914 = add nsw i64 %901, 2
  br label %915
915:
  %916 = phi i64 [ %913, %902 ], [ %900, %899 ]
  %917 = phi i64 [ %914, %902 ], [ %901, %899 ]
  br i1 %870, label %929, label %918
918:
  %919 = shl i64 %917, 3
  %920 = add i64 %919, %881
  %921 = inttoptr i64 %920 to ptr
  %922 = load i64, ptr %921, align 8
  %923 = add i64 %919, %831
  %924 = inttoptr i64 %923 to ptr
  %925 = load i64, ptr %924, align 8
  %926 = icmp ne i64 %922, %925
  %927 = zext i1 %926 to i64
  %928 = or i64 %916, %927
  br label %929
929:
  %930 = phi i64 [ %928, %918 ], [ %916, %915 ]
  %931 = icmp eq i64 %930, 0
  br i1 %931, label %984, label %932
932:
  %933 = add nsw i64 %872, -1
  %934 = and i64 %933, %872
  %935 = icmp eq i64 %934, 0
  br i1 %935, label %936, label %871
936:
  %937 = icmp eq <8 x i32> %858, zeroinitializer
  %938 = bitcast <8 x i1> %937 to i8
  %939 = icmp eq i8 %938, 0
  br i1 %939, label %940, label %944
940:
  %941 = add nsw i64 %853, 64
  %942 = and i64 %941, %844
  %943 = add nuw nsw i64 %854, 1
  br label %852
944:
  %945 = load i64, ptr %996, align 8
  %946 = tail call i64 @llvm.smax.i64(i64 %854, i64 %945)
  store i64 %946, ptr %996, align 8
  %947 = tail call i8 @llvm.cttz.i8(i8 %938, i1 true)
  %948 = shl nuw nsw i8 %947, 3
  %949 = zext nneg i8 %948 to i64
  %950 = add nsw i64 %855, %949
  %951 = icmp eq i64 %950, 0
  br i1 %951, label %984, label %952
952:
  %953 = phi i64 [ %950, %944 ], [ %834, %819 ]
  %954 = icmp eq i64 %820, %390
  br i1 %954, label %955, label %956
955:
  store i64 1, ptr %997, align 8
  br label %984
956:
  %957 = mul nsw i64 %820, 24
  %958 = add nsw i64 %957, %387
  %959 = inttoptr i64 %958 to ptr
  %960 = inttoptr i64 %831 to ptr
  %961 = load <2 x i64>, ptr %960, align 8
  store <2 x i64> %961, ptr %959, align 8
  %962 = add i64 %831, 16
  %963 = inttoptr i64 %962 to ptr
  %964 = load i64, ptr %963, align 8
  %965 = add i64 %958, 16
  %966 = inttoptr i64 %965 to ptr
  store i64 %964, ptr %966, align 8
  %967 = shl i64 %823, 2
  %968 = add i64 %967, %3
  %969 = inttoptr i64 %968 to ptr
  %970 = load i32, ptr %969, align 4
  %971 = shl i64 %820, 2
  %972 = add i64 %971, %395
  %973 = inttoptr i64 %972 to ptr
  store i32 %970, ptr %973, align 4
  %974 = add nsw i64 %820, 1
  %975 = and i64 %829, -4294967296
  %976 = or i64 %975, %974
  %977 = inttoptr i64 %953 to ptr
  store i64 %976, ptr %977, align 8
  %978 = icmp eq i64 %825, 0
  br i1 %978, label %981, label %979
979:
  %980 = phi i64 [ %974, %956 ], [ %985, %984 ]
  br label %819
981:
  %982 = phi i64 [ %999, %998 ], [ %999, %817 ], [ %985, %984 ], [ %974, %956 ]
  %983 = icmp sgt i64 %1000, 1
  br i1 %983, label %998, label %1042
984:
  %985 = phi i64 [ %820, %944 ], [ %390, %955 ], [ %820, %929 ]
  %986 = icmp eq i64 %825, 0
  br i1 %986, label %981, label %979
987:
  %988 = urem i64 %4, 60
  %989 = icmp ne i64 %988, 0
  %990 = udiv i64 %4, 60
  %991 = zext i1 %989 to i64
  %992 = add nuw nsw i64 %990, %991
  %993 = icmp eq i64 %992, 0
  br i1 %993, label %1042, label %994
994:
  %995 = getelementptr i8, ptr %1, i64 112
  %996 = getelementptr i8, ptr %1, i64 120
  %997 = getelementptr i8, ptr %1, i64 152
  br label %998
998:
  %999 = phi i64 [ %388, %994 ], [ %982, %981 ]
  %1000 = phi i64 [ %992, %994 ], [ %1002, %981 ]
  %1001 = phi i64 [ 0, %994 ], [ %1003, %981 ]
  %1002 = add nsw i64 %1000, -1
  %1003 = add i64 %1001, 60
  %1004 = tail call i64 @llvm.smin.i64(i64 %1003, i64 %4)
  %1005 = sub i64 %1004, %1001
  %1006 = icmp slt i64 %1005, 1
  br i1 %1006, label %981, label %1007
1007:
  %1008 = phi i64 [ %1040, %1007 ], [ 0, %998 ]
  %1009 = phi i64 [ %1011, %1007 ], [ %1005, %998 ]
  %1010 = phi i64 [ %1012, %1007 ], [ %1001, %998 ]
  %1011 = add nsw i64 %1009, -1
  %1012 = add i64 %1010, 1
  %1013 = shl i64 %1010, 3
  %1014 = add i64 %1013, %392
  %1015 = inttoptr i64 %1014 to ptr
  %1016 = load i64, ptr %1015, align 8
  %1017 = icmp eq i64 %1016, %387
  %1018 = mul nsw i64 %1010, 24
  %1019 = add nsw i64 %1018, %2
  %1020 = inttoptr i64 %1016 to ptr
  %1021 = load <2 x i64>, ptr %1020, align 8
  %1022 = inttoptr i64 %1019 to ptr
  %1023 = load <2 x i64>, ptr %1022, align 8
  %1024 = icmp ne <2 x i64> %1021, %1023
  %1025 = bitcast <2 x i1> %1024 to i2
  %1026 = add i64 %1016, 16
  %1027 = inttoptr i64 %1026 to ptr
  %1028 = load i64, ptr %1027, align 8
  %1029 = add i64 %1019, 16
  %1030 = inttoptr i64 %1029 to ptr
  %1031 = load i64, ptr %1030, align 8
  %1032 = icmp ne i64 %1028, %1031
  %1033 = zext i1 %1032 to i2
  %1034 = or i2 %1033, %1025
  %1035 = icmp ne i2 %1034, 0
  %1036 = or i1 %1017, %1035
  %1037 = zext i1 %1036 to i64
  %1038 = sub nsw i64 %1010, %1001
  %1039 = shl nuw i64 %1037, %1038
  %1040 = or i64 %1039, %1008
  %1041 = icmp samesign ugt i64 %1009, 1
  br i1 %1041, label %1007, label %817
1042:
  %1043 = phi i64 [ %556, %555 ], [ %982, %981 ], [ %348, %347 ], [ %86, %353 ], [ %86, %83 ], [ %388, %561 ], [ %388, %396 ], [ %388, %770 ], [ %388, %604 ], [ %388, %987 ], [ %388, %816 ], [ %765, %764 ]
  store i64 %1043, ptr %6, align 8
  %1044 = getelementptr i8, ptr %1, i64 48
  %1045 = load i64, ptr %1044, align 8
  %1046 = icmp eq i64 %1045, 0
  br i1 %1046, label %1228, label %1047
1047:
  %1048 = load i64, ptr %1, align 8
  %1049 = shl nsw i64 %1048, 3
  %1050 = sub i64 %1043, %7
  %1051 = icmp slt i64 %1050, 1
  br i1 %1051, label %1228, label %1210
1052:
  %1053 = phi i64 [ %1215, %1217 ], [ %1055, %1208 ]
  %1054 = phi i64 [ %7, %1217 ], [ %1056, %1208 ]
  %1055 = add nsw i64 %1053, -1
  %1056 = add i64 %1054, 60
  %1057 = load i64, ptr %6, align 8
  %1058 = icmp slt i64 %1056, %1057
  %1059 = sub nsw i64 %1057, %1054
  %1060 = select i1 %1058, i64 60, i64 %1059
  %1061 = load i64, ptr %1218, align 8
  %1062 = icmp eq i64 %1061, 0
  br i1 %1062, label %1071, label %1063
1063:
  %1064 = load i64, ptr %8, align 8
  %1065 = mul nsw i64 %1054, %1049
  %1066 = add nsw i64 %1064, %1065
  %1067 = load i64, ptr %1044, align 8
  %1068 = load i64, ptr %1219, align 8
  %1069 = inttoptr i64 %1061 to ptr
  %1070 = tail call i64 %1069(i64 %1066, i64 %1060, i64 %1067, i64 %1068)
  br label %1074
1071:
  %1072 = shl nsw i64 -1, %1060
  %1073 = xor i64 %1072, -1
  br label %1074
1074:
  %1075 = phi i64 [ %1070, %1063 ], [ %1073, %1071 ]
  %1076 = icmp eq i64 %1075, 0
  br i1 %1076, label %1208, label %1077
1077:
  %1078 = phi i64 [ %1082, %1206 ], [ %1075, %1074 ]
  %1079 = tail call i64 @llvm.cttz.i64(i64 %1078, i1 true)
  %1080 = add nsw i64 %1079, %1054
  %1081 = add nsw i64 %1078, -1
  %1082 = and i64 %1081, %1078
  %1083 = load i64, ptr %8, align 8
  %1084 = mul nsw i64 %1080, %1049
  %1085 = add nsw i64 %1084, %1083
  %1086 = load i64, ptr %1220, align 8
  %1087 = shl i64 %1080, 2
  %1088 = add i64 %1087, %1086
  %1089 = inttoptr i64 %1088 to ptr
  %1090 = load i32, ptr %1089, align 4
  %1091 = zext i32 %1090 to i64
  %1092 = load i64, ptr %1221, align 8
  %1093 = icmp eq i64 %1092, 0
  %1094 = icmp eq i32 %1090, -1
  %1095 = select i1 %1093, i1 true, i1 %1094
  br i1 %1095, label %1148, label %1096
1096:
  %1097 = load i64, ptr %1222, align 8
  %1098 = icmp eq i64 %1097, 1
  br i1 %1098, label %1099, label %1104
1099:
  %1100 = shl nuw nsw i64 %1091, 3
  %1101 = load i64, ptr %1, align 8
  %1102 = mul nsw i64 %1100, %1101
  %1103 = add nsw i64 %1102, %1083
  br label %1136
1104:
  %1105 = load i64, ptr %1223, align 8
  %1106 = icmp eq i64 %1097, 0
  br i1 %1106, label %1107, label %1111
1107:
  %1108 = inttoptr i64 %1105 to ptr
  %1109 = load i64, ptr %1108, align 8
  %1110 = icmp eq i64 %1109, 0
  br i1 %1110, label %1148, label %1123
1111:
  %1112 = srem i64 %1091, %1097
  %1113 = sdiv i64 %1091, %1097
  %1114 = icmp eq i64 %1112, 0
  %1115 = tail call i64 @llvm.smin.i64(i64 %1097, i64 0)
  %1116 = select i1 %1114, i64 0, i64 %1115
  %1117 = add nsw i64 %1116, %1112
  %1118 = shl i64 %1117, 3
  %1119 = add i64 %1118, %1105
  %1120 = inttoptr i64 %1119 to ptr
  %1121 = load i64, ptr %1120, align 8
  %1122 = icmp eq i64 %1121, 0
  br i1 %1122, label %1148, label %1129
1123:
  %1124 = phi i64 [ %1121, %1129 ], [ %1109, %1107 ]
  %1125 = phi i64 [ %1135, %1129 ], [ 0, %1107 ]
  %1126 = load i64, ptr %1, align 8
  %1127 = mul nsw i64 %1126, %1125
  %1128 = add nsw i64 %1127, %1124
  br label %1136
1129:
  %1130 = icmp slt i64 %1097, 0
  %1131 = icmp ne i64 %1112, 0
  %1132 = and i1 %1130, %1131
  %1133 = sext i1 %1132 to i64
  %1134 = add nsw i64 %1113, %1133
  %1135 = shl nsw i64 %1134, 3
  br label %1123
1136:
  %1137 = phi i64 [ %1128, %1123 ], [ %1103, %1099 ]
  %1138 = icmp eq i64 %1137, 0
  br i1 %1138, label %1148, label %1139
1139:
  %1140 = load i64, ptr %1224, align 8
  %1141 = load i64, ptr %1225, align 8
  %1142 = icmp eq i64 %1140, %1141
  br i1 %1142, label %1143, label %1148
1143:
  %1144 = load i64, ptr %1044, align 8
  %1145 = inttoptr i64 %1092 to ptr
  %1146 = tail call i64 %1145(i64 %1085, i64 %1137)
  %1147 = and i64 %1146, %1144
  br label %1151
1148:
  %1149 = phi i64 [ 0, %1136 ], [ %1137, %1139 ], [ 0, %1077 ], [ 0, %1111 ], [ 0, %1107 ]
  %1150 = load i64, ptr %1044, align 8
  br label %1151
1151:
  %1152 = phi i64 [ %1137, %1143 ], [ %1149, %1148 ]
  %1153 = phi i64 [ %1147, %1143 ], [ %1150, %1148 ]
  %1154 = icmp eq i64 %1153, 0
  br i1 %1154, label %1206, label %1155
1155:
  %1156 = load i64, ptr %1224, align 8
  %1157 = load i64, ptr %1219, align 8
  %1158 = inttoptr i64 %1156 to ptr
  %1159 = tail call i64 %1158(i64 %1085, i64 %1152, i64 %1153, i64 %1157)
  %1160 = icmp eq i64 %1159, 0
  br i1 %1160, label %1206, label %1161
1161:
  %1162 = add nsw i64 %1080, 1
  br label %1163
1163:
  %1164 = phi i64 [ %1203, %1202 ], [ %1159, %1161 ]
  %1165 = phi i64 [ %1204, %1202 ], [ 0, %1161 ]
  %1166 = and i64 %1164, 1
  %1167 = icmp eq i64 %1166, 0
  br i1 %1167, label %1202, label %1168
1168:
  %1169 = load i64, ptr %1226, align 8
  %1170 = shl i64 %1165, 3
  %1171 = add i64 %1169, %1170
  %1172 = inttoptr i64 %1171 to ptr
  %1173 = load i64, ptr %1172, align 8
  %1174 = icmp slt i64 %1173, 1
  br i1 %1174, label %1200, label %1175
1175:
  %1176 = add nsw i64 %1173, -1
  %1177 = load i64, ptr %8, align 8
  %1178 = load i64, ptr %1, align 8
  %1179 = shl nsw i64 %1178, 3
  %1180 = mul nsw i64 %1179, %1080
  %1181 = add nsw i64 %1180, %1177
  %1182 = mul nsw i64 %1179, %1176
  %1183 = add nsw i64 %1182, %1177
  %1184 = tail call i64 @llvm.smax.i64(i64 %1178, i64 0)
  br label %1185
1185:
  %1186 = phi i64 [ 0, %1175 ], [ %1191, %1190 ]
  %1187 = icmp eq i64 %1186, %1184
  br i1 %1187, label %1201, label %1190
1188:
  %1189 = icmp ult i64 %1195, %1198
  br i1 %1189, label %1200, label %1201
1190:
  %1191 = add nuw i64 %1186, 1
  %1192 = shl i64 %1186, 3
  %1193 = add i64 %1181, %1192
  %1194 = inttoptr i64 %1193 to ptr
  %1195 = load i64, ptr %1194, align 8
  %1196 = add i64 %1183, %1192
  %1197 = inttoptr i64 %1196 to ptr
  %1198 = load i64, ptr %1197, align 8
  %1199 = icmp eq i64 %1195, %1198
  br i1 %1199, label %1185, label %1188
1200:
  store i64 %1162, ptr %1172, align 8
  br label %1201
1201:
  store i64 1, ptr %1227, align 8
  br label %1202
1202:
  %1203 = ashr i64 %1164, 1
  %1204 = add nuw nsw i64 %1165, 1
  %1205 = icmp eq i64 %1203, 0
  br i1 %1205, label %1206, label %1163
1206:
  %1207 = icmp eq i64 %1082, 0
  br i1 %1207, label %1208, label %1077
1208:
  %1209 = icmp sgt i64 %1053, 1
  br i1 %1209, label %1052, label %1228
1210:
  %1211 = urem i64 %1050, 60
  %1212 = icmp ne i64 %1211, 0
  %1213 = udiv i64 %1050, 60
  %1214 = zext i1 %1212 to i64
  %1215 = add nuw nsw i64 %1213, %1214
  %1216 = icmp eq i64 %1215, 0
  br i1 %1216, label %1228, label %1217
1217:
  %1218 = getelementptr i8, ptr %1, i64 384
  %1219 = getelementptr i8, ptr %1, i64 392
  %1220 = getelementptr i8, ptr %1, i64 96
  %1221 = getelementptr i8, ptr %1, i64 24
  %1222 = getelementptr i8, ptr %1, i64 72
  %1223 = getelementptr i8, ptr %1, i64 88
  %1224 = getelementptr i8, ptr %1, i64 376
  %1225 = getelementptr i8, ptr %1, i64 16
  %1226 = getelementptr i8, ptr %1, i64 312
  %1227 = getelementptr i8, ptr %1, i64 320
  br label %1052
1228:
  store ptr null, ptr %0, align 8
  ret void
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
  %86 = phi i64 [ %44, %30 ], [ %1748, %1746 ]
  %87 = phi i64 [ %42, %30 ], [ %1640, %1746 ]
  br label %88
88:
  %89 = load i64, ptr %45, align 8
  %90 = icmp eq i64 %87, %89
  br i1 %90, label %91, label %142
91:
  %92 = load i64, ptr %13, align 8
  %93 = icmp sgt i64 %92, 1
  br i1 %93, label %1802, label %94
94:
  %95 = load i64, ptr %64, align 8
  %96 = icmp eq i64 %95, 0
  br i1 %96, label %97, label %1802
97:
  %98 = load i64, ptr %47, align 8
  %99 = icmp eq i64 %98, %87
  br i1 %99, label %1802, label %100
100:
  %101 = load i64, ptr %79, align 8
  %102 = load i64, ptr %80, align 8
  %103 = icmp eq i64 %101, %102
  br i1 %103, label %1802, label %104
104:
  %105 = load i64, ptr %81, align 8
  %106 = icmp eq i64 %105, 1024
  br i1 %106, label %1802, label %107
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
  br i1 %143, label %1802, label %144
144:
  %145 = load i64, ptr %46, align 8
  %146 = inttoptr i64 %145 to ptr
  %147 = load i64, ptr %146, align 8
  %148 = icmp eq i64 %147, 0
  br i1 %148, label %149, label %1802
149:
  %150 = load i64, ptr %47, align 8
  %151 = add i64 %48, %150
  %152 = load i64, ptr %49, align 8
  %153 = icmp sgt i64 %151, %152
  br i1 %153, label %1802, label %154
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
  br i1 %181, label %1802, label %182
182:
  %183 = icmp slt i64 %87, %89
  %184 = select i1 %183, i1 %52, i1 false
  br i1 %184, label %185, label %453
185:
  %186 = phi i64 [ %1791, %1789 ], [ %87, %182 ]
  %187 = phi i64 [ %1790, %1789 ], [ 0, %182 ]
  %188 = phi i64 [ %208, %1789 ], [ 0, %182 ]
  %189 = phi i64 [ %210, %1789 ], [ 0, %182 ]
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
  br i1 %380, label %1755, label %1766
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
  %416 = phi i64 [ %1788, %1787 ], [ %196, %354 ]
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
  br i1 %426, label %1789, label %427
427:
  %428 = urem i64 %425, 24
  %429 = icmp ne i64 %428, 0
  %430 = udiv i64 %425, 24
  %431 = zext i1 %429 to i64
  %432 = add nuw nsw i64 %430, %431
  %433 = icmp eq i64 %432, 0
  br i1 %433, label %1789, label %434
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
  br i1 %443, label %434, label %1789
444:
  %445 = phi i64 [ %201, %198 ], [ %1794, %1789 ]
  %446 = phi i64 [ 4, %198 ], [ 0, %1789 ]
  %447 = phi i64 [ %186, %198 ], [ %1791, %1789 ]
  %448 = phi i64 [ %187, %198 ], [ %1790, %1789 ]
  %449 = phi i64 [ %188, %198 ], [ %208, %1789 ]
  %450 = phi i64 [ %189, %198 ], [ %210, %1789 ]
  %451 = icmp eq i64 %445, 0
  br i1 %451, label %452, label %1802
452:
  br i1 %31, label %454, label %530
453:
  br i1 %31, label %1638, label %530
454:
  %455 = load i64, ptr %0, align 8
  %456 = load i64, ptr %71, align 8
  %457 = load i64, ptr %74, align 8
  %458 = icmp slt i64 %448, 1
  br i1 %458, label %1638, label %459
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
  br i1 %499, label %1638, label %524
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
  br i1 %562, label %624, label %1638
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
  br i1 %607, label %646, label %1638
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
  br i1 %645, label %1638, label %646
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
  br i1 %689, label %775, label %1638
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
  br i1 %745, label %810, label %1638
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
  br i1 %809, label %1638, label %810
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
  br i1 %856, label %955, label %1638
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
  br i1 %919, label %993, label %1638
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
  br i1 %992, label %1638, label %993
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
  br i1 %1085, label %1202, label %1638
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
  br i1 %1127, label %1638, label %1207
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
  br i1 %1195, label %1207, label %1638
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
  br label %1536
1267:
  %1268 = add i64 %1256, %1542
  %1269 = inttoptr i64 %1268 to ptr
  %1270 = load i64, ptr %1269, align 8
  br label %1271
1271:
  %1272 = phi i64 [ %1270, %1267 ], [ -7046029254386353131, %1536 ]
  br i1 %1257, label %1273, label %1285
1273:
  %1274 = mul i64 %1272, -2960836687051489901
  %1275 = lshr i64 %1274, 49
  %1276 = and i64 %1275, %548
  %1277 = mul i64 %1276, %1241
  %1278 = add nsw i64 %1277, %547
  br label %1554
1279:
  %1280 = mul i64 %1309, -2960836687051489901
  %1281 = lshr i64 %1280, 49
  %1282 = and i64 %1281, %548
  %1283 = mul i64 %1282, %1241
  %1284 = add nsw i64 %1283, %547
  br i1 %1264, label %1543, label %1554
1285:
  %1286 = add i64 %1542, 8
  br label %1287
1287:
  %1288 = phi i64 [ %1272, %1285 ], [ %1309, %1287 ]
  %1289 = phi i64 [ %1263, %1285 ], [ %1291, %1287 ]
  %1290 = phi i64 [ 0, %1285 ], [ %1292, %1287 ]
  %1291 = add nsw i64 %1289, -1
  %1292 = add nuw i64 %1290, 2
  %1293 = shl i64 %1290, 3
  %1294 = add i64 %1293, %1542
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
  br i1 %1312, label %1313, label %1638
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
  br label %1576
1326:
  %1327 = add i64 %1316, %1580
  %1328 = inttoptr i64 %1327 to ptr
  %1329 = load i64, ptr %1328, align 8
  br label %1330
1330:
  %1331 = phi i64 [ %1329, %1326 ], [ -7046029254386353131, %1576 ]
  br i1 %1325, label %1332, label %1343
1332:
  %1333 = phi i64 [ %1331, %1330 ], [ %1367, %1345 ]
  %1334 = mul i64 %1333, -2960836687051489901
  %1335 = lshr i64 %1334, 49
  %1336 = and i64 %1335, %548
  %1337 = mul i64 %1336, %1241
  %1338 = add nsw i64 %1337, %547
  %1339 = shl i64 %1577, 3
  %1340 = add i64 %1339, %546
  %1341 = inttoptr i64 %1340 to ptr
  store i64 %1338, ptr %1341, align 8
  %1342 = icmp eq i64 %1578, %533
  br i1 %1342, label %1369, label %1576
1343:
  %1344 = add i64 %1580, 8
  br label %1345
1345:
  %1346 = phi i64 [ %1331, %1343 ], [ %1367, %1345 ]
  %1347 = phi i64 [ %1323, %1343 ], [ %1349, %1345 ]
  %1348 = phi i64 [ 0, %1343 ], [ %1350, %1345 ]
  %1349 = add nsw i64 %1347, -1
  %1350 = add nuw i64 %1348, 2
  %1351 = shl i64 %1348, 3
  %1352 = add i64 %1351, %1580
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
  br i1 %1375, label %1638, label %1581
1376:
  %1377 = phi i64 [ 0, %1581 ], [ %1534, %1533 ]
  %1378 = phi i64 [ %1374, %1581 ], [ %1380, %1533 ]
  %1379 = phi i64 [ 0, %1581 ], [ %1381, %1533 ]
  %1380 = add nsw i64 %1378, -1
  %1381 = add i64 %1379, 60
  %1382 = tail call i64 @llvm.smin.i64(i64 %1381, i64 %533)
  %1383 = sub i64 %1382, %1379
  %1384 = icmp slt i64 %1383, 1
  br i1 %1384, label %1533, label %1586
1385:
  %1386 = phi i64 [ %1398, %1385 ], [ 0, %1586 ]
  %1387 = phi i64 [ %1399, %1385 ], [ 0, %1586 ]
  %1388 = shl nsw i64 %1387, 3
  %1389 = add nsw i64 %1388, %1597
  %1390 = add nsw i64 %1388, %1595
  %1391 = inttoptr i64 %1389 to ptr
  %1392 = load <4 x i64>, ptr %1391, align 8
  %1393 = inttoptr i64 %1390 to ptr
  %1394 = load <4 x i64>, ptr %1393, align 8
  %1395 = icmp ne <4 x i64> %1392, %1394
  %1396 = bitcast <4 x i1> %1395 to i4
  %1397 = zext i4 %1396 to i64
  %1398 = or i64 %1386, %1397
  %1399 = add nuw nsw i64 %1387, 4
  %1400 = add nuw nsw i64 %1387, 8
  %1401 = icmp sgt i64 %1400, %544
  br i1 %1401, label %1402, label %1385
1402:
  %1403 = phi i64 [ 0, %1586 ], [ %1398, %1385 ]
  %1404 = phi i64 [ 0, %1586 ], [ %1399, %1385 ]
  br i1 %1584, label %1418, label %1405
1405:
  %1406 = shl nsw i64 %1404, 3
  %1407 = add nsw i64 %1406, %1597
  %1408 = add nsw i64 %1406, %1595
  %1409 = inttoptr i64 %1407 to ptr
  %1410 = load <2 x i64>, ptr %1409, align 8
  %1411 = inttoptr i64 %1408 to ptr
  %1412 = load <2 x i64>, ptr %1411, align 8
  %1413 = icmp ne <2 x i64> %1410, %1412
  %1414 = bitcast <2 x i1> %1413 to i2
  %1415 = zext i2 %1414 to i64
  %1416 = or i64 %1403, %1415
  %1417 = add nsw i64 %1404, 2
  br label %1418
1418:
  %1419 = phi i64 [ %1416, %1405 ], [ %1403, %1402 ]
  %1420 = phi i64 [ %1417, %1405 ], [ %1404, %1402 ]
  br i1 %1315, label %1432, label %1421
1421:
  %1422 = shl i64 %1420, 3
  %1423 = add i64 %1422, %1597
  %1424 = inttoptr i64 %1423 to ptr
  %1425 = load i64, ptr %1424, align 8
  %1426 = add i64 %1422, %1595
  %1427 = inttoptr i64 %1426 to ptr
  %1428 = load i64, ptr %1427, align 8
  %1429 = icmp ne i64 %1425, %1428
  %1430 = zext i1 %1429 to i64
  %1431 = or i64 %1419, %1430
  br label %1432
1432:
  %1433 = phi i64 [ %1431, %1421 ], [ %1419, %1418 ]
  %1434 = icmp ne i64 %1433, 0
  %1435 = zext i1 %1434 to i64
  br i1 %1582, label %1436, label %1447
1436:
  %1437 = phi i64 [ %1444, %1436 ], [ 0, %1432 ]
  %1438 = shl nsw i64 %1437, 3
  %1439 = add nsw i64 %1438, %1597
  %1440 = add nsw i64 %1438, %1595
  %1441 = inttoptr i64 %1440 to ptr
  %1442 = inttoptr i64 %1439 to ptr
  %1443 = load <4 x i64>, ptr %1442, align 8
  store <4 x i64> %1443, ptr %1441, align 8
  %1444 = add nuw nsw i64 %1437, 4
  %1445 = add nuw nsw i64 %1437, 8
  %1446 = icmp sgt i64 %1445, %544
  br i1 %1446, label %1447, label %1436
1447:
  %1448 = phi i64 [ 0, %1432 ], [ %1444, %1436 ]
  br i1 %1584, label %1457, label %1449
1449:
  %1450 = shl nsw i64 %1448, 3
  %1451 = add nsw i64 %1450, %1597
  %1452 = add nsw i64 %1450, %1595
  %1453 = inttoptr i64 %1452 to ptr
  %1454 = inttoptr i64 %1451 to ptr
  %1455 = load <2 x i64>, ptr %1454, align 8
  store <2 x i64> %1455, ptr %1453, align 8
  %1456 = add nsw i64 %1448, 2
  br label %1457
1457:
  %1458 = phi i64 [ %1456, %1449 ], [ %1448, %1447 ]
  br i1 %1315, label %1466, label %1459
1459:
  %1460 = shl i64 %1458, 3
  %1461 = add i64 %1460, %1597
  %1462 = inttoptr i64 %1461 to ptr
  %1463 = load i64, ptr %1462, align 8
  %1464 = add i64 %1460, %1595
  %1465 = inttoptr i64 %1464 to ptr
  store i64 %1463, ptr %1465, align 8
  br label %1466
1466:
  %1467 = sub nsw i64 %1589, %1379
  %1468 = shl nuw i64 %1435, %1467
  %1469 = or i64 %1468, %1587
  %1470 = icmp samesign ugt i64 %1588, 1
  br i1 %1470, label %1586, label %1471
1471:
  %1472 = icmp eq i64 %1469, 0
  br i1 %1472, label %1533, label %1473
1473:
  %1474 = phi i64 [ %1479, %1628 ], [ %1469, %1471 ]
  %1475 = phi i64 [ %1636, %1628 ], [ %1377, %1471 ]
  %1476 = tail call i64 @llvm.cttz.i64(i64 %1474, i1 true)
  %1477 = add nsw i64 %1476, %1379
  %1478 = add nsw i64 %1474, -1
  %1479 = and i64 %1478, %1474
  %1480 = mul nsw i64 %1477, %1241
  %1481 = add nsw i64 %1480, %37
  br i1 %1325, label %1482, label %1509
1482:
  %1483 = phi i64 [ -7046029254386353131, %1473 ], [ %1531, %1511 ]
  br i1 %1315, label %1489, label %1484
1484:
  %1485 = add i64 %1481, %1585
  %1486 = inttoptr i64 %1485 to ptr
  %1487 = load i64, ptr %1486, align 8
  %1488 = xor i64 %1487, %1483
  br label %1489
1489:
  %1490 = phi i64 [ %1488, %1484 ], [ %1483, %1482 ]
  %1491 = lshr i64 %1490, 32
  %1492 = xor i64 %1491, %1490
  %1493 = mul i64 %1492, -2960836687051489901
  %1494 = lshr i64 %1493, 32
  %1495 = xor i64 %1494, %1493
  %1496 = mul i64 %1495, -2960836687051489901
  %1497 = lshr i64 %1496, 32
  %1498 = xor i64 %1497, %1496
  %1499 = or i64 %1498, 4294967296
  %1500 = shl i64 %1475, 3
  %1501 = add i64 %1500, %545
  %1502 = inttoptr i64 %1501 to ptr
  store i64 %1499, ptr %1502, align 8
  %1503 = lshr i64 %1499, %1250
  %1504 = shl nsw i64 %1503, 6
  %1505 = add nsw i64 %1504, %1243
  %1506 = inttoptr i64 %1505 to ptr
  tail call void @llvm.prefetch.p0(ptr %1506, i32 0, i32 3, i32 1)
  %1507 = mul nsw i64 %1475, %1241
  %1508 = add nsw i64 %1507, %37
  br i1 %1582, label %1598, label %1609
1509:
  %1510 = add i64 %1481, 8
  br label %1511
1511:
  %1512 = phi i64 [ -7046029254386353131, %1509 ], [ %1531, %1511 ]
  %1513 = phi i64 [ %1323, %1509 ], [ %1515, %1511 ]
  %1514 = phi i64 [ 0, %1509 ], [ %1516, %1511 ]
  %1515 = add nsw i64 %1513, -1
  %1516 = add nuw i64 %1514, 2
  %1517 = shl i64 %1514, 3
  %1518 = add i64 %1517, %1481
  %1519 = inttoptr i64 %1518 to ptr
  %1520 = load i64, ptr %1519, align 8
  %1521 = xor i64 %1520, -2960836687051489901
  %1522 = add i64 %1510, %1517
  %1523 = inttoptr i64 %1522 to ptr
  %1524 = load i64, ptr %1523, align 8
  %1525 = xor i64 %1524, %1512
  %1526 = zext i64 %1521 to i128
  %1527 = zext i64 %1525 to i128
  %1528 = mul nuw i128 %1527, %1526
  %1529 = lshr i128 %1528, 64
  %1530 = xor i128 %1529, %1528
  %1531 = trunc i128 %1530 to i64
  %1532 = icmp sgt i64 %1513, 1
  br i1 %1532, label %1511, label %1482
1533:
  %1534 = phi i64 [ %1377, %1471 ], [ %1377, %1376 ], [ %1636, %1628 ]
  %1535 = icmp sgt i64 %1378, 1
  br i1 %1535, label %1376, label %1638
1536:
  %1537 = phi i64 [ %1251, %1253 ], [ %1539, %1574 ]
  %1538 = phi i64 [ %543, %1253 ], [ %1540, %1574 ]
  %1539 = add nsw i64 %1537, -1
  %1540 = add i64 %1538, 1
  %1541 = mul nsw i64 %1538, %1241
  %1542 = add nsw i64 %1541, %1242
  br i1 %1255, label %1271, label %1267
1543:
  %1544 = phi i64 [ %1551, %1543 ], [ 0, %1279 ]
  %1545 = shl nsw i64 %1544, 3
  %1546 = add nsw i64 %1545, %1542
  %1547 = add nsw i64 %1545, %1284
  %1548 = inttoptr i64 %1547 to ptr
  %1549 = inttoptr i64 %1546 to ptr
  %1550 = load <4 x i64>, ptr %1549, align 8
  store <4 x i64> %1550, ptr %1548, align 8
  %1551 = add nuw nsw i64 %1544, 4
  %1552 = add nuw nsw i64 %1544, 8
  %1553 = icmp sgt i64 %1552, %544
  br i1 %1553, label %1554, label %1543
1554:
  %1555 = phi i64 [ %1284, %1279 ], [ %1278, %1273 ], [ %1284, %1543 ]
  %1556 = phi i64 [ 0, %1279 ], [ 0, %1273 ], [ %1551, %1543 ]
  br i1 %1266, label %1565, label %1557
1557:
  %1558 = shl nsw i64 %1556, 3
  %1559 = add nsw i64 %1558, %1542
  %1560 = add nsw i64 %1558, %1555
  %1561 = inttoptr i64 %1560 to ptr
  %1562 = inttoptr i64 %1559 to ptr
  %1563 = load <2 x i64>, ptr %1562, align 8
  store <2 x i64> %1563, ptr %1561, align 8
  %1564 = add nsw i64 %1556, 2
  br label %1565
1565:
  %1566 = phi i64 [ %1564, %1557 ], [ %1556, %1554 ]
  br i1 %1255, label %1574, label %1567
1567:
  %1568 = shl i64 %1566, 3
  %1569 = add i64 %1568, %1542
  %1570 = inttoptr i64 %1569 to ptr
  %1571 = load i64, ptr %1570, align 8
  %1572 = add i64 %1568, %1555
  %1573 = inttoptr i64 %1572 to ptr
  store i64 %1571, ptr %1573, align 8
  br label %1574
1574:
  %1575 = icmp samesign ugt i64 %1537, 1
  br i1 %1575, label %1536, label %1311
1576:
  %1577 = phi i64 [ 0, %1313 ], [ %1578, %1332 ]
  %1578 = add nuw nsw i64 %1577, 1
  %1579 = mul nsw i64 %1577, %1241
  %1580 = add nsw i64 %1579, %37
  br i1 %1315, label %1330, label %1326
1581:
  %1582 = icmp sgt i64 %544, 3
  %1583 = and i64 %544, 2
  %1584 = icmp eq i64 %1583, 0
  %1585 = shl i64 %1318, 3
  br label %1376
1586:
  %1587 = phi i64 [ %1469, %1466 ], [ 0, %1376 ]
  %1588 = phi i64 [ %1590, %1466 ], [ %1383, %1376 ]
  %1589 = phi i64 [ %1591, %1466 ], [ %1379, %1376 ]
  %1590 = add nsw i64 %1588, -1
  %1591 = add i64 %1589, 1
  %1592 = shl i64 %1589, 3
  %1593 = add i64 %1592, %546
  %1594 = inttoptr i64 %1593 to ptr
  %1595 = load i64, ptr %1594, align 8
  %1596 = mul nsw i64 %1589, %1241
  %1597 = add nsw i64 %1596, %37
  br i1 %1582, label %1385, label %1402
1598:
  %1599 = phi i64 [ %1606, %1598 ], [ 0, %1489 ]
  %1600 = shl nsw i64 %1599, 3
  %1601 = add nsw i64 %1600, %1481
  %1602 = add nsw i64 %1600, %1508
  %1603 = inttoptr i64 %1602 to ptr
  %1604 = inttoptr i64 %1601 to ptr
  %1605 = load <4 x i64>, ptr %1604, align 8
  store <4 x i64> %1605, ptr %1603, align 8
  %1606 = add nuw nsw i64 %1599, 4
  %1607 = add nuw nsw i64 %1599, 8
  %1608 = icmp sgt i64 %1607, %544
  br i1 %1608, label %1609, label %1598
1609:
  %1610 = phi i64 [ 0, %1489 ], [ %1606, %1598 ]
  br i1 %1584, label %1619, label %1611
1611:
  %1612 = shl nsw i64 %1610, 3
  %1613 = add nsw i64 %1612, %1481
  %1614 = add nsw i64 %1612, %1508
  %1615 = inttoptr i64 %1614 to ptr
  %1616 = inttoptr i64 %1613 to ptr
  %1617 = load <2 x i64>, ptr %1616, align 8
  store <2 x i64> %1617, ptr %1615, align 8
  %1618 = add nsw i64 %1610, 2
  br label %1619
1619:
  %1620 = phi i64 [ %1618, %1611 ], [ %1610, %1609 ]
  br i1 %1315, label %1628, label %1621
1621:
  %1622 = shl i64 %1620, 3
  %1623 = add i64 %1622, %1481
  %1624 = inttoptr i64 %1623 to ptr
  %1625 = load i64, ptr %1624, align 8
  %1626 = add i64 %1622, %1508
  %1627 = inttoptr i64 %1626 to ptr
  store i64 %1625, ptr %1627, align 8
  br label %1628
1628:
  %1629 = shl i64 %1477, 2
  %1630 = add i64 %1629, %40
  %1631 = inttoptr i64 %1630 to ptr
  %1632 = load i32, ptr %1631, align 4
  %1633 = shl i64 %1475, 2
  %1634 = add i64 %1633, %40
  %1635 = inttoptr i64 %1634 to ptr
  store i32 %1632, ptr %1635, align 4
  %1636 = add nsw i64 %1475, 1
  %1637 = icmp eq i64 %1479, 0
  br i1 %1637, label %1533, label %1473
1638:
  %1639 = phi i64 [ %531, %1311 ], [ %531, %917 ], [ 0, %453 ], [ %531, %743 ], [ %446, %454 ], [ %531, %639 ], [ %531, %561 ], [ %531, %803 ], [ %531, %688 ], [ %531, %986 ], [ %531, %855 ], [ %531, %1121 ], [ %531, %1084 ], [ %446, %482 ], [ %531, %1369 ], [ %531, %1533 ], [ %531, %605 ], [ %531, %1193 ]
  %1640 = phi i64 [ %532, %1311 ], [ %532, %917 ], [ %87, %453 ], [ %532, %743 ], [ %447, %454 ], [ %532, %639 ], [ %532, %561 ], [ %532, %803 ], [ %532, %688 ], [ %532, %986 ], [ %532, %855 ], [ %532, %1121 ], [ %532, %1084 ], [ %447, %482 ], [ %532, %1369 ], [ %532, %1533 ], [ %532, %605 ], [ %532, %1193 ]
  %1641 = phi i64 [ %534, %1311 ], [ %534, %917 ], [ 0, %453 ], [ %534, %743 ], [ %449, %454 ], [ %534, %639 ], [ %534, %561 ], [ %534, %803 ], [ %534, %688 ], [ %534, %986 ], [ %534, %855 ], [ %534, %1121 ], [ %534, %1084 ], [ %449, %482 ], [ %534, %1369 ], [ %534, %1533 ], [ %534, %605 ], [ %534, %1193 ]
  %1642 = phi i64 [ %535, %1311 ], [ %535, %917 ], [ 0, %453 ], [ %535, %743 ], [ %450, %454 ], [ %535, %639 ], [ %535, %561 ], [ %535, %803 ], [ %535, %688 ], [ %535, %986 ], [ %535, %855 ], [ %535, %1121 ], [ %535, %1084 ], [ %450, %482 ], [ %535, %1369 ], [ %535, %1533 ], [ %535, %605 ], [ %535, %1193 ]
  %1643 = phi i64 [ 0, %1311 ], [ %918, %917 ], [ 0, %453 ], [ %744, %743 ], [ %448, %454 ], [ 0, %639 ], [ 0, %561 ], [ 0, %803 ], [ 0, %688 ], [ 0, %986 ], [ 0, %855 ], [ 0, %1121 ], [ 0, %1084 ], [ %448, %482 ], [ 0, %1369 ], [ %1534, %1533 ], [ %606, %605 ], [ %1194, %1193 ]
  br i1 %50, label %1644, label %1746
1644:
  %1645 = load i64, ptr %0, align 8
  %1646 = load i64, ptr %71, align 8
  %1647 = load i64, ptr %32, align 8
  %1648 = load i64, ptr %13, align 8
  %1649 = load i64, ptr %11, align 8
  %1650 = mul nsw i64 %1649, 24
  %1651 = add nsw i64 %1650, %1647
  %1652 = inttoptr i64 %1651 to ptr
  %1653 = load i64, ptr %1652, align 8
  %1654 = add i64 %1651, 8
  %1655 = inttoptr i64 %1654 to ptr
  %1656 = load i64, ptr %1655, align 8
  %1657 = icmp slt i64 %1643, 1
  %1658 = add i64 %1651, 16
  %1659 = inttoptr i64 %1658 to ptr
  br i1 %1657, label %1744, label %1660
1660:
  %1661 = shl nsw i64 %1645, 3
  %1662 = icmp sgt i64 %1645, 3
  %1663 = and i64 %1645, 2
  %1664 = icmp eq i64 %1663, 0
  %1665 = and i64 %1645, 1
  %1666 = icmp eq i64 %1665, 0
  br label %1667
1667:
  %1668 = phi i64 [ 0, %1660 ], [ %1669, %1731 ]
  %1669 = add nuw nsw i64 %1668, 1
  %1670 = shl i64 %1668, 3
  %1671 = add i64 %1670, %1646
  %1672 = inttoptr i64 %1671 to ptr
  %1673 = load i64, ptr %1672, align 8
  %1674 = and i64 %1673, 4294967295
  %1675 = mul i64 %1674, %1648
  %1676 = lshr i64 %1675, 32
  %1677 = mul nuw nsw i64 %1676, 24
  %1678 = add nsw i64 %1677, %1647
  %1679 = add i64 %1678, 16
  %1680 = inttoptr i64 %1679 to ptr
  %1681 = load i64, ptr %1680, align 8
  %1682 = load i64, ptr %1659, align 8
  %1683 = shl i64 %1682, 3
  %1684 = add i64 %1683, %1646
  %1685 = inttoptr i64 %1684 to ptr
  store i64 %1673, ptr %1685, align 8
  %1686 = load i64, ptr %75, align 8
  %1687 = sub nsw i64 64, %1686
  %1688 = lshr i64 %1673, %1687
  %1689 = shl nsw i64 %1688, 6
  %1690 = load i64, ptr %74, align 8
  %1691 = icmp eq i64 %1676, %1649
  %1692 = select i1 %1691, i64 %1689, i64 0
  %1693 = add nsw i64 %1692, %1690
  %1694 = inttoptr i64 %1693 to ptr
  tail call void @llvm.prefetch.p0(ptr %1694, i32 0, i32 3, i32 1)
  %1695 = mul nsw i64 %1670, %1645
  %1696 = add nsw i64 %1695, %1653
  %1697 = inttoptr i64 %1678 to ptr
  %1698 = load i64, ptr %1697, align 8
  %1699 = mul nsw i64 %1661, %1681
  %1700 = add nsw i64 %1698, %1699
  br i1 %1662, label %1701, label %1712
1701:
  %1702 = phi i64 [ %1709, %1701 ], [ 0, %1667 ]
  %1703 = shl nsw i64 %1702, 3
  %1704 = add nsw i64 %1703, %1696
  %1705 = add nsw i64 %1703, %1700
  %1706 = inttoptr i64 %1705 to ptr
  %1707 = inttoptr i64 %1704 to ptr
  %1708 = load <4 x i64>, ptr %1707, align 8
  store <4 x i64> %1708, ptr %1706, align 8
  %1709 = add nuw nsw i64 %1702, 4
  %1710 = add nuw nsw i64 %1702, 8
  %1711 = icmp sgt i64 %1710, %1645
  br i1 %1711, label %1712, label %1701
1712:
  %1713 = phi i64 [ 0, %1667 ], [ %1709, %1701 ]
  br i1 %1664, label %1722, label %1714
1714:
  %1715 = shl nsw i64 %1713, 3
  %1716 = add nsw i64 %1715, %1696
  %1717 = add nsw i64 %1715, %1700
  %1718 = inttoptr i64 %1717 to ptr
  %1719 = inttoptr i64 %1716 to ptr
  %1720 = load <2 x i64>, ptr %1719, align 8
  store <2 x i64> %1720, ptr %1718, align 8
  %1721 = add nsw i64 %1713, 2
  br label %1722
1722:
  %1723 = phi i64 [ %1721, %1714 ], [ %1713, %1712 ]
  br i1 %1666, label %1731, label %1724
1724:
  %1725 = shl i64 %1723, 3
  %1726 = add i64 %1725, %1696
  %1727 = inttoptr i64 %1726 to ptr
  %1728 = load i64, ptr %1727, align 8
  %1729 = add i64 %1725, %1700
  %1730 = inttoptr i64 %1729 to ptr
  store i64 %1728, ptr %1730, align 8
  br label %1731
1731:
  %1732 = add i64 %1678, 8
  %1733 = inttoptr i64 %1732 to ptr
  %1734 = load i64, ptr %1733, align 8
  %1735 = shl i64 %1668, 2
  %1736 = add i64 %1735, %1656
  %1737 = inttoptr i64 %1736 to ptr
  %1738 = load i32, ptr %1737, align 4
  %1739 = shl i64 %1681, 2
  %1740 = add i64 %1734, %1739
  %1741 = inttoptr i64 %1740 to ptr
  store i32 %1738, ptr %1741, align 4
  %1742 = add nsw i64 %1681, 1
  store i64 %1742, ptr %1680, align 8
  %1743 = icmp eq i64 %1669, %1643
  br i1 %1743, label %1744, label %1667
1744:
  %1745 = load i64, ptr %1659, align 8
  store i64 0, ptr %1659, align 8
  br label %1746
1746:
  %1747 = phi i64 [ %1745, %1744 ], [ %1643, %1638 ]
  store ptr null, ptr %4, align 8
  call fastcc void @0(ptr %4, ptr %0, i64 %37, i64 %40, i64 %1747)
  %1748 = sub nsw i64 %86, %1642
  %1749 = load i64, ptr %77, align 8
  %1750 = add nsw i64 %1749, %1641
  store i64 %1750, ptr %77, align 8
  %1751 = load i64, ptr %78, align 8
  %1752 = icmp eq i64 %1751, 0
  %1753 = select i1 %1752, i64 %1639, i64 6
  %1754 = icmp eq i64 %1753, 0
  br i1 %1754, label %85, label %1802
1755:
  %1756 = phi i64 [ %1763, %1755 ], [ 0, %372 ]
  %1757 = shl nsw i64 %1756, 3
  %1758 = add nsw i64 %1757, %192
  %1759 = add nsw i64 %1757, %379
  %1760 = inttoptr i64 %1759 to ptr
  %1761 = inttoptr i64 %1758 to ptr
  %1762 = load <4 x i64>, ptr %1761, align 8
  store <4 x i64> %1762, ptr %1760, align 8
  %1763 = add nuw nsw i64 %1756, 4
  %1764 = add nuw nsw i64 %1756, 8
  %1765 = icmp sgt i64 %1764, %360
  br i1 %1765, label %1766, label %1755
1766:
  %1767 = phi i64 [ 0, %372 ], [ %1763, %1755 ]
  %1768 = and i64 %360, 2
  %1769 = icmp eq i64 %1768, 0
  br i1 %1769, label %1778, label %1770
1770:
  %1771 = shl nsw i64 %1767, 3
  %1772 = add nsw i64 %1771, %192
  %1773 = add nsw i64 %1771, %379
  %1774 = inttoptr i64 %1773 to ptr
  %1775 = inttoptr i64 %1772 to ptr
  %1776 = load <2 x i64>, ptr %1775, align 8
  store <2 x i64> %1776, ptr %1774, align 8
  %1777 = add nsw i64 %1767, 2
  br label %1778
1778:
  %1779 = phi i64 [ %1777, %1770 ], [ %1767, %1766 ]
  br i1 %362, label %1787, label %1780
1780:
  %1781 = shl i64 %1779, 3
  %1782 = add i64 %1781, %192
  %1783 = inttoptr i64 %1782 to ptr
  %1784 = load i64, ptr %1783, align 8
  %1785 = add i64 %1781, %379
  %1786 = inttoptr i64 %1785 to ptr
  store i64 %1784, ptr %1786, align 8
  br label %1787
1787:
  store i64 0, ptr %3, align 8
  call fastcc void @1(ptr %3, ptr nonnull %0, i64 %194, i64 %196)
  %1788 = load i64, ptr %3, align 8
  br label %415
1789:
  %1790 = add nsw i64 %416, %187
  %1791 = add nsw i64 %186, 1
  %1792 = load i64, ptr %46, align 8
  %1793 = inttoptr i64 %1792 to ptr
  %1794 = load i64, ptr %1793, align 8
  %1795 = icmp eq i64 %1794, 0
  %1796 = icmp slt i64 %1791, %89
  %1797 = select i1 %1795, i1 %1796, i1 false
  %1798 = icmp slt i64 %1790, %22
  %1799 = select i1 %1797, i1 %1798, i1 false
  %1800 = icmp slt i64 %210, 4096
  %1801 = select i1 %1799, i1 %1800, i1 false
  br i1 %1801, label %185, label %444
1802:
  %1803 = phi i64 [ 2, %91 ], [ 2, %104 ], [ 2, %100 ], [ 2, %97 ], [ 2, %94 ], [ %1753, %1746 ], [ 1, %444 ], [ 1, %144 ], [ 3, %149 ], [ 1, %142 ], [ 5, %174 ]
  %1804 = phi i64 [ %86, %91 ], [ %86, %104 ], [ %86, %100 ], [ %86, %97 ], [ %86, %94 ], [ %1748, %1746 ], [ %86, %444 ], [ %86, %144 ], [ %86, %149 ], [ %86, %142 ], [ %86, %174 ]
  %1805 = phi i64 [ %87, %91 ], [ %87, %104 ], [ %87, %100 ], [ %87, %97 ], [ %87, %94 ], [ %1640, %1746 ], [ %87, %444 ], [ %87, %144 ], [ %87, %149 ], [ %87, %142 ], [ %87, %174 ]
  store i64 %1805, ptr %41, align 8
  store i64 %1804, ptr %43, align 8
  ret i64 %1803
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
