; made from abdbd253a27dd5de409542095df84ae3fc178c88117038c64a9898a728104186
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
declare i64 @llvm.cttz.i64(i64, i1 immarg)
define i64 @run_walks(ptr %0, i64 %1, i64 %2) nounwind {
  %4 = load i64, ptr %0, align 8
  %5 = getelementptr i8, ptr %0, i64 120
  %6 = load i64, ptr %5, align 8
  %7 = getelementptr i8, ptr %0, i64 136
  %8 = load i64, ptr %7, align 8
  %9 = getelementptr i8, ptr %0, i64 168
  %10 = load i64, ptr %9, align 8
  %11 = getelementptr i8, ptr %0, i64 160
  %12 = load i64, ptr %11, align 8
  %13 = getelementptr i8, ptr %0, i64 112
  %14 = load i64, ptr %13, align 8
  %15 = inttoptr i64 %14 to ptr
  %16 = load i64, ptr %15, align 8
  %17 = icmp eq i64 %16, 0
  br i1 %17, label %18, label %500
18:
  %19 = getelementptr i8, ptr %0, i64 192
  %20 = getelementptr i8, ptr %0, i64 184
  %21 = getelementptr i8, ptr %0, i64 88
  %22 = getelementptr i8, ptr %0, i64 72
  %23 = shl nsw i64 %4, 3
  %24 = getelementptr i8, ptr %0, i64 64
  %25 = icmp sgt i64 %4, 3
  %26 = and i64 %4, 2
  %27 = icmp eq i64 %26, 0
  %28 = and i64 %4, 1
  %29 = icmp eq i64 %28, 0
  %30 = getelementptr i8, ptr %0, i64 200
  %31 = getelementptr i8, ptr %0, i64 104
  %32 = getelementptr i8, ptr %0, i64 80
  %33 = getelementptr i8, ptr %0, i64 208
  %34 = getelementptr i8, ptr %0, i64 224
  %35 = getelementptr i8, ptr %0, i64 272
  %36 = getelementptr i8, ptr %0, i64 40
  %37 = getelementptr i8, ptr %0, i64 216
  %38 = getelementptr i8, ptr %0, i64 24
  %39 = getelementptr i8, ptr %0, i64 128
  %40 = getelementptr i8, ptr %0, i64 16
  %41 = getelementptr i8, ptr %0, i64 48
  %42 = getelementptr i8, ptr %0, i64 264
  %43 = inttoptr i64 %10 to ptr
  %44 = add i64 %10, 24
  %45 = inttoptr i64 %44 to ptr
  %46 = getelementptr i8, ptr %0, i64 8
  %47 = getelementptr i8, ptr %0, i64 144
  %48 = add i64 %10, 8
  %49 = inttoptr i64 %48 to ptr
  %50 = add i64 %10, 16
  %51 = inttoptr i64 %50 to ptr
  %52 = getelementptr i8, ptr %0, i64 56
  %53 = getelementptr i8, ptr %0, i64 32
  %54 = getelementptr i8, ptr %0, i64 96
  %55 = getelementptr i8, ptr %0, i64 176
  %56 = getelementptr i8, ptr %0, i64 240
  %57 = getelementptr i8, ptr %0, i64 232
  %58 = getelementptr i8, ptr %0, i64 248
  %59 = getelementptr i8, ptr %0, i64 256
  %60 = load i64, ptr %19, align 8
  br label %66
61:
  %62 = phi i64 [ 280, %247 ], [ 280, %242 ], [ 280, %225 ], [ 152, %231 ]
  %63 = phi i64 [ %248, %247 ], [ %243, %242 ], [ %226, %225 ], [ %236, %231 ]
  %64 = phi i64 [ 5, %247 ], [ 4, %242 ], [ 3, %225 ], [ 2, %231 ]
  %65 = getelementptr i8, ptr %0, i64 %62
  store i64 %63, ptr %65, align 8
  br label %500
66:
  %67 = phi i64 [ %60, %18 ], [ %405, %404 ]
  %68 = icmp slt i64 %67, 0
  br i1 %68, label %69, label %111
69:
  %70 = load i64, ptr %20, align 8
  %71 = icmp eq i64 %70, %2
  br i1 %71, label %500, label %72
72:
  %73 = load i64, ptr %21, align 8
  %74 = mul i64 %70, -7046029254386353131
  %75 = add i64 %74, -7046029254386353131
  %76 = add i64 %75, %73
  %77 = lshr i64 %76, 32
  %78 = xor i64 %77, %76
  %79 = mul i64 %78, -2960836687051489901
  %80 = lshr i64 %79, 32
  %81 = xor i64 %80, %79
  %82 = mul i64 %81, -2960836687051489901
  %83 = lshr i64 %82, 32
  %84 = xor i64 %83, %82
  %85 = load i64, ptr %22, align 8
  %86 = mul i64 %83, %85
  %87 = lshr i64 %86, 32
  %88 = load i64, ptr %24, align 8
  %89 = mul nsw i64 %87, %23
  %90 = add nsw i64 %89, %88
  br i1 %25, label %413, label %424
91:
  %92 = add i64 %84, -7046029254386353131
  %93 = lshr i64 %92, 32
  %94 = xor i64 %93, %92
  %95 = mul i64 %94, -2960836687051489901
  %96 = lshr i64 %95, 32
  %97 = xor i64 %96, %95
  %98 = mul i64 %97, -2960836687051489901
  %99 = lshr i64 %98, 32
  %100 = xor i64 %99, %98
  store i64 %100, ptr %30, align 8
  %101 = load i64, ptr %32, align 8
  %102 = tail call i64 @llvm.smin.i64(i64 %101, i64 2147483648)
  %103 = mul i64 %102, %99
  %104 = lshr i64 %103, 32
  %105 = lshr i64 %100, 30
  %106 = and i64 %105, 3
  %107 = tail call i64 @llvm.umin.i64(i64 %106, i64 2)
  %108 = mul nuw nsw i64 %107, %107
  %109 = mul nuw nsw i64 %108, %104
  %110 = lshr i64 %109, 2
  store i64 %110, ptr %33, align 8
  br label %111
111:
  %112 = phi i64 [ 0, %91 ], [ 0, %443 ], [ %67, %66 ]
  %113 = load i64, ptr %34, align 8
  %114 = icmp eq i64 %113, 0
  br i1 %114, label %148, label %115
115:
  %116 = mul nsw i64 %112, %23
  %117 = add nsw i64 %116, %113
  br i1 %25, label %118, label %129
118:
  %119 = phi i64 [ %126, %118 ], [ 0, %115 ]
  %120 = shl nsw i64 %119, 3
  %121 = add nsw i64 %120, %6
  %122 = add nsw i64 %120, %117
  %123 = inttoptr i64 %121 to ptr
  %124 = load <4 x i64>, ptr %123, align 8
  %125 = inttoptr i64 %122 to ptr
  store <4 x i64> %124, ptr %125, align 8
  %126 = add nuw nsw i64 %119, 4
  %127 = add nuw nsw i64 %119, 8
  %128 = icmp sgt i64 %127, %4
  br i1 %128, label %129, label %118
129:
  %130 = phi i64 [ 0, %115 ], [ %126, %118 ]
  br i1 %27, label %139, label %131
131:
  %132 = shl nsw i64 %130, 3
  %133 = add nsw i64 %132, %6
  %134 = add nsw i64 %132, %117
  %135 = inttoptr i64 %133 to ptr
  %136 = load <2 x i64>, ptr %135, align 8
  %137 = inttoptr i64 %134 to ptr
  store <2 x i64> %136, ptr %137, align 8
  %138 = add nsw i64 %130, 2
  br label %139
139:
  %140 = phi i64 [ %138, %131 ], [ %130, %129 ]
  br i1 %29, label %148, label %141
141:
  %142 = shl i64 %140, 3
  %143 = add i64 %142, %6
  %144 = inttoptr i64 %143 to ptr
  %145 = load i64, ptr %144, align 8
  %146 = add i64 %142, %117
  %147 = inttoptr i64 %146 to ptr
  store i64 %145, ptr %147, align 8
  br label %148
148:
  %149 = load i64, ptr %19, align 8
  %150 = icmp eq i64 %149, 0
  br i1 %150, label %171, label %151
151:
  %152 = load i64, ptr %35, align 8
  %153 = icmp slt i64 %149, %152
  %154 = load i64, ptr %36, align 8
  br i1 %153, label %155, label %158
155:
  %156 = load i64, ptr %37, align 8
  %157 = or i64 %156, %154
  br label %158
158:
  %159 = phi i64 [ %157, %155 ], [ %154, %151 ]
  %160 = load i64, ptr %38, align 8
  %161 = load i64, ptr %39, align 8
  %162 = inttoptr i64 %160 to ptr
  %163 = tail call i64 %162(i64 %6, i64 %161)
  %164 = and i64 %163, %159
  %165 = icmp eq i64 %164, 0
  br i1 %165, label %178, label %166
166:
  %167 = load i64, ptr %40, align 8
  %168 = load i64, ptr %39, align 8
  %169 = inttoptr i64 %167 to ptr
  %170 = tail call i64 %169(i64 %6, i64 %168, i64 %164)
  br label %178
171:
  %172 = load i64, ptr %41, align 8
  store i64 %172, ptr %37, align 8
  %173 = load i64, ptr %40, align 8
  %174 = load i64, ptr %36, align 8
  %175 = or i64 %174, %172
  %176 = inttoptr i64 %173 to ptr
  %177 = tail call i64 %176(i64 %6, i64 0, i64 %175)
  br label %178
178:
  %179 = phi i64 [ %177, %171 ], [ %170, %166 ], [ 0, %158 ]
  %180 = load i64, ptr %41, align 8
  %181 = and i64 %180, %179
  %182 = icmp eq i64 %181, 0
  br i1 %182, label %221, label %183
183:
  %184 = load i64, ptr %37, align 8
  %185 = xor i64 %181, -1
  %186 = and i64 %184, %185
  store i64 %186, ptr %37, align 8
  br label %187
187:
  %188 = phi i64 [ %181, %183 ], [ %191, %200 ]
  %189 = tail call i64 @llvm.cttz.i64(i64 %188, i1 true)
  %190 = add nsw i64 %188, -1
  %191 = and i64 %190, %188
  %192 = load i64, ptr %42, align 8
  %193 = shl nuw nsw i64 %189, 3
  %194 = add i64 %193, %192
  %195 = inttoptr i64 %194 to ptr
  %196 = load i64, ptr %195, align 8
  %197 = load i64, ptr %19, align 8
  %198 = icmp sgt i64 %196, %197
  br i1 %198, label %199, label %200
199:
  store i64 %197, ptr %195, align 8
  br label %200
200:
  %201 = icmp eq i64 %191, 0
  br i1 %201, label %202, label %187
202:
  %203 = load i64, ptr %41, align 8
  %204 = icmp eq i64 %203, 0
  br i1 %204, label %219, label %205
205:
  %206 = load i64, ptr %42, align 8
  br label %207
207:
  %208 = phi i64 [ %217, %207 ], [ 0, %205 ]
  %209 = phi i64 [ %212, %207 ], [ %203, %205 ]
  %210 = tail call i64 @llvm.cttz.i64(i64 %209, i1 true)
  %211 = add nsw i64 %209, -1
  %212 = and i64 %211, %209
  %213 = shl nuw nsw i64 %210, 3
  %214 = add i64 %213, %206
  %215 = inttoptr i64 %214 to ptr
  %216 = load i64, ptr %215, align 8
  %217 = tail call i64 @llvm.smax.i64(i64 %216, i64 %208)
  %218 = icmp eq i64 %212, 0
  br i1 %218, label %219, label %207
219:
  %220 = phi i64 [ 0, %202 ], [ %217, %207 ]
  store i64 %220, ptr %35, align 8
  br label %221
221:
  %222 = load i64, ptr %36, align 8
  %223 = and i64 %222, %179
  %224 = icmp eq i64 %223, 0
  br i1 %224, label %227, label %225
225:
  %226 = tail call i64 @llvm.cttz.i64(i64 %223, i1 true)
  br label %61
227:
  %228 = load i64, ptr %19, align 8
  %229 = load i64, ptr %32, align 8
  %230 = icmp eq i64 %228, %229
  br i1 %230, label %406, label %231
231:
  store i64 0, ptr %43, align 8
  %232 = load i64, ptr %30, align 8
  store i64 %232, ptr %45, align 8
  %233 = load i64, ptr %46, align 8
  %234 = load i64, ptr %47, align 8
  %235 = inttoptr i64 %233 to ptr
  %236 = tail call i64 %235(i64 %6, i64 %8, i64 %234, i64 %12, i64 %10)
  %237 = load i64, ptr %47, align 8
  %238 = icmp sgt i64 %236, %237
  br i1 %238, label %61, label %239
239:
  %240 = load i64, ptr %49, align 8
  %241 = icmp eq i64 %240, 0
  br i1 %241, label %244, label %242
242:
  %243 = add nsw i64 %240, -1
  br label %61
244:
  %245 = load i64, ptr %51, align 8
  %246 = icmp eq i64 %245, 0
  br i1 %246, label %249, label %247
247:
  %248 = tail call i64 @llvm.cttz.i64(i64 %245, i1 true)
  br label %61
249:
  %250 = load i64, ptr %45, align 8
  %251 = load i64, ptr %52, align 8
  %252 = icmp eq i64 %251, 0
  br i1 %252, label %260, label %253
253:
  %254 = icmp eq i64 %250, 2
  br i1 %254, label %500, label %255
255:
  %256 = load i64, ptr %43, align 8
  %257 = add nsw i64 %256, %236
  %258 = sub i64 0, %250
  %259 = icmp eq i64 %257, %258
  br i1 %259, label %500, label %260
260:
  %261 = load i64, ptr %53, align 8
  %262 = load i64, ptr %11, align 8
  %263 = load i64, ptr %31, align 8
  %264 = load i64, ptr %19, align 8
  %265 = load i64, ptr %33, align 8
  %266 = icmp slt i64 %264, %265
  br i1 %266, label %269, label %267
267:
  %268 = load i64, ptr %54, align 8
  br label %269
269:
  %270 = phi i64 [ %268, %267 ], [ %263, %260 ]
  %271 = load i64, ptr %55, align 8
  %272 = load i64, ptr %56, align 8
  %273 = icmp slt i64 %261, 1
  br i1 %273, label %406, label %331
274:
  %275 = lshr i64 %354, 32
  %276 = icmp eq i64 %275, 0
  br i1 %276, label %406, label %277
277:
  %278 = load i64, ptr %30, align 8
  %279 = add i64 %278, -7046029254386353131
  %280 = lshr i64 %279, 32
  %281 = xor i64 %280, %279
  %282 = mul i64 %281, -2960836687051489901
  %283 = lshr i64 %282, 32
  %284 = xor i64 %283, %282
  %285 = mul i64 %284, -2960836687051489901
  %286 = lshr i64 %285, 32
  %287 = xor i64 %286, %285
  store i64 %287, ptr %30, align 8
  %288 = mul nuw i64 %286, %275
  %289 = or i64 %288, 4294967295
  br label %356
290:
  %291 = shl i64 %366, 3
  %292 = load i64, ptr %57, align 8
  %293 = add i64 %292, %291
  %294 = inttoptr i64 %293 to ptr
  %295 = load i64, ptr %294, align 8
  %296 = add nsw i64 %295, 1
  store i64 %296, ptr %294, align 8
  %297 = icmp eq i64 %263, 0
  br i1 %297, label %446, label %298
298:
  %299 = add i64 %291, %263
  %300 = inttoptr i64 %299 to ptr
  %301 = load i64, ptr %300, align 8
  %302 = load i64, ptr %54, align 8
  %303 = add i64 %302, %291
  %304 = inttoptr i64 %303 to ptr
  %305 = load i64, ptr %304, align 8
  %306 = icmp eq i64 %301, %305
  br i1 %306, label %446, label %307
307:
  %308 = load i64, ptr %30, align 8
  %309 = add i64 %308, -7046029254386353131
  %310 = lshr i64 %309, 32
  %311 = xor i64 %310, %309
  %312 = mul i64 %311, -2960836687051489901
  %313 = lshr i64 %312, 32
  %314 = xor i64 %313, %312
  %315 = mul i64 %314, -2960836687051489901
  %316 = lshr i64 %315, 32
  %317 = xor i64 %316, %315
  store i64 %317, ptr %30, align 8
  %318 = load i64, ptr %32, align 8
  %319 = load i64, ptr %19, align 8
  %320 = sub nsw i64 %318, %319
  %321 = tail call i64 @llvm.smin.i64(i64 %320, i64 2147483648)
  %322 = mul i64 %316, %321
  %323 = lshr i64 %322, 32
  %324 = lshr i64 %317, 30
  %325 = and i64 %324, 3
  %326 = tail call i64 @llvm.umin.i64(i64 %325, i64 2)
  %327 = mul nuw nsw i64 %326, %323
  %328 = mul nuw nsw i64 %327, %326
  %329 = lshr i64 %328, 2
  %330 = add nsw i64 %329, %319
  store i64 %330, ptr %33, align 8
  br label %446
331:
  %332 = phi i64 [ %354, %331 ], [ 0, %269 ]
  %333 = phi i64 [ %334, %331 ], [ 0, %269 ]
  %334 = add nuw nsw i64 %333, 1
  %335 = shl i64 %333, 3
  %336 = add i64 %335, %271
  %337 = inttoptr i64 %336 to ptr
  store i64 %332, ptr %337, align 8
  %338 = add i64 %335, %272
  %339 = inttoptr i64 %338 to ptr
  %340 = load i64, ptr %339, align 8
  %341 = add i64 %335, %262
  %342 = inttoptr i64 %341 to ptr
  %343 = load i64, ptr %342, align 8
  %344 = or i64 %343, %340
  store i64 %344, ptr %339, align 8
  %345 = load i64, ptr %342, align 8
  %346 = and i64 %345, 4294967295
  %347 = add i64 %335, %270
  %348 = inttoptr i64 %347 to ptr
  %349 = load i64, ptr %348, align 8
  %350 = sub nsw i64 0, %346
  %351 = shl i64 %349, 32
  %352 = and i64 %351, %350
  %353 = add i64 %346, %332
  %354 = add i64 %353, %352
  %355 = icmp eq i64 %261, %334
  br i1 %355, label %274, label %331
356:
  %357 = phi i64 [ %366, %356 ], [ -1, %277 ]
  %358 = phi i64 [ %359, %356 ], [ 0, %277 ]
  %359 = add nuw nsw i64 %358, 1
  %360 = shl i64 %358, 3
  %361 = add i64 %360, %271
  %362 = inttoptr i64 %361 to ptr
  %363 = load i64, ptr %362, align 8
  %364 = icmp ule i64 %363, %289
  %365 = zext i1 %364 to i64
  %366 = add nsw i64 %357, %365
  %367 = icmp eq i64 %261, %359
  br i1 %367, label %290, label %356
368:
  %369 = phi i64 [ %376, %368 ], [ 0, %446 ]
  %370 = shl nsw i64 %369, 3
  %371 = add nsw i64 %370, %6
  %372 = add nsw i64 %370, %459
  %373 = inttoptr i64 %371 to ptr
  %374 = load <4 x i64>, ptr %373, align 8
  %375 = inttoptr i64 %372 to ptr
  store <4 x i64> %374, ptr %375, align 8
  %376 = add nuw nsw i64 %369, 4
  %377 = add nuw nsw i64 %369, 8
  %378 = icmp sgt i64 %377, %4
  br i1 %378, label %379, label %368
379:
  %380 = phi i64 [ 0, %446 ], [ %376, %368 ]
  br i1 %27, label %389, label %381
381:
  %382 = shl nsw i64 %380, 3
  %383 = add nsw i64 %382, %6
  %384 = add nsw i64 %382, %459
  %385 = inttoptr i64 %383 to ptr
  %386 = load <2 x i64>, ptr %385, align 8
  %387 = inttoptr i64 %384 to ptr
  store <2 x i64> %386, ptr %387, align 8
  %388 = add nsw i64 %380, 2
  br label %389
389:
  %390 = phi i64 [ %388, %381 ], [ %380, %379 ]
  br i1 %29, label %460, label %391
391:
  %392 = shl i64 %390, 3
  %393 = add i64 %392, %6
  %394 = inttoptr i64 %393 to ptr
  %395 = load i64, ptr %394, align 8
  %396 = add i64 %392, %459
  %397 = inttoptr i64 %396 to ptr
  store i64 %395, ptr %397, align 8
  br label %460
398:
  store i64 %495, ptr %59, align 8
  br label %399
399:
  %400 = load i64, ptr %13, align 8
  %401 = inttoptr i64 %400 to ptr
  %402 = load i64, ptr %401, align 8
  %403 = icmp eq i64 %402, 0
  br i1 %403, label %404, label %500
404:
  %405 = phi i64 [ %495, %399 ], [ -1, %406 ]
  br label %66
406:
  store i64 -1, ptr %19, align 8
  %407 = load i64, ptr %20, align 8
  %408 = add nsw i64 %407, 1
  store i64 %408, ptr %20, align 8
  %409 = load i64, ptr %13, align 8
  %410 = inttoptr i64 %409 to ptr
  %411 = load i64, ptr %410, align 8
  %412 = icmp eq i64 %411, 0
  br i1 %412, label %404, label %500
413:
  %414 = phi i64 [ %421, %413 ], [ 0, %72 ]
  %415 = shl nsw i64 %414, 3
  %416 = add nsw i64 %415, %90
  %417 = add nsw i64 %415, %6
  %418 = inttoptr i64 %416 to ptr
  %419 = load <4 x i64>, ptr %418, align 8
  %420 = inttoptr i64 %417 to ptr
  store <4 x i64> %419, ptr %420, align 8
  %421 = add nuw nsw i64 %414, 4
  %422 = add nuw nsw i64 %414, 8
  %423 = icmp sgt i64 %422, %4
  br i1 %423, label %424, label %413
424:
  %425 = phi i64 [ 0, %72 ], [ %421, %413 ]
  br i1 %27, label %434, label %426
426:
  %427 = shl nsw i64 %425, 3
  %428 = add nsw i64 %427, %90
  %429 = add nsw i64 %427, %6
  %430 = inttoptr i64 %428 to ptr
  %431 = load <2 x i64>, ptr %430, align 8
  %432 = inttoptr i64 %429 to ptr
  store <2 x i64> %431, ptr %432, align 8
  %433 = add nsw i64 %425, 2
  br label %434
434:
  %435 = phi i64 [ %433, %426 ], [ %425, %424 ]
  br i1 %29, label %443, label %436
436:
  %437 = shl i64 %435, 3
  %438 = add i64 %437, %90
  %439 = inttoptr i64 %438 to ptr
  %440 = load i64, ptr %439, align 8
  %441 = add i64 %437, %6
  %442 = inttoptr i64 %441 to ptr
  store i64 %440, ptr %442, align 8
  br label %443
443:
  store i64 %84, ptr %30, align 8
  store i64 0, ptr %19, align 8
  %444 = load i64, ptr %31, align 8
  %445 = icmp eq i64 %444, 0
  br i1 %445, label %111, label %91
446:
  %447 = add i64 %291, %271
  %448 = inttoptr i64 %447 to ptr
  %449 = load i64, ptr %448, align 8
  %450 = and i64 %449, 4294967295
  %451 = and i64 %287, 4294967295
  %452 = add i64 %291, %262
  %453 = inttoptr i64 %452 to ptr
  %454 = load i64, ptr %453, align 8
  %455 = and i64 %454, 4294967295
  %456 = mul nuw i64 %455, %451
  %457 = lshr i64 %456, 32
  %458 = add nuw nsw i64 %457, %450
  %459 = load i64, ptr %39, align 8
  br i1 %25, label %368, label %379
460:
  %461 = mul nsw i64 %458, %23
  %462 = add nsw i64 %461, %8
  br i1 %25, label %463, label %474
463:
  %464 = phi i64 [ %471, %463 ], [ 0, %460 ]
  %465 = shl nsw i64 %464, 3
  %466 = add nsw i64 %465, %462
  %467 = add nsw i64 %465, %6
  %468 = inttoptr i64 %466 to ptr
  %469 = load <4 x i64>, ptr %468, align 8
  %470 = inttoptr i64 %467 to ptr
  store <4 x i64> %469, ptr %470, align 8
  %471 = add nuw nsw i64 %464, 4
  %472 = add nuw nsw i64 %464, 8
  %473 = icmp sgt i64 %472, %4
  br i1 %473, label %474, label %463
474:
  %475 = phi i64 [ 0, %460 ], [ %471, %463 ]
  br i1 %27, label %484, label %476
476:
  %477 = shl nsw i64 %475, 3
  %478 = add nsw i64 %477, %462
  %479 = add nsw i64 %477, %6
  %480 = inttoptr i64 %478 to ptr
  %481 = load <2 x i64>, ptr %480, align 8
  %482 = inttoptr i64 %479 to ptr
  store <2 x i64> %481, ptr %482, align 8
  %483 = add nsw i64 %475, 2
  br label %484
484:
  %485 = phi i64 [ %483, %476 ], [ %475, %474 ]
  br i1 %29, label %493, label %486
486:
  %487 = shl i64 %485, 3
  %488 = add i64 %487, %462
  %489 = inttoptr i64 %488 to ptr
  %490 = load i64, ptr %489, align 8
  %491 = add i64 %487, %6
  %492 = inttoptr i64 %491 to ptr
  store i64 %490, ptr %492, align 8
  br label %493
493:
  %494 = load i64, ptr %19, align 8
  %495 = add nsw i64 %494, 1
  store i64 %495, ptr %19, align 8
  %496 = load i64, ptr %58, align 8
  %497 = add nsw i64 %496, 1
  store i64 %497, ptr %58, align 8
  %498 = load i64, ptr %59, align 8
  %499 = icmp slt i64 %494, %498
  br i1 %499, label %399, label %398
500:
  %501 = phi i64 [ 1, %3 ], [ %64, %61 ], [ 1, %406 ], [ 6, %253 ], [ 6, %255 ], [ 1, %399 ], [ 0, %69 ]
  ret i64 %501
}
declare i64 @llvm.smin.i64(i64, i64)
declare i64 @llvm.umin.i64(i64, i64)
declare i64 @llvm.smax.i64(i64, i64)
