; made from 18d78e52566f203219827f22a1a46f9e9f7dd563dde83ce40a4d74f27817a286
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.14; python tests/generate_kernels.py writes it again
define i64 @components(ptr readonly %0, i64 %1, ptr readonly %2, i64 %3, ptr readonly %4, i64 %5, ptr readonly %6, i64 %7, i64 %8, ptr readonly %9, i64 %10, ptr %11, i64 %12, ptr %13, i64 %14, ptr writeonly %15, i64 %16, ptr %17, i64 %18, ptr %19, i64 %20, ptr %21, i64 %22, ptr %23, i64 %24, i64 %25, ptr readonly %26, i64 %27) nounwind {
  %29 = trunc i64 %25 to i32
  %30 = icmp sgt i64 %27, 0
  br i1 %30, label %317, label %31
31:
  store i64 0, ptr %15, align 8
  br label %396
32:
  store i64 0, ptr %15, align 8
  %33 = icmp eq i64 %8, 0
  %34 = icmp eq i64 %8, 1
  %35 = icmp eq i64 %5, 0
  %36 = icmp ult i64 %8, 2
  br label %329
37:
  store i32 %338, ptr %19, align 4
  %38 = trunc i64 %331 to i32
  store i32 %38, ptr %21, align 4
  br i1 %33, label %359, label %347
39:
  %40 = phi i64 [ %365, %359 ], [ %307, %302 ]
  %41 = phi i64 [ 1, %359 ], [ %308, %302 ]
  %42 = phi i64 [ %330, %359 ], [ %306, %302 ]
  %43 = phi i64 [ %332, %359 ], [ %305, %302 ]
  %44 = phi i64 [ %333, %359 ], [ %304, %302 ]
  %45 = phi i64 [ %334, %359 ], [ %303, %302 ]
  %46 = add nsw i64 %41, -1
  %47 = icmp slt i64 %41, 1
  %48 = select i1 %47, i64 %20, i64 0
  %49 = getelementptr i32, ptr %19, i64 %46
  %50 = getelementptr i32, ptr %49, i64 %48
  %51 = load i32, ptr %50, align 4
  %52 = sext i32 %51 to i64
  %53 = select i1 %47, i64 %24, i64 0
  %54 = getelementptr i64, ptr %23, i64 %46
  %55 = getelementptr i64, ptr %54, i64 %53
  %56 = load i64, ptr %55, align 8
  br i1 %34, label %58, label %57
57:
  br i1 %33, label %64, label %366
58:
  %59 = phi i64 [ 0, %39 ], [ %376, %366 ]
  %60 = phi i64 [ %52, %39 ], [ %374, %366 ]
  %61 = freeze i64 %60
  %62 = icmp slt i64 %61, -1
  %63 = select i1 %62, i64 %1, i64 0
  br label %64
64:
  %65 = phi i64 [ 0, %57 ], [ %61, %58 ]
  %66 = phi i64 [ 0, %57 ], [ %59, %58 ]
  %67 = phi i64 [ 0, %57 ], [ %63, %58 ]
  %68 = getelementptr i64, ptr %0, i64 %65
  %69 = getelementptr i8, ptr %68, i64 8
  %70 = getelementptr i64, ptr %69, i64 %67
  %71 = load i64, ptr %70, align 8
  %72 = icmp slt i32 %51, 0
  %73 = select i1 %72, i64 %12, i64 0
  %74 = getelementptr i32, ptr %11, i64 %73
  %75 = getelementptr i32, ptr %74, i64 %52
  %76 = load i32, ptr %75, align 4
  %77 = icmp slt i64 %56, %71
  br i1 %77, label %78, label %165
78:
  %79 = sext i32 %76 to i64
  %80 = getelementptr i32, ptr %6, i64 %66
  %81 = icmp slt i64 %66, 0
  %82 = select i1 %81, i64 %8, i64 0
  %83 = getelementptr i32, ptr %80, i64 %82
  br label %84
84:
  %85 = phi i64 [ %79, %78 ], [ %124, %123 ]
  %86 = phi i64 [ %56, %78 ], [ %125, %123 ]
  %87 = icmp slt i64 %86, 0
  %88 = select i1 %87, i64 %3, i64 0
  %89 = getelementptr i32, ptr %2, i64 %86
  %90 = getelementptr i32, ptr %89, i64 %88
  %91 = load i32, ptr %90, align 4
  %92 = sext i32 %91 to i64
  %93 = icmp slt i32 %91, 0
  %94 = select i1 %34, i1 true, i1 %93
  br i1 %94, label %377, label %95
95:
  %96 = mul nsw i64 %8, %92
  %97 = select i1 %87, i64 %5, i64 0
  %98 = getelementptr i32, ptr %4, i64 %86
  %99 = getelementptr i32, ptr %98, i64 %97
  %100 = load i32, ptr %99, align 4
  %101 = sext i32 %100 to i64
  %102 = icmp slt i32 %100, 0
  %103 = select i1 %102, i64 %7, i64 0
  %104 = add i64 %103, %101
  %105 = mul i64 %104, %8
  %106 = getelementptr i32, ptr %83, i64 %105
  %107 = load i32, ptr %106, align 4
  %108 = sext i32 %107 to i64
  %109 = add nsw i64 %96, %108
  br label %377
110:
  %111 = getelementptr i32, ptr %11, i64 %378
  %112 = load i32, ptr %111, align 4
  %113 = and i32 %112, 2147483647
  %114 = zext nneg i32 %113 to i64
  %115 = getelementptr i32, ptr %9, i64 %378
  %116 = load i32, ptr %115, align 4
  %117 = icmp eq i32 %116, %29
  %118 = select i1 %117, i64 0, i64 2147483647
  %119 = or i64 %118, %114
  %120 = icmp eq i64 %119, 0
  br i1 %120, label %127, label %121
121:
  %122 = tail call i64 @llvm.smin.i64(i64 %119, i64 %85)
  br label %123
123:
  %124 = phi i64 [ %122, %121 ], [ %85, %377 ]
  %125 = add i64 %86, 1
  %126 = icmp eq i64 %125, %71
  br i1 %126, label %163, label %84
127:
  %128 = getelementptr i32, ptr %11, i64 %378
  %129 = trunc nsw i64 %85 to i32
  store i32 %129, ptr %75, align 4
  store i64 %86, ptr %55, align 8
  %130 = icmp slt i64 %41, 0
  %131 = select i1 %130, i64 %20, i64 0
  %132 = getelementptr i32, ptr %19, i64 %41
  %133 = getelementptr i32, ptr %132, i64 %131
  %134 = trunc i64 %378 to i32
  store i32 %134, ptr %133, align 4
  %135 = select i1 %130, i64 %22, i64 0
  %136 = getelementptr i32, ptr %21, i64 %41
  %137 = getelementptr i32, ptr %136, i64 %135
  %138 = trunc i64 %40 to i32
  store i32 %138, ptr %137, align 4
  %139 = select i1 %34, i64 %378, i64 0
  br i1 %36, label %152, label %140
140:
  %141 = sdiv i64 %378, %8
  %142 = srem i64 %378, %8
  %143 = xor i64 %142, %8
  %144 = icmp slt i64 %143, 0
  %145 = icmp ne i64 %142, 0
  %146 = and i1 %145, %144
  %147 = sext i1 %146 to i64
  %148 = add nsw i64 %141, %147
  %149 = freeze i64 %148
  %150 = icmp slt i64 %149, 0
  %151 = select i1 %150, i64 %1, i64 0
  br label %152
152:
  %153 = phi i64 [ %139, %127 ], [ %149, %140 ]
  %154 = phi i64 [ 0, %127 ], [ %151, %140 ]
  %155 = getelementptr i64, ptr %0, i64 %153
  %156 = getelementptr i64, ptr %155, i64 %154
  %157 = load i64, ptr %156, align 8
  %158 = select i1 %130, i64 %24, i64 0
  %159 = getelementptr i64, ptr %23, i64 %41
  %160 = getelementptr i64, ptr %159, i64 %158
  store i64 %157, ptr %160, align 8
  store i32 %138, ptr %128, align 4
  %161 = add nsw i64 %40, 1
  %162 = add nsw i64 %41, 1
  br label %302
163:
  %164 = trunc nsw i64 %124 to i32
  br label %165
165:
  %166 = phi i32 [ %76, %64 ], [ %164, %163 ]
  store i32 %166, ptr %75, align 4
  %167 = select i1 %47, i64 %22, i64 0
  %168 = getelementptr i32, ptr %21, i64 %46
  %169 = getelementptr i32, ptr %168, i64 %167
  %170 = load i32, ptr %169, align 4
  %171 = icmp eq i32 %170, %166
  br i1 %171, label %178, label %172
172:
  %173 = icmp slt i64 %45, 0
  %174 = select i1 %173, i64 %18, i64 0
  %175 = getelementptr i32, ptr %17, i64 %45
  %176 = getelementptr i32, ptr %175, i64 %174
  store i32 %51, ptr %176, align 4
  %177 = add nsw i64 %45, 1
  br label %302
178:
  %179 = icmp slt i64 %43, 0
  %180 = select i1 %179, i64 %14, i64 0
  %181 = getelementptr i32, ptr %13, i64 %43
  %182 = getelementptr i32, ptr %181, i64 %180
  store i32 %51, ptr %182, align 4
  %183 = add nsw i64 %43, 1
  %184 = icmp eq i64 %45, 0
  br i1 %184, label %209, label %185
185:
  %186 = phi i64 [ %207, %202 ], [ %183, %178 ]
  %187 = phi i64 [ %186, %202 ], [ %43, %178 ]
  %188 = phi i64 [ %189, %202 ], [ %45, %178 ]
  %189 = add nsw i64 %188, -1
  %190 = icmp sgt i64 %188, 0
  %191 = select i1 %190, i64 0, i64 %18
  %192 = getelementptr i32, ptr %17, i64 %189
  %193 = getelementptr i32, ptr %192, i64 %191
  %194 = load i32, ptr %193, align 4
  %195 = sext i32 %194 to i64
  %196 = icmp slt i32 %194, 0
  %197 = select i1 %196, i64 %12, i64 0
  %198 = getelementptr i32, ptr %11, i64 %197
  %199 = getelementptr i32, ptr %198, i64 %195
  %200 = load i32, ptr %199, align 4
  %201 = icmp slt i32 %200, %166
  br i1 %201, label %209, label %202
202:
  %203 = icmp slt i64 %187, -1
  %204 = select i1 %203, i64 %14, i64 0
  %205 = getelementptr i32, ptr %13, i64 %186
  %206 = getelementptr i32, ptr %205, i64 %204
  store i32 %194, ptr %206, align 4
  %207 = add nsw i64 %186, 1
  %208 = icmp eq i64 %189, 0
  br i1 %208, label %209, label %185
209:
  %210 = phi i64 [ 0, %178 ], [ 0, %202 ], [ %188, %185 ]
  %211 = phi i64 [ %183, %178 ], [ %207, %202 ], [ %186, %185 ]
  %212 = sub i64 %211, %43
  %213 = icmp slt i64 %212, 1
  br i1 %213, label %214, label %217
214:
  %215 = sub nsw i64 %40, %212
  %216 = add nsw i64 %42, -1
  br label %294
217:
  %218 = trunc i64 %42 to i32
  br label %380
219:
  %220 = sub nsw i64 %40, %212
  %221 = add nsw i64 %42, -1
  %222 = icmp eq i64 %212, 1
  br i1 %222, label %223, label %294
223:
  br i1 %35, label %302, label %224
224:
  br i1 %33, label %258, label %240
225:
  %226 = mul nsw i64 %8, %285
  %227 = select i1 %280, i64 %5, i64 0
  %228 = getelementptr i32, ptr %4, i64 %277
  %229 = getelementptr i32, ptr %228, i64 %227
  %230 = load i32, ptr %229, align 4
  %231 = sext i32 %230 to i64
  %232 = icmp slt i32 %230, 0
  %233 = select i1 %232, i64 %7, i64 0
  %234 = add i64 %233, %231
  %235 = mul i64 %234, %8
  %236 = getelementptr i32, ptr %273, i64 %235
  %237 = load i32, ptr %236, align 4
  %238 = sext i32 %237 to i64
  %239 = add nsw i64 %226, %238
  br label %288
240:
  %241 = sdiv i64 %52, %8
  %242 = srem i64 %52, %8
  %243 = xor i64 %242, %8
  %244 = icmp slt i64 %243, 0
  %245 = icmp ne i64 %242, 0
  %246 = and i1 %245, %244
  %247 = sext i1 %246 to i64
  %248 = add nsw i64 %241, %247
  %249 = freeze i64 %248
  %250 = select i1 %246, i64 %8, i64 0
  %251 = add i64 %250, %242
  %252 = icmp slt i64 %249, 0
  %253 = select i1 %252, i64 %1, i64 0
  %254 = getelementptr i64, ptr %0, i64 %249
  %255 = getelementptr i64, ptr %254, i64 %253
  %256 = icmp slt i64 %249, -1
  %257 = select i1 %256, i64 %1, i64 0
  br label %258
258:
  %259 = phi ptr [ %255, %240 ], [ %0, %224 ]
  %260 = phi ptr [ %254, %240 ], [ %0, %224 ]
  %261 = phi i64 [ %251, %240 ], [ 0, %224 ]
  %262 = phi i64 [ %257, %240 ], [ 0, %224 ]
  %263 = load i64, ptr %259, align 8
  %264 = getelementptr i8, ptr %260, i64 8
  %265 = getelementptr i64, ptr %264, i64 %262
  %266 = load i64, ptr %265, align 8
  %267 = sub i64 %266, %263
  %268 = icmp slt i64 %267, 1
  br i1 %268, label %302, label %269
269:
  %270 = getelementptr i32, ptr %6, i64 %261
  %271 = icmp slt i64 %261, 0
  %272 = select i1 %271, i64 %8, i64 0
  %273 = getelementptr i32, ptr %270, i64 %272
  br label %274
274:
  %275 = phi i1 [ false, %269 ], [ %291, %288 ]
  %276 = phi i64 [ %267, %269 ], [ %278, %288 ]
  %277 = phi i64 [ %263, %269 ], [ %279, %288 ]
  %278 = add nsw i64 %276, -1
  %279 = add i64 %277, 1
  %280 = icmp slt i64 %277, 0
  %281 = select i1 %280, i64 %3, i64 0
  %282 = getelementptr i32, ptr %2, i64 %277
  %283 = getelementptr i32, ptr %282, i64 %281
  %284 = load i32, ptr %283, align 4
  %285 = sext i32 %284 to i64
  %286 = icmp slt i32 %284, 0
  %287 = select i1 %34, i1 true, i1 %286
  br i1 %287, label %288, label %225
288:
  %289 = phi i64 [ %239, %225 ], [ %285, %274 ]
  %290 = icmp eq i64 %289, %52
  %291 = or i1 %275, %290
  %292 = icmp samesign ugt i64 %276, 1
  br i1 %292, label %274, label %293
293:
  br i1 %291, label %294, label %302
294:
  %295 = phi i64 [ %216, %214 ], [ %221, %293 ], [ %221, %219 ]
  %296 = phi i64 [ %215, %214 ], [ %220, %293 ], [ %220, %219 ]
  %297 = add nsw i64 %44, 1
  %298 = icmp slt i64 %44, -1
  %299 = select i1 %298, i64 %16, i64 0
  %300 = getelementptr i64, ptr %15, i64 %297
  %301 = getelementptr i64, ptr %300, i64 %299
  store i64 %211, ptr %301, align 8
  br label %302
302:
  %303 = phi i64 [ %45, %152 ], [ %177, %172 ], [ %210, %294 ], [ %210, %293 ], [ %210, %223 ], [ %210, %258 ]
  %304 = phi i64 [ %44, %152 ], [ %44, %172 ], [ %297, %294 ], [ %44, %293 ], [ %44, %223 ], [ %44, %258 ]
  %305 = phi i64 [ %43, %152 ], [ %43, %172 ], [ %211, %294 ], [ %43, %293 ], [ %43, %223 ], [ %43, %258 ]
  %306 = phi i64 [ %42, %152 ], [ %42, %172 ], [ %295, %294 ], [ %221, %293 ], [ %221, %223 ], [ %221, %258 ]
  %307 = phi i64 [ %161, %152 ], [ %40, %172 ], [ %296, %294 ], [ %220, %293 ], [ %220, %223 ], [ %220, %258 ]
  %308 = phi i64 [ %162, %152 ], [ %46, %172 ], [ %46, %294 ], [ %46, %293 ], [ %46, %223 ], [ %46, %258 ]
  %309 = icmp eq i64 %308, 0
  br i1 %309, label %310, label %39
310:
  %311 = phi i64 [ %334, %329 ], [ %303, %302 ]
  %312 = phi i64 [ %333, %329 ], [ %304, %302 ]
  %313 = phi i64 [ %332, %329 ], [ %305, %302 ]
  %314 = phi i64 [ %331, %329 ], [ %307, %302 ]
  %315 = phi i64 [ %330, %329 ], [ %306, %302 ]
  %316 = icmp eq i64 %339, %27
  br i1 %316, label %396, label %329
317:
  %318 = phi i64 [ %322, %317 ], [ 0, %28 ]
  %319 = shl i64 %318, 2
  %320 = getelementptr i8, ptr %26, i64 %319
  %321 = load i32, ptr %320, align 4
  %322 = add nuw nsw i64 %318, 1
  %323 = sext i32 %321 to i64
  %324 = icmp slt i32 %321, 0
  %325 = select i1 %324, i64 %12, i64 0
  %326 = getelementptr i32, ptr %11, i64 %323
  %327 = getelementptr i32, ptr %326, i64 %325
  store i32 0, ptr %327, align 4
  %328 = icmp eq i64 %322, %27
  br i1 %328, label %32, label %317
329:
  %330 = phi i64 [ %10, %32 ], [ %315, %310 ]
  %331 = phi i64 [ 1, %32 ], [ %314, %310 ]
  %332 = phi i64 [ 0, %32 ], [ %313, %310 ]
  %333 = phi i64 [ 0, %32 ], [ %312, %310 ]
  %334 = phi i64 [ 0, %32 ], [ %311, %310 ]
  %335 = phi i64 [ 0, %32 ], [ %339, %310 ]
  %336 = shl i64 %335, 2
  %337 = getelementptr i8, ptr %26, i64 %336
  %338 = load i32, ptr %337, align 4
  %339 = add nuw nsw i64 %335, 1
  %340 = sext i32 %338 to i64
  %341 = icmp slt i32 %338, 0
  %342 = select i1 %341, i64 %12, i64 0
  %343 = getelementptr i32, ptr %11, i64 %342
  %344 = getelementptr i32, ptr %343, i64 %340
  %345 = load i32, ptr %344, align 4
  %346 = icmp eq i32 %345, 0
  br i1 %346, label %37, label %310
347:
  %348 = sdiv i64 %340, %8
  %349 = srem i64 %340, %8
  %350 = xor i64 %349, %8
  %351 = icmp slt i64 %350, 0
  %352 = icmp ne i64 %349, 0
  %353 = and i1 %352, %351
  %354 = sext i1 %353 to i64
  %355 = add nsw i64 %348, %354
  %356 = freeze i64 %355
  %357 = icmp slt i64 %356, 0
  %358 = select i1 %357, i64 %1, i64 0
  br label %359
359:
  %360 = phi i64 [ 0, %37 ], [ %356, %347 ]
  %361 = phi i64 [ 0, %37 ], [ %358, %347 ]
  %362 = getelementptr i64, ptr %0, i64 %360
  %363 = getelementptr i64, ptr %362, i64 %361
  %364 = load i64, ptr %363, align 8
  store i64 %364, ptr %23, align 8
  store i32 %38, ptr %344, align 4
  %365 = add nsw i64 %331, 1
  br label %39
366:
  %367 = sdiv i64 %52, %8
  %368 = srem i64 %52, %8
  %369 = xor i64 %368, %8
  %370 = icmp slt i64 %369, 0
  %371 = icmp ne i64 %368, 0
  %372 = and i1 %371, %370
  %373 = sext i1 %372 to i64
  %374 = add nsw i64 %367, %373
  %375 = select i1 %372, i64 %8, i64 0
  %376 = add i64 %375, %368
  br label %58
377:
  %378 = phi i64 [ %109, %95 ], [ %92, %84 ]
  %379 = icmp sgt i64 %378, -1
  br i1 %379, label %110, label %123
380:
  %381 = phi i64 [ %212, %217 ], [ %383, %380 ]
  %382 = phi i64 [ %43, %217 ], [ %384, %380 ]
  %383 = add nsw i64 %381, -1
  %384 = add i64 %382, 1
  %385 = icmp slt i64 %382, 0
  %386 = select i1 %385, i64 %14, i64 0
  %387 = getelementptr i32, ptr %13, i64 %382
  %388 = getelementptr i32, ptr %387, i64 %386
  %389 = load i32, ptr %388, align 4
  %390 = sext i32 %389 to i64
  %391 = icmp slt i32 %389, 0
  %392 = select i1 %391, i64 %12, i64 0
  %393 = getelementptr i32, ptr %11, i64 %392
  %394 = getelementptr i32, ptr %393, i64 %390
  store i32 %218, ptr %394, align 4
  %395 = icmp samesign ugt i64 %381, 1
  br i1 %395, label %380, label %219
396:
  %397 = phi i64 [ 0, %31 ], [ %312, %310 ]
  ret i64 %397
}
define internal fastcc void @expand_0(ptr noalias nonnull writeonly %0, ptr readonly %1, ptr readonly %2, i64 %3) nounwind {
  %5 = getelementptr i8, ptr %1, i64 64
  %6 = load i64, ptr %5, align 8
  %7 = load i64, ptr %1, align 8
  %8 = shl nsw i64 %3, 3
  %9 = mul i64 %8, %7
  %10 = add nsw i64 %9, %6
  %11 = getelementptr i8, ptr %2, i64 8
  %12 = load i64, ptr %11, align 8
  %13 = icmp slt i64 %7, 4
  br i1 %13, label %25, label %14
14:
  %15 = phi i64 [ %23, %14 ], [ 4, %4 ]
  %16 = phi i64 [ %15, %14 ], [ 0, %4 ]
  %17 = shl nsw i64 %16, 3
  %18 = add nsw i64 %17, %10
  %19 = add nsw i64 %17, %12
  %20 = inttoptr i64 %18 to ptr
  %21 = load <4 x i64>, ptr %20, align 8
  %22 = inttoptr i64 %19 to ptr
  store <4 x i64> %21, ptr %22, align 8
  %23 = add nuw nsw i64 %15, 4
  %24 = icmp sgt i64 %23, %7
  br i1 %24, label %25, label %14
25:
  %26 = phi i64 [ 0, %4 ], [ %15, %14 ]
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
  %36 = or disjoint i64 %26, 2
  br label %37
37:
  %38 = phi i64 [ %36, %29 ], [ %26, %25 ]
  %39 = and i64 %7, 1
  %40 = icmp eq i64 %39, 0
  br i1 %40, label %302, label %41
41:
  %42 = shl i64 %38, 3
  %43 = add i64 %42, %10
  %44 = inttoptr i64 %43 to ptr
  %45 = load i64, ptr %44, align 8
  %46 = add i64 %42, %12
  %47 = inttoptr i64 %46 to ptr
  store i64 %45, ptr %47, align 8
  br label %302
48:
  %49 = load i64, ptr %1, align 8
  %50 = getelementptr i8, ptr %2, i64 136
  %51 = load i64, ptr %50, align 8
  %52 = shl nsw i64 %49, 3
  %53 = add nsw i64 %51, %52
  %54 = load i64, ptr %11, align 8
  %55 = getelementptr i8, ptr %2, i64 128
  %56 = load i64, ptr %55, align 8
  %57 = inttoptr i64 %319 to ptr
  %58 = tail call i64 %57(i64 %54, i64 %51, i64 %56)
  %59 = icmp slt i64 %317, 1
  br i1 %59, label %301, label %60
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
  %89 = icmp slt i64 %49, 4
  br label %287
90:
  br i1 %68, label %91, label %124
91:
  %92 = phi i64 [ %121, %91 ], [ 0, %90 ]
  %93 = phi i64 [ %122, %91 ], [ 0, %90 ]
  %94 = shl nsw i64 %93, 3
  %95 = add nsw i64 %94, %293
  %96 = add nsw i64 %94, %294
  %97 = inttoptr i64 %95 to ptr
  %98 = load <4 x i64>, ptr %97, align 8
  %99 = add i64 %95, 32
  %100 = inttoptr i64 %99 to ptr
  %101 = load <4 x i64>, ptr %100, align 8
  %102 = add i64 %95, 64
  %103 = inttoptr i64 %102 to ptr
  %104 = load <4 x i64>, ptr %103, align 8
  %105 = inttoptr i64 %96 to ptr
  %106 = load <4 x i64>, ptr %105, align 8
  %107 = add i64 %96, 32
  %108 = inttoptr i64 %107 to ptr
  %109 = load <4 x i64>, ptr %108, align 8
  %110 = add i64 %96, 64
  %111 = inttoptr i64 %110 to ptr
  %112 = load <4 x i64>, ptr %111, align 8
  %113 = icmp ne <4 x i64> %98, %106
  %114 = icmp ne <4 x i64> %101, %109
  %115 = or <4 x i1> %113, %114
  %116 = icmp ne <4 x i64> %104, %112
  %117 = or <4 x i1> %115, %116
  %118 = bitcast <4 x i1> %117 to i4
  %119 = icmp ne i4 %118, 0
  %120 = zext i1 %119 to i64
  %121 = or i64 %92, %120
  %122 = add nuw nsw i64 %93, 12
  %123 = icmp slt i64 %122, %67
  br i1 %123, label %91, label %124
124:
  %125 = phi i64 [ 0, %90 ], [ %121, %91 ]
  %126 = add nsw i64 %293, %69
  %127 = add nsw i64 %294, %69
  %128 = inttoptr i64 %126 to ptr
  %129 = load <4 x i64>, ptr %128, align 8
  %130 = add i64 %126, %73
  %131 = inttoptr i64 %130 to ptr
  %132 = load <4 x i64>, ptr %131, align 8
  %133 = add i64 %126, %74
  %134 = inttoptr i64 %133 to ptr
  %135 = load <4 x i64>, ptr %134, align 8
  %136 = inttoptr i64 %127 to ptr
  %137 = load <4 x i64>, ptr %136, align 8
  %138 = add i64 %127, %73
  %139 = inttoptr i64 %138 to ptr
  %140 = load <4 x i64>, ptr %139, align 8
  %141 = add i64 %127, %74
  %142 = inttoptr i64 %141 to ptr
  %143 = load <4 x i64>, ptr %142, align 8
  %144 = icmp ne <4 x i64> %129, %137
  %145 = icmp ne <4 x i64> %132, %140
  %146 = or <4 x i1> %144, %145
  %147 = icmp ne <4 x i64> %135, %143
  %148 = or <4 x i1> %146, %147
  %149 = bitcast <4 x i1> %148 to i4
  %150 = icmp ne i4 %149, 0
  %151 = zext i1 %150 to i64
  %152 = or i64 %125, %151
  br label %295
153:
  br i1 %64, label %162, label %154
154:
  %155 = inttoptr i64 %293 to ptr
  %156 = load <2 x i64>, ptr %155, align 8
  %157 = inttoptr i64 %294 to ptr
  %158 = load <2 x i64>, ptr %157, align 8
  %159 = icmp ne <2 x i64> %156, %158
  %160 = bitcast <2 x i1> %159 to i2
  %161 = zext i2 %160 to i64
  br label %162
162:
  %163 = phi i64 [ 16, %154 ], [ 0, %153 ]
  %164 = phi i64 [ %161, %154 ], [ 0, %153 ]
  br i1 %66, label %295, label %165
165:
  %166 = add i64 %163, %293
  %167 = inttoptr i64 %166 to ptr
  %168 = load i64, ptr %167, align 8
  %169 = add i64 %163, %294
  %170 = inttoptr i64 %169 to ptr
  %171 = load i64, ptr %170, align 8
  %172 = icmp ne i64 %168, %171
  %173 = zext i1 %172 to i64
  %174 = or i64 %164, %173
  br label %295
175:
  %176 = load i64, ptr %318, align 8
  %177 = load i64, ptr %55, align 8
  %178 = inttoptr i64 %176 to ptr
  %179 = tail call i64 %178(i64 %293, i64 %53, i64 %177)
  br i1 %62, label %180, label %231
180:
  br i1 %68, label %181, label %214
181:
  %182 = phi i64 [ %211, %181 ], [ 0, %180 ]
  %183 = phi i64 [ %212, %181 ], [ 0, %180 ]
  %184 = shl nsw i64 %183, 3
  %185 = add nsw i64 %184, %53
  %186 = add nsw i64 %184, %51
  %187 = inttoptr i64 %185 to ptr
  %188 = load <4 x i64>, ptr %187, align 8
  %189 = add i64 %185, 32
  %190 = inttoptr i64 %189 to ptr
  %191 = load <4 x i64>, ptr %190, align 8
  %192 = add i64 %185, 64
  %193 = inttoptr i64 %192 to ptr
  %194 = load <4 x i64>, ptr %193, align 8
  %195 = inttoptr i64 %186 to ptr
  %196 = load <4 x i64>, ptr %195, align 8
  %197 = add i64 %186, 32
  %198 = inttoptr i64 %197 to ptr
  %199 = load <4 x i64>, ptr %198, align 8
  %200 = add i64 %186, 64
  %201 = inttoptr i64 %200 to ptr
  %202 = load <4 x i64>, ptr %201, align 8
  %203 = icmp ne <4 x i64> %188, %196
  %204 = icmp ne <4 x i64> %191, %199
  %205 = or <4 x i1> %203, %204
  %206 = icmp ne <4 x i64> %194, %202
  %207 = or <4 x i1> %205, %206
  %208 = bitcast <4 x i1> %207 to i4
  %209 = icmp ne i4 %208, 0
  %210 = zext i1 %209 to i64
  %211 = or i64 %182, %210
  %212 = add nuw nsw i64 %183, 12
  %213 = icmp slt i64 %212, %67
  br i1 %213, label %181, label %214
214:
  %215 = phi i64 [ 0, %180 ], [ %211, %181 ]
  %216 = load <4 x i64>, ptr %79, align 8
  %217 = load <4 x i64>, ptr %81, align 8
  %218 = load <4 x i64>, ptr %83, align 8
  %219 = load <4 x i64>, ptr %84, align 8
  %220 = load <4 x i64>, ptr %86, align 8
  %221 = load <4 x i64>, ptr %88, align 8
  %222 = icmp ne <4 x i64> %216, %219
  %223 = icmp ne <4 x i64> %217, %220
  %224 = or <4 x i1> %222, %223
  %225 = icmp ne <4 x i64> %218, %221
  %226 = or <4 x i1> %224, %225
  %227 = bitcast <4 x i1> %226 to i4
  %228 = icmp ne i4 %227, 0
  %229 = zext i1 %228 to i64
  %230 = or i64 %215, %229
  br label %298
231:
  br i1 %64, label %238, label %232
232:
  %233 = load <2 x i64>, ptr %75, align 8
  %234 = load <2 x i64>, ptr %76, align 8
  %235 = icmp ne <2 x i64> %233, %234
  %236 = bitcast <2 x i1> %235 to i2
  %237 = zext i2 %236 to i64
  br label %238
238:
  %239 = phi i64 [ 16, %232 ], [ 0, %231 ]
  %240 = phi i64 [ %237, %232 ], [ 0, %231 ]
  br i1 %66, label %298, label %241
241:
  %242 = add i64 %239, %53
  %243 = inttoptr i64 %242 to ptr
  %244 = load i64, ptr %243, align 8
  %245 = add i64 %239, %51
  %246 = inttoptr i64 %245 to ptr
  %247 = load i64, ptr %246, align 8
  %248 = icmp ne i64 %244, %247
  %249 = zext i1 %248 to i64
  %250 = or i64 %240, %249
  br label %298
251:
  %252 = load i64, ptr %11, align 8
  br label %253
253:
  %254 = phi i64 [ %252, %251 ], [ %53, %298 ]
  br i1 %89, label %266, label %255
255:
  %256 = phi i64 [ %264, %255 ], [ 4, %253 ]
  %257 = phi i64 [ %256, %255 ], [ 0, %253 ]
  %258 = shl nsw i64 %257, 3
  %259 = add nsw i64 %258, %254
  %260 = add nsw i64 %258, %293
  %261 = inttoptr i64 %259 to ptr
  %262 = load <4 x i64>, ptr %261, align 8
  %263 = inttoptr i64 %260 to ptr
  store <4 x i64> %262, ptr %263, align 8
  %264 = add nuw nsw i64 %256, 4
  %265 = icmp sgt i64 %264, %49
  br i1 %265, label %266, label %255
266:
  %267 = phi i64 [ 0, %253 ], [ %256, %255 ]
  br i1 %64, label %276, label %268
268:
  %269 = shl nsw i64 %267, 3
  %270 = add nsw i64 %269, %254
  %271 = add nsw i64 %269, %293
  %272 = inttoptr i64 %270 to ptr
  %273 = load <2 x i64>, ptr %272, align 8
  %274 = inttoptr i64 %271 to ptr
  store <2 x i64> %273, ptr %274, align 8
  %275 = or disjoint i64 %267, 2
  br label %276
276:
  %277 = phi i64 [ %275, %268 ], [ %267, %266 ]
  br i1 %66, label %285, label %278
278:
  %279 = shl i64 %277, 3
  %280 = add i64 %279, %254
  %281 = inttoptr i64 %280 to ptr
  %282 = load i64, ptr %281, align 8
  %283 = add i64 %279, %293
  %284 = inttoptr i64 %283 to ptr
  store i64 %282, ptr %284, align 8
  br label %285
285:
  %286 = icmp eq i64 %289, %317
  br i1 %286, label %301, label %287
287:
  %288 = phi i64 [ 0, %60 ], [ %289, %285 ]
  %289 = add nuw nsw i64 %288, 1
  %290 = load i64, ptr %61, align 8
  %291 = shl i64 %288, 3
  %292 = mul i64 %291, %290
  %293 = add nsw i64 %292, %308
  %294 = load i64, ptr %11, align 8
  br i1 %62, label %90, label %153
295:
  %296 = phi i64 [ %152, %124 ], [ %174, %165 ], [ %164, %162 ]
  %297 = icmp eq i64 %296, 0
  br i1 %297, label %285, label %175
298:
  %299 = phi i64 [ %230, %214 ], [ %250, %241 ], [ %240, %238 ]
  %300 = icmp eq i64 %299, 0
  br i1 %300, label %251, label %253
301:
  store i64 %317, ptr %0, align 8
  ret void
302:
  %303 = getelementptr i8, ptr %2, i64 40
  %304 = load i64, ptr %303, align 8
  %305 = add i64 %304, 8
  %306 = inttoptr i64 %305 to ptr
  store i64 0, ptr %306, align 8
  %307 = getelementptr i8, ptr %2, i64 16
  %308 = load i64, ptr %307, align 8
  %309 = getelementptr i8, ptr %2, i64 24
  %310 = load i64, ptr %309, align 8
  %311 = load i64, ptr %2, align 8
  %312 = load i64, ptr %11, align 8
  %313 = getelementptr i8, ptr %2, i64 32
  %314 = load i64, ptr %313, align 8
  %315 = load i64, ptr %303, align 8
  %316 = inttoptr i64 %311 to ptr
  %317 = tail call i64 %316(i64 %312, i64 %308, i64 %310, i64 %314, i64 %315)
  %318 = getelementptr i8, ptr %2, i64 120
  %319 = load i64, ptr %318, align 8
  %320 = icmp eq i64 %319, 0
  %321 = icmp sgt i64 %317, %310
  %322 = select i1 %320, i1 true, i1 %321
  br i1 %322, label %301, label %48
}
define i64 @mark_fair(ptr readonly %0, i64 %1, ptr readonly %2, i64 %3, ptr readonly %4, i64 %5, ptr readonly %6, i64 %7, i64 %8, ptr %9, i64 %10, ptr readonly %11, i64 %12, ptr readonly %13, i64 %14, ptr readonly %15, i64 %16, ptr readonly %17, i64 %18, ptr readonly %19, i64 %20, ptr readonly %21, i64 %22, i64 %23, ptr readonly %24, i64 %25, i64 %26, ptr %27, i64 %28, i64 %29, ptr readonly %30, i64 %31, i64 %32, ptr readonly %33, i64 %34, i64 %35, i64 %36, ptr %37, i64 %38, i64 %39, ptr %40, i64 %41, i64 %42, ptr %43, i64 %44, ptr %45, i64 %46, i64 %47, ptr %48, i64 %49, i64 %50, i64 %51, ptr writeonly %52, i64 %53, ptr %54, i64 %55) nounwind {
  %57 = alloca i64, align 8
  %58 = alloca i64, align 8
  %59 = trunc i64 %51 to i32
  %60 = load i64, ptr %54, align 8
  %61 = sub i64 %50, %60
  %62 = icmp slt i64 %61, 1
  br i1 %62, label %1491, label %63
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
  br label %1393
102:
  br i1 %1449, label %103, label %1391
103:
  %104 = load i64, ptr %64, align 8
  %105 = add nsw i64 %104, 1
  store i64 %105, ptr %64, align 8
  br i1 %65, label %106, label %559
106:
  br i1 %66, label %372, label %373
107:
  br i1 %79, label %108, label %403
108:
  %109 = load i32, ptr %1416, align 4
  %110 = sext i32 %109 to i64
  %111 = icmp slt i32 %109, 0
  %112 = select i1 %111, i64 %38, i64 0
  %113 = add i64 %112, %110
  %114 = mul i64 %113, %39
  %115 = getelementptr i8, ptr %81, i64 %114
  store i8 1, ptr %115, align 1
  %116 = load i32, ptr %1416, align 4
  store i32 %116, ptr %43, align 4
  %117 = icmp sgt i64 %369, 16
  %118 = icmp slt i64 %369, 1
  %119 = icmp slt i64 %369, 2
  br label %125
120:
  %121 = phi i64 [ %128, %438 ], [ %364, %363 ]
  %122 = phi i64 [ %126, %438 ], [ %365, %363 ]
  %123 = icmp slt i64 %132, %122
  br i1 %123, label %125, label %124
124:
  br i1 %85, label %559, label %537
125:
  %126 = phi i64 [ 1, %108 ], [ %122, %120 ]
  %127 = phi i64 [ 0, %108 ], [ %132, %120 ]
  %128 = phi i64 [ %28, %108 ], [ %121, %120 ]
  %129 = getelementptr i32, ptr %43, i64 %127
  %130 = load i32, ptr %129, align 4
  %131 = sext i32 %130 to i64
  %132 = add nuw nsw i64 %127, 1
  br i1 %82, label %438, label %416
133:
  %134 = getelementptr i32, ptr %9, i64 %505
  %135 = load i32, ptr %134, align 4
  %136 = load i32, ptr %453, align 4
  %137 = icmp eq i32 %135, %136
  br i1 %137, label %138, label %363
138:
  %139 = getelementptr i32, ptr %11, i64 %505
  %140 = load i32, ptr %139, align 4
  %141 = load i32, ptr %455, align 4
  %142 = icmp eq i32 %140, %141
  br i1 %142, label %143, label %363
143:
  %144 = select i1 %469, i64 %5, i64 0
  %145 = getelementptr i32, ptr %4, i64 %464
  %146 = getelementptr i32, ptr %145, i64 %144
  %147 = load i32, ptr %146, align 4
  %148 = mul i64 %505, %39
  %149 = getelementptr i8, ptr %37, i64 %148
  %150 = getelementptr i8, ptr %149, i64 %80
  %151 = load i8, ptr %150, align 1
  %152 = icmp eq i8 %151, 0
  br i1 %152, label %153, label %168
153:
  br i1 %79, label %161, label %154
154:
  %155 = sext i32 %147 to i64
  %156 = icmp slt i32 %147, 0
  %157 = select i1 %156, i64 %31, i64 0
  %158 = add i64 %157, %155
  %159 = mul i64 %158, %32
  %160 = getelementptr i32, ptr %30, i64 %159
  br label %507
161:
  store i8 1, ptr %150, align 1
  %162 = icmp slt i64 %461, 0
  %163 = select i1 %162, i64 %44, i64 0
  %164 = getelementptr i32, ptr %43, i64 %461
  %165 = getelementptr i32, ptr %164, i64 %163
  %166 = trunc i64 %505 to i32
  store i32 %166, ptr %165, align 4
  %167 = add nsw i64 %461, 1
  br label %363
168:
  %169 = icmp sgt i64 %462, %36
  br i1 %169, label %170, label %363
170:
  br i1 %79, label %178, label %171
171:
  %172 = sext i32 %147 to i64
  %173 = icmp slt i32 %147, 0
  %174 = select i1 %173, i64 %31, i64 0
  %175 = add i64 %174, %172
  %176 = mul i64 %175, %32
  %177 = getelementptr i32, ptr %30, i64 %176
  br label %520
178:
  br i1 %117, label %179, label %180
179:
  br label %235
180:
  br i1 %118, label %181, label %192
181:
  %182 = phi i64 [ 0, %180 ], [ %201, %192 ]
  %183 = mul i64 %182, -7046029254386353131
  %184 = lshr i64 %183, 40
  %185 = and i64 %184, %84
  %186 = mul i64 %185, %42
  %187 = getelementptr i64, ptr %40, i64 %186
  %188 = load i64, ptr %187, align 8
  %189 = icmp eq i64 %188, %105
  br i1 %189, label %203, label %190
190:
  store i64 %105, ptr %187, align 8
  %191 = getelementptr i8, ptr %187, i64 8
  store i64 %182, ptr %191, align 8
  br label %207
192:
  %193 = phi i64 [ %201, %192 ], [ 0, %180 ]
  %194 = phi i64 [ %198, %192 ], [ 0, %180 ]
  %195 = shl i64 %194, 2
  %196 = getelementptr i8, ptr %371, i64 %195
  %197 = load i32, ptr %196, align 4
  %198 = add nuw nsw i64 %194, 1
  %199 = sext i32 %197 to i64
  %200 = shl i64 %193, 4
  %201 = or i64 %200, %199
  %202 = icmp eq i64 %369, %198
  br i1 %202, label %181, label %192
203:
  %204 = getelementptr i8, ptr %187, i64 8
  %205 = load i64, ptr %204, align 8
  %206 = icmp eq i64 %205, %182
  store i64 %182, ptr %204, align 8
  br i1 %206, label %363, label %207
207:
  br i1 %118, label %246, label %179
208:
  br i1 %119, label %246, label %242
209:
  %210 = phi i64 [ %212, %224 ], [ %244, %242 ]
  %211 = phi i64 [ %230, %224 ], [ %243, %242 ]
  %212 = add nsw i64 %210, -1
  %213 = icmp sgt i64 %210, 0
  %214 = select i1 %213, i64 0, i64 %47
  %215 = getelementptr i32, ptr %72, i64 %212
  %216 = getelementptr i32, ptr %215, i64 %214
  %217 = load i32, ptr %216, align 4
  %218 = icmp slt i64 %210, 0
  %219 = select i1 %218, i64 %47, i64 0
  %220 = getelementptr i32, ptr %72, i64 %210
  %221 = getelementptr i32, ptr %220, i64 %219
  %222 = load i32, ptr %221, align 4
  %223 = icmp sgt i32 %217, %222
  br i1 %223, label %224, label %232
224:
  store i32 %222, ptr %216, align 4
  store i32 %217, ptr %221, align 4
  %225 = icmp slt i64 %211, 0
  %226 = select i1 %225, i64 %47, i64 0
  %227 = getelementptr i32, ptr %74, i64 %211
  %228 = getelementptr i32, ptr %227, i64 %226
  %229 = trunc i64 %212 to i32
  store i32 %229, ptr %228, align 4
  %230 = add nsw i64 %211, 1
  %231 = icmp eq i64 %212, 0
  br i1 %231, label %232, label %209
232:
  %233 = phi i64 [ %230, %224 ], [ %211, %209 ]
  %234 = icmp eq i64 %245, %370
  br i1 %234, label %246, label %242
235:
  %236 = phi i64 [ %237, %235 ], [ 0, %179 ]
  %237 = add nuw nsw i64 %236, 1
  %238 = getelementptr i32, ptr %371, i64 %236
  %239 = load i32, ptr %238, align 4
  %240 = getelementptr i32, ptr %72, i64 %236
  store i32 %239, ptr %240, align 4
  %241 = icmp eq i64 %369, %237
  br i1 %241, label %208, label %235
242:
  %243 = phi i64 [ %233, %232 ], [ 0, %208 ]
  %244 = phi i64 [ %245, %232 ], [ 1, %208 ]
  %245 = add nuw i64 %244, 1
  br label %209
246:
  %247 = phi i64 [ 0, %208 ], [ 0, %207 ], [ %233, %232 ]
  br i1 %75, label %248, label %342
248:
  %249 = icmp slt i64 %247, 1
  br label %281
250:
  %251 = phi i64 [ %266, %250 ], [ %288, %281 ]
  %252 = phi ptr [ %265, %250 ], [ %287, %281 ]
  %253 = icmp slt i64 %251, 0
  %254 = select i1 %253, i64 %28, i64 0
  %255 = add i64 %254, %251
  %256 = mul i64 %255, %29
  %257 = getelementptr i64, ptr %27, i64 %256
  %258 = getelementptr i8, ptr %257, i64 8
  %259 = load i64, ptr %258, align 8
  store i64 %259, ptr %252, align 8
  %260 = icmp slt i64 %259, 0
  %261 = select i1 %260, i64 %28, i64 0
  %262 = add i64 %261, %259
  %263 = mul i64 %262, %29
  %264 = getelementptr i64, ptr %27, i64 %263
  %265 = getelementptr i8, ptr %264, i64 8
  %266 = load i64, ptr %265, align 8
  %267 = icmp eq i64 %266, %259
  br i1 %267, label %290, label %250
268:
  %269 = tail call i64 @llvm.smin.i64(i64 %340, i64 %291)
  %270 = tail call i64 @llvm.smax.i64(i64 %340, i64 %291)
  %271 = icmp slt i64 %270, 0
  %272 = select i1 %271, i64 %28, i64 0
  %273 = add i64 %272, %270
  %274 = mul i64 %273, %29
  %275 = getelementptr i64, ptr %27, i64 %274
  %276 = getelementptr i8, ptr %275, i64 8
  store i64 %269, ptr %276, align 8
  %277 = add nsw i64 %282, 1
  br label %278
278:
  %279 = phi i64 [ %277, %268 ], [ %282, %339 ]
  %280 = icmp eq i64 %284, %28
  br i1 %280, label %342, label %281
281:
  %282 = phi i64 [ 0, %248 ], [ %279, %278 ]
  %283 = phi i64 [ 0, %248 ], [ %284, %278 ]
  %284 = add nuw nsw i64 %283, 1
  %285 = mul i64 %283, %29
  %286 = getelementptr i64, ptr %27, i64 %285
  %287 = getelementptr i8, ptr %286, i64 8
  %288 = load i64, ptr %287, align 8
  %289 = icmp eq i64 %288, %283
  br i1 %289, label %290, label %250
290:
  %291 = phi i64 [ %283, %281 ], [ %259, %250 ]
  br i1 %249, label %292, label %302
292:
  %293 = phi i64 [ %283, %290 ], [ %319, %302 ]
  %294 = icmp slt i64 %293, 0
  %295 = select i1 %294, i64 %28, i64 0
  %296 = add i64 %295, %293
  %297 = mul i64 %296, %29
  %298 = getelementptr i64, ptr %27, i64 %297
  %299 = getelementptr i8, ptr %298, i64 8
  %300 = load i64, ptr %299, align 8
  %301 = icmp eq i64 %300, %293
  br i1 %301, label %339, label %321
302:
  %303 = phi i64 [ %319, %302 ], [ %283, %290 ]
  %304 = phi i64 [ %305, %302 ], [ 0, %290 ]
  %305 = add nuw nsw i64 %304, 1
  %306 = getelementptr i32, ptr %74, i64 %304
  %307 = load i32, ptr %306, align 4
  %308 = sext i32 %307 to i64
  %309 = icmp slt i64 %303, 0
  %310 = select i1 %309, i64 %34, i64 0
  %311 = add i64 %310, %303
  %312 = icmp slt i32 %307, 0
  %313 = select i1 %312, i64 %35, i64 0
  %314 = mul i64 %311, %35
  %315 = getelementptr i32, ptr %33, i64 %314
  %316 = getelementptr i32, ptr %315, i64 %313
  %317 = getelementptr i32, ptr %316, i64 %308
  %318 = load i32, ptr %317, align 4
  %319 = sext i32 %318 to i64
  %320 = icmp eq i64 %247, %305
  br i1 %320, label %292, label %302
321:
  %322 = phi i64 [ %337, %321 ], [ %300, %292 ]
  %323 = phi ptr [ %336, %321 ], [ %299, %292 ]
  %324 = icmp slt i64 %322, 0
  %325 = select i1 %324, i64 %28, i64 0
  %326 = add i64 %325, %322
  %327 = mul i64 %326, %29
  %328 = getelementptr i64, ptr %27, i64 %327
  %329 = getelementptr i8, ptr %328, i64 8
  %330 = load i64, ptr %329, align 8
  store i64 %330, ptr %323, align 8
  %331 = icmp slt i64 %330, 0
  %332 = select i1 %331, i64 %28, i64 0
  %333 = add i64 %332, %330
  %334 = mul i64 %333, %29
  %335 = getelementptr i64, ptr %27, i64 %334
  %336 = getelementptr i8, ptr %335, i64 8
  %337 = load i64, ptr %336, align 8
  %338 = icmp eq i64 %337, %330
  br i1 %338, label %339, label %321
339:
  %340 = phi i64 [ %293, %292 ], [ %330, %321 ]
  %341 = icmp eq i64 %291, %340
  br i1 %341, label %278, label %268
342:
  %343 = phi i64 [ 0, %246 ], [ %279, %278 ]
  %344 = sub nsw i64 %462, %343
  br label %363
345:
  %346 = phi i64 [ %361, %345 ], [ %550, %544 ]
  %347 = phi ptr [ %360, %345 ], [ %549, %544 ]
  %348 = icmp slt i64 %346, 0
  %349 = select i1 %348, i64 %28, i64 0
  %350 = add i64 %349, %346
  %351 = mul i64 %350, %29
  %352 = getelementptr i64, ptr %27, i64 %351
  %353 = getelementptr i8, ptr %352, i64 8
  %354 = load i64, ptr %353, align 8
  store i64 %354, ptr %347, align 8
  %355 = icmp slt i64 %354, 0
  %356 = select i1 %355, i64 %28, i64 0
  %357 = add i64 %356, %354
  %358 = mul i64 %357, %29
  %359 = getelementptr i64, ptr %27, i64 %358
  %360 = getelementptr i8, ptr %359, i64 8
  %361 = load i64, ptr %360, align 8
  %362 = icmp eq i64 %361, %354
  br i1 %362, label %552, label %345
363:
  %364 = phi i64 [ %462, %161 ], [ %462, %168 ], [ %344, %342 ], [ %462, %133 ], [ %462, %138 ], [ %462, %504 ], [ %462, %203 ]
  %365 = phi i64 [ %167, %161 ], [ %461, %168 ], [ %461, %342 ], [ %461, %133 ], [ %461, %138 ], [ %461, %504 ], [ %461, %203 ]
  %366 = icmp sgt i64 %463, 1
  br i1 %366, label %460, label %120
367:
  %368 = phi i64 [ %47, %378 ], [ %377, %376 ]
  %369 = sub i64 %368, %374
  %370 = tail call i64 @llvm.smax.i64(i64 %369, i64 0)
  %371 = getelementptr i32, ptr %45, i64 %374
  br i1 %75, label %379, label %389
372:
  br label %373
373:
  %374 = phi i64 [ %47, %372 ], [ 0, %106 ]
  br i1 %70, label %375, label %376
375:
  br label %376
376:
  %377 = phi i64 [ 0, %375 ], [ %69, %373 ]
  br i1 %71, label %367, label %378
378:
  br label %367
379:
  %380 = phi i64 [ %381, %379 ], [ 0, %367 ]
  %381 = add nuw nsw i64 %380, 1
  %382 = mul i64 %380, %29
  %383 = getelementptr i64, ptr %27, i64 %382
  store i64 %105, ptr %383, align 8
  %384 = getelementptr i8, ptr %383, i64 8
  store i64 %380, ptr %384, align 8
  %385 = getelementptr i8, ptr %383, i64 16
  store i64 -1, ptr %385, align 8
  %386 = getelementptr i8, ptr %383, i64 24
  store i64 1, ptr %386, align 8
  %387 = getelementptr i8, ptr %383, i64 40
  %388 = icmp eq i64 %28, %381
  tail call void @llvm.memset.p0.i64(ptr noundef nonnull align 8 dereferenceable(16) %387, i8 0, i64 16, i1 false)
  br i1 %388, label %389, label %379
389:
  br label %390
390:
  %391 = phi i64 [ %395, %390 ], [ 0, %389 ]
  %392 = shl i64 %391, 2
  %393 = getelementptr i8, ptr %1416, i64 %392
  %394 = load i32, ptr %393, align 4
  %395 = add nuw nsw i64 %391, 1
  %396 = sext i32 %394 to i64
  %397 = icmp slt i32 %394, 0
  %398 = select i1 %397, i64 %38, i64 0
  %399 = add i64 %398, %396
  %400 = mul i64 %399, %39
  %401 = getelementptr i8, ptr %78, i64 %400
  store i8 0, ptr %401, align 1
  %402 = icmp eq i64 %1414, %395
  br i1 %402, label %107, label %390
403:
  %404 = phi i64 [ %405, %403 ], [ 0, %107 ]
  %405 = add nuw nsw i64 %404, 1
  %406 = load i32, ptr %1416, align 4
  %407 = sext i32 %406 to i64
  %408 = icmp slt i32 %406, 0
  %409 = select i1 %408, i64 %38, i64 0
  %410 = add i64 %409, %407
  %411 = mul i64 %410, %39
  %412 = getelementptr i8, ptr %37, i64 %411
  %413 = getelementptr i8, ptr %412, i64 %404
  %414 = trunc i64 %404 to i8
  store i8 %414, ptr %413, align 1
  %415 = icmp eq i64 %32, %405
  br i1 %415, label %108, label %403
416:
  %417 = sdiv i64 %131, %8
  %418 = srem i64 %131, %8
  %419 = xor i64 %418, %8
  %420 = icmp slt i64 %419, 0
  %421 = icmp ne i64 %418, 0
  %422 = and i1 %421, %420
  %423 = sext i1 %422 to i64
  %424 = add nsw i64 %417, %423
  %425 = freeze i64 %424
  %426 = icmp slt i64 %425, 0
  %427 = select i1 %426, i64 %1, i64 0
  %428 = getelementptr i64, ptr %0, i64 %425
  %429 = getelementptr i64, ptr %428, i64 %427
  %430 = icmp sgt i64 %419, -1
  %431 = icmp eq i64 %418, 0
  %432 = or i1 %431, %430
  %433 = zext i1 %432 to i64
  %434 = add nsw i64 %417, %433
  %435 = freeze i64 %434
  %436 = icmp slt i64 %435, 0
  %437 = select i1 %436, i64 %1, i64 0
  br label %438
438:
  %439 = phi i64 [ %435, %416 ], [ 1, %125 ]
  %440 = phi ptr [ %429, %416 ], [ %0, %125 ]
  %441 = phi i64 [ %437, %416 ], [ 0, %125 ]
  %442 = load i64, ptr %440, align 8
  %443 = getelementptr i64, ptr %0, i64 %439
  %444 = getelementptr i64, ptr %443, i64 %441
  %445 = load i64, ptr %444, align 8
  %446 = sub i64 %445, %442
  %447 = icmp slt i64 %446, 1
  br i1 %447, label %120, label %448
448:
  %449 = getelementptr i32, ptr %11, i64 %131
  %450 = getelementptr i32, ptr %9, i64 %131
  %451 = icmp slt i32 %130, 0
  %452 = select i1 %451, i64 %10, i64 0
  %453 = getelementptr i32, ptr %450, i64 %452
  %454 = select i1 %451, i64 %12, i64 0
  %455 = getelementptr i32, ptr %449, i64 %454
  %456 = select i1 %451, i64 %38, i64 0
  %457 = add i64 %456, %131
  %458 = mul i64 %457, %39
  %459 = getelementptr i8, ptr %37, i64 %458
  br label %460
460:
  %461 = phi i64 [ %126, %448 ], [ %365, %363 ]
  %462 = phi i64 [ %128, %448 ], [ %364, %363 ]
  %463 = phi i64 [ %446, %448 ], [ %465, %363 ]
  %464 = phi i64 [ %442, %448 ], [ %466, %363 ]
  %465 = add nsw i64 %463, -1
  %466 = add i64 %464, 1
  br i1 %82, label %467, label %496
467:
  %468 = phi i64 [ %503, %496 ], [ 0, %460 ]
  %469 = icmp slt i64 %464, 0
  %470 = select i1 %469, i64 %3, i64 0
  %471 = getelementptr i32, ptr %2, i64 %464
  %472 = getelementptr i32, ptr %471, i64 %470
  %473 = load i32, ptr %472, align 4
  %474 = sext i32 %473 to i64
  %475 = icmp slt i32 %473, 0
  %476 = select i1 %83, i1 true, i1 %475
  br i1 %476, label %504, label %477
477:
  %478 = mul nsw i64 %8, %474
  %479 = select i1 %469, i64 %5, i64 0
  %480 = getelementptr i32, ptr %4, i64 %464
  %481 = getelementptr i32, ptr %480, i64 %479
  %482 = load i32, ptr %481, align 4
  %483 = sext i32 %482 to i64
  %484 = icmp slt i32 %482, 0
  %485 = select i1 %484, i64 %7, i64 0
  %486 = add i64 %485, %483
  %487 = icmp slt i64 %468, 0
  %488 = select i1 %487, i64 %8, i64 0
  %489 = mul i64 %486, %8
  %490 = getelementptr i32, ptr %6, i64 %489
  %491 = getelementptr i32, ptr %490, i64 %468
  %492 = getelementptr i32, ptr %491, i64 %488
  %493 = load i32, ptr %492, align 4
  %494 = sext i32 %493 to i64
  %495 = add nsw i64 %478, %494
  br label %504
496:
  %497 = srem i64 %131, %8
  %498 = xor i64 %497, %8
  %499 = icmp slt i64 %498, 0
  %500 = icmp ne i64 %497, 0
  %501 = and i1 %500, %499
  %502 = select i1 %501, i64 %8, i64 0
  %503 = add i64 %502, %497
  br label %467
504:
  %505 = phi i64 [ %495, %477 ], [ %474, %467 ]
  %506 = icmp slt i64 %505, 0
  br i1 %506, label %363, label %133
507:
  %508 = phi i64 [ 0, %154 ], [ %509, %507 ]
  %509 = add nuw nsw i64 %508, 1
  %510 = getelementptr i8, ptr %459, i64 %508
  %511 = load i8, ptr %510, align 1
  %512 = getelementptr i32, ptr %160, i64 %508
  %513 = load i32, ptr %512, align 4
  %514 = sext i32 %513 to i64
  %515 = icmp slt i32 %513, 0
  %516 = select i1 %515, i64 %39, i64 0
  %517 = getelementptr i8, ptr %149, i64 %516
  %518 = getelementptr i8, ptr %517, i64 %514
  store i8 %511, ptr %518, align 1
  %519 = icmp eq i64 %32, %509
  br i1 %519, label %161, label %507
520:
  %521 = phi i64 [ 0, %171 ], [ %522, %520 ]
  %522 = add nuw nsw i64 %521, 1
  %523 = getelementptr i32, ptr %177, i64 %521
  %524 = load i32, ptr %523, align 4
  %525 = sext i32 %524 to i64
  %526 = icmp slt i32 %524, 0
  %527 = select i1 %526, i64 %39, i64 0
  %528 = getelementptr i8, ptr %149, i64 %527
  %529 = getelementptr i8, ptr %528, i64 %525
  %530 = load i8, ptr %529, align 1
  %531 = getelementptr i8, ptr %459, i64 %521
  %532 = load i8, ptr %531, align 1
  %533 = zext i8 %532 to i64
  %534 = getelementptr i32, ptr %371, i64 %533
  %535 = zext i8 %530 to i32
  store i32 %535, ptr %534, align 4
  %536 = icmp eq i64 %32, %522
  br i1 %536, label %178, label %520
537:
  %538 = phi i64 [ %539, %537 ], [ 0, %124 ]
  %539 = add nuw nsw i64 %538, 1
  %540 = mul i64 %538, %29
  %541 = getelementptr i64, ptr %27, i64 %540
  %542 = getelementptr i8, ptr %541, i64 24
  store i64 0, ptr %542, align 8
  %543 = icmp eq i64 %28, %539
  br i1 %543, label %544, label %537
544:
  %545 = phi i64 [ %546, %552 ], [ 0, %537 ]
  %546 = add nuw nsw i64 %545, 1
  %547 = mul i64 %545, %29
  %548 = getelementptr i64, ptr %27, i64 %547
  %549 = getelementptr i8, ptr %548, i64 8
  %550 = load i64, ptr %549, align 8
  %551 = icmp eq i64 %550, %545
  br i1 %551, label %552, label %345
552:
  %553 = phi i64 [ %547, %544 ], [ %358, %345 ]
  %554 = getelementptr i64, ptr %27, i64 %553
  %555 = getelementptr i8, ptr %554, i64 24
  %556 = load i64, ptr %555, align 8
  %557 = add nsw i64 %556, 1
  store i64 %557, ptr %555, align 8
  %558 = icmp eq i64 %28, %546
  br i1 %558, label %559, label %544
559:
  %560 = load i64, ptr %17, align 8
  %561 = load i64, ptr %64, align 8
  store i64 0, ptr %86, align 8
  %562 = icmp sgt i64 %560, 3
  %563 = and i64 %560, 2
  %564 = icmp eq i64 %563, 0
  %565 = and i64 %560, 1
  %566 = icmp eq i64 %565, 0
  %567 = tail call i64 @llvm.usub.sat.i64(i64 %560, i64 12)
  %568 = icmp sgt i64 %567, 0
  %569 = shl nsw i64 %567, 3
  %570 = sub nsw i64 %560, %567
  %571 = add nsw i64 %570, -4
  %572 = shl i64 %571, 2
  %573 = and i64 %572, -8
  %574 = shl i64 %571, 3
  br label %575
575:
  %576 = phi i64 [ 0, %559 ], [ %581, %912 ]
  %577 = phi i64 [ 0, %559 ], [ %913, %912 ]
  %578 = phi i64 [ 0, %559 ], [ %636, %912 ]
  %579 = icmp eq i64 %576, %1415
  br i1 %579, label %1035, label %580
580:
  %581 = add nuw i64 %576, 1
  %582 = getelementptr i32, ptr %1416, i64 %576
  %583 = load i32, ptr %582, align 4
  %584 = sext i32 %583 to i64
  br i1 %82, label %923, label %930
585:
  store i64 0, ptr %58, align 8
  call fastcc void @expand_0(ptr %58, ptr nonnull readonly %17, ptr readonly %19, i64 %924)
  %586 = load i64, ptr %58, align 8
  %587 = load i64, ptr %88, align 8
  %588 = icmp sgt i64 %586, %587
  br i1 %588, label %1452, label %589
589:
  br i1 %65, label %590, label %635
590:
  %591 = icmp slt i32 %583, 0
  %592 = select i1 %591, i64 %38, i64 0
  %593 = add i64 %592, %584
  %594 = mul i64 %593, %39
  %595 = getelementptr i8, ptr %37, i64 %594
  br label %623
596:
  br i1 %90, label %635, label %631
597:
  %598 = phi i64 [ %600, %612 ], [ %633, %631 ]
  %599 = phi i64 [ %618, %612 ], [ %632, %631 ]
  %600 = add nsw i64 %598, -1
  %601 = icmp sgt i64 %598, 0
  %602 = select i1 %601, i64 0, i64 %47
  %603 = getelementptr i32, ptr %72, i64 %600
  %604 = getelementptr i32, ptr %603, i64 %602
  %605 = load i32, ptr %604, align 4
  %606 = icmp slt i64 %598, 0
  %607 = select i1 %606, i64 %47, i64 0
  %608 = getelementptr i32, ptr %72, i64 %598
  %609 = getelementptr i32, ptr %608, i64 %607
  %610 = load i32, ptr %609, align 4
  %611 = icmp sgt i32 %605, %610
  br i1 %611, label %612, label %620
612:
  store i32 %610, ptr %604, align 4
  store i32 %605, ptr %609, align 4
  %613 = icmp slt i64 %599, 0
  %614 = select i1 %613, i64 %47, i64 0
  %615 = getelementptr i32, ptr %74, i64 %599
  %616 = getelementptr i32, ptr %615, i64 %614
  %617 = trunc i64 %600 to i32
  store i32 %617, ptr %616, align 4
  %618 = add nsw i64 %599, 1
  %619 = icmp eq i64 %600, 0
  br i1 %619, label %620, label %597
620:
  %621 = phi i64 [ %618, %612 ], [ %599, %597 ]
  %622 = icmp eq i64 %634, %89
  br i1 %622, label %635, label %631
623:
  %624 = phi i64 [ %625, %623 ], [ 0, %590 ]
  %625 = add nuw nsw i64 %624, 1
  %626 = getelementptr i8, ptr %595, i64 %624
  %627 = load i8, ptr %626, align 1
  %628 = getelementptr i32, ptr %72, i64 %624
  %629 = zext i8 %627 to i32
  store i32 %629, ptr %628, align 4
  %630 = icmp eq i64 %89, %625
  br i1 %630, label %596, label %623
631:
  %632 = phi i64 [ %621, %620 ], [ 0, %596 ]
  %633 = phi i64 [ %634, %620 ], [ 1, %596 ]
  %634 = add nuw i64 %633, 1
  br label %597
635:
  %636 = phi i64 [ %578, %589 ], [ 0, %596 ], [ %621, %620 ]
  %637 = load i64, ptr %91, align 8
  %638 = shl nsw i64 %637, 3
  %639 = icmp eq i64 %637, 0
  br i1 %639, label %1451, label %941
640:
  br i1 %568, label %641, label %674
641:
  %642 = phi i64 [ %672, %641 ], [ 0, %640 ]
  %643 = phi i64 [ %671, %641 ], [ 0, %640 ]
  %644 = shl nsw i64 %642, 3
  %645 = add nsw i64 %644, %971
  %646 = add nsw i64 %644, %974
  %647 = inttoptr i64 %645 to ptr
  %648 = load <4 x i64>, ptr %647, align 8
  %649 = add i64 %645, 32
  %650 = inttoptr i64 %649 to ptr
  %651 = load <4 x i64>, ptr %650, align 8
  %652 = add i64 %645, 64
  %653 = inttoptr i64 %652 to ptr
  %654 = load <4 x i64>, ptr %653, align 8
  %655 = inttoptr i64 %646 to ptr
  %656 = load <4 x i64>, ptr %655, align 8
  %657 = add i64 %646, 32
  %658 = inttoptr i64 %657 to ptr
  %659 = load <4 x i64>, ptr %658, align 8
  %660 = add i64 %646, 64
  %661 = inttoptr i64 %660 to ptr
  %662 = load <4 x i64>, ptr %661, align 8
  %663 = icmp ne <4 x i64> %648, %656
  %664 = icmp ne <4 x i64> %651, %659
  %665 = or <4 x i1> %663, %664
  %666 = icmp ne <4 x i64> %654, %662
  %667 = or <4 x i1> %665, %666
  %668 = bitcast <4 x i1> %667 to i4
  %669 = icmp ne i4 %668, 0
  %670 = zext i1 %669 to i64
  %671 = or i64 %643, %670
  %672 = add nuw nsw i64 %642, 12
  %673 = icmp slt i64 %672, %567
  br i1 %673, label %641, label %674
674:
  %675 = phi i64 [ 0, %640 ], [ %671, %641 ]
  %676 = add nsw i64 %971, %569
  %677 = add nsw i64 %974, %569
  %678 = inttoptr i64 %676 to ptr
  %679 = load <4 x i64>, ptr %678, align 8
  %680 = add i64 %676, %573
  %681 = inttoptr i64 %680 to ptr
  %682 = load <4 x i64>, ptr %681, align 8
  %683 = add i64 %676, %574
  %684 = inttoptr i64 %683 to ptr
  %685 = load <4 x i64>, ptr %684, align 8
  %686 = inttoptr i64 %677 to ptr
  %687 = load <4 x i64>, ptr %686, align 8
  %688 = add i64 %677, %573
  %689 = inttoptr i64 %688 to ptr
  %690 = load <4 x i64>, ptr %689, align 8
  %691 = add i64 %677, %574
  %692 = inttoptr i64 %691 to ptr
  %693 = load <4 x i64>, ptr %692, align 8
  %694 = icmp ne <4 x i64> %679, %687
  %695 = icmp ne <4 x i64> %682, %690
  %696 = or <4 x i1> %694, %695
  %697 = icmp ne <4 x i64> %685, %693
  %698 = or <4 x i1> %696, %697
  %699 = bitcast <4 x i1> %698 to i4
  %700 = icmp ne i4 %699, 0
  %701 = zext i1 %700 to i64
  %702 = or i64 %675, %701
  br label %975
703:
  br i1 %564, label %712, label %704
704:
  %705 = inttoptr i64 %971 to ptr
  %706 = load <2 x i64>, ptr %705, align 8
  %707 = inttoptr i64 %974 to ptr
  %708 = load <2 x i64>, ptr %707, align 8
  %709 = icmp ne <2 x i64> %706, %708
  %710 = bitcast <2 x i1> %709 to i2
  %711 = zext i2 %710 to i64
  br label %712
712:
  %713 = phi i64 [ %711, %704 ], [ 0, %703 ]
  %714 = phi i64 [ 16, %704 ], [ 0, %703 ]
  br i1 %566, label %975, label %715
715:
  %716 = add i64 %714, %971
  %717 = inttoptr i64 %716 to ptr
  %718 = load i64, ptr %717, align 8
  %719 = add i64 %714, %974
  %720 = inttoptr i64 %719 to ptr
  %721 = load i64, ptr %720, align 8
  %722 = icmp ne i64 %718, %721
  %723 = zext i1 %722 to i64
  %724 = or i64 %713, %723
  br label %975
725:
  %726 = add nsw i64 %969, 1
  %727 = load i64, ptr %94, align 8
  %728 = shl i64 %727, 3
  %729 = add i64 %728, %971
  %730 = inttoptr i64 %729 to ptr
  %731 = load i64, ptr %730, align 8
  %732 = icmp eq i64 %731, 0
  br i1 %732, label %917, label %733
733:
  %734 = load i64, ptr %95, align 8
  br i1 %96, label %740, label %767
735:
  %736 = and i64 %779, %97
  %737 = freeze i64 %736
  %738 = icmp slt i64 %737, 0
  %739 = select i1 %738, i64 %25, i64 0
  br label %740
740:
  %741 = phi i64 [ 0, %733 ], [ %737, %735 ]
  %742 = phi i64 [ 0, %733 ], [ %739, %735 ]
  %743 = getelementptr i64, ptr %24, i64 %741
  %744 = getelementptr i64, ptr %743, i64 %742
  %745 = load i64, ptr %744, align 8
  %746 = icmp eq i64 %745, 0
  br i1 %746, label %795, label %756
747:
  %748 = add nsw i64 %758, 1
  %749 = and i64 %748, %97
  %750 = icmp slt i64 %749, 0
  %751 = select i1 %750, i64 %25, i64 0
  %752 = getelementptr i64, ptr %24, i64 %749
  %753 = getelementptr i64, ptr %752, i64 %751
  %754 = load i64, ptr %753, align 8
  %755 = icmp eq i64 %754, 0
  br i1 %755, label %795, label %756
756:
  %757 = phi i64 [ %754, %747 ], [ %745, %740 ]
  %758 = phi i64 [ %749, %747 ], [ %741, %740 ]
  %759 = add nsw i64 %757, -1
  br i1 %96, label %795, label %760
760:
  %761 = icmp sgt i64 %757, 0
  %762 = select i1 %761, i64 0, i64 %22
  %763 = add i64 %762, %759
  %764 = mul i64 %763, %23
  %765 = getelementptr i64, ptr %21, i64 %764
  br label %781
766:
  br i1 %793, label %795, label %747
767:
  %768 = phi i64 [ %779, %767 ], [ 0, %733 ]
  %769 = phi i64 [ %770, %767 ], [ 0, %733 ]
  %770 = add nuw nsw i64 %769, 1
  %771 = add i64 %769, %734
  %772 = shl i64 %771, 3
  %773 = add i64 %772, %971
  %774 = inttoptr i64 %773 to ptr
  %775 = load i64, ptr %774, align 8
  %776 = xor i64 %775, %768
  %777 = mul i64 %776, -7046029254386353131
  %778 = lshr i64 %777, 29
  %779 = xor i64 %778, %777
  %780 = icmp eq i64 %23, %770
  br i1 %780, label %735, label %767
781:
  %782 = phi i1 [ true, %760 ], [ %793, %781 ]
  %783 = phi i64 [ 0, %760 ], [ %784, %781 ]
  %784 = add nuw nsw i64 %783, 1
  %785 = getelementptr i64, ptr %765, i64 %783
  %786 = load i64, ptr %785, align 8
  %787 = add i64 %783, %734
  %788 = shl i64 %787, 3
  %789 = add i64 %788, %971
  %790 = inttoptr i64 %789 to ptr
  %791 = load i64, ptr %790, align 8
  %792 = icmp eq i64 %786, %791
  %793 = and i1 %782, %792
  %794 = icmp eq i64 %23, %784
  br i1 %794, label %766, label %781
795:
  %796 = phi i64 [ -1, %740 ], [ -1, %747 ], [ %759, %766 ], [ %759, %756 ]
  br i1 %959, label %997, label %978
797:
  store i64 %561, ptr %1003, align 8
  %798 = getelementptr i8, ptr %1003, i64 8
  store i64 %998, ptr %798, align 8
  %799 = getelementptr i8, ptr %1003, i64 16
  store i64 -1, ptr %799, align 8
  %800 = getelementptr i8, ptr %1003, i64 24
  store i64 1, ptr %800, align 8
  %801 = getelementptr i8, ptr %1003, i64 40
  tail call void @llvm.memset.p0.i64(ptr noundef nonnull align 8 dereferenceable(16) %801, i8 0, i64 16, i1 false)
  br label %1006
802:
  %803 = getelementptr i8, ptr %1003, i64 8
  %804 = load i64, ptr %803, align 8
  %805 = icmp eq i64 %804, %998
  br i1 %805, label %1006, label %806
806:
  %807 = phi i64 [ %822, %806 ], [ %804, %802 ]
  %808 = phi ptr [ %821, %806 ], [ %803, %802 ]
  %809 = icmp slt i64 %807, 0
  %810 = select i1 %809, i64 %28, i64 0
  %811 = add i64 %810, %807
  %812 = mul i64 %811, %29
  %813 = getelementptr i64, ptr %27, i64 %812
  %814 = getelementptr i8, ptr %813, i64 8
  %815 = load i64, ptr %814, align 8
  store i64 %815, ptr %808, align 8
  %816 = icmp slt i64 %815, 0
  %817 = select i1 %816, i64 %28, i64 0
  %818 = add i64 %817, %815
  %819 = mul i64 %818, %29
  %820 = getelementptr i64, ptr %27, i64 %819
  %821 = getelementptr i8, ptr %820, i64 8
  %822 = load i64, ptr %821, align 8
  %823 = icmp eq i64 %822, %815
  br i1 %823, label %1006, label %806
824:
  %825 = icmp eq i64 %731, 1
  %826 = getelementptr i8, ptr %1008, i64 40
  %827 = load i64, ptr %826, align 8
  br i1 %825, label %828, label %833
828:
  %829 = getelementptr i8, ptr %1008, i64 24
  %830 = load i64, ptr %829, align 8
  %831 = mul nsw i64 %830, %576
  %832 = icmp slt i64 %827, %831
  br i1 %832, label %917, label %833
833:
  %834 = icmp eq i64 %827, 0
  br i1 %834, label %835, label %846
835:
  %836 = getelementptr i8, ptr %1008, i64 32
  store i64 %731, ptr %836, align 8
  %837 = load i64, ptr %86, align 8
  %838 = icmp slt i64 %837, 0
  %839 = select i1 %838, i64 %28, i64 0
  %840 = add i64 %839, %837
  %841 = mul i64 %840, %29
  %842 = getelementptr i64, ptr %27, i64 %841
  %843 = getelementptr i8, ptr %842, i64 56
  store i64 %1007, ptr %843, align 8
  %844 = load i64, ptr %86, align 8
  %845 = add nsw i64 %844, 1
  store i64 %845, ptr %86, align 8
  br label %846
846:
  %847 = getelementptr i8, ptr %1003, i64 16
  %848 = load i64, ptr %847, align 8
  %849 = icmp eq i64 %848, %584
  br i1 %849, label %853, label %850
850:
  store i64 %584, ptr %847, align 8
  %851 = load i64, ptr %826, align 8
  %852 = add nsw i64 %851, 1
  store i64 %852, ptr %826, align 8
  br label %853
853:
  %854 = icmp slt i64 %969, -1
  %855 = select i1 %854, i64 %3, i64 0
  %856 = getelementptr i32, ptr %2, i64 %726
  %857 = getelementptr i32, ptr %856, i64 %855
  %858 = load i32, ptr %857, align 4
  %859 = sext i32 %858 to i64
  %860 = icmp slt i32 %858, 0
  %861 = select i1 %83, i1 true, i1 %860
  br i1 %861, label %1012, label %862
862:
  %863 = mul nsw i64 %8, %859
  %864 = select i1 %854, i64 %5, i64 0
  %865 = getelementptr i32, ptr %4, i64 %726
  %866 = getelementptr i32, ptr %865, i64 %864
  %867 = load i32, ptr %866, align 4
  %868 = sext i32 %867 to i64
  %869 = icmp slt i32 %867, 0
  %870 = select i1 %869, i64 %7, i64 0
  %871 = add i64 %870, %868
  %872 = mul i64 %871, %8
  %873 = getelementptr i32, ptr %962, i64 %872
  %874 = load i32, ptr %873, align 4
  %875 = sext i32 %874 to i64
  %876 = add nsw i64 %863, %875
  br label %1012
877:
  %878 = getelementptr i32, ptr %9, i64 %1013
  %879 = load i32, ptr %878, align 4
  %880 = load i32, ptr %965, align 4
  %881 = icmp eq i32 %879, %880
  br i1 %881, label %882, label %888
882:
  %883 = getelementptr i32, ptr %11, i64 %1013
  %884 = load i32, ptr %883, align 4
  %885 = load i32, ptr %967, align 4
  %886 = icmp eq i32 %884, %885
  %887 = zext i1 %886 to i64
  br label %888
888:
  %889 = phi i64 [ %887, %882 ], [ 0, %877 ], [ 0, %1012 ]
  store i64 %889, ptr %1009, align 8
  br label %917
890:
  %891 = icmp eq i64 %576, 0
  br i1 %891, label %892, label %894
892:
  %893 = load i64, ptr %86, align 8
  br label %894
894:
  %895 = phi i64 [ %893, %892 ], [ %577, %890 ]
  %896 = icmp slt i64 %895, 1
  br i1 %896, label %912, label %897
897:
  %898 = select i1 %891, i64 56, i64 64
  %899 = getelementptr i8, ptr %27, i64 %898
  br label %1015
900:
  %901 = getelementptr i8, ptr %1026, i64 48
  %902 = load i64, ptr %901, align 8
  %903 = icmp eq i64 %902, 0
  br i1 %903, label %904, label %920
904:
  %905 = icmp slt i64 %1016, 0
  %906 = select i1 %905, i64 %28, i64 0
  %907 = add i64 %906, %1016
  %908 = mul i64 %907, %29
  %909 = getelementptr i64, ptr %27, i64 %908
  %910 = getelementptr i8, ptr %909, i64 64
  store i64 %1021, ptr %910, align 8
  %911 = add nsw i64 %1016, 1
  br label %920
912:
  %913 = phi i64 [ 0, %894 ], [ %921, %920 ]
  %914 = icmp ne i64 %913, 0
  %915 = select i1 %914, i1 true, i1 %98
  br i1 %915, label %575, label %916
916:
  store i64 0, ptr %99, align 8
  br label %1037
917:
  %918 = phi i64 [ %726, %725 ], [ %726, %888 ], [ %969, %975 ], [ %726, %828 ], [ %726, %1006 ]
  %919 = icmp sgt i64 %970, 1
  br i1 %919, label %968, label %890
920:
  %921 = phi i64 [ %1016, %1015 ], [ %911, %904 ], [ %1016, %900 ]
  %922 = icmp eq i64 %1018, %895
  br i1 %922, label %912, label %1015
923:
  %924 = phi i64 [ %938, %930 ], [ 0, %580 ]
  %925 = phi i64 [ %940, %930 ], [ 0, %580 ]
  %926 = load i64, ptr %87, align 8
  %927 = inttoptr i64 %926 to ptr
  %928 = load i64, ptr %927, align 8
  %929 = icmp eq i64 %928, 0
  br i1 %929, label %585, label %1033
930:
  %931 = sdiv i64 %584, %8
  %932 = srem i64 %584, %8
  %933 = xor i64 %932, %8
  %934 = icmp slt i64 %933, 0
  %935 = icmp ne i64 %932, 0
  %936 = and i1 %935, %934
  %937 = sext i1 %936 to i64
  %938 = add nsw i64 %931, %937
  %939 = select i1 %936, i64 %8, i64 0
  %940 = add i64 %939, %932
  br label %923
941:
  %942 = mul nsw i64 %638, %586
  %943 = icmp sgt i64 %637, 0
  %944 = icmp sgt i64 %586, 0
  %945 = icmp slt i64 %942, 1
  %946 = xor i1 %943, %945
  %947 = and i1 %944, %946
  br i1 %947, label %948, label %890
948:
  %949 = getelementptr i32, ptr %11, i64 %584
  %950 = getelementptr i32, ptr %9, i64 %584
  %951 = getelementptr i32, ptr %6, i64 %925
  %952 = getelementptr i64, ptr %0, i64 %924
  %953 = icmp slt i64 %924, 0
  %954 = select i1 %953, i64 %1, i64 0
  %955 = getelementptr i64, ptr %952, i64 %954
  %956 = load i64, ptr %955, align 8
  %957 = add nsw i64 %956, -1
  %958 = load i64, ptr %92, align 8
  %959 = icmp slt i64 %636, 1
  %960 = icmp slt i64 %925, 0
  %961 = select i1 %960, i64 %8, i64 0
  %962 = getelementptr i32, ptr %951, i64 %961
  %963 = icmp slt i32 %583, 0
  %964 = select i1 %963, i64 %10, i64 0
  %965 = getelementptr i32, ptr %950, i64 %964
  %966 = select i1 %963, i64 %12, i64 0
  %967 = getelementptr i32, ptr %949, i64 %966
  br label %968
968:
  %969 = phi i64 [ %957, %948 ], [ %918, %917 ]
  %970 = phi i64 [ %586, %948 ], [ %972, %917 ]
  %971 = phi i64 [ %958, %948 ], [ %973, %917 ]
  %972 = add nsw i64 %970, -1
  %973 = add i64 %971, %638
  %974 = load i64, ptr %93, align 8
  br i1 %562, label %640, label %703
975:
  %976 = phi i64 [ %702, %674 ], [ %724, %715 ], [ %713, %712 ]
  %977 = icmp eq i64 %976, 0
  br i1 %977, label %917, label %725
978:
  %979 = phi i64 [ %995, %978 ], [ %796, %795 ]
  %980 = phi i64 [ %981, %978 ], [ 0, %795 ]
  %981 = add nuw nsw i64 %980, 1
  %982 = getelementptr i32, ptr %74, i64 %980
  %983 = load i32, ptr %982, align 4
  %984 = sext i32 %983 to i64
  %985 = icmp slt i64 %979, 0
  %986 = select i1 %985, i64 %34, i64 0
  %987 = add i64 %986, %979
  %988 = icmp slt i32 %983, 0
  %989 = select i1 %988, i64 %35, i64 0
  %990 = mul i64 %987, %35
  %991 = getelementptr i32, ptr %33, i64 %990
  %992 = getelementptr i32, ptr %991, i64 %989
  %993 = getelementptr i32, ptr %992, i64 %984
  %994 = load i32, ptr %993, align 4
  %995 = sext i32 %994 to i64
  %996 = icmp eq i64 %636, %981
  br i1 %996, label %997, label %978
997:
  %998 = phi i64 [ %796, %795 ], [ %995, %978 ]
  %999 = icmp slt i64 %998, 0
  %1000 = select i1 %999, i64 %28, i64 0
  %1001 = add i64 %1000, %998
  %1002 = mul i64 %1001, %29
  %1003 = getelementptr i64, ptr %27, i64 %1002
  %1004 = load i64, ptr %1003, align 8
  %1005 = icmp eq i64 %1004, %561
  br i1 %1005, label %802, label %797
1006:
  %1007 = phi i64 [ %998, %802 ], [ %998, %797 ], [ %815, %806 ]
  %1008 = phi ptr [ %1003, %802 ], [ %1003, %797 ], [ %820, %806 ]
  %1009 = getelementptr i8, ptr %1008, i64 48
  %1010 = load i64, ptr %1009, align 8
  %1011 = icmp eq i64 %1010, 0
  br i1 %1011, label %824, label %917
1012:
  %1013 = phi i64 [ %876, %862 ], [ %859, %853 ]
  %1014 = icmp sgt i64 %1013, -1
  br i1 %1014, label %877, label %888
1015:
  %1016 = phi i64 [ %921, %920 ], [ 0, %897 ]
  %1017 = phi i64 [ %1018, %920 ], [ 0, %897 ]
  %1018 = add nuw nsw i64 %1017, 1
  %1019 = mul i64 %1017, %29
  %1020 = getelementptr i64, ptr %899, i64 %1019
  %1021 = load i64, ptr %1020, align 8
  %1022 = icmp slt i64 %1021, 0
  %1023 = select i1 %1022, i64 %28, i64 0
  %1024 = add i64 %1023, %1021
  %1025 = mul i64 %1024, %29
  %1026 = getelementptr i64, ptr %27, i64 %1025
  %1027 = getelementptr i8, ptr %1026, i64 40
  %1028 = load i64, ptr %1027, align 8
  %1029 = getelementptr i8, ptr %1026, i64 24
  %1030 = load i64, ptr %1029, align 8
  %1031 = mul nsw i64 %1030, %581
  %1032 = icmp eq i64 %1028, %1031
  br i1 %1032, label %900, label %920
1033:
  %1034 = phi i64 [ -2, %1452 ], [ -1, %923 ]
  br label %1491
1035:
  store i64 %577, ptr %99, align 8
  %1036 = icmp eq i64 %577, 0
  br i1 %1036, label %1037, label %1391
1037:
  %1038 = load i64, ptr %86, align 8
  %1039 = icmp slt i64 %1038, 1
  br i1 %1039, label %1388, label %1454
1040:
  %1041 = getelementptr i8, ptr %1466, i64 48
  %1042 = load i64, ptr %1041, align 8
  %1043 = icmp eq i64 %1042, 0
  br label %1044
1044:
  %1045 = phi i1 [ %1043, %1040 ], [ false, %1454 ]
  %1046 = or i1 %1455, %1045
  %1047 = icmp eq i64 %1038, %1457
  br i1 %1047, label %1048, label %1454
1048:
  br i1 %1046, label %1049, label %1388
1049:
  %1050 = load i64, ptr %17, align 8
  %1051 = icmp sgt i64 %1050, 3
  %1052 = and i64 %1050, 2
  %1053 = icmp eq i64 %1052, 0
  %1054 = and i64 %1050, 1
  %1055 = icmp eq i64 %1054, 0
  %1056 = tail call i64 @llvm.usub.sat.i64(i64 %1050, i64 12)
  %1057 = icmp sgt i64 %1056, 0
  %1058 = shl nsw i64 %1056, 3
  %1059 = sub nsw i64 %1050, %1056
  %1060 = add nsw i64 %1059, -4
  %1061 = shl i64 %1060, 2
  %1062 = and i64 %1061, -8
  %1063 = shl i64 %1060, 3
  br label %1289
1064:
  %1065 = icmp slt i32 %1294, 0
  %1066 = select i1 %1065, i64 %38, i64 0
  %1067 = add i64 %1066, %1295
  %1068 = mul i64 %1067, %39
  %1069 = getelementptr i8, ptr %37, i64 %1068
  br label %1097
1070:
  br i1 %90, label %1109, label %1105
1071:
  %1072 = phi i64 [ %1074, %1086 ], [ %1107, %1105 ]
  %1073 = phi i64 [ %1092, %1086 ], [ %1106, %1105 ]
  %1074 = add nsw i64 %1072, -1
  %1075 = icmp sgt i64 %1072, 0
  %1076 = select i1 %1075, i64 0, i64 %47
  %1077 = getelementptr i32, ptr %72, i64 %1074
  %1078 = getelementptr i32, ptr %1077, i64 %1076
  %1079 = load i32, ptr %1078, align 4
  %1080 = icmp slt i64 %1072, 0
  %1081 = select i1 %1080, i64 %47, i64 0
  %1082 = getelementptr i32, ptr %72, i64 %1072
  %1083 = getelementptr i32, ptr %1082, i64 %1081
  %1084 = load i32, ptr %1083, align 4
  %1085 = icmp sgt i32 %1079, %1084
  br i1 %1085, label %1086, label %1094
1086:
  store i32 %1084, ptr %1078, align 4
  store i32 %1079, ptr %1083, align 4
  %1087 = icmp slt i64 %1073, 0
  %1088 = select i1 %1087, i64 %47, i64 0
  %1089 = getelementptr i32, ptr %74, i64 %1073
  %1090 = getelementptr i32, ptr %1089, i64 %1088
  %1091 = trunc i64 %1074 to i32
  store i32 %1091, ptr %1090, align 4
  %1092 = add nsw i64 %1073, 1
  %1093 = icmp eq i64 %1074, 0
  br i1 %1093, label %1094, label %1071
1094:
  %1095 = phi i64 [ %1092, %1086 ], [ %1073, %1071 ]
  %1096 = icmp eq i64 %1108, %89
  br i1 %1096, label %1109, label %1105
1097:
  %1098 = phi i64 [ %1099, %1097 ], [ 0, %1064 ]
  %1099 = add nuw nsw i64 %1098, 1
  %1100 = getelementptr i8, ptr %1069, i64 %1098
  %1101 = load i8, ptr %1100, align 1
  %1102 = getelementptr i32, ptr %72, i64 %1098
  %1103 = zext i8 %1101 to i32
  store i32 %1103, ptr %1102, align 4
  %1104 = icmp eq i64 %89, %1099
  br i1 %1104, label %1070, label %1097
1105:
  %1106 = phi i64 [ %1095, %1094 ], [ 0, %1070 ]
  %1107 = phi i64 [ %1108, %1094 ], [ 1, %1070 ]
  %1108 = add nuw i64 %1107, 1
  br label %1071
1109:
  %1110 = phi i64 [ %1290, %1296 ], [ 0, %1070 ], [ %1095, %1094 ]
  %1111 = load i64, ptr %91, align 8
  %1112 = shl nsw i64 %1111, 3
  %1113 = icmp eq i64 %1111, 0
  br i1 %1113, label %1470, label %1308
1114:
  %1115 = load i64, ptr %93, align 8
  br i1 %1051, label %1116, label %1179
1116:
  br i1 %1057, label %1117, label %1150
1117:
  %1118 = phi i64 [ %1148, %1117 ], [ 0, %1116 ]
  %1119 = phi i64 [ %1147, %1117 ], [ 0, %1116 ]
  %1120 = shl nsw i64 %1118, 3
  %1121 = add nsw i64 %1120, %1321
  %1122 = add nsw i64 %1120, %1115
  %1123 = inttoptr i64 %1121 to ptr
  %1124 = load <4 x i64>, ptr %1123, align 8
  %1125 = add i64 %1121, 32
  %1126 = inttoptr i64 %1125 to ptr
  %1127 = load <4 x i64>, ptr %1126, align 8
  %1128 = add i64 %1121, 64
  %1129 = inttoptr i64 %1128 to ptr
  %1130 = load <4 x i64>, ptr %1129, align 8
  %1131 = inttoptr i64 %1122 to ptr
  %1132 = load <4 x i64>, ptr %1131, align 8
  %1133 = add i64 %1122, 32
  %1134 = inttoptr i64 %1133 to ptr
  %1135 = load <4 x i64>, ptr %1134, align 8
  %1136 = add i64 %1122, 64
  %1137 = inttoptr i64 %1136 to ptr
  %1138 = load <4 x i64>, ptr %1137, align 8
  %1139 = icmp ne <4 x i64> %1124, %1132
  %1140 = icmp ne <4 x i64> %1127, %1135
  %1141 = or <4 x i1> %1139, %1140
  %1142 = icmp ne <4 x i64> %1130, %1138
  %1143 = or <4 x i1> %1141, %1142
  %1144 = bitcast <4 x i1> %1143 to i4
  %1145 = icmp ne i4 %1144, 0
  %1146 = zext i1 %1145 to i64
  %1147 = or i64 %1119, %1146
  %1148 = add nuw nsw i64 %1118, 12
  %1149 = icmp slt i64 %1148, %1056
  br i1 %1149, label %1117, label %1150
1150:
  %1151 = phi i64 [ 0, %1116 ], [ %1147, %1117 ]
  %1152 = add nsw i64 %1321, %1058
  %1153 = add nsw i64 %1115, %1058
  %1154 = inttoptr i64 %1152 to ptr
  %1155 = load <4 x i64>, ptr %1154, align 8
  %1156 = add i64 %1152, %1062
  %1157 = inttoptr i64 %1156 to ptr
  %1158 = load <4 x i64>, ptr %1157, align 8
  %1159 = add i64 %1152, %1063
  %1160 = inttoptr i64 %1159 to ptr
  %1161 = load <4 x i64>, ptr %1160, align 8
  %1162 = inttoptr i64 %1153 to ptr
  %1163 = load <4 x i64>, ptr %1162, align 8
  %1164 = add i64 %1153, %1062
  %1165 = inttoptr i64 %1164 to ptr
  %1166 = load <4 x i64>, ptr %1165, align 8
  %1167 = add i64 %1153, %1063
  %1168 = inttoptr i64 %1167 to ptr
  %1169 = load <4 x i64>, ptr %1168, align 8
  %1170 = icmp ne <4 x i64> %1155, %1163
  %1171 = icmp ne <4 x i64> %1158, %1166
  %1172 = or <4 x i1> %1170, %1171
  %1173 = icmp ne <4 x i64> %1161, %1169
  %1174 = or <4 x i1> %1172, %1173
  %1175 = bitcast <4 x i1> %1174 to i4
  %1176 = icmp ne i4 %1175, 0
  %1177 = zext i1 %1176 to i64
  %1178 = or i64 %1151, %1177
  br label %1330
1179:
  br i1 %1053, label %1188, label %1180
1180:
  %1181 = inttoptr i64 %1321 to ptr
  %1182 = load <2 x i64>, ptr %1181, align 8
  %1183 = inttoptr i64 %1115 to ptr
  %1184 = load <2 x i64>, ptr %1183, align 8
  %1185 = icmp ne <2 x i64> %1182, %1184
  %1186 = bitcast <2 x i1> %1185 to i2
  %1187 = zext i2 %1186 to i64
  br label %1188
1188:
  %1189 = phi i64 [ %1187, %1180 ], [ 0, %1179 ]
  %1190 = phi i64 [ 16, %1180 ], [ 0, %1179 ]
  br i1 %1055, label %1330, label %1191
1191:
  %1192 = add i64 %1190, %1321
  %1193 = inttoptr i64 %1192 to ptr
  %1194 = load i64, ptr %1193, align 8
  %1195 = add i64 %1190, %1115
  %1196 = inttoptr i64 %1195 to ptr
  %1197 = load i64, ptr %1196, align 8
  %1198 = icmp ne i64 %1194, %1197
  %1199 = zext i1 %1198 to i64
  %1200 = or i64 %1189, %1199
  br label %1330
1201:
  %1202 = load i64, ptr %95, align 8
  br i1 %96, label %1208, label %1235
1203:
  %1204 = and i64 %1247, %97
  %1205 = freeze i64 %1204
  %1206 = icmp slt i64 %1205, 0
  %1207 = select i1 %1206, i64 %25, i64 0
  br label %1208
1208:
  %1209 = phi i64 [ 0, %1201 ], [ %1205, %1203 ]
  %1210 = phi i64 [ 0, %1201 ], [ %1207, %1203 ]
  %1211 = getelementptr i64, ptr %24, i64 %1209
  %1212 = getelementptr i64, ptr %1211, i64 %1210
  %1213 = load i64, ptr %1212, align 8
  %1214 = icmp eq i64 %1213, 0
  br i1 %1214, label %1263, label %1224
1215:
  %1216 = add nsw i64 %1226, 1
  %1217 = and i64 %1216, %97
  %1218 = icmp slt i64 %1217, 0
  %1219 = select i1 %1218, i64 %25, i64 0
  %1220 = getelementptr i64, ptr %24, i64 %1217
  %1221 = getelementptr i64, ptr %1220, i64 %1219
  %1222 = load i64, ptr %1221, align 8
  %1223 = icmp eq i64 %1222, 0
  br i1 %1223, label %1263, label %1224
1224:
  %1225 = phi i64 [ %1222, %1215 ], [ %1213, %1208 ]
  %1226 = phi i64 [ %1217, %1215 ], [ %1209, %1208 ]
  %1227 = add nsw i64 %1225, -1
  br i1 %96, label %1263, label %1228
1228:
  %1229 = icmp sgt i64 %1225, 0
  %1230 = select i1 %1229, i64 0, i64 %22
  %1231 = add i64 %1230, %1227
  %1232 = mul i64 %1231, %23
  %1233 = getelementptr i64, ptr %21, i64 %1232
  br label %1249
1234:
  br i1 %1261, label %1263, label %1215
1235:
  %1236 = phi i64 [ %1247, %1235 ], [ 0, %1201 ]
  %1237 = phi i64 [ %1238, %1235 ], [ 0, %1201 ]
  %1238 = add nuw nsw i64 %1237, 1
  %1239 = add i64 %1237, %1202
  %1240 = shl i64 %1239, 3
  %1241 = add i64 %1240, %1321
  %1242 = inttoptr i64 %1241 to ptr
  %1243 = load i64, ptr %1242, align 8
  %1244 = xor i64 %1243, %1236
  %1245 = mul i64 %1244, -7046029254386353131
  %1246 = lshr i64 %1245, 29
  %1247 = xor i64 %1246, %1245
  %1248 = icmp eq i64 %23, %1238
  br i1 %1248, label %1203, label %1235
1249:
  %1250 = phi i1 [ true, %1228 ], [ %1261, %1249 ]
  %1251 = phi i64 [ 0, %1228 ], [ %1252, %1249 ]
  %1252 = add nuw nsw i64 %1251, 1
  %1253 = getelementptr i64, ptr %1233, i64 %1251
  %1254 = load i64, ptr %1253, align 8
  %1255 = add i64 %1251, %1202
  %1256 = shl i64 %1255, 3
  %1257 = add i64 %1256, %1321
  %1258 = inttoptr i64 %1257 to ptr
  %1259 = load i64, ptr %1258, align 8
  %1260 = icmp eq i64 %1254, %1259
  %1261 = and i1 %1250, %1260
  %1262 = icmp eq i64 %23, %1252
  br i1 %1262, label %1234, label %1249
1263:
  %1264 = phi i64 [ -1, %1208 ], [ -1, %1215 ], [ %1227, %1234 ], [ %1227, %1224 ]
  br i1 %1317, label %1333, label %1343
1265:
  %1266 = select i1 %1285, i32 -1, i32 %59
  %1267 = icmp slt i32 %1294, 0
  %1268 = select i1 %1267, i64 %10, i64 0
  %1269 = getelementptr i32, ptr %9, i64 %1268
  %1270 = getelementptr i32, ptr %1269, i64 %1295
  store i32 %1266, ptr %1270, align 4
  br i1 %1285, label %1287, label %1276
1271:
  %1272 = icmp slt i32 %1294, 0
  %1273 = select i1 %1272, i64 %10, i64 0
  %1274 = getelementptr i32, ptr %9, i64 %1273
  %1275 = getelementptr i32, ptr %1274, i64 %1295
  store i32 %59, ptr %1275, align 4
  br label %1276
1276:
  %1277 = load i64, ptr %101, align 8
  %1278 = icmp slt i64 %1277, 0
  %1279 = select i1 %1278, i64 %53, i64 0
  %1280 = getelementptr i32, ptr %52, i64 %1277
  %1281 = getelementptr i32, ptr %1280, i64 %1279
  store i32 %1294, ptr %1281, align 4
  %1282 = load i64, ptr %101, align 8
  %1283 = add nsw i64 %1282, 1
  store i64 %1283, ptr %101, align 8
  br label %1287
1284:
  %1285 = phi i1 [ %1386, %1380 ], [ %1319, %1318 ], [ %1319, %1330 ]
  %1286 = icmp sgt i64 %1320, 1
  br i1 %1286, label %1318, label %1265
1287:
  %1288 = icmp eq i64 %1414, %1292
  br i1 %1288, label %1387, label %1289
1289:
  %1290 = phi i64 [ 0, %1049 ], [ %1110, %1287 ]
  %1291 = phi i64 [ 0, %1049 ], [ %1292, %1287 ]
  %1292 = add nuw nsw i64 %1291, 1
  %1293 = getelementptr i32, ptr %1416, i64 %1291
  %1294 = load i32, ptr %1293, align 4
  %1295 = sext i32 %1294 to i64
  br i1 %82, label %1296, label %1299
1296:
  %1297 = phi i64 [ %1307, %1299 ], [ 0, %1289 ]
  store i64 0, ptr %57, align 8
  call fastcc void @expand_0(ptr %57, ptr nonnull readonly %17, ptr readonly %19, i64 %1297)
  %1298 = load i64, ptr %57, align 8
  br i1 %65, label %1064, label %1109
1299:
  %1300 = sdiv i64 %1295, %8
  %1301 = srem i64 %1295, %8
  %1302 = xor i64 %1301, %8
  %1303 = icmp slt i64 %1302, 0
  %1304 = icmp ne i64 %1301, 0
  %1305 = and i1 %1304, %1303
  %1306 = sext i1 %1305 to i64
  %1307 = add nsw i64 %1300, %1306
  br label %1296
1308:
  %1309 = mul nsw i64 %1112, %1298
  %1310 = icmp sgt i64 %1111, 0
  %1311 = icmp sgt i64 %1298, 0
  %1312 = icmp slt i64 %1309, 1
  %1313 = xor i1 %1310, %1312
  %1314 = select i1 %1313, i1 %1311, i1 false
  br i1 %1314, label %1315, label %1271
1315:
  %1316 = load i64, ptr %92, align 8
  %1317 = icmp slt i64 %1110, 1
  br label %1318
1318:
  %1319 = phi i1 [ false, %1315 ], [ %1285, %1284 ]
  %1320 = phi i64 [ %1298, %1315 ], [ %1322, %1284 ]
  %1321 = phi i64 [ %1316, %1315 ], [ %1323, %1284 ]
  %1322 = add nsw i64 %1320, -1
  %1323 = add i64 %1321, %1112
  %1324 = load i64, ptr %94, align 8
  %1325 = shl i64 %1324, 3
  %1326 = add i64 %1325, %1321
  %1327 = inttoptr i64 %1326 to ptr
  %1328 = load i64, ptr %1327, align 8
  %1329 = icmp eq i64 %1328, 2
  br i1 %1329, label %1114, label %1284
1330:
  %1331 = phi i64 [ %1178, %1150 ], [ %1200, %1191 ], [ %1189, %1188 ]
  %1332 = icmp eq i64 %1331, 0
  br i1 %1332, label %1284, label %1201
1333:
  %1334 = phi i64 [ %1264, %1263 ], [ %1360, %1343 ]
  %1335 = icmp slt i64 %1334, 0
  %1336 = select i1 %1335, i64 %28, i64 0
  %1337 = add i64 %1336, %1334
  %1338 = mul i64 %1337, %29
  %1339 = getelementptr i64, ptr %27, i64 %1338
  %1340 = getelementptr i8, ptr %1339, i64 8
  %1341 = load i64, ptr %1340, align 8
  %1342 = icmp eq i64 %1341, %1334
  br i1 %1342, label %1380, label %1362
1343:
  %1344 = phi i64 [ %1360, %1343 ], [ %1264, %1263 ]
  %1345 = phi i64 [ %1346, %1343 ], [ 0, %1263 ]
  %1346 = add nuw nsw i64 %1345, 1
  %1347 = getelementptr i32, ptr %74, i64 %1345
  %1348 = load i32, ptr %1347, align 4
  %1349 = sext i32 %1348 to i64
  %1350 = icmp slt i64 %1344, 0
  %1351 = select i1 %1350, i64 %34, i64 0
  %1352 = add i64 %1351, %1344
  %1353 = icmp slt i32 %1348, 0
  %1354 = select i1 %1353, i64 %35, i64 0
  %1355 = mul i64 %1352, %35
  %1356 = getelementptr i32, ptr %33, i64 %1355
  %1357 = getelementptr i32, ptr %1356, i64 %1354
  %1358 = getelementptr i32, ptr %1357, i64 %1349
  %1359 = load i32, ptr %1358, align 4
  %1360 = sext i32 %1359 to i64
  %1361 = icmp eq i64 %1110, %1346
  br i1 %1361, label %1333, label %1343
1362:
  %1363 = phi i64 [ %1378, %1362 ], [ %1341, %1333 ]
  %1364 = phi ptr [ %1377, %1362 ], [ %1340, %1333 ]
  %1365 = icmp slt i64 %1363, 0
  %1366 = select i1 %1365, i64 %28, i64 0
  %1367 = add i64 %1366, %1363
  %1368 = mul i64 %1367, %29
  %1369 = getelementptr i64, ptr %27, i64 %1368
  %1370 = getelementptr i8, ptr %1369, i64 8
  %1371 = load i64, ptr %1370, align 8
  store i64 %1371, ptr %1364, align 8
  %1372 = icmp slt i64 %1371, 0
  %1373 = select i1 %1372, i64 %28, i64 0
  %1374 = add i64 %1373, %1371
  %1375 = mul i64 %1374, %29
  %1376 = getelementptr i64, ptr %27, i64 %1375
  %1377 = getelementptr i8, ptr %1376, i64 8
  %1378 = load i64, ptr %1377, align 8
  %1379 = icmp eq i64 %1378, %1371
  br i1 %1379, label %1380, label %1362
1380:
  %1381 = phi i64 [ %1338, %1333 ], [ %1375, %1362 ]
  %1382 = getelementptr i64, ptr %27, i64 %1381
  %1383 = getelementptr i8, ptr %1382, i64 48
  %1384 = load i64, ptr %1383, align 8
  %1385 = icmp eq i64 %1384, 0
  %1386 = or i1 %1319, %1385
  br label %1284
1387:
  br label %1391
1388:
  %1389 = load i64, ptr %100, align 8
  %1390 = add nsw i64 %1389, 1
  store i64 %1390, ptr %100, align 8
  br label %1471
1391:
  %1392 = icmp sgt i64 %1395, 1
  br i1 %1392, label %1393, label %1491
1393:
  %1394 = phi i64 [ %60, %63 ], [ %1397, %1391 ]
  %1395 = phi i64 [ %61, %63 ], [ %1396, %1391 ]
  %1396 = add nsw i64 %1395, -1
  %1397 = add i64 %1394, 1
  store i64 %1394, ptr %54, align 8
  %1398 = icmp slt i64 %1394, -1
  %1399 = select i1 %1398, i64 %16, i64 0
  %1400 = getelementptr i64, ptr %15, i64 %1394
  %1401 = getelementptr i8, ptr %1400, i64 8
  %1402 = getelementptr i64, ptr %1401, i64 %1399
  %1403 = load i64, ptr %1402, align 8
  %1404 = icmp slt i64 %1394, 0
  %1405 = select i1 %1404, i64 %16, i64 0
  %1406 = getelementptr i64, ptr %1400, i64 %1405
  %1407 = load i64, ptr %1406, align 8
  %1408 = icmp slt i64 %1407, 0
  %1409 = select i1 %1408, i64 %14, i64 0
  %1410 = add i64 %1409, %1407
  %1411 = icmp slt i64 %1410, 0
  br i1 %1411, label %1418, label %1419
1412:
  %1413 = phi i64 [ %14, %1433 ], [ %1431, %1430 ]
  %1414 = sub i64 %1413, %1424
  %1415 = tail call i64 @llvm.smax.i64(i64 %1414, i64 0)
  %1416 = getelementptr i32, ptr %13, i64 %1424
  %1417 = icmp sgt i64 %1414, 0
  br i1 %1417, label %1434, label %1391
1418:
  br label %1419
1419:
  %1420 = phi i64 [ 0, %1418 ], [ %1410, %1393 ]
  %1421 = icmp slt i64 %1410, %14
  br i1 %1421, label %1423, label %1422
1422:
  br label %1423
1423:
  %1424 = phi i64 [ %14, %1422 ], [ %1420, %1419 ]
  %1425 = icmp slt i64 %1403, 0
  %1426 = select i1 %1425, i64 %14, i64 0
  %1427 = add i64 %1426, %1403
  %1428 = icmp slt i64 %1427, 0
  br i1 %1428, label %1429, label %1430
1429:
  br label %1430
1430:
  %1431 = phi i64 [ 0, %1429 ], [ %1427, %1423 ]
  %1432 = icmp slt i64 %1427, %14
  br i1 %1432, label %1412, label %1433
1433:
  br label %1412
1434:
  %1435 = phi i1 [ %1449, %1434 ], [ false, %1412 ]
  %1436 = phi i64 [ %1440, %1434 ], [ 0, %1412 ]
  %1437 = shl i64 %1436, 2
  %1438 = getelementptr i8, ptr %1416, i64 %1437
  %1439 = load i32, ptr %1438, align 4
  %1440 = add nuw nsw i64 %1436, 1
  %1441 = sext i32 %1439 to i64
  %1442 = icmp slt i32 %1439, 0
  %1443 = select i1 %1442, i64 %49, i64 0
  %1444 = getelementptr i8, ptr %48, i64 %1441
  %1445 = getelementptr i8, ptr %1444, i64 %1443
  %1446 = load i8, ptr %1445, align 1
  %1447 = and i8 %1446, 4
  %1448 = icmp ne i8 %1447, 0
  %1449 = or i1 %1435, %1448
  %1450 = icmp eq i64 %1440, %1414
  br i1 %1450, label %102, label %1434
1451:
  br label %1491
1452:
  %1453 = getelementptr i8, ptr %54, i64 24
  store i64 %586, ptr %1453, align 8
  br label %1033
1454:
  %1455 = phi i1 [ %1046, %1044 ], [ false, %1037 ]
  %1456 = phi i64 [ %1457, %1044 ], [ 0, %1037 ]
  %1457 = add nuw nsw i64 %1456, 1
  %1458 = mul i64 %1456, %29
  %1459 = getelementptr i64, ptr %27, i64 %1458
  %1460 = getelementptr i8, ptr %1459, i64 56
  %1461 = load i64, ptr %1460, align 8
  %1462 = icmp slt i64 %1461, 0
  %1463 = select i1 %1462, i64 %28, i64 0
  %1464 = add i64 %1463, %1461
  %1465 = mul i64 %1464, %29
  %1466 = getelementptr i64, ptr %27, i64 %1465
  %1467 = getelementptr i8, ptr %1466, i64 32
  %1468 = load i64, ptr %1467, align 8
  %1469 = icmp eq i64 %1468, 2
  br i1 %1469, label %1040, label %1044
1470:
  br label %1491
1471:
  %1472 = phi i64 [ %1476, %1471 ], [ 0, %1388 ]
  %1473 = shl i64 %1472, 2
  %1474 = getelementptr i8, ptr %1416, i64 %1473
  %1475 = load i32, ptr %1474, align 4
  %1476 = add nuw nsw i64 %1472, 1
  %1477 = sext i32 %1475 to i64
  %1478 = icmp slt i32 %1475, 0
  %1479 = select i1 %1478, i64 %49, i64 0
  %1480 = getelementptr i8, ptr %48, i64 %1477
  %1481 = getelementptr i8, ptr %1480, i64 %1479
  %1482 = load i8, ptr %1481, align 1
  %1483 = or i8 %1482, 16
  store i8 %1483, ptr %1481, align 1
  %1484 = load i64, ptr %100, align 8
  %1485 = select i1 %1478, i64 %10, i64 0
  %1486 = getelementptr i32, ptr %9, i64 %1477
  %1487 = getelementptr i32, ptr %1486, i64 %1485
  %1488 = trunc i64 %1484 to i32
  %1489 = xor i32 %1488, -1
  store i32 %1489, ptr %1487, align 4
  %1490 = icmp eq i64 %1476, %1414
  br i1 %1490, label %1391, label %1471
1491:
  %1492 = phi i64 [ undef, %1451 ], [ undef, %1470 ], [ %1034, %1033 ], [ 0, %56 ], [ 0, %1391 ]
  ret i64 %1492
}
define noundef i64 @rename_all(ptr readonly %0, i64 %1, i64 %2, ptr readonly %3, i64 %4, i64 %5, ptr %6, i64 %7, i64 %8, ptr writeonly %9, i64 %10, i64 %11) nounwind {
  %13 = icmp slt i64 %1, 1
  br i1 %13, label %100, label %14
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
  br i1 %23, label %100, label %43
24:
  %25 = phi i64 [ %41, %24 ], [ %93, %92 ]
  %26 = phi i64 [ %27, %24 ], [ 0, %92 ]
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
  %42 = icmp eq i64 %87, %27
  br i1 %42, label %95, label %24
43:
  %44 = phi i64 [ 0, %14 ], [ %45, %22 ]
  %45 = add nuw nsw i64 %44, 1
  %46 = mul i64 %44, %2
  %47 = getelementptr i32, ptr %0, i64 %46
  br i1 %18, label %48, label %75
48:
  br i1 %20, label %86, label %82
49:
  %50 = phi i64 [ %52, %64 ], [ %84, %82 ]
  %51 = phi i64 [ %70, %64 ], [ %83, %82 ]
  %52 = add nsw i64 %50, -1
  %53 = icmp sgt i64 %50, 0
  %54 = select i1 %53, i64 0, i64 %8
  %55 = getelementptr i32, ptr %15, i64 %52
  %56 = getelementptr i32, ptr %55, i64 %54
  %57 = load i32, ptr %56, align 4
  %58 = icmp slt i64 %50, 0
  %59 = select i1 %58, i64 %8, i64 0
  %60 = getelementptr i32, ptr %15, i64 %50
  %61 = getelementptr i32, ptr %60, i64 %59
  %62 = load i32, ptr %61, align 4
  %63 = icmp sgt i32 %57, %62
  br i1 %63, label %64, label %72
64:
  store i32 %62, ptr %56, align 4
  store i32 %57, ptr %61, align 4
  %65 = icmp slt i64 %51, 0
  %66 = select i1 %65, i64 %8, i64 0
  %67 = getelementptr i32, ptr %17, i64 %51
  %68 = getelementptr i32, ptr %67, i64 %66
  %69 = trunc i64 %52 to i32
  store i32 %69, ptr %68, align 4
  %70 = add nsw i64 %51, 1
  %71 = icmp eq i64 %52, 0
  br i1 %71, label %72, label %49
72:
  %73 = phi i64 [ %70, %64 ], [ %51, %49 ]
  %74 = icmp eq i64 %85, %2
  br i1 %74, label %86, label %82
75:
  %76 = phi i64 [ %77, %75 ], [ 0, %43 ]
  %77 = add nuw nsw i64 %76, 1
  %78 = getelementptr i32, ptr %47, i64 %76
  %79 = load i32, ptr %78, align 4
  %80 = getelementptr i32, ptr %15, i64 %76
  store i32 %79, ptr %80, align 4
  %81 = icmp eq i64 %2, %77
  br i1 %81, label %48, label %75
82:
  %83 = phi i64 [ %73, %72 ], [ 0, %48 ]
  %84 = phi i64 [ %85, %72 ], [ 1, %48 ]
  %85 = add nuw i64 %84, 1
  br label %49
86:
  %87 = phi i64 [ 0, %48 ], [ %73, %72 ]
  br i1 %21, label %22, label %88
88:
  %89 = icmp slt i64 %87, 1
  %90 = mul i64 %44, %11
  %91 = getelementptr i32, ptr %9, i64 %90
  br label %92
92:
  %93 = phi i64 [ 0, %88 ], [ %94, %95 ]
  %94 = add nuw nsw i64 %93, 1
  br i1 %89, label %95, label %24
95:
  %96 = phi i64 [ %93, %92 ], [ %41, %24 ]
  %97 = getelementptr i32, ptr %91, i64 %93
  %98 = trunc i64 %96 to i32
  store i32 %98, ptr %97, align 4
  %99 = icmp eq i64 %4, %94
  br i1 %99, label %22, label %92
100:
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
  %25 = phi i1 [ true, %21 ], [ %106, %101 ]
  %26 = phi i64 [ 0, %21 ], [ %104, %101 ]
  %27 = phi i64 [ 0, %21 ], [ %105, %101 ]
  %28 = phi i64 [ 0, %21 ], [ %56, %101 ]
  %29 = phi i64 [ 0, %21 ], [ %103, %101 ]
  %30 = phi i64 [ 0, %21 ], [ %102, %101 ]
  br i1 %25, label %31, label %54
31:
  %32 = getelementptr i64, ptr %11, i64 %27
  %33 = load i64, ptr %32, align 8
  %34 = sub i64 %33, %28
  %35 = mul i64 %34, %8
  %36 = icmp slt i64 %35, 1
  br i1 %36, label %54, label %37
37:
  %38 = mul nsw i64 %28, %8
  br label %115
39:
  %40 = select i1 %121, i64 %14, i64 0
  %41 = getelementptr i32, ptr %13, i64 %118
  %42 = getelementptr i32, ptr %41, i64 %40
  %43 = load i32, ptr %42, align 4
  %44 = icmp eq i32 %43, 0
  br i1 %44, label %45, label %109
45:
  store i32 -1, ptr %42, align 4
  %46 = icmp slt i64 %116, 0
  %47 = select i1 %46, i64 %16, i64 0
  %48 = getelementptr i32, ptr %15, i64 %116
  %49 = getelementptr i32, ptr %48, i64 %47
  %50 = trunc i64 %118 to i32
  store i32 %50, ptr %49, align 4
  %51 = add nsw i64 %116, 1
  br label %109
52:
  %53 = load i64, ptr %32, align 8
  br label %54
54:
  %55 = phi i64 [ %29, %24 ], [ %29, %31 ], [ %110, %52 ]
  %56 = phi i64 [ %28, %24 ], [ %33, %31 ], [ %53, %52 ]
  %57 = icmp slt i64 %30, %55
  br i1 %57, label %61, label %101
58:
  %59 = phi i64 [ %63, %150 ], [ %113, %112 ]
  %60 = icmp eq i64 %71, %55
  br i1 %60, label %101, label %61
61:
  %62 = phi i64 [ %87, %58 ], [ %26, %54 ]
  %63 = phi i64 [ %59, %58 ], [ %55, %54 ]
  %64 = phi i64 [ %71, %58 ], [ %30, %54 ]
  %65 = icmp slt i64 %64, 0
  %66 = select i1 %65, i64 %16, i64 0
  %67 = getelementptr i32, ptr %15, i64 %64
  %68 = getelementptr i32, ptr %67, i64 %66
  %69 = load i32, ptr %68, align 4
  %70 = sext i32 %69 to i64
  %71 = add i64 %64, 1
  %72 = icmp slt i32 %69, 0
  %73 = select i1 %72, i64 %10, i64 0
  %74 = getelementptr i8, ptr %9, i64 %73
  %75 = getelementptr i8, ptr %74, i64 %70
  %76 = load i8, ptr %75, align 1
  %77 = and i8 %76, 24
  %78 = icmp eq i8 %77, 0
  br i1 %78, label %86, label %79
79:
  %80 = icmp slt i64 %62, 0
  %81 = select i1 %80, i64 %18, i64 0
  %82 = getelementptr i64, ptr %17, i64 %62
  %83 = getelementptr i64, ptr %82, i64 %81
  store i64 %70, ptr %83, align 8
  %84 = add nsw i64 %62, 1
  %85 = icmp eq i64 %84, %18
  br i1 %85, label %208, label %86
86:
  %87 = phi i64 [ %84, %79 ], [ %62, %61 ]
  br i1 %22, label %150, label %128
88:
  %89 = getelementptr i8, ptr %9, i64 %206
  %90 = load i8, ptr %89, align 1
  %91 = and i8 %90, 1
  %92 = icmp eq i8 %91, 0
  br i1 %92, label %112, label %93
93:
  %94 = getelementptr i32, ptr %13, i64 %206
  %95 = load i32, ptr %94, align 4
  %96 = icmp eq i32 %95, 0
  br i1 %96, label %97, label %112
97:
  store i32 %161, ptr %94, align 4
  %98 = getelementptr i32, ptr %15, i64 %163
  %99 = trunc i64 %206 to i32
  store i32 %99, ptr %98, align 4
  %100 = add nuw nsw i64 %163, 1
  br label %112
101:
  %102 = phi i64 [ %30, %54 ], [ %55, %58 ]
  %103 = phi i64 [ %55, %54 ], [ %59, %58 ]
  %104 = phi i64 [ %26, %54 ], [ %87, %58 ]
  %105 = add nuw nsw i64 %27, 1
  %106 = icmp slt i64 %105, %12
  %107 = icmp slt i64 %102, %103
  %108 = select i1 %106, i1 true, i1 %107
  br i1 %108, label %24, label %208
109:
  %110 = phi i64 [ %116, %39 ], [ %51, %45 ], [ %116, %115 ]
  %111 = icmp samesign ugt i64 %117, 1
  br i1 %111, label %115, label %52
112:
  %113 = phi i64 [ %163, %88 ], [ %100, %97 ], [ %163, %205 ], [ %163, %93 ]
  %114 = icmp samesign ugt i64 %164, 1
  br i1 %114, label %162, label %58
115:
  %116 = phi i64 [ %110, %109 ], [ %29, %37 ]
  %117 = phi i64 [ %119, %109 ], [ %35, %37 ]
  %118 = phi i64 [ %120, %109 ], [ %38, %37 ]
  %119 = add nsw i64 %117, -1
  %120 = add i64 %118, 1
  %121 = icmp slt i64 %118, 0
  %122 = select i1 %121, i64 %10, i64 0
  %123 = getelementptr i8, ptr %9, i64 %118
  %124 = getelementptr i8, ptr %123, i64 %122
  %125 = load i8, ptr %124, align 1
  %126 = and i8 %125, 3
  %127 = icmp eq i8 %126, 3
  br i1 %127, label %39, label %109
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
  br i1 %159, label %58, label %160
160:
  %161 = add i32 %69, 1
  br label %162
162:
  %163 = phi i64 [ %63, %160 ], [ %113, %112 ]
  %164 = phi i64 [ %158, %160 ], [ %166, %112 ]
  %165 = phi i64 [ %154, %160 ], [ %167, %112 ]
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
  br i1 %207, label %88, label %112
208:
  %209 = phi i64 [ %18, %79 ], [ 0, %19 ], [ %104, %101 ]
  ret i64 %209
}
declare i64 @llvm.smin.i64(i64, i64)
declare i64 @llvm.smax.i64(i64, i64)
declare void @llvm.memset.p0.i64(ptr writeonly, i8, i64, i1 immarg)
declare i64 @llvm.usub.sat.i64(i64, i64)
