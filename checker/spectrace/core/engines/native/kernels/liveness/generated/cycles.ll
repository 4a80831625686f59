; made from 7bcf63bf04617725f37216881490cf6b184bfc85e3db188007371abca6adfba9
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
define i64 @components(ptr readonly %0, i64 %1, ptr readonly %2, i64 %3, ptr readonly %4, i64 %5, ptr readonly %6, i64 %7, i64 %8, ptr readonly %9, i64 %10, ptr %11, i64 %12, ptr %13, i64 %14, ptr writeonly %15, i64 %16, ptr %17, i64 %18, ptr %19, i64 %20, ptr %21, i64 %22, ptr %23, i64 %24, i64 %25, ptr readonly %26, i64 %27) nounwind {
  %29 = trunc i64 %25 to i32
  %30 = icmp sgt i64 %27, 0
  br i1 %30, label %347, label %31
31:
  store i64 0, ptr %15, align 8
  br label %438
32:
  store i64 0, ptr %15, align 8
  %33 = icmp eq i64 %8, 0
  %34 = icmp eq i64 %8, 1
  %35 = icmp eq i64 %5, 0
  %36 = icmp ult i64 %8, 2
  %37 = icmp ne i64 %8, -1
  br label %359
38:
  store i32 %368, ptr %19, align 4
  %39 = trunc i64 %361 to i32
  store i32 %39, ptr %21, align 4
  br i1 %33, label %389, label %377
40:
  %41 = phi i64 [ %338, %335 ], [ %329, %328 ]
  %42 = phi i64 [ %336, %335 ], [ %330, %328 ]
  %43 = phi i64 [ %337, %335 ], [ %333, %328 ]
  %44 = add nsw i64 %41, -1
  %45 = icmp slt i64 %41, 1
  %46 = select i1 %45, i64 %20, i64 0
  %47 = getelementptr i32, ptr %19, i64 %44
  %48 = getelementptr i32, ptr %47, i64 %46
  %49 = load i32, ptr %48, align 4
  %50 = sext i32 %49 to i64
  %51 = select i1 %45, i64 %24, i64 0
  %52 = getelementptr i64, ptr %23, i64 %44
  %53 = getelementptr i64, ptr %52, i64 %51
  %54 = load i64, ptr %53, align 8
  br i1 %34, label %56, label %55
55:
  br i1 %33, label %62, label %396
56:
  %57 = phi i64 [ 0, %40 ], [ %406, %396 ]
  %58 = phi i64 [ %50, %40 ], [ %404, %396 ]
  %59 = freeze i64 %58
  %60 = icmp slt i64 %59, -1
  %61 = select i1 %60, i64 %1, i64 0
  br label %62
62:
  %63 = phi i64 [ 0, %55 ], [ %59, %56 ]
  %64 = phi i64 [ 0, %55 ], [ %57, %56 ]
  %65 = phi i64 [ 0, %55 ], [ %61, %56 ]
  %66 = getelementptr i64, ptr %0, i64 %63
  %67 = getelementptr i8, ptr %66, i64 8
  %68 = getelementptr i64, ptr %67, i64 %65
  %69 = load i64, ptr %68, align 8
  %70 = icmp slt i32 %49, 0
  %71 = select i1 %70, i64 %12, i64 0
  %72 = getelementptr i32, ptr %11, i64 %71
  %73 = getelementptr i32, ptr %72, i64 %50
  %74 = load i32, ptr %73, align 4
  %75 = icmp slt i64 %54, %69
  br i1 %75, label %76, label %129
76:
  %77 = sext i32 %74 to i64
  %78 = getelementptr i32, ptr %6, i64 %64
  %79 = icmp slt i64 %64, 0
  %80 = select i1 %79, i64 %8, i64 0
  %81 = getelementptr i32, ptr %78, i64 %80
  br label %82
82:
  %83 = phi i64 [ %123, %121 ], [ %54, %76 ]
  %84 = phi i64 [ %122, %121 ], [ %77, %76 ]
  %85 = icmp slt i64 %83, 0
  %86 = select i1 %85, i64 %3, i64 0
  %87 = getelementptr i32, ptr %2, i64 %83
  %88 = getelementptr i32, ptr %87, i64 %86
  %89 = load i32, ptr %88, align 4
  %90 = sext i32 %89 to i64
  %91 = icmp slt i32 %89, 0
  %92 = select i1 %34, i1 true, i1 %91
  br i1 %92, label %407, label %93
93:
  %94 = mul nsw i64 %8, %90
  %95 = select i1 %85, i64 %5, i64 0
  %96 = getelementptr i32, ptr %4, i64 %83
  %97 = getelementptr i32, ptr %96, i64 %95
  %98 = load i32, ptr %97, align 4
  %99 = sext i32 %98 to i64
  %100 = icmp slt i32 %98, 0
  %101 = select i1 %100, i64 %7, i64 0
  %102 = add i64 %101, %99
  %103 = mul i64 %102, %8
  %104 = getelementptr i32, ptr %81, i64 %103
  %105 = load i32, ptr %104, align 4
  %106 = sext i32 %105 to i64
  %107 = add nsw i64 %94, %106
  br label %407
108:
  %109 = getelementptr i32, ptr %11, i64 %408
  %110 = load i32, ptr %109, align 4
  %111 = and i32 %110, 2147483647
  %112 = zext nneg i32 %111 to i64
  %113 = getelementptr i32, ptr %9, i64 %408
  %114 = load i32, ptr %113, align 4
  %115 = icmp eq i32 %114, %29
  %116 = select i1 %115, i64 0, i64 2147483647
  %117 = or i64 %116, %112
  %118 = icmp eq i64 %117, 0
  br i1 %118, label %125, label %119
119:
  %120 = tail call i64 @llvm.smin.i64(i64 %117, i64 %84)
  br label %121
121:
  %122 = phi i64 [ %120, %119 ], [ %84, %407 ]
  %123 = add i64 %83, 1
  %124 = icmp eq i64 %123, %69
  br i1 %124, label %125, label %82
125:
  %126 = phi i64 [ %69, %121 ], [ %83, %108 ]
  %127 = phi i64 [ %122, %121 ], [ %84, %108 ]
  %128 = trunc nsw i64 %127 to i32
  br label %129
129:
  %130 = phi i64 [ %54, %62 ], [ %126, %125 ]
  %131 = phi i32 [ %74, %62 ], [ %128, %125 ]
  %132 = phi i64 [ %50, %62 ], [ %408, %125 ]
  store i32 %131, ptr %73, align 4
  %133 = icmp slt i64 %130, %69
  br i1 %133, label %134, label %167
134:
  %135 = getelementptr i64, ptr %52, i64 %51
  store i64 %130, ptr %135, align 8
  %136 = icmp slt i64 %41, 0
  %137 = select i1 %136, i64 %20, i64 0
  %138 = getelementptr i32, ptr %19, i64 %41
  %139 = getelementptr i32, ptr %138, i64 %137
  %140 = trunc i64 %132 to i32
  store i32 %140, ptr %139, align 4
  %141 = select i1 %136, i64 %22, i64 0
  %142 = getelementptr i32, ptr %21, i64 %41
  %143 = getelementptr i32, ptr %142, i64 %141
  %144 = trunc i64 %43 to i32
  store i32 %144, ptr %143, align 4
  %145 = select i1 %34, i64 %132, i64 0
  br i1 %36, label %146, label %410
146:
  %147 = phi i64 [ %145, %134 ], [ %421, %413 ]
  %148 = freeze i64 %147
  %149 = icmp slt i64 %148, 0
  %150 = select i1 %149, i64 %1, i64 0
  %151 = icmp slt i64 %132, 0
  %152 = select i1 %151, i64 %12, i64 0
  br label %153
153:
  %154 = phi i64 [ %12, %410 ], [ %152, %146 ]
  %155 = phi i64 [ 0, %410 ], [ %148, %146 ]
  %156 = phi i64 [ 0, %410 ], [ %150, %146 ]
  %157 = getelementptr i64, ptr %0, i64 %155
  %158 = getelementptr i64, ptr %157, i64 %156
  %159 = load i64, ptr %158, align 8
  %160 = select i1 %136, i64 %24, i64 0
  %161 = getelementptr i64, ptr %23, i64 %41
  %162 = getelementptr i64, ptr %161, i64 %160
  store i64 %159, ptr %162, align 8
  %163 = getelementptr i32, ptr %11, i64 %132
  %164 = getelementptr i32, ptr %163, i64 %154
  store i32 %144, ptr %164, align 4
  %165 = add nsw i64 %43, 1
  %166 = add nsw i64 %41, 1
  br label %335
167:
  %168 = select i1 %45, i64 %22, i64 0
  %169 = getelementptr i32, ptr %21, i64 %44
  %170 = getelementptr i32, ptr %169, i64 %168
  %171 = load i32, ptr %170, align 4
  %172 = icmp eq i32 %171, %131
  br i1 %172, label %179, label %173
173:
  %174 = icmp slt i64 %42, 0
  %175 = select i1 %174, i64 %18, i64 0
  %176 = getelementptr i32, ptr %17, i64 %42
  %177 = getelementptr i32, ptr %176, i64 %175
  store i32 %49, ptr %177, align 4
  %178 = add nsw i64 %42, 1
  br label %335
179:
  %180 = icmp slt i64 %332, 0
  %181 = select i1 %180, i64 %14, i64 0
  %182 = getelementptr i32, ptr %13, i64 %332
  %183 = getelementptr i32, ptr %182, i64 %181
  store i32 %49, ptr %183, align 4
  %184 = add nsw i64 %332, 1
  %185 = icmp eq i64 %42, 0
  br i1 %185, label %229, label %186
186:
  %187 = icmp sgt i64 %42, 0
  %188 = select i1 %187, i64 0, i64 %18
  %189 = getelementptr i32, ptr %17, i64 %42
  %190 = getelementptr i8, ptr %189, i64 -4
  %191 = getelementptr i32, ptr %190, i64 %188
  %192 = load i32, ptr %191, align 4
  %193 = sext i32 %192 to i64
  %194 = icmp slt i32 %192, 0
  %195 = select i1 %194, i64 %12, i64 0
  %196 = getelementptr i32, ptr %11, i64 %195
  %197 = getelementptr i32, ptr %196, i64 %193
  %198 = load i32, ptr %197, align 4
  %199 = icmp slt i32 %198, %131
  br i1 %199, label %229, label %200
200:
  %201 = phi i64 [ %203, %215 ], [ %42, %186 ]
  %202 = phi i64 [ %213, %215 ], [ %184, %186 ]
  %203 = add nsw i64 %201, -1
  %204 = icmp sgt i64 %201, 0
  %205 = select i1 %204, i64 0, i64 %18
  %206 = getelementptr i32, ptr %17, i64 %203
  %207 = getelementptr i32, ptr %206, i64 %205
  %208 = load i32, ptr %207, align 4
  %209 = icmp slt i64 %202, 0
  %210 = select i1 %209, i64 %14, i64 0
  %211 = getelementptr i32, ptr %13, i64 %202
  %212 = getelementptr i32, ptr %211, i64 %210
  store i32 %208, ptr %212, align 4
  %213 = add nsw i64 %202, 1
  %214 = icmp eq i64 %203, 0
  br i1 %214, label %229, label %215
215:
  %216 = icmp slt i64 %201, 2
  %217 = select i1 %216, i64 %18, i64 0
  %218 = getelementptr i32, ptr %17, i64 %201
  %219 = getelementptr i8, ptr %218, i64 -8
  %220 = getelementptr i32, ptr %219, i64 %217
  %221 = load i32, ptr %220, align 4
  %222 = sext i32 %221 to i64
  %223 = icmp slt i32 %221, 0
  %224 = select i1 %223, i64 %12, i64 0
  %225 = getelementptr i32, ptr %11, i64 %224
  %226 = getelementptr i32, ptr %225, i64 %222
  %227 = load i32, ptr %226, align 4
  %228 = icmp slt i32 %227, %131
  br i1 %228, label %229, label %200
229:
  %230 = phi i64 [ %42, %186 ], [ 0, %179 ], [ %203, %215 ], [ 0, %200 ]
  %231 = phi i64 [ %184, %186 ], [ %184, %179 ], [ %213, %200 ], [ %213, %215 ]
  %232 = sub i64 %231, %332
  %233 = icmp slt i64 %232, 1
  br i1 %233, label %234, label %237
234:
  %235 = sub nsw i64 %43, %232
  %236 = add nsw i64 %334, -1
  br label %314
237:
  %238 = trunc i64 %334 to i32
  br label %422
239:
  %240 = sub nsw i64 %43, %232
  %241 = add nsw i64 %334, -1
  %242 = icmp eq i64 %232, 1
  br i1 %242, label %243, label %314
243:
  br i1 %35, label %322, label %244
244:
  br i1 %33, label %278, label %260
245:
  %246 = mul nsw i64 %8, %305
  %247 = select i1 %300, i64 %5, i64 0
  %248 = getelementptr i32, ptr %4, i64 %297
  %249 = getelementptr i32, ptr %248, i64 %247
  %250 = load i32, ptr %249, align 4
  %251 = sext i32 %250 to i64
  %252 = icmp slt i32 %250, 0
  %253 = select i1 %252, i64 %7, i64 0
  %254 = add i64 %253, %251
  %255 = mul i64 %254, %8
  %256 = getelementptr i32, ptr %293, i64 %255
  %257 = load i32, ptr %256, align 4
  %258 = sext i32 %257 to i64
  %259 = add nsw i64 %246, %258
  br label %308
260:
  %261 = sdiv i64 %50, %8
  %262 = srem i64 %50, %8
  %263 = xor i64 %262, %8
  %264 = icmp slt i64 %263, 0
  %265 = icmp ne i64 %262, 0
  %266 = and i1 %265, %264
  %267 = sext i1 %266 to i64
  %268 = add nsw i64 %261, %267
  %269 = freeze i64 %268
  %270 = select i1 %266, i64 %8, i64 0
  %271 = add i64 %270, %262
  %272 = icmp slt i64 %269, 0
  %273 = select i1 %272, i64 %1, i64 0
  %274 = getelementptr i64, ptr %0, i64 %269
  %275 = getelementptr i64, ptr %274, i64 %273
  %276 = icmp slt i64 %269, -1
  %277 = select i1 %276, i64 %1, i64 0
  br label %278
278:
  %279 = phi ptr [ %275, %260 ], [ %0, %244 ]
  %280 = phi ptr [ %274, %260 ], [ %0, %244 ]
  %281 = phi i64 [ %271, %260 ], [ 0, %244 ]
  %282 = phi i64 [ %277, %260 ], [ 0, %244 ]
  %283 = load i64, ptr %279, align 8
  %284 = getelementptr i8, ptr %280, i64 8
  %285 = getelementptr i64, ptr %284, i64 %282
  %286 = load i64, ptr %285, align 8
  %287 = sub i64 %286, %283
  %288 = icmp slt i64 %287, 1
  br i1 %288, label %322, label %289
289:
  %290 = getelementptr i32, ptr %6, i64 %281
  %291 = icmp slt i64 %281, 0
  %292 = select i1 %291, i64 %8, i64 0
  %293 = getelementptr i32, ptr %290, i64 %292
  br label %294
294:
  %295 = phi i1 [ false, %289 ], [ %311, %308 ]
  %296 = phi i64 [ %287, %289 ], [ %298, %308 ]
  %297 = phi i64 [ %283, %289 ], [ %299, %308 ]
  %298 = add nsw i64 %296, -1
  %299 = add i64 %297, 1
  %300 = icmp slt i64 %297, 0
  %301 = select i1 %300, i64 %3, i64 0
  %302 = getelementptr i32, ptr %2, i64 %297
  %303 = getelementptr i32, ptr %302, i64 %301
  %304 = load i32, ptr %303, align 4
  %305 = sext i32 %304 to i64
  %306 = icmp slt i32 %304, 0
  %307 = select i1 %34, i1 true, i1 %306
  br i1 %307, label %308, label %245
308:
  %309 = phi i64 [ %259, %245 ], [ %305, %294 ]
  %310 = icmp eq i64 %309, %50
  %311 = or i1 %295, %310
  %312 = icmp samesign ugt i64 %296, 1
  br i1 %312, label %294, label %313
313:
  br i1 %311, label %314, label %322
314:
  %315 = phi i64 [ %236, %234 ], [ %241, %313 ], [ %241, %239 ]
  %316 = phi i64 [ %235, %234 ], [ %240, %313 ], [ %240, %239 ]
  %317 = add nsw i64 %331, 1
  %318 = icmp slt i64 %331, -1
  %319 = select i1 %318, i64 %16, i64 0
  %320 = getelementptr i64, ptr %15, i64 %317
  %321 = getelementptr i64, ptr %320, i64 %319
  store i64 %231, ptr %321, align 8
  br label %322
322:
  %323 = phi i64 [ %315, %314 ], [ %241, %313 ], [ %241, %243 ], [ %241, %278 ]
  %324 = phi i64 [ %316, %314 ], [ %240, %313 ], [ %240, %243 ], [ %240, %278 ]
  %325 = phi i64 [ %317, %314 ], [ %331, %313 ], [ %331, %243 ], [ %331, %278 ]
  %326 = phi i64 [ %231, %314 ], [ %332, %313 ], [ %332, %243 ], [ %332, %278 ]
  %327 = icmp eq i64 %44, 0
  br i1 %327, label %340, label %328
328:
  %329 = phi i64 [ 1, %389 ], [ %44, %322 ]
  %330 = phi i64 [ %364, %389 ], [ %230, %322 ]
  %331 = phi i64 [ %363, %389 ], [ %325, %322 ]
  %332 = phi i64 [ %362, %389 ], [ %326, %322 ]
  %333 = phi i64 [ %395, %389 ], [ %324, %322 ]
  %334 = phi i64 [ %360, %389 ], [ %323, %322 ]
  br label %40
335:
  %336 = phi i64 [ %42, %153 ], [ %178, %173 ]
  %337 = phi i64 [ %165, %153 ], [ %43, %173 ]
  %338 = phi i64 [ %166, %153 ], [ %44, %173 ]
  %339 = icmp eq i64 %338, 0
  br i1 %339, label %340, label %40
340:
  %341 = phi i64 [ %364, %359 ], [ %336, %335 ], [ %230, %322 ]
  %342 = phi i64 [ %363, %359 ], [ %331, %335 ], [ %325, %322 ]
  %343 = phi i64 [ %362, %359 ], [ %332, %335 ], [ %326, %322 ]
  %344 = phi i64 [ %361, %359 ], [ %337, %335 ], [ %324, %322 ]
  %345 = phi i64 [ %360, %359 ], [ %334, %335 ], [ %323, %322 ]
  %346 = icmp eq i64 %369, %27
  br i1 %346, label %438, label %359
347:
  %348 = phi i64 [ %352, %347 ], [ 0, %28 ]
  %349 = shl i64 %348, 2
  %350 = getelementptr i8, ptr %26, i64 %349
  %351 = load i32, ptr %350, align 4
  %352 = add nuw nsw i64 %348, 1
  %353 = sext i32 %351 to i64
  %354 = icmp slt i32 %351, 0
  %355 = select i1 %354, i64 %12, i64 0
  %356 = getelementptr i32, ptr %11, i64 %353
  %357 = getelementptr i32, ptr %356, i64 %355
  store i32 0, ptr %357, align 4
  %358 = icmp eq i64 %352, %27
  br i1 %358, label %32, label %347
359:
  %360 = phi i64 [ %10, %32 ], [ %345, %340 ]
  %361 = phi i64 [ 1, %32 ], [ %344, %340 ]
  %362 = phi i64 [ 0, %32 ], [ %343, %340 ]
  %363 = phi i64 [ 0, %32 ], [ %342, %340 ]
  %364 = phi i64 [ 0, %32 ], [ %341, %340 ]
  %365 = phi i64 [ 0, %32 ], [ %369, %340 ]
  %366 = shl i64 %365, 2
  %367 = getelementptr i8, ptr %26, i64 %366
  %368 = load i32, ptr %367, align 4
  %369 = add nuw nsw i64 %365, 1
  %370 = sext i32 %368 to i64
  %371 = icmp slt i32 %368, 0
  %372 = select i1 %371, i64 %12, i64 0
  %373 = getelementptr i32, ptr %11, i64 %372
  %374 = getelementptr i32, ptr %373, i64 %370
  %375 = load i32, ptr %374, align 4
  %376 = icmp eq i32 %375, 0
  br i1 %376, label %38, label %340
377:
  %378 = sdiv i64 %370, %8
  %379 = srem i64 %370, %8
  %380 = xor i64 %379, %8
  %381 = icmp slt i64 %380, 0
  %382 = icmp ne i64 %379, 0
  %383 = and i1 %382, %381
  %384 = sext i1 %383 to i64
  %385 = add nsw i64 %378, %384
  %386 = freeze i64 %385
  %387 = icmp slt i64 %386, 0
  %388 = select i1 %387, i64 %1, i64 0
  br label %389
389:
  %390 = phi i64 [ 0, %38 ], [ %386, %377 ]
  %391 = phi i64 [ 0, %38 ], [ %388, %377 ]
  %392 = getelementptr i64, ptr %0, i64 %390
  %393 = getelementptr i64, ptr %392, i64 %391
  %394 = load i64, ptr %393, align 8
  store i64 %394, ptr %23, align 8
  store i32 %39, ptr %374, align 4
  %395 = add nsw i64 %361, 1
  br label %328
396:
  %397 = sdiv i64 %50, %8
  %398 = srem i64 %50, %8
  %399 = xor i64 %398, %8
  %400 = icmp slt i64 %399, 0
  %401 = icmp ne i64 %398, 0
  %402 = and i1 %401, %400
  %403 = sext i1 %402 to i64
  %404 = add nsw i64 %397, %403
  %405 = select i1 %402, i64 %8, i64 0
  %406 = add i64 %405, %398
  br label %56
407:
  %408 = phi i64 [ %107, %93 ], [ %90, %82 ]
  %409 = icmp sgt i64 %408, -1
  br i1 %409, label %108, label %121
410:
  %411 = icmp ne i64 %132, -9223372036854775808
  %412 = or i1 %37, %411
  br i1 %412, label %413, label %153
413:
  %414 = sdiv i64 %132, %8
  %415 = srem i64 %132, %8
  %416 = xor i64 %415, %8
  %417 = icmp slt i64 %416, 0
  %418 = icmp ne i64 %415, 0
  %419 = and i1 %418, %417
  %420 = sext i1 %419 to i64
  %421 = add nsw i64 %414, %420
  br label %146
422:
  %423 = phi i64 [ %232, %237 ], [ %425, %422 ]
  %424 = phi i64 [ %332, %237 ], [ %426, %422 ]
  %425 = add nsw i64 %423, -1
  %426 = add i64 %424, 1
  %427 = icmp slt i64 %424, 0
  %428 = select i1 %427, i64 %14, i64 0
  %429 = getelementptr i32, ptr %13, i64 %424
  %430 = getelementptr i32, ptr %429, i64 %428
  %431 = load i32, ptr %430, align 4
  %432 = sext i32 %431 to i64
  %433 = icmp slt i32 %431, 0
  %434 = select i1 %433, i64 %12, i64 0
  %435 = getelementptr i32, ptr %11, i64 %434
  %436 = getelementptr i32, ptr %435, i64 %432
  store i32 %238, ptr %436, align 4
  %437 = icmp samesign ugt i64 %423, 1
  br i1 %437, label %422, label %239
438:
  %439 = phi i64 [ 0, %31 ], [ %342, %340 ]
  ret i64 %439
}
define internal fastcc void @0(ptr noalias nonnull writeonly %0, ptr readonly %1, ptr readonly %2, i64 %3) nounwind {
  %5 = getelementptr i8, ptr %1, i64 64
  %6 = load i64, ptr %5, align 8
  %7 = load i64, ptr %1, align 8
  %8 = shl nsw i64 %3, 3
  %9 = mul i64 %8, %7
  %10 = add nsw i64 %9, %6
  %11 = getelementptr i8, ptr %2, i64 8
  %12 = load i64, ptr %11, align 8
  %13 = icmp sgt i64 %7, 3
  br i1 %13, label %14, label %25
14:
  %15 = phi i64 [ %22, %14 ], [ 0, %4 ]
  %16 = shl nsw i64 %15, 3
  %17 = add nsw i64 %16, %10
  %18 = add nsw i64 %16, %12
  %19 = inttoptr i64 %17 to ptr
  %20 = load <4 x i64>, ptr %19, align 8
  %21 = inttoptr i64 %18 to ptr
  store <4 x i64> %20, ptr %21, align 8
  %22 = add nuw nsw i64 %15, 4
  %23 = add nuw nsw i64 %15, 8
  %24 = icmp sgt i64 %23, %7
  br i1 %24, label %25, label %14
25:
  %26 = phi i64 [ 0, %4 ], [ %22, %14 ]
  %27 = and i64 %7, 2
  %28 = icmp eq i64 %27, 0
  br i1 %28, label %37, label %29
29:
  %30 = shl nsw i64 %26, 3
  %31 = add nsw i64 %30, %10
  %32 = add nsw i64 %30, %12
  %33 = inttoptr i64 %31 to ptr
  %34 = load <2 x i64>, ptr %33, align 8
  %35 = inttoptr i64 %32 to ptr
  store <2 x i64> %34, ptr %35, align 8
  %36 = add nsw i64 %26, 2
  br label %37
37:
  %38 = phi i64 [ %36, %29 ], [ %26, %25 ]
  %39 = and i64 %7, 1
  %40 = icmp eq i64 %39, 0
  br i1 %40, label %301, label %41
41:
  %42 = shl i64 %38, 3
  %43 = add i64 %42, %10
  %44 = inttoptr i64 %43 to ptr
  %45 = load i64, ptr %44, align 8
  %46 = add i64 %42, %12
  %47 = inttoptr i64 %46 to ptr
  store i64 %45, ptr %47, align 8
  br label %301
48:
  %49 = load i64, ptr %1, align 8
  %50 = getelementptr i8, ptr %2, i64 136
  %51 = load i64, ptr %50, align 8
  %52 = shl nsw i64 %49, 3
  %53 = add nsw i64 %51, %52
  %54 = load i64, ptr %11, align 8
  %55 = getelementptr i8, ptr %2, i64 128
  %56 = load i64, ptr %55, align 8
  %57 = inttoptr i64 %318 to ptr
  %58 = tail call i64 %57(i64 %54, i64 %51, i64 %56)
  %59 = icmp slt i64 %316, 1
  br i1 %59, label %300, label %60
60:
  %61 = getelementptr i8, ptr %2, i64 48
  %62 = icmp sgt i64 %49, 3
  %63 = and i64 %49, 2
  %64 = icmp eq i64 %63, 0
  %65 = and i64 %49, 1
  %66 = icmp eq i64 %65, 0
  %67 = tail call i64 @llvm.usub.sat.i64(i64 %49, i64 12)
  %68 = icmp sgt i64 %67, 0
  %69 = shl nsw i64 %67, 3
  %70 = sub nsw i64 %49, %67
  %71 = add nsw i64 %70, -4
  %72 = shl i64 %71, 2
  %73 = and i64 %72, -8
  %74 = shl i64 %71, 3
  %75 = inttoptr i64 %53 to ptr
  %76 = inttoptr i64 %51 to ptr
  %77 = add nsw i64 %53, %69
  %78 = add nsw i64 %69, %51
  %79 = inttoptr i64 %77 to ptr
  %80 = add i64 %73, %77
  %81 = inttoptr i64 %80 to ptr
  %82 = add i64 %74, %77
  %83 = inttoptr i64 %82 to ptr
  %84 = inttoptr i64 %78 to ptr
  %85 = add i64 %73, %78
  %86 = inttoptr i64 %85 to ptr
  %87 = add i64 %74, %78
  %88 = inttoptr i64 %87 to ptr
  br label %286
89:
  br i1 %68, label %90, label %123
90:
  %91 = phi i64 [ %121, %90 ], [ 0, %89 ]
  %92 = phi i64 [ %120, %90 ], [ 0, %89 ]
  %93 = shl nsw i64 %91, 3
  %94 = add nsw i64 %93, %292
  %95 = add nsw i64 %93, %293
  %96 = inttoptr i64 %94 to ptr
  %97 = load <4 x i64>, ptr %96, align 8
  %98 = add i64 %94, 32
  %99 = inttoptr i64 %98 to ptr
  %100 = load <4 x i64>, ptr %99, align 8
  %101 = add i64 %94, 64
  %102 = inttoptr i64 %101 to ptr
  %103 = load <4 x i64>, ptr %102, align 8
  %104 = inttoptr i64 %95 to ptr
  %105 = load <4 x i64>, ptr %104, align 8
  %106 = add i64 %95, 32
  %107 = inttoptr i64 %106 to ptr
  %108 = load <4 x i64>, ptr %107, align 8
  %109 = add i64 %95, 64
  %110 = inttoptr i64 %109 to ptr
  %111 = load <4 x i64>, ptr %110, align 8
  %112 = icmp ne <4 x i64> %97, %105
  %113 = icmp ne <4 x i64> %100, %108
  %114 = or <4 x i1> %112, %113
  %115 = icmp ne <4 x i64> %103, %111
  %116 = or <4 x i1> %114, %115
  %117 = bitcast <4 x i1> %116 to i4
  %118 = icmp ne i4 %117, 0
  %119 = zext i1 %118 to i64
  %120 = or i64 %92, %119
  %121 = add nuw nsw i64 %91, 12
  %122 = icmp slt i64 %121, %67
  br i1 %122, label %90, label %123
123:
  %124 = phi i64 [ 0, %89 ], [ %120, %90 ]
  %125 = add nsw i64 %292, %69
  %126 = add nsw i64 %293, %69
  %127 = inttoptr i64 %125 to ptr
  %128 = load <4 x i64>, ptr %127, align 8
  %129 = add i64 %125, %73
  %130 = inttoptr i64 %129 to ptr
  %131 = load <4 x i64>, ptr %130, align 8
  %132 = add i64 %125, %74
  %133 = inttoptr i64 %132 to ptr
  %134 = load <4 x i64>, ptr %133, align 8
  %135 = inttoptr i64 %126 to ptr
  %136 = load <4 x i64>, ptr %135, align 8
  %137 = add i64 %126, %73
  %138 = inttoptr i64 %137 to ptr
  %139 = load <4 x i64>, ptr %138, align 8
  %140 = add i64 %126, %74
  %141 = inttoptr i64 %140 to ptr
  %142 = load <4 x i64>, ptr %141, align 8
  %143 = icmp ne <4 x i64> %128, %136
  %144 = icmp ne <4 x i64> %131, %139
  %145 = or <4 x i1> %143, %144
  %146 = icmp ne <4 x i64> %134, %142
  %147 = or <4 x i1> %145, %146
  %148 = bitcast <4 x i1> %147 to i4
  %149 = icmp ne i4 %148, 0
  %150 = zext i1 %149 to i64
  %151 = or i64 %124, %150
  br label %294
152:
  br i1 %64, label %161, label %153
153:
  %154 = inttoptr i64 %292 to ptr
  %155 = load <2 x i64>, ptr %154, align 8
  %156 = inttoptr i64 %293 to ptr
  %157 = load <2 x i64>, ptr %156, align 8
  %158 = icmp ne <2 x i64> %155, %157
  %159 = bitcast <2 x i1> %158 to i2
  %160 = zext i2 %159 to i64
  br label %161
161:
  %162 = phi i64 [ 16, %153 ], [ 0, %152 ]
  %163 = phi i64 [ %160, %153 ], [ 0, %152 ]
  br i1 %66, label %294, label %164
164:
  %165 = add i64 %162, %292
  %166 = inttoptr i64 %165 to ptr
  %167 = load i64, ptr %166, align 8
  %168 = add i64 %162, %293
  %169 = inttoptr i64 %168 to ptr
  %170 = load i64, ptr %169, align 8
  %171 = icmp ne i64 %167, %170
  %172 = zext i1 %171 to i64
  %173 = or i64 %163, %172
  br label %294
174:
  %175 = load i64, ptr %317, align 8
  %176 = load i64, ptr %55, align 8
  %177 = inttoptr i64 %175 to ptr
  %178 = tail call i64 %177(i64 %292, i64 %53, i64 %176)
  br i1 %62, label %179, label %230
179:
  br i1 %68, label %180, label %213
180:
  %181 = phi i64 [ %211, %180 ], [ 0, %179 ]
  %182 = phi i64 [ %210, %180 ], [ 0, %179 ]
  %183 = shl nsw i64 %181, 3
  %184 = add nsw i64 %183, %53
  %185 = add nsw i64 %183, %51
  %186 = inttoptr i64 %184 to ptr
  %187 = load <4 x i64>, ptr %186, align 8
  %188 = add i64 %184, 32
  %189 = inttoptr i64 %188 to ptr
  %190 = load <4 x i64>, ptr %189, align 8
  %191 = add i64 %184, 64
  %192 = inttoptr i64 %191 to ptr
  %193 = load <4 x i64>, ptr %192, align 8
  %194 = inttoptr i64 %185 to ptr
  %195 = load <4 x i64>, ptr %194, align 8
  %196 = add i64 %185, 32
  %197 = inttoptr i64 %196 to ptr
  %198 = load <4 x i64>, ptr %197, align 8
  %199 = add i64 %185, 64
  %200 = inttoptr i64 %199 to ptr
  %201 = load <4 x i64>, ptr %200, align 8
  %202 = icmp ne <4 x i64> %187, %195
  %203 = icmp ne <4 x i64> %190, %198
  %204 = or <4 x i1> %202, %203
  %205 = icmp ne <4 x i64> %193, %201
  %206 = or <4 x i1> %204, %205
  %207 = bitcast <4 x i1> %206 to i4
  %208 = icmp ne i4 %207, 0
  %209 = zext i1 %208 to i64
  %210 = or i64 %182, %209
  %211 = add nuw nsw i64 %181, 12
  %212 = icmp slt i64 %211, %67
  br i1 %212, label %180, label %213
213:
  %214 = phi i64 [ 0, %179 ], [ %210, %180 ]
  %215 = load <4 x i64>, ptr %79, align 8
  %216 = load <4 x i64>, ptr %81, align 8
  %217 = load <4 x i64>, ptr %83, align 8
  %218 = load <4 x i64>, ptr %84, align 8
  %219 = load <4 x i64>, ptr %86, align 8
  %220 = load <4 x i64>, ptr %88, align 8
  %221 = icmp ne <4 x i64> %215, %218
  %222 = icmp ne <4 x i64> %216, %219
  %223 = or <4 x i1> %221, %222
  %224 = icmp ne <4 x i64> %217, %220
  %225 = or <4 x i1> %223, %224
  %226 = bitcast <4 x i1> %225 to i4
  %227 = icmp ne i4 %226, 0
  %228 = zext i1 %227 to i64
  %229 = or i64 %214, %228
  br label %297
230:
  br i1 %64, label %237, label %231
231:
  %232 = load <2 x i64>, ptr %75, align 8
  %233 = load <2 x i64>, ptr %76, align 8
  %234 = icmp ne <2 x i64> %232, %233
  %235 = bitcast <2 x i1> %234 to i2
  %236 = zext i2 %235 to i64
  br label %237
237:
  %238 = phi i64 [ 16, %231 ], [ 0, %230 ]
  %239 = phi i64 [ %236, %231 ], [ 0, %230 ]
  br i1 %66, label %297, label %240
240:
  %241 = add i64 %238, %53
  %242 = inttoptr i64 %241 to ptr
  %243 = load i64, ptr %242, align 8
  %244 = add i64 %238, %51
  %245 = inttoptr i64 %244 to ptr
  %246 = load i64, ptr %245, align 8
  %247 = icmp ne i64 %243, %246
  %248 = zext i1 %247 to i64
  %249 = or i64 %239, %248
  br label %297
250:
  %251 = load i64, ptr %11, align 8
  br label %252
252:
  %253 = phi i64 [ %251, %250 ], [ %53, %297 ]
  br i1 %62, label %254, label %265
254:
  %255 = phi i64 [ %262, %254 ], [ 0, %252 ]
  %256 = shl nsw i64 %255, 3
  %257 = add nsw i64 %256, %253
  %258 = add nsw i64 %256, %292
  %259 = inttoptr i64 %257 to ptr
  %260 = load <4 x i64>, ptr %259, align 8
  %261 = inttoptr i64 %258 to ptr
  store <4 x i64> %260, ptr %261, align 8
  %262 = add nuw nsw i64 %255, 4
  %263 = add nuw nsw i64 %255, 8
  %264 = icmp sgt i64 %263, %49
  br i1 %264, label %265, label %254
265:
  %266 = phi i64 [ 0, %252 ], [ %262, %254 ]
  br i1 %64, label %275, label %267
267:
  %268 = shl nsw i64 %266, 3
  %269 = add nsw i64 %268, %253
  %270 = add nsw i64 %268, %292
  %271 = inttoptr i64 %269 to ptr
  %272 = load <2 x i64>, ptr %271, align 8
  %273 = inttoptr i64 %270 to ptr
  store <2 x i64> %272, ptr %273, align 8
  %274 = add nsw i64 %266, 2
  br label %275
275:
  %276 = phi i64 [ %274, %267 ], [ %266, %265 ]
  br i1 %66, label %284, label %277
277:
  %278 = shl i64 %276, 3
  %279 = add i64 %278, %253
  %280 = inttoptr i64 %279 to ptr
  %281 = load i64, ptr %280, align 8
  %282 = add i64 %278, %292
  %283 = inttoptr i64 %282 to ptr
  store i64 %281, ptr %283, align 8
  br label %284
284:
  %285 = icmp eq i64 %288, %316
  br i1 %285, label %300, label %286
286:
  %287 = phi i64 [ 0, %60 ], [ %288, %284 ]
  %288 = add nuw nsw i64 %287, 1
  %289 = load i64, ptr %61, align 8
  %290 = shl i64 %287, 3
  %291 = mul i64 %290, %289
  %292 = add nsw i64 %291, %307
  %293 = load i64, ptr %11, align 8
  br i1 %62, label %89, label %152
294:
  %295 = phi i64 [ %151, %123 ], [ %173, %164 ], [ %163, %161 ]
  %296 = icmp eq i64 %295, 0
  br i1 %296, label %284, label %174
297:
  %298 = phi i64 [ %229, %213 ], [ %249, %240 ], [ %239, %237 ]
  %299 = icmp eq i64 %298, 0
  br i1 %299, label %250, label %252
300:
  store i64 %316, ptr %0, align 8
  ret void
301:
  %302 = getelementptr i8, ptr %2, i64 40
  %303 = load i64, ptr %302, align 8
  %304 = add i64 %303, 8
  %305 = inttoptr i64 %304 to ptr
  store i64 0, ptr %305, align 8
  %306 = getelementptr i8, ptr %2, i64 16
  %307 = load i64, ptr %306, align 8
  %308 = getelementptr i8, ptr %2, i64 24
  %309 = load i64, ptr %308, align 8
  %310 = load i64, ptr %2, align 8
  %311 = load i64, ptr %11, align 8
  %312 = getelementptr i8, ptr %2, i64 32
  %313 = load i64, ptr %312, align 8
  %314 = load i64, ptr %302, align 8
  %315 = inttoptr i64 %310 to ptr
  %316 = tail call i64 %315(i64 %311, i64 %307, i64 %309, i64 %313, i64 %314)
  %317 = getelementptr i8, ptr %2, i64 120
  %318 = load i64, ptr %317, align 8
  %319 = icmp eq i64 %318, 0
  %320 = icmp sgt i64 %316, %309
  %321 = select i1 %319, i1 true, i1 %320
  br i1 %321, label %300, label %48
}
define i64 @mark_fair(ptr readonly %0, i64 %1, ptr readonly %2, i64 %3, ptr readonly %4, i64 %5, ptr readonly %6, i64 %7, i64 %8, ptr %9, i64 %10, ptr readonly %11, i64 %12, ptr readonly %13, i64 %14, ptr readonly %15, i64 %16, ptr readonly %17, i64 %18, ptr readonly %19, i64 %20, ptr readonly %21, i64 %22, i64 %23, ptr readonly %24, i64 %25, i64 %26, ptr %27, i64 %28, i64 %29, ptr readonly %30, i64 %31, i64 %32, ptr readonly %33, i64 %34, i64 %35, i64 %36, ptr %37, i64 %38, i64 %39, ptr %40, i64 %41, i64 %42, ptr %43, i64 %44, ptr %45, i64 %46, i64 %47, ptr %48, i64 %49, i64 %50, i64 %51, ptr writeonly %52, i64 %53, ptr %54, i64 %55) nounwind {
  %57 = alloca i64, align 8
  %58 = alloca i64, align 8
  %59 = trunc i64 %51 to i32
  %60 = load i64, ptr %54, align 8
  %61 = sub i64 %50, %60
  %62 = icmp slt i64 %61, 1
  br i1 %62, label %1567, label %63
63:
  %64 = getelementptr i8, ptr %54, i64 40
  %65 = icmp sgt i64 %39, 1
  %66 = icmp slt i64 %47, 1
  %67 = icmp slt i64 %32, 0
  %68 = select i1 %67, i64 %47, i64 0
  %69 = add i64 %68, %32
  %70 = icmp slt i64 %69, 0
  %71 = icmp slt i64 %69, %47
  %72 = getelementptr i32, ptr %45, i64 %47
  %73 = shl i64 %47, 3
  %74 = getelementptr i8, ptr %45, i64 %73
  %75 = icmp sgt i64 %28, 0
  %76 = getelementptr i8, ptr %37, i64 %32
  %77 = select i1 %67, i64 %39, i64 0
  %78 = getelementptr i8, ptr %76, i64 %77
  %79 = icmp slt i64 %32, 1
  %80 = add i64 %77, %32
  %81 = getelementptr i8, ptr %37, i64 %80
  %82 = icmp eq i64 %8, 0
  %83 = icmp eq i64 %8, 1
  %84 = add nsw i64 %41, -1
  %85 = icmp slt i64 %28, 1
  %86 = getelementptr i8, ptr %54, i64 56
  %87 = getelementptr i8, ptr %17, i64 392
  %88 = getelementptr i8, ptr %19, i64 24
  %89 = add nsw i64 %39, -1
  %90 = icmp eq i64 %39, 2
  %91 = getelementptr i8, ptr %19, i64 48
  %92 = getelementptr i8, ptr %19, i64 16
  %93 = getelementptr i8, ptr %19, i64 8
  %94 = getelementptr i8, ptr %19, i64 56
  %95 = getelementptr i8, ptr %19, i64 64
  %96 = icmp slt i64 %23, 1
  %97 = add nsw i64 %25, -1
  %98 = icmp ne i64 %26, 0
  %99 = getelementptr i8, ptr %54, i64 64
  %100 = getelementptr i8, ptr %54, i64 48
  %101 = getelementptr i8, ptr %54, i64 32
  br label %1469
102:
  br i1 %1525, label %103, label %1467
103:
  %104 = load i64, ptr %64, align 8
  %105 = add nsw i64 %104, 1
  store i64 %105, ptr %64, align 8
  br i1 %65, label %106, label %592
106:
  br i1 %66, label %401, label %402
107:
  br i1 %79, label %108, label %432
108:
  %109 = load i32, ptr %1492, align 4
  %110 = sext i32 %109 to i64
  %111 = icmp slt i32 %109, 0
  %112 = select i1 %111, i64 %38, i64 0
  %113 = add i64 %112, %110
  %114 = mul i64 %113, %39
  %115 = getelementptr i8, ptr %81, i64 %114
  store i8 1, ptr %115, align 1
  %116 = load i32, ptr %1492, align 4
  store i32 %116, ptr %43, align 4
  %117 = icmp sgt i64 %398, 16
  %118 = icmp slt i64 %398, 1
  %119 = icmp slt i64 %398, 2
  br label %120
120:
  %121 = phi i64 [ %28, %108 ], [ %364, %363 ]
  %122 = phi i64 [ 0, %108 ], [ %127, %363 ]
  %123 = phi i64 [ 1, %108 ], [ %365, %363 ]
  %124 = getelementptr i32, ptr %43, i64 %122
  %125 = load i32, ptr %124, align 4
  %126 = sext i32 %125 to i64
  %127 = add nuw nsw i64 %122, 1
  br i1 %82, label %467, label %445
128:
  %129 = getelementptr i32, ptr %9, i64 %534
  %130 = load i32, ptr %129, align 4
  %131 = load i32, ptr %482, align 4
  %132 = icmp eq i32 %130, %131
  br i1 %132, label %133, label %392
133:
  %134 = getelementptr i32, ptr %11, i64 %534
  %135 = load i32, ptr %134, align 4
  %136 = load i32, ptr %484, align 4
  %137 = icmp eq i32 %135, %136
  br i1 %137, label %138, label %392
138:
  %139 = select i1 %498, i64 %5, i64 0
  %140 = getelementptr i32, ptr %4, i64 %493
  %141 = getelementptr i32, ptr %140, i64 %139
  %142 = load i32, ptr %141, align 4
  %143 = mul i64 %534, %39
  %144 = getelementptr i8, ptr %37, i64 %143
  %145 = getelementptr i8, ptr %144, i64 %80
  %146 = load i8, ptr %145, align 1
  %147 = icmp eq i8 %146, 0
  br i1 %147, label %148, label %163
148:
  br i1 %79, label %156, label %149
149:
  %150 = sext i32 %142 to i64
  %151 = icmp slt i32 %142, 0
  %152 = select i1 %151, i64 %31, i64 0
  %153 = add i64 %152, %150
  %154 = mul i64 %153, %32
  %155 = getelementptr i32, ptr %30, i64 %154
  br label %536
156:
  store i8 1, ptr %145, align 1
  %157 = icmp slt i64 %490, 0
  %158 = select i1 %157, i64 %44, i64 0
  %159 = getelementptr i32, ptr %43, i64 %490
  %160 = getelementptr i32, ptr %159, i64 %158
  %161 = trunc i64 %534 to i32
  store i32 %161, ptr %160, align 4
  %162 = add nsw i64 %490, 1
  br label %392
163:
  %164 = icmp sgt i64 %491, %36
  br i1 %164, label %165, label %392
165:
  br i1 %79, label %173, label %166
166:
  %167 = sext i32 %142 to i64
  %168 = icmp slt i32 %142, 0
  %169 = select i1 %168, i64 %31, i64 0
  %170 = add i64 %169, %167
  %171 = mul i64 %170, %32
  %172 = getelementptr i32, ptr %30, i64 %171
  br label %549
173:
  br i1 %117, label %174, label %175
174:
  br label %245
175:
  br i1 %118, label %176, label %187
176:
  %177 = phi i64 [ 0, %175 ], [ %196, %187 ]
  %178 = mul i64 %177, -7046029254386353131
  %179 = lshr i64 %178, 40
  %180 = and i64 %179, %84
  %181 = mul i64 %180, %42
  %182 = getelementptr i64, ptr %40, i64 %181
  %183 = load i64, ptr %182, align 8
  %184 = icmp eq i64 %183, %105
  br i1 %184, label %198, label %185
185:
  store i64 %105, ptr %182, align 8
  %186 = getelementptr i8, ptr %182, i64 8
  store i64 %177, ptr %186, align 8
  br label %202
187:
  %188 = phi i64 [ %196, %187 ], [ 0, %175 ]
  %189 = phi i64 [ %193, %187 ], [ 0, %175 ]
  %190 = shl i64 %189, 2
  %191 = getelementptr i8, ptr %400, i64 %190
  %192 = load i32, ptr %191, align 4
  %193 = add nuw nsw i64 %189, 1
  %194 = sext i32 %192 to i64
  %195 = shl i64 %188, 4
  %196 = or i64 %195, %194
  %197 = icmp eq i64 %398, %193
  br i1 %197, label %176, label %187
198:
  %199 = getelementptr i8, ptr %182, i64 8
  %200 = load i64, ptr %199, align 8
  %201 = icmp eq i64 %200, %177
  store i64 %177, ptr %199, align 8
  br i1 %201, label %392, label %202
202:
  br i1 %118, label %252, label %174
203:
  br i1 %119, label %252, label %204
204:
  %205 = phi i64 [ %243, %242 ], [ 0, %203 ]
  %206 = phi i64 [ %207, %242 ], [ 1, %203 ]
  %207 = add nuw i64 %206, 1
  %208 = getelementptr i32, ptr %72, i64 %206
  %209 = getelementptr i8, ptr %208, i64 -4
  %210 = load i32, ptr %209, align 4
  %211 = load i32, ptr %208, align 4
  %212 = icmp sgt i32 %210, %211
  br i1 %212, label %213, label %242
213:
  %214 = phi i64 [ %232, %234 ], [ %205, %204 ]
  %215 = phi i64 [ %221, %234 ], [ %206, %204 ]
  %216 = icmp slt i64 %215, 0
  %217 = select i1 %216, i64 %47, i64 0
  %218 = getelementptr i32, ptr %72, i64 %215
  %219 = getelementptr i32, ptr %218, i64 %217
  %220 = load i32, ptr %219, align 4
  %221 = add nsw i64 %215, -1
  %222 = icmp sgt i64 %215, 0
  %223 = select i1 %222, i64 0, i64 %47
  %224 = getelementptr i32, ptr %72, i64 %221
  %225 = getelementptr i32, ptr %224, i64 %223
  %226 = load i32, ptr %225, align 4
  store i32 %220, ptr %225, align 4
  store i32 %226, ptr %219, align 4
  %227 = icmp slt i64 %214, 0
  %228 = select i1 %227, i64 %47, i64 0
  %229 = getelementptr i32, ptr %74, i64 %214
  %230 = getelementptr i32, ptr %229, i64 %228
  %231 = trunc i64 %221 to i32
  store i32 %231, ptr %230, align 4
  %232 = add nsw i64 %214, 1
  %233 = icmp eq i64 %221, 0
  br i1 %233, label %242, label %234
234:
  %235 = icmp slt i64 %215, 2
  %236 = select i1 %235, i64 %47, i64 0
  %237 = getelementptr i8, ptr %218, i64 -8
  %238 = getelementptr i32, ptr %237, i64 %236
  %239 = load i32, ptr %238, align 4
  %240 = load i32, ptr %225, align 4
  %241 = icmp sgt i32 %239, %240
  br i1 %241, label %213, label %242
242:
  %243 = phi i64 [ %205, %204 ], [ %232, %213 ], [ %232, %234 ]
  %244 = icmp eq i64 %207, %399
  br i1 %244, label %252, label %204
245:
  %246 = phi i64 [ %247, %245 ], [ 0, %174 ]
  %247 = add nuw nsw i64 %246, 1
  %248 = getelementptr i32, ptr %400, i64 %246
  %249 = load i32, ptr %248, align 4
  %250 = getelementptr i32, ptr %72, i64 %246
  store i32 %249, ptr %250, align 4
  %251 = icmp eq i64 %398, %247
  br i1 %251, label %203, label %245
252:
  %253 = phi i64 [ 0, %203 ], [ 0, %202 ], [ %243, %242 ]
  br i1 %75, label %254, label %360
254:
  %255 = icmp slt i64 %253, 1
  br label %293
256:
  %257 = phi i64 [ %271, %256 ], [ %295, %293 ]
  %258 = icmp slt i64 %257, 0
  %259 = select i1 %258, i64 %28, i64 0
  %260 = add i64 %259, %257
  %261 = mul i64 %260, %29
  %262 = getelementptr i64, ptr %27, i64 %261
  %263 = getelementptr i8, ptr %262, i64 8
  %264 = load i64, ptr %263, align 8
  %265 = icmp slt i64 %264, 0
  %266 = select i1 %265, i64 %28, i64 0
  %267 = add i64 %266, %264
  %268 = mul i64 %267, %29
  %269 = getelementptr i64, ptr %27, i64 %268
  %270 = getelementptr i8, ptr %269, i64 8
  %271 = load i64, ptr %270, align 8
  store i64 %271, ptr %263, align 8
  %272 = icmp slt i64 %271, 0
  %273 = select i1 %272, i64 %28, i64 0
  %274 = add i64 %273, %271
  %275 = mul i64 %274, %29
  %276 = getelementptr i64, ptr %27, i64 %275
  %277 = getelementptr i8, ptr %276, i64 8
  %278 = load i64, ptr %277, align 8
  %279 = icmp eq i64 %278, %271
  br i1 %279, label %302, label %256
280:
  %281 = tail call i64 @llvm.smin.i64(i64 %358, i64 %303)
  %282 = tail call i64 @llvm.smax.i64(i64 %358, i64 %303)
  %283 = icmp slt i64 %282, 0
  %284 = select i1 %283, i64 %28, i64 0
  %285 = add i64 %284, %282
  %286 = mul i64 %285, %29
  %287 = getelementptr i64, ptr %27, i64 %286
  %288 = getelementptr i8, ptr %287, i64 8
  store i64 %281, ptr %288, align 8
  %289 = add nsw i64 %294, 1
  br label %290
290:
  %291 = phi i64 [ %289, %280 ], [ %294, %357 ]
  %292 = icmp eq i64 %296, %28
  br i1 %292, label %360, label %293
293:
  %294 = phi i64 [ 0, %254 ], [ %291, %290 ]
  %295 = phi i64 [ 0, %254 ], [ %296, %290 ]
  %296 = add nuw nsw i64 %295, 1
  %297 = mul i64 %295, %29
  %298 = getelementptr i64, ptr %27, i64 %297
  %299 = getelementptr i8, ptr %298, i64 8
  %300 = load i64, ptr %299, align 8
  %301 = icmp eq i64 %300, %295
  br i1 %301, label %302, label %256
302:
  %303 = phi i64 [ %295, %293 ], [ %271, %256 ]
  br i1 %255, label %323, label %304
304:
  %305 = phi i64 [ %321, %304 ], [ %295, %302 ]
  %306 = phi i64 [ %307, %304 ], [ 0, %302 ]
  %307 = add nuw nsw i64 %306, 1
  %308 = getelementptr i32, ptr %74, i64 %306
  %309 = load i32, ptr %308, align 4
  %310 = sext i32 %309 to i64
  %311 = icmp slt i64 %305, 0
  %312 = select i1 %311, i64 %34, i64 0
  %313 = add i64 %312, %305
  %314 = icmp slt i32 %309, 0
  %315 = select i1 %314, i64 %35, i64 0
  %316 = mul i64 %313, %35
  %317 = getelementptr i32, ptr %33, i64 %316
  %318 = getelementptr i32, ptr %317, i64 %315
  %319 = getelementptr i32, ptr %318, i64 %310
  %320 = load i32, ptr %319, align 4
  %321 = sext i32 %320 to i64
  %322 = icmp eq i64 %253, %307
  br i1 %322, label %323, label %304
323:
  %324 = phi i64 [ %295, %302 ], [ %321, %304 ]
  %325 = icmp slt i64 %324, 0
  %326 = select i1 %325, i64 %28, i64 0
  %327 = add i64 %326, %324
  %328 = mul i64 %327, %29
  %329 = getelementptr i64, ptr %27, i64 %328
  %330 = getelementptr i8, ptr %329, i64 8
  %331 = load i64, ptr %330, align 8
  %332 = icmp eq i64 %331, %324
  br i1 %332, label %357, label %333
333:
  %334 = phi i64 [ %348, %333 ], [ %324, %323 ]
  %335 = icmp slt i64 %334, 0
  %336 = select i1 %335, i64 %28, i64 0
  %337 = add i64 %336, %334
  %338 = mul i64 %337, %29
  %339 = getelementptr i64, ptr %27, i64 %338
  %340 = getelementptr i8, ptr %339, i64 8
  %341 = load i64, ptr %340, align 8
  %342 = icmp slt i64 %341, 0
  %343 = select i1 %342, i64 %28, i64 0
  %344 = add i64 %343, %341
  %345 = mul i64 %344, %29
  %346 = getelementptr i64, ptr %27, i64 %345
  %347 = getelementptr i8, ptr %346, i64 8
  %348 = load i64, ptr %347, align 8
  store i64 %348, ptr %340, align 8
  %349 = icmp slt i64 %348, 0
  %350 = select i1 %349, i64 %28, i64 0
  %351 = add i64 %350, %348
  %352 = mul i64 %351, %29
  %353 = getelementptr i64, ptr %27, i64 %352
  %354 = getelementptr i8, ptr %353, i64 8
  %355 = load i64, ptr %354, align 8
  %356 = icmp eq i64 %355, %348
  br i1 %356, label %357, label %333
357:
  %358 = phi i64 [ %324, %323 ], [ %348, %333 ]
  %359 = icmp eq i64 %303, %358
  br i1 %359, label %290, label %280
360:
  %361 = phi i64 [ 0, %252 ], [ %291, %290 ]
  %362 = sub nsw i64 %491, %361
  br label %392
363:
  %364 = phi i64 [ %121, %467 ], [ %393, %392 ]
  %365 = phi i64 [ %123, %467 ], [ %394, %392 ]
  %366 = icmp slt i64 %127, %365
  br i1 %366, label %120, label %367
367:
  br i1 %85, label %592, label %566
368:
  %369 = phi i64 [ %383, %368 ], [ %574, %573 ]
  %370 = icmp slt i64 %369, 0
  %371 = select i1 %370, i64 %28, i64 0
  %372 = add i64 %371, %369
  %373 = mul i64 %372, %29
  %374 = getelementptr i64, ptr %27, i64 %373
  %375 = getelementptr i8, ptr %374, i64 8
  %376 = load i64, ptr %375, align 8
  %377 = icmp slt i64 %376, 0
  %378 = select i1 %377, i64 %28, i64 0
  %379 = add i64 %378, %376
  %380 = mul i64 %379, %29
  %381 = getelementptr i64, ptr %27, i64 %380
  %382 = getelementptr i8, ptr %381, i64 8
  %383 = load i64, ptr %382, align 8
  store i64 %383, ptr %375, align 8
  %384 = icmp slt i64 %383, 0
  %385 = select i1 %384, i64 %28, i64 0
  %386 = add i64 %385, %383
  %387 = mul i64 %386, %29
  %388 = getelementptr i64, ptr %27, i64 %387
  %389 = getelementptr i8, ptr %388, i64 8
  %390 = load i64, ptr %389, align 8
  %391 = icmp eq i64 %390, %383
  br i1 %391, label %581, label %368
392:
  %393 = phi i64 [ %491, %156 ], [ %491, %128 ], [ %491, %533 ], [ %491, %133 ], [ %491, %198 ], [ %362, %360 ], [ %491, %163 ]
  %394 = phi i64 [ %162, %156 ], [ %490, %128 ], [ %490, %533 ], [ %490, %133 ], [ %490, %198 ], [ %490, %360 ], [ %490, %163 ]
  %395 = icmp sgt i64 %492, 1
  br i1 %395, label %489, label %363
396:
  %397 = phi i64 [ %47, %407 ], [ %406, %405 ]
  %398 = sub i64 %397, %403
  %399 = tail call i64 @llvm.smax.i64(i64 %398, i64 0)
  %400 = getelementptr i32, ptr %45, i64 %403
  br i1 %75, label %408, label %418
401:
  br label %402
402:
  %403 = phi i64 [ %47, %401 ], [ 0, %106 ]
  br i1 %70, label %404, label %405
404:
  br label %405
405:
  %406 = phi i64 [ 0, %404 ], [ %69, %402 ]
  br i1 %71, label %396, label %407
407:
  br label %396
408:
  %409 = phi i64 [ %410, %408 ], [ 0, %396 ]
  %410 = add nuw nsw i64 %409, 1
  %411 = mul i64 %409, %29
  %412 = getelementptr i64, ptr %27, i64 %411
  store i64 %105, ptr %412, align 8
  %413 = getelementptr i8, ptr %412, i64 8
  store i64 %409, ptr %413, align 8
  %414 = getelementptr i8, ptr %412, i64 16
  store i64 -1, ptr %414, align 8
  %415 = getelementptr i8, ptr %412, i64 24
  store i64 1, ptr %415, align 8
  %416 = getelementptr i8, ptr %412, i64 40
  %417 = icmp eq i64 %28, %410
  tail call void @llvm.memset.p0.i64(ptr noundef nonnull align 8 dereferenceable(16) %416, i8 0, i64 16, i1 false)
  br i1 %417, label %418, label %408
418:
  br label %419
419:
  %420 = phi i64 [ %424, %419 ], [ 0, %418 ]
  %421 = shl i64 %420, 2
  %422 = getelementptr i8, ptr %1492, i64 %421
  %423 = load i32, ptr %422, align 4
  %424 = add nuw nsw i64 %420, 1
  %425 = sext i32 %423 to i64
  %426 = icmp slt i32 %423, 0
  %427 = select i1 %426, i64 %38, i64 0
  %428 = add i64 %427, %425
  %429 = mul i64 %428, %39
  %430 = getelementptr i8, ptr %78, i64 %429
  store i8 0, ptr %430, align 1
  %431 = icmp eq i64 %1490, %424
  br i1 %431, label %107, label %419
432:
  %433 = phi i64 [ %434, %432 ], [ 0, %107 ]
  %434 = add nuw nsw i64 %433, 1
  %435 = load i32, ptr %1492, align 4
  %436 = sext i32 %435 to i64
  %437 = icmp slt i32 %435, 0
  %438 = select i1 %437, i64 %38, i64 0
  %439 = add i64 %438, %436
  %440 = mul i64 %439, %39
  %441 = getelementptr i8, ptr %37, i64 %440
  %442 = getelementptr i8, ptr %441, i64 %433
  %443 = trunc i64 %433 to i8
  store i8 %443, ptr %442, align 1
  %444 = icmp eq i64 %32, %434
  br i1 %444, label %108, label %432
445:
  %446 = sdiv i64 %126, %8
  %447 = srem i64 %126, %8
  %448 = xor i64 %447, %8
  %449 = icmp slt i64 %448, 0
  %450 = icmp ne i64 %447, 0
  %451 = and i1 %450, %449
  %452 = sext i1 %451 to i64
  %453 = add nsw i64 %446, %452
  %454 = freeze i64 %453
  %455 = icmp slt i64 %454, 0
  %456 = select i1 %455, i64 %1, i64 0
  %457 = getelementptr i64, ptr %0, i64 %454
  %458 = getelementptr i64, ptr %457, i64 %456
  %459 = icmp sgt i64 %448, -1
  %460 = icmp eq i64 %447, 0
  %461 = or i1 %460, %459
  %462 = zext i1 %461 to i64
  %463 = add nsw i64 %446, %462
  %464 = freeze i64 %463
  %465 = icmp slt i64 %464, 0
  %466 = select i1 %465, i64 %1, i64 0
  br label %467
467:
  %468 = phi i64 [ %464, %445 ], [ 1, %120 ]
  %469 = phi ptr [ %458, %445 ], [ %0, %120 ]
  %470 = phi i64 [ %466, %445 ], [ 0, %120 ]
  %471 = load i64, ptr %469, align 8
  %472 = getelementptr i64, ptr %0, i64 %468
  %473 = getelementptr i64, ptr %472, i64 %470
  %474 = load i64, ptr %473, align 8
  %475 = sub i64 %474, %471
  %476 = icmp slt i64 %475, 1
  br i1 %476, label %363, label %477
477:
  %478 = getelementptr i32, ptr %11, i64 %126
  %479 = getelementptr i32, ptr %9, i64 %126
  %480 = icmp slt i32 %125, 0
  %481 = select i1 %480, i64 %10, i64 0
  %482 = getelementptr i32, ptr %479, i64 %481
  %483 = select i1 %480, i64 %12, i64 0
  %484 = getelementptr i32, ptr %478, i64 %483
  %485 = select i1 %480, i64 %38, i64 0
  %486 = add i64 %485, %126
  %487 = mul i64 %486, %39
  %488 = getelementptr i8, ptr %37, i64 %487
  br label %489
489:
  %490 = phi i64 [ %123, %477 ], [ %394, %392 ]
  %491 = phi i64 [ %121, %477 ], [ %393, %392 ]
  %492 = phi i64 [ %475, %477 ], [ %494, %392 ]
  %493 = phi i64 [ %471, %477 ], [ %495, %392 ]
  %494 = add nsw i64 %492, -1
  %495 = add i64 %493, 1
  br i1 %82, label %496, label %525
496:
  %497 = phi i64 [ %532, %525 ], [ 0, %489 ]
  %498 = icmp slt i64 %493, 0
  %499 = select i1 %498, i64 %3, i64 0
  %500 = getelementptr i32, ptr %2, i64 %493
  %501 = getelementptr i32, ptr %500, i64 %499
  %502 = load i32, ptr %501, align 4
  %503 = sext i32 %502 to i64
  %504 = icmp slt i32 %502, 0
  %505 = select i1 %83, i1 true, i1 %504
  br i1 %505, label %533, label %506
506:
  %507 = mul nsw i64 %8, %503
  %508 = select i1 %498, i64 %5, i64 0
  %509 = getelementptr i32, ptr %4, i64 %493
  %510 = getelementptr i32, ptr %509, i64 %508
  %511 = load i32, ptr %510, align 4
  %512 = sext i32 %511 to i64
  %513 = icmp slt i32 %511, 0
  %514 = select i1 %513, i64 %7, i64 0
  %515 = add i64 %514, %512
  %516 = icmp slt i64 %497, 0
  %517 = select i1 %516, i64 %8, i64 0
  %518 = mul i64 %515, %8
  %519 = getelementptr i32, ptr %6, i64 %518
  %520 = getelementptr i32, ptr %519, i64 %497
  %521 = getelementptr i32, ptr %520, i64 %517
  %522 = load i32, ptr %521, align 4
  %523 = sext i32 %522 to i64
  %524 = add nsw i64 %507, %523
  br label %533
525:
  %526 = srem i64 %126, %8
  %527 = xor i64 %526, %8
  %528 = icmp slt i64 %527, 0
  %529 = icmp ne i64 %526, 0
  %530 = and i1 %529, %528
  %531 = select i1 %530, i64 %8, i64 0
  %532 = add i64 %531, %526
  br label %496
533:
  %534 = phi i64 [ %524, %506 ], [ %503, %496 ]
  %535 = icmp slt i64 %534, 0
  br i1 %535, label %392, label %128
536:
  %537 = phi i64 [ 0, %149 ], [ %538, %536 ]
  %538 = add nuw nsw i64 %537, 1
  %539 = getelementptr i8, ptr %488, i64 %537
  %540 = load i8, ptr %539, align 1
  %541 = getelementptr i32, ptr %155, i64 %537
  %542 = load i32, ptr %541, align 4
  %543 = sext i32 %542 to i64
  %544 = icmp slt i32 %542, 0
  %545 = select i1 %544, i64 %39, i64 0
  %546 = getelementptr i8, ptr %144, i64 %545
  %547 = getelementptr i8, ptr %546, i64 %543
  store i8 %540, ptr %547, align 1
  %548 = icmp eq i64 %32, %538
  br i1 %548, label %156, label %536
549:
  %550 = phi i64 [ 0, %166 ], [ %551, %549 ]
  %551 = add nuw nsw i64 %550, 1
  %552 = getelementptr i32, ptr %172, i64 %550
  %553 = load i32, ptr %552, align 4
  %554 = sext i32 %553 to i64
  %555 = icmp slt i32 %553, 0
  %556 = select i1 %555, i64 %39, i64 0
  %557 = getelementptr i8, ptr %144, i64 %556
  %558 = getelementptr i8, ptr %557, i64 %554
  %559 = load i8, ptr %558, align 1
  %560 = getelementptr i8, ptr %488, i64 %550
  %561 = load i8, ptr %560, align 1
  %562 = zext i8 %561 to i64
  %563 = getelementptr i32, ptr %400, i64 %562
  %564 = zext i8 %559 to i32
  store i32 %564, ptr %563, align 4
  %565 = icmp eq i64 %32, %551
  br i1 %565, label %173, label %549
566:
  %567 = phi i64 [ %568, %566 ], [ 0, %367 ]
  %568 = add nuw nsw i64 %567, 1
  %569 = mul i64 %567, %29
  %570 = getelementptr i64, ptr %27, i64 %569
  %571 = getelementptr i8, ptr %570, i64 24
  store i64 0, ptr %571, align 8
  %572 = icmp eq i64 %28, %568
  br i1 %572, label %573, label %566
573:
  %574 = phi i64 [ %575, %581 ], [ 0, %566 ]
  %575 = add nuw nsw i64 %574, 1
  %576 = mul i64 %574, %29
  %577 = getelementptr i64, ptr %27, i64 %576
  %578 = getelementptr i8, ptr %577, i64 8
  %579 = load i64, ptr %578, align 8
  %580 = icmp eq i64 %579, %574
  br i1 %580, label %581, label %368
581:
  %582 = phi i64 [ %574, %573 ], [ %383, %368 ]
  %583 = icmp slt i64 %582, 0
  %584 = select i1 %583, i64 %28, i64 0
  %585 = add i64 %584, %582
  %586 = mul i64 %585, %29
  %587 = getelementptr i64, ptr %27, i64 %586
  %588 = getelementptr i8, ptr %587, i64 24
  %589 = load i64, ptr %588, align 8
  %590 = add nsw i64 %589, 1
  store i64 %590, ptr %588, align 8
  %591 = icmp eq i64 %28, %575
  br i1 %591, label %592, label %573
592:
  %593 = load i64, ptr %17, align 8
  %594 = load i64, ptr %64, align 8
  store i64 0, ptr %86, align 8
  %595 = icmp sgt i64 %593, 3
  %596 = and i64 %593, 2
  %597 = icmp eq i64 %596, 0
  %598 = and i64 %593, 1
  %599 = icmp eq i64 %598, 0
  %600 = tail call i64 @llvm.usub.sat.i64(i64 %593, i64 12)
  %601 = icmp sgt i64 %600, 0
  %602 = shl nsw i64 %600, 3
  %603 = sub nsw i64 %593, %600
  %604 = add nsw i64 %603, -4
  %605 = shl i64 %604, 2
  %606 = and i64 %605, -8
  %607 = shl i64 %604, 3
  br label %608
608:
  %609 = phi i64 [ 0, %592 ], [ %614, %969 ]
  %610 = phi i64 [ 0, %592 ], [ %970, %969 ]
  %611 = phi i64 [ 0, %592 ], [ %680, %969 ]
  %612 = icmp eq i64 %609, %1491
  br i1 %612, label %1090, label %613
613:
  %614 = add nuw i64 %609, 1
  %615 = getelementptr i32, ptr %1492, i64 %609
  %616 = load i32, ptr %615, align 4
  %617 = sext i32 %616 to i64
  br i1 %82, label %977, label %984
618:
  store i64 0, ptr %58, align 8
  call fastcc void @0(ptr %58, ptr nonnull readonly %17, ptr readonly %19, i64 %978)
  %619 = load i64, ptr %58, align 8
  %620 = load i64, ptr %88, align 8
  %621 = icmp sgt i64 %619, %620
  br i1 %621, label %1528, label %622
622:
  br i1 %65, label %623, label %679
623:
  %624 = icmp slt i32 %616, 0
  %625 = select i1 %624, i64 %38, i64 0
  %626 = add i64 %625, %617
  %627 = mul i64 %626, %39
  %628 = getelementptr i8, ptr %37, i64 %627
  br label %671
629:
  br i1 %90, label %679, label %630
630:
  %631 = phi i64 [ %669, %668 ], [ 0, %629 ]
  %632 = phi i64 [ %633, %668 ], [ 1, %629 ]
  %633 = add nuw i64 %632, 1
  %634 = getelementptr i32, ptr %72, i64 %632
  %635 = getelementptr i8, ptr %634, i64 -4
  %636 = load i32, ptr %635, align 4
  %637 = load i32, ptr %634, align 4
  %638 = icmp sgt i32 %636, %637
  br i1 %638, label %639, label %668
639:
  %640 = phi i64 [ %658, %660 ], [ %631, %630 ]
  %641 = phi i64 [ %647, %660 ], [ %632, %630 ]
  %642 = icmp slt i64 %641, 0
  %643 = select i1 %642, i64 %47, i64 0
  %644 = getelementptr i32, ptr %72, i64 %641
  %645 = getelementptr i32, ptr %644, i64 %643
  %646 = load i32, ptr %645, align 4
  %647 = add nsw i64 %641, -1
  %648 = icmp sgt i64 %641, 0
  %649 = select i1 %648, i64 0, i64 %47
  %650 = getelementptr i32, ptr %72, i64 %647
  %651 = getelementptr i32, ptr %650, i64 %649
  %652 = load i32, ptr %651, align 4
  store i32 %646, ptr %651, align 4
  store i32 %652, ptr %645, align 4
  %653 = icmp slt i64 %640, 0
  %654 = select i1 %653, i64 %47, i64 0
  %655 = getelementptr i32, ptr %74, i64 %640
  %656 = getelementptr i32, ptr %655, i64 %654
  %657 = trunc i64 %647 to i32
  store i32 %657, ptr %656, align 4
  %658 = add nsw i64 %640, 1
  %659 = icmp eq i64 %647, 0
  br i1 %659, label %668, label %660
660:
  %661 = icmp slt i64 %641, 2
  %662 = select i1 %661, i64 %47, i64 0
  %663 = getelementptr i8, ptr %644, i64 -8
  %664 = getelementptr i32, ptr %663, i64 %662
  %665 = load i32, ptr %664, align 4
  %666 = load i32, ptr %651, align 4
  %667 = icmp sgt i32 %665, %666
  br i1 %667, label %639, label %668
668:
  %669 = phi i64 [ %631, %630 ], [ %658, %639 ], [ %658, %660 ]
  %670 = icmp eq i64 %633, %89
  br i1 %670, label %679, label %630
671:
  %672 = phi i64 [ %673, %671 ], [ 0, %623 ]
  %673 = add nuw nsw i64 %672, 1
  %674 = getelementptr i8, ptr %628, i64 %672
  %675 = load i8, ptr %674, align 1
  %676 = getelementptr i32, ptr %72, i64 %672
  %677 = zext i8 %675 to i32
  store i32 %677, ptr %676, align 4
  %678 = icmp eq i64 %89, %673
  br i1 %678, label %629, label %671
679:
  %680 = phi i64 [ %611, %622 ], [ 0, %629 ], [ %669, %668 ]
  %681 = load i64, ptr %91, align 8
  %682 = shl nsw i64 %681, 3
  %683 = icmp eq i64 %681, 0
  br i1 %683, label %1527, label %995
684:
  br i1 %601, label %685, label %718
685:
  %686 = phi i64 [ %715, %685 ], [ 0, %684 ]
  %687 = phi i64 [ %716, %685 ], [ 0, %684 ]
  %688 = shl nsw i64 %687, 3
  %689 = add nsw i64 %688, %1025
  %690 = add nsw i64 %688, %1028
  %691 = inttoptr i64 %689 to ptr
  %692 = load <4 x i64>, ptr %691, align 8
  %693 = add i64 %689, 32
  %694 = inttoptr i64 %693 to ptr
  %695 = load <4 x i64>, ptr %694, align 8
  %696 = add i64 %689, 64
  %697 = inttoptr i64 %696 to ptr
  %698 = load <4 x i64>, ptr %697, align 8
  %699 = inttoptr i64 %690 to ptr
  %700 = load <4 x i64>, ptr %699, align 8
  %701 = add i64 %690, 32
  %702 = inttoptr i64 %701 to ptr
  %703 = load <4 x i64>, ptr %702, align 8
  %704 = add i64 %690, 64
  %705 = inttoptr i64 %704 to ptr
  %706 = load <4 x i64>, ptr %705, align 8
  %707 = icmp ne <4 x i64> %692, %700
  %708 = icmp ne <4 x i64> %695, %703
  %709 = or <4 x i1> %707, %708
  %710 = icmp ne <4 x i64> %698, %706
  %711 = or <4 x i1> %709, %710
  %712 = bitcast <4 x i1> %711 to i4
  %713 = icmp ne i4 %712, 0
  %714 = zext i1 %713 to i64
  %715 = or i64 %686, %714
  %716 = add nuw nsw i64 %687, 12
  %717 = icmp slt i64 %716, %600
  br i1 %717, label %685, label %718
718:
  %719 = phi i64 [ 0, %684 ], [ %715, %685 ]
  %720 = add nsw i64 %1025, %602
  %721 = add nsw i64 %1028, %602
  %722 = inttoptr i64 %720 to ptr
  %723 = load <4 x i64>, ptr %722, align 8
  %724 = add i64 %720, %606
  %725 = inttoptr i64 %724 to ptr
  %726 = load <4 x i64>, ptr %725, align 8
  %727 = add i64 %720, %607
  %728 = inttoptr i64 %727 to ptr
  %729 = load <4 x i64>, ptr %728, align 8
  %730 = inttoptr i64 %721 to ptr
  %731 = load <4 x i64>, ptr %730, align 8
  %732 = add i64 %721, %606
  %733 = inttoptr i64 %732 to ptr
  %734 = load <4 x i64>, ptr %733, align 8
  %735 = add i64 %721, %607
  %736 = inttoptr i64 %735 to ptr
  %737 = load <4 x i64>, ptr %736, align 8
  %738 = icmp ne <4 x i64> %723, %731
  %739 = icmp ne <4 x i64> %726, %734
  %740 = or <4 x i1> %738, %739
  %741 = icmp ne <4 x i64> %729, %737
  %742 = or <4 x i1> %740, %741
  %743 = bitcast <4 x i1> %742 to i4
  %744 = icmp ne i4 %743, 0
  %745 = zext i1 %744 to i64
  %746 = or i64 %719, %745
  br label %1029
747:
  br i1 %597, label %756, label %748
748:
  %749 = inttoptr i64 %1025 to ptr
  %750 = load <2 x i64>, ptr %749, align 8
  %751 = inttoptr i64 %1028 to ptr
  %752 = load <2 x i64>, ptr %751, align 8
  %753 = icmp ne <2 x i64> %750, %752
  %754 = bitcast <2 x i1> %753 to i2
  %755 = zext i2 %754 to i64
  br label %756
756:
  %757 = phi i64 [ %755, %748 ], [ 0, %747 ]
  %758 = phi i64 [ 16, %748 ], [ 0, %747 ]
  br i1 %599, label %1029, label %759
759:
  %760 = add i64 %758, %1025
  %761 = inttoptr i64 %760 to ptr
  %762 = load i64, ptr %761, align 8
  %763 = add i64 %758, %1028
  %764 = inttoptr i64 %763 to ptr
  %765 = load i64, ptr %764, align 8
  %766 = icmp ne i64 %762, %765
  %767 = zext i1 %766 to i64
  %768 = or i64 %757, %767
  br label %1029
769:
  %770 = add nsw i64 %1023, 1
  %771 = load i64, ptr %94, align 8
  %772 = shl i64 %771, 3
  %773 = add i64 %772, %1025
  %774 = inttoptr i64 %773 to ptr
  %775 = load i64, ptr %774, align 8
  %776 = icmp eq i64 %775, 0
  br i1 %776, label %974, label %777
777:
  %778 = load i64, ptr %95, align 8
  br i1 %96, label %784, label %815
779:
  %780 = and i64 %827, %97
  %781 = freeze i64 %780
  %782 = icmp slt i64 %781, 0
  %783 = select i1 %782, i64 %25, i64 0
  br label %784
784:
  %785 = phi i64 [ 0, %777 ], [ %781, %779 ]
  %786 = phi i64 [ 0, %777 ], [ %783, %779 ]
  %787 = getelementptr i64, ptr %24, i64 %785
  %788 = getelementptr i64, ptr %787, i64 %786
  %789 = load i64, ptr %788, align 8
  %790 = icmp eq i64 %789, 0
  br i1 %790, label %843, label %791
791:
  %792 = phi i64 [ %808, %806 ], [ %785, %784 ]
  %793 = icmp slt i64 %792, 0
  %794 = select i1 %793, i64 %25, i64 0
  %795 = getelementptr i64, ptr %24, i64 %792
  %796 = getelementptr i64, ptr %795, i64 %794
  %797 = load i64, ptr %796, align 8
  %798 = add nsw i64 %797, -1
  br i1 %96, label %843, label %799
799:
  %800 = icmp sgt i64 %797, 0
  %801 = select i1 %800, i64 0, i64 %22
  %802 = add i64 %801, %798
  %803 = mul i64 %802, %23
  %804 = getelementptr i64, ptr %21, i64 %803
  br label %829
805:
  br i1 %841, label %843, label %806
806:
  %807 = add nsw i64 %792, 1
  %808 = and i64 %807, %97
  %809 = icmp slt i64 %808, 0
  %810 = select i1 %809, i64 %25, i64 0
  %811 = getelementptr i64, ptr %24, i64 %808
  %812 = getelementptr i64, ptr %811, i64 %810
  %813 = load i64, ptr %812, align 8
  %814 = icmp eq i64 %813, 0
  br i1 %814, label %843, label %791
815:
  %816 = phi i64 [ %827, %815 ], [ 0, %777 ]
  %817 = phi i64 [ %818, %815 ], [ 0, %777 ]
  %818 = add nuw nsw i64 %817, 1
  %819 = add i64 %817, %778
  %820 = shl i64 %819, 3
  %821 = add i64 %820, %1025
  %822 = inttoptr i64 %821 to ptr
  %823 = load i64, ptr %822, align 8
  %824 = xor i64 %823, %816
  %825 = mul i64 %824, -7046029254386353131
  %826 = lshr i64 %825, 29
  %827 = xor i64 %826, %825
  %828 = icmp eq i64 %23, %818
  br i1 %828, label %779, label %815
829:
  %830 = phi i1 [ true, %799 ], [ %841, %829 ]
  %831 = phi i64 [ 0, %799 ], [ %832, %829 ]
  %832 = add nuw nsw i64 %831, 1
  %833 = getelementptr i64, ptr %804, i64 %831
  %834 = load i64, ptr %833, align 8
  %835 = add i64 %831, %778
  %836 = shl i64 %835, 3
  %837 = add i64 %836, %1025
  %838 = inttoptr i64 %837 to ptr
  %839 = load i64, ptr %838, align 8
  %840 = icmp eq i64 %834, %839
  %841 = and i1 %830, %840
  %842 = icmp eq i64 %23, %832
  br i1 %842, label %805, label %829
843:
  %844 = phi i64 [ -1, %784 ], [ -1, %806 ], [ %798, %791 ], [ %798, %805 ]
  br i1 %1013, label %1051, label %1032
845:
  store i64 %594, ptr %1057, align 8
  %846 = getelementptr i8, ptr %1057, i64 8
  store i64 %1052, ptr %846, align 8
  %847 = getelementptr i8, ptr %1057, i64 16
  store i64 -1, ptr %847, align 8
  %848 = getelementptr i8, ptr %1057, i64 24
  store i64 1, ptr %848, align 8
  %849 = getelementptr i8, ptr %1057, i64 40
  tail call void @llvm.memset.p0.i64(ptr noundef nonnull align 8 dereferenceable(16) %849, i8 0, i64 16, i1 false)
  br label %1060
850:
  %851 = getelementptr i8, ptr %1057, i64 8
  %852 = load i64, ptr %851, align 8
  %853 = icmp eq i64 %852, %1052
  br i1 %853, label %1060, label %854
854:
  %855 = phi i64 [ %869, %854 ], [ %1052, %850 ]
  %856 = icmp slt i64 %855, 0
  %857 = select i1 %856, i64 %28, i64 0
  %858 = add i64 %857, %855
  %859 = mul i64 %858, %29
  %860 = getelementptr i64, ptr %27, i64 %859
  %861 = getelementptr i8, ptr %860, i64 8
  %862 = load i64, ptr %861, align 8
  %863 = icmp slt i64 %862, 0
  %864 = select i1 %863, i64 %28, i64 0
  %865 = add i64 %864, %862
  %866 = mul i64 %865, %29
  %867 = getelementptr i64, ptr %27, i64 %866
  %868 = getelementptr i8, ptr %867, i64 8
  %869 = load i64, ptr %868, align 8
  store i64 %869, ptr %861, align 8
  %870 = icmp slt i64 %869, 0
  %871 = select i1 %870, i64 %28, i64 0
  %872 = add i64 %871, %869
  %873 = mul i64 %872, %29
  %874 = getelementptr i64, ptr %27, i64 %873
  %875 = getelementptr i8, ptr %874, i64 8
  %876 = load i64, ptr %875, align 8
  %877 = icmp eq i64 %876, %869
  br i1 %877, label %1060, label %854
878:
  %879 = icmp eq i64 %775, 1
  %880 = getelementptr i8, ptr %1063, i64 40
  %881 = load i64, ptr %880, align 8
  br i1 %879, label %882, label %887
882:
  %883 = getelementptr i8, ptr %1063, i64 24
  %884 = load i64, ptr %883, align 8
  %885 = mul nsw i64 %884, %609
  %886 = icmp slt i64 %881, %885
  br i1 %886, label %974, label %887
887:
  %888 = icmp eq i64 %881, 0
  br i1 %888, label %889, label %900
889:
  %890 = getelementptr i8, ptr %1063, i64 32
  store i64 %775, ptr %890, align 8
  %891 = load i64, ptr %86, align 8
  %892 = icmp slt i64 %891, 0
  %893 = select i1 %892, i64 %28, i64 0
  %894 = add i64 %893, %891
  %895 = mul i64 %894, %29
  %896 = getelementptr i64, ptr %27, i64 %895
  %897 = getelementptr i8, ptr %896, i64 56
  store i64 %1062, ptr %897, align 8
  %898 = load i64, ptr %86, align 8
  %899 = add nsw i64 %898, 1
  store i64 %899, ptr %86, align 8
  br label %900
900:
  %901 = getelementptr i8, ptr %1057, i64 16
  %902 = load i64, ptr %901, align 8
  %903 = icmp eq i64 %902, %617
  br i1 %903, label %907, label %904
904:
  store i64 %617, ptr %901, align 8
  %905 = load i64, ptr %880, align 8
  %906 = add nsw i64 %905, 1
  store i64 %906, ptr %880, align 8
  br label %907
907:
  %908 = icmp slt i64 %1023, -1
  %909 = select i1 %908, i64 %3, i64 0
  %910 = getelementptr i32, ptr %2, i64 %770
  %911 = getelementptr i32, ptr %910, i64 %909
  %912 = load i32, ptr %911, align 4
  %913 = sext i32 %912 to i64
  %914 = icmp slt i32 %912, 0
  %915 = select i1 %83, i1 true, i1 %914
  br i1 %915, label %1067, label %916
916:
  %917 = mul nsw i64 %8, %913
  %918 = select i1 %908, i64 %5, i64 0
  %919 = getelementptr i32, ptr %4, i64 %770
  %920 = getelementptr i32, ptr %919, i64 %918
  %921 = load i32, ptr %920, align 4
  %922 = sext i32 %921 to i64
  %923 = icmp slt i32 %921, 0
  %924 = select i1 %923, i64 %7, i64 0
  %925 = add i64 %924, %922
  %926 = mul i64 %925, %8
  %927 = getelementptr i32, ptr %1016, i64 %926
  %928 = load i32, ptr %927, align 4
  %929 = sext i32 %928 to i64
  %930 = add nsw i64 %917, %929
  br label %1067
931:
  %932 = getelementptr i32, ptr %9, i64 %1068
  %933 = load i32, ptr %932, align 4
  %934 = load i32, ptr %1019, align 4
  %935 = icmp eq i32 %933, %934
  br i1 %935, label %936, label %942
936:
  %937 = getelementptr i32, ptr %11, i64 %1068
  %938 = load i32, ptr %937, align 4
  %939 = load i32, ptr %1021, align 4
  %940 = icmp eq i32 %938, %939
  %941 = zext i1 %940 to i64
  br label %942
942:
  %943 = phi i64 [ %941, %936 ], [ 0, %931 ], [ 0, %1067 ]
  store i64 %943, ptr %1064, align 8
  br label %974
944:
  %945 = icmp eq i64 %609, 0
  br i1 %945, label %946, label %948
946:
  %947 = load i64, ptr %86, align 8
  br label %948
948:
  %949 = phi i64 [ %947, %946 ], [ %610, %944 ]
  %950 = icmp slt i64 %949, 1
  br i1 %950, label %969, label %951
951:
  %952 = select i1 %945, i64 56, i64 64
  %953 = getelementptr i8, ptr %27, i64 %952
  br label %1070
954:
  %955 = getelementptr i8, ptr %1081, i64 48
  %956 = load i64, ptr %955, align 8
  %957 = icmp eq i64 %956, 0
  br i1 %957, label %958, label %966
958:
  %959 = icmp slt i64 %1071, 0
  %960 = select i1 %959, i64 %28, i64 0
  %961 = add i64 %960, %1071
  %962 = mul i64 %961, %29
  %963 = getelementptr i64, ptr %27, i64 %962
  %964 = getelementptr i8, ptr %963, i64 64
  store i64 %1076, ptr %964, align 8
  %965 = add nsw i64 %1071, 1
  br label %966
966:
  %967 = phi i64 [ %1071, %954 ], [ %965, %958 ], [ %1071, %1070 ]
  %968 = icmp eq i64 %1073, %949
  br i1 %968, label %969, label %1070
969:
  %970 = phi i64 [ 0, %948 ], [ %967, %966 ]
  %971 = icmp ne i64 %970, 0
  %972 = select i1 %971, i1 true, i1 %98
  br i1 %972, label %608, label %973
973:
  store i64 0, ptr %99, align 8
  br label %1092
974:
  %975 = phi i64 [ %770, %769 ], [ %770, %942 ], [ %1023, %1029 ], [ %770, %1060 ], [ %770, %882 ]
  %976 = icmp sgt i64 %1024, 1
  br i1 %976, label %1022, label %944
977:
  %978 = phi i64 [ %992, %984 ], [ 0, %613 ]
  %979 = phi i64 [ %994, %984 ], [ 0, %613 ]
  %980 = load i64, ptr %87, align 8
  %981 = inttoptr i64 %980 to ptr
  %982 = load i64, ptr %981, align 8
  %983 = icmp eq i64 %982, 0
  br i1 %983, label %618, label %1088
984:
  %985 = sdiv i64 %617, %8
  %986 = srem i64 %617, %8
  %987 = xor i64 %986, %8
  %988 = icmp slt i64 %987, 0
  %989 = icmp ne i64 %986, 0
  %990 = and i1 %989, %988
  %991 = sext i1 %990 to i64
  %992 = add nsw i64 %985, %991
  %993 = select i1 %990, i64 %8, i64 0
  %994 = add i64 %993, %986
  br label %977
995:
  %996 = mul nsw i64 %682, %619
  %997 = icmp sgt i64 %681, 0
  %998 = icmp sgt i64 %619, 0
  %999 = icmp slt i64 %996, 1
  %1000 = xor i1 %997, %999
  %1001 = and i1 %998, %1000
  br i1 %1001, label %1002, label %944
1002:
  %1003 = getelementptr i32, ptr %11, i64 %617
  %1004 = getelementptr i32, ptr %9, i64 %617
  %1005 = getelementptr i32, ptr %6, i64 %979
  %1006 = getelementptr i64, ptr %0, i64 %978
  %1007 = icmp slt i64 %978, 0
  %1008 = select i1 %1007, i64 %1, i64 0
  %1009 = getelementptr i64, ptr %1006, i64 %1008
  %1010 = load i64, ptr %1009, align 8
  %1011 = add nsw i64 %1010, -1
  %1012 = load i64, ptr %92, align 8
  %1013 = icmp slt i64 %680, 1
  %1014 = icmp slt i64 %979, 0
  %1015 = select i1 %1014, i64 %8, i64 0
  %1016 = getelementptr i32, ptr %1005, i64 %1015
  %1017 = icmp slt i32 %616, 0
  %1018 = select i1 %1017, i64 %10, i64 0
  %1019 = getelementptr i32, ptr %1004, i64 %1018
  %1020 = select i1 %1017, i64 %12, i64 0
  %1021 = getelementptr i32, ptr %1003, i64 %1020
  br label %1022
1022:
  %1023 = phi i64 [ %1011, %1002 ], [ %975, %974 ]
  %1024 = phi i64 [ %619, %1002 ], [ %1026, %974 ]
  %1025 = phi i64 [ %1012, %1002 ], [ %1027, %974 ]
  %1026 = add nsw i64 %1024, -1
  %1027 = add i64 %1025, %682
  %1028 = load i64, ptr %93, align 8
  br i1 %595, label %684, label %747
1029:
  %1030 = phi i64 [ %746, %718 ], [ %768, %759 ], [ %757, %756 ]
  %1031 = icmp eq i64 %1030, 0
  br i1 %1031, label %974, label %769
1032:
  %1033 = phi i64 [ %1049, %1032 ], [ %844, %843 ]
  %1034 = phi i64 [ %1035, %1032 ], [ 0, %843 ]
  %1035 = add nuw nsw i64 %1034, 1
  %1036 = getelementptr i32, ptr %74, i64 %1034
  %1037 = load i32, ptr %1036, align 4
  %1038 = sext i32 %1037 to i64
  %1039 = icmp slt i64 %1033, 0
  %1040 = select i1 %1039, i64 %34, i64 0
  %1041 = add i64 %1040, %1033
  %1042 = icmp slt i32 %1037, 0
  %1043 = select i1 %1042, i64 %35, i64 0
  %1044 = mul i64 %1041, %35
  %1045 = getelementptr i32, ptr %33, i64 %1044
  %1046 = getelementptr i32, ptr %1045, i64 %1043
  %1047 = getelementptr i32, ptr %1046, i64 %1038
  %1048 = load i32, ptr %1047, align 4
  %1049 = sext i32 %1048 to i64
  %1050 = icmp eq i64 %680, %1035
  br i1 %1050, label %1051, label %1032
1051:
  %1052 = phi i64 [ %844, %843 ], [ %1049, %1032 ]
  %1053 = icmp slt i64 %1052, 0
  %1054 = select i1 %1053, i64 %28, i64 0
  %1055 = add i64 %1054, %1052
  %1056 = mul i64 %1055, %29
  %1057 = getelementptr i64, ptr %27, i64 %1056
  %1058 = load i64, ptr %1057, align 8
  %1059 = icmp eq i64 %1058, %594
  br i1 %1059, label %850, label %845
1060:
  %1061 = phi i64 [ %1056, %845 ], [ %1056, %850 ], [ %873, %854 ]
  %1062 = phi i64 [ %1052, %845 ], [ %1052, %850 ], [ %869, %854 ]
  %1063 = getelementptr i64, ptr %27, i64 %1061
  %1064 = getelementptr i8, ptr %1063, i64 48
  %1065 = load i64, ptr %1064, align 8
  %1066 = icmp eq i64 %1065, 0
  br i1 %1066, label %878, label %974
1067:
  %1068 = phi i64 [ %930, %916 ], [ %913, %907 ]
  %1069 = icmp sgt i64 %1068, -1
  br i1 %1069, label %931, label %942
1070:
  %1071 = phi i64 [ %967, %966 ], [ 0, %951 ]
  %1072 = phi i64 [ %1073, %966 ], [ 0, %951 ]
  %1073 = add nuw nsw i64 %1072, 1
  %1074 = mul i64 %1072, %29
  %1075 = getelementptr i64, ptr %953, i64 %1074
  %1076 = load i64, ptr %1075, align 8
  %1077 = icmp slt i64 %1076, 0
  %1078 = select i1 %1077, i64 %28, i64 0
  %1079 = add i64 %1078, %1076
  %1080 = mul i64 %1079, %29
  %1081 = getelementptr i64, ptr %27, i64 %1080
  %1082 = getelementptr i8, ptr %1081, i64 40
  %1083 = load i64, ptr %1082, align 8
  %1084 = getelementptr i8, ptr %1081, i64 24
  %1085 = load i64, ptr %1084, align 8
  %1086 = mul nsw i64 %1085, %614
  %1087 = icmp eq i64 %1083, %1086
  br i1 %1087, label %954, label %966
1088:
  %1089 = phi i64 [ -2, %1528 ], [ -1, %977 ]
  br label %1567
1090:
  store i64 %610, ptr %99, align 8
  %1091 = icmp eq i64 %610, 0
  br i1 %1091, label %1092, label %1467
1092:
  %1093 = load i64, ptr %86, align 8
  %1094 = icmp slt i64 %1093, 1
  br i1 %1094, label %1464, label %1530
1095:
  %1096 = getelementptr i8, ptr %1542, i64 48
  %1097 = load i64, ptr %1096, align 8
  %1098 = icmp eq i64 %1097, 0
  br label %1099
1099:
  %1100 = phi i1 [ %1098, %1095 ], [ false, %1530 ]
  %1101 = or i1 %1531, %1100
  %1102 = icmp eq i64 %1093, %1533
  br i1 %1102, label %1103, label %1530
1103:
  br i1 %1101, label %1104, label %1464
1104:
  %1105 = load i64, ptr %17, align 8
  %1106 = icmp sgt i64 %1105, 3
  %1107 = and i64 %1105, 2
  %1108 = icmp eq i64 %1107, 0
  %1109 = and i64 %1105, 1
  %1110 = icmp eq i64 %1109, 0
  %1111 = tail call i64 @llvm.usub.sat.i64(i64 %1105, i64 12)
  %1112 = icmp sgt i64 %1111, 0
  %1113 = shl nsw i64 %1111, 3
  %1114 = sub nsw i64 %1105, %1111
  %1115 = add nsw i64 %1114, -4
  %1116 = shl i64 %1115, 2
  %1117 = and i64 %1116, -8
  %1118 = shl i64 %1115, 3
  br label %1359
1119:
  %1120 = icmp slt i32 %1364, 0
  %1121 = select i1 %1120, i64 %38, i64 0
  %1122 = add i64 %1121, %1365
  %1123 = mul i64 %1122, %39
  %1124 = getelementptr i8, ptr %37, i64 %1123
  br label %1167
1125:
  br i1 %90, label %1175, label %1126
1126:
  %1127 = phi i64 [ %1165, %1164 ], [ 0, %1125 ]
  %1128 = phi i64 [ %1129, %1164 ], [ 1, %1125 ]
  %1129 = add nuw i64 %1128, 1
  %1130 = getelementptr i32, ptr %72, i64 %1128
  %1131 = getelementptr i8, ptr %1130, i64 -4
  %1132 = load i32, ptr %1131, align 4
  %1133 = load i32, ptr %1130, align 4
  %1134 = icmp sgt i32 %1132, %1133
  br i1 %1134, label %1135, label %1164
1135:
  %1136 = phi i64 [ %1154, %1156 ], [ %1127, %1126 ]
  %1137 = phi i64 [ %1143, %1156 ], [ %1128, %1126 ]
  %1138 = icmp slt i64 %1137, 0
  %1139 = select i1 %1138, i64 %47, i64 0
  %1140 = getelementptr i32, ptr %72, i64 %1137
  %1141 = getelementptr i32, ptr %1140, i64 %1139
  %1142 = load i32, ptr %1141, align 4
  %1143 = add nsw i64 %1137, -1
  %1144 = icmp sgt i64 %1137, 0
  %1145 = select i1 %1144, i64 0, i64 %47
  %1146 = getelementptr i32, ptr %72, i64 %1143
  %1147 = getelementptr i32, ptr %1146, i64 %1145
  %1148 = load i32, ptr %1147, align 4
  store i32 %1142, ptr %1147, align 4
  store i32 %1148, ptr %1141, align 4
  %1149 = icmp slt i64 %1136, 0
  %1150 = select i1 %1149, i64 %47, i64 0
  %1151 = getelementptr i32, ptr %74, i64 %1136
  %1152 = getelementptr i32, ptr %1151, i64 %1150
  %1153 = trunc i64 %1143 to i32
  store i32 %1153, ptr %1152, align 4
  %1154 = add nsw i64 %1136, 1
  %1155 = icmp eq i64 %1143, 0
  br i1 %1155, label %1164, label %1156
1156:
  %1157 = icmp slt i64 %1137, 2
  %1158 = select i1 %1157, i64 %47, i64 0
  %1159 = getelementptr i8, ptr %1140, i64 -8
  %1160 = getelementptr i32, ptr %1159, i64 %1158
  %1161 = load i32, ptr %1160, align 4
  %1162 = load i32, ptr %1147, align 4
  %1163 = icmp sgt i32 %1161, %1162
  br i1 %1163, label %1135, label %1164
1164:
  %1165 = phi i64 [ %1127, %1126 ], [ %1154, %1135 ], [ %1154, %1156 ]
  %1166 = icmp eq i64 %1129, %89
  br i1 %1166, label %1175, label %1126
1167:
  %1168 = phi i64 [ %1169, %1167 ], [ 0, %1119 ]
  %1169 = add nuw nsw i64 %1168, 1
  %1170 = getelementptr i8, ptr %1124, i64 %1168
  %1171 = load i8, ptr %1170, align 1
  %1172 = getelementptr i32, ptr %72, i64 %1168
  %1173 = zext i8 %1171 to i32
  store i32 %1173, ptr %1172, align 4
  %1174 = icmp eq i64 %89, %1169
  br i1 %1174, label %1125, label %1167
1175:
  %1176 = phi i64 [ %1360, %1366 ], [ 0, %1125 ], [ %1165, %1164 ]
  %1177 = load i64, ptr %91, align 8
  %1178 = shl nsw i64 %1177, 3
  %1179 = icmp eq i64 %1177, 0
  br i1 %1179, label %1546, label %1378
1180:
  %1181 = load i64, ptr %93, align 8
  br i1 %1106, label %1182, label %1245
1182:
  br i1 %1112, label %1183, label %1216
1183:
  %1184 = phi i64 [ %1213, %1183 ], [ 0, %1182 ]
  %1185 = phi i64 [ %1214, %1183 ], [ 0, %1182 ]
  %1186 = shl nsw i64 %1185, 3
  %1187 = add nsw i64 %1186, %1391
  %1188 = add nsw i64 %1186, %1181
  %1189 = inttoptr i64 %1187 to ptr
  %1190 = load <4 x i64>, ptr %1189, align 8
  %1191 = add i64 %1187, 32
  %1192 = inttoptr i64 %1191 to ptr
  %1193 = load <4 x i64>, ptr %1192, align 8
  %1194 = add i64 %1187, 64
  %1195 = inttoptr i64 %1194 to ptr
  %1196 = load <4 x i64>, ptr %1195, align 8
  %1197 = inttoptr i64 %1188 to ptr
  %1198 = load <4 x i64>, ptr %1197, align 8
  %1199 = add i64 %1188, 32
  %1200 = inttoptr i64 %1199 to ptr
  %1201 = load <4 x i64>, ptr %1200, align 8
  %1202 = add i64 %1188, 64
  %1203 = inttoptr i64 %1202 to ptr
  %1204 = load <4 x i64>, ptr %1203, align 8
  %1205 = icmp ne <4 x i64> %1190, %1198
  %1206 = icmp ne <4 x i64> %1193, %1201
  %1207 = or <4 x i1> %1205, %1206
  %1208 = icmp ne <4 x i64> %1196, %1204
  %1209 = or <4 x i1> %1207, %1208
  %1210 = bitcast <4 x i1> %1209 to i4
  %1211 = icmp ne i4 %1210, 0
  %1212 = zext i1 %1211 to i64
  %1213 = or i64 %1184, %1212
  %1214 = add nuw nsw i64 %1185, 12
  %1215 = icmp slt i64 %1214, %1111
  br i1 %1215, label %1183, label %1216
1216:
  %1217 = phi i64 [ 0, %1182 ], [ %1213, %1183 ]
  %1218 = add nsw i64 %1391, %1113
  %1219 = add nsw i64 %1181, %1113
  %1220 = inttoptr i64 %1218 to ptr
  %1221 = load <4 x i64>, ptr %1220, align 8
  %1222 = add i64 %1218, %1117
  %1223 = inttoptr i64 %1222 to ptr
  %1224 = load <4 x i64>, ptr %1223, align 8
  %1225 = add i64 %1218, %1118
  %1226 = inttoptr i64 %1225 to ptr
  %1227 = load <4 x i64>, ptr %1226, align 8
  %1228 = inttoptr i64 %1219 to ptr
  %1229 = load <4 x i64>, ptr %1228, align 8
  %1230 = add i64 %1219, %1117
  %1231 = inttoptr i64 %1230 to ptr
  %1232 = load <4 x i64>, ptr %1231, align 8
  %1233 = add i64 %1219, %1118
  %1234 = inttoptr i64 %1233 to ptr
  %1235 = load <4 x i64>, ptr %1234, align 8
  %1236 = icmp ne <4 x i64> %1221, %1229
  %1237 = icmp ne <4 x i64> %1224, %1232
  %1238 = or <4 x i1> %1236, %1237
  %1239 = icmp ne <4 x i64> %1227, %1235
  %1240 = or <4 x i1> %1238, %1239
  %1241 = bitcast <4 x i1> %1240 to i4
  %1242 = icmp ne i4 %1241, 0
  %1243 = zext i1 %1242 to i64
  %1244 = or i64 %1217, %1243
  br label %1400
1245:
  br i1 %1108, label %1254, label %1246
1246:
  %1247 = inttoptr i64 %1391 to ptr
  %1248 = load <2 x i64>, ptr %1247, align 8
  %1249 = inttoptr i64 %1181 to ptr
  %1250 = load <2 x i64>, ptr %1249, align 8
  %1251 = icmp ne <2 x i64> %1248, %1250
  %1252 = bitcast <2 x i1> %1251 to i2
  %1253 = zext i2 %1252 to i64
  br label %1254
1254:
  %1255 = phi i64 [ %1253, %1246 ], [ 0, %1245 ]
  %1256 = phi i64 [ 16, %1246 ], [ 0, %1245 ]
  br i1 %1110, label %1400, label %1257
1257:
  %1258 = add i64 %1256, %1391
  %1259 = inttoptr i64 %1258 to ptr
  %1260 = load i64, ptr %1259, align 8
  %1261 = add i64 %1256, %1181
  %1262 = inttoptr i64 %1261 to ptr
  %1263 = load i64, ptr %1262, align 8
  %1264 = icmp ne i64 %1260, %1263
  %1265 = zext i1 %1264 to i64
  %1266 = or i64 %1255, %1265
  br label %1400
1267:
  %1268 = load i64, ptr %95, align 8
  br i1 %96, label %1274, label %1305
1269:
  %1270 = and i64 %1317, %97
  %1271 = freeze i64 %1270
  %1272 = icmp slt i64 %1271, 0
  %1273 = select i1 %1272, i64 %25, i64 0
  br label %1274
1274:
  %1275 = phi i64 [ 0, %1267 ], [ %1271, %1269 ]
  %1276 = phi i64 [ 0, %1267 ], [ %1273, %1269 ]
  %1277 = getelementptr i64, ptr %24, i64 %1275
  %1278 = getelementptr i64, ptr %1277, i64 %1276
  %1279 = load i64, ptr %1278, align 8
  %1280 = icmp eq i64 %1279, 0
  br i1 %1280, label %1333, label %1281
1281:
  %1282 = phi i64 [ %1298, %1296 ], [ %1275, %1274 ]
  %1283 = icmp slt i64 %1282, 0
  %1284 = select i1 %1283, i64 %25, i64 0
  %1285 = getelementptr i64, ptr %24, i64 %1282
  %1286 = getelementptr i64, ptr %1285, i64 %1284
  %1287 = load i64, ptr %1286, align 8
  %1288 = add nsw i64 %1287, -1
  br i1 %96, label %1333, label %1289
1289:
  %1290 = icmp sgt i64 %1287, 0
  %1291 = select i1 %1290, i64 0, i64 %22
  %1292 = add i64 %1291, %1288
  %1293 = mul i64 %1292, %23
  %1294 = getelementptr i64, ptr %21, i64 %1293
  br label %1319
1295:
  br i1 %1331, label %1333, label %1296
1296:
  %1297 = add nsw i64 %1282, 1
  %1298 = and i64 %1297, %97
  %1299 = icmp slt i64 %1298, 0
  %1300 = select i1 %1299, i64 %25, i64 0
  %1301 = getelementptr i64, ptr %24, i64 %1298
  %1302 = getelementptr i64, ptr %1301, i64 %1300
  %1303 = load i64, ptr %1302, align 8
  %1304 = icmp eq i64 %1303, 0
  br i1 %1304, label %1333, label %1281
1305:
  %1306 = phi i64 [ %1317, %1305 ], [ 0, %1267 ]
  %1307 = phi i64 [ %1308, %1305 ], [ 0, %1267 ]
  %1308 = add nuw nsw i64 %1307, 1
  %1309 = add i64 %1307, %1268
  %1310 = shl i64 %1309, 3
  %1311 = add i64 %1310, %1391
  %1312 = inttoptr i64 %1311 to ptr
  %1313 = load i64, ptr %1312, align 8
  %1314 = xor i64 %1313, %1306
  %1315 = mul i64 %1314, -7046029254386353131
  %1316 = lshr i64 %1315, 29
  %1317 = xor i64 %1316, %1315
  %1318 = icmp eq i64 %23, %1308
  br i1 %1318, label %1269, label %1305
1319:
  %1320 = phi i1 [ true, %1289 ], [ %1331, %1319 ]
  %1321 = phi i64 [ 0, %1289 ], [ %1322, %1319 ]
  %1322 = add nuw nsw i64 %1321, 1
  %1323 = getelementptr i64, ptr %1294, i64 %1321
  %1324 = load i64, ptr %1323, align 8
  %1325 = add i64 %1321, %1268
  %1326 = shl i64 %1325, 3
  %1327 = add i64 %1326, %1391
  %1328 = inttoptr i64 %1327 to ptr
  %1329 = load i64, ptr %1328, align 8
  %1330 = icmp eq i64 %1324, %1329
  %1331 = and i1 %1320, %1330
  %1332 = icmp eq i64 %23, %1322
  br i1 %1332, label %1295, label %1319
1333:
  %1334 = phi i64 [ -1, %1274 ], [ -1, %1296 ], [ %1288, %1281 ], [ %1288, %1295 ]
  br i1 %1387, label %1422, label %1403
1335:
  %1336 = phi i1 [ %1462, %1456 ], [ %1389, %1400 ], [ %1389, %1388 ]
  %1337 = icmp sgt i64 %1390, 1
  br i1 %1337, label %1388, label %1338
1338:
  %1339 = select i1 %1336, i32 -1, i32 %59
  %1340 = icmp slt i32 %1364, 0
  %1341 = select i1 %1340, i64 %10, i64 0
  %1342 = getelementptr i32, ptr %9, i64 %1341
  %1343 = getelementptr i32, ptr %1342, i64 %1365
  store i32 %1339, ptr %1343, align 4
  br i1 %1336, label %1357, label %1349
1344:
  %1345 = icmp slt i32 %1364, 0
  %1346 = select i1 %1345, i64 %10, i64 0
  %1347 = getelementptr i32, ptr %9, i64 %1346
  %1348 = getelementptr i32, ptr %1347, i64 %1365
  store i32 %59, ptr %1348, align 4
  br label %1349
1349:
  %1350 = load i64, ptr %101, align 8
  %1351 = icmp slt i64 %1350, 0
  %1352 = select i1 %1351, i64 %53, i64 0
  %1353 = getelementptr i32, ptr %52, i64 %1350
  %1354 = getelementptr i32, ptr %1353, i64 %1352
  store i32 %1364, ptr %1354, align 4
  %1355 = load i64, ptr %101, align 8
  %1356 = add nsw i64 %1355, 1
  store i64 %1356, ptr %101, align 8
  br label %1357
1357:
  %1358 = icmp eq i64 %1490, %1362
  br i1 %1358, label %1463, label %1359
1359:
  %1360 = phi i64 [ 0, %1104 ], [ %1176, %1357 ]
  %1361 = phi i64 [ 0, %1104 ], [ %1362, %1357 ]
  %1362 = add nuw nsw i64 %1361, 1
  %1363 = getelementptr i32, ptr %1492, i64 %1361
  %1364 = load i32, ptr %1363, align 4
  %1365 = sext i32 %1364 to i64
  br i1 %82, label %1366, label %1369
1366:
  %1367 = phi i64 [ %1377, %1369 ], [ 0, %1359 ]
  store i64 0, ptr %57, align 8
  call fastcc void @0(ptr %57, ptr nonnull readonly %17, ptr readonly %19, i64 %1367)
  %1368 = load i64, ptr %57, align 8
  br i1 %65, label %1119, label %1175
1369:
  %1370 = sdiv i64 %1365, %8
  %1371 = srem i64 %1365, %8
  %1372 = xor i64 %1371, %8
  %1373 = icmp slt i64 %1372, 0
  %1374 = icmp ne i64 %1371, 0
  %1375 = and i1 %1374, %1373
  %1376 = sext i1 %1375 to i64
  %1377 = add nsw i64 %1370, %1376
  br label %1366
1378:
  %1379 = mul nsw i64 %1178, %1368
  %1380 = icmp sgt i64 %1177, 0
  %1381 = icmp sgt i64 %1368, 0
  %1382 = icmp slt i64 %1379, 1
  %1383 = xor i1 %1380, %1382
  %1384 = select i1 %1383, i1 %1381, i1 false
  br i1 %1384, label %1385, label %1344
1385:
  %1386 = load i64, ptr %92, align 8
  %1387 = icmp slt i64 %1176, 1
  br label %1388
1388:
  %1389 = phi i1 [ false, %1385 ], [ %1336, %1335 ]
  %1390 = phi i64 [ %1368, %1385 ], [ %1392, %1335 ]
  %1391 = phi i64 [ %1386, %1385 ], [ %1393, %1335 ]
  %1392 = add nsw i64 %1390, -1
  %1393 = add i64 %1391, %1178
  %1394 = load i64, ptr %94, align 8
  %1395 = shl i64 %1394, 3
  %1396 = add i64 %1395, %1391
  %1397 = inttoptr i64 %1396 to ptr
  %1398 = load i64, ptr %1397, align 8
  %1399 = icmp eq i64 %1398, 2
  br i1 %1399, label %1180, label %1335
1400:
  %1401 = phi i64 [ %1244, %1216 ], [ %1266, %1257 ], [ %1255, %1254 ]
  %1402 = icmp eq i64 %1401, 0
  br i1 %1402, label %1335, label %1267
1403:
  %1404 = phi i64 [ %1420, %1403 ], [ %1334, %1333 ]
  %1405 = phi i64 [ %1406, %1403 ], [ 0, %1333 ]
  %1406 = add nuw nsw i64 %1405, 1
  %1407 = getelementptr i32, ptr %74, i64 %1405
  %1408 = load i32, ptr %1407, align 4
  %1409 = sext i32 %1408 to i64
  %1410 = icmp slt i64 %1404, 0
  %1411 = select i1 %1410, i64 %34, i64 0
  %1412 = add i64 %1411, %1404
  %1413 = icmp slt i32 %1408, 0
  %1414 = select i1 %1413, i64 %35, i64 0
  %1415 = mul i64 %1412, %35
  %1416 = getelementptr i32, ptr %33, i64 %1415
  %1417 = getelementptr i32, ptr %1416, i64 %1414
  %1418 = getelementptr i32, ptr %1417, i64 %1409
  %1419 = load i32, ptr %1418, align 4
  %1420 = sext i32 %1419 to i64
  %1421 = icmp eq i64 %1176, %1406
  br i1 %1421, label %1422, label %1403
1422:
  %1423 = phi i64 [ %1334, %1333 ], [ %1420, %1403 ]
  %1424 = icmp slt i64 %1423, 0
  %1425 = select i1 %1424, i64 %28, i64 0
  %1426 = add i64 %1425, %1423
  %1427 = mul i64 %1426, %29
  %1428 = getelementptr i64, ptr %27, i64 %1427
  %1429 = getelementptr i8, ptr %1428, i64 8
  %1430 = load i64, ptr %1429, align 8
  %1431 = icmp eq i64 %1430, %1423
  br i1 %1431, label %1456, label %1432
1432:
  %1433 = phi i64 [ %1447, %1432 ], [ %1423, %1422 ]
  %1434 = icmp slt i64 %1433, 0
  %1435 = select i1 %1434, i64 %28, i64 0
  %1436 = add i64 %1435, %1433
  %1437 = mul i64 %1436, %29
  %1438 = getelementptr i64, ptr %27, i64 %1437
  %1439 = getelementptr i8, ptr %1438, i64 8
  %1440 = load i64, ptr %1439, align 8
  %1441 = icmp slt i64 %1440, 0
  %1442 = select i1 %1441, i64 %28, i64 0
  %1443 = add i64 %1442, %1440
  %1444 = mul i64 %1443, %29
  %1445 = getelementptr i64, ptr %27, i64 %1444
  %1446 = getelementptr i8, ptr %1445, i64 8
  %1447 = load i64, ptr %1446, align 8
  store i64 %1447, ptr %1439, align 8
  %1448 = icmp slt i64 %1447, 0
  %1449 = select i1 %1448, i64 %28, i64 0
  %1450 = add i64 %1449, %1447
  %1451 = mul i64 %1450, %29
  %1452 = getelementptr i64, ptr %27, i64 %1451
  %1453 = getelementptr i8, ptr %1452, i64 8
  %1454 = load i64, ptr %1453, align 8
  %1455 = icmp eq i64 %1454, %1447
  br i1 %1455, label %1456, label %1432
1456:
  %1457 = phi i64 [ %1427, %1422 ], [ %1451, %1432 ]
  %1458 = getelementptr i64, ptr %27, i64 %1457
  %1459 = getelementptr i8, ptr %1458, i64 48
  %1460 = load i64, ptr %1459, align 8
  %1461 = icmp eq i64 %1460, 0
  %1462 = or i1 %1389, %1461
  br label %1335
1463:
  br label %1467
1464:
  %1465 = load i64, ptr %100, align 8
  %1466 = add nsw i64 %1465, 1
  store i64 %1466, ptr %100, align 8
  br label %1547
1467:
  %1468 = icmp sgt i64 %1471, 1
  br i1 %1468, label %1469, label %1567
1469:
  %1470 = phi i64 [ %60, %63 ], [ %1473, %1467 ]
  %1471 = phi i64 [ %61, %63 ], [ %1472, %1467 ]
  %1472 = add nsw i64 %1471, -1
  %1473 = add i64 %1470, 1
  store i64 %1470, ptr %54, align 8
  %1474 = icmp slt i64 %1470, -1
  %1475 = select i1 %1474, i64 %16, i64 0
  %1476 = getelementptr i64, ptr %15, i64 %1470
  %1477 = getelementptr i8, ptr %1476, i64 8
  %1478 = getelementptr i64, ptr %1477, i64 %1475
  %1479 = load i64, ptr %1478, align 8
  %1480 = icmp slt i64 %1470, 0
  %1481 = select i1 %1480, i64 %16, i64 0
  %1482 = getelementptr i64, ptr %1476, i64 %1481
  %1483 = load i64, ptr %1482, align 8
  %1484 = icmp slt i64 %1483, 0
  %1485 = select i1 %1484, i64 %14, i64 0
  %1486 = add i64 %1485, %1483
  %1487 = icmp slt i64 %1486, 0
  br i1 %1487, label %1494, label %1495
1488:
  %1489 = phi i64 [ %14, %1509 ], [ %1507, %1506 ]
  %1490 = sub i64 %1489, %1500
  %1491 = tail call i64 @llvm.smax.i64(i64 %1490, i64 0)
  %1492 = getelementptr i32, ptr %13, i64 %1500
  %1493 = icmp sgt i64 %1490, 0
  br i1 %1493, label %1510, label %1467
1494:
  br label %1495
1495:
  %1496 = phi i64 [ 0, %1494 ], [ %1486, %1469 ]
  %1497 = icmp slt i64 %1486, %14
  br i1 %1497, label %1499, label %1498
1498:
  br label %1499
1499:
  %1500 = phi i64 [ %14, %1498 ], [ %1496, %1495 ]
  %1501 = icmp slt i64 %1479, 0
  %1502 = select i1 %1501, i64 %14, i64 0
  %1503 = add i64 %1502, %1479
  %1504 = icmp slt i64 %1503, 0
  br i1 %1504, label %1505, label %1506
1505:
  br label %1506
1506:
  %1507 = phi i64 [ 0, %1505 ], [ %1503, %1499 ]
  %1508 = icmp slt i64 %1503, %14
  br i1 %1508, label %1488, label %1509
1509:
  br label %1488
1510:
  %1511 = phi i1 [ %1525, %1510 ], [ false, %1488 ]
  %1512 = phi i64 [ %1516, %1510 ], [ 0, %1488 ]
  %1513 = shl i64 %1512, 2
  %1514 = getelementptr i8, ptr %1492, i64 %1513
  %1515 = load i32, ptr %1514, align 4
  %1516 = add nuw nsw i64 %1512, 1
  %1517 = sext i32 %1515 to i64
  %1518 = icmp slt i32 %1515, 0
  %1519 = select i1 %1518, i64 %49, i64 0
  %1520 = getelementptr i8, ptr %48, i64 %1517
  %1521 = getelementptr i8, ptr %1520, i64 %1519
  %1522 = load i8, ptr %1521, align 1
  %1523 = and i8 %1522, 4
  %1524 = icmp ne i8 %1523, 0
  %1525 = or i1 %1511, %1524
  %1526 = icmp eq i64 %1516, %1490
  br i1 %1526, label %102, label %1510
1527:
  br label %1567
1528:
  %1529 = getelementptr i8, ptr %54, i64 24
  store i64 %619, ptr %1529, align 8
  br label %1088
1530:
  %1531 = phi i1 [ %1101, %1099 ], [ false, %1092 ]
  %1532 = phi i64 [ %1533, %1099 ], [ 0, %1092 ]
  %1533 = add nuw nsw i64 %1532, 1
  %1534 = mul i64 %1532, %29
  %1535 = getelementptr i64, ptr %27, i64 %1534
  %1536 = getelementptr i8, ptr %1535, i64 56
  %1537 = load i64, ptr %1536, align 8
  %1538 = icmp slt i64 %1537, 0
  %1539 = select i1 %1538, i64 %28, i64 0
  %1540 = add i64 %1539, %1537
  %1541 = mul i64 %1540, %29
  %1542 = getelementptr i64, ptr %27, i64 %1541
  %1543 = getelementptr i8, ptr %1542, i64 32
  %1544 = load i64, ptr %1543, align 8
  %1545 = icmp eq i64 %1544, 2
  br i1 %1545, label %1095, label %1099
1546:
  br label %1567
1547:
  %1548 = phi i64 [ %1552, %1547 ], [ 0, %1464 ]
  %1549 = shl i64 %1548, 2
  %1550 = getelementptr i8, ptr %1492, i64 %1549
  %1551 = load i32, ptr %1550, align 4
  %1552 = add nuw nsw i64 %1548, 1
  %1553 = sext i32 %1551 to i64
  %1554 = icmp slt i32 %1551, 0
  %1555 = select i1 %1554, i64 %49, i64 0
  %1556 = getelementptr i8, ptr %48, i64 %1553
  %1557 = getelementptr i8, ptr %1556, i64 %1555
  %1558 = load i8, ptr %1557, align 1
  %1559 = or i8 %1558, 16
  store i8 %1559, ptr %1557, align 1
  %1560 = load i64, ptr %100, align 8
  %1561 = select i1 %1554, i64 %10, i64 0
  %1562 = getelementptr i32, ptr %9, i64 %1553
  %1563 = getelementptr i32, ptr %1562, i64 %1561
  %1564 = trunc i64 %1560 to i32
  %1565 = xor i32 %1564, -1
  store i32 %1565, ptr %1563, align 4
  %1566 = icmp eq i64 %1552, %1490
  br i1 %1566, label %1467, label %1547
1567:
  %1568 = phi i64 [ undef, %1527 ], [ undef, %1546 ], [ %1089, %1088 ], [ 0, %56 ], [ 0, %1467 ]
  ret i64 %1568
}
define noundef i64 @rename_all(ptr readonly %0, i64 %1, i64 %2, ptr readonly %3, i64 %4, i64 %5, ptr %6, i64 %7, i64 %8, ptr writeonly %9, i64 %10, i64 %11) nounwind {
  %13 = icmp slt i64 %1, 1
  br i1 %13, label %111, label %14
14:
  %15 = getelementptr i32, ptr %6, i64 %8
  %16 = shl i64 %8, 3
  %17 = getelementptr i8, ptr %6, i64 %16
  %18 = icmp slt i64 %2, 1
  %19 = add i64 %2, -1
  %20 = icmp slt i64 %19, 1
  %21 = icmp slt i64 %4, 1
  br label %43
22:
  %23 = icmp eq i64 %45, %1
  br i1 %23, label %111, label %43
24:
  %25 = phi i64 [ %41, %24 ], [ %104, %103 ]
  %26 = phi i64 [ %27, %24 ], [ 0, %103 ]
  %27 = add nuw nsw i64 %26, 1
  %28 = getelementptr i32, ptr %17, i64 %26
  %29 = load i32, ptr %28, align 4
  %30 = sext i32 %29 to i64
  %31 = icmp slt i64 %25, 0
  %32 = select i1 %31, i64 %4, i64 0
  %33 = add i64 %32, %25
  %34 = icmp slt i32 %29, 0
  %35 = select i1 %34, i64 %5, i64 0
  %36 = mul i64 %33, %5
  %37 = getelementptr i32, ptr %3, i64 %36
  %38 = getelementptr i32, ptr %37, i64 %35
  %39 = getelementptr i32, ptr %38, i64 %30
  %40 = load i32, ptr %39, align 4
  %41 = sext i32 %40 to i64
  %42 = icmp eq i64 %98, %27
  br i1 %42, label %106, label %24
43:
  %44 = phi i64 [ 0, %14 ], [ %45, %22 ]
  %45 = add nuw nsw i64 %44, 1
  %46 = mul i64 %44, %2
  %47 = getelementptr i32, ptr %0, i64 %46
  br i1 %18, label %48, label %90
48:
  br i1 %20, label %97, label %49
49:
  %50 = phi i64 [ %88, %87 ], [ 0, %48 ]
  %51 = phi i64 [ %52, %87 ], [ 1, %48 ]
  %52 = add nuw i64 %51, 1
  %53 = getelementptr i32, ptr %15, i64 %51
  %54 = getelementptr i8, ptr %53, i64 -4
  %55 = load i32, ptr %54, align 4
  %56 = load i32, ptr %53, align 4
  %57 = icmp sgt i32 %55, %56
  br i1 %57, label %58, label %87
58:
  %59 = phi i64 [ %77, %79 ], [ %50, %49 ]
  %60 = phi i64 [ %66, %79 ], [ %51, %49 ]
  %61 = icmp slt i64 %60, 0
  %62 = select i1 %61, i64 %8, i64 0
  %63 = getelementptr i32, ptr %15, i64 %60
  %64 = getelementptr i32, ptr %63, i64 %62
  %65 = load i32, ptr %64, align 4
  %66 = add nsw i64 %60, -1
  %67 = icmp sgt i64 %60, 0
  %68 = select i1 %67, i64 0, i64 %8
  %69 = getelementptr i32, ptr %15, i64 %66
  %70 = getelementptr i32, ptr %69, i64 %68
  %71 = load i32, ptr %70, align 4
  store i32 %65, ptr %70, align 4
  store i32 %71, ptr %64, align 4
  %72 = icmp slt i64 %59, 0
  %73 = select i1 %72, i64 %8, i64 0
  %74 = getelementptr i32, ptr %17, i64 %59
  %75 = getelementptr i32, ptr %74, i64 %73
  %76 = trunc i64 %66 to i32
  store i32 %76, ptr %75, align 4
  %77 = add nsw i64 %59, 1
  %78 = icmp eq i64 %66, 0
  br i1 %78, label %87, label %79
79:
  %80 = icmp slt i64 %60, 2
  %81 = select i1 %80, i64 %8, i64 0
  %82 = getelementptr i8, ptr %63, i64 -8
  %83 = getelementptr i32, ptr %82, i64 %81
  %84 = load i32, ptr %83, align 4
  %85 = load i32, ptr %70, align 4
  %86 = icmp sgt i32 %84, %85
  br i1 %86, label %58, label %87
87:
  %88 = phi i64 [ %50, %49 ], [ %77, %58 ], [ %77, %79 ]
  %89 = icmp eq i64 %52, %2
  br i1 %89, label %97, label %49
90:
  %91 = phi i64 [ %92, %90 ], [ 0, %43 ]
  %92 = add nuw nsw i64 %91, 1
  %93 = getelementptr i32, ptr %47, i64 %91
  %94 = load i32, ptr %93, align 4
  %95 = getelementptr i32, ptr %15, i64 %91
  store i32 %94, ptr %95, align 4
  %96 = icmp eq i64 %2, %92
  br i1 %96, label %48, label %90
97:
  %98 = phi i64 [ 0, %48 ], [ %88, %87 ]
  br i1 %21, label %22, label %99
99:
  %100 = icmp slt i64 %98, 1
  %101 = mul i64 %44, %11
  %102 = getelementptr i32, ptr %9, i64 %101
  br label %103
103:
  %104 = phi i64 [ 0, %99 ], [ %105, %106 ]
  %105 = add nuw nsw i64 %104, 1
  br i1 %100, label %106, label %24
106:
  %107 = phi i64 [ %104, %103 ], [ %41, %24 ]
  %108 = getelementptr i32, ptr %102, i64 %104
  %109 = trunc i64 %107 to i32
  store i32 %109, ptr %108, align 4
  %110 = icmp eq i64 %4, %105
  br i1 %110, label %22, label %103
111:
  ret i64 0
}
define i64 @nearest(ptr readonly %0, i64 %1, ptr readonly %2, i64 %3, ptr readonly %4, i64 %5, ptr readonly %6, i64 %7, i64 %8, ptr readonly %9, i64 %10, ptr readonly %11, i64 %12, ptr %13, i64 %14, ptr %15, i64 %16, ptr writeonly %17, i64 %18) nounwind {
  %20 = icmp sgt i64 %12, 0
  br i1 %20, label %21, label %208
21:
  %22 = icmp eq i64 %8, 0
  %23 = icmp eq i64 %8, 1
  br label %24
24:
  %25 = phi i64 [ %108, %107 ], [ 0, %21 ]
  %26 = phi i64 [ %109, %107 ], [ 0, %21 ]
  %27 = phi i64 [ %59, %107 ], [ 0, %21 ]
  %28 = phi i64 [ %111, %107 ], [ 0, %21 ]
  %29 = phi i64 [ %110, %107 ], [ 0, %21 ]
  %30 = icmp slt i64 %28, %12
  br i1 %30, label %31, label %57
31:
  %32 = getelementptr i64, ptr %11, i64 %28
  %33 = load i64, ptr %32, align 8
  %34 = sub i64 %33, %27
  %35 = mul i64 %34, %8
  %36 = icmp slt i64 %35, 1
  br i1 %36, label %57, label %37
37:
  %38 = mul nsw i64 %27, %8
  br label %115
39:
  %40 = select i1 %121, i64 %14, i64 0
  %41 = getelementptr i32, ptr %13, i64 %118
  %42 = getelementptr i32, ptr %41, i64 %40
  %43 = load i32, ptr %42, align 4
  %44 = icmp eq i32 %43, 0
  br i1 %44, label %45, label %52
45:
  store i32 -1, ptr %42, align 4
  %46 = icmp slt i64 %116, 0
  %47 = select i1 %46, i64 %16, i64 0
  %48 = getelementptr i32, ptr %15, i64 %116
  %49 = getelementptr i32, ptr %48, i64 %47
  %50 = trunc i64 %118 to i32
  store i32 %50, ptr %49, align 4
  %51 = add nsw i64 %116, 1
  br label %52
52:
  %53 = phi i64 [ %116, %39 ], [ %51, %45 ], [ %116, %115 ]
  %54 = icmp samesign ugt i64 %117, 1
  br i1 %54, label %115, label %55
55:
  %56 = load i64, ptr %32, align 8
  br label %57
57:
  %58 = phi i64 [ %26, %24 ], [ %26, %31 ], [ %53, %55 ]
  %59 = phi i64 [ %27, %24 ], [ %33, %31 ], [ %56, %55 ]
  %60 = icmp slt i64 %25, %58
  br i1 %60, label %61, label %107
61:
  %62 = phi i64 [ %71, %104 ], [ %25, %57 ]
  %63 = phi i64 [ %105, %104 ], [ %58, %57 ]
  %64 = phi i64 [ %87, %104 ], [ %29, %57 ]
  %65 = icmp slt i64 %62, 0
  %66 = select i1 %65, i64 %16, i64 0
  %67 = getelementptr i32, ptr %15, i64 %62
  %68 = getelementptr i32, ptr %67, i64 %66
  %69 = load i32, ptr %68, align 4
  %70 = sext i32 %69 to i64
  %71 = add i64 %62, 1
  %72 = icmp slt i32 %69, 0
  %73 = select i1 %72, i64 %10, i64 0
  %74 = getelementptr i8, ptr %9, i64 %73
  %75 = getelementptr i8, ptr %74, i64 %70
  %76 = load i8, ptr %75, align 1
  %77 = and i8 %76, 24
  %78 = icmp eq i8 %77, 0
  br i1 %78, label %86, label %79
79:
  %80 = icmp slt i64 %64, 0
  %81 = select i1 %80, i64 %18, i64 0
  %82 = getelementptr i64, ptr %17, i64 %64
  %83 = getelementptr i64, ptr %82, i64 %81
  store i64 %70, ptr %83, align 8
  %84 = add nsw i64 %64, 1
  %85 = icmp eq i64 %84, %18
  br i1 %85, label %208, label %86
86:
  %87 = phi i64 [ %84, %79 ], [ %64, %61 ]
  br i1 %22, label %150, label %128
88:
  %89 = getelementptr i8, ptr %9, i64 %206
  %90 = load i8, ptr %89, align 1
  %91 = and i8 %90, 1
  %92 = icmp eq i8 %91, 0
  br i1 %92, label %101, label %93
93:
  %94 = getelementptr i32, ptr %13, i64 %206
  %95 = load i32, ptr %94, align 4
  %96 = icmp eq i32 %95, 0
  br i1 %96, label %97, label %101
97:
  store i32 %161, ptr %94, align 4
  %98 = getelementptr i32, ptr %15, i64 %163
  %99 = trunc i64 %206 to i32
  store i32 %99, ptr %98, align 4
  %100 = add nuw nsw i64 %163, 1
  br label %101
101:
  %102 = phi i64 [ %163, %93 ], [ %100, %97 ], [ %163, %88 ], [ %163, %205 ]
  %103 = icmp samesign ugt i64 %164, 1
  br i1 %103, label %162, label %104
104:
  %105 = phi i64 [ %63, %150 ], [ %102, %101 ]
  %106 = icmp eq i64 %71, %58
  br i1 %106, label %107, label %61
107:
  %108 = phi i64 [ %25, %57 ], [ %58, %104 ]
  %109 = phi i64 [ %58, %57 ], [ %105, %104 ]
  %110 = phi i64 [ %29, %57 ], [ %87, %104 ]
  %111 = add nuw nsw i64 %28, 1
  %112 = icmp slt i64 %111, %12
  %113 = icmp slt i64 %108, %109
  %114 = select i1 %112, i1 true, i1 %113
  br i1 %114, label %24, label %208
115:
  %116 = phi i64 [ %53, %52 ], [ %26, %37 ]
  %117 = phi i64 [ %119, %52 ], [ %35, %37 ]
  %118 = phi i64 [ %120, %52 ], [ %38, %37 ]
  %119 = add nsw i64 %117, -1
  %120 = add i64 %118, 1
  %121 = icmp slt i64 %118, 0
  %122 = select i1 %121, i64 %10, i64 0
  %123 = getelementptr i8, ptr %9, i64 %118
  %124 = getelementptr i8, ptr %123, i64 %122
  %125 = load i8, ptr %124, align 1
  %126 = and i8 %125, 3
  %127 = icmp eq i8 %126, 3
  br i1 %127, label %39, label %52
128:
  %129 = sdiv i64 %70, %8
  %130 = srem i64 %70, %8
  %131 = xor i64 %130, %8
  %132 = icmp slt i64 %131, 0
  %133 = icmp ne i64 %130, 0
  %134 = and i1 %133, %132
  %135 = sext i1 %134 to i64
  %136 = add nsw i64 %129, %135
  %137 = freeze i64 %136
  %138 = icmp slt i64 %137, 0
  %139 = select i1 %138, i64 %1, i64 0
  %140 = getelementptr i64, ptr %0, i64 %137
  %141 = getelementptr i64, ptr %140, i64 %139
  %142 = icmp sgt i64 %131, -1
  %143 = icmp eq i64 %130, 0
  %144 = or i1 %143, %142
  %145 = zext i1 %144 to i64
  %146 = add nsw i64 %129, %145
  %147 = freeze i64 %146
  %148 = icmp slt i64 %147, 0
  %149 = select i1 %148, i64 %1, i64 0
  br label %150
150:
  %151 = phi i64 [ %147, %128 ], [ 1, %86 ]
  %152 = phi ptr [ %141, %128 ], [ %0, %86 ]
  %153 = phi i64 [ %149, %128 ], [ 0, %86 ]
  %154 = load i64, ptr %152, align 8
  %155 = getelementptr i64, ptr %0, i64 %151
  %156 = getelementptr i64, ptr %155, i64 %153
  %157 = load i64, ptr %156, align 8
  %158 = sub i64 %157, %154
  %159 = icmp slt i64 %158, 1
  br i1 %159, label %104, label %160
160:
  %161 = add i32 %69, 1
  br label %162
162:
  %163 = phi i64 [ %63, %160 ], [ %102, %101 ]
  %164 = phi i64 [ %158, %160 ], [ %166, %101 ]
  %165 = phi i64 [ %154, %160 ], [ %167, %101 ]
  %166 = add nsw i64 %164, -1
  %167 = add i64 %165, 1
  br i1 %22, label %168, label %197
168:
  %169 = phi i64 [ %204, %197 ], [ 0, %162 ]
  %170 = icmp slt i64 %165, 0
  %171 = select i1 %170, i64 %3, i64 0
  %172 = getelementptr i32, ptr %2, i64 %165
  %173 = getelementptr i32, ptr %172, i64 %171
  %174 = load i32, ptr %173, align 4
  %175 = sext i32 %174 to i64
  %176 = icmp slt i32 %174, 0
  %177 = select i1 %23, i1 true, i1 %176
  br i1 %177, label %205, label %178
178:
  %179 = mul nsw i64 %8, %175
  %180 = select i1 %170, i64 %5, i64 0
  %181 = getelementptr i32, ptr %4, i64 %165
  %182 = getelementptr i32, ptr %181, i64 %180
  %183 = load i32, ptr %182, align 4
  %184 = sext i32 %183 to i64
  %185 = icmp slt i32 %183, 0
  %186 = select i1 %185, i64 %7, i64 0
  %187 = add i64 %186, %184
  %188 = icmp slt i64 %169, 0
  %189 = select i1 %188, i64 %8, i64 0
  %190 = mul i64 %187, %8
  %191 = getelementptr i32, ptr %6, i64 %190
  %192 = getelementptr i32, ptr %191, i64 %169
  %193 = getelementptr i32, ptr %192, i64 %189
  %194 = load i32, ptr %193, align 4
  %195 = sext i32 %194 to i64
  %196 = add nsw i64 %179, %195
  br label %205
197:
  %198 = srem i64 %70, %8
  %199 = xor i64 %198, %8
  %200 = icmp slt i64 %199, 0
  %201 = icmp ne i64 %198, 0
  %202 = and i1 %201, %200
  %203 = select i1 %202, i64 %8, i64 0
  %204 = add i64 %203, %198
  br label %168
205:
  %206 = phi i64 [ %196, %178 ], [ %175, %168 ]
  %207 = icmp sgt i64 %206, -1
  br i1 %207, label %88, label %101
208:
  %209 = phi i64 [ 0, %19 ], [ %18, %79 ], [ %110, %107 ]
  ret i64 %209
}
declare i64 @llvm.smin.i64(i64, i64)
declare i64 @llvm.smax.i64(i64, i64)
declare void @llvm.memset.p0.i64(ptr writeonly, i8, i64, i1 immarg)
declare i64 @llvm.usub.sat.i64(i64, i64)
