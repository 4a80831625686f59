; made from c8f0b093bf43198925055376b6bb697ab2430ffcab0867d464d764a41cb98a4e
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
define noundef i64 @begin_run(ptr initializes((344, 352), (424, 432), (440, 448), (496, 504)) %0, i64 %1, i64 %2) nounwind {
  %4 = getelementptr i8, ptr %0, i64 344
  store i64 %2, ptr %4, align 8
  %5 = getelementptr i8, ptr %0, i64 248
  %6 = load i64, ptr %5, align 8
  %7 = add i64 %6, -7046029254386353131
  %8 = lshr i64 %7, 32
  %9 = xor i64 %8, %7
  %10 = mul i64 %9, -2960836687051489901
  %11 = lshr i64 %10, 32
  %12 = xor i64 %11, %10
  %13 = mul i64 %12, -2960836687051489901
  %14 = lshr i64 %13, 32
  %15 = xor i64 %14, %13
  %16 = add i64 %2, -7046029254386353131
  %17 = add i64 %16, %15
  %18 = lshr i64 %17, 32
  %19 = xor i64 %18, %17
  %20 = mul i64 %19, -2960836687051489901
  %21 = lshr i64 %20, 32
  %22 = xor i64 %21, %20
  %23 = mul i64 %22, -2960836687051489901
  %24 = lshr i64 %23, 32
  %25 = xor i64 %24, %23
  %26 = getelementptr i8, ptr %0, i64 424
  store i64 %25, ptr %26, align 8
  %27 = getelementptr i8, ptr %0, i64 440
  store i64 0, ptr %27, align 8
  %28 = getelementptr i8, ptr %0, i64 496
  store i64 %2, ptr %28, align 8
  %29 = getelementptr i8, ptr %0, i64 72
  %30 = load i64, ptr %29, align 8
  %31 = icmp slt i64 %30, 1
  br i1 %31, label %34, label %32
32:
  %33 = getelementptr i8, ptr %0, i64 464
  br label %38
34:
  %35 = getelementptr i8, ptr %0, i64 456
  br label %46
36:
  %37 = icmp eq i64 %48, 4
  br i1 %37, label %75, label %46
38:
  %39 = phi i64 [ 0, %32 ], [ %40, %38 ]
  %40 = add nuw nsw i64 %39, 1
  %41 = shl i64 %39, 3
  %42 = load i64, ptr %33, align 8
  %43 = add i64 %42, %41
  %44 = inttoptr i64 %43 to ptr
  store i64 0, ptr %44, align 8
  %45 = icmp eq i64 %40, %30
  br i1 %45, label %34, label %38
46:
  %47 = phi i64 [ 0, %34 ], [ %48, %36 ]
  %48 = add nuw nsw i64 %47, 1
  %49 = mul nuw nsw i64 %47, 114720
  %50 = load i64, ptr %35, align 8
  %51 = add nsw i64 %50, %49
  %52 = add i64 %51, 16
  %53 = inttoptr i64 %52 to ptr
  %54 = load i64, ptr %53, align 8
  %55 = icmp slt i64 %54, 1
  br i1 %55, label %67, label %56
56:
  %57 = add i64 %51, 32
  br label %58
58:
  %59 = phi i64 [ 0, %56 ], [ %60, %58 ]
  %60 = add nuw nsw i64 %59, 1
  %61 = shl i64 %59, 3
  %62 = add i64 %57, %61
  %63 = inttoptr i64 %62 to ptr
  %64 = load i64, ptr %63, align 8
  %65 = inttoptr i64 %64 to ptr
  store i64 0, ptr %65, align 8
  %66 = icmp eq i64 %60, %54
  br i1 %66, label %67, label %58
67:
  br label %68
68:
  %69 = phi i64 [ %70, %68 ], [ 0, %67 ]
  %70 = add nuw nsw i64 %69, 1
  %71 = shl i64 %69, 3
  %72 = add i64 %71, %51
  %73 = inttoptr i64 %72 to ptr
  store i64 0, ptr %73, align 8
  %74 = icmp eq i64 %70, 4
  br i1 %74, label %36, label %68
75:
  ret i64 0
}
declare i64 @llvm.cttz.i64(i64, i1 immarg)
define i64 @continue_run(ptr %0, i64 %1, i64 %2) nounwind {
  %4 = getelementptr i8, ptr %0, i64 344
  %5 = load i64, ptr %4, align 8
  %6 = icmp slt i64 %5, %2
  br i1 %6, label %7, label %1326
7:
  %8 = getelementptr i8, ptr %0, i64 272
  %9 = getelementptr i8, ptr %0, i64 416
  %10 = getelementptr i8, ptr %0, i64 424
  %11 = getelementptr i8, ptr %0, i64 456
  %12 = getelementptr i8, ptr %0, i64 264
  %13 = getelementptr i8, ptr %0, i64 392
  %14 = getelementptr i8, ptr %0, i64 40
  %15 = getelementptr i8, ptr %0, i64 408
  %16 = getelementptr i8, ptr %0, i64 384
  %17 = getelementptr i8, ptr %0, i64 400
  %18 = getelementptr i8, ptr %0, i64 376
  %19 = getelementptr i8, ptr %0, i64 352
  %20 = getelementptr i8, ptr %0, i64 8
  %21 = ptrtoint ptr %0 to i64
  %22 = getelementptr i8, ptr %0, i64 280
  %23 = getelementptr i8, ptr %0, i64 368
  %24 = getelementptr i8, ptr %0, i64 544
  %25 = getelementptr i8, ptr %0, i64 256
  %26 = getelementptr i8, ptr %0, i64 24
  %27 = getelementptr i8, ptr %0, i64 328
  %28 = getelementptr i8, ptr %0, i64 464
  %29 = getelementptr i8, ptr %0, i64 72
  %30 = getelementptr i8, ptr %0, i64 80
  %31 = getelementptr i8, ptr %0, i64 472
  %32 = getelementptr i8, ptr %0, i64 480
  %33 = getelementptr i8, ptr %0, i64 16
  %34 = getelementptr i8, ptr %0, i64 336
  %35 = getelementptr i8, ptr %0, i64 488
  %36 = getelementptr i8, ptr %0, i64 432
  %37 = getelementptr i8, ptr %0, i64 32
  %38 = getelementptr i8, ptr %0, i64 440
  %39 = getelementptr i8, ptr %0, i64 448
  %40 = getelementptr i8, ptr %0, i64 312
  %41 = getelementptr i8, ptr %0, i64 288
  %42 = getelementptr i8, ptr %0, i64 320
  %43 = getelementptr i8, ptr %0, i64 360
  %44 = getelementptr i8, ptr %0, i64 504
  %45 = getelementptr i8, ptr %0, i64 552
  %46 = getelementptr i8, ptr %0, i64 560
  %47 = getelementptr i8, ptr %0, i64 496
  %48 = getelementptr i8, ptr %0, i64 104
  %49 = getelementptr i8, ptr %0, i64 568
  %50 = getelementptr i8, ptr %0, i64 64
  %51 = getelementptr i8, ptr %0, i64 56
  br label %52
52:
  %53 = phi i64 [ %5, %7 ], [ %1324, %1322 ]
  %54 = load i64, ptr %9, align 8
  %55 = load i64, ptr %10, align 8
  %56 = add nsw i64 %55, -7046029254386353131
  store i64 %56, ptr %10, align 8
  %57 = add i64 %55, 4354685564936845354
  %58 = lshr i64 %57, 32
  %59 = xor i64 %58, %57
  %60 = mul i64 %59, -2960836687051489901
  %61 = lshr i64 %60, 32
  %62 = xor i64 %61, %60
  %63 = mul i64 %62, -2960836687051489901
  %64 = lshr i64 %63, 62
  %65 = load i64, ptr %11, align 8
  %66 = mul nuw nsw i64 %64, 114720
  %67 = add nsw i64 %66, %65
  %68 = inttoptr i64 %67 to ptr
  %69 = load i64, ptr %68, align 8
  %70 = add i64 %67, 8
  %71 = inttoptr i64 %70 to ptr
  %72 = load i64, ptr %71, align 8
  %73 = or i64 %72, %69
  %74 = icmp eq i64 %73, 0
  br i1 %74, label %75, label %214
75:
  %76 = load i64, ptr %47, align 8
  %77 = add nsw i64 %76, 32
  %78 = icmp slt i64 %53, %77
  br i1 %78, label %214, label %79
79:
  %80 = load i64, ptr %45, align 8
  %81 = add i64 %55, -2691343689449507777
  store i64 %81, ptr %10, align 8
  %82 = load i64, ptr %29, align 8
  %83 = icmp eq i64 %82, 0
  br i1 %83, label %196, label %84
84:
  %85 = shl nsw i64 -1, %82
  %86 = xor i64 %85, -1
  %87 = lshr i64 %81, 32
  %88 = xor i64 %87, %81
  %89 = mul i64 %88, -2960836687051489901
  %90 = lshr i64 %89, 32
  %91 = xor i64 %90, %89
  %92 = mul i64 %91, -2960836687051489901
  %93 = lshr i64 %92, 62
  %94 = or disjoint i64 %93, 4
  %95 = mul nsw i64 %80, %94
  %96 = ashr i64 %95, 3
  %97 = add i64 %55, 8709371129873690708
  %98 = lshr i64 %97, 32
  %99 = xor i64 %98, %97
  %100 = mul i64 %99, -2960836687051489901
  %101 = lshr i64 %100, 32
  %102 = xor i64 %101, %100
  %103 = mul i64 %102, -2960836687051489901
  %104 = lshr i64 %103, 32
  %105 = mul nuw nsw i64 %104, 5
  %106 = lshr i64 %105, 32
  %107 = ashr i64 %96, %106
  br label %108
108:
  %109 = phi i64 [ %181, %179 ], [ %107, %84 ]
  %110 = phi i64 [ %180, %179 ], [ 0, %84 ]
  %111 = phi i1 [ %182, %179 ], [ false, %84 ]
  %112 = phi i64 [ %149, %179 ], [ %86, %84 ]
  %113 = load i64, ptr %29, align 8
  %114 = load i64, ptr %10, align 8
  br label %115
115:
  %116 = phi i64 [ %114, %108 ], [ %145, %144 ]
  %117 = add nsw i64 %116, -7046029254386353131
  %118 = add i64 %116, 4354685564936845354
  %119 = lshr i64 %118, 32
  %120 = xor i64 %119, %118
  %121 = mul i64 %120, -2960836687051489901
  %122 = lshr i64 %121, 32
  %123 = xor i64 %122, %121
  %124 = mul i64 %123, -2960836687051489901
  %125 = lshr i64 %124, 32
  %126 = mul i64 %125, %113
  %127 = lshr i64 %126, 32
  %128 = shl nuw i64 1, %127
  %129 = and i64 %128, %112
  %130 = icmp eq i64 %129, 0
  br i1 %130, label %144, label %131
131:
  %132 = load i64, ptr %48, align 8
  %133 = and i64 %132, %128
  %134 = icmp eq i64 %133, 0
  br i1 %134, label %135, label %146
135:
  %136 = add i64 %116, -2691343689449507777
  %137 = lshr i64 %136, 32
  %138 = xor i64 %137, %136
  %139 = mul i64 %138, -2960836687051489901
  %140 = lshr i64 %139, 32
  %141 = xor i64 %140, %139
  %142 = mul i64 %141, -2960836687051489901
  %143 = icmp sgt i64 %142, -1
  br i1 %143, label %146, label %144
144:
  %145 = phi i64 [ %118, %135 ], [ %117, %115 ]
  br label %115
146:
  %147 = phi i64 [ %118, %135 ], [ %117, %131 ]
  %148 = xor i64 %128, -1
  %149 = and i64 %112, %148
  %150 = add nsw i64 %147, -7046029254386353131
  store i64 %150, ptr %10, align 8
  %151 = add i64 %147, 4354685564936845354
  %152 = lshr i64 %151, 32
  %153 = xor i64 %152, %151
  %154 = mul i64 %153, -2960836687051489901
  %155 = lshr i64 %154, 32
  %156 = xor i64 %155, %154
  %157 = mul i64 %156, -2960836687051489901
  %158 = icmp ult i64 %157, 3689348818177884160
  %159 = load i64, ptr %28, align 8
  %160 = shl nuw nsw i64 %127, 3
  %161 = add i64 %159, %160
  %162 = inttoptr i64 %161 to ptr
  %163 = load i64, ptr %162, align 8
  %164 = zext i1 %158 to i64
  %165 = ashr i64 %163, %164
  %166 = icmp sgt i64 %165, %109
  br i1 %166, label %176, label %167
167:
  %168 = select i1 %158, i64 8, i64 0
  %169 = sub nsw i64 %109, %165
  %170 = icmp ne i64 %165, 0
  %171 = or i1 %111, %170
  %172 = add i64 %168, %67
  %173 = inttoptr i64 %172 to ptr
  %174 = load i64, ptr %173, align 8
  %175 = or i64 %174, %128
  store i64 %175, ptr %173, align 8
  br label %179
176:
  %177 = icmp eq i64 %110, 0
  %178 = select i1 %177, i64 %128, i64 %110
  br label %179
179:
  %180 = phi i64 [ %110, %167 ], [ %178, %176 ]
  %181 = phi i64 [ %169, %167 ], [ %109, %176 ]
  %182 = phi i1 [ %171, %167 ], [ %111, %176 ]
  %183 = icmp eq i64 %149, 0
  br i1 %183, label %184, label %108
184:
  %185 = load i64, ptr %10, align 8
  br i1 %182, label %186, label %196
186:
  %187 = add nsw i64 %185, -7046029254386353131
  store i64 %187, ptr %10, align 8
  %188 = add i64 %185, 4354685564936845354
  %189 = lshr i64 %188, 32
  %190 = xor i64 %189, %188
  %191 = mul i64 %190, -2960836687051489901
  %192 = lshr i64 %191, 32
  %193 = xor i64 %192, %191
  %194 = mul i64 %193, -2960836687051489901
  %195 = icmp ult i64 %194, 3689348818177884160
  br i1 %195, label %196, label %214
196:
  %197 = phi i64 [ %185, %184 ], [ %187, %186 ], [ %81, %79 ]
  %198 = phi i64 [ %180, %184 ], [ %180, %186 ], [ 0, %79 ]
  %199 = add nsw i64 %197, -7046029254386353131
  store i64 %199, ptr %10, align 8
  %200 = add i64 %197, 4354685564936845354
  %201 = lshr i64 %200, 32
  %202 = xor i64 %201, %200
  %203 = mul i64 %202, -2960836687051489901
  %204 = lshr i64 %203, 32
  %205 = xor i64 %204, %203
  %206 = mul i64 %205, -2960836687051489901
  %207 = icmp ult i64 %206, 6148914694099828736
  %208 = select i1 %207, i64 8, i64 0
  %209 = add i64 %208, %67
  %210 = inttoptr i64 %209 to ptr
  %211 = load i64, ptr %210, align 8
  %212 = or i64 %211, %198
  store i64 %212, ptr %210, align 8
  %213 = load i64, ptr %10, align 8
  br label %214
214:
  %215 = phi i64 [ %187, %186 ], [ %213, %196 ], [ %56, %75 ], [ %56, %52 ]
  %216 = add i64 %67, 16
  %217 = inttoptr i64 %216 to ptr
  %218 = load i64, ptr %217, align 8
  %219 = icmp eq i64 %218, 0
  br i1 %219, label %328, label %220
220:
  %221 = add nsw i64 %215, -7046029254386353131
  %222 = add i64 %215, 4354685564936845354
  %223 = lshr i64 %222, 32
  %224 = xor i64 %223, %222
  %225 = mul i64 %224, -2960836687051489901
  %226 = lshr i64 %225, 32
  %227 = xor i64 %226, %225
  %228 = mul i64 %227, -2960836687051489901
  %229 = icmp ult i64 %228, 576460752303423488
  br i1 %229, label %328, label %230
230:
  %231 = add nsw i64 %215, -2691343689449507777
  %232 = lshr i64 %231, 32
  %233 = xor i64 %232, %231
  %234 = mul i64 %233, -2960836687051489901
  %235 = lshr i64 %234, 32
  %236 = xor i64 %235, %234
  %237 = mul i64 %236, -2960836687051489901
  %238 = lshr i64 %237, 61
  %239 = shl nuw nsw i64 1, %238
  %240 = add i64 %67, 32
  br label %262
241:
  %242 = add i64 %281, 16
  %243 = inttoptr i64 %242 to ptr
  %244 = load i64, ptr %243, align 8
  %245 = add i64 %263, 16
  %246 = inttoptr i64 %245 to ptr
  %247 = load i64, ptr %246, align 8
  %248 = icmp slt i64 %244, %247
  br i1 %248, label %249, label %250
249:
  br label %250
250:
  %251 = phi i64 [ %281, %249 ], [ %263, %241 ]
  %252 = icmp samesign ugt i64 %264, 1
  br i1 %252, label %262, label %253
253:
  %254 = add i64 %251, 16
  %255 = inttoptr i64 %254 to ptr
  %256 = load i64, ptr %255, align 8
  %257 = add nsw i64 %256, 1
  store i64 %257, ptr %255, align 8
  %258 = add i64 %251, 8
  %259 = inttoptr i64 %258 to ptr
  %260 = load i64, ptr %259, align 8
  %261 = load i64, ptr %10, align 8
  br label %328
262:
  %263 = phi i64 [ 0, %230 ], [ %251, %250 ]
  %264 = phi i64 [ %239, %230 ], [ %266, %250 ]
  %265 = phi i64 [ %222, %230 ], [ %267, %250 ]
  %266 = add nsw i64 %264, -1
  %267 = add nsw i64 %265, -7046029254386353131
  store i64 %267, ptr %10, align 8
  %268 = add i64 %265, 4354685564936845354
  %269 = lshr i64 %268, 32
  %270 = xor i64 %269, %268
  %271 = mul i64 %270, -2960836687051489901
  %272 = lshr i64 %271, 32
  %273 = xor i64 %272, %271
  %274 = mul i64 %273, -2960836687051489901
  %275 = lshr i64 %274, 32
  %276 = mul i64 %275, %218
  %277 = lshr i64 %276, 29
  %278 = and i64 %277, 34359738360
  %279 = add i64 %240, %278
  %280 = inttoptr i64 %279 to ptr
  %281 = load i64, ptr %280, align 8
  %282 = icmp eq i64 %263, 0
  br i1 %282, label %249, label %241
283:
  %284 = load i64, ptr %50, align 8
  %285 = load i64, ptr %10, align 8
  %286 = add nsw i64 %285, -7046029254386353131
  store i64 %286, ptr %10, align 8
  %287 = add i64 %285, 4354685564936845354
  %288 = lshr i64 %287, 32
  %289 = xor i64 %288, %287
  %290 = mul i64 %289, -2960836687051489901
  %291 = lshr i64 %290, 32
  %292 = xor i64 %291, %290
  %293 = mul i64 %292, -2960836687051489901
  %294 = lshr i64 %293, 32
  %295 = mul i64 %294, %284
  %296 = lshr i64 %295, 32
  %297 = xor i64 %296, -1
  br label %321
298:
  %299 = load i64, ptr %49, align 8
  %300 = add nsw i64 %299, 1
  store i64 %300, ptr %49, align 8
  %301 = load i64, ptr %10, align 8
  %302 = add nsw i64 %301, -7046029254386353131
  store i64 %302, ptr %10, align 8
  %303 = add i64 %301, 4354685564936845354
  %304 = lshr i64 %303, 32
  %305 = xor i64 %304, %303
  %306 = mul i64 %305, -2960836687051489901
  %307 = lshr i64 %306, 32
  %308 = xor i64 %307, %306
  %309 = mul i64 %308, -2960836687051489901
  %310 = icmp ult i64 %309, 4611686018427387904
  br i1 %310, label %311, label %321
311:
  %312 = load i64, ptr %36, align 8
  %313 = shl nsw i64 %330, 3
  %314 = load i64, ptr %37, align 8
  %315 = add nsw i64 %314, 4
  %316 = mul nsw i64 %313, %315
  %317 = add i64 %312, 16
  %318 = add i64 %317, %316
  %319 = inttoptr i64 %318 to ptr
  %320 = load i64, ptr %319, align 8
  store i64 %320, ptr %355, align 8
  br label %321
321:
  %322 = phi i64 [ %297, %283 ], [ %330, %311 ], [ %330, %298 ]
  %323 = inttoptr i64 %54 to ptr
  store i64 %322, ptr %323, align 8
  %324 = load i64, ptr %9, align 8
  %325 = inttoptr i64 %324 to ptr
  %326 = load i64, ptr %325, align 8
  %327 = icmp slt i64 %326, 0
  br i1 %327, label %1010, label %1053
328:
  %329 = phi i64 [ %261, %253 ], [ %221, %220 ], [ %215, %214 ]
  %330 = phi i64 [ %260, %253 ], [ -1, %220 ], [ -1, %214 ]
  %331 = add nsw i64 %329, -7046029254386353131
  store i64 %331, ptr %10, align 8
  %332 = add i64 %329, 4354685564936845354
  %333 = lshr i64 %332, 32
  %334 = xor i64 %333, %332
  %335 = mul i64 %334, -2960836687051489901
  %336 = lshr i64 %335, 32
  %337 = xor i64 %336, %335
  %338 = mul i64 %337, -2960836687051489901
  %339 = lshr i64 %338, 32
  %340 = xor i64 %339, %338
  %341 = add i64 %54, 8
  %342 = inttoptr i64 %341 to ptr
  store i64 %340, ptr %342, align 8
  %343 = load i64, ptr %10, align 8
  %344 = add nsw i64 %343, -7046029254386353131
  store i64 %344, ptr %10, align 8
  %345 = add i64 %343, 4354685564936845354
  %346 = lshr i64 %345, 32
  %347 = xor i64 %346, %345
  %348 = mul i64 %347, -2960836687051489901
  %349 = lshr i64 %348, 32
  %350 = xor i64 %349, %348
  %351 = mul i64 %350, -2960836687051489901
  %352 = lshr i64 %351, 32
  %353 = xor i64 %352, %351
  %354 = add i64 %54, 16
  %355 = inttoptr i64 %354 to ptr
  store i64 %353, ptr %355, align 8
  %356 = icmp slt i64 %330, 0
  br i1 %356, label %283, label %298
357:
  %358 = phi i64 [ %1291, %1288 ], [ 0, %1226 ]
  %359 = phi i64 [ %849, %1288 ], [ %1227, %1226 ]
  %360 = load i64, ptr %23, align 8
  %361 = ashr i64 %360, 12
  %362 = or i64 %361, 281474976710656
  %363 = tail call i64 @llvm.cttz.i64(i64 %362, i1 true)
  %364 = add nuw nsw i64 %363, 1
  %365 = load i64, ptr %24, align 8
  %366 = shl i64 %360, 3
  %367 = and i64 %366, 32760
  %368 = add i64 %367, %365
  %369 = inttoptr i64 %368 to ptr
  %370 = load i64, ptr %369, align 8
  %371 = tail call i64 @llvm.smax.i64(i64 %370, i64 %364)
  store i64 %371, ptr %369, align 8
  %372 = load i64, ptr %18, align 8
  %373 = load i64, ptr %25, align 8
  %374 = icmp eq i64 %372, %373
  %375 = icmp eq i64 %372, %359
  %376 = select i1 %374, i1 true, i1 %375
  br i1 %376, label %1322, label %377
377:
  %378 = load i64, ptr %19, align 8
  %379 = load i64, ptr %0, align 8
  %380 = inttoptr i64 %379 to ptr
  %381 = tail call i64 %380(i64 %21, i64 %1, i64 %378)
  %382 = load i64, ptr %22, align 8
  %383 = inttoptr i64 %382 to ptr
  %384 = load i64, ptr %383, align 8
  %385 = icmp eq i64 %384, 0
  %386 = select i1 %385, i64 %381, i64 1
  %387 = icmp eq i64 %386, 0
  br i1 %387, label %388, label %1315
388:
  %389 = icmp eq i64 %358, 0
  br i1 %389, label %411, label %390
390:
  %391 = load i64, ptr %19, align 8
  %392 = load i64, ptr %26, align 8
  %393 = inttoptr i64 %392 to ptr
  %394 = tail call i64 %393(i64 %21, i64 %1, i64 %391, i64 %358)
  %395 = load i64, ptr %27, align 8
  %396 = icmp eq i64 %395, 0
  br i1 %396, label %415, label %397
397:
  %398 = phi i64 [ %407, %397 ], [ %395, %390 ]
  %399 = load i64, ptr %28, align 8
  %400 = tail call i64 @llvm.cttz.i64(i64 %398, i1 true)
  %401 = shl nuw nsw i64 %400, 3
  %402 = add i64 %401, %399
  %403 = inttoptr i64 %402 to ptr
  %404 = load i64, ptr %403, align 8
  %405 = add nsw i64 %404, 1
  store i64 %405, ptr %403, align 8
  %406 = add nsw i64 %398, -1
  %407 = and i64 %406, %398
  %408 = icmp eq i64 %407, 0
  br i1 %408, label %409, label %397
409:
  %410 = load i64, ptr %27, align 8
  br label %415
411:
  %412 = load i64, ptr %29, align 8
  %413 = shl nsw i64 -1, %412
  %414 = xor i64 %413, -1
  br label %415
415:
  %416 = phi i64 [ %414, %411 ], [ %410, %409 ], [ 0, %390 ]
  %417 = load i64, ptr %11, align 8
  br label %492
418:
  %419 = and i64 %504, %416
  %420 = icmp eq i64 %419, 0
  br i1 %420, label %432, label %421
421:
  %422 = phi i64 [ %430, %428 ], [ %419, %418 ]
  %423 = load i64, ptr %30, align 8
  %424 = icmp slt i64 %423, 1
  br i1 %424, label %428, label %425
425:
  %426 = tail call i64 @llvm.cttz.i64(i64 %422, i1 true)
  %427 = shl nuw nsw i64 %426, 7
  br label %438
428:
  %429 = add nsw i64 %422, -1
  %430 = and i64 %429, %422
  %431 = icmp eq i64 %430, 0
  br i1 %431, label %432, label %421
432:
  %433 = load i64, ptr %19, align 8
  %434 = load i64, ptr %33, align 8
  %435 = inttoptr i64 %434 to ptr
  %436 = tail call i64 %435(i64 %21, i64 %1, i64 %433, i64 %419)
  %437 = icmp slt i64 %436, 1
  br i1 %437, label %484, label %450
438:
  %439 = phi i64 [ 0, %425 ], [ %440, %438 ]
  %440 = add nuw nsw i64 %439, 1
  %441 = shl i64 %439, 3
  %442 = load i64, ptr %31, align 8
  %443 = or i64 %441, %427
  %444 = add i64 %443, %442
  %445 = inttoptr i64 %444 to ptr
  store i64 0, ptr %445, align 8
  %446 = load i64, ptr %32, align 8
  %447 = add i64 %446, %443
  %448 = inttoptr i64 %447 to ptr
  store i64 0, ptr %448, align 8
  %449 = icmp eq i64 %440, %423
  br i1 %449, label %428, label %438
450:
  %451 = phi i64 [ %452, %450 ], [ 0, %432 ]
  %452 = add nuw nsw i64 %451, 1
  %453 = shl i64 %451, 4
  %454 = load i64, ptr %34, align 8
  %455 = add i64 %454, %453
  %456 = inttoptr i64 %455 to ptr
  %457 = load i64, ptr %456, align 8
  %458 = load i64, ptr %31, align 8
  %459 = shl i64 %457, 3
  %460 = add i64 %458, %459
  %461 = inttoptr i64 %460 to ptr
  %462 = load i64, ptr %461, align 8
  %463 = or disjoint i64 %453, 8
  %464 = add i64 %463, %454
  %465 = inttoptr i64 %464 to ptr
  %466 = load i64, ptr %465, align 8
  %467 = add nsw i64 %466, %462
  store i64 %467, ptr %461, align 8
  %468 = load i64, ptr %32, align 8
  %469 = add i64 %468, %459
  %470 = inttoptr i64 %469 to ptr
  %471 = load i64, ptr %470, align 8
  %472 = ashr i64 %457, 4
  %473 = add nsw i64 %472, -7046029254386353131
  %474 = lshr i64 %473, 32
  %475 = xor i64 %474, %473
  %476 = mul i64 %475, -2960836687051489901
  %477 = lshr i64 %476, 32
  %478 = xor i64 %477, %476
  %479 = mul i64 %478, -2960836687051489901
  %480 = lshr i64 %479, 32
  %481 = xor i64 %480, %479
  %482 = add nsw i64 %481, %471
  store i64 %482, ptr %470, align 8
  %483 = icmp eq i64 %436, %452
  br i1 %483, label %484, label %450
484:
  br label %506
485:
  %486 = load i64, ptr %30, align 8
  %487 = icmp slt i64 %486, 1
  br i1 %487, label %523, label %559
488:
  %489 = phi i1 [ %844, %842 ], [ %507, %506 ]
  %490 = icmp eq i64 %509, 4
  br i1 %490, label %491, label %506
491:
  br i1 %489, label %845, label %848
492:
  %493 = phi i64 [ 0, %415 ], [ %504, %492 ]
  %494 = phi i64 [ 0, %415 ], [ %495, %492 ]
  %495 = add nuw nsw i64 %494, 1
  %496 = mul nuw nsw i64 %494, 114720
  %497 = add nsw i64 %496, %417
  %498 = inttoptr i64 %497 to ptr
  %499 = load i64, ptr %498, align 8
  %500 = add i64 %497, 8
  %501 = inttoptr i64 %500 to ptr
  %502 = load i64, ptr %501, align 8
  %503 = or i64 %499, %493
  %504 = or i64 %503, %502
  %505 = icmp eq i64 %495, 4
  br i1 %505, label %418, label %492
506:
  %507 = phi i1 [ %489, %488 ], [ false, %484 ]
  %508 = phi i64 [ %509, %488 ], [ 0, %484 ]
  %509 = add nuw nsw i64 %508, 1
  %510 = mul nuw nsw i64 %508, 114720
  %511 = load i64, ptr %11, align 8
  %512 = add nsw i64 %511, %510
  %513 = inttoptr i64 %512 to ptr
  %514 = load i64, ptr %513, align 8
  %515 = add i64 %512, 8
  %516 = inttoptr i64 %515 to ptr
  %517 = load i64, ptr %516, align 8
  %518 = or i64 %517, %514
  %519 = and i64 %518, %416
  %520 = icmp eq i64 %519, 0
  br i1 %520, label %488, label %485
521:
  %522 = load i64, ptr %513, align 8
  br label %523
523:
  %524 = phi i64 [ %522, %521 ], [ %514, %485 ]
  %525 = load i64, ptr %31, align 8
  %526 = icmp eq i64 %524, 0
  br i1 %526, label %567, label %527
527:
  %528 = phi i64 [ %536, %534 ], [ %524, %523 ]
  %529 = load i64, ptr %30, align 8
  %530 = icmp slt i64 %529, 1
  br i1 %530, label %534, label %531
531:
  %532 = tail call i64 @llvm.cttz.i64(i64 %528, i1 true)
  %533 = shl nuw nsw i64 %532, 7
  br label %538
534:
  %535 = add nsw i64 %528, -1
  %536 = and i64 %535, %528
  %537 = icmp eq i64 %536, 0
  br i1 %537, label %567, label %527
538:
  %539 = phi i64 [ 0, %531 ], [ %540, %538 ]
  %540 = add nuw nsw i64 %539, 1
  %541 = shl i64 %539, 3
  %542 = or i64 %541, %533
  %543 = add i64 %542, %525
  %544 = inttoptr i64 %543 to ptr
  %545 = load i64, ptr %544, align 8
  %546 = load i64, ptr %35, align 8
  %547 = add i64 %546, %541
  %548 = inttoptr i64 %547 to ptr
  %549 = load i64, ptr %548, align 8
  %550 = add nsw i64 %549, %545
  store i64 %550, ptr %548, align 8
  %551 = icmp eq i64 %540, %529
  br i1 %551, label %534, label %538
552:
  %553 = phi i64 [ 0, %596 ], [ %618, %601 ]
  %554 = or i64 %553, 1
  %555 = add i64 %512, 24
  %556 = inttoptr i64 %555 to ptr
  %557 = load i64, ptr %556, align 8
  %558 = icmp eq i64 %554, %557
  br i1 %558, label %842, label %620
559:
  %560 = phi i64 [ %561, %559 ], [ 0, %485 ]
  %561 = add nuw nsw i64 %560, 1
  %562 = shl i64 %560, 3
  %563 = load i64, ptr %35, align 8
  %564 = add i64 %563, %562
  %565 = inttoptr i64 %564 to ptr
  store i64 0, ptr %565, align 8
  %566 = icmp eq i64 %486, %561
  br i1 %566, label %521, label %559
567:
  %568 = load i64, ptr %32, align 8
  %569 = load i64, ptr %516, align 8
  %570 = icmp eq i64 %569, 0
  br i1 %570, label %596, label %571
571:
  %572 = phi i64 [ %580, %578 ], [ %569, %567 ]
  %573 = load i64, ptr %30, align 8
  %574 = icmp slt i64 %573, 1
  br i1 %574, label %578, label %575
575:
  %576 = tail call i64 @llvm.cttz.i64(i64 %572, i1 true)
  %577 = shl nuw nsw i64 %576, 7
  br label %582
578:
  %579 = add nsw i64 %572, -1
  %580 = and i64 %579, %572
  %581 = icmp eq i64 %580, 0
  br i1 %581, label %596, label %571
582:
  %583 = phi i64 [ 0, %575 ], [ %584, %582 ]
  %584 = add nuw nsw i64 %583, 1
  %585 = shl i64 %583, 3
  %586 = or i64 %585, %577
  %587 = add i64 %586, %568
  %588 = inttoptr i64 %587 to ptr
  %589 = load i64, ptr %588, align 8
  %590 = load i64, ptr %35, align 8
  %591 = add i64 %590, %585
  %592 = inttoptr i64 %591 to ptr
  %593 = load i64, ptr %592, align 8
  %594 = add nsw i64 %593, %589
  store i64 %594, ptr %592, align 8
  %595 = icmp eq i64 %584, %573
  br i1 %595, label %578, label %582
596:
  %597 = load i64, ptr %30, align 8
  %598 = icmp slt i64 %597, 1
  br i1 %598, label %552, label %599
599:
  %600 = load i64, ptr %35, align 8
  br label %601
601:
  %602 = phi i64 [ 0, %599 ], [ %618, %601 ]
  %603 = phi i64 [ 0, %599 ], [ %604, %601 ]
  %604 = add nuw nsw i64 %603, 1
  %605 = shl i64 %603, 3
  %606 = add i64 %605, %600
  %607 = inttoptr i64 %606 to ptr
  %608 = load i64, ptr %607, align 8
  %609 = add i64 %608, -7046029254386353131
  %610 = lshr i64 %609, 32
  %611 = xor i64 %610, %609
  %612 = mul i64 %611, -2960836687051489901
  %613 = lshr i64 %612, 32
  %614 = xor i64 %613, %612
  %615 = mul i64 %614, -2960836687051489901
  %616 = lshr i64 %615, 32
  %617 = xor i64 %616, %615
  %618 = add nsw i64 %617, %602
  %619 = icmp eq i64 %604, %597
  br i1 %619, label %552, label %601
620:
  store i64 %554, ptr %556, align 8
  %621 = ashr i64 %553, 32
  %622 = add i64 %512, 16416
  br label %623
623:
  %624 = phi i64 [ %621, %620 ], [ %633, %623 ]
  %625 = and i64 %624, 4095
  %626 = mul nuw nsw i64 %625, 24
  %627 = add i64 %622, %626
  %628 = inttoptr i64 %627 to ptr
  %629 = load i64, ptr %628, align 8
  %630 = icmp eq i64 %629, %554
  %631 = icmp eq i64 %629, 0
  %632 = or i1 %630, %631
  %633 = add nsw i64 %624, 1
  br i1 %632, label %634, label %623
634:
  br i1 %631, label %729, label %635
635:
  %636 = add i64 %627, 16
  %637 = inttoptr i64 %636 to ptr
  %638 = load i64, ptr %637, align 8
  %639 = add nsw i64 %638, 2
  store i64 %639, ptr %637, align 8
  %640 = load i64, ptr %18, align 8
  %641 = add i64 %627, 8
  %642 = inttoptr i64 %641 to ptr
  %643 = load i64, ptr %642, align 8
  %644 = load i64, ptr %36, align 8
  %645 = shl nsw i64 %643, 3
  %646 = load i64, ptr %37, align 8
  %647 = add nsw i64 %646, 4
  %648 = mul nsw i64 %645, %647
  %649 = add i64 %644, 24
  %650 = add i64 %649, %648
  %651 = inttoptr i64 %650 to ptr
  %652 = load i64, ptr %651, align 8
  %653 = icmp slt i64 %640, %652
  br i1 %653, label %654, label %842
654:
  %655 = load i64, ptr %38, align 8
  %656 = icmp eq i64 %655, 0
  br i1 %656, label %670, label %657
657:
  %658 = load i64, ptr %9, align 8
  %659 = shl i64 %655, 3
  %660 = add i64 %659, -8
  %661 = mul nsw i64 %660, %647
  %662 = add nsw i64 %661, %644
  %663 = inttoptr i64 %658 to ptr
  %664 = load <4 x i64>, ptr %663, align 8
  %665 = inttoptr i64 %662 to ptr
  %666 = load <4 x i64>, ptr %665, align 8
  %667 = icmp ne <4 x i64> %664, %666
  %668 = bitcast <4 x i1> %667 to i4
  %669 = icmp eq i4 %668, 0
  br i1 %669, label %689, label %670
670:
  %671 = load i64, ptr %39, align 8
  %672 = icmp eq i64 %655, %671
  br i1 %672, label %842, label %673
673:
  %674 = shl nsw i64 %655, 3
  %675 = mul nsw i64 %674, %647
  %676 = add nsw i64 %675, %644
  %677 = load i64, ptr %9, align 8
  %678 = inttoptr i64 %677 to ptr
  %679 = load <4 x i64>, ptr %678, align 8
  %680 = inttoptr i64 %676 to ptr
  store <4 x i64> %679, ptr %680, align 8
  %681 = load i64, ptr %19, align 8
  %682 = load i64, ptr %36, align 8
  %683 = load i64, ptr %37, align 8
  %684 = add nsw i64 %683, 4
  %685 = mul nsw i64 %684, %674
  %686 = add i64 %682, 32
  %687 = add i64 %686, %685
  %688 = icmp sgt i64 %683, 3
  br i1 %688, label %692, label %703
689:
  %690 = phi i64 [ %728, %726 ], [ %655, %657 ]
  %691 = add nsw i64 %690, -1
  store i64 %691, ptr %642, align 8
  br label %842
692:
  %693 = phi i64 [ %700, %692 ], [ 0, %673 ]
  %694 = shl nsw i64 %693, 3
  %695 = add nsw i64 %694, %681
  %696 = add nsw i64 %694, %687
  %697 = inttoptr i64 %695 to ptr
  %698 = load <4 x i64>, ptr %697, align 8
  %699 = inttoptr i64 %696 to ptr
  store <4 x i64> %698, ptr %699, align 8
  %700 = add nuw nsw i64 %693, 4
  %701 = add nuw nsw i64 %693, 8
  %702 = icmp sgt i64 %701, %683
  br i1 %702, label %703, label %692
703:
  %704 = phi i64 [ 0, %673 ], [ %700, %692 ]
  %705 = and i64 %683, 2
  %706 = icmp eq i64 %705, 0
  br i1 %706, label %715, label %707
707:
  %708 = shl nsw i64 %704, 3
  %709 = add nsw i64 %708, %681
  %710 = add nsw i64 %708, %687
  %711 = inttoptr i64 %709 to ptr
  %712 = load <2 x i64>, ptr %711, align 8
  %713 = inttoptr i64 %710 to ptr
  store <2 x i64> %712, ptr %713, align 8
  %714 = add nsw i64 %704, 2
  br label %715
715:
  %716 = phi i64 [ %714, %707 ], [ %704, %703 ]
  %717 = and i64 %683, 1
  %718 = icmp eq i64 %717, 0
  br i1 %718, label %726, label %719
719:
  %720 = shl i64 %716, 3
  %721 = add i64 %720, %681
  %722 = inttoptr i64 %721 to ptr
  %723 = load i64, ptr %722, align 8
  %724 = add i64 %720, %687
  %725 = inttoptr i64 %724 to ptr
  store i64 %723, ptr %725, align 8
  br label %726
726:
  %727 = load i64, ptr %38, align 8
  %728 = add nsw i64 %727, 1
  store i64 %728, ptr %38, align 8
  br label %689
729:
  %730 = add i64 %512, 16
  %731 = inttoptr i64 %730 to ptr
  %732 = load i64, ptr %731, align 8
  %733 = icmp eq i64 %732, 2048
  br i1 %733, label %734, label %752
734:
  %735 = add i64 %512, 32
  br label %736
736:
  %737 = phi i64 [ 0, %734 ], [ %738, %736 ]
  %738 = add nuw nsw i64 %737, 1
  %739 = shl i64 %737, 3
  %740 = add i64 %735, %739
  %741 = inttoptr i64 %740 to ptr
  %742 = load i64, ptr %741, align 8
  %743 = inttoptr i64 %742 to ptr
  store i64 0, ptr %743, align 8
  %744 = icmp eq i64 %738, 2048
  br i1 %744, label %745, label %736
745:
  %746 = phi i64 [ %747, %745 ], [ 0, %736 ]
  %747 = add nuw nsw i64 %746, 1
  %748 = shl i64 %746, 3
  %749 = add i64 %748, %512
  %750 = inttoptr i64 %749 to ptr
  store i64 0, ptr %750, align 8
  %751 = icmp eq i64 %747, 4
  br i1 %751, label %842, label %745
752:
  %753 = load i64, ptr %38, align 8
  %754 = icmp eq i64 %753, 0
  br i1 %754, label %771, label %755
755:
  %756 = load i64, ptr %9, align 8
  %757 = load i64, ptr %36, align 8
  %758 = shl i64 %753, 3
  %759 = add i64 %758, -8
  %760 = load i64, ptr %37, align 8
  %761 = add nsw i64 %760, 4
  %762 = mul nsw i64 %761, %759
  %763 = add nsw i64 %762, %757
  %764 = inttoptr i64 %756 to ptr
  %765 = load <4 x i64>, ptr %764, align 8
  %766 = inttoptr i64 %763 to ptr
  %767 = load <4 x i64>, ptr %766, align 8
  %768 = icmp ne <4 x i64> %765, %767
  %769 = bitcast <4 x i1> %768 to i4
  %770 = icmp eq i4 %769, 0
  br i1 %770, label %793, label %771
771:
  %772 = load i64, ptr %39, align 8
  %773 = icmp eq i64 %753, %772
  br i1 %773, label %842, label %774
774:
  %775 = shl nsw i64 %753, 3
  %776 = load i64, ptr %36, align 8
  %777 = load i64, ptr %37, align 8
  %778 = add nsw i64 %777, 4
  %779 = mul nsw i64 %778, %775
  %780 = add nsw i64 %779, %776
  %781 = load i64, ptr %9, align 8
  %782 = inttoptr i64 %781 to ptr
  %783 = load <4 x i64>, ptr %782, align 8
  %784 = inttoptr i64 %780 to ptr
  store <4 x i64> %783, ptr %784, align 8
  %785 = load i64, ptr %19, align 8
  %786 = load i64, ptr %36, align 8
  %787 = load i64, ptr %37, align 8
  %788 = add nsw i64 %787, 4
  %789 = mul nsw i64 %788, %775
  %790 = add i64 %786, 32
  %791 = add i64 %790, %789
  %792 = icmp sgt i64 %787, 3
  br i1 %792, label %805, label %816
793:
  %794 = phi i64 [ %841, %839 ], [ %753, %755 ]
  %795 = add nsw i64 %794, -1
  %796 = add i64 %627, 8
  %797 = inttoptr i64 %796 to ptr
  store i64 %795, ptr %797, align 8
  store i64 %554, ptr %628, align 8
  %798 = add i64 %627, 16
  %799 = inttoptr i64 %798 to ptr
  store i64 0, ptr %799, align 8
  %800 = shl i64 %732, 3
  %801 = add i64 %512, 32
  %802 = add i64 %801, %800
  %803 = inttoptr i64 %802 to ptr
  store i64 %627, ptr %803, align 8
  %804 = add nsw i64 %732, 1
  store i64 %804, ptr %731, align 8
  br label %842
805:
  %806 = phi i64 [ %813, %805 ], [ 0, %774 ]
  %807 = shl nsw i64 %806, 3
  %808 = add nsw i64 %807, %785
  %809 = add nsw i64 %807, %791
  %810 = inttoptr i64 %808 to ptr
  %811 = load <4 x i64>, ptr %810, align 8
  %812 = inttoptr i64 %809 to ptr
  store <4 x i64> %811, ptr %812, align 8
  %813 = add nuw nsw i64 %806, 4
  %814 = add nuw nsw i64 %806, 8
  %815 = icmp sgt i64 %814, %787
  br i1 %815, label %816, label %805
816:
  %817 = phi i64 [ 0, %774 ], [ %813, %805 ]
  %818 = and i64 %787, 2
  %819 = icmp eq i64 %818, 0
  br i1 %819, label %828, label %820
820:
  %821 = shl nsw i64 %817, 3
  %822 = add nsw i64 %821, %785
  %823 = add nsw i64 %821, %791
  %824 = inttoptr i64 %822 to ptr
  %825 = load <2 x i64>, ptr %824, align 8
  %826 = inttoptr i64 %823 to ptr
  store <2 x i64> %825, ptr %826, align 8
  %827 = add nsw i64 %817, 2
  br label %828
828:
  %829 = phi i64 [ %827, %820 ], [ %817, %816 ]
  %830 = and i64 %787, 1
  %831 = icmp eq i64 %830, 0
  br i1 %831, label %839, label %832
832:
  %833 = shl i64 %829, 3
  %834 = add i64 %833, %785
  %835 = inttoptr i64 %834 to ptr
  %836 = load i64, ptr %835, align 8
  %837 = add i64 %833, %791
  %838 = inttoptr i64 %837 to ptr
  store i64 %836, ptr %838, align 8
  br label %839
839:
  %840 = load i64, ptr %38, align 8
  %841 = add nsw i64 %840, 1
  store i64 %841, ptr %38, align 8
  br label %793
842:
  %843 = phi i1 [ false, %635 ], [ false, %689 ], [ false, %552 ], [ true, %793 ], [ false, %771 ], [ false, %670 ], [ false, %745 ]
  %844 = or i1 %507, %843
  br label %488
845:
  %846 = load i64, ptr %18, align 8
  %847 = add nsw i64 %846, %1211
  br label %848
848:
  %849 = phi i64 [ %847, %845 ], [ %359, %491 ]
  %850 = load i64, ptr %14, align 8
  %851 = icmp slt i64 %850, 1
  br i1 %851, label %1322, label %852
852:
  %853 = load i64, ptr %40, align 8
  %854 = load i64, ptr %13, align 8
  %855 = load i64, ptr %17, align 8
  %856 = icmp eq i64 %855, 0
  br label %857
857:
  %858 = phi i64 [ 0, %852 ], [ %871, %857 ]
  %859 = phi i64 [ 0, %852 ], [ %860, %857 ]
  %860 = add nuw nsw i64 %859, 1
  %861 = shl i64 %859, 3
  %862 = add i64 %861, %853
  %863 = inttoptr i64 %862 to ptr
  %864 = load i64, ptr %863, align 8
  %865 = add i64 %861, %854
  %866 = inttoptr i64 %865 to ptr
  %867 = load i64, ptr %866, align 8
  %868 = tail call i64 @llvm.smin.i64(i64 %864, i64 1)
  %869 = select i1 %856, i64 %868, i64 %864
  %870 = mul nsw i64 %869, %867
  %871 = add nsw i64 %870, %858
  %872 = icmp eq i64 %860, %850
  br i1 %872, label %873, label %857
873:
  %874 = icmp eq i64 %871, 0
  br i1 %874, label %1322, label %983
875:
  %876 = phi i64 [ %890, %875 ], [ 0, %983 ]
  %877 = phi i64 [ %891, %875 ], [ 0, %983 ]
  %878 = phi i64 [ %889, %875 ], [ %997, %983 ]
  %879 = shl i64 %877, 3
  %880 = add i64 %879, %998
  %881 = inttoptr i64 %880 to ptr
  %882 = load i64, ptr %881, align 8
  %883 = add i64 %879, %1001
  %884 = inttoptr i64 %883 to ptr
  %885 = load i64, ptr %884, align 8
  %886 = tail call i64 @llvm.smin.i64(i64 %882, i64 1)
  %887 = select i1 %1005, i64 %886, i64 %882
  %888 = mul nsw i64 %887, %885
  %889 = sub nsw i64 %878, %888
  %890 = add nsw i64 %882, %876
  %891 = add nuw nsw i64 %877, 1
  %892 = shl i64 %891, 3
  %893 = add i64 %892, %998
  %894 = inttoptr i64 %893 to ptr
  %895 = load i64, ptr %894, align 8
  %896 = add i64 %892, %1001
  %897 = inttoptr i64 %896 to ptr
  %898 = load i64, ptr %897, align 8
  %899 = tail call i64 @llvm.smin.i64(i64 %895, i64 1)
  %900 = select i1 %1005, i64 %899, i64 %895
  %901 = mul nsw i64 %900, %898
  %902 = icmp slt i64 %889, %901
  br i1 %902, label %903, label %875
903:
  %904 = phi i64 [ 0, %983 ], [ %890, %875 ]
  %905 = phi i64 [ 0, %983 ], [ %892, %875 ]
  %906 = add i64 %905, %998
  %907 = inttoptr i64 %906 to ptr
  %908 = load i64, ptr %907, align 8
  store i64 %988, ptr %16, align 8
  %909 = add nsw i64 %986, -2691343689449507777
  %910 = lshr i64 %909, 32
  %911 = xor i64 %910, %909
  %912 = mul i64 %911, -2960836687051489901
  %913 = lshr i64 %912, 32
  %914 = xor i64 %913, %912
  %915 = mul i64 %914, -2960836687051489901
  %916 = lshr i64 %915, 32
  %917 = mul i64 %908, %916
  %918 = lshr i64 %917, 32
  %919 = add nsw i64 %918, %904
  %920 = load i64, ptr %41, align 8
  %921 = load i64, ptr %37, align 8
  %922 = shl nsw i64 %921, 3
  %923 = load i64, ptr %42, align 8
  %924 = shl i64 %919, 3
  %925 = add i64 %923, %924
  %926 = inttoptr i64 %925 to ptr
  %927 = load i64, ptr %926, align 8
  %928 = mul nsw i64 %922, %927
  %929 = add nsw i64 %928, %920
  %930 = load i64, ptr %15, align 8
  %931 = icmp eq i64 %930, 0
  br i1 %931, label %944, label %932
932:
  %933 = load i64, ptr %19, align 8
  %934 = load i64, ptr %26, align 8
  %935 = inttoptr i64 %934 to ptr
  %936 = tail call i64 %935(i64 %21, i64 %1, i64 %933, i64 %929)
  %937 = load i64, ptr %15, align 8
  %938 = and i64 %937, %936
  %939 = icmp ne i64 %938, 0
  %940 = icmp samesign ugt i64 %984, 1
  %941 = select i1 %939, i1 %940, i1 false
  br i1 %941, label %983, label %942
942:
  %943 = load i64, ptr %37, align 8
  br label %944
944:
  %945 = phi i64 [ %943, %942 ], [ %921, %903 ]
  %946 = load i64, ptr %43, align 8
  %947 = load i64, ptr %19, align 8
  store i64 %946, ptr %19, align 8
  store i64 %947, ptr %43, align 8
  %948 = icmp sgt i64 %945, 3
  br i1 %948, label %949, label %960
949:
  %950 = phi i64 [ %957, %949 ], [ 0, %944 ]
  %951 = shl nsw i64 %950, 3
  %952 = add nsw i64 %951, %929
  %953 = add nsw i64 %951, %946
  %954 = inttoptr i64 %952 to ptr
  %955 = load <4 x i64>, ptr %954, align 8
  %956 = inttoptr i64 %953 to ptr
  store <4 x i64> %955, ptr %956, align 8
  %957 = add nuw nsw i64 %950, 4
  %958 = add nuw nsw i64 %950, 8
  %959 = icmp sgt i64 %958, %945
  br i1 %959, label %960, label %949
960:
  %961 = phi i64 [ 0, %944 ], [ %957, %949 ]
  %962 = and i64 %945, 2
  %963 = icmp eq i64 %962, 0
  br i1 %963, label %972, label %964
964:
  %965 = shl nsw i64 %961, 3
  %966 = add nsw i64 %965, %929
  %967 = add nsw i64 %965, %946
  %968 = inttoptr i64 %966 to ptr
  %969 = load <2 x i64>, ptr %968, align 8
  %970 = inttoptr i64 %967 to ptr
  store <2 x i64> %969, ptr %970, align 8
  %971 = add nsw i64 %961, 2
  br label %972
972:
  %973 = phi i64 [ %971, %964 ], [ %961, %960 ]
  %974 = and i64 %945, 1
  %975 = icmp eq i64 %974, 0
  br i1 %975, label %1288, label %976
976:
  %977 = shl i64 %973, 3
  %978 = add i64 %977, %929
  %979 = inttoptr i64 %978 to ptr
  %980 = load i64, ptr %979, align 8
  %981 = add i64 %977, %946
  %982 = inttoptr i64 %981 to ptr
  store i64 %980, ptr %982, align 8
  br label %1288
983:
  %984 = phi i64 [ %985, %932 ], [ 8, %873 ]
  %985 = add nsw i64 %984, -1
  %986 = load i64, ptr %16, align 8
  %987 = add nsw i64 %986, -7046029254386353131
  store i64 %987, ptr %16, align 8
  %988 = add i64 %986, 4354685564936845354
  %989 = lshr i64 %988, 32
  %990 = xor i64 %989, %988
  %991 = mul i64 %990, -2960836687051489901
  %992 = lshr i64 %991, 32
  %993 = xor i64 %992, %991
  %994 = mul i64 %993, -2960836687051489901
  %995 = lshr i64 %994, 32
  %996 = xor i64 %995, %994
  %997 = urem i64 %996, %871
  %998 = load i64, ptr %40, align 8
  %999 = inttoptr i64 %998 to ptr
  %1000 = load i64, ptr %999, align 8
  %1001 = load i64, ptr %13, align 8
  %1002 = inttoptr i64 %1001 to ptr
  %1003 = load i64, ptr %1002, align 8
  %1004 = load i64, ptr %17, align 8
  %1005 = icmp eq i64 %1004, 0
  %1006 = tail call i64 @llvm.smin.i64(i64 %1000, i64 1)
  %1007 = select i1 %1005, i64 %1006, i64 %1000
  %1008 = mul nsw i64 %1007, %1003
  %1009 = icmp slt i64 %997, %1008
  br i1 %1009, label %903, label %875
1010:
  %1011 = load i64, ptr %51, align 8
  %1012 = load i64, ptr %37, align 8
  %1013 = xor i64 %326, -1
  %1014 = shl i64 %1013, 3
  %1015 = mul i64 %1014, %1012
  %1016 = add nsw i64 %1015, %1011
  %1017 = load i64, ptr %19, align 8
  %1018 = icmp sgt i64 %1012, 3
  br i1 %1018, label %1019, label %1030
1019:
  %1020 = phi i64 [ %1027, %1019 ], [ 0, %1010 ]
  %1021 = shl nsw i64 %1020, 3
  %1022 = add nsw i64 %1021, %1016
  %1023 = add nsw i64 %1021, %1017
  %1024 = inttoptr i64 %1022 to ptr
  %1025 = load <4 x i64>, ptr %1024, align 8
  %1026 = inttoptr i64 %1023 to ptr
  store <4 x i64> %1025, ptr %1026, align 8
  %1027 = add nuw nsw i64 %1020, 4
  %1028 = add nuw nsw i64 %1020, 8
  %1029 = icmp sgt i64 %1028, %1012
  br i1 %1029, label %1030, label %1019
1030:
  %1031 = phi i64 [ 0, %1010 ], [ %1027, %1019 ]
  %1032 = and i64 %1012, 2
  %1033 = icmp eq i64 %1032, 0
  br i1 %1033, label %1042, label %1034
1034:
  %1035 = shl nsw i64 %1031, 3
  %1036 = add nsw i64 %1035, %1016
  %1037 = add nsw i64 %1035, %1017
  %1038 = inttoptr i64 %1036 to ptr
  %1039 = load <2 x i64>, ptr %1038, align 8
  %1040 = inttoptr i64 %1037 to ptr
  store <2 x i64> %1039, ptr %1040, align 8
  %1041 = add nsw i64 %1031, 2
  br label %1042
1042:
  %1043 = phi i64 [ %1041, %1034 ], [ %1031, %1030 ]
  %1044 = and i64 %1012, 1
  %1045 = icmp eq i64 %1044, 0
  br i1 %1045, label %1063, label %1046
1046:
  %1047 = shl i64 %1043, 3
  %1048 = add i64 %1047, %1016
  %1049 = inttoptr i64 %1048 to ptr
  %1050 = load i64, ptr %1049, align 8
  %1051 = add i64 %1047, %1017
  %1052 = inttoptr i64 %1051 to ptr
  store i64 %1050, ptr %1052, align 8
  br label %1063
1053:
  %1054 = load i64, ptr %36, align 8
  %1055 = shl nsw i64 %326, 3
  %1056 = load i64, ptr %37, align 8
  %1057 = add nsw i64 %1056, 4
  %1058 = mul nsw i64 %1057, %1055
  %1059 = add i64 %1054, 32
  %1060 = add i64 %1059, %1058
  %1061 = load i64, ptr %19, align 8
  %1062 = icmp sgt i64 %1056, 3
  br i1 %1062, label %1245, label %1256
1063:
  %1064 = phi i64 [ %1287, %1279 ], [ 0, %1042 ], [ 0, %1046 ]
  store i64 %1064, ptr %18, align 8
  %1065 = add i64 %324, 16
  %1066 = inttoptr i64 %1065 to ptr
  %1067 = load i64, ptr %1066, align 8
  %1068 = load i64, ptr %12, align 8
  %1069 = load i64, ptr %13, align 8
  %1070 = load i64, ptr %14, align 8
  %1071 = icmp sgt i64 %1070, 3
  br i1 %1071, label %1072, label %1083
1072:
  %1073 = phi i64 [ %1080, %1072 ], [ 0, %1063 ]
  %1074 = shl nsw i64 %1073, 3
  %1075 = add nsw i64 %1074, %1068
  %1076 = add nsw i64 %1074, %1069
  %1077 = inttoptr i64 %1075 to ptr
  %1078 = load <4 x i64>, ptr %1077, align 8
  %1079 = inttoptr i64 %1076 to ptr
  store <4 x i64> %1078, ptr %1079, align 8
  %1080 = add nuw nsw i64 %1073, 4
  %1081 = add nuw nsw i64 %1073, 8
  %1082 = icmp sgt i64 %1081, %1070
  br i1 %1082, label %1083, label %1072
1083:
  %1084 = phi i64 [ 0, %1063 ], [ %1080, %1072 ]
  %1085 = and i64 %1070, 2
  %1086 = icmp eq i64 %1085, 0
  br i1 %1086, label %1095, label %1087
1087:
  %1088 = shl nsw i64 %1084, 3
  %1089 = add nsw i64 %1088, %1068
  %1090 = add nsw i64 %1088, %1069
  %1091 = inttoptr i64 %1089 to ptr
  %1092 = load <2 x i64>, ptr %1091, align 8
  %1093 = inttoptr i64 %1090 to ptr
  store <2 x i64> %1092, ptr %1093, align 8
  %1094 = add nsw i64 %1084, 2
  br label %1095
1095:
  %1096 = phi i64 [ %1094, %1087 ], [ %1084, %1083 ]
  %1097 = and i64 %1070, 1
  %1098 = icmp eq i64 %1097, 0
  br i1 %1098, label %1106, label %1099
1099:
  %1100 = shl i64 %1096, 3
  %1101 = add i64 %1100, %1068
  %1102 = inttoptr i64 %1101 to ptr
  %1103 = load i64, ptr %1102, align 8
  %1104 = add i64 %1100, %1069
  %1105 = inttoptr i64 %1104 to ptr
  store i64 %1103, ptr %1105, align 8
  br label %1106
1106:
  store i64 0, ptr %15, align 8
  %1107 = add i64 %1067, 4354685564936845354
  %1108 = lshr i64 %1107, 32
  %1109 = xor i64 %1108, %1107
  %1110 = mul i64 %1109, -2960836687051489901
  %1111 = lshr i64 %1110, 32
  %1112 = xor i64 %1111, %1110
  %1113 = mul i64 %1112, -2960836687051489901
  %1114 = lshr i64 %1113, 63
  store i64 %1114, ptr %17, align 8
  %1115 = add nsw i64 %1067, -2691343689449507777
  %1116 = lshr i64 %1115, 32
  %1117 = xor i64 %1116, %1115
  %1118 = mul i64 %1117, -2960836687051489901
  %1119 = lshr i64 %1118, 32
  %1120 = xor i64 %1119, %1118
  %1121 = mul i64 %1120, -2960836687051489901
  %1122 = icmp ult i64 %1121, 6148914694099828736
  br i1 %1122, label %1123, label %1153
1123:
  %1124 = add i64 %1067, 8709371129873690708
  %1125 = lshr i64 %1124, 32
  %1126 = xor i64 %1125, %1124
  %1127 = mul i64 %1126, -2960836687051489901
  %1128 = lshr i64 %1127, 32
  %1129 = xor i64 %1128, %1127
  %1130 = mul i64 %1129, -2960836687051489901
  %1131 = lshr i64 %1130, 32
  %1132 = xor i64 %1131, %1130
  %1133 = and i64 %1132, -2
  store i64 %1133, ptr %15, align 8
  %1134 = add i64 %1067, 1663341875487337577
  %1135 = lshr i64 %1134, 32
  %1136 = xor i64 %1135, %1134
  %1137 = mul i64 %1136, -2960836687051489901
  %1138 = lshr i64 %1137, 32
  %1139 = xor i64 %1138, %1137
  %1140 = mul i64 %1139, -2960836687051489901
  %1141 = icmp sgt i64 %1140, -1
  br i1 %1141, label %1153, label %1142
1142:
  %1143 = add nsw i64 %1067, -5382687378899015554
  %1144 = lshr i64 %1143, 32
  %1145 = xor i64 %1144, %1143
  %1146 = mul i64 %1145, -2960836687051489901
  %1147 = lshr i64 %1146, 32
  %1148 = xor i64 %1147, %1146
  %1149 = mul i64 %1148, -2960836687051489901
  %1150 = lshr i64 %1149, 32
  %1151 = xor i64 %1150, %1149
  %1152 = and i64 %1133, %1151
  store i64 %1152, ptr %15, align 8
  br label %1153
1153:
  %1154 = phi i64 [ %1134, %1142 ], [ %1124, %1123 ], [ %1107, %1106 ]
  %1155 = add nsw i64 %1154, -7046029254386353131
  store i64 %1155, ptr %16, align 8
  %1156 = add i64 %1154, 4354685564936845354
  %1157 = lshr i64 %1156, 32
  %1158 = xor i64 %1157, %1156
  %1159 = mul i64 %1158, -2960836687051489901
  %1160 = lshr i64 %1159, 32
  %1161 = xor i64 %1160, %1159
  %1162 = mul i64 %1161, -2960836687051489901
  %1163 = lshr i64 %1162, 62
  %1164 = mul nuw nsw i64 %1163, 10
  %1165 = load i64, ptr %14, align 8
  %1166 = icmp slt i64 %1165, 1
  br i1 %1166, label %1194, label %1228
1167:
  %1168 = add i64 %1232, 4354685564936845354
  %1169 = lshr i64 %1168, 32
  %1170 = xor i64 %1169, %1168
  %1171 = mul i64 %1170, -2960836687051489901
  %1172 = lshr i64 %1171, 32
  %1173 = xor i64 %1172, %1171
  %1174 = mul i64 %1173, -2960836687051489901
  %1175 = lshr i64 %1174, 63
  %1176 = lshr i64 %1233, 32
  %1177 = xor i64 %1176, %1233
  %1178 = mul i64 %1177, -2960836687051489901
  %1179 = lshr i64 %1178, 32
  %1180 = xor i64 %1179, %1178
  %1181 = mul i64 %1180, -2960836687051489901
  %1182 = lshr i64 %1181, 63
  %1183 = add nuw nsw i64 %1175, %1182
  %1184 = shl nuw nsw i64 %1183, 2
  %1185 = shl nuw nsw i64 1, %1184
  br label %1186
1186:
  %1187 = phi i64 [ %1185, %1167 ], [ 0, %1228 ]
  %1188 = load i64, ptr %13, align 8
  %1189 = add i64 %1188, %1231
  %1190 = inttoptr i64 %1189 to ptr
  %1191 = load i64, ptr %1190, align 8
  %1192 = mul nsw i64 %1191, %1187
  store i64 %1192, ptr %1190, align 8
  %1193 = icmp eq i64 %1165, %1230
  br i1 %1193, label %1194, label %1228
1194:
  %1195 = add i64 %324, 8
  %1196 = inttoptr i64 %1195 to ptr
  %1197 = load i64, ptr %1196, align 8
  store i64 %1197, ptr %16, align 8
  %1198 = load i64, ptr %10, align 8
  %1199 = add nsw i64 %1198, -7046029254386353131
  store i64 %1199, ptr %10, align 8
  %1200 = add i64 %1198, 4354685564936845354
  %1201 = lshr i64 %1200, 32
  %1202 = xor i64 %1201, %1200
  %1203 = mul i64 %1202, -2960836687051489901
  %1204 = lshr i64 %1203, 32
  %1205 = xor i64 %1204, %1203
  %1206 = mul i64 %1205, -2960836687051489901
  %1207 = lshr i64 %1206, 32
  %1208 = xor i64 %1207, %1206
  %1209 = or i64 %1208, 1024
  %1210 = tail call i64 @llvm.cttz.i64(i64 %1209, i1 true)
  %1211 = shl nuw nsw i64 16, %1210
  %1212 = load i64, ptr %18, align 8
  %1213 = load i64, ptr %9, align 8
  %1214 = add i64 %1213, 24
  %1215 = inttoptr i64 %1214 to ptr
  store i64 %1212, ptr %1215, align 8
  %1216 = load i64, ptr %19, align 8
  %1217 = load i64, ptr %20, align 8
  %1218 = inttoptr i64 %1217 to ptr
  %1219 = tail call i64 %1218(i64 %21, i64 %1, i64 %1216, i64 0)
  %1220 = load i64, ptr %22, align 8
  %1221 = inttoptr i64 %1220 to ptr
  %1222 = load i64, ptr %1221, align 8
  %1223 = icmp eq i64 %1222, 0
  %1224 = select i1 %1223, i64 %1219, i64 1
  %1225 = icmp eq i64 %1224, 0
  br i1 %1225, label %1226, label %1315
1226:
  %1227 = add nsw i64 %1211, %1212
  br label %357
1228:
  %1229 = phi i64 [ %1230, %1186 ], [ 0, %1153 ]
  %1230 = add nuw nsw i64 %1229, 1
  %1231 = shl i64 %1229, 3
  %1232 = load i64, ptr %16, align 8
  %1233 = add i64 %1232, -2691343689449507777
  store i64 %1233, ptr %16, align 8
  %1234 = add i64 %1232, 8709371129873690708
  %1235 = lshr i64 %1234, 32
  %1236 = xor i64 %1235, %1234
  %1237 = mul i64 %1236, -2960836687051489901
  %1238 = lshr i64 %1237, 32
  %1239 = xor i64 %1238, %1237
  %1240 = mul i64 %1239, -2960836687051489901
  %1241 = lshr i64 %1240, 32
  %1242 = mul nuw nsw i64 %1241, 100
  %1243 = lshr i64 %1242, 32
  %1244 = icmp samesign ult i64 %1243, %1164
  br i1 %1244, label %1186, label %1167
1245:
  %1246 = phi i64 [ %1253, %1245 ], [ 0, %1053 ]
  %1247 = shl nsw i64 %1246, 3
  %1248 = add nsw i64 %1247, %1060
  %1249 = add nsw i64 %1247, %1061
  %1250 = inttoptr i64 %1248 to ptr
  %1251 = load <4 x i64>, ptr %1250, align 8
  %1252 = inttoptr i64 %1249 to ptr
  store <4 x i64> %1251, ptr %1252, align 8
  %1253 = add nuw nsw i64 %1246, 4
  %1254 = add nuw nsw i64 %1246, 8
  %1255 = icmp sgt i64 %1254, %1056
  br i1 %1255, label %1256, label %1245
1256:
  %1257 = phi i64 [ 0, %1053 ], [ %1253, %1245 ]
  %1258 = and i64 %1056, 2
  %1259 = icmp eq i64 %1258, 0
  br i1 %1259, label %1268, label %1260
1260:
  %1261 = shl nsw i64 %1257, 3
  %1262 = add nsw i64 %1261, %1060
  %1263 = add nsw i64 %1261, %1061
  %1264 = inttoptr i64 %1262 to ptr
  %1265 = load <2 x i64>, ptr %1264, align 8
  %1266 = inttoptr i64 %1263 to ptr
  store <2 x i64> %1265, ptr %1266, align 8
  %1267 = add nsw i64 %1257, 2
  br label %1268
1268:
  %1269 = phi i64 [ %1267, %1260 ], [ %1257, %1256 ]
  %1270 = and i64 %1056, 1
  %1271 = icmp eq i64 %1270, 0
  br i1 %1271, label %1279, label %1272
1272:
  %1273 = shl i64 %1269, 3
  %1274 = add i64 %1273, %1060
  %1275 = inttoptr i64 %1274 to ptr
  %1276 = load i64, ptr %1275, align 8
  %1277 = add i64 %1273, %1061
  %1278 = inttoptr i64 %1277 to ptr
  store i64 %1276, ptr %1278, align 8
  br label %1279
1279:
  %1280 = load i64, ptr %36, align 8
  %1281 = load i64, ptr %37, align 8
  %1282 = add nsw i64 %1281, 4
  %1283 = mul nsw i64 %1282, %1055
  %1284 = add i64 %1280, 24
  %1285 = add i64 %1284, %1283
  %1286 = inttoptr i64 %1285 to ptr
  %1287 = load i64, ptr %1286, align 8
  br label %1063
1288:
  %1289 = load i64, ptr %18, align 8
  %1290 = add nsw i64 %1289, 1
  store i64 %1290, ptr %18, align 8
  %1291 = load i64, ptr %43, align 8
  %1292 = load i64, ptr %44, align 8
  %1293 = add i64 %1292, %905
  %1294 = inttoptr i64 %1293 to ptr
  %1295 = load i64, ptr %1294, align 8
  %1296 = add nsw i64 %1295, 1
  store i64 %1296, ptr %1294, align 8
  %1297 = load i64, ptr %45, align 8
  %1298 = add nsw i64 %1297, 1
  store i64 %1298, ptr %45, align 8
  %1299 = load i64, ptr %46, align 8
  %1300 = load i64, ptr %18, align 8
  %1301 = tail call i64 @llvm.smax.i64(i64 %1300, i64 %1299)
  store i64 %1301, ptr %46, align 8
  %1302 = load i64, ptr %9, align 8
  %1303 = add i64 %1302, 24
  %1304 = inttoptr i64 %1303 to ptr
  store i64 %1300, ptr %1304, align 8
  %1305 = load i64, ptr %19, align 8
  %1306 = load i64, ptr %20, align 8
  %1307 = inttoptr i64 %1306 to ptr
  %1308 = tail call i64 %1307(i64 %21, i64 %1, i64 %1305, i64 %1291)
  %1309 = load i64, ptr %22, align 8
  %1310 = inttoptr i64 %1309 to ptr
  %1311 = load i64, ptr %1310, align 8
  %1312 = icmp eq i64 %1311, 0
  %1313 = select i1 %1312, i64 %1308, i64 1
  %1314 = icmp eq i64 %1313, 0
  br i1 %1314, label %357, label %1315
1315:
  %1316 = phi i64 [ %1224, %1194 ], [ %386, %377 ], [ %1313, %1288 ]
  %1317 = add i64 %1316, -3
  %1318 = icmp ult i64 %1317, 2
  br i1 %1318, label %1319, label %1326
1319:
  %1320 = load i64, ptr %8, align 8
  %1321 = icmp eq i64 %1320, 0
  br i1 %1321, label %1326, label %1322
1322:
  %1323 = load i64, ptr %4, align 8
  %1324 = add nsw i64 %1323, 1
  store i64 %1324, ptr %4, align 8
  %1325 = icmp slt i64 %1324, %2
  br i1 %1325, label %52, label %1326
1326:
  %1327 = phi i64 [ 0, %3 ], [ %1316, %1315 ], [ %1316, %1319 ], [ 0, %1322 ]
  ret i64 %1327
}
define i64 @retrace(ptr %0, i64 %1, i64 %2) nounwind {
  %4 = getelementptr i8, ptr %0, i64 32
  %5 = load i64, ptr %4, align 8
  %6 = getelementptr i8, ptr %0, i64 416
  %7 = load i64, ptr %6, align 8
  %8 = getelementptr i8, ptr %0, i64 264
  %9 = getelementptr i8, ptr %0, i64 392
  %10 = getelementptr i8, ptr %0, i64 40
  %11 = getelementptr i8, ptr %0, i64 408
  %12 = getelementptr i8, ptr %0, i64 384
  %13 = getelementptr i8, ptr %0, i64 400
  %14 = getelementptr i8, ptr %0, i64 352
  %15 = shl nsw i64 %5, 3
  %16 = getelementptr i8, ptr %0, i64 376
  %17 = icmp sgt i64 %5, 3
  %18 = and i64 %5, 2
  %19 = icmp eq i64 %18, 0
  %20 = and i64 %5, 1
  %21 = icmp eq i64 %20, 0
  %22 = getelementptr i8, ptr %0, i64 432
  %23 = getelementptr i8, ptr %0, i64 56
  %24 = ptrtoint ptr %0 to i64
  %25 = getelementptr i8, ptr %0, i64 280
  %26 = getelementptr i8, ptr %0, i64 312
  %27 = getelementptr i8, ptr %0, i64 288
  %28 = getelementptr i8, ptr %0, i64 320
  %29 = getelementptr i8, ptr %0, i64 24
  %30 = getelementptr i8, ptr %0, i64 360
  br label %31
31:
  %32 = phi i64 [ %5, %3 ], [ %541, %538 ]
  %33 = phi i64 [ %7, %3 ], [ %544, %538 ]
  %34 = inttoptr i64 %33 to ptr
  %35 = load i64, ptr %34, align 8
  %36 = icmp slt i64 %35, 0
  br i1 %36, label %37, label %79
37:
  %38 = load i64, ptr %23, align 8
  %39 = xor i64 %35, -1
  %40 = shl i64 %32, 3
  %41 = mul i64 %40, %39
  %42 = add nsw i64 %38, %41
  %43 = load i64, ptr %14, align 8
  %44 = icmp sgt i64 %32, 3
  br i1 %44, label %45, label %56
45:
  %46 = phi i64 [ %53, %45 ], [ 0, %37 ]
  %47 = shl nsw i64 %46, 3
  %48 = add nsw i64 %47, %42
  %49 = add nsw i64 %47, %43
  %50 = inttoptr i64 %48 to ptr
  %51 = load <4 x i64>, ptr %50, align 8
  %52 = inttoptr i64 %49 to ptr
  store <4 x i64> %51, ptr %52, align 8
  %53 = add nuw nsw i64 %46, 4
  %54 = add nuw nsw i64 %46, 8
  %55 = icmp sgt i64 %54, %32
  br i1 %55, label %56, label %45
56:
  %57 = phi i64 [ 0, %37 ], [ %53, %45 ]
  %58 = and i64 %32, 2
  %59 = icmp eq i64 %58, 0
  br i1 %59, label %68, label %60
60:
  %61 = shl nsw i64 %57, 3
  %62 = add nsw i64 %61, %42
  %63 = add nsw i64 %61, %43
  %64 = inttoptr i64 %62 to ptr
  %65 = load <2 x i64>, ptr %64, align 8
  %66 = inttoptr i64 %63 to ptr
  store <2 x i64> %65, ptr %66, align 8
  %67 = add nsw i64 %57, 2
  br label %68
68:
  %69 = phi i64 [ %67, %60 ], [ %57, %56 ]
  %70 = and i64 %32, 1
  %71 = icmp eq i64 %70, 0
  br i1 %71, label %88, label %72
72:
  %73 = shl i64 %69, 3
  %74 = add i64 %73, %42
  %75 = inttoptr i64 %74 to ptr
  %76 = load i64, ptr %75, align 8
  %77 = add i64 %73, %43
  %78 = inttoptr i64 %77 to ptr
  store i64 %76, ptr %78, align 8
  br label %88
79:
  %80 = load i64, ptr %22, align 8
  %81 = shl nsw i64 %35, 3
  %82 = add nsw i64 %32, 4
  %83 = mul nsw i64 %81, %82
  %84 = add i64 %83, 32
  %85 = add i64 %84, %80
  %86 = load i64, ptr %14, align 8
  %87 = icmp sgt i64 %32, 3
  br i1 %87, label %244, label %255
88:
  %89 = phi i64 [ %286, %278 ], [ 0, %68 ], [ 0, %72 ]
  store i64 %89, ptr %16, align 8
  %90 = add i64 %33, 16
  %91 = inttoptr i64 %90 to ptr
  %92 = load i64, ptr %91, align 8
  %93 = load i64, ptr %8, align 8
  %94 = load i64, ptr %9, align 8
  %95 = load i64, ptr %10, align 8
  %96 = icmp sgt i64 %95, 3
  br i1 %96, label %97, label %108
97:
  %98 = phi i64 [ %105, %97 ], [ 0, %88 ]
  %99 = shl nsw i64 %98, 3
  %100 = add nsw i64 %99, %93
  %101 = add nsw i64 %99, %94
  %102 = inttoptr i64 %100 to ptr
  %103 = load <4 x i64>, ptr %102, align 8
  %104 = inttoptr i64 %101 to ptr
  store <4 x i64> %103, ptr %104, align 8
  %105 = add nuw nsw i64 %98, 4
  %106 = add nuw nsw i64 %98, 8
  %107 = icmp sgt i64 %106, %95
  br i1 %107, label %108, label %97
108:
  %109 = phi i64 [ 0, %88 ], [ %105, %97 ]
  %110 = and i64 %95, 2
  %111 = icmp eq i64 %110, 0
  br i1 %111, label %120, label %112
112:
  %113 = shl nsw i64 %109, 3
  %114 = add nsw i64 %113, %93
  %115 = add nsw i64 %113, %94
  %116 = inttoptr i64 %114 to ptr
  %117 = load <2 x i64>, ptr %116, align 8
  %118 = inttoptr i64 %115 to ptr
  store <2 x i64> %117, ptr %118, align 8
  %119 = add nsw i64 %109, 2
  br label %120
120:
  %121 = phi i64 [ %119, %112 ], [ %109, %108 ]
  %122 = and i64 %95, 1
  %123 = icmp eq i64 %122, 0
  br i1 %123, label %131, label %124
124:
  %125 = shl i64 %121, 3
  %126 = add i64 %125, %93
  %127 = inttoptr i64 %126 to ptr
  %128 = load i64, ptr %127, align 8
  %129 = add i64 %125, %94
  %130 = inttoptr i64 %129 to ptr
  store i64 %128, ptr %130, align 8
  br label %131
131:
  store i64 0, ptr %11, align 8
  %132 = add i64 %92, 4354685564936845354
  %133 = lshr i64 %132, 32
  %134 = xor i64 %133, %132
  %135 = mul i64 %134, -2960836687051489901
  %136 = lshr i64 %135, 32
  %137 = xor i64 %136, %135
  %138 = mul i64 %137, -2960836687051489901
  %139 = lshr i64 %138, 63
  store i64 %139, ptr %13, align 8
  %140 = add nsw i64 %92, -2691343689449507777
  %141 = lshr i64 %140, 32
  %142 = xor i64 %141, %140
  %143 = mul i64 %142, -2960836687051489901
  %144 = lshr i64 %143, 32
  %145 = xor i64 %144, %143
  %146 = mul i64 %145, -2960836687051489901
  %147 = icmp ult i64 %146, 6148914694099828736
  br i1 %147, label %148, label %178
148:
  %149 = add i64 %92, 8709371129873690708
  %150 = lshr i64 %149, 32
  %151 = xor i64 %150, %149
  %152 = mul i64 %151, -2960836687051489901
  %153 = lshr i64 %152, 32
  %154 = xor i64 %153, %152
  %155 = mul i64 %154, -2960836687051489901
  %156 = lshr i64 %155, 32
  %157 = xor i64 %156, %155
  %158 = and i64 %157, -2
  store i64 %158, ptr %11, align 8
  %159 = add i64 %92, 1663341875487337577
  %160 = lshr i64 %159, 32
  %161 = xor i64 %160, %159
  %162 = mul i64 %161, -2960836687051489901
  %163 = lshr i64 %162, 32
  %164 = xor i64 %163, %162
  %165 = mul i64 %164, -2960836687051489901
  %166 = icmp sgt i64 %165, -1
  br i1 %166, label %178, label %167
167:
  %168 = add nsw i64 %92, -5382687378899015554
  %169 = lshr i64 %168, 32
  %170 = xor i64 %169, %168
  %171 = mul i64 %170, -2960836687051489901
  %172 = lshr i64 %171, 32
  %173 = xor i64 %172, %171
  %174 = mul i64 %173, -2960836687051489901
  %175 = lshr i64 %174, 32
  %176 = xor i64 %175, %174
  %177 = and i64 %158, %176
  store i64 %177, ptr %11, align 8
  br label %178
178:
  %179 = phi i64 [ %159, %167 ], [ %149, %148 ], [ %132, %131 ]
  %180 = add nsw i64 %179, -7046029254386353131
  store i64 %180, ptr %12, align 8
  %181 = add i64 %179, 4354685564936845354
  %182 = lshr i64 %181, 32
  %183 = xor i64 %182, %181
  %184 = mul i64 %183, -2960836687051489901
  %185 = lshr i64 %184, 32
  %186 = xor i64 %185, %184
  %187 = mul i64 %186, -2960836687051489901
  %188 = lshr i64 %187, 62
  %189 = mul nuw nsw i64 %188, 10
  %190 = load i64, ptr %10, align 8
  %191 = icmp slt i64 %190, 1
  br i1 %191, label %219, label %227
192:
  %193 = add i64 %231, 4354685564936845354
  %194 = lshr i64 %193, 32
  %195 = xor i64 %194, %193
  %196 = mul i64 %195, -2960836687051489901
  %197 = lshr i64 %196, 32
  %198 = xor i64 %197, %196
  %199 = mul i64 %198, -2960836687051489901
  %200 = lshr i64 %199, 63
  %201 = lshr i64 %232, 32
  %202 = xor i64 %201, %232
  %203 = mul i64 %202, -2960836687051489901
  %204 = lshr i64 %203, 32
  %205 = xor i64 %204, %203
  %206 = mul i64 %205, -2960836687051489901
  %207 = lshr i64 %206, 63
  %208 = add nuw nsw i64 %200, %207
  %209 = shl nuw nsw i64 %208, 2
  %210 = shl nuw nsw i64 1, %209
  br label %211
211:
  %212 = phi i64 [ %210, %192 ], [ 0, %227 ]
  %213 = load i64, ptr %9, align 8
  %214 = add i64 %213, %230
  %215 = inttoptr i64 %214 to ptr
  %216 = load i64, ptr %215, align 8
  %217 = mul nsw i64 %216, %212
  store i64 %217, ptr %215, align 8
  %218 = icmp eq i64 %190, %229
  br i1 %218, label %219, label %227
219:
  %220 = add i64 %33, 8
  %221 = inttoptr i64 %220 to ptr
  %222 = load i64, ptr %221, align 8
  store i64 %222, ptr %12, align 8
  %223 = load i64, ptr %14, align 8
  %224 = load i64, ptr %16, align 8
  %225 = mul nsw i64 %224, %15
  %226 = add nsw i64 %225, %2
  br i1 %17, label %498, label %509
227:
  %228 = phi i64 [ %229, %211 ], [ 0, %178 ]
  %229 = add nuw nsw i64 %228, 1
  %230 = shl i64 %228, 3
  %231 = load i64, ptr %12, align 8
  %232 = add i64 %231, -2691343689449507777
  store i64 %232, ptr %12, align 8
  %233 = add i64 %231, 8709371129873690708
  %234 = lshr i64 %233, 32
  %235 = xor i64 %234, %233
  %236 = mul i64 %235, -2960836687051489901
  %237 = lshr i64 %236, 32
  %238 = xor i64 %237, %236
  %239 = mul i64 %238, -2960836687051489901
  %240 = lshr i64 %239, 32
  %241 = mul nuw nsw i64 %240, 100
  %242 = lshr i64 %241, 32
  %243 = icmp samesign ult i64 %242, %189
  br i1 %243, label %211, label %192
244:
  %245 = phi i64 [ %252, %244 ], [ 0, %79 ]
  %246 = shl nsw i64 %245, 3
  %247 = add nsw i64 %246, %85
  %248 = add nsw i64 %246, %86
  %249 = inttoptr i64 %247 to ptr
  %250 = load <4 x i64>, ptr %249, align 8
  %251 = inttoptr i64 %248 to ptr
  store <4 x i64> %250, ptr %251, align 8
  %252 = add nuw nsw i64 %245, 4
  %253 = add nuw nsw i64 %245, 8
  %254 = icmp sgt i64 %253, %32
  br i1 %254, label %255, label %244
255:
  %256 = phi i64 [ 0, %79 ], [ %252, %244 ]
  %257 = and i64 %32, 2
  %258 = icmp eq i64 %257, 0
  br i1 %258, label %267, label %259
259:
  %260 = shl nsw i64 %256, 3
  %261 = add nsw i64 %260, %85
  %262 = add nsw i64 %260, %86
  %263 = inttoptr i64 %261 to ptr
  %264 = load <2 x i64>, ptr %263, align 8
  %265 = inttoptr i64 %262 to ptr
  store <2 x i64> %264, ptr %265, align 8
  %266 = add nsw i64 %256, 2
  br label %267
267:
  %268 = phi i64 [ %266, %259 ], [ %256, %255 ]
  %269 = and i64 %32, 1
  %270 = icmp eq i64 %269, 0
  br i1 %270, label %278, label %271
271:
  %272 = shl i64 %268, 3
  %273 = add i64 %272, %85
  %274 = inttoptr i64 %273 to ptr
  %275 = load i64, ptr %274, align 8
  %276 = add i64 %272, %86
  %277 = inttoptr i64 %276 to ptr
  store i64 %275, ptr %277, align 8
  br label %278
278:
  %279 = load i64, ptr %22, align 8
  %280 = load i64, ptr %4, align 8
  %281 = add nsw i64 %280, 4
  %282 = mul nsw i64 %281, %81
  %283 = add i64 %279, 24
  %284 = add i64 %283, %282
  %285 = inttoptr i64 %284 to ptr
  %286 = load i64, ptr %285, align 8
  br label %88
287:
  %288 = load i64, ptr %14, align 8
  %289 = load i64, ptr %0, align 8
  %290 = inttoptr i64 %289 to ptr
  %291 = tail call i64 %290(i64 %24, i64 %1, i64 %288)
  %292 = load i64, ptr %25, align 8
  %293 = inttoptr i64 %292 to ptr
  %294 = load i64, ptr %293, align 8
  %295 = icmp eq i64 %294, 0
  %296 = select i1 %295, i64 %291, i64 1
  %297 = icmp eq i64 %296, 0
  br i1 %297, label %298, label %545
298:
  %299 = load i64, ptr %10, align 8
  %300 = icmp slt i64 %299, 1
  br i1 %300, label %545, label %301
301:
  %302 = load i64, ptr %26, align 8
  %303 = load i64, ptr %9, align 8
  %304 = load i64, ptr %13, align 8
  %305 = icmp eq i64 %304, 0
  br label %306
306:
  %307 = phi i64 [ 0, %301 ], [ %320, %306 ]
  %308 = phi i64 [ 0, %301 ], [ %309, %306 ]
  %309 = add nuw nsw i64 %308, 1
  %310 = shl i64 %308, 3
  %311 = add i64 %310, %302
  %312 = inttoptr i64 %311 to ptr
  %313 = load i64, ptr %312, align 8
  %314 = add i64 %310, %303
  %315 = inttoptr i64 %314 to ptr
  %316 = load i64, ptr %315, align 8
  %317 = tail call i64 @llvm.smin.i64(i64 %313, i64 1)
  %318 = select i1 %305, i64 %317, i64 %313
  %319 = mul nsw i64 %318, %316
  %320 = add nsw i64 %319, %307
  %321 = icmp eq i64 %309, %299
  br i1 %321, label %322, label %306
322:
  %323 = icmp eq i64 %320, 0
  br i1 %323, label %545, label %438
324:
  %325 = phi i64 [ %339, %324 ], [ 0, %438 ]
  %326 = phi i64 [ %340, %324 ], [ 0, %438 ]
  %327 = phi i64 [ %338, %324 ], [ %452, %438 ]
  %328 = shl i64 %326, 3
  %329 = add i64 %328, %453
  %330 = inttoptr i64 %329 to ptr
  %331 = load i64, ptr %330, align 8
  %332 = add i64 %328, %456
  %333 = inttoptr i64 %332 to ptr
  %334 = load i64, ptr %333, align 8
  %335 = tail call i64 @llvm.smin.i64(i64 %331, i64 1)
  %336 = select i1 %460, i64 %335, i64 %331
  %337 = mul nsw i64 %336, %334
  %338 = sub nsw i64 %327, %337
  %339 = add nsw i64 %331, %325
  %340 = add nuw nsw i64 %326, 1
  %341 = shl i64 %340, 3
  %342 = add i64 %341, %453
  %343 = inttoptr i64 %342 to ptr
  %344 = load i64, ptr %343, align 8
  %345 = add i64 %341, %456
  %346 = inttoptr i64 %345 to ptr
  %347 = load i64, ptr %346, align 8
  %348 = tail call i64 @llvm.smin.i64(i64 %344, i64 1)
  %349 = select i1 %460, i64 %348, i64 %344
  %350 = mul nsw i64 %349, %347
  %351 = icmp slt i64 %338, %350
  br i1 %351, label %352, label %324
352:
  %353 = phi i64 [ 0, %438 ], [ %339, %324 ]
  %354 = phi i64 [ 0, %438 ], [ %341, %324 ]
  %355 = add i64 %354, %453
  %356 = inttoptr i64 %355 to ptr
  %357 = load i64, ptr %356, align 8
  store i64 %443, ptr %12, align 8
  %358 = add nsw i64 %441, -2691343689449507777
  %359 = lshr i64 %358, 32
  %360 = xor i64 %359, %358
  %361 = mul i64 %360, -2960836687051489901
  %362 = lshr i64 %361, 32
  %363 = xor i64 %362, %361
  %364 = mul i64 %363, -2960836687051489901
  %365 = lshr i64 %364, 32
  %366 = mul i64 %357, %365
  %367 = lshr i64 %366, 32
  %368 = add nsw i64 %367, %353
  %369 = load i64, ptr %27, align 8
  %370 = load i64, ptr %4, align 8
  %371 = shl nsw i64 %370, 3
  %372 = load i64, ptr %28, align 8
  %373 = shl i64 %368, 3
  %374 = add i64 %372, %373
  %375 = inttoptr i64 %374 to ptr
  %376 = load i64, ptr %375, align 8
  %377 = mul nsw i64 %371, %376
  %378 = add nsw i64 %377, %369
  %379 = load i64, ptr %11, align 8
  %380 = icmp eq i64 %379, 0
  br i1 %380, label %393, label %381
381:
  %382 = load i64, ptr %14, align 8
  %383 = load i64, ptr %29, align 8
  %384 = inttoptr i64 %383 to ptr
  %385 = tail call i64 %384(i64 %24, i64 %1, i64 %382, i64 %378)
  %386 = load i64, ptr %11, align 8
  %387 = and i64 %386, %385
  %388 = icmp ne i64 %387, 0
  %389 = icmp samesign ugt i64 %439, 1
  %390 = select i1 %388, i1 %389, i1 false
  br i1 %390, label %438, label %391
391:
  %392 = load i64, ptr %4, align 8
  br label %393
393:
  %394 = phi i64 [ %392, %391 ], [ %370, %352 ]
  %395 = load i64, ptr %30, align 8
  %396 = load i64, ptr %14, align 8
  store i64 %395, ptr %14, align 8
  store i64 %396, ptr %30, align 8
  %397 = icmp sgt i64 %394, 3
  br i1 %397, label %398, label %409
398:
  %399 = phi i64 [ %406, %398 ], [ 0, %393 ]
  %400 = shl nsw i64 %399, 3
  %401 = add nsw i64 %400, %378
  %402 = add nsw i64 %400, %395
  %403 = inttoptr i64 %401 to ptr
  %404 = load <4 x i64>, ptr %403, align 8
  %405 = inttoptr i64 %402 to ptr
  store <4 x i64> %404, ptr %405, align 8
  %406 = add nuw nsw i64 %399, 4
  %407 = add nuw nsw i64 %399, 8
  %408 = icmp sgt i64 %407, %394
  br i1 %408, label %409, label %398
409:
  %410 = phi i64 [ 0, %393 ], [ %406, %398 ]
  %411 = and i64 %394, 2
  %412 = icmp eq i64 %411, 0
  br i1 %412, label %421, label %413
413:
  %414 = shl nsw i64 %410, 3
  %415 = add nsw i64 %414, %378
  %416 = add nsw i64 %414, %395
  %417 = inttoptr i64 %415 to ptr
  %418 = load <2 x i64>, ptr %417, align 8
  %419 = inttoptr i64 %416 to ptr
  store <2 x i64> %418, ptr %419, align 8
  %420 = add nsw i64 %410, 2
  br label %421
421:
  %422 = phi i64 [ %420, %413 ], [ %410, %409 ]
  %423 = and i64 %394, 1
  %424 = icmp eq i64 %423, 0
  br i1 %424, label %432, label %425
425:
  %426 = shl i64 %422, 3
  %427 = add i64 %426, %378
  %428 = inttoptr i64 %427 to ptr
  %429 = load i64, ptr %428, align 8
  %430 = add i64 %426, %395
  %431 = inttoptr i64 %430 to ptr
  store i64 %429, ptr %431, align 8
  br label %432
432:
  %433 = load i64, ptr %16, align 8
  %434 = add nsw i64 %433, 1
  store i64 %434, ptr %16, align 8
  %435 = load i64, ptr %14, align 8
  %436 = mul nsw i64 %434, %15
  %437 = add nsw i64 %436, %2
  br i1 %17, label %465, label %476
438:
  %439 = phi i64 [ %440, %381 ], [ 8, %322 ]
  %440 = add nsw i64 %439, -1
  %441 = load i64, ptr %12, align 8
  %442 = add nsw i64 %441, -7046029254386353131
  store i64 %442, ptr %12, align 8
  %443 = add i64 %441, 4354685564936845354
  %444 = lshr i64 %443, 32
  %445 = xor i64 %444, %443
  %446 = mul i64 %445, -2960836687051489901
  %447 = lshr i64 %446, 32
  %448 = xor i64 %447, %446
  %449 = mul i64 %448, -2960836687051489901
  %450 = lshr i64 %449, 32
  %451 = xor i64 %450, %449
  %452 = urem i64 %451, %320
  %453 = load i64, ptr %26, align 8
  %454 = inttoptr i64 %453 to ptr
  %455 = load i64, ptr %454, align 8
  %456 = load i64, ptr %9, align 8
  %457 = inttoptr i64 %456 to ptr
  %458 = load i64, ptr %457, align 8
  %459 = load i64, ptr %13, align 8
  %460 = icmp eq i64 %459, 0
  %461 = tail call i64 @llvm.smin.i64(i64 %455, i64 1)
  %462 = select i1 %460, i64 %461, i64 %455
  %463 = mul nsw i64 %462, %458
  %464 = icmp slt i64 %452, %463
  br i1 %464, label %352, label %324
465:
  %466 = phi i64 [ %473, %465 ], [ 0, %432 ]
  %467 = shl nsw i64 %466, 3
  %468 = add nsw i64 %467, %435
  %469 = add nsw i64 %467, %437
  %470 = inttoptr i64 %468 to ptr
  %471 = load <4 x i64>, ptr %470, align 8
  %472 = inttoptr i64 %469 to ptr
  store <4 x i64> %471, ptr %472, align 8
  %473 = add nuw nsw i64 %466, 4
  %474 = add nuw nsw i64 %466, 8
  %475 = icmp sgt i64 %474, %5
  br i1 %475, label %476, label %465
476:
  %477 = phi i64 [ 0, %432 ], [ %473, %465 ]
  br i1 %19, label %486, label %478
478:
  %479 = shl nsw i64 %477, 3
  %480 = add nsw i64 %479, %435
  %481 = add nsw i64 %479, %437
  %482 = inttoptr i64 %480 to ptr
  %483 = load <2 x i64>, ptr %482, align 8
  %484 = inttoptr i64 %481 to ptr
  store <2 x i64> %483, ptr %484, align 8
  %485 = add nsw i64 %477, 2
  br label %486
486:
  %487 = phi i64 [ %485, %478 ], [ %477, %476 ]
  br i1 %21, label %534, label %488
488:
  %489 = shl i64 %487, 3
  %490 = add i64 %489, %435
  %491 = inttoptr i64 %490 to ptr
  %492 = load i64, ptr %491, align 8
  %493 = add i64 %489, %437
  %494 = inttoptr i64 %493 to ptr
  store i64 %492, ptr %494, align 8
  br label %534
495:
  %496 = load i64, ptr %34, align 8
  %497 = icmp slt i64 %496, 0
  br i1 %497, label %545, label %538
498:
  %499 = phi i64 [ %506, %498 ], [ 0, %219 ]
  %500 = shl nsw i64 %499, 3
  %501 = add nsw i64 %500, %223
  %502 = add nsw i64 %500, %226
  %503 = inttoptr i64 %501 to ptr
  %504 = load <4 x i64>, ptr %503, align 8
  %505 = inttoptr i64 %502 to ptr
  store <4 x i64> %504, ptr %505, align 8
  %506 = add nuw nsw i64 %499, 4
  %507 = add nuw nsw i64 %499, 8
  %508 = icmp sgt i64 %507, %5
  br i1 %508, label %509, label %498
509:
  %510 = phi i64 [ 0, %219 ], [ %506, %498 ]
  br i1 %19, label %519, label %511
511:
  %512 = shl nsw i64 %510, 3
  %513 = add nsw i64 %512, %223
  %514 = add nsw i64 %512, %226
  %515 = inttoptr i64 %513 to ptr
  %516 = load <2 x i64>, ptr %515, align 8
  %517 = inttoptr i64 %514 to ptr
  store <2 x i64> %516, ptr %517, align 8
  %518 = add nsw i64 %510, 2
  br label %519
519:
  %520 = phi i64 [ %518, %511 ], [ %510, %509 ]
  br i1 %21, label %528, label %521
521:
  %522 = shl i64 %520, 3
  %523 = add i64 %522, %223
  %524 = inttoptr i64 %523 to ptr
  %525 = load i64, ptr %524, align 8
  %526 = add i64 %522, %226
  %527 = inttoptr i64 %526 to ptr
  store i64 %525, ptr %527, align 8
  br label %528
528:
  %529 = load i64, ptr %16, align 8
  %530 = add i64 %33, 24
  %531 = inttoptr i64 %530 to ptr
  %532 = load i64, ptr %531, align 8
  %533 = icmp slt i64 %529, %532
  br i1 %533, label %287, label %495
534:
  %535 = load i64, ptr %16, align 8
  %536 = load i64, ptr %531, align 8
  %537 = icmp slt i64 %535, %536
  br i1 %537, label %287, label %495
538:
  %539 = load i64, ptr %22, align 8
  %540 = shl nsw i64 %496, 3
  %541 = load i64, ptr %4, align 8
  %542 = add nsw i64 %541, 4
  %543 = mul nsw i64 %540, %542
  %544 = add nsw i64 %543, %539
  br label %31
545:
  %546 = phi i64 [ 8, %322 ], [ 8, %298 ], [ %296, %287 ], [ 0, %495 ]
  ret i64 %546
}
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.smin.i64(i64, i64)
