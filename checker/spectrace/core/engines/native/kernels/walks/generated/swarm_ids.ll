; made from 26815a8d2c59561ea922f17edf5d51d0cdd22e40a58fe02d9ca027bbfe260374
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
define i64 @expand_ids(ptr %0, i64 %1, i64 %2) nounwind {
  %4 = getelementptr i8, ptr %0, i64 192
  %5 = load i64, ptr %4, align 8
  %6 = add i64 %5, 296
  %7 = inttoptr i64 %6 to ptr
  store i64 0, ptr %7, align 8
  %8 = add i64 %5, 272
  %9 = inttoptr i64 %8 to ptr
  store i64 0, ptr %9, align 8
  %10 = getelementptr i8, ptr %0, i64 224
  %11 = load i64, ptr %10, align 8
  %12 = add i64 %5, 216
  %13 = inttoptr i64 %12 to ptr
  store i64 %11, ptr %13, align 8
  %14 = getelementptr i8, ptr %0, i64 200
  %15 = load i64, ptr %14, align 8
  %16 = getelementptr i8, ptr %0, i64 288
  %17 = load i64, ptr %16, align 8
  %18 = getelementptr i8, ptr %0, i64 296
  %19 = load i64, ptr %18, align 8
  %20 = inttoptr i64 %15 to ptr
  %21 = tail call i64 %20(i64 %5, i64 %2, i64 %17, i64 %19)
  store i64 0, ptr %13, align 8
  %22 = add i64 %5, 32
  %23 = inttoptr i64 %22 to ptr
  %24 = load i64, ptr %23, align 8
  %25 = add i64 %24, 64
  %26 = inttoptr i64 %25 to ptr
  %27 = load i64, ptr %26, align 8
  %28 = icmp eq i64 %27, 0
  br i1 %28, label %29, label %292
29:
  %30 = add i64 %24, 144
  %31 = inttoptr i64 %30 to ptr
  %32 = load i64, ptr %31, align 8
  %33 = icmp eq i64 %32, 0
  br i1 %33, label %34, label %292
34:
  %35 = icmp slt i64 %21, 0
  br i1 %35, label %292, label %36
36:
  %37 = load i64, ptr %18, align 8
  %38 = icmp sgt i64 %21, %37
  br i1 %38, label %39, label %41
39:
  %40 = getelementptr i8, ptr %0, i64 304
  store i64 %21, ptr %40, align 8
  br label %292
41:
  %42 = add i64 %5, 248
  %43 = inttoptr i64 %42 to ptr
  %44 = load i64, ptr %43, align 8
  %45 = icmp eq i64 %44, 0
  br i1 %45, label %46, label %292
46:
  %47 = add i64 %5, 232
  %48 = inttoptr i64 %47 to ptr
  %49 = load i64, ptr %48, align 8
  %50 = icmp eq i64 %49, 0
  br i1 %50, label %51, label %55
51:
  %52 = getelementptr i8, ptr %0, i64 48
  %53 = load i64, ptr %52, align 8
  %54 = icmp eq i64 %53, 0
  br i1 %54, label %55, label %292
55:
  %56 = load i64, ptr %4, align 8
  %57 = add i64 %56, 32
  %58 = inttoptr i64 %57 to ptr
  %59 = load i64, ptr %58, align 8
  %60 = load i64, ptr %10, align 8
  %61 = getelementptr i8, ptr %0, i64 312
  %62 = load i64, ptr %61, align 8
  %63 = add i64 %59, 336
  %64 = inttoptr i64 %63 to ptr
  %65 = load i64, ptr %64, align 8
  %66 = shl nsw i64 %65, 3
  %67 = add i64 %59, 408
  %68 = inttoptr i64 %67 to ptr
  %69 = load i64, ptr %68, align 8
  %70 = icmp eq i64 %69, 0
  br i1 %70, label %71, label %76
71:
  %72 = add i64 %59, 344
  %73 = inttoptr i64 %72 to ptr
  %74 = load i64, ptr %73, align 8
  %75 = icmp eq i64 %74, 0
  br label %76
76:
  %77 = phi i1 [ false, %55 ], [ %75, %71 ]
  %78 = getelementptr i8, ptr %0, i64 40
  %79 = load i64, ptr %78, align 8
  %80 = icmp slt i64 %79, 1
  br i1 %80, label %81, label %256
81:
  %82 = icmp eq i64 %21, 0
  br i1 %82, label %220, label %83
83:
  %84 = getelementptr i8, ptr %0, i64 32
  %85 = add nsw i64 %66, %2
  %86 = inttoptr i64 %85 to ptr
  br label %263
87:
  %88 = load i64, ptr %16, align 8
  %89 = load i64, ptr %84, align 8
  %90 = mul i64 %89, %266
  %91 = add i64 %88, %66
  %92 = add i64 %91, %90
  %93 = load i64, ptr %58, align 8
  %94 = add i64 %93, 320
  %95 = inttoptr i64 %94 to ptr
  %96 = load i64, ptr %95, align 8
  %97 = shl i64 %96, 2
  %98 = add i64 %97, -4
  %99 = add i64 %98, %85
  %100 = inttoptr i64 %99 to ptr
  %101 = load i32, ptr %100, align 4
  %102 = add i64 %98, %92
  %103 = inttoptr i64 %102 to ptr
  %104 = load i32, ptr %103, align 4
  %105 = icmp eq i32 %101, %104
  br i1 %105, label %106, label %210
106:
  %107 = ashr i64 %96, 1
  %108 = icmp sgt i64 %107, 3
  br i1 %108, label %109, label %180
109:
  %110 = tail call i64 @llvm.usub.sat.i64(i64 %107, i64 12)
  %111 = icmp samesign ult i64 %107, 13
  br i1 %111, label %145, label %112
112:
  %113 = phi i64 [ %143, %112 ], [ 0, %109 ]
  %114 = phi i64 [ %142, %112 ], [ 0, %109 ]
  %115 = shl nsw i64 %113, 3
  %116 = add nsw i64 %115, %85
  %117 = add nsw i64 %115, %92
  %118 = inttoptr i64 %116 to ptr
  %119 = load <4 x i64>, ptr %118, align 8
  %120 = add i64 %116, 32
  %121 = inttoptr i64 %120 to ptr
  %122 = load <4 x i64>, ptr %121, align 8
  %123 = add i64 %116, 64
  %124 = inttoptr i64 %123 to ptr
  %125 = load <4 x i64>, ptr %124, align 8
  %126 = inttoptr i64 %117 to ptr
  %127 = load <4 x i64>, ptr %126, align 8
  %128 = add i64 %117, 32
  %129 = inttoptr i64 %128 to ptr
  %130 = load <4 x i64>, ptr %129, align 8
  %131 = add i64 %117, 64
  %132 = inttoptr i64 %131 to ptr
  %133 = load <4 x i64>, ptr %132, align 8
  %134 = icmp ne <4 x i64> %119, %127
  %135 = icmp ne <4 x i64> %122, %130
  %136 = or <4 x i1> %134, %135
  %137 = icmp ne <4 x i64> %125, %133
  %138 = or <4 x i1> %136, %137
  %139 = bitcast <4 x i1> %138 to i4
  %140 = icmp ne i4 %139, 0
  %141 = zext i1 %140 to i64
  %142 = or i64 %114, %141
  %143 = add nuw nsw i64 %113, 12
  %144 = icmp slt i64 %143, %110
  br i1 %144, label %112, label %145
145:
  %146 = phi i64 [ 0, %109 ], [ %142, %112 ]
  %147 = shl nsw i64 %110, 3
  %148 = add nsw i64 %147, %85
  %149 = add nsw i64 %147, %92
  %150 = sub nsw i64 %107, %110
  %151 = add nsw i64 %150, -4
  %152 = inttoptr i64 %148 to ptr
  %153 = load <4 x i64>, ptr %152, align 8
  %154 = shl i64 %151, 2
  %155 = and i64 %154, -8
  %156 = add i64 %155, %148
  %157 = inttoptr i64 %156 to ptr
  %158 = load <4 x i64>, ptr %157, align 8
  %159 = shl i64 %151, 3
  %160 = add i64 %159, %148
  %161 = inttoptr i64 %160 to ptr
  %162 = load <4 x i64>, ptr %161, align 8
  %163 = inttoptr i64 %149 to ptr
  %164 = load <4 x i64>, ptr %163, align 8
  %165 = add i64 %155, %149
  %166 = inttoptr i64 %165 to ptr
  %167 = load <4 x i64>, ptr %166, align 8
  %168 = add i64 %159, %149
  %169 = inttoptr i64 %168 to ptr
  %170 = load <4 x i64>, ptr %169, align 8
  %171 = icmp ne <4 x i64> %153, %164
  %172 = icmp ne <4 x i64> %158, %167
  %173 = or <4 x i1> %171, %172
  %174 = icmp ne <4 x i64> %162, %170
  %175 = or <4 x i1> %173, %174
  %176 = bitcast <4 x i1> %175 to i4
  %177 = icmp ne i4 %176, 0
  %178 = zext i1 %177 to i64
  %179 = or i64 %146, %178
  br label %205
180:
  %181 = and i64 %96, 4
  %182 = icmp eq i64 %181, 0
  br i1 %182, label %190, label %183
183:
  %184 = load <2 x i64>, ptr %86, align 8
  %185 = inttoptr i64 %92 to ptr
  %186 = load <2 x i64>, ptr %185, align 8
  %187 = icmp ne <2 x i64> %184, %186
  %188 = bitcast <2 x i1> %187 to i2
  %189 = zext i2 %188 to i64
  br label %190
190:
  %191 = phi i64 [ 16, %183 ], [ 0, %180 ]
  %192 = phi i64 [ %189, %183 ], [ 0, %180 ]
  %193 = and i64 %96, 2
  %194 = icmp eq i64 %193, 0
  br i1 %194, label %205, label %195
195:
  %196 = add i64 %191, %85
  %197 = inttoptr i64 %196 to ptr
  %198 = load i64, ptr %197, align 8
  %199 = add i64 %191, %92
  %200 = inttoptr i64 %199 to ptr
  %201 = load i64, ptr %200, align 8
  %202 = icmp ne i64 %198, %201
  %203 = zext i1 %202 to i64
  %204 = or i64 %192, %203
  br label %205
205:
  %206 = phi i64 [ %179, %145 ], [ %204, %195 ], [ %192, %190 ]
  %207 = freeze i64 %206
  %208 = icmp eq i64 %207, 0
  br i1 %208, label %209, label %210
209:
  store i64 -1, ptr %268, align 8
  br label %218
210:
  store i64 %270, ptr %268, align 8
  %211 = icmp sgt i64 %269, 0
  br i1 %211, label %212, label %218
212:
  %213 = shl i64 %270, 3
  %214 = add i64 %213, %62
  %215 = inttoptr i64 %214 to ptr
  %216 = load i64, ptr %215, align 8
  %217 = add nsw i64 %216, 1
  store i64 %217, ptr %215, align 8
  br label %218
218:
  %219 = icmp eq i64 %265, %21
  br i1 %219, label %220, label %263
220:
  %221 = add i64 %56, 264
  %222 = inttoptr i64 %221 to ptr
  %223 = load i64, ptr %222, align 8
  %224 = add nsw i64 %223, 8
  %225 = load i64, ptr %78, align 8
  %226 = icmp slt i64 %225, 1
  br i1 %226, label %229, label %227
227:
  %228 = getelementptr i8, ptr %0, i64 512
  br label %271
229:
  br i1 %82, label %292, label %230
230:
  %231 = getelementptr i8, ptr %0, i64 320
  br label %282
232:
  %233 = load i64, ptr %281, align 8
  %234 = icmp eq i64 %233, 0
  br i1 %234, label %235, label %239
235:
  %236 = load i64, ptr %228, align 8
  %237 = add i64 %236, %275
  %238 = inttoptr i64 %237 to ptr
  store i64 1, ptr %238, align 8
  br label %239
239:
  store i64 %272, ptr %277, align 8
  %240 = load i64, ptr %281, align 8
  %241 = add nsw i64 %240, %272
  %242 = icmp eq i64 %274, %225
  br i1 %242, label %229, label %271
243:
  %244 = load i64, ptr %231, align 8
  %245 = shl i64 %290, 3
  %246 = add i64 %245, %224
  %247 = inttoptr i64 %246 to ptr
  %248 = load i64, ptr %247, align 8
  %249 = shl i64 %248, 3
  %250 = add i64 %249, %244
  %251 = inttoptr i64 %250 to ptr
  store i64 %284, ptr %251, align 8
  %252 = load i64, ptr %247, align 8
  %253 = add nsw i64 %252, 1
  store i64 %253, ptr %247, align 8
  br label %254
254:
  %255 = icmp sgt i64 %283, 1
  br i1 %255, label %282, label %292
256:
  %257 = phi i64 [ %258, %256 ], [ 0, %76 ]
  %258 = add nuw nsw i64 %257, 1
  %259 = shl i64 %257, 3
  %260 = add i64 %259, %62
  %261 = inttoptr i64 %260 to ptr
  store i64 0, ptr %261, align 8
  %262 = icmp eq i64 %79, %258
  br i1 %262, label %81, label %256
263:
  %264 = phi i64 [ 0, %83 ], [ %265, %218 ]
  %265 = add nuw i64 %264, 1
  %266 = shl i64 %264, 3
  %267 = add i64 %266, %60
  %268 = inttoptr i64 %267 to ptr
  %269 = load i64, ptr %268, align 8
  %270 = add nsw i64 %269, -1
  br i1 %77, label %87, label %210
271:
  %272 = phi i64 [ 0, %227 ], [ %241, %239 ]
  %273 = phi i64 [ 0, %227 ], [ %274, %239 ]
  %274 = add nuw nsw i64 %273, 1
  %275 = shl i64 %273, 3
  %276 = add i64 %275, %224
  %277 = inttoptr i64 %276 to ptr
  %278 = load i64, ptr %277, align 8
  %279 = icmp eq i64 %278, 0
  %280 = add i64 %275, %62
  %281 = inttoptr i64 %280 to ptr
  br i1 %279, label %239, label %232
282:
  %283 = phi i64 [ %21, %230 ], [ %285, %254 ]
  %284 = phi i64 [ 0, %230 ], [ %286, %254 ]
  %285 = add nsw i64 %283, -1
  %286 = add nuw nsw i64 %284, 1
  %287 = shl i64 %284, 3
  %288 = add i64 %287, %60
  %289 = inttoptr i64 %288 to ptr
  %290 = load i64, ptr %289, align 8
  %291 = icmp sgt i64 %290, -1
  br i1 %291, label %243, label %254
292:
  %293 = phi i64 [ 8, %51 ], [ 7, %41 ], [ 6, %34 ], [ 2, %39 ], [ 1, %29 ], [ 1, %3 ], [ 0, %229 ], [ 0, %254 ]
  ret i64 %293
}
define i64 @judge_ids(ptr initializes((368, 376)) %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = getelementptr i8, ptr %0, i64 192
  %6 = load i64, ptr %5, align 8
  %7 = add i64 %6, 32
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = getelementptr i8, ptr %0, i64 368
  store i64 0, ptr %10, align 8
  %11 = add i64 %9, 320
  %12 = inttoptr i64 %11 to ptr
  %13 = load i64, ptr %12, align 8
  %14 = icmp slt i64 %13, 1
  br i1 %14, label %163, label %15
15:
  %16 = add i64 %9, 336
  %17 = inttoptr i64 %16 to ptr
  %18 = getelementptr i8, ptr %0, i64 232
  %19 = getelementptr i8, ptr %0, i64 240
  br label %185
20:
  %21 = load i64, ptr %18, align 8
  %22 = add nuw nsw i64 %196, -7046029254386353131
  %23 = lshr i64 %22, 32
  %24 = xor i64 %23, %22
  %25 = mul i64 %24, -2960836687051489901
  %26 = lshr i64 %25, 32
  %27 = xor i64 %26, %25
  %28 = mul i64 %27, -2960836687051489901
  %29 = lshr i64 %28, 32
  %30 = xor i64 %29, %28
  %31 = shl i64 %30, 4
  %32 = and i64 %31, 524272
  %33 = add nsw i64 %21, %32
  %34 = inttoptr i64 %33 to ptr
  %35 = load i64, ptr %34, align 8
  %36 = icmp eq i64 %35, %196
  br i1 %36, label %37, label %41
37:
  %38 = add i64 %33, 8
  %39 = inttoptr i64 %38 to ptr
  %40 = load i64, ptr %39, align 8
  br label %199
41:
  store i64 %196, ptr %34, align 8
  %42 = load i64, ptr %5, align 8
  %43 = load i64, ptr %19, align 8
  %44 = inttoptr i64 %43 to ptr
  store i64 %196, ptr %44, align 8
  %45 = add i64 %43, 8
  %46 = inttoptr i64 %45 to ptr
  store i64 0, ptr %46, align 8
  %47 = add i64 %42, 32
  %48 = inttoptr i64 %47 to ptr
  br label %49
49:
  %50 = phi i64 [ 0, %41 ], [ %129, %128 ]
  %51 = phi i64 [ 1, %41 ], [ %130, %128 ]
  %52 = add nsw i64 %51, -1
  %53 = shl i64 %52, 4
  %54 = add i64 %53, %43
  %55 = inttoptr i64 %54 to ptr
  %56 = load i64, ptr %55, align 8
  %57 = add i64 %53, %45
  %58 = inttoptr i64 %57 to ptr
  %59 = load i64, ptr %58, align 8
  %60 = and i64 %56, 3
  %61 = icmp eq i64 %60, 0
  br i1 %61, label %75, label %62
62:
  %63 = add i64 %59, -7046029254386353131
  %64 = add i64 %63, %56
  %65 = lshr i64 %64, 32
  %66 = xor i64 %65, %64
  %67 = mul i64 %66, -2960836687051489901
  %68 = lshr i64 %67, 32
  %69 = xor i64 %68, %67
  %70 = mul i64 %69, -2960836687051489901
  %71 = lshr i64 %70, 32
  %72 = xor i64 %71, %70
  %73 = add nsw i64 %72, %50
  %74 = icmp eq i64 %52, 0
  br i1 %74, label %159, label %128
75:
  %76 = and i64 %56, 4
  %77 = add nuw nsw i64 %76, -7046029254386353131
  %78 = add i64 %77, %59
  %79 = lshr i64 %78, 32
  %80 = xor i64 %79, %78
  %81 = mul i64 %80, -2960836687051489901
  %82 = lshr i64 %81, 32
  %83 = xor i64 %82, %81
  %84 = mul i64 %83, -2960836687051489901
  %85 = lshr i64 %84, 32
  %86 = xor i64 %85, %84
  %87 = add nsw i64 %86, %50
  %88 = icmp eq i64 %76, 0
  %89 = load i64, ptr %48, align 8
  %90 = shl nsw i64 %56, 1
  br i1 %88, label %112, label %91
91:
  %92 = add nsw i64 %89, %90
  %93 = inttoptr i64 %92 to ptr
  %94 = load i32, ptr %93, align 4
  %95 = and i32 %94, 1
  %96 = icmp eq i32 %95, 0
  br i1 %96, label %97, label %112
97:
  %98 = add i64 %92, 4
  %99 = inttoptr i64 %98 to ptr
  %100 = load i32, ptr %99, align 4
  %101 = zext i32 %100 to i64
  store i64 %101, ptr %55, align 8
  %102 = add i64 %59, -7046029254386353130
  %103 = lshr i64 %102, 32
  %104 = xor i64 %103, %102
  %105 = mul i64 %104, -2960836687051489901
  %106 = lshr i64 %105, 32
  %107 = xor i64 %106, %105
  %108 = mul i64 %107, -2960836687051489901
  %109 = lshr i64 %108, 32
  %110 = xor i64 %109, %108
  store i64 %110, ptr %58, align 8
  %111 = load i64, ptr %48, align 8
  br label %112
112:
  %113 = phi i64 [ %111, %97 ], [ %89, %91 ], [ %89, %75 ]
  %114 = phi i64 [ %51, %97 ], [ %52, %91 ], [ %52, %75 ]
  %115 = add nsw i64 %113, %90
  %116 = inttoptr i64 %115 to ptr
  %117 = load i32, ptr %116, align 4
  %118 = lshr i32 %117, 1
  %119 = zext nneg i32 %118 to i64
  %120 = sub nsw i64 4096, %114
  %121 = tail call i64 @llvm.smin.i64(i64 %120, i64 %119)
  %122 = icmp slt i64 %121, 1
  br i1 %122, label %125, label %123
123:
  %124 = add i64 %90, 8
  br label %131
125:
  %126 = phi i64 [ %114, %112 ], [ %157, %131 ]
  %127 = icmp eq i64 %126, 0
  br i1 %127, label %159, label %128
128:
  %129 = phi i64 [ %87, %125 ], [ %73, %62 ]
  %130 = phi i64 [ %126, %125 ], [ %52, %62 ]
  br label %49
131:
  %132 = phi i64 [ %114, %123 ], [ %157, %131 ]
  %133 = phi i64 [ 0, %123 ], [ %134, %131 ]
  %134 = add nuw nsw i64 %133, 1
  %135 = shl i64 %132, 4
  %136 = load i64, ptr %48, align 8
  %137 = shl i64 %133, 2
  %138 = add i64 %124, %137
  %139 = add i64 %138, %136
  %140 = inttoptr i64 %139 to ptr
  %141 = load i32, ptr %140, align 4
  %142 = zext i32 %141 to i64
  %143 = add i64 %135, %43
  %144 = inttoptr i64 %143 to ptr
  store i64 %142, ptr %144, align 8
  %145 = sub nsw i64 %59, %133
  %146 = add i64 %145, -7046029254386353131
  %147 = lshr i64 %146, 32
  %148 = xor i64 %147, %146
  %149 = mul i64 %148, -2960836687051489901
  %150 = lshr i64 %149, 32
  %151 = xor i64 %150, %149
  %152 = mul i64 %151, -2960836687051489901
  %153 = lshr i64 %152, 32
  %154 = xor i64 %153, %152
  %155 = add i64 %135, %45
  %156 = inttoptr i64 %155 to ptr
  store i64 %154, ptr %156, align 8
  %157 = add nsw i64 %132, 1
  %158 = icmp eq i64 %134, %121
  br i1 %158, label %125, label %131
159:
  %160 = phi i64 [ %87, %125 ], [ %73, %62 ]
  %161 = add i64 %33, 8
  %162 = inttoptr i64 %161 to ptr
  store i64 %160, ptr %162, align 8
  br label %199
163:
  %164 = add i64 %6, 296
  %165 = inttoptr i64 %164 to ptr
  store i64 0, ptr %165, align 8
  %166 = getelementptr i8, ptr %0, i64 208
  %167 = load i64, ptr %166, align 8
  %168 = getelementptr i8, ptr %0, i64 216
  %169 = load i64, ptr %168, align 8
  %170 = inttoptr i64 %167 to ptr
  %171 = tail call i64 %170(i64 %2, i64 0, i64 1, i64 %169)
  %172 = load i64, ptr %8, align 8
  %173 = add i64 %172, 64
  %174 = inttoptr i64 %173 to ptr
  %175 = load i64, ptr %174, align 8
  %176 = icmp eq i64 %175, 0
  br i1 %176, label %177, label %212
177:
  %178 = add i64 %172, 144
  %179 = inttoptr i64 %178 to ptr
  %180 = load i64, ptr %179, align 8
  %181 = icmp eq i64 %180, 0
  br i1 %181, label %182, label %212
182:
  %183 = icmp eq i64 %171, 0
  %184 = select i1 %183, i64 0, i64 5
  br label %212
185:
  %186 = phi i64 [ 0, %15 ], [ %210, %199 ]
  %187 = phi i64 [ 0, %15 ], [ %188, %199 ]
  %188 = add nuw nsw i64 %187, 1
  %189 = shl i64 %187, 2
  %190 = load i64, ptr %17, align 8
  %191 = shl nsw i64 %190, 3
  %192 = add i64 %189, %2
  %193 = add i64 %192, %191
  %194 = inttoptr i64 %193 to ptr
  %195 = load i32, ptr %194, align 4
  %196 = zext i32 %195 to i64
  %197 = and i64 %196, 3
  %198 = icmp eq i64 %197, 0
  br i1 %198, label %20, label %199
199:
  %200 = phi i64 [ %196, %185 ], [ %40, %37 ], [ %160, %159 ]
  %201 = add i64 %186, -7046029254386353131
  %202 = add i64 %201, %200
  %203 = lshr i64 %202, 32
  %204 = xor i64 %203, %202
  %205 = mul i64 %204, -2960836687051489901
  %206 = lshr i64 %205, 32
  %207 = xor i64 %206, %205
  %208 = mul i64 %207, -2960836687051489901
  %209 = lshr i64 %208, 32
  %210 = xor i64 %209, %208
  store i64 %210, ptr %10, align 8
  %211 = icmp eq i64 %188, %13
  br i1 %211, label %163, label %185
212:
  %213 = phi i64 [ %184, %182 ], [ 1, %177 ], [ 1, %163 ]
  ret i64 %213
}
declare i64 @llvm.cttz.i64(i64, i1 immarg)
define internal fastcc void @0(ptr noalias nonnull writeonly %0, ptr readonly %1, i64 %2, i64 %3, i64 %4, i64 %5) nounwind {
  %7 = getelementptr i8, ptr %1, i64 192
  %8 = and i64 %5, 3
  %9 = icmp eq i64 %8, 0
  br i1 %9, label %12, label %10
10:
  %11 = icmp eq i64 %2, 4096
  br i1 %11, label %58, label %60
12:
  %13 = load i64, ptr %7, align 8
  %14 = and i64 %5, 4
  %15 = icmp eq i64 %14, 0
  %16 = add i64 %13, 32
  %17 = inttoptr i64 %16 to ptr
  br i1 %15, label %18, label %20
18:
  %19 = shl nuw nsw i64 %5, 1
  br label %28
20:
  %21 = load i64, ptr %17, align 8
  %22 = shl nuw nsw i64 %5, 1
  %23 = add nsw i64 %21, %22
  %24 = inttoptr i64 %23 to ptr
  %25 = load i32, ptr %24, align 4
  %26 = and i32 %25, 1
  %27 = icmp eq i32 %26, 0
  br label %28
28:
  %29 = phi i64 [ %19, %18 ], [ %22, %20 ]
  %30 = phi i1 [ false, %18 ], [ %27, %20 ]
  %31 = load i64, ptr %17, align 8
  %32 = add nsw i64 %31, %29
  %33 = inttoptr i64 %32 to ptr
  %34 = load i32, ptr %33, align 4
  %35 = lshr i32 %34, 1
  %36 = icmp eq i32 %35, 0
  br i1 %36, label %58, label %37
37:
  %38 = zext nneg i32 %35 to i64
  %39 = add nuw nsw i64 %29, 8
  %40 = getelementptr i8, ptr %1, i64 232
  %41 = getelementptr i8, ptr %1, i64 240
  %42 = add i64 %4, -7046029254386353131
  %43 = or disjoint i64 %29, 4
  %44 = getelementptr i8, ptr %1, i64 336
  br label %81
45:
  %46 = phi i64 [ %421, %410 ], [ %249, %239 ]
  %47 = icmp eq i64 %82, 4096
  br i1 %47, label %422, label %48
48:
  %49 = load i64, ptr %44, align 8
  %50 = shl i64 %82, 4
  %51 = add i64 %49, %50
  %52 = inttoptr i64 %51 to ptr
  store i64 %3, ptr %52, align 8
  %53 = load i64, ptr %44, align 8
  %54 = or disjoint i64 %50, 8
  %55 = add i64 %54, %53
  %56 = inttoptr i64 %55 to ptr
  store i64 %46, ptr %56, align 8
  %57 = add nsw i64 %82, 1
  br label %422
58:
  %59 = phi i64 [ 4096, %10 ], [ %80, %60 ], [ %2, %28 ], [ %423, %422 ]
  store i64 %59, ptr %0, align 8
  ret void
60:
  %61 = add i64 %4, -7046029254386353131
  %62 = add i64 %61, %5
  %63 = lshr i64 %62, 32
  %64 = xor i64 %63, %62
  %65 = mul i64 %64, -2960836687051489901
  %66 = lshr i64 %65, 32
  %67 = xor i64 %66, %65
  %68 = mul i64 %67, -2960836687051489901
  %69 = lshr i64 %68, 32
  %70 = xor i64 %69, %68
  %71 = getelementptr i8, ptr %1, i64 336
  %72 = load i64, ptr %71, align 8
  %73 = shl i64 %2, 4
  %74 = add i64 %72, %73
  %75 = inttoptr i64 %74 to ptr
  store i64 %3, ptr %75, align 8
  %76 = load i64, ptr %71, align 8
  %77 = or disjoint i64 %73, 8
  %78 = add i64 %77, %76
  %79 = inttoptr i64 %78 to ptr
  store i64 %70, ptr %79, align 8
  %80 = add nsw i64 %2, 1
  br label %58
81:
  %82 = phi i64 [ %2, %37 ], [ %423, %422 ]
  %83 = phi i64 [ 0, %37 ], [ %84, %422 ]
  %84 = add nuw nsw i64 %83, 1
  %85 = shl i64 %83, 2
  %86 = load i64, ptr %17, align 8
  %87 = add nuw nsw i64 %39, %85
  %88 = add i64 %87, %86
  %89 = inttoptr i64 %88 to ptr
  %90 = load i32, ptr %89, align 4
  %91 = zext i32 %90 to i64
  %92 = and i64 %91, 3
  %93 = icmp eq i64 %92, 0
  br i1 %93, label %94, label %239
94:
  %95 = load i64, ptr %40, align 8
  %96 = add nuw nsw i64 %91, -7046029254386353131
  %97 = lshr i64 %96, 32
  %98 = xor i64 %97, %96
  %99 = mul i64 %98, -2960836687051489901
  %100 = lshr i64 %99, 32
  %101 = xor i64 %100, %99
  %102 = mul i64 %101, -2960836687051489901
  %103 = lshr i64 %102, 32
  %104 = xor i64 %103, %102
  %105 = shl i64 %104, 4
  %106 = and i64 %105, 524272
  %107 = add nsw i64 %95, %106
  %108 = inttoptr i64 %107 to ptr
  %109 = load i64, ptr %108, align 8
  %110 = icmp eq i64 %109, %91
  br i1 %110, label %111, label %114
111:
  %112 = add i64 %107, 8
  %113 = inttoptr i64 %112 to ptr
  br label %232
114:
  store i64 %91, ptr %108, align 8
  %115 = load i64, ptr %7, align 8
  %116 = load i64, ptr %41, align 8
  %117 = inttoptr i64 %116 to ptr
  store i64 %91, ptr %117, align 8
  %118 = add i64 %116, 8
  %119 = inttoptr i64 %118 to ptr
  store i64 0, ptr %119, align 8
  %120 = add i64 %115, 32
  %121 = inttoptr i64 %120 to ptr
  br label %122
122:
  %123 = phi i64 [ 1, %114 ], [ %202, %201 ]
  %124 = phi i64 [ 0, %114 ], [ %203, %201 ]
  %125 = add nsw i64 %123, -1
  %126 = shl i64 %125, 4
  %127 = add i64 %126, %116
  %128 = inttoptr i64 %127 to ptr
  %129 = load i64, ptr %128, align 8
  %130 = add i64 %118, %126
  %131 = inttoptr i64 %130 to ptr
  %132 = load i64, ptr %131, align 8
  %133 = and i64 %129, 3
  %134 = icmp eq i64 %133, 0
  br i1 %134, label %148, label %135
135:
  %136 = add i64 %132, -7046029254386353131
  %137 = add i64 %136, %129
  %138 = lshr i64 %137, 32
  %139 = xor i64 %138, %137
  %140 = mul i64 %139, -2960836687051489901
  %141 = lshr i64 %140, 32
  %142 = xor i64 %141, %140
  %143 = mul i64 %142, -2960836687051489901
  %144 = lshr i64 %143, 32
  %145 = xor i64 %144, %143
  %146 = add nsw i64 %145, %124
  %147 = icmp eq i64 %125, 0
  br i1 %147, label %235, label %201
148:
  %149 = and i64 %129, 4
  %150 = add nuw nsw i64 %149, -7046029254386353131
  %151 = add i64 %150, %132
  %152 = lshr i64 %151, 32
  %153 = xor i64 %152, %151
  %154 = mul i64 %153, -2960836687051489901
  %155 = lshr i64 %154, 32
  %156 = xor i64 %155, %154
  %157 = mul i64 %156, -2960836687051489901
  %158 = lshr i64 %157, 32
  %159 = xor i64 %158, %157
  %160 = add nsw i64 %159, %124
  %161 = icmp eq i64 %149, 0
  %162 = load i64, ptr %121, align 8
  %163 = shl nsw i64 %129, 1
  br i1 %161, label %185, label %164
164:
  %165 = add nsw i64 %162, %163
  %166 = inttoptr i64 %165 to ptr
  %167 = load i32, ptr %166, align 4
  %168 = and i32 %167, 1
  %169 = icmp eq i32 %168, 0
  br i1 %169, label %170, label %185
170:
  %171 = add i64 %165, 4
  %172 = inttoptr i64 %171 to ptr
  %173 = load i32, ptr %172, align 4
  %174 = zext i32 %173 to i64
  store i64 %174, ptr %128, align 8
  %175 = add i64 %132, -7046029254386353130
  %176 = lshr i64 %175, 32
  %177 = xor i64 %176, %175
  %178 = mul i64 %177, -2960836687051489901
  %179 = lshr i64 %178, 32
  %180 = xor i64 %179, %178
  %181 = mul i64 %180, -2960836687051489901
  %182 = lshr i64 %181, 32
  %183 = xor i64 %182, %181
  store i64 %183, ptr %131, align 8
  %184 = load i64, ptr %121, align 8
  br label %185
185:
  %186 = phi i64 [ %184, %170 ], [ %162, %164 ], [ %162, %148 ]
  %187 = phi i64 [ %123, %170 ], [ %125, %164 ], [ %125, %148 ]
  %188 = add nsw i64 %186, %163
  %189 = inttoptr i64 %188 to ptr
  %190 = load i32, ptr %189, align 4
  %191 = lshr i32 %190, 1
  %192 = zext nneg i32 %191 to i64
  %193 = sub nsw i64 4096, %187
  %194 = tail call i64 @llvm.smin.i64(i64 %193, i64 %192)
  %195 = icmp slt i64 %194, 1
  br i1 %195, label %198, label %196
196:
  %197 = add i64 %163, 8
  br label %204
198:
  %199 = phi i64 [ %187, %185 ], [ %230, %204 ]
  %200 = icmp eq i64 %199, 0
  br i1 %200, label %235, label %201
201:
  %202 = phi i64 [ %199, %198 ], [ %125, %135 ]
  %203 = phi i64 [ %160, %198 ], [ %146, %135 ]
  br label %122
204:
  %205 = phi i64 [ %187, %196 ], [ %230, %204 ]
  %206 = phi i64 [ 0, %196 ], [ %207, %204 ]
  %207 = add nuw nsw i64 %206, 1
  %208 = shl i64 %205, 4
  %209 = load i64, ptr %121, align 8
  %210 = shl i64 %206, 2
  %211 = add i64 %197, %210
  %212 = add i64 %211, %209
  %213 = inttoptr i64 %212 to ptr
  %214 = load i32, ptr %213, align 4
  %215 = zext i32 %214 to i64
  %216 = add i64 %208, %116
  %217 = inttoptr i64 %216 to ptr
  store i64 %215, ptr %217, align 8
  %218 = sub nsw i64 %132, %206
  %219 = add i64 %218, -7046029254386353131
  %220 = lshr i64 %219, 32
  %221 = xor i64 %220, %219
  %222 = mul i64 %221, -2960836687051489901
  %223 = lshr i64 %222, 32
  %224 = xor i64 %223, %222
  %225 = mul i64 %224, -2960836687051489901
  %226 = lshr i64 %225, 32
  %227 = xor i64 %226, %225
  %228 = add i64 %118, %208
  %229 = inttoptr i64 %228 to ptr
  store i64 %227, ptr %229, align 8
  %230 = add nsw i64 %205, 1
  %231 = icmp eq i64 %207, %194
  br i1 %231, label %198, label %204
232:
  %233 = phi ptr [ %113, %111 ], [ %238, %235 ]
  %234 = load i64, ptr %233, align 8
  br label %239
235:
  %236 = phi i64 [ %160, %198 ], [ %146, %135 ]
  %237 = add i64 %107, 8
  %238 = inttoptr i64 %237 to ptr
  store i64 %236, ptr %238, align 8
  br label %232
239:
  %240 = phi i64 [ %234, %232 ], [ %91, %81 ]
  %241 = add i64 %42, %240
  %242 = lshr i64 %241, 32
  %243 = xor i64 %242, %241
  %244 = mul i64 %243, -2960836687051489901
  %245 = lshr i64 %244, 32
  %246 = xor i64 %245, %244
  %247 = mul i64 %246, -2960836687051489901
  %248 = lshr i64 %247, 32
  %249 = xor i64 %248, %247
  br i1 %30, label %250, label %45
250:
  %251 = load i64, ptr %17, align 8
  %252 = add i64 %43, %251
  %253 = inttoptr i64 %252 to ptr
  %254 = load i32, ptr %253, align 4
  %255 = zext i32 %254 to i64
  %256 = shl nuw nsw i64 %255, 1
  %257 = add nuw nsw i64 %85, 8
  %258 = add i64 %257, %251
  %259 = add i64 %258, %256
  %260 = inttoptr i64 %259 to ptr
  %261 = load i32, ptr %260, align 4
  %262 = zext i32 %261 to i64
  %263 = and i64 %262, 3
  %264 = icmp eq i64 %263, 0
  br i1 %264, label %265, label %410
265:
  %266 = load i64, ptr %40, align 8
  %267 = add nuw nsw i64 %262, -7046029254386353131
  %268 = lshr i64 %267, 32
  %269 = xor i64 %268, %267
  %270 = mul i64 %269, -2960836687051489901
  %271 = lshr i64 %270, 32
  %272 = xor i64 %271, %270
  %273 = mul i64 %272, -2960836687051489901
  %274 = lshr i64 %273, 32
  %275 = xor i64 %274, %273
  %276 = shl i64 %275, 4
  %277 = and i64 %276, 524272
  %278 = add nsw i64 %266, %277
  %279 = inttoptr i64 %278 to ptr
  %280 = load i64, ptr %279, align 8
  %281 = icmp eq i64 %280, %262
  br i1 %281, label %282, label %285
282:
  %283 = add i64 %278, 8
  %284 = inttoptr i64 %283 to ptr
  br label %403
285:
  store i64 %262, ptr %279, align 8
  %286 = load i64, ptr %7, align 8
  %287 = load i64, ptr %41, align 8
  %288 = inttoptr i64 %287 to ptr
  store i64 %262, ptr %288, align 8
  %289 = add i64 %287, 8
  %290 = inttoptr i64 %289 to ptr
  store i64 0, ptr %290, align 8
  %291 = add i64 %286, 32
  %292 = inttoptr i64 %291 to ptr
  br label %293
293:
  %294 = phi i64 [ 0, %285 ], [ %373, %372 ]
  %295 = phi i64 [ 1, %285 ], [ %374, %372 ]
  %296 = add nsw i64 %295, -1
  %297 = shl i64 %296, 4
  %298 = add i64 %297, %287
  %299 = inttoptr i64 %298 to ptr
  %300 = load i64, ptr %299, align 8
  %301 = add i64 %289, %297
  %302 = inttoptr i64 %301 to ptr
  %303 = load i64, ptr %302, align 8
  %304 = and i64 %300, 3
  %305 = icmp eq i64 %304, 0
  br i1 %305, label %319, label %306
306:
  %307 = add i64 %303, -7046029254386353131
  %308 = add i64 %307, %300
  %309 = lshr i64 %308, 32
  %310 = xor i64 %309, %308
  %311 = mul i64 %310, -2960836687051489901
  %312 = lshr i64 %311, 32
  %313 = xor i64 %312, %311
  %314 = mul i64 %313, -2960836687051489901
  %315 = lshr i64 %314, 32
  %316 = xor i64 %315, %314
  %317 = add nsw i64 %316, %294
  %318 = icmp eq i64 %296, 0
  br i1 %318, label %406, label %372
319:
  %320 = and i64 %300, 4
  %321 = add nuw nsw i64 %320, -7046029254386353131
  %322 = add i64 %321, %303
  %323 = lshr i64 %322, 32
  %324 = xor i64 %323, %322
  %325 = mul i64 %324, -2960836687051489901
  %326 = lshr i64 %325, 32
  %327 = xor i64 %326, %325
  %328 = mul i64 %327, -2960836687051489901
  %329 = lshr i64 %328, 32
  %330 = xor i64 %329, %328
  %331 = add nsw i64 %330, %294
  %332 = icmp eq i64 %320, 0
  %333 = load i64, ptr %292, align 8
  %334 = shl nsw i64 %300, 1
  br i1 %332, label %356, label %335
335:
  %336 = add nsw i64 %333, %334
  %337 = inttoptr i64 %336 to ptr
  %338 = load i32, ptr %337, align 4
  %339 = and i32 %338, 1
  %340 = icmp eq i32 %339, 0
  br i1 %340, label %341, label %356
341:
  %342 = add i64 %336, 4
  %343 = inttoptr i64 %342 to ptr
  %344 = load i32, ptr %343, align 4
  %345 = zext i32 %344 to i64
  store i64 %345, ptr %299, align 8
  %346 = add i64 %303, -7046029254386353130
  %347 = lshr i64 %346, 32
  %348 = xor i64 %347, %346
  %349 = mul i64 %348, -2960836687051489901
  %350 = lshr i64 %349, 32
  %351 = xor i64 %350, %349
  %352 = mul i64 %351, -2960836687051489901
  %353 = lshr i64 %352, 32
  %354 = xor i64 %353, %352
  store i64 %354, ptr %302, align 8
  %355 = load i64, ptr %292, align 8
  br label %356
356:
  %357 = phi i64 [ %355, %341 ], [ %333, %335 ], [ %333, %319 ]
  %358 = phi i64 [ %295, %341 ], [ %296, %335 ], [ %296, %319 ]
  %359 = add nsw i64 %357, %334
  %360 = inttoptr i64 %359 to ptr
  %361 = load i32, ptr %360, align 4
  %362 = lshr i32 %361, 1
  %363 = zext nneg i32 %362 to i64
  %364 = sub nsw i64 4096, %358
  %365 = tail call i64 @llvm.smin.i64(i64 %364, i64 %363)
  %366 = icmp slt i64 %365, 1
  br i1 %366, label %369, label %367
367:
  %368 = add i64 %334, 8
  br label %375
369:
  %370 = phi i64 [ %358, %356 ], [ %401, %375 ]
  %371 = icmp eq i64 %370, 0
  br i1 %371, label %406, label %372
372:
  %373 = phi i64 [ %331, %369 ], [ %317, %306 ]
  %374 = phi i64 [ %370, %369 ], [ %296, %306 ]
  br label %293
375:
  %376 = phi i64 [ %358, %367 ], [ %401, %375 ]
  %377 = phi i64 [ 0, %367 ], [ %378, %375 ]
  %378 = add nuw nsw i64 %377, 1
  %379 = shl i64 %376, 4
  %380 = load i64, ptr %292, align 8
  %381 = shl i64 %377, 2
  %382 = add i64 %368, %381
  %383 = add i64 %382, %380
  %384 = inttoptr i64 %383 to ptr
  %385 = load i32, ptr %384, align 4
  %386 = zext i32 %385 to i64
  %387 = add i64 %379, %287
  %388 = inttoptr i64 %387 to ptr
  store i64 %386, ptr %388, align 8
  %389 = sub nsw i64 %303, %377
  %390 = add i64 %389, -7046029254386353131
  %391 = lshr i64 %390, 32
  %392 = xor i64 %391, %390
  %393 = mul i64 %392, -2960836687051489901
  %394 = lshr i64 %393, 32
  %395 = xor i64 %394, %393
  %396 = mul i64 %395, -2960836687051489901
  %397 = lshr i64 %396, 32
  %398 = xor i64 %397, %396
  %399 = add i64 %289, %379
  %400 = inttoptr i64 %399 to ptr
  store i64 %398, ptr %400, align 8
  %401 = add nsw i64 %376, 1
  %402 = icmp eq i64 %378, %365
  br i1 %402, label %369, label %375
403:
  %404 = phi ptr [ %284, %282 ], [ %409, %406 ]
  %405 = load i64, ptr %404, align 8
  br label %410
406:
  %407 = phi i64 [ %331, %369 ], [ %317, %306 ]
  %408 = add i64 %278, 8
  %409 = inttoptr i64 %408 to ptr
  store i64 %407, ptr %409, align 8
  br label %403
410:
  %411 = phi i64 [ %405, %403 ], [ %262, %250 ]
  %412 = add i64 %249, -7046029254386353131
  %413 = add i64 %412, %411
  %414 = lshr i64 %413, 32
  %415 = xor i64 %414, %413
  %416 = mul i64 %415, -2960836687051489901
  %417 = lshr i64 %416, 32
  %418 = xor i64 %417, %416
  %419 = mul i64 %418, -2960836687051489901
  %420 = lshr i64 %419, 32
  %421 = xor i64 %420, %419
  br label %45
422:
  %423 = phi i64 [ %57, %48 ], [ 4096, %45 ]
  %424 = icmp eq i64 %84, %38
  br i1 %424, label %58, label %81
}
define i64 @describe_ids(ptr readonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = alloca i64, align 8
  %7 = getelementptr i8, ptr %0, i64 192
  %8 = load i64, ptr %7, align 8
  %9 = add i64 %8, 32
  %10 = inttoptr i64 %9 to ptr
  %11 = load i64, ptr %10, align 8
  %12 = add i64 %11, 336
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = shl nsw i64 %14, 3
  %16 = add nsw i64 %15, %2
  %17 = icmp eq i64 %3, 0
  br i1 %17, label %198, label %18
18:
  %19 = getelementptr i8, ptr %0, i64 96
  %20 = getelementptr i8, ptr %0, i64 88
  %21 = getelementptr i8, ptr %0, i64 80
  br label %22
22:
  %23 = phi i64 [ %27, %56 ], [ %3, %18 ]
  %24 = phi i64 [ %57, %56 ], [ 0, %18 ]
  %25 = tail call i64 @llvm.cttz.i64(i64 %23, i1 true)
  %26 = add nsw i64 %23, -1
  %27 = and i64 %26, %23
  %28 = shl nuw nsw i64 %25, 4
  %29 = load i64, ptr %19, align 8
  %30 = shl nuw nsw i64 %25, 3
  %31 = add i64 %29, %30
  %32 = inttoptr i64 %31 to ptr
  %33 = load i64, ptr %32, align 8
  %34 = add i64 %31, 8
  %35 = inttoptr i64 %34 to ptr
  %36 = load i64, ptr %35, align 8
  %37 = sub i64 %36, %33
  %38 = icmp slt i64 %37, 1
  br i1 %38, label %56, label %62
39:
  store i64 0, ptr %5, align 8
  call fastcc void @0(ptr %5, ptr readonly %0, i64 %63, i64 %28, i64 %79, i64 %126)
  %40 = load i64, ptr %5, align 8
  br label %59
41:
  %42 = shl nuw nsw i64 %126, 1
  %43 = load i64, ptr %10, align 8
  %44 = add nsw i64 %43, %42
  %45 = inttoptr i64 %44 to ptr
  %46 = load i32, ptr %45, align 4
  %47 = lshr i32 %46, 1
  %48 = icmp eq i32 %47, 0
  br i1 %48, label %59, label %49
49:
  %50 = zext nneg i32 %47 to i64
  %51 = add nuw nsw i64 %42, 8
  %52 = add nsw i64 %125, 1
  %53 = shl i64 %52, 3
  %54 = add i64 %53, %70
  %55 = inttoptr i64 %54 to ptr
  br label %135
56:
  %57 = phi i64 [ %24, %22 ], [ %60, %59 ]
  %58 = icmp eq i64 %27, 0
  br i1 %58, label %198, label %22
59:
  %60 = phi i64 [ %40, %39 ], [ %63, %41 ], [ %188, %185 ]
  %61 = icmp sgt i64 %64, 1
  br i1 %61, label %62, label %56
62:
  %63 = phi i64 [ %60, %59 ], [ %24, %22 ]
  %64 = phi i64 [ %66, %59 ], [ %37, %22 ]
  %65 = phi i64 [ %67, %59 ], [ %33, %22 ]
  %66 = add nsw i64 %64, -1
  %67 = add i64 %65, 1
  %68 = load i64, ptr %20, align 8
  %69 = mul nsw i64 %65, 48
  %70 = add nsw i64 %68, %69
  %71 = add i64 %65, -7046029254386353131
  %72 = lshr i64 %71, 32
  %73 = xor i64 %72, %71
  %74 = mul i64 %73, -2960836687051489901
  %75 = lshr i64 %74, 32
  %76 = xor i64 %75, %74
  %77 = mul i64 %76, -2960836687051489901
  %78 = lshr i64 %77, 32
  %79 = xor i64 %78, %77
  %80 = inttoptr i64 %70 to ptr
  %81 = load i64, ptr %80, align 8
  %82 = shl i64 %81, 2
  %83 = add i64 %16, %82
  %84 = inttoptr i64 %83 to ptr
  %85 = load i32, ptr %84, align 4
  %86 = zext i32 %85 to i64
  %87 = add i64 %70, 8
  %88 = inttoptr i64 %87 to ptr
  %89 = load i64, ptr %88, align 8
  %90 = icmp sgt i64 %89, -1
  br i1 %90, label %91, label %124
91:
  %92 = phi i64 [ %118, %116 ], [ 1, %62 ]
  %93 = phi i64 [ %117, %116 ], [ %86, %62 ]
  %94 = and i64 %93, 7
  %95 = icmp eq i64 %94, 4
  br i1 %95, label %96, label %116
96:
  %97 = shl i64 %92, 3
  %98 = add i64 %97, %70
  %99 = inttoptr i64 %98 to ptr
  %100 = load i64, ptr %99, align 8
  %101 = load i64, ptr %10, align 8
  %102 = shl nuw nsw i64 %93, 1
  %103 = add nsw i64 %101, %102
  %104 = inttoptr i64 %103 to ptr
  %105 = load i32, ptr %104, align 4
  %106 = lshr i32 %105, 1
  %107 = zext nneg i32 %106 to i64
  %108 = icmp slt i64 %100, %107
  br i1 %108, label %109, label %116
109:
  %110 = shl i64 %100, 2
  %111 = add i64 %110, 8
  %112 = add i64 %111, %103
  %113 = inttoptr i64 %112 to ptr
  %114 = load i32, ptr %113, align 4
  %115 = zext i32 %114 to i64
  br label %116
116:
  %117 = phi i64 [ %115, %109 ], [ %93, %96 ], [ %93, %91 ]
  %118 = add nuw nsw i64 %92, 1
  %119 = shl i64 %118, 3
  %120 = add i64 %119, %70
  %121 = inttoptr i64 %120 to ptr
  %122 = load i64, ptr %121, align 8
  %123 = icmp sgt i64 %122, -1
  br i1 %123, label %91, label %124
124:
  %125 = phi i64 [ 1, %62 ], [ %118, %116 ]
  %126 = phi i64 [ %86, %62 ], [ %117, %116 ]
  %127 = shl i64 %125, 3
  %128 = add i64 %127, %70
  %129 = inttoptr i64 %128 to ptr
  %130 = load i64, ptr %129, align 8
  %131 = icmp ne i64 %130, -2
  %132 = and i64 %126, 7
  %133 = icmp eq i64 %132, 4
  %134 = select i1 %131, i1 %133, i1 false
  br i1 %134, label %41, label %39
135:
  %136 = phi i64 [ %63, %49 ], [ %188, %185 ]
  %137 = phi i64 [ 0, %49 ], [ %138, %185 ]
  %138 = add nuw nsw i64 %137, 1
  %139 = load i64, ptr %10, align 8
  %140 = shl i64 %137, 2
  %141 = add nuw nsw i64 %51, %140
  %142 = add i64 %141, %139
  %143 = inttoptr i64 %142 to ptr
  %144 = load i32, ptr %143, align 4
  %145 = zext i32 %144 to i64
  %146 = load i64, ptr %55, align 8
  %147 = icmp sgt i64 %146, -1
  br i1 %147, label %148, label %180
148:
  %149 = phi i64 [ %174, %172 ], [ %52, %135 ]
  %150 = phi i64 [ %173, %172 ], [ %145, %135 ]
  %151 = and i64 %150, 7
  %152 = icmp eq i64 %151, 4
  br i1 %152, label %153, label %172
153:
  %154 = shl i64 %149, 3
  %155 = add i64 %154, %70
  %156 = inttoptr i64 %155 to ptr
  %157 = load i64, ptr %156, align 8
  %158 = shl nuw nsw i64 %150, 1
  %159 = add nsw i64 %158, %139
  %160 = inttoptr i64 %159 to ptr
  %161 = load i32, ptr %160, align 4
  %162 = lshr i32 %161, 1
  %163 = zext nneg i32 %162 to i64
  %164 = icmp slt i64 %157, %163
  br i1 %164, label %165, label %172
165:
  %166 = add nsw i64 %159, 8
  %167 = shl i64 %157, 2
  %168 = add i64 %166, %167
  %169 = inttoptr i64 %168 to ptr
  %170 = load i32, ptr %169, align 4
  %171 = zext i32 %170 to i64
  br label %172
172:
  %173 = phi i64 [ %171, %165 ], [ %150, %153 ], [ %150, %148 ]
  %174 = add nsw i64 %149, 1
  %175 = shl i64 %174, 3
  %176 = add i64 %175, %70
  %177 = inttoptr i64 %176 to ptr
  %178 = load i64, ptr %177, align 8
  %179 = icmp sgt i64 %178, -1
  br i1 %179, label %148, label %180
180:
  %181 = phi i64 [ %145, %135 ], [ %173, %172 ]
  %182 = load i64, ptr %21, align 8
  %183 = add nsw i64 %182, -1
  %184 = icmp eq i64 %183, 0
  br i1 %184, label %185, label %190
185:
  %186 = phi i64 [ 1, %180 ], [ %197, %190 ]
  %187 = or i64 %186, %28
  store i64 0, ptr %6, align 8
  call fastcc void @0(ptr %6, ptr nonnull readonly %0, i64 %136, i64 %187, i64 %79, i64 %181)
  %188 = load i64, ptr %6, align 8
  %189 = icmp eq i64 %138, %50
  br i1 %189, label %59, label %135
190:
  %191 = srem i64 %137, %183
  %192 = icmp slt i64 %182, 1
  %193 = icmp ne i64 %191, 0
  %194 = and i1 %192, %193
  %195 = select i1 %194, i64 %183, i64 0
  %196 = add nuw i64 %191, 1
  %197 = add i64 %196, %195
  br label %185
198:
  %199 = phi i64 [ 0, %4 ], [ %57, %56 ]
  ret i64 %199
}
define i64 @compare_ids(ptr initializes((328, 336)) %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = getelementptr i8, ptr %0, i64 192
  %6 = load i64, ptr %5, align 8
  %7 = add i64 %6, 32
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = add i64 %9, 336
  %11 = inttoptr i64 %10 to ptr
  %12 = load i64, ptr %11, align 8
  %13 = getelementptr i8, ptr %0, i64 328
  store i64 0, ptr %13, align 8
  %14 = getelementptr i8, ptr %0, i64 72
  %15 = load i64, ptr %14, align 8
  %16 = icmp slt i64 %15, 1
  br i1 %16, label %296, label %17
17:
  %18 = shl nsw i64 %12, 3
  %19 = getelementptr i8, ptr %0, i64 96
  %20 = load i64, ptr %19, align 8
  %21 = add i64 %20, 8
  %22 = getelementptr i8, ptr %0, i64 88
  %23 = add nsw i64 %18, %2
  %24 = add nsw i64 %18, %3
  %25 = getelementptr i8, ptr %0, i64 80
  br label %30
26:
  %27 = phi i64 [ %31, %30 ], [ %294, %288 ]
  %28 = phi i64 [ %32, %30 ], [ %290, %288 ]
  %29 = icmp eq i64 %34, %15
  br i1 %29, label %296, label %30
30:
  %31 = phi i64 [ 0, %17 ], [ %27, %26 ]
  %32 = phi i64 [ 0, %17 ], [ %28, %26 ]
  %33 = phi i64 [ 0, %17 ], [ %34, %26 ]
  %34 = add nuw nsw i64 %33, 1
  %35 = shl i64 %33, 3
  %36 = add i64 %35, %20
  %37 = inttoptr i64 %36 to ptr
  %38 = load i64, ptr %37, align 8
  %39 = add i64 %21, %35
  %40 = inttoptr i64 %39 to ptr
  %41 = load i64, ptr %40, align 8
  %42 = sub i64 %41, %38
  %43 = icmp slt i64 %42, 1
  br i1 %43, label %26, label %44
44:
  %45 = load i64, ptr %22, align 8
  br label %269
46:
  %47 = zext i32 %283 to i64
  %48 = add i64 %277, 8
  %49 = inttoptr i64 %48 to ptr
  %50 = load i64, ptr %49, align 8
  %51 = icmp sgt i64 %50, -1
  br i1 %51, label %54, label %52
52:
  %53 = zext i32 %286 to i64
  br label %154
54:
  %55 = phi i64 [ %81, %79 ], [ 1, %46 ]
  %56 = phi i64 [ %80, %79 ], [ %47, %46 ]
  %57 = and i64 %56, 7
  %58 = icmp eq i64 %57, 4
  br i1 %58, label %59, label %79
59:
  %60 = shl i64 %55, 3
  %61 = add i64 %60, %277
  %62 = inttoptr i64 %61 to ptr
  %63 = load i64, ptr %62, align 8
  %64 = load i64, ptr %8, align 8
  %65 = shl nuw nsw i64 %56, 1
  %66 = add nsw i64 %64, %65
  %67 = inttoptr i64 %66 to ptr
  %68 = load i32, ptr %67, align 4
  %69 = lshr i32 %68, 1
  %70 = zext nneg i32 %69 to i64
  %71 = icmp slt i64 %63, %70
  br i1 %71, label %72, label %79
72:
  %73 = shl i64 %63, 2
  %74 = add i64 %73, 8
  %75 = add i64 %74, %66
  %76 = inttoptr i64 %75 to ptr
  %77 = load i32, ptr %76, align 4
  %78 = zext i32 %77 to i64
  br label %79
79:
  %80 = phi i64 [ %78, %72 ], [ %56, %59 ], [ %56, %54 ]
  %81 = add nuw nsw i64 %55, 1
  %82 = shl i64 %81, 3
  %83 = add i64 %82, %277
  %84 = inttoptr i64 %83 to ptr
  %85 = load i64, ptr %84, align 8
  %86 = icmp sgt i64 %85, -1
  br i1 %86, label %54, label %87
87:
  %88 = zext i32 %286 to i64
  br label %121
89:
  %90 = load i64, ptr %8, align 8
  %91 = shl nuw nsw i64 %155, 1
  %92 = add nsw i64 %90, %91
  %93 = inttoptr i64 %92 to ptr
  %94 = load i32, ptr %93, align 4
  %95 = lshr i32 %94, 1
  %96 = shl nuw nsw i64 %157, 1
  %97 = add nsw i64 %90, %96
  %98 = inttoptr i64 %97 to ptr
  %99 = load i32, ptr %98, align 4
  %100 = lshr i32 %99, 1
  %101 = icmp eq i32 %95, %100
  br i1 %101, label %105, label %102
102:
  %103 = icmp ne i64 %155, %157
  %104 = zext i1 %103 to i64
  br label %288
105:
  %106 = icmp eq i32 %95, 0
  br i1 %106, label %288, label %107
107:
  %108 = zext nneg i32 %95 to i64
  %109 = add nsw i64 %92, 8
  %110 = add nsw i64 %156, 1
  %111 = shl i64 %110, 3
  %112 = add i64 %111, %277
  %113 = inttoptr i64 %112 to ptr
  %114 = load i64, ptr %113, align 8
  %115 = icmp sgt i64 %114, -1
  %116 = add nsw i64 %97, 8
  %117 = load i64, ptr %25, align 8
  %118 = add nsw i64 %117, -1
  %119 = icmp eq i64 %118, 0
  %120 = icmp slt i64 %117, 1
  br label %169
121:
  %122 = phi i64 [ 1, %87 ], [ %148, %146 ]
  %123 = phi i64 [ %88, %87 ], [ %147, %146 ]
  %124 = and i64 %123, 7
  %125 = icmp eq i64 %124, 4
  br i1 %125, label %126, label %146
126:
  %127 = shl i64 %122, 3
  %128 = add i64 %127, %277
  %129 = inttoptr i64 %128 to ptr
  %130 = load i64, ptr %129, align 8
  %131 = load i64, ptr %8, align 8
  %132 = shl nuw nsw i64 %123, 1
  %133 = add nsw i64 %131, %132
  %134 = inttoptr i64 %133 to ptr
  %135 = load i32, ptr %134, align 4
  %136 = lshr i32 %135, 1
  %137 = zext nneg i32 %136 to i64
  %138 = icmp slt i64 %130, %137
  br i1 %138, label %139, label %146
139:
  %140 = shl i64 %130, 2
  %141 = add i64 %140, 8
  %142 = add i64 %141, %133
  %143 = inttoptr i64 %142 to ptr
  %144 = load i32, ptr %143, align 4
  %145 = zext i32 %144 to i64
  br label %146
146:
  %147 = phi i64 [ %145, %139 ], [ %123, %126 ], [ %123, %121 ]
  %148 = add nuw nsw i64 %122, 1
  %149 = shl i64 %148, 3
  %150 = add i64 %149, %277
  %151 = inttoptr i64 %150 to ptr
  %152 = load i64, ptr %151, align 8
  %153 = icmp sgt i64 %152, -1
  br i1 %153, label %121, label %154
154:
  %155 = phi i64 [ %47, %52 ], [ %80, %146 ]
  %156 = phi i64 [ 1, %52 ], [ %81, %146 ]
  %157 = phi i64 [ %53, %52 ], [ %147, %146 ]
  %158 = shl i64 %156, 3
  %159 = add i64 %158, %277
  %160 = inttoptr i64 %159 to ptr
  %161 = load i64, ptr %160, align 8
  %162 = icmp eq i64 %161, -1
  %163 = and i64 %155, 7
  %164 = icmp eq i64 %163, 4
  %165 = select i1 %162, i1 %164, i1 false
  %166 = and i64 %157, 7
  %167 = icmp eq i64 %166, 4
  %168 = select i1 %165, i1 %167, i1 false
  br i1 %168, label %89, label %102
169:
  %170 = phi i64 [ 0, %107 ], [ %260, %257 ]
  %171 = phi i64 [ 0, %107 ], [ %172, %257 ]
  %172 = add nuw nsw i64 %171, 1
  %173 = shl i64 %171, 2
  %174 = add i64 %109, %173
  %175 = inttoptr i64 %174 to ptr
  %176 = load i32, ptr %175, align 4
  %177 = zext i32 %176 to i64
  br i1 %115, label %183, label %178
178:
  %179 = add i64 %173, %116
  %180 = inttoptr i64 %179 to ptr
  %181 = load i32, ptr %180, align 4
  %182 = zext i32 %181 to i64
  br label %252
183:
  %184 = phi i64 [ %209, %207 ], [ %110, %169 ]
  %185 = phi i64 [ %208, %207 ], [ %177, %169 ]
  %186 = and i64 %185, 7
  %187 = icmp eq i64 %186, 4
  br i1 %187, label %188, label %207
188:
  %189 = shl i64 %184, 3
  %190 = add i64 %189, %277
  %191 = inttoptr i64 %190 to ptr
  %192 = load i64, ptr %191, align 8
  %193 = shl nuw nsw i64 %185, 1
  %194 = add nsw i64 %193, %90
  %195 = inttoptr i64 %194 to ptr
  %196 = load i32, ptr %195, align 4
  %197 = lshr i32 %196, 1
  %198 = zext nneg i32 %197 to i64
  %199 = icmp slt i64 %192, %198
  br i1 %199, label %200, label %207
200:
  %201 = add nsw i64 %194, 8
  %202 = shl i64 %192, 2
  %203 = add i64 %201, %202
  %204 = inttoptr i64 %203 to ptr
  %205 = load i32, ptr %204, align 4
  %206 = zext i32 %205 to i64
  br label %207
207:
  %208 = phi i64 [ %206, %200 ], [ %185, %188 ], [ %185, %183 ]
  %209 = add nsw i64 %184, 1
  %210 = shl i64 %209, 3
  %211 = add i64 %210, %277
  %212 = inttoptr i64 %211 to ptr
  %213 = load i64, ptr %212, align 8
  %214 = icmp sgt i64 %213, -1
  br i1 %214, label %183, label %215
215:
  %216 = add i64 %173, %116
  %217 = inttoptr i64 %216 to ptr
  %218 = load i32, ptr %217, align 4
  %219 = zext i32 %218 to i64
  br label %220
220:
  %221 = phi i64 [ %110, %215 ], [ %246, %244 ]
  %222 = phi i64 [ %219, %215 ], [ %245, %244 ]
  %223 = and i64 %222, 7
  %224 = icmp eq i64 %223, 4
  br i1 %224, label %225, label %244
225:
  %226 = shl i64 %221, 3
  %227 = add i64 %226, %277
  %228 = inttoptr i64 %227 to ptr
  %229 = load i64, ptr %228, align 8
  %230 = shl nuw nsw i64 %222, 1
  %231 = add nsw i64 %230, %90
  %232 = inttoptr i64 %231 to ptr
  %233 = load i32, ptr %232, align 4
  %234 = lshr i32 %233, 1
  %235 = zext nneg i32 %234 to i64
  %236 = icmp slt i64 %229, %235
  br i1 %236, label %237, label %244
237:
  %238 = add nsw i64 %231, 8
  %239 = shl i64 %229, 2
  %240 = add i64 %238, %239
  %241 = inttoptr i64 %240 to ptr
  %242 = load i32, ptr %241, align 4
  %243 = zext i32 %242 to i64
  br label %244
244:
  %245 = phi i64 [ %243, %237 ], [ %222, %225 ], [ %222, %220 ]
  %246 = add nsw i64 %221, 1
  %247 = shl i64 %246, 3
  %248 = add i64 %247, %277
  %249 = inttoptr i64 %248 to ptr
  %250 = load i64, ptr %249, align 8
  %251 = icmp sgt i64 %250, -1
  br i1 %251, label %220, label %252
252:
  %253 = phi i64 [ %177, %178 ], [ %208, %244 ]
  %254 = phi i64 [ %182, %178 ], [ %245, %244 ]
  %255 = icmp ne i64 %253, %254
  %256 = zext i1 %255 to i64
  br i1 %119, label %257, label %262
257:
  %258 = phi i64 [ 1, %252 ], [ %268, %262 ]
  %259 = shl nuw i64 %256, %258
  %260 = or i64 %259, %170
  %261 = icmp eq i64 %172, %108
  br i1 %261, label %288, label %169
262:
  %263 = srem i64 %171, %118
  %264 = icmp ne i64 %263, 0
  %265 = and i1 %120, %264
  %266 = select i1 %265, i64 %118, i64 0
  %267 = add nuw i64 %263, 1
  %268 = add i64 %267, %266
  br label %257
269:
  %270 = phi i64 [ %31, %44 ], [ %294, %288 ]
  %271 = phi i64 [ %32, %44 ], [ %290, %288 ]
  %272 = phi i64 [ %42, %44 ], [ %274, %288 ]
  %273 = phi i64 [ %38, %44 ], [ %275, %288 ]
  %274 = add nsw i64 %272, -1
  %275 = add i64 %273, 1
  %276 = mul nsw i64 %273, 48
  %277 = add nsw i64 %276, %45
  %278 = inttoptr i64 %277 to ptr
  %279 = load i64, ptr %278, align 8
  %280 = shl i64 %279, 2
  %281 = add i64 %23, %280
  %282 = inttoptr i64 %281 to ptr
  %283 = load i32, ptr %282, align 4
  %284 = add i64 %24, %280
  %285 = inttoptr i64 %284 to ptr
  %286 = load i32, ptr %285, align 4
  %287 = icmp eq i32 %283, %286
  br i1 %287, label %288, label %46
288:
  %289 = phi i64 [ 0, %269 ], [ %104, %102 ], [ 0, %105 ], [ %260, %257 ]
  %290 = or i64 %289, %271
  %291 = icmp ne i64 %289, 0
  %292 = zext i1 %291 to i64
  %293 = shl nuw i64 %292, %33
  %294 = or i64 %293, %270
  store i64 %294, ptr %13, align 8
  %295 = icmp sgt i64 %272, 1
  br i1 %295, label %269, label %26
296:
  %297 = phi i64 [ 0, %4 ], [ %28, %26 ]
  ret i64 %297
}
declare i64 @llvm.smin.i64(i64, i64)
declare i64 @llvm.usub.sat.i64(i64, i64)
