; made from a9564b75ff763bc319d8800a6fbbf2fd2b836cdc36ec9bb3b6db611375a4ebd0
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.14; python tests/generate_kernels.py writes it again
declare i64 @llvm.cttz.i64(i64, i1 immarg)
define i64 @place_edges(ptr readonly %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5, i64 %6) nounwind {
  %8 = sub i64 %6, %5
  %9 = icmp slt i64 %8, 1
  br i1 %9, label %499, label %10
10:
  %11 = getelementptr i8, ptr %0, i64 112
  %12 = load i64, ptr %11, align 8
  %13 = add i64 %12, 24
  %14 = inttoptr i64 %13 to ptr
  %15 = inttoptr i64 %12 to ptr
  %16 = add i64 %3, 8
  %17 = add i64 %12, 16
  %18 = inttoptr i64 %17 to ptr
  %19 = getelementptr i8, ptr %0, i64 96
  %20 = getelementptr i8, ptr %0, i64 64
  %21 = getelementptr i8, ptr %0, i64 432
  %22 = getelementptr i8, ptr %0, i64 104
  br label %72
23:
  %24 = phi i64 [ %73, %72 ], [ %70, %61 ]
  %25 = icmp sgt i64 %74, 1
  br i1 %25, label %72, label %499
26:
  %27 = phi i64 [ %70, %61 ], [ %73, %72 ]
  %28 = phi i64 [ %29, %61 ], [ 0, %72 ]
  %29 = add nuw nsw i64 %28, 1
  %30 = load i64, ptr %18, align 8
  %31 = add nuw nsw i64 %28, %85
  %32 = shl i64 %31, 2
  %33 = add i64 %32, %30
  %34 = inttoptr i64 %33 to ptr
  %35 = load i32, ptr %34, align 4
  %36 = zext i32 %35 to i64
  %37 = add nsw i64 %36, -1
  %38 = icmp ugt i32 %35, -268435456
  br i1 %38, label %39, label %61
39:
  %40 = load i64, ptr %0, align 8
  %41 = shl nsw i64 %40, 3
  %42 = add nsw i64 %36, -4026531841
  %43 = add nsw i64 %41, 8
  %44 = mul nsw i64 %43, %42
  %45 = add nsw i64 %44, %2
  %46 = add nsw i64 %45, 8
  %47 = load i64, ptr %19, align 8
  %48 = load i64, ptr %20, align 8
  %49 = load i64, ptr %21, align 8
  %50 = add nsw i64 %45, 4
  %51 = inttoptr i64 %50 to ptr
  %52 = load i32, ptr %51, align 4
  %53 = zext i32 %52 to i64
  %54 = shl nuw nsw i64 %53, 3
  %55 = add nsw i64 %54, %47
  %56 = inttoptr i64 %55 to ptr
  %57 = load i32, ptr %56, align 4
  %58 = zext i32 %57 to i64
  %59 = add nsw i64 %58, -1
  %60 = icmp eq i32 %57, 0
  br i1 %60, label %199, label %95
61:
  %62 = phi i64 [ %37, %26 ], [ %59, %196 ], [ %404, %485 ], [ -1, %492 ]
  %63 = load i64, ptr %91, align 8
  %64 = add nsw i64 %63, %28
  %65 = trunc i64 %62 to i32
  %66 = shl i64 %64, 2
  %67 = add i64 %66, %4
  %68 = inttoptr i64 %67 to ptr
  store i32 %65, ptr %68, align 4
  %69 = lshr i64 %62, 63
  %70 = add nsw i64 %69, %27
  %71 = icmp eq i64 %93, %29
  br i1 %71, label %23, label %26
72:
  %73 = phi i64 [ 0, %10 ], [ %24, %23 ]
  %74 = phi i64 [ %8, %10 ], [ %76, %23 ]
  %75 = phi i64 [ %5, %10 ], [ %77, %23 ]
  %76 = add nsw i64 %74, -1
  %77 = add i64 %75, 1
  %78 = load i64, ptr %14, align 8
  %79 = load i64, ptr %15, align 8
  %80 = sub nsw i64 %75, %79
  %81 = shl i64 %80, 2
  %82 = add i64 %81, %78
  %83 = inttoptr i64 %82 to ptr
  %84 = load i32, ptr %83, align 4
  %85 = zext i32 %84 to i64
  %86 = shl i64 %75, 3
  %87 = add i64 %16, %86
  %88 = inttoptr i64 %87 to ptr
  %89 = load i64, ptr %88, align 8
  %90 = add i64 %86, %3
  %91 = inttoptr i64 %90 to ptr
  %92 = load i64, ptr %91, align 8
  %93 = sub nsw i64 %89, %92
  %94 = icmp slt i64 %93, 1
  br i1 %94, label %23, label %26
95:
  %96 = mul nsw i64 %59, %41
  %97 = add nsw i64 %96, %48
  %98 = icmp sgt i64 %49, 3
  br i1 %98, label %99, label %170
99:
  %100 = tail call i64 @llvm.usub.sat.i64(i64 %49, i64 12)
  %101 = icmp samesign ult i64 %49, 13
  br i1 %101, label %135, label %102
102:
  %103 = phi i64 [ %133, %102 ], [ 0, %99 ]
  %104 = phi i64 [ %132, %102 ], [ 0, %99 ]
  %105 = shl nsw i64 %103, 3
  %106 = add nsw i64 %105, %97
  %107 = add nsw i64 %105, %46
  %108 = inttoptr i64 %106 to ptr
  %109 = load <4 x i64>, ptr %108, align 8
  %110 = add i64 %106, 32
  %111 = inttoptr i64 %110 to ptr
  %112 = load <4 x i64>, ptr %111, align 8
  %113 = add i64 %106, 64
  %114 = inttoptr i64 %113 to ptr
  %115 = load <4 x i64>, ptr %114, align 8
  %116 = inttoptr i64 %107 to ptr
  %117 = load <4 x i64>, ptr %116, align 8
  %118 = add i64 %107, 32
  %119 = inttoptr i64 %118 to ptr
  %120 = load <4 x i64>, ptr %119, align 8
  %121 = add i64 %107, 64
  %122 = inttoptr i64 %121 to ptr
  %123 = load <4 x i64>, ptr %122, align 8
  %124 = icmp ne <4 x i64> %109, %117
  %125 = icmp ne <4 x i64> %112, %120
  %126 = or <4 x i1> %124, %125
  %127 = icmp ne <4 x i64> %115, %123
  %128 = or <4 x i1> %126, %127
  %129 = bitcast <4 x i1> %128 to i4
  %130 = icmp ne i4 %129, 0
  %131 = zext i1 %130 to i64
  %132 = or i64 %104, %131
  %133 = add nuw nsw i64 %103, 12
  %134 = icmp slt i64 %133, %100
  br i1 %134, label %102, label %135
135:
  %136 = phi i64 [ 0, %99 ], [ %132, %102 ]
  %137 = shl nsw i64 %100, 3
  %138 = add nsw i64 %97, %137
  %139 = add nsw i64 %46, %137
  %140 = sub nsw i64 %49, %100
  %141 = add nsw i64 %140, -4
  %142 = inttoptr i64 %138 to ptr
  %143 = load <4 x i64>, ptr %142, align 8
  %144 = shl i64 %141, 2
  %145 = and i64 %144, -8
  %146 = add i64 %138, %145
  %147 = inttoptr i64 %146 to ptr
  %148 = load <4 x i64>, ptr %147, align 8
  %149 = shl i64 %141, 3
  %150 = add i64 %138, %149
  %151 = inttoptr i64 %150 to ptr
  %152 = load <4 x i64>, ptr %151, align 8
  %153 = inttoptr i64 %139 to ptr
  %154 = load <4 x i64>, ptr %153, align 8
  %155 = add i64 %145, %139
  %156 = inttoptr i64 %155 to ptr
  %157 = load <4 x i64>, ptr %156, align 8
  %158 = add i64 %149, %139
  %159 = inttoptr i64 %158 to ptr
  %160 = load <4 x i64>, ptr %159, align 8
  %161 = icmp ne <4 x i64> %143, %154
  %162 = icmp ne <4 x i64> %148, %157
  %163 = or <4 x i1> %161, %162
  %164 = icmp ne <4 x i64> %152, %160
  %165 = or <4 x i1> %163, %164
  %166 = bitcast <4 x i1> %165 to i4
  %167 = icmp ne i4 %166, 0
  %168 = zext i1 %167 to i64
  %169 = or i64 %136, %168
  br label %196
170:
  %171 = and i64 %49, 2
  %172 = icmp eq i64 %171, 0
  br i1 %172, label %181, label %173
173:
  %174 = inttoptr i64 %97 to ptr
  %175 = load <2 x i64>, ptr %174, align 8
  %176 = inttoptr i64 %46 to ptr
  %177 = load <2 x i64>, ptr %176, align 8
  %178 = icmp ne <2 x i64> %175, %177
  %179 = bitcast <2 x i1> %178 to i2
  %180 = zext i2 %179 to i64
  br label %181
181:
  %182 = phi i64 [ %180, %173 ], [ 0, %170 ]
  %183 = phi i64 [ 16, %173 ], [ 0, %170 ]
  %184 = and i64 %49, 1
  %185 = icmp eq i64 %184, 0
  br i1 %185, label %196, label %186
186:
  %187 = add i64 %183, %97
  %188 = inttoptr i64 %187 to ptr
  %189 = load i64, ptr %188, align 8
  %190 = add i64 %183, %46
  %191 = inttoptr i64 %190 to ptr
  %192 = load i64, ptr %191, align 8
  %193 = icmp ne i64 %189, %192
  %194 = zext i1 %193 to i64
  %195 = or i64 %182, %194
  br label %196
196:
  %197 = phi i64 [ %169, %135 ], [ %195, %186 ], [ %182, %181 ]
  %198 = icmp eq i64 %197, 0
  br i1 %198, label %61, label %199
199:
  %200 = load i64, ptr %22, align 8
  %201 = icmp sgt i64 %49, 4
  br i1 %201, label %202, label %293
202:
  %203 = tail call i64 @llvm.usub.sat.i64(i64 %49, i64 12)
  %204 = icmp samesign ult i64 %49, 13
  br i1 %204, label %247, label %205
205:
  %206 = phi i64 [ %244, %205 ], [ -7046029254386353131, %202 ]
  %207 = phi i64 [ %245, %205 ], [ 0, %202 ]
  %208 = shl nsw i64 %207, 3
  %209 = add nsw i64 %208, %46
  %210 = inttoptr i64 %209 to ptr
  %211 = load <8 x i32>, ptr %210, align 8
  %212 = add i64 %209, 32
  %213 = inttoptr i64 %212 to ptr
  %214 = load <8 x i32>, ptr %213, align 8
  %215 = add i64 %209, 64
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
  %239 = xor i64 %238, %206
  %240 = zext i64 %239 to i128
  %241 = mul nuw i128 %240, 15485907386658061715
  %242 = lshr i128 %241, 64
  %243 = xor i128 %242, %241
  %244 = trunc i128 %243 to i64
  %245 = add nuw nsw i64 %207, 12
  %246 = icmp slt i64 %245, %203
  br i1 %246, label %205, label %247
247:
  %248 = phi i64 [ -7046029254386353131, %202 ], [ %244, %205 ]
  %249 = shl nsw i64 %203, 3
  %250 = add nsw i64 %46, %249
  %251 = sub nsw i64 %49, %203
  %252 = inttoptr i64 %250 to ptr
  %253 = load <8 x i32>, ptr %252, align 8
  %254 = shl i64 %251, 2
  %255 = and i64 %254, -8
  %256 = add i64 %250, -16
  %257 = add i64 %256, %255
  %258 = inttoptr i64 %257 to ptr
  %259 = load <8 x i32>, ptr %258, align 8
  %260 = shl i64 %49, 3
  %261 = add i64 %260, -32
  %262 = add i64 %261, %46
  %263 = inttoptr i64 %262 to ptr
  %264 = load <8 x i32>, ptr %263, align 8
  %265 = add <8 x i32> %253, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %266 = bitcast <8 x i32> %265 to <4 x i64>
  %267 = bitcast <8 x i32> %265 to <4 x i64>
  %268 = and <4 x i64> %267, splat (i64 4294967295)
  %269 = lshr <4 x i64> %266, splat (i64 32)
  %270 = mul nuw <4 x i64> %268, %269
  %271 = add <8 x i32> %259, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %272 = bitcast <8 x i32> %271 to <4 x i64>
  %273 = bitcast <8 x i32> %271 to <4 x i64>
  %274 = and <4 x i64> %273, splat (i64 4294967295)
  %275 = lshr <4 x i64> %272, splat (i64 32)
  %276 = mul nuw <4 x i64> %274, %275
  %277 = add <8 x i32> %264, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %278 = bitcast <8 x i32> %277 to <4 x i64>
  %279 = bitcast <8 x i32> %277 to <4 x i64>
  %280 = and <4 x i64> %279, splat (i64 4294967295)
  %281 = lshr <4 x i64> %278, splat (i64 32)
  %282 = mul nuw <4 x i64> %280, %281
  %283 = add <4 x i64> %276, %270
  %284 = add <4 x i64> %283, %282
  %285 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %284)
  %286 = xor i64 %285, %248
  %287 = zext i64 %286 to i128
  %288 = mul nuw i128 %287, 15485907386658061715
  %289 = lshr i128 %288, 64
  %290 = xor i128 %289, %288
  %291 = trunc i128 %290 to i64
  %292 = and i64 %49, 1
  br label %353
293:
  %294 = add nsw i64 %49, -1
  %295 = icmp slt i64 %49, 2
  br i1 %295, label %296, label %321
296:
  %297 = phi i64 [ -7046029254386353131, %321 ], [ -7046029254386353131, %293 ], [ %351, %331 ]
  %298 = and i64 %49, 1
  %299 = icmp eq i64 %298, 0
  br i1 %299, label %306, label %300
300:
  %301 = shl i64 %294, 3
  %302 = add i64 %46, %301
  %303 = inttoptr i64 %302 to ptr
  %304 = load i64, ptr %303, align 8
  %305 = xor i64 %304, %297
  br label %306
306:
  %307 = phi i64 [ %305, %300 ], [ %297, %296 ]
  %308 = lshr i64 %307, 32
  %309 = xor i64 %308, %307
  %310 = mul i64 %309, -2960836687051489901
  %311 = lshr i64 %310, 32
  %312 = xor i64 %311, %310
  %313 = mul i64 %312, -2960836687051489901
  %314 = lshr i64 %313, 32
  %315 = xor i64 %314, %313
  %316 = tail call i64 @llvm.usub.sat.i64(i64 %49, i64 12)
  %317 = shl nsw i64 %316, 3
  %318 = add nsw i64 %46, %317
  %319 = sub nsw i64 %49, %316
  %320 = inttoptr i64 %318 to ptr
  br label %353
321:
  %322 = and i64 %294, -9223372036854775807
  %323 = icmp eq i64 %322, 1
  %324 = icmp ne i64 %49, 2
  %325 = zext i1 %324 to i64
  %326 = zext i1 %323 to i64
  %327 = add nuw nsw i64 %326, %325
  %328 = icmp eq i64 %327, 0
  br i1 %328, label %296, label %329
329:
  %330 = add i64 %45, 16
  br label %331
331:
  %332 = phi i64 [ -7046029254386353131, %329 ], [ %351, %331 ]
  %333 = phi i64 [ %327, %329 ], [ %335, %331 ]
  %334 = phi i64 [ 0, %329 ], [ %336, %331 ]
  %335 = add nsw i64 %333, -1
  %336 = add nuw nsw i64 %334, 2
  %337 = shl i64 %334, 3
  %338 = add i64 %337, %46
  %339 = inttoptr i64 %338 to ptr
  %340 = load i64, ptr %339, align 8
  %341 = xor i64 %340, -2960836687051489901
  %342 = add i64 %330, %337
  %343 = inttoptr i64 %342 to ptr
  %344 = load i64, ptr %343, align 8
  %345 = xor i64 %344, %332
  %346 = zext i64 %341 to i128
  %347 = zext i64 %345 to i128
  %348 = mul nuw i128 %347, %346
  %349 = lshr i128 %348, 64
  %350 = xor i128 %349, %348
  %351 = trunc i128 %350 to i64
  %352 = icmp samesign ugt i64 %333, 1
  br i1 %352, label %331, label %296
353:
  %354 = phi ptr [ %320, %306 ], [ %252, %247 ]
  %355 = phi i64 [ %319, %306 ], [ %251, %247 ]
  %356 = phi i64 [ %318, %306 ], [ %250, %247 ]
  %357 = phi i64 [ %317, %306 ], [ %249, %247 ]
  %358 = phi i64 [ %316, %306 ], [ %203, %247 ]
  %359 = phi i64 [ %298, %306 ], [ %292, %247 ]
  %360 = phi i64 [ %315, %306 ], [ %291, %247 ]
  %361 = or i64 %360, 4294967296
  %362 = shl i64 64, %200
  %363 = add nsw i64 %362, -1
  %364 = sub nsw i64 64, %200
  %365 = lshr i64 %361, %364
  %366 = shl nsw i64 %365, 6
  %367 = lshr i64 %361, 32
  %368 = trunc nuw i64 %367 to i32
  %369 = insertelement <8 x i32> poison, i32 %368, i64 0
  %370 = shufflevector <8 x i32> %369, <8 x i32> poison, <8 x i32> zeroinitializer
  %371 = icmp sgt i64 %49, 3
  %372 = and i64 %49, 2
  %373 = icmp eq i64 %372, 0
  %374 = inttoptr i64 %46 to ptr
  %375 = icmp eq i64 %359, 0
  %376 = icmp sgt i64 %358, 0
  %377 = add nsw i64 %355, -4
  %378 = shl i64 %377, 2
  %379 = and i64 %378, -8
  %380 = shl i64 %377, 3
  %381 = add i64 %379, %356
  %382 = inttoptr i64 %381 to ptr
  %383 = add i64 %380, %356
  %384 = inttoptr i64 %383 to ptr
  br label %385
385:
  %386 = phi i64 [ %366, %353 ], [ %498, %496 ]
  %387 = add nsw i64 %386, %47
  %388 = inttoptr i64 %387 to ptr
  %389 = load <16 x i32>, ptr %388, align 64
  %390 = shufflevector <16 x i32> %389, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %391 = icmp eq <8 x i32> %390, %370
  %392 = bitcast <8 x i1> %391 to i8
  %393 = icmp eq i8 %392, 0
  br i1 %393, label %492, label %394
394:
  %395 = zext i8 %392 to i64
  br label %396
396:
  %397 = phi i64 [ %490, %488 ], [ %395, %394 ]
  %398 = tail call i64 @llvm.cttz.i64(i64 %397, i1 true)
  %399 = shl nuw nsw i64 %398, 3
  %400 = add i64 %399, %387
  %401 = inttoptr i64 %400 to ptr
  %402 = load i64, ptr %401, align 8
  %403 = and i64 %402, 4294967295
  %404 = add nsw i64 %403, -1
  %405 = mul nsw i64 %404, %41
  %406 = add nsw i64 %405, %48
  br i1 %371, label %407, label %464
407:
  br i1 %376, label %408, label %441
408:
  %409 = phi i64 [ %438, %408 ], [ 0, %407 ]
  %410 = phi i64 [ %439, %408 ], [ 0, %407 ]
  %411 = shl nsw i64 %410, 3
  %412 = add nsw i64 %411, %406
  %413 = add nsw i64 %411, %46
  %414 = inttoptr i64 %412 to ptr
  %415 = load <4 x i64>, ptr %414, align 8
  %416 = add i64 %412, 32
  %417 = inttoptr i64 %416 to ptr
  %418 = load <4 x i64>, ptr %417, align 8
  %419 = add i64 %412, 64
  %420 = inttoptr i64 %419 to ptr
  %421 = load <4 x i64>, ptr %420, align 8
  %422 = inttoptr i64 %413 to ptr
  %423 = load <4 x i64>, ptr %422, align 8
  %424 = add i64 %413, 32
  %425 = inttoptr i64 %424 to ptr
  %426 = load <4 x i64>, ptr %425, align 8
  %427 = add i64 %413, 64
  %428 = inttoptr i64 %427 to ptr
  %429 = load <4 x i64>, ptr %428, align 8
  %430 = icmp ne <4 x i64> %415, %423
  %431 = icmp ne <4 x i64> %418, %426
  %432 = or <4 x i1> %430, %431
  %433 = icmp ne <4 x i64> %421, %429
  %434 = or <4 x i1> %432, %433
  %435 = bitcast <4 x i1> %434 to i4
  %436 = icmp ne i4 %435, 0
  %437 = zext i1 %436 to i64
  %438 = or i64 %409, %437
  %439 = add nuw nsw i64 %410, 12
  %440 = icmp slt i64 %439, %358
  br i1 %440, label %408, label %441
441:
  %442 = phi i64 [ 0, %407 ], [ %438, %408 ]
  %443 = add nsw i64 %406, %357
  %444 = inttoptr i64 %443 to ptr
  %445 = load <4 x i64>, ptr %444, align 8
  %446 = add i64 %443, %379
  %447 = inttoptr i64 %446 to ptr
  %448 = load <4 x i64>, ptr %447, align 8
  %449 = add i64 %443, %380
  %450 = inttoptr i64 %449 to ptr
  %451 = load <4 x i64>, ptr %450, align 8
  %452 = load <4 x i64>, ptr %354, align 8
  %453 = load <4 x i64>, ptr %382, align 8
  %454 = load <4 x i64>, ptr %384, align 8
  %455 = icmp ne <4 x i64> %445, %452
  %456 = icmp ne <4 x i64> %448, %453
  %457 = or <4 x i1> %455, %456
  %458 = icmp ne <4 x i64> %451, %454
  %459 = or <4 x i1> %457, %458
  %460 = bitcast <4 x i1> %459 to i4
  %461 = icmp ne i4 %460, 0
  %462 = zext i1 %461 to i64
  %463 = or i64 %442, %462
  br label %485
464:
  br i1 %373, label %472, label %465
465:
  %466 = inttoptr i64 %406 to ptr
  %467 = load <2 x i64>, ptr %466, align 8
  %468 = load <2 x i64>, ptr %374, align 8
  %469 = icmp ne <2 x i64> %467, %468
  %470 = bitcast <2 x i1> %469 to i2
  %471 = zext i2 %470 to i64
  br label %472
472:
  %473 = phi i64 [ 16, %465 ], [ 0, %464 ]
  %474 = phi i64 [ %471, %465 ], [ 0, %464 ]
  br i1 %375, label %485, label %475
475:
  %476 = add i64 %473, %406
  %477 = inttoptr i64 %476 to ptr
  %478 = load i64, ptr %477, align 8
  %479 = add i64 %473, %46
  %480 = inttoptr i64 %479 to ptr
  %481 = load i64, ptr %480, align 8
  %482 = icmp ne i64 %478, %481
  %483 = zext i1 %482 to i64
  %484 = or i64 %474, %483
  br label %485
485:
  %486 = phi i64 [ %463, %441 ], [ %484, %475 ], [ %474, %472 ]
  %487 = icmp eq i64 %486, 0
  br i1 %487, label %61, label %488
488:
  %489 = add nsw i64 %397, -1
  %490 = and i64 %489, %397
  %491 = icmp eq i64 %490, 0
  br i1 %491, label %492, label %396
492:
  %493 = icmp eq <8 x i32> %390, zeroinitializer
  %494 = bitcast <8 x i1> %493 to i8
  %495 = icmp eq i8 %494, 0
  br i1 %495, label %496, label %61
496:
  %497 = add nsw i64 %386, 64
  %498 = and i64 %497, %363
  br label %385
499:
  %500 = phi i64 [ 0, %7 ], [ %24, %23 ]
  ret i64 %500
}
declare i64 @llvm.usub.sat.i64(i64, i64)
declare i64 @llvm.vector.reduce.add.v4i64(<4 x i64>)
