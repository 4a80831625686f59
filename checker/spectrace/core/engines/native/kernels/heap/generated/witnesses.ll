; made from 818f85c77aa5010d483180306dbff87a3ea3e5502c8e1e47337456812aa4b6b3
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.14; python tests/generate_kernels.py writes it again
declare ptr @llvm.frameaddress.p0(i32 immarg)
declare i64 @llvm.cttz.i64(i64, i1 immarg)
define i64 @find_witnesses(i64 %0, ptr %1, i64 %2, i64 %3, ptr readonly %4, i64 %5, i64 %6, i64 %7, i64 %8, ptr %9, i64 %10) nounwind {
  %12 = icmp sgt i64 %5, 0
  br i1 %12, label %13, label %393
13:
  %14 = ptrtoint ptr %1 to i64
  %15 = add i64 %0, 32
  %16 = inttoptr i64 %15 to ptr
  %17 = icmp sgt i64 %2, 0
  %18 = add i64 %7, 8
  %19 = add i64 %7, 16
  %20 = add i64 %0, 40
  %21 = inttoptr i64 %20 to ptr
  %22 = add i64 %0, 112
  %23 = inttoptr i64 %22 to ptr
  %24 = add i64 %0, 48
  %25 = inttoptr i64 %24 to ptr
  %26 = add i64 %0, 128
  %27 = inttoptr i64 %26 to ptr
  %28 = add i64 %0, 184
  %29 = inttoptr i64 %28 to ptr
  %30 = add i64 %0, 56
  %31 = inttoptr i64 %30 to ptr
  %32 = add i64 %0, 64
  %33 = inttoptr i64 %32 to ptr
  %34 = add i64 %0, 88
  %35 = inttoptr i64 %34 to ptr
  br label %36
36:
  %37 = phi i64 [ 0, %13 ], [ %46, %389 ]
  %38 = phi i64 [ 0, %13 ], [ %391, %389 ]
  %39 = add nsw i64 %37, 1
  %40 = icmp slt i64 %37, 0
  %41 = select i1 %40, i64 %5, i64 0
  %42 = add i64 %41, %37
  %43 = mul i64 %42, %6
  %44 = getelementptr i64, ptr %4, i64 %43
  %45 = load i64, ptr %44, align 8
  %46 = add nsw i64 %39, %45
  %47 = icmp slt i64 %42, 0
  br i1 %47, label %57, label %58
48:
  %49 = phi i64 [ %5, %72 ], [ %70, %69 ]
  %50 = sub nsw i64 %49, %63
  %51 = tail call i64 @llvm.smax.i64(i64 %50, i64 0)
  %52 = mul i64 %63, %6
  %53 = getelementptr i64, ptr %4, i64 %52
  %54 = select i1 %40, i64 %10, i64 0
  %55 = add i64 %54, %37
  %56 = icmp slt i64 %55, 0
  br i1 %56, label %373, label %374
57:
  br label %58
58:
  %59 = phi i64 [ 0, %57 ], [ %42, %36 ]
  %60 = icmp slt i64 %42, %5
  br i1 %60, label %62, label %61
61:
  br label %62
62:
  %63 = phi i64 [ %5, %61 ], [ %59, %58 ]
  %64 = icmp slt i64 %46, 0
  %65 = select i1 %64, i64 %5, i64 0
  %66 = add i64 %65, %46
  %67 = icmp slt i64 %66, 0
  br i1 %67, label %68, label %69
68:
  br label %69
69:
  %70 = phi i64 [ 0, %68 ], [ %66, %62 ]
  %71 = icmp slt i64 %66, %5
  br i1 %71, label %48, label %72
72:
  br label %48
73:
  %74 = icmp ne i64 %364, 0
  %75 = select i1 %74, i1 %17, i1 false
  br i1 %75, label %76, label %389
76:
  %77 = getelementptr i8, ptr %53, i64 16
  %78 = getelementptr i8, ptr %53, i64 24
  %79 = getelementptr i8, ptr %53, i64 40
  %80 = getelementptr i8, ptr %53, i64 32
  br label %85
81:
  %82 = phi i64 [ %87, %221 ], [ %349, %348 ]
  %83 = phi i64 [ %86, %221 ], [ %350, %348 ]
  %84 = icmp eq i64 %89, %2
  br i1 %84, label %389, label %85
85:
  %86 = phi i64 [ 0, %76 ], [ %83, %81 ]
  %87 = phi i64 [ %364, %76 ], [ %82, %81 ]
  %88 = phi i64 [ 0, %76 ], [ %89, %81 ]
  %89 = add nuw nsw i64 %88, 1
  %90 = mul i64 %88, %3
  %91 = add i64 %90, %384
  %92 = shl i64 %91, 3
  %93 = add i64 %92, %14
  %94 = load i64, ptr %77, align 8
  %95 = load i64, ptr %78, align 8
  %96 = sub i64 %95, %94
  %97 = tail call i64 @llvm.smax.i64(i64 %96, i64 0)
  %98 = icmp slt i64 %96, 1
  br i1 %98, label %101, label %119
99:
  %100 = mul i64 %147, -2960836687051489901
  br label %101
101:
  %102 = phi i64 [ 0, %85 ], [ %100, %99 ]
  %103 = load i64, ptr %79, align 8
  %104 = sub nsw i64 64, %103
  %105 = lshr i64 %102, %104
  %106 = load i64, ptr %80, align 8
  %107 = add i64 %96, 1
  %108 = mul nsw i64 %105, %107
  %109 = sub i64 %106, %94
  %110 = add i64 %108, %109
  %111 = icmp eq i64 %94, %95
  %112 = zext i1 %111 to i64
  br i1 %98, label %113, label %149
113:
  %114 = phi i64 [ %112, %101 ], [ %174, %149 ]
  %115 = add i64 %110, %95
  %116 = shl i64 %115, 3
  %117 = add i64 %116, %8
  %118 = icmp eq i64 %114, 0
  br i1 %118, label %221, label %176
119:
  %120 = phi i64 [ %147, %119 ], [ 0, %85 ]
  %121 = phi i64 [ %123, %119 ], [ %97, %85 ]
  %122 = phi i64 [ %124, %119 ], [ %94, %85 ]
  %123 = add nsw i64 %121, -1
  %124 = add i64 %122, 1
  %125 = mul i64 %122, 24
  %126 = add i64 %125, %7
  %127 = inttoptr i64 %126 to ptr
  %128 = load i64, ptr %127, align 8
  %129 = add i64 %128, %91
  %130 = shl i64 %129, 3
  %131 = add i64 %130, %14
  %132 = inttoptr i64 %131 to ptr
  %133 = load i64, ptr %132, align 8
  %134 = add i64 %125, %18
  %135 = inttoptr i64 %134 to ptr
  %136 = load i64, ptr %135, align 8
  %137 = and i64 %136, %133
  %138 = add i64 %125, %19
  %139 = inttoptr i64 %138 to ptr
  %140 = load i64, ptr %139, align 8
  %141 = zext i64 %137 to i128
  %142 = zext i64 %140 to i128
  %143 = mul nuw i128 %141, %142
  %144 = lshr i128 %143, 64
  %145 = xor i128 %144, %143
  %146 = trunc i128 %145 to i64
  %147 = add i64 %120, %146
  %148 = icmp samesign ugt i64 %121, 1
  br i1 %148, label %119, label %99
149:
  %150 = phi i64 [ %174, %149 ], [ %112, %101 ]
  %151 = phi i64 [ %153, %149 ], [ %97, %101 ]
  %152 = phi i64 [ %154, %149 ], [ %94, %101 ]
  %153 = add nsw i64 %151, -1
  %154 = add i64 %152, 1
  %155 = mul i64 %152, 24
  %156 = add i64 %155, %7
  %157 = inttoptr i64 %156 to ptr
  %158 = load i64, ptr %157, align 8
  %159 = add i64 %158, %91
  %160 = shl i64 %159, 3
  %161 = add i64 %160, %14
  %162 = inttoptr i64 %161 to ptr
  %163 = load i64, ptr %162, align 8
  %164 = add i64 %155, %18
  %165 = inttoptr i64 %164 to ptr
  %166 = load i64, ptr %165, align 8
  %167 = and i64 %166, %163
  %168 = add i64 %152, %110
  %169 = shl i64 %168, 3
  %170 = add i64 %169, %8
  %171 = inttoptr i64 %170 to ptr
  %172 = load i64, ptr %171, align 8
  %173 = xor i64 %172, %167
  %174 = or i64 %173, %150
  store i64 %167, ptr %171, align 8
  %175 = icmp samesign ugt i64 %151, 1
  br i1 %175, label %149, label %113
176:
  %177 = icmp eq i64 %88, 0
  br i1 %177, label %182, label %178
178:
  %179 = load i64, ptr %77, align 8
  %180 = load i64, ptr %78, align 8
  %181 = icmp slt i64 %179, %180
  br i1 %181, label %182, label %221
182:
  br label %366
183:
  %184 = mul i64 %368, %6
  %185 = getelementptr i64, ptr %53, i64 %184
  %186 = getelementptr i8, ptr %185, i64 8
  %187 = load i64, ptr %186, align 8
  store i64 0, ptr %21, align 8
  %188 = load i64, ptr %23, align 8
  store i64 %188, ptr %25, align 8
  %189 = tail call ptr @llvm.frameaddress.p0(i32 0)
  %190 = ptrtoint ptr %189 to i64
  %191 = load i64, ptr %16, align 8
  %192 = add i64 %191, 168
  %193 = inttoptr i64 %192 to ptr
  %194 = load i64, ptr %193, align 8
  %195 = sub nsw i64 %190, %194
  store i64 %195, ptr %27, align 8
  %196 = load i64, ptr %29, align 8
  store i64 %93, ptr %31, align 8
  store i64 %196, ptr %33, align 8
  %197 = icmp eq i64 %187, 0
  br i1 %197, label %210, label %198
198:
  %199 = load i64, ptr %35, align 8
  %200 = inttoptr i64 %199 to ptr
  %201 = tail call i64 %200(i64 %0, i64 %187)
  %202 = and i64 %201, -257
  %203 = icmp eq i64 %202, 2
  br i1 %203, label %208, label %204
204:
  %205 = load i64, ptr %21, align 8
  %206 = icmp eq i64 %205, 8
  br i1 %206, label %208, label %207
207:
  store i64 2, ptr %21, align 8
  br label %208
208:
  %209 = icmp ne i64 %201, 258
  br label %210
210:
  %211 = phi i1 [ %209, %208 ], [ false, %183 ]
  %212 = load i64, ptr %21, align 8
  %213 = icmp eq i64 %212, 0
  %214 = and i1 %211, %213
  %215 = xor i1 %214, true
  %216 = zext i1 %215 to i64
  %217 = shl nuw i64 %216, %368
  %218 = or i64 %217, %367
  br label %352
219:
  %220 = inttoptr i64 %117 to ptr
  store i64 %353, ptr %220, align 8
  br label %221
221:
  %222 = inttoptr i64 %117 to ptr
  %223 = load i64, ptr %222, align 8
  %224 = and i64 %223, %87
  %225 = icmp eq i64 %224, 0
  br i1 %225, label %81, label %226
226:
  %227 = phi i64 [ %232, %348 ], [ %224, %221 ]
  %228 = phi i64 [ %350, %348 ], [ %86, %221 ]
  %229 = phi i64 [ %349, %348 ], [ %87, %221 ]
  %230 = tail call i64 @llvm.cttz.i64(i64 %227, i1 true)
  %231 = add nsw i64 %227, -1
  %232 = and i64 %231, %227
  %233 = mul i64 %230, %6
  %234 = getelementptr i64, ptr %53, i64 %233
  %235 = getelementptr i8, ptr %234, i64 16
  %236 = load i64, ptr %235, align 8
  %237 = getelementptr i8, ptr %234, i64 24
  %238 = load i64, ptr %237, align 8
  %239 = sub i64 %238, %236
  %240 = tail call i64 @llvm.smax.i64(i64 %239, i64 0)
  %241 = icmp slt i64 %239, 1
  br i1 %241, label %242, label %258
242:
  %243 = icmp eq i64 %236, %238
  br i1 %243, label %317, label %348
244:
  %245 = mul i64 %286, -2960836687051489901
  %246 = icmp eq i64 %236, %238
  %247 = zext i1 %246 to i64
  %248 = getelementptr i8, ptr %234, i64 40
  %249 = load i64, ptr %248, align 8
  %250 = sub nsw i64 64, %249
  %251 = lshr i64 %245, %250
  %252 = add nuw i64 %239, 1
  %253 = mul nsw i64 %251, %252
  %254 = getelementptr i8, ptr %234, i64 32
  %255 = load i64, ptr %254, align 8
  %256 = sub i64 %255, %236
  %257 = add i64 %256, %253
  br label %288
258:
  %259 = phi i64 [ %286, %258 ], [ 0, %226 ]
  %260 = phi i64 [ %262, %258 ], [ %240, %226 ]
  %261 = phi i64 [ %263, %258 ], [ %236, %226 ]
  %262 = add nsw i64 %260, -1
  %263 = add i64 %261, 1
  %264 = mul i64 %261, 24
  %265 = add i64 %264, %7
  %266 = inttoptr i64 %265 to ptr
  %267 = load i64, ptr %266, align 8
  %268 = add i64 %267, %91
  %269 = shl i64 %268, 3
  %270 = add i64 %269, %14
  %271 = inttoptr i64 %270 to ptr
  %272 = load i64, ptr %271, align 8
  %273 = add i64 %264, %18
  %274 = inttoptr i64 %273 to ptr
  %275 = load i64, ptr %274, align 8
  %276 = and i64 %275, %272
  %277 = add i64 %264, %19
  %278 = inttoptr i64 %277 to ptr
  %279 = load i64, ptr %278, align 8
  %280 = zext i64 %276 to i128
  %281 = zext i64 %279 to i128
  %282 = mul nuw i128 %280, %281
  %283 = lshr i128 %282, 64
  %284 = xor i128 %283, %282
  %285 = trunc i128 %284 to i64
  %286 = add i64 %259, %285
  %287 = icmp samesign ugt i64 %260, 1
  br i1 %287, label %258, label %244
288:
  %289 = phi i64 [ %247, %244 ], [ %313, %288 ]
  %290 = phi i64 [ %240, %244 ], [ %292, %288 ]
  %291 = phi i64 [ %236, %244 ], [ %293, %288 ]
  %292 = add nsw i64 %290, -1
  %293 = add i64 %291, 1
  %294 = mul i64 %291, 24
  %295 = add i64 %294, %7
  %296 = inttoptr i64 %295 to ptr
  %297 = load i64, ptr %296, align 8
  %298 = add i64 %297, %91
  %299 = shl i64 %298, 3
  %300 = add i64 %299, %14
  %301 = inttoptr i64 %300 to ptr
  %302 = load i64, ptr %301, align 8
  %303 = add i64 %294, %18
  %304 = inttoptr i64 %303 to ptr
  %305 = load i64, ptr %304, align 8
  %306 = and i64 %305, %302
  %307 = add i64 %257, %291
  %308 = shl i64 %307, 3
  %309 = add i64 %308, %8
  %310 = inttoptr i64 %309 to ptr
  %311 = load i64, ptr %310, align 8
  %312 = xor i64 %311, %306
  %313 = or i64 %312, %289
  store i64 %306, ptr %310, align 8
  %314 = icmp samesign ugt i64 %290, 1
  br i1 %314, label %288, label %315
315:
  %316 = icmp eq i64 %313, 0
  br i1 %316, label %348, label %317
317:
  %318 = load i64, ptr %234, align 8
  store i64 0, ptr %21, align 8
  %319 = load i64, ptr %23, align 8
  store i64 %319, ptr %25, align 8
  %320 = tail call ptr @llvm.frameaddress.p0(i32 0)
  %321 = ptrtoint ptr %320 to i64
  %322 = load i64, ptr %16, align 8
  %323 = add i64 %322, 168
  %324 = inttoptr i64 %323 to ptr
  %325 = load i64, ptr %324, align 8
  %326 = sub nsw i64 %321, %325
  store i64 %326, ptr %27, align 8
  %327 = load i64, ptr %29, align 8
  store i64 %93, ptr %31, align 8
  store i64 %327, ptr %33, align 8
  %328 = icmp eq i64 %318, 0
  br i1 %328, label %343, label %329
329:
  %330 = load i64, ptr %35, align 8
  %331 = inttoptr i64 %330 to ptr
  %332 = tail call i64 %331(i64 %0, i64 %318)
  %333 = and i64 %332, -257
  %334 = icmp eq i64 %333, 2
  %335 = load i64, ptr %21, align 8
  br i1 %334, label %339, label %336
336:
  %337 = icmp eq i64 %335, 8
  br i1 %337, label %343, label %338
338:
  store i64 2, ptr %21, align 8
  br label %343
339:
  %340 = icmp ne i64 %332, 258
  %341 = icmp eq i64 %335, 0
  %342 = and i1 %340, %341
  br i1 %342, label %348, label %343
343:
  %344 = getelementptr i64, ptr %380, i64 %230
  store i64 %89, ptr %344, align 8
  %345 = shl nuw i64 1, %230
  %346 = xor i64 %345, %229
  %347 = add nsw i64 %228, 1
  br label %348
348:
  %349 = phi i64 [ %346, %343 ], [ %229, %315 ], [ %229, %339 ], [ %229, %242 ]
  %350 = phi i64 [ %347, %343 ], [ %228, %315 ], [ %228, %339 ], [ %228, %242 ]
  %351 = icmp eq i64 %232, 0
  br i1 %351, label %81, label %226
352:
  %353 = phi i64 [ %218, %210 ], [ %367, %366 ]
  %354 = icmp eq i64 %368, %387
  br i1 %354, label %219, label %366
355:
  %356 = phi i64 [ %364, %355 ], [ 0, %378 ]
  %357 = phi i64 [ %358, %355 ], [ 1, %378 ]
  %358 = add nuw i64 %357, 1
  %359 = getelementptr i64, ptr %380, i64 %357
  %360 = load i64, ptr %359, align 8
  %361 = icmp eq i64 %360, 0
  %362 = zext i1 %361 to i64
  %363 = shl nuw i64 %362, %357
  %364 = or i64 %363, %356
  %365 = icmp eq i64 %357, %387
  br i1 %365, label %73, label %355
366:
  %367 = phi i64 [ %353, %352 ], [ 0, %182 ]
  %368 = phi i64 [ %369, %352 ], [ 1, %182 ]
  %369 = add nuw i64 %368, 1
  %370 = shl nuw i64 1, %368
  %371 = and i64 %370, %87
  %372 = icmp eq i64 %371, 0
  br i1 %372, label %352, label %183
373:
  br label %374
374:
  %375 = phi i64 [ 0, %373 ], [ %55, %48 ]
  %376 = icmp slt i64 %55, %10
  br i1 %376, label %378, label %377
377:
  br label %378
378:
  %379 = phi i64 [ %10, %377 ], [ %375, %374 ]
  %380 = getelementptr i64, ptr %9, i64 %379
  %381 = load i64, ptr %16, align 8
  %382 = add i64 %381, 336
  %383 = inttoptr i64 %382 to ptr
  %384 = load i64, ptr %383, align 8
  %385 = add nsw i64 %51, -1
  %386 = icmp slt i64 %50, 2
  %387 = select i1 %386, i64 0, i64 %385
  %388 = icmp sgt i64 %387, 0
  br i1 %388, label %355, label %389
389:
  %390 = phi i64 [ 0, %73 ], [ 0, %378 ], [ %83, %81 ]
  %391 = add nsw i64 %390, %38
  %392 = icmp slt i64 %46, %5
  br i1 %392, label %36, label %393
393:
  %394 = phi i64 [ 0, %11 ], [ %391, %389 ]
  ret i64 %394
}
declare i64 @llvm.smax.i64(i64, i64)
